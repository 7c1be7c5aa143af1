// One fault often shows on many hosts and in thousands of partitions, and the report must stay readable.
//
//   1. Incidents with the same severity, harm, finding ID, title and kind of fix become one MergedCause. The first one
//      gives the texts, and the others count as its repeats.
//   2. Callers attach advice to a cause, or name the hosts that must repair it.
//   3. finish() sorts the causes, and returns their work.
//
// Findings and steps are limited. Findings beyond the limit are still counted. Steps beyond it are replaced by one that
// says to merge again: once the first steps are done, the next merge has the others.

#include "core/cluster/merged_causes.h"

#include <algorithm>

#include "core/cluster/host_steps.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/headlines/problem_words.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/remedy/steps/procedure/cluster_words.h"

namespace core {

namespace {

constexpr std::size_t kMostKeptRepeats = 10'000; // findings of one cause
constexpr std::size_t kMostRepairedHosts = 20;
/// ssh and sh take their command as one argument, which Linux limits to 128 KiB.
constexpr std::size_t kMostRepairsOfHost = 1000;
constexpr std::size_t kMostProcedures = 500; // of all causes
/// The step that says to merge again is a procedure too, so it needs room above that limit.
constexpr std::size_t kMostProceduresWithReminders = 2 * kMostProcedures;

/// Stands for the steps that a limit has left out. If those are for a loss or worse,
/// the reminder is a hold, so that no broker starts before them. Otherwise it is an ordinary step.
Actions mergeAgainProcedure(Severity severity)
{
    const Action reminder{.what = act::kMergeForRemainingSteps,
                          .kind = isAtLeast(severity, Severity::Loss) ? StepSpec::Hold : StepSpec::Own};
    return {reminder, Action{.kind = StepSpec::Check}};
}

/// A problem that ends by itself has no step, so its reasons say that. Those from a host's result may do so already.
void sayWhyNoStep(CaseIncident& incident, const Finding& cause)
{
    const auto saysSo = [&cause](const Text& reason) { return english(reason) == english(cause.repair.how); };
    if (isProblem(cause) && needsNoAction(cause) && std::ranges::none_of(incident.why, saysSo)) {
        incident.why.push_back(cause.repair.how);
    }
}

/// Begins a cause with the texts of its first incident, whose first finding will have the index `causeIndex`.
MergedCause newCause(const HostIncident& incident, std::size_t causeIndex, bool fromComparison)
{
    const auto kind = incident.severity == Severity::Info ? Incident::Kind::Notice : Incident::Kind::Problem;
    // An incident of the report is titled by its consequence. HostIncident::title only names the kind of finding.
    return {.incident = {.title = incident.consequence,
                         .inferred = incident.cause().inferred,
                         .first = {.kind = kind,
                                   .severity = incident.severity,
                                   .cause = causeIndex,
                                   .fix = causeIndex,
                                   .harm = {incident.harm.kind},
                                   .isQuestion = incident.isQuestion},
                         .why = incident.why},
            .fromComparison = fromComparison};
}

} // namespace

MergedCause& MergedCauses::addCompared(const std::vector<Finding>& findings, const Incident& incident,
                                       std::size_t comparedCount)
{
    const Finding& cause = findings[incident.cause];
    const FindingAt findingAt = [&findings](std::size_t i) -> const Finding& { return findings[i]; };

    // It gets no consequence yet: describeRepeats() words that for all its partitions together.
    HostIncident compared{.findings = {cause},
                          .severity = incident.severity,
                          .harm = incident.harm,
                          .isQuestion = incident.isQuestion,
                          .title = checkRow(cause.id).info.title,
                          .path = cause.dir,
                          .why = incidentReasons(findingAt, incident, incidentTitle(findingAt, {&incident}))};
    // The hosts' own findings are not kept, but that title needs their effects.
    compared.findings.front().consumers = effectsOnReplica(findingAt, incident, cause);
    for (const std::size_t related : incident.related) {
        if (related < comparedCount && isProblem(findings[related])) {
            compared.findings.push_back(findings[related]);
        }
    }
    return add(std::move(compared), /*fromComparison=*/true);
}

MergedCause& MergedCauses::addAboutHost(Finding finding, const HostedLogDir& logDir)
{
    finding.input = static_cast<std::uint32_t>(logDir.host);
    const std::vector findings{std::move(finding)};
    MergedCause& cause = addCompared(findings, incidentsOf(findings).front(), findings.size());
    addProcedure(cause, adviceFor(findings.front(), logDir));
    return cause;
}

MergedCause& MergedCauses::add(HostIncident incident, bool fromComparison)
{
    std::vector<Finding>& kept = report_.assessment.findings;
    const TextArg message = factOf(incident.cause(), "message").value_or(TextArg());
    const auto [entry, isNewCause] = causes_.try_emplace({.severity = incident.severity,
                                                          .harm = incident.harm.kind,
                                                          .isQuestion = incident.isQuestion,
                                                          .id = incident.cause().id,
                                                          .title = incident.title,
                                                          .fixVariant = incident.cause().fixVariant,
                                                          .loggedMessage = message.text});
    auto& [key, cause] = *entry;
    if (isNewCause) {
        cause = newCause(incident, kept.size(), fromComparison);
    }
    addHarmOfRepeat(cause.incident.first, incident.harm);

    // An incident of the comparison has findings on several hosts, and each counts for its own. In a merged report,
    // Finding::input is the index of the host, and `report_.sources` has one entry for each finding in `kept`.
    for (std::size_t i = 0; i < incident.findings.size(); ++i) {
        const std::size_t host = incident.findings[i].input;

        // Beyond the limit a finding is only counted. The first of each host is always kept, so the host is listed.
        if (cause.incident.findings.size() >= kMostKeptRepeats && cause.lastFindingOnHost.contains(host)) {
            ++report_.sources[cause.lastFindingOnHost.at(host)].count;
            continue;
        }

        const std::size_t index = kept.size();
        const bool beginsRepeat = !isNewCause && i == 0;
        if (beginsRepeat) {
            cause.incident.repeats.push_back(index);
        }
        cause.incident.findings.push_back(index);
        cause.lastFindingOnHost[host] = index;
        report_.sources.push_back({.title = incident.title, .path = incident.path});
        kept.push_back(std::move(incident.findings[i]));
    }
    return cause;
}

bool MergedCauses::reserveAdvice(MergedCause& cause, std::size_t limit)
{
    if (cause.adviceIsCutOff) {
        return false;
    }
    if (cause.adviceCount < limit && procedureCount_ < kMostProcedures) {
        ++cause.adviceCount;
        return true;
    }

    cause.adviceIsCutOff = true;
    const Incident& first = cause.incident.first;
    // Beyond the second limit, a cause gets no step at all. The hundreds of reminders before it already say to merge
    // again.
    if (first.kind == Incident::Kind::Problem && procedureCount_ < kMostProceduresWithReminders) {
        addProcedure(cause, mergeAgainProcedure(first.severity));
    }
    return false;
}

void MergedCauses::addProcedure(MergedCause& cause, Actions steps)
{
    ++procedureCount_;
    cause.procedures.push_back(std::move(steps));
}

MergedWork MergedCauses::finish() &&
{
    Assessment& assessment = report_.assessment;
    MergedWork work;

    // The worst causes get their repairs before the limit is reached.
    for (MergedCause* const cause : inReportOrder()) {
        cause->incident.index = assessment.incidents.size();
        addRepairs(*cause, work);
        for (Actions& actions : cause->procedures) {
            work.advice.push_back({.incident = cause->incident.index, .actions = std::move(actions)});
        }

        describeRepeats(*cause);
        sayWhyNoStep(cause->incident, assessment.findings[cause->incident.first.cause]);
        assessment.incidents.push_back(std::move(cause->incident));
    }
    return work;
}

std::vector<MergedCause*> MergedCauses::inReportOrder()
{
    std::vector<MergedCause*> ordered;
    ordered.reserve(causes_.size());
    for (auto& [key, cause] : causes_) {
        ordered.push_back(&cause);
    }
    std::ranges::stable_sort(ordered, [this](const MergedCause* one, const MergedCause* other) {
        return comesBefore(one->incident.first, other->incident.first, report_.assessment.findings);
    });
    return ordered;
}

/// Each host is repaired once, for all its causes.
void MergedCauses::addRepairs(MergedCause& cause, MergedWork& work)
{
    bool isCutOff = false;
    for (const std::size_t host : cause.hostsToRepair) {
        if (!work.byHost.contains(host) && work.byHost.size() == kMostRepairedHosts) {
            isCutOff = true;
            continue;
        }
        MergedWork::HostRepairs& ofHost = work.byHost[host];
        RepairsOfHost& waiting = repairs_[host];
        while (!waiting.empty() && ofHost.repairs.size() < kMostRepairsOfHost) {
            ofHost.repairs.insert(waiting.extract(waiting.begin()));
        }
        isCutOff = isCutOff || !waiting.empty();

        ofHost.incidents.push_back(cause.incident.index);
        addProcedure(
            cause,
            {{.kind = StepSpec::Stop, .brokers = {host}}, {.kind = StepSpec::Repair}, {.kind = StepSpec::Check}});
    }
    if (isCutOff) {
        addProcedure(cause, mergeAgainProcedure(cause.incident.first.severity));
    }
}

void MergedCauses::describeRepeats(MergedCause& cause) const
{
    CaseIncident& incident = cause.incident;

    // Of a host's own incident there are only the finished sentences, so the hosts are named in one more.
    if (!cause.fromComparison) {
        std::vector<std::string> hostNames;
        for (const auto& [host, lastFinding] : cause.lastFindingOnHost) {
            hostNames.push_back(report_.hosts[host].name);
        }
        incident.why.push_back(sentence(TR("Found on %1."), {hostsPhrase(hostNames)}));
        return;
    }

    // The findings of the comparison have all their facts, so the title can cover all repeats, as in a check of files.
    // Repeats beyond kMostKeptRepeats are not among them, so the title can count too few.
    std::vector occurrences{incident.first};
    for (const std::size_t repeat : incident.repeats) {
        occurrences.push_back({.cause = repeat, .fix = repeat});
    }
    Repeats repeats;
    for (const Incident& occurrence : occurrences) {
        repeats.push_back(&occurrence);
    }
    const FindingAt findingAt = [this](std::size_t i) -> const Finding& { return report_.assessment.findings[i]; };
    const Finding& first = findingAt(incident.first.cause);
    incident.title = asQuestionIfAssumed(incidentTitle(findingAt, repeats), first);
    if (const AssumptionRow* const assumed = questionAbout(first.assumes)) {
        incident.why.insert(incident.why.begin() + (incident.why.empty() ? 0 : 1), sentence(assumed->settledBy));
    }
}

} // namespace core
