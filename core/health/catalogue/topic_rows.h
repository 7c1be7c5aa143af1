#pragma once
// Findings about how intact partitions are used. They are fixed in the running cluster, not in the files.

#include "core/health/catalogue/check_row.h"

namespace core {

std::span<const CheckRow> topicRows();
bool isTopicFinding(const Finding& finding);

} // namespace core
