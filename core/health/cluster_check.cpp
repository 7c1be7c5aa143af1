#include "core/health/cluster_check.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/health/catalogue/finding_draft.h"
#include "core/segment/setting_value.h"

namespace core {

namespace {

using NodeIds = std::vector<std::int32_t>;

/// A cluster that is stopped or restarted broker by broker passes through every state for a while.
constexpr std::int64_t kLastingMs = 300'000;
constexpr std::int64_t kSettledMs = 15'000;

std::string listedIds(const NodeIds& ids, std::string_view separator = ",")
{
    return fmt::format("{}", fmt::join(ids, separator));
}

/// Those that can end the partition's trouble.
NodeIds neededBrokers(const ClusterPartition& partition)
{
    if (partition.leader < 0) {
        return !partition.isr.empty() ? partition.isr : !partition.elr.empty() ? partition.elr : partition.replicas;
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
                if (isTelling(partition)) {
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
    enum State : std::uint8_t {
        NoLeader,
        UnderMinIsr,
        TooFewReplicas,
        Reassigning,
        UnderReplicated,
        SingleCoordinator,
        Healthy
    };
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

    bool isStoppedHere(std::int32_t id) const
    {
        return isDown(id) && std::ranges::any_of(case_.brokers(), [&](const Broker& each) {
                   return each.nodeId == id && each.clusterId == broker_.clusterId && !each.running;
               });
    }

    /// A broker is missing, and it is neither a stopped one whose files are here nor one that is just going or coming.
    bool isTelling(const ClusterPartition& partition) const
    {
        const auto stopped = [this](std::int32_t id) { return isStoppedHere(id); };
        const auto isPassing = [&](std::int32_t id) {
            return stopped(id) || (partition.adding.empty() && unchangedMs(id) < kSettledMs && !staysDown(id));
        };
        return !std::ranges::all_of(neededBrokers(partition), isPassing) &&
               (partition.leader >= 0 || std::ranges::none_of(partition.replicas, stopped));
    }

    void take(const std::string& topic, const std::string& name, const ClusterPartition& partition)
    {
        if (topic != topic_) {
            topic_ = topic;
            minIsr_ = givenNumber(broker_.settingsOf(topic), {"min.insync.replicas"}).value_or(0);
        }
        // A KRaft broker lowers the requirement to the number of replicas.
        const bool tooFew = std::ssize(partition.replicas) < minIsr_;
        const bool isLowered = tooFew && partition.isr.size() == partition.replicas.size() &&
                               broker_.settings.release >= Release{3, 7, 0, 0};
        const bool coordinates = topic == kOffsetsTopic || topic == kTransactionTopic;
        State state = Healthy;
        if (partition.leader < 0) {
            state = NoLeader;
        } else if (std::ssize(partition.isr) < minIsr_ && !isLowered) {
            state = tooFew ? TooFewReplicas : UnderMinIsr;
        } else if (partition.isr.size() < partition.replicas.size()) {
            state = partition.adding.empty() ? UnderReplicated : Reassigning;
        } else if (coordinates && partition.replicas.size() == 1 && hosts_.size() > 1) {
            state = SingleCoordinator;
        }
        if (state == Healthy) {
            return;
        }
        Example& example = states_[state];
        if (++example.count == 1 || (topic == kOffsetsTopic && example.topic != topic && state == NoLeader)) {
            example = {topic, name, &partition, minIsr_, example.count};
        }
    }

    FindingDraft draftOf(const char* id, Severity severity, const Example& example, const NodeIds& needed) const
    {
        const auto hasLasted = [this](std::int32_t node) { return staysDown(node); };
        const bool lasts = metadata_ == nullptr || std::ranges::any_of(needed, hasLasted);
        FindingDraft finding(id, lasts ? severity : Severity::Info);
        finding.fact("partition", escapeName(example.name))
            .fact("partitions", example.count)
            .fact("needed", listedIds(needed, ", "))
            .phrase("source", metadata_ == nullptr ? sentence(CORE_TEXT("core", "%1"), {arg::name("kafka-topics")})
                                                   : sentence(CORE_TEXT("core", "The cluster metadata of %1"),
                                                              {arg::time(metadata_->lastTime->value)}));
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

    void reportState(State state, const Example& example)
    {
        const ClusterPartition& partition = *example.partition;
        FindingDraft finding = draftOf("described-unavailable",
                                       state == NoLeader         ? Severity::Offline
                                       : state <= TooFewReplicas ? Severity::Degraded
                                                                 : Severity::Info,
                                       example, neededBrokers(partition));
        if (state != NoLeader) {
            finding.variant("under-min-isr");
        } else if (partition.replicas.size() == 1) {
            finding.variant("only-replica");
        }
        if (state == NoLeader && example.topic == kOffsetsTopic) {
            finding.variant("groups");
        } else if (state == TooFewReplicas) {
            finding.variant("too-few-replicas");
        } else if (state > TooFewReplicas) {
            finding.variant(state == UnderReplicated ? "under-replicated" : "single-coordinator");
        }
        if (state <= UnderMinIsr) {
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
        FindingDraft finding = draftOf("cluster-reassignment-open", down.empty() ? Severity::Info : Severity::Degraded,
                                       example, down.empty() ? needed : down);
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

    void checkThrottles()
    {
        for (const auto& [topic, configs] : metadata_->topicConfigs) {
            if (const std::optional<std::int64_t> rate = throttleOf(topic)) {
                FindingDraft finding("cluster-throttle-left", Severity::Info);
                return report(finding.fact("topic", escapeName(topic)).fact("rate", *rate));
            }
        }
    }

    void checkBrokers()
    {
        const auto& brokers = metadata_->quorum.brokers;
        std::map<std::string_view, std::int32_t> owners; // by address
        std::optional<std::int32_t> unused;
        for (const auto& [id, broker] : brokers) {
            if (broker.isDown()) { // its address may have gone to its successor
                continue;
            }
            unused = !hosts_.empty() && !hosts_.contains(id) ? id : unused;
            for (const auto& [listener, address] : broker.addresses) {
                const std::int32_t first = owners.try_emplace(address, id).first->second;
                // A further listener on loopback serves the tools on each broker's own host.
                const bool all = brokers.at(first).addresses == broker.addresses;
                if (first != id && (all || !(address.starts_with("localhost:") || address.starts_with("127.")))) {
                    FindingDraft finding("cluster-address-shared", all ? Severity::Degraded : Severity::Info);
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
    std::set<std::int32_t> hosts_; // of any replica
    std::map<State, Example> states_;
    std::string topic_; // of the last partition
    std::int64_t minIsr_ = 0;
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
