#include "core/start/start_node.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/batch.h"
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

/// A controller validates each FeatureLevelRecord as it replays it, and not only the final level.
std::optional<NodeFault> replayedLevelFault(const ClusterState& cluster, const Release& release)
{
    for (const auto& [feature, level] : cluster.quorum.highestLevels) {
        const auto current = cluster.features.find(feature);
        const std::optional<Release> needed = firstReleaseWithFeature(feature, level);
        if ((current == cluster.features.end() || current->second < level) && needed &&
            release < Release{needed->major, needed->minor, 0, 0}) {
            return NodeFault{
                kLevelCheck,
                "replayed",
                {},
                sentence(kFeatureReplayed, {keyed("feature", arg::name(feature)), keyed("level", arg::number(level)),
                                            keyed("release", arg::name(releaseText(release))),
                                            keyed("neededRelease", arg::name(releaseText(*needed)))})};
        }
    }
    return std::nullopt;
}

/// Brokers registered without any metadata.version, as they did up to Kafka 3.2.
bool predatesLevels(const ClusterState& cluster)
{
    return !metadataLevelOf(cluster) && !cluster.lacksRecords() && !cluster.quorum.brokers.empty() &&
           std::ranges::all_of(cluster.quorum.brokers, [](const auto& each) { return each.second.newestLevel == 0; });
}

std::optional<NodeFault> levelFault(const ClusterState& cluster, const Release& release, bool controller)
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
    if (rules.kraftOnly && predatesLevels(cluster)) {
        return NodeFault{
            kLevelCheck, "missing", {}, sentence(kLevelMissing, {keyed("release", arg::name(releaseText(release)))})};
    }
    const int bootstrap = cluster.quorum.bootstrapLevel.value_or(0);
    if (rules.bootstrapLevelChecked && bootstrap != 0 &&
        (bootstrap < levels.oldest || bootstrap > levels.newestKnown)) {
        return NodeFault{
            kLevelCheck, "bootstrap", kBootstrapFile,
            reason(kBootstrapLevelUnknown, bootstrap, std::clamp(bootstrap, levels.oldest, levels.newestKnown))};
    }
    return controller ? replayedLevelFault(cluster, release) : std::nullopt;
}

bool hasUnknownLevel(const ClusterState& cluster)
{
    return metadataLevelOf(cluster) > rulesOf(kNewestRelease).metadataLevels.newest;
}

/// Metadata from the future shows that the broker is newer than any version that Seglens could assume for it.
bool isJudgedByKnownRelease(const ClusterState& cluster, const Settings& settings)
{
    return settings.isReleaseGiven() || !hasUnknownLevel(cluster);
}

/// Only for a version that the user, the log or the node's registration names.
std::optional<NodeFault> recordTypeFault(const ClusterState& cluster, const Settings& settings)
{
    const std::optional<UnknownRecord>& record = cluster.quorum.unknownRecord;
    const bool assumed = settings.releaseSource == SettingSource::Default && !settings.isReleaseGiven();
    const bool newer = Release{settings.release.major, settings.release.minor, 0, 0} > kNewestRelease;
    if (!record || record->isOfVendor() || assumed || newer) {
        return std::nullopt;
    }
    return NodeFault{"kraft-record-unknown",
                     {},
                     record->file,
                     sentence(kUnknownRecordType, {keyed("type", arg::number(record->type)),
                                                   keyed("release", arg::name(releaseText(settings.release)))})};
}

std::optional<BatchHeader> firstValidBatch(Bytes log)
{
    const std::optional<BatchHeader> first = readBatchHeader(log, 0);
    const bool valid =
        first && first->magic <= 2 && computeBatchCrc(log.first(first->size), first->magic) == first->crc;
    return valid ? first : std::nullopt;
}

/// A migrated broker keeps meta.properties of version 0, but it has a metadata log.
bool isZooKeeperDir(const StartIdentity& identity, const ClusterState* cluster)
{
    return identity.file == StartIdentity::File::Read && identity.nodeId && !identity.kraft && !identity.metadataLog &&
           cluster == nullptr;
}

} // namespace

Text gapReason(Offset gap)
{
    return sentence(kMetadataLogGap, {keyed("offset", arg::offset(gap.value))});
}

