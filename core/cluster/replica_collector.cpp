// The merge compares replicas by their offsets and leader epochs, so each host must say which offsets it really has.
//
//   1. Every replica gets a quick state (glanceReplica), which takes all its batches for intact.
//   2. A replica that may lack batches is surveyed: its batches are read again to find the exact holes. That costs a
//      second pass, so it takes a reason: a finding, an earlier repair that gave up offsets, or a gap that one host
//      cannot tell from retention or compaction.
//   3. The check has no events for what is not there, so finish() adds absent replicas, new disks and empty folders.

#include "core/cluster/replica_collector.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/base/stray_text.h"
#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/change/executor.h"
#include "core/cluster/result_startup.h"
#include "core/diagnosis/affected/known_groups.h"
#include "core/diagnosis/log/renamed_logs.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/put_back_segments.h"
#include "core/diagnosis/replica_survey/replica_glance.h"
#include "core/diagnosis/replicas/copied_replica.h"
#include "core/diagnosis/replicas/election_evidence.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/uncommitted_end.h"
#include "core/diagnosis/topics/group_findings.h"
#include "core/io/path.h"
#include "core/storage/damage/rotated_segments.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

bool mayShowLostBatches(const Finding& finding)
{
    constexpr Traits kOfBatches = Trait::CorruptLog | Trait::CorruptHeader | Trait::LeaderEpochs | Trait::OffsetGap |
                                  Trait::MissingRecords | Trait::BeyondLogEnd | Trait::DanglingEntry;
    // The time index of a closed segment ends with the segment's newest record. If the .log file has lost its end, a
    // compacted log shows that nowhere else, because gaps are normal there. An index that is missing or only
    // preallocated says nothing. Compaction is not tested, because a needless survey only costs time.
    const bool cutOff = finding.has(Trait::TimeIndex) && !finding.has(Trait::Preallocated | Trait::MissingIndex);
    return finding.has(kOfBatches) || cutOff || finding.severity == Severity::Loss;
}

/// Whether offsets are missing between two segments above the cleaner checkpoint. The host's own check takes any gap in
/// a compacted log for the cleaner's work, since a follower copies the gaps of its leader. The merge knows how far any
/// replica was cleaned, and can judge better.
bool hasGapAboveCleaned(PartitionDir partition)
{
    // glanceLogEnd() only reads the end of a log. So the segments are dropped from the local list one by one, and each
    // time the rest must end where the dropped segment began.
    const Offset cleanerPoint = partition.cleanerPoint.value_or(Offset{});
    while (partition.segments.size() > 1 && partition.segments.back().base > cleanerPoint) {
        const Offset nextBase = partition.segments.back().base;
        partition.segments.pop_back();
        if (glanceLogEnd(partition).value_or(nextBase) < nextBase) {
            return true;
        }
    }
    return false;
}

/// Looks for what passes for retention or compaction on one host, but can be a lost segment beside another replica.
bool mayLackSegments(const PartitionDir& partition, const ReplicaState& state, const Settings& settings)
{
    // Retention moves the start of the first leader epoch along with the log start. Say that the first segment is 500
    // (`state.start`) and the first epoch begins at 100. That hints at a lost segment, unless the checkpointed log
    // start offset is 500 or more, so that the records below were deleted on purpose.
    const bool epochsBeginEarlier =
        !state.epochs.empty() && !state.segments.empty() && state.epochs.front().startOffset < state.segments.front();
    if (epochsBeginEarlier && partition.logStartCheckpoint < state.start) { // also true without a checkpoint
        return true;
    }
    // Only a compacted log needs this search, since elsewhere a gap between segments is a finding already. The files of
    // a running broker can change while they are read, so a gap among them would prove nothing.
    return !state.running && cleanupPolicyOf(partition, settings).everCompacted && hasGapAboveCleaned(partition);
}

