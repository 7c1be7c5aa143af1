#pragma once
// What the controller of a simulated cluster knows, whom it elects, and the metadata log that it writes.

#include <set>

#include "tests/simulator/files.h"
#include "tests/simulator/log.h"

namespace sim {

using Brokers = std::vector<int>;

bool has(const Brokers& brokers, int broker);

enum class Mode : std::uint8_t { Elr, Kraft, ZooKeeper };

struct Partition {
    std::string topic;
    std::string topicId = {};
    int number = 0;
    std::map<std::string, std::string> settings = {};
    int minIsr = 1;
    bool unclean = false;
    Brokers replicas = {};
    Brokers isr = {};
    Brokers elr = {};
    Brokers lastKnownElr = {};
    Brokers adding = {};
    Brokers removing = {};
    int leader = -1;
    int leaderEpoch = 0;
    Brokers onSecondDisk = {};
    RemoteSegments remote = {};

    int diskOf(int broker) const { return has(onSecondDisk, broker) ? 1 : 0; }
    std::string logDir(int broker) const { return logDirOf(broker, diskOf(broker)); }
    bool isInternal() const { return topic.starts_with("__"); }
    std::string dir() const { return topic + "-" + std::to_string(number); }
    int effectiveMinIsr() const { return std::min(minIsr, static_cast<int>(replicas.size())); }
};

struct Metadata {
    Mode mode = Mode::Elr;
    int disks = 1; // of each broker
    std::vector<Partition> partitions = {};
    std::map<int, std::int64_t> brokerEpochs = {};
    std::set<int> active = {};
};

/// A UUID that depends on nothing but the number.
std::string uuidOf(std::uint64_t number);
std::string directoryIdOf(int broker, int disk);
ByteVector bootstrapCheckpoint(Mode mode);

class Controller {
public:
    Controller(Mode mode, int disks, const Brokers& voters, std::int64_t now);

    const Metadata& metadata() const { return metadata_; }
    const Log& log() const { return log_; }

    /// Writes the changes since the last call as one batch.
    void commit(std::int64_t now);

    /// The values in __remote_log_metadata that begin and finish the upload of a segment by the leader.
    std::vector<std::string> uploadRecords(std::size_t index, const Log& leader, const Segment& segment,
                                           std::int64_t now) const;

    void admit(int broker, bool stoppedCleanly);
    void fence(int broker);
    /// Replaces the topic of that name, if there is one.
    void createTopic(Partition partition);
    void changeIsr(std::size_t index, const Brokers& isr);
    void electNext(std::size_t index);
    void electUncleanly(std::size_t index);
    void reassign(std::size_t index, int from, int to);

private:
    /// Elects a leader if `changed` needs one, and records the difference.
    void settle(std::size_t index, Partition changed, bool unclean = false);

    Metadata metadata_;
    Log log_;
    std::vector<std::string> records_;
    std::uint64_t topicsCreated_ = 0;
    std::map<std::string, std::uint64_t> topicNumbers_; // from which their IDs are made
};

} // namespace sim
