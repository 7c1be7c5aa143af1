// The parts of a broker above its logs: the root files and checkpoints, shutdown and startup, and the producers with
// their transaction coordinator. Startup has no rules of its own here: predictStart() makes the files, and the logs
// resume from its result. Refusals have the names and messages of Kafka's exceptions.

#include "core/lab/lab_broker.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/hash.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/format/codec/batch_writer.h"
#include "core/format/uuid.h"
#include "core/lab/lab_words.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

constexpr std::int64_t kProducerIdBlock = 1'000;

/// Kafka's IDs are random. The lab derives them from a name, so that a script always gives the same files.
std::string derivedUuid(std::string_view name)
{
    std::array<std::byte, kUuidBytes> bytes = {};
    const std::uint64_t hash = hashOf(textAsBytes(name));
    storeBe(bytes.data(), hash >> 1); // Kafka avoids IDs that start with '-'
    storeBe(bytes.data() + sizeof hash, mixed(hash));
    return uuidText(bytes);
}

} // namespace

LabBroker::LabBroker(int node)
    : node_(node)
{
    files.replace(kLockFile);
    files.replace(kCleanerPointFile);
    files.replace(kMetaPropertiesFile,
                  textAsBytes(fmt::format(
                      "#\n#Wed Jan 01 12:00:00 UTC 2025\nnode.id={}\ndirectory.id={}\nversion=1\ncluster.id={}\n", node,
                      derivedUuid(node == 1 ? "lab directory" : fmt::format("lab directory {}", node)),
                      derivedUuid("lab cluster"))));
    checkpoint();
}

void LabBroker::requireRunning(bool wanted) const
{
    if (running_ != wanted) {
        throw running_ ? LabRefusal{"running", sentence(TR("The broker is running; use stop or kill first."))}
                       : LabRefusal{"stopped", sentence(TR("The broker is not running; use start first."))};
    }
}

Settings LabBroker::settings() const
{
    auto topics = std::make_shared<TopicSettings>();
    for (const auto& [topic, log] : logs) {
        (*topics)[topic] = log.settings.given;
    }
    return {.release = release_, .topics = topics};
}

LabLog& LabBroker::addTopic(const PartitionDirName& name, std::string topicId, Settings topicSettings)
{
    checkLabLimit(logs.size() + 1, 100, TR("a lab can have at most %1 topics"));
    topicSettings.release = release_;
    if (rollMs_) {
        topicSettings.given[kLabRollSetting] = std::to_string(*rollMs_);
    }
    // Without a given policy, the checks and forecasts would infer one from the files (cleanup_policy.h).
    if (!topicSettings.isGiven("cleanup.policy")) {
        orThrow(setSetting(topicSettings, "cleanup.policy", "delete"));
    }
    const auto [added, isNew] = logs.try_emplace(
        name.topic, name, topicId.empty() ? derivedUuid(name.topic) : std::move(topicId), std::move(topicSettings));
    if (!isNew) {
        labRefuse("TopicExistsException", "Topic '" + name.topic + "' already exists.");
    }
    return added->second;
}

