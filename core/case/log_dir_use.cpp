// The settings file says what the next start opens, and the server log what the last one did. Each configured path
// claims the one log dir whose own path fits it best, and that log dir is in use.
//
// A copy or a mount has other paths than the broker saw, so a log dir that no path claims stays unknown. It takes one
// of these to show that it is not in use:
//   - Replaced. Every configured path has claimed another log dir. Since a settings file can be outdated, the last
//     start must agree, or the two log dirs must share a partition, with which no broker starts.
//   - Abandoned. It has the name of an earlier log.dirs and dates from that time, and the broker found nothing at its
//     new path.
//   - Nested. The broker was last started on the folder above it.
//   - Of another container. The settings file names the log dir and the generated ID of an earlier container.
//
// Where the use stays unknown, the files can still raise a suspicion: of a newer setup, or of a start one level above.

#include "core/case/log_dir_use.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/settings/broker_settings.h"
#include "core/format/java_text.h"
#include "core/io/log_dir_lock.h"
#include "core/storage/input/brokers.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

using UseState = LogDirUse::State;

/// The fit of a folder that lies at the configured path itself.
constexpr std::ptrdiff_t kIsOriginal = PTRDIFF_MAX;

struct FolderAtHand {
    std::string path;
    bool isOnDisk = false;

    static FolderAtHand of(const Directory& directory)
    {
        std::string path = directory.displayPath("");
        path.erase(path.find_last_not_of('/') + 1);
        return {.path = std::move(path), .isOnDisk = directory.diskPath().has_value()};
    }

    FolderAtHand parent() const { return {.path = parentPath(path), .isOnDisk = isOnDisk}; }

    std::ptrdiff_t fit(const std::string& configured) const
    {
        const auto real = isOnDisk && configured.starts_with('/') ? realPath(configured) : std::nullopt;
        return real && real == realPath(path) ? kIsOriginal : equalLastNames(path, configured);
    }

    std::ptrdiff_t bestFit(const std::vector<std::string>& configured) const
    {
        std::ptrdiff_t best = 0;
        for (const std::string& each : configured) {
            best = std::max(best, fit(each));
        }
        return best;
    }
};

/// Unlike the time of the file, its comment survives a copy and is in the time zone of the server log.
std::optional<std::int64_t> timeInMetaProperties(const Directory& logDir)
{
    const Result<FileContent> content = logDir.open(kMetaPropertiesFile);
    return content ? timeInJavaComment(content.value().bytes()) : std::nullopt;
}

/// With KRaft, meta.properties is written before the first start in a log dir, and with ZooKeeper during it.
bool predates(const Directory& logDir, bool kraft, const PrintedLogDirs& own, const PrintedLogDirs& next)
{
    constexpr std::int64_t kPrecisionMs = 1000;
    const std::int64_t latest = kraft ? own.last.time : next.first.time - kPrecisionMs;
    const std::optional<std::int64_t> written = timeInMetaProperties(logDir);
    return written && *written <= latest;
}

/// Whether `one` has a later last record in this partition than `other`.
bool wasWrittenLater(const CaseLogDir& one, const CaseLogDir& other, const std::string& dir)
{
    const auto timeOfLastRecord = [&dir](const CaseLogDir& logDir) {
        const auto partition = glancePartition(logDir.directory, dir, std::make_shared<const RootState>());
        const std::optional<Offset> end = partition ? glanceLogEnd(partition.value()) : std::nullopt;
        return end ? timeOfRecordAt(partition.value(), *end + -1) : std::nullopt;
    };
    const std::optional<TimestampMs> ofOther = timeOfLastRecord(other);
    return ofOther && timeOfLastRecord(one) > ofOther;
}

/// Decides on all log dirs with one node ID.
class UseOfNode {
public:
    UseOfNode(std::vector<CaseLogDir>& logDirs, std::map<std::size_t, const BrokerDirs*> groupOfLogDir,
              const std::vector<CaseInput>& inputs)
        : logDirs_(logDirs)
        , groupOfLogDir_(std::move(groupOfLogDir))
        , inputs_(inputs)
    {
    }

