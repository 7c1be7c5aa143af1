#pragma once
// What every page does to put itself together from Qt's widgets.

#include <QAccessible>
#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QEvent>
#include <QFileDialog>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

#include <functional>
#include <vector>

#include "ui/widgets/tints.h"

namespace ui {

/// A place in a row or a column: a widget, another box, or empty room.
struct BoxItem {
    BoxItem(QWidget* widget, int factor = 0, Qt::Alignment alignment = {})
        : addTo([=](QBoxLayout& box) { box.addWidget(widget, factor, alignment); })
    {
    }
    BoxItem(QLayout* inner, int factor = 0)
        : addTo([=](QBoxLayout& box) { box.addLayout(inner, factor); })
    {
    }
    explicit BoxItem(std::function<void(QBoxLayout&)> add)
        : addTo(std::move(add))
    {
    }

    std::function<void(QBoxLayout&)> addTo;
};
BoxItem boxStretch(int factor = 1);
BoxItem boxGap(int pixels);

inline constexpr int kUsualSpacing = -1; // that of the box around, or of the style
/// `parent` is null for a box that goes into another one.
QBoxLayout* layRow(QWidget* parent, const std::vector<BoxItem>& items, QMargins margins = {}, int spacing = 0);
QBoxLayout* layColumn(QWidget* parent, const std::vector<BoxItem>& items, QMargins margins = {}, int spacing = 0);

/// A column with the buttons at its end. Those that reject close the dialog.
QBoxLayout* layDialog(QDialog* dialog, std::vector<BoxItem> items, QDialogButtonBox* buttons);

/// Calls `react` just before the widget handles such an event. Not for the events of a widget's destruction, such as
/// Hide and FocusOut.
void onEvent(QWidget* widget, const std::vector<QEvent::Type>& types, const std::function<void()>& react);
/// After a change of the language, the text size or the theme.
void onRestyle(QWidget* widget, const std::function<void()>& react);
/// The same once the event has reached all widgets, for a reaction that replaces some of them.
void afterRestyle(QWidget* widget, const std::function<void()>& react);
/// The tool tip depends on where the pointer is. `textAt` returns plain text.
void onToolTip(QWidget* widget, const std::function<QString(const QPoint&)>& textAt);
/// `handle` sees a key before the widget does, and returns whether it has dealt with it.
void onKey(QWidget* widget, const std::function<bool(const QKeyEvent&)>& handle);
/// Escape reaches the widget instead of the window's action that stops work.
void keepEscape(QWidget* widget);
/// Fills the widget before it paints, with a line along each of these edges.
void setGround(QWidget* widget, Tint tint, Qt::Edges lines = {});

QPushButton* newButton(QWidget* parent, const char* name, const std::function<void()>& pressed);
/// Flat, with an icon in place of a text.
QToolButton* newIconButton(QWidget* parent, const char* icon, const char* name, const std::function<void()>& pressed);
void clickOnEnter(QAbstractButton* button);
/// Names a control without a text, for screen readers and in a tool tip.
void setName(QWidget* control, const QString& name);
/// Gives a widget that paints itself a role and a value for screen readers. Call it first in the constructor.
void setSpokenValue(QWidget* widget, QAccessible::Role role, const std::function<QString()>& value);
/// Shows the button only while it has a text.
void offerButton(QAbstractButton* button, const QString& text);
/// Wraps, can be selected, and never interprets its text as markup.
QLabel* plainLabel(const QString& text, QWidget* parent);
/// Shows `words` in bold where they stand in the label's plain text. All of it stays literal.
void stressWords(QLabel& label, QStringList words);
/// Secondary text. It must be set again after a change of the theme.
void setQuiet(QWidget* label, const QFont& font);
void setInk(QWidget* label, const QColor& colour);
/// A line of one pixel between the parts of a page.
QFrame* newRule(QFrame::Shape shape);
/// Without a frame; `content` takes its width.
QScrollArea* newScrollArea(QWidget* parent, QWidget* content);
/// Deletes itself when it closes. The caller connects and opens it.
QFileDialog* newFileDialog(QWidget* parent, const QString& title, QFileDialog::FileMode mode,
                           const QString& folder = {}, const QString& filter = {});
/// The children are deleted later, because one of them may be showing its context menu.
void discardChildren(QWidget* parent);
void copyText(const QString& text);

} // namespace ui
