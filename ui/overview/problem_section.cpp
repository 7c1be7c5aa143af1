// The same incident can occur in several partitions. `first` is the occurrence that is shown, and `repeats` has the
// causes of the others. Like `first.cause`, `first.fix` and `findings`, these are indexes into the assessment's
// findings.

#include "ui/overview/problem_section.h"

#include <QCoreApplication>

#include <algorithm>
#include <unordered_set>

#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/diagnosis/answer/cause_title.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/offsets/listed_account.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/problem_words.h"
#include "ui/document/selection.h"
#include "ui/document/start_words.h"
#include "ui/overview/replica_states.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostListedFindings = 20;
constexpr std::size_t kMostNamedPartitions = 5;

class IncidentWords {
    Q_DECLARE_TR_FUNCTIONS(ui::Overview)
};

const core::ReplicaAccount* accountOfFinding(const core::Assessment& assessment, const core::Finding& finding)
{
    const auto found = std::ranges::find(assessment.accounts, finding.partition(), &core::ReplicaAccount::name);
    return found != assessment.accounts.end() ? &*found : nullptr;
}

std::optional<core::Offset> firstOffsetOfFinding(const core::Finding& finding)
{
    for (const char* const key : {"lastStableOffset", "offset"}) {
        if (const std::optional<core::TextArg> fact = finding.evidence.find(key)) {
            return core::Offset{fact->number};
        }
    }
    return finding.places.empty() ? std::nullopt : finding.places.front().offset;
}

/// Empty if the finding is about no offsets. `account` is as `listed` has it.
core::OffsetSpan listedSpanOfFinding(const core::Finding& finding, const core::Account& account,
                                     const core::AffectedPartition& listed)
{
    if (const core::OffsetSpan span = core::harmedSpan(finding, &account); !span.empty()) {
        return span;
    }

    const std::optional<core::Offset> first = firstOffsetOfFinding(finding);
    for (const core::AffectedEntry& entry : listed.entries) {
        for (const core::OffsetSpan& span : entry.offsets.spans()) {
            if (first ? span.contains(*first) : span.from == finding.segment) {
                return span;
            }
        }
    }
    // An offset from a corrupt file can have any value.
    const bool isInLog = first && account.at(*first) != nullptr;
    return isInLog ? core::OffsetSpan{*first, *first + 1} : core::OffsetSpan();
}

QString harmedOffsetsText(const HarmedOffsets& harmed)
{
    const core::OffsetSpan span = harmed.offsets;
    if (span.empty()) {
        return {};
    }
    return harmed.hasOpenEnd ? IncidentWords::tr("%1 – at least %2")
                                   .arg(formatOffset(span.from.value), formatOffset(span.to.value - 1))
                             : rangeText(span.from.value, span.to.value);
}

/// The names of the partitions with a repeat, except that of the first occurrence.
std::vector<std::string> otherPartitionsOf(const CaseAnswer& answer, const core::CaseIncident& incident)
{
    // The empty name is that of findings without a partition.
    std::unordered_set<std::string> seen{core::lastName(answer.causeOf(incident).partition()), {}};
    std::vector<std::string> others;
    for (const std::size_t repeat : incident.repeats) {
        if (std::string name = core::lastName(answer.finding(repeat).partition()); seen.insert(name).second) {
            others.push_back(std::move(name));
        }
    }
    return others;
}

QString otherPartitionsSentence(const std::vector<std::string>& others)
{
    if (others.empty()) {
        return {};
    }
    std::vector<core::Text> names(others.size()); // those after the first are only counted
    for (std::size_t i = 0; i < others.size() && i <= kMostNamedPartitions; ++i) {
        names[i] = core::sentence("%1", {core::arg::path(others[i])});
    }
    const core::Text list = core::listPhrase(names, kMostNamedPartitions);
    return localized(core::sentence(TR("Also in %1."), {list}));
}

/// The replica of the finding, or else its absent partition, or else its broker.
QString placeTitleOf(const CaseAnswer& answer, const core::Finding& finding)
{
    if (const CaseReplica* const replica = answer.map->replicaOf(finding)) {
        return answer.map->nameOf(replica->dir);
    }
    if (!finding.partition().empty()) {
        return escapedName(core::lastName(finding.partition()));
    }
    if (finding.has(core::Trait::Logged)) {
        return IncidentWords::tr("Server log");
    }
    for (std::size_t broker = 0; broker < answer.map->brokers.size(); ++broker) {
        if (std::ranges::count(answer.map->brokers[broker].logDirs, finding.logDir) > 0) {
            return answer.map->brokerName(broker);
        }
    }
    return IncidentWords::tr("Details");
}

