#include "core/report/listings/count_rows.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/report/text/csv.h"
#include "core/report/text/ordered_text.h"

namespace core {

namespace {

constexpr std::array kColumnsOfValueCounts = {Column{"records", TR("RECORDS")}, Column{"atMost", ""},
                                              Column{"", TR("SHARE")}, Column{"value", TR("VALUE"), Align::Left},
                                              Column{"valueIsCut", ""}};
constexpr std::array kColumnsOfTimeCounts = {Column{"time", TR("TIME"), Align::Left}, Column{"records", TR("RECORDS")},
                                             Column{"bytes", TR("BYTES")}};

// Records that are dated far from each other must not add millions of rows.
constexpr std::int64_t kMostEmptyIntervalsInARow = 1000;
constexpr std::int64_t kMostEmptyIntervals = 100'000;

class CountRowWriter {
public:
    CountRowWriter(RowFormat format, const CountLook& look, const std::function<bool(std::string_view)>& write)
        : format_(std::move(format))
        , look_(look)
        , write_(write)
        , row_(format_.newRow())
        , left_(look.mostRows)
    {
    }

    void writeValues(const RecordCounts& counts, const CountedField& field)
    {
        const std::int64_t total = counts.totals.records;
        const bool isApproximate = counts.byValue.mostOfLeftOut > 0;
        format_.fit("RECORDS", std::to_string(total).size() + (isApproximate ? 3 : 0));
        format_.fit("SHARE", std::string_view("100.0 %").size());
        beginTable(isApproximate ? "records,atMost,value" : "records,value");

        // The records without a value have their turn like any value.
        std::int64_t without = counts.totals.withoutValue;
        const auto addRowWithoutValue = [&] {
            addValueRow({.records = std::exchange(without, 0)}, nullptr, total, isApproximate);
        };
        for (const ValueCount& value : counts.byValue.values) {
            if (without > value.records) {
                addRowWithoutValue();
            }
            addValueRow(value, &field, total, isApproximate);
        }
        if (without > 0) {
            addRowWithoutValue();
        }
        write_(text_);
    }

    /// Returns whether it has left out empty intervals.
    bool writeTimes(const RecordCounts& counts, const TimeGrid& grid)
    {
        format_.fit("TIME", englishTime(0).size());
        format_.fit("RECORDS", std::to_string(counts.totals.records).size());
        const auto largest = std::ranges::max_element(counts.byTime, {}, &TimeCell::bytes);
        format_.fit("BYTES", largest != counts.byTime.end() ? std::to_string(largest->bytes).size() : 0);
        beginTable("timestamp,time,records,bytes");

        std::optional<std::int64_t> next;
        std::int64_t emptyRows = 0;
        bool hasLeftOut = false;
        for (const TimeCell& cell : counts.byTime) {
            const std::int64_t start = grid.startOf(cell.first);
            const std::int64_t emptyOnes = (start - next.value_or(start)) / grid.widthMs;
            if (emptyOnes <= std::min(kMostEmptyIntervalsInARow, kMostEmptyIntervals - emptyRows)) {
                emptyRows += emptyOnes;
                for (std::int64_t before = emptyOnes; before > 0; --before) {
                    addTimeRow(start - before * grid.widthMs, {.records = 0});
                }
            } else if (left_ > 0) {
                hasLeftOut = true;
            }
            addTimeRow(start, cell);
            next = start + grid.widthMs;
        }
        write_(text_);
        return hasLeftOut;
    }

private:
    void beginTable(std::string_view csvHeading)
    {
        if (look_.isCsv) {
            text_.append(csvHeading).append("\r\n");
        } else {
            format_.appendHeading(text_);
        }
    }

    /// `field` is null for the records without a value.
    void addValueRow(const ValueCount& value, const CountedField* field, std::int64_t total, bool isApproximate)
    {
        if (left_ == 0) {
            return;
        }
        // The hash of its start would not tell a long value from another.
        const bool isHidden = field != nullptr && field->isContent() && look_.payload == PayloadForm::Hidden;
        const std::string text = value.isCut && isHidden ? std::to_string(value.hash) : value.text;
        const std::optional<Bytes> bytes =
            field != nullptr ? std::optional(std::as_bytes(std::span(text))) : std::nullopt;
        const PayloadForm form = field != nullptr && field->isContent() ? look_.payload : PayloadForm::Text;
        const char* const rest = value.isCut && !isHidden ? "..." : "";

        if (look_.isCsv) {
            text_ += std::to_string(value.records) + ',';
            text_ += isApproximate ? std::to_string(value.records + value.uncounted) + ',' : "";
            std::string cell;
            appendPayloadText(cell, bytes, form);
            text_ += bytes ? csvText(cell + rest) : "";
            endRow();
            return;
        }

        row_.clear();
        row_.number(value.records);
        if (value.uncounted > 0 && row_.forPeople()) {
            row_.shown(">= " + std::to_string(value.records));
        }
        isApproximate ? row_.number(value.records + value.uncounted) : row_.absent();
        row_.text(fmt::format("{:.1f} %", 100.0 * static_cast<double>(value.records) / static_cast<double>(total)));
        if (!row_.forPeople()) {
            appendPayloadJson(row_.value(), bytes, form);
        } else if (bytes && !bytes->empty()) {
            std::string& cell = row_.value();
            appendPayloadText(cell, bytes, form);
            cell += rest;
        } else {
            row_.text(row_.say(bytes ? TR("(empty)") : TR("(none)"))).tone(Tone::Dim);
        }
        value.isCut ? row_.boolean(true) : row_.absent();
        endRow();
    }

    void addTimeRow(std::int64_t start, const TimeCell& cell)
    {
        if (left_ == 0) {
            return;
        }
        if (look_.isCsv) {
            text_ += fmt::format("{},{},{},{}", start, englishTime(start), cell.records, cell.bytes);
        } else {
            row_.clear();
            row_.time(start).number(cell.records).number(cell.bytes);
        }
        endRow();
    }

    void endRow()
    {
        if (look_.isCsv) {
            text_ += "\r\n";
        } else {
            format_.append(text_, row_);
        }
        --left_;
        if (text_.size() >= kTextPieceBytes) {
            left_ = write_(text_) ? left_ : 0;
            text_.clear();
        }
    }

    RowFormat format_;
    const CountLook& look_;
    const std::function<bool(std::string_view)>& write_;
    Row row_;
    std::uint64_t left_;
    std::string text_;
};

} // namespace

std::span<const Column> countColumns(const CountedBy& by)
{
    return std::holds_alternative<TimeGrid>(by) ? std::span<const Column>(kColumnsOfTimeCounts) : kColumnsOfValueCounts;
}

Text writeCountRows(const RecordCounts& counts, const CountedBy& by, RowFormat format, const CountLook& look,
                    const std::function<bool(std::string_view)>& write)
{
    CountRowWriter writer(std::move(format), look, write);
    if (const CountedField* const field = std::get_if<CountedField>(&by)) {
        writer.writeValues(counts, *field);
        return {};
    }
    const bool hasLeftOut = writer.writeTimes(counts, std::get<TimeGrid>(by));
    return hasLeftOut ? sentence(TR("Long runs of intervals without records are not listed.")) : Text();
}

} // namespace core
