#include "core/io/overlay.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "core/base/escape.h"
#include "core/io/copy_data.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::uint32_t kNewFileMode = 0644;
constexpr std::uint32_t kNewDirMode = 0755;

struct SplitPath {
    std::string_view dir;
    std::string_view name;
};

SplitPath split(std::string_view path)
{
    const std::size_t slash = path.find('/');
    return slash == std::string::npos ? SplitPath{"", path} : SplitPath{path.substr(0, slash), path.substr(slash + 1)};
}

/// No plan changes a file below a partition dir's own, so it is read from the base.
bool isInSubfolder(std::string_view name)
{
    return name.find('/') != std::string_view::npos;
}

} // namespace

Overlay::Overlay(std::shared_ptr<const Directory> base)
    : base_(std::move(base))
{
    dirs_[""] = Dir{""};
}

std::string Overlay::Dir::inBase(std::string_view name) const
{
    return (baseDir->empty() ? "" : *baseDir + "/").append(name);
}

const DirEntry* Overlay::Dir::unchangedEntry(std::string_view name) const
{
    return removed.contains(name) ? nullptr : entryNamed(*listed, name);
}

std::optional<Overlay::Node> Overlay::Dir::node(std::string_view name) const
{
    if (const auto at = nodes.find(name); at != nodes.end()) {
        return at->second;
    }
    const DirEntry* const entry = unchangedEntry(name);
    return entry == nullptr ? std::nullopt : std::optional(Node{*entry, {inBase(name), entry->size}});
}

void Overlay::Dir::remove(std::string_view name)
{
    if (entryNamed(*listed, name) != nullptr) {
        removed.emplace(name);
    }
    nodes.erase(std::string(name));
}

const Overlay::Dir* Overlay::dirOf(std::string_view dir) const
{
    const auto at = dirs_.find(dir);
    return at == dirs_.end() ? nullptr : &at->second;
}

Overlay::Dir* Overlay::dirOf(std::string_view dir)
{
    return const_cast<Dir*>(
        std::as_const(*this).dirOf(dir)); // NOLINT(cppcoreguidelines-pro-type-const-cast): one look-up
}

Result<Overlay::Dir*> Overlay::readDir(std::string_view name)
{
    Dir* dir = dirOf(name);
    if (dir == nullptr) {
        // A directory of the base that nobody has asked for yet.
        ASSIGN_OR_RETURN(auto root, readDir(""));
        const std::optional<Node> node = root->node(name);
        if (!node || node->entry.kind != EntryKind::Directory) {
            return ioError("list", std::string(name), ENOENT);
        }
        dir = &(dirs_[std::string(name)] = Dir{node->origin.basePath});
    }
    if (dir->listed == nullptr) {
        ASSIGN_OR_RETURN(auto entries, dir->baseDir ? base_->list(*dir->baseDir) : std::vector<DirEntry>());
        entries.shrink_to_fit();
        dir->listed = std::make_shared<const std::vector<DirEntry>>(std::move(entries));
    }
    return dir;
}

Result<Overlay::Node*> Overlay::nodeToChange(std::string_view doing, const std::string& path)
{
    const auto [dirName, name] = split(path);
    ASSIGN_OR_RETURN(auto dir, readDir(dirName));
    std::optional<Node> node = dir->node(name);
    if (!node) {
        return ioError(doing, path, ENOENT);
    }
    return &dir->nodes.try_emplace(std::string(name), *std::move(node)).first->second;
}

const DirEntry* Overlay::entryIn(std::string_view dirName, std::string_view name) const
{
    const Dir& dir = *dirOf(dirName);
    const auto at = dir.nodes.find(name);
    return at != dir.nodes.end() ? &at->second.entry : dir.unchangedEntry(name);
}

std::vector<const DirEntry*> Overlay::entriesIn(std::string_view dirName) const
{
    const Dir& dir = *dirOf(dirName);
    std::vector<const DirEntry*> entries;
    entries.reserve(dir.listed->size() + dir.nodes.size());
    auto changed = dir.nodes.begin();
    for (const DirEntry& entry : *dir.listed) {
        for (; changed != dir.nodes.end() && changed->first <= entry.name; ++changed) {
            entries.push_back(&changed->second.entry);
        }
        if ((entries.empty() || entries.back()->name != entry.name) && !dir.removed.contains(entry.name)) {
            entries.push_back(&entry);
        }
    }
    for (; changed != dir.nodes.end(); ++changed) {
        entries.push_back(&changed->second.entry);
    }
    return entries;
}

