// The offset index against its log: entries and batches are both sorted by position, so they are compared in step.

#include <algorithm>
#include <deque>

#include "core/base/release_rules.h"
#include "core/diagnosis/check_support/index_findings.h"
#include "core/diagnosis/indexes/index_checks.h"
#include "core/diagnosis/indexes/offset_index_glance.h"
#include "core/diagnosis/indexes/sparse_gaps.h"

namespace core {

namespace {

using Slot = IndexSlot<OffsetEntry>;
using EntryFault = FaultyEntries<OffsetEntry, kOffsetEntryBytes>;

constexpr std::uint64_t kSparseIntervals = 64;
constexpr std::uint64_t kUnindexedIntervals = 2;
constexpr std::size_t kMostPending = 4096; // entries whose offset no batch has reached yet

/// What recovery would write (indexes 7.2), as far as its size goes.
struct NeededEntries {
    std::uint64_t offsetEntries = 0;
    std::uint64_t timeEntries = 0; // without the final one
    std::uint64_t indexedPos = 0;
    TimestampMs maxTimestamp = {-1};
    TimestampMs lastTimeEntry = {-1};
    bool ended = false; // recovery stops at the first damage
    void batch(const WalkedBatch& batch, std::uint64_t interval)
    {
        ended = ended || !batch.crcValid();
        if (ended) {
            return;
        }
        const auto pos = static_cast<std::uint64_t>(batch.header.pos.value);
        maxTimestamp = std::max(maxTimestamp, batch.header.maxTimestamp);
        if (pos - indexedPos > interval) {
            ++offsetEntries;
            indexedPos = pos;
            if (maxTimestamp > lastTimeEntry) {
                ++timeEntries;
                lastTimeEntry = maxTimestamp;
            }
        }
    }
};

class OffsetIndexCheck : public BatchCheck<OffsetIndexCheck> {
public:
    explicit OffsetIndexCheck(CheckContext& context)
        : context_(context)
        , interval_(static_cast<std::uint64_t>(std::max(0, context.settings().indexIntervalBytes)))
    {
    }

    bool needsEveryBatch(const Segment& /*segment*/) const override { return true; }
    void startSegment(const Segment& segment) override;
    void batch(const WalkedBatch& batch, bool inSequence);
    void plainRun(const PlainRun& plain) override;
    void damage(const DamagedRange& range) override;
    void endSegment(const WalkSummary& summary) override;
    void unreadable(const Segment& segment) override;

private:
    struct State { // of one segment
        const Segment* segment = nullptr;
        std::optional<FileContent> content;
        OffsetIndexView view;
        std::optional<OffsetIndexFaults> faults;
        std::optional<OrderedEntries<OffsetEntry>> entries;
        std::optional<Slot> next;
        NeededEntries needed;
        EntryFault notStart;
        EntryFault skips;
        EntryFault beyondLog;
        EntryFault beyondSegment;
        EntryFault mismatch;
        EntryFault dense;
        EntryFault sparse;
        SparseGaps sparseGaps;
        std::deque<Slot> pending;
        std::uint64_t pendingMore = 0; // not kept
        std::optional<Slot>
            unconfirmed; // offset past its batch: part of a larger append when the next batch reaches it
        std::optional<std::uint64_t> batchPos; // of the batch before
        std::optional<Offset> lastOffset;      // of the batches so far that are in sequence
        std::uint64_t end = 0;                 // of the batch before
        std::uint64_t indexedPos = 0;
        std::optional<std::uint64_t> due; // where an entry was due
        std::optional<Slot> indexed;
        bool damaged = false;
        bool replaced = false; // by an interrupted swap, before anything reads it
    };

    void takeNext() { at_.next = at_.entries ? at_.entries->next() : std::nullopt; }
    void judge(const Slot& slot, const WalkedBatch& batch);
    void confirmAppends(const BatchHeader& header);
    void dropReached();
    void measureGap(std::uint64_t to, const Slot& slot);
    void reportEntries(const WalkSummary& summary);
    void reportBeyondSegment();
    void reportDensity();
    bool mayBeOneAppend();
    void reportEmpty();
    void reportUnindexable();
    FindingDraft entryFinding(const char* id, Severity severity, EntryFault& fault);

