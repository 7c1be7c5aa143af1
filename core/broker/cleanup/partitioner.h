#pragma once
// The hashes by which Kafka assigns keys and groups to partitions. The partition is the hash modulo their count.

#include <cstdint>
#include <string_view>

#include "core/base/byte_cursor.h"

namespace core {

/// The Java producer's: murmur2 without the sign bit.
std::uint32_t javaKeyHash(Bytes key);
/// Utils.abs(id.hashCode()), which selects the coordinator of a group.
std::uint32_t coordinatorHash(std::string_view id);

} // namespace core
