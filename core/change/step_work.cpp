#include "core/change/step_work.h"

#include <algorithm>
#include <cerrno>

#include "core/base/escape.h"
#include "core/change/change_store.h"
#include "core/io/copy_data.h"
#include "core/io/disk_file.h"
#include "core/io/new_owner.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

bool isThere(const std::string& path)
{
    return linkStatusOf(path).has_value();
}

/// A link is written through; only changes of version 1 of the journal went through links.
std::string targetOf(const std::string& path)
{
    return isOfKind(path, PathKind::Link) ? realPath(path).value_or(path) : path;
}

/// The time of a directory is no part of a change: other steps move it.
bool hasAttributes(const std::string& path, const FileAttributes& wanted)
{
    Result<FileAttributes> now = readAttributes(path);
    if (now && isOfKind(path, PathKind::Directory)) {
        now = FileAttributes{now.value().mode, now.value().uid, now.value().gid, wanted.mtimeSeconds,
                             wanted.mtimeNanoseconds};
    }
    if (now) {
        now.value().extended = wanted.extended;
    }
    return now && now.value() == wanted;
}

Status giveAttributes(const std::string& path, const FileAttributes& attributes)
{
    constexpr std::uint32_t kOwnerReads = 0400;
    if (!mayAccess(path, Access::Read) && errno == EACCES &&
        !sys::setMode(path, (attributes.mode & 07777U) | kOwnerReads)) {
        return ioError("set the permissions of", path, errno); // it could not be opened before
    }
    // Opened before the mode may forbid it again.
    const OpenFile file = sys::open(path, sys::Open::ReadNoLink);
    if (!file) {
        return ioError("open", path, errno);
    }
    RETURN_IF_ERROR(applyAttributes(path, attributes, !isOfKind(path, PathKind::Directory)));
    if (!sys::sync(file.fd(), sys::Sync::File, path)) {
        return ioError("write", path, errno);
    }
    return Done{};
}

Status makePartitionDir(const std::string& path, const FileAttributes& attributes)
{
    if (!sys::makeDirectory(path, 0700) && errno != EEXIST) {
        return ioError("create", path, errno);
    }
    RETURN_IF_ERROR(applyAttributes(path, withPossibleOwner(attributes).value_or(attributes), false));
    return syncDirectory(parentPath(path));
}

/// While the directory is outside of the log dir, so that a broker never sees it with the wrong owner.
Status takeOver(const JournalStep& step, FileAttributes TakenOver::*which)
{
    for (const TakenOver& entry : step.takenOver) {
        const std::string path = joinPath(step.to, entry.path);
        RETURN_IF_ERROR(isThere(path) ? applyAttributes(path, entry.*which, false) : Status(Done{}));
    }
    return Done{};
}

/// A backup can change between its check and its copy, and one that has shrunk is copied with zeros.
Status verifyCopy(const std::string& path, std::uint64_t pos, const Fingerprint& expected, const RunContext& context)
{
    ASSIGN_OR_RETURN(const std::optional<Fingerprint> found, fingerprintOfFile(path, {pos}, context));
    if (found != expected) {
        return makeError(Errc::Io, TR("%1 does not match the data written to it"), {arg::path(path)});
    }
    return Done{};
}

} // namespace

std::string StepWork::pathOf(std::size_t step) const
{
    return absolute(journal_.steps[step].path);
}

std::string StepWork::backupOf(std::size_t step) const
{
    return backupPathIn(parentPath(journalPath_), step);
}

std::string StepWork::temporaryOf(std::size_t step) const
{
    const std::string& path = journal_.steps[step].path;
    const std::size_t slash = path.find('/');
    const bool inNewDir = slash != std::string::npos && std::ranges::any_of(journal_.steps, [&](const JournalStep& s) {
                              return s.kind == StepKind::MakeDir && s.path == path.substr(0, slash);
                          });
    if (inNewDir) { // which is not there yet; brokers ignore files beside partition dirs
        return absolute(path.substr(0, slash) + "." + path.substr(slash + 1) + kTemporarySuffix);
    }
    return targetOf(absolute(path)) + kTemporarySuffix;
}

