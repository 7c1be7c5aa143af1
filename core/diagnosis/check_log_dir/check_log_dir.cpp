#include "core/diagnosis/check_log_dir/check_log_dir.h"

#include <algorithm>
#include <functional>
#include <map>
#include <new>
#include <utility>

#include "core/base/escape.h"
#include "core/broker/startup/start_node.h"
#include "core/case/case_evidence.h"
#include "core/case/listed_files.h"
#include "core/case/named_partitions.h"
#include "core/case/origin_commands.h"
#include "core/case/server_log/endless_work.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/check_log_dir/left_out_kinds.h"
#include "core/diagnosis/check_log_dir/partial_check.h"
#include "core/diagnosis/check_log_dir/startup_reading.h"
#include "core/diagnosis/check_support/cached_reads.h"
#include "core/diagnosis/check_support/forecast_time.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/first_minutes.h"
#include "core/diagnosis/indexes/flipped_entry.h"
#include "core/diagnosis/offsets/copied_gaps.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/diagnosis/replicas/missing_log_dirs.h"
#include "core/diagnosis/replicas/stranded_records.h"
#include "core/diagnosis/topics/harm_after_start.h"
#include "core/diagnosis/topics/topic_checks.h"
#include "core/io/syscalls.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/transaction_log.h"
#include "core/storage/segment/without_topics.h"

namespace core {

namespace {

/// Replaces advice to remove a partition directory where that would take more than a broker's spare replica.
void protectData(const LogDirFacts& facts, Finding& finding)
{
    if (const auto nested = facts.nestedLogDirs.find(finding.dir);
        nested != facts.nestedLogDirs.end() && offersVariant(finding, "holds-partitions")) {
        FindingDraft draft(std::move(finding));
        draft.variant("holds-partitions").fact("nested", nested->second);
        finding = std::move(draft).finish();
    } else if (!facts.root->known && !finding.dir.empty() && offersVariant(finding, "outside-log-dir")) {
        FindingDraft draft(std::move(finding));
        draft.variant("outside-log-dir");
        finding = std::move(draft).finish();
    }
}

/// When no partition has a .log file, the way of copying is the likely cause, and not the broker.
void noteCopyWithoutLogs(const LogDirFacts& facts, Finding& finding)
{
    if (finding.severity == Severity::Loss && offersVariant(finding, "no-logs-at-all") && facts.partitions.size() > 1 &&
        std::ranges::all_of(facts.partitions,
                            [](const PartitionFacts& each) { return each.logs == 0 && !each.compressedLogs; })) {
        FindingDraft draft(std::move(finding));
        draft.variant("no-logs-at-all");
        finding = std::move(draft).finish();
    }
}

/// The corrupt ranges for which a finding knows the right bytes.
void markCorrectable(Account& account, const std::vector<Finding>& findings)
{
    std::set<std::pair<OffsetState, std::optional<Offset>>> beginnings;
    for (const Finding& finding : findings) {
        const std::optional<Offset> offset = finding.places.empty() ? std::nullopt : finding.places.front().offset;
        if (!finding.repair.patches.empty() || finding.evidence.find("flippedByte")) {
            beginnings.emplace(OffsetState::Corrupt, offset ? offset : finding.segment);
        }
        if (holdsMissingSegment(finding)) {
            beginnings.emplace(OffsetState::Missing, finding.segment);
        }
    }
    for (AccountRange& range : account.ranges) {
        range.correctable = beginnings.contains({range.state, range.offsets.from});
    }
}

/// A crash usually leaves a last write that nobody has acknowledged. Without root files, no high watermark says more.
void rateTailAsUnacknowledged(std::vector<Finding>& findings)
{
    for (Finding& finding : findings) {
        const bool isOnlyRemoved = finding.effect == BrokerEffect::Repairs && finding.cost.records == 0;
        if (finding.has(Trait::CorruptTail) && isOnlyRemoved) {
            finding.severity = milderOf(finding.severity, Severity::Degraded);
        }
    }
}

/// A check reports only its first error, so the other unreadable files are taken from the listing.
void listUnreadable(const std::string& dir, const std::vector<NamedFile>& files, Coverage& coverage)
{
    for (const NamedFile& file : files) {
        if (!file.entry.readable && file.entry.size > 0 && parseFileName(file.entry.name).kind != FileKind::Foreign) {
            coverage.unreadable.push_back(
                sentence(TR("%1 is not readable by this user."),
                         {arg::path(dir.empty() ? file.entry.name : dir + '/' + file.entry.name)}));
        }
    }
}

class LogDirCheck {
public:
    LogDirCheck(const Case& subject, const Broker& broker, const AssessOptions& wanted, const ReplicaNames& refetched,
                const RunContext& context, const AssessEvents& events)
        : case_(subject)
        , broker_(broker)
        , refetched_(refetched)
        , namedPartitions_(wanted.partitions)
        , earlier_(wanted.earlier)
        , loadsUnharmed_(wanted.loadsUnharmed)
        , alsoDecodes_(wanted.alsoDecodes)
        , options_{.depth = wanted.depth,
                   .settings = broker.settings,
                   .cluster = broker.cluster,
                   .describedTopicIds = &subject.evidence().topicIds,
                   .only = wanted.only,
                   .brokerUid = subject.given().brokerUid,
                   .now = subject.given().now,
                   .cache = wanted.cache,
                   .reached = wanted.reached}
        , context_(context)
        , events_(events)
    {
        if (subject.given().kind != StartOptions::Kind::Auto) {
            options_.cleanStart = subject.given().kind == StartOptions::Kind::Clean;
        }
        std::vector<std::shared_ptr<const Directory>> directories = subject.directoriesOf(broker.logDirs);
        ofBroker_ = internalTopicsIn(directories);
        if (!broker.peerLogDirs.empty()) { // they may hold the state of groups and transactions
            std::ranges::copy(subject.directoriesOf(broker.peerLogDirs), std::back_inserter(directories));
            ofCluster_ = internalTopicsIn(directories);
            clusterReplicas_.emplace(directories, broker.cluster);
        }
        options_.uploads = uploadsIn(subject, broker);
    }

