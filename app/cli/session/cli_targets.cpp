#include "app/cli/session/cli_targets.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/io/codec_ending.h"
#include "core/io/disk_file.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/open/open_input.h"
#include "core/storage/segment/file_roles.h"

namespace app {

namespace {

using core::FileKind;
using core::Opened;

/// A file of batches that is no live segment: a leftover or a snapshot of the metadata log.
core::Segment loneSegment(const core::NamedFile& file)
{
    core::Segment segment;
    segment.base = file.name.base.value_or(core::Offset{});
    segment.log = file.entry;
    return segment;
}

std::vector<core::Segment> segmentsOfFile(const core::PartitionDir& partition, const std::string& file)
{
    for (const core::Segment& segment : partition.segments) {
        if (segment.log.name == file) {
            return {segment};
        }
    }
    for (const core::NamedFile& named : partition.files) {
        if (named.entry.name == file && named.name.holdsBatches()) {
            return {loneSegment(named)};
        }
    }
    return {};
}

const char* whyNoBatches(FileKind kind)
{
    if (core::isIndexKind(kind)) {
        return TR("%1 is not a .log or .checkpoint file. An index holds no records: seglens index lists "
                  "its entries, and the .log file of the same name has the records");
    }
    return kind == FileKind::Foreign ? TR("%1 is not a .log or .checkpoint file")
                                     : TR("%1 is not a .log or .checkpoint file. seglens fields shows what is in it");
}

/// What people call archives so. Only tells them why a file that is none is not opened.
bool isArchiveName(const std::string& path)
{
    constexpr std::string_view kEndings[] = {".tar", ".tgz", ".tzst", ".zip", ".7z", ".rar"};
    return core::withoutCodecEnding(path) != path ||
           std::ranges::any_of(kEndings, [&](std::string_view ending) { return path.ends_with(ending); });
}

core::Error noSegments(const OpenedPath& path, const core::PartitionDir& partition)
{
    for (const core::NamedFile& file : partition.files) {
        if (isArchiveName(file.entry.name) && file.entry.name.find(".log.") != std::string::npos) {
            return core::makeError(
                core::Errc::Io,
                TR("%1 contains no log segments, only compressed files such as %2: decompress them first"),
                {core::arg::name(path.shown), core::arg::path(file.entry.name)});
        }
    }
    return core::makeError(core::Errc::Io, TR("%1 contains no log segments"), {core::arg::name(path.shown)});
}

core::Result<Opened> openOnDisk(Session& session, const std::string& path, PathUse use)
{
    if (use == PathUse::Exact) {
        return core::openPath(path, session.context());
    }
    core::Result<Opened> input = core::openInput(path, session.context());
    if (!input || input.value().archive != nullptr || use == PathUse::Read) {
        return input;
    }
    const Opened& opened = input.value();
    if (opened.match == Opened::Match::Below) {
        if (use == PathUse::Describe) {
            return input;
        }
        return core::makeError(
            core::Errc::Refused,
            TR("%1 is not a log directory itself; pass the log directory that you want to change: %2"),
            {core::arg::path(path), core::arg::name(logDirPaths(opened))});
    }
    if (opened.match == Opened::Match::Nothing) {
        // A copy may replace an empty directory, but nothing else writes into a folder that is not Kafka's.
        if (use == PathUse::Write && session.arguments().command != "place") {
            return input;
        }
        session.note(opened.takenAs);
        return core::openPath(path, session.context());
    }

    core::Result<Opened> literal = core::openPath(path, session.context());
    const bool hasSavedFiles = opened.what != Opened::What::File && !opened.directory->diskPath();
    if (!literal || !hasSavedFiles) {
        return literal;
    }
    if (use == PathUse::Describe) {
        const bool isAsOnDisk =
            opened.match == Opened::Match::Exact && literal.value().what == Opened::What::PartitionDir;
        return isAsOnDisk ? literal : input;
    }
    const core::Result<core::LogDirListing> listing = core::listLogDir(*literal.value().directory);
    if (listing && listing.value().partitionDirs.empty()) {
        return core::makeError(core::Errc::Refused,
                               TR("%1 contains only saved files; pass the partition or log directory "
                                  "that you want to change"),
                               {core::arg::path(path)});
    }
    return literal;
}

/// `check` has it in its answer. The output of other commands is data, so there it goes to standard error.
void tellTakenAs(Session& session, const Opened& opened)
{
    const bool inAnswer = session.arguments().command == "check" && session.document().isText();
    if (!opened.takenAs.empty() && !inAnswer && opened.match != Opened::Match::Exact) {
        session.note(opened.takenAs);
    }
}

core::Result<Opened> openAny(Session& session, const std::string& path, PathUse use)
{
    if (path != "-") {
        return openOnDisk(session, path, use);
    }
    if (session.streams().inIsTerminal || session.streams().in < 0) {
        return core::makeError(
            core::Errc::Io, TR("- reads a tar stream from standard input, but standard input is not a pipe or file"));
    }
    return core::openStream(session.streams().in, "-", session.context());
}

/// What is to be said of an archive, once: notes, and why not all of it could be read, which is a failure.
void tell(Session& session, const core::OpenedArchive& archive)
{
    for (const core::Text& note : archive.notes) {
        session.note(note);
    }
    if (archive.damage) {
        session.fail(core::makeError(archive.damage->code, TR("%1; the output can be incomplete"),
                                     {core::arg::error(*archive.damage)}, archive.damage->filePos));
    }
}

/// What to run instead of a command that takes a file, but got a directory. Empty if that is not clear.
std::string commandForOneFile(const Arguments& arguments, const Opened& opened)
{
    const std::vector<std::string>& given = arguments.paths.empty() ? arguments.files : arguments.paths;
    if (given.size() != 1 || given.front() == "-") {
        return {};
    }
    if (arguments.command == "dump") {
        return arguments.printDataLog || arguments.deepIteration
                   ? "seglens records " + core::shellPath(given.front()) + " --payload decoded"
                   : "seglens batches " + core::shellPath(given.front());
    }
    if (opened.what != Opened::What::PartitionDir || opened.archive != nullptr) {
        return {};
    }

    const auto partition =
        core::glancePartition(opened.directory, opened.partitionDir, std::make_shared<const core::RootState>());
    if (!partition) {
        return {};
    }
    const char* const suffix = arguments.command == "index" ? ".index" : ".log";
    for (const core::NamedFile& file : partition.value().files) {
        if (file.entry.name.ends_with(suffix)) {
            return "seglens " + arguments.command + ' ' +
                   core::shellPath(core::joinPath(given.front(), file.entry.name));
        }
    }
    return {};
}

class TargetRun {
public:
    TargetRun(Session& session, bool batchesWanted, const std::function<bool(const Target&)>& action)
        : session_(session)
        , batchesWanted_(batchesWanted)
        , action_(action)
    {
    }

