// A diagram is made by comparing the lab's files before and after a step. For each broker, ReplicaDrawing
//   1. groups the files by segment, finds their changed bytes, and makes a cell of each batch and index entry;
//   2. adds the batches that the step has removed;
//   3. marks batches as committed, aborted, blocked and so on, and marks the path of a lookup;
//   4. sets flags at offsets such as the high watermark.
// labDiagram() then colours the batches that belong together across all replicas, and chooses the scale.
//
// The lab is a simulated broker in memory, and a step is one of its commands, such as `clean` or `kill`.
// `showsFaults` is false for the questions of an exercise, where marking a fault would give the answer away.

#include "core/lab/lab_diagram.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/lab/lab_words.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

// The diagram has room only for the last segments of a log, and the last batches or entries of a file.
constexpr std::size_t kDiagramSegments = 30;
constexpr std::size_t kDiagramBatches = 60;
constexpr std::size_t kDiagramEntries = 4;
constexpr std::size_t kMaxChangedRanges = 200;

/// Where the data ends. A LabFile stores only its `head`, and zeros follow up to its size. The head of an index can
/// stop within the last entry if that ends in zeros, so it is rounded up to whole entries.
std::uint64_t usedBytes(const LabFile& file, FileKind kind)
{
    if (kind == FileKind::OffsetIndex || kind == FileKind::TimeIndex) {
        const std::uint64_t entry = kind == FileKind::OffsetIndex ? kOffsetEntryBytes : kTimeEntryBytes;
        return std::min(file.size, (file.head->size() + entry - 1) / entry * entry);
    }
    return kind == FileKind::Log ? file.head->size() : file.size;
}

/// The bytes that were overwritten or appended. Beyond kMaxChangedRanges, the last range grows to cover the rest.
std::vector<ChangedRange> changedRanges(const LabFile& before, const LabFile& after, FileKind kind)
{
    std::vector<ChangedRange> ranges;
    const auto add = [&](std::uint64_t from, std::uint64_t to) {
        if (ranges.empty() || (ranges.back().pos + ranges.back().length < from && ranges.size() < kMaxChangedRanges)) {
            ranges.push_back({from});
        }
        ranges.back().length = to - ranges.back().pos;
    };

    // Files that still share their head have the same bytes.
    const std::uint64_t common = std::min(usedBytes(before, kind), after.size);
    for (std::uint64_t pos = 0; pos < common && before.head != after.head; ++pos) {
        if (before.at(pos) != after.at(pos)) {
            add(pos, pos + 1);
        }
    }
    if (usedBytes(after, kind) > common) {
        add(common, usedBytes(after, kind));
    }
    return ranges;
}

std::string clockLabel(TimestampMs time)
{
    const std::int64_t minutes = std::max<std::int64_t>(time.value, 0) / 60'000;
    return fmt::format("{:02}:{:02}", minutes / 60 % 24, minutes % 60);
}

DiagramCell batchCell(Bytes log, const BatchHeader& header, bool showsFaults)
{
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    DiagramCell cell{pos, header.size, std::to_string(header.baseOffset.value),
                     sentence("%1", {arg::fileSize(header.size)})};
    if (header.lastOffset != header.baseOffset) {
        cell.label += fmt::format("–{}", header.lastOffset.value);
    }
    cell.batch = header;
    cell.time = clockLabel(header.maxTimestamp);

    if (showsFaults && computeBatchCrc(log.subspan(pos, header.size), header.magic) != header.crc) {
        cell.detail = sentence(TR("bad CRC"));
        cell.kind = DiagramCell::Kind::Corrupt;
    } else if (header.codec() != CodecId::None) {
        cell.detail = // Chinese translates "%1 %2" without the space
            sentence("%1\u00a0%2", {arg::name(std::string(codecName(header.codec()))), arg::fileSize(header.size)});
    } else if (header.count == 1) {
        // A single record is shown by its key, and a marker by its type.
        BatchDecoder().decode(log, header, [&](const Record& record) {
            const Bytes key = record.key.value_or(Bytes{});
            const std::string_view text =
                header.isControl() ? controlTypeName(controlType(key).value_or(-1)) : textOf(key);
            cell.key = text;
            cell.detail = sentence(record.value ? "%1" : "%1 ∅", {labQuote(text)});
            if (header.isControl() || !record.value) {
                cell.kind = DiagramCell::Kind::Special;
            }
            return false;
        });
    }
    return cell;
}

