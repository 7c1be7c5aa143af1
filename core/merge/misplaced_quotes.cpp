#include "core/merge/misplaced_quotes.h"

#include <algorithm>
#include <utility>

#include "core/health/log_answers/same_event.h"
#include "core/server_log/messages/match_entry.h"

namespace core {

namespace {

/// Empty if the reason quotes no error about a checkpoint.
LogPlace checkpointQuotedIn(const Text& reason)
{
    const LogMessage& message = logMessage("malformed-checkpoint");
    const std::string words = english(reason);
    LogPlace place;
    if (matchEntry(words, Fallbacks::Skip).message == &message) {
        completePlace(place, message, words);
    }
    return place;
}

} // namespace

void moveMisplacedQuotes(std::span<HostIncident> ofHost)
{
    for (HostIncident& incident : ofHost) {
        for (const Text& reason : std::exchange(incident.why, {})) {
            const LogPlace place = checkpointQuotedIn(reason);
            if (!namesOtherCheckpoint(place, incident.cause())) {
                incident.why.push_back(reason);
                continue;
            }
            const auto owner = std::ranges::find_if(
                ofHost, [&place](const HostIncident& each) { return namesFileOf(place, each.cause()); });
            if (owner != ofHost.end()) {
                owner->why.push_back(reason);
            }
        }
    }
}

} // namespace core
