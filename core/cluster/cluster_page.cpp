// The page has two parts. The front page gives the answer: the problems, the records at risk, the steps, and what was
// not checked. It is filled in here and laid out by frontBlocks(). The evidence follows, unless the report is
// to be short: a section for each cause with the hosts that have it, and a table of all hosts.

#include "core/cluster/cluster_page.h"

#include <algorithm>
#include <utility>

#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/ticket/follow_up_section.h"
#include "core/report/ticket/report_question.h"
#include "core/report/ticket/report_words.h"

namespace core {

namespace {

/// Only the partitions whose replicas differ have a timeline on which their records are drawn.
void addRecordsAtRisk(FrontPage& page, const ClusterReport& report)
{
    if (page.incidents.empty()) { // the merge has refuted what the hosts had listed
        return;
    }
    for (const AffectedPartition& listed : report.assessment.verdict.affected().partitions) {
        PartitionRecords& records = page.records.emplace_back(PartitionRecords{listed});
        if (const auto rows = report.timelines.find(listed.name); rows != report.timelines.end()) {
            for (const TimelineRow& row : rows->second) {
                records.lanes.emplace_back(laneOfComparedRow(row)).account.onlyRecords = false; // results count offsets
            }
        }
    }
    chooseDrawnPartitions(page.records);
}

void addProblems(FrontPage& page, const ClusterReport& report)
{
    for (const CaseIncident& incident : report.assessment.incidents) {
        if (incident.first.kind != Incident::Kind::Problem) {
            continue;
        }
        if (page.incidents.empty()) {
            page.causes = causeChainOf(report.assessment, incident);
        }
        page.incidents.push_back({.first = incident.first,
                                  .title = incident.title,
                                  .proof = incident.why.empty() ? Text() : incident.why.front(),
                                  .inferred = incident.inferred});
    }
}

/// Returns the style of the headline, as in ReportBlock.
std::string_view headlineStyle(const Verdict& verdict)
{
    if (verdict.problem.severity) {
        return severityName(*verdict.problem.severity);
    }
    return verdict.complete ? "none" : "info";
}

void addCoverage(FrontPage& page, const ClusterReport& report)
{
    page.scope = report.assessment.summary;
    page.openQuestions = report.assessment.verdict.notChecked;
    page.notChecked = {sentence(TR("whether the replicas have the same content")),
                       sentence(TR("disks, network, clients")), sentence(TR("later changes to the files"))};
}

void addAnswer(FrontPage& page, const ClusterReport& report)
{
    addProblems(page, report);
    addRecordsAtRisk(page, report);
    page.steps = report.assessment.steps;
    page.safeStart = permissionBelowSteps(report.assessment);
    addCoverage(page, report);
    page.deletions = report.assessment.deletions;

    const Verdict& verdict = report.assessment.verdict;
    page.headline =
        page.incidents.empty() ? sentence(TR("%1."), {verdict.problem.title}) : page.incidents.front().title;
    page.style = headlineStyle(verdict);
    page.outlook = permissionAfterHeadline(report.assessment);
    addPastRepairs(page, report.assessment);
    const bool isSettled = verdict.complete && std::ranges::none_of(report.hosts, &HostSummary::unsettled);
    if (!page.done.empty() && page.incidents.empty() && isSettled) {
        page.headline = sentence(TR("The files are repaired."));
    }
    addFollowUps(page, report.assessment);
    if (page.incidents.empty() && page.done.empty() && !page.loss.empty()) { // a reader stops at "No problems found"
        page.outlook.insert(page.outlook.begin(), std::move(page.headline));
        page.headline = std::exchange(page.loss, {});
    }
    addSourceQuestion(page, report.assessment);
}

/// Appends the second part of the page to `blocks`.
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
        blocks_.push_back({.kind = Kind::Heading, .text = translated(TR("Evidence")), .level = 1});
        for (const CaseIncident& incident : report_.assessment.incidents) {
            addCause(incident);
            addHostsOfCause(incident);
        }
        std::ranges::move(allFollowUpsBlocks(report_.assessment, language_), std::back_inserter(blocks_));
        addAllHosts();
        addOpenQuestions();
    }

private:
    using Kind = ReportBlock::Kind;

