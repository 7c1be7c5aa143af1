// Each partition is put into one State, and each state gives one finding with an example. The output of kafka-topics.sh
// is taken as it is. The end of a metadata log often shows only a cluster that is being stopped or restarted, so there
// a missing broker counts only if it has been gone for a while, and makes a problem only if the cluster went on without
// it. The metadata also shows throttles that were left behind, shared addresses and brokers without replicas.

#include "core/diagnosis/brokers/cluster_check.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

using NodeIds = std::vector<std::int32_t>;

/// A cluster that is stopped or restarted broker by broker passes through every state for a while.
constexpr std::int64_t kLastingMs = 300'000; // a broker that is down for this long stays down
constexpr std::int64_t kSettledMs = 15'000;  // a more recent change of a broker is still in progress

std::string listedIds(const NodeIds& ids, std::string_view separator = ",")
{
    return fmt::format("{}", fmt::join(ids, separator));
}

/// The brokers that can end the partition's trouble: those that can be elected, or those that are out of sync.
NodeIds neededBrokers(const ClusterPartition& partition)
{
    if (partition.leader < 0) {
        if (!partition.isr.empty()) {
            return partition.isr;
        }
        return partition.elr.empty() ? partition.replicas : partition.elr;
    }
    NodeIds missing = partition.replicas;
    std::erase_if(missing, [&](std::int32_t id) {
        return std::ranges::count(partition.isr, id) + std::ranges::count(partition.removing, id) > 0;
    });
    return missing;
}

/// Corrupt or missing records are reported as such, and may be the very ones that end a partition's trouble.
bool showsCurrentState(const ClusterState& metadata)
{
    return !metadata.lacksRecords() && !metadata.quorum.gap && metadata.lastTime;
}

class ClusterCheck {
public:
    /// Without `metadata`, the partitions are those that kafka-topics.sh has described.
    ClusterCheck(const Case& subject, std::size_t logDir, const ClusterState* metadata, std::vector<Finding>& found)
        : case_(subject)
        , logDir_(logDir)
        , broker_(subject.brokerOf(logDir))
        , metadata_(metadata)
        , found_(found)
    {
    }

    void checkDescribed()
    {
        for (const auto& each : case_.evidence().partitions) {
            hosts_.insert(each.second.replicas.begin(), each.second.replicas.end());
        }
        for (const auto& [name, partition] : case_.evidence().partitions) {
            take(name.substr(0, name.rfind('-')), name, partition);
        }
        reportStates();
    }

    void checkMetadata()
    {
        bool reassigns = false;
        for (const auto& [id, topic] : metadata_->topics) {
            for (const auto& [number, partition] : topic.partitions) {
                hosts_.insert(partition.replicas.begin(), partition.replicas.end());
                if (isWorthReporting(partition)) {
                    take(topic.name, topic.name + '-' + std::to_string(number), partition);
                }
                reassigns = reassigns || !partition.adding.empty();
            }
        }
        reportStates();
        if (!reassigns) {
            checkThrottles();
        }
        checkBrokers();
    }

private:
    enum State : std::uint8_t { // in the order in which they are reported
        NoLeader,
        UnderMinIsr,
        TooFewReplicas, // even all replicas together do not reach min.insync.replicas
        Reassigning,
        UnderReplicated,
        SingleCoordinator, // a partition of a coordinator has one replica, although there are more brokers
        Healthy
    };

    /// One partition in a state, and the number of all that are in it.
    struct Example {
        std::string topic;
        std::string name;
        const ClusterPartition* partition = nullptr;
        std::int64_t minIsr = 0;
        std::int64_t count = 0;
    };

    void report(FindingDraft finding)
    {
        finding.logDir = static_cast<std::uint32_t>(logDir_);
        found_.push_back(std::move(finding).finish());
    }

    bool isDown(std::int32_t id) const
    {
        return metadata_ != nullptr &&
               (!metadata_->quorum.brokers.contains(id) || metadata_->quorum.brokers.at(id).isDown());
    }

