#pragma once
// The committed offsets of consumer groups in a partition, as marks for the pictures of reports and of the window.

#include "core/diagnosis/affected/known_groups.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

/// A mark for each group in the partition with this directory name, the lowest committed offset first.
std::vector<GroupMark> committedOffsetsOf(const GroupPositions& positions, const std::string& partition);

/// The few lowest committed offsets in the partition with this directory name. Groups at the same offset share a mark.
std::vector<GroupMark> groupMarksOf(const GroupPositions& positions, const std::string& partition);

} // namespace core
