// A user may send a list of a broker's files in place of large segments. A segment that is in such a list, but not or
// only partly in the copy, is "not sent" (core/case/unsent_files.h), and only its size is known.
//
// Replicas can roll their segments at different offsets. So two of them are compared from each base offset that both
// have to the next such one, and from the last of those to the end of the log:
//
//   broker 1:  | 0        | 500      | 900           |
//   broker 2:  | 0   | 300 | 640     | 900       |
//              `-- equal in size ----´`-- the end ---´
//
// A difference is no fault by itself, and only decides which records to ask for. Compaction explains any difference,
// and a follower's lag or a running broker explains one at the end.

#include "core/diagnosis/copies/listed_sizes_check.h"

#include <algorithm>
#include <map>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/offsets/partial_copy.h"

namespace core {

namespace {

/// A replica as its broker has it.
struct SizedReplica {
    std::size_t logDir = 0;
    std::map<Offset, std::uint64_t> sizes = {}; // of the segments, by base offset
    std::optional<Offset> highWatermark = {};
    bool isSent = false;
    bool wasRunning = false;

    /// The size of the segments from `from` on and below `to`.
    std::uint64_t bytesBetween(Offset from, std::optional<Offset> to) const
    {
        std::uint64_t bytes = 0;
        for (auto each = sizes.lower_bound(from); each != sizes.end() && (!to || each->first < *to); ++each) {
            bytes += each->second;
        }
        return bytes;
    }
};

/// Where two replicas differ.
struct SizeDifference {
    Offset from = {};
    std::uint64_t smaller = 0;
    std::uint64_t larger = 0;
};

/// A follower that lags has a lower high watermark too. With the same one, both have stored all acknowledged records,
/// so either the shorter log has lost some, or the longer one has records that an election can discard.
bool isShorterForAReason(const SizedReplica& shorter, const SizedReplica& longer)
{
    const bool lags = shorter.highWatermark && longer.highWatermark && shorter.highWatermark < longer.highWatermark;
    return lags || shorter.wasRunning || longer.wasRunning;
}

std::optional<SizeDifference> firstSizeDifference(const SizedReplica& a, const SizedReplica& b)
{
    std::vector<Offset> commonBases;
    for (const auto& [base, size] : a.sizes) {
        if (b.sizes.contains(base)) {
            commonBases.push_back(base);
        }
    }

    for (std::size_t i = 0; i < commonBases.size(); ++i) {
        const bool isEnd = i + 1 == commonBases.size();
        const std::optional<Offset> to = isEnd ? std::nullopt : std::optional(commonBases[i + 1]);
        const std::uint64_t ofA = a.bytesBetween(commonBases[i], to);
        const std::uint64_t ofB = b.bytesBetween(commonBases[i], to);
        const bool isExplained = isEnd && (ofA < ofB ? isShorterForAReason(a, b) : isShorterForAReason(b, a));
        if (ofA != ofB && !isExplained) {
            return SizeDifference{.from = commonBases[i], .smaller = std::min(ofA, ofB), .larger = std::max(ofA, ofB)};
        }
    }
    return std::nullopt;
}

std::optional<SizeDifference> anySizeDifference(const std::vector<SizedReplica>& replicas)
{
    for (std::size_t i = 0; i < replicas.size(); ++i) {
        for (std::size_t other = i + 1; other < replicas.size(); ++other) {
            if (const std::optional<SizeDifference> found = firstSizeDifference(replicas[i], replicas[other])) {
                return found;
            }
        }
    }
    return std::nullopt;
}

/// The replicas of the partitions in one cluster.
class ListedReplicas {
public:
    explicit ListedReplicas(const Case& subject)
        : case_(subject)
    {
    }

    void addLogDir(std::size_t logDir)
    {
        const std::shared_ptr<const Directory>& directory = case_.logDirs()[logDir].directory;
        const auto root = readRoot(*directory);
        const Result<LogDirListing> listing = listLogDir(*directory);
        if (!root || !listing) {
            return;
        }
        for (const std::string& dir : listing.value().partitionDirs) {
            if (const Result<PartitionDir> partition = glancePartition(directory, dir, root.value())) {
                addReplica(logDir, partition.value());
            }
        }
    }

    void report(std::vector<Finding>& findings) const
    {
        for (const auto& [dir, replicas] : byDir_) {
            const std::optional<SizeDifference> difference =
                compacted_.contains(dir) ? std::nullopt : anySizeDifference(replicas);
            for (const SizedReplica& replica : replicas) {
                if (difference && !replica.isSent) {
                    findings.push_back(requestOf(dir, replica, *difference));
                }
            }
        }
    }

private:
    void addReplica(std::size_t logDir, const PartitionDir& partition)
    {
        // Each node drops the beginning of its metadata log by itself, and a controller writes to it all the time.
        const bool isLive = partition.name && partition.name->state == PartitionDirState::Live;
        if (!isLive || partition.dir == kClusterMetadataDir) {
            return;
        }
        const Broker& broker = case_.brokerOf(logDir);
        if (gapCausesOf(partition, broker.settingsOf(partition), broker.cluster.get()).compacted() == Tri::Yes) {
            compacted_.insert(partition.dir);
        }

        const std::vector<Segment> unsent = unsentSegments(case_, logDir, partition);
        if (unsent.empty() && lacksSegments(case_, logDir, partition.dir)) {
            return; // no list gives its sizes
        }
        SizedReplica replica{.logDir = logDir,
                             .highWatermark = partition.highWatermark,
                             .isSent = unsent.empty(),
                             .wasRunning = broker.wasRunning()};
        const PartitionDir onBroker = withUnsent(partition, unsent);
        for (const Segment& segment : onBroker.segments) {
            if (segment.log.size == kUnknownLogSize) {
                return;
            }
            replica.sizes[segment.base] = segment.log.size;
        }
        byDir_[partition.dir].push_back(std::move(replica));
    }

    static Finding requestOf(const std::string& dir, const SizedReplica& replica, const SizeDifference& difference)
    {
        FindingDraft finding = draftOfLogDir("segments-needed", Severity::Info, dir, {});
        finding.logDir = static_cast<std::uint32_t>(replica.logDir);
        finding.variant("sizes-differ")
            .fact("from", difference.from)
            .fact("smaller", difference.smaller)
            .fact("larger", difference.larger);
        return std::move(finding).finish();
    }

    const Case& case_;
    std::map<std::string, std::vector<SizedReplica>> byDir_;
    std::set<std::string> compacted_; // on any replica
};

} // namespace

std::vector<Finding> compareListedSizes(const Case& subject, const RunContext& context)
{
    if (subject.evidence().fileLists.empty()) {
        return {};
    }

    std::map<std::string, ListedReplicas> byCluster;
    for (std::size_t logDir = 0; logDir < subject.logDirs().size() && !context.stopRequested(); ++logDir) {
        const Broker& broker = subject.brokerOf(logDir);
        if (!broker.peerLogDirs.empty()) { // the case has another node of its cluster to compare with
            byCluster.try_emplace(broker.clusterId, subject).first->second.addLogDir(logDir);
        }
    }

    std::vector<Finding> findings;
    for (const auto& [clusterId, replicas] : byCluster) {
        replicas.report(findings);
    }
    return findings;
}

} // namespace core
