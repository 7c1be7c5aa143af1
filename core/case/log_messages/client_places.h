#pragma once
// Clients do not all write a partition as "orders-0". This reads their other notations.

#include <string_view>

#include "core/case/log_messages/log_values.h"

namespace core {

/// Sets the partition of `place` if the entry has one in such a notation, and the offset if that follows it.
void takeClientPlace(LogPlace& place, std::string_view entry);

} // namespace core
