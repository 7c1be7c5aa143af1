// During the walk, the finder only notes where the corrupt bytes are. The runs of valid batches between them are called
// islands. At the end of a segment, three proofs are tried in turn for each island:
//   1. proveByOriginal(): the same bytes are in another segment or partition of this log dir. A batch there with the
//      same offset, size and CRC is called a twin. Honest copies have twins too, so most of the code rules those out.
//   2. proveByLeap(): in the active segment, the offsets leap beyond the log end offset that the other files name.
//   3. lowerOffsetsFollow(): a later island is the segment's own, and this one has offsets too high to precede it.
//
// A repair that accepts the loss removes misdirected batches, so an island counts as the log's own whenever in doubt.

#include "core/storage/damage/misdirected.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <utility>

#include "core/base/byte_cursor.h"
#include "core/base/kafka_names.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

// The next four bound the search on a badly damaged disk (limits.md).
constexpr std::uint64_t kMostIslandBytes = std::uint64_t{64} << 10;
constexpr std::size_t kMostCorruptSpans = 64; // of a segment
constexpr int kMostIslands = 8;               // of a partition
constexpr std::size_t kMostCandidates = 64;
// mayHaveOriginal() reads a .log file up to this size as a whole. A larger one is left to its index.
constexpr std::uint64_t kLargestSearchedLog = std::uint64_t{128} << 10;
constexpr std::size_t kComparedBytes = 32; // of a batch; they include its CRC

/// Whether the log is intact from `pos` to its end, or at least further than an island can reach.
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

/// Returns the name of the .log file in `dir` that would hold the offset.
std::optional<std::string> logNamedFor(Offset offset, const Directory& logDir, const std::string& dir)
{
    const std::vector<DirEntry> entries = namesOrNone(logDir, dir);
    const std::string highest = segmentFileName(offset, ".log"); // the names have 20 digits, so they sort as offsets do
    const auto found = std::find_if(entries.rbegin(), entries.rend(), [&](const DirEntry& entry) {
        return entry.name.size() == highest.size() && entry.name.ends_with(".log") && entry.name <= highest;
    });
    return found != entries.rend() ? std::optional(found->name) : std::nullopt;
}

/// Rules out most partitions without opening them. This is asked of dozens for each corrupt segment, and would
/// otherwise take most of the time of a check after a disk has damaged many small ones.
bool mayHaveOriginal(const Directory& logDir, const std::string& dir, const Segment& segment, const BatchHeader& first,
                     Bytes firstBytes)
{
    const std::optional<std::string> name = logNamedFor(first.lastOffset, logDir, dir);
    const std::optional<DirEntry> log = name ? entryOrNone(logDir, joinPath(dir, *name)) : std::nullopt;
    if (!log) {
        return false;
    }

    const std::uint64_t size = log->size;
    const bool isCopyOfSegment = *name == segment.log.name && size == segment.log.size;
    if (isCopyOfSegment) {
        return false;
    }
    if (size > kLargestSearchedLog) {
        return true; // its index finds the batch sooner
    }
    const Result<FileContent> content = logDir.readPart(joinPath(dir, *name), 0, size);
    if (!content || content.value().size() == 0) {
        return false; // an empty file has a null pointer, which memmem() must not get
    }
    return ::memmem(content.value().bytes().data(), content.value().size(), firstBytes.data(),
                    std::min(firstBytes.size(), kComparedBytes)) != nullptr;
}

/// Whether `other` has a different batch at this offset. A log that lacks it, after retention for example, does not.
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

/// The position in `log` up to which the batches from `first` on are byte for byte those of `original` from
/// `originalPos` on. It is at most `limit`.
std::uint64_t endOfSameBatches(const FileContent& log, const BatchHeader& first, std::uint64_t limit,
                               const FileContent& original, std::uint64_t originalPos)
{
    auto end = static_cast<std::uint64_t>(first.pos.value);
    std::optional<BatchHeader> batch = first;
    while (batch && batch->end() <= limit && originalPos + batch->size <= original.size() &&
           std::ranges::equal(log.bytes(end, batch->size), original.bytes(originalPos, batch->size))) {
        originalPos += batch->size;
        end = batch->end();
        batch = validBatchAt(log.bytes(), end);
    }
    return end;
}

