#include "core/segment/misdirected.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "core/base/byte_cursor.h"
#include "core/base/kafka_names.h"
#include "core/segment/lookup.h"

namespace core {

namespace {

constexpr std::uint64_t kPageBytes = 4096;
constexpr std::uint64_t kMostIslandBytes = std::uint64_t{64} << 10;
constexpr std::size_t kMostCorruptSpans = 64; // of a segment
constexpr int kMostIslands = 8;               // of a partition
constexpr std::size_t kMostCandidates = 64;

/// To its end, or further than an island reaches.
bool isIntactFrom(const FileContent& log, std::uint64_t pos)
{
    const std::uint64_t end = std::min<std::uint64_t>(log.size(), pos + kMostIslandBytes);
    for (std::optional<BatchHeader> batch; pos < end && (batch = validBatchAt(log.bytes(), pos));) {
        pos = batch->end();
    }
    return pos >= end;
}

/// Where a fetch of `offset` would begin, which is a later batch if the offset is gone.
std::optional<RecordPlace> placeOf(Offset offset, const PartitionDir& partition, const RunContext& context)
{
    const Result<LookupResult> found = findOffset(partition, offset, context, {.withTruth = false});
    return found ? found.value().broker : std::nullopt;
}

std::optional<BatchHeader> batchHolding(Offset offset, const PartitionDir& partition, const RunContext& context)
{
    const std::optional<RecordPlace> place = placeOf(offset, partition, context);
    if (!place || place->batch.baseOffset > offset) {
        return std::nullopt;
    }
    return place->batch;
}

std::optional<RecordPlace> twinOf(const BatchHeader& batch, const PartitionDir& other, const RunContext& context)
{
    const std::optional<RecordPlace> place = placeOf(batch.lastOffset, other, context);
    return place && place->batch.crc == batch.crc && place->batch.size == batch.size ? place : std::nullopt;
}

/// A log that lacks the offset, after retention for example, does not differ.
bool differsAt(const BatchHeader& batch, const PartitionDir& other, const RunContext& context)
{
    const std::optional<BatchHeader> theirs = batchHolding(batch.lastOffset, other, context);
    return theirs && theirs->crc != batch.crc;
}

/// The time index was written for the segment's own batches. If its last entry is true of `other` as well, the two
/// logs had the same records before the damage.
bool timeIndexDescribes(const PartitionDir& partition, const Segment& segment, const PartitionDir& other,
                        const RunContext& context)
{
    const Result<FileContent> file = segment.timeIndex ? openFile(partition, segment.timeIndex->name) : Error{};
    if (!file) {
        return false;
    }
    const TimeIndexView index(file.value(), segment.base);
    const std::size_t entries = index.entries();
    if (entries == 0) {
        return false;
    }

    const TimeEntry newest = index.at(entries - 1);
    const std::optional<BatchHeader> theirs = batchHolding(newest.offset, other, context);
    return theirs && theirs->maxTimestamp == newest.timestamp;
}

/// The first batch of a neighbouring segment.
std::optional<BatchHeader> batchBeside(const PartitionDir& partition, const Segment& segment)
{
    const Segment* const before = partition.segmentOf(segment.base + -1);
    const Segment* const other = before != nullptr || !segment.nextBase ? before : partition.segment(*segment.nextBase);
    const Result<FileContent> log = other != nullptr ? openFile(partition, other->log.name) : Error{};
    return log ? validBatchAt(log.value().bytes(), 0) : std::nullopt;
}

bool areDifferentTopics(const PartitionDir& a, const PartitionDir& b)
{
    return a.metadata && b.metadata && !a.metadata->topicId.empty() && !b.metadata->topicId.empty() &&
           a.metadata->topicId != b.metadata->topicId;
}

/// A single wrong bit is a damaged header. An old message that is compressed has its last offset in that field.
bool leapsFrom(Offset expected, const BatchHeader& batch)
{
    return batch.baseOffset > expected && !batch.isLegacy() &&
           std::popcount(static_cast<std::uint64_t>(batch.baseOffset.value ^ expected.value)) > 1;
}

} // namespace

MisdirectedFinder::MisdirectedFinder(const PartitionDir& partition, Offset knownEnd, const RunContext& context)
    : partition_(partition)
    , knownEnd_(knownEnd)
    , context_(context.withoutProgress())
{
}

void MisdirectedFinder::take(const WalkedBatch& batch)
{
    const BatchHeader& header = batch.header;
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    if (!batch.crcValid()) {
        if (corrupt_.size() < kMostCorruptSpans) {
            corrupt_.emplace_back(pos, header.end());
        }
        return;
    }
    const Offset expected = pos == 0 ? partition_.segments.back().base : expected_;
    if (header.baseOffset < knownEnd_) {
        leap_.reset();
    } else if (!leap_ && pos == validEnd_ && leapsFrom(expected, header)) {
        leap_ = pos;
    }
    validEnd_ = header.end();
    expected_ = header.nextOffset();
}

void MisdirectedFinder::take(const DamagedRange& range)
{
    if (corrupt_.size() < kMostCorruptSpans) {
        corrupt_.emplace_back(range.from.value, range.end());
    }
}

void MisdirectedFinder::take(const WalkBlock& block)
{
    std::ranges::for_each(block.batches, [this](const WalkedBatch& batch) { take(batch); });
    std::ranges::for_each(block.damage, [this](const DamagedRange& range) { take(range); });
}

/// The partition itself, then the others of its topic, which are the likeliest to have similar offsets. A checkpoint
/// names them without the directories that are being moved or deleted, which are honest copies.
std::vector<std::string> MisdirectedFinder::candidates() const
{
    std::vector<std::string> dirs{partition_.dir};
    if (!partition_.root->known || !partition_.name || partition_.name->state != PartitionDirState::Live) {
        return dirs;
    }
    for (const bool sameTopic : {true, false}) {
        for (const OffsetCheckpoint* const checkpoint :
             {&partition_.root->highWatermarks, &partition_.root->recoveryPoints}) {
            for (auto entry = checkpoint->entries.begin();
                 entry != checkpoint->entries.end() && dirs.size() <= kMostCandidates; ++entry) {
                if ((entry->topic == partition_.name->topic) != sameTopic) {
                    continue;
                }
                std::string dir = entry->topic + '-' + std::to_string(entry->partition);
                if (dir.find('/') == std::string::npos && std::ranges::count(dirs, dir) == 0) {
                    dirs.push_back(std::move(dir));
                }
            }
        }
    }
    dirs.emplace_back(kClusterMetadataDir);
    return dirs;
}

/// Nothing if it can't have the original of `first`.
std::optional<PartitionDir> MisdirectedFinder::sourceFor(const std::string& dir, const Segment& segment,
                                                         const BatchHeader& first) const
{
    // After a crash, many short segments have a torn end. If such a one begins with a foreign batch that fits its
    // name, the original begins a file of the same name, so there is no need to list a directory.
    if (first.pos.value == 0 && first.baseOffset == segment.base) {
        const Result<FileContent> log =
            dir == partition_.dir ? Error{} : partition_.directory->open(joinPath(dir, segment.log.name));
        const std::optional<BatchHeader> theirs = log ? validBatchAt(log.value().bytes(), 0) : std::nullopt;
        if (!theirs || theirs->crc != first.crc || log.value().size() == segment.log.size) {
            return std::nullopt;
        }
    }
    Result<PartitionDir> source =
        dir == partition_.dir ? partition_ : glancePartition(partition_.directory, dir, partition_.root);
    if (!source) {
        return std::nullopt;
    }
    source.value().logStartCheckpoint.reset(); // deleted records are still on the disk
    return std::move(source).value();
}

/// `own` is a batch of the segment from outside the island.
std::optional<MisdirectedBatches> MisdirectedFinder::judge(const Segment& segment, const FileContent& log, Span island,
                                                           const std::optional<BatchHeader>& own)
{
    const std::optional<BatchHeader> first = validBatchAt(log.bytes(), island.first);
    if (!first || island.second - island.first > kMostIslandBytes || judged_++ >= kMostIslands) {
        return std::nullopt;
    }
    for (const std::string& dir : candidates()) {
        const std::optional<PartitionDir> candidate = sourceFor(dir, segment, *first);
        if (!candidate) {
            continue;
        }
        const PartitionDir& other = *candidate;
        const bool sameLog = other.dir == partition_.dir;
        const std::optional<RecordPlace> twin = twinOf(*first, other, context_);
        const Segment* const source = twin ? other.segment(twin->segment) : nullptr;
        const Result<FileContent> original = source != nullptr ? openFile(other, source->log.name) : Error{};
        if (!original || (source->base == segment.base && (sameLog || source->log.size == segment.log.size))) {
            continue;
        }
        // Somebody may have copied the partition under another name, or a producer wrote the same to both.
        const auto hasTwin = [&](const std::optional<BatchHeader>& ours) {
            return ours && twinOf(*ours, other, context_);
        };
        const bool isCopy = own ? hasTwin(own) : !areDifferentTopics(partition_, other);
        const bool beginsSegment = island.first == 0 && first->baseOffset == segment.base;
        if (!sameLog && (isCopy || (beginsSegment && hasTwin(batchBeside(partition_, segment))))) {
            continue;
        }

        // A twin alone proves nothing against batches that fit their place. Only a single page stays suspect, because
        // the partitions of a topic have similar offsets, and then the time index can clear it.
        const bool endsSegment = island.second == log.size() && expected_ == segment.nextBase.value_or(knownEnd_);
        const bool standsLikeTwin = source->base == segment.base && twin->batch.pos == first->pos;
        const bool fitsItsPlace = beginsSegment || endsSegment || standsLikeTwin;
        if (!sameLog && fitsItsPlace && !(own && differsAt(*own, other, context_))) {
            const bool exceedsPage = island.second - island.first > kPageBytes;
            if (exceedsPage || timeIndexDescribes(partition_, segment, other, context_)) {
                continue;
            }
        }

        MisdirectedBatches found{island.first, island.first, joinPath(other.dir, source->log.name)};
        auto at = static_cast<std::uint64_t>(twin->batch.pos.value);
        for (std::optional<BatchHeader> batch = first;
             batch && batch->end() <= island.second && at + batch->size <= original.value().size() &&
             std::ranges::equal(log.bytes(found.end, batch->size), original.value().bytes(at, batch->size));
             batch = validBatchAt(log.bytes(), found.end)) {
            at += batch->size;
            found.end = batch->end();
        }
        // If corrupt bytes follow there too, either side may be the copy.
        if (found.end == island.second && isIntactFrom(original.value(), at)) {
            return found;
        }
    }
    return std::nullopt;
}

/// A page that begins with a batch leaves no corrupt bytes between the log's own batches and the foreign ones.
std::optional<MisdirectedBatches> MisdirectedFinder::judgeLeap(const Segment& segment, const FileContent& log,
                                                               Span island, std::uint64_t leap)
{
    if (island.second == log.size() || island.second - leap > kMostIslandBytes) {
        return std::nullopt;
    }
    if (leap > island.first) {
        if (auto found = judge(segment, log, {leap, island.second}, validBatchAt(log.bytes(), island.first))) {
            return found;
        }
    }
    const bool closed = partition_.root->cleanMarker && partition_.recoveryPoint;
    return closed
               ? std::optional(MisdirectedBatches{leap, island.second, {}, MisdirectedBatches::Proof::BeyondClosedLog})
               : std::nullopt;
}

/// The last island leads exactly to where the segment must end, and this one reaches too high to stand before it.
bool MisdirectedFinder::displacesEnd(const Segment& segment, const FileContent& log, Span island, Span last) const
{
    const bool anchored = last.second == log.size() && expected_ == segment.nextBase.value_or(knownEnd_);
    if (!anchored || island == last || island.second - island.first > kMostIslandBytes) {
        return false;
    }
    const std::optional<BatchHeader> following = validBatchAt(log.bytes(), last.first);
    std::optional<BatchHeader> batch = validBatchAt(log.bytes(), island.first);
    if (!following || !batch) {
        return false;
    }
    // Otherwise a damaged header can explain it, here or there.
    const std::optional<BatchHeader> second = validBatchAt(log.bytes(), following->end());
    const bool goesOn = !second || second->baseOffset == following->nextOffset();
    if (!goesOn || (island.first == 0 && !leapsFrom(segment.base, *batch))) {
        return false;
    }
    if (batch->end() == island.second && log.size() - island.second >= sizeof(std::int64_t)) {
        // The corrupt batch behind a single one may still show that one bit of its base offset has flipped.
        const auto next = loadBe<std::uint64_t>(log.bytes(island.second, sizeof(std::int64_t)).data());
        const auto base = static_cast<std::uint64_t>(batch->baseOffset.value);
        const std::uint64_t count = static_cast<std::uint64_t>(batch->lastOffset.value) - base + 1;
        if (std::has_single_bit((next - count) ^ base)) {
            return false;
        }
    }
    while (batch && batch->end() < island.second) {
        const std::optional<BatchHeader> next = validBatchAt(log.bytes(), batch->end());
        if (next && batch->lastOffset < following->baseOffset && next->baseOffset != batch->nextOffset()) {
            return false; // the foreign batches may begin only here
        }
        batch = next;
    }
    return batch && batch->lastOffset >= following->baseOffset;
}

std::vector<MisdirectedBatches> MisdirectedFinder::endSegment(const Segment& segment)
{
    std::vector<Span> corrupt = std::exchange(corrupt_, {});
    const std::uint64_t leap = segment.isActive() ? leap_.value_or(UINT64_MAX) : UINT64_MAX;
    leap_.reset();
    validEnd_ = 0;
    const bool growing = segment.isActive() && partition_.root->lock == LockState::Held;
    const Result<FileContent> log = corrupt.empty() || growing || partition_.dir == kClusterMetadataDir
                                        ? Error{}
                                        : openFile(partition_, segment.log.name);
    if (!log) {
        return {};
    }
    std::ranges::sort(corrupt);
    corrupt.emplace_back(log.value().size(), 0);
    std::vector<Span> islands;
    std::uint64_t from = 0;
    for (const Span& next : corrupt) {
        if (next.first > from) {
            islands.emplace_back(from, next.first);
        }
        from = next.second;
    }
    std::vector<MisdirectedBatches> all;
    for (const Span& island : islands) {
        const Span& another = &island == islands.data() ? islands.back() : islands.front();
        std::optional<MisdirectedBatches> found =
            judge(segment, log.value(), island,
                  &another == &island ? std::nullopt : validBatchAt(log.value().bytes(), another.first));
        if (!found && island.first <= leap && leap < island.second) {
            found = judgeLeap(segment, log.value(), island, leap);
        }
        if (!found && displacesEnd(segment, log.value(), island, islands.back())) {
            found = MisdirectedBatches{island.first, island.second, {}, MisdirectedBatches::Proof::LowerOffsetsFollow};
        }
        if (found) {
            all.push_back(std::move(*found));
        }
    }
    return all;
}

} // namespace core
