// Walks a folder or an archive, and passes each file that may be evidence to an EvidenceReader.
//
// The folder can be a support bundle with thousands of unrelated files, or hold terabytes of segments. So:
//   - Among Kafka's data, only files that are named like evidence are opened, and partition dirs are not entered.
//   - Elsewhere any file is sampled, up to a budget. Files that are named like evidence have a budget of their own, so
//     that a server.log is still found after unrelated files have spent theirs.
//   - An archive in the folder is only unpacked if its name promises logs, and an archive within that is not.
// The walk also notes the log dirs and the empty folders, among which findHosts() looks for those of each host.
// When a limit is reached, the user is told, since the case is then not fully checked.

#include "core/case/evidence_search.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/evidence_reader.h"
#include "core/case/log_messages/logged_paths.h"
#include "core/format/file_name.h"
#include "core/io/archive_reader.h"
#include "core/io/archive_signature.h"
#include "core/io/disk_file.h"
#include "core/io/syscalls.h"
#include "core/storage/input/empty_disk.h"
#include "core/storage/input/foreign_layout.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/nested_data.h"

namespace core {

namespace {

constexpr std::size_t kMaxSearchedDirs = 50'000;
constexpr int kMaxSearchDepth = 64;
constexpr std::size_t kMaxLikelyFiles = 20'000;                      // of those that are named like evidence
constexpr std::uint64_t kMaxSampledBytes = std::uint64_t{320} << 20; // of all other files
constexpr std::uint64_t kLeastSampledBytes = 4'096;                  // each of which counts as at least a page
constexpr std::uint64_t kMaxInnerArchiveBytes = std::uint64_t{256} << 20;
constexpr std::size_t kMostListedUnread = 20;

bool isWorthSampling(std::string_view name)
{
    // macOS puts a "._" file beside each file of an archive, and vim keeps a .swp file beside an open one.
    const bool isCompanionFile = name.starts_with("._") || name.ends_with(".swp");
    // The logs of requests and authorisations are large and personal, and say nothing about the broker's state.
    const bool isLogOfClients = containsAnyOf(name, {"kafka-request", "kafka-authorizer"});
    // Seglens's own reports quote logs, and must not be taken for them.
    // These parts count anywhere in the name, as in report.html.gz.
    const bool isReport = containsAnyOf(name, {".html", ".md"});
    const bool isOfInstallation = containsAnyOf(name, {"log4j", ".jar"});

    const bool isOtherText = isCompanionFile || isLogOfClients || isReport || isOfInstallation;
    return !isOtherText && !isKafkaFileName(name);
}

/// Goes by the name, since unpacking every backup of a log dir would take too long. Kafka's default log dirs are called
/// kafka-logs and kraft-combined-logs.
/// So a kafka-logs.tar.gz with server logs is passed over without a message, like any other binary file. The user must
/// name it among the paths.
bool isArchiveOfLogs(std::string_view name, const FileContent& content)
{
    const bool promisesLogs = containsAnyOf(name, {"log", "Log"});
    const bool promisesData = containsAnyOf(name, {"kafka-logs", "kraft-", "backup", "data"});
    if (!promisesLogs || promisesData) {
        return false;
    }
    return containsAnyOf(name, {".tar", ".tgz", ".txz", ".tzst", ".zip"}) &&
           archiveKind(content.bytes(0, kArchiveHeadBytes)) != ArchiveKind::None;
}

bool holdsKafkaData(const std::vector<DirEntry>& entries)
{
    // This "evidence" is only what the names in a directory say about its kind.
    const DirEvidence files = evidenceOf(entries);
    return files.rootFiles || files.segmentFiles || files.partitionFiles;
}

class EvidenceSearch {
public:
    /// `archiveName` is set if `top` is an archive that another search has found.
    EvidenceSearch(CaseEvidence& evidence, const Directory& top, const RunContext& context,
                   std::string archiveName = {})
        : evidence_(evidence)
        , top_(top)
        , context_(context.withoutProgress())
        , archiveName_(std::move(archiveName))
    {
    }

