// A file that cannot be read looks missing or cut off to a check. Each failed read is recorded in ReadFailures, and
// this file decides by the paths which findings it may have caused. The caller drops those, and the failure is listed
// in Coverage instead, which is the record of what the check has not read.
//
// A failure's `path` is a file, a directory or an archive. For an archive, `member` is the corrupt member, and
// `othersPresent` says that no other is missing, as some are after a cut. Root files are those directly in a log dir.
// The inventory is the list of given paths that could not be used.

#include "core/diagnosis/copies/unread_data.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// Root files and internal topics are consulted for every partition.
bool isSharedByPartitions(const std::string& path, const std::string& root)
{
    return path.starts_with(joinPath(root, "__")) ||
           (parentPath(path) == root && isRootFile(parseFileName(path.substr(path.rfind('/') + 1)).kind));
}

/// Offset and time indexes are checked against their log. Of the root files, only the recovery point matters to them.
bool isIrrelevantTo(const Finding& finding, const std::string& path)
{
    const FileKind kind = parseFileName(path.substr(path.rfind('/') + 1)).kind;
    return isRootFile(kind) && kind != FileKind::RecoveryPointCheckpoint &&
           finding.has(Trait::OffsetIndex | Trait::TimeIndex);
}

/// The walk tells the unreadable bytes of a segment from corrupt ones, and reads the rest.
bool isSteppedOver(const ReadFailure& failure)
{
    return failure.isOfDisk && failure.path.ends_with(".log");
}

/// An archive can hold several brokers, which are compared with each other.
bool isConsultedFor(const std::string& member, const std::string& partitionDir)
{
    const std::string dir = parentPath(member);
    return partitionDir.empty() || dir.ends_with('/' + partitionDir) || isSharedByPartitions(member, dir) ||
           isSharedByPartitions(member, parentPath(dir));
}

/// A failure has the path by which its file was opened, which may or may not be resolved.
std::vector<std::string> placesReadFor(const Case& subject)
{
    std::vector<std::string> named = subject.paths();
    named.push_back(subject.backupRoot());
    for (const auto& [path, source] : subject.evidence().filesOnDisk) {
        named.push_back(path);
    }
    for (const CaseLogDir& logDir : subject.logDirs()) {
        named.push_back(logDir.directory->displayPath(""));
    }

    std::vector<std::string> places = named;
    for (const std::string& path : named) {
        places.push_back(realPath(path).value_or(path));
    }
    return places;
}

} // namespace

bool restsOnUnreadData(const Finding& finding, const Directory& logDir, const ReadFailures& failures)
{
    const std::string root = logDir.displayPath("");
    const std::vector<ReadFailure> failed = failures.affecting(root);
    if (failed.empty() || finding.has(Trait::ReadError) || isAmong(finding.id, kDeniedAccess)) {
        return false;
    }

    const std::string file = logDir.displayPath(joinPath(finding.dir, finding.file));
    const std::string& dir = finding.partition();
    const std::string partition = dir.empty() ? "" : logDir.displayPath(dir);
    // Such a finding rests on the bytes of one file, and holds although other files are unreadable.
    const bool needsOnlyOwnFile = finding.has(Trait::OwnBytes);
    const auto mayCauseFinding = [&](const ReadFailure& failure) {
        if (needsOnlyOwnFile && isSteppedOver(failure)) {
            return !finding.has(Trait::CorruptLog | Trait::WrongCrc) && failure.path == file;
        }
        if (needsOnlyOwnFile) {
            return isAtOrBelow(file, failure.member.value_or(failure.path));
        }
        if (isIrrelevantTo(finding, failure.othersPresent ? failure.member.value_or("") : failure.path)) {
            return false;
        }
        if (failure.member && failure.othersPresent) { // only this member of an archive is corrupt
            return isAtOrBelow(file, *failure.member) || isAtOrBelow(*failure.member, partition) ||
                   isConsultedFor(*failure.member, dir);
        }
        return isAtOrBelow(file, failure.path) || isAtOrBelow(failure.path, partition) ||
               isSharedByPartitions(failure.path, root);
    };

    // A full list has dropped further failures, which may concern any file.
    return failed.size() >= ReadFailures::kMaxKept || std::ranges::any_of(failed, mayCauseFinding);
}

