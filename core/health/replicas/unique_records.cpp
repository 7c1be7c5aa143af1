#include "core/health/replicas/unique_records.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/log_dir_use.h"
#include "core/health/catalogue/check_row.h"
#include "core/health/replicas/replica_peers.h"
#include "core/inventory/inventory.h"
#include "core/offsets/partial_copy.h"

namespace core {

namespace {

/// Compaction rewrites batches, but a record keeps its timestamp. One that is gone on either side proves nothing.
Tri haveSameRecordAt(const PartitionDir& one, const PartitionDir& other, Offset offset)
{
    const std::optional<TimestampMs> here = timeOfRecordAt(one, offset);
    const std::optional<TimestampMs> there = timeOfRecordAt(other, offset);
    if (!here || !there) {
        return Tri::Unknown;
    }
    return here == there ? Tri::Yes : Tri::No;
}

} // namespace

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

Offset UniqueRecordsFinder::endOf(std::size_t logDir, const PartitionDir& partition) const
{
    const bool isPartial = lacksSegments(case_, logDir, partition.dir);
    return (isPartial ? partition.highWatermark : glanceLogEnd(partition)).value_or(Offset{0});
}

UniqueRecords UniqueRecordsFinder::in(std::size_t logDir, const std::string& dir)
{
    const Broker& broker = case_.brokerOf(case_.brokerOf(logDir).successor.value_or(logDir));
    const std::optional<PartitionDir> own = open(logDir, dir);
    if (!own || broker.hasDeletedTopicOf(*own)) {
        return {};
    }

    const Offset end = endOf(logDir, *own);
    UniqueRecords unique{.offsets = {own->logStart().value_or(Offset{0}), end}, .logBytes = own->logBytes()};
    // Above the high watermark, replicas of one log can differ.
    const Offset acknowledged = own->highWatermark > unique.offsets.from ? std::min(*own->highWatermark, end) : end;

    for (std::size_t i = 0; i < case_.logDirs().size(); ++i) {
        const bool mayServe = !case_.logDirs()[i].isUnused() && case_.brokerOf(i).clusterId == broker.clusterId;
        const std::optional<PartitionDir> other = i != logDir && mayServe ? open(i, dir) : std::nullopt;
        if (!other || leftOut_.contains({i, dir})) {
            continue;
        }

        unique.hasNamesake = true;
        const Offset otherEnd = endOf(i, *other);
        const Tri isSameLog = haveSameRecordAt(*own, *other, std::min(acknowledged, otherEnd) + -1);

        // Retention explains why a peer, or a log dir to which the data was copied, starts later. It does not for a
        // duplicate, or for a log that began anew and may never have had these records.
        const bool mayHaveBegunAnew = case_.logDirs()[logDir].use.wasAbandoned && isSameLog != Tri::Yes &&
                                      hasOtherReplica(case_, i, dir) != Tri::Yes;
        const bool isDuplicate = case_.logDirs()[i].broker == case_.logDirs()[logDir].broker;
        const bool lacksBeginning = other->logStart() > unique.offsets.from && (isDuplicate || mayHaveBegunAnew);
        if (own->metadata && other->metadata && own->metadata->topicId != other->metadata->topicId) {
            unique.isOfOtherTopic = true;
        } else if (isSameLog == Tri::No) {
            unique.areOffsetsReused = true;
        } else if (!lacksBeginning) {
            unique.offsets.from = std::min(std::max(unique.offsets.from, otherEnd), end);
        }
    }
    return unique;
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
