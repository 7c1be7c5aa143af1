#pragma once
// What a log dir, a partition or a file is, without scanning it: for `info` and for reports.

#include "core/report/analyses/sheet.h"
#include "core/report/command_output/info_rows.h"
#include "core/storage/settings/settings.h"

namespace core {

/// Topic, offsets, checkpoints and sizes.
std::vector<SheetFact> partitionFacts(const PartitionInfo& info);
SheetTable segmentTable(const PartitionInfo& info);

// `path` is escaped.
Sheet partitionSheet(const std::string& path, const PartitionInfo& info);
Sheet logDirSheet(const std::string& path, const RootState& root, const LogDirListing& listing);
Sheet fileSheet(const std::string& path, const DirEntry& entry, const ContentVerdict& content);

SheetTable partitionList();
SheetRow partitionRow(const PartitionInfo& info);

Text presenceText(bool present);
Text sourceText(SettingSource source);
/// "compact (cluster metadata)"
Text withSource(const Text& value, SettingSource source);

} // namespace core
