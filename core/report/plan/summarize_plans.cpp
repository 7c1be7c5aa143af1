// A plan lists changes to files. What they mean for the records follows from the accounts before and after it:
//
//   1. The losses are those that the plans announce (plan_losses.h).
//   2. In each replica, the offsets that were corrupt or missing and become readable are recovered. Those that the
//      planner took from another replica count as copied, and the others as corrected.
//   3. What the list after the plans still has as corrupt or missing remains, as do batches that repeat offsets.
//   4. The findings behind those ranges tell which files are explained, and which brokers may have a copy.
//   5. The changes to files that none of this accounts for are listed as other fixes (other_fixes.h).
//
// Step 2 also prepares the former log of each replica, which is the account that the journal keeps from before the
// plan.
//
// Each step uses what the earlier ones have put into the summary. Ranges are listed by partition, so what several
// replicas recover or lose appears once.
//
// An account can lack records with three degrees of certainty, which damaged_records.h tells apart:
//   - damagedOffsets() are corrupt, or missing without a doubt.
//   - suspectedOffsets() have the state Missing too, but only seem to be missing, as when a checkpoint lies beyond the
//     end of the log.
//   - hasVanished() holds if the whole account is suspected, because no broker has the partition any more.
//
// Say a replica has the corrupt offsets 40 to 59 and ends at 80, and a plan copies 40 to 59 and 80 to 99 from another
// replica that is further ahead. The summary's `copies` list both ranges, and have nothing to do with the copies of
// --replica. Its `copied` lists only 40 to 59, the damaged records that become readable. Had the replica's own files
// made them readable, they would be in `corrections`.
//
// A range has `onlyRecords` if each of its offsets was a record, and none a transaction marker or compacted, so that
// its count is exact.

#include "core/report/plan/summarize_plans.h"

#include <algorithm>
#include <map>

#include "core/base/equal_span.h"
#include "core/change/plan_after.h"
#include "core/diagnosis/catalogue/marks.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/uncompared_sources.h"
#include "core/format/file_name.h"
#include "core/io/path.h"
#include "core/remedy/repair/repair_findings.h"
#include "core/report/plan/affected_by_plans.h"
#include "core/report/plan/changed_partitions.h"
#include "core/report/plan/journaled_account.h"
#include "core/report/plan/listed_in_plan.h"
#include "core/report/plan/other_fixes.h"
#include "core/report/plan/plan_losses.h"
#include "core/report/plan/startup_loss.h"
#include "core/report/plan/written_copies.h"

