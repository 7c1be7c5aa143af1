#pragma once
// Finds the partition and the file that a line of a log is about.

#include <string>
#include <string_view>

#include "core/case/log_messages/log_values.h"

namespace core {

struct LogMessage;

/// Adds the first path and partition of the entry to what the pattern of the message has read.
void completePlace(LogPlace& place, const LogMessage& message, std::string_view entry);

/// Removes the partition at the start of `text` and returns it as "orders-0", however that Kafka version writes it.
/// The result is empty if the word there is no partition.
std::string takePartition(std::string_view& text);

/// Whether Kafka has files of this name. Unlike parseFileName(), this does not take "server.log" for a segment.
bool isKafkaFileName(std::string_view name);

/// Returns the file and the partition that a path names, or an empty place if it is not a Kafka file.
LogPlace placeOfPath(std::string_view path);

} // namespace core
