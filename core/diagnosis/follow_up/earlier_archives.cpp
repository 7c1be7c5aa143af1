// Records below a high watermark were acknowledged. They are lost if a later leader has begun below it, however far the
// log has grown since. Without a later leader, only a log that is still shorter shows the loss.

#include "core/diagnosis/follow_up/earlier_archives.h"

#include <algorithm>

#include "core/storage/open/repeated_archives.h"

namespace core {

namespace {

/// Returns where the log stops being the one of the earlier archive, or nothing if the files do not tell.
std::optional<LogCut> cutSinceArchive(const PartitionDir& earlier, const ReplicaNow& now)
{
    LogCut cut;
    if (earlier.leaderEpochs && !earlier.leaderEpochs->fault && !earlier.leaderEpochs->entries.empty()) {
        cut.lastEpoch = earlier.leaderEpochs->entries.back().epoch;
        if (const std::optional<Offset> start = now.startOfNextLeader(cut)) {
            cut.at = *start;
            return cut;
        }
    }
    if (now.isReplicated == Tri::Yes || now.files.highWatermark <= Offset{0}) {
        return std::nullopt;
    }
    cut.at = std::max(*now.files.highWatermark, now.endOfBatches());
    return cut;
}

} // namespace

std::vector<FollowUp> followUpsOfEarlierArchives(const Case& subject, std::size_t logDir, ReplicasNow& replicas)
{
    std::vector<FollowUp> found;
    std::map<std::string, OffsetSet> told; // by a newer archive
    for (const std::shared_ptr<const Directory>& earlier : earlierStatesOf(*subject.logDirs()[logDir].directory)) {
        const auto root = readRoot(*earlier);
        if (!root || root.value()->highWatermarks.fault) {
            continue;
        }

        for (const PartitionOffset& watermark : root.value()->highWatermarks.entries) {
            const std::string dir = watermark.topic + '-' + std::to_string(watermark.partition);
            const std::optional<ReplicaNow> now = replicas.find(logDir, dir);
            const Result<PartitionDir> files = now ? glancePartition(earlier, dir, root.value()) : Error{};
            if (!files || !now->isOfTopic(files.value().metadata.value_or(PartitionMetadata()).topicId)) {
                continue;
            }
            const std::optional<LogCut> cut = cutSinceArchive(files.value(), *now);
            if (!cut || cut->at >= watermark.offset) {
                continue;
            }

            const Offset first = std::max(cut->at, files.value().logStartCheckpoint.value_or(Offset{}));
            const AffectedEntry gone = now->goneEntry({first, watermark.offset});
            AffectedPartition records{.name = dir, .entries = {gone.within(gone.offsets - told[dir])}};
            told[dir] = told[dir] | gone.offsets;
            if (!root.value()->cleanMarker && records.entries.front().count > 0) { // the checkpoint was seconds old
                records.openEnd = watermark.offset;
            }
            if (now->narrow(records, cut)) {
                found.push_back({.source = FollowUp::Source::EarlierArchive,
                                 .time = timeOfCheckpointIn(*root.value()),
                                 .logDir = logDir,
                                 .records = std::move(records)});
            }
        }
    }
    return found;
}

} // namespace core
