#include "core/remedy/repair/plan_changes.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <random>
#include <set>
#include <utility>

#include "core/base/escape.h"
#include "core/broker/startup/start_model.h"
#include "core/change/plan_order.h"
#include "core/change/plan_words.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/format/index_size.h"
#include "core/io/path_status.h"
#include "core/io/read_failures.h"
#include "core/remedy/repair/handover.h"

namespace core {

namespace {

constexpr Sentence kOdd{TR("%1 is not a regular file.")};

class StepFinder {
public:
    StepFinder(const RepairOutcome& outcome, const RunContext& context)
        : outcome_(outcome)
        , context_(context)
        , after_(*outcome.after)
        , base_(after_.base())
    {
        plan_.omissions = outcome.omissions;
        plan_.lost = outcome.lost;
        plan_.transactions = outcome.transactions;
        plan_.watched = outcome.watched;
        for (const RepairNote& note : outcome.notes) {
            if (const auto earlier = patches_.find(note.path); earlier != patches_.end()) {
                earlier->second.reset(); // a later change may be anywhere in the file
            } else if (note.only) {
                patches_.emplace(note.path, note.only);
            }
        }
    }

    RepairPlan run(const std::string& disk)
    {
        plan_.rootPath = disk;
        plan_.logDirPath = base_.hasRootFiles() ? disk : std::string();
        pairDirs();
        if (outcome_.logChanged) {
            addHandOver();
        }
        emitSteps();
        orderSteps(plan_.steps);
        explainSteps();
        plan_.partitionPath = joinPath(disk, onlyDir());
        if (base_.diskPath()) {
            watch();
        }
        return std::move(plan_);
    }

private:
    struct File { // of the log dir afterwards, by the directory names of before
        std::string dir;
        std::string name;
        std::string display; // by the names of afterwards
        DirEntry entry;
        Overlay::Origin origin;
        std::string path() const { return joinPath(dir, name); }
    };

    void addHandOver()
    {
        std::map<std::string, Offset> changed;
        forEachDir([&](const std::string& dir) {
            const auto note = [&](const std::string& file) {
                const FileName name = parseFileName(file);
                if (name.kind == FileKind::Log && name.base && !dir.empty()) {
                    const auto [at, isNew] = changed.try_emplace(dirAfter_[dir], *name.base);
                    at->second = std::min(at->second, *name.base);
                }
            };
            for (const DirEntry& entry : filesBefore(dir)) {
                if (!originAfter(dir, entry.name)) {
                    note(entry.name);
                }
            }
            forEachFile(dir, [&](const File& file) {
                const DirEntry* const old = before(file.path());
                if (old == nullptr || file.origin != Overlay::Origin{file.path(), old->size} ||
                    file.entry.size != old->size) {
                    note(file.name);
                }
            });
        });
        orThrow(handOver(RepairStage::inPlace(outcome_.after), changed, handOverNotes_, plan_.omissions));
    }

    static std::string parentOf(const std::string& path)
    {
        const std::size_t slash = path.find('/');
        return slash == std::string::npos ? std::string() : path.substr(0, slash);
    }
    static std::string nameOf(const std::string& path)
    {
        const std::size_t slash = path.find('/');
        return slash == std::string::npos ? path : path.substr(slash + 1);
    }

    void pairDirs()
    {
        const std::vector<DirEntry> rootAfter = orThrow(after_.list(""));
        if (after_.isRead("")) {
            compareDirs(orThrow(base_.list("")), rootAfter);
        }
        dirAfter_[""] = "";
        for (const DirEntry& entry : rootAfter) {
            if (entry.kind == EntryKind::Directory) {
                const std::optional<std::string> was = after_.baseDirOf(entry.name);
                dirAfter_[was.value_or(entry.name)] = entry.name;
                if (!was) {
                    newDirs_.insert(entry.name);
                }
            }
        }
    }

