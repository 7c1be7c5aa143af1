#pragma once
// How a view pins what it shows. The figure of a pin is a picture of the widgets, so a view draws nothing for it.

#include "ui/document/pins.h"
#include "ui/document/view.h"

class QAbstractButton;
class QToolButton;

namespace ui {

struct PinnedView {
    std::vector<QWidget*> parts = {}; // at least one; the picture has them below each other
    QString title = {};               // the caption, unless the user types one
    QString subject = {};             // "Offsets 1,600 – 2,400"
    QString description = {};         // for Markdown, which has no pictures
    /// Only if the parts can never show a key, a value, a header, a filter or bytes of a file. Any other picture is
    /// neither stored nor put into a report without record contents.
    bool isFreeOfContents = false;
};

/// Files in memory, such as those of a lesson, have no report.
bool canPin(const Document& document);

/// Takes the picture at once, adds the pin, and asks for its caption.
void pinView(const ViewContext& context, const Pin& pin, const PinnedView& view);
/// For a chart of the current page that is free of record contents.
void pinChart(const ViewContext& context, QWidget* chart, const QString& title);
/// For parts that show the selected record or bytes. `page` leads back to them.
void pinSelection(const ViewContext& context, const QString& page, PinnedView view);

QToolButton* newPinButton(const ViewContext& context, QWidget* parent, const char* name,
                          const std::function<void()>& pin);
/// Ctrl+B presses the button, while it is visible and the focus is in `area`. Elsewhere it pins the whole page.
void pinOnShortcut(const ViewContext& context, QWidget* area, QAbstractButton* button);

} // namespace ui
