// A headline names the worst present harm of one problem, with the records that this problem alone costs (own_loss.h).
// Its other figures follow in the reasons.
//   1. incident_text.h gives the title that the findings suggest, and the proof.
//   2. FigureWords adds the figures, or puts them in the place of that title.
//   3. A problem that rests on an assumption gets its question in front.

#include "core/diagnosis/headlines/problem_words.h"

#include <algorithm>
#include <set>

#include "core/base/paragraph.h"
#include "core/base/whole_name.h"
#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/affected/crashed_end.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/headlines/crashed_end_words.h"
#include "core/diagnosis/headlines/loss_totals.h"
#include "core/diagnosis/headlines/note_total.h"
#include "core/diagnosis/headlines/own_loss.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/io/path.h"

namespace core {

namespace {

struct ProblemWords {
    Text title = {};
    std::vector<Text> figures = {}; // that the title does not have
};

/// Words the figures of one incident.
class FigureWords {
public:
    FigureWords(const Assessment& assessment, const CaseIncident& incident, const AffectedRecords& own)
        : assessment_(assessment)
        , incident_(incident)
        , cause_(assessment.findings[incident.first.cause])
        , harm_(incident.first.harm.kind)
        , own_(own)
        , discarded_(sumOfFigure(own, LossFigure::DiscardedBesidesDestroyed))
        , missing_(sumOfFigure(own, LossFigure::GoneOrCorrupt))
        , lost_(sumOfFigure(own, LossFigure::Suspected))
    {
        lost_.join(missing_);
    }

    ProblemWords around(const Text& title) const
    {
        const Text discard = discardSentence(discarded_);
        if (hasProblemWith(Trait::MayBeHeldOpen)) {
            return aboutRescue(title);
        }
        if (needsOnlyExport(cause_)) { // its title has the total of all partitions
            return {title};
        }
        // The broker discards nothing before it starts, and vanishing topics outweigh any count of records.
        const bool losesTopics = endangersWholeTopics(cause_) && !cause_.has(Trait::CorruptLog);
        if (harm_ == ProblemHarm::Outage || losesTopics || cause_.has(Trait::ComesFirst)) {
            return {title, {discard, lostSentence(LostWording::WithPlace)}};
        }
        if (discarded_.count() == 0 && harm_ == ProblemHarm::ImminentLoss && cause_.has(Trait::SpreadsIfLeader)) {
            const Text spreads = sentence(TR("Its election makes the other replicas delete their copies too."));
            return {followedBy(withLostRecords(title), spreads)};
        }
        if (discarded_.count() == 0 || (harm_ != ProblemHarm::ImminentLoss && harm_ != ProblemHarm::RiskOfLoss)) {
            return {withLostRecords(title), {discard}};
        }
        return isOfElection() ? aboutElection(title) : aboutRecovery(title);
    }

private:
    bool hasProblemWith(Traits traits) const
    {
        return std::ranges::any_of(incident_.findings, [&](std::size_t i) {
            return isProblem(assessment_.findings[i]) && assessment_.findings[i].has(traits);
        });
    }

    bool isOfElection() const
    {
        return std::ranges::any_of(discarded_.partitions,
                                   [](const AffectedPartition* each) { return each->discard.isByElection(); });
    }

    /// Whether only a backup can have any of the missing records.
    bool isLossFinal() const
    {
        const bool isAllProven = lost_.count() == missing_.count();
        return missing_.count() > 0 && isAllProven &&
               std::ranges::all_of(missing_.partitions, &AffectedPartition::isLossFinal);
    }

    Text lostSentence(LostWording wording) const
    {
        return isLossFinal() ? lostForGoodSentence(missing_, wording) : lostTotalSentence(lost_, assessment_.accounts);
    }

    /// The figures are those of the gaps that deleted files have left. A file that was moved out of its partition
    /// first, or whose partition shows no gap, can have further records.
    bool areAllHeldFilesCounted() const
    {
        return std::ranges::all_of(incident_.findings, [this](std::size_t i) {
            const Finding& finding = assessment_.findings[i];
            const auto isItsPartition = [&finding](const AffectedPartition* each) {
                return each->name == lastName(finding.partition());
            };
            return !isAmong(finding.id, kHeldSegments) || std::ranges::any_of(lost_.partitions, isItsPartition);
        });
    }

