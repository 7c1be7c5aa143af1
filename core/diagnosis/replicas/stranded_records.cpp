// A broker that starts on a new log dir creates its partitions again, from offset 0. So the old and the new records
// have the same offsets, no broker starts with both log dirs, and one side must be exported and produced again.
//
// That is the smaller side, if the broker may go back to the old log dir. It may not beside other replicas, because it
// would follow their newer leader epoch and truncate the stranded records.

#include "core/diagnosis/replicas/stranded_records.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/log_dir_use.h"
#include "core/case/log_messages/message_rows.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/node_id_settings.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/unique_records.h"

namespace core {

namespace {

/// What the partitions of an unused log dir add up to.
struct StrandedTotals {
    std::uint64_t bytes = 0;
    bool isPartlyContinued = false; // the data was copied, so the new log dir is the better one
    bool hasRecreatedTopic = false;
    bool isReplicated = false;
};

bool hasFailedOnUnformattedDir(const LogStory* story)
{
    return story != nullptr && std::ranges::any_of(story->matches, [](const LogMatch& match) {
               return match.message == &logMessage("not-formatted") && keptBrokerDown(match.role);
           });
}

StrandedTotals addStrandedPartitions(Stranding& stranding, const Case& subject, std::size_t logDir)
{
    const std::size_t inUse = currentLogDirFor(subject, logDir);
    const bool wasAbandoned = subject.logDirs()[logDir].use.wasAbandoned;
    UniqueRecordsFinder finder(subject);
    StrandedTotals totals;
    for (const std::string& dir : userPartitionsIn(*subject.logDirs()[logDir].directory)) {
        const UniqueRecords unique = finder.in(logDir, dir);
        const Tri replicated = hasOtherReplica(subject, inUse, dir);
        totals.isReplicated |= replicated == Tri::Yes;

        // If the server log shows that the broker began anew, a namesake counts only if it is proven to be a copy.
        const bool hasBegunAnew = wasAbandoned && replicated != Tri::Yes;
        const bool isStranded = unique.exist == Tri::Yes || (hasBegunAnew && !unique.offsets.empty());
        totals.isPartlyContinued |= !isStranded && unique.hasNamesake && unique.logBytes > 0;

        const bool mayBeOnUnseenBroker = !unseenReplicasOf(subject, inUse, dir).value_or(std::vector<int>()).empty();
        if (unique.exist == Tri::No || mayBeOnUnseenBroker) {
            continue;
        }
        if (!isStranded) {
            stranding.uncompared.insert(dir);
            continue;
        }

        totals.bytes += unique.logBytes;
        totals.hasRecreatedTopic |= unique.isOfOtherTopic;
        stranding.partitions.insert(dir);
        stranding.offsets += std::min<std::int64_t>(unique.offsets.size(), INT64_MAX - stranding.offsets);
        stranding.areOffsetsReused |= unique.areOffsetsReused;

        const bool isStillWanted = !unique.isOfOtherTopic && (unique.hasNamesake || replicated == Tri::No);
        stranding.isLossShown |= isStillWanted || (wasAbandoned && inUse != logDir);
    }
    return totals;
}

/// Nothing if a partition cannot be read.
std::optional<std::uint64_t> userBytesIn(const Case& subject, const std::vector<std::size_t>& logDirs)
{
    std::uint64_t bytes = 0;
    for (const auto& directory : subject.directoriesOf(logDirs)) {
        for (const std::string& dir : userPartitionsIn(*directory)) {
            const auto partition = glancePartition(directory, dir, std::make_shared<const RootState>());
            if (!partition) {
                return std::nullopt;
            }
            bytes += partition.value().logBytes();
        }
    }
    return bytes;
}

bool keepsMetadataLog(const Case& subject, std::size_t logDir)
{
    return static_cast<bool>(subject.logDirs()[logDir].directory->names(kClusterMetadataDir));
}

struct MetadataLogStart {
    Offset offset = {};
    TimestampMs time = {};
};

std::optional<MetadataLogStart> startOfMetadataLog(const Case& subject, std::size_t logDir)
{
    const auto log =
        glancePartition(subject.logDirs()[logDir].directory, kClusterMetadataDir, std::make_shared<const RootState>());
    if (!log || log.value().segments.empty()) {
        return std::nullopt;
    }
    const Segment& first = log.value().segments.front();
    const std::optional<TimestampMs> time = glanceSegment(log.value(), first).firstTimestamp;
    return time ? std::optional(MetadataLogStart{.offset = first.base, .time = *time}) : std::nullopt;
}

/// Whether the node was formatted again in other log dirs, as an image does that finds none at its log.dirs. Its new
/// metadata has then never known the old topics, so nobody has deleted or reassigned them.
bool wasFormattedAgainSince(const Case& subject, std::size_t logDir)
{
    const Broker& old = subject.brokerOf(logDir);
    const auto oldStart = old.successor ? startOfMetadataLog(subject, logDir) : std::nullopt;
    if (!oldStart) {
        return false;
    }
    return std::ranges::any_of(subject.brokerOf(*old.successor).logDirs, [&](std::size_t current) {
        const auto newStart = startOfMetadataLog(subject, current);
        return newStart && newStart->offset == Offset{0} && newStart->time > oldStart->time;
    });
}

bool shareAnyPartition(const Case& subject, std::size_t logDir, std::size_t other)
{
    const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
    return !listing || std::ranges::any_of(listing.value().partitionDirs, [&](const std::string& dir) {
        return static_cast<bool>(subject.logDirs()[other].directory->names(dir));
    });
}

Stranding::Remedy remedyBesideSuccessor(const Case& subject, std::size_t logDir, const StrandedTotals& totals)
{
    const Broker& old = subject.brokerOf(logDir);
    const Broker& current = subject.brokerOf(*old.successor);
    if (old.nodeId != current.nodeId) { // a broker rejects the log dir of another ID
        return Stranding::Remedy::Export;
    }

    const auto root = readRoot(*subject.logDirs()[logDir].directory);
    const std::string* const clusterId = root && root.value()->meta ? root.value()->meta->find("cluster.id") : nullptr;
    const bool isSameCluster = clusterId == nullptr || *clusterId == current.clusterId;

    const auto collides = [&](std::size_t other) { return shareAnyPartition(subject, logDir, other); };
    if (isSameCluster && std::ranges::none_of(current.logDirs, collides)) {
        return Stranding::Remedy::ListAgain;
    }

    // The only voter takes its old metadata along. Any other broker needs a cluster that still has the old topics.
    const bool bringsMetadata =
        keepsMetadataLog(subject, logDir) && hasOtherReplica(subject, logDir, kClusterMetadataDir) == Tri::No;
    const bool fitsMetadata = bringsMetadata || (isSameCluster && !totals.hasRecreatedTopic);
    const bool isAlone = current.peerLogDirs.empty() && !totals.isReplicated;
    const bool isOneForOne = old.logDirs.size() == 1 && current.logDirs.size() == 1 && old.kraft == current.kraft;
    const std::optional<std::uint64_t> newBytes = userBytesIn(subject, current.logDirs);
    const bool isLarger = !totals.isPartlyContinued && newBytes && totals.bytes > *newBytes;
    return fitsMetadata && isAlone && isOneForOne && isLarger ? Stranding::Remedy::GoBack : Stranding::Remedy::Export;
}

std::int64_t partitionsWithRecordsIn(const std::shared_ptr<const Directory>& logDir)
{
    const Result<LogDirListing> listing = listLogDir(*logDir);
    const auto hasRecords = [&logDir](const std::string& dir) {
        const auto partition = glancePartition(logDir, dir, std::make_shared<const RootState>());
        return dir != kClusterMetadataDir && partition && partition.value().logBytes() > 0;
    };
    return listing ? std::ranges::count_if(listing.value().partitionDirs, hasRecords) : 0;
}

/// Without settings, only names and times suggest that the log dir has a successor.
void describeSuspectedSuccession(FindingDraft& finding, const Case& subject, const Broker& broker, bool hasRecords)
{
    if (!broker.inContainer) {
        // A cluster that has outgrown the earlier one was set up on purpose.
        if (userBytesIn(subject, broker.logDirs) > userBytesIn(subject, subject.brokerOf(*broker.successor).logDirs)) {
            finding.variant("larger").severity = Severity::Degraded;
        }
        return;
    }
    finding.variant("container").severity = hasRecords ? Severity::Degraded : Severity::Info;
    if (broker.nodeId) {
        finding.variant("container-with-id").phrase("settings", nodeIdSettings(*broker.nodeId, broker.kraft));
    }
}

void describeStranding(FindingDraft& finding, const Case& subject, std::size_t logDir)
{
    const LogDirUse& use = subject.logDirs()[logDir].use;
    const Stranding stranding = strandingOf(subject, logDir);
    finding.fact("used", escapeName(fmt::format("{}", fmt::join(use.configured, ","))));
    finding.severity = stranding.severity;

    if (stranding.remedy == Stranding::Remedy::None) {
        finding.variant("not-in-log-dirs");
        if (!stranding.uncompared.empty()) {
            finding.variant("not-compared").phrase("where", partitionDirsPhrase(stranding.uncompared));
        }
    } else if (stranding.remedy == Stranding::Remedy::PointAtIt) {
        finding.variant("wrong-path");
        if (use.isNested) {
            finding.variant(use.configured.empty() ? "nested-by-files" : "nested");
        }
    } else {
        finding.variant("stranded").phrase("where", partitionDirsPhrase(stranding.partitions));
        finding.fact("strandedOffsets", stranding.offsets).plural(stranding.offsets);
        if (stranding.areOffsetsReused) {
            finding.variant("offsets-reused");
        }
        if (!stranding.isLossShown) {
            finding.variant("maybe-unwanted");
        }
    }
}

} // namespace

const LogStory* storyOfLogDir(const Case& subject, std::size_t logDir)
{
    const std::optional<std::int32_t> node = subject.brokerOf(logDir).nodeId;
    const bool isOnlyNode =
        std::ranges::count(subject.brokers(), node, &Broker::nodeId) == std::ssize(subject.brokers());
    return storyOfNodeOrHost(subject.evidence(), node, isOnlyNode);
}

std::string shownNameOfLogDir(const Case& subject, std::size_t logDir)
{
    const CaseLogDir& named = subject.logDirs()[logDir];
    return named.path.empty() ? named.directory->displayPath("") : named.path;
}

Stranding strandingOf(const Case& subject, std::size_t logDir)
{
    const Broker& broker = subject.brokerOf(logDir);
    const LogStory* const story = storyOfLogDir(subject, logDir);
    Stranding stranding{.current = subject.brokerOf(currentLogDirFor(subject, logDir)).logDirs};
    std::erase_if(stranding.current, [&subject](std::size_t i) { return subject.logDirs()[i].isUnused(); });

    const LogDirUse& use = subject.logDirs()[logDir].use;
    if (use.isNested || (use.wasAbandoned && hasFailedOnUnformattedDir(story))) {
        stranding.remedy = Stranding::Remedy::PointAtIt;
        stranding.severity = Severity::Fatal;
        return stranding;
    }

    const StrandedTotals totals = addStrandedPartitions(stranding, subject, logDir);
    if (stranding.partitions.empty()) {
        return stranding;
    }
    stranding.isLossShown |=
        story != nullptr && std::ranges::count(story->matches, &kRestartedEmpty, &LogMatch::message) > 0;
    stranding.isLossShown |= wasFormattedAgainSince(subject, logDir);

    // A copy of the metadata log may be from before its topics were deleted.
    const bool mayBeIntended = keepsMetadataLog(subject, logDir) || stranding.current.empty();
    if (stranding.isLossShown) {
        stranding.severity = Severity::Loss;
    } else if (!mayBeIntended) {
        stranding.severity = Severity::Degraded;
    }

    const bool areAllHere = broker.successor && stranding.current.size() >= use.configured.size();
    stranding.remedy = areAllHere ? remedyBesideSuccessor(subject, logDir, totals) : Stranding::Remedy::CompareBoth;
    return stranding;
}

std::optional<Finding> checkUseOfLogDir(const Case& subject, std::size_t logDir)
{
    const CaseLogDir& checked = subject.logDirs()[logDir];
    const Broker& broker = subject.brokerOf(logDir);
    if (!checked.isUnused() && !checked.use.mayBeNested && !(broker.successor && logDir == broker.logDirs.front())) {
        return std::nullopt;
    }

    FindingDraft finding("dir-left-behind", Severity::Info);
    finding.fact("earlier", escapeName(shownNameOfLogDir(subject, logDir)));
    if (broker.successor) {
        finding.fact("current", escapeName(shownNameOfLogDir(subject, *broker.successor)));
    }
    const std::int64_t withRecords = partitionsWithRecordsIn(checked.directory);
    finding.fact("partitions", withRecords).plural(withRecords);

    if (checked.isUnused()) {
        describeStranding(finding, subject, logDir);
    } else if (broker.successor) {
        describeSuspectedSuccession(finding, subject, broker, withRecords > 0);
    } else {
        finding.variant("maybe-nested").fact("inner", escapeName(folderNameOf(checked.directory->displayPath(""))));
    }
    return std::move(finding).finish();
}

} // namespace core
