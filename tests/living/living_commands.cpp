#include "tests/living/living_commands.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <vector>

#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/adoption/adoption_commands.h"
#include "tests/living/living_broker.h"
#include "tests/support/paths.h"

namespace test {
namespace {

/// What Tools.java prepares. Any other placeholder stands for a number.
const std::pair<const char*, const char*> kSampleValues[] = {{R"(\{topic\}|\bTOPIC\b)", "orders"},
                                                             {R"(--topic %\d)", "--topic orders"},
                                                             {R"(\{group\}|\bGROUP\b)", "billing"},
                                                             {R"(\{node\})", "7"},
                                                             {R"(\{partition\w*\}|\bPARTITION\b)", "0"},
                                                             {R"(\bBYTES\b)", "2000000"},
                                                             {R"(\{voterDirectoryId\})", "MkU3OEVBNTcwNTJENDM2Qg"},
                                                             {R"(\{\w*[cC]lusterId\})", kLivingClusterId},
                                                             {"SERVER_PROPERTIES", "server.properties"},
                                                             {R"(\{\w+\})", "1"}};

/// Commands that only another cluster can carry out. The broker's refusal shows that the request reached it.
const std::pair<const char*, const char*> kRefusals[] = {
    {"kafka-cluster.sh unregister ", "not currently registered"},
    {"kafka-cluster.sh unregister-controller ", "not currently registered"},
    {"kafka-streams-groups.sh", "not part of the group"},
    {"kafka-features.sh", "Can't downgrade"},
    {" --ignore-formatted", "exit 0 All of the log directories are already formatted"},
    {"kafka-storage.sh", "is already formatted"},
    {" remove-controller ", "kraft.version"},
    {" add-controller", "kraft.version"},
};

std::string contentOf(const std::filesystem::path& file)
{
    std::ifstream in(file);
    return {std::istreambuf_iterator<char>(in), {}};
}

/// They put Kafka's commands together. commandsFromCode(), living.cluster and living.RELEASE.operate run those.
const std::set<std::string> kCommandBuilders = {"kafka_commands.cpp", "adoption_commands.cpp", "move.cpp"};

/// The forms that the adoption in living.cluster does not need: for a topic with too few partitions, and for many
/// groups.
std::vector<std::string> rareAdoptionCommands()
{
    const core::ClusterTopic topic{"orders", "", {{0, {}}}};
    core::AdoptedPartition partition;
    partition.key = {"orders", 1};
    partition.newTopic = &topic;
    std::set<std::string> groups;
    for (char name = 'a'; name <= 'z'; ++name) {
        groups.emplace(1, name);
    }
    return {core::createTopicsCommand({&partition}, {}), render(core::commitAgainCommand(groups))};
}

/// In the order in which they can succeed: the transaction is aborted before any record is deleted.
std::vector<std::string> commandsFromCode()
{
    return {render(core::abortByOffsetCommand("orders", 0, {10})),
            render(core::abortByProducerCommand("orders", 0, 4711, 0, 0)),
            render(core::resetGroupCommand("billing", "classic", "orders", 0, "--to-offset 3")),
            render(core::resetGroupCommand("shop", "streams", "orders", 0, "--to-earliest")),
            render(core::deleteRecordsCommand("orders", 0, {2})),
            render(core::alterTopicCommand("orders", "retention.ms=-1,retention.bytes=-1,cleanup.policy=delete"))};
}

/// The string literals and the manual's lines of code that start with a tool and name a server or its settings.
std::set<std::string> commandsFromSources()
{
    const std::regex adjacentLiterals(R"("\s*\n\s*")");
    const std::regex command(R"(^kafka-[a-z-]+\.sh [^"`\n]*(HOST:PORT|SERVER_PROPERTIES)[^"`\n]*)");
    const std::regex fragment(R"(^kafka-[a-z-]+\.sh (--bootstrap|\{))");
    std::set<std::string> commands;
    for (const char* const folder : {"/core", "/app", "/ui", "/resources/docs"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(sourceDir() + folder)) {
            // The worked cases quote these same commands, filled in for their own topics.
            const std::string name = entry.path().filename();
            const bool skipped = kCommandBuilders.contains(name) || name.starts_with("cases.");
            std::string text = entry.is_regular_file() && !skipped ? contentOf(entry) : "";
            if (text.find(".sh ") == std::string::npos) {
                continue;
            }
            text = std::regex_replace(text, adjacentLiterals, "");
            for (std::size_t at = text.find("kafka-", 1); at != std::string::npos; at = text.find("kafka-", at + 1)) {
                const std::string line = text.substr(at, text.find('\n', at) - at);
                if (std::smatch found; std::regex_search(line, found, command)) {
                    commands.insert(found.str());
                } else if (!name.ends_with(".md") && std::regex_search(line, fragment)) {
                    commands.insert(line.substr(0, line.find('"'))); // incomplete, so it fails
                }
            }
        }
    }
    return commands;
}

/// Lets a shell read the command, with a function in the place of the tool. Returns a line for Tools.java.
std::string wordsOf(const std::string& command, const std::string& home)
{
    const std::string script = std::regex_replace(command, std::regex(R"(kafka-[a-z-]+\.sh)"), "tool $&");
    const std::string prelude = R"(cd "$0" && tool() { printf '%s\t' "$PWD" "$@" >words; } && )";
    std::filesystem::remove(home + "/words");
    Child({"sh", "-c", prelude + script, home}, home + "/shell.log").wait(60);
    return contentOf(home + "/words") + '\n';
}

bool isAccepted(const std::string& command, const std::string& answer)
{
    for (const auto& [words, refusal] : kRefusals) {
        if (command.find(words) != std::string::npos) {
            return answer.find(refusal) != std::string::npos;
        }
    }
    // Some tools print an error and still exit with 0.
    return answer.starts_with("exit 0 ") && !std::regex_search(answer, std::regex("Error|error:|Exception"));
}

} // namespace

