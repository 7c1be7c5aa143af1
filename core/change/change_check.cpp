#include "core/change/change_check.h"

#include <algorithm>
#include <cerrno>
#include <map>
#include <memory>
#include <set>
#include <variant>

#include "core/base/checksum.h"
#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/step_work.h"
#include "core/format/file_name.h"
#include "core/io/log_dir_lock.h"
#include "core/io/new_owner.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr int kMostListedDepth = 8;

constexpr Sentence kChangedAgain{TR("%1 was modified after this change; undo would overwrite those modifications.")};
constexpr Sentence kLogsChanged{
    TR("Segments in %1 were added, removed or written to after this change, so they no longer match the "
       "files that undo would restore. If a later change caused this, undo that change first.")};
constexpr Sentence kBackupGone{TR("The backup %1 of %2 is missing or corrupt.")};
constexpr Sentence kChangedMeanwhile{TR("%1 has changed since the repair was interrupted.")};
constexpr Sentence kNotStaged{TR("The staged file %1 is missing or corrupt. Undo reverts the completed steps.")};
constexpr Sentence kEnded{TR("The change has already completed.")};
constexpr Sentence kTakenBack{TR("The change was undone, so there is nothing to resume.")};
constexpr Sentence kBeingTakenBack{TR("The change is partly undone. Run undo again to finish.")};
constexpr Sentence kNotBegun{TR("The change was interrupted before its first step. Undo removes its temporary files.")};

struct Absent {};
struct Present {}; // a directory
struct Untouched { // its bytes were not looked at
    std::uint64_t size = 0;
    std::int64_t mtimeSeconds = 0;
    std::int64_t mtimeNanoseconds = 0;
};
struct Overwritten { // in place; without a fingerprint, a kill may have left any mixture there
    std::uint64_t size = 0;
    std::uint64_t pos = 0;
    std::optional<Fingerprint> part = {};
};
using Expected = std::variant<Absent, Present, Untouched, Overwritten, Fingerprint, std::vector<TreeFile>>;
using ExpectedFiles = std::map<std::string, Expected>;

Untouched untouched(const JournalStep& step)
{
    return {step.size, step.attributes.mtimeSeconds, step.attributes.mtimeNanoseconds};
}

/// What an Attributes step leaves as it is, under these attributes.
Expected bytesOfAttributes(const JournalStep& step, const FileAttributes& attributes)
{
    if (step.ofDirectory) {
        return Present{};
    }
    return Untouched{step.size, attributes.mtimeSeconds, attributes.mtimeNanoseconds};
}

void move(ExpectedFiles& files, const std::string& from, const std::string& to, Expected otherwise)
{
    const auto at = files.find(from);
    Expected moved = at == files.end() ? std::move(otherwise) : std::move(at->second);
    files[from] = Absent{};
    files[to] = std::move(moved);
}

/// What a directory holds goes with it.
void moveAway(ExpectedFiles& files, const std::string& dir)
{
    std::erase_if(files, [&](const auto& each) { return each.first.starts_with(dir + "/"); });
    files[dir] = Absent{};
}

void moveDir(ExpectedFiles& files, const std::string& from, const std::string& to)
{
    ExpectedFiles moved;
    for (auto& [path, expected] : files) {
        const bool inside = path.starts_with(from + "/");
        moved[inside ? to + path.substr(from.size()) : path] = std::move(expected);
    }
    files = std::move(moved);
    files[from] = Absent{};
    files[to] = Present{};
}

void take(ExpectedFiles& files, const JournalStep& step)
{
    switch (step.kind) {
    case StepKind::MakeDir:
        files[step.path] = Present{};
        break;
    case StepKind::MoveOut:
        moveAway(files, step.path);
        break;
    case StepKind::Unlink:
        files[step.path] = Absent{};
        break;
    case StepKind::Rename:
        move(files, step.path, step.to, untouched(step));
        break;
    case StepKind::RenameDir:
        moveDir(files, step.path, step.to);
        break;
    case StepKind::MoveIn:
        files[step.path] = step.tree;
        break;
    case StepKind::Attributes: {
        const auto [at, isNew] = files.try_emplace(step.path, Absent{});
        if (isNew || std::holds_alternative<Untouched>(at->second)) { // else an earlier step wrote the bytes
            at->second = bytesOfAttributes(step, *step.attributesAfter);
        }
        break;
    }
    case StepKind::Truncate:
    case StepKind::Extend:
    case StepKind::Write:
        files[step.path] = step.pos ? Expected(Overwritten{step.size, *step.pos, step.after}) : *step.after;
        break;
    }
}

