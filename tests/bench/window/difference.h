#pragma once
// Two replicas side by side: the time until a difference at their end shows, a frame, and the memory.

#include <functional>

#include "tests/bench/sections.h"
#include "ui/window/main_window.h"

namespace bench {

/// `settle` returns when the window has loaded all that it shows.
void timeDifference(ui::MainWindow& window, const std::function<void()>& settle, const std::string& root,
                    const Options& options);

} // namespace bench
