#include "core/storage/segment/lookup.h"

#include <algorithm>
#include <utility>

#include "core/base/escape.h"
#include "core/io/pages_behind.h"
#include "core/storage/segment/active_indexes.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/entry_confirmation.h"
#include "core/storage/segment/record_scan.h"

namespace core {

namespace {

Text text(const char* sentence, TextArgs args = {})
{
    return {{sentence}, std::move(args)};
}

/// Of the batches from `pos` on; -1 if none has a timestamp.
std::int64_t largestTimestampFrom(const PartitionDir& partition, const Segment& segment, std::uint64_t pos,
                                  const RunContext& context)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log) {
        return -1;
    }
    std::int64_t largest = -1;
    PagesBehind pages(log.value(), pos);
    while (const auto batch = context.stopRequested() ? std::nullopt : batchAt(log.value().bytes(), pos)) {
        largest = std::max(largest, batch->maxTimestamp.value);
        pos = batch->end();
        pages.reached(pos);
    }
    return largest;
}

// Takes the broker's steps and writes each down.
class Lookup {
public:
    Lookup(const PartitionDir& partition, const RecordWanted& wanted, const RunContext& context)
        : partition_(partition)
        , wanted_(wanted)
        , context_(context)
        , scan_(partition, wanted, context)
    {
    }

    Result<LookupResult> offset();
    Result<LookupResult> timestamp();

private:
    struct Largest {
        std::int64_t timestamp = -1;
        bool isFileTime = false;
    };

    /// Error: the .log cannot be read. False: nothing found, and the broker would go on with the next segment.
    Result<bool> readSegment(const Segment& segment, Offset indexKey);
    /// Nothing: the entry cannot be followed.
    std::optional<std::uint64_t> lookUpPosition(const Segment& segment, Offset key);
    std::optional<Offset> lookUpTime(const Segment& segment);
    Largest largestTimestamp(const Segment& segment) const;
    const Segment* chooseByTime();

    /// A running broker knows how many entries its preallocated indexes have, and log recovery rebuilds them. Only a
    /// startup after a clean shutdown takes the zeros for entries.
    template <class View>
    View viewOf(const FileContent& content, const Segment& segment) const
    {
        const View whole(content, segment.base);
        if (!segment.isActive() || loadsActiveIndexes(partition_)) {
            return whole;
        }
        if constexpr (std::is_same_v<View, TimeIndexView>) {
            const std::size_t entries = entriesInUse(whole, segment, timeEntryConfirmation(partition_, segment));
            return View(content.prefix(entries * kTimeEntryBytes), segment.base);
        } else {
            const std::size_t entries = entriesInUse(whole, segment, offsetEntryConfirmation(partition_, segment));
            return View(content.prefix(entries * kOffsetEntryBytes), segment.base);
        }
    }

    /// A follower that truncates leaves stale entries behind those that it uses. Leaving out too many changes no
    /// result, so the steps back double.
    template <class Entry>
    std::size_t entriesInUse(const IndexView<Entry>& index, const Segment& segment,
                             const std::function<bool(const Entry&)>& isConfirmed) const
    {
        std::size_t entries = index.entries();
        if (entries < index.slots() && partition_.root->known && hasLeaderChangeIn(partition_, segment)) {
            for (std::size_t back = 1; entries > 0 && !isConfirmed(index.at(entries - 1)); back *= 2) {
                entries -= std::min(entries, back);
            }
        }
        return entries;
    }
    std::int64_t largestUnindexed(const Segment& segment, const TimeEntry& last) const;
    void batchesStep(const Segment& segment, const ScanOutcome& outcome, std::uint64_t from);
    void emptiedBatchSteps(const Segment& segment, ScanOutcome outcome, std::uint64_t from);
    void recordStep(const Segment& segment, const ScanOutcome& outcome);

    const PartitionDir& partition_;
    const RecordWanted& wanted_;
    const RunContext& context_;
    RecordScan scan_;
    LookupResult result_;
    bool hasSentEmptiedBatch_ = false;
};

LookupStep::Slot slotOf(std::size_t slot, std::int64_t key, std::int64_t value, std::int64_t target)
{
    return {slot, key, value, key < target};
}

