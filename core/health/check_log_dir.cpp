#include "core/health/check_log_dir.h"

#include <algorithm>
#include <map>
#include <new>
#include <utility>

#include "core/health/cached_reads.h"
#include "core/health/check_cache.h"
#include "core/health/dirs/root_check.h"
#include "core/health/node_outlook.h"
#include "core/health/topics/topic_checks.h"
#include "core/input/frozen_dir.h"
#include "core/insight/remote_uploads.h"
#include "core/io/syscalls.h"
#include "core/payload/cluster_settings.h"
#include "core/payload/transaction_log.h"

namespace core {

namespace {

/// Replaces advice to remove a partition directory where that would take more than a broker's spare replica.
void protectData(const LogDirFacts& facts, Finding& finding)
{
    if (finding.id != "dir-delete" && finding.id != "dir-stray" && finding.id != "dir-duplicate-partition" &&
        finding.id != "dir-copied-partition") {
        return;
    }
    if (const auto nested = facts.nestedLogDirs.find(finding.dir); nested != facts.nestedLogDirs.end()) {
        FindingDraft draft(std::move(finding));
        draft.variant("holds-partitions").fact("nested", nested->second);
        finding = std::move(draft).finish();
    } else if (finding.id == "dir-delete" && !facts.root->known) {
        FindingDraft draft(std::move(finding));
        draft.variant("outside-log-dir");
        finding = std::move(draft).finish();
    }
}

/// A check reports only its first error, so the other unreadable files are taken from the listing.
void listUnreadable(const std::string& dir, const std::vector<NamedFile>& files, Coverage& coverage)
{
    for (const NamedFile& file : files) {
        if (!file.entry.readable && file.entry.size > 0 && parseFileName(file.entry.name).kind != FileKind::Foreign) {
            coverage.unreadable.push_back(
                sentence(CORE_TEXT("core", "%1 is not readable by this user."),
                         {arg::path(dir.empty() ? file.entry.name : dir + '/' + file.entry.name)}));
        }
    }
}

class LogDirCheck {
public:
    LogDirCheck(std::span<const LogDirToCheck> logDirs, const CheckOptions& options, const RunContext& context,
                const LogDirEvents& events, std::span<const std::shared_ptr<const Directory>> peers)
        : targets_(logDirs)
        , options_(options)
        , context_(context)
        , events_(events)
    {
        std::vector<std::shared_ptr<const Directory>> directories;
        for (const LogDirToCheck& target : targets_) {
            directories.push_back(target.directory);
        }
        ofBroker_ = internalTopicsIn(directories);
        if (!peers.empty()) {
            directories.insert(directories.end(), peers.begin(), peers.end());
            ofCluster_ = internalTopicsIn(directories);
            clusterReplicas_.emplace(directories, options.cluster);
        }
        options_.uploads = std::make_shared<RemoteUploads>(directories);
    }

    LogDirsChecked run()
    {
        Coverage& coverage = checked_.coverage;
        coverage = {.depth = options_.depth, .partitions = 0, .filtered = !options_.only.empty()};
        for (const LogDirToCheck& target : targets_) {
            Result<LogDirFacts> facts = factsOf(target.directory, target.onlyDirs, options_, context_);
            if (!facts) {
                keep({}, facts.error());
            }
            logDirs_.push_back(facts ? std::move(facts).value() : unreadable(target));
            const RootState& root = *logDirs_.back().root;
            coverage.partitions += logDirs_.back().dirs.size();
            coverage.rootFiles = coverage.rootFiles && root.known;
            coverage.live = coverage.live || root.lock == LockState::Held;
            listUnreadable({}, root.files, coverage);
        }
        checkRoots();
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
        checked_.outlook = node_.outlook(checked_.outlook);
        return checked_;
    }

private:
    struct InternalTopics {
        TopicChecks checks;
        std::shared_ptr<TransactionLog> transactions;
    };

