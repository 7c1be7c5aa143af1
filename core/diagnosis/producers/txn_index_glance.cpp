#include "core/diagnosis/producers/txn_index_glance.h"

#include "core/diagnosis/check_support/index_findings.h"

namespace core {

namespace {

void reportSize(CheckContext& context, const Segment& segment, const TxnIndexView& view)
{
    FindingDraft finding = txnIndexFinding(context, "xidx-size-not-multiple", Severity::Wrong, segment);
    addTrailingBytes(finding, view.bytes().size(), view.surplusBytes());
    if (segment.isActive()) {
        finding.variant("active");
    }
    reportIndexFault(context, segment, std::move(finding));
}

void reportVersion(CheckContext& context, const Segment& segment, TxnEntryList list)
{
    const bool highByte = static_cast<std::int8_t>(static_cast<std::uint16_t>(list.first.entry.version) >> 8) > 0;
    const bool isRead = highByte || context.rule(&ReleaseRules::txnVersionIsTwoBytes);
    const bool recoveredFirst = !segment.index && context.startRecoversMissingIndex();
    const bool aborts = isRead && !recoveredFirst;
    FindingDraft finding =
        txnIndexFinding(context, "xidx-bad-version", aborts ? Severity::Fatal : Severity::Wrong, segment);
    finding.fact("version", list.first.entry.version);
    addTxnEntries(finding, std::move(list));
    if (aborts) {
        finding.variant("rejected");
        context.report(std::move(finding));
    } else {
        reportIndexFault(context, segment, std::move(finding));
    }
}

void reportInverted(CheckContext& context, const Segment& segment, TxnEntryList list)
{
    FindingDraft finding = txnIndexFinding(context, "xidx-range-inverted", Severity::Wrong, segment);
    addTxnEntries(finding, std::move(list));
    reportIndexFault(context, segment, std::move(finding));
}

void reportOrder(CheckContext& context, const Segment& segment, const TxnIndexView& view)
{
    TxnEntryList list;
    TxnEntry before;
    TxnEntry after;
    OrderedEntries<TxnEntry> entries(
        view, view.slots(),
        [&](const IndexSlot<TxnEntry>& slot) { return txnEntryFault(slot.entry, segment) == TxnEntryFault::None; },
        [&](const IndexSlot<TxnEntry>& slot, const TxnEntry& left, const TxnEntry& right) {
            if (list.places.empty()) {
                before = left;
                after = right;
            }
            list.add(slot);
        });
    while (entries.next()) {
    }
    if (list.places.empty()) {
        return;
    }
    FindingDraft finding = txnIndexFinding(context, "xidx-last-not-increasing", Severity::Wrong, segment);
    addTxnEntries(finding, std::move(list));
    finding.fact("offsetBefore", before.lastOffset).fact("offsetAfter", after.lastOffset);
    reportIndexFault(context, segment, std::move(finding));
}

void glanceTxnIndexOf(CheckContext& context, const Segment& segment)
{
    const std::optional<FileContent> content = context.open(segment.txnIndex->name);
    if (!content) {
        return;
    }
    const bool alone = context.depth() == Depth::Glance;
    const TxnIndexView view(content->bytes(), segment.base);
    if (view.bytes().empty()) {
        if (alone) {
            reportEmptyTxnIndex(context, segment);
        }
        return;
    }
    if (view.surplusBytes() != 0) {
        reportSize(context, segment, view);
    }
    TxnEntryList version;
    TxnEntryList below;
    TxnEntryList inverted;
    TxnEntryList beyond;
    for (std::size_t slot = 0; slot < view.slots(); ++slot) {
        const TxnEntry entry = view.at(slot);
        switch (txnEntryFault(entry, segment)) {
        case TxnEntryFault::None:
            break;
        case TxnEntryFault::Version:
            version.add({slot, entry});
            break;
        case TxnEntryFault::BelowBase:
            below.add({slot, entry});
            break;
        case TxnEntryFault::Inverted:
            inverted.add({slot, entry});
            break;
        case TxnEntryFault::BeyondSegment:
            beyond.add({slot, entry});
            break;
        }
    }
    if (!version.places.empty()) {
        reportVersion(context, segment, std::move(version));
    }
    if (!inverted.places.empty()) {
        reportInverted(context, segment, std::move(inverted));
    }
    reportOrder(context, segment, view);
    if (alone && !below.places.empty()) {
        reportBelowBase(context, segment, std::move(below), false);
    }
    if (alone && !beyond.places.empty()) {
        reportBeyondSegment(context, segment, std::move(beyond), std::nullopt);
    }
}

} // namespace

TxnEntryFault txnEntryFault(const TxnEntry& entry, const Segment& segment)
{
    if (entry.version != 0) {
        return TxnEntryFault::Version;
    }
    if (entry.lastOffset < segment.base) {
        return TxnEntryFault::BelowBase;
    }
    if (entry.firstOffset > entry.lastOffset) {
        return TxnEntryFault::Inverted;
    }
    return segment.nextBase && entry.lastOffset >= *segment.nextBase ? TxnEntryFault::BeyondSegment
                                                                     : TxnEntryFault::None;
}

bool knowsProducers(const CheckContext& context)
{
    return context.rule(&ReleaseRules::producerStates);
}

FindingDraft txnIndexFinding(const CheckContext& context, const char* id, Severity severity, const Segment& segment)
{
    return context.draft(id, severity, &segment, segmentFileName(segment.base, ".txnindex"));
}

void addTxnEntries(FindingDraft& finding, TxnEntryList list)
{
    const TxnEntry& entry = list.first.entry;
    finding.fact("entry", list.first.slot).fact("producerId", entry.producerId).fact("firstOffset", entry.firstOffset);
    finding.fact("lastOffset", entry.lastOffset).fact("lastStableOffset", entry.lastStableOffset);
    addPlaces(finding, std::move(list.places));
}

void TxnEntryList::add(const IndexSlot<TxnEntry>& slot)
{
    if (places.empty()) {
        first = slot;
    }
    places.addEntry({slot.slot * kTxnEntryBytes, kTxnEntryBytes, slot.entry.lastOffset});
}

void reportBelowBase(CheckContext& context, const Segment& segment, TxnEntryList list, bool logDamaged)
{
    FindingDraft finding =
        txnIndexFinding(context, "xidx-last-below-base", logDamaged ? Severity::Loss : Severity::Degraded, segment);
    addTxnEntries(finding, std::move(list));
    if (logDamaged) {
        finding.variant("corrupt-log");
    }
    context.report(std::move(finding));
}

void reportBeyondSegment(CheckContext& context, const Segment& segment, TxnEntryList list, std::optional<Offset> last)
{
    FindingDraft finding = txnIndexFinding(context, "xidx-beyond-log", Severity::Wrong, segment);
    addTxnEntries(finding, std::move(list));
    finding.fact("segmentLastOffset", last ? last->value : segment.nextBase.value_or(segment.base).value - 1);
    reportIndexFault(context, segment, std::move(finding));
}

void reportEmptyTxnIndex(CheckContext& context, const Segment& segment)
{
    context.report(txnIndexFinding(context, "xidx-empty-file", Severity::Info, segment));
}

void glanceTxnIndexes(CheckContext& context)
{
    if (!knowsProducers(context)) {
        return;
    }
    for (const Segment& segment : context.partition().segments) {
        if (segment.txnIndex && !context.isIndexReplaced(segment, FileKind::TxnIndex)) {
            glanceTxnIndexOf(context, segment);
        }
    }
}

} // namespace core
