#pragma once
// One follow-up of the open replica: what was done, which records it concerns, and the ways on from there.

#include <QWidget>

#include "core/report/sheets/follow_up_facts.h"
#include "ui/document/view.h"

class QBoxLayout;
class QGridLayout;
class QPushButton;

namespace ui {

class RecordActions;

class FollowUpCard : public QWidget {
    Q_OBJECT
public:
    /// A brief card is one line, and leaves the page to the problems. `exports` outlives the card, as its dialog can.
    FollowUpCard(const ViewContext& context, core::FollowUp followUp, bool isBrief, RecordActions& exports,
                 QWidget* parent);

    bool isLoaded() const { return isLoaded_; }

signals:
    void loadedChanged();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QWidget* makeHead();
    QBoxLayout* makeButtons(bool isBrief, RecordActions& exports);
    void showFacts(const std::optional<core::RecordKinds>& kinds);
    void readDetails();
    void markAsDone();

    ViewContext context_;
    core::FollowUp followUp_;
    bool isLoaded_ = true;

    // Null in a brief card:
    QWidget* head_ = nullptr;
    QPushButton* undo_ = nullptr;
    QGridLayout* facts_ = nullptr;
};

} // namespace ui