    CheckContext& context_;
    std::uint64_t interval_;
    State at_;
};

void OffsetIndexCheck::startSegment(const Segment& segment)
{
    at_ = {};
    at_.segment = &segment;
    at_.replaced = context_.isIndexReplaced(segment, FileKind::OffsetIndex);
    if (!segment.index || at_.replaced) {
        return;
    }
    at_.content = context_.open(segment.index->name);
    if (!at_.content) {
        return;
    }
    at_.view = OffsetIndexView(*at_.content, segment.base);
    at_.faults.emplace(at_.view, segment.log.size);
    // Of two entries that disagree, the walk takes the first even if it is the wrong one: its batch tells what a fetch
    // gets from it.
    at_.entries.emplace(
        at_.view, at_.faults->entries(), [this](const Slot& slot) { return at_.faults->isUsable(slot); },
        [](const Slot&, const OffsetEntry&, const OffsetEntry&) {}); // the glance tells of order
    takeNext();
}

void OffsetIndexCheck::plainRun(const PlainRun& plain)
{
    for (auto each = plain.batches.begin(), end = plain.batches.end(); each != end; ++each) {
        batch(*each->batch, true);
        if (at_.unconfirmed || !at_.pending.empty()) {
            continue;
        }
        // Nothing happens before the next entry, or the position where one is due.
        const std::uint64_t until =
            std::min({at_.next ? static_cast<std::uint64_t>(at_.next->entry.position) : UINT64_MAX,
                      at_.due ? UINT64_MAX : at_.indexedPos + interval_ + 1, at_.needed.indexedPos + interval_ + 1});
        while (each + 1 != end && static_cast<std::uint64_t>(each[1].batch->header.pos.value) < until) {
            ++each;
        }
        const BatchHeader& skipped = each->batch->header;
        if (!at_.needed.ended) {
            at_.needed.maxTimestamp = std::max(at_.needed.maxTimestamp, plain.largestUpTo(*each));
        }
        at_.batchPos = static_cast<std::uint64_t>(skipped.pos.value);
        at_.end = skipped.end();
        at_.lastOffset = skipped.lastOffset;
    }
}

void OffsetIndexCheck::batch(const WalkedBatch& batch, bool inSequence)
{
    const auto pos = static_cast<std::uint64_t>(batch.header.pos.value);
    at_.needed.batch(batch, interval_);
    if (!at_.due && pos - at_.indexedPos > interval_) {
        at_.due = pos;
    }
    if (inSequence) {
        confirmAppends(batch.header);
    }
    while (at_.next && static_cast<std::uint64_t>(at_.next->entry.position) < pos) {
        at_.notStart.add(*at_.next, static_cast<std::int64_t>(at_.batchPos.value_or(0)));
        takeNext();
    }
    if (at_.next && static_cast<std::uint64_t>(at_.next->entry.position) == pos) {
        const Slot slot = *at_.next;
        if (inSequence) {
            judge(slot, batch);
        }
        measureGap(pos, slot);
        at_.indexed = slot;
        at_.indexedPos = pos;
        at_.due.reset();
        takeNext();
    }
    at_.batchPos = pos;
    at_.end = batch.header.end();
    if (inSequence) {
        at_.lastOffset = batch.header.lastOffset;
    }
}

void OffsetIndexCheck::confirmAppends(const BatchHeader& header)
{
    if (at_.unconfirmed) {
        if (header.baseOffset <= at_.unconfirmed->entry.offset) {
            at_.mismatch.add(*at_.unconfirmed, 0);
        }
        at_.unconfirmed.reset();
    }
    if (!at_.pending.empty()) {
        dropReached();
    }
}

void OffsetIndexCheck::dropReached()
{
    while (!at_.pending.empty() && at_.lastOffset && at_.pending.front().entry.offset <= *at_.lastOffset) {
        at_.sparseGaps.addAppend(at_.end - static_cast<std::uint64_t>(at_.pending.front().entry.position));
        at_.pending.pop_front();
    }
}

void OffsetIndexCheck::judge(const Slot& slot, const WalkedBatch& batch)
{
    const Offset offset = slot.entry.offset;
    const BatchHeader& header = batch.header;
    if (at_.lastOffset && offset <= *at_.lastOffset) {
        at_.skips.add(slot, at_.lastOffset->value);
        return;
    }
    if (offset > header.lastOffset) {
        at_.unconfirmed = slot;
        if (at_.pending.size() < kMostPending) {
            at_.pending.push_back(slot);
        } else {
            ++at_.pendingMore;
        }
    } else if (offset < header.lastOffset && batch.crcValid() && (header.isLegacy() || offset >= header.baseOffset)) {
        at_.mismatch.add(slot, header.lastOffset.value);
    }
}

void OffsetIndexCheck::measureGap(std::uint64_t to, const Slot& slot)
{
    if (to - at_.indexedPos <= interval_) {
        at_.dense.add(slot, static_cast<std::int64_t>(to - at_.indexedPos));
    }
    // One batch larger than the interval cannot have entries inside: what counts starts where an entry was due.
    if (at_.due && to - *at_.due + interval_ > kSparseIntervals * interval_) {
        at_.sparseGaps.addGapBeforeEntry(to - at_.indexedPos);
        at_.sparse.add(slot, static_cast<std::int64_t>(to - at_.indexedPos));
    }
}

void OffsetIndexCheck::damage(const DamagedRange& range)
{
    at_.damaged = true;
    at_.needed.ended = true;
    const auto from = static_cast<std::uint64_t>(range.from.value);
    while (at_.next && static_cast<std::uint64_t>(at_.next->entry.position) < range.end()) {
        const auto position = static_cast<std::uint64_t>(at_.next->entry.position);
        if (position < from) {
            at_.notStart.add(*at_.next, static_cast<std::int64_t>(at_.batchPos.value_or(0)));
        } else if (range.kind == DamageKind::TornTail) {
            at_.beyondLog.add(*at_.next, 0);
        } // else the log's own finding says what is wrong there
        takeNext();
    }
}

void OffsetIndexCheck::endSegment(const WalkSummary& summary)
{
    at_.damaged = at_.damaged || summary.badCrc > 0;
    while (at_.next) { // behind the last batch, within its file: the file shrank while it was read
        at_.beyondLog.add(*at_.next, 0);
        takeNext();
    }
    if (!at_.segment->index && !at_.replaced && (at_.segment->log.size > 0 || !at_.segment->isActive())) {
        reportMissingIndex(context_, *at_.segment, at_.damaged);
    }
    reportUnindexable();
    if (!at_.faults) {
        return;
    }
    if (at_.faults->zeroTail() > 0 && at_.faults->entries() == 0) {
        // An entry points at the start of a batch, so the size of the last batch does not count.
        // Each restart counts the interval from zero, so an index in use stays empty in a quiet partition.
        const bool due = at_.batchPos.value_or(0) > kUnindexedIntervals * interval_ &&
                         (!at_.segment->isActive() || context_.wasClosed());
        reportZeroTail(context_, *at_.segment, at_.view, *at_.faults, due);
    }
    reportEntries(summary);
    reportBeyondSegment();
    reportDensity();
    reportEmpty();
}

void OffsetIndexCheck::unreadable(const Segment& segment)
{
    if (!segment.index && !context_.isIndexReplaced(segment, FileKind::OffsetIndex)) {
        reportMissingIndex(context_, segment, false);
    }
}

FindingDraft OffsetIndexCheck::entryFinding(const char* id, Severity severity, EntryFault& fault)
{
    FindingDraft finding = offsetIndexFinding(context_, id, severity, *at_.segment);
    const OffsetEntry& entry = fault.slot.entry;
    finding.fact("entry", fault.slot.slot).fact("entryOffset", entry.offset).fact("entryPosition", entry.position);
    addPlaces(finding, std::move(fault.places));
    return finding;
}

void OffsetIndexCheck::reportEntries(const WalkSummary& summary)
{
    PlaceList beyond = placesBeyondLog(at_.view, *at_.faults);
    for (const FindingPlace& place : at_.beyondLog.places.first) {
        beyond.addEntry(place);
    }
    beyond.count += at_.beyondLog.places.count - at_.beyondLog.places.first.size();
    std::ranges::copy(at_.beyondLog.places.moreEntries, std::back_inserter(beyond.moreEntries));
    std::ranges::sort(beyond.first, {}, &FindingPlace::filePos);
    reportBeyondLog(context_, *at_.segment, std::move(beyond), summary.bytes);

    if (!at_.notStart.places.empty()) {
        FindingDraft finding = entryFinding("idx-position-not-batch-start", Severity::Wrong, at_.notStart);
        finding.fact("batchPosition", at_.notStart.expected);
        reportIndexFault(context_, *at_.segment, std::move(finding));
    }
    if (!at_.skips.places.empty()) {
        FindingDraft finding = entryFinding("idx-entry-skips-data", Severity::Wrong, at_.skips);
        finding.fact("lastOffsetBefore", at_.skips.expected);
        reportIndexFault(context_, *at_.segment, std::move(finding));
    }
    if (!at_.mismatch.places.empty()) {
        context_.report(entryFinding("idx-offset-mismatch", Severity::Info, at_.mismatch));
    }
}

void OffsetIndexCheck::reportBeyondSegment()
{
    dropReached();
    for (const Slot& slot : at_.pending) {
        at_.beyondSegment.add(slot, 0);
    }
    at_.beyondSegment.places.count += at_.pendingMore;
    if (at_.beyondSegment.places.empty() || !at_.lastOffset) {
        return;
    }
    const bool losesLogEnd = at_.segment->isActive() && context_.wasClosed();
    FindingDraft finding =
        entryFinding("idx-offset-beyond-segment", losesLogEnd ? Severity::Loss : Severity::Wrong, at_.beyondSegment);
    finding.fact("lastOffset", *at_.lastOffset);
    if (losesLogEnd) {
        finding.variant("loses-log-end");
    }
    reportIndexFault(context_, *at_.segment, std::move(finding));
}

void OffsetIndexCheck::reportDensity()
{
    const auto report = [&](FindingDraft finding) {
        finding.fact("interval", interval_);
        if (!context_.isGiven({"index.interval.bytes", "log.index.interval.bytes"})) {
            finding.variant("default-setting");
        }
        context_.report(std::move(finding));
    };
    const bool regularUntilItsEnd = at_.sparse.places.empty() && at_.faults->entries() > 1;
    const bool endsInGap = at_.faults->entries() > 0 && at_.due && at_.indexed &&
                           at_.end - *at_.due + interval_ > kSparseIntervals * interval_;
    if (endsInGap) {
        at_.sparseGaps.setGapAtEnd(at_.end - at_.indexedPos);
        at_.sparse.add(*at_.indexed, static_cast<std::int64_t>(at_.end - at_.indexedPos));
    }
    if (!at_.sparse.places.empty()) {
        const bool isNormal = at_.sparseGaps.areLeftByBroker(context_.rule(&ReleaseRules::indexEntriesPerBatch));
        FindingDraft finding =
            entryFinding("idx-too-sparse", isNormal ? Severity::Info : Severity::Degraded, at_.sparse);
        finding.fact("stretchBytes", at_.sparse.expected);
        if (endsInGap) {
            finding.fact("entryBeforeGap", at_.indexed->slot);
        }
        if (isNormal) {
            finding.fact("interval", interval_).variant("as-written");
            context_.report(std::move(finding));
        } else {
            if (regularUntilItsEnd) {
                finding.variant("cut-off");
            }
            report(std::move(finding));
        }
    }
    if (!at_.dense.places.empty()) {
        const auto slots =
            static_cast<std::size_t>(std::max(0, context_.settings().segmentIndexBytes)) / kOffsetEntryBytes;
        const bool full = at_.segment->isActive() && at_.faults->entries() >= slots;
        FindingDraft finding = entryFinding("idx-too-dense", full ? Severity::Degraded : Severity::Info, at_.dense);
        finding.fact("distanceBytes", at_.dense.expected);
        if (full) {
            finding.variant("full");
        }
        report(std::move(finding));
    }
}

/// Before Kafka 3.9.1 and 4.0.1, a follower indexes a whole fetch at once, and gives the first one of a segment no
/// entry. The cleaner does the same with its buffer. Such a segment's time index is as bare, which tells it from one
/// whose offset index was truncated.
bool OffsetIndexCheck::mayBeOneAppend()
{
    constexpr std::uint64_t kMostTimeEntries = 3; // the roll adds one, and so does each clean shutdown
    const Segment& segment = *at_.segment;
    const std::uint64_t timeEntries = segment.timeIndex ? segment.timeIndex->size / kTimeEntryBytes : 0;
    const bool needsTimeEntry = at_.needed.maxTimestamp >= TimestampMs{0} && context_.rule(&ReleaseRules::timeIndexes);
    if (segment.log.size > SparseGaps::kUsualFetchBytes || timeEntries > kMostTimeEntries ||
        (timeEntries == 0 && needsTimeEntry)) {
        return false;
    }
    const bool indexesEachBatch = rulesOf(oldestPossibleRelease(context_)).indexEntriesPerBatch;
    const Settings& settings = context_.settings();
    const bool isVersionUnknown = settings.releaseSource == SettingSource::Default && !settings.isReleaseGiven();
    return !indexesEachBatch || isVersionUnknown;
}

void OffsetIndexCheck::reportEmpty()
{
    if (at_.view.slots() > 0 || at_.batchPos.value_or(0) <= kUnindexedIntervals * interval_) {
        return;
    }
    const bool isNormal = mayBeOneAppend();
    const bool slow = !isNormal && at_.segment->log.size > kSparseIntervals * interval_;
    FindingDraft finding =
        offsetIndexFinding(context_, "idx-empty-large-log", slow ? Severity::Degraded : Severity::Info, *at_.segment);
    finding.fact("logSize", at_.segment->log.size).fact("entriesNeeded", at_.needed.offsetEntries);
    if (isNormal) {
        finding.variant("one-append");
    }
    context_.report(std::move(finding));
}

void OffsetIndexCheck::reportUnindexable()
{
    const auto limit = static_cast<std::uint64_t>(std::max(0, context_.settings().segmentIndexBytes));
    const std::uint64_t offsetSlots = limit / kOffsetEntryBytes;
    const std::uint64_t timeSlots = limit / kTimeEntryBytes;
    const bool offsetFull = at_.needed.offsetEntries > offsetSlots;
    const std::uint64_t usableTimeSlots = timeSlots == 0 ? 0 : timeSlots - 1; // one is reserved for the final entry
    const bool timeFull = at_.needed.timeEntries > usableTimeSlots;
    if (!offsetFull && !timeFull) {
        return;
    }
    const auto needed = static_cast<std::int64_t>(offsetFull ? at_.needed.offsetEntries : at_.needed.timeEntries);
    FindingDraft finding = context_.draft("idx-unindexable", Severity::Fatal, at_.segment,
                                          segmentFileName(at_.segment->base, offsetFull ? ".index" : ".timeindex"));
    finding.plural(needed).fact("entriesNeeded", needed).fact("slots", offsetFull ? offsetSlots : timeSlots);
    finding.fact("usable", offsetFull ? offsetSlots : usableTimeSlots).fact("limit", limit);
    if (!context_.isGiven({"segment.index.bytes", "log.index.size.max.bytes"})) {
        finding.variant("default-setting");
    }
    if (context_.recovers(*at_.segment) == Tri::Yes) {
        finding.variant("recovered");
    }
    context_.report(std::move(finding));
}

} // namespace

std::unique_ptr<WalkCheck> makeOffsetIndexCheck(CheckContext& context)
{
    return std::make_unique<OffsetIndexCheck>(context);
}

} // namespace core
