#pragma once
// What the plan page says in each state, and which choices and buttons it offers.

#include "ui/plan/plan_content.h"
#include "ui/plan/plan_work.h"

namespace ui {

enum class PlanState {
    Idle, // nothing was planned yet
    Planning,
    Ready, // a plan with steps, or with reasons for having none
    Executing,
    Done,
    Failed // there is no plan, or the change has stopped halfway
};

struct PlanFacts {
    PlanState state = PlanState::Idle;
    core::RepairRequest request = {};
    PlannedRepair planned = {};                                  // without a plan until it is made
    std::optional<core::Result<core::PlanOutcome>> outcome = {}; // of the chosen steps, once it is known
    int steps = 0;                                               // that are chosen
    std::string command = {};                                    // that takes those
    std::uint64_t backupBytes = 0;
    std::string backupRoot = {};

    QString subject = {};       // "orders-0 and orders-1"
    QString broker = {};        // "broker 1"; empty unless the plan is for the log dirs of one known broker
    QString leftToNextPlan = {}; // "orders-2": a plan with copies repairs only the partitions that they have
    QString question = {};      // that the user should answer first
    QString note = {};          // what else the user should know about the files
    QString failure = {};       // why there is no plan, or why the change has not ended
    QString sealed = {};        // why nothing can be written to these files; mostly empty
    bool isLossAdvised = false; // the steps of the check accept one

    std::shared_ptr<const core::SourceQuestion> answers = {}; // to `question`

    /// It has steps, or a loss that only the journal records.
    bool hasWork() const;
    bool canExecute() const;
    /// The plan removes records, accepts their loss, or changes the outcome of a transaction.
    bool losesRecords() const;
};

PlanContent wordPlan(const PlanFacts& facts);

/// It is about the whole plan, and names no file that is left out.
bool isWarning(const core::PlanOmission& omission);
/// core words its advice for the terminal. This leaves out the options, and names the commands as the window does.
QString inWindowTerms(const QString& text);

} // namespace ui
