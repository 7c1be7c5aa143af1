#include "core/change/journal.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <set>

#include "core/base/checksum.h"
#include "core/base/escape.h"
#include "core/change/change_names.h"
#include "core/change/unfinished_mark.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::uint32_t kPrivate = 0600;

std::string progressPath(const std::string& journalPath)
{
    return joinPath(parentPath(journalPath), "progress");
}

std::string progressLine(ChangeRecord::State state, std::int64_t step)
{
    const std::string text = fmt::format("{} {}", changeStateName(state), step);
    return fmt::format("{} {:08x}\n", text, crc32c(textAsBytes(text)));
}

/// The step of the last whole line of this state.
std::optional<std::int64_t> lastStep(std::string_view text, ChangeRecord::State state, std::int64_t steps)
{
    const std::string prefix = std::string(changeStateName(state)) + " ";
    std::optional<std::int64_t> last;
    for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        const std::string_view line = text.substr(0, end + 1);
        text.remove_prefix(end + 1);
        std::int64_t step = 0;
        if (line.starts_with(prefix)) {
            std::from_chars(line.data() + prefix.size(), line.data() + line.size(), step);
        }
        if (line == progressLine(state, step) && step >= 0 && step <= steps) {
            last = step;
        }
    }
    return last;
}

/// The mark is removed last. A change that was killed just before is one that resume or undo must still end.
void reopenForMark(Journal& journal)
{
    journal.onlyMarkIsLeft = journal.state == ChangeRecord::State::Done || journal.state == ChangeRecord::State::Undone;
    if (journal.state == ChangeRecord::State::Done) {
        journal.state = ChangeRecord::State::Started;
        journal.step = std::ssize(journal.steps);
    } else if (journal.state == ChangeRecord::State::Undone) {
        journal.state = ChangeRecord::State::Undoing;
        journal.step = -1;
    }
}

} // namespace

Status saveJournal(const std::string& path, const Journal& journal)
{
    const std::string text = journalText(journal);
    RETURN_IF_ERROR(replaceFile(path, textAsBytes(text), {kPrivate, sys::userId(), sys::groupId(), 0, 0}, false));
    return removeFile(progressPath(path));
}

Result<Journal> loadJournal(const std::string& path)
{
    ASSIGN_OR_RETURN(const FileContent content, openDiskFile(path));
    // The parser would keep any amount of leading white space in memory.
    const bool isObject = std::ranges::count(content.bytes(0, 64), std::byte{'{'}) > 0;
    std::optional<Journal> journal = isObject ? parseJournal(content.bytes()) : std::nullopt;
    if (!journal) {
        return makeError(Errc::Malformed, TR("%1 is not a valid journal"), {arg::path(path)});
    }
    if (statusOf(progressPath(path))) {
        ASSIGN_OR_RETURN(const FileContent progress, openDiskFile(progressPath(path)));
        const std::string_view text = textOf(progress.bytes());
        journal->step =
            lastStep(text, journal->state, static_cast<std::int64_t>(journal->steps.size())).value_or(journal->step);
    }
    journal->isMarked = statusOf(markRecordBeside(path)).has_value();
    if (journal->isMarked) {
        reopenForMark(*journal);
    }
    return *std::move(journal);
}

Status moveTo(const std::string& journalPath, Journal& journal, std::int64_t step)
{
    const std::string path = progressPath(journalPath);
    const bool isNew = !statusOf(path);
    const OpenFile file = sys::create(path, sys::Create::Append, kPrivate);
    if (!file) {
        return ioError("create", path, errno);
    }
    const std::string line = "\n" + progressLine(journal.state, step); // behind what a kill cut off
    const std::int64_t written = sys::write(file.fd(), std::as_bytes(std::span(line)), path);
    if (written < 0 || static_cast<std::size_t>(written) < line.size()) {
        return ioError("write", path, written < 0 ? errno : ENOSPC);
    }
    if (!sys::sync(file.fd(), sys::Sync::Data, path)) {
        return ioError("write", path, errno);
    }
    journal.step = step;
    return isNew ? syncDirectory(parentPath(path)) : Status(Done{});
}

ChangeRecord recordOf(const std::string& path, const Journal& journal)
{
    ChangeRecord record;
    record.journal = path;
    record.verb = journal.verb;
    record.partitionPath = journal.partitionPath;
    record.rootPath = journal.rootPath;
    record.startedMs = journal.startedMs;
    record.state = journal.state;
    record.resumable = journal.state == ChangeRecord::State::Started && journal.step >= 0;
    record.mayLackBrokers = !journal.group.empty() && journal.groupSize == 0;
    std::set<std::string> dirs;
    for (const JournalStep& step : journal.steps) {
        const std::string absolute = joinPath(journal.rootPath, step.path);
        const bool inside = absolute.starts_with(journal.partitionPath + "/");
        record.files.push_back(inside ? absolute.substr(journal.partitionPath.size() + 1) : step.path);
        record.backupBytes += step.backup ? step.backup->size : 0;
        if (step.kind == StepKind::MoveOut) {
            for (const TreeFile& file : step.tree) {
                record.backupBytes += file.size;
            }
        }
        for (const std::string& name : {step.path, step.kind == StepKind::MoveIn ? std::string() : step.to}) {
            const std::size_t slash = name.find('/');
            const bool isDir = step.kind == StepKind::MakeDir || step.kind == StepKind::RenameDir ||
                               step.kind == StepKind::MoveOut || step.kind == StepKind::MoveIn;
            if (slash != std::string::npos || (isDir && !name.empty())) {
                dirs.insert(name.substr(0, slash));
            }
        }
    }
    record.dirs.assign(dirs.begin(), dirs.end());
    return record;
}

} // namespace core