/// No offer if the finding is about no file that can be shown.
SectionOffer offerToOpen(const CaseAnswer& answer, const core::Finding& finding)
{
    const ViewContext& context = answer.context;
    Selection place = selectionOf(finding, 0, answer.assessment->findings);
    if (finding.dir.empty() && core::isRootFile(core::parseFileName(core::lastName(finding.file)).kind)) {
        return {"incident.place", IncidentWords::tr("Show the bytes"), [context, place] {
                    context.selection.select(place, &context.pages);
                    context.pages.show(QStringLiteral("bytes"));
                }};
    }

    // A foreign directory has no segments, and cannot be opened.
    const CaseReplica* const replica = answer.map->replicaOf(finding);
    if (replica == nullptr || replica->foreign) {
        return {};
    }
    place.dir = decodedName(replica->name);
    return {"incident.place", IncidentWords::tr("Open the partition"),
            [context, dir = decodedName(replica->dir), at = finding.dir.empty() ? Selection{} : place] {
                context.selection.visit(dir, at, QStringLiteral("health"));
            }};
}

/// No offer unless the replicas were compared.
SectionOffer offerToCompare(const CaseAnswer& answer, const core::CaseIncident& incident)
{
    const core::SurveyedPartition* const survey = comparedReplicasOf(answer, incident);
    if (survey == nullptr) {
        return {};
    }

    // If the replica of the cause has no directory, any other replica of the partition will do.
    const CaseReplica* const own = answer.map->replicaOf(answer.causeOf(incident));
    const auto any = std::ranges::find(answer.map->replicas, survey->partition.name, &CaseReplica::name);
    if (any == answer.map->replicas.end()) {
        return {};
    }
    return {"incident.replicas", IncidentWords::tr("Show the Replicas"),
            [context = answer.context, dir = decodedName((own != nullptr ? *own : *any).dir)] {
                context.selection.visit(dir, {}, QStringLiteral("replicas"));
            }};
}

/// The bar has the question itself, and the buttons that answer it.
void explainQuestion(Section& section, const core::SourceQuestion& question)
{
    const auto outcome = [](const core::Text& reply, const core::Text& consequence) {
        return SectionLine{.text = paragraphOf({localized(core::sentence(TR("%1."), {reply})), localized(consequence)}),
                           .stressed = {localized(reply)}};
    };
    const auto copy = [message = localized(question.asMessage())] { copyText(message); };
    section.lines.push_back({.text = localized(question.reason),
                             .button = {"question.copy", IncidentWords::tr("Copy the question"), copy, "copy"}});
    section.lines.push_back(outcome(question.yes, question.ifYes));
    section.lines.push_back(outcome(question.no, question.ifNo));
}

void explainIncident(Section& section, const CaseAnswer& answer, const core::CaseIncident& incident)
{
    const core::Text likelyCause = core::sentence(TR("Likely cause: %1"), {answer.causeOf(incident).cause});
    std::vector<core::Text> proof = incident.why;
    const bool namesCause = std::erase(proof, likelyCause) > 0;

    section.add(paragraphOf(localizedAll(proof) << otherPartitionsSentence(otherPartitionsOf(answer, incident))));
    if (namesCause) {
        section.add(localized(likelyCause), SectionLine::Style::Quiet);
    }
    const bool causeSaysHowSure = namesCause && answer.causeOf(incident).has(core::Trait::OffsetGap);
    if (incident.inferred && !incident.first.isQuestion && !causeSaysHowSure) {
        section.add(IncidentWords::tr("This is inferred: the files do not prove it."), SectionLine::Style::Quiet);
    }
}