Result<bool> StepWork::isTaken(std::size_t step) const
{
    const JournalStep& at = journal_.steps[step];
    const std::string path = pathOf(step);
    switch (at.kind) {
    case StepKind::Unlink:
    case StepKind::Rename:
    case StepKind::RenameDir:
    case StepKind::MoveOut:
        return !isThere(path);
    case StepKind::MakeDir:
    case StepKind::MoveIn:
        return isThere(path);
    case StepKind::Truncate:
    case StepKind::Extend: {
        const std::optional<PathStatus> status = statusOf(path);
        return status && status->size == at.after->size;
    }
    case StepKind::Attributes:
        return hasAttributes(path, *at.attributesAfter);
    case StepKind::Write:
        break;
    }
    const Result<std::optional<Fingerprint>> now =
        fingerprintOfFile(path, at.pos ? FilePart{*at.pos, at.after->size} : FilePart{});
    return now ? Result<bool>(now.value() == at.after) : now.error();
}

Status StepWork::take(std::size_t step) const
{
    const JournalStep& at = journal_.steps[step];
    const std::string path = pathOf(step);
    switch (at.kind) {
    case StepKind::MakeDir:
        return makePartitionDir(path, at.attributes);
    case StepKind::Unlink:
        return removeFile(path);
    case StepKind::Rename:
    case StepKind::RenameDir:
        return rename(path, absolute(at.to));
    case StepKind::Truncate:
    case StepKind::Extend:
        return resize(step, at.after->size);
    case StepKind::MoveOut:
        return rename(path, backupOf(step));
    case StepKind::MoveIn:
        RETURN_IF_ERROR(takeOver(at, &TakenOver::after));
        return rename(at.to, path);
    case StepKind::Attributes:
        return giveAttributes(path, *at.attributesAfter);
    case StepKind::Write:
        break;
    }
    const std::string temporary = temporaryOf(step);
    if (at.pos && isThere(temporary)) {
        const Status done = overwrite(step, temporary);
        return done ? removeFile(temporary) : done;
    }
    return isThere(temporary) ? renameFile(temporary, targetOf(path)) : syncDirectory(parentPath(path));
}

Status StepWork::takeBack(std::size_t step, const RunContext& context) const
{
    const JournalStep& at = journal_.steps[step];
    const std::string path = pathOf(step);
    switch (at.kind) {
    case StepKind::MakeDir:
        if (!sys::removeDirectory(path) && errno != ENOENT) {
            return ioError("remove", path, errno);
        }
        return syncDirectory(parentPath(path));
    case StepKind::Unlink:
        return isThere(path) ? syncDirectory(parentPath(path)) : restoreFile(step);
    case StepKind::Rename:
    case StepKind::RenameDir:
        return rename(absolute(at.to), path);
    case StepKind::Truncate:
        return restoreTail(step, context);
    case StepKind::Extend:
        return resize(step, at.before->size);
    case StepKind::MoveOut:
        return rename(backupOf(step), path);
    case StepKind::MoveIn:
        RETURN_IF_ERROR(rename(path, at.to));
        return takeOver(at, &TakenOver::before);
    case StepKind::Attributes:
        return giveAttributes(path, at.attributes);
    case StepKind::Write:
        break;
    }
    if (at.pos) {
        return overwrite(step, backupOf(step));
    }
    return at.before ? restoreFile(step) : removeFile(path);
}

/// Nothing when it was done already. The new name is free.
Status StepWork::rename(const std::string& from, const std::string& to) const
{
    const bool there = isThere(from);
    if (there && isThere(to)) {
        return makeError(Errc::Refused, TR("%1 was created in the meantime"), {arg::path(to)});
    }
    if (there) {
        return renameFile(from, to);
    }
    if (!isThere(to)) {
        return ioError("rename", from, ENOENT);
    }
    return syncDirectory(parentPath(to));
}

