#include <algorithm>

#include "core/report/sheets/answers.h"
#include "core/report/tables/producer_rows.h"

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
        parts.push_back(sentence(CORE_TEXT("core", "headers")));
    }
    if (use.markers > 0) {
        parts.push_back(cell::counted({CORE_TEXT_N("core", "%n markers"), "%n marker"}, use.markers));
    }
    return cell::list(parts);
}

void addNewIds(Sheet& sheet, const ProducerTable& producers)
{
    constexpr std::size_t kBusiestDays = 10;
    std::vector<std::pair<std::int64_t, std::uint64_t>> days(producers.newByDay.begin(), producers.newByDay.end());
    std::ranges::stable_sort(days, std::greater<>(), &std::pair<std::int64_t, std::uint64_t>::second);
    std::vector<Text> parts;
    for (const auto& [day, ids] : std::span(days).first(std::min(days.size(), kBusiestDays))) {
        parts.push_back(sentence(CORE_TEXT("core", "%1 (%2)"), {arg::name(dayName(day)), cell::count(ids)}));
    }
    if (!parts.empty()) {
        sheet.facts.push_back(cell::fact(days.size() > kBusiestDays ? CORE_TEXT("core", "New IDs on the busiest days")
                                                                    : CORE_TEXT("core", "New IDs by day"),
                                         cell::list(parts)));
    }
}

} // namespace

Sheet producersAnswer(const ProducerTable& producers, TimestampMs now, std::uint64_t limit,
                      const std::function<SheetCell(std::int64_t)>& transactionalIdOf)
{
    SheetTable table{"producers",
                     CORE_TEXT("core", "Producers"),
                     {CORE_TEXT("core", "Producer"), CORE_TEXT("core", "Epoch"), CORE_TEXT("core", "Type"),
                      CORE_TEXT("core", "First offset"), CORE_TEXT("core", "Last offset"), CORE_TEXT("core", "Batches"),
                      CORE_TEXT("core", "Records"), CORE_TEXT("core", "Size"), CORE_TEXT("core", "Largest timestamp"),
                      CORE_TEXT("core", "Transactional ID"), CORE_TEXT("core", "Age"), CORE_TEXT("core", "Per batch"),
                      CORE_TEXT("core", "Max"), CORE_TEXT("core", "Style")}};
    const auto listed =
        std::span(producers.producers).first(std::min<std::uint64_t>(limit, producers.producers.size()));
    table.omitted = producers.producers.size() - listed.size();
    for (const ProducerUse& use : listed) {
        const bool transactional = use.transactional || (use.markers > 0 && use.producerId >= 0);
        const auto known = [&use](const SheetCell& value) { return use.recordsKnown ? value : SheetCell(); };
        table.rows.push_back(
            {{cell::knownNumber(use.producerId), cell::knownNumber(use.lastEpoch),
              sentence(transactional    ? CORE_TEXT("core", "transactional")
                       : use.idempotent ? CORE_TEXT("core", "idempotent")
                                        : CORE_TEXT("core", "not idempotent")),
              cell::knownOffset(use.firstOffset), cell::knownOffset(use.lastOffset), cell::count(use.batches),
              known(cell::count(use.records)), arg::fileSize(use.bytes), cell::knownTime(use.lastTime),
              transactional && transactionalIdOf ? transactionalIdOf(use.producerId) : SheetCell(),
              cell::age(use.lastTime, now), known(cell::ratio(use.records, use.batches)),
              known(cell::count(use.mostRecords)), styleText(use)},
             SheetPlace{use.firstOffset}});
    }
    Sheet sheet{.answer = {cell::counted(
                    producers.full ? Sentence{CORE_TEXT_N("core", "The log has batches of more than %n producer IDs.")}
                                   : Sentence{CORE_TEXT_N("core", "The log has batches of %n producer IDs."),
                                              "The log has batches of %n producer ID."},
                    producers.ids)}};
    sheet.tables.push_back(std::move(table));
    addNewIds(sheet, producers);
    return sheet;
}

} // namespace core