/// The position of the first intact batch after the corrupt bytes at `from`. The end of the log if none is near.
std::uint64_t nextIntactBatch(Bytes log, std::uint64_t from)
{
    constexpr std::uint64_t kSearchedBytes = 4'096;
    for (std::uint64_t pos = from + 1; pos < std::min<std::uint64_t>(log.size(), from + kSearchedBytes); ++pos) {
        const auto header = batchAt(log, pos);
        if (header && header->size <= kSearchedBytes &&
            computeBatchCrc(log.subspan(pos, header->size), header->magic) == header->crc) {
            return pos;
        }
    }
    return log.size();
}

/// The batches of a .log file, including the intact ones behind corrupt bytes.
std::vector<BatchHeader> batchesAcrossCorruption(Bytes log)
{
    std::vector<BatchHeader> batches;
    for (std::uint64_t pos = 0; pos < log.size();) {
        if (const auto header = batchAt(log, pos)) {
            batches.push_back(*header);
            pos = header->end();
        } else {
            pos = nextIntactBatch(log, pos);
        }
    }
    return batches;
}

/// The cell for bytes that are not a batch. `earlier` are the cells before it.
DiagramCell unreadableCell(std::uint64_t pos, std::uint64_t size, const std::vector<DiagramCell>& earlier,
                           bool showsFaults)
{
    DiagramCell cell{pos, size, "?", sentence("%1", {arg::fileSize(size)})};
    if (showsFaults) {
        cell.kind = DiagramCell::Kind::Corrupt;
    } else if (!earlier.empty() && earlier.back().batch) {
        // In an exercise, a question mark would answer where the fault is.
        cell.label = std::to_string(earlier.back().batch->nextOffset().value);
    }
    return cell;
}

std::vector<DiagramCell> batchCells(Bytes log, bool showsFaults)
{
    const std::vector<BatchHeader> batches = framedBatches(log);
    const auto shown = std::span(batches).last(std::min(batches.size(), kDiagramBatches));
    std::vector<DiagramCell> cells;
    // One cell stands for the earlier batches, for which there is no room.
    if (shown.size() < batches.size()) {
        const auto size = static_cast<std::uint64_t>(shown[0].pos.value);
        cells.push_back({0, size, fmt::format("{} …", batches[0].baseOffset.value), {}, DiagramCell::Kind::Special});
    }
    for (const BatchHeader& header : shown) {
        cells.push_back(batchCell(log, header, showsFaults));
    }

    // If bytes remain, the log is corrupt here. The intact batches after the corrupt bytes are drawn too.
    for (std::uint64_t pos = batches.empty() ? 0 : batches.back().end(); pos < log.size(); pos += cells.back().length) {
        // This part has as much room again. When that is used up, one cell stands for the rest of the file.
        const bool hasRoom = cells.size() < 2 * kDiagramBatches;
        if (const auto header = batchAt(log, pos); header && hasRoom) {
            cells.push_back(batchCell(log, *header, showsFaults));
            continue;
        }
        const std::uint64_t size = (hasRoom ? nextIntactBatch(log, pos) : log.size()) - pos;
        cells.push_back(unreadableCell(pos, size, cells, showsFaults));
    }
    return cells;
}

template <class Entry, class Label>
std::vector<DiagramCell> entryCells(const IndexView<Entry>& index, std::size_t entryBytes, Label label)
{
    std::vector<DiagramCell> cells;
    const std::size_t count = index.entries();
    const std::size_t first = count - std::min(count, kDiagramEntries);
    if (first > 0) {
        cells.push_back({0, first * entryBytes, "…", {}, DiagramCell::Kind::Special});
    }
    for (std::size_t slot = first; slot < count; ++slot) {
        cells.push_back({slot * entryBytes, entryBytes, label(index.at(slot))});
    }
    return cells;
}

