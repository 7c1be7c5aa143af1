#include "core/report/ticket/records_section.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/whole_name.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/headlines/crashed_end_words.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/analyses/sheet.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/ticket/records_picture.h"

namespace core {

namespace {

// In the order of CountBound.
constexpr std::array<const char*, 3> kBoundedCounts{"%1", TR("up to %1"), TR("at least %1")};

Text spanCell(OffsetSpan span)
{
    return sentence(span.size() == 1 ? "%1" : "%1–%2", {span.from, arg::offset(span.to.value - 1)});
}

/// Whether a wrong index may concern more records than those whose offsets were simulated.
bool hasUnsimulatedOffsets(const AffectedEntry& records)
{
    return records.state == RecordState::Misindexed && records.hasUnknownOffsets();
}

Text offsetsCell(const AffectedEntry& records)
{
    const std::span<const OffsetSpan> spans = records.offsets.spans();
    Text list;
    for (const OffsetSpan& span : spans.first(std::min(spans.size(), kMostListedRanges))) {
        list = cell::list({list, spanCell(span)});
    }
    if (list.empty()) {
        return sentence(TR("unknown"));
    }
    if (spans.size() > kMostListedRanges) {
        list = sentence(TR("%1 and other ranges"), {list});
    }
    return hasUnsimulatedOffsets(records) ? sentence(TR("%1; the rest is unknown"), {list}) : list;
}

/// The records of all partitions that have the same states now and afterwards.
struct RowTotal {
    RecordCount sum;
    std::vector<Text> places; // the offsets in each partition, worst first
};

std::string placesCell(const RowTotal& total, std::size_t mostNamed, const ReportLanguage& language)
{
    std::string lines;
    for (const Text& place : std::span(total.places).first(std::min(total.places.size(), mostNamed))) {
        lines += (lines.empty() ? "" : "\n") + language.text(place);
    }
    if (total.places.size() > mostNamed) {
        constexpr Sentence kRest{TR_N("and %n more partitions"), "and %n more partition"};
        lines += "\n" + language.text(cell::counted(kRest, total.places.size() - mostNamed));
    }
    return lines;
}

ReportBlock affectedTable(std::span<const PartitionRecords> partitions, bool namesPartitions, bool hasSteps,
                          const ReportLanguage& language)
{
    std::map<std::pair<RecordState, StateAfter>, RowTotal> totals;
    for (const PartitionRecords& partition : partitions) {
        // A row has the records on both sides of the high watermark.
        AffectedPartition joined;
        for (AffectedEntry each : partition.entries) {
            each.isAboveWatermark = false;
            joined.add(std::move(each));
        }
        for (const AffectedEntry& each : joined.entries) {
            RowTotal& total = totals[{each.state, each.after}];
            total.sum += each.records();
            const Text offsets = offsetsCell(each);
            total.places.push_back(namesPartitions ? sentence(TR("%1: %2"), {arg::path(partition.name), offsets})
                                                   : offsets);
        }
    }

    const auto said = [&language](const char* pattern, TextArgs args = {}) {
        return language.text(sentence(pattern, std::move(args)));
    };
    const bool isOnlyAccepted = totals.size() == 1 && totals.contains({RecordState::GivenUp, StateAfter::NeedsBackup});
    const bool isSettled = !hasSteps || isOnlyAccepted;
    ReportBlock table{.kind = ReportBlock::Kind::Records};
    table.records.push_back({.count = said(TR("Records")),
                             .offsets = said(TR("Offsets")),
                             .outcome = said(isSettled ? TR("Result") : TR("After the steps"))});
    const std::size_t mostNamed = partitions.size() > kMostDrawnPartitions ? 1 : kMostDrawnPartitions;
    for (const auto& [key, total] : totals) {
        const auto [state, outcome] = key;
        table.records.push_back({.swatch = swatchSvg(state),
                                 .fate = language.text(sentence(namesOf(state).title)),
                                 .count = said(kBoundedCounts.at(static_cast<std::size_t>(total.sum.bound())),
                                               {arg::count(total.sum.count())}),
                                 .offsets = placesCell(total, mostNamed, language),
                                 .outcome = said(namesOf(outcome).title),
                                 .isSaved = outcome == StateAfter::Saved || outcome == StateAfter::Refetched});
    }
    return table;
}

/// The headline counts the records of corrupt batches together, and the table divides them.
Text sumOfRows(const PartitionRecords& partition)
{
    RecordCount sum;
    std::set<RecordState> states;
    for (const AffectedEntry& each : partition.entries) {
        if (each.state == RecordState::Gone || each.state == RecordState::Unverified) {
            sum += each.records();
            states.insert(each.state);
        }
    }

    std::vector<Text> sentences;
    if (states.size() > 1) {
        sentences.push_back(sentence(TR("Together, %1 are gone or unverified."), {recordsPhrase(sum)}));
    }
    if (partition.openEnd && destroyedEndSentence(partition).empty()) {
        sentences.push_back(
            sentence(TR("After a crash, records from offset %1 on may be lost too."), {*partition.openEnd}));
    }
    if (const std::int64_t intact = partition.intact.value_or(0); intact > 0) {
        RecordCount all(intact);
        for (const AffectedEntry& each : partition.entries) {
            all += each.records();
        }
        sentences.push_back({{TR_N("The other %n of the partition's %1 records are not affected."),
                              "The other one of the partition's %1 records is not affected."},
                             {arg::count(all.count())},
                             intact});
    }
    return sentencesAsOneText(sentences);
}

/// Empty unless each range has a time, since the reader may send the records of these times again.
Text writeTimesSentence(const PartitionRecords& partition)
{
    std::vector<DatedSpan> ranges;
    for (const AffectedEntry& each : partition.entries) {
        if (partition.isAmongWorst(each)) {
            std::ranges::copy(each.written, std::back_inserter(ranges));
        }
    }
    std::ranges::stable_sort(ranges, {}, [](const DatedSpan& each) { return each.offsets.from; });

    std::vector<Text> times;
    std::vector<DamagedRecords> told;
    for (const DatedSpan& dated : ranges) {
        const DamagedRecords range{.writtenAfter = dated.first, .writtenBefore = dated.last};
        if (std::ranges::count(told, timeSpanPhrase(range), timeSpanPhrase) == 0) {
            times.push_back(told.empty() ? writtenPhrase(range) : furtherTimeSpanPhrase(range, told.back()));
            told.push_back(range);
        }
    }
    if (times.empty() || std::ranges::any_of(times, &Text::empty)) {
        return {};
    }

    const AffectedEntry& worst = partition.entries.front();
    const auto staysLost = [](const AffectedEntry& each) { return isLost(each.state) && !endsIntact(each.after); };
    const char* pattern = TR("The affected records were %1.");
    if (std::ranges::any_of(partition.entries, staysLost)) {
        pattern = TR("The lost records were %1.");
    } else if (isLost(worst.state)) {
        pattern = TR("The records that the steps restore were %1.");
    } else if (partition.entries.size() > 1 || hasUnsimulatedOffsets(worst)) {
        pattern = partition.worstOffsets().size() == 1 ? TR("The record at offset %2 was %1.")
                                                       : TR("The records at offsets %2 were %1.");
    }
    return sentence(pattern, {listPhrase(times), offsetsCell({.offsets = partition.worstOffsets()})});
}

Text waitingGroupsSentence(const PartitionRecords& partition)
{
    constexpr std::size_t kMostNamed = 2;
    std::set<std::string> groups;
    for (const AffectedEntry& each : partition.entries) {
        if (partition.isAmongWorst(each)) {
            groups.insert(each.groupsBefore.begin(), each.groupsBefore.end());
        }
    }
    std::vector<Text> names(groups.size());
    std::ranges::transform(groups, names.begin(),
                           [](const std::string& each) { return cell::asText(arg::name(each)); });
    if (names.empty()) {
        return {};
    }
    return sentence(names.size() == 1 ? TR("Group %1 has not read past them.")
                                      : TR("Groups %1 have not read past them."),
                    {listPhrase(names, kMostNamed)});
}

Text timeCell(std::span<const DamagedRecords> dated, const std::string& partition, OffsetSpan span)
{
    const auto around = std::ranges::find_if(dated, [&](const DamagedRecords& each) {
        return each.offsets.contains(span.from) && span.to <= each.offsets.to && each.partition == partition;
    });
    return around != dated.end() ? timeSpanPhrase(*around) : Text();
}

} // namespace

std::vector<ReportBlock> recordsBlocks(std::span<const PartitionRecords> partitions, const std::string& headline,
                                       bool hasSteps, const ReportLanguage& language)
{
    const bool areSeveral = partitions.size() > 1;
    std::vector<ReportBlock> blocks;
    for (const PartitionRecords& partition : partitions) {
        if (std::string svg = recordsSvg(partition, areSeveral, language); !svg.empty()) {
            blocks.push_back({ReportBlock::Kind::Picture, std::move(svg)});
        }
    }
    if (partitions.empty() || partitions.front().entries.empty()) {
        return blocks;
    }

    const PartitionRecords& worst = partitions.front();
    blocks.push_back(affectedTable(partitions, areSeveral || !hasWholeName(headline, worst.name), hasSteps, language));
    if (!areSeveral) {
        blocks.back().text = language.text(sumOfRows(worst));
    }

    for (const PartitionRecords& partition :
         partitions.first(partitions.size() > kMostDrawnPartitions ? 1 : partitions.size())) {
        if (const Text times = writeTimesSentence(partition); !times.empty()) {
            const Text note = sentencesAsOneText({times, waitingGroupsSentence(partition)});
            const Text named = sentence(TR("%1: %2"), {arg::path(partition.name), note});
            blocks.push_back({ReportBlock::Kind::Aside, language.text(areSeveral ? named : note)});
        }
    }
    return blocks;
}

ReportBlock allRangesTable(std::span<const PartitionRecords> partitions, std::span<const DamagedRecords> dated,
                           std::size_t mostRows, const ReportLanguage& language)
{
    ReportBlock table{.kind = ReportBlock::Kind::Table};
    for (auto& header = table.rows.emplace_back();
         const char* const title : {TR("Partition"), TR("State"), TR("Offsets"), TR("Written")}) {
        header.push_back(language.text(sentence(title)));
    }

    bool isAllOnFrontPage = partitions.size() <= kMostDrawnPartitions;
    std::size_t ranges = 0;
    for (const PartitionRecords& partition : partitions) {
        for (const AffectedEntry& each : partition.entries) {
            isAllOnFrontPage = isAllOnFrontPage && each.offsets.spans().size() <= kMostListedRanges;
            for (const OffsetSpan& span : each.offsets.spans()) {
                if (++ranges <= mostRows) {
                    table.rows.push_back({language.text(cell::asText(arg::path(partition.name))),
                                          language.text(sentence(namesOf(each.state).title)),
                                          language.text(spanCell(span)),
                                          language.text(timeCell(dated, partition.name, span))});
                }
            }
        }
    }

    if (isAllOnFrontPage) {
        table.rows.clear();
    } else if (ranges > mostRows) {
        table.text = language.text(sentence(TR("%1 more in the full report."), {cell::count(ranges - mostRows)}));
    }
    return table;
}

} // namespace core
