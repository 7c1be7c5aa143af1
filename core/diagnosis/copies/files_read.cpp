// Users often pass only a part of a broker's files. A file that the broker has and the copy lacks is "not sent", and is
// neither damaged nor intact. The functions here keep an answer from drawing conclusions about such files.
//
// The case (`subject`) is everything that the user gave, and Coverage records what a check has read of it. A LogPlace
// is the partition, file, segment or offset that a line of a server log names. An account says what became of every
// offset of a replica, and a placeholder is a Git LFS or git-annex pointer in place of a file.

#include "core/diagnosis/copies/files_read.h"

#include <algorithm>

#include "core/case/unsent_files.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/copies/checked_account.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/io/read_failures.h"

namespace core {

namespace {

constexpr FindingSet kSayNotSent{.ids = "segments-not-sent files-not-sent"};

/// A group that stands beyond the log end has read records that the log no longer has.
OffsetSet offsetsThatOnlyGroupShows(const Finding& finding)
{
    const std::optional<TextArg> end = finding.evidence.find("logEnd");
    const std::optional<TextArg> committed = finding.evidence.find("committedOffset");
    if (!isAmong(finding.id, kGroupBeyondEnd) || !end || !committed) {
        return {};
    }
    return OffsetSet({OffsetSpan{Offset{end->number}, Offset{committed->number}}});
}

/// Returns nothing if the files that `place` names in this partition dir are here.
std::optional<UnsentPlace> unsentInPartition(const Case& subject, std::size_t logDir, const std::string& dir,
                                             const LogPlace& place)
{
    const std::shared_ptr<const Directory>& directory = subject.logDirs()[logDir].directory;
    const Result<PartitionDir> partition = glancePartition(directory, dir, std::make_shared<const RootState>());
    UnsentPlace whole{.logDir = logDir, .dir = dir};
    if (!partition) {
        return lacksSegments(subject, logDir, dir) ? std::optional(whole) : std::nullopt;
    }

    // Placeholders and the cut of an archive are read failures.
    const bool didNotArrive = !ReadFailures().affecting(directory->displayPath(dir)).empty();
    const FileKind kind = parseFileName(place.file).kind;
    const bool namesSmallFile = kind != FileKind::Log && kind != FileKind::Foreign;
    if (didNotArrive || (namesSmallFile && isKindNotSent(subject, logDir, dir, kind))) {
        return whole;
    }

    // If no .log file was sent, the indexes show which segments the broker has. Otherwise its file list does.
    const bool hasNoLog =
        isLogNotSent(subject, logDir, dir) || (partition.value().segments.empty() && segmentsWereNotSent(subject));
    const std::vector<Segment> unsent =
        hasNoLog ? segmentsOfOrphanIndexes(partition.value()) : unsentSegments(subject, logDir, partition.value());
    if (!hasNoLog && unsent.empty()) {
        return std::nullopt;
    }

    // Find the segment that the line is about among all that the broker has, sent or not.
    const std::optional<Offset> offset = place.segment ? place.segment : place.offset;
    const PartitionDir onBroker = withUnsent(partition.value(), unsent);
    const Segment* const segment = offset ? onBroker.segmentOf(*offset) : nullptr;
    if (segment == nullptr) {
        return whole;
    }
    if (!std::ranges::binary_search(unsent, segment->base, {}, &Segment::base)) {
        return std::nullopt;
    }
    return UnsentPlace{.logDir = logDir, .dir = dir, .segment = segment->base};
}

std::optional<UnsentPlace> firstUnsentPartition(const Case& subject, std::size_t logDir, const LogPlace& place)
{
    const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
    if (!listing) {
        return std::nullopt;
    }
    for (const std::string& dir : listing.value().partitionDirs) {
        if (std::optional<UnsentPlace> unsent = unsentInPartition(subject, logDir, dir, {.file = place.file})) {
            return unsent;
        }
    }
    return std::nullopt;
}

} // namespace

bool saysNotSent(const Finding& finding)
{
    return isAmong(finding.id, kSayNotSent);
}

bool showBrokerIntact(std::span<const Finding> findings, const Case& subject, const Broker& broker)
{
    return std::ranges::none_of(findings, [&](const Finding& each) {
        return (isProblem(each) || saysNotSent(each)) && &subject.brokerOf(each.logDir) == &broker;
    });
}

UncomparedSources uncomparedSourcesOf(const Case& subject, const Assessment& assessment, const Finding& finding)
{
    const ReplicaKey replica{finding.logDir, lastName(finding.partition())};
    const auto survey = std::ranges::find_if(assessment.replicas, [&replica](const SurveyedPartition& each) {
        return each.partition.name == replica.partitionDir &&
               std::ranges::count(each.partition.replicas, replica.logDir, &ReplicaState::logDir) > 0;
    });

    const SurveyedPartition* const surveyed = survey != assessment.replicas.end() ? &*survey : nullptr;
    const OffsetSet lacking = offsetsWithoutSource(replica.logDir, checkedAccountOf(assessment, replica), surveyed);
    return uncomparedSourcesOf(subject, replica, lacking | offsetsThatOnlyGroupShows(finding), surveyed);
}

UncomparedSources UncomparedSourcesCache::of(const Finding& finding)
{
    if (!offsetsThatOnlyGroupShows(finding).empty()) {
        return uncomparedSourcesOf(case_, assessment_, finding);
    }
    const auto [known, isNew] = byReplica_.try_emplace({finding.logDir, lastName(finding.partition())});
    if (isNew) {
        known->second = uncomparedSourcesOf(case_, assessment_, finding);
    }
    return known->second;
}

bool wereAllReplicasRead(const Case& subject, const Assessment& assessment, const Finding& finding)
{
    return assessment.coverage.isComplete() && uncomparedSourcesOf(subject, assessment, finding).isNone();
}

std::vector<UnsentPlace> unsentAt(const Case& subject, const LogPlace& place)
{
    std::vector<UnsentPlace> all;
    if (isRootFile(parseFileName(place.file).kind)) {
        return all;
    }

    const std::string dir = lastName(place.dir);
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        const std::optional<UnsentPlace> unsent =
            dir.empty() ? firstUnsentPartition(subject, logDir, place) : unsentInPartition(subject, logDir, dir, place);
        if (unsent) {
            all.push_back(*unsent);
        }
    }
    return all;
}

} // namespace core