    ProblemWords aboutRescue(const Text& title) const
    {
        const bool isHeld = isAmong(cause_.id, kHeldSegments);
        if (!cause_.isOfRunningBroker) {
            const Text warning =
                sentence(TR("If the broker still runs, do not stop it: deleted records can probably be rescued."));
            return {followedBy(withLostRecords(title), warning), {discardSentence(discarded_)}};
        }

        const std::int64_t deleted = std::max(missing_.count(), isHeld ? 0 : incident_.first.harm.records);
        const bool isCounted = areAllHeldFilesCounted();
        if (isCounted && isHeld && lost_.count() > deleted) { // only the files beside the segments tell their offsets
            return {rescueSentence(RecordCount(lost_.count(), CountBound::UpTo)), {title, discardSentence(discarded_)}};
        }
        if (deleted == 0 || !isCounted) {
            return {sentence(TR("Do not stop the broker: deleted records can probably be rescued.")),
                    {title, discardSentence(discarded_)}};
        }
        return {rescueSentence(RecordCount(deleted)), {title, discardSentence(discarded_)}};
    }

    /// The catalogue's title names the move, and says whether the records of one partition were acknowledged.
    ProblemWords aboutElection(const Text& title) const
    {
        const Finding& fix = assessment_.findings[incident_.first.fix];
        const Finding& titled = discardedByElection(cause_) > 0 ? cause_ : fix;
        const Text lost = isLossFinal() ? lostSentence(LostWording::BesidesDiscard) : Text();
        if (discardedByElection(titled) == 0) {
            return {followedBy(withLostRecords(title), discardSentence(discarded_))};
        }
        if (discardedByElection(titled) == discarded_.count()) {
            return {followedBy(title, lost)};
        }

        // Two counts of one loss read as a contradiction, so the total takes the place of a part.
        const auto hasSameWords = [&](std::size_t i) { return assessment_.findings[i].titleFrom == titled.titleFrom; };
        if (!titled.has(Trait::DiscardsIfElected) || !std::ranges::all_of(incident_.repeats, hasSameWords)) {
            return {followedBy(discardSentence(discarded_), lost)};
        }
        TextArg places = arg::text(placesOfDiscardPhrase(discarded_));
        places.key = "dir";
        return {followedBy(Text{titled.titleFrom->consequence, {places}, discarded_.count()}, lost)};
    }

    /// Log recovery also discards the corrupt batch at which it truncates, so the two counts can overlap.
    ProblemWords aboutRecovery(const Text& title) const
    {
        const Text discard = discardSentence(discarded_);
        const Text destroyed = destroyedSentence(own_);
        if (missing_.count() == 0 || harm_ == ProblemHarm::RiskOfLoss) {
            const bool hasOwnConsequence = cause_.titleFrom != nullptr;
            return {discard, {hasOwnConsequence ? title : Text(), lostSentence(LostWording::WithPlace), destroyed}};
        }

        std::int64_t inBoth = 0;
        for (const AffectedPartition* const each : discarded_.partitions) {
            const OffsetSet missing = recordsInFigure(*each, LossFigure::GoneOrCorrupt).offsets;
            inBoth += commonOffsets(missing, each->discard.offsets).size();
        }
        if (inBoth >= missing_.count()) {
            const Sentence corrupt{TR_N("%n of them are corrupt."), "%n of them is corrupt."};
            const Sentence lost{TR_N("%n of them are corrupt, and lost unless you have a backup."),
                                "%n of them is corrupt, and lost unless you have a backup."};
            return {followedBy(discard, Text{isLossFinal() ? lost : corrupt, {}, missing_.count()}), {destroyed}};
        }

        const Text more = sentence(discarded_.isUpperBound() ? TR("A start without the repair discards up to %1 more.")
                                                             : TR("A start without the repair discards %1 more."),
                                   {arg::count(discarded_.count() - inBoth)});
        const Text lost = lostSentence(LostWording::WithPlace);
        return {discarded_.count() > inBoth ? followedBy(lost, more) : lost, {destroyed}};
    }

    /// The title with the records that are gone already, unless it counts them.
    Text withLostRecords(const Text& title) const
    {
        Text destroyed = destroyedSentence(own_);
        if (lost_.count() == 0) {
            if (!destroyed.empty() && harm_ == ProblemHarm::Lost) {
                return destroyed;
            }
            return followedBy(lackedOnReplicas(), title);
        }

        const Finding& titled = cause_.titleFrom != nullptr ? cause_ : assessment_.findings[incident_.first.fix];
        const bool saysWhatIsMissing = titleCountsDamage(assessment_, incident_.first) ||
                                       cause_.has(Trait::OffsetGap) || isAmong(cause_.id, kGroupBeyondEnd) ||
                                       (titled.titleFrom != nullptr && titled.has(Trait::MissingRecords));
        const bool isOnePartition = lost_.partitions.size() == 1;
        if (saysWhatIsMissing && isOnePartition && (!isLossFinal() || isCountedBy(titled))) {
            return followedBy(title, destroyed);
        }

        // A total comes before the figure of one partition, and lost records before what consumers do.
        const bool leads = saysWhatIsMissing ? !isOnePartition : harm_ == ProblemHarm::Lost;
        const bool isNamedInTitle = isOnePartition && own_.find(lastName(cause_.partition())) != nullptr;
        const Text lost = lostSentence(!leads && isNamedInTitle ? LostWording::SamePartition : LostWording::WithPlace);
        return followedBy(leads ? followedBy(lost, title) : followedBy(title, lost), destroyed);
    }

