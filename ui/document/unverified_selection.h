#pragma once
// A selection in corrupt bytes can stand in a record that is still readable (core/storage/damage/unverified_records.h).

#include "core/records/query/record_list.h"
#include "ui/document/selected_unit.h"

namespace ui {

/// Gives the unit that record, if its batch or corrupt range has one at `asked`. It is numbered as in the record list.
void selectUnverifiedRecord(Unit& unit, const Selection& asked, const core::ListedPartition& partition,
                            const core::RunContext& context);

} // namespace ui