void LabBroker::copyIn(const PartitionDir& partition, const Settings& topicSettings)
{
    checkLabLimit(partition.logBytes(), kMaxLabFileBytes, TR("a lab can copy a partition of at most %1 bytes"));

    // A directory without a usable name becomes the topic "log".
    const bool named = partition.name && partition.name->topic != kMetadataTopic;
    const bool hasId = partition.metadata && isTopicId(partition.metadata->topicId);
    const PartitionDirName name =
        named ? PartitionDirName{partition.name->topic, partition.name->partition} : PartitionDirName{"log"};
    LabLog& log = addTopic(name, hasId ? partition.metadata->topicId : "", topicSettings);
    if (const CleanupPolicy policy = cleanupPolicyOf(partition, topicSettings); policy.compacts) {
        orThrow(setSetting(log.settings, "cleanup.policy", policy.deletes ? "compact,delete" : "compact"));
    }
    files.replace(joinPath(log.dir(), kPartitionMetadataFile), writePartitionMetadata(log.topicId));

    // The clock, the producer IDs and the leader epoch continue from the highest values in the files. Corrupt files can
    // hold any number, so the values are capped to leave room for counting on.
    TimestampMs newest;
    for (const NamedFile& file : partition.files) {
        const FileContent content = orThrow(openFile(partition, file.entry.name));
        files.copyIn(joinPath(log.dir(), file.entry.name), content.bytes(), {file.entry.mtimeMs});
        newest = std::max(newest, {std::min(file.entry.mtimeMs, kMaxLabTimeMs)});
        for (const BatchHeader& batch : framedBatches(file.name.kind == FileKind::Log ? content.bytes() : Bytes{})) {
            nextProducerId_ = std::max(nextProducerId_, std::min(batch.producerId, INT64_MAX / 2) + 1);
            log.leaderEpoch = std::max(log.leaderEpoch, std::min(batch.partitionLeaderEpoch, INT32_MAX / 2));
        }
    }
    for (const EpochEntry& entry : partition.leaderEpochs.value_or(LeaderEpochCheckpoint{}).entries) {
        log.leaderEpoch = std::max(log.leaderEpoch, std::min(entry.epoch, INT32_MAX / 2));
    }
    files.setClock(newest);

    // The copy gets the checkpoints and the clean shutdown file of the original, so that it starts as that would.
    log.start = partition.logStart().value_or(Offset{});
    log.end = glanceLogEnd(partition).value_or(log.start);
    lastAppended_ = log.name.topic;
    writeCheckpoint(kRecoveryPointFile, [&](const LabLog&) { return partition.recoveryPoint.value_or(Offset{}); });
    writeCheckpoint(kHighWatermarkFile, [&](const LabLog&) { return partition.highWatermark.value_or(log.end); });
    writeCheckpoint(kLogStartFile, [&](const LabLog&) { return partition.logStartCheckpoint; });
    writeCheckpoint(kCleanerPointFile, [&](const LabLog&) { return partition.cleanerPoint; });
    kill();
    if (partition.root->cleanMarker) {
        files.replace(kCleanShutdownFile, orThrow(partition.directory->open(kCleanShutdownFile)).bytes());
    }
}

void LabBroker::Client::bumpEpoch()
{
    epoch = static_cast<std::int16_t>((epoch + 1) % INT16_MAX);
    sequences.clear();
    mustAbort = false;
}

void LabBroker::Client::refuseAfterError() const
{
    if (mustAbort) {
        labRefuse("KafkaException", "Cannot execute transactional method because we are in an error state");
    }
}

LabBroker::Client& LabBroker::client(const LabSender& sender)
{
    const auto [found, isNew] = clients_.try_emplace(sender, Client{nextProducerId_});
    nextProducerId_ += isNew ? 1 : 0;
    return found->second;
}

LabBroker::Client& LabBroker::transactionOf(const std::string& name)
{
    Client& producer = client({.name = name, .transactional = true});
    if (!producer.inTransaction) {
        labMistake(TR("%1 has no open transaction; run 'begin %1' first"), {labQuote(name)});
    }
    return producer;
}

std::string LabBroker::producerName(std::int64_t id) const
{
    const auto found = std::ranges::find(clients_, id, [](const auto& each) { return each.second.id; });
    return found == clients_.end() ? "" : found->first.name;
}

std::int64_t LabBroker::begin(const std::string& name)
{
    Client& producer = client({.name = name, .transactional = true});
    if (std::exchange(producer.inTransaction, true)) {
        labRefuse("IllegalStateException",
                  "Invalid transition attempted from state IN_TRANSACTION to state IN_TRANSACTION");
    }
    coordinatorEpoch_ = coordinatorEpoch_.value_or(0);
    return producer.id;
}

