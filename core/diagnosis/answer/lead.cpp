// The headline is the title of the first problem, unless that would leave out records that other problems cost:
//   - A hold, an outage or the question about a copy still leads, since it says what to do next. The total follows it.
//   - Otherwise the total takes its place.
// No title knows of the copies that the user has added, so with those the total leads too.

#include "core/diagnosis/answer/lead.h"

#include <algorithm>
#include <map>

#include "core/base/paragraph.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/headlines/problem_words.h"
#include "core/diagnosis/headlines/source_question.h"

namespace core {

namespace {

/// Names the partitions of the rows that pass the test.
Text placeOfRecords(const LossTable& table, const std::function<bool(const LossRow&)>& hasRecords)
{
    const std::int64_t partitions = std::ranges::count_if(table.rows, hasRecords);
    if (partitions == 1) {
        return sentence("%1", {arg::path(std::ranges::find_if(table.rows, hasRecords)->partition)});
    }
    return {{TR_N("%n partitions"), "%n partition"}, {}, partitions};
}

/// Empty if no added copy restores a record.
Text restoredSentence(const LossTable& table)
{
    const RecordCount& records = table.total.inCopies;
    if (records.count() == 0) {
        return {};
    }
    return {records.isExact() ? Sentence{TR_N("%n records in %1 can be restored from the added copy."),
                                         "%n record in %1 can be restored from the added copy."}
                              : Sentence{TR_N("About %n records in %1 can be restored from the added copy."),
                                         "About %n record in %1 can be restored from the added copy."},
            {arg::text(placeOfRecords(table, [](const LossRow& row) { return row.inCopies.count() > 0; }))},
            records.count()};
}

/// "5,004 records in 4 partitions are lost unless you have a copy." Some must be lost.
Text totalLossSentence(const LossTable& table)
{
    const RecordCount& lost = table.total.lost;
    const auto addsToFirstFigure = [&lost](const LossRow& row) {
        return (lost.certain() > 0 ? row.lost.certain() : row.lost.count()) > 0;
    };
    const TextArg place = arg::text(placeOfRecords(table, addsToFirstFigure));
    if (lost.isExact()) {
        return {{TR_N("%n records in %1 are lost unless you have a copy."),
                 "%n record in %1 is lost unless you have a copy."},
                {place},
                lost.count()};
    }
    if (lost.certain() == 0) {
        return {lost.isOpen() ? Sentence{TR_N("About %n records in %1 are lost unless you have a copy."),
                                         "About %n record in %1 is lost unless you have a copy."}
                              : Sentence{TR_N("Up to %n records in %1 are lost unless you have a copy."),
                                         "Up to %n record in %1 is lost unless you have a copy."},
                {place},
                lost.count()};
    }
    if (lost.possible() == 0) {
        return {{TR_N("At least %n records in %1 are lost unless you have a copy."),
                 "At least %n record in %1 is lost unless you have a copy."},
                {place},
                lost.certain()};
    }
    return {lost.isOpen()
                ? Sentence{TR_N("At least %n records in %1 are lost unless you have a copy, and possibly %2 more."),
                           "At least %n record in %1 is lost unless you have a copy, and possibly %2 more."}
                : Sentence{TR_N("At least %n records in %1 are lost unless you have a copy, and up to %2 more."),
                           "At least %n record in %1 is lost unless you have a copy, and up to %2 more."},
            {place, arg::count(lost.possible())},
            lost.certain()};
}

/// Green would tell the user that there is nothing to do.
bool hasSymptomWithSteps(const Assessment& assessment)
{
    return std::ranges::any_of(assessment.incidents, [&assessment](const CaseIncident& note) {
        return note.first.cause == assessment.verdict.notice &&
               assessment.findings[note.first.cause].has(Trait::Symptom) && !stepsToOffer(assessment, note).empty();
    });
}

/// The colour of an answer without a problem.
std::optional<Severity> colourOfAllClear(const Assessment& assessment)
{
    const Verdict& verdict = assessment.verdict;
    switch (verdict.problem.rating) {
    case Rating::Healthy:
        return hasSymptomWithSteps(assessment) ? std::optional(Severity::Info) : std::nullopt;
    case Rating::Unknown:
        return Severity::Info;
    case Rating::Loss:
        return Severity::Loss;
    default:
        return verdict.problem.severity.value_or(Severity::Fatal);
    }
}

class HeadlineWriter {
public:
    HeadlineWriter(const Assessment& assessment, const LossTable& table, const CaseIncident& first)
        : assessment_(assessment)
        , table_(table)
        , first_(first)
        , label_(labelOf(first.first))
        , colour_(assessment.verdict.problem.severity.value_or(label_.severity))
    {
    }

