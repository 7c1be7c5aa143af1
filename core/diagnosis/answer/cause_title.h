#pragma once
// What happened, in a few plain words. One fault has this one name in the table, on the Overview and on Health.

#include "core/diagnosis/catalogue/marks.h"
#include "core/diagnosis/offsets/account.h"

namespace core {

/// Of its first place. `account` is that of its replica, and may be null.
Text titleOfCause(const Finding& cause, const Account* account);

/// Of one place. `range` has the offsets that it harms, and may be null.
Text titleOfPlace(const Finding& finding, const Mark& mark, const AccountRange* range);

/// For a row that knows neither places nor offsets.
Text shortTitleOf(const Finding& cause);

/// For records above the high watermark, whichever finding shows the crash.
Text titleOfDestroyedEnd();

Text misplacedDataTitle(std::uint64_t bytes, const Finding& finding);

} // namespace core
