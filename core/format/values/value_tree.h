#pragma once
// A key or value as a tree of its fields, each with its place in the bytes. All formats give the same tree.
// It is made for people, so it stays small whatever the value is: what exceeds a limit is only counted.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/text.h"

namespace core {

// limits.md states these.
inline constexpr int kDeepestTreeField = 32;
inline constexpr std::size_t kMostTreeChildren = 1000; // of one object or array
inline constexpr std::size_t kMostFieldsInTree = 5000;
inline constexpr std::size_t kLongestTreeText = 4096; // bytes of a name or a scalar

struct ValueField {
    enum class Kind : std::uint8_t { Object, Array, String, Number, Literal }; // Literal: true, false or null

    Kind kind = Kind::Literal;
    std::string name = {}; // of a member, or the index of an element; empty for the root
    std::string text = {}; // of a scalar: a string without quotes and escapes, anything else as it is written
    bool isTextCut = false;
    /// If `text` is converted: the JSON that is stored, such as 20820, and the type, such as "Decimal, scale 2".
    std::string stored = {};
    std::string storedType = {};
    /// Counted from the first byte of the key or value. A member's bytes include its name or tag. The length is 0 if
    /// the field has no bytes there, such as a null in Avro.
    std::size_t pos = 0;
    std::size_t length = 0;
    std::size_t childCount = 0; // in the data, which can be more than `children` has
    std::vector<ValueField> children = {};

    bool isContainer() const { return kind == Kind::Object || kind == Kind::Array; }
    std::size_t end() const { return pos + length; }
    void setText(std::string_view whole);
};

struct ValueTree {
    /// Nothing if the bytes have no fields. After a fault, it has the fields that come before the fault.
    std::optional<ValueField> root = {};
    Text format = {};               // "JSON", or "Avro shop.Order, schema ID 2"; empty if it is unknown
    Text fault = {};                // why the schema does not decode all of it, in whole sentences
    bool isMismatch = false;        // a deserializer with this schema fails
    bool isConnectEnvelope = false; // the root has the members "schema" and "payload"
};

/// Nothing unless `json` is an object or an array. What lies beyond the limits is not validated.
std::optional<ValueField> treeOfJson(std::string_view json);

/// The fields on the way from `root` to the smallest one that holds these bytes. The root is not among them.
std::vector<const ValueField*> valueFieldsTo(const ValueField& root, std::size_t pos, std::size_t length);

/// One line of JSON. Nothing if a part of `field` was left out of the tree.
std::optional<std::string> jsonOfValueField(const ValueField& field);

/// Adds `distance` to the position of `field` and of all fields in it.
void shiftValueFields(ValueField& field, std::size_t distance);
/// For fields that were read from a copy, and so have no place in the record.
void detachFromBytes(ValueField& field);

} // namespace core
