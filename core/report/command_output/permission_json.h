#pragma once
// The member `startPermission` of every command that has one.

#include "core/diagnosis/answer_types/start_permission.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Writes the object, after its key.
void writeStartPermission(JsonWriter& json, const StartPermission& permission);

} // namespace core