/// Returns the offsets of the transaction markers in what the replica lacks, as far as its other files prove them. A
/// repair can write those again, so the merge does not count them as lost records.
std::vector<Offset> findProvenMarkers(const PartitionDir& partition, const ReplicaState& state,
                                      const RunContext& context)
{
    // The search is meant for a repair, so it calls the offsets to look in `givenUp`. Here they are all that the
    // replica lacks, whether or not anyone has given them up.
    MarkerSearch search;
    for (const SurveyedHole& hole : state.holes) {
        search.givenUp.push_back({hole.offsets.from, hole.offsets.to});
    }
    if (state.lostItsEnd()) {
        search.givenUp.push_back({state.end, state.formerEnd});
    }
    if (search.givenUp.empty()) {
        return {};
    }

    const auto lostMarkers = findLostMarkers(partition, search, context);
    if (!lostMarkers) {
        return {};
    }
    std::vector<Offset> offsets;
    for (const LostMarker& lost : lostMarkers.value()) {
        if (lost.marker && offsets.size() < kMaxListedHoles) {
            offsets.push_back(lost.marker->offset);
        }
    }
    return offsets;
}

/// Replaces the quick state of the replica by what its batches show. `givenUp` is what earlier repairs gave up.
void surveyAgain(ResultReplica& replica, const PartitionChecked& checked, const OffsetSet& givenUp,
                 std::vector<OpenGap> openGaps, const RunContext& context)
{
    std::array onlyReplica{ReplicaFiles{.files = checked.files, .openGaps = std::move(openGaps)}};
    // Without the topic's metadata, tiering stays unknown, and offsets before the first segment may be remote ones.
    const Tri tiered = tieringOf(checked.settings, /*topicKnown=*/replica.assignment.has_value());
    const SurveyOptions options = surveyOptionsFor(onlyReplica, checked.settings, tiered);
    ReplicaFiles& files = onlyReplica.front();

    const std::optional<ReplicaState> surveyed = surveyReplica(files, options, context);
    // A shortened list of holes would make the replica seem to have records that it lacks, so a replica with too many
    // is not compared at all. The lists of markers and given-up gaps are simply cut at the same limit. The merge can
    // then overstate a loss. The repair plans from the files, so it gives up only what is really lost.
    // Nor is a replica compared whose renamed or rotated .log file has the records that it seems to lack.
    const bool hasRenamedLog = !renamedLogsOf(checked.files, options.facts.compacted).empty() ||
                               !rotatedCopiesOf(checked.files, options.facts.compacted).restorable.empty();
    replica.usable = surveyed && surveyed->holes.size() <= kMaxListedHoles && !hasRenamedLog;
    replica.state = surveyed.value_or(replica.state);

    // In a compacted log, one host may take a given-up gap for a hole and another for the cleaner's work. The second
    // would then seem to have the records, and the merge would ask to restore the first from it. So the gap is listed
    // by itself, and alignGivenUpGap() makes the replicas agree. A gap in which this replica has a batch is left out,
    // since the replica does not lack all of it.
    for (const OffsetSpan& gap : givenUp.spans()) {
        if (options.facts.compacted && replica.givenUp.size() < kMaxListedHoles && !hasBatchIn(files, gap)) {
            replica.givenUp.push_back({.offsets = gap});
        }
    }
    if (replica.usable && replica.state.transactional) {
        replica.provenMarkers = findProvenMarkers(checked.files, replica.state, context);
    }
}

