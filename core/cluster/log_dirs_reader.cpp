// There is one function for each kind of JSON object, the innermost first. The comparison of replicas relies on what a
// survey of real files guarantees, such as segments, epochs and holes in order. A result may be corrupt or forged, so
// those guarantees are established again here, and lists are cut off at their limits. An incomplete last record of a
// flat array is ignored.
//
// Holes, markers and epochs have the limits that the writer keeps too, so a genuine result is never cut: a replica with
// more holes is written as unusable. Segments and broker epochs are limited only by the size of a line. A result that
// breaks the format may be misread, and only has to be harmless.
//
// These members of a replica have other names in the JSON than in ResultReplica and its ReplicaState:
//   cleanedTo      the replica's own cleaner point
//   claimedStart   `possibleEarlierStart`: where the log began if its first segments were lost, and not deleted
//   markers        `provenMarkers`: the offsets of lost transaction markers that the host's files prove

#include "core/cluster/log_dirs_reader.h"

#include <algorithm>

#include "core/cluster/log_dirs_format.h"
#include "core/cluster/stored_commands.h"

namespace core {

namespace {

using untrusted::elementsOf;
using untrusted::int32Of;
using untrusted::isPresent;
using untrusted::isTrue;
using untrusted::naturalOf;
using untrusted::nodeIdOf;
using untrusted::offsetOf;
using untrusted::textOf;
using untrusted::timestampOf;

/// Cuts a flat array into records of this many numbers.
template <std::size_t Columns>
std::vector<std::array<JsonNode, Columns>> flatRecordsOf(const JsonNode& array)
{
    std::vector<std::array<JsonNode, Columns>> records;
    if (simdjson::dom::array numbers; array.get(numbers) == simdjson::SUCCESS) {
        records.resize(numbers.size() / Columns);
        auto next = numbers.begin();
        for (std::size_t i = 0; i < records.size() * Columns; ++i, ++next) {
            records[i / Columns][i % Columns] = *next;
        }
    }
    return records;
}

/// Returns the holes in order and without overlaps: one that begins too early is moved to the end of the one before.
std::vector<SurveyedHole> readHoles(const JsonNode& array)
{
    std::vector<SurveyedHole> holes;
    Offset previousEnd{};
    for (const auto& [first, end, size, content] : flatRecordsOf<4>(array)) {
        const Offset from = std::max(offsetOf(first).value_or(Offset{}), previousEnd);
        const Offset to = std::max(from, offsetOf(end).value_or(from));
        const BytesInHole bytes{.size = static_cast<std::uint64_t>(naturalOf(size).value_or(0)),
                                .hasMisplacedBatches = naturalOf(content) == HoleContent::kMisplacedBatches,
                                .hasForeignBatches = naturalOf(content) == HoleContent::kForeignBatches};
        if (holes.size() < kMaxListedHoles) {
            holes.push_back({.offsets = {from, to}, .bytes = bytes});
        }
        previousEnd = to;
    }
    return holes;
}

/// A hole lies below the log end by definition, so others are dropped.
std::vector<SurveyedHole> readHolesBelow(const JsonNode& array, Offset logEnd)
{
    std::vector<SurveyedHole> holes = readHoles(array);
    std::erase_if(holes, [logEnd](const SurveyedHole& hole) { return hole.offsets.to > logEnd; });
    return holes;
}

std::vector<Offset> readMarkers(const JsonNode& array)
{
    std::vector<Offset> markers;
    for (const JsonNode& number : elementsOf(array)) {
        const std::optional<Offset> offset = offsetOf(number);
        const bool isValid = offset && offset->value < INT64_MAX; // the merge computes the offset after a marker
        if (isValid && markers.size() < kMaxListedHoles) {
            markers.push_back(*offset);
        }
    }
    return markers;
}

std::vector<Offset> readSegmentBases(const JsonNode& array)
{
    const std::vector<JsonNode> numbers = elementsOf(array);
    std::vector<Offset> bases;
    bases.reserve(numbers.size());
    for (const JsonNode& number : numbers) {
        bases.push_back(offsetOf(number).value_or(Offset{}));
    }
    std::ranges::sort(bases);
    return bases;
}

std::vector<EpochEntry> readNewestEpochs(const JsonNode& array)
{
    // The newest epochs are the last.
    const auto all = flatRecordsOf<2>(array);
    std::vector<EpochEntry> epochs;
    for (const auto& [epoch, start] : std::span(all).last(std::min(all.size(), kMaxListedEpochs))) {
        epochs.push_back({.epoch = int32Of(epoch), .startOffset = offsetOf(start).value_or(Offset{})});
    }
    std::ranges::stable_sort(epochs, {}, &EpochEntry::startOffset);
    return epochs;
}

Assignment readAssignment(const JsonNode& json, const std::string& ownTopicId)
{
    constexpr std::size_t kMaxNodes = 100;

    // The writer leaves the topic ID out if it is the replica's own.
    Assignment assignment{.topicId = isPresent(json["topicId"]) ? textOf(json["topicId"]) : ownTopicId,
                          .uncleanElection = isTrue(json["uncleanElection"]),
                          .minIsr = naturalOf(json["minIsr"]).value_or(1),
                          .overridesNodeSettings = isPresent(json["uncleanElection"])};
    for (const AssignmentNodeList& list : kAssignmentNodeLists) {
        const std::vector<JsonNode> listed = elementsOf(json[list.key]);
        std::vector<std::int32_t>& nodes = assignment.state.*list.nodes;
        nodes.resize(std::min(listed.size(), kMaxNodes));
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            nodes[i] = int32Of(listed[i]);
        }
    }
    assignment.state.leader = int32Of(json["leader"]);
    return assignment;
}

/// Adds the object `damage` to a replica whose start and end are already read.
void readDamage(const JsonNode& damage, ResultReplica& replica)
{
    ReplicaState& state = replica.state;
    // The writer puts `transactional` inside `damage`, because only a damaged replica can have lost a marker. Offsets
    // do not show where such a marker must be written again, so for a transactional partition the merged steps send the
    // user to the hosts of its other replicas too (mayDifferInContent()). True is therefore the cautious default.
    state.transactional = untrusted::valueOr(damage["transactional"], true); // Seglens 0.2 does not say
    replica.provenMarkers = readMarkers(damage["markers"]);
    state.formerEnd = std::max(state.end, offsetOf(damage["formerEnd"]).value_or(Offset{}));
    state.indexAhead = isTrue(damage["indexAhead"]);
    state.recoveryCut = offsetOf(damage["recoveryCut"]);

    state.holes = readHolesBelow(damage["holes"], state.end);
    replica.givenUp = readHolesBelow(damage["givenUp"], state.end);
    // A replica that has lost its first segments begins with a hole, before the first segment that it still has.
    if (!state.holes.empty()) {
        state.start = std::min(state.start, state.holes.front().offsets.from);
    }
    // The tail is written like a list of holes, and has exactly one.
    if (const std::vector<SurveyedHole> tail = readHoles(damage["tail"]); !tail.empty()) {
        state.tail = tail.back();
    }
}

std::optional<Purge> readPurge(const JsonNode& json)
{
    const std::optional<TimestampMs> dueBefore = timestampOf(json["purgedBefore"]);
    if (!dueBefore) {
        return std::nullopt;
    }
    return Purge{.dueBefore = *dueBefore, .changedAt = timestampOf(json["purgeChangedAt"]).value_or(*dueBefore)};
}

RetentionFacts readRetention(const JsonNode& json)
{
    return {.logStart = offsetOf(json["logStart"]).value_or(Offset{}),
            .putBackBelow = offsetOf(json["putBackBelow"]),
            .retentionMs = naturalOf(json["ms"]).value_or(-1),
            .onlyCompacts = isTrue(json["onlyCompacts"]),
            .mayDeleteBySize = isTrue(json["bySize"]),
            .knowsTimeLimit = !isTrue(json["timeUnknown"]),
            .knowsSizeLimit = !isTrue(json["sizeUnknown"]),
            .firstKept = offsetOf(json["firstKept"]),
            .firstKeptTime = timestampOf(json["firstKeptTime"]).value_or(TimestampMs{0}),
            .purge = readPurge(json),
            .firstUnpurged = offsetOf(json["firstUnpurged"]),
            .lastRun = timestampOf(json["lastRun"]),
            .startUnchangedSince = timestampOf(json["unchangedSince"]),
            .metadataTime = timestampOf(json["metadataTime"])};
}

/// Results of 0.4.0 say only whether retention would keep a replica's first segment. That can still confirm the loss
/// which the leader epochs of another replica suggest.
std::optional<RetentionFacts> retentionOfOlderResult(const ReplicaState& state, bool keepsItsStart)
{
    if (!keepsItsStart && !state.possibleEarlierStart) {
        return std::nullopt;
    }
    const Offset epochsStart = state.epochs.empty() ? state.start : state.epochs.front().startOffset;
    return RetentionFacts{.logStart = std::max(state.start, epochsStart),
                          .firstKept = keepsItsStart ? std::optional(state.start) : std::nullopt};
}

ResultReplica readReplica(const JsonNode& json)
{
    // A replica that has no log end and is not absent is one that its host could not read, or that has too many holes.
    const std::optional<Offset> logEnd = offsetOf(json["logEnd"]);
    const bool absent = !logEnd && isTrue(json["absent"]);
    ResultReplica replica{
        .partition = textOf(json["dir"]), .usable = logEnd || absent, .logStart = offsetOf(json["logStart"])};
    replica.bytes = static_cast<std::uint64_t>(naturalOf(json["bytes"]).value_or(0));
    replica.hasCompactionGaps = isTrue(json["compactionGaps"]);

    ReplicaState& state = replica.state;
    state.absent = absent;
    state.topicId = textOf(json["topicId"]);
    state.segments = readSegmentBases(json["segments"]);
    state.start = state.segments.empty() ? replica.logStart.value_or(Offset{}) : state.segments.front();
    state.end = logEnd.value_or(Offset{});
    state.formerEnd = state.end;
    state.highWatermark = offsetOf(json["highWatermark"]);
    state.uncommitted = {.idempotentFrom = offsetOf(json["idempotentFrom"]),
                         .wasInFlight = isTrue(json["uncommittedWasInFlight"]),
                         .outlastsLag = isTrue(json["uncommittedOutlastsLag"])};
    state.facts.ownCleanerPoint = offsetOf(json["cleanedTo"]).value_or(Offset{});
    state.facts.tieredEnd = offsetOf(json["tieredEnd"]).value_or(Offset{});
    state.possibleEarlierStart = offsetOf(json["claimedStart"]);
    state.epochs = readNewestEpochs(json["epochs"]);
    if (const JsonNode retention = json["retention"]; retention.is_object()) {
        state.retention = readRetention(retention);
    } else {
        state.retention = retentionOfOlderResult(state, isTrue(json["keepsItsStart"]));
    }

    if (const JsonNode damage = json["damage"]; damage.is_object()) {
        readDamage(damage, replica);
    }
    if (const JsonNode assignment = json["assignment"]; assignment.is_object()) {
        replica.assignment = readAssignment(assignment, state.topicId);
    }
    return replica;
}

HostMetadata readMetadata(const JsonNode& json)
{
    ElectionRules rules{.eligibleLeaders = isTrue(json["eligibleLeaders"])};
    rules.asOf = timestampOf(json["time"]);
    for (const auto& [node, epoch] : flatRecordsOf<2>(json["brokerEpochs"])) {
        rules.brokerEpochs[int32Of(node)] = naturalOf(epoch).value_or(-1);
    }

    std::optional<KnownElection> lastElection;
    if (const JsonNode election = json["lastElection"]; isPresent(election)) {
        lastElection = KnownElection{.leader = int32Of(election["leader"]), .epoch = int32Of(election["epoch"])};
    }

    return {.progress = {.epoch = naturalOf(json["epoch"]).value_or(MetadataProgress::kUnknown),
                         .offset = naturalOf(json["offset"]).value_or(MetadataProgress::kUnknown)},
            .rules = std::make_shared<const ElectionRules>(std::move(rules)),
            .dynamicQuorum = isTrue(json["dynamicQuorum"]),
            .lastElection = lastElection};
}

/// These values go into commands, so an escaped one counts as unknown.
Origin readOriginOfResult(const JsonNode& json, const LogDirInfo& info)
{
    const auto plain = [&json](const char* key) {
        const std::string value = textOf(json[key]);
        return value.find('\\') == std::string::npos && !value.starts_with('-') ? value : std::string();
    };
    Origin origin{.nodeId = info.broker.node,
                  .address = plain("address"),
                  .user = plain("user"),
                  .settingsPath = plain("settings")};
    origin.group = plain("group");
    origin.access = {.release = parseRelease(textOf(json["release"])).value_or(kNewestRelease),
                     .isSecured = isTrue(json["secured"]),
                     .zooKeeper = plain("zookeeper")};
    origin.hasProgram = isTrue(json["hasProgram"]);
    origin.inContainer = isTrue(json["container"]);
    return origin;
}

void readFactsForStart(const JsonNode& json, LogDirInfo& info)
{
    info.evidence = {.hasSettings = isTrue(json["hasSettings"]), .hasServerLog = isTrue(json["hasServerLog"])};
    if (isPresent(json["uncleanElection"])) {
        info.electsUncleanly = isTrue(json["uncleanElection"]);
    }

    for (const JsonNode& doubt : elementsOf(json["startupDoubts"])) {
        info.startupDoubts.push_back({.partition = textOf(doubt["dir"]), .findingId = textOf(doubt["finding"])});
    }

    for (const auto& [node, replicas] : flatRecordsOf<2>(json["replicaCounts"])) {
        info.replicaCounts[int32Of(node)] = int32Of(replicas);
    }
}

/// A step quotes the names, so one that could read as an instruction is left out.
std::vector<ListedCommit> readListedCommits(const JsonNode& array)
{
    std::vector<ListedCommit> positions;
    for (const JsonNode& json : elementsOf(array)) {
        ListedCommit position{.group = textOf(json["group"]),
                              .type = textOf(json["type"]),
                              .partition = textOf(json["dir"]),
                              .reached = offsetOf(json["reached"]).value_or(Offset{}),
                              .committed = offsetOf(json["committed"]),
                              .onlyReplica = nodeIdOf(json["onlyReplica"])};
        if (isPlainStoredName(position.group) && isPlainStoredName(position.partition) &&
            positions.size() < kMaxListedCommits) {
            positions.push_back(std::move(position));
        }
    }
    return positions;
}

LogDirInfo readLogDirInfo(const JsonNode& json)
{
    // The keys `unused` and `empty` are the format's names for a new disk and for one that is not formatted.
    LogDirInfo info{.clusterId = textOf(json["clusterId"]),
                    .path = textOf(json["path"]),
                    .isNewDisk = isTrue(json["unused"]),
                    .isUnformatted = isTrue(json["empty"])};
    info.broker.node = nodeIdOf(json["nodeId"]);
    // A broker that was copied while running is compared, and stopped, like one that runs.
    info.source = parseSourceName(textOf(json["source"]));
    info.broker.running = isTrue(json["running"]) || info.source == BrokerSource::LiveCopy;
    // Null means that there is no clean shutdown file, and -1 that the file names no broker epoch.
    if (const JsonNode brokerEpoch = json["cleanShutdown"]; brokerEpoch.is_int64()) {
        info.broker.cleanShutdown = naturalOf(brokerEpoch).value_or(-1);
    }

    if (const JsonNode metadata = json["metadata"]; metadata.is_object()) {
        info.metadata = readMetadata(metadata);
    }
    // A command that is too long is dropped, because a part of it would do something else.
    constexpr std::size_t kMaxCommandBytes = std::size_t{128} << 10;
    if (untrusted::valueOr(json["checkedWith"], std::string_view()).size() <= kMaxCommandBytes) {
        info.checkedWith = readCheckedWith(textOf(json["checkedWith"], kMaxCommandBytes));
    }
    if (const JsonNode origin = json["origin"]; origin.is_object()) {
        info.origin = readOriginOfResult(origin, info);
    }
    readFactsForStart(json, info);
    info.checkedAt = timestampOf(json["now"]);
    info.groups = readListedCommits(json["groups"]);
    return info;
}

/// The name of a partition goes into the paths of commands and into the words of steps. So a replica is dropped if its
/// name has a slash or could read as an instruction. Kafka allows no such name.
bool hasPlainDirName(const JsonNode& replica)
{
    const std::string dir = textOf(replica["dir"]);
    return isPlainStoredName(dir) && dir.find('/') == std::string::npos;
}

} // namespace

PackedLogDir readResultLogDir(const JsonNode& json)
{
    PackedLogDir logDir{.info = readLogDirInfo(json)};
    for (const JsonNode& replica : elementsOf(json["replicas"])) {
        if (hasPlainDirName(replica)) {
            logDir.replicas.add(readReplica(replica));
        }
    }
    logDir.replicas.shrinkToFit();
    return logDir;
}

} // namespace core