Text unknownInMetadata(const ClusterState* cluster)
{
    if (cluster == nullptr) {
        return {};
    }
    if (hasUnknownLevel(*cluster)) {
        return sentence(CORE_TEXT("core", "metadata.version %1 is newer than Seglens knows, so the next startup is not "
                                          "predicted."),
                        {arg::number(*metadataLevelOf(*cluster))});
    }
    if (const std::optional<UnknownRecord>& record = cluster->quorum.unknownRecord) {
        return sentence(CORE_TEXT("core", "The metadata log has records of type %1, which Seglens does not know. They "
                                          "may change the topics, and Apache Kafka does not start with them up to "
                                          "version %2."),
                        {arg::name(std::to_string(record->type)), arg::name(releaseText(kNewestRelease))});
    }
    if (cluster->unknownCount == 0) {
        return {};
    }
    return {{CORE_TEXT_N("core", "Seglens cannot decode %n records of the metadata log, so the next startup is not "
                                 "predicted."),
             "Seglens cannot decode %n record of the metadata log, so the next startup is not predicted."},
            {},
            static_cast<std::int64_t>(cluster->unknownCount)};
}

std::vector<NodeFault> nodeFaults(const ClusterState& cluster, const Settings& settings,
                                  std::optional<std::int32_t> node)
{
    const Release& release = settings.release;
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
    if (isJudgedByKnownRelease(cluster, settings)) {
        std::optional<NodeFault> fault = levelFault(cluster, release, node && quorum.voters.contains(*node));
        if (fault || (fault = recordTypeFault(cluster, settings))) {
            faults.push_back(std::move(*fault));
        }
    }
    if (const auto& duplicate = quorum.duplicateTopic; duplicate && rules.duplicateTopicStops) {
        faults.push_back({kDuplicateTopicCheck,
                          {},
                          duplicate->file,
                          sentence(kDuplicateTopicRecord, {keyed("offset", arg::offset(duplicate->second.offset.value)),
                                                           keyed("topic", arg::path(duplicate->name))})});
    }
    if (quorum.gap) {
        faults.push_back({"kraft-log-gap", {}, {}, gapReason(*quorum.gap)});
    }
    return faults;
}

StartFailure unfitNodeFailure(Text reason)
{
    return {
        .effect = StartFailure::Effect::AbortStart, .reason = std::move(reason), .section = "2.8", .nodeUnfit = true};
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
        for (const NodeFault& fault : nodeFaults(*options.cluster, options.settings, own.nodeId)) {
            if (fault.check == kLevelCheck) {
                node.incompatible = fault.reason;
            } else if (!node.failure) {
                node.failure = unfitNodeFailure(fault.reason);
            }
        }
    }
    if (!node.failure && !node.incompatible.empty() && !options.onlyDir) {
        node.failure = unfitNodeFailure(node.incompatible);
    }
    return node;
}

Text unreadableFormat(const Directory& logDir, const std::string& dir, const Release& release)
{
    const ReleaseRules rules = rulesOf(release);
    const Result<std::vector<DirEntry>> entries = rules.readsZstd ? std::vector<DirEntry>() : logDir.names(dir);
    if (!entries) {
        return {};
    }
    for (const DirEntry& entry : entries.value()) {
        const FileName name = parseFileName(entry.name);
        if (name.kind != FileKind::Log || name.state != FileState::Live) {
            continue;
        }
        const Result<FileContent> log = logDir.open(joinPath(dir, entry.name));
        const std::optional<BatchHeader> first = firstValidBatch(log ? log.value().bytes() : Bytes());
        if (!first) {
            continue;
        }
        const TextArgs args = {arg::name(releaseText(release)), arg::path(joinPath(dir, entry.name)),
                               arg::number(first->magic)};
        if (first->magic > rules.newestMagic) {
            return sentence(CORE_TEXT("core", "Kafka %1 cannot read %2, which has message format %3."), args);
        }
        if (first->codec() == CodecId::Zstd) {
            return sentence(CORE_TEXT("core", "Kafka %1 cannot read %2, which is compressed with zstd."), args);
        }
    }
    return {};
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
