#include "core/merge/cluster_page.h"

#include <algorithm>

#include "core/report/ticket/report_damage.h"
#include "core/report/ticket/report_words.h"

namespace core {

namespace {

void addRiskOf(FrontPage& page, const ClusterReport& report, const CaseIncident& incident)
{
    const Finding& cause = report.assessment.findings[incident.first.cause];
    const auto rows = report.timelines.find(cause.dir);
    if (!cause.has(Trait::Replicas) || rows == report.timelines.end()) {
        return;
    }
    if (std::optional<FrontPage::Risk> risk = riskOf(rows->first, rows->second, rows->second, {})) {
        page.risks.push_back(std::move(*risk));
    }
    if (page.replicas.empty()) {
        std::tie(page.pictured, page.replicas) = *rows;
    }
}

void addAnswer(FrontPage& page, const ClusterReport& report)
{
    const Assessment& assessment = report.assessment;
    const Verdict& verdict = assessment.verdict;
    for (const CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            page.incidents.push_back({incident.first.severity, incident.title, incident.why, incident.inferred});
        }
        if (incident.index < std::min(page.incidents.size(), FrontPage::kMaxIncidents)) {
            addRiskOf(page, report, incident);
        }
    }
    page.steps = assessment.steps;
    for (Step& step : page.steps) {
        if (step.kind != StepSpec::Own) {
            step.incidents.clear(); // the page lists every start, and so what must come before it
        }
    }
    page.headline = page.incidents.empty() ? sentence(CORE_TEXT("core", "%1."), {arg::text(verdict.problem.title)})
                                           : page.incidents.front().title;
    page.style = verdict.problem.severity ? severityName(*verdict.problem.severity)
                 : verdict.complete       ? "none"
                                          : "info";
    page.checked = {assessment.summary};
    if (report.counts.partitions > report.counts.single) {
        page.checked.push_back(
            sentence(CORE_TEXT("core", "The topic IDs, leader epochs and log end offsets of the replicas")));
    }
    page.notChecked = verdict.notChecked;
    page.notChecked.push_back(sentence(CORE_TEXT("core", "Whether the replicas have the same content")));
    page.notChecked.push_back(sentence(CORE_TEXT("core", "The disks, the network and the clients")));
}

class ClusterEvidence {
public:
    ClusterEvidence(const ClusterReport& report, const ReportLanguage& language, std::vector<ReportBlock>& blocks)
        : report_(report)
        , language_(language)
        , blocks_(blocks)
    {
    }

    void add()
    {
        blocks_.push_back({.kind = Kind::Heading, .text = said(CORE_TEXT("core", "Evidence")), .level = 1});
        for (const CaseIncident& incident : report_.assessment.incidents) {
            addCause(incident);
        }
        blocks_.push_back({.kind = Kind::Heading, .text = said(CORE_TEXT("core", "Hosts")), .level = 2, .id = "hosts"});
        blocks_.push_back(
            {Kind::Table,
             "",
             {{said(CORE_TEXT("core", "Host")), said(CORE_TEXT("core", "Result")),
               said(CORE_TEXT("core", "Next startup")), said(CORE_TEXT("core", "What was not checked"))}}});
        for (const HostSummary& host : report_.hosts) {
            std::string limits = stored(host.reason);
            for (const std::string& note : host.notes) {
                limits.append(limits.empty() ? "" : " ").append(stored(note));
            }
            blocks_.back().rows.push_back({stored(host.name), stored(host.sentence), stored(host.startup), limits});
        }
    }

private:
    using Kind = ReportBlock::Kind;

    std::string said(const char* english) const { return language_.text(sentence(english)); }
    std::string said(const Text& text) const { return text.empty() ? std::string() : language_.text(text); }
    std::string stored(const std::string& english) const { return language_.text(storedSentence(english)); }

    void addCause(const CaseIncident& incident)
    {
        const Severity severity = incident.first.severity;
        const Finding& first = report_.assessment.findings[incident.first.cause];
        blocks_.push_back({.kind = Kind::Heading,
                           .text = stored(report_.sources[incident.first.cause].title),
                           .style = std::string(severityName(severity)),
                           .level = 2,
                           .badge = said(severityTitle(severity)),
                           .id = incidentAnchor(incident.index),
                           .folded = severity == Severity::Info || incident.index >= FrontPage::kMaxIncidents});
        blocks_.push_back({Kind::Aside, first.id});
        blocks_.push_back({.kind = Kind::Pairs,
                           .rows = {{said(CORE_TEXT("core", "Likely cause")), said(first.cause)},
                                    {said(CORE_TEXT("core", "Fix")), said(first.repair.how)}}});
        std::erase_if(blocks_.back().rows, [](const std::vector<std::string>& row) { return row.back().empty(); });
        blocks_.push_back({Kind::Table,
                           "",
                           {{said(CORE_TEXT("core", "Host")), said(CORE_TEXT("core", "Count")),
                             said(CORE_TEXT("core", "First place")), said(CORE_TEXT("core", "Finding"))}}});
        for (const auto& [host, own] : report_.byHost(incident)) {
            blocks_.back().rows.push_back({stored(report_.hosts[host].name), std::to_string(report_.countOf(own)),
                                           report_.sources[own.front()].place,
                                           said(report_.assessment.findings[own.front()].sentence)});
        }
    }

    const ClusterReport& report_;
    const ReportLanguage& language_;
    std::vector<ReportBlock>& blocks_;
};

} // namespace

std::vector<ReportBlock> clusterBlocks(const ClusterReport& report, const ReportOptions& options, TimestampMs made,
                                       const ReportLanguage& language)
{
    FrontPage page{language.text(sentence(CORE_TEXT("core", "merged results"))),
                   sentence(CORE_TEXT("core", "Hosts: %1, partitions: %2."),
                            {cell::count(report.hosts.size()), cell::count(report.counts.partitions)}),
                   made.value, options.ticket, options.note};
    addAnswer(page, report);
    std::vector<ReportBlock> blocks = frontBlocks(page, language);
    if (options.length != ReportLength::Short) {
        ClusterEvidence(report, language, blocks).add();
    }
    return blocks;
}

} // namespace core
