#pragma once
// Makes one procedure of all that the incidents of a merge ask for.

#include "core/cluster/merged_permission.h"
#include "core/remedy/steps/procedure/render.h"

namespace core {

/// Who has asked for a merge, and at which point of a ticket.
struct MergeOccasion {
    Addressee addressee = Addressee::User;
    bool provesStart = false; // as in ResultRound
    int closingNumber = 1;
};

/// Returns the procedure for the problems, and gives each note its own steps. The report must have its verdict.
Procedure procedureOfMerge(ClusterReport& report, MergedWork work, const HostedLogDirs& logDirs,
                           const MergedPermission& permission, const MergeOccasion& occasion);

} // namespace core
