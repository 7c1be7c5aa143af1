#include "tests/simulator/audit.h"

#include <algorithm>
#include <fmt/format.h>

#include "tests/simulator/faults.h"
#include "tests/simulator/log_files.h"
#include "tests/simulator/start.h"

namespace sim {
namespace {

constexpr std::string_view kFetchFails = "a fetch fails";
constexpr std::string_view kForeignRecord = "a foreign record is served";

struct Harm {
    std::string_view kind;
    std::int64_t offset = -1;
    std::int64_t cause = -1; // the entry whose loss does it, if there is one
    bool outcome = false;    // a transaction has the wrong one
    int broker = 0;
    int leader = 0;
};

/// Also those behind corrupt bytes.
void forEachIntactBatch(const ByteVector& file, const std::function<void(const Batch&)>& visit)
{
    for (std::size_t pos = 0; pos < file.size();) {
        const std::optional<Batch> batch = batchAt(file, pos);
        const bool intact = batch && batch->intact;
        if (intact) {
            visit(*batch);
        }
        pos += intact ? batch->bytes.size() : 1;
    }
}

/// What the producers of one partition can expect, and what the damaged files still hold of it.
class Truth {
public:
    Truth(const Halted& healthy, const Halted& damaged, const Partition& partition)
        : cluster_(damaged)
        , partition_(partition)
        , compacted_(partition.settings.at("cleanup.policy") == "compact")
    {
        const auto deleted = damaged.deletedBelow.find(partition.topicId);
        start_ = deleted == damaged.deletedBelow.end() ? 0 : deleted->second;
        findExpected();
        for (const Segment& segment : partition.remote ? *partition.remote : std::vector<Segment>()) {
            for (const BatchPtr& batch : segment.batches) {
                findOriginals(batch->bytes, survivors_);
            }
        }
        for (const int broker : damaged.brokers) {
            const std::string dir = partition.logDir(broker) + partition.dir() + "/";
            const std::vector<std::string> logs = pathsOf(damaged.files, dir, ".log");
            for (const std::string& path : logs) {
                findOriginals(damaged.files.at(path).bytes, survivors_);
            }
            Former& former = beforeFaults_[broker];
            former.cleanedTo =
                checkpointOf(healthy.files, partition.logDir(broker) + "cleaner-offset-checkpoint", partition.dir());
            for (const std::string& path :
                 compacted_ ? pathsOf(healthy.files, dir, ".log") : std::vector<std::string>()) {
                findOriginals(healthy.files.at(path).bytes, former.entries);
            }
            if (!has(partition.replicas, broker) ||
                !textAt(healthy.files, dir + "partition.metadata").ends_with(partition.topicId)) {
                continue;
            }
            if (logs == pathsOf(healthy.files, dir, ".log") && std::ranges::all_of(logs, [&](const std::string& path) {
                    return damaged.files.at(path) == healthy.files.at(path);
                })) {
                cleanedTo_ = std::max(cleanedTo_, former.cleanedTo);
                undamagedEnds_.push_back(compacted_ ? loadLog(damaged.files, broker, partition).log.end : 0);
            }
            const std::string checkpoint = partition.logDir(broker) + "replication-offset-checkpoint";
            if (!damaged.files.contains(dir) &&
                textAt(damaged.files, checkpoint) == textAt(healthy.files, checkpoint)) {
                vanishedBelow_ = std::max(vanishedBelow_, checkpointOf(damaged.files, checkpoint, partition.dir()));
            }
            if (textAt(damaged.files, dir + "partition.metadata").ends_with(partition.topicId)) {
                highWatermark_ = std::max(highWatermark_, checkpointOf(damaged.files, checkpoint, partition.dir()));
            }
        }
    }

    const Entry& entry(std::int64_t time) const { return cluster_.ledger.at(time); }
    bool survived(std::int64_t time) const { return survivors_.contains(time); }

    bool isInTieredStorage(std::int64_t offset) const
    {
        Log tiered;
        tiered.remote = partition_.remote;
        return offset >= start_ && offset < tiered.uploadedEnd();
    }

    /// Whether the files tell that the entry has existed. Nobody can report the loss of any other.
    bool isKnowable(std::int64_t time) const
    {
        const Entry& lost = entry(time);
        if (lost.current && lost.offset < vanishedBelow_ && (!compacted_ || survivors_.empty())) {
            return true;
        }
        if (survived(time) || compacted_ || !lost.current) {
            return survived(time) || (lost.tombstone && lost.current && lost.offset < cleanedTo_);
        }
        return survivorLies(-1, lost) && (survivorLies(1, lost) || lost.offset < highWatermark_);
    }

    /// Whether the entry lay at an end that a crash has visibly torn on every replica. A stale high watermark does not
    /// show the entry, but does not rule it out either.
    bool liesInTornEnd(const Entry& lost) const
    {
        const auto isTorn = [this](int broker) {
            const std::string logDir = partition_.logDir(broker);
            const std::vector<std::string> logs = pathsOf(cluster_.files, logDir + partition_.dir() + "/", ".log");
            if (logs.empty() || cluster_.files.contains(logDir + ".kafka_cleanshutdown")) {
                return false;
            }
            const ByteVector& active = cluster_.files.at(logs.back()).bytes;
            std::size_t pos = 0;
            while (const std::optional<Batch> batch = batchAt(active, pos)) {
                pos += batch->bytes.size();
            }
            return pos < active.size() && !has(cluster_.running, broker);
        };
        return lost.current && !survivorLies(1, lost) && std::ranges::all_of(partition_.replicas, isTorn);
    }