    void decide(const CaseEvidence& evidence, std::int32_t nodeId)
    {
        const bool isOnlyNode = groupOfLogDir_.size() == logDirs_.size();
        story_ = storyOfNodeOrHost(evidence, nodeId, isOnlyNode);
        chooseConfiguredPaths(evidence.propertiesOf(nodeId, isOnlyNode));
        claimed_ = claimsOf(unknown_.configured);

        for (const auto& [logDir, group] : groupOfLogDir_) {
            logDirs_[logDir].use = useOf(logDir);
        }
    }

private:
    const Directory& directoryOf(std::size_t logDir) const { return *logDirs_[logDir].directory; }
    FolderAtHand folderOf(std::size_t logDir) const { return FolderAtHand::of(directoryOf(logDir)); }

    /// Container images come with a settings file that the broker does not use. So where the file and the server log
    /// differ, the file counts only if it is no sample and fits the log dirs at hand.
    void chooseConfiguredPaths(const SettingsFile* file)
    {
        if (story_ != nullptr) {
            ofLastStart_ = configuredDirsIn(story_->printed);
        }
        unknown_.configured = ofLastStart_;

        const auto inFile = file != nullptr ? configuredDirsIn(file->properties) : std::vector<std::string>();
        if (file == nullptr || inFile.empty()) {
            return;
        }
        // A KRaft node fails on an unformatted path before it prints its settings.
        const bool isLogOutdated = failureOfLastStart("not-formatted") != nullptr;
        const bool isCredible = !isLogDirOfSample(inFile.front()) && (isLogOutdated || !claimsOf(inFile).empty());
        if (ofLastStart_.empty() || inFile == ofLastStart_ || isCredible) {
            unknown_.configured = inFile;
            unknown_.settingsFile = file->source;
        }
    }

    /// Returns the path of each log dir that fits it better than any other log dir, and better than any other path.
    std::map<std::size_t, std::string> claimsOf(const std::vector<std::string>& paths) const
    {
        std::map<std::size_t, std::string> claims;
        for (const auto& [logDir, group] : groupOfLogDir_) {
            const FolderAtHand folder = folderOf(logDir);
            const std::ptrdiff_t best = folder.bestFit(paths);
            const auto fitsBest = [&](const std::string& path) { return folder.fit(path) == best; };
            if (best == 0 || std::ranges::count_if(paths, fitsBest) != 1) {
                continue;
            }

            const std::string& path = *std::ranges::find_if(paths, fitsBest);
            const auto fitsAsWell = [&](const auto& entry) {
                const auto& [other, ofOther] = entry;
                return folderOf(other).fit(path) >= best;
            };
            if (std::ranges::count_if(groupOfLogDir_, fitsAsWell) == 1) {
                claims[logDir] = path;
            }
        }
        return claims;
    }

    LogDirUse useOf(std::size_t logDir) const
    {
        LogDirUse use = unknown_;
        const bool isClaimed = claimed_.contains(logDir);
        const bool isLocked = hasRunningBroker(directoryOf(logDir));
        if (const std::optional<std::string> nested = isLocked ? std::nullopt : pathIfNested(logDir)) {
            use.state = UseState::NotInUse;
            use.isNested = true;
            use.path = *nested;
        } else if (isClaimed || isLocked) {
            use.state = UseState::InUse;
            use.path = isClaimed ? claimed_.at(logDir) : "";
        } else {
            const FormerPath former = formerPathOf(logDir);
            use.wasAbandoned = former.isProven && hasFoundNothing();
            if (use.wasAbandoned || isReplaced(logDir, /*wasConfigured=*/!former.path.empty())) {
                use.state = UseState::NotInUse;
                use.path = former.path;
            }
        }
        return use;
    }

