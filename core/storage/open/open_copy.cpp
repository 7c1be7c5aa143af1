// Runs after a path has been opened, and finds what the transfer did to the files. CopyInspection examines one
// partition directory, addTransitDamage() those of a log dir, and withFailures() registers what they find with
// ReadFailures, the process-wide record of what could not be read.
//
// Opened is the result of opening a path: a log dir, with `partitionDir` and `file` set if the user named only that
// part. A conversion is a .log file that was treated as text or encoded as text. A placeholder is the small file that
// Git LFS or git-annex leaves in place of the real one. The root files are those at the top of a log dir.

#include "core/storage/open/open_copy.h"

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/format/batch.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/io/pages_behind.h"
#include "core/storage/input/changed_line_ends.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/input/placeholders.h"
#include "core/storage/input/text_conversion.h"
#include "core/storage/input/web_page.h"
#include "core/storage/segment/unfinished_copy.h"

namespace core {

namespace {

constexpr std::size_t kSampledPartitions = 8;
constexpr std::size_t kSampledSegments = 3;
constexpr std::size_t kComparedSegments = 200;

std::optional<TextConversion> conversionOfFile(const Directory& logDir, const std::string& path)
{
    const Result<FileContent> head = logDir.readPart(path, 0, kConversionHeadBytes);
    const Result<FileContent> log = head && mayBeConverted(head.value().bytes()) ? logDir.open(path) : Error{};
    return log ? conversionOfLog(log.value().bytes()) : std::nullopt;
}

/// Reads only a few batches, since most corrupt files were not converted.
std::optional<TextConversion> changedLineEndsAt(const Directory& logDir, const std::string& path, std::uint64_t pos)
{
    constexpr std::size_t kBatches = 3;
    Result<FileContent> part = logDir.readPart(path, pos, kConversionHeadBytes);
    const std::optional<BatchHeader> first = part ? readTornHeader(part.value().bytes()) : std::nullopt;
    if (first && first->size <= kLineEndWindowBytes && kBatches * first->size > kConversionHeadBytes) {
        part = logDir.readPart(path, pos, kBatches * first->size);
    }
    return part ? changedLineEndsOf(part.value().bytes()) : std::nullopt;
}

/// Nobody downloads a log dir file by file. There, such text has overwritten the records, which is for the checks.
bool isFailedDownload(const Directory& logDir, const std::string& path)
{
    const Result<FileContent> head = logDir.hasRootFiles() ? Error{} : logDir.readPart(path, 0, kWebPageHeadBytes);
    return head && isWebPage(head.value().bytes());
}

void addFailedDownloads(std::vector<ReadFailure>& failures, const LoneFile& saved)
{
    for (const DirEntry& entry : namesOrNone(saved, saved.partitionDir())) {
        if (const std::string path = joinPath(saved.partitionDir(), entry.name); isFailedDownload(saved, path)) {
            failures.push_back({saved.displayPath(path), failedDownloadError(saved.displayPath(path))});
        }
    }
}

/// Examines one partition directory for signs that it was altered when it was copied.
class CopyInspection {
public:
    CopyInspection(const Directory& logDir, std::string dir)
        : logDir_(logDir)
        , dir_(std::move(dir))
    {
        for (const DirEntry& entry : namesOrNone(logDir_, dir_)) {
            const FileName name = parseFileName(entry.name);
            if (entry.kind == EntryKind::File && entry.name.starts_with("._")) {
                appleDouble_ = entry.name;
            } else if (entry.kind == EntryKind::File && name.kind == FileKind::Log && name.base &&
                       name.state == FileState::Live) {
                bases_.push_back(*name.base);
            }
        }
        std::ranges::sort(bases_);
    }