    Headline write() const
    {
        const bool mustLead =
            label_.harm == ProblemHarm::ImminentLoss || label_.harm == ProblemHarm::Outage || first_.asksForSource();
        const bool usesCopies = std::ranges::count(assessment_.steps, StepRole::UsesAddedCopies, &Step::role) > 0;
        const Text restored = usesCopies ? restoredSentence(table_) : Text();
        if (mustLead) {
            const Phrase words = withTotalsOfOthers();
            return {{words.lead, followedBy(words.rest, restored)}, label_, colour_};
        }
        if (restored.empty() && !hasLossOfOthers() && !leavesOutDestroyedEnd()) {
            return {phraseOf(first_.title), label_, colour_};
        }
        if (table_.total.lost.count() == 0 && !restored.empty()) {
            return {{restored}, label_, colour_, /*isTotal=*/true};
        }

        const Text crash = table_.total.lost.isOpen()
                               ? sentence(TR("Any partition that was being written can have lost its end."))
                               : Text();
        const ProblemLabel label = labelOfTotal();
        const Text rest = followedBy(restored, crash);
        return {{totalLossSentence(table_), rest}, label, std::min(colour_, label.severity), /*isTotal=*/true};
    }

private:
    ProblemLabel labelOfTotal() const
    {
        // An assumption alone proves no loss.
        const auto provesLoss = [](const LossRow& row) { return row.lost.count() > 0 && !row.label.isQuestion; };
        if (label_.isQuestion) {
            return std::ranges::any_of(table_.rows, provesLoss) ? labelOfLostRecords() : label_;
        }
        // Consumers that are stuck are what the user sees, so that label stays.
        return label_.harm == ProblemHarm::Lost || label_.harm == ProblemHarm::Blocked ? label_ : labelOfLostRecords();
    }

    /// Until the question about a copy is answered, what it stands for may be no loss at all.
    bool hasLossOfOthers() const
    {
        const bool awaitsAnswer = assessment_.question != nullptr && assessment_.question->decidesLoss;
        return !awaitsAnswer && table_.total.lost.count() > table_.lostBy(first_.index);
    }

    /// A crash shows first in an index or an incomplete batch, whose titles count no records. With further replicas,
    /// one replica's end is no loss.
    bool leavesOutDestroyedEnd() const
    {
        return label_.harm != ProblemHarm::Lost && assessment_.coverage.uncompared != Tri::Yes &&
               assessment_.question == nullptr && std::ranges::any_of(table_.rows, &LossRow::hasDestroyedEnd);
    }

    Phrase withTotalsOfOthers() const
    {
        Phrase words = phraseOf(first_.title);
        if (first_.asksForSource()) {
            return words;
        }

        // One rescue gets the deleted files of all partitions, however many problems they are.
        const bool countsRescue = assessment_.findings[first_.first.cause].has(Trait::MayBeHeldOpen) &&
                                  assessment_.findings[first_.first.cause].isOfRunningBroker &&
                                  first_.title.count.value();
        const RecordCount rescuable = table_.rescuable();
        if (countsRescue && rescuable.count() > *first_.title.count.value()) {
            words = {rescueSentence(rescuable)};
        }

        const bool isAllRescued = countsRescue && rescuable.count() >= table_.total.lost.count();
        if (hasLossOfOthers() && !isAllRescued) {
            const char* const pattern = table_.lostBy(first_.index) > 0 ? TR("In all, %1") : TR("In addition, %1");
            words.rest = followedBy(words.rest, sentence(pattern, {arg::afterComma(totalLossSentence(table_))}));
        }
        if (!table_.discardOfSeveral.empty() && label_.harm == ProblemHarm::ImminentLoss && !countsRescue) {
            words.rest = followedBy(words.rest, sentence(TR("In all, %1"), {arg::afterComma(table_.discardOfSeveral)}));
        }
        return words;
    }

    const Assessment& assessment_;
    const LossTable& table_;
    const CaseIncident& first_;
    const ProblemLabel label_;
    const Severity colour_; // of the worst problem, which need not be the first
};

} // namespace

Lead leadOf(const Assessment& assessment, const AnswerScope& scope, const Translate& translate)
{
    std::vector<const CaseIncident*> problems;
    for (const CaseIncident& incident : assessment.incidents) {
        if (incident.isProblem() && (!scope || std::ranges::any_of(incident.findings, scope))) {
            problems.push_back(&incident);
        }
    }
    if (problems.empty()) {
        return {.headline = {.text = {sentenceOf(assessment.verdict.problem, translate)},
                             .colour = colourOfAllClear(assessment)}};
    }

    Lead lead{.table = lossTableOf(assessment, problems, scope)};
    const CaseIncident first = scope ? incidentAmong(assessment, *problems.front(), scope) : *problems.front();
    lead.headline = HeadlineWriter(assessment, lead.table, first).write();

    // Below a total, the details begin with the problem that costs most.
    if (lead.headline.isTotal && lead.table.isShown()) {
        std::map<std::size_t, std::size_t> firstRow; // by incident
        for (const LossRow& row : lead.table.rows) {
            firstRow.emplace(row.incident, firstRow.size());
        }
        std::ranges::stable_sort(problems, {}, [&](const CaseIncident* each) { return firstRow.at(each->index); });
    }
    lead.problems = std::move(problems);
    return lead;
}

} // namespace core
