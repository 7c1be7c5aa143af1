#pragma once
// The parser of fields marks all that it cannot read. In a corrupt batch most of that is intact, and only follows the
// bytes that are wrong. These functions leave the marks that are proven, and the CRC that fails.

#include <span>

#include "core/format/field.h"
#include "core/storage/damage/known_damage.h"

namespace core {

/// `entry` is the tree of a batch or message.
bool failsCrc(const Field& entry);

/// `entry` is the tree of a corrupt batch or message of `log`, or of its beginning.
void dropUnprovenMarks(Field& entry, Bytes log);

/// Gives the `zeros`, which are in file order, leaves of their own where they lie in keys, values or unreadable bytes.
void markZeros(Field& tree, std::span<const ByteSpan> zeros);

} // namespace core
