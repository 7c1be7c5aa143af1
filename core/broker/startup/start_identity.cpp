#include "core/broker/startup/start_identity.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/base/stray_text.h"
#include "core/format/java_text.h"
#include "core/format/unfinished_line.h"
#include "core/storage/internal_topics/cluster_settings.h"

namespace core {

namespace {

constexpr const char* kIdentitySection = "2.2";
constexpr const char* kStoppedByUnfinishedChange =
    TR("A line in meta.properties keeps the broker from loading an unfinished repair.");

StartFailure stops(Text reason)
{
    return {StartFailure::Effect::AbortStart, std::move(reason), kIdentitySection, kMetaPropertiesFile};
}

void readFile(const Directory& logDir, const Release& release, StartIdentity& identity)
{
    const Result<FileContent> content = logDir.open(kMetaPropertiesFile);
    if (!content) {
        identity.file = StartIdentity::File::Unreadable;
        identity.openError = content.error();
        return;
    }
    const MetaProperties meta = readMetaProperties(content.value().bytes());
    const auto textOf = [&](const char* key) {
        const std::string* const value = meta.find(key);
        return value == nullptr ? std::string() : *value;
    };
    const std::string version = textOf("version");
    const bool known = version.empty() || version == "0" || version == "1";
    identity.kraft = version == "1";
    if (!version.empty()) {
        identity.zookeeper =
            version == "0" && !rulesOf(release).kraftOnly; // a cluster that came from there keeps its files
    }
    identity.encoding = encodingProblem(core::textOf(content.value().bytes()));
    identity.unfinishedJournal = journalInUnfinishedLine(core::textOf(content.value().bytes()));
    identity.blank = meta.properties.empty() || isZero(content.value().bytes());
    identity.nodeId = nodeIdOf(meta);
    identity.clusterId = textOf("cluster.id");
    identity.hasClusterId = meta.find("cluster.id") != nullptr;
    identity.directoryId = textOf("directory.id");
    const bool incomplete = !identity.nodeId || !identity.hasClusterId; // a fault too, but one with its own end
    identity.file = !known || (meta.fault && !incomplete) ? StartIdentity::File::Unreadable : StartIdentity::File::Read;
}

bool isReserved(const std::string& directoryId)
{
    return directoryId == kMigratingDirectory || directoryId == kUnassignedDirectory || directoryId == kLostDirectory;
}

/// Empty if the file is absent or corrupt. The node then writes a new one.
std::vector<std::int32_t> storedVotersIn(const Directory& logDir)
{
    const Result<FileContent> file = logDir.open(joinPath(kClusterMetadataDir, kQuorumStateFile));
    if (!file) {
        return {};
    }
    const QuorumState state = readQuorumState(file.value().bytes());
    const std::set<std::int32_t> voters(state.voters.begin(), state.voters.end());
    return state.fault ? std::vector<std::int32_t>() : std::vector(voters.begin(), voters.end());
}

} // namespace

StartIdentity identityOf(const Directory& logDir, const Release& release)
{
    StartIdentity identity;
    identity.zookeeper = !rulesOf(release).kraftReady;
    const Result<std::vector<DirEntry>> entries = logDir.names("");
    if (!entries) {
        return identity;
    }
    for (const DirEntry& entry : entries.value()) {
        if (entry.name == kMetaPropertiesFile && entry.kind == EntryKind::File) {
            readFile(logDir, release, identity);
        }
        identity.recoveryPoints = identity.recoveryPoints || entry.name == kRecoveryPointFile;
        identity.metadataLog =
            identity.metadataLog || (entry.name == kClusterMetadataDir && entry.kind == EntryKind::Directory);
    }
    // KAFKA-16526 removed that comparison, in the same change that made a corrupt file fatal.
    if (identity.metadataLog && !rulesOf(release).quorumStateFaultStops) {
        identity.storedVoters = storedVotersIn(logDir);
    }
    if (identity.blank && rulesOf(release).blankMetaIsRewritten) { // only formatting for KRaft leaves these traces
        identity.zookeeper =
            !identity.metadataLog && std::ranges::count(entries.value(), kBootstrapFile, &DirEntry::name) == 0;
    }
    return identity;
}

std::optional<StartFailure> identityFailure(const StartIdentity& own, const std::vector<StartIdentity>& others,
                                            const StartOptions& options, const ReleaseRules& rules)
{
    using File = StartIdentity::File;
    std::vector<StartIdentity> all = others;
    all.insert(all.begin(), own);
    if (std::ranges::none_of(all, [](const StartIdentity& each) { return each.file == File::Read; })) {
        return stops({{TR("No log directory of this broker has a readable meta.properties.")}});
    }
    if (std::ranges::count_if(all, &StartIdentity::metadataLog) > 1) {
        return stops({{TR("Two log directories contain %1.")}, {arg::name(kClusterMetadataDir)}});
    }
    std::string clusterId = options.clusterId.value_or("");
    std::optional<std::int32_t> nodeId = options.nodeId ? options.nodeId : configuredNodeId(options.settings);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const StartIdentity& each = all[i];
        if (each.file == File::Unreadable) {
            if (each.metadataLog) {
                return stops({{TR("meta.properties cannot be read in the log directory that contains %1.")},
                              {arg::name(kClusterMetadataDir)}});
            }
            continue;
        }
        if (i > 0 && each.isPartialCopy()) { // no file of this log dir is at fault
            return StartFailure{StartFailure::Effect::AbortStart,
                                {{TR("Another log directory of this broker is not formatted.")}},
                                kIdentitySection};
        }
        if (each.file == File::Absent) {
            return stops({{TR("A log directory has no meta.properties.")}});
        }
        if (each.blank) {
            return stops(sentence(kBlankMeta));
        }
        if (!each.nodeId || !each.hasClusterId) {
            const TextArg key = arg::name(each.nodeId ? "cluster.id" : "node.id");
            return stops(each.encoding
                             ? sentence(TR("The broker finds no %1 in meta.properties. %2"), {key, *each.encoding})
                             : sentence(TR("meta.properties has no %1."), {key}));
        }
        if (!clusterId.empty() && each.clusterId != clusterId) {
            return stops({{TR("meta.properties has cluster.id %1, not %2.")},
                          {arg::words(shownIdentifier(each.clusterId)), arg::words(shownIdentifier(clusterId))}});
        }
        if (nodeId && *each.nodeId != *nodeId) {
            return stops(
                {{TR("meta.properties has node.id %1, not %2.")}, {arg::number(*each.nodeId), arg::number(*nodeId)}});
        }
        clusterId = each.clusterId;
        nodeId = each.nodeId;
        if (rules.kraftComparesAllProperties && own.file == File::Read && each.directoryId != own.directoryId) {
            return stops({{TR("This Kafka version requires identical meta.properties in all log directories. "
                              "Remove the directory.id lines with seglens repair --downgrade.")}});
        }
        if (!rules.directoryIds || each.directoryId.empty()) {
            continue;
        }
        if (isReserved(each.directoryId)) {
            return stops({{TR("meta.properties has the reserved directory.id %1.")},
                          {arg::words(shownIdentifier(each.directoryId))}});
        }
        if (std::any_of(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(i),
                        [&](const StartIdentity& other) { return other.directoryId == each.directoryId; })) {
            return stops({{TR("Two log directories have the directory.id %1.")},
                          {arg::words(shownIdentifier(each.directoryId))}});
        }
    }
    if (own.file == File::Unreadable) {
        return StartFailure{StartFailure::Effect::DirOffline,
                            {{TR("meta.properties cannot be read.")}},
                            kIdentitySection,
                            kMetaPropertiesFile};
    }
    return std::nullopt;
}

