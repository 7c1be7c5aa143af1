// The command `lab`, which runs commands against a simulated broker in memory (core/lab). They come from one of:
//
// - a lesson or a script, given by name, as a file or on standard input (play),
// - an exercise, whose faulty files are made without showing how (handOut),
// - a person at a terminal (converse).
//
// --copy starts from a real partition, --handout writes a page instead of printing, and --output saves the lab's files
// at the end.

#include <array>
#include <fmt/format.h>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/open_case.h"
#include "core/io/copy_tree.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/lab/exercise.h"
#include "core/lab/handout.h"
#include "core/lab/lab_diagram.h"
#include "core/lab/lab_excerpt.h"
#include "core/lab/lab_words.h"
#include "core/lab/lesson.h"
#include "core/report/command_output/answer_text.h"
#include "core/report/manual/manual.h"
#include "core/report/ticket/report_file.h"

namespace app {

namespace {

/// The topic's settings, with the lab's own Kafka version.
core::Settings settingsForLab(const core::PartitionDir& partition)
{
    // Marking the version as given keeps the case from deriving one from the files.
    const core::StartOptions given{.settings = {.releaseSource = core::SettingSource::Given}};
    const core::Case subject = core::openCase({.inputs = {{{.directory = partition.directory}}}}, given, {}, {});
    return subject.brokerOf(partition).settingsOf(partition);
}

class LabRun {
public:
    explicit LabRun(Session& session)
        : session_(session)
        , document_(session.document())
        , arguments_(session.arguments())
    {
    }

    void run()
    {
        const std::string& output = arguments_.outputDir;
        if (const char* const mistake = wrongUsage()) {
            session_.failUsage(mistake);
            return;
        }
        if (arguments_.paths == std::vector<std::string>{"list"} && !core::isOfKind("list", core::PathKind::File)) {
            listLessons();
            return;
        }

        if (!arguments_.copyOf.empty() && !copyPartition()) {
            return;
        }
        if (!output.empty() && !succeeded(core::mayWriteDirectory(output))) {
            return;
        }

        document_.beginRows("commands");
        if (arguments_.exercise) {
            runExercise(core::exerciseLesson(*arguments_.exercise, arguments_.reportLanguage));
        } else if (!arguments_.paths.empty() && arguments_.paths.front() != "-") {
            play(core::loadLesson(arguments_.paths.front(), arguments_.reportLanguage));
        } else if (session_.streams().inIsTerminal && arguments_.handout.empty()) {
            converse();
        } else {
            play(readInput());
        }
        document_.endRows();

        if (!output.empty() && !session_.failed() && succeeded(lab_.save(output))) {
            session_.print(TR("Wrote %1. The topic settings of each log directory are in its %2, "
                              "which you can pass to --config-file."),
                           {core::arg::path(output), core::arg::name(core::kLabTopicsFile)});
        }
    }

private:
    /// What is printed of a command: nothing, its replies, or also the command itself.
    enum class Echo : std::uint8_t { Nothing, Replies, All };

    /// Null if the arguments are usable.
    const char* wrongUsage() const
    {
        if (arguments_.paths.size() > 1) {
            return TR("lab takes one FILE");
        }
        if (!arguments_.handout.empty() && !arguments_.handout.ends_with(".html")) {
            return TR("--handout expects a name that ends in .html");
        }
        if (arguments_.noAnswers && arguments_.handout.empty()) {
            return TR("--no-answers requires --handout HTML");
        }
        if (arguments_.speakerNotes && (arguments_.handout.empty() || arguments_.noAnswers)) {
            return TR("--speaker-notes requires --handout HTML, without --no-answers");
        }
        if (!arguments_.exercise) {
            return arguments_.answer ? TR("--answer requires --exercise N") : nullptr;
        }
        if (!arguments_.paths.empty() || !arguments_.copyOf.empty()) {
            return TR("--exercise cannot be combined with FILE or --copy");
        }
        if (arguments_.outputDir.empty() && !arguments_.answer && arguments_.handout.empty()) {
            return TR("--exercise requires --output DIR for its files, or --answer");
        }
        return nullptr;
    }

