#pragma once
// Reads what core/report/tables/follow_up_json.h has written into a result.

#include "core/health/follow_up/follow_up.h"
#include "core/merge/untrusted_json.h"

namespace core {

/// Adds those of one line of a result. Most lines have none, and so has every result before Seglens 0.8.
void readStoredFollowUps(const JsonNode& line, FollowUps& followUps);

} // namespace core
