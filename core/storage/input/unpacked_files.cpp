#include "core/storage/input/unpacked_files.h"

#include "core/io/archive_reader.h"
#include "core/io/archive_signature.h"
#include "core/storage/input/saved_folder.h"

namespace core {

namespace {

class FolderWithUnpackedFiles : public Directory {
public:
    FolderWithUnpackedFiles(std::shared_ptr<const Directory> folder, std::map<std::string, FileContent> unpacked)
        : folder_(std::move(folder))
        , unpacked_(std::move(unpacked))
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        Result<std::vector<DirEntry>> entries = folder_->list(dir);
        if (!entries) {
            return entries;
        }
        for (DirEntry& entry : entries.value()) {
            if (const auto file = unpacked_.find(joinPath(dir, entry.name)); file != unpacked_.end()) {
                entry.size = entry.allocated = file->second.size();
            }
        }
        return entries;
    }
    Result<FileContent> open(const std::string& path) const override
    {
        return unpacked_.contains(path) ? Result<FileContent>(unpacked_.at(path)) : folder_->open(path);
    }
    std::string displayPath(const std::string& path) const override { return folder_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return false; }

private:
    std::shared_ptr<const Directory> folder_;
    std::map<std::string, FileContent> unpacked_;
};

Result<FileContent> onlyFileOfTree(const ArchiveTree& tree)
{
    if (tree.damage()) {
        return *tree.damage();
    }
    const std::vector<std::string> files = tree.files();
    if (files.size() > 1) {
        return makeError(Errc::Unsupported, TR("%1 was not unpacked: pass it as a separate path"),
                         {arg::path(tree.name())});
    }
    return files.empty() ? Result<FileContent>(FileContent()) : tree.open(files.front());
}

} // namespace

Result<std::shared_ptr<const Directory>> withFilesUnpacked(std::shared_ptr<const Directory> folder,
                                                           const std::vector<std::string>& names,
                                                           const RunContext& context)
{
    std::map<std::string, FileContent> unpacked;
    ArchiveLimits limits;
    for (const std::string& name : names) {
        // A browser can unpack a download and keep its name.
        const Result<FileContent> packed = isNamedLikeCompressedFile(name) ? folder->open(name) : Error{};
        if (!packed || archiveKind(packed.value().bytes(0, kArchiveHeadBytes)) != ArchiveKind::Compressed) {
            continue;
        }
        const Result<ArchiveTree> tree = readArchive(packed.value(), folder->displayPath(name), context, limits);
        ASSIGN_OR_RETURN(const FileContent content, tree ? onlyFileOfTree(tree.value()) : tree.error());
        unpacked.emplace(name, content);
        // Each file may grow out of all proportion up to this size, so many small ones must share it.
        limits.ratioFrom -= std::min(limits.ratioFrom, content.size());
    }

    if (!unpacked.empty()) {
        folder = std::make_shared<const FolderWithUnpackedFiles>(folder, std::move(unpacked));
    }
    return folder;
}

} // namespace core
