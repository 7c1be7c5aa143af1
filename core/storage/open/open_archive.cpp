#include "core/storage/open/open_archive.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

#include "core/base/escape.h"
#include "core/format/file_name.h"
#include "core/io/archive_reader.h"
#include "core/io/codec_ending.h"
#include "core/io/path.h"
#include "core/storage/input/saved_folder.h"
#include "core/storage/open/open_folder_archives.h"
#include "core/storage/open/open_input.h"
#include "core/storage/open/open_saved.h"

namespace core {

namespace {

using PartitionPaths = std::map<std::string, std::string>; // of partition dirs -> paths in the tree

/// The archive's name without its endings: what a partition dir was called whose files alone were packed.
std::string stemOf(const std::string& name)
{
    static constexpr std::array<std::string_view, 11> kEndings = {".tar", ".tgz", ".tzst", ".txz", ".tbz2", ".tbz",
                                                                  ".zip", ".tlz4", ".ZIP", ".7z", ".rar"};
    std::string stem = lastName(name);
    for (bool cut = true; cut;) {
        const std::size_t length = withoutCodecEnding(stem).size();
        cut = length > 0 && length < stem.size();
        stem.resize(cut ? length : stem.size());
        cut = cut || std::ranges::any_of(kEndings, [&](std::string_view ending) {
            const bool ends = stem.size() > ending.size() && stem.ends_with(ending);
            stem.resize(stem.size() - (ends ? ending.size() : 0));
            return ends;
        });
    }
    return stem.empty() || stem == "-" ? "archive" : stem;
}

/// The longest path that all of `paths` lie under or are.
std::string commonOf(const std::set<std::string>& paths)
{
    std::string common = *paths.begin();
    for (const std::string& path : paths) {
        while (!common.empty() && path != common && !path.starts_with(common + '/')) {
            common = folderAbove(common);
        }
    }
    return common;
}

FoundData searchTree(const ArchiveTree& tree)
{
    const std::vector<std::string> dirs = tree.directories(); // sorted, and without links
    FoundData found = findKafkaData(
        [&](const std::string& dir) {
            return std::ranges::binary_search(dirs, dir) ? tree.list(dir) : std::vector<DirEntry>();
        },
        {});
    if (found.partitions.empty() && found.logDirs.empty()) {
        for (const std::string& dir : dirs) {
            if (const auto entries = tree.list(dir); entries && entries.value().empty() && parsePartitionDirName(dir)) {
                found.partitions.insert(dir);
                found.logDirs[folderAbove(dir)] = false;
            }
        }
    }
    return found;
}

/// One broker of a bundle may have been packed by itself. Returns why some archives were not opened.
std::vector<Error> openArchivesBesideData(ArchiveTree& tree, FoundData& found, const RunContext& context)
{
    constexpr std::size_t kMostArchives = 1'000;
    std::vector<Error> unread;
    std::set<std::string> tried;
    for (int level = 0; level <= tree.limits().depth; ++level) {
        const std::size_t before = tried.size();
        for (const std::string& path : tree.files()) {
            if (!isArchiveBesideData(path, found) || tried.size() > kMostArchives || !tried.insert(path).second) {
                continue;
            }
            const std::string name = joinPath(tree.name(), path);
            const Result<FileContent> content =
                level < tree.limits().depth && tried.size() <= kMostArchives
                    ? tree.open(path)
                    : makeError(Errc::Unsupported,
                                TR("%1 was not unpacked: extract it and pass the extracted files as another path"),
                                {arg::path(name)});
            Result<ArchiveTree> inner =
                content ? readArchive(content.value(), name, context, tree.limitsLeft()) : content.error();
            if (const Status grafted = inner ? tree.graft(path, std::move(inner).value()) : inner.error(); !grafted) {
                unread.push_back(grafted.error());
            }
        }
        if (tried.size() == before) {
            break;
        }
        found = searchTree(tree);
    }
    return unread;
}

class TreeChoice {
public:
    TreeChoice(std::shared_ptr<const ArchiveTree> tree, FoundData found)
        : tree_(std::move(tree))
        , found_(std::move(found))
        , stem_(stemOf(tree_->name()))
    {
    }

