#pragma once
// A key, a value or a whole batch as a file of its own, byte for byte.

#include "ui/records/record_actions.h"

namespace ui {

/// Reads the record again, and returns what `use` does. Fails if the segment no longer has what the table showed.
core::Status useRecord(const core::RecordList& list, const RecordAddress& address, const core::RunContext& context,
                       const std::function<core::Status(const core::ListEntry&)>& use);

/// Without `ofRecord`, only the entry for the batch.
void addSaveEntries(QMenu& menu, const ViewContext& context, QWidget* parent, const RecordAddress& address,
                    bool ofRecord);

} // namespace ui
