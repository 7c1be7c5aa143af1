// The log dir level of a start: section 2 of the spec (start-up).

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start.h"
#include "core/broker/startup/start_actions.h"
#include "core/broker/startup/start_identity.h"
#include "core/broker/startup/start_load.h"
#include "core/broker/startup/start_loss.h"
#include "core/broker/startup/start_metadata.h"
#include "core/broker/startup/start_node.h"
#include "core/broker/startup/start_shutdown.h"
#include "core/broker/startup/start_strays.h"
#include "core/format/file_name.h"
#include "core/io/read_failures.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/nested_data.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

/// A copied partition can have any name; it is loaded as a live partition of an unknown topic.
PartitionDirName loadedName(const std::string& dir)
{
    return parsePartitionDirName(dir).value_or(PartitionDirName{});
}

class LogDirStart {
public:
    LogDirStart(const std::shared_ptr<const Directory>& logDir, const StartOptions& options, const RunContext& run)
        : rules_(rulesOf(options.settings.release))
        , overlay_(std::make_shared<Overlay>(logDir))
        , context_{options, rules_, run, *overlay_}
    {
        prediction_.release = options.settings.release;
        prediction_.after = overlay_;
    }

    /// `previous` is what an aborted startup left. Without StartOptions::keepsFiles its files are dropped too.
    StartPrediction run(Overlay* previous = nullptr)
    {
        previous_ = previous;
        orThrow(overlay_->hold(""));
        identity_ = identityOf(*overlay_, prediction_.release);
        const bool marker = exists(kCleanShutdownFile);
        context_.clean = context_.options.kind == StartOptions::Kind::Auto
                             ? marker
                             : context_.options.kind == StartOptions::Kind::Clean;
        prediction_.clean = context_.clean;
        context_.brokerUid = context_.options.brokerUid ? context_.options.brokerUid : rootOwner();
        if (identity_.openError && mayUse(kMetaPropertiesFile, Access::Read)) {
            throw Error(*identity_.openError);
        }
        if (context_.options.place && context_.options.place->freeBytes != DiskPlace().freeBytes) { // else unknown
            context_.freeBytes = context_.options.place->freeBytes;
        }
        checkIdentity();
        if (!prediction_.failure) {
            takeRoot();
        }
        if (!prediction_.failure) {
            loadMetadataLog();
        }
        if (!prediction_.failure) {
            loadPartitions(marker);
        }
        finish(marker);
        return std::move(prediction_);
    }

private:
    bool exists(const std::string& path) const { return orThrow(overlay_->find(path)).has_value(); }

    // 2.2, step 1
    void checkIdentity()
    {
        const StartOptions& options = context_.options;
        for (const std::shared_ptr<const Directory>& other : options.otherLogDirs) {
            others_.push_back(identityOf(*other, prediction_.release));
        }
        if (const std::optional<StartFailure> failure = failureOnMark()) {
            fail(*failure);
            return;
        }
        if (!(options.checksIdentity || options.checksNode) || !overlay_->hasRootFiles() ||
            (identity_.isPartialCopy() && others_.empty())) {
            return;
        }
        if (identity_.zookeeper) {
            if (const auto failure = brokerIdFailure(identity_, options.settings)) {
                fail(*failure);
            }
            return;
        }
        const NodeStart node = options.checksNode ? startNode(identity_, others_, options) : NodeStart{};
        prediction_.incompatible = node.incompatible;
        const auto failure =
            node.incompatible.empty() ? identityFailure(identity_, others_, options, rules_) : std::nullopt;
        if (failure || node.failure) {
            fail(failure ? *failure : *node.failure);
        } else if (options.checksIdentity && rules_.directoryIds && identity_.directoryId.empty()) {
            StartAction action;
            action.op = StartOp::Rewrite;
            action.file = kMetaPropertiesFile;
            action.reason = {{TR("The log directory has no directory.id, so a new ID is assigned.")}};
            action.section = "2.2";
            prediction_.rootActions.push_back(std::move(action));
        }
    }

