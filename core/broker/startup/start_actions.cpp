#include "core/broker/startup/start_actions.h"

#include <algorithm>
#include <array>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_segment.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/format/producer_snapshot.h"
#include "core/io/pages_behind.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr std::size_t kBaseDigits = 20;

/// BASE.log, BASE.index ...: the padded name of a segment's file.
std::optional<Offset> baseOf(const std::string& name, std::string_view suffix)
{
    const FileName parsed = name.ends_with(suffix) ? parseFileName(name) : FileName{};
    return parsed.base && name == segmentFileName(*parsed.base, suffix) ? parsed.base : std::nullopt;
}

bool isTemporary(const std::string& name)
{
    return name.ends_with(".deleted") || name.ends_with(".cleaned") || name.ends_with(".swap") ||
           name.ends_with(".tmp");
}

/// Describes only the last segment, because all of them can take tens of megabytes.
std::optional<Offset> logEndOf(std::shared_ptr<const Directory> logDir, const std::string& dir,
                               std::span<const DirEntry> files, Offset last)
{
    const auto entryOf = [&](const char* suffix) {
        const DirEntry* const found = entryNamed(files, segmentFileName(last, suffix));
        return found == nullptr ? std::nullopt : std::optional(*found);
    };
    PartitionDir partition;
    partition.directory = std::move(logDir);
    partition.dir = dir;
    partition.segments = {{.base = last, .log = entryOf(".log").value_or(DirEntry()), .index = entryOf(".index")}};
    return glanceLogEnd(partition);
}

/// Regular files by name. The names are borrowed from the entries.
class FileSizes {
public:
    using File = std::pair<const std::string&, std::uint64_t>;

    void add(const DirEntry& entry)
    {
        if (entry.kind == EntryKind::File) {
            files_.emplace_back(entry.name, entry.size);
        }
    }

    auto begin() const { return files_.begin(); }
    auto end() const { return files_.end(); }
    bool contains(const std::string& name) const
    {
        const auto found = find(name);
        return found != end() && found->first == name;
    }
    std::uint64_t at(const std::string& name) const { return find(name)->second; }

private:
    std::vector<File>::const_iterator find(const std::string& name) const
    {
        return std::partition_point(begin(), end(), [&](const File& file) { return file.first < name; });
    }

    std::vector<File> files_;
};

class Difference {
public:
    Difference(const StartModel& model, std::string dirBefore)
        : model_(model)
        , dirBefore_(std::move(dirBefore))
    {
        for (const DirEntry& entry : model.overlay().entriesBefore(model.dir())) {
            before_.add(entry);
        }
        for (const DirEntry* const entry : model.overlay().entriesIn(model.dir())) {
            after_.add(*entry);
        }
        for (const auto& [name, size] : after_) {
            if (const std::optional<Offset> segment = baseOf(name, ".log")) {
                segments_.push_back(*segment);
            }
        }
        std::ranges::sort(segments_); // negative bases come last by name
        std::set_difference(before_.begin(), before_.end(), after_.begin(), after_.end(), std::back_inserter(gone_),
                            [](const auto& a, const auto& b) { return a.first < b.first; });
    }

    std::vector<StartAction> take()
    {
        actions_.reserve(model_.rebuilds().size() + model_.overlay().changesIn(model_.dir()));
        temporaryFiles();
        splits();
        goneFiles();
        movedFiles();
        rebuilds();
        truncations();
        deletedSegments();
        newLogs();
        indexes();
        leaderEpochs();
        snapshots();
        return std::move(actions_);
    }

private:
    const Directory& base() const { return model_.overlay().base(); }
    bool isNew(const std::string& name) const { return !before_.contains(name) && after_.contains(name); }
    std::optional<Offset> last() const { return segments_.empty() ? std::nullopt : std::optional(segments_.back()); }
    bool isSplitInto(Offset segment) const
    {
        return std::ranges::any_of(actions_, [&](const StartAction& action) {
            return action.op == StartOp::Split && std::ranges::count(action.segments, segment) > 0;
        });
    }
    FileContent contentBefore(const std::string& name) const { return orThrow(base().open(dirBefore_ + "/" + name)); }