    /// `copy` is the folder that the user gave.
    std::optional<Error> damage(const std::string& copy) const
    {
        for (const Offset base : std::span(bases_).first(std::min(bases_.size(), kSampledSegments))) {
            const std::string path = pathOf(base, ".log");
            if (const std::optional<TextConversion> conversion = conversionOfFile(logDir_, path)) {
                // A transfer converts all files alike, whereas people encode or edit them one by one.
                const bool isByHand = conversion == TextConversion::Base64 || conversion == TextConversion::HexDump ||
                                      conversion == TextConversion::ZerosReplaced;
                const bool isOnlyFile = bases_.size() == 1 && logDir_.displayPath(dir_) == copy;
                return conversionError(*conversion, isByHand || isOnlyFile ? logDir_.displayPath(path) : copy);
            }
        }
        if (hasAppleDouble()) {
            return makeError(
                Errc::Io,
                TR("macOS added ._NAME files when %1 was copied. They are not Kafka's files, and they prevent "
                   "the broker from starting. Remove them (find %2 -name '._*' -delete), and check again"),
                {arg::path(copy), arg::name(shellWord(copy))});
        }

        // Mixed logs are only looked for in partitions that came without their log dir.
        return logDir_.hasRootFiles() ? std::nullopt : mixedLogs();
    }

private:
    std::string pathOf(Offset base, const char* suffix) const { return joinPath(dir_, segmentFileName(base, suffix)); }

    bool hasAppleDouble() const
    {
        // The magic number of the AppleDouble format, in which macOS writes the ._NAME files.
        constexpr std::string_view kMagic("\0\x05\x16\x07", 4);
        const Result<FileContent> head =
            appleDouble_.empty() ? Error{} : logDir_.readPart(joinPath(dir_, appleDouble_), 0, kMagic.size());
        return head && textOf(head.value().bytes()) == kMagic;
    }

    /// Finds two partitions that were copied into one folder, where their segments overlap. The offset index is asked
    /// first, because it is cheap to read.
    std::optional<Error> mixedLogs() const
    {
        for (std::size_t i = 0; i + 1 < std::min(bases_.size(), kComparedSegments); ++i) {
            if (indexReaches(bases_[i], bases_[i + 1]) && areOfTwoLogs(bases_[i], bases_[i + 1])) {
                return makeError(Errc::Io,
                                 TR("%1 holds the files of two different logs: segments %2 and %3 have different "
                                    "records at offset %3. Files with the same name have overwritten each other. Do "
                                    "not repair it. Copy each partition again, into a folder of its own"),
                                 {arg::path(logDir_.displayPath(dir_)), bases_[i], arg::offset(bases_[i + 1].value)});
            }
        }
        return std::nullopt;
    }

    bool indexReaches(Offset base, Offset next) const
    {
        const Result<FileContent> file = logDir_.open(pathOf(base, ".index"));
        const OffsetIndexView index(file ? file.value().bytes() : Bytes(), base);
        const std::size_t entries = index.entries();
        if (entries == 0 || index.at(entries - 1).offset < next) {
            return false;
        }

        // The index of some other segment can reach that far too, and is no reason to read this log.
        const OffsetEntry last = index.at(entries - 1);
        const Result<FileContent> log = logDir_.open(pathOf(base, ".log"));
        const std::optional<BatchHeader> batch =
            log ? readBatchHeader(log.value().bytes(), static_cast<std::uint64_t>(last.position)) : std::nullopt;
        return batch && base <= batch->baseOffset && batch->baseOffset <= last.offset;
    }

    /// Whether the segment `base` has a batch of another time at offset `next`, and runs without a gap to the start of
    /// some other segment. An interrupted compaction leaves overlapping segments too, but with records of the same
    /// time. Corrupt offsets would not lead to another segment.
    bool areOfTwoLogs(Offset base, Offset next) const
    {
        const Result<FileContent> outer = logDir_.open(pathOf(base, ".log"));
        const Result<FileContent> inner = logDir_.open(pathOf(next, ".log"));
        const std::optional<BatchHeader> other = outer && inner ? validBatchAt(inner.value().bytes(), 0) : std::nullopt;
        if (!other || other->baseOffset != next) {
            return false;
        }

        const Bytes log = outer.value().bytes();
        PagesBehind pages(outer.value());
        bool differs = false;
        Offset end = base;
        for (auto batch = readBatchHeader(log, 0); batch && batch->baseOffset == end;
             batch = readBatchHeader(log, batch->end())) {
            pages.reached(batch->end());
            end = batch->nextOffset();
            if (batch->baseOffset <= next && next < end) {
                differs = batch->maxTimestamp < other->baseTimestamp || other->maxTimestamp < batch->baseTimestamp;
            }
        }
        return differs && std::ranges::binary_search(bases_, end);
    }

