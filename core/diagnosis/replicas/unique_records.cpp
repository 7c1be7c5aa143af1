#include "core/diagnosis/replicas/unique_records.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/log_dir_use.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/inventory/inventory.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/replica_peers.h"

namespace core {

namespace {

/// Compaction rewrites batches, but a record keeps its timestamp. One that is gone on either side proves nothing.
Tri haveSameRecordAt(const PartitionDir& one, const PartitionDir& other, Offset offset)
{
    const std::optional<TimestampMs> here = timeOfRecordAt(one, offset);
    const std::optional<TimestampMs> there = timeOfRecordAt(other, offset);
    const TimestampMs earliest{0}; // messages of format 0 have no timestamp
    if (!here || !there || (here < earliest && there < earliest)) {
        return Tri::Unknown;
    }
    return here == there ? Tri::Yes : Tri::No;
}

struct ShownLogEnd {
    std::optional<Offset> atLeast = {};
    bool isExact = false; // otherwise records can follow, behind corrupt bytes or in files that were not read
};

ShownLogEnd shownEndOf(const Case& subject, std::size_t logDir, const PartitionDir& partition)
{
    if (lacksSegments(subject, logDir, partition.dir)) {
        return {.atLeast = partition.highWatermark};
    }
    const std::optional<Offset> exact =
        partition.segments.empty() ? Offset{0} : glanceSegmentEnd(partition, partition.segments.back());
    if (exact) {
        return {.atLeast = exact, .isExact = true};
    }
    // A glance gives up on a long segment without an index.
    const Offset shownWithoutReading =
        std::max(partition.segments.back().base, partition.highWatermark.value_or(Offset{0}));
    return {.atLeast = glanceLogEnd(partition).value_or(shownWithoutReading)};
}

/// Narrows the records of one partition directory down to those that its namesakes lack.
class NamesakeComparison {
public:
    NamesakeComparison(const Case& subject, std::size_t logDir, const PartitionDir& own)
        : case_(subject)
        , logDir_(logDir)
        , own_(own)
    {
        const ShownLogEnd shown = shownEndOf(subject, logDir, own);
        const Offset start = own.logStart().value_or(Offset{0});
        const std::optional<Offset> end = shown.isExact ? shown.atLeast : std::max(shown.atLeast, own.highWatermark);
        unique_ = {.offsets = {start, std::max(start, end.value_or(start))}, .logBytes = own.logBytes()};
        doubtfulTo_ = start;
        mayHaveMore_ = !shown.isExact;

        // Above the high watermark, replicas of one log can differ.
        acknowledged_ =
            own.highWatermark > start ? std::min(*own.highWatermark, unique_.offsets.to) : unique_.offsets.to;
    }

    /// `other` is nothing if it cannot be read.
    void add(std::size_t logDir, const std::optional<PartitionDir>& other)
    {
        unique_.hasNamesake = true;
        if (other && own_.metadata && other->metadata && own_.metadata->topicId != other->metadata->topicId) {
            unique_.isOfOtherTopic = true;
        } else if (const auto end = other ? shownEndOf(case_, logDir, *other).atLeast : std::nullopt) {
            subtract(logDir, *other, *end);
        } else {
            doubtfulTo_ = unique_.offsets.to;
        }
    }

    UniqueRecords result() const
    {
        UniqueRecords unique = unique_;
        if (std::max(unique.offsets.from, doubtfulTo_) < unique.offsets.to) {
            unique.exist = Tri::Yes;
        } else if (!unique.offsets.empty() || mayHaveMore_) {
            unique.exist = Tri::Unknown;
        }
        return unique;
    }

private:
    void subtract(std::size_t logDir, const PartitionDir& other, Offset otherEnd)
    {
        const Tri isSameLog = areSameLogBelow(own_, other, std::min(acknowledged_, otherEnd));
        if (isSameLog == Tri::No) {
            unique_.areOffsetsReused = true;
            return;
        }

        // Retention explains why a peer, or a log dir to which the data was copied, starts later, but not a duplicate.
        const Broker& broker = case_.brokerOf(logDir);
        const bool isDuplicate = &broker == &case_.brokerOf(logDir_);
        if (isDuplicate && other.logStart() > unique_.offsets.from) {
            return;
        }

        // Replication keeps the acknowledged records equal. Any other namesake may have begun anew at offset 0.
        const bool isPeer = &broker != &case_.brokerOf(currentLogDirFor(case_, logDir_));
        const bool isReplica = !isDuplicate && (isPeer || hasOtherReplica(case_, logDir, own_.dir) == Tri::Yes);
        Offset& covered = isSameLog == Tri::Yes || isReplica ? unique_.offsets.from : doubtfulTo_;
        covered = std::clamp(otherEnd, covered, unique_.offsets.to);
        if (isReplica && isSameLog == Tri::Yes && own_.highWatermark && otherEnd >= unique_.offsets.to) {
            mayHaveMore_ = false;
        }
    }