    InternalTopics internalTopicsIn(const std::vector<std::shared_ptr<const Directory>>& directories) const
    {
        return {TopicChecks(directories),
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

    static LogDirFacts unreadable(const LogDirToCheck& target)
    {
        LogDirFacts facts;
        facts.directory = target.directory;
        facts.root = std::make_shared<const RootState>();
        return facts;
    }

    bool isWanted(const Finding& finding) const { return options_.only.empty() || options_.only.contains(finding.id); }

    void tell(std::size_t logDir, Finding finding)
    {
        if (isWanted(finding)) {
            events_.finding(logDir, std::move(finding));
        }
    }

    void tellEarly(std::size_t logDir, const Finding& finding)
    {
        if (events_.early && isWanted(finding)) {
            events_.early(logDir, finding);
        }
    }

    void checkRoots()
    {
        std::vector<std::vector<Finding>> found(logDirs_.size());
        const RootSink sink = [&](std::size_t logDir, Finding finding) {
            protectData(logDirs_[logDir], finding);
            tellEarly(logDir, finding);
            found[logDir].push_back(std::move(finding));
        };
        checkRootFiles(logDirs_, options_, sink);
        checkAcrossDirs(logDirs_, options_, sink);
        checkNode(logDirs_, options_, options_.now.value_or(context_.clock()), sink);
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            if (logDirs_[i].root->known) {
                if (const Status done = node_.addRoot(logDirs_, i, *startsOf(i), found); !done) {
                    keep({}, done.error());
                }
            }
            for (const Finding& finding : found[i]) {
                tell(i, finding);
            }
        }
    }

    std::shared_ptr<StartCache> startsOf(std::size_t logDir) const
    {
        const LogDirToCheck& target = targets_[logDir];
        return target.starts != nullptr ? target.starts : std::make_shared<StartCache>(target.directory);
    }

    bool needsPrediction(std::size_t logDir, const PartitionDir& partition, const std::vector<Finding>& findings) const
    {
        // Log recovery reads whole segments, which a glance must not, unless the caller needs the prediction anyway.
        const bool mayRead = options_.depth != Depth::Glance || targets_[logDir].starts != nullptr;
        if (!isStartKnown(partition, options_)) {
            return mayRead && std::ranges::any_of(findings, isProblem);
        }
        const bool clean = options_.cleanStart.value_or(partition.root->cleanMarker);
        return (partition.name || !partition.root->known) &&
               (mayRead || (clean && !std::ranges::all_of(findings, &Finding::harmless)));
    }

    PartitionChecked summarize(std::size_t logDir, const PartitionDir& partition, std::optional<Error> error,
                               std::vector<Finding>& findings)
    {
        PartitionChecked one;
        one.coverage = {.depth = options_.depth, .rootFiles = partition.root->known};
        if (!error && needsPrediction(logDir, partition, findings)) {
            const bool known = isStartKnown(partition, options_);
            const auto predict = [&] { return startsOf(logDir)->ofPartition(partition, options_, context_); };
            const bool cached = options_.cache != nullptr && logDirs_[logDir].whole;
            if (const Result<StartHandle> start =
                    cached ? options_.cache->start(partition, options_, predict) : predict()) {
                one.outlook = startOutlook(*start.value(), partition.highWatermark, known);
                one.start = known ? start.value() : nullptr;
            } else {
                error = start.error();
            }
        }
        if (one.start != nullptr) {
            agreeOnPartition(findings, *one.start);
        }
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
        return one;
    }

    /// The depth for a partition of this size, which counts against the decode limit.
    Depth takeDepth(std::uint64_t logBytes)
    {
        if (options_.depth != Depth::Decode || !options_.decodeLimitBytes) {
            return options_.depth;
        }
        if (logBytes <= *options_.decodeLimitBytes - decodedBytes_) {
            decodedBytes_ += logBytes;
            return Depth::Decode;
        }
        ++checked_.coverage.undecodedPartitions;
        checked_.coverage.undecodedBytes += logBytes;
        checked_.coverage.decodeLimitBytes = *options_.decodeLimitBytes;
        return Depth::Walk;
    }

    /// A partition that the running broker removes during the check is no longer part of the log dir.
    bool skipsRemoved(const LogDirFacts& facts, const std::string& dir)
    {
        const bool removed =
            facts.whole && facts.root->lock == LockState::Held && isRemovedByBroker(*facts.directory, dir);
        checked_.coverage.partitions -= std::size_t{removed};
        return removed;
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
        std::vector<Finding> findings;
        InternalTopics& internal = internalTopicsFor(partition.value());
        CheckOptions own = options_;
        own.transactionLog = internal.transactions;
        own.depth = takeDepth(partition.value().logBytes());
        if (options_.cluster != nullptr && partition.value().name) {
            const std::optional<MetaProperties>& meta = facts.root->meta;
            own.settings = settingsOfTopic(own.settings, *options_.cluster, partition.value().name->topic,
                                           meta ? nodeIdOf(*meta) : std::nullopt);
        } else if (partition.value().name) {
            own.settings = withDescribedTopic(own.settings, partition.value().name->topic);
        }
        std::optional<CachedReads> cached(std::in_place, partition.value(), context_);
        const Result<CheckScanned> scanned = checkPartition(partition.value(), own, context_, [&](Finding finding) {
            if (finding.id == "pmeta-missing" || finding.id == "pmeta-empty") {
                propose(partition.value(), finding);
            }
            protectData(logDirs_[logDir], finding);
            tellEarly(logDir, finding);
            findings.push_back(std::move(finding));
        });
        if (scanned) {
            checked_.scanned.bytes += scanned.value().bytes;
            checked_.scanned.batches += scanned.value().batches;
            checked_.scanned.records += scanned.value().records;
            checked_.scanned.wrappers += scanned.value().wrappers;
        }
        internal.checks.check(partition.value(), own, targets_[logDir].onlyDirs, context_, [&](Finding finding) {
            tellEarly(logDir, finding);
            findings.push_back(std::move(finding));
        });
        if (skipsRemoved(facts, dir)) {
            return;
        }
        PartitionChecked one =
            summarize(logDir, partition.value(), scanned ? std::nullopt : std::optional(scanned.error()), findings);
        one.coverage.depth = own.depth;
        if (!events_.summary) {
            one.start.reset(); // with thousands of segments it is as large as the findings
        }
        node_.addPartition(partition.value(), own.settings, findings, one.outlook);
        cached.reset();
        for (Finding& finding : findings) {
            tell(logDir, std::move(finding));
        }
        if (events_.summary) {
            events_.summary(partition.value(), one);
        }
        if (events_.checked && !events_.checked(logDir, partition.value())) {
            ended_ = true;
            checked_.coverage.progress = Coverage::Progress::Stopped;
        }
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

    /// The topic id that the file should hold, as far as other partitions tell.
    void propose(const PartitionDir& partition, Finding& finding)
    {
        if (!partition.name) {
            return;
        }
        const ClusterTopic* const known =
            options_.cluster != nullptr ? options_.cluster->topicNamed(partition.name->topic) : nullptr;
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

    std::span<const LogDirToCheck> targets_;
    CheckOptions options_;
    const RunContext& context_;
    const LogDirEvents& events_;
    std::vector<LogDirFacts> logDirs_;
    std::map<std::string, std::optional<std::string>> siblingIds_;
    InternalTopics ofBroker_;
    InternalTopics ofCluster_;
    std::optional<LocalReplicas> clusterReplicas_; // only with peers
    LogDirsChecked checked_;
    NodeOutlook node_{options_, context_};
    std::uint64_t decodedBytes_ = 0;
    bool ended_ = false;
};

} // namespace

LogDirsChecked checkBroker(std::span<const LogDirToCheck> logDirs, const CheckOptions& options,
                           const RunContext& context, const LogDirEvents& events,
                           std::span<const std::shared_ptr<const Directory>> peers)
{
    return LogDirCheck(logDirs, options, context, events, peers).run();
}

} // namespace core
