#pragma once
// Plans, preflights and changes in output (cli.md 4).

#include <string>
#include <vector>

#include "core/change/change_names.h"
#include "core/change/executor.h"
#include "core/change/plan.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Members of an object: verb, path, steps, what is left out, bytes of the backup, the command.
void writePlan(JsonWriter& json, const RepairPlan& plan);
void writePreflight(JsonWriter& json, const std::vector<PreflightLine>& lines);
/// Members of an object: verb, state, journal, path, time, files, bytes of the backup.
void writeChange(JsonWriter& json, const ChangeRecord& change);

Text changeLine(const ChangeRecord& change);

/// The member "lost" of a plan or a predicted startup.
void writeLostRanges(JsonWriter& json, std::span<const LostRange> ranges);

} // namespace core
