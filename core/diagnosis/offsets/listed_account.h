#pragma once
// The offsets of a replica as the timeline, a plan and the report draw and sum them. The list of affected records says
// how many records a fault concerns. The account says where they lie between all the other offsets, and whether they
// have left bytes on this replica.

#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Appends the lost offsets that only the list has, and sets AccountRange::listed. An account ends with what the
/// checkpoints vouch for, so it lacks an end that a crash has destroyed or that a repair has given up.
Account accountAsListed(Account account, const AffectedPartition& listed, std::size_t logDir);

} // namespace core
