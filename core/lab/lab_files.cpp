// The lab is a simulated broker, and this is its log dir in memory: a map from paths to files, in which directories
// exist only as parts of those paths. A file's `head` is its stored bytes. The rest of core reads the files through
// directory(), which builds an Overlay, a writable Directory in memory. A simulated startup or a repair changes such an
// overlay, and adopt() copies the result back.

#include "core/lab/lab_files.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/format/index.h"
#include "core/lab/lab_words.h"

namespace core {

namespace {

/// Keeps the bytes of a LabFile alive while a FileContent refers to them.
class SharedHead : public FileContent::Backing {
public:
    explicit SharedHead(std::shared_ptr<const void> head)
        : head_(std::move(head))
    {
    }
    void giveBack(std::uint64_t, std::uint64_t) const override {}
    bool changed() const override { return false; }

private:
    std::shared_ptr<const void> head_;
};

Overlay emptyLogDir()
{
    Overlay overlay(memoryDirectory({{kLockFile, {}}})); // a root file makes it a log dir
    orThrow(overlay.unlink(kLockFile));
    return overlay;
}

void addFile(Overlay& overlay, const std::string& path, const LabFile& file)
{
    orThrow(overlay.write(path, FileContent(*file.head, std::make_shared<SharedHead>(file.head))));
    orThrow(overlay.resize(path, file.size));
    orThrow(overlay.setTime(path, file.modified.value));
}

/// The content without the zeros at its end. A preallocated index has megabytes of them, so whole groups of eight bytes
/// are skipped by the fast search that finds the last entry of an offset index.
Bytes beforeZeros(Bytes content)
{
    std::size_t used = content.size();
    const auto skipZeros = [&](std::size_t downTo) {
        while (used > downTo && content[used - 1] == std::byte{0}) {
            --used;
        }
    };
    skipZeros(used - used % kOffsetEntryBytes);
    if (used % kOffsetEntryBytes == 0) {
        used = OffsetIndexView(content.first(used), {}).entries() * kOffsetEntryBytes;
        skipZeros(0);
    }
    return content.first(used);
}

} // namespace

void LabFiles::setClock(TimestampMs time)
{
    now_ = time;
    while (!removals_.empty() && removals_.begin()->first <= now_) {
        remove(removals_.extract(removals_.begin()).mapped());
    }
}

void LabFiles::removeAfter(const std::string& path, std::int64_t delayMs)
{
    removals_.emplace(now_ + std::min(delayMs, kMaxLabTimeMs), path);
    setClock(now_);
}

FileContent LabFiles::read(const std::string& path) const
{
    // An overlay knows how to supply the zeros after the head.
    Overlay overlay = emptyLogDir();
    addFile(overlay, "file", exists(path) ? files_.at(path) : LabFile{});
    return orThrow(overlay.open("file"));
}

std::shared_ptr<const Overlay> LabFiles::directory() const
{
    auto overlay = std::make_shared<Overlay>(emptyLogDir());
    // "." is the parent of a file in the root, and needs no creating.
    std::set<std::string> dirs = {"."};
    for (const auto& [path, file] : files_) {
        if (dirs.insert(parentPath(path)).second) {
            orThrow(overlay->makeDirectory(parentPath(path)));
        }
        addFile(*overlay, path, file);
    }
    return overlay;
}

void LabFiles::charge(std::uint64_t bytes)
{
    writtenBytes_ += bytes;
    checkLabLimit(writtenBytes_, kMaxLabWrittenBytes, TR("a lab can write at most %1 bytes"));
}

std::vector<std::byte>& LabFiles::ownHead(LabFile& file)
{
    if (file.head.use_count() > 1) {
        charge(file.head->size());
        file.head = std::make_shared<std::vector<std::byte>>(*file.head);
    }
    return *file.head;
}

void LabFiles::replace(const std::string& path, Bytes content)
{
    files_[path] = LabFile{};
    checkLabLimit(files_.size(), kMaxLabFiles, TR("a lab can have at most %1 files"));
    write(path, 0, content);
}

void LabFiles::write(const std::string& path, std::uint64_t pos, Bytes bytes)
{
    if (!exists(path)) {
        return;
    }
    const std::uint64_t end = pos + bytes.size();
    resize(path, std::max(size(path), end));
    std::vector<std::byte>& head = ownHead(files_.at(path));
    // A write beyond the head also has to store the zeros in between.
    charge(end - std::min<std::uint64_t>(pos, head.size()));
    head.resize(std::max<std::uint64_t>(head.size(), end));
    std::ranges::copy(bytes, head.begin() + static_cast<std::ptrdiff_t>(pos));
    setModified(path, now_);
}

void LabFiles::resize(const std::string& path, std::uint64_t bytes)
{
    checkLabLimit(bytes, kMaxLabFileBytes, TR("a file in the lab can have at most %1 bytes"));
    if (exists(path) && size(path) != bytes) {
        LabFile& file = files_.at(path);
        if (bytes < file.head->size()) {
            ownHead(file).resize(bytes);
        }
        file.size = bytes;
        file.modified = now_;
    }
}

void LabFiles::setModified(const std::string& path, TimestampMs time)
{
    if (exists(path)) {
        files_.at(path).modified = time;
    }
}

void LabFiles::rename(const std::string& from, const std::string& to)
{
    if (auto node = files_.extract(from)) {
        files_[to] = std::move(node.mapped());
    }
}

void LabFiles::copyIn(const std::string& path, Bytes content, TimestampMs modified)
{
    replace(path);
    resize(path, content.size());
    // A batch usually ends in a zero, and the diagram takes the head of a .log for its data. So those zeros stay.
    write(path, 0, path.ends_with(".log") ? content : beforeZeros(content));
    setModified(path, modified);
}

void LabFiles::adopt(const Directory& changed)
{
    std::set<std::string> paths;
    for (const DirEntry& top : orThrow(changed.list(""))) {
        if (top.kind == EntryKind::File) {
            paths.insert(top.name);
            continue;
        }
        for (const DirEntry& entry : orThrow(changed.list(top.name))) {
            paths.insert(joinPath(top.name, entry.name));
        }
    }

    // A file with the same content as before keeps its modification time.
    std::erase_if(files_, [&](const auto& file) { return !paths.contains(file.first); });
    for (const std::string& path : paths) {
        const FileContent content = orThrow(changed.open(path));
        if (!exists(path) || size(path) != content.size() ||
            !std::ranges::equal(beforeZeros(*files_.at(path).head), beforeZeros(content.bytes()))) {
            copyIn(path, content.bytes(), now_);
        }
    }
}

} // namespace core
