#pragma once
// Answers "Where is this offset?" for a range without records: what became of it, which files show that, and how to get
// it back.

#include <QWidget>

#include "ui/document/view.h"

class QLabel;
class QPushButton;

namespace core {
struct AccountRange;
}

namespace ui {

class FactList;

/// The few words of an explanation grow with the height that they have, as the picture beside them does.
QFont explainingFont(QFont font, int height);

/// Opens the plan page, which takes a replica. Files that cannot be repaired get one added to their case instead.
void askForReplica(const ViewContext& context);

class AbsencePanel : public QWidget {
    Q_OBJECT
public:
    AbsencePanel(const ViewContext& context, QWidget* parent);

    /// Shows the range of the open replica's account that has this offset.
    void setOffset(core::Offset offset);
    /// Replaces the general advice for a range that may not be lost at all.
    void setAdvice(const QString& advice);

private:
    void refresh();
    void showWitnesses(const core::AccountRange& range);

    ViewContext context_;
    core::Offset offset_ = {};
    QString advice_;
    QLabel* headline_;
    QLabel* story_;
    FactList* times_;
    QLabel* knowsTitle_;
    QLabel* witnesses_;
    QLabel* backTitle_;
    QLabel* back_;
    QPushButton* add_;
};

} // namespace ui
