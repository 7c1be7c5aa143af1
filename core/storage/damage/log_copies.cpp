#include "core/storage/damage/log_copies.h"

#include "core/base/text.h"
#include "core/io/archive_signature.h"
#include "core/io/codec_ending.h"
#include "core/io/growing_content.h"
#include "core/io/text_blocks.h"

namespace core {

namespace {

constexpr std::size_t kLogNameLength = kOffsetDigits + std::string_view(".log").size();

bool isPackedCopy(const Result<FileContent>& file)
{
    return file && archiveKind(file.value().bytes(0, kArchiveHeadBytes)) == ArchiveKind::Compressed;
}

Error refusalToUnpack()
{
    return {Errc::Refused, "too much to unpack"};
}

struct UnpackedCopy {
    FileContent content;
    bool isWhole = false;
};

Result<UnpackedCopy> unpackCopy(const FileContent& packed, const std::string& name, std::uint64_t mostBytes)
{
    GrowingContent unpacked;
    Status written = Done{};
    const Status read = readTextBlocks(packed, name, {}, [&](std::string_view block) {
        const bool fits = block.size() <= mostBytes - unpacked.size();
        written = fits ? unpacked.append(textAsBytes(block)) : Status(refusalToUnpack());
        return static_cast<bool>(written);
    });
    RETURN_IF_ERROR(written);

    // Every batch has a checksum of its own, so those before the damage of a stream are of use.
    const bool hasUsableBeginning = !read && read.error().code == Errc::Io && !unpacked.empty();
    if (!read && !hasUsableBeginning) {
        return read.error();
    }
    ASSIGN_OR_RETURN(FileContent content, unpacked.finish());
    return UnpackedCopy{.content = std::move(content), .isWhole = static_cast<bool>(read)};
}

} // namespace

std::optional<Offset> segmentNamedBy(const std::string& name)
{
    if (name.size() <= kLogNameLength || parseFileName(name).kind != FileKind::Foreign) {
        return std::nullopt;
    }
    const FileName log = parseFileName(std::string_view(name).substr(0, kLogNameLength));
    return log.kind == FileKind::Log && log.canonical ? log.base : std::nullopt;
}

bool hasCompressedName(std::string_view name)
{
    return withoutCodecEnding(name).size() < name.size();
}

bool isRotatedName(const std::string& name)
{
    return segmentNamedBy(name) &&
           withoutCodecEnding(name).find_first_not_of("0123456789.-_:T", kLogNameLength) == std::string_view::npos;
}

bool mayBeCopyOfSegment(const PartitionDir& partition, const NamedFile& file)
{
    if (file.name.kind != FileKind::Foreign || file.entry.size == 0) {
        return false;
    }
    if (segmentNamedBy(file.entry.name)) {
        return true;
    }
    const Result<FileContent> content = openFile(partition, file.entry.name);
    return !content || validBatchAt(content.value().bytes(), 0) ||
           archiveKind(content.value().bytes(0, kArchiveHeadBytes)) != ArchiveKind::None;
}

CopyOpener::CopyOpener(const PartitionDir& partition)
    : partition_(partition)
{
    // This leaves room for the zeros with which each copy after the first rotation begins.
    constexpr std::uint64_t kMostUnpackedPerByte = 100;
    for (const NamedFile& file : partition.files) {
        bytesLeft_ += file.name.kind == FileKind::Foreign ? file.entry.size * kMostUnpackedPerByte : 0;
    }
}

Result<FileContent> CopyOpener::open(const std::string& name)
{
    Result<FileContent> file = openFile(partition_, name);
    if (!isPackedCopy(file)) {
        return file;
    }

    notUnpacked_.insert(name);
    if (filesLeft_ == 0) {
        return refusalToUnpack();
    }
    --filesLeft_;
    const Result<UnpackedCopy> unpacked = unpackCopy(file.value(), name, bytesLeft_);
    if (!unpacked) {
        if (unpacked.error().code != Errc::Io) { // it has used up the budget
            filesLeft_ = 0;
        }
        return unpacked.error();
    }

    bytesLeft_ -= unpacked.value().content.size();
    if (unpacked.value().isWhole) {
        notUnpacked_.erase(name);
    }
    return unpacked.value().content;
}

} // namespace core
