#pragma once
// What the panes of the Health page have in common.

#include "ui/look/widgets.h"

namespace ui {

QFont paneTitleFont();
/// For whole sentences.
QFont paneProseFont();
QLabel* paneLabel(const QString& text, const QFont& font, QWidget* parent);
QLabel* quietPaneLabel(const QString& text, QWidget* parent);
/// Shows `names` in bold where they stand in `text` as words. All of it stays literal.
void setTextWithBoldNames(QLabel& label, const QString& text, const QStringList& names);

/// Scrolls vertically, and asks for no room of its own.
QScrollArea* newPaneArea(QWidget* parent);
/// Puts a column of these items into the area. The former content is deleted later, since one of its buttons may have
/// led here.
void fillPaneArea(QScrollArea& area, const std::vector<BoxItem>& items, QMargins margins = {}, int spacing = 0);
QMargins paneMargins();

} // namespace ui
