// Without this search, a check would report such pointer files as corrupt segments and indexes. PlaceholderSearch looks
// at the files with Kafka's names, reads only those of a pointer's size, and compares their first bytes with
// kPlaceholderKinds. Each hit becomes a ReadFailure, so the file counts as unread, and the user is told how to fetch
// it. Root files are those directly in the log dir.

#include "core/storage/input/placeholders.h"

#include <algorithm>
#include <array>

#include "core/base/text.h"
#include "core/format/file_name.h"
#include "core/io/path.h"

namespace core {

namespace {

/// Listing a file with its size takes a system call, and opening a log dir must stay instant.
constexpr std::size_t kFilesSearchedForPlaceholders = 1'000;

/// A pointer has a hash of 64 digits and little else. Only files of such a size are read.
constexpr std::uint64_t kSmallestPlaceholder = 80;
constexpr std::uint64_t kLargestPlaceholder = 200;

struct PlaceholderKind {
    std::string_view beginning;
    const char* program;
    const char* command; // that fetches the files
};
constexpr PlaceholderKind kGitAnnex{"/annex/objects/", "git-annex", "git annex get"};
constexpr auto kPlaceholderKinds = std::to_array<PlaceholderKind>({
    {"version https://git-lfs.github.com/spec/", "Git LFS", "git lfs pull"},
    kGitAnnex,
});

/// git-annex leaves a pointer only for an unlocked file. Any other is a link into its store, where the file is absent.
bool isLinkIntoAnnex(const Directory& logDir, const std::string& file)
{
    const std::optional<std::string> root = logDir.diskPath();
    const std::optional<std::string> target = root ? resolvedPath(joinPath(*root, file)) : std::nullopt;
    return target && target->find(kGitAnnex.beginning) != std::string::npos;
}

class PlaceholderSearch {
public:
    explicit PlaceholderSearch(const Directory& logDir)
        : logDir_(logDir)
    {
    }

    /// `dir` is empty for the root files.
    void search(const std::string& dir)
    {
        if (isOver()) {
            return;
        }
        for (const DirEntry& entry : namesOrNone(logDir_, dir)) {
            const bool isFileOrLink = entry.kind == EntryKind::File || entry.kind == EntryKind::DanglingLink;
            const bool isOfKafka = isFileOrLink && parseFileName(entry.name).kind != FileKind::Foreign;
            if (isOfKafka && !isOver()) {
                ++searched_;
                lookAt(joinPath(dir, entry.name));
            }
        }
    }

    void lookAt(const std::string& file)
    {
        const std::optional<DirEntry> entry = entryOrNone(logDir_, file);
        if (!entry) {
            return;
        }
        if (entry->kind == EntryKind::DanglingLink) {
            if (isLinkIntoAnnex(logDir_, file)) {
                add(file, kGitAnnex);
            }
            return;
        }

        const std::uint64_t size = entry->size;
        if (size < kSmallestPlaceholder || size > kLargestPlaceholder) {
            return;
        }
        const Result<FileContent> content = logDir_.readPart(file, 0, kLargestPlaceholder);
        for (const PlaceholderKind& kind : kPlaceholderKinds) {
            if (content && textOf(content.value().bytes()).starts_with(kind.beginning)) {
                add(file, kind);
            }
        }
    }

    std::vector<ReadFailure> failures() const
    {
        if (kind_ == nullptr) {
            return {};
        }
        const Error error =
            makeError(Errc::Unsupported,
                      TR("Some files were not sent and are only %1 pointers, such as %2. Fetch the "
                         "files with %3, and check again"),
                      {arg::name(kind_->program), arg::path(paths_.front()), arg::name(kind_->command)});

        std::vector<ReadFailure> all;
        std::ranges::transform(paths_, std::back_inserter(all),
                               [&error](const std::string& path) { return ReadFailure{.path = path, .error = error}; });
        return all;
    }

private:
    void add(const std::string& file, const PlaceholderKind& kind)
    {
        kind_ = &kind;
        paths_.push_back(logDir_.displayPath(file));
    }

    /// With ReadFailures::kMaxKept failures, all files count as affected anyway.
    bool isOver() const
    {
        return paths_.empty() ? searched_ >= kFilesSearchedForPlaceholders : paths_.size() >= ReadFailures::kMaxKept;
    }

    const Directory& logDir_;
    std::size_t searched_ = 0;
    std::vector<std::string> paths_;
    const PlaceholderKind* kind_ = nullptr;
};

} // namespace

std::vector<ReadFailure> placeholdersIn(const Directory& logDir, const std::string& onlyDir)
{
    PlaceholderSearch search(logDir);
    if (!onlyDir.empty()) {
        search.search(onlyDir);
    } else {
        for (const DirEntry& entry : namesOrNone(logDir, "")) {
            if (entry.kind == EntryKind::Directory) {
                search.search(entry.name);
            }
        }
    }
    search.search("");
    return search.failures();
}

std::optional<Error> placeholderErrorOf(const Directory& logDir, const std::string& file)
{
    PlaceholderSearch search(logDir);
    search.lookAt(file);
    const std::vector<ReadFailure> found = search.failures();
    return found.empty() ? std::nullopt : std::optional(found.front().error);
}

} // namespace core