BatchHeader LabBroker::send(const LabWork& work, LabLog& log, const LabSender& sender, CodecId codec,
                            std::vector<Record> records)
{
    const std::string& topic = log.name.topic;
    Client plain{.id = -1, .epoch = -1, .sequences = {{topic, -1}}}; // a producer without idempotence
    Client* chosen = &plain;
    if (sender.transactional) {
        chosen = &transactionOf(sender.name);
    } else if (!sender.name.empty()) {
        chosen = &client(sender);
    }
    Client& producer = *chosen;
    producer.refuseAfterError();
    // endTransaction() writes a marker to each of these topics, even if this batch is refused.
    producer.topics.insert(topic);

    const std::int16_t firstEpoch = producer.epoch;
    try {
        // The sequences differ if the broker has lost batches of this producer. An idempotent producer then retries
        // with a new epoch, and a transactional one fails.
        const ProducerState::Producer* const known = log.producers().find(producer.id);
        const bool sameEpoch = known != nullptr && known->entry.producerEpoch == producer.epoch;
        const std::int32_t expectedSequence = sameEpoch ? addToSequence(known->entry.lastSequence, 1) : 0;
        if (known != nullptr && producer.sequences[topic] != expectedSequence) {
            if (sender.transactional) {
                labRefuse("OutOfOrderSequenceException", "The broker received an out of order sequence number.");
            }
            producer.bumpEpoch();
        }

        const int attributes = static_cast<int>(codec) | (sender.transactional ? kTransactionalAttribute : 0);
        const BatchHeader written = log.append(work,
                                               {.producerId = producer.id,
                                                .baseSequence = producer.sequences[topic],
                                                .producerEpoch = producer.epoch,
                                                .attributes = static_cast<std::int16_t>(attributes)},
                                               std::move(records));
        producer.sequences[topic] = addToSequence(written.lastSequence(), 1);
        lastAppended_ = topic;
        return written;
    } catch (const LabRefusal&) {
        producer.mustAbort = sender.transactional;
        // After a refused batch, a transactional producer must abort, and an idempotent one takes a new epoch. If that
        // has happened above, it is not done twice: a real broker validates a batch before its sequence, so the
        // producer would have seen only this refusal.
        if (!sender.transactional && producer.epoch == firstEpoch) {
            producer.bumpEpoch();
        }
        throw;
    }
}

void LabBroker::endTransaction(const LabWork& work, const std::string& name, ControlType type)
{
    Client& producer = transactionOf(name);
    if (type == ControlType::Commit) {
        producer.refuseAfterError();
    }

    // The marker's key has its type, and its value the coordinator epoch. Both start with two bytes of version 0.
    std::array<std::byte, 4> key = {};
    std::array<std::byte, 6> value = {};
    storeBe(&key[2], static_cast<std::int16_t>(type));
    storeBe(&value[2], coordinatorEpoch_.value_or(0));
    const BatchHeader marker{.producerId = producer.id,
                             .producerEpoch = producer.epoch,
                             .attributes = kTransactionalAttribute | kControlAttribute};
    for (const std::string& topic : producer.topics) {
        logs.at(topic).append(work, marker, {{.timestamp = files.now(), .key = Bytes(key), .value = Bytes(value)}});
        lastAppended_ = topic;
    }

    producer.topics.clear();
    producer.inTransaction = false;
    if (producer.mustAbort) {
        producer.bumpEpoch();
    }
}

void LabBroker::takeProducersOf(const LabBroker& other)
{
    clients_ = other.clients_;
    nextProducerId_ = other.nextProducerId_;
    coordinatorEpoch_ = other.coordinatorEpoch_;
}

void LabBroker::writeCheckpoint(const char* file, const std::function<std::optional<Offset>(const LabLog&)>& offsetOf)
{
    std::vector<PartitionOffset> lines;
    for (const auto& [topic, log] : logs) {
        if (const std::optional<Offset> offset = offsetOf(log)) {
            lines.push_back({topic, log.name.partition, *offset});
        }
    }
    files.replace(file, writeOffsetCheckpoint(lines));
}

void LabBroker::checkpointHighWatermarks()
{
    writeCheckpoint(kHighWatermarkFile, &LabLog::highWatermark);
}

void LabBroker::checkpointLogStarts()
{
    // Kafka lists a log only if its start offset cannot be derived from the name of its first segment.
    writeCheckpoint(kLogStartFile, [this](const LabLog& log) {
        const std::vector<Offset> bases = log.bases(files);
        return !bases.empty() && log.start > bases.front() ? std::optional(log.start) : std::nullopt;
    });
}

void LabBroker::checkpoint()
{
    writeCheckpoint(kRecoveryPointFile, &LabLog::recoveryPoint);
    checkpointLogStarts();
    checkpointHighWatermarks();
}

void LabBroker::elect()
{
    if (coordinatorEpoch_) {
        ++*coordinatorEpoch_;
    }
    for (auto& [topic, log] : logs) {
        ++log.leaderEpoch;
        if (running_) {
            log.becomeLeader(files);
        }
    }
}

