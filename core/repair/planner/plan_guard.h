#pragma once
// The one guard of all repairs. It compares what the next start would leave of the records without a plan and with it.
// If that is worse than the plan announces, or cannot be computed, nothing is written.

#include "core/case/case.h"
#include "core/change/plan.h"
#include "core/health/catalogue/finding.h"
#include "core/health/replicas/earlier_reading.h"
#include "core/offsets/account.h"

namespace core {

using AccountIndex = std::map<ReplicaKey, Account>;

/// The files before or after a plan, with what is already known of them.
struct GuardedFiles {
    const Case& files;
    const SurveyIndex* surveys = nullptr; // null: each replica is read, and counts alone
    std::span<const Finding> findings = {};
    const AccountIndex* accounts = nullptr;
};

/// What a plan does to one log dir.
struct GuardedPlan {
    /// A plan that forces log recovery makes the broker truncate at any corruption that is left, in every partition.
    enum class Recovery : std::uint8_t { NotForced, MayDiscard, MustKeepAll };

    std::size_t logDir = 0;
    std::set<std::string> dirs = {}; // the partition dirs whose batches it changes
    std::span<const LostRange> announced = {};
    bool salvages = false; // it keeps the first batch with each offset, and that may be a foreign one
    Recovery recovery = Recovery::NotForced;
    /// The partition dirs that it corrects. That can move batches to other offsets, so their accounts are only counted.
    std::set<std::string> corrected = {};
};

/// Refused if the broker no longer starts, if offsets with batches are gone or only now can be discarded by a start and
/// are not announced, or if a partition can no longer be read. Otherwise the warnings that the plan must show.
Result<std::vector<Text>> guardPlan(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                                    const RunContext& context);

/// The partition dirs in which the plan changes a .log file, except for those that it renames.
std::set<std::string> dirsWithChangedLogs(const RepairPlan& plan);

} // namespace core
