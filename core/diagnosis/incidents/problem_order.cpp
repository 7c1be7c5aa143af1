#include "core/diagnosis/incidents/problem_order.h"

#include <algorithm>

#include "core/base/stable_order.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/incidents/harm_of_finding.h"

namespace core {

namespace {

/// The members are compared one after the other, and the lesser rank comes first.
struct ProblemRank {
    Incident::Kind kind = Incident::Kind::Problem;
    /// False for the question which log dirs belong together. The other problems were found by assuming that they do.
    bool followsQuestionOfLogDirs = false;
    ProblemHarm harm = ProblemHarm::Other;
    bool isStoredEffect = false; // a merge lacks the facts that join it to its cause
    bool isQuestion = false;

    // Within one harm.
    bool sparesTopics = false;
    bool canWait = false; // false if the others must wait for it, as for an interrupted repair or a full disk
    bool endsByItself = false;
    std::int64_t minusRecords = 0; // negated, so that the larger count comes first
    Severity severity = Severity::Info;
    bool isInferred = false;
    bool isUnlikelyComplaint = false; // the call is most likely about corruption, or about a note's symptom
    bool isOfRootFile = false;        // that usually follows from a partition

    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const ProblemRank&, const ProblemRank&) = default;
};

ProblemRank problemRankOf(const Incident& incident, std::span<const Finding> findings)
{
    const Finding& cause = findings[incident.cause];
    const bool isOfProblem = incident.kind == Incident::Kind::Problem;
    const bool isLikelyComplaint =
        isOfProblem ? cause.has(Trait::CorruptLog | Trait::CorruptHeader) : cause.has(Trait::Symptom);
    // A running broker can hold the last copy of deleted files, and that cannot wait for an answer.
    const bool asksAboutLogDirs = cause.assumes.oneBroker && !cause.isOfRunningBroker;
    return {.kind = incident.kind,
            .followsQuestionOfLogDirs = !asksAboutLogDirs,
            .harm = incident.harm.kind,
            .isStoredEffect = cause.isStoredEffect,
            .isQuestion = incident.isQuestion,
            .sparesTopics = incident.harm.kind != ProblemHarm::ImminentLoss || !endangersWholeTopics(cause),
            .canWait = !cause.has(Trait::ComesFirst) && !isFullDiskProblem(cause),
            .endsByItself = incident.severity == Severity::Degraded && needsNoAction(findings[incident.fix]),
            .minusRecords = -incident.harm.records,
            .severity = incident.severity,
            .isInferred = cause.inferred,
            .isUnlikelyComplaint = !isLikelyComplaint,
            .isOfRootFile = isOfProblem && cause.dir.empty()};
}

} // namespace

bool comesBefore(const Incident& one, const Incident& other, std::span<const Finding> findings)
{
    return problemRankOf(one, findings) < problemRankOf(other, findings);
}

void sortIncidents(std::vector<Incident>& incidents, std::span<const Finding> findings)
{
    std::vector<ProblemRank> ranks;
    ranks.reserve(incidents.size());
    for (const Incident& incident : incidents) {
        ranks.push_back(problemRankOf(incident, findings));
    }
    rearrange(incidents, stableOrder(ranks, std::less()));
}

void addHarmOfRepeat(Incident& first, const WeighedHarm& ofRepeat)
{
    first.harm.records += std::min(ofRepeat.records, INT64_MAX - first.harm.records);
}

ProblemLabel labelOfLostRecords()
{
    return labelOf({.severity = Severity::Loss, .harm = {ProblemHarm::Lost}});
}

ProblemLabel labelOf(const Incident& incident)
{
    const auto labelSaying = [&incident](const char* banner, const char* badge) {
        return ProblemLabel{sentence(banner), sentence(badge), incident.severity, incident.harm.kind,
                            incident.isQuestion};
    };
    if (incident.kind != Incident::Kind::Problem) {
        return labelSaying(TR("NOTE"), TR("Information"));
    }
    if (incident.isQuestion) {
        return labelSaying(TR("QUESTION"), TR("Question"));
    }

    switch (incident.harm.kind) {
    case ProblemHarm::ImminentLoss:
    case ProblemHarm::Lost:
        return labelSaying(TR("DATA LOSS"), TR("Data loss"));
    case ProblemHarm::Outage:
        return incident.severity == Severity::Fatal ? labelSaying(TR("FATAL"), TR("Broker will not start"))
                                                    : labelSaying(TR("OFFLINE"), TR("Offline"));
    case ProblemHarm::Blocked:
        return labelSaying(TR("BLOCKED"), TR("Blocked"));
    case ProblemHarm::WrongResults:
        return labelSaying(TR("WRONG RESULTS"), TR("Wrong results"));
    case ProblemHarm::RiskOfLoss:
        return labelSaying(TR("RISK OF LOSS"), TR("Risk of loss"));
    case ProblemHarm::Other:
        break;
    }
    return labelSaying(TR("DEGRADED"), TR("Degraded"));
}

} // namespace core