void LabBroker::stop()
{
    for (auto& [topic, log] : logs) {
        log.close(files);
    }
    checkpoint();
    const std::string marker = fmt::format(R"({{"version":0,"brokerEpoch":{}}})", brokerEpoch_);
    files.replace(kCleanShutdownFile, rulesOf(release_).markerHasBrokerEpoch ? textAsBytes(marker) : Bytes{});
    kill();
    // The controller takes the leadership away now, and gives it back at the next startup.
    elect();
    elect();
}

void LabBroker::kill()
{
    running_ = false;
    // The timers that remove .deleted files die with the broker, so those files stay until the next startup.
    files.cancelRemovals();
    // A broker gets producer IDs in blocks, and the rest of its block is lost when it stops.
    nextProducerId_ = (nextProducerId_ + kProducerIdBlock - 1) / kProducerIdBlock * kProducerIdBlock;
}

void LabBroker::tearLastBatch(const LabWork& work, const std::string& bytes)
{
    const std::string path = lastAppended_.empty() ? "" : logs.at(lastAppended_).active().path(".log");
    const std::vector<BatchHeader> batches = framedBatches(files.read(path).bytes());
    if (batches.empty()) {
        labMistake(TR("--torn needs a batch in the active segment; run 'append' first"));
    }

    const BatchHeader& last = batches.back();
    const std::int64_t kept = labNumber(bytes, 0, static_cast<std::int64_t>(last.size));
    const std::uint64_t size = files.size(path);
    files.resize(path, static_cast<std::uint64_t>(last.pos.value + kept));
    if (size > last.end()) {
        files.resize(path, size); // preallocated
    }

    // The write never returned, so the high watermark cannot have passed it.
    LabLog& log = logs.at(lastAppended_);
    log.committed = std::min(log.highWatermark(), last.baseOffset);
    checkpointHighWatermarks();
    work.say(TR("Only %1 of the %2 bytes of the batch at offset %3 reached the disk."),
             {arg::count(kept), arg::count(static_cast<std::int64_t>(last.size)), last.baseOffset});
}

void LabBroker::overrideRollMs(std::optional<std::int64_t> ms)
{
    for (auto& [topic, log] : logs) {
        if (ms) {
            log.settings.given[kLabRollSetting] = std::to_string(*ms);
        } else if (rollMs_) { // otherwise the value came with a copied partition, and stays
            log.settings.given.erase(kLabRollSetting);
        }
    }
    rollMs_ = ms;
}

StartPrediction LabBroker::start(const Release& release, const RunContext& run)
{
    release_ = release;
    StartOptions options{.settings = settings(), .topicIds = std::set<std::string>(), .now = files.now()};
    for (auto& [topic, log] : logs) {
        options.topicIds->insert(log.topicId);
        log.settings.release = release;
    }

    const LabFiles before = files;
    StartPrediction startup = orThrow(predictStart(files.directory(), options, run));
    files.adopt(*startup.after);

    running_ = !startup.failure;
    if (running_) {
        ++brokerEpoch_;
        for (const char* const file : {kLockFile, kCleanerPointFile}) {
            if (!files.exists(file)) {
                files.replace(file);
            }
        }
        for (auto& [topic, log] : logs) {
            resume(log, startup, before);
        }
        checkpoint();
    }
    return startup;
}

void LabBroker::resume(LabLog& log, const StartPrediction& startup, const LabFiles& before)
{
    const auto loaded = std::ranges::find(startup.partitions, log.dir(), &PartitionStart::dirAfter);
    if (loaded == startup.partitions.end() || !loaded->result) {
        log.create(files, {}); // its directory is gone, or was set aside as a stray
        return;
    }

    // After a clean shutdown the broker believes the sizes of the active segment's indexes, unless it rebuilt them.
    const bool rebuilt = std::ranges::any_of(loaded->actions, [&](const StartAction& action) {
        return action.op == StartOp::RebuildIndexes && action.segment == loaded->result->segments.back().base;
    });
    log.resume(files, *loaded->result, startup.clean && !rebuilt ? &before : nullptr);

    for (const DirEntry& entry : orThrow(startup.after->list(log.dir()))) {
        if (entry.name.ends_with(".deleted")) {
            files.removeAfter(joinPath(log.dir(), entry.name), log.settings.fileDeleteDelayMs);
        }
    }
}

} // namespace core