    /// The command line for a lesson ("3") or an exercise ("exercise:3"). The session adds the language to it.
    static core::TextArgs commandFor(const std::string& name, const char* options = "")
    {
        const std::string number = name.substr(name.find(':') + 1);
        const bool isExercise = number != name;
        std::string command = isExercise ? "seglens lab --exercise " : "seglens lab ";
        command += number;
        command += options;
        if (isExercise && *options == '\0') { // an exercise does not run without an option
            command += " --output exercise-" + number;
        }
        return {core::arg::name(command)};
    }

    void listLessons()
    {
        const std::vector<core::Lesson> lessons = core::builtInLessons(arguments_.reportLanguage);
        const auto summaryOf = [](const core::Lesson& lesson) {
            return lesson.summary.substr(0, lesson.summary.find('\n'));
        };
        const auto printEntry = [&](int number) {
            const core::Lesson& lesson = lessons.at(static_cast<std::size_t>(number - 1));
            document_.line(fmt::format("{:>2}  {}", number, lesson.title), core::Tone::Strong);
            document_.line("    " + summaryOf(lesson));
        };

        // People see the talk first. Programs get the lessons in the order of their numbers.
        printEntry(core::kTalkLesson);
        document_.line();
        for (int number = 1; number <= core::kLastCourseLesson; ++number) {
            printEntry(number);
        }

        document_.beginRows("lessons");
        for (int number = 0; const core::Lesson& lesson : lessons) {
            ++number;
            document_.object([&](core::JsonWriter& json) {
                json.member("number", number);
                json.member("title", lesson.title);
                json.member("summary", summaryOf(lesson));
            });
        }
        document_.endRows();

        const std::string presenter = fmt::format("seglens-gui --lesson {} --presenter{}", core::kTalkLesson,
                                                  session_.speaksChinese() ? " --lang zh_CN" : "");
        document_.line();
        session_.print(TR("To give the talk: %1"), {core::arg::name(presenter)});
        session_.print(TR("To read a lesson: %1"), commandFor("1"));
        session_.print(TR("To get an exercise: %1"), commandFor("exercise:1"));
    }

    void runExercise(const core::Lesson& exercise)
    {
        if (arguments_.answer) {
            // The exercise is played through its repair, and then its first step is run again on the empty lab.
            const core::Lab empty = lab_;
            play(exercise);
            lab_ = empty; // --output is to have the fault, not its repair
            makeFiles(exercise);
        } else if (arguments_.handout.empty() || (writeHandout(exercise) && !arguments_.outputDir.empty())) {
            // As in play(), a handout replaces the printed text, unless --output needs the files too.
            handOut(exercise);
        }
    }

    /// The first step of an exercise makes its files and their fault.
    void makeFiles(const core::Lesson& exercise)
    {
        for (const core::LessonCommand& command : exercise.steps.front().commands) {
            succeeded(lab_.run(command.text, session_.context()));
        }
    }

    /// Makes the files without telling how.
    void handOut(const core::Lesson& exercise)
    {
        makeFiles(exercise);
        print(exercise.title, core::Tone::Strong);
        print(exercise.steps.front().introduction);
        std::ranges::for_each(exercise.steps, [this](const core::LessonStep& step) { ask(step); });
        session_.print(TR("To see the answer: %1"), commandFor(exercise.file, " --answer"));
    }

    core::HandoutAnswers handoutAnswers() const
    {
        if (arguments_.speakerNotes) {
            return core::HandoutAnswers::WithSpeakerNotes;
        }
        return arguments_.noAnswers ? core::HandoutAnswers::Without : core::HandoutAnswers::With;
    }

    bool writeHandout(const core::Lesson& lesson)
    {
        const auto page =
            core::lessonHandout(lesson, lab_, arguments_.reportLanguage, handoutAnswers(), session_.context());
        if (!succeeded(page) || !succeeded(core::writeUserFile(arguments_.handout, page.value()))) {
            return false;
        }
        session_.print(TR("Wrote the handout %1."), {core::arg::path(arguments_.handout)});
        return true;
    }

