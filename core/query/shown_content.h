#pragma once
// What a row shows of a key or value where that is not its stored bytes: the kind and sentence of a record of an
// internal topic, the JSON that a schema decodes, or a binary number. A search finds these as well as the bytes.

#include <optional>
#include <string>

#include "core/payload/internal_record.h"
#include "core/query/pattern.h"

namespace core {

/// What a row shows instead of a key or value that has no schema. That is the number which Kafka's LongSerializer or
/// IntegerSerializer wrote, or the JSON of Kafka Connect with its payload before its schema. Nothing for other bytes.
std::optional<std::string> plainPreview(Bytes stored, RecordPart part);
/// The same for the window and a terminal, which get more guesses, each with its mark (serde_guess.h).
std::optional<std::string> previewWithGuesses(Bytes stored, RecordPart part);

class ShownContent {
public:
    ShownContent() = default; // of a topic that is not internal, without schemas
    explicit ShownContent(InternalDecoder decoder)
        : decoder_(std::move(decoder))
    {
    }

    const SchemaDecoder& schemas() const { return decoder_.schemas(); }

    /// Whether the pattern matches what is shown instead of the key or the value; without `part`, of either. The key
    /// of an internal record also equals each name in it, and for a metadata record the topic that it is about.
    bool matches(const Pattern& pattern, const Record& record, std::optional<RecordPart> part) const;
    /// False only if matches() is false for both parts. It decodes nothing.
    bool mayMatch(const Pattern& pattern, const Record& record) const;

private:
    bool mayBeInternal(const Record& record) const;
    bool matchesPart(const Pattern& pattern, const Record& record, RecordPart part) const;

    InternalDecoder decoder_{std::string_view()};
};

} // namespace core
