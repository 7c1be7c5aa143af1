#include <algorithm>
#include <filesystem>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/copies/unread_data.h"
#include "core/io/path_status.h"
#include "core/report/ticket/report_file.h"
#include "core/report/ticket/report_page.h"

namespace app {

namespace {

namespace fs = std::filesystem;

enum class Form { Html, Markdown, Json };

std::optional<Form> formOf(const std::string& file)
{
    const std::string extension = fs::path(file).extension().string();
    if (extension == ".html" || extension == ".htm") {
        return Form::Html;
    }
    if (extension == ".md" || file == "-") {
        return Form::Markdown;
    }
    return extension == ".json" ? std::optional(Form::Json) : std::nullopt;
}

std::string pageOf(const core::Report& report, Form form, const std::string& languageCode)
{
    const core::ReportLanguage language = core::reportLanguage(languageCode);
    const std::vector<core::ReportBlock> blocks = core::blocksOf(report, language);
    return form == Form::Html ? core::htmlPage(blocks, language) : core::markdownPage(blocks);
}

core::ReportOptions optionsOf(const Arguments& arguments, Form form)
{
    core::ReportOptions options{core::AssessOptions::atDepth(depthOf(arguments.depth)), payloadForm(arguments)};
    options.length = arguments.reportLength == "short"  ? core::ReportLength::Short
                     : arguments.reportLength == "full" ? core::ReportLength::Full
                                                        : core::ReportLength::Standard;
    options.ticket = arguments.ticket;
    options.note = arguments.note;
    options.showsPaths = arguments.localPaths;
    options.forPages = form != Form::Json;
    options.backupRoot = arguments.backup.empty() ? core::defaultBackupRoot() : arguments.backup;
    return options;
}

/// A page is read elsewhere, so its commands must not depend on the working directory.
std::vector<std::string> absolutePaths(std::vector<std::string> paths)
{
    for (std::string& path : paths) {
        const bool dots =
            std::ranges::any_of(fs::path(path), [](const fs::path& part) { return part == "." || part == ".."; });
        if (const std::optional<std::string> real = path == "-" ? std::nullopt : core::realPath(path)) {
            path = dots ? *real : (core::workingDir().value_or(".") / fs::path(path)).string();
        }
    }
    return paths;
}

bool isEmptyLogDir(const core::GivenPath& given)
{
    return given.role == core::GivenPath::Role::EmptyFolder;
}

} // namespace

void runReport(Session& session)
{
    const std::string& file = session.arguments().reportFile;
    const std::optional<Form> form = formOf(file);
    if (!form || (file == "-" && !session.document().isText())) {
        session.failUsage(TR("--output expects a file that ends in .html, .md or .json, not %1"),
                          {core::arg::path(file)});
        return;
    }
    std::optional<core::StartOptions> given = startOptionsOf(session);
    if (!given) {
        return;
    }
    const std::vector<std::string>& paths = session.arguments().paths;
    core::SortedPaths sorted = sortPaths(session, form == Form::Json ? paths : absolutePaths(paths),
                                         {.asOneInput = true}, EmptyFolders::Accept);
    const bool hasEmptyLogDir = std::ranges::any_of(sorted.evidence.given, isEmptyLogDir);
    const bool hasOtherSubject = !sorted.evidence.empty() || hasEmptyLogDir;
    if (sorted.inputs.empty() && (!hasOtherSubject || session.failed())) {
        return;
    }
    if (file != "-" && !sorted.inputs.empty() && core::liesIn(file, sorted.inputs.front().opened)) {
        session.failUsage(TR("--output: %1 is inside the directory being reported on"), {core::arg::path(file)});
        return;
    }
    const auto isOutput = [&file](const std::string& path) { return core::isSameFile(path, file); };
    if (std::ranges::any_of(sorted.evidence.paths, isOutput)) {
        session.failUsage(TR("--output: %1 is one of the files being reported on"), {core::arg::path(file)});
        return;
    }
    if (!addLogDirs(session, *given)) {
        return;
    }
    if (sorted.inputs.empty() && sorted.evidence.empty()) { // a report is about one input, so an empty one stands in
        sorted.inputs.push_back({.opened = {.directory = core::memoryDirectory({})}, .paths = paths});
    }
    const core::Case subject = openCase(session, sorted, *given);
    const core::Result<core::Report> report =
        core::makeReport(subject, optionsOf(session.arguments(), *form), session.context());
    if (!report) {
        session.fail(report.error());
        return;
    }
    // The report says what it lacks. Only data that it lacks is a failure too.
    std::vector<core::Unread> data = subject.unread();
    std::erase_if(data, [&report](const core::Unread& each) {
        return each.kind == core::Unread::Kind::Evidence ||
               (each.kind == core::Unread::Kind::EmptyFolder && report.value().isOfEmptyLogDir);
    });
    for (const core::Error& error : core::unexplained(data, report.value().assessment->findings)) {
        session.fail(error);
    }
    const std::string& language = session.arguments().reportLanguage;
    if (file == "-") {
        session.document().rows(pageOf(report.value(), *form, language));
        return;
    }
    const core::Status written = form == Form::Json
                                     ? core::saveJsonReport(report.value(), file, session.context())
                                     : core::writeUserFile(file, pageOf(report.value(), *form, language));
    if (!written) {
        session.fail(written.error());
        return;
    }
    const Wording say = session.wording(core::readable);
    session.document().member("file", [&](core::JsonWriter& json) { json.value(core::escapeName(file)); });
    const core::ReportAnswer answer = core::answerOfReport(report.value(), say);
    session.document().line(say(core::sentencesAsOneText({answer.headline.text.whole(), answer.story.loss})),
                            core::Tone::Strong);
    session.print(TR("Written: %1"), {core::arg::path(file)});
}

} // namespace app
