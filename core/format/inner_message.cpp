#include "core/format/inner_message.h"

#include "core/format/batch_layout.h"

namespace core {

namespace {

constexpr auto kWrappedOffset = place<std::int64_t>(kMessageV1, "offset");
constexpr auto kWrappedCrc = place<std::uint32_t>(kMessageV1, "crc");
constexpr auto kWrappedMagic = place<std::int8_t>(kMessageV1, "magic");
constexpr auto kWrappedAttributes = place<std::int8_t>(kMessageV1, "attributes");
constexpr auto kWrappedTimestamp = place<std::int64_t>(kMessageV1, "timestamp");
constexpr std::int8_t kWrappedAppendTime = 0x08; // the only attribute of an uncompressed message

} // namespace

InnerCrc innerCrcOf(Bytes stream, const Record& record)
{
    const Bytes entry = stream.subspan(record.pos, record.length);
    return {.stored = load(entry.data(), kWrappedCrc), .computed = computeBatchCrc(entry, /*magic=*/0)};
}

std::vector<std::byte> unwrappedMessage(const BatchHeader& wrapper, Bytes stream, const Record& record)
{
    const Bytes inner = stream.subspan(record.pos, record.length);
    std::vector<std::byte> entry(inner.begin(), inner.end());
    store(entry.data(), kWrappedOffset, record.offset.value);

    const bool hasTimestamp = load(entry.data(), kWrappedMagic) == 1;
    if (hasTimestamp) {
        const bool isAppendTime = wrapper.timestampType() == TimestampType::LogAppendTime;
        store(entry.data(), kWrappedAttributes, isAppendTime ? kWrappedAppendTime : std::int8_t{0});
        store(entry.data(), kWrappedTimestamp, record.timestamp.value);
        store(entry.data(), kWrappedCrc, computeBatchCrc(entry, /*magic=*/1));
    }
    return entry;
}

} // namespace core
