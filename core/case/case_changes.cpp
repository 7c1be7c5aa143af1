// Tells each log dir of a case which changes Seglens has made to it. Every change leaves a journal in the backup
// folder, which names its log dir by the real path. The checks need these to report an interrupted change, and to stay
// silent about a loss that the user has accepted.
//
// readChanges() takes the changes from the journals on disk. assumeChanges() serves the check of a repair that is only
// planned: it adds the plans as if they had been executed, so that what they give up is not reported as damage.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case.h"
#include "core/case/case_evidence.h"
#include "core/change/executor.h"
#include "core/change/plan.h"

namespace core {

namespace {

/// Returns the path by which a journal would name this log dir. An overlay has the path of what it lies on. The result
/// is empty for a log dir in memory. One in an archive keeps its shown path, by which a simulated change names it.
std::string pathInJournals(const CaseLogDir& logDir)
{
    const std::string path = logDir.directory->displayPath("");
    return path.empty() ? path : realPath(path).value_or(path);
}

bool concernsLogDir(const KnownChange& change, const CaseLogDir& logDir, const std::string& path)
{
    if (change.isPacked || change.logDir != path) {
        return false;
    }
    // If the user gave the copy /tmp/orders-0, the "log dir" is /tmp, which has no root files. A change to /tmp/other-0
    // names the same log dir, but has nothing to do with this case.
    const auto isInView = [&logDir](const std::string& dir) { return logDir.viewOf(dir) != nullptr; };
    return logDir.directory->hasRootFiles() || std::ranges::any_of(change.dirs, isInView);
}

/// Replaces the changes of each log dir by those of `changes` that concern it. Those that came in its archive stay
/// in front, since they were made before any change to this copy.
void distributeChanges(const std::vector<KnownChange>& changes, std::vector<CaseLogDir>& logDirs)
{
    for (CaseLogDir& logDir : logDirs) {
        std::erase_if(logDir.changes, [](const KnownChange& change) { return !change.isPacked; });
        if (changes.empty()) {
            continue; // the usual case, which need not resolve any path
        }
        const std::string path = pathInJournals(logDir);
        std::ranges::copy_if(changes, std::back_inserter(logDir.changes),
                             [&](const KnownChange& change) { return concernsLogDir(change, logDir, path); });
    }
}

bool isKnownToBeReplicated(const Case& subject, const Broker& broker, const std::string& dir)
{
    const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
    const ClusterTopic* const topic = broker.cluster != nullptr ? broker.cluster->topicNamed(name.topic) : nullptr;
    if (topic != nullptr && topic->partitions.contains(name.partition)) {
        return topic->partitions.at(name.partition).replicas.size() > 1;
    }
    if (const auto& described = subject.evidence().partitions; described.contains(dir)) {
        return described.at(dir).replicas.size() > 1;
    }
    return std::ranges::any_of(broker.peerLogDirs, [&](std::size_t peer) {
        return entryOrNone(*subject.logDirs()[peer].directory, dir).has_value();
    });
}

/// A salvage sees one disk, and records all that it could not copy. Where the case shows another replica, nobody has
/// accepted that loss, and it stays a problem until the records are restored.
void reopenLossesOfReplicas(const Case& subject, CaseLogDir& logDir)
{
    const Broker& broker = subject.brokers()[logDir.broker];
    for (KnownChange& change : logDir.changes) {
        if (change.verb == "salvage") {
            std::erase_if(change.gaps,
                          [&](const LostRange& gap) { return isKnownToBeReplicated(subject, broker, gap.dir); });
        }
    }
    std::erase_if(logDir.changes, [](const KnownChange& each) { return each.verb == "salvage" && each.gaps.empty(); });
}

/// A repair deletes the clean shutdown file to force log recovery. That is no crash, unless the broker has run since:
/// `lastWrite`, the time of its newest root file, then lies after the last change.
bool lacksCleanShutdownFileByRepair(const CaseLogDir& logDir, std::optional<TimestampMs> lastWrite)
{
    if (logDir.changes.empty() || !lastWrite || lastWrite->value > logDir.changes.back().endedMs) {
        return false;
    }
    return std::ranges::any_of(logDir.changes, [](const KnownChange& change) {
        if (change.isPacked) {
            return false; // its journal's path means nothing on this host
        }
        const Result<ChangeRecord> record = changeAt(change.journal);
        return record && std::ranges::count(record.value().files, kCleanShutdownFile) > 0;
    });
}

} // namespace

bool CaseLogDir::wasChangedHere() const
{
    return !std::ranges::all_of(changes, &KnownChange::isPacked);
}

void Case::readChanges(const std::string& backupRoot, const RunContext& context)
{
    backupRoot_ = backupRoot;
    if (backupRoot.empty()) {
        distributeChanges({}, logDirs_);
        return;
    }
    std::vector<std::string> paths;
    std::ranges::transform(logDirs_, std::back_inserter(paths), pathInJournals);
    ReadFailures failures;
    failures.adopt(readFailures_);
    distributeChanges(knownChanges(paths, backupRoot, context.withoutProgress()), logDirs_);
    readFailures_ = failures.ofReads();

    for (CaseLogDir& logDir : logDirs_) {
        reopenLossesOfReplicas(*this, logDir);
        BrokerSource& source = ownSources_.at(logDir.broker);
        const bool seemsCrashed = source == BrokerSource::Crashed || source == BrokerSource::CrashedOrCopied;
        if (seemsCrashed && lacksCleanShutdownFileByRepair(logDir, ownTimes_.at(logDir.broker))) {
            source = BrokerSource::Stopped;
        }
    }
    settleSources();
}

void Case::assumeChanges(const Case& before, std::span<const RepairPlan> plans)
{
    std::vector<KnownChange> changes;
    for (const CaseLogDir& logDir : before.logDirs_) {
        std::ranges::copy(logDir.changes, std::back_inserter(changes));
    }
    for (const RepairPlan& plan : plans) {
        if (!plan.isEmpty()) {
            changes.push_back(plannedChange(plan));
        }
    }
    backupRoot_ = before.backupRoot_;
    distributeChanges(changes, logDirs_);
}

} // namespace core
