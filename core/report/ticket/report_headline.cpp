#include "core/report/ticket/report_headline.h"

#include "core/base/paragraph.h"
#include "core/health/incident_text.h"
#include "core/health/model/loss_words.h"
#include "core/health/verdict/loss_headline.h"
#include "core/health/verdict/loss_totals.h"
#include "core/health/verdict/source_question.h"
#include "core/health/verdict/unreadable_words.h"

namespace core {

namespace {

/// The first title without the totals that `check` adds. If it counts discarded records itself, it keeps their total.
Text titleWithoutTotals(const Assessment& assessment, bool countsDiscard)
{
    Loss kept = countsDiscard ? assessment.verdict.loss.withoutDiscardOfDestroyed() : Loss();
    for (PartitionLoss& partition : kept.partitions) {
        partition.missing = {};
        partition.suspected = {};
        partition.destroyed = {};
    }
    return headlineWithLoss(assessment, kept);
}

Text outageHeadline(const std::string& host)
{
    return sentence(host.empty() ? CORE_TEXT("core", "The broker will not start.")
                                 : CORE_TEXT("core", "The broker on %1 will not start."),
                    {arg::path(host)});
}

} // namespace

void addHeadlineOfProblem(FrontPage& page, const Assessment& assessment)
{
    const CaseIncident& first = assessment.incidents.front();
    const FindingAt at = [&assessment](std::size_t i) -> const Finding& { return assessment.findings[i]; };
    const bool countsDestroyed = !first.asksForSource() && titleCountsDestroyed(assessment, first.first);
    const bool countsDiscard = !first.asksForSource() && !countsDestroyed && discardInTitle(at, first.first) > 0;
    const bool countsDamage = !first.asksForSource() && titleCountsDamage(assessment, first.first);
    page.headline = titleWithoutTotals(assessment, countsDiscard);

    // The line for "no" tells such a loss, which a headline would state as a fact.
    if (assessment.question != nullptr && assessment.question->decidesLoss) {
        return;
    }

    const Loss loss =
        withoutUnreadable(assessment.verdict.loss.withoutDiscardOfDestroyed(), assessment.verdict.affected());
    const Loss lacked = lackedByReplicas(assessment);
    const Text lost = lostTotalSentence(loss, assessment.accounts);

    // A title about an election says whose start discards the records. One about log recovery can have a second figure,
    // and takes the unclean shutdown for granted even if the broker still runs.
    const bool isOfElection = countsDiscard && discardedByElection(at(first.first.cause)) > 0;
    const Text total = totalDiscardSentence(assessment, loss);
    const Text discard = isOfElection || (countsDiscard && total.empty()) ? page.headline : total;
    const bool discardLeads = lost.empty() || loss.total(&PartitionLoss::discarded) > lost.count.value();
    Text figure = discardLeads ? discard : lost;
    if (const Text& other = discardLeads ? lost : discard; !other.empty()) {
        page.outlook.push_back(other);
    }

    if (const Text destroyed = countsDestroyed ? Text() : destroyedSentence(loss); !destroyed.empty()) {
        (figure.empty() ? figure : page.outlook.emplace_back()) = destroyed;
    }

    // A title about one partition counts its records better than the account, which has the offsets of a compacted log.
    if (figure.empty() && (!countsDamage || lacked.partitions.size() > 1)) {
        figure = lackedTotalSentence(lacked);
    }
    if (figure.empty()) {
        return;
    }
    if (countsDiscard || countsDamage) {
        page.headline = figure;
        return;
    }

    // The figure names the partition and the chain of causes the segment, so the name of the file would add nothing.
    page.loss = figure;
    const Finding& cause = at(first.first.cause);
    const bool isPlaceClear = assessment.sources.size() == 1 && loss.partitions.size() == 1 &&
                              loss.find(lastName(cause.partition())) != nullptr;
    if (cause.effect == BrokerEffect::WillNotStart && cause.has(Trait::CorruptLog) && isPlaceClear) {
        page.headline = outageHeadline(page.onlyHost);
    } else if (cause.has(Trait::OffsetGap) && cause.titleFrom == nullptr && cause.severity == Severity::Loss &&
               !discardLeads) {
        // The title of a gap lists its offsets, which the table has.
        page.headline = sentence(CORE_TEXT("core", "Consumers skip records without an error."));
    }
}

} // namespace core
