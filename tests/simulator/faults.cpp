#include "tests/simulator/faults.h"

#include <algorithm>
#include <utility>

#include "tests/simulator/log_files.h"

namespace sim {
namespace {

struct PlacedBatch {
    std::string path;
    std::size_t pos;
    Batch batch;
};

template <class T>
const T& pick(const std::vector<T>& all, const Event& fault)
{
    return all[all.size() * static_cast<std::size_t>(fault.number("at")) / 1000];
}

class Strike {
public:
    Strike(Halted& cluster, const Event& fault)
        : cluster_(cluster)
        , files_(cluster.files)
        , fault_(fault)
    {
    }

    void apply()
    {
        using Handler = void (Strike::*)(const std::string&);
        static const std::map<std::string, Handler> handlers{{"flip", &Strike::flip},
                                                             {"zero", &Strike::zero},
                                                             {"misdirect", &Strike::misdirect},
                                                             {"cut", &Strike::cut},
                                                             {"flip-file", &Strike::hitFile},
                                                             {"delete-file", &Strike::hitFile},
                                                             {"empty-file", &Strike::hitFile},
                                                             {"delete-replica", &Strike::deleteReplica},
                                                             {"old-replica", &Strike::restore},
                                                             {"power-loss", &Strike::losePower},
                                                             {"delete-oldest", &Strike::deleteOldest}};
        const Brokers down = brokersDown();
        if (fault_.arguments.contains("broker")) {
            const int broker = down[static_cast<std::size_t>(fault_.number("broker") - 1) % down.size()];
            fault_.verb == "checkpoint" ? hitCheckpoint(broker) : replaceDisk(broker);
            return;
        }
        for (const int broker : down) {
            for (std::size_t i = 0; i < cluster_.metadata.partitions.size(); ++i) {
                const Partition& partition = cluster_.metadata.partitions[i];
                const std::string dir = partition.logDir(broker) + partition.dir() + "/";
                if ((down.size() == 1 || fault_.names("brokers", broker)) && files_.contains(dir) &&
                    (!fault_.arguments.contains("topic") ||
                     (fault_.is("topic", std::to_string(i)) && !partition.isInternal()))) {
                    (this->*handlers.at(fault_.verb))(dir);
                }
            }
        }
    }

private:
    Brokers brokersDown() const
    {
        Brokers down = cluster_.brokers;
        std::erase_if(down, [&](int broker) { return has(cluster_.running, broker); });
        return down;
    }

    std::vector<PlacedBatch> batchesOf(const std::string& dir) const
    {
        std::vector<PlacedBatch> all;
        for (const std::string& path : pathsOf(files_, dir, ".log")) {
            std::size_t pos = 0;
            while (std::optional<Batch> batch = batchAt(files_.at(path).bytes, pos)) {
                all.push_back({path, pos, std::move(*batch)});
                pos += all.back().batch.bytes.size();
            }
        }
        return all;
    }

    std::optional<PlacedBatch> victim(const std::string& dir) const
    {
        const std::vector<PlacedBatch> all = batchesOf(dir);
        std::vector<PlacedBatch> aimed;
        std::ranges::copy_if(all, std::back_inserter(aimed), [&](const PlacedBatch& each) {
            const auto& records = each.batch.content.records;
            return fault_.arguments.contains("aim") &&
                   (fault_.is("aim", "marker")
                        ? each.batch.isMarker()
                        : fault_.is("aim", "tombstone") && !records.empty() && !records[0].value);
        });
        return all.empty() ? std::nullopt : std::optional(pick(aimed.empty() ? all : aimed, fault_));
    }

    void flipIn(ByteVector& bytes, std::size_t from, std::size_t size) const
    {
        const auto bit = static_cast<std::size_t>(fault_.number("bit"));
        bytes[from + bit / 8 % size] ^= static_cast<std::byte>(1U << bit % 8);
    }

    void flip(const std::string& dir)
    {
        constexpr std::size_t kOutsideCrc = 17;
        if (const auto hit = victim(dir)) {
            flipIn(files_[hit->path].bytes, hit->pos,
                   fault_.is("aim", "header") ? kOutsideCrc : hit->batch.bytes.size());
        }
    }

    /// Overwrites the page that holds the victim's first byte. What `source` lacks becomes zeros.
    void overwritePage(const PlacedBatch& hit, std::span<const std::byte> source)
    {
        const auto page = static_cast<std::size_t>(fault_.number("page"));
        ByteVector& bytes = files_[hit.path].bytes;
        const std::size_t from = hit.pos / page * page;
        for (std::size_t i = 0; i < page && from + i < bytes.size(); ++i) {
            bytes[from + i] = i < source.size() ? source[i] : std::byte{0};
        }
    }

    void zero(const std::string& dir)
    {
        if (const auto hit = victim(dir)) {
            overwritePage(*hit, {});
        }
    }

    /// A page of any segment on the same disk, from the same position or its start.
    void misdirect(const std::string& dir)
    {
        const auto hit = victim(dir);
        std::vector<std::string> sources = pathsOf(files_, dir.substr(0, dir.find('/') + 1), ".log");
        if (!hit || std::erase(sources, hit->path) == 0 || sources.empty()) {
            return;
        }
        const ByteVector source =
            files_[sources[static_cast<std::size_t>(fault_.number("from")) % sources.size()]].bytes;
        const auto page = static_cast<std::size_t>(fault_.number("page"));
        overwritePage(*hit, std::span(source).subspan(hit->pos < source.size() ? hit->pos / page * page : 0));
    }

