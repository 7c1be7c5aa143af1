#pragma once
// MessagePack, CBOR and BSON, which store objects like JSON's in binary. They need no schema.

#include "core/format/values/value_writer.h"

namespace core {

/// The format of which `bytes` may be an object, judged by the bytes up to its first name. It is quick enough to ask
/// about every record.
std::optional<SchemaFormat> guessBinaryJson(Bytes bytes);

struct BinaryJsonOutcome {
    /// Only the first says that the bytes break the rules of the format.
    enum class Obstacle : std::uint8_t { Invalid, TypeWithoutJson, NotUtf8 };

    bool isWhole = false; // all bytes are one object
    // If it is not.
    Obstacle obstacle = Obstacle::Invalid;
    std::size_t stoppedAt = 0;
    bool hasNames = false; // of members, which other binary data is unlikely to have by chance
};

/// `writer` must have begun. Its fault tells whether a limit was reached.
BinaryJsonOutcome readBinaryJson(ValueWriter& writer, Bytes bytes, SchemaFormat format);

} // namespace core
