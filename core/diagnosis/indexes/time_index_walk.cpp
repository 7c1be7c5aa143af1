// The time index against its log: entries and batches are both sorted by offset, so they are compared in step, and the
// largest timestamp so far is a running value. One pass, whatever the number of entries.
//
// Messages of format v0 have no timestamp. When Kafka 0.10 converts to that format, it still indexes the timestamps
// that the producer sent, and the log can neither confirm nor refute such an entry.

#include <algorithm>

#include "core/base/clock.h"
#include "core/diagnosis/check_support/index_findings.h"
#include "core/diagnosis/indexes/index_checks.h"
#include "core/diagnosis/indexes/time_index_glance.h"
#include "core/format/inner_message.h"
#include "core/storage/segment/active_indexes.h"
#include "core/storage/segment/batch_search.h"
#include "core/storage/segment/entry_confirmation.h"

namespace core {

namespace {

using TimeSlot = IndexSlot<TimeEntry>;
using FaultList = FaultyEntries<TimeEntry, kTimeEntryBytes>;

class TimeIndexCheck : public BatchCheck<TimeIndexCheck> {
public:
    explicit TimeIndexCheck(CheckContext& context)
        : context_(context)
    {
    }

    bool needsEveryBatch(const Segment& segment) const override
    {
        return segment.timeIndex && segment.timeIndex->size >= kTimeEntryBytes;
    }
    void startSegment(const Segment& segment) override;
    void batch(const WalkedBatch& batch, bool inSequence);
    void plainRun(const PlainRun& plain) override;
    void damage(const DamagedRange& range) override;
    void endSegment(const WalkSummary& summary) override;
    void endPartition() override;

private:
    struct FirstWithLargest { // the batch that reached the largest timestamp so far
        FilePos pos;
        Offset lastOffset;
    };
    struct State { // of one segment
        const Segment* segment = nullptr;
        std::optional<FileContent> content;
        TimeIndexView view;
        std::size_t count = 0; // entries before a zero tail
        std::optional<OrderedEntries<TimeEntry>> entries;
        std::optional<TimeSlot> next;
        TimestampMs largest = {-1};         // over batches with a valid checksum
        TimestampMs largestPossible = {-1}; // over all
        std::optional<FirstWithLargest> firstWithLargest;
        std::optional<OffsetIndexView> offsetIndex; // opened only for an entry that names a later batch than that
        std::optional<Offset> lastOffset;
        bool uncertain = false;        // offsets before the next batch may have been in bytes that are lost
        bool replaced = false;         // by an interrupted swap, before anything reads it
        bool lastUncertain = false;    // the last entry stands for such an offset
        bool lastOfFormatV0 = false;   // the last entry names a message without a timestamp
        FaultList* lastFault = nullptr; // the list with the last entry, which the end of the segment judges
        bool firstIsOdd = false;       // the first entry is the one that is out of order
        FaultList belowBase;
        FaultList decreasing;
        Offset decreasedTo = {}; // at its first place
        FaultList notIncreasing;
        FaultList notInLog;
        FaultList mismatch;
        std::optional<Offset> reachedAt; // if its first entry has the right timestamp, but the offset of a later batch
    };
    struct AgeByFile { // no usable time index: decided when the reference time is known
        const Segment* segment = nullptr;
        TimestampMs largest = {-1};
        bool missing = false;
    };

    void takeNext() { at_.next = at_.entries ? at_.entries->next() : std::nullopt; }
    bool isLast(const TimeSlot& slot) const { return slot.slot + 1 == at_.count; }
    void note(FaultList& list, const TimeSlot& slot, std::int64_t expected);
    void odd(const TimeSlot& slot, const TimeEntry& before, const TimeEntry& after);
    void passUnfound();
    void judgeInside(const WalkedBatch& batch);
    bool leadsPastFirstWithLargest(const TimeEntry& entry);
    bool mustEndWithLargest() const;
    bool isEmptyIndexFault() const;
    bool isTooHigh(TimestampMs lastEntry) const;
    bool reportLast();
    void addLastFault();
    void reportLists();
    FindingDraft entryFinding(const char* id, Severity severity, const TimeSlot& slot) const;
    void reportList(FindingDraft finding, FaultList& list);

