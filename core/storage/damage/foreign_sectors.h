#pragma once
// The sectors of a corrupt range that another program's text, or one repeated byte, has replaced.

#include "core/storage/damage/wrong_bytes.h"

namespace core {

/// Runs of such sectors in file order, cut to `corrupt`. Zeros are left to proven_zeros.h.
std::vector<WrongBytes> foreignSectorsIn(const FileContent& log, ByteSpan corrupt, const RunContext& context);

} // namespace core