    /// Those that the overlay has read; the rest is as it was. Only one is held in memory at a time.
    template <class Visit>
    void forEachDir(const Visit& visit)
    {
        for (const auto& [was, now] : dirAfter_) {
            if (after_.isRead(now)) {
                visit(was);
                before_.clear();
            }
        }
    }

    /// As they are on disk now, which the overlay may not know.
    const std::vector<DirEntry>& filesBefore(const std::string& dir)
    {
        const auto [at, isNew] = before_.try_emplace(dir);
        if (isNew && !newDirs_.contains(dir)) {
            at->second = orThrow(base_.list(dir));
            std::erase_if(at->second, [](const DirEntry& entry) { return entry.kind == EntryKind::Directory; });
        }
        return at->second;
    }

    const DirEntry* before(const std::string& path) { return entryNamed(filesBefore(parentOf(path)), nameOf(path)); }

    std::optional<Overlay::Origin> originAfter(const std::string& dir, const std::string& file) const
    {
        const std::string display = joinPath(dirAfter_.at(dir), file);
        const std::optional<DirEntry> entry = orThrow(after_.find(display));
        return entry && entry->kind != EntryKind::Directory ? orThrow(after_.origin(display)) : std::nullopt;
    }

    void compareDirs(const std::vector<DirEntry>& before, const std::vector<DirEntry>& after)
    {
        std::map<std::string, const DirEntry*> now; // by the name of before
        for (const DirEntry& entry : after) {
            if (entry.kind == EntryKind::Directory) {
                now[after_.baseDirOf(entry.name).value_or(std::string())] = &entry;
            }
        }
        for (const DirEntry& entry : before) {
            if (entry.kind != EntryKind::Directory || entryNamed(after_.entriesBefore(""), entry.name) == nullptr) {
                continue;
            }
            const auto at = now.find(entry.name);
            if (at == now.end()) {
                goneDirs_.insert(entry.name);
            } else if (after_.givenTo(at->second->name).owner && ownerOf(*at->second) != ownerOf(entry)) {
                dirOwners_[entry.name] = ownerOf(*at->second);
            }
        }
    }

    static FileOwner ownerOf(const DirEntry& entry) { return {entry.uid, entry.gid, entry.mode}; }

    template <class Visit>
    void forEachFile(const std::string& dir, const Visit& visit) const
    {
        const std::string& now = dirAfter_.at(dir);
        for (const DirEntry& entry : orThrow(after_.list(now))) {
            if (context_.stopRequested()) {
                throw Error{Errc::Cancelled, "cancelled while planning"};
            }
            if (entry.kind != EntryKind::Directory) {
                const std::string display = joinPath(now, entry.name);
                visit(
                    File{dir, entry.name, display, entry, orThrow(after_.origin(display)).value_or(Overlay::Origin{})});
            }
        }
    }

    // Directories have the names of before.
    void emitSteps()
    {
        std::size_t changes = 0;
        forEachDir([&](const std::string& dir) {
            changes += after_.changesIn(dirAfter_[dir]);
            forEachFile(dir, [this](const File& file) {
                if (file.origin.basePath && *file.origin.basePath != file.path()) {
                    moved_.insert(*file.origin.basePath);
                }
            });
        });
        plan_.steps.reserve(changes);
        for (const std::string& dir : newDirs_) {
            add(StepKind::MakeDir, dir, "");
        }
        forEachDir([this](const std::string& dir) {
            addUnlinks(dir);
            forEachFile(dir, [this](const File& file) { addFile(file.path(), file); });
        });
        moved_.clear();
        for (const auto& [dir, owner] : dirOwners_) {
            PlanStep& step = add(StepKind::Attributes, dir, "");
            step.basePath = dir;
            step.ownerAfter = owner;
        }
        for (const auto& [was, now] : dirAfter_) {
            if (was != now) {
                add(StepKind::RenameDir, was, "").to = now;
            }
        }
        for (const std::string& dir : goneDirs_) {
            add(StepKind::MoveOut, dir, "").basePath = dir;
        }
    }

