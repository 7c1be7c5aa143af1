// Splits the input of a check into brokers, checks each on its own, and compares their replicas.

#include <algorithm>

#include "core/base/escape.h"
#include "core/health/check_cache.h"
#include "core/health/check_log_dir.h"
#include "core/health/dirs/replica_check.h"
#include "core/health/unread_data.h"
#include "core/input/brokers.h"
#include "core/input/log_dir_set.h"
#include "core/input/lone_file.h"
#include "core/payload/cluster_state.h"

namespace core {

namespace {

/// A real log dir, and how the caller refers to it.
struct InputPart {
    LogDirToCheck logDir;
    std::size_t input = 0;
    std::string prefix = {};
};

void addChecked(LogDirsChecked& sum, const LogDirsChecked& one)
{
    sum.scanned.bytes += one.scanned.bytes;
    sum.scanned.batches += one.scanned.batches;
    sum.scanned.records += one.scanned.records;
    sum.outlook.add(one.outlook);
    sum.error = sum.error ? sum.error : one.error;
    Coverage& coverage = sum.coverage;
    coverage.progress = std::max(coverage.progress, one.coverage.progress);
    coverage.depth = std::min(coverage.depth, one.coverage.depth);
    coverage.partitions += one.coverage.partitions;
    coverage.rootFiles = coverage.rootFiles && one.coverage.rootFiles;
    coverage.filtered = coverage.filtered || one.coverage.filtered;
    coverage.singleFiles = coverage.singleFiles && one.coverage.singleFiles;
    coverage.live = coverage.live || one.coverage.live;
    coverage.undecodedPartitions += one.coverage.undecodedPartitions;
    coverage.undecodedBytes += one.coverage.undecodedBytes;
    coverage.decodeLimitBytes = std::max(coverage.decodeLimitBytes, one.coverage.decodeLimitBytes);
    std::ranges::copy(one.coverage.unreadable, std::back_inserter(coverage.unreadable));
}

class BrokersCheck {
public:
    BrokersCheck(std::span<const LogDirToCheck> inputs, const CheckOptions& options, const RunContext& context,
                 const LogDirEvents& events)
        : inputs_(inputs)
        , options_(options)
        , context_(context)
        , quiet_(context)
        , events_(events)
    {
        quiet_.progress = {};
        for (std::size_t i = 0; i < inputs.size(); ++i) {
            expand(i);
        }
        std::vector<std::shared_ptr<const Directory>> directories;
        directories.reserve(parts_.size());
        for (const InputPart& part : parts_) {
            directories.push_back(part.logDir.directory);
        }
        brokers_ = groupByBroker(directories, origin_);
    }

    LogDirsChecked run() const
    {
        if (brokers_.size() > 1 && options_.depth != Depth::Glance) {
            compareReplicas();
        }
        LogDirsChecked sum = check(brokers_.empty() ? BrokerDirs{} : brokers_.front());
        for (std::size_t i = 1; i < brokers_.size() && sum.coverage.progress == Coverage::Progress::Done; ++i) {
            addChecked(sum, check(brokers_[i]));
        }
        for (const Error& error : unsearched_) {
            sum.coverage.addUnreadable(error);
            if (events_.failed) {
                events_.failed({}, error);
            }
        }
        if (inputs_.size() > 1 && std::ranges::any_of(brokers_, &BrokerDirs::rootFiles)) {
            sum.takenAs = describeBrokers(brokers_);
        }
        return sum;
    }

private:
    void expand(std::size_t index)
    {
        const LogDirToCheck& input = inputs_[index];
        const auto* const set = dynamic_cast<const LogDirSet*>(input.directory.get());
        if (set == nullptr) {
            parts_.push_back({input, index});
            return;
        }
        origin_ = std::max(origin_, set->origin());
        hasSet_ = true;
        if (set->unsearched()) {
            unsearched_.push_back(*set->unsearched());
        }
        for (const LogDirSet::Member& member : set->members()) {
            InputPart part{{member.directory}, index, member.path};
            if (input.onlyDirs || member.partial) {
                part.logDir.onlyDirs = member.partitions;
            }
            if (input.onlyDirs) {
                std::erase_if(*part.logDir.onlyDirs, [&](const std::string& dir) {
                    return std::ranges::count(*input.onlyDirs, joinPath(member.path, dir)) == 0;
                });
            }
            parts_.push_back(std::move(part));
        }
    }

