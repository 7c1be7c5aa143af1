#pragma once
// Keys and values that show their format themselves, and need no schema from elsewhere: MessagePack, CBOR, BSON,
// Connect's JSON, and any of these or text inside gzip or UTF-16.

#include "core/format/values/value_writer.h"

namespace core {

/// Each of these formats but Connect's has a byte that is no printable ASCII among its first four. Filters ask this of
/// every key and value, so it takes no call and no loop.
inline bool beginsLikeBinary(Bytes bytes)
{
    if (bytes.size() < sizeof(std::uint32_t)) {
        return false;
    }
    constexpr std::uint32_t kEachByteOfWord = 0x01010101;
    const auto word = loadBe<std::uint32_t>(bytes.data());
    return ((word | (word - kEachByteOfWord * ' ')) & (kEachByteOfWord * 0x80)) != 0;
}

/// False only if `bytes` are in none of those binary formats. It looks at their first few bytes.
bool mayBeSelfDescribedBinary(Bytes bytes);

/// Plain unless the bytes are in such a format, or clearly begin like one. A fault has no position, because the format
/// is a guess, and so the value is to be shown as bytes.
Decoding readSelfDescribed(ValueWriter& writer, Bytes bytes);

/// "This looks like CBOR, but it is corrupt ...".
Text unreadableFormatNote(std::string_view formatName, std::size_t pos);

} // namespace core
