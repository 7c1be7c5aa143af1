// The commands that carry out a report's recommendation.

#include <algorithm>
#include <set>

#include "core/repair/repair_findings.h"
#include "core/repair/repair_request.h"
#include "core/report/ticket/report_parts.h"

namespace core {

namespace {

std::string evidenceText(const Finding& finding, std::string_view key)
{
    return finding.evidence.find(key).value_or(TextArg()).text;
}

/// The innermost log dir that contains the finding.
const ReportLogDir* logDirOf(const Report& report, const Finding& finding)
{
    const std::string path = (finding.dir.empty() ? finding.file : finding.dir) + "/";
    const ReportLogDir* best = nullptr;
    for (const ReportLogDir& each : report.logDirs) {
        if ((each.prefix.empty() || path.starts_with(each.prefix + "/")) &&
            (best == nullptr || each.prefix.size() > best->prefix.size())) {
            best = &each;
        }
    }
    return best;
}

/// Empty if Seglens cannot repair the finding without more input.
std::vector<std::string> repairCommands(const Report& report, const Finding& fix, const ReportInput& input)
{
    const ReportLogDir* const logDir = logDirOf(report, fix);
    const auto disk = logDir == nullptr ? std::nullopt : logDir->directory->diskPath();
    if (!disk) {
        return {};
    }
    const std::string& partition = fix.dir.empty() ? fix.lineOf : fix.dir;
    const std::string dir =
        input.opened.partitionDir.empty() ? partition.substr(partition.rfind('/') + 1) : input.opened.partitionDir;
    RepairRequest request;
    request.verb = RepairRequest::Verb::Findings;
    request.start.settings = input.options.check.settings;
    request.start.kind = input.options.start.kind;
    request.lossless = report.verdict.action.withoutReplica == Advice::Rebuild;
    request.topicId = evidenceText(fix, "proposedTopicId");
    // Salvage would drop a batch that restoring one bit can save.
    request.restoreBits = fix.count == 1 && fix.evidence.find("flippedBit");
    if (fix.repair.verb == RepairVerb::Salvage && !request.restoreBits) {
        request.verb = RepairRequest::Verb::Salvage;
        request.output = "salvaged-" + partition;
        std::ranges::replace(request.output, '/', '-');
    } else if (request.topicId.empty() && whyNotRepaired(fix, {.restoreBits = request.restoreBits})) {
        return {};
    }
    const bool wholeLogDir = input.isWhole() && !request.isCopy() && request.topicId.empty();
    const std::string path = wholeLogDir || dir.empty() ? *disk : joinPath(*disk, dir);
    std::vector<std::string> commands = {commandLineOf(request, path)};
    if (request.isCopy()) {
        request.verb = RepairRequest::Verb::Place;
        commands.push_back(commandLineOf(request, path));
    }
    return commands;
}

const char* repairHintOf(const Report& report, const ReportInput& input)
{
    if (report.commands.empty()) {
        return input.opened.archive != nullptr ? CORE_TEXT("core", "Extract the archive to repair its files.") : "";
    }
    const bool corrupt = std::ranges::any_of(
        report.incidents, [](const ReportIncident& each) { return each.fix.repair.verb == RepairVerb::Salvage; });
    return corrupt || report.verdict.action.advice == Advice::FetchFirst
               ? CORE_TEXT("core", "Only if no other replica has the records: stop the broker and run the following. "
                                   "Seglens shows its plan and asks before it writes.")
               : CORE_TEXT("core",
                           "Stop the broker and run the following. Seglens shows its plan and asks before it writes.");
}

} // namespace

void addCommands(Report& report, std::span<const Finding> findings, const ReportInput& input)
{
    const Recommendation& action = report.verdict.action;
    const Advice advice = action.withoutReplica;
    if (action.repairable && (advice == Advice::Rebuild || advice == Advice::RepairFirst)) {
        std::set<std::string> seen;
        for (const Incident& incident : report.verdict.incidents) {
            if (incident.kind == Incident::Kind::Problem) {
                std::ranges::copy_if(repairCommands(report, findings[incident.fix], input),
                                     std::back_inserter(report.commands),
                                     [&](const std::string& command) { return seen.insert(command).second; });
            }
        }
        report.commandsHint = sentence(repairHintOf(report, input));
    }
    if (!report.commandsHint.empty() || report.incidents.empty() || action.advice == Advice::NothingToDo) {
        return;
    }
    // A command for Kafka's own tools never appears without the conditions that its fix states.
    const Finding& fix = report.incidents.front().fix;
    if (const std::string command = evidenceText(fix, "command"); !command.empty()) {
        report.commands = {command};
        report.commandsHint = fix.repair.how == action.explanation ? Text{} : fix.repair.how;
    }
}

} // namespace core
