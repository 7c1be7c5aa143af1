#pragma once
// A key, a value or a whole batch as a file of its own, byte for byte.

#include "ui/log/record_actions.h"

namespace ui {

/// The segment that holds the batch. Io if it no longer does.
core::Result<core::FileContent> openLogOf(const core::PartitionDir& partition, const RecordAddress& address);

/// Without `ofRecord`, only the entry for the batch.
void addSaveEntries(QMenu& menu, const ViewContext& context, QWidget* parent, const RecordAddress& address,
                    bool ofRecord);

} // namespace ui
