#include "core/storage/damage/displaced_records.h"

#include "core/storage/damage/log_copies.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// The log cleaner takes records out of a batch, or gives it a delete horizon, and keeps its offsets and its producer.
bool isSameOrCleanedBatch(const BatchHeader& own, const BatchHeader& copied)
{
    const bool isSameAppend = own.baseOffset == copied.baseOffset && own.lastOffset == copied.lastOffset &&
                              own.producerId == copied.producerId;
    const bool isCleaned =
        own.partitionLeaderEpoch == copied.partitionLeaderEpoch && (own.count < copied.count || own.hasDeleteHorizon());
    return isSameAppend && (own.crc == copied.crc || isCleaned);
}

std::optional<Offset> firstDisplacedOffsetIn(const FileContent& copy, const FileContent& log)
{
    std::optional<BatchHeader> own = wholeEntryAt(log.bytes(), findNextBatch(log, 0, {}));
    std::optional<Offset> found;
    const auto compareOn = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (!batch.crcValid()) {
                continue;
            }
            while (own && own->lastOffset < batch.header.baseOffset) {
                own = wholeEntryAt(log.bytes(), own->end());
            }
            if (own && own->baseOffset <= batch.header.lastOffset && !isSameOrCleanedBatch(*own, batch.header)) {
                // A corrupt batch of the log has a finding of its own.
                if (validBatchAt(log.bytes(), static_cast<std::uint64_t>(own->pos.value))) {
                    found = batch.header.baseOffset;
                }
                return false;
            }
        }
        return own.has_value();
    };
    const Result<WalkSummary> walked = walkLog(copy, {}, {.threads = 1}, compareOn);
    return walked ? found : std::nullopt;
}

} // namespace

ComparedCopies compareRotatedCopies(const PartitionDir& partition)
{
    ComparedCopies all;
    CopyOpener opener(partition);
    for (const NamedFile& file : partition.files) {
        const std::string& name = file.entry.name;
        const bool isRotated = file.name.kind == FileKind::Foreign && isRotatedName(name);
        const std::optional<Offset> base = isRotated ? segmentNamedBy(name) : std::nullopt;
        const Segment* const segment = base ? partition.segment(*base) : nullptr;
        if (segment == nullptr) {
            continue;
        }

        const Result<FileContent> log = openFile(partition, segment->log.name);
        const Result<FileContent> copy = log ? opener.open(name) : log.error();
        const bool hasBoth = copy && segment->log.size > 0;
        if (const auto first = hasBoth ? firstDisplacedOffsetIn(copy.value(), log.value()) : std::nullopt) {
            all.displaced.push_back({.base = segment->base, .copy = name, .firstOffset = *first});
        } else if (opener.hasLeftUnread(name)) {
            all.unread.push_back(name);
        }
    }
    return all;
}

} // namespace core
