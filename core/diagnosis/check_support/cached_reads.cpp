// CachingDirectory wraps the Directory of a log dir while one partition is checked. It answers list() for that
// partition from the listing that PartitionDir already has, and keeps the files that open() has read: those below
// kSmallestMapped (64 KiB, from which a file is mapped instead of read), and the used part of the active segment's
// preallocated indexes. Everything else goes to the real directory, `whole_`. A slot of `files_` with the size 0 is not
// cached.

#include "core/diagnosis/check_support/cached_reads.h"

#include <algorithm>
#include <deque>
#include <mutex>
#include <tuple>
#include <utility>

#include "core/base/parallel.h"
#include "core/io/content_parts.h"
#include "core/io/disk_file.h"

namespace core {

namespace {

constexpr std::uint64_t kKeptBytes = 4 << 20;
/// A log that a simulated repair has truncated looks small, but keeps its whole file mapped.
constexpr std::size_t kMostKeptLogs = 64;

/// Drops the oldest files when they take too much memory.
class KeptFiles {
public:
    explicit KeptFiles(std::size_t mostFiles)
        : mostFiles_(mostFiles)
    {
    }

    void add(FileContent& file)
    {
        files_.push_back(&file);
        bytes_ += file.size();
        while (bytes_ > kKeptBytes || files_.size() > mostFiles_) {
            bytes_ -= std::exchange(*files_.front(), {}).size();
            files_.pop_front();
        }
    }

private:
    std::size_t mostFiles_;
    std::deque<FileContent*> files_;
    std::uint64_t bytes_ = 0;
};

class CachingDirectory : public Directory {
public:
    explicit CachingDirectory(const PartitionDir& partition)
        : partition_(partition)
        , whole_(partition.directory)
        , files_(partition.files.size())
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        // `files` has only the regular files, so it is no full listing if there are subdirectories or other odd
        // entries.
        if (dir != partition_.dir || !partition_.oddEntries.empty()) {
            return whole_->list(dir);
        }
        std::vector<DirEntry> entries(partition_.files.size());
        std::ranges::transform(partition_.files, entries.begin(), &NamedFile::entry);
        return entries;
    }

    Result<FileContent> open(const std::string& path) const override
    {
        const std::size_t slash = path.rfind('/');
        const std::string_view name = std::string_view(path).substr(slash + 1);
        const auto listed = std::ranges::lower_bound(
            partition_.files, name, {}, [](const NamedFile& file) { return std::string_view(file.entry.name); });
        const bool isInPartition = slash == partition_.dir.size() && path.starts_with(partition_.dir);
        if (!isInPartition || listed == partition_.files.end() || listed->entry.name != name) {
            return whole_->open(path);
        }
        if (listed->entry.size == 0 && listed->entry.readable) {
            return FileContent();
        }

        FileContent& kept = files_[static_cast<std::size_t>(listed - partition_.files.begin())];
        if (const std::scoped_lock lock(mutex_); kept.size() > 0) {
            return kept;
        }

        // The lock is not held during the read, so another thread may have kept the file meanwhile.
        Result<FileContent> file = whole_->open(path);
        if (file && isActiveIndex(listed->name) && file.value().size() >= kSmallestMapped) {
            return keepEntries(file.value(), kept);
        }
        if (const std::scoped_lock lock(mutex_); file && kept.size() == 0 && file.value().size() < kSmallestMapped) {
            kept = file.value();
            // Separate queues, because logs would otherwise push out the indexes, which are opened more often.
            (listed->name.kind == FileKind::Log ? logs_ : others_).add(kept);
        }
        return file;
    }

    Result<std::optional<DirEntry>> find(const std::string& path) const override { return whole_->find(path); }
    std::string displayPath(const std::string& path) const override { return whole_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return whole_->diskPath(); }
    bool hasRootFiles() const override { return whole_->hasRootFiles(); }

private:
    bool isActiveIndex(const FileName& name) const
    {
        return (name.kind == FileKind::OffsetIndex || name.kind == FileKind::TimeIndex) &&
               name.state == FileState::Live && name.canonical && !partition_.segments.empty() &&
               name.base == partition_.segments.back().base;
    }

    /// A copy of a preallocated index often has megabytes of real zeros instead of a sparse tail. Keeping only its
    /// entries means that those are read once.
    FileContent keepEntries(const FileContent& index, FileContent& kept) const
    {
        constexpr std::uint64_t kMaxBytes = 4 << 20;
        const std::uint64_t used = index.usedBytes();
        if (used > kMaxBytes) {
            return index;
        }
        const std::scoped_lock lock(mutex_);
        return kept = withZeroTail(index.bytes(0, used), index.size());
    }

    const PartitionDir& partition_;
    std::shared_ptr<const Directory> whole_;
    mutable std::mutex mutex_;
    mutable std::vector<FileContent> files_; // in the order of PartitionDir::files
    mutable KeptFiles logs_{kMostKeptLogs};
    mutable KeptFiles others_{SIZE_MAX};
};

/// A failure is left to whoever needs the file.
void preloadIndexes(const Directory& caching, const PartitionDir& partition, const RunContext& context)
{
    constexpr std::size_t kFilesPerItem = 128;
    std::vector<const DirEntry*> files;
    std::uint64_t bytes = 0;
    for (const Segment& segment : partition.segments) {
        for (const std::optional<DirEntry>* const index : {&segment.index, &segment.timeIndex}) {
            if (*index && (*index)->size < kSmallestMapped && (bytes += (*index)->size) <= kKeptBytes / 2) {
                files.push_back(&**index);
            }
        }
    }

    // Only full groups of files are preloaded, so a partition with few segments starts no thread.
    const auto read = [&](std::size_t item) {
        for (const DirEntry* const file : std::span(files).subspan(item * kFilesPerItem, kFilesPerItem)) {
            std::ignore = caching.open(joinPath(partition.dir, file->name));
        }
    };
    std::ignore = parallelOrdered(files.size() / kFilesPerItem, context, read, [](std::size_t) { return true; });
}

} // namespace

CachedReads::CachedReads(PartitionDir& partition, const RunContext& context)
    : partition_(partition)
    , original_(partition.directory)
{
    // `frozen` is set for the partition of a running broker.
    if (partition.frozen == nullptr) { // which has its own way of opening files
        const auto caching = std::make_shared<CachingDirectory>(partition);
        preloadIndexes(*caching, partition, context);
        partition.directory = caching;
    }
}

} // namespace core