    void addUnlinks(const std::string& dir)
    {
        for (const DirEntry& entry : filesBefore(dir)) {
            const std::string path = joinPath(dir, entry.name);
            const std::optional<Overlay::Origin> now = originAfter(dir, entry.name);
            if (moved_.contains(path) || (now && now->basePath.value_or(path) == path)) {
                continue;
            }
            if (entryNamed(after_.entriesBefore(dirAfter_[dir]), entry.name) == nullptr) {
                // Nobody has decided that it should go.
                throw makeError(Errc::Refused, TR("%1 was created while the repair was being planned"),
                                {arg::path(joinPath(plan_.rootPath, path))});
            }
            addUnlink(path, entry);
        }
    }

    void addUnlink(const std::string& path, const DirEntry& entry)
    {
        if (entry.kind != EntryKind::File) {
            plan_.omissions.push_back({std::nullopt, path, {kOdd, {arg::name(escapeName(path))}}});
            return;
        }
        PlanStep& step = add(StepKind::Unlink, parentOf(path), nameOf(path));
        setBefore(step, path);
    }

    void addFile(const std::string& path, const File& file)
    {
        const std::optional<std::string>& from = file.origin.basePath;
        const DirEntry* const old = before(from.value_or(path));
        if (file.entry.kind != EntryKind::File) {
            return;
        }
        if (from && *from != path) {
            PlanStep& step = add(StepKind::Rename, parentOf(*from), nameOf(*from));
            setBefore(step, *from);
            step.to = path;
            step.sizeAfter = step.before.size;
        }
        if (!from) {
            const bool isNew = old == nullptr || moved_.contains(path);
            addWrite(path, file, isNew ? std::string() : path);
            if (!isNew) {
                addAttributes(file, path, *old);
            }
            return;
        }
        addBytes(path, file, old);
        if (old != nullptr) {
            addAttributes(file, *from, *old);
        }
    }

    void addBytes(const std::string& path, const File& file, const DirEntry* old)
    {
        const std::optional<std::string>& from = file.origin.basePath;
        const std::uint64_t size = file.entry.size;
        const std::uint64_t sizeBefore = old == nullptr ? file.origin.kept : old->size;
        if (size == sizeBefore && file.origin.kept >= size) {
            return;
        }
        if (file.origin.kept < std::min(size, sizeBefore)) {
            addWrite(path, file, *from);
            return;
        }
        PlanStep& step = add(size < sizeBefore ? StepKind::Truncate : StepKind::Extend, file.dir, file.name);
        setBefore(step, *from);
        step.sizeAfter = size;
        step.backupBytes = size < sizeBefore ? std::min(step.backupBytes, sizeBefore - size) : 0;
    }

    void addAttributes(const File& file, const std::string& from, const DirEntry& old)
    {
        const Overlay::Given given = after_.givenTo(file.display);
        const bool timed = given.mtimeMs && *given.mtimeMs != old.mtimeMs;
        const bool owned = given.owner && ownerOf(file.entry) != ownerOf(old);
        if (!timed && !owned) {
            return;
        }
        PlanStep& step = add(StepKind::Attributes, file.dir, file.name);
        setBefore(step, from);
        step.ownerAfter = ownerOf(owned ? file.entry : old);
        step.mtimeMs = timed ? *given.mtimeMs : 0;
        step.sizeAfter = file.entry.size;
    }

    /// Old bytes that get a tail of zeros are copied to memory here, where an unreadable page would pass for zeros.
    FileContent contentOf(const File& file) const
    {
        const ReadFailures failures;
        FileContent content = orThrow(after_.open(file.display));
        if (file.origin.basePath) {
            failures.throwIfAffected(base_.displayPath(*file.origin.basePath));
        }
        return content;
    }

