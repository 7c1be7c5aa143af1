// The sheet of the cluster metadata log: partitions, brokers, settings and features as of an offset.
//
// The values come from ClusterState, which does not know which record set them. So the log is read a second time, to
// note the last record about each row's subject, to which the row then leads, and to list the events.

#include <fmt/ranges.h>
#include <map>

#include "core/report/analyses/state_sheet.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/internal_topics/metadata_record.h"
#include "core/storage/internal_topics/privacy.h"

namespace core {

namespace {

TextArg nodeList(const std::vector<std::int32_t>& nodes)
{
    return cell::text(fmt::format("{}", fmt::join(nodes, ", ")));
}

class ClusterTables {
public:
    ClusterTables(StateReplay& replay, const ClusterState& state)
        : replay_(replay)
        , state_(state)
    {
    }

    void build()
    {
        replay_.read([this](const Record& record) { noteOrigin(record); });
        Sheet& sheet = replay_.sheet;
        sheet.tables = {partitions(), brokers(), configs(), features()};
        sheet.answer = {
            sentence(TR("Cluster metadata as of offset %1. Brokers: %2, topics: %3, partitions without a leader: %4."),
                     {replay_.until, cell::count(state_.quorum.brokers.size()), cell::count(state_.topics.size()),
                      cell::count(leaderless_)})};
        // `skipped` has the records that the replay could not apply. The reason of the first one stands for all.
        if (state_.skippedCount > 0) {
            sheet.markIncomplete();
            sheet.answer.push_back(state_.skipped.front().why);
        }
    }

private:
    /// What a row is about: its kind, and up to two names, such as a topic ID and a partition number.
    using Subject = std::tuple<MetadataKey, std::string, std::string>;

    static std::optional<Subject> subjectOf(const MetadataRecord& record)
    {
        switch (record.key) {
        case MetadataKey::Partition:
        case MetadataKey::PartitionChange:
            return Subject{MetadataKey::Partition, record.text("TopicId"), std::to_string(record.int32("PartitionId"))};
        case MetadataKey::Config:
            return Subject{record.key, record.text("ResourceName"), record.text("Name")};
        case MetadataKey::FeatureLevel:
            return Subject{record.key, record.text("Name"), ""};
        case MetadataKey::RegisterBroker:
        case MetadataKey::BrokerRegistrationChange:
            return Subject{MetadataKey::RegisterBroker, std::to_string(record.int32("BrokerId")), ""};
        case MetadataKey::FenceBroker:
        case MetadataKey::UnfenceBroker:
            return Subject{MetadataKey::RegisterBroker, std::to_string(record.int32("Id")), ""};
        default:
            return std::nullopt;
        }
    }

    /// Empty for the records that are told by their fields.
    Text eventOf(const MetadataRecord& record)
    {
        const auto ofBroker = [&record](const char* text, const char* field) {
            return sentence(text, {arg::number(record.int32(field))});
        };
        const char* const fenced = TR("Broker %1 was fenced, so it cannot lead any partition.");
        const char* const unfenced = TR("Broker %1 was unfenced, so it can lead partitions.");
        switch (record.key) {
        case MetadataKey::Topic:
            // The record that deletes a topic has only its ID, so the name is kept for that event.
            if (topicNames_.size() < SheetTable::kMaxRows) {
                topicNames_[record.text("TopicId")] = record.text("Name");
            }
            return sentence(TR("Topic %1 was created with the ID %2."),
                            {cell::text(record.text("Name")), arg::name(record.text("TopicId"))});
        case MetadataKey::RemoveTopic:
            if (const auto name = topicNames_.find(record.text("TopicId")); name != topicNames_.end()) {
                return sentence(TR("Topic %1 was deleted."), {cell::text(name->second)});
            }
            return sentence(TR("The topic with the ID %1 was deleted."), {arg::name(record.text("TopicId"))});
        case MetadataKey::RegisterBroker:
            return ofBroker(TR("Broker %1 registered with the controller."), "BrokerId");
        case MetadataKey::FenceBroker:
        case MetadataKey::UnfenceBroker:
            return ofBroker(record.key == MetadataKey::FenceBroker ? fenced : unfenced, "Id");
        case MetadataKey::BrokerRegistrationChange:
            // In this record, Fenced is 1 to fence the broker, -1 to unfence it, and 0 for no change.
            if (const std::int32_t change = record.int32("Fenced"); change != 0) {
                return ofBroker(change > 0 ? fenced : unfenced, "BrokerId");
            }
            return record.int32("InControlledShutdown") > 0
                       ? ofBroker(TR("Broker %1 began a controlled shutdown."), "BrokerId")
                       : Text{};
        default:
            return {};
        }
    }