    bool isSame(const std::string& name) const
    {
        if (before_.at(name) != after_.at(name)) {
            return false;
        }
        const std::optional<Overlay::Origin> origin = orThrow(model_.overlay().origin(model_.dir() + "/" + name));
        if (origin->basePath == dirBefore_ + "/" + name && origin->kept == before_.at(name)) {
            return true;
        }
        return haveSameBytes(contentBefore(name), model_.open(name));
    }

    StartAction& add(StartOp op, const std::string& file) { return add(op, file, model_.noteOf(file)); }

    StartAction& add(StartOp op, const std::string& file, Note note)
    {
        StartAction action;
        action.op = op;
        action.file = file;
        action.reason = std::move(note.reason);
        action.section = note.section;
        action.cause = note.cause;
        action.phase = note.phase;
        actions_.push_back(std::move(action));
        return actions_.back();
    }

    void temporaryFiles()
    {
        for (const auto& [name, size] : gone_) {
            if (!isTemporary(name)) {
                continue;
            }
            const std::string final = name.ends_with(".swap") ? name.substr(0, name.size() - 5) : std::string();
            if (model_.isSwappedIn(name) && after_.contains(final) && sharesStart(name, final)) {
                moved_.push_back(final);
            } else {
                add(StartOp::Unlink, name);
            }
        }
    }

    bool sharesStart(const std::string& swap, const std::string& final) const
    {
        const FileContent from = contentBefore(swap);
        const FileContent to = model_.open(final);
        const std::uint64_t both = std::min(from.size(), to.size());
        return std::ranges::equal(from.bytes(0, both), to.bytes(0, both));
    }

    void splits()
    {
        for (const auto& [segment, note] : model_.splits()) {
            StartAction& action = add(StartOp::Split, {}, note);
            action.segment = segment;
            for (const Offset made : segments_) {
                if (made == segment || isNew(segmentFileName(made, ".log"))) {
                    action.segments.push_back(made);
                }
            }
        }
    }

    void goneFiles()
    {
        for (const auto& [name, size] : gone_) {
            if (!isTemporary(name) && !after_.contains(name + ".deleted")) {
                add(name.ends_with(".snapshot") ? StartOp::SnapshotUnlink : StartOp::Unlink, name);
            } else if (name.ends_with(".checkpoint")) {
                add(StartOp::Rename, name).to = name + ".deleted";
            }
        }
    }

    void movedFiles()
    {
        std::ranges::sort(moved_);
        for (const std::string& name : moved_) {
            add(StartOp::Rename, name + ".swap").to = name;
        }
    }

    void rebuilds()
    {
        for (const auto& [segment, note] : model_.rebuilds()) {
            if (!after_.contains(segmentFileName(segment, ".log"))) {
                continue;
            }
            StartAction& action = add(StartOp::RebuildIndexes, {}, note);
            action.segment = segment;
            if (const std::optional<std::size_t> entries = model_.rebuiltEntries(segment)) {
                action.entries = static_cast<std::int64_t>(*entries);
            }
        }
    }

    void truncations()
    {
        for (const auto& [name, size] : before_) {
            const std::uint64_t sizeAfter = name.ends_with(".log") && after_.contains(name) ? after_.at(name) : size;
            const std::optional<Offset> segment = baseOf(name, ".log");
            if (sizeAfter >= size || isMoved(name) || (segment && model_.splits().contains(*segment))) {
                continue;
            }
            StartAction& action = add(StartOp::Truncate, name);
            action.segment = segment;
            action.fromBytes = size;
            action.toBytes = sizeAfter;
            action.offset = endOf(name, segment.value_or(Offset{0}));
        }
    }

