#include "core/diagnosis/log_answers/same_event.h"

#include <algorithm>
#include <array>

#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/base/release_rules.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/settings/broker_settings.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log_answers/logged_cause.h"
#include "core/diagnosis/replicas/stranded_records.h"

namespace core {

namespace {

/// A message with several causes, of which the files can show only these. So sound files do not refute it, as they do
/// with the column `findings`.
struct PredictedFailure {
    std::string_view message;
    FindingSet findings;
    bool stopsAllNodes = false;
};

constexpr auto kPredictedFailures = std::to_array<PredictedFailure>({
    {.message = "identity-mismatch", .findings = kDisksOfOtherBrokers},
    {.message = "zookeeper-cluster-changed", .findings = kDisksOfOtherBrokers},
    {.message = "broker-id-changed", .findings = kDisksOfOtherBrokers},
    {.message = "producer-state-not-replayed", .findings = kMayRejectOldMarker},
    {.message = "log-loading-failed", .findings = {.ids = "dir-unknown-to-version"}},
    {.message = "invalid-number", .findings = {.ids = "dir-unknown-to-version"}},
    {.message = "quorum-unreachable", .findings = kReplacedVoter, .stopsAllNodes = true},
});

bool predictsLoggedFailure(const Finding& problem, const LoggedLine& line, const Case& subject)
{
    const auto isThisPair = [&](const PredictedFailure& row) {
        return row.message == line.match.message->id && isAmong(problem.id, row.findings) &&
               (row.stopsAllNodes || &subject.brokerOf(problem.logDir) == line.broker);
    };
    return isAtLeast(problem.severity, Severity::Offline) && std::ranges::any_of(kPredictedFailures, isThisPair);
}

bool isFailureOnWrongPath(const LogMatch& match)
{
    const std::string_view id = match.message->id;
    return id == "invalid-directory-name" || id == "not-formatted";
}

bool isSignOfEmptyStart(const LogMatch& match)
{
    const LogMessage* const message = match.message;
    const std::string_view id = message->id;
    return message == &kRestartedEmpty || message == &kCreatedAnew || message == &kCreatedAtStart ||
           id == "no-meta-properties";
}

bool isPartitionIn(const CaseLogDir& logDir, const LogPlace& place)
{
    return !place.dir.empty() && logDir.directory->names(place.dir);
}

/// Whether the text has this path or one below it, so that /data is not found in /data1.
bool hasPathOrBelow(std::string_view text, const std::string& path)
{
    return !path.empty() && std::ranges::any_of(piecesOf(text, " ,:=()[]'\""), [&path](std::string_view word) {
        return word == path || word.starts_with(path + '/');
    });
}

/// The fix for another program's directory moves the data one level down, so that both then lie side by side.
bool namesSiblingOf(const LogMatch& match, const LogDirUse& use)
{
    const std::string above = parentPath(use.path);
    if (match.message != &logMessage("invalid-directory-name") || std::ranges::count(use.configured, above) > 0) {
        return false;
    }
    const std::string text = match.last.text + ' ' + match.last.cause;
    return std::ranges::any_of(piecesOf(text, " ,"), [&](std::string_view word) {
        const std::string path(word);
        return path.starts_with('/') && parentPath(path) == above && std::ranges::count(use.configured, path) == 0;
    });
}

/// A partition whose only in-sync replica is on a failed disk loses its leader.
bool followsFromFailedDisk(const LoggedLine& line, const Finding& problem, const Case& subject)
{
    const LogMatch& match = line.match;
    const LogMatch& failure = line.story->matches.front();
    const auto isOnThatDisk = [&](const LogPlace& place) {
        return isPartitionIn(subject.logDirs()[problem.logDir], place);
    };
    const bool isThatFailure = failure.role == MessageRole::TookDirOffline && problem.severity == Severity::Offline;
    return isThatFailure && match.message->impact == Impact::Unavailable && match.last.at > failure.last.at &&
           !match.places.empty() && std::ranges::all_of(match.places, isOnThatDisk);
}

} // namespace

bool areOfSameEvent(const LoggedLine& line, const Finding& problem, const Case& subject)
{
    const LogMatch& match = line.match;
    if (isAmong(problem.id, kLogDirLeftBehind)) {
        const CaseLogDir& left = subject.logDirs()[problem.logDir];
        const bool isOfThatStart = problem.severity == Severity::Fatal
                                       ? isFailureOnWrongPath(match) || isSignOfEmptyStart(match)
                                       : isSignOfEmptyStart(match) && left.use.wasAbandoned;
        return left.isUnused() && isOfThatStart && storyOfLogDir(subject, problem.logDir) == line.story;
    }
    if (predictsLoggedFailure(problem, line, subject) || isLeftByFailedIndexWrite(problem, line, subject)) {
        return true;
    }
    if (&subject.brokerOf(problem.logDir) != line.broker) {
        return false;
    }

    if (problem.has(Trait::ForeignTopicId) && match.message == &logMessage("topic-id-mismatch")) {
        return std::ranges::count(match.places, lastName(problem.partition()), &LogPlace::dir) > 0;
    }
    return isLeftByLoggedAct(problem, match) || followsFromFailedDisk(line, problem, subject);
}

bool isLeftByFailedIndexWrite(const Finding& problem, const LoggedLine& line, const Case& subject)
{
    return line.match.message->id == std::string_view("mapped-file-fault") &&
           isAmong(problem.id, kOffsetWrittenAgain) && isProblem(problem) &&
           &subject.brokerOf(problem.logDir) == line.broker &&
           std::ranges::count(line.match.places, lastName(problem.dir), &LogPlace::dir) > 0;
}

bool namesFileOf(const LogPlace& place, const Finding& finding)
{
    return !place.file.empty() && place.file == lastName(finding.file) && place.dir == lastName(finding.dir);
}

bool namesOtherCheckpoint(const LogPlace& place, const Finding& finding)
{
    constexpr std::string_view kSuffix = "-checkpoint";
    return place.file.ends_with(kSuffix) && finding.file.ends_with(kSuffix) && place.file != lastName(finding.file);
}

bool isCuredByUpgrade(const LoggedLine& line)
{
    if (line.broker == nullptr || line.match.message != &logMessage("producer-state-not-replayed")) {
        return false;
    }
    const auto rejectsMarker = [](const Release& release) { return rulesOf(release).oldMarkerEpochThrows; };
    const Settings& now = line.broker->settings;
    const bool mayHaveBeenOld = !line.story->release || rejectsMarker(*line.story->release);
    return mayHaveBeenOld && now.isReleaseGiven() && !rejectsMarker(now.release);
}

std::optional<std::size_t> logDirOfLine(const LoggedLine& line, const Case& subject)
{
    if (line.broker == nullptr) {
        return std::nullopt;
    }
    std::vector<std::size_t> disks = line.broker->logDirs;
    std::erase_if(disks, [&subject](std::size_t i) {
        return !subject.logDirs()[i].isInView() || subject.logDirs()[i].isUnused();
    });

    // "All log dirs in /a, /b have failed" names no single one.
    const std::string text = line.match.last.text + ' ' + line.match.last.cause;
    const auto isNamed = [&](std::size_t i) { return hasPathOrBelow(text, subject.logDirs()[i].use.path); };
    if (std::ranges::count_if(disks, isNamed) == 1) {
        return *std::ranges::find_if(disks, isNamed);
    }

    for (const LogPlace& place : line.match.places) {
        for (const std::size_t logDir : disks) {
            if (isPartitionIn(subject.logDirs()[logDir], place)) {
                return logDir;
            }
        }
    }
    return std::nullopt;
}

bool isAboutFormerLogDirs(const LoggedLine& line, const Case& subject)
{
    if (!isFailureOnWrongPath(line.match)) {
        return false;
    }
    const std::vector<std::string> former = configuredDirsIn(line.story->printed);
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const LogDirUse& use = subject.logDirs()[i].use;
        if (use.state != LogDirUse::State::InUse || use.path.empty() || storyOfLogDir(subject, i) != line.story) {
            continue;
        }
        // An excerpt of a server log has no settings.
        if (former.empty() ? namesSiblingOf(line.match, use) : std::ranges::count(former, use.path) == 0) {
            return true;
        }
    }
    return false;
}

bool isTopicIdSettled(const LoggedLine& line, const Case& subject)
{
    const LogMatch& match = line.match;
    if (match.message != &logMessage("topic-id-mismatch") || line.broker == nullptr || match.places.empty()) {
        return false;
    }

    const auto hasOldIdAside = [&](const LogPlace& place) {
        return std::ranges::any_of(subject.directoriesOf(line.broker->logDirs), [&place](const auto& logDir) {
            return logDir->open(joinPath(place.dir, kOldTopicIdFile)) &&
                   !logDir->open(joinPath(place.dir, kPartitionMetadataFile));
        });
    };
    return line.story->lastGoodStart > lastMomentOf(match) ||
           (!match.morePlaces && std::ranges::all_of(match.places, hasOldIdAside));
}

} // namespace core
