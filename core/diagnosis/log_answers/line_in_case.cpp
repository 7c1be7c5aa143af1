// Two kinds of line look like a loss, and often are none.
//
// An unclean election loses records only if another replica had more than the new leader. That replica logs a
// truncation when it follows the new leader. So the election was harmless if the partition has no other replica, or if
// all replicas are in sync again and none of their logs has a truncation. In any other case the loss remains possible.
// It also does if the replica that was in sync has been reassigned away since, because that one never followed.
//
// Log recovery truncates a log after most crashes. That needs no action if it took only the incomplete last batch, or
// if the replica has since caught up with the others.
//
// A rejected cluster ID stays the last line of a log after the ID was corrected, since the node must not start yet.
//
// A broker that is started a second time fails on its own lock, and that failure ends the log of a healthy broker.

#include "core/diagnosis/log_answers/line_in_case.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/log_messages/log_words.h"
#include "core/diagnosis/brokers/cluster_id_check.h"
#include "core/diagnosis/brokers/node_roles.h"
#include "core/format/file_name.h"
#include "core/format/java_text.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// Returns the partition as the newest metadata or else kafka-topics.sh shows it; null if neither does.
const ClusterPartition* latestStateOf(const std::string& dir, const Case& subject)
{
    const ClusterState* newest = nullptr;
    for (const Broker& broker : subject.brokers()) {
        if (broker.cluster != nullptr && (newest == nullptr || broker.cluster->asOf > newest->asOf)) {
            newest = broker.cluster.get();
        }
    }

    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    const ClusterTopic* const topic = newest != nullptr && name ? newest->topicNamed(name->topic) : nullptr;
    if (topic != nullptr && topic->partitions.contains(name->partition)) {
        return &topic->partitions.at(name->partition);
    }
    const auto described = subject.evidence().partitions.find(dir);
    return described == subject.evidence().partitions.end() ? nullptr : &described->second;
}

bool mayBeAboutPartition(const LogMatch& match, const std::string& dir)
{
    const auto mayBeIt = [&dir](const LogPlace& place) { return place.dir == dir || place.dir.empty(); };
    return match.morePlaces || match.places.empty() || std::ranges::any_of(match.places, mayBeIt);
}

bool mayHaveTruncated(const LogStory& story, const std::string& dir)
{
    return std::ranges::any_of(story.matches, [&dir](const LogMatch& match) {
        const bool isTruncation =
            match.last.values.numbers.find(Quantity::TruncatedTo).has_value() || match.message->impact == Impact::Loss;
        const bool isElection = match.message == &logMessage("unclean-election");
        return isTruncation && !isElection && mayBeAboutPartition(match, dir);
    });
}

/// Tells whether the node's log reaches from before the election to after it, and has no truncation of the partition.
bool keptItsRecords(std::int32_t node, const std::string& dir, std::int64_t electedAt, const Case& subject)
{
    const LogStory* const story = subject.evidence().storyOf(node, /*alone=*/false);
    const bool coversElection = story != nullptr && !story->runs.empty() && story->runs.front().from <= electedAt &&
                                electedAt <= story->runs.back().to;
    return coversElection && !mayHaveTruncated(*story, dir);
}

bool electionLostNothing(const std::string& dir, std::int64_t electedAt, const Case& subject)
{
    const ClusterPartition* const state = latestStateOf(dir, subject);
    if (state == nullptr) {
        return false;
    }
    if (state->replicas.size() == 1) {
        return true;
    }
    const bool allFollowed = state->isr.size() == state->replicas.size();
    return allFollowed && std::ranges::all_of(state->replicas, [&](std::int32_t node) {
               return keptItsRecords(node, dir, electedAt, subject);
           });
}