/// Only the merge can tell whether the records before the first segment were due, by what the other replicas still have
/// (early_deletion.h). This notes what it needs.
void addFactsOfBeginning(ResultReplica& replica, const PartitionChecked& checked, const Case& checkedCase,
                         const RunContext& context)
{
    ReplicaState& state = replica.state;
    const bool isTopicKnown = replica.assignment.has_value();
    state.possibleEarlierStart =
        possibleEarlierStartOf(state, checked.files, tieringOf(checked.settings, isTopicKnown));

    const ClusterState* const cluster = checkedCase.brokerOf(checked.logDir).cluster.get();
    const std::optional<TimestampMs> metadataTime = cluster != nullptr ? cluster->lastTime : std::nullopt;
    state.retention = retentionFactsOf(checked.files, checked.settings, isTopicKnown, metadataTime);
    if (!state.retention) {
        return;
    }

    RetentionFacts& facts = *state.retention;
    facts.putBackBelow = putBackSignsOf(checked.files, checkedCase, checked.logDir).end;

    // The merge has no time of its own, so one that the user has given takes the place of the broker's.
    if (checkedCase.given().now) {
        facts.lastRun = checkedCase.given().now;
        facts.startUnchangedSince.reset();
    }
    if (facts.lastRun) {
        findPurges(facts, checked.files, checkedCase, checked.logDir);
        findFirstKeptRecord(facts, checked.files, *facts.lastRun, context);
    }
}

/// Returns CheckedWith::files. The paths are absolute, because the merge's step may run in another directory.
std::string evidenceArguments(const Case& checkedCase)
{
    std::string arguments;
    for (const std::string& path : checkedCase.evidence().paths) {
        if (const std::optional<std::string> real = realPath(path)) {
            arguments += ' ' + shellPath(*real);
        }
    }
    return arguments;
}

/// Returns the settings files that were found in the folders of hosts, as further arguments. A check that names only
/// partitions does not find them, and needs them to tell whether the records before a log's start had expired.
std::string hostSettingsArguments(const Case& checkedCase, const ResultLogDir& logDir)
{
    const auto hasDeletedRecords = [](const ResultReplica& each) {
        return each.state.retention && each.state.start > Offset{0};
    };
    if (std::ranges::none_of(logDir.replicas, hasDeletedRecords)) {
        return {};
    }

    std::string arguments;
    for (const Host& host : checkedCase.evidence().hosts) {
        if (host.nodeId != logDir.info.broker.node) {
            continue;
        }
        // The source is named relative to the folder in which it was found.
        for (const std::string& folder : checkedCase.paths()) {
            const std::optional<std::string> real = realPath(joinPath(folder, host.source));
            if (real && logDir.info.checkedWith.all().find(shellPath(*real)) == std::string::npos) {
                arguments += ' ' + shellPath(*real);
            }
        }
    }
    return arguments;
}

/// The broker's user often has no home, so on its host all steps keep their backups beside the program.
std::string backupArgument(const Case& checkedCase, const std::optional<Origin>& origin)
{
    if (origin) {
        return optionWords("backup", atOrigin(*origin, {}).place.backupFolder);
    }
    const std::string& given = checkedCase.backupRoot();
    return optionWords("backup", given != defaultBackupRoot() && given.starts_with('/') ? given : "");
}

ResultLogDir entryOfEmptyFolder(const Case& checkedCase, const std::string& path)
{
    LogDirInfo info{.path = escapeName(path), .isUnformatted = true, .origin = originOfCheckedPath(checkedCase, path)};
    if (info.origin) {
        info.path = escapeName(realPath(path).value_or(path));
        info.broker.node = info.origin->nodeId;
    }
    return {.info = std::move(info)};
}

HostMetadata hostMetadataOf(const ClusterState& cluster)
{
    // The merge uses the newest copy of the metadata. With an unknown epoch, an incomplete copy loses to any whole one.
    const std::int64_t epoch = cluster.isWhole() ? cluster.lastEpoch : MetadataProgress::kUnknown;
    return {.progress = {.epoch = epoch,
                         .offset = spellsText(cluster.asOf.value) ? MetadataProgress::kUnknown : cluster.asOf.value},
            .rules = std::make_shared<const ElectionRules>(electionRulesOf(cluster)),
            .dynamicQuorum = hasDynamicQuorum(cluster)};
}