    BrokerChecked run()
    {
        Coverage& coverage = checked_.coverage;
        coverage.partitions = 0;
        coverage.withoutTopics = true; // until one of its log dirs shows otherwise
        coverage.live = broker_.running;
        for (const std::size_t index : broker_.logDirs) {
            const CaseLogDir& logDir = case_.logDirs()[index];
            onlyDirs_.push_back(logDir.onlyDirs());
            predictors_.emplace_back(logDir.directory, case_.startOptions(index), options_.cache);
            Result<LogDirFacts> read = factsOf(logDir.directory, onlyDirs_.back(), options_, context_);
            if (!read) {
                keep({}, read.error());
            }
            const LogDirFacts& facts = logDirs_.emplace_back(read ? std::move(read).value() : unreadable(logDir));
            coverage.partitions += facts.dirs.size();
            coverage.withoutTopics =
                coverage.withoutTopics && facts.partitions.empty() && listsNoPartitions(*facts.root);
            coverage.rootFiles = coverage.rootFiles && (facts.root->known || logDir.views.empty());
            if (facts.root->known) {
                coverage.otherPartitions +=
                    facts.partitions.size() - std::min(facts.partitions.size(), facts.dirs.size());
                coverage.metadataUnread =
                    broker_.cluster == nullptr && usesKraftBy(*facts.root, broker_.settings.release) == Tri::Yes;
            }
            listUnreadable({}, facts.root->files, coverage);
        }
        if (coverage.otherPartitions == 0) {
            checked_.outlook.downgrade = downgradeNote(broker_.cluster.get());
        }
        checkRoots();
        if (!logDirs_.empty() && !onlyDirs_.front() && !unsentPartitionDirs(case_, broker_).empty()) {
            tellNotSent(0, /*isListed=*/true);
        }
        if (events_.rootsChecked) {
            events_.rootsChecked();
        }
        for (std::size_t i = 0; i < logDirs_.size() && !ended_; ++i) {
            for (const std::string& dir : logDirs_[i].dirs) {
                if (context_.stopRequested()) {
                    keep(dir, {Errc::Cancelled, "check stopped"});
                    ended_ = true;
                    break;
                }
                if (!isReadForPartitions(dir, namedPartitions_)) {
                    --coverage.partitions;
                    ++coverage.otherPartitions;
                    continue;
                }
                try {
                    checkDir(i, dir);
                } catch (const std::bad_alloc&) {
                    keep(dir, ioError("read", logDirs_[i].directory->displayPath(dir), ENOMEM));
                }
                if (ended_) {
                    break;
                }
            }
        }
        return checked_;
    }

private:
    struct InternalTopics {
        TopicChecks checks;
        std::shared_ptr<TransactionLog> transactions;
    };

