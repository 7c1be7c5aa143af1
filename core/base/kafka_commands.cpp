#include "core/base/kafka_commands.h"

#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/base/shell_word.h"

namespace core {

namespace {

std::string abortCommandStart(const std::string& topic, std::int32_t partition)
{
    return fmt::format("kafka-transactions.sh --bootstrap-server HOST:PORT abort --topic {} --partition {}",
                       shellWord(topic), partition);
}

} // namespace

std::string alterTopicCommand(const std::string& topic, const std::string& settings)
{
    return "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics --entity-name " +
           shellWord(topic) + " --add-config " + settings;
}

std::string resetGroupCommand(const std::string& group, bool streams, const std::string& topic, std::int32_t partition,
                              const std::string& target)
{
    const char* const tool = streams ? "kafka-streams-groups.sh" : "kafka-consumer-groups.sh";
    const char* const topicOption = streams ? "--input-topic" : "--topic";
    return fmt::format("{} --bootstrap-server HOST:PORT --group {} {} {} --reset-offsets {} --execute", tool,
                       shellWord(group), topicOption, shellWord(topic + ':' + std::to_string(partition)), target);
}

std::string deleteRecordsCommand(const std::string& topic, std::int32_t partition, Offset below)
{
    const std::string json =
        fmt::format(R"({{"version":1,"partitions":[{{"topic":"{}","partition":{},"offset":{}}}]}})", escapeName(topic),
                    partition, below.value);
    return "echo " + shellWord(json) +
           " > delete-records.json && kafka-delete-records.sh --bootstrap-server HOST:PORT "
           "--offset-json-file delete-records.json";
}

std::string abortByOffsetCommand(const std::string& topic, std::int32_t partition, Offset first)
{
    return fmt::format("{} --start-offset {}", abortCommandStart(topic, partition), first.value);
}

std::string abortByProducerCommand(const std::string& topic, std::int32_t partition, std::int64_t producerId,
                                   int producerEpoch, int coordinatorEpoch)
{
    return fmt::format("{} --producer-id {} --producer-epoch {} --coordinator-epoch {}",
                       abortCommandStart(topic, partition), producerId, producerEpoch, coordinatorEpoch);
}

} // namespace core
