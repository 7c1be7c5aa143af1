#include "core/lab/lab_diagram.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/lab/lab_words.h"
#include "core/segment/cleanup_policy.h"

namespace core {

namespace {

constexpr std::size_t kDiagramSegments = 30;
constexpr std::size_t kDiagramBatches = 60;
constexpr std::size_t kDiagramEntries = 4;
constexpr std::size_t kMaxChangedRanges = 200;

/// Where the data ends. The zeros that end the last index entry belong to it.
std::uint64_t usedBytes(const LabFile& file, FileKind kind)
{
    const std::uint64_t entry = kind == FileKind::OffsetIndex ? kOffsetEntryBytes : kTimeEntryBytes;
    const bool padded = kind == FileKind::OffsetIndex || kind == FileKind::TimeIndex;
    return padded                  ? std::min(file.size, (file.head->size() + entry - 1) / entry * entry)
           : kind == FileKind::Log ? file.head->size()
                                   : file.size;
}

std::vector<ChangedRange> changedRanges(const LabFile& before, const LabFile& after, FileKind kind)
{
    std::vector<ChangedRange> ranges;
    const auto add = [&](std::uint64_t from, std::uint64_t to) {
        if (ranges.empty() || (ranges.back().pos + ranges.back().length < from && ranges.size() < kMaxChangedRanges)) {
            ranges.push_back({from});
        }
        ranges.back().length = to - ranges.back().pos;
    };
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

DiagramCell batchCell(Bytes log, const BatchHeader& header, bool judges)
{
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    DiagramCell cell{pos, header.size, std::to_string(header.baseOffset.value),
                     sentence("%1", {arg::fileSize(header.size)})};
    if (header.lastOffset != header.baseOffset) {
        cell.label += fmt::format("–{}", header.lastOffset.value);
    }
    cell.batch = header;
    cell.time = clockLabel(header.maxTimestamp);
    if (judges && computeBatchCrc(log.subspan(pos, header.size), header.magic) != header.crc) {
        cell.detail = sentence(CORE_TEXT("core", "bad CRC"));
        cell.kind = DiagramCell::Kind::Corrupt;
    } else if (header.codec() != CodecId::None) {
        cell.detail = // Chinese translates "%1 %2" without the space
            sentence("%1\u00a0%2", {arg::name(std::string(codecName(header.codec()))), arg::fileSize(header.size)});
    } else if (header.count == 1) {
        BatchDecoder().decode(log, header, [&](const Record& record) {
            const Bytes key = record.key.value_or(Bytes{});
            const std::string_view text = header.isControl()
                                              ? controlTypeName(controlType(key).value_or(-1))
                                              : std::string_view(reinterpret_cast<const char*>(key.data()), key.size());
            cell.key = text;
            cell.detail = sentence(record.value ? "%1" : "%1 ∅", {labQuote(text)});
            cell.kind = header.isControl() || !record.value ? DiagramCell::Kind::Special : cell.kind;
            return false;
        });
    }
    return cell;
}

/// Where intact batches go on after bytes that are none. The end of the log if they do not soon.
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

std::vector<DiagramCell> batchCells(Bytes log, bool judges)
{
    const std::vector<BatchHeader> batches = framedBatches(log);
    const auto shown = std::span(batches).last(std::min(batches.size(), kDiagramBatches));
    std::vector<DiagramCell> cells;
    if (shown.size() < batches.size()) {
        const auto size = static_cast<std::uint64_t>(shown[0].pos.value);
        cells.push_back({0, size, fmt::format("{} …", batches[0].baseOffset.value), {}, DiagramCell::Kind::Special});
    }
    for (const BatchHeader& header : shown) {
        cells.push_back(batchCell(log, header, judges));
    }
    for (std::uint64_t pos = batches.empty() ? 0 : batches.back().end(); pos < log.size(); pos += cells.back().length) {
        const bool hasRoom = cells.size() < 2 * kDiagramBatches;
        if (const auto header = batchAt(log, pos); header && hasRoom) {
            cells.push_back(batchCell(log, *header, judges));
            continue;
        }
        const std::uint64_t size = (hasRoom ? nextIntactBatch(log, pos) : log.size()) - pos;
        // In an exercise, a question mark would answer where the fault is.
        const bool hides = !judges && !cells.empty() && cells.back().batch;
        cells.push_back({pos, size, hides ? std::to_string(cells.back().batch->nextOffset().value) : "?",
                         sentence("%1", {arg::fileSize(size)}),
                         judges ? DiagramCell::Kind::Corrupt : DiagramCell::Kind::Plain});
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

std::vector<DiagramCell> cellsOf(const LabFiles& files, const std::string& path, const FileName& name, bool judges)
{
    const FileContent file = files.read(path);
    const Bytes bytes = file.bytes(0, usedBytes(files.all().at(path), name.kind));
    const Offset base = name.base.value_or(Offset{});
    switch (name.kind) {
    case FileKind::Log:
        return batchCells(bytes, judges);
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

void markCell(DiagramCell& cell, DiagramCell::Mark mark)
{
    static constexpr const char* kWords[] = {"",
                                             CORE_TEXT("core", "removed"),
                                             CORE_TEXT("core", "committed"),
                                             CORE_TEXT("core", "aborted"),
                                             CORE_TEXT("core", "open"),
                                             CORE_TEXT("core", "blocked"),
                                             "",
                                             CORE_TEXT("core", "expired"),
                                             CORE_TEXT("core", "skipped"),
                                             CORE_TEXT("core", "found"),
                                             CORE_TEXT("core", "missed")};
    cell.mark = mark;
    cell.note = mark == DiagramCell::Mark::OutOfTime ? sentence("%1", {arg::name(cell.time)})
                                                     : sentence(kWords[static_cast<std::size_t>(mark)]);
}

Text closedText(const SegmentRoll& roll)
{
    return sentence(roll.reason == RollReason::Size        ? CORE_TEXT("core", "closed: it was full")
                    : roll.reason == RollReason::Time      ? CORE_TEXT("core", "closed: older than segment.ms")
                    : roll.reason == RollReason::IndexFull ? CORE_TEXT("core", "closed: an index was full")
                    : roll.reason == RollReason::Offsets ? CORE_TEXT("core", "closed: the next offset was too far away")
                    : roll.compacted                     ? CORE_TEXT("core", "closed and compacted")
                                                         : CORE_TEXT("core", "closed segment"));
}

class ReplicaDrawing {
public:
    using Mark = DiagramCell::Mark;

    ReplicaDrawing(const LabFiles& before, const LabBroker& broker, const LabLog& log, bool judges)
        : before_(before)
        , after_(broker.files)
        , running_(broker.isRunning())
        , judges_(judges)
        , log_(log)
        , replica_{broker.node(), log.dir()}
    {
    }

    DiagramReplica draw(const LookupResult& lookup) &&
    {
        addSegments();
        addRemoved();
        if (judges_) {
            markBatches();
        }
        markLookup(lookup);
        addFlags();
        return std::move(replica_);
    }

private:
    std::vector<DiagramFile> listFiles()
    {
        std::map<std::string, LabFile> all = after_.all();
        all.insert(before_.all().begin(), before_.all().end());
        std::vector<DiagramFile> files;
        for (const auto& [path, content] : all) {
            const std::string swapped = path.ends_with(".swap") ? path.substr(0, path.rfind('.')) : "";
            const bool renamed =
                !after_.exists(path) &&
                (after_.exists(path + ".deleted") || (after_.exists(swapped) && after_.size(swapped) == content.size));
            if (renamed || (parentPath(path) != log_.dir() && parentPath(path) != ".")) {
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

    void addSegments()
    {
        std::vector<DiagramFile> files = listFiles();
        std::stable_partition(files.begin(), files.end(),
                              [](const DiagramFile& file) { return parseFileName(file.name).kind == FileKind::Log; });
        std::map<std::pair<std::optional<Offset>, FileState>, DiagramSegment> segments;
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
            } else if (file.path != file.name) {
                replica_.otherFiles.push_back(std::move(file));
            } else if (file.name == kCleanShutdownFile ||
                       (file.changed && file.sizeBefore && file.name != kHighWatermarkFile)) {
                replica_.rootFiles.push_back(std::move(file)); // the high watermark changes with every append
            }
        }
        for (; segments.size() > kDiagramSegments; ++replica_.omittedSegments) {
            segments.erase(segments.begin());
        }
        const auto rolls = log_.bases(after_).empty() ? std::vector<SegmentRoll>()
                                                      : segmentRolls(log_.partition(after_), log_.settings);
        for (auto& [key, segment] : segments) {
            if (segment.live) {
                const auto roll = std::ranges::find(rolls, *key.first, &SegmentRoll::segment);
                segment.state = roll != rolls.end() ? closedText(*roll) : sentence(CORE_TEXT("core", "active segment"));
                addCells(segment);
            } else if (segment.log.size && (key.second == FileState::Cleaned || key.second == FileState::Swap)) {
                segment.state = sentence(key.second == FileState::Cleaned
                                             ? CORE_TEXT("core", "output of the cleaner, not marked as complete")
                                             : CORE_TEXT("core", "complete output of the cleaner, not yet in place"));
                addCells(segment);
            }
            replica_.segments.push_back(std::move(segment));
        }
    }

    void addCells(DiagramFile& file) const
    {
        file.cells = file.size ? cellsOf(after_, file.path, parseFileName(file.name), judges_) : file.cells;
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
                judgeEntries(file, segment.log);
            }
        }
        std::ranges::stable_sort(segment.companions, {},
                                 [](const DiagramFile& file) { return parseFileName(file.name).kind; });
    }

    void judgeEntries(DiagramFile& index, const DiagramFile& log) const
    {
        const FileContent file = after_.read(index.path);
        const OffsetIndexView entries(file.bytes(), {});
        for (DiagramCell& cell : index.cells) {
            const auto target = static_cast<std::uint64_t>(entries.at(cell.pos / kOffsetEntryBytes).position);
            const auto batch = std::ranges::find_if(
                log.cells, [&](const DiagramCell& each) { return target - each.pos < each.length; });
            if (judges_ && cell.kind == DiagramCell::Kind::Plain &&
                (batch == log.cells.end() || (batch->batch && batch->pos != target))) {
                cell.kind = DiagramCell::Kind::Corrupt;
            }
        }
        const std::uint64_t used = index.cells.empty() ? 0 : index.cells.back().pos + index.cells.back().length;
        if (*index.size >= used + kOffsetEntryBytes) {
            index.cells.push_back({used, *index.size - used, "00 00 00 00", {}, DiagramCell::Kind::Special});
        }
    }

    /// A batch is the same if its offset and leader epoch are, since compaction moves and rewrites it.
    void addRemoved()
    {
        std::set<std::pair<Offset, std::int32_t>> kept;
        for (const Offset base : log_.bases(after_)) {
            const FileContent file = after_.read(joinPath(log_.dir(), segmentFileName(base, ".log")));
            for (const BatchHeader& header : framedBatches(file.bytes())) {
                kept.emplace(header.baseOffset, header.partitionLeaderEpoch);
            }
        }
        for (DiagramSegment& segment : replica_.segments) {
            const FileName name = parseFileName(segment.log.name);
            const std::string path = joinPath(log_.dir(), segmentFileName(*name.base, ".log"));
            if (!before_.exists(path) || (!segment.live && after_.exists(path))) {
                continue;
            }
            for (DiagramCell& cell : cellsOf(before_, path, parseFileName(lastName(path)), judges_)) {
                // Bytes that can no longer be read as a batch are corrupt, not gone, and so are those behind them.
                const bool unreadable = std::ranges::any_of(segment.log.cells, [&](const DiagramCell& now) {
                    return now.kind == DiagramCell::Kind::Corrupt && !now.batch && now.pos <= cell.pos &&
                           cell.pos < after_.size(path);
                });
                if (!unreadable &&
                    (cell.batch ? !kept.contains({cell.batch->baseOffset, cell.batch->partitionLeaderEpoch})
                                : cell.pos >= after_.size(path))) {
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

    /// From the end, where the markers and the later timestamps are.
    void markBatches()
    {
        std::map<std::int64_t, Mark> outcomes;
        std::optional<TimestampMs> next;
        const std::int64_t keptMs = log_.settings.cleanupPolicy == "compact" ? -1 : log_.settings.retentionMs;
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
                markCell(cell, Mark::Blocked);
            } else if (next && header.maxTimestamp > *next) {
                markCell(cell, Mark::OutOfTime);
            } else if (keptMs >= 0 && header.maxTimestamp.value >= 0 &&
                       after_.now().value - header.maxTimestamp.value > keptMs) {
                markCell(cell, Mark::Expired);
            }
            next = header.maxTimestamp;
            if (log_.replicated && !header.isTransactional()) {
                cell.note = sentence(CORE_TEXT("core", "epoch %1"), {arg::number(header.partitionLeaderEpoch)});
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
        for (DiagramCell* const cell : batches()) {
            const BatchHeader& header = *cell->batch;
            if (lookup.broker && header.baseOffset == lookup.broker->batch.baseOffset) {
                markCell(*cell, Mark::Found);
            } else if (lookup.indexWrong && lookup.truth && header.lastOffset >= lookup.truth->offset &&
                       (!lookup.broker || header.lastOffset < lookup.broker->offset)) {
                markCell(*cell, Mark::Missed);
            }
        }
    }

    static void markLookupStep(DiagramSegment& segment, const LookupStep& step)
    {
        const bool byTime = step.kind == LookupStep::Kind::TimeIndex;
        if (step.kind == LookupStep::Kind::OffsetIndex) {
            const std::uint64_t pos = step.pos.value_or(0);
            segment.flags.push_back({pos, sentence(CORE_TEXT("core", "reading starts at position %1"),
                                                   {arg::byte(static_cast<std::int64_t>(pos))})});
        }
        for (DiagramFile& file : segment.companions) {
            const bool used = (byTime || step.kind == LookupStep::Kind::OffsetIndex) && step.taken &&
                              parseFileName(file.name).kind == (byTime ? FileKind::TimeIndex : FileKind::OffsetIndex);
            for (DiagramCell& cell : file.cells) {
                if (used && *step.taken * (byTime ? kTimeEntryBytes : kOffsetEntryBytes) - cell.pos < cell.length) {
                    cell.mark = Mark::Passed;
                }
            }
        }
        for (DiagramCell& cell : segment.log.cells) {
            if (cell.batch && std::ranges::count(step.passed, cell.batch->pos, &BatchHeader::pos) > 0) {
                markCell(cell, Mark::Passed);
            }
        }
    }

    void addFlag(const char* label, Offset offset)
    {
        DiagramSegment* last = nullptr;
        std::uint64_t pos = 0;
        for (DiagramSegment& segment : replica_.segments) {
            if (segment.live && parseFileName(segment.log.name).base <= offset) {
                last = &segment;
                pos = 0;
                for (const DiagramCell& cell : segment.log.cells) {
                    pos = cell.batch && cell.batch->lastOffset < offset ? cell.pos + cell.length : pos;
                }
            }
        }
        if (last != nullptr) {
            last->flags.push_back({pos, sentence(label, {arg::offset(offset.value)})});
        }
    }

    void addFlags()
    {
        if (log_.replicated) {
            addFlag(CORE_TEXT("core", "high watermark %1"), log_.highWatermark());
        } else if (const Offset point = log_.partition(after_).recoveryPoint.value_or(Offset{}); point > log_.start) {
            addFlag(CORE_TEXT("core", "recovery point %1"), point);
        }
        if (judges_ && running_ && log_.lastStable() < log_.highWatermark()) {
            addFlag(CORE_TEXT("core", "last stable offset %1: read_committed consumers wait here"), log_.lastStable());
        }
        if (log_.start > Offset{}) {
            addFlag(CORE_TEXT("core", "log start offset %1"), log_.start);
        }
    }

    const LabFiles& before_;
    const LabFiles& after_;
    bool running_;
    bool judges_;
    const LabLog& log_;
    DiagramReplica replica_;
};

Text replicaRole(const LabBroker& broker, const LabCluster& cluster)
{
    return sentence(!broker.isRunning()                   ? CORE_TEXT("core", "Broker %1: stopped")
                    : broker.node() == cluster.leader     ? CORE_TEXT("core", "Broker %1: leader in epoch %2")
                    : cluster.isr.contains(broker.node()) ? CORE_TEXT("core", "Broker %1: follower, in sync")
                                                          : CORE_TEXT("core", "Broker %1: follower, not in sync"),
                    {arg::number(broker.node()), arg::number(cluster.leaderEpoch)});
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

/// By producer if there are transactions, else by leader epoch if replicas have several, else by the keys that a
/// compacted log has more than once.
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
        add(cells, sentence(CORE_TEXT("core", "producer %1"), {arg::name(name)}));
    }
    for (const auto& [epoch, cells] : epochs) {
        if (producers.empty() && epochs.size() > 1) {
            add(cells, sentence(CORE_TEXT("core", "epoch %1"), {arg::number(epoch)}));
        }
    }
    for (const auto& [key, cells] : keys) {
        // The cleaner's output repeats records under their own offsets.
        const Offset first = cells.front()->batch->baseOffset;
        if (producers.empty() &&
            std::ranges::any_of(cells, [&](const DiagramCell* cell) { return cell->batch->baseOffset != first; })) {
            add(cells, sentence(CORE_TEXT("core", "key %1"), {labQuote(key)}));
        }
    }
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
    const LabFiles none;
    for (const LabBroker* const broker : after.brokers()) {
        const auto same = std::ranges::find(earlier, broker->node(), &LabBroker::node);
        const bool searched = marks == DiagramMarks::WithLookup && broker == &after.broker();
        DiagramReplica replica = ReplicaDrawing(same == earlier.end() ? none : (*same)->files, *broker,
                                                broker->logs.at(after.focus().topic), marks != DiagramMarks::None)
                                     .draw(searched ? after.state().lookup : LookupResult{});
        replica.role = focused->replicated ? replicaRole(*broker, after.state().cluster) : Text{};
        for (const DiagramSegment& segment : replica.segments) {
            const DiagramCell last = segment.removed.empty() ? DiagramCell{} : segment.removed.back();
            diagram.fullBytes =
                std::max({diagram.fullBytes, segment.log.cells.empty() ? 0 : segment.log.size.value_or(0),
                          last.pos + last.length});
        }
        diagram.replicas.push_back(std::move(replica));
    }
    groupBatches(diagram, after.broker(), *focused);
    // The free room of a large segment would leave none for its batches.
    if (const auto limit = static_cast<std::uint64_t>(focused->settings.segmentBytes);
        limit <= std::max<std::uint64_t>(2'048, 2 * diagram.fullBytes)) {
        diagram.fullBytes = std::max(diagram.fullBytes, limit);
    }
    return diagram;
}

} // namespace core
