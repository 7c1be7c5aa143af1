// ClusterSurvey::survey() takes a partition through these steps:
//   1. List the files of each replica, and leave out scrubbed copies. A leftover or renamed file hides no records
//      (comparable_log.h).
//   2. Read every batch of each replica (replica_survey.h). A repair is tried in memory and checked again after each
//      round, so segments that have not changed since an earlier survey are not read again.
//   3. Add the holes that a replica's own batches do not show: a missing beginning, and missing uploads.
//   4. Compare the replicas by offsets, leader epochs and contents (replica_contents.h).
//   5. Set aside the holes that have an explanation, such as an earlier repair (replica_accounts.h).
//
// A digest is a hash over the batches in the offsets that all replicas have (SurveyOptions::digested). A location is
// `absent` if its broker should have the partition dir and has not. Such a replica takes part with an empty log.
//
// `earlier` is set for the check after such a round. It has the surveys from before the round, the segments that the
// round has `changed`, and `onlyCopied` if the round did nothing but copy batches from one replica to another. Using it
// only saves time: whenever a function below declines to, the replica is read in full.

#include "core/diagnosis/replicas/cluster_survey.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "core/base/escape.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/put_back_segments.h"
#include "core/diagnosis/replica_states/early_deletion.h"
#include "core/diagnosis/replica_survey/comparable_log.h"
#include "core/diagnosis/replicas/copied_replica.h"
#include "core/diagnosis/replicas/replica_accounts.h"
#include "core/diagnosis/replicas/replica_contents.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/uncommitted_end.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/segment/scrubbed.h"

