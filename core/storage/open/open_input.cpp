// openPath() first takes the path literally, and its result is called `literal` here. findInput() goes on from there:
//   - An archive has been searched already.
//   - A file may be part of a partition, a saved or renamed segment file, or a paste (recogniseFile).
//   - A log dir or a partition is taken as it is, unless it only holds saved files (open_saved.h).
//   - Any other folder is searched for log dirs and archives (searchFolder).
// Last, the result is examined for damage that was done when it was copied (open_copy.h).

#include "core/storage/open/open_input.h"

#include <algorithm>
#include <filesystem>

#include "core/base/paragraph.h"
#include "core/format/file_name.h"
#include "core/io/path_status.h"
#include "core/storage/input/brokers.h"
#include "core/storage/input/foreign_layout.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/input/pasted_bytes.h"
#include "core/storage/input/saved_folder.h"
#include "core/storage/input/text_conversion.h"
#include "core/storage/input/web_page.h"
#include "core/storage/open/open_copy.h"
#include "core/storage/open/open_folder_archives.h"
#include "core/storage/open/open_saved.h"
#include "core/storage/segment/nested_data.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/unfinished_copy.h"

namespace core {

namespace {

Opened withoutData(const std::string& path, Text why)
{
    return {.directory = std::make_shared<LogDirSet>(diskDirectory(path, false), std::vector<LogDirSet::Member>()),
            .match = Opened::Match::Nothing,
            .takenAs = std::move(why)};
}

/// Whether the folder around a segment file is a partition, as opposed to a place where the file was saved.
bool isInPartition(const Opened& file)
{
    const auto entries = file.directory->list(file.partitionDir);
    const bool isNamed = parsePartitionDirName(file.partitionDir).has_value();
    return !entries || file.directory->hasRootFiles() ||
           kindOfFolder(entries.value(), isNamed) == FolderKind::Partition;
}

/// Why a file with a name that is not Kafka's cannot be read, if its content tells.
std::optional<Error> whyUnusable(const Directory& folder, const std::string& name, const std::string& path)
{
    const Result<FileContent> content = folder.open(name);
    if (content && content.value().size() == 0) {
        return makeError(Errc::Unsupported,
                         TR("%1 is empty. If it is supposed to be a server log, ask for it again. It "
                            "may have been rotated, or the broker may log to standard output"),
                         {arg::path(path)});
    }
    const bool isMeantAsPage = name.ends_with(".html") || name.ends_with(".xml") || name.ends_with(".svg") ||
                               name.ends_with(".json") || name.ends_with(".txt");
    if (content && !isMeantAsPage && isWebPage(content.value().bytes())) {
        return failedDownloadError(path);
    }
    if (content && hasPastedBytes(textOf(content.value().bytes()))) {
        return makeError(Errc::Unsupported,
                         TR("%1 contains bytes as text, but does not begin with a batch. Remove what "
                            "comes before the batch, or ask for the file itself"),
                         {arg::path(path)});
    }
    const bool suspect = content && mayBeConverted(content.value().bytes(0, kConversionHeadBytes));
    const auto conversion = suspect ? conversionOfLog(content.value().bytes()) : std::nullopt;
    return conversion ? std::optional(conversionError(*conversion, path)) : std::nullopt;
}

/// Decides how to read a single file that the user gave.
Result<Opened> recogniseFile(const Opened& literal, const std::string& path)
{
    const auto folder = diskDirectory(literal.directory->displayPath(literal.partitionDir), false);
    const FileName name = parseFileName(literal.file);
    const bool isForeign = name.kind == FileKind::Foreign;
    const bool isNamedLikeSegmentFile = name.base && !name.epoch && name.state == FileState::Live;
    if (!isForeign && (!isNamedLikeSegmentFile || isInPartition(literal))) {
        return literal;
    }

    if (std::optional<Result<Opened>> saved = openSavedFile(folder, literal.file)) {
        return std::move(*saved);
    }

    // From TieredStorage on, ForeignLayout has the segments that are not a broker's: remote objects and Redpanda's.
    if (const ForeignLayout layout = foreignLayoutOf(literal.file); layout >= ForeignLayout::TieredStorage) {
        return withoutData(path, describeForeignLayout(layout, path, {}));
    }
    const std::optional<Error> why = whyUnusable(*folder, literal.file, path);
    return why ? Result<Opened>(*why) : literal;
}

/// Opens the saved files at and below the folder `literal`, if it has no other data.
std::optional<Result<Opened>> openSavedOnDisk(const Opened& literal, const FoundData& found,
                                              const std::vector<LogDirSet::Member>& packed, const RunContext& context)
{
    const auto folderAt = [top = literal.directory->displayPath(literal.partitionDir)](const std::string& dir) {
        return diskDirectory(dir.empty() ? top : joinPath(top, dir), false);
    };
    return literal.directory->hasRootFiles() ? std::nullopt : openSavedFiles(folderAt, found, packed, context);
}

bool hasPartitionData(const Directory& directory, const std::string& dir)
{
    return isPartitionEvidence(evidenceOf(namesOrNone(directory, dir)));
}

/// Whether the path is a partition, or a log dir with partitions. These are the common cases, and need no search.
bool isDataItself(const Opened& literal)
{
    const Directory& directory = *literal.directory;
    if (literal.what == Opened::What::PartitionDir) {
        return directory.hasRootFiles() || hasPartitionData(directory, literal.partitionDir);
    }
    const auto entries = directory.names("");
    return directory.hasRootFiles() && entries && std::ranges::any_of(entries.value(), [&](const DirEntry& entry) {
               return entry.kind == EntryKind::Directory && hasPartitionData(directory, entry.name);
           });
}

/// The log dirs of the archives that have some, named by the archive's path.
std::vector<LogDirSet::Member> membersOf(const FolderArchives& archives)
{
    std::vector<LogDirSet::Member> members;
    for (const auto& [path, opened] : archives.opened) {
        if (opened.match == Opened::Match::Nothing) {
            continue;
        }
        for (LogDirSet::Member member : logDirsIn(opened.directory)) {
            member.path = member.path.empty() ? path : joinPath(path, member.path);
            members.push_back(std::move(member));
        }
    }
    return members;
}

std::vector<Error> unreadOf(const FolderArchives& archives)
{
    std::vector<Error> unread = archives.unread;
    for (const auto& [path, opened] : archives.opened) {
        if (opened.archive->damage) {
            unread.push_back(*opened.archive->damage);
        }
        if (opened.logDirs != nullptr) {
            std::ranges::copy(opened.logDirs->unsearched(), std::back_inserter(unread));
        }
    }
    return unread;
}

/// Opens the log dirs that a search has found on disk, together with `members`, which are those in archives.
Opened openFound(const Opened& literal, const FoundData& found, std::vector<LogDirSet::Member> members)
{
    const std::string top = literal.directory->displayPath(literal.partitionDir);
    const bool packed = !members.empty();
    for (const auto& [dir, rootFiles] : found.logDirs) {
        members.push_back({dir, diskDirectory(joinPath(top, dir), rootFiles)});
    }

    Opened opened;
    // A single log dir on disk is opened directly. Only a LogDirSet can also carry what was not searched.
    if (members.size() > 1 || packed || !found.unsearched.empty()) {
        opened = openLogDirs(diskDirectory(top, false), members, found.unsearched);
    } else {
        opened.directory = members.front().directory;
    }

    opened.match = Opened::Match::Below;
    if (members.size() == 1) {
        opened.takenAs = sentence(TR("Reading the log directory \"%1\"."), {arg::path(members.front().path)});
    }
    return opened;
}

/// Turns the result of a search into the folder itself, the log dirs below it, or a statement that it has no data.
/// `packed` are the log dirs in its archives.
Opened chooseInFolder(const Opened& literal, const std::string& path, const FoundData& found,
                      std::vector<LogDirSet::Member> packed)
{
    // The key "" is the folder itself. If that is the log dir, the literal reading was right after all.
    const bool onlyTop = found.logDirs.size() == 1 && found.logDirs.contains("");
    const bool hasOwnRootFiles =
        literal.directory->hasRootFiles() && !isEmptyFolder(*literal.directory, literal.partitionDir);
    const bool topIsLogDir = hasOwnRootFiles && (found.logDirs.empty() || found.logDirs.contains(""));
    if (packed.empty() && ((onlyTop && found.unsearched.empty()) || topIsLogDir)) {
        return literal;
    }
    if (!found.logDirs.empty() || !packed.empty()) {
        return openFound(literal, found, std::move(packed));
    }

    // Remote objects or Redpanda's files say what the folder is, even if a part of it could not be searched.
    if (!found.unsearched.empty() && found.layout < ForeignLayout::TieredStorage) {
        return withoutData(path, sentence(TR("No Kafka data found in %1, but the search is incomplete: %2."),
                                          {arg::path(path), arg::error(found.unsearched.front())}));
    }
    Opened nothing = withoutData(path, describeForeignLayout(found.layout, path, found.layoutExample));
    nothing.layout = found.layout;
    return nothing;
}

/// The directories that a search has entered, by where their links lead.
class RealDirs {
public:
    explicit RealDirs(const Directory& top)
        : top_(top)
    {
    }

