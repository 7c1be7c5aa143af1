// What the course of a log shows, although no single line says it.

#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

Text endOfLostLog(const LogValues& values)
{
    if (values.numbers.empty() || values.numbers.front() == 0) {
        return {};
    }
    return sentence(CORE_TEXT("core", "%1 had reached offset %2, and was then created again, empty."),
                    {arg::path(values.place.dir), arg::offset(values.numbers.front())});
}

constexpr const char* kFixLostLogDir =
    CORE_TEXT("core", "Look for the old directory or volume, and back it up. Check that log.dirs is on the persistent "
                      "volume. Only partitions with an in-sync replica on another broker come back by themselves.");

} // namespace

const LogMessage kKilledInRecovery = {
    "killed-in-recovery",
    {},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "It is killed or stopped during log recovery"),
    CORE_TEXT("core", "A liveness probe, a service timeout or a memory limit ends the process before its logs are "
                      "loaded, and the next startup recovers them again."),
    CORE_TEXT("core", "Give it more time: add a startupProbe or raise failureThreshold in Kubernetes, or raise "
                      "TimeoutStartSec with systemd. If it was OOMKilled, raise the memory limit. A higher "
                      "num.recovery.threads.per.data.dir shortens recovery. Do not delete files.")};

const LogMessage kKilledInStartup = {
    "killed-in-startup",
    {"Kafka server is still starting up, cannot shut down", "failed startup probe", "failed liveness probe",
     "start operation timed out"},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "It is killed or stopped before it is ready"),
    CORE_TEXT("core", "A liveness probe, a service timeout or a memory limit ends the process. The lines before that "
                      "show what it was waiting for."),
    CORE_TEXT("core",
              "Find out what stops it with kubectl describe pod or journalctl, and raise that timeout or limit."),
    Impact::Wrapper};

const LogMessage kKilledWhileRunning = {
    "killed-while-running",
    {},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "The broker was killed without a clean shutdown"),
    CORE_TEXT("core", "The process was ended by a memory limit, a power failure or a shutdown timeout that is too "
                      "short. Each time, the next startup runs log recovery."),
    CORE_TEXT("core", "Look in the logs of its host or container for the reason, such as an out-of-memory kill or a "
                      "reboot. If it was being stopped, give it more time: terminationGracePeriodSeconds in "
                      "Kubernetes, TimeoutStopSec with systemd.")};

const LogMessage kShutdownWithoutZooKeeper = {
    "shutdown-without-zookeeper",
    {},
    "0.8–3.9",
    "",
    {},
    CORE_TEXT("core", "The shutdown hung because ZooKeeper could not be reached"),
    CORE_TEXT("core", "A broker needs ZooKeeper to shut down, and waits for it. If the process is ended meanwhile, the "
                      "next startup runs log recovery."),
    CORE_TEXT("core", "Stop the brokers before ZooKeeper, and wait until they have exited. If one hangs, start "
                      "ZooKeeper again and let it finish.")};

const LogMessage kStoppedRepeatedly = {
    "stopped-repeatedly",
    {},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "The broker is repeatedly stopped from outside"),
    CORE_TEXT("core", "It becomes ready each time and then gets a signal, from a failing liveness probe, an operator "
                      "that rolls it, or a person."),
    CORE_TEXT("core", "Find the sender in kubectl describe pod, the operator's log or journalctl. A probe must use the "
                      "port and security settings of a listener.")};

const LogMessage kStillRecovering = {
    "still-recovering", {},          "0.8+", "", {}, CORE_TEXT("core", "The broker is still loading its logs"),
    kSlowRecovery,      kFixRecovery};

const LogMessage kRestartedEmpty = {
    "restarted-empty",
    {},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "The broker restarted with an empty log directory"),
    CORE_TEXT("core", "It had partitions before and loaded none. log.dirs is not on a persistent volume, lies below "
                      "/tmp or has changed, or the disk was replaced."),
    kFixLostLogDir,
    Impact::Loss,
    endOfLostLog};

const LogMessage kCreatedAnew = {
    "created-anew",
    {},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "A partition's directory vanished while the broker was stopped"),
    CORE_TEXT("core", "The broker had the partition in an earlier run and logged no deletion. One of its disks was "
                      "replaced or not mounted, or the directory was removed by hand."),
    kFixLostLogDir,
    Impact::Loss,
    endOfLostLog};

const LogMessage kCreatedAtStart = {
    "created-at-start",
    {},
    "0.8+",
    "",
    {.ids = "setting-log-dir"},
    CORE_TEXT("core", "The broker started with an empty log directory, and created the partitions of existing topics"),
    CORE_TEXT("core", "The cluster had assigned them to it before this start, so its log directory was probably "
                      "replaced."),
    CORE_TEXT("core",
              "If the topics had records, check that log.dirs is on the persistent volume, and look for the old "
              "directory. Add the logs of earlier runs to see what was lost."),
    Impact::Note};

