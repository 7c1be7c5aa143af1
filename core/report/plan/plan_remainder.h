#pragma once
// What a plan leaves unreadable, sorted by what can still be done about it. The window offers choices for it
// (plan_balance.h), and the terminal gives advice with options (plan_advice.h).

#include "core/report/plan/plan_lines.h"

namespace core {

/// What the wording depends on besides the summary.
struct StageOptions {
    bool hasCopies = false;    // the request names other replicas, as with --replica
    std::size_t mostRows = 20; // in each list
    bool acceptsLoss = false;  // the request has --accept-loss
};

/// The first rows of a list of ranges.
struct RangeTable {
    std::vector<Text> rows = {}; // a sentence for each range
    Text unlisted = {};          // "280 more offsets are not listed."; empty if all ranges have a row
};

class PlanRemainder {
public:
    /// `summary` must outlive this object.
    explicit PlanRemainder(const PlanSummary& summary);

    std::vector<DamagedRecords> correctable; // a correction would make them readable
    std::vector<DamagedRecords> elsewhere;   // a known replica or tiered storage has them
    std::vector<DamagedRecords> withoutCopy; // no given file has them; includes PlanSummary::suspected

    /// Returns the damage that has no copy at hand, whether it remains or the plan accepts its loss. Intact records
    /// that the plan discards need no copy.
    std::vector<DamagedRecords> needingAnotherReplica() const;
    /// Returns those of `ranges` whose loss a repair can accept. A partition that has vanished from all brokers has no
    /// files to repair.
    std::vector<DamagedRecords> acceptableAmong(std::vector<DamagedRecords> ranges) const;

    /// Whether it is known that no broker outside the case has this partition.
    bool caseHasAllReplicasOf(const std::string& partition) const;
    /// Returns "broker 2", or "another broker" if the assignment is unknown.
    Text otherBrokersOf(const std::string& partition) const;
    /// Returns a shell command that copies the partition from another broker. It is empty if no path is known.
    std::string fetchCommand(const std::string& partition) const;

    RangeTable tableOf(std::span<const DamagedRecords> ranges, std::size_t mostRows) const;
    /// Says where consumers stop after the plan. Empty if they do not.
    Text stillCorruptSentence() const;
    /// Says that some of the loss is not proven. Empty if all of it is.
    Text unprovenSentence() const;

private:
    const PlanSummary& summary_;
    PlanLines lines_;
};

} // namespace core
