#include "core/diagnosis/answer/loss_cells.h"

#include <algorithm>
#include <array>

#include "core/base/shown_zone.h"

namespace core {

namespace {

struct RowOutcomeWords {
    RowOutcome outcome;
    const char* name;
    const char* title;
};

constexpr auto kRowOutcomeWords = std::to_array<RowOutcomeWords>({
    {RowOutcome::Unknown, "", ""},
    {RowOutcome::Lost, "lost", TR("Lost")},
    {RowOutcome::ProbablyLost, "probably-lost", TR("Probably lost")},
    {RowOutcome::LostButRestSaved, "lost", TR("Lost; the rest is saved")},
    {RowOutcome::LostAndRestAtRisk, "lost", TR("Lost; the rest is still at risk")},
    {RowOutcome::Unreadable, "unreadable", TR("Unreadable on this disk")},
    {RowOutcome::Rescued, "rescued", TR("Probably rescued")},
    {RowOutcome::Discarded, "discarded", TR("Discarded")},
    {RowOutcome::StillAtRisk, "still-at-risk", TR("Still at risk")},
    {RowOutcome::Saved, "saved", TR("Saved")},
    {RowOutcome::Restored, "restored", TR("Restored")},
    {RowOutcome::Rebuilt, "rebuilt", TR("Rebuilt")},
});

const RowOutcomeWords& wordsOfOutcome(RowOutcome outcome)
{
    return *std::ranges::find(kRowOutcomeWords, outcome, &RowOutcomeWords::outcome);
}

Text recordCountCell(const RecordCount& records)
{
    const TextArg certain = arg::count(records.certain());
    const TextArg possible = arg::count(records.possible());
    if (records.count() == 0) {
        return records.isOpen() ? sentence(TR("unknown")) : Text();
    }
    if (records.isExact()) {
        return sentence("%1", {certain});
    }
    if (records.certain() == 0) {
        return sentence(records.isOpen() ? TR("about %1") : TR("up to %1"), {possible});
    }
    if (records.possible() == 0) {
        return sentence(TR("at least %1"), {certain});
    }
    return sentence(records.isOpen() ? TR("at least %1, and possibly %2 more") : TR("at least %1, and up to %2 more"),
                    {certain, possible});
}

Text unreadByCell(const LossRow& row)
{
    constexpr std::size_t kMostNamed = 2;
    Text names;
    for (const std::string& group : std::span(row.unreadBy).first(std::min(row.unreadBy.size(), kMostNamed))) {
        names = names.empty() ? sentence("%1", {arg::name(group)}) : sentence(TR("%1, %2"), {names, arg::name(group)});
    }
    const std::int64_t others = std::ssize(row.unreadBy) - static_cast<std::int64_t>(kMostNamed);
    return others > 0 ? sentence("%1 +%2", {names, arg::count(others)}) : names;
}

} // namespace

Text titleOfColumn(LossColumn column)
{
    switch (column) {
    case LossColumn::Partition:
        return sentence(TR("Partition"));
    case LossColumn::Happened:
        return sentence(TR("What happened"));
    case LossColumn::Lost:
        return sentence(TR("Lost"));
    case LossColumn::AtRisk:
        return sentence(TR("At risk"));
    case LossColumn::Written:
        return sentence(TR("Written (%1)"), {arg::timePart(TimePart::ZoneName)});
    case LossColumn::UnreadBy:
        return sentence(TR("Not yet read by"));
    case LossColumn::Outcome:
        break;
    }
    return sentence(TR("After the steps"));
}

Text lossCell(const LossRow& row, LossColumn column)
{
    switch (column) {
    case LossColumn::Partition:
        return row.place;
    case LossColumn::Happened:
        return row.happened;
    case LossColumn::Lost:
        return recordCountCell(row.lost);
    case LossColumn::AtRisk:
        return recordCountCell(row.atRisk);
    case LossColumn::Written:
        return timeSpanCell(dateAndMinuteOf(row.firstWritten, Rounding::Down),
                            dateAndMinuteOf(row.lastWritten, Rounding::Up));
    case LossColumn::UnreadBy:
        return unreadByCell(row);
    case LossColumn::Outcome:
        break;
    }
    return sentence(wordsOfOutcome(row.outcome).title);
}

Text timeSpanCell(const std::optional<DateAndMinute>& from, const std::optional<DateAndMinute>& to)
{
    if (from && to && to->isOnDayOf(*from)) {
        return sentence("%1 %2 – %3", {from->date, from->minute, to->minuteAfter(*from)});
    }
    if (from && to) {
        return sentence("%1 %2 – %3 %4", {from->date, from->minute, to->date, to->minute});
    }
    if (from) {
        return sentence(TR("after %1 %2"), {from->date, from->minute});
    }
    return to ? sentence(TR("before %1 %2"), {to->date, to->minute}) : Text();
}

std::vector<LossColumn> filledColumns(std::span<const LossRow> rows)
{
    std::vector<LossColumn> columns{LossColumn::Partition, LossColumn::Happened, LossColumn::Lost};
    for (const LossColumn column :
         {LossColumn::AtRisk, LossColumn::Written, LossColumn::UnreadBy, LossColumn::Outcome}) {
        if (std::ranges::any_of(rows, [column](const LossRow& row) { return !lossCell(row, column).empty(); })) {
            columns.push_back(column);
        }
    }
    return columns;
}

LossRow foldedRow(std::span<const LossRow> rows)
{
    LossRow folded{.place = sentence(TR("%1 more"), {arg::count(std::ssize(rows))})};
    for (const LossRow& row : rows) {
        folded.add(row);
    }
    return folded;
}

std::vector<LossRow> printedRows(const LossTable& table, std::size_t most)
{
    std::vector<LossRow> rows;
    std::ranges::copy_if(table.rows, std::back_inserter(rows), &LossRow::hasRecords);
    if (rows.size() > most && rows.size() - most > 1) {
        rows[most] = foldedRow(std::span(rows).subspan(most));
        rows.resize(most + 1);
    }
    rows.push_back(table.total);
    return rows;
}

Text exportableSentence(const LossRow& total)
{
    if (total.exportable == 0) {
        return {};
    }
    return sentence(TR("%1 of the lost records can still be exported."), {arg::count(total.exportable)});
}

bool isGoodOutcome(RowOutcome outcome)
{
    return outcome == RowOutcome::Saved || outcome == RowOutcome::Restored || outcome == RowOutcome::Rebuilt;
}

std::string_view rowOutcomeName(RowOutcome outcome)
{
    return wordsOfOutcome(outcome).name;
}

} // namespace core