std::optional<std::uint64_t> Lookup::lookUpPosition(const Segment& segment, Offset key)
{
    const FileContent content = openFileOrEmpty(partition_, segment.index);
    const auto index = viewOf<OffsetIndexView>(content, segment);
    LookupStep step;
    step.kind = LookupStep::Kind::OffsetIndex;
    step.segment = segment.base;
    step.file = segmentFileName(segment.base, ".index");
    std::vector<std::size_t> compared;
    step.taken = floorSlot(
        index.slots(), kOffsetEntryBytes, key.value, [&](std::size_t slot) { return index.at(slot).offset.value; },
        wanted_.rules, &compared);
    for (const std::size_t slot : compared) {
        const OffsetEntry entry = index.at(slot);
        step.slots.push_back(slotOf(slot, entry.offset.value, entry.position, key.value));
    }
    std::int64_t position = 0;
    if (!segment.index) {
        step.text = text(TR("There is no %1, so reading starts at position 0."), {arg::name(step.file)});
    } else if (index.slots() == 0) {
        step.text = text(TR("%1 has no entries, so reading starts at position 0."), {arg::name(step.file)});
    } else if (!step.taken) {
        step.text = text(TR("The first entry of %1 is already above offset %2, so reading starts at position 0."),
                         {arg::name(step.file), key});
    } else {
        const OffsetEntry entry = index.at(*step.taken);
        position = entry.position;
        step.text = {{TR_N("The nearest entry at or below offset %3 is entry %1 of %2: offset %4 at "
                           "position %5. The search took %n comparisons."),
                      "The nearest entry at or below offset %3 is entry %1 of %2: offset %4 at position %5. The search "
                      "took %n comparison."},
                     {arg::number(static_cast<std::int64_t>(*step.taken)), arg::name(step.file), key, entry.offset,
                      arg::byte(position)},
                     static_cast<std::int64_t>(compared.size())};
    }
    if (position >= 0) {
        step.pos = static_cast<std::uint64_t>(position);
    } else if (wanted_.offset) {
        step.pos = 0;
        step.text = text(TR("Entry %1 of %2 has a negative position, so reading starts at position 0."),
                         {arg::number(static_cast<std::int64_t>(*step.taken)), arg::name(step.file)});
    } else {
        result_.fails = true;
        step.text = text(TR("The broker selects entry %1 of %2, which has a negative position, so the lookup fails."),
                         {arg::number(static_cast<std::int64_t>(*step.taken)), arg::name(step.file)});
    }
    const std::optional<std::uint64_t> pos = step.pos;
    result_.steps.push_back(std::move(step));
    return pos;
}

void Lookup::batchesStep(const Segment& segment, const ScanOutcome& outcome, std::uint64_t from)
{
    LookupStep step;
    step.kind = LookupStep::Kind::Batches;
    step.segment = segment.base;
    step.file = segment.log.name;
    step.pos = outcome.endPos;
    step.passed = outcome.passed;
    step.passedCount = outcome.passedCount;
    const auto start = arg::byte(static_cast<std::int64_t>(from));
    const auto end = arg::byte(static_cast<std::int64_t>(outcome.endPos));
    const auto count = static_cast<std::int64_t>(outcome.passedCount);
    switch (outcome.end) {
    case ScanOutcome::End::Found:
    case ScanOutcome::End::Undecodable:
        step.text = {
            {TR_N("The broker reads from position %1, skips %n batches and stops at the batch at position %2."),
             "The broker reads from position %1, skips %n batch and stops at the batch at position %2."},
            {start, end},
            count};
        break;
    case ScanOutcome::End::BadFrame:
        step.text = {{TR_N("Scanning from position %1, the broker skips %n batches and fails at "
                           "position %2, where there is no valid batch."),
                      "Scanning from position %1, the broker skips %n batch and fails at position %2, where there is "
                      "no valid batch."},
                     {start, end},
                     count};
        break;
    case ScanOutcome::End::EndOfData:
    case ScanOutcome::End::Stopped:
        if (outcome.endPos < segment.log.size) {
            step.text = text(TR("No complete batch starts at position %1, so the broker stops reading "
                                "there and skips the remaining %2 of the segment."),
                             {end, arg::fileSize(segment.log.size - outcome.endPos)});
            break;
        }
        if (outcome.endPos > segment.log.size) {
            step.text = text(
                TR("Position %1 is beyond the end of the file, so the broker reads nothing in this segment."), {end});
            break;
        }
        step.text = {{TR_N("Scanning from position %1, the broker skips %n batches and reaches the end "
                           "of the data at position %2 without a match."),
                      "Scanning from position %1, the broker skips %n batch and reaches the end of the data at "
                      "position %2 without a match."},
                     {start, end},
                     count};
        break;
    }
    result_.steps.push_back(std::move(step));
}

