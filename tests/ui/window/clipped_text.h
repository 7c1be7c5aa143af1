#pragma once
// Finds text that a window shows only in part.

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>

#include "tests/ui/window/painted_text.h"
#include "ui/widgets/elided_label.h"

namespace test {

/// An ancestor cuts it off, and no scroll bar leads to the rest.
inline bool sticksOut(const QWidget* widget)
{
    for (const QWidget* outer = widget->parentWidget(); outer != nullptr;
         outer = outer->isWindow() ? nullptr : outer->parentWidget()) {
        const QRect place(widget->mapTo(outer, QPoint()), widget->size());
        if (qobject_cast<const QScrollArea*>(outer->parentWidget()) != nullptr) {
            return place.right() > outer->width();
        }
        if (!outer->rect().adjusted(-1, -1, 1, 1).contains(place)) {
            return true;
        }
    }
    return false;
}

/// Secondary labels may elide if their tool tip has the whole text. The verdict, answers and banners may not.
inline bool mustBeWhole(const QWidget* widget)
{
    return widget != nullptr && (widget->inherits("ui::VerdictBar") || widget->inherits("ui::AnswerLine") ||
                                 widget->inherits("ui::Banner") || mustBeWhole(widget->parentWidget()));
}

/// Headers, numbers and the lesson diagram must be whole. Other painted text may elide if a tool tip has the rest.
inline bool isClipped(QWidget& widget, const PaintedText& painted)
{
    const auto* area = qobject_cast<QAbstractScrollArea*>(widget.parentWidget());
    const auto* view = qobject_cast<const QAbstractItemView*>(area);
    if (const auto* header = qobject_cast<const QHeaderView*>(view)) {
        return painted.cut || painted.text.contains(u'…') ||
               (header->orientation() == Qt::Horizontal &&
                header->logicalIndexAt(painted.box.left()) != header->logicalIndexAt(painted.box.right()));
    }
    const bool scrolls = area != nullptr && area->horizontalScrollBar()->maximum() > 0;
    if (painted.box.left() < -1 || painted.box.right() > widget.width() + 1) {
        return !scrolls && painted.box.intersects(widget.rect());
    }
    const QModelIndex cell = view != nullptr ? view->indexAt(painted.box.center()) : QModelIndex();
    if (!painted.text.contains(u'…') || cell.data().toString().contains(u'…') ||
        !widget.rect().contains(painted.box.center())) {
        return painted.cut;
    }
    return widget.inherits("ui::FileDiagram") || (cell.data(Qt::TextAlignmentRole).toInt() & Qt::AlignRight) != 0 ||
           toolTipAt(widget, painted.box.center()).isEmpty();
}

/// In table cells, headers and custom widgets.
inline QStringList clippedPaintedTexts(const QWidget& window)
{
    QStringList clipped;
    QList<QWidget*> widgets = window.findChildren<QWidget*>();
    widgets.removeIf([](const QWidget* widget) {
        return widget->inherits("QAbstractButton") || widget->inherits("QLabel") || widget->inherits("QLineEdit") ||
               widget->inherits("ui::ElidedLabel");
    });
    for (QWidget* widget : widgets) {
        for (const PaintedText& painted : paintedTexts(*widget)) {
            if (isClipped(*widget, painted)) {
                clipped.push_back(painted.text);
            }
        }
    }
    return clipped;
}

inline QStringList clippedTexts(const QWidget& window)
{
    QStringList clipped = clippedPaintedTexts(window);
    const auto check = [&clipped](const QWidget* widget, const QString& text, bool cut) {
        // Qt parks a dock that is behind another tab outside the window.
        const bool shown = widget->isVisible() && widget->mapTo(widget->window(), QPoint()).y() >= 0;
        if (shown && !text.isEmpty() && (cut || sticksOut(widget))) {
            clipped.push_back(text);
        }
    };
    for (const auto* label : window.findChildren<QLabel*>()) {
        check(label, label->text(),
              label->wordWrap()
                  ? label->heightForWidth(label->width()) > label->height()
                  : label->sizeHint().width() > label->width() || label->fontMetrics().height() > label->height());
    }
    for (const auto* label : window.findChildren<ui::ElidedLabel*>()) {
        check(label, label->text(),
              label->heightAt(label->width()) > label->height() ||
                  (label->isElided() && (mustBeWhole(label) || label->toolTip().isEmpty())));
    }
    for (const auto* button : window.findChildren<QPushButton*>()) {
        const QSize text = button->fontMetrics().size(Qt::TextShowMnemonic, button->text());
        check(button, button->text(),
              text.width() + (button->icon().isNull() ? 0 : button->iconSize().width()) > button->width() ||
                  button->fontMetrics().height() > button->height());
    }
    for (const auto* tabs : window.findChildren<QTabBar*>()) {
        check(tabs, tabs->tabText(tabs->count() - 1), tabs->sizeHint().width() > tabs->width());
    }
    return clipped;
}

} // namespace test
