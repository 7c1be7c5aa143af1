#include "core/records/query/shown_content.h"

#include <algorithm>
#include <array>

#include "core/format/java_text.h"
#include "core/format/uuid.h"
#include "core/format/values/connect_json.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/self_described.h"
#include "core/records/query/serde_guess.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/record_sentence.h"

namespace core {

namespace {

/// The fields that name what a metadata record is about.
constexpr std::array<std::string_view, 3> kSubjectFields = {"Name", "TopicName", "ResourceName"};

bool hasSizeOfNumber(const std::optional<Bytes>& stored)
{
    return stored && (stored->size() == sizeof(std::int64_t) || stored->size() == sizeof(std::int32_t));
}

/// Whether a key or value is null, or begins as no format does that is shown otherwise than it is stored.
bool beginsLikePlainText(const std::optional<Bytes>& stored)
{
    return !stored || (stored->size() >= sizeof(std::uint32_t) && !beginsLikeBinary(*stored) &&
                       !mayBeConnectJson(textOf(*stored)));
}

bool matchesShownText(const Pattern& pattern, std::string_view text)
{
    return pattern.matches(std::as_bytes(std::span(text)));
}

/// The window groups the digits of offsets and counts, and the command line does not.
std::string withGroupedDigits(const TextArg& arg)
{
    std::string text = english(arg);
    if (arg.kind == TextArg::Kind::LogOffset || arg.kind == TextArg::Kind::Count) {
        const std::size_t firstDigit = arg.number < 0 ? 1 : 0;
        for (std::size_t end = text.size(); end > firstDigit + 3; end -= 3) {
            text.insert(end - 3, ",");
        }
    }
    return text;
}

bool matchesSentence(const Pattern& pattern, const Text& sentence)
{
    const std::string plain = english(sentence);
    const bool mayHaveGroups = pattern.text().find(',') != std::string::npos;
    return matchesShownText(pattern, plain) ||
           (mayHaveGroups && matchesShownText(pattern, fillIn(sentence.sentence.many, sentence, withGroupedDigits)));
}

/// Every string of a key is a name. Of a value, only kSubjectFields count. A topic ID stands for itself and its name.
bool hasName(const InternalRecord& record, const PayloadValue& fields, std::string_view name)
{
    return std::ranges::any_of(fields.of, [&](const PayloadValue& part) {
        if (part.field == nullptr || part.field->array || !part.inVersion || part.null) {
            return false;
        }
        const std::string_view fieldName = part.field->name;
        if (part.field->type == SchemaType::Struct) {
            return hasName(record, part, name);
        }
        if (part.field->type == SchemaType::Uuid && fieldName == "TopicId") {
            const std::string id = uuidText(part.bytes);
            const ClusterTopic* const topic = record.cluster != nullptr ? record.cluster->topicOfId(id) : nullptr;
            return id == name || (topic != nullptr && topic->name == name);
        }
        const bool isName = record.key || std::ranges::count(kSubjectFields, fieldName) > 0;
        return part.field->type == SchemaType::String && isName && part.text() == name;
    });
}

/// A row shows the kind of the record as its key, and a sentence as its value.
bool matchesInternalRecord(const Pattern& pattern, const InternalRecord& record, std::optional<RecordPart> part)
{
    if (part != RecordPart::Value && record.kind != nullptr && matchesShownText(pattern, record.kind->name)) {
        return true;
    }
    if (part != RecordPart::Key) {
        return matchesSentence(pattern, recordSentence(record));
    }

    // Metadata records have no key, so their value says what they are about.
    const std::optional<PayloadMessage>& subject = hasFrames(record.topic) ? record.value : record.key;
    return pattern.kind() == Pattern::Kind::Equals && subject && hasName(record, subject->root, pattern.text());
}

/// A windowed key equals the key inside it.
bool matchesWindowedKey(const Pattern& pattern, Bytes stored)
{
    const auto window = pattern.kind() == Pattern::Kind::Equals ? windowedKeyOf(stored) : std::nullopt;
    return window && matchesShownText(pattern, window->key);
}

bool matchesBinaryNumber(const Pattern& pattern, Bytes stored, RecordPart part)
{
    if (const std::optional<std::int64_t> number = binaryNumberOf(stored, part)) {
        return matchesShownText(pattern, std::to_string(*number));
    }
    // A few digits without a point would occur in most fractions.
    const bool asksForDouble = pattern.kind() == Pattern::Kind::Equals || pattern.text().find('.') != std::string::npos;
    const auto digits = asksForDouble && part == RecordPart::Value ? binaryDoubleOf(stored) : std::nullopt;
    return digits && matchesShownText(pattern, *digits);
}

/// A key that is one string equals that string, with or without its quotes.
bool matchesDecodedJson(const Pattern& pattern, std::string_view json)
{
    const bool isString = json.size() >= 2 && json.starts_with('"');
    return matchesShownText(pattern, json) || (isString && matchesShownText(pattern, json.substr(1, json.size() - 2)));
}

bool matchesAnyKnownHeader(const Pattern& pattern, const Record& record)
{
    return std::ranges::any_of(record.headers, [&pattern](const RecordHeader& header) {
        return mayBeKnownHeader(header) && matchesKnownHeader(pattern, header);
    });
}

/// A converted field is a number, a time or a duration in quotes, which a text must lie inside of or reach across.
bool mayMatchConvertedField(const Pattern& pattern)
{
    const std::string& text = pattern.text();
    const bool hasDigit = std::ranges::any_of(text, [](char c) { return c >= '0' && c <= '9'; });
    return pattern.kind() == Pattern::Kind::Regex ||
           (hasDigit && (text.find_first_not_of("0123456789+-.:EPSTZepstz") == std::string::npos ||
                         text.find('"') != std::string::npos));
}

/// Only a converted field differs from what is stored. But the payload alone can equal a pattern.
bool mayMatchOnlyInPayload(const Pattern& pattern, std::string_view envelope)
{
    if (pattern.kind() == Pattern::Kind::Equals &&
        (pattern.text().find_first_of("{[") == 0 || pattern.mayOccurIn(textAsBytes(envelope)))) {
        return true;
    }
    return mayMatchConvertedField(pattern) && mayHaveConnectConversions(envelope);
}

} // namespace

bool matchesKnownHeader(const Pattern& pattern, const RecordHeader& header)
{
    const std::optional<KnownHeader> known = readKnownHeader(header);
    if (!known || pattern.kind() == Pattern::Kind::ContainsBytes) {
        return false;
    }
    const bool mayHaveName = pattern.text().find('=') != std::string::npos;
    return std::ranges::any_of(std::array{known->text(), std::to_string(known->number)}, [&](const std::string& text) {
        return matchesShownText(pattern, text) ||
               (mayHaveName && matchesShownText(pattern, std::string(textOf(header.key)) + '=' + text));
    });
}

std::optional<std::string> plainPreview(Bytes stored, RecordPart part)
{
    const std::optional<std::int64_t> number = binaryNumberOf(stored, part);
    return number ? std::optional(std::to_string(*number)) : std::nullopt;
}

bool ShownContent::mayBeInternal(const Record& record) const
{
    if (decoder_.isInternal() || decoder_.neverDecodes()) {
        return decoder_.isInternal();
    }
    // The topic of a lone file is guessed for each record, which is slow. An internal key starts with a small type of
    // 16 bits, and a record without a key with frame version 1.
    const Bytes start = record.key.value_or(record.value.value_or(Bytes()));
    return !start.empty() && start[0] == (record.key ? std::byte{0} : std::byte{1});
}

bool ShownContent::mayMatch(const Pattern& pattern, const Record& record) const
{
    if (pattern.kind() == Pattern::Kind::ContainsBytes) {
        return false;
    }
    const bool mayShowNumber = hasSizeOfNumber(record.key) || hasSizeOfNumber(record.value);
    if ((mayShowNumber && pattern.mayMatchNumber()) || mayBeInternal(record) ||
        (record.key && matchesWindowedKey(pattern, *record.key)) || matchesAnyKnownHeader(pattern, record)) {
        return true;
    }

    // A search asks this of every record, and most are text.
    const bool isPlainText = beginsLikePlainText(record.key) && beginsLikePlainText(record.value) &&
                             !schemas().mayNeedDecodingOfText(record);
    return !isPlainText &&
           (mayMatchDecoded(pattern, record, RecordPart::Key) || mayMatchDecoded(pattern, record, RecordPart::Value));
}

bool ShownContent::mayMatchDecoded(const Pattern& pattern, const Record& record, RecordPart part) const
{
    const std::string_view stored = textOf((part == RecordPart::Key ? record.key : record.value).value_or(Bytes()));
    return schemas().mayNeedDecoding(record, part) ||
           (mayBeConnectJson(stored) && mayMatchOnlyInPayload(pattern, stored));
}

bool ShownContent::matches(const Pattern& pattern, const Record& record, std::optional<RecordPart> part) const
{
    if (pattern.kind() == Pattern::Kind::ContainsBytes) {
        return false;
    }
    if (mayBeInternal(record)) {
        if (const std::optional<InternalRecord> internal = decoder_.read(record.key, record.value)) {
            return matchesInternalRecord(pattern, *internal, part);
        }
    }
    return (part != RecordPart::Value && matchesPart(pattern, record, RecordPart::Key)) ||
           (part != RecordPart::Key && matchesPart(pattern, record, RecordPart::Value)) ||
           (!part && matchesAnyKnownHeader(pattern, record));
}

bool ShownContent::matchesPart(const Pattern& pattern, const Record& record, RecordPart part) const
{
    const std::optional<Bytes>& stored = part == RecordPart::Key ? record.key : record.value;
    if (!stored) {
        return false;
    }

    if (mayMatchDecoded(pattern, record, part)) {
        std::string json;
        const Decoding decoding = schemas().appendJson(json, record, part);
        if (decoding.state != Decoding::State::Plain) {
            return decoding.hasValue() && matchesDecodedJson(pattern, json);
        }
    }
    return (part == RecordPart::Key && matchesWindowedKey(pattern, *stored)) ||
           (pattern.mayMatchNumber() && matchesBinaryNumber(pattern, *stored, part));
}

} // namespace core