    void cut(const std::string& dir)
    {
        if (const auto hit = victim(dir)) {
            files_[hit->path].bytes.resize(hit->pos + (fault_.number("at") % 2 == 0 ? 0 : hit->batch.bytes.size() / 2));
        }
    }

    void hitFile(const std::string& dir)
    {
        const std::string& kind = fault_.arguments.at("file");
        const std::string suffix = kind == "epochs"    ? "leader-epoch-checkpoint"
                                   : kind == "id"      ? "partition.metadata"
                                   : kind == "segment" ? ".log"
                                                       : "." + kind;
        const std::vector<std::string> paths = pathsOf(files_, dir, suffix);
        if (paths.empty()) {
            return;
        }
        const std::string& path = pick(paths, fault_);
        for (const std::string& each :
             kind == "segment" ? pathsOf(files_, path.substr(0, path.rfind('.'))) : std::vector{path}) {
            ByteVector& bytes = files_[each].bytes;
            if (fault_.verb == "delete-file") {
                files_.erase(each);
            } else if (fault_.verb == "empty-file") {
                bytes.clear();
            } else if (!bytes.empty()) {
                flipIn(bytes, 0, bytes.size());
            }
        }
    }

    /// `disk` is first, second or all. A broker with one disk has only that to lose.
    std::vector<std::string> disksOf(int broker) const
    {
        const std::vector<std::string> all = logDirsOf(files_, broker);
        return fault_.is("disk", "all") ? all : std::vector{fault_.is("disk", "first") ? all.front() : all.back()};
    }

    void hitCheckpoint(int broker)
    {
        const auto file = files_.find(disksOf(broker)[0] + fault_.arguments.at("file") + "-offset-checkpoint");
        if (file != files_.end() && fault_.is("how", "delete")) {
            files_.erase(file);
        } else if (file != files_.end()) {
            file->second.bytes.assign(fault_.is("how", "zero") ? file->second.bytes.size() : 0, std::byte{0});
        }
    }

    /// All but the active segment at most.
    void deleteOldest(const std::string& dir)
    {
        std::vector<std::string> logs = pathsOf(files_, dir, ".log");
        if (logs.size() < 2) {
            return;
        }
        logs.pop_back();
        const std::int64_t last = numberOf(pick(logs, fault_));
        for (const std::string& path : pathsOf(files_, dir + "0")) {
            if (numberOf(path) <= last) {
                files_.erase(path);
            }
        }
    }

    void deleteReplica(const std::string& dir) { replaceBelow(files_, dir, {}); }

    const Backup* backup() const
    {
        const std::vector<Backup>& all = cluster_.backups;
        return all.empty() ? nullptr : &all[static_cast<std::size_t>(fault_.number("backup")) % all.size()];
    }

    void restore(const std::string& dir)
    {
        if (backup() != nullptr) {
            replaceBelow(files_, dir, backup()->files);
        }
    }

    /// The unflushed end of the log never reached the disk. Indexes, snapshots and checkpoints may have.
    void losePower(const std::string& dir)
    {
        std::vector<PlacedBatch> unflushed = batchesOf(dir);
        std::erase_if(unflushed, [&](const PlacedBatch& each) { return each.batch.first() < cluster_.flushed[dir]; });
        if (unflushed.empty() || files_.contains(dir.substr(0, dir.find('/')) + "/.kafka_cleanshutdown")) {
            return;
        }
        const PlacedBatch& first = pick(unflushed, fault_);
        ByteVector& bytes = files_[first.path].bytes;
        const std::size_t size = bytes.size();
        bytes.resize(first.pos + (fault_.number("at") % 2 == 0 ? 0 : first.batch.bytes.size() / 2));
        if (fault_.is("zeros", "1")) {
            bytes.resize(size);
        }
    }

    /// Only one node loses its disk, because the simulated quorum never goes back to older metadata.
    void replaceDisk(int broker)
    {
        const std::vector<std::string> disks = disksOf(broker);
        const bool hasOnlyMetadata = cluster_.brokers.size() == 1 && disks[0] == logDirOf(broker, 0);
        const bool restores = fault_.verb == "old-broker";
        if ((restores ? backup() == nullptr : hasOnlyMetadata) || std::exchange(cluster_.diskReplaced, true)) {
            return;
        }
        for (const std::string& logDir : disks) {
            replaceBelow(files_, logDir, restores ? backup()->files : Files{{logDir, {}}});
            if (!restores && fault_.is("formatted", "1")) {
                formatLogDir(files_, logDir, broker, cluster_.metadata.mode, uuidOf(logDir == disks[0] ? 500 : 510),
                             cluster_.now);
            }
        }
        if (hasOnlyMetadata && cluster_.metadata.mode != Mode::ZooKeeper) {
            cluster_.metadata = backup()->metadata;
        }
    }

    Halted& cluster_;
    Files& files_;
    const Event& fault_;
};

} // namespace

void applyFault(Halted& cluster, const Event& fault)
{
    Strike(cluster, fault).apply();
}

Script scriptWithFaults(std::uint64_t seed)
{
    std::map<std::string, Halted> lives; // by the kind of halt, which a fault may change
    return scriptOfSeed(seed, [&lives](const Script& script) {
        const auto halt = std::ranges::find(script, "halt", &Event::verb);
        const std::string& how = halt->arguments.at("how");
        Halted cluster = lives.contains(how) ? lives.at(how) : lives[how] = live(script);
        std::for_each(halt + 1, script.end() - 1, [&](const Event& fault) { applyFault(cluster, fault); });
        const Files before = cluster.files;
        applyFault(cluster, script.back());
        return cluster.files != before;
    });
}

} // namespace sim
