#pragma once
// Keys and values that show their format themselves, and need no schema from elsewhere: MessagePack, CBOR, BSON,
// Connect's JSON, and any of these or text inside gzip or UTF-16.

#include "core/schema/value_writer.h"

namespace core {

/// False only if `bytes` are in none of these formats but Connect's, which is JSON. It looks at their first few bytes.
bool mayBeSelfDescribedBinary(Bytes bytes);

/// Plain unless the bytes are in such a format, or clearly begin like one. A fault has no position, because the format
/// is a guess, and so the value is to be shown as bytes.
Decoding readSelfDescribed(ValueWriter& writer, Bytes bytes);

/// "This looks like CBOR, but it is corrupt ...".
Text unreadableFormatNote(std::string_view formatName, std::size_t pos);

} // namespace core
