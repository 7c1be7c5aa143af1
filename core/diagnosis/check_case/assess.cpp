// Assessor::run() has the order of the checks. Every finding passes through take(), which completes it and lets admit()
// drop or rename it. conclude() derives the rest of the answer from the findings that are left.
//
// The case is everything that the user gave. A view is the part of a log dir that the user asked about, and the rest
// only informs the answer. Evidence is server logs, settings and the like. Coverage records what was and was not read,
// the outlook is the predicted startup, and an account says what became of every offset of a replica. An incident
// groups the findings of one cause, and a trait is a property of a kind of finding. A live copy was made while the
// broker ran, and `assumes.crash` marks what such a copy can cause. BrokerEffect is ordered worst first.

#include "core/diagnosis/check_case/assess.h"

#include <algorithm>
#include <filesystem>

#include "core/base/escape.h"
#include "core/base/paragraph.h"
#include "core/case/case_evidence.h"
#include "core/case/work_counts.h"
#include "core/diagnosis/adoption/adoption_check.h"
#include "core/diagnosis/adoption/lost_metadata.h"
#include "core/diagnosis/adoption/only_voter.h"
#include "core/diagnosis/affected/list_affected.h"
#include "core/diagnosis/brokers/cluster_id_check.h"
#include "core/diagnosis/brokers/full_disk.h"
#include "core/diagnosis/brokers/held_segments.h"
#include "core/diagnosis/brokers/history_check.h"
#include "core/diagnosis/brokers/host_check.h"
#include "core/diagnosis/brokers/last_quorum_leader.h"
#include "core/diagnosis/brokers/own_directory.h"
#include "core/diagnosis/brokers/records_aside.h"
#include "core/diagnosis/brokers/replaced_voters.h"
#include "core/diagnosis/brokers/rolled_back_voters.h"
#include "core/diagnosis/check_case/summarize_replicas.h"
#include "core/diagnosis/check_log_dir/check_log_dir.h"
#include "core/diagnosis/check_log_dir/startup_reading.h"
#include "core/diagnosis/check_partition/check_cache.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/copies/copy_judge.h"
#include "core/diagnosis/copies/copy_requests.h"
#include "core/diagnosis/copies/file_requests.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/diagnosis/copies/listed_owners_check.h"
#include "core/diagnosis/copies/listed_sizes_check.h"
#include "core/diagnosis/copies/unread_data.h"
#include "core/diagnosis/follow_up/find_follow_ups.h"
#include "core/diagnosis/headlines/loss_if_running.h"
#include "core/diagnosis/headlines/mark_assumptions.h"
#include "core/diagnosis/headlines/problem_words.h"
#include "core/diagnosis/headlines/sound_partitions.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/headlines/unverified_parts.h"
#include "core/diagnosis/log/read_errors.h"
#include "core/diagnosis/log_answers/answer_lines.h"
#include "core/diagnosis/log_answers/evidence_check.h"
#include "core/diagnosis/log_answers/logged_cause.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replicas/account_with_replicas.h"
#include "core/diagnosis/replicas/metadata_findings.h"
#include "core/diagnosis/replicas/missed_marker.h"
#include "core/diagnosis/replicas/missing_beginning.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/records/statistics/local_replicas.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// Keeps the discards of a live copy that a problem still counts, because copying does not explain their cause.
std::vector<StartupDiscard> discardsBeyondCopy(std::vector<StartupDiscard> discards, std::span<const Finding> findings)
{
    std::erase_if(discards, [findings](const StartupDiscard& discard) {
        return std::ranges::none_of(findings, [&discard](const Finding& each) {
            return each.cost.records > 0 && isProblem(each) && lastName(each.partition()) == lastName(discard.dir);
        });
    });
    return discards;
}

const LoneFile* loneFileOf(const CaseLogDir& logDir)
{
    return dynamic_cast<const LoneFile*>(logDir.directory.get());
}

bool isAboutFile(const CaseView& view, const Finding& finding)
{
    const std::optional<Offset> base = parseFileName(view.file).base;
    return finding.dir == (view.dirs->empty() ? std::string() : view.dirs->front()) &&
           (finding.file == view.file || (base && finding.segment == base));
}