    /// Returns false if the directory was entered before, by any path.
    bool insert(const std::string& dir)
    {
        const std::string path = top_.displayPath(dir);
        const std::size_t name = dir.rfind('/') + 1;

        // Resolving a path takes a system call for each of its parts, so siblings share that of their parent.
        const std::string parent = dir.substr(0, name);
        if (parent != parent_ || !realParent_) {
            parent_ = parent;
            realParent_ = realPath(top_.displayPath(parent_));
        }

        const std::optional<PathStatus> own = linkStatusOf(path);
        const bool isNoLink = !dir.empty() && realParent_ && own && own->kind == PathKind::Directory;
        return known_.insert(isNoLink ? joinPath(*realParent_, dir.substr(name)) : realPath(path).value_or(dir)).second;
    }

private:
    const Directory& top_;
    std::string parent_;
    std::optional<std::string> realParent_;
    std::set<std::string> known_;
};

/// Searches the directories below `top`, and collects the paths of the archives that it passes.
FoundData findDataAndArchives(const Directory& top, std::vector<std::string>& archivePaths, const RunContext& context)
{
    RealDirs visited(top);
    const auto listOnce = [&](const std::string& dir) {
        const bool isNew = visited.insert(dir);
        Result<std::vector<DirEntry>> entries = isNew ? top.names(dir) : std::vector<DirEntry>();
        if (entries) {
            for (const DirEntry& entry : entries.value()) {
                // A download that broke off is opened too, so that its broker is not left out in silence.
                const std::string finished = withoutTransferEnding(entry.name);
                const bool isDownload =
                    isNamedLikeArchive(finished) && entryNamed(entries.value(), finished) == nullptr;
                if (entry.kind == EntryKind::File && (isNamedLikeArchiveOrPart(entry.name) || isDownload)) {
                    archivePaths.push_back(joinPath(dir, entry.name));
                }
            }
        }
        return entries;
    };
    return findKafkaData(listOnce, context);
}

Result<Opened> searchFolder(const Opened& literal, const std::string& path, const RunContext& context)
{
    const auto top = diskDirectory(literal.directory->displayPath(literal.partitionDir), false);
    std::vector<std::string> archivePaths;
    FoundData found = findDataAndArchives(*top, archivePaths, context);
    const FolderArchives archives = openFolderArchives(*top, archivePaths, found, context);
    if (context.stopRequested()) {
        return makeError(Errc::Cancelled, TR("cancelled while opening"));
    }

    const std::vector<Error> unread = unreadOf(archives);
    if (found.logDirs.size() == 1 && found.logDirs.contains("")) {
        found.unsearched.clear(); // the check of a log dir tells what it cannot read there
    }
    found.unsearched.insert(found.unsearched.end(), unread.begin(), unread.end());

    std::vector<LogDirSet::Member> packed = membersOf(archives);
    const std::optional<Result<Opened>> saved = openSavedOnDisk(literal, found, packed, context);
    if (saved && !*saved) {
        return saved->error();
    }
    if (!saved && packed.empty() && found.logDirs.empty() && !unread.empty()) {
        return unread.front(); // or else the logs beside it would be checked as if nothing else had been sent
    }
    Opened opened = saved ? saved->value() : chooseInFolder(literal, path, found, std::move(packed));
    opened.surroundings = withArchivesOpened(top, archives);

    if (!archives.extracted.empty()) {
        const Text note = sentence(TR("Skipped %1, because its extracted files are next to it."),
                                   {arg::path(archives.extracted.front())});
        opened.takenAs = followedBy(opened.takenAs, note);
    }
    for (const auto& [archivePath, inner] : archives.opened) {
        for (const Text& note : inner.archive->notes) {
            opened.takenAs = followedBy(opened.takenAs, note);
        }
    }
    return opened;
}

/// Adds the log dirs of one input under their absolute paths. Inputs in the same log dir share a member.
void addInputMembers(std::vector<LogDirSet::Member>& members, const Opened& input, const std::string& path)
{
    for (LogDirSet::Member next : logDirsIn(input.directory)) {
        const auto* const lone = dynamic_cast<const LoneFile*>(next.directory.get());
        const std::string root =
            lone != nullptr ? lone->identity() : next.directory->diskPath().value_or(joinPath(path, next.path));
        next.path = realPath(root).value_or(root);
        // A partial member shows only the partitions that the user named, and not all of its log dir.
        next.partial = input.what != Opened::What::LogDir;
        if (!input.partitionDir.empty()) {
            next.partitions = {input.partitionDir};
        }

        const auto known = std::ranges::find_if(members, [&](const LogDirSet::Member& member) {
            return member.path == next.path && (next.directory->hasRootFiles() || member.partitions == next.partitions);
        });
        if (known == members.end()) {
            members.push_back(std::move(next));
            continue;
        }
        known->partial = known->partial && next.partial;
        if (!input.partitionDir.empty() && std::ranges::count(known->partitions, input.partitionDir) == 0) {
            known->partitions.push_back(input.partitionDir);
        }
    }
}

/// Makes the paths relative to their common ancestor, and returns it.
std::string stripCommonAncestor(std::vector<LogDirSet::Member>& members)
{
    std::filesystem::path top = members.front().path;
    for (const LogDirSet::Member& member : members) {
        while (top.has_relative_path() && !(member.path + '/').starts_with(top.string() + '/')) {
            top = top.parent_path();
        }
    }
    for (LogDirSet::Member& member : members) {
        member.path =
            member.path == top.string() ? "" : std::filesystem::path(member.path).lexically_relative(top).string();
    }
    return top.string();
}

Result<Opened> findInput(const std::string& path, const RunContext& context)
{
    Result<Opened> opened = openPath(path, context);
    if (!opened || opened.value().archive != nullptr) {
        return opened;
    }
    Opened literal = std::move(opened).value();
    if (literal.what == Opened::What::File) {
        return recogniseFile(literal, path);
    }
    if (!isDataItself(literal)) {
        return searchFolder(literal, path, context);
    }

    // Some installations write server.log into the log dir.
    const bool inLogDir = literal.directory->hasRootFiles();
    literal.surroundings = diskDirectory(literal.directory->displayPath(inLogDir ? "" : literal.partitionDir), false);
    FoundData itself;
    itself.partitions.insert("");
    if (std::optional<Result<Opened>> saved = openSavedOnDisk(literal, itself, {}, context)) {
        if (*saved) {
            saved->value().surroundings = literal.surroundings;
        }
        return std::move(*saved);
    }
    if (!inLogDir && !parsePartitionDirName(literal.partitionDir)) {
        literal.takenAs = sentence(TR("Reading %1 as a copy of a partition."), {arg::path(path)});
    }
    return literal;
}

} // namespace

Result<Opened> openInput(const std::string& path, const RunContext& context)
{
    Result<Opened> opened = findInput(path, context);
    return opened ? withTransitDamage(std::move(opened).value()) : opened;
}

Opened joinInputs(const std::vector<std::pair<std::string, Opened>>& inputs)
{
    std::vector<LogDirSet::Member> members;
    std::vector<Error> unread;
    // Log dirs that the user listed one by one are more readily taken for the disks of one broker (brokers.h). That no
    // longer holds if a search of one input has found several.
    LogDirOrigin origin = LogDirOrigin::Listed;
    for (const auto& [path, opened] : inputs) {
        addInputMembers(members, opened, path.starts_with('/') ? path : joinPath(workingDir().value_or("."), path));
        if (opened.logDirs != nullptr) {
            origin = LogDirOrigin::Found;
            std::ranges::copy(opened.logDirs->unsearched(), std::back_inserter(unread));
        }
        if (opened.archive != nullptr && opened.archive->damage) {
            unread.push_back(*opened.archive->damage);
        }
    }

    const auto top = diskDirectory(stripCommonAncestor(members), false);
    Opened all = openLogDirs(top, members, unread, origin);
    if (members.size() == 1) {
        all.takenAs = {};
    }
    return all;
}

Opened openLogDirs(std::shared_ptr<const Directory> top, std::vector<LogDirSet::Member> members,
                   std::vector<Error> unsearched, LogDirOrigin origin)
{
    for (LogDirSet::Member& member : members) {
        if (const Result<LogDirListing> listing = listLogDir(*member.directory); listing && !member.partial) {
            member.partitions = listing.value().partitionDirs;
        }
    }
    const auto set =
        std::make_shared<const LogDirSet>(std::move(top), std::move(members), std::move(unsearched), origin);
    return {
        .directory = set, .match = Opened::Match::Below, .takenAs = describeBrokers(set->brokers()), .logDirs = set};
}

std::string selectedPartition(const Opened& opened)
{
    for (const LogDirSet::Member& member : logDirsIn(opened.logDirs)) {
        if (member.directory == opened.directory) {
            return joinPath(member.path, opened.partitionDir);
        }
    }
    return opened.partitionDir;
}

Opened selectPartition(Opened opened, const std::string& dir)
{
    opened.what = dir.empty() ? Opened::What::LogDir : Opened::What::PartitionDir;
    opened.partitionDir = dir;
    opened.file.clear();
    if (opened.logDirs != nullptr && dir.empty()) {
        opened.directory = opened.logDirs;
    } else if (opened.logDirs != nullptr) {
        const LogDirSet::Location location = opened.logDirs->locate(dir);
        opened.directory = location.directory;
        opened.partitionDir = location.path;
    }
    return opened;
}

} // namespace core
