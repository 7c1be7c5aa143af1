#pragma once
// What people type because they know kcat, Kafka's tools or Unix, and what Seglens calls it. Every list in a row is
// separated by spaces.

#include <span>
#include <string_view>

namespace app {

/// In place of a translation: it needs a running cluster, so only Kafka's tools can do it.
inline constexpr std::string_view kNeedsCluster = "(cluster)";

struct CommandHabit {
    std::string_view words; // without "kafka-" and ".sh"; the first one names the row in OptionHabit::scope
    std::string_view command;
    std::string_view implied = {};    // an option with its value, unless the user gives that option
    std::string_view nameOption = {}; // takes an operand that is no path
    std::string_view file = {};       // how the name of the file ends that it means in a partition directory
};

struct OptionHabit {
    /// Our commands, or rows of commandHabits(). Empty: any command that only reads, and has no option of this name.
    std::string_view scope;
    std::string_view names;
    /// Empty for a flag. Otherwise the values, each of which can end in <any>, <n>, <range>, <time>, <clock>, <date>,
    /// <format> or <file>.
    std::string_view values;
    /// Our option and its value, in which {} is what matched its brackets. Just {} is a path, and
    /// "> {}" a redirection. Empty: it is not needed.
    std::string_view ours;
    /// Says what the translation lacks. %1 is the message so far.
    const char* remark = nullptr;
};

std::span<const CommandHabit> commandHabits();
/// The first row that fits applies.
std::span<const OptionHabit> optionHabits();

} // namespace app
