#pragma once
// What a row shows of a key or value where that is not its stored bytes: the kind and sentence of a record of an
// internal topic, the JSON that it is decoded to, or a binary number, also in a header. A search finds these as well as
// the bytes.

#include <optional>
#include <string>

#include "core/records/query/pattern.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

/// What a row shows instead of a key or value that is not decoded: the number which Kafka's LongSerializer or
/// IntegerSerializer wrote. Nothing for other bytes. The window and a terminal get markedGuess() instead.
std::optional<std::string> plainPreview(Bytes stored, RecordPart part);

/// Whether the pattern matches the number or the time in a header that readKnownHeader() knows. A pattern with an
/// equals sign may also match NAME=NUMBER.
bool matchesKnownHeader(const Pattern& pattern, const RecordHeader& header);

class ShownContent {
public:
    ShownContent() = default; // of a topic that is not internal, without schemas
    explicit ShownContent(InternalDecoder decoder)
        : decoder_(std::move(decoder))
    {
    }

    const SchemaDecoder& schemas() const { return decoder_.schemas(); }

    /// Whether the pattern matches what is shown instead of the key or the value; without `part`, of either or of a
    /// header. The key of an internal record also equals each name in it, and for a metadata record the topic that it
    /// is about.
    bool matches(const Pattern& pattern, const Record& record, std::optional<RecordPart> part) const;
    /// False only if matches() is false for all parts. It decodes nothing.
    bool mayMatch(const Pattern& pattern, const Record& record) const;

private:
    bool mayBeInternal(const Record& record) const;
    bool mayMatchDecoded(const Pattern& pattern, const Record& record, RecordPart part) const;
    bool matchesPart(const Pattern& pattern, const Record& record, RecordPart part) const;

    InternalDecoder decoder_{std::string_view()};
};

} // namespace core
