#pragma once
// The sentences about single ranges of a plan, which the window (plan_balance.h) and the terminal (plan_actions.h)
// share.

#include "core/report/plan/plan_summary.h"

namespace core {

/// Returns how many of `rows` a list shows. It shows one more than `mostRows` if that is the last, because the sentence
/// about the rest would take a line as well.
std::size_t listedRowsOf(std::size_t rows, std::size_t mostRows);

/// Returns "5 more ranges are not listed.", or an empty text for 0.
Text unlistedRangesSentence(std::size_t ranges);

/// Words the ranges of one summary.
class PlanLines {
public:
    /// `summary` must outlive this object.
    explicit PlanLines(const PlanSummary& summary);

    /// Whether the summary is about several partitions, so that each line must name its own.
    bool namesPartitions() const { return namesPartitions_; }

    /// Returns "Offsets 5 to 9 are corrupt: 5 records written ...", or that they are missing or lost.
    Text damageLine(const DamagedRecords& range) const;
    Text correctionLine(const PlanSummary::Correction& correction) const;
    /// `namesTarget` is false with --replica, where the target is the directory that the user named.
    Text copyLine(const CopiedBatches& copy, bool namesTarget) const;
    /// Returns a line for each loss without offsets of its own, and for each transaction whose outcome changes.
    std::vector<Text> otherLossLines() const;
    /// Returns the commands that save the readable ones among the corrupt records.
    std::vector<Text> exportLines() const;

    /// Returns "offsets 5 to 9", or "offsets 5 to 9 of orders-0", for the middle of a sentence.
    Text offsetsOf(const std::string& partition, OffsetSpan offsets) const;

private:
    Text subjectOf(const DamagedRecords& range) const;

    const PlanSummary& summary_;
    bool namesPartitions_;
};

/// Names the records that the plan removes from the logs. Empty if there are none.
Text discardedPhrase(const PlanSummary& summary);

} // namespace core
