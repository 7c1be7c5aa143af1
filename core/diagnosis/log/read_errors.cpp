#include "core/diagnosis/log/read_errors.h"

#include "core/diagnosis/check_support/check_context.h"
#include "core/format/file_name.h"
#include "core/io/unreadable_pages.h"
#include "core/storage/input/lone_file.h"

namespace core {

namespace {

/// Returns "dir/file", "dir" or "file", and nothing for the log dir itself.
std::string nameInLogDir(const Directory& logDir, const std::string& path)
{
    if (const auto* const renamed = dynamic_cast<const RenamedFiles*>(&logDir)) {
        const Result<std::vector<DirEntry>> files = renamed->list(renamed->partitionDir());
        for (const DirEntry& file : files ? files.value() : std::vector<DirEntry>()) {
            if (std::string name = joinPath(renamed->partitionDir(), file.name); logDir.displayPath(name) == path) {
                return name;
            }
        }
    }
    return path.substr(std::min(path.find_first_not_of('/', logDir.displayPath("").size()), path.size()));
}

Finding readErrorIn(const std::string& inLogDir, const std::string& path)
{
    const std::size_t slash = inLogDir.rfind('/');
    const std::string name = inLogDir.substr(slash + 1);
    const FileName parsed = parseFileName(name);
    FindingDraft finding(kReadErrorFinding, parsed.kind == FileKind::Log ? Severity::Loss : Severity::Offline);
    finding.segment = parsed.base;
    if (slash != std::string::npos) {
        finding.dir = inLogDir.substr(0, slash);
        finding.file = name;
    } else if (name.empty() || parsePartitionDirName(name)) {
        finding.dir = name;
        finding.variant("directory");
    } else {
        finding.file = name;
    }

    // A file that cannot even be opened has no positions.
    if (const std::vector<ByteSpan> runs = UnreadablePages(stampOf(path)).in({0, UINT64_MAX}); !runs.empty()) {
        PlaceList places;
        for (const ByteSpan& run : runs) {
            places.add({run.from, run.size(), std::nullopt});
        }
        addUnreadableRuns(finding, runs);
        addPlaces(finding, std::move(places));
    }
    return std::move(finding).finish();
}

} // namespace

void addUnreadableRuns(FindingDraft& finding, const std::vector<ByteSpan>& runs)
{
    std::uint64_t bytes = 0;
    for (const ByteSpan& run : runs) {
        bytes += run.size();
    }
    finding.variant("located").fact("from", runs.front().from).fact("bytes", bytes).fact("readErrors", runs.size());
}

std::vector<Finding> checkReadErrors(const Directory& logDir, const ReadFailures& failures,
                                     const std::set<std::string>& reported)
{
    const std::string root = logDir.displayPath("");
    std::vector<Finding> findings;
    for (const ReadFailure& failure : failures.ofReads()) {
        if (failure.isOfDisk && isAtOrBelow(failure.path, root) && !reported.contains(failure.path)) {
            findings.push_back(readErrorIn(nameInLogDir(logDir, failure.path), failure.path));
        }
    }
    return findings;
}

} // namespace core
