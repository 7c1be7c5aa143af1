#pragma once
// The log directory of a stopped production broker, and copies of it that have one fault.

#include <cstdint>
#include <string>

namespace bench {

/// The partition that gets the faults. It has one closed segment and the active one, and is the last to be checked.
inline constexpr const char* kFaultyPartition = "visits-0";

struct ProductionShape {
    std::uint64_t segmentBytes = 0;
    std::uint64_t largePartitions = 0; // besides kFaultyPartition; each has six segments
    std::uint64_t smallPartitions = 0;
};

/// Returns the size of the large segments together.
std::uint64_t writeProductionBroker(const std::string& logDir, const ProductionShape& shape);

enum class Fault : std::uint8_t { None, CorruptIndex, ZeroedPage, FlippedBit, TornTail };

/// The large files of the other partitions are hard links, so that a copy takes little room.
void copyWithFault(const std::string& logDir, const std::string& copy, Fault fault);

} // namespace bench
