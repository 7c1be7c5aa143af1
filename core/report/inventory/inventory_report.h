#pragma once
// The inventory as a sheet for the terminal, as a table to export, and as JSON.

#include "core/diagnosis/inventory/disk_use.h"
#include "core/diagnosis/inventory/topic_totals.h"
#include "core/report/analyses/sheet.h"
#include "core/report/text/json_writer.h"

namespace core {

/// What fills the disk, and a row for each topic.
Sheet inventorySheet(const DiskUse& disk, std::span<const TopicTotal> topics);
/// The same in two sentences, with only the largest topics.
/// `namedTopic` is left out, because the reader has been told its size. It is escaped, and may be empty.
std::vector<Text> inventoryInBrief(const DiskUse& disk, std::span<const TopicTotal> topics,
                                   const std::string& namedTopic);

/// Has every figure in a column of its own, unrounded.
SheetTable topicTableForExport(std::span<const TopicTotal* const> topics);

/// Writes the members `disk` and `topics`.
void writeInventory(JsonWriter& json, const DiskUse& disk, std::span<const TopicTotal> topics);

} // namespace core
