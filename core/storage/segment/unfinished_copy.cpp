// A file with a temporary name shows an unfinished copy, unless
//   - the file that it was to become is there, and is no smaller if it is a segment,
//   - it is a producer snapshot that a later one has replaced, or retention has deleted its segment since, or
//   - it is a segment that provably has all its batches, so that only the rename is left (renamed_logs.h).

#include "core/storage/segment/unfinished_copy.h"

#include <algorithm>
#include <array>

#include "core/io/pages_behind.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/segment/expired_files.h"

namespace core {

namespace {

/// Opening a log dir must stay instant.
constexpr std::size_t kNamesSearchedForTransfers = 10'000;

constexpr auto kEndingsOfTransfers = std::to_array<std::string_view>({
    ".filepart",   // WinSCP
    ".part",       // Firefox, KDE
    ".partial",    // rclone
    ".crdownload", // Chrome, Edge
    ".opdownload", // Opera
    ".download",   // Safari
    "_.gstmp",     // gsutil
    "._COPYING_",  // hdfs dfs
});

/// rsync writes NAME as ".NAME.Xq3z9K".
bool isTemporaryNameOfRsync(const std::string& name, const std::string& kafkaName)
{
    constexpr std::size_t kRandomCharacters = 6;
    const std::string stem = '.' + kafkaName + '.';
    return name.starts_with(stem) && name.size() == stem.size() + kRandomCharacters;
}

/// Returns the name of Kafka's that the file was to get. It is empty unless `name` is a temporary one of a transfer.
std::string targetOfTransfer(const std::string& name)
{
    const bool hasEnding = !withoutTransferEnding(name).empty();
    const bool isKafkasOwn = name.ends_with(".checkpoint.part"); // a metadata snapshot that is being written
    if ((!hasEnding && !name.starts_with('.')) || isKafkasOwn || name.starts_with("._")) {
        return {};
    }
    std::string target = embeddedKafkaName(name);
    return hasEnding || isTemporaryNameOfRsync(name, target) ? target : std::string();
}

Error unfinishedCopyError(const std::string& path)
{
    return makeError(Errc::Unsupported,
                     TR("The copy is unfinished: %1 is the temporary file of a transfer that did not "
                        "complete. Do not rename or repair it. Copy the files again, into an empty folder"),
                     {arg::path(path)});
}

/// Whether the file consists of valid batches, which reach the next segment or the end that a clean shutdown recorded.
bool isWholeSegment(const PartitionDir& partition, const std::string& name, Offset base)
{
    std::optional<Offset> end = baseAfterSegment(partition, base);
    if (!end && partition.root->cleanMarker) {
        end = partition.recoveryPoint;
    }
    const Result<FileContent> log = end ? openFile(partition, name) : Error{};
    if (!log) {
        return false;
    }

    PagesBehind pages(log.value());
    for (auto batch = validBatchAt(log.value().bytes(), 0); batch;
         batch = validBatchAt(log.value().bytes(), batch->end())) {
        pages.reached(batch->end());
        if (batch->end() == log.value().size()) {
            return batch->nextOffset() == *end;
        }
    }
    return false;
}

/// `files` are all that lie beside it.
bool isSuperseded(const NamedFile& temporary, const std::string& target, const std::vector<NamedFile>& files)
{
    // Only a log always grows. An index is trimmed when its segment rolls.
    return std::ranges::any_of(files, [&](const NamedFile& file) {
        const bool isShorterLog = file.name.kind == FileKind::Log && file.entry.size < temporary.entry.size;
        return file.entry.name == target && !isShorterLog;
    });
}

/// The broker deletes a producer snapshot only after it has written a later one.
bool isReplacedSnapshot(const FileName& name, const PartitionDir& partition)
{
    const auto isLater = [&name](const NamedFile& file) {
        return file.name.kind == FileKind::ProducerSnapshot && file.name.base > name.base;
    };
    return name.kind == FileKind::ProducerSnapshot && std::ranges::any_of(partition.files, isLater);
}

/// Returns the name of a file that shows an unfinished copy, if there is one.
std::optional<std::string> unfinishedFileOf(const PartitionDir& partition)
{
    for (const NamedFile& file : partition.files) {
        const std::string target = targetOfTransfer(file.entry.name);
        if (target.empty() || isSuperseded(file, target, partition.files)) {
            continue;
        }
        const FileName parsed = parseFileName(target);
        const bool isOutdated =
            isReplacedSnapshot(parsed, partition) || (parsed.base && isOfExpiredSegment(partition, *parsed.base));
        const bool isSegment = parsed.base && parsed.kind == FileKind::Log;
        if (!isOutdated && !(isSegment && isWholeSegment(partition, file.entry.name, *parsed.base))) {
            return file.entry.name;
        }
    }
    return std::nullopt;
}

class TransferSearch {
public:
    explicit TransferSearch(std::shared_ptr<const Directory> logDir)
        : logDir_(std::move(logDir))
    {
    }