void listFindings(Section& section, const CaseAnswer& answer, const core::CaseIncident& incident)
{
    const std::size_t count = std::min(incident.findings.size(), kMostListedFindings);
    for (const std::size_t index : std::span(incident.findings).first(count)) {
        const core::Finding& finding = answer.finding(index);
        QString place = escapedName(finding.file.empty() ? finding.dir : core::joinPath(finding.dir, finding.file));
        if (!finding.places.empty()) {
            place = IncidentWords::tr("%1, position %2").arg(place, formatCount(finding.places.front().filePos));
        }
        section.lines.push_back({.text = localized(finding.sentence),
                                 .remark = QString::fromStdString(finding.id) + QStringLiteral("  ") + place,
                                 .look = lookOf(finding.severity),
                                 .button = offerToOpen(answer, finding)});
    }
}

} // namespace

HarmedOffsets harmedOffsetsOf(const CaseAnswer& answer, const core::CaseIncident& incident)
{
    const core::Finding& cause = answer.causeOf(incident);
    const core::ReplicaAccount* const replica = accountOfFinding(*answer.assessment, cause);
    if (replica == nullptr || !incident.isProblem()) {
        return {};
    }

    const core::AffectedPartition listed =
        answer.assessment->verdict.affected().ofReplica(core::lastName(replica->name), replica->logDir);
    const core::Account account = core::accountAsListed(replica->account, listed, replica->logDir);
    for (const core::Finding* const finding : {&cause, &answer.finding(incident.first.fix)}) {
        const core::OffsetSpan span = listedSpanOfFinding(*finding, account, listed);
        if (!span.empty() && finding->partition() == replica->name) {
            const bool reachesOpenEnd = listed.openEnd && span.to == account.end() && span.to > *listed.openEnd;
            return {.replica = replica, .offsets = span, .hasOpenEnd = reachesOpenEnd};
        }
    }
    return {};
}

ProblemList::Row rowOfIncident(const CaseAnswer& answer, const core::CaseIncident& incident)
{
    if (!incident.isProblem()) {
        return {.title = localized(incident.title)};
    }

    const core::Finding& cause = answer.causeOf(incident);
    QString partition = escapedName(core::lastName(cause.partition()));
    if (const std::size_t others = otherPartitionsOf(answer, incident).size(); others > 0 && !partition.isEmpty()) {
        partition += QStringLiteral(" +") + formatCount(others);
    }

    const HarmedOffsets harmed = harmedOffsetsOf(answer, incident);
    const core::ProblemLabel label = core::labelOf(incident.first);
    return {.look = signOf(label).look,
            .mark = signOf(label).mark,
            .label = localized(label.banner),
            .partition = partition,
            .title =
                localized(core::titleOfCause(cause, harmed.replica != nullptr ? &harmed.replica->account : nullptr)),
            .offsets = harmedOffsetsText(harmed)};
}

Section incidentSection(const CaseAnswer& answer, const core::CaseIncident& incident, IncidentParts parts)
{
    const core::Finding& cause = answer.causeOf(incident);
    const QString place = placeTitleOf(answer, cause);
    const QString file = escapedName(core::lastName(cause.file));
    Section section{.name = "overview.problem",
                    .title = place,
                    .remark = cause.has(core::Trait::Logged) || file == place ? QString() : file,
                    .link = offerToOpen(answer, cause),
                    .helpTopic = QString::fromStdString(cause.id)};
    if (SectionOffer compare = offerToCompare(answer, incident); !compare.text.isEmpty()) {
        section.rareOffers.push_back(std::move(compare));
    }

    const std::shared_ptr<const core::SourceQuestion>& question = answer.assessment->question;
    if (question != nullptr && question->incident == incident.index) {
        section.name = "overview.question";
        explainQuestion(section, *question);
    } else {
        // The proof of a note can begin with the words of its title.
        const QString title = localized(incident.title);
        if (parts.hasTitle && !localizedAll(incident.why).value(0).startsWith(title)) {
            section.add(title, SectionLine::Style::Strong);
        }
        explainIncident(section, answer, incident);
    }

    if (parts.listsFindings) {
        listFindings(section, answer, incident);
    }
    return section;
}

const core::SurveyedPartition* comparedReplicasOf(const CaseAnswer& answer, const core::CaseIncident& incident)
{
    const core::Finding& cause = answer.causeOf(incident);
    const std::vector<core::SurveyedPartition>& all = answer.assessment->replicas;
    const auto found = std::ranges::find(all, core::lastName(cause.partition()),
                                         [](const core::SurveyedPartition& each) { return each.partition.name; });
    return found != all.end() && core::isProblem(cause) ? &*found : nullptr;
}

} // namespace ui
