#pragma once
// The schemas that Schema Registry has stored in its topic.

#include "core/format/values/schema_decoder.h"
#include "core/io/directory.h"

namespace core {

/// Reads nothing until a record names a schema, and then every replica of the registry's topic in these log dirs.
std::shared_ptr<const SchemaSet> storedSchemas(std::vector<std::shared_ptr<const Directory>> logDirs,
                                               std::shared_ptr<const SchemaFiles> given = {});

} // namespace core