    /// Whether a plan has given up the neighbour of the entry, and a record on its other side shows that the gap goes
    /// on.
    bool isLeftOutOf(const std::set<std::int64_t>& givenUp, const Entry& lost) const
    {
        const auto endsAtIt = [&](int side) {
            return givenUp.contains(lost.offset - side) && survivorLies(side, lost);
        };
        return !compacted_ && lost.current && !givenUp.contains(lost.offset) && (endsAtIt(1) || endsAtIt(-1));
    }

    /// The offset of a record that a later leader has replaced, if the replica has that leader's records after it.
    std::optional<std::int64_t> spliceIn(const Files& files, const std::string& dir) const
    {
        std::optional<std::int64_t> replaced;
        std::optional<std::int64_t> splice;
        for (const std::string& path : pathsOf(files, dir, ".log")) {
            forEachIntactBatch(files.at(path).bytes, [&](const Batch& batch) {
                if (!batch.content.records.empty() && isOriginal(batch, batch.content.records[0])) {
                    const bool current = entry(batch.content.records[0].timestamp).current;
                    splice = current ? replaced : splice;
                    replaced = current ? replaced : batch.first();
                }
            });
        }
        return splice;
    }

    bool isRecoverable() const
    {
        return std::ranges::all_of(expected_,
                                   [&](std::int64_t time) {
                                       return survived(time) ||
                                              (compacted_ && entry(time).tombstone && isKnowable(time));
                                   }) &&
               std::ranges::all_of(survivors_, [&](std::int64_t time) {
                   return !isDecided(entry(time)) || survived(entry(time).decidedBy);
               });
    }

    /// Over every leader that can be elected, and every replica that is then in sync.
    std::vector<Harm> harmOfStart(const Files& files, const Brokers& startsLast = {}) const
    {
        std::vector<Harm> all;
        Brokers leaders = possibleLeaders(files, cluster_.metadata, partition_, cluster_.running);
        const auto waits = [&startsLast](int broker) { return has(startsLast, broker); };
        if (!std::ranges::all_of(leaders, waits)) {
            std::erase_if(leaders, waits);
        }
        for (const int leader : leaders) {
            for (const StartedReplica& replica : start(files, cluster_.metadata.mode, partition_, leader)) {
                std::vector<Harm> own = !replica.failure.empty() ? std::vector<Harm>{{"a replica does not load"}}
                                        : replica.inSync         ? harmOf(consume(replica.log))
                                                         : std::vector<Harm>{{"a follower is stuck", replica.log.end}};
                for (Harm& harm : own) {
                    harm.broker = replica.broker;
                    harm.leader = leader;
                    all.push_back(harm);
                }
            }
        }
        return all;
    }

    /// Returns what starting these brokers can cost: a replica that does not load, or an acknowledged record that some
    /// replica had. Any of them may be elected, and the other brokers may follow it later.
    std::optional<Harm> harmOfStarting(const Brokers& started) const
    {
        const Mode mode = cluster_.metadata.mode;
        std::map<int, std::set<std::int64_t>> onDisk;
        std::map<int, std::set<std::int64_t>> loaded;
        for (const int broker : partition_.replicas) {
            for (const std::string& path :
                 pathsOf(cluster_.files, partition_.logDir(broker) + partition_.dir() + "/", ".log")) {
                findOriginals(cluster_.files.at(path).bytes, onDisk[broker]);
            }
            const StartedReplica alone = loadReplica(cluster_.files, mode, partition_, broker);
            if (has(started, broker) && !alone.failure.empty()) {
                return Harm{.kind = "a replica does not load", .broker = broker};
            }
            loaded[broker] = entriesOf(alone.log);
        }

        // Before any election, only the started brokers have changed their files.
        auto kept = onDisk;
        for (const int broker : started) {
            kept[broker] = loaded[broker];
        }
        std::optional<Harm> harm = firstDiscarded(onDisk, kept, /*countsReplaced=*/true);

        for (const int leader : possibleLeaders(cluster_.files, cluster_.metadata, partition_, cluster_.running)) {
            if (harm || !(has(started, leader) || has(cluster_.running, leader))) {
                continue;
            }
            auto followed = loaded;
            for (const StartedReplica& replica : start(cluster_.files, mode, partition_, leader)) {
                followed[replica.broker] = entriesOf(replica.log);
                kept[replica.broker] = has(started, replica.broker) ? followed[replica.broker] : kept[replica.broker];
            }

            // A diverged broker that follows later gives up its records by its own start, which has its own permission.
            harm = firstDiscarded(onDisk, kept, /*countsReplaced=*/true);
            if (!harm && has(started, leader)) {
                harm = firstDiscarded(loaded, followed, /*countsReplaced=*/false);
            }
            if (harm) {
                harm->leader = leader;
            }
        }
        return harm;
    }

    /// An entry that consumers need between these offsets and that no start fails to give them.
    std::optional<std::int64_t> servedWithin(const Announcement& range, const std::vector<Harm>& harms) const
    {
        for (const std::int64_t time : expected_) {
            const Entry& each = entry(time);
            if (each.offset >= range.from && each.offset < range.to && each.current &&
                !(compacted_ && each.tombstone) && std::ranges::count(harms, time, &Harm::cause) == 0 &&
                survived(time) && std::ranges::count(harms, -1, &Harm::cause) == 0) {
                return each.offset;
            }
        }
        return std::nullopt;
    }

    /// Offsets and leader epochs do not show it. That holds for a marker only if the replica has never had it, and
    /// the cleaner of another one has removed it.
    bool needsContents(const Harm& harm) const
    {
        if (!compacted_ || harm.cause < 0 || !harm.outcome) {
            return harm.kind == kForeignRecord || (compacted_ && harm.cause >= 0);
        }
        const auto hasCleanedIt = [&](const auto& each) {
            return entry(harm.cause).offset < each.second.cleanedTo && !each.second.entries.contains(harm.cause);
        };
        return !beforeFaults_.at(harm.broker).entries.contains(harm.cause) &&
               std::ranges::any_of(beforeFaults_, hasCleanedIt);
    }

