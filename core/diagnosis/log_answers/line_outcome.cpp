// Calling an error over when it is not would send the user away from a broken cluster, so each kind of message needs
// its own evidence:
//   - A failed startup, thread, disk or log directory needs a later startup that succeeded. Sound files are not enough.
//   - Corrupt bytes need a log that shows the file rebuilt, or a check that has read those bytes since, on every
//     replica that could have served them. If the broker failed to read its own files, a repair or a startup must
//     follow.
//   - A loss never ends. It stops being an alarm when the files explain it, or when it is old and nothing can be saved.
//
// A log has no time zone. Its times are therefore compared with those of other logs, but with those of the files only
// where no time zone can change the result.

#include "core/diagnosis/log_answers/line_outcome.h"

#include <algorithm>

#include "core/base/clock.h"
#include "core/case/case_evidence.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/brokers/history_check.h"
#include "core/diagnosis/copies/short_reads.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log_answers/line_in_case.h"
#include "core/diagnosis/log_answers/unread_crcs.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

using LineState = LineOutcome::State;

/// Whether the message has stopped something that only a startup sets going again.
bool needsLaterStartup(const LogMatch& match)
{
    const LogMessage& message = *match.message;
    const bool stoppedBrokerOrDir = match.ending || explainsFailure(match.role);
    const bool stoppedCleaner = match.last.event == RunEvent::CleanerFailed || message.impact == Impact::Compaction;
    return stoppedBrokerOrDir || stoppedCleaner || endOfMessage(message) == EndedBy::Startup;
}

/// A wait for another node ends when the same run becomes ready. A failure takes a new run, since a broker becomes
/// ready without a failed log directory or thread too.
bool hasStartedSince(const LoggedLine& line)
{
    const LogMoment last = lastMomentOf(line.match);
    const bool onlyWaited = delaysStart(line.match.message->impact) && !line.match.ending;
    return (onlyWaited ? line.story->lastReady : line.story->lastGoodStart) > last;
}

Text laterStartupSentence(std::int64_t readyTime)
{
    if (readyTime == 0) {
        return sentence(TR("The broker started successfully afterwards."));
    }
    return sentence(TR("The broker started successfully afterwards, at %1."), {loggedTime(readyTime)});
}

/// Whether the line is about the author's own files. A follower or a consumer reports what any replica may have sent.
bool isAboutOwnFiles(const LoggedLine& line)
{
    const LogMatch& match = line.match;
    const Impact impact = match.message->impact;
    const bool mayBeOfPeer = impact == Impact::Reads || impact == Impact::Replication;
    return !mayBeOfPeer || match.last.ofOwnRead || match.ending || match.last.event == RunEvent::CleanerFailed;
}

/// Whether the records of a partition would show what the message is about.
bool needsRecords(const LogMessage& message)
{
    const EndedBy end = endOfMessage(message);
    const bool mayBeCorruption = message.findings.traits.hasAny(Trait::CorruptLog) && end != EndedBy::Truncation;
    return end == EndedBy::SoundBytes || end == EndedBy::Rebuild || mayBeCorruption;
}

std::optional<std::size_t> logDirWithPartition(const Case& subject, const Broker& broker, const std::string& dir)
{
    for (const std::size_t logDir : broker.logDirs) {
        const CaseLogDir& candidate = subject.logDirs()[logDir];
        if (!dir.empty() && !candidate.isUnused() && candidate.directory->names(dir)) {
            return logDir;
        }
    }
    return std::nullopt;
}

std::optional<ClusterPartition> assignedReplicasOf(const Case& subject, const std::string& dir)
{
    for (const Broker& broker : subject.brokers()) {
        if (const std::optional<Assignment> assignment = assignmentIn(subject, broker.cluster.get(), dir, {})) {
            return assignment->state;
        }
    }
    return std::nullopt;
}

/// The brokers whose files the line may be about, as far as they are in the case.
std::vector<const Broker*> possibleSourcesOf(const LoggedLine& line, const Case& subject)
{
    const bool hasKnownAuthor = line.broker != nullptr || line.story->nodeId;
    std::vector<const Broker*> brokers;
    for (const Broker& broker : subject.brokers()) {
        if (&broker == line.broker || !hasKnownAuthor || !isAboutOwnFiles(line)) {
            brokers.push_back(&broker);
        }
    }
    return brokers;
}