const char* amountReadPattern(bool hasReadAll, std::uint64_t bytes)
{
    if (bytes == 0) {
        return hasReadAll ? TR("No records to read.") : TR("No records were read.");
    }
    return hasReadAll ? TR("Read all %1.") : TR("Read %1.");
}

/// The answer's first line: the brokers, their Kafka versions, the number of partitions, and how much was read.
Text summaryOf(const Case& subject, const Assessment& assessment)
{
    std::vector<Text> versions;
    for (const Broker& broker : subject.brokers()) {
        if (broker.inView && std::ranges::count(versions, versionPhrase(broker)) == 0) {
            versions.push_back(versionPhrase(broker));
        }
    }
    Text version = versions.empty() ? versionPhrase({}) : versions.front();
    for (std::size_t i = 1; i < versions.size(); ++i) {
        version = sentence(TR("%1 and %2"), {version, versions[i]});
    }

    const auto count = static_cast<std::int64_t>(assessment.coverage.partitions);
    const Text partitions = count > 1 && std::ranges::count_if(subject.brokers(), &Broker::inView) > 1
                                ? sentence(TR("%1 replicas"), {arg::count(count)})
                                : Text{{TR_N("%n partitions"), "%n partition"}, {}, count};

    const bool hasReadAll = assessment.coverage.isComplete() && std::ranges::none_of(assessment.findings, saysNotSent);
    return followedBy(
        sentence(TR("%1, %2, %3."), {brokersPhrase(subject, assessment.sources), version, partitions}),
        sentence(amountReadPattern(hasReadAll, assessment.scanned.bytes), {arg::fileSize(assessment.scanned.bytes)}));
}

class Assessor {
public:
    Assessor(const Case& subject, const AssessOptions& options, const RunContext& context, const AssessEvents& events)
        : case_(subject)
        , options_(options)
        , context_(context)
        , events_(events)
    {
        result_.coverage = {.depth = options.depth, .partitions = 0, .filtered = !options.only.empty()};
        std::ranges::transform(subject.brokers(), std::back_inserter(result_.sources), &Broker::source);
        failures_.adopt(subject.readFailures());
    }

    Assessment run() &&
    {
        takeAll(checkLinkedPartitions(case_));
        if ((options_.depth != Depth::Glance || options_.loadsUnharmed) && !segmentsWereNotSent(case_)) {
            summarizeReplicas(case_, options_, context_, [this](Finding finding) { tellEarly(std::move(finding)); });
            compareReplicasOfCase();
        }
        for (const Broker& broker : case_.brokers()) {
            if (broker.inView && result_.coverage.progress == Coverage::Progress::Done) {
                check(broker);
            }
        }
        if (options_.depth != Depth::Glance && result_.coverage.progress == Coverage::Progress::Done) {
            checkOldPartitions();
            takeAll(compareListedSizes(case_, context_));
        }
        coverUnreadInputs();

        // The checks of the case as a whole. The later ones look at what was found before them.
        takeAll(checkListedOwners(case_, result_.findings));
        takeAll(checkChanges(case_));
        takeHeldSegments();
        takeAll(checkClusterIds(case_, options_.workingDir, context_));
        takeAll(checkLostMetadata(case_, options_.workingDir, context_));
        takeAll(checkRolledBackVoters(case_, options_.workingDir, context_.withoutProgress()));
        takeAll(checkStrayRecords(case_, result_.findings));
        takeAll(checkRoomForReplicas(case_, result_.replicas, result_.findings, context_));
        takeAll(checkReplacedVoters(case_, result_.findings, context_.withoutProgress()));
        takeAll(checkLastQuorumLeader(case_, result_.findings));
        takeEvidence();
        takeReadErrors();
        coverReadErrors();

        conclude();
        return std::move(result_);
    }

private:
    void coverUnreadInputs()
    {
        for (const Error& error : unexplained(case_.unread(), result_.findings)) {
            result_.coverage.addUnreadable(error);
            if (events_.failed) {
                events_.failed({}, error);
            }
        }
    }

    void takeReadErrors()
    {
        for (std::uint32_t logDir = 0; logDir < case_.logDirs().size(); ++logDir) {
            for (Finding& finding : checkReadErrors(*case_.logDirs()[logDir].directory, failures_, withReadError_)) {
                finding.logDir = logDir;
                take(std::move(finding));
            }
        }
    }

