#include "core/remedy/steps/procedure/replay_command.h"

#include <algorithm>
#include <map>
#include <optional>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/format/file_name.h"
#include "core/io/path.h"

namespace core {

namespace {

/// Only Kafka itself may write to such a topic.
bool isNamedAsInternal(const std::string& dir)
{
    return dir.starts_with("__") && parsePartitionDirName(dir).has_value();
}

/// The path is that of a partition directory, of a file in one, or of a log directory.
bool exportsInternalTopic(const Command& records)
{
    const auto path = std::ranges::find(records.words, CommandWord::Kind::Path, &CommandWord::kind);
    return path != records.words.end() &&
           (isNamedAsInternal(lastName(path->text)) || isNamedAsInternal(lastName(parentPath(path->text))));
}

/// A pattern that ends with "> FILE" has the name among its words. Empty if the output goes to no file.
CommandWords fileOfExport(const Command& records)
{
    if (!records.outputFile.empty()) {
        return word::path(records.outputFile);
    }
    const auto sign = std::ranges::find_if(records.words, [](const CommandWord& each) {
        return each.kind == CommandWord::Kind::Literal && each.text == ">";
    });
    constexpr std::ptrdiff_t kSignAndBlank = 2;
    return records.words.end() - sign > kSignAndBlank ? CommandWords(sign + kSignAndBlank, records.words.end())
                                                      : CommandWords();
}

/// seglens-replay sends one topic at a time, so this returns `replay` once for each.
std::vector<Command> replaysByTopic(const Command& replay, const std::vector<std::string>& dirs)
{
    constexpr std::size_t kMostNamedPartitions = 8;
    if (dirs.size() > kMostNamedPartitions) {
        return {Command(replay).add("--only TOPIC")};
    }

    std::map<std::string, Command> byTopic;
    for (const std::string& dir : dirs) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (name && !isNamedAsInternal(dir)) {
            byTopic.try_emplace(name->topic, replay).first->second.add("--only %1", {word::value(dir)});
        }
    }
    std::vector<Command> all;
    all.reserve(byTopic.size());
    for (auto& [topic, command] : byTopic) {
        all.push_back(std::move(command));
    }
    return all;
}

} // namespace

std::vector<Command> replayCommandsOf(const Action& action)
{
    std::vector<Command> replays;
    for (const Command& link : commandOfStep(action).links()) {
        const CommandWords file = link.isSeglens("records") ? fileOfExport(link) : CommandWords();
        if (file.empty() || exportsInternalTopic(link)) {
            continue;
        }

        Command replay("seglens-replay %1 --bootstrap-server HOST:PORT", {file});
        if (link.has("corrupt")) { // as the filter
            replay.add("--include-unverified");
        }
        if (action.exportedDirs.empty()) {
            replays.push_back(std::move(replay));
        } else {
            std::ranges::move(replaysByTopic(replay, action.exportedDirs), std::back_inserter(replays));
        }
    }
    return replays;
}

} // namespace core
