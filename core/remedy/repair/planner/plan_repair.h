#pragma once
// Turns a repair request for one log dir into a plan. The command line and the window both plan here, so the command
// that is shown with a plan gives the same plan. The root files and each partition are repaired on one overlay, so the
// result is one plan with one undo. Nothing is written. planCaseRepair() does the same for several log dirs.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/case/case.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/segment/partition.h"

namespace core {

class CaseRepair;

struct Assessment;
struct SurveyedPartition;

/// The directories that a request is for.
struct RepairTarget {
    std::shared_ptr<const Directory> logDir;
    std::vector<std::string> dirs = {}; // partition dirs; empty: the whole log dir
    /// The result of a check with the request's options, if the caller has one. That saves reading the logs again.
    std::optional<std::vector<Finding>> findings = {};
    bool namesFromRoot = false; // the plan names files relative to the log dir, even for one partition
};

/// Handlers that are told what happens during planning. Each may be left empty.
struct RepairEvents {
    /// A part of the request failed. Setting this handler also changes the result: the parts that succeeded are then
    /// planned even after an error that ends the planning. Without it, such an error fails the request. A refusal of
    /// one among several partitions becomes an omission of the plan either way.
    std::function<void(const Error&)> failed = {};
    /// A finding that was requested by id is absent or cannot be repaired.
    std::function<void(const Error&)> unmet = {};
    /// The check could not read something; the rest is still repaired.
    std::function<void(const Error&)> unread = {};
    /// This partition has been read, by the check or by Truncate, Salvage or Clean.
    std::function<void(const PartitionDir&)> partitionRead = {};
    /// The plan restores this replica from the others.
    std::function<void(const SurveyedPartition&, std::size_t replica)> restored = {};
    /// Receives the check before the repair, unless the caller has supplied one.
    std::function<void(const Assessment&)> assessed = {};
    /// Receives the planner once it has worked off the request.
    std::function<void(const CaseRepair&)> applied = {};
};

struct RequestedPlan {
    RepairPlan plan;
    std::shared_ptr<const Directory> after; // the log dir after the plan; for Rebuild and Place, as it is now
};

/// Checks whether --downgrade, which removes directory.id from meta.properties, can help. Refused unless the Kafka
/// version is below 3.7 and able to read the metadata log.
Status checkDowngrade(const StartOptions& start);

/// Plans the request for `target`, whose log dir must be one of `subject`. Rebuild, Truncate and Place take one
/// partition dir. Recover and Salvage take one or the whole log dir.
/// Errors: Refused, Io, Cancelled; Unsupported if the files are not on disk or the verb does not fit the target.
Result<RequestedPlan> planRepair(const Case& subject, RepairTarget target, const RepairRequest& request,
                                 const RunContext& context, const RepairEvents& events = {});

} // namespace core
