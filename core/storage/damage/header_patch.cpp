#include "core/storage/damage/header_patch.h"

#include <algorithm>
#include <map>

#include "core/io/disk_file.h"
#include "core/io/growing_content.h"

namespace core {

namespace {

std::vector<std::byte> bigEndian(std::int64_t value, std::size_t bytes)
{
    std::vector<std::byte> out(bytes);
    auto rest = static_cast<std::uint64_t>(value);
    for (std::size_t i = bytes; i > 0; --i) {
        out[i - 1] = static_cast<std::byte>(rest & 0xffU);
        rest >>= 8U;
    }
    return out;
}

/// A large copy goes into a temporary file.
Result<FileContent> copyWithPatches(const FileContent& log, const std::vector<FilePatch>& patches)
{
    std::map<std::uint64_t, std::byte> changed; // patches can come in any order, and overlap
    for (const FilePatch& patch : patches) {
        for (std::size_t i = 0; i < patch.bytes.size(); ++i) {
            changed[patch.pos + i] = patch.bytes[i];
        }
    }

    GrowingContent copy;
    for (const auto& [pos, byte] : changed) {
        const Status before = copy.append(log, copy.size(), pos - copy.size());
        RETURN_IF_ERROR(before ? copy.append(Bytes(&byte, 1)) : before);
    }
    RETURN_IF_ERROR(copy.append(log, copy.size(), log.size() - copy.size()));
    return copy.finish();
}

} // namespace

bool canPatch(Bytes log, std::span<const HeaderPatch> patches)
{
    return std::ranges::all_of(patches, [&](const HeaderPatch& patch) {
        const bool sane = patch.bytes > 0 && patch.bytes <= sizeof(std::int64_t);
        return sane && patch.filePos <= log.size() && patch.bytes <= log.size() - patch.filePos &&
               std::ranges::equal(log.subspan(patch.filePos, patch.bytes), bigEndian(patch.from, patch.bytes));
    });
}

Result<FileContent> patchedLog(const FileContent& log, std::span<const HeaderPatch> patches, const std::string& onDisk)
{
    std::vector<FilePatch> filePatches;
    for (const HeaderPatch& patch : patches) {
        filePatches.push_back({patch.filePos, bigEndian(patch.to, patch.bytes)});
    }

    if (std::optional<Result<FileContent>> again = reopenPatchedFile(log, filePatches)) {
        return std::move(*again);
    }
    return onDisk.empty() ? copyWithPatches(log, filePatches) : openPatchedFile(onDisk, log.size(), filePatches);
}

} // namespace core
