#include "core/diagnosis/producers/txn_index_walk.h"

#include <algorithm>

#include "core/diagnosis/check_support/index_findings.h"

namespace core {

namespace {

constexpr std::size_t kMostPendingAborts = 1000;

} // namespace

void TxnIndexWalk::start(const Segment& segment)
{
    at_ = {};
    if (context_.isIndexReplaced(segment, FileKind::TxnIndex)) {
        return;
    }
    at_.segment = &segment;
    if (!segment.txnIndex) {
        return;
    }
    at_.content = context_.open(segment.txnIndex->name);
    if (!at_.content) {
        return;
    }
    const TxnIndexView view(at_.content->bytes(), segment.base);
    at_.slots = view.slots();
    at_.unusable = view.surplusBytes() != 0 ? 1 : 0;
    at_.entries.emplace(
        view, view.slots(),
        [this](const Slot& slot) {
            const TxnEntryFault fault = txnEntryFault(slot.entry, *at_.segment);
            if (fault == TxnEntryFault::BelowBase) {
                at_.below.add(slot);
            } else if (fault == TxnEntryFault::BeyondSegment) {
                at_.beyond.add(slot);
            }
            at_.unusable += fault == TxnEntryFault::None || fault == TxnEntryFault::BeyondSegment ? 0 : 1;
            return fault == TxnEntryFault::None;
        },
        [this](const Slot&, const TxnEntry&, const TxnEntry&) { ++at_.unusable; });
    takeNext();
}

void TxnIndexWalk::add(FaultList& list, const Slot& slot, const BatchHeader& header, std::optional<Offset> first)
{
    if (list.entries.places.empty()) {
        list.producerId = header.producerId;
        list.marker = header.baseOffset;
        list.firstOffset = first;
    }
    list.entries.add(slot);
}

void TxnIndexWalk::compareBatch(const BatchHeader& header, const ReplayStep& step, bool wasExact)
{
    while (at_.next && at_.next->entry.lastOffset < header.baseOffset) {
        takeNext(); // no batch holds its offset any more: nothing to compare with
    }
    bool indexed = false;
    while (at_.next && at_.next->entry.lastOffset <= header.lastOffset) {
        const Slot slot = *at_.next;
        const bool cleaned = header.isControl() && step.kind != ReplayStep::Kind::Marker;
        const bool atMarker = header.isControl() && slot.entry.lastOffset == header.baseOffset;
        indexed = indexed || atMarker;
        if (atMarker && step.kind == ReplayStep::Kind::Marker && step.abort &&
            slot.entry.producerId == header.producerId) {
            compare(slot, header, step, wasExact);
        } else if (!cleaned) {
            add(at_.noMarker, slot, header, std::nullopt);
        }
        takeNext();
    }
    if (step.opened) {
        resolvePending(*step.opened, header.producerId);
    }
    if (!step.aborted || indexed || !step.closedHasRecords) {
        return;
    }
    // Log recovery writes no entry for a transaction whose records all lie below the log start offset.
    if (const auto open = firstRetained_.find(header.producerId); open != firstRetained_.end() && !open->second) {
        return;
    }
    if (at_.unusable > 0) {
        --at_.unusable;
        return;
    }
    const std::size_t slot = at_.next ? at_.next->slot : at_.slots;
    FaultList& missing = at_.missing;
    if (missing.entries.places.empty()) {
        missing.producerId = header.producerId;
        missing.marker = header.baseOffset;
        missing.firstOffset = step.aborted->firstOffset;
        missing.entries.first = {slot, *step.aborted};
    }
    missing.entries.places.add({slot * kTxnEntryBytes, 0, header.baseOffset});
}

void TxnIndexWalk::followAcrossLogStart(const BatchHeader& header, const ReplayStep& step)
{
    const bool isRetained = header.lastOffset >= context_.partition().logStart().value_or(Offset{0});
    if (step.opened && !isRetained) {
        firstRetained_[header.producerId].reset();
    } else if (step.opened || step.kind != ReplayStep::Kind::Data) {
        firstRetained_.erase(header.producerId);
    } else if (const auto open = firstRetained_.find(header.producerId); open != firstRetained_.end() && isRetained) {
        open->second = open->second.value_or(header.baseOffset);
    }
}

void TxnIndexWalk::compare(const Slot& slot, const BatchHeader& header, const ReplayStep& step, bool wasExact)
{
    if (!wasExact || !step.aborted) {
        return;
    }
    const Offset first = step.aborted->firstOffset;
    // A recovery knows of what was below the log start only from the batch on that holds it.
    const Offset logStart = context_.partition().logStart().value_or(Offset{0});
    const auto retained = firstRetained_.find(header.producerId);
    const Offset latestStart = retained != firstRetained_.end() ? retained->second.value_or(header.baseOffset) : first;
    if (slot.entry.firstOffset > std::max(latestStart, logStart)) {
        add(at_.beginsLate, slot, header, first);
    } else if (slot.entry.firstOffset < first) {
        add(at_.beginsEarly, slot, header, first);
    } else {
        compareStable(slot, *step.aborted);
    }
}

void TxnIndexWalk::compareStable(const Slot& slot, const TxnEntry& expected)
{
    const Offset stored = slot.entry.lastStableOffset;
    if (stored == expected.lastStableOffset) {
        return;
    }
    if (stored < expected.lastStableOffset) {
        // Up to 1.1 a recovery could store the offset of a transaction that was long finished (start-up 10).
        if (context_.compacted() != Tri::Yes && context_.rule(&ReleaseRules::stableOffsetOfOthers)) {
            addStable(at_.stableLow, slot, expected.lastStableOffset);
        }
        return;
    }
    // Log recovery forgets what lies below the log start offset. To it, a transaction that began there begins with its
    // next batch, or is not open at all.
    if (expected.lastStableOffset < context_.partition().logStart().value_or(Offset{0})) {
        return;
    }
    // A follower takes the whole append first: then it is that of a transaction which began behind the marker.
    if (expected.lastStableOffset == expected.lastOffset + 1) {
        if (at_.pending.size() < kMostPendingAborts) {
            at_.pending.push_back({slot, expected.lastStableOffset});
        }
        return;
    }
    addStable(at_.stableHigh, slot, expected.lastStableOffset);
}

void TxnIndexWalk::resolvePending(Offset opened, std::int64_t producerId)
{
    std::vector<Pending> still;
    for (const Pending& pending : at_.pending) {
        if (pending.slot.entry.producerId == producerId) {
            still.push_back(pending);
        } else if (pending.slot.entry.lastStableOffset != opened) {
            addStable(at_.stableHigh, pending.slot, pending.expected);
        }
    }
    at_.pending = std::move(still);
}

void TxnIndexWalk::addStable(FaultList& list, const Slot& slot, Offset expected)
{
    if (list.entries.places.empty()) {
        list.firstOffset = expected;
    }
    list.entries.add(slot);
}

void TxnIndexWalk::damage()
{
    at_.damaged = true;
    at_.damagedAtEnd = true;
    at_.pending.clear();
}

void TxnIndexWalk::end()
{
    if (at_.segment == nullptr) {
        return;
    }
    for (const Pending& pending : at_.pending) {
        addStable(at_.stableHigh, pending.slot, pending.expected);
    }
    for (; at_.next; takeNext()) {
        if (!at_.damagedAtEnd) { // else its marker may have been in the bytes that are lost
            at_.beyond.add(*at_.next);
        }
    }
    if (!at_.below.places.empty()) {
        reportBelowBase(context_, *at_.segment, std::move(at_.below), at_.damaged);
    }
    if (!at_.beyond.places.empty()) {
        reportBeyondSegment(context_, *at_.segment, std::move(at_.beyond), at_.lastOffset);
    }
    reportNoMarker();
    if (at_.content || !at_.segment->txnIndex) { // an unreadable index may have the entries
        reportMissing();
    }
    reportStable();
    if (at_.content && at_.content->size() == 0 && at_.missing.entries.places.empty()) {
        reportEmptyTxnIndex(context_, *at_.segment);
    }
    at_ = {};
}

void TxnIndexWalk::reportNoMarker()
{
    const bool bare = !at_.noMarker.entries.places.empty();
    FaultList& list = bare ? at_.noMarker : at_.beginsEarly;
    if (list.entries.places.empty()) {
        return;
    }
    FindingDraft finding = txnIndexFinding(context_, "xidx-no-marker", Severity::Wrong, *at_.segment);
    addTxnEntries(finding, std::move(list.entries));
    if (!bare) {
        finding.variant("starts-early").fact("expectedFirstOffset", *list.firstOffset);
    }
    reportIndexFault(context_, *at_.segment, std::move(finding));
}

void TxnIndexWalk::reportMissing()
{
    const bool absent = !at_.missing.entries.places.empty();
    FaultList& list = absent ? at_.missing : at_.beginsLate;
    if (list.entries.places.empty()) {
        return;
    }
    FindingDraft finding = txnIndexFinding(context_, "xidx-missing-entry", Severity::Wrong, *at_.segment);
    finding.fact("producerId", list.producerId);
    finding.fact("firstOffset", *list.firstOffset).fact("markerOffset", list.marker);
    if (!absent) {
        finding.variant("starts-late").fact("indexedOffset", list.entries.first.entry.firstOffset);
    } else if (!at_.content) {
        finding.variant("no-file");
    }
    addPlaces(finding, std::move(list.entries.places));
    reportIndexFault(context_, *at_.segment, std::move(finding));
}

void TxnIndexWalk::reportStable()
{
    const bool high = !at_.stableHigh.entries.places.empty();
    FaultList& list = high ? at_.stableHigh : at_.stableLow;
    if (list.entries.places.empty()) {
        return;
    }
    FindingDraft finding =
        txnIndexFinding(context_, "xidx-lso-wrong", high ? Severity::Wrong : Severity::Degraded, *at_.segment);
    addTxnEntries(finding, std::move(list.entries));
    finding.fact("expectedLastStableOffset", *list.firstOffset);
    if (!high && !rulesOf(oldestPossibleRelease(context_)).stableOffsetOfOthers) {
        finding.severity = Severity::Info;
        finding.variant("as-written");
    }
    reportIndexFault(context_, *at_.segment, std::move(finding));
}

} // namespace core