    std::string translated(const char* english) const { return language_.text(sentence(english)); }
    std::string translated(const Text& text) const { return text.empty() ? std::string() : language_.text(text); }
    /// Translates a finished English sentence from a result, as far as that is possible.
    std::string fromResult(const std::string& english) const { return language_.text(storedSentence(english)); }

    void addCause(const CaseIncident& incident)
    {
        const Severity severity = incident.first.severity;
        const Finding& cause = report_.assessment.findings[incident.first.cause];
        const bool isOnFrontPage = severity != Severity::Info && incident.index < FrontPage::kMaxIncidents;
        blocks_.push_back({.kind = Kind::Heading,
                           .text = fromResult(report_.sources[incident.first.cause].title),
                           .style = std::string(severityName(severity)),
                           .level = 2,
                           .badge = translated(labelOf(incident.first).badge),
                           .id = incidentAnchor(incident.index),
                           .folded = !isOnFrontPage});
        blocks_.push_back({.kind = Kind::Aside, .text = cause.id});

        ReportBlock explanation{.kind = Kind::Pairs};
        if (const std::string likelyCause = translated(cause.cause); !likelyCause.empty()) {
            explanation.rows.push_back({translated(TR("Likely cause")), likelyCause});
        }
        if (const std::string fix = translated(fixesOf(&report_.assessment).fixOf(cause).how); !fix.empty()) {
            explanation.rows.push_back({translated(TR("Fix")), fix});
        }
        blocks_.push_back(std::move(explanation));
    }

    /// Adds a table with a row for each host that has the cause, and its first finding as an example.
    void addHostsOfCause(const CaseIncident& incident)
    {
        ReportBlock table{.kind = Kind::Table};
        table.rows.push_back({translated(TR("Host")), translated(TR("Count")), translated(TR("First place")),
                              translated(TR("Finding"))});
        for (const auto& [host, ownFindings] : report_.byHost(incident)) {
            const std::size_t example = ownFindings.front();
            table.rows.push_back({fromResult(report_.hosts[host].name), std::to_string(report_.countOf(ownFindings)),
                                  report_.sources[example].path,
                                  translated(report_.assessment.findings[example].sentence)});
        }
        blocks_.push_back(std::move(table));
    }

    void addOpenQuestions()
    {
        ReportBlock list{.kind = Kind::List};
        for (const Text& each : report_.assessment.verdict.notChecked) {
            list.rows.push_back({translated(each)});
        }
        if (!list.rows.empty()) {
            blocks_.push_back({.kind = Kind::Heading, .text = translated(TR("What was not checked")), .level = 3});
            blocks_.push_back(std::move(list));
        }
    }

    void addAllHosts()
    {
        blocks_.push_back({.kind = Kind::Heading, .text = translated(TR("Hosts")), .level = 2, .id = "hosts"});

        ReportBlock table{.kind = Kind::Table};
        table.rows.push_back({translated(TR("Host")), translated(TR("Result")), translated(TR("Next startup")),
                              translated(TR("What was not checked"))});
        for (const HostSummary& host : report_.hosts) {
            std::string notChecked = fromResult(host.reason);
            for (const std::string& note : host.notes) {
                notChecked.append(notChecked.empty() ? "" : " ").append(fromResult(note));
            }
            table.rows.push_back(
                {fromResult(host.name), fromResult(host.sentence), fromResult(host.startup), notChecked});
        }
        blocks_.push_back(std::move(table));
    }

    const ClusterReport& report_;
    const ReportLanguage& language_;
    std::vector<ReportBlock>& blocks_;
};

} // namespace

std::vector<ReportBlock> clusterBlocks(const ClusterReport& report, const ReportOptions& options, TimestampMs made,
                                       const ReportLanguage& language)
{
    FrontPage page{.subject = language.text(sentence(TR("merged results"))),
                   .origin = {sentence(TR("Hosts: %1, partitions: %2"),
                                       {cell::count(report.hosts.size()), cell::count(report.counts.partitions)})},
                   .madeMs = made.value,
                   .ticket = options.ticket,
                   .note = options.note};
    addAnswer(page, report);

    std::vector<ReportBlock> blocks = frontBlocks(page, language, language);
    if (options.length != ReportLength::Short) {
        ClusterEvidence(report, language, blocks).add();
    }
    return blocks;
}

} // namespace core