    void run()
    {
        for (const std::string& path : session_.arguments().paths) {
            if (session_.mustEnd() || ended_) {
                return;
            }
            if (const std::optional<OpenedPath> opened = openTarget(session_, path)) {
                runPath(*opened);
            }
        }
        // One of a broker's disks can still be empty.
        if (!empty_.empty() && empty_.size() == session_.arguments().paths.size()) {
            session_.fail(
                core::makeError(core::Errc::Io, TR("%1 holds no partition"), {core::arg::name(empty_.front())}));
        }
    }

private:
    void runPath(const OpenedPath& path)
    {
        const Opened& opened = path.opened;
        if (opened.logDirs != nullptr) {
            runMembers(path);
            return;
        }
        const core::Result<std::shared_ptr<const core::RootState>> root = core::readRoot(*opened.directory);
        if (!root) {
            session_.fail(root.error());
            return;
        }
        if (opened.what != Opened::What::LogDir) {
            runPartition(path, opened.partitionDir, root.value());
            return;
        }
        const core::Result<core::LogDirListing> listing = core::listLogDir(*opened.directory);
        if (!listing) {
            session_.fail(listing.error());
            return;
        }
        if (listing.value().partitionDirs.empty()) {
            empty_.push_back(path.shown);
        }
        for (const std::string& dir : listing.value().partitionDirs) {
            if (session_.mustEnd() || ended_) {
                return;
            }
            runPartition(path, dir, root.value());
        }
    }

