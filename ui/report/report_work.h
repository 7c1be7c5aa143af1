#pragma once
// Writing a report from the window: what it is made from, and the work of its job. No widgets here.

#include <QString>

#include "core/report/ticket/report.h"
#include "core/report/ticket/report_blocks.h"
#include "ui/document/pin.h"
#include "ui/document/stored_results.h"

namespace ui {

class Document;

enum class ReportForm : quint8 { Html, Pdf, Markdown, Json };
/// With its dot: ".html".
QString reportSuffix(ReportForm form);
/// The form that a file's name asks for, if any.
std::optional<ReportForm> formOfName(const QString& file);

struct ReportRequest {
    ReportForm form = ReportForm::Html;
    QString language = {}; // of languages(); JSON is always English
    bool payloads = false; // bytes of keys, values and headers as text
    QString file = {};
    std::vector<std::string> dirs = {}; // of a log dir, these partitions alone; empty: all
    core::ReportLength length = core::ReportLength::Standard;
    QString ticket = {};
    QString note = {};
    std::string backupRoot = {};
    bool localPaths = false;
    bool contentsInFigures = false; // the pinned figures may show keys, values and headers, also without `payloads`
    bool ofOpenPartition = false;   // rather than of the case that it was chosen from
    core::ShownZone zone = {};
};

/// Whether the open partition was chosen from a case, which a report then covers.
bool isInReportedCase(const Document& document);

/// The pins that the report is about, in the order of their figures.
std::vector<Pin> pinsOfReport(Document& document, const ReportRequest& request);

/// What is open, as a report sees it.
struct ReportSource {
    std::shared_ptr<const core::Case> subject;
    std::vector<std::string> dirs; // empty: all that is shown
    core::ReportOptions options;
    SharedResults merged = {}; // instead of `subject`
    std::vector<std::string> resultFiles = {};
};
/// The document must have its settings, or merged results.
ReportSource reportSourceOf(Document& document, const ReportRequest& request);

/// The same as a command line; empty where that cannot write it.
QString reportCommand(const Document& document, const ReportRequest& request);

/// Sentences of a file in this language, and with times in this zone.
core::ReportLanguage reportLanguage(const QString& language, const core::ShownZone& zone = {});

/// The page about `source.merged`. It reads nothing.
std::vector<core::ReportBlock> mergedBlocks(const ReportSource& source, const core::ReportLanguage& language);

/// Reads, checks and predicts. Blocks: for a job.
core::Result<core::Report> reportOf(const ReportSource& source, const core::RunContext& context);

/// The same, and writes. Blocks: for a job. Refused for a file of what the report is about.
core::Status writeReport(const ReportSource& source, const ReportRequest& request, const core::RunContext& context);

} // namespace ui
