// Log recovery truncates the metadata log at its first corrupt batch. If no voter has that batch intact, the cluster
// forgets every topic that was created later, and the brokers take its directories for strays. reportLostTopics()
//   1. makes sure that the copies of all voters are in the case, since any other might be intact,
//   2. finds the offset at which the log ends even after a restore from those copies,
//   3. replays the metadata up to there,
//   4. and names the topics that have records on disk and are not in that metadata.

#include "core/diagnosis/replicas/metadata_findings.h"

#include <algorithm>

#include "core/diagnosis/catalogue/partial_metadata.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/storage/damage/bit_flip.h"

namespace core {

namespace {

/// Returns the log dirs that have a copy of the metadata log. Returns none if the voters are unknown, or if the copy of
/// one of them is not in the case.
std::vector<std::size_t> metadataCopiesIn(const ListedCluster& cluster)
{
    const std::map<std::int32_t, std::string>& voters = cluster.metadata->quorum.voters;
    std::map<std::int32_t, std::string> unseenVoters = voters;
    std::vector<std::size_t> copies;
    for (const Broker* const broker : cluster.brokers) {
        for (const std::size_t logDir : broker->logDirs) {
            if (cluster.listings.at(logDir).has(kClusterMetadataDir)) {
                copies.push_back(logDir);
                unseenVoters.erase(broker->nodeId.value_or(-1));
            }
        }
    }

    if (voters.empty() || !unseenVoters.empty()) {
        return {};
    }
    return copies;
}

/// Returns where the metadata log ends after a restore, which brings back whatever one of several copies has intact.
/// Returns nothing if the restore makes it whole. `corruptAt` is where the most advanced copy is corrupt.
std::optional<Offset> metadataEndAfterRestore(Offset corruptAt, const SurveyedPartition* metadataLog)
{
    // The caller only keeps the comparison of copies that differ or lack offsets. Copies that are all corrupt at the
    // same batch do lack offsets, so null means that there is no loss to report.
    if (metadataLog == nullptr) {
        return std::nullopt;
    }
    const OffsetSet lost = outcomeOf(metadataLog->partition, metadataLog->comparison).lost();
    if (lost.empty()) {
        return std::nullopt;
    }
    // The most advanced copy could be replayed up to `corruptAt`. So the metadata reaches at least that far, even if
    // the comparison counts earlier offsets as lost.
    return std::max(corruptAt, lost.first());
}

/// Replays each copy up to `end`, and returns the state that keeps the most topics. The states can differ, because a
/// copy may end or be corrupt before `end`. Returns nothing if no copy can be read.
std::optional<ClusterState> metadataKeptUpTo(Offset end, const std::vector<std::size_t>& copies, const Case& openedCase,
                                             const RunContext& context)
{
    std::optional<ClusterState> best;
    for (const std::size_t logDir : copies) {
        Result<std::optional<ClusterState>> state =
            readClusterState(*openedCase.logDirs()[logDir].directory, context, end);
        if (!state || !state.value()) {
            continue;
        }
        if (!best || state.value()->topics.size() > best->topics.size()) {
            best = std::move(state).value();
        }
    }
    return best;
}

/// Returns the topics that have records on some broker, in a partition that the metadata `kept` does not know.
std::set<std::string> forgottenTopics(const Case& openedCase, const ListedCluster& cluster, const ClusterState& kept)
{
    std::set<std::string> topics;
    for (const auto& [logDir, listed] : cluster.listings) {
        for (const std::string& dir : listed.dirs) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
            const bool isLive = name && name->state == PartitionDirState::Live;
            if (!isLive || dir == kClusterMetadataDir) {
                continue;
            }

            // Without partition.metadata there is no ID to look up, and an empty log has nothing to lose.
            const Result<PartitionDir> files =
                glancePartition(openedCase.logDirs()[logDir].directory, dir, listed.root);
            if (!files || !files.value().metadata ||
                (files.value().logBytes() == 0 && !lacksSegments(openedCase, logDir, dir))) {
                continue;
            }

            const std::string& topicId = files.value().metadata->topicId;
            const bool wasDeletedOnPurpose = cluster.metadata->quorum.deletedTopicIds.contains(topicId);
            if (kept.partitionOf(topicId, name->partition) == nullptr && !wasDeletedOnPurpose) {
                topics.insert(name->topic);
            }
        }
    }
    return topics;
}

/// Tells whether the .log file can be read, and each of its batches is intact or has one flipped bit.
bool segmentHasOnlyFlippedBits(const Directory& logDir, const std::string& path, const RunContext& context)
{
    const auto isIntactOrCorrectable = [](const WalkedBatch& batch) { return batch.crcValid() || findBitFlip(batch); };

    bool onlyFlippedBits = true;
    const auto visit = [&](const WalkBlock& block) {
        onlyFlippedBits = block.damage.empty() && std::ranges::all_of(block.batches, isIntactOrCorrectable);
        return onlyFlippedBits; // the walk ends at the first other damage
    };

    const Result<FileContent> log = logDir.open(path);
    const bool wasRead = log && walkLog(log.value(), /*options=*/{}, context, visit);
    return wasRead && onlyFlippedBits;
}

/// Tells whether a repair of this copy of the metadata log alone makes it intact again.
bool metadataCopyHasOnlyFlippedBits(const Case& openedCase, const ListedCluster& cluster, std::size_t logDir,
                                    const RunContext& context)
{
    const std::shared_ptr<const Directory>& directory = openedCase.logDirs()[logDir].directory;
    const Result<PartitionDir> files =
        glancePartition(directory, kClusterMetadataDir, cluster.listings.at(logDir).root);
    return files && std::ranges::all_of(files.value().segments, [&](const Segment& segment) {
               return segmentHasOnlyFlippedBits(*directory, joinPath(kClusterMetadataDir, segment.log.name), context);
           });
}

FindingDraft draftOfLostTopics(const std::set<std::string>& topics, Offset end)
{
    constexpr std::size_t kNamed = 8;
    FindingDraft draft = draftOfLogDir("kraft-topics-lost", Severity::Loss, kClusterMetadataDir, /*file=*/{});
    draft.fact("offset", end).fact("topicCount", topics.size());
    draft.phrase("topics", ownTopicsFirstPhrase({topics.begin(), topics.end()}, kNamed)).plural(std::ssize(topics));
    return draft;
}

} // namespace

