#include "core/diagnosis/indexes/offset_index_glance.h"

#include <set>

#include "core/diagnosis/check_support/index_findings.h"
#include "core/storage/segment/damage_parts.h"
#include "core/storage/segment/entry_confirmation.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

void reportFullEmpty(CheckContext& context, const Segment& segment, std::uint64_t indexBytes)
{
    FindingDraft finding = offsetIndexFinding(context, "idx-full-empty-segment", Severity::Info, segment);
    finding.fact("fileSize", indexBytes);
    context.report(std::move(finding));
}

void reportLastEntry(CheckContext& context, const Segment& segment, const OffsetIndexView& view,
                     const OffsetIndexFaults& faults)
{
    const std::size_t slot = faults.entries() - 1;
    const OffsetEntry last = view.at(slot);
    const bool below = faults.lastBelowBase();
    FindingDraft finding =
        offsetIndexFinding(context, below ? "idx-last-offset-below-base" : "idx-last-offset-not-above-base",
                           below ? Severity::Wrong : Severity::Degraded, segment);
    finding.places = {entryPlace(slot, last, kOffsetEntryBytes)};
    finding.fact("entry", slot).fact("entryOffset", last.offset).fact("entryPosition", last.position);
    finding.fact("baseOffset", segment.base);
    // Since 2.0 the check of old releases takes an equal offset for good (KAFKA-7076).
    const bool seenByOld = below || !context.rule(&ReleaseRules::lastEntryMayEqualBase);
    reportIndexFault(context, segment, std::move(finding), seenByOld ? OldStart::Repairs : OldStart::Ignores);
}

/// Lets the finding say which position the entry in `slot` should have, if the log tells.
void addRightPosition(FindingDraft& finding, const CheckContext& context, const Segment& segment,
                      const OffsetIndexView& view, std::size_t slot)
{
    const OffsetEntry wrong = view.at(slot);
    const std::optional<std::int64_t> right = rightPositionOf(context.partition(), segment, view, slot);
    if (right && *right != wrong.position) {
        finding.variant("right-position-known").fact("rightPosition", *right);
        finding.fact("wrongOffset", wrong.offset).fact("wrongPosition", wrong.position);
    }
}

void reportOrder(CheckContext& context, const Segment& segment, const OffsetIndexView& view,
                 const OffsetIndexFaults& faults)
{
    struct Odd {
        PlaceList places;
        OffsetEntry before;
        OffsetEntry after;
    };
    Odd offsets;
    Odd positions;
    OrderedEntries<OffsetEntry> entries(
        view, faults.entries(), [&](const IndexSlot<OffsetEntry>& slot) { return faults.isUsable(slot); },
        [&](const IndexSlot<OffsetEntry>& slot, const OffsetEntry& before, const OffsetEntry& after) {
            Odd& odd = after.offset <= before.offset ? offsets : positions;
            if (odd.places.empty()) {
                odd.before = before;
                odd.after = after;
            }
            odd.places.addEntry(entryPlace(slot.slot, slot.entry, kOffsetEntryBytes));
        },
        offsetEntryConfirmation(context.partition(), segment));
    while (entries.next()) {
    }
    const auto report = [&](const char* id, Odd& odd) {
        if (odd.places.empty()) {
            return;
        }
        FindingDraft finding = offsetIndexFinding(context, id, Severity::Wrong, segment);
        finding.fact("entry", odd.places.first.front().filePos / kOffsetEntryBytes);
        finding.fact("offsetBefore", odd.before.offset).fact("offsetAfter", odd.after.offset);
        finding.fact("positionBefore", odd.before.position).fact("positionAfter", odd.after.position);
        if (&odd == &positions && odd.places.first.size() == 1) {
            addRightPosition(finding, context, segment, view, odd.places.first.front().filePos / kOffsetEntryBytes);
        }
        addPlaces(finding, std::move(odd.places));
        reportIndexFault(context, segment, std::move(finding));
    };
    report("idx-offsets-not-increasing", offsets);
    report("idx-positions-not-increasing", positions);
}

void reportLargerThanConfig(CheckContext& context, const Segment& segment, const char* suffix, std::uint64_t size,
                            std::size_t entryBytes)
{
    const auto most = static_cast<std::uint64_t>(context.settings().segmentIndexBytes) / entryBytes * entryBytes;
    const std::uint64_t counted = size / entryBytes * entryBytes;
    if (!segment.isActive() || !context.wasClosed() || counted <= most) {
        return;
    }
    FindingDraft finding = context.draft("idx-active-larger-than-config", Severity::Fatal, &segment,
                                         segmentFileName(segment.base, suffix));
    finding.places = {{most, size - most, {}}};
    finding.fact("fileSize", size).fact("segmentIndexBytes", context.settings().segmentIndexBytes);
    if (!context.isGiven({"segment.index.bytes", "log.index.size.max.bytes"})) {
        finding.variant("default-setting");
    }
    context.report(std::move(finding));
}

