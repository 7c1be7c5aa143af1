// checkReplicas() groups the brokers of the case by cluster ID, and for each cluster
//   1. finds the partitions that have several replicas (replica_locations.h),
//   2. reads and compares the replicas of each (cluster_survey.h),
//   3. reports how they differ (replica_findings.h), with the details that only their files can supply,
//   4. reports what no comparison can show: missing brokers (missing_log_dirs.h), the remaining absent replicas
//      (absence_findings.h), those that may be absent (unknown_assignment.h), and the topics that a corrupt metadata
//      log forgets (metadata_findings.h).
// A single broker has nothing for steps 1 to 3, but step 4 can still find that it lacks replicas.
//
// surveyPartition() and surveyWithPeers() take only the first two steps, for chosen partitions. The first is for the
// window's comparison of replicas, where one replica alone has nothing to show. The second is for the repair planner,
// which also needs the survey of a replica without peers.

#include "core/diagnosis/replicas/replica_check.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/named_partitions.h"
#include "core/diagnosis/replica_states/put_back_records.h"
#include "core/diagnosis/replicas/absence_findings.h"
#include "core/diagnosis/replicas/cluster_survey.h"
#include "core/diagnosis/replicas/metadata_findings.h"
#include "core/diagnosis/replicas/missing_log_dirs.h"
#include "core/diagnosis/replicas/overlapping_replica.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/replicas/unknown_assignment.h"
#include "core/records/statistics/group_table.h"

namespace core {

namespace {

/// How much of a partition of __consumer_offsets is read only to name its groups in a finding.
constexpr std::uint64_t kMostGroupBytes = std::uint64_t{64} << 20;

/// Tells whether a replica lacks offsets, has diverged, has the ID of another topic of this name, has overlapping
/// or put-back segments, or still holds keys whose tombstones it has missed.
bool hasReplicaThatDiffers(const SurveyedPartition& surveyed)
{
    for (std::size_t i = 0; i < surveyed.partition.replicas.size(); ++i) {
        if (!putBackOffsetsOf(surveyed.partition, i).empty()) {
            return true;
        }
    }

    const auto differs = [](const ReplicaNeeds& needs) {
        return needs.lacksAny() || needs.divergedAt || needs.otherTopic || needs.mustReplaceOverlappingLog;
    };
    return std::ranges::any_of(surveyed.comparison.needs, differs) ||
           std::ranges::any_of(surveyed.partition.replicas, &ReplicaState::holdsKeysOthersDeleted);
}

/// Returns the offsets that no replica has intact, but that a repair can correct in one of them.
OffsetSet correctableLostOffsets(const SurveyedPartition& surveyed)
{
    OffsetSet correctable;
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        const ReplicaNeeds& needs = surveyed.comparison.needs[i];
        // The batches of an earlier topic with this name are other records, so correcting them brings nothing back.
        if (!needs.lost.empty() && !needs.otherTopic) {
            correctable = correctable | commonOffsets(OffsetSet(needs.lost), correctableOffsetsOf(surveyed.files[i]));
        }
    }
    return correctable;
}

/// Returns the transaction markers in the offsets that no replica has. A repair can write such a marker again, so the
/// findings do not count its offset as lost for good. Each replica that lacks offsets is searched, because each may
/// show other transactions.
///
/// Where the offset of a marker is unknown, a search picks a free one in the hole. If one replica picked 104 and
/// another 107 for the same marker, two offsets would seem to come back. So picked offsets are taken only from the
/// first replica that is searched. If that search fails there are none, which is cautious and at worst overstates the
/// loss. A marker with an exact offset may be returned twice, which is harmless, since only the set of the offsets is
/// used.
std::vector<LostMarker> markersInLostOffsets(const SurveyedPartition& surveyed, const RunContext& context)
{
    std::vector<LostMarker> found;
    bool isFirstReplica = true;
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        const std::vector<OffsetSpan>& lost = surveyed.comparison.needs[i].lost;
        // A replica that shows no transaction has none whose marker could be missing.
        if (lost.empty() || !surveyed.partition.replicas[i].transactional) {
            continue;
        }

        // The search is asked what it would find if a repair gave up these offsets. Its witnesses are all replicas with
        // a segment, in which it can look up how a transaction ended.
        MarkerSearch search{.witnesses = witnessesOf(surveyed)};
        for (const OffsetSpan& span : lost) {
            search.givenUp.push_back({span.from, span.to});
        }

        // If the search fails, the offsets are simply reported as lost.
        if (const auto markers = findLostMarkers(surveyed.files[i].files, search, context)) {
            const auto counts = [isFirstReplica](const LostMarker& each) { return isFirstReplica || each.exactOffset; };
            std::ranges::copy_if(markers.value(), std::back_inserter(found), counts);
        }
        isFirstReplica = false;
    }
    return found;
}