std::string runPrintedCommands(const std::string& release, const std::string& home)
{
    std::vector<std::string> commands = commandsFromCode();
    const std::string header = contentOf(sourceDir() + "/core/case/commands/kafka_commands.h");
    if (header.empty()) {
        return "kafka_commands.h cannot be read";
    }

    const std::regex function(R"(\w+Command\()");
    const std::string covered = contentOf(sourceDir() + "/tests/living/living_commands.cpp");
    for (std::sregex_iterator each(header.begin(), header.end(), function); each != std::sregex_iterator(); ++each) {
        if (covered.find("core::" + each->str()) == std::string::npos) {
            return each->str() + ") is missing in commandsFromCode()";
        }
    }
    for (std::string command : commandsFromSources()) {
        for (const auto& [placeholder, value] : kSampleValues) {
            command = std::regex_replace(command, std::regex(placeholder), value);
        }
        commands.push_back(std::move(command));
    }
    std::ranges::copy(rareAdoptionCommands(), std::back_inserter(commands));
    LivingBroker broker(release, home);
    // The step that takes a replica off a full disk writes this file before it calls the tool.
    std::ofstream(home + "/reassign.json")
        << R"({"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1]}]})";
    std::string input;
    for (const std::string& command : commands) {
        input += wordsOf(std::regex_replace(command, std::regex("HOST:PORT"), broker.bootstrap()), home);
    }
    if (std::string failure = broker.start(); !failure.empty()) {
        return failure;
    }
    broker.startClient("Tools.java", {}, input).wait(600);
    std::string failures;
    auto command = commands.begin();
    std::ifstream answers(home + "/feeder.log");
    for (std::string answer; command != commands.end() && std::getline(answers, answer);) {
        if (answer.starts_with("exit ")) {
            fmt::print("{}\n", *command);
            failures += isAccepted(*command, answer) ? "" : fmt::format("{}\n  {:.1500}\n", *command, answer);
            ++command;
        }
    }
    return command == commands.end() ? failures : "not all commands ran:\n" + contentOf(home + "/feeder.log");
}

} // namespace test