std::vector<DiagramCell> cellsOf(const LabFiles& files, const std::string& path, const FileName& name, bool showsFaults)
{
    const FileContent file = files.read(path);
    const Bytes bytes = file.bytes(0, usedBytes(files.all().at(path), name.kind));
    const Offset base = name.base.value_or(Offset{});
    switch (name.kind) {
    case FileKind::Log:
        return batchCells(bytes, showsFaults);
    case FileKind::OffsetIndex:
        return entryCells(OffsetIndexView(bytes, base), kOffsetEntryBytes, [](const OffsetEntry& entry) {
            return fmt::format("{}→{}", entry.offset.value, entry.position);
        });
    case FileKind::TimeIndex:
        return entryCells(TimeIndexView(bytes, base), kTimeEntryBytes, [](const TimeEntry& entry) {
            return fmt::format("{}→{}", clockLabel(entry.timestamp), entry.offset.value);
        });
    case FileKind::TxnIndex:
        return entryCells(TxnIndexView(bytes, base), kTxnEntryBytes, [](const TxnEntry& entry) {
            return fmt::format("{}–{}", entry.firstOffset.value, entry.lastOffset.value);
        });
    default:
        return {};
    }
}

std::vector<DiagramCell> epochCells(const LabFiles& files, const DiagramFile& file)
{
    std::vector<DiagramCell> cells;
    for (const EpochEntry& entry : readLeaderEpochCheckpoint(files.read(file.path).bytes()).entries) {
        cells.push_back({.length = *file.size,
                         .label = fmt::format("{}→{}", entry.epoch, entry.startOffset.value),
                         .changed = file.changed});
    }
    cells.erase(cells.begin(), cells.end() - std::min<std::ptrdiff_t>(std::ssize(cells), kDiagramEntries));
    return cells;
}

Text markNote(const DiagramCell& cell)
{
    using Mark = DiagramCell::Mark;
    switch (cell.mark) {
    case Mark::Removed:
        return sentence(TR("removed"));
    case Mark::Committed:
        return sentence(TR("committed"));
    case Mark::Aborted:
        return sentence(TR("aborted"));
    case Mark::Open:
        return sentence(TR("open"));
    case Mark::Blocked:
        return sentence(TR("blocked"));
    case Mark::OutOfTime:
        return sentence("%1", {arg::name(cell.time)});
    case Mark::Expired:
        return sentence(TR("expired"));
    case Mark::Passed:
        return sentence(TR("skipped"));
    case Mark::Found:
        return sentence(TR("found"));
    case Mark::Missed:
        return sentence(TR("missed"));
    case Mark::None:
        break;
    }
    return {};
}

void markCell(DiagramCell& cell, DiagramCell::Mark mark)
{
    cell.mark = mark;
    cell.note = markNote(cell);
}

bool cellContains(const DiagramCell& cell, std::uint64_t pos)
{
    return pos - cell.pos < cell.length; // the difference wraps around for a position before the cell
}

Text closedText(const SegmentRoll& roll)
{
    switch (roll.reason) {
    case RollReason::Size:
        return sentence(TR("closed: it was full"));
    case RollReason::Time:
        return sentence(TR("closed: older than segment.ms"));
    case RollReason::IndexFull:
        return sentence(TR("closed: an index was full"));
    case RollReason::Offsets:
        return sentence(TR("closed: the next offset was too far away"));
    case RollReason::Unknown:
        break;
    }
    return sentence(roll.compacted ? TR("closed and compacted") : TR("closed segment"));
}

class ReplicaDrawing {
public:
    using Mark = DiagramCell::Mark;

    ReplicaDrawing(const LabFiles& before, const LabBroker& broker, const LabLog& log, bool showsFaults)
        : before_(before)
        , after_(broker.files)
        , running_(broker.isRunning())
        , showsFaults_(showsFaults)
        , log_(log)
        , replica_{broker.node(), log.dir()}
    {
    }

    DiagramReplica draw(const LookupResult& lookup) &&
    {
        addSegments();
        addRemoved();
        if (showsFaults_) {
            markBatches();
        }
        markLookup(lookup);
        addFlags();
        return std::move(replica_);
    }

private:
    /// By base offset and suffix, so that 0.log and 0.log.deleted are different segments.
    using SegmentMap = std::map<std::pair<std::optional<Offset>, FileState>, DiagramSegment>;

    /// Whether the step added .deleted to the file's name, or took .swap from it. It is then drawn only under its new
    /// name.
    bool wasRenamed(const std::string& path, const LabFile& content) const
    {
        // The name without .swap usually exists before the step too, as the segment that was cleaned. So only an equal
        // size shows that the .swap file has taken its place, and was not discarded.
        const std::string swapped = path.ends_with(".swap") ? path.substr(0, path.rfind('.')) : "";
        return !after_.exists(path) &&
               (after_.exists(path + ".deleted") || (after_.exists(swapped) && after_.size(swapped) == content.size));
    }