namespace core {

namespace {

AccountsByReplica indexByReplica(std::span<const ReplicaAccount> accounts)
{
    AccountsByReplica index;
    for (const ReplicaAccount& replica : accounts) {
        index[{replica.logDir, lastName(replica.name)}] = &replica;
    }
    return index;
}

/// Says how the repair of this finding makes its records readable. The text is empty if that repair is no correction.
Text describeCorrection(const Finding& finding)
{
    // A Mark is the byte position of the damage in a file. For a wrong header field, it can have the `stored` value and
    // the correct one (`right`), and then says more than the finding's fix.
    const Mark mark = finding.places.empty() ? Mark() : markOf(finding, 0);
    if (mark.flippedBit) {
        return sentence(TR("One flipped bit at position %1 is restored, and the CRC matches again."),
                        {arg::byte(static_cast<std::int64_t>(mark.pos))});
    }
    if (mark.field != nullptr && mark.stored && mark.right) {
        return sentence(
            TR("The header field %1 is corrected from %2 to %3."),
            {arg::name(std::string(mark.field->name)), arg::offset(*mark.stored), arg::offset(*mark.right)});
    }
    return isCorrection(finding) ? finding.repair.how : Text();
}

/// Whether the check has found that a transaction marker belongs at this offset of the replica.
bool isOffsetOfLostMarker(std::span<const Finding> problems, const ReplicaAccount& replica, Offset offset)
{
    return std::ranges::any_of(problems, [&](const Finding& finding) {
        if (finding.logDir != replica.logDir || !finding.has(Trait::LostMarker)) {
            return false;
        }
        const std::optional<TextArg> marker = finding.evidence.find("markerOffset");
        return marker && marker->number == offset.value && lastName(finding.partition()) == lastName(replica.name);
    });
}

/// Says which file becomes the segment that begins in these offsets. The text is empty if the plan renames none.
Text describeRename(const RepairPlan& plan, const std::string& partition, OffsetSpan offsets)
{
    for (const PlanStep& step : plan.steps) {
        if (step.kind != StepKind::Rename || step.dir != partition || !step.to.ends_with(".log")) {
            continue;
        }
        const std::optional<Offset> base = parseFileName(lastName(step.to)).base;
        if (base && offsets.contains(*base)) {
            return sentence(TR("The records are in %1, which gets the name that the broker expects."),
                            {arg::path(step.file)});
        }
    }
    return {};
}

/// Whether the replica can read a record at each recovered offset. Transaction markers count as records here, as they
/// do in the number of readable offsets that the user compares with.
bool recoversOnlyRecords(const Account& before, const Account& after)
{
    return after.onlyRecords || after.count(OffsetState::Compacted) == before.count(OffsetState::Compacted);
}

/// Whether the list has records that the replica lacks before the plan. Records that may just not have reached it yet
/// are not listed.
bool lacksRecords(const ReplicaAccount& replica, const AffectedRecords& list)
{
    const AffectedPartition* const listed = list.find(lastName(replica.name));
    if (listed == nullptr) {
        return false;
    }
    const auto isItsDestroyedEnd = [&replica](const AffectedEntry& entry) {
        return entry.isAboveWatermark && !entry.offsetsOn(replica.logDir).empty();
    };
    const OffsetSet lacking = damagedOffsets(replica.account) | suspectedOffsets(replica.account);
    return !commonOffsets(lacking, listed->offsets()).empty() ||
           std::ranges::any_of(listed->entries, isItsDestroyedEnd);
}

/// Makes one summary, in the steps at the top of this file.
class Summarizer {
public:
    Summarizer(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes, const PlanOutcome* after)
        : plans_(plans)
        , case_(subject)
        , notes_(notes)
        , after_(after)
        , accountsBefore_(indexByReplica(notes.accounts))
        , accountsAfter_(indexByReplica(after != nullptr ? after->accounts : notes.accounts))
    {
    }

    PlanSummary run(const RunContext& context) &&
    {
        summary_.affected = affectedByPlans(plans_, case_, notes_, after_, context);
        summary_.hasSeveralBrokers = case_.brokers().size() > 1;
        summary_.lossWithoutRepair = notes_.affected.ofPartitions(notes_.endangered);
        addCopies();

        // This fills `summary_.lost`, which addReplicas() and addExplainedFiles() read.
        LossLister losses(summary_, accountsBefore_);
        for (const RepairPlan& plan : plans_) {
            // A plan knows its log dir only by the path, and indexOf() takes a Directory. It reads only the path of
            // that, so `hasRootFiles` has no effect. The plans were made for this case, so one of its log dirs matches.
            // Otherwise indexOf() would give the first one in view.
            const std::size_t logDir = case_.indexOf(diskDirectory(plan.rootPath, /*hasRootFiles=*/false).get());
            planByLogDir_[logDir] = &plan;
            losses.add(plan, logDir);
        }

        addReplicas(losses);
        narrowCopiesToWrittenParts();
        splitCopiesAtRemainingGaps();
        addRemainingDamage();
        addRepeatingBatches();
        addExplainedFiles();
        addUncomparedSources();
        addOtherFixes(summary_, plans_);
        summary_.readableLosses = readableLossesOf(summary_);
        return std::move(summary_);
    }

private:
    /// The copies are sorted, because offsetsCopiedTo() searches them for each replica.
    void addCopies()
    {
        summary_.copies = notes_.copies;
        std::ranges::stable_sort(summary_.copies, {},
                                 [](const CopiedBatches& copy) { return std::tie(copy.partition, copy.logDir); });
    }