/// A misdirected write brings the original's bytes up to the end of a sector, and the log's own bytes follow. So it is
/// not what has made `corrupt`, the span after an island, if that parts from `original` sooner, with zeros, or in only
/// one byte. `original` is what follows the island's twin.
bool hasOtherCauseThanWrite(const FileContent& log, ByteSpan corrupt, Bytes original)
{
    const Bytes ours = log.bytes(corrupt.from, std::min(corrupt.size(), kMostIslandBytes));
    std::vector<std::byte> theirs(ours.size()); // a page has zeros after the end of its file
    std::ranges::copy(original.first(std::min(original.size(), ours.size())), theirs.begin());
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(ours, theirs).in1 - ours.begin());
    if (same == ours.size()) {
        return false;
    }

    const std::uint64_t sector = (corrupt.from + same) / kDiskSectorBytes * kDiskSectorBytes;
    const auto isZero = [](std::byte each) { return each == std::byte{0}; };
    return sector < corrupt.from ||
           std::ranges::all_of(log.bytes(sector, std::min(kDiskSectorBytes, corrupt.to - sector)), isZero) ||
           std::ranges::equal(ours.subspan(same + 1), Bytes(theirs).subspan(same + 1));
}

/// Whether the base offset of the corrupt batch that follows shows that one bit of the base offset of `batch` is wrong.
bool nextHeaderShowsFlippedBase(const FileContent& log, const BatchHeader& batch)
{
    if (log.size() - batch.end() < sizeof(std::int64_t)) {
        return false;
    }
    const auto nextBase = loadBe<std::uint64_t>(log.bytes(batch.end(), sizeof(std::int64_t)).data());
    const auto base = static_cast<std::uint64_t>(batch.baseOffset.value);
    const std::uint64_t count = static_cast<std::uint64_t>(batch.lastOffset.value) - base + 1;
    return std::has_single_bit((nextBase - count) ^ base);
}

/// Whether the batch begins above the expected offset. A difference of a single bit does not count, since that is a
/// damaged header. Nor does a legacy message, which has its last offset in that field if it is compressed.
bool leapsFrom(Offset expected, const BatchHeader& batch)
{
    return batch.baseOffset > expected && !batch.isLegacy() &&
           std::popcount(static_cast<std::uint64_t>(batch.baseOffset.value ^ expected.value)) > 1;
}

/// Whether `island` has offsets that are too high to stand before the later island `own`.
bool isTooHighFor(ByteSpan own, const Segment& segment, const FileContent& log, ByteSpan island)
{
    const std::optional<BatchHeader> following = validBatchAt(log.bytes(), own.from);
    std::optional<BatchHeader> batch = validBatchAt(log.bytes(), island.from);
    if (!following || !batch) {
        return false;
    }

    // The CRC does not cover the base offset. A damaged one, in either island, would explain the order too.
    const std::optional<BatchHeader> second = validBatchAt(log.bytes(), following->end());
    const bool ownIslandIsContiguous = !second || second->baseOffset == following->nextOffset();
    if (!ownIslandIsContiguous || (island.from == 0 && !leapsFrom(segment.base, *batch))) {
        return false;
    }
    const bool isSingleBatch = batch->end() == island.to;
    if (isSingleBatch && nextHeaderShowsFlippedBase(log, *batch)) {
        return false;
    }

    // Go to the last batch of the island, which has its highest offset.
    while (batch && batch->end() < island.to) {
        const std::optional<BatchHeader> next = validBatchAt(log.bytes(), batch->end());
        if (next && batch->lastOffset < following->baseOffset && next->baseOffset != batch->nextOffset()) {
            return false; // the foreign batches may begin only here
        }
        batch = next;
    }
    return batch && batch->lastOffset >= following->baseOffset;
}

} // namespace