    /// The files of the partition and the root that exist before or after the step. Notes their changes in replica_.
    std::vector<DiagramFile> listFiles()
    {
        std::map<std::string, LabFile> all = after_.all();
        all.insert(before_.all().begin(), before_.all().end()); // adds only those that are gone

        std::vector<DiagramFile> files;
        for (const auto& [path, content] : all) {
            if (wasRenamed(path, content) || (parentPath(path) != log_.dir() && parentPath(path) != ".")) {
                continue;
            }

            const auto sizeIn = [](const LabFiles& state, const std::string& file) {
                return state.exists(file) ? std::optional(state.size(file)) : std::nullopt;
            };
            DiagramFile file{path, path.substr(path.find('/') + 1), sizeIn(after_, path), sizeIn(before_, path)};
            auto ranges = changedRanges(file.sizeBefore ? before_.all().at(path) : LabFile{}, content,
                                        parseFileName(file.name).kind);
            file.changed = !ranges.empty() || file.size != file.sizeBefore;
            if (file.changed) {
                replica_.changes.files[file.name] = std::move(ranges);
            }
            files.push_back(std::move(file));
        }
        return files;
    }

    /// Returns the files that belong to segments. The others go to replica_, if they are drawn at all.
    SegmentMap groupBySegment(std::vector<DiagramFile> files)
    {
        // Of the root files, the clean shutdown file is always drawn. Any other is drawn only if the step changed or
        // removed it, and not if the step created it.
        //
        // The .log files come first, because each opens the segment that its indexes then join.
        std::stable_partition(files.begin(), files.end(),
                              [](const DiagramFile& file) { return parseFileName(file.name).kind == FileKind::Log; });

        SegmentMap segments;
        for (DiagramFile& file : files) {
            const FileName name = parseFileName(file.name);
            const auto owner = segments.find({name.base, name.state});
            if (name.kind == FileKind::Log && name.base && owner == segments.end()) {
                const bool live = name.state == FileState::Live && file.size;
                segments[{name.base, name.state}] = {std::move(file), {}, live};
            } else if (log_.replicated) { // several replicas leave room only for what replication is about
                if (file.name == kLeaderEpochFile && file.size) {
                    file.cells = epochCells(after_, file);
                    replica_.otherFiles.push_back(std::move(file));
                }
            } else if (owner != segments.end()) {
                owner->second.companions.push_back(std::move(file));
            } else if (file.path != file.name) { // in the partition directory
                replica_.otherFiles.push_back(std::move(file));
            } else if (file.name == kCleanShutdownFile ||
                       (file.changed && file.sizeBefore && file.name != kHighWatermarkFile)) {
                replica_.rootFiles.push_back(std::move(file)); // the high watermark changes with every append
            }
        }
        return segments;
    }

    void addSegments()
    {
        SegmentMap segments = groupBySegment(listFiles());
        for (; segments.size() > kDiagramSegments; ++replica_.omittedSegments) {
            segments.erase(segments.begin());
        }

        // `rolls` tells why each segment but the last was closed, so a live segment that is not in it is the active
        // one. A segment that is deleted or about to be gets no cells here. addRemoved() adds the batches that it had.
        const auto rolls = log_.bases(after_).empty() ? std::vector<SegmentRoll>()
                                                      : segmentRolls(log_.partition(after_), log_.settings);
        for (auto& [key, segment] : segments) {
            const auto& [base, fileState] = key;
            if (segment.live) {
                const auto roll = std::ranges::find(rolls, *base, &SegmentRoll::segment);
                segment.state = roll != rolls.end() ? closedText(*roll) : sentence(TR("active segment"));
                addCells(segment);
            } else if (segment.log.size && (fileState == FileState::Cleaned || fileState == FileState::Swap)) {
                segment.state =
                    sentence(fileState == FileState::Cleaned ? TR("output of the cleaner, not marked as complete")
                                                             : TR("complete output of the cleaner, not yet in place"));
                addCells(segment);
            }
            replica_.segments.push_back(std::move(segment));
        }
    }

    void addCells(DiagramFile& file) const
    {
        if (file.size) {
            file.cells = cellsOf(after_, file.path, parseFileName(file.name), showsFaults_);
        }
        for (DiagramCell& cell : file.cells) {
            cell.changed = replica_.changes.touches(file.name, cell.pos, cell.pos + cell.length);
        }
    }