    /// For how long the broker had been up or down when the metadata ends.
    std::int64_t unchangedMs(std::int32_t id) const
    {
        const auto known = metadata_->quorum.brokers.find(id);
        return known == metadata_->quorum.brokers.end() ? INT64_MAX : *metadata_->lastTime - known->second.since;
    }

    /// The cluster has gone on without it, so this is no step of a shutdown.
    bool staysDown(std::int32_t id) const
    {
        const auto& brokers = metadata_->quorum.brokers;
        const auto cameUpLater = [&](const auto& other) { return other.second.upAt > brokers.at(id).since; };
        return isDown(id) && (unchangedMs(id) >= kLastingMs || std::ranges::any_of(brokers, cameUpLater));
    }

    /// Kafka 3.9.2 and 4.4.0 elect no replica that is assigned to a former disk, and hold no further election when the
    /// broker reports the new one.
    bool wasPassedOver(const ClusterPartition& partition) const
    {
        const auto isReady = [&](std::int32_t id) {
            return !isDown(id) &&
                   std::ranges::count(metadata_->quorum.brokers.at(id).logDirs, partition.directoryOf(id)) > 0;
        };
        const bool hasCandidate = !partition.isr.empty() || !partition.elr.empty() || partition.replicas.size() == 1;
        return metadata_ != nullptr && hasCandidate && std::ranges::all_of(neededBrokers(partition), isReady);
    }

    bool isStoppedHere(std::int32_t id) const
    {
        return isDown(id) && std::ranges::any_of(case_.brokers(), [&](const Broker& each) {
                   return each.nodeId == id && each.clusterId == broker_.clusterId && !each.running;
               });
    }

    /// A broker is missing, and it is neither a stopped one whose files are here nor one that is just going or coming.
    bool isWorthReporting(const ClusterPartition& partition) const
    {
        const auto stopped = [this](std::int32_t id) { return isStoppedHere(id); };
        const auto isPassing = [&](std::int32_t id) {
            return stopped(id) || (partition.adding.empty() && unchangedMs(id) < kSettledMs && !staysDown(id));
        };
        return !std::ranges::all_of(neededBrokers(partition), isPassing) &&
               (partition.leader >= 0 || std::ranges::none_of(partition.replicas, stopped));
    }

    State stateOf(const std::string& topic, const ClusterPartition& partition) const
    {
        if (partition.leader < 0) {
            return NoLeader;
        }

        // A KRaft broker lowers the requirement to the number of replicas.
        const bool tooFew = std::ssize(partition.replicas) < minIsr_;
        const bool isLowered = tooFew && partition.isr.size() == partition.replicas.size() &&
                               broker_.settings.release >= Release{3, 7, 0, 0};
        if (std::ssize(partition.isr) < minIsr_ && !isLowered) {
            return tooFew ? TooFewReplicas : UnderMinIsr;
        }
        if (partition.isr.size() < partition.replicas.size()) {
            return partition.adding.empty() ? UnderReplicated : Reassigning;
        }

        const bool coordinates = topic == kOffsetsTopic || topic == kTransactionTopic;
        return coordinates && partition.replicas.size() == 1 && hosts_.size() > 1 ? SingleCoordinator : Healthy;
    }

    void take(const std::string& topic, const std::string& name, const ClusterPartition& partition)
    {
        if (topic != topic_) {
            topic_ = topic;
            minIsr_ = givenNumber(broker_.settingsOf(topic), {"min.insync.replicas"}).value_or(0);
        }
        const State state = stateOf(topic, partition);
        if (state == Healthy) {
            return;
        }

        // The first partition is the example. One of __consumer_offsets without a leader replaces it, as it stops
        // groups.
        Example& example = states_[state];
        ++example.count;
        if (example.count == 1 || (state == NoLeader && topic == kOffsetsTopic && example.topic != topic)) {
            example = {
                .topic = topic, .name = name, .partition = &partition, .minIsr = minIsr_, .count = example.count};
        }
    }