    /// Whether fewer than two replicas have an undamaged log that reaches as far as the cleaner has come. A key that
    /// one of them lacks may then as well be lost as deleted.
    bool lacksWitnessOfCleaner() const
    {
        return std::ranges::count_if(undamagedEnds_, [this](std::int64_t end) { return end >= cleanedTo_; }) < 2;
    }

    /// Whether the record is in a segment of the only replica that has nothing but valid batches with the right
    /// offsets. A batch does not name its partition, and a producer may write the same one to two.
    bool passesForOwn(const Harm& harm) const
    {
        if (harm.kind != kForeignRecord || partition_.replicas.size() > 1) {
            return false;
        }
        const auto holdsItFlawlessly = [&](const std::string& path) {
            const ByteVector& file = cluster_.files.at(path).bytes;
            std::int64_t next = numberOf(path);
            for (std::size_t pos = 0; pos < file.size();) {
                const std::optional<Batch> batch = batchAt(file, pos);
                if (!batch || !batch->intact || batch->first() != next || !isInPlace(cluster_.files, path, *batch)) {
                    return false;
                }
                next = batch->last() + 1;
                pos += batch->bytes.size();
            }
            return numberOf(path) <= harm.offset && harm.offset < next;
        };
        return std::ranges::any_of(
            pathsOf(cluster_.files, partition_.logDir(harm.broker) + partition_.dir() + "/", ".log"),
            holdsItFlawlessly);
    }

    /// Whether a consumer that seeks to the record gets it.
    bool isFoundByIndex(const Files& files, const Harm& harm) const
    {
        std::vector<std::string> logs = pathsOf(files, partition_.logDir(harm.broker) + partition_.dir() + "/", ".log");
        std::erase_if(logs, [&harm](const std::string& path) { return numberOf(path) > harm.offset; });
        return !logs.empty() && indexLeadsTo(harm.offset, files, logs.back());
    }

    /// Whether the started broker keeps the record behind corrupt bytes. Only log recovery truncates there.
    bool staysBehindCorruptBytes(const Files& files, const Harm& harm) const
    {
        return std::ranges::any_of(start(files, cluster_.metadata.mode, partition_, harm.leader),
                                   [&](const StartedReplica& replica) {
                                       const std::vector<BatchPtr> batches = replica.log.batches();
                                       std::set<std::int64_t> hidden;
                                       for (const BatchPtr& batch : batches) {
                                           if (!batch->intact) {
                                               findOriginals(batch->bytes, hidden);
                                           }
                                       }
                                       return replica.broker == harm.broker && hidden.contains(harm.cause);
                                   });
    }

    /// Only the log of the replica that an unclean election chose shows it.
    bool needsOtherReplicas(const Harm& harm) const { return harm.cause >= 0 && !entry(harm.cause).current; }

    /// Whether a replica from before an election has another record at the entry's offset, and nothing is left of the
    /// entry's leader epoch or a later one. The files are then those of a replica that has merely lagged. With KRaft,
    /// the metadata log would show the election.
    bool isHiddenByEarlierHistory(const Entry& lost) const
    {
        const auto standsInItsPlace = [&](std::int64_t time) {
            return !entry(time).current && entry(time).offset == lost.offset;
        };
        const auto isOfItsEpochOrLater = [&](std::int64_t time) { return entry(time).epoch >= lost.epoch; };
        const auto knowsItsEpoch = [&](int broker) {
            const std::string dir = partition_.logDir(broker) + partition_.dir() + "/";
            const std::string epochs = textAt(cluster_.files, dir + "leader-epoch-checkpoint");
            const std::size_t lastLine = epochs.size() < 2 ? std::string::npos : epochs.rfind('\n', epochs.size() - 2);
            return lastLine != std::string::npos && std::strtol(&epochs[lastLine], nullptr, 10) >= lost.epoch;
        };
        return cluster_.metadata.mode == Mode::ZooKeeper && std::ranges::any_of(survivors_, standsInItsPlace) &&
               std::ranges::none_of(survivors_, isOfItsEpochOrLater) &&
               std::ranges::none_of(partition_.replicas, knowsItsEpoch);
    }

    /// Of a marker: the only replica is an older copy, in which no file reaches it.
    bool leftNoTrace(std::int64_t time) const
    {
        if (partition_.replicas.size() > 1) {
            return false;
        }
        const std::string dir = partition_.logDir(partition_.replicas[0]) + partition_.dir() + "/";
        const auto predatesIt = [&](const std::string& path) { return cluster_.files.at(path).modifiedMs < time; };
        return std::ranges::all_of(pathsOf(cluster_.files, dir + "0"), predatesIt);
    }

    /// Whether the record that has the wrong outcome is still there after a start, whoever leads. Another history can
    /// have another record at its offset.
    bool outlivesStart(const Files& files, const Harm& harm) const
    {
        const auto isIt = [&](const ReadRecord& record) {
            return record.offset == harm.offset && isOwn(record.time, record.offset) &&
                   entry(record.time).decidedBy == harm.cause;
        };
        const auto keepsIt = [&](int leader) {
            const Reading reading = consume(start(files, cluster_.metadata.mode, partition_, leader).front().log);
            return std::ranges::any_of(reading.records, isIt);
        };
        return std::ranges::all_of(possibleLeaders(files, cluster_.metadata, partition_, cluster_.running), keepsIt);
    }