    /// After the last batch of a log that recovery has accepted.
    Offset endOf(const std::string& log, Offset segment) const
    {
        const FileContent content = model_.open(log);
        Offset end = segment;
        PagesBehind pages(content);
        const auto outline = outlineOf(content, model_.run());
        std::uint64_t pos = outline != nullptr ? outline->landmarkBefore(outline->goodPrefix()) : 0;
        while (const std::optional<BatchHeader> header = readBatchHeader(content.bytes(), pos)) {
            end = header->nextOffset();
            pos += header->size;
            pages.reached(pos);
        }
        return end;
    }

    void deletedSegments()
    {
        std::map<Offset, std::string> deleted;
        for (const auto& [name, size] : gone_) {
            const FileName parsed = parseFileName(name);
            if (after_.contains(name + ".deleted") && parsed.base && name.find('.') == kBaseDigits) {
                deleted.try_emplace(*parsed.base, name);
            }
        }
        for (const auto& [segment, name] : deleted) {
            StartAction& action = add(StartOp::RenameToDeleted, name);
            action.file.clear();
            action.segment = segment;
        }
    }

    void newLogs()
    {
        for (const auto& [name, size] : after_) {
            if (!name.ends_with(".log") || !isNew(name)) {
                continue;
            }
            const std::optional<Offset> segment = baseOf(name, ".log");
            if (size == 0 && segments_.size() == 1 && segment) {
                StartAction& action = add(StartOp::StartEmpty, name);
                action.file.clear();
                action.offset = segment;
            } else if (!(segment && isSplitInto(*segment)) && !isMoved(name)) {
                add(StartOp::Create, name).toBytes = size;
            }
        }
    }

    bool isMoved(const std::string& name) const { return std::ranges::binary_search(moved_, name); }

    void indexes()
    {
        for (const auto& [name, size] : after_) {
            std::optional<Offset> segment;
            for (const char* kind : {".index", ".timeindex", ".txnindex"}) {
                segment = segment ? segment : baseOf(name, kind);
            }
            if (!segment || isMoved(name)) {
                continue;
            }
            const bool rebuilt =
                model_.rebuilds().contains(*segment) && after_.contains(segmentFileName(*segment, ".log"));
            const bool active = segment == last();
            if (rebuilt && !(active && !name.ends_with(".txnindex"))) {
                continue; // told by the rebuild
            }
            if (before_.contains(name) && isSame(name)) {
                continue;
            }
            if (!before_.contains(name)) {
                add(StartOp::Create, name).toBytes = size;
            } else if (active && before_.at(name) != size) {
                StartAction& action = add(StartOp::Resize, name);
                action.fromBytes = before_.at(name);
                action.toBytes = size;
            } else if (!rebuilt) {
                add(StartOp::Rewrite, name).toBytes = size;
            }
        }
    }

    void leaderEpochs();
    void snapshots()
    {
        for (const auto& [name, size] : after_) {
            if (!name.ends_with(".snapshot") || (before_.contains(name) && isSame(name))) {
                continue;
            }
            StartAction& action = add(StartOp::SnapshotWrite, name);
            action.offset = parseFileName(name).base;
            const FileContent content = model_.open(name);
            if (const auto snapshot = readProducerSnapshot(content.bytes())) {
                action.entries = static_cast<std::int64_t>(snapshot.value().entries.size());
            }
        }
    }

    const StartModel& model_;
    std::string dirBefore_;
    FileSizes before_;
    FileSizes after_;
    std::vector<FileSizes::File> gone_;
    std::vector<Offset> segments_; // after
    std::vector<std::string> moved_;
    std::vector<StartAction> actions_;
};

