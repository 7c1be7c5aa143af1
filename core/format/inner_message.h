#pragma once
// The messages inside a compressed wrapper message of magic 0 or 1 (record batches 7.3). Each has a CRC of its own. The
// broker verifies it only when a producer sends the message, and the Java consumer verifies it in place of the
// wrapper's.

#include <vector>

#include "core/format/record.h"

namespace core {

/// The first offset of a wrapper is known only when its records are read.
inline bool isWrapper(const BatchHeader& header)
{
    return header.isLegacy() && header.codec() != CodecId::None;
}

struct InnerCrc {
    std::uint32_t stored = 0;
    std::uint32_t computed = 0;
};

/// Of a record of magic 0 or 1 that was read from `stream`.
InnerCrc innerCrcOf(Bytes stream, const Record& record);

/// Whether the record, which was read from `stream`, is a message inside a wrapper and does not match its CRC.
inline bool failsInnerCrc(const BatchHeader& batch, Bytes stream, const Record& record)
{
    if (!isWrapper(batch)) {
        return false;
    }
    const InnerCrc crc = innerCrcOf(stream, record);
    return crc.stored != crc.computed;
}

/// An inner message as an uncompressed entry of a log, with the offset and timestamp that the wrapper gave it.
std::vector<std::byte> unwrappedMessage(const BatchHeader& wrapper, Bytes stream, const Record& record);

} // namespace core
