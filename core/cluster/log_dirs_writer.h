#pragma once
// Writes the member `logDirs` of `check --jsonl`. log_dirs_format.h describes the JSON, and log_dirs_reader.h reads it.

#include "core/cluster/result_log_dir.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Writes an array with one object for each log dir.
void writeResultLogDirs(JsonWriter& json, const std::vector<ResultLogDir>& logDirs);

} // namespace core
