#pragma once
// The fields of a block: the leaves of the field tree, and inside a key or value those that its decoder finds.

#include "core/report/bytes/byte_rows.h"

namespace core {

/// The leaves of a batch header or of a record, as Kafka's format has them.
std::vector<ByteField> formatFields(const Field& tree);

/// A record that was read whole.
struct DecodableRecord {
    const Field& tree;
    const Record& record;
    Bytes origin; // what the positions of `tree` count in
    const InternalDecoder& decoder;
    bool isControl = false;
};

/// With the fields inside the key and the value.
std::vector<ByteField> openRecordFields(const DecodableRecord& of);
/// The key and the value are one field each, whose text is decoded.
std::vector<ByteField> foldedRecordFields(const DecodableRecord& of);

/// The fields of a record of magic 2 that damage may cut short. `missing` gets the number of bytes that its last field
/// lacks.
std::vector<ByteField> brokenRecordFields(Bytes log, ByteSpan span, std::uint64_t& missing);

/// One field for bytes that have no structure. Its value is their beginning.
ByteField opaqueBytesField(const FieldSpec& spec, Bytes origin, ByteSpan span);

} // namespace core
