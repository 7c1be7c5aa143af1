#pragma once
// Reads the output of `check --jsonl` back. It comes from another machine, so nothing in it is trusted.

#include "core/merge/host_result.h"

namespace core {

/// Never fails: a file that is no complete result gives the status NotChecked and a reason. The caller names the host.
HostResult readHostResult(const FileContent& content, const RunContext& context);

} // namespace core