    /// Any file can forbid any broker's start: a peer's log, the settings, a server log or a journal.
    void coverReadErrors()
    {
        const std::vector<Error> errors = readErrorsOf(case_, failures_);
        for (const Error& error : errors) {
            result_.coverage.addUnreadable(error);
        }
        for (auto& [broker, reading] : startupReadings_) {
            reading.hasReadError = !errors.empty();
        }

        addReadFailures(result_.coverage, {}); // drops repeats: a cut archive is in the inventory and a failed read
        if (options_.cache != nullptr && !result_.coverage.unreadable.empty()) {
            options_.cache->clear(); // a replay would hide the read errors
        }
    }

    void compareReplicasOfCase()
    {
        std::vector<Finding> findings;
        const auto found = [&findings](std::size_t logDir, Finding finding) {
            finding.logDir = static_cast<std::uint32_t>(logDir);
            findings.push_back(std::move(finding));
        };
        const ReplicaCheckOptions compared{options_.followed, options_.showsKeys, options_.earlier,
                                           options_.depth == Depth::Glance, options_.partitions};
        result_.replicas = checkReplicas(case_, compared, context_, found);

        std::map<std::string, std::set<std::size_t>> questionedLogDirs; // by partition
        for (Finding& finding : findings) {
            judgeReplicaFinding(finding, result_.replicas, case_);
            if (isEffectOfKnownCopy(finding)) {
                continue;
            }
            if (finding.assumes.crash) {
                questionedLogDirs[finding.dir].insert(finding.logDir);
            }
            noteOutcome(finding);
            take(std::move(finding));
        }

        for (const SurveyedPartition& each : result_.replicas) {
            const auto questioned = questionedLogDirs.find(each.partition.name);
            if (questioned != questionedLogDirs.end() && result_.lossIfRunning.empty()) {
                result_.lossIfRunning = lossIfRunning(each.partition, each.comparison, questioned->second);
            }
        }
    }

    bool isEffectOfKnownCopy(const Finding& finding) const
    {
        return finding.assumes.crash && case_.brokerOf(finding.logDir).source == BrokerSource::LiveCopy;
    }

    void takeJudged(std::vector<Finding> findings)
    {
        for (Finding& finding : findings) {
            if (!isEffectOfKnownCopy(finding)) {
                take(std::move(finding));
            }
        }
    }

    /// Makes the events hold back the findings of a broker until all of one partition are known, because what a copy
    /// explains depends on the others. `held` has them meanwhile.
    void judgeAsCopy(const Broker& broker, AssessEvents& events, std::vector<Finding>& held)
    {
        // Otherwise the files may be a copy or those of a crash, and the findings that a copy explains are only marked.
        const bool isKnownCopy = broker.source == BrokerSource::LiveCopy;
        events.finding = [&held](Finding finding) { held.push_back(std::move(finding)); };
        if (isKnownCopy) {
            events.early = {};
        }

        events.rootsChecked = [this, &held] {
            judgeRootFindings(held, case_);
            takeJudged(std::exchange(held, {}));
            if (events_.rootsChecked) {
                events_.rootsChecked();
            }
        };
        events.partition = [this, &broker, &held, isKnownCopy](PartitionChecked one) {
            // True means that the partition has damage which no copy causes.
            if (judgePartitionFindings(held, one, case_) && !isKnownCopy) {
                result_.sources[case_.logDirs()[one.logDir].broker] = BrokerSource::Crashed;
            }
            if (isKnownCopy) {
                explainAccountByCopy(one.account, held, one.files, broker);
                one.outlook = one.firstMinutes = {};
            }
            takeJudged(std::exchange(held, {}));
            return takePartition(std::move(one));
        };
    }

    /// Damage that only a crash causes can turn up after the other findings of its broker were judged.
    void withdrawQuestionsOfCrashedBrokers()
    {
        for (Finding& finding : result_.findings) {
            if (finding.assumes.crash) {
                finding.assumes.crash =
                    result_.sources[case_.logDirs()[finding.logDir].broker] != BrokerSource::Crashed;
            }
        }
    }

