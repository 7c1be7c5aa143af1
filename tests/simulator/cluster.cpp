#include "tests/simulator/cluster.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

#include "tests/simulator/log_files.h"

namespace sim {
namespace {

constexpr std::int64_t kBeginning = 1'767'225'600'000; // 2026-01-01
constexpr std::int64_t kHourMs = 3'600'000;
constexpr std::int64_t kRetentionMs = 2 * kHourMs;
constexpr std::int64_t kDeleteRetentionMs = kHourMs;
constexpr std::size_t kIndexInterval = 400;
constexpr std::size_t kIndexBytes = 1200;
constexpr const char* kUploadsTopic = "__remote_log_metadata";

struct Topic {
    bool compacted;
    bool transactional;
    std::size_t segmentBytes;
    core::CodecId codec = {};
    bool tiered = false;
};

using Checkpoint = std::map<std::string, std::int64_t>; // by partition

struct Broker {
    int id;
    enum class State : std::uint8_t { Running, Stopped, Killed } state = State::Running;
    bool lagging = false;
    std::map<std::string, Log> logs = {}; // by partition
    Checkpoint highWatermarks = {};
    Checkpoint recoveryPoints = {};
    Checkpoint logStarts = {};
    Log metadataLog = {}; // as it was when the broker went down
    std::int64_t downAt = 0;
    Checkpoint createdAt = {};
    std::int64_t highWatermarksAt = 0;

    bool runs() const { return state == State::Running; }

    void saveHighWatermarks(std::int64_t now)
    {
        highWatermarksAt = now;
        highWatermarks.clear();
        for (const auto& [dir, log] : logs) {
            highWatermarks[dir] = log.highWatermark;
        }
    }

    void saveRecoveryPoints()
    {
        recoveryPoints.clear();
        logStarts.clear();
        for (const auto& [dir, log] : logs) {
            recoveryPoints[dir] = log.flushed;
            if (log.remote || log.start > log.segments[0].base) {
                logStarts[dir] = log.start;
            }
        }
    }
};

ByteVector checkpointFile(Checkpoint checkpoint, const std::set<std::string>& onDisk)
{
    std::erase_if(checkpoint, [&](const auto& line) { return !onDisk.contains(line.first); });
    std::string text = fmt::format("0\n{}\n", checkpoint.size());
    for (const auto& [dir, offset] : checkpoint) {
        text += fmt::format("{} 0 {}\n", dir.substr(0, dir.rfind('-')), offset);
    }
    return bytesOf(text);
}

class Cluster {
public:
    explicit Cluster(const Event& event)
        : ids_(event.number("brokers") == 1 ? Brokers{1} : Brokers{1, 2, 3})
        , controller_(event.is("mode", "elr")     ? Mode::Elr
                      : event.is("mode", "kraft") ? Mode::Kraft
                                                  : Mode::ZooKeeper,
                      event.number("disks"), ids_, now_)
        , uncleanOn_(has(ids_, event.number("unclean-on")) ? event.number("unclean-on") : 0)
    {
        for (const int id : ids_) {
            brokers_.push_back({id});
        }
    }

    void happen(const Event& event)
    {
        using Handler = void (Cluster::*)(const Event&);
        static const std::map<std::string, Handler> handlers{{"topic", &Cluster::addTopic},
                                                             {"recreate", &Cluster::recreate},
                                                             {"reassign", &Cluster::reassign},
                                                             {"write", &Cluster::write},
                                                             {"delete", &Cluster::deleteKey},
                                                             {"end", &Cluster::endTransaction},
                                                             {"roll", &Cluster::roll},
                                                             {"clean", &Cluster::clean},
                                                             {"retain", &Cluster::retain},
                                                             {"wait", &Cluster::wait},
                                                             {"backup", &Cluster::backup},
                                                             {"delete-records", &Cluster::deleteRecords},
                                                             {"stop", &Cluster::takeDown},
                                                             {"kill", &Cluster::takeDown},
                                                             {"crash", &Cluster::crash},
                                                             {"start", &Cluster::start},
                                                             {"lag", &Cluster::lag},
                                                             {"catch-up", &Cluster::lag},
                                                             {"elect", &Cluster::elect},
                                                             {"elect-unclean", &Cluster::elect},
                                                             {"make-room", &Cluster::makeRoom},
                                                             {"upload", &Cluster::upload}};
        if (event.verb != "topic") {
            addUploadsTopic();
        }
        if (!event.arguments.contains("topic") ||
            (indexOf(event) < topics_.size() && !metadata().partitions[indexOf(event)].isInternal())) {
            (this->*handlers.at(event.verb))(event);
            replicate();
            tick();
        }
    }

