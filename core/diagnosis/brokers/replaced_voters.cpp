// Each voter in the newest metadata has kept its directory ID, has been replaced, or is not in the case. An empty disk
// counts as replaced, because its format gives it a new ID.

#include "core/diagnosis/brokers/replaced_voters.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/plain_id.h"
#include "core/broker/startup/start_identity.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/brokers/last_quorum_leader.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/storage/segment/metadata_snapshots.h"

namespace core {

namespace {

FindingDraft draftOfReplacedVoter(const ReplacedVoter& voter, Severity severity)
{
    FindingDraft draft = draftOfLogDir("kraft-voter-replaced", severity, /*dir=*/{}, kMetaPropertiesFile);
    draft.logDir = static_cast<std::uint32_t>(voter.logDir);
    draft.fact("node", voter.node);
    return draft;
}

/// The format tool can create the directory too, with a snapshot at offset 0.
bool hasUsedMetadataLog(const Case& subject, std::size_t logDir)
{
    const std::shared_ptr<const Directory>& directory = subject.logDirs()[logDir].directory;
    const auto root = readRoot(*directory);
    if (!root) {
        return false;
    }
    const Result<PartitionDir> log = glancePartition(directory, kClusterMetadataDir, root.value());
    const bool hasRecords = log && (log.value().logBytes() > 0 || coveredBySnapshot(log.value()) > Offset{0});
    return hasRecords || isLogNotSent(subject, logDir, kClusterMetadataDir);
}

/// As after a format with --standalone. Its log has another history, and must never get a vote in the old quorum.
bool hasFoundedOwnQuorum(const Broker& broker, const ReplacedVoter& voter)
{
    return broker.cluster != nullptr && broker.cluster->quorum.voters.contains(voter.node) &&
           broker.cluster->quorum.voters.at(voter.node) == voter.newId;
}

class VoterCensus {
public:
    VoterCensus(const Case& subject, const std::string& clusterId, const QuorumFacts& quorum,
                std::span<const Finding> found)
        : case_(subject)
        , found_(found)
        , voterCount_(quorum.voters.size())
    {
        for (const auto& [node, directoryId] : quorum.voters) {
            if (!directoryId.empty() && directoryId != kMigratingDirectory) {
                addVoter(clusterId, {.node = node, .oldId = directoryId});
            }
        }
    }

    void report(std::vector<Finding>& findings) const
    {
        if (isMetadataLost(replaced_, voterCount_)) {
            return;
        }
        for (const ReplacedVoter& voter : replaced_) {
            if (isQuorumLost(replaced_.size(), voterCount_)) {
                findings.push_back(lostQuorumFinding(voter));
            } else if (!voter.newId.empty()) {
                findings.push_back(lostVoteFinding(voter));
            }
        }
    }

private:
    void addVoter(const std::string& clusterId, ReplacedVoter voter)
    {
        const auto broker = std::ranges::find_if(case_.brokers(), [&](const Broker& each) {
            return each.nodeId == voter.node && each.clusterId == clusterId && each.kraft;
        });
        if (broker != case_.brokers().end()) {
            addFormattedVoter(*broker, std::move(voter));
            return;
        }

        const auto empty = std::ranges::find_if(found_, [&](const Finding& each) {
            const std::optional<TextArg> node = each.evidence.find("emptyNode");
            return node && node->number == voter.node && case_.brokerOf(each.logDir).clusterId == clusterId;
        });
        if (empty != found_.end()) {
            voter.logDir = empty->logDir;
            replaced_.push_back(std::move(voter));
        }
    }

    void addFormattedVoter(const Broker& broker, ReplacedVoter voter)
    {
        std::optional<std::size_t> metadataDir;
        for (const std::size_t logDir : broker.logDirs) {
            const StartIdentity identity = identityOf(*case_.logDirs()[logDir].directory, broker.settings.release);
            voter.isOldIdTaken = voter.isOldIdTaken || identity.directoryId == voter.oldId;
            if (identity.metadataLog && !metadataDir) {
                metadataDir = logDir;
                voter.newId = escapeName(identity.directoryId);
            }
        }

        if (metadataDir ? voter.newId == voter.oldId : voter.isOldIdTaken) {
            ++keptCount_;
        } else if (!metadataDir) {
            // Without such a finding, the log may be in a metadata.log.dir that was not given.
            if (const std::optional<std::size_t> logDir = logDirThatLostMetadataLog(broker, found_)) {
                voter.logDir = *logDir;
                replaced_.push_back(std::move(voter));
            }
        } else if (!voter.newId.empty() && !hasFoundedOwnQuorum(broker, voter)) {
            voter.logDir = *metadataDir;
            voter.hasMetadataLog = hasUsedMetadataLog(case_, *metadataDir);
            replaced_.push_back(std::move(voter));
        }
    }

    Finding lostVoteFinding(const ReplacedVoter& voter) const
    {
        FindingDraft draft = draftOfReplacedVoter(voter, Severity::Degraded);
        draft.fact("voterDirectoryId", voter.oldId).fact("directoryId", voter.newId);
        if (isQuorumLost(voterCount_ - keptCount_, voterCount_)) {
            draft.variant("majority-unknown");
        }
        return std::move(draft).finish();
    }

    const Case& case_;
    std::span<const Finding> found_;
    std::size_t voterCount_;
    std::size_t keptCount_ = 0;
    std::vector<ReplacedVoter> replaced_;
};

} // namespace

bool isMetadataLost(std::span<const ReplacedVoter> replaced, std::size_t voters)
{
    return replaced.size() == voters && std::ranges::none_of(replaced, &ReplacedVoter::hasMetadataLog);
}

Finding lostQuorumFinding(const ReplacedVoter& voter)
{
    FindingDraft draft = draftOfReplacedVoter(voter, Severity::Offline);
    draft.variant("no-majority");

    // With its old ID and an empty log, the node would vote for any candidate.
    if (!voter.hasMetadataLog) {
        draft.file.clear();
        draft.variant("restore-first");
    } else if (isPlainId(voter.oldId)) {
        draft.fact("voterDirectoryId", voter.oldId);
        if (!voter.isOldIdTaken) {
            draft.variant("write-back").fact("edit", "s/^ *directory.id[ =:].*/directory.id=" + voter.oldId + '/');
        }
    }
    return std::move(draft).finish();
}

bool saysQuorumIsLost(const Finding& finding)
{
    return finding.severity == Severity::Offline && isAmong(finding.id, kReplacedVoter);
}

std::vector<Finding> checkReplacedVoters(const Case& subject, std::span<const Finding> found, const RunContext& context)
{
    std::vector<Finding> findings;
    std::set<std::string> checkedClusters;
    for (const Broker& broker : subject.brokers()) {
        const bool isDynamic = broker.cluster != nullptr && !broker.successor && hasDynamicQuorum(*broker.cluster);
        if (isDynamic && checkedClusters.insert(broker.clusterId).second) {
            const std::shared_ptr<const ClusterState> newest = subject.newestMetadata(broker, context);
            VoterCensus(subject, broker.clusterId, newest->quorum, found).report(findings);
        }
    }
    return findings;
}

} // namespace core