    /// Remembers what the other replicas can do for this one, for agreeWithOutcome().
    void noteOutcome(const Finding& ofReplica)
    {
        if (ofReplica.has(Trait::Refetched)) {
            refetched_.emplace(ofReplica.logDir, ofReplica.dir);
        }
        if (ReplicaOutcome::isStatedBy(ofReplica)) {
            outcomes_[{ofReplica.logDir, ofReplica.dir}].add(ofReplica);
        }
    }

    /// A replica's own findings must not be worse than what the comparison with the other replicas has made of them.
    void agreeWithOutcome(Finding& finding) const
    {
        if (outcomes_.empty()) {
            return;
        }
        // A broker catches up with the quorum before it looks for strays.
        // So a topic ID that only seems foreign because the local metadata log is empty shares that log's outcome.
        const bool byStaleMetadata =
            finding.has(Trait::ForeignTopicId) && refetched_.contains({finding.logDir, kClusterMetadataDir}) &&
            case_.brokerOf(finding.logDir).cluster != nullptr && case_.brokerOf(finding.logDir).cluster->topics.empty();
        const auto outcome =
            outcomes_.find({finding.logDir, byStaleMetadata ? kClusterMetadataDir : finding.partition()});
        if (outcome != outcomes_.end() && (byStaleMetadata || outcome->second.explains(finding))) {
            outcome->second.cap(finding);
        }
    }

    /// The view that shows the finding; null if none does.
    const CaseView* viewOf(const Finding& finding) const
    {
        const std::vector<CaseView>& views = case_.logDirs()[finding.logDir].views;
        const auto exact = std::ranges::find_if(views, [&](const CaseView& view) {
            if (!view.file.empty()) {
                return isAboutFile(view, finding);
            }
            return !view.dirs || finding.dir.empty() || std::ranges::count(*view.dirs, finding.dir) > 0;
        });
        if (exact != views.end()) {
            return &*exact;
        }

        // Some findings count although they are outside every view: those that change the answer for every partition of
        // the broker, those of a followed partition, and those about a group, which are only made on request.
        const bool ofBroker = stopsStartup(finding.effect) || finding.has(Trait::ConcernsBroker);
        const bool isFollowed = finding.has(Trait::Replicas) && options_.followed.contains(finding.dir);
        const auto wide = std::ranges::find_if(views, [](const CaseView& view) { return view.file.empty(); });
        if (views.empty() && (ofBroker || isFollowed)) {
            return &outside_;
        }
        return wide != views.end() && (ofBroker || isFollowed || finding.has(Trait::Topic)) ? &*wide : nullptr;
    }

    /// False for findings that only result from how the files were collected.
    bool applies(const Finding& finding) const
    {
        const CaseLogDir& logDir = case_.logDirs()[finding.logDir];
        if (logDir.isPeerCopy) {
            return false;
        }
        // A lone file was saved outside its partition, so the absence of the other files means nothing.
        if (const LoneFile* const lone = loneFileOf(logDir)) {
            return lone->contains(finding.file) && !finding.has(Trait::OtherFiles) &&
                   !restsOnUnreadData(finding, *lone, failures_);
        }
        // The log dirs inside a plain folder are checked on their own.
        const bool container = case_.origin() == LogDirOrigin::Found && !logDir.directory->hasRootFiles();
        return !(container && finding.has(Trait::ForeignDirectory)) &&
               !restsOnUnreadData(finding, *logDir.directory, failures_);
    }

    /// A replica that lags may only lack the marker. The check of the one that is ahead tells whether it exists.
    bool isJudgedElsewhere(const Finding& finding) const
    {
        return finding.has(Trait::OpenTransaction) &&
               std::ranges::any_of(result_.replicas, [&](const SurveyedPartition& each) {
                   const std::vector<ReplicaState>& replicas = each.partition.replicas;
                   const auto own = std::ranges::find(replicas, finding.logDir, &ReplicaState::logDir);
                   return each.partition.name == finding.dir && own != replicas.end() &&
                          lagsBehind(each.partition, each.comparison, *own) &&
                          case_.logDirs()[replicas[each.comparison.reference].logDir].viewOf(finding.dir) != nullptr;
               });
    }

    /// A group has not missed the records that one replica lacks at its start, if another replica has them.
    bool isDisprovedByReplicas(const Finding& finding) const
    {
        const auto disproves = [&finding](const SurveyedPartition& each) {
            return isAboutRestorableBeginning(finding, each.partition);
        };
        return finding.has(Trait::Topic) && std::ranges::any_of(result_.replicas, disproves);
    }

