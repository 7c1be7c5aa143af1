// Each part of the words tries the specific cases first, and falls back on the finding's own text.
//
// A finding is one result of the check. Its `evidence` is its values by name, its traits (has()) say what kind it is,
// and `broker` is the sentence on what the broker does about it. The account says what became of each offset of the
// replica, in ranges such as readable, corrupt or missing.

#include "ui/document/problem_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <string_view>

#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/diagnosis/answer/cause_title.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/batch_layout.h"
#include "core/format/index_layout.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/document/health_words.h"
#include "ui/document/start_words.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

class ProblemText {
    Q_DECLARE_TR_FUNCTIONS(ui::ProblemWords)
};

/// Why the right length is certain. Empty for any other mark.
QString lengthStory(const core::MarkedPlace& place)
{
    const core::Mark& mark = place.mark;
    const auto count = std::ranges::find(place.cells, &core::specOf(core::kBatchV2, "recordsCount"),
                                         [](const core::PlaceCell& cell) { return cell.field.spec; });
    const auto* const records = count == place.cells.end() ? nullptr : std::get_if<std::int64_t>(&count->field.value);
    if (mark.field != &core::specOf(core::kBatchV2, "batchLength") || !mark.right || !mark.stored || !records) {
        return {};
    }

    const std::int64_t surplus = *mark.stored - *mark.right;
    QString wrong = surplus > 0 ? ProblemText::tr("The stored batch length is %1 bytes too large.")
                                : ProblemText::tr("The stored batch length is %1 bytes too small.");
    wrong = *mark.stored < 0 ? ProblemText::tr("The length is negative.") : wrong.arg(formatCount(std::abs(surplus)));
    return paragraphOf({wrong, ProblemText::tr("With a length of %1, the CRC matches, so all %Ln record(s) are intact.",
                                               nullptr, pluralCount(static_cast<std::uint64_t>(*records)))
                                   .arg(formatCount(*mark.right))});
}

/// The window searches more files for the original of a copy than the check does.
bool hasCopyBeyondCheck(const ProblemFacts& facts)
{
    return facts.copy != nullptr && !facts.finding.evidence.find("original");
}

/// The figures of a proven value are in the picture, so the sentence leaves them out.
QString whatIsWrong(const ProblemFacts& facts)
{
    const core::Finding& finding = facts.finding;
    const core::Mark& mark = facts.marked.mark;
    const bool isWrongPosition = mark.field == &core::specOf(core::kOffsetIndexEntry, "position") && mark.right;
    if (isWrongPosition && facts.place < finding.places.size() && finding.places[facts.place].offset) {
        return ProblemText::tr("The entry for offset %1 points to the wrong position in the log.")
            .arg(formatOffset(finding.places[facts.place].offset->value));
    }
    if (hasCopyBeyondCheck(facts)) {
        return ProblemText::tr("%1 bytes at position %2 are a copy of %3.")
            .arg(formatCount(facts.copy->bytes.size()), formatCount(facts.copy->bytes.from),
                 localized(facts.copy->source.phrase()));
    }
    const QString story = lengthStory(facts.marked);
    return story.isEmpty() ? localized(finding.sentence) : story;
}

/// The skip that a wrong offset index causes, if it does nothing else to consumers. Otherwise null.
const core::FetchEffect* onlySkipOf(const core::Finding& finding)
{
    if (!core::misleadsFetches(finding) || finding.count > 1 || finding.consumers->ranges.size() != 1) {
        return nullptr;
    }
    return finding.consumers->first(core::FetchEffect::Kind::Skips);
}

void wordSkip(ProblemWords& words, const ProblemFacts& facts, const core::FetchEffect& skip)
{
    const QString fetch = skip.resumesAt == facts.nextSegment
                              ? ProblemText::tr("The broker finds no batch there, and answers from the next segment.")
                              : localized(core::effectSentence(skip));
    words.explanation = paragraphOf({words.explanation, fetch});

    const core::AccountRange* const range = facts.account != nullptr ? facts.account->at(skip.from) : nullptr;
    const bool areIntact = facts.checked != nullptr && range != nullptr &&
                           range->state == core::OffsetState::Readable && range->offsets.to >= skip.resumesAt;

    std::vector<core::Text> names;
    for (const std::string& group : facts.finding.consumers->groups) {
        names.push_back(core::sentence("%1", {core::arg::name(group)}));
    }
    QString groups;
    if (!names.empty()) {
        groups = names.size() == 1
                     ? ProblemText::tr("Group %1 is past these offsets, and may have to read them again.")
                     : ProblemText::tr("Groups %1 are past these offsets, and may have to read them again.");
        groups = groups.arg(localized(core::listPhrase(names)));
    }
    words.affected = paragraphOf({areIntact ? ProblemText::tr("The records are intact.") : QString(), groups});
}

