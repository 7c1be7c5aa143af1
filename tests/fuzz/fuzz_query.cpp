// Filters against records, and the readers that guess a value's format. Input: a filter, a line feed, a value.

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/records/query/find_query.h"
#include "core/records/query/inspect.h"
#include "core/records/query/match_finder.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const core::Bytes input = fuzz::bytesOf(data, size);
    const std::string_view text = core::textOf(input).substr(0, core::textOf(input).find('\n'));
    const core::Bytes value = input.subspan(std::min(size, text.size() + 1));
    const core::Record record{.key = value, .value = value, .headers = {{value, value}}};
    std::vector<std::byte> log(core::kMinBatchBytesV2 + value.size());
    std::ranges::copy(value, log.begin() + core::kMinBatchBytesV2);
    const core::BatchRow batch{{.size = log.size(), .count = 1}};

    const core::ParsedBatchFilter parsed = core::parseSearch(text);
    fuzz::require(parsed.meant.empty() || !core::parseSearch(parsed.meant).fault, "a suggested filter is valid");
    for (const core::FilterGuess& guess : parsed.guesses) {
        const std::string meant = core::refusalOf(guess, text, core::ShownZone()).meant;
        const bool isChecked = guess.kind != core::FilterGuess::Kind::OneSense; // that only has another name
        fuzz::require(!isChecked || meant.empty() || !core::parseSearch(meant).fault, "a suggested filter is valid");
    }

    const core::BatchFilter& filter = parsed.filter;
    fuzz::require(!filter.matches(batch, record) || filter.mayMatch(log, batch), "no batch with a match is skipped");
    const core::MatchFinder finder(filter);
    for (const core::MatchedRange& match : finder.findText(core::RecordField::Part::Value, core::textOf(value))) {
        fuzz::require(match.from <= match.to && match.to <= value.size(), "a match is inside the value");
    }
    const auto literal = core::parseBatchFilter("key = " + core::filterLiteral(core::textOf(value)));
    fuzz::require(!literal.fault && literal.filter.matches(batch, record), "a key matches its own literal");

    fuzz::require(core::isUtf8(core::formatValue(value).body), "a formatted value is UTF-8");
    core::formatProtobuf(value);
    core::interpretBytes(value, text.size());
    return 0;
}
