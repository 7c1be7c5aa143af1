#pragma once
// A note at the foot of the Health page: the formats of keys and values, and the records that differ from the rest.

#include <QWidget>

#include "core/records/statistics/format_note.h"
#include "ui/document/view.h"

namespace ui {

class ElidedLabel;
class LinkButton;

class FormatLine : public QWidget {
    Q_OBJECT
public:
    FormatLine(const ViewContext& context, QWidget* page);

    bool isLoaded() const { return !reading_; }
    /// Otherwise it appears only if some records differ in format, since a foreign record may be a problem's cause.
    void setWanted(bool wanted);

signals:
    void loadedChanged();

private:
    void load();
    void refresh();

    ViewContext context_;
    ElidedLabel* text_;
    LinkButton* outlier_;
    core::FormatNote note_;
    bool wanted_ = false;
    bool stale_ = true;
    bool reading_ = false;
};

} // namespace ui
