#pragma once
// The tables of log messages, and the texts that their rows share.

#include "core/base/table_constant.h"
#include "core/case/log_messages/log_messages.h"
#include "core/case/log_messages/run_event.h"

namespace core {

// Each table is in the *_messages.cpp of its name. A line is tried against them in this order.
std::span<const LogMessage> segmentMessages();
std::span<const LogMessage> directoryMessages();
std::span<const LogMessage> launchMessages();
std::span<const LogMessage> writeMessages();
std::span<const LogMessage> retentionMessages();
std::span<const LogMessage> hostMessages();
std::span<const LogMessage> leaderMessages();
std::span<const LogMessage> brokerMessages();
std::span<const LogMessage> networkMessages();
std::span<const LogMessage> clientMessages();

/// The words with which a broker logs one kind of event.
struct EventRow {
    RunEvent event;
    std::initializer_list<std::string_view> patterns;
};
std::span<const EventRow> eventRows();

/// Something that a broker does to a partition, and the findings about the data files that it can leave behind.
struct BrokerAct {
    std::string_view messages; // the ids of the messages that log it, separated by spaces
    FindingSet leaves;
    const char* cause; // replaces the likely cause of such a finding; %1 is the name of the log file
};
std::span<const BrokerAct> brokerActs();

/// Returns `text` with the number as its %1, or an empty text if the line did not have that number.
inline Text sentenceIfLogged(const char* text, TextArg (*format)(std::int64_t), std::optional<std::int64_t> number)
{
    return number ? sentence(text, {format(*number)}) : Text();
}

// The messages that no single line states (concluded_messages.cpp).
extern const LogMessage kKilledInRecovery;
extern const LogMessage kKilledInStartup;
extern const LogMessage kKilledWhileRunning;
extern const LogMessage kShutdownWithoutZooKeeper;
extern const LogMessage kStoppedRepeatedly;
extern const LogMessage kStillRecovering;
extern const LogMessage kRestartedEmpty;
extern const LogMessage kCreatedAnew;
extern const LogMessage kCreatedAtStart;
extern const LogMessage kStartedEmpty;
extern const LogMessage kNewBrokerId;
extern const LogMessage kVotersMissing;
extern const LogMessage kMetadataLost;
extern const LogMessage kDeletedWhenNew;
extern const LogMessage kDeletedForZeroTime;
extern const LogMessage kCauseMissing;
extern const LogMessage kUnknownError;
extern const LogMessage kChangedOnTheWay;
extern const LogMessage kOtherCluster;
extern const LogMessage kCoordinatorStuck;
extern const LogMessage kCoordinatorLoops;
extern const LogMessage kCleanerRepeats;

// A meaning and the fixes that several rows share.
inline constexpr const char* kSlowRecovery =
    TR("After an unclean shutdown, the broker reads every segment after the recovery point. Before "
       "Kafka 4.0, it uses one thread for each log directory.");
inline constexpr const char* kFixRebuild =
    TR("Stop the broker and rebuild the index from the log with seglens rebuild. No records are lost. Do not "
       "delete index files in bulk: that triggers log recovery, which truncates corrupt segments.");
inline constexpr const char* kFixRefetch =
    TR("Check the files of all replicas together, to restore the records from an intact one. Do not "
       "remove the partition to let Kafka copy it again. Never salvage the metadata log.");
inline constexpr const char* kFixRescue =
    TR("If this is the only replica, copy the .deleted files at once: they are removed after file.delete.delay.ms "
       "(60 seconds by default) or at the next startup. A follower fetches the records from its leader again.");
inline constexpr const char* kFixRepair =
    TR("Stop the broker and run seglens repair on the log directory. Review the plan before you confirm it.");
inline constexpr const char* kFixRecovery =
    TR("Let recovery finish, and give any probe or service timeout enough time for it. To shorten it, "
       "raise num.recovery.threads.per.data.dir. Never create the clean shutdown file by hand.");
inline constexpr const char* kFixNothing = TR("No action is needed if the broker starts afterwards.");
inline constexpr const char* kFixCompare =
    TR("Compare the replicas with seglens compare before you change any of them.");
inline constexpr const char* kFixMetadataLog =
    TR("Back up __cluster_metadata-0 on every controller, and run seglens check on their log "
       "directories together. Do not delete __cluster_metadata-0: it may be the newest copy.");
inline constexpr const char* kFixQuorum =
    TR("Start a majority of the controllers and read their logs. Compare controller.quorum.voters or "
       "controller.quorum.bootstrap.servers with the controllers' listeners.");

} // namespace core