/// Returns the escaped IDs of the groups in a partition of __consumer_offsets that has holes. The finding about an
/// incomplete replica names them as those that may have lost commits. A hole does not show whose commits it held, so
/// these are all groups that the reference replica still has.
/// Without a hole, as when a replica has only lost its end, the partition is not read again and the list is empty. That
/// only costs the names: a finding then speaks of committed offsets in general.
std::vector<std::string> groupsAffectedByHoles(const SurveyedPartition& surveyed, const ListedCluster& cluster,
                                               const RunContext& context)
{
    const bool holdsGroups = surveyed.partition.name.starts_with(kOffsetsTopic);
    const bool wasCompared = !surveyed.comparison.needs.empty(); // not if no replica of the topic could be read
    const auto hasHoles = [](const ReplicaState& each) { return !each.holes.empty(); };
    if (!holdsGroups || !wasCompared || std::ranges::none_of(surveyed.partition.replicas, hasHoles)) {
        return {};
    }

    const PartitionDir& reference = surveyed.files[surveyed.comparison.reference].files;
    // LocalReplicas is the index of a log dir's partitions that readGroups() takes. Only the group IDs are used here.
    const LocalReplicas replicas({reference.directory}, cluster.metadata);
    std::vector<std::string> groups;
    for (const Group& group : readGroups(reference, replicas, {.maxBytes = kMostGroupBytes}, context).groups) {
        if (!group.removed) {
            groups.push_back(escapeName(group.id));
        }
    }
    return groups;
}

/// A startup preallocates the index of each active segment, and only an append changes the .log file after that. So an
/// index that is clearly the newer file shows that the replica has got no record since its broker started.
bool hasGotNoRecordSinceStartup(const PartitionDir& replica)
{
    constexpr std::int64_t kToleranceMs = 2'000;
    if (replica.segments.empty() || !replica.segments.back().index) {
        return false;
    }
    const Segment& active = replica.segments.back();
    return active.index->mtimeMs - kToleranceMs > active.log.mtimeMs;
}

/// Checks the brokers of the case that have one cluster ID.
class ClusterReplicasCheck {
public:
    ClusterReplicasCheck(const Case& openedCase, std::vector<const Broker*> brokers, const ReplicaCheckOptions& options,
                         const RunContext& context, const RootSink& sink)
        : case_(openedCase)
        , options_(options)
        , context_(context)
        , sink_(sink)
        , cluster_(listCluster(openedCase, std::move(brokers), context))
    {
    }