    /// Copies that recover nothing stay whole. They stand for a replacement of the log, which may only delete files.
    void narrowCopiesToWrittenParts()
    {
        if (summary_.copied.empty()) {
            return;
        }
        std::map<std::size_t, ChangedSegments> changedByLogDir;
        for (const auto& [logDir, plan] : planByLogDir_) {
            changedByLogDir[logDir] = segmentsChangedBy(*plan);
        }

        std::vector<CopiedBatches> written;
        for (const CopiedBatches& copy : summary_.copies) {
            std::ranges::move(writtenPartsOf(copy, changedByLogDir[copy.logDir]), std::back_inserter(written));
        }
        summary_.copies = std::move(written);
    }

    void splitCopiesAtRemainingGaps()
    {
        const auto isLacking = [](const AccountRange& range) {
            return isDamage(range.state) || range.state == OffsetState::GivenUp;
        };
        std::vector<CopiedBatches> parts;
        for (const CopiedBatches& copy : summary_.copies) {
            const PlanSummary::Replica* const target = summary_.targetOf(copy);
            const OffsetSet lacking = target != nullptr ? offsetsWhere(target->after, isLacking) : OffsetSet();
            std::ranges::move(partsAround(copy, lacking), std::back_inserter(parts));
        }
        summary_.copies = std::move(parts);
    }

    OffsetSet offsetsCopiedTo(const ReplicaAccount& replica) const
    {
        const std::string partition = lastName(replica.name);
        std::vector<OffsetSpan> spans;
        for (const CopiedBatches& copy : equalSpan(summary_.copies, partition, &CopiedBatches::partition)) {
            if (copy.logDir == replica.logDir) {
                spans.push_back(copy.offsets);
            }
        }
        return OffsetSet(std::move(spans));
    }

    /// A plan can rename the partition dir.
    std::string nameAfter(const ReplicaAccount& before) const
    {
        const auto plan = planByLogDir_.find(before.logDir);
        return plan != planByLogDir_.end() ? dirAfter(*plan->second, lastName(before.name)) : lastName(before.name);
    }

    const ReplicaAccount& accountAfter(const ReplicaAccount& before) const
    {
        // A replica that was not checked again, as when its records do not change, keeps its account.
        const auto after = accountsAfter_.find({before.logDir, nameAfter(before)});
        return after != accountsAfter_.end() ? *after->second : before;
    }

    void addReplicas(const LossLister& losses)
    {
        for (const auto& [key, before] : accountsBefore_) {
            const OffsetSet lost = losses.offsetsLostBy(key);
            const bool isAffected =
                lacksRecords(*before, notes_.affected) || !lost.empty() || !offsetsCopiedTo(*before).empty();
            if (isAffected) {
                // If a plan truncates offsets 90 to 99, the account afterwards ends at 90. withLostEnd() appends those
                // offsets as given up, so that the picture of the replica still shows the loss.
                const AffectedPartition listed = summary_.affected.ofReplica(lastName(before->name), before->logDir);
                addReplica(*before, withListedLosses(withLostEnd(accountAfter(*before).account, lost), listed, lost));
            }
        }

        // The terminal and the window show only the first replicas, so those that recover records come first.
        std::stable_partition(summary_.replicas.begin(), summary_.replicas.end(),
                              [](const PlanSummary::Replica& replica) { return !replica.recovered.empty(); });
    }

