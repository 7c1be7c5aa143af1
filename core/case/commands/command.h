#pragma once
// A command that Seglens prints for a person to run. It stays data until render() writes it for its place, so that the
// steps can ask what it does, and can move it to a broker's host, without reading a line of shell.
//
// Like a sentence, a command is written as a pattern with typed arguments:
//
//     Command("seglens records %1 --from %2", {word::path(dir), word::number(first)})
//     Command("kafka-topics.sh --bootstrap-server HOST:PORT --describe --topic %1", {word::value(topic)})
//     Command("sudo chown -R %1 %2", {word::value(user), word::path(logDir)})
//
// The pattern's first word gives the tool, and `sudo` before it says that the command needs root on a host. A pattern
// is always Seglens's own text. Whatever comes from the user's files must be an argument, and is never interpreted.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace core {

struct CommandWord {
    enum class Kind : std::uint8_t {
        Literal,     // of the pattern: an option, a blank or the shell's syntax
        Value,       // quoted when it is rendered
        Path,        // quoted too. One in a log directory differs between a copy and the broker's host
        Placeholder, // a name in capitals, such as HOST:PORT, that the user replaces unless it was filled in
        KafkaTool,   // "kafka-topics", whose folder and suffix depend on the installation
        Quoted       // options that are quoted already (option_words.h), and are the same in every place
    };
    Kind kind = Kind::Literal;
    std::string text = {};
    std::string filledWith = {}; // only of a Placeholder
};
using CommandWords = std::vector<CommandWord>;

/// The arguments of a pattern.
namespace word {
CommandWords value(std::string text);
CommandWords number(std::int64_t value);
CommandWords path(std::string path);
CommandWords quoted(std::string text);
/// Several, with blanks between them.
CommandWords values(const std::vector<std::string>& texts);
CommandWords paths(const std::vector<std::string>& paths);
} // namespace word

inline constexpr const char* kBootstrapServerPlaceholder = "HOST:PORT";
inline constexpr const char* kServerPropertiesPlaceholder = "SERVER_PROPERTIES";

/// Where a command is typed. atOrigin() in core/case/origin_commands.h knows that of a broker.
struct CommandPlace {
    enum class Kind : std::uint8_t {
        ThisMachine, // as whoever has run Seglens
        Host,        // by an administrator with sudo
        Container    // in a helper container, which runs as the broker's user already
    };
    Kind kind = Kind::ThisMachine;
    std::string user = {};  // the broker's: a name, a numeric ID or a placeholder
    std::string group = {}; // the numeric ID that goes with a numeric user
    std::string program = "seglens";
    std::string backupFolder = {};        // empty: the program's default
    std::string kafkaToolsFolder = {};    // empty: unknown, so they must be on the PATH
    std::string kafkaToolsSuffix = ".sh"; // Confluent's have none
    bool hasProgram = false;              // so that nobody must bring it there
};

struct Command {
    enum class Tool : std::uint8_t { None, Seglens, Collector, Kafka, Shell };
    /// As whom it runs on a host. Kafka's tools run as anyone, unless they write into the log directories.
    enum class User : std::uint8_t { Anyone, Broker, Root };

    Command() = default;
    /// %1 to %9 stand for the arguments.
    explicit Command(std::string_view pattern, const std::vector<CommandWords>& arguments = {});

    /// Wraps a finished line that names no file of a broker, and so is the same in every place.
    static Command script(std::string line) { return Command("%1", {word::quoted(std::move(line))}); }

    /// Appends a blank and further words.
    Command& add(std::string_view pattern, const std::vector<CommandWords>& arguments = {});
    /// Appends options that are quoted and begin with a blank, as those of option_words.h do.
    Command& addOptions(std::string options);
    /// Appends a command that runs only if all before it have succeeded. An empty command becomes `next`.
    Command& andThen(Command next);
    /// The same for a command that does the like in another log directory, and deserves a step of its own.
    Command& andThenApart(Command next);
    /// Gives a placeholder its value, unless that is empty.
    Command& fillIn(std::string_view placeholder, const std::string& value);

    bool empty() const { return tool == Tool::None; }
    bool isSeglens(std::string_view wantedVerb) const { return tool == Tool::Seglens && verb == wantedVerb; }
    bool formatsStorage() const { return tool == Tool::Kafka && verb == "kafka-storage"; }
    /// Whether a pattern of the chain has this option or placeholder.
    bool has(std::string_view name) const;
    /// Whether the user must replace this name, which can also stand for a value or for the start of a path.
    bool leavesOpen(std::string_view placeholder) const;
    /// Returns each command of the chain by itself.
    std::vector<Command> links() const;
    /// Divides the chain where andThenApart() has joined it.
    std::vector<Command> actions() const;

    Tool tool = Tool::None;
    std::string verb = {}; // of Seglens, such as "repair", or else the program: "kafka-topics" or "mv"
    User user = User::Broker;
    CommandWords words = {};                   // for Seglens and the collector, those after the verb; otherwise all
    std::string outputFile = {};               // gets the standard output, and is opened by whoever types the command
    std::shared_ptr<const Command> input = {}; // its output is piped in; it has a user and a place of its own
    std::vector<Command> then = {}; // the rest of a chain, which runs as this command's user and in its place
    bool beginsAction = false;
    bool namesOutputAfterHost = false; // the shell puts its host's name before `outputFile`
    CommandPlace place = {};
};

/// Returns the line to type in the command's place.
std::string render(const Command& command);

} // namespace core