/// Whether a server log of the broker, which was collected with its files, goes on until `time`.
bool hasLogReaching(const Broker& broker, std::int64_t time, const Case& subject)
{
    return std::ranges::any_of(subject.evidence().logs, [&](const LogDigest& log) {
        const bool isOwn = log.nodeId ? log.nodeId == broker.nodeId : subject.brokers().size() == 1;
        const bool isMoreThanExcerpt = log.end.line > kLongestExcerpt || !log.readyTimes.empty();
        return log.ofBroker && isOwn && isMoreThanExcerpt && log.end.time >= time;
    });
}

bool mayFilesPredateLine(const Broker& broker, const LogMatch& match, const Case& subject)
{
    constexpr std::int64_t kMostAheadOfUtcMs = std::int64_t{14} * 3'600'000;
    constexpr std::int64_t kMostBehindUtcMs = std::int64_t{12} * 3'600'000;
    const std::int64_t loggedAt = lastMomentOf(match).time;
    if (broker.time && loggedAt > broker.time->value + kMostAheadOfUtcMs) {
        return true;
    }
    // People collect files because of an error, so a line without a time is taken to be the earlier of the two.
    const bool hasTime = loggedAt != 0;
    if (match.inServerLog || broker.running || !hasTime) {
        return false;
    }

    // A pasted time has no zone.
    const bool isEarlierInAnyZone = broker.time && loggedAt + kMostBehindUtcMs <= broker.time->value;
    return !isEarlierInAnyZone && !hasLogReaching(broker, loggedAt, subject);
}

/// Whether the replica has the segment and the offset that a line names. Each replica rolls its own segments, so the
/// name of a segment is only an offset unless the line is about this replica (`isOwn`).
bool hasBytesAt(const CaseLogDir& logDir, const LogPlace& place, bool isOwn)
{
    if (!place.segment && !place.offset) {
        return true;
    }
    const Result<PartitionDir> partition = glancePartition(logDir.directory, place.dir, std::make_shared<RootState>());
    if (!partition) {
        return false;
    }
    if (isOwn && place.segment) {
        const bool hasSegment = partition.value().segment(*place.segment) != nullptr;
        if (!hasSegment || !place.offset) {
            return hasSegment;
        }
    }
    const Offset offset = place.offset ? *place.offset : *place.segment;
    return partition.value().segmentOf(offset) != nullptr && glanceLogEnd(partition.value()) > offset;
}

/// Whether a replica that the line may be about lacks the segment or the offset that it names.
bool areNamedBytesGone(const LoggedLine& line, const Case& subject)
{
    for (const Broker* const broker : possibleSourcesOf(line, subject)) {
        for (const LogPlace& place : line.match.places) {
            const std::optional<std::size_t> logDir = logDirWithPartition(subject, *broker, place.dir);
            if (logDir && !hasBytesAt(subject.logDirs()[*logDir], place, isAboutOwnFiles(line))) {
                return true;
            }
        }
    }
    return false;
}

/// Says why valid files prove nothing about the line. Empty if they are the ones to ask.
Text whyFilesCannotTell(const LoggedLine& line, const Case& subject)
{
    const auto mayPredate = [&](const Broker* broker) { return mayFilesPredateLine(*broker, line.match, subject); };
    if (std::ranges::any_of(possibleSourcesOf(line, subject), mayPredate)) {
        return sentence(TR("These files may have been copied before the line was logged."));
    }
    if (areNamedBytesGone(line, subject)) {
        return sentence(TR("The segment or offset that the line names is not in these files."));
    }
    return {};
}

LineOutcome withDoubtAboutFiles(LineOutcome outcome, const LoggedLine& line, const Case& subject)
{
    if (outcome.state == LineState::Open) {
        outcome.reasons = {whyFilesCannotTell(line, subject)};
    }
    return outcome;
}

/// A pasted text that names no broker joins the story of the only one there is. It may still be from another, unless
/// the cluster metadata shows that the case has them all.
bool mayBeOfUnknownBroker(const LoggedLine& line, const Case& subject)
{
    const LogMatch& match = line.match;
    const auto namesAuthor = [&match](const LogDigest& log) { return log.source == match.last.source && log.nodeId; };
    if (match.inServerLog || match.last.ofZooKeeper || std::ranges::any_of(subject.evidence().logs, namesAuthor)) {
        return false;
    }
    return std::ranges::any_of(subject.brokers(), [&subject](const Broker& broker) {
        return broker.cluster == nullptr || broker.cluster->quorum.brokers.size() > subject.brokers().size();
    });
}