    void run()
    {
        const std::size_t unreadBefore = evidence_.unread.size();
        const std::size_t settingsBefore = evidence_.settings.size();
        const std::size_t logsBefore = evidence_.logs.size();
        searchDir("", /*depth=*/0, /*belowData=*/false);
        shortenUnreadAfter(unreadBefore);

        // An archive of logs within a folder is a part of the host around it.
        if (archiveName_.empty()) {
            addHosts(std::span(evidence_.settings).subspan(settingsBefore),
                     std::span(evidence_.logs).subspan(logsBefore));
        }

        if (firstSkipped_) {
            evidence_.unread.push_back(
                makeError(Errc::Unsupported,
                          TR("%1 has too many files or nested folders to search completely for server "
                             "logs; the first path that was skipped is %2"),
                          {arg::path(top_.displayPath("")), arg::path(*firstSkipped_)}));
        }
    }

private:
    void addHosts(std::span<const SettingsFile> settings, std::span<LogDigest> logs)
    {
        for (LogDigest& log : logs) {
            log.searched = top_.displayPath("");
        }
        std::ranges::move(findHosts(top_, folders_, settings, logs), std::back_inserter(evidence_.hosts));
    }

    void noteFolder(const std::string& dir, const std::vector<DirEntry>& entries)
    {
        const auto has = [&entries](const char* name) {
            return std::ranges::count(entries, name, &DirEntry::name) > 0;
        };
        if (lacksLogDirContents(entries)) {
            folders_.empty.push_back({.path = dir, .isMountPoint = has(kLostAndFoundDir)});
        } else if (has(kMetaPropertiesFile) || has(kRecoveryPointFile)) {
            folders_.logDirs.push_back(dir);
        }
    }

    /// `belowData` says that a folder above `dir` has Kafka's data.
    void searchDir(const std::string& dir, int depth, bool belowData)
    {
        const Result<std::vector<DirEntry>> entries = top_.names(dir);
        if (!entries) {
            if (!belowData) { // the check of a log dir tells what it cannot read there
                evidence_.unread.push_back(entries.error());
            }
            return;
        }
        if (wasSearched(dir, entries.value())) {
            return;
        }

        noteFolder(dir, entries.value());
        const bool amongData = belowData || holdsKafkaData(entries.value());
        entriesAbove_.push_back(&entries.value());
        for (const DirEntry& entry : entries.value()) {
            if (context_.stopRequested()) {
                break;
            }
            takeEntry(dir, entry, depth, amongData);
        }
        entriesAbove_.pop_back();
    }

    /// Links can form cycles. In an archive, one shows as a folder with the very entries of a folder above it.
    bool wasSearched(const std::string& dir, const std::vector<DirEntry>& entries)
    {
        if (top_.diskPath()) {
            const bool isNew = searchedPaths_.insert(realPath(top_.displayPath(dir)).value_or(dir)).second;
            return !isNew;
        }
        // A single equal entry also occurs without a link, as in kafka/kafka/kafka.
        return entries.size() > 1 &&
               std::ranges::any_of(entriesAbove_, [&entries](const auto* above) { return *above == entries; });
    }

    void takeEntry(const std::string& dir, const DirEntry& entry, int depth, bool amongData)
    {
        if (entry.kind == EntryKind::File) {
            takeFile(joinPath(dir, entry.name), entry.name, amongData);
        } else if (entry.kind == EntryKind::DanglingLink && isNamedLikeEvidence(entry.name)) {
            evidence_.unread.push_back(ioError("open", top_.displayPath(joinPath(dir, entry.name)), ENOENT));
        } else if (entry.kind == EntryKind::Directory && !isSystemDir(entry.name)) {
            // Away from the data, a name such as kafka-1 is that of a host, and not of a partition.
            const bool isPartitionDir = amongData && parsePartitionDirName(entry.name);
            if (!isPartitionDir) {
                enterDir(joinPath(dir, entry.name), depth + 1, amongData);
            }
        }
    }

    void enterDir(const std::string& dir, int depth, bool belowData)
    {
        if (depth > kMaxSearchDepth || ++enteredDirs_ > kMaxSearchedDirs) {
            noteSkipped(dir);
            return;
        }
        searchDir(dir, depth, belowData);
    }

