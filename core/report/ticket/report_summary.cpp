// Page 1 of the report on a case.

#include <algorithm>

#include "core/health/first_minutes.h"
#include "core/health/incident_text.h"
#include "core/io/path.h"
#include "core/report/ticket/report_damage.h"
#include "core/report/ticket/report_page.h"
#include "core/report/ticket/report_story.h"
#include "core/report/ticket/report_words.h"

namespace core {

namespace {

std::string verdictStyle(const Problem& problem)
{
    if (problem.severity || problem.rating == Rating::Healthy) {
        return problem.severity ? std::string(severityName(*problem.severity)) : "none";
    }
    return problem.rating == Rating::Unknown ? "info" : problem.rating == Rating::Loss ? "loss" : "fatal";
}

void addCoverage(FrontPage& page, const Report& report)
{
    const Coverage& coverage = report.assessment->coverage;
    const TextArgs amounts = {arg::fileSize(report.scanned.bytes), cell::count(report.scanned.batches)};
    const bool decoded = coverage.depth == Depth::Decode && coverage.undecodedPartitions == 0;
    if (report.scanned.batches > 0) {
        page.checked.push_back(sentence(!report.verdict.complete
                                            ? CORE_TEXT("core", "Part of the logs: %1 (batches: %2)")
                                        : decoded ? CORE_TEXT("core", "Every record of the logs (%1)")
                                                  : CORE_TEXT("core", "The checksum of every batch (%1)"),
                                        amounts));
    }
    if (!report.partitions.empty()) {
        page.checked.push_back(sentence(coverage.depth == Depth::Glance
                                            ? CORE_TEXT("core", "File names, sizes and small files")
                                            : CORE_TEXT("core", "Indexes, leader epochs and producer state")));
    }
    const auto any = [&](const auto& holds) { return std::ranges::any_of(report.logDirs, holds); };
    if (any([](const ReportLogDir& each) { return each.broker.cluster != nullptr; })) {
        page.checked.push_back(sentence(CORE_TEXT("core", "The cluster metadata")));
    }
    if (report.assessment->outlook.known) {
        page.checked.push_back(sentence(CORE_TEXT("core", "The next startup, by simulating it")));
    }
    page.notChecked = report.verdict.notChecked;
    (report.hasLogs ? page.checked : page.notChecked)
        .push_back(sentence(CORE_TEXT("core", "The broker's application log (server.log)")));
    if (!report.partitions.empty() && (report.brokers == 1 || coverage.depth != Depth::Glance)) {
        (report.brokers > 1 ? page.checked : page.notChecked)
            .push_back(sentence(report.brokers > 1
                                    ? CORE_TEXT("core", "Whether the replicas of the given brokers agree")
                                    : CORE_TEXT("core", "Replicas on other brokers")));
    }
    page.notChecked.push_back(sentence(CORE_TEXT("core", "The disks, the network and the clients")));
    page.notChecked.push_back(sentence(CORE_TEXT("core", "Changes since these files were copied or read")));
}

void addIncident(FrontPage& page, const Report& report, const ReportIncident& incident)
{
    const CaseIncident& told = incident.told;
    page.incidents.push_back({incident.severity, told.title, told.why, told.inferred});
    if (page.incidents.size() > FrontPage::kMaxIncidents) {
        return;
    }
    for (const FrontPage::Risk& risk : risksOf(report, told)) {
        const auto same = [&](const FrontPage::Risk& each) {
            return each.harm == risk.harm && each.records == risk.records;
        };
        if (page.risks.size() < FrontPage::kMaxRisks && std::ranges::none_of(page.risks, same)) {
            page.risks.push_back(risk);
        }
    }
}

/// What the headline leaves open. That a broker starts is no comfort if it then loses records.
void addOutlook(FrontPage& page, const NextStartup& startup, const Assessment& assessment)
{
    const StartOutlook& outlook = assessment.outlook;
    const Severity worst = page.incidents.empty() ? Severity::Info : page.incidents.front().severity;
    if ((outlook.lostRecords > 0 && !assessment.losesOnlyInReplicaIncidents()) || outlook.recordsAtRisk > 0) {
        page.outlook.push_back(startup.lossSentence);
    }
    if (!outlook.failure && !outlook.possibleFailure.empty()) {
        page.outlook.push_back(sentence(CORE_TEXT("core", "Startup can fail after an unclean shutdown. %1"),
                                        {arg::text(outlook.possibleFailure)}));
    }
    if (startup.outcome != NextStartup::Outcome::Unknown && worst > Severity::Loss) {
        page.outlook.push_back(startup.sentence);
    }
    if (page.incidents.size() == 1 && worst == Severity::Loss && !page.risks.empty() &&
        page.risks.size() < FrontPage::kMaxRisks && std::ranges::all_of(page.risks, &FrontPage::Risk::saved)) {
        page.outlook.push_back(sentence(CORE_TEXT("core", "The steps below save all of these records.")));
    }
    if (!startup.notes.empty()) {
        StartOutlook unusual = outlook;
        unusual.timedOutTransactions = 0; // the coordinator aborts those after every restart
        std::ranges::copy(firstMinutesNotes(unusual), std::back_inserter(page.outlook));
    }
}

} // namespace

FrontPage frontPageOf(const Report& report, const Translate& translate)
{
    const Verdict& verdict = report.verdict;
    FrontPage page{report.title,
                   report.assessment->summary,
                   report.madeMs,
                   report.ticket,
                   report.note,
                   report.payload != PayloadForm::Hidden,
                   sentenceOf(verdict.problem, translate),
                   verdictStyle(verdict.problem)};
    page.steps = report.assessment->steps;
    for (const ReportIncident& incident : report.incidents) {
        if (incident.isProblem()) {
            addIncident(page, report, incident);
        }
    }
    std::string pictured = report.partitions.size() == 1 ? report.partitions.front().localDir : "";
    pictured = page.risks.empty() ? pictured : page.risks.front().partition;
    page.headline = page.incidents.empty() ? page.headline : page.incidents.front().title;
    page.hasEvidence = report.length != ReportLength::Short;
    addOutlook(page, verdict.startup, *report.assessment);
    addStory(page, report, translate);
    const CaseIncident* const first = page.incidents.empty() ? nullptr : &report.assessment->incidents.front();
    if (first != nullptr && first->repeats.empty() && page.headline == first->title && !page.loss.empty()) {
        // The title may end with what is lost for good, which has a line of its own here.
        const auto at = [&report](std::size_t i) -> const Finding& { return report.assessment->findings[i]; };
        page.headline = page.incidents.front().title = incidentTitle(at, {&first->first});
    }
    pictured = pictured.empty() && !page.records.empty() ? page.records.front().partition : pictured;
    if (!pictured.empty() && page.replicas.empty()) {
        page.pictured = english(arg::path(pictured));
        page.replicas = timelineRows(report, pictured, &page.accounts);
        for (const ReportPartition& replica : report.partitions) {
            page.groups = replica.localDir == pictured && page.groups.empty() ? replica.groups : page.groups;
        }
    }
    page.further = page.done.empty() ? report.assessment->further : std::nullopt;
    if (!report.showsPaths && !report.localPaths.empty() && report.localPaths.front().isData) {
        page.whereToRun =
            sentence(CORE_TEXT("core", "Paths in the commands are relative to the folder that contains %1."),
                     {arg::path(report.localPaths.front().shown)});
    }
    addCoverage(page, report);
    return page;
}

} // namespace core
