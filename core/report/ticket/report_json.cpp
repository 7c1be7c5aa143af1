#include "core/base/escape.h"
#include "core/report/command_output/finding_rows.h"
#include "core/report/command_output/follow_up_json.h"
#include "core/report/command_output/info_rows.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/command_output/permission_json.h"
#include "core/report/command_output/setting_rows.h"
#include "core/report/command_output/start_rows.h"
#include "core/report/text/document.h"
#include "core/report/text/json_writer.h"
#include "core/report/ticket/report_file.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_tables.h"

namespace core {

namespace {

void writeFindings(JsonWriter& json, const std::vector<ReportFinding>& findings, const Report& report)
{
    const PayloadForm form = report.payload;
    json.beginArray();
    for (const ReportFinding& one : findings) {
        json.beginObject();
        writeFinding(json, {}, one.finding, fixesOf(report.assessment.get()));
        json.key("excerpt");
        if (one.excerpt) {
            std::string bytes;
            appendPayloadJson(bytes, Bytes(one.excerpt->bytes), form == PayloadForm::Base64 ? form : PayloadForm::Hex);
            json.beginObject();
            json.member("pos", one.excerpt->pos.value);
            json.key("bytes").raw(bytes);
            json.endObject();
        } else {
            json.null();
        }
        json.endObject();
    }
    json.endArray();
}

std::string_view depthName(Depth depth)
{
    switch (depth) {
    case Depth::Glance:
        return "glance";
    case Depth::Walk:
        return "walk";
    case Depth::Decode:
        break;
    }
    return "decode";
}

template <class Item>
void writeObjects(JsonWriter& json, std::string_view key, const std::vector<Item>& items,
                  void (*writeMembers)(JsonWriter&, const Item&))
{
    json.key(key).beginArray();
    for (const Item& item : items) {
        json.beginObject();
        writeMembers(json, item);
        json.endObject();
    }
    json.endArray();
}

std::optional<std::string> unlessEmpty(const std::string& text)
{
    return text.empty() ? std::nullopt : std::optional(text);
}

void writeFindingReference(JsonWriter& json, const Finding& finding)
{
    json.member("id", finding.id);
    json.member("dir", unlessEmpty(escapeName(finding.dir)));
    json.member("file", unlessEmpty(escapeName(finding.file)));
    json.member("sentence", english(finding.sentence));
}

void writeReportIncident(JsonWriter& json, const ReportIncident& incident, const CaseFixes& fixes)
{
    writeFindingReference(json, incident.cause.finding);
    json.member("severity", severityName(incident.severity));
    json.member("fix", english(fixes.fixOf(incident.fix).how));
    writeIncidentSteps(json, incident.told);
    const auto reference =
        +[](JsonWriter& out, const Finding* const& finding) { writeFindingReference(out, *finding); };
    writeObjects(json, "related", incident.related, reference);
    writeObjects(json, "similar", incident.repeats, reference);
}

void writeVersion(JsonWriter& json, const ReportVersion& version)
{
    json.member("release", releaseText(version.release));
    json.member("outcome", version.outcome);
    json.member("lostRecords", version.lostRecords);
    json.member("sentence", english(version.sentence));
}

void writeReportLogDir(JsonWriter& json, const ReportLogDir& logDir)
{
    json.member("path", escapeName(logDir.path));
    json.member("nodeId", metaValue(logDir, "node.id"));
    json.member("clusterId", metaValue(logDir, "cluster.id"));
    json.member("directoryId", metaValue(logDir, "directory.id"));
    json.member("cleanShutdown", logDir.root->known ? std::optional(logDir.root->cleanMarker) : std::nullopt);
    json.member("versionScope", unlessEmpty(english(logDir.versionScope)));
    writeObjects(json, "versions", logDir.versions, writeVersion);
}

void writeRepairStep(JsonWriter& json, const JournalStep& step)
{
    const auto [before, after] = beforeAndAfter(step);
    json.member("kind", stepKindName(step.kind));
    json.member("path", escapeName(step.path));
    json.member("before", english(before));
    json.member("after", english(after));
}

void writePastRepair(JsonWriter& json, const Journal& repair)
{
    json.member("startedMs", repair.startedMs);
    json.member("command", repair.command);
    json.member("completed", repair.state == ChangeRecord::State::Done);
    writeObjects(json, "steps", repair.steps, writeRepairStep);
}

void writeReportedPin(JsonWriter& json, const ReportPin& pin)
{
    json.member("dir", unlessEmpty(escapeName(pin.dir)));
    json.member("file", unlessEmpty(escapeName(pin.file)));
    json.member("offset", pin.offset ? std::optional(pin.offset->value) : std::nullopt);
    json.member("filePos", pin.pos ? std::optional(pin.pos->value) : std::nullopt);
    json.member("note", pin.caption);
}

void writeChecksum(JsonWriter& json, const ReportChecksum& checksum)
{
    json.member("path", escapeName(checksum.path));
    json.member("size", checksum.size);
    json.member("sha256", checksum.sha256);
}

void writeDensity(JsonWriter& json, const ReportDensity& density)
{
    json.member("segment", density.segment.value);
    json.member("entries", density.index.offsetFill.entries);
    json.member("medianSpacing", density.index.medianSpacing);
    json.member("p95Spacing", density.index.p95Spacing);
    json.member("largestSpacing", density.index.largestSpacing);
    json.member("interval", density.index.interval);
}

/// The commands that change something, and the steps up to the first of them.
void writeCommands(JsonWriter& json, const Report& report)
{
    std::string hint;
    bool any = false;
    json.key("commands").beginArray();
    for (const Step& step : report.assessment->steps) {
        hint += any ? "" : (hint.empty() ? "" : " ") + english(step.text);
        const bool awaitsCopy = step.takesCopy && step.kind != StepSpec::Fetch; // it has a placeholder for that
        if (!step.command.empty() && step.kind != StepSpec::Check && !awaitsCopy) {
            any = true;
            json.value(step.command);
        }
    }
    json.endArray();
    json.member("commandsHint", unlessEmpty(hint));
}

void writeTicketMembers(JsonWriter& json, const Report& report)
{
    json.member("ticket", unlessEmpty(report.ticket));
    json.member("note", unlessEmpty(report.note));
    json.member("release", releaseText(report.settings.release));
    writeCommands(json, report);
    writeSteps(json.key("steps"), report.assessment->steps);

    const CaseFixes& fixes = fixesOf(report.assessment.get());
    json.key("incidents").beginArray();
    for (const ReportIncident& incident : report.incidents) {
        json.beginObject();
        writeReportIncident(json, incident, fixes);
        json.endObject();
    }
    json.endArray();
    writeLogAnswers(json, report.assessment->answers, fixes);

    writeObjects(json, "logDirs", report.logDirs, writeReportLogDir);
    writeObjects(json, "repairs", report.repairs, writePastRepair);
    writeFollowUps(json, report.assessment->followUps.get());
    json.member("beforeRepair", unlessEmpty(report.beforeRepair ? english(report.beforeRepair->headline) : ""));
    writeObjects(json, "bookmarks", allowedPins(report), writeReportedPin);
    writeObjects(json, "checksums", report.checksums, writeChecksum);
    writeSentences(json, "omitted", report.omitted);
}

void writeReportPartition(JsonWriter& json, const Report& report, const ReportPartition& partition)
{
    json.beginObject();
    json.member("dir", escapeName(partition.dir));
    if (const auto files = partition.files != nullptr ? partition.files : readFiles(report, partition)) {
        json.key("info").beginObject();
        writePartitionInfo(json, {&files.value()->partition, files.value()->glances, files.value()->logEnd});
        json.endObject();
    } else {
        json.key("info").null();
        json.member("error", files.error().detail);
    }
    json.key("settings");
    writeSettings(json, settingValues(settingsOf(report, partition)));
    writeObjects(json, "density", partition.densities, writeDensity);
    json.key("findings");
    writeFindings(json, partition.findings, report);
    json.key("start");
    if (partition.start != nullptr) {
        json.beginObject();
        writePartitionStart(json, report.start != nullptr ? *report.start : *partition.prediction, *partition.start);
        json.endObject();
    } else {
        json.null();
    }
    json.endObject();
}

} // namespace

void writeReport(JsonWriter& json, const Report& report, const std::function<bool()>& isStopped)
{
    json.member("title", report.title);
    json.member("path", report.path);
    json.member("madeMs", report.madeMs);
    json.member("depth", depthName(report.depth));
    json.key("settings");
    writeSettings(json, settingValues(settingsOf(report)));
    json.key("verdict");
    writeVerdict(json, *report.assessment);
    writeStartPermission(json.key("startPermission"), report.assessment->startPermission);
    json.key("scanned").beginObject();
    json.member("bytes", report.scanned.bytes);
    json.member("batches", report.scanned.batches);
    json.member("records", report.scanned.records);
    json.endObject();
    writeSentences(json, "notLookedAt", report.verdict.notChecked);
    json.key("start");
    if (report.start != nullptr) {
        json.beginObject();
        writeStart(json, *report.start);
        json.endObject();
    } else {
        json.null();
    }
    json.key("findings");
    writeFindings(json, report.rootFindings, report);
    writeTicketMembers(json, report);
    json.key("partitions").beginArray();
    for (const ReportPartition& partition : report.partitions) {
        if (!isStopped || !isStopped()) {
            writeReportPartition(json, report, partition);
        }
    }
    json.endArray();
}

Status saveJsonReport(const Report& report, const std::string& file, const RunContext& context)
{
    return writeUserFile(file, [&](const auto& append) {
        Status written = Done{};
        DocumentWriter document(OutputFormat::Json, false, "report", [&](std::string_view text) {
            written = append(std::as_bytes(std::span(text)));
            return static_cast<bool>(written);
        });
        document.begin();
        document.member("report", [&](JsonWriter& json) {
            json.beginObject();
            writeReport(json, report, [&] { return !written || context.stopRequested(); });
            json.endObject();
        });
        document.end();
        return context.stopRequested() ? Status(Error{Errc::Cancelled, "the report was cancelled"}) : written;
    });
}

} // namespace core
