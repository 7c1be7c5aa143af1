#include "app/cli/session/cli_arguments.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <sstream>
#include <type_traits>

#include "app/cli/session/cli_help.h"
#include "app/cli/session/cli_options.h"
#include "app/cli/session/suggested_command.h"
#include "core/base/escape.h"
#include "core/base/typed_value.h"
#include "core/base/version.h"

namespace app {

namespace {

/// Put before each word that follows "--", so that CLI11 takes it for a path. No real argument contains it.
constexpr char kOperandMark = '\0';

core::Text problem(const char* english, const std::string& name, const std::string& other = {})
{
    return core::sentence(english, {core::arg::name(name), core::arg::name(other)});
}

ParsedArguments usageFailure(const core::Text& what, const CommandSpec* command, const Wording& say)
{
    const std::string help = command == nullptr ? "seglens --help" : fmt::format("seglens {} --help", command->name);
    const core::Text text = core::sentence(TR("%1 (see %2)"), {what, core::arg::name(help)});
    return {.exitCode = 2, .err = "seglens: " + core::escapeName(say(text)) + "\n"};
}

template <class T>
struct ValueOf {
    using Type = T;
};
template <class T>
struct ValueOf<std::optional<T>> {
    using Type = T;
};

/// Puts a decimal number into the form that CLI11 reads as such: it takes 010 for 8, and what is too large for the
/// largest number there is. The answer is what is wrong, if anything is.
template <class T>
core::Text readNumber(std::string& text)
{
    text = core::plainDecimal(text);
    T number = 0;
    const bool below = std::is_unsigned_v<T> && text.starts_with('-');
    const char* const begin = text.data() + (below ? 1 : 0);
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(begin, end, number);
    if (stop != end || error == std::errc::invalid_argument) {
        return problem(text.empty() ? TR("an empty value is not an integer") : TR("%1 is not an integer"), text);
    }
    if (below) {
        return problem(TR("%1 must not be negative"), text);
    }
    if (error != std::errc{}) {
        return problem(text.starts_with('-') ? TR("%1 is too small") : TR("%1 is too large"), text);
    }
    text = std::to_string(number);
    return {};
}

/// Whether a word that stands in place of a value is rather an option.
bool isMisplacedOption(const CommandSpec& command, const OptionSpec& owner, const std::string& word)
{
    if (word == "--help" || word == "-h" || word.starts_with("--")) {
        // Text may begin with dashes; a path that does is more likely a mistyped option.
        return owner.path || word == "--help" || word == "-h" || optionNamed(command, word) != nullptr;
    }
    // A key or a note may well be "-n", but a command that changes files must not lose its dry run.
    const auto isLetter = [&command](char c) { return optionNamed(command, {'-', c}) != nullptr; };
    return word.size() > 1 && word.front() == '-' && std::ranges::all_of(word.substr(1), isLetter) &&
           (owner.path || word == "-o" || optionNamed(command, "--dry-run") != nullptr);
}

/// CLI11 takes any word for the value of an option, so an unset shell variable would turn `--backup $DIR --dry-run`
/// into a real change. Returns what is wrong, if anything is. Also splits "--name=", for which CLI11 takes the next
/// word, and marks the words after "--", where CLI11 would return to the options of the program.
core::Text checkValues(const CommandSpec& command, std::vector<std::string>& args)
{
    const auto first = static_cast<std::size_t>(std::ranges::find(args, command.name) - args.begin());
    bool onlyPaths = false;
    for (std::size_t i = first + 1; i < args.size(); ++i) {
        if (args[i].empty()) {
            return problem(TR("%1: the name is empty"), command.positional);
        }
        // CLI11 splits "[a,b]" into a list. A log line begins with its time in brackets, and a stack frame ends in some.
        const bool looksLikeList = args[i].starts_with('[') && args[i].ends_with(']');
        if (onlyPaths || looksLikeList) {
            args[i].insert(0, 1, kOperandMark);
            continue;
        }
        if (args[i] == "--") {
            onlyPaths = true;
            args.erase(args.begin() + static_cast<std::ptrdiff_t>(i--));
            continue;
        }
        const OptionSpec* const option = optionNamed(command, args[i]);
        if (option == nullptr || option->isFlag()) {
            continue;
        }
        const std::string name = std::string("--") + option->name;
        if (args[i] == name + "=") {
            args[i] = name;
            args.emplace(args.begin() + static_cast<std::ptrdiff_t>(i) + 1);
        }
        if (args[i].find('=') != std::string::npos || ++i == args.size()) {
            continue;
        }
        const std::string& value = args[i];
        if (option->path && value.empty()) {
            return problem(TR("%1 requires a path, but its value is empty"), name);
        }
        if (isMisplacedOption(command, *option, value)) {
            return problem(TR("%1 requires a value, but is followed by %2; if that is the value, write %1=%2"), name,
                           value);
        }
    }
    return {};
}

/// The language reads like an option of the whole program, so people put it first.
std::vector<std::string> withLanguageAfterCommand(std::vector<std::string> args)
{
    const std::ptrdiff_t lead = args.front() == "--lang" ? 2 : args.front().starts_with("--lang=") ? 1 : 0;
    if (lead < std::ssize(args) &&
        (*(args.begin() + lead) == "help" || commandNamed(*(args.begin() + lead)) != nullptr)) {
        std::rotate(args.begin(), args.begin() + lead, args.begin() + lead + 1);
    }
    return args;
}

/// Help and usage errors need the language before the command line is understood.
std::string_view languageOfMessages(const std::vector<std::string>& args, std::string_view usual)
{
    for (auto word = args.begin(); word != args.end() && *word != "--"; ++word) {
        if (*word == "--json" || *word == "--jsonl") {
            return "en";
        }
        if (word->starts_with("--lang=")) {
            usual = std::string_view(*word).substr(word->find('=') + 1);
        } else if (*word == "--lang" && word + 1 != args.end()) {
            usual = *(word + 1);
        }
    }
    return usual;
}

ParsedArguments helpOn(const std::vector<std::string>& args, const Wording& say)
{
    const auto topic =
        std::adjacent_find(args.begin(), args.end(), [](const std::string& before, const std::string& word) {
            return before != "--lang" && !word.starts_with('-') && word != "help";
        });
    if (topic == args.end()) {
        return {.out = programHelp(std::ranges::count(args, "--all") + std::ranges::count(args, "-a") > 0, say)};
    }
    const std::string& name = *(topic + 1);
    if (const CommandSpec* const command = commandNamed(name)) {
        return {.out = commandHelp(*command, say)};
    }
    const core::Text text = core::sentence(TR("%1 (seglens explain looks up terms)"), {unknownCommandText(name)});
    return {.exitCode = 2, .err = "seglens: " + core::escapeName(say(text)) + "\n"};
}

class Parser {
public:
    /// Declaring all options takes longer than a small command runs, so a known `command` is declared alone.
    Parser(std::string_view command, const Wording& say)
        : say_(say)
        , app_("", "seglens")
    {
        app_.set_help_flag("-h,--help", "Print this help and exit");
        app_.set_version_flag("--version", std::string("seglens ") + core::programVersionAndCommit(),
                              "Print the version and exit");
        app_.require_subcommand(1);
        app_.failure_message([](const CLI::App*, const CLI::Error&) { return std::string(); });
        const bool known = std::ranges::count(commandSpecs(), command, &CommandSpec::name) > 0;
        for (const CommandSpec& spec : commandSpecs()) {
            if (!known || spec.name == command) {
                addCommand(spec);
            }
        }
    }