    void addWrite(const std::string& path, const File& file, const std::string& basePath)
    {
        const FileContent content = contentOf(file);
        const std::optional<FileSpan> only = basePath == path ? onlyChangedIn(path) : std::nullopt;
        if (!only && !basePath.empty() && basePath == path && sameAsBefore(path, content)) {
            return;
        }
        PlanStep& step = add(StepKind::Write, file.dir, file.name);
        if (!basePath.empty()) {
            setBefore(step, basePath);
        } else if (!file.dir.empty()) {
            step.ownerOfNew = changedOwnerAround(step);
        }
        step.mtimeMs = basePath.empty() ? file.entry.mtimeMs : 0;
        step.sizeAfter = content.size();
        step.only = only;
        step.backupBytes = only ? only->length : step.backupBytes;
        // A tail of zeros would cost a mapping and a page for each preallocated index.
        const Bytes head = content.bytes(0, file.origin.kept);
        step.content = head.size() < content.size() ? FileContent::ofMemory({head.begin(), head.end()}) : content;
    }

    /// A new file takes after its log or its directory (attributesOfNew), but is written before their owner changes.
    std::optional<FileOwner> changedOwnerAround(const PlanStep& step)
    {
        const std::string log = step.segment ? segmentFileName(*step.segment, ".log") : std::string();
        const bool hasLog = step.segment && before(joinPath(step.dir, log)) != nullptr;
        const std::string& dir = dirAfter_.at(step.dir);
        const std::string model = hasLog ? joinPath(dir, log) : dir;
        if (!after_.givenTo(model).owner) {
            return std::nullopt;
        }
        return ownerOf(orThrow(after_.find(model)).value());
    }

    std::optional<FileSpan> onlyChangedIn(const std::string& path) const
    {
        const auto patch = patches_.find(path);
        return patch == patches_.end() ? std::nullopt : patch->second;
    }

    bool sameAsBefore(const std::string& path, const FileContent& content)
    {
        if (const DirEntry* const old = before(path); old == nullptr || old->size != content.size()) {
            return false;
        }
        const auto now = base_.open(path);
        return now && haveSameBytes(now.value(), content) && !now.value().hasUnreadable();
    }

    PlanStep& add(StepKind kind, const std::string& dir, const std::string& file)
    {
        touched_.insert(dir);
        PlanStep step;
        step.kind = kind;
        step.dir = dir;
        step.file = file;
        step.segment = dir.empty() ? std::nullopt : parseFileName(file).base;
        plan_.steps.push_back(std::move(step));
        return plan_.steps.back();
    }

    void setBefore(PlanStep& step, const std::string& path)
    {
        const std::string onDisk = joinPath(plan_.rootPath, path);
        step.basePath = path;
        if (!base_.diskPath()) { // a simulation on an archive, whose files cannot change meanwhile
            const DirEntry* const packed = before(path);
            step.before = {.exists = packed != nullptr, .size = packed != nullptr ? packed->size : 0};
            return;
        }
        step.before = stampOf(onDisk);
        const bool kept =
            step.kind == StepKind::Rename || step.kind == StepKind::Extend || step.kind == StepKind::Attributes;
        if (const std::optional<PathStatus> status = kept ? std::nullopt : statusOf(onDisk)) {
            step.backupBytes = std::min(step.before.size, status->allocated);
        }
        const DirEntry* const read = entryAsRead(path);
        if (read != nullptr && read->identity == step.before.identity()) {
            return;
        }
        // A step that keeps none of the old bytes can still be shown, as for a running broker, but never taken.
        if (read == nullptr || (step.kind != StepKind::Write && step.kind != StepKind::Unlink)) {
            throw makeError(Errc::Refused, TR("%1 changed while it was being read"), {arg::path(onDisk)});
        }
        plan_.watched.addFile(parentPath(onDisk), *read);
    }