    Halted halt(const Event& event)
    {
        const bool kill = event.is("how", "kill");
        if (ids_.size() > 1 && event.is("brokers", "one")) {
            start(event);
            replicate();
            goDown(broker(event.number("first")), kill);
            replicate();
            tick();
        } else if (kill) {
            if (event.number("unconfirmed") > 0 && !topics_.empty()) {
                writeUnconfirmed(0, event.number("unconfirmed"));
            }
            for (Broker& each : brokers_) {
                goDown(each, true, false);
            }
        } else {
            if (metadata().mode == Mode::ZooKeeper) {
                described_ = metadata();
            }
            for (int i = 0; i < std::ssize(ids_); ++i) {
                goDown(broker(event.number("first") + i), false, runningCount() > 1);
                replicate();
            }
        }
        return result();
    }

private:
    const Metadata& metadata() const { return controller_.metadata(); }
    static std::size_t indexOf(const Event& event) { return static_cast<std::size_t>(event.number("topic")); }
    Broker& broker(int id) { return brokers_[static_cast<std::size_t>(id - 1) % brokers_.size()]; }
    std::ptrdiff_t runningCount() const { return std::ranges::count_if(brokers_, &Broker::runs); }

    /// Null if the broker is down or no replica.
    Log* logOf(std::size_t index, int id)
    {
        const Partition& partition = metadata().partitions[index];
        return has(partition.replicas, id) && broker(id).runs() ? &broker(id).logs.at(partition.dir()) : nullptr;
    }

    /// Null if the partition takes no writes.
    Log* writableLog(std::size_t index)
    {
        const Partition& partition = metadata().partitions[index];
        return std::ssize(partition.isr) >= partition.effectiveMinIsr() ? logOf(index, partition.leader) : nullptr;
    }

    void tick()
    {
        const std::int64_t second = now_ / 1000 + 1;
        now_ = second * 1000;
        for (Broker& each : brokers_) {
            if (each.runs() && (second + each.id) % 5 == 0) {
                each.saveHighWatermarks(now_);
            }
            if (each.runs() && (second + std::int64_t{17} * each.id) % 60 == 0) {
                each.saveRecoveryPoints();
            }
        }
    }

    /// The running brokers create and delete replicas as the metadata says, and leaders begin their epochs.
    void applyMetadata()
    {
        controller_.commit(now_);
        for (std::size_t i = 0; i < topics_.size(); ++i) {
            const Partition& partition = metadata().partitions[i];
            for (Broker& each : brokers_) {
                const auto log = each.logs.find(partition.dir());
                const bool assigned = has(partition.replicas, each.id);
                if (each.runs() && log != each.logs.end() && (!assigned || log->second.topicId != partition.topicId)) {
                    each.logs.erase(log);
                    each.saveRecoveryPoints();
                }
                if (each.runs() && assigned &&
                    each.logs
                        .try_emplace(partition.dir(), Log{partition.topicId, topics_[i].segmentBytes, partition.remote})
                        .second) {
                    each.createdAt[partition.dir()] = now_ + 1;
                }
            }
            Log* leader = logOf(i, partition.leader);
            if (leader != nullptr && !leader->epochs.contains(partition.leaderEpoch)) {
                beginEpoch(*leader, partition.leaderEpoch);
            }
        }
    }

