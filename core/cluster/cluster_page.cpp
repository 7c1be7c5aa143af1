// The page has two parts. The front page gives the answer: the problems, the records at risk, the steps, and what was
// not checked. It is the answer about the merged assessment, laid out by frontBlocks(). The evidence follows, unless
// the report is to be short: a section for each cause with the hosts that have it, and a table of all hosts.

#include "core/cluster/cluster_page.h"

#include <algorithm>
#include <utility>

#include "core/diagnosis/incidents/problem_order.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/ticket/follow_up_section.h"
#include "core/report/ticket/report_front.h"
#include "core/report/ticket/report_words.h"

namespace core {

namespace {

/// Only the partitions whose replicas differ have a timeline on which their records are drawn.
void addRecordsAtRisk(ReportAnswer& answer, const ClusterReport& report)
{
    if (answer.problems.empty()) { // the merge has refuted what the hosts had listed
        return;
    }
    for (const AffectedPartition& listed : report.assessment.verdict.affected().partitions) {
        PartitionRecords& records = answer.records.emplace_back(PartitionRecords{listed});
        if (const auto rows = report.timelines.find(listed.name); rows != report.timelines.end()) {
            for (const TimelineRow& row : rows->second) {
                records.lanes.emplace_back(laneOfComparedRow(row)).account.onlyRecords = false; // results count offsets
            }
        }
    }
    chooseDrawnPartitions(answer.records);
}

ReportAnswer answerOfMerge(const ClusterReport& report, const Translate& translate)
{
    const Verdict& verdict = report.assessment.verdict;
    ReportAnswer answer(report.assessment, translate);
    if (answer.explainsFirstProblem()) {
        answer.causes = causeChainOf(report.assessment, *answer.problems.front());
    }
    addRecordsAtRisk(answer, report);
    answer.notChecked = {sentence(TR("whether the replicas have the same content")),
                         sentence(TR("disks, network, clients")), sentence(TR("later changes to the files"))};

    addPastRepairs(answer, report.assessment);
    const bool isSettled = verdict.complete && std::ranges::none_of(report.hosts, &HostSummary::unsettled);
    if (!answer.story.done.empty() && answer.problems.empty() && isSettled) {
        answer.headline.text = {sentence(TR("The files are repaired."))};
    }
    addFollowUps(answer, report.assessment);
    if (answer.problems.empty() && answer.story.done.empty() &&
        !answer.story.loss.empty()) { // a reader stops at "No problems found"
        answer.remarks.insert(answer.remarks.begin(), answer.headline.text.whole());
        answer.headline.text = {std::exchange(answer.story.loss, {})};
    }
    answer.listSteps(report.assessment);
    return answer;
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
        const bool isOnFrontPage = severity != Severity::Info && incident.index < ReportAnswer::kMostProblems;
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
    const ReportHead head{
        .subject = language.text(sentence(TR("merged results"))),
        .origin = {sentence(TR("Hosts: %1, partitions: %2"),
                            {cell::count(report.hosts.size()), cell::count(report.counts.partitions)})},
        .scope = report.assessment.summary,
        .madeMs = made.value,
        .ticket = options.ticket,
        .note = options.note};

    std::vector<ReportBlock> blocks = frontBlocks(head, answerOfMerge(report, language.text), language, language);
    if (options.length != ReportLength::Short) {
        ClusterEvidence(report, language, blocks).add();
    }
    return blocks;
}

} // namespace core