    /// Gives the finding the names that it has in its input. False if it is to be dropped.
    bool admit(Finding& finding) const
    {
        const CaseView* const view = viewOf(finding);
        if (view == nullptr || !(options_.only.empty() || options_.only.contains(finding.id)) || !applies(finding) ||
            isJudgedElsewhere(finding) || isDisprovedByReplicas(finding)) {
            return false;
        }
        const std::string& prefix = view == &outside_ ? case_.logDirs()[finding.logDir].path : view->prefix;
        finding.input = static_cast<std::uint32_t>(view->input);
        if (!prefix.empty()) {
            std::string& path = finding.dir.empty() ? finding.file : finding.dir;
            const bool isBesideLogDir = path.starts_with("../"); // as an empty folder is (empty_log_dir.h)
            path = joinPath(prefix, path);
            if (isBesideLogDir) {
                path = std::filesystem::path(path).lexically_normal().string();
            }
            finding.lineOf = finding.lineOf.empty() ? "" : joinPath(prefix, finding.lineOf);
        }
        return true;
    }

    /// Completes a finding with what the rest of the case knows, and adds it to the result unless it is dropped.
    void take(Finding finding)
    {
        if (finding.has(Trait::ReadError)) {
            const Directory& logDir = *case_.logDirs()[finding.logDir].directory;
            withReadError_.insert(logDir.displayPath(joinPath(finding.dir, finding.file)));
        }
        blameFullDisk(finding, case_);
        takeCauseFromLog(finding, case_);
        noteOwnerOfStoredId(finding, case_);
        offerAdoption(finding, case_, options_.workingDir);
        adviseOnlyVoter(finding, case_, options_.workingDir, context_.withoutProgress());
        offerOwnDirectory(finding, case_, options_.workingDir);
        proposeTopicIdOfReplicas(finding, case_);
        noteMissedMarker(finding, case_, result_.replicas, context_.withoutProgress());
        notePartialMetadata(finding, case_);
        noteAnnouncedGap(finding, case_);
        dropAdviceAboutPeers(finding, case_);
        warnOfAbsenceWhileRunning(finding, case_);
        agreeWithOutcome(finding);
        markDeferredLoss(finding, case_);
        if (admit(finding)) {
            if (events_.finding) {
                events_.finding(finding);
            }
            result_.findings.push_back(std::move(finding));
        }
    }

    void takeAll(std::vector<Finding> findings)
    {
        for (Finding& finding : findings) {
            take(std::move(finding));
        }
    }

    void tellEarly(Finding finding) const
    {
        if (events_.early && admit(finding)) {
            events_.early(std::move(finding));
        }
    }

    /// Returns whether the check is to go on.
    bool takePartition(PartitionChecked one)
    {
        const CaseLogDir& logDir = case_.logDirs()[one.logDir];
        if (loneFileOf(logDir) != nullptr && one.files.segments.empty()) {
            result_.coverage.indexWithoutLog |=
                std::ranges::any_of(one.files.files, [](const NamedFile& file) { return isIndexKind(file.name.kind); });
        }
        if (std::optional<Finding> request = requestForLogEnd(one, case_)) {
            take(std::move(*request));
        }
        if (std::optional<Finding> request = requestForUnindexedSegment(one, case_)) {
            take(std::move(*request));
        }
        mayAdopt_ = mayAdopt_ || mayBeAdopted(one.files, case_.brokerOf(one.logDir));

        const CaseView& view = *logDir.viewOf(one.files.dir);
        one.input = view.input;
        one.name = joinPath(view.prefix, one.files.dir);
        if (view.file.empty() && loneFileOf(logDir) == nullptr && !hasUnusableFile(one.files, failures_)) {
            // The brokers of a cluster read the same groups, so only one table is kept.
            std::shared_ptr<const GroupTable>& groups = groupsByCluster_[case_.brokerOf(one.logDir).clusterId];
            groups = groups != nullptr && !case_.brokerOf(one.logDir).peerLogDirs.empty() ? groups : one.groups;
            result_.accounts.push_back({one.logDir, one.input, one.name, one.account, groups});
        }
        noteUncompared(one);
        result_.coverage.remoteSegments |= one.account.count(OffsetState::Tiered) > 0;
        result_.coverage.confluentTier |= std::ranges::any_of(one.account.ranges, &AccountRange::inConfluentTier);

        if (!events_.partition) {
            return true;
        }
        addReadFailures(one.coverage, failuresOfPartition(*one.files.directory, one.files.dir, failures_));
        return events_.partition(one);
    }

