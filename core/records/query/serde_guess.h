#pragma once
// Guesses what Kafka's own serializers wrote into a key or value that has no schema. Nothing in the bytes names the
// serializer, so people always see a guess with its mark.

#include <cstdint>
#include <optional>
#include <string>

#include "core/format/values/schema_decoder.h"

namespace core {

class InternalDecoder;

/// The number that LongSerializer or IntegerSerializer would have written as these bytes.
std::optional<std::int64_t> binaryNumberOf(Bytes stored, RecordPart part);
/// The same for DoubleSerializer, in decimal digits.
std::optional<std::string> binaryDoubleOf(Bytes stored);

/// A key of Kafka Streams, in the output or the changelog of a windowed aggregation or join.
struct WindowedKey {
    std::string key = {}; // text, or a number in decimal digits
    std::int64_t startMs = 0;
    std::optional<std::int64_t> endMs = {}; // only a session stores it
};
std::optional<WindowedKey> windowedKeyOf(Bytes stored);

/// "40 (long?)", "20.5 (double?)" or "meter-0 @ 2027-01-02 04:55:00.000 UTC (window?)". Nothing for other bytes.
std::optional<std::string> markedGuess(Bytes stored, RecordPart part);
/// The same, unless a schema or the format of an internal topic explains the bytes. Not for control records.
std::optional<std::string> markedGuess(const Record& record, RecordPart part, const InternalDecoder& decoder);

} // namespace core