/// Whether a commit at this offset could show the merge that records are gone. A running broker's log has grown since
/// it was read. The other replicas of a replicated partition list what they lack themselves.
bool mayShowLostEnd(Offset reached, const ResultReplica* own, const std::optional<Assignment>& assignment)
{
    if (own == nullptr) {
        return reached > Offset{0} && (!assignment || assignment->state.replicas.size() == 1);
    }
    return reached > own->state.end && (!own->state.running || own->state.tail.isCorrupt());
}

} // namespace

bool concernsOtherReplicas(const Finding& finding)
{
    // These problems lose no batch, but their repair depends on the other replicas too: which topic ID is right,
    // whether another replica has the marker, or which of the differing replicas to keep. The merge then has the host
    // fetch the other replicas before it repairs.
    constexpr Traits kShared = Trait::PartitionMetadata | Trait::ForeignTopicId | Trait::LostMarker | Trait::Replicas;
    return isProblem(finding) && (mayShowLostBatches(finding) || finding.has(kShared));
}

void ReplicaCollector::add(const Finding& finding)
{
    if (isProblem(finding) && mayShowLostBatches(finding)) {
        suspectPartitions_[finding.logDir].emplace(finding.partition());
    }
}

void ReplicaCollector::add(const PartitionChecked& checked)
{
    const PartitionDir& partition = checked.files;
    if (!partition.name || partition.name->state != PartitionDirState::Live) {
        return;
    }

    // A replica that is not `usable` is listed, but the merge leaves it out of the comparison.
    ResultReplica replica{.partition =
                              escapeName(partition.name->topic) + "-" + std::to_string(partition.name->partition),
                          .usable = checked.coverage.unreadable.empty(),
                          .state = glanceReplica(partition),
                          .logStart = partition.logStart(),
                          .bytes = partition.logBytes(),
                          .hasCompactionGaps = checked.account.count(OffsetState::Compacted) > 0};
    // An index that points beyond the log helps the merge to tell a log that was cut short from one that only lags. For
    // the quick state, the index is read only after a crash, when unflushed records can be gone. A replica that is
    // surveyed below has its index read in any case.
    replica.state.indexAhead = replica.state.hasCrashed() && isIndexAhead(partition, replica.state.end);
    const ClusterState* const cluster = case_.brokerOf(checked.logDir).cluster.get();
    replica.assignment = assignmentIn(case_, cluster, partition.dir, checked.settings);

    // Offsets that a repair gave up are no problem on this host, but the merge must not expect this replica to
    // supply them to another.
    const OffsetSet givenUp = givenUpIn(case_, checked.logDir, partition.dir).offsets;
    std::vector<OpenGap> openGaps = openGapsIn(case_, checked.logDir, partition);
    const bool isDamaged = !givenUp.empty() || !openGaps.empty() || hasSuspectFinding(checked);
    if (replica.usable && (isDamaged || mayLackSegments(partition, replica.state, checked.settings))) {
        surveyAgain(replica, checked, givenUp, std::move(openGaps), context_.withoutProgress());
    }

    // What tiered storage has is not lost, even if no other host has it.
    const auto isUploadedDamage = [](const AccountRange& range) { return isDamage(range.state) && range.uploaded; };
    if (isDamaged && (isTiered(checked.settings) || std::ranges::any_of(checked.account.ranges, isUploadedDamage))) {
        const std::shared_ptr<RemoteUploads> uploads = uploadsIn(case_, case_.brokerOf(checked.logDir));
        replica.state.facts.tieredEnd = tieredEndOf(partition, *uploads, context_.withoutProgress());
    }

    replica.state.uncommitted = uncommittedEndOf(replica.state, partition, case_.brokerOf(checked.logDir));
    addFactsOfBeginning(replica, checked, case_, context_.withoutProgress());
    if (const Broker& broker = case_.brokerOf(checked.logDir); broker.source == BrokerSource::LiveCopy) {
        leaveOutEffectsOfCopy(replica.state, partition, CopyWindow(partition, broker));
    }
    entryOf(checked.logDir, *partition.root).replicas.push_back(std::move(replica));
}

