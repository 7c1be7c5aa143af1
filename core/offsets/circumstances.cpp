#include "core/offsets/circumstances.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/listed_files.h"
#include "core/insight/remote_uploads.h"
#include "core/offsets/partial_copy.h"
#include "core/offsets/witnesses.h"
#include "core/payload/cluster_state.h"

namespace core {

namespace {

Circumstances::Run lastRunOf(const PartitionDir& partition, std::optional<bool> cleanShutdown)
{
    using Run = Circumstances::Run;
    const PartitionDirState state = partition.name ? partition.name->state : PartitionDirState::Live;
    if (partition.root->lock == LockState::Held) {
        return Run::Running;
    }
    // A clean shutdown neither closes these nor vouches for the metadata log.
    if (state == PartitionDirState::Delete || state == PartitionDirState::Stray ||
        (partition.name && partition.name->topic == kMetadataTopic)) {
        return Run::Crashed;
    }
    if (!cleanShutdown && !partition.root->known) {
        return Run::Unknown;
    }
    return cleanShutdown.value_or(partition.root->cleanMarker) ? Run::Closed : Run::Crashed;
}

} // namespace

bool GivenUp::covers(OffsetSpan gap) const
{
    return std::ranges::any_of(offsets.spans(), [&](const OffsetSpan& each) {
        return each.from <= gap.from && (fresh ? gap.to <= each.to : gap.to == each.to);
    });
}

bool hasRunSinceChanges(const Case& subject, std::size_t logDir)
{
    // A broker that gets as far as loading its logs writes its root files.
    const Result<std::shared_ptr<const RootState>> root = readRoot(*subject.logDirs()[logDir].directory);
    const std::int64_t endedMs = std::ranges::max(subject.logDirs()[logDir].changes, {}, &KnownChange::endedMs).endedMs;
    return subject.brokerOf(logDir).running || !root ||
           std::ranges::any_of(root.value()->files,
                               [&](const NamedFile& file) { return file.entry.mtimeMs > endedMs; });
}

GivenUp givenUpIn(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const std::string& cluster = subject.brokerOf(logDir).clusterId;
    std::vector<OffsetSpan> gaps;
    const KnownChange* own = nullptr;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        if (i != logDir && (cluster.empty() || subject.brokerOf(i).clusterId != cluster)) {
            continue;
        }
        for (const KnownChange& change : subject.logDirs()[i].changes) {
            for (const LostRange& gap : change.gaps) {
                if (change.state == KnownChange::State::Finished && gap.dir == dir && gap.from < gap.to) {
                    gaps.push_back({gap.from, gap.to});
                    own = i == logDir ? &change : own;
                }
            }
        }
    }
    return {OffsetSet(std::move(gaps)),
            own != nullptr && (own->journal.empty() || !hasRunSinceChanges(subject, logDir))};
}

Tri Circumstances::compacted() const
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

Circumstances circumstancesOf(const PartitionDir& partition, const Settings& settings, const ClusterState* cluster,
                              std::optional<bool> cleanShutdown)
{
    const std::string topic = partition.name ? partition.name->topic : std::string();
    const bool inMetadata = cluster != nullptr && cluster->topicNamed(topic) != nullptr;
    const bool described = settings.topics && settings.topics->contains(topic);
    Circumstances known{.run = lastRunOf(partition, cleanShutdown),
                        .policy = cleanupPolicyOf(partition, settings),
                        .tiered = tieringOf(settings, inMetadata || described || topic == kMetadataTopic)};
    if (known.policy.known || topic == kMetadataTopic) {
        known.againstCleaner = Witness::Kind::CleanupPolicy;
    } else if (inMetadata && partition.root->known && partition.name->state == PartitionDirState::Live) {
        // The cluster metadata has every topic override, and compaction by broker default leaves a checkpoint.
        known.againstCleaner = Witness::Kind::NoOverride;
    }
    return known;
}