    void addReplica(const ReplicaAccount& before, const Account& after)
    {
        const std::string partition = lastName(before.name);
        // Unlike damagedOffsets(), this includes suspected offsets: once they are readable, they were recovered.
        const OffsetSet damaged =
            offsetsIn(before.account, OffsetState::Corrupt) | offsetsIn(before.account, OffsetState::Missing);
        const OffsetSet recovered = commonOffsets(damaged, offsetsIn(after, OffsetState::Readable));
        const RecoveredOffsets byMeans = splitByMeans(before, recovered);

        // Records that several replicas recover must be counted once. If broker 1 corrects 40 to 59 and broker 2 copies
        // them, the replica in the first log dir decides under which of the two they are listed. Each journal still
        // gets the means of its own replica, from `byMeans`.
        OffsetSet& listed = listedAsRecovered_[partition];
        addRecoveredRanges(before, after, {.corrected = byMeans.corrected - listed, .copied = byMeans.copied - listed});
        listed = listed | recovered;
        addRecoveredHoles(before, after);

        makeLostCountsExact(before, after);

        const std::string logDirPath = case_.logDirs()[before.logDir].directory->diskPath().value_or("");
        summary_.replicas.push_back({.before = before,
                                     .after = after,
                                     .recovered = recovered,
                                     .path = joinPath(logDirPath, partition),
                                     .former = formerLogOf(withTimesOfLosses(before), notes_.problems, byMeans),
                                     .partitionAfter = nameAfter(before)});
    }

    RecoveredOffsets splitByMeans(const ReplicaAccount& replica, const OffsetSet& recovered) const
    {
        const OffsetSet copied = commonOffsets(recovered, offsetsCopiedTo(replica));
        OffsetSet corrected = recovered - copied;

        // A transaction marker that the repair writes may take the offset of a lost record. That offset is readable
        // again, but its record is not back.
        const std::string partition = lastName(replica.name);
        for (const DamagedRecords& lost : summary_.lost) {
            if (lost.partition == partition) {
                corrected = corrected - OffsetSet({lost.offsets});
            }
        }
        return {.corrected = corrected, .copied = copied};
    }

    /// Says how these offsets become readable without a copy. The text is empty if that is unknown.
    Text howCorrected(const ReplicaAccount& replica, OffsetSpan offsets) const
    {
        const Finding* const cause = causeOf(notes_.problems, replica, offsets);
        if (Text how = cause != nullptr ? describeCorrection(*cause) : Text(); !how.empty()) {
            return how;
        }
        if (offsets.size() == 1 && isOffsetOfLostMarker(notes_.problems, replica, offsets.from)) {
            return sentence(TR("The transaction marker is written again."));
        }
        const auto plan = planByLogDir_.find(replica.logDir);
        return plan != planByLogDir_.end() ? describeRename(*plan->second, lastName(replica.name), offsets) : Text();
    }

    void addRecoveredRanges(const ReplicaAccount& before, const Account& after, const RecoveredOffsets& recovered)
    {
        const std::string partition = lastName(before.name);
        const auto describe = [&](OffsetSpan span) {
            DamagedRecords range = rangeIn(before.account, partition, span);
            range.onlyRecords = recoversOnlyRecords(before.account, after);
            return range;
        };

        for (const OffsetSpan& span : recovered.corrected.spans()) {
            summary_.corrections.push_back({.range = describe(span), .how = howCorrected(before, span)});
        }
        for (const OffsetSpan& span : recovered.copied.spans()) {
            summary_.copied.push_back(describe(span));
        }
    }

    /// Adds the damage that the account before the plan only counts, as far as it is neither lost nor still there.
    void addRecoveredHoles(const ReplicaAccount& before, const Account& after)
    {
        const std::string partition = lastName(before.name);
        for (DamagedRecords range : scatteredDamage({&before, 1})) {
            const OffsetSet offsets({range.offsets});
            if (!commonOffsets(listedAsRecovered_[partition], offsets).empty()) {
                continue; // another replica has recovered them
            }
            range.scattered -= unrecoveredIn(range, after);
            if (range.scattered <= 0) {
                continue;
            }

            listedAsRecovered_[partition] = listedAsRecovered_[partition] | offsets;
            if (commonOffsets(offsetsCopiedTo(before), offsets).empty()) {
                summary_.corrections.push_back({.range = range});
            } else {
                summary_.copied.push_back(range);
            }
        }
    }