    /// A repair that only borrows the broker's log recovery asks for none of these checks, and passes the mark.
    std::optional<StartFailure> failureOnMark() const
    {
        const StartOptions& options = context_.options;
        const bool isOfBroker = options.checksIdentity || options.checksNode;
        if (!isOfBroker && !(options.checksFormats && identity_.unfinishedJournal)) {
            return std::nullopt;
        }

        std::optional<StartFailure> failure = unfinishedChangeFailure(identity_, others_, rules_);
        if (failure && !isOfBroker) {
            // A check predicts each partition without the other disks, which decide whether the broker runs.
            failure->effect = StartFailure::Effect::DirOffline;
        }
        return failure;
    }

    /// Who owns what a broker writes into the root.
    std::optional<std::uint32_t> rootOwner() const
    {
        for (const char* file : {kRecoveryPointFile, kMetaPropertiesFile}) {
            const std::optional<DirEntry> entry = orThrow(overlay_->find(file));
            if (entry && entry->uid != kNoOwner) {
                return entry->uid;
            }
        }
        return std::nullopt;
    }

    bool mayUseRoot(Access access) const
    {
        const std::optional<DiskPlace>& place = context_.options.place;
        return !place || !context_.brokerUid || permits(place->uid, place->mode, *context_.brokerUid, access);
    }

    bool mayUse(const char* file, Access access) const
    {
        const std::optional<DirEntry> entry = orThrow(overlay_->find(file));
        return !entry || !context_.brokerUid || permits(entry->uid, entry->mode, *context_.brokerUid, access);
    }

    // 2.2, steps 2 to 4 and 6a: what the broker must be able to do in the root.
    void takeRoot()
    {
        if (!overlay_->hasRootFiles()) {
            return;
        }
        const auto io = [&](Text reason, const char* file = "") {
            fail(failureOf({std::move(reason), "2.2", file}, rules_));
        };
        if (!mayUseRoot(Access::Read | Access::Search)) {
            io({{TR("The broker does not have permission to read the log directory.")}});
        } else if (!mayUse(kLockFile, Access::Write)) {
            io({{TR("The broker does not have permission to write to %1.")}, {arg::name(kLockFile)}}, kLockFile);
        } else if (!mayUseRoot(Access::Write)) {
            std::vector<const char*> made = {kLockFile, kRecoveryPointFile};
            if (rules_.producerStates) {
                made.push_back(kLogStartFile);
            }
            const auto missing = std::ranges::find_if(made, [&](const char* file) { return !exists(file); });
            if (missing != made.end()) {
                io({{TR("The broker does not have permission to create %1 in the log directory.")},
                    {arg::name(*missing)}},
                   *missing);
            } else if (exists(kCleanShutdownFile)) {
                io({{TR("The broker does not have permission to delete %1 from the log directory.")},
                    {arg::name(kCleanShutdownFile)}},
                   kCleanShutdownFile);
            }
        }
    }

    // 2.7: it is loaded before anything else, by the raft client.
    void loadMetadataLog()
    {
        const bool wanted = !context_.options.onlyDir || *context_.options.onlyDir == kClusterMetadataDir;
        if (!identity_.metadataLog || !wanted || identity_.zookeeper) {
            return;
        }
        context_.toWalk = bytesToWalk({kClusterMetadataDir});
        load(kClusterMetadataDir);
    }

    void loadPartitions(bool marker)
    {
        loaded_ = true;
        if (marker && rules_.markerConsumedFirst) {
            orThrow(overlay_->unlink(kCleanShutdownFile));
        }
        recoveryPoints_ = readCheckpoint(kRecoveryPointFile);
        if (rules_.producerStates) {
            logStarts_ = readCheckpoint(kLogStartFile);
        }
        const std::vector<std::string> dirs = partitionDirs();
        if (aborted_) {
            return;
        }
        context_.toWalk += bytesToWalk(dirs);
        prediction_.partitions.reserve(prediction_.partitions.size() + dirs.size());
        for (const std::string& dir : dirs) {
            loadUnlessRemoved(dir);
        }
        if (!aborted_) {
            cleanUpStrays();
        }
    }

