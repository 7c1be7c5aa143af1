#pragma once
// What the sections on the right side of the Overview have in common.

#include <QWidget>

#include "ui/look/section_header.h"

namespace ui {

/// That of the row with the search field, beside which the first header stands.
inline constexpr int kTopHeaderHeight = 38;

/// A bar with a bold title, a remark in smaller type, and perhaps a link at its end.
QWidget* sectionHeader(const QString& title, const QString& remark, QWidget* link, QWidget* parent);

/// Deletes a widget later, because one of its buttons may have led here.
void discardSection(QWidget* section);

} // namespace ui
