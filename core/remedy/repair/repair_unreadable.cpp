#include "core/remedy/repair/repair_unreadable.h"

#include <algorithm>

#include "core/diagnosis/offsets/unreadable_offsets.h"
#include "core/io/growing_content.h"
#include "core/io/unreadable_pages.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

void readUntilFailure(const FileContent& file, const RunContext& context)
{
    constexpr std::uint64_t kPieceBytes = std::uint64_t{4} << 20;
    file.expectScan();
    for (std::uint64_t pos = 0; pos < file.size() && !context.stopRequested(); pos = file.skipHole(pos + kPieceBytes)) {
        if (failsToRead(file, {pos, pos + kPieceBytes})) {
            return;
        }
        file.giveBack(pos, pos + kPieceBytes);
    }
}

void removeUnreadableFile(RepairWork& work, const std::string& file)
{
    work.unlink(work.in(file), sentence(TR("Remove the file")), sentence(TR("The disk fails to read it.")));
}

void announceUnreadable(RepairWork& work, const DamagedRange& range, const PartitionDir& partition,
                        const Segment& segment)
{
    const OffsetSpan offsets = offsetsOfUnreadable(range, partition, segment);
    const bool isOpenEnded = !range.nextGood && hasUncheckpointedEnd(partition, segment);
    if (offsets.size() > 0 || !isOpenEnded) { // a loss without offsets would claim that the bytes hold no batch
        work.lose({offsets.from, offsets.to, range.bytes});
    }
    if (isOpenEnded) {
        work.omit(segment.base, segment.log.name,
                  sentence(TR("The disk fails to read the end of the log, so the copy lacks any records "
                              "from offset %1 on. They may have been acknowledged."),
                           {offsets.from}));
    }
}

/// If nothing is left of the segment, its indexes stay, and show that it is missing.
void keepReadableBatches(RepairWork& work, const PartitionDir& partition, const Segment& segment, BrokenBatches broken,
                         bool marksLostEnd)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log) {
        DamagedRange whole;
        whole.bytes = segment.log.size;
        announceUnreadable(work, whole, partition, segment);
        removeUnreadableFile(work, segment.log.name);
        return;
    }

    std::vector<ByteSpan> readable{{0, log.value().size()}};
    bool endsInBrokenBatch = false;
    orThrow(walkLog(log.value(), {}, work.run(), [&](const WalkBlock& block) {
        for (const DamagedRange& range : block.damage) {
            if (range.kind == DamageKind::Unreadable) {
                announceUnreadable(work, range, partition, segment);
                const ByteSpan batches{static_cast<std::uint64_t>(range.from.value), range.end()};
                const std::vector<ByteSpan> pages = log.value().unreadableIn(batches);
                std::vector<ByteSpan> cuts = broken == BrokenBatches::Keep ? pages : std::vector{batches};
                if (marksLostEnd && range.atEnd && !pages.empty()) {
                    cuts = {{pages.front().from, batches.to}};
                    endsInBrokenBatch = pages.front().from > batches.from;
                }
                for (const ByteSpan& cut : cuts) {
                    readable.back().to = cut.from;
                    readable.push_back({cut.to, log.value().size()});
                }
            }
        }
        return true;
    }));

    GrowingContent kept;
    for (const ByteSpan& span : readable) {
        work.stopIfAsked();
        orThrow(kept.append(log.value(), span.from, span.size()));
        if (log.value().hasUnreadable(span)) { // it has failed since the walk, and was appended as zeros
            throw ioError("read", partition.directory->displayPath(work.in(segment.log.name)), EIO);
        }
    }
    if (kept.empty()) {
        removeUnreadableFile(work, segment.log.name);
        return;
    }

    const char* why = TR("The other batches keep their offsets.");
    if (endsInBrokenBatch) {
        why = TR("The copy ends in an incomplete batch, so that seglens check finds the loss there.");
    } else if (broken == BrokenBatches::Keep) {
        why = TR("Their readable parts stay, since a gap would look like compaction. "
                 "Run seglens check on the copy to repair that.");
    }
    work.write(work.in(segment.log.name), orThrow(kept.finish()),
               sentence(TR("Leave out the batches that the disk fails to read")), sentence(why));
}

} // namespace

