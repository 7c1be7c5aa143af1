#include "core/report/analyses/withheld_lookup.h"

#include <algorithm>

namespace core {

namespace {

/// Without followers, the high watermark is the log end offset as soon as the broker leads.
bool waitsForNoFollower(const PartitionDirName& name, const ClusterState* cluster)
{
    const ClusterTopic* const topic = cluster != nullptr ? cluster->topicNamed(name.topic) : nullptr;
    const ClusterPartition* const state = topic != nullptr ? cluster->partitionOf(topic->id, name.partition) : nullptr;
    return state != nullptr && state->replicas.size() == 1;
}

/// File times count only beside a running broker, because copying changes them.
bool isWatermarkNewerThan(const Segment& segment, const RootState& root)
{
    constexpr std::int64_t kReplicationMs = 1000;
    const auto isNewerCheckpoint = [&segment](const NamedFile& file) {
        return file.name.kind == FileKind::ReplicationCheckpoint &&
               TimestampMs{file.entry.mtimeMs} - TimestampMs{segment.log.mtimeMs} > kReplicationMs;
    };
    return root.cleanMarker || (root.lock == LockState::Held && std::ranges::any_of(root.files, isNewerCheckpoint));
}

} // namespace

std::optional<WithheldLookup> withheldLookup(const PartitionDir& partition, const ClusterState* cluster,
                                             const LookupResult& result)
{
    const std::optional<RecordPlace>& found = result.broker;
    if (!found || !found->isRecord || !partition.name || !partition.highWatermark ||
        found->offset < *partition.highWatermark || waitsForNoFollower(*partition.name, cluster)) {
        return std::nullopt;
    }

    const Segment* const segment = partition.segment(found->segment);
    const bool isCertain = segment != nullptr && isWatermarkNewerThan(*segment, *partition.root);
    const char* const note = isCertain
                                 ? TR("The broker answers that there is no such record, until its high watermark (%2) "
                                      "passes offset %1.")
                                 : TR("The broker answers that there is no such record, unless its high watermark has "
                                      "passed offset %1. At the last checkpoint it was %2.");
    return WithheldLookup{isCertain, sentence(note, {found->offset, *partition.highWatermark})};
}

} // namespace core