    ParsedArguments parse(const std::vector<std::string>& args)
    {
        std::vector<std::string> reversed(args.rbegin(), args.rend());
        try {
            app_.parse(reversed);
        } catch (const CLI::ParseError& error) {
            return failure(error, args);
        }
        for (std::string& path : arguments_.paths) {
            path.erase(0, path.starts_with(kOperandMark) ? 1 : 0);
        }
        return {arguments_};
    }

private:
    void addCommand(const CommandSpec& spec)
    {
        CLI::App* const command = app_.add_subcommand(spec.name, spec.help);
        command->callback([this, &spec] { arguments_.command = spec.name; });
        std::string name = spec.positional;
        if (const std::size_t space = name.find(' '); space != std::string::npos) {
            name.replace(space, 1, "\u00a0"); // newer versions of CLI11 reject an ordinary space
        }
        CLI::Option* const positional = command->add_option(name, arguments_.paths, spec.positionalHelp)->type_name("");
        positional->required(spec.positionalNeeded);
        positional->expected(spec.positionalNeeded ? 1 : 0, spec.single ? 1 : CLI::detail::expected_max_vector_size);
        for (const OptionSpec& option : spec.options) {
            std::visit([&](auto target) { addOption(*command, option, arguments_.*target); }, option.target);
        }
    }