std::optional<StartFailure> unfinishedChangeFailure(const StartIdentity& own, const std::vector<StartIdentity>& others,
                                                    const ReleaseRules& rules)
{
    std::vector<StartIdentity> marked = others;
    marked.push_back(own);
    const bool hasOtherDisk = std::erase_if(marked, [](const auto& each) { return !each.unfinishedJournal; }) > 0;
    if (marked.empty()) {
        return std::nullopt;
    }

    // The version that brought directory IDs is also the first to treat a malformed file like a failed disk.
    const bool runsWithoutThem =
        rules.directoryIds && hasOtherDisk && std::ranges::none_of(marked, &StartIdentity::metadataLog);
    StartFailure failure = stops(sentence(kStoppedByUnfinishedChange));
    if (!runsWithoutThem) {
        return failure;
    }
    failure.effect = StartFailure::Effect::DirOffline;
    return own.unfinishedJournal ? std::optional(failure) : std::nullopt;
}

bool isOfUnfinishedChange(const StartFailure& failure)
{
    return failure.reason == sentence(kStoppedByUnfinishedChange);
}

std::optional<StartFailure> brokerIdFailure(const StartIdentity& own, const Settings& settings)
{
    if (own.blank && !rulesOf(settings.release).blankMetaIsRewritten) {
        return stops(sentence(kBlankMeta));
    }
    const std::optional<std::int32_t> configured = configuredNodeId(settings);
    if (!configured || !own.nodeId || own.nodeId == configured) {
        return std::nullopt;
    }
    return stops(sentence(TR("meta.properties has broker.id %1, not %2."),
                          {arg::number(*own.nodeId), arg::number(*configured)}));
}

} // namespace core