    void runMembers(const OpenedPath& path)
    {
        for (const core::Error& error : path.opened.logDirs->unsearched()) {
            session_.fail(error);
        }
        for (const core::LogDirSet::Member& member : path.opened.logDirs->members()) {
            memberPath_ = member.path;
            if (!member.partitions.empty()) {
                runPath({path.shown, Opened{.directory = member.directory}});
            }
        }
        memberPath_.clear();
    }

    void runPartition(const OpenedPath& path, const std::string& dir,
                      const std::shared_ptr<const core::RootState>& root)
    {
        const Opened& opened = path.opened;
        core::Result<core::PartitionDir> partition = core::glancePartition(opened.directory, dir, root);
        if (!partition) {
            if (opened.what != Opened::What::LogDir || !core::isRemovedByBroker(*opened.directory, dir)) {
                session_.fail(partition.error());
            }
            return;
        }
        Target target;
        target.partition = std::move(partition).value();
        target.segments = target.partition.segments;
        for (const core::DirEntry& entry : target.partition.oddEntries) {
            if (opened.what != Opened::What::File && core::parseFileName(entry.name).holdsBatches()) {
                session_.note(TR("skipped %1: not a regular file"), {core::arg::path(core::joinPath(dir, entry.name))});
            }
        }
        if (session_.arguments().paths.size() > 1) {
            target.path = path.shown;
        }
        if (opened.what == Opened::What::LogDir) {
            target.dir = core::escapeName(core::joinPath(memberPath_, dir));
        }
        if (opened.what == Opened::What::File) {
            target.file = opened.file;
            target.segments = segmentsOfFile(target.partition, opened.file);
            if (!batchesWanted_ && core::parseFileName(opened.file).kind == FileKind::Foreign) {
                session_.fail(
                    core::makeError(core::Errc::Unsupported,
                                    TR("%1 is not one of the files that Kafka keeps in a partition or log directory"),
                                    {core::arg::name(path.shown)}));
                return;
            }
            if (batchesWanted_ && target.segments.empty()) {
                session_.fail(core::makeError(core::Errc::Unsupported,
                                              whyNoBatches(core::parseFileName(opened.file).kind),
                                              {core::arg::name(path.shown)}));
                return;
            }
        } else if (batchesWanted_ && opened.what == Opened::What::PartitionDir && target.segments.empty()) {
            session_.fail(noSegments(path, target.partition));
            return;
        }
        ended_ = !action_(target);
    }

