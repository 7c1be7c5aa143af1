// The brokers of a case (case.cpp): which log dirs each has, what time it is for it, and which settings it has.
//
// Log dirs are grouped by the IDs in their meta.properties (core/storage/input/brokers.h). A server.properties can then
// join groups, because a disk with a wrong cluster ID looks like a broker of another cluster.
//
// A setting is taken from the user's options, or else from a settings file, or else from the server log. The Kafka
// version is taken from the user's options, or else from the server log, or else from the files.
// A broker that is only context is not checked, so it gets no settings from the evidence.
//
// A group of log dirs has a "successor" if its broker has begun anew in another log dir, as when a new container has
// created /kafka/kafka-logs-NEW_ID beside /kafka/kafka-logs-OLD_ID. The old files then still have the IDs of the node
// and the cluster, but no broker will start on them again. So has a log dir that the settings no longer name
// (log_dir_use.h).

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/case/broker_disks.h"
#include "core/case/case.h"
#include "core/case/case_evidence.h"
#include "core/case/log_dir_use.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

std::optional<std::int32_t> parsedNodeId(const std::string& text)
{
    std::int32_t id = 0;
    const bool parsed = std::from_chars(text.data(), text.data() + text.size(), id).ec == std::errc{};
    return parsed ? std::optional(id) : std::nullopt;
}

/// Joins groups of different clusters into one broker if they have the node ID of this server.properties, and its
/// log.dirs lists them together.
void joinByLogDirsSetting(std::vector<BrokerDirs>& groups, const std::vector<CaseLogDir>& logDirs,
                          const SettingsFile& file)
{
    if (!file.nodeId) {
        return;
    }
    std::multiset<std::string> listedNames = logDirNamesIn(file.properties);
    const auto nameOf = [&logDirs](std::size_t i) { return folderNameOf(logDirs[i].directory->displayPath("")); };
    // A name that is listed twice, as in /disk1/data and /disk2/data, does not tell which log dir is meant.
    const auto isListedOnce = [&](std::size_t i) { return listedNames.count(nameOf(i)) == 1; };
    const auto isOfThisFile = [&](const BrokerDirs& group) {
        const bool isOfEarlierSetup = group.newerSetup.has_value();
        const bool isThisNode = group.nodeId == std::to_string(*file.nodeId) && !isOfEarlierSetup;
        return isThisNode && std::ranges::all_of(group.logDirs, isListedOnce);
    };

    const auto first = std::ranges::find_if(groups, isOfThisFile);
    if (first == groups.end()) {
        return;
    }

    // The first group uses up its names, so that isOfThisFile() from now on rejects another group with one of them.
    // With log.dirs=/var/data, the copies prod/data and staging/data of node 1 are two brokers, and not two disks of
    // one.
    for (const std::size_t i : first->logDirs) {
        listedNames.erase(nameOf(i));
    }

    for (auto other = std::next(first); other != groups.end();) {
        if (other->clusterId != first->clusterId && isOfThisFile(*other)) {
            first->mixedClusters = true;
            std::ranges::copy(other->logDirs, std::back_inserter(first->logDirs));
            other = groups.erase(other);
        } else {
            ++other;
        }
    }
}

/// A log dir without an ID passes for a further disk of the only known broker, unless the settings beside it are those
/// of another node. Returns whether there was such a log dir.
bool separateLogDirsOfOtherHosts(std::vector<BrokerDirs>& groups, const std::vector<CaseLogDir>& logDirs,
                                 const CaseEvidence& evidence)
{
    const auto hostOf = [&](std::size_t logDir) { return hostOfLogDir(evidence.hosts, *logDirs[logDir].directory); };
    std::vector<BrokerDirs> others;
    for (BrokerDirs& group : groups) {
        if (group.logDirs.size() == 1 || group.nodeId.empty()) {
            continue;
        }
        const auto isOnOwnHost = [&](std::size_t logDir) {
            return hostOf(logDir) != nullptr && hostOf(logDir)->nodeId == parsedNodeId(group.nodeId);
        };
        if (std::ranges::none_of(group.logDirs, isOnOwnHost)) {
            continue;
        }

        for (const std::size_t logDir : std::exchange(group.logDirs, {})) {
            BrokerDirs alone = groupByBroker({logDirs[logDir].directory}, LogDirOrigin::Found).front();
            if (alone.nodeId.empty() && hostOf(logDir) != nullptr && !isOnOwnHost(logDir)) {
                alone.logDirs = {logDir};
                others.push_back(std::move(alone));
            } else {
                group.logDirs.push_back(logDir);
            }
        }
    }
    std::ranges::copy(others, std::back_inserter(groups));
    return !others.empty();
}

/// Returns when a checkpoint or another root file was last written, which a broker does for as long as it runs.
std::optional<TimestampMs> newestRootFileTime(const Directory& logDir)
{
    if (!logDir.hasRootFiles()) {
        return std::nullopt;
    }
    std::optional<TimestampMs> newest;
    for (const DirEntry& entry : namesOrNone(logDir, "")) {
        if (entry.kind != EntryKind::File || !isRootFile(parseFileName(entry.name).kind)) {
            continue;
        }
        // names() leaves out the times, which would cost a system call for every partition.
        if (const std::optional<DirEntry> found = entryOrNone(logDir, entry.name)) {
            newest = std::max(newest, std::optional(TimestampMs{found->mtimeMs}));
        }
    }
    return newest;
}

