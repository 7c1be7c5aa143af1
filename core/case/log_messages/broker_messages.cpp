// The log messages about a broker's settings and its part in the cluster, and at the end the most general I/O errors.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

/// Healthy brokers log the same lines with short durations.
bool tookMinutes(const LogValues& values)
{
    constexpr std::int64_t kTwoMinutesMs = 120'000;
    return values.numbers.at(Quantity::DurationMs) >= kTwoMinutesMs;
}

CORE_TABLE LogMessage kBrokerMessages[] = {
    // --- Joining the cluster ---

    {.id = "broker-id-in-use",
     .patterns = {"DuplicateBrokerRegistrationException", "DUPLICATE_BROKER_REGISTRATION",
                  "A broker is already registered on the path", "Error while creating ephemeral at /brokers/ids",
                  "NodeExistsException: KeeperErrorCode = NodeExists", "conflict in /brokers/ids",
                  "This broker ID is already in use"},
     .versions = "0.8+",
     .title = TR("The broker's ID is still registered"),
     .meaning = TR("Two brokers have the same ID, or the session of the previous run has not expired yet."),
     .fix = TR("Wait for the session timeout, 18 seconds by default with ZooKeeper and 9 with KRaft, and start "
               "again. If it persists, find the other process with this node.id or broker.id."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Startup},

    {.id = "cluster-id-rejected",
     .patterns = {"INCONSISTENT_CLUSTER_ID", "clusterId in the request does not match"},
     .versions = "2.8+ (KRaft)",
     .findings = {.ids = "cluster-id-wrong"},
     .title = TR("The nodes have different cluster IDs"),
     .meaning = TR(
         "This node was formatted with a different cluster ID from the quorum's, for example a newly generated one."),
     .fix = TR("Do not reformat the node yet. Run seglens check on its log directories together with "
               "those of the other nodes, which gives the right cluster ID and the steps."),
     .fixEffect = FixEffect::ChangesLogDir,
     .impact = Impact::Startup},

    // ZooKeeper's client has the session ID 0x0 until it has connected. "for se" covers "server" and its misspelling
    // "sever".
    {.id = "zookeeper-unreachable",
     .patterns = {"ZooKeeperClientTimeoutException", "ZkTimeoutException",
                  "Timed out waiting for connection while in state", "Unable to connect to zookeeper server",
                  "Unable to canonicalize address", "Session 0x0 for se",
                  "Timed out waiting for connection to Zookeeper", "KeeperErrorCode = ConnectionLoss",
                  "Socket error occurred: *Connection refused", "from server sessionid 0x0,"},
     .versions = "0.8–3.9",
     .title = TR("ZooKeeper cannot be reached"),
     .meaning = TR("The broker could not establish a ZooKeeper session. This does not indicate a "
                   "problem with the broker's files."),
     .fix = TR("Check that ZooKeeper is running and has a quorum, and that zookeeper.connect can be resolved "
               "and reached from the broker's host."),
     .impact = Impact::Startup},

    // --- Listeners, security and other settings ---

    // This row must come before port-in-use, which takes any failure to bind. The Chinese pattern is "Cannot assign
    // requested address" on a host with that language.
    {.id = "address-not-local",
     .patterns = {"Socket server failed to bind*Cannot assign requested address",
                  "BindException: Cannot assign requested address", "Socket server failed to bind*Unresolved address",
                  "无法指定被请求的地址"},
     .versions = "0.8+",
     .title = TR("An address in the listeners setting does not belong to this host"),
     .meaning = TR("The broker cannot bind to a public address behind NAT or to a container host's address."),
     .fix = TR("Leave out the host in listeners, as in PLAINTEXT://:9092, and put the external address into "
               "advertised.listeners."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "port-in-use",
     .patterns = {"Socket server failed to bind", "BindException", "Port already in use"},
     .versions = "0.8+",
     .title = TR("The port of a listener is in use"),
     .meaning = TR("Another process, often a broker that is still running, is using the port."),
     .fix = TR("Find the process with ss -ltnp and stop it, or choose another port in listeners."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "address-in-use",
     .patterns = {"advertised listeners are already registered by broker"},
     .versions = "0.10+",
     .title = TR("Another broker advertises the same address"),
     .meaning = TR("Clients reach each partition at the address of its leader, so brokers cannot share one, not "
                   "even behind a load balancer."),
     .fix = TR("Give each broker its own host name or port in advertised.listeners. If the other ID is this "
               "broker's previous one, set broker.id to it."),
     .impact = Impact::Problem},

    {.id = "keystore-without-key",
     .patterns = {"No available authentication scheme", "no cipher suites in common", "Invalid PEM keystore configs",
                  "algid parse error"},
     .versions = "0.9+",
     .title = TR("The TLS listener has no usable private key"),
     .meaning = TR("No keystore is set for this listener, it holds only certificates, or its PEM key is not in the "
                   "PKCS#8 format."),
     .fix = TR("Check that ssl.keystore.location is in effect and that keytool -list shows a PrivateKeyEntry. "
               "Convert a PEM key with openssl pkcs8 -topk8."),
     .impact = Impact::Problem},

    {.id = "certificate-not-trusted",
     .patterns = {"provided settings can't connect to a server SSLEngine"},
     .versions = "1.1+",
     .title = TR("The broker does not trust its own certificate"),
     .meaning = TR("At startup the broker tests its keystore against its truststore. The certificate has "
                   "expired, its CA is not in the truststore, or it is not valid for client authentication."),
     .fix = TR("Look at both stores with keytool -list -v. Renew the certificate, or add its whole chain to "
               "the keystore and its CA to the truststore."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "meta-address-advertised",
     .patterns = {"cannot use the nonroutable meta-address"},
     .versions = "0.10+",
     .title = TR("A listener would be advertised as 0.0.0.0"),
     .meaning = TR("If advertised.listeners is not set, the addresses in listeners are advertised. In "
                   "Kafka 3.9.0, this also applies to the controller listener."),
     .fix = TR("Put host names that clients can reach into advertised.listeners, and write NAME://:PORT "
               "instead of 0.0.0.0 in listeners."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    // No pattern: refinedByFrames() in stack_frames.cpp chooses this row by the stack trace.
    {.id = "topic-setting-invalid",
     .versions = "0.9–3.9",
     .title = TR("A topic has an invalid setting in ZooKeeper"),
     .meaning = TR("The broker reads the settings of all topics when it starts. server.properties is not at fault."),
     .fix = TR("Find the topic below /config/topics with zookeeper-shell, and correct or remove that setting there."),
     .impact = Impact::Problem},

    {.id = "dynamic-setting-invalid",
     .patterns = {"configs of {n} could not be applied", "Cluster default configs could not be applied",
                  "Error updating node with new configuration", "Error updating cluster with new configuration",
                  "Error updating topic *with new configuration", "Dynamic password config"},
     .versions = "1.1+",
     .title = TR("The broker cannot apply a dynamic setting"),
     .meaning = TR("The setting was made with kafka-configs and is stored in the cluster, so editing "
                   "server.properties or restarting does not remove it."),
     .fix = TR("Find it with kafka-configs --describe, and correct it or remove it with --delete-config."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Lasting},

    {.id = "listeners-invalid",
     .patterns = {"Exiting Kafka*IllegalArgumentException: *listener", "Error creating broker listeners from",
                  "requirement failed: *listener", "BrokerEndPointNotAvailableException",
                  "No security protocol defined for listener", "not found in listener.security.protocol.map",
                  "Listeners are not identical across brokers"},
     .versions = "0.9+",
     .title = TR("The listener settings are invalid or do not fit together"),
     .meaning = TR("Each listener must have the form NAME://HOST:PORT, a unique name and port, and an "
                   "entry in listener.security.protocol.map."),
     .fix = TR("Correct the setting that the message names. advertised.listeners must include "
               "inter.broker.listener.name, and the controller needs a listener of its own."),
     .impact = Impact::Problem},

    {.id = "broker-id-reserved",
     .patterns = {"than reserved.broker.max.id"},
     .versions = "0.9–3.9",
     .title = TR("broker.id is higher than reserved.broker.max.id allows"),
     .meaning = TR("In ZooKeeper mode, IDs above reserved.broker.max.id, 1000 by default, cannot be set by hand."),
     .fix = TR("If you need to set broker.id, use the ID in meta.properties of the log directory that the broker is "
               "to serve, and also set broker.id.generation.enable=false. Otherwise remove broker.id."),
     .impact = Impact::Problem},

    // This row, like the others about one setting, must come before invalid-setting, which takes any ConfigException.
    {.id = "plug-in-setting",
     .patterns = {"ConfigException: *\"bootstrap.servers\"", "ConfigException: Invalid url in bootstrap.servers"},
     .versions = "0.9+",
     .title = TR("A client has no valid bootstrap.servers"),
     .meaning = TR("bootstrap.servers is not a broker setting. In a server log, this error comes from a "
                   "client inside a plug-in, such as a metrics reporter."),
     .fix = TR("Set bootstrap.servers to HOST:PORT. A plug-in uses its own prefix, as in "
               "cruise.control.metrics.reporter.bootstrap.servers."),
     .impact = Impact::Problem},

    {.id = "version-setting-unknown",
     .patterns = {"` is not a valid version", "is not a valid version. The minimum version"},
     .versions = "0.9+",
     .title = TR("A setting names a Kafka version that these binaries do not know"),
     .meaning = TR(
         "inter.broker.protocol.version or log.message.format.version is newer than the installed Kafka, or misspelt."),
     .fix = TR("Make sure that the service starts the new binaries. Lower the setting only if no broker has "
               "run with it yet."),
     .impact = Impact::Problem},

    {.id = "invalid-setting",
     .patterns = {"config.ConfigException", "Exiting Kafka*requirement failed",
                  "Exception in thread \"main\"*requirement failed",
                  "Duplicate log directory found: ", "joptsimple.UnrecognizedOptionException",
                  "does not appear to be a valid UUID", "controller.quorum.voters is not set on this controller",
                  "Found unexpected metadata location", "Should not have ZK migrations enabled"},
     .versions = "0.9+",
     .findings = {.ids = "setting-invalid"},
     .title = TR("A setting is missing or invalid"),
     .meaning = TR("Kafka rejected its configuration. The message names the setting or its value. A comment or "
                   "quotes on the same line count as part of the value."),
     .fix = TR("Correct that setting in the properties file, or in the environment variable that sets it."),
     .impact = Impact::Problem},

    {.id = "kerberos-failed",
     .patterns = {"KrbException", "GSSException", "Clock skew too great", "the client is being asked for a password",
                  "Unable to obtain password from user", "Server not found in Kerberos database"},
     .versions = "0.9+",
     .title = TR("Kerberos authentication fails"),
     .meaning = TR("The keytab is unreadable or outdated, the principal does not match the host name, the KDC "
                   "cannot be reached, or the clocks differ by minutes."),
     .fix = TR("Run kinit -kt with that keytab and principal as the same user. Compare the host in the "
               "principal with advertised.listeners, and synchronize the clocks."),
     .impact = Impact::Problem},

    // No pattern: messageOfFrames() in stack_frames.cpp chooses this row by the stack trace.
    {.id = "authorizer-failed",
     .versions = "0.9+",
     .title = TR("The authorizer cannot load its ACLs"),
     .meaning =
         TR("This Kafka version cannot read one of the stored ACLs, usually because a newer broker or tool wrote it."),
     .fix = TR("Upgrade this broker, or use the newer version of kafka-acls to remove the ACL named in the exception."),
     .impact = Impact::Problem},

    {.id = "security-setting",
     .patterns = {"entry in the JAAS configuration", "Failed to load SSL keystore", "keystore password was incorrect",
                  "javax.security.auth.login.LoginException", "No serviceName defined in either JAAS",
                  "Modification time of key store could not be obtained", "Failed to load PEM SSL keystore",
                  "while loading Zookeeper JAAS", "Unable to locate a login configuration"},
     .versions = "0.9+",
     .title = TR("A keystore or JAAS configuration cannot be loaded"),
     .meaning =
         TR("A listener uses TLS or SASL, but its keystore, truststore, password or JAAS entry is missing or wrong."),
     .fix = TR("Check the ssl.* and sasl.* settings of every listener, including the controller "
               "listener, and make sure that the broker can read those files."),
     .impact = Impact::Problem},

    // Error code 31 is CLUSTER_AUTHORIZATION_FAILED.
    {.id = "node-not-authorized",
     .patterns = {"ClusterAuthorizationException", "CLUSTER_AUTHORIZATION_FAILED", "AuthorizerNotReadyException",
                  "KeeperErrorCode = NoAuth", "KeeperException$NoAuthException", "Cluster authorization failed",
                  "LeaderAndIsrResponseData(errorCode=31"},
     .versions = "0.9+",
     .title = TR("A node or client is not authorized for the cluster"),
     .meaning = TR("The authorizer or a ZooKeeper ACL rejects the principal of the node or client. On a "
                   "plaintext listener, the principal is User:ANONYMOUS."),
     .fix = TR("Add the principals of brokers and controllers to super.users. For ZooKeeper, use the "
               "credentials that created its nodes."),
     .impact = Impact::Startup},

    // --- Missing topics, leader changes and slow loading ---

    // This row must come before leader-changed, which takes any UNKNOWN_TOPIC_OR_PARTITION.
    {.id = "topic-missing",
     .patterns = {"Error while fetching metadata*=UNKNOWN_TOPIC_OR_PARTITION",
                  "reported a recoverable issue*=UNKNOWN_TOPIC_OR_PARTITION", "Subscribed topic not available"},
     .versions = "0.9+",
     .title = TR("A client asks for a topic that does not exist"),
     .meaning = TR("The topic was deleted, is misspelt or is in another cluster, and it is not created "
                   "automatically. For a few seconds after its creation this is normal."),
     .fix = TR("Create the topic, or correct its name or bootstrap.servers in the client."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "leader-changed",
     .patterns = {"NotLeaderOrFollowerException",
                  "NotLeaderForPartitionException",
                  "NotLeaderForPartitionError",
                  "UnknownTopicOrPartitionException",
                  "UnknownTopicOrPartitionError",
                  "FencedLeaderEpochException",
                  "UnknownLeaderEpochException",
                  "NOT_LEADER_OR_FOLLOWER",
                  "NOT_LEADER_FOR_PARTITION",
                  "UNKNOWN_TOPIC_OR_PARTITION",
                  "UNKNOWN_TOPIC_ID",
                  "UnknownTopicIdException",
                  "Broker: Unknown topic or partition",
                  "Broker: Not leader for partition",
                  "NotAssignedReplicaException",
                  "ReplicaNotAvailableException",
                  "This server does not host this topic",
                  "This server is not the leader for that",
                  "the broker is not the current leader",
                  "not the leader for some partition",
                  "FENCED_LEADER_EPOCH",
                  "UNKNOWN_LEADER_EPOCH",
                  "OFFSET_NOT_AVAILABLE",
                  "Will await the new LeaderAndIsr state",
                  "since the new leader -1 is unavailable",
                  "is not online or is no longer the leader"},
     .versions = "0.8+",
     .title = TR("A request went to a broker that does not lead the partition"),
     .meaning = TR("This is normal for a few seconds after a leader change, and after a topic is created or "
                   "deleted. The request is retried."),
     .fix = TR("If it repeats for minutes, look up the leader with kafka-topics --describe, and read "
               "that broker's server log."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "slow-recovery",
     .patterns = {"Loaded {n} logs in {n:tookMs}ms", "Logs loading complete in {n:tookMs} ms"},
     .versions = "0.10.1+",
     .title = TR("The broker took minutes to load its logs"),
     .meaning = kSlowRecovery,
     .fix = TR("Let the broker shut down cleanly. To shorten log recovery, raise num.recovery.threads.per.data.dir."),
     .impact = Impact::Problem,
     .onlyIf = tookMinutes},

    {.id = "offsets-load-slowly",
     .patterns = {"Finished loading offsets and group metadata from {dir} in {n:tookMs} milli",
                  "Finished loading of metadata from {dir} with epoch {n} in {n:tookMs}ms"},
     .versions = "0.10.2+",
     .findings = {.ids = "compaction-pending"},
     .title = TR("A coordinator took minutes to load its groups"),
     .meaning = TR("While the coordinator is loading, consumers cannot join its groups or commit offsets. "
                   "__consumer_offsets is too large, usually because log compaction has stopped."),
     .fix = TR("Check log.cleaner.enable and log-cleaner.log, and run seglens check on the log directory."),
     .impact = Impact::Problem,
     .onlyIf = tookMinutes},

    // --- Failures of a coordinator, a follower or the metadata log ---

    {.id = "offsets-not-loaded",
     .patterns = {"Error loading offsets from {dir}", "Failed to load metadata from {dir}",
                  "Error loading transactions from transaction log {dir}"},
     .versions = "0.9+",
     .findings = {.traits = Trait::CorruptLog, .ids = "batch-undecodable"},
     .title = TR("A coordinator cannot load its partition"),
     .meaning = TR("The groups or transactions in this partition have no coordinator or lose their state. A batch "
                   "is corrupt, or was written by a newer Kafka version."),
     .fix = TR("Run seglens check on all replicas of this partition, and move the leadership to an intact replica."),
     .impact = Impact::Wrapper,
     .runEffect = RunEffect::Lasting},

    {.id = "fetcher-gave-up",
     .patterns = {"Partition {dir} marked as failed",
                  "Unexpected error occurred while processing data for partition {dir}",
                  "Unexpected error occurred during truncation for {dir}", "ReplicaFetcher*Error due to",
                  "Error due to (kafka.server.ReplicaFetcher", "Error processing data for partition",
                  "Failed to truncate {dir} at offset"},
     .versions = "0.8+",
     .findings = {.traits = Trait::CorruptLog | Trait::Replicas},
     .title = TR("A follower stopped replicating a partition"),
     .meaning = TR("The replica fetcher hit an error. The partition stays under-replicated until its leader "
                   "changes or this broker restarts."),
     .fix = TR("Run seglens check on the log directories of the leader and this follower together, then "
               "restart this broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Wrapper,
     .runEffect = RunEffect::Lasting},

    {.id = "leader-not-a-voter",
     .patterns = {"since it is not one of the voters"},
     .versions = "2.8+ (KRaft)",
     .title = TR("The quorum's leader is not in this node's list of voters"),
     .meaning = TR("The nodes disagree on controller.quorum.voters, typically after controllers were added."),
     .fix = TR("Set the same controller.quorum.voters on all brokers and controllers, and restart the "
               "nodes that had a different value. Do not delete the metadata log."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    // The findings with the trait HealedByQuorum are those about damage to the metadata log.
    {.id = "raft-failed",
     .patterns = {"Unexpected error in raft IO thread"},
     .versions = "3.4+ (KRaft)",
     .findings = {.traits = Trait::HealedByQuorum},
     .title = TR("The replication of the metadata log failed"),
     .meaning = TR("The node stops when it cannot read or append to __cluster_metadata-0, or when its "
                   "own state conflicts with the quorum's."),
     .fix = kFixMetadataLog,
     .impact = Impact::Wrapper},

    {.id = "quorum-unreachable",
     .patterns = {"unable to register with the controller quorum",
                  "Unable to register the broker because the RPC got timed out",
                  "while waiting for the controller to acknowledge that we are caught up",
                  "while waiting for the initial broker metadata", "RaftManager id=*could not be established",
                  "UNKNOWN_SERVER_ERROR in VOTE response"},
     .versions = "2.8+ (KRaft)",
     .title = TR("The controller quorum cannot be reached"),
     .meaning = TR("No controller answered as leader. Fewer than a majority of the controllers are "
                   "running, or their addresses or security settings are wrong."),
     .fix = kFixQuorum,
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Waiting},

    {.id = "metadata-not-applied",
     .patterns = {"Unable to apply *record at offset", "Error loading metadata log record",
                  "Error replaying metadata log record", "Error loading snapshot", "Error while loading snapshot",
                  "Error applying topics delta", "Error publishing broker metadata",
                  "Error generating new metadata image", "Unhandled fault in MetadataLoader",
                  "Unhandled error publishing the new metadata", "exception while completing controller activation"},
     .versions = "3.3+ (KRaft)",
     .findings = {.traits = Trait::HealedByQuorum, .ids = "kraft-duplicate-topic"},
     .title = TR("A record of the metadata log cannot be applied"),
     .meaning = TR("The record conflicts with earlier records, or this Kafka version does not recognise it. "
                   "The node's metadata log may have a gap or come from a different cluster history."),
     .fix = kFixMetadataLog,
     .impact = Impact::Wrapper,
     .runEffect = RunEffect::Lasting},

    // --- I/O errors of which only the exception is known ---

    // This row must come before file-missing, which takes any NoSuchFileException.
    {.id = "segment-closed",
     .patterns = {"Error while flushing log for*ClosedChannelException", "Error while *in dir *ClosedChannelException",
                  "Error while *in dir *ClosedByInterruptException",
                  "Error while flushing log for*NoSuchFileException*-future",
                  "Error while flushing log for*NoSuchFileException*-delete"},
     .versions = "0.10+",
     .title = TR("Kafka tried to use a file that it had already closed, moved or deleted"),
     .meaning = TR("A flush or read raced with the deletion or move of its partition, or followed an "
                   "earlier I/O error. This error alone does not mean that the disk is broken."),
     .fix = TR("Look for an earlier I/O error in the server log and in dmesg, and fix that first. If "
               "there is none and this error recurs, upgrade Kafka."),
     .impact = Impact::Fallback},

    {.id = "file-missing",
     .patterns = {"java.nio.file.NoSuchFileException", "FileNotFoundException*(No such file or directory)"},
     .versions = "0.8+",
     .findings = {.ids = "idx-orphan seg-missing seg-gap seg-active-missing replica-absent fs-symlink-dangling"},
     .title = TR("A file that Kafka expected is missing"),
     .meaning = TR("If the file was in a log directory, either the volume was unmounted or the file was "
                   "deleted while the broker was running (by a cleanup job, a user or a second broker). "
                   "SMB shares such as Azure Files also cause this error."),
     .fix = TR("Check the path and the mount, and stop whatever deletes files there. Free space only by "
               "lowering retention. seglens check shows whether records are missing."),
     .impact = Impact::Fallback},

    {.id = "io-error",
     .patterns = {"java.nio.file.FileSystemException", "java.nio.file.FileAlreadyExistsException"},
     .versions = "0.8+",
     .title = TR("A file operation failed"),
     .meaning =
         TR("The operating system refused it. The exception gives the reason, in the language of the broker's host."),
     .fix = TR("Check the free space, the owner of the files, the mount and dmesg."),
     .impact = Impact::Fallback},
};

} // namespace

std::span<const LogMessage> brokerMessages()
{
    return kBrokerMessages;
}

} // namespace core
