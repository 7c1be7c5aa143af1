// One fault often appears in different lines: an expired certificate is also a failed TLS handshake, and a full disk
// also faults a mapped file. The table lists such pairs by their ids, and the user is told the one that names the
// cause.

#include "core/server_log/exact_messages.h"

#include <algorithm>
#include <array>

namespace core {

namespace {

struct SameFault {
    std::string_view exact;
    std::string_view general;
};

constexpr auto kSameFaults = std::to_array<SameFault>({
    {.exact = "certificate-expired", .general = "follower-not-authenticated"},
    {.exact = "certificate-expired", .general = "tls-handshake-failed"},
    {.exact = "follower-not-authenticated", .general = "tls-handshake-failed"},
    {.exact = "follower-not-authenticated", .general = "authentication-failed"},
    {.exact = "scram-between-controllers", .general = "authentication-failed"},
    {.exact = "group-too-large", .general = "group-not-stored"},
    {.exact = "disk-full", .general = "mapped-file-fault"},
    {.exact = "request-exhausts-memory", .general = "out-of-memory"},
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
