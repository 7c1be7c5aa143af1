#pragma once
// The records that consumers cannot read, by partition instead of by replica, with what can still bring them back.
// Plans and reports list them in the same words.

#include <span>

#include "core/health/catalogue/finding.h"
#include "core/offsets/account.h"

namespace core {

struct DamagedRecords {
    enum class Prospect : std::uint8_t {
        Correctable, // from the files of a replica
        Elsewhere,   // another replica or tiered storage has them
        NoCopy,      // among the files that were given
        GivenUp
    };
    std::string partition = {}; // "orders-0"
    OffsetSpan offsets = {};
    OffsetState state = OffsetState::Missing;
    Prospect prospect = Prospect::NoCopy;
    bool onlyRecords = false; // as in Account
    std::optional<TimestampMs> writtenAfter = {};
    std::optional<TimestampMs> writtenBefore = {};
};

/// Corrupt, or missing without a doubt.
OffsetSet damagedOffsets(const Account& account);
/// The files suggest that these are missing, but do not prove it. No copy at hand has them.
OffsetSet suspectedOffsets(const Account& account);
/// All its offsets are suspected, as when no broker has the partition any more.
bool hasVanished(const Account& account);
/// An account ends with its log. This one goes on with those of the `lost` offsets that lay behind it.
Account withLostEnd(Account account, const OffsetSet& lost);

/// With the state of its first offset, and the times that the account has at both ends.
DamagedRecords rangeIn(const Account& account, std::string partition, OffsetSpan offsets,
                       DamagedRecords::Prospect prospect = DamagedRecords::Prospect::NoCopy);
/// By partition and offset. What several replicas lack is listed once.
std::vector<DamagedRecords> damagedRanges(std::span<const ReplicaAccount> replicas);
std::vector<DamagedRecords> withProspect(std::span<const DamagedRecords> ranges, DamagedRecords::Prospect prospect);
/// The problem of this replica that explains why the offsets cannot be read; null if none does.
const Finding* causeOf(std::span<const Finding> findings, const ReplicaAccount& replica, OffsetSpan offsets);

struct RecordCount {
    std::int64_t offsets = 0;
    bool onlyRecords = true;
};
RecordCount countOf(std::span<const DamagedRecords> ranges);
/// "17 records", or "up to 17 records".
Text recordsPhrase(RecordCount count);
/// "1,566 missing"
Text statePhrase(const DamagedRecords& range);
/// "2026-12-28 between 12:13 and 13:35 UTC", rounded outward. Empty if the times are unknown.
Text timeSpanPhrase(const DamagedRecords& range);

} // namespace core
