#pragma once
// A result has commands and options as text for a shell, and may be forged. That text is never printed as it came. It
// is read as words, which are quoted again, so that the shell of whoever types them expands and chains nothing.

#include "core/merge/result_log_dir.h"
#include "core/steps/command_lines/cluster_hosts.h"

namespace core {

/// Reads the member `checkedWith`. It is dropped if it has anything that no check stores, such as --yes.
CheckedWith readCheckedWith(std::string_view text);

/// Returns the command of a stored step for its host. A script becomes one word, which a visible `sh -c` runs.
Command commandOfStoredLine(const std::string& line, const ClusterHost& host);

} // namespace core
