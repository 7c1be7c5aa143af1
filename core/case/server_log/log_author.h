#pragma once
// What the lines of a log reveal about the process that wrote them: whether it is a broker, its node ID and its Kafka
// version.

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/release.h"

namespace core {

/// Returns the number at the start of `text`, unless it is negative, as an unset broker.id is.
std::optional<std::int32_t> leadingNodeId(std::string_view text);

/// Returns the ID in the context that starts most messages, such as "[BrokerServer id=1]".
std::optional<std::int32_t> nodeIdIn(std::string_view message);

/// Whether the line names a logger that only brokers and controllers use.
bool namesBrokerLogger(std::string_view line);

/// Returns the Kafka version in an entry with RunEvent::PrintsVersion, if Seglens knows that version.
std::optional<Release> releaseInEntry(std::string_view entry);

/// Returns the Kafka version of the jar in a stack frame, if the frame names one that Seglens knows.
std::optional<Release> releaseInFrame(std::string_view frame);

} // namespace core
