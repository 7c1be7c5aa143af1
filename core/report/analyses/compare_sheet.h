#pragma once
// The answer of `compare`.

#include "core/report/analyses/sheet.h"
#include "core/report/command_output/compare_rows.h"

namespace core {

Sheet compareAnswer(const Comparison& comparison);
Sheet compareAnswer(const EntryComparison& comparison);

} // namespace core
