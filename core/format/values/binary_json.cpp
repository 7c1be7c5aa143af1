#include "core/format/values/binary_json.h"

#include "core/format/values/binary_reader.h"

namespace core {

std::optional<SchemaFormat> guessBinaryJson(Bytes bytes)
{
    constexpr std::size_t kSmallestObject = 4;
    if (bytes.size() < kSmallestObject) {
        return std::nullopt;
    }

    // The size of a BSON document can begin with any byte.
    const bool isBson = mayBeBson(bytes);
    if (!(isBson && hasSizeOfBson(bytes)) && bytes[0] >= std::byte{0x80}) {
        if (mayBeMessagePack(bytes)) {
            return SchemaFormat::MessagePack;
        }
        if (mayBeCbor(bytes)) {
            return SchemaFormat::Cbor;
        }
    }
    return isBson ? std::optional(SchemaFormat::Bson) : std::nullopt;
}

BinaryJsonOutcome readBinaryJson(ValueWriter& writer, Bytes bytes, SchemaFormat format)
{
    if (format == SchemaFormat::Bson) {
        return readBson(writer, bytes);
    }
    return format == SchemaFormat::Cbor ? readCbor(writer, bytes) : readMessagePack(writer, bytes);
}

} // namespace core
