// EntryReader makes one IndexRow of an entry: it reads the entry, finds its batch in the log without the help of any
// index (batch_locator.h), and words what is there, what should be there, and what that does to a fetch.
// readIndexRows() does so for a page of entries. readIndexScene() does so for one entry and its neighbours, and also
// collects the batches that a diagram of them shows.

#include "core/report/indexes/index_entries.h"

#include <algorithm>

#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/index_briefs.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/format/record.h"
#include "core/report/indexes/batch_locator.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

constexpr std::size_t kSceneNeighbours = 4; // entries on each side of the focused one

TextArg offsetsOf(Offset first, Offset last)
{
    return first == last ? arg::offset(first.value) : arg::text(sentence(TR("%1 to %2"), {first, last}));
}

TextArg offsetsOf(const BatchHeader& batch)
{
    return offsetsOf(batch.baseOffset, batch.lastOffset);
}

class EntryReader {
public:
    EntryReader(const SegmentIndexHealth& health, IndexFile file, FileContent index, FileContent log,
                const RunContext& context)
        : segment_(health)
        , file_(file)
        , index_(std::move(index))
        , locator_(std::move(log), context)
    {
    }

    std::size_t slots() const { return index_.size() / entryBytesOf(file_); }
    std::size_t entries() const { return std::min(slots(), segment_.of(file_).entries); }
    const BatchLocator& locator() const { return locator_; }

    Offset offsetAt(std::size_t slot) const
    {
        if (file_ == IndexFile::OffsetIndex) {
            return at<OffsetEntry>(slot).offset;
        }
        if (file_ == IndexFile::TimeIndex) {
            return at<TimeEntry>(slot).offset;
        }
        return at<TxnEntry>(slot).lastOffset;
    }

    IndexRow row(std::size_t slot) const
    {
        IndexRow row{slot, {}, offsetAt(slot)};
        const IndexFault* const fault = segment_.of(file_).faultOf(slot);
        // Not every fault makes an entry wrong: it can also be a mere note, or a long gap after a correct entry.
        const Finding* const wrong = fault != nullptr && fault->isWrong() ? &fault->finding : nullptr;

        if (file_ == IndexFile::OffsetIndex) {
            readOffsetEntry(row, wrong != nullptr);
            if (wrong != nullptr && wrong->consumers != nullptr) {
                takeSimulatedEffect(row, *wrong->consumers);
            }
        } else if (file_ == IndexFile::TimeIndex) {
            readTimeEntry(row, wrong != nullptr);
        } else {
            readTxnEntry(row, wrong);
        }

        if (!segment_.hasLog) {
            row.has = {};
            row.effect = sentence(TR("Without its .log file, an index cannot be verified."));
        }

        // Where the comparison with the log has left a text empty, the check's finding supplies it.
        if (fault != nullptr && fault->kind == IndexFault::Kind::Entries && row.should.empty()) {
            row.should = indexBrief(fault->finding);
        } else if (fault == nullptr && slot >= segment_.of(file_).listedUpTo) {
            row.should = sentence(TR("may be wrong too"));
            row.effect = sentence(TR("This index has too many wrong entries to list them all."));
        }
        if (wrong != nullptr && row.effect.empty()) {
            row.effect = isFirstEntryOf(*wrong, slot) ? wrong->sentence : sentence("%1.", {findingTitle(*wrong)});
        }
        return row;
    }

    /// A time entry usually has the last offset of a batch, even if its timestamp is that of an earlier record. Finding
    /// that record decodes the batch, which would be too slow for every row of a table.
    void nameRecordOfTimeEntry(IndexRow& row) const
    {
        const IndexFileHealth& file = segment_.of(file_);
        const bool isSound = file.faultOf(row.slot) == nullptr && row.slot < file.listedUpTo;
        if (file_ != IndexFile::TimeIndex || !isSound || !row.batch || row.batch->lastOffset != row.offset) {
            return;
        }

        const TimestampMs time = at<TimeEntry>(row.slot).timestamp;
        BatchDecoder().decode(locator_.log().bytes(), *row.batch, [&](const Record& record) {
            if (record.timestamp == time && record.offset != row.offset) {
                row.effect = sentence(TR("Record %1 has the timestamp %2. The entry holds the last "
                                         "offset of its batch, %3, and a lookup scans that whole batch."),
                                      {record.offset, time, row.offset});
            }
            return record.timestamp != time;
        });
    }

private:
    template <class Entry>
    Entry at(std::size_t slot) const
    {
        return IndexView<Entry>(index_, segment_.base).at(slot);
    }

