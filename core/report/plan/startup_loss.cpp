// The check before the plans has seen the whole case, but the one after them reads only some partitions. A danger that
// the second check no longer reports therefore counts as ended only if that check was in a position to see it.

#include "core/report/plan/startup_loss.h"

#include <algorithm>

#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/headlines/crashed_end_words.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/io/path.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/plan/plan_lines.h"

namespace core {

namespace {

/// Whether the check after the plans has read each replica of these partitions. It leaves out one that stays absent.
bool hasReadAllReplicas(const PlanOutcome& outcome, const PlanNotes& notes, const std::set<std::string>& partitions)
{
    std::set<std::pair<std::size_t, std::string>> read;
    std::set<std::string> readPartitions;
    for (const ReplicaAccount& replica : outcome.accounts) {
        read.emplace(replica.logDir, lastName(replica.name));
        readPartitions.insert(lastName(replica.name));
    }

    const auto isLeftOut = [&](const ReplicaAccount& replica) {
        const std::string partition = lastName(replica.name);
        return partitions.contains(partition) && !read.contains({replica.logDir, partition});
    };
    return std::ranges::includes(readPartitions, partitions) && std::ranges::none_of(notes.accounts, isLeftOut);
}

/// Whether a broker with an empty disk erases the other replicas. Only a check of its whole log dir finds that.
bool hasErasingBroker(const PlanNotes& notes)
{
    return std::ranges::any_of(notes.problems,
                               [](const Finding& finding) { return finding.evidence.find("erasingNode").has_value(); });
}

/// The other causes depend on the kind of the last shutdown, or on which replica is elected.
bool isDiscardCertain(const FigureSum& discarded)
{
    return std::ranges::all_of(discarded.partitions, [](const AffectedPartition* each) {
        return each->discard.cause == DiscardCause::Recovery;
    });
}

/// Whether the plans remove corrupt bytes whose records count among those that a startup discards.
bool removesEndangeredBytes(const PlanSummary& summary)
{
    return std::ranges::any_of(summary.otherLosses, [&summary](const LostRange& lost) {
        const AffectedPartition* const loss = summary.lossWithoutRepair.find(lastName(lost.dir));
        return loss != nullptr && loss->discard.intact < loss->discard.count &&
               !loss->discard.offsets.from(lost.from).empty();
    });
}

} // namespace

std::optional<AffectedRecords> startupLossIn(const PlanOutcome& outcome, const PlanNotes& notes)
{
    // A startup that fails discards nothing, but will once its failure is fixed.
    const bool startupFails = outcome.verdict.startup.rating == Rating::Blocked;
    if (startupFails || hasErasingBroker(notes) || !hasReadAllReplicas(outcome, notes, notes.endangered)) {
        return std::nullopt;
    }
    return outcome.verdict.affected().ofPartitions(notes.endangered);
}

std::vector<Text> forcedRecoveryWarningsOf(std::span<const RepairPlan> plans)
{
    std::vector<Text> warnings;
    for (const RepairPlan& plan : plans) {
        for (const PlanOmission& omission : plan.omissions) {
            if (!omission.warnsOfLoss) {
                continue;
            }
            // The warning names only the partition, of which each log dir can have a replica.
            const Text withLogDir = sentence(TR("%1: %2"), {arg::path(plan.rootPath), omission.why});
            warnings.push_back(plans.size() > 1 ? withLogDir : omission.why);
        }
    }
    return warnings;
}

std::vector<Text> destroyedEndSentences(const PlanSummary& summary)
{
    std::vector<Text> sentences;
    for (const AffectedPartition& partition : summary.affected.partitions) {
        sentences.push_back(destroyedEndSentence(partition));
    }
    std::erase(sentences, Text());
    return sentences;
}

Text remainingRiskSentence(const PlanSummary& summary)
{
    std::set<const AffectedPartition*> shown;
    for (const PlanSummary::Replica& replica : summary.replicas) {
        shown.insert(summary.affected.find(replica.partition()));
    }
    shown.erase(nullptr);

    RecordCount total;
    for (const AffectedPartition* const partition : shown) {
        for (const AffectedEntry& entry : partition->entries) {
            if (entry.state == RecordState::Misindexed && entry.after == StateAfter::Unchanged) {
                total += entry.records();
            }
        }
    }
    return total.count() == 0
               ? Text()
               : sentence(TR("After this plan, a wrong index still puts %1 at risk."), {recordsPhrase(total)});
}

Text startupLossSentence(const PlanSummary& summary)
{
    if (sumOfFigure(summary.lossWithoutRepair, LossFigure::DiscardedBesidesDestroyed).count() == 0) {
        return {};
    }
    const FigureSum loss = sumOfFigure(summary.lossWithoutRepair, LossFigure::Discarded);
    return sentenceAboutFigure(isDiscardCertain(loss)
                                   ? TR("As the files are now, the next startup discards %1 of %2.")
                                   : TR("As the files are now, the next startup can discard %1 of %2."),
                               loss);
}

Text startupLossOutcomeSentence(const PlanSummary& summary)
{
    const std::int64_t before = sumOfFigure(summary.lossWithoutRepair, LossFigure::Discarded).count();
    if (before == 0) {
        return {};
    }
    if (!summary.lossAfterRepair) {
        return sentence(TR("That danger may remain after this plan, so check again before you start."));
    }

    const FigureSum remaining = sumOfFigure(*summary.lossAfterRepair, LossFigure::Discarded);
    if (remaining.count() == before) {
        return sentence(TR("This plan does not prevent that."));
    }
    if (remaining.count() > 0) {
        return sentenceAboutFigure(isDiscardCertain(remaining) ? TR("After this plan, it still discards %1 of %2.")
                                                               : TR("After this plan, it can still discard %1 of %2."),
                                   remaining);
    }

    if (discardedPhrase(summary).empty() && removesEndangeredBytes(summary)) {
        return sentence(TR("This plan does not save the records in the bytes that it discards."));
    }

    // The plan opens with a warning, of a forced log recovery or of the removal of an outdated log. The sentences
    // further down would be read as a promise that nothing else goes.
    if (!summary.forcedRecoveryWarnings.empty()) {
        const bool keepsThem = discardedPhrase(summary).empty();
        return keepsThem ? sentence(TR("This plan saves those records, but see the warning above.")) : Text();
    }

    // The startup may have nothing left to discard only because the plan discards the same records first.
    if (!discardedPhrase(summary).empty()) {
        return sentence(TR("With this plan, only the records listed below are lost."));
    }
    return sentence(TR("This plan prevents that."));
}

} // namespace core
