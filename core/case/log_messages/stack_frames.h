#pragma once
// Chooses a message by where an exception was thrown, if its words do not tell enough. `frames` are the first "at ..."
// lines of the innermost exception, joined into one text.

#include <string_view>

#include "core/case/log_messages/log_messages.h"

namespace core {

/// Returns a more exact message if the frames show one, and otherwise `message`.
const LogMessage* refinedByFrames(const LogMessage* message, std::string_view frames);

/// For an unknown exception that ends a startup, returns the message for the part of Kafka that threw it, or null.
const LogMessage* messageOfFrames(std::string_view frames);

} // namespace core