void takeBack(ExpectedFiles& files, const JournalStep& step)
{
    switch (step.kind) {
    case StepKind::MakeDir:
    case StepKind::MoveIn:
        files[step.path] = Absent{};
        break;
    case StepKind::Rename:
        move(files, step.to, step.path, untouched(step));
        break;
    case StepKind::RenameDir:
        moveDir(files, step.to, step.path);
        break;
    case StepKind::MoveOut:
        files[step.path] = step.tree;
        break;
    case StepKind::Truncate:
        files[step.path] = untouched(step);
        break;
    case StepKind::Attributes:
        files[step.path] = bytesOfAttributes(step, step.attributes);
        break;
    case StepKind::Unlink:
    case StepKind::Extend:
    case StepKind::Write:
        files[step.path] = step.pos      ? Expected(Overwritten{step.size, *step.pos, step.before})
                           : step.before ? Expected(*step.before)
                                         : Expected(Absent{});
        break;
    }
}

/// What a step that has not been taken finds, after those before it.
void expectUntaken(ExpectedFiles& files, const JournalStep& step)
{
    switch (step.kind) {
    case StepKind::Rename:
        files.try_emplace(step.path, untouched(step));
        files[step.to] = Absent{};
        break;
    case StepKind::RenameDir:
        files[step.path] = Present{};
        files[step.to] = Absent{};
        break;
    default: {
        ExpectedFiles own;
        takeBack(own, step);
        if (step.pos) {
            own[step.path] = Overwritten{step.size};
        }
        files.merge(own); // what earlier steps made of it counts
    }
    }
}

/// The undo of a later step cannot restore the time of another user's file. That must not keep the file from getting
/// its old name back, which loses no bytes. Its size is still compared.
void acceptTimesOfOthersFiles(ExpectedFiles& files, const std::string& root)
{
    for (auto& [path, expected] : files) {
        Untouched* const file = std::get_if<Untouched>(&expected);
        const std::optional<PathStatus> now = file != nullptr ? statusOf(joinPath(root, path)) : std::nullopt;
        if (now && !actsAsOwner(now->uid)) {
            file->mtimeSeconds = now->mtimeSeconds;
            file->mtimeNanoseconds = now->mtimeNanoseconds;
        }
    }
}

class Looking {
public:
    Looking(const Journal& journal, const RunContext& context)
        : journal_(journal)
        , context_(context)
    {
    }

    /// The first path that is neither as expected nor as in `orSo`.
    Result<std::optional<std::string>> firstOther(const ExpectedFiles& files, const ExpectedFiles& orSo = {}) const
    {
        for (const auto& [path, expected] : files) {
            Result<bool> same = isAs(path, expected);
            if (const auto other = orSo.find(path); same && !same.value() && other != orSo.end()) {
                same = isAs(path, other->second);
            }
            RETURN_IF_ERROR(same);
            if (!same.value()) {
                return std::optional(joinPath(journal_.rootPath, path));
            }
        }
        return std::optional<std::string>();
    }

private:
    Result<bool> isAs(const std::string& path, const Expected& expected) const
    {
        const std::string absolute = joinPath(journal_.rootPath, path);
        if (journal_.isMarked && absolute == joinPath(journal_.logDirPath, kMetaPropertiesFile)) {
            return true; // it differs by the change's own mark
        }
        return std::visit([&](const auto& what) { return is(absolute, what); }, expected);
    }
    static Result<bool> is(const std::string& path, Absent)
    {
        return !linkStatusOf(path) && (errno == ENOENT || errno == ENOTDIR);
    }
    static Result<bool> is(const std::string& path, Present) { return isOfKind(path, PathKind::Directory); }
    static Result<bool> is(const std::string& path, const Untouched& file)
    {
        const std::optional<PathStatus> status = statusOf(path);
        return status && status->size == file.size && status->mtimeSeconds == file.mtimeSeconds &&
               status->mtimeNanoseconds == file.mtimeNanoseconds;
    }
    Result<bool> is(const std::string& path, const Fingerprint& print) const
    {
        const Result<std::optional<Fingerprint>> now = fingerprintOfFile(path, {}, context_);
        return now ? Result<bool>(now.value() == print) : now.error();
    }
    Result<bool> is(const std::string& path, const Overwritten& file) const
    {
        if (const FileStamp stamp = stampOf(path); !file.part || !stamp.exists || stamp.size != file.size) {
            return stamp.exists && stamp.size == file.size;
        }
        const Result<std::optional<Fingerprint>> now = fingerprintOfFile(path, {file.pos, file.part->size}, context_);
        return now ? Result<bool>(now.value() == file.part) : now.error();
    }
    static Result<bool> is(const std::string& path, const std::vector<TreeFile>& tree)
    {
        const Result<std::vector<TreeFile>> now = treeOfDirectory(path);
        return now && now.value() == tree;
    }

