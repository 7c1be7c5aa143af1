#include "core/merge/replica_state.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/option_words.h"
#include "core/health/replicas/empty_log_dir.h"
#include "core/health/replicas/replica_check.h"
#include "core/input/log_dir_set.h"
#include "core/segment/cleanup_policy.h"

namespace core {

namespace {

std::optional<std::string_view> unlessEmpty(std::string_view text)
{
    return text.empty() ? std::nullopt : std::optional(text);
}

template <class Items, class Write>
void writeNumbers(JsonWriter& json, std::string_view key, const Items& items, const Write& numbersOf)
{
    json.key(key).beginArray();
    for (const auto& item : items) {
        for (const std::int64_t number : numbersOf(item)) {
            json.value(number);
        }
    }
    json.endArray();
}

void writeAssignment(JsonWriter& json, const Assignment& assignment, const std::string& ownTopicId)
{
    const ClusterPartition& state = assignment.state;
    json.key("assignment").beginObject();
    for (const auto& [key, nodes] :
         {std::pair("replicas", &state.replicas), std::pair("isr", &state.isr), std::pair("elr", &state.elr),
          std::pair("lastKnownElr", &state.lastKnownElr), std::pair("adding", &state.adding)}) {
        if (!nodes->empty()) {
            writeNumbers(json, key, *nodes, [](std::int64_t node) { return std::array{node}; });
        }
    }
    json.member("leader", std::int64_t{state.leader});
    json.member("minIsr", assignment.minIsr);
    if (assignment.uncleanElection) {
        json.member("uncleanElection", true);
    }
    if (assignment.topicId != ownTopicId) {
        json.member("topicId", assignment.topicId);
    }
    json.endObject();
}

/// Four numbers each: first offset, offset after the last, corrupt bytes, and whether valid batches are among
/// those: 1 if they may be its own, or 2 if they are foreign.
std::array<std::int64_t, 4> numbersOfHole(const SurveyedHole& hole)
{
    return {hole.offsets.from.value, hole.offsets.to.value, static_cast<std::int64_t>(hole.bytes.size),
            hole.bytes.hasMisplacedBatches ? 1
            : hole.bytes.hasForeignBatches ? 2
                                           : 0};
}

void writeDamage(JsonWriter& json, const NamedReplica& replica)
{
    const ReplicaState& state = replica.state;
    json.key("damage").beginObject();
    json.member("formerEnd", state.formerEnd.value);
    json.member("indexAhead", state.indexAhead);
    json.member("recoveryCut", valueOf(state.recoveryCut));
    writeNumbers(json, "holes", state.holes, numbersOfHole);
    writeNumbers(json, "tail", std::array{state.tail}, numbersOfHole);
    if (!replica.givenUp.empty()) {
        writeNumbers(json, "givenUp", replica.givenUp, numbersOfHole);
    }
    json.member("transactional", state.transactional);
    writeNumbers(json, "markers", replica.markers, [](Offset offset) { return std::array{offset.value}; });
    json.endObject();
}

void writeReplica(JsonWriter& json, const NamedReplica& replica)
{
    const ReplicaState& state = replica.state;
    const bool present = replica.usable && !state.absent;
    json.beginObject();
    json.member("dir", replica.partition);
    json.member("topicId", unlessEmpty(state.topicId));
    json.member("logStart", present ? std::optional(replica.logStart.value_or(Offset{}).value) : std::nullopt);
    json.member("logEnd", present ? std::optional(state.end.value) : std::nullopt);
    json.member("highWatermark", valueOf(state.highWatermark));
    if (state.facts.wasCleaned()) {
        json.member("cleanedTo", state.facts.cleanedBelow().value);
    }
    if (state.claimedStart) {
        json.member("claimedStart", state.claimedStart->value);
    }
    if (state.keepsItsStart) {
        json.member("keepsItsStart", true);
    }
    writeNumbers(json, "epochs", std::span(state.epochs).last(std::min(state.epochs.size(), kMaxListedEpochs)),
                 [](const EpochEntry& entry) {
                     return std::array{std::int64_t{entry.epoch}, entry.startOffset.value};
                 });
    if (state.absent) {
        json.member("absent", true);
    } else if (present) {
        writeNumbers(json, "segments", state.segments, [](Offset base) { return std::array{base.value}; });
    }
    const bool hasGaps = !state.holes.empty() || !replica.givenUp.empty();
    const bool endsEarly = state.lostItsEnd() || state.indexAhead;
    if (present && (hasGaps || endsEarly)) {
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
    json.member("epoch", metadata.progress.first);
    json.member("offset", metadata.progress.second);
    json.member("time", valueOf(metadata.rules->asOf));
    json.member("eligibleLeaders", metadata.rules->eligibleLeaders);
    if (metadata.dynamicQuorum) {
        json.member("dynamicQuorum", true);
    }
    writeNumbers(json, "brokerEpochs", metadata.rules->brokerEpochs, [](const auto& each) {
        return std::array{std::int64_t{each.first}, each.second};
    });
    json.endObject();
}

std::vector<Offset> provenMarkers(const PartitionDir& partition, const ReplicaState& state, const RunContext& context)
{
    MarkerSearch search;
    for (const SurveyedHole& hole : state.holes) {
        search.givenUp.push_back({hole.offsets.from, hole.offsets.to});
    }
    if (state.lostItsEnd()) {
        search.givenUp.push_back({state.end, state.formerEnd});
    }
    std::vector<Offset> offsets;
    if (const auto found = search.givenUp.empty() ? Error{} : findLostMarkers(partition, search, context)) {
        for (const LostMarker& each : found.value()) {
            if (each.marker && offsets.size() < kMaxListedHoles) {
                offsets.push_back(each.marker->offset);
            }
        }
    }
    return offsets;
}

/// Its own check takes any gap in a compacted log for the cleaner's, since a follower copies the gaps of its leader.
/// The merge knows how far any replica was cleaned.
bool hasGapAboveCleaned(PartitionDir partition)
{
    while (partition.segments.size() > 1 &&
           partition.segments.back().base > partition.cleanerPoint.value_or(Offset{})) {
        const Offset next = partition.segments.back().base;
        partition.segments.pop_back();
        if (glanceLogEnd(partition).value_or(next) < next) {
            return true;
        }
    }
    return false;
}

/// What looks like retention or compaction by itself, and can be a lost segment beside another replica.
bool mayLackSegments(const PartitionDir& partition, const ReplicaState& state, const Settings& settings)
{
    const bool epochsBeginEarlier =
        !state.epochs.empty() && !state.segments.empty() && state.epochs.front().startOffset < state.segments.front();
    if (epochsBeginEarlier && partition.logStartCheckpoint < state.start) {
        return true;
    }
    return !state.running && cleanupPolicyOf(partition, settings).everCompacted && hasGapAboveCleaned(partition);
}

bool mayShowLostBatches(const Finding& finding)
{
    constexpr Traits kOfBatches = Trait::CorruptLog | Trait::CorruptHeader | Trait::LeaderEpochs | Trait::OffsetGap |
                                  Trait::MissingRecords | Trait::BeyondLogEnd | Trait::DanglingEntry;
    // In a compacted log, only the time index shows that a segment has lost its end.
    const bool cutOff = finding.has(Trait::TimeIndex) && !finding.has(Trait::Preallocated | Trait::MissingIndex);
    return finding.has(kOfBatches) || cutOff || finding.severity == Severity::Loss;
}

std::string evidenceWords(const Case& subject)
{
    std::string words;
    for (const std::string& path : subject.evidence().paths) {
        if (const std::optional<std::string> real = realPath(path)) {
            words += ' ' + shellPath(*real);
        }
    }
    return words + settingWords(subject.given().settings);
}

} // namespace

bool concernsOtherReplicas(const Finding& finding)
{
    constexpr Traits kShared = Trait::PartitionMetadata | Trait::ForeignTopicId | Trait::LostMarker | Trait::Replicas;
    return isProblem(finding) && (mayShowLostBatches(finding) || finding.has(kShared));
}

void ReplicaCollector::add(const Finding& finding)
{
    if (isProblem(finding) && mayShowLostBatches(finding)) {
        damaged_.emplace(finding.logDir, finding.partition());
    }
}

LogDirReplicas& ReplicaCollector::entryOf(std::size_t logDir, const RootState& root)
{
    const auto [at, isNew] = logDirs_.try_emplace(logDir);
    if (isNew) {
        const Broker& broker = case_.brokerOf(logDir);
        const std::string* const clusterId = root.meta ? root.meta->find("cluster.id") : nullptr;
        at->second = {clusterId == nullptr ? "" : escapeName(*clusterId),
                      escapeName(case_.logDirs()[logDir].directory->diskPath().value_or("")),
                      brokerStateOf(case_, logDir, root)};
        at->second.checkedWith = evidenceWords(case_);
        if (broker.cluster != nullptr) {
            at->second.metadata = {
                {broker.cluster->isWhole() ? broker.cluster->lastEpoch : -1, broker.cluster->asOf.value},
                std::make_shared<const ElectionRules>(electionRulesOf(*broker.cluster)),
                hasDynamicQuorum(*broker.cluster)};
        }
    }
    return at->second;
}

void ReplicaCollector::add(const PartitionChecked& one)
{
    const PartitionDir& partition = one.files;
    if (!partition.name || partition.name->state != PartitionDirState::Live) {
        return;
    }
    NamedReplica replica{escapeName(partition.name->topic) + "-" + std::to_string(partition.name->partition),
                         one.coverage.unreadable.empty(), glanceReplica(partition), partition.logStart()};
    replica.state.indexAhead =
        !replica.state.running && !replica.state.cleanShutdown && isIndexAhead(partition, replica.state.end);
    replica.assignment = assignmentIn(case_, case_.brokerOf(one.logDir).cluster.get(), partition.dir, one.settings);
    // An announced gap is no problem here, but the merge must not take this replica for its donor.
    const OffsetSet gaps = givenUpIn(case_, one.logDir, partition.dir).offsets;
    const bool isDamaged = !gaps.empty() || damaged_.contains({one.logDir, one.name});
    if (replica.usable && (isDamaged || mayLackSegments(partition, replica.state, one.settings))) {
        std::array files{ReplicaFiles{partition}};
        const Tristate tiered = tieringOf(one.settings, replica.assignment.has_value());
        const SurveyOptions options = surveyOptionsFor(files, one.settings, tiered);
        const RunContext quiet = context_.withoutProgress();
        const std::optional<ReplicaState> state = surveyReplica(files[0], options, quiet);
        replica.usable = state && state->holes.size() <= kMaxListedHoles;
        replica.state = state.value_or(replica.state);
        for (const OffsetSpan& gap : gaps.spans()) {
            if (options.facts.compacted && replica.givenUp.size() < kMaxListedHoles && !hasBatchIn(files[0], gap)) {
                replica.givenUp.push_back({gap});
            }
        }
        if (replica.usable && replica.state.transactional) {
            replica.markers = provenMarkers(partition, replica.state, quiet);
        }
    }
    if (replica.state.running) {
        addBeginning(replica.state, partition, one.settings, replica.assignment.has_value(),
                     case_.given().now.value_or(context_.clock()));
    }
    entryOf(one.logDir, *partition.root).replicas.push_back(std::move(replica));
}

std::vector<LogDirReplicas> ReplicaCollector::finish() &&
{
    for (const Broker& broker : case_.brokers()) {
        if (!broker.inView || case_.logDirs()[broker.logDirs.front()].onlyDirs()) {
            continue;
        }
        const auto entryIn = [this](std::size_t logDir) {
            const auto root = readRoot(*case_.logDirs()[logDir].directory);
            return root ? &entryOf(logDir, *root.value()) : nullptr;
        };
        const AbsentReplicas absent = absentReplicas(case_, broker, broker.cluster.get());
        // If the metadata log went with the old disk, only the other hosts can tell what else did.
        const bool knowsReplicas = broker.cluster != nullptr && !broker.cluster->topics.empty();
        for (const std::size_t i :
             absent.unused ? broker.logDirs : disksOf(case_, broker, broker.cluster.get()).formatted) {
            if (LogDirReplicas* const entry = knowsReplicas && !absent.unused ? nullptr : entryIn(i)) {
                entry->unused = true;
            }
        }
        for (const auto& [dir, logDir] : absent.logDirs) {
            if (LogDirReplicas* const entry = entryIn(logDir)) {
                const Settings settings =
                    broker.settingsOf(parsePartitionDirName(dir).value_or(PartitionDirName()).topic);
                entry->replicas.push_back({escapeName(dir),
                                           true,
                                           {.absent = true},
                                           std::nullopt,
                                           assignmentIn(case_, broker.cluster.get(), dir, settings)});
            }
        }
    }
    std::vector<LogDirReplicas> all;
    all.reserve(logDirs_.size());
    for (auto& each : logDirs_) {
        all.push_back(std::move(each.second));
    }
    for (const Unread& unread : case_.unread()) {
        if (unread.kind == Unread::Kind::EmptyFolder) {
            all.push_back({.path = escapeName(unread.path), .empty = true});
        }
    }
    return all;
}

void writeLogDirReplicas(JsonWriter& json, const std::vector<LogDirReplicas>& logDirs)
{
    json.beginArray();
    for (const LogDirReplicas& logDir : logDirs) {
        json.beginObject();
        json.member("clusterId", unlessEmpty(logDir.clusterId));
        json.member("nodeId", std::optional<std::int64_t>(logDir.broker.node));
        json.member("running", logDir.broker.running);
        json.member("path", unlessEmpty(logDir.path));
        json.member("cleanShutdown", logDir.broker.cleanShutdown);
        if (logDir.unused || logDir.empty) {
            json.member(logDir.empty ? "empty" : "unused", true);
        }
        if (!logDir.checkedWith.empty()) {
            json.member("checkedWith", logDir.checkedWith);
        }
        if (logDir.metadata.rules != nullptr) {
            writeMetadata(json, logDir.metadata);
        }
        json.key("replicas").beginArray();
        for (const NamedReplica& replica : logDir.replicas) {
            writeReplica(json, replica);
        }
        json.endArray();
        json.endObject();
    }
    json.endArray();
}

} // namespace core
