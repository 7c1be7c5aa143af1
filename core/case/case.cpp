// Opens a case, and answers simple questions about it. The constructor only calls the steps:
//   1. case_inputs.cpp gathers the evidence, takes the inputs apart into log dirs, and lists what was not read.
//   2. case_brokers.cpp groups the log dirs into brokers by their meta.properties. Disks that the caller states
//      beside the inputs (StartOptions::otherLogDirs) then join the first broker, for whose log dir they were stated.
//   3. Each broker in view gets its clock, then from case_metadata.cpp its cluster metadata and its Kafka version.
//      When all are read, each learns what the newer metadata of its peers assigns to it.
//   4. case_brokers.cpp merges what the user has stated with what the evidence and the files say.
//   5. case_sources.cpp decides how the files of each broker got here.
//   6. empty_disks.cpp gives each empty folder to the broker that lacks a disk.
// The changed copies of a case are made in case_variants.cpp, and the journals are read in case_changes.cpp.

#include "core/case/case.h"

#include <algorithm>

#include "core/broker/cleanup/retention.h"
#include "core/case/case_evidence.h"
#include "core/case/unsent_files.h"
#include "core/case/work_counts.h"
#include "core/io/disk_place.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

std::optional<std::vector<std::string>> CaseLogDir::onlyDirs() const
{
    std::vector<std::string> dirs;
    std::set<std::string_view> seen;
    for (const CaseView& view : views) {
        if (!view.dirs) {
            return std::nullopt;
        }
        for (const std::string& dir : *view.dirs) {
            if (seen.insert(dir).second) {
                dirs.push_back(dir);
            }
        }
    }
    return dirs;
}

const CaseView* CaseLogDir::viewOf(const std::string& dir) const
{
    const auto found = std::ranges::find_if(
        views, [&dir](const CaseView& view) { return !view.dirs || std::ranges::count(*view.dirs, dir) > 0; });
    return found == views.end() ? nullptr : &*found;
}

Settings Broker::settingsOf(const std::string& topic) const
{
    return settingsOfTopic(settings, cluster.get(), topic, nodeId);
}

Settings Broker::settingsOf(const PartitionDir& partition) const
{
    return partition.name ? settingsOf(partition.name->topic) : settings;
}

bool Broker::hasDeletedTopicOf(const PartitionDir& partition) const
{
    return cluster != nullptr && partition.metadata && partition.name &&
           cluster->isDeletedForGood(partition.metadata->topicId, partition.name->topic);
}

TimestampMs Broker::timeOf(const PartitionDir& partition) const
{
    if (timeGiven) {
        return *time;
    }
    // A partition can have been written after the last checkpoint, or have been copied without any root file.
    return std::max(time.value_or(TimestampMs{0}), latestFileTime(partition));
}

Case::Case(std::vector<CaseInput> inputs, StartOptions given, const RunContext& context, const CaseEvidence* evidence)
    : given_(std::move(given))
{
    // Tests count the cases, to show that the window does not open one needlessly.
    ++casesOpened;

    ReadFailures failures;
    std::vector<CaseInput> copies;
    for (CaseInput& input : inputs) {
        std::vector<CaseInput>& list = input.isPeerCopy ? copies : inputs_;
        list.push_back(std::move(input));
    }

    gatherEvidence(evidence, context);
    LogDirsByIdentity added;
    for (std::size_t input = 0; input < inputs_.size(); ++input) {
        addLogDirsOf(input, added);
    }
    for (const CaseInput& copy : copies) {
        addPeerCopy(copy, added);
    }
    listEmptyDirs();
    listUnread();

    groupBrokers();
    addOtherDisksOfFirstBroker(added);
    noteWhatArchivesLack(logDirs_);
    attachManifests();

    ownTimes_.resize(brokers_.size());
    for (std::size_t broker = 0; broker < brokers_.size(); ++broker) {
        if (brokers_[broker].inView) {
            readClock(broker, context);
            readMetadataAndVersion(brokers_[broker], context);
        }
    }
    catchUpWithPeers(context);

    settleTimesAndSettings();
    readSources();
    settleSources();
    assignEmptyDirs();

    failures.adopt(evidence_->readFailures);
    readFailures_ = failures.ofReads();
}

std::size_t Case::indexOf(const Directory* directory) const
{
    auto found = std::ranges::find(logDirs_, directory, [](const CaseLogDir& each) { return each.directory.get(); });

    // Of a log dir that was given twice, the case has kept the first Directory, and the caller may have the second.
    if (found == logDirs_.end() && directory != nullptr && directory->diskPath()) {
        const std::optional<std::string> path = realPath(*directory->diskPath());
        found = std::ranges::find_if(logDirs_, [&path](const CaseLogDir& each) {
            return path && realPath(each.directory->diskPath().value_or("")) == path;
        });
    }

    // The caller has no directory, or one that is no log dir of the case. Nothing is in view only in a case without log
    // dirs, or in a copy from viewing() that names none.
    if (found == logDirs_.end()) {
        found = std::ranges::find_if(logDirs_, &CaseLogDir::isInView);
    }
    return found == logDirs_.end() ? 0 : static_cast<std::size_t>(found - logDirs_.begin());
}

std::vector<std::shared_ptr<const Directory>> Case::directoriesOf(const std::vector<std::size_t>& logDirs) const
{
    std::vector<std::shared_ptr<const Directory>> directories;
    std::ranges::transform(logDirs, std::back_inserter(directories),
                           [this](std::size_t i) { return logDirs_[i].directory; });
    return directories;
}

StartOptions Case::contextOf(std::size_t logDir) const
{
    // A case has no log dir if none of the given paths could be used.
    StartOptions options = given_;
    if (logDirs_.empty()) {
        return options;
    }

    const Broker& broker = brokerOf(logDir);
    options.settings = broker.settings;
    options.cluster = broker.cluster;

    // A folder of partitions without root files only counts as a disk of the broker if the user says so.
    const auto isDisk = [this](const std::shared_ptr<const Directory>& directory) {
        return directory->hasRootFiles() || std::ranges::count(given_.otherLogDirs, directory) > 0;
    };
    options.otherLogDirs.clear();
    for (const std::size_t other : broker.logDirs) {
        if (other != logDir && isDisk(logDirs_[other].directory)) {
            options.otherLogDirs.push_back(logDirs_[other].directory);
        }
    }
    return options;
}

StartOptions Case::startOptions(std::size_t logDir) const
{
    StartOptions options = contextOf(logDir);
    if (logDirs_.empty()) {
        return options;
    }

    const Broker& broker = brokerOf(logDir);
    options.now = broker.time;
    options.place = placeOf(*logDirs_[logDir].directory);

    // With `checksIdentity`, a missing or foreign meta.properties makes the predicted startup fail. That concerns the
    // log dir as a whole, so a user who asks about only some partitions gets them loaded all the same.
    const bool isWholeInView = !logDirs_[logDir].onlyDirs();
    options.checksIdentity = isWholeInView;

    // The broker would start with its empty disk too, so the prediction gets an empty directory in its stead.
    if (!broker.emptyDisks.empty()) {
        options.otherLogDirs.push_back(memoryDirectory({}));
    }
    return options;
}

Case caseOf(std::shared_ptr<const Directory> logDir, StartOptions given, const RunContext& context)
{
    CaseInput input{.opened = {.directory = std::move(logDir)}};
    return {{std::move(input)}, std::move(given), context};
}

} // namespace core
