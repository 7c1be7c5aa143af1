#pragma once
// A RepairPlan holds only the changes to files. To say what happens to the records, its summary (plan_summary.h) also
// needs the check before the repair, and which batches came from which replica. The planner finds out both, so the
// notes listen to it instead of reading the logs a second time.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/affected_records.h"
#include "core/remedy/repair/planner/plan_repair.h"

namespace core {

/// A part of a copy that goes into one segment.
struct CopiedPiece {
    OffsetSpan offsets = {};
    std::uint64_t bytes = 0;
    std::optional<Offset> formerSegment = {}; // where the target has the first of these offsets before the plan
};

/// Consecutive batches that one replica gets from another.
struct CopiedBatches {
    std::string partition = {};
    std::size_t logDir = 0; // of the target
    OffsetSpan offsets = {};
    std::uint64_t bytes = 0;
    Text source = {}; // "Broker 2", or a path if the node ID is unknown
    Text target = {}; // likewise
    Text proof = {};  // what shows that the batches belong to the target's log
    std::optional<std::int32_t> sourceNode = {};
    std::optional<std::int32_t> targetNode = {};
    std::vector<CopiedPiece> pieces = {}; // in offset order
};

/// The problem with which `check` opens its answer.
struct LeadingProblem {
    Text title = {};
    Finding fix = {}; // the finding whose fix comes first
};

/// What planning finds out on its way, and a plan does not hold. These notes are not informational findings.
struct PlanNotes {
    bool checked = false;                       // take() was called, so `problems` and `accounts` are known
    std::vector<Finding> problems = {};         // before the plan
    std::vector<ReplicaAccount> accounts = {};  // before the plan, of the partitions with findings
    std::vector<CopiedBatches> copies = {};     // what the restores take from other replicas
    AffectedRecords affected = {};              // before the plan, of all partitions that were checked
    std::set<std::string> endangered = {};      // the requested partitions of which a startup can discard records
    std::optional<LeadingProblem> leading = {}; // before the plan, among the requested partitions

    /// Keeps the problems of the check before the repair, and the accounts of the partitions that have findings.
    /// `partitions` limits the accounts to these names ("orders-0"), unless it is empty.
    void take(const Assessment& assessment, const std::set<std::string>& partitions);

    /// Sets the handlers in `events` that fill these notes. This object and `request` must outlive `events`.
    void listenTo(RepairEvents& events, const RepairRequest& request, const RunContext& context);
};

} // namespace core
