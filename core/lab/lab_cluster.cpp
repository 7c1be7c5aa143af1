// Replication happens in two places, so that a lesson can stop between them:
//   - After every command, settleLabCluster() acts as the controller and the leader: it creates the replicas of new
//     topics, takes stopped brokers out of the ISR, elects a leader and advances the high watermark.
//   - Followers act only on the command `fetch`: each truncates to where its leader epochs agree with the leader's,
//     copies the batches that it lacks, and joins or leaves the ISR.

#include "core/lab/lab_cluster.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/pieces.h"

namespace core {

namespace {

constexpr int kMostLabBrokers = 5;
constexpr int kNoLabLeader = 0; // in LabCluster::leader
constexpr std::string_view kLeaderCommands = "topic append fill begin commit abort";
constexpr std::string_view kUnreplicatedCommands = "skip paste retain clean delete-records truncate elect";

bool isAmongCommands(std::string_view command, std::string_view list)
{
    return std::ranges::count(piecesOf(list, " "), command) > 0;
}

LabBroker& labBrokerOf(LabState& state, int node)
{
    return state.broker.node() == node ? state.broker : state.cluster.others.at(node);
}

void sayIsr(const LabCall& call)
{
    call.say(TR("The in-sync replicas (ISR) are now on these brokers: %1."),
             {arg::name(fmt::format("{}", fmt::join(call.state.cluster.isr, ", ")))});
}

/// Gives the other brokers the clock, the topics and the settings of the broker that the command went to.
void shareLabMetadata(LabState& state)
{
    for (auto& [node, other] : state.cluster.others) {
        other.files.setClock(state.broker.files.now());
        for (auto& [topic, log] : state.broker.logs) {
            if (!other.logs.contains(topic)) {
                LabLog& copy = other.addTopic(log.name, log.topicId, log.settings);
                copy.leads = false;
                copy.create(other.files, log.start);
                copy.replicated = log.replicated = true;
                copy.committed = log.committed = log.start;
            }

            // Each broker keeps the Kafka version that it was started with.
            Settings& settings = other.logs.at(topic).settings;
            const Release own = settings.release;
            settings = log.settings;
            settings.release = own;
        }
    }
}

/// A running leader stays. Otherwise the first ISR member leads, if it runs.
int chooseLabLeader(LabState& state)
{
    const LabCluster& cluster = state.cluster;
    if (cluster.leader != kNoLabLeader && labBrokerOf(state, cluster.leader).isRunning()) {
        return cluster.leader;
    }
    // The ISR is never empty, and electLabLeader() has removed its stopped members unless all are stopped.
    const int first = *cluster.isr.begin();
    return labBrokerOf(state, first).isRunning() ? first : kNoLabLeader;
}

void electLabLeader(LabCall& call)
{
    LabState& state = call.state;
    LabCluster& cluster = state.cluster;

    // Stopped brokers leave the ISR. The last member stays in it when it stops, and the partition waits for it.
    const auto runs = [&](int node) { return labBrokerOf(state, node).isRunning(); };
    if (std::ranges::any_of(cluster.isr, runs) && std::erase_if(cluster.isr, std::not_fn(runs)) > 0) {
        sayIsr(call);
    }

    const int leader = chooseLabLeader(state);
    if (leader != cluster.leader) {
        cluster.leader = leader;
        ++cluster.leaderEpoch;
        call.say(leader == kNoLabLeader ? TR("There is no leader until the last in-sync replica returns.")
                                        : TR("Broker %1 becomes the leader, with leader epoch %2."),
                 {arg::number(leader), arg::number(cluster.leaderEpoch)});
    }
    if (leader != kNoLabLeader && leader != cluster.lastLeader) {
        labBrokerOf(state, leader).takeProducersOf(labBrokerOf(state, cluster.lastLeader));
        cluster.lastLeader = leader;
    }

    for (LabBroker* const broker : labBrokers(state)) {
        for (auto& [topic, log] : broker->logs) {
            const bool ledBefore = log.leads;
            log.leaderEpoch = cluster.leaderEpoch;
            log.leads = broker->node() == leader;
            if (log.leads && !ledBefore) {
                log.becomeLeader(broker->files);
            }
        }
    }
}

/// The leader's high watermark is the lowest log end offset in the ISR, and never goes back.
void advanceHighWatermarks(LabState& state)
{
    LabBroker& leader = labBrokerOf(state, state.cluster.leader);
    for (auto& [topic, log] : leader.logs) {
        Offset lowest = log.end;
        for (const int node : state.cluster.isr) {
            lowest = std::min(lowest, labBrokerOf(state, node).logs.at(topic).end);
        }
        log.committed = std::max(log.highWatermark(), lowest);
    }
    leader.checkpointHighWatermarks();
}

struct LabEpochEnd {
    std::int32_t epoch = 0;
    Offset end = {};
};

/// The highest epoch that is not above `epoch`, and the offset where it ends: the answer to OffsetsForLeaderEpoch.
LabEpochEnd labEpochEnd(const LabLog& log, std::int32_t epoch)
{
    LabEpochEnd found{epoch, log.end};
    for (const EpochEntry& entry : log.epochs().entries()) {
        if (entry.epoch > epoch) {
            found.end = entry.startOffset;
            break;
        }
        found.epoch = entry.epoch;
    }
    return found;
}

/// Removes what the follower has beyond the last epoch that it shares with the leader (KIP-101 and KIP-279). A
/// truncation can uncover an earlier epoch that differs too, so the follower asks until there is nothing to remove.
void truncateToLeader(LabCall& call, LabBroker& follower, LabLog& log, const LabLog& leader)
{
    while (const std::optional<std::int32_t> last = log.epochs().latest()) {
        const LabEpochEnd common = labEpochEnd(leader, *last);
        const Offset end = log.end;
        const Offset kept = std::max(log.start, std::min(common.end, labEpochEnd(log, common.epoch).end));
        if (kept >= end) {
            return;
        }

        log.truncate(follower.files, kept);
        // highWatermark() is capped at the new end. Storing that keeps it from rising again with the next fetched
        // batch.
        log.committed = log.highWatermark();
        call.say(
            TR("On the leader, epoch %1 ends at offset %2. Broker %3 truncates offsets %4 to %5."),
            {arg::number(common.epoch), common.end, arg::number(follower.node()), log.end, arg::offset(end.value - 1)});
    }
}

/// %1 is the broker, and %2 and %3 are offsets.
const char* labFetchSentence(bool intact, Offset endBefore, Offset endAfter)
{
    if (!intact) {
        return TR("Broker %1 stops at offset %2: the leader's batch is corrupt.");
    }
    if (endAfter == endBefore) {
        return TR("Broker %1 has nothing to fetch.");
    }
    return endAfter == endBefore + 1 ? TR("Broker %1 fetches offset %2.") : TR("Broker %1 fetches offsets %2 to %3.");
}

/// Appends the leader's batches from the follower's log end offset on. Stops at a corrupt batch, which a follower
/// rejects.
void copyFromLeader(LabCall& call, LabBroker& follower, LabLog& log, const LabBroker& leader)
{
    const LabLog& source = leader.logs.at(log.name.topic);
    const Offset first = log.end;
    bool intact = true;
    for (const Offset base : source.bases(leader.files)) {
        const FileContent file = leader.files.read(joinPath(source.dir(), segmentFileName(base, ".log")));
        for (const BatchHeader& header : framedBatches(file.bytes())) {
            const Bytes batch = file.bytes(static_cast<std::uint64_t>(header.pos.value), header.size);
            if (intact && header.baseOffset >= log.end) {
                // The CRC does not cover the base offset, so the offsets are checked too.
                intact = header.lastOffset >= header.baseOffset && header.lastOffset < source.end &&
                         computeBatchCrc(batch, header.magic) == header.crc;
                if (intact) {
                    log.appendAsFollower(follower.files, batch);
                }
            }
        }
    }

    call.say(labFetchSentence(intact, first, log.end),
             {arg::number(follower.node()), arg::offset(intact ? first.value : log.end.value),
              arg::offset(log.end.value - 1)});
}

void doFetch(LabCall& call)
{
    LabState& state = call.state;
    LabCluster& cluster = state.cluster;
    if (cluster.others.empty()) {
        labMistake(TR("there is no follower; run 'brokers 3' first"));
    }
    // Without a broker, which is 0 here, all running followers fetch.
    const std::int64_t only = call.words.empty() ? 0 : call.words.number("BROKER", 1, std::ssize(cluster.others) + 1);
    if (cluster.leader == kNoLabLeader) {
        labRefuse("LeaderNotAvailableException", "There is no leader for this topic-partition.");
    }

    const LabBroker& leader = labBrokerOf(state, cluster.leader);
    std::vector<LabBroker*> followers = labBrokers(state);
    std::erase_if(followers, [&](const LabBroker* each) {
        return each == &leader || !each->isRunning() || (only != 0 && each->node() != only);
    });

    for (LabBroker* const follower : followers) {
        bool caughtUp = true;
        for (auto& [topic, log] : follower->logs) {
            truncateToLeader(call, *follower, log, leader.logs.at(topic));
            copyFromLeader(call, *follower, log, leader);
            caughtUp = caughtUp && log.end >= leader.logs.at(topic).end;
        }
        const bool isrChanged =
            caughtUp ? cluster.isr.insert(follower->node()).second : cluster.isr.erase(follower->node()) > 0;
        if (isrChanged) {
            sayIsr(call);
        }
    }

    // Only the followers that have fetched learn the new high watermark.
    advanceHighWatermarks(state);
    for (const auto& [topic, log] : leader.logs) {
        for (LabBroker* const follower : followers) {
            LabLog& copy = follower->logs.at(topic);
            copy.committed = std::min(copy.end, log.highWatermark());
            follower->checkpointHighWatermarks();
        }
        call.say(TR("The high watermark of %1 is %2."), {arg::path(log.dir()), log.highWatermark()});
    }
}

void doBrokers(LabCall& call)
{
    const auto count = static_cast<int>(call.words.number("COUNT", 2, kMostLabBrokers));
    LabCluster& cluster = call.state.cluster;
    if (!call.broker.logs.empty() || !cluster.others.empty()) {
        labMistake(TR("'brokers' can be run only once, before the first topic is created"));
    }
    for (int node = 2; node <= count; ++node) {
        cluster.others.emplace(node, LabBroker(node));
        cluster.isr.insert(node);
    }
    call.say(TR("%1 brokers are running. Each gets a replica of every topic, and broker 1 is the leader."),
             {arg::number(count)});
}

} // namespace

std::vector<LabBroker*> labBrokers(LabState& state)
{
    std::vector<LabBroker*> all;
    for (int node = 1; node <= std::ssize(state.cluster.others) + 1; ++node) {
        all.push_back(&labBrokerOf(state, node));
    }
    return all;
}

void selectLabBroker(LabState& state, int node)
{
    // The two brokers swap places, so the references of a LabCall to LabState::broker stay valid.
    if (auto entry = state.cluster.others.extract(node)) {
        entry.key() = state.broker.node();
        std::swap(entry.mapped(), state.broker);
        state.cluster.others.insert(std::move(entry));
    }
}

void addressLabCommand(LabCall& call, std::string_view command)
{
    const LabCluster& cluster = call.state.cluster;
    // lastLeader is the leader, or the broker that led last while there is none.
    const std::optional<std::string> named = call.words.option("--broker");
    selectLabBroker(call.state, named ? static_cast<int>(labNumber(*named, 1, std::ssize(cluster.others) + 1))
                                      : cluster.lastLeader);
    if (cluster.others.empty()) {
        return;
    }

    if (isAmongCommands(command, kUnreplicatedCommands)) {
        labMistake(TR("the lab supports %1 only with a single broker"), {labQuote(command)});
    }
    if (isAmongCommands(command, kLeaderCommands) && call.broker.node() != cluster.leader) {
        labRefuse("NotLeaderOrFollowerException", "This server is not the leader for that topic-partition.");
    }
}

void settleLabCluster(LabCall& call)
{
    if (call.state.cluster.others.empty()) {
        return;
    }
    for (auto& [topic, log] : call.broker.logs) {
        // A log that is not replicated yet is that of a new topic. It was created with epoch 0, and now gets the
        // cluster's.
        if (!log.replicated) {
            log.leaderEpoch = call.state.cluster.leaderEpoch;
            log.becomeLeader(call.files);
        }
    }

    shareLabMetadata(call.state);
    electLabLeader(call);
    if (call.state.cluster.leader != kNoLabLeader) {
        advanceHighWatermarks(call.state);
    }
}

std::span<const LabCommand> labClusterCommands()
{
    static constexpr LabCommand kCommands[] = {
        {"brokers COUNT", LabCommand::Kind::Online, doBrokers},
        {"fetch [BROKER]", LabCommand::Kind::Anytime, doFetch},
    };
    return kCommands;
}

} // namespace core
