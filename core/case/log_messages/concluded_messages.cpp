// The messages that no single line of a log states. Seglens concludes them from the sequence of starts and stops, or
// from the data files, and the comment on each says where.
//
// Each is a LogMessage like a row of the other tables; log_messages.h explains every field. `title`, `meaning` and
// `fix` are shown to the user, `impact` decides how serious it is, and `findings` are the findings about the data files
// that confirm it. A new one is declared in message_rows.h and listed in logMessages().
//
// Two of them also have patterns, for the rare line that says so outright. Those are tried after all other rows. The
// impact Loss means that records are gone, Note is no problem, and Wrapper and Fallback are as serious as a Problem but
// name no cause, so they give way to a message that does. A `file` of ".log" says that a segment is concerned.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

Text endOfLostLog(const LogValues& values)
{
    // The offset is 0 if no line showed where the partition ended.
    if (!values.lostLog || values.lostLog->endOffset == Offset{0}) {
        return {};
    }
    return sentence(TR("%1 had reached offset %2 before it was recreated as an empty partition."),
                    {arg::path(values.place.dir), values.lostLog->endOffset});
}

constexpr const char* kFixLostLogDir =
    TR("Look for the old directory or volume, and back it up. Make sure that log.dirs is on a "
       "persistent volume. Kafka restores a partition only if another broker has an in-sync replica.");

} // namespace

// Concluded in run_failures.cpp.
CORE_TABLE LogMessage kKilledInRecovery = {
    .id = "killed-in-recovery",
    .versions = "0.8+",
    .title = TR("Kafka is killed or stopped before log recovery can finish"),
    .meaning = TR("A liveness probe, a service timeout or a memory limit ends the process too early, so "
                  "the next startup has to run log recovery again."),
    .fix = TR("If the broker was OOMKilled, raise its memory limit. Otherwise give it more time "
              "(startupProbe or failureThreshold in Kubernetes, TimeoutStartSec with systemd), and raise "
              "num.recovery.threads.per.data.dir. Do not delete files."),
    .impact = Impact::Problem};

// Concluded in run_failures.cpp. The patterns are for lines that say so outright.
CORE_TABLE LogMessage kKilledInStartup = {
    .id = "killed-in-startup",
    .patterns = {"Kafka server is still starting up, cannot shut down", "failed startup probe", "failed liveness probe",
                 "start operation timed out"},
    .versions = "0.8+",
    .title = TR("Kafka is killed or stopped before it is ready"),
    .meaning = TR("A liveness probe, a service timeout or a memory limit ends the process. The lines before that "
                  "show what it was waiting for."),
    .fix = TR(
        "Use kubectl describe pod or journalctl to find out what stops the broker, and raise that timeout or limit."),
    .impact = Impact::Wrapper};

// Concluded in restarts.cpp.
CORE_TABLE LogMessage kKilledWhileRunning = {
    .id = "killed-while-running",
    .versions = "0.8+",
    .title = TR("The broker was killed without a clean shutdown"),
    .meaning = TR("The process was ended by a memory limit, a power failure or a shutdown timeout that is too "
                  "short. Each time, the next startup runs log recovery."),
    .fix = TR(
        "Look for the reason in the logs of the host or container, such as an out-of-memory kill or a reboot. If the "
        "broker was being stopped, raise terminationGracePeriodSeconds in Kubernetes or TimeoutStopSec with systemd."),
    .impact = Impact::Problem};

// Concluded in restarts.cpp.
CORE_TABLE LogMessage kShutdownWithoutZooKeeper = {
    .id = "shutdown-without-zookeeper",
    .versions = "0.8–3.9",
    .title = TR("The shutdown hung because ZooKeeper could not be reached"),
    .meaning = TR("A broker needs ZooKeeper to shut down, and waits for it. If the process is ended meanwhile, the "
                  "next startup runs log recovery."),
    .fix = TR("Stop the brokers before ZooKeeper, and wait until they have exited. If one hangs, start "
              "ZooKeeper again and let it finish."),
    .impact = Impact::Problem};

// Concluded in restarts.cpp.
CORE_TABLE LogMessage kStoppedRepeatedly = {
    .id = "stopped-repeatedly",
    .versions = "0.8+",
    .title = TR("The broker is repeatedly stopped from outside"),
    .meaning = TR("The broker becomes ready each time and then receives a signal. The cause is a "
                  "failing liveness probe, a rolling restart by an operator, or a manual stop."),
    .fix = TR("Identify the signal's source with kubectl describe pod, the operator's log or "
              "journalctl. A probe must use the port and security settings of a listener."),
    .impact = Impact::Problem};

// Concluded in restarts.cpp.
CORE_TABLE LogMessage kStillRecovering = {.id = "still-recovering",
                                          .versions = "0.8+",
                                          .title = TR("The broker is still loading its logs"),
                                          .meaning = kSlowRecovery,
                                          .fix = kFixRecovery,
                                          .impact = Impact::Problem};

