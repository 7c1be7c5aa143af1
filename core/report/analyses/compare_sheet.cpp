// Throughout, an array of two holds replica A at index 0 and replica B at index 1.

#include "core/report/analyses/compare_sheet.h"

#include <algorithm>
#include <fmt/format.h>

namespace core {

namespace {

SheetTone toneOfRange(RangeState state)
{
    switch (state) {
    case RangeState::Equal:
    case RangeState::SameRecords:
        return SheetTone::Ok;
    case RangeState::Epoch:
    case RangeState::Records:
        return SheetTone::Wrong;
    case RangeState::OnlyInA:
    case RangeState::OnlyInB:
    case RangeState::FewerInA:
    case RangeState::FewerInB:
    case RangeState::FewerInBoth:
        return SheetTone::Info;
    case RangeState::DamagedInA:
    case RangeState::DamagedInB:
    case RangeState::DamagedInBoth:
        break;
    }
    return SheetTone::Loss;
}

/// A range does not say which kind of damage it has. So for a replica with read errors, the words fit both kinds.
const char* comparedRangeWords(RangeState state, const Comparison& comparison)
{
    const bool failsInA = comparison.copy(CopySide::A).unreadableBytes > 0;
    const bool failsInB = comparison.copy(CopySide::B).unreadableBytes > 0;
    if (state == RangeState::DamagedInA && failsInA) {
        return TR("A cannot be read there");
    }
    if (state == RangeState::DamagedInB && failsInB) {
        return TR("B cannot be read there");
    }
    if (state == RangeState::DamagedInBoth && (failsInA || failsInB)) {
        return TR("neither can be read there");
    }
    return differenceWords(state);
}

void addComparedRanges(Sheet& sheet, const Comparison& comparison)
{
    SheetTable table{"ranges",
                     TR("Ranges"),
                     {TR("First offset"), TR("Last offset"), TR("Result"), TR("Batches in A"), TR("Batches in B"),
                      TR("Bytes in A"), TR("Bytes in B")}};
    for (const ComparedRange& range : comparison.ranges) {
        const Text label =
            sentence(range.state == RangeState::SameRecords ? TR("same records in different batches")
                                                            : comparedRangeWords(range.state, comparison));
        table.add({{cell::offset(range.from), cell::offset(range.to), label, cell::count(range.batches[0]),
                    cell::count(range.batches[1]), cell::count(range.bytes[0]), cell::count(range.bytes[1])},
                   range.state == RangeState::OnlyInB ? std::nullopt : std::optional(SheetPlace{range.from}),
                   toneOfRange(range.state)});
    }

    table.omitted = comparison.rangeCount - comparison.ranges.size();
    sheet.tables.push_back(std::move(table));
}

Text spotText(const LogSpot& spot)
{
    std::vector<Text> parts = {sentence(TR("segment %1"), {spot.segment}),
                               sentence(TR("position %1"), {cell::position(spot.pos)})};
    if (!spot.batch) {
        parts.push_back(sentence(TR("end of the log")));
        return cell::list(parts);
    }
    parts.push_back(sentence(
        spot.sound ? TR("batch %1 to %2, %3 bytes, CRC %4") : TR("corrupt batch %1 to %2, %3 bytes, CRC %4"),
        {spot.batch->baseOffset, spot.batch->lastOffset, cell::count(spot.batch->size), arg::hex32(spot.batch->crc)}));
    if (!spot.batch->isLegacy()) {
        parts.push_back(sentence(TR("leader epoch %1"), {arg::number(spot.batch->partitionLeaderEpoch)}));
    }
    return cell::list(parts);
}

void addDifferenceFacts(Sheet& sheet, const Comparison& comparison, const char* title,
                        const CompareDifference& difference)
{
    sheet.facts.push_back(cell::fact(title, cell::list({sentence(TR("offset %1"), {difference.offset}),
                                                        sentence(comparedRangeWords(difference.state, comparison))})));
    for (const std::size_t side : {0U, 1U}) {
        if (difference.at[side]) {
            sheet.facts.push_back(cell::fact(side == 0 ? TR("At that offset in A") : TR("At that offset in B"),
                                             spotText(*difference.at[side])));
        }
    }
    if (difference.byte) {
        sheet.facts.push_back(
            cell::fact(TR("First different byte"),
                       sentence(difference.field.empty() ? TR("byte %1 of the batch") : TR("byte %1 of the batch (%2)"),
                                {cell::position(*difference.byte), arg::name(difference.field)})));
    }
}

/// The epochs near the divergence, with "…" on each side where more are left out.
Text comparedEpochList(const std::vector<EpochEntry>& all, const Comparison& comparison)
{
    const std::vector<EpochEntry> near = epochsAround(all, comparison);
    if (near.empty()) {
        return sentence(TR("none"));
    }

    std::vector<Text> parts;
    parts.reserve(near.size() + 2);
    if (near.front() != all.front()) {
        parts.push_back(sentence("…"));
    }
    for (const EpochEntry& each : near) {
        parts.push_back(sentence(TR("%1 from %2"), {arg::number(each.epoch), each.startOffset}));
    }
    if (near.back() != all.back()) {
        parts.push_back(sentence("…"));
    }
    return cell::list(parts);
}

SheetTable replicaTable(const Comparison& comparison)
{
    SheetTable table{"replicas",
                     TR("Replicas"),
                     {TR("Replica"), TR("Segments"), TR("Bytes"), TR("Batches"), TR("Log start"), TR("Log end"),
                      TR("High watermark"), TR("Leader epochs in batches"), "leader-epoch-checkpoint"}};
    for (const ComparedCopy& copy : comparison.copies) {
        table.add({{arg::name(table.rows.empty() ? "A" : "B"), cell::count(copy.segments), cell::count(copy.logBytes),
                    cell::count(copy.batches), cell::knownOffset(copy.logStart), cell::knownOffset(copy.logEnd),
                    cell::knownOffset(copy.highWatermark), comparedEpochList(copy.epochs, comparison),
                    comparedEpochList(copy.fileEpochs, comparison)}});
    }
    return table;
}

/// A follower truncates such records after every leader change, so the check only notes them.
bool divergesAboveHighWatermark(const Comparison& comparison)
{
    if (comparison.outcome != Comparison::Outcome::Diverged || !comparison.keep || !comparison.divergence) {
        return false;
    }

    // `keep` is the replica that the comparison advises to keep, so the other one would lose its end.
    const std::optional<Offset>& committed = comparison.copy(otherOf(*comparison.keep)).highWatermark;
    return committed && *committed <= comparison.divergence->offset;
}

SheetTone toneOfComparison(const Comparison& comparison)
{
    if (comparison.outcome == Comparison::Outcome::Same) {
        return SheetTone::Ok;
    }
    const bool isHarmless = comparison.outcome == Comparison::Outcome::Behind ||
                            comparison.outcome == Comparison::Outcome::Compacted ||
                            divergesAboveHighWatermark(comparison);
    return isHarmless ? SheetTone::Info : SheetTone::Loss;
}

} // namespace

Sheet compareAnswer(const Comparison& comparison)
{
    Sheet sheet{
        .answer = {comparison.sentence}, .explanation = comparison.reasons, .tables = {replicaTable(comparison)}};
    sheet.tone = toneOfComparison(comparison);
    // `first` is a difference of any kind, such as offsets that only one replica has. `divergence` is where the records
    // or leader epochs conflict, which can be the same place or a later one.
    if (const std::optional<CompareDifference>& first = comparison.first) {
        addDifferenceFacts(sheet, comparison, TR("First difference"), *first);
        if (const auto& later = comparison.divergence;
            later && (later->offset != first->offset || later->state != first->state)) {
            addDifferenceFacts(sheet, comparison, TR("Divergence"), *later);
        }
    }
    addComparedRanges(sheet, comparison);
    return sheet;
}

Sheet compareAnswer(const EntryComparison& comparison)
{
    Sheet sheet{.answer = {sentence(TR("The entries are the same."))},
                .explanation = {sentence(TR("Entries: %1 in A, %2 in B; %3 identical, %4 different."),
                                         {cell::count(comparison.entries[0]), cell::count(comparison.entries[1]),
                                          cell::count(comparison.equal), cell::count(comparison.different())})}};
    if (!comparison.first) {
        return sheet;
    }
    sheet.answer = {sentence(TR("The entries differ, starting at entry %1."),
                             {arg::number(static_cast<std::int64_t>(*comparison.first))})};
    SheetTable table{"entries", TR("Different entries"), {TR("Entry"), "A", "B"}};
    for (const auto& [entry, a, b] : comparison.listed) {
        table.rows.push_back({.cells = {cell::count(entry), arg::words(a), arg::words(b)},
                              .details = {sentence("A: %1\nB: %2", {arg::words(a), arg::words(b)})}});
    }
    table.omitted = std::ranges::max(comparison.entries) - comparison.equal - table.rows.size();
    sheet.tables.push_back(std::move(table));
    return sheet;
}

} // namespace core
