#pragma once
// A result has the options of its check as text for a shell, and may be forged. That text is never printed as it came.
// It is read as words, which are quoted again, so that the shell of whoever types them expands and chains nothing.

#include "core/cluster/result_log_dir.h"

namespace core {

/// Reads the member `checkedWith`. It is dropped if it has anything that no check stores, such as --yes.
CheckedWith readCheckedWith(std::string_view text);

/// Whether a stored name is one short word, which cannot read as an instruction where a step quotes it.
bool isPlainStoredName(std::string_view name);

} // namespace core
