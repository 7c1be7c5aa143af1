// A broker that fails logs many errors, and most of them only follow from the first. For a failed run, each match is
// therefore ranked by how well it can explain the failure (CauseRank), and the earliest of the best rank is the cause.
//
// A start that does not finish logs no failure at all. Either it keeps repeating a message about what it is waiting
// for, or something outside ended the process, which shows only in a signal or in the next start.
//
// A match has two quotes: `last` is its last line, and `ending` its line that ended a run or took a log directory
// offline, if it has one. A failure usually has several such lines, of different matches. The firstFailure() of a run
// is the moment of its failed log directory, or else of its first fatal line.
//
// These values of a message decide branches here. Transient is a RunEffect, and the others are an Impact.
//
//   Problem    an ordinary error, such as a full disk
//   Startup    can keep a broker from becoming ready, and names the cause: ZooKeeper is unreachable
//   Waiting    can do so too, but names no cause: the broker cannot register with the quorum
//   Wrapper    says that something failed, but not why: "Error while loading log dir"
//   Transient  healthy clusters log it for a moment, as when another broker cannot be reached
//
// delaysStart() means Startup or Waiting, and leavesCauseOpen() means Waiting or Wrapper. In a log without timestamps
// every time is 0.

#include "core/case/server_log/run_failures.h"

#include <algorithm>

#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/exact_messages.h"

