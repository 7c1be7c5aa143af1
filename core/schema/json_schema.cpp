// JSON, checked against the keywords of JSON Schema that schemas.md lists. Whatever is in doubt passes, because a false
// alarm is worse than a missed one.

#include <algorithm>
#include <map>
#include <re2/re2.h>

#include "core/schema/json_value.h"
#include "core/schema/value_schema.h"

namespace core {

namespace {

constexpr std::size_t kMostSchemaPatterns = 256;
constexpr std::int64_t kPatternMemory = 256 << 10;
constexpr std::int64_t kValidationSteps = 10'000;
constexpr std::int64_t kValidationStepsPerNode = 2'000;

struct JsonSchemaParts {
    std::vector<std::string> names;
    std::vector<JsonDocument> documents;
    std::map<std::string, std::unique_ptr<const RE2>, std::less<>> patterns; // by their JSON
};

/// A keyword that limits a number, a length or a count.
struct JsonBound {
    std::string_view keyword;
    char of;    // the first character of the values that it applies to; '0' for numbers
    int beyond; // the side that violates it
    bool exclusive = false;
};
constexpr auto kJsonBounds = std::to_array<JsonBound>({
    {"minimum", '0', -1},
    {"maximum", '0', 1},
    {"exclusiveMinimum", '0', -1, true},
    {"exclusiveMaximum", '0', 1, true},
    {"minLength", '"', -1},
    {"maxLength", '"', 1},
    {"minItems", '[', -1},
    {"maxItems", '[', 1},
    {"minProperties", '{', -1},
    {"maxProperties", '{', 1},
});

char jsonKindOf(JsonValue value)
{
    const char first = value.json()[0];
    return first == '-' || (first >= '0' && first <= '9') ? '0' : first == 'f' ? 't' : first;
}

bool hasJsonType(JsonValue value, std::string_view type)
{
    constexpr auto kTypes = std::to_array<std::string_view>(
        {R"("null")", R"("boolean")", R"("object")", R"("array")", R"("string")", R"("number")", R"("integer")"});
    const auto index = static_cast<std::size_t>(std::ranges::find(kTypes, type) - kTypes.begin());
    if (index == kTypes.size() || "nt{[\"00"[index] != jsonKindOf(value)) {
        return index == kTypes.size();
    }
    const std::string_view number = value.json();
    return type != kTypes.back() || number.find_first_of("eE") != std::string_view::npos ||
           compareDecimals(number, number.substr(0, number.find('.'))) == 0;
}

bool mayEqual(JsonValue a, JsonValue b)
{
    const bool nested = (a.isObject() && b.isObject()) || (a.isArray() && b.isArray());
    return nested || a.json() == b.json() || compareDecimals(a.json(), b.json()) == 0;
}

class JsonValidator {
public:
    JsonValidator(const JsonSchemaParts& parts, std::size_t nodes)
        : parts_(parts)
        , steps_(kValidationSteps + kValidationStepsPerNode * static_cast<std::int64_t>(nodes))
    {
    }

    void validate(ValueWriter& writer)
    {
        const JsonValue root = parts_.documents.front().root();
        if (!fits({writer.json(), writer.nodes()}, {root, root, 0})) {
            writer.tolerate(at_.node().pos, why_, at_.index());
        }
    }

private:
    struct Rule {
        JsonValue schema;
        JsonValue document;
        int depth;

        Rule below(JsonValue inner) const { return {inner, document, depth + 1}; }
    };

    bool fail(JsonValue value, const char* what, std::string_view word)
    {
        at_ = value;
        why_ = sentence(what, {arg::words(std::string(word))});
        return false;
    }

    bool violates(JsonValue value, std::string_view keyword)
    {
        return fail(value, CORE_TEXT("core", "The value violates the keyword “%1”."), keyword);
    }

    /// Charges for what the caller does with them.
    std::vector<JsonValue> childrenOf(JsonValue value)
    {
        std::vector<JsonValue> children = value.children();
        steps_ -= std::ssize(children) + 1;
        return children;
    }

