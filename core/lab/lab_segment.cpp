// The lab is a simulated broker whose files are in memory (LabFiles). This is its active segment. "indexes 4" in the
// header is section 4 of resources/docs/indexes.md, which has Kafka's rules for writing index entries.
//
// LabFiles::write() and resize() ignore a file that does not exist. So the code below resizes an .index that has not
// been opened yet, or the .txnindex of a segment without aborted transactions, and creates neither.

#include "core/lab/lab_segment.h"

#include <utility>

#include "core/base/release_rules.h"
#include "core/broker/startup/segment_rebuild.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

template <class Entry>
void writeIndexEntry(LabFiles& files, const std::string& path, std::uint64_t pos, const Entry& entry)
{
    std::vector<std::byte> bytes;
    appendEntry(bytes, entry);
    files.write(path, pos, bytes);
}

/// How many of the first `entries` entries have an offset below `limit` in `field`.
template <class Entry>
std::size_t entriesBelow(const FileContent& file, Offset base, std::size_t entries, Offset Entry::*field, Offset limit)
{
    const IndexView<Entry> index(file.bytes(), base);
    std::size_t kept = 0;
    while (kept < std::min(entries, index.slots()) && index.at(kept).*field < limit) {
        ++kept;
    }
    return kept;
}

} // namespace

std::vector<BatchHeader> framedBatches(Bytes log)
{
    std::vector<BatchHeader> batches;
    for (auto header = batchAt(log, 0); header; header = batchAt(log, header->end())) {
        batches.push_back(*header);
    }
    return batches;
}

LabSegment::LabSegment(std::string dir, Offset base, const Settings& settings, TimestampMs created)
    : dir_(std::move(dir))
    , base_(base)
    , created_(created)
    , intervalBytes_(static_cast<std::uint64_t>(settings.indexIntervalBytes))
    , indexBytes_(static_cast<std::uint64_t>(settings.segmentIndexBytes))
    , indexesLastOffsets_(rulesOf(settings.release).entriesHoldLastOffsets)
{
    if (givenFlag(settings, {"preallocate"}).value_or(false)) {
        preallocatedBytes_ = static_cast<std::uint64_t>(settings.segmentBytes);
    }
}

void LabSegment::create(LabFiles& files)
{
    files.replace(path(".log"));
    files.replace(path(".timeindex"));
    files.remove(path(".index"));
    lacksOffsetIndex_ = true;
    files.remove(path(".txnindex"));
    files.resize(path(".log"), preallocatedBytes_);
    preallocateIndexes(files);
}

void LabSegment::openOffsetIndex(LabFiles& files)
{
    if (std::exchange(lacksOffsetIndex_, false)) {
        files.replace(path(".index"));
        preallocateIndexes(files);
    }
}

void LabSegment::preallocateIndexes(LabFiles& files) const
{
    files.resize(path(".index"), indexBytes_ - indexBytes_ % kOffsetEntryBytes);
    files.resize(path(".timeindex"), indexBytes_ - indexBytes_ % kTimeEntryBytes);
}

/// Kafka takes the number of entries from the size of an index file. `trusted` has the files at a moment when they were
/// trimmed to their entries: before a clean startup, or now for a closed segment that a truncation makes active again.
/// It is null after an unclean shutdown or a rebuild. The entries are then counted up to the trailing zeros.
void LabSegment::resume(LabFiles& files, const LabFiles* trusted)
{
    size_ = files.size(path(".log"));
    if (trusted != nullptr && trusted->exists(path(".index"))) {
        offsetEntries_ = trusted->size(path(".index")) / kOffsetEntryBytes;
        timeEntries_ = trusted->size(path(".timeindex")) / kTimeEntryBytes;
    } else {
        offsetEntries_ = OffsetIndexView(files.read(path(".index")).bytes(), base_).entries();
        timeEntries_ = TimeIndexView(files.read(path(".timeindex")).bytes(), base_).entries();
    }
    loadTimes(files);
}

void LabSegment::loadTimes(const LabFiles& files)
{
    const FileContent file = files.read(path(".timeindex"));
    const TimeIndexView index(file.bytes(), base_);
    timeEntries_ = std::min(timeEntries_, index.slots());
    largest_ = timeEntries_ > 0 ? index.at(timeEntries_ - 1) : TimeEntry{.timestamp = {-1}};
    indexedTime_ = largest_.timestamp;
    firstTime_ = batchAt(files.read(path(".log")).bytes(), 0).value_or(BatchHeader{}).maxTimestamp;
}

void LabSegment::noteTime(const BatchHeader& header)
{
    if (header.maxTimestamp > largest_.timestamp) {
        largest_ = {header.maxTimestamp, header.lastOffset, static_cast<std::int32_t>(header.lastOffset - base_)};
    }
}

