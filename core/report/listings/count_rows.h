#pragma once
// The table of `records --count-by`, for people, as JSON and as CSV.

#include "core/records/counts/count_by.h"
#include "core/report/text/payload_text.h"
#include "core/report/text/row.h"

namespace core {

std::span<const Column> countColumns(const CountedBy& by);

struct CountLook {
    PayloadForm payload = PayloadForm::Hidden;
    bool isCsv = false; // in place of the format's own
    std::uint64_t mostRows = UINT64_MAX;
};

/// Gives `write` the heading and the rows, in pieces, until it returns false.
/// Returns a note if it has left out intervals.
Text writeCountRows(const RecordCounts& counts, const CountedBy& by, RowFormat format, const CountLook& look,
                    const std::function<bool(std::string_view)>& write);

} // namespace core
