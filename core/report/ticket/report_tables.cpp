// Turns parts of a finished Report into table cells and labelled lines. Nothing is read from disk here.
//
// A ReportPartition is one replica. Its `dir` is its path in the input, such as "broker-1/orders-0", and `localDir` is
// "orders-0". It is `detailed` if it has a section of its own, and `complete` if it was fully checked. A problem is a
// finding above the severity info. A Journal is the record of one repair, with a step for each change to a file. `root`
// has the files at the top of a log dir: `known` if they were given, and `cleanMarker` for the clean shutdown file.

#include "core/report/ticket/report_tables.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

#include "core/base/escape.h"
#include "core/base/stray_text.h"

namespace core {

namespace {

SheetCell cellOf(const std::optional<std::string>& text)
{
    return text ? arg::name(*text) : SheetCell();
}

Text contentCell(const std::optional<Fingerprint>& content)
{
    // Without a fingerprint, the file does not exist.
    return content ? sentence("%1, CRC-32 %2", {arg::fileSize(content->size), arg::hex32(content->crc32)})
                   : sentence(TR("absent"));
}

Text attributeCell(const FileAttributes& attributes)
{
    return cell::asText(arg::name(fmt::format("{}:{} {:04o} {}", attributes.uid, attributes.gid, attributes.mode,
                                              englishTime(mtimeMsOf(attributes.mtimeSeconds)))));
}

Text worstCell(const ReportPartition& partition)
{
    // The findings are sorted worst first.
    for (const ReportFinding& each : partition.findings) {
        if (isProblem(each.finding)) {
            return findingTitle(each.finding);
        }
    }
    return sentence(partition.complete ? TR("none") : TR("Not fully checked"));
}

} // namespace

bool isEmptyAndHealthy(const ReportPartition& partition)
{
    return partition.logBytes == 0 && partition.complete &&
           std::ranges::none_of(partition.findings, [](const ReportFinding& each) { return isProblem(each.finding); });
}

std::optional<std::string> metaValue(const ReportLogDir& logDir, const std::string& key)
{
    if (const std::string* value = logDir.root->meta ? logDir.root->meta->find(key) : nullptr) {
        return shownIdentifier(*value);
    }
    // In ZooKeeper mode, the file has broker.id instead of node.id.
    return key == "node.id" ? metaValue(logDir, "broker.id") : std::nullopt;
}

std::vector<SheetFact> identityLines(const Report& report)
{
    std::vector<SheetFact> lines;
    const auto add = [&](const char* label, const std::string& value) {
        if (!value.empty()) {
            lines.push_back(cell::fact(label, arg::name(value)));
        }
    };
    const auto distinct = [&](const char* key) {
        std::set<std::string> seen;
        std::string values;
        for (const ReportLogDir& logDir : report.logDirs) {
            if (const auto value = metaValue(logDir, key); value && seen.insert(*value).second) {
                values += (values.empty() ? "" : ", ") + *value;
            }
        }
        return values;
    };

    add(TR("Path"), report.showsPaths ? report.path : "");
    add(TR("Broker ID"), distinct("node.id"));
    add(TR("Cluster ID"), distinct("cluster.id"));
    add(TR("Checked for Kafka version"), releaseText(report.settings.release));
    lines.push_back(cell::fact(TR("Generated at"), arg::time(report.madeMs)));
    return lines;
}

Text repairTitle(const Journal& repair)
{
    return sentence(repair.state == ChangeRecord::State::Done ? TR("%1: completed")
                                                              : TR("%1: incomplete, so some steps are not in effect"),
                    {arg::time(repair.startedMs)});
}

std::pair<Text, Text> beforeAndAfter(const JournalStep& step)
{
    const Text present = sentence(TR("present"));
    switch (step.kind) {
    case StepKind::MakeDir:
        return {contentCell({}), present};
    case StepKind::Rename:
    case StepKind::RenameDir:
        return {present, sentence(TR("renamed to %1"), {arg::path(step.to)})};
    case StepKind::MoveOut:
        return {present, sentence(TR("moved into the backup"))};
    case StepKind::MoveIn:
        return {contentCell({}), sentence(TR("moved here from %1"), {arg::path(step.to)})};
    // A change of owner, mode or modification time.
    case StepKind::Attributes:
        return {attributeCell(step.attributes), attributeCell(step.attributesAfter.value_or(step.attributes))};
    case StepKind::Truncate: // exact positions, because a rounded size would hide a truncation of a few bytes
        return {sentence(TR("ends at position %1"), {cell::count(step.size)}),
                sentence(TR("ends at position %1"), {cell::count(step.after ? step.after->size : 0)})};
    default:
        return {contentCell(step.before), contentCell(step.after)};
    }
}

SheetTable repairTable(std::span<const JournalStep> steps)
{
    SheetTable table{"repair", TR("Files before and after the repair"), {TR("File"), TR("Before"), TR("After")}};
    for (const JournalStep& step : steps) {
        const auto [before, after] = beforeAndAfter(step);
        table.rows.push_back({{arg::path(step.path), before, after}});
    }
    return table;
}

SheetTable versionTable(const ReportLogDir& logDir)
{
    SheetTable table{"versions", "", {TR("Kafka versions"), TR("Next startup")}, logDir.versionScope};
    for (const ReportVersion& version : logDir.versions) {
        // Neighbouring versions with the same outcome share a row.
        if (!table.rows.empty() && std::get<Text>(table.rows.back().cells.back()) == version.sentence) {
            std::get<TextArg>(table.rows.back().cells.front()).text += ", " + releaseText(version.release);
        } else {
            table.add({{arg::name(releaseText(version.release)), version.sentence}});
        }
    }
    return table;
}

SheetTable logDirTable(const Report& report)
{
    SheetTable table{"log-dirs",
                     TR("IDs from meta.properties"),
                     {TR("Path"), TR("Broker ID"), TR("Cluster ID"), TR("Directory ID"), TR("Clean shutdown file")}};
    for (const ReportLogDir& logDir : report.logDirs) {
        table.add({{arg::path(logDir.path), cellOf(metaValue(logDir, "node.id")),
                    cellOf(metaValue(logDir, "cluster.id")), cellOf(metaValue(logDir, "directory.id")),
                    logDir.root->known ? presenceText(logDir.root->cleanMarker) : SheetCell()}});
    }
    return table;
}

SheetTable withWorstFindings(SheetTable segments, const ReportPartition& partition)
{
    const PartitionDir& files = partition.files->partition;
    std::map<std::size_t, Text> problems; // by row
    for (const ReportFinding& each : partition.findings) {
        const Segment* const segment = each.finding.segment ? files.segment(*each.finding.segment) : nullptr;
        if (segment != nullptr && isProblem(each.finding)) {
            const auto row = static_cast<std::size_t>(segment - files.segments.data());
            // The findings are sorted worst first, so the first one of a segment stays.
            problems.try_emplace(row, findingTitle(each.finding));
        }
    }
    if (problems.empty()) {
        return segments;
    }

    segments.columns.insert(segments.columns.begin() + 1, TR("Worst finding"));
    for (std::size_t i = 0; i < segments.rows.size(); ++i) {
        std::vector<SheetCell>& cells = segments.rows[i].cells;
        cells.insert(cells.begin() + 1, problems.contains(i) ? SheetCell(problems[i]) : SheetCell());
    }
    return segments;
}

SheetTable partitionTable(const Report& report)
{
    std::multimap<std::pair<std::string, std::int64_t>, const ReportPartition*> sorted; // by topic and number
    for (const ReportPartition& each : report.partitions) {
        if (!isEmptyAndHealthy(each)) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(each.localDir);
            const std::string& topic = name ? name->topic : each.localDir;
            const std::int64_t number = name ? name->partition : 0;
            sorted.emplace(std::pair(topic, number), &each);
        }
    }

    SheetTable table{"overview",
                     TR("Offsets and checkpoints of each replica"),
                     {TR("Partition"), TR("Log start offset"), TR("Log end offset"), TR("Recovery point"),
                      TR("High watermark"), TR("Log size"), TR("Worst finding")}};
    for (const auto& [key, each] : sorted) {
        table.rows.push_back({{arg::path(each->dir), cell::knownOffset(each->logStart), cell::knownOffset(each->logEnd),
                               cell::knownOffset(each->recoveryPoint), cell::knownOffset(each->highWatermark),
                               arg::fileSize(each->logBytes), worstCell(*each)}});
    }
    return table;
}

} // namespace core
