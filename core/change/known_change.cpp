// Lets a check know of earlier repairs, so that it can report an interrupted one, and does not take an accepted loss
// for new damage. Each repair leaves a journal for each log dir in the backup folder, and the journals of one repair
// form a group. knownChanges() reads them all, keeps those of the given log dirs, gives each the state of its whole
// group, and asks of an unfinished one whether it can still be resumed or undone.
//
// A case is everything that the user gave to a command. A `verb` is the command that made the change, such as "repair".

#include "core/change/known_change.h"

#include <algorithm>
#include <limits>

#include "core/change/change_describe.h"
#include "core/change/change_group.h"
#include "core/change/change_store.h"
#include "core/change/done_marks.h"

namespace core {

namespace {

/// `logDirPath` is empty for partitions without root files, and `rootPath` then stands for the log dir. `rootPath` does
/// not serve in every case: if `place` replaces a whole log dir, it is the parent of that.
const std::string& logDirOfChange(const std::string& logDirPath, const std::string& rootPath)
{
    return logDirPath.empty() ? rootPath : logDirPath;
}

std::vector<std::string> withDirsOfGaps(std::vector<std::string> dirs, const std::vector<LostRange>& gaps)
{
    std::ranges::transform(gaps, std::back_inserter(dirs), &LostRange::dir);
    std::ranges::sort(dirs);
    dirs.erase(std::unique(dirs.begin(), dirs.end()), dirs.end());
    return dirs;
}

struct ResizedFile {
    std::string path;
    std::optional<std::uint64_t> before; // nothing if it is new
    std::uint64_t after = 0;
};

std::vector<ResizedFile> resizedFilesOf(const Journal& journal)
{
    std::vector<ResizedFile> files;
    for (const JournalStep& step : journal.steps) {
        const bool isNew = step.kind == StepKind::Write && !step.before;
        if (step.kind == StepKind::Unlink || (step.after && !step.pos)) {
            files.push_back(
                {step.path, isNew ? std::nullopt : std::optional(step.size), step.after ? step.after->size : 0});
        }
    }
    return files;
}

std::vector<ResizedFile> resizedFilesOf(const RepairPlan& plan)
{
    using enum StepKind;
    std::vector<ResizedFile> files;
    for (const PlanStep& step : plan.steps) {
        if (step.kind == Unlink || step.kind == Truncate || step.kind == Extend || (step.kind == Write && !step.only)) {
            files.push_back({step.path(), step.before.exists ? std::optional(step.before.size) : std::nullopt,
                             step.kind == Unlink ? 0 : step.sizeAfter});
        }
    }
    return files;
}

KnownChange withDerivedFiles(KnownChange change, const std::vector<ResizedFile>& files)
{
    struct Logs {
        std::uint64_t bytesBefore = 0;
        std::uint64_t bytesAfter = 0;
        std::set<std::string> added = {}; // paths without the ending, which sort by base offset
    };
    const auto withoutEnding = [](const std::string& path) { return path.substr(0, path.rfind('.')); };
    std::map<std::string, Logs> byDir;
    for (const ResizedFile& file : files) {
        if (file.path.ends_with(".log")) {
            Logs& logs = byDir[parentPath(file.path)];
            logs.bytesBefore += file.before.value_or(0);
            logs.bytesAfter += file.after;
            if (!file.before) {
                logs.added.insert(withoutEnding(file.path));
            }
        }
    }

    for (const ResizedFile& file : files) {
        const Logs& logs = byDir[parentPath(file.path)];
        const std::string segment = withoutEnding(file.path);

        // A producer snapshot has the state after the segments before it, so it can belong to a restored one too.
        const bool followsAddedLog = !logs.added.empty() && *logs.added.begin() < segment;
        const bool belongsToAddedLog =
            logs.added.contains(segment) || (file.path.ends_with(".snapshot") && followsAddedLog);
        const bool isRestored = belongsToAddedLog && logs.bytesAfter > logs.bytesBefore;
        if (!file.before && !isRestored) {
            change.derivedFiles.insert(file.path);
        }

        const bool isSplit = !logs.added.empty() && logs.bytesAfter <= logs.bytesBefore;
        if (isSplit && file.path.ends_with(".log")) {
            change.splitLogs[file.path] = file.after;
        }
    }
    return change;
}

struct FoundChange {
    ChangeRecord record;
    std::string group;
    KnownChange change;
};

/// Reads the journals in `backups`, and returns the changes to `logDirs`. `states` gets every journal, because a change
/// may also include other log dirs.
std::vector<FoundChange> findChanges(const std::vector<std::string>& logDirs, const std::string& backups,
                                     GroupStates& states, const RunContext& context)
{
    std::vector<FoundChange> found;
    const auto entries = diskDirectory(backups, false)->names("");
    for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
        const std::string path = journalPathIn(joinPath(backups, entry.name));
        const Result<Journal> loaded =
            entry.kind == EntryKind::Directory && !context.stopRequested() ? loadJournal(path) : Error{};
        if (!loaded) {
            continue;
        }
        const Journal& journal = loaded.value();
        states.add(journal);
        if (const std::string& logDir = logDirOfChange(journal.logDirPath, journal.rootPath);
            std::ranges::count(logDirs, logDir) > 0) {
            found.push_back({recordOf(path, journal), journal.group, changeInJournal(path, journal)});
        }
    }
    return found;
}

} // namespace

