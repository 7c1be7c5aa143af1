#pragma once
// What people type to search. Each mode is shorthand for a filter (batch_filter.h).

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/records/query/batch_filter.h"

namespace core {

struct FindQuery {
    enum class Mode : std::uint8_t { Substring, Regex, Hex, Key, Header, Filter };
    Mode mode = Mode::Substring;
    std::string text = {};
};

/// Recognises "text" in quotes and the prefixes re:, x:, key:, header:, pid: and filter:.
std::optional<FindQuery> parseFindQuery(std::string_view typed);
ParsedBatchFilter compileQuery(const FindQuery& query, const ShownZone& zone = {});
/// Such a query, a time as rows show it, a filter, one `name: content`, or else plain words without an operator, which
/// are searched for as text. `zone` is that of such times. A fault ends with the filter to type instead. The result is
/// only right if its guesses are, which checkSearch() finds out.
ParsedBatchFilter parseSearch(std::string_view typed, const ShownZone& zone = {});
/// What `search` means in the syntax of other tools, given that the records have refuted its literal reading.
std::optional<ParsedBatchFilter> parseAsTranslated(std::string_view search, const ShownZone& zone);
/// The fault of a search whose guess the records have refuted, with the filter that was probably meant.
ParsedBatchFilter refusalOf(const FilterGuess& guess, std::string_view search, const ShownZone& zone);
/// Whether `parsed` assumes the same name or value.
bool makesGuess(const ParsedBatchFilter& parsed, const FilterGuess& guess);
/// As parseSearch(), where the bytes of the log are on view: x: also finds those of batch headers, framing and
/// compressed data.
ParsedBatchFilter parseSearchOfLog(std::string_view typed, const ShownZone& zone);
/// As parseSearch(), for --filter. There, whatever begins with a quote is an expression, and a bare time is text.
ParsedBatchFilter parseFilterOption(std::string_view typed);
/// The search as an expression that "and" can follow without changing its meaning. Empty if it has a fault.
std::string searchAsOperandOfAnd(std::string_view typed);
/// Text as a value in a filter.
std::string quotedLiteral(std::string_view text);
/// Arbitrary bytes as a value in a filter: quoted text, or x:00ff.
std::string filterLiteral(std::string_view bytes);

} // namespace core
