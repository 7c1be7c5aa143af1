#include "core/io/archive_tree.h"

#include <algorithm>
#include <cerrno>
#include <fmt/format.h>
#include <string_view>
#include <utility>

#include "core/base/escape.h"
#include "core/io/overlay.h"
#include "core/io/path.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

constexpr std::size_t kLongestPath = 4096;
constexpr std::size_t kLongestName = 255;
constexpr std::size_t kMostParts = 64;
constexpr int kMostLinks = 40; // as the kernel

/// The parts of a path without "." and empty ones; nothing when it leads out of the archive or is no sane path.
std::optional<std::vector<std::string>> partsOf(std::string_view path)
{
    std::vector<std::string> parts;
    if (path.size() > kLongestPath) {
        return std::nullopt;
    }
    for (std::size_t at = 0; at < path.size();) {
        const std::size_t end = std::min(path.find('/', at), path.size());
        const std::string_view part = path.substr(at, end - at);
        at = end + 1;
        if (part.empty() || part == ".") {
            continue;
        }
        if (part == ".." || part.size() > kLongestName || part.find('\0') != std::string_view::npos ||
            parts.size() == kMostParts) {
            return std::nullopt;
        }
        parts.emplace_back(part);
    }
    return parts;
}

std::string joined(const std::vector<std::string>& parts)
{
    std::string path;
    for (const std::string& part : parts) {
        path = joinPath(path, part);
    }
    return path;
}

/// The first path behind everything under `path`: '0' follows '/'.
std::string behind(const std::string& path)
{
    return path + '0';
}

Error limitError(const std::string& name, const char* pattern, std::uint64_t limit)
{
    return makeError(Errc::Unsupported, pattern, {arg::path(name), arg::count(static_cast<std::int64_t>(limit))});
}

/// The 20 digits that the name of a segment's .log file begins with, also with a further suffix. Empty for other files.
std::string baseOffsetInLogName(const std::string& path)
{
    constexpr std::size_t kDigits = 20;
    const std::string name = lastName(path);
    const bool isLog = name.find_first_not_of("0123456789") == kDigits && name.compare(kDigits, 4, ".log") == 0;
    return isLog ? name.substr(0, kDigits) : std::string();
}

/// GNU tar takes two files with one inode number for hard links, even if the first was deleted before the second was
/// created, as happens all the time under a running broker. The header of the link still has the second file's own
/// time. Within one second, only the names can tell: the same batches cannot be two different segments.
bool isLinkToOtherFile(const std::string& path, const DirEntry& link, const std::string& target, const DirEntry& stored)
{
    const std::string base = baseOffsetInLogName(path);
    const std::string storedBase = baseOffsetInLogName(target);
    const bool areOtherSegments = !base.empty() && !storedBase.empty() && base != storedBase && stored.size > 0;
    return link.mtimeMs != stored.mtimeMs || areOtherSegments;
}

} // namespace

ArchiveTree::ArchiveTree(std::string name, const ArchiveLimits& limits)
    : name_(std::move(name))
    , limits_(limits)
{
}

const ArchiveTree::Member* ArchiveTree::find(const std::string& path) const
{
    const auto at = members_.find(path);
    return at == members_.end() ? nullptr : &at->second;
}

ArchiveTree::Member* ArchiveTree::member(const std::string& path)
{
    const auto at = members_.find(path);
    return at == members_.end() ? nullptr : &at->second;
}

std::size_t ArchiveTree::addSource(FileContent content)
{
    sources_.push_back(std::move(content));
    return sources_.size() - 1;
}

void ArchiveTree::setDamage(const Error& damage, std::optional<std::string> brokenMember, bool othersPresent)
{
    constexpr std::size_t kMostBrokenMembers = 100;
    damage_ = damage_.value_or(damage);
    if (failures_.size() < kMostBrokenMembers) {
        const bool isSeparate = brokenMember && !brokenMember->empty(); // other errors mostly follow from the first
        failures_.push_back({name_, isSeparate ? damage : *damage_, std::move(brokenMember), othersPresent});
    } else {
        failures_.back() = {name_, *damage_};
    }
}

void ArchiveTree::recordDamage()
{
    recorded_ = std::make_shared<const std::vector<ReadFailure>>(failures_);
    ReadFailures::recordArchive(name_, recorded_);
}

ArchiveLimits ArchiveTree::limitsLeft() const
{
    ArchiveLimits left = limits_;
    left.members -= std::min<std::uint64_t>(left.members, members_.size());
    left.nameBytes -= std::min(left.nameBytes, nameBytes_);
    left.unpackedBytes -= unpackedBytes_;
    return left;
}

