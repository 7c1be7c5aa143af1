#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/io/path_status.h"
#include "core/storage/segment/nested_data.h"

namespace core {

namespace {

bool endsInZeros(const PartitionDir& partition, const std::optional<DirEntry>& index)
{
    if (!index || !index->readable || index->size < kOffsetEntryBytes) {
        return false;
    }
    const Result<FileContent> content = openFile(partition, index->name);
    if (!content || content.value().size() < kOffsetEntryBytes) {
        return false;
    }
    const std::uint64_t last = content.value().size() - kOffsetEntryBytes;
    return content.value().skipHole(last) == content.value().size() ||
           isZero(content.value().bytes(last, kOffsetEntryBytes));
}

std::uint64_t missingRoom(const std::optional<DirEntry>& index, std::uint64_t full)
{
    const std::uint64_t allocated = index ? index->allocated : 0;
    return full > allocated ? full - allocated : 0;
}

PartitionFacts factsOfPartition(const PartitionDir& partition, const Settings& settings)
{
    PartitionFacts facts;
    facts.dir = partition.dir;
    facts.name = partition.name;
    facts.logBytes = partition.logBytes();
    facts.compressedLogs = partition.segments.empty() && !compressedLogsOf(partition).empty();
    if (partition.metadata && !partition.metadata->fault) {
        facts.topicId = partition.metadata->topicId;
    }
    for (const Segment& segment : partition.segments) {
        ++facts.logs;
        facts.logsWithoutIndex += std::uint64_t{segment.log.size > 0 && !segment.index};
    }
    if (partition.segments.empty()) {
        return facts;
    }
    const Segment& active = partition.segments.back();
    facts.activeHasData = active.log.size > 0;
    facts.logEnd = glanceLogEnd(partition);
    facts.zeroTailed = endsInZeros(partition, active.index);
    std::optional<Offset> snapshot;
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::ProducerSnapshot && file.name.state == FileState::Live) {
            snapshot = std::max(snapshot, file.name.base);
        } else if (file.name.kind == FileKind::PartitionMetadata) {
            facts.created = {file.entry.mtimeMs};
        }
    }
    for (const std::optional<Offset>& known : {partition.recoveryPoint, partition.highWatermark, snapshot}) {
        facts.aheadOfLog = facts.aheadOfLog || (known && facts.logEnd && *known > *facts.logEnd);
    }
    const auto full = static_cast<std::uint64_t>(std::max(0, settings.segmentIndexBytes));
    facts.indexRoom = missingRoom(active.index, full - full % kOffsetEntryBytes) +
                      missingRoom(active.timeIndex, full - full % kTimeEntryBytes);
    return facts;
}

} // namespace

std::string LogDirFacts::shownPath() const
{
    const std::optional<std::string> path = directory->diskPath();
    return escapeName(path ? *path : directory->displayPath(""));
}

Result<LogDirFacts> factsOf(const std::shared_ptr<const Directory>& directory,
                            const std::optional<std::vector<std::string>>& onlyDirs, const CheckOptions& options,
                            const RunContext& context)
{
    ASSIGN_OR_RETURN(std::shared_ptr<const RootState> root, readRoot(*directory));
    LogDirFacts facts;
    facts.directory = directory;
    facts.root = std::move(root);
    facts.brokerUid = options.brokerUid;
    if (const std::optional<std::string> path = directory->diskPath(); path && !facts.brokerUid && facts.root->known) {
        if (const std::optional<PathStatus> status = statusOf(*path)) {
            facts.brokerUid = status->uid;
        }
    }
    ASSIGN_OR_RETURN(const LogDirListing listing, listLogDir(*directory));
    facts.whole = !onlyDirs;
    facts.foreignDirs = listing.foreignDirs;
    facts.dirs = onlyDirs ? *onlyDirs : listing.partitionDirs;
    std::vector<std::string> toSearch = facts.foreignDirs;
    for (const std::string& dir : listing.partitionDirs) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "check stopped"};
        }
        Result<PartitionDir> partition = glancePartition(directory, dir, facts.root);
        if (partition) { // the check of the partition tells of one that cannot be listed
            facts.partitions.push_back(factsOfPartition(partition.value(), options.settings));
            if (!partition.value().oddEntries.empty()) {
                toSearch.push_back(dir);
            }
            if (facts.dirs.size() == 1 && facts.dirs.front() == dir && partition.value().frozen == nullptr) {
                facts.onlyPartition = std::move(partition).value();
            }
        }
    }
    for (const std::string& dir : toSearch) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "check stopped"};
        }
        if (const auto nested = findNestedLogDir(*directory, dir); nested && nested.value()) {
            facts.nestedLogDirs[dir] = escapeName(directory->displayPath(*nested.value()));
        }
    }
    return facts;
}

FindingDraft draftOfLogDir(const char* id, Severity severity, const std::string& dir, const std::string& file)
{
    FindingDraft finding(id, severity);
    finding.dir = dir;
    finding.file = file;
    return finding;
}

const NamedFile* liveRootFile(const RootState& root, FileKind kind)
{
    const auto found = std::ranges::find_if(root.files, [kind](const NamedFile& each) {
        return each.name.kind == kind && each.name.state == FileState::Live;
    });
    return found == root.files.end() ? nullptr : &*found;
}

std::string shownTopicPartition(const std::string& topic, std::int32_t partition)
{
    return escapeName(topic) + "-" + std::to_string(partition);
}

} // namespace core