    /// Notes that the partition has, or may have, replicas on brokers that are not in the case. conclude() withdraws
    /// that if a finding names those brokers.
    void noteUncompared(const PartitionChecked& one)
    {
        Tri& uncompared = result_.coverage.uncompared;
        if (uncompared == Tri::Yes || case_.brokers().size() > 1 || one.files.dir == kClusterMetadataDir ||
            isGraylogJournal(one.files) || !liveKeyOf(one.files.name)) {
            return;
        }
        const auto assignment = assignmentIn(case_, case_.brokerOf(one.logDir).cluster.get(), one.files.dir, {});
        if (!assignment || assignment->state.replicas.size() > 1) {
            uncompared = assignment ? Tri::Yes : Tri::Unknown;
        }
    }

    /// Adds an account for each absent replica in view, and tells each account what the other replicas have.
    void completeAccounts()
    {
        std::map<std::pair<std::size_t, std::string>, std::size_t> known;
        for (std::size_t i = 0; i < result_.accounts.size() && !result_.replicas.empty(); ++i) {
            known[{result_.accounts[i].logDir, lastName(result_.accounts[i].name)}] = i;
        }
        for (const SurveyedPartition& surveyed : result_.replicas) {
            const std::string& dir = surveyed.partition.name;
            for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
                const ReplicaState& state = surveyed.partition.replicas[i];
                if (const CaseView* const view = case_.logDirs()[state.logDir].viewOf(dir); view && state.absent) {
                    known[{state.logDir, dir}] = result_.accounts.size();
                    result_.accounts.push_back({state.logDir, view->input, joinPath(view->prefix, dir)});
                }
                if (const auto at = known.find({state.logDir, dir}); at != known.end()) {
                    addOtherReplicas(result_.accounts[at->second].account, surveyed, i);
                }
            }
        }

