// The messages with which a node fails to launch: those of the JVM, of start scripts and container images, and about
// the mode (ZooKeeper or KRaft) and the quorum that it is started with. At the end are those of ZooKeeper's own server,
// and those about plug-ins.
//
// log_messages.h explains the columns, and why a specific row must stand before a general one.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

CORE_TABLE LogMessage kLaunchMessages[] = {
    // --- The JVM, start scripts, signals and container images ---

    {.id = "host-out-of-memory",
     .patterns = {"insufficient memory for the Java Runtime", "Could not reserve enough space for",
                  "Out of memory: Kill*(java)", "cgroup out of memory: Kill*(java)", "OOMKilled{end}",
                  "Failed with result 'oom-kill'", "os::commit_memory(*failed", "Killed process {n} (java)",
                  "Killed process {n}, UID {n}, (java)", "oom-kill:constraint=*,task=java,",
                  "oom_reaper: reaped process {n} (java)", "this unit has been killed by the OOM killer",
                  "systemd-oomd killed", "\"OOMKilled\": true", "\"reason\": \"OOMKilled\""},
     .versions = "0.8+",
     .title = TR("The system has no more memory for the JVM"),
     .meaning = TR("The heap and the JVM's other memory exceed what the host or container has, or the process has "
                   "reached its limit of memory mappings."),
     .fix = TR("If a mapping of only a few KiB failed while memory was free, raise vm.max_map_count. Otherwise "
               "raise the memory limit, or lower -Xmx and -Xms in KAFKA_HEAP_OPTS to about half of that limit."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsRun},

    // The line gives no reason, and also follows a shutdown that took too long. What the kill did to the run is
    // concluded from the broker's own lines (restarts.cpp).
    {.id = "killed-by-signal",
     .patterns = {"process exited, code=killed, status=9", "process exited, code=exited, status=137"},
     .versions = "systemd",
     .title = TR("The process was killed with SIGKILL"),
     .meaning = TR("The usual reasons are the kernel's OOM killer and a shutdown that took longer than "
                   "TimeoutStopSec. The next startup runs log recovery."),
     .fix = TR("Look for \"Out of memory\" in journalctl -k at that time. If the broker was being "
               "stopped, raise TimeoutStopSec."),
     .impact = Impact::Note},

    {.id = "thread-limit",
     .patterns = {"unable to create native thread", "unable to create new native thread", "pthread_create failed"},
     .versions = "0.8+",
     .title = TR("The JVM cannot start another thread"),
     .meaning = TR("The user or container has reached its process limit, or no memory is left outside the heap."),
     .fix = TR("Raise ulimit -u, TasksMax or the container's PID limit. A larger heap does not help."),
     .impact = Impact::Problem},

    {.id = "jvm-crashed",
     .patterns = {"A fatal error has been detected by the Java Runtime", "SIGBUS (0x7) at pc"},
     .versions = "0.8+",
     .title = TR("The JVM crashed"),
     .meaning = TR("SIGBUS means that a memory-mapped index can no longer be accessed: the disk is full or has failed, "
                   "or the file was truncated. SIGSEGV and SIGILL point to the JVM, a native library or the CPU type."),
     .fix = TR("Read the signal and the problematic frame in hs_err_pid*.log. For SIGBUS, look at df and "
               "dmesg; otherwise update the JVM or the image."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsRun},

    // CgroupInfo is where some Java versions fail on a host with cgroup v2.
    {.id = "wrong-java",
     .patterns = {"UnsupportedClassVersionError", "Unsupported major.minor version", "java: not found",
                  "java: command not found", "bin/java: No such file", "CgroupInfo.getMountPoint()",
                  "missing `server' JVM"},
     .versions = "0.8+",
     .title = TR("Java is missing or too old"),
     .meaning = TR("Kafka 4 brokers need Java 17, and Kafka 2 and 3 brokers need Java 8. Old builds of "
                   "Java also fail on the cgroups of new Linux kernels."),
     .fix = TR("Point JAVA_HOME of the service at a current build of a supported Java version, or use a newer image."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "jvm-option",
     .patterns = {"Unrecognized VM option", "Unrecognized option: ", "Invalid -Xlog option", "Error opening log file",
                  "Invalid maximum heap size", "Invalid initial heap size", "Initial heap size set to a larger value",
                  "Error opening zip file or JAR manifest missing", "processing of -javaagent failed",
                  "Error: Could not create the Java Virtual Machine", "java.lang.instrument ASSERTION FAILED"},
     .versions = "0.8+",
     .title = TR("The JVM rejects one of its options"),
     .meaning = TR("An option is unknown to this Java version, or a GC log or an agent such as the JMX exporter "
                   "cannot be opened. Kafka's files were not touched."),
     .fix = TR("Correct the option in KAFKA_OPTS, KAFKA_HEAP_OPTS, KAFKA_JVM_PERFORMANCE_OPTS or "
               "KAFKA_GC_LOG_OPTS, and let the broker's user write to LOG_DIR."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "kafka-not-on-classpath",
     .patterns = {"Could not find or load main class", "Classpath is empty. Please build"},
     .versions = "0.8+",
     .title = TR("Java cannot find Kafka's classes"),
     .meaning = TR("Kafka was installed from the source release, the installation is incomplete or "
                   "unreadable, or its path or CLASSPATH contains a space."),
     .fix = TR("Install the binary release in a path without spaces, or pull the image again. Check that no "
               "volume hides its libs folder."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "service-command-missing",
     .patterns = {"kafka.service: Main process exited, code=exited, status=127",
                  "kafka.service: main process exited, code=exited, status=127",
                  "kafka.service: Main process exited, code=exited, status=203",
                  "kafka.service: main process exited, code=exited, status=203"},
     .versions = "systemd",
     .title = TR("systemd cannot run the start script or Java"),
     .meaning = TR("Status 127 means that a command was not found, and 203 that ExecStart cannot be executed. A "
                   "service does not get the PATH of a login shell."),
     .fix = TR("Check the path in ExecStart, and set JAVA_HOME and a complete PATH with Environment= in the unit."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "windows-script",
     .patterns = {"'wmic' is not recognized", "The input line is too long"},
     .versions = "Windows",
     .title = TR("The Windows start script fails"),
     .meaning = TR("If the path of the Kafka folder is long, the class path exceeds the length limit of "
                   "a command line. The script also calls wmic, which new versions of Windows lack."),
     .fix = TR("Move Kafka to a short path, directly below the drive. To do without wmic, set "
               "KAFKA_HEAP_OPTS before startup."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    // SIGHUP must come before the next row, which takes any signal.
    {.id = "terminal-closed",
     .patterns = {"Terminating process due to signal SIGHUP"},
     .versions = "1.0+",
     .title = TR("The broker stopped because its terminal was closed"),
     .meaning = TR("A process that is started from a shell gets SIGHUP when that session ends."),
     .fix = TR("Run the broker as a service, or start it with -daemon."),
     .fixEffect = FixEffect::StartsBroker,
     .impact = Impact::Problem},

    // The story drops this message if something else ended the last run.
    {.id = "stopped-by-signal",
     .patterns = {"Terminating process due to signal"},
     .versions = "1.0+",
     .title = TR("The broker was stopped from outside"),
     .meaning =
         TR("The broker received a signal from a user, systemd, Docker or Kubernetes. Kafka itself did not fail."),
     .fix = TR("If nobody meant to stop the broker, identify the signal's source with kubectl describe "
               "pod, docker events or journalctl."),
     .impact = Impact::Note},

    {.id = "properties-unreadable",
     .patterns = {"NoSuchFileException: *server.properties", "FileNotFoundException: *server.properties (No such",
                  "Malformed \\uxxxx encoding"},
     .versions = "0.8+",
     .title = TR("The properties file cannot be read"),
     .meaning = TR("Its path is wrong, or a backslash in one of its values was read as an escape."),
     .fix = TR("Pass the file's absolute path to the start script. Inside the file, write Windows paths "
               "with forward slashes."),
     .impact = Impact::Problem},

    {.id = "jmx-port-in-use",
     .patterns = {"ExportException: Port already in use"},
     .versions = "0.8+",
     .title = TR("The JMX port is in use"),
     .meaning = TR("Kafka's tools and a second broker inherit JMX_PORT from the environment of the running broker."),
     .fix = TR("Unset JMX_PORT and KAFKA_JMX_OPTS before running Kafka's command-line tools, and give "
               "each broker its own JMX port."),
     .impact = Impact::Problem},

    {.id = "authorizer-removed",
     .patterns = {"ClassNotFoundException: kafka.security.auth"},
     .versions = "3.0+",
     .title = TR("This Kafka version does not have the configured authorizer"),
     .meaning = TR("Kafka 3.0 removed SimpleAclAuthorizer, and Kafka 4.0 removed AclAuthorizer."),
     .fix =
         TR("Set authorizer.class.name to org.apache.kafka.metadata.authorizer.StandardAuthorizer in KRaft mode, or to "
            "kafka.security.authorizer.AclAuthorizer with ZooKeeper. Without this setting, no ACLs are enforced."),
     .impact = Impact::Problem},

    {.id = "license-invalid",
     .patterns = {"Failed to start license store", "InvalidLicenseException", "A valid license must be configured"},
     .versions = "Confluent Server",
     .title = TR("Confluent Server cannot find a valid licence"),
     .meaning = TR("The 30-day trial has ended, or the licence topic _confluent-command cannot be created or read."),
     .fix =
         TR("Set confluent.license. With fewer than three brokers, lower confluent.license.topic.replication.factor."),
     .impact = Impact::Problem},

    {.id = "service-link",
     .patterns = {"Invalid value tcp://", "is deprecated. Please use KAFKA_ADVERTISED_LISTENERS",
                  "For input string: \"tcp://"},
     .versions = "Kubernetes",
     .title = TR("The image mistakes a Kubernetes variable for a Kafka setting"),
     .meaning = TR("A Service named kafka sets KAFKA_PORT=tcp://... in every pod, and the image turns that into "
                   "the broker's port."),
     .fix = TR(
         "Set enableServiceLinks: false in the pod, or rename the Service. Outside Kubernetes, remove that variable."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    // "ERROR ==> " is how the scripts of Bitnami's image report an error, and dub is a tool in Confluent's.
    {.id = "container-setting",
     .patterns = {"ERROR ==> ", "Command [*dub ensure*FAILED", "environment variable is not set",
                  "environment variable not set", "environment variable \"*\" is not set",
                  "No listener or advertised hostname configuration", "ERROR: missing mandatory config",
                  "KRaft requires KAFKA_"},
     .versions = "Container images",
     .title = TR("The image's start script rejects its environment"),
     .meaning = TR("A variable is missing or invalid, so Kafka itself was never started."),
     .fix = TR("Set the variable that the line names. If the image is tagged latest, it may have moved to "
               "Kafka 4, which has no ZooKeeper mode: pin the previous version."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    // --- KRaft mode and its quorum ---

    {.id = "wrong-metadata-mode",
     .patterns = {"Missing required configuration*process.roles", "appears to be for a legacy cluster",
                  "Found unexpected version in *meta.properties", "Expected version 1, but got 0",
                  "Expected version 0, but got 1", "Unexpected version in *meta.properties"},
     .versions = "2.8+",
     .title = TR("ZooKeeper mode and KRaft mode are mixed up"),
     .meaning = TR("The configuration, the log directory and the Kafka version are not all for the same mode. "
                   "Kafka 4 has only KRaft mode."),
     .fix = TR("For existing data, go back to the version and configuration that last ran, and migrate with Kafka 3.9. "
               "Do not format the log directory or edit meta.properties. For a new cluster, set process.roles."),
     .impact = Impact::Problem},

    // RunTracker forgets this message if the broker starts afterwards.
    {.id = "already-formatted",
     .patterns = {"is already formatted. Use --ignore-formatted"},
     .versions = "2.8+ (KRaft)",
     .title = TR("The log directory is already formatted"),
     .meaning = TR("kafka-storage format refuses a directory that has meta.properties. A start script "
                   "that formats every time fails on every start after the first."),
     .fix = TR("Add --ignore-formatted to that command. Do not delete the directory."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "jbod-unsupported",
     .patterns = {"(aka JBOD) are not supported", "Cannot enable ZooKeeper migration with multiple log directories"},
     .versions = "3.7+ (KRaft)",
     .title = TR("The cluster's metadata.version does not allow multiple log directories"),
     .meaning = TR("In KRaft mode, multiple log directories on one broker require metadata.version 3.7-IV2 or later."),
     .fix = TR("Remove the new directory from log.dirs, raise metadata.version with kafka-features, and "
               "add the directory again. Before a migration, raise inter.broker.protocol.version instead."),
     .impact = Impact::Problem},

    {.id = "voters-changed",
     .patterns = {"Configured voter set: *is different from the voter set"},
     .versions = "2.8–3.7 (KRaft)",
     .findings = {.ids = "kraft-voters-changed"},
     .title = TR("controller.quorum.voters differs from the stored voters"),
     .meaning = TR("Controllers were added or removed in the configuration, as when a Helm chart is scaled. A "
                   "static quorum cannot change its voters."),
     .fix = TR("Set controller.quorum.voters back to the stored IDs, and add new nodes only as brokers. Deleting "
               "quorum-state lets the node start, but new, empty voters can then outvote it and erase the metadata."),
     .impact = Impact::Problem},

    {.id = "voter-mismatch",
     .patterns = {"INCONSISTENT_VOTER_SET", "INVALID_VOTER_KEY", "didn't match the receiver's replica key"},
     .versions = "2.8+ (KRaft)",
     .title = TR("The controllers disagree about who the voters are"),
     .meaning = TR("controller.quorum.voters differs between the nodes, an address in it leads to "
                   "another node, or a controller was reformatted and has a new directory ID."),
     .fix = TR("Compare node.id and controller.quorum.voters on all controllers, and run seglens check "
               "on their log directories together."),
     .impact = Impact::Startup},

    {.id = "migration-waits",
     .patterns = {"waiting for brokers to register", "Still waiting for ZK brokers",
                  "returned error BROKER_ID_NOT_REGISTERED", "Still waiting for all controller nodes ready",
                  "cannot register KRaft brokers until"},
     .versions = "3.4–3.9",
     .title = TR("The migration to KRaft is waiting for brokers to register"),
     .meaning = TR("The migration starts only when every broker that has replicas in ZooKeeper has registered "
                   "with the controllers. A controller that is not in migration mode rejects these brokers."),
     .fix = TR("Run every broker in ZooKeeper mode, without process.roles, until the migration has completed. "
               "Set zookeeper.metadata.migration.enable=true and the quorum's address on the brokers and on "
               "separate controllers. Reassign the replicas of brokers that no longer exist."),
     .impact = Impact::Startup},

    {.id = "metadata-log-has-gap",
     .patterns = {"Inconsistent snapshot state", "Snapshot expected since next offset of",
                  "which is below the current high watermark"},
     .versions = "3.0+ (KRaft)",
     .title = TR("The metadata log is inconsistent with its snapshot or its leader"),
     .meaning = TR("A snapshot or segment of __cluster_metadata-0 is missing, or the other controllers lost their "
                   "storage and began a new history."),
     .fix = kFixMetadataLog,
     .impact = Impact::Problem},

    // --- ZooKeeper ---

    {.id = "zookeeper-data-corrupt",
     .patterns = {"Unable to load database on disk", "No snapshot found, but there are log entries",
                  "exiting abnormally*EOFException"},
     .versions = "ZooKeeper",
     .title = TR("ZooKeeper cannot load its data"),
     .meaning = TR("ZooKeeper's snapshot or transaction log is incomplete or missing, typically after a "
                   "full disk, or because only one of dataDir and dataLogDir is persistent."),
     .fix = TR("Back up both directories. If the other servers have a quorum, empty the version-2 folders on this "
               "server. Otherwise restore the data, because an empty ZooKeeper has none of Kafka's topics."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    // Concluded in stack_frames.cpp.
    {.id = "zookeeper-empty-txn-log",
     .versions = "ZooKeeper",
     .title = TR("ZooKeeper's newest transaction log is empty"),
     .meaning = TR("ZooKeeper created the file but could not write its header, typically on a full "
                   "disk. It holds no transaction, so nothing is lost."),
     .fix = TR("Make room on ZooKeeper's disk, move the log.* file with fewer than 16 bytes out of its "
               "version-2 folder, and start ZooKeeper. Keep all other files."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "zookeeper-went-back",
     .patterns = {"Refusing session request for client*as it has seen zxid"},
     .versions = "ZooKeeper",
     .title = TR("A ZooKeeper server has older data than its client has seen"),
     .meaning = TR("The server lost its data or is behind the other servers, and refuses the client's session."),
     .fix = TR("Check that its dataDir is persistent and that it has joined the quorum. Restore lost data "
               "before you restart the brokers."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::Transient},

    {.id = "zookeeper-without-quorum",
     .patterns = {"Cannot open channel to {n} at election address", "ZooKeeperServer not running",
                  "myid file is missing", "My id {n} not in the peer list",
                  "instance is not currently serving requests"},
     .versions = "ZooKeeper",
     .title = TR("A ZooKeeper server cannot reach the others"),
     .meaning = TR("ZooKeeper cannot serve brokers without a majority of its servers. This is normal "
                   "while the servers are starting."),
     .fix = TR("Start the other servers. Compare the server.N lines with each myid file, and open their two "
               "ports between the hosts."),
     .impact = Impact::Startup},

    {.id = "zookeeper-packet-too-large",
     .patterns = {"Packet len*is out of range", "IOException: Len error", "Unreasonable length = "},
     .versions = "0.8–3.9",
     .title = TR("A ZooKeeper message exceeds jute.maxbuffer"),
     .meaning = TR("A znode has too many children, such as topics, ACLs or notifications. If the length "
                   "is above 300 million, however, the other side is not ZooKeeper or uses TLS."),
     .fix = TR("Check the port in zookeeper.connect. If it is right, raise -Djute.maxbuffer on the ZooKeeper "
               "servers and the brokers."),
     .impact = Impact::Problem},

    // --- Plug-ins ---

    {.id = "reporter-in-wrong-setting",
     .patterns = {"cannot be cast to kafka.metrics.KafkaMetricsReporter",
                  "cannot be cast to class kafka.metrics.KafkaMetricsReporter"},
     .versions = "0.8+",
     .title = TR("A metrics reporter is listed in the wrong setting"),
     .meaning = TR("kafka.metrics.reporters takes only reporters for the older Yammer interface."),
     .fix = TR("Move the class to metric.reporters."),
     .impact = Impact::Problem,
     .runEffect = RunEffect::EndsStart},

    {.id = "class-missing",
     .patterns = {"java.lang.ClassNotFoundException", "java.lang.NoClassDefFoundError", "java.lang.NoSuchMethodError",
                  "java.lang.NoSuchFieldError", "java.lang.AbstractMethodError", "java.lang.UnsatisfiedLinkError",
                  "java.lang.IncompatibleClassChangeError", "cannot be cast to org.apache.kafka.",
                  "cannot be cast to class org.apache.kafka."},
     .versions = "0.8+",
     .title = TR("A class or library is missing or has the wrong version"),
     .meaning = TR("A plug-in such as a metrics reporter or authorizer is not on the class path, or jars of two "
                   "versions are mixed, as after an upgrade into the same folder."),
     .fix = TR("Add the plug-in's jar for this Kafka version, or correct the setting that names the class. "
               "Look for duplicates in libs and CLASSPATH."),
     .impact = Impact::Fallback},
};

} // namespace

std::span<const LogMessage> launchMessages()
{
    return kLaunchMessages;
}

} // namespace core