/// Where the records of corrupt bytes can come from. Absent records have a pane for that.
QString wayToRecords(const ProblemFacts& facts)
{
    const core::AccountRange* const range = facts.range();
    const bool areCorrupt = range != nullptr && range->isUnexplained() && !facts.isAboutAbsence();
    if (!areCorrupt || !core::isProblem(facts.finding) || facts.finding.has(core::Trait::ReadError)) {
        return {};
    }

    if (range->correctable) {
        return facts.marked.mark.flippedBit
                   ? ProblemText::tr("Restoring this bit makes the CRC match, and nothing is lost.")
                   : ProblemText::tr("The records can be restored without a replica.");
    }
    if (facts.fix.repair.automatic) {
        return {};
    }
    // Tiered storage rarely has the whole end of a log.
    if (range->uploaded) {
        return ProblemText::tr("Tiered storage has offsets %1.")
            .arg(rangeText(range->offsets.from.value, range->offsets.to.value));
    }
    if (range->hasCopy()) {
        return ProblemText::tr("The records can be copied from another replica.");
    }
    return facts.isOnlyReplica ? ProblemText::tr("There is no other replica, so only a backup can have these records.")
                               : ProblemText::tr("The records must be restored from another replica.");
}

/// The consequence of a problem that the bar does not name, because it is not the first.
QString harmOfLaterProblem(const ProblemFacts& facts)
{
    const core::CaseIncident* const incident = facts.incident();
    if (incident == nullptr || incident->index == 0 || !incident->isProblem()) {
        return {};
    }
    const QString harm = localized(incident->title);
    const bool onlyNamesCause = harm.contains(titleOf(facts.cause), Qt::CaseInsensitive);
    return onlyNamesCause ? QString() : harm;
}

QString effectsOrBroker(const ProblemFacts& facts)
{
    const core::Finding& finding = facts.finding;
    QString effects = finding.has(core::Trait::CorruptLog)
                          ? paragraphOf(localizedAll(core::effectSentences(facts.effectsHere())))
                          : localized(core::consumersText(finding));
    if (!effects.isEmpty()) {
        return effects;
    }
    const QString broker = localized(finding.broker);
    return localized(finding.sentence).contains(broker) ? QString() : broker;
}

std::vector<ManualStep> manualSteps(const ProblemFacts& facts)
{
    const core::Finding& finding = facts.finding;
    if (facts.checked == nullptr || finding.harmless) {
        return {};
    }
    if (core::awaitsAnswer(*facts.checked, finding)) {
        return {{ProblemText::tr("Answer the question above first.")}};
    }

    std::vector<ManualStep> steps;
    bool isRepaired = false;
    if (const core::CaseIncident* const incident = core::isProblem(finding) ? facts.incident() : nullptr) {
        const std::vector<core::Step> offered = core::stepsToOffer(*facts.checked, *incident);
        isRepaired = facts.obstacle.isEmpty() &&
                     std::ranges::any_of(offered, [](const core::Step& step) { return step.repair != nullptr; });
        for (const core::Step& step : offered) {
            // The plan offers the export of what it would lose.
            const bool isInPlan = isRepaired && step.kind == core::StepSpec::Export;
            if (needsPerson(step) && !isInPlan) {
                steps.push_back({localized(core::sentenceOf(step)), step.command});
            }
        }
    }
    if (!steps.empty() || isRepaired || facts.isAboutAbsence()) {
        return steps;
    }

    // Without steps of its own, it gets the general fix of its kind.
    const core::Repair ofIncident = facts.fixes.fixOf(facts.fix);
    const core::Repair fix = ofIncident.how.empty() ? facts.fixes.fixOf(finding) : ofIncident;
    const QString cost = fix.loses.empty() ? QString() : localized(core::lossSentence(fix.loses));
    const QString advice = paragraphOf({localized(fix.how), cost, core::canPlan(finding) ? facts.obstacle : QString()});
    if (!advice.isEmpty()) {
        steps.push_back({advice, commandOf(finding).toStdString()});
    }
    return steps;
}

} // namespace

const core::AccountRange* ProblemFacts::range() const
{
    return core::harmedRange(finding, place, account);
}

bool ProblemFacts::isAboutAbsence() const
{
    return range() != nullptr && !core::harmOfBytes(range()->state) &&
           !finding.has(core::Trait::CorruptLog | core::Trait::CorruptHeader);
}