    // 2.5. The first fault that takes the dir offline is kept for the end of loading.
    OffsetCheckpoint readCheckpoint(const char* name)
    {
        if (!overlay_->hasRootFiles()) {
            return {};
        }
        if (!exists(name)) {
            orThrow(overlay_->write(name, std::vector<std::byte>()));
            return {};
        }
        if (!mayUse(name, Access::Read)) {
            fail(failureOf({{{TR("The broker does not have permission to read %1.")}, {arg::name(name)}}, "2.5", name},
                           rules_));
            return {};
        }
        const FileContent content = orThrow(overlay_->open(name));
        OffsetCheckpoint checkpoint = readOffsetCheckpoint(content.bytes());
        if (checkpoint.fault) {
            const bool leaks = checkpoint.fault->numberFormat && rules_.numberFormatLeaks;
            if (rules_.ioTakesDirOffline && !leaks) {
                fail({StartFailure::Effect::DirOffline,
                      {{TR("%2 is malformed at line %1.")}, {arg::number(checkpoint.fault->line), arg::name(name)}},
                      "2.5",
                      name});
            }
            return {};
        }
        return checkpoint;
    }

    void fail(StartFailure failure)
    {
        const bool aborts = failure.effect == StartFailure::Effect::AbortStart;
        if (!prediction_.failure || (aborts && !aborted_)) {
            prediction_.failure = std::move(failure);
        }
        aborted_ = aborted_ || aborts;
    }

    // 2.2d and 2.3: all names are parsed before the first partition is loaded.
    std::vector<std::string> partitionDirs()
    {
        std::vector<std::string> dirs;
        std::set<std::pair<std::string, std::int64_t>> seen;
        for (const DirEntry& entry : orThrow(overlay_->list(""))) {
            const bool canParse =
                isKnownDirName(entry.name, rules_) && !failsOnDottedDeleteDir(entry.name, prediction_.release);
            if (entry.kind == EntryKind::Directory && overlay_->hasRootFiles() && !canParse) {
                fail({StartFailure::Effect::AbortStart,
                      {{TR("This Kafka version cannot parse the directory name %1.")}, {arg::path(entry.name)}},
                      "2.3",
                      entry.name});
            }
            if (entry.kind != EntryKind::Directory || entry.name == kRemoteIndexCache) {
                continue;
            }
            const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
            if (name && name->topic == kMetadataTopic && !identity_.zookeeper) {
                continue; // loaded before
            }
            const bool wanted = !context_.options.onlyDir || *context_.options.onlyDir == entry.name;
            if (!name && !overlay_->hasRootFiles() && !isLogDirContainer(*overlay_, entry.name)) {
                const auto files = overlay_->list(entry.name);
                if (wanted && files && evidenceOf(files.value()).segmentFiles) {
                    dirs.push_back(entry.name);
                }
                continue;
            }
            if (!name) {
                fail({StartFailure::Effect::AbortStart,
                      {{TR("%1 is not a valid partition directory name (expected TOPIC-PARTITION).")},
                       {arg::name(escapeName(entry.name))}},
                      "2.3",
                      entry.name});
                continue;
            }
            const bool counted = name->state == PartitionDirState::Live || name->state == PartitionDirState::Future;
            const std::int64_t key =
                std::int64_t{name->partition} * 2 + (name->state == PartitionDirState::Future ? 1 : 0);
            if (counted && !seen.emplace(name->topic, key).second) {
                fail({StartFailure::Effect::AbortStart,
                      {{TR("Duplicate directories for partition %1 of topic %2.")},
                       {arg::number(name->partition), arg::name(name->topic)}},
                      "2.2",
                      entry.name});
                continue;
            }
            if (wanted) {
                dirs.push_back(entry.name);
            }
        }
        return dirs;
    }

