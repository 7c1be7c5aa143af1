// Collects the possible causes of gaps from four sources: the settings and the log dir (gapCausesOf), the uploads in
// __remote_log_metadata (addUploads), the journals of earlier repairs (given_up.cpp), and the way in which the files
// were copied (segmentsWereNotSent). gapCausesIn() combines them. No segment of the partition is read here.
//
// `root->known` means that the root files of the log dir were given, which a copy of a partition dir alone lacks.
// `policy.known` means that cleanup.policy is certain, and not just inferred from cleaner-offset-checkpoint.

#include "core/diagnosis/offsets/gap_causes.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/broker/cleanup/remote_uploads.h"
#include "core/case/case_evidence.h"
#include "core/case/listed_files.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/offsets/copied_gaps.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

BrokerStop brokerStopOf(const PartitionDir& partition, std::optional<bool> cleanShutdown)
{
    if (partition.root->lock == LockState::Held) {
        return BrokerStop::StillRunning;
    }

    // A clean shutdown closes neither -delete nor -stray directories. The clean shutdown file is written by the log
    // manager, which does not manage the metadata log. So the files of these logs may be out of date whatever that file
    // says, which is what Unclean stands for. Unknown is only for a partition without its log dir.
    const PartitionDirState state = partition.name ? partition.name->state : PartitionDirState::Live;
    const bool isMetadataLog = partition.name && partition.name->topic == kMetadataTopic;
    if (state == PartitionDirState::Delete || state == PartitionDirState::Stray || isMetadataLog) {
        return BrokerStop::Unclean;
    }

    // `cleanShutdown` is empty unless the caller overrides the clean shutdown file (`cleanMarker`). Without the root
    // files, the absence of that file says nothing.
    if (!cleanShutdown && !partition.root->known) {
        return BrokerStop::Unknown;
    }
    return cleanShutdown.value_or(partition.root->cleanMarker) ? BrokerStop::Clean : BrokerStop::Unclean;
}

/// How many partitions __remote_log_metadata has. 0 if that is unknown.
std::size_t uploadsTopicPartitions(const Case& openedCase, const Broker& broker)
{
    const ClusterTopic* const topic =
        broker.cluster ? broker.cluster->topicNamed(std::string(kRemoteLogMetadataTopic)) : nullptr;
    if (topic != nullptr) {
        return topic->partitions.size();
    }

    // The output of kafka-topics.sh --describe lists the partitions of a topic from 0 on.
    std::size_t described = 0;
    while (openedCase.evidence().partitions.contains(fmt::format("{}-{}", kRemoteLogMetadataTopic, described))) {
        ++described;
    }
    return described;
}

/// The broker finds a remote segment by the leader epoch of the offset, so an upload only counts where it has the epoch
/// that `epochs` give to the offset. Other uploads are of a history that this log has left.
OffsetSet uploadsOfSameHistory(const std::vector<UploadedEpochs::Part>& parts, const std::vector<EpochEntry>& epochs)
{
    std::vector<OffsetSpan> spans;
    for (const UploadedEpochs::Part& part : parts) {
        const auto own = std::ranges::lower_bound(epochs, part.epoch, {}, &EpochEntry::epoch);
        if (own != epochs.end() && own->epoch == part.epoch) {
            const Offset epochEnd = std::next(own) != epochs.end() ? std::next(own)->startOffset : part.to;
            spans.push_back({std::max(part.from, own->startOffset), std::min(part.to, epochEnd)});
        }
    }
    return OffsetSet(std::move(spans));
}

} // namespace

Tri GapCauses::compacted() const
{
    if (cleanerSeen || policy.everCompacted) {
        return Tri::Yes;
    }
    return againstCleaner ? Tri::No : Tri::Unknown;
}

Tri tieringOf(const Settings& settings, bool topicKnown)
{
    if (isTiered(settings)) {
        return Tri::Yes;
    }
    return topicKnown ? Tri::No : Tri::Unknown;
}

