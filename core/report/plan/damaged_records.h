#pragma once
// The records that consumers cannot read, and what can still bring them back. An account (core/offsets/account.h)
// describes one replica. People ask about partitions, so these functions merge the accounts of a partition's replicas.
// Plans and reports both list the result, in the words of damage_phrases.h.

#include <span>

#include "core/health/catalogue/finding.h"
#include "core/offsets/account.h"

namespace core {

/// One range of offsets of a partition whose records are corrupt, missing or given up.
struct DamagedRecords {
    /// What can bring the records back.
    enum class Prospect : std::uint8_t {
        Correctable, // the replica's own files tell the right value of a header field or a flipped bit
        Elsewhere,   // another replica or tiered storage has the records
        NoCopy,      // none of the files that were given has the records
        GivenUp      // a repair has accepted their loss
    };

    std::string partition = {}; // "orders-0"
    OffsetSpan offsets = {};
    OffsetState state = OffsetState::Missing;
    Prospect prospect = Prospect::NoCopy;
    /// Each offset was a record. Otherwise transaction markers or compaction may make the records fewer.
    bool onlyRecords = false;
    /// The timestamps of the intact records before and after the range, where they are known.
    std::optional<TimestampMs> writtenAfter = {};
    std::optional<TimestampMs> writtenBefore = {};
};

/// Returns the offsets that are corrupt, or missing without a doubt.
OffsetSet damagedOffsets(const Account& account);

/// Returns the offsets whose loss the files suggest but do not prove, and that no copy at hand has.
OffsetSet suspectedOffsets(const Account& account);

/// Whether all offsets of the account are suspected, as when no broker has the partition any more.
bool hasVanished(const Account& account);

/// Extends the account by those of the `lost` offsets that directly follow its end. An account ends with its log, so
/// without this a repair that gives up the end of a log would seem to have lost nothing.
Account withLostEnd(Account account, const OffsetSet& lost);

/// Describes these offsets with the state of the first one, and with the times that the account has at both ends.
/// If the offsets reach beyond the account, the state is Present, which stands for "not known to be damaged". Such a
/// range is worded as plain "17 records".
DamagedRecords rangeIn(const Account& account, std::string partition, OffsetSpan offsets,
                       DamagedRecords::Prospect prospect = DamagedRecords::Prospect::NoCopy);

/// Returns the damaged and the given-up ranges, by partition and offset. What several replicas lack is listed once.
std::vector<DamagedRecords> damagedRanges(std::span<const ReplicaAccount> replicas);

/// Returns those of `ranges` that have this prospect.
std::vector<DamagedRecords> withProspect(std::span<const DamagedRecords> ranges, DamagedRecords::Prospect prospect);

/// Returns the problem of this replica that explains why the offsets cannot be read, or null if none does.
const Finding* causeOf(std::span<const Finding> findings, const ReplicaAccount& replica, OffsetSpan offsets);

} // namespace core
