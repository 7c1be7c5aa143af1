#pragma once
// What the jobs of the plan page do. No widgets here.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/broker/startup/start.h"
#include "core/case/case.h"
#include "core/change/executor.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/records/compare/difference.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/repair/planner/plan_outcome.h"
#include "core/report/plan/plan_balance.h"
#include "core/storage/segment/partition.h"
#include "ui/plan/plan_steps_model.h"

namespace ui {

class Document;

/// What every plan starts from.
struct PlanSource {
    std::shared_ptr<const core::Directory> directory;    // the log dir; never null
    std::vector<std::string> dirs;                       // partition dirs that the plan is about; empty: all
    std::shared_ptr<const core::PartitionDir> partition; // where one is opened; null: a log dir is
    std::shared_ptr<const core::Case> subject;           // the document's; never null
    std::shared_ptr<const core::Assessment> found;       // of `subject`; null: the plan has to check the files itself
    std::string backupRoot;
    /// The plan covers all brokers: the partitions of these names, or everything if there are none.
    std::optional<std::set<std::string>> ofCase;
};
/// For the open partition or the whole log dir. The document must have its settings.
PlanSource planSourceOf(const Document& document, std::string backupRoot);

struct Preflight {
    std::vector<core::PreflightLine> lines;
    bool filesChanged = false; // since the plan: a new one is needed
};

inline constexpr std::size_t kMostPlanPlaces = 60; // that are drawn

struct ReplicaSegments {
    std::vector<core::Segment> before = {};
    std::vector<core::Segment> after = {};
    std::optional<core::Offset> logEndAfter = {};
};

struct PlannedRepair {
    std::shared_ptr<const core::RepairPlan> plan = {}; // never null; of a case, the steps of `parts` in one list
    std::shared_ptr<const std::vector<core::RepairPlan>> parts = {}; // one for each log dir of a case; else null
    std::shared_ptr<const core::PlanSummary> summary = {};           // never null
    std::shared_ptr<const core::PlanBalance> balance = {};           // never null
    std::vector<ReplicaSegments> segments = {};                      // of the first replicas of the summary
    std::optional<core::PlanOutcome> outcome = {};                   // if the summary needed it
    std::optional<core::Error> refusal = {};                         // why there are no steps
    std::string output = {};                                         // of a copy
    std::vector<std::string> offered = {}; // copies among the opened paths that it does not use
    CheckpointChanges checkpoints = {};
    Preflight checks = {};

    std::span<const core::RepairPlan> plans() const { return parts ? std::span(*parts) : std::span(plan.get(), 1); }
};
Preflight checkPlan(const PlannedRepair& planned, const std::string& backupRoot);

/// Errors: as the verbs; Unsupported when the partition is not on disk.
core::Result<PlannedRepair> makePlan(const PlanSource& source, const core::RepairRequest& request,
                                     const core::RunContext& context);
/// It corrects what it can, then copies from other replicas, and can accept the loss of the rest. The other requests do
/// one thing.
bool isStaged(const core::RepairRequest& request);

/// Takes the steps in memory, checks the result and predicts its startup.
core::Result<core::PlanOutcome> planOutcome(const PlanSource& source, std::span<const core::RepairPlan> plans,
                                            const core::RunContext& context);

/// Whether each step can be left out alone: a rebuild of index files.
bool isChoosable(const core::RepairPlan& plan);
/// The plan with these steps alone, and the commands that do the same. `settings`: as the plan was made with.
core::RepairPlan chooseSteps(const core::RepairPlan& plan, const std::vector<bool>& on, const core::Settings& settings);

struct ExecutedRepair {
    std::optional<core::ChangeRecord> change = {}; // what was done in place, or how far it came
    std::optional<core::Error> failure = {};       // why it did not end
    std::vector<std::string> journals = {};        // one for each plan that was begun

    std::optional<core::Error> failureOfJob() const { return failure; }
};
ExecutedRepair carryOut(const PlannedRepair& planned, const std::string& backupRoot, const core::RunContext& context);

/// Both sides of a step. `journals`: the plans were carried out, so that before is the backup.
core::Result<std::shared_ptr<const core::Difference>> loadStep(const PlannedRepair& planned, std::size_t step,
                                                               std::span<const std::string> journals,
                                                               const core::RunContext& context);

/// The plan as a JSON document.
std::string planDocument(const core::RepairPlan& plan, const PlannedRepair& planned);

} // namespace ui
