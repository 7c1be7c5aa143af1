#pragma once
// The answer of `compare`.

#include "core/report/sheets/sheet.h"
#include "core/report/tables/compare_rows.h"

namespace core {

Sheet compareAnswer(const Comparison& comparison);
Sheet compareAnswer(const EntryComparison& comparison);

} // namespace core
