// The log messages about connections and sessions, from brokers and from their clients.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

bool connectsToItself(const LogValues& values)
{
    return values.numbers.at(Quantity::ControllerId) == values.numbers.at(Quantity::TargetBrokerId);
}

/// Java 9 and later print a pause in milliseconds, and Java 8 prints it in seconds.
bool pausesLong(const LogValues& values)
{
    constexpr std::int64_t kLongSeconds = 3; // a rule of thumb; healthy brokers log shorter pauses too
    if (const std::optional<std::int64_t> ms = values.numbers.find(Quantity::PauseMs)) {
        return *ms >= kLongSeconds * 1'000;
    }
    return values.numbers.at(Quantity::PauseSeconds) >= kLongSeconds;
}

/// The broker reads the first four bytes of a request as its size. Text and TLS records give sizes above 200 million.
/// Kafka accepts requests of up to about 100 million bytes by default, and the limit here lies between the two.
bool isPlausibleSize(const LogValues& values)
{
    constexpr std::int64_t kSmallestMisread = 150'000'000;
    const std::int64_t size = values.numbers.at(Quantity::RequestSize);
    return size > 0 && size < kSmallestMisread;
}

CORE_TABLE LogMessage kNetworkMessages[] = {
    // --- Host names, authentication and authorization ---

    // For its own host, Java repeats the name: "UnknownHostException: kafka-1: kafka-1: Name or service not known".
    // This row must come before host-unknown.
    {.id = "own-host-unknown",
     .patterns = {"UnknownHostException: {name}: {same}: ", "Local host name unknown"},
     .versions = "0.8+",
     .title = TR("The machine cannot resolve its own host name"),
     .meaning = TR("Java looks up the machine's host name for JMX and for listeners without a host."),
     .fix =
         TR("Add the name that the hostname command prints to /etc/hosts. Give a container a host name that resolves."),
     .impact = Impact::Problem},

    {.id = "host-unknown",
     .patterns = {"UnknownHostException", "UnresolvedAddressException", "No resolvable bootstrap urls",
                  "Failed to resolve '"},
     .versions = "0.8+",
     .title = TR("A host name cannot be resolved"),
     .meaning = TR("The name comes from advertised.listeners or a quorum or ZooKeeper address, or it is the "
                   "machine's own name. In Kubernetes and Docker, a name exists only while its container runs."),
     .fix = TR("Start that host, correct the name, or make it resolvable from here. A headless service needs "
               "publishNotReadyAddresses."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Startup},

    // This row and the next two must come before tls-handshake-failed and authentication-failed. Those two and
    // host-unknown have the impact Startup because they can keep a node from reaching its controller. On a running
    // broker they count if they are errors or persist.
    {.id = "certificate-expired",
     .patterns = {"CertificateExpiredException", "CertPathValidatorException: validity check failed",
                  "alert: certificate_expired", "certificate has expired"},
     .versions = "0.9+",
     .title = TR("A TLS certificate has expired"),
     .meaning = TR(
         "New connections fail, but open connections keep working, so the problem often appears only after a restart."),
     .fix = TR("Find the expired certificate with keytool -list -v at both ends of the connection, and check the CA "
               "too. Renew the certificate, then reload the keystore or restart the process that uses it."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    {.id = "follower-not-authenticated",
     .patterns = {"fetcherId={n}] Connection to node *failed authentication due to"},
     .versions = "1.0+",
     .title = TR("A follower cannot authenticate with its leader"),
     .meaning = TR("The TLS handshake or the SASL login between the brokers fails, so the follower's replicas fall "
                   "out of the ISR."),
     .fix =
         TR("Compare the certificates, truststores and SASL credentials of the inter-broker listener on both brokers."),
     .impact = Impact::Replication},

    {.id = "scram-between-controllers",
     .patterns = {"RaftManager id=*invalid credentials with SASL mechanism SCRAM"},
     .versions = "3.5+ (KRaft)",
     .title = TR("The controllers cannot authenticate each other with SCRAM"),
     .meaning = TR("SCRAM credentials are in the metadata log, which a controller loads only once the quorum has a "
                   "leader (KAFKA-15513)."),
     .fix = TR("If the controllers already have a leader, correct this node's password. Otherwise use PLAIN or "
               "TLS client certificates on the controller listener (sasl.mechanism.controller.protocol)."),
     .impact = Impact::Startup},

    {.id = "tls-handshake-failed",
     .patterns = {"SSL handshake failed", "SSLHandshakeException", "SslAuthenticationException", "PKIX path "},
     .versions = "0.9+",
     .title = TR("A TLS handshake fails"),
     .meaning = TR("A certificate has expired, is not trusted, lacks the host name or is not valid for "
                   "client authentication. Alternatively, one side is not using TLS."),
     .fix = TR("Check the dates, names and key usage of the certificate with openssl s_client, and compare the "
               "truststores and security.protocol of both sides."),
     .impact = Impact::Startup},

    {.id = "authentication-failed",
     .patterns = {"SaslAuthenticationException", "failed authentication due to", "Failed authentication with",
                  "during SASL handshake", "SASL authentication error", "SASL_AUTHENTICATION_FAILED",
                  "UnsupportedSaslMechanismException", "IllegalSaslStateException", "KeeperErrorCode = AuthFailed",
                  "ZooKeeperClientAuthFailedException", "UNSUPPORTED_SASL_MECHANISM",
                  "does not support the requested SASL mechanism", "not valid given the current SASL state",
                  "because of an authentication exception"},
     .versions = "0.9+",
     .title = TR("SASL authentication fails"),
     .meaning = TR(
         "The credentials or the mechanism are wrong, or the client does not use SASL on a listener that requires it."),
     .fix = TR("Compare security.protocol, sasl.mechanism and the credentials of both sides. A SCRAM "
               "user for inter-broker connections must exist before the brokers start."),
     .impact = Impact::Startup},

    {.id = "acl-denied",
     .patterns = {"TopicAuthorizationException", "TopicAuthorizationFailed", "GroupAuthorizationException",
                  "GroupAuthorizationFailed", "TransactionalIdAuthorizationException", "TOPIC_AUTHORIZATION_FAILED",
                  "GROUP_AUTHORIZATION_FAILED", "Topic authorization failed", "Group authorization failed",
                  "Not authorized to access", "is Denied Operation", "is Denied operation",
                  "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "Transactional Id authorization failed",
                  "not authorized to access this"},
     .versions = "0.9+",
     .title = TR("An ACL denies a client access to its topic or group"),
     .meaning = TR("The client's principal lacks the permission. kafka-authorizer.log names the principal, the "
                   "operation and the resource."),
     .fix = TR("Grant the permission with kafka-acls: Write on the topic for a producer, or Read on the "
               "topic and the group for a consumer."),
     .impact = Impact::Problem},

    // --- Requests and connections that the broker refuses ---

    // A size that is not plausible falls through to the next row.
    {.id = "request-too-large",
     .patterns = {"Invalid receive (size = {n:requestSize} larger than"},
     .versions = "0.8+",
     .title = TR("A request exceeds socket.request.max.bytes"),
     .meaning =
         TR("The broker closes the connection without an answer, so the client sees only a disconnect and retries."),
     .fix = TR("Send smaller batches, or raise socket.request.max.bytes together with message.max.bytes."),
     .impact = Impact::Writes,
     .onlyIf = isPlausibleSize},

    {.id = "wrong-protocol",
     .patterns = {"Invalid receive (size = ", "InvalidReceiveException"},
     .versions = "0.8+",
     .title = TR("A connection does not speak the listener's protocol"),
     .meaning = TR("The first bytes were read as the size of a request. A size near 369 million is TLS on a "
                   "plaintext listener, and 1195725856 is HTTP. Only that connection is closed."),
     .fix = TR("Correct the port or security.protocol of that client or health check. Do not raise "
               "socket.request.max.bytes."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "too-many-connections",
     .patterns = {"address already has the configured maximum of", "TooManyConnectionsException"},
     .versions = "0.8.2+",
     .title = TR("The broker refuses further connections from one address"),
     .meaning = TR("That address has reached max.connections.per.ip. A client leaks connections, or many clients "
                   "share a NAT or proxy."),
     .fix = TR("Make the client reuse and close its producers and consumers, or raise max.connections.per.ip."),
     .impact = Impact::Problem},

    {.id = "client-went-away",
     .patterns = {"Attempting to send response via channel for which there is no open connection",
                  "Closing socket for *Connection reset by peer", "Closing socket for *Broken pipe"},
     .versions = "0.10+",
     .title = TR("A client disconnected before its response was ready"),
     .meaning = TR("The client was closed or its request timed out. No stored record is affected."),
     .fix = TR("If clients report timeouts, look at the load on this broker and at the clients' request.timeout.ms."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "old-message-format",
     .patterns = {"UnsupportedForMessageFormat", "UNSUPPORTED_FOR_MESSAGE_FORMAT",
                  "Message format on broker does not support", "message format version on the broker does not support"},
     .versions = "0.10.1–3.9",
     .title = TR("The topic's message format is too old for the request"),
     .meaning = TR("Idempotent and transactional producers need the format of Kafka 0.11. An older one was "
                   "probably pinned for an upgrade."),
     .fix =
         TR("Once all consumers support the newer format, remove message.format.version from the topic and "
            "log.message.format.version from the brokers. Until then, set enable.idempotence=false in the producer."),
     .impact = Impact::Problem},

    {.id = "unsupported-request",
     .patterns = {"UnsupportedVersionException", "UNSUPPORTED_VERSION", "Error getting request for apiKey",
                  "Unexpected api key", "Received request for api with key*unsupported version",
                  "UnsupportedCompressionTypeException", "UNSUPPORTED_COMPRESSION_TYPE",
                  "Processor got uncaught exception*ArrayIndexOutOfBounds", "Wrong request type",
                  "Invalid version for API key", "The version of API is not supported"},
     .versions = "0.10+",
     .title = TR("A broker has no protocol version in common with a client or another broker"),
     .meaning =
         TR("One side is too old for the request, the codec or the message format. Kafka 4 rejects clients older "
            "than 2.1. A client that connects to a controller's port also gets this error."),
     .fix = TR("Upgrade the older client or broker. Until then, set the client's protocol version or "
               "inter.broker.protocol.version to a version that both support. Make sure that no client "
               "connects to a controller's port."),
     .impact = Impact::Problem},

    // --- Pauses, lost sessions and nodes that do not reach each other ---

    {.id = "gc-pause",
     .patterns = {"Pause Young *M->{n}M({n}M) {n:pauseMs}", "Pause Full *M->{n}M({n}M) {n:pauseMs}",
                  "Pause Remark *M->{n}M({n}M) {n:pauseMs}", "application threads were stopped: {n:pauseSeconds}",
                  "[Full GC*, real={n:pauseSeconds}", "[GC (Allocation Failure)*, real={n:pauseSeconds}",
                  "[GC pause *), {n:pauseSeconds}"},
     .versions = "0.8+",
     .title = TR("Garbage collection stopped the JVM for several seconds"),
     .meaning = TR("During such a pause, a broker sends no heartbeats and serves no requests, so it can "
                   "lose its session and its place in the ISR."),
     .fix = TR("Increase the heap size if the heap is nearly full. Also check whether the host is "
               "swapping or the broker has a CPU limit."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient,
     .onlyIf = pausesLong},

    {.id = "session-lost",
     .patterns = {"Client session timed out, have not heard from server", "Unable to reconnect to ZooKeeper service",
                  "zookeeper state changed (Expired)", "Session expired.", "SessionExpiredException",
                  "Fencing broker *its session has timed out", "Unable to send a heartbeat because",
                  "StaleBrokerEpochException", "STALE_BROKER_EPOCH", "larger than current broker epoch"},
     .versions = "0.8+",
     .title = TR("A broker lost its session with the controller or ZooKeeper"),
     .meaning =
         TR("The broker's heartbeats did not arrive in time, so it loses the leadership of its partitions. It was "
            "killed, paused by garbage collection or a slow disk, or cut off from the network."),
     .fix = TR("Look at that broker's GC log, CPU limit and disk latency at this time. If the pauses cannot be "
               "avoided, raise broker.session.timeout.ms or zookeeper.session.timeout.ms."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "fetch-session-lost",
     .patterns = {"FETCH_SESSION_ID_NOT_FOUND", "INVALID_FETCH_SESSION_EPOCH"},
     .versions = "1.1+",
     .title = TR("The broker no longer has a client's fetch session"),
     .meaning = TR("The client starts a new one by itself and loses no records. The broker restarted, or its cache "
                   "of sessions is full."),
     .fix = TR("If it repeats for minutes, raise max.incremental.fetch.session.cache.slots."),
     .impact = Impact::Note},

    {.id = "controller-slow",
     .patterns = {"Exceptionally slow controller event", "fsync-ing the write ahead log in",
                  "controller event queue overloaded"},
     .versions = "0.8+",
     .title = TR("A node that manages the cluster metadata stalls for seconds"),
     .meaning = TR("The node's disk is slow, or the process is paused by garbage collection or a CPU "
                   "limit. Brokers can then lose their sessions."),
     .fix = TR("Put the metadata log or ZooKeeper's transaction log on a dedicated disk, and check that "
               "node's GC log and CPU limit."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "controller-outdated",
     .patterns = {"Latest known controller epoch is", "ControllerMovedException", "STALE_CONTROLLER_EPOCH"},
     .versions = "0.8–3.9",
     .title = TR("A controller's epoch is older than one that the cluster has seen"),
     .meaning = TR("This is normal just after a controller change. If it persists, two brokers are "
                   "acting as controller, or ZooKeeper lost its data and the epoch restarted at 1."),
     .fix = TR("If it repeats for minutes, check that ZooKeeper still has the topics. Then restart the broker "
               "that sends the older epoch."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "isr-update-refused",
     .patterns = {"Cached zkVersion *not equal to that in zookeeper", "Failed to alter partition to",
                  "Failed to update ISR", "INVALID_UPDATE_VERSION"},
     .versions = "0.8+",
     .title = TR("The leader cannot change the ISR"),
     .meaning = TR("The leader's partition state is out of date, usually because the broker lost its session. "
                   "Until the state is updated, followers cannot rejoin and writes with acks=all can time out."),
     .fix = TR("If it repeats for minutes, restart this broker."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Replication,
     .runEffect = RunEffect::Transient},

    {.id = "follower-left-isr",
     .patterns = {"Shrinking ISR from", "Shrinking ISR for partition"},
     .versions = "0.8+",
     .title = TR("A follower dropped out of the ISR"),
     .meaning = TR("The follower did not catch up within replica.lag.time.max.ms. Either it is down, or "
                   "a disk, the network or garbage collection is slowing the follower or the leader."),
     .fix = TR("Read the server log of the broker that was removed from the ISR. If all followers drop "
               "out together, look at the leader instead."),
     .impact = Impact::Replication,
     .runEffect = RunEffect::Transient},

    {.id = "replica-assigned",
     .patterns = {"to exist, but it was missing. Creating"},
     .versions = "3.3+ (KRaft)",
     .title = TR("A replica was created on this broker"),
     .meaning = TR("Kafka logs this as an error, but it is normal when a partition is reassigned to this broker."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note},

    {.id = "standby-controller-asked",
     .patterns = {"NotControllerException: The active controller appears"},
     .versions = "2.8+ (KRaft)",
     .title = TR("A request reached a controller that is not the active one"),
     .meaning = TR("The line names the quorum's current leader. The sender retries the request with that leader."),
     .fix = TR("Nothing to do."),
     .impact = Impact::Note,
     .runEffect = RunEffect::Transient},

    {.id = "quorum-without-leader",
     .patterns = {"still don't know the high water mark yet", "the leader is (none)", "Renouncing leadership",
                  "Completed transition to Unattached", "No controller appears to be active",
                  "name=heartbeat] Client requested disconnect", "Timed out when requesting AllocateProducerIds",
                  "RegistrationResponseHandler: channel manager timed out"},
     .versions = "2.8+ (KRaft)",
     .title = TR("This node cannot find the controller quorum's leader"),
     .meaning = TR("Fewer than a majority of the controllers can reach each other, or their votes time "
                   "out on a slow disk. This is normal for a few seconds at startup."),
     .fix = kFixQuorum,
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Waiting,
     .runEffect = RunEffect::Transient},

    {.id = "cannot-reach-itself",
     .patterns = {"Controller {n:controller}'s connection to broker *(id: {n:target} ",
                  "[Controller id={n:controller}, targetBrokerId={n:target}] Connection to node"},
     .versions = "0.9–3.9",
     .title = TR("The broker cannot reach itself at its advertised address"),
     .meaning = TR("This broker is the controller, so it connects to every broker, including itself. "
                   "Until that connection works, its partitions have no leader."),
     .fix = TR("Correct advertised.listeners of the inter-broker listener. In a container, the host and port "
               "must also work from inside."),
     .impact = Impact::Unavailable,
     .runEffect = RunEffect::Transient,
     .onlyIf = connectsToItself},

    {.id = "broker-unreachable",
     .patterns = {"Connection to node *could not be established",
                  "Connection to *was disconnected before the response was read", "Error sending fetch request",
                  "connection to broker *was unsuccessful", "Bootstrap broker *disconnected",
                  "Timed out waiting for a node assignment", "Connect to ipv*failed: ", "NoBrokersAvailable",
                  "brokers are down", "The server disconnected before a response was received",
                  "IOException: Connection to *failed", "run out of available brokers", "KafkaJSConnectionError",
                  "Local: Broker transport failure", "NETWORK_EXCEPTION", "Error in response for fetch request",
                  "Error when sending leader epoch request", "Unable to bootstrap from"},
     .versions = "0.8+",
     .title = TR("A broker cannot be reached"),
     .meaning = TR("The broker is down, hung or overloaded, or its address in advertised.listeners "
                   "(such as localhost in a container) is not reachable from here."),
     .fix = TR("Check that the broker is running, and read its server log. If it is running, correct "
               "advertised.listeners, the firewall or security.protocol."),
     .impact = Impact::Waiting,
     .runEffect = RunEffect::Transient},
};

} // namespace

std::span<const LogMessage> networkMessages()
{
    return kNetworkMessages;
}

} // namespace core
