#include "core/storage/internal_topics/cluster_changes.h"

#include "core/format/record.h"
#include "core/format/uuid.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

namespace {

constexpr std::int64_t kTopicResource = 2; // of a ConfigRecord (internal topics 6.3)
constexpr std::int64_t kBrokerResource = 4;
constexpr std::int32_t kLeaderUnchanged = -2;
constexpr std::uint64_t kMostHeldBytes = std::uint64_t{64} << 20; // far more than any transaction of a controller

/// Wraps, as the broker's own counting does.
std::int32_t next(std::int32_t epoch)
{
    return static_cast<std::int32_t>(static_cast<std::uint32_t>(epoch) + 1U);
}

constexpr SchemaField kElectionVoter[] = {{"Id", SchemaType::Int32},
                                          {.name = "Directory", .type = SchemaType::Uuid, .since = 1}};
constexpr SchemaField kElection[] = {
    {"Version", SchemaType::Int16},
    {"LeaderId", SchemaType::Int32},
    {.name = "Voters", .type = SchemaType::Struct, .array = true, .of = kElectionVoter},
    {.name = "GrantingVoters", .type = SchemaType::Struct, .array = true, .of = kElectionVoter}};
constexpr SchemaField kQuorumEndpoint[] = {
    {"Name", SchemaType::String}, {"Host", SchemaType::String}, {"Port", SchemaType::Uint16}};
constexpr SchemaField kQuorumVersions[] = {{"Min", SchemaType::Int16}, {"Max", SchemaType::Int16}};
constexpr SchemaField kQuorumVoter[] = {
    {"Id", SchemaType::Int32},
    {"Directory", SchemaType::Uuid},
    {.name = "Endpoints", .type = SchemaType::Struct, .array = true, .of = kQuorumEndpoint},
    {.name = "Versions", .type = SchemaType::Struct, .of = kQuorumVersions}};
constexpr SchemaField kQuorumVoters[] = {
    {"Version", SchemaType::Int16}, {.name = "Voters", .type = SchemaType::Struct, .array = true, .of = kQuorumVoter}};
constexpr Schema kElectionSchema{"LeaderChangeMessage", 1, 0, kElection};
constexpr Schema kQuorumVotersSchema{"VotersRecord", 0, 0, kQuorumVoters};

int newestLevelOf(const MetadataRecord& registration)
{
    for (const PayloadValue& feature : registration["Features"].of) {
        if (feature.find("Name") != nullptr && feature.at("Name").text() == kMetadataVersion) {
            return static_cast<int>(feature.at("MaxSupportedVersion").number);
        }
    }
    return 0;
}

std::optional<int> unknownTypeOf(Bytes value)
{
    const FrameStart start = readFrameStart(value);
    const bool unknown = start.why.empty() && recordKind(InternalTopic::ClusterMetadata, start.type) == nullptr;
    return unknown ? std::optional<int>(start.type) : std::nullopt;
}

/// An empty name means every topic.
void clearElr(ClusterState& state, const std::string& topicName)
{
    for (auto& [id, topic] : state.topics) {
        if (topicName.empty() || topic.name == topicName) {
            for (auto& [number, partition] : topic.partitions) {
                partition.elr.clear();
                partition.lastKnownElr.clear();
            }
        }
    }
}

} // namespace

void ClusterChanges::skip(const std::string& file, FilePos pos, Text why)
{
    ++state_.skippedCount;
    if (state_.skipped.size() < ClusterState::kMostSkipped) {
        state_.skipped.push_back({file, pos, std::move(why)});
    }
}

void ClusterChanges::apply(const std::string& file, FilePos pos, Offset offset, Bytes value)
{
    const MetadataRecord record = readMetadataRecord(value);
    if (record.state == MetadataRecord::State::NotNeeded) {
        return;
    }
    if (record.state == MetadataRecord::State::Skipped) {
        skip(file, pos, record.why);
        ++state_.unknownCount;
        const std::optional<int> type = unknownTypeOf(value);
        std::optional<UnknownRecord>& lowest = state_.quorum.unknownRecord;
        if (type && (!lowest || *type < lowest->type)) {
            lowest = {*type, file};
        }
        return;
    }
    switch (record.key) {
    case MetadataKey::BeginTransaction:
        if (!openSince_) {
            openSince_ = offset;
        }
        return;
    case MetadataKey::EndTransaction:
        end();
        return;
    case MetadataKey::AbortTransaction:
        held_.clear();
        end();
        return;
    default:
        break;
    }
    if (!openSince_) {
        apply(file, pos, offset, record);
    } else if (heldBytes_ + value.size() <= kMostHeldBytes) {
        held_.push_back({file, pos, offset, {value.begin(), value.end()}});
        heldBytes_ += value.size();
    } else {
        skip(file, pos, {{TR("The transaction is larger than %1.")}, {arg::size(kMostHeldBytes)}});
    }
}

