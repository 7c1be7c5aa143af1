// The lines that mark the progress of a broker's run, or of one of its partitions. They are not explained to the user.
// They tell where runs begin and end, and what became of each partition.
//
// Each row gives the event (run_event.h) for a line that contains one of its patterns. The first matching row wins. In
// a pattern, "*" skips text and braces read a value (patterns.h). Several patterns in a row are the words of different
// Kafka versions or components. A line can match both a row here and one in the tables of messages.

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

CORE_TABLE EventRow kEventRows[] = {
    // Failures come first, so that they win over anything else in their line.
    // "writable] FAILED" here and "===> Launching" below are from the start script of Confluent's Docker image.
    // LogDirFailureChannel is the logger that reports a failed log directory.
    {.event = RunEvent::StartFailed,
     .patterns = {"Fatal error during Kafka", "Fatal error during broker startup",
                  "Fatal error during controller startup", "Exiting Kafka", "Exception in thread \"main\"",
                  "error in one of the threads during logs loading", "Shutting down because we were unable to register",
                  "Error starting LogManager", "writable] FAILED"}},
    {.event = RunEvent::Halted,
     .patterns = {"Shutdown broker because", "Encountered fatal fault", "Halting because", "Halting broker because",
                  "Halting due to", "Exiting because", "Terminating due to java.lang.OutOfMemoryError"}},
    {.event = RunEvent::DirFailed,
     .patterns = {"Stopping serving logs in dir", "Stopping serving replicas in dir", "LogDirFailureChannel"}},
    {.event = RunEvent::CleanerFailed, .patterns = {") as uncleanable", "kafka-log-cleaner-thread-*Error due to"}},

    // The startup. From here on, the order of the rows matters only where a comment says so.
    {.event = RunEvent::Launched,
     .patterns = {"Registered kafka:type=kafka.Log4jController", "Registered `kafka:type=kafka.Log4jController",
                  "===> Launching kafka ..."}},
    {.event = RunEvent::Starting, .patterns = {"Registered signal handlers for"}},
    {.event = RunEvent::StartingServer,
     .patterns = {" starting (kafka.server.KafkaServer)", "Connecting to zookeeper on"}},
    {.event = RunEvent::ControllerRole, .patterns = {"] Starting controller"}},
    {.event = RunEvent::StartingBroker, .patterns = {"] Starting broker"}},
    {.event = RunEvent::LoadingLogs, .patterns = {"Loading logs"}},

    // Single partitions.
    {.event = RunEvent::CreatesLog, .patterns = {"Created log for partition {dir}"}},
    {.event = RunEvent::LoadsLog,
     .patterns = {"Completed load of Log(dir={dir}*logEndOffset={n:logEnd}",
                  "partition={dir}*Completed load of log *log end offset {n:logEnd}",
                  "Completed load of log {dir}*log end offset {n:logEnd}"}},
    // This row takes the lines about a loaded log from which the row above can read no log end offset.
    {.event = RunEvent::HasLogs, .patterns = {"Completed load of Log(", "Completed load of log "}},
    {.event = RunEvent::TruncatesLog,
     .patterns = {"partition={dir}*Corruption found in segment *truncating to offset {n:logEnd}",
                  "Corruption found in segment {n} of log {dir}*truncating to offset {n:logEnd}"}},
    {.event = RunEvent::ShowsLogEnd,
     .patterns = {"partition={dir}] Writing producer snapshot at offset {n:logEnd}",
                  "partition={dir}] Wrote producer snapshot at offset {n:logEnd}",
                  "partition={dir}*Rolled new log segment at offset {n:logEnd}"}},
    // A follower truncates its log before it fetches. If it truncates to offset 0, it will fetch everything.
    {.event = RunEvent::FetchesFromStart,
     .patterns = {"partition={dir}*Truncating to 0 has no effect", "Truncating log {dir} to offset 0",
                  "Truncating {dir} to 0 has no"}},
    {.event = RunEvent::RemovesLog,
     .patterns = {"Log for partition {dir} is renamed to", "Log for partition {dir} is marked stray",
                  "Deleted log for partition {dir} in "}},

    // The rest of the startup, and the shutdown.
    {.event = RunEvent::Joined, .patterns = {"Registered broker {n} at path"}},
    {.event = RunEvent::Registered, .patterns = {"Successfully registered broker "}},
    {.event = RunEvent::NewLogDir, .patterns = {" not found, creating it"}},
    // This row must come before the next, which takes any number.
    {.event = RunEvent::LoadedNothing, .patterns = {"Loaded 0 logs in"}},
    {.event = RunEvent::LoadedLogs, .patterns = {"Loaded {n} logs in", "Logs loading complete"}},
    {.event = RunEvent::Ready,
     .patterns = {"Kafka Server started", "[KafkaServer id={n}] started", "[Kafka Server {n}], started"}},
    {.event = RunEvent::Signal, .patterns = {"Terminating process due to signal"}},
    {.event = RunEvent::Stopping,
     .patterns = {"[KafkaServer id={n}] shutting down", "[Kafka Server {n}], shutting down",
                  "[BrokerServer id={n}] shutting down"}},
    {.event = RunEvent::ShutDown, .patterns = {"shut down completed", "App info kafka.server for"}},

    // The state of the cluster. A controller without voters can never elect a leader.
    // A pattern cannot contain an opening brace, so matchEntry() checks that the set is empty.
    {.event = RunEvent::NoVoters, .patterns = {"Starting voters are VoterSet(voters=*}) "}},
    // The first controller epoch, no topics, or an empty metadata log. The next row takes any later epoch.
    // An old cluster without topics logs this too. That is harmless, as only a broker with partitions is reported.
    {.event = RunEvent::NewMetadata,
     .patterns = {"Epoch incremented to 1 ", "incremented epoch to 1 ", "list of topics in the cluster: Set()",
                  "list of topics in the cluster: HashSet()", "The metadata log appears to be empty"}},
    {.event = RunEvent::LaterControllerEpoch, .patterns = {"Epoch incremented to {n} ", "incremented epoch to {n} "}},

    // Background work. The classic group coordinator speaks of "offsets", and that of Kafka 4.0 of "metadata".
    {.event = RunEvent::BeginsCoordinatorLoad,
     .patterns = {"Scheduling loading of offsets and group metadata from {dir}",
                  "Scheduling loading of metadata from {dir}"}},
    {.event = RunEvent::EndsCoordinatorLoad,
     .patterns = {"Finished loading offsets and group metadata from {dir}",
                  "Not loading offsets and group metadata for {dir}",
                  "Already loading offsets and group metadata from {dir}", "Offset load from {dir} already in progress",
                  "Error loading offsets from {dir}", "Scheduling unloading of offsets and group metadata from {dir}"}},
    // Kafka 3.7 prints a duration in the place of the partition, which the last pattern is for.
    {.event = RunEvent::EndsCoordinatorLoad,
     .patterns = {"Finished loading of metadata from {dir}", "Failed to load metadata from {dir}",
                  "Ignored loading metadata from {dir}", "The coordinator {dir} is already active",
                  "Scheduling unloading of metadata for {dir}", "Finished loading of metadata from "}},
    {.event = RunEvent::BeginsCleaning,
     .patterns = {"Building offset map for log {dir}*in offset range [{offset}, {n:logEnd}"}},

    // Facts that the broker prints.
    {.event = RunEvent::PrintsClusterId, .patterns = {"Cluster ID = "}},
    {.event = RunEvent::PrintsIdentity,
     .patterns = {"] Incarnation *in cluster ",
                  "RegisterBrokerRecord(brokerId=", "BrokerRegistrationChangeRecord(brokerId="}},
    {.event = RunEvent::PrintsSettings, .patterns = {"KafkaConfig values:"}},
    {.event = RunEvent::PrintsTopic,
     .patterns = {"Updating topic *with new configuration", "Creating topic *with configuration",
                  "Processing override for entityPath: topics/"}},
    {.event = RunEvent::PrintsHistory,
     .patterns = {"associated with deleted partitions: ", "while deleting offsets for topics ",
                  "Deletion of topic *successfully completed", "Replayed RemoveTopicRecord for topic ",
                  "] Removed topic *with ID ", "due to client delete records request"}},
    {.event = RunEvent::PrintsHistory,
     .patterns = {"Processing override for entityPath: brokers/", "] Updating node *with new configuration",
                  "] Updating cluster configuration", "Creating new QuorumController"}},
    {.event = RunEvent::PrintsVersion,
     .patterns = {"Kafka version: ", "Kafka version : ", "environment:java.class.path=*kafka_2."}},
    {.event = RunEvent::PrintsClock, .patterns = {"Kafka startTimeMs: "}},
};

} // namespace

std::span<const EventRow> eventRows()
{
    return kEventRows;
}

} // namespace core