    static const LoneFile* loneFileOf(const InputPart& part)
    {
        return dynamic_cast<const LoneFile*>(part.logDir.directory.get());
    }

    /// False for findings that only result from how the files were collected.
    bool applies(const InputPart& part, const Finding& finding) const
    {
        if (const LoneFile* const lone = loneFileOf(part)) {
            return lone->contains(finding.file) && finding.id != "idx-orphan" &&
                   finding.id.find("-missing") == std::string::npos;
        }
        // The log dirs inside a plain folder are checked as parts of their own.
        return origin_ == LogDirOrigin::Listed || part.logDir.directory->hasRootFiles() ||
               finding.id != "dir-foreign-name";
    }

    void forward(const RootSink& sink, const InputPart& part, Finding finding) const
    {
        if (!applies(part, finding) || restsOnUnreadData(finding, *part.logDir.directory, failures_)) {
            return;
        }
        std::string& path = finding.dir.empty() ? finding.file : finding.dir;
        path = joinPath(part.prefix, path);
        if (!finding.lineOf.empty()) {
            finding.lineOf = joinPath(part.prefix, finding.lineOf);
        }
        sink(part.input, std::move(finding));
    }

    /// Nothing where the names are the same, because a copy of a large partition is expensive.
    std::optional<PartitionDir> asInInput(const PartitionDir& partition) const
    {
        const auto part =
            std::ranges::find(parts_, partition.directory, [](const InputPart& each) { return each.logDir.directory; });
        if (part == parts_.end() || (part->prefix.empty() && inputs_[part->input].directory == partition.directory)) {
            return std::nullopt;
        }
        PartitionDir renamed = partition;
        renamed.dir = joinPath(part->prefix, partition.dir);
        renamed.directory = inputs_[part->input].directory;
        return renamed;
    }

    LogDirEvents eventsOf(const BrokerDirs& broker) const
    {
        LogDirEvents events = events_;
        events.finding = [this, &broker](std::size_t i, Finding finding) {
            forward(events_.finding, parts_[broker.logDirs[i]], std::move(finding));
        };
        if (events.early) {
            events.early = [this, &broker](std::size_t i, const Finding& finding) {
                forward(events_.early, parts_[broker.logDirs[i]], finding);
            };
        }
        if (events.summary) {
            events.summary = [this](const PartitionDir& partition, PartitionChecked one) {
                addReadFailures(one.coverage, failuresOfPartition(*partition.directory, partition.dir, failures_));
                const std::optional<PartitionDir> renamed = asInInput(partition);
                events_.summary(renamed ? *renamed : partition, one);
            };
        }
        if (events.checked) {
            events.checked = [this, &broker](std::size_t i, const PartitionDir& partition) {
                const std::optional<PartitionDir> renamed = asInInput(partition);
                return events_.checked(parts_[broker.logDirs[i]].input, renamed ? *renamed : partition);
            };
        }
        return events;
    }

    /// From the broker's own metadata log, or else from that of another node of its cluster.
    std::shared_ptr<const ClusterState> clusterOf(const BrokerDirs& broker) const
    {
        std::vector<std::size_t> candidates = broker.logDirs;
        if (broker.kraft) {
            std::ranges::copy(peerLogDirs(brokers_, broker), std::back_inserter(candidates));
        }
        for (const std::size_t i : candidates) {
            if (auto state = readClusterState(*parts_[i].logDir.directory, quiet_); state && state.value()) {
                return std::make_shared<const ClusterState>(*std::move(state).value());
            }
        }
        return nullptr;
    }

