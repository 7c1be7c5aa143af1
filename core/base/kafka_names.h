#pragma once
// The fixed names in a log dir.

namespace core {

// Files in the root of a log dir.
inline constexpr const char* kRecoveryPointFile = "recovery-point-offset-checkpoint";
inline constexpr const char* kLogStartFile = "log-start-offset-checkpoint";
inline constexpr const char* kHighWatermarkFile = "replication-offset-checkpoint";
inline constexpr const char* kCleanerPointFile = "cleaner-offset-checkpoint";
inline constexpr const char* kMetaPropertiesFile = "meta.properties";
inline constexpr const char* kCleanShutdownFile = ".kafka_cleanshutdown";
inline constexpr const char* kLockFile = ".lock";
inline constexpr const char* kBootstrapFile = "bootstrap.checkpoint";

// The directory that ext4 creates in the root of each file system, and so in a log dir that is a mount point.
inline constexpr const char* kLostAndFoundDir = "lost+found";

// Files in a partition directory.
inline constexpr const char* kLeaderEpochFile = "leader-epoch-checkpoint";
inline constexpr const char* kPartitionMetadataFile = "partition.metadata";
inline constexpr const char* kQuorumStateFile = "quorum-state";

inline constexpr const char* kClusterMetadataDir = "__cluster_metadata-0";
inline constexpr const char* kMetadataVersion = "metadata.version";

inline constexpr const char* kMetadataTopic = "__cluster_metadata";
inline constexpr const char* kOffsetsTopic = "__consumer_offsets";
inline constexpr const char* kTransactionTopic = "__transaction_state";
inline constexpr const char* kShareStateTopic = "__share_group_state";
inline constexpr const char* kRemoteLogMetadataTopic = "__remote_log_metadata";

} // namespace core
