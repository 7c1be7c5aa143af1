// Names that mislead a broker (files 3.1 and 7, health checks 6, 7 and 10).

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/nested_data.h"

namespace core {

namespace {

constexpr Sentence kMoveOut{TR("Move the file into the backup")};

/// A log that does not get its data's place: an empty one that a start made may go, with its indexes.
void makeRoom(RepairWork& work, Offset base)
{
    const std::string log = work.in(segmentFileName(base, ".log"));
    const std::optional<DirEntry> there = orThrow(work.overlay()->find(log));
    if (!there) {
        return;
    }
    if (there->size > 0) {
        refuse({{TR("%1 already contains data, so no other file can be renamed to it.")},
                {arg::name(segmentFileName(base, ".log"))}});
    }
    for (const char* suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
        work.unlinkIfThere(work.in(segmentFileName(base, suffix)), {{TR("Remove the file")}},
                           {{TR("This .log file is empty; the data of the segment is in a misnamed file.")}});
    }
}

void renameAll(RepairWork& work, const PartitionDir& partition, Offset base)
{
    makeRoom(work, base);
    for (const NamedFile& file : partition.files) {
        if (file.name.state != FileState::Live || file.name.base != base || file.name.canonical ||
            file.name.breaksStart) {
            continue;
        }
        const std::string name = segmentFileName(base, kindName(file.name.kind));
        if (!work.exists(work.in(name))) {
            work.rename(work.in(file.entry.name), work.in(name), {{TR("Rename it to %1")}, {arg::name(name)}},
                        {{TR("The broker ignores the file under its current name.")}});
        }
    }
    rebuildStep(work, {.segments = {base}, .settings = work.settings()});
    work.changedLog();
    handOverStep(work, base);
}

struct StoredOffsets {
    Offset first;
    Offset firstBatchLast;
    Offset end;
};

StoredOffsets storedOffsets(const RepairWork& work, const std::string& file)
{
    const FileContent log = work.open(work.in(file));
    const WalkSummary walked = orThrow(walkLog(log, {}, work.run(), [](const WalkBlock&) { return true; }));
    const std::optional<BatchHeader> batch = batchAt(log.bytes(), 0);
    if (!batch || !walked.nextOffset || walked.goodPrefix != log.size()) {
        refuse(sentence(TR("%1 is corrupt, so its offset range is uncertain."), {arg::path(file)}));
    }
    // The header of a legacy compressed message has only its last offset.
    const Offset first = batch->isLegacy()
                             ? BatchDecoder().decode(log.bytes(), *batch, [](const Record&) { return true; }).baseOffset
                             : batch->baseOffset;
    return {first, batch->lastOffset, *walked.nextOffset};
}

void requireFreeRange(const RepairWork& work, Offset segment, const StoredOffsets& own)
{
    const PartitionDir partition = work.partition();
    const Segment* previous = nullptr;
    bool fits = own.first >= Offset{0} && own.first < own.end && own.first != segment;
    for (const Segment& other : partition.segments) {
        if (other.base != segment) {
            fits = fits && (other.base <= own.first || other.base >= own.end);
            previous = other.base < own.first && other.log.size > 0 ? &other : previous;
        }
    }
    if (!fits || (previous != nullptr && storedOffsets(work, previous->log.name).end > own.first)) {
        refuse(sentence(TR("Offsets %1 to %2 do not fit between the other segments."),
                        {own.first, arg::offset((own.end + -1).value)}));
    }
    if (previous == nullptr && segment > own.first && segment <= own.firstBatchLast) {
        refuse(sentence(
            TR("The name may be a log start offset inside the first batch. Renaming could expose deleted records.")));
    }
}

/// Unless the folder is named after a partition dir beside it, of which it is then a copy.
void loseRecordsIn(RepairWork& work, const std::string& dir)
{
    const PartitionDir folder = orThrow(glancePartition(work.overlay(), dir, work.stage().root()));
    const std::optional<Offset> end = glanceLogEnd(folder);
    const auto isOriginal = [&dir](const DirEntry& each) {
        return parsePartitionDirName(each.name) && dir.find(each.name) != std::string::npos;
    };
    if (end > folder.logStart() && std::ranges::none_of(orThrow(work.overlay()->names("")), isOriginal)) {
        work.enter(dir);
        work.lose({*folder.logStart(), *end, folder.logBytes()});
        work.enter({});
    }
}

} // namespace

void renameSegmentStep(RepairWork& work, Offset segment)
{
    requireNoSwap(work.partition());
    const StoredOffsets own = storedOffsets(work, segmentFileName(segment, ".log"));
    requireFreeRange(work, segment, own);
    makeRoom(work, own.first);
    const Text why = sentence(TR("The segment starts at offset %1."), {own.first});
    for (const std::string_view suffix : {".log", ".index", ".timeindex", ".txnindex", ".snapshot"}) {
        const std::string from = work.in(segmentFileName(segment, suffix));
        const std::string name = segmentFileName(own.first, suffix);
        const bool taken = work.exists(work.in(name));
        // The broker also takes snapshots where no segment starts.
        if (!work.exists(from) || (suffix == ".snapshot" && (taken || segment == own.end))) {
            continue;
        }
        if (taken) {
            work.unlink(from, {kMoveOut}, why);
        } else {
            work.rename(from, work.in(name), sentence(TR("Rename it to %1"), {arg::name(name)}), why);
        }
    }
    rebuildStep(work, {.segments = {own.first}, .settings = work.settings()});
}

void renameBackStep(RepairWork& work, const std::string& file, Offset base)
{
    requireNoSwap(work.partition());
    makeRoom(work, base); // refuses a second file of this segment
    const std::string name = segmentFileName(base, ".log");
    work.rename(work.in(file), work.in(name), sentence(TR("Rename it to %1"), {arg::name(name)}),
                sentence(TR("The segment starts at offset %1."), {base}));
}

void fileNameStep(RepairWork& work, const std::string& file)
{
    const FileName parsed = parseFileName(file);
    if (!work.exists(work.in(file))) {
        return; // a step before has renamed it
    }
    if (parsed.breaksStart || !parsed.base) {
        work.unlink(
            work.in(file), {kMoveOut},
            {{TR("The file has a Kafka extension but an invalid name, which prevents the broker from starting.")}});
        return;
    }
    if (parsed.kind == FileKind::Log) {
        const FileContent log = work.open(work.in(file));
        const std::optional<BatchHeader> first = batchAt(log.bytes(), 0);
        const std::string original = segmentFileName(first ? first->baseOffset : *parsed.base, ".log");
        if (work.exists(work.in(original)) && haveSameBytes(work.open(work.in(original)), log)) {
            work.unlink(work.in(file), {kMoveOut}, sentence(TR("The file is a copy of %1."), {arg::name(original)}));
            return;
        }
        renameAll(work, work.partition(), *parsed.base);
        return;
    }
    const std::string name = segmentFileName(*parsed.base, kindName(parsed.kind));
    if (work.exists(work.in(name))) {
        work.unlink(work.in(file), {kMoveOut},
                    {{TR("The broker ignores this file, and %1 already exists.")}, {arg::name(name)}});
        return;
    }
    // What an index of such a name says is of unknown age; a new one is right.
    work.unlink(work.in(file), {kMoveOut},
                {{TR("The broker ignores this file, and the index is rebuilt from the log.")}});
    RebuildRequest request;
    request.settings = work.settings();
    request.segments = {*parsed.base};
    if (parsed.kind == FileKind::TxnIndex) {
        request.kinds = {IndexKind::TxnIndex};
    }
    rebuildStep(work, request);
}

void moveOutStep(RepairWork& work, const std::string& dir, const Text& why)
{
    if (dir == kLostAndFoundDir) {
        refuse({{TR(
            "lost+found belongs to the file system and is left in place. Use a subdirectory as the log directory.")}});
    }
    if (!work.overlay()->hasRootFiles()) {
        refuse({{TR("%1 is not inside a log directory, so it is left in place.")}, {arg::name(escapeName(dir))}});
    }
    orThrow(requireNoNestedData(*work.overlay(), dir));
    if (work.dir().empty()) {
        loseRecordsIn(work, dir);
    }
    work.removeDirectory(dir, {{TR("Move the directory into the backup")}}, why);
}

} // namespace core
