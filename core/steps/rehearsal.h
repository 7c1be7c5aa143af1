#pragma once
// Chooses the `seglens repair` commands for a case: the lossless ones first, then those that give something up. Each is
// planned on the overlay that the earlier ones left, and is offered only if it resolves something. What it says about
// loss is the result of that plan.

#include <map>

#include "core/steps/case_commands.h"

namespace core {

/// An incident, or one of its repeats, that Seglens may be able to repair.
struct RepairCandidate {
    std::size_t incident = 0; // in Assessment::incidents
    const Incident* findings = nullptr;
    bool mayLose = true;   // false: a replica that is not here may have what it lacks
    bool mustLose = false; // its corrupt bytes were acknowledged records, and no replica has them
    bool onlooker = false; // it has no repair of its own, but may result from what another one repairs

    bool resolved = false;
    std::optional<Error> refusal = {}; // if it is not
    Text startLoses = {};              // if it is, but the start after the repairs would still give up records
};

/// `seglens repair` has a way for this finding that needs no further input.
bool hasRepair(const Finding& finding);

/// The start itself gives up records: by log recovery, or by electing a replica that lacks them.
bool costsRecordsAtStartup(const Finding& finding);

/// In order. The onlookers must be the last candidates. Sets the results in the candidates.
std::vector<Step> rehearseRepairs(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                                  std::span<RepairCandidate> candidates, const RunContext& context);

} // namespace core
