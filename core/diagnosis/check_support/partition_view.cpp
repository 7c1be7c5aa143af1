#include "core/diagnosis/check_support/partition_view.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

/// Lists the root files and one partition dir, and answers for each checkpoint file with that partition's line alone.
class OneDirOf : public Directory {
public:
    explicit OneDirOf(const PartitionDir& partition)
        : whole_(partition.root->lock == LockState::Held ? frozenIfRunning(partition.directory) : partition.directory)
    {
        for (const NamedFile& file : partition.root->files) {
            root_.push_back(file.entry);
        }
        root_.push_back(entryOf(partition));
        std::ranges::sort(root_, {}, &DirEntry::name);
        const RootState& root = *partition.root;
        shorten(kRecoveryPointFile, root.recoveryPoints, partition.recoveryPoint, partition);
        shorten(kLogStartFile, root.logStarts, partition.logStartCheckpoint, partition);
        shorten(kHighWatermarkFile, root.highWatermarks, partition.highWatermark, partition);
        shorten(kCleanerPointFile, root.cleanerPoints, partition.cleanerPoint, partition);
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        return dir.empty() ? Result<std::vector<DirEntry>>(root_) : whole_->list(dir);
    }
    Result<FileContent> open(const std::string& path) const override
    {
        const auto shortened = shortened_.find(path);
        return shortened == shortened_.end() ? whole_->open(path)
                                             : Result<FileContent>(FileContent::ofMemory(shortened->second));
    }
    std::string displayPath(const std::string& path) const override { return whole_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return whole_->diskPath(); }
    bool hasRootFiles() const override { return whole_->hasRootFiles(); }

private:
    static DirEntry entryOf(const PartitionDir& partition)
    {
        const auto entry = partition.directory->find(partition.dir);
        return entry && entry.value() && entry.value()->name == partition.dir
                   ? *entry.value()
                   : DirEntry{.name = partition.dir, .kind = EntryKind::Directory, .mode = 0755};
    }

    /// `content` is the checkpoint as it was read with the root files, and `current` the partition's own value. A
    /// running broker may have replaced the file since, so then it is always served from memory, with `current`.
    void shorten(const std::string& file, const OffsetCheckpoint& content, std::optional<Offset> current,
                 const PartitionDir& partition)
    {
        // A malformed file stays as it is, so that the prediction meets its fault.
        const auto entry = std::ranges::find(root_, file, &DirEntry::name);
        const bool mayBeReplaced = partition.root->lock == LockState::Held;
        const bool isShortAlready = content.entries.size() < 2 && !mayBeReplaced;
        if (!partition.name || entry == root_.end() || content.fault || isShortAlready) {
            return;
        }

        std::vector<PartitionOffset> own;
        if (const std::optional<Offset> offset =
                mayBeReplaced ? current : content.find(partition.name->topic, partition.name->partition)) {
            own.push_back({partition.name->topic, partition.name->partition, *offset});
        }
        shortened_[file] = writeOffsetCheckpoint(own);
        entry->size = shortened_[file].size();
        entry->allocated = entry->size;
    }

    std::shared_ptr<const Directory> whole_;
    std::vector<DirEntry> root_;
    std::map<std::string, std::vector<std::byte>> shortened_;
};

} // namespace

std::shared_ptr<const Directory> partitionView(const PartitionDir& partition)
{
    return std::make_shared<OneDirOf>(partition);
}

} // namespace core
