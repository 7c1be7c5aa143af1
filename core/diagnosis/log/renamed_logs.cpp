// A file with valid batches can also be an old backup of a segment that retention or compaction has removed since, or
// belong to another partition. So the partition's own files must show that this very segment is missing:
//   - Its offset index is still there, which Kafka would have deleted with the .log file. Or else
//   - the log is not compacted, and the segment before it ends where the file begins.

#include "core/diagnosis/log/renamed_logs.h"

#include <algorithm>

#include "core/diagnosis/offsets/witnesses.h"
#include "core/io/content_parts.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// Returns nothing unless the file begins with a whole and valid batch.
std::optional<Offset> firstOffsetOfLog(const FileContent& log)
{
    const std::optional<BatchHeader> first = batchAt(log.bytes(), 0);
    if (!first || first->end() > log.size() || findNextBatch(partOf(log, 0, first->size), 0, {}) != 0) {
        return std::nullopt;
    }
    return first->baseOffset;
}

/// The base offset with which a name begins, as in "00000000000000000554.log_bak".
std::optional<Offset> baseInName(const std::string& name)
{
    constexpr std::size_t kDigits = 20;
    return name.size() < kDigits ? std::nullopt : parseFileName(name.substr(0, kDigits) + ".log").base;
}

class RenamedLogSearch {
public:
    RenamedLogSearch(const PartitionDir& partition, bool isCompacted)
        : partition_(partition)
        , isCompacted_(isCompacted)
        , orphans_(orphansOf(partition_))
    {
    }

    /// Returns the base offset of the missing segment that the file holds, if it holds one.
    std::optional<Offset> formerBaseOf(const std::string& name) const
    {
        const Result<FileContent> log = openFile(partition_, name);
        const std::optional<Offset> first = log ? firstOffsetOfLog(log.value()) : std::nullopt;
        if (!first) {
            return std::nullopt;
        }

        if (const std::optional<Offset> base = orphanIndexFor(*first)) {
            const bool isThatSegment = baseInName(name) == base || fitsIndex(log.value(), *base);
            return isThatSegment ? base : std::nullopt;
        }
        return continuesSegmentBeforeGap(*first) ? first : std::nullopt;
    }

private:
    /// The base offset of the offset index without a .log file that is the nearest at or below `first`, unless a
    /// segment lies between them. After compaction, a segment can begin above its base offset.
    std::optional<Offset> orphanIndexFor(Offset first) const
    {
        std::optional<Offset> nearest;
        for (const Witness& orphan : orphans_) {
            if (orphan.kind == Witness::Kind::OffsetIndex && orphan.offset <= first) {
                nearest = std::max(nearest, std::optional(orphan.offset));
            }
        }
        const Segment* const present = partition_.segmentOf(first);
        return present != nullptr && present->base >= nearest ? std::nullopt : nearest;
    }

    /// Whether a batch begins where the first entry of the index says. An index without entries proves nothing, so the
    /// log must then begin exactly at the base offset.
    bool fitsIndex(const FileContent& log, Offset base) const
    {
        const OffsetIndexView index(openFileOrEmpty(partition_, segmentFileName(base, ".index")), base);
        if (index.entries() == 0) {
            return firstOffsetOfLog(log) == base;
        }
        const OffsetEntry entry = index.at(0);
        const std::optional<BatchHeader> batch = batchAt(log.bytes(), static_cast<std::uint64_t>(entry.position));
        return entry.position >= 0 && batch && batch->baseOffset >= base && batch->baseOffset <= entry.offset;
    }

    bool continuesSegmentBeforeGap(Offset first) const
    {
        const Segment* const before = partition_.segmentOf(first);
        if (before == nullptr || before->base == first || isCompacted_) {
            return false;
        }
        // Behind the active segment, the file may hold records that a follower has rightly truncated. So a later
        // segment or a checkpoint must show that the log reached beyond `first`.
        const bool hasExisted = before->nextBase || checkpointedEnd(partition_) > first;
        return hasExisted && glanceSegmentEnd(partition_, *before) == first;
    }

    const PartitionDir& partition_;
    bool isCompacted_;
    std::vector<Witness> orphans_;
};

} // namespace

std::map<std::string, Offset> renamedLogsOf(const PartitionDir& partition, bool isCompacted)
{
    // Files that end in .deleted, .cleaned or .swap are Kafka's own, and have their own checks.
    std::vector<const NamedFile*> candidates;
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::Foreign && file.name.state == FileState::Live && file.entry.size > 0) {
            candidates.push_back(&file);
        }
    }
    if (candidates.empty()) {
        return {};
    }

    const RenamedLogSearch search(partition, isCompacted);
    std::map<Offset, const NamedFile*> largestByBase;
    for (const NamedFile* const file : candidates) {
        if (const std::optional<Offset> base = search.formerBaseOf(file->entry.name)) {
            const NamedFile*& largest = largestByBase[*base];
            if (largest == nullptr || file->entry.size > largest->entry.size) {
                largest = file;
            }
        }
    }

    std::map<std::string, Offset> renamed;
    for (const auto& [base, file] : largestByBase) {
        renamed[file->entry.name] = base;
    }
    return renamed;
}

std::map<std::string, Offset> renamedLogsOf(CheckContext& context)
{
    return renamedLogsOf(context.partition(), context.compacted() == Tri::Yes);
}

} // namespace core
