#pragma once
// What the rules (step_rules.h) hand to the rehearsal (rehearsal.h) and get back from it, and the questions about a
// finding's repair that both of them ask.

#include "core/base/result.h"
#include "core/diagnosis/answer_types/start_permission.h"
#include "core/diagnosis/answer_types/step.h"
#include "core/diagnosis/incidents/incident.h"

namespace core {

/// One occurrence of a problem that `seglens repair` may be able to end. An incident that repeats in ten partitions has
/// ten candidates, because the other replicas, and so the possible repairs, differ for each.
struct RepairCandidate {
    std::size_t incident = 0;             // the index in Assessment::incidents
    const Incident* occurrence = nullptr; // its findings

    // What may be tried. `mayLose` is a permission and `mustLose` a fact. With `mustLose`, no lossless repair is tried,
    // and --accept-loss is tried whatever `mayLose` says.
    bool mayLose = true;         // a repair that gives up records may be offered
    bool mustLose = false;       // its corrupt bytes were acknowledged records, and no replica has them
    bool hasNoOwnRepair = false; // only an added copy is tried for it, but the repair of another problem may end it

    // What the rehearsal found.
    bool resolved = false;             // the offered repairs end it
    bool gainsFromCopy = false;        // a copy that the user has added restores some of its records, or all
    std::optional<Error> refusal = {}; // why the planner refused the last repair that was tried for it
};

struct AssessOptions;
struct SimulatedFiles;

/// The result of the rehearsal.
struct ChosenRepairs {
    Actions steps = {}; // the `seglens repair` commands, in the order in which they must run
    std::vector<RepairCandidate> candidates = {};
    std::optional<StartPermission> permission = {};    // after these commands, if they were rehearsed
    std::shared_ptr<const SimulatedFiles> result = {}; // likewise
};

/// Whether the user has added a copy of the finding's partition, and the finding is one that a copy may end.
bool mayGainFromCopy(const Finding& finding, const AssessOptions& options);

/// Whether `seglens repair` can repair this finding without further input.
bool hasRepair(const Finding& finding);

/// Whether it also does so without being given the finding's id, because the files prove the repair and nothing is
/// lost.
bool hasAutomaticRepair(const Finding& finding);

/// Whether the finding's repair takes batches from other replicas or from tiered storage, or gives them up.
bool repairConcernsBatches(const Finding& finding);

/// Whether the simulated startup fails because of this finding, or takes a log directory offline.
bool causesOutage(const Finding& finding);

/// Whether starting the broker gives up records: by log recovery, or by electing a replica that lacks them.
bool costsRecordsAtStartup(const Finding& finding);

} // namespace core