Status ArchiveTree::mayUnpack(std::uint64_t bytes) const
{
    return bytes > limits_.unpackedBytes - unpackedBytes_
               ? Status(limitError(name_, TR("cannot open %1: it expands to too many bytes (the limit is %2)"),
                                   limits_.unpackedBytes))
               : Status(Done{});
}

Status ArchiveTree::countUnpacked(std::uint64_t bytes)
{
    Status may = mayUnpack(bytes);
    unpackedBytes_ += may ? bytes : 0;
    return may;
}

Status ArchiveTree::insert(const std::string& path, Member member)
{
    nameBytes_ += path.size() + member.target.size();
    if (nameBytes_ > limits_.nameBytes) {
        return limitError(name_, TR("cannot open %1: it contains names that are too long (the limit is %2)"),
                          limits_.nameBytes);
    }
    const auto at = members_.find(path);
    if (at != members_.end()) {
        const bool staysDirectory =
            at->second.entry.kind == EntryKind::Directory && member.entry.kind == EntryKind::Directory;
        if (at->second.entry.kind == EntryKind::Directory && !staysDirectory) {
            members_.erase(members_.lower_bound(path + '/'), members_.lower_bound(behind(path)));
        }
        at->second = std::move(member);
        return Done{};
    }
    if (members_.size() + falseLinks_.size() >= limits_.members) {
        return limitError(name_, TR("cannot open %1: it contains too many files and directories (the limit is %2)"),
                          limits_.members);
    }
    members_.emplace(path, std::move(member));
    return Done{};
}

Result<std::string> ArchiveTree::add(const std::string& path, Member member)
{
    const std::optional<std::vector<std::string>> parts = partsOf(path);
    if (!parts) {
        if (leftOut_++ == 0) {
            firstLeftOut_ = path.substr(0, kLongestName);
        }
        return std::string();
    }
    if (parts->empty()) {
        return std::string(); // the top's own entry
    }
    std::string parent;
    for (std::size_t i = 0; i + 1 < parts->size(); ++i) {
        parent = joinPath(parent, (*parts)[i]);
        const Member* const known = find(parent);
        if (known == nullptr || known->entry.kind != EntryKind::Directory) {
            Member implied;
            implied.entry.kind = EntryKind::Directory;
            implied.entry.mtimeMs = member.entry.mtimeMs;
            implied.entry.mode = 0755;
            RETURN_IF_ERROR(insert(parent, std::move(implied)));
        }
    }
    const std::string whole = joinPath(parent, parts->back());
    RETURN_IF_ERROR(insert(whole, std::move(member)));
    return whole;
}

Status ArchiveTree::addHardLink(const std::string& path, const std::string& target, Member member)
{
    const std::optional<std::vector<std::string>> parts = partsOf(target);
    const Member* const known = parts ? find(joined(*parts)) : nullptr;
    const std::optional<std::vector<std::string>> ownParts = partsOf(path);
    const bool isLinkToFile = known != nullptr && known->entry.kind == EntryKind::File;
    const bool linksToFalseLink = parts && known == nullptr && falseLinks_.contains(joined(*parts));
    if (ownParts && (linksToFalseLink || (isLinkToFile && isLinkToOtherFile(path, member.entry, target, known->entry)))) {
        return addFalseLink(joined(*ownParts));
    }

    if (known != nullptr && known->entry.kind != EntryKind::Directory) {
        member = *known;
    } else {
        member.entry.kind = EntryKind::DanglingLink;
        member.entry.readable = false;
    }
    const Result<std::string> added = add(path, std::move(member));
    return added ? Status(Done{}) : Status(added.error());
}

Status ArchiveTree::addFalseLink(const std::string& path)
{
    // A file that was packed twice is there already.
    if (find(path) != nullptr) {
        return Done{};
    }

    // Adding the member first makes its directories, and applies the limits.
    const Result<std::string> added = add(path, {});
    RETURN_IF_ERROR(added);
    members_.erase(path);
    falseLinks_.insert(path);
    return Done{};
}

std::vector<std::string> ArchiveTree::directories() const
{
    std::vector<std::string> paths = {""};
    for (const auto& [path, member] : members_) {
        if (member.entry.kind == EntryKind::Directory) {
            paths.push_back(path);
        }
    }
    return paths;
}