std::shared_ptr<RemoteUploads> uploadsIn(const Case& subject, const Broker& broker)
{
    std::vector<std::size_t> ofCluster = broker.logDirs;
    ofCluster.insert(ofCluster.end(), broker.peerLogDirs.begin(), broker.peerLogDirs.end());
    // A description lists the partitions of a topic from 0 on.
    std::size_t described = 0;
    while (subject.evidence().partitions.contains(fmt::format("{}-{}", kRemoteLogMetadataTopic, described))) {
        ++described;
    }
    const ClusterTopic* const topic =
        broker.cluster ? broker.cluster->topicNamed(std::string(kRemoteLogMetadataTopic)) : nullptr;
    return std::make_shared<RemoteUploads>(subject.directoriesOf(ofCluster),
                                           topic != nullptr ? topic->partitions.size() : described);
}

void addUploads(Circumstances& circumstances, const PartitionDir& partition, RemoteUploads& uploads,
                const RunContext& context)
{
    if (circumstances.tiered == Tri::No) {
        return;
    }
    if (const std::optional<Offset> last = uploads.uploadedOffset(partition, context)) {
        circumstances.tiered = Tri::Yes;
        circumstances.uploadedTo = *last + 1;
    } else if (circumstances.tiered == Tri::Yes && partition.metadata && uploads.isComplete(context)) {
        circumstances.uploadedTo = Offset{0};
    }
}

Offset replaceableBelow(const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context)
{
    // The broker finds a remote segment by the leader epoch of the offset, so uploads of another history do not count.
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition);
    if (partition.segments.empty() || epochs.empty() || epochs.front().startOffset > partition.logStart()) {
        return {};
    }
    std::vector<OffsetSpan> spans;
    for (const UploadedEpochs::Part& part : uploads.storedParts(partition, context)) {
        const auto own = std::ranges::lower_bound(epochs, part.epoch, {}, &EpochEntry::epoch);
        if (own != epochs.end() && own->epoch == part.epoch) {
            const Offset end = std::next(own) != epochs.end() ? std::next(own)->startOffset : part.to;
            spans.push_back({std::max(part.from, own->startOffset), std::min(part.to, end)});
        }
    }
    const Offset start = std::max(partition.segments.front().base, partition.logStart().value_or(Offset{}));
    const OffsetSet served = OffsetSet(std::move(spans)).from(start);
    const Segment* const kept =
        !served.empty() && served.first() == start ? partition.segmentOf(served.spans().front().to) : nullptr;
    return kept != nullptr ? kept->base : Offset{};
}

Circumstances circumstancesIn(const Case& subject, const PartitionDir& partition, const RunContext& context)
{
    const std::size_t logDir = subject.indexOf(partition.directory.get());
    const Broker& broker = subject.brokerOf(logDir);
    Circumstances known = circumstancesOf(partition, broker.settingsOf(partition), broker.cluster.get());
    addUploads(known, partition, *uploadsIn(subject, broker), context);
    known.givenUp = givenUpIn(subject, logDir, partition.dir);
    known.unsent = unsentSegments(subject, logDir, partition);
    known.notSent = partition.segments.empty() && listedPartition(subject, logDir, partition.dir) == nullptr &&
                    segmentsWereNotSent(subject);
    return known;
}

bool segmentsWereNotSent(const Case& subject)
{
    const auto isLog = [](const DirEntry& file) {
        return file.name.find(".log") != std::string::npos && !file.name.ends_with(".deleted");
    };
    const bool anyRoot =
        std::ranges::any_of(subject.logDirs(), [](const CaseLogDir& each) { return each.directory->hasRootFiles(); });
    std::size_t bare = 0;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        if (anyRoot && !logDir.directory->hasRootFiles()) {
            continue; // a partition that was sent afterwards
        }
        const Result<std::vector<DirEntry>> entries = logDir.directory->names("");
        if (!entries) {
            return false;
        }
        for (const DirEntry& entry : entries.value()) {
            if (entry.name == kClusterMetadataDir || !parsePartitionDirName(entry.name) ||
                listedPartition(subject, i, entry.name) != nullptr) {
                continue;
            }
            const Result<std::vector<DirEntry>> files = logDir.directory->names(entry.name);
            if (!files || std::ranges::any_of(files.value(), isLog)) {
                return false;
            }
            bare += files.value().empty() ? 0U : 1U;
        }
    }
    return bare > 1; // one partition alone says nothing about how the copy was made
}

} // namespace core
