// One fault often appears in different lines: an expired certificate is also a failed TLS handshake, and a full disk
// also faults a mapped file. The table lists such pairs by their ids, and the user is told the one that names the
// cause.
//
// Two functions apply the table, and they test in different ways whether the exact message is about the present fault:
// - demoteGeneralMessages() is for errors of a broker that runs on. Their roles already say which are current.
// - preferExactMatch() is for the cause of a failed run. There the roles say little, because the lines of the failure
//   are all Past until one is named as its cause. So it compares the times of the two messages instead.

#include "core/case/server_log/exact_messages.h"

#include <algorithm>
#include <array>

namespace core {

namespace {

struct SameFault {
    std::string_view exact;
    std::string_view general;
};

/// demoteGeneralMessages() goes through the rows from the top, and a message that it has demoted no longer demotes
/// others. So the order matters where one message is in both columns: once certificate-expired has demoted
/// follower-not-authenticated, a failed authentication stays current. For preferExactMatch() the order is irrelevant.
constexpr auto kSameFaults = std::to_array<SameFault>({
    {.exact = "certificate-expired", .general = "follower-not-authenticated"},
    {.exact = "certificate-expired", .general = "tls-handshake-failed"},
    {.exact = "follower-not-authenticated", .general = "tls-handshake-failed"},
    {.exact = "follower-not-authenticated", .general = "authentication-failed"},
    {.exact = "scram-between-controllers", .general = "authentication-failed"},
    {.exact = "group-too-large", .general = "group-not-stored"},
    {.exact = "disk-full", .general = "mapped-file-fault"},
    {.exact = "request-exhausts-memory", .general = "out-of-memory"},
    {.exact = "unfinished-repair", .general = "not-formatted"},
});

bool namesFaultBetter(const LogMessage& exact, const LogMessage& general)
{
    return std::ranges::any_of(
        kSameFaults, [&](const SameFault& pair) { return pair.exact == exact.id && pair.general == general.id; });
}

} // namespace

void demoteGeneralMessages(StoryDraft& draft)
{
    for (const SameFault& pair : kSameFaults) {
        const auto isCurrentAndExact = [&](const LogMatch& match) {
            return match.message->id == pair.exact && match.role == MessageRole::Current;
        };
        if (std::ranges::any_of(draft.story.matches, isCurrentAndExact)) {
            draft.demote(logMessage(pair.general));
        }
    }
}

LogMatch& preferExactMatch(StoryDraft& draft, LogMatch& general)
{
    // An exact message that stopped more than an hour before the general one is about an earlier fault.
    // A later one always counts, and so does any in a log without timestamps, where all times are 0.
    constexpr std::int64_t kSameFaultMs = 3'600'000;
    for (LogMatch& match : draft.story.matches) {
        if (namesFaultBetter(*match.message, *general.message) &&
            match.last.at.time + kSameFaultMs >= general.last.at.time) {
            general.role = MessageRole::Past;
            return match;
        }
    }
    return general;
}

} // namespace core