    bool isReplaced(std::size_t logDir, bool wasConfigured) const
    {
        const bool areAllFound = !claimed_.empty() && claimed_.size() == unknown_.configured.size();
        const auto own = areAllFound ? partitionNamesIn(directoryOf(logDir)) : std::set<std::string>();
        if (own.empty()) {
            return false;
        }

        bool sharesPartition = false;
        for (const auto& [used, path] : claimed_) {
            // Another cluster can have a node with this ID, and settings of its own.
            if (groupOfLogDir_.at(used)->clusterId != groupOfLogDir_.at(logDir)->clusterId) {
                return false;
            }

            // A backup can have kept the configured name, beside a later copy that was given another.
            const bool mayBeBackup = !wasConfigured && folderOf(used).fit(path) != kIsOriginal;

            // Or both are copies of that log dir, and only one has kept its whole path, as the collector does.
            const bool isBesideCollected =
                !logDirs_[used].collectedPath.empty() && logDirs_[logDir].collectedPath.empty();
            if (mayBeBackup && (isBesideCollected || folderOf(logDir).fit(path) > 0)) {
                return false;
            }

            for (const std::string& name : partitionNamesIn(directoryOf(used))) {
                if (mayBeBackup && wasWrittenLater(logDirs_[logDir], logDirs_[used], name)) {
                    return false;
                }
                sharesPartition = sharesPartition || own.contains(name);
            }
        }
        return sharesPartition || unknown_.configured == ofLastStart_;
    }

    struct FormerPath {
        std::string path = {};
        bool isProven = false; // otherwise a copy of the new log dir may merely have been given that name
    };

    FormerPath formerPathOf(std::size_t logDir) const
    {
        if (story_ == nullptr) {
            return {};
        }

        FormerPath former;
        const FolderAtHand folder = folderOf(logDir);
        const std::vector<PrintedLogDirs>& periods = story_->logDirs;
        for (std::size_t i = 0; i < periods.size(); ++i) {
            const std::map<std::size_t, std::string> claims = claimsOf(periods[i].paths);
            if (!claims.contains(logDir) || folder.fit(claims.at(logDir)) <= folder.bestFit(unknown_.configured)) {
                continue;
            }
            // A log dir with a meta.properties is no copy of an unformatted one.
            former = {.path = claims.at(logDir), .isProven = failureOfLastStart("not-formatted") != nullptr};
            if (!former.isProven && i + 1 < periods.size()) {
                former.isProven =
                    folder.fit(former.path) == kIsOriginal ||
                    predates(directoryOf(logDir), groupOfLogDir_.at(logDir)->kraft, periods[i], periods[i + 1]);
            }
        }
        return former;
    }

    const LogMatch* failureOfLastStart(const char* message) const
    {
        const LogMatch* const first = story_ != nullptr && !story_->matches.empty() ? story_->matches.data() : nullptr;
        const bool isIt = first != nullptr && first->message == &logMessage(message) && keptBrokerDown(first->role);
        return isIt ? first : nullptr;
    }

    /// Otherwise the files may have moved along with the setting.
    bool hasFoundNothing() const
    {
        return story_->startedEmpty || failureOfLastStart("not-formatted") != nullptr ||
               std::ranges::count(story_->matches, &kRestartedEmpty, &LogMatch::message) > 0;
    }

    /// Returns when a broker was first started on this folder. Nothing if it is a log dir in its own right.
    std::optional<std::int64_t> timeOfStartIn(const FolderAtHand& folder) const
    {
        const auto timeOfLock = [](const Directory& top, const std::string& dir) {
            const bool isLogDir = entryOrNone(top, joinPath(dir, kMetaPropertiesFile)).has_value();
            const bool isOfKafka = entryOrNone(top, joinPath(dir, kRecoveryPointFile)).has_value();
            const std::optional<DirEntry> lock = entryOrNone(top, joinPath(dir, kLockFile));
            const bool wasLockedByBroker = lock && !isLockFileOfChange(lock->mode);
            return isOfKafka && !isLogDir && wasLockedByBroker ? std::optional(lock->mtimeMs) : std::nullopt;
        };
        if (folder.isOnDisk) {
            return timeOfLock(*diskDirectory(folder.path, /*hasRootFiles=*/true), "");
        }

        for (const CaseInput& input : inputs_) {
            const Directory* const archive = input.opened.surroundings.get();
            const std::string top = archive != nullptr ? FolderAtHand::of(*archive).path + '/' : "";
            if (archive != nullptr && folder.path.starts_with(top)) {
                return timeOfLock(*archive, folder.path.substr(top.size()));
            }
        }
        return std::nullopt;
    }

