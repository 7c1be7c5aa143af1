// Reports the gaps of one replica in three steps: those inside a segment, those between segments (holes), and as a last
// resort any missing offsets if no check has found a problem.
//
// The account divides the replica's offsets into ranges with a state, such as readable, compacted or missing. A witness
// is a file or fact that supports the state, and an orphan is an index or snapshot whose .log file is gone. The tally
// is the raw record of where batches and gaps are, in parts of segments. A finding's texts are in
// core/diagnosis/catalogue under its ID: fact() supplies their values, and variant() selects another wording.

#include "core/diagnosis/log/gap_findings.h"

#include <algorithm>

#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/offset_jumps.h"

namespace core {

namespace {

void addGapRange(FindingDraft& finding, OffsetSpan offsets)
{
    addMissing(finding, offsets);
    finding.phrase("range", sentence(offsets.size() == 1 ? TR("at offset %1") : TR("from %1 to %2"),
                                     {offsets.from, arg::offset((offsets.to + -1).value)}));
}

/// Sets the severity and the words by what speaks against compaction.
void reportAsExplained(CheckContext& context, FindingDraft finding, const AccountRange& range)
{
    using Reason = std::pair<Witness::Kind, const char*>;
    constexpr std::array kReasons{
        Reason{Witness::Kind::NoOverride, "not-overridden"}, Reason{Witness::Kind::SequenceGap, "inferred"},
        Reason{Witness::Kind::NullKey, "null-key"}, Reason{Witness::Kind::RepeatedKey, "repeated-key"},
        Reason{Witness::Kind::NotCleaned, "not-cleaned"}};

    // `unless` is one unknown fact that would explain the gap, such as that the topic is compacted. Tiered offsets in a
    // gap are not lost, but the broker reads from tiered storage only below its first local segment.
    if (range.unless != AccountRange::Unless::Nothing) {
        finding.variant("unless").severity = Severity::Info;
    } else if (range.state == OffsetState::Tiered) {
        finding.variant("uploaded").plural(range.offsets.size()).severity = Severity::Wrong;
    } else if (offersVariant(finding, "lost")) {
        finding.variant("lost");
    }

    // Where variants overlap, the last one wins, so a later reason replaces an earlier one.
    for (const auto& [kind, variant] : kReasons) {
        if (const Witness* const witness = range.witness(kind)) {
            finding.variant(variant).fact("witness", witness->offset);
        }
    }
    if (range.inferred && range.offsets.size() >= kLeastOffsetJump && offersVariant(finding, "jump")) {
        finding.variant("jump");
    }

    // GivenUp: a repair has announced the loss of these offsets.
    if (range.state == OffsetState::GivenUp) {
        context.report(FindingDraft(expectedAfterRepair(std::move(finding).finish())));
    } else {
        context.report(std::move(finding));
    }
}

/// A gap between two batches of a segment, and the range of the account that says what became of its offsets.
struct AccountedGap {
    const InnerGap* gap = nullptr;
    const AccountRange* range = nullptr;
};

/// One finding for the gaps of a segment that have the worst state among them.
void reportInnerGaps(CheckContext& context, const Account& account, std::span<const SegmentPart> ofSegment)
{
    // A part lists only its first gaps, but its totals include all of them.
    std::vector<AccountedGap> gaps;
    std::uint64_t count = 0;
    std::int64_t offsets = 0;
    for (const SegmentPart& part : ofSegment) {
        count += part.gapCount;
        offsets = (Offset{offsets} + part.gapOffsets).value;
        for (const InnerGap& gap : part.gaps) {
            if (const AccountRange* const range = account.at(gap.offsets.to + -1)) {
                gaps.push_back({.gap = &gap, .range = range});
            }
        }
    }
    if (gaps.empty()) {
        return;
    }

    // A gap from compaction lies inside a readable range.
    const auto stateOf = [](const AccountedGap& each) { return each.range->state; };
    const OffsetState worst = stateOf(std::ranges::max(gaps, isLessSerious, stateOf));
    if (worst != OffsetState::Readable && worst != OffsetState::GivenUp && worst != OffsetState::Missing) {
        return;
    }

    // The finding is only about the gaps in the worst state, so the others are taken out of the totals.
    PlaceList places;
    for (const auto& [gap, range] : gaps) {
        if (range->state == worst) {
            places.add({gap->pos, gap->bytes, gap->offsets.to});
        } else {
            --count;
            offsets = (Offset{offsets} + -gap->offsets.size()).value;
        }
    }
    places.count = count;

    const auto& [first, range] = *std::ranges::find(gaps, worst, stateOf);
    const Segment* const segment = context.partition().segment(ofSegment.front().segment);
    FindingDraft finding = context.draft("batch-offset-gap", Severity::Loss, *segment);
    addPlaces(finding, std::move(places));
    addGapRange(finding, first->offsets);
    finding.fact("missingInAll", offsets);
    if (worst == OffsetState::Readable) {
        finding.variant("compacted").severity = Severity::Info;
        context.report(std::move(finding));
    } else {
        reportAsExplained(context, std::move(finding), *range);
    }
}

/// For offsets that are missing between two segments. The finding points at the best evidence: a segment that has lost
/// its end, else a file that is left of a missing segment, else the place that a journal names, else the segment after
/// the gap.
FindingDraft draftOfHole(CheckContext& context, const AccountRange& range)
{
    const PartitionDir& partition = context.partition();
    if (const Witness* const cut = range.witness(Witness::Kind::CutSegment)) {
        const Segment* const segment = partition.segment(cut->offset);
        FindingDraft finding = context.draft("seg-missing", Severity::Loss, *segment);
        addGapRange(finding, range.offsets);
        finding.variant("cut-off").places = {{segment->log.size, 0, range.offsets.from}};
        return finding;
    }

    if (const auto orphan = std::ranges::find_if(range.witnesses, &Witness::isOrphan);
        orphan != range.witnesses.end()) {
        FindingDraft finding = context.draft("seg-missing", Severity::Loss, nullptr, orphan->fileName());
        addGapRange(finding, range.offsets);
        finding.segment = orphan->offset;
        finding.fact("traces", std::ranges::count_if(range.witnesses, &Witness::isOrphan));
        return finding;
    }

    if (range.witness(Witness::Kind::OpenGap) != nullptr) {
        const Segment* const segment = partition.segmentOf(range.offsets.from);
        FindingDraft finding = context.draft("seg-missing", Severity::Loss, *segment);
        addGapRange(finding, range.offsets);
        finding.variant("journal").places = {{segment->log.size, 0, range.offsets.from}};
        if (range.inferred) {
            finding.variant("journal-inferred");
        }
        return finding;
    }

    const Segment* const after = partition.segmentOf(range.offsets.to);
    const Segment* const before = partition.segmentOf(range.offsets.from + -1);
    FindingDraft finding = context.draft("seg-gap", Severity::Loss, *after);
    addGapRange(finding, range.offsets);
    finding.places = {{0, 0, range.offsets.to}};
    finding.fact("previous", before != nullptr ? before->base : partition.segments.front().base);
    return finding;
}

/// A hole is left out if problems that were found before any batch was read have already named all of its offsets.
bool isHoleToReport(const CheckContext& context, const AccountRange& range)
{
    const bool explained = range.state == OffsetState::Compacted || range.state == OffsetState::Skipped ||
                           range.state == OffsetState::Readable;
    return range.location == AccountRange::Location::BetweenSegments && !explained &&
           !(OffsetSet({range.offsets}) - context.reportedMissing()).empty();
}

/// The last resort: offsets are certainly unexplained, and no check has reported any problem.
void reportUnexplained(CheckContext& context, const Account& account)
{
    const auto range = std::ranges::find_if(account.ranges, [](const AccountRange& each) {
        return each.isUnexplained() && each.unless == AccountRange::Unless::Nothing && !each.inferred;
    });
    // The metadata log is judged with its snapshots, as a part of the node.
    const bool servesRecords = !context.isStray() && !context.isMarkedDelete() && !context.isMetadataLog();
    if (range == account.ranges.end() || context.hasProblem() || !servesRecords) {
        return;
    }
    FindingDraft finding = context.draft("offsets-unexplained", Severity::Loss, nullptr, {});
    addMissing(finding, range->offsets);
    context.report(std::move(finding.phrase("sum", sumSentence(account))));
}

} // namespace

void addMissing(FindingDraft& finding, OffsetSpan offsets)
{
    finding.fact("firstMissing", offsets.from).fact("lastMissing", offsets.to + -1);
    finding.fact("missingOffsets", offsets.size());
}

Finding expectedAfterRepair(Finding finding)
{
    static constexpr FindingText kAnnounced{
        .cause = TR("A repair removed these offsets. seglens history lists that repair."),
        .fix = {.how = TR("Nothing to do.")},
        .confirm = {""}};
    FindingDraft draft(std::move(finding));
    draft.advise(kAnnounced).severity = Severity::Info;
    Finding note = std::move(draft).finish();
    note.titleFrom = nullptr;
    note.sentence = sentence(TR("Expected after the repair. %1"), {note.sentence});
    return note;
}

void reportGaps(CheckContext& context, const Account& account)
{
    // The parts of one segment are adjacent in the tally.
    for (std::span<const SegmentPart> rest = context.tally().parts(); !rest.empty();) {
        const auto next =
            std::ranges::find_if(rest, [&](const SegmentPart& each) { return each.segment != rest[0].segment; });
        reportInnerGaps(context, account, {rest.begin(), next});
        rest = {next, rest.end()};
    }

    std::vector<const AccountRange*> holes;
    for (const AccountRange& range : account.ranges) {
        if (isHoleToReport(context, range)) {
            holes.push_back(&range);
        }
    }
    for (const AccountRange* const hole : holes) {
        reportAsExplained(context, draftOfHole(context, *hole), *hole);
    }
    reportUnexplained(context, account);
}

} // namespace core