    Session& session_;
    bool batchesWanted_;
    const std::function<bool(const Target&)>& action_;
    std::string memberPath_;
    std::vector<std::string> empty_; // paths of log dirs without a partition
    bool ended_ = false;
};

} // namespace

core::Result<Opened> openOnce(Session& session, const std::string& path, PathUse use)
{
    if (const auto known = session.openedPaths().find(path); known != session.openedPaths().end()) {
        return known->second;
    }
    core::Result<Opened> opened = openAny(session, path, use);
    if (!opened) {
        return opened;
    }
    if (opened.value().match == Opened::Match::Nothing) {
        if (opened.value().archive != nullptr) { // the data may be among what was skipped
            std::ranges::for_each(opened.value().archive->notes, [&](const core::Text& note) { session.note(note); });
        }
        return opened;
    }
    if (opened.value().archive != nullptr) {
        session.progress().clear();
        if (opened.value().archive->damage && session.arguments().command == "compare") {
            return *opened.value().archive->damage; // it would look like a replica that has diverged
        }
        tell(session, *opened.value().archive);
    } else if (opened.value().what == Opened::What::File && isArchiveName(opened.value().file)) {
        const core::Result<core::FileContent> content = core::openDiskFile(path);
        return !content
                   ? content.error()
                   : core::makeError(core::Errc::Unsupported,
                                     TR("%1 has an archive extension but is not an archive, or its header is corrupt"),
                                     {core::arg::path(path)});
    }
    tellTakenAs(session, opened.value());
    session.openedPaths().emplace(path, opened.value());
    return opened;
}

std::optional<OpenedPath> openTarget(Session& session, const std::string& path, PathUse use)
{
    core::Result<Opened> opened = openOnce(session, path, use);
    if (!opened || opened.value().match == Opened::Match::Nothing) {
        session.fail(opened ? core::makeError(core::Errc::Unsupported, "%1", {opened.value().takenAs})
                            : opened.error());
        return std::nullopt;
    }
    return OpenedPath{core::escapeName(path), std::move(opened).value()};
}

std::string partitionNameIn(std::string value)
{
    while (value.size() > 1 && value.ends_with('/')) {
        value.pop_back();
    }
    return core::lastName(value);
}

std::string logDirPaths(const core::Opened& opened)
{
    std::string paths;
    for (const core::LogDirSet::Member& member : core::logDirsIn(opened.directory)) {
        paths += (paths.empty() ? "" : ", ") + core::escapeName(member.directory->displayPath(""));
    }
    return paths;
}

bool refuseManyFiles(Session& session, const OpenedPath& path)
{
    if (path.opened.what == Opened::What::File) {
        return false;
    }
    session.fail(core::makeError(core::Errc::Io,
                                 path.opened.archive != nullptr
                                     ? TR("%1 contains more than one file; %2 expects a file")
                                     : TR("%1 is a directory; %2 expects a file"),
                                 {core::arg::name(path.shown), core::arg::name(session.arguments().command)}));
    if (const std::string command = commandForOneFile(session.arguments(), path.opened); !command.empty()) {
        session.note(session.say(TR("Try:")) + ' ' + command);
    }
    return true;
}

bool refuseArchive(Session& session, const OpenedPath& path)
{
    if (path.opened.archive == nullptr) {
        return false;
    }
    session.fail(core::makeError(core::Errc::Refused, TR("%1 is an archive and cannot be modified: extract it first"),
                                 {core::arg::name(path.shown)}));
    return true;
}

std::string filePathOf(const core::Opened& opened)
{
    return core::joinPath(opened.partitionDir, opened.file);
}

core::RowOrigin Target::origin(core::Offset segment) const
{
    return {path, dir, segment.value, partition.name ? core::escapeName(partition.dir) : ""};
}

void Target::writeOrigin(core::JsonWriter& json) const
{
    if (!path.empty()) {
        json.member("path", path);
    }
    if (!dir.empty()) {
        json.member("dir", dir);
    }
}

std::string Target::heading() const
{
    if (path.empty() || dir.empty()) {
        return path.empty() ? dir : path;
    }
    return path + "/" + dir;
}

std::string Target::topicOrDir() const
{
    const bool isLive = partition.name && partition.name->state == core::PartitionDirState::Live;
    return isLive ? partition.name->topic : partition.dir;
}

bool Target::isPartOfLog() const
{
    return file.empty() ||
           std::ranges::any_of(partition.segments, [this](const core::Segment& each) { return each.log.name == file; });
}

std::uint64_t Target::logBytes() const
{
    std::uint64_t bytes = 0;
    for (const core::Segment& segment : segments) {
        bytes += segment.log.size;
    }
    return bytes;
}

void forEachTarget(Session& session, bool batchesWanted, const std::function<bool(const Target&)>& action)
{
    TargetRun(session, batchesWanted, action).run();
}

} // namespace app
