#pragma once
// The sentences about follow-ups, for the command line, the reports and the window.

#include "core/diagnosis/follow_up/follow_up.h"

namespace core {

/// "60 records are permanently lost."
Text permanentLossSentence(RecordCount total);
/// Follows a total that leaves out an open end, and so is no upper bound. Otherwise empty.
Text beyondTotalSentence(std::span<const FollowUp> followUps);
/// "314 records need a follow-up." Empty if there is none.
Text followUpTotal(std::span<const FollowUp> followUps);

/// "Consumers may have skipped up to 314 records." It is about the worst of the records.
Text followUpHeadline(const FollowUp& followUp);
/// "Repaired on 2027-01-02."
Text followUpEvent(const FollowUp& followUp);
/// "Lost: 60 records of orders-0 (offsets 300 to 359)." It names at most so many ranges of each kind.
Text followUpRecords(const FollowUp& followUp, std::size_t mostRanges);
/// Names the lost records that the steps had exported first. Empty if there are none.
Text exportedRecords(std::span<const FollowUp> followUps, std::size_t mostRanges);

struct FollowUpAdvice {
    Text first; // "Ask the owners of the consumers whether records are missing."
    Text then;  // "If so, send them an export of these records."
};
FollowUpAdvice followUpAdvice(const FollowUp& followUp);

/// One dated line for all follow-ups of the same source and day, newest first. There are only a few, and
/// several losses get their total first.
std::vector<Text> followUpLines(std::span<const FollowUp> followUps);

} // namespace core