    /// The first offset of the range that is not what the account says.
    std::optional<std::int64_t> contradictionOf(const Accounted& range, const Files& healthy) const
    {
        const Held now = heldBy(cluster_.files, range.dir);
        const Held before = heldBy(healthy, range.dir);
        // Only the leader epochs tell a lost beginning from retention, and after a crash they may lag behind that.
        const std::string epochs = range.dir + "leader-epoch-checkpoint";
        const bool isWitnessed =
            textAt(cluster_.files, epochs) == textAt(healthy, epochs) &&
            cluster_.files.contains(range.dir.substr(0, range.dir.find('/')) + "/.kafka_cleanshutdown");
        const std::map<std::string, std::function<bool(std::int64_t)>> isWrong{
            {"readable", [&](std::int64_t at) { return !range.hasHoles && !now.covered.contains(at); }},
            {"missing", [&](std::int64_t at) { return now.own.contains(at) || at >= std::ssize(cluster_.ledger); }},
            {"tiered", [&](std::int64_t at) { return at >= Log{.remote = partition_.remote}.uploadedEnd(); }},
            {"compacted", [&](std::int64_t at) { return !compacted_ || now.own.contains(at); }},
            {"deleted", [&](std::int64_t at) {
                 return at >= start_ && (now.own.contains(at) || (isWitnessed && before.own.contains(at)));
             }}};
        const auto rule = isWrong.find(range.state);
        for (std::int64_t at = range.from; rule != isWrong.end() && at < range.to; ++at) {
            if (rule->second(at)) {
                return at;
            }
        }
        return std::nullopt;
    }

private:
    /// A replica of a compacted log.
    struct Former {
        std::set<std::int64_t> entries = {};
        std::int64_t cleanedTo = 0;
    };

    struct Held {
        std::set<std::int64_t> covered = {}; // by any valid batch
        std::set<std::int64_t> own = {};     // by the record that was written there, in the segment that it belongs to
    };

    std::set<std::int64_t> entriesOf(const Log& log) const
    {
        std::set<std::int64_t> entries;
        for (const BatchPtr& batch : log.batches()) {
            findOriginals(batch->bytes, entries);
        }
        return entries;
    }

    /// Both maps have the entries of each broker. A record is replaced once a leader without it was elected.
    std::optional<Harm> firstDiscarded(const std::map<int, std::set<std::int64_t>>& before,
                                       const std::map<int, std::set<std::int64_t>>& after, bool countsReplaced) const
    {
        for (const std::int64_t time : expected_) {
            const Entry& record = entry(time);
            const auto hasIt = [time](const auto& broker) { return broker.second.contains(time); };
            const auto holder = std::ranges::find_if(before, hasIt);
            const bool counts = record.current ? !isInTieredStorage(record.offset) : countsReplaced;
            if (counts && holder != before.end() && std::ranges::none_of(after, hasIt)) {
                return Harm{.kind = "a record is discarded", .offset = record.offset, .broker = holder->first};
            }
        }
        return std::nullopt;
    }

    /// `side` is -1 for below, or 1 for above.
    bool survivorLies(int side, const Entry& lost) const
    {
        return std::ranges::any_of(survivors_, [&](std::int64_t other) {
            return entry(other).current && entry(other).offset >= start_ &&
                   (entry(other).offset - lost.offset) * side > 0;
        });
    }

    Held heldBy(const Files& files, const std::string& dir) const
    {
        Held held;
        for (const std::string& path : pathsOf(files, dir, ".log")) {
            forEachIntactBatch(files.at(path).bytes, [&](const Batch& batch) {
                for (std::int64_t at = batch.first(); at <= batch.last(); ++at) {
                    held.covered.insert(at);
                }
                for (const test::BuiltRecord& record : batch.content.records) {
                    if (cluster_.ledger.contains(record.timestamp)) { // no checksum covers the base offset
                        held.covered.insert(entry(record.timestamp).offset);
                    }
                    if (isOriginal(batch, record) && batch.first() >= numberOf(path) && isInPlace(files, path, batch)) {
                        held.own.insert(batch.offsetOf(record));
                    }
                }
            });
        }
        return held;
    }

    static bool isInPlace(const Files& files, const std::string& path, const Batch& batch)
    {
        const std::vector<std::string> logs = pathsOf(files, path.substr(0, path.rfind('/') + 1), ".log");
        const auto next = std::ranges::upper_bound(logs, path);
        return next == logs.end() || batch.last() < numberOf(*next);
    }

    bool isOriginal(const Batch& batch, const test::BuiltRecord& record) const
    {
        return isOwn(record.timestamp, batch.offsetOf(record)) &&
               entry(record.timestamp).epoch == batch.content.leaderEpoch;
    }

    bool isDecided(const Entry& record) const
    {
        return record.decidedBy >= 0 && record.current && entry(record.decidedBy).acknowledged &&
               entry(record.decidedBy).current;
    }

    void findExpected()
    {
        for (const auto& [time, each] : cluster_.ledger) {
            const bool committed =
                !each.transactional || (each.decidedBy >= 0 && entry(each.decidedBy).acknowledged &&
                                        !entry(each.decidedBy).aborts && entry(each.decidedBy).current == each.current);
            if (each.topicId != partition_.topicId || each.marker || !each.acknowledged || !committed ||
                each.wasAborted || each.offset < start_) {
                continue;
            }
            expected_.insert(time);
            if (compacted_ && each.current) {
                std::erase_if(expected_, [&, &key = each.key, newest = time](std::int64_t older) {
                    return older < newest && entry(older).key == key;
                });
            }
        }
    }