    /// A finding has the numbers of its first entry only.
    bool isFirstEntryOf(const Finding& finding, std::size_t slot) const
    {
        return !finding.places.empty() && finding.places.front().filePos == slot * entryBytesOf(file_);
    }

    /// The batch that holds the offset. The header of a legacy batch does not tell its first offset.
    std::optional<BatchHeader> batchWith(Offset offset) const
    {
        const std::optional<BatchHeader> batch = offset < segment_.base ? std::nullopt : locator_.reaching(offset);
        return batch && (batch->baseOffset <= offset || batch->isLegacy()) ? batch : std::nullopt;
    }

    /// Where the bytes end that a fetch scans from this entry of the offset index: at the next entry, or the log's end.
    std::int64_t endOfScan(std::size_t slot, std::int64_t position) const
    {
        if (slot + 1 < entries()) {
            return at<OffsetEntry>(slot + 1).position;
        }
        return segment_.hasLog ? static_cast<std::int64_t>(locator_.log().size()) : position;
    }

    /// Says what the log has at `position`. Unless a batch starts there, also says how a fetch of `served` fails.
    void describePosition(IndexRow& row, std::int64_t position, const TextArg& served) const
    {
        const auto logBytes = static_cast<std::int64_t>(locator_.log().size());
        const std::int64_t inside = row.batch ? position - row.batch->pos.value : 0;
        if (!row.batch) {
            row.has =
                sentence(position < 0 || position >= logBytes ? TR("nothing: outside the file") : TR("no valid batch"));
            row.effect = sentence(
                TR("A fetch of offsets %1 starts at a position with no batch, so the fetch can fail."), {served});
        } else if (inside > 0) {
            row.has = sentence(TR("byte %1 of batch %2"), {arg::count(inside), offsetsOf(*row.batch)});
            row.effect =
                sentence(TR("A fetch of offsets %1 starts %2 bytes inside a batch and can fail or skip records."),
                         {served, arg::count(inside)});
        } else {
            row.has = sentence(TR("start of batch %1"), {offsetsOf(*row.batch)});
        }
    }

    void readOffsetEntry(IndexRow& row, bool wrong) const
    {
        const std::int64_t position = at<OffsetEntry>(row.slot).position;
        const std::int64_t gap = endOfScan(row.slot, position) - position;
        constexpr std::int64_t kLongNumber = 1'000'000;
        row.values = {arg::offset(row.offset.value), arg::byte(position),
                      gap < kLongNumber ? arg::count(gap) : arg::size(gap)};
        row.position = position;
        row.batch = locator_.containing(position);

        // A fetch takes this entry for all offsets below that of the next one.
        const bool isLast = row.slot + 1 >= entries();
        const Offset next = isLast ? segment_.end : offsetAt(row.slot + 1);
        const TextArg served = offsetsOf(row.offset, next > row.offset ? next + -1 : row.offset);
        describePosition(row, position, served);

        const std::optional<BatchHeader> right = wrong ? batchWith(row.offset) : std::nullopt;
        if (right && right->pos.value != position) {
            row.right = right;
            row.should = sentence(TR("should be position %1"), {right->pos});
        }
        if (!row.effect.empty()) {
            return;
        }

        // The entry points to the start of a batch. A broker scans only forward, so a batch too late skips records.
        if (row.right && row.right->pos.value < position && row.batch->baseOffset > row.offset) {
            row.effect = sentence(TR("A fetch of offsets %1 can skip to offset %2 without an error."),
                                  {offsetsOf(row.offset, row.batch->baseOffset + -1), row.batch->baseOffset});
        } else if (!wrong) {
            row.effect =
                gap > 0 ? sentence(TR("A fetch of offsets %1 starts at position %2 and scans up to %3."),
                                   {served, arg::byte(position), arg::size(gap)})
                        : sentence(TR("A fetch of offsets %1 starts at position %2."), {served, arg::byte(position)});
        }
    }

    /// The entry alone shows only what can happen. The check has followed the broker's search from there.
    static void takeSimulatedEffect(IndexRow& row, const ConsumerEffects& effects)
    {
        const auto own = std::ranges::find_if(effects.ranges, [&row](const FetchEffect& each) {
            return each.kind != FetchEffect::Kind::Slow && each.contains(row.offset);
        });
        if (own == effects.ranges.end()) {
            const std::vector<Text> ofIndex = effectSentences(effects);
            row.effect = ofIndex.empty() ? row.effect : ofIndex.front();
        } else if (own->isExact) {
            row.effect = effectSentence(*own);
        }
    }

