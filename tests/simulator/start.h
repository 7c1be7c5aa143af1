#pragma once
// Starts simulated brokers on a tree of files, and reads a partition as a consumer does.

#include "tests/simulator/files.h"
#include "tests/simulator/metadata.h"

namespace sim {

/// Every broker that some order of starting makes the leader.
Brokers possibleLeaders(const Files& files, const Metadata& metadata, const Partition& partition,
                        const Brokers& running);

struct StartedReplica {
    int broker;
    Log log = {};
    std::string failure = {}; // why it does not load
    bool inSync = true;
};

/// A replica once its broker has loaded it, before any election.
StartedReplica loadReplica(const Files& files, Mode mode, const Partition& partition, int broker);

/// The replicas once the followers have truncated and fetched. Nobody follows a leader that does not load.
std::vector<StartedReplica> start(const Files& files, Mode mode, const Partition& partition, int leader);

struct ReadRecord {
    enum class Fate : std::uint8_t { Delivered, Aborted, Open, Marker };
    std::int64_t offset;
    std::int64_t time;
    Fate fate;
};

struct Reading {
    std::vector<ReadRecord> records = {};
    std::optional<std::int64_t> failsAt = {}; // the first offset where a fetch fails; the rest is read after a seek
};

/// With `read_committed`, from the log start.
Reading consume(const Log& log);

/// The metadata of real KRaft nodes, from the log that reaches furthest.
Metadata readMetadata(const std::filesystem::path& root, const Brokers& brokers);

} // namespace sim