    /// The leader's epochs are cut at its log start. Below that, it has the history that its oldest epoch continued.
    void beginEpoch(Log& leader, std::int32_t epoch)
    {
        const std::int32_t oldest = leader.epochs.empty() ? -1 : leader.epochs.begin()->first;
        const auto inherited = histories_.find({leader.topicId, oldest});
        leader.beginEpoch(epoch, leader.end);
        std::set<std::int64_t>& history = histories_[{leader.topicId, epoch}];
        const std::vector<BatchPtr> batches = leader.batches();
        for (auto& [time, entry] : ledger_) {
            if (entry.topicId != leader.topicId) {
                continue;
            }
            const auto next = std::ranges::lower_bound(batches, entry.offset, {}, &Batch::last);
            const bool inGap = next != batches.end() && (*next)->first() > entry.offset;
            if (const std::int32_t known = leader.epochAt(entry.offset); known >= 0 && inGap) {
                // A follower that copies the cleaner's gaps sees an epoch begin too late. Its next batch tells.
                const std::int32_t after = (*next)->content.leaderEpoch;
                entry.current = after == entry.epoch || histories_[{leader.topicId, after}].contains(time);
            } else if (known >= 0) {
                entry.current = known == entry.epoch;
            } else if (inherited != histories_.end()) {
                entry.current = entry.epoch == oldest || inherited->second.contains(time);
            }
            if (entry.current) {
                history.insert(time);
            }
        }
    }

    void fetch(Broker& follower, Log& log, const Log& leader)
    {
        const std::int64_t flushed = log.flushed;
        log.follow(leader);
        if (log.flushed < flushed) {
            follower.saveRecoveryPoints();
        }
    }

    void replicate()
    {
        for (std::size_t i = 0; i < topics_.size(); ++i) {
            const Partition partition = metadata().partitions[i];
            Log* leader = logOf(i, partition.leader);
            if (leader == nullptr) {
                continue;
            }
            Brokers isr;
            for (const int id : partition.replicas) {
                if (id == partition.leader || (logOf(i, id) != nullptr && !broker(id).lagging)) {
                    isr.push_back(id);
                }
            }
            if (std::ssize(isr) >= partition.effectiveMinIsr()) {
                acknowledge(*leader);
            }
            for (const int id : isr) {
                if (id != partition.leader) {
                    fetch(broker(id), *logOf(i, id), *leader);
                }
            }
            if (!std::ranges::is_permutation(isr, partition.isr) && runningCount() > 1) {
                controller_.changeIsr(i, isr);
                applyMetadata();
            }
        }
    }

    void acknowledge(Log& leader)
    {
        for (auto& [time, entry] : ledger_) {
            entry.acknowledged = entry.acknowledged || (entry.topicId == leader.topicId && entry.current);
        }
        leader.highWatermark = leader.end;
    }

    void append(std::size_t index, Log& log, test::BuiltBatch batch)
    {
        batch.baseOffset = log.end;
        batch.leaderEpoch = metadata().partitions[index].leaderEpoch;
        std::int64_t offset = log.end;
        for (test::BuiltRecord& record : batch.records) {
            record.timestamp = ++now_;
            ledger_[now_] = {
                log.topicId,         offset++,     batch.leaderEpoch, record.key.value_or(""), !record.value,
                batch.transactional, batch.control};
        }
        log.append(makeBatch(std::move(batch)));
    }

    /// Producer 0 has no ID. The others are idempotent, and transactional in such a topic.
    void produce(std::size_t index, int producer, std::vector<test::BuiltRecord> records)
    {
        Log* log = writableLog(index);
        if (log == nullptr) {
            return;
        }
        test::BuiltBatch batch{.records = std::move(records)};
        batch.codec = topics_[index].codec;
        if (producer > 0) {
            batch.producerId = producerIdOf(index, producer);
            batch.producerEpoch = 0;
            const auto state = log->producers.find(batch.producerId);
            batch.baseSequence = state == log->producers.end() ? 0 : state->second.lastSequence + 1;
            batch.transactional = topics_[index].transactional;
        }
        append(index, *log, std::move(batch));
    }

