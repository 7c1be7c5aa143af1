// The two phases of CaseRepair that give up what no restore has dealt with.
//   - Salvage rewrites a log without the batches that a restore cannot remove, such as one that has a valid CRC
//     and does not decode.
//   - GiveUpGaps changes no file, because a deleted segment leaves nothing to remove. It lists the missing offsets as
//     lost. They then go into the journal, which tells later checks that they are no longer a problem. Only a partition
//     that has vanished as a whole gets new files: those of an empty log.
// Neither touches a replica that can still get batches from another one, or may get them from what was not compared.
//
// case_repair.h explains the rounds, the phases and the members.
// beginAttempt() is asked after awaitsRestore(), so that a replica that waits keeps its one try for later.

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/copy_refusals.h"
#include "core/remedy/repair/planner/finding_classes.h"
#include "core/remedy/repair/planner/unproven_loss.h"
#include "core/remedy/repair/planner/vanished_partitions.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_verbs.h"

namespace core {

namespace {

/// A gap in the metadata log stops the node, and cannot be accepted.
bool showsAcceptableGap(const Finding& finding)
{
    const bool lacksRecords = isProblem(finding) && finding.has(Trait::MissingRecords);
    return lacksRecords && finding.partition() != kClusterMetadataDir;
}

bool isGapToGiveUp(const AccountRange& range, const Finding& finding)
{
    // Offsets that compaction or an incomplete copy of the files could explain are not called lost.
    const bool isSurelyMissing = range.state == OffsetState::Missing && range.unless == AccountRange::Unless::Nothing;
    // A missing end is given up by lowering the checkpoints instead, since the broker writes new records there. But
    // where all .log files are gone, the indexes that are left can reach further than any checkpoint.
    const bool isAtLogEnd = range.location == AccountRange::Location::End && !isAmong(finding.id, kEmptiedPartition);
    const bool existsElsewhere = range.hasCopy(); // on another replica, or in tiered storage
    return isSurelyMissing && !existsElsewhere && !isAtLogEnd;
}

std::set<Offset> segmentsWithProblems(std::span<const Finding> findings, const CaseDir& replica)
{
    std::set<Offset> segments;
    for (const Finding& finding : findings) {
        if (isProblem(finding) && finding.segment && CaseDir::of(finding) == replica) {
            segments.insert(*finding.segment);
        }
    }
    return segments;
}

/// Lists the gaps as lost, and with them the transactions that no earlier repair of the plan has named.
Status giveUpGapsOf(const std::string& dir, const std::vector<LostRange>& gaps, const Settings& settings,
                    LogDirWork& work, const RunContext& context)
{
    Result<RepairOutcome> outcome = makeRepair(work.stage(), dir, settings, context, [&gaps](RepairWork& repair) {
        std::ranges::for_each(gaps, [&repair](const LostRange& gap) { repair.lose(gap); });
        stateTransactionsOfGapsStep(repair);
    });
    RETURN_IF_ERROR(outcome);

    std::erase_if(outcome.value().transactions, [&work](const ChangedTransaction& each) {
        return std::ranges::any_of(work.made().transactions, [&each](const ChangedTransaction& named) {
            return named.dir == each.dir && named.producerId == each.producerId && named.lastOffset == each.lastOffset;
        });
    });
    outcome.value().lost.clear();
    work.add(dir, std::move(outcome).value());
    std::ranges::copy(gaps, std::back_inserter(work.lost()));
    return Done{};
}

} // namespace

Result<CaseRepair::DirSet> CaseRepair::salvageLogs()
{
    DirSet changed;
    for (const Finding& finding : findings_) {
        const CaseDir replica = CaseDir::of(finding);
        if (!asksForSalvage(finding) || !mayChangeLog(replica)) {
            continue;
        }
        if (awaitsRestore(replica) || !beginAttempt(replica)) {
            continue;
        }
        if (const std::optional<Error> unproven = refusalOfUnprovenLoss(current_, replica, accounts_, surveyIndex_)) {
            recordRefusal(replica, *unproven);
            continue;
        }

        // With --replica, the user has asked to get records back from the copies. So a salvage, which gives records up,
        // is only the last resort:
        //   - The replica must be damaged where no copy has the records either.
        //   - The request must not have restored or removed a batch yet. This is only cautious, since it covers all
        //     partitions. If orders-0 was restored and orders-1 needs a salvage, the plan keeps to orders-0, and
        //     running the command again salvages orders-1.
        // A replica that fails here has used up its try, and is not salvaged by this request.
        const SurveyedPartition* const surveyed = surveyIndex_.find(replica.key());
        if (rules_.withCopies) {
            const bool isLastResort = !restoredOrRemovedBatches_ && surveyed != nullptr && isLostInCopies(*surveyed);
            if (!isLastResort) {
                continue;
            }
        }

        // The other replicas may show the outcome of a transaction whose marker is among the corrupt bytes.
        const SalvageRequest request{.settings = settingsOf(replica),
                                     .witnesses = surveyed != nullptr ? witnessesOf(*surveyed) : MarkerWitnesses(),
                                     .decodedSegments = segmentsWithProblems(findings_, replica)};
        Result<RepairOutcome> outcome = salvageLog(workOf(replica.logDir).stage(), replica.name, request, context_);
        RETURN_IF_ERROR(recordOutcome(replica, std::move(outcome), changed));
    }
    return changed;
}

bool CaseRepair::asksForSalvage(const Finding& finding) const
{
    // The repair of corrupt bytes after the last batch is usually a truncation, so needsBatchesRemoved() does not cover
    // them. If the earlier phases have left them, they are removed here. That takes --accept-loss itself, whereas
    // mayGiveUp() is also content with a confirmation at the terminal. A finding is `harmless` if it shows a healthy
    // state that only looks odd, and such a tail stays.
    //
    // The end of a closed segment counts too. A plain `repair` truncates it, and --accept-loss must not repair less.
    const bool isCorruptEnd = finding.has(Trait::CorruptTail) || finding.repair.verb == RepairVerb::Truncate;
    const bool isAcceptedCorruptTail = request_.acceptLoss && isCorruptEnd && !finding.harmless;
    return (needsBatchesRemoved(finding) || isAcceptedCorruptTail) && mayGiveUp(finding);
}

/// The user's consent is not tested here, because this phase is only reached with --accept-loss. The phase takes the
/// gaps of every requested replica, even if the request names other findings.
Result<CaseRepair::DirSet> CaseRepair::giveUpGaps()
{
    DirSet changed;
    if (!rules_.inPlace) { // a copy for --output has no journal
        return changed;
    }
    RETURN_IF_ERROR(giveUpNamedPartitions(changed));

    for (const Finding& finding : findings_) {
        const CaseDir replica = CaseDir::of(finding);
        const auto found = accounts_.find(replica.key());
        if (!showsAcceptableGap(finding) || found == accounts_.end() || !mayChangeLog(replica)) {
            continue;
        }

        // A refused repair on any replica of the partition may still bring the records back once its obstacle is gone.
        const bool partitionHasRefusal = refusal(replica.name).has_value();
        const bool mayStillBeRestored = partitionHasRefusal || awaitsRestore(replica);
        if (mayStillBeRestored || !beginAttempt(replica)) {
            continue;
        }
        if (const std::optional<Error> unproven = refusalOfUnprovenLoss(current_, replica, accounts_, surveyIndex_)) {
            recordRefusal(replica, *unproven);
            continue;
        }

        std::vector<LostRange> gaps;
        for (const AccountRange& range : found->second.ranges) {
            if (isGapToGiveUp(range, finding)) {
                gaps.push_back({.from = range.offsets.from, .to = range.offsets.to, .dir = replica.name});
            }
        }
        if (gaps.empty()) {
            continue;
        }
        RETURN_IF_ERROR(giveUpGapsOf(replica.name, gaps, settingsOf(replica), workOf(replica.logDir), context_));
        changed.insert(replica);
    }
    return changed;
}

/// A directory may only be on a disk that is not mounted, so --partition must name each that is given up.
Status CaseRepair::giveUpNamedPartitions(DirSet& changed)
{
    if (request_.partitions.empty() || rules_.withCopies) {
        return Done{};
    }
    for (const Finding& finding : findings_) {
        const CaseDir replica = CaseDir::of(finding);
        if (!reportsVanishedPartition(finding, current_) || !mayChangeLog(replica) || !beginAttempt(replica)) {
            continue;
        }
        Result<RepairOutcome> outcome =
            giveUpVanishedPartition(workOf(replica.logDir).stage(), finding, current_, context_);
        RETURN_IF_ERROR(recordOutcome(replica, std::move(outcome), changed));
    }
    return Done{};
}

} // namespace core