namespace core {

namespace {

/// Tells whether the replicas differ only in which batches they have: none was cleaned, and none contradicts another.
/// Where two replicas have different batches, the vote calls them foreign if it can decide, and disputed if it cannot.
bool differOnlyInExtent(const SurveyedPartition& surveyed)
{
    const auto isCleaned = [](const ReplicaState& each) { return each.facts.wasCleaned(); };
    const auto isContradicted = [](const ReplicaFiles& each) {
        return !each.foreign.empty() || !each.disputed.empty();
    };
    return std::ranges::none_of(surveyed.partition.replicas, isCleaned) &&
           std::ranges::none_of(surveyed.files, isContradicted);
}

/// Returns the earlier survey that the replica was part of, if what it read can be used again. A compacted log is read
/// anew, because only its batches show how far the cleaner has come, and runs do not keep that. Where replicas
/// contradict each other, the result for one of them also depends on the contents of the others.
const SurveyedPartition* reusableSurveyOf(const ReplicaKey& replica, const SurveyOptions& options,
                                          const EarlierReading* earlier)
{
    if (earlier == nullptr || options.facts.compacted) {
        return nullptr;
    }
    const SurveyedPartition* const before = earlier->surveys.find(replica);
    return before != nullptr && differOnlyInExtent(*before) ? before : nullptr;
}

/// Saves reading all replicas again after a restore. Say that broker 1 had offsets 0 to 499 and broker 2 had 0 to 999,
/// so the digests cover 0 to 499. After 500 to 999 are copied to broker 1, the digests would have to cover 0 to 999,
/// and be computed anew from all segments. But the new batches are copies of broker 2's, so comparing them can show
/// nothing. The span 0 to 499 is therefore kept, and with it the earlier digests.
void keepEarlierDigestedOffsets(SurveyOptions& options, const ReplicaKey& replica, const EarlierReading* earlier)
{
    if (earlier == nullptr || !earlier->onlyCopied) {
        return;
    }
    if (const SurveyedPartition* const before = reusableSurveyOf(replica, options, earlier)) {
        options.digested = before->digested;
    }
}

/// Returns the earlier survey of one replica, if it still holds for the segments that have not changed.
std::optional<EarlierSurvey> earlierSurveyOf(std::size_t logDir, const std::string& dir, const SurveyOptions& options,
                                             const EarlierReading* earlier)
{
    const ReplicaKey replica{logDir, dir};
    const SurveyedPartition* const before = reusableSurveyOf(replica, options, earlier);
    if (before == nullptr) {
        return std::nullopt;
    }

    // The replica is read again in two cases. A running broker may have changed files that `earlier->changed` does not
    // list. And digests over another span of offsets cannot be compared with those of the other replicas, which does
    // not matter if there is no other.
    // `state` is always found, because `before` was looked up by this replica.
    const std::vector<ReplicaState>& states = before->partition.replicas;
    const auto state = std::ranges::find(states, logDir, &ReplicaState::logDir);
    const bool needsNewDigests = before->digested != options.digested && states.size() > 1;
    if (state->running || needsNewDigests) {
        return std::nullopt;
    }

    const auto index = static_cast<std::size_t>(std::distance(states.begin(), state));
    EarlierSurvey reusable{.files = before->files[index], .state = *state};
    if (earlier->changed.contains(replica)) {
        reusable.changed = earlier->changed.at(replica);
    }
    return reusable;
}

/// Tells whether one replica has a segment that begins before the first one of another.
bool startAtDifferentOffsets(const std::vector<ReplicaState>& replicas)
{
    std::set<Offset> firstBases;
    for (const ReplicaState& replica : replicas) {
        if (!replica.segments.empty()) {
            firstBases.insert(replica.segments.front());
        }
    }
    return firstBases.size() > 1;
}

/// Returns the indexes of the replicas in the order that they get in the survey. Among equally good sources, a restore
/// takes the first. In a compacted log a missing segment leaves no hole, so there the largest replica comes first.
std::vector<std::size_t> orderOfPreferenceAsSource(const std::vector<ReplicaFiles>& replicas, bool isCompacted)
{
    std::vector<std::size_t> order(replicas.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    if (isCompacted) {
        std::ranges::stable_sort(order, std::greater(), [&](std::size_t i) { return replicas[i].files.logBytes(); });
    }
    return order;
}

} // namespace

/// The uploads to tiered storage belong to the whole cluster, so any broker serves to look them up.
ClusterSurvey::ClusterSurvey(const Case& openedCase, const ListedCluster& cluster, const RunContext& context,
                             const RootSink& sink)
    : case_(openedCase)
    , cluster_(cluster)
    , context_(context)
    , sink_(sink)
    , uploads_(uploadsIn(openedCase, *cluster.brokers.front()))
{
}

SurveyedPartition ClusterSurvey::survey(const std::string& dir, const std::vector<ReplicaLocation>& locations,
                                        const EarlierReading* earlier)
{
    const ClusterState* const metadata = cluster_.metadata.get();
    const std::string topic = parsePartitionDirName(dir).value_or(PartitionDirName()).topic;
    // A topic's own settings are the same on every broker. For the defaults, the brokers are assumed to be configured
    // alike, so the first one speaks for all.
    const Settings settings = settingsOfTopic(cluster_.brokers.front()->settings, metadata, topic);
    SurveyedPartition surveyed{.partition = {.name = dir,
                                             .assignment = assignmentIn(case_, metadata, dir, settings),
                                             .rules = cluster_.electionRules}};

    OpenedReplicas opened = openReplicas(dir, locations);
    leaveOutScrubbed(opened);
    for (std::size_t i = 0; i < opened.files.size(); ++i) {
        const bool wasRunning = case_.brokerOf(opened.locations[i].logDir).wasRunning();
        PartitionDir& files = opened.files[i].files;
        files = comparableLogOf(withRotatedSegmentsRejoined(std::move(files), settings), settings, wasRunning);
    }

    // The assignment comes from the metadata or from --describe, which also list the topic's own settings. Only then
    // does the lack of remote.storage.enable show that the topic is not tiered.
    const bool isTopicKnown = surveyed.partition.assignment.has_value();
    SurveyOptions options = surveyOptionsFor(opened.files, settings, tieringOf(settings, isTopicKnown));
    // Any replica serves to find the partition's earlier survey, which has one span of offsets for all of them.
    keepEarlierDigestedOffsets(options, {locations.front().logDir, dir}, earlier);
    surveyed.digested = options.digested;
    readReplicas(surveyed, std::move(opened), options, earlier);

    judgeBeginnings(surveyed, topic);
    addMissingUploads(surveyed, *uploads_, settings, context_);
    compareAndReportConflicts(surveyed, options);
    explainHoles(surveyed, case_, *uploads_, settings, context_);
    return surveyed;
}

/// Within one input, the path from there is enough to tell the replicas apart.
std::string ClusterSurvey::shownPathOf(std::size_t logDir, const std::string& dir) const
{
    const CaseLogDir& parent = case_.logDirs()[logDir];
    return case_.inputs().size() > 1 ? parent.directory->displayPath(dir) : joinPath(parent.path, dir);
}

/// Leaves out the replicas that cannot be listed. The checks of their own log dirs report the errors.
ClusterSurvey::OpenedReplicas ClusterSurvey::openReplicas(const std::string& dir,
                                                          const std::vector<ReplicaLocation>& locations) const
{
    OpenedReplicas opened;
    for (const ReplicaLocation& location : locations) {
        const std::shared_ptr<const Directory>& directory = case_.logDirs()[location.logDir].directory;
        const std::shared_ptr<const RootState>& root = cluster_.listings.at(location.logDir).root;
        if (root == nullptr) {
            continue;
        }

        Result<PartitionDir> files = location.absent ? Result<PartitionDir>(absentPartition(directory, dir, root))
                                                     : glancePartition(directory, dir, root);
        if (files) {
            opened.files.push_back({.files = std::move(files).value(), .shown = shownPathOf(location.logDir, dir)});
            opened.locations.push_back(location);
        }
    }
    return opened;
}

/// Beside real data, a copy from `seglens scrub` is no replica, because its records are filler that no restore may
/// copy. It is reported once for each log dir.
void ClusterSurvey::leaveOutScrubbed(OpenedReplicas& opened)
{
    std::vector<const PartitionDir*> copies;
    copies.reserve(opened.files.size());
    for (const ReplicaFiles& replica : opened.files) {
        copies.push_back(&replica.files);
    }
    const std::vector<bool> isFiller = fillerAmong(copies);

    // Erasing from the back keeps the remaining indexes valid.
    for (std::ptrdiff_t i = std::ssize(opened.files) - 1; i >= 0; --i) {
        const auto index = static_cast<std::size_t>(i);
        if (!isFiller[index]) {
            continue;
        }

        const std::size_t logDir = opened.locations[index].logDir;
        if (!logDirsReportedAsScrubbed_.contains(logDir)) {
            logDirsReportedAsScrubbed_.insert(logDir);
            FindingDraft draft = draftOfLogDir("replica-not-checked", Severity::Info, /*dir=*/{}, /*file=*/{});
            draft.variant("scrubbed").fact("copy", escapeName(opened.files[index].shown));
            sink_(logDir, std::move(draft).finish());
        }
        opened.files.erase(opened.files.begin() + i);
        opened.locations.erase(opened.locations.begin() + i);
    }
}

/// Adds each replica that can be read to `surveyed`.
void ClusterSurvey::readReplicas(SurveyedPartition& surveyed, OpenedReplicas opened, const SurveyOptions& options,
                                 const EarlierReading* earlier)
{
    PartitionReplicas& partition = surveyed.partition;
    for (const std::size_t i : orderOfPreferenceAsSource(opened.files, options.facts.compacted)) {
        ReplicaFiles& replica = opened.files[i];
        const std::size_t logDir = opened.locations[i].logDir;

        std::optional<ReplicaState> state;
        if (opened.locations[i].absent) {
            state = absentReplica(replica.files, partition.assignment);
        } else {
            const std::optional<EarlierSurvey> before = earlierSurveyOf(logDir, partition.name, options, earlier);
            replica.openGaps = openGapsIn(case_, logDir, replica.files);
            state = surveyReplica(replica, options, context_, before ? &*before : nullptr);
        }
        if (!state) {
            continue;
        }

        state->logDir = logDir;
        state->cleanShutdown = cleanShutdownOf(logDir);
        state->uncommitted =
            uncommittedEndOf(*state, replica.files, case_.brokerOf(logDir), /*getsCompared=*/opened.files.size() > 1);
        state->possibleEarlierStart = possibleEarlierStartOf(*state, replica.files, options.facts.tiered);
        if (const Broker& broker = case_.brokerOf(logDir); broker.source == BrokerSource::LiveCopy) {
            leaveOutEffectsOfCopy(*state, replica.files, CopyWindow(replica.files, broker));
        }
        partition.replicas.push_back(std::move(*state));
        surveyed.files.push_back(std::move(replica));
    }
}

/// Makes a hole of the records that a replica lacks before its first segment, unless they were due for deletion.
void ClusterSurvey::judgeBeginnings(SurveyedPartition& surveyed, const std::string& topic) const
{
    PartitionReplicas& partition = surveyed.partition;
    std::vector<std::optional<Offset>> putBackBelow(partition.replicas.size());
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        putBackBelow[i] = putBackSignsOf(surveyed.files[i].files, case_, partition.replicas[i].logDir).end;
    }
    // Replicas that have adopted a later log start offset keep their segments until their next retention check.
    const bool mayHavePutBack = std::ranges::any_of(putBackBelow, [](const auto& each) { return each.has_value(); });
    if (!startAtDifferentOffsets(partition.replicas) && !mayHavePutBack) {
        return;
    }

