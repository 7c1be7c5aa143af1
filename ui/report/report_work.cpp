#include "ui/report/report_work.h"

#include "core/base/shell_word.h"
#include "core/case/open_case.h"
#include "core/case/option_words.h"
#include "core/cluster/cluster_output.h"
#include "core/cluster/cluster_page.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/report/ticket/report_file.h"
#include "core/report/ticket/report_page.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/pins.h"
#include "ui/report/report_pdf.h"

namespace ui {

namespace {

/// Where it is on disk, or the archive that it is in.
std::string pathOf(const Document& document)
{
    const core::Opened& opened = document.glance().opened;
    const std::optional<std::string> logDir = opened.directory->diskPath();
    return logDir ? core::joinPath(*logDir, opened.partitionDir) : encodedName(document.path());
}

/// What `seglens report` needs for the same partitions. Empty for a part of an archive, which has no path.
std::vector<std::string> reportedPaths(const Document& document, const ReportRequest& request)
{
    const Glance& glance = document.glance();
    const bool isOneOfCase = document.partition() != nullptr && document.canGoUp();
    if (glance.opened.archive != nullptr && (document.canGoUp() || !request.dirs.empty())) {
        return {};
    }
    if (document.paths().size() <= 1 && request.dirs.empty()) {
        return {pathOf(document)};
    }

    const std::vector<std::string> dirs = isOneOfCase ? std::vector{glance.opened.partitionDir} : request.dirs;
    if (!dirs.empty() && !document.isOnDisk()) {
        return {};
    }
    std::vector<std::string> paths;
    paths.reserve(dirs.size());
    for (const std::string& dir : dirs) {
        paths.push_back(glance.opened.directory->displayPath(dir));
    }
    // The partitions replace the data paths. Server logs and settings stay.
    for (const QString& given : document.paths()) {
        if (dirs.empty() || std::ranges::count(glance.dataPaths, encodedName(given)) == 0) {
            paths.push_back(encodedName(given));
        }
    }
    return paths;
}

std::string contentOptions(const ReportRequest& request)
{
    std::string words;
    const auto add = [&words](bool wanted, const char* option, const std::string& value) {
        words += wanted && !value.empty() ? option + core::shellWord(value) : "";
    };
    add(request.form != ReportForm::Json && request.language != QLatin1String("en"), " --lang ",
        request.language.toStdString());
    add(request.length != core::ReportLength::Standard, " --length ",
        request.length == core::ReportLength::Short ? "short" : "full");
    add(true, " --ticket=", request.ticket.toStdString());
    add(true, " --note=", request.note.toStdString());
    add(request.backupRoot != core::defaultBackupRoot(), " --backup ", request.backupRoot);
    return words + (request.localPaths && request.form != ReportForm::Json ? " --local-paths" : "");
}

std::vector<std::string> resultFilesOf(const Document& document)
{
    std::vector<std::string> files;
    std::ranges::transform(document.paths(), std::back_inserter(files), encodedName);
    return files;
}

QString mergeCommand(const Document& document, ReportRequest request)
{
    std::string command = "seglens report --from";
    for (const std::string& file : resultFilesOf(document)) {
        command.append(" ").append(core::shellWord(file));
    }
    command += " -o " + core::shellWord(encodedName(request.file));
    request.backupRoot.clear(); // a merge reads no journals
    return decodedName(request.form == ReportForm::Json ? command : command + contentOptions(request));
}

core::Status writePages(const std::vector<core::ReportBlock>& blocks, const ReportRequest& request,
                        const core::RunContext& context)
{
    const core::ReportLanguage language = reportLanguage(request.language);
    const std::string content = request.form == ReportForm::Html  ? core::htmlPage(blocks, language)
                                : request.form == ReportForm::Pdf ? pdfReport(blocks, language, context).toStdString()
                                                                  : core::markdownPage(blocks);
    if (context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, "cancelled before the report was written"};
    }
    return core::writeUserFile(encodedName(request.file), content);
}

core::Status writeMergedReport(const ReportSource& source, const ReportRequest& request,
                               const core::RunContext& context)
{
    const std::string file = encodedName(request.file);
    const auto isTarget = [&file](const std::string& result) { return core::isSameFile(result, file); };
    if (std::ranges::any_of(source.resultFiles, isTarget)) {
        return core::makeError(core::Errc::Refused, TR("it is one of the opened results"), {});
    }
    if (request.form != ReportForm::Json) {
        return writePages(mergedBlocks(source, reportLanguage(request.language)), request, context);
    }
    const auto write = [&source](core::DocumentWriter& json) { core::writeClusterReport(json, *source.merged); };
    return core::writeUserFile(file, core::jsonDocument("report", write));
}

} // namespace