namespace core {

namespace {

/// How well a match explains a failure, from the best to the worst.
enum class CauseRank : std::uint8_t {
    KnownEnding,   // a known message in a line that ended the run
    Forerunner,    // a known error that began only a moment before the failure, in a line that did not end the run
    GeneralEnding, // a line that ended the run, of which only the type of the exception is known
    UnknownEnding, // an unknown error in such a line, with an exception
    Nearby,        // a known problem shortly before the failure, in a line that did not itself end the run
    WrapperEnding, // a line that ended the run, but leaves the cause to another message
    BareEnding     // an unknown error in such a line that has no exception, or only follows from a known one
};

/// The least of these is the cause.
struct CauseCandidate {
    CauseRank rank;
    LogMoment at;
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const CauseCandidate&, const CauseCandidate&) = default;
};

bool endedThatRun(const LogMatch& match, const BrokerRun& run)
{
    return match.ending && run.contains(match.ending->at);
}

bool hasKnownEndingBefore(const LogMoment& at, const BrokerRun& run, const LogStory& story)
{
    return std::ranges::any_of(story.matches, [&](const LogMatch& match) {
        return match.message != &kUnknownError && endedThatRun(match, run) && match.ending->at < at;
    });
}

/// Ranks a match of which a line ended the run.
CauseRank rankOfEnding(const LogMatch& match, const BrokerRun& run, const LogStory& story)
{
    if (match.message->impact == Impact::Fallback && match.message != &kUnknownError) {
        return CauseRank::GeneralEnding;
    }
    if (match.message != &kUnknownError) {
        return leavesCauseOpen(match.message->impact) ? CauseRank::WrapperEnding : CauseRank::KnownEnding;
    }
    // Say a KRaft broker logs "Shutting down because we were unable to register with the controller quorum". That
    // cancels what its startup waits for, so "Fatal error during broker startup" follows with a CancellationException.
    // The second line has an exception, but the first is the cause.
    //
    // An error at or before firstFailure() is never taken for such a consequence, since the trouble of the run is
    // counted from there. Mostly no known ending precedes such an error, and the first test changes nothing.
    const LogQuote& ending = *match.ending;
    const bool followsKnownFailure = ending.at > *run.firstFailure() && hasKnownEndingBefore(ending.at, run, story);
    return ending.cause.empty() || followsKnownFailure ? CauseRank::BareEnding : CauseRank::UnknownEnding;
}

/// Whether a match that did not end the run may still be the reason for its failure.
bool isProblemNearFailure(const LogMatch& match, const BrokerRun& run)
{
    constexpr std::int64_t kNearMs = 120'000;
    const LogQuote& last = match.last;
    const bool isNear = last.at.time == 0 || last.at.time + kNearMs >= run.firstFailure()->time;
    if (!run.contains(last.at) || !isNear || match.message->runEffect == RunEffect::Transient) {
        return false;
    }
    const bool isError = match.message->impact == Impact::Problem && mayBeErrorLevel(last.level);
    const bool heldUpStart = match.message->impact == Impact::Startup && !run.ready && !run.hasGotPast(match);
    return isError || heldUpStart;
}

/// For a problem near the failure. Kafka can log an exception, go on without the part that has failed, and then exit
/// with a NullPointerException. An error that the run has lived with for a while is no such cause.
bool isForerunnerOfFailure(const LogMatch& match, const BrokerRun& run)
{
    constexpr std::int64_t kMomentMs = 5'000;
    constexpr std::int64_t kMomentLines = 100; // about two stack traces
    const LogMoment failure = *run.firstFailure();
    const LogMoment& last = match.last.at;
    if (match.message == &kUnknownError || match.message->impact != Impact::Problem || match.last.cause.empty() ||
        last > failure) {
        return false;
    }
    if (last.time == 0) {
        return last.line + kMomentLines >= failure.line;
    }
    const std::int64_t began = last.time - recurrenceOf(match.bursts, {.from = run.start}).lastedMs();
    return began + kMomentMs >= failure.time;
}

std::optional<CauseCandidate> asCauseCandidate(const LogMatch& match, const BrokerRun& run, const LogStory& story)
{
    if (endedThatRun(match, run)) {
        return CauseCandidate{.rank = rankOfEnding(match, run, story), .at = match.ending->at};
    }
    if (isProblemNearFailure(match, run)) {
        const CauseRank rank = isForerunnerOfFailure(match, run) ? CauseRank::Forerunner : CauseRank::Nearby;
        return CauseCandidate{.rank = rank, .at = match.last.at};
    }
    return std::nullopt;
}

/// Whether a start has repeated the message up to its end, and for longer than a healthy start does.
bool holdsUpStart(const LogMatch& match, const BrokerRun& run, std::int64_t endTime)
{
    constexpr std::int64_t kRepeats = 5;
    constexpr std::int64_t kStillMs = 30'000; // a longer silence means that the message has stopped
    constexpr std::int64_t kLongerThanTransientMs = 30'000;
    constexpr std::int64_t kUsualStartMs = 10'000; // in which the nodes of a cluster find each other

    const LogMessage& message = *match.message;
    const LogMoment& last = match.last.at;
    const bool repeatsUpToEnd = match.count >= kRepeats && last >= run.start && last.time + kStillMs >= endTime;
    if (!delaysStart(message.impact) || !repeatsUpToEnd || run.hasGotPast(match)) {
        return false;
    }
    // Healthy starts fail to reach other brokers for a while too, so only the duration tells. Without timestamps there
    // is none, and such a message never counts.
    if (message.runEffect == RunEffect::Transient) {
        return recurrenceOf(match.bursts, {.from = run.start}).lastedMs() >= kLongerThanTransientMs;
    }
    // Every KRaft start waits a few seconds for the quorum. Without timestamps, the repeats must do.
    if (message.impact == Impact::Waiting) {
        return last.time == 0 || last.time >= run.start.time + kUsualStartMs;
    }
    // The rest names a fault, such as a rejected cluster ID, which a healthy start does not repeat.
    return true;
}

/// A controller that knows no voters logs only that it is waiting for the quorum, which hides the real cause.
bool waitsForLackOfVoters(const BrokerRun& run, const LogMatch& symptom)
{
    const bool hasNoVoters = run.controller && run.noVoters;
    return hasNoVoters && !run.ready && symptom.message->impact == Impact::Waiting;
}

void concludeVotersMissing(StoryDraft& draft, const BrokerRun& run, MessageRole role)
{
    draft.conclude(kVotersMissing, *run.noVoters, role,
                   sentence(TR("The controller started with an empty set of voters.")));
}

/// Whether the line says only that the start failed, as when it was pasted without its stack trace.
bool givesNoReason(const LogQuote& quote)
{
    // The text is without its time and level, so a colon probably introduces a reason. In doubt, the line stays an
    // unknown error and is quoted as such.
    const bool namesReason = containsText(quote.text, ":") || containsText(quote.text, "Exception");
    return quote.event == RunEvent::StartFailed && quote.cause.empty() && !namesReason;
}

MessageRole roleOfCause(const BrokerRun& run)
{
    // The run has a firstFailure(), so if the process has not failed, a log directory has.
    if (!run.failed) {
        return MessageRole::TookDirOffline;
    }
    return run.failedInStartup ? MessageRole::EndedStart : MessageRole::EndedRun;
}

} // namespace

