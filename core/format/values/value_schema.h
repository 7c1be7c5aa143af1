#pragma once
// A schema of any format, ready to read values. avro.cpp, protobuf_schema.cpp and json_schema.cpp implement it.

#include <set>

#include "core/format/values/value_framing.h"
#include "core/format/values/value_writer.h"

namespace core {

/// One text of a schema. The first of a list is the schema itself; the others may define what it refers to.
struct SchemaSource {
    std::string_view name; // by which it is imported
    std::string_view text;
};

/// How a payload is to be read.
struct Reading {
    std::size_t pos = 0;     // of its first byte
    std::size_t message = 0; // of Protobuf; 0: the usual one
    std::size_t rival = 0;   // the message that other serializers mean by the same indexes, if there is one
    bool bareBytes = false;  // a value of Avro's type "bytes" has no length
    std::optional<std::uint64_t> objects = {}; // of a container file
};

class ValueSchema {
public:
    virtual ~ValueSchema() = default;

    virtual SchemaFormat format() const = 0;
    /// Reads `bytes` to their end.
    virtual bool read(ValueWriter& writer, Bytes bytes, const Reading& reading) const = 0;
    virtual std::string_view typeName(std::size_t message) const = 0;
    /// Completes `reading` from what follows the schema's name in `bytes`, and moves its position past that. False if
    /// it names no message. `registered`: this is the very text that the serializer used.
    virtual bool prepare(const Framing& /*framing*/, Bytes /*bytes*/, bool /*registered*/, Reading& /*reading*/) const
    {
        return true;
    }
    /// For a format that has a JSON encoding besides the one that read() takes. Nothing unless `json` fits the schema.
    virtual std::optional<std::vector<std::byte>> binaryOfJson(std::string_view /*json*/) const { return std::nullopt; }
    /// CRC-64-AVRO of the parsing canonical form.
    virtual std::optional<std::uint64_t> fingerprint() const { return std::nullopt; }

    /// The other sources that the first one refers to.
    std::set<std::size_t> usedSources;
};

using CompiledSchema = Result<std::shared_ptr<const ValueSchema>>;

/// Names the source that has the error, unless it is the schema itself.
Error errorOfSource(std::span<const SchemaSource> sources, std::size_t source, const Error& error);

CompiledSchema compileAvro(std::span<const SchemaSource> sources);
/// Without sources it takes any JSON.
CompiledSchema compileJsonSchema(std::span<const SchemaSource> sources);
/// A source is the text of a .proto file, a descriptor set, or a file descriptor in base64. `message` is the type of
/// all values; empty: the one that the framing names, or else the first.
CompiledSchema compileProtobuf(std::span<const SchemaSource> sources, std::string_view message = {});

bool isDescriptorSet(std::string_view content);

CompiledSchema compileSchema(SchemaFormat format, std::span<const SchemaSource> sources, std::string_view message = {});

} // namespace core
