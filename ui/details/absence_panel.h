#pragma once
// Answers "Where is this offset?" for a range without records: what became of it, which files show that, and how to get
// it back.

#include <QWidget>

#include "ui/document/view.h"

namespace ui {

class SectionArea;

/// Opens the plan page, where the user can add a replica. If the open files cannot be repaired, asks for a folder to
/// add to the case instead.
void askForReplica(const ViewContext& context);
/// The label of a button that calls askForReplica().
QString addCopyLabel(const Document& document);

class AbsencePanel : public QWidget {
    Q_OBJECT
public:
    /// In a narrow pane, its three parts stand below each other. Side by side, it leaves out what became of the
    /// offsets, which Health says in its own words.
    AbsencePanel(const ViewContext& context, QWidget* parent, Qt::Orientation orientation = Qt::Horizontal);

    /// Shows the range of the open replica's account that has this offset.
    void setOffset(core::Offset offset);
    /// Replaces the general advice for a range that may not be lost at all.
    void setAdvice(const QString& advice);

private:
    void refresh();

    ViewContext context_;
    core::Offset offset_ = {};
    QString advice_;
    SectionArea* first_;
    SectionArea* second_ = nullptr; // only side by side
};

} // namespace ui