    /// Returns the path of the temporary file, as it is shown.
    std::optional<std::string> inPartition(const std::string& dir)
    {
        const std::vector<DirEntry> entries = namesIn(dir);
        // A saved file is shown under Kafka's name, and nothing beside it could prove it whole.
        if (dynamic_cast<const RenamedFiles*>(logDir_.get()) != nullptr) {
            for (const DirEntry& entry : entries) {
                std::string path = logDir_->displayPath(joinPath(dir, entry.name));
                if (!targetOfTransfer(lastName(path)).empty()) {
                    return path;
                }
            }
        }

        const auto isTemporary = [](const DirEntry& entry) { return !targetOfTransfer(entry.name).empty(); };
        if (std::ranges::none_of(entries, isTemporary)) {
            return std::nullopt;
        }
        const Result<PartitionDir> partition = glancePartition(logDir_, dir);
        const std::optional<std::string> name = partition ? unfinishedFileOf(partition.value()) : std::nullopt;
        return name ? std::optional(logDir_->displayPath(joinPath(dir, *name))) : std::nullopt;
    }

    std::optional<std::string> inLogDir()
    {
        const std::vector<DirEntry> entries = namesIn("");
        for (const DirEntry& entry : entries) {
            const std::string target = targetOfTransfer(entry.name);
            if (isRootFile(parseFileName(target).kind) && entryNamed(entries, target) == nullptr) {
                return logDir_->displayPath(entry.name);
            }
            if (entry.kind != EntryKind::Directory || searched_ >= kNamesSearchedForTransfers) {
                continue;
            }
            if (std::optional<std::string> found = inPartition(entry.name)) {
                return found;
            }
        }
        return std::nullopt;
    }

private:
    std::vector<DirEntry> namesIn(const std::string& dir)
    {
        std::vector<DirEntry> entries = namesOrNone(*logDir_, dir);
        searched_ += entries.size();
        return entries;
    }

    std::shared_ptr<const Directory> logDir_;
    std::size_t searched_ = 0;
};

} // namespace

std::string withoutTransferEnding(const std::string& name)
{
    for (const std::string_view ending : kEndingsOfTransfers) {
        if (name.ends_with(ending)) {
            return name.substr(0, name.size() - ending.size());
        }
    }
    return {};
}

std::optional<ReadFailure> unfinishedCopyIn(const std::shared_ptr<const Directory>& logDir, const std::string& onlyDir)
{
    TransferSearch search(logDir);
    const std::optional<std::string> file = onlyDir.empty() ? search.inLogDir() : search.inPartition(onlyDir);
    if (!file) {
        return std::nullopt;
    }

    // A saved file stands for itself. Any other copy is like an archive that is cut off in that file.
    if (dynamic_cast<const LoneFile*>(logDir.get()) != nullptr) {
        return ReadFailure{.path = *file, .error = unfinishedCopyError(*file)};
    }
    const std::string target = joinPath(parentPath(*file), targetOfTransfer(lastName(*file)));
    return ReadFailure{.path = logDir->displayPath(onlyDir), .error = unfinishedCopyError(*file), .member = target};
}

void recordIfUnfinished(const PartitionDir& partition)
{
    const std::optional<std::string> name = unfinishedFileOf(partition);
    if (!name) {
        return;
    }
    // A new ReadFailures has only those of the open copies, and so what unfinishedCopyIn() has found.
    const std::string dir = partition.directory->displayPath(partition.dir);
    if (ReadFailures().affecting(dir).empty()) {
        ReadFailures::record(joinPath(dir, targetOfTransfer(*name)), unfinishedCopyError(joinPath(dir, *name)));
    }
}

} // namespace core
