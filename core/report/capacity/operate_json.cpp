// The JSON documents of monitor, move, advise and scrub.
//
// - writeStorage(), for monitor: the disk use of each log dir, topic and partition.
// - writeMoves(), for move: a plan to move replicas between a broker's log dirs, or its progress.
// - writeAdvice(), for advise: settings that would save space, estimated from a sample of each topic's batches.
// - writeScrub(), for scrub: a copy with filler in place of keys and values, and how it differs from the original.
// A document has top-level members and a list of rows. An empty std::optional is written as null. escapeName() makes a
// name from the disk printable, and english() gives a sentence untranslated.

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/escape.h"
#include "core/report/capacity/operate_report.h"

namespace core {
namespace {

void writeUse(JsonWriter& json, const StorageUse& use)
{
    json.member("segments", use.segmentSizes.size());
    json.key("segmentBytes").beginObject();
    json.member("min", use.segmentSize(0));
    json.member("median", use.segmentSize(50));
    json.member("p90", use.segmentSize(90));
    json.member("max", use.segmentSize(100));
    json.endObject();
    json.member("logBytes", use.logBytes);
    json.member("diskBytes", use.diskBytes);
    // Retention deletes the expired bytes at its next run. The expiring ones go within a day, and include those.
    json.member("expiredBytes", use.expiredBytes);
    json.member("expiringBytes", use.expiringBytes);
    json.member("appendedBytesPerSecond", use.appendedPerSecond);
    json.member("growthBytesPerSecond", use.growthPerSecond);
}

void writePartitionUse(JsonWriter& json, const Storage& storage, const PartitionStorage& partition)
{
    const bool active = !partition.segments.empty();
    json.member("path", escapeName(storage.logDirs[partition.logDir].path));
    json.member("dir", escapeName(partition.dir));
    // `name` is missing if the directory is not named TOPIC-PARTITION.
    json.member("topic", partition.name ? std::optional(escapeName(partition.topic())) : std::nullopt);
    json.member("partition", partition.name ? std::optional(partition.name->partition) : std::nullopt);
    writeUse(json, partition.use);
    json.member("activeSegment", active ? std::optional(partition.segments.back().base.value) : std::nullopt);
    json.member("activeBytes", active ? std::optional(partition.segments.back().bytes) : std::nullopt);
    json.member("segmentLimitBytes", partition.segmentLimitBytes);
    json.member("logEndOffset", valueOf(partition.end.nextOffset));
    json.member("now", partition.now.value);
    json.member("nextRoll", valueOf(partition.nextRoll));
    json.member("nextRollReason",
                partition.nextRoll ? std::optional(rollReasonName(partition.nextRollReason)) : std::nullopt);
}

/// Writes the member `name`: an array with an object for each item, whose members `write` adds.
template <class Items, class Write>
void writeArrayOfObjects(JsonWriter& json, std::string_view name, const Items& items, Write write)
{
    json.key(name).beginArray();
    for (const auto& item : items) {
        json.beginObject();
        write(item);
        json.endObject();
    }
    json.endArray();
}

/// Like writeObjects(), for the rows of the document.
template <class Items, class Write>
void writeRows(DocumentWriter& document, const Items& items, Write write)
{
    document.beginRows("rows");
    for (const auto& item : items) {
        document.object([&](JsonWriter& json) { write(json, item); });
    }
    document.endRows();
}

const char* moveStateJsonName(MoveState state)
{
    switch (state) {
    case MoveState::Planned:
        return "planned";
    case MoveState::NotStarted:
        return "not-started";
    case MoveState::Copying:
        return "copying";
    case MoveState::Done:
        return "done";
    case MoveState::Missing:
        return "missing";
    case MoveState::Duplicate:
        return "duplicate";
    case MoveState::ReplicasChanged:
        return "replicas-changed";
    case MoveState::Incomplete:
        return "incomplete";
    case MoveState::Corrupt:
        break;
    }
    return "corrupt";
}

} // namespace

void writeStorage(DocumentWriter& document, const Storage& storage, TimestampMs sampledAt)
{
    document.members([&](JsonWriter& json) {
        json.member("sampledAt", sampledAt.value);
        auto dir = storage.logDirs.begin(); // byLogDir() has the same order
        writeArrayOfObjects(json, "logDirs", storage.byLogDir(), [&](const StorageUse& use) {
            json.member("path", escapeName(dir->path));
            json.member("freeBytes", dir->freeBytes);
            json.member("capacityBytes", dir->capacityBytes);
            json.member("partitions", use.partitions);
            writeUse(json, use);
            ++dir;
        });
        writeArrayOfObjects(json, "topics", storage.byTopic(), [&](const auto& topic) {
            const auto& [name, use] = topic;
            json.member("topic", escapeName(name));
            json.member("partitions", use.partitions);
            writeUse(json, use);
        });
        writeSentences(json, "notes", {storage.settingsNote()});
    });

    writeRows(document, storage.partitions, [&](JsonWriter& json, const PartitionStorage& partition) {
        writePartitionUse(json, storage, partition);
    });
}

void writeMoves(DocumentWriter& document, const Storage& storage, const MovePlan& plan,
                const std::vector<std::string>& commands)
{
    writeRows(document, plan.moves, [&](JsonWriter& json, const ReplicaMove& move) {
        json.member("topic", escapeName(move.key.topic));
        json.member("partition", move.key.partition);
        // `from` and `to` are indexes into the log dirs.
        json.member("from", move.from ? std::optional(escapeName(storage.logDirs[*move.from].path)) : std::nullopt);
        json.member("to", escapeName(storage.logDirs[move.to].path));
        json.member("bytes", move.bytes);
        json.member("state", moveStateJsonName(move.state));
        json.member("copiedBytes", move.copiedBytes);
        json.member("offsetLag", move.offsetLag);
    });

    document.members([&](JsonWriter& json) {
        json.member("sentence", english(plan.summary));
        json.member("complete", plan.complete);

        std::size_t i = 0;
        writeArrayOfObjects(json, "logDirs", storage.logDirs, [&](const StorageDir& dir) {
            json.member("path", escapeName(dir.path));
            json.member("freeBytes", dir.freeBytes);
            json.member("bytes", plan.bytesBefore[i]);
            json.member("bytesAfter", plan.bytesAfter[i++]);
        });

        json.key("reassignment").raw(plan.reassignment.empty() ? "null" : reassignmentJson(plan.reassignment));
        json.key("commands").beginArray();
        std::ranges::for_each(commands, [&](const std::string& command) { json.value(command); });
        json.endArray();
        writeSentences(json, "notes", plan.notes);
    });
}

void writeAdvice(DocumentWriter& document, const std::vector<TopicAdvice>& topics)
{
    writeRows(document, topics, [](JsonWriter& json, const TopicAdvice& topic) {
        json.member("topic", escapeName(topic.topic));
        json.member("logBytes", topic.logBytes);
        json.member("bytesPerDay", topic.bytesPerDay);
        json.member("sampledBatches", topic.sample.batches);
        json.member("sampledRecords", topic.sample.records);
        json.member("sampledBytes", topic.sample.storedBytes);

        // A codec that the message format or the Kafka version does not allow is null.
        json.key("codecs").beginObject();
        for (std::size_t i = 0; i < kSampledCodecs.size(); ++i) {
            json.member(codecName(kSampledCodecs[i]),
                        i < topic.codecs ? std::optional(topic.projected(topic.sample.recompressed[i])) : std::nullopt);
        }
        json.endObject();

        writeArrayOfObjects(json, "advice", topic.advice, [&](const SettingAdvice& advice) {
            json.member("kind", advice.kind);
            json.member("setting", advice.setting);
            json.member("value", advice.value);
            json.member("scope", advice.scope);
            // `measure` names what `before` and `after` count. Minor advice is not worth a change, and only JSON lists
            // it.
            json.member("measure", advice.measure);
            json.member("before", advice.before);
            json.member("after", advice.after);
            json.member("minor", advice.minor);
            json.member("sentence", english(advice.effect));
        });
        writeSentences(json, "notes", topic.notes);
    });
}

void writeScrub(DocumentWriter& document, const ScrubResult& result, const std::string& output)
{
    document.members([&](JsonWriter& json) {
        json.member("output", escapeName(output));
        json.member("files", result.files);
        json.member("bytes", result.bytes);
        json.member("batches", result.batches);
        json.member("records", result.records);
        // A finding is a result of `check`. A changed one is found only in the original, or only in the copy.
        json.member("sameFindings", result.sameFindings);
        writeArrayOfObjects(json, "changedFindings", result.changedFindings,
                            [&](const ScrubResult::ChangedFinding& finding) {
                                json.member("id", finding.id);
                                json.member("severity", severityName(finding.severity));
                                json.member("file", escapeName(finding.file));
                                json.member("onlyIn", finding.inCopy ? "copy" : "original");
                            });
        writeArrayOfObjects(json, "notPreserved", result.losses, [&](const auto& loss) {
            const auto& [kind, tally] = loss;
            json.member("kind", scrubLossName(kind));
            json.member("count", tally.count);
            json.member("file", escapeName(tally.firstFile));
            json.member("sentence", english(scrubLossText(kind, tally)));
        });
        writeSentences(json, "notes", scrubPromise());
    });
}

} // namespace core
