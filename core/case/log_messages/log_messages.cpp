// Joins the tables of messages into one list. Its order decides which message a line gets if several match.

#include "core/case/log_messages/log_messages.h"

#include <algorithm>
#include <cassert>
#include <vector>

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

/// Rows of a lower tier are tried first, whichever table they are in.
int tierOf(const LogMessage* message)
{
    switch (message->impact) {
    case Impact::Fallback:
        return 1;
    case Impact::Wrapper:
        return 2;
    case Impact::Waiting:
        return 3;
    default:
        return 0;
    }
}

std::vector<const LogMessage*> joinTables()
{
    std::vector<const LogMessage*> joined;
    // The tables about a broker's files come first, and those about connections and clients last, because a line about
    // a lost request often quotes the fault behind it. A new table goes before those whose words its lines can contain.
    for (const std::span<const LogMessage> table :
         {segmentMessages(), directoryMessages(), launchMessages(), writeMessages(), retentionMessages(),
          hostMessages(), leaderMessages(), brokerMessages(), networkMessages(), clientMessages()}) {
        for (const LogMessage& message : table) {
            joined.push_back(&message);
        }
    }
    std::ranges::stable_sort(joined, {}, tierOf);

    // The messages that are constants of their own come last, after all tiers. A new one must be added here. Otherwise
    // its patterns are never tried, logMessage() does not find it, and the manual does not list it.
    joined.insert(joined.end(),
                  {&kKilledInRecovery,  &kKilledInStartup,  &kKilledWhileRunning, &kShutdownWithoutZooKeeper,
                   &kStoppedRepeatedly, &kStillRecovering,  &kRestartedEmpty,     &kCreatedAnew,
                   &kCreatedAtStart,    &kStartedEmpty,     &kNewBrokerId,        &kVotersMissing,
                   &kMetadataLost,      &kDeletedWhenNew,   &kDeletedForZeroTime, &kChangedOnTheWay,
                   &kOtherCluster,      &kCoordinatorStuck, &kCoordinatorLoops,   &kCleanerRepeats,
                   &kCauseMissing,      &kUnknownError});
    return joined;
}

} // namespace

std::span<const LogMessage* const> logMessages()
{
    static const std::vector<const LogMessage*> all = joinTables();
    return all;
}

EndedBy endOfMessage(const LogMessage& message)
{
    if (message.endedBy != EndedBy::AsUsual) {
        return message.endedBy;
    }
    switch (message.impact) {
    case Impact::Loss:
        return EndedBy::Age;
    case Impact::Deletion:
        return EndedBy::Itself;
    case Impact::Compaction:
        return EndedBy::Startup;
    case Impact::Reads:
        return message.findings.empty() ? EndedBy::Nothing : EndedBy::SoundBytes;
    default:
        break;
    }

    // A restart says nothing about the errors of clients, or about those that come and go.
    if (message.runEffect == RunEffect::Transient) {
        return EndedBy::Nothing;
    }
    const bool isOfProcess = message.runEffect != RunEffect::Plain && message.impact != Impact::Unavailable;
    const bool isOfFiles = !message.findings.empty() && message.impact == Impact::Problem;
    return isOfProcess || isOfFiles || delaysStart(message.impact) ? EndedBy::Startup : EndedBy::Nothing;
}

std::ptrdiff_t rankOfMessage(const LogMessage* message)
{
    const std::span<const LogMessage* const> all = logMessages();
    return std::ranges::find(all, message) - all.begin();
}

const LogMessage& logMessage(std::string_view id)
{
    const LogMessage* const message = findLogMessage(id);
    assert(message != nullptr);
    return *message;
}

const LogMessage* findLogMessage(std::string_view id)
{
    const auto found = std::ranges::find_if(logMessages(), [&](const LogMessage* each) { return each->id == id; });
    return found != logMessages().end() ? *found : nullptr;
}

} // namespace core