void Lookup::emptiedBatchSteps(const Segment& segment, ScanOutcome outcome, std::uint64_t from)
{
    const BatchHeader& batch = *outcome.emptied;
    outcome.end = ScanOutcome::End::Found;
    outcome.endPos = static_cast<std::uint64_t>(batch.pos.value);
    batchesStep(segment, outcome, from);

    Text& told = result_.steps.back().text;
    told = text(TR("%1 It sends that batch, whose header covers offsets %2 to %3, although it has no "
                   "record from offset %4 on. The consumer has to move past it."),
                {told, batch.baseOffset, batch.lastOffset, *wanted_.offset});
    hasSentEmptiedBatch_ = true;
}

void Lookup::recordStep(const Segment& segment, const ScanOutcome& outcome)
{
    LookupStep step;
    step.kind = LookupStep::Kind::Record;
    step.segment = segment.base;
    step.file = segment.log.name;
    step.pos = outcome.endPos;
    const RecordPlace& place = *outcome.place;
    const auto batch = arg::byte(place.batch.pos.value);
    if (!place.isRecord) {
        step.text =
            text(TR("The batch at position %1 should contain the target, but its records cannot be read."), {batch});
    } else if (wanted_.timestamp) {
        step.text = text(TR("Its first record at or after %1 has offset %2 and timestamp %3."),
                         {*wanted_.timestamp, place.offset, place.timestamp});
    } else if (place.offset == *wanted_.offset && place.control) {
        step.text = controlText(place);
    } else if (place.offset == *wanted_.offset) {
        step.text = text(TR("The record with offset %1 is in the batch at position %2."), {place.offset, batch});
    } else if (hasSentEmptiedBatch_) {
        step.text = text(TR("A fetch of offset %1 gets a batch whose last records were compacted away. "
                            "The next record is offset %2, in segment %3."),
                         {*wanted_.offset, place.offset, segment.base});
    } else {
        step.text = text(
            TR("The broker finds no record with offset %1. The next one is offset %2, in the batch at position %3."),
            {*wanted_.offset, place.offset, batch});
    }
    result_.steps.push_back(std::move(step));
}

Result<bool> Lookup::readSegment(const Segment& segment, Offset indexKey)
{
    ASSIGN_OR_RETURN(const FileContent log, openFile(partition_, segment.log.name));
    const std::optional<std::uint64_t> from = lookUpPosition(segment, indexKey);
    if (!from) {
        return true;
    }
    const ScanOutcome outcome = scan_.fromByte(segment, log, *from);
    if (outcome.end == ScanOutcome::End::Stopped) {
        return kLookupStopped;
    }
    if (outcome.emptied) {
        emptiedBatchSteps(segment, outcome, *from);
    } else {
        batchesStep(segment, outcome, *from);
        // A fetch sends a batch without decoding it.
        result_.fails = outcome.end == ScanOutcome::End::BadFrame ||
                        (outcome.end == ScanOutcome::End::Undecodable && wanted_.timestamp);
    }
    if (outcome.place) {
        recordStep(segment, outcome);
        result_.broker = outcome.place;
    }
    return outcome.end != ScanOutcome::End::EndOfData;
}