std::vector<ReadFailure> failuresOfPartition(const Directory& logDir, const std::string& dir,
                                             const ReadFailures& failures)
{
    const std::string root = logDir.displayPath("");
    const std::string partition = logDir.displayPath(dir);
    std::vector<ReadFailure> found = failures.affecting(root);
    if (found.size() < ReadFailures::kMaxKept) {
        std::erase_if(found, [&](const ReadFailure& failure) {
            return !isAtOrBelow(failure.path, partition) && !isAtOrBelow(partition, failure.path) &&
                   !isSharedByPartitions(failure.path, root);
        });
    }
    return found;
}

bool hasUnusableFile(const PartitionDir& partition, const ReadFailures& failures)
{
    const std::string path = partition.directory->displayPath(partition.dir);
    return std::ranges::any_of(failures.affecting(path), [&path](const ReadFailure& failure) {
        const bool isOfArchive = failure.member.has_value();
        // The account has a state for what the disk fails to read in a file, but not for a listing.
        const bool isAccountedFor = failure.isOfDisk && failure.path != path;
        return !isOfArchive && !isAccountedFor && isAtOrBelow(failure.path, path);
    });
}

std::vector<Error> unexplained(const std::vector<Unread>& inventory, std::span<const Finding> findings)
{
    const auto nameOf = [](const std::string& path) {
        const std::filesystem::path normal = std::filesystem::path(path + '/').lexically_normal();
        return normal.parent_path().filename().string();
    };
    std::set<std::string> explained; // a finding names it relative to the other log dirs
    for (const Finding& finding : findings) {
        if (const auto folder = finding.has(Trait::Replicas) ? finding.evidence.find("folder") : std::nullopt) {
            explained.insert(nameOf(folder->text));
        }
    }
    std::vector<Error> errors;
    for (const Unread& unread : inventory) {
        if (unread.kind != Unread::Kind::EmptyFolder || !explained.contains(nameOf(escapeName(unread.path)))) {
            errors.push_back(unread.why);
        }
    }
    return errors;
}

void addReadFailures(Coverage& coverage, const std::vector<ReadFailure>& failures)
{
    for (const ReadFailure& failure : failures) {
        coverage.addUnreadable(failure.error);
        // The error of an unfinished copy, which is cut off too, already says what to do.
        const bool isOfArchive = failure.error.code != Errc::Unsupported;
        if (const bool isCutOff = failure.member && !failure.othersPresent; isCutOff && isOfArchive) {
            coverage.unreadable.push_back(
                sentence(TR("The archive is incomplete, and the rest was not sent. Ask for it again.")));
        }
    }
    std::set<std::string> listed;
    std::erase_if(coverage.unreadable, [&](const Text& gap) { return !listed.insert(english(gap)).second; });
}

std::vector<Error> readErrorsOf(const Case& subject, const ReadFailures& failures)
{
    std::vector<Error> errors;
    for (const Unread& unread : subject.unread()) {
        if (unread.kind == Unread::Kind::Evidence && unread.why.code == Errc::Io) {
            errors.push_back(unread.why);
        }
    }

    // The failures are those of the whole process, in which another window can have another case.
    const std::vector<ReadFailure> failed = failures.ofReads();
    const std::vector<std::string> places = failed.empty() ? std::vector<std::string>() : placesReadFor(subject);
    for (const ReadFailure& failure : failed) {
        const auto hasIt = [&failure](const std::string& place) { return isAtOrBelow(failure.path, place); };
        if (failure.error.code == Errc::Io && std::ranges::any_of(places, hasIt)) {
            errors.push_back(failure.error);
        }
    }
    return errors;
}

} // namespace core
