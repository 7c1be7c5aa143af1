// Reads the details of a partition on demand: its files, the bytes at a finding, and the density of its indexes. A
// report does not keep these for every partition, because a log directory can have millions of files.

#include "core/health/incident_text.h"
#include "core/report/indexes/index_entries.h"
#include "core/report/sheets/marked_place.h"
#include "core/report/tables/info_rows.h"
#include "core/report/ticket/report_indexes.h"
#include "core/report/ticket/report_parts.h"
#include "core/segment/lookup.h"

namespace core {

Result<PartitionDir> glancePartition(const Report& report, const ReportPartition& partition)
{
    const ReportLogDir& logDir = report.logDirs.at(partition.logDir);
    return glancePartition(logDir.directory, partition.localDir, logDir.root);
}

Result<std::shared_ptr<const ReportFiles>> readFiles(const Report& report, const ReportPartition& partition)
{
    Result<PartitionDir> glanced = glancePartition(report, partition);
    if (!glanced) {
        return glanced.error();
    }
    PartitionInfo info = lookAt(glanced.value());
    ReportFiles files{std::move(glanced).value(), std::move(info.glances), info.logEnd};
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

std::optional<ReportExcerpt> excerptAt(Bytes file, const Finding& finding, bool hidesRecords, bool followsFlip)
{
    constexpr std::uint64_t kExcerptBytes = 64;
    constexpr std::uint64_t kDumpLineBytes = 16;

    // The place is marked only if it is shorter than the excerpt. A flipped byte is marked alone.
    const FindingPlace& place = finding.places.front();
    ReportExcerpt excerpt{.markedFrom = place.filePos,
                          .markedTo = place.filePos + (place.length < kExcerptBytes ? place.length : 0)};
    std::uint64_t from = place.filePos;
    if (const std::optional<TextArg> flipped = factOf(finding, "flippedByte")) {
        excerpt.markedFrom = static_cast<std::uint64_t>(flipped->number);
        excerpt.markedTo = excerpt.markedFrom + 1;
        if (followsFlip && !hidesRecords && excerpt.markedFrom >= from + kExcerptBytes) {
            from = excerpt.markedFrom / kDumpLineBytes * kDumpLineBytes - kDumpLineBytes; // one line before the byte
        }
    }
    if (from >= file.size()) {
        return std::nullopt;
    }

    Bytes shown = file.subspan(from, std::min(file.size() - from, kExcerptBytes));
    // Bytes that are all zero reveal no record, so they are shown even if records are hidden.
    if (hidesRecords && std::ranges::any_of(shown, [](std::byte each) { return each != std::byte{0}; })) {
        // Only the header of a whole v2 batch is safe to show. Any other damage may be in the middle of a record.
        const std::optional<BatchHeader> batch =
            finding.has(Trait::WrongCrc | Trait::CorruptHeader) ? batchAt(file, from) : std::nullopt;
        if (!batch || batch->size != place.length || batch->magic != 2 || shown.size() < kMinBatchBytesV2) {
            return std::nullopt;
        }
        shown = shown.first(kMinBatchBytesV2);
    }

    excerpt.pos = FilePos{static_cast<std::int64_t>(from)};
    excerpt.bytes.assign(shown.begin(), shown.end());
    return excerpt;
}

std::vector<SheetFact> markedFacts(const Report& report, const Finding& finding, const RunContext& context)
{
    std::vector<SheetFact> facts;
    if (finding.places.empty()) {
        return facts;
    }

    const Result<MarkedPlace> place = readMarkedPlace(*report.input, finding, 0, context);
    if (const Mark mark = place ? place.value().mark : Mark(); mark.field != nullptr && mark.stored && mark.right) {
        facts.push_back({cell::asText(arg::name(std::string(mark.field->name))),
                         sentence(CORE_TEXT("core", "is %1, and should be %2"),
                                  {arg::number(*mark.stored), arg::number(*mark.right)})});
    }

    // For a finding in an index file, the row of its first entry says which fetches are affected.
    const std::optional<IndexFile> file = indexFileOf(finding.file);
    const auto partition = std::ranges::find(report.partitions, finding.dir, &ReportPartition::dir);
    if (!file || !finding.segment || partition == report.partitions.end() || partition->indexes == nullptr) {
        return facts;
    }
    const IndexHealth& health = partition->indexes->health;
    const std::size_t slot = finding.places.front().filePos / entryBytesOf(*file);
    const auto rows = readIndexRows(partition->files->partition, health.segments[health.rowOf(*finding.segment)], *file,
                                    slot, /*count=*/1, context);
    if (rows && !rows.value().empty() && !rows.value().front().effect.empty()) {
        facts.push_back({sentence(CORE_TEXT("core", "Effect")), rows.value().front().effect});
    }
    return facts;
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
            densities.push_back({base, segment->log.size, std::move(index).value()});
        }
    }
    return densities;
}

} // namespace core