const LogMessage kStartedEmpty = {
    "started-empty",
    {},
    "0.8+",
    "",
    {.ids = "setting-log-dir"},
    CORE_TEXT("core", "The broker created its log directory, and has no partitions"),
    CORE_TEXT("core", "That is normal for a new broker. One that had topics before has lost its volume."),
    CORE_TEXT(
        "core",
        "If it had topics before, look for the old volume. Keep log.dirs and ZooKeeper's data on persistent volumes."),
    Impact::Note};

const LogMessage kNewBrokerId = {
    "broker-id-generated",
    {},
    "0.9–3.9",
    "",
    {},
    CORE_TEXT("core", "The broker came back under a new ID, without its partitions"),
    CORE_TEXT("core", "broker.id is not set and the log directory was empty, as in a recreated container, so a new ID "
                      "was generated. The partitions are still assigned to the old one and have no leader."),
    CORE_TEXT("core", "Point log.dirs at the old directory, on a persistent volume: it holds the old ID. If it is "
                      "gone, back up the other replicas first: partitions without a leader come back empty on all of "
                      "them. Then remove the new meta.properties, and set broker.id to the ID that kafka-topics "
                      "--describe lists under Replicas, with broker.id.generation.enable=false."),
    Impact::Unavailable};

const LogMessage kVotersMissing = {
    "voters-missing",
    {},
    "3.9+ (KRaft)",
    "",
    {.ids = "quorum-voters-missing"},
    CORE_TEXT("core", "The controller knows no voters"),
    CORE_TEXT("core", "A static quorum needs controller.quorum.voters. controller.quorum.bootstrap.servers replaces it "
                      "only in a dynamic quorum."),
    CORE_TEXT("core", "If the cluster has run before, set controller.quorum.voters as it was then, and do not format "
                      "anything. Format a new cluster with --standalone or --initial-controllers.")};

const LogMessage kMetadataLost = {
    "metadata-lost",
    {},
    "0.8+",
    "",
    {.ids = "kraft-metadata-reset"},
    CORE_TEXT("core", "The cluster's metadata is new, but the broker has older partitions"),
    CORE_TEXT("core", "ZooKeeper or the controllers lost their data, or the broker joined another cluster. The topics "
                      "are unknown there, although their files are on disk."),
    CORE_TEXT(
        "core",
        "Stop the broker and back up its log dirs. Correct zookeeper.connect, or restore the data of ZooKeeper or the "
        "controllers. If ZooKeeper's is gone for good, create the topics again with the same replica assignment and "
        "settings. From Kafka 2.8 on, also remove their partition.metadata while the broker is stopped."),
    Impact::Loss};

const LogMessage kDeletedForZeroTime = {
    "deleted-for-zero-time",
    {},
    "2.4+",
    "",
    {},
    CORE_TEXT("core", "Retention deleted new records, because a time index ended in zeros"),
    CORE_TEXT("core", "At startup the broker takes a segment's largest timestamp from the last entry of its time "
                      "index, and zeros mean 1970. They remain where the file system does not let the broker shrink "
                      "the index, as on some network and container mounts. This recurs at every restart."),
    CORE_TEXT("core", "Copy the .deleted files at once, if they are still there. This can recur at every restart, so "
                      "run seglens check before each start, and seglens repair if it finds such an index. To end it, "
                      "move log.dirs to a local file system."),
    Impact::Loss};

const LogMessage kChangedOnTheWay = {
    "changed-on-the-way",
    {},
    "0.8+",
    ".log",
    {},
    CORE_TEXT("core", "A batch is intact on disk, but arrived corrupt"),
    CORE_TEXT("core", "Its bytes changed on the way: in the memory of the broker or the reader, or on the network."),
    CORE_TEXT("core", "Repair nothing here. Let the consumer or follower read the offset again. If it fails again, "
                      "check the replica that it reads from, if that is another one, and then the memory, network "
                      "cards and proxies on the way."),
    Impact::Reads};

const LogMessage kCauseMissing = {
    "cause-missing",
    {"kafka.service: Main process exited, code=exited, status=1/",
     "kafka.service: main process exited, code=exited, status=1/", "kafka entered FATAL state",
     "Back-off restarting failed container", "Graceful shutdown of RaftClient failed"},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "These lines show the end of the process, but not its cause"),
    CORE_TEXT("core", "The cause is in the first ERROR line of that run, or in the exception below it."),
    CORE_TEXT("core", "Check the whole server.log, or the output of kubectl logs --previous, docker logs or "
                      "journalctl, with its stack traces."),
    Impact::Wrapper};

const LogMessage kUnknownError = {
    "unknown-error",
    {},
    "0.8+",
    "",
    {},
    CORE_TEXT("core", "Seglens does not know this error"),
    CORE_TEXT("core", "The line matches no known message, so Seglens cannot say whether it matters."),
    CORE_TEXT("core", "Read the lines around it, and search Kafka's issue tracker for the quoted words."),
    Impact::Fallback};

} // namespace core