std::set<std::string> findUnreadableFiles(const Directory& logDir, std::span<const std::string> dirs,
                                          const RunContext& context)
{
    std::set<std::string> unreadable;
    const auto readFilesOf = [&](const std::string& dir) {
        const ReadFailures failures;
        const Result<std::vector<DirEntry>> entries = logDir.list(dir);
        if (!entries) { // the planner reports that
            return;
        }
        for (const DirEntry& entry : entries.value()) {
            if (entry.kind != EntryKind::File || entry.size == 0 || context.stopRequested()) {
                continue;
            }
            if (const Result<FileContent> file = logDir.open(joinPath(dir, entry.name))) {
                readUntilFailure(file.value(), context);
            }
        }
        for (const ReadFailure& failure : failures.affecting(logDir.displayPath(""))) {
            if (failure.isOfDisk) {
                unreadable.insert(failure.path);
            }
        }
    };
    readFilesOf("");
    std::ranges::for_each(dirs, readFilesOf);
    return unreadable;
}

std::optional<Offset> leaveOutUnreadableStep(RepairWork& work, const std::set<std::string>& unreadable,
                                             BrokenBatches broken, EndWitnesses witnesses)
{
    if (unreadable.empty()) {
        return std::nullopt;
    }
    const PartitionDir partition = work.dir().empty() ? PartitionDir() : work.partition();
    std::optional<Offset> firstChanged;
    RebuildRequest indexes{.settings = work.settings()};

    for (const DirEntry& file : orThrow(work.overlay()->list(work.dir()))) {
        if (!unreadable.contains(work.overlay()->base().displayPath(work.in(file.name)))) {
            continue;
        }
        const FileName name = parseFileName(file.name);
        const Segment* const segment = name.base ? partition.segment(*name.base) : nullptr;
        const bool isIndex = liveBase(name, FileKind::OffsetIndex) || liveBase(name, FileKind::TimeIndex);
        const bool keepsWitnesses =
            witnesses == EndWitnesses::Keep && segment != nullptr && hasUncheckpointedEnd(partition, *segment);
        if (segment != nullptr && segment->log.name == file.name) {
            firstChanged = firstChanged.value_or(segment->base);
            keepReadableBatches(work, partition, *segment, broken, keepsWitnesses);
            if (broken == BrokenBatches::Drop && !keepsWitnesses) {
                indexes.segments.insert(segment->base);
            }
        } else if (segment != nullptr && isIndex && !keepsWitnesses) {
            work.unlink(work.in(file.name), sentence(TR("Rebuild the index from the log")),
                        sentence(TR("The disk fails to read it.")));
            indexes.segments.insert(segment->base);
        } else {
            removeUnreadableFile(work, file.name);
            work.omit(name.base, file.name,
                      sentence(TR("The disk fails to read this file. Run seglens check on the copy.")));
        }
    }

    std::erase_if(indexes.segments, [&](Offset base) { return !work.exists(work.in(segmentFileName(base, ".log"))); });
    if (!indexes.segments.empty()) {
        rebuildStep(work, indexes);
    }
    return firstChanged;
}

Result<RepairOutcome> leaveOutUnreadable(const RepairStage& logDir, const std::string& dir,
                                         const std::set<std::string>& unreadable, BrokenBatches broken,
                                         const Settings& settings, const RunContext& context)
{
    const auto leaveOut = [&](RepairWork& work) {
        leaveOutUnreadableStep(work, unreadable, broken, EndWitnesses::Keep);
    };
    return makeRepair(logDir, dir, settings, context, leaveOut, unreadable);
}

} // namespace core