    void readTimeEntry(IndexRow& row, bool wrong) const
    {
        const std::int64_t time = at<TimeEntry>(row.slot).timestamp.value;
        row.values = {arg::time(time), arg::offset(row.offset.value)};
        row.batch = batchWith(row.offset);

        // No record of the segment lies before its first batch, so a lookup that starts there skips none.
        const bool namesFirstBatch = row.batch && row.batch->pos.value == 0;
        if (wrong && time == 0 && namesFirstBatch) {
            row.has = sentence(TR("zeros"));
            row.effect =
                sentence(TR("This entry is zeros. A lookup that uses it starts at the beginning of the segment."));
            return;
        }

        const std::int64_t logged = row.batch ? row.batch->maxTimestamp.value : time;
        if (!row.batch) {
            row.has = sentence(TR("no batch with this offset"));
        } else if (logged == time) {
            row.has = sentence(TR("batch %1, with this timestamp"), {offsetsOf(*row.batch)});
        } else {
            row.has = sentence(TR("batch %1"), {offsetsOf(*row.batch)});
        }
        if (logged != time) {
            row.should = sentence(TR("should be %1"), {arg::time(logged)});
        }

        if (!wrong) {
            row.effect = sentence(TR("A lookup by timestamp for %1 or later starts at offset %2."),
                                  {arg::time(time), row.offset});
        } else if (time >= 0 && time < logged && !namesFirstBatch) {
            // The entry's timestamp is too low, so a lookup for a time between the two can start past its record.
            row.effect = sentence(TR("A lookup for a timestamp that is up to %1 later than %2 starts at "
                                     "offset %3 and can skip records."),
                                  {arg::duration(logged - time), arg::time(time), row.offset});
        }
    }

    void readTxnEntry(IndexRow& row, const Finding* wrong) const
    {
        const auto entry = at<TxnEntry>(row.slot);
        row.values = {arg::number(entry.producerId), arg::offset(entry.firstOffset.value),
                      arg::offset(row.offset.value), arg::offset(entry.lastStableOffset.value)};
        row.batch = batchWith(row.offset);

        if (!row.batch) {
            row.has = sentence(TR("no batch with this offset"));
        } else if (const std::optional<std::int16_t> type =
                       batchRow(locator_.log().bytes(), *row.batch, true).control) {
            row.has = sentence(TR("%1 marker of producer %2"),
                               {arg::words(std::string(controlTypeName(*type))), arg::number(row.batch->producerId)});
        } else {
            row.has = sentence(TR("batch %1, without a marker"), {offsetsOf(*row.batch)});
        }

        if (wrong == nullptr) {
            row.effect = sentence(TR("read_committed consumers skip the records of producer %1 at offsets %2."),
                                  {arg::number(entry.producerId), offsetsOf(entry.firstOffset, entry.lastOffset)});
        } else if (const auto first = factOf(*wrong, "expectedFirstOffset");
                   first && isFirstEntryOf(*wrong, row.slot)) {
            row.should = sentence(TR("should start at %1"), {*first});
        } else if (const auto stable = factOf(*wrong, "expectedLastStableOffset");
                   stable && isFirstEntryOf(*wrong, row.slot)) {
            row.should = sentence(TR("last stable offset should be %1"), {*stable});
        }
    }

    const SegmentIndexHealth& segment_;
    IndexFile file_;
    FileContent index_;
    BatchLocator locator_;
};

Result<EntryReader> openEntries(const PartitionDir& partition, const SegmentIndexHealth& health, IndexFile file,
                                const RunContext& context)
{
    const auto open = [&](bool exists, const char* suffix) {
        return exists ? openFile(partition, segmentFileName(health.base, suffix)) : FileContent();
    };
    const Segment* const segment = partition.segment(health.base);
    const Result<FileContent> index = open(health.of(file).exists, suffixOf(file));
    const Result<FileContent> log = segment != nullptr ? openFile(partition, segment->log.name) : FileContent();
    if (!index || !log) {
        return index ? log.error() : index.error();
    }
    return EntryReader(health, file, index.value(), log.value(), context);
}

/// Lists each batch once, in the order in which it was asked for.
class SceneBatches {
public:
    SceneBatches(std::vector<BatchHeader>& batches, const BatchLocator& locator)
        : batches_(batches)
        , locator_(locator)
    {
    }

    bool add(const std::optional<BatchHeader>& batch)
    {
        const bool isNew = batch && std::ranges::count(batches_, batch->pos, &BatchHeader::pos) == 0;
        if (isNew) {
            batches_.push_back(*batch);
        }
        return isNew;
    }

