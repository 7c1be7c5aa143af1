#pragma once
// What the data files and the journals show about the records that a logged line is about, where those were deleted:
// by a purge, by retention or by a repair.

#include "core/diagnosis/log_answers/line_outcome.h"

namespace core {

/// For a consumer that has reset its position, because a recent deletion had removed its offset. Nothing for any other
/// line, and if the case shows no such deletion.
std::optional<LineOutcome> outcomeOfPurgedOffset(const LoggedLine& line, const Case& subject);

/// Returns the step that saves records which retention has deleted too early, if their files are still on disk.
/// Otherwise the text is empty.
Text rescueOfEarlyDeletion(const LoggedLine& line, const Case& subject);

/// Names the offsets that repairs have removed from the partition of the line. The text is empty if there are none.
Text removedByRepairSentence(const LoggedLine& line, const Case& subject);

} // namespace core
