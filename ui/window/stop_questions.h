#pragma once
// What the window asks before it cuts short a job that writes.

#include <functional>

class QWidget;

namespace ui {

class Document;

/// Stops the document's jobs. During a repair, undo or resume it asks first.
void stopOrAsk(Document& document, QWidget* window);

/// True if closing the document interrupts no writing. Otherwise it asks, and calls `close` later if the user agrees.
bool mayCloseOrAsk(Document& document, QWidget* window, const std::function<void()>& close);

} // namespace ui