LogMatch* chooseCauseOfFailure(StoryDraft& draft, const BrokerRun& run)
{
    LogMatch* cause = nullptr;
    std::optional<CauseCandidate> best;
    for (LogMatch& match : draft.story.matches) {
        const std::optional<CauseCandidate> candidate = asCauseCandidate(match, run, draft.story);
        if (candidate && (!best || *candidate < *best)) {
            cause = &match;
            best = candidate;
        }
    }

    // The user is shown `last`. The message may have recurred later, but the line to quote is that of the failure.
    if (cause != nullptr && endedThatRun(*cause, run)) {
        cause->last = *cause->ending;
    }
    return cause;
}

LogMatch* obstacleToStart(StoryDraft& draft, const BrokerRun& run)
{
    // A broker that is loading its logs is busy, and waits for nobody.
    if (run.isLoadingLogs()) {
        return nullptr;
    }

    // A signal ends the waiting. The shutdown can go on logging long after it, without the message.
    const std::int64_t endTime = run.signal.value_or(draft.endOfLog(run)).time;

    // Of several such messages, the one that comes first in the tables of messages (rankOfMessage()) wins, since those
    // have the specific rows before the general ones.
    LogMatch* obstacle = nullptr;
    for (LogMatch& match : draft.story.matches) {
        if (!holdsUpStart(match, run, endTime)) {
            continue;
        }
        if (obstacle == nullptr || rankOfMessage(match.message) < rankOfMessage(obstacle->message)) {
            obstacle = &match;
        }
    }
    return obstacle;
}

void explainFailure(StoryDraft& draft, std::size_t index)
{
    const BrokerRun& run = draft.runs[index];
    LogMatch* const chosen = chooseCauseOfFailure(draft, run);
    if (chosen == nullptr) {
        return;
    }
    // The chosen message can be a general one, while another match names the same fault more exactly.
    LogMatch& cause = preferExactMatch(draft, *chosen);
    if (waitsForLackOfVoters(run, cause)) {
        // The line about waiting must not become a second problem beside the missing voters. In a failed run,
        // current_or_past.cpp has already given every such message the role Past, which makes it a note.
        concludeVotersMissing(draft, run, MessageRole::EndedStart);
        return;
    }

    // If the cause is unknown or only a wrapper, the unknown errors keep their roles: one may be the real reason.
    if (cause.message == &kUnknownError) {
        if (givesNoReason(cause.last)) {
            cause.message = &kCauseMissing;
        }
    } else if (!leavesCauseOpen(cause.message->impact)) {
        draft.demote(kUnknownError); // beside a known cause, unknown errors are only notes
    }
    cause.role = roleOfCause(run);

    const std::int64_t failures =
        draft.streakUpTo(index, [](const BrokerRun& each) { return each.failed.has_value(); });
    if (failures > 1) {
        cause.conclusion = sentence(TR("The last %1 runs all failed."), {arg::count(failures)});
    }
}

void explainUnfinishedStart(StoryDraft& draft, std::size_t index)
{
    const BrokerRun& run = draft.runs[index];
    if (LogMatch* const obstacle = obstacleToStart(draft, run)) {
        if (waitsForLackOfVoters(run, *obstacle)) {
            // This run has not failed, so the symptom may be Current, and would be a second problem.
            obstacle->role = MessageRole::Past;
            concludeVotersMissing(draft, run, MessageRole::DelaysStart);
        } else {
            obstacle->role = MessageRole::DelaysStart;
        }
        return;
    }

    // The start was waiting for nothing, so it was ended from outside, with or without a logged signal.
    const LogMessage& killed = run.isLoadingLogs() ? kKilledInRecovery : kKilledInStartup;

    // SIGKILL leaves no line, so the next start is its only trace.
    if (!run.signal) {
        draft.conclude(killed, run.next, MessageRole::EndedStart,
                       sentence(TR("The broker restarts at this line, with no error or signal logged beforehand. "
                                   "It was probably killed with SIGKILL, for example because of a memory limit.")));
        return;
    }

    // A single signal may come from a person. Several in a row, or one during log recovery, point to a probe or
    // timeout.
    const std::int64_t starts = draft.streakUpTo(index, [](const BrokerRun& each) { return each.isStarting(); });
    if (starts > 1 || run.isLoadingLogs()) {
        const char* const text = starts > 1
                                     ? TR("The broker was stopped externally during %1 consecutive startups. The last "
                                          "time, it received SIGTERM or SIGINT after %2, with no error logged.")
                                     : TR("The broker got SIGTERM or SIGINT %2 into its startup, without an error.");
        draft.conclude(killed, *run.signal, MessageRole::EndedStart,
                       sentence(text, {arg::count(starts), durationInSeconds(run.signal->time - run.start.time)}));
    }
}

} // namespace core
