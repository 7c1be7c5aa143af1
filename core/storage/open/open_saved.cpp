// openSavedFiles() goes through the folders in which a search has seen names of Kafka's:
//   1. If one of them is a partition (saved_folder.h), nothing is opened here.
//   2. A partition whose files were all renamed is read as a whole, so that a missing segment is still found.
//   3. In any other folder, each segment is read on its own, as if the user had named it.
//   4. If no name has led to anything, the files at the top are recognised by their content.

#include "core/storage/open/open_saved.h"

#include <algorithm>

#include "core/format/content_kind.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/input/pasted_bytes.h"
#include "core/storage/input/saved_folder.h"
#include "core/storage/input/unpacked_files.h"
#include "core/storage/open/open_input.h"
#include "core/storage/open/open_paste.h"

namespace core {

namespace {

constexpr std::size_t kMostSavedSegments = 100;

Opened openLoneFile(const std::shared_ptr<const Directory>& folder, const std::string& name,
                    const std::string& kafkaName)
{
    const auto view = std::make_shared<const LoneFile>(folder, name, kafkaName);
    const bool renamed = name != kafkaName;
    const char* const note = renamed ? TR("Reading %1 as %2, on its own. Checks that need other files are skipped.")
                                     : TR("Reading %1 on its own. Checks that need other files are skipped.");
    return {.what = Opened::What::File,
            .directory = view,
            .partitionDir = view->partitionDir(),
            .file = kafkaName,
            .match = renamed ? Opened::Match::Renamed : Opened::Match::Exact,
            .takenAs = sentence(note, {arg::path(name), arg::path(kafkaName)})};
}

std::optional<Opened> openRenamedFile(const std::shared_ptr<const Directory>& folder, const std::string& name)
{
    const Result<FileContent> content = folder->open(name);
    // A compressed or encrypted remote segment must not be reported as corrupt.
    if (!content ||
        (foreignLayoutOf(name) >= ForeignLayout::TieredStorage && !kindOfContent(content.value().bytes()))) {
        return std::nullopt;
    }
    const std::string kafkaName = kafkaNameOf(name, content.value().bytes());
    return kafkaName.empty() ? std::nullopt : std::optional(openLoneFile(folder, name, kafkaName));
}

/// What kafka-dump-log prints is often saved as BASE.log.txt, and must not fail the check of the files beside it.
bool isSavedDumpText(const Directory& folder, const std::string& name)
{
    const Result<FileContent> content = parseFileName(name).kind == FileKind::Foreign ? folder.open(name) : Error{};
    return content && isDumpText(textOf(content.value().bytes()));
}

class SavedFileOpener {
public:
    SavedFileOpener(const FolderAt& folderAt, const RunContext& context)
        : folderAt_(folderAt)
        , context_(context)
    {
    }

    bool isEmpty() const { return opened_.empty() && unread_.empty(); }

    void addRenamedPartition(const std::string& dir, const std::vector<DirEntry>& entries)
    {
        const std::shared_ptr<const Directory> folder = folderAt_(dir);
        const std::string partition = partitionInNameOf(*folder);
        RenamedFiles::Names names{partition.empty() ? lastName(folder->displayPath("")) : partition, {}};
        std::vector<std::string> saved;
        for (const DirEntry& entry : entries) {
            if (parseSavedName(entry.name).kind != FileKind::Foreign) {
                const bool isRenamed = parseFileName(entry.name).kind == FileKind::Foreign;
                names.savedByKafkaName.emplace(isRenamed ? embeddedKafkaName(entry.name) : entry.name, entry.name);
                saved.push_back(entry.name);
            }
        }

        const auto unpacked = withFilesUnpacked(folder, saved, context_);
        if (!unpacked) {
            unread_.push_back(unpacked.error());
            return;
        }
        const Text note = sentence(TR("Reading renamed files such as %1 under Kafka's names. A broker "
                                      "cannot use them until they have those names again."),
                                   {arg::path(savedSegmentsIn(entries).front().front())});
        opened_[dir] = {.directory = std::make_shared<const RenamedFiles>(unpacked.value(), names),
                        .partitionDir = names.partitionDir,
                        .match = Opened::Match::Renamed,
                        .takenAs = note};
    }

    /// `files` are those of one segment.
    void addSegment(const std::string& dir, const std::vector<std::string>& files)
    {
        const std::string& name = files.front();
        const std::size_t count = opened_.size() + unread_.size();
        if (count == kMostSavedSegments) {
            unread_.push_back(
                makeError(Errc::Unsupported,
                          TR("too many segments lie outside a partition directory; the first one left out is %1"),
                          {arg::path(joinPath(dir, name))}));
        }
        if (count >= kMostSavedSegments || context_.stopRequested()) {
            return;
        }

        const auto folder = withFilesUnpacked(folderAt_(dir), files, context_);
        if (!folder) {
            unread_.push_back(folder.error());
            return;
        }
        if (isSavedDumpText(*folder.value(), name)) {
            return;
        }
        const std::optional<Result<Opened>> file = openSavedFile(folder.value(), name);
        if (file && *file) {
            opened_[joinPath(dir, name)] = file->value();
        } else if (file) {
            unread_.push_back(file->error());
        }
    }