std::vector<ResultLogDir> ReplicaCollector::finish(const Assessment& assessment) &&
{
    const std::vector<BrokerSource>& sources = assessment.sources;
    for (const Broker& broker : case_.brokers()) {
        // Only a check of whole log dirs can tell what a broker lacks. onlyDirs() is set if the user named single
        // partition directories. The broker's first log dir is taken to speak for all of them.
        if (!broker.inView || case_.logDirs()[broker.logDirs.front()].onlyDirs()) {
            continue;
        }
        const AbsentReplicas absent = absentReplicas(case_, broker, broker.cluster.get());
        const bool allDisksAreNew = absent.unused; // all its log dirs are as formatting leaves them
        markNewDisks(broker, allDisksAreNew);
        for (const auto& [dir, logDir] : absent.logDirs) {
            addAbsentReplica(broker, dir, logDir);
        }

        // The merge's commands must also name a disk that has no partition yet.
        const bool isListed =
            std::ranges::any_of(broker.logDirs, [this](std::size_t i) { return logDirs_.contains(i); });
        for (const std::size_t logDir : broker.logDirs) {
            if (!isListed || logDirs_.contains(logDir) || !case_.logDirs()[logDir].isInView()) {
                continue;
            }
            if (const auto root = readRoot(*case_.logDirs()[logDir].directory); root && root.value()->meta) {
                entryOf(logDir, *root.value());
            }
        }
        addListedCommits(broker);
    }

    std::vector<ResultLogDir> all;
    all.reserve(logDirs_.size());
    for (auto& [index, logDir] : logDirs_) {
        logDir.info.source = sources.empty() ? case_.brokerOf(index).source : sources[case_.logDirs()[index].broker];
        logDir.info.checkedWith.files += hostSettingsArguments(case_, logDir);
        logDir.info.startupDoubts = startupDoubtsOf(assessment, case_.logDirs()[index].broker);
        all.push_back(std::move(logDir));
    }
    // An empty folder may be the wiped log dir of a broker that the other hosts miss.
    for (const Unread& unread : case_.unread()) {
        if (unread.kind == Unread::Kind::EmptyFolder) {
            all.push_back(entryOfEmptyFolder(case_, unread.path));
        }
    }
    for (const Host& host : case_.evidence().hosts) {
        if (host.logDirs.empty() && !host.emptyDirs.empty()) {
            all.push_back(entryOfEmptyFolder(case_, host.emptyDirs.front()));
            all.back().info.broker.node = host.nodeId;
        }
    }

    for (ResultLogDir& logDir : all) {
        logDir.info.checkedAt = context_.clock();
    }
    return all;
}

void ReplicaCollector::addListedCommits(const Broker& broker)
{
    LogDirInfo* first = nullptr;
    std::map<std::string_view, const ResultReplica*> replicas;
    for (const std::size_t logDir : broker.logDirs) {
        if (logDirs_.contains(logDir)) {
            first = first != nullptr ? first : &logDirs_.at(logDir).info;
            for (const ResultReplica& replica : logDirs_.at(logDir).replicas) {
                replicas[replica.partition] = &replica;
            }
        }
    }
    if (first == nullptr) {
        return;
    }

    for (const Group& group : groupsKnownTo(case_, broker, context_.withoutProgress()).groups) {
        for (const auto& [key, position] : group.offsets) {
            const auto& [topic, partition] = key;
            const std::string dir = escapeName(topic) + '-' + std::to_string(partition);
            const std::optional<Assignment> assignment = assignmentIn(case_, broker.cluster.get(), dir, {});
            const ResultReplica* const own = replicas.contains(dir) ? replicas.at(dir) : nullptr;
            if (isDisposable(group) || !mayShowLostEnd(position.reached(), own, assignment) ||
                first->groups.size() == kMaxListedCommits) {
                continue;
            }

            const bool isUnreplicated = assignment && assignment->state.replicas.size() == 1;
            first->groups.push_back(
                {.group = escapeName(group.id),
                 .type = group.type,
                 .partition = dir,
                 .reached = position.reached(),
                 .committed = position.offset >= Offset{0} ? std::optional(position.offset) : std::nullopt,
                 .onlyReplica = isUnreplicated ? std::optional(assignment->state.replicas.front()) : std::nullopt});
        }
    }
}