MisdirectedFinder::MisdirectedFinder(const PartitionDir& partition, Offset knownEnd, const RunContext& context)
    : partition_(partition)
    , knownEnd_(knownEnd)
    , context_(context.withoutProgress())
{
}

void MisdirectedFinder::noteCorrupt(std::uint64_t from, std::uint64_t to)
{
    if (corrupt_.size() >= kMostCorruptSpans) {
        return;
    }
    corrupt_.push_back({from, to});
    if (validEnd_ > 0) {
        reachedBefore_[to] = expected_;
    }
}

void MisdirectedFinder::take(const WalkedBatch& batch)
{
    const BatchHeader& header = batch.header;
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    if (!batch.crcValid()) {
        noteCorrupt(pos, header.end());
        return;
    }

    // A leap is only used for the active segment, which is the last one.
    const Offset expected = pos == 0 ? partition_.segments.back().base : expected_;
    // After corrupt bytes a gap in the offsets is normal, so a leap counts only directly behind a valid batch.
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
    noteCorrupt(static_cast<std::uint64_t>(range.from.value), range.end());
}

void MisdirectedFinder::take(const WalkBlock& block)
{
    auto damage = block.damage.begin();
    for (const WalkedBatch& batch : block.batches) {
        for (; damage != block.damage.end() && damage->from < batch.header.pos; ++damage) {
            take(*damage);
        }
        take(batch);
    }
    std::for_each(damage, block.damage.end(), [this](const DamagedRange& range) { take(range); });
}

/// The directories in which to look for an original: the partition itself, then the others of its topic, which are the
/// likeliest to have similar offsets, then the rest. The names come from the checkpoint files, because those leave out
/// the directories that are being moved or deleted, which are honest copies.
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

    // The metadata log can be on the same disk, but no checkpoint file lists it.
    dirs.emplace_back(kClusterMetadataDir);
    return dirs;
}

/// Opens the partition in `dir`, unless a cheap test shows that it can't have the original of `first`.
std::optional<PartitionDir> MisdirectedFinder::sourceFor(const std::string& dir, const Segment& segment,
                                                         const BatchHeader& first, Bytes firstBytes) const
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
    } else if (dir != partition_.dir && !mayHaveOriginal(*partition_.directory, dir, segment, first, firstBytes)) {
        return std::nullopt;
    }

    Result<PartitionDir> source =
        dir == partition_.dir ? partition_ : glancePartition(partition_.directory, dir, partition_.root);
    if (!source) {
        return std::nullopt;
    }
    source.value().logStartCheckpoint.reset(); // deleted records are still on the disk
    return std::move(source).value();
}