Result<std::vector<DirEntry>> Overlay::list(const std::string& dir) const
{
    if (isRead(dir)) {
        const std::vector<const DirEntry*> held = entriesIn(dir);
        std::vector<DirEntry> entries(held.size());
        std::ranges::transform(held, entries.begin(), [](const DirEntry* entry) { return *entry; });
        return entries;
    }
    if (const Dir* known = dirOf(dir)) {
        return base_->list(*known->baseDir);
    }
    const Dir& root = *dirOf("");
    if (root.listed == nullptr) {
        return base_->list(dir);
    }
    const std::string top = root.node(dir) ? dir : dir.substr(0, dir.find('/'));
    const std::optional<Node> node = root.node(top);
    if (!node || node->entry.kind != EntryKind::Directory || !node->origin.basePath) {
        return ioError("list", dir, ENOENT);
    }
    return base_->list(*node->origin.basePath + dir.substr(top.size()));
}

Result<FileContent> Overlay::contentOf(const Node& node) const
{
    if (node.entry.kind != EntryKind::File) {
        return notRegularFile("open", node.entry.name);
    }
    FileContent whole;
    if (node.content) {
        whole = *node.content;
    } else if (node.origin.basePath && (node.origin.kept > 0 || !node.entry.readable)) {
        ASSIGN_OR_RETURN(whole, base_->open(*node.origin.basePath));
    }
    const std::uint64_t size = node.entry.size;
    // The base may have grown since it was listed.
    const std::uint64_t kept = std::min(node.origin.kept, whole.size());
    if (size == whole.size() && kept == size) {
        return whole;
    }
    if (size <= kept) {
        return partOf(std::move(whole), 0, size);
    }
    return withZeroTail(whole.bytes(0, whole.prefix(kept).usedBytes()), size);
}

Result<FileContent> Overlay::open(const std::string& path) const
{
    const auto [dirName, name] = split(path);
    const Dir* dir = dirOf(dirName);
    if (dir != nullptr && dir->listed != nullptr && !(dir->baseDir && isInSubfolder(name))) {
        const std::optional<Node> node = dir->node(name);
        return node ? contentOf(*node) : ioError("open", path, ENOENT);
    }
    if (dir != nullptr) {
        return base_->open(dir->inBase(name));
    }
    const Dir& root = *dirOf("");
    if (root.listed == nullptr) {
        return base_->open(path);
    }
    const std::optional<Node> parent = root.node(dirName);
    return parent && parent->origin.basePath ? base_->open(*parent->origin.basePath + "/" + std::string(name))
                                             : ioError("open", path, ENOENT);
}

std::string Overlay::displayPath(const std::string& path) const
{
    const auto [dirName, name] = split(path);
    const Dir* dir = dirOf(dirName);
    if (dir == nullptr || path.empty()) {
        return base_->displayPath(path);
    }
    if (dir->listed == nullptr || (dir->baseDir && isInSubfolder(name))) {
        return base_->displayPath(dir->inBase(name));
    }
    const std::optional<Node> node = dir->node(name);
    return node && node->origin.basePath ? base_->displayPath(*node->origin.basePath) : std::string();
}

Result<std::optional<DirEntry>> Overlay::find(const std::string& path) const
{
    const auto [dirName, name] = split(path);
    const Dir* dir = dirOf(dirName);
    if (dir == nullptr || dir->listed == nullptr) {
        return Directory::find(path);
    }
    const DirEntry* const entry = entryIn(dirName, name);
    return entry == nullptr ? std::nullopt : std::optional(*entry);
}

Status Overlay::hold(const std::string& dir)
{
    const auto read = readDir(dir);
    return read ? Status(Done{}) : Status(read.error());
}

