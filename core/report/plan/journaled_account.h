#pragma once
// Converts between an Account and the FormerLog in which a journal stores it. The journal of a repair keeps the account
// from before the change, because once the broker has run, the files no longer tell what was damaged. A report reads it
// back to say what the repair recovered and what it gave up.

#include <span>

#include "core/change/former_log.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"

namespace core {

/// The offsets of a replica that a repair makes readable again, by the means that it uses.
struct RecoveredOffsets {
    OffsetSet corrected = {}; // from the replica's own files
    OffsetSet copied = {};    // from another replica
};

/// Returns what a journal keeps of this replica: its ranges, each with the finding that explains it and with the means
/// by which it is recovered.
FormerLog formerLogOf(const ReplicaAccount& replica, std::span<const Finding> findings,
                      const RecoveredOffsets& recovered);

/// Returns the account that a journal has kept. Returns nothing if it is malformed, or has states that this version
/// does not know.
std::optional<Account> accountOf(const FormerLog& log);

} // namespace core