std::vector<std::string> ArchiveTree::files() const
{
    std::vector<std::string> paths;
    for (const auto& [path, member] : members_) {
        if (member.entry.kind == EntryKind::File && !member.isLink) {
            paths.push_back(path);
        }
    }
    return paths;
}

/// Where a path leads when links are followed; nothing when that is nowhere in the archive.
std::optional<std::string> ArchiveTree::followed(const std::string& path) const
{
    std::vector<std::string> waiting; // the next part last
    const auto push = [&waiting](std::string_view text) {
        std::vector<std::string> parts;
        for (std::size_t at = 0; at < text.size();) {
            const std::size_t end = std::min(text.find('/', at), text.size());
            if (end > at) {
                parts.emplace_back(text.substr(at, end - at));
            }
            at = end + 1;
        }
        waiting.insert(waiting.end(), parts.rbegin(), parts.rend());
    };
    push(path);
    std::string at;
    int links = 0;
    while (!waiting.empty()) {
        const std::string part = std::move(waiting.back());
        waiting.pop_back();
        if (part == ".") {
            continue;
        }
        if (part == "..") {
            if (at.empty()) {
                return std::nullopt; // out of the archive
            }
            at = folderAbove(at);
            continue;
        }
        const std::string next = joinPath(at, part);
        const Member* const known = find(next);
        if (known == nullptr) {
            return std::nullopt;
        }
        if (!known->isLink) {
            at = next;
            continue;
        }
        if (++links > kMostLinks || known->target.size() > kLongestPath) {
            return std::nullopt;
        }
        // An absolute target is where the archive was made; archives drop the slash of such paths.
        if (known->target.starts_with('/')) {
            at.clear();
        }
        push(known->target);
    }
    return at;
}

DirEntry ArchiveTree::entryOf(const std::string& path, const std::string& name, const Member& member) const
{
    DirEntry entry = member.entry;
    if (member.isLink) {
        const std::optional<std::string> target = followed(path);
        const Member* const known = target ? find(*target) : nullptr;
        if (known != nullptr) {
            entry = known->entry;
        } else if (target) { // the top
            entry.kind = EntryKind::Directory;
        } else {
            entry.kind = EntryKind::DanglingLink;
            entry.readable = false;
        }
    }
    entry.name = name;
    return entry;
}

Result<std::vector<DirEntry>> ArchiveTree::list(const std::string& path) const
{
    const std::optional<std::string> dir = followed(path);
    const Member* const known = dir ? find(*dir) : nullptr;
    if (!dir || (!dir->empty() && known->entry.kind != EntryKind::Directory)) {
        return ioError("list", joinPath(name_, path), dir ? ENOTDIR : ENOENT);
    }
    std::vector<DirEntry> entries;
    const std::string prefix = dir->empty() ? "" : *dir + '/';
    for (auto at = members_.lower_bound(prefix); at != members_.end() && at->first.starts_with(prefix);) {
        const std::size_t slash = at->first.find('/', prefix.size());
        if (slash != std::string::npos) {
            at = members_.lower_bound(behind(at->first.substr(0, slash))); // past what lies deeper
            continue;
        }
        entries.push_back(entryOf(at->first, at->first.substr(prefix.size()), at->second));
        ++at;
    }
    return entries;
}

std::optional<DirEntry> ArchiveTree::entryAt(const std::string& path) const
{
    const Member* const known = find(path);
    return known == nullptr ? std::nullopt : std::optional(entryOf(path, path.substr(path.rfind('/') + 1), *known));
}

Result<FileContent> ArchiveTree::open(const std::string& path) const
{
    const std::optional<std::string> target = followed(path);
    const Member* const known = target ? find(*target) : nullptr;
    const std::string shown = joinPath(name_, path);
    if (known == nullptr && !(target && target->empty())) {
        return ioError("open", shown, ENOENT);
    }
    if (known == nullptr || known->entry.kind != EntryKind::File) {
        return notRegularFile("open", shown);
    }
    for (const ReadFailure& failure : failures_) {
        if (failure.member && isAtOrBelow(joinPath(name_, *target), *failure.member) &&
            (*target != path || !known->entry.readable)) { // the failure does not know the paths of links
            return ReadFailures::record(shown, failure.error);
        }
    }
    if (!known->entry.readable) {
        return makeError(Errc::Io, TR("cannot open %1: it is encrypted or uses an unsupported compression method"),
                         {arg::path(shown)});
    }
    if (known->entry.size == 0) {
        return FileContent();
    }
    return unlessOversizedText(partOf(sources_[known->source], known->pos, known->entry.size), path, shown);
}