void Overlay::aboutToChange(const std::string& path)
{
    const std::string top = path.substr(0, path.find('/'));
    const Dir* const dir = dirOf(top);
    rootVersion_ += dir == nullptr ? 1 : 0;
    changed_.insert(top);
    if (!saved_ || saved_->contains(top)) {
        return;
    }
    if (const Result<Dir*> root = readDir("")) { // otherwise the change fails too
        Saved& saved = (*saved_)[top];
        saved.node = root.value()->node(top);
        saved.dir = dir != nullptr ? std::optional(*dir) : std::nullopt;
    }
}

void Overlay::rollBack()
{
    for (auto& [name, saved] : saved_.value()) {
        dirOf("")->remove(name);
        dirs_.erase(name);
        if (saved.node) {
            dirOf("")->nodes.emplace(name, *std::move(saved.node));
        }
        if (saved.dir) {
            dirs_.emplace(name, *std::move(saved.dir));
        } else {
            ++rootVersion_;
        }
    }
    saved_->clear();
}

Status Overlay::makeDirectory(const std::string& name)
{
    aboutToChange(name);
    ASSIGN_OR_RETURN(auto root, readDir(""));
    if (root->node(name)) {
        return ioError("make", name, EEXIST);
    }
    root->nodes[name] = Node{DirEntry{.name = name, .kind = EntryKind::Directory, .mode = kNewDirMode}};
    dirs_[name] = Dir();
    return hold(name);
}

Status Overlay::write(const std::string& path, std::vector<std::byte> content)
{
    return write(path, FileContent::ofMemory(std::move(content)));
}

Status Overlay::write(const std::string& path, FileContent content)
{
    aboutToChange(path);
    const auto [dirName, name] = split(path);
    ASSIGN_OR_RETURN(auto dir, readDir(dirName));
    Node node = dir->node(name).value_or(Node{DirEntry{.name = std::string(name), .mode = kNewFileMode}});
    if (node.entry.kind != EntryKind::File) {
        return notRegularFile("write", path);
    }
    node.entry.size = content.size();
    node.entry.allocated = content.size();
    node.entry.identity = newIdentity();
    node.origin = {std::nullopt, content.size()};
    node.content = std::move(content);
    dir->nodes[std::string(name)] = std::move(node);
    return Done{};
}

Status Overlay::resize(const std::string& path, std::uint64_t size)
{
    aboutToChange(path);
    ASSIGN_OR_RETURN(auto found, nodeToChange("resize", path));
    Node* const node = found;
    if (node->entry.kind != EntryKind::File) {
        return notRegularFile("resize", path);
    }
    node->entry.size = size;
    node->entry.identity = newIdentity();
    node->entry.allocated = std::min(node->entry.allocated, size);
    node->origin.kept = std::min(node->origin.kept, size);
    return Done{};
}

Status Overlay::rename(const std::string& from, const std::string& to)
{
    aboutToChange(from);
    aboutToChange(to);
    ASSIGN_OR_RETURN(auto found, nodeToChange("rename", from));
    const auto [fromDir, fromName] = split(from);
    const auto [toDir, toName] = split(to);
    const bool isDirectory = found->entry.kind == EntryKind::Directory;
    ASSIGN_OR_RETURN(auto target, readDir(toDir));
    const std::optional<Node> old = target->node(toName);
    if (old && (isDirectory || old->entry.kind == EntryKind::Directory)) {
        return ioError("rename", from, EEXIST);
    }
    if (isDirectory) {
        ASSIGN_OR_RETURN(auto dir, readDir(fromName));
        Dir moved = std::move(*dir);
        dirs_.erase(std::string(fromName));
        dirs_[std::string(toName)] = std::move(moved);
    }
    Node node = std::move(*found);
    dirOf(fromDir)->remove(fromName);
    node.entry.name = toName;
    dirOf(toDir)->nodes[std::string(toName)] = std::move(node);
    return Done{};
}

Status Overlay::unlink(const std::string& path)
{
    aboutToChange(path);
    ASSIGN_OR_RETURN(auto found, nodeToChange("remove", path));
    if (found->entry.kind == EntryKind::Directory) {
        return ioError("remove", path, EISDIR);
    }
    const auto [dirName, name] = split(path);
    dirOf(dirName)->remove(name);
    return Done{};
}

Status Overlay::setOwner(const std::string& path, std::uint32_t uid, std::uint32_t gid, std::uint32_t mode)
{
    aboutToChange(path);
    ASSIGN_OR_RETURN(auto found, nodeToChange("set the owner of", path));
    DirEntry& entry = found->entry;
    entry.uid = uid;
    entry.gid = gid;
    entry.mode = mode;
    entry.identity = newIdentity();
    found->given.owner = true;
    return Done{};
}

