#pragma once
// The words of a LossTable, for all who show one.

#include "core/base/minute_text.h"
#include "core/diagnosis/answer/loss_table.h"

namespace core {

enum class LossColumn : std::uint8_t { Partition, Happened, Lost, AtRisk, Written, UnreadBy, Outcome };

Text titleOfColumn(LossColumn column);
/// Times are in UTC.
Text lossCell(const LossRow& row, LossColumn column);
/// The same cell for times in another zone.
Text timeSpanCell(const std::optional<DateAndMinute>& from, const std::optional<DateAndMinute>& to);
constexpr bool holdsCounts(LossColumn column)
{
    return column == LossColumn::Lost || column == LossColumn::AtRisk;
}
/// Those in which some row says anything. Lost is always among them, since an empty one is news.
std::vector<LossColumn> filledColumns(std::span<const LossRow> rows);

/// Beyond this, the other rows are folded into one.
inline constexpr std::size_t kMostLossRows = 10;
/// "12 more", with their sums.
LossRow foldedRow(std::span<const LossRow> rows);
/// For a page or a terminal, which name the other problems in sentences: the rows with records, folded, and the total.
std::vector<LossRow> printedRows(const LossTable& table, std::size_t most = kMostLossRows);

/// "27 of the lost records can still be exported." Empty if none can.
Text exportableSentence(const LossRow& total);

/// Whether the records are out of danger after the steps.
bool isGoodOutcome(RowOutcome outcome);
/// For JSON. Empty if it is unknown.
std::string_view rowOutcomeName(RowOutcome outcome);

} // namespace core
