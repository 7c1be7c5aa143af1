#pragma once
// The tables of what stands in a .log: batches of magic 2, their records, messages of magic 0 and 1.

#include <array>

#include "core/format/layout.h"

namespace core {

inline constexpr auto kBatchV2 = std::to_array<FieldSpec>({
    {"baseOffset", FieldType::Int64, 0, FieldKind::Frame, unit::kOffset,
     TR("Offset of the first record when the batch was appended. Compaction keeps this value even if it "
        "removes that record. The CRC does not cover this field."),
     "record batches 3.2"},
    {"batchLength", FieldType::Int32, 8, FieldKind::Frame, unit::kBytes,
     TR("Number of bytes after this field: the batch size minus 12, or 49 for an empty batch. The "
        "broker treats a value below 14 as corruption. If the batch would extend past the end of the "
        "file, the broker treats it as the end of the data. The CRC does not cover this field."),
     "record batches 1"},
    {"partitionLeaderEpoch", FieldType::Int32, 12, FieldKind::Epoch, "",
     TR("Epoch of the leader that appended the batch; -1 when unknown. The CRC does not cover this "
        "field, because the leader sets it after the producer has computed the CRC."),
     "record batches 3"},
    {"magic", FieldType::Int8, 16, FieldKind::MagicAttributes, "",
     TR("Message format version: 2 since Kafka 0.11. It is byte 16 in every version, so it can be read "
        "before the layout is known. The CRC does not cover it."),
     "record batches 3"},
    {"crc", FieldType::UInt32, 17, FieldKind::Crc, "",
     TR("CRC-32C (Castagnoli) of everything from the attributes to the end of the batch. Base offset, "
        "length, leader epoch and magic are not covered, so it cannot detect corruption in them."),
     "record batches 2"},
    {"attributes", FieldType::Int16, 21, FieldKind::MagicAttributes, unit::kBits,
     TR("Bits 0 to 2 are the codec, and bit 3 is the timestamp type. Bit 4 marks a transactional batch, bit 5 marks a "
        "control batch, and bit 6 means that the base timestamp holds a delete horizon. The other bits are unused."),
     "record batches 3.1"},
    {"lastOffsetDelta", FieldType::Int32, 23, FieldKind::Count, unit::kOffsetDelta,
     TR("Last offset of the batch as it was appended, minus its base offset. Compaction keeps it, so it "
        "may be larger than the number of records minus one."),
     "record batches 3.2"},
    {"baseTimestamp", FieldType::Int64, 27, FieldKind::Time, unit::kTime,
     TR("Timestamp of the first record when the batch was built, not necessarily the smallest. Records "
        "store deltas from it. If attribute bit 6 is set, this is the delete horizon instead."),
     "record batches 3.3"},
    {"maxTimestamp", FieldType::Int64, 35, FieldKind::Time, unit::kTime,
     TR("Largest record timestamp. With LogAppendTime it is the broker's append time and applies to "
        "every record. Used by time-based retention and the time index."),
     "record batches 3.3"},
    {"producerId", FieldType::Int64, 43, FieldKind::Producer, "",
     TR("Id of the idempotent or transactional producer; -1 for others."), "record batches 3"},
    {"producerEpoch", FieldType::Int16, 51, FieldKind::Producer, "",
     TR("Producer epoch; a newer epoch fences older ones. -1 without a producer id."), "record batches 3"},
    {"baseSequence", FieldType::Int32, 53, FieldKind::Producer, "",
     TR("Sequence number of the first record. It increases by one per record and wraps from 2147483647 "
        "to 0. The broker uses it to detect duplicates and gaps. -1 if there is none."),
     "record batches 3.2"},
    {"recordsCount", FieldType::Int32, 57, FieldKind::Count, unit::kRecords,
     TR("Number of records in the batch. 0 in a batch that compaction emptied; never more than the last "
        "offset delta plus one."),
     "record batches 3.2"},
    {"records", FieldType::Raw, 61, FieldKind::Value, "",
     TR("The records in sequence, or a single compressed stream of them. The batch header does not "
        "store the decompressed size."),
     "record batches 6.1"},
});

inline constexpr auto kRecord = std::to_array<FieldSpec>({
    {"length", FieldType::Varint, 0, FieldKind::Frame, unit::kBytes,
     TR("Length of the record after this field, in bytes. The fields must fill it exactly."), "record batches 4"},
    {"attributes", FieldType::Int8, kAfterPrevious, FieldKind::MagicAttributes, unit::kBits,
     TR("Unused; 0. The batch attributes apply to all its records."), "record batches 4"},
    {"timestampDelta", FieldType::Varlong, kAfterPrevious, FieldKind::Time, unit::kTimeDelta,
     TR("Timestamp minus the batch's base timestamp; may be negative. Ignored when the batch has LogAppendTime."),
     "record batches 3.3"},
    {"offsetDelta", FieldType::Varint, kAfterPrevious, FieldKind::Count, unit::kOffsetDelta,
     TR("Offset of the record minus the batch's base offset. The sequence number of the record is the "
        "batch's base sequence plus the same number."),
     "record batches 3.2"},
    {"keyLength", FieldType::Varint, kAfterPrevious, FieldKind::Count, unit::kBytes,
     TR("Key length in bytes; negative (-1) when there is no key. Compacted topics need keys."), "record batches 4"},
    {"key", FieldType::Raw, kAfterPrevious, FieldKind::Key, unit::kBytes,
     TR("The key as the producer's serializer wrote it. Compaction keeps the last record of each key."),
     "record batches 4"},
    {"valueLength", FieldType::Varint, kAfterPrevious, FieldKind::Count, unit::kBytes,
     TR("Value length in bytes; negative (-1) when there is none. On a compacted topic a record with a "
        "null value is a tombstone: it deletes its key."),
     "record batches 4"},
    {"value", FieldType::Raw, kAfterPrevious, FieldKind::Value, unit::kBytes,
     TR("The value as the producer's serializer wrote it."), "record batches 4"},
    {"headersCount", FieldType::Varint, kAfterPrevious, FieldKind::Count, "",
     TR("Number of headers that follow; never negative."), "record batches 4"},
    {"headers", FieldType::Group, kAfterPrevious, FieldKind::Headers, "",
     TR("Headers in the producer's order. The same key may occur more than once."), "record batches 4"},
});

inline constexpr auto kRecordHeader = std::to_array<FieldSpec>({
    {"headerKeyLength", FieldType::Varint, 0, FieldKind::Headers, unit::kBytes,
     TR("Header key length in bytes; must not be negative."), "record batches 4"},
    {"headerKey", FieldType::Utf8, kAfterPrevious, FieldKind::Headers, unit::kBytes, TR("Key of the header, UTF-8."),
     "record batches 4"},
    {"headerValueLength", FieldType::Varint, kAfterPrevious, FieldKind::Headers, unit::kBytes,
     TR("Header value length in bytes; negative (-1) when there is none."), "record batches 4"},
    {"headerValue", FieldType::Raw, kAfterPrevious, FieldKind::Headers, unit::kBytes,
     TR("Value of the header; any bytes."), "record batches 4"},
});

namespace detail {
// What magic 0 and 1 share stands once.
inline constexpr FieldSpec kMessageOffset{
    "offset",
    FieldType::Int64,
    0,
    FieldKind::Frame,
    unit::kOffset,
    TR("Offset of the message. A compressed wrapper message has the offset of its last inner message; "
       "with magic 1, inner offsets are relative to the first. The CRC does not cover it."),
    "record batches 7.1"};
inline constexpr FieldSpec kMessageSize{
    "size",
    FieldType::Int32,
    8,
    FieldKind::Frame,
    unit::kBytes,
    TR("Number of bytes after this field: the entry size minus 12. The broker treats a value below 14 "
       "as corruption. The CRC does not cover it."),
    "record batches 1"};
inline constexpr FieldSpec kMessageCrc{
    "crc",
    FieldType::UInt32,
    12,
    FieldKind::Crc,
    "",
    TR("CRC-32 (IEEE, as in zlib) of everything from the magic byte to the end of the message."),
    "record batches 7.1"};
inline constexpr FieldSpec kMessageMagic{
    "magic",
    FieldType::Int8,
    16,
    FieldKind::MagicAttributes,
    "",
    TR("Message format version: 0 up to Kafka 0.9, 1 in 0.10. It is byte 16 in every version. The CRC covers it."),
    "record batches 7.1"};
constexpr FieldSpec messageAttributes(const char* doc)
{
    return {"attributes", FieldType::Int8, 17, FieldKind::MagicAttributes, unit::kBits, doc, "record batches 7.1"};
}
inline constexpr FieldSpec kMessageTimestamp{
    "timestamp",
    FieldType::Int64,
    18,
    FieldKind::Time,
    unit::kTime,
    TR("When the producer created the message, or with LogAppendTime when the broker appended it; -1 if "
       "there is none. A wrapper has the largest timestamp of its inner messages, or the append time."),
    "record batches 7.3"};
constexpr FieldSpec messageKeyLength(std::int32_t at)
{
    return {"keyLength",
            FieldType::Int32,
            at,
            FieldKind::Count,
            unit::kBytes,
            TR("Key length in bytes; negative (-1) when there is no key. A wrapper has none."),
            "record batches 7.1"};
}
inline constexpr FieldSpec kMessageKey{
    "key",
    FieldType::Raw,
    kAfterPrevious,
    FieldKind::Key,
    unit::kBytes,
    TR("The key as the producer's serializer wrote it. Compaction keeps the last message of each key."),
    "record batches 7.1"};
inline constexpr FieldSpec kMessageValueLength{
    "valueLength",
    FieldType::Int32,
    kAfterPrevious,
    FieldKind::Count,
    unit::kBytes,
    TR("Value length in bytes; negative (-1) when there is none. On a compacted topic a message with a "
       "null value is a tombstone: it deletes its key."),
    "record batches 7.4"};
inline constexpr FieldSpec kMessageValue{
    "value",
    FieldType::Raw,
    kAfterPrevious,
    FieldKind::Value,
    unit::kBytes,
    TR("The value as the producer's serializer wrote it; in a wrapper message, the compressed inner messages."),
    "record batches 7.3"};
} // namespace detail

inline constexpr auto kMessageV0 = std::to_array<FieldSpec>({
    detail::kMessageOffset,
    detail::kMessageSize,
    detail::kMessageCrc,
    detail::kMessageMagic,
    detail::messageAttributes(
        TR("Bits 0 to 2 are the codec: 0 none, 1 gzip, 2 snappy, 3 lz4. The other bits are unused.")),
    detail::messageKeyLength(18),
    detail::kMessageKey,
    detail::kMessageValueLength,
    detail::kMessageValue,
});

inline constexpr auto kMessageV1 = std::to_array<FieldSpec>({
    detail::kMessageOffset,
    detail::kMessageSize,
    detail::kMessageCrc,
    detail::kMessageMagic,
    detail::messageAttributes(
        TR("Bits 0 to 2 are the codec: 0 none, 1 gzip, 2 snappy, 3 lz4; bit 3 is the timestamp type, "
           "which also applies to the inner messages. The other bits are unused.")),
    detail::kMessageTimestamp,
    detail::messageKeyLength(26),
    detail::kMessageKey,
    detail::kMessageValueLength,
    detail::kMessageValue,
});

inline constexpr FieldSpec kBatchGroup{
    "batch",
    FieldType::Group,
    0,
    FieldKind::Frame,
    "",
    TR("A record batch: records that a producer wrote together. It is stored, checksummed and compressed as a unit."),
    "record batches 3"};
inline constexpr FieldSpec kRecordGroup{"record",
                                        FieldType::Group,
                                        0,
                                        FieldKind::Frame,
                                        "",
                                        TR("One record. It has no checksum of its own; the batch CRC covers it."),
                                        "record batches 4"};
inline constexpr FieldSpec kRecordHeaderGroup{
    "header",          FieldType::Group, 0, FieldKind::Headers, "", TR("A header of the record: a key and a value."),
    "record batches 4"};
inline constexpr FieldSpec kMessageGroup{
    "message",
    FieldType::Group,
    0,
    FieldKind::Frame,
    "",
    TR("A message in the legacy format (magic 0 or 1). A compressed message is a wrapper whose value "
       "contains the inner messages."),
    "record batches 7"};

/// The same in every message format.
inline constexpr std::size_t kMagicAt = at(kBatchV2, "magic");

/// Magic 0 has these fields in the same places, but no timestamp.
namespace v1 {
inline constexpr auto kOffset = place<std::int64_t>(kMessageV1, "offset");
inline constexpr auto kSize = place<std::int32_t>(kMessageV1, "size");
inline constexpr auto kCrc = place<std::uint32_t>(kMessageV1, "crc");
inline constexpr auto kMagic = place<std::int8_t>(kMessageV1, "magic");
inline constexpr auto kAttributes = place<std::int8_t>(kMessageV1, "attributes");
inline constexpr auto kTimestamp = place<std::int64_t>(kMessageV1, "timestamp");
} // namespace v1

} // namespace core
