#include "core/io/directory.h"

#include <algorithm>
#include <atomic>

#include "core/base/hash.h"

namespace core {

std::uint64_t newIdentity()
{
    static std::atomic<std::uint64_t> last = 0;
    return mixed(++last);
}

std::uint64_t identityWith(std::uint64_t earlierFiles, const DirEntry& file)
{
    // An overlay, or the view of a running broker's partition, can list a file under another name, or only a part of
    // it.
    const std::uint64_t listedAs = hashOf(std::hash<std::string>()(file.name), file.size);
    return hashOf(earlierFiles, hashOf(listedAs, file.identity));
}

const DirEntry* entryNamed(std::span<const DirEntry> entries, std::string_view name)
{
    const auto found =
        std::ranges::lower_bound(entries, name, {}, [](const DirEntry& entry) { return std::string_view(entry.name); });
    return found != entries.end() && found->name == name ? &*found : nullptr;
}

Result<std::optional<DirEntry>> Directory::find(const std::string& path) const
{
    const std::size_t nameStart = path.rfind('/') + 1;
    ASSIGN_OR_RETURN(const auto entries, list(nameStart == 0 ? std::string() : path.substr(0, nameStart - 1)));
    const auto found = std::ranges::find(entries, path.substr(nameStart), &DirEntry::name);
    return found == entries.end() ? std::nullopt : std::optional(*found);
}

Result<FileContent> Directory::readPart(const std::string& path, std::uint64_t pos, std::size_t length) const
{
    ASSIGN_OR_RETURN(const FileContent whole, open(path));
    const Bytes part = whole.bytes(pos, length);
    return FileContent::ofMemory({part.begin(), part.end()});
}

std::vector<DirEntry> entriesOrNone(const Directory& directory, const std::string& dir)
{
    Result<std::vector<DirEntry>> entries = directory.list(dir);
    return entries ? std::move(entries).value() : std::vector<DirEntry>();
}

std::vector<DirEntry> namesOrNone(const Directory& directory, const std::string& dir)
{
    Result<std::vector<DirEntry>> entries = directory.names(dir);
    return entries ? std::move(entries).value() : std::vector<DirEntry>();
}

std::optional<DirEntry> entryOrNone(const Directory& directory, const std::string& path)
{
    Result<std::optional<DirEntry>> entry = directory.find(path);
    return entry ? std::move(entry).value() : std::nullopt;
}

} // namespace core
