#include "core/repair/plan_changes.h"

#include <algorithm>
#include <map>
#include <set>
#include <sys/stat.h>
#include <utility>

#include "core/base/escape.h"
#include "core/change/plan_order.h"
#include "core/change/plan_words.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/repair/handover.h"

namespace core {

namespace {

constexpr Sentence kOdd{CORE_TEXT("core", "%1 is not a regular file.")};

std::optional<std::size_t> entriesIn(const std::string& file, std::uint64_t size)
{
    switch (parseFileName(file).kind) {
    case FileKind::OffsetIndex:
        return size / kOffsetEntryBytes;
    case FileKind::TimeIndex:
        return size / kTimeEntryBytes;
    default:
        return std::nullopt;
    }
}

class Difference {
public:
    Difference(const RepairOutcome& outcome, const RunContext& context)
        : outcome_(outcome)
        , context_(context)
        , stage_(outcome.logChanged ? std::optional<RepairStage>(outcome.after) : std::nullopt)
        , after_(stage_ ? *stage_->overlay() : *outcome.after)
        , base_(after_.base())
    {
        plan_.omissions = outcome.omissions;
        plan_.lost = outcome.lost;
    }

    Result<RepairPlan> run(const std::string& disk)
    {
        plan_.rootPath = disk;
        plan_.logDirPath = base_.hasRootFiles() ? disk : std::string();
        if (Status done = outcome_.logChanged ? addHandOver() : Status(Done{}); !done) {
            return done.error();
        }
        if (Status done = compare(); !done) {
            return done.error();
        }
        emitSteps();
        files_.clear();
        orderSteps(plan_.steps);
        for (const std::vector<RepairNote>* notes : {&std::as_const(handOverNotes_), &outcome_.notes}) {
            for (const RepairNote& note : *notes) {
                noteOf_.emplace(note.path, &note); // the first counts
            }
        }
        for (PlanStep& step : plan_.steps) {
            explain(step);
        }
        plan_.partitionPath = joinPath(disk, onlyDir());
        if (Status done = watch(); !done) {
            return done.error();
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
        std::int64_t mtimeRead = 0; // before, as it was when the overlay read it; 0: a time was set since
        std::string path() const { return joinPath(dir, name); }
    };

    Status addHandOver()
    {
        if (Status done = compare(); !done) {
            return done;
        }
        std::map<std::string, Offset> changed;
        const auto note = [&](const std::string& dir, const std::string& file) {
            const FileName name = parseFileName(file);
            if (name.kind == FileKind::Log && name.base && !dir.empty()) {
                const auto [at, isNew] = changed.try_emplace(dirAfter_[dir], *name.base);
                at->second = std::min(at->second, *name.base);
            }
        };
        for (const auto& [path, entry] : before_) {
            const auto at = after(path);
            if (at == nullptr || at->origin != Overlay::Origin{path, entry.size} || at->entry.size != entry.size) {
                note(parentOf(path), nameOf(path));
            }
        }
        for (const auto& [path, file] : files_) {
            if (!before_.contains(path)) {
                note(file.dir, file.name);
            }
        }
        if (Status done = handOver(*stage_, changed, handOverNotes_, plan_.omissions); !done) {
            return done;
        }
        before_.clear();
        files_.clear();
        dirAfter_.clear();
        newDirs_.clear();
        goneDirs_.clear();
        dirOwners_.clear();
        return Done{};
    }

    const File* after(const std::string& path) const
    {
        const auto at = files_.find(path);
        return at == files_.end() ? nullptr : &at->second;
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

    /// Lists both sides of what the overlay has read; the rest is as it was.
    Status compare()
    {
        auto rootAfter = after_.list("");
        if (!rootAfter) {
            return rootAfter.error();
        }
        if (after_.isRead("")) {
            const auto root = base_.list("");
            if (!root) {
                return root.error();
            }
            compareDirs(root.value(), rootAfter.value());
        }
        std::vector<std::pair<std::string, std::string>> dirs = {{"", ""}}; // before, after
        for (const DirEntry& entry : rootAfter.value()) {
            if (entry.kind == EntryKind::Directory) {
                const std::optional<std::string> was = after_.baseDirOf(entry.name);
                dirs.emplace_back(was.value_or(entry.name), entry.name);
                if (!was) {
                    newDirs_.insert(entry.name);
                }
            }
        }
        for (const auto& [was, now] : dirs) {
            dirAfter_[was] = now;
            if (!after_.isRead(now)) {
                continue;
            }
            if (Status done = newDirs_.contains(now) ? Status(Done{}) : addFilesBefore(was); !done) {
                return done;
            }
            if (Status done = addFiles(was, now); !done) {
                return done;
            }
        }
        return Done{};
    }

    Status addFilesBefore(const std::string& dir)
    {
        auto entries = base_.list(dir);
        if (!entries) {
            return entries.error();
        }
        for (DirEntry& entry : entries.value()) {
            if (entry.kind != EntryKind::Directory) {
                const std::string path = joinPath(dir, entry.name);
                before_.emplace(path, std::move(entry));
            }
        }
        return Done{};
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
            if (entry.kind != EntryKind::Directory || !after_.hasSeen("", entry.name)) {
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

    Status addFiles(const std::string& was, const std::string& now)
    {
        const auto entries = after_.list(now);
        if (!entries) {
            return entries.error();
        }
        for (const DirEntry& entry : entries.value()) {
            if (context_.stopRequested()) {
                return Error{Errc::Cancelled, "cancelled while planning"};
            }
            if (entry.kind == EntryKind::Directory) {
                continue;
            }
            const std::string display = joinPath(now, entry.name);
            const auto origin = after_.origin(display);
            if (!origin) {
                return origin.error();
            }
            File file{was,
                      entry.name,
                      display,
                      entry,
                      origin.value().value_or(Overlay::Origin{}),
                      after_.givenTo(display).mtimeMs ? 0 : entry.mtimeMs};
            const std::string path = file.path();
            files_.emplace(path, std::move(file));
        }
        return Done{};
    }

    // What follows works on before_ and files_ alone; directories have the names of before.
    void emitSteps()
    {
        for (const std::string& dir : newDirs_) {
            add(StepKind::MakeDir, dir, "");
        }
        for (const auto& [path, file] : files_) {
            if (file.origin.basePath && *file.origin.basePath != path) {
                moved_.insert(*file.origin.basePath);
            }
        }
        for (const auto& [path, entry] : before_) {
            const File* const now = after(path);
            if (moved_.contains(path) || (now != nullptr && now->origin.basePath.value_or(path) == path)) {
                continue;
            }
            if (!after_.hasSeen(dirAfter_[parentOf(path)], nameOf(path))) { // nobody has decided that it should go
                failed_ = makeError(Errc::Refused, CORE_TEXT("core", "%1 was created during planning"),
                                    {arg::path(joinPath(plan_.rootPath, path))});
                return;
            }
            addUnlink(path, entry);
        }
        for (const auto& [path, file] : files_) {
            addFile(path, file);
        }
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

    void addUnlink(const std::string& path, const DirEntry& entry)
    {
        if (entry.kind != EntryKind::File) {
            plan_.omissions.push_back({std::nullopt, path, {kOdd, {arg::name(escapeName(path))}}});
            return;
        }
        PlanStep& step = add(StepKind::Unlink, parentOf(path), nameOf(path));
        setBefore(step, path, entry.mtimeMs);
    }

    void addFile(const std::string& path, const File& file)
    {
        const std::optional<std::string>& from = file.origin.basePath;
        const auto old = before_.find(from.value_or(path));
        if (file.entry.kind != EntryKind::File) {
            return;
        }
        if (from && *from != path) {
            PlanStep& step = add(StepKind::Rename, parentOf(*from), nameOf(*from));
            setBefore(step, *from, file.mtimeRead);
            step.to = path;
            step.sizeAfter = step.before.size;
        }
        if (!from) {
            const bool isNew = old == before_.end() || moved_.contains(path);
            addWrite(path, file, isNew ? std::string() : path);
            if (!isNew) {
                addAttributes(file, path, old->second);
            }
            return;
        }
        addBytes(path, file, old);
        if (old != before_.end()) {
            addAttributes(file, *from, old->second);
        }
    }

    void addBytes(const std::string& path, const File& file, std::map<std::string, DirEntry>::const_iterator old)
    {
        const std::optional<std::string>& from = file.origin.basePath;
        const std::uint64_t size = file.entry.size;
        const std::uint64_t sizeBefore = old == before_.end() ? file.origin.kept : old->second.size;
        if (size == sizeBefore && file.origin.kept >= size) {
            return;
        }
        if (file.origin.kept < std::min(size, sizeBefore)) {
            addWrite(path, file, *from);
            return;
        }
        PlanStep& step = add(size < sizeBefore ? StepKind::Truncate : StepKind::Extend, file.dir, file.name);
        setBefore(step, *from, file.mtimeRead);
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
        setBefore(step, from, file.origin.basePath ? file.mtimeRead : 0);
        step.ownerAfter = ownerOf(owned ? file.entry : old);
        step.mtimeMs = timed ? *given.mtimeMs : 0;
        step.sizeAfter = file.entry.size;
    }

    void addWrite(const std::string& path, const File& file, const std::string& basePath)
    {
        auto content = after_.open(file.display);
        if (!content) {
            failed_ = failed_ ? failed_ : content.error();
            return;
        }
        if (!basePath.empty() && basePath == path && sameAsBefore(path, content.value())) {
            return;
        }
        PlanStep& step = add(StepKind::Write, file.dir, file.name);
        if (!basePath.empty()) {
            setBefore(step, basePath, file.origin.basePath ? file.mtimeRead : 0);
        }
        step.mtimeMs = basePath.empty() ? file.entry.mtimeMs : 0;
        step.sizeAfter = content.value().size();
        step.content = std::move(content).value();
    }

    bool sameAsBefore(const std::string& path, const FileContent& content) const
    {
        if (before_.at(path).size != content.size()) {
            return false;
        }
        const auto now = base_.open(path);
        return now && haveSameBytes(now.value(), content);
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

    /// `mtimeMs`: as it was when the overlay read it; 0 where no byte of it was kept.
    void setBefore(PlanStep& step, const std::string& path, std::int64_t mtimeMs)
    {
        const std::string onDisk = joinPath(plan_.rootPath, path);
        struct stat status = {};
        step.basePath = path;
        step.before = stampOf(onDisk);
        const bool kept =
            step.kind == StepKind::Rename || step.kind == StepKind::Extend || step.kind == StepKind::Attributes;
        if (!kept && ::stat(onDisk.c_str(), &status) == 0) {
            step.backupBytes = std::min(step.before.size, static_cast<std::uint64_t>(status.st_blocks) * 512);
        }
        const auto listed = before_.find(path);
        const std::int64_t stampMs = step.before.mtimeSeconds * 1000 + step.before.mtimeNanoseconds / 1'000'000;
        if (listed == before_.end() || listed->second.size != step.before.size ||
            (mtimeMs != 0 && stampMs != mtimeMs)) {
            failed_ =
                failed_
                    ? failed_
                    : std::optional(makeError(Errc::Refused, CORE_TEXT("core", "%1 changed while it was being read"),
                                              {arg::path(onDisk)}));
        }
    }

    void explain(PlanStep& step) const
    {
        step.entriesBefore = step.before.exists ? entriesIn(nameOf(step.basePath), step.before.size) : std::nullopt;
        step.entriesAfter = step.kind == StepKind::Unlink ? std::nullopt : entriesIn(step.file, step.sizeAfter);
        const auto now = dirAfter_.find(step.dir);
        const std::string display = joinPath(now == dirAfter_.end() ? step.dir : now->second, step.file);
        for (const std::string& path : {step.basePath, step.path(), step.to, display}) {
            const auto at = path.empty() ? noteOf_.end() : noteOf_.find(path);
            if (at != noteOf_.end()) {
                const RepairNote& note = *at->second;
                step.what = note.what;
                step.why = note.why;
                step.segment = note.segment ? note.segment : step.segment;
                break;
            }
        }
        if (step.what.empty()) {
            step.what = defaultWhat(step);
        }
        if (step.why.empty()) {
            step.why = defaultWhy(step);
        }
    }

    /// Everything else in the changed directories was read, or might have been.
    Status watch()
    {
        std::set<std::string> changed;
        for (const PlanStep& step : plan_.steps) {
            changed.insert(step.basePath);
        }
        for (const auto& [path, entry] : before_) {
            if (touched_.contains(parentOf(path)) && !parentOf(path).empty() && entry.kind == EntryKind::File &&
                !changed.contains(path)) {
                plan_.watched.emplace_back(path, stampOf(joinPath(plan_.rootPath, path)));
            }
        }
        return failed_ ? Status(*failed_) : Status(Done{});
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
    std::optional<RepairStage> stage_; // a copy, where the hand-over changes it
    const Overlay& after_;
    const Directory& base_;
    std::vector<RepairNote> handOverNotes_;
    std::map<std::string_view, const RepairNote*> noteOf_; // by path
    RepairPlan plan_;
    std::map<std::string, DirEntry> before_; // files by "dir/file"
    std::map<std::string, File> files_;      // after, by the directory names of before
    std::map<std::string, std::string> dirAfter_;
    std::set<std::string> newDirs_;
    std::set<std::string> goneDirs_; // names of before
    std::map<std::string, FileOwner> dirOwners_;
    std::set<std::string> moved_; // files of before that have another name
    std::set<std::string> touched_;
    std::optional<Error> failed_;
};

} // namespace

FileStamp stampOf(const std::string& path)
{
    struct stat status = {};
    if (::stat(path.c_str(), &status) != 0) {
        return {};
    }
    return {true,
            static_cast<std::uint64_t>(status.st_size),
            status.st_mtim.tv_sec,
            status.st_mtim.tv_nsec,
            status.st_ino,
            status.st_dev};
}

Result<RepairPlan> planChanges(const RepairOutcome& outcome, const std::string& verb, const std::string& command,
                               const RunContext& context)
{
    const std::optional<std::string> disk = outcome.after->base().diskPath();
    if (!disk) {
        return makeError(Errc::Unsupported, CORE_TEXT("core", "these files are not on disk and cannot be modified"));
    }
    Result<RepairPlan> plan = Difference(outcome, context).run(*disk);
    if (plan) {
        plan.value().verb = verb;
        plan.value().command = command;
    }
    return plan;
}

} // namespace core
