#pragma once
// The table of an answer on a terminal, and in JSON.

#include "core/diagnosis/answer/loss_table.h"

namespace core {

class JsonWriter;

/// Aligned lines: the titles, the rows and the total. Columns that do not fit into `width` are left out, beginning with
/// the times and the groups. 0: any width.
std::vector<std::string> lossLines(const LossTable& table, std::size_t mostRows, std::size_t width,
                                   const Translate& say);

/// An object with all rows that have records, and their total.
void writeLossTable(JsonWriter& json, const LossTable& table);

} // namespace core