/// `own` is a batch of the segment from outside the island. It shows whether the other log is a copy as a whole.
/// `corruptEnd` is where the corrupt bytes after the island end.
std::optional<MisdirectedBatches> MisdirectedFinder::proveByOriginal(const Segment& segment, const FileContent& log,
                                                                     ByteSpan island, std::uint64_t corruptEnd,
                                                                     const std::optional<BatchHeader>& own)
{
    const std::optional<BatchHeader> first = validBatchAt(log.bytes(), island.from);
    if (!first || island.size() > kMostIslandBytes || searchedIslands_++ >= kMostIslands) {
        return std::nullopt;
    }

    for (const std::string& dir : candidates()) {
        const std::optional<PartitionDir> candidate =
            sourceFor(dir, segment, *first, log.bytes(island.from, first->size));
        if (!candidate) {
            continue;
        }
        const PartitionDir& other = *candidate;
        const bool sameLog = other.dir == partition_.dir;
        const std::optional<RecordPlace> twin = twinOf(*first, other, context_);
        const Segment* const source = twin ? other.segment(twin->segment) : nullptr;
        const Result<FileContent> original = source != nullptr ? openFile(other, source->log.name) : Error{};
        if (!original) {
            continue;
        }
        const bool isThisSegmentOrItsCopy =
            source->base == segment.base && (sameLog || source->log.size == segment.log.size);
        if (isThisSegmentOrItsCopy) {
            continue;
        }

        // Somebody may have copied the partition under another name, or a producer wrote the same to both.
        const auto hasTwin = [&](const std::optional<BatchHeader>& ours) {
            return ours && twinOf(*ours, other, context_);
        };
        // Without a batch of our own to compare, only different topic IDs rule out a copy.
        const bool isCopy = own ? hasTwin(own) : !areDifferentTopics(partition_, other);
        const bool beginsSegment = island.from == 0 && first->baseOffset == segment.base;
        if (!sameLog && (isCopy || (beginsSegment && hasTwin(batchBeside(partition_, segment))))) {
            continue;
        }

        // A twin alone proves nothing against batches that fit their place. Only a single page stays suspect, because
        // the partitions of a topic have similar offsets, and then the time index can clear it.
        const bool endsSegment = endsSegmentExactly(segment, log, island);
        const bool standsLikeTwin = source->base == segment.base && twin->batch.pos == first->pos;
        const bool fitsItsPlace = beginsSegment || endsSegment || standsLikeTwin;
        const bool mayBeOwn = !sameLog && fitsItsPlace && !(own && differsAt(*own, other, context_));
        if (mayBeOwn) {
            const bool exceedsPage = island.size() > kDiskPageBytes;
            if (exceedsPage || timeIndexDescribes(partition_, segment, other, context_)) {
                continue;
            }
        }

        // The whole island must be there. If corrupt bytes follow the original too, either side may be the copy.
        const auto twinPos = static_cast<std::uint64_t>(twin->batch.pos.value);
        const bool isWholeCopy = endOfSameBatches(log, *first, island.to, original.value(), twinPos) == island.to;
        if (!isWholeCopy || !isIntactFrom(original.value(), twinPos + island.size())) {
            continue;
        }

        // Topics can also begin with the same batches, and differ later.
        const Bytes afterTwin = original.value().bytes().subspan(twinPos + island.size());
        if (sameLog || !fitsItsPlace || !hasOtherCauseThanWrite(log, {island.to, corruptEnd}, afterTwin)) {
            return MisdirectedBatches{.pos = island.from,
                                      .end = island.to,
                                      .original = {other.dir, source->log.name, twinPos},
                                      .mayBeOwn = mayBeOwn};
        }
    }
    return std::nullopt;
}

/// A page that begins with a batch leaves no corrupt bytes between the log's own batches and the foreign ones. Then
/// only the part of the island from the position `leap` on is foreign.
std::optional<MisdirectedBatches> MisdirectedFinder::proveByLeap(const Segment& segment, const FileContent& log,
                                                                 ByteSpan island, std::uint64_t leap)
{
    if (island.to == log.size() || island.to - leap > kMostIslandBytes) {
        return std::nullopt;
    }
    if (leap > island.from) {
        const std::optional<BatchHeader> own = validBatchAt(log.bytes(), island.from);
        if (auto found = proveByOriginal(segment, log, {leap, island.to}, island.to, own)) {
            return found;
        }
    }

    // Without an original, the known end counts only if a clean shutdown has recorded it.
    const bool closed = partition_.root->cleanMarker && partition_.recoveryPoint;
    if (!closed) {
        return std::nullopt;
    }
    return MisdirectedBatches{.pos = leap, .end = island.to, .proof = MisdirectedBatches::Proof::BeyondClosedLog};
}

/// Whether the island reaches the end of the file, with the offset at which the segment must end.
bool MisdirectedFinder::endsSegmentExactly(const Segment& segment, const FileContent& log, ByteSpan island) const
{
    return island.to == log.size() && expected_ == segment.nextBase.value_or(knownEnd_);
}