        std::vector<std::string> dirs;
        for (const ReplicaAccount& replica : result_.accounts) {
            result_.accountsByDir.push_back(static_cast<std::uint32_t>(dirs.size()));
            dirs.push_back(lastName(replica.name));
        }
        std::stable_sort(result_.accountsByDir.begin(), result_.accountsByDir.end(),
                         [&dirs](std::uint32_t a, std::uint32_t b) { return dirs[a] < dirs[b]; });
    }

    void check(const Broker& broker)
    {
        AssessEvents events = events_;
        events.finding = [this](Finding finding) { take(std::move(finding)); };
        events.partition = [this](const PartitionChecked& one) { return takePartition(one); };
        if (events_.early) {
            events.early = [this](Finding finding) { tellEarly(std::move(finding)); };
        }
        std::vector<Finding> held;
        if (mayBeLiveCopy(broker)) {
            judgeAsCopy(broker, events, held);
        }

        BrokerChecked checked = checkBroker(case_, broker, options_, refetched_, context_, events);
        takeJudged(std::move(held));
        if (broker.source == BrokerSource::LiveCopy) {
            // No broker will start on these files.
            checked.outlook = {.discards = discardsBeyondCopy(std::move(checked.outlook.discards), result_.findings)};
            Finding note = liveCopyNote();
            note.logDir = static_cast<std::uint32_t>(broker.logDirs.front());
            take(std::move(note));
        }

        for (StartupDiscard& discard : checked.outlook.discards) {
            discard.isCertain = discard.isCertain && !broker.wasRunning(); // it can still stop cleanly
        }

        // A prediction from files that could not all be read is worthless.
        for (const std::shared_ptr<const Directory>& logDir : case_.directoriesOf(broker.logDirs)) {
            const std::vector<ReadFailure> failed = failures_.affecting(logDir->displayPath(""));
            addReadFailures(checked.coverage, failed); // also drops the repeats of one error
            if (!failed.empty()) {
                checked.outlook = {};
                checked.error = checked.error.value_or(failed.front().error);
            }
        }

        startupReadings_[case_.logDirs()[broker.logDirs.front()].broker] = {checked.coverage,
                                                                            checked.hasSkippedStartup};
        checked.outlook.brokers = checked.outlook.known ? 1 : 0;
        outlook_.add(checked.outlook);
        result_.coverage.add(checked.coverage);
        result_.error = result_.error ? result_.error : checked.error;
        result_.scanned.bytes += checked.scanned.bytes;
        result_.scanned.batches += checked.scanned.batches;
        result_.scanned.records += checked.scanned.records;
        const bool hasDecodedWrappers = options_.depth == Depth::Decode || options_.alsoDecodes;
        result_.coverage.innerCrcsUnread |= checked.scanned.wrappers > 0 && !hasDecodedWrappers;
    }

    /// Looks for partitions of an old cluster that can go into this one (core/diagnosis/adoption).
    void checkOldPartitions()
    {
        const bool severalClusters = std::ranges::adjacent_find(case_.brokers(), std::not_equal_to{},
                                                                &Broker::clusterId) != case_.brokers().end();
        if (!mayAdopt_ && !severalClusters && options_.adopt.empty()) {
            return;
        }
        if (const std::optional<Adoption> adoption = adoptionOf(case_, options_.adopt, context_)) {
            takeAll(checkAdoption(case_, *adoption, options_.workingDir, context_).findings);
        }
    }

    void takeHeldSegments()
    {
        HeldSegments held = checkHeldSegments(case_);
        takeAll(std::move(held.findings));
        std::erase_if(held.unseenLogDirs, [this](std::size_t logDir) {
            return result_.sources[case_.logDirs()[logDir].broker] == BrokerSource::Crashed;
        });
        markWhatMayBeHeld(result_.findings, held.unseenLogDirs);
    }

    void takeEvidence()
    {
        Coverage& coverage = result_.coverage;
        coverage.onlyEvidence = !case_.hasData();
        if (coverage.progress != Coverage::Progress::Done) {
            return;
        }
        EvidenceChecked checked = checkEvidence(case_, result_.findings, coverage);
        takeAll(std::move(checked.findings));
        // Without the findings that a filter has dropped, a line would seem to be no problem.
        if (options_.only.empty()) {
            lines_ = std::move(checked.lines);
        }
    }

    /// Limits the coverage if the user has named single files.
    void coverSingleFiles()
    {
        std::size_t views = 0;
        std::size_t files = 0;
        for (const CaseLogDir& logDir : case_.logDirs()) {
            for (const CaseView& view : logDir.views) {
                ++views;
                files += !view.file.empty() || loneFileOf(logDir) != nullptr ? 1U : 0U;
            }
        }
        if (files > 0) {
            Coverage& coverage = result_.coverage;
            coverage.singleFiles = options_.only.empty() && files == views;
            coverage.filtered = true;
            coverage.partitions = std::max<std::size_t>(coverage.partitions, 1); // a root file belongs to none
        }
    }

    /// With a filter, the finding behind a bad outcome may have been dropped. Then the outcome is not told either.
    bool isOutlookBacked() const
    {
        const Severity needed = outlook_.failure ? Severity::Offline : Severity::Loss;
        const bool bad = outlook_.failure || outlook_.lostRecords > 0 || !outlook_.stray.empty();
        return !result_.coverage.filtered || !bad || result_.reaches(needed);
    }

    /// Whether replicas that were not read may have missing records, and whether a finding names such replicas.
    void coverOtherReplicas()
    {
        Coverage& coverage = result_.coverage;
        coverage.otherReplicas = std::ranges::any_of(result_.findings, [&](const Finding& finding) {
            // Unseen replicas are on brokers that are not in the case. Without a value, the assignment is unknown.
            const auto unseen =
                provesMissingRecords(finding) ? unseenReplicasOf(case_, finding) : std::vector<std::int32_t>();
            return !unseen || !unseen->empty() || (case_.brokers().size() > 1 && !coverage.isComplete());
        });

        const auto namesThem = [](const Finding& each) {
            return each.has(Trait::Replicas) && each.has(Trait::LimitsCoverage);
        };
        if (std::ranges::any_of(result_.findings, namesThem)) {
            coverage.uncompared = Tri::No;
        }
    }

    void writeSummary()
    {
        result_.summary = summaryOf(case_, result_);
        if (const Text gaps = unverifiedGapsClause(result_); !gaps.empty()) {
            result_.summary = sentence(TR("%1 %2"), {result_.summary, gaps});
        }
        if (const Text evidence = evidenceSummary(case_); !evidence.empty()) {
            result_.summary = case_.hasData() ? sentence(TR("%1 %2"), {result_.summary, evidence}) : evidence;
        }
    }

    void conclude()
    {
        withdrawQuestionsOfCrashedBrokers();
        coverSingleFiles();
        completeAccounts();
        if (!case_.peerCopies().empty()) { // a new disk has only the absent replicas that the copies show
            result_.coverage.partitions = std::max(result_.coverage.partitions, result_.accounts.size());
        }
        if (!isOutlookBacked() || std::ranges::all_of(case_.logDirs(), loneFileOf)) {
            outlook_ = {};
        }
        result_.coverage.startKnown = outlook_.known;
        if (options_.sorted) {
            sortFindings(result_.findings);
        }
        coverOtherReplicas();
        markAssumptions(result_.findings, case_, context_.withoutProgress());

        // From here on, the findings are referred to by their indexes.
        result_.verdict = verdictOf(result_.findings, outlook_, result_.coverage);
        nameUnverifiedParts(result_, case_);
        writeSummary();
        if (options_.discards) {
            outlook_.discards = *options_.discards;
        }
        listAffected(result_, case_, context_.withoutProgress());
        result_.startFacts =
            std::make_shared<const StartFacts>(startFactsOf(case_, result_, startupReadings_, context_));
        result_.startPermission = judgeStart(*result_.startFacts, refsTo(result_.findings));
        describeIncidents(result_);
        result_.requests = requestsFor(case_, result_.findings, unsentFilesOf(lines_));
        nameSoundPartitions(result_);
        result_.deletions = recentDeletionsOf(case_);
        result_.followUps = findFollowUps(case_, result_, context_.withoutProgress());
        result_.answers = answersTo(lines_, result_, case_);
    }

    const Case& case_;
    const AssessOptions& options_;
    const RunContext& context_;
    const AssessEvents& events_;
    const CaseView outside_; // stands for the disks of the broker that are only context
    ReadFailures failures_;
    std::set<std::string> withReadError_; // the paths of the files that have that finding
    std::map<std::pair<std::size_t, std::string>, ReplicaOutcome> outcomes_; // of the replicas that others can restore
    ReplicaNames refetched_;                                // the replicas that their brokers fetch again by themselves
    bool mayAdopt_ = false;                                 // some partition may be of an old cluster
    std::vector<JudgedLine> lines_;                         // of the server logs
    std::map<std::size_t, StartupReading> startupReadings_; // by broker
    std::map<std::string, std::shared_ptr<const GroupTable>> groupsByCluster_;
    Assessment result_;
    StartOutlook& outlook_ = result_.outlook;
};

} // namespace