void glanceIndex(CheckContext& context, const Segment& segment)
{
    const bool emptyActive = segment.log.size == 0 && segment.isActive();
    if (segment.timeIndex && !context.isIndexReplaced(segment, FileKind::TimeIndex)) {
        reportLargerThanConfig(context, segment, ".timeindex", segment.timeIndex->size, kTimeEntryBytes);
    }
    if (!segment.index) {
        if (context.depth() == Depth::Glance || emptyActive) {
            reportMissingIndex(context, segment, false);
        }
        return;
    }
    const std::optional<FileContent> content = context.open(segment.index->name);
    if (!content) {
        return;
    }
    reportLargerThanConfig(context, segment, ".index", content->size(), kOffsetEntryBytes);
    if (emptyActive && content->size() < kOffsetEntryBytes) {
        if (context.wasClosed()) {
            reportFullEmpty(context, segment, content->size());
        }
        return;
    }
    const OffsetIndexView view(*content, segment.base);
    const OffsetIndexFaults faults(view, segment.log.size);
    if (view.surplusBytes() != 0) {
        FindingDraft finding = offsetIndexFinding(context, "idx-size-not-multiple", Severity::Wrong, segment);
        addTrailingBytes(finding, content->size(), view.surplusBytes());
        reportIndexFault(context, segment, std::move(finding), OldStart::Repairs);
    }
    if (faults.zeroTail() > 0 && (faults.entries() > 0 || context.depth() == Depth::Glance)) {
        const bool due = segment.log.size > static_cast<std::uint64_t>(context.settings().indexIntervalBytes);
        reportZeroTail(context, segment, view, faults, due && (!segment.isActive() || context.wasClosed()));
    }
    if (faults.lastBelowBase() || faults.lastNotAboveBase()) {
        reportLastEntry(context, segment, view, faults);
    }
    reportOrder(context, segment, view, faults);
    if (context.depth() == Depth::Glance) {
        reportBeyondLog(context, segment, placesBeyondLog(view, faults), segment.log.size);
    }
}

void glanceOrphans(CheckContext& context)
{
    std::set<Offset> logs;
    for (const NamedFile& file : context.partition().files) {
        if (liveBase(file.name, FileKind::Log) && file.name.canonical) {
            logs.insert(*file.name.base);
        }
    }
    for (const NamedFile& file : context.partition().files) {
        const bool isIndex = isIndexKind(file.name.kind);
        if (!isIndex || file.name.state != FileState::Live || !file.name.base || logs.contains(*file.name.base)) {
            continue;
        }
        FindingDraft finding = context.draft("idx-orphan", Severity::Info, nullptr, file.entry.name);
        finding.segment = file.name.base;
        finding.fact("fileSize", file.entry.size);
        context.report(std::move(finding));
        // An index that was saved without its log still shows whether its entries are in order.
        if (file.name.kind == FileKind::OffsetIndex && logs.empty() && !context.partition().root->known) {
            glanceIndex(context,
                        {.base = *file.name.base, .log = {.name = {}, .size = INT32_MAX}, .index = file.entry});
        }
    }
}

/// The broker then searches for the log end from position 0, and finds it.
bool endsWithNegativePosition(CheckContext& context, const Segment& segment)
{
    const OffsetIndexView index(context.open(segment.index->name).value_or(FileContent()), segment.base);
    return index.slots() > 0 && index.at(index.slots() - 1).position < 0;
}

} // namespace

OffsetIndexFaults::OffsetIndexFaults(const OffsetIndexView& view, std::uint64_t logBytes)
    : logBytes_(logBytes)
    , entries_(view.entries())
    , zeroTail_(view.slots() - entries_)
{
    if (entries_ > 0) {
        const OffsetEntry last = view.at(entries_ - 1);
        lastBelowBase_ = last.relative < 0;
        lastNotAboveBase_ = last.relative == 0 && last.position > 0;
    }
}

bool OffsetIndexFaults::isBeyondLog(const OffsetEntry& entry) const
{
    return entry.position < 0 || static_cast<std::uint64_t>(entry.position) + kSmallestEntryBytes > logBytes_;
}