/// Returns the nodes that had all committed records before an election, from "isr: [1, 2] -> [3], leader: 1 -> 3".
std::vector<std::int32_t> nodesInSyncBefore(std::string_view line)
{
    std::vector<std::int32_t> nodes;
    for (const std::string_view field : {" isr: ", " elr: ", " lastKnownElr: ", " leader: "}) {
        const std::size_t at = line.find(field);
        if (at == std::string_view::npos) {
            continue;
        }
        const std::string_view change = line.substr(at + field.size());
        for (const std::string_view number : piecesOf(change.substr(0, change.find("->")), "[], ")) {
            const std::int32_t node = parseJavaInteger<std::int32_t>(number).value_or(-1);
            if (node >= 0) {
                nodes.push_back(node);
            }
        }
    }
    return nodes;
}

/// Only the last line of a message is kept, so it speaks for all elections.
bool inSyncReplicaWasRemoved(const LogMatch& elections, const Case& subject)
{
    const std::string& line = elections.last.text;
    const auto isOfLine = [&line](const LogPlace& place) {
        return line.find(" for " + place.dir + ' ') != std::string::npos;
    };
    const auto elected = std::ranges::find_if(elections.places, isOfLine);
    const ClusterPartition* const state =
        elected == elections.places.end() ? nullptr : latestStateOf(elected->dir, subject);
    const auto isNoReplica = [state](std::int32_t node) { return std::ranges::count(state->replicas, node) == 0; };
    return state != nullptr && std::ranges::any_of(nodesInSyncBefore(line), isNoReplica);
}

/// The message's own fix is for records that are about to be discarded.
const LogMessage& electionWithoutLoss()
{
    static const LogMessage message = [] {
        LogMessage copy = logMessage("unclean-election");
        copy.fix = TR("Nothing to do.");
        return copy;
    }();
    return message;
}

LogMatch withoutHarmlessElections(LogMatch match, const Case& subject)
{
    if (match.morePlaces || match.places.empty() || match.bursts.empty() || inSyncReplicaWasRemoved(match, subject)) {
        return match;
    }

    // The time of each election is not kept, so the logs must cover the first and the last.
    std::vector<LogPlace> endangered = match.places;
    std::erase_if(endangered, [&](const LogPlace& place) {
        return electionLostNothing(place.dir, match.bursts.front().first.time, subject) &&
               electionLostNothing(place.dir, match.last.at.time, subject);
    });
    if (endangered.empty()) {
        match.message = &electionWithoutLoss();
        match.role = MessageRole::Past;
        match.conclusion = sentence(TR("No other replica had more records, so the election discarded none."));
    } else {
        match.places = std::move(endangered);
    }
    return match;
}

bool recoveryNeedsNoAction(const std::string& dir, const LogStory& story, const Case& subject)
{
    // An incomplete batch at the end of a segment causes no line about invalid messages. Older versions do not say
    // that it is log recovery which deletes the later segments.
    const bool logsDeletions = story.release && *story.release >= Release{2, 7, 0, 0};
    const bool tookOnlyLastBatch = logsDeletions && !mayHaveLogged(story, "invalid-messages", dir) &&
                                   !mayHaveLogged(story, "recovery-deleted-segments", dir);

    // If this replica had led with its shorter log, the others would have logged a truncation.
    const ClusterPartition* const state = latestStateOf(dir, subject);
    const auto hasKeptAll = [&](std::int32_t node) {
        const LogStory* const peer = subject.evidence().storyOf(node, /*alone=*/false);
        return peer == &story || (peer != nullptr && !mayHaveTruncated(*peer, dir));
    };
    const bool hasCaughtUp = state != nullptr && state->replicas.size() > 1 &&
                             state->isr.size() == state->replicas.size() &&
                             std::ranges::all_of(state->replicas, hasKeptAll);
    return tookOnlyLastBatch || hasCaughtUp;
}

LogMatch withoutHarmlessRecovery(LogMatch match, const LogStory& story, const Case& subject)
{
    const auto needsNoAction = [&](const LogPlace& place) {
        return !place.dir.empty() && recoveryNeedsNoAction(place.dir, story, subject);
    };
    // Without the files, nothing shows that the broker has got over it.
    if (subject.hasData() && match.role == MessageRole::Current && !match.morePlaces && !match.places.empty() &&
        std::ranges::all_of(match.places, needsNoAction)) {
        match.role = MessageRole::Past;
    }
    return match;
}

