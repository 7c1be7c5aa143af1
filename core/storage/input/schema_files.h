#pragma once
// The schemas that the user gives as files.

#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace core {

class SchemaFiles;

/// Reads what `--schema` names: [key=|value=|ID=]FILE[#MESSAGE] each. Error: a file is unreadable or holds no schema.
Result<std::shared_ptr<const SchemaFiles>> readSchemaFiles(const std::vector<std::string>& arguments);

} // namespace core
