#pragma once
// Catalogue rows about the changes that Seglens has made.

#include "core/health/catalogue/check_row.h"

namespace core {

std::span<const CheckRow> historyRows();

} // namespace core