LogMatch withoutCorrectedClusterId(LogMatch match, const LogStory& story, const Case& subject)
{
    const auto isCorrectedAuthor = [&](const Broker& node) {
        return story.nodeId && node.nodeId == story.nodeId && hasRightClusterIdNow(subject, node);
    };
    if (std::ranges::any_of(subject.brokers(), isCorrectedAuthor)) {
        match.role = MessageRole::Past;
    }
    return match;
}

/// Corrupt files can cause this message, but intact files are the usual case and do not contradict it. So where no
/// damage was found, it must not be treated like an error that a repair has ended.
const LogMessage& undecodableInIntactFiles()
{
    static const LogMessage message = [] {
        LogMessage copy = logMessage("undecodable-for-consumer");
        copy.findings = {};
        return copy;
    }();
    return message;
}

/// Whether the last run that became ready had logged no end when a later start failed.
bool hasUnendedGoodRun(const LogStory& story)
{
    return std::ranges::any_of(story.runs, [&story](const LoggedRun& run) {
        return run.started && run.from == story.lastGoodStart.time && run.end == LoggedRun::End::Killed;
    });
}

/// A process that did not get the lock opens no partition, so such a line is from the one that has it.
bool worksOnPartitionsAfter(const LogMoment& failure, const LogStory& story, const Case& subject)
{
    const auto isLater = [&failure](const auto& partition) {
        const auto& [dir, events] = partition;
        return !events.empty() && events.back().at.time > failure.time;
    };
    return std::ranges::any_of(subject.evidence().logs, [&](const LogDigest& log) {
        return log.nodeId == story.nodeId && std::ranges::any_of(log.partitionEvents, isLater);
    });
}

const LogMessage& lockedByItself()
{
    static const LogMessage message = [] {
        LogMessage copy = logMessage("directory-locked");
        copy.title = TR("The broker was started a second time");
        copy.meaning = TR("The broker was already running. A second start failed on its lock, and "
                          "changed nothing. Do not start a broker while it runs.");
        copy.fix = TR("Nothing to do.");
        copy.endedBy = EndedBy::Itself;
        return copy;
    }();
    return message;
}

LogMatch withoutSecondStart(LogMatch match, const LogStory& story, const Case& subject)
{
    // A killed broker logs no end either, and its lock can outlive it on a network file system. So something must show
    // that it lived on.
    const auto isRunningAuthor = [&story](const Broker& broker) {
        return story.nodeId && broker.nodeId == story.nodeId && broker.wasRunning();
    };
    const bool livedOn = std::ranges::any_of(subject.brokers(), isRunningAuthor) ||
                         worksOnPartitionsAfter(match.last.at, story, subject);
    if (match.role == MessageRole::EndedStart && hasUnendedGoodRun(story) && livedOn) {
        match.message = &lockedByItself();
        match.role = MessageRole::Past;
        match.conclusion = {};
    }
    return match;
}

/// The JVM reads a file into the heap through a direct buffer of the same size.
const LogMessage& cleanerOutOfDirectMemory()
{
    static const LogMessage message = [] {
        LogMessage copy = logMessage("out-of-direct-memory");
        copy.meaning = TR("The log cleaner needs direct memory as large as its read buffer. That buffer "
                          "depends on log.cleaner.io.buffer.size, and grows to fit the largest batch.");
        copy.fix = TR("Raise -XX:MaxDirectMemorySize, or lower log.cleaner.io.buffer.size if it was "
                      "raised. Then restart the process.");
        return copy;
    }();
    return message;
}

/// From Kafka 3.7 on, both modes reject a cluster ID with the same exception, and only the line above it names the
/// mode. If that line was not pasted, the files with the rejected ID do.
bool isClusterIdOfZooKeeperBroker(const LogMatch& match, const Case& subject)
{
    const std::string line = match.last.text + ' ' + match.last.cause;
    const bool isOfFormatTool = containsText(line, "Exception in thread");
    const auto hasRejectedId = [&line](const Broker& broker) {
        return !broker.kraft && !broker.clusterId.empty() && containsText(line, ", but read " + broker.clusterId);
    };
    return !match.inServerLog && !isOfFormatTool && std::ranges::any_of(subject.brokers(), hasRejectedId);
}

