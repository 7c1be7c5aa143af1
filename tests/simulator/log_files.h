#pragma once
// The files of a replica: how a broker leaves them, and what it makes of them when it starts.

#include "tests/simulator/files.h"
#include "tests/simulator/metadata.h"

namespace sim {

struct IndexSettings {
    std::size_t intervalBytes = 4096;
    std::size_t activeBytes = 0; // the preallocated size in a broker that was not stopped; 0: trimmed
};

/// `dir` ends in "/".
void writeLog(Files& files, const std::string& dir, const Log& log, const IndexSettings& index, std::int64_t now);

/// The batch at `pos`. Nothing if no header fits there.
std::optional<Batch> batchAt(const ByteVector& file, std::size_t pos);

/// The line of a partition such as "orders-0" in a checkpoint of a log dir; 0 if it has none.
std::int64_t checkpointOf(const Files& files, const std::string& path, const std::string& partition);

struct LoadedLog {
    Log log = {};
    std::string failure = {}; // why the broker stops, or takes the log dir offline
};

/// As Kafka 3.9 and 4 load it, from whichever log dir of the broker has it.
LoadedLog loadLog(const Files& files, int broker, const Partition& partition);

/// Whether a fetch of the offset starts at a position of this .log file from which batches lead to an intact one.
bool indexLeadsTo(std::int64_t offset, const Files& files, const std::string& log);

} // namespace sim
