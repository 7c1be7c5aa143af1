#pragma once
// Turns the losses that plans announce into the rows of their summary. There is one plan for each log dir, and the
// replicas of a partition lose the same offsets, so each loss is listed only for the first plan that has it.

#include <map>

#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/report/plan/plan_summary.h"

namespace core {

using AccountsByReplica = std::map<ReplicaKey, const ReplicaAccount*>;

/// Fills PlanSummary::lost, otherLosses and transactions, plan by plan.
class LossLister {
public:
    /// `accountsBefore` tell the state of the lost records before the plans, and may be empty. Both arguments must
    /// outlive this object.
    LossLister(PlanSummary& summary, const AccountsByReplica& accountsBefore);

    /// Lists what this plan loses. `logDir` is the index of its log dir in the case.
    void add(const RepairPlan& plan, std::size_t logDir);

    /// Returns all offsets that this replica loses, including those that were listed for another replica.
    OffsetSet offsetsLostBy(const ReplicaKey& replica) const;

private:
    void addLossWithoutOffsets(const std::string& partition, LostRange lost);
    void addLostOffsets(const RepairPlan& plan, std::size_t logDir, const std::string& partition,
                        const OffsetSet& lost);
    void addRows(const RepairPlan& plan, const std::string& partition, OffsetSpan lost, const Account& account);

    PlanSummary& summary_;
    const AccountsByReplica& accountsBefore_;
    std::map<ReplicaKey, OffsetSet> lostByReplica_;
    std::map<std::string, OffsetSet> listedByPartition_;
};

} // namespace core
