#include "tests/simulator/metadata.h"

#include <algorithm>
#include <random>
#include <utility>

#include "core/format/uuid.h"

namespace sim {
namespace {

std::uint64_t directoryNumberOf(int broker, int disk)
{
    return 1000 + 10 * static_cast<std::uint64_t>(disk) + static_cast<std::uint64_t>(broker);
}

std::string uuidBytes(std::uint64_t number)
{
    std::minstd_rand random(static_cast<std::uint32_t>(number) * 7919U + 1U);
    std::string bytes(core::kUuidBytes, '\0');
    std::ranges::generate(bytes, [&] { return static_cast<char>(random() >> 8U); });
    bytes[0] &= 0x3f; // Kafka avoids IDs that begin with a dash
    return bytes;
}

/// Kafka's flexible encoding.
struct Message {
    std::string bytes = {};

    Message& raw(const std::string& more)
    {
        bytes += more;
        return *this;
    }
    Message& number(std::int64_t value, int size)
    {
        for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) {
            bytes += static_cast<char>(value >> shift);
        }
        return *this;
    }
    /// An unsigned varint below 128.
    Message& small(std::size_t value) { return number(static_cast<std::int64_t>(value), 1); }
    Message& text(const std::string& value) { return small(value.size() + 1).raw(value); }
    Message& ids(const Brokers& brokers)
    {
        small(brokers.size() + 1);
        for (const int broker : brokers) {
            number(broker, 4);
        }
        return *this;
    }
    Message& directories(const Partition& partition)
    {
        small(partition.replicas.size() + 1);
        for (const int broker : partition.replicas) {
            raw(uuidBytes(directoryNumberOf(broker, partition.diskOf(broker))));
        }
        return *this;
    }
    Message& tags(const std::map<std::size_t, Message>& fields = {})
    {
        small(fields.size());
        for (const auto& [tag, field] : fields) {
            small(tag).small(field.bytes.size()).raw(field.bytes);
        }
        return *this;
    }
};

enum class Api : std::uint8_t {
    RegisterBroker = 0,
    Topic = 2,
    Partition = 3,
    Config = 4,
    PartitionChange = 5,
    RemoveTopic = 9,
    FeatureLevel = 12,
    ProducerIds = 15,
    RegistrationChange = 17,
    NoOp = 20
};

Message record(Api api, std::size_t version = 0)
{
    return Message().small(1).small(static_cast<std::size_t>(api)).small(version);
}

int levelOf(Mode mode)
{
    return mode == Mode::Elr ? 27 : 21; // Kafka 4.1 and 3.9
}

std::vector<std::string> featureRecords(Mode mode)
{
    std::vector<std::string> records{
        record(Api::FeatureLevel).text("metadata.version").number(levelOf(mode), 2).tags().bytes};
    if (mode == Mode::Elr) {
        records.push_back(record(Api::FeatureLevel).text("eligible.leader.replicas.version").number(1, 2).tags().bytes);
    }
    return records;
}

test::BuiltBatch batchOf(std::int64_t offset, std::int32_t epoch, const std::vector<std::string>& values,
                         std::int64_t now)
{
    test::BuiltBatch batch{.baseOffset = offset, .leaderEpoch = epoch};
    for (const std::string& value : values) {
        batch.records.push_back({.value = value, .timestamp = now});
    }
    return batch;
}

test::BuiltBatch controlBatch(std::int64_t offset, std::int32_t epoch, int type, const Message& value, std::int64_t now)
{
    test::BuiltBatch batch = batchOf(offset, epoch, {value.bytes}, now);
    batch.control = true;
    batch.records[0].key = Message().number(type, 4).bytes;
    return batch;
}

std::string fencing(int broker, std::int64_t epoch, bool fenced)
{
    return record(Api::RegistrationChange)
        .number(broker, 4)
        .number(epoch, 8)
        .tags({{0, Message().number(fenced ? 1 : -1, 1)}})
        .bytes;
}

Brokers without(Brokers brokers, int broker)
{
    std::erase(brokers, broker);
    return brokers;
}

std::map<std::size_t, Message> differenceOf(const Partition& before, const Partition& after)
{
    std::map<std::size_t, Message> fields;
    const std::pair<std::size_t, Brokers Partition::*> lists[] = {
        {0, &Partition::isr},    {2, &Partition::replicas}, {3, &Partition::removing},
        {4, &Partition::adding}, {6, &Partition::elr},      {7, &Partition::lastKnownElr}};
    for (const auto& [tag, list] : lists) {
        if (before.*list != after.*list) {
            fields[tag].ids(after.*list);
        }
    }
    if (before.leaderEpoch != after.leaderEpoch) {
        fields[1].number(after.leader, 4);
    }
    if (before.replicas != after.replicas) {
        fields[8].directories(after);
    }
    return fields;
}

} // namespace

bool has(const Brokers& brokers, int broker)
{
    return std::ranges::count(brokers, broker) > 0;
}

std::string uuidOf(std::uint64_t number)
{
    const std::string bytes = uuidBytes(number);
    return core::uuidText(std::as_bytes(std::span(bytes)));
}