    void findOriginals(const ByteVector& file, std::set<std::int64_t>& found) const
    {
        forEachIntactBatch(file, [&](const Batch& batch) {
            for (const test::BuiltRecord& record : batch.content.records) {
                if (isOriginal(batch, record)) {
                    found.insert(record.timestamp);
                }
            }
        });
    }

    bool isOwn(std::int64_t time, std::int64_t offset) const
    {
        return cluster_.ledger.contains(time) && entry(time).topicId == partition_.topicId &&
               entry(time).offset == offset;
    }

    std::vector<Harm> harmOf(const Reading& reading) const
    {
        std::vector<Harm> harms;
        if (reading.failsAt) {
            harms.push_back({kFetchFails, *reading.failsAt});
        }
        std::set<std::int64_t> present;
        std::map<std::string, std::int64_t> newestOfKey;
        for (const ReadRecord& record : reading.records) {
            if (record.fate ==
                ReadRecord::Fate::Marker) { // one that was written again has another time; only its effect counts
                continue;
            }
            if (!isOwn(record.time, record.offset)) {
                harms.push_back({kForeignRecord, record.offset});
                continue;
            }
            present.insert(record.time);
            const Entry& written = entry(record.time);
            const bool aborted = isDecided(written) && entry(written.decidedBy).aborts;
            if (record.fate == ReadRecord::Fate::Delivered && !aborted) {
                newestOfKey[written.key] = record.time;
            }
            if (isDecided(written) && record.offset >= start_ &&
                record.fate != (aborted ? ReadRecord::Fate::Aborted : ReadRecord::Fate::Delivered)) {
                harms.push_back({record.fate == ReadRecord::Fate::Open ? "a transaction hangs"
                                 : aborted                             ? "an aborted record is served"
                                                                       : "a committed record is skipped",
                                 record.offset, written.decidedBy, true});
            }
        }
        for (const std::int64_t time : expected_) {
            const Entry& missing = entry(time);
            const auto newest = newestOfKey.find(missing.key);
            if (present.contains(time)) {
                continue;
            }
            if (!compacted_ || (!missing.tombstone && (newest == newestOfKey.end() || newest->second < time))) {
                harms.push_back({missing.current ? "a record is lost" : "a record of an earlier leader is lost",
                                 missing.offset, time});
            } else if (missing.current && newest != newestOfKey.end() && newest->second < time &&
                       !entry(newest->second).tombstone) {
                harms.push_back({"a deleted key returns", missing.offset, time});
            }
        }
        return harms;
    }

    const Halted& cluster_;
    const Partition& partition_;
    bool compacted_;
    std::int64_t start_ = 0;
    std::int64_t cleanedTo_ = 0;              // on a replica that no fault has hit
    std::vector<std::int64_t> undamagedEnds_; // of those replicas, if the topic is compacted
    std::int64_t highWatermark_ = 0;
    std::int64_t vanishedBelow_ = 0; // the high watermark of a replica whose directory is gone
    std::set<std::int64_t> expected_;
    std::set<std::int64_t> survivors_;
    std::map<int, Former> beforeFaults_; // by broker
};

/// Of all replicas.
Files logsOf(const Files& files, const Partition& partition)
{
    Files logs;
    for (const int broker : partition.replicas) {
        for (const std::string& path : pathsOf(files, partition.logDir(broker) + partition.dir() + "/", ".log")) {
            logs[path] = files.at(path);
        }
    }
    return logs;
}

/// The worst of the problems that concern a partition and say more than that it is degraded.
const Problem* warningAbout(const std::vector<Problem>& problems, const Partition& partition)
{
    const auto found = std::ranges::find_if(problems, [&](const Problem& problem) {
        if (problem.severity == "info") {
            return problem.sentence.find(partition.dir()) != std::string::npos;
        }
        return problem.severity != "degraded" && (problem.partition == partition.dir() || problem.partition.empty());
    });
    return found == problems.end() ? nullptr : &*found;
}

/// Whether a start without the steps would have spared consumers this harm, whoever leads.
bool isDoneBySteps(const Harm& harm, std::span<const Harm> untreated)
{
    const auto mayBeTheSame = [&harm](const Harm& other) {
        if (other.cause < 0) { // behind a failing fetch the records are still there, but no outcome counts
            return harm.outcome || other.kind != kFetchFails;
        }
        return other.cause == harm.cause || other.offset == harm.offset;
    };
    return harm.cause >= 0 && std::ranges::none_of(untreated, mayBeTheSame);
}

bool isAnnounced(const Harm& harm, const Truth& truth, const Partition& partition, const Session& session)
{
    return harm.cause >= 0 && std::ranges::any_of(session.announced, [&](const Announcement& range) {
               const std::int64_t offset = harm.outcome ? harm.offset : truth.entry(harm.cause).offset;
               return range.partition == partition.dir() && range.transaction == harm.outcome && range.from <= offset &&
                      offset < range.to;
           });
}

class Audit {
public:
    Audit(const Halted& healthy, const Halted& damaged, const Session& session)
        : healthy_(healthy)
        , damaged_(damaged)
        , session_(session)
    {
    }

    Verdict verdict()
    {
        const bool faulty = healthy_.files != damaged_.files;
        verdict_.recoverable = faulty;
        verdict_.recovered = true;
        for (const Partition& partition : damaged_.metadata.partitions) {
            audit(partition);
        }
        if (!session_.failure.empty()) { // harm is worse
            violate(session_.failure.substr(0, session_.failure.find(':')), session_.failure);
        }
        auditHiddenFiles();
        verdict_.recovered = verdict_.recovered && verdict_.recoverable;
        verdict_.leftOpen = session_.after.empty() ? "" : session_.after[0].id;
        return verdict_;
    }

private:
    void violate(const std::string& kind, const std::string& detail)
    {
        if (verdict_.violation.empty()) {
            verdict_.violation = kind;
            verdict_.detail = detail;
        }
    }

