#pragma once
// An Avro schema as a graph of types, which avro.cpp builds.

#include <array>
#include <string>
#include <vector>

#include "core/format/values/logical_types.h"

namespace core {

/// The names that a schema has for the kinds from Null to Map, in the order of AvroKind.
inline constexpr auto kAvroKinds =
    std::to_array<const char*>({"null", "boolean", "int", "long", "float", "double", "bytes", "string", "record",
                                "enum", "fixed", "array", "map"});
enum class AvroKind : std::uint8_t {
    // The primitive types.
    Null,
    Boolean,
    Int,
    Long,
    Float,
    Double,
    Binary, // "bytes"
    String,
    // The complex types.
    Fields, // "record"
    Enum,
    Fixed,
    Array,
    Map,
    Union,
    Named // a reference to a record, an enum or a fixed by its name
};

struct AvroType {
    struct Part {
        std::string json; // the name of a field, or the symbol of an enum
        const AvroType* type;
    };
    AvroKind kind = AvroKind::Null;
    const LogicalType* logical = nullptr;
    std::int32_t scale = 0;       // of a decimal
    std::size_t size = 0;         // in bytes, of a boolean, a float, a double or a fixed
    std::vector<Part> parts = {}; // fields, symbols, branches, the item type, or what a name refers to
    std::string name = {};
    std::size_t source = 0;   // the index of the SchemaSource that it stands in
    bool namesBranch = false; // a union with several named types, so the JSON must say which one a record is

    const AvroType& resolved() const { return kind == AvroKind::Named && !parts.empty() ? *parts[0].type : *this; }
    bool hasName() const { return !name.empty(); }
};

} // namespace core