bool OffsetIndexFaults::isUsable(const IndexSlot<OffsetEntry>& slot) const
{
    const bool badLast = slot.slot + 1 == entries_ && (lastBelowBase_ || lastNotAboveBase_);
    return !badLast && !isBeyondLog(slot.entry);
}

void glanceOffsetIndexes(CheckContext& context)
{
    glanceOrphans(context);
    for (const Segment& segment : context.partition().segments) {
        if (!context.isIndexReplaced(segment, FileKind::OffsetIndex)) {
            glanceIndex(context, segment);
        }
    }
}

FindingDraft offsetIndexFinding(const CheckContext& context, const char* id, Severity severity, const Segment& segment)
{
    return context.draft(id, severity, &segment, segmentFileName(segment.base, ".index"));
}

void reportMissingIndex(CheckContext& context, const Segment& segment, bool logDamaged)
{
    // Log recovery loses no record by emptying a file of text, such as a dump that was saved under a segment's name.
    logDamaged = logDamaged && !isPlainText(context.open(segment.log.name).value_or(FileContent{}).bytes());
    const bool emptyActive = segment.log.size == 0 && segment.isActive();
    const bool recovers = context.startRecoversMissingIndex();
    const Severity severity = emptyActive              ? Severity::Info
                              : logDamaged && recovers ? Severity::Loss
                                                       : Severity::Degraded;
    FindingDraft finding = offsetIndexFinding(context, "idx-missing", severity, segment);
    finding.fact("logSize", segment.log.size);
    if (emptyActive) {
        finding.variant("empty-segment");
    } else if (!recovers) {
        finding.variant("not-recovered");
    } else if (logDamaged) {
        finding.variant("corrupt-log");
    }
    context.report(std::move(finding));
}

void reportZeroTail(CheckContext& context, const Segment& segment, const OffsetIndexView& view,
                    const OffsetIndexFaults& faults, bool entriesAreDue)
{
    const bool allZero = faults.entries() == 0 && entriesAreDue;
    const char* const tailId = segment.isActive() ? "idx-zero-tail-active" : "idx-zero-tail-inactive";
    FindingDraft finding = offsetIndexFinding(context, allZero ? "idx-all-zero" : tailId, Severity::Degraded, segment);
    finding.places = {{faults.entries() * kOffsetEntryBytes, faults.zeroTail() * kOffsetEntryBytes, {}}};
    finding.fact("entries", faults.entries()).fact("zeroEntries", faults.zeroTail());
    finding.fact("indexSize", view.bytes().size());
    if (!allZero && segment.isActive() && !context.wasClosed()) {
        reportPreallocated(context, std::move(finding));
        return;
    }
    if (segment.isActive() && segment.log.size == 0 && faults.entries() == 0) {
        reportZerosOfEmptySegment(context, segment, std::move(finding));
        return;
    }
    if (!allZero && faults.entries() == 0 && !segment.isActive()) {
        finding.severity = Severity::Info;
        context.report(finding.variant("no-entries"));
        return;
    }
    const bool seenByOld = !allZero && !context.rule(&ReleaseRules::lastEntryMayEqualBase);
    reportIndexFault(context, segment, std::move(finding), seenByOld ? OldStart::Repairs : OldStart::Ignores);
}

PlaceList placesBeyondLog(const OffsetIndexView& view, const OffsetIndexFaults& faults)
{
    PlaceList places;
    for (std::size_t slot = 0; slot < faults.entries(); ++slot) {
        const bool wrongLast = slot + 1 == faults.entries() && (faults.lastBelowBase() || faults.lastNotAboveBase());
        if (const OffsetEntry entry = view.at(slot); !wrongLast && faults.isBeyondLog(entry)) {
            places.addEntry(entryPlace(slot, entry, kOffsetEntryBytes));
        }
    }
    return places;
}

void reportBeyondLog(CheckContext& context, const Segment& segment, PlaceList places, std::uint64_t logBytes)
{
    if (places.empty()) {
        return;
    }
    const bool losesLogEnd = segment.isActive() && context.wasClosed() && !endsWithNegativePosition(context, segment);
    FindingDraft finding =
        offsetIndexFinding(context, "idx-position-beyond-log", losesLogEnd ? Severity::Loss : Severity::Wrong, segment);
    finding.fact("entry", places.first.front().filePos / kOffsetEntryBytes).fact("logSize", logBytes);
    addPlaces(finding, std::move(places));
    if (losesLogEnd) {
        finding.variant("loses-log-end");
    } else if (!segment.isActive()) {
        finding.variant("rolled");
    }
    reportIndexFault(context, segment, std::move(finding));
}

} // namespace core