    const bool isTopicKnown = partition.assignment.has_value();
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        // Each broker deletes by its own defaults. Its copy of the metadata only serves to compare the clocks.
        const Broker& broker = case_.brokerOf(partition.replicas[i].logDir);
        const Settings settings = settingsOfTopic(broker.settings, cluster_.metadata.get(), topic, broker.nodeId);
        const std::optional<TimestampMs> metadataTime = broker.cluster ? broker.cluster->lastTime : std::nullopt;
        std::optional<RetentionFacts>& facts = partition.replicas[i].retention;
        facts = retentionFactsOf(surveyed.files[i].files, settings, isTopicKnown, metadataTime);
        if (facts && partition.replicas[i].logDir != ReplicaState::kCopy) {
            findPurges(*facts, surveyed.files[i].files, case_, partition.replicas[i].logDir, cluster_.metadata.get());
        }
    }

    // A purge that only one broker's server log shows is held against the records of all replicas.
    std::optional<TimestampMs> dueOnAnyBroker;
    for (const ReplicaState& replica : partition.replicas) {
        if (replica.retention) {
            dueOnAnyBroker = std::max(dueOnAnyBroker, replica.retention->dueOnAnyBroker);
        }
    }

    // Retention has deleted nothing since the brokers last ran, however long ago the files were copied.
    const TimestampMs now = case_.given().now.value_or(lastRetentionTimeOf(partition));
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        if (std::optional<RetentionFacts>& facts = partition.replicas[i].retention) {
            facts->putBackBelow = putBackBelow[i];
            facts->dueOnAnyBroker = dueOnAnyBroker;
            findFirstKeptRecord(*facts, surveyed.files[i].files, now, context_);
        }
    }
    findEarlyDeletions(partition, now);
}

