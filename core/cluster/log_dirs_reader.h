#pragma once
// Reads the member `logDirs` of a result. log_dirs_format.h describes the JSON, and log_dirs_writer.h writes it.

#include "core/cluster/packed_replicas.h"
#include "core/cluster/untrusted_json.h"

namespace core {

/// Reads one element of `logDirs`. What is missing or invalid gets a default, so this cannot fail.
PackedLogDir readResultLogDir(const JsonNode& json);

} // namespace core
