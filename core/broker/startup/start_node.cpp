// Before a KRaft node loads any log, it reads its quorum files and replays the metadata log. nodeFaults() lists what
// would stop it there: a corrupt file, a feature level or record type that its Kafka version does not support, a
// duplicate topic, or a gap. Both the startup prediction (startNode()) and the checks use that list, so they agree.
//
// A level is the number of a feature such as metadata.version. Each Kafka version supports a range of them.

#include "core/broker/startup/start_node.h"

#include <algorithm>
#include <fmt/ranges.h>

#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/format/batch.h"
#include "core/format/file_name.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/vendor_level.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// Kafka's Uuid.METADATA_TOPIC_ID, which is the same in every cluster.
constexpr std::string_view kMetadataTopicId = "AAAAAAAAAAAAAAAAAAAAAQ";
constexpr std::string_view kNodeFileCheck = "kraft-file-corrupt";

/// Names an argument, for a {key} in a sentence and as a fact of the finding.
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

/// The version without its patch number.
Release releaseLineOf(const Release& release)
{
    return {release.major, release.minor, 0, 0};
}

/// A controller validates each FeatureLevelRecord as it replays it, and not only the final level.
std::optional<NodeFault> replayedLevelFault(const ClusterState& cluster, const Release& release)
{
    for (const auto& [feature, level] : cluster.quorum.highestLevels) {
        const auto current = cluster.features.find(feature);
        const std::optional<Release> needed = firstReleaseWithFeature(feature, level);
        const bool wasLowered = current == cluster.features.end() || current->second < level;
        if (wasLowered && needed && release < releaseLineOf(*needed)) {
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

/// Whether the cluster is from Kafka 3.2 or older, which had no metadata.version: the log has none, no broker's
/// registration states a supported level (newestLevel is 0), and no lost record could have held one.
bool predatesLevels(const ClusterState& cluster)
{
    return !metadataLevelOf(cluster) && !hasOnlyVendorsLevel(cluster.features) && !cluster.lacksRecords() &&
           !cluster.quorum.brokers.empty() &&
           std::ranges::all_of(cluster.quorum.brokers, [](const auto& each) { return each.second.newestLevel == 0; });
}

/// The first feature level, if any, with which this Kafka version cannot run.
std::optional<NodeFault> levelFault(const ClusterState& cluster, const Release& release, bool controller)
{
    const ReleaseRules rules = rulesOf(release);
    const MetadataLevels& levels = rules.metadataLevels;
    const auto reason = [&](const char* text, int level, int limit) {
        return sentence(text, {keyed("level", arg::number(level)), keyed("limit", arg::number(limit)),
                               keyed("release", arg::name(releaseText(release)))});
    };

    // A feature needs a newer Kafka. If it is metadata.version, the next branch has the better message, unless this
    // Kafka version supports no level at all.
    const std::optional<RequiredRelease> required = requiredRelease(&cluster);
    if (required && (required->feature != kMetadataVersion || levels.newest == 0) &&
        release < releaseLineOf(required->release)) {
        return NodeFault{kLevelCheck,
                         "feature",
                         {},
                         sentence(kFeatureTooNew, {keyed("feature", arg::name(required->feature)),
                                                   keyed("level", arg::number(required->level)),
                                                   keyed("release", arg::name(releaseText(release))),
                                                   keyed("neededRelease", arg::name(releaseText(required->release)))})};
    }

    const std::optional<int> level = metadataLevelOf(cluster);
    if (level && *level > levels.newest) {
        NodeFault fault{kLevelCheck, "unknown-level", {}, reason(kLevelTooNew, *level, levels.newest)};
        // The usual finding names the version to upgrade to. The variant remains if Seglens knows none.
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

    // Level 0 stands for a corrupt bootstrap.checkpoint, which nodeFaults() reports.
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

/// A metadata.version above all known ones shows that the broker is newer than any Kafka version that Seglens could
/// assume for it. Its levels are then judged only if the user has given a version.
bool isJudgedByKnownRelease(const ClusterState& cluster, const Settings& settings)
{
    return settings.isReleaseGiven() || !hasUnknownLevel(cluster);
}

/// The metadata log has a record type that no known Kafka version has. That is a fault only for a version that the
/// user, the log or the node's registration names: a newer Kafka, or a vendor's, may know the type.
std::optional<NodeFault> recordTypeFault(const ClusterState& cluster, const Settings& settings)
{
    const std::optional<UnknownRecord>& record = cluster.quorum.unknownRecord;
    const bool assumed = settings.releaseSource == SettingSource::Default && !settings.isReleaseGiven();
    const bool newer = releaseLineOf(settings.release) > kNewestRelease;
    if (!record || record->isOfVendor() || assumed || newer) {
        return std::nullopt;
    }
    return NodeFault{"kraft-record-unknown",
                     {},
                     record->file,
                     sentence(kUnknownRecordType, {keyed("type", arg::number(record->type)),
                                                   keyed("release", arg::name(releaseText(settings.release)))})};
}

/// `kraft` alone does not tell: a broker that was migrated to KRaft keeps meta.properties of version 0. It has a
/// metadata log, though, in this log dir or in another one (`cluster`).
bool isZooKeeperDir(const StartIdentity& identity, const ClusterState* cluster)
{
    return identity.file == StartIdentity::File::Read && identity.nodeId && !identity.kraft && !identity.metadataLog &&
           cluster == nullptr;
}

} // namespace

std::vector<std::int64_t> configuredVoterIds(const Settings& settings)
{
    const auto voters = settings.given.find("controller.quorum.voters");
    if (voters == settings.given.end()) {
        return {};
    }
    std::set<std::int64_t> ids;
    for (const std::string_view voter : piecesOf(voters->second, ", \t")) {
        if (voter.empty()) {
            continue;
        }
        const std::optional<std::int64_t> id = settingNumber(voter.substr(0, voter.find('@')));
        if (!id) {
            return {};
        }
        ids.insert(*id);
    }
    return {ids.begin(), ids.end()};
}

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
        return sentence(
            TR("metadata.version %1 is newer than any that Seglens knows, so the next startup cannot be predicted."),
            {arg::number(*metadataLevelOf(*cluster))});
    }
    if (const std::optional<UnknownRecord>& record = cluster->quorum.unknownRecord) {
        return sentence(TR("The metadata log has records of type %1, which Seglens does not know. These records may "
                           "change the topics. Apache Kafka %2 and older do not start with them."),
                        {arg::name(std::to_string(record->type)), arg::name(releaseText(kNewestRelease))});
    }
    if (cluster->unknownCount == 0) {
        return {};
    }
    return {{TR_N("Seglens cannot decode %n records of the metadata log, so the next startup is not "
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
    // kraftReady is false for the versions in which KRaft was a preview. A bootstrapLevel of 0 stands for a corrupt
    // file, and a missing file has none.
    corrupt(rules.kraftReady && quorum.bootstrapLevel == 0, "bootstrap", kBootstrapFile);
    corrupt(rules.kraftReady && !quorum.corruptSnapshot.empty(), {}, quorum.corruptSnapshot);
    corrupt(rules.quorumStateFaultStops && quorum.corruptQuorumState, "quorum-state", kQuorumStateFile);
    if (rules.metadataTopicIdChecked && !quorum.topicId.empty() && quorum.topicId != kMetadataTopicId) {
        faults.push_back({kNodeFileCheck, "topic-id", kPartitionMetadataFile,
                          sentence(kMetadataTopicIdWrong, {keyed("topicId", arg::path(quorum.topicId))})});
    }

    if (isJudgedByKnownRelease(cluster, settings)) {
        const bool isController = node && quorum.voters.contains(*node);
        std::optional<NodeFault> fault = levelFault(cluster, release, isController);
        if (!fault) {
            fault = recordTypeFault(cluster, settings);
        }
        if (fault) {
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

std::optional<NodeFault> changedVotersFault(const StartIdentity& identity, const Settings& settings)
{
    const std::vector<std::int64_t> configured = configuredVoterIds(settings);
    if (configured.empty() || identity.storedVoters.empty() || std::ranges::equal(configured, identity.storedVoters)) {
        return std::nullopt;
    }
    const auto listOf = [](const auto& ids) { return arg::name(fmt::format("[{}]", fmt::join(ids, ", "))); };
    return NodeFault{"kraft-voters-changed",
                     {},
                     kQuorumStateFile,
                     sentence(kVotersDiffer,
                              {keyed("configured", listOf(configured)), keyed("stored", listOf(identity.storedVoters)),
                               keyed("release", arg::name(releaseText(settings.release)))})};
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
            sentence(TR("This log directory is from ZooKeeper mode and has no KRaft metadata. Kafka %1 cannot "
                        "serve it unless the cluster was migrated to KRaft with Kafka 3.9 or older."),
                     {arg::name(releaseText(release))});
    } else if (metadataLog && options.cluster != nullptr) {
        for (const NodeFault& fault : nodeFaults(*options.cluster, options.settings, own.nodeId)) {
            // A level fault means that the files are intact and the Kafka version is the wrong one. It becomes the
            // failure below, unless there is another.
            if (fault.check == kLevelCheck) {
                node.incompatible = fault.reason;
            } else if (!node.failure) {
                node.failure = unfitNodeFailure(fault.reason);
            }
        }
    }

    const auto other = std::ranges::find_if(others, &StartIdentity::metadataLog);
    const StartIdentity& ofMetadataLog = own.metadataLog || other == others.end() ? own : *other;
    if (const std::optional<NodeFault> fault = changedVotersFault(ofMetadataLog, options.settings);
        fault && !node.failure) {
        node.failure = unfitNodeFailure(fault->reason);
    }

    // A prediction for a single partition goes on, to show what this Kafka version does with its files.
    if (!node.failure && !node.incompatible.empty() && !options.onlyDir) {
        node.failure = unfitNodeFailure(node.incompatible);
    }
    return node;
}

Text unreadableFormat(const Directory& logDir, const std::string& dir, const Release& release)
{
    const ReleaseRules rules = rulesOf(release);
    // zstd is the newest addition to the format, so a version that reads it reads everything.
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
        const std::optional<BatchHeader> first = validBatchAt(log ? log.value().bytes() : Bytes(), 0);
        if (!first || first->magic > 2) {
            continue;
        }

        const TextArgs args = {arg::name(releaseText(release)), arg::path(joinPath(dir, entry.name)),
                               arg::number(first->magic)};
        if (first->magic > rules.newestMagic) {
            return sentence(TR("Kafka %1 cannot read %2, which has message format %3."), args);
        }
        if (first->codec() == CodecId::Zstd) {
            return sentence(TR("Kafka %1 cannot read %2, which is compressed with zstd."), args);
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

bool isDottedDeleteDir(const std::string& dir)
{
    const bool isMarked = parsePartitionDirName(dir).value_or(PartitionDirName{}).state == PartitionDirState::Delete;
    return isMarked && !parsePartitionDirName(dir.substr(0, dir.find('.')));
}

bool failsOnDottedDeleteDir(const std::string& dir, const Release& release)
{
    // KAFKA-5232
    return release >= Release{0, 10, 2, 0} && release < Release{0, 10, 2, 2} && isDottedDeleteDir(dir);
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
        TR("%1 %2 requires Kafka %3 or newer: an older version fails at startup."),
        {arg::name(required->feature), arg::number(required->level), arg::name(releaseText(required->release))});
}

} // namespace core