void LabSegment::indexLargestTime(LabFiles& files)
{
    if (largest_.timestamp > indexedTime_) {
        writeIndexEntry(files, path(".timeindex"), timeEntries_++ * kTimeEntryBytes, largest_);
        indexedTime_ = largest_.timestamp;
    }
}

std::optional<OffsetEntry> LabSegment::append(LabFiles& files, Bytes batch, const BatchHeader& header)
{
    openOffsetIndex(files);
    files.write(path(".log"), size_, batch);
    if (size_ == 0) {
        firstTime_ = header.maxTimestamp;
    }
    noteTime(header);

    // The indexes are sparse: a batch gets entries only if more than index.interval.bytes precede it since the last
    // ones.
    std::optional<OffsetEntry> entry;
    if (unindexedBytes_ > intervalBytes_) {
        // Before Kafka 2.0, an entry has the first offset of its batch, and since then the last.
        const Offset offset = indexesLastOffsets_ ? header.lastOffset : header.baseOffset;
        entry = {offset, static_cast<std::int32_t>(offset - base_), static_cast<std::int32_t>(size_)};
        writeIndexEntry(files, path(".index"), offsetEntries_++ * kOffsetEntryBytes, *entry);
        indexLargestTime(files);
        unindexedBytes_ = 0;
    }

    unindexedBytes_ += batch.size();
    size_ += batch.size();
    return entry;
}

void LabSegment::addAborted(LabFiles& files, const TxnEntry& entry) const
{
    const std::string file = path(".txnindex");
    if (!files.exists(file)) {
        files.replace(file);
    }
    writeIndexEntry(files, file, files.size(file), entry);
}

std::optional<SegmentRoll> LabSegment::rollBefore(const BatchHeader& next, const Settings& settings,
                                                  TimestampMs now) const
{
    // As in Kafka, segment.ms counts in record timestamps. The clock is used only if the first batch has none.
    SegmentRoll roll{.segment = base_,
                     .bytes = static_cast<std::int64_t>(size_),
                     .nextBytes = static_cast<std::int64_t>(next.size),
                     .waitedMs = firstTime_.value >= 0 ? next.maxTimestamp - firstTime_ : now - created_,
                     .indexEntries = offsetEntries_,
                     .timeEntries = timeEntries_};

    // The time index is full one entry early, because close() needs room for the last one.
    const bool isIndexFull =
        offsetEntries_ >= indexBytes_ / kOffsetEntryBytes || timeEntries_ + 1 >= indexBytes_ / kTimeEntryBytes;
    if (std::cmp_greater(size_ + next.size, settings.segmentBytes)) {
        roll.reason = RollReason::Size;
    } else if (size_ > 0 && roll.waitedMs > segmentMsOf(settings)) {
        roll.reason = RollReason::Time;
    } else if (isIndexFull) {
        roll.reason = RollReason::IndexFull;
    } else if (next.lastOffset - base_ > kMostRelative) {
        roll.reason = RollReason::Offsets;
    } else {
        return std::nullopt;
    }
    return roll;
}

void LabSegment::close(LabFiles& files)
{
    openOffsetIndex(files);
    indexLargestTime(files);
    files.resize(path(".index"), offsetEntries_ * kOffsetEntryBytes);
    files.resize(path(".timeindex"), timeEntries_ * kTimeEntryBytes);
    // This trims a preallocated log. One that the lab's `cut` command has shortened behind the broker's back must not
    // grow again.
    files.resize(path(".log"), std::min(size_, files.size(path(".log"))));
}

Offset LabSegment::truncate(LabFiles& files, Offset offset)
{
    std::vector<BatchHeader> kept = framedBatches(files.read(path(".log")).bytes());
    // If `offset` is inside a batch, it moves down to the start of that batch, but never below the segment's base.
    for (; !kept.empty() && kept.back().lastOffset >= offset; kept.pop_back()) {
        offset = std::max(base_, std::min(offset, kept.back().baseOffset));
    }
    size_ = kept.empty() ? 0 : kept.back().end();
    files.resize(path(".log"), size_);

    // The broker only forgets the later index entries; their bytes stay until they are overwritten or trimmed.
    offsetEntries_ = entriesBelow(files.read(path(".index")), base_, offsetEntries_, &OffsetEntry::offset, offset);
    timeEntries_ = entriesBelow(files.read(path(".timeindex")), base_, timeEntries_, &TimeEntry::offset, offset);
    const std::size_t aborted =
        entriesBelow(files.read(path(".txnindex")), base_, SIZE_MAX, &TxnEntry::lastOffset, offset);
    files.resize(path(".txnindex"), aborted * kTxnEntryBytes);
    preallocateIndexes(files);

    unindexedBytes_ = 0;
    loadTimes(files);
    for (const BatchHeader& header : kept) {
        noteTime(header);
    }
    return offset;
}

} // namespace core
