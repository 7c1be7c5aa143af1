#include "core/storage/input/saved_folder.h"

#include <algorithm>
#include <set>

#include "core/io/codec_ending.h"
#include "core/storage/input/foreign_layout.h"
#include "core/storage/input/lone_file.h"

namespace core {

namespace {

/// Nobody attaches more segments one by one.
constexpr std::size_t kMostSavedLogs = 10;

struct FolderCensus {
    // Files with Kafka's own names.
    std::size_t logs = 0;
    std::size_t offsetIndexes = 0;
    bool hasSegmentFile = false;
    bool hasFileOfPartition = false; // such as leader-epoch-checkpoint, or a .deleted file

    // Files with such a name inside a longer one.
    std::set<std::string> renamings; // what was added to the names of the segments' files
    bool hasRenamedLog = false;
    bool hasRenamedIndex = false;
    bool hasRenamedFileOfPartition = false;

    bool hasUnrelatedFile = false;
};

bool isLiveFileOfSegment(const FileName& name)
{
    return name.kind != FileKind::Foreign && name.base && !name.epoch && name.state == FileState::Live;
}

std::string renamingOf(const std::string& name, Offset base)
{
    std::string added = withoutKafkaSuffix(name);
    return added.erase(std::min(added.find(segmentFileName(base, "")), added.size()), kOffsetDigits);
}

FolderCensus censusOfFolder(const std::vector<DirEntry>& entries)
{
    FolderCensus census;
    for (const DirEntry& entry : entries) {
        const FileName name = parseSavedName(entry.name);
        const bool isRenamed = parseFileName(entry.name).kind == FileKind::Foreign;
        if (name.kind == FileKind::Foreign || isRootFile(name.kind)) {
            census.hasUnrelatedFile |= !entry.name.starts_with('.'); // a file manager leaves hidden files anywhere
        } else if (!isLiveFileOfSegment(name) || entry.kind != EntryKind::File) {
            (isRenamed ? census.hasRenamedFileOfPartition : census.hasFileOfPartition) = true;
        } else if (isRenamed) {
            census.renamings.insert(renamingOf(entry.name, *name.base));
            census.hasRenamedLog |= name.kind == FileKind::Log;
            census.hasRenamedIndex |= name.kind == FileKind::OffsetIndex;
        } else {
            census.hasSegmentFile = true;
            census.logs += name.kind == FileKind::Log ? 1 : 0;
            census.offsetIndexes += name.kind == FileKind::OffsetIndex ? 1 : 0;
        }
    }
    return census;
}

/// A transfer renames all files alike. logrotate, or a person on the broker, leaves some as they are.
bool wasRenamedInTransit(const FolderCensus& census)
{
    if (census.hasSegmentFile || !census.hasRenamedLog || !census.hasRenamedIndex || census.renamings.size() != 1) {
        return false;
    }
    return census.hasFileOfPartition ? !isNamedLikeCompressedFile(*census.renamings.begin())
                                     : census.hasRenamedFileOfPartition;
}

} // namespace

FolderKind kindOfFolder(const std::vector<DirEntry>& entries, bool isNamedLikePartition)
{
    const FolderCensus census = censusOfFolder(entries);
    if (wasRenamedInTransit(census)) {
        return FolderKind::RenamedPartition;
    }
    if (census.hasFileOfPartition || census.logs > kMostSavedLogs) {
        return FolderKind::Partition;
    }

    // "ticket-4711" is named like a partition too. Unrelated files suggest such a folder, so then it takes both signs.
    const bool isNamed = isNamedLikePartition && census.hasSegmentFile;
    const bool hasSeveralLogs = census.logs > 1;
    const bool isPartition = census.hasUnrelatedFile ? isNamed && hasSeveralLogs : isNamed || hasSeveralLogs;
    if (isPartition) {
        return FolderKind::Partition;
    }

    // A partition of Kafka 0.10 has only segments, and so has a copy by `cp 0*`. Either can have lost any of them.
    const bool hasSeveralIndexedSegments = census.offsetIndexes > (census.logs > 0 ? 1U : 2U);
    return isNamed || hasSeveralIndexedSegments ? FolderKind::MaybePartition : FolderKind::SavedFiles;
}

FileName parseSavedName(const std::string& name)
{
    const FileName own = parseFileName(name);
    // macOS keeps the attributes of a file in ._NAME.
    const bool mayBeRenamed = own.kind == FileKind::Foreign && !name.starts_with("._") && !isNamedLikeArchive(name);
    return mayBeRenamed ? parseFileName(embeddedKafkaName(name)) : own;
}

bool isNamedLikeCompressedFile(std::string_view name)
{
    return withoutCodecEnding(name) != name;
}

std::vector<std::vector<std::string>> savedSegmentsIn(const std::vector<DirEntry>& entries)
{
    std::map<std::string, std::vector<std::string>> bySegment;
    for (const DirEntry& entry : entries) {
        const FileName name = parseSavedName(entry.name);
        if (entry.kind == EntryKind::File && isLiveFileOfSegment(name)) {
            std::vector<std::string>& files = bySegment[withoutKafkaSuffix(entry.name)];
            files.insert(name.kind == FileKind::Log ? files.begin() : files.end(), entry.name);
        }
    }

    std::vector<std::vector<std::string>> segments;
    segments.reserve(bySegment.size());
    for (auto& [stem, files] : bySegment) {
        segments.push_back(std::move(files));
    }
    return segments;
}

} // namespace core