std::string directoryIdOf(int broker, int disk)
{
    return uuidOf(directoryNumberOf(broker, disk));
}

ByteVector bootstrapCheckpoint(Mode mode)
{
    const std::vector<std::string> features = featureRecords(mode);
    ByteVector file;
    for (const test::BuiltBatch& batch :
         {controlBatch(0, 0, 3, Message().number(0, 2).number(0, 8).tags(), 0), batchOf(1, 0, features, 0),
          controlBatch(1 + std::ssize(features), 0, 4, Message().number(0, 2).tags(), 0)}) {
        const ByteVector bytes = test::encodeBatch(batch);
        file.insert(file.end(), bytes.begin(), bytes.end());
    }
    return file;
}

Controller::Controller(Mode mode, int disks, const Brokers& voters, std::int64_t now)
    : metadata_{mode, disks}
    , log_{.topicId = "AAAAAAAAAAAAAAAAAAAAAQ"}
    , records_(featureRecords(mode))
{
    Message quorum = Message().small(voters.size() + 1);
    for (const int voter : voters) {
        quorum.number(voter, 4).tags();
    }
    const Message leaderChange = Message().number(0, 2).number(1, 4).raw(quorum.bytes).raw(quorum.bytes).tags();
    log_.append(makeBatch(controlBatch(0, 1, 2, leaderChange, now)));
    for (const int voter : voters) {
        admit(voter, true);
    }
    records_.push_back(
        record(Api::ProducerIds).number(1, 4).number(metadata_.brokerEpochs[1], 8).number(1000, 8).tags().bytes);
}

void Controller::commit(std::int64_t now)
{
    if (records_.empty()) {
        records_.push_back(record(Api::NoOp).tags().bytes);
    }
    log_.append(makeBatch(batchOf(log_.end, 1, std::exchange(records_, {}), now)));
}

