#pragma once
// What can stop a node apart from loading its logs (start-up 2.8).

#include "core/broker/startup/start_identity.h"

namespace core {

// The prediction and the catalogue of findings share these sentences.
inline constexpr const char* kLevelTooNew =
    TR("The metadata log has metadata.version {level}, but Kafka {release} supports at most {limit}.");
inline constexpr const char* kLevelTooOld =
    TR("The metadata log has metadata.version {level}, but Kafka {release} requires at least {limit}.");
inline constexpr const char* kLevelMissing =
    TR("The metadata log has no metadata.version, which Kafka {release} requires.");
inline constexpr const char* kFeatureReplayed =
    TR("{feature} was lowered, but the controller also replays the earlier level {level}, which Kafka "
       "{release} does not support.");
inline constexpr const char* kFeatureTooNew =
    TR("The metadata log has {feature} {level}, which Kafka {release} does not support.");
inline constexpr const char* kBootstrapLevelUnknown =
    TR("bootstrap.checkpoint has metadata.version {level}, which Kafka {release} does not know.");
inline constexpr const char* kDuplicateTopicRecord =
    TR("Duplicate TopicRecord: offset {offset} of the metadata log creates {topic} again, with a different ID.");
inline constexpr const char* kMetadataLogGap =
    TR("The metadata log lacks offset {offset}, so the node fails when it replays the log.");
inline constexpr const char* kUnknownRecordType =
    TR("The metadata log has a record of type {type}, which Kafka {release} does not know.");
inline constexpr const char* kNodeFileCorrupt =
    TR("{name} is corrupt or incomplete, and a KRaft node reads it at every startup.");
inline constexpr const char* kMetadataTopicIdWrong =
    TR("The metadata log's partition.metadata has topic ID {topicId} instead of AAAAAAAAAAAAAAAAAAAAAQ.");
inline constexpr const char* kVotersDiffer =
    TR("controller.quorum.voters has the IDs {configured}, but quorum-state has {stored}. Kafka {release} does not "
       "start unless they are the same.");

inline constexpr std::string_view kLevelCheck = "kraft-metadata-version";
inline constexpr std::string_view kDuplicateTopicCheck = "kraft-duplicate-topic";

/// A fault that stops a KRaft node, with the finding that reports it.
struct NodeFault {
    std::string_view check;
    std::string_view variant; // may be empty
    std::string file;         // may be empty
    Text reason;              // its arguments are the finding's facts
};
std::vector<NodeFault> nodeFaults(const ClusterState& cluster, const Settings& settings,
                                  std::optional<std::int32_t> node);
/// The node's settings name other voters than its quorum-state file. `identity` is that of the log dir with the file.
std::optional<NodeFault> changedVotersFault(const StartIdentity& identity, const Settings& settings);
/// What Seglens does not understand in this metadata, so that a startup that it expects to succeed may fail. Empty if
/// there is nothing. `cluster` may be null.
Text unknownInMetadata(const ClusterState* cluster);
/// Why a node fails if its metadata log lacks the offset `gap`.
Text gapReason(Offset gap);

struct NodeStart {
    std::optional<StartFailure> failure = {};
    Text incompatible = {}; // as in StartPrediction
};
/// Whether the node gets as far as loading its logs. `own` is this log dir, and `others` are the node's other ones.
NodeStart startNode(const StartIdentity& own, const std::vector<StartIdentity>& others, const StartOptions& options);

/// Whether this Kafka version can parse the name of a directory in a log dir. Newer versions added suffixes.
bool isKnownDirName(const std::string& dir, const ReleaseRules& rules);
inline constexpr const char* kRemoteIndexCache = "remote-log-index-cache";
/// Whether this is a -delete directory whose name has no partition number before its first dot, as "pay.events-0.ID".
bool isDottedDeleteDir(const std::string& dir);
/// Whether this Kafka version fails on that directory, because it takes the first dot for the beginning of the ID.
bool failsOnDottedDeleteDir(const std::string& dir, const Release& release);

/// Why this Kafka version cannot read a partition, judged by the first batch of each segment; empty if it can.
Text unreadableFormat(const Directory& logDir, const std::string& dir, const Release& release);

/// The feature level that requires the newest Kafka version.
struct RequiredRelease {
    std::string feature;
    int level = 0;
    Release release = kNewestRelease;
};
std::optional<RequiredRelease> requiredRelease(const ClusterState* cluster);
/// How far the cluster can be downgraded; empty if that is not known.
Text downgradeNote(const ClusterState* cluster);

/// The failure of a node that cannot run with its KRaft files or with this Kafka version.
StartFailure unfitNodeFailure(Text reason);

/// The IDs in controller.quorum.voters, ascending. Empty if there is none, or if one is a template's placeholder.
std::vector<std::int64_t> configuredVoterIds(const Settings& settings);

} // namespace core
