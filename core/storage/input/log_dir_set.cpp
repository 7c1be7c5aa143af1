// Lets code that reads one Directory work on a folder with several brokers or disks. Each member is one log dir, and
// `top` is the folder around them. The root of the set lists only the members' partitions. Every other access goes
// through locate(), which maps the path to the member that has it.
//
// Root files are those directly in a log dir, such as meta.properties. The origin says how the log dirs came to be
// together, which groupByBroker() takes into account.

#include "core/storage/input/log_dir_set.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/storage/input/empty_disk.h"

namespace core {

LogDirSet::LogDirSet(std::shared_ptr<const Directory> top, std::vector<Member> members, std::vector<Error> unsearched,
                     LogDirOrigin origin)
    : top_(std::move(top))
    , members_(std::move(members))
    , unsearched_(std::move(unsearched))
    , origin_(origin)
{
    for (const Member& member : members_) {
        for (const std::string& dir : member.partitions) {
            partitions_[joinPath(member.path, dir)] = {member.directory, dir};
        }
    }
}

LogDirSet::Location LogDirSet::locate(const std::string& path) const
{
    // A partition directory, or a file in one.
    for (const std::string& dir : {path, parentPath(path)}) {
        if (const auto found = partitions_.find(dir); found != partitions_.end()) {
            return {found->second.directory, found->second.path + path.substr(dir.size())};
        }
    }

    // A root file of a member.
    for (const Member& member : members_) {
        if (!member.path.empty() && member.path == parentPath(path)) {
            return {member.directory, path.substr(member.path.size() + 1)};
        }
    }
    return {top_, path};
}

bool isEmptyFolder(const Directory& directory, const std::string& path)
{
    const Result<std::vector<DirEntry>> entries = directory.names(path);
    return entries && looksLikeEmptiedDisk(entries.value());
}

std::vector<std::string> LogDirSet::emptyDirs() const
{
    if (top_ == nullptr) {
        return {};
    }

    std::set<std::string> parents; // the folders that hold whole log dirs
    for (const Member& member : members_) {
        if (!member.path.empty() && member.directory->hasRootFiles()) {
            parents.insert(member.path.find('/') == std::string::npos ? "" : parentPath(member.path));
        }
    }

    std::vector<std::string> empty;
    for (const std::string& parent : parents) {
        for (const DirEntry& entry : namesOrNone(*top_, parent)) {
            const std::string path = joinPath(parent, entry.name);
            if (entry.kind == EntryKind::Directory && entry.name != kLostAndFoundDir &&
                std::ranges::count(members_, path, &Member::path) == 0 && isEmptyFolder(*top_, path)) {
                empty.push_back(path);
            }
        }
    }
    return empty;
}

std::vector<BrokerDirs> LogDirSet::brokers() const
{
    std::vector<std::shared_ptr<const Directory>> directories;
    directories.reserve(members_.size());
    for (const Member& member : members_) {
        directories.push_back(member.directory);
    }
    return groupByBroker(directories, origin_);
}

Result<std::vector<DirEntry>> LogDirSet::list(const std::string& dir) const
{
    if (!dir.empty()) {
        const Location location = locate(dir);
        return location.directory->list(location.path);
    }
    std::vector<DirEntry> entries;
    entries.reserve(partitions_.size());
    for (const auto& [path, location] : partitions_) {
        entries.push_back({.name = path, .kind = EntryKind::Directory, .mode = 0755});
    }
    return entries;
}

Result<std::vector<DirEntry>> LogDirSet::names(const std::string& dir) const
{
    if (dir.empty()) {
        return list(dir);
    }
    const Location location = locate(dir);
    return location.directory->names(location.path);
}

Result<FileContent> LogDirSet::readPart(const std::string& path, std::uint64_t pos, std::size_t length) const
{
    const Location location = locate(path);
    return location.directory->readPart(location.path, pos, length);
}

Result<FileContent> LogDirSet::open(const std::string& path) const
{
    const Location location = locate(path);
    return location.directory->open(location.path);
}

std::string LogDirSet::displayPath(const std::string& path) const
{
    const Location location = locate(path);
    return location.directory->displayPath(location.path);
}

std::vector<LogDirSet::Member> logDirsIn(const std::shared_ptr<const Directory>& directory)
{
    if (const auto* const set = dynamic_cast<const LogDirSet*>(directory.get())) {
        return set->members();
    }
    return {LogDirSet::Member{"", directory}};
}

} // namespace core
