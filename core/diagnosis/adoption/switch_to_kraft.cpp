// A log dir from ZooKeeper mode is given KRaft settings, although the cluster was never migrated. The new KRaft
// metadata knows none of its topics, so the broker renames every partition to -stray when it starts. The check:
//   1. Looks for a sign of KRaft: settings with process.roles, or a metadata log.
//   2. Rules out a proper migration. A migrated broker keeps the meta.properties of ZooKeeper mode too, but its
//      metadata knows its old partitions.
//   3. Reports the old partitions that the broker has renamed, with the command that renames them back. If it has
//      renamed none yet, reports the settings that would make it do so.
//
// The state of the KRaft metadata tells how far the switch has come:
//   - There is none, or it has no records: KRaft mode is at most configured or formatted. Only the settings show it.
//   - It is complete, that is, readable from offset 0 on and written by one quorum: KRaft has started. Records from
//     before the time of offset 0 are from ZooKeeper mode.
//   - It has records, but is not complete: a migration cannot be ruled out, so nothing is reported.
//
// Two copies of the metadata are used. `broker.cluster` is the one that this broker acts on, and is null if it has
// none. It tells whether this broker has been in KRaft mode. newestMetadata() is the most advanced copy of any node of
// the cluster, such as a controller. It tells best which topics were migrated.

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/case/commands/command_fact.h"
#include "core/case/commands/rename_command.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/adoption/log_dir_names.h"
#include "core/diagnosis/adoption/lost_metadata.h"
#include "core/diagnosis/adoption/old_replicas.h"

