#include "core/report/evidence/illustrate.h"

#include <algorithm>

#include "core/diagnosis/log/corrupt_places.h"
#include "core/io/path.h"
#include "core/report/evidence/field_figure.h"
#include "core/report/evidence/index_figure.h"
#include "core/report/evidence/log_figure.h"
#include "core/report/evidence/segment_grid.h"

namespace core {

namespace {

/// Settings and server logs are never drawn, because the lines around a place can have passwords and host names.
bool isShownAsFields(const Finding& finding)
{
    switch (parseFileName(lastName(finding.file)).kind) {
    case FileKind::Log:
        return blamesRecord(finding);
    case FileKind::ProducerSnapshot:
        return markOf(finding, 0).field != nullptr; // otherwise the file is corrupt, and its bytes can be anything
    case FileKind::LeaderEpochCheckpoint:
    case FileKind::RecoveryPointCheckpoint:
    case FileKind::LogStartCheckpoint:
    case FileKind::ReplicationCheckpoint:
    case FileKind::CleanerCheckpoint:
        return true;
    default:
        return false;
    }
}

/// Among several log directories, a finding names a top-level file by its path. The format goes by the name alone.
Finding withPlainFileName(Finding finding)
{
    if (finding.dir.empty() && finding.file != lastName(finding.file)) {
        finding.dir = parentPath(finding.file);
        finding.file = lastName(finding.file);
    }
    return finding;
}

/// A log that has lost its end has no corrupt byte, and only the entries that point past that end show it.
bool hasIntactLog(const NearbySegments& segments, const EvidenceFiles& files)
{
    const auto castsDoubt = [&](const Finding& each) {
        return each.segment == segments.subject && (!indexFileOf(each.file) || each.has(Trait::DanglingEntry));
    };
    return files.isFullyRead && std::ranges::none_of(segments.problems, castsDoubt);
}

std::optional<Illustration> ofIndexEntry(const Finding& finding, const NearbySegments& segments,
                                         const EvidenceFiles& files, PayloadForm payload, const RunContext& context)
{
    if (finding.places.empty() || !indexFileOf(finding.file) || finding.segment != segments.subject) {
        return std::nullopt;
    }

    const SegmentIndexHealth& health = segments.indexes.segments[segments.indexes.rowOf(segments.subject)];
    std::optional<Illustration> entry = illustrateIndexEntry(*files.partition, health, finding, payload, context);
    if (entry && !entry->remark.empty() && entry->remark != finding.sentence && hasIntactLog(segments, files)) {
        entry->remark = sentence(TR("%1 The segment's log is intact."), {entry->remark});
    }
    return entry;
}

Illustration ofSegmentFiles(const Finding& finding, const NearbySegments& segments, const PartitionDir& partition)
{
    Illustration grid{.figure = segmentGridFigure(segments, partition), .showsFirstPlaceOnly = false};
    if (finding.has(Trait::MissingIndex) && finding.count == 1) {
        grid.heading = sentence(finding.has(Trait::TimeIndex) ? TR("Segment %1 has no time index")
                                                              : TR("Segment %1 has no offset index"),
                                {arg::number(segments.subject.value)});
        grid.remark = finding.broker;
    }
    return grid;
}

} // namespace

Illustrator::Illustrator(PayloadForm payload, std::uint64_t limitBytes, const RunContext& context)
    : payload_(payload)
    , bytesLeft_(limitBytes)
    , context_(context)
{
}

std::optional<Illustration> Illustrator::illustrate(const Finding& finding, const EvidenceFiles& files)
{
    // The files that a server log names may have changed since, or may not have been sent.
    if (finding.has(Trait::Logged)) {
        return std::nullopt;
    }
    if (!finding.places.empty() && isShownAsFields(finding)) {
        const Result<MarkedPlace> place = readMarkedPlace(files.input, withPlainFileName(finding), 0, context_);
        if (place && !place.value().cells.empty()) {
            return illustrateFields(place.value(), payload_);
        }
    }

    const std::optional<Offset> base = segmentBlamedBy(finding);
    if (files.partition == nullptr || !base) {
        return std::nullopt;
    }
    if (std::optional<Illustration> bytes = ofLogBytes(finding, *files.partition)) {
        return bytes;
    }

    const NearbySegments segments = segmentsAround(*base, *files.partition, files.problems);
    if (std::optional<Illustration> entry = ofIndexEntry(finding, segments, files, payload_, context_)) {
        return entry;
    }
    return ofSegmentFiles(finding, segments, *files.partition);
}

/// The check has read nothing twice, and so has found only some of them.
CopiesBySegment Illustrator::copiesIn(const Finding& finding, const PartitionDir& partition, const Segment& segment)
{
    CopySearch search(partition);
    addCorruptPlaces(search, partition, finding, context_);
    search.followHeaders(context_);
    if (!search.isDone() && segment.log.size <= bytesToSearch_) {
        bytesToSearch_ -= segment.log.size;
        search.searchOwnFiles(context_);
    }

    const auto searchIfSmall = [&](const PartitionDir& source) {
        if (!search.isDone() && source.logBytes() <= bytesToSearch_) {
            bytesToSearch_ -= source.logBytes();
            search.searchPartition(source, context_);
        }
    };
    searchIfSmall(partition);

    const std::string logDir = folderAbove(partition.dir);
    for (const DirEntry& entry :
         search.isDone() ? std::vector<DirEntry>() : namesOrNone(*partition.directory, logDir)) {
        const std::string dir = joinPath(logDir, entry.name);
        const bool isWorthReading =
            !search.isDone() && bytesToSearch_ > 0 && dir != partition.dir && parsePartitionDirName(entry.name);
        if (const auto other = isWorthReading ? glancePartition(partition.directory, dir, partition.root) : Error{}) {
            // Opening a directory takes about as long as searching so many bytes.
            bytesToSearch_ -= std::min(bytesToSearch_, std::uint64_t{256} << 10);
            searchIfSmall(other.value());
        }
    }
    return search.copies();
}

std::optional<Illustration> Illustrator::ofLogBytes(const Finding& finding, const PartitionDir& partition)
{
    // The grid shows both sides of a gap between two segments.
    if (isGapBeforeSegment(finding)) {
        return std::nullopt;
    }

    const auto segment =
        std::ranges::find_if(partition.segments, [&](const Segment& each) { return each.log.name == finding.file; });
    if (segment == partition.segments.end() || finding.places.empty() || finding.places.front().length > bytesLeft_) {
        return std::nullopt;
    }

    bytesLeft_ -= finding.places.front().length;
    const std::optional<LogScene> scene =
        readLogScene(partition, *segment, finding, copiesIn(finding, partition, *segment), context_);
    // A running broker can have replaced the corrupt batch since the check.
    if (!scene || (scene->isValidBatch && finding.has(Trait::WrongCrc))) {
        return std::nullopt;
    }
    return illustrateLog(*scene, finding, payload_);
}

} // namespace core