    /// Counts the offsets within `range` that the plan loses or leaves damaged.
    std::int64_t unrecoveredIn(const DamagedRecords& range, const Account& after) const
    {
        std::vector<OffsetSpan> lostSpans;
        for (const DamagedRecords& lost : summary_.lost) {
            if (lost.partition == range.partition) {
                lostSpans.push_back(lost.offsets);
            }
        }
        const OffsetSet listed = OffsetSet(std::move(lostSpans)) | damagedOffsets(after);
        std::int64_t count = commonOffsets(listed, OffsetSet({range.offsets})).size();

        for (const AccountRange& later : after.ranges) {
            const bool overlaps = later.offsets.from < range.offsets.to && range.offsets.from < later.offsets.to;
            if (overlaps && isDamage(later.holeState)) {
                count += std::min(later.holes, INT64_MAX - count);
            }
        }
        return count;
    }

    /// Whether the account of this replica covers the lost range. An account begins at offset 0, so only its end
    /// matters. The losses are those of the whole partition, and a replica that is behind may never have reached them.
    static bool coversLoss(const ReplicaAccount& replica, const std::string& partition, const DamagedRecords& lost)
    {
        return lost.partition == partition && lost.offsets.to <= replica.account.end();
    }

    /// A replica without readable records, such as an absent one, cannot tell whether each offset was a record. The
    /// restored replica can, which turns "up to 17 records" into "17 records".
    void makeLostCountsExact(const ReplicaAccount& before, const Account& after)
    {
        if (!after.onlyRecords || before.account.count(OffsetState::Readable) != 0) {
            return;
        }
        const std::string partition = lastName(before.name);
        for (DamagedRecords& lost : summary_.lost) {
            // `state` is what the offsets were before the plan. A plan can also lose intact records, as by a
            // truncation. The account of the replica that had those has already told whether their count is exact.
            if (coversLoss(before, partition, lost) && isDamage(lost.state)) {
                lost.onlyRecords = true;
            }
        }
    }

    /// Puts the times of the lost ranges into the account for the journal, because later the files no longer tell them.
    ReplicaAccount withTimesOfLosses(ReplicaAccount replica) const
    {
        const std::string partition = lastName(replica.name);
        for (const DamagedRecords& lost : summary_.lost) {
            if (!coversLoss(replica, partition, lost)) {
                continue;
            }
            // cutOut() removes nothing. It splits the ranges at both ends of the loss, and returns those in between.
            for (AccountRange* const range : replica.account.cutOut(lost.offsets)) {
                range->writtenAfter = lost.writtenAfter;
                range->writtenBefore = lost.writtenBefore;
            }
        }
        return replica;
    }

    /// A partition that was not checked again, as when its records do not change, keeps its entries.
    AffectedRecords listAfterPlans() const
    {
        if (after_ == nullptr) {
            return notes_.affected;
        }
        std::set<std::string> checkedAgain;
        for (const ReplicaAccount& replica : after_->accounts) {
            checkedAgain.insert(lastName(replica.name));
        }

        AffectedRecords list;
        const auto wasCheckedAgain = [&](const AffectedPartition& each) { return checkedAgain.contains(each.name); };
        std::ranges::copy_if(after_->verdict.affected().partitions, std::back_inserter(list.partitions),
                             wasCheckedAgain);
        std::ranges::remove_copy_if(notes_.affected.partitions, std::back_inserter(list.partitions), wasCheckedAgain);
        std::ranges::sort(list.partitions, {}, &AffectedPartition::name);
        return list;
    }

    void addRemainingDamage()
    {
        std::vector<ReplicaAccount> accounts;
        for (const auto& [key, before] : accountsBefore_) {
            accounts.push_back(accountAfter(*before));
        }
        const AffectedRecords list = listAfterPlans();
        summary_.suspected = suspectedRanges(list, accounts);
        std::vector<DamagedRecords>& remaining = summary_.remaining;
        remaining = damagedRanges(list, accounts);

        // What these plans or earlier repairs have given up is no longer a problem.
        std::erase_if(remaining,
                      [](const DamagedRecords& range) { return range.prospect == DamagedRecords::Prospect::GivenUp; });

        for (DamagedRecords& range : remaining) {
            completeFromList(range, summary_.affected);
        }
        std::ranges::move(scatteredDamage(accounts), std::back_inserter(remaining));

        const std::vector<DamagedRecords> correctable = withProspect(remaining, DamagedRecords::Prospect::Correctable);
        summary_.hasFlippedBit = std::ranges::any_of(notes_.problems, [&correctable](const Finding& finding) {
            return mayHaveFlippedBits(finding) &&
                   std::ranges::count(correctable, lastName(finding.partition()), &DamagedRecords::partition) > 0;
        });
    }

