// Kafka logs the same words for different situations. An automatic creation may bring back a deleted topic, a failed
// fetch may be an ordinary leader change, and retention may have been misled by timestamps. Each rule here recognises
// one such situation from the earlier lines, and replaces the message with one that names it.
//
// An entry of which only the type of the exception is known gets the message around it, if that says more.
//
// Last, the stack trace can name a more exact message (stack_frames.h): an OutOfMemoryError in the log cleaner's
// constructor means that its buffer exceeds the heap. The other rules are for lines whose frames add nothing.
//
// This runs for every entry, so the messages that are compared with are looked up only once. A replacement is a row of
// a table, found by its id, or a constant. The two forms work alike.

#include "core/case/server_log/message_in_context.h"

#include <algorithm>
#include <array>

#include "core/case/log_messages/message_rows.h"
#include "core/case/log_messages/stack_frames.h"

namespace core {

namespace {

/// Returns null if the log has not had the message so far.
const LogMatch* earlierMatchOf(const LogMessage* message, const LogDigest& digest)
{
    const auto match = std::ranges::find(digest.matches, message, &LogMatch::message);
    return match == digest.matches.end() ? nullptr : &*match;
}

bool wasTopicDeleted(std::string_view topic, const LogDigest& digest)
{
    static const LogMessage* const deletion = &logMessage("partition-deleted");
    const auto isOfTopic = [topic](const LogPlace& place) {
        return std::string_view(place.dir).substr(0, place.dir.rfind('-')) == topic;
    };
    const LogMatch* const deleted = earlierMatchOf(deletion, digest);
    return deleted != nullptr && std::ranges::any_of(deleted->places, isOfTopic);
}

/// Returns when the partition of the entry was last created, or nothing if the log does not show it.
std::optional<LogMoment> creationOfPartition(const LogMessage& message, const LoggedEntry& entry,
                                             const LogDigest& digest)
{
    LogPlace place;
    completePlace(place, message, entry.text);
    const auto partition = digest.partitionEvents.find(place.dir);
    if (partition == digest.partitionEvents.end()) {
        return std::nullopt;
    }
    const auto& [dir, events] = *partition;
    const auto created = std::ranges::find(events.rbegin(), events.rend(), RunEvent::CreatesLog, &PartitionEvent::kind);
    return created == events.rend() ? std::nullopt : std::optional(created->at);
}

/// Whether retention has deleted records by their age from a partition that is far younger than retention.ms.
bool deletesNewRecords(const EntryMatch& found, const LoggedEntry& entry, const LogDigest& digest)
{
    constexpr std::int64_t kNewMs = 900'000; // three retention checks
    const std::optional<LogMoment> created = creationOfPartition(*found.message, entry, digest);
    if (!created || created->time == 0) {
        return false;
    }
    // Records cannot have been in a partition for longer than it exists, so an early deletion means that their
    // timestamps were old on arrival. Both limits are cautious. With retention.ms of one minute, for example, a
    // deletion after five minutes is ordinary, although it is within kNewMs.
    const std::int64_t ageMs = entry.at.time - created->time;
    return ageMs < std::min(kNewMs, found.values.numbers.at(Quantity::RetentionMs) / 2);
}

/// Whether the largest timestamp 0 of a deleted segment came from zeros at the end of its time index. A segment takes
/// its timestamp from the index only at startup. Later, a 0 comes from a producer.
bool zeroTimeCameFromIndex(const EntryMatch& found, const LoggedEntry& entry, const LogDigest& digest,
                           const RunTracker& runs)
{
    constexpr std::int64_t kFirstChecksMs = 900'000; // three retention checks
    if (found.values.numbers.at(Quantity::LargestTimestamp) != 0) {
        return false;
    }
    const std::optional<LogMoment> created = creationOfPartition(*found.message, entry, digest);
    if (created && *created > runs.lastStart()) { // no index of it was loaded
        return false;
    }
    // Retention deletes such a segment at its first checks. Those follow readiness, which can be long after the start,
    // so the age is measured from phaseBegan(): where the broker last started, joined, became ready or began to stop.
    // If the log shows no start, as in a pasted line, nothing rules the index out, and it is assumed.
    const bool startIsUnknown = runs.lastStart().time == 0;
    return startIsUnknown || entry.at.time - runs.phaseBegan().time < kFirstChecksMs;
}

/// A message that tells what has failed, and an exception within it that tells less.
struct TellingWrapper {
    std::string_view exception;
    std::string_view wrapper;
};

constexpr auto kTellingWrappers = std::to_array<TellingWrapper>({
    // The files are those of the remote storage, so the advice for the broker's disk does not apply.
    {.exception = "io-error", .wrapper = "tiered-storage-failed"},
    {.exception = "file-missing", .wrapper = "tiered-storage-failed"},
    {.exception = "removed-below-tmp", .wrapper = "tiered-storage-failed"},

    {.exception = "io-error", .wrapper = "cleaner-stopped"},
    {.exception = "io-error", .wrapper = "retention-failed"},
    {.exception = "io-error", .wrapper = "offsets-not-loaded"},
    {.exception = "io-error", .wrapper = "fetcher-gave-up"},
    {.exception = "io-error", .wrapper = "metadata-not-applied"},
    {.exception = "io-error", .wrapper = "read-failed"},
});

/// Returns null if the entry has no such message.
const LogMessage* tellingWrapperOf(const LogMessage& exception, const LoggedEntry& entry)
{
    const LogMessage* const wrapper = matchEntry(entry.text, Fallbacks::Skip).message;
    const auto isThisPair = [&](const TellingWrapper& pair) {
        return pair.exception == exception.id && pair.wrapper == wrapper->id;
    };
    return wrapper != nullptr && std::ranges::any_of(kTellingWrappers, isThisPair) ? wrapper : nullptr;
}

} // namespace

const LogMessage* messageInContext(const EntryMatch& found, const LoggedEntry& entry, const LogDigest& digest,
                                   const RunTracker& runs)
{
    static const LogMessage* const autoCreated = &logMessage("topic-auto-created");
    static const LogMessage* const fetcherGaveUp = &logMessage("fetcher-gave-up");
    static const LogMessage* const leaderChanged = &logMessage("leader-changed");
    static const LogMessage* const deletedByTime = &logMessage("deleted-by-time");
    static const LogMessage* const deletedOnArrival = &logMessage("deleted-on-arrival");

    // No pattern has matched the words. If the entry ends a start, its stack trace may still show what failed.
    if (found.message == nullptr) {
        const bool exceptionEndsStart = found.event == RunEvent::StartFailed && entry.hasException;
        return exceptionEndsStart ? messageOfFrames(entry.frames) : nullptr;
    }

    if (found.message->impact == Impact::Fallback) {
        if (const LogMessage* const wrapper = tellingWrapperOf(*found.message, entry)) {
            return wrapper;
        }
    }

    if (found.message == autoCreated) {
        return wasTopicDeleted(found.values.name, digest) ? &logMessage("topic-came-back") : autoCreated;
    }

    // A follower also marks a partition as failed while it waits for the new leader epoch. That is only a WARN right
    // after a leader change, whereas a real failure also logs an ERROR. A change of any partition's leader counts here.
    // That is imprecise, but such lines often name no partition.
    if (found.message == fetcherGaveUp && entry.level == LogLevel::Warn) {
        constexpr std::int64_t kAtOnceMs = 10'000;
        const LogMatch* const change = earlierMatchOf(leaderChanged, digest);
        const bool awaitsLeader = change != nullptr && entry.at.time - change->last.at.time <= kAtOnceMs;
        return awaitsLeader ? leaderChanged : fetcherGaveUp;
    }

    // Retention logs two kinds of line. `deletedByTime` has no timestamp of the records, and looks ordinary, so only
    // the partition's age can show that they were deleted too early. `deletedOnArrival` shows an old timestamp by
    // itself and blames the records, which is wrong if a damaged time index has supplied it.
    if (found.message == deletedByTime && deletesNewRecords(found, entry, digest)) {
        return &kDeletedWhenNew;
    }
    if (found.message == deletedOnArrival && zeroTimeCameFromIndex(found, entry, digest, runs)) {
        return &kDeletedForZeroTime;
    }
    return entry.hasException ? refinedByFrames(found.message, entry.frames) : found.message;
}

} // namespace core