    /// Notes the record as the origin of its subject, and lists it as an event.
    void noteOrigin(const Record& record)
    {
        // Only the records that went into the state count. `asOf` is the first offset that did not.
        const MetadataRecord read = readMetadataRecord(record.value.value_or(Bytes()));
        if (read.state == MetadataRecord::State::NotNeeded || read.state == MetadataRecord::State::Skipped ||
            record.offset >= state_.asOf) {
            return;
        }

        const std::optional<Subject> subject = subjectOf(read);
        // The limit bounds the memory for a huge log. A subject beyond it still gets its row, but without an origin.
        if (subject && (origins_.size() < 10 * SheetTable::kMaxRows || origins_.contains(*subject))) {
            origins_[*subject] = record.offset;
        }

        // Records about partitions are no events: there is one for each partition and for each change of its ISR.
        if (const Text event = eventOf(read); !event.empty()) {
            replay_.addEvent(record.offset, record.timestamp, event);
        } else if (read.key != MetadataKey::Partition && read.key != MetadataKey::PartitionChange) {
            InternalRecord decoded = readInternalRecord(InternalTopic::ClusterMetadata, record.key, record.value);
            decoded.cluster = &state_;
            replay_.addEvent(record.offset, record.timestamp, cell::record(decoded));
        }
    }

    /// A row that leads to the last record about its subject, or else to the snapshot.
    SheetRow rowOf(std::vector<SheetCell> cells, const Subject& subject) const
    {
        const auto origin = origins_.find(subject);
        SheetRow row =
            replay_.row(std::move(cells), origin != origins_.end() ? std::optional(origin->second) : std::nullopt);
        if (!row.place && !state_.snapshot.empty()) {
            row.place = SheetPlace{.file = state_.snapshot};
        }
        return row;
    }

    SheetTable partitions()
    {
        SheetTable table{
            "partitions",
            TR("Partitions"),
            {TR("Topic"), TR("Partition"), TR("Leader"), TR("Leader epoch"), TR("Replicas"), "ISR", TR("Topic ID")}};
        for (const auto& [name, id] : state_.topicIdByName) {
            const ClusterTopic* const topic = state_.topicOfId(id);
            if (topic == nullptr) {
                continue;
            }
            for (const auto& [number, partition] : topic->partitions) {
                SheetRow row = rowOf({cell::text(name), arg::number(number), cell::knownNumber(partition.leader),
                                      arg::number(partition.leaderEpoch), nodeList(partition.replicas),
                                      nodeList(partition.isr), arg::name(id)},
                                     {MetadataKey::Partition, id, std::to_string(number)});
                const bool isLeaderless = partition.leader < 0;
                const bool isUnderReplicated = partition.isr.size() < partition.replicas.size();
                leaderless_ += isLeaderless ? 1U : 0U;
                row.tone = isLeaderless || isUnderReplicated ? SheetTone::Info : SheetTone::Plain;
                table.add(std::move(row));
            }
        }
        return table;
    }

    SheetTable brokers() const
    {
        SheetTable table{"brokers", TR("Brokers"), {TR("Broker"), TR("State")}};
        for (const auto& [id, broker] : state_.quorum.brokers) {
            table.add(rowOf({arg::number(id), broker.fenced ? sentence(TR("fenced")) : sentence(TR("unfenced"))},
                            {MetadataKey::RegisterBroker, std::to_string(id), ""}));
        }
        return table;
    }

    SheetTable configs() const
    {
        SheetTable table{"configs", TR("Settings"), {TR("Type"), TR("Name"), TR("Setting"), TR("Value")}};
        for (const auto* resources : {&state_.topicConfigs, &state_.brokerConfigs}) {
            const Text type = sentence(resources == &state_.topicConfigs ? TR("Topic") : TR("Broker"));
            for (const auto& [resource, values] : *resources) {
                // Kafka stores the defaults for all brokers under an empty name.
                const TextArg resourceName = cell::text(resource.empty() ? "<default>" : resource);
                for (const auto& [name, value] : values) {
                    const SheetCell shown =
                        isSecretSetting(name) ? SheetCell(sentence(TR("(hidden)"))) : SheetCell(cell::text(value));
                    table.add(
                        rowOf({type, resourceName, cell::text(name), shown}, {MetadataKey::Config, resource, name}));
                }
            }
        }
        return table;
    }

    SheetTable features() const
    {
        SheetTable table{"features", TR("Features"), {TR("Name"), TR("Level")}};
        for (const auto& [name, level] : state_.features) {
            table.add(rowOf({cell::text(name), arg::number(level)}, {MetadataKey::FeatureLevel, name, ""}));
        }
        return table;
    }

    StateReplay& replay_;
    const ClusterState& state_;
    std::map<Subject, Offset> origins_;             // the last record about each subject
    std::map<std::string, std::string> topicNames_; // by ID, deleted ones too
    std::uint64_t leaderless_ = 0;
};

} // namespace

Status addClusterState(StateReplay& replay)
{
    // Without a later record, the replay is at the end of the log and needs no limit.
    const std::optional<Offset> end = replay.sheet.replay->next ? std::optional(replay.until + 1) : std::nullopt;
    const Result<std::optional<ClusterState>> state =
        readClusterState(*replay.query.partition->directory, replay.context, end);
    if (!state || !state.value()) {
        return state ? Error{Errc::Io, std::string(kClusterMetadataDir) + " is missing"} : state.error();
    }
    ClusterTables(replay, *state.value()).build();
    return Done{};
}

} // namespace core
