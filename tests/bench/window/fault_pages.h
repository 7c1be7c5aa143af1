#pragma once
// For each kind of fault: how long each page takes once the partition is checked, as a share of that check.

#include <functional>

#include "tests/bench/sections.h"
#include "ui/window/main_window.h"

namespace bench {

/// `settle` returns when the window has loaded all that it shows.
void timePagesAfterFaults(ui::MainWindow& window, const std::function<void()>& settle, const std::string& root,
                          const Options& options);

} // namespace bench