Result<LookupResult> Lookup::offset()
{
    const Offset target = *wanted_.offset;
    const Segment* segment = partition_.segmentOf(target);
    const std::optional<Offset> logStart = partition_.logStart();
    LookupStep step;
    step.kind = LookupStep::Kind::Segment;
    if (segment == nullptr || target < *logStart) {
        step.text =
            logStart ? text(TR("Offset %1 is below the log start offset %2, so the broker reports it as out of range."),
                            {target, *logStart})
                     : text(TR("There is no segment."));
        result_.steps.push_back(std::move(step));
        return std::move(result_);
    }
    step.segment = segment->base;
    step.file = segment->log.name;
    step.text = text(TR("Offset %1 belongs to segment %2."), {target, segment->base});
    result_.steps.push_back(std::move(step));
    for (const Segment* const end = partition_.segments.data() + partition_.segments.size(); segment != end;) {
        ASSIGN_OR_RETURN(const bool done, readSegment(*segment, target));
        if (done || ++segment == end) {
            break;
        }
        LookupStep next;
        next.kind = LookupStep::Kind::Segment;
        next.segment = segment->base;
        next.file = segment->log.name;
        next.text =
            text(hasSentEmptiedBatch_
                     ? TR("That segment has no record from offset %1 on, so the next fetch reads segment %2.")
                     : TR("The broker has not found offset %1 in that segment, so it continues with segment %2."),
                 {target, segment->base});
        result_.steps.push_back(std::move(next));
    }
    return std::move(result_);
}

/// The largest timestamp of an open segment, whose time index ends with `last`.
std::int64_t Lookup::largestUnindexed(const Segment& segment, const TimeEntry& last) const
{
    const auto index = viewOf<OffsetIndexView>(openFileOrEmpty(partition_, segment.index), segment);
    const auto largestFrom = [&](Offset offset) {
        const std::uint64_t pos = searchStartOf(index, offset, wanted_.rules).position;
        return std::max(last.timestamp.value, largestTimestampFrom(partition_, segment, pos, context_));
    };

    // Usually only the batches from the last offset index entry on are missing. In a live copy it can be any number.
    const std::int64_t atEnd = largestFrom(Offset{INT64_MAX});
    return atEnd >= wanted_.timestamp->value ? atEnd : std::max(atEnd, largestFrom(last.offset));
}

// What the broker takes for the largest timestamp of a segment that it has just loaded (indexes 4.4).
Lookup::Largest Lookup::largestTimestamp(const Segment& segment) const
{
    const FileContent content = openFileOrEmpty(partition_, segment.timeIndex);
    const auto index = viewOf<TimeIndexView>(content, segment);
    const TimeEntry last =
        index.slots() > 0 ? index.at(index.slots() - 1) : TimeEntry{.timestamp = {-1}, .offset = segment.base};

    // A broker that has loaded a truncated index does not know the later timestamps either.
    const bool knowsMoreThanIndex = segment.isActive() && !loadsActiveIndexes(partition_) &&
                                    !looksClosed(partition_, {content, segment.base}) &&
                                    !lacksDueTimeEntry(partition_, segment);
    const std::int64_t largest = knowsMoreThanIndex ? largestUnindexed(segment, last) : last.timestamp.value;
    return largest >= 0 ? Largest{largest, false} : Largest{segment.log.mtimeMs, true};
}

const Segment* Lookup::chooseByTime()
{
    const std::int64_t target = wanted_.timestamp->value;
    LookupStep step;
    step.kind = LookupStep::Kind::Segment;
    const Segment* chosen = nullptr;
    Largest largest;
    for (std::size_t i = 0; i < partition_.segments.size() && chosen == nullptr; ++i) {
        const Segment& segment = partition_.segments[i];
        largest = largestTimestamp(segment);
        step.slots.push_back(slotOf(i, largest.timestamp, segment.base.value, target));
        chosen = largest.timestamp >= target ? &segment : nullptr;
    }
    if (chosen == nullptr) {
        step.text =
            text(TR("No segment has a timestamp of %1 or later, so the broker finds nothing."), {arg::time(target)});
    } else {
        const std::size_t passed = step.slots.size() - 1;
        step.segment = chosen->base;
        step.file = chosen->log.name;
        step.taken = passed;
        const Sentence byIndex{TR_N("Segment %1 is the first whose largest timestamp (%2) is %3 or "
                                    "later. The broker skips %n earlier segments."),
                               "Segment %1 is the first whose largest timestamp (%2) is %3 or later. The broker skips "
                               "%n earlier segment."};
        const Sentence byFileTime{
            TR_N("Segment %1 is the first with a timestamp of %3 or later. Its time index has no timestamp, so "
                 "the modification time of its .log file (%2) is used. The broker skips %n earlier segments."),
            "Segment %1 is the first with a timestamp of %3 or later. Its time index has no timestamp, so the "
            "modification time of its .log file (%2) is used. The broker skips %n earlier segment."};
        step.text = {largest.isFileTime ? byFileTime : byIndex,
                     {arg::offset(chosen->base.value), arg::time(largest.timestamp), arg::time(target)},
                     static_cast<std::int64_t>(passed)};
    }
    result_.steps.push_back(std::move(step));
    return chosen;
}