    const Journal& journal_;
    const RunContext& context_;
};

/// A tail that is being put back: the rest of the file is as the cut left it, and behind it stand bytes of the backup,
/// or zeros where none were written yet.
Result<bool> isTailComingBack(const JournalStep& step, const std::string& path, const std::string& backup,
                              const RunContext& context)
{
    ASSIGN_OR_RETURN(const std::optional<Fingerprint> head, fingerprintOfFile(path, {0, step.after->size}, context));
    const OpenFile file = sys::open(path, sys::Open::Read);
    const OpenFile saved = sys::open(backup, sys::Open::Read);
    const std::optional<PathStatus> status = file && saved ? statusOfOpen(file.fd()) : std::nullopt;
    if (!status) {
        return ioError("read", file ? backup : path, errno);
    }
    const std::uint64_t size = status->size;
    if (head != step.after || size > step.size) {
        return false;
    }
    constexpr std::size_t kBlock = std::size_t{1} << 18;
    std::vector<std::byte> now(kBlock);
    std::vector<std::byte> wanted(kBlock);
    for (std::uint64_t at = step.after->size; at < size;) {
        const std::size_t length = std::min<std::uint64_t>(kBlock, size - at);
        const std::int64_t got = sys::readAt(file.fd(), std::span(now).first(length), at);
        if (got <= 0) {
            return ioError("read", path, got < 0 ? errno : EIO);
        }
        const auto bytes = static_cast<std::size_t>(got);
        if (sys::readAt(saved.fd(), std::span(wanted).first(bytes), at - step.after->size) != got) {
            return ioError("read", backup, errno);
        }
        for (std::size_t i = 0; i < bytes; ++i) {
            if (now[i] != std::byte{0} && now[i] != wanted[i]) {
                return false;
            }
        }
        at += bytes;
    }
    return true;
}

Objection changedAgain(const std::string& path)
{
    return std::optional(Text{kChangedAgain, {arg::path(path)}});
}

Objection objectionOfBackups(const Journal& journal, const StepWork& work, std::size_t steps, const RunContext& context)
{
    for (std::size_t i = 0; i < steps; ++i) {
        if (!journal.steps[i].backup) {
            continue;
        }
        const Result<std::optional<Fingerprint>> backup = fingerprintOfFile(work.backupOf(i), {}, context);
        if (!backup || backup.value() != journal.steps[i].backup) {
            if (!backup && backup.error().code == Errc::Cancelled) {
                return backup.error();
            }
            return std::optional(Text{kBackupGone, {arg::path(work.backupOf(i)), arg::path(work.pathOf(i))}});
        }
    }
    return std::optional<Text>();
}

template <class Visit>
void forEachOtherLog(const Journal& journal, Visit visit)
{
    const std::shared_ptr<const Directory> root = diskDirectory(journal.rootPath, false);
    std::set<std::string> own;
    std::set<std::string> dirs;
    for (const JournalStep& step : journal.steps) {
        dirs.insert(parentPath(step.path));
        if (step.kind != StepKind::Attributes) { // which changes neither names nor sizes
            own.insert({step.path, step.to});
        }
    }
    const auto all = own.contains(kCleanShutdownFile) ? root->names("") : std::vector<DirEntry>();
    for (const DirEntry& entry : all ? all.value() : std::vector<DirEntry>()) {
        dirs.insert(entry.kind == EntryKind::Directory ? entry.name : ".");
    }
    for (const std::string& dir : dirs) {
        const auto files = dir == "." || own.contains(dir) ? std::vector<DirEntry>() : root->list(dir);
        for (const DirEntry& file : files ? files.value() : std::vector<DirEntry>()) {
            const FileName name = parseFileName(file.name);
            if (name.kind == FileKind::Log && name.state == FileState::Live &&
                !own.contains(joinPath(dir, file.name))) {
                visit(dir, file);
            }
        }
    }
}

