#include "core/start/start_node.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/payload/cluster_state.h"

namespace core {

namespace {

constexpr std::string_view kMetadataTopicId = "AAAAAAAAAAAAAAAAAAAAAQ";
constexpr std::string_view kNodeFileCheck = "kraft-file-corrupt";

TextArg keyed(std::string_view key, TextArg value)
{
    value.key = key;
    return value;
}

std::optional<int> metadataLevelOf(const ClusterState& cluster)
{
    const auto level = cluster.features.find(kMetadataVersion);
    return level == cluster.features.end() ? std::nullopt : std::optional<int>(level->second);
}

std::optional<NodeFault> levelFault(const ClusterState& cluster, const Release& release)
{
    const ReleaseRules rules = rulesOf(release);
    const MetadataLevels& levels = rules.metadataLevels;
    const auto reason = [&](const char* text, int level, int limit) {
        return sentence(text, {keyed("level", arg::number(level)), keyed("limit", arg::number(limit)),
                               keyed("release", arg::name(releaseText(release)))});
    };
    const std::optional<int> level = metadataLevelOf(cluster);
    const std::optional<RequiredRelease> required = requiredRelease(&cluster);
    if (required && (required->feature != kMetadataVersion || levels.newest == 0) &&
        release < Release{required->release.major, required->release.minor, 0, 0}) {
        return NodeFault{kLevelCheck,
                         "feature",
                         {},
                         sentence(kFeatureTooNew, {keyed("feature", arg::name(required->feature)),
                                                   keyed("level", arg::number(required->level)),
                                                   keyed("release", arg::name(releaseText(release))),
                                                   keyed("neededRelease", arg::name(releaseText(required->release)))})};
    }
    if (level && *level > levels.newest) {
        NodeFault fault{kLevelCheck, "unknown-level", {}, reason(kLevelTooNew, *level, levels.newest)};
        if (const std::optional<Release> needed = firstReleaseWithLevel(*level)) {
            fault.variant = {};
            fault.reason.args.append({keyed("neededRelease", arg::name(releaseText(*needed)))});
        }
        return fault;
    }
    if (level && *level < levels.oldest) {
        return NodeFault{kLevelCheck, "too-old", {}, reason(kLevelTooOld, *level, levels.oldest)};
    }
    const int bootstrap = cluster.quorum.bootstrapLevel.value_or(0);
    if (rules.bootstrapLevelChecked && bootstrap != 0 &&
        (bootstrap < levels.oldest || bootstrap > levels.newestKnown)) {
        return NodeFault{
            kLevelCheck, "bootstrap", kBootstrapFile,
            reason(kBootstrapLevelUnknown, bootstrap, std::clamp(bootstrap, levels.oldest, levels.newestKnown))};
    }
    return std::nullopt;
}

/// A migrated broker keeps meta.properties of version 0, but it has a metadata log.
bool isZooKeeperDir(const StartIdentity& identity, const ClusterState* cluster)
{
    return identity.file == StartIdentity::File::Read && identity.nodeId && !identity.kraft && !identity.metadataLog &&
           cluster == nullptr;
}

bool partitionsLack(const Directory& logDir, const char* file)
{
    const Result<std::vector<DirEntry>> entries = logDir.names("");
    return entries && std::ranges::none_of(entries.value(), [&](const DirEntry& entry) {
               return entry.kind == EntryKind::Directory && logDir.open(entry.name + '/' + file);
           });
}

const char* newestZooKeeperWriter(const Directory& logDir, const StartIdentity& identity)
{
    if (!identity.directoryId.empty()) {
        return "3.9";
    }
    if (!identity.hasClusterId) {
        return !logDir.open(kLogStartFile) && partitionsLack(logDir, kLeaderEpochFile) ? "0.10" : "2.3";
    }
    if (const Result<FileContent> marker = logDir.open(kCleanShutdownFile); marker && marker.value().size() > 0) {
        return "3.9";
    }
    return partitionsLack(logDir, kPartitionMetadataFile) ? "2.8" : "3.6";
}

/// A node registers with the newest metadata.version that its Kafka version supports.
std::optional<Release> registeredRelease(const ClusterState& cluster, std::int32_t node)
{
    const std::optional<int> level = metadataLevelOf(cluster);
    for (const auto* const nodes : {&cluster.quorum.brokers, &cluster.quorum.controllers}) {
        if (const auto own = nodes->find(node); own != nodes->end() && level && own->second.newestLevel >= *level) {
            return firstReleaseWithLevel(own->second.newestLevel);
        }
    }
    return std::nullopt;
}

} // namespace

std::vector<NodeFault> nodeFaults(const ClusterState& cluster, const Release& release)
{
    const ReleaseRules rules = rulesOf(release);
    const QuorumFacts& quorum = cluster.quorum;
    std::vector<NodeFault> faults;
    const auto corrupt = [&](bool applies, std::string_view variant, const std::string& file) {
        if (applies) {
            faults.push_back(
                {kNodeFileCheck, variant, file, sentence(kNodeFileCorrupt, {keyed("name", arg::path(file))})});
        }
    };
    corrupt(rules.kraftReady && quorum.bootstrapLevel == 0, "bootstrap", kBootstrapFile);
    corrupt(rules.kraftReady && !quorum.corruptSnapshot.empty(), {}, quorum.corruptSnapshot);
    corrupt(rules.quorumStateFaultStops && quorum.corruptQuorumState, "quorum-state", kQuorumStateFile);
    if (rules.metadataTopicIdChecked && !quorum.topicId.empty() && quorum.topicId != kMetadataTopicId) {
        faults.push_back({kNodeFileCheck, "topic-id", kPartitionMetadataFile,
                          sentence(kMetadataTopicIdWrong, {keyed("topicId", arg::path(quorum.topicId))})});
    }
    if (std::optional<NodeFault> fault = levelFault(cluster, release)) {
        faults.push_back(std::move(*fault));
    }
    if (const auto& duplicate = quorum.duplicateTopic; duplicate && rules.duplicateTopicStops) {
        faults.push_back({kDuplicateTopicCheck,
                          {},
                          duplicate->file,
                          sentence(kDuplicateTopicRecord, {keyed("offset", arg::offset(duplicate->second.offset.value)),
                                                           keyed("topic", arg::path(duplicate->name))})});
    }
    return faults;
}

NodeStart startNode(const StartIdentity& own, const std::vector<StartIdentity>& others, const StartOptions& options)
{
    const Release& release = options.settings.release;
    const bool metadataLog = own.metadataLog || std::ranges::any_of(others, &StartIdentity::metadataLog);
    NodeStart node;
    if (rulesOf(release).kraftOnly && !metadataLog && isZooKeeperDir(own, options.cluster.get())) {
        node.incompatible =
            sentence(CORE_TEXT("core", "This log dir is from ZooKeeper mode and has no KRaft metadata. Kafka %1 cannot "
                                       "serve it unless the cluster was migrated to KRaft with Kafka 3.9 or older."),
                     {arg::name(releaseText(release))});
    } else if (metadataLog && options.cluster != nullptr) {
        for (const NodeFault& fault : nodeFaults(*options.cluster, release)) {
            if (fault.check == kLevelCheck) {
                node.incompatible = fault.reason;
            } else if (!node.failure) {
                node.failure = StartFailure{StartFailure::Effect::AbortStart, fault.reason, "2.8"};
            }
        }
    }
    if (!node.failure && !node.incompatible.empty() && !options.onlyDir) {
        node.failure = StartFailure{StartFailure::Effect::AbortStart, node.incompatible, "2.8"};
    }
    return node;
}

bool isKnownDirName(const std::string& dir, const ReleaseRules& rules)
{
    switch (parsePartitionDirName(dir).value_or(PartitionDirName{}).state) {
    case PartitionDirState::Delete:
        return rules.knowsDeleteDirs;
    case PartitionDirState::Future:
        return rules.knowsFutureDirs;
    case PartitionDirState::Stray:
        return rules.knowsStrayDirs;
    case PartitionDirState::Live:
        break;
    }
    return dir != kRemoteIndexCache || rules.knowsRemoteIndexCache;
}

std::optional<Release> olderWriterOf(const Directory& logDir, const ClusterState* cluster, const Release& assumed)
{
    const StartIdentity identity = identityOf(logDir, assumed);
    std::optional<Release> writer;
    if (isZooKeeperDir(identity, cluster)) {
        writer = parseRelease(newestZooKeeperWriter(logDir, identity));
    } else if (cluster != nullptr && identity.nodeId) {
        writer = registeredRelease(*cluster, *identity.nodeId);
    } else if (identity.kraft && identity.directoryId.empty()) {
        writer = parseRelease("3.6");
    }
    return writer && *writer < assumed ? writer : std::nullopt;
}

Text olderWriterNote(const Release& writer, StartupResult result, StartupResult assumed)
{
    const auto note = [&](const char* same, const char* different) {
        return sentence(result == assumed ? same : different, {arg::name(releaseText(writer))});
    };
    if (result == StartupResult::Fails) {
        return note(CORE_TEXT("core", "Kafka %1 fails too (the files suggest %1 or older)."),
                    CORE_TEXT("core", "The files appear to be from Kafka %1 or older. Kafka %1 fails to load them."));
    }
    if (result == StartupResult::LosesRecords) {
        return note(
            CORE_TEXT("core", "Kafka %1 loses records too (the files suggest %1 or older)."),
            CORE_TEXT("core",
                      "The files appear to be from Kafka %1 or older. Kafka %1 starts on them, but loses records."));
    }
    return note(
        CORE_TEXT("core", "Kafka %1 starts too (the files suggest %1 or older)."),
        CORE_TEXT("core",
                  "The files appear to be from Kafka %1 or older. Kafka %1 starts on them and discards no records."));
}

std::optional<RequiredRelease> requiredRelease(const ClusterState* cluster)
{
    const std::optional<int> level = cluster == nullptr ? std::nullopt : metadataLevelOf(*cluster);
    const std::optional<Release> needed = level ? firstReleaseWithLevel(*level) : std::nullopt;
    if (!needed) {
        return std::nullopt;
    }
    RequiredRelease required{kMetadataVersion, *level, *needed};
    for (const auto& [feature, itsLevel] : cluster->features) {
        if (const auto release = firstReleaseWithFeature(feature, itsLevel); release && required.release < *release) {
            required = {feature, itsLevel, *release};
        }
    }
    return required;
}

Text downgradeNote(const ClusterState* cluster)
{
    const std::optional<RequiredRelease> required = requiredRelease(cluster);
    if (!required) {
        return {};
    }
    return sentence(
        CORE_TEXT("core", "%1 %2 requires Kafka %3 or newer: an older version fails at startup."),
        {arg::name(required->feature), arg::number(required->level), arg::name(releaseText(required->release))});
}

} // namespace core
