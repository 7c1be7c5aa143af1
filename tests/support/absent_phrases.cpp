#include "tests/support/absent_phrases.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <fmt/format.h>

#include "core/base/pieces.h"

namespace test {

namespace {

/// Phrases that the product must never contain: the markers of raster images in a PDF, and the formal Chinese "you".
constexpr std::string_view kForbiddenPhrases = "/Image\\n /DCTDecode 您";

/// Adjacent string literals, joined as the compiler joins them. Escapes stay as they are written.
struct StringLiteral {
    std::size_t begin = 0; // of the first quote
    std::size_t end = 0;   // after the last quote
    std::string text = {};
};

/// The position of the quote that closes the one at `opening`, or the end of the line.
std::size_t closingQuoteOf(std::string_view source, std::size_t opening)
{
    std::size_t at = opening + 1;
    while (at < source.size() && source[at] != source[opening] && source[at] != '\n') {
        at += source[at] == '\\' ? 2U : 1U;
    }
    return std::min(at, source.size());
}

std::vector<StringLiteral> stringLiteralsOf(std::string_view source)
{
    std::vector<StringLiteral> literals;
    for (std::size_t at = 0; at < source.size(); ++at) {
        if (source.substr(at, 2) == "//") {
            at = std::min(source.find('\n', at), source.size());
        } else if (source.substr(at, 3) == "'\"'" || source.substr(at, 4) == "'\\\"'") {
            at = closingQuoteOf(source, at);
        } else if (source[at] == '"') {
            const bool continuesLast = !literals.empty() && source.find_first_not_of(" \n", literals.back().end) == at;
            if (!continuesLast) {
                literals.push_back({.begin = at});
            }
            const std::size_t closing = closingQuoteOf(source, at);
            literals.back().text += source.substr(at + 1, closing - at - 1);
            literals.back().end = closing + 1;
            at = closing;
        }
    }
    return literals;
}

/// The text before the last parenthesis that `code` leaves open. It ends with the name of the function being called.
std::string_view beforeOpenCall(std::string_view code)
{
    int depth = 0;
    while (!code.empty()) {
        const char last = code.back();
        code.remove_suffix(1);
        if (last == ')') {
            ++depth;
        } else if (last == '(' && depth-- == 0) {
            break;
        }
    }
    return code;
}

/// Whether a `!` stands before the chain of names and calls, such as `run(a).out.contains`, with which `code` ends.
bool endsWithNegatedCall(std::string_view code)
{
    while (!code.empty()) {
        const char last = code.back();
        code.remove_suffix(1);
        const bool isInName = std::isalnum(static_cast<unsigned char>(last)) != 0 ||
                              std::string_view("_.->:[]").find(last) != std::string_view::npos;
        if (last == ')') {
            code = beforeOpenCall(code);
        } else if (!isInName) {
            return last == '!';
        }
    }
    return false;
}

bool isAssertedAbsent(std::string_view source, const StringLiteral& literal)
{
    std::string_view statement = source.substr(0, literal.begin);
    if (const std::size_t previous = statement.rfind(";\n"); previous != std::string_view::npos) {
        statement.remove_prefix(previous);
    }
    if (statement.find("QVERIFY") == std::string_view::npos) {
        return false;
    }

    const std::string_view callee = beforeOpenCall(statement);
    if (callee.ends_with("find")) {
        return source.substr(std::min(literal.end, source.size())).starts_with(") == std::string::npos");
    }
    constexpr auto kSearches = std::to_array<std::string_view>({"contains", "has", "mentions", "says", "shows"});
    const bool searches = std::ranges::any_of(kSearches, [&](std::string_view name) { return callee.ends_with(name); });
    return searches && endsWithNegatedCall(callee);
}

bool canBeProduced(std::string_view phrase, std::string_view knownText)
{
    return std::ranges::all_of(core::piecesOf(phrase, "0123456789,"), [knownText](std::string_view words) {
        const std::size_t first = words.find_first_not_of(' ');
        if (first == std::string_view::npos) {
            return true;
        }
        const std::size_t last = words.find_last_not_of(' ');
        return knownText.find(words.substr(first, last + 1 - first)) != std::string_view::npos;
    });
}

} // namespace

std::vector<std::string> absenceChecksThatCannotFail(const std::vector<SourceFile>& files, std::string_view resources)
{
    struct AbsenceCheck {
        std::string path;
        std::string phrase;
    };
    std::vector<AbsenceCheck> checks;
    std::string knownText = fmt::format("{}\n{}\n", kForbiddenPhrases, resources);
    for (const SourceFile& file : files) {
        for (const StringLiteral& literal : stringLiteralsOf(file.text)) {
            if (file.path.starts_with("tests/") && isAssertedAbsent(file.text, literal)) {
                checks.push_back({.path = file.path, .phrase = literal.text});
            } else {
                knownText += literal.text + '\n';
            }
        }
    }

    std::vector<std::string> useless;
    for (const AbsenceCheck& check : checks) {
        if (!canBeProduced(check.phrase, knownText)) {
            useless.push_back(
                fmt::format("{} checks that \"{}\" is absent, but no message contains it", check.path, check.phrase));
        }
    }
    return useless;
}

} // namespace test