    Result<Opened> choose(const RunContext& context) const
    {
        const std::vector<std::string> files = tree_->files();
        if (files.size() > 1 || (files.size() == 1 && isNamedLikeCompressedFile(files.front()))) {
            const auto folderAt = [this](const std::string& dir) { return archiveDirectory(tree_, dir, false); };
            if (std::optional<Result<Opened>> saved = openSavedFiles(folderAt, found_, {}, context)) {
                return std::move(*saved);
            }
        }
        if (found_.partitions.empty() && found_.logDirs.empty()) {
            return otherContent(files);
        }
        if (files.size() == 1) {
            return oneFile(files.front());
        }
        const bool top = found_.partitions.contains("");
        if (found_.partitions.size() == 1 && found_.unsearched.empty() &&
            (top || !isRoot(folderAbove(*found_.partitions.begin())))) {
            return partitionDir(*found_.partitions.begin());
        }
        const auto& [first, rootFiles] = *found_.logDirs.begin();
        return !top && found_.logDirs.size() == 1 && found_.unsearched.empty() ? logDir(first, rootFiles) : several();
    }

    std::shared_ptr<const OpenedArchive> facts() const
    {
        auto facts = std::make_shared<OpenedArchive>();
        facts->name = lastName(tree_->name());
        facts->damage = tree_->damage();
        facts->isCollected = std::ranges::any_of(tree_->directories(), [this](const std::string& dir) {
            return tree_->entryAt(joinPath(dir, "manifest.txt")) && tree_->entryAt(joinPath(dir, "files.txt"));
        });
        if (tree_->leftOut() > 0) {
            facts->notes.push_back(noteOfSkippedEntries());
        }
        if (tree_->appleDoubles() > 0) {
            facts->notes.push_back(
                sentence(TR("Skipped the ._NAME files that macOS added to %1 (%2). Do not extract them "
                            "into a log directory: they prevent the broker from starting."),
                         {arg::path(facts->name), arg::count(static_cast<std::int64_t>(tree_->appleDoubles()))}));
        }
        if (const std::set<std::string>& links = tree_->falseLinks(); !links.empty()) {
            facts->notes.push_back({{TR_N("%n files of %1 were not sent, such as %2: tar mistook them for hard links "
                                          "to other files. Use tar --hard-dereference."),
                                     "%n file of %1 was not sent: tar mistook %2 for a hard link to another file. Use "
                                     "tar --hard-dereference."},
                                    {arg::path(facts->name), arg::path(*links.begin())},
                                    std::ssize(links)});
        }
        return facts;
    }

private:
    bool isRoot(const std::string& dir) const { return found_.logDirs.contains(dir) && found_.logDirs.at(dir); }

    Text noteOfSkippedEntries() const
    {
        return {Sentence{TR_N("Skipped %n entries of %1, because their paths are too long, are more "
                              "than 64 levels deep, or point outside the archive. The first is %2."),
                         "Skipped %n entry of %1, because its path is too long, is more than 64 levels deep, or points "
                         "outside the archive: %2."},
                {arg::path(lastName(tree_->name())), arg::path(tree_->firstLeftOut())},
                static_cast<std::int64_t>(tree_->leftOut())};
    }

    Result<Opened> otherContent(const std::vector<std::string>& files) const
    {
        if (files.size() == 1) {
            if (const auto renamed =
                    openSavedFile(archiveDirectory(tree_, folderAbove(files[0]), false), lastName(files[0]))) {
                return *renamed;
            }
        }
        if (tree_->damage() || !found_.unsearched.empty()) {
            return tree_->damage() ? *tree_->damage() : found_.unsearched.front();
        }
        const bool mayBeBundle = std::ranges::any_of(files, [](const std::string& path) {
            return path.find("log") != std::string::npos || path.ends_with(".properties") || path.ends_with(".out");
        });
        if (!mayBeBundle && (found_.layout == ForeignLayout::None || found_.layout == ForeignLayout::Archive)) {
            if (tree_->leftOut() > 0) { // the data may be among those
                return makeError(Errc::Unsupported, TR("%1. %2"),
                                 {arg::error(noKafkaFilesIn(tree_->name())), noteOfSkippedEntries()});
            }
            return noKafkaFilesIn(tree_->name());
        }
        return Opened{.directory = archiveDirectory(tree_, "", false, PartitionPaths()),
                      .match = Opened::Match::Nothing,
                      .takenAs = describeForeignLayout(found_.layout, tree_->name(), found_.layoutExample),
                      .layout = found_.layout};
    }