    /// The logs that an unclean start walks; a clean one looks at little.
    std::uint64_t bytesToWalk(const std::vector<std::string>& dirs) const
    {
        // A running broker's partition must not be frozen long before it is read.
        const Directory& base = overlay_->base();
        const auto logDir =
            dirs.size() > 1 && hasRunningBroker(base) ? diskDirectory(*base.diskPath(), true) : overlay_;
        std::uint64_t bytes = 0;
        for (const std::string& dir : dirs) {
            const PartitionDirName name = loadedName(dir);
            const bool metadataLog = name.topic == kMetadataTopic;
            if (context_.clean && !metadataLog) {
                continue;
            }
            const Offset from =
                metadataLog ? Offset{0} : recoveryPoints_.find(name.topic, name.partition).value_or(Offset{0});
            bytes += logBytesFrom(*logDir, dir, from);
        }
        return bytes;
    }

    Settings settingsFor(const std::string& topic) const
    {
        const StartOptions& options = context_.options;
        if (topic == kMetadataTopic && identity_.metadataLog && !identity_.zookeeper) {
            Settings own; // not a topic's: none of those that are given are meant for it
            own.release = options.settings.release;
            return own;
        }
        return settingsOfTopic(options.settings, options.cluster.get(), topic, identity_.nodeId);
    }

    void loadUnlessRemoved(const std::string& dir)
    {
        try {
            load(dir);
        } catch (const Error& error) {
            if (error.code != Errc::Io || context_.options.onlyDir || !isRemovedByBroker(overlay_->base(), dir)) {
                throw;
            }
        }
    }

    void load(const std::string& dir)
    {
        const PartitionDirName name = loadedName(dir);
        const bool metadataLog = name.topic == kMetadataTopic;
        StartContext own = context_;
        own.clean = context_.clean && !metadataLog; // 2.7
        own.settings = settingsFor(name.topic);
        if (context_.options.checksFormats && prediction_.incompatible.empty()) {
            prediction_.incompatible = unreadableFormat(overlay_->base(), dir, prediction_.release);
        }
        StartModel model(own, dir);
        const PartitionLoad::Role role =
            name.state == PartitionDirState::Delete ? PartitionLoad::Role::Deleted : PartitionLoad::Role::Log;
        PartitionStart start;
        start.dir = dir;
        start.settings = own.settings;
        try {
            const auto lineOf = [&](const OffsetCheckpoint& checkpoint) {
                return metadataLog ? std::nullopt : checkpoint.find(name.topic, name.partition);
            };
            start.checkpointedRecoveryPoint = lineOf(recoveryPoints_).value_or(Offset{0});
            PartitionLoad loading(model, role, start.checkpointedRecoveryPoint, lineOf(logStarts_));
            start.result = loading.run();
            if (metadataLog) {
                cleanUpMetadataSnapshots(model, start.result->logStart);
                truncateToLatestSnapshot(model, *start.result);
            }
        } catch (const BrokerFailure& failure) {
            start.failure = failure.failure;
            fail(failure.failure);
        } catch (const BrokerIo& io) {
            start.failure = failureOf(io, rules_);
            fail(*start.failure);
        }
        if (start.failure) {
            start.result.reset();
        }
        context_.walked = own.walked;
        context_.freeBytes = own.freeBytes;
        std::optional<StartAction> renamed;
        if (start.result && !metadataLog && parsePartitionDirName(dir)) {
            renamed = classify(model, name);
        }
        start.dirAfter = model.dir();
        start.actions = actionsOf(model, dir);
        if (renamed) {
            start.actions.insert(start.actions.begin(), std::move(*renamed));
        }
        start.lost = lostOf(model, dir, start);
        if (start.actions.size() < 1000) { // the spare capacity of a large vector takes no memory, but a copy would
            start.actions.shrink_to_fit();
        }
        if (!context_.options.keepsFiles) {
            overlay_->forget(start.dirAfter);
            if (previous_ != nullptr) {
                previous_->forget(dir);
            }
        }
        prediction_.partitions.push_back(std::move(start));
    }

