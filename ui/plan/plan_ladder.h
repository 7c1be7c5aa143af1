#pragma once
// The three stages of a repair (core/report/plan/plan_stages.h), one below the other. The user adds replicas to the
// second, and ticks the third.

#include <QWidget>

#include "core/report/plan/plan_stages.h"

class QCheckBox;

namespace ui {

class LinkButton;
class ReplicaDrop;

class PlanLadder : public QWidget {
    Q_OBJECT
public:
    struct Choices {
        std::vector<std::string> replicas = {};
        std::vector<std::string> offered = {}; // further ones that the user has opened
        bool givesUp = false;
        bool hasBytes = false; // the plan has steps
        bool canExport = false;
    };
    explicit PlanLadder(QWidget* parent);

    void setStages(core::PlanStages stages, Choices choices);
    const core::PlanStages& stages() const { return stages_; }
    ReplicaDrop& drop() const { return *drop_; }
    QCheckBox& giveUpBox() const { return *giveUp_; }

signals:
    void bytesWanted();
    void exportWanted();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    class Rung;
    void refresh();

    core::PlanStages stages_;
    Choices choices_;
    ReplicaDrop* drop_;
    QCheckBox* giveUp_;
    LinkButton* bytes_;
    LinkButton* export_;
    Rung* correctRung_ = nullptr;
    Rung* copyRung_ = nullptr;
    Rung* giveUpRung_ = nullptr;
};

} // namespace ui