    bool isRequested(const Finding& finding) const
    {
        return accountsBefore_.contains({finding.logDir, lastName(finding.partition())});
    }

    /// An account has each offset once, so of batches that repeat offsets it sees only the part beyond the earlier
    /// ones, as a corrupt range. That figure is not what a repair would discard, so the partition is listed instead.
    void addRepeatingBatches()
    {
        std::set<std::string> checkedAgain;
        for (const RepairPlan& plan : plans_) {
            checkedAgain.merge(dirsWithChangedRecords(plan));
        }

        for (const Finding& finding : notes_.problems) {
            if (after_ == nullptr || !checkedAgain.contains(lastName(finding.partition()))) {
                addIfRepeating(finding);
            }
        }
        if (after_ != nullptr) {
            for (const Finding& finding : after_->remaining) {
                addIfRepeating(finding);
            }
        }
    }

    void addIfRepeating(const Finding& finding)
    {
        const std::optional<Offset> end = endBeforeRepeatedOffsets(finding);
        if (!end || !isRequested(finding)) {
            return;
        }
        const std::string partition = lastName(finding.partition());
        summary_.stillRepeating.insert(partition);
        std::erase_if(summary_.remaining, [&](const DamagedRecords& range) {
            return range.partition == partition && range.state == OffsetState::Corrupt && range.offsets.from == *end &&
                   range.prospect == DamagedRecords::Prospect::NoCopy;
        });
    }

    /// Finds the files whose damage the summary tells of, so that a brief plan need not repeat its omissions about
    /// them.
    void addExplainedFiles()
    {
        // Each search for a cause goes through all findings, so only the first ranges get one.
        constexpr std::size_t kMostRanges = 100;

        // The remaining damage is what the user must still act on, so its causes are looked up. If none remains, the
        // plan has repaired or given up everything. The lost ranges are taken then.
        //
        // With both kinds, the lost ranges get no cause. Their files are then not in `explainedFiles`, which at worst
        // prints an omission that repeats the summary.
        const std::span<const DamagedRecords> ranges = summary_.remaining.empty() ? summary_.lost : summary_.remaining;

        for (const DamagedRecords& range : ranges.first(std::min(ranges.size(), kMostRanges))) {
            for (const PlanSummary::Replica& replica : summary_.replicas) {
                if (replica.partition() != range.partition) {
                    continue;
                }
                const Finding* const cause = causeOf(notes_.problems, replica.before, range.offsets);
                if (cause != nullptr) {
                    summary_.explainedFiles.insert(joinPath(range.partition, cause->file));
                }
            }
        }
    }

    /// Finds where else the user could get the records that stay damaged or are given up.
    void addUncomparedSources()
    {
        for (const PlanSummary::Replica& replica : summary_.replicas) {
            const std::string& partition = replica.partition();
            const std::size_t logDir = replica.before.logDir;
            const OffsetSet lacking = offsetsWithoutSource(logDir, &replica.after, /*surveyed=*/nullptr);
            UncomparedSources sources = uncomparedSourcesOf(case_, {logDir, partition}, lacking, /*surveyed=*/nullptr);

            if (Text why = sources.whyLossIsUnproven(partition); !why.empty() && !lacking.empty()) {
                summary_.unprovenLosses.try_emplace(partition, std::move(why));
            }
            if (sources.brokers) {
                summary_.unseenBrokers.try_emplace(partition, std::move(*sources.brokers));
            }
        }
    }

