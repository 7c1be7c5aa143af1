#pragma once
// The lab's disk and clock. Copies share the bytes of a file until one of them writes, so keeping a state is cheap.
// Like all classes behind Lab, this throws Error at a limit.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/io/overlay.h"

namespace core {

inline constexpr std::uint64_t kMaxLabFileBytes = std::uint64_t{128} << 20;
inline constexpr std::uint64_t kMaxLabWrittenBytes = std::uint64_t{512} << 20;
inline constexpr std::size_t kMaxLabFiles = 4'000;

/// Only the first bytes are stored, and zeros follow them up to `size`. A preallocated index thus takes no memory.
struct LabFile {
    std::shared_ptr<std::vector<std::byte>> head = std::make_shared<std::vector<std::byte>>();
    std::uint64_t size = 0;
    TimestampMs modified = {};

    std::byte at(std::uint64_t pos) const { return pos < head->size() ? (*head)[pos] : std::byte{0}; }
};

class LabFiles {
public:
    TimestampMs now() const { return now_; }
    /// Also removes the .deleted files that are due.
    void setClock(TimestampMs time);

    /// By path: "file" or "dir/file".
    const std::map<std::string, LabFile>& all() const { return files_; }
    bool exists(const std::string& path) const { return files_.contains(path); }
    std::uint64_t size(const std::string& path) const { return exists(path) ? files_.at(path).size : 0; }
    /// Empty for a missing file.
    FileContent read(const std::string& path) const;
    /// The files as they are now, as a log dir for the rest of core to read.
    std::shared_ptr<const Overlay> directory() const;

    /// Creates the file, or replaces all of its content.
    void replace(const std::string& path, Bytes content = {});
    // These ignore a missing file: a broker keeps writing to a file that was removed while it had it open.
    void write(const std::string& path, std::uint64_t pos, Bytes bytes);
    void resize(const std::string& path, std::uint64_t bytes);
    void setModified(const std::string& path, TimestampMs time);
    void rename(const std::string& from, const std::string& to);
    void remove(const std::string& path) { files_.erase(path); }
    void removeAfter(const std::string& path, std::int64_t delayMs);
    void cancelRemovals() { removals_.clear(); }

    /// Takes over what startup or a repair made of directory().
    void adopt(const Directory& changed);
    void copyIn(const std::string& path, Bytes content, TimestampMs modified);

private:
    /// Copies the bytes first if anything else shares them.
    std::vector<std::byte>& ownHead(LabFile& file);
    /// Counts bytes against kMaxLabWrittenBytes.
    void charge(std::uint64_t bytes);

    TimestampMs now_ = {1'735'732'800'000}; // 2025-01-01T12:00:00Z
    std::map<std::string, LabFile> files_;
    std::multimap<TimestampMs, std::string> removals_;
    std::uint64_t writtenBytes_ = 0;
};

} // namespace core