void ClusterChanges::end()
{
    for (const Held& held : held_) {
        apply(held.file, held.pos, held.offset, readMetadataRecord(held.value));
    }
    held_.clear();
    heldBytes_ = 0;
    openSince_.reset();
}

void ClusterChanges::apply(const std::string& file, FilePos pos, Offset offset, const MetadataRecord& record)
{
    switch (record.key) {
    case MetadataKey::Topic:
        applyTopic(file, offset, record);
        break;
    case MetadataKey::Partition:
        applyPartition(file, pos, record);
        break;
    case MetadataKey::PartitionChange:
        applyPartitionChange(file, pos, record);
        break;
    case MetadataKey::RemoveTopic:
        removeTopic(file, pos, record.text("TopicId"));
        break;
    case MetadataKey::Config:
        applyConfig(record);
        break;
    case MetadataKey::ProducerIds:
        state_.nextProducerId = record["NextProducerId"].number;
        break;
    case MetadataKey::ClearElr:
        clearElr(state_, record.text("TopicName"));
        break;
    case MetadataKey::FeatureLevel: {
        const std::string name = record.text("Name");
        if (const auto level = static_cast<std::int16_t>(record["FeatureLevel"].number); level == 0) {
            state_.features.erase(name);
        } else {
            state_.features[name] = level;
            state_.quorum.highestLevels[name] = std::max(state_.quorum.highestLevels[name], level);
        }
        break;
    }
    default:
        applyRegistration(record);
        break;
    }
}

void ClusterChanges::applyPartition(const std::string& file, FilePos pos, const MetadataRecord& record)
{
    const auto topic = state_.topics.find(record.text("TopicId"));
    if (topic == state_.topics.end()) {
        skip(file, pos, {{TR("A record refers to an unknown topic: %1.")}, {arg::words(record.text("TopicId"))}});
        return;
    }
    ClusterPartition& partition = topic->second.partitions[record.int32("PartitionId")];
    partition.replicas = record.int32s("Replicas");
    partition.isr = record.int32s("Isr");
    partition.elr = record.int32s("EligibleLeaderReplicas");
    partition.lastKnownElr = record.int32s("LastKnownElr");
    partition.adding = record.int32s("AddingReplicas");
    partition.removing = record.int32s("RemovingReplicas");
    partition.directories = record.uuids("Directories");
    partition.leader = record.int32("Leader");
    partition.leaderEpoch = record.int32("LeaderEpoch");
    partition.partitionEpoch = record.int32("PartitionEpoch");
}

void ClusterChanges::applyPartitionChange(const std::string& file, FilePos pos, const MetadataRecord& record)
{
    const auto topic = state_.topics.find(record.text("TopicId"));
    const std::int32_t number = record.int32("PartitionId");
    if (topic == state_.topics.end() || !topic->second.partitions.contains(number)) {
        skip(file, pos,
             {{TR("A record changes unknown partition %1 of topic %2.")},
              {arg::number(number), arg::words(record.text("TopicId"))}});
        return;
    }
    ClusterPartition& partition = topic->second.partitions.at(number);
    for (const auto& [field, nodes] :
         {std::pair("Isr", &partition.isr), std::pair("Replicas", &partition.replicas),
          std::pair("EligibleLeaderReplicas", &partition.elr), std::pair("LastKnownElr", &partition.lastKnownElr),
          std::pair("AddingReplicas", &partition.adding), std::pair("RemovingReplicas", &partition.removing)}) {
        if (!record[field].null) {
            *nodes = record.int32s(field);
        }
    }
    if (!record["Directories"].null) {
        partition.directories = record.uuids("Directories");
    }
    if (const std::int32_t leader = record.int32("Leader"); leader != kLeaderUnchanged) {
        partition.leader = leader;
        partition.leaderEpoch = next(partition.leaderEpoch);
    }
    partition.partitionEpoch = next(partition.partitionEpoch);
}

void ClusterChanges::applyConfig(const MetadataRecord& record)
{
    const std::int64_t kind = record["ResourceType"].number;
    if (kind != kTopicResource && kind != kBrokerResource) {
        return;
    }
    auto& all = kind == kTopicResource ? state_.topicConfigs : state_.brokerConfigs;
    const std::string resource = record.text("ResourceName");
    if (!record["Value"].null) {
        all[resource][record.text("Name")] = record.text("Value");
        return;
    }
    const auto configs = all.find(resource);
    if (configs != all.end()) {
        configs->second.erase(record.text("Name"));
        if (configs->second.empty()) {
            all.erase(configs);
        }
    }
}

