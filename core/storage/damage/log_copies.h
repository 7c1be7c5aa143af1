#pragma once
// Files that are named after a segment's .log file, such as ...554.log.1.gz or ...554.log.bak. The broker ignores them.

#include <set>
#include <string_view>

#include "core/storage/segment/partition.h"

namespace core {

/// Returns the base offset of the segment whose .log file this one is named after. Nothing for Kafka's own files.
std::optional<Offset> segmentNamedBy(const std::string& name);

/// Whether the name ends in .gz or the like.
bool hasCompressedName(std::string_view name);

/// Whether log rotation gives such names: the .log file's, and then a number, a date or the ending of a codec.
bool isRotatedName(const std::string& name);

/// Whether a file that is not Kafka's can have batches, by its name or its first bytes.
bool mayBeCopyOfSegment(const PartitionDir& partition, const NamedFile& file);

/// Opens the files of one search. Those that are compressed share a budget, since a few bytes can unpack to gigabytes.
class CopyOpener {
public:
    explicit CopyOpener(const PartitionDir& partition);

    /// Opens a file of the partition dir. One that is compressed is unpacked, into a temporary file if it is large. If
    /// its stream is cut or corrupt, the result is what precedes that place. Refused if the file is beyond the budget.
    Result<FileContent> open(const std::string& name);

    /// Whether open() has left packed bytes of this file unread, whatever it returned.
    bool hasLeftUnread(const std::string& name) const { return notUnpacked_.contains(name); }

private:
    const PartitionDir& partition_;
    std::set<std::string> notUnpacked_;
    std::size_t filesLeft_ = 2'000;
    std::uint64_t bytesLeft_ = std::uint64_t{16} << 20;
};

} // namespace core
