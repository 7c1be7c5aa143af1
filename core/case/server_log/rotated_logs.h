#pragma once
// A broker can get another node ID, as when its log dirs are formatted again. Its rotated logs then name several nodes,
// and are still the history of one broker.

#include <span>

#include "core/case/server_log/log_digest.h"

namespace core {

/// `logs` are files of one folder. Returns for each the node whose history it is: the one that it names, or the one
/// that its broker has become since.
std::vector<std::optional<std::int32_t>> currentNodesOf(std::span<const LogDigest* const> logs);

} // namespace core
