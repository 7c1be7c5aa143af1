#pragma once
// Reads what core/report/command_output/follow_up_json.h has written into a result.

#include "core/cluster/untrusted_json.h"
#include "core/diagnosis/follow_up/follow_up.h"

namespace core {

/// Adds those of one line of a result. Most lines have none, and so has every result before Seglens 0.8.
void readStoredFollowUps(const JsonNode& line, FollowUps& followUps);

} // namespace core