/// The other findings about replicas are made later, from `surveyed.comparison`. A conflict of records that no majority
/// decides leaves no trace there, so it must be reported here.
void ClusterSurvey::compareAndReportConflicts(SurveyedPartition& surveyed, const SurveyOptions& options) const
{
    for (const ContentConflict& conflict : compareContents(surveyed, options, context_)) {
        FindingDraft draft = draftOfLogDir("replica-diverged", Severity::Wrong, surveyed.partition.name, /*file=*/{});
        draft.fact("other", escapeName(surveyed.files[conflict.other].shown)).fact("offset", conflict.offset);

        const ReplicaState& state = surveyed.partition.replicas[conflict.replica];
        const Text path = sentence("%1", {arg::name(escapeName(surveyed.files[conflict.replica].shown))});
        draft.phrase("broker", state.node ? nodesPhrase({*state.node}) : path);
        sink_(state.logDir, std::move(draft).finish());
    }
}

/// Returns the broker epoch of the broker's clean shutdown, or nothing if it did not stop cleanly. The result is
/// cached, because it takes the root files of all the broker's log dirs and is asked for every partition.
std::optional<std::int64_t> ClusterSurvey::cleanShutdownOf(std::size_t logDir)
{
    if (!cleanShutdownByLogDir_.contains(logDir)) {
        const RootState& root = *cluster_.listings.at(logDir).root;
        cleanShutdownByLogDir_[logDir] = brokerStateOf(case_, logDir, root).cleanShutdown;
    }
    return cleanShutdownByLogDir_.at(logDir);
}

} // namespace core
