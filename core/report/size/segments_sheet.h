#pragma once
// The tables below the Size page: each segment's deletion and cleaning, the tombstones, and the suggestions in full.

#include "core/report/size/size_outlook.h"

namespace core {

/// With an `offset`, the answer says why that record is retained or deleted.
Result<Sheet> segmentsSheet(const SizeOutlook& outlook, std::optional<Offset> offset, bool isTrial,
                            const RunContext& context);

} // namespace core
