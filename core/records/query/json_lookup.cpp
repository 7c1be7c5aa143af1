// The fast path for a search such as `customer.tier = gold` in records that hold JSON. lookUpInJson() parses the value,
// and JsonFieldWalk follows the path through it, from the root or from any depth. Each field that it reaches is tested
// by the FieldCondition, which compares text.
//
// simdjson keeps the value of a number and not its spelling, so judge() cannot always tell. One accepted field still
// decides. Otherwise such a doubt leaves the answer to the caller's slower decoder.

#include "core/records/query/json_lookup.h"

#include <algorithm>
#include <simdjson.h>

#include "core/records/query/ascii_search.h"

namespace core {

namespace {

// Each thread keeps a parser, which takes about 15 times the size of its largest value.
constexpr std::size_t kLargestParsedJson = std::size_t{256} << 10;
// Well below kDeepestValue, so that only the schema decoder judges what is nested too deeply.
constexpr std::size_t kDeepestParsedJson = 100;

using JsonElement = simdjson::dom::element;
using JsonType = simdjson::dom::element_type;

class PaddedJsonParser {
public:
    /// The result is valid until the next call.
    simdjson::simdjson_result<JsonElement> parse(std::string_view json)
    {
        // simdjson reads past the end of its input, and a value can end where its mapped file does.
        if (padded_.size() < json.size() + simdjson::SIMDJSON_PADDING) {
            const std::size_t capacity = std::min(2 * json.size(), kLargestParsedJson);
            if (const simdjson::error_code error = parser_.allocate(capacity, kDeepestParsedJson)) {
                return simdjson::error_code(error);
            }
            padded_.resize(capacity + simdjson::SIMDJSON_PADDING);
        }
        json.copy(padded_.data(), json.size());
        return parser_.parse(padded_.data(), json.size(), /*realloc_if_needed=*/false);
    }

private:
    simdjson::dom::parser parser_;
    std::vector<char> padded_;
};

/// Visits every member of the wanted name, because JSON may repeat a name.
class JsonFieldWalk {
public:
    using Path = std::span<const std::string>;

    JsonFieldWalk(std::string_view json, const FieldCondition& condition)
        : json_(json)
        , condition_(condition)
    {
    }

    /// A field that was passed over may meet the condition after all.
    bool isInDoubt() const { return inDoubt_; }

    bool findFrom(JsonElement value, Path path)
    {
        if (path.empty() && accepts(value)) {
            return true;
        }

        // A step can name an element by its index. Otherwise an array stands for each of its elements, and uses up no
        // step.
        if (simdjson::dom::array array; value.get(array) == simdjson::SUCCESS) {
            std::size_t index = 0;
            for (const JsonElement element : array) {
                const bool named = !path.empty() && path[0] == std::to_string(index++);
                if (findFrom(element, path.subspan(named ? 1 : 0))) {
                    return true;
                }
            }
        } else if (simdjson::dom::object object; !path.empty() && value.get(object) == simdjson::SUCCESS) {
            for (const simdjson::dom::key_value_pair member : object) {
                if (member.key == path[0] && findFrom(member.value, path.subspan(1))) {
                    return true;
                }
            }
        }
        return false;
    }

    bool findAtAnyDepth(JsonElement value, Path path)
    {
        if (simdjson::dom::array array; value.get(array) == simdjson::SUCCESS) {
            for (const JsonElement element : array) {
                if (findAtAnyDepth(element, path)) {
                    return true;
                }
            }
        } else if (simdjson::dom::object object; value.get(object) == simdjson::SUCCESS) {
            for (const simdjson::dom::key_value_pair member : object) {
                if ((member.key == path[0] && findFrom(member.value, path.subspan(1))) ||
                    findAtAnyDepth(member.value, path)) {
                    return true;
                }
            }
        }
        return false;
    }

private:
    bool accepts(JsonElement value)
    {
        const std::optional<bool> accepted = judge(value);
        inDoubt_ = inDoubt_ || !accepted.has_value();
        return accepted.value_or(false);
    }

    std::optional<bool> judge(JsonElement value) const
    {
        switch (value.type()) {
        case JsonType::STRING:
            return condition_.accepts(value.get_string().value_unsafe());
        case JsonType::INT64:
            return judgeInteger(value.get_int64().value_unsafe());
        case JsonType::UINT64:
            return condition_.accepts(std::to_string(value.get_uint64().value_unsafe()));
        case JsonType::DOUBLE:
            return condition_.acceptsRounded(value.get_double().value_unsafe());
        case JsonType::BOOL:
            return condition_.accepts(value.get_bool().value_unsafe() ? "true" : "false");
        case JsonType::NULL_VALUE:
            return condition_.accepts("null");
        default:
            // An array or an object, which the condition would compare as JSON text.
            return condition_.mayAcceptContainers() ? std::nullopt : std::optional(false);
        }
    }

    /// Zero is the only integer with two spellings.
    std::optional<bool> judgeInteger(std::int64_t number) const
    {
        const bool accepted = condition_.accepts(std::to_string(number));
        if (number == 0 && accepted != condition_.accepts("-0") && json_.find("-0") != std::string_view::npos) {
            return std::nullopt;
        }
        return accepted;
    }

