// JSON, checked against the keywords of JSON Schema that command-rules.md lists. Whatever is in doubt passes, because a
// false alarm is worse than a missed one.
//
// The schema is not compiled: the validator walks its JSON beside that of the value. fits() takes a schema, and obeys()
// one of its keywords. References can make the work exponential, so all work is charged to a budget of steps, and the
// rest of the value passes when that is used up.

#include <algorithm>
#include <map>
#include <re2/re2.h>

#include "core/format/values/json_value.h"
#include "core/format/values/value_schema.h"

namespace core {

namespace {

constexpr std::size_t kMostSchemaPatterns = 256;
constexpr std::int64_t kPatternMemory = 256 << 10;
constexpr std::int64_t kValidationSteps = 10'000;
constexpr std::int64_t kValidationStepsPerNode = 2'000;
constexpr std::int64_t kJsonBytesPerStep = 64;

struct JsonSchemaParts {
    std::vector<std::string> names;
    std::vector<JsonDocument> documents;
    std::map<std::string, std::unique_ptr<const RE2>, std::less<>> patterns; // by their JSON
};

enum class JsonKind : std::uint8_t { Null, Boolean, Number, String, Array, Object };

/// A keyword that limits a number, a length or a count.
struct JsonBound {
    enum Side : std::uint8_t { Lower, Upper };
    std::string_view keyword;
    JsonKind appliesTo;
    Side side;
    bool exclusive = false;
};
constexpr auto kJsonBounds = std::to_array<JsonBound>({
    {"minimum", JsonKind::Number, JsonBound::Lower},
    {"maximum", JsonKind::Number, JsonBound::Upper},
    {"exclusiveMinimum", JsonKind::Number, JsonBound::Lower, /*exclusive=*/true},
    {"exclusiveMaximum", JsonKind::Number, JsonBound::Upper, /*exclusive=*/true},
    {"minLength", JsonKind::String, JsonBound::Lower},
    {"maxLength", JsonKind::String, JsonBound::Upper},
    {"minItems", JsonKind::Array, JsonBound::Lower},
    {"maxItems", JsonKind::Array, JsonBound::Upper},
    {"minProperties", JsonKind::Object, JsonBound::Lower},
    {"maxProperties", JsonKind::Object, JsonBound::Upper},
});

struct JsonTypeName {
    std::string_view json;
    JsonKind kind;
    bool isInteger = false;
};
constexpr auto kJsonTypeNames = std::to_array<JsonTypeName>({
    {R"("null")", JsonKind::Null},
    {R"("boolean")", JsonKind::Boolean},
    {R"("object")", JsonKind::Object},
    {R"("array")", JsonKind::Array},
    {R"("string")", JsonKind::String},
    {R"("number")", JsonKind::Number},
    {R"("integer")", JsonKind::Number, /*isInteger=*/true},
});

JsonKind jsonKindOf(JsonValue value)
{
    switch (value.json()[0]) {
    case 'n':
        return JsonKind::Null;
    case 't':
    case 'f':
        return JsonKind::Boolean;
    case '"':
        return JsonKind::String;
    case '[':
        return JsonKind::Array;
    case '{':
        return JsonKind::Object;
    default:
        return JsonKind::Number;
    }
}

/// 1.0 is an integer in JSON Schema. A number with an exponent passes unchecked.
bool mayBeInteger(std::string_view number)
{
    return number.find_first_of("eE") != std::string_view::npos ||
           compareDecimals(number, number.substr(0, number.find('.'))) == 0;
}

/// `type` is JSON, with its quotes. If it is not one of the known names, every value passes.
bool hasJsonType(JsonValue value, std::string_view type)
{
    const auto* const known = std::ranges::find(kJsonTypeNames, type, &JsonTypeName::json);
    if (known == kJsonTypeNames.end()) {
        return true;
    }
    return known->kind == jsonKindOf(value) && (!known->isInteger || mayBeInteger(value.json()));
}

/// The contents of objects and arrays are not compared.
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
        if (!fits({writer.json(), writer.nodes()}, {.schema = root, .document = root, .depth = 0})) {
            writer.tolerate(at_.node().pos, why_, at_.index());
        }
    }

private:
    /// A schema, with the root of its file, from which its references count.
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
        return fail(value, TR("The value violates the keyword “%1”."), keyword);
    }

    /// Also charges a step for each child, for the work that the caller does with it.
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
            steps_ -= std::ssize(value.json()) / kJsonBytesPerStep;
            return steps_ < 0 || obeys(value, keyword, rule);
        });
    }

    /// The target of FILE#/POINTER. If it is not found, the rule has no schema and lets everything pass.
    Rule follow(const std::string& reference, const Rule& from)
    {
        const std::size_t hash = std::min(reference.find('#'), reference.size());
        const std::string file = reference.substr(0, hash);
        steps_ -= std::ssize(parts_.names) + std::ssize(reference);

        JsonValue document = file.empty() ? from.document : JsonValue();
        for (std::size_t i = 0; i < parts_.names.size() && !document; ++i) {
            // A reference may be a URL or a path, so a source matches if its name is the last part or parts of that.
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

    /// "properties" checks the members that it lists, and "additionalProperties" all others. Which ones those are is
    /// not known beside "patternProperties", which is not evaluated.
    bool membersFit(JsonValue value, JsonValue keyword, const Rule& rule)
    {
        const bool additional = keyword.name() != "properties";
        if (additional && memberOf(rule.schema, "patternProperties")) {
            return true;
        }
        const JsonValue properties = memberOf(rule.schema, "properties");
        return std::ranges::all_of(childrenOf(value), [&](JsonValue member) {
            // `own` is the schema that "properties" has for this member. If there is none, fits() lets the member pass.
            const JsonValue own = steps_ < 0 ? JsonValue() : memberOf(properties, member.name());
            return steps_ < 0 || (additional && own) || fits(member, rule.below(additional ? keyword : own));
        });
    }

    /// An array of schemas has one for each of the first items. A single schema is for all items after "prefixItems".
    bool itemsFit(JsonValue value, JsonValue keyword, const Rule& rule)
    {
        const std::vector<JsonValue> items = childrenOf(value);
        const bool isTuple = keyword.isArray();
        const std::vector<JsonValue> prefix = childrenOf(isTuple ? keyword : memberOf(rule.schema, "prefixItems"));
        for (std::size_t i = 0; i < items.size(); ++i) {
            const bool applies = isTuple ? i < prefix.size() : i >= prefix.size();
            if (applies && !fits(items[i], rule.below(isTuple ? prefix[i] : keyword))) {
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
                steps_ -= std::ssize(value.json()) / kJsonBytesPerStep;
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
        if (bound == kJsonBounds.end() || bound->appliesTo != jsonKindOf(value)) {
            return true;
        }
        const std::optional<int> order = compareDecimals(measureOf(value), keyword.json());
        if (!order) {
            return true;
        }
        const bool isInside = bound->side == JsonBound::Lower ? *order > 0 : *order < 0;
        return isInside || (*order == 0 && !bound->exclusive);
    }

    /// What a bound limits: the characters of a string, a number itself, or the children of a container.
    std::string measureOf(JsonValue value)
    {
        if (value.isString()) {
            // Each character has one byte that is not a UTF-8 continuation byte.
            return std::to_string(std::ranges::count_if(value.text(), [](char c) { return (c & 0xc0) != 0x80; }));
        }
        return jsonKindOf(value) == JsonKind::Number ? value.text() : std::to_string(childrenOf(value).size());
    }

    const JsonSchemaParts& parts_;
    std::int64_t steps_; // that are left
    JsonValue at_;       // the value that failed last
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
            // The first source is the schema itself. Another one counts as used if the first mentions its name.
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
