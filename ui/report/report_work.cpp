#include "ui/report/report_work.h"

#include "core/base/shell_word.h"
#include "core/case/open_case.h"
#include "core/case/option_words.h"
#include "core/cluster/cluster_output.h"
#include "core/cluster/cluster_page.h"
#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/headlines/problem_words.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/report/ticket/report_file.h"
#include "core/report/ticket/report_page.h"
#include "ui/document/case_check.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"
#include "ui/document/pins.h"
#include "ui/report/report_pdf.h"

#include <QFileInfo>

namespace ui {

namespace {

/// Where it is on disk, or the archive that it is in.
std::string pathOf(const Document& document)
{
    const core::Opened& opened = document.glance().opened;
    const std::optional<std::string> logDir = opened.directory->diskPath();
    return logDir ? core::joinPath(*logDir, opened.partitionDir) : encodedName(document.path());
}

/// Adds the server logs and the settings that the user gave to `paths`, which replace the data paths unless empty.
std::vector<std::string> withEvidencePaths(std::vector<std::string> paths, const Document& document)
{
    const bool keepsDataPaths = paths.empty();
    for (const QString& given : document.paths()) {
        if (keepsDataPaths || std::ranges::count(document.glance().dataPaths, encodedName(given)) == 0) {
            paths.push_back(encodedName(given));
        }
    }
    return paths;
}

/// What `seglens report` needs for the same partitions. Empty for a part of an archive, which has no path.
std::vector<std::string> reportedPaths(const Document& document, const ReportRequest& request)
{
    const Glance& glance = document.glance();
    const bool coversCase = isInReportedCase(document) && !request.ofOpenPartition;
    if (coversCase && glance.opened.archive == nullptr) {
        std::vector<std::string> paths;
        for (const core::CaseLogDir& logDir : document.wholeCase()->logDirs()) {
            paths.push_back(logDir.directory->displayPath(""));
        }
        return withEvidencePaths(std::move(paths), document);
    }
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
    return withEvidencePaths(std::move(paths), document);
}

/// The titles of the case's problems that also concern other partitions than those of the report.
std::vector<core::Text> problemsOutsideOf(const Document& document, const ReportRequest& request)
{
    std::set<std::string> reported{""}; // a report has the files of its log dir
    if (const core::PartitionDir* const partition = document.partition()) {
        reported.insert(core::lastName(partition->dir));
    }
    std::ranges::transform(request.dirs, std::inserter(reported, reported.end()), core::lastName);

    std::vector<core::Text> titles;
    const SharedAssessment whole = Checks::of(document).caseAssessment();
    if (whole == nullptr || reported.size() == 1) {
        return titles;
    }
    const core::AnswerScope isOutside = [&](std::size_t finding) {
        return !reported.contains(core::lastName(whole->findings[finding].partition()));
    };
    constexpr std::size_t kMostTitles = 8;
    const std::vector<const core::CaseIncident*> problems = core::leadOf(*whole, isOutside).problems;
    for (const core::CaseIncident* const each : std::span(problems).first(std::min(problems.size(), kMostTitles))) {
        titles.push_back(core::incidentAmong(*whole, *each, isOutside).title);
    }
    if (problems.size() > kMostTitles) {
        titles.push_back(core::sentence(TR("%1 more"),
                                        {core::arg::count(static_cast<std::int64_t>(problems.size() - kMostTitles))}));
    }
    return titles;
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
    const core::ReportLanguage language = reportLanguage(request.language, request.zone);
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
        return writePages(mergedBlocks(source, reportLanguage(request.language, request.zone)), request, context);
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

std::optional<ReportForm> formOfName(const QString& file)
{
    static const QHash<QString, ReportForm> forms{
        {QStringLiteral("html"), ReportForm::Html},         {QStringLiteral("htm"), ReportForm::Html},
        {QStringLiteral("pdf"), ReportForm::Pdf},           {QStringLiteral("md"), ReportForm::Markdown},
        {QStringLiteral("markdown"), ReportForm::Markdown}, {QStringLiteral("json"), ReportForm::Json}};
    const auto found = forms.constFind(QFileInfo(file.trimmed()).suffix().toLower());
    return found != forms.cend() ? std::optional(*found) : std::nullopt;
}

std::vector<Pin> pinsOfReport(Document& document, const ReportRequest& request)
{
    const bool coversCase = isInReportedCase(document) && !request.ofOpenPartition;
    return coversCase ? Pins::of(document).listOfCase() : Pins::of(document).list(request.dirs);
}

ReportSource reportSourceOf(Document& document, const ReportRequest& request)
{
    core::ReportOptions options;
    options.check.cache = document.checkCache();
    options.check.copies = KeptWork::of(document).copies();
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

    for (const Pin& pin : pinsOfReport(document, request)) {
        options.pins.push_back(reportedPin(pin));
        options.pins.back().mayShowContents = request.contentsInFigures;
    }
    if (isInReportedCase(document) && !request.ofOpenPartition) {
        return {document.wholeCase(), {}, std::move(options)};
    }
    options.problemsOutside = problemsOutsideOf(document, request);
    std::shared_ptr<const core::Case> subject = document.subject();
    if (core::CaseInput input = document.input(); document.partition() != nullptr && input.paths.size() <= 1) {
        input.paths = {pathOf(document)}; // rather than one of its files
        subject = std::make_shared<const core::Case>(subject->showing(std::move(input)));
    }
    return {subject, request.dirs, std::move(options)};
}

bool isInReportedCase(const Document& document)
{
    const bool wasCaseShown = Checks::of(document).caseCheck().state() != CheckState::Idle;
    return document.partition() != nullptr && document.wholeCase() != nullptr && wasCaseShown;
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

core::ReportLanguage reportLanguage(const QString& language, const core::ShownZone& zone)
{
    return core::reportLanguage(language.toStdString(), zone);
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
    return writePages(core::blocksOf(report, reportLanguage(request.language, request.zone)), request, context);
}

} // namespace ui