    // 2.2f
    std::optional<StartAction> classify(StartModel& model, const PartitionDirName& name)
    {
        const StartOptions& options = context_.options;
        const bool counted = name.state == PartitionDirState::Live || name.state == PartitionDirState::Future;
        if (!counted) {
            return std::nullopt;
        }
        const std::string topicId = topicIdOf(model);
        StartAction action;
        action.file = model.dir();
        action.section = "2.2f";
        const std::optional<DirEntry> idFile = orThrow(overlay_->find(joinPath(model.dir(), kPartitionMetadataFile)));
        const bool changing =
            idFile && options.cluster != nullptr && options.cluster->isReplicaChanging(topicId, {idFile->mtimeMs});
        if (!identity_.zookeeper && !changing) {
            const Belonging belonging = belongingOf(options, identity_, topicId, name.partition);
            if (belonging != Belonging::Here && rules_.strays == ReleaseRules::Strays::Renamed) {
                action.op = StartOp::MarkStray;
                action.reason = strayReason(belonging, name.partition);
                action.to = markedDirName(name, "<random>", "-stray");
                renameDir(model, markedDirName(name, kRandom, "-stray"));
                return action;
            }
            if (belonging == Belonging::NoTopicId) {
                withoutTopicId_.push_back(model.dir());
            } else if (belonging != Belonging::Here) {
                strays_.push_back({prediction_.partitions.size(), belonging});
            }
        }
        checkOtherLogDirs(model.dir(), name);
        if (!identity_.zookeeper && rules_.promotesFutureDirs &&
            isReplacedByFutureLog(options, others_, *elsewhere_, name, topicId)) {
            action.op = StartOp::Rename;
            action.to = markedDirName(name, "<random>", "-delete");
            action.reason = {{TR("The replica has moved to another log directory, so this copy is deleted.")}};
            action.section = kMovedReplicaSection;
            action.phase = StartPhase::MovedReplica;
            renameDir(model, markedDirName(name, kRandom, "-delete"));
            return action;
        }
        const std::string plain = name.topic + "-" + std::to_string(name.partition);
        if (!identity_.zookeeper && name.state == PartitionDirState::Future && rules_.promotesFutureDirs &&
            isAssignedHere(options, identity_, topicId, name.partition) && !exists(plain)) {
            action.op = StartOp::Rename;
            action.to = plain;
            action.reason = {
                {TR("The replica is assigned to this log directory, so the future log becomes the current log.")}};
            renameDir(model, plain);
            return action;
        }
        return std::nullopt;
    }

    void checkOtherLogDirs(const std::string& dir, const PartitionDirName& name)
    {
        if (!elsewhere_) {
            elsewhere_ = partitionsElsewhere(context_.options);
        }
        if (const auto other = elsewhere_->find({name.topic, name.partition, name.state}); other != elsewhere_->end()) {
            fail({StartFailure::Effect::AbortStart,
                  {{TR("Duplicate partition: %1 also exists in another log directory, as %2.")},
                   {arg::path(dir), arg::path(other->second.front().dir)}},
                  "2.2f"});
        }
    }

    // Releases 3.0 to 3.7.0 look for strays when everything is loaded (10).
    void cleanUpStrays()
    {
        const bool kept = rules_.strays == ReleaseRules::Strays::RenamedAfterLoading;
        const char* const suffix = kept ? "-stray" : "-delete";
        if (!kept && rules_.strays != ReleaseRules::Strays::DeletedAfterLoading) {
            return;
        }
        if (!withoutTopicId_.empty()) {
            if (rules_.missingTopicId == ReleaseRules::MissingTopicId::StopsStart) {
                fail({StartFailure::Effect::AbortStart,
                      {{TR("%1 has no topic ID, which this Kafka version requires.")},
                       {arg::name(escapeName(withoutTopicId_.front()))}},
                      "3.10",
                      kPartitionMetadataFile});
            }
            return; // else the clean-up fails, and nothing else happens
        }
        for (const auto& [at, belonging] : strays_) {
            PartitionStart& start = prediction_.partitions[at];
            const PartitionDirName name = *parsePartitionDirName(start.dirAfter);
            StartAction action;
            action.op = kept ? StartOp::MarkStray : StartOp::Rename;
            action.file = start.dirAfter;
            action.to = markedDirName(name, "<random>", suffix);
            action.reason = strayReason(belonging, name.partition);
            action.section = "10";
            start.actions.push_back(std::move(action));
            const std::string marked = markedDirName(name, kRandom, suffix);
            orThrow(overlay_->rename(start.dirAfter, marked));
            start.dirAfter = marked;
            if (start.result && !kept) {
                std::uint64_t bytes = 0;
                for (const auto& segment : start.result->segments) {
                    bytes += segment.bytes;
                }
                start.lost.insert(std::ranges::upper_bound(start.lost, start.result->logStart, {}, &LostRange::from),
                                  {start.result->logStart, start.result->logEnd, bytes});
            }
        }
    }

