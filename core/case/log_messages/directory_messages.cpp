// The log messages about log directories: the file system below them, checkpoints, meta.properties and the other small
// files in them, and the errors that take a directory offline. The last section also has log compaction, log recovery
// and the general errors about corrupt records, which must follow the exact ones of segment_messages.cpp.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

CORE_TABLE LogMessage kDirectoryMessages[] = {
    // --- The file system and the limits of the process ---

    // This row must come before disk-full, which matches the same words.
    // In its texts, LOG_DIR is Kafka's variable for the folder of server.log, and no log directory.
    {.id = "own-log-disk-full",
     .patterns = {"log4j:ERROR*No space left on device", "Unable to write to stream*No space left on device"},
     .versions = "0.8+",
     .title = TR("The disk with the broker's own log files is full"),
     .meaning = TR("Retention does not apply to server.log and its rotated files, and Kafka's default logging "
                   "configuration never deletes them."),
     .fix = TR("Delete old files in LOG_DIR (but nothing in log.dirs), and limit their retention in the "
               "log4j configuration."),
     .impact = Impact::Problem},

    {.id = "disk-full",
     .patterns = {"Exception*No space left on device", "Exception*Disk quota exceeded",
                  "There is not enough space on the disk", "设备上没有空间", "磁盘空间不足"},
     .versions = "0.8+",
     .findings = {.ids = "fs-disk-full disk-largest-topic setting-keeps-data"},
     .title = TR("The disk has no space left"),
     .meaning = TR("A write failed because the file system has no free blocks, inodes or quota. If it holds a log "
                   "directory, the broker takes that directory offline."),
     .fix = TR("Enlarge the volume, or free space outside the partitions, before the next startup: on a full disk, log "
               "recovery in Kafka 4.x can empty a segment. Then lower the retention of the largest topics."),
     .impact = Impact::Problem},

    {.id = "too-many-open-files",
     .patterns = {"Exception*Too many open files", "打开的文件过多"},
     .versions = "0.8+",
     .title = TR("The file descriptor limit was reached"),
     .meaning = TR("The process has run out of file descriptors. A broker needs one for each segment "
                   "and each connection, so they can be used up by a flood of new topics, a low "
                   "segment.ms or segment.bytes, or connections that clients leave open."),
     .fix = TR("Raise the limit to 100000, or double it if it is that high already: ulimit -n before "
               "startup, or LimitNOFILE with systemd."),
     .impact = Impact::Problem,
     .endedBy = EndedBy::Startup},

    {.id = "map-failed",
     .patterns = {"IOException: Map failed", "OutOfMemoryError: Map failed"},
     .versions = "0.8+",
     .title = TR("A file cannot be memory-mapped"),
     .meaning = TR("The process has run out of memory mappings or address space. A broker maps up to two index "
                   "files for each segment."),
     .fix = TR("Raise vm.max_map_count and use a 64-bit JVM. Check for a low segment.ms or segment.bytes."),
     .impact = Impact::Problem,
     .endedBy = EndedBy::Startup},

    // This row and the next must come before permission-denied. The colon and backslash follow a Windows drive letter.
    {.id = "file-in-use",
     .patterns = {"FileSystemException: *:\\", "AccessDeniedException: *:\\* -> ", "FileAlreadyExistsException: *:\\",
                  "with a user-mapped section open", "AccessDeniedException: *:\\*.deleted",
                  "being used by another process", "另一个程序正在使用此文件"},
     .versions = "0.8+ (Windows)",
     .title = TR("Windows does not let the broker rename an open file"),
     .meaning = TR("Retention, log compaction and topic deletion rename open files, and each failure "
                   "takes the log directory offline. No records are corrupt."),
     .fix = TR("Run the broker on Linux, with a Linux file system. Until then, avoid deleting topics and set "
               "log.retention.hours=-1 and log.cleaner.enable=false, which lets the disk fill."),
     .impact = Impact::Problem},

    {.id = "unsupported-file-system",
     .patterns = {"IOException: *Invalid argument", "IOException: Not supported",
                  "IOException: Operation not supported", "IOException: No locks available",
                  "IOException: Function not implemented", "FileSystemException: *Operation not supported",
                  "FileSystemException: *Invalid argument", "AccessDeniedException: * -> *-delete",
                  ".cleaned: Operation not permitted"},
     .versions = "0.8+",
     .title = TR("The file system lacks an operation that Kafka needs"),
     .meaning = TR("Kafka locks, memory-maps, resizes and renames open files. Not all of these operations work on SMB, "
                   "FUSE and some NFS mounts, or in folders shared with Windows, WSL or a virtual machine."),
     .fix = TR("Move the log directory to a local Linux file system, a block volume or a named Docker volume."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "file-name-too-long",
     .patterns = {"-delete: File name too long"},
     .versions = "0.10.2–2.2",
     .title = TR("A topic cannot be deleted, because its name is too long"),
     .meaning = TR("The broker adds 40 characters to the name when it deletes a partition, and file systems allow "
                   "255 (KAFKA-4893). The disk is intact."),
     .fix = TR("With the broker stopped, move the directories of that topic out of the log directory. "
               "Kafka 2.3 and later do not have this problem."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem,
     .fixRemovesRecords = true},

    // "writable] FAILED" is from the start script of Confluent's Docker image.
    {.id = "permission-denied",
     .patterns = {"java.nio.file.AccessDeniedException", "FileNotFoundException*(Permission denied)",
                  "IOException: Could not read file", "IOException: Permission denied", ": Operation not permitted",
                  "writable] FAILED", "is not a readable log directory", "cannot create directory*Permission denied",
                  "Failed to create data directory", ".properties: Permission denied",
                  "cannot create regular file*Permission denied", "权限不够"},
     .versions = "0.8+",
     .findings = {.ids =
                      "fs-unreadable fs-log-not-writable fs-index-not-writable fs-dir-not-writable lock-not-writable"},
     .title = TR("Access to a file was denied"),
     .meaning = TR("The process is not allowed to read or write a file, often because a tool was run as "
                   "root. If the file is in a log directory, the broker takes that directory offline."),
     .fix = TR("Make the broker's user the owner of the file, with read and write permission, before the next startup. "
               "For the volume of a container, use the image's user ID, or set fsGroup in Kubernetes."),
     .impact = Impact::Problem},

    {.id = "directory-locked",
     .patterns = {"Failed to acquire lock on file .lock"},
     .versions = "0.8+",
     .findings = {.ids = "lock-held"},
     .title = TR("The log directory is in use"),
     .meaning = TR("Another process holds the lock on .lock: a running broker, or a repair in progress. The "
                   "existence of the file alone does not cause this error."),
     .fix = TR("Stop the other process, or give each broker its own log.dirs. Do not delete .lock: two brokers "
               "would write to the same files."),
     .impact = Impact::Problem},

    // --- Checkpoints and the names of directories ---

    {.id = "malformed-partition-metadata",
     .patterns = {"Error while reading partition metadata file", "Invalid topic ID in partition metadata file",
                  "Unrecognized version of partition metadata file", "Malformed line in *partition.metadata"},
     .versions = "2.8+",
     .file = "partition.metadata",
     .findings = {.traits = Trait::PartitionMetadata},
     .title = TR("partition.metadata cannot be read"),
     .meaning = TR("The file does not contain a valid topic ID. The log directory goes offline or, "
                   "before Kafka 3.2.1, startup fails. kafka-topics --describe shows the right ID."),
     .fix = TR("Stop the broker and repair the partition, giving the topic's current ID with the option "
               "--topic-id. Do not delete the file on a KRaft broker."),
     .impact = Impact::Problem},

    {.id = "malformed-checkpoint",
     .patterns = {"Malformed line in *checkpoint", "entries in checkpoint file*but found only",
                  "Error while reading checkpoint file", "Error occurred while reading *-checkpoint file",
                  "Received invalid partition leader epoch entry"},
     .versions = "0.8+",
     .findings = {.ids = "ck-malformed lepoch-malformed lepoch-negative"},
     .title = TR("A checkpoint file cannot be read"),
     .meaning = TR("A checkpoint file is malformed. Depending on the file and the Kafka version, the "
                   "log directory goes offline, startup fails or the checkpoint is ignored."),
     .fix = kFixRepair,
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting},

    {.id = "leader-epoch-conflict",
     .patterns = {"LeaderEpochCache {dir}*caused truncation of conflicting entries",
                  "caused truncation of conflicting entries"},
     .versions = "2.0+",
     .findings = {.traits = Trait::LeaderEpochs, .ids = "batch-header-outside-crc-damaged"},
     .title = TR("Conflicting leader epoch entries were dropped"),
     .meaning =
         TR("A new leader epoch replaced entries with the same or a higher epoch or start offset. This is harmless "
            "if the previous leader wrote no records. A far higher epoch points to a corrupt batch header."),
     .fix = TR("Run seglens check to compare the leader epoch checkpoint with the batches."),
     .impact = Impact::Note},

    {.id = "no-meta-properties",
     .patterns = {"No meta.properties file under dir"},
     .versions = "0.9+",
     .title = TR("The broker started with a new log directory"),
     .meaning = TR("This is normal at the first startup. If the broker has run before, the directory "
                   "has been emptied, or its volume is not mounted."),
     .fix = TR("If the broker has run before, make sure that log.dirs is on a persistent volume."),
     .impact = Impact::Note,
     .runEffect = RunEffect::Transient},

    {.id = "invalid-directory-name",
     .patterns = {"is not in the form of topic-partition"},
     .versions = "0.9+",
     .findings = {.ids = "dir-foreign-name"},
     .title = TR("The log directory contains an unexpected directory"),
     .meaning = TR("Every subdirectory of a log directory must be named TOPIC-PARTITION. Any other "
                   "directory, such as lost+found or a backup, makes startup fail."),
     .fix = TR("If the directory contains the partitions, point log.dirs at it. Otherwise move it "
               "out of the log directory. For lost+found or another program's directory, move "
               "Kafka's data into a subdirectory instead."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "invalid-number",
     .patterns = {"during logs loading*NumberFormatException"},
     .versions = "0.8+",
     .findings = {.ids = "seg-name-not-canonical psnap-bad-name lepoch-malformed"},
     .title = TR("Kafka found an invalid number while loading logs"),
     .meaning = TR("A file in a partition directory has a segment suffix but no numeric name, or "
                   "leader-epoch-checkpoint contains text. Startup fails."),
     .fix = TR("If the message names a foreign file, such as hs_err_pid123.log, move it out of the partition. "
               "Otherwise stop the broker and run seglens repair on the log directory."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "duplicate-partition",
     .patterns = {"Duplicate log directories for", "Duplicate log directories found"},
     .versions = "0.8+",
     .title = TR("A partition exists in two log directories"),
     .meaning = TR("The broker does not start with two copies of a partition. Duplicates are left "
                   "behind after a manual copy, or after a disk fails during a replica move."),
     .fix = TR("Compare the two directories with seglens compare, and move the outdated one out of its log directory."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem,
     .fixRemovesRecords = true},

    // --- The IDs of the cluster, the node and the topics ---

    // This row and the next must come before identity-mismatch.
    {.id = "zookeeper-cluster-changed",
     .patterns = {"doesn't match stored clusterId *zookeeper.connect",
                  "during KafkaServer startup*Invalid cluster.id in"},
     .versions = "2.4–3.9",
     .file = "meta.properties",
     .title = TR("ZooKeeper and the log directory have different cluster IDs"),
     .meaning = TR("ZooKeeper lost its data and generated a new ID, or zookeeper.connect points to "
                   "another ensemble or chroot. Either way, ZooKeeper has none of the topics in these "
                   "files. With this log and all stopped brokers' complete log directories, a check has "
                   "the commands that rebuild its data."),
     .fix = TR("Correct zookeeper.connect, or restore ZooKeeper's dataDir and dataLogDir and keep both on "
               "a persistent volume. Do not edit meta.properties or create the topics again. Without a "
               "backup, see seglens explain adoption."),
     .impact = Impact::Problem},

    {.id = "broker-id-changed",
     .patterns = {"Configured broker*doesn't match stored broker", "Stored node id *doesn't match previous node id"},
     .versions = "0.9+",
     .file = "meta.properties",
     .findings = {.ids = "meta-mismatch"},
     .title = TR("The configured broker ID differs from the one in the log directory"),
     .meaning = TR("The ID in the configuration was changed, or another broker's volume is mounted. Replicas are "
                   "assigned to the stored ID."),
     .fix = TR("Mount this broker's own volume. If no other broker has the stored ID, set broker.id or node.id to it "
               "instead. Do not delete meta.properties: under a new ID the broker does not serve these partitions."),
     .impact = Impact::Problem},

    {.id = "identity-mismatch",
     .patterns = {"Invalid cluster.id in", "InconsistentClusterIdException", "InconsistentBrokerIdException",
                  "doesn't match stored clusterId", "doesn't match stored broker",
                  "BrokerMetadata is not consistent across log.dirs"},
     .versions = "0.9+",
     .file = "meta.properties",
     .title = TR("A log directory belongs to another cluster or node"),
     .meaning = TR("The IDs in meta.properties differ from the configuration, the cluster or another log "
                   "directory. The wrong volume is mounted, or the cluster's metadata was recreated. After a "
                   "downgrade, directory.id lines can also cause this."),
     .fix = TR("Check the volume, node ID, cluster ID (variable or Helm secret), and ZooKeeper or "
               "controller address. Back up the data before you edit meta.properties: a broker can "
               "delete partitions unknown to its cluster."),
     .impact = Impact::Problem},

    // This row and the next must come before malformed-meta-properties.
    {.id = "unfinished-repair",
     .patterns = {"Seglens repair unfinished"},
     .versions = "0.9+",
     .findings = {.ids = "change-interrupted"},
     .title = TR("A change by Seglens is unfinished"),
     .meaning = TR("Seglens adds a line to meta.properties while it changes a log, so that no broker "
                   "starts on half of the change and discards records. The change was interrupted."),
     .fix = TR("If the line is still in meta.properties, run the command that it names, or "
               "else seglens undo. Do not delete meta.properties or format the log directory."),
     .impact = Impact::Problem},

    {.id = "not-formatted",
     .patterns = {"No readable meta.properties files found", "No `meta.properties` found in",
                  "Failed to read meta.properties file under dir *(No such file"},
     .versions = "0.9+",
     .findings = {.ids = "meta-missing"},
     .title = TR("meta.properties was not found"),
     .meaning = TR(
         "The log directory is not formatted, the volume is not mounted, or log.dirs points to the wrong directory."),
     .fix = TR("Check the mount and log.dirs first. Format only a new, empty directory, and use the ID of the "
               "existing cluster."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "malformed-meta-properties",
     .patterns = {"Error while reading meta.properties file", "cluster.id was not specified in the v1 file",
                  "Invalid meta.properties version string", "Unknown meta.properties version number",
                  "Failed to read meta.properties file under dir", "Duplicate directory ID *found",
                  "node ID not found in"},
     .versions = "0.9+",
     .file = "meta.properties",
     .findings = {.ids = "meta-invalid"},
     .title = TR("meta.properties is invalid"),
     .meaning = TR("The file is empty or incomplete, typically after a full disk, or it was copied from another "
                   "log directory with that directory's ID."),
     .fix = TR("Copy another node's file, put in this node's ID, and remove directory.id. Kafka 3.7 and "
               "later may serve the partitions only after a second start. Never format a log directory "
               "that contains data."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "topic-id-missing",
     .patterns = {"The log dir *does not have a topic ID"},
     .versions = "3.0+ (KRaft)",
     .findings = {.ids = "pmeta-missing"},
     .title = TR("A partition has no topic ID"),
     .meaning = TR("The partition.metadata file is missing because the broker was killed while it was "
                   "creating the partition, or because the directory was copied without that file."),
     .fix = TR("Run seglens repair on the whole log directory, which restores the ID from the cluster "
               "metadata. If the topic no longer exists, move the partition out of the log directory."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting,
     .fixRemovesRecords = true},

    {.id = "stray-partition",
     .patterns = {"marked stray and renamed to", "Loaded stray log", "Found stray log dir"},
     .versions = "3.0+ (KRaft)",
     .findings = {.ids = "dir-stray pmeta-missing pmeta-id-mismatch"},
     .title = TR("A partition on disk is not assigned to this broker"),
     .meaning = TR("The cluster metadata does not assign its topic ID to this broker. Kafka 3.7 and later rename "
                   "such a partition to -stray and keep it. Earlier versions delete it."),
     .fix = TR("Keep the directories and check them: many missing topics mean that the controllers "
               "lost their metadata. Remove one only if its topic ID was deleted or reassigned on "
               "purpose."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting,
     .fixRemovesRecords = true},

    {.id = "topic-id-mismatch",
     .patterns = {"Tried to assign topic ID *already contained topic ID", "Topic ID in memory: *match the topic ID",
                  "The log's topic ID did not match", "Received inconsistent topic ID error",
                  "InconsistentTopicIdException", "INCONSISTENT_TOPIC_ID"},
     .versions = "2.8+",
     .file = "partition.metadata",
     .title = TR("The broker does not serve a partition, because its topic ID differs from the cluster's"),
     .meaning =
         TR("The ID in partition.metadata is not the one in the request. Either the topic was recreated, or ZooKeeper "
            "lost the ID, as after a change with an old tool, or the directory is from another cluster."),
     .fix = TR("Unless the topic was deleted on purpose, move only partition.metadata aside on "
               "every stopped replica, but never with KRaft or during a migration. Move a "
               "deliberately deleted topic's directory out of the log directory."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting,
     .fixRemovesRecords = true},

    // --- The files of KRaft ---

    {.id = "corrupt-quorum-state",
     .patterns = {"Error while reading the Quorum status"},
     .versions = "3.8+ (KRaft)",
     .file = "quorum-state",
     .findings = {.ids = "kraft-file-corrupt"},
     .title = TR("quorum-state cannot be read"),
     .meaning = TR("The election state of the metadata log is empty or malformed, and the node does not start."),
     .fix = TR("Move quorum-state out of the log directory; the node recreates it. This erases its "
               "recorded vote, so do this on one node at a time."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "corrupt-bootstrap-checkpoint",
     .patterns = {"No FeatureLevelRecord for metadata.version"},
     .versions = "3.3+ (KRaft)",
     .title = TR("The bootstrap metadata is incomplete"),
     .meaning = TR("bootstrap.checkpoint contains no metadata.version, and the node does not start."),
     .fix = TR("If the metadata log already contains records, move bootstrap.checkpoint out of the log directory."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Problem},

    {.id = "unknown-metadata-version",
     .patterns = {"No MetadataVersion with", "but this controller only supports versions",
                  "Unable to register because the broker does not support",
                  "Unable to register broker *UNSUPPORTED_VERSION", "Unable to register broker *API version problem"},
     .versions = "3.3+ (KRaft)",
     .title = TR("The metadata.version is not supported"),
     .meaning = TR("The metadata has a feature level that this Kafka version does not know. This happens after "
                   "a downgrade, or after an upgrade to Kafka 4 from a metadata.version below 3.3."),
     .fix = TR("Start the node with the Kafka version that last ran on it. Before you upgrade, raise "
               "metadata.version with kafka-features on that version. Do not delete the metadata log."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "duplicate-topic-record",
     .patterns = {"Found duplicate TopicRecord"},
     .versions = "3.6+ (KRaft)",
     .findings = {.ids = "kraft-duplicate-topic"},
     .title = TR("A topic is created twice in the metadata log"),
     .meaning = TR("The metadata log creates a topic that already exists, so the controller stops. Two quorums "
                   "wrote to this log, for example after controllers were added to controller.quorum.voters."),
     .fix = kFixMetadataLog,
     .impact = Impact::Problem},

    // --- Log compaction, log recovery, and general errors that the rows above do not explain ---

    {.id = "cleaner-checkpoint-reset",
     .patterns = {"Resetting first dirty offset of {dir}"},
     .versions = "0.8+",
     .findings = {.ids = "ck-cleaner-out-of-range"},
     .title = TR("The cleaner checkpoint is out of range"),
     .meaning = TR("The offset in cleaner-offset-checkpoint is outside the log, so log compaction starts again at "
                   "the log start offset."),
     .fix = TR("No action is needed for a single message. If it repeats, stop the broker and run seglens "
               "repair."),
     .impact = Impact::Note},

    {.id = "uncleanable-partition",
     .patterns = {"Marking its partition ({dir}) as uncleanable"},
     .versions = "2.1+",
     .findings = {.traits = Trait::CorruptLog,
                  .ids = "batch-undecodable batch-count-mismatch batch-offset-overflow batch-offset-backwards "
                         "compaction-pending"},
     .title = TR("Log compaction gave up on a partition"),
     .meaning = TR("The log cleaner failed and skips this partition from now on, so the partition keeps growing."),
     .fix = TR("Find the cause in log-cleaner.log, and with seglens check. Fix it and restart "
               "the broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Compaction,
     .endedBy = EndedBy::SoundBytes},

    // This row must come before corrupt-record.
    {.id = "produced-corrupt",
     .patterns = {"Got error produce response*CORRUPT_MESSAGE",
                  "Failed to send*This message has failed its CRC checksum",
                  "Error when sending message to topic*CorruptRecordException",
                  "Delivery failed*Broker: Invalid message{end}"},
     .versions = "0.9+",
     .title = TR("The broker rejects a producer's batch as corrupt"),
     .meaning = TR("Before Kafka 2.4, this is also the error for a record without a key in a compacted topic. That "
                   "is more common than a wrong CRC."),
     .fix = TR("Give every record a key, or set cleanup.policy=delete on the topic, after which retention "
               "deletes its old records. The leader's log has the exact reason."),
     .impact = Impact::Writes},

    {.id = "corrupt-record",
     .patterns = {"CorruptRecordException", "CORRUPT_MESSAGE", "This message has failed its CRC checksum",
                  "Broker: Invalid message{end}", "code=INVALID_MSG,"},
     .versions = "0.8+",
     .file = ".log",
     .findings = {.traits = Trait::CorruptLog, .ids = "idx-position-not-batch-start"},
     .title = TR("Kafka rejected a batch as corrupt"),
     .meaning = TR("A batch has a wrong CRC or size. A producer can also get this error for a record without a key "
                   "in a compacted topic."),
     .fix = TR("For a consumer or follower, run seglens check on the leader's files. For a producer, "
               "look for the reason in the broker's server log."),
     .impact = Impact::Reads},

    {.id = "interrupted-swap",
     .patterns = {"from interrupted swap operation"},
     .versions = "0.8+",
     .findings = {.ids = "tmp-swap tmp-cleaned seg-duplicate-base-swap"},
     .title = TR("Log compaction was interrupted"),
     .meaning = TR("The broker stopped while it was replacing segments with their compacted version. It "
                   "completes the replacement at startup."),
     .fix = kFixNothing,
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild,
     .whenOver = TR("The broker had stopped while it was replacing segments with their compacted "
                    "version. It completed the replacement at startup.")},

    {.id = "unclean-shutdown",
     .patterns = {"Recovering unflushed segment", "since no clean shutdown file was found"},
     .versions = "0.8+",
     .title = TR("Log recovery ran at startup"),
     .meaning = TR("After an unclean shutdown, the broker verifies every segment from the recovery point onwards. The "
                   "metadata log is verified at every startup. This message does not indicate corruption."),
     .fix = kFixRecovery,
     .impact = Impact::Note,
     .endedBy = EndedBy::Rebuild},

    // "LogDirFailureChannel)" is the logger at the end of a line, which an exception follows.
    {.id = "log-directory-offline",
     .patterns = {"Shutdown broker because all log dirs",
                  "Stopping serving logs in dir",
                  "Stopping serving replicas in dir",
                  "are offline due to failure on log directory",
                  "because log directories *are offline",
                  "Error while loading log dir",
                  "KafkaStorageException",
                  "KAFKA_STORAGE_ERROR",
                  "Disk error while locking directory",
                  "Encountered I/O error in metadata log directory",
                  "Disk error when trying to access log file",
                  "LogDirFailureChannel) *Exception",
                  "unrecoverable I/O error",
                  "Disk error while replicating",
                  "is in an offline log directory",
                  "Error while making broker the *in dir None",
                  "none of the specified log dirs",
                  "Shutdown broker because the metadata log dir",
                  "couldn't communicate offline log dir",
                  "Error while deleting *in dir ",
                  "Error while renaming dir for",
                  "Error while rolling log segment for",
                  "Error while appending records to",
                  "Exception while deleting Log(",
                  "Failed to clean up log for",
                  "Error while writing to checkpoint file",
                  "Error while writing meta.properties",
                  "Error while creating log for",
                  "because it resides in an offline log",
                  "Failed to create or validate data directory"},
     .versions = "1.0+",
     .findings = {.ids = "fs-unreadable fs-log-not-writable fs-index-not-writable fs-dir-not-writable fs-disk-full "
                         "lock-not-writable ck-malformed lepoch-malformed pmeta-malformed"},
     .title = TR("An I/O error occurred in a log directory"),
     .meaning = TR("An I/O error takes a log directory offline. The broker stops if that was its last "
                   "online log directory, or the one with the metadata log."),
     .fix = TR("Check the free space, the owner of the files, the mount and dmesg, and whether something "
               "deletes files there. The first exception in the broker's server log names the cause."),
     .impact = Impact::Wrapper,
     .endedBy = EndedBy::Startup},

    {.id = "log-loading-failed",
     .patterns = {"There was an error in one of the threads during logs loading", "Error starting LogManager"},
     .versions = "0.8+",
     .title = TR("Startup failed while loading logs"),
     .meaning = TR("One partition or directory could not be loaded, which stops the whole broker."),
     .fix = TR("Run seglens preview on each log directory to find the file that stops startup."),
     .impact = Impact::Wrapper,
     .endedBy = EndedBy::Startup},
};

} // namespace

std::span<const LogMessage> directoryMessages()
{
    return kDirectoryMessages;
}

} // namespace core