    /// As the overlay listed it, before the repair read it. The overlay forgets a directory that it removes.
    const DirEntry* entryAsRead(const std::string& path)
    {
        const auto dir = dirAfter_.find(parentOf(path));
        return dir == dirAfter_.end() ? before(path) : entryNamed(after_.entriesBefore(dir->second), nameOf(path));
    }

    using NotesByPath = std::map<std::string_view, const RepairNote*>;

    void explainSteps()
    {
        NotesByPath byPath;
        for (const std::vector<RepairNote>* notes : {&std::as_const(handOverNotes_), &outcome_.notes}) {
            for (const RepairNote& note : *notes) {
                if (!byPath.emplace(note.path, &note).second) { // the first counts
                    laterNotes_[note.path] = &note;
                }
            }
        }
        std::map<std::string_view, RepairNote> joined; // a log may be corrected, and then lose what is still corrupt
        for (const RepairNote& note : outcome_.notes) {
            const RepairNote*& first = byPath.at(note.path);
            if (note.path.ends_with(".log") && first->what != note.what && !note.why.empty() &&
                !joined.contains(note.path)) {
                RepairNote& both = joined[note.path] = *first;
                both.why = sentence(TR("%1 %2. %3"), {both.why, note.what, note.why});
                both.copiedFrom.clear();
                first = &both;
            }
        }
        for (PlanStep& step : plan_.steps) {
            explain(step, byPath);
            if (step.dir.empty() && step.file.ends_with("-offset-checkpoint")) {
                mentionFurtherEntries(step);
            }
        }
    }

    /// A checkpoint is written once, even if the entries of several partitions change, and the step has the first note.
    /// A note with a segment lowers a recovery point, and can override the others, so it is not combined with them.
    void mentionFurtherEntries(PlanStep& step) const
    {
        std::vector<const Text*> further;
        for (const RepairNote& note : outcome_.notes) {
            if (note.path == step.file && !note.segment && note.what != step.what) {
                further.push_back(&note.what);
            }
        }
        if (step.segment || further.empty()) {
            return;
        }

        const TextArgs args{arg::text(step.why), arg::text(*further.front())};
        if (further.size() == 1) {
            step.why = sentence(TR("%1 %2 as well."), args);
        } else {
            step.why =
                Text{{TR_N("%1 %2 as well, and change %n more entries."), "%1 %2 as well, and change %n more entry."},
                     args,
                     std::ssize(further) - 1};
        }
    }

    /// The zeros at the end of a preallocated index are no entries.
    void countEntries(PlanStep& step) const
    {
        if (step.before.exists && indexSlots(nameOf(step.basePath), step.before.size)) {
            if (const Result<FileContent> old = base_.open(step.basePath)) {
                step.entriesBefore = indexEntriesInUse(nameOf(step.basePath), old.value());
            }
        }

        const std::optional<std::size_t> slotsAfter = indexSlots(step.file, step.sizeAfter);
        if (step.kind == StepKind::Write && slotsAfter) {
            step.entriesAfter = indexEntriesInUse(step.file, step.content);
        } else if (step.kind != StepKind::Unlink && slotsAfter && step.entriesBefore) {
            step.entriesAfter = std::min(*step.entriesBefore, *slotsAfter);
        }
    }

    void explain(PlanStep& step, const NotesByPath& notes) const
    {
        countEntries(step);
        const auto now = dirAfter_.find(step.dir);
        const std::string display = joinPath(now == dirAfter_.end() ? step.dir : now->second, step.file);
        for (const std::string& path : {step.basePath, step.path(), step.to, display}) {
            const auto at = path.empty() ? notes.end() : notes.find(path);
            if (at != notes.end()) {
                const RepairNote& note = *at->second;
                step.what = note.what;
                step.why = note.why;
                step.copiedFrom = note.copiedFrom;
                step.segment = note.segment ? note.segment : step.segment;
                break;
            }
        }
        // A file that the repair deletes and then creates again is only rewritten on disk.
        PlanStep deletion;
        deletion.kind = StepKind::Unlink;
        const bool isRecreated = step.kind == StepKind::Write && step.what == defaultWhat(deletion);
        if (step.what.empty() || isRecreated) {
            step.what = defaultWhat(step);
        }
        // The later note says where the new content comes from. A log has that in its joined reason.
        const auto later = laterNotes_.find(step.basePath);
        if (isRecreated && later != laterNotes_.end() && !step.file.ends_with(".log")) {
            step.what = later->second->what;
        }
        if (step.why.empty()) {
            step.why = defaultWhy(step);
        }
    }

