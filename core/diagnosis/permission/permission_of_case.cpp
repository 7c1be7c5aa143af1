#include "core/diagnosis/permission/permission_of_case.h"

#include <algorithm>

#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/known_copies.h"
#include "core/diagnosis/brokers/node_roles.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/diagnosis/offsets/put_back_segments.h"
#include "core/diagnosis/permission/permission_reasons.h"
#include "core/diagnosis/permission/replicas_of_case.h"
#include "core/diagnosis/replicas/listed_cluster.h"
#include "core/diagnosis/replicas/stray_records.h"
#include "core/io/path.h"

namespace core {

namespace {

constexpr const char* kEmptyFolderReason =
    TR("An empty log directory can erase the other replicas. Check the files of all nodes together.");

bool hasEmptyFolder(const Case& subject)
{
    return std::ranges::count(subject.evidence().given, GivenPath::Role::EmptyFolder, &GivenPath::role) > 0;
}

/// A check leaves a replica that it cannot read out of its comparison, so finding no difference then proves nothing.
Depth depthOfComparison(const Coverage& coverage)
{
    return coverage.unreadable.empty() ? coverage.depth : Depth::Glance;
}

/// A partition or a file on its own tells too little about its broker, and no broker starts on an abandoned log dir.
bool isGivenAsBroker(const Case& subject, const Broker& broker)
{
    return broker.rootFiles && !broker.successor && wholeLogDirInView(subject, broker).has_value();
}

/// Returns why the simulated startup may differ from the real one, or null if it has seen all that the real one reads.
const char* whyStartupIsUnread(const Case& subject, const Assessment& assessment, const Broker& broker,
                               const StartupReading& reading)
{
    if (reading.hasReadError) {
        return TR("A file could not be read, and may show that a start loses records.");
    }

    const Coverage& coverage = reading.coverage;
    const auto saysOwnNotSent = [&](const Finding& each) {
        return saysNotSent(each) && &subject.brokerOf(each.logDir) == &broker;
    };
    if (std::ranges::any_of(assessment.findings, saysOwnNotSent)) {
        return TR("Startup can truncate files that were not sent. Run seglens preview on the host.");
    }

    if (!coverage.unreadable.empty() || std::ranges::count(subject.unread(), Unread::Kind::Data, &Unread::kind) > 0) {
        return TR("Startup can truncate files that could not be read. Run seglens preview on the host.");
    }

    // A copy can be incomplete, and its broker may have run or been repaired since.
    if (!subject.peerCopies().empty()) {
        return TR("Fetched copies do not show what the other brokers have now. Merge new results.");
    }

    // A ZooKeeper broker takes an empty folder as a further disk, and its assignments show whether it lacks replicas.
    const bool canAddDisk = !broker.kraft && !subject.evidence().partitions.empty();
    if (subject.brokers().size() == 1 && hasEmptyFolder(subject) && !canAddDisk) {
        return kEmptyFolderReason;
    }

    // A KRaft node without a metadata log was only just formatted, or has a metadata.log.dir. Its settings tell.
    const std::optional<std::size_t> unseenLogDirs = disksOf(subject, broker, broker.cluster.get()).unseen;
    if (!unseenLogDirs && coverage.metadataUnread) {
        return TR("The metadata log was not given, and without one a node can drop partitions. The "
                  "directory with __cluster_metadata-0 can rule that out.");
    }
    if (unseenLogDirs.value_or(0) > 0 || !coverage.rootFiles) {
        return TR("Startup can truncate log directories that were not given. Run seglens preview on all of them.");
    }

    const bool assumesCleanShutdown =
        subject.given().kind == StartOptions::Kind::Clean && broker.source != BrokerSource::Stopped;
    const bool isPartial = assessment.coverage.filtered || coverage.otherPartitions > 0 ||
                           assessment.coverage.progress != Coverage::Progress::Done;
    if (isPartial || reading.hasSkippedPartition || assumesCleanShutdown) {
        return TR("The startup was not fully simulated, and can truncate logs. Run seglens preview.");
    }
    return nullptr;
}

/// The case has nothing but the empty folder, and perhaps the broker's settings.
BrokerAtStart brokerOfEmptyFolder(const Case& subject)
{
    BrokerAtStart broker{.startup = {.reason = sentence(kEmptyFolderReason)}};
    const SettingsFile* const settings = subject.evidence().propertiesOf(std::nullopt, /*alone=*/true);
    if (settings == nullptr) {
        return broker;
    }

    broker.identity.node = settings->nodeId;
    for (const auto& [dir, state] : subject.evidence().partitions) {
        if (state.replicas.size() > 1 && std::ranges::count(state.isr, settings->nodeId) > 0) {
            broker.replicas.push_back(
                {.partition = dir, .isAbsent = true, .electable = Tri::Yes, .lacksAcknowledged = true});
        }
    }
    if (settings->properties.contains("process.roles")) {
        broker.startup = {.state = StartState::Unsafe,
                          .reason = sentence(TR("The log directory is empty, and is not formatted."))};
    }
    return broker;
}

void addBrokersWithoutFiles(StartFacts& facts, const Case& subject, std::span<const Finding> findings)
{
    for (const Finding& finding : findings) {
        const std::optional<std::int32_t> node = emptyNodeOf(finding);
        const auto isThatNode = [&node](const BrokerAtStart& each) { return each.identity.node == node; };
        if (node && std::ranges::none_of(facts.brokers, isThatNode)) {
            facts.brokers.push_back({.identity = {.node = node}, .startup = {.reason = finding.sentence}});
        }
    }

    const bool hasGivenData = std::ranges::count(subject.evidence().given, GivenPath::Role::Data, &GivenPath::role) > 0;
    if (facts.brokers.empty() && !hasGivenData && hasEmptyFolder(subject)) {
        facts.brokers.push_back(brokerOfEmptyFolder(subject));
    }
}

/// A startup removes a -delete directory, which may have the records that the partition lacks.
bool isLossBesideDeletedDir(const Case& subject, const Finding& finding)
{
    const std::string dir = lastName(finding.partition());
    const bool isLoss = isProblem(finding) && finding.severity == Severity::Loss && !dir.empty();
    if (!isLoss || subject.brokerOf(finding.logDir).wasRunning()) {
        return false;
    }
    return std::ranges::any_of(setAsideDirsOf(subject, finding.logDir, dir),
                               [](const SetAsideDir& aside) { return aside.files.dir.ends_with("-delete"); });
}

void doubtStartOfBroker(StartFacts& facts, const Finding& finding)
{
    for (BrokerAtStart& broker : facts.brokers) {
        if (std::ranges::count(broker.logDirs, finding.logDir) > 0 && broker.startup.state == StartState::Safe) {
            broker.startup = {.state = StartState::Unknown, .reason = reasonOfFinding(finding)};
        }
    }
}

/// Only the partitions in `dirs` are listed.
void notePutBackSigns(BrokerAtStart& broker, const Case& subject, std::size_t logDir, const std::set<std::string>& dirs)
{
    const std::shared_ptr<const Directory>& directory = subject.logDirs()[logDir].directory;
    const auto root = dirs.empty() ? Error{} : readRoot(*directory);
    for (ReplicaAtStart& replica : broker.replicas) {
        const bool hasUnseenPeer = !replica.isOnlyReplica && !replica.wasCompared;
        if (!root || !hasUnseenPeer || !dirs.contains(replica.partition) || replica.partition == kClusterMetadataDir) {
            continue;
        }
        const Result<PartitionDir> files = glancePartition(directory, replica.partition, root.value());
        const PutBackSigns signs = files ? putBackSignsOf(files.value(), subject, logDir) : PutBackSigns();
        if (signs.areUnexplained) {
            replica.mayBePutBackBelow = signs.end;
        }
    }
}

/// Only partitions with a problem or an earlier repair can have the signs, because a missing index or snapshot is
/// itself a problem.
void notePutBackSigns(StartFacts& facts, const Case& subject, const FindingRefs& findings)
{
    std::map<std::size_t, std::set<std::string>> suspectDirs;
    for (const Finding& finding : findings) {
        if (isProblem(finding)) {
            suspectDirs[finding.logDir].insert(lastName(finding.partition()));
        }
    }
    for (BrokerAtStart& broker : facts.brokers) {
        if (broker.isRunning || !broker.identity.broker) {
            continue;
        }
        for (const std::size_t logDir : broker.logDirs) {
            for (const KnownChange& change : subject.logDirs()[logDir].changes) {
                suspectDirs[logDir].insert(change.dirs.begin(), change.dirs.end());
            }
            notePutBackSigns(broker, subject, logDir, suspectDirs[logDir]);
        }
    }
}

} // namespace

StartFacts startFactsOf(const Case& subject, const Assessment& assessment,
                        const std::map<std::size_t, StartupReading>& readings, const RunContext& context)
{
    StartFacts facts{.hasRepairedCopy = std::ranges::any_of(subject.logDirs(), isRepairedCopy)};
    for (const auto& [index, reading] : readings) {
        const Broker& broker = subject.brokers()[index];
        if (!isGivenAsBroker(subject, broker)) {
            continue;
        }

        BrokerAtStart& added = facts.brokers.emplace_back();
        added.identity = {
            .broker = index, .node = broker.nodeId, .isController = isDedicatedController(subject, broker)};
        // On the volume of another broker, it is still the configured node that would start.
        for (const Finding& finding : assessment.findings) {
            if (const auto configured = configuredNodeOf(finding);
                configured && finding.stepsFrom != nullptr && &subject.brokerOf(finding.logDir) == &broker) {
                added.identity.node = configured;
            }
        }
        added.logDirs = broker.logDirs;
        added.isRunning = broker.wasRunning();
        const bool isOnlyCopyRepaired =
            std::ranges::any_of(broker.logDirs, [&](std::size_t i) { return isRepairedCopy(subject.logDirs()[i]); });
        if (isOnlyCopyRepaired) {
            added.startup.reason = sentence(kOnlyCopyWasRepaired);
        } else if (const char* const why = whyStartupIsUnread(subject, assessment, broker, reading)) {
            added.startup.reason = sentence(why);
        } else {
            added.startup.state = StartState::Safe;
        }
    }

    addBrokersWithoutFiles(facts, subject, assessment.findings);
    addReplicasAtStart(facts, subject,
                       {.differing = assessment.replicas, .depth = depthOfComparison(assessment.coverage)}, context);
    notePutBackSigns(facts, subject, refsTo(assessment.findings));
    return facts;
}

StartPermission permissionAfter(const Assessment& before, const RepairedCase& after, const RunContext& context)
{
    if (before.startFacts == nullptr) {
        return {};
    }
    StartFacts facts = *before.startFacts;
    for (BrokerAtStart& broker : facts.brokers) {
        if (!after.unproven.empty() && broker.startup.state != StartState::Unsafe) {
            broker.startup = {.state = StartState::Unknown, .reason = after.unproven};
        }
    }
    for (const Finding& finding : after.findings) {
        if (isLossBesideDeletedDir(after.files, finding)) {
            doubtStartOfBroker(facts, finding);
        }
    }
    addReplicasAtStart(facts, after.files, {.differing = after.replicas, .depth = depthOfComparison(before.coverage)},
                       context);
    notePutBackSigns(facts, after.files, after.findings);
    return judgeStart(facts, after.findings, LoggedFailures::Ignore);
}

StartPermission judgeStartWithHold(const Assessment& assessment, const Finding* heldFor)
{
    // Beside an unsafe start, a hold only says so again, and may be filed under an intact peer.
    if (heldFor == nullptr || assessment.startFacts == nullptr ||
        assessment.startPermission.state() == StartState::Unsafe) {
        return assessment.startPermission;
    }

    // A failure that only a server log shows may be over by now.
    const Finding& fix = *heldFor;
    const StartCondition held = {.state = fix.has(Trait::Logged) ? StartState::Unknown : StartState::Unsafe,
                                 .reason = reasonOfFinding(fix)};

    StartFacts facts = *assessment.startFacts;
    for (BrokerAtStart& broker : facts.brokers) {
        if (std::ranges::count(broker.logDirs, fix.logDir) > 0) {
            broker.startup = held;
        }
    }
    return judgeStart(facts, refsTo(assessment.findings));
}

const Finding* lossThatStartMakesFinal(const Case& subject, const Assessment& assessment)
{
    UncomparedSourcesCache sources(subject, assessment);
    for (const Finding& finding : assessment.findings) {
        if (!isLossBesideDeletedDir(subject, finding)) {
            continue;
        }

        const std::optional<UncomparedFile> file = sources.of(finding).file;
        if (file && file->entry.ends_with("-delete") &&
            &subject.brokerOf(file->logDir) == &subject.brokerOf(finding.logDir)) {
            return &finding;
        }
    }
    return nullptr;
}

StartPermission holdsOfIncident(const Assessment& assessment, const Incident& incident)
{
    if (assessment.startFacts == nullptr || assessment.startPermission.state() != StartState::Unsafe) {
        return {};
    }

    StartFacts bare;
    for (const BrokerAtStart& broker : assessment.startFacts->brokers) {
        bare.brokers.push_back({.identity = broker.identity, .logDirs = broker.logDirs, .isRunning = broker.isRunning});
    }
    FindingRefs findings{assessment.findings[incident.cause]};
    for (const std::size_t related : incident.related) {
        findings.emplace_back(assessment.findings[related]);
    }

    StartPermission held = judgeStart(bare, findings);
    std::erase_if(held.brokers, [](const BrokerPermission& each) { return each.state() != StartState::Unsafe; });
    return held;
}

} // namespace core
