#pragma once
// The fast path for well-formed records of magic 2 without headers. It is inlined into its caller, so fields that the
// caller ignores cost nothing. RecordReader handles every other record and names faults.

#include "core/format/record.h"

namespace core {

struct PlainRecordsRead {
    std::size_t bytes = 0;
    std::int32_t records = 0;
    bool stopped = false; // by the sink
};

namespace detail {

/// Reads a zigzag varint of up to four bytes that ends before `end`.
[[gnu::always_inline]] inline bool readShortVarint(const std::byte*& at, const std::byte* end, std::int32_t& value)
{
    std::uint32_t raw = 0;
#pragma GCC unroll 4
    for (unsigned shift = 0; shift < 28; shift += 7) {
        if (at == end) [[unlikely]] {
            return false;
        }
        const auto group = static_cast<std::uint32_t>(*at++);
        if (group < 0x80) {
            raw |= group << shift;
            value = static_cast<std::int32_t>((raw >> 1) ^ (0U - (raw & 1U)));
            return true;
        }
        raw |= (group & 0x7fU) << shift;
    }
    return false;
}

/// Reads a key or a value with its length. A negative length means null, and leaves `blob` empty.
[[gnu::always_inline]] inline bool readPlainBlob(const std::byte*& at, const std::byte* end, std::optional<Bytes>& blob)
{
    std::int32_t length = 0;
    if (!readShortVarint(at, end, length) || length > end - at) [[unlikely]] {
        return false;
    }
    if (length >= 0) {
        blob.emplace(at, static_cast<std::size_t>(length));
        at += length;
    }
    return true;
}

} // namespace detail

/// Passes the leading plain records of `stream` to `sink`, until it returns false.
template <class Sink>
PlainRecordsRead readPlainRecords(Bytes stream, const BatchHeader& header, Sink& sink)
{
    const bool appendTime = header.timestampType() == TimestampType::LogAppendTime;
    const std::int32_t count = header.isLegacy() ? 0 : header.count;
    const std::byte* const streamEnd = stream.data() + stream.size();
    PlainRecordsRead read;
    while (read.records < count && !read.stopped) {
        const std::byte* at = stream.data() + read.bytes;
        std::int32_t length = 0;
        if (!detail::readShortVarint(at, streamEnd, length) || length < 2 || length > streamEnd - at) [[unlikely]] {
            break;
        }

        // A record without headers ends in a single byte, its header count of 0. All other fields must end there.
        const std::byte* const headerCount = at + length - 1;
        std::int32_t timestampDelta = 0;
        std::int32_t offsetDelta = 0;
        Record record;
        ++at; // attributes
        if (!detail::readShortVarint(at, headerCount, timestampDelta) ||
            !detail::readShortVarint(at, headerCount, offsetDelta) ||
            !detail::readPlainBlob(at, headerCount, record.key) ||
            !detail::readPlainBlob(at, headerCount, record.value) || at != headerCount || *headerCount != std::byte{0})
            [[unlikely]] {
            break;
        }

        record.pos = read.bytes;
        read.bytes = static_cast<std::size_t>(headerCount + 1 - stream.data());
        record.length = read.bytes - record.pos;
        record.offset = header.baseOffset + offsetDelta;
        record.timestamp = appendTime ? header.maxTimestamp : header.baseTimestamp + timestampDelta;
        record.sequence = header.baseSequence < 0 ? -1 : addToSequence(header.baseSequence, offsetDelta);
        ++read.records;
        read.stopped = !sink(record);
    }
    return read;
}

} // namespace core