// Offset of the time index entry that the broker takes; nothing when it takes none.
std::optional<Offset> Lookup::lookUpTime(const Segment& segment)
{
    const std::int64_t target = wanted_.timestamp->value;
    const FileContent content = openFileOrEmpty(partition_, segment.timeIndex);
    const auto index = viewOf<TimeIndexView>(content, segment);
    LookupStep step;
    step.kind = LookupStep::Kind::TimeIndex;
    step.segment = segment.base;
    step.file = segmentFileName(segment.base, ".timeindex");
    std::vector<std::size_t> compared;
    step.taken = floorSlot(
        index.slots(), kTimeEntryBytes, target, [&](std::size_t slot) { return index.at(slot).timestamp.value; },
        wanted_.rules, &compared);
    for (const std::size_t slot : compared) {
        const TimeEntry entry = index.at(slot);
        step.slots.push_back(slotOf(slot, entry.timestamp.value, entry.offset.value, target));
    }
    std::optional<Offset> offset;
    if (!segment.timeIndex || index.slots() == 0) {
        const char* const sentence = segment.timeIndex
                                         ? TR("%1 has no entries, so the segment is searched from its start.")
                                         : TR("There is no %1, so the segment is searched from its start.");
        step.text = text(sentence, {arg::name(step.file)});
    } else if (!step.taken) {
        step.text = text(TR("The first entry of %1 is already later than %2, so the segment is searched "
                            "from its start."),
                         {arg::name(step.file), arg::time(target)});
    } else {
        const TimeEntry entry = index.at(*step.taken);
        offset = entry.offset;
        step.text = {{TR_N("The nearest entry at or before %3 is entry %1 of %2: timestamp %4, offset "
                           "%5. The search took %n comparisons."),
                      "The nearest entry at or before %3 is entry %1 of %2: timestamp %4, offset %5. The search took "
                      "%n comparison."},
                     {arg::number(static_cast<std::int64_t>(*step.taken)), arg::name(step.file), arg::time(target),
                      entry.timestamp, entry.offset},
                     static_cast<std::int64_t>(compared.size())};
    }
    result_.steps.push_back(std::move(step));
    return offset;
}

Result<LookupResult> Lookup::timestamp()
{
    const Segment* const segment = chooseByTime();
    if (context_.stopRequested()) {
        return kLookupStopped;
    }
    if (segment == nullptr) {
        return std::move(result_);
    }
    const Offset key = std::max(lookUpTime(*segment).value_or(segment->base), wanted_.logStart);
    const Result<bool> done = readSegment(*segment, key);
    RETURN_IF_ERROR(done);
    return std::move(result_);
}

Text truthText(const LookupResult& result, bool outOfRange)
{
    if (!result.truth) {
        return text(TR("The log has no such record, so the broker's result comes from an incorrect index."));
    }
    const char* sentence =
        TR("Offset %1 is in the batch at position %2 of segment %3, beyond the point where the broker fails.");
    if (result.indexWrong) {
        sentence = TR("An index gives the broker a wrong result. The correct result is offset %1, in "
                      "the batch at position %2 of segment %3.");
    } else if (outOfRange || (result.broker && result.broker->isRecord)) {
        sentence = TR("The files still contain offset %1, in the batch at position %2 of segment %3.");
    }
    return text(sentence, {arg::offset(result.truth->offset.value), arg::byte(result.truth->batch.pos.value),
                           arg::offset(result.truth->segment.value)});
}

