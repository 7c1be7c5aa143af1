#pragma once
// Decides which units of two sides belong together.

#include "core/records/compare/diff_reader.h"

namespace core {

/// A side has no unit if the other side's comes before its own. Neither has one at the end.
using AlignedUnits = std::array<std::optional<DiffUnit>, 2>;

AlignedUnits alignBatches(std::array<DiffReader, 2>& readers);
AlignedUnits alignEntries(std::array<DiffReader, 2>& readers, FileKind kind);

/// Two valid batches that can differ only in the fields that no CRC covers.
bool haveSameCheckedBytes(const DiffUnit& a, const DiffUnit& b);

} // namespace core