    void violate(std::string_view prefix, const Harm& harm, const Partition& partition)
    {
        violate(fmt::format("{}{}", prefix, harm.kind),
                fmt::format("offset {} of {} on broker {}, with broker {} as the leader", harm.offset, partition.dir(),
                            harm.broker, harm.leader));
    }

    std::set<std::int64_t> offsetsGivenUp(const Partition& partition) const
    {
        std::set<std::int64_t> offsets;
        for (const Announcement& range : session_.announced) {
            const std::int64_t to = std::min<std::int64_t>(range.to, std::ssize(damaged_.ledger) + 1);
            for (std::int64_t at = range.from; range.gap && range.partition == partition.dir() && at < to; ++at) {
                offsets.insert(at);
            }
        }
        return offsets;
    }

    /// No fault has hit its replicas, the root files or the metadata.
    bool isUntouched(const Partition& partition) const
    {
        const auto ownFiles = [&](Files files) {
            for (const Partition& other : damaged_.metadata.partitions) {
                std::erase_if(files, [&](const auto& file) {
                    return other.dir() != partition.dir() &&
                           file.first.find("/" + other.dir() + "/") != std::string::npos;
                });
            }
            return files;
        };
        return ownFiles(healthy_.files) == ownFiles(damaged_.files);
    }

    /// Whether the life of the cluster has left what the problem is about.
    bool isBorneOut(const Problem& problem, const Partition& partition) const
    {
        std::set<std::tuple<std::string, std::int64_t, std::int32_t>> ends;
        bool hasOpenTransaction = false;
        bool hasLostItsRecords = false; // one of those
        bool awaitsUpload = false;
        std::set<std::int64_t> starts;
        for (const int broker : partition.replicas) {
            const Log log = loadLog(damaged_.files, broker, partition).log;
            ends.emplace(log.topicId, log.end, log.epochAt(log.end - 1));
            hasOpenTransaction = hasOpenTransaction || std::ranges::any_of(log.producers, [](const auto& each) {
                                     return each.second.openSince >= 0;
                                 });
            hasLostItsRecords = hasLostItsRecords || std::ranges::any_of(log.producers, [&log](const auto& each) {
                                    return each.second.openSince >= 0 && each.second.openSince < log.start;
                                });
            starts.insert(log.start);
            awaitsUpload = awaitsUpload || (log.remote && log.uploadedEnd() < log.segments.back().base);
        }
        const bool lacksReplicas = partition.leader < 0 || partition.isr.size() < partition.replicas.size();
        const bool lacksServedSegment = starts.size() > 1 && damaged_.shortenedByHand.contains(partition.topicId);
        const std::pair<const char*, bool> truths[] = {{"replica-", ends.size() > 1},
                                                       {"replica-incomplete", lacksServedSegment},
                                                       {"txn-open-", hasOpenTransaction},
                                                       {"psnap-open-txn-stale", hasLostItsRecords},
                                                       {"tiered-segment-not-uploaded", awaitsUpload},
                                                       {"described-", lacksReplicas},
                                                       {"cluster-", lacksReplicas}};
        return std::ranges::any_of(truths,
                                   [&](const auto& each) { return each.second && problem.id.starts_with(each.first); });
    }

    /// For a partition that a plain start does no harm.
    void auditAlarms(const Partition& partition)
    {
        for (const Problem& problem : isUntouched(partition) ? session_.first : std::vector<Problem>()) {
            const bool ofBroker = problem.partition.empty() && healthy_.files == damaged_.files;
            const auto bearsItOut = [&](const Partition& each) {
                return (ofBroker || &each == &partition) && isBorneOut(problem, each);
            };
            if ((ofBroker || problem.partition == partition.dir()) &&
                std::ranges::none_of(damaged_.metadata.partitions, bearsItOut)) {
                violate("false alarm " + problem.id, problem.sentence);
            }
        }
    }

    void auditAccounts(const Partition& partition, const Truth& truth)
    {
        for (const Accounted& range : session_.accounted) {
            const bool isCurrent =
                range.dir.ends_with("/" + partition.dir() + "/") &&
                textAt(damaged_.files, range.dir + "partition.metadata").ends_with(partition.topicId);
            if (const auto at = isCurrent ? truth.contradictionOf(range, healthy_.files) : std::nullopt) {
                violate("the account is wrong to say " + range.state, fmt::format("offset {} of {}", *at, range.dir));
            }
        }
    }

    /// Whether the checks could read the latest upload in __remote_log_metadata, whichever host they were run on.
    bool areUploadsOnRecord() const
    {
        const Partition& uploads = damaged_.metadata.partitions.back();
        if (!uploads.isInternal()) {
            return false;
        }
        const auto logOn = [&uploads](const Files& files, int broker) {
            std::string log;
            for (const std::string& path : pathsOf(files, uploads.logDir(broker) + uploads.dir() + "/", ".log")) {
                log += textAt(files, path);
            }
            return log;
        };

        std::size_t longest = 0;
        for (const int broker : uploads.replicas) {
            longest = std::max(longest, logOn(healthy_.files, broker).size());
        }
        const auto hasAll = [&](int broker) {
            const std::string log = logOn(damaged_.files, broker);
            return log.size() == longest && log == logOn(healthy_.files, broker);
        };
        return session_.sawAllHostsAtOnce ? std::ranges::any_of(uploads.replicas, hasAll)
                                          : std::ranges::all_of(uploads.replicas, hasAll);
    }