/// Chooses the Kafka version that wrote the files, or else the newest, unless the user or a server log has named one.
void chooseKafkaVersion(Settings& settings, const std::optional<WriterVersion>& writer)
{
    // The version shares the enum of all settings. For the version, BrokerFile means a server log (no server.properties
    // states one), and ClusterMetadata means that the broker's files show it, in ZooKeeper mode too.
    const bool isFromServerLog = settings.releaseSource == SettingSource::BrokerFile;
    if (settings.isReleaseGiven() || isFromServerLog) {
        return;
    }
    if (writer) {
        settings.release = writer->release;
        settings.releaseSource = SettingSource::ClusterMetadata;
    } else {
        settings.release = kNewestRelease;
        settings.releaseSource = SettingSource::Default;
    }
}

} // namespace

void Case::groupBrokers()
{
    // Fetched copies come last, and are grouped apart. One with only the partitions that a broker lacks would otherwise
    // pass for a disk of that broker with a wrong ID.
    std::vector<std::shared_ptr<const Directory>> directories;
    std::vector<std::shared_ptr<const Directory>> copies;
    for (const CaseLogDir& logDir : logDirs_) {
        (logDir.isPeerCopy ? copies : directories).push_back(logDir.directory);
    }
    std::vector<BrokerDirs> groups = groupByBroker(directories, origin_);
    for (BrokerDirs& donor : groupByBroker(copies, LogDirOrigin::Found)) {
        for (std::size_t& logDir : donor.logDirs) {
            logDir += directories.size();
        }
        donor.newerSetup.reset();
        groups.push_back(std::move(donor));
    }

    const std::size_t groupsByIds = groups.size();
    for (const SettingsFile& file : evidence_->settings) {
        joinByLogDirsSetting(groups, logDirs_, file);
    }
    const bool wereJoined = groups.size() < groupsByIds;
    const bool hadOtherHosts = separateLogDirsOfOtherHosts(groups, logDirs_, *evidence_);
    decideUseOfLogDirs(logDirs_, groups, inputs_, *evidence_);
    const bool wereSeparated = separateUnusedLogDirs(groups, logDirs_) || hadOtherHosts;
    // `takenAs` is a line for the user, such as "Reading 2 log dirs as the disks of broker 1." A single input got its
    // line when it was opened, before the settings were known, so that line is wrong once groups have changed.
    if ((wereJoined || wereSeparated) && inputs_.size() == 1) {
        inputs_.front().opened.takenAs = describeBrokers(groups);
    }

    for (const BrokerDirs& group : groups) {
        // Log dirs that were left behind lose their cluster ID, so that nothing takes them for a member of the cluster.
        Broker broker{.logDirs = group.logDirs,
                      .peerLogDirs = peerLogDirs(groups, group),
                      .clusterId = group.successor ? "" : group.clusterId,
                      .nodeId = parsedNodeId(group.nodeId),
                      .kraft = group.kraft,
                      .successor = group.successor,
                      .inContainer = !group.container.empty()};
        for (const std::size_t i : group.logDirs) {
            logDirs_[i].broker = brokers_.size();
            broker.rootFiles = broker.rootFiles || logDirs_[i].directory->hasRootFiles();
            broker.inView = broker.inView || logDirs_[i].isInView();
        }
        brokers_.push_back(std::move(broker));
    }

    // Several inputs get one such line for the whole case. Without any root files there were no IDs to group by, and so
    // there is nothing to tell. The line would also call fetched copies brokers.
    if (inputs_.size() > 1 && logDirs_.size() > 1 && peerCopies_.empty() &&
        std::ranges::any_of(brokers_, &Broker::rootFiles)) {
        takenAs_ = describeBrokers(groups);
    }
}

/// Finds out whether the broker is running. Its time is then the present, and otherwise when it last ran. The ages of
/// its segments are judged at that time, so the answer about copied files does not change with the date.
void Case::readClock(std::size_t broker, const RunContext& context)
{
    bool running = false;
    std::optional<TimestampMs> lastWrite;
    for (const std::size_t i : brokers_[broker].logDirs) {
        running = running || hasRunningBroker(*logDirs_[i].directory);
        lastWrite = std::max(lastWrite, newestRootFileTime(*logDirs_[i].directory));
    }
    brokers_[broker].running = running;
    ownTimes_[broker] = running ? context.clock() : lastWrite;
}

/// Reads nothing and starts from what the user has stated (given_), so it can be called again when those statements or
/// the metadata change.
void Case::settleTimesAndSettings()
{
    for (std::size_t i = 0; i < brokers_.size(); ++i) {
        Broker& broker = brokers_[i];
        broker.timeGiven = given_.now.has_value();
        broker.time = given_.now ? given_.now : ownTimes_[i];

        broker.settings = given_.settings;

        // A fetched copy is compared by the settings of its topics, which with ZooKeeper only the evidence has.
        const auto isFetched = [this](std::size_t logDir) { return logDirs_[logDir].isPeerCopy; };
        if (broker.inView || std::ranges::any_of(broker.logDirs, isFetched)) {
            // The only broker of a case also takes a single log or settings file that does not show its node ID.
            evidence_->addSettings(broker.settings, broker.nodeId, /*alone=*/brokers_.size() == 1);
        }
        chooseKafkaVersion(broker.settings, broker.writer);

        // One server.properties may stand for all brokers, and its ID would be wrong for all but one of them.
        if (brokers_.size() > 1) {
            broker.settings.given.erase("node.id");
            broker.settings.given.erase("broker.id");
            if (const std::optional<std::int32_t> configured = otherNodeOfHost(*this, broker)) {
                broker.settings.given["node.id"] = std::to_string(*configured);
            }
        }
    }
}

} // namespace core
