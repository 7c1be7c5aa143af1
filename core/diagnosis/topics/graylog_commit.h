#pragma once
// The file in which Graylog keeps its position in its journal, beside the partition dir.

#include <string_view>

namespace core {

inline constexpr std::string_view kGraylogCommitFile = "graylog2-committed-read-offset";

} // namespace core
