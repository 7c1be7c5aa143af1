// Both formats have the incidents, their steps, and notes on what a comparison without the files could not see. The
// text reuses the layout of `check`. The JSON has these members, whose keys scripts rely on:
//
//   causes     each incident, with its steps and an example from each host that has it
//   hosts      each host, with its status and its own verdict
//   cluster    the verdict, the counts and the notes
//   steps      the steps for all problems, in order
//
// It also has "startPermission", and "recentDeletions" if a host reports any.

#include "core/cluster/cluster_output.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/command_output/answer_text.h"
#include "core/report/command_output/follow_up_json.h"
#include "core/report/command_output/loss_lines.h"
#include "core/report/command_output/permission_json.h"

namespace core {

namespace {

/// Says how the replicas were compared, and for how many partitions that had a limit.
std::vector<Text> replicaNotes(const ClusterReport& report)
{
    const ReplicaCounts& counts = report.counts;
    std::vector<Text> notes;
    if (counts.hasComparedAny()) {
        notes.push_back(sentence(TR("Replicas were compared by topic ID, leader epochs and offsets, not by content.")));
    }

    if (counts.clusters > 1) {
        notes.push_back(sentence(TR("The results are from %1 clusters. Replicas were compared only within each one."),
                                 {arg::count(static_cast<std::int64_t>(counts.clusters))}));
    }

    // A note is left out if its count is 0.
    const auto note = [&notes](std::uint64_t count, Sentence forms, TextArgs args = {}) {
        if (count > 0) {
            notes.push_back({forms, std::move(args), static_cast<std::int64_t>(count)});
        }
    };
    note(counts.single, {TR_N("%n partitions were found on only one node, so there is nothing to compare."),
                         "%n partition was found on only one node, so there is nothing to compare."});
    note(counts.unusable, {TR_N("%n partitions have a replica that was not compared, because its log "
                                "end or leader epochs are corrupt or unreadable."),
                           "%n partition has a replica that was not compared, because its log end or leader epochs are "
                           "corrupt or unreadable."});
    note(counts.withoutEpochs, {TR_N("%n partitions have no leader epochs for the offsets that the "
                                     "replicas share, so divergence cannot be detected."),
                                "%n partition has no leader epochs for the offsets that the replicas share, so "
                                "divergence cannot be detected."});
    note(counts.behindCleaner,
         {TR_N("%n compacted partitions have a replica that lags behind the other replicas' compaction. "
               "If it missed tombstones or transaction markers, this comparison cannot detect that. To "
               "compare the keys, run seglens check on copies of all replicas."),
          "%n compacted partition has a replica that lags behind the other replicas' compaction. If it missed "
          "tombstones or transaction markers, this comparison cannot detect that. To compare the keys, run seglens "
          "check on copies of all replicas."});
    note(counts.running,
         {TR_N("%n replicas on running brokers were compared up to the high watermark. Their log end "
               "offsets were not evaluated, because they were read at different times."),
          "%n replica on a running broker was compared up to the high watermark. Its log end offset was not evaluated, "
          "because the replicas were read at different times."});

    if (const RunningLag& lag = report.largestRunningLag; lag.offsets > 0) {
        note(lag.offsets,
             {TR_N("%1 on %2 lags the most, by %n offsets. Confirm with kafka-topics.sh --describe "
                   "--under-replicated-partitions."),
              "%1 on %2 lags the most, by %n offset. Confirm with kafka-topics.sh --describe "
              "--under-replicated-partitions."},
             {arg::name(lag.partition), arg::name(report.hosts[lag.host].name)});
    }
    return notes;
}

template <class Strings>
void writeStrings(JsonWriter& json, std::string_view key, const Strings& strings)
{
    json.key(key).beginArray();
    for (const std::string& text : strings) {
        json.value(text);
    }
    json.endArray();
}

/// Writes null for an empty text.
void writeOptionalText(JsonWriter& json, std::string_view key, std::string_view text)
{
    if (text.empty()) {
        json.key(key).null();
    } else {
        json.member(key, text);
    }
}

void writeOptionalText(JsonWriter& json, std::string_view key, const Text& text)
{
    writeOptionalText(json, key, text.empty() ? std::string() : english(text));
}

/// Writes what one host has of a cause. `ownFindings` are the indexes of its findings, and the first is the example.
/// "dirs" has at most kMostPlaces directories, while "count" covers all findings.
void writeCauseOnHost(JsonWriter& json, const ClusterReport& report, std::size_t host,
                      std::span<const std::size_t> ownFindings)
{
    const std::vector<Finding>& findings = report.assessment.findings;
    std::set<std::string> dirs;
    for (const std::size_t i : ownFindings) {
        if (!findings[i].dir.empty() && dirs.size() < kMostPlaces) {
            dirs.insert(findings[i].dir);
        }
    }

    const Finding& example = findings[ownFindings.front()];
    json.beginObject();
    json.member("host", report.hosts[host].name);
    json.member("count", report.countOf(ownFindings));
    writeStrings(json, "dirs", dirs);
    writeOptionalText(json, "place", report.sources[ownFindings.front()].path);
    json.member("sentence", english(example.sentence));
    writeOptionalText(json, "cause", example.cause);
    writeOptionalText(json, "fix", fixesOf(&report.assessment).fixOf(example).how);
    json.endObject();
}

/// A "cause" of the JSON is an incident. Its "title" names the kind of finding, and its "consequence" is the incident's
/// own title.
void writeCause(JsonWriter& json, const ClusterReport& report, const CaseIncident& incident)
{
    const std::vector<Finding>& findings = report.assessment.findings;
    json.member("id", findings[incident.first.cause].id);
    json.member("severity", severityName(incident.first.severity));
    if (incident.first.kind == Incident::Kind::Problem) {
        json.member("harm", harmName(incident.first.harm.kind));
    }
    json.member("title", report.sources[incident.first.cause].title);
    json.member("count", report.countOf(incident.findings));
    writeOptionalText(json, "consequence", incident.title);
    writeSteps(json.key("steps"), incident.steps);

    json.key("hosts").beginArray();
    for (const auto& [host, ownFindings] : report.byHost(incident)) {
        writeCauseOnHost(json, report, host, ownFindings);
    }
    json.endArray();
}

const char* hostStatusName(HostSummary::Status status)
{
    switch (status) {
    case HostSummary::Status::Checked:
        return "checked";
    case HostSummary::Status::Partial:
        return "partial";
    case HostSummary::Status::NotChecked:
        break;
    }
    return "not-checked";
}

void writeHost(JsonWriter& json, const HostSummary& host)
{
    json.member("host", host.name);
    json.member("status", hostStatusName(host.status));
    writeOptionalText(json, "reason", host.reason);
    writeOptionalText(json, "severity", host.severity ? severityName(*host.severity) : "");
    writeOptionalText(json, "sentence", host.sentence);
    writeOptionalText(json, "startup", host.startup);
    writeOptionalText(json, "action", host.action);
    writeStrings(json, "notes", host.notes);
}

void writeClusterSummary(JsonWriter& json, const ClusterReport& report)
{
    const Assessment& assessment = report.assessment;
    const Problem& problem = assessment.verdict.problem;
    const Lead lead = leadOf(assessment);

    json.beginObject();
    writeOptionalText(json, "severity", problem.severity ? severityName(*problem.severity) : "");
    json.member("sentence", english(lead.headline.text.whole()) + ' ' + english(assessment.summary));
    if (!lead.table.rows.empty()) {
        writeLossTable(json.key("table"), lead.table);
    }
    json.member("complete", assessment.verdict.complete);
    json.member("partitions", report.counts.partitions);
    json.member("replicas", report.counts.replicas);
    std::vector<std::string> notes;
    // readable() is English too. It writes counts as 2,463,488, so the notes read as they do in the text.
    std::ranges::transform(replicaNotes(report), std::back_inserter(notes), readable);
    writeStrings(json, "notes", notes);
    json.endObject();
}

void writeClusterText(DocumentWriter& document, const ClusterReport& report, std::size_t columns, const RowWording& say)
{
    const Assessment& assessment = report.assessment;
    // In a merge, Finding::input is the host.
    const auto originOf = [&report](const Finding& finding) {
        return FindingOrigin{report.hosts[finding.input].name, finding.dir};
    };

    // A check that finds nothing is silent about the start, but whoever merges again after a repair waits for it.
    const bool isSilent = !assessment.verdict.problem.severity && shownPermission(assessment).empty();
    const std::vector<Text> permission =
        isSilent ? permissionSentences(assessment.startPermission) : std::vector<Text>();
    const bool isAllClear = isSilent && assessment.verdict.complete && assessment.question == nullptr &&
                            assessment.startPermission.state() == StartState::Safe;

    // `read` is the summary of what was read. `findingsListed` keeps answerLines() from mentioning the notes, which are
    // written below.
    const AnswerLayout layout{.originOf = originOf,
                              .read = {say(assessment.summary)},
                              .columns = columns,
                              .findingsListed = true,
                              .say = say,
                              .safeStart = isAllClear ? permission.front() : Text(),
                              .detailsFollowSteps = true};
    for (const TonedLine& line : answerLines(assessment, layout)) {
        document.line(line.text, line.tone);
    }

    if (!isAllClear) {
        for (const Text& each : permission) {
            for (const std::string& line : wrapped(say(each), columns)) {
                document.line(line, Tone::Plain);
            }
        }
    }

    // Incidents that are no problem follow the notes, one line each, with the first host that has them.
    std::vector<Text> notes = replicaNotes(report);
    for (const CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind != Incident::Kind::Problem) {
            const std::size_t host = assessment.findings[incident.first.cause].input;
            notes.push_back(sentence(TR("NOTE  %1: %2"), {arg::name(report.hosts[host].name), incident.title}));
        }
    }
    for (const Text& note : notes) {
        for (const std::string& line : wrapped(say(note), columns)) {
            document.line(line, Tone::Dim);
        }
    }
}

} // namespace

