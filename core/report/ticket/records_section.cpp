#include "core/report/ticket/records_section.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/whole_name.h"
#include "core/health/model/loss_words.h"
#include "core/health/replicas/replica_phrases.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/sheets/sheet.h"
#include "core/report/ticket/records_picture.h"
#include "core/server_log/quote_text.h"

namespace core {

namespace {

// In the order of RecordFate.
constexpr std::array kFateTitles{
    CORE_TEXT("core", "Gone"),
    CORE_TEXT("core", "Corrupt"),
    CORE_TEXT("core", "Readable, but unverified"),
    CORE_TEXT("core", "Probably missing"),
    CORE_TEXT("core", "Accepted as lost"),
    CORE_TEXT("core", "At risk at the next startup"),
    CORE_TEXT("core", "Missing or corrupt on a replica"),
    CORE_TEXT("core", "Unreadable, but correctable"),
    CORE_TEXT("core", "Different between replicas"),
    CORE_TEXT("core", "Blocked by an open transaction"),
    CORE_TEXT("core", "At risk from a wrong index"),
};

// In the order of StepsOutcome.
constexpr std::array kOutcomeTitles{
    CORE_TEXT("core", "Not simulated"),
    CORE_TEXT("core", "Saved by the repair"),
    CORE_TEXT("core", "Fetched again after startup"),
    CORE_TEXT("core", "Partly lost"),
    CORE_TEXT("core", "Removed by the repair"),
    CORE_TEXT("core", "Can only be exported"),
    CORE_TEXT("core", "Removed, but can be exported"),
    CORE_TEXT("core", "Lost, unless you have a backup"),
    CORE_TEXT("core", "Lost, unless another replica or a backup has them"),
    CORE_TEXT("core", "Rescued if the broker still has their files open"),
    CORE_TEXT("core", "Saved by the repair, but groups may have skipped some"),
    CORE_TEXT("core", "Intact, but groups may have to read them again"),
    CORE_TEXT("core", "Hidden again, but groups may have read them"),
};

Text titleOfFate(RecordFate fate)
{
    return sentence(kFateTitles.at(static_cast<std::size_t>(fate)));
}

Text spanCell(OffsetSpan span)
{
    return sentence(span.size() == 1 ? "%1" : "%1–%2", {arg::offset(span.from.value), arg::offset(span.to.value - 1)});
}

/// Whether a wrong index may concern more records than those whose offsets were simulated.
bool hasUnsimulatedOffsets(const FatedRecords& records)
{
    return records.fate == RecordFate::Misindexed && records.count > records.offsets.size();
}

Text offsetsCell(const FatedRecords& records)
{
    const std::span<const OffsetSpan> spans = records.offsets.spans();
    Text list;
    for (const OffsetSpan& span : spans.first(std::min(spans.size(), kMostListedRanges))) {
        list = list.empty() ? spanCell(span)
                            : sentence(CORE_TEXT("core", "%1, %2"), {arg::text(list), arg::text(spanCell(span))});
    }
    if (list.empty()) {
        return sentence(CORE_TEXT("core", "unknown"));
    }
    if (spans.size() > kMostListedRanges) {
        list = sentence(CORE_TEXT("core", "%1 and other ranges"), {arg::text(list)});
    }
    return hasUnsimulatedOffsets(records) ? sentence(CORE_TEXT("core", "%1; the rest is unknown"), {arg::text(list)})
                                          : list;
}

/// The records of all partitions that have one fate and one outcome.
struct FateTotal {
    RecordCount count;
    std::vector<Text> places; // the offsets in each partition, worst first
};

std::string placesCell(const FateTotal& total, std::size_t mostNamed, const ReportLanguage& language)
{
    std::string lines;
    for (const Text& place : std::span(total.places).first(std::min(total.places.size(), mostNamed))) {
        lines += (lines.empty() ? "" : "\n") + language.text(place);
    }
    if (total.places.size() > mostNamed) {
        constexpr Sentence kRest{CORE_TEXT_N("core", "and %n more partitions"), "and %n more partition"};
        lines += "\n" + language.text(cell::counted(kRest, total.places.size() - mostNamed));
    }
    return lines;
}

ReportBlock fatesTable(std::span<const PartitionRecords> partitions, bool namesPartitions,
                       const ReportLanguage& language)
{
    std::map<std::pair<RecordFate, StepsOutcome>, FateTotal> totals;
    for (const PartitionRecords& partition : partitions) {
        for (const FatedRecords& each : partition.fates) {
            FateTotal& total = totals[{each.fate, each.outcome}];
            total.count.offsets += std::min(each.count, INT64_MAX - total.count.offsets);
            total.count.onlyRecords = total.count.onlyRecords && each.isExact;
            const Text offsets = offsetsCell(each);
            total.places.push_back(
                namesPartitions ? sentence(CORE_TEXT("core", "%1: %2"), {arg::path(partition.name), arg::text(offsets)})
                                : offsets);
        }
    }

    const auto said = [&language](const char* pattern, TextArgs args = {}) {
        return language.text(sentence(pattern, std::move(args)));
    };
    // The report that closes a ticket has only an accepted loss, which no step changes.
    const bool isSettled = totals.size() == 1 && totals.contains({RecordFate::GivenUp, StepsOutcome::NeedsBackup});
    ReportBlock table{.kind = ReportBlock::Kind::Records};
    table.records.push_back(
        {.count = said(CORE_TEXT("core", "Records")),
         .offsets = said(CORE_TEXT("core", "Offsets")),
         .outcome = said(isSettled ? CORE_TEXT("core", "Result") : CORE_TEXT("core", "After the steps below"))});
    const std::size_t mostNamed = partitions.size() > kMostDrawnPartitions ? 1 : kMostDrawnPartitions;
    for (const auto& [key, total] : totals) {
        const auto [fate, outcome] = key;
        table.records.push_back({.swatch = swatchSvg(fate),
                                 .fate = language.text(titleOfFate(fate)),
                                 .count = said(total.count.onlyRecords ? "%1" : CORE_TEXT("core", "up to %1"),
                                               {arg::count(total.count.offsets)}),
                                 .offsets = placesCell(total, mostNamed, language),
                                 .outcome = said(kOutcomeTitles.at(static_cast<std::size_t>(outcome))),
                                 .isSaved = outcome == StepsOutcome::Saved || outcome == StepsOutcome::Refetched});
    }
    return table;
}

/// The headline counts the records of corrupt batches together, and the table divides them.
Text sumOfFates(const PartitionRecords& partition)
{
    const auto gone = std::ranges::find(partition.fates, RecordFate::Gone, &FatedRecords::fate);
    const auto unverified = std::ranges::find(partition.fates, RecordFate::Unverified, &FatedRecords::fate);
    std::vector<Text> sentences;
    if (gone != partition.fates.end() && unverified != partition.fates.end()) {
        const std::int64_t sum = gone->count + std::min(unverified->count, INT64_MAX - gone->count);
        sentences.push_back(sentence(CORE_TEXT("core", "Together, %1 are gone or unverified."),
                                     {arg::text(recordCountPhrase(sum, !gone->isExact))}));
    }
    if (const std::int64_t intact = partition.intact.value_or(0); intact > 0) {
        sentences.push_back(
            {{CORE_TEXT_N("core", "The other %n records are intact."), "The other record is intact."}, {}, intact});
    }
    return sentencesAsOneText(sentences);
}

/// Empty unless each range has a time, since the reader may send the records of these times again.
Text writeTimesSentence(const PartitionRecords& partition)
{
    std::vector<Text> times;
    for (const DamagedRecords& range : partition.dated) {
        if (Text time = writtenPhrase(range); std::ranges::count(times, time) == 0) {
            times.push_back(std::move(time));
        }
    }
    if (times.empty() || std::ranges::any_of(times, &Text::empty)) {
        return {};
    }

    const FatedRecords& worst = partition.fates.front();
    const char* pattern = CORE_TEXT("core", "The affected records were %1.");
    if (isLost(worst.fate)) {
        pattern = CORE_TEXT("core", "The lost records were %1.");
    } else if (partition.fates.size() > 1 || hasUnsimulatedOffsets(worst)) {
        pattern = CORE_TEXT("core", "The records at offsets %2 were %1.");
    }
    return sentence(pattern, {arg::text(listPhrase(times)), arg::text(offsetsCell({.offsets = worst.offsets}))});
}

Text waitingGroupsSentence(const PartitionRecords& partition)
{
    constexpr std::size_t kMostNamed = 2;
    std::vector<Text> names(partition.groups.size());
    std::ranges::transform(partition.groups, names.begin(),
                           [](const std::string& each) { return cell::asText(arg::name(each)); });
    if (names.empty()) {
        return {};
    }
    return sentence(names.size() == 1 ? CORE_TEXT("core", "Group %1 has not read past them.")
                                      : CORE_TEXT("core", "Groups %1 have not read past them."),
                    {arg::text(listPhrase(names, kMostNamed))});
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
                                       const ReportLanguage& language)
{
    const bool areSeveral = partitions.size() > 1;
    std::vector<ReportBlock> blocks;
    for (const PartitionRecords& partition : partitions) {
        if (std::string svg = recordsSvg(partition, areSeveral, language); !svg.empty()) {
            blocks.push_back({ReportBlock::Kind::Picture, std::move(svg)});
        }
    }
    if (partitions.empty() || partitions.front().fates.empty()) {
        return blocks;
    }

    const PartitionRecords& worst = partitions.front();
    blocks.push_back(fatesTable(partitions, areSeveral || !hasWholeName(headline, worst.name), language));
    if (!areSeveral) {
        blocks.back().text = language.text(sumOfFates(worst));
    }

    for (const PartitionRecords& partition : partitions.first(std::min(partitions.size(), kMostDrawnPartitions))) {
        if (const Text times = writeTimesSentence(partition); !times.empty()) {
            const Text note = sentencesAsOneText({times, waitingGroupsSentence(partition)});
            const Text named = sentence(CORE_TEXT("core", "%1: %2"), {arg::path(partition.name), arg::text(note)});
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
         const char* const title : {CORE_TEXT("core", "Partition"), CORE_TEXT("core", "State"),
                                    CORE_TEXT("core", "Offsets"), CORE_TEXT("core", "Written")}) {
        header.push_back(language.text(sentence(title)));
    }

    bool isAllOnFrontPage = partitions.size() <= kMostDrawnPartitions;
    std::size_t ranges = 0;
    for (const PartitionRecords& partition : partitions) {
        for (const FatedRecords& each : partition.fates) {
            isAllOnFrontPage = isAllOnFrontPage && each.offsets.spans().size() <= kMostListedRanges;
            for (const OffsetSpan& span : each.offsets.spans()) {
                if (++ranges <= mostRows) {
                    table.rows.push_back({language.text(cell::asText(arg::path(partition.name))),
                                          language.text(titleOfFate(each.fate)), language.text(spanCell(span)),
                                          language.text(timeCell(dated, partition.name, span))});
                }
            }
        }
    }

    if (isAllOnFrontPage) {
        table.rows.clear();
    } else if (ranges > mostRows) {
        table.text =
            language.text(sentence(CORE_TEXT("core", "%1 more in the full report."), {cell::count(ranges - mostRows)}));
    }
    return table;
}

} // namespace core
