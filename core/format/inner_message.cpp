#include "core/format/inner_message.h"

#include "core/format/batch_layout.h"

namespace core {

namespace {

constexpr std::int8_t kWrappedAppendTime = 0x08; // the only attribute of an uncompressed message

} // namespace

InnerCrc innerCrcOf(Bytes stream, const Record& record)
{
    const Bytes entry = stream.subspan(record.pos, record.length);
    return {.stored = load(entry.data(), v1::kCrc), .computed = computeBatchCrc(entry, /*magic=*/0)};
}

std::vector<std::byte> unwrappedMessage(const BatchHeader& wrapper, Bytes stream, const Record& record)
{
    const Bytes inner = stream.subspan(record.pos, record.length);
    std::vector<std::byte> entry(inner.begin(), inner.end());
    store(entry.data(), v1::kOffset, record.offset.value);

    const bool hasTimestamp = load(entry.data(), v1::kMagic) == 1;
    if (hasTimestamp) {
        const bool isAppendTime = wrapper.timestampType() == TimestampType::LogAppendTime;
        store(entry.data(), v1::kAttributes, isAppendTime ? kWrappedAppendTime : std::int8_t{0});
        store(entry.data(), v1::kTimestamp, record.timestamp.value);
        store(entry.data(), v1::kCrc, computeBatchCrc(entry, /*magic=*/1));
    }
    return entry;
}

} // namespace core
