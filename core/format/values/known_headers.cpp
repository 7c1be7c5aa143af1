#include "core/format/values/known_headers.h"

#include <algorithm>

#include "core/format/values/logical_types.h"

namespace core {

namespace {

struct KnownHeaderRow {
    std::string_view name;
    std::string_view type;
    std::size_t size; // 0: as few bytes as the number needs, from BigInteger.toByteArray()
    bool isCommonName = false;
};

/// Backup tools use some of the names too, for little-endian numbers. Read as big-endian, those are nearly always
/// above this, which is the year 2109 in milliseconds.
constexpr std::int64_t kLargestOfCommonHeader = std::int64_t{1} << 42;

constexpr std::string_view kTimeHeaderType = "timestamp";

/// From Spring's KafkaHeaders, RetryTopicHeaders and KafkaMessageChannelBinder.
constexpr auto kKnownHeaders = std::to_array<KnownHeaderRow>({
    {"kafka_dlt-original-partition", "int32", 4},
    {"kafka_dlt-original-offset", "int64", 8},
    {"kafka_dlt-original-timestamp", kTimeHeaderType, 8},
    {"kafka_original-partition", "int32", 4},
    {"kafka_original-offset", "int64", 8},
    {"kafka_original-timestamp", kTimeHeaderType, 8},
    {"kafka_deliveryAttempt", "int32", 4},
    {"kafka_replyPartition", "int32", 4},
    {"retry_topic-attempts", "int32", 0}, // early versions wrote one byte
    {"retry_topic-original-timestamp", kTimeHeaderType, 0},
    {"retry_topic-backoff-timestamp", kTimeHeaderType, 0},
    {"x-original-partition", "int32", 4},
    {"x-original-offset", "int64", 8, true},
    {"x-original-timestamp", kTimeHeaderType, 8, true},
});

/// Empty for Kafka's -1, which stands for no timestamp.
std::string timeOfHeader(std::int64_t ms)
{
    std::string json;
    ValueWriter writer(json, /*withNodes=*/false);
    if (ms < 0 || !writeDateTime(writer, 0, ms, 3, /*utc=*/true)) {
        return {};
    }
    return std::string(writer.json().substr(1, writer.json().size() - 2));
}

} // namespace

std::optional<KnownHeader> readKnownHeader(const RecordHeader& header)
{
    if (!mayBeKnownHeader(header)) {
        return std::nullopt;
    }
    const Bytes value = header.value.value_or(Bytes());
    const auto* const row = std::ranges::find(kKnownHeaders, textOf(header.key), &KnownHeaderRow::name);
    if (row == kKnownHeaders.end() || (row->size != 0 && row->size != value.size())) {
        return std::nullopt;
    }

    std::uint64_t bits = value[0] == std::byte{0xff} ? ~std::uint64_t{0} : 0;
    for (const std::byte byte : value) {
        bits = bits << 8U | std::to_integer<std::uint64_t>(byte);
    }
    const auto number = static_cast<std::int64_t>(bits);
    if (row->isCommonName && (number < -1 || number > kLargestOfCommonHeader)) {
        return std::nullopt;
    }
    return KnownHeader{
        .number = number, .time = row->type == kTimeHeaderType ? timeOfHeader(number) : "", .type = row->type};
}

} // namespace core
