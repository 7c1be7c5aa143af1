// The part of BatchFilter that looks inside records.

#include <algorithm>

#include "core/format/java_text.h"
#include "core/payload/internal_record.h"
#include "core/query/batch_filter.h"
#include "core/segment/decode.h"

namespace core {

namespace {

bool headerMatches(const RecordHeader& header, const Pattern& pattern)
{
    if (pattern.matches(header.key) || (header.value && pattern.matches(*header.value))) {
        return true;
    }
    if (!header.value || pattern.text().find('=') == std::string::npos) {
        return false;
    }
    const std::string joined = std::string(textOf(header.key)).append("=").append(textOf(*header.value));
    return pattern.matches(std::as_bytes(std::span(joined)));
}

} // namespace

void BatchFilter::setPartition(const PartitionDir& partition)
{
    topic_ = partition.name ? internalTopicOf(partition.name->topic) : std::nullopt;
}

bool BatchFilter::needsRecords() const
{
    return std::ranges::any_of(steps_, [](const Step& step) { return step.field >= Field::KeySize; });
}

bool BatchFilter::needsSchemas() const
{
    return std::ranges::any_of(steps_, [](const Step& step) { return step.field == Field::Decoded; });
}

std::size_t BatchFilter::firstMatchIn(Bytes value) const
{
    for (const Step& step : steps_) {
        if (step.pattern != nullptr && step.field != Field::Key && step.field != Field::Header) {
            if (const auto found = step.pattern->find(value)) {
                return *found;
            }
        }
    }
    return 0;
}

bool BatchFilter::testRecord(const Step& step, const Record& record) const
{
    const auto within = [&](std::int64_t value) { return value >= step.low && value <= step.high; };
    const auto found = [&](const std::optional<Bytes>& bytes) { return bytes && step.pattern->matches(*bytes); };
    const auto foundAnywhere = [&] {
        return found(record.key) || found(record.value) ||
               std::ranges::any_of(record.headers, [&](const RecordHeader& header) {
                   return found(header.key) || found(header.value);
               });
    };

    switch (step.field) {
    case Field::LogOffset:
        return within(record.offset.value);
    case Field::Time:
        return within(record.timestamp.value);
    case Field::KeySize:
        return within(record.key ? std::ssize(*record.key) : -1);
    case Field::ValueSize:
        return within(record.value ? std::ssize(*record.value) : -1);
    case Field::Decoded:
        return step.decoded->passes(schemas_, record) || (step.pattern != nullptr && foundAnywhere());
    case Field::Key:
        return found(record.key) || (topic_ && record.key && step.pattern->kind() == Pattern::Kind::Equals &&
                                     keyNames(*topic_, *record.key, step.pattern->text()));
    case Field::Value:
        return found(record.value);
    case Field::Header:
        return std::ranges::any_of(record.headers,
                                   [&](const RecordHeader& header) { return headerMatches(header, *step.pattern); });
    default:
        return foundAnywhere();
    }
}

bool BatchFilter::mayHoldMatch(const Step& step, Bytes log, const BatchHeader& header)
{
    if (step.field == Field::LogOffset) { // a compressed legacy batch stores only its last offset
        return header.lastOffset.value >= step.low && (header.count < 0 || header.baseOffset.value <= step.high);
    }
    return step.pattern == nullptr || step.field == Field::Header || step.field == Field::Decoded ||
           header.codec() != CodecId::None || step.pattern->mayOccurIn(payloadOf(log, header));
}

} // namespace core