    const Directory& logDir_;
    std::string dir_;
    std::vector<Offset> bases_;
    std::string appleDouble_;
};

/// All partitions of a copy get the same error, which is then listed once.
void addTransitDamage(std::vector<ReadFailure>& failures, const Directory& logDir, const std::string& onlyDir,
                      const std::string& copy)
{
    std::vector<std::string> dirs;
    const std::vector<DirEntry> entries =
        onlyDir.empty() ? namesOrNone(logDir, "") : std::vector{DirEntry{onlyDir, EntryKind::Directory}};
    for (const DirEntry& entry : entries) {
        if (entry.kind == EntryKind::Directory) {
            dirs.push_back(entry.name);
        }
    }

    // Try a sample first, and examine all partitions only if the sample has damage.
    bool found = false;
    for (std::size_t i = 0; i < dirs.size() && !found; i += 1 + dirs.size() / kSampledPartitions) {
        found = CopyInspection(logDir, dirs[i]).damage(copy).has_value();
    }
    for (std::size_t i = 0; found && i < dirs.size(); ++i) {
        if (std::optional<Error> damage = CopyInspection(logDir, dirs[i]).damage(copy)) {
            failures.push_back({logDir.displayPath(dirs[i]), std::move(*damage)});
        }
    }
}

} // namespace

Opened withTransitDamage(Opened opened)
{
    // Without data, or for a single root file such as meta.properties, there is no partition to examine.
    if (opened.match == Opened::Match::Nothing || (opened.what == Opened::What::File && opened.partitionDir.empty())) {
        return opened;
    }
    const std::string path = opened.directory->displayPath(joinPath(opened.partitionDir, opened.file));
    std::vector<ReadFailure> failures;
    for (const LogDirSet::Member& member : logDirsIn(opened.directory)) {
        addTransitDamage(failures, *member.directory, opened.partitionDir,
                         member.directory->displayPath(opened.partitionDir));
        std::ranges::move(placeholdersIn(*member.directory, opened.partitionDir), std::back_inserter(failures));
        if (std::optional<ReadFailure> unfinished = unfinishedCopyIn(member.directory, opened.partitionDir)) {
            failures.push_back(std::move(*unfinished));
        }
        if (const auto* const saved = dynamic_cast<const LoneFile*>(member.directory.get())) {
            addFailedDownloads(failures, *saved);
        }
    }
    // The path only serves as the key under which the failures are registered.
    return withFailures(std::move(opened), "copy:" + path, std::move(failures));
}

void recordIfAlteredInTransit(const Directory& logDir, const std::string& segmentPath, std::uint64_t corruptAt)
{
    std::optional<TextConversion> conversion = conversionOfFile(logDir, segmentPath);
    if (!conversion) {
        conversion = changedLineEndsAt(logDir, segmentPath, corruptAt);
    }
    const std::string path = logDir.displayPath(segmentPath);
    std::optional<Error> error =
        conversion ? conversionError(*conversion, path) : placeholderErrorOf(logDir, segmentPath);
    if (isFailedDownload(logDir, segmentPath)) {
        error = failedDownloadError(path);
    }

    // A new ReadFailures has only those of the open copies and archives, and so what withTransitDamage() has found.
    if (error && ReadFailures().affecting(path).empty()) {
        ReadFailures::record(path, *error);
    }
}

Opened withFailures(Opened opened, const std::string& path, std::vector<ReadFailure> failures)
{
    struct Holder {
        std::shared_ptr<const Directory> directory;
        std::vector<ReadFailure> failures;
    };
    // recordArchive() serves any input that stays open. Null drops the failures of an earlier opening of this path.
    if (failures.empty()) {
        ReadFailures::recordArchive(path, nullptr);
        return opened;
    }

    // The pointers below share the ownership of the holder, so the failures live exactly as long as the directory.
    const auto holder = std::make_shared<const Holder>(Holder{opened.directory, std::move(failures)});
    ReadFailures::recordArchive(path, {holder, &holder->failures});
    opened.directory = {holder, holder->directory.get()};
    if (opened.logDirs != nullptr) {
        opened.logDirs = {holder, opened.logDirs.get()};
    }
    return opened;
}

} // namespace core