Status ArchiveTree::graft(const std::string& path, ArchiveTree&& inner)
{
    const Member* const file = find(path);
    if (file == nullptr) {
        return Done{};
    }
    Member dir;
    dir.entry.kind = EntryKind::Directory;
    dir.entry.mtimeMs = file->entry.mtimeMs;
    dir.entry.mode = 0755;
    RETURN_IF_ERROR(insert(path, std::move(dir)));
    const std::size_t firstSource = sources_.size();
    sources_.insert(sources_.end(), inner.sources_.begin(), inner.sources_.end());
    for (auto& [name, member] : inner.members_) {
        member.source += firstSource;
        if (member.isLink && member.target.starts_with('/')) {
            member.target.insert(0, '/' + path);
        }
        RETURN_IF_ERROR(insert(joinPath(path, name), std::move(member)));
    }
    if (inner.leftOut_ > 0 && leftOut_ == 0) {
        firstLeftOut_ = inner.firstLeftOut_;
    }
    for (const std::string& link : inner.falseLinks_) {
        falseLinks_.insert(joinPath(path, link));
    }
    leftOut_ += inner.leftOut_;
    appleDoubles_ += inner.appleDoubles_;
    for (const ReadFailure& failure : inner.failures_) {
        setDamage(failure.error, failure.member.value_or(inner.name_), failure.othersPresent);
    }
    limits_.diskBytes = inner.limits_.diskBytes;
    return countUnpacked(inner.unpackedBytes_);
}

namespace {

class ArchiveDirectory : public Directory {
public:
    ArchiveDirectory(std::shared_ptr<const ArchiveTree> tree, std::string root, bool hasRootFiles,
                     std::optional<std::map<std::string, std::string>> dirs)
        : tree_(std::move(tree))
        , root_(std::move(root))
        , hasRootFiles_(hasRootFiles)
        , dirs_(std::move(dirs))
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        if (!dirs_ || !dir.empty()) {
            const std::optional<std::string> path = inTree(dir);
            return path ? tree_->list(*path) : ioError("list", displayPath(dir), ENOENT);
        }
        std::vector<DirEntry> entries;
        for (const auto& [name, path] : *dirs_) {
            entries.push_back({.name = name, .kind = EntryKind::Directory, .mode = 0755});
        }
        return entries;
    }

    Result<std::optional<DirEntry>> find(const std::string& path) const override
    {
        if (dirs_ && dirs_->contains(path)) {
            return std::optional(DirEntry{.name = path, .kind = EntryKind::Directory, .mode = 0755});
        }
        const std::optional<DirEntry> entry = dirs_ ? std::nullopt : tree_->entryAt(joinPath(root_, path));
        return entry ? entry : Directory::find(path);
    }

    Result<FileContent> open(const std::string& path) const override
    {
        const std::optional<std::string> inner = inTree(path);
        return inner ? tree_->open(*inner) : ioError("open", displayPath(path), ENOENT);
    }

    std::string displayPath(const std::string& path) const override
    {
        return joinPath(tree_->name(), inTree(path).value_or(path));
    }
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return hasRootFiles_; }
    const ArchiveTree* tree() const { return tree_.get(); }

private:
    std::optional<std::string> inTree(const std::string& path) const
    {
        if (!dirs_) {
            return joinPath(root_, path);
        }
        if (path.empty()) {
            return root_;
        }
        if (const auto dir = dirs_->find(path); dir != dirs_->end()) {
            return dir->second;
        }
        const std::size_t slash = path.rfind('/');
        const auto dir = slash == std::string::npos ? dirs_->end() : dirs_->find(path.substr(0, slash));
        return dir == dirs_->end() ? std::nullopt : std::optional(joinPath(dir->second, path.substr(slash + 1)));
    }

    std::shared_ptr<const ArchiveTree> tree_;
    std::string root_;
    bool hasRootFiles_;
    std::optional<std::map<std::string, std::string>> dirs_;
};

} // namespace

const ArchiveTree* archiveTreeOf(const Directory& directory)
{
    const auto* const inArchive = dynamic_cast<const ArchiveDirectory*>(&directory);
    return inArchive != nullptr ? inArchive->tree() : nullptr;
}

std::shared_ptr<const Directory> archiveDirectory(std::shared_ptr<const ArchiveTree> tree, std::string root,
                                                  bool hasRootFiles,
                                                  std::optional<std::map<std::string, std::string>> dirs)
{
    return std::make_shared<const ArchiveDirectory>(std::move(tree), std::move(root), hasRootFiles, std::move(dirs));
}

} // namespace core