    void addCells(DiagramSegment& segment) const
    {
        addCells(segment.log);
        for (DiagramFile& file : segment.companions) {
            addCells(file);
            if (file.size && parseFileName(file.name).kind == FileKind::OffsetIndex) {
                annotateOffsetIndex(file, segment.log);
            }
        }
        std::ranges::stable_sort(segment.companions, {},
                                 [](const DiagramFile& file) { return parseFileName(file.name).kind; });
    }

    /// Marks the offset index entries that do not point to the start of a batch, and adds a cell for preallocated
    /// zeros.
    void annotateOffsetIndex(DiagramFile& index, const DiagramFile& log) const
    {
        const FileContent file = after_.read(index.path);
        const OffsetIndexView entries(file.bytes(), {});
        for (DiagramCell& cell : index.cells) {
            const auto target = static_cast<std::uint64_t>(entries.at(cell.pos / kOffsetEntryBytes).position);
            const auto batch =
                std::ranges::find_if(log.cells, [&](const DiagramCell& each) { return cellContains(each, target); });
            // A cell without `batch` stands for omitted batches or corrupt bytes. An entry that points there cannot be
            // judged.
            const bool isWrong = batch == log.cells.end() || (batch->batch && batch->pos != target);
            if (showsFaults_ && cell.kind == DiagramCell::Kind::Plain && isWrong) {
                cell.kind = DiagramCell::Kind::Corrupt;
            }
        }

        const std::uint64_t used = index.cells.empty() ? 0 : index.cells.back().pos + index.cells.back().length;
        if (*index.size >= used + kOffsetEntryBytes) {
            index.cells.push_back({used, *index.size - used, "00 00 00 00", {}, DiagramCell::Kind::Special});
        }
    }

    /// The name that the step gave to this .log file with `rename`, or nothing if it did not rename the file.
    std::optional<std::string> newNameOf(const DiagramFile& log) const
    {
        // A file has no `size` if it is gone after the step. Only such a file can have been renamed.
        if (log.size || parseFileName(log.name).state != FileState::Live) {
            return std::nullopt;
        }
        // A renamed file still shares its head with the file that it was.
        const LabFile& former = before_.all().at(log.path);
        for (const auto& [path, file] : after_.all()) {
            if (file.head == former.head && parentPath(path) == log_.dir()) {
                return std::string(lastName(path));
            }
        }
        return std::nullopt;
    }

    /// Adds the batches that were there before the step and are not now. A batch is recognised by its offset and leader
    /// epoch, since compaction moves and rewrites it.
    void addRemoved()
    {
        std::set<std::pair<Offset, std::int32_t>> kept;
        for (const Offset base : log_.bases(after_)) {
            const FileContent file = after_.read(joinPath(log_.dir(), segmentFileName(base, ".log")));
            for (const BatchHeader& header : batchesAcrossCorruption(file.bytes())) {
                kept.emplace(header.baseOffset, header.partitionLeaderEpoch);
            }
        }

        for (DiagramSegment& segment : replica_.segments) {
            if (const std::optional<std::string> newName = newNameOf(segment.log)) {
                segment.state = sentence(TR("its batches are now in %1"), {arg::path(*newName)});
                continue;
            }

            const FileName name = parseFileName(segment.log.name);
            const std::string path = joinPath(log_.dir(), segmentFileName(*name.base, ".log"));
            // If a live segment has this base offset too, the removed batches are drawn there.
            if (!before_.exists(path) || (!segment.live && after_.exists(path))) {
                continue;
            }
            for (DiagramCell& cell : cellsOf(before_, path, parseFileName(lastName(path)), showsFaults_)) {
                // Bytes that can no longer be read as a batch are corrupt, not gone, and so are those behind them.
                const bool unreadable = std::ranges::any_of(segment.log.cells, [&](const DiagramCell& now) {
                    return now.kind == DiagramCell::Kind::Corrupt && !now.batch && now.pos <= cell.pos &&
                           cell.pos < after_.size(path);
                });
                // A cell that is not one batch has no offset to look for, and is gone if the file now ends before it.
                const bool isGone = cell.batch
                                        ? !kept.contains({cell.batch->baseOffset, cell.batch->partitionLeaderEpoch})
                                        : cell.pos >= after_.size(path);
                if (isGone && !unreadable) {
                    markCell(cell, Mark::Removed);
                    segment.removed.push_back(std::move(cell));
                }
            }
        }
    }