    /// Everything else that the overlay listed in the changed directories was read, or might have been.
    void watch()
    {
        std::set<std::string_view> changed;
        for (const PlanStep& step : plan_.steps) {
            changed.insert(step.basePath);
        }
        std::set<std::string> dirs = touched_;
        for (const LostRange& range : plan_.lost) { // a loss can be accepted without a step
            dirs.insert(range.dir);
        }
        dirs.erase("");
        for (const std::string& dir : dirs) {
            const std::string onDisk = joinPath(plan_.rootPath, dir);
            const auto now = dirAfter_.find(dir);
            if (now == dirAfter_.end() || !after_.isRead(now->second)) {
                plan_.watched.addTree(onDisk);
                continue;
            }
            const std::span<const DirEntry> entries = after_.entriesBefore(now->second);
            plan_.watched.addSegmentCount(onDisk, entries);
            for (const DirEntry& entry : entries) {
                if (!changed.contains(joinPath(dir, entry.name))) {
                    plan_.watched.addFile(onDisk, entry);
                }
            }
        }
    }

    /// The partition dir where there is but one.
    std::string onlyDir() const
    {
        std::set<std::string> dirs = touched_;
        dirs.erase("");
        if (dirs.empty()) {
            for (const auto& [was, now] : dirAfter_) {
                dirs.insert(was);
            }
            dirs.erase("");
        }
        return dirs.size() == 1 ? *dirs.begin() : std::string();
    }

    const RepairOutcome& outcome_;
    const RunContext& context_;
    const Overlay& after_;
    const Directory& base_;
    std::vector<RepairNote> handOverNotes_;
    NotesByPath laterNotes_; // the last note of each file that has several
    RepairPlan plan_;
    std::map<std::string, std::vector<DirEntry>> before_; // by directory
    std::map<std::string, std::string> dirAfter_;
    std::set<std::string> newDirs_;
    std::set<std::string> goneDirs_; // names of before
    std::map<std::string, FileOwner> dirOwners_;
    std::set<std::string> moved_; // files of before that have another name
    std::set<std::string> touched_;
    std::map<std::string, std::optional<FileSpan>> patches_;
};

} // namespace

Result<RepairPlan> planChanges(const RepairOutcome& outcome, const std::string& verb, const std::string& command,
                               const RunContext& context)
{
    const std::optional<std::string> disk = outcome.after->base().diskPath();
    const bool isOnlySimulated = command.empty(); // a plan that is carried out has the command for its journal
    if (!disk && !isOnlySimulated) {
        return makeError(Errc::Unsupported, TR("these files are not on disk and cannot be modified"));
    }
    const auto makePlan = [&]() -> Result<RepairPlan> {
        try {
            RepairPlan plan = StepFinder(outcome, context).run(disk.value_or(outcome.after->base().displayPath("")));
            plan.verb = verb;
            plan.command = command;
            return plan;
        } catch (const Error& error) {
            return error;
        }
    };
    // The hand-over changes a few root files. Reverting them takes far less memory than a copy of the overlay.
    outcome.after->savepoint();
    Result<RepairPlan> plan = makePlan();
    outcome.after->rollBack();
    return plan;
}

void undoTogether(std::vector<RepairPlan>& plans)
{
    std::random_device random;
    const std::string group = fmt::format("{:08x}{:08x}", random(), random());
    for (RepairPlan& plan : plans) {
        plan.group = group;
    }
}

} // namespace core
