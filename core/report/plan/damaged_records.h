#pragma once
// The records that consumers cannot read, range by range. The list of affected records says which they are, and whether
// they are lost. The accounts of the replicas (core/diagnosis/offsets/account.h) add whether bytes are left of them,
// and the times. Plans and reports both list the result, in the words of damage_phrases.h.

#include <span>

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/offsets/affected_records.h"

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
    /// If this is not 0, only so many of `offsets` are meant. They lie in places that were too many to list.
    std::int64_t scattered = 0;
    bool isUndecodable = false; // although `state` is Readable, since the checksum is valid

    /// Returns how many offsets the range stands for.
    std::int64_t size() const { return scattered > 0 ? scattered : offsets.size(); }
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

/// Returns the damaged and the given-up ranges that the list has for these replicas, by partition and offset.
std::vector<DamagedRecords> damagedRanges(const AffectedRecords& list, std::span<const ReplicaAccount> replicas);
/// The same for the records that only seem to be missing.
std::vector<DamagedRecords> suspectedRanges(const AffectedRecords& list, std::span<const ReplicaAccount> replicas);

/// Returns the damage that damagedRanges() cannot list, because the accounts only count it: that of a segment with
/// very many corrupt places or gaps. Each result has `scattered` set.
std::vector<DamagedRecords> scatteredDamage(std::span<const ReplicaAccount> replicas);

/// Returns those of `ranges` whose records were not in the log, so that no repair discards them.
std::vector<DamagedRecords> onlyMissing(std::span<const DamagedRecords> ranges);
/// Returns the other ranges, whose bytes were in the log.
std::vector<DamagedRecords> exceptMissing(std::span<const DamagedRecords> ranges);

/// Returns those of `ranges` that have this prospect.
std::vector<DamagedRecords> withProspect(std::span<const DamagedRecords> ranges, DamagedRecords::Prospect prospect);

/// Returns the problem of this replica that explains why the offsets cannot be read, or null if none does.
const Finding* causeOf(std::span<const Finding> findings, const ReplicaAccount& replica, OffsetSpan offsets);

} // namespace core
