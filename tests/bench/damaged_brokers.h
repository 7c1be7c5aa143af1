#pragma once
// Stopped brokers whose one partition is damaged in `count` places. They have all their files, so that `check` also
// simulates the repair, and counts the records to export.

#include <cstdint>
#include <string>

namespace bench {

/// In one segment. Each place has the end of one batch and the header of the next.
void writeZeroedPlaces(const std::string& logDir, std::uint64_t count);
/// In one segment. Each has one flipped bit in a record.
void writeFlippedBatches(const std::string& logDir, std::uint64_t count);
/// Every second segment is gone. The keys repeat, so compaction does not explain that.
void writeGaps(const std::string& logDir, std::uint64_t count);
/// Each has a batch that no single bit corrects.
void writeCorruptSegments(const std::string& logDir, std::uint64_t count);

/// One segment of about `bytes`, which takes several rounds of corrections: of flipped bits in records, and in headers.
void writeCorrectableSegment(const std::string& logDir, std::uint64_t bytes, std::uint64_t count);

} // namespace bench
