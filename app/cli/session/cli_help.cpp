// Builds `seglens help`, the help of one command, and the "did you mean" for a mistyped command or option. Two tables
// feed them: commandSpecs() has each command's one-line description and its options, and kGuides below adds its group,
// examples and effect. A new command needs a row in both, because the overview lists only those in kGuides.
//
// TR() marks an English text for translation, and a Wording (`say`) renders a sentence in the user's language.

#include "app/cli/session/cli_help.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <numeric>

#include "app/cli/session/suggested_command.h"
#include "core/base/pieces.h"
#include "core/base/shell_word.h"
#include "core/io/path_status.h"
#include "core/report/command_output/answer_text.h"

namespace app {

namespace {

constexpr std::size_t kHelpWidth = 100;
constexpr std::size_t kOptionColumn = 30;

constexpr const char* kDiagnose = TR("Diagnose");
constexpr const char* kRepair = TR("Repair (stop the broker first; each shows its plan and asks to proceed)");
constexpr const char* kSpecial = TR("Special repairs (each does one job; check says when you need one)");
constexpr const char* kInspect = TR("Inspect");
constexpr const char* kOperate = TR("Operate");
constexpr const char* kLearn = TR("Learn");

constexpr const char* kOnlyReads = TR("Only reads, so it cannot lose records. The broker may be running.");
constexpr const char* kWritesOutput =
    TR("Writes only its output, so it cannot lose records. The broker may be running.");

constexpr const char* kDidYouMean = TR("%1; did you mean %2?");

/// In the order of the overview.
constexpr CommandGuide kGuides[] = {
    {"check", kDiagnose, "/var/lib/kafka /var/log/kafka/server.log\nbroker-1 broker-2 broker-3", kOnlyReads},
    {"explain", kDiagnose, "'Corrupt index found'\n'high watermark'", kOnlyReads},
    {"preview", kDiagnose, "/var/lib/kafka --start unclean", kOnlyReads},
    {"compare", kDiagnose, "broker-1/orders-0 broker-2/orders-0", kOnlyReads},
    {"report", kDiagnose, "/var/lib/kafka -o report.html", kWritesOutput, "-o FILE"},
    {"scrub", kDiagnose, "/var/lib/kafka/orders-0 -o for-support", kWritesOutput, "-o DIR"},

    {"repair", kRepair, "/var/lib/kafka --dry-run\nbroker-1 broker-2 broker-3",
     TR("Can lose records: a repair may remove corrupt data, in which case its plan lists the offsets as lost. "
        "With --lossless, no intact batch is lost. It does remove a log end that a crash has destroyed, with "
        "any records that can still be read in its corrupt batches. seglens undo reverts the repair.")},
    {"undo", kRepair, "/var/lib/kafka/orders-0",
     TR("Restores the state before the change, so any records that the change recovered will be missing "
        "again. It refuses to run if the files have changed since.")},
    {"resume", kRepair, "/var/lib/kafka/orders-0",
     TR("Can lose the records that the interrupted plan listed as lost.")},
    {"history", kRepair, "/var/lib/kafka/orders-0",
     TR("Cannot lose records unless --drop is given: a dropped backup may hold the only copy of what a "
        "change removed.")},

    {"rebuild", kSpecial, "/var/lib/kafka/orders-0 --dry-run",
     TR("Cannot lose records: it does not change .log files. seglens undo reverts it.")},
    {"clean", kSpecial, "/var/lib/kafka --dry-run",
     TR("Cannot lose records that the broker serves: it removes only leftover files. seglens undo reverts it.")},
    {"salvage", kSpecial, "/var/lib/kafka/orders-0 -o salvaged",
     TR("Leaves PATH unchanged. The copy lacks the corrupt records, and the plan lists them as lost. "
        "seglens place puts "
        "the copy into service."),
     "-o DIR"},
    {"place", kSpecial, "salvaged /var/lib/kafka/orders-0 --dry-run",
     TR("Can lose records: the broker no longer sees records that are not in the copy. seglens undo reverts it.")},
    {"rescue", kSpecial, "/var/lib/kafka -o /var/tmp/rescued\n/var/lib/kafka -o /var/tmp/rescued --put-back",
     TR("Cannot lose records. Run it before the broker stops, with the broker's user and group, and "
        "outside its container. It says when you can stop the broker, and ends after the broker. "
        "seglens undo reverts --put-back."),
     "-o DIR"},
    {"truncate", kSpecial, "/var/lib/kafka/orders-0 --to-offset 1700 --dry-run",
     TR("Removes all records at or after the given offset. You can restore them with seglens undo."), "--to-offset O"},
    {"recover", kSpecial, "/var/lib/kafka --dry-run",
     TR("Can lose records: like the broker, it discards the first corrupt batch that it reads and "
        "everything after it, "
        "intact or not. Try seglens repair first. seglens undo reverts it.")},

    {"info", kInspect, "/var/lib/kafka/orders-0", kOnlyReads},
    {"records", kInspect,
     "/var/lib/kafka/orders-0 --from 1700 --limit 10 --payload text\n"
     "/var/lib/kafka/orders-0 --key customer-7 --payload text\n"
     "/var/lib/kafka --topic orders --since -2h --count",
     kOnlyReads},
    {"find", kInspect, "/var/lib/kafka/orders-0 --offset 1700 --explain\n/var/lib/kafka/orders-0 --key customer-7",
     kOnlyReads},
    {"batches", kInspect, "/var/lib/kafka/orders-0 --from 1700 --limit 10", kOnlyReads},
    {"groups", kInspect, "/var/lib/kafka", kOnlyReads},
    {"retention", kInspect, "/var/lib/kafka/orders-0 --config retention.ms=86400000", kOnlyReads},
    {"txns", kInspect, "/var/lib/kafka", kOnlyReads},
    {"producers", kInspect, "/var/lib/kafka/orders-0", kOnlyReads},
    {"stats", kInspect, "/var/lib/kafka/orders-0", kOnlyReads},
    {"index", kInspect, "orders-0/00000000000000000000.index", kOnlyReads},
    {"fields", kInspect, "orders-0/00000000000000000000.log --at 0", kOnlyReads},
    {"dump", kInspect, "--files orders-0/00000000000000000000.log --print-data-log", kOnlyReads},

    {"monitor", kOperate, "/var/lib/kafka --watch", kWritesOutput},
    {"follow", kOperate, "/var/lib/kafka/orders-0", kOnlyReads},
    {"move", kOperate, "/disk1/kafka /disk2/kafka -o plan.json", kWritesOutput},
    {"advise", kOperate, "/var/lib/kafka", kOnlyReads},

    {"lab", kLearn, "1\n13 --handout replication.html\n--exercise 7 -o exercise", kWritesOutput},
};

/// The commands that the overview lists without --all.
constexpr std::string_view kFirstCommands[] = {"check", "explain", "report", "repair",    "undo",
                                               "info",  "records", "groups", "retention", "lab"};

std::string wrappedHelp(std::string_view text, const std::string& lead = {})
{
    return fmt::format("{}\n", fmt::join(core::wrapped(text, kHelpWidth, lead, lead.size()), "\n"));
}

/// A name, and its text from `column` on. The text of a longer name begins on the next line.
std::string helpEntry(const std::string& name, std::string_view text, std::size_t column)
{
    const std::string lead = fmt::format("  {:{}}", name + ' ', column - 2);
    return lead.size() > column ? "  " + name + "\n" + wrappedHelp(text, std::string(column, ' '))
                                : wrappedHelp(text, lead);
}

/// Counts the insertions, deletions, replacements and swaps of neighbours that turn `a` into `b`.
std::size_t typingDistance(std::string_view a, std::string_view b)
{
    std::vector<std::vector<std::size_t>> cost(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
    std::iota(cost[0].begin(), cost[0].end(), std::size_t{0});
    for (std::size_t i = 1; i <= a.size(); ++i) {
        cost[i][0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const std::size_t replaced = cost[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            cost[i][j] = std::min({replaced, cost[i - 1][j] + 1, cost[i][j - 1] + 1});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                cost[i][j] = std::min(cost[i][j], cost[i - 2][j - 2] + 1);
            }
        }
    }
    return cost[a.size()][b.size()];
}

/// The equally nearest names, if they are near enough to be meant.
template <class Specs>
std::vector<std::string> likelyNames(std::string typed, const Specs& specs)
{
    constexpr std::size_t kLongestName = 40;
    typed.resize(std::min(typed.size(), kLongestName));
    std::ranges::transform(typed, typed.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });

    // A short word may have one typing error and a longer one two. An abbreviation counts as one.
    std::size_t best = typed.size() > 5 ? 2 : 1;
    std::vector<std::string> names;
    for (const auto& spec : specs) {
        const std::string_view name = spec.name;
        const bool shortened = typed.size() >= 3 && name.starts_with(typed);
        const std::size_t distance = std::min(typingDistance(typed, name), shortened ? 1 : kLongestName);
        if (distance < best) {
            names.clear();
            best = distance;
        }
        if (distance == best) {
            names.emplace_back(name);
        }
    }
    return names;
}

core::TextArg eitherOf(const std::vector<std::string>& names, const std::string& prefix)
{
    core::TextArg all = core::arg::name(prefix + names.front());
    for (const std::string& name : std::span(names).subspan(1)) {
        all = core::arg::text(core::sentence(TR("%1 or %2"), {all, core::arg::name(prefix + name)}));
    }
    return all;
}

/// "seglens report PATH... -o FILE [options]"
std::string commandUsageLine(const CommandSpec& command, const CommandGuide& guide)
{
    std::string operands = command.positional;
    // Operands with a blank between them are spelled out one by one, and get no "...".
    const bool hasFixedOperands = command.single || operands.find(' ') != std::string::npos;
    if (!command.positionalNeeded) {
        operands = "[" + operands + "]";
    } else if (!hasFixedOperands) {
        operands += "...";
    }
    return fmt::format("seglens {} {} {}{}[options]", command.name, operands, guide.required,
                       *guide.required == '\0' ? "" : " ");
}

} // namespace

const CommandGuide* guideOf(std::string_view command)
{
    const auto* const found = std::ranges::find(kGuides, command, &CommandGuide::name);
    return found == std::end(kGuides) ? nullptr : found;
}

std::string programHelp(bool all, const Wording& say)
{
    constexpr std::size_t kCommandColumn = 13;
    constexpr std::size_t kMoreColumn = 27;
    const auto said = [&say](const char* english, core::TextArgs args = {}) {
        return say(core::sentence(english, std::move(args)));
    };
    const auto heading = [&said](const char* english) {
        return '\n' + said(TR("%1:"), {core::arg::words(said(english))}) + '\n';
    };

    std::string text = said(TR("Start here. It only reads, and tells you what is wrong and what to do:"));
    text += "\n\n  seglens check /var/lib/kafka /var/log/kafka/server.log\n\n";
    text += wrappedHelp(said(TR("Seglens inspects, checks and repairs the files of Apache Kafka brokers. A "
                                "PATH is a log directory, a partition, a file or an archive.")));
    text += '\n' + said(TR("Usage: %1"), {core::arg::name("seglens COMMAND PATH... [options]")}) + '\n';

    // The commands, with a heading wherever their group changes.
    std::string_view group;
    for (const CommandGuide& guide : kGuides) {
        if (!all && std::ranges::count(kFirstCommands, std::string_view(guide.name)) == 0) {
            continue;
        }
        if (std::exchange(group, guide.group) != guide.group) {
            text += heading(guide.group);
        }
        const auto spec = std::ranges::find(commandSpecs(), std::string_view(guide.name), &CommandSpec::name);
        text += helpEntry(guide.name, said(spec->help), kCommandColumn);
    }

    text += heading(TR("More"));
    text += helpEntry("seglens-gui [PATH]", said(TR("The GUI, with a timeline, index charts and a byte view")),
                      kMoreColumn);
    text += helpEntry("seglens help COMMAND", said(TR("An example, the options, and whether it can lose records")),
                      kMoreColumn);
    if (!all) {
        text += helpEntry("seglens help --all", said(TR("All %1 commands"), {core::arg::count(std::ssize(kGuides))}),
                          kMoreColumn);
    }
    text += helpEntry("seglens explain cases", said(TR("Worked cases (中文: add --lang zh_CN)")), kMoreColumn);
    return text + "  seglens --version\n";
}

std::string commandHelp(const CommandSpec& command, const Wording& say)
{
    const auto said = [&say](const char* english, core::TextArgs args = {}) {
        return say(core::sentence(english, std::move(args)));
    };
    const CommandGuide* const known = guideOf(command.name);
    const CommandGuide guide = known != nullptr ? *known : CommandGuide{};
    const std::string usage = commandUsageLine(command, guide);

    std::string text = fmt::format("{}\n\n{}\n{}\n\n{}\n", said(TR("%1."), {core::arg::words(said(command.help))}),
                                   wrappedHelp(said(guide.effect)), said(TR("Usage: %1"), {core::arg::name(usage)}),
                                   said(TR("Example:")));
    for (const std::string_view example : core::piecesOf(guide.example, "\n")) {
        text += fmt::format("  seglens {} {}\n", command.name, example);
    }

    text += '\n' + said(TR("Arguments:")) + '\n';
    text += helpEntry(command.positional, said(command.positionalHelp), kOptionColumn);
    for (const OptionSpec& option : command.options) {
        const std::string letter = *option.letter == '\0' ? "" : fmt::format("-{},", option.letter);
        text += helpEntry(fmt::format("{}--{}{}{}", letter, option.name, option.isFlag() ? "" : " ", option.value),
                          said(option.help), kOptionColumn);
    }
    return text + helpEntry("-h,--help", said(TR("Print this help and exit")), kOptionColumn);
}

core::Text unknownCommandText(const std::string& word)
{
    std::vector<std::string> names = likelyNames(word, commandSpecs());
    if (const CommandHabit* const habit = commandHabitOf(word); habit != nullptr && habit->command != kNeedsCluster) {
        names = {std::string(habit->command)};
    } else if (word == "version") {
        names = {"--version"};
    } else if (word == "gui" || word == "ui" || word == "open") {
        names = {"seglens-gui"};
    } else if (word == "replay" || word == "import") {
        names = {"seglens-replay"};
    } else if (word == "collect") {
        names = {"seglens-collect"};
    } else if (word.starts_with("completion")) {
        names = {"seglens explain install"};
    } else if (names.empty() && core::statusOf(word)) { // a path without a command
        names = {"seglens check " + core::shellPath(word)};
    }
    const core::Text text = core::sentence(TR("unknown command %1"), {core::arg::name(word)});
    return names.empty() ? text : core::sentence(kDidYouMean, {text, eitherOf(names, "")});
}

core::Text unknownOptionText(const CommandSpec& command, const std::string& word)
{
    constexpr std::size_t kMostOwners = 4;
    const std::string typed = word.substr(0, word.find('='));
    const std::string name = typed.substr(std::min(typed.find_first_not_of('-'), typed.size()));
    const core::Text text =
        core::sentence(TR("%1 has no option %2"), {core::arg::name(command.name), core::arg::name(typed)});
    if (const std::vector<std::string> names = likelyNames(name, command.options); !names.empty() && name.size() > 1) {
        return core::sentence(kDidYouMean, {text, eitherOf(names, "--")});
    }

    // The option may belong to other commands. Naming them helps only if they are few. Whoever typed a command that
    // only reads is not sent to one that writes, and --format is too common a word to mean that of `monitor`.
    const auto writes = [](const CommandSpec& each) { return optionNamed(each, "--dry-run") != nullptr; };
    std::vector<std::string_view> owners;
    for (const CommandSpec& other : commandSpecs()) {
        const bool mayBeMeant = &other != &command && (writes(command) || !writes(other)) && name != "format";
        if (mayBeMeant && std::ranges::count(other.options, std::string_view(name), &OptionSpec::name) > 0) {
            owners.emplace_back(other.name);
        }
    }
    return owners.empty() || owners.size() > kMostOwners
               ? text
               : core::sentence(TR("%1; that option belongs to %2"),
                                {text, core::arg::name(fmt::format("{}", fmt::join(owners, ", ")))});
}

} // namespace app