GapCauses gapCausesOf(const PartitionDir& partition, const Settings& settings, const ClusterState* cluster,
                      std::optional<bool> cleanShutdown)
{
    const std::string topic = partition.name ? partition.name->topic : std::string();
    const bool isMetadataLog = topic == kMetadataTopic; // it is neither tiered nor compacted
    const bool inMetadata = cluster != nullptr && cluster->topicNamed(topic) != nullptr;
    const bool described = settings.topics && settings.topics->contains(topic);
    const bool topicKnown = inMetadata || described || isMetadataLog;
    GapCauses causes{.brokerStop = brokerStopOf(partition, cleanShutdown),
                     .policy = cleanupPolicyOf(partition, settings),
                     .tiered = tieringOf(settings, topicKnown)};
    causes.enablesConfluentTier = !isMetadataLog && givenFlag(settings, {"confluent.tier.enable"}).value_or(false);
    const bool hasSizeLimit = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1) >= 0;
    causes.keepsForever = causes.policy.retentionMs < 0 && !hasSizeLimit;

    // This is set even if the known policy is "compact". GapCauses::compacted() looks at the policy first.
    if (causes.policy.known || isMetadataLog) {
        causes.againstCleaner = Witness::Kind::CleanupPolicy;
    } else if (inMetadata && partition.root->known && partition.name->state == PartitionDirState::Live) {
        // The cluster metadata has every topic override, so only the broker's default could compact this topic. That
        // would have left an entry in cleaner-offset-checkpoint, which is at hand, and which `policy` reflects.
        causes.againstCleaner = Witness::Kind::NoOverride;
    }
    return causes;
}

GapCauses gapCausesIn(const Case& openedCase, const PartitionDir& partition, const RunContext& context,
                      const std::shared_ptr<RemoteUploads>& uploads)
{
    const std::size_t logDir = openedCase.indexOf(partition.directory.get());
    const Broker& broker = openedCase.brokerOf(logDir);

    GapCauses causes = gapCausesOf(partition, broker.settingsOf(partition), broker.cluster.get());
    addUploads(causes, partition, *(uploads != nullptr ? uploads : uploadsIn(openedCase, broker)), context);
    causes.givenUp = givenUpIn(openedCase, logDir, partition.dir);
    causes.openGaps = openGapsIn(openedCase, logDir, partition);
    causes.peerLogDirs = peersToAskAboutGaps(openedCase, logDir, partition, broker.settingsOf(partition));
    causes.unsent = unsentSegments(openedCase, logDir, partition);
    // Without any segment, the whole log, and so its end, may just have been left out of the copy. A file list says
    // exactly what was left out, so this guess is only for a partition without one.
    const bool seemsLeftOut = partition.segments.empty() &&
                              listedPartition(openedCase, logDir, partition.dir) == nullptr &&
                              segmentsWereNotSent(openedCase);
    causes.notSent = seemsLeftOut || isLogNotSent(openedCase, logDir, partition.dir);
    return causes;
}

std::shared_ptr<RemoteUploads> uploadsIn(const Case& openedCase, const Broker& broker)
{
    std::vector<std::size_t> ofCluster = broker.logDirs;
    ofCluster.insert(ofCluster.end(), broker.peerLogDirs.begin(), broker.peerLogDirs.end());
    return std::make_shared<RemoteUploads>(openedCase.directoriesOf(ofCluster),
                                           uploadsTopicPartitions(openedCase, broker));
}

void addUploads(GapCauses& causes, const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context)
{
    if (causes.tiered == Tri::No) {
        return;
    }
    // A recorded upload proves that the topic is tiered, even if its settings are unknown.
    if (const std::optional<Offset> last = uploads.uploadedOffset(partition, context)) {
        causes.tiered = Tri::Yes;
        causes.uploadedTo = *last + 1;
        causes.uploadsDeletedBelow = uploads.deletedBelow(partition, context);
        return;
    }

    // Uploads are recorded by topic ID. So the lack of a record only means that nothing was uploaded if
    // partition.metadata gives that ID, and all of __remote_log_metadata was read.
    if (causes.tiered == Tri::Yes && partition.metadata && uploads.isComplete(context)) {
        causes.uploadedTo = Offset{0};
    }
}