    /// Returns the cluster's part of the result of checkReplicas().
    std::vector<SurveyedPartition> run()
    {
        std::vector<SurveyedPartition> troubled = comparePartitions();
        if (context_.stopRequested()) { // the replicas that were not compared yet would get the wrong findings
            return troubled;
        }

        reportUnseenBrokers(case_, cluster_, sink_);
        reportAbsences(case_, cluster_, reportedReplicas_, sink_);
        askForUnknownAssignments(case_, cluster_, reportedReplicas_, sink_);

        // A corrupt metadata log forgets topics only if no voter has the corrupt batches intact, which its comparison
        // shows. The log is not in `troubled` if no copy lacks offsets, and then nothing is reported. Nor is it there
        // if there is only one copy, a case that reportLostTopics() recognises by itself.
        const auto metadataLog = std::ranges::find_if(
            troubled, [](const SurveyedPartition& each) { return each.partition.isMetadataLog(); });
        reportLostTopics(case_, cluster_, metadataLog == troubled.end() ? nullptr : &*metadataLog, context_, sink_);
        return troubled;
    }

private:
    /// Steps 1 to 3. Returns the partitions whose replicas differ, and also the healthy ones in `options_.kept`.
    std::vector<SurveyedPartition> comparePartitions()
    {
        ClusterSurvey clusterSurvey(case_, cluster_, context_, sink_);
        std::vector<SurveyedPartition> troubled;
        for (const auto& [dir, locations] : locateReplicas(case_, cluster_)) {
            if (context_.stopRequested()) {
                break;
            }
            if ((options_.readsOnlyMetadataLog && dir != kClusterMetadataDir) ||
                !isReadForPartitions(dir, options_.named)) {
                continue;
            }
            SurveyedPartition surveyed = clusterSurvey.survey(dir, locations, options_.earlier);
            reportDifferences(surveyed);
            if (hasReplicaThatDiffers(surveyed) || options_.kept.contains(dir) || options_.readsOnlyMetadataLog) {
                troubled.push_back(std::move(surveyed));
            }
        }
        return troubled;
    }

    void reportDifferences(const SurveyedPartition& surveyed)
    {
        ReplicaDetails details{.path = [&](std::size_t replica) { return escapeName(surveyed.files[replica].shown); }};
        details.markers = markersInLostOffsets(surveyed, context_);
        details.correctable = correctableLostOffsets(surveyed);
        details.groups = groupsAffectedByHoles(surveyed, cluster_, context_);
        details.showsKeys = options_.showsKeys;
        for (std::size_t replica = 0; replica < surveyed.files.size(); ++replica) {
            if (surveyed.files[replica].hasSpoiledBatches) {
                details.withSpoiledBatches.insert(replica);
            }
        }
        details.countRecords = [&surveyed](std::size_t replica, OffsetSpan offsets) {
            return countRecordsIn(surveyed.files[replica], offsets);
        };
        details.isIdleSinceStartup = [&surveyed](std::size_t replica) {
            return hasGotNoRecordSinceStartup(surveyed.files[replica].files);
        };
        details.overlapHasOwnRecords = [&](std::size_t replica) {
            return !hasLosslessReplacement(surveyed, replica, context_);
        };

        reportReplicas(surveyed.partition, surveyed.comparison, details, [&](std::size_t replica, Finding finding) {
            const std::size_t logDir = surveyed.partition.replicas[replica].logDir;
            reportedReplicas_.insert({logDir, surveyed.partition.name});
            sink_(logDir, std::move(finding));
        });
    }

    const Case& case_;
    const ReplicaCheckOptions& options_;
    const RunContext& context_;
    const RootSink& sink_;
    const ListedCluster cluster_;
    std::set<ReplicaKey> reportedReplicas_; // those that have a finding from reportReplicas()
};

/// The log dirs that a broker has left behind, to begin anew with another one, are no part of its cluster.
bool isLeftBehindByItsBroker(const Broker& broker)
{
    return broker.successor.has_value();
}

/// A cluster of which no broker is in view is only context, and is skipped. A single broker has no replicas to compare,
/// so it is checked only for absent ones. That takes a log dir that the user asked about as a whole: someone who names
/// only orders-0 is not told that payments-3 is absent.
bool isClusterWorthChecking(const Case& openedCase, const std::vector<const Broker*>& brokers)
{
    if (std::ranges::none_of(brokers, &Broker::inView)) {
        return false;
    }
    // onlyDirs() lists the partitions in view, and has no value if all are.
    const auto hasAllPartitionsInView = [&](std::size_t logDir) { return !openedCase.logDirs()[logDir].onlyDirs(); };
    return brokers.size() > 1 || std::ranges::any_of(brokers.front()->logDirs, hasAllPartitionsInView);
}

