#pragma once
// Command lines of Kafka's tools that are put together in code. Those with a fixed form are steps in catalogue rows.
// living.RELEASE.commands runs all of them against a broker.

#include <cstdint>
#include <string>

#include "core/base/id.h"
#include "core/case/commands/command.h"

namespace core {

/// `settings`: NAME=VALUE, separated by commas.
Command alterTopicCommand(const std::string& topic, const std::string& settings);
/// `type` is Group::type, by which the tool differs. `target`: "--to-earliest".
Command resetGroupCommand(const std::string& group, std::string_view type, const std::string& topic,
                          std::int32_t partition, const std::string& target);
Command deleteRecordsCommand(const std::string& topic, std::int32_t partition, Offset below);

struct NewLogStart {
    std::string topic;
    std::int32_t partition = 0;
    Offset offset = {};
};
/// The same for several partitions, in one request.
Command deleteRecordsCommand(const std::vector<NewLogStart>& starts);

Command abortByOffsetCommand(const std::string& topic, std::int32_t partition, Offset first);
/// For brokers that cannot describe their producers.
Command abortByProducerCommand(const std::string& topic, std::int32_t partition, std::int64_t producerId,
                               int producerEpoch, int coordinatorEpoch);

} // namespace core
