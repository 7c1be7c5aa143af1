// The inventory tells the size, age, retention and codecs of a broker's topics. It is computed in
// core/diagnosis/inventory, and only formatted here. A Sheet is a report that the terminal or the window lays out: an
// answer, an explanation and tables. A Text is a sentence that is translated later, and arg:: gives its placeholders a
// type.
//
// In LogFigures, `oldest` is the time of the first batch. `firstCodecs` are the codecs of each log's first data batch,
// and `codecs` those of its last. A negative retention limit means none. `setOn` tells where the retention is set: on
// the topic, on the broker, stated by the user (Given), or nowhere that is known (Assumed).

#include "core/report/inventory/inventory_report.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/inventory/inventory_text.h"

namespace core {

namespace {

Text countsLine(const DiskUse& disk)
{
    const TextArg topics = arg::text(topicCountText(disk.topics));
    const TextArg partitions = arg::text(partitionCountText(disk.partitions));
    return disk.nodeId ? sentence(TR("Broker %1: %2, %3."), {arg::number(*disk.nodeId), topics, partitions})
                       : sentence(TR("%1, %2."), {topics, partitions});
}

Text diskLine(const DiskUse& disk)
{
    const TextArg topics = arg::fileSize(disk.topicBytes);
    const TextArg internal = arg::fileSize(disk.internalBytes);
    if (!disk.space) {
        return sentence(TR("Disk: topics %1, internal topics %2. The broker's free space is unknown."),
                        {topics, internal});
    }
    const DiskUse::Space& space = *disk.space;
    const TextArg fullness = arg::text(sentence(TR("%1 of %2 used (%3%), %4 free"),
                                                {arg::fileSize(space.usedBytes), arg::fileSize(space.capacityBytes),
                                                 arg::number(space.percentUsed()), arg::fileSize(space.freeBytes)}));
    // Server logs are the broker's text logs, such as server.log. They are named only if their size is known.
    if (!space.serverLogBytes) {
        return sentence(TR("Disk: %1. Topics %2, internal topics %3, other %4."),
                        {fullness, topics, internal, arg::fileSize(space.otherBytes)});
    }
    return sentence(
        TR("Disk: %1. Topics %2, internal topics %3, server logs %4, other %5."),
        {fullness, topics, internal, arg::fileSize(*space.serverLogBytes), arg::fileSize(space.otherBytes)});
}

/// "30 d (topic)"
Text retentionWithPlace(const Retention* retention)
{
    if (retention == nullptr) {
        return {};
    }
    const Text limit = retention->deletes ? retentionLimitText(*retention) : cleanupText(*retention);
    return limit.empty() ? limit : sentence(TR("%1 (%2)"), {limit, setOnText(retention->setOn)});
}

/// A quantity, so that the terminal aligns it to the right.
SheetCell roundedAgeCell(const LogFigures& figures)
{
    const Text age = ageText(figures);
    // ageText() is only a wrapper around its one argument, the rounded duration.
    return age.empty() ? SheetCell() : SheetCell(age.args.list().front());
}

const char* setOnName(SetOn setOn)
{
    switch (setOn) {
    case SetOn::Topic:
        return "topic";
    case SetOn::Broker:
        return "broker";
    case SetOn::Given:
        return "given";
    case SetOn::Assumed:
        break;
    }
    return "assumed";
}

void writeCodecs(JsonWriter& json, const CodecSet& codecs)
{
    json.beginArray();
    for (const CodecId codec : codecs.list()) {
        json.value(codecName(codec));
    }
    json.endArray();
}

void writeFigures(JsonWriter& json, const LogFigures& figures)
{
    json.member("bytes", figures.bytes);
    json.member("segments", figures.segments);
    json.memberIf(figures.oldest.has_value(), "oldestTimestamp", figures.oldest.value_or(TimestampMs{}).value);
    writeCodecs(json.key("codecs"), figures.codecs);
    writeCodecs(json.key("firstCodecs"), figures.firstCodecs);
}

void writeTopicRetention(JsonWriter& json, const Retention* retention)
{
    if (retention == nullptr) {
        json.null();
        return;
    }
    json.beginObject();
    json.member("compacts", retention->compacts);
    json.member("deletes", retention->deletes);
    json.memberIf(retention->ms >= 0, "ms", retention->ms);
    json.memberIf(retention->bytes >= 0, "bytes", retention->bytes);
    json.member("setOn", setOnName(retention->setOn));
    json.endObject();
}

void writeTopicTotal(JsonWriter& json, const TopicTotal& topic)
{
    json.beginObject();
    json.member("topic", escapeName(topic.name));
    json.member("internal", isKafkasOwnTopic(topic.name));
    writeFigures(json, topic.figures);
    writeTopicRetention(json.key("retention"), topic.retention);
    json.key("partitions").beginArray();
    for (const PartitionTotal& partition : topic.partitions) {
        json.beginObject();
        // `largest` is the partition's largest replica, and the last part of its `place` is the name of the partition
        // dir.
        json.member("name", escapeName(lastName(partition.largest->place)));
        writeFigures(json, partition.figures);
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

} // namespace

Sheet inventorySheet(const DiskUse& disk, std::span<const TopicTotal> topics)
{
    SheetTable table{"topics", TR("Topics"), {TR("Topic"), TR("Size"), TR("Oldest"), TR("Retention"), TR("Codec")}};
    for (const TopicTotal& topic : topics) {
        table.rows.push_back(
            {{arg::path(std::string(topic.name)), arg::fileSize(topic.figures.bytes), roundedAgeCell(topic.figures),
              retentionWithPlace(topic.retention), codecHistoryText(topic.figures)}});
    }
    return {.answer = {countsLine(disk)}, .explanation = {diskLine(disk)}, .tables = {std::move(table)}};
}

std::vector<Text> inventoryInBrief(const DiskUse& disk, std::span<const TopicTotal> topics,
                                   const std::string& namedTopic)
{
    constexpr std::size_t kMostTopics = 3;
    if (topics.empty()) { // there are only logs
        return {};
    }
    std::vector<Text> largest;
    for (const TopicTotal& topic : topics.first(std::min(topics.size(), kMostTopics))) {
        if (topic.figures.bytes > 0 && escapeName(topic.name) != namedTopic) {
            largest.push_back(
                sentence(TR("%1 (%2)"), {arg::path(std::string(topic.name)), arg::fileSize(topic.figures.bytes)}));
        }
    }
    std::vector<Text> sentences{diskLine(disk)};
    if (!largest.empty()) {
        sentences.push_back(sentence(namedTopic.empty() ? TR("Largest topics: %1.") : TR("Next largest topics: %1."),
                                     {cell::list(largest)}));
    }
    return sentences;
}

SheetTable topicTableForExport(std::span<const TopicTotal* const> topics)
{
    SheetTable table{"topics",
                     TR("Topics"),
                     {"Topic", "Bytes", "Partitions", "Segments", "Oldest", "retention.ms", "retention.bytes", "Set on",
                      "Cleanup", "Codec"}};
    for (const TopicTotal* const topic : topics) {
        const LogFigures& figures = topic->figures;
        SheetRow row{{arg::path(std::string(topic->name)), arg::fileSize(figures.bytes),
                      cell::count(topic->partitions.size()), cell::count(figures.segments),
                      cell::knownTime(figures.oldest)}};
        if (const Retention* const retention = topic->retention) {
            row.cells.insert(row.cells.end(), {arg::number(retention->ms), arg::number(retention->bytes),
                                               setOnText(retention->setOn), cleanupText(*retention)});
        }
        row.cells.resize(table.columns.size() - 1); // without a retention, its cells stay empty
        row.cells.emplace_back(codecHistoryText(figures));
        table.rows.push_back(std::move(row));
    }
    return table;
}

void writeInventory(JsonWriter& json, const DiskUse& disk, std::span<const TopicTotal> topics)
{
    const bool known = disk.space.has_value();
    const DiskUse::Space space = disk.space.value_or(DiskUse::Space{});
    json.key("disk").beginObject();
    json.member("topicBytes", disk.topicBytes);
    json.member("internalTopicBytes", disk.internalBytes);
    json.member("serverLogBytes", space.serverLogBytes);
    json.memberIf(known, "otherBytes", space.otherBytes);
    json.memberIf(known, "usedBytes", space.usedBytes);
    json.memberIf(known, "freeBytes", space.freeBytes);
    json.memberIf(known, "capacityBytes", space.capacityBytes);
    json.endObject();

    json.key("topics").beginArray();
    for (const TopicTotal& topic : topics) {
        writeTopicTotal(json, topic);
    }
    json.endArray();
}

} // namespace core
