#include "core/cluster/untrusted_json.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/catalogue/stored_wording.h"

namespace core::untrusted {

bool isPresent(const JsonNode& node)
{
    return node.error() == simdjson::SUCCESS;
}

bool isTrue(const JsonNode& node)
{
    return valueOr(node, false);
}

std::vector<JsonNode> elementsOf(const JsonNode& node)
{
    std::vector<JsonNode> elements;
    if (simdjson::dom::array array; node.get(array) == simdjson::SUCCESS) {
        elements.reserve(array.size());
        for (const simdjson::dom::element element : array) {
            elements.emplace_back(simdjson::dom::element(element));
        }
    }
    return elements;
}

std::string textOf(const JsonNode& node, std::size_t maxBytes)
{
    // The cut comes first and may split a character, whose bytes are then escaped. Escaping can exceed `maxBytes`.
    std::string_view rest = valueOr(node, std::string_view()).substr(0, maxBytes);
    const auto isPrintableAscii = [](char c) { return c >= ' ' && c <= '~'; };
    if (std::ranges::all_of(rest, isPrintableAscii)) {
        return std::string(rest);
    }

    // A genuine result has its names escaped already. Escaping its backslashes again would change those names, so only
    // the pieces between them are escaped.
    std::string text;
    for (std::size_t backslash = rest.find('\\'); backslash != std::string_view::npos; backslash = rest.find('\\')) {
        text += escapeName(rest.substr(0, backslash));
        text += '\\';
        rest.remove_prefix(backslash + 1);
    }
    return text + escapeName(rest);
}

Text storedTextOf(const JsonNode& node)
{
    std::string text = withoutQuoteOfFile(textOf(node));
    // A stored sentence is finished English, which is translated if the catalogue has its words. It is an argument and
    // no pattern, so a "%1" in it is safe.
    return text.empty() ? Text() : storedSentence(std::move(text));
}

std::optional<std::int64_t> naturalOf(const JsonNode& node)
{
    const auto number = valueOr<std::int64_t>(node, -1);
    return number < 0 ? std::nullopt : std::optional(number);
}

std::optional<Offset> offsetOf(const JsonNode& node)
{
    const std::optional<std::int64_t> number = naturalOf(node);
    return number ? std::optional(Offset{*number}) : std::nullopt;
}

std::optional<TimestampMs> timestampOf(const JsonNode& node)
{
    const std::optional<std::int64_t> number = naturalOf(node);
    return number ? std::optional(TimestampMs{*number}) : std::nullopt;
}

std::int32_t int32Of(const JsonNode& node)
{
    // No genuine result has a larger number. The limit only keeps the conversion from wrapping around.
    return static_cast<std::int32_t>(std::min<std::int64_t>(naturalOf(node).value_or(-1), INT32_MAX));
}

std::optional<std::int32_t> nodeIdOf(const JsonNode& node)
{
    return naturalOf(node) ? std::optional(int32Of(node)) : std::nullopt;
}

} // namespace core::untrusted