    /// Whether the files show a start on the folder above, and none in the log dir since.
    bool wasLastStartedAbove(std::size_t logDir) const
    {
        constexpr std::int64_t kShortestRestartMs = 2000;
        const std::optional<std::int64_t> started = timeOfStartIn(folderOf(logDir).parent());
        return started && *started > groupOfLogDir_.at(logDir)->lastWriteMs + kShortestRestartMs;
    }

    bool hasLastStartFailedAbove(std::size_t logDir, const std::string& configured) const
    {
        const FolderAtHand folder = folderOf(logDir);
        if (std::ranges::count(ofLastStart_, configured) == 0) {
            return false;
        }
        if (const LogMatch* const failure = failureOfLastStart("invalid-directory-name")) {
            const std::string named = joinPath(configured, lastName(folder.path)) + ',';
            return (failure->last.text + failure->last.cause).find(named) != std::string::npos &&
                   timeOfStartIn(folder.parent());
        }
        // A KRaft node gives up before it writes any file.
        return failureOfLastStart("not-formatted") != nullptr &&
               folder.parent().fit(configured) > folder.fit(configured);
    }

    /// Returns the path that log.dirs needs in place of the folder above; empty if the case has no settings.
    std::optional<std::string> pathIfNested(std::size_t logDir) const
    {
        const FolderAtHand folder = folderOf(logDir);
        const FolderAtHand above = folder.parent();
        const auto isFolderAbove = [&above](const std::shared_ptr<const Directory>& directory) {
            return directory != nullptr && FolderAtHand::of(*directory).path == above.path;
        };
        // Inside another log dir it is a backup, and has a finding there.
        if (std::ranges::any_of(logDirs_, isFolderAbove, &CaseLogDir::directory)) {
            return std::nullopt;
        }

        // Without settings, the user's own path says which folder they take for the log dir.
        if (unknown_.configured.empty()) {
            const auto isGiven = [&](const CaseInput& input) { return isFolderAbove(input.opened.surroundings); };
            const bool isNested = std::ranges::any_of(inputs_, isGiven) && wasLastStartedAbove(logDir);
            return isNested ? std::optional(std::string()) : std::nullopt;
        }

        const std::ptrdiff_t ownFit = folder.bestFit(unknown_.configured);
        for (const std::string& configured : unknown_.configured) {
            const std::ptrdiff_t fit = above.fit(configured);
            // A server log also names the folder above after the data was moved down from there.
            const bool isNamedBySettings = fit == kIsOriginal && !unknown_.settingsFile.empty() &&
                                           !realPath(joinPath(above.path, kMetaPropertiesFile));
            const bool isShownByFiles = isNamedBySettings || (fit > 0 && fit >= ownFit && wasLastStartedAbove(logDir));
            if (ownFit != kIsOriginal && (isShownByFiles || hasLastStartFailedAbove(logDir, configured))) {
                return joinPath(configured, lastName(folder.path));
            }
        }
        return std::nullopt;
    }

    std::vector<CaseLogDir>& logDirs_;
    std::map<std::size_t, const BrokerDirs*> groupOfLogDir_;
    const std::vector<CaseInput>& inputs_;
    const LogStory* story_ = nullptr;
    std::vector<std::string> ofLastStart_;
    LogDirUse unknown_;                          // what all log dirs of the node have in common
    std::map<std::size_t, std::string> claimed_; // the configured path of each log dir that has one
};

