// The command `report --from`, which merges the saved results of `check` on several brokers into one report on their
// cluster. runAnyReport() chooses between that and the ordinary report.

#include <algorithm>

#include "app/cli/commands/cli_commands.h"
#include "core/base/escape.h"
#include "core/cluster/cluster_output.h"
#include "core/cluster/cluster_page.h"
#include "core/cluster/merge_results.h"
#include "core/io/path_status.h"
#include "core/io/saved_text.h"
#include "core/report/ticket/report_file.h"

namespace app {

namespace {

bool isHtmlName(std::string_view file)
{
    return file.ends_with(".html") || file.ends_with(".htm");
}

std::string mergedFileContent(Session& session, const core::ClusterReport& report)
{
    const Arguments& arguments = session.arguments();
    if (arguments.reportFile.ends_with(".json")) {
        return core::jsonDocument("report",
                                  [&](core::DocumentWriter& document) { core::writeClusterReport(document, report); });
    }

    const core::ReportOptions options{.length = arguments.reportLength == "short" ? core::ReportLength::Short
                                                                                  : core::ReportLength::Standard,
                                      .ticket = arguments.ticket,
                                      .note = arguments.note};
    const core::ReportLanguage language = core::hidingPaths(
        core::reportLanguage(arguments.reportLanguage),
        arguments.localPaths ? std::vector<core::LocalPath>() : core::fromCommonFolder(arguments.paths));
    const std::vector<core::ReportBlock> blocks =
        core::clusterBlocks(report, options, session.context().clock(), language);
    return isHtmlName(arguments.reportFile) ? core::htmlPage(blocks, language) : core::markdownPage(blocks);
}

/// Empty if the arguments are usable.
core::Text mergeUsageProblem(const Arguments& arguments)
{
    const std::string& file = arguments.reportFile;
    const bool hasCheckOptions = !arguments.depth.empty() || !arguments.release.empty() || !arguments.now.empty() ||
                                 !arguments.payload.empty() || !arguments.source.empty() || !arguments.config.empty() ||
                                 !arguments.configFiles.empty() || arguments.start != "auto";
    if (hasCheckOptions) {
        return core::sentence(
            TR("--from only merges existing results; pass options that affect the check to seglens check instead"));
    }
    if (!arguments.backup.empty()) {
        return core::sentence(TR("--from cannot be combined with --backup"));
    }

    const bool isPage =
        isHtmlName(file) || file.ends_with(".md") || (file == "-" && !arguments.json && !arguments.jsonl);
    const bool hasPageOptions = !arguments.reportLength.empty() || !arguments.ticket.empty() || !arguments.note.empty();
    if (!isPage && hasPageOptions) {
        return core::sentence(
            TR("with --from, the options --length, --ticket and --note need --output with a .html or .md file"));
    }
    if (!file.empty() && !isPage && !file.ends_with(".json")) {
        return core::sentence(TR("--output expects a file that ends in .html, .md or .json, not %1"),
                              {core::arg::path(file)});
    }

    const auto isOutput = [&file](const std::string& path) { return file != "-" && core::isSameFile(path, file); };
    return std::ranges::any_of(arguments.paths, isOutput)
               ? core::sentence(TR("--output: %1 is one of the result files being merged"), {core::arg::path(file)})
               : core::Text();
}

void runClusterReport(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (const core::Text problem = mergeUsageProblem(arguments); !problem.empty()) {
        session.failUsage(session.say(problem));
        return;
    }

    const core::Result<core::ClusterReport> merged =
        core::mergeResults(arguments.paths, core::openSavedText, session.context(),
                           arguments.reportFile.empty() ? core::Addressee::User : core::Addressee::Customer);
    if (!merged) {
        session.fail(merged.error());
        return;
    }

    const core::ClusterReport& report = merged.value();
    const core::Verdict& verdict = report.assessment.verdict;
    // `complete` is false if something was not checked, such as a host whose result could not be read.
    session.setResult(verdict.problem.severity || !verdict.complete ? kExitFindings : kExitDone);

    if (arguments.reportFile == "-") {
        session.document().rows(mergedFileContent(session, report));
        return;
    }

    // The file of --output comes in addition to the printed answer.
    core::writeClusterReport(session.document(), report, session.streams().columns, session.wording(core::readable));
    if (!arguments.reportFile.empty()) {
        const std::string shown = core::escapeName(arguments.reportFile);
        if (const core::Status written = core::writeUserFile(arguments.reportFile, mergedFileContent(session, report));
            written) {
            session.document().member("file", [&shown](core::JsonWriter& json) { json.value(shown); });
            session.print(TR("Written: %1"), {core::arg::name(shown)});
        } else {
            session.fail(written.error());
        }
    }
}

} // namespace

void runAnyReport(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (arguments.fromResults) {
        runClusterReport(session);
    } else if (arguments.reportFile.empty()) {
        session.failUsage(TR("--output is required, such as -o report.html, or -o - to print Markdown"));
    } else {
        runReport(session);
    }
}

} // namespace app
