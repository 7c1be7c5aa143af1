#pragma once
// For work that has news before its end, or that is no job.

#include <functional>

namespace ui {

/// On any thread. What `work` concerns may be gone when it runs, so it reaches that through a QPointer.
void postToGuiThread(const std::function<void()>& work);

} // namespace ui