    static std::int64_t producerIdOf(std::size_t index, int producer)
    {
        return static_cast<std::int64_t>(10 * index) + producer;
    }

    void write(const Event& event)
    {
        std::vector<test::BuiltRecord> records;
        for (int i = 0; i < event.number("records"); ++i) {
            std::string value = fmt::format("{}.{}", now_, i);
            value.resize(value.size() + static_cast<std::size_t>(event.number("bytes")), 'x');
            records.push_back({.key = fmt::format("k{}", event.number("key") + 5 * i), .value = value});
        }
        if (event.is("acks", "1")) {
            produceWithAcksOne(indexOf(event), std::move(records));
        } else {
            produce(indexOf(event), event.number("producer"), std::move(records));
        }
    }

    /// The leader acknowledges at once, whatever the size of the ISR. Such a producer cannot be idempotent.
    void produceWithAcksOne(std::size_t index, std::vector<test::BuiltRecord> records)
    {
        Log* log = logOf(index, metadata().partitions[index].leader);
        if (log == nullptr) {
            return;
        }
        const std::int64_t before = now_;
        append(index, *log, {.records = std::move(records)});
        for (auto entry = ledger_.upper_bound(before); entry != ledger_.end(); ++entry) {
            entry->second.acknowledged = true;
        }
    }

    void deleteKey(const Event& event)
    {
        produce(indexOf(event), 0, {{.key = fmt::format("k{}", event.number("key")), .value = std::nullopt}});
    }

    void endTransaction(const Event& event)
    {
        closeTransaction(indexOf(event), event.number("producer"), event.is("commit", "1"));
    }

    void closeTransaction(std::size_t index, int producer, bool commit)
    {
        Log* log = writableLog(index);
        const std::int64_t id = producerIdOf(index, producer);
        if (log == nullptr || !log->producers.contains(id) || log->producers[id].openSince < 0) {
            return;
        }
        const std::int64_t first = log->producers[id].openSince;
        append(index, *log, test::markerBatch(0, commit ? 1 : 0, id, 0, 0, 0));
        ledger_[now_].aborts = !commit;
        for (const BatchPtr& batch : log->batches()) {
            if (batch->content.producerId == id && batch->last() >= first && !batch->content.control) {
                for (const test::BuiltRecord& record : batch->content.records) {
                    Entry& decided = ledger_.at(record.timestamp);
                    if (const auto earlier = ledger_.find(decided.decidedBy); earlier != ledger_.end()) {
                        decided.wasAborted |= earlier->second.aborts && earlier->second.acknowledged;
                    }
                    decided.decidedBy = now_;
                }
            }
        }
    }

    /// A batch that reaches only the leader and one follower at most.
    void writeUnconfirmed(std::size_t index, int reaches)
    {
        produce(index, 0, {{.key = "k0", .value = "unconfirmed"}});
        const Partition& partition = metadata().partitions[index];
        const Log* leader = logOf(index, partition.leader);
        if (leader != nullptr && reaches != partition.leader && has(partition.isr, reaches)) {
            fetch(broker(reaches), *logOf(index, reaches), *leader);
        }
    }

    void createTopic(std::size_t index, Partition partition)
    {
        const Topic& topic = topics_[index];
        partition.settings = {{"cleanup.policy", topic.compacted ? "compact" : "delete"},
                              {"delete.retention.ms", std::to_string(kDeleteRetentionMs)},
                              {"retention.ms", std::to_string(kRetentionMs)},
                              {"index.interval.bytes", std::to_string(kIndexInterval)},
                              {"segment.index.bytes", std::to_string(kIndexBytes)},
                              {"min.insync.replicas", std::to_string(partition.minIsr)},
                              {"unclean.leader.election.enable", partition.unclean ? "true" : "false"}};
        if (topic.tiered || partition.isInternal()) {
            partition.settings["retention.ms"] = "-1";
        } else if (uncleanOn_ != 0) {
            partition.settings.erase("unclean.leader.election.enable");
            partition.unclean = true;
        }
        if (topic.tiered) {
            partition.settings.insert(
                {{"remote.storage.enable", "true"}, {"local.retention.ms", std::to_string(kRetentionMs)}});
            partition.remote = std::make_shared<std::vector<Segment>>();
        }
        controller_.createTopic(std::move(partition));
        applyMetadata();
    }

