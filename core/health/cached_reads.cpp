#include "core/health/cached_reads.h"

#include <algorithm>
#include <mutex>
#include <unordered_map>

#include "core/io/disk_file.h"

namespace core {

namespace {

class CachingDirectory : public Directory {
public:
    explicit CachingDirectory(const PartitionDir& partition)
        : partition_(partition)
        , whole_(partition.directory)
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        if (dir != partition_.dir || !partition_.oddEntries.empty()) {
            return whole_->list(dir);
        }
        std::vector<DirEntry> entries(partition_.files.size());
        std::ranges::transform(partition_.files, entries.begin(), &NamedFile::entry);
        return entries;
    }

    Result<FileContent> open(const std::string& path) const override
    {
        constexpr std::uint64_t kEntryBytes = 250;
        std::unique_lock lock(mutex_);
        if (const auto known = files_.find(path); known != files_.end()) {
            return known->second;
        }
        lock.unlock();
        Result<FileContent> file = whole_->open(path);
        lock.lock();
        if (file && file.value().size() < kSmallestMapped && file.value().size() + kEntryBytes <= room_) {
            room_ -= file.value().size() + kEntryBytes;
            files_.emplace(path, file.value());
        }
        return file;
    }

    Result<std::optional<DirEntry>> find(const std::string& path) const override { return whole_->find(path); }
    std::string displayPath(const std::string& path) const override { return whole_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return whole_->diskPath(); }
    bool hasRootFiles() const override { return whole_->hasRootFiles(); }

private:
    const PartitionDir& partition_;
    std::shared_ptr<const Directory> whole_;
    mutable std::mutex mutex_;
    mutable std::unordered_map<std::string, FileContent> files_;
    mutable std::uint64_t room_ = 16 << 20;
};

} // namespace

CachedReads::CachedReads(PartitionDir& partition)
    : partition_(partition)
    , original_(partition.directory)
{
    partition.directory = std::make_shared<CachingDirectory>(partition);
}

} // namespace core