void reportLostTopics(const Case& openedCase, const ListedCluster& cluster, const SurveyedPartition* metadataLog,
                      const RunContext& context, const RootSink& sink)
{
    if (cluster.metadata == nullptr || !cluster.metadata->quorum.corruptAt) {
        return;
    }

    const Offset corruptAt = *cluster.metadata->quorum.corruptAt;
    const std::vector<std::size_t> copies = metadataCopiesIn(cluster);
    if (copies.empty()) { // a voter that is not in the case may have the log intact
        return;
    }

    // A single copy has nothing to be restored from.
    const std::optional<Offset> end = copies.size() > 1 ? metadataEndAfterRestore(corruptAt, metadataLog) : corruptAt;
    if (!end) {
        return;
    }

    const std::optional<ClusterState> kept = metadataKeptUpTo(*end, copies, openedCase, context);
    if (!kept) {
        return;
    }
    const std::set<std::string> forgotten = forgottenTopics(openedCase, cluster, *kept);
    if (forgotten.empty()) {
        return;
    }

    // If one copy can be corrected, only that gets the finding. It is still a loss, since a start would forget the
    // topics now, but the variant advises `repair --restore-bits` instead of a backup or an adoption. Once that copy is
    // intact, the next check offers to restore the others from it.
    for (const std::size_t logDir : copies) {
        if (metadataCopyHasOnlyFlippedBits(openedCase, cluster, logDir, context)) {
            FindingDraft draft = draftOfLostTopics(forgotten, *end);
            draft.variant("flipped-bit");
            sink(logDir, std::move(draft).finish());
            return;
        }
    }
    for (const std::size_t logDir : copies) {
        sink(logDir, draftOfLostTopics(forgotten, *end).finish());
    }
}

void notePartialMetadata(Finding& finding, const Case& openedCase)
{
    const std::shared_ptr<const ClusterState>& metadata = openedCase.brokerOf(finding.logDir).cluster;
    const bool hasSkippedRecords = metadata != nullptr && metadata->skippedCount > 0;
    if (!hasSkippedRecords || finding.inferred || !isAmong(finding.id, kRestsOnMetadata)) {
        return;
    }

    // A record is skipped because it is corrupt, or because Seglens does not know its type (`unknownCount`).
    //   - A record of an unknown type is skipped in every copy, so it puts every finding in doubt.
    //   - A corrupt record only affects the findings that rest on this broker's copy. The comparison of replicas
    //     (Trait::Replicas) instead takes the best copy in the case, which is intact if any is.
    const bool restsOnBestCopy = finding.has(Trait::Replicas);
    if (metadata->unknownCount > 0 || !restsOnBestCopy) {
        FindingDraft draft(std::move(finding));
        draft.advise(kByPartialMetadata); // a text that asks for a confirmation makes the finding inferred
        finding = std::move(draft).finish();
    }
}

} // namespace core