std::vector<std::string> Controller::uploadRecords(std::size_t index, const Log& leader, const Segment& segment,
                                                   std::int64_t now) const
{
    const Partition& partition = metadata_.partitions[index];
    const std::int64_t last = segment.batches.back()->last();
    Message id = Message().text(partition.topic).raw(uuidBytes(topicNumbers_.at(partition.topic))).number(0, 4).tags();
    id.raw(uuidBytes(100'000 + 1000 * topicNumbers_.at(partition.topic) + leader.remote->size())).tags();
    std::map<std::int32_t, std::int64_t> epochs;
    for (std::int64_t at = std::max(segment.base, leader.start); at <= last; ++at) {
        epochs.try_emplace(leader.epochAt(at), at);
    }
    Message started = Message().small(1).small(0).small(0).raw(id.bytes).number(segment.base, 8).number(last, 8);
    started.number(partition.leader, 4).number(segment.newestTime(), 8).number(now, 8).small(epochs.size() + 1);
    for (const auto& [epoch, from] : epochs) {
        started.number(epoch, 4).number(from, 8).tags();
    }
    started.number(static_cast<std::int64_t>(segment.bytes()), 4).small(0).small(0).tags();
    Message finished = Message().small(1).small(1).small(0).raw(id.bytes).number(partition.leader, 4).number(now, 8);
    return {started.bytes, finished.small(0).small(1).tags().bytes};
}

void Controller::admit(int broker, bool stoppedCleanly)
{
    for (std::size_t i = 0; !stoppedCleanly && i < metadata_.partitions.size(); ++i) {
        Partition changed = metadata_.partitions[i];
        changed.elr = without(changed.elr, broker);
        settle(i, changed);
    }
    const std::int64_t epoch = log_.end + std::ssize(records_);
    metadata_.brokerEpochs[broker] = epoch;
    Message registration = record(Api::RegisterBroker, 3);
    registration.number(broker, 4).small(0).raw(uuidBytes(2000 + static_cast<std::uint64_t>(epoch))).number(epoch, 8);
    registration.small(2).text("PLAINTEXT").text("kafka-" + std::to_string(broker)).number(9092, 2).number(0, 2).tags();
    registration.small(2).text("metadata.version").number(7, 2).number(levelOf(metadata_.mode), 2).tags();
    Message directories = Message().small(static_cast<std::size_t>(metadata_.disks) + 1);
    for (int disk = 0; disk < metadata_.disks; ++disk) {
        directories.raw(uuidBytes(directoryNumberOf(broker, disk)));
    }
    registration.small(0).small(1).small(0).tags({{0, directories}});
    records_.push_back(registration.bytes);
    records_.push_back(fencing(broker, epoch, false));
    metadata_.active.insert(broker);
    for (std::size_t i = 0; i < metadata_.partitions.size(); ++i) {
        settle(i, metadata_.partitions[i]);
    }
}

void Controller::fence(int broker)
{
    metadata_.active.erase(broker);
    for (std::size_t i = 0; i < metadata_.partitions.size(); ++i) {
        changeIsr(i, without(metadata_.partitions[i].isr, broker));
    }
    records_.push_back(fencing(broker, metadata_.brokerEpochs[broker], true));
}

void Controller::createTopic(Partition partition)
{
    auto place = std::ranges::find(metadata_.partitions, partition.topic, &Partition::topic);
    if (place == metadata_.partitions.end()) {
        place = metadata_.partitions.insert(place, partition);
    } else {
        records_.push_back(record(Api::RemoveTopic).raw(uuidBytes(topicNumbers_[partition.topic])).tags().bytes);
    }
    topicNumbers_[partition.topic] = ++topicsCreated_;
    const std::string id = uuidBytes(topicsCreated_);
    partition.topicId = uuidOf(topicsCreated_);
    partition.isr = partition.replicas;
    std::erase_if(partition.isr, [&](int broker) { return !metadata_.active.contains(broker); });
    partition.leader = partition.isr.at(0);
    records_.push_back(record(Api::Topic).text(partition.topic).raw(id).tags().bytes);
    for (const auto& [name, value] : partition.settings) {
        records_.push_back(record(Api::Config).small(2).text(partition.topic).text(name).text(value).tags().bytes);
    }
    Message created = record(Api::Partition, metadata_.mode == Mode::Elr ? 2 : 1);
    created.number(0, 4).raw(id).ids(partition.replicas).ids(partition.isr).ids({}).ids({}).number(partition.leader, 4);
    records_.push_back(created.number(0, 4).number(0, 4).directories(partition).tags().bytes);
    *place = std::move(partition);
}

void Controller::changeIsr(std::size_t index, const Brokers& isr)
{
    Partition changed = metadata_.partitions[index];
    if (metadata_.mode == Mode::Elr) {
        changed.elr.insert(changed.elr.end(), changed.isr.begin(), changed.isr.end());
        std::erase_if(changed.elr,
                      [&](int broker) { return has(isr, broker) || std::ssize(isr) >= changed.effectiveMinIsr(); });
    }
    if (metadata_.mode == Mode::Elr || !isr.empty()) {
        changed.isr = isr;
    }
    const bool added = std::ranges::all_of(changed.adding, [&](int broker) { return has(isr, broker); });
    if (!changed.adding.empty() && added && isr.size() == changed.replicas.size()) {
        for (const int broker : std::exchange(changed.removing, {})) {
            changed.replicas = without(changed.replicas, broker);
            changed.isr = without(changed.isr, broker);
        }
        changed.adding.clear();
    }
    settle(index, changed);
}

void Controller::electNext(std::size_t index)
{
    Partition changed = metadata_.partitions[index];
    const Brokers others = without(changed.isr, changed.leader);
    if (changed.leader >= 0 && !others.empty()) {
        changed.leader = others[static_cast<std::size_t>(changed.leaderEpoch) % others.size()];
        settle(index, changed);
    }
}

void Controller::electUncleanly(std::size_t index)
{
    settle(index, metadata_.partitions[index], true);
}

void Controller::reassign(std::size_t index, int from, int to)
{
    Partition changed = metadata_.partitions[index];
    changed.replicas.push_back(to);
    changed.adding = {to};
    changed.removing = {from};
    settle(index, changed);
}

void Controller::settle(std::size_t index, Partition changed, bool unclean)
{
    Partition& partition = metadata_.partitions[index];
    const auto firstActiveOf = [&](const Brokers& brokers) {
        const auto found = std::ranges::find_if(
            changed.replicas, [&](int broker) { return has(brokers, broker) && metadata_.active.contains(broker); });
        return found == changed.replicas.end() ? -1 : *found;
    };
    bool recovering = false;
    if (firstActiveOf({changed.leader}) < 0 || !has(changed.isr, changed.leader)) {
        changed.leader = firstActiveOf(changed.isr);
    }
    if (changed.leader < 0) {
        changed.leader = firstActiveOf(changed.elr);
        if (changed.leader < 0) {
            changed.leader =
                firstActiveOf(changed.isr.empty() && changed.elr.empty() ? changed.lastKnownElr : Brokers());
            changed.leader =
                changed.leader < 0 && (unclean || changed.unclean) ? firstActiveOf(changed.replicas) : changed.leader;
            recovering = changed.leader >= 0;
        }
        if (changed.leader >= 0) {
            changed.isr = {changed.leader};
            changed.elr = recovering ? Brokers() : without(changed.elr, changed.leader);
            changed.lastKnownElr.clear();
        } else if (metadata_.mode == Mode::Elr && partition.leader >= 0) {
            changed.lastKnownElr = {partition.leader};
        }
    }
    if (changed.leader != partition.leader || changed.replicas.size() < partition.replicas.size()) {
        ++changed.leaderEpoch;
    }
    const auto write = [&](const std::map<std::size_t, Message>& fields) {
        Message change = record(Api::PartitionChange, metadata_.mode == Mode::Elr ? 2 : 1);
        records_.push_back(change.number(0, 4).raw(uuidBytes(topicNumbers_[changed.topic])).tags(fields).bytes);
    };
    std::map<std::size_t, Message> fields = differenceOf(partition, changed);
    if (recovering) {
        fields[5].small(1);
        write(fields);
        write({{5, Message().small(0)}});
    } else if (!fields.empty()) {
        write(fields);
    }
    partition = std::move(changed);
}

} // namespace sim
