// Reads the details of a partition on demand: its files, the bytes at a finding, and the density of its indexes. A
// report does not keep these for every partition, because a log directory can have millions of files.

#include "core/report/command_output/info_rows.h"
#include "core/report/ticket/report_parts.h"

namespace core {

Result<PartitionDir> glancePartition(const Report& report, const ReportPartition& partition)
{
    const ReportLogDir& logDir = report.logDirs.at(partition.logDir);
    return glancePartition(logDir.directory, partition.localDir, logDir.root);
}

Result<std::shared_ptr<const ReportFiles>> readFiles(const Report& report, const ReportPartition& partition)
{
    ASSIGN_OR_RETURN(PartitionDir glanced, glancePartition(report, partition));
    PartitionInfo info = lookAt(glanced);
    ReportFiles files{std::move(glanced), std::move(info.glances), info.logEnd};
    // Findings name a partition as in the input, such as "broker-1/orders-0", so the files are named the same way.
    files.partition.dir = partition.dir;
    files.partition.directory = report.input;
    return std::make_shared<const ReportFiles>(std::move(files));
}

Settings settingsOf(const Report& report, const ReportPartition& partition)
{
    const std::string topic = parsePartitionDirName(partition.localDir).value_or(PartitionDirName{}).topic;
    return report.logDirs.at(partition.logDir).broker.settingsOf(topic);
}

Settings settingsOf(const Report& report)
{
    return report.partitions.size() == 1 ? settingsOf(report, report.partitions.front()) : report.settings;
}

std::optional<ReportExcerpt> excerptAt(Bytes file, const Finding& finding)
{
    constexpr std::uint64_t kExcerptBytes = 64;
    const std::uint64_t from = finding.places.front().filePos;
    if (from >= file.size()) {
        return std::nullopt;
    }
    const Bytes shown = file.subspan(from, std::min(file.size() - from, kExcerptBytes));
    return ReportExcerpt{FilePos{static_cast<std::int64_t>(from)}, {shown.begin(), shown.end()}};
}

std::vector<ReportDensity> densitiesOf(const ReportPartition& partition, const Settings& settings,
                                       const RunContext& context)
{
    constexpr std::size_t kMaxSegments = 3;
    const PartitionDir& files = partition.files->partition;
    // The first few segments with a problem are measured, or else the largest segment.
    std::set<Offset> bases;
    for (const ReportFinding& each : partition.findings) {
        if (isProblem(each.finding) && each.finding.segment && bases.size() < kMaxSegments) {
            bases.insert(*each.finding.segment);
        }
    }
    if (bases.empty() && !files.segments.empty()) {
        bases.insert(
            std::ranges::max_element(files.segments, {}, [](const Segment& each) { return each.log.size; })->base);
    }

    std::vector<ReportDensity> densities;
    for (const Offset base : bases) {
        const Segment* const segment = files.segment(base);
        if (segment == nullptr || !segment->index || segment->log.size == 0) {
            continue;
        }
        // An unreadable index is skipped here, because the check reports it.
        if (auto index = indexDensity(files, *segment, settings, /*columns=*/1, context)) {
            densities.push_back({base, std::move(index).value()});
        }
    }
    return densities;
}

} // namespace core