    LogDirsChecked check(const BrokerDirs& broker) const
    {
        std::vector<LogDirToCheck> logDirs;
        bool lone = !broker.logDirs.empty();
        for (const std::size_t i : broker.logDirs) {
            logDirs.push_back(parts_[i].logDir);
            lone = lone && loneFileOf(parts_[i]) != nullptr;
        }
        CheckOptions options = options_;
        if (brokers_.size() > 1 || hasSet_) {
            options.cluster = clusterOf(broker);
        }
        if (brokers_.size() > 1) { // one server.properties stands for all of them
            options.settings.given.erase("node.id");
            options.settings.given.erase("broker.id");
        }
        std::vector<std::shared_ptr<const Directory>> peers;
        for (const std::size_t i : peerLogDirs(brokers_, broker)) {
            peers.push_back(parts_[i].logDir.directory);
        }
        LogDirsChecked checked = checkBroker(logDirs, options, context_, eventsOf(broker), peers);
        for (const LogDirToCheck& logDir : logDirs) {
            const std::vector<ReadFailure> failed = failures_.affecting(logDir.directory->displayPath(""));
            addReadFailures(checked.coverage, failed); // also drops the repeats of one error
            if (!failed.empty()) {
                checked.outlook = {};
                checked.error = checked.error.value_or(failed.front().error);
            }
        }
        checked.outlook.brokers = checked.outlook.known ? 1 : 0;
        if (lone) {
            checked.outlook = {};
            checked.coverage.filtered = true;
            checked.coverage.singleFiles = options.only.empty();
        }
        return checked;
    }

    /// For each cluster ID and partition, the parts that have a replica: one per node.
    std::map<std::pair<std::string, std::string>, std::map<std::string, std::size_t>> replicaPlaces() const
    {
        std::map<std::pair<std::string, std::string>, std::map<std::string, std::size_t>> places;
        for (const BrokerDirs& broker : brokers_) {
            const std::string node =
                broker.nodeId.empty() ? "?" + std::to_string(broker.logDirs.front()) : broker.nodeId;
            for (const std::size_t i : broker.logDirs) {
                const Result<LogDirListing> listing = listLogDir(*parts_[i].logDir.directory);
                if (!listing || loneFileOf(parts_[i]) != nullptr) {
                    continue;
                }
                for (const std::string& dir : parts_[i].logDir.onlyDirs.value_or(listing.value().partitionDirs)) {
                    places[{broker.clusterId, dir}].emplace(node, i);
                }
            }
        }
        std::erase_if(places, [](const auto& each) {
            return each.second.size() < 2 || !parsePartitionDirName(each.first.second);
        });
        return places;
    }

    void compareReplicas() const
    {
        std::vector<std::shared_ptr<const RootState>> roots;
        for (const InputPart& part : parts_) {
            const auto root = readRoot(*part.logDir.directory);
            roots.push_back(root ? root.value() : nullptr);
        }
        const RootSink sink = [this](std::size_t i, Finding finding) {
            if (options_.only.empty() || options_.only.contains(finding.id)) {
                forward(events_.finding, parts_[i], std::move(finding));
            }
        };
        for (const auto& [key, nodes] : replicaPlaces()) {
            if (context_.stopRequested()) {
                return;
            }
            std::vector<ReplicaToCheck> replicas;
            for (const auto& [node, i] : nodes) {
                const auto& directory = parts_[i].logDir.directory;
                const std::string shown =
                    inputs_.size() > 1 ? directory->displayPath(key.second) : joinPath(parts_[i].prefix, key.second);
                if (auto partition = glancePartition(directory, key.second, roots[i])) {
                    replicas.push_back({i, escapeName(shown), std::move(partition).value()});
                }
            }
            checkReplicas(replicas, quiet_, sink);
        }
    }

    std::span<const LogDirToCheck> inputs_;
    const CheckOptions& options_;
    const RunContext& context_;
    RunContext quiet_; // for reads that the caller's progress total does not include
    const LogDirEvents& events_;
    LogDirOrigin origin_ = LogDirOrigin::Listed;
    bool hasSet_ = false;
    std::vector<InputPart> parts_;
    std::vector<BrokerDirs> brokers_;
    std::vector<Error> unsearched_;
    ReadFailures failures_;
};

} // namespace

LogDirsChecked checkLogDirs(std::span<const LogDirToCheck> logDirs, const CheckOptions& options,
                            const RunContext& context, const LogDirEvents& events)
{
    LogDirsChecked checked = BrokersCheck(logDirs, options, context, events).run();
    if (options.cache != nullptr && !checked.coverage.unreadable.empty()) {
        options.cache->clear(); // a replay would hide the read errors
    }
    return checked;
}

} // namespace core
