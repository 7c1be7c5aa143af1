#pragma once
// The partitions that the benchmarks read: written once into a directory, the same bytes on every run.

#include <cstdint>
#include <string>
#include <vector>

#include "core/format/batch.h"

namespace bench {

/// In the first value of each uncompressed partition, and nowhere else.
inline constexpr std::string_view kRareText = "cancelled";

struct Workload {
    std::string name; // "big", "small", "gzip" ...
    core::CodecId codec = core::CodecId::None;
    std::string dir;               // partition dir
    std::vector<std::string> logs; // paths of its .log files
    std::uint64_t bytes = 0;       // of all .log files
    std::uint64_t batches = 0;
    std::uint64_t records = 0;
    std::uint64_t largestBatch = 0;
};

/// Writes partitions of together about `bytes` below `root`: half of it uncompressed in batches of 64 KiB, a quarter in
/// batches of one record, an eighth in those of six with a producer, the rest compressed by each codec.
std::vector<Workload> writeWorkloads(const std::string& root, std::uint64_t bytes);

/// A partition of one segment of about `bytes` in batches of `records`, for a reader that takes its time.
Workload writeBatchesOf(int records, core::CodecId codec, const std::string& root, std::uint64_t bytes);

/// A partition of one segment of about `bytes`, in batches of six records of one producer.
Workload writeSegment(const std::string& root, const std::string& name, std::uint64_t bytes);

/// A partition of one segment of about `bytes`: JSON records with a key and a header, in batches of 16 KiB.
Workload writeOrders(const std::string& root, std::uint64_t bytes);

/// The same with records of about 100 bytes and no header.
Workload writeEvents(const std::string& root, std::uint64_t bytes);

/// The records of writeOrders() or writeEvents() in the partitions of one topic, which were all written at the same time
/// and have four segments each.
std::vector<Workload> writeTopic(const std::string& root, bool wholeOrders, std::uint64_t partitions,
                                 std::uint64_t bytes);

/// A topic whose partitions were all written at the same time, and have one zstd batch of about 1 MB each: 10,000
/// records of writeEvents(), or one value. Returns the size of all logs.
std::uint64_t writeLargeBatches(const std::string& root, std::uint64_t partitions, bool hasOneValue);

/// The records of writeOrders() or writeEvents(), with keys that are drawn at random from so many. With 0, all differ.
Workload writeChangelog(const std::string& root, bool wholeOrders, std::uint64_t keys, std::uint64_t bytes);

inline constexpr core::Offset kOldPartitionStart{4'300'000'000};
/// The records of writeOrders() in a partition that has been in use for long, so that its offsets have ten digits.
Workload writeOldPartition(const std::string& root, const std::string& name, std::uint64_t segments,
                           std::uint64_t bytesEach);

/// A partition of about this many records of a dozen bytes, in batches of 100.
Workload writeSmallRecords(const std::string& root, const std::string& name, std::uint64_t records);

/// A partition of `count` small segments.
Workload writeSegments(const std::string& root, const std::string& name, std::uint64_t count,
                       std::uint64_t bytesEach = 64 << 10);

/// How busy a shop is at this time: from 0.1 at night to 0.5 in the afternoon, and 1 in a rush on every fifth day.
double dailyLoad(std::int64_t timestamp);
/// An old partition that gets two segments a day. Its rate and the sizes of its batches follow dailyLoad().
Workload writeDailyTraffic(const std::string& root, std::uint64_t segments, std::uint64_t bytesEach);

/// Segments with `bytesEach` of index files: every batch has an entry, so the logs are less than four times as large.
Workload writeLargeIndexes(const std::string& root, const std::string& name, std::uint64_t count,
                           std::uint64_t bytesEach);

/// A partition with about this many producer IDs.
void writeProducers(const std::string& root, std::uint64_t producers);

/// Partitions of one small segment each, in the log dir `root`. Returns their log end offset.
core::Offset writeLogDir(const std::string& root, std::uint64_t partitions);
/// The same with the partitions spread over topics, whose names have twenty dotted prefixes.
void writeTopics(const std::string& root, std::uint64_t topics, std::uint64_t partitionsInTopic);

/// The usual lines of a busy broker, with a stack trace after every so many pairs of them.
void writeServerLog(const std::string& path, std::uint64_t bytes, std::uint64_t pairs, int frames);

/// Three brokers whose files are hard links to those of the log dir `source`.
void linkBrokers(const std::string& source, const std::string& cluster);

/// The other links keep the intact file.
void corruptCopyOf(const std::string& log);

} // namespace bench