void Difference::leaderEpochs()
{
    if (!after_.contains(kLeaderEpochFile) || (before_.contains(kLeaderEpochFile) && isSame(kLeaderEpochFile))) {
        return;
    }
    const FileContent contentAfter = model_.open(kLeaderEpochFile);
    const std::vector<EpochEntry> now = readLeaderEpochCheckpoint(contentAfter.bytes()).entries;
    if (!before_.contains(kLeaderEpochFile)) {
        add(StartOp::EpochWrite, kLeaderEpochFile).epochs = now;
        return;
    }
    const FileContent content = contentBefore(kLeaderEpochFile);
    const LeaderEpochCheckpoint was = readLeaderEpochCheckpoint(content.bytes());
    if (was.fault) {
        add(StartOp::EpochWrite, kLeaderEpochFile).epochs = now;
        return;
    }
    const auto without = [](std::vector<EpochEntry> entries, std::vector<EpochEntry> others) {
        const auto key = [](const EpochEntry& entry) { return std::pair(entry.epoch, entry.startOffset); };
        std::ranges::sort(others, {}, key);
        std::erase_if(entries,
                      [&](const EpochEntry& entry) { return std::ranges::binary_search(others, key(entry), {}, key); });
        return entries;
    };
    std::vector<EpochEntry> dropped = without(was.entries, now);
    std::vector<EpochEntry> added = without(now, was.entries);
    const auto isOfEpoch = [&](const EpochEntry& entry) { return !added.empty() && entry.epoch == added[0].epoch; };
    if (added.size() == 1 && std::ranges::any_of(dropped, isOfEpoch)) {
        std::erase_if(dropped, isOfEpoch);
        add(StartOp::EpochClamp, kLeaderEpochFile).epochs = added;
        added.clear();
    }
    if (!dropped.empty()) {
        add(StartOp::EpochDrop, kLeaderEpochFile).epochs = dropped;
    }
    if (!added.empty()) {
        add(StartOp::EpochAdd, kLeaderEpochFile).epochs = added;
    }
    if (was.entries == now) {
        add(StartOp::EpochRewrite, kLeaderEpochFile).epochs = now;
    }
}

} // namespace

const char* startOpName(StartOp op)
{
    constexpr std::array<const char*, 20> kNames = {
        "unlink",         "rename",          "create",        "resize",
        "truncate",       "rebuild-indexes", "rewrite",       "rename-to-deleted",
        "snapshot-write", "snapshot-unlink", "epoch-drop",    "epoch-add",
        "epoch-clamp",    "epoch-write",     "epoch-rewrite", "split",
        "mark-stray",     "dir-offline",     "abort-start",   "start-empty"};
    return kNames[static_cast<std::size_t>(op)];
}

std::vector<StartAction> actionsOf(const StartModel& model, const std::string& dirBefore)
{
    return Difference(model, dirBefore).take();
}

// The ends of lost ranges: the next segment's base, or the log end as it was.
std::vector<LostRange> lostOf(const StartModel& model, const std::string& dir, const PartitionStart& start)
{
    const std::span<const DirEntry> files = model.overlay().entriesBefore(model.dir());
    std::vector<Offset> bases;
    for (const DirEntry& file : files) {
        if (const std::optional<Offset> base = baseOf(file.name, ".log"); base && file.kind == EntryKind::File) {
            bases.push_back(*base);
        }
    }
    std::ranges::sort(bases);
    const std::optional<Offset> end =
        bases.empty() ? std::nullopt : logEndOf(model.overlay().baseDirectory(), dir, files, bases.back());
    std::vector<LostRange> lost;
    for (auto [base, range] : model.lost()) {
        // Extra bytes after the last batch of a rolled segment start at the next base offset, but hold no records.
        const auto next = std::ranges::upper_bound(bases, range.from > base ? range.from + -1 : range.from);
        range.to =
            std::max(range.from, next != bases.begin() && next != bases.end() ? *next : end.value_or(range.from));
        lost.push_back(range);
    }
    if (lost.empty() && end && start.result && start.result->logEnd < *end && model.splits().empty() &&
        parsePartitionDirName(dir).value_or(PartitionDirName{}).state != PartitionDirState::Delete) {
        lost.push_back({start.result->logEnd, *end, 0});
    }
    if (start.result && start.result->fromSnapshot) {
        std::erase_if(lost, [&](const LostRange& range) { return range.to <= start.result->logStart; });
        for (LostRange& range : lost) {
            range.from = std::max(range.from, start.result->logStart);
        }
    }
    std::ranges::sort(lost, {}, [](const LostRange& range) { return std::pair(range.from, range.to); });
    return lost;
}

} // namespace core