    Opened logDir(const std::string& dir, bool hasRootFiles) const
    {
        return {Opened::What::LogDir, archiveDirectory(tree_, dir, hasRootFiles)};
    }

    Opened partitionDir(const std::string& dir) const
    {
        const std::string name = dir.empty() ? stem_ : lastName(dir);
        return {Opened::What::PartitionDir,
                archiveDirectory(tree_, folderAbove(dir), false, PartitionPaths{{name, dir}}), name};
    }

    Result<Opened> oneFile(const std::string& path) const
    {
        const std::string dir = folderAbove(path);
        // As on disk, the files that were not packed along with a segment are not missing.
        if (const FileName name = parseFileName(lastName(path));
            name.base && !name.epoch && name.state == FileState::Live) {
            if (const auto lone = openSavedFile(archiveDirectory(tree_, dir, false), lastName(path))) {
                return *lone;
            }
        }
        Opened opened = isRoot(dir) ? logDir(dir, true) : partitionDir(dir);
        opened.what = Opened::What::File;
        opened.file = lastName(path);
        return opened;
    }

    Opened several() const
    {
        std::set<std::string> paths;
        for (const auto& each : found_.logDirs) {
            paths.insert(each.first);
        }
        const std::string common = commonOf(paths);
        const std::size_t cut = common.empty() ? 0 : common.size() + 1;
        std::vector<LogDirSet::Member> members;
        if (found_.partitions.contains("")) {
            members.push_back({"", partitionDir("").directory});
        }
        for (const auto& [dir, rootFiles] : found_.logDirs) {
            members.push_back({dir.substr(std::min(cut, dir.size())), archiveDirectory(tree_, dir, rootFiles)});
        }
        return openLogDirs(archiveDirectory(tree_, common, false), std::move(members), found_.unsearched);
    }

    std::shared_ptr<const ArchiveTree> tree_;
    FoundData found_;
    std::string stem_;
};

} // namespace

Result<Opened> openTree(ArchiveTree tree, const RunContext& context)
{
    const int depth = tree.limits().depth;
    FoundData found = searchTree(tree);
    for (int level = 0; found.partitions.empty() && found.logDirs.empty(); ++level) {
        // Files such as BASE.log.gz and BASE.index.gz belong together, and must not get a directory each.
        const auto isSavedFile = [](const std::string& path) {
            return isNamedLikeCompressedFile(path) && parseSavedName(lastName(path)).kind != FileKind::Foreign;
        };
        if (!found.withSavedFiles.empty() && std::ranges::all_of(innerArchives(tree), isSavedFile)) {
            break;
        }
        if (level == depth && !innerArchives(tree).empty()) {
            return makeError(Errc::Unsupported, TR("%1 contains archives nested deeper than %2"),
                             {arg::path(tree.name()), arg::count(static_cast<std::int64_t>(depth))});
        }
        ASSIGN_OR_RETURN(const std::size_t opened,
                         level < depth ? openInnerArchives(tree, context) : Result<std::size_t>(0U));
        if (opened == 0) {
            break;
        }
        found = searchTree(tree);
    }
    if (!found.partitions.empty()) {
        const std::vector<Error> unread = openArchivesBesideData(tree, found, context);
        found.unsearched.insert(found.unsearched.end(), unread.begin(), unread.end());
    }
    tree.recordDamage();
    const auto shared = std::make_shared<const ArchiveTree>(std::move(tree));
    const TreeChoice choice(shared, std::move(found));
    Result<Opened> opened = choice.choose(context);
    if (opened) {
        opened.value().archive = choice.facts();
        opened.value().surroundings = archiveDirectory(shared, "", false);
    }
    return opened;
}

Error splitPartError(const std::string& path)
{
    return makeError(Errc::Unsupported,
                     TR("%1 is one part of a split archive. Join the parts first: use zip -s 0 NAME.zip --out "
                        "WHOLE.zip for .z01, or cat for .001 and .aa. Extract a rar archive with unrar"),
                     {arg::path(path)});
}

Error noKafkaFilesIn(const std::string& archive)
{
    return makeError(Errc::Unsupported, TR("%1 contains no Kafka partition or log directory files"),
                     {arg::path(archive)});
}

} // namespace core
