#pragma once
// JSON that remembers its positions: a reader, and a view of what any reader has written.

#include "core/format/values/value_writer.h"

namespace core {

/// A view of one node of a ValueWriter, and of its JSON. The default one stands for a member that is not there, so
/// that lookups can be chained: stored["ruleSet"]["encodingRules"].
class JsonValue {
public:
    JsonValue() = default;
    JsonValue(std::string_view json, std::span<const ValueNode> nodes, std::size_t index = 0)
        : json_(json.data())
        , nodes_(index < nodes.size() ? nodes.data() : nullptr)
        , index_(index)
    {
    }

    explicit operator bool() const { return nodes_ != nullptr; }
    const ValueNode& node() const { return nodes_ == nullptr ? kAbsent : nodes_[index_]; }
    std::size_t index() const { return index_; }

    std::string_view json() const; // empty if it is absent or incomplete
    bool isObject() const { return json().starts_with('{'); }
    bool isArray() const { return json().starts_with('['); }
    bool isString() const { return json().starts_with('"'); }
    std::optional<std::int32_t> integer() const;
    /// The content of a string, or else the JSON.
    std::string text() const;
    /// Without quotes, but escaped as in JSON. Empty for an element of an array.
    std::string_view name() const;
    bool isMember() const { return node().nameAt != node().textAt; }

    /// The member of that name, escaped as in JSON.
    JsonValue operator[](std::string_view name) const;
    std::vector<JsonValue> children() const;

private:
    static constexpr ValueNode kAbsent = {};

    JsonValue at(std::size_t index) const;

    const char* json_ = nullptr;
    const ValueNode* nodes_ = nullptr;
    std::size_t index_ = 0;
};

enum class JsonDialect : std::uint8_t {
    Strict,
    WithComments, // as in Avro's schema files
    WithNonFinite // NaN, Infinity and -Infinity, which Python writes by default
};

/// Reads one value from `pos` on, and the space behind it.
bool readJson(ValueWriter& writer, std::string_view text, std::size_t& pos, JsonDialect dialect = JsonDialect::Strict);

/// NaN, Infinity or -Infinity.
bool isNonFiniteNumber(std::string_view text);

struct JsonDocument {
    std::string json = {};
    std::vector<ValueNode> nodes = {};

    JsonValue root() const { return {json, nodes}; }
};

/// With `pos`, further values may follow: it reads the one there and moves on.
Result<JsonDocument> readJsonDocument(std::string_view text, std::size_t* pos = nullptr);

/// Compares decimal numbers exactly, whatever their length: negative if a < b, 0 if they are equal, and positive if
/// a > b. Nothing unless both are numbers.
std::optional<int> compareDecimals(std::string_view a, std::string_view b);

} // namespace core