Text overIfOwnSentence(const LoggedLine& line, const Case& subject)
{
    std::vector<std::int32_t> nodes;
    if (line.story->nodeId) {
        nodes.push_back(*line.story->nodeId);
    }
    for (const Broker& broker : subject.brokers()) {
        if (!line.story->nodeId && broker.nodeId) {
            nodes.push_back(*broker.nodeId);
        }
    }
    return sentence(TR("The line names no broker. It is over if it is from %1, where a later startup "
                       "succeeded."),
                    {nodesPhrase(nodes)});
}

/// Whether the log shows that records were discarded from a partition that the line names.
bool hasLoggedDiscard(const LoggedLine& line)
{
    const auto isOfLine = [&line](const LogPlace& place) {
        return place.dir.empty() || line.match.morePlaces ||
               std::ranges::count(line.match.places, place.dir, &LogPlace::dir) > 0;
    };
    return std::ranges::any_of(line.story->matches, [&](const LogMatch& other) {
        const EndedBy end = endOfMessage(*other.message);
        return (end == EndedBy::Truncation || end == EndedBy::Age) && std::ranges::any_of(other.places, isOfLine);
    });
}

std::set<std::string> partitionsOfLine(const LogMatch& match)
{
    std::set<std::string> dirs;
    for (const LogPlace& place : match.places) {
        dirs.insert(place.dir);
    }
    dirs.erase(std::string());
    return dirs;
}

} // namespace

Text pastErrorSentence(const LogMessage& message)
{
    return sentence(TR("The error at that time: %1."), {sentence(message.title)});
}

LogMoment lastMomentOf(const LogMatch& match)
{
    return match.bursts.empty() ? match.last.at : std::max(match.last.at, match.bursts.back().last);
}

LineJudge::LineJudge(const Case& subject, std::span<const Finding> ofFiles, const Coverage& coverage)
    : case_(subject)
    , ofFiles_(ofFiles)
    , coverage_(coverage)
    , lacksFiles_(!coverage.unreadable.empty() || std::ranges::any_of(ofFiles, saysNotSent))
{
}

LineOutcome LineJudge::outcomeOf(const LoggedLine& line) const
{
    const LogMatch& match = line.match;
    const LogMessage& message = *match.message;
    const EndedBy end = endOfMessage(message);
    if (!case_.hasData()) {
        return end == EndedBy::Age ? outcomeOfLoss(line) : LineOutcome();
    }
    if (end == EndedBy::Itself) {
        return {.state = LineState::Intended, .reasons = {sentence(message.meaning), detailOf(match, match.last)}};
    }
    if (end == EndedBy::Age) {
        return outcomeOfLoss(line);
    }

    // First, whatever it has stopped must be running again.
    std::optional<std::int64_t> readyTime;
    if (needsLaterStartup(match)) {
        readyTime = hasStartedSince(line) ? line.story->lastReady.time : readyTimeInOtherLog(line);
        if (!readyTime) {
            return unlessFilesAreMissing(line, LineState::AwaitsStart);
        }
        if (mayBeOfUnknownBroker(line, case_)) {
            return {.state = LineState::Open, .reasons = {overIfOwnSentence(line, case_)}};
        }
    }

    // A broker also starts on corrupt bytes that it does not read, so those need their own evidence.
    LineOutcome outcome;
    if (end == EndedBy::Rebuild || end == EndedBy::Truncation) {
        outcome = outcomeOfRecovery(line);
    } else if (end == EndedBy::SoundBytes) {
        outcome = outcomeOfCorruptBytes(line);
    } else if (readyTime) {
        outcome = {.state = LineState::Over, .reasons = {pastErrorSentence(message), detailOf(match, match.last)}};
    } else if (match.over) {
        outcome = {.state = LineState::Over,
                   .reasons = {sentence(TR("Later lines show that each partition has a leader again."))}};
    } else {
        outcome = unlessFilesAreMissing(line, LineState::Open);
    }

    if (readyTime && outcome.isOver()) {
        if (match.last.ofZooKeeper) {
            outcome.reasons.push_back(sentence(TR("ZooKeeper logged it, not the broker.")));
        }
        outcome.reasons.push_back(laterStartupSentence(*readyTime));
        // The line's own log has already been judged with its startups, and may show a loop of failures.
        outcome.endsAlarm = !hasStartedSince(line);
    }
    return outcome;
}