QString reportSuffix(ReportForm form)
{
    switch (form) {
    case ReportForm::Html:
        return QStringLiteral(".html");
    case ReportForm::Pdf:
        return QStringLiteral(".pdf");
    case ReportForm::Markdown:
        return QStringLiteral(".md");
    case ReportForm::Json:
        break;
    }
    return QStringLiteral(".json");
}

ReportSource reportSourceOf(Document& document, const ReportRequest& request)
{
    core::ReportOptions options;
    options.check.cache = document.checkCache();
    options.payload = request.payloads ? core::PayloadForm::Text : core::PayloadForm::Hidden;
    options.length = request.length;
    options.ticket = request.ticket.toStdString();
    options.note = request.note.toStdString();
    options.backupRoot = request.backupRoot;
    options.showsPaths = request.localPaths;
    options.forPages = request.form != ReportForm::Json;
    if (document.mergedResults() != nullptr) {
        return {nullptr, {}, std::move(options), document.mergedResults(), resultFilesOf(document)};
    }

    for (const Pin& pin : Pins::of(document).list(request.dirs)) {
        options.pins.push_back(reportedPin(pin));
        options.pins.back().mayShowContents = request.contentsInFigures;
    }
    std::shared_ptr<const core::Case> subject = document.subject();
    if (core::CaseInput input = document.input(); document.partition() != nullptr && input.paths.size() <= 1) {
        input.paths = {pathOf(document)}; // rather than one of its files
        subject = std::make_shared<const core::Case>(subject->showing(std::move(input)));
    }
    return {subject, request.dirs, std::move(options)};
}

QString reportCommand(const Document& document, const ReportRequest& request)
{
    if (document.mergedResults() != nullptr) {
        return request.form == ReportForm::Pdf ? QString() : mergeCommand(document, request);
    }
    const std::vector<std::string> paths = reportedPaths(document, request);
    if (request.form == ReportForm::Pdf || paths.empty()) {
        return {};
    }
    std::string command = "seglens report";
    for (const std::string& path : paths) {
        command.append(" ").append(core::shellWord(path));
    }
    command += " -o " + core::shellWord(encodedName(request.file));
    if (document.starts().kind() != Starts::Kind::Auto) {
        command += document.starts().isClean() ? " --start clean" : " --start unclean";
    }
    command += core::sourceWords(document.statedSource()) + core::settingWords(document.given().settings);
    if (const auto now = document.now()) {
        command += " --now " + std::to_string(now->value);
    }
    if (request.payloads) {
        command += " --payload text";
    }
    command += contentOptions(request);
    return decodedName(command);
}

core::ReportLanguage reportLanguage(const QString& language)
{
    return core::reportLanguage(language.toStdString());
}

std::vector<core::ReportBlock> mergedBlocks(const ReportSource& source, const core::ReportLanguage& language)
{
    const std::vector<core::LocalPath> hidden =
        source.options.showsPaths ? std::vector<core::LocalPath>() : core::fromCommonFolder(source.resultFiles);
    return core::clusterBlocks(*source.merged, source.options, core::RunContext().clock(),
                               core::hidingPaths(language, hidden));
}

core::Result<core::Report> reportOf(const ReportSource& source, const core::RunContext& context)
{
    const core::Case subject =
        core::withBackupRoot(caughtUp(*source.subject, context), source.options.backupRoot, context);
    return core::makeReport(source.dirs.empty() ? subject : subject.narrowedTo(source.dirs), source.options, context);
}

core::Status writeReport(const ReportSource& source, const ReportRequest& request, const core::RunContext& context)
{
    if (source.merged != nullptr) {
        return writeMergedReport(source, request, context);
    }
    const std::string file = encodedName(request.file);
    if (core::liesIn(file, source.subject->inputs().front().opened)) {
        return core::makeError(core::Errc::Refused, TR("%1 is inside the directory being reported on"),
                               {core::arg::path(file)});
    }
    ASSIGN_OR_RETURN(const core::Report report, reportOf(source, context));
    if (request.form == ReportForm::Json) {
        return core::saveJsonReport(report, file, context);
    }
    return writePages(core::blocksOf(report, reportLanguage(request.language)), request, context);
}

} // namespace ui
