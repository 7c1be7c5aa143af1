#include "core/diagnosis/log_answers/removed_cause.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/copies/listed_owners_check.h"
#include "core/diagnosis/log_answers/line_outcome.h"

namespace core {

namespace {

bool namesFileBelow(const LogMatch& match, const std::string& logDirPath)
{
    return (' ' + match.last.text + ' ' + match.last.cause).find(' ' + logDirPath + '/') != std::string::npos;
}

bool isAboutDeniedAccess(const LogMessage& message)
{
    return &message == &logMessage("permission-denied");
}

/// The checks take the owner of a log directory for the broker's user. A broker that runs as someone else would have
/// failed at the lock file, without ever reaching a partition.
bool hasUsedLogDir(const LoggedLine& line)
{
    const auto isInPartition = [](const LogPlace& place) { return !place.dir.empty(); };
    return std::ranges::any_of(line.match.places, isInPartition) || line.story->lastGoodStart.time != 0;
}

/// Every archive of the collector has the top-level files, and the owners and modes of all files.
bool wouldArchiveShowCause(const LogMatch& match, const CollectedLogDir& collected, const Case& subject)
{
    // A pasted line may be newer than the archive.
    if (!match.inServerLog || !namesFileBelow(match, collected.pathOnHost)) {
        return false;
    }
    if (isAboutDeniedAccess(*match.message)) {
        return listGrantsAllAccess(collected, subject.given().brokerUid);
    }
    const auto isTopLevelFile = [](const LogPlace& place) { return isRootFile(parseFileName(place.file).kind); };
    return !match.places.empty() && std::ranges::all_of(match.places, isTopLevelFile);
}

} // namespace

bool wouldCauseShow(const LoggedLine& line, const Case& subject, const Coverage& coverage)
{
    const LogMessage& message = *line.match.message;
    const auto needsBatches = [&message](const CheckInfo& check) {
        return check.depth != Depth::Glance && isAmong(check.id, message.findings);
    };
    const bool hasSeenAllFiles = !coverage.filtered && coverage.otherPartitions == 0 && coverage.unreadable.empty();
    if (line.broker == nullptr || !hasSeenAllFiles || std::ranges::any_of(allChecks(), needsBatches)) {
        return false;
    }
    // A broker that still runs keeps the log directory offline until its restart.
    if (line.broker->wasRunning() || (isAboutDeniedAccess(message) && !hasUsedLogDir(line))) {
        return false;
    }

    // Any other copy has other owners and another disk than the files that the broker failed on.
    return std::ranges::any_of(line.broker->logDirs, [&](std::size_t logDir) {
        if (const CollectedLogDir* const collected = collectedLogDirOf(subject, logDir)) {
            return wouldArchiveShowCause(line.match, *collected, subject);
        }
        const std::optional<std::string> path = subject.logDirs()[logDir].directory->diskPath();
        return path && namesFileBelow(line.match, *path);
    });
}

} // namespace core
