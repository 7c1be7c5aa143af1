#pragma once
// Some faults log no error. They show only as background work that never ends: a coordinator that does not finish
// loading its groups, or a log cleaner that compacts the same offsets again and again.

#include "core/case/log_messages/match_entry.h"
#include "core/case/server_log/story_draft.h"

namespace core {

constexpr bool isBackgroundWork(RunEvent event)
{
    return event == RunEvent::BeginsCoordinatorLoad || event == RunEvent::EndsCoordinatorLoad ||
           event == RunEvent::BeginsCleaning;
}

/// Records an entry with such an event.
void noteBackgroundWork(const EntryMatch& found, const LogMoment& at, LogDigest& digest);

/// Adds a message for each kind of work that the last run has not brought to an end.
void explainEndlessWork(StoryDraft& draft);

/// Returns the offset at which the log cleaner keeps beginning, for each partition in which it does.
std::map<std::string, Offset> repeatedCleanerOffsets(const LogStory& story);

} // namespace core
