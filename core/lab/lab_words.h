#pragma once
// The syntax of a lab command: words with shell-like quotes, options and values. Mistakes are thrown as Error.

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/base/result.h"
#include "core/base/text.h"

namespace core {

inline constexpr std::int64_t kMaxLabTimeMs = 253'402'300'799'999; // the end of year 9999

struct LabWord {
    std::string text = {};
    std::string syntax = {};   // `text` with quoted characters blanked, so that they are never separators
    bool startsQuoted = false; // tells the empty key of ""=1 from the null key of =1
};

/// The words of one line. Each function removes the words that it takes.
class LabWords {
public:
    explicit LabWords(std::string_view line);

    bool empty() const { return words_.empty(); }
    /// Requires !empty().
    const LabWord& peek() const { return words_.front(); }
    /// `what` names the word in the message if it is missing.
    LabWord next(const char* what);
    std::int64_t number(const char* what, std::int64_t least, std::int64_t most);
    /// Takes "--name VALUE" or "--name=VALUE" from anywhere in the line.
    std::optional<std::string> option(const std::string& name);
    bool flag(const std::string& name);

private:
    std::deque<LabWord> words_;
};

[[noreturn]] void labMistake(const char* english, TextArgs args = {});
/// `expected` is syntax, such as KEY=VALUE, and is not translated.
[[noreturn]] void labExpected(const std::string& expected, const std::string& found);
/// Throws Errc::Refused if `value` exceeds `limit`. `english` has the limit as %1.
void checkLabLimit(std::uint64_t value, std::uint64_t limit, const char* english);
/// A user's text as an argument of a message: escaped, and shortened if long.
TextArg labQuote(std::string_view text);

std::int64_t labNumber(const std::string& text, std::int64_t least, std::int64_t most);
TimestampMs labTime(const std::string& text);
/// "500ms", "1.5h" or a sum such as "1h30m".
std::int64_t labDurationMs(const std::string& text);
/// The index of `text` among `choices`, which are separated by '|'.
std::size_t labChoice(const std::string& text, std::string_view choices);

/// pastedBytes() as plain hex, which is the argument of `paste`.
std::string pastedHexDigits(std::string_view text);

} // namespace core