    std::vector<DiagramCell*> batches()
    {
        std::vector<DiagramCell*> all;
        for (DiagramSegment& segment : replica_.segments) {
            for (DiagramCell& cell : segment.log.cells) {
                if (segment.live && cell.batch) {
                    all.push_back(&cell);
                }
            }
        }
        return all;
    }

    /// Goes backwards, because a batch's mark depends on what follows it: its transaction marker, and the next
    /// timestamp.
    void markBatches()
    {
        std::map<std::int64_t, Mark> outcomes; // by producer ID, according to its next marker
        std::optional<TimestampMs> next;
        // retention.ms does not apply to a topic that is only compacted.
        const std::int64_t keptMs =
            log_.settings.cleanupPolicy == "compact" ? -1 : log_.settings.retentionMs; // -1: no limit
        const std::vector<DiagramCell*> all = batches();
        for (auto each = all.rbegin(); each != all.rend(); ++each) {
            DiagramCell& cell = **each;
            const BatchHeader& header = *cell.batch;
            if (header.isControl()) {
                const bool commits = cell.key == controlTypeName(static_cast<std::int16_t>(ControlType::Commit));
                outcomes[header.producerId] = commits ? Mark::Committed : Mark::Aborted;
            } else if (header.isTransactional()) {
                markCell(cell, outcomes.try_emplace(header.producerId, Mark::Open).first->second);
            } else if (running_ && header.baseOffset >= log_.lastStable() && header.baseOffset < log_.end) {
                // Consumers wait at the last stable offset, for an open transaction or for the high watermark.
                markCell(cell, Mark::Blocked);
            } else if (next && header.maxTimestamp > *next) {
                markCell(cell, Mark::OutOfTime);
            } else if (keptMs >= 0 && header.maxTimestamp.value >= 0 &&
                       after_.now().value - header.maxTimestamp.value > keptMs) {
                markCell(cell, Mark::Expired);
            }

            next = header.maxTimestamp;
            // Replicas are compared by leader epoch, so the epoch replaces the mark's words. The mark itself stays.
            if (log_.replicated && !header.isTransactional()) {
                cell.note = sentence(TR("epoch %1"), {arg::number(header.partitionLeaderEpoch)});
            }
        }
    }

    void markLookup(const LookupResult& lookup)
    {
        for (const LookupStep& step : lookup.steps) {
            const auto segment = std::ranges::find_if(replica_.segments, [&](const DiagramSegment& each) {
                return each.live && parseFileName(each.log.name).base == step.segment;
            });
            if (segment != replica_.segments.end()) {
                markLookupStep(*segment, step);
            }
        }

        // `lookup.broker` is the record that the broker finds through its indexes, and `lookup.truth` the one that
        // reading the log finds. A wrong index makes the broker miss the batches from the right answer up to its own.
        for (DiagramCell* const cell : batches()) {
            const BatchHeader& header = *cell->batch;
            if (lookup.broker && header.baseOffset == lookup.broker->batch.baseOffset) {
                markCell(*cell, Mark::Found);
            } else if (lookup.indexWrong && lookup.truth && header.lastOffset >= lookup.truth->offset &&
                       (!lookup.broker || header.lastOffset < lookup.broker->offset)) {
                markCell(*cell, Mark::Missed);
            }
        }

        if (std::ranges::count(lookup.steps, LookupStep::Kind::TimeIndex, &LookupStep::kind) > 0) {
            showTimesInsteadOfKeys();
        }
    }

    /// A box seldom has room for both, and a lookup by time cannot be followed without the times.
    void showTimesInsteadOfKeys()
    {
        for (DiagramCell* const cell : batches()) {
            const bool hasTimeAsNote = cell->mark == Mark::OutOfTime;
            if (!cell->key.empty() && !hasTimeAsNote) {
                cell->detail = sentence("%1", {arg::name(cell->time)});
                cell->time.clear();
            }
        }
    }

    static void markLookupStep(DiagramSegment& segment, const LookupStep& step)
    {
        if (step.kind == LookupStep::Kind::OffsetIndex) {
            const std::uint64_t pos = step.pos.value_or(0);
            segment.flags.push_back(
                {pos, sentence(TR("reading starts at position %1"), {arg::byte(static_cast<std::int64_t>(pos))})});
        }

        if (step.taken && step.kind == LookupStep::Kind::OffsetIndex) {
            markTakenEntry(segment, FileKind::OffsetIndex, *step.taken * kOffsetEntryBytes);
        } else if (step.taken && step.kind == LookupStep::Kind::TimeIndex) {
            markTakenEntry(segment, FileKind::TimeIndex, *step.taken * kTimeEntryBytes);
        }

        for (DiagramCell& cell : segment.log.cells) {
            if (cell.batch && std::ranges::count(step.passed, cell.batch->pos, &BatchHeader::pos) > 0) {
                markCell(cell, Mark::Passed);
            }
        }
    }