    static std::string topicIdOf(const StartModel& model)
    {
        if (!model.exists(kPartitionMetadataFile)) {
            return {};
        }
        const FileContent content = model.open(kPartitionMetadataFile);
        return readPartitionMetadata(content.bytes()).topicId;
    }

    void renameDir(StartModel& model, const std::string& to)
    {
        orThrow(overlay_->rename(model.dir(), to));
        model.renamedTo(to);
    }

    void finish(bool marker)
    {
        if (aborted_ && identity_.zookeeper) {
            shutDownAfterFailure(*overlay_, prediction_.partitions, rules_, marker);
        }
        if (loaded_ && !aborted_ && marker && !rules_.markerConsumedFirst) {
            orThrow(overlay_->unlink(kCleanShutdownFile));
        }
        if (marker && !exists(kCleanShutdownFile)) {
            StartAction action;
            action.file = kCleanShutdownFile;
            action.reason = {{TR("Startup deletes the clean shutdown file.")}};
            action.section = "2.4";
            prediction_.rootActions.push_back(std::move(action));
        }
        if (!aborted_ && !prediction_.incompatible.empty()) {
            fail(unfitNodeFailure(prediction_.incompatible));
        }
        if (!prediction_.failure) {
            return;
        }
        prediction_.outcome = aborted_ ? StartPrediction::Outcome::StartAborted : StartPrediction::Outcome::DirOffline;
        StartAction action;
        action.op = aborted_ ? StartOp::AbortStart : StartOp::DirOffline;
        action.reason = prediction_.failure->reason;
        action.section = prediction_.failure->section;
        prediction_.rootActions.push_back(std::move(action));
    }

    inline static const std::string kRandom = std::string(32, '0');

    const ReleaseRules rules_;
    std::shared_ptr<Overlay> overlay_;
    Overlay* previous_ = nullptr;
    StartContext context_;
    StartPrediction prediction_;
    OffsetCheckpoint recoveryPoints_;
    OffsetCheckpoint logStarts_;
    StartIdentity identity_;
    std::vector<StartIdentity> others_;
    std::optional<PartitionsElsewhere> elsewhere_;
    std::vector<std::string> withoutTopicId_;
    std::vector<std::pair<std::size_t, Belonging>> strays_; // by place in prediction_.partitions
    bool loaded_ = false;                                   // the loading of partitions has begun
    bool aborted_ = false;
};

} // namespace

Result<StartPrediction> predictStart(const std::shared_ptr<const Directory>& logDir, const StartOptions& options,
                                     const RunContext& context)
{
    const ReadFailures failures;
    try {
        StartPrediction prediction = LogDirStart(logDir, options, context).run();
        failures.throwIfAffected(logDir->displayPath(""));
        if (prediction.outcome == StartPrediction::Outcome::StartAborted && options.predictsNext) {
            StartOptions again = options;
            if (!options.keepsFiles) { // the second startup needs them after all
                again.keepsFiles = true;
                prediction = {};
                prediction = LogDirStart(logDir, again, context).run();
                failures.throwIfAffected(logDir->displayPath(""));
                again.keepsFiles = false;
            }
            if (options.kind != StartOptions::Kind::Auto && rulesOf(options.settings.release).markerConsumedFirst) {
                again.kind = StartOptions::Kind::Auto;
            }
            prediction.next = std::make_shared<const StartPrediction>(
                LogDirStart(prediction.after, again, context).run(prediction.after.get()));
        }
        if (!options.keepsFiles) {
            prediction.after.reset();
        }
        return prediction;
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