/// The broker searches only one segment for a time. With right indexes too, that can be one without a match: its
/// newest records were deleted or compacted away, or it has no timestamps and a recent file time.
bool isRightSegmentWithoutMatch(const PartitionDir& partition, const LookupResult& result, TimestampMs target,
                                const RunContext& context)
{
    const std::optional<Offset> chosen = result.steps.front().segment;
    if (!chosen || result.broker || result.fails || !result.truth || result.truth->segment <= *chosen) {
        return false;
    }
    const Segment& segment = *partition.segment(*chosen);
    const std::int64_t largest = largestTimestampFrom(partition, segment, 0, context);
    return (largest >= 0 ? largest : segment.log.mtimeMs) >= target.value;
}

// The truth is what the walk finds. When the broker's answer is another one, an index is to blame unless the broker
// would say the same without any: then the offset is out of its range, or damage in the log stops it.
Result<LookupResult> withTruth(LookupResult result, RecordScan& scan, std::size_t firstSegment,
                               const std::function<bool(const LookupResult&)>& isOutOfRange)
{
    ASSIGN_OR_RETURN(result.truth, scan.byWalking(firstSegment));
    if (result.truth == result.broker) {
        return result;
    }
    const bool outOfRange = isOutOfRange(result);
    if (!outOfRange) {
        ASSIGN_OR_RETURN(const std::optional<RecordPlace> plain, scan.withoutIndexes(firstSegment));
        result.indexWrong = plain != result.broker;
    }
    LookupStep step;
    step.kind = LookupStep::Kind::Truth;
    if (result.truth) {
        step.segment = result.truth->segment;
        step.pos = static_cast<std::uint64_t>(result.truth->batch.pos.value);
    }
    step.text = truthText(result, outOfRange);
    result.steps.push_back(std::move(step));
    return result;
}

} // namespace

Text controlText(const RecordPlace& place)
{
    if (!place.control) {
        return {};
    }
    const auto name = arg::words(std::string(controlTypeName(*place.control)));
    const bool endsTransaction = *place.control == static_cast<std::int16_t>(ControlType::Abort) ||
                                 *place.control == static_cast<std::int16_t>(ControlType::Commit);
    const auto offset = arg::offset(place.offset.value);
    const auto batch = arg::byte(place.batch.pos.value);
    if (!endsTransaction) {
        return {{TR("Offset %1 is a control record, %2, in the batch at position %3; consumers never receive it.")},
                {offset, name, batch},
                {}};
    }
    return {{TR("Offset %1 is the %2 marker of producer %3 (epoch %4), in the batch at position %5; it "
                "occupies an offset, but consumers never receive it.")},
            {offset, name, arg::number(place.batch.producerId), arg::number(place.batch.producerEpoch), batch},
            {}};
}

Result<LookupResult> findOffset(const PartitionDir& partition, Offset target, const RunContext& context,
                                const LookupOptions& options)
{
    RecordWanted wanted{.rules = options.rules};
    wanted.offset = target;
    Result<LookupResult> result = Lookup(partition, wanted, context).offset();
    if (!result || !options.withTruth) {
        return result;
    }
    const Segment* const segment = partition.segmentOf(target);
    const std::size_t first = segment == nullptr ? 0 : static_cast<std::size_t>(segment - partition.segments.data());
    const bool outOfRange = segment == nullptr || target < *partition.logStart();
    RecordScan scan(partition, wanted, context);
    return withTruth(std::move(result).value(), scan, first, [outOfRange](const LookupResult&) { return outOfRange; });
}

Result<LookupResult> findTimestamp(const PartitionDir& partition, TimestampMs target, const RunContext& context,
                                   const LookupOptions& options)
{
    RecordWanted wanted{.rules = options.rules};
    wanted.timestamp = target;
    wanted.logStart = partition.logStart().value_or(Offset{});
    Result<LookupResult> result = Lookup(partition, wanted, context).timestamp();
    if (!result || !options.withTruth) {
        return result;
    }
    RecordScan scan(partition, wanted, context);
    return withTruth(std::move(result).value(), scan, 0, [&](const LookupResult& found) {
        return isRightSegmentWithoutMatch(partition, found, target, context);
    });
}

std::optional<BatchHeader> batchAt(Bytes log, std::uint64_t pos)
{
    return wholeEntryAt(log, pos);
}

} // namespace core