    const Case& case_;
    std::size_t logDir_;
    const PartitionDir& own_;
    UniqueRecords unique_;
    Offset acknowledged_ = {};
    Offset doubtfulTo_ = {};   // a namesake may have the records below it
    bool mayHaveMore_ = false; // beyond unique_.offsets
};

} // namespace

Tri areSameLogBelow(const PartitionDir& one, const PartitionDir& other, Offset end)
{
    constexpr std::int64_t kMostProbes = 4;
    Tri same = Tri::Unknown;
    for (std::int64_t back = 1; back <= std::min(kMostProbes, end.value) && same == Tri::Unknown; ++back) {
        same = haveSameRecordAt(one, other, end + -back);
    }
    return same;
}

std::optional<PartitionDir> UniqueRecordsFinder::open(std::size_t logDir, const std::string& dir)
{
    const std::shared_ptr<const Directory>& directory = case_.logDirs()[logDir].directory;
    if (!roots_.contains(logDir)) {
        const auto root = readRoot(*directory);
        roots_[logDir] = root ? root.value() : std::make_shared<const RootState>();
    }
    Result<PartitionDir> partition = glancePartition(directory, dir, roots_.at(logDir));
    return partition ? std::optional(std::move(partition).value()) : std::nullopt;
}

bool UniqueRecordsFinder::mayServeInPlaceOf(std::size_t other, std::size_t logDir, const std::string& dir) const
{
    const Broker& own = case_.brokerOf(currentLogDirFor(case_, logDir));
    const Broker& broker = case_.brokerOf(other);
    const bool mayBeInUse = !case_.logDirs()[other].isUnused() && !broker.successor && !areCopiesOfOneNode(own, broker);
    return other != logDir && mayBeInUse && broker.clusterId == own.clusterId && !leftOut_.contains({other, dir}) &&
           listsPartitionDir(case_.logDirs()[other], dir);
}

UniqueRecords UniqueRecordsFinder::in(std::size_t logDir, const std::string& dir)
{
    const std::optional<PartitionDir> own = open(logDir, dir);
    if (!own) {
        return {.exist = Tri::Unknown};
    }
    if (case_.brokerOf(currentLogDirFor(case_, logDir)).hasDeletedTopicOf(*own)) {
        return {};
    }

    NamesakeComparison comparison(case_, logDir, *own);
    for (std::size_t other = 0; other < case_.logDirs().size(); ++other) {
        if (mayServeInPlaceOf(other, logDir, dir)) {
            comparison.add(other, open(other, dir));
        }
    }
    return comparison.result();
}

Tri hasOtherReplica(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const Broker& broker = subject.brokerOf(logDir);
    if (dir == kClusterMetadataDir) {
        if (broker.cluster == nullptr || !broker.nodeId || broker.cluster->quorum.voters.empty()) {
            return Tri::Unknown;
        }
        const auto& voters = broker.cluster->quorum.voters;
        return voters.size() == 1 && voters.contains(*broker.nodeId) ? Tri::No : Tri::Yes;
    }

    const std::optional<Assignment> assignment = assignmentIn(subject, broker.cluster.get(), dir, broker.settings);
    if (!assignment) {
        return Tri::Unknown;
    }
    const std::vector<std::int32_t>& nodes = assignment->state.replicas;
    return nodes.size() == 1 && broker.nodeId.value_or(nodes.front()) == nodes.front() ? Tri::No : Tri::Yes;
}

void dropAdviceAboutPeers(Finding& finding, const Case& subject)
{
    const FindingText* const text = finding.harmless ? nullptr : textWithFixOf(finding);
    if (text != nullptr && text->fix.ifAlone != nullptr &&
        hasOtherReplica(subject, finding.logDir, finding.partition()) == Tri::No) {
        finding.repair.how.sentence = {text->fix.ifAlone};
        // Mere advice loses nothing. Its `loses` is the case that no other replica has the records.
        if (finding.repair.verb == RepairVerb::Propose) {
            finding.repair.loses = {};
        }
    }
}

bool listsPartitionDir(const CaseLogDir& logDir, const std::string& dir)
{
    const auto found = logDir.directory->find(dir);
    return (found && found.value()) || logDir.directory->names(dir);
}

std::vector<std::string> userPartitionsIn(const Directory& logDir)
{
    const Result<LogDirListing> listing = listLogDir(logDir);
    std::vector<std::string> dirs = listing ? listing.value().partitionDirs : std::vector<std::string>();
    std::erase_if(dirs, [](const std::string& dir) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        return !name || name->state != PartitionDirState::Live || isKafkasOwnTopic(name->topic);
    });
    return dirs;
}

} // namespace core
