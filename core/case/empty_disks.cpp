// The last step of opening a case (case.cpp): decides whose the empty folders beside the log dirs are. A disk that is
// not mounted, or was replaced, leaves an empty folder, and nothing in it names its broker.
//   1. A folder that the settings of a host name as a log dir is that host's (hosts.h).
//   2. For each stopped broker in view, count the disks that it should have and that are not in the case.
//   3. Give each other folder that is named like a log dir to the broker that still lacks a disk and whose paths are
//      most like the folder's.
// A folder that no broker takes stays in Case::emptyDirs(). It may be all that is left of another broker.

#include <algorithm>

#include "core/case/broker_disks.h"
#include "core/case/case.h"
#include "core/case/case_evidence.h"
#include "core/io/path.h"

namespace core {

namespace {

/// Tells whether a broker has a known ID and is seen with all its partitions, so that an absent one means something.
bool isSeenWhole(const Case& subject, const Broker& broker)
{
    // Without root files, such as meta.properties, the log dirs may be only a few partitions that someone has copied.
    // onlyDirs() has a value if the user asked about some partitions only. The first log dir stands for the others.
    return broker.rootFiles && broker.nodeId && !subject.logDirs()[broker.logDirs.front()].onlyDirs().has_value();
}

/// Tells whether kafka-topics.sh --describe names a broker that is not in the case.
bool describesAbsentBroker(const Case& subject)
{
    const auto isAbsent = [&subject](std::int32_t node) {
        return std::ranges::count(subject.brokers(), std::optional(node), &Broker::nodeId) == 0;
    };
    return std::ranges::any_of(subject.evidence().partitions, [&](const auto& described) {
        const auto& [dir, partition] = described;
        return std::ranges::any_of(partition.replicas, isAbsent);
    });
}

/// A log dir that cannot be read may have the partition.
bool mayHavePartitionDir(const Case& subject, const Broker& broker, const std::string& dir)
{
    return std::ranges::any_of(broker.logDirs, [&](std::size_t i) {
        const auto entry = subject.logDirs()[i].directory->find(dir);
        const bool lookupFailed = !entry;
        return lookupFailed || entry.value().has_value();
    });
}

/// ZooKeeper keeps no list of a broker's log dirs. But if kafka-topics.sh --describe assigns it a replica that is in
/// none of them, the broker has one more.
bool lacksDescribedReplica(const Case& subject, const Broker& broker)
{
    if (!isSeenWhole(subject, broker)) {
        return false;
    }

    // Among the folders of several brokers, the empty one can as well be the only log dir of a broker that is absent.
    // With one broker, the folders are taken for the disks of one host, and --describe naturally names other brokers
    // too.
    const auto seenWhole =
        std::ranges::count_if(subject.brokers(), [&subject](const Broker& each) { return isSeenWhole(subject, each); });
    if (seenWhole > 1 && describesAbsentBroker(subject)) {
        return false;
    }

    return std::ranges::any_of(subject.evidence().partitions, [&](const auto& described) {
        const auto& [dir, partition] = described;
        return partition.hasReplica(*broker.nodeId) && !mayHavePartitionDir(subject, broker, dir);
    });
}

/// Step 1. Returns the index of the broker whose start the empty log dirs of the host would spoil. There is none if the
/// host has no other log dir, which is a finding of its own.
std::optional<std::size_t> brokerOfHost(const Case& subject, const Host& host)
{
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const Broker& broker = subject.brokers()[logDir.broker];
        if (hostOfLogDir(subject.evidence().hosts, *logDir.directory) != &host || broker.nodeId != host.nodeId) {
            continue;
        }
        // A ZooKeeper broker starts with a new disk, which is harmless if it still has all its replicas.
        const bool hasAllReplicas =
            !broker.kraft && !subject.evidence().partitions.empty() && !lacksDescribedReplica(subject, broker);
        const bool lacksDisk = broker.logDirs.size() < host.configuredDirs;
        if (broker.inView && !broker.running && lacksDisk && !hasAllReplicas) {
            return logDir.broker;
        }
    }
    return std::nullopt;
}

/// Removes the folder with this full path from `folders`, which may name it within a given folder. Returns that name.
std::optional<std::string> takeEmptyDir(std::vector<std::string>& folders, const std::string& path)
{
    const std::string resolved = realPath(path).value_or(path);
    const auto found = std::ranges::find_if(folders, [&](const std::string& folder) {
        return folder == path || folder == resolved || path.ends_with('/' + folder);
    });
    if (found == folders.end()) {
        return std::nullopt;
    }
    std::string name = std::move(*found);
    folders.erase(found);
    return name;
}

/// Step 2. Returns how many empty folders the broker may take. Each one that it takes gets a finding, and is part of
/// the broker's predicted startup. That startup lies ahead only for a stopped broker.
///
/// `unseen` counts the log dirs that the broker's settings or its registration list and that were not given. It has no
/// value if neither lists them.
std::size_t countLackingDisks(const Case& subject, const Broker& broker)
{
    if (!broker.inView || broker.running) {
        return 0;
    }
    if (broker.kraft) {
        return disksOf(subject, broker, broker.cluster.get()).unseen.value_or(0);
    }

    // A ZooKeeper broker takes a folder only if --describe shows that it lacks a replica. Its settings then give the
    // number of disks, and without them one is assumed. Settings that are not in the folder of its host are not enough,
    // since they may list a disk that is only about to be added.
    if (lacksDescribedReplica(subject, broker)) {
        return disksOf(subject, broker, broker.cluster.get()).unseen.value_or(1);
    }
    return 0;
}

std::size_t commonPrefixLength(std::string_view a, std::string_view b)
{
    return static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

/// Tells whether the folder's name and that of some log dir begin alike for half their length, as "data1" and "data2".
bool isNamedLikeLogDir(const Case& subject, const std::string& folder)
{
    const std::string name = folderNameOf(folder);
    return std::ranges::any_of(subject.logDirs(), [&name](const CaseLogDir& logDir) {
        const std::string other = folderNameOf(logDir.directory->displayPath(""));
        return 2 * commonPrefixLength(name, other) >= std::max(name.size(), other.size());
    });
}

/// Returns how many leading characters the folder's path shares with that of one of the broker's log dirs. The folder
/// is named either within the given folder or archive ("broker-1/data2") or in full ("/mnt/data2"), so both paths of
/// each log dir are compared.
std::size_t pathSharedWith(const Case& subject, const Broker& broker, const std::string& folder)
{
    std::size_t shared = 0;
    for (const std::size_t i : broker.logDirs) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        shared = std::max(shared, commonPrefixLength(folder, logDir.path));
        shared = std::max(shared, commonPrefixLength(folder, logDir.directory->displayPath("")));
    }
    return shared;
}

/// Step 3. Returns the index of the broker, and of the first one if several are equally close. `lackingDisks` has the
/// count of step 2 for each broker.
std::optional<std::size_t> ownerOfEmptyDir(const Case& subject, const std::vector<std::size_t>& lackingDisks,
                                           const std::string& folder)
{
    std::optional<std::size_t> owner;
    std::size_t mostShared = 0;
    for (std::size_t i = 0; i < lackingDisks.size(); ++i) {
        const Broker& broker = subject.brokers()[i];
        const bool stillLacksDisk = broker.emptyDisks.size() < lackingDisks[i];
        if (!stillLacksDisk || !isNamedLikeLogDir(subject, folder)) {
            continue;
        }
        const std::size_t shared = pathSharedWith(subject, broker, folder);
        if (!owner || shared > mostShared) {
            owner = i;
            mostShared = shared;
        }
    }
    return owner;
}

} // namespace

void Case::assignEmptyDirs()
{
    for (const Host& host : evidence_->hosts) {
        const std::optional<std::size_t> owner = brokerOfHost(*this, host);
        for (const std::string& path : host.emptyDirs) {
            const std::optional<std::string> shortName = takeEmptyDir(emptyDirs_, path);
            if (owner) {
                // With several inputs, a name within one of them does not tell the host.
                brokers_[*owner].emptyDisks.push_back(inputs_.size() == 1 ? shortName.value_or(path) : path);
            }
        }
    }
    if (emptyDirs_.empty()) {
        return;
    }

    std::vector<std::size_t> lackingDisks;
    std::ranges::transform(brokers_, std::back_inserter(lackingDisks),
                           [this](const Broker& broker) { return countLackingDisks(*this, broker); });

    std::vector<std::string> withoutOwner;
    for (const std::string& folder : emptyDirs_) {
        if (const std::optional<std::size_t> owner = ownerOfEmptyDir(*this, lackingDisks, folder)) {
            brokers_[*owner].emptyDisks.push_back(folder);
        } else {
            withoutOwner.push_back(folder);
        }
    }
    emptyDirs_ = std::move(withoutOwner);
}

} // namespace core