/// A later startup is not in the line's own story if that is an excerpt, a log of ZooKeeper, or a file that several
/// brokers have written to.
std::optional<std::int64_t> LineJudge::readyTimeInOtherLog(const LoggedLine& line) const
{
    const std::int64_t loggedAt = lastMomentOf(line.match).time;
    std::map<std::int32_t, std::int64_t> readyTimes;
    bool isOfOtherProcess = false;
    for (const LogDigest& log : case_.evidence().logs) {
        for (const auto& [node, time] : log.readyTimes) {
            readyTimes[node] = std::max(readyTimes[node], time);
        }
        // A broker's log of that very time would have the line, if it were that broker's.
        const bool spansLine = log.nodeId && log.firstTime <= loggedAt && loggedAt <= log.end.time;
        isOfOtherProcess = isOfOtherProcess || spansLine;
    }
    std::erase_if(readyTimes, [loggedAt](const auto& ready) { return ready.second <= loggedAt; });
    if (loggedAt == 0 || readyTimes.empty()) {
        return std::nullopt;
    }

    // No broker becomes ready without its ZooKeeper.
    if (line.match.last.ofZooKeeper) {
        return readyTimes.begin()->second;
    }
    if (const std::optional<std::int32_t> author = line.story->nodeId) {
        // Its own story has not taken that startup for a success, as when a log directory failed during it.
        const bool isInOwnStory = readyTimes.contains(*author) && readyTimes.at(*author) == line.story->lastReady.time;
        return readyTimes.contains(*author) && !isInOwnStory ? std::optional(readyTimes.at(*author)) : std::nullopt;
    }

    // The author is unknown, so every broker of the cluster must have started since.
    std::int64_t latest = 0;
    for (const Broker& broker : case_.brokers()) {
        const bool lacksPeers =
            broker.cluster != nullptr && broker.cluster->quorum.brokers.size() > case_.brokers().size();
        if (!broker.nodeId || !readyTimes.contains(*broker.nodeId) || lacksPeers) {
            return std::nullopt;
        }
        latest = std::max(latest, readyTimes.at(*broker.nodeId));
    }
    // What the JVM or the kernel says about the end of a broker's process is in no server log.
    const bool isAboutProcess =
        line.match.message->runEffect == RunEffect::EndsRun && line.match.last.level == LogLevel::None;
    const bool mayBeTheirs = isAboutProcess || (line.story->ofBroker && !isOfOtherProcess);
    return mayBeTheirs ? std::optional(latest) : std::nullopt;
}

LineOutcome LineJudge::outcomeOfLoss(const LoggedLine& line) const
{
    constexpr std::int64_t kOldMs = 7 * kMsPerDay;
    const LogMatch& match = line.match;
    // Only the files make a loss past, and they give their reason as the conclusion (files_on_log.h, line_in_case.h).
    if (match.role == MessageRole::Past && !match.conclusion.empty()) {
        return {.state = LineState::Over, .reasons = {pastErrorSentence(*match.message), match.conclusion}};
    }

    const std::int64_t loggedAt = lastMomentOf(match).time;
    const std::int64_t ageMs = line.story->end.time - loggedAt;
    if (loggedAt == 0 || ageMs <= kOldMs || explainsFailure(match.role) || mayRecordsBeSaved(line)) {
        return {};
    }
    const Text age =
        sentence(TR("That was %1 before the end of the server log, and nothing is left to save from these files."),
                 {arg::duration(ageMs / kMsPerDay * kMsPerDay)});
    return {.state = LineState::OverWithLoss,
            .endsAlarm = true,
            .reasons = {pastErrorSentence(*match.message), detailOf(match, match.last), age}};
}