    bool isCountedBy(const Finding& titled) const
    {
        const auto says = [this](const std::optional<TextArg>& count) {
            return count && count->number == missing_.count();
        };
        const bool namesBothEnds = titled.has(Trait::OffsetGap) && says(titled.evidence.find("missingOffsets"));
        return says(titled.facts.find(kPluralFact)) || namesBothEnds ||
               acknowledgedInCorruptEnd(cause_) == missing_.count();
    }

    /// The total of several partitions, whose records another replica has. Empty for one partition.
    Text lackedOnReplicas() const
    {
        if (incident_.repeats.empty() || !titleCountsDamage(assessment_, incident_.first)) {
            return {};
        }
        std::set<std::string> names;
        for (const std::size_t i : incident_.findings) {
            names.insert(lastName(assessment_.findings[i].partition()));
        }
        const AffectedRecords listed = assessment_.verdict.affected().ofPartitions(names);
        const FigureSum lacked = sumOfFigure(listed, LossFigure::Lacked);
        return lacked.partitions.size() > 1 ? lackedTotalSentence(lacked) : Text();
    }

    const Assessment& assessment_;
    const CaseIncident& incident_;
    const Finding& cause_;
    const ProblemHarm harm_;
    const AffectedRecords& own_; // what this incident costs
    const FigureSum discarded_;
    const FigureSum missing_;
    FigureSum lost_; // `missing_`, and what is only suspected
};

FindingAt findingsOfAssessment(const Assessment& assessment)
{
    return [&assessment](std::size_t i) -> const Finding& { return assessment.findings[i]; };
}

CaseIncident incidentOfRepeats(const Repeats& repeats, const Assessment& assessment)
{
    const Incident& first = *repeats.front();
    CaseIncident incident{.title = incidentTitle(findingsOfAssessment(assessment), repeats),
                          .inferred = assessment.findings[first.cause].inferred,
                          .first = first,
                          .index = assessment.incidents.size()};
    for (const Incident* const each : repeats) {
        if (each != &first) {
            incident.repeats.push_back(each->cause);
        }
        incident.findings.push_back(each->cause);
        std::ranges::copy(each->related, std::back_inserter(incident.findings));
    }
    return incident;
}

void wordProblem(CaseIncident& incident, const Assessment& assessment, const AffectedRecords& own)
{
    const Finding& cause = assessment.findings[incident.first.cause];
    ProblemWords words = FigureWords(assessment, incident, own).around(incident.title);
    incident.title = asQuestionIfAssumed(words.title, cause);
    incident.why = incidentReasons(findingsOfAssessment(assessment), incident.first, words.title);

    // The proof is about the cause's partition only, which a title about several does not single out.
    const TextArg partition = arg::path(lastName(cause.partition()));
    const bool isNamed = incident.why.empty() || partition.text.empty() ||
                         hasWholeName(english(incident.why.front()), partition.text) || own.partitions.size() < 2 ||
                         incident.repeats.empty();
    if (!isNamed) {
        incident.why.front() = sentence(TR("%1: %2"), {partition, incident.why.front()});
    }

    words.figures.push_back(incident.index == 0 ? misindexedTotalSentence(assessment, incident.first) : Text());
    if (const AssumptionRow* const assumed = questionAbout(cause.assumes)) {
        words.figures.push_back(sentence(assumed->settledBy));
    }
    std::erase(words.figures, Text());
    incident.why.insert(incident.why.begin() + (incident.why.empty() ? 0 : 1), words.figures.begin(),
                        words.figures.end());
}

/// Each is told once, right after the proof. A power failure can hit thousands of partitions.
void tellDestroyedEnds(CaseIncident& incident, const Assessment& assessment, std::set<const AffectedPartition*>& told)
{
    constexpr std::size_t kMostOfIncident = 3;
    std::vector<Text> sentences;
    for (const std::size_t i : incident.findings) {
        const Finding& finding = assessment.findings[i];
        const AffectedPartition* const own = assessment.verdict.affected().find(lastName(finding.dir));
        if (own != nullptr && own->openEnd && canShowDestroyedEnd(finding) && told.insert(own).second) {
            sentences.push_back(destroyedEndSentence(*own));
        }
    }
    std::erase(sentences, Text());
    if (sentences.size() > kMostOfIncident) {
        sentences.resize(kMostOfIncident - 1);
        sentences.push_back(sentence(TR("More replicas are affected in the same way.")));
    }

    const auto afterProof = incident.why.begin() + (incident.why.empty() ? 0 : 1);
    incident.why.insert(afterProof, sentences.begin(), sentences.end());
}

/// The titles are about Kafka's own consumer. The difference to other clients is told once.
void warnOfUncheckedCrcs(Assessment& assessment)
{
    const auto first = std::ranges::find_if(assessment.incidents, [&assessment](const CaseIncident& each) {
        const Finding& cause = assessment.findings[each.first.cause];
        const bool isServed = !stopsStartup(cause.effect);
        const bool isOfUsers = !lastName(cause.dir).starts_with("__");
        return cause.consumers != nullptr && cause.consumers->stopsAtCrc && isServed && isOfUsers;
    });
    if (first != assessment.incidents.end()) {
        first->why.push_back(uncheckedCrcSentence());
    }
}

/// The first read error stands for those of all disks.
void countUnreadableRecords(Assessment& assessment)
{
    const auto first = std::ranges::find_if(assessment.incidents, [&assessment](const CaseIncident& each) {
        return assessment.findings[each.first.cause].has(Trait::ReadError);
    });
    if (first != assessment.incidents.end()) {
        first->title = followedBy(first->title, unreadableRecordsSentence(assessment.verdict.affected()));
    }
}

} // namespace

Text asQuestionIfAssumed(const Text& title, const Finding& cause)
{
    const AssumptionRow* const assumed = questionAbout(cause.assumes);
    const std::optional<Text> question = assumed != nullptr ? boundText({assumed->question}, cause) : std::nullopt;
    return question ? sentence(TR("%1 If so, %2"), {*question, arg::afterComma(title)}) : title;
}

void describeIncidents(Assessment& assessment)
{
    for (const Repeats& repeats : repeatsOf(assessment.verdict.incidents, assessment.findings)) {
        assessment.incidents.push_back(incidentOfRepeats(repeats, assessment));
    }

    const std::vector<AffectedRecords> losses = lossOfEachIncident(assessment);
    for (CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            wordProblem(incident, assessment, losses[incident.index]);
        } else if (const Text total = totalOfNote(incident, assessment); !total.empty()) {
            incident.why = {total, assessment.findings[incident.first.cause].sentence};
        } else {
            incident.why = incidentReasons(findingsOfAssessment(assessment), incident.first, incident.title);
        }
    }