    void addTopic(const Event& event)
    {
        const bool both = event.is("kind", "both");
        const bool compacted = both || event.is("kind", "compacted");
        const bool tiered = event.is("tiered", "1") && !compacted;
        topics_.push_back({compacted, both || event.is("kind", "transactional"),
                           static_cast<std::size_t>(event.number("segment")),
                           static_cast<core::CodecId>(event.number("codec")), tiered});
        constexpr std::array kNames{"orders", "prices", "audit"};
        Partition partition{.topic = kNames.at(topics_.size() - 1), .unclean = event.is("unclean", "1") && !tiered};
        std::ranges::copy_if(ids_, std::back_inserter(partition.onSecondDisk),
                             [&](int id) { return metadata().disks > 1 && event.names("second-disk", id); });
        for (int i = 0; i < event.number("replicas") && i < std::ssize(ids_); ++i) {
            partition.replicas.push_back(broker(event.number("first") + i).id);
        }
        partition.minIsr =
            std::min(event.number("min-isr"), std::max(1, static_cast<int>(partition.replicas.size()) - 1));
        createTopic(topics_.size() - 1, partition);
    }

    void recreate(const Event& event)
    {
        const Partition& old = metadata().partitions[indexOf(event)];
        // With ZooKeeper, a deletion waits for all brokers.
        if (old.adding.empty() && (metadata().mode != Mode::ZooKeeper || runningCount() == std::ssize(ids_))) {
            createTopic(indexOf(event), {.topic = old.topic,
                                         .minIsr = old.minIsr,
                                         .unclean = old.unclean,
                                         .replicas = old.replicas,
                                         .onSecondDisk = old.onSecondDisk});
        }
    }

    void reassign(const Event& event)
    {
        const Brokers& replicas = metadata().partitions[indexOf(event)].replicas;
        if (replicas.size() == 2) {
            controller_.reassign(indexOf(event), replicas[0], 6 - replicas[0] - replicas[1]);
            applyMetadata();
        }
    }

    void roll(const Event& event)
    {
        if (Log* log = logOf(indexOf(event), event.number("broker"))) {
            log->roll(log->end);
        }
    }

    void clean(const Event& event)
    {
        for (const int id : ids_) {
            Log* log = logOf(indexOf(event), id);
            if (log != nullptr && event.names("brokers", id) && topics_[indexOf(event)].compacted) {
                log->compact(now_, kDeleteRetentionMs);
            }
        }
    }

    void retain(const Event& event)
    {
        for (std::size_t i = 0; i < topics_.size(); ++i) {
            for (const int id : ids_) {
                if (Log* log = logOf(i, id); log != nullptr && event.names("brokers", id) && !topics_[i].compacted &&
                                             !metadata().partitions[i].isInternal()) {
                    log->retain(now_ - kRetentionMs);
                    noteStart(*log);
                }
            }
        }
    }

    /// It comes after all other topics, because scripts count those.
    void addUploadsTopic()
    {
        if (std::ranges::any_of(topics_, &Topic::tiered) && !metadata().partitions.back().isInternal()) {
            topics_.push_back({false, false, Log().segmentBytes});
            createTopic(topics_.size() - 1, {.topic = kUploadsTopic, .replicas = ids_});
        }
    }

    /// Each leader copies its closed segments to tiered storage.
    void upload(const Event&)
    {
        for (std::size_t i = 0; i < topics_.size(); ++i) {
            const Log* log = topics_[i].tiered ? logOf(i, metadata().partitions[i].leader) : nullptr;
            for (std::size_t next = 1; log != nullptr && next < log->segments.size(); ++next) {
                const std::int64_t end = log->segments[next].base;
                if (end > std::max(log->start, log->uploadedEnd()) && end <= log->stableEnd()) {
                    uploadSegment(i, *log, log->segments[next - 1]);
                }
            }
        }
    }

