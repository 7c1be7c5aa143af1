#pragma once
// Reads the output of `check --jsonl` back. It comes from another machine, so nothing in it is trusted.

#include "core/cluster/host_result.h"

namespace core {

/// Never fails: a file that is no complete result gives the status NotChecked and a reason. The caller names the host.
/// A cancelled read looks like a truncated result, so the caller must test for cancellation itself.
HostResult readHostResult(const FileContent& content, const RunContext& context);

} // namespace core
