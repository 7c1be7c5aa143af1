#include <filesystem>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/frame/cli_settings.h"
#include "app/cli/frame/cli_start_options.h"
#include "app/cli/frame/cli_targets.h"
#include "core/base/escape.h"
#include "core/report/ticket/report.h"
#include "core/report/ticket/report_file.h"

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
    return form == Form::Html ? core::htmlReport(report, language) : core::markdownReport(report, language);
}

std::optional<core::ReportOptions> optionsOf(Session& session)
{
    const Arguments& arguments = session.arguments();
    std::optional<core::StartOptions> start = startOptionsOf(session);
    if (!start) {
        return std::nullopt;
    }
    core::ReportOptions options;
    options.check.settings = start->settings;
    options.start = std::move(*start);
    options.check.setDepth(depthOf(arguments.depth));
    options.payload = payloadForm(arguments);
    if (!arguments.now.empty()) {
        options.check.now = options.start.now;
    }
    options.length = arguments.reportLength == "short"  ? core::ReportLength::Short
                     : arguments.reportLength == "full" ? core::ReportLength::Full
                                                        : core::ReportLength::Standard;
    options.ticket = arguments.ticket;
    options.note = arguments.note;
    options.backupRoot = arguments.backup.empty() ? core::defaultBackupRoot() : arguments.backup;
    return options;
}

} // namespace

void runReport(Session& session)
{
    const std::string& file = session.arguments().reportFile;
    const std::optional<Form> form = formOf(file);
    if (!form || (file == "-" && !session.document().isText())) {
        session.failUsage("--output expects a file that ends in .html, .md or .json, not " + core::escapeName(file));
        return;
    }
    std::optional<core::ReportOptions> options = optionsOf(session);
    if (!options) {
        return;
    }
    const std::string& path = session.arguments().paths.front();
    const std::optional<OpenedPath> opened = openTarget(session, path);
    if (!opened) {
        return;
    }
    if (file != "-" && core::liesIn(file, opened->opened)) {
        session.failUsage("--output: " + core::escapeName(file) + " is inside the directory being reported on");
        return;
    }
    if (!addLogDirs(session, *opened, options->start)) {
        return;
    }
    const core::Result<core::Report> report = core::makeReport(opened->opened, path, *options, session.context());
    if (!report) {
        session.fail(report.error());
        return;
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
    session.document().member("file", [&](core::JsonWriter& json) { json.value(core::escapeName(file)); });
    session.document().line(core::english(core::sentenceOf(report.value().verdict.problem)), core::Tone::Strong);
    session.document().line("Written: " + core::escapeName(file));
}

} // namespace app