KnownChange changeInJournal(const std::string& path, const Journal& journal)
{
    KnownChange change{.journal = path,
                       .verb = journal.verb,
                       .logDir = logDirOfChange(journal.logDirPath, journal.rootPath),
                       .dirs = recordOf(path, journal).dirs,
                       .gaps = journal.gaps,
                       .openGaps = journal.openGaps,
                       .startedMs = journal.startedMs,
                       .memory = journal.memory ? std::make_shared<const RepairMemory>(*journal.memory) : nullptr,
                       .formerLogs = !journal.memory ? journal.formerLogs : std::vector<FormerLog>(),
                       .files = journal.steps.size(),
                       .firstFile = journal.steps.empty() ? "" : lastName(journal.steps.front().path)};
    return withDerivedFiles(std::move(change), resizedFilesOf(journal));
}

std::vector<KnownChange> knownChanges(const std::vector<std::string>& logDirs, const std::string& backupRoot,
                                      const RunContext& context)
{
    const std::string backups = realPath(backupRoot).value_or(backupRoot);
    GroupStates states;
    std::vector<FoundChange> found = findChanges(logDirs, backups, states, context);

    std::vector<KnownChange> changes;
    std::map<std::string, ChangeOutlook> outlooks; // by group, or else by journal
    for (FoundChange& each : found) {
        ChangeRecord& record = each.record;
        states.apply(each.group, record);
        const bool finished = record.state == ChangeRecord::State::Done;
        // A change on which another process is still at work was not interrupted.
        if (record.state == ChangeRecord::State::Undone || (!finished && isBeingChanged(backups, record.rootPath))) {
            continue;
        }

        KnownChange& change = each.change;
        change.dirs = withDirsOfGaps(std::move(change.dirs), change.gaps);
        change.doneMarks = doneMarksBeside(record.journal);
        // The journal is last written when the change ends. Its time is rounded up to a whole second.
        change.endedMs = (stampOf(record.journal).mtimeSeconds + 1) * 1000;

        if (!finished) {
            const auto [outlook, isNew] = outlooks.try_emplace(each.group.empty() ? record.journal : each.group);
            if (isNew) { // if the files cannot be read, resume and undo say so themselves
                const Result<ChangeOutlook> read = outlookByFiles(membersOf(record.journal), context);
                outlook->second = read ? read.value() : ChangeOutlook();
            }
            change.state = record.state == ChangeRecord::State::Started ? KnownChange::State::Interrupted
                                                                        : KnownChange::State::UndoInterrupted;
            // The outlook holds objections, so an empty member means that nothing speaks against it.
            change.canResume = record.resumable && !outlook->second.resume;
            change.canUndo = !outlook->second.undo;
        }
        changes.push_back(std::move(change));
    }
    std::ranges::stable_sort(changes, {}, &KnownChange::startedMs);
    return changes;
}

KnownChange plannedChange(const RepairPlan& plan)
{
    constexpr std::int64_t kAfterEverything = std::numeric_limits<std::int64_t>::max() / 2;
    const std::string& logDir = logDirOfChange(plan.logDirPath, plan.rootPath);
    std::vector<std::string> dirs;
    std::ranges::transform(plan.steps, std::back_inserter(dirs), &PlanStep::dir);
    std::erase(dirs, "");
    const std::vector<LostRange> gaps = gapsOf(plan);
    KnownChange change{.verb = plan.verb,
                       .logDir = realPath(logDir).value_or(logDir),
                       .dirs = withDirsOfGaps(std::move(dirs), gaps),
                       .gaps = gaps,
                       .openGaps = plan.openGaps,
                       .startedMs = kAfterEverything,
                       .endedMs = kAfterEverything};
    return withDerivedFiles(std::move(change), resizedFilesOf(plan));
}

} // namespace core
