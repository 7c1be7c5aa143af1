#include "core/remedy/repair/planner/vanished_partitions.h"

#include <algorithm>
#include <map>

#include "core/base/kafka_names.h"
#include "core/case/broker_disks.h"
#include "core/case/expected_replicas.h"
#include "core/change/preflight.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/remedy/repair/planner/unproven_loss.h"
#include "core/remedy/repair/repair_steps.h"

namespace core {

namespace {

void listVanishedRecords(RepairWork& work, const Finding& absence, const Case& subject)
{
    const Broker& broker = subject.brokerOf(absence.logDir);
    const std::optional<Offset> logged = loggedEndOf(subject, broker, work.dir());
    const std::optional<Offset> reported = formerEndOfAbsentReplica(absence);
    const Offset end = std::max(logged, reported).value_or(Offset{0});
    if (end > Offset{0}) {
        work.lose({.from = Offset{0}, .to = end});
    }

    // Only a clean shutdown writes down where the log really ended.
    const bool isEndKnown =
        (logged && areLoggedEndsFinal(subject, broker)) || (reported && work.stage().root()->cleanMarker);
    if (!isEndKnown || end <= Offset{0}) {
        work.lose({.from = end, .to = end});
    }
}

/// A KRaft broker rejects a log without its topic ID. In ZooKeeper mode, it writes the file itself.
void writeTopicIdOfVanished(RepairWork& work, const Broker& broker, const Case& subject, const Text& why)
{
    if (!broker.kraft) {
        return;
    }
    const std::string topic = parsePartitionDirName(work.dir()).value().topic;
    const std::shared_ptr<const ClusterState> metadata = subject.newestMetadata(broker, work.run());
    if (metadata == nullptr || !metadata->topicIdByName.contains(topic)) {
        refuse(sentence(TR("The topic ID of %1 is unknown. Add the directory with the metadata log."),
                        {arg::path(work.dir())}));
    }
    partitionMetadataStep(work, metadata->topicIdByName.at(topic), why);
}

/// A move between disks can have left the records elsewhere on the broker, whether Kafka or an operator has made it.
std::optional<Error> refusalOfMovedPartition(const Case& subject, const Broker& broker, const std::string& dir)
{
    // In ZooKeeper mode, a new disk stays an empty folder until the broker starts.
    const std::size_t newDisks = broker.kraft ? 0 : broker.emptyDisks.size();
    if (disksOf(subject, broker, broker.cluster.get()).unseen > newDisks) {
        return refusalOf(sentence(TR("%1 may be on a disk that was not given, or is not mounted. Pass "
                                     "all log directories of the broker."),
                                  {arg::path(dir)}));
    }

    for (const std::shared_ptr<const Directory>& logDir : subject.directoriesOf(broker.logDirs)) {
        ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, logDir->names(""));
        for (const DirEntry& entry : entries) {
            if (entry.name.starts_with(dir + '.') && entry.name.ends_with("-future")) {
                return refusalOf(sentence(TR("%1 is left of a move between disks, and may have the "
                                             "records. Rename it to %2, and check again."),
                                          {arg::path(logDir->displayPath(entry.name)), arg::path(dir)}));
            }
        }
    }
    return std::nullopt;
}

} // namespace

std::vector<ReplicaAccount> accountsOfVanished(const Assessment& assessment)
{
    std::map<std::string, std::vector<const Finding*>> problemsByPartition;
    for (const Finding& finding : assessment.findings) {
        if (isProblem(finding) && finding.has(Trait::Replicas) && !finding.dir.empty()) {
            problemsByPartition[lastName(finding.dir)].push_back(&finding);
        }
    }

    // A partition that has an account on any broker was read, and so has not vanished.
    for (const ReplicaAccount& replica : assessment.accounts) {
        if (problemsByPartition.empty()) { // only saves time
            break;
        }
        problemsByPartition.erase(lastName(replica.name));
    }

    std::vector<ReplicaAccount> accounts;
    for (const auto& [partition, problems] : problemsByPartition) {
        for (const Finding* const finding : problems) {
            // Only the finding about an absent replica has this offset, so the other kinds drop out here.
            const std::optional<Offset> end = formerEndOfAbsentReplica(*finding);
            const bool hadRecords = end && end->value > 0;
            if (!hadRecords) {
                continue;
            }
            // The range is only inferred, because retention may have deleted a part of it before.
            const AccountRange missing{.offsets = {Offset{0}, *end},
                                       .state = OffsetState::Missing,
                                       .location = AccountRange::Location::End,
                                       .inferred = true};
            accounts.push_back({.logDir = finding->logDir, .name = finding->dir, .account = {.ranges = {missing}}});
        }
    }
    return accounts;
}

bool reportsVanishedPartition(const Finding& finding, const Case& subject)
{
    if (!isAmong(finding.id, kAbsentReplica) || finding.severity != Severity::Loss) {
        return false;
    }
    const std::string dir = lastName(finding.partition());
    const auto mayHaveIt = [&](std::size_t logDir) {
        const auto entry = subject.logDirs()[logDir].directory->find(dir);
        return !entry || entry.value();
    };
    const Broker& broker = subject.brokerOf(finding.logDir);
    return parsePartitionDirName(dir) && dir != kClusterMetadataDir &&
           std::ranges::none_of(broker.logDirs, mayHaveIt) && std::ranges::none_of(broker.peerLogDirs, mayHaveIt);
}

Result<RepairOutcome> giveUpVanishedPartition(const RepairStage& logDir, const Finding& absence, const Case& subject,
                                              const RunContext& context)
{
    const std::string dir = lastName(absence.partition());
    const OffsetSet everyOffset({{Offset{0}, Offset{INT64_MAX}}});
    if (std::optional<Error> unproven = refusalOfUnprovenLoss(subject, {absence.logDir, dir}, everyOffset)) {
        return std::move(*unproven);
    }

    const Broker& broker = subject.brokerOf(absence.logDir);
    if (std::optional<Error> moved = refusalOfMovedPartition(subject, broker, dir)) {
        return std::move(*moved);
    }

    return makeRepair(logDir, /*dir=*/{}, broker.settings, context, [&](RepairWork& work) {
        orThrow(work.overlay()->makeDirectory(dir));
        work.enter(dir);
        listVanishedRecords(work, absence, subject);

        const Text why = sentence(TR("The partition starts again at offset 0."));
        writeTopicIdOfVanished(work, broker, subject, why);
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            work.write(work.in(segmentFileName(Offset{0}, suffix)), std::vector<std::byte>(),
                       sentence(TR("Create an empty file")), why);
        }
        for (const char* const file : {kRecoveryPointFile, kLogStartFile, kHighWatermarkFile, kCleanerPointFile}) {
            if (logDir.setCheckpointLine(file, parsePartitionDirName(dir).value(), std::nullopt)) {
                work.note(file, sentence(TR("Remove the entries of the lost partitions")), why);
            }
        }
    });
}

} // namespace core
