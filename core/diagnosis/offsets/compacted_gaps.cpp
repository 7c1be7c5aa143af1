// The cleaner also empties, shortens and removes segments, but it writes their indexes anew or deletes them with the
// .log file. So an index that names records which its .log file lacks speaks against the cleaner. There are two grades:
//   - indexedLoss() wants proof, because its result is reported as a loss. Its tests, from emptied_log.h, rule out
//     harmless causes, such as a swap in progress or offsets below the log start offset.
//   - isGapDoubtful() takes any sign, without ruling those out. That is safe, because a doubt only counts if another
//     replica confirms it.
//
// uncleanedRecord() gives a third kind of evidence. The cleaner works from the beginning of the log, so a record that
// it would have removed shows that it has not made any later gap.

#include "core/diagnosis/offsets/compacted_gaps.h"

#include <algorithm>
#include <set>

#include "core/base/byte_cursor.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

/// Whether the .log file with this base offset is empty or gone.
bool hasLostItsLog(const PartitionDir& partition, Offset base)
{
    if (const Segment* const segment = partition.segment(base)) {
        return segment->log.size == 0;
    }
    // A crash while the cleaner deletes a segment also leaves an index without its log. The .log file is then still
    // there under another suffix.
    return std::ranges::none_of(partition.files, [base](const NamedFile& file) {
        return file.name.kind == FileKind::Log && file.name.base == base;
    });
}

/// Whether an offset index begins in the gap and has entries, although its .log file is empty or gone.
bool hasOffsetIndexIn(const PartitionDir& partition, OffsetSpan gap)
{
    return std::ranges::any_of(partition.files, [&](const NamedFile& file) {
        const std::optional<Offset>& base = file.name.base;
        const bool isOffsetIndex =
            file.name.kind == FileKind::OffsetIndex && file.name.state == FileState::Live && base;
        if (!isOffsetIndex || !gap.contains(*base) || !hasLostItsLog(partition, *base)) {
            return false;
        }
        const Result<FileContent> content = openFile(partition, file.entry.name);
        return content && OffsetIndexView(content.value(), *base).entries() > 0;
    });
}

/// The time index of a closed segment ends with its largest timestamp, which is usually that of its last record. The
/// offset index is sparse, but does not depend on timestamps.
bool anyIndexEndsIn(const PartitionDir& partition, const Segment& segment, OffsetSpan gap)
{
    const auto isInGap = [gap](std::optional<Offset> last) { return last && gap.contains(*last); };
    return (segment.timeIndex && isInGap(lastTimeIndexOffset(partition, segment.timeIndex->name, segment.base))) ||
           (segment.index && isInGap(lastOffsetIndexOffset(partition, segment.index->name, segment.base)));
}

} // namespace

std::optional<AccountRange> indexedLoss(const PartitionDir& partition, const Segment& segment, Offset from)
{
    const Offset to = *segment.nextBase; // a closed segment always has a successor
    const auto missingFrom = [to](Offset first, Witness witness) {
        return AccountRange{.offsets = {first, to},
                            .state = OffsetState::Missing,
                            .location = AccountRange::Location::BetweenSegments,
                            .witnesses = {witness}};
    };

    // The .log file is empty, but its indexes have entries. A segment that the cleaner has emptied has none.
    if (isEmptied(partition, segment)) {
        return missingFrom(from, {Witness::Kind::EmptiedSegment, segment.base});
    }
    // The .log file has batches, but an index names a later offset. isCutOff() rules out that the index is a
    // leftover from before a compaction. An empty file was fully judged above.
    if (segment.log.size > 0 && isCutOff(partition, segment, from)) {
        return missingFrom(from, {Witness::Kind::CutSegment, segment.base});
    }
    // A time index is left without its .log file, and its last entry lies in the gap. It takes a time index, because
    // only that one ends with the newest record of a closed segment.
    if (const NamedFile* const index = indexOfLostSegment(partition, from, to)) {
        return missingFrom(*index->name.base, {Witness::Kind::TimeIndex, *index->name.base});
    }
    return std::nullopt;
}

bool isGapDoubtful(const PartitionDir& partition, OffsetSpan gap, Offset before, Offset after, Offset cleanedBelow)
{
    // Above what the cleaner has reached, a gap that ends where a segment starts is what a missing file leaves. A gap
    // that ends inside the segment `after` does not have that shape.
    const bool looksLikeMissingFile = gap.from >= cleanedBelow && gap.to == after;
    if (looksLikeMissingFile || hasOffsetIndexIn(partition, gap)) {
        return true;
    }

    // What the account calls missing must be a hole, or a replica that has the records would not be asked for them.
    if (indexOfLostSegment(partition, gap.from, gap.to) != nullptr) {
        return true;
    }

    // The indexes of a closed segment show if its .log file has lost its end.
    // `before` and `after` need not be neighbours: segments without an intact batch can lie between them.
    for (auto segment = std::ranges::lower_bound(partition.segments, before, {}, &Segment::base);
         segment != partition.segments.end() && segment->base < after; ++segment) {
        if (anyIndexEndsIn(partition, *segment, gap)) {
            return true;
        }
    }
    return false;
}

std::optional<Witness> uncleanedRecord(const PartitionDir& partition, const RunContext& context)
{
    constexpr std::uint64_t kSampleBytes = std::uint64_t{1} << 20;
    constexpr std::size_t kMostKeys = 20'000;

    std::set<std::size_t> keyHashes;
    std::optional<Witness> found;
    // Returns whether to read on.
    const auto searchOn = [&](const BatchHeader& header, const Record& record) {
        if (header.isControl()) { // all transaction markers of one kind have the same key
            return true;
        }
        if (!record.key) {
            found = {Witness::Kind::NullKey, record.offset};
            return false;
        }
        // Hashes keep the memory small. With 64 bits and so few keys, a collision is too unlikely to matter.
        const bool isNewKey = keyHashes.insert(std::hash<std::string_view>()(textOf(*record.key))).second;
        if (!isNewKey) {
            found = {Witness::Kind::RepeatedKey, record.offset};
        }
        return !found && keyHashes.size() < kMostKeys;
    };
    readRecordRange(partition, {.from = partition.logStart().value_or(Offset{}), .maxBytes = kSampleBytes},
                    context.withoutProgress(), searchOn);
    return found;
}

} // namespace core