/// The path of a partition dir whose other logs are no longer as the change found them.
std::optional<std::string> dirWithChangedLogs(const Journal& journal, const std::string& journalPath)
{
    std::set<std::string> changed;
    if (journal.otherLogs) {
        std::vector<std::pair<std::string, std::uint32_t>> different;
        std::ranges::set_symmetric_difference(*journal.otherLogs, otherLogsOf(journal), std::back_inserter(different));
        for (const auto& each : different) {
            changed.insert(each.first);
        }
    } else if (const std::optional<PathStatus> saved = statusOf(journalPath)) { // a journal of 0.1.0 has only its time
        forEachOtherLog(journal, [&](const std::string& dir, const DirEntry& log) {
            const std::optional<PathStatus> now = statusOf(joinPath(journal.rootPath, joinPath(dir, log.name)));
            if (now && std::min(now->modifiedMs, now->changedMs) > saved->modifiedMs) {
                changed.insert(dir);
            }
        });
    }
    return changed.empty() ? std::nullopt : std::optional(joinPath(journal.rootPath, *changed.begin()));
}

std::optional<Text> objectionToState(const Journal& journal)
{
    using State = ChangeRecord::State;
    switch (journal.state) {
    case State::Done:
        return Text{kEnded};
    case State::Unreadable: // never that of a loaded journal
    case State::Undone:
        return Text{kTakenBack};
    case State::Undoing:
        return Text{kBeingTakenBack};
    case State::Started:
        break;
    }
    return journal.step < 0 ? std::optional(Text{kNotBegun}) : std::nullopt;
}

} // namespace

std::map<std::string, std::uint32_t> otherLogsOf(const Journal& journal)
{
    std::map<std::string, std::uint32_t> digests;
    forEachOtherLog(journal, [&](const std::string& dir, const DirEntry& log) {
        const std::string text = std::to_string(digests[dir]) + " " + log.name + std::to_string(log.size);
        digests[dir] = crc32c(std::as_bytes(std::span(text)));
    });
    return digests;
}

std::size_t touchedSteps(const Journal& journal)
{
    const std::int64_t upTo = journal.step < 0 ? 0 : journal.step + 1;
    return std::min(journal.steps.size(), static_cast<std::size_t>(upTo));
}

Objection objectionToUndo(const Journal& journal, const std::string& journalPath, const RunContext& context)
{
    const std::size_t touched = touchedSteps(journal);
    const bool movesDirs = std::ranges::any_of(journal.steps, [](const JournalStep& step) {
        return step.kind == StepKind::MakeDir || (step.kind >= StepKind::RenameDir && step.kind <= StepKind::MoveIn);
    });
    if (const std::string& dir = movesDirs ? journal.rootPath : journal.partitionPath; touched > 0 && !statusOf(dir)) {
        return std::optional(sentence(TR("%1 no longer exists. If it was renamed or moved, put it back "
                                         "before the undo."),
                                      {arg::path(dir)}));
    }
    const StepWork work(journal, journalPath);
    const Looking looking(journal, context);
    ExpectedFiles files;
    ExpectedFiles before; // what somebody else has put back already is no loss
    for (std::size_t i = 0; i + 1 < touched; ++i) {
        take(files, journal.steps[i]);
    }
    for (std::size_t i = touched; i > 0; --i) {
        const StepKind kind = journal.steps[i - 1].kind;
        if (kind == StepKind::Write || kind == StepKind::Unlink) {
            takeBack(before, journal.steps[i - 1]);
        }
    }
    if (touched > 0) {
        const std::size_t last = touched - 1;
        const bool sure = journal.step >= static_cast<std::int64_t>(journal.steps.size());
        ASSIGN_OR_RETURN(const bool taken, sure ? Result<bool>(true) : work.isTaken(last));
        const JournalStep& step = journal.steps[last];
        if (taken) {
            take(files, step);
        } else if (step.kind == StepKind::Truncate && journal.state == ChangeRecord::State::Undoing) {
            const Result<bool> ours = isTailComingBack(step, work.pathOf(last), work.backupOf(last), context);
            if (!ours || !ours.value()) {
                return ours ? changedAgain(work.pathOf(last)) : Objection(ours.error());
            }
            files.erase(step.path);
        } else {
            expectUntaken(files, step);
            if (step.kind == StepKind::Attributes) { // the time comes last
                before.try_emplace(step.path, bytesOfAttributes(step, *step.attributesAfter));
            } else if (step.kind == StepKind::Extend) { // taken back, but for its time
                before.try_emplace(step.path, *step.before);
            }
        }
    }
    acceptTimesOfOthersFiles(files, journal.rootPath);
    const Result<std::optional<std::string>> other = looking.firstOther(files, before);
    if (!other || other.value()) {
        return other ? changedAgain(*other.value()) : Objection(other.error());
    }
    if (const auto dir = touched > 0 ? dirWithChangedLogs(journal, journalPath) : std::nullopt) {
        return std::optional(Text{kLogsChanged, {arg::path(*dir)}});
    }
    return objectionOfBackups(journal, work, touched, context);
}

