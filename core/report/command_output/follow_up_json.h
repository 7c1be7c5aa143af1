#pragma once
// Follow-ups and earlier repairs in JSON. core/cluster/stored_follow_ups.h reads them back.

#include "core/diagnosis/follow_up/follow_up.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Writes the members `followUps` and `pastRepairs`, or nothing if `followUps` is null.
void writeFollowUps(JsonWriter& json, const FollowUps* followUps);

std::optional<FollowUp::Source> parseFollowUpSource(std::string_view name);

} // namespace core