    FindingDraft draftOf(const char* id, Severity severity, const Example& example, const NodeIds& needed) const
    {
        const auto hasLasted = [this](std::int32_t node) { return staysDown(node); };
        const bool lasts = metadata_ == nullptr || std::ranges::any_of(needed, hasLasted);
        FindingDraft finding(id, lasts ? severity : Severity::Info);
        finding.fact("partition", escapeName(example.name))
            .fact("partitions", example.count)
            .plural(example.count)
            .fact("needed", listedIds(needed, ", "))
            .phrase("source", metadata_ == nullptr
                                  ? sentence(TR("%1"), {arg::name("kafka-topics")})
                                  : sentence(TR("The cluster metadata of %1"), {*metadata_->lastTime}));
        return finding;
    }

    bool logsMissCoordinator() const
    {
        return std::ranges::any_of(case_.evidence().stories, [](const LogStory& story) {
            return std::ranges::any_of(story.matches, [](const LogMatch& match) {
                return match.message == &logMessage("no-coordinator") && match.role == MessageRole::Current;
            });
        });
    }

    static Severity severityOfState(State state)
    {
        switch (state) {
        case NoLeader:
            return Severity::Offline;
        case UnderMinIsr:
        case TooFewReplicas:
            return Severity::Degraded;
        default:
            return Severity::Info;
        }
    }

    /// For any state but Reassigning. Each variant refines those before it.
    void reportState(State state, const Example& example)
    {
        const ClusterPartition& partition = *example.partition;
        FindingDraft finding =
            draftOf("described-unavailable", severityOfState(state), example, neededBrokers(partition));
        if (state != NoLeader) {
            finding.variant("under-min-isr");
        } else if (wasPassedOver(partition)) {
            finding.variant("not-elected").severity = broker_.wasRunning() ? Severity::Offline : Severity::Info;
        } else if (partition.replicas.size() == 1) {
            finding.variant("only-replica");
        }

        if (state == NoLeader && example.topic == kOffsetsTopic) {
            finding.variant("groups");
        } else if (state == TooFewReplicas) {
            finding.variant("too-few-replicas");
        } else if (state == UnderReplicated) {
            finding.variant("under-replicated");
        } else if (state == SingleCoordinator) {
            finding.variant("single-coordinator");
        }

        if (state == NoLeader || state == UnderMinIsr) {
            finding.variant("symptom");
        } else if (state == UnderReplicated && metadata_ == nullptr && !states_.contains(NoLeader) &&
                   logsMissCoordinator()) {
            finding.variant("no-coordinator").severity = Severity::Degraded;
        }

        finding.fact("replicas", listedIds(partition.replicas)).fact("isr", listedIds(partition.isr));
        report(finding.fact("minIsr", example.minIsr).fact("topic", escapeName(example.topic)));
    }

    /// The lowest rate of any broker, if replicas of the topic are throttled.
    std::optional<std::int64_t> throttleOf(const std::string& topic) const
    {
        std::optional<std::int64_t> lowest;
        const auto own = metadata_->topicConfigs.find(topic);
        for (const std::string side : {"leader", "follower"}) {
            const std::string list = side + ".replication.throttled.replicas";
            if (own == metadata_->topicConfigs.end() || !own->second.contains(list) || own->second.at(list).empty()) {
                continue;
            }
            for (const auto& [node, configs] : metadata_->brokerConfigs) {
                if (const auto rate =
                        givenNumber({.given = configs}, {(side + ".replication.throttled.rate").c_str()})) {
                    lowest = std::min(lowest.value_or(*rate), *rate);
                }
            }
        }
        return lowest;
    }

