#pragma once
// One follow-up of the open replica: which records it concerns, who may lack them, and the ways on from there.

#include <QWidget>

#include "core/report/sheets/follow_up_facts.h"

class QBoxLayout;
class QGridLayout;

namespace ui {

class FollowUpCard : public QWidget {
    Q_OBJECT
public:
    /// `tellsEvent` is false if the page shows the repair beside it.
    FollowUpCard(core::FollowUp followUp, bool tellsEvent, QWidget* parent);

    /// They take a while to count.
    void setKinds(const std::optional<core::RecordKinds>& kinds);

signals:
    void recordsWanted();
    void exportWanted();
    /// Of records that are no longer in the log.
    void placeWanted(core::Offset offset);
    void doneWanted();

private:
    QBoxLayout* makeButtons();

    core::FollowUp followUp_;
    QGridLayout* facts_;
};

} // namespace ui
