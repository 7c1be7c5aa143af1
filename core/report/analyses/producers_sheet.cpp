// The table of the producer IDs in a partition, with how many new IDs appeared on which day.
//
// A ProducerUse sums up the batches of one producer ID, and becomes one row. Batches without an ID (-1) have one row
// for each style, which is a combination of message format, codec and timestamp type. `markers` counts transaction
// markers. `transactionalIdOf` maps a producer ID to its transactional ID, and is empty if the caller has none to
// offer.
// A Sheet is an answer for people that is not yet formatted: `answer` has its headline sentences, tables and facts
// follow, and `tone` is its severity.

#include <algorithm>

#include "core/report/analyses/answers.h"
#include "core/report/command_output/producer_rows.h"

namespace core {

namespace {

/// A fingerprint of the client and its settings.
Text styleText(const ProducerUse& use)
{
    std::vector<Text> parts;
    for (const BatchStyle& style : use.styles) {
        parts.push_back(
            sentence(style.timestampType == TimestampType::LogAppendTime ? "magic %1 %2 LogAppendTime" : "magic %1 %2",
                     {arg::number(style.magic), cell::text(codecName(style.codec))}));
    }
    if (use.headers) {
        parts.push_back(sentence(TR("headers")));
    }
    if (use.markers > 0) {
        parts.push_back(cell::counted({TR_N("%n markers"), "%n marker"}, use.markers));
    }
    return cell::list(parts);
}

void addNewIds(Sheet& sheet, const ProducerTable& producers)
{
    constexpr std::size_t kBusiestDays = 10;
    // Each pair is a day since 1970, and the number of IDs whose first batch is of that day.
    std::vector<std::pair<std::int64_t, std::uint64_t>> days(producers.newByDay.begin(), producers.newByDay.end());
    std::ranges::stable_sort(days, std::greater<>(), &std::pair<std::int64_t, std::uint64_t>::second);
    std::vector<Text> parts;
    for (const auto& [day, ids] : std::span(days).first(std::min(days.size(), kBusiestDays))) {
        parts.push_back(sentence(TR("%1 (%2)"), {arg::name(dayName(day)), cell::count(ids)}));
    }
    if (!parts.empty()) {
        sheet.facts.push_back(cell::fact(
            days.size() > kBusiestDays ? TR("New IDs on the busiest days") : TR("New IDs by day"), cell::list(parts)));
    }
}

SheetRow producerUseRow(const ProducerUse& use, TimestampMs now,
                        const std::function<SheetCell(std::int64_t)>& transactionalIdOf)
{
    // A marker shows a transactional producer even if none of its data batches is left.
    const bool transactional = use.transactional || (use.markers > 0 && use.producerId >= 0);
    const char* type = TR("not idempotent");
    if (transactional) {
        type = TR("transactional");
    } else if (use.idempotent) {
        type = TR("idempotent");
    }

    const SheetCell transactionalId =
        transactional && transactionalIdOf ? transactionalIdOf(use.producerId) : SheetCell();
    // Compressed messages of magic 0 and 1 do not say how many records they hold.
    const auto known = [&use](const SheetCell& value) { return use.recordsKnown ? value : SheetCell(); };
    return {{cell::knownNumber(use.producerId), cell::knownNumber(use.lastEpoch), sentence(type),
             cell::knownOffset(use.firstOffset), cell::knownOffset(use.lastOffset), cell::count(use.batches),
             known(cell::count(use.records)), arg::fileSize(use.bytes), cell::knownTime(use.lastTime), transactionalId,
             cell::age(use.lastTime, now), known(cell::ratio(use.records, use.batches)),
             known(cell::count(use.mostRecords)), styleText(use)},
            SheetPlace{use.firstOffset}};
}

} // namespace

Sheet producersAnswer(const ProducerTable& producers, TimestampMs now, std::uint64_t limit,
                      const std::function<SheetCell(std::int64_t)>& transactionalIdOf)
{
    SheetTable table{"producers",
                     TR("Producers"),
                     {TR("Producer"), TR("Epoch"), TR("Type"), TR("First offset"), TR("Last offset"), TR("Batches"),
                      TR("Records"), TR("Size"), TR("Largest timestamp"), TR("Transactional ID"), TR("Age"),
                      TR("Per batch"), TR("Max"), TR("Style")}};
    const auto listed =
        std::span(producers.producers).first(std::min<std::uint64_t>(limit, producers.producers.size()));
    table.omitted = producers.producers.size() - listed.size();
    for (const ProducerUse& use : listed) {
        table.rows.push_back(producerUseRow(use, now, transactionalIdOf));
    }

    // `full` means that the table has reached its limit of IDs, so `ids` is only a lower bound.
    Sheet sheet{.answer = {cell::counted(
                    producers.full ? Sentence{TR_N("The log contains batches from more than %n producer IDs.")}
                                   : Sentence{TR_N("The log contains batches from %n producer IDs."),
                                              "The log contains batches from %n producer ID."},
                    producers.ids)}};
    sheet.tables.push_back(std::move(table));
    addNewIds(sheet, producers);
    return sheet;
}

} // namespace core