Objection objectionToResume(const Journal& journal, const std::string& journalPath, const RunContext& context)
{
    if (std::optional<Text> objection = objectionToState(journal)) {
        return objection;
    }
    if (journal.onlyMarkIsLeft) { // the result was verified, and a broker may have run on it since
        return std::optional<Text>();
    }
    const StepWork work(journal, journalPath);
    const Looking looking(journal, context);
    auto at = static_cast<std::size_t>(journal.step);
    if (at < journal.steps.size()) {
        ASSIGN_OR_RETURN(const bool taken, work.isTaken(at));
        at += taken ? 1U : 0U;
    }
    ExpectedFiles taken;
    for (std::size_t i = 0; i < at; ++i) {
        take(taken, journal.steps[i]);
    }
    ExpectedFiles coming;
    for (std::size_t i = journal.steps.size(); i > at; --i) {
        const JournalStep& step = journal.steps[i - 1];
        if (step.kind != StepKind::Attributes || !taken.contains(step.path)) { // else its bytes are others already
            takeBack(coming, step);
        }
    }
    if (at == static_cast<std::size_t>(journal.step) && at < journal.steps.size() && journal.steps[at].pos) {
        coming[journal.steps[at].path] = Overwritten{journal.steps[at].size};
    }
    for (const ExpectedFiles& files : {taken, coming}) {
        ASSIGN_OR_RETURN(const std::optional<std::string> other, looking.firstOther(files));
        if (other) {
            return std::optional(Text{kChangedMeanwhile, {arg::path(*other)}});
        }
    }
    if (const std::optional<std::string> dir = dirWithChangedLogs(journal, journalPath)) {
        return std::optional(Text{kChangedMeanwhile, {arg::path(*dir)}});
    }
    for (std::size_t i = at; i < journal.steps.size(); ++i) {
        if (journal.steps[i].kind != StepKind::Write) {
            continue;
        }
        const Result<std::optional<Fingerprint>> staged = fingerprintOfFile(work.temporaryOf(i), {}, context);
        if (!staged || staged.value() != journal.steps[i].after) {
            return std::optional(Text{kNotStaged, {arg::path(work.temporaryOf(i))}});
        }
    }
    return std::optional<Text>();
}

Status checkDone(const Journal& journal, const RunContext& context)
{
    ExpectedFiles files;
    for (const JournalStep& step : journal.steps) {
        take(files, step);
    }
    ASSIGN_OR_RETURN(const std::optional<std::string> other, Looking(journal, context).firstOther(files));
    return other ? Status(makeError(Errc::Io, TR("%1 does not match the data written to it"), {arg::path(*other)}))
                 : Status(Done{});
}

Result<std::vector<TreeFile>> treeOfDirectory(const std::string& dir)
{
    std::vector<TreeFile> files;
    std::vector<std::pair<std::string, int>> dirs = {{"", 0}};
    while (!dirs.empty()) {
        const auto [inner, depth] = dirs.back();
        dirs.pop_back();
        const std::string path = joinPath(dir, inner);
        const std::optional<std::vector<std::string>> names = sys::namesIn(path);
        if (!names || depth > kMostListedDepth) {
            return ioError("list", path, names ? ELOOP : errno);
        }
        for (const std::string& name : *names) {
            const std::string file = joinPath(inner, name);
            const std::optional<PathStatus> status = linkStatusOf(joinPath(dir, file));
            if (status && status->kind == PathKind::Directory) {
                dirs.emplace_back(file, depth + 1);
            } else if (status && !(file == kLockFile && isLockFileOfChange(status->mode))) {
                files.push_back({file, status->size, status->mtimeSeconds, status->mtimeNanoseconds});
            }
        }
    }
    std::ranges::sort(files, {}, &TreeFile::path);
    return files;
}

} // namespace core