/// Whether the user has given a folder with root files, and the only log dir was found below it.
bool liesBelowRootFiles(const CaseLogDir& logDir, const CaseInput& input)
{
    const Opened& opened = input.opened;
    if (opened.match != Opened::Match::Below || opened.surroundings == nullptr || opened.archive != nullptr ||
        opened.logDirs != nullptr) {
        return false;
    }
    const std::string given = FolderAtHand::of(*opened.surroundings).path + '/';
    const std::vector<DirEntry> entries = namesOrNone(*opened.surroundings, "");
    const auto isOfLogDir = [](const DirEntry& entry) { return isRootFile(parseFileName(entry.name).kind); };
    return FolderAtHand::of(*logDir.directory).path.starts_with(given) && std::ranges::any_of(entries, isOfLogDir);
}

/// A server log or a settings file can be the earlier container's own. But if each container has generated its node ID,
/// a file with the earlier ID was written by someone who has gone back.
bool isEarlierContainerInUse(const BrokerDirs& group, const std::vector<BrokerDirs>& groups,
                             const std::vector<CaseLogDir>& logDirs)
{
    const auto isIdleNewestWithOtherId = [&](const BrokerDirs& other) {
        // A settings file without an ID applies to both, and so proves nothing.
        const LogDirUse& ofOther = logDirs[other.logDirs.front()].use;
        const bool isIdle = ofOther.state != UseState::InUse && ofOther.settingsFile.empty();
        return group.newerSetup == other.logDirs.front() && other.nodeId != group.nodeId && isIdle;
    };
    const LogDirUse& use = logDirs[group.logDirs.front()].use;
    const bool isNamedBySettings = use.state == UseState::InUse && !use.settingsFile.empty();
    return isNamedBySettings && std::ranges::any_of(groups, isIdleNewestWithOtherId);
}

/// The newest setup of a broker succeeds the others, unless log.dirs has been set back.
void decideSuccessors(std::vector<CaseLogDir>& logDirs, std::vector<BrokerDirs>& groups)
{
    std::map<std::size_t, std::size_t> usedInPlaceOfNewest;
    for (const BrokerDirs& group : groups) {
        if (isEarlierContainerInUse(group, groups, logDirs)) {
            usedInPlaceOfNewest.emplace(*group.newerSetup, group.logDirs.front());
        }
    }

    for (BrokerDirs& group : groups) {
        const std::size_t newest = group.newerSetup.value_or(group.logDirs.front());
        if (!usedInPlaceOfNewest.contains(newest)) {
            const bool isNewestLeft = logDirs[newest].isUnused() && !logDirs[newest].use.isNested;
            group.successor = isNewestLeft ? std::nullopt : group.newerSetup;
        } else if (logDirs[group.logDirs.front()].use.state != UseState::InUse) {
            // The node IDs differ, so UseOfNode has not compared them.
            group.successor = usedInPlaceOfNewest.at(newest);
            for (const std::size_t logDir : group.logDirs) {
                logDirs[logDir].use.state = UseState::NotInUse;
                logDirs[logDir].use.configured = logDirs[*group.successor].use.configured;
            }
        }
    }
}

} // namespace

const LogStory* storyOfNodeOrHost(const CaseEvidence& evidence, std::optional<std::int32_t> nodeId, bool isOnlyNode)
{
    constexpr std::int32_t kFirstGeneratedId = 1001;
    if (const LogStory* const own = evidence.storyOf(nodeId, isOnlyNode)) {
        return own;
    }
    const LogStory* const only = evidence.storyOf(std::nullopt, isOnlyNode);
    return only != nullptr && only->nodeId >= kFirstGeneratedId ? only : nullptr;
}

void decideUseOfLogDirs(std::vector<CaseLogDir>& logDirs, std::vector<BrokerDirs>& groups,
                        const std::vector<CaseInput>& inputs, const CaseEvidence& evidence)
{
    std::map<std::int32_t, std::map<std::size_t, const BrokerDirs*>> byNode;
    for (const BrokerDirs& group : groups) {
        if (const auto nodeId = parseJavaInteger<std::int32_t>(group.nodeId)) {
            for (const std::size_t logDir : group.logDirs) {
                byNode[*nodeId][logDir] = &group;
            }
        }
    }
    for (auto& [nodeId, groupOfLogDir] : byNode) {
        UseOfNode(logDirs, std::move(groupOfLogDir), inputs).decide(evidence, nodeId);
    }
    decideSuccessors(logDirs, groups);

    for (CaseLogDir& logDir : logDirs) {
        const auto isAbove = [&logDir](const CaseInput& input) { return liesBelowRootFiles(logDir, input); };
        logDir.use.mayBeNested = logDir.use.state == UseState::Unknown && std::ranges::any_of(inputs, isAbove);
    }
}