// Concluded in endless_work.cpp.
CORE_TABLE LogMessage kCoordinatorStuck = {
    .id = "coordinator-load-unfinished",
    .versions = "0.11+",
    .title = TR("Some groups cannot join or commit, because their coordinator has not finished loading"),
    .meaning = TR("Loading usually takes seconds. It takes much longer if log compaction has stopped "
                  "and the partition has grown large."),
    .fix = TR("Wait for \"Finished loading\" in the server log, because a restart begins the loading "
              "again. If the partition is large, look for errors in log-cleaner.log."),
    .impact = Impact::Problem};

// Concluded in files_on_log.cpp, from the message above.
CORE_TABLE LogMessage kCoordinatorLoops = {
    .id = "coordinator-load-loops",
    .versions = "0.11–2.3",
    .title = TR("Some groups cannot join or commit, because their coordinator never finishes loading"),
    .meaning = TR("The partition has several segments, and all are empty. Kafka before 2.4 can read "
                  "such a log forever (KAFKA-9065)."),
    .fix = TR("Stop the broker, and move leader-epoch-checkpoint and the files of all segments but the "
              "last out of that partition's "
              "directory. They hold no records. Then start the broker."),
    .fixEffect = FixEffect::StartsBroker,
    .impact = Impact::Problem};

// Concluded in endless_work.cpp.
CORE_TABLE LogMessage kCleanerRepeats = {
    .id = "cleaner-repeats-range",
    .versions = "0.8+",
    .findings = {.ids = "ck-cleaner-on-other-disk ck-cleaner-out-of-range"},
    .title = TR("The log cleaner compacts the same offsets again and again"),
    .meaning = TR("Its checkpoint does not advance, so it keeps the disk busy and other partitions wait. "
                  "Usually the partition was moved, and the old disk's checkpoint still lists it (KAFKA-8362)."),
    .fix = TR("Check all log directories of this broker together with this log, to find the outdated "
              "entry in cleaner-offset-checkpoint."),
    .impact = Impact::Problem};

// Concluded in other_cluster.cpp.
CORE_TABLE LogMessage kOtherCluster = {
    .id = "other-cluster",
    .versions = "0.10.1+",
    .title = TR("This host ran a broker of another cluster"),
    .meaning =
        TR("Both the cluster ID and log.dirs have changed since, so those lines are not about this cluster's data."),
    .fix = TR("If you still need that cluster's records, check its log directories too."),
    .impact = Impact::Problem};

// Concluded in lost_logs.cpp, or in empty_start.cpp if the log names no partition that was lost.
// An earlier run had partitions, and a later one loaded none, so the loss is certain.
CORE_TABLE LogMessage kRestartedEmpty = {
    .id = "restarted-empty",
    .versions = "0.8+",
    .title = TR("The broker restarted with an empty log directory"),
    .meaning = TR("The broker had partitions before. Either log.dirs is not on a persistent "
                  "volume, is under /tmp or has changed, or the disk was replaced."),
    .fix = kFixLostLogDir,
    .impact = Impact::Loss,
    .detail = endOfLostLog};

// Concluded in lost_logs.cpp.
CORE_TABLE LogMessage kCreatedAnew = {
    .id = "created-anew",
    .versions = "0.8+",
    .title = TR("A partition's directory vanished while the broker was stopped"),
    .meaning = TR("The broker had the partition in an earlier run and logged no deletion. One of its disks was "
                  "replaced or not mounted, or the directory was removed by hand."),
    .fix = kFixLostLogDir,
    .impact = Impact::Loss,
    .detail = endOfLostLog};

// Concluded in empty_start.cpp.
// The broker loaded nothing, and at once created partitions of existing topics. No earlier run proves a loss.
CORE_TABLE LogMessage kCreatedAtStart = {
    .id = "created-at-start",
    .versions = "0.8+",
    .findings = {.ids = "setting-log-dir"},
    .title = TR("The broker started with an empty log directory, and created the partitions of existing topics"),
    .meaning = TR(
        "The partitions were assigned to this broker before this startup, so its log directory was probably replaced."),
    .fix = TR("If the topics had records, check that log.dirs is on the persistent volume, and look for the old "
              "directory. Add the logs of earlier runs to see what was lost."),
    .impact = Impact::Note};

// Concluded in empty_start.cpp.
// The broker had to create its log directory and has no partitions, as is also true of a new broker.
CORE_TABLE LogMessage kStartedEmpty = {
    .id = "started-empty",
    .versions = "0.8+",
    .findings = {.ids = "setting-log-dir"},
    .title = TR("The broker created its log directory, and has no partitions"),
    .meaning = TR("This is normal for a new broker. If the broker had topics before, it has lost its volume."),
    .fix = TR("If the broker had topics before, look for the old volume. Keep log.dirs and ZooKeeper's "
              "data on persistent volumes."),
    .impact = Impact::Note};