Status StepWork::resize(std::size_t step, std::uint64_t size) const
{
    const FileAttributes& attributes = journal_.steps[step].attributes;
    const std::string path = pathOf(step);
    const OpenFile file = sys::open(path, sys::Open::WriteNoLink);
    const std::optional<PathStatus> status = file ? statusOfOpen(file.fd()) : std::nullopt;
    if (!status) {
        return ioError("open", path, errno);
    }
    if (status->size != size && !sys::resize(file.fd(), size, path)) {
        return ioError("resize", path, errno);
    }
    // The group may write to a file, but only its owner may set its time.
    const bool maySetTime = actsAsOwner(status->uid);
    if (maySetTime && !sys::setModified(file.fd(), attributes.mtimeSeconds, attributes.mtimeNanoseconds, path)) {
        return ioError("set the modification time of", path, errno);
    }
    if (!sys::sync(file.fd(), sys::Sync::File, path)) {
        return ioError("write", path, errno);
    }
    return Done{};
}

/// Writes the zeros of `source` too, which a copy would skip as holes.
Status StepWork::overwrite(std::size_t step, const std::string& source) const
{
    const JournalStep& at = journal_.steps[step];
    const std::string path = pathOf(step);
    ASSIGN_OR_RETURN(const FileContent content, openDiskFile(source));
    {
        const OpenFile file = sys::open(path, sys::Open::WriteNoLink);
        if (!file || !sys::seek(file.fd(), *at.pos)) {
            return ioError("open", path, errno);
        }
        RETURN_IF_ERROR(writeAll(file.fd(), content.bytes(0, at.after->size), path));
    }
    return resize(step, at.size);
}

Status StepWork::restoreTail(std::size_t step, const RunContext& context) const
{
    const JournalStep& at = journal_.steps[step];
    const std::string path = pathOf(step);
    const std::string backup = backupOf(step);
    {
        const OpenFile source = sys::open(backup, sys::Open::Read);
        const OpenFile file = sys::open(path, sys::Open::WriteNoLink);
        if (!source || !file) {
            return ioError("open", source ? path : backup, errno);
        }
        const CopyEnds ends{source.fd(), file.fd(), backup, path};
        RETURN_IF_ERROR(copyData(ends, {0, at.after->size, at.backup->size}, context, {}));
    }
    const Status resized = resize(step, at.size);
    return resized ? verifyCopy(path, at.after->size, *at.backup, context) : resized;
}

Status StepWork::stageBackup(std::size_t step, const RunContext& context) const
{
    const JournalStep& at = journal_.steps[step];
    const bool wasDeleted = at.kind == StepKind::Unlink && !isThere(pathOf(step));
    const bool wasReplaced = at.kind == StepKind::Write && at.before && !at.pos;
    if (!wasDeleted && !wasReplaced) {
        return Done{};
    }
    const std::string temporary = targetOf(pathOf(step)) + kTemporarySuffix;
    const Status copied = copyPart(backupOf(step), 0, at.before->size, temporary, at.attributes, context);
    return copied ? verifyCopy(temporary, 0, *at.before, context) : copied;
}

Status StepWork::restoreFile(std::size_t step) const
{
    const std::string target = targetOf(pathOf(step));
    return renameFile(target + kTemporarySuffix, target);
}

Status StepWork::removeTemporaries() const
{
    for (std::size_t i = 0; i < journal_.steps.size(); ++i) {
        const StepKind kind = journal_.steps[i].kind;
        if (kind != StepKind::Write && kind != StepKind::Unlink) {
            continue;
        }
        const std::string temporary = temporaryOf(i);
        if (isThere(temporary)) {
            RETURN_IF_ERROR(removeFile(temporary));
        }
    }
    return Done{};
}

Status StepWork::restoreDirTimes() const
{
    for (const JournalDir& dir : journal_.dirs) {
        const std::string path = absolute(dir.path);
        // Another user's directory: its time is no part of the data.
        if (!sys::setModified(path, dir.mtimeSeconds, dir.mtimeNanoseconds) && errno != EPERM) {
            return ioError("set the modification time of", path, errno);
        }
    }
    return Done{};
}

} // namespace core
