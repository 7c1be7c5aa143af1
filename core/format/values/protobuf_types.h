#pragma once
// The messages of a Protobuf schema, as the reader needs them. Only protobuf_schema.cpp knows libprotobuf.

#include <map>

#include "core/format/values/value_writer.h"

namespace core {

/// With the numbers of descriptor.proto.
enum class ProtoType : std::uint8_t {
    Double = 1,
    Float,
    Int64,
    UInt64,
    Int32,
    Fixed64,
    Fixed32,
    Bool,
    String,
    Group,
    Message,
    Binary,
    UInt32,
    Enum,
    SFixed32,
    SFixed64,
    SInt32,
    SInt64
};

struct ProtoMessage;
using ProtoEnum = std::map<std::int32_t, std::string>; // the JSON of each value

struct ProtoField {
    std::uint32_t number = 0;
    ProtoType type = ProtoType::Message;
    std::string name = {}; // from ValueWriter::memberName()
    bool repeated = false;
    bool required = false;
    bool proto3 = false;
    std::optional<std::int32_t> oneof = {}; // the index of its oneof in the message
    std::string typeName = {};
    const ProtoMessage* message = nullptr; // both are null if the definition is missing
    const ProtoEnum* values = nullptr;
};

struct ProtoMessage {
    std::string name = {};
    std::vector<ProtoField> fields = {};  // by number
    bool mapEntry = false;                // the pair of key and value that the compiler makes for a map<K, V>
    std::vector<std::size_t> nested = {}; // the indexes of the messages declared in it, with the entry types of maps
};

/// In Protobuf's JSON mapping, with the field names of the schema and the defaults of absent fields.
bool readProtobuf(ValueWriter& writer, const ProtoMessage& message, Bytes bytes, std::size_t pos);

} // namespace core
