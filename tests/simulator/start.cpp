#include "tests/simulator/start.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/storage/internal_topics/cluster_state.h"
#include "tests/simulator/log_files.h"

namespace sim {
namespace {

Brokers where(Brokers brokers, const std::function<bool(int)>& holds)
{
    std::erase_if(brokers, std::not_fn(holds));
    return brokers;
}

} // namespace

StartedReplica loadReplica(const Files& files, Mode mode, const Partition& partition, int broker)
{
    LoadedLog loaded = loadLog(files, broker, partition);
    if (loaded.failure.empty() && loaded.log.topicId != partition.topicId) {
        if (mode != Mode::ZooKeeper) {
            loaded.log = Log{.remote = partition.remote}; // the directory is set aside as stray
        } else if (!loaded.log.topicId.empty()) {
            loaded.failure = "it has another topic ID";
        }
    }
    return {broker, std::move(loaded.log), loaded.failure, loaded.failure.empty()};
}

Brokers possibleLeaders(const Files& files, const Metadata& metadata, const Partition& partition,
                        const Brokers& running)
{
    if (has(running, partition.leader)) {
        return {partition.leader};
    }
    if (partition.unclean) {
        return partition.replicas;
    }
    if (metadata.mode != Mode::Elr) {
        return partition.isr;
    }
    const auto isClean = [&](int broker) {
        const std::string epoch = fmt::format(R"("brokerEpoch":{}}})", metadata.brokerEpochs.at(broker));
        return std::ranges::all_of(logDirsOf(files, broker), [&](const std::string& logDir) {
            return textAt(files, logDir + ".kafka_cleanshutdown").find(epoch) != std::string::npos;
        });
    };
    const Brokers eligible =
        where(partition.replicas, [&](int id) { return has(partition.isr, id) || has(partition.elr, id); });
    const Brokers clean = where(eligible, isClean);
    if (partition.isr.empty()) {
        return clean.empty() ? partition.lastKnownElr : clean;
    }
    const bool uncleanToo = std::ssize(partition.isr) < partition.effectiveMinIsr()
                                ? clean.empty()
                                : std::ssize(where(partition.isr, std::not_fn(isClean))) >= partition.effectiveMinIsr();
    return where(eligible, [&](int id) { return isClean(id) || (uncleanToo && has(partition.isr, id)); });
}

std::vector<StartedReplica> start(const Files& files, Mode mode, const Partition& partition, int leader)
{
    std::vector<StartedReplica> replicas{loadReplica(files, mode, partition, leader)};
    if (!replicas[0].inSync) {
        return replicas;
    }
    replicas[0].log.beginEpoch(partition.leaderEpoch + 1, replicas[0].log.end);
    replicas[0].log.highWatermark = replicas[0].log.end;
    // A new leader starts its log at the first remote offset that its epochs lead to.
    const std::vector<BatchPtr> remote = replicas[0].log.remoteBatches();
    replicas[0].log.advanceStart(remote.empty() ? replicas[0].log.segments[0].base : remote[0]->first());
    for (const int broker : partition.replicas) {
        if (broker != leader) {
            StartedReplica follower = loadReplica(files, mode, partition, broker);
            follower.inSync = follower.inSync && follower.log.follow(replicas[0].log);
            replicas.push_back(std::move(follower));
        }
    }
    return replicas;
}

Reading consume(const Log& log)
{
    Reading reading;
    std::vector<AbortedTransaction> aborted;
    for (const Segment& segment : log.remote ? *log.remote : std::vector<Segment>()) {
        std::ranges::copy_if(segment.aborted, std::back_inserter(aborted),
                             [&](const AbortedTransaction& each) { return each.last < log.segments[0].base; });
    }
    for (const Segment& segment : log.segments) {
        aborted.insert(aborted.end(), segment.aborted.begin(), segment.aborted.end());
        if (!reading.failsAt && segment.misleadsAt >= log.start) {
            reading.failsAt = segment.misleadsAt;
        }
    }
    std::erase_if(aborted, [&](const AbortedTransaction& each) { return each.last < log.start; });
    std::set<std::int64_t> skipped; // producers, as the consumer keeps them
    std::int64_t position = log.start;
    std::vector<BatchPtr> batches = log.remoteBatches();
    std::ranges::copy(log.batches(), std::back_inserter(batches));
    for (const BatchPtr& batch : batches) {
        if (!batch->intact) {
            if (batch->last() >= log.start || batch->content.magic < 0) {
                reading.failsAt = reading.failsAt.value_or(position);
            }
            continue;
        }
        if (batch->last() < position) {
            continue;
        }
        std::erase_if(aborted, [&](const AbortedTransaction& each) {
            return each.first <= batch->last() && (skipped.insert(each.producerId), true);
        });
        const std::int64_t id = batch->content.producerId;
        if (batch->isAbort()) {
            skipped.erase(id);
        }
        const auto producer = log.producers.find(id);
        const bool open = producer != log.producers.end() && producer->second.openSince >= 0 &&
                          producer->second.openSince <= batch->last();
        using Fate = ReadRecord::Fate;
        const Fate fate = batch->content.control          ? Fate::Marker
                          : !batch->content.transactional ? Fate::Delivered
                          : open                          ? Fate::Open
                          : skipped.contains(id)          ? Fate::Aborted
                                                          : Fate::Delivered;
        for (const test::BuiltRecord& record : batch->content.records) {
            if (batch->offsetOf(record) >= position) {
                reading.records.push_back({batch->offsetOf(record), record.timestamp, fate});
            }
        }
        position = batch->last() + 1;
    }
    return reading;
}

Metadata readMetadata(const std::filesystem::path& root, const Brokers& brokers)
{
    core::ClusterState newest;
    for (const int broker : brokers) {
        const auto state = core::readClusterState(*core::diskDirectory(root / logDirOf(broker, 0), true), {});
        const core::ClusterState read = state ? state.value().value_or(newest) : newest;
        if (read.isWhole() &&
            std::pair(read.lastEpoch, read.asOf.value) > std::pair(newest.lastEpoch, newest.asOf.value)) {
            newest = read;
        }
    }
    Metadata metadata{newest.features["eligible.leader.replicas.version"] > 0 ? Mode::Elr : Mode::Kraft};
    for (const auto& [id, registration] : newest.quorum.brokers) {
        metadata.brokerEpochs[id] = registration.epoch;
    }
    for (const auto& [id, topic] : newest.topics) {
        core::ClusterState::Configs settings = newest.topicConfigs[topic.name];
        settings.insert(newest.brokerConfigs[""].begin(), newest.brokerConfigs[""].end());
        settings.try_emplace("min.insync.replicas", "1");
        const std::string unclean = settings["unclean.leader.election.enable"];
        for (const auto& [number, each] : topic.partitions) {
            metadata.partitions.push_back({topic.name, id, number, settings, std::stoi(settings["min.insync.replicas"]),
                                           unclean.starts_with('t') || unclean.starts_with('T'), each.replicas,
                                           each.isr, each.elr, each.lastKnownElr, each.adding, each.removing,
                                           each.leader, each.leaderEpoch});
        }
    }
    return metadata;
}

} // namespace sim