    /// Adds up to `count` batches that follow the listed ones, and start before `until`.
    void grow(std::size_t count, FilePos until)
    {
        const std::size_t most = batches_.size() + count;
        for (std::size_t i = 0; i < batches_.size() && batches_.size() < most; ++i) {
            if (const std::optional<BatchHeader> next = locator_.after(batches_[i]); next && next->pos < until) {
                add(next);
            }
        }
    }

    FilePos last() const
    {
        return batches_.empty() ? FilePos{} : std::ranges::max(batches_, {}, &BatchHeader::pos).pos;
    }

private:
    std::vector<BatchHeader>& batches_;
    const BatchLocator& locator_;
};

/// Lists the batches of a scene whose rows are read, the more important first.
void addSceneBatches(IndexScene& scene, const IndexFocus& focus, const EntryReader& reader)
{
    const BatchLocator& locator = reader.locator();
    const std::size_t middle = scene.slot.value_or(0);
    SceneBatches batches(scene.batches, locator);
    const auto addTargets = [&](std::size_t distance) {
        for (const IndexRow& row : scene.rows) {
            if (row.slot + distance == middle || row.slot == middle + distance) {
                batches.add(row.batch);
                batches.add(row.right);
            }
        }
    };

    // First where the fetch starts, and where it should arrive.
    if (!scene.slot) {
        batches.add(locator.containing(0));
    }
    addTargets(0);
    for (const BatchHeader& batch : focus.batches) {
        batches.add(batch);
    }
    batches.add(focus.offset ? locator.reaching(*focus.offset) : std::nullopt);

    // Then the batches of ever more distant entries, each time with a few of the batches in between.
    for (std::size_t distance = 1; distance <= kSceneNeighbours; ++distance) {
        addTargets(distance);
        batches.grow(distance == 1 ? 4 : 6, batches.last());
    }

    // Last, more batches that follow any of these. Those of entries outside the scene would look unindexed.
    const std::size_t nextSlot = middle + kSceneNeighbours + 1;
    const std::optional<BatchHeader> next = nextSlot < reader.entries() ? reader.row(nextSlot).batch : std::nullopt;
    batches.grow(12, next && next->pos > batches.last() ? next->pos : FilePos{INT64_MAX});
}

} // namespace

std::vector<const char*> indexColumns(IndexFile file)
{
    if (file == IndexFile::TxnIndex) {
        return {TR("Producer"), TR("First offset"), TR("Last offset"), TR("Last stable offset")};
    }
    if (file == IndexFile::TimeIndex) {
        return {TR("Timestamp"), TR("Offset")};
    }
    return {TR("Offset"), TR("Position"), TR("Gap")};
}

Result<std::vector<IndexRow>> readIndexRows(const PartitionDir& partition, const SegmentIndexHealth& health,
                                            IndexFile file, std::size_t first, std::size_t count,
                                            const RunContext& context)
{
    ASSIGN_OR_RETURN(const EntryReader reader, openEntries(partition, health, file, context));
    std::vector<IndexRow> rows;
    rows.reserve(count);
    for (std::size_t slot = first; slot < std::min(first + count, reader.entries()); ++slot) {
        rows.push_back(reader.row(slot));
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the index was cancelled"};
    }
    return rows;
}

const IndexRow* IndexScene::focused() const
{
    const auto found = std::ranges::find(rows, slot, &IndexRow::slot);
    return found == rows.end() ? nullptr : &*found;
}

Result<IndexScene> readIndexScene(const PartitionDir& partition, const SegmentIndexHealth& health,
                                  const IndexFocus& focus, const RunContext& context)
{
    ASSIGN_OR_RETURN(const EntryReader reader, openEntries(partition, health, focus.file, context));

    IndexScene scene{focus.file, focus.slot < reader.slots() ? focus.slot : std::nullopt};
    scene.logBytes = reader.locator().log().size();
    // For an offset, the scene is about the entry that the broker's own binary search would take.
    if (!focus.slot && focus.offset) {
        scene.slot = floorSlot(reader.entries(), entryBytesOf(focus.file), focus.offset->value,
                               [&](std::size_t slot) { return reader.offsetAt(slot).value; });
    }

    const std::size_t middle = scene.slot.value_or(0);
    const std::size_t first = middle - std::min(middle, kSceneNeighbours);
    for (std::size_t slot = first; slot <= middle + kSceneNeighbours; ++slot) {
        if (slot < reader.entries() || slot == scene.slot) { // a broker can take trailing zeros for an entry
            scene.rows.push_back(reader.row(slot));
        }
        if (slot == scene.slot) {
            reader.nameRecordOfTimeEntry(scene.rows.back());
        }
    }

    addSceneBatches(scene, focus, reader);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the index was cancelled"};
    }
    return scene;
}

} // namespace core
