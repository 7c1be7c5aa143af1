// The answer of `seglens stats` for several partitions. add() sums up the statistics of each partition by topic, and
// answer() makes a row of each sum. `byCodec` is indexed by the codec's ID.
//
// A Sheet is an answer for people that is not yet formatted: `answer` has its headline sentences, tables and facts
// follow, and `tone` is its severity.

#include "core/report/analyses/statistics_summary.h"

#include <algorithm>
#include <span>

#include "core/format/batch.h"

namespace core {

namespace {

std::uint64_t minusAtMost(std::uint64_t whole, std::uint64_t part)
{
    return whole - std::min(whole, part);
}

/// "lz4" if it is the only one, and else each with its share of the records: "lz4 (75.0 %), none (25.0 %)".
Text codecsInUse(std::span<const CodecStats> byCodec)
{
    std::vector<std::size_t> used;
    std::uint64_t records = 0;
    for (std::size_t id = 0; id < byCodec.size(); ++id) {
        if (byCodec[id].records > 0) {
            used.push_back(id);
            records += byCodec[id].records;
        }
    }
    std::ranges::stable_sort(used, std::greater<>(), [byCodec](std::size_t id) { return byCodec[id].records; });

    std::vector<Text> items;
    for (const std::size_t id : used) {
        const TextArg name = cell::text(codecName(static_cast<CodecId>(id)));
        const Text share = cell::asText(cell::share(byCodec[id].records, records));
        items.push_back(used.size() == 1 ? cell::asText(name) : sentence(TR("%1 (%2)"), {name, share}));
    }
    return cell::list(items);
}

} // namespace

void StatisticsSummary::add(const std::string& topic, const PartitionStats& stats)
{
    Topic& sum = topics_[topic];
    ++sum.partitions;
    sum.logBytes += stats.logBytes;
    sum.records += minusAtMost(stats.records, stats.controlRecords);
    sum.batches += minusAtMost(stats.batches, stats.controlBatches);
    sum.payloadBytes += stats.payloadBytes;
    // `damagedBytes` are bytes that hold no batch. The other two count batches.
    sum.isCorrupt = sum.isCorrupt || stats.damagedBytes + stats.badCrc + stats.undecodableBatches > 0;
    sum.hasReadErrors = sum.hasReadErrors || stats.unreadableBytes > 0;

    for (std::size_t id = 0; id < stats.byCodec.size(); ++id) {
        // Transaction markers are never compressed, and would make every transactional topic look mixed.
        const bool hasMarkers = static_cast<CodecId>(id) == CodecId::None;
        sum.byCodec[id].records += minusAtMost(stats.byCodec[id].records, hasMarkers ? stats.controlRecords : 0);
    }
}

SheetRow StatisticsSummary::rowOf(const std::string& name, const Topic& topic)
{
    const SheetCell average =
        topic.records > 0 ? SheetCell(arg::fileSize(topic.payloadBytes / topic.records)) : SheetCell();
    const SheetCell codecs = topic.records > 0 ? SheetCell(codecsInUse(topic.byCodec)) : SheetCell();

    std::vector<Text> faults;
    if (topic.isCorrupt) {
        faults.push_back(sentence(TR("corrupt")));
    }
    if (topic.hasReadErrors) {
        faults.push_back(sentence(TR("unreadable")));
    }
    const SheetCell state = !faults.empty() ? SheetCell(cell::list(faults)) : SheetCell();
    return {.cells = {arg::path(name), cell::count(topic.partitions), arg::fileSize(topic.logBytes),
                      cell::count(topic.records), average, cell::ratio(topic.records, topic.batches), codecs, state},
            .tone = !faults.empty() ? SheetTone::Degraded : SheetTone::Plain};
}

Sheet StatisticsSummary::answer() const
{
    std::vector<std::string> names;
    Topic all;
    for (const auto& [name, topic] : topics_) {
        names.push_back(name);
        all.logBytes += topic.logBytes;
        all.records += topic.records;
        all.isCorrupt = all.isCorrupt || topic.isCorrupt;
        all.hasReadErrors = all.hasReadErrors || topic.hasReadErrors;
    }
    std::ranges::stable_sort(names, std::greater<>(),
                             [this](const std::string& name) { return topics_.at(name).logBytes; });

    SheetTable table{.id = "topics",
                     .columns = {TR("Topic"), TR("Partitions"), TR("Size"), TR("Records"), TR("Average"),
                                 TR("Per batch"), TR("Codec"), TR("State")}};
    for (const std::string& name : names) {
        table.add(rowOf(name, topics_.at(name)));
    }

    Sheet sheet{.answer = {cell::counted(
                    {TR_N("%n records take %1 in the .log files."), "%n record takes %1 in the .log files."},
                    all.records, {arg::fileSize(all.logBytes)})},
                .explanation = {sentence(TR("To see the details of one partition, pass its directory."))},
                .tables = {std::move(table)}};
    if (all.isCorrupt || all.hasReadErrors) {
        sheet.markIncomplete();
    }
    return sheet;
}

} // namespace core
