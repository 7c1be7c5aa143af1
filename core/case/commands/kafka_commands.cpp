#include "core/case/commands/kafka_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/escape.h"

namespace core {

namespace {

Command abortCommandStart(const std::string& topic, std::int32_t partition)
{
    return Command("kafka-transactions.sh --bootstrap-server HOST:PORT abort --topic %1 --partition %2",
                   {word::value(topic), word::number(partition)});
}

const char* toolOfGroupType(std::string_view type)
{
    if (type == "share") {
        return "kafka-share-groups.sh";
    }
    return type == "streams" ? "kafka-streams-groups.sh" : "kafka-consumer-groups.sh";
}

} // namespace

Command alterTopicCommand(const std::string& topic, const std::string& settings)
{
    return Command("kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name %1 "
                   "--add-config %2",
                   {word::value(topic), word::quoted(settings)});
}

Command resetGroupCommand(const std::string& group, std::string_view type, const std::string& topic,
                          std::int32_t partition, const std::string& target)
{
    const bool streams = type == "streams";
    Command command(toolOfGroupType(type));
    command.add("--bootstrap-server HOST:PORT --group %1", {word::value(group)});
    command.add(streams ? "--input-topic %1" : "--topic %1", {word::value(topic + ':' + std::to_string(partition))});
    return command.add("--reset-offsets %1 --execute", {word::quoted(target)});
}

Command deleteRecordsCommand(const std::string& topic, std::int32_t partition, Offset below)
{
    return deleteRecordsCommand({{topic, partition, below}});
}

Command deleteRecordsCommand(const std::vector<NewLogStart>& starts)
{
    std::vector<std::string> entries;
    entries.reserve(starts.size());
    for (const NewLogStart& start : starts) {
        entries.push_back(fmt::format(R"({{"topic":"{}","partition":{},"offset":{}}})", escapeName(start.topic),
                                      start.partition, start.offset.value));
    }
    const std::string json = fmt::format(R"({{"version":1,"partitions":[{}]}})", fmt::join(entries, ","));
    return Command("echo %1 > delete-records.json && kafka-delete-records.sh --bootstrap-server HOST:PORT "
                   "--offset-json-file delete-records.json",
                   {word::value(json)});
}

Command abortByOffsetCommand(const std::string& topic, std::int32_t partition, Offset first)
{
    return abortCommandStart(topic, partition).add("--start-offset %1", {word::number(first.value)});
}

Command abortByProducerCommand(const std::string& topic, std::int32_t partition, std::int64_t producerId,
                               int producerEpoch, int coordinatorEpoch)
{
    return abortCommandStart(topic, partition)
        .add("--producer-id %1 --producer-epoch %2 --coordinator-epoch %3",
             {word::number(producerId), word::number(producerEpoch), word::number(coordinatorEpoch)});
}

} // namespace core