    /// Leaves out the partitions that a peer has, since a follower fetches again what it has truncated.
    LoggedCuts loggedCuts() const
    {
        const LogStory* const story = case_.evidence().storyOf(broker_.nodeId, case_.brokers().size() == 1);
        const auto peers = case_.directoriesOf(broker_.peerLogDirs);
        LoggedCuts cuts;
        for (const LogDigest& log : case_.evidence().logs) {
            if (story == nullptr || log.nodeId != story->nodeId || log.mixesBrokers) {
                continue;
            }
            for (const auto& [dir, events] : log.partitionEvents) {
                const auto hasReplica = [&name = dir](const auto& peer) { return bool(peer->names(name)); };
                for (const PartitionEvent& event : events) {
                    if (event.kind == RunEvent::TruncatesLog && std::ranges::none_of(peers, hasReplica)) {
                        cuts[dir] = Offset{event.end};
                    }
                }
            }
        }
        return cuts;
    }

    InternalTopics internalTopicsIn(const std::vector<std::shared_ptr<const Directory>>& directories) const
    {
        const auto givenUpOf = [this](const PartitionDir& partition) {
            return givenUpIn(case_, case_.indexOf(partition.directory.get()), partition.dir);
        };
        return {TopicChecks(directories, broker_.settings, givenUpOf, loggedCuts()),
                std::make_shared<TransactionLog>(directories, options_.cluster.get(), context_)};
    }

    /// Against the state on other brokers, a lagging replica would show lost offsets and hanging transactions.
    InternalTopics& internalTopicsFor(const PartitionDir& partition)
    {
        const std::optional<PartitionKey> key = liveKeyOf(partition.name);
        const std::optional<PartitionDir> longest =
            key && clusterReplicas_ ? clusterReplicas_->open(*key) : std::nullopt;
        return longest && glanceLogEnd(*longest) == glanceLogEnd(partition) ? ofCluster_ : ofBroker_;
    }

    static LogDirFacts unreadable(const CaseLogDir& target)
    {
        LogDirFacts facts;
        facts.directory = target.directory;
        facts.root = std::make_shared<const RootState>();
        return facts;
    }

    void tell(const std::function<void(Finding)>& listener, std::size_t logDir, Finding finding) const
    {
        if (listener) {
            finding.logDir = static_cast<std::uint32_t>(broker_.logDirs[logDir]);
            listener(std::move(finding));
        }
    }

    void tellEarly(std::size_t logDir, const Finding& finding) const
    {
        if (events_.early) {
            tell(events_.early, logDir, finding);
        }
    }

    bool isOfLeftOutKind(std::size_t logDir, const Finding& finding)
    {
        return leftOut_.explain(finding, broker_.logDirs[logDir],
                                [&](Finding note) { tell(events_.finding, logDir, std::move(note)); });
    }

    std::optional<FreeSpaceFacts> freeSpaceOf(std::size_t logDirOfCase) const
    {
        const std::optional<DiskRoom> room = diskRoomOf(case_, logDirOfCase);
        if (!room) {
            return std::nullopt;
        }
        const Text use = room->isFull() ? largestDiskUseText(case_, logDirOfCase, *room, context_) : Text();
        return FreeSpaceFacts{.freeBytes = room->fileSystem.freeBytes, .neededBytes = room->neededBytes, .use = use};
    }