    void uploadSegment(std::size_t index, const Log& leader, const Segment& segment)
    {
        const std::size_t uploads = topics_.size() - 1;
        if (writableLog(uploads) == nullptr) {
            return;
        }
        for (const std::string& value : controller_.uploadRecords(index, leader, segment, now_)) {
            produce(uploads, 0, {{.value = value}});
        }
        leader.remote->push_back(segment);
        replicate();
        for (const int id : ids_) { // a remote segment whose records are lost everywhere is not simulated
            if (Log* log = logOf(uploads, id)) {
                log->flushed = log->end;
            }
        }
    }

    void deleteRecords(const Event& event)
    {
        if (Log* log = writableLog(indexOf(event)); log != nullptr && !topics_[indexOf(event)].compacted) {
            log->advanceStart(log->highWatermark * event.number("at") / 1000);
            noteStart(*log);
        }
    }

    /// The oldest segment of a stopped broker is deleted by hand. Once the broker has run again, its files are those
    /// that DeleteRecords leaves, so nobody can expect the records back.
    void makeRoom(const Event& event)
    {
        Broker& stopped = broker(event.number("broker"));
        const auto log = stopped.logs.find(metadata().partitions[indexOf(event)].dir());
        if (stopped.runs() || log == stopped.logs.end() || topics_[indexOf(event)].compacted || log->second.remote) {
            return;
        }
        std::vector<Segment>& segments = log->second.segments;
        if (segments.size() > 1) {
            log->second.snapshots.erase(segments[0].base);
            segments.erase(segments.begin());
            shortenedByHand_.insert(log->second.topicId);
            deletedBelow_[log->second.topicId] = std::max(deletedBelow_[log->second.topicId], segments[0].base);
        }
    }

    void noteStart(const Log& log) { deletedBelow_[log.topicId] = std::max(deletedBelow_[log.topicId], log.start); }

    void wait(const Event& event)
    {
        for (std::size_t i = 0; i < topics_.size(); ++i) { // the coordinator aborts what has timed out
            closeTransaction(i, 1, false);
            closeTransaction(i, 2, false);
        }
        replicate();
        upload(event);
        now_ += 2 * kHourMs / 3;
        controller_.commit(now_);
        for (Broker& each : brokers_) {
            if (each.runs()) {
                each.saveHighWatermarks(now_);
                each.saveRecoveryPoints();
            }
        }
    }

    void backup(const Event&)
    {
        controller_.commit(now_);
        backups_.push_back({files(), metadata()});
        for (Partition& partition : backups_.back().metadata.partitions) { // without later uploads
            partition.remote = partition.remote ? std::make_shared<std::vector<Segment>>(*partition.remote) : nullptr;
        }
    }

    void elect(const Event& event)
    {
        if (event.verb == "elect") {
            controller_.electNext(indexOf(event));
        } else if (!topics_[indexOf(event)].tiered) { // remote segments of two histories are not simulated
            controller_.electUncleanly(indexOf(event));
        }
        applyMetadata();
    }

    void lag(const Event& event)
    {
        for (Broker& each : brokers_) {
            each.lagging = event.verb == "lag" && (each.lagging || event.names("brokers", each.id));
        }
    }

    /// The quorum needs two nodes, so only one goes down at a time.
    void takeDown(const Event& event)
    {
        if (runningCount() == std::ssize(ids_)) {
            goDown(broker(event.number("broker")), event.verb == "kill");
        }
    }

    void crash(const Event& event)
    {
        const int leader = metadata().partitions[indexOf(event)].leader;
        if (leader >= 0 && runningCount() == std::ssize(ids_)) {
            writeUnconfirmed(indexOf(event), event.number("reaches"));
            goDown(broker(leader), true);
        }
    }

