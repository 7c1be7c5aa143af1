#include <algorithm>

#include "app/cli/commands/cli_change.h"
#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/change/change_run.h"
#include "core/change/change_store.h"
#include "core/change/executor.h"
#include "core/change/journal.h"
#include "core/io/path_status.h"
#include "core/report/command_output/change_rows.h"
#include "core/storage/open/open_input.h"

namespace app {

namespace {

bool isFile(const std::string& path)
{
    return core::isOfKind(path, core::PathKind::File);
}

/// The change that a path means: a journal, or the last one there that the command can undo or resume. A failure is
/// told.
std::optional<core::ChangeRecord> changeOf(Session& session, const std::string& path, const std::string& backupRoot)
{
    if (isFile(path) && core::isArchive(path)) {
        session.fail(core::makeError(core::Errc::Refused, TR("%1 is an archive, and Seglens never modifies archives"),
                                     {core::arg::path(path)}));
        return std::nullopt;
    }
    // runResume() has its own words for a last change that is complete.
    const bool resumes = session.arguments().command == "resume" && !core::lastChange(path, backupRoot);
    const core::Result<std::string> file = core::journalFor(path, backupRoot, resumes);
    core::Result<core::ChangeRecord> change = file ? core::changeAt(file.value()) : file.error();
    if (!change) {
        session.fail(change.error());
        return std::nullopt;
    }
    return std::move(change).value();
}

constexpr const char* kWillBeRestored = TR("%1: will be restored");
constexpr const char* kWillBeChanged = TR("%1: will be changed as planned");

/// `what` is a sentence about the file %1.
void showChange(Session& session, const core::ChangeRecord& change, const char* what)
{
    session.document().line(core::escapeName(change.partitionPath), core::Tone::Strong);
    session.document().line("  " + session.say(core::changeLine(change)));
    for (const std::string& file : change.files) {
        session.document().line("  " + session.say(what, {core::arg::path(file)}));
    }
}

/// A change as a member of the document.
void writeMember(Session& session, const char* name, const core::ChangeRecord& change)
{
    session.document().member(name, [&](core::JsonWriter& json) {
        json.beginObject();
        core::writeChange(json, change);
        json.endObject();
    });
}

/// Lists what happens to the files, or else says why nothing will.
bool showUnlessRefused(Session& session, const core::ChangeRecord& change, const char* what,
                       std::optional<core::Text> core::ChangeOutlook::*objection)
{
    const bool dryRun = session.arguments().dryRun;
    const core::Result<core::ChangeOutlook> outlook = core::outlookOf(change.journal, session.context());
    if (!outlook && dryRun) {
        session.fail(outlook.error());
        return false;
    }
    const std::optional<core::Text> reason = outlook ? outlook.value().*objection : std::nullopt;
    if (!reason) {
        showChange(session, change, what);
    } else {
        session.fail(core::makeError(core::Errc::Refused, "%1", {*reason}));
    }
    return !reason;
}

/// The partition dirs and the log dir that a path means.
std::string pathOfHistory(const OpenedPath& path)
{
    const std::optional<std::string> disk = path.opened.directory->diskPath();
    const bool logDir = path.opened.what == core::Opened::What::LogDir;
    return disk ? core::joinPath(*disk, logDir ? std::string() : path.opened.partitionDir) : std::string();
}

/// Newest first. Includes the log dirs below a volume or a case folder.
std::vector<core::ChangeRecord> historyOf(Session& session, const OpenedPath& path, const std::string& backupRoot)
{
    const std::string top = pathOfHistory(path);
    std::vector<core::ChangeRecord> changes = core::changesOf(top, backupRoot);
    if (top.empty()) {
        return changes;
    }
    const core::Result<core::Opened> input = core::openInput(top, session.context());
    if (!input || input.value().match != core::Opened::Match::Below) {
        return changes;
    }
    session.note(input.value().takenAs);
    for (const core::LogDirSet::Member& member : core::logDirsIn(input.value().directory)) {
        for (core::ChangeRecord& change : core::changesOf(member.directory->diskPath().value_or(top), backupRoot)) {
            if (std::ranges::count(changes, change.journal, &core::ChangeRecord::journal) == 0) {
                changes.push_back(std::move(change));
            }
        }
    }
    std::ranges::stable_sort(changes, std::ranges::greater{}, &core::ChangeRecord::startedMs);
    return changes;
}

void dropFrom(Session& session, const std::vector<core::ChangeRecord>& changes)
{
    const std::string named = core::realPath(session.arguments().drop).value_or(session.arguments().drop);
    const std::string wanted = core::isChangeDir(named) ? core::journalPathIn(named) : named;
    const auto change = std::ranges::find_if(changes, [&](const core::ChangeRecord& each) {
        return core::journalPathIn(core::realPath(core::parentPath(each.journal)).value_or("")) == wanted;
    });
    if (change == changes.end()) {
        session.fail(core::makeError(core::Errc::Refused, TR("%1 is not the journal of a change to this directory"),
                                     {core::arg::path(session.arguments().drop)}));
        return;
    }
    if (change->state == core::ChangeRecord::State::Unreadable) {
        session.fail(
            core::makeError(core::Errc::Refused,
                            TR("cannot read the journal %1, so its backups may be the only copy of the original files. "
                               "If you no longer need them, delete the journal's directory manually"),
                            {core::arg::path(change->journal)}));
        return;
    }
    writeMember(session, "plan", *change);
    showChange(session, *change, TR("%1: its backup will be deleted, so the change can no longer be undone"));
    if (!mayChange(session, session.say(TR("Delete the backup (%1)?"), {core::arg::fileSize(change->backupBytes)}))) {
        return;
    }
    const core::Result<core::ChangeRecord> dropped = core::dropChange(wanted);
    if (!dropped) {
        session.fail(dropped.error());
        return;
    }
    writeMember(session, "dropped", dropped.value());
    session.print(TR("Deleted."));
}

} // namespace

void runUndo(Session& session)
{
    const std::string backupRoot = backupRootOf(session.arguments());
    const std::optional<core::ChangeRecord> change = changeOf(session, session.arguments().paths.front(), backupRoot);
    if (!change) {
        return;
    }
    if (change->state == core::ChangeRecord::State::Undone) {
        session.fail(core::makeError(core::Errc::Refused, TR("the change has already been undone")));
        return;
    }
    writeMember(session, "plan", *change);
    if (!showUnlessRefused(session, *change, kWillBeRestored, &core::ChangeOutlook::undo)) {
        return;
    }
    std::size_t files = change->files.size();
    for (const core::ChangeRecord& other : core::companionsOf(change->journal)) {
        showChange(session, other, kWillBeRestored);
        files += other.files.size();
    }
    if (!mayChange(session, session.say(TR("Restore %1?"), {fileCount(files)}))) {
        return;
    }
    const Changing changing(session);
    const core::Result<core::ChangeRecord> undone = core::undo(change->journal, backupRoot, session.context());
    if (!undone) {
        session.fail(undone.error());
        tellUnfinished(session, undone.error(), change->partitionPath);
        return;
    }
    writeMember(session, "undone", undone.value());
    session.print(TR("The change was undone."));
    if (const auto earlier = core::lastChange(session.arguments().paths.front(), backupRoot)) {
        session.print(TR("An earlier change is still in effect: %1"), {core::changeLine(*earlier)});
    }
}

void runResume(Session& session)
{
    const std::string backupRoot = backupRootOf(session.arguments());
    const std::optional<core::ChangeRecord> change = changeOf(session, session.arguments().paths.front(), backupRoot);
    if (!change) {
        return;
    }
    if (change->state == core::ChangeRecord::State::Done) {
        session.fail(core::makeError(core::Errc::Refused,
                                     TR("the last change was not interrupted, so there is nothing to resume")));
        return;
    }
    writeMember(session, "plan", *change);
    if (!showUnlessRefused(session, *change, kWillBeChanged, &core::ChangeOutlook::resume)) {
        return;
    }
    for (const core::ChangeRecord& other : core::companionsOf(change->journal)) {
        showChange(session, other, kWillBeChanged);
    }
    if (!mayChange(session, session.say(TR("Resume the interrupted change?")))) {
        return;
    }
    const Changing changing(session);
    const core::Result<core::ChangeRecord> resumed = core::resume(change->journal, backupRoot, session.context());
    if (!resumed) {
        session.fail(resumed.error());
        tellUnfinished(session, resumed.error(), change->partitionPath);
        return;
    }
    writeMember(session, "resumed", resumed.value());
    const std::string revert = "seglens undo " + core::shellPath(resumed.value().journal);
    if (resumed.value().mayLackBrokers) {
        session.print(TR("Completed in %1. To revert: %2"),
                      {core::arg::path(resumed.value().partitionPath), core::arg::name(revert)});
        session.print(TR("An earlier version of Seglens started this change and did not record which brokers were "
                         "still to be changed. Run the same %1 command again before you start any broker."),
                      {core::arg::name(resumed.value().verb)});
    } else {
        session.print(TR("Completed as planned. To revert: %1"), {core::arg::name(revert)});
    }
}

void runHistory(Session& session)
{
    const std::string backupRoot = backupRootOf(session.arguments());
    core::DocumentWriter& document = session.document();
    const std::optional<OpenedPath> path = openTarget(session, session.arguments().paths.front(), PathUse::Exact);
    if (!path) {
        return;
    }
    if (const core::Status readable = core::requireReadableBackups(backupRoot); !readable) {
        session.fail(readable.error());
        return;
    }
    const std::vector<core::ChangeRecord> changes = historyOf(session, *path, backupRoot);
    if (!session.arguments().drop.empty()) {
        dropFrom(session, changes);
        return;
    }
    document.beginRows("rows");
    for (const core::ChangeRecord& change : changes) {
        document.object([&](core::JsonWriter& json) { core::writeChange(json, change); });
        session.print(core::changeLine(change));
    }
    document.endRows();
    if (!core::realPath(backupRoot)) {
        session.print(TR("The backup folder %1 does not exist. Either nothing has been changed yet, or "
                         "the folder was moved. Use --backup to specify another folder."),
                      {core::arg::path(backupRoot)});
    } else if (changes.empty()) {
        session.print(TR("No changes are recorded in %1."), {core::arg::path(backupRoot)});
    }
}

} // namespace app