    static std::string namesOf(const OptionSpec& spec)
    {
        return (*spec.letter == '\0' ? "--" : fmt::format("-{},--", spec.letter)) + spec.name;
    }

    static void addOption(CLI::App& command, const OptionSpec& spec, bool& target)
    {
        command.add_flag(namesOf(spec), target, spec.help);
    }

    template <class T>
    void addOption(CLI::App& command, const OptionSpec& spec, std::vector<T>& target)
    {
        CLI::Option* const option = command.add_option(namesOf(spec), target, spec.help);
        option->type_name(spec.value)->allow_extra_args(false);
        if (spec.list) {
            option->delimiter(',');
        }
        takeNumbers<T>(*option);
        restrict(*option, spec);
    }

    template <class T>
    void addOption(CLI::App& command, const OptionSpec& spec, T& target)
    {
        CLI::Option* const option = command.add_option(namesOf(spec), target, spec.help);
        option->type_name(spec.value)->multi_option_policy(CLI::MultiOptionPolicy::TakeLast)->required(spec.needed);
        takeNumbers<T>(*option);
        restrict(*option, spec);
    }

    template <class T>
    void takeNumbers(CLI::Option& option)
    {
        using Value = typename ValueOf<T>::Type;
        if constexpr (std::is_integral_v<Value>) {
            option.transform(CLI::Validator([this](std::string& text) { return say_(readNumber<Value>(text)); }, ""));
        }
    }

    void restrict(CLI::Option& option, const OptionSpec& spec)
    {
        if (!spec.choices.empty()) {
            option.check([this, &spec](const std::string& value) {
                std::string choices;
                for (const char* const choice : spec.choices) {
                    if (value == choice) {
                        return std::string();
                    }
                    choices += (choices.empty() ? "" : ", ") + std::string(choice);
                }
                return say_(problem(TR("%1 is not one of %2"), value, choices));
            });
        }
    }

    ParsedArguments failure(const CLI::ParseError& error, const std::vector<std::string>& args)
    {
        ParsedArguments parsed;
        std::ostringstream out;
        std::ostringstream err;
        if (app_.exit(error, out, err) == 0) { // help or version
            parsed.out = dynamic_cast<const CLI::CallForVersion*>(&error) != nullptr ? out.str()
                         : chosen() != nullptr                                       ? commandHelp(*chosen(), say_)
                                               : programHelp(std::ranges::count(args, "--all") > 0, say_);
            return parsed;
        }
        return usageFailure(words(error, args), chosen(), say_);
    }

    const CommandSpec* chosen() const
    {
        const std::vector<CLI::App*> commands = app_.get_subcommands();
        return commands.empty() ? nullptr : commandNamed(commands.front()->get_name());
    }