    JsonValue memberOf(JsonValue value, std::string_view name)
    {
        const std::vector<JsonValue> members = childrenOf(value);
        const auto found = std::ranges::find(members, name, &JsonValue::name);
        return found == members.end() ? JsonValue() : *found;
    }

    bool fits(JsonValue value, const Rule& rule)
    {
        if (rule.schema.json() == "false") {
            return violates(value, rule.schema.isMember() ? rule.schema.name() : "false");
        }
        if (!rule.schema.isObject() || rule.depth > kDeepestValue || steps_ < 0) {
            return true;
        }
        // Up to draft 7 a reference overrides the keywords beside it.
        if (const JsonValue reference = memberOf(rule.schema, "$ref"); reference.isString()) {
            return fits(value, follow(reference.text(), rule));
        }
        return std::ranges::all_of(childrenOf(rule.schema), [&](JsonValue keyword) {
            steps_ -= std::ssize(value.json()) / 64;
            return steps_ < 0 || obeys(value, keyword, rule);
        });
    }

    Rule follow(const std::string& reference, const Rule& from)
    {
        const std::size_t hash = std::min(reference.find('#'), reference.size());
        const std::string file = reference.substr(0, hash);
        steps_ -= std::ssize(parts_.names) + std::ssize(reference);
        JsonValue document = file.empty() ? from.document : JsonValue();
        for (std::size_t i = 0; i < parts_.names.size() && !document; ++i) {
            if (('/' + file).ends_with('/' + parts_.names[i])) {
                document = parts_.documents[i].root();
            }
        }
        JsonValue target = document;
        for (std::size_t at = hash + 1; at < reference.size() && target && steps_ >= 0;) {
            const std::size_t end = std::min(reference.find('/', at + 1), reference.size());
            target = reference[at] == '/' ? memberOf(target, reference.substr(at + 1, end - at - 1)) : JsonValue();
            at = end;
        }
        return {target, document, from.depth + 1};
    }

    bool obeys(JsonValue value, JsonValue keyword, const Rule& rule)
    {
        const std::string_view name = keyword.name();
        const auto fitsPart = [&](JsonValue part) { return fits(value, rule.below(part)); };
        if (name == "allOf") {
            return std::ranges::all_of(childrenOf(keyword), fitsPart);
        }
        if (name == "anyOf" || name == "oneOf") { // not all keywords are checked, so several may seem to fit
            return std::ranges::any_of(childrenOf(keyword), fitsPart) || violates(value, name);
        }
        if (name == "required" && value.isObject()) {
            return std::ranges::all_of(childrenOf(keyword), [&](JsonValue wanted) {
                const std::string_view member = wanted.json().substr(1, wanted.json().size() - 2);
                return !wanted.isString() || steps_ < 0 || memberOf(value, member) ||
                       fail(value, kRequiredFieldText, member);
            });
        }
        if ((name == "properties" || name == "additionalProperties") && value.isObject()) {
            return membersFit(value, keyword, rule);
        }
        if ((name == "items" || name == "prefixItems") && value.isArray()) {
            return itemsFit(value, keyword, rule);
        }
        return obeysItself(value, keyword) || violates(value, name);
    }

    bool membersFit(JsonValue value, JsonValue keyword, const Rule& rule)
    {
        const bool additional = keyword.name() != "properties";
        if (additional && memberOf(rule.schema, "patternProperties")) {
            return true;
        }
        const JsonValue properties = memberOf(rule.schema, "properties");
        return std::ranges::all_of(childrenOf(value), [&](JsonValue member) {
            const JsonValue own = steps_ < 0 ? JsonValue() : memberOf(properties, member.name());
            return steps_ < 0 || (additional && own) || fits(member, rule.below(additional ? keyword : own));
        });
    }

    bool itemsFit(JsonValue value, JsonValue keyword, const Rule& rule)
    {
        const std::vector<JsonValue> items = childrenOf(value);
        const bool tuple = keyword.isArray();
        const std::vector<JsonValue> first = childrenOf(tuple ? keyword : memberOf(rule.schema, "prefixItems"));
        for (std::size_t i = 0; i < items.size(); ++i) {
            if (tuple == (i < first.size()) && !fits(items[i], rule.below(tuple ? first[i] : keyword))) {
                return false;
            }
        }
        return true;
    }