bool LineJudge::mayRecordsBeSaved(const LoggedLine& line) const
{
    // A directory that has vanished may be on a volume that can be mounted again.
    const LogMatch& match = line.match;
    const bool lacksFilesOfAuthor = line.broker == nullptr && case_.hasData();
    if (lacksFilesOfAuthor || match.last.values.lostLog || !areDeletedFilesGone(line)) {
        return true;
    }
    // A replica that has not followed the leader since may still have the records.
    return std::ranges::any_of(match.places, [this](const LogPlace& place) {
        const std::optional<ClusterPartition> state = assignedReplicasOf(case_, place.dir);
        const auto hasProblem = [&](const Broker& broker) { return hasProblemIn(broker, place.dir); };
        return (state && state->isr.size() < state->replicas.size()) ||
               std::ranges::any_of(case_.brokers(), hasProblem);
    });
}

LineOutcome LineJudge::outcomeOfRecovery(const LoggedLine& line) const
{
    const LogMatch& match = line.match;
    const LogMessage& message = *match.message;
    const bool hasLoadedSince = line.story->lastLoaded > lastMomentOf(match);
    const Text happened = sentence(hasLoadedSince && message.whenOver != nullptr ? message.whenOver : message.meaning);
    if (endOfMessage(message) == EndedBy::Truncation) {
        const Text finished = sentence(TR("The broker then finished loading its logs."));
        // A group that can skip records by it has a finding of its own, and the follow-ups name what it has cost.
        const auto isSound = [&](const LogPlace& place) {
            return isReplicaSound(*line.broker, place) &&
                   !mayHaveLogged(*line.story, "recovery-deleted-segments", place.dir);
        };
        const bool showsAllPlaces =
            line.broker != nullptr && coverage_.isComplete() && !match.morePlaces && !match.places.empty();
        const bool hasResumed = line.story->lastReady > lastMomentOf(match);
        const bool isSettled =
            hasResumed && showsAllPlaces && std::ranges::all_of(match.places, isSound) && areDeletedFilesGone(line);
        return hasLoadedSince ? LineOutcome{.state = LineState::OverWithLoss,
                                            .endsAlarm = isSettled,
                                            .reasons = {happened, detailOf(match, match.last), finished}}
                              : LineOutcome();
    }

    const bool isSound = areBytesSound(line);
    if (!hasLoadedSince && !isSound) {
        return withDoubtAboutFiles(unlessFilesAreMissing(line, LineState::Open), line, case_);
    }

    // Rebuilding an index is log recovery, which truncates a segment at its first corrupt batch.
    if (hasLoggedDiscard(line)) {
        const Text discard = sentence(TR("The server log also shows that data was discarded there."));
        return {.state = LineState::OverWithLoss, .reasons = {happened, discard}};
    }
    const Text records = sentence(isSound ? TR("The records are intact.") : "");
    const bool wasAlarm = message.impact != Impact::Note;
    if (wasAlarm && !hasLoadedSince) { // no rebuild was logged, so only the valid files end it
        return outcomeOfCorruptBytes(line);
    }
    return {.state = LineState::Over, .endsAlarm = wasAlarm && isSound, .reasons = {happened, records}};
}

LineOutcome LineJudge::outcomeOfCorruptBytes(const LoggedLine& line) const
{
    // If a reader keeps getting corrupt bytes from sound files, they change on the way.
    const bool isOwn = isAboutOwnFiles(line);
    // A file that was cut between two batches is valid, but the running broker goes on reading beyond its end.
    const bool staysShort = line.broker != nullptr && line.broker->wasRunning() &&
                            line.match.role != MessageRole::Past && isUnresolvedShortRead(line.match, *line.story);
    if (!areBytesSound(line) || (!isOwn && line.match.persists) || staysShort) {
        return withDoubtAboutFiles(unlessFilesAreMissing(line, LineState::Open), line, case_);
    }
    // Valid bytes do not show that the broker can read them. Its disk, its memory or its own code may be at fault.
    const bool isOfLastRun = line.match.inServerLog && !line.story->excerpt &&
                             lastMomentOf(line.match) > std::max(line.story->lastStart, line.story->lastLoaded);
    if (isOwn && isOfLastRun && !precedesRepair(line.match, line.broker, case_)) {
        return {.endsAlarm = line.match.message->runEffect != RunEffect::Lasting,
                .isUnendedRead = true,
                .reasons = {sentence(TR("The files show no fault, but no repair or startup followed."))}};
    }

    const Text sound = sentence(isOwn ? TR("The check has read these files since, and they are valid now.")
                                      : TR("The check has read every replica since, and found no corrupt data there."));
    return {.state = LineState::Over, .endsAlarm = true, .reasons = {pastErrorSentence(*line.match.message), sound}};
}