const core::CaseIncident* ProblemFacts::incident() const
{
    if (checked == nullptr) {
        return nullptr;
    }
    const auto isIt = [this](std::size_t i) {
        return checked->findings[i].id == finding.id && checked->findings[i].file == finding.file;
    };
    const auto found = std::ranges::find_if(
        checked->incidents, [&](const core::CaseIncident& each) { return std::ranges::any_of(each.findings, isIt); });
    return found == checked->incidents.end() ? nullptr : &*found;
}

core::ConsumerEffects ProblemFacts::effectsHere() const
{
    if (finding.consumers == nullptr || finding.assumes.crash) { // the broker may not have these bytes
        return {};
    }
    core::ConsumerEffects here = *finding.consumers;
    if (const core::AccountRange* const own = range()) {
        std::erase_if(here.ranges, [own](const core::FetchEffect& each) {
            return each.to <= own->offsets.from || each.from >= own->offsets.to;
        });
    }
    return here;
}

bool needsPerson(const core::Step& step)
{
    return step.repair == nullptr && !step.takesCopy && !step.isShared();
}

ProblemWords problemWords(const ProblemFacts& facts)
{
    const core::Finding& finding = facts.finding;
    const bool hasPlace = facts.place < finding.places.size();
    const core::Mark unread = hasPlace ? core::markOf(finding, facts.place) : core::Mark();
    const core::Mark& mark = facts.marked.cells.empty() ? unread : facts.marked.mark;
    const QString title =
        localized(hasCopyBeyondCheck(facts) ? core::misplacedDataTitle(facts.copy->bytes.size(), finding)
                                            : core::titleOfPlace(finding, mark, facts.range()));
    ProblemWords words{
        .title = ProblemText::tr("%1.").arg(title), .explanation = whatIsWrong(facts), .toDo = manualSteps(facts)};

    if (const core::FetchEffect* const skip = onlySkipOf(finding)) {
        wordSkip(words, facts, *skip);
    } else {
        words.affected = paragraphOf({effectsOrBroker(facts), wayToRecords(facts)});
    }
    words.affected = paragraphOf({harmOfLaterProblem(facts), words.affected});
    if (finding.consumers != nullptr) {
        for (const std::string& group : finding.consumers->groups) {
            words.groups << QString::fromStdString(group);
        }
    }

    if (&facts.cause != &finding) {
        words.likelyCause = ProblemText::tr("This follows from: %1").arg(localized(facts.cause.sentence));
    } else if (!mark.isOneBit() && !finding.cause.empty()) {
        words.likelyCause = ProblemText::tr("Likely cause: %1").arg(localized(finding.cause));
    }
    return words;
}

FactList::Facts furtherFacts(const ProblemFacts& facts, const ProblemWords& said)
{
    const core::Finding& finding = facts.finding;
    QString all = said.explanation + said.affected + said.likelyCause;
    for (const ManualStep& step : said.toDo) {
        all += step.text + QString::fromStdString(step.command);
    }
    const core::Repair fix = facts.fixes.fixOf(finding);
    FactList::Facts further{{ProblemText::tr("Finding"), localized(finding.sentence)},
                            {ProblemText::tr("Likely cause"), localized(finding.cause)},
                            {ProblemText::tr("Broker"), localized(finding.broker)},
                            {ProblemText::tr("Consumers"), localized(core::consumersText(finding))},
                            {ProblemText::tr("Fix"), localized(fix.how)},
                            {ProblemText::tr("Command"), commandOf(finding)},
                            {ProblemText::tr("Cost"), localized(fix.loses)}};
    std::erase_if(further, [&all](const auto& fact) { return all.contains(fact.second); });

    const QString count = formatCount(finding.count);
    if (!finding.places.empty() && finding.count > finding.places.size()) {
        further.emplace_back(
            ProblemText::tr("Occurrences"),
            ProblemText::tr("%1 in total, of which %2 can be viewed").arg(count, formatCount(finding.places.size())));
    }
    further.emplace_back(ProblemText::tr("Location"), fullPlace(finding, facts.place));
    further.emplace_back(ProblemText::tr("Finding id"), QString::fromStdString(finding.id));

    if (facts.place > 0) { // a finding keeps the evidence of its first place only
        further.emplace_back(ProblemText::tr("Details"), ProblemText::tr("Only occurrence 1 has further facts."));
        return further;
    }
    for (const core::Evidence& evidence : core::labelledEvidence(finding)) {
        if (std::string_view(evidence.key) != "command") {
            further.emplace_back(localized(evidence.label), localized(evidence.value));
        }
    }
    return further;
}

} // namespace ui