void writeClusterReport(DocumentWriter& document, const ClusterReport& report, std::size_t columns,
                        const RowWording& say)
{
    if (document.isText()) {
        writeClusterText(document, report, columns, say);
        return;
    }

    document.beginRows("causes");
    for (const CaseIncident& incident : report.assessment.incidents) {
        document.object([&](JsonWriter& json) { writeCause(json, report, incident); });
    }
    document.endRows();

    document.beginRows("hosts");
    for (const HostSummary& host : report.hosts) {
        document.object([&](JsonWriter& json) { writeHost(json, host); });
    }

    // member() ends the open rows.
    document.member("cluster", [&](JsonWriter& json) { writeClusterSummary(json, report); });
    document.member("startPermission",
                    [&](JsonWriter& json) { writeStartPermission(json, report.assessment.startPermission); });
    document.member("steps", [&](JsonWriter& json) { writeSteps(json, report.assessment.steps); });
    if (const AffectedRecords& affected = report.assessment.verdict.affected(); !affected.partitions.empty()) {
        document.member("affected", [&](JsonWriter& json) { json.raw(affectedToJson(affected)); });
    }
    if (const FollowUps* const followUps = report.assessment.followUps.get()) {
        document.members([&](JsonWriter& json) { writeFollowUps(json, followUps); });
    }
    if (const RecentDeletions* const deletions = report.assessment.deletions.get()) {
        document.member("recentDeletions", [&](JsonWriter& json) { writeRecentDeletions(json, *deletions); });
    }
}

} // namespace core