namespace core {

namespace {

constexpr const char* kRolesSetting = "process.roles";

/// Whether these are the settings of a KRaft broker that keeps its metadata log in a log dir. With metadata.log.dir,
/// the metadata of a proper migration could lie where the case does not show it.
bool startsKraftFromLogDirs(const std::map<std::string, std::string>& settings)
{
    const auto valueOf = [&settings](const char* key, const char* ifAbsent) {
        return settings.contains(key) ? settings.at(key) : std::string(ifAbsent);
    };
    constexpr const char* kUnset = "null"; // as the server log prints it
    const bool hasBrokerRole = valueOf(kRolesSetting, "").find("broker") != std::string::npos;
    return hasBrokerRole && valueOf("metadata.log.dir", kUnset) == kUnset;
}

/// Returns the settings file or server log which says that the broker starts in KRaft mode, or an empty string.
std::string sourceOfKraftSettings(const Case& kafkaCase, const Broker& broker)
{
    const CaseEvidence& evidence = kafkaCase.evidence();
    const bool isOnlyBroker = kafkaCase.brokers().size() == 1;

    if (const SettingsFile* const file = evidence.propertiesOf(broker.nodeId, isOnlyBroker)) {
        // Kafka 3 comes with sample files for both modes. If the case has both, it is unknown which one is in use.
        const bool hasZooKeeperFileToo = std::ranges::any_of(evidence.settings, [&](const SettingsFile& other) {
            const bool isOfThisBroker = !other.describesCluster && (isOnlyBroker || other.nodeId == broker.nodeId);
            return isOfThisBroker && other.properties.contains("broker.id") &&
                   !other.properties.contains(kRolesSetting);
        });
        return startsKraftFromLogDirs(file->properties) && !hasZooKeeperFileToo ? file->source : std::string();
    }

    // A broker prints its settings to the server log when it starts.
    const LogStory* const story = evidence.storyOf(broker.nodeId, isOnlyBroker);
    if (story == nullptr || !startsKraftFromLogDirs(story->printed)) {
        return {};
    }
    // A story joins several files, and the settings need not be in one that names the node.
    const auto hasPrintedThem = [story](const LogDigest& log) { return log.printed == story->printed; };
    const auto log = std::ranges::find_if(evidence.logs, hasPrintedThem);
    return log != evidence.logs.end() ? log->source : evidence.logs.front().source;
}

/// Counts the partitions that have a directory which passes the test.
std::int64_t countPartitionsWith(const ReplicasByKey& replicas, const ReplicaTest& test)
{
    std::int64_t count = 0;
    for (const auto& [key, dirs] : replicas) {
        if (std::ranges::any_of(dirs, test)) {
            ++count;
        }
    }
    return count;
}

/// Of several directories of one partition, the one to keep has old records, and among those the most bytes.
const PartitionDir& directoryToKeep(const std::vector<PartitionDir>& dirs, const ReplicaTest& isOld)
{
    return *std::ranges::max_element(dirs, {},
                                     [&](const PartitionDir& each) { return std::pair(isOld(each), each.logBytes()); });
}

/// Returns the names of what KRaft mode has created in the log dir. `replicas` are all its partition dirs.
/// Only one directory of a partition can get its name back, so all others are returned, even a second -stray one.
std::vector<std::string> entriesCreatedByKraft(const Directory& logDir, const ReplicasByKey& replicas,
                                               const ReplicaTest& isOld)
{
    std::vector<std::string> entries;
    if (logDirContains(logDir, kClusterMetadataDir)) {
        entries.emplace_back(kClusterMetadataDir);
    }

    // A client may have created a topic again, so that a partition has a new directory beside the -stray one.
    bool hasNewLogStart = false;
    for (const auto& [key, dirs] : replicas) {
        const PartitionDir& kept = directoryToKeep(dirs, isOld);
        for (const PartitionDir& each : dirs) {
            if (each.dir != kept.dir) {
                entries.push_back(each.dir);
                hasNewLogStart = hasNewLogStart || each.logStartCheckpoint > Offset{0};
            }
        }
    }

    // The log start offset of a new partition would delete the records of the old one that gets its name back.
    if (hasNewLogStart) {
        entries.emplace_back(kLogStartFile);
    }
    return entries;
}

/// Returns the shell command that makes the broker's log dirs fit for ZooKeeper mode again.
Command backToZooKeeperCommand(const Case& kafkaCase, const Broker& broker, const ReplicaTest& isOld,
                               const std::string& workingDir)
{
    Command commands;
    for (const std::size_t index : broker.logDirs) {
        const std::shared_ptr<const Directory>& logDir = kafkaCase.logDirs()[index].directory;
        const auto pathOf = [&](const std::string& entry) {
            return distinctPathInCommand(kafkaCase, *logDir, workingDir, entry);
        };

        ReplicasByKey replicas = replicasIn(kafkaCase, {index}, PartitionDirState::Stray);
        addReplicasIn(logDir, PartitionDirState::Live, replicas);

        // What KRaft has created goes aside first, because a new partition dir has the name that a -stray one needs.
        std::vector<std::string> created = entriesCreatedByKraft(*logDir, replicas, isOld);
        if (!created.empty()) {
            std::ranges::transform(created, created.begin(), pathOf);
            const CommandWords aside = word::path(asidePathOf(kafkaCase, index, workingDir));
            commands.andThen(Command("mkdir %1", {aside}));
            commands.andThen(Command("mv %1 %2", {word::paths(created), aside}));
        }

        std::vector<std::string> strays;
        for (const auto& [key, dirs] : replicas) {
            const PartitionDir& kept = directoryToKeep(dirs, isOld);
            if (kept.name->state == PartitionDirState::Stray) {
                strays.push_back(kept.dir);
            }
        }
        if (!strays.empty()) {
            // A broker trims the preallocated index files of its logs when it shuts down, but not those of -stray
            // directories. With the clean shutdown file, the next start would trust these indexes. Without it, log
            // recovery rebuilds them.
            commands.andThen(Command("rm -f %1", {word::path(pathOf(kCleanShutdownFile))}));
            commands.andThen(renameBackCommand("mv -T", pathOf(""), "-stray", strays));
        }
    }
    return commands;
}

} // namespace

/// Runs the steps at the top of this file for a broker in view whose meta.properties is from ZooKeeper mode. It is
/// declared in lost_metadata.h. The finding is kraft-metadata-reset, in the variant "zookeeper-set-aside" if partitions
/// were renamed, and "zookeeper" if the next start would rename them.
std::optional<Finding> checkSwitchToKraft(const Case& kafkaCase, const Broker& broker, const std::string& workingDir,
                                          const RunContext& context)
{
    // Step 1. A metadata log only counts as a sign if it is complete.
    const std::string kraftSettings = sourceOfKraftSettings(kafkaCase, broker);
    if (kraftSettings.empty() && !isCompleteMetadata(broker.cluster.get())) {
        return std::nullopt; // nothing shows that this is more than an ordinary ZooKeeper broker
    }

    // Step 2.
    const std::shared_ptr<const ClusterState> metadata = kafkaCase.newestMetadata(broker, context);
    const bool metadataIsComplete = isCompleteMetadata(metadata.get());
    const bool metadataHasRecords = metadata != nullptr && metadata->asOf > Offset{0};
    if (metadataHasRecords && !metadataIsComplete) {
        return std::nullopt; // the records of a migration may be in the part that is missing
    }
    const bool kraftHasStarted = metadataIsComplete; // any other metadata is absent or empty here

    // Old records are those from ZooKeeper mode. Until KRaft has started, all records are.
    const ReplicaTest isOld = [&](const PartitionDir& replica) {
        return kraftHasStarted ? beginsBeforeCluster(replica, *metadata) : hasLogBytes(replica);
    };
    const ReplicaTest wasMigrated = [&](const PartitionDir& replica) {
        return kraftHasStarted && isOld(replica) && hasOrHadTopicOf(*metadata, replica);
    };
    const ReplicasByKey live = replicasIn(kafkaCase, broker.logDirs);
    const ReplicasByKey strays = replicasIn(kafkaCase, broker.logDirs, PartitionDirState::Stray);
    if (anyReplica(live, wasMigrated) || anyReplica(strays, wasMigrated)) {
        return std::nullopt;
    }

    // Step 3. Without any metadata log, the -stray directories are not the work of a start in KRaft mode.
    const std::int64_t renamed = broker.cluster != nullptr ? countPartitionsWith(strays, isOld) : 0;
    if (renamed > 0) {
        FindingDraft finding = draftMetadataReset(kafkaCase, broker, "zookeeper-set-aside", renamed);
        finding.phrase("move", commandFact(backToZooKeeperCommand(kafkaCase, broker, isOld, workingDir)));
        return std::move(finding).finish();
    }

    // This finding is about the next start, and only the settings say in which mode that is. A metadata log alone shows
    // no more than an earlier start.
    const std::int64_t atRisk = countPartitionsWith(live, isOld);
    if (atRisk > 0 && !kraftSettings.empty()) {
        FindingDraft finding = draftMetadataReset(kafkaCase, broker, "zookeeper", atRisk);
        finding.file = kMetaPropertiesFile;
        finding.fact("source", escapeName(kraftSettings));
        return std::move(finding).finish();
    }
    return std::nullopt;
}

} // namespace core