    std::span<const RepairPlan> plans_;
    const Case& case_;
    const PlanNotes& notes_;
    const PlanOutcome* after_; // null if no records change
    AccountsByReplica accountsBefore_;
    AccountsByReplica accountsAfter_;
    std::map<std::size_t, const RepairPlan*> planByLogDir_;
    std::map<std::string, OffsetSet> listedAsRecovered_; // by partition
    PlanSummary summary_;
};

/// Predicts what a startup still discards after the plans, or returns nothing if that cannot be told. `outcome` is the
/// check of the partitions whose records change, or null if there are none.
std::optional<AffectedRecords> predictLossAfterPlans(std::span<const RepairPlan> plans, const Case& subject,
                                                     const PlanNotes& notes, const PlanOutcome* outcome,
                                                     const RunContext& context)
{
    const std::set<std::string>& endangered = notes.endangered;
    if (endangered.empty() || std::ranges::all_of(plans, &RepairPlan::isEmpty)) {
        return notes.affected.ofPartitions(endangered);
    }

    std::set<std::string> unchecked = endangered;
    for (const RepairPlan& plan : plans) {
        for (const std::string& dir : dirsWithChangedRecords(plan)) {
            unchecked.erase(dir);
        }
    }
    if (outcome != nullptr && unchecked.empty()) {
        return startupLossIn(*outcome, notes);
    }

    // A plan can also save records without touching them, as by repairing an index or a checkpoint.
    const Result<PlanOutcome> wider = planOutcome(plans, viewingChangedPartitions(subject, plans, endangered),
                                                  AssessOptions::atDepth(Depth::Walk), context);
    return wider ? startupLossIn(wider.value(), notes) : std::nullopt;
}

} // namespace

PlanSummary summarize(std::span<const RepairPlan> plans)
{
    // Without a case, there are no accounts, no other replicas and no indexes of log dirs.
    const AccountsByReplica noAccounts;
    PlanSummary summary;
    LossLister losses(summary, noAccounts);
    for (const RepairPlan& plan : plans) {
        losses.add(plan, /*logDir=*/0);
    }
    summary.forcedRecoveryWarnings = forcedRecoveryWarningsOf(plans);
    return summary;
}

PlanSummary summarize(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                      const PlanOutcome* after, const RunContext& context)
{
    PlanSummary summary = Summarizer(plans, subject, notes, after).run(context);
    summary.forcedRecoveryWarnings = forcedRecoveryWarningsOf(plans);
    return summary;
}

Result<PlanSummary> checkAndSummarize(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                                      const RunContext& context, LossAfterRepair lossAfterRepair)
{
    const bool predictsLoss = lossAfterRepair == LossAfterRepair::Predict;
    if (!changesRecords(plans)) {
        PlanSummary summary = summarize(plans, subject, notes, /*after=*/nullptr, context);
        if (predictsLoss) {
            summary.lossAfterRepair = predictLossAfterPlans(plans, subject, notes, /*outcome=*/nullptr, context);
        }
        return summary;
    }
    const Case changedPartitions = viewingChangedPartitions(subject, plans);
    const AssessOptions options = AssessOptions::atDepth(Depth::Walk);

    // Commands such as `truncate` and `rebuild` plan without a check.
    std::optional<PlanNotes> withOwnCheck;
    if (!notes.checked) {
        const Assessment before = assess(changedPartitions, options, context);
        if (before.error) {
            return *before.error;
        }
        withOwnCheck = notes;
        withOwnCheck->take(before, /*partitions=*/{}); // no names means all partitions
        // take() keeps only the partitions with findings, but such a command can also change a healthy one.
        withOwnCheck->accounts = before.accounts;
    }

    ASSIGN_OR_RETURN(const PlanOutcome after, planOutcome(plans, changedPartitions, options, context));
    PlanSummary summary = summarize(plans, subject, withOwnCheck ? *withOwnCheck : notes, &after, context);
    if (predictsLoss && notes.checked) {
        summary.lossAfterRepair = predictLossAfterPlans(plans, subject, notes, &after, context);
    }
    return summary;
}

} // namespace core
