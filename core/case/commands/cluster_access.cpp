#include "core/case/commands/cluster_access.h"

#include <algorithm>

#include "core/case/commands/command.h"

namespace core {

namespace {

constexpr std::string_view kBootstrapServerOption = "--bootstrap-server";

struct ToolOptions {
    std::string_view tool = {};
    Release bootstrapsSince = {}; // earlier versions do this work through ZooKeeper
    std::string_view clientSettings = "--command-config";
};

/// The tools that differ from the defaults above. Kafka 4.2 deprecates their own names of the option, but accepts them.
constexpr ToolOptions kOptionsOfTools[] = {
    {.tool = "kafka-topics", .bootstrapsSince = {2, 2}},
    {.tool = "kafka-configs", .bootstrapsSince = {2, 5}},
    {.tool = "kafka-reassign-partitions", .bootstrapsSince = {2, 6}},
    {.tool = "kafka-leader-election", .clientSettings = "--admin.config"},
    {.tool = "kafka-cluster", .clientSettings = "--config"},
};

ToolOptions optionsOfTool(std::string_view tool)
{
    const auto* const row = std::ranges::find(kOptionsOfTools, tool, &ToolOptions::tool);
    return row != std::end(kOptionsOfTools) ? *row : ToolOptions();
}

bool isOptionWord(const CommandWord& each, std::string_view option)
{
    return each.kind == CommandWord::Kind::Literal && each.text == option;
}

/// A script can call several tools. The options after a tool's name are that tool's.
CommandWords wordsWithAccess(const Command& link, const ClusterAccess& access)
{
    const CommandWord blank{CommandWord::Kind::Literal, " "};
    CommandWords words;
    ToolOptions tool;
    for (std::size_t i = 0; i < link.words.size(); ++i) {
        const CommandWord& each = link.words[i];
        if (each.kind == CommandWord::Kind::KafkaTool) {
            tool = optionsOfTool(each.text);
        }
        const bool usesZooKeeper = access.release < tool.bootstrapsSince;

        // ZooKeeper has only the settings that a topic overrides.
        if (usesZooKeeper && isOptionWord(each, "--all")) {
            words.pop_back(); // the blank before it
            continue;
        }
        if (!isOptionWord(each, kBootstrapServerOption) || i + 2 >= link.words.size()) {
            words.push_back(each);
            continue;
        }

        i += 2; // past the blank, to the address
        if (usesZooKeeper) {
            words.insert(words.end(), {{CommandWord::Kind::Literal, "--zookeeper"},
                                       blank,
                                       {CommandWord::Kind::Placeholder, kZooKeeperPlaceholder, access.zooKeeper}});
            continue;
        }
        CommandWord address = link.words[i];
        if (address.kind == CommandWord::Kind::Placeholder && address.filledWith.empty()) {
            address.filledWith = access.servers;
        }
        words.insert(words.end(), {each, blank, address});
        if (access.isSecured && !link.has(tool.clientSettings)) {
            words.insert(words.end(), {blank,
                                       {CommandWord::Kind::Literal, std::string(tool.clientSettings)},
                                       blank,
                                       {CommandWord::Kind::Placeholder, kClientPropertiesPlaceholder}});
        }
    }
    return words;
}

} // namespace

Command withAccess(Command command, const ClusterAccess& access)
{
    // `seglens move` has an option of the same name.
    if (command.tool != Command::Tool::Seglens) {
        command.words = wordsWithAccess(command, access);
    }
    for (Command& next : command.then) {
        next = withAccess(std::move(next), access);
    }
    return command;
}

} // namespace core