    void goDown(Broker& leaving, bool killed, bool noticed = true)
    {
        if (!leaving.runs()) {
            return;
        }
        controller_.commit(now_);
        leaving.state = killed ? Broker::State::Killed : Broker::State::Stopped;
        leaving.metadataLog = controller_.log();
        leaving.downAt = ++now_;
        if (!killed) {
            for (auto& [dir, log] : leaving.logs) {
                log.flushed = log.end;
                log.snapshots[log.end] = log.producers;
            }
            leaving.saveHighWatermarks(now_);
            leaving.saveRecoveryPoints();
        }
        if (noticed && ids_.size() > 1) {
            controller_.fence(leaving.id);
            applyMetadata();
            if (!killed) {
                leaving.metadataLog = controller_.log();
            }
        }
    }

    void start(const Event&)
    {
        for (Broker& each : brokers_) {
            if (each.runs()) {
                continue;
            }
            Files own;
            writeBroker(own, each);
            for (auto& [dir, log] : each.logs) {
                const std::size_t segmentBytes = log.segmentBytes;
                Partition partition = *std::ranges::find(metadata().partitions, dir, &Partition::dir);
                partition.remote = log.remote; // the topic may have been created again
                log = loadLog(own, each.id, partition).log;
                log.segmentBytes = segmentBytes;
                std::erase_if(log.snapshots, [&loaded = log](const auto& snapshot) {
                    return snapshot.first != loaded.end &&
                           std::ranges::count(loaded.segments, snapshot.first, &Segment::base) == 0;
                });
            }
            if (metadata().active.contains(each.id)) {
                controller_.fence(each.id);
            }
            controller_.admit(each.id, std::exchange(each.state, Broker::State::Running) == Broker::State::Stopped);
            applyMetadata();
            each.saveRecoveryPoints();
        }
    }

    void writeDisk(Files& files, const Broker& source, int disk, std::int64_t time) const
    {
        const std::string root = logDirOf(source.id, disk);
        const bool stopped = source.state == Broker::State::Stopped;
        formatLogDir(files, root, source.id, metadata().mode, directoryIdOf(source.id, disk), kBeginning);
        std::set<std::string> onDisk;
        for (const Partition& partition : metadata().partitions) {
            if (partition.diskOf(source.id) == disk) {
                onDisk.insert(partition.dir());
            }
        }
        Checkpoint cleaned;
        for (const auto& [dir, log] : source.logs) {
            if (!onDisk.contains(dir)) {
                continue;
            }
            writeLog(files, root + dir + "/", log, {kIndexInterval, stopped ? 0 : kIndexBytes}, time);
            if (!stopped) {
                files.at(root + dir + "/partition.metadata").modifiedMs = source.createdAt.at(dir);
            }
            if (log.cleanedTo > 0) {
                cleaned[dir] = log.cleanedTo;
            }
        }
        files[root + "cleaner-offset-checkpoint"] = {checkpointFile(cleaned, onDisk), time};
        files[root + "replication-offset-checkpoint"] = {checkpointFile(source.highWatermarks, onDisk),
                                                         stopped ? time
                                                                 : std::max(source.highWatermarksAt, kBeginning)};
        files[root + "recovery-point-offset-checkpoint"] = {checkpointFile(source.recoveryPoints, onDisk), time};
        files[root + "log-start-offset-checkpoint"] = {checkpointFile(source.logStarts, onDisk), time};
        if (stopped) {
            files[root + ".kafka_cleanshutdown"] = {
                bytesOf(fmt::format(R"({{"version":0,"brokerEpoch":{}}})", metadata().brokerEpochs.at(source.id))),
                time};
        }
    }

    void writeBroker(Files& files, const Broker& source) const
    {
        const std::int64_t time = source.runs() ? now_ : source.downAt;
        for (int disk = 0; disk < metadata().disks; ++disk) {
            writeDisk(files, source, disk, time);
        }
        if (metadata().mode != Mode::ZooKeeper) {
            const std::string dir = logDirOf(source.id, 0) + "__cluster_metadata-0/";
            writeLog(files, dir, source.runs() ? controller_.log() : source.metadataLog, {}, time);
            files[dir + "quorum-state"] = {
                bytesOf(fmt::format(R"({{"clusterId":"","leaderId":1,"leaderEpoch":1,"votedId":1,"appliedOffset":0,)"
                                    R"("currentVoters":[{{"voterId":{}}}],"data_version":0}})",
                                    fmt::join(ids_, R"(},{"voterId":)"))),
                kBeginning};
        }
    }