    /// Reports a failure. A malformed script or command is the user's mistake, and so a usage error.
    template <class T>
    bool succeeded(const core::Result<T>& result)
    {
        if (!result && result.error().code == core::Errc::Malformed) {
            session_.failUsage(session_.say(result.error().message()));
        } else if (!result) {
            session_.fail(result.error());
        }
        return static_cast<bool>(result);
    }

    bool copyPartition()
    {
        const std::optional<OpenedPath> path = openTarget(session_, arguments_.copyOf);
        if (!path) {
            return false;
        }
        if (path->opened.partitionDir.empty()) {
            session_.failUsage(TR("--copy expects a partition directory"));
            return false;
        }
        if (const std::string& output = arguments_.outputDir; !output.empty() && core::liesIn(output, path->opened)) {
            session_.failUsage(TR("--output: %1 is inside the directory being copied"), {core::arg::path(output)});
            return false;
        }

        const auto partition = core::glancePartition(path->opened.directory, path->opened.partitionDir);
        const auto copy =
            partition ? core::Lab::copyOf(partition.value(), settingsForLab(partition.value())) : partition.error();
        if (copy) {
            lab_ = copy.value();
        }
        return succeeded(copy);
    }

    core::Result<core::Lesson> readInput() const
    {
        std::string text;
        std::array<char, 4096> block = {};
        // Reading stops just above the limit, so that parseLesson() reports it.
        for (std::int64_t got = -1; got != 0 && text.size() <= core::kMaxLabTextBytes;) {
            got = core::sys::read(session_.streams().in, std::as_writable_bytes(std::span(block)));
            if (got < 0) {
                return core::ioError("read", "standard input", errno);
            }
            text.append(block.data(), static_cast<std::size_t>(got));
        }
        return core::parseLesson("stdin", text);
    }

    void converse()
    {
        session_.streams().err(session_.say(TR("Type 'help' for the commands. Ctrl-D ends the lab.")) + "\n");
        for (int number = 1; !session_.mustEnd(); ++number) {
            session_.streams().err("lab> ");
            const std::optional<std::string> line = session_.streams().readLine();
            if (!line || line == "exit" || line == "quit") {
                return;
            }

            // A command that fails must leave the lab as it was.
            const core::Lab before = lab_;
            if (const core::Status status = execute("stdin", {number, *line}, Echo::Replies); !status) {
                session_.note(session_.say(status.error().message()));
                lab_ = before;
            }
            document_.flush();
        }
    }

    void printWrapped(std::string_view text, const std::string& lead, core::Tone tone = core::Tone::Plain)
    {
        constexpr std::size_t kWidest = 100;
        const std::size_t terminal = session_.streams().columns;
        for (const std::string& line :
             core::wrapped(text, terminal == 0 ? kWidest : std::min(terminal, kWidest), lead, lead.size())) {
            document_.line(line, tone);
        }
    }

    /// A paragraph of Markdown. Indented lines are commands, and are not broken.
    void print(const std::string& markdown, core::Tone tone = core::Tone::Plain)
    {
        if (markdown.empty()) {
            return;
        }
        const std::string text = core::terminalText(markdown);
        for (const std::string_view raw : core::piecesOf(text, "\n")) {
            const bool code = raw.starts_with("    ");
            std::string line = core::escapeName(raw);
            std::erase_if(line, [code](char each) { return each == '`' && !code; });
            if (code || line.empty()) {
                document_.line(line);
            } else {
                const std::size_t bullet = line.starts_with("- ") ? 2 : 0;
                printWrapped(line.substr(bullet), line.substr(0, bullet), tone);
            }
        }
        document_.line();
    }

    static std::string lettered(const core::LessonStep& step, std::size_t choice)
    {
        return fmt::format("{}) {}", static_cast<char>('A' + choice), step.choices[choice]);
    }