    static void markTakenEntry(DiagramSegment& segment, FileKind index, std::uint64_t pos)
    {
        for (DiagramFile& file : segment.companions) {
            if (parseFileName(file.name).kind != index) {
                continue;
            }
            for (DiagramCell& cell : file.cells) {
                if (cellContains(cell, pos)) {
                    cell.mark = Mark::Passed;
                }
            }
        }
    }

    /// A log that has lost its end stops short of `offset`. This is the room that the lost batches would take, so that
    /// a flag is not read as pointing at the first lost offset.
    static std::uint64_t bytesMissingBefore(const DiagramFile& log, Offset offset)
    {
        constexpr std::int64_t kMostOffsets = 10'000;
        if (log.cells.empty() || !log.cells.back().batch) {
            return 0;
        }
        const BatchHeader& last = *log.cells.back().batch;
        if (last.lastOffset < Offset{} || last.lastOffset >= offset) {
            return 0;
        }
        const std::int64_t missing = std::min(offset.value - last.lastOffset.value - 1, kMostOffsets);
        return static_cast<std::uint64_t>(missing) * log.cells.back().length /
               static_cast<std::uint64_t>(std::max<std::int64_t>(last.count, 1));
    }

    /// Puts the flag into the segment that contains `offset`, after the last batch below that offset.
    void addFlag(const char* label, Offset offset)
    {
        DiagramSegment* last = nullptr;
        std::uint64_t pos = 0;
        for (DiagramSegment& segment : replica_.segments) {
            if (segment.live && parseFileName(segment.log.name).base <= offset) {
                last = &segment;
                pos = 0;
                for (const DiagramCell& cell : segment.log.cells) {
                    if (cell.batch && cell.batch->lastOffset < offset) {
                        pos = cell.pos + cell.length;
                    }
                }
            }
        }
        if (last != nullptr) {
            last->flags.push_back({pos + bytesMissingBefore(last->log, offset), sentence(label, {offset})});
        }
    }

    void addFlags()
    {
        if (log_.replicated) {
            // On a single broker the high watermark is always the log end offset, so the recovery point is shown there
            // instead.
            addFlag(TR("high watermark %1"), log_.highWatermark());
        } else if (const Offset point = log_.partition(after_).recoveryPoint.value_or(Offset{}); point > log_.start) {
            addFlag(TR("recovery point %1"), point);
        }
        if (showsFaults_ && running_ && log_.lastStable() < log_.highWatermark()) {
            addFlag(TR("last stable offset %1: read_committed consumers wait here"), log_.lastStable());
        }
        if (log_.start > Offset{}) {
            addFlag(TR("log start offset %1"), log_.start);
        }
    }

    const LabFiles& before_;
    const LabFiles& after_;
    bool running_;
    bool showsFaults_;
    const LabLog& log_;
    DiagramReplica replica_;
};

Text replicaRole(const LabBroker& broker, const LabCluster& cluster)
{
    const TextArgs args = {arg::number(broker.node()), arg::number(cluster.leaderEpoch)};
    if (!broker.isRunning()) {
        return sentence(TR("Broker %1: stopped"), args);
    }
    if (broker.node() == cluster.leader) {
        return sentence(TR("Broker %1: leader in epoch %2"), args);
    }
    if (cluster.isr.contains(broker.node())) {
        return sentence(TR("Broker %1: follower, in sync"), args);
    }
    return sentence(TR("Broker %1: follower, not in sync"), args);
}

std::vector<DiagramCell*> drawnBatches(LabDiagram& diagram)
{
    std::vector<DiagramCell*> all;
    for (DiagramReplica& replica : diagram.replicas) {
        for (DiagramSegment& segment : replica.segments) {
            for (auto* const cells : {&segment.log.cells, &segment.removed}) {
                for (DiagramCell& cell : *cells) {
                    if (cell.batch) {
                        all.push_back(&cell);
                    }
                }
            }
        }
    }
    return all;
}