/// A KRaft broker sets a directory without partition.metadata aside as a stray.
const LogMessage& topicIdMismatchWithKraft()
{
    static const LogMessage message = [] {
        LogMessage copy = logMessage("topic-id-mismatch");
        copy.fix = TR("For a lasting error, compare the ID from seglens info with the topic's "
                      "current ID. Do not remove partition.metadata. Only if its topic was deleted "
                      "on purpose, move the directory out of the log directory.");
        return copy;
    }();
    return message;
}

/// Whether the author preallocates the segments of the partition that the line names.
bool preallocatesPartitionOf(const LogMatch& match, const LogStory& story, const Case& subject)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(match.last.values.place.dir);
    const auto isPreallocatingAuthor = [&](const Broker& broker) {
        const bool mayBeAuthor = !story.nodeId || !broker.nodeId || broker.nodeId == story.nodeId;
        return mayBeAuthor && name &&
               givenFlag(broker.settingsOf(name->topic), {"preallocate", "log.preallocate"}).value_or(false);
    };
    // The settings file may have been corrected since the broker printed its settings.
    const auto printed = story.printed.find("log.preallocate");
    return (printed != story.printed.end() && printed->second == "true") ||
           std::ranges::any_of(subject.brokers(), isPreallocatingAuthor);
}

/// The files are sound, so their check does not end this error, and no repair prevents the next one.
const LogMessage& coordinatorInPreallocatedSpace()
{
    static const LogMessage message = [] {
        LogMessage copy = logMessage("coordinator-read-zeros");
        copy.findings = {};
        copy.title = TR("log.preallocate=true keeps a coordinator from loading its partition");
        copy.meaning = TR("This happens with intact files: the coordinator reads past the last batch "
                          "into preallocated zeros (KAFKA-13664). Groups can then hang, or lose their "
                          "committed offsets. It can recur at each leader change.");
        copy.fix = TR("Set log.preallocate=false on every broker, and remove preallocate=true from "
                      "any internal topic that has it. Then restart the brokers one at a time.");
        copy.endedBy = EndedBy::Nothing;
        return copy;
    }();
    return message;
}

} // namespace

bool mayHaveLogged(const LogStory& story, std::string_view messageId, const std::string& dir)
{
    return std::ranges::any_of(story.matches, [&](const LogMatch& match) {
        return match.message->id == messageId && mayBeAboutPartition(match, dir);
    });
}

LogMatch heldAgainstCase(LogMatch match, const LogStory& story, const Case& subject)
{
    if (match.message == &logMessage("recovery-truncated")) {
        return withoutHarmlessRecovery(std::move(match), story, subject);
    }
    if (match.message == &logMessage("unclean-election")) {
        return withoutHarmlessElections(std::move(match), subject);
    }
    if (match.message == &logMessage("cluster-id-rejected")) {
        return withoutCorrectedClusterId(std::move(match), story, subject);
    }
    if (match.message == &logMessage("directory-locked")) {
        return withoutSecondStart(std::move(match), story, subject);
    }
    if (match.message == &logMessage("identity-mismatch") && isClusterIdOfZooKeeperBroker(match, subject)) {
        match.message = &logMessage("zookeeper-cluster-changed");
    }
    if (match.message == &logMessage("out-of-direct-memory") && match.last.event == RunEvent::CleanerFailed) {
        match.message = &cleanerOutOfDirectMemory();
    }
    if (match.message == &logMessage("topic-id-mismatch") && showsKraftOrMigration(subject)) {
        match.message = &topicIdMismatchWithKraft();
    }
    if (match.message == &logMessage("coordinator-read-zeros") && preallocatesPartitionOf(match, story, subject)) {
        match.message = &coordinatorInPreallocatedSpace();
    }
    if (match.message == &logMessage("undecodable-for-consumer")) {
        match.message = &undecodableInIntactFiles();
    }
    return match;
}

} // namespace core