bool ReplicaCollector::hasSuspectFinding(const PartitionChecked& checked) const
{
    // `checked.name` is the directory as the input names it, and so is Finding::partition().
    return suspectPartitions_.contains(checked.logDir) && suspectPartitions_.at(checked.logDir).contains(checked.name);
}

ResultLogDir& ReplicaCollector::entryOf(std::size_t logDir, const RootState& root)
{
    const bool isNew = !logDirs_.contains(logDir);
    ResultLogDir& entry = logDirs_[logDir];
    if (!isNew) {
        return entry;
    }

    LogDirInfo& info = entry.info;
    if (const std::string* const clusterId = root.meta ? root.meta->find("cluster.id") : nullptr) {
        info.clusterId = shownIdentifier(*clusterId);
    }
    info.path = escapeName(case_.logDirs()[logDir].directory->diskPath().value_or(""));
    info.broker = brokerStateOf(case_, logDir, root);
    info.checkedWith = {.files = evidenceArguments(case_), .settings = settingWords(case_.given().settings)};
    info.origin = originOfCheckedPath(case_, case_.logDirs()[logDir].directory->diskPath().value_or(""));
    info.checkedWith.backup = backupArgument(case_, info.origin);
    info.evidence = evidenceOfNode(case_, info.broker.node);
    info.electsUncleanly = anyNodeElectsUncleanly(case_);
    info.replicaCounts = replicaCounts(case_, case_.brokerOf(logDir).cluster.get());
    if (const Broker& broker = case_.brokerOf(logDir); broker.cluster != nullptr) {
        info.metadata = hostMetadataOf(*broker.cluster);
        info.metadata.lastElection = lastElectionOfVoter(case_, broker);
    }
    return entry;
}

ResultLogDir* ReplicaCollector::readEntryOf(std::size_t logDir)
{
    const auto root = readRoot(*case_.logDirs()[logDir].directory);
    return root ? &entryOf(logDir, *root.value()) : nullptr;
}

/// Marks the log dirs into which the merge is to put the replicas that the broker lacks.
void ReplicaCollector::markNewDisks(const Broker& broker, bool allDisksAreNew)
{
    // A broker that has kept its metadata log lists its absent replicas itself. If that log went with the old disk,
    // only the other hosts can tell what else did.
    const bool knowsItsReplicas = broker.cluster != nullptr && !broker.cluster->topics.empty();
    if (knowsItsReplicas && !allDisksAreNew) {
        return;
    }

    // `formatted` are the log dirs that were formatted after the broker last ran, each in place of a lost disk.
    const std::vector<std::size_t> newDisks =
        allDisksAreNew ? broker.logDirs : disksOf(case_, broker, broker.cluster.get()).formatted;
    for (const std::size_t logDir : newDisks) {
        if (ResultLogDir* const entry = readEntryOf(logDir)) {
            entry->info.isNewDisk = true;
        }
    }
}

void ReplicaCollector::addAbsentReplica(const Broker& broker, const std::string& dir, std::size_t logDir)
{
    const std::shared_ptr<const Directory>& directory = case_.logDirs()[logDir].directory;
    const auto root = readRoot(*directory);
    if (!root) {
        return;
    }
    const Settings settings = broker.settingsOf(parsePartitionDirName(dir).value_or(PartitionDirName()).topic);
    ResultReplica replica{.partition = escapeName(dir),
                          .usable = true,
                          .assignment = assignmentIn(case_, broker.cluster.get(), dir, settings)};
    replica.state = absentReplica(absentPartition(directory, dir, root.value()), replica.assignment);
    entryOf(logDir, *root.value()).replicas.push_back(std::move(replica));
}

} // namespace core
