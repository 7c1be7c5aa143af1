#pragma once
// The table of an answer as the rows of the Overview's list.

#include "core/diagnosis/answer/loss_table.h"
#include "ui/widgets/problem_list.h"

namespace ui {

/// One for each of the table's first rows, perhaps a fold with the rest, and the total.
std::vector<ProblemList::Row> rowsOfTable(const core::LossTable& table, bool isUnfolded);

} // namespace ui