    void addByContent()
    {
        const std::shared_ptr<const Directory> top = folderAt_("");
        const Result<std::vector<DirEntry>> entries = top->names("");
        if (!entries || entries.value().size() > kMostSavedSegments) {
            return;
        }
        for (const DirEntry& entry : entries.value()) {
            const Result<FileContent> file = entry.kind == EntryKind::File ? top->open(entry.name) : Error{};
            if (file && (beginsLikeBatch(file.value().bytes()) || beginsLikePaste(textOf(file.value().bytes())))) {
                addSegment("", {entry.name});
            }
        }
    }

    Result<Opened> joinedWith(std::vector<LogDirSet::Member> members, std::vector<Error> unread) const
    {
        unread.insert(unread.begin(), unread_.begin(), unread_.end());
        Text note = sentence(TR("Reading each saved segment on its own. Checks that need other files are skipped."));
        for (const auto& [path, each] : opened_) {
            // A set shows a partition below the path of its member, which would repeat the name.
            const bool endsInPartition = lastName(path) == each.partitionDir;
            const std::string above = path.find('/') == std::string::npos ? "" : parentPath(path);
            members.push_back({endsInPartition ? above : path, each.directory});
            if (const bool isWholePartition = each.file.empty(); isWholePartition) {
                note = each.takenAs;
            }
        }
        if (members.empty()) {
            return unread.front();
        }
        if (members.size() == 1 && unread.empty()) {
            const Opened& only = opened_.begin()->second;
            return selectPartition(only, only.partitionDir);
        }
        Opened all = openLogDirs(folderAt_(""), std::move(members), std::move(unread));
        all.match = Opened::Match::Renamed;
        all.takenAs = note;
        return all;
    }

private:
    const FolderAt& folderAt_;
    const RunContext& context_;
    std::map<std::string, Opened> opened_; // by the path of the file or the partition
    std::vector<Error> unread_;
};

bool hasOtherDataThanSavedFiles(const FolderAt& folderAt, const FoundData& found,
                                const std::vector<LogDirSet::Member>& packed)
{
    const auto hasRootFiles = [](const auto& logDir) { return logDir.second; };
    const auto isSaved = [](const LogDirSet::Member& member) {
        return dynamic_cast<const RenamedFiles*>(member.directory.get()) != nullptr;
    };
    const auto mayBePartition = [&folderAt](const std::string& dir) {
        const std::shared_ptr<const Directory> folder = folderAt(dir);
        const Result<std::vector<DirEntry>> entries = folder->names("");
        const bool isNamed = !partitionInNameOf(*folder).empty();
        const FolderKind kind = entries ? kindOfFolder(entries.value(), isNamed) : FolderKind::Partition;
        return kind == FolderKind::Partition || kind == FolderKind::MaybePartition;
    };
    return std::ranges::any_of(found.logDirs, hasRootFiles) || !std::ranges::all_of(packed, isSaved) ||
           std::ranges::any_of(found.partitions, mayBePartition);
}

} // namespace

std::optional<Result<Opened>> openSavedFile(const std::shared_ptr<const Directory>& folder, const std::string& name)
{
    const FileName parsed = parseFileName(name);
    const bool isForeign = parsed.kind == FileKind::Foreign;
    if (isForeign || parsed.kind == FileKind::Log) {
        if (auto pasted = openPastedFile(*folder, name)) {
            return pasted;
        }
    }
    if (!isForeign && parsed.base) {
        return openLoneFile(folder, name, segmentFileName(*parsed.base, kindName(parsed.kind)));
    }
    if (std::optional<Opened> renamed = openRenamedFile(folder, name)) {
        return std::move(*renamed);
    }
    return std::nullopt;
}

std::optional<Result<Opened>> openSavedFiles(const FolderAt& folderAt, const FoundData& found,
                                             std::vector<LogDirSet::Member> packed, const RunContext& context)
{
    const bool isOfOtherSystem =
        found.layout == ForeignLayout::TieredStorage || found.layout == ForeignLayout::Redpanda;
    if (isOfOtherSystem || hasOtherDataThanSavedFiles(folderAt, found, packed)) {
        return std::nullopt;
    }

    std::set<std::string> dirs = found.withSavedFiles;
    dirs.insert(found.partitions.begin(), found.partitions.end());
    SavedFileOpener opener(folderAt, context);
    for (const std::string& dir : dirs) {
        ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, folderAt(dir)->names(""));
        if (kindOfFolder(entries, /*isNamedLikePartition=*/false) == FolderKind::RenamedPartition) {
            opener.addRenamedPartition(dir, entries);
            continue;
        }
        for (const std::vector<std::string>& files : savedSegmentsIn(entries)) {
            opener.addSegment(dir, files);
        }
    }
    if (opener.isEmpty()) {
        opener.addByContent();
    }

    if (context.stopRequested()) {
        return makeError(Errc::Cancelled, TR("cancelled while opening"));
    }
    return opener.isEmpty() ? std::nullopt : std::optional(opener.joinedWith(std::move(packed), found.unsearched));
}

} // namespace core