bool LineJudge::areBytesSound(const LoggedLine& line) const
{
    const LogMatch& match = line.match;
    const bool needsDecoding = endOfMessage(*match.message) == EndedBy::SoundBytes &&
                               match.message->impact == Impact::Reads &&
                               !match.message->findings.traits.hasAny(Trait::CorruptLog);
    const bool hasDecodedAll = coverage_.depth == Depth::Decode;
    const std::vector<const Broker*> sources = possibleSourcesOf(line, case_);
    const bool causeWouldShow = (!needsDecoding || hasDecodedAll) && !mayBeOfUnreadCrc(*match.message, coverage_);
    if (!coverage_.isComplete() || !causeWouldShow || !whyFilesCannotTell(line, case_).empty()) {
        return false;
    }

    // Any partition may be meant, so only the whole of the author's files can tell.
    const bool isOwn = isAboutOwnFiles(line) && (line.broker != nullptr || line.story->nodeId);
    const bool namesAllPlaces =
        !match.morePlaces && !match.places.empty() && std::ranges::count(match.places, "", &LogPlace::dir) == 0;
    if (!namesAllPlaces) {
        return isOwn && line.broker != nullptr && coverage_.otherPartitions == 0 &&
               showBrokerIntact(ofFiles_, case_, *line.broker);
    }

    return std::ranges::all_of(match.places, [&](const LogPlace& place) {
        if (!isOwn && (!assignedReplicasOf(case_, place.dir) || !absentReplicasOf(place.dir).empty())) {
            return false;
        }
        std::vector<const Broker*> holders = sources;
        std::erase_if(holders, [&](const Broker* broker) { return !logDirWithPartition(case_, *broker, place.dir); });
        const auto isSound = [&](const Broker* broker) { return isReplicaSound(*broker, place); };
        return !holders.empty() && std::ranges::all_of(holders, isSound);
    });
}

bool LineJudge::isReplicaSound(const Broker& broker, const LogPlace& place) const
{
    const std::optional<std::size_t> logDir = logDirWithPartition(case_, broker, place.dir);
    if (!logDir || case_.logDirs()[*logDir].viewOf(place.dir) == nullptr || hasProblemIn(broker, place.dir)) {
        return false;
    }
    return !lacksFiles_ || std::ranges::count(unsentAt(case_, place), *logDir, &UnsentPlace::logDir) == 0;
}

bool LineJudge::hasProblemIn(const Broker& broker, const std::string& dir) const
{
    return std::ranges::any_of(ofFiles_, [&](const Finding& finding) {
        return isProblem(finding) && &case_.brokerOf(finding.logDir) == &broker && lastName(finding.partition()) == dir;
    });
}

/// Returns the nodes that the partition is assigned to, and whose replica is not in the case.
std::vector<std::int32_t> LineJudge::absentReplicasOf(const std::string& dir) const
{
    std::vector<std::int32_t> nodes = assignedReplicasOf(case_, dir).value_or(ClusterPartition()).replicas;
    for (const Broker& broker : case_.brokers()) {
        if (broker.nodeId && logDirWithPartition(case_, broker, dir)) {
            std::erase(nodes, *broker.nodeId);
        }
    }
    return nodes;
}

std::vector<UnsentPlace> LineJudge::unsentPlacesOf(const LoggedLine& line) const
{
    const std::vector<const Broker*> sources = possibleSourcesOf(line, case_);
    std::vector<UnsentPlace> all;
    for (const LogPlace& place : line.match.places) {
        if (!lacksFiles_ || place.dir.empty()) {
            continue;
        }
        std::ranges::copy_if(unsentAt(case_, place), std::back_inserter(all), [&](const UnsentPlace& unsent) {
            return std::ranges::count(sources, &case_.brokerOf(unsent.logDir)) > 0 &&
                   lacksSegments(case_, unsent.logDir, unsent.dir);
        });
    }
    return all;
}