    Files files() const
    {
        Files all;
        for (const Broker& each : brokers_) {
            writeBroker(all, each);
        }
        return all;
    }

    Halted result()
    {
        if (runningCount() > 0) {
            controller_.commit(now_);
        }
        Halted halted{files(),      described_.value_or(metadata()), ledger_, ids_, {}, backups_, deletedBelow_, {},
                      now_ + 60'000};
        halted.shortenedByHand = shortenedByHand_;
        halted.uncleanOn = uncleanOn_;
        for (const Broker& each : brokers_) {
            if (each.runs()) {
                halted.running.push_back(each.id);
            }
            for (const Partition& partition : metadata().partitions) {
                if (const auto log = each.logs.find(partition.dir()); log != each.logs.end()) {
                    halted.flushed[partition.logDir(each.id) + partition.dir() + "/"] = log->second.flushed;
                }
            }
        }
        if (metadata().mode == Mode::ZooKeeper) {
            halted.files["topics.txt"] = {bytesOf(describe(halted.metadata)), now_};
        }
        return halted;
    }

    std::int64_t now_ = kBeginning;
    Brokers ids_;
    Controller controller_;
    int uncleanOn_;
    std::vector<Broker> brokers_;
    std::vector<Topic> topics_;
    Ledger ledger_;
    /// By topic ID and leader epoch, the entries that were current when it began.
    std::map<std::pair<std::string, std::int32_t>, std::set<std::int64_t>> histories_;
    std::vector<Backup> backups_;
    std::map<std::string, std::int64_t> deletedBelow_;
    std::set<std::string> shortenedByHand_;
    std::optional<Metadata> described_; // ZooKeeper can only be asked while a broker runs
};

} // namespace

Halted live(const Script& script)
{
    Cluster cluster(script.at(0));
    std::size_t next = 1;
    for (; script.at(next).verb != "halt"; ++next) {
        cluster.happen(script[next]);
    }
    return cluster.halt(script[next]);
}

void formatLogDir(Files& files, const std::string& logDir, int broker, Mode mode, const std::string& directoryId,
                  std::int64_t now)
{
    const bool kraft = mode != Mode::ZooKeeper;
    files[logDir];
    files[logDir + "meta.properties"] = {
        bytesOf(fmt::format("#\n#Thu Jan 01 00:00:00 UTC 2026\n{}.id={}\ndirectory.id={}\nversion={}\ncluster.id={}\n",
                            kraft ? "node" : "broker", broker, directoryId, kraft ? 1 : 0, uuidOf(999))),
        now};
    if (kraft) {
        files[logDir + "bootstrap.checkpoint"] = {bootstrapCheckpoint(mode), now};
    }
}

std::string describe(const Metadata& state)
{
    std::string text;
    for (const Partition& each : state.partitions) {
        std::vector<std::string> settings;
        for (const auto& [name, value] : each.settings) {
            settings.push_back(fmt::format("{}={}", name, value));
        }
        text +=
            fmt::format("Topic: {}\tTopicId: {}\tPartitionCount: 1\tReplicationFactor: {}\tConfigs: {}\n", each.topic,
                        each.topicId, each.replicas.size() - each.adding.size(), fmt::join(settings, ","));
        text += fmt::format("\tTopic: {}\tPartition: 0\tLeader: {}\tReplicas: {}\tIsr: {}", each.topic,
                            each.leader < 0 ? "none" : std::to_string(each.leader), fmt::join(each.replicas, ","),
                            fmt::join(each.isr, ","));
        text += each.adding.empty()
                    ? "\n"
                    : fmt::format("\tAdding Replicas: {}\tRemoving Replicas: {}\n", each.adding[0], each.removing[0]);
    }
    return text;
}

} // namespace sim
