#pragma once
// What a wrong entry of a time or transaction index should be. A value counts as proved only if the entry's other
// fields agree with the log, so a foreign or zeroed entry gets none.

#include "core/diagnosis/catalogue/marks.h"
#include "core/format/index.h"
#include "core/report/indexes/batch_locator.h"

namespace core {

/// Each returns the wrong field of the entry at `mark` with its right value, or else `mark` as it is.
Mark withRightTimeValue(const Mark& mark, const TimeIndexView& index, const BatchLocator& log);
Mark withRightTransactionValue(const Mark& mark, const TxnIndexView& index, const BatchLocator& log);

} // namespace core
