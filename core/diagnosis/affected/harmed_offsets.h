#pragma once
// Links a finding to the offsets that it harms.

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"

namespace core {

/// The corrupt or absent offsets at that place; null if the finding is about something else.
const AccountRange* harmedRange(const Finding& finding, std::size_t place, const Account* account);

/// The offsets at the finding's first place, or those that a fetch or a lookup by time misses because of it.
/// Empty if there are none.
OffsetSpan harmedSpan(const Finding& finding, const Account* account);

} // namespace core
