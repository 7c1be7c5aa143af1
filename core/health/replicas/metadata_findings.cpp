#include "core/health/replicas/metadata_findings.h"

#include <algorithm>

#include "core/health/catalogue/partial_metadata.h"
#include "core/health/log/bit_flip.h"
#include "core/health/replicas/replica_findings.h"
#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

/// The log dirs that have a copy of the metadata log. Empty if that of a voter is not in the case.
std::vector<std::size_t> metadataCopiesIn(const ListedCluster& cluster)
{
    std::vector<std::size_t> copies;
    std::map<std::int32_t, std::string> unseen = cluster.metadata->quorum.voters;
    for (const Broker* const broker : cluster.brokers) {
        for (const std::size_t i : broker->logDirs) {
            if (cluster.listings.at(i).has(kClusterMetadataDir)) {
                copies.push_back(i);
                unseen.erase(broker->nodeId.value_or(-1));
            }
        }
    }
    return unseen.empty() && !cluster.metadata->quorum.voters.empty() ? copies : std::vector<std::size_t>();
}

/// The topics with records on some broker that the metadata no longer has when its log ends at `kept.asOf`.
std::set<std::string> forgottenTopics(const Case& subject, const ListedCluster& cluster, const ClusterState& kept)
{
    std::set<std::string> topics;
    for (const auto& [i, listed] : cluster.listings) {
        for (const std::string& dir : listed.dirs) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
            if (!name || name->state != PartitionDirState::Live || dir == kClusterMetadataDir) {
                continue;
            }
            const Result<PartitionDir> files = glancePartition(subject.logDirs()[i].directory, dir, listed.root);
            if (!files || !files.value().metadata || files.value().logBytes() == 0) {
                continue;
            }
            const std::string& id = files.value().metadata->topicId;
            if (kept.partitionOf(id, name->partition) == nullptr &&
                !cluster.metadata->quorum.deletedTopicIds.contains(id)) {
                topics.insert(name->topic);
            }
        }
    }
    return topics;
}

/// Then a repair of this copy alone makes it intact again.
bool hasOnlyFlippedBits(const Case& subject, const ListedCluster& cluster, std::size_t logDir,
                        const RunContext& context)
{
    const std::shared_ptr<const Directory>& directory = subject.logDirs()[logDir].directory;
    const Result<PartitionDir> files =
        glancePartition(directory, kClusterMetadataDir, cluster.listings.at(logDir).root);
    bool explained = static_cast<bool>(files);
    for (std::size_t i = 0; explained && i < files.value().segments.size(); ++i) {
        const Result<FileContent> log =
            directory->open(joinPath(kClusterMetadataDir, files.value().segments[i].log.name));
        const auto visit = [&explained](const WalkBlock& block) {
            explained = block.damage.empty() && std::ranges::all_of(block.batches, [](const WalkedBatch& batch) {
                            return batch.crcValid() || findBitFlip(batch);
                        });
            return explained;
        };
        const bool read = log && walkLog(log.value(), {}, context, visit);
        explained = explained && read;
    }
    return explained;
}

} // namespace

void reportLostTopics(const Case& subject, const ListedCluster& cluster, const SurveyedPartition* metadataLog,
                      const RunContext& context, const RootSink& sink)
{
    if (cluster.metadata == nullptr || !cluster.metadata->quorum.corruptAt) {
        return;
    }
    const std::vector<std::size_t> copies = metadataCopiesIn(cluster);
    Offset end = *cluster.metadata->quorum.corruptAt;
    if (copies.size() > 1) { // a restore brings back whatever one of them has
        const OffsetSet lost =
            metadataLog != nullptr ? outcomeOf(metadataLog->partition, metadataLog->comparison).lost() : OffsetSet();
        if (lost.empty()) {
            return;
        }
        end = std::max(end, lost.first());
    }
    std::optional<ClusterState> kept;
    for (const std::size_t i : copies) {
        Result<std::optional<ClusterState>> state = readClusterState(*subject.logDirs()[i].directory, context, end);
        if (state && state.value() && (!kept || state.value()->topics.size() > kept->topics.size())) {
            kept = std::move(state).value();
        }
    }
    const std::set<std::string> forgotten = kept ? forgottenTopics(subject, cluster, *kept) : std::set<std::string>();
    if (forgotten.empty()) {
        return;
    }
    std::vector<Text> names;
    for (const bool internal : {false, true}) {
        for (const std::string& topic : forgotten) {
            if (topic.starts_with("__") == internal) {
                names.push_back(sentence("%1", {arg::path(topic)}));
            }
        }
    }
    // Once one copy is intact, the next check offers to restore the others from it.
    const auto restorable =
        std::ranges::find_if(copies, [&](std::size_t i) { return hasOnlyFlippedBits(subject, cluster, i, context); });
    for (const std::size_t i : restorable != copies.end() ? std::vector{*restorable} : copies) {
        constexpr std::size_t kNamed = 8;
        FindingDraft draft = draftOfLogDir("kraft-topics-lost", Severity::Loss, kClusterMetadataDir, {});
        draft.fact("offset", end).fact("topicCount", names.size()).phrase("topics", listPhrase(names, kNamed));
        if (restorable != copies.end()) {
            draft.variant("flipped-bit");
        }
        sink(i, std::move(draft.plural(std::ssize(names))).finish());
    }
}

void notePartialMetadata(Finding& finding, const Case& subject)
{
    const std::shared_ptr<const ClusterState>& own = subject.brokerOf(finding.logDir).cluster;
    if (own == nullptr || own->skippedCount == 0 || finding.inferred || !kRestsOnMetadata.contains(finding.id)) {
        return;
    }
    // The comparison of replicas takes the best copy in the case, which is intact if any is.
    if (own->unknownCount > 0 || !finding.has(Trait::Replicas)) {
        FindingDraft draft(std::move(finding));
        finding = std::move(draft.advise(kByPartialMetadata)).finish();
    }
}

} // namespace core
