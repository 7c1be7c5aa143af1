#include "core/report/command_output/loss_lines.h"

#include <algorithm>
#include <numeric>

#include "core/base/escape.h"
#include "core/diagnosis/answer/loss_cells.h"
#include "core/report/text/json_writer.h"
#include "core/report/text/row.h"

namespace core {

namespace {

constexpr std::size_t kLossColumnGap = 2;

struct PrintedColumn {
    LossColumn column = LossColumn::Partition;
    std::vector<std::string> cells = {}; // beginning with the title
    std::size_t width = 0;
};

PrintedColumn printedColumnOf(LossColumn column, std::span<const LossRow> rows, const Translate& say)
{
    PrintedColumn printed{column, {say(titleOfColumn(column))}};
    for (const LossRow& row : rows) {
        const Text cell = lossCell(row, column);
        printed.cells.push_back(cell.empty() ? "" : say(cell));
    }
    for (const std::string& cell : printed.cells) {
        printed.width = std::max(printed.width, shownWidth(cell));
    }
    return printed;
}

void leaveOutWhatDoesNotFit(std::vector<PrintedColumn>& columns, std::size_t width)
{
    const auto withColumn = [](std::size_t sum, const PrintedColumn& each) {
        return sum + each.width + kLossColumnGap;
    };
    for (const LossColumn spare :
         {LossColumn::Written, LossColumn::UnreadBy, LossColumn::Outcome, LossColumn::Happened}) {
        if (std::accumulate(columns.begin(), columns.end(), std::size_t{0}, withColumn) > width + kLossColumnGap) {
            std::erase_if(columns, [spare](const PrintedColumn& each) { return each.column == spare; });
        }
    }
}

void writeRecordCount(JsonWriter& json, const RecordCount& records)
{
    json.beginObject();
    json.member("certain", records.certain());
    json.member("possible", records.possible());
    json.member("open", records.isOpen());
    json.endObject();
}

void writeCountsOfRow(JsonWriter& json, const LossRow& row)
{
    writeRecordCount(json.key("lost"), row.lost);
    writeRecordCount(json.key("atRisk"), row.atRisk);
    json.member("exportable", row.exportable);
}

void writeLossRow(JsonWriter& json, const LossRow& row)
{
    const auto millisecondsOf = [](std::optional<TimestampMs> time) {
        return time ? std::optional(time->value) : std::nullopt;
    };
    const std::string_view after = rowOutcomeName(row.outcome);

    json.beginObject();
    json.member("partition", escapeName(row.partition));
    json.member("incident", static_cast<std::uint64_t>(row.incident));
    json.member("happened", english(row.happened));
    writeCountsOfRow(json, row);
    json.member("firstWritten", millisecondsOf(row.firstWritten));
    json.member("lastWritten", millisecondsOf(row.lastWritten));
    json.key("unreadBy").beginArray();
    for (const std::string& group : row.unreadBy) {
        json.value(group);
    }
    json.endArray();
    json.member("after", after.empty() ? std::nullopt : std::optional(after));
    json.endObject();
}

} // namespace

std::vector<std::string> lossLines(const LossTable& table, std::size_t mostRows, std::size_t width,
                                   const Translate& say)
{
    const std::vector<LossRow> rows = printedRows(table, mostRows);
    std::vector<PrintedColumn> columns;
    for (const LossColumn column : filledColumns(rows)) {
        columns.push_back(printedColumnOf(column, rows, say));
    }
    if (width > 0) {
        leaveOutWhatDoesNotFit(columns, width);
    }

    std::vector<std::string> lines(rows.size() + 1);
    for (std::size_t number = 0; number < lines.size(); ++number) {
        std::string& line = lines[number];
        for (const PrintedColumn& each : columns) {
            const std::string& cell = each.cells[number];
            const std::string padding(each.width - shownWidth(cell), ' ');
            line += holdsCounts(each.column) ? padding + cell : cell + padding;
            line.append(kLossColumnGap, ' ');
        }
        line.erase(line.find_last_not_of(' ') + 1);
    }
    return lines;
}

void writeLossTable(JsonWriter& json, const LossTable& table)
{
    json.beginObject();
    json.key("rows").beginArray();
    for (const LossRow& row : table.rows) {
        if (row.hasRecords()) {
            writeLossRow(json, row);
        }
    }
    json.endArray();
    writeCountsOfRow(json, table.total);
    json.endObject();
}

} // namespace core