    void takeFile(const std::string& path, std::string_view name, bool amongData)
    {
        const bool isLikely = isNamedLikeEvidence(name);
        if ((amongData && !isLikely) || !isWorthSampling(name)) {
            return;
        }

        likelyFiles_ += isLikely ? 1 : 0;
        const bool isBudgetSpent = isLikely ? likelyFiles_ > kMaxLikelyFiles : sampledBytes_ > kMaxSampledBytes;
        if (isBudgetSpent) {
            noteSkipped(path);
            return;
        }

        const Result<FileContent> content = top_.open(path);
        if (!content) {
            if (isLikely) { // nothing suggests that another file matters
                evidence_.unread.push_back(content.error());
            }
            return;
        }
        if (!isLikely) {
            sampledBytes_ +=
                std::clamp<std::uint64_t>(content.value().size(), kLeastSampledBytes, kEvidenceSampleBytes);
        }
        readFile(path, name, content.value());
    }

    void readFile(const std::string& path, std::string_view name, const FileContent& content)
    {
        const std::string source = joinPath(archiveName_, path);
        const std::size_t listsBefore = evidence_.fileLists.size();

        if (isArchiveOfLogs(name, content)) {
            searchArchive(source, content);
        } else {
            const bool isEvidence = addEvidenceContent(evidence_, content, source, EvidenceOrigin::Found, context_);
            // The lines of a log have no time zone, so the file's time helps to tell whether they precede a repair.
            // noteModifiedTime() asks the file system, which knows nothing of the files in an archive.
            if (isEvidence && top_.diskPath()) {
                noteModifiedTime(evidence_, source, top_.displayPath(path));
            }
        }

        // Where a file list lies tells which log dirs it describes (listed_files.h).
        for (FileList& list : std::span(evidence_.fileLists).subspan(listsBefore)) {
            list.folder = parentPath(top_.displayPath(path));
        }
    }

    void searchArchive(const std::string& source, const FileContent& content)
    {
        const bool isNested = !archiveName_.empty();
        if (isNested || content.size() > kMaxInnerArchiveBytes) {
            evidence_.unread.push_back(makeError(
                Errc::Unsupported, TR("%1 was not unpacked: pass it as a separate path"), {arg::path(source)}));
            return;
        }

        Result<ArchiveTree> read = readArchive(content, source, context_);
        if (!read) {
            evidence_.unread.push_back(read.error());
            return;
        }
        const auto tree = std::make_shared<const ArchiveTree>(std::move(read).value());
        // The search of the archive has budgets of its own.
        EvidenceSearch(evidence_, *archiveDirectory(tree, "", /*hasRootFiles=*/false), context_, source).run();
        if (tree->damage()) {
            evidence_.unread.push_back(*tree->damage());
        }
    }

    void noteSkipped(const std::string& path)
    {
        if (!firstSkipped_) {
            firstSkipped_ = path;
        }
    }

    /// Leaves at most kMostListedUnread entries of this search, of which the last one counts the rest.
    void shortenUnreadAfter(std::size_t unreadBefore)
    {
        if (evidence_.unread.size() <= unreadBefore + kMostListedUnread) {
            return;
        }
        const std::size_t kept = unreadBefore + kMostListedUnread - 1;
        const auto more = static_cast<std::int64_t>(evidence_.unread.size() - kept);
        evidence_.unread.resize(kept);
        evidence_.unread.push_back(
            makeError(Errc::Io, TR("%1 more files or folders were not read"), {arg::count(more)}));
    }

    CaseEvidence& evidence_;
    const Directory& top_;
    const RunContext context_;
    const std::string archiveName_;

    std::set<std::string> searchedPaths_;                    // on disk
    std::vector<const std::vector<DirEntry>*> entriesAbove_; // of the folders from `top_` down to the current one

    SearchedFolders folders_;
    std::size_t enteredDirs_ = 0;
    std::size_t likelyFiles_ = 0;
    std::uint64_t sampledBytes_ = 0;
    std::optional<std::string> firstSkipped_; // the first path that a limit has left out
};

} // namespace

void addEvidenceIn(CaseEvidence& evidence, const Directory& top, const RunContext& context)
{
    EvidenceSearch(evidence, top, context).run();
}

} // namespace core