    void reportReassignment(const Example& example)
    {
        const NodeIds needed = neededBrokers(*example.partition);
        NodeIds down = needed;
        std::erase_if(down, [this](std::int32_t id) { return !isDown(id); });
        const Severity severity = down.empty() ? Severity::Info : Severity::Degraded;
        FindingDraft finding = draftOf("cluster-reassignment-open", severity, example, down.empty() ? needed : down);
        if (!down.empty()) {
            finding.variant("broker-down");
        } else if (const auto rate = metadata_ != nullptr ? throttleOf(example.topic) : std::nullopt) {
            finding.variant("throttled").fact("rate", *rate);
        }
        report(std::move(finding));
    }

    void reportStates()
    {
        for (const auto& [state, example] : states_) {
            if (state == Reassigning) {
                reportReassignment(example);
            } else {
                reportState(state, example);
            }
        }
    }

    /// A throttle stays after its reassignment until someone removes it. The first one is reported.
    void checkThrottles()
    {
        for (const auto& [topic, configs] : metadata_->topicConfigs) {
            if (const std::optional<std::int64_t> rate = throttleOf(topic)) {
                FindingDraft finding("cluster-throttle-left", Severity::Info);
                return report(finding.fact("topic", escapeName(topic)).fact("rate", *rate));
            }
        }
    }

    /// Reports two brokers that advertise one address, or else a broker without any replica.
    void checkBrokers()
    {
        const auto& brokers = metadata_->quorum.brokers;
        std::map<std::string_view, std::int32_t> owners; // by address
        std::optional<std::int32_t> unused;
        for (const auto& [id, broker] : brokers) {
            if (broker.isDown()) { // its address may have gone to its successor
                continue;
            }
            if (!hosts_.empty() && !hosts_.contains(id)) {
                unused = id;
            }
            for (const auto& [listener, address] : broker.addresses) {
                const std::int32_t first = owners.try_emplace(address, id).first->second;
                // A further listener on loopback serves the tools on each broker's own host.
                const bool sharesAll = brokers.at(first).addresses == broker.addresses;
                const bool isLoopback = address.starts_with("localhost:") || address.starts_with("127.");
                if (first != id && (sharesAll || !isLoopback)) {
                    FindingDraft finding("cluster-address-shared", sharesAll ? Severity::Degraded : Severity::Info);
                    return report(
                        finding.fact("node", first).fact("otherNode", id).fact("listener", escapeName(listener)));
                }
            }
        }
        if (unused) {
            report(FindingDraft("cluster-broker-unused", Severity::Info).fact("node", *unused));
        }
    }

    const Case& case_;
    std::size_t logDir_;
    const Broker& broker_;
    const ClusterState* metadata_;
    std::vector<Finding>& found_;
    std::set<std::int32_t> hosts_; // the brokers that have any replica
    std::map<State, Example> states_;
    std::string topic_;       // of the last partition that was taken
    std::int64_t minIsr_ = 0; // of that topic
};

} // namespace

std::vector<Finding> checkCluster(const Case& subject)
{
    std::vector<Finding> found;
    if (!subject.evidence().partitions.empty()) {
        ClusterCheck(subject, subject.indexOf(), nullptr, found).checkDescribed();
        return found;
    }

    std::map<std::string, std::size_t> newest; // the log dir with the most advanced metadata, by cluster ID
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const Broker& broker = subject.brokerOf(i);
        const CaseLogDir& logDir = subject.logDirs()[i];
        if (!logDir.views.empty() && !logDir.onlyDirs() && broker.cluster != nullptr &&
            showsCurrentState(*broker.cluster)) {
            std::size_t& best = newest.try_emplace(broker.clusterId, i).first->second;
            best = broker.cluster->asOf > subject.brokerOf(best).cluster->asOf ? i : best;
        }
    }
    for (const auto& [clusterId, logDir] : newest) {
        ClusterCheck(subject, logDir, subject.brokerOf(logDir).cluster.get(), found).checkMetadata();
    }
    return found;
}

} // namespace core