/// Whether one of the `later` islands is the segment's own, and `island` is too high to stand before it. The islands
/// before it that count as the segment's own end at the offset `reached`.
bool MisdirectedFinder::lowerOffsetsFollow(const Segment& segment, const FileContent& log, ByteSpan island,
                                           std::span<const ByteSpan> later, Offset reached) const
{
    if (later.empty() || island.size() > kMostIslandBytes) {
        return false;
    }
    if (endsSegmentExactly(segment, log, later.back()) && isTooHighFor(later.back(), segment, log, island)) {
        return true;
    }

    // The end of an active segment is seldom known exactly, and further damage can lie before the last island. So it
    // is enough that more of the log goes on after this island, at an offset that fits only if this one is left out.
    const auto own = std::ranges::find_if(
        later, [&](const ByteSpan& each) { return each.size() > island.size() || each.to == log.size(); });
    if (own == later.end()) {
        return false;
    }
    const std::optional<BatchHeader> first = validBatchAt(log.bytes(), island.from);
    const std::optional<BatchHeader> following = validBatchAt(log.bytes(), own->from);
    const bool fitsOnlyWithoutIsland =
        first && following && reached <= following->baseOffset && following->baseOffset < first->baseOffset;
    return fitsOnlyWithoutIsland && isTooHighFor(*own, segment, log, island);
}

std::vector<ByteSpan> MisdirectedFinder::islandsBetween(std::vector<ByteSpan> corrupt, std::uint64_t logBytes)
{
    std::ranges::sort(corrupt, {}, [](const ByteSpan& span) { return std::pair(span.from, span.to); });
    corrupt.push_back({logBytes, logBytes}); // ends the last island

    std::vector<ByteSpan> islands;
    std::uint64_t from = 0;
    for (const ByteSpan& next : corrupt) {
        if (next.from > from) {
            islands.push_back({from, next.from});
        }
        from = next.to;
    }
    return islands;
}

std::vector<MisdirectedBatches> MisdirectedFinder::endSegment(const Segment& segment)
{
    std::vector<ByteSpan> corrupt = std::exchange(corrupt_, {});
    const std::map<std::uint64_t, Offset> reachedBefore = std::exchange(reachedBefore_, {});
    const std::uint64_t leap = segment.isActive() ? leap_.value_or(UINT64_MAX) : UINT64_MAX;
    leap_.reset();
    validEnd_ = 0;

    // While a broker holds the lock, one place that looks corrupt in the active segment may be a write in progress.
    const bool growing = segment.isActive() && partition_.root->lock == LockState::Held;
    const std::size_t excusedSpans = growing ? 1 : 0;
    if (corrupt.size() <= excusedSpans || partition_.dir == kClusterMetadataDir) {
        return {};
    }
    const Result<FileContent> log = openFile(partition_, segment.log.name);
    if (!log) {
        return {};
    }

    const std::vector<ByteSpan> islands = islandsBetween(std::move(corrupt), log.value().size());
    std::vector<MisdirectedBatches> all;
    Offset reached = segment.base;
    bool followsOwnIsland = true;
    for (std::size_t i = 0; i < islands.size(); ++i) {
        const ByteSpan island = islands[i];
        if (const auto before = reachedBefore.find(island.from); followsOwnIsland && before != reachedBefore.end()) {
            reached = std::max(reached, before->second);
        }

        // The first batch of another island stands for the segment's own.
        const ByteSpan& another = i == 0 ? islands.back() : islands.front();
        const std::optional<BatchHeader> own =
            islands.size() > 1 ? validBatchAt(log.value().bytes(), another.from) : std::nullopt;

        const std::uint64_t corruptEnd = i + 1 < islands.size() ? islands[i + 1].from : log.value().size();
        std::optional<MisdirectedBatches> found = proveByOriginal(segment, log.value(), island, corruptEnd, own);
        if (!found && island.from <= leap && leap < island.to) {
            found = proveByLeap(segment, log.value(), island, leap);
        }
        if (!found && lowerOffsetsFollow(segment, log.value(), island, std::span(islands).subspan(i + 1), reached)) {
            found = MisdirectedBatches{
                .pos = island.from, .end = island.to, .proof = MisdirectedBatches::Proof::LowerOffsetsFollow};
        }
        followsOwnIsland = !found;
        if (found) {
            all.push_back(std::move(*found));
        }
    }
    return all;
}

} // namespace core
