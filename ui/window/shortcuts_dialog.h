#pragma once

class QWidget;

namespace ui {

class ActionRegistry;

/// A dialog with all commands and their keys, searchable.
void showShortcuts(const ActionRegistry& actions, QWidget* parent);

} // namespace ui
