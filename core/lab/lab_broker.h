#pragma once
// A broker of the lab, and its producers, which behave like the Java client and outlive restarts.

#include <set>
#include <tuple>

#include "core/lab/lab_log.h"

namespace core {

inline constexpr const char* kLabRollSetting = "log.roll.ms";

struct LabSender {
    std::string name = {}; // empty: a producer without idempotence
    bool transactional = false;

    friend bool operator<(const LabSender& a, const LabSender& b)
    {
        return std::tie(a.name, a.transactional) < std::tie(b.name, b.transactional);
    }
};

class LabBroker {
public:
    LabBroker()
        : LabBroker(1)
    {
    }
    explicit LabBroker(int node);

    LabFiles files;
    std::map<std::string, LabLog> logs; // by topic; each has one partition

    int node() const { return node_; }
    bool isRunning() const { return running_; }
    /// Throws LabRefusal unless isRunning() equals `wanted`.
    void requireRunning(bool wanted = true) const;
    /// The Kafka version of the last startup and the settings of all topics.
    Settings settings() const;

    /// Adds a log without files. An empty `topicId` is derived from the name.
    LabLog& addTopic(const PartitionDirName& name, std::string topicId, Settings topicSettings);
    /// Makes this the stopped broker of a copy of `partition`.
    void copyIn(const PartitionDir& partition, const Settings& topicSettings);

    /// Sends one batch as the producer would, with its ID, epoch and sequence. Returns the header as it was written.
    BatchHeader send(const LabWork& work, LabLog& log, const LabSender& sender, CodecId codec,
                     std::vector<Record> records);
    /// Empty for a producer that is not one of the lab's.
    std::string producerName(std::int64_t id) const;
    /// Begins a transaction, and returns the producer ID.
    std::int64_t begin(const std::string& name);
    void endTransaction(const LabWork& work, const std::string& name, ControlType type);

    /// The producers that wrote to `other` continue with this broker, which is the new leader.
    void takeProducersOf(const LabBroker& other);

    void checkpointHighWatermarks();
    void checkpointLogStarts();
    void checkpoint();
    /// Raises all leader epochs by one.
    void elect();
    void stop();
    void kill();
    /// Keeps only `bytes` of the batch that was appended last.
    void tearLastBatch(const LabWork& work, const std::string& bytes);
    /// Sets the broker's log.roll.ms, which applies to the topics without a segment.ms, or takes it back.
    void overrideRollMs(std::optional<std::int64_t> ms);
    StartPrediction start(const Release& release, const RunContext& run);
    const Release& release() const { return release_; }

private:
    struct Client {
        std::int64_t id = 0;
        std::int16_t epoch = 0;
        std::map<std::string, std::int32_t> sequences = {}; // the next one, by topic
        bool inTransaction = false;
        bool mustAbort = false;            // a batch of the transaction was refused
        std::set<std::string> topics = {}; // of the transaction

        void bumpEpoch();
        void refuseAfterError() const;
    };

    /// Creates the producer on first use.
    Client& client(const LabSender& sender);
    Client& transactionOf(const std::string& name);
    void writeCheckpoint(const char* file, const std::function<std::optional<Offset>(const LabLog&)>& offsetOf);
    void resume(LabLog& log, const StartPrediction& startup, const LabFiles& before);

    int node_;
    bool running_ = true;
    Release release_ = kLabRelease;
    std::optional<std::int64_t> rollMs_;
    std::int64_t brokerEpoch_ = 1;
    std::map<LabSender, Client> clients_;
    std::int64_t nextProducerId_ = 0;
    std::optional<std::int32_t> coordinatorEpoch_; // the leader epoch of __transaction_state, once that exists
    std::string lastAppended_;                     // a topic
};

} // namespace core
