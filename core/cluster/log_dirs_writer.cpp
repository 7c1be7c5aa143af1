// There is one function for each kind of JSON object, the innermost first. A result has an object for every replica of
// a broker, so most members that a healthy replica does not need are left out, and the reader supplies their defaults.

#include "core/cluster/log_dirs_writer.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/cluster/log_dirs_format.h"

namespace core {

namespace {

/// An empty text is written as null.
std::optional<std::string_view> viewUnlessEmpty(std::string_view text)
{
    return text.empty() ? std::nullopt : std::optional(text);
}

void writeFlagIfSet(JsonWriter& json, std::string_view key, bool isSet)
{
    if (isSet) {
        json.member(key, true);
    }
}

/// Appends one record to the open array. Records get no brackets of their own, which keeps the result small.
void writeNumbers(JsonWriter& json, std::initializer_list<std::int64_t> numbers)
{
    for (const std::int64_t number : numbers) {
        json.value(number);
    }
}

void writeOffsets(JsonWriter& json, std::string_view key, std::span<const Offset> offsets)
{
    json.key(key).beginArray();
    for (const Offset offset : offsets) {
        json.value(offset.value);
    }
    json.endArray();
}

/// Older epochs are left out to keep the result small. Replicas that share only older offsets are then compared by
/// their log ends alone, and the report counts such partitions.
void writeNewestEpochs(JsonWriter& json, std::span<const EpochEntry> epochs)
{
    json.key("epochs").beginArray();
    for (const EpochEntry& entry : epochs.last(std::min(epochs.size(), kMaxListedEpochs))) {
        writeNumbers(json, {entry.epoch, entry.startOffset.value});
    }
    json.endArray();
}

/// The column has room for one value. Misplaced batches win, because they may be the replica's own records.
std::int64_t contentOf(const SurveyedHole& hole)
{
    if (hole.bytes.hasMisplacedBatches) {
        return HoleContent::kMisplacedBatches;
    }
    return hole.bytes.hasForeignBatches ? HoleContent::kForeignBatches : HoleContent::kNoBatches;
}

void writeHoles(JsonWriter& json, std::string_view key, std::span<const SurveyedHole> holes)
{
    json.key(key).beginArray();
    for (const SurveyedHole& hole : holes) {
        const auto bytes = static_cast<std::int64_t>(hole.bytes.size);
        writeNumbers(json, {hole.offsets.from.value, hole.offsets.to.value, bytes, contentOf(hole)});
    }
    json.endArray();
}

void writeAssignment(JsonWriter& json, const Assignment& assignment, const std::string& ownTopicId)
{
    json.key("assignment").beginObject();
    for (const AssignmentNodeList& list : kAssignmentNodeLists) {
        const std::vector<std::int32_t>& nodes = assignment.state.*list.nodes;
        if (nodes.empty()) {
            continue;
        }
        json.key(list.key).beginArray();
        for (const std::int64_t node : nodes) {
            json.value(node);
        }
        json.endArray();
    }

    json.member("leader", std::int64_t{assignment.state.leader});
    json.member("minIsr", assignment.minIsr);
    // Without this member, the settings of the other hosts decide.
    if (assignment.uncleanElection || assignment.overridesNodeSettings) {
        json.member("uncleanElection", assignment.uncleanElection);
    }
    // Without this member, the reader takes the replica's own topic ID.
    if (assignment.topicId != ownTopicId) {
        json.member("topicId", assignment.topicId);
    }
    json.endObject();
}

/// Writes what the merge needs to tell which offsets a damaged replica lacks, and whether another host has them:
///   formerEnd      how far the log had come, by its checkpoints, indexes and leader epochs
///   indexAhead     an index points beyond the log end, which only hints at a lost end
///   recoveryCut    where log recovery will truncate the log, or null
///   holes, tail    the gaps and corrupt bytes below the log end, and the bytes after the last intact batch
///   givenUp        the gaps that earlier repairs left in a compacted log
///   markers        the offsets of lost transaction markers that the host's other files prove
/// `transactional` is among them because only a damaged replica can have lost a marker.
void writeDamage(JsonWriter& json, const ResultReplica& replica)
{
    const ReplicaState& state = replica.state;
    json.key("damage").beginObject();
    json.member("formerEnd", state.formerEnd.value);
    json.member("indexAhead", state.indexAhead);
    json.member("recoveryCut", valueOf(state.recoveryCut));
    writeHoles(json, "holes", state.holes);
    writeHoles(json, "tail", std::array{state.tail});
    if (!replica.givenUp.empty()) {
        writeHoles(json, "givenUp", replica.givenUp);
    }
    json.member("transactional", state.transactional);
    writeOffsets(json, "markers", replica.provenMarkers);
    json.endObject();
}

void writeRetention(JsonWriter& json, const ReplicaState& state)
{
    const RetentionFacts& facts = *state.retention;
    json.key("retention").beginObject();
    json.member("logStart", facts.logStart.value);
    if (facts.retentionMs >= 0) {
        json.member("ms", facts.retentionMs);
    }
    if (facts.firstKept) {
        json.member("firstKept", facts.firstKept->value);
        json.member("firstKeptTime", facts.firstKeptTime.value);
    }
    if (facts.purge) {
        json.member("purgedBefore", facts.purge->dueBefore.value);
        json.member("purgeChangedAt", facts.purge->changedAt.value);
    }
    if (facts.putBackBelow) {
        json.member("putBackBelow", facts.putBackBelow->value);
    }
    if (facts.firstUnpurged) {
        json.member("firstUnpurged", facts.firstUnpurged->value);
    }
    json.member("lastRun", valueOf(facts.lastRun));
    json.member("unchangedSince", valueOf(facts.startUnchangedSince));
    json.member("metadataTime", valueOf(facts.metadataTime));

    writeFlagIfSet(json, "onlyCompacts", facts.onlyCompacts);
    writeFlagIfSet(json, "bySize", facts.mayDeleteBySize);
    writeFlagIfSet(json, "timeUnknown", !facts.knowsTimeLimit);
    writeFlagIfSet(json, "sizeUnknown", !facts.knowsSizeLimit);
    json.endObject();
}

void writeReplica(JsonWriter& json, const ResultReplica& replica)
{
    const ReplicaState& state = replica.state;
    json.beginObject();
    json.member("dir", replica.partition);
    json.member("topicId", viewUnlessEmpty(state.topicId));

    // A replica is present, absent (assigned, but without a directory) or unusable (unreadable, or with too many
    // holes). The last two have a log end of null, and the reader tells them apart by the member "absent".
    // An unknown log start is written as 0, which the reader cannot tell from a real 0.
    const bool present = replica.usable && !state.absent;
    json.member("logStart", present ? std::optional(replica.logStart.value_or(Offset{}).value) : std::nullopt);
    json.member("logEnd", present ? std::optional(state.end.value) : std::nullopt);
    json.member("highWatermark", valueOf(state.highWatermark));
    writeFlagIfSet(json, "uncommittedWasInFlight", state.uncommitted.wasInFlight);
    writeFlagIfSet(json, "uncommittedOutlastsLag", state.uncommitted.outlastsLag);
    if (state.uncommitted.idempotentFrom) {
        json.member("idempotentFrom", state.uncommitted.idempotentFrom->value);
    }
    if (state.facts.wasCleaned()) {
        json.member("cleanedTo", state.facts.cleanedBelow().value);
    }
    writeFlagIfSet(json, "compactionGaps", replica.hasCompactionGaps);
    if (state.facts.tieredEnd > Offset{}) {
        json.member("tieredEnd", state.facts.tieredEnd.value);
    }

    // One host cannot always tell whether its first segments were lost or deleted by retention. So it writes where its
    // log may have begun ("claimedStart"), and what retention allows. See early_deletion.h.
    if (state.possibleEarlierStart) {
        json.member("claimedStart", state.possibleEarlierStart->value);
    }
    if (state.retention) {
        writeRetention(json, state);
    }

    writeNewestEpochs(json, state.epochs);
    if (state.absent) {
        json.member("absent", true);
    } else if (present) {
        writeOffsets(json, "segments", state.segments);
        json.member("bytes", replica.bytes);
    }

    // `givenUp` has the gaps that earlier repairs left in a compacted log, where they need not show as holes.
    // `indexAhead` says that an index names offsets beyond the log end. An absent replica has lost its end too, if its
    // high watermark is still checkpointed.
    const bool hasGaps = !state.holes.empty() || !replica.givenUp.empty();
    const bool endsEarly = state.lostItsEnd() || state.indexAhead; // includes a corrupt tail on a stopped broker
    if (replica.usable && (hasGaps || endsEarly)) {
        writeDamage(json, replica);
    }
    if (replica.assignment) {
        writeAssignment(json, *replica.assignment, state.topicId);
    }
    json.endObject();
}

void writeMetadata(JsonWriter& json, const HostMetadata& metadata)
{
    json.key("metadata").beginObject();
    json.member("epoch", metadata.progress.epoch);
    json.member("offset", metadata.progress.offset);
    // ElectionRules::asOf is a timestamp, unlike the offset of that name in ClusterState.
    json.member("time", valueOf(metadata.rules->asOf));
    json.member("eligibleLeaders", metadata.rules->eligibleLeaders);
    writeFlagIfSet(json, "dynamicQuorum", metadata.dynamicQuorum);
    if (const std::optional<KnownElection>& election = metadata.lastElection) {
        json.key("lastElection").beginObject();
        json.member("leader", std::int64_t{election->leader});
        json.member("epoch", std::int64_t{election->epoch});
        json.endObject();
    }

    json.key("brokerEpochs").beginArray();
    for (const auto& [node, epoch] : metadata.rules->brokerEpochs) {
        writeNumbers(json, {node, epoch});
    }
    json.endArray();
    json.endObject();
}

void writeOriginOfResult(JsonWriter& json, const Origin& origin)
{
    json.key("origin").beginObject();
    json.member("user", escapeName(origin.user));
    json.member("settings", escapeName(origin.settingsPath));
    json.member("group", origin.group);
    json.member("container", origin.inContainer);
    json.member("hasProgram", origin.hasProgram);
    json.member("address", origin.address);
    json.member("secured", origin.access.isSecured);
    json.member("zookeeper", escapeName(origin.access.zooKeeper));
    json.member("release", releaseText(origin.access.release));
    json.endObject();
}

void writeFactsForStart(JsonWriter& json, const LogDirInfo& info)
{
    json.member("hasSettings", info.evidence.hasSettings);
    json.member("hasServerLog", info.evidence.hasServerLog);
    json.member("uncleanElection", info.electsUncleanly.value_or(false));

    if (!info.startupDoubts.empty()) {
        json.key("startupDoubts").beginArray();
        for (const StartupDoubt& doubt : info.startupDoubts) {
            json.beginObject();
            json.member("dir", doubt.partition);
            json.member("finding", viewUnlessEmpty(doubt.findingId));
            json.endObject();
        }
        json.endArray();
    }

    if (!info.replicaCounts.empty()) {
        json.key("replicaCounts").beginArray();
        for (const auto& [node, replicas] : info.replicaCounts) {
            writeNumbers(json, {node, replicas});
        }
        json.endArray();
    }
}

void writeListedCommits(JsonWriter& json, std::span<const ListedCommit> positions)
{
    json.key("groups").beginArray();
    for (const ListedCommit& position : positions) {
        json.beginObject();
        json.member("group", position.group);
        json.member("type", position.type);
        json.member("dir", position.partition);
        json.member("reached", position.reached.value);
        json.member("committed", valueOf(position.committed));
        json.member("onlyReplica", std::optional<std::int64_t>(position.onlyReplica));
        json.endObject();
    }
    json.endArray();
}

void writeLogDir(JsonWriter& json, const ResultLogDir& logDir)
{
    const LogDirInfo& info = logDir.info;
    json.beginObject();
    json.member("clusterId", viewUnlessEmpty(info.clusterId));
    json.member("nodeId", std::optional<std::int64_t>(info.broker.node));
    json.member("running", info.broker.running);
    if (info.source) {
        json.member("source", sourceName(*info.source));
    }
    json.member("path", viewUnlessEmpty(info.path));
    json.member("cleanShutdown", info.broker.cleanShutdown);
    json.member("now", valueOf(info.checkedAt));

    // A lost disk can leave two things behind: a folder that is not even formatted ("empty"), or a newly formatted disk
    // ("unused"). The replicas that a broker lacks are taken to belong on its new disk. The keys differ from the names
    // of the members, and must stay as they are for stored results.
    writeFlagIfSet(json, "empty", info.isUnformatted);
    writeFlagIfSet(json, "unused", info.isNewDisk && !info.isUnformatted);

    // The merge prints commands for the user to run on a host. With these arguments, such a command gets the
    // same server logs and settings as this check.
    if (!info.checkedWith.all().empty()) {
        json.member("checkedWith", info.checkedWith.all());
    }
    if (info.origin) {
        writeOriginOfResult(json, *info.origin);
    }
    writeFactsForStart(json, info);
    writeListedCommits(json, info.groups);
    if (info.metadata.exists()) {
        writeMetadata(json, info.metadata);
    }

    json.key("replicas").beginArray();
    for (const ResultReplica& replica : logDir.replicas) {
        writeReplica(json, replica);
    }
    json.endArray();
    json.endObject();
}

} // namespace

void writeResultLogDirs(JsonWriter& json, const std::vector<ResultLogDir>& logDirs)
{
    json.beginArray();
    for (const ResultLogDir& logDir : logDirs) {
        writeLogDir(json, logDir);
    }
    json.endArray();
}

} // namespace core
