#pragma once
// The one guard of all repairs. A plan announces which records it loses. The guard does not trust that list: it
// compares what the broker's next startup would leave of the records without the plan and with it. If the result is
// worse than the plan announces, or can no longer be read, the plan is refused and nothing is written. A partition that
// could not be read before the plan has nothing to be compared with, and passes.

#include "core/case/case.h"
#include "core/change/plan.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"

namespace core {

/// The account of each replica, by its log dir and partition dir.
using AccountIndex = std::map<ReplicaKey, Account>;

/// The files before or after a plan, with what the caller's check has already found out about them.
struct GuardedFiles {
    const Case& files;
    /// The comparisons of each partition's replicas. If this is null, the guard reads each changed replica itself, and
    /// what the other replicas have does not count.
    const SurveyIndex* surveys = nullptr;
    std::span<const Finding> findings = {};
    const AccountIndex* accounts = nullptr; // must be set if the plan has `comparedByCount`
};

/// What a plan does to one log dir.
struct GuardedPlan {
    /// A plan that forces log recovery makes the broker truncate at any corruption that is left, in every partition.
    enum class Recovery : std::uint8_t {
        NotForced,
        MayDiscard, // forced; intact records that it discards get a warning
        MustKeepAll // forced; if it discards intact records, the plan is refused
    };

    std::size_t logDir = 0;
    /// The partition dirs in which the plan adds or removes batches, as a restore, a salvage or a truncation does.
    std::set<std::string> comparedByOffset = {};
    std::span<const LostRange> announced = {}; // the losses that the plan lists
    /// The plan may keep a batch with a valid CRC at offsets where it does not belong. A salvage can, because it keeps
    /// the first batch that it finds for each offset.
    bool mayKeepMisplacedBatches = false;
    Recovery recovery = Recovery::NotForced;
    /// The partition dirs that the plan corrects, such as by patching a base offset. That can move batches to other
    /// offsets, so their records are only counted. No caller puts a dir into both sets.
    std::set<std::string> comparedByCount = {};
    /// The partition dirs in which a loss must stay visible (hidden_losses.h): all whose files the plan changes.
    std::set<std::string> comparedByLosses = {};
    /// The plan gives the dirs in `comparedByOffset` what their survey before it has found on other replicas.
    bool restoresBatches = false;
    bool mayAcceptLosses = true; // false with --lossless
};

/// Returns the warnings that the plan must show. The plan is refused if the broker no longer starts, if a partition can
/// no longer be read, if it does not announce records that are gone or that a startup can now discard, or if it hides
/// an earlier loss.
Result<std::vector<Text>> guardPlan(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                                    const RunContext& context);

/// Returns the offsets of this partition dir that a plan lists as lost.
OffsetSet offsetsAnnouncedAsLost(std::span<const LostRange> announced, const std::string& dir);

/// Returns the partition dirs in which the plan changes a .log file. A dir that the plan renames is left out, because
/// the guard compares dirs of the same name.
std::set<std::string> dirsWithChangedLogs(const RepairPlan& plan);

} // namespace core