Status Overlay::setTime(const std::string& path, std::int64_t mtimeMs)
{
    aboutToChange(path);
    ASSIGN_OR_RETURN(auto found, nodeToChange("set the modification time of", path));
    found->entry.mtimeMs = mtimeMs;
    found->entry.identity = newIdentity();
    found->given.mtimeMs = mtimeMs;
    return Done{};
}

Status Overlay::removeDirectory(const std::string& name)
{
    aboutToChange(name);
    ASSIGN_OR_RETURN(auto found, nodeToChange("remove", name));
    if (found->entry.kind != EntryKind::Directory) {
        return ioError("remove", name, ENOTDIR);
    }
    dirs_.erase(name);
    dirOf("")->remove(name);
    return Done{};
}

Overlay::Given Overlay::givenTo(const std::string& path) const
{
    const auto [dirName, name] = split(path);
    const Dir* dir = dirOf(dirName);
    if (dir == nullptr) {
        return {};
    }
    const auto at = dir->nodes.find(name);
    return at == dir->nodes.end() ? Given() : at->second.given;
}

Result<std::optional<Overlay::Origin>> Overlay::origin(const std::string& path) const
{
    const auto [dirName, name] = split(path);
    const Dir* dir = dirOf(dirName);
    if (dir != nullptr && dir->listed != nullptr) {
        std::optional<Node> node = dir->node(name);
        return node ? std::optional(std::move(node->origin)) : std::nullopt;
    }
    ASSIGN_OR_RETURN(const auto entry, find(path));
    if (!entry) {
        return std::optional<Origin>();
    }
    const Dir unread{baseDirOf(std::string(dirName)).value_or("")};
    return std::optional(Origin{unread.inBase(name), entry->size});
}

bool Overlay::isRead(const std::string& dir) const
{
    const Dir* const known = dirOf(dir);
    return known != nullptr && known->listed != nullptr;
}

std::span<const DirEntry> Overlay::entriesBefore(const std::string& dir) const
{
    return isRead(dir) ? *dirOf(dir)->listed : std::span<const DirEntry>();
}

std::size_t Overlay::changesIn(const std::string& dir) const
{
    return isRead(dir) ? dirOf(dir)->nodes.size() : 0;
}

std::optional<std::string> Overlay::baseDirOf(const std::string& name) const
{
    if (const Dir* dir = dirOf(name)) {
        return dir->baseDir;
    }
    const auto entry = find(name);
    return entry && entry.value() && entry.value()->kind == EntryKind::Directory ? std::optional(name) : std::nullopt;
}

Status Overlay::writeOut(const std::string& path) const
{
    ASSIGN_OR_RETURN(const auto root, list(""));
    std::vector<std::string> files;
    for (const DirEntry& entry : root) {
        if (entry.kind == EntryKind::File) {
            files.push_back(entry.name);
        } else if (entry.kind == EntryKind::Directory) {
            const std::string dir = joinPath(path, entry.name);
            if (!sys::makeDirectory(dir, kNewDirMode)) {
                return ioError("make", dir, errno);
            }
            ASSIGN_OR_RETURN(const auto inner, list(entry.name));
            for (const DirEntry& file : inner) {
                if (file.kind == EntryKind::File) {
                    files.push_back(entry.name + "/" + file.name);
                }
            }
        }
    }
    for (const std::string& file : files) {
        ASSIGN_OR_RETURN(const auto content, open(file));
        ASSIGN_OR_RETURN(const auto made, origin(file));
        const std::string target = joinPath(path, file);
        const OpenFile out = sys::create(target, sys::Create::New, kNewFileMode);
        if (!out) {
            return ioError("create", target, errno);
        }
        const std::uint64_t size = content.size();
        const std::uint64_t kept = made ? std::min(made->kept, size) : size;
        RETURN_IF_ERROR(writeAll(out.fd(), content.bytes(0, kept), target));
        if (kept < size && !sys::resize(out.fd(), size, target)) {
            return ioError("resize", target, errno);
        }
    }
    return Done{};
}

} // namespace core