    std::string_view json_;
    const FieldCondition& condition_;
    bool inDoubt_ = false;
};

bool isJsonSpace(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

std::string_view withoutLeadingJsonSpace(std::string_view json)
{
    return {std::ranges::find_if_not(json, isJsonSpace), json.end()};
}

/// The content of the string, number or literal with which `json` starts. Nothing for an object or an array.
std::optional<std::string_view> leadingJsonScalar(std::string_view json)
{
    if (json.starts_with('{') || json.starts_with('[')) {
        return std::nullopt;
    }
    if (json.starts_with('"')) {
        return json.substr(1, json.find('"', 1) - 1);
    }
    const auto endsScalar = [](char c) { return c == ',' || c == '}' || c == ']' || isJsonSpace(c); };
    return std::string_view(json.begin(), std::ranges::find_if(json, endsScalar));
}

/// Calls `holds` with the position of each member of this name, and with its content unless that is an object or an
/// array, until it returns true.
template <class Test>
bool anyMemberNamed(std::string_view json, std::string_view quotedName, const Test& holds)
{
    std::string_view left = json;
    for (std::size_t pos = 0; (pos = findLikely(left, quotedName)) != std::string_view::npos;) {
        const bool isThatName = left.substr(pos).starts_with(quotedName);
        const std::string_view rest = isThatName ? withoutLeadingJsonSpace(left.substr(pos + quotedName.size())) : "";
        if (rest.starts_with(':') &&
            holds(json.size() - left.size() + pos, leadingJsonScalar(withoutLeadingJsonSpace(rest.substr(1))))) {
            return true;
        }
        left.remove_prefix(pos + 1);
    }
    return false;
}

/// Whether `start` ends with this name as that of a member, which has no blank before its colon.
bool endsWithMemberName(std::string_view start, std::string_view name)
{
    while (!start.empty() && isJsonSpace(start.back())) {
        start.remove_suffix(1);
    }
    const std::size_t size = name.size() + std::string_view(R"("":)").size();
    return start.size() >= size && start[start.size() - size] == '"' && start.ends_with("\":") &&
           start.substr(start.size() - size + 1, name.size()) == name;
}

/// Whether exactly the objects with these names, from the root, are open at the end of `start`.
bool endsInObjects(std::string_view start, std::span<const std::string> names)
{
    // This search ignores the bit in which a brace and a square bracket differ.
    const auto next = [start](std::string_view brace, std::size_t from) {
        const std::size_t found = findLikely(start.substr(from), brace);
        return found != std::string_view::npos ? from + found : start.size();
    };

    std::size_t depth = 0;
    std::size_t rightDepth = 0; // down to which the open objects are the wanted ones
    std::ptrdiff_t quotes = 0;
    std::size_t opening = next("{", 0);
    std::size_t closing = next("}", 0);
    for (std::size_t passed = 0, at = 0; (at = std::min(opening, closing)) < start.size(); passed = at) {
        quotes += std::ranges::count(start.substr(passed, at - passed), '"');
        const bool isInString = quotes % 2 != 0;
        if (at == closing) {
            closing = next("}", at + 1);
            depth -= !isInString && depth > 0 ? 1 : 0;
            rightDepth = std::min(rightDepth, depth);
            continue;
        }
        opening = next("{", at + 1);
        if (!isInString) {
            const bool isWanted =
                depth == 0 || (depth <= names.size() && endsWithMemberName(start.substr(0, at), names[depth - 1]));
            rightDepth += start[at] == '{' && rightDepth == depth && isWanted ? 1 : 0;
            ++depth;
        }
    }
    return depth == names.size() + 1 && rightDepth == depth;
}

} // namespace

bool mayHaveAcceptedMember(std::string_view json, std::string_view quotedName, const FieldCondition& condition)
{
    return anyMemberNamed(json, quotedName, [&](std::size_t, const std::optional<std::string_view>& content) {
        return !content || condition.accepts(*content);
    });
}

bool findScalarsInJson(std::string_view json, std::span<const std::string> path, std::string_view quotedName,
                       PathStart start, std::vector<std::string_view>& found)
{
    const bool takesAnyPlace = start == PathStart::AnyDepth && path.size() == 1;
    const auto isInDoubt = [&](std::size_t pos, const std::optional<std::string_view>& content) {
        if (!content || !(takesAnyPlace || endsInObjects(json.substr(0, pos), path.first(path.size() - 1)))) {
            return true;
        }
        found.emplace_back(content->data(), content->size());
        return false;
    };
    return !anyMemberNamed(json, quotedName, isInDoubt);
}

std::optional<bool> lookUpInJson(std::string_view json, std::span<const std::string> path, PathStart start,
                                 const FieldCondition& condition)
{
    thread_local PaddedJsonParser parser;
    JsonElement root;
    if (json.empty() || json.size() > kLargestParsedJson || parser.parse(json).get(root) != simdjson::SUCCESS) {
        return std::nullopt;
    }

    JsonFieldWalk walk(json, condition);
    if (start == PathStart::Root ? walk.findFrom(root, path) : walk.findAtAnyDepth(root, path)) {
        return true;
    }
    return walk.isInDoubt() ? std::nullopt : std::optional(false);
}

} // namespace core