/// Returns NotSent if files that are not in the case would tell more, and otherwise `state`.
LineOutcome LineJudge::unlessFilesAreMissing(const LoggedLine& line, LineState state) const
{
    if (!needsRecords(*line.match.message)) {
        return {.state = state};
    }

    if (std::vector<UnsentPlace> unsent = unsentPlacesOf(line); !unsent.empty()) {
        std::set<std::string> dirs;
        std::ranges::transform(unsent, std::inserter(dirs, dirs.end()), &UnsentPlace::dir);
        const Text missing = sentence(TR("The segments of %1 that this is about are not among these files."),
                                      {partitionDirsPhrase(dirs)});
        return {.state = LineState::NotSent, .reasons = {missing}, .unsent = std::move(unsent)};
    }

    const std::vector<const Broker*> sources = possibleSourcesOf(line, case_);
    const std::set<std::string> dirs = partitionsOfLine(line.match);
    for (const std::string& dir : dirs) {
        const auto hasPartition = [&](const Broker* broker) {
            return logDirWithPartition(case_, *broker, dir).has_value();
        };
        const std::vector<std::int32_t> absent = absentReplicasOf(dir);
        if (!isAboutOwnFiles(line) && !absent.empty()) {
            const Text missing =
                sentence(TR("The files of %1 on %2 are missing. Any replica can have served these records."),
                         {arg::path(dir), nodesPhrase(absent)});
            return {.state = LineState::NotSent, .reasons = {missing}};
        }
        // If the author's own files lack the partition, it has been deleted or moved since.
        const bool hasAllFilesOfAuthor = line.broker != nullptr && line.broker->rootFiles && line.match.inServerLog;
        if (!hasAllFilesOfAuthor && std::ranges::none_of(sources, hasPartition)) {
            const Text missing =
                sentence(TR("The replica of %1 that this is about is not among these files."), {arg::path(dir)});
            return {.state = LineState::NotSent, .reasons = {missing}};
        }
    }

    if (dirs.empty() && std::ranges::any_of(ofFiles_, saysNotSent)) {
        return {.state = LineState::NotSent,
                .reasons = {sentence(TR("The line names no partition, and some segments were not sent."))}};
    }
    return {.state = state};
}

/// Where the files do not show it, time does: a broker removes such files after a minute, or at its next startup.
bool LineJudge::areDeletedFilesGone(const LoggedLine& line) const
{
    const LogMatch& match = line.match;
    const LogMoment last = lastMomentOf(match);
    const bool hasExpired = (line.story->lastStart > last && line.story->lastLoaded > line.story->lastStart) ||
                            (last.time != 0 && line.story->end.time - last.time > kMsPerDay);
    if (line.broker == nullptr || match.places.empty()) {
        return hasExpired;
    }

    const auto isDeletedLog = [](const DirEntry& file) { return file.name.ends_with(".log.deleted"); };
    bool showsAllFiles = !match.morePlaces;
    for (const LogPlace& place : match.places) {
        const std::optional<std::size_t> logDir = logDirWithPartition(case_, *line.broker, place.dir);
        const auto files = logDir ? case_.logDirs()[*logDir].directory->names(place.dir) : Error{};
        if (files && std::ranges::any_of(files.value(), isDeletedLog)) {
            return false;
        }
        showsAllFiles = showsAllFiles && files && !lacksSegments(case_, *logDir, place.dir);
    }
    return showsAllFiles || hasExpired;
}

const char* LineJudge::fixWithoutExpiredStep(const LoggedLine& line) const
{
    const LogMessage& message = *line.match.message;
    const bool onlyRescues = std::string_view(message.fix) == kFixRescue;
    if (!(onlyRescues || &message == &kDeletedForZeroTime) || !areDeletedFilesGone(line)) {
        return nullptr;
    }
    const auto isOnlyReplica = [this](const LogPlace& place) {
        return assignedReplicasOf(case_, place.dir).value_or(ClusterPartition()).replicas.size() == 1;
    };
    if (onlyRescues && !line.match.places.empty() && std::ranges::all_of(line.match.places, isOnlyReplica)) {
        return TR("This is the only replica, so only a backup can have the removed records.");
    }
    if (onlyRescues) {
        return TR("The removed records are no longer in this replica. If it is a follower, it fetches "
                  "them from the leader again. Otherwise only another replica or a backup has them.");
    }
    return TR("To prevent another loss, move log.dirs to a local file system. Until then, run seglens "
              "check before each startup, and seglens repair if it finds zeros in a time index.");
}

} // namespace core
