#pragma once
// The commands of the lab. Each takes its words, and throws Error for a mistake and LabRefusal for a refusal.

#include "core/lab/lab.h"
#include "core/lab/lab_words.h"

namespace core {

/// What a command works on while it runs.
struct LabCall : LabWork {
    LabState& state;
    LabBroker& broker;       // the one that the command is for
    LabWords& words;         // those that are not taken yet
    bool unexpected = false; // an `expect` has failed
    std::size_t repeats = 0; // further records of a `fill`, which count against kMaxLabCommands

    /// These take the next word, and move the focus to its topic.
    LabLog& log();
    std::string file();
    /// The path that TOPIC/NAME or the name of a root file stands for, whether it exists or not.
    std::string pathOf(const std::string& word);
    /// By the name of the topic or of its directory; null if there is none.
    LabLog* findLog(const std::string& word);
    /// The log that the next word names, or all logs if there is no word.
    std::vector<LabLog*> logs();
    /// Keeps a value for `expect NAME=VALUE`.
    void setResult(const char* name, std::int64_t value) { state.results[name] = std::to_string(value); }
};

struct LabCommand {
    enum class Kind : std::uint8_t {
        Online,  // needs a running broker
        Offline, // needs a stopped broker
        Anytime,
        Query // changes nothing, and is not undone
    };
    std::string_view usage;
    Kind kind;
    void (*run)(LabCall&);

    std::string_view name() const { return usage.substr(0, usage.find(' ')); }
};

/// Pads a name such as 20.index to 20 digits, unless a file has the short name.
std::string withFullOffset(const LabFiles& files, std::string path);

std::span<const LabCommand> labBrokerCommands();
std::span<const LabCommand> labFileCommands();
std::span<const LabCommand> labQueries();

} // namespace core
