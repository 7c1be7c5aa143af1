// Log messages about connections and sessions, from brokers and from their clients.

#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

bool namesOneBroker(const LogValues& values)
{
    return values.numbers[0] == values.numbers[1];
}

/// Java 9 and later print milliseconds after the sizes of the heap, and Java 8 prints seconds.
bool pausesLong(const LogValues& values)
{
    return values.numbers.back() >= (values.numbers.size() > 1 ? 3'000 : 3);
}

/// Text and TLS records read as sizes above 200 million.
bool isPlausibleSize(const LogValues& values)
{
    constexpr std::int64_t kSmallestMisread = 150'000'000;
    return values.numbers[0] > 0 && values.numbers[0] < kSmallestMisread;
}

const LogMessage kNetworkMessages[] = {
    {"own-host-unknown",
     {"UnknownHostException: {name}: {same}: ", "Local host name unknown"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "The machine cannot resolve its own host name"),
     CORE_TEXT("core", "Java looks that name up for a listener without a host, and for JMX."),
     CORE_TEXT(
         "core",
         "Add the name that the hostname command prints to /etc/hosts. Give a container a host name that resolves.")},
    {"host-unknown",
     {"UnknownHostException", "UnresolvedAddressException", "No resolvable bootstrap urls", "Failed to resolve '"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A host name cannot be resolved"),
     CORE_TEXT("core", "The name comes from advertised.listeners, the quorum's or ZooKeeper's addresses, or is the "
                       "machine's own. In Kubernetes and Docker, a name exists only while its container runs."),
     CORE_TEXT("core", "Start that host, correct the name, or make it resolvable from here. A headless service needs "
                       "publishNotReadyAddresses."),
     Impact::Startup},
    {"certificate-expired",
     {"CertificateExpiredException", "CertPathValidatorException: validity check failed", "alert: certificate_expired",
      "certificate has expired"},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "A TLS certificate has expired"),
     CORE_TEXT("core",
               "New connections fail, while those that are open keep working. So it often shows only after a restart."),
     CORE_TEXT("core", "Find it with keytool -list -v on both sides, including the CA. Renew it, and restart its owner "
                       "or reload the keystore.")},
    {"follower-not-authenticated",
     {"fetcherId={n}] Connection to node *failed authentication due to"},
     "1.0+",
     "",
     {},
     CORE_TEXT("core", "A follower cannot authenticate with its leader"),
     CORE_TEXT("core", "The TLS handshake or the SASL login between the brokers fails, so the follower's replicas fall "
                       "out of the ISR."),
     CORE_TEXT(
         "core",
         "Compare the certificates, truststores and SASL credentials of the inter-broker listener on both brokers."),
     Impact::Replication},
    {"scram-between-controllers",
     {"RaftManager id=*invalid credentials with SASL mechanism SCRAM"},
     "3.5+ (KRaft)",
     "",
     {},
     CORE_TEXT("core", "The controllers cannot authenticate each other with SCRAM"),
     CORE_TEXT("core", "SCRAM credentials are in the metadata log, which a controller loads only once the quorum has a "
                       "leader (KAFKA-15513)."),
     CORE_TEXT("core",
               "Use PLAIN or TLS client certificates on the controller listener (sasl.mechanism.controller.protocol). "
               "If the controllers already have a leader, correct this node's password instead."),
     Impact::Startup},
    {"tls-handshake-failed",
     {"SSL handshake failed", "SSLHandshakeException", "SslAuthenticationException", "PKIX path "},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "A TLS handshake fails"),
     CORE_TEXT("core", "A certificate has expired, is not trusted, lacks the host name or may not be used by a client, "
                       "or one side does not use TLS."),
     CORE_TEXT("core", "Check the dates, names and key usage of the certificate with openssl s_client, and compare the "
                       "truststores and security.protocol of both sides."),
     Impact::Startup},
    {"authentication-failed",
     {"SaslAuthenticationException", "failed authentication due to", "Failed authentication with",
      "during SASL handshake", "SASL authentication error", "SASL_AUTHENTICATION_FAILED",
      "UnsupportedSaslMechanismException", "IllegalSaslStateException", "KeeperErrorCode = AuthFailed",
      "ZooKeeperClientAuthFailedException", "UNSUPPORTED_SASL_MECHANISM",
      "does not support the requested SASL mechanism", "not valid given the current SASL state",
      "because of an authentication exception"},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "SASL authentication fails"),
     CORE_TEXT(
         "core",
         "The credentials or the mechanism are wrong, or the client does not use SASL on a listener that requires it."),
     CORE_TEXT("core", "Compare security.protocol, sasl.mechanism and the credentials of both sides. A SCRAM user "
                       "between brokers must exist before they start."),
     Impact::Startup},
    {"acl-denied",
     {"TopicAuthorizationException", "TopicAuthorizationFailed", "GroupAuthorizationException",
      "GroupAuthorizationFailed", "TransactionalIdAuthorizationException", "TOPIC_AUTHORIZATION_FAILED",
      "GROUP_AUTHORIZATION_FAILED", "Topic authorization failed", "Group authorization failed",
      "Not authorized to access", "is Denied Operation", "is Denied operation", "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
      "Transactional Id authorization failed", "not authorized to access this"},
     "0.9+",
     "",
     {},
     CORE_TEXT("core", "An ACL denies a client its topic or group"),
     CORE_TEXT("core", "The client's principal lacks the permission. kafka-authorizer.log names the principal, the "
                       "operation and the resource."),
     CORE_TEXT("core", "Grant it with kafka-acls: Write on the topic for a producer, Read on the topic and the group "
                       "for a consumer.")},
    {"request-too-large",
     {"Invalid receive (size = {n} larger than"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A request exceeds socket.request.max.bytes"),
     CORE_TEXT("core",
               "The broker closes the connection without an answer, so the client sees only a disconnect and retries."),
     CORE_TEXT("core", "Send smaller batches, or raise socket.request.max.bytes together with message.max.bytes."),
     Impact::Writes,
     nullptr,
     Course::Plain,
     isPlausibleSize},
    {"wrong-protocol",
     {"Invalid receive (size = ", "InvalidReceiveException"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A connection does not speak the listener's protocol"),
     CORE_TEXT("core", "The first bytes were read as the size of a request. A size near 369 million is TLS on a "
                       "plaintext listener, and 1195725856 is HTTP. Only that connection is closed."),
     CORE_TEXT("core", "Correct the port or security.protocol of that client or health check. Do not raise "
                       "socket.request.max.bytes."),
     Impact::Problem,
     nullptr,
     Course::Transient},
    {"too-many-connections",
     {"address already has the configured maximum of", "TooManyConnectionsException"},
     "0.8.2+",
     "",
     {},
     CORE_TEXT("core", "The broker refuses further connections from one address"),
     CORE_TEXT("core", "That address has reached max.connections.per.ip. A client leaks connections, or many clients "
                       "share a NAT or proxy."),
     CORE_TEXT("core",
               "Make the client reuse and close its producers and consumers, or raise max.connections.per.ip.")},
    {"client-went-away",
     {"Attempting to send response via channel for which there is no open connection",
      "Closing socket for *Connection reset by peer", "Closing socket for *Broken pipe"},
     "0.10+",
     "",
     {},
     CORE_TEXT("core", "A client disconnected before its response was ready"),
     CORE_TEXT("core", "The client was closed or its request timed out. No stored record is affected."),
     CORE_TEXT("core", "If clients report timeouts, look at the load of this broker and at their request.timeout.ms."),
     Impact::Problem,
     nullptr,
     Course::Transient},
    {"old-message-format",
     {"UnsupportedForMessageFormat", "UNSUPPORTED_FOR_MESSAGE_FORMAT", "Message format on broker does not support",
      "message format version on the broker does not support"},
     "0.10.1–3.9",
     "",
     {},
     CORE_TEXT("core", "The topic's message format is too old for the request"),
     CORE_TEXT("core", "Idempotent and transactional producers need the format of Kafka 0.11. An older one was "
                       "probably pinned for an upgrade."),
     CORE_TEXT(
         "core",
         "Once all consumers support it, remove message.format.version from the topic and log.message.format.version "
         "from the brokers. Until then, set enable.idempotence=false in the producer.")},
    {"unsupported-request",
     {"UnsupportedVersionException", "UNSUPPORTED_VERSION", "Error getting request for apiKey", "Unexpected api key",
      "Received request for api with key*unsupported version", "UnsupportedCompressionTypeException",
      "UNSUPPORTED_COMPRESSION_TYPE", "Processor got uncaught exception*ArrayIndexOutOfBounds", "Wrong request type",
      "Invalid version for API key", "The version of API is not supported"},
     "0.10+",
     "",
     {},
     CORE_TEXT("core", "The two sides have no protocol version in common"),
     CORE_TEXT("core", "One side is too old for the request, the codec or the message format. Kafka 4 rejects clients "
                       "older than 2.1. A client on a controller's port gets this too."),
     CORE_TEXT("core", "Upgrade the older side, or configure the client and inter.broker.protocol.version for a "
                       "version that both have. Check that the client connects to a broker's listener.")},
    {"gc-pause",
     {"Pause Young *M->{n}M({n}M) {n}", "Pause Full *M->{n}M({n}M) {n}", "Pause Remark *M->{n}M({n}M) {n}",
      "application threads were stopped: {n}", "[Full GC*, real={n}", "[GC (Allocation Failure)*, real={n}",
      "[GC pause *), {n}"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "Garbage collection stopped the JVM for several seconds"),
     CORE_TEXT("core", "Meanwhile a broker sends no heartbeats and serves no requests, so it can lose its session and "
                       "its place in the ISR."),
     CORE_TEXT("core", "Give the heap more room if it is nearly full, and check for swapping and a CPU limit."),
     Impact::Problem,
     nullptr,
     Course::Transient,
     pausesLong},
    {"session-lost",
     {"Client session timed out, have not heard from server", "Unable to reconnect to ZooKeeper service",
      "zookeeper state changed (Expired)", "Session expired.", "SessionExpiredException",
      "Fencing broker *its session has timed out", "Unable to send a heartbeat because", "StaleBrokerEpochException",
      "STALE_BROKER_EPOCH", "larger than current broker epoch"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A broker lost its session with the controller or ZooKeeper"),
     CORE_TEXT("core", "Its heartbeats did not arrive in time, so it loses the leadership of its partitions. It was "
                       "killed, paused by garbage collection or a slow disk, or cut off from the network."),
     CORE_TEXT("core", "Look at that broker's GC log, CPU limit and disk latency at this time. If the pauses cannot be "
                       "avoided, raise broker.session.timeout.ms or zookeeper.session.timeout.ms."),
     Impact::Problem,
     nullptr,
     Course::Transient},
    {"fetch-session-lost",
     {"FETCH_SESSION_ID_NOT_FOUND", "INVALID_FETCH_SESSION_EPOCH"},
     "1.1+",
     "",
     {},
     CORE_TEXT("core", "The broker no longer has a client's fetch session"),
     CORE_TEXT("core", "The client starts a new one by itself and loses no records. The broker restarted, or its cache "
                       "of sessions is full."),
     CORE_TEXT("core", "If it repeats for minutes, raise max.incremental.fetch.session.cache.slots."),
     Impact::Note},
    {"controller-slow",
     {"Exceptionally slow controller event", "fsync-ing the write ahead log in", "controller event queue overloaded"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "The controller or ZooKeeper stalls for seconds"),
     CORE_TEXT("core", "Its disk is slow, or it is paused by garbage collection or a CPU limit. Brokers can then lose "
                       "their sessions."),
     CORE_TEXT("core", "Give its log a disk of its own, and look at its GC log and CPU limit."),
     Impact::Problem,
     nullptr,
     Course::Transient},
    {"controller-outdated",
     {"Latest known controller epoch is", "ControllerMovedException", "STALE_CONTROLLER_EPOCH"},
     "0.8–3.9",
     "",
     {},
     CORE_TEXT("core", "A controller's epoch is older than one that the cluster has seen"),
     CORE_TEXT("core", "For a moment after a controller change this is normal. If it lasts, two brokers act as "
                       "controller, or ZooKeeper lost its data and counts from 1 again."),
     CORE_TEXT("core", "If it repeats for minutes, check that ZooKeeper still has the topics. Then restart the broker "
                       "that sends the older epoch."),
     Impact::Problem,
     nullptr,
     Course::Transient},
    {"isr-update-refused",
     {"Cached zkVersion *not equal to that in zookeeper", "Failed to alter partition to", "Failed to update ISR",
      "INVALID_UPDATE_VERSION"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "The leader cannot change the ISR"),
     CORE_TEXT("core", "Its view of the partition is out of date, usually after it lost its session. Until that is "
                       "corrected, followers cannot rejoin and writes with acks=all can time out."),
     CORE_TEXT("core", "If it repeats for minutes, restart this broker."),
     Impact::Replication,
     nullptr,
     Course::Transient},
    {"follower-left-isr",
     {"Shrinking ISR from", "Shrinking ISR for partition"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A follower dropped out of the ISR"),
     CORE_TEXT("core", "It did not catch up within replica.lag.time.max.ms. It is down, or it or the leader is slowed "
                       "by its disk, the network or garbage collection."),
     CORE_TEXT("core", "Read the log of the broker that the line removes. If all followers drop out together, look at "
                       "the leader instead."),
     Impact::Replication,
     nullptr,
     Course::Transient},
    {"replica-assigned",
     {"to exist, but it was missing. Creating"},
     "3.3+ (KRaft)",
     "",
     {},
     CORE_TEXT("core", "A replica was created on this broker"),
     CORE_TEXT("core", "Kafka logs this as an error, but it is normal when a partition is reassigned to this broker."),
     CORE_TEXT("core", "Nothing to do."),
     Impact::Note},
    {"quorum-without-leader",
     {"still don't know the high water mark yet", "the leader is (none)", "Renouncing leadership",
      "Completed transition to Unattached", "No controller appears to be active",
      "name=heartbeat] Client requested disconnect", "Timed out when requesting AllocateProducerIds",
      "RegistrationResponseHandler: channel manager timed out",
      "NotControllerException: The active controller appears"},
     "2.8+ (KRaft)",
     "",
     {},
     CORE_TEXT("core", "This node finds no leader of the controller quorum"),
     CORE_TEXT("core", "Fewer than a majority of the controllers reach each other, or their votes time out on a slow "
                       "disk. For a few seconds at startup this is normal."),
     kFixQuorum,
     Impact::Waiting,
     nullptr,
     Course::Transient},
    {"cannot-reach-itself",
     {"Controller {n}'s connection to broker *(id: {n} ", "[Controller id={n}, targetBrokerId={n}] Connection to node"},
     "0.9–3.9",
     "",
     {},
     CORE_TEXT("core", "The broker cannot reach itself at its advertised address"),
     CORE_TEXT("core", "As the controller it connects to every broker, itself included. Until that works, its "
                       "partitions have no leader."),
     CORE_TEXT("core", "Correct advertised.listeners of the inter-broker listener. In a container, the host and port "
                       "must also work from inside."),
     Impact::Unavailable,
     nullptr,
     Course::Transient,
     namesOneBroker},
    {"broker-unreachable",
     {"Connection to node *could not be established", "Connection to *was disconnected before the response was read",
      "Error sending fetch request", "connection to broker *was unsuccessful", "Bootstrap broker *disconnected",
      "Timed out waiting for a node assignment", "Connect to ipv*failed: ", "NoBrokersAvailable", "brokers are down",
      "The server disconnected before a response was received", "IOException: Connection to *failed",
      "run out of available brokers", "KafkaJSConnectionError", "Local: Broker transport failure", "NETWORK_EXCEPTION",
      "Error in response for fetch request", "Error when sending leader epoch request", "Unable to bootstrap from"},
     "0.8+",
     "",
     {},
     CORE_TEXT("core", "A broker cannot be reached"),
     CORE_TEXT("core", "It is down, hung or overloaded, or its address in advertised.listeners does not work from "
                       "here, such as localhost in a container."),
     CORE_TEXT("core", "Check that this broker runs, and read its log. If it does, correct advertised.listeners, the "
                       "firewall or security.protocol."),
     Impact::Waiting,
     nullptr,
     Course::Transient},
};

} // namespace

std::span<const LogMessage> networkMessages()
{
    return kNetworkMessages;
}

} // namespace core