    /// The keywords that have no schemas inside.
    bool obeysItself(JsonValue value, JsonValue keyword)
    {
        const std::string_view name = keyword.name();
        if (name == "type" || name == "enum" || name == "const") {
            const bool several = keyword.isArray() && name != "const";
            return std::ranges::any_of(several ? childrenOf(keyword) : std::vector{keyword}, [&](JsonValue one) {
                steps_ -= std::ssize(value.json()) / 64;
                return steps_ < 0 || (name == "type" ? hasJsonType(value, one.json()) : mayEqual(value, one));
            });
        }
        if (name == "pattern" && value.isString()) {
            const auto pattern = parts_.patterns.find(keyword.json());
            steps_ -= std::ssize(value.json());
            return pattern == parts_.patterns.end() || !pattern->second->ok() ||
                   RE2::PartialMatch(value.text(), *pattern->second);
        }
        const auto* const bound = std::ranges::find(kJsonBounds, name, &JsonBound::keyword);
        if (bound == kJsonBounds.end() || bound->of != jsonKindOf(value)) {
            return true;
        }
        const std::optional<int> side = compareDecimals(measureOf(value), keyword.json());
        return !side || *side * bound->beyond < 0 || (*side == 0 && !bound->exclusive);
    }

    std::string measureOf(JsonValue value)
    {
        if (value.isString()) {
            return std::to_string(std::ranges::count_if(value.text(), [](char c) { return (c & 0xc0) != 0x80; }));
        }
        return jsonKindOf(value) == '0' ? value.text() : std::to_string(childrenOf(value).size());
    }

    const JsonSchemaParts& parts_;
    std::int64_t steps_; // references can make the work exponential
    JsonValue at_;
    Text why_;
};

class JsonSchema final : public ValueSchema {
public:
    SchemaFormat format() const override { return SchemaFormat::Json; }
    std::string_view typeName(std::size_t /*message*/) const override { return title_; }

    bool read(ValueWriter& writer, Bytes bytes, const Reading& reading) const override
    {
        std::size_t pos = reading.pos;
        writer.keepNodes();
        if (!readJson(writer, textOf(bytes), pos)) {
            return false;
        }
        if (pos < bytes.size()) {
            writer.tolerate(pos, sentence(kBytesLeftText, {arg::fileSize(bytes.size() - pos)}));
        } else if (!parts_.documents.empty()) {
            JsonValidator(parts_, writer.nodes().size()).validate(writer);
        }
        return true;
    }

    Status compile(std::span<const SchemaSource> sources)
    {
        for (const SchemaSource& source : sources) {
            Result<JsonDocument> document = readJsonDocument(source.text);
            if (!document) {
                return errorOfSource(sources, parts_.names.size(), document.error());
            }
            if (parts_.names.empty()) {
                const std::string_view title = document.value().root()["title"].json();
                title_ = title.starts_with('"') ? title.substr(1, title.size() - 2) : "";
            } else if (sources[0].text.find(source.name) != std::string_view::npos) {
                usedSources.insert(parts_.names.size());
            }
            addPatterns(document.value());
            parts_.names.emplace_back(source.name);
            parts_.documents.push_back(std::move(document).value());
        }
        return Done{};
    }

private:
    void addPatterns(const JsonDocument& document)
    {
        RE2::Options options(RE2::Quiet);
        options.set_max_mem(kPatternMemory);
        for (std::size_t i = 0; i < document.nodes.size() && parts_.patterns.size() < kMostSchemaPatterns; ++i) {
            const JsonValue value(document.json, document.nodes, i);
            if (value.name() == "pattern" && value.isString() && !parts_.patterns.contains(value.json())) {
                parts_.patterns.emplace(value.json(), std::make_unique<const RE2>(value.text(), options));
            }
        }
    }

    JsonSchemaParts parts_;
    std::string title_;
};

} // namespace

CompiledSchema compileJsonSchema(std::span<const SchemaSource> sources)
{
    const auto schema = std::make_shared<JsonSchema>();
    const Status compiled = schema->compile(sources);
    return compiled ? CompiledSchema(schema) : compiled.error();
}

} // namespace core