Offset tieredEndOf(const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context)
{
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition);
    // The quick question comes first, and spares most partitions the reading of their uploads.
    if (epochs.empty() || !uploads.uploadedOffset(partition, context)) {
        return {};
    }

    // Each of these follows the log start offset, and each can lag behind it. If the local log begins even earlier,
    // its first records are not in tiered storage.
    const Offset checkpointed = partition.logStartCheckpoint.value_or(Offset{});
    const Offset start = std::max({checkpointed, epochs.front().startOffset, uploads.deletedBelow(partition, context)});
    if (!partition.segments.empty() && start > std::max(checkpointed, partition.segments.front().base)) {
        return {};
    }

    const OffsetSet served = uploadsOfSameHistory(uploads.storedParts(partition, context), epochs).from(start);
    return !served.empty() && served.first() == start ? served.spans().front().to : Offset{};
}

Offset replaceableBelow(const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context)
{
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition);
    // logStart() is an optional. Without a value it compares as less than any offset, so nothing is replaceable.
    if (partition.segments.empty() || epochs.empty() || epochs.front().startOffset > partition.logStart()) {
        return {}; // without the epoch of an offset, the broker cannot find its remote segment
    }

    // Segments can only be removed from the front of a log, so the uploads count up to their first gap.
    const Offset start = std::max(partition.segments.front().base, partition.logStart().value_or(Offset{}));
    const OffsetSet served = uploadsOfSameHistory(uploads.storedParts(partition, context), epochs).from(start);
    if (served.empty() || served.first() != start) {
        return {};
    }
    // Only whole segments can go, so the one with the first offset that tiered storage cannot serve stays.
    const Segment* const firstKept = partition.segmentOf(served.spans().front().to);
    return firstKept != nullptr ? firstKept->base : Offset{};
}

bool segmentsWereNotSent(const Case& openedCase)
{
    // The files of a broker that runs here are no copy.
    if (std::ranges::any_of(openedCase.brokers(), &Broker::running)) {
        return false;
    }

    const bool anyHasRootFiles = std::ranges::any_of(
        openedCase.logDirs(), [](const CaseLogDir& each) { return each.directory->hasRootFiles(); });

    std::size_t partitionsWithoutLogs = 0;
    for (std::size_t i = 0; i < openedCase.logDirs().size(); ++i) {
        const Directory& logDir = *openedCase.logDirs()[i].directory;
        // Someone who sent a log dir without .log files may then send one partition dir in full. That one has no root
        // files, and says nothing about how the first copy was made.
        if (anyHasRootFiles && !logDir.hasRootFiles()) {
            continue;
        }
        const Result<std::vector<DirEntry>> entries = logDir.names("");
        if (!entries) {
            return false;
        }
        for (const DirEntry& entry : entries.value()) {
            // The metadata log is no evidence either way, and for a partition in a file list no guess is needed.
            const bool isDataPartition = entry.name != kClusterMetadataDir && parsePartitionDirName(entry.name);
            if (!isDataPartition || listedPartition(openedCase, i, entry.name) != nullptr) {
                continue;
            }
            const Result<std::vector<DirEntry>> files = logDir.names(entry.name);
            if (!files || std::ranges::any_of(files.value(), mayHoldSegment)) {
                return false;
            }
            // Other files without a .log file suggest a filtered copy. An empty directory shows no such filter.
            if (!files.value().empty()) {
                ++partitionsWithoutLogs;
            }
        }
    }
    return partitionsWithoutLogs > 1; // one partition alone says nothing about how the copy was made
}

} // namespace core