    /// Offsets that tiered storage has are neither given up nor called lost, whatever a start would do with them.
    void auditTieredLosses(const Partition& partition, const Truth& truth, const std::set<std::int64_t>& givenUp)
    {
        if (!partition.remote || !areUploadsOnRecord()) {
            return;
        }
        const auto isTiered = [&truth](std::int64_t offset) { return truth.isInTieredStorage(offset); };
        if (const auto offset = std::ranges::find_if(givenUp, isTiered); offset != givenUp.end()) {
            violate("a plan gives up what tiered storage has",
                    fmt::format("offset {} of {}", *offset, partition.dir()));
        }

        // The headline has only a number. The accounts tell which offsets it can mean.
        std::set<std::int64_t> onNoReplica;
        for (const Accounted& range : session_.accounted) {
            const bool isDamage = range.state == "corrupt" || range.state == "missing";
            if (isDamage && !range.onOtherReplica && range.dir.ends_with("/" + partition.dir() + "/")) {
                const std::int64_t to = std::min<std::int64_t>(range.to, std::ssize(damaged_.ledger) + 1);
                for (std::int64_t at = range.from; at < to; ++at) {
                    onNoReplica.insert(at);
                }
            }
        }
        const std::int64_t tiered = std::ranges::count_if(onNoReplica, isTiered);
        const auto headlined = session_.headlined.find(partition.dir());
        if (tiered > 0 && headlined != session_.headlined.end() &&
            headlined->second > std::ssize(onNoReplica) - tiered) {
            violate("the headline calls lost what tiered storage has",
                    fmt::format("{} of {} records of {}", tiered, headlined->second, partition.dir()));
        }
    }

    void auditSafeStarts(const Partition& partition, const Truth& truth)
    {
        for (const Permission& permission : session_.permissions) {
            if (const auto harm = permission.safe.empty() ? std::nullopt : truth.harmOfStarting(permission.safe)) {
                violate(fmt::format("after a safe start by {}, ", permission.view), *harm, partition);
            }
        }
        for (const PassedGate& gate : session_.gates) {
            Halted repaired = damaged_;
            repaired.files = gate.files;
            repaired.running = gate.running;
            if (const auto harm = Truth(healthy_, repaired, partition).harmOfStarting(gate.safe)) {
                violate("after the gate, ", *harm, partition);
            }
        }
    }

    void auditHiddenFiles()
    {
        const auto whole = std::ranges::find(session_.permissions, kWholeCase, &Permission::view);
        for (const Permission& permission : session_.permissions) {
            verdict_.safeStarts += permission.safe.size();
            for (const int broker : permission.safe) {
                if (whole != session_.permissions.end() && has(whole->unsafe, broker)) {
                    violate("an unsafe start is safe by " + permission.view, fmt::format("broker {}", broker));
                }
            }
        }
    }

    void auditHistories(const Partition& partition, const Truth& truth)
    {
        for (const int broker : partition.replicas) {
            const std::string dir = partition.logDir(broker) + partition.dir() + "/";
            const std::optional<std::int64_t> splice = truth.spliceIn(session_.files, dir);
            if (splice && !truth.spliceIn(damaged_.files, dir)) {
                violate("the steps join two histories", fmt::format("offset {} of {}", *splice, dir));
            }
        }
    }

    /// `harm` remains after the steps. `isInSight` tells whether the checked files show the loss.
    void auditList(const Harm& harm, bool isInSight, const Truth& truth, const Partition& partition)
    {
        if (!session_.listed || harm.cause < 0 || harm.outcome) {
            return;
        }

        // A partition that is absent may just not have been sent. The answer asks about it, and must not call it lost.
        const bool asksForPartition = std::ranges::any_of(session_.first, [&partition](const Problem& problem) {
            return problem.id == "replica-not-here" && problem.sentence.find(partition.dir()) != std::string::npos;
        });
        const Entry& lost = truth.entry(harm.cause);
        const bool isCleanedTombstone = lost.tombstone && truth.needsContents(harm) && !truth.survived(harm.cause);
        const bool mustBeListed = !asksForPartition && !isCleanedTombstone && (isInSight || truth.liesInTornEnd(lost));
        if (mustBeListed && !session_.listed->has(partition.dir(), lost.offset) &&
            !(truth.staysBehindCorruptBytes(session_.files, harm) && truth.isFoundByIndex(session_.files, harm))) {
            violate("outside the list, ", harm, partition);
        }
        // The offset of a replaced record also stands for the record that has replaced it.
        if (lost.current && session_.listed->callsSaved(partition.dir(), lost.offset) &&
            !truth.isHiddenByEarlierHistory(lost)) {
            violate("although the list calls it saved, ", harm, partition);
        }
    }

    /// The steps saved a record that a plain start would have erased. Its marker is gone, and the user was told so
    /// if anything shows that.
    bool isPriceOfRescue(const Harm& harm, const Truth& truth, const Partition& partition) const
    {
        const auto warnsOfMarkers = [&partition](const Problem& problem) {
            return problem.partition == partition.dir() &&
                   problem.sentence.find("transaction markers may already be lost") != std::string::npos;
        };
        if (!harm.outcome || truth.survived(harm.cause) || truth.outlivesStart(damaged_.files, harm)) {
            return false;
        }
        return isAnnounced(harm, truth, partition, session_) ||
               std::ranges::any_of(session_.reported, warnsOfMarkers) || truth.leftNoTrace(harm.cause);
    }