bool separateUnusedLogDirs(std::vector<BrokerDirs>& groups, const std::vector<CaseLogDir>& logDirs)
{
    const auto isUsed = [&logDirs](std::size_t i) { return logDirs[i].use.state == UseState::InUse; };
    // A nested log dir has no replacement. Its broker does not start, and needs it beside its other disks.
    const auto isLeft = [&logDirs](std::size_t i) { return logDirs[i].isUnused() && !logDirs[i].use.isNested; };

    std::map<std::string, std::size_t> usedByNode;
    for (const BrokerDirs& group : groups) {
        if (const auto used = std::ranges::find_if(group.logDirs, isUsed); used != group.logDirs.end()) {
            usedByNode.emplace(group.nodeId, *used);
        }
    }

    std::vector<BrokerDirs> unused;
    for (BrokerDirs& group : groups) {
        if (!usedByNode.contains(group.nodeId) || std::ranges::none_of(group.logDirs, isLeft)) {
            continue;
        }
        BrokerDirs& left = unused.emplace_back(group);
        left.successor = usedByNode.at(group.nodeId);
        std::erase_if(left.logDirs, std::not_fn(isLeft));
        std::erase_if(group.logDirs, isLeft);
    }

    std::erase_if(groups, [](const BrokerDirs& group) { return group.logDirs.empty(); });
    std::ranges::copy(unused, std::back_inserter(groups));
    return !unused.empty();
}

bool isUnusedLogDir(const Case& subject, const Broker& broker)
{
    return broker.successor && subject.logDirs()[broker.logDirs.front()].isUnused();
}

bool isBackInUseSince(const Case& subject, std::size_t logDir, const LogStory& story, const LogMoment& moment)
{
    const CaseLogDir& own = subject.logDirs()[logDir];
    const auto opensIt = [&own](const PrintedLogDirs& period) {
        return std::ranges::count(period.paths, own.use.path) > 0;
    };
    const auto hasBegun = [&moment](const PrintedLogDirs& period) { return !(moment < period.first); };
    const std::vector<PrintedLogDirs>& periods = story.logDirs;
    const auto then = std::find_if(periods.rbegin(), periods.rend(), hasBegun);
    if (own.use.state != UseState::InUse || then == periods.rend() || opensIt(*then)) {
        return false;
    }

    // Until the broker has started there again, a copy of the other log dir may merely have been given this name.
    const auto before = std::find_if(then, periods.rend(), opensIt);
    return before != periods.rend() &&
           (opensIt(periods.back()) || predates(*own.directory, subject.brokerOf(logDir).kraft, *before, *then));
}

std::size_t currentLogDirFor(const Case& subject, std::size_t logDir)
{
    return subject.brokerOf(logDir).successor.value_or(logDir);
}

bool areCopiesOfOneNode(const Broker& one, const Broker& other)
{
    const bool haveSameIds = one.nodeId && one.nodeId == other.nodeId && one.clusterId == other.clusterId;
    return &one != &other && haveSameIds && !one.successor && !other.successor;
}

std::optional<TimestampMs> timeOfRecordAt(const PartitionDir& partition, Offset offset)
{
    const Result<LookupResult> found = findOffset(partition, offset, {}, {.withTruth = false});
    const std::optional<RecordPlace> place = found ? found.value().broker : std::nullopt;
    return place && place->isRecord && place->offset == offset ? std::optional(place->timestamp) : std::nullopt;
}

std::ptrdiff_t equalLastNames(std::string_view one, std::string_view other)
{
    const std::vector<std::string_view> a = piecesOf(one, "/");
    const std::vector<std::string_view> b = piecesOf(other, "/");
    return std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first - a.rbegin();
}

} // namespace core
