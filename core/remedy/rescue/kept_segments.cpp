#include "core/remedy/rescue/kept_segments.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/io/atomic_file.h"
#include "core/io/copy_data.h"
#include "core/io/disk_file.h"
#include "core/io/existing_part.h"
#include "core/io/log_dir_lock.h"
#include "core/io/process.h"
#include "core/io/system.h"

namespace core {

namespace {

/// Makes the file at `path` equal to `source` from position `from` on. It writes only the blocks that differ, so that
/// what was saved earlier is never at risk. A page that the disk fails to read keeps its earlier copy, or becomes
/// zeros. Returns whether any has become zeros.
bool updateCopyOfSegment(const OpenFile& source, const std::string& path, std::uint64_t from, const RunContext& context)
{
    constexpr std::uint64_t kBlockBytes = std::uint64_t{1} << 20;
    const FileContent content = orThrow(mapOpenFile(source.fd(), pathOfOpenFile(source)));
    const bool exists = static_cast<bool>(sys::create(path, sys::Create::Append, 0600));
    const OpenFile target = exists ? sys::open(path, sys::Open::WriteNoLink) : OpenFile();
    const OpenFile earlier = target ? sys::open(path, sys::Open::ReadNoLink) : OpenFile();
    if (!earlier) {
        throw ioError("create", path, errno);
    }

    bool hasZeros = false;
    content.expectScan();
    for (std::uint64_t pos = from; pos < content.size(); pos += kBlockBytes) {
        if (context.stopRequested()) {
            throw makeError(Errc::Cancelled, TR("the copy was cancelled"));
        }
        const Bytes mapped = content.bytes(pos, kBlockBytes);
        std::vector<std::byte> block(mapped.begin(), mapped.end());
        content.giveBack(pos, pos + block.size());

        std::vector<std::byte> saved(block.size());
        const bool isSaved = sys::readAt(earlier.fd(), saved, pos) == std::ssize(block);
        for (const ByteSpan bad : content.unreadableIn({pos, pos + block.size()})) {
            const std::span<const std::byte> kept = std::span(saved).subspan(bad.from - pos, bad.size());
            std::ranges::copy(kept, &block[bad.from - pos]);
            hasZeros = hasZeros || std::ranges::count(kept, std::byte{0}) == std::ssize(kept);
        }
        if (!isSaved || textOf(saved) != textOf(block)) {
            orThrow(sys::seek(target.fd(), pos) ? writeAll(target.fd(), block, path) : ioError("write", path, errno));
        }
        context.report(pos + block.size(), content.size());
    }

    // Retention can go by the time of a file.
    const PathStatus status = statusOfOpen(source.fd()).value_or(PathStatus());
    if (!sys::resize(target.fd(), content.size(), path) ||
        !sys::setModified(target.fd(), status.mtimeSeconds, status.mtimeNanoseconds, path) ||
        !sys::sync(target.fd(), sys::Sync::File, path)) {
        throw ioError("write", path, errno);
    }
    orThrow(syncDirectory(parentPath(path)));
    return hasZeros;
}

/// A renamed file or directory can have any name, also one that the folder needs for itself.
std::string nameInRescueFolder(const std::string& path)
{
    const std::set<std::string> reserved = {"",
                                            RescueFolder::kProcess,
                                            RescueFolder::kNode,
                                            RescueFolder::kComplete,
                                            RescueFolder::kHome,
                                            kPartitionMetadataFile,
                                            kLeaderEpochFile};
    const std::string name = lastName(path);
    return reserved.contains(name) ? name + "_" : name;
}

} // namespace

KeptSegments::KeptSegments(OtherProcess broker, std::vector<std::string> logDirs)
    : broker_(std::move(broker))
    , logDirs_(std::move(logDirs))
    , mostOpen_(sys::raiseOpenFileLimit())
{
}

void KeptSegments::look()
{
    std::set<std::string> dirs;
    for (const HeldFile& segment :
         isProcessRunning(broker_.identity) ? openSegmentsOf(broker_.id) : std::vector<HeldFile>()) {
        if (openIfNew(segment) && dirs.insert(parentPath(segment.path)).second) {
            readSmallFiles(parentPath(segment.path));
        }
    }

    for (auto each = named_.begin(); each != named_.end();) {
        auto& [inode, segment] = *each;
        const std::optional<HeldFile> now = fileBehind(pathOfOpenFile(segment.file));
        const bool isKept = now && !isKafkasToDelete(*now);
        if (isKept && !vanishesWhenClosed(*now)) {
            ++each;
            continue;
        }
        if (isKept) {
            const std::string dir = parentPath(segment.path);
            std::string copy = joinPath(nameInRescueFolder(dir), nameInRescueFolder(segment.path));
            // Compaction and a new topic use a name again, and so does someone who renames one file after another.
            if (!copies_.insert(copy).second) {
                copy += '.' + std::to_string(inode.second);
            }
            deleted_.emplace(inode, Deleted{std::move(segment.file), dir, copy});
        }
        each = named_.erase(each);
    }
}

bool KeptSegments::openIfNew(const HeldFile& segment)
{
    const std::optional<PathStatus> seen = statusOf(segment.descriptor);
    if (!seen || named_.contains({seen->device, seen->inode}) || deleted_.contains({seen->device, seen->inode})) {
        return false;
    }

    // The deleted segments must always find a descriptor, and so must our own work.
    constexpr std::size_t kForOwnWork = 32;
    const std::size_t inUse = named_.size() + deleted_.size();
    if (!vanishesWhenClosed(segment) && inUse >= mostOpen_ / 2) {
        return false;
    }
    if (inUse + kForOwnWork >= mostOpen_) {
        throw ioError("open", segment.path, EMFILE);
    }

    // Meanwhile the broker may have closed the descriptor, or given its number to another file.
    OpenFile file = sys::open(segment.descriptor, sys::Open::Read);
    if (const std::optional<PathStatus> opened = file ? statusOfOpen(file.fd()) : std::nullopt) {
        // The copy is named after this path, so it must be that of the file which was opened.
        const std::optional<HeldFile> held = fileBehind(pathOfOpenFile(file));
        const std::string path = held ? held->path : segment.path;
        return named_.emplace(Inode{opened->device, opened->inode}, Named{std::move(file), path}).second;
    }
    if (const int failure = errno; vanishesWhenClosed(segment) && fileBehind(segment.descriptor)) {
        throw ioError("open", segment.path, failure);
    }
    return false;
}

std::uint64_t KeptSegments::deletedBytes() const
{
    std::uint64_t bytes = 0;
    for (const auto& [inode, segment] : deleted_) {
        bytes += stampOf(pathOfOpenFile(segment.file)).size;
    }
    return bytes;
}

void KeptSegments::requireRoom(const RescueFolder& folder) const
{
    constexpr std::uint64_t kSpareBytes = std::uint64_t{1} << 20;
    std::uint64_t missing = 0;
    for (const auto& [inode, segment] : deleted_) {
        const std::uint64_t size = stampOf(pathOfOpenFile(segment.file)).size;
        missing += size - std::min(size, stampOf(folder.pathOf(segment.copy)).size);
    }

    const std::optional<std::uint64_t> free = freeBytesAt(existingPart(folder.path()));
    if (missing > 0 && free && *free < missing + kSpareBytes) {
        throw makeError(Errc::Refused, TR("%1 has %2 free, but the copies need %3"),
                        {arg::path(folder.path()), arg::fileSize(*free), arg::fileSize(missing + kSpareBytes)});
    }
}

void KeptSegments::copy(const RescueFolder& folder, const RunContext& context)
{
    requireRoom(folder);

    std::set<std::string> dirs;
    for (auto& [inode, segment] : deleted_) {
        if (dirs.insert(segment.dir).second) {
            copySmallFiles(segment.dir, folder);
        }
        const FileStamp now = stampOf(pathOfOpenFile(segment.file));
        if (now == segment.copied) {
            continue;
        }

        // A preallocated segment gains records without growing.
        const std::uint64_t from = now.size > segment.copied.size ? segment.copied.size : 0;
        if (updateCopyOfSegment(segment.file, folder.pathOf(segment.copy), from, context)) {
            incomplete_.insert(segment.copy);
        }
        segment.hasChanged = segment.copied.exists;
        segment.copied = now;

        // The first copy can take an hour, in which the broker rolls segments, and retention needs its room.
        constexpr std::uint64_t kLongCopyBytes = std::uint64_t{64} << 20;
        if (now.size - from >= kLongCopyBytes) {
            look();
        }
    }
}

void KeptSegments::copyFinally(const RescueFolder& folder, const RunContext& context)
{
    copy(folder, context);
    for (const auto& [inode, segment] : deleted_) {
        if (segment.hasChanged && updateCopyOfSegment(segment.file, folder.pathOf(segment.copy), /*from=*/0, context)) {
            incomplete_.insert(segment.copy);
        }
    }
}

/// What cannot be read any more keeps its earlier content.
void KeptSegments::readSmallFiles(const std::string& dir)
{
    SmallFiles& files = smallFiles_[dir];
    for (const char* const name : {kPartitionMetadataFile, kLeaderEpochFile}) {
        const std::string path = broker_.pathTo(joinPath(dir, name));
        const Result<FileContent> content = mayAccess(path, Access::Read) ? openDiskFile(path) : FileContent();
        if (content && content.value().size() > 0) {
            files[name] = textOf(content.value().bytes());
        }
    }
}

void KeptSegments::copySmallFiles(const std::string& dir, const RescueFolder& folder)
{
    const std::string partition = nameInRescueFolder(dir);
    if (const std::string home = joinPath(partition, RescueFolder::kHome); folder.read(home).empty()) {
        folder.makeDirectory(partition);
        folder.write(home, logDirOf(dir));
    }

    readSmallFiles(dir);
    for (const auto& [name, content] : smallFiles_.at(dir)) {
        // The copies keep their topic ID, or else they could be put into a new topic of the same name.
        const std::string saved = folder.read(joinPath(partition, name));
        if (saved.empty() || (saved != content && name != kPartitionMetadataFile)) {
            folder.write(joinPath(partition, name), content);
        }
    }
}

/// A broker in a container knows its log dirs by other paths than we do.
std::string KeptSegments::logDirOf(const std::string& dir) const
{
    const std::string ofBroker = parentPath(dir);
    const auto isSame = [&](const std::string& given) { return isSameFile(given, broker_.pathTo(ofBroker)); };
    const auto given = std::ranges::find_if(logDirs_, isSame);
    return given == logDirs_.end() ? ofBroker : *given;
}

} // namespace core