    core::Text words(const CLI::ParseError& error, const std::vector<std::string>& args) const
    {
        const std::string text = error.what();
        if (chosen() == nullptr) {
            const auto word = std::ranges::find_if(args, [](const std::string& arg) { return !arg.starts_with('-'); });
            const bool isValue = word != args.end() && word != args.begin() && *(word - 1) == "--lang";
            return word == args.end() || isValue ? core::sentence(TR("a command is required"))
                                                 : unknownCommandText(*word);
        }
        if (args.front().starts_with('-')) {
            return problem(TR("options go after the command: seglens %1 %2 ..."), chosen()->name, args.front());
        }
        // A mistyped option is also the reason why a required one is missing.
        for (const std::string& extra : app_.get_subcommands().front()->remaining()) {
            if (extra.starts_with('-') && extra != "--") {
                const auto whole =
                    std::ranges::find_if(args, [&](const std::string& arg) { return arg.starts_with(extra); });
                return unknownOptionText(*chosen(), whole == args.end() ? extra : *whole);
            }
        }
        for (const std::string& arg : args) {
            const OptionSpec* const option = optionNamed(*chosen(), arg);
            if (option != nullptr && option->isFlag() && arg.find('=') != std::string::npos &&
                text.find(option->name) != std::string::npos) {
                return problem(TR("--%1 takes no value"), option->name);
            }
        }
        if (dynamic_cast<const CLI::ArgumentMismatch*>(&error) != nullptr) {
            const std::string name = text.substr(0, text.find(':'));
            if (name == "PATH" && optionNamed(*chosen(), "--log-dir") != nullptr) {
                return problem(TR("%1 can only be given once. Add the broker's other disks with "
                                  "--log-dir, or pass a folder that contains all log directories"),
                               name);
            }
            if (const OptionSpec* const option = optionNamed(*chosen(), name); option && !option->choices.empty()) {
                return problem(TR("%1 requires a value, such as %1 %2"), name, option->choices.front());
            }
            return problem(name.starts_with('-') ? TR("%1 requires a value") : TR("%1 can only be given once"), name);
        }
        if (const std::size_t end = text.rfind(" is required");
            dynamic_cast<const CLI::RequiredError*>(&error) != nullptr) {
            return problem(TR("%1 is required"), text.substr(0, end));
        }
        if (const std::vector<std::string> extra = app_.remaining(true);
            dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr && !extra.empty()) {
            return problem(TR("%1 was not expected"),
                           extra.front().substr(extra.front().starts_with(kOperandMark) ? 1 : 0));
        }
        return problem("%1", text);
    }

    const Wording& say_;
    CLI::App app_;
    Arguments arguments_;
};

ParsedArguments parseOwnSyntax(std::vector<std::string> words, const Wording& say)
{
    const auto word = std::ranges::find_if(words, [](const std::string& arg) { return !arg.starts_with('-'); });
    const CommandSpec* const command = word == words.end() ? nullptr : commandNamed(*word);
    if (const core::Text slip = command == nullptr ? core::Text() : checkValues(*command, words); !slip.empty()) {
        return usageFailure(slip, command, say);
    }
    return Parser(words.front(), say).parse(words);
}

/// The message for a line in another tool's syntax. It ends with our command, so that this is easy to copy.
std::optional<std::string> answerToHabit(const std::vector<std::string>& words, const Wording& say)
{
    const std::optional<SuggestedCommand> suggested = suggestedCommand(words);
    if (!suggested) {
        return std::nullopt;
    }
    const std::string problem = "seglens: " + core::escapeName(say(suggested->problem));
    if (suggested->words.empty()) {
        return problem + '\n';
    }
    if (!parseOwnSyntax(suggested->words, say).arguments) {
        return std::nullopt;
    }
    return fmt::format("{} {} {}\n", problem, say(core::sentence(TR("Try:"))), suggested->line);
}

} // namespace

ParsedArguments parseArguments(const std::vector<std::string>& args, std::string_view usualLanguage)
{
    const Wording say = wordingOf(languageOfMessages(args, usualLanguage));
    if (args.empty()) {
        return {.exitCode = 2, .out = programHelp(false, say)};
    }
    std::vector<std::string> words = withLanguageAfterCommand(args);
    if (words.front() == "help") {
        return helpOn(words, say);
    }
    if (words.size() == 1 && (words[0] == "-v" || words[0] == "-V")) {
        words = {"--version"};
    }
    ParsedArguments parsed = parseOwnSyntax(words, say);
    // CLI11 takes the -h of `du -h` for a request for help.
    if (parsed.exitCode != 0 || commandHabitOf(words.front()) != nullptr) {
        if (std::optional<std::string> answer = answerToHabit(words, say)) {
            return {.exitCode = 2, .err = std::move(*answer)};
        }
    }
    if (std::optional<Arguments>& given = parsed.arguments;
        given && given->reportLanguage.empty() && !given->json && !given->jsonl) {
        given->reportLanguage = usualLanguage;
    }
    return parsed;
}

} // namespace app
