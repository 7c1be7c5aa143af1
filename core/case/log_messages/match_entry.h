#pragma once
// Finds the message and the event that one entry of a log stands for.

#include <string_view>

#include "core/case/log_messages/log_messages.h"
#include "core/case/log_messages/run_event.h"

namespace core {

/// An entry can be both a message, which is explained to the user, and an event in the run of the broker.
struct EntryMatch {
    const LogMessage* message = nullptr; // null if it is no known message
    LogValues values = {};               // what the pattern of the message has read
    RunEvent event = RunEvent::None;
    LogValues eventValues = {}; // what the pattern of the event has read
};

/// Whether the messages with Impact::Fallback may match. They know only an exception, so they are for errors alone.
enum class Fallbacks : std::uint8_t { Skip, Try };

/// `entry` is a line with the exceptions of its stack trace. The first matching row of the tables wins.
EntryMatch matchEntry(std::string_view entry, Fallbacks fallbacks);

} // namespace core
