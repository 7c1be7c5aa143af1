// The part of BatchFilter that looks inside records.
//
// A BatchFilter is a parsed search such as `key = a and size > 100`. Its `steps_` are the expression in postfix order.
// A Test step names a field, and has either the bounds `low` and `high` (inclusive) or a `pattern` for text.
// Field::Decoded is a named field inside a record, as in `customer.tier: gold`, and `decoded` is its test.
//
// A search first asks mayHoldMatch() whether a batch is worth decoding, and then testRecord() about each record.
// Text is looked for in the stored bytes, and then in what a row shows instead of them (`shown_`).

#include <algorithm>

#include "core/format/java_text.h"
#include "core/records/query/batch_filter.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// The name or the value may match, and for a pattern with an equals sign also NAME=VALUE.
bool headerMatches(const RecordHeader& header, const Pattern& pattern)
{
    if (pattern.matches(header.key) || (header.value && pattern.matches(*header.value)) ||
        matchesKnownHeader(pattern, header)) {
        return true;
    }
    if (!header.value || pattern.text().find('=') == std::string::npos) {
        return false;
    }
    const std::string joined = std::string(textOf(header.key)).append("=").append(textOf(*header.value));
    return pattern.matches(std::as_bytes(std::span(joined)));
}

} // namespace

bool BatchFilter::needsRecords() const
{
    // From KeySize on, Field lists what only a record can tell.
    return std::ranges::any_of(steps_, [](const Step& step) { return step.field >= Field::KeySize; });
}

bool BatchFilter::needsSchemas() const
{
    return std::ranges::any_of(steps_, [](const Step& step) { return step.field == Field::Decoded; });
}

bool BatchFilter::searchesShownText() const
{
    return std::ranges::any_of(steps_, [](const Step& step) {
        return step.pattern != nullptr && step.field != Field::Header &&
               step.pattern->kind() != Pattern::Kind::ContainsBytes;
    });
}

/// Returns what MatchFinder highlights in a record that was found. Negated tests are left out, because `not value: x`
/// does not search for an x.
std::vector<BatchFilter::ContentTest> BatchFilter::soughtContent() const
{
    std::vector<ContentTest> tests;
    for (const Step& step : steps_) {
        // A step without a pattern or a decoded field is no test of the content.
        if (step.isNegated || (step.pattern == nullptr && step.decoded == nullptr)) {
            continue;
        }
        ContentTest sought{.pattern = step.pattern, .field = step.decoded};
        if (step.field == Field::Key) {
            sought.part = RecordField::Part::Key;
        } else if (step.field == Field::Value) {
            sought.part = RecordField::Part::Value;
        } else if (step.field == Field::Header) {
            sought.part = RecordField::Part::Header;
        }
        tests.push_back(std::move(sought));
    }
    return tests;
}

bool BatchFilter::foundAnywhere(const Pattern& pattern, const Record& record) const
{
    const auto found = [&](const std::optional<Bytes>& bytes) { return bytes && pattern.matches(*bytes); };
    const auto foundInHeader = [&](const RecordHeader& header) { return found(header.key) || found(header.value); };
    return found(record.key) || found(record.value) || std::ranges::any_of(record.headers, foundInHeader) ||
           shown_.matches(pattern, record, std::nullopt);
}

BatchFilter::Outcome BatchFilter::testDecodedField(const Step& step, const Record& record) const
{
    // `name: content` also has a pattern, for the same words as literal text.
    const FieldTest::Result result = step.decoded->test(shown_.schemas(), record);
    if (result == FieldTest::Result::Passes || (step.pattern != nullptr && foundAnywhere(*step.pattern, record))) {
        return Outcome::Yes;
    }
    return result == FieldTest::Result::Unreadable ? Outcome::Maybe : Outcome::No;
}

bool BatchFilter::testRecord(const Step& step, const Record& record) const
{
    const auto within = [&](std::int64_t value) { return value >= step.low && value <= step.high; };
    const auto foundIn = [&](RecordPart part, const std::optional<Bytes>& bytes) {
        return (bytes && step.pattern->matches(*bytes)) || shown_.matches(*step.pattern, record, part);
    };

    switch (step.field) {
    case Field::LogOffset:
        return within(record.offset.value);
    case Field::Time:
        return step.time != nullptr ? step.time->holdsAt(record.timestamp) : within(record.timestamp.value);
    case Field::KeySize:
        return within(record.key ? std::ssize(*record.key) : -1);
    case Field::ValueSize:
        return within(record.value ? std::ssize(*record.value) : -1);
    case Field::RecordSize:
        return within(static_cast<std::int64_t>(contentBytesOf(record)));
    case Field::Key:
        return foundIn(RecordPart::Key, record.key);
    case Field::Value:
        return foundIn(RecordPart::Value, record.value);
    case Field::Header:
        return std::ranges::any_of(record.headers,
                                   [&](const RecordHeader& header) { return headerMatches(header, *step.pattern); });
    case Field::AnyText:
    default: // the other fields belong to the batch, and are not tested here
        return foundAnywhere(*step.pattern, record);
    }
}

/// False only if no record of the batch can pass the step, which saves decoding it.
bool BatchFilter::mayHoldMatch(const Step& step, Bytes log, const BatchHeader& header) const
{
    if (step.field == Field::LogOffset) {
        // A compressed batch of magic 0 or 1 stores only its last offset, and its count is then -1.
        const bool isFirstOffsetUnknown = header.count < 0;
        return header.lastOffset.value >= step.low && (isFirstOffsetUnknown || header.baseOffset.value <= step.high);
    }

    // The bytes of a batch show a match only if they are not compressed. NAME=VALUE and decoded fields are not in them.
    const bool isInBytes = step.pattern != nullptr && step.field != Field::Header && step.field != Field::Decoded;
    if (!isInBytes || header.codec() != CodecId::None || step.pattern->mayOccurIn(payloadOf(log, header))) {
        return true;
    }

    // Nor is what a row shows in their place. Finding such a record is still much quicker than searching each.
    bool mayShowMatch = false;
    thread_local BatchDecoder decoder; // keeps its memory for headers
    decoder.decodeInline(log, header, [&](const Record& record) {
        mayShowMatch = shown_.mayMatch(*step.pattern, record);
        return !mayShowMatch;
    });
    return mayShowMatch;
}

} // namespace core