    countUnreadableRecords(assessment);
    warnOfUncheckedCrcs(assessment);
    std::set<const AffectedPartition*> told;
    for (CaseIncident& incident : assessment.incidents) {
        tellDestroyedEnds(incident, assessment, told);
    }
}

CaseIncident incidentAmong(const Assessment& assessment, const CaseIncident& incident,
                           const std::function<bool(std::size_t)>& isKept)
{
    // The question about a copy is one for all places.
    if (incident.repeats.empty() || !incident.isProblem() || incident.asksForSource()) {
        return incident;
    }
    std::set<std::size_t> causes(incident.repeats.begin(), incident.repeats.end());
    causes.insert(incident.first.cause);
    Repeats kept;
    std::set<std::string> partitions;
    for (const Incident& each : assessment.verdict.incidents) {
        if (causes.contains(each.cause) && (isKept(each.cause) || std::ranges::any_of(each.related, isKept))) {
            kept.push_back(&each);
            partitions.insert(lastName(assessment.findings[each.cause].partition()));
        }
    }
    if (kept.empty() || kept.size() == causes.size()) {
        return incident;
    }

    CaseIncident narrowed = incidentOfRepeats(kept, assessment);
    narrowed.index = incident.index;
    narrowed.steps = incident.steps;
    wordProblem(narrowed, assessment, lossOfEachIncident(assessment)[incident.index].ofPartitions(partitions));
    std::set<const AffectedPartition*> told;
    tellDestroyedEnds(narrowed, assessment, told);
    return narrowed;
}

Text rescueSentence(const RecordCount& deleted)
{
    constexpr Sentence kExact{TR_N("Do not stop the broker: %n deleted records can probably be rescued."),
                              "Do not stop the broker: %n deleted record can probably be rescued."};
    constexpr Sentence kAtMost{TR_N("Do not stop the broker: up to %n deleted records can probably be rescued."),
                               "Do not stop the broker: up to %n deleted record can probably be rescued."};
    return {deleted.isUpperBound() ? kAtMost : kExact, {}, deleted.count()};
}

} // namespace core
