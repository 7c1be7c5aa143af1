#pragma once
// The open gaps of a replica (core/change/open_gaps.h), as the journals of a case have them.
//
// A journal does not learn what happens to the log later. So an open gap counts only where the log still has a gap that
// takes in all of it: before its first segment, between two segments, or right after its end. That ends when the
// replica gets batches there, when retention passes the gap, or when the cleaner joins the segments around it.

#include <optional>
#include <span>

#include "core/change/open_gaps.h"
#include "core/diagnosis/offsets/account.h"
#include "core/storage/segment/partition.h"

namespace core {

class Case;
struct KnownChange;

/// The offsets of this partition dir whose loss the change has accepted. There are none unless it is finished.
OffsetSet offsetsAcceptedBy(const KnownChange& change, const std::string& dir);

/// Where the log ended after the change, if that gave up its end. A broker gives the offsets from there on to new
/// records. `accepted` is the result of offsetsAcceptedBy().
std::optional<Offset> firstOffsetReusedAfter(const KnownChange& change, const std::string& dir,
                                             const OffsetSet& accepted);

/// The gaps that repairs of this replica have left open, and whose loss none has accepted since.
std::vector<OpenGap> openGapsIn(const Case& openedCase, std::size_t logDir, const PartitionDir& partition);

/// The parts of `gaps` that are not among `offsets`.
std::vector<OpenGap> openGapsWithout(std::span<const OpenGap> gaps, const OffsetSet& offsets);
/// The offsets of those gaps that a check of this replica alone reports.
OffsetSet reportedOffsetsOf(std::span<const OpenGap> gaps);

/// Whether a gap of any certainty lies within `absent`, which are offsets without a batch.
bool hasOpenGapWithin(std::span<const OpenGap> gaps, OffsetSpan absent);

// These return missing ranges, and leave out the gaps that compaction may explain.

/// The gaps within `absent`, which are offsets between two segments.
std::vector<AccountRange> openGapsBetweenSegments(std::span<const OpenGap> gaps, OffsetSpan absent);
/// The gap that ends where the first segment begins.
std::optional<AccountRange> openGapBefore(std::span<const OpenGap> gaps, Offset firstBase);
/// The gap that begins where the log ends. Once new records have taken its offsets, there is none.
std::optional<AccountRange> openGapAfter(std::span<const OpenGap> gaps, Offset logEnd);

/// The journal's entry for a replica with these open gaps.
OpenGapsOfReplica journalEntryOf(const PartitionDir& partition, std::vector<OpenGap> kept,
                                 std::span<const OpenGap> added);

} // namespace core