/// Colours the batches by producer if there are transactions, else by leader epoch if replicas have several, else by
/// the keys that a compacted log has more than once.
void groupBatches(LabDiagram& diagram, const LabBroker& broker, const LabLog& log)
{
    std::map<std::int64_t, std::vector<DiagramCell*>> producers;
    std::map<std::int32_t, std::vector<DiagramCell*>> epochs;
    std::map<std::string, std::vector<DiagramCell*>> keys;
    for (DiagramCell* const cell : drawnBatches(diagram)) {
        if (cell->batch->isTransactional()) {
            producers[cell->batch->producerId].push_back(cell);
        } else if (log.replicated) {
            epochs[cell->batch->partitionLeaderEpoch].push_back(cell);
        } else if (!cell->key.empty() && configuresCompaction(log.settings)) {
            keys[cell->key].push_back(cell);
        }
    }

    const auto add = [&](const std::vector<DiagramCell*>& cells, Text name) {
        if (diagram.groups.size() < kDiagramGroupColours.size()) {
            std::ranges::for_each(cells, [&](DiagramCell* cell) { cell->group = diagram.groups.size(); });
            diagram.groups.push_back(std::move(name));
        }
    };
    for (const auto& [id, cells] : producers) {
        const std::string known = broker.producerName(id);
        const std::string name = known.empty() ? fmt::format("#{}", id) : english(labQuote(known));
        for (DiagramCell* const cell : cells) {
            cell->label += " · " + name;
        }
        add(cells, sentence(TR("producer %1"), {arg::name(name)}));
    }

    for (const auto& [epoch, cells] : epochs) {
        if (producers.empty() && epochs.size() > 1) {
            add(cells, sentence(TR("epoch %1"), {arg::number(epoch)}));
        }
    }

    for (const auto& [key, cells] : keys) {
        // Cells with the same offset are one record, which the cleaner's output repeats. That is not a repeated key.
        const Offset first = cells.front()->batch->baseOffset;
        if (producers.empty() &&
            std::ranges::any_of(cells, [&](const DiagramCell* cell) { return cell->batch->baseOffset != first; })) {
            add(cells, sentence(TR("key %1"), {labQuote(key)}));
        }
    }
}

/// The size that fills the diagram's width: that of the longest segment, or segment.bytes to show the free room too.
std::uint64_t diagramFullBytes(const LabDiagram& diagram, const Settings& settings)
{
    std::uint64_t longest = 1;
    for (const DiagramReplica& replica : diagram.replicas) {
        for (const DiagramSegment& segment : replica.segments) {
            if (!segment.log.cells.empty()) {
                longest = std::max(longest, segment.log.size.value_or(0));
            }
            if (!segment.removed.empty()) {
                longest = std::max(longest, segment.removed.back().pos + segment.removed.back().length);
            }
        }
    }

    // The free room of a large segment would leave none for its batches.
    const auto limit = static_cast<std::uint64_t>(settings.segmentBytes);
    const bool showsFreeRoom = limit <= std::max<std::uint64_t>(2'048, 2 * longest);
    return showsFreeRoom ? std::max(longest, limit) : longest;
}

} // namespace

LabDiagram labDiagram(const Lab& before, const Lab& after, DiagramMarks marks)
{
    LabDiagram diagram;
    const LabLog* const focused = after.focusedLog();
    if (focused == nullptr) {
        return diagram;
    }

    const std::vector<const LabBroker*> earlier = before.brokers();
    const LabFiles none; // what a broker had before the step created it
    const bool showsFaults = marks != DiagramMarks::None;
    for (const LabBroker* const broker : after.brokers()) {
        const auto same = std::ranges::find(earlier, broker->node(), &LabBroker::node);
        const LabFiles& filesBefore = same == earlier.end() ? none : (*same)->files;
        const bool searched = marks == DiagramMarks::WithLookup && broker == &after.broker();
        DiagramReplica replica = ReplicaDrawing(filesBefore, *broker, broker->logs.at(after.focus().topic), showsFaults)
                                     .draw(searched ? after.state().lookup : LookupResult{});
        replica.role = focused->replicated ? replicaRole(*broker, after.state().cluster) : Text{};
        diagram.replicas.push_back(std::move(replica));
    }

    groupBatches(diagram, after.broker(), *focused);
    diagram.fullBytes = diagramFullBytes(diagram, focused->settings);
    return diagram;
}

} // namespace core