    void checkRoots()
    {
        std::vector<std::vector<Finding>> found(logDirs_.size());
        const RootSink sink = [&](std::size_t logDir, Finding finding) {
            // A node whose metadata log was not sent is checked with a peer's, which says nothing about its own.
            const bool isOfUnsentLog =
                finding.dir == kClusterMetadataDir && isLogNotSent(case_, broker_.logDirs[logDir], finding.dir);
            if (isOfUnsentLog || isOfLeftOutKind(logDir, finding)) {
                return;
            }
            protectData(logDirs_[logDir], finding);
            noteCopyWithoutLogs(logDirs_[logDir], finding);
            tellEarly(logDir, finding);
            found[logDir].push_back(std::move(finding));
        };
        const LogStory* const story = case_.evidence().storyOf(broker_.nodeId, case_.brokers().size() == 1);
        for (LogDirFacts& facts : logDirs_) {
            if (story != nullptr) {
                facts.cleanerRepeatsFrom = repeatedCleanerOffsets(*story);
            }
            facts.loggedFull = story != nullptr && std::ranges::any_of(story->matches, [](const LogMatch& match) {
                                   return isAmong("fs-disk-full", match.message->findings);
                               });
        }
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            logDirs_[i].space = freeSpaceOf(broker_.logDirs[i]);
        }
        checkRootFiles(logDirs_, options_, sink);
        checkAcrossDirs(logDirs_, options_, sink);
        for (Finding& finding : emptyDiskFindings(case_, broker_)) {
            sink(0, std::move(finding));
        }
        checkNode(logDirs_, options_, broker_.time.value_or(context_.clock()), sink);
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            if (logDirs_[i].root->known && !leftOut_.concern(broker_.logDirs[i], {})) {
                predictRoot(i, found);
            }
        }
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            // The prediction is for a start on these files, and so says nothing about log.dirs.
            if (std::optional<Finding> unused = checkUseOfLogDir(case_, broker_.logDirs[i])) {
                tell(events_.finding, i, std::move(*unused));
            }
            for (Finding& finding : found[i]) {
                rootFailure_ = std::min(rootFailure_, isProblem(finding) ? finding.effect : rootFailure_);
                if (finding.has(Trait::ForeignTopicId) && finding.severity <= Severity::Loss) {
                    knownStrays_.emplace(i, finding.dir);
                }
                tell(events_.finding, i, std::move(finding));
            }
        }
    }

    void predictRoot(std::size_t logDir, std::vector<std::vector<Finding>>& found)
    {
        Result<StartPrediction> prediction = predictors_[logDir].ofRoot(context_);
        if (!prediction) {
            keep({}, prediction.error());
            return;
        }
        std::optional<StartFailure>& failure = prediction.value().failure;
        const std::optional<StartFailure>& earlier = checked_.outlook.failure;
        if (failure && earlier && failure->file == kMetaPropertiesFile && earlier->file == failure->file &&
            earlier->effect == failure->effect) {
            failure = earlier; // the broker validates these files together, starting with the first log dir
        }
        agreeOnRoot(found, logDir, prediction.value());
        checked_.outlook.add(startOutlook(prediction.value()));
    }

    /// Root files or the user say whether the last shutdown was clean.
    bool isStartKnown(const PartitionDir& partition) const { return partition.root->known || options_.cleanStart; }

    /// After a crash the active segment is recovered, whatever the recovery point in the absent root files is.
    bool hasOnlyCrashedTail(const PartitionDir& partition, const std::vector<Finding>& findings) const
    {
        const auto isCorruptTail = [](const Finding& each) { return isProblem(each) && each.has(Trait::CorruptTail); };
        const auto isElsewhere = [&partition](const Finding& each) {
            return isProblem(each) && each.segment && *each.segment < partition.segments.back().base;
        };
        return case_.given().source == StartOptions::Source::Crashed && !partition.segments.empty() &&
               std::ranges::any_of(findings, isCorruptTail) && std::ranges::none_of(findings, isElsewhere);
    }

    bool needsPrediction(const PartitionDir& partition, Depth depth, const std::vector<Finding>& findings) const
    {
        // It would read the failing disk again, and see zeros where the broker gets an error.
        if (std::ranges::any_of(findings, [](const Finding& finding) { return finding.has(Trait::ReadError); })) {
            return false;
        }
        // Log recovery reads whole segments, which a glance must not.
        const bool mayRead = depth != Depth::Glance;
        if (!isStartKnown(partition)) {
            return mayRead &&
                   (std::ranges::any_of(findings, isProblem) || !rulesOf(broker_.settings.release).readsZstd);
        }
        const bool clean = options_.cleanStart.value_or(partition.root->cleanMarker);
        return (partition.name || !partition.root->known) &&
               (mayRead || (clean && !std::ranges::all_of(findings, &Finding::harmless)));
    }

    /// A running broker has just created the replica or is about to delete it, so the metadata does not fit it.
    bool isChanging(const PartitionDir& partition) const
    {
        const auto file = std::ranges::find(partition.files, FileKind::PartitionMetadata,
                                            [](const NamedFile& each) { return each.name.kind; });
        return broker_.cluster != nullptr && partition.metadata && file != partition.files.end() &&
               broker_.cluster->isReplicaChanging(partition.metadata->topicId, {file->entry.mtimeMs});
    }

    /// The broker catches up with the quorum before it looks for strays.
    bool refetchesAllMetadata(std::size_t logDir) const
    {
        return broker_.cluster != nullptr && broker_.cluster->topics.empty() &&
               refetched_.contains({logDir, kClusterMetadataDir});
    }

    void predict(std::size_t logDir, PartitionChecked& one, std::optional<Error> error, std::vector<Finding>& findings)
    {
        const PartitionDir& partition = one.files;
        if (!error && !leftOut_.concern(one.logDir, partition.dir) &&
            needsPrediction(partition, one.coverage.depth, findings)) {
            if (const Result<StartHandle> start = predictors_[logDir].ofPartition(partition, context_)) {
                one.start = start.value();
                one.outlook = startOutlook(*one.start, partition.highWatermark,
                                           isStartKnown(partition) || hasOnlyCrashedTail(partition, findings));
                const bool isOfDeletedTopic = broker_.hasDeletedTopicOf(partition);
                if (isChanging(partition) || isOfDeletedTopic || refetchesAllMetadata(one.logDir)) {
                    one.outlook.stray = {};
                }
                if (isOfDeletedTopic && !one.outlook.failure) { // what startup removes of it is no loss
                    one.outlook = {.known = one.outlook.known, .clean = one.outlook.clean};
                }
                agreeOnPartition(findings, partition.dir, *one.start, one.outlook,
                                 {rootFailure_, knownStrays_.contains({logDir, partition.dir})});
                if (broker_.running) {
                    expectCleanRestart(findings, *one.start);
                }
                if (one.outlook.known && !isStartKnown(partition)) {
                    rateTailAsUnacknowledged(findings);
                }
                if (refetched_.contains({one.logDir, partition.dir}) && !one.outlook.failure) {
                    one.outlook = {.known = one.outlook.known, .clean = one.outlook.clean};
                }
            } else {
                error = start.error();
            }
        }
        one.coverage.startKnown = one.outlook.known;
        listUnreadable(partition.dir, partition.files, one.coverage);
        if (error) {
            tellError(partition.dir, *error);
            if (one.coverage.unreadable.empty() || error->code == Errc::Cancelled) {
                one.coverage.addUnreadable(*error);
            }
        }
        checked_.outlook.add(one.outlook);
        checked_.coverage.progress = std::max(checked_.coverage.progress, one.coverage.progress);
        std::ranges::copy(one.coverage.unreadable, std::back_inserter(checked_.coverage.unreadable));
    }

    ServedReplica servedReplicaOf(const PartitionChecked& one, const TopicChecks& topics) const
    {
        const bool runs = broker_.running || broker_.source == BrokerSource::LiveCopy;
        const bool starts = one.outlook.known && !one.outlook.failure && !runs;
        const PartitionStart* const start = starts ? one.start->partition() : nullptr;
        return {.files = one.files,
                .account = one.account,
                .release = one.settings.release,
                .start = start != nullptr && start->result ? start : nullptr,
                .groupsFrom = [&](Offset offset) { return topics.groupsFrom(one.files, offset); }};
    }

    void addFirstMinutes(PartitionChecked& one, const std::vector<Finding>& findings)
    {
        const StartOutlook& start = one.outlook;
        if (!start.known || start.failure || start.lostRecords > 0 || !start.stray.empty() ||
            !liveKeyOf(one.files.name) || !isStartKnown(one.files)) {
            return;
        }
        one.firstMinutes.timedOutTransactions = std::uint64_t{
            std::ranges::any_of(findings, [](const Finding& each) { return each.has(Trait::AbortedByCoordinator); })};
        const bool mayReadActiveSegment = earlier_ == nullptr || earlier_->checksActiveSegment;
        if (options_.depth != Depth::Glance && mayReadActiveSegment) {
            const TimestampMs now = forecastTimeOf(broker_, one.files, context_);
            addRetention(one.firstMinutes, one.files, one.settings, now, options_.uploads.get(), context_);
        }
    }

    /// A partition that the running broker removes during the check is no longer part of the log dir.
    bool skipsRemoved(const LogDirFacts& facts, const std::string& dir)
    {
        const bool removed =
            facts.whole && facts.root->lock == LockState::Held && isRemovedByBroker(*facts.directory, dir);
        checked_.coverage.partitions -= std::size_t{removed};
        return removed;
    }

    bool isAtRiskAtStartup(std::size_t logDirOfCase, const PartitionDir& partition, const CheckOptions& options) const
    {
        // A startup that has failed loads no further log, and the start is unsafe whatever that has.
        if (checked_.outlook.failure) {
            return false;
        }
        return !loadsUnharmed_(logDirOfCase, partition.dir) ||
               mayLoseRecordsAfterLoading(partition, options, forecastTimeOf(broker_, partition, context_), context_);
    }

    void checkDir(std::size_t logDir, const std::string& dir)
    {
        LogDirFacts& facts = logDirs_[logDir];
        Result<PartitionDir> partition = facts.onlyPartition ? *std::exchange(facts.onlyPartition, std::nullopt)
                                                             : glancePartition(facts.directory, dir, facts.root);
        if (!partition) {
            if (!skipsRemoved(facts, dir)) {
                keep(dir, partition.error());
            }
            return;
        }
        const bool isListed = listedPartition(case_, broker_.logDirs[logDir], dir) != nullptr;
        const bool seemsLeftOut =
            !isListed && partition.value().segments.empty() && dir != kClusterMetadataDir && areNoneSent();
        if (seemsLeftOut || isLogNotSent(case_, broker_.logDirs[logDir], dir)) {
            passOverUnsentLog(logDir, partition.value(), isListed);
            return;
        }
        if (!unsentSegments(case_, broker_.logDirs[logDir], partition.value()).empty()) {
            checkSentPart(logDir, partition.value());
            return;
        }
        std::vector<Finding> findings;
        Account account;
        InternalTopics& internal = internalTopicsFor(partition.value());
        CheckOptions own = options_;
        own.transactionLog = internal.transactions;
        own.settings = broker_.settingsOf(partition.value());
        own.givenUp = givenUpIn(case_, broker_.logDirs[logDir], dir);
        own.openGaps = openGapsIn(case_, broker_.logDirs[logDir], partition.value());
        own.peerLogDirs = peersToAskAboutGaps(case_, broker_.logDirs[logDir], partition.value(), own.settings);
        if (loadsUnharmed_ && isAtRiskAtStartup(broker_.logDirs[logDir], partition.value(), own)) {
            own.depth = Depth::Walk;
        }
        if (alsoDecodes_) {
            own.alsoDecodes = std::bind_front(std::cref(alsoDecodes_), broker_.logDirs[logDir], dir);
        }
        if (earlier_ != nullptr) {
            const auto only = earlier_->checked.find({broker_.logDirs[logDir], dir});
            own.segments = only != earlier_->checked.end() ? &only->second : nullptr;
            own.alwaysReadsActiveSegment = earlier_->checksActiveSegment;
        }
        std::optional<CachedReads> cached(std::in_place, partition.value(), context_);
        const FindingSink found = [&](Finding finding) {
            if (isOfLeftOutKind(logDir, finding)) {
                return;
            }
            if (finding.has(Trait::PartitionMetadata) && offersVariant(finding, "id-from-cluster")) {
                propose(partition.value(), finding);
            }
            protectData(logDirs_[logDir], finding);
            if (!isListed) {
                noteCopyWithoutLogs(logDirs_[logDir], finding);
            }
            leftOut_.giveBothReadings(finding, broker_.logDirs[logDir]);
            tellEarly(logDir, finding);
            findings.push_back(std::move(finding));
        };
        const Result<CheckScanned> scanned = checkPartition(partition.value(), own, context_, found, &account);
        markCorrectable(account, findings);
        if (scanned) {
            checked_.scanned.bytes += scanned.value().bytes;
            checked_.scanned.batches += scanned.value().batches;
            checked_.scanned.records += scanned.value().records;
            checked_.scanned.wrappers += scanned.value().wrappers;
        }
        internal.checks.check(partition.value(), findings, account, own, onlyDirs_[logDir], context_, found);
        if (skipsRemoved(facts, dir)) {
            return;
        }
        PartitionChecked one{.files = partition.value(),
                             .settings = own.settings,
                             .logDir = broker_.logDirs[logDir],
                             .coverage = {.depth = own.depth, .rootFiles = facts.root->known},
                             .account = std::move(account)};
        one.groups = broker_.peerLogDirs.empty() || &internal != &ofBroker_ ? internal.checks.groups() : nullptr;
        predict(logDir, one, scanned ? std::nullopt : std::optional(scanned.error()), findings);
        if (scanned && own.depth != Depth::Glance) {
            addConsumerEffects(findings, servedReplicaOf(one, internal.checks), context_);
            addHarmAfterStart(findings, one.files, cleanupPolicyOf(one.files, own.settings));
            blameFlippedBits(findings, one.files);
        }
        addFirstMinutes(one, findings);
        checked_.outlook.add(one.firstMinutes);
        one.scanned = scanned ? scanned.value() : CheckScanned();
        cached.reset();
        for (Finding& finding : findings) {
            tell(events_.finding, logDir, std::move(finding));
        }
        finishPartition(one);
    }

    void finishPartition(const PartitionChecked& one)
    {
        // A glance predicts some startups, but cannot see what follows them.
        const bool isSimulated = one.coverage.depth == Depth::Glance ? bool(loadsUnharmed_) : one.start != nullptr;
        checked_.hasSkippedStartup = checked_.hasSkippedStartup || (one.files.name && !isSimulated);

        if (!events_.partition(one)) {
            ended_ = true;
            checked_.coverage.progress = Coverage::Progress::Stopped;
        }
    }

    bool areNoneSent()
    {
        noneSent_ = noneSent_ ? noneSent_ : segmentsWereNotSent(case_);
        return *noneSent_;
    }

    /// As in a second archive, which is checked on its own. So there is no need to ask for it.
    bool isSentApart(const std::string& dir) const
    {
        return std::ranges::any_of(case_.logDirs(),
                                   [&dir](const CaseLogDir& each) {
                                       return !each.directory->hasRootFiles() && each.directory->names(dir) &&
                                              each.viewOf(dir) != nullptr;
                                   }) &&
               std::ranges::count_if(case_.brokers(), &Broker::rootFiles) == 1;
    }

    void tellNotSent(std::size_t logDir, bool isListed)
    {
        if (!std::exchange(toldNotSent_, true)) {
            FindingDraft note = draftOfLogDir("segments-not-sent", Severity::Info, {}, {});
            if (isListed) {
                const Broker& broker = case_.brokerOf(logDir);
                const CollectorCall call{.names = {"PARTITION"}};
                note.variant("listed").fact(
                    "call", render(collectorCommand(originOf(case_, broker), broker.manifest.get(), call)));
            }
            tell(events_.finding, logDir, std::move(note).finish());
        }
    }

    PartitionChecked uncheckedPartition(std::size_t logDir, const PartitionDir& partition,
                                        const Settings& settings) const
    {
        return {.files = partition,
                .settings = settings,
                .logDir = broker_.logDirs[logDir],
                .coverage = {.depth = Depth::Glance, .rootFiles = partition.root->known}};
    }

    FindingSink sinkOfPartialCopy(std::size_t logDir, const std::string& dir)
    {
        return [this, logDir, dir](Finding finding) {
            const bool isAnswered = finding.has(Trait::Unsettled) && isSentApart(dir);
            if (!isAnswered && !isOfLeftOutKind(logDir, finding)) {
                tell(events_.finding, logDir, std::move(finding));
            }
        };
    }

    /// No list gives the segments of this log, so nothing can be said about them. They can only be asked for.
    void passOverUnsentLog(std::size_t logDir, const PartitionDir& partition, bool isListed)
    {
        tellNotSent(logDir, isListed);
        if (partition.dir != kClusterMetadataDir) {
            GapCauses known = gapCausesOf(partition, broker_.settingsOf(partition), broker_.cluster.get());
            known.unsent = segmentsOfOrphanIndexes(partition);
            reportNeededSegments(partition, known,
                                 case_.evidence().storyOf(broker_.nodeId, case_.brokers().size() == 1),
                                 sinkOfPartialCopy(logDir, partition.dir));
        }

        PartitionDir withoutSegments = partition; // a metadata log may have been sent in part
        withoutSegments.segments.clear();
        const Settings settings = broker_.settingsOf(partition);
        PartitionChecked one = uncheckedPartition(logDir, partition, settings);
        one.account = accountOf(withoutSegments, {}, {.notSent = true}, context_);
        finishPartition(one);
    }

    /// Without all its segments, the usual checks and the prediction would take the partition for wiped.
    void checkSentPart(std::size_t logDir, const PartitionDir& partition)
    {
        tellNotSent(logDir, /*isListed=*/true);
        CheckOptions own = options_;
        own.settings = broker_.settingsOf(partition);
        own.cache = nullptr;

        PartitionChecked one = uncheckedPartition(logDir, partition, own.settings);
        std::vector<Finding> findings;
        const FindingSink collect = [&findings](Finding finding) { findings.push_back(std::move(finding)); };
        const Result<CheckScanned> scanned = checkPartialCopy(
            partition, gapCausesIn(case_, partition, context_, options_.uploads),
            case_.evidence().storyOf(broker_.nodeId, case_.brokers().size() == 1), own, context_, collect, one.account);
        if (scanned && own.depth != Depth::Glance) {
            ServedReplica served = servedReplicaOf(one, ofBroker_.checks);
            served.unsent = unsentSegments(case_, one.logDir, partition);
            addConsumerEffects(findings, served, context_);
            blameFlippedBits(findings, partition);
        }
        std::ranges::for_each(findings, sinkOfPartialCopy(logDir, partition.dir));
        if (scanned) {
            one.scanned = scanned.value();
            checked_.scanned.bytes += one.scanned.bytes;
        } else {
            keep(partition.dir, scanned.error());
        }
        finishPartition(one);
    }

    /// Searched once per topic, because each search visits every partition.
    std::optional<std::string> idOfSiblings(const std::string& topic)
    {
        const auto [known, isNew] = siblingIds_.try_emplace(topic);
        if (isNew) {
            known->second = siblingTopicId(logDirs_, topic);
        }
        return known->second;
    }

    /// A broker that was down when the topic was created again has the earlier topic, whatever its peers know.
    const ClusterTopic* topicKnownToBroker(const std::string& topic)
    {
        if (!ownMetadata_ && !broker_.peerLogDirs.empty()) {
            ownMetadata_.emplace();
            for (const LogDirFacts& facts : logDirs_) {
                if (auto own = readClusterState(*facts.directory, context_.withoutProgress()); own && own.value()) {
                    ownMetadata_ = std::move(*own.value());
                }
            }
        }
        const ClusterTopic* const newest = options_.cluster != nullptr ? options_.cluster->topicNamed(topic) : nullptr;
        const ClusterTopic* const own =
            ownMetadata_ && ownMetadata_->isWhole() ? ownMetadata_->topicNamed(topic) : nullptr;
        return own != nullptr ? own : newest;
    }

    /// The topic id that the file should hold, as far as other partitions tell.
    void propose(const PartitionDir& partition, Finding& finding)
    {
        if (!partition.name) {
            return;
        }
        const ClusterTopic* const known = topicKnownToBroker(partition.name->topic);
        FindingDraft draft(std::move(finding));
        if (known != nullptr) {
            draft.variant("id-from-cluster").fact("proposedTopicId", known->id);
        } else if (const std::optional<std::string> id = idOfSiblings(partition.name->topic)) {
            draft.variant("id-from-siblings").fact("proposedTopicId", *id);
        }
        finding = std::move(draft).finish();
    }

    void keep(const std::string& dir, const Error& error)
    {
        checked_.coverage.addUnreadable(error);
        tellError(dir, error);
    }

    void tellError(const std::string& dir, const Error& error)
    {
        if (events_.failed) {
            events_.failed(dir, error);
        }
        if (!checked_.error) {
            checked_.error = error;
        }
    }

    const Case& case_;
    const Broker& broker_;
    const ReplicaNames& refetched_;
    const std::set<std::string>& namedPartitions_;
    const EarlierReading* earlier_;
    decltype(AssessOptions::loadsUnharmed) loadsUnharmed_;
    decltype(AssessOptions::alsoDecodes) alsoDecodes_;
    CheckOptions options_;
    const RunContext& context_;
    const AssessEvents& events_;
    // These three are in the order of the broker's log dirs.
    std::vector<LogDirFacts> logDirs_;
    std::vector<std::optional<std::vector<std::string>>> onlyDirs_;
    std::vector<StartPredictor> predictors_;
    BrokerEffect rootFailure_ = BrokerEffect::Normal;
    std::set<std::pair<std::size_t, std::string>> knownStrays_;
    std::map<std::string, std::optional<std::string>> siblingIds_;
    std::optional<ClusterState> ownMetadata_; // read when a topic ID is lost
    InternalTopics ofBroker_;
    InternalTopics ofCluster_;
    std::optional<LocalReplicas> clusterReplicas_; // only with peers
    BrokerChecked checked_;
    LeftOutKinds leftOut_{case_};
    std::optional<bool> noneSent_;
    bool toldNotSent_ = false;
    bool ended_ = false;
};

} // namespace

BrokerChecked checkBroker(const Case& subject, const Broker& broker, const AssessOptions& options,
                          const ReplicaNames& refetched, const RunContext& context, const AssessEvents& events)
{
    return LogDirCheck(subject, broker, options, refetched, context, events).run();
}

} // namespace core