    CheckContext& context_;
    State at_;
    std::vector<AgeByFile> byFile_;
};

void TimeIndexCheck::startSegment(const Segment& segment)
{
    at_ = {};
    at_.segment = &segment;
    at_.replaced = context_.isIndexReplaced(segment, FileKind::TimeIndex);
    if (!segment.timeIndex || at_.replaced) {
        return;
    }
    at_.content = context_.open(segment.timeIndex->name);
    if (!at_.content) {
        return;
    }
    at_.view = TimeIndexView(*at_.content, segment.base);
    at_.count = at_.view.entries();
    at_.entries.emplace(
        at_.view, at_.count,
        [this](const TimeSlot& slot) {
            if (slot.entry.relative < 0) {
                at_.belowBase.add(slot, at_.segment->base.value);
            }
            return slot.entry.relative >= 0;
        },
        [this](const TimeSlot& slot, const TimeEntry& before, const TimeEntry& after) { odd(slot, before, after); },
        timeEntryConfirmation(context_.partition(), segment));
    takeNext();
}

void TimeIndexCheck::note(FaultList& list, const TimeSlot& slot, std::int64_t expected)
{
    if (isLast(slot)) {
        at_.lastFault = &list;
    }
    list.add(slot, expected);
}

void TimeIndexCheck::odd(const TimeSlot& slot, const TimeEntry& before, const TimeEntry& after)
{
    at_.firstIsOdd = at_.firstIsOdd || slot.slot == 0;
    if (after.offset < before.offset) {
        if (at_.decreasing.places.empty()) {
            at_.decreasedTo = after.offset;
        }
        note(at_.decreasing, slot, before.offset.value);
    } else {
        note(at_.notIncreasing, slot, before.timestamp.value);
    }
}

/// Moves on from an entry whose offset no batch has.
void TimeIndexCheck::passUnfound()
{
    if (!at_.uncertain) {
        note(at_.notInLog, *at_.next, -1);
    } else if (isLast(*at_.next)) {
        at_.lastUncertain = true;
    }
    takeNext();
}

void TimeIndexCheck::judgeInside(const WalkedBatch& batch)
{
    while (at_.next && at_.next->entry.offset <= batch.header.lastOffset) {
        const TimestampMs timestamp = at_.next->entry.timestamp;
        const bool wrong = timestamp != batch.header.maxTimestamp || at_.largest > timestamp;
        if (batch.header.magic == 0 && batch.crcValid()) {
            at_.lastOfFormatV0 = isLast(*at_.next);
        } else if (wrong && batch.crcValid()) {
            note(at_.mismatch, *at_.next, std::max(batch.header.maxTimestamp, at_.largest).value);
        } else if (!batch.crcValid() && isLast(*at_.next)) {
            at_.lastUncertain = true;
        } else if (timestamp == at_.largest && batch.crcValid() && leadsPastFirstWithLargest(at_.next->entry)) {
            if (at_.mismatch.places.empty()) {
                at_.reachedAt = at_.firstWithLargest->lastOffset;
            }
            note(at_.mismatch, *at_.next, timestamp.value);
        }
        takeNext();
    }
}

/// Many batches can share a timestamp, and old versions do not always name the first of them. That does harm only if
/// the offset index makes the lookup start behind it.
bool TimeIndexCheck::leadsPastFirstWithLargest(const TimeEntry& entry)
{
    const Segment& segment = *at_.segment;
    if (!at_.firstWithLargest || !segment.index) {
        return false;
    }
    if (!at_.offsetIndex) {
        const FileContent file = context_.open(segment.index->name).value_or(FileContent());
        const std::size_t entries = OffsetIndexView(file, segment.base).entries();
        at_.offsetIndex.emplace(file.prefix(entries * kOffsetEntryBytes), segment.base);
    }
    const std::uint64_t start = searchStartOf(*at_.offsetIndex, entry.offset, {}).position;
    return start > static_cast<std::uint64_t>(at_.firstWithLargest->pos.value);
}

void TimeIndexCheck::plainRun(const PlainRun& plain)
{
    for (auto each = plain.batches.begin(), end = plain.batches.end(); each != end; ++each) {
        batch(*each->batch, true);
        const Offset until = at_.next ? at_.next->entry.offset : Offset{INT64_MAX};
        while (each + 1 != end && each[1].batch->header.lastOffset < until) {
            ++each;
        }
        if (const BatchHeader& newest = plain.batches[each->newest].batch->header; newest.maxTimestamp > at_.largest) {
            at_.largest = newest.maxTimestamp;
            at_.firstWithLargest = {newest.pos, newest.lastOffset};
        }
        at_.largestPossible = std::max(at_.largestPossible, at_.largest);
        at_.lastOffset = each->batch->header.lastOffset;
    }
}

void TimeIndexCheck::batch(const WalkedBatch& batch, bool inSequence)
{
    const BatchHeader& header = batch.header;
    if (inSequence) {
        // The first offset of a compressed wrapper stands in its records only.
        const Offset first =
            isWrapper(header) ? at_.lastOffset.value_or(at_.segment->base + -1) + 1 : header.baseOffset;
        while (at_.next && at_.next->entry.offset < first) {
            passUnfound();
        }
        judgeInside(batch);
        at_.lastOffset = header.lastOffset;
        at_.uncertain = false;
    } else {
        at_.uncertain = true;
    }
    at_.largestPossible = std::max(at_.largestPossible, header.maxTimestamp);
    if (batch.crcValid() && header.maxTimestamp > at_.largest) {
        at_.largest = header.maxTimestamp;
        at_.firstWithLargest =
            inSequence ? std::optional(FirstWithLargest{header.pos, header.lastOffset}) : std::nullopt;
    }
}

void TimeIndexCheck::damage(const DamagedRange&)
{
    at_.uncertain = true;
}

/// The broker takes a segment's largest timestamp from the last entry, also for the active one after a clean shutdown.
bool TimeIndexCheck::mustEndWithLargest() const
{
    if (!at_.segment->isActive() || context_.wasClosed()) {
        return at_.view.slots() == at_.count; // zeros at the end have their own finding
    }
    const RootState& root = *context_.partition().root;
    context_.relyOn([lock = root.lock, known = root.known](const CheckContext& other) {
        return other.partition().root->lock == lock && other.partition().root->known == known;
    });
    return looksClosed(context_.partition(), at_.view) || lacksDueTimeEntry(context_.partition(), *at_.segment);
}

/// Without entries, the time of the .log file stands in for the largest timestamp. That is good enough for a short
/// active segment, unless lookups miss its newest records.
bool TimeIndexCheck::isEmptyIndexFault() const
{
    const Segment& segment = *at_.segment;
    if (at_.largest < TimestampMs{0}) {
        return false;
    }
    const bool isFileOlder = segment.log.mtimeMs > 0 && TimestampMs{segment.log.mtimeMs} < at_.largest; // 0: unknown
    return !segment.isActive() || (isFileOlder && context_.wasClosed()) ||
           lacksDueTimeEntry(context_.partition(), segment);
}

void TimeIndexCheck::endSegment(const WalkSummary&)
{
    const Segment& segment = *at_.segment;
    if (!knowsTimeIndex(context_) || at_.replaced) {
        return;
    }
    const bool emptyActive = segment.log.size == 0 && segment.isActive();
    if (!segment.timeIndex) {
        if (at_.largest >= TimestampMs{0}) {
            byFile_.push_back({&segment, at_.largest, true});
        } else if (!emptyActive) {
            reportMissingTimeIndex(context_, segment, {-1});
        }
        return;
    }
    if (!at_.content) {
        return;
    }
    if (at_.view.slots() == 0) {
        if (isEmptyIndexFault()) {
            byFile_.push_back({&segment, at_.largest, false});
        }
        return;
    }
    if (at_.count == 0 && mustEndWithLargest()) { // a running broker has loaded and preallocated an empty file
        reportEmptyTimeIndex(context_, segment, at_.largest);
    }
    while (at_.next) { // no batch reaches these
        passUnfound();
    }
    const bool lastSlotZero = at_.view.at(at_.view.slots() - 1).timestamp == TimestampMs{0};
    if (!segment.isActive() && lastSlotZero && at_.largest > TimestampMs{0}) {
        if (!context_.isReported("tidx-zero-tail-inactive", segmentFileName(segment.base, ".timeindex"))) {
            reportTimeZeroTail(context_, segment, at_.view, at_.count);
        }
    }
    reportLists();
}

bool TimeIndexCheck::isTooHigh(TimestampMs lastEntry) const
{
    if (at_.lastOfFormatV0) { // a time in the future holds up retention, whoever wrote it
        const TimestampMs present = std::max(context_.latestPossibleTime(), TimestampMs{at_.segment->log.mtimeMs});
        return lastEntry > present && lastEntry - present > kMsPerDay;
    }
    // Without a single batch the entry's offset is what is wrong.
    return at_.lastOffset && lastEntry > at_.largestPossible && !at_.lastUncertain;
}

/// The last entry decides about retention, so it is told of by what it does there. True when it was.
bool TimeIndexCheck::reportLast()
{
    if (at_.count == 0) {
        return false;
    }
    const TimeSlot last{at_.count - 1, at_.view.at(at_.count - 1)};
    const TimestampMs first = at_.view.at(0).timestamp;
    const Segment& segment = *at_.segment;
    const bool zeroTail = at_.view.slots() > at_.count;
    const bool tooLow = last.entry.timestamp < at_.largest && mustEndWithLargest();
    const bool tooHigh = isTooHigh(last.entry.timestamp);
    const bool belowFirst = last.entry.timestamp < first && !zeroTail && !at_.firstIsOdd;
    if (!segment.isActive() && last.entry.timestamp == TimestampMs{0} && at_.largest > TimestampMs{0}) {
        return true; // the zero tail's finding
    }
    if (!belowFirst && !tooLow && !tooHigh) {
        return false;
    }
    const bool early = tooLow && !segment.isActive() && context_.timeRetentionApplies();
    const char* id = belowFirst ? "tidx-last-ts-below-first" : tooLow ? "tidx-last-too-low" : "tidx-last-too-high";
    const Severity severity = early ? Severity::Loss : belowFirst || tooLow ? Severity::Wrong : Severity::Degraded;
    FindingDraft finding = entryFinding(id, severity, last);
    // If the log confirms the last entry, the fault is the absence of those that should follow it.
    const bool isCutOff = tooLow && !belowFirst && at_.lastFault == nullptr && last.entry.relative >= 0;
    finding.places = {isCutOff ? FindingPlace{at_.count * kTimeEntryBytes, 0, last.entry.offset}
                               : entryPlace(last.slot, last.entry, kTimeEntryBytes)};
    finding.fact("maxTimestamp", at_.largest);
    if (belowFirst) {
        finding.fact("firstTimestamp", first);
    } else if (at_.largest < TimestampMs{0}) {
        finding.variant("no-timestamps");
    }
    if (early || tooHigh) {
        finding.variant(early ? "deleted-early" : "deleted-late");
    }
    reportIndexFault(context_, segment, std::move(finding), belowFirst ? OldStart::Repairs : OldStart::Ignores);
    return true;
}

FindingDraft TimeIndexCheck::entryFinding(const char* id, Severity severity, const TimeSlot& slot) const
{
    FindingDraft finding = timeIndexFinding(context_, id, severity, *at_.segment);
    finding.fact("entry", slot.slot);
    finding.fact("entryTimestamp", slot.entry.timestamp).fact("entryOffset", slot.entry.offset);
    return finding;
}

void TimeIndexCheck::reportList(FindingDraft finding, FaultList& list)
{
    const bool seenByOld =
        list.slot.entry.relative < 0 || at_.view.at(at_.count - 1).timestamp < at_.view.at(0).timestamp;
    addPlaces(finding, std::move(list.places));
    reportIndexFault(context_, *at_.segment, std::move(finding), seenByOld ? OldStart::Repairs : OldStart::Ignores);
}

/// The last entry was put on a list while it passed; it leaves the list when it is told of as the last one, or when it
/// turns out to be right and the entry before it to be the wrong one.
void TimeIndexCheck::addLastFault()
{
    const bool told = reportLast();
    const TimeEntry last = at_.view.at(at_.count - 1);
    const bool isAnotherWrong = !at_.mismatch.places.empty() || at_.count < 2 ||
                                at_.view.at(at_.count - 2).timestamp != last.timestamp;
    const bool right = last.timestamp == at_.largest && at_.lastFault == &at_.notIncreasing && isAnotherWrong;
    FaultList* const list = at_.lastFault;
    if (list == nullptr || (!told && !right)) {
        return;
    }
    const std::uint64_t at = (at_.count - 1) * kTimeEntryBytes;
    --list->places.count;
    if (!list->places.first.empty() && list->places.first.back().filePos == at) {
        list->places.first.pop_back();
    } else if (auto& runs = list->places.moreEntries;
               !runs.empty() && runs.back().first + runs.back().count == at_.count) {
        --runs.back().count;
    }
}

void TimeIndexCheck::reportLists()
{
    if (at_.count > 0) {
        addLastFault();
    }
    const auto reportAny = [&](const char* id, FaultList& list) {
        if (!list.places.empty()) {
            reportList(entryFinding(id, Severity::Wrong, list.slot), list);
        }
    };
    reportAny("tidx-offset-below-base", at_.belowBase);
    if (!at_.decreasing.places.empty()) {
        FindingDraft finding = entryFinding("tidx-offset-decreasing", Severity::Wrong, at_.decreasing.slot);
        finding.fact("offsetBefore", at_.decreasing.expected).fact("offsetAfter", at_.decreasedTo);
        if (at_.segment->isActive() && context_.wasClosed() && at_.lastOffset &&
            at_.view.at(at_.count - 1).offset > *at_.lastOffset) {
            finding.severity = Severity::Fatal;
            finding.variant("blocks-appends");
        }
        reportList(std::move(finding), at_.decreasing);
    }
    reportAny("tidx-ts-not-increasing", at_.notIncreasing);
    reportAny("tidx-offset-not-in-log", at_.notInLog);
    if (!at_.mismatch.places.empty()) {
        FindingDraft finding = entryFinding("tidx-timestamp-mismatch", Severity::Wrong, at_.mismatch.slot);
        if (at_.reachedAt) {
            finding.variant("later-batch").fact("rightOffset", *at_.reachedAt);
        } else {
            finding.fact("logTimestamp", at_.mismatch.expected);
        }
        reportList(std::move(finding), at_.mismatch);
    }
}

void TimeIndexCheck::endPartition()
{
    for (const AgeByFile& age : byFile_) {
        if (age.missing) {
            reportMissingTimeIndex(context_, *age.segment, age.largest);
        } else {
            reportEmptyTimeIndex(context_, *age.segment, age.largest);
        }
    }
    byFile_.clear();
}

} // namespace

std::unique_ptr<WalkCheck> makeTimeIndexCheck(CheckContext& context)
{
    return std::make_unique<TimeIndexCheck>(context);
}

} // namespace core