void ClusterChanges::removeTopic(const std::string& file, FilePos pos, const std::string& id)
{
    const auto topic = state_.topics.find(id);
    if (topic == state_.topics.end()) {
        skip(file, pos, {{TR("A record removes an unknown topic: %1.")}, {arg::words(id)}});
        return;
    }
    const std::string name = topic->second.name;
    if (const auto named = state_.topicIdByName.find(name);
        named != state_.topicIdByName.end() && named->second == id) {
        state_.topicIdByName.erase(named);
        state_.topicConfigs.erase(name);
    }
    creations_.erase(name);
    state_.quorum.deletedTopicIds.insert(id);
    state_.topics.erase(topic);
}

void ClusterChanges::applyTopic(const std::string& file, Offset offset, const MetadataRecord& record)
{
    const std::string name = record.text("Name");
    const TopicCreation creation{record.text("TopicId"), offset, state_.quorum.leader};
    const ClusterTopic* const existing = state_.topicNamed(name);
    // An unreadable part of the log could hold the deletion.
    if (existing != nullptr && existing->id != creation.id && !state_.lacksRecords() && !state_.quorum.duplicateTopic) {
        creations_[name].id = existing->id;
        state_.quorum.duplicateTopic = DuplicateTopic{name, file, creations_[name], creation};
    }
    creations_[name] = creation;
    state_.topics[creation.id] = {name, creation.id};
    state_.topicIdByName[name] = creation.id;
}

void ClusterChanges::applyBroker(const MetadataRecord& record)
{
    const bool fences = record.key == MetadataKey::FenceBroker || record.key == MetadataKey::UnfenceBroker;
    const auto [at, isNew] = state_.quorum.brokers.try_emplace(record.int32(fences ? "Id" : "BrokerId"));
    NodeRegistration& broker = at->second;
    const bool wasDown = broker.isDown();
    if (fences) {
        broker.fenced = record.key == MetadataKey::FenceBroker;
    } else {
        const bool registers = record.key == MetadataKey::RegisterBroker;
        if (registers) {
            broker = {.newestLevel = newestLevelOf(record),
                      .epoch = record["BrokerEpoch"].number,
                      .since = broker.since,
                      .upAt = broker.upAt};
            for (const PayloadValue& listener : record["EndPoints"].of) {
                broker.addresses[std::string(listener.at("Name").text())] =
                    std::string(listener.at("Host").text()) + ':' + std::to_string(listener.at("Port").number);
            }
        }
        if (const std::int64_t change = record["Fenced"].number; change != 0) {
            broker.fenced = change > 0;
        }
        broker.leaving = broker.leaving || record["InControlledShutdown"].number > 0;
        if (record["LogDirs"].count > 0) {
            broker.logDirs = record.uuids("LogDirs");
        }
        if (const PayloadValue& cordoned = record["CordonedLogDirs"]; cordoned.inVersion && !cordoned.null) {
            broker.cordonedDirs = record.uuids("CordonedLogDirs");
        }
    }
    if (isNew || broker.isDown() != wasDown) {
        broker.since = state_.lastTime.value_or(TimestampMs{});
        broker.upAt = broker.isDown() ? broker.upAt : broker.since;
    }
}

void ClusterChanges::applyRegistration(const MetadataRecord& record)
{
    QuorumFacts& quorum = state_.quorum;
    switch (record.key) {
    case MetadataKey::RegisterBroker:
    case MetadataKey::FenceBroker:
    case MetadataKey::UnfenceBroker:
    case MetadataKey::BrokerRegistrationChange:
        applyBroker(record);
        break;
    case MetadataKey::UnregisterBroker:
        quorum.brokers.erase(record.int32("BrokerId"));
        break;
    case MetadataKey::RegisterController:
        quorum.controllers[record.int32("ControllerId")] = {newestLevelOf(record)};
        break;
    case MetadataKey::UnregisterController:
        quorum.controllers.erase(record.int32("ControllerId"));
        break;
    default:
        break;
    }
}

void ClusterChanges::applyControl(Bytes key, Bytes value)
{
    const bool election = controlType(key) == static_cast<std::int16_t>(ControlType::LeaderChange);
    if (value.size() < sizeof(std::int16_t) ||
        (!election && controlType(key) != static_cast<std::int16_t>(ControlType::KRaftVoters))) {
        return;
    }
    const PayloadMessage message =
        readMessage(election ? kElectionSchema : kQuorumVotersSchema, loadBe<std::int16_t>(value.data()), value);
    if (!message.isRead()) {
        return;
    }
    if (election) {
        state_.quorum.leader = static_cast<std::int32_t>(message.root.at("LeaderId").number);
    }
    std::map<std::int32_t, std::string> voters;
    for (const PayloadValue& voter : message.root.at("Voters").of) {
        const auto id = static_cast<std::int32_t>(voter.at("Id").number);
        voters[id] = election ? state_.quorum.voters[id] : uuidText(voter.at("Directory").bytes);
    }
    state_.quorum.voters = std::move(voters);
}

} // namespace core