/// Lists the broker of this log dir, and the others of its cluster.
ListedCluster listClusterOfLogDir(const Case& openedCase, std::size_t logDir, const RunContext& context)
{
    const Broker& own = openedCase.brokerOf(logDir);
    std::vector<const Broker*> brokers;
    for (const Broker& broker : openedCase.brokers()) {
        const bool areBothCurrent = !isLeftBehindByItsBroker(broker) && !isLeftBehindByItsBroker(own);
        const bool isPeer = areBothCurrent && broker.clusterId == own.clusterId;
        if (&broker == &own || isPeer) {
            brokers.push_back(&broker);
        }
    }
    return listCluster(openedCase, std::move(brokers), context);
}

/// Surveys partitions in the cluster of one log dir, which is listed only once. It reports nothing.
class SilentSurvey {
public:
    SilentSurvey(const Case& openedCase, std::size_t logDir, const RunContext& context)
        : logDir_(logDir)
        , cluster_(listClusterOfLogDir(openedCase, logDir, context))
        , located_(locateReplicas(openedCase, cluster_))
        // NOLINTNEXTLINE(clang-analyzer-optin.cplusplus.UninitializedObject): references, which the constructor binds.
        , survey_(openedCase, cluster_, context, ignoreFindings_)
    {
    }

    /// locateReplicas() leaves out a partition that has only one replica in the case.
    bool hasPeers(const std::string& dir) const { return located_.contains(dir); }

    SurveyedPartition survey(const std::string& dir, const EarlierReading* earlier)
    {
        if (hasPeers(dir)) {
            return survey_.survey(dir, located_.at(dir), earlier);
        }
        if (cluster_.listings.at(logDir_).has(dir)) {
            return survey_.survey(dir, {{.logDir = logDir_}}, earlier);
        }
        return {};
    }

private:
    const std::size_t logDir_;
    const ListedCluster cluster_;
    const LocationsByPartition located_;
    const RootSink ignoreFindings_ = [](std::size_t, const Finding&) {};
    ClusterSurvey survey_;
};

} // namespace

std::vector<SurveyedPartition> checkReplicas(const Case& openedCase, const ReplicaCheckOptions& options,
                                             const RunContext& context, const RootSink& sink)
{
    // Brokers whose cluster ID is unknown share the empty one, and so are compared with each other.
    std::map<std::string, std::vector<const Broker*>> brokersByClusterId;
    for (const Broker& broker : openedCase.brokers()) {
        if (!isLeftBehindByItsBroker(broker)) {
            brokersByClusterId[broker.clusterId].push_back(&broker);
        }
    }

    const RunContext quiet = context.withoutProgress();
    std::vector<SurveyedPartition> troubled;
    for (auto& [clusterId, brokers] : brokersByClusterId) {
        if (isClusterWorthChecking(openedCase, brokers)) {
            std::vector<SurveyedPartition> ofCluster =
                ClusterReplicasCheck(openedCase, std::move(brokers), options, quiet, sink).run();
            std::ranges::move(ofCluster, std::back_inserter(troubled));
        }
    }
    return troubled;
}

SurveyedPartition surveyPartition(const Case& openedCase, const std::string& dir, const RunContext& context)
{
    // Without an argument, indexOf() returns the first log dir in view.
    SilentSurvey survey(openedCase, openedCase.indexOf(), context);
    return survey.hasPeers(dir) ? survey.survey(dir, /*earlier=*/nullptr) : SurveyedPartition();
}

std::vector<SurveyedPartition> surveyWithPeers(const Case& openedCase, const std::vector<ReplicaKey>& replicas,
                                               const RunContext& context, const EarlierReading* earlier)
{
    std::map<std::size_t, SilentSurvey> surveyByLogDir;
    std::set<ReplicaKey> covered; // one survey serves all replicas of its partition
    std::vector<SurveyedPartition> surveys;
    for (const auto& [logDir, dir] : replicas) {
        if (covered.contains({logDir, dir})) {
            continue;
        }
        SilentSurvey& ofLogDir = surveyByLogDir.try_emplace(logDir, openedCase, logDir, context).first->second;
        surveys.push_back(ofLogDir.survey(dir, earlier));
        for (const ReplicaState& peer : surveys.back().partition.replicas) {
            covered.insert({peer.logDir, dir});
        }
    }
    return surveys;
}

} // namespace core
