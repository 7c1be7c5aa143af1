#pragma once

#include <QtConcurrent>

#include <memory>
#include <tuple>

namespace ui {

/// Destroys `value` on another thread if it consists of many items, because freeing them would stall the window.
template <class T>
void freeLater(T value, std::size_t items)
{
    constexpr std::size_t kManyItems = 1000;
    if (items >= kManyItems) {
        std::ignore = QtConcurrent::run([held = std::make_unique<T>(std::move(value))]() mutable { held.reset(); });
    }
}

} // namespace ui