    void ask(const core::LessonStep& step)
    {
        print(step.question);
        for (std::size_t i = 0; i < step.choices.size(); ++i) {
            document_.line("  " + core::escapeName(lettered(step, i)));
        }
        if (!step.choices.empty()) {
            document_.line();
        }
    }

    void printFile(const core::DiagramFile& file, const std::string& title, const std::string& lead,
                   const core::Text& state = {})
    {
        const std::string size =
            file.size ? session_.say("%1", {core::arg::fileSize(*file.size)}) : session_.say(TR("removed"));
        document_.line(fmt::format("{}{}  {}{}{}", lead, core::escapeName(title), size, state.empty() ? "" : "  ",
                                   session_.say(state)));
    }

    void printCells(std::span<const core::DiagramCell> cells)
    {
        constexpr char kUnbreakableSpace = '\1'; // keeps a box on one line while the text is wrapped
        std::string text;
        for (const core::DiagramCell& cell : cells) {
            std::string box = cell.label;
            for (const core::Text& part : {cell.detail, cell.note}) {
                box += part.empty() ? "" : " " + session_.say(part);
            }
            std::ranges::replace(box, ' ', kUnbreakableSpace);
            text += "[" + box + "] ";
        }
        for (std::string& line : text.empty() ? std::vector<std::string>() : core::wrapped(text, 100, "      ", 6)) {
            std::ranges::replace(line, kUnbreakableSpace, ' ');
            document_.line(line);
        }
    }

    /// The bytes that the step points at, or else the diagram of the window as text.
    void printPicture(const core::Lab& before, bool withLookup)
    {
        const auto excerpts = lab_.focus().view == "bytes" ? core::labExcerpts(lab_.broker().files, lab_.focus())
                                                           : std::vector<core::LabExcerpt>();
        for (const core::LabExcerpt& excerpt : excerpts) {
            document_.line("  " + session_.say(excerpt.title));
            std::ranges::for_each(core::excerptLines(excerpt),
                                  [this](const std::string& line) { document_.line("  " + line); });
            document_.line();
        }
        if (excerpts.empty()) {
            printDiagram(before, withLookup);
        }
    }

    void printDiagram(const core::Lab& before, bool withLookup)
    {
        const auto marks = withLookup ? core::DiagramMarks::WithLookup : core::DiagramMarks::Usual;
        for (const core::DiagramReplica& replica : core::labDiagram(before, lab_, marks).replicas) {
            document_.line("  " + core::escapeName(replica.dir) + "/" +
                           (replica.role.empty() ? "" : "  " + session_.say(replica.role)));
            for (const core::DiagramSegment& segment : replica.segments) {
                printFile(segment.log, segment.log.name, "    ", segment.state);
                printCells(segment.log.cells);
                printCells(segment.removed);
                for (const core::DiagramFlag& flag : segment.flags) {
                    document_.line("      ^ " + session_.say(flag.label));
                }
                for (const core::DiagramFile& file : segment.companions) {
                    printFile(file, file.name, "    ");
                    printCells(file.cells);
                }
            }
            for (const core::DiagramFile& file : replica.rootFiles) {
                printFile(file, file.name, "  ");
            }
            document_.line();
        }
    }

    void play(const core::Result<core::Lesson>& loaded)
    {
        if (!succeeded(loaded)) {
            return;
        }
        const core::Lesson& lesson = loaded.value();

        // A handout replaces the printed lesson, unless --output needs the lesson's files too.
        if (!arguments_.handout.empty() && (!writeHandout(lesson) || arguments_.outputDir.empty())) {
            return;
        }

        print(lesson.title, core::Tone::Strong);
        print(lesson.summary);
        for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
            if (!playStep(lesson, i)) {
                return;
            }
        }
        if (!lesson.next.empty()) {
            session_.print(TR("Next: %1"), commandFor(lesson.next));
        }
    }