Assessment assess(const Case& subject, const AssessOptions& options, const RunContext& context,
                  const AssessEvents& events)
{
    ++assessmentsMade;
    return Assessor(subject, options, context, events).run();
}

AssessOptions settlingStartup(AssessOptions options, const Case& subject, const RunContext& context)
{
    std::map<std::size_t, std::set<std::string>> unharmedByLogDir;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        StartOptions start = subject.startOptions(i);
        start.keepsFiles = start.predictsNext = false;
        const CaseLogDir& logDir = subject.logDirs()[i];
        const Result<StartPrediction> prediction =
            logDir.isInView() ? predictStart(logDir.directory, start, context) : Error{};
        if (!prediction) {
            continue;
        }
        for (const PartitionStart& partition : prediction.value().partitions) {
            if (loadsUnharmed(partition)) {
                unharmedByLogDir[i].insert(partition.dir);
            }
        }
    }

    options.loadsUnharmed = [unharmed = std::move(unharmedByLogDir)](std::size_t logDir, const std::string& dir) {
        return unharmed.contains(logDir) && unharmed.at(logDir).contains(dir);
    };
    return options;
}

Assessment assessForStart(const Case& subject, const RunContext& context)
{
    return assess(subject, settlingStartup(AssessOptions::atDepth(Depth::Glance), subject, context), context);
}

} // namespace core