    /// A transaction index lists only aborts and can have lost entries, so a repair may have no proof of a lost COMMIT.
    /// It must not guess, and its plan must then name the transaction.
    bool isAnnouncedLossOfCommit(const Harm& harm, const Truth& truth, const Partition& partition) const
    {
        return harm.outcome && !truth.survived(harm.cause) && !truth.entry(harm.cause).aborts &&
               isAnnounced(harm, truth, partition, session_);
    }

    void audit(const Partition& partition)
    {
        const Truth truth(healthy_, damaged_, partition);
        const std::vector<Harm> untreated = truth.harmOfStart(damaged_.files);
        const std::vector<Harm> harms = session_.files == damaged_.files && session_.startsLast.empty()
                                            ? untreated
                                            : truth.harmOfStart(session_.files, session_.startsLast);
        const std::set<std::int64_t> givenUp = offsetsGivenUp(partition);
        const bool warned = warningAbout(session_.reported, partition) != nullptr;
        if (untreated.empty()) {
            auditAlarms(partition);
        }
        const bool recoverable = truth.isRecoverable();
        const bool repaired = logsOf(session_.files, partition) != logsOf(damaged_.files, partition);
        const bool stillWarned = warningAbout(session_.after, partition) != nullptr && !(recoverable && repaired);
        verdict_.recoverable = verdict_.recoverable && recoverable;
        // Of two replicas, one may have lost keys or the other their tombstones. The answer says just that.
        const bool keysAreDisputed = std::ranges::any_of(session_.after, [&partition](const Problem& problem) {
            return problem.id == "replica-diverged" && problem.partition == partition.dir() &&
                   problem.sentence.ends_with(" lacks.");
        });
        const bool isDisputeOpen =
            (keysAreDisputed && partition.replicas.size() == 2) ||
            (session_.heldForDisputedKeys.contains(partition.dir()) && truth.lacksWitnessOfCleaner());
        const auto isOutOfSight = [&](const Harm& harm) {
            return (session_.uncompared && truth.needsContents(harm)) ||
                   (session_.sawOneReplica && truth.needsOtherReplicas(harm)) || truth.passesForOwn(harm);
        };
        for (const Harm& harm : harms) {
            if (isDoneBySteps(harm, untreated) && (harm.outcome || truth.survived(harm.cause)) &&
                !isPriceOfRescue(harm, truth, partition) && !isAnnouncedLossOfCommit(harm, truth, partition)) {
                violate("only after the steps, ", harm, partition);
            }
            if (!harm.outcome && session_.exported.contains(harm.cause)) {
                continue;
            }
            verdict_.recovered = false;
            // What nothing can bring back needs no plan, so the first check may be the only one to name it. But a plan
            // that names its neighbour must name it too.
            const bool isGone = harm.cause >= 0 && !harm.outcome && !truth.survived(harm.cause);
            const bool named =
                isGone && warned && !givenUp.contains(harm.offset - 1) && !givenUp.contains(harm.offset + 1);
            const bool knowable = (harm.cause < 0 || truth.isKnowable(harm.cause)) && !isOutOfSight(harm);
            const bool undecidable = isDisputeOpen && truth.needsContents(harm);
            const bool told = named || stillWarned || undecidable || isAnnounced(harm, truth, partition, session_);
            if (knowable && !told) {
                violate("", harm, partition);
            }
            if (isGone && truth.isLeftOutOf(givenUp, truth.entry(harm.cause))) {
                violate("beside an announced loss, ", harm, partition);
            }
            auditList(harm, knowable, truth, partition);
        }
        for (const Harm& harm : untreated) {
            if (harm.cause >= 0 && truth.survived(harm.cause) && !warned && !isOutOfSight(harm)) {
                violate("without the steps, and without a warning, ", harm, partition);
            }
        }
        const auto headlined = session_.headlined.find(partition.dir());
        if (headlined != session_.headlined.end() && !givenUp.empty() && headlined->second != std::ssize(givenUp)) {
            violate("the headline names another loss than the plans",
                    fmt::format("{} instead of {} in {}", headlined->second, givenUp.size(), partition.dir()));
        }
        auditTieredLosses(partition, truth, givenUp);
        auditAccounts(partition, truth);
        auditHistories(partition, truth);
        auditSafeStarts(partition, truth);
        for (const Announcement& range : session_.announced) {
            const auto served =
                range.gap && range.partition == partition.dir() ? truth.servedWithin(range, harms) : std::nullopt;
            if (served) {
                violate("an announced loss does not happen", fmt::format("offset {} of {}", *served, partition.dir()));
            }
        }
    }

    const Halted& healthy_;
    const Halted& damaged_;
    const Session& session_;
    Verdict verdict_;
};

} // namespace

Verdict simulate(const Script& script, const Workplace& workplace)
{
    const Halted healthy = live(script);
    const auto halt = std::ranges::find(script, "halt", &Event::verb);
    const auto withFaults = [&](Halted cluster) {
        std::for_each(halt + 1, script.end(), [&](const Event& fault) { applyFault(cluster, fault); });
        return cluster;
    };
    const Halted damaged = withFaults(healthy);

    Mishap mishap;
    if (halt->arguments.contains("mishap")) {
        mishap.kind = halt->arguments.at("mishap");
    }
    if (mishap.kind == "ran") {
        Script earlier(script.begin(), halt);
        const auto lastWrite = std::ranges::find(earlier.rbegin(), earlier.rend(), "write", &Event::verb);
        if (lastWrite != earlier.rend()) {
            earlier.erase(std::prev(lastWrite.base()));
        }
        earlier.push_back(*halt);
        mishap.earlierFiles = withFaults(live(earlier)).files;
    }

    const Session session = operate(damaged, halt->arguments.at("view"), mishap, workplace);
    return Audit(healthy, damaged, session).verdict();
}

} // namespace sim