    /// The question of a step stands between the commands that prepare it and those that answer it. False after a
    /// failure.
    bool playStep(const core::Lesson& lesson, std::size_t index)
    {
        const core::LessonStep& step = lesson.steps[index];
        const std::span<const core::LessonCommand> commands = step.commands;
        if (!step.title.empty()) {
            print(fmt::format("{}. {}", index + 1, step.title), core::Tone::Strong);
        }
        print(step.introduction);

        if (!executeAll(lesson, index, commands.first(step.prepared))) {
            return false;
        }
        ask(step);
        if (!executeAll(lesson, index, commands.subspan(step.prepared))) {
            return false;
        }

        printAnswer(step);
        return true;
    }

    /// The right choice, what is wrong with each of the others, and the explanation.
    void printAnswer(const core::LessonStep& step)
    {
        if (step.answer) {
            print(session_.say(TR("Answer: %1"), {core::arg::words(lettered(step, *step.answer))}));
        }
        for (std::size_t choice = 0; choice < step.objections.size(); ++choice) {
            if (choice != step.answer) {
                print(fmt::format("{}) {}", static_cast<char>('A' + choice), step.objections[choice]));
            }
        }
        print(step.explanation);
        if (!step.kafka.empty()) {
            print(session_.say(TR("With real Kafka:")) + "\n```\n" + step.kafka + "\n```");
        }
    }

    /// A script shows each of its commands. A lesson shows those that the class should see, and their result.
    bool executeAll(const core::Lesson& lesson, std::size_t step, std::span<const core::LessonCommand> commands)
    {
        // A plain script is parsed as one step without a title. The commands of a puzzle, which is a question of an
        // exercise, would give its fault away.
        const bool script = lesson.steps[step].title.empty();
        core::Lab before = lab_; // the picture marks what has changed since
        bool looked = false;
        bool echoed = false;
        for (const core::LessonCommand& command : commands) {
            const bool shown = script || !(command.isSilent() || lesson.isPuzzle(step));
            if (!succeeded(execute(lesson.file, command, shown ? Echo::All : Echo::Nothing))) {
                return false;
            }
            echoed = echoed || shown;
            looked = looked || command.is("lookup");
            if (command.is("undo")) {
                before = lab_;
            }
        }

        if (echoed) {
            document_.line();
        }
        if (!script && !commands.empty() && !lesson.isPuzzle(step) && document_.isText()) {
            try {
                printPicture(before, looked);
            } catch (const core::Error& error) {
                session_.note(session_.say(error.message()));
            }
        }
        return true;
    }

    static const char* outcomeName(core::LabReply::Outcome outcome)
    {
        if (outcome == core::LabReply::Outcome::Done) {
            return "done";
        }
        return outcome == core::LabReply::Outcome::Refused ? "refused" : "unexpected";
    }

    core::Status execute(const std::string& file, const core::LessonCommand& command, Echo echo)
    {
        using Outcome = core::LabReply::Outcome;
        if (echo == Echo::All) {
            document_.line("> " + core::english(core::labQuote(command.text)));
        }
        const core::Result<core::LabReply> result = lab_.run(command.text, session_.context());
        if (!result) {
            return core::errorAtLine(file, command.line, result.error());
        }

        // An unexpected outcome is told whatever the echo, and sets the exit code.
        const core::LabReply& reply = result.value();
        for (const core::Text& line : reply.lines) {
            if (reply.outcome == Outcome::Unexpected) {
                session_.note(fmt::format("{}:{}: {}", core::escapeName(file), command.line, session_.say(line)));
                session_.setResult(kExitFindings);
            } else if (echo != Echo::Nothing) {
                document_.line("  " + session_.say(line));
            }
        }

        document_.object([&](core::JsonWriter& json) {
            json.member("line", command.line);
            json.member("text", core::escapeName(command.text));
            json.member("outcome", outcomeName(reply.outcome));
            core::writeSentences(json, "messages", reply.lines);
        });
        return core::Done{};
    }

    Session& session_;
    core::DocumentWriter& document_;
    const Arguments& arguments_;
    core::Lab lab_;
};

} // namespace

void runLab(Session& session)
{
    LabRun(session).run();
}

} // namespace app