// Concluded in empty_start.cpp.
CORE_TABLE LogMessage kNewBrokerId = {
    .id = "broker-id-generated",
    .versions = "0.9–3.9",
    .title = TR("The broker came back under a new ID, without its partitions"),
    .meaning = TR("broker.id is not set and the log directory was empty, as in a recreated container, so a new ID "
                  "was generated. The partitions are still assigned to the old one and have no leader. That ID is "
                  "listed under Replicas in kafka-topics --describe."),
    .fix = TR("Point log.dirs at the old data. If that is gone, back up the other replicas, because "
              "leaderless partitions come back empty. Only then remove the new meta.properties, and set "
              "the old broker.id and broker.id.generation.enable=false."),
    .fixEffect = FixEffect::ChangesLogDir,
    .impact = Impact::Unavailable};

// Concluded in run_failures.cpp.
CORE_TABLE LogMessage kVotersMissing = {
    .id = "voters-missing",
    .versions = "3.9+ (KRaft)",
    .findings = {.ids = "quorum-voters-missing"},
    .title = TR("The controller has no list of voters"),
    .meaning = TR("A static quorum needs controller.quorum.voters. controller.quorum.bootstrap.servers replaces it "
                  "only in a dynamic quorum."),
    .fix = TR("If the cluster has run before, set controller.quorum.voters as it was then, and do not format "
              "anything. Format a new cluster with --standalone or --initial-controllers."),
    .impact = Impact::Problem};

// Concluded in empty_start.cpp.
CORE_TABLE LogMessage kMetadataLost = {
    .id = "metadata-lost",
    .versions = "0.8+",
    .findings = {.ids = "kraft-metadata-reset"},
    .title = TR("The cluster's metadata is new, but the broker has older partitions"),
    .meaning = TR("ZooKeeper or the controllers lost their data, or the broker joined another cluster. The topics "
                  "are unknown there, although their files are on disk. With this log and all brokers' complete log "
                  "directories, a check has the steps to get them back."),
    .fix = TR("Stop the brokers and back up their log directories. Correct zookeeper.connect, or restore the data of "
              "ZooKeeper or the controllers. Do not create the topics again. Without a backup, see seglens explain "
              "adoption."),
    .impact = Impact::Loss};

// Concluded in message_in_context.cpp.
CORE_TABLE LogMessage kDeletedForZeroTime = {
    .id = "deleted-for-zero-time",
    .versions = "2.4+",
    .title = TR("Retention deleted new records, because a time index ended in zeros"),
    .meaning = TR("At startup the broker reads a segment's largest timestamp from the last entry of its time "
                  "index, and zeros mean 1970. The zeros remain if the file system does not let the broker "
                  "shrink the index, as on some network and container mounts. This recurs at every restart."),
    .fix = TR("Copy the partition's remaining .deleted files at once: they hold the records. Then "
              "move log.dirs to a local file system. Until that is done, check and repair the time "
              "indexes before each startup."),
    .impact = Impact::Loss};

// Concluded from the data files, in core/diagnosis/log_answers/files_on_log.cpp.
CORE_TABLE LogMessage kChangedOnTheWay = {
    .id = "changed-on-the-way",
    .versions = "0.8+",
    .file = ".log",
    .title = TR("A batch is intact on disk, but arrived corrupt"),
    .meaning = TR("The batch was corrupted in transit, either on the network or in the memory of the "
                  "broker, consumer or follower."),
    .fix =
        TR("Let the consumer or follower read the offset again: these files need no repair. If that fails, check any "
           "other replica that it reads, then the memory, network cards and proxies in between."),
    .impact = Impact::Reads};

// Concluded in run_failures.cpp. The patterns are for lines that only report the end of the process.
CORE_TABLE LogMessage kCauseMissing = {
    .id = "cause-missing",
    .patterns = {"kafka.service: Main process exited, code=exited, status=1/",
                 "kafka.service: main process exited, code=exited, status=1/", "kafka entered FATAL state",
                 "Back-off restarting failed container", "Graceful shutdown of RaftClient failed"},
    .versions = "0.8+",
    .title = TR("These lines show the end of the process, but not its cause"),
    .meaning = TR("The cause is in the first ERROR line of that run, or in the exception below it."),
    .fix = TR("Check the whole server.log, or the output of kubectl logs --previous, docker logs or "
              "journalctl, including the stack traces."),
    .impact = Impact::Wrapper};

// MatchCounter counts each error that matches no row under this message.
CORE_TABLE LogMessage kUnknownError = {
    .id = "unknown-error",
    .versions = "0.8+",
    .title = TR("Seglens does not know this error"),
    .meaning = TR("The line matches no known message, so Seglens cannot say whether it matters."),
    .fix = TR("Read the lines around it, and search Kafka's issue tracker for the quoted words."),
    .impact = Impact::Fallback};

} // namespace core
