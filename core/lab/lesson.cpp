// A lesson is parsed line by line (writing-lessons.md has the format):
//   - "# " gives the title, and "## " starts a step. Text before the first step is the summary.
//   - A code fence holds lab commands, the same for real Kafka, or text that is only shown.
//   - The text of a step is its introduction up to the first command or answer, and its explanation from there on.
//   - "- [ ]" and "- [x]" are answers. The first one makes the paragraph before it the question.
//   - HTML comments are the speaker's notes, and may span lines.
// In a plain script, every line is a command.

#include "core/lab/lesson.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/base/typed_value.h"
#include "core/format/java_text.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/lab/exercise.h"
#include "core/lab/lab.h"
#include "core/lab/lab_words.h"
#include "core/report/manual/pages.h"

namespace core {

namespace {

constexpr std::size_t kMaxProseBytes = 20'000;
constexpr std::size_t kMaxChoices = 9;

void trimProse(std::string& text)
{
    text = std::string(withoutBlanks(text));
}

class LessonParser {
public:
    LessonParser(const std::string& file, bool markdown, int lastNoteEnd)
        : lesson_{.file = file}
        , markdown_(markdown)
        , lastNoteEnd_(lastNoteEnd)
    {
    }

    int line() const { return line_; }

    void take(std::string_view raw)
    {
        ++line_;
        const std::string_view text = withoutBlanks(raw);
        if (!markdown_) {
            addCommand(text);
        } else if (fenceLine_ != 0) {
            takeFenced(raw, text);
        } else {
            const std::string visible = withoutNotes(raw);
            // A line that has only a note must not become a blank line, which would end a paragraph.
            if (visible == raw || !withoutBlanks(visible).empty()) {
                takeMarkdown(visible, withoutBlanks(visible));
            }
        }
    }

    Lesson finish()
    {
        if (fenceLine_ != 0) {
            line_ = fenceLine_;
            labMistake(TR("expected ``` to close this block"));
        }
        if (markdown_ && commands_ == 0) {
            labMistake(TR("expected at least one block of commands, starting with ```lab"));
        }
        finishStep();
        trimProse(lesson_.summary);
        trimProse(lesson_.notes);
        return std::move(lesson_);
    }

private:
    /// What a code fence holds.
    enum class Fence : std::uint8_t { Run, Kafka, Shown };

    static void checkProse(std::size_t bytes)
    {
        checkLabLimit(bytes, kMaxProseBytes, TR("a text in a lesson can have at most %1 bytes"));
    }

    /// Takes a line inside a code fence, or the one that closes it.
    void takeFenced(std::string_view raw, std::string_view trimmed)
    {
        const bool closes = trimmed.starts_with("```");
        if (closes) {
            fenceLine_ = 0;
        }

        if (fence_ == Fence::Shown) {
            addProse(raw); // the closing line too, since the block stays Markdown
        } else if (!closes && fence_ == Fence::Kafka) {
            checkProse(step().kafka.append(trimmed).append("\n").size());
        } else if (!closes) {
            addCommand(trimmed);
        }
    }

    Fence fenceFor(std::string_view language) const
    {
        if (language.empty() || language == "lab" || language == "seglens") {
            return Fence::Run;
        }
        // Only a step has a place for Kafka's commands.
        return language == "kafka" && !lesson_.steps.empty() ? Fence::Kafka : Fence::Shown;
    }

    /// Moves the HTML comments of a line to the speaker's notes, and returns the rest. A comment that is never closed
    /// is text, and so is one in a code span.
    std::string withoutNotes(std::string_view raw)
    {
        checkProse(raw.size());
        std::string visible;
        std::string& notes = lesson_.steps.empty() ? lesson_.notes : lesson_.steps.back().notes;
        for (bool code = false; !raw.empty();) {
            if (inNote_) {
                const std::size_t end = raw.find("-->");
                checkProse(notes.append(withoutBlanks(raw.substr(0, end))).append("\n").size());
                inNote_ = end == std::string_view::npos;
                raw.remove_prefix(inNote_ ? raw.size() : end + 3);
            } else if (!code && raw.starts_with("<!--") && line_ <= lastNoteEnd_) {
                inNote_ = true;
                raw.remove_prefix(4);
            } else {
                code = code != (raw.front() == '`');
                visible += raw.front();
                raw.remove_prefix(1);
            }
        }
        return visible;
    }

    void takeMarkdown(std::string_view raw, std::string_view trimmed)
    {
        const std::string plain = plainText(trimmed);
        const std::string_view text = plain;
        if (text.starts_with("```")) {
            fenceLine_ = line_;
            fence_ = fenceFor(withoutBlanks(text.substr(3)));
            addProse(fence_ == Fence::Shown ? raw : "");
        } else if (text.starts_with("## ")) {
            finishStep();
            lesson_.steps.push_back({std::string(text.substr(3))});
            checkLabLimit(lesson_.steps.size(), kMaxLessonSteps, TR("a lesson can have at most %1 steps"));
        } else if (text.starts_with("# ") && lesson_.title.empty()) {
            lesson_.title = text.substr(2);
        } else if (text.starts_with("- [ ] ") || text.starts_with("- [x] ") || text.starts_with("- [X] ")) {
            addChoice(text.substr(6), /*correct=*/!text.starts_with("- [ ] "));
        } else {
            addProse(raw);
        }
    }

    /// The current step. Commands or answers before any "## " open one, with the lesson's title and summary.
    LessonStep& step()
    {
        if (lesson_.steps.empty()) {
            lesson_.steps.push_back({lesson_.title, std::exchange(lesson_.summary, {})});
        }
        return lesson_.steps.back();
    }

    void addCommand(std::string_view text)
    {
        if (!text.empty() && text.front() != '#') {
            checkLabLimit(++commands_, kMaxLabCommands, TR("a lab can run at most %1 commands"));
            step().commands.push_back({line_, std::string(text)});
        }
    }

    std::string& currentProse()
    {
        if (lesson_.steps.empty()) {
            return lesson_.summary;
        }
        return step().isOnlyText() ? step().introduction : step().explanation;
    }

    void addProse(std::string_view text) { checkProse(currentProse().append(text).append("\n").size()); }

    /// At the first answer it turns out that all text so far, also that after commands, leads up to a question. Its
    /// last paragraph is the question, and the rest is the introduction.
    void startQuestion(LessonStep& current)
    {
        current.prepared = current.commands.size();
        questionLine_ = line_;

        trimProse(current.introduction);
        trimProse(current.explanation);
        current.introduction += "\n\n" + std::exchange(current.explanation, {});
        trimProse(current.introduction);

        const std::size_t gap = current.introduction.rfind("\n\n");
        current.question = current.introduction.substr(gap == std::string::npos ? 0 : gap);
        current.introduction.resize(current.introduction.size() - current.question.size());
    }

    void addChoice(std::string_view text, bool correct)
    {
        LessonStep& current = step();
        const bool startsSecondQuestion = !current.choices.empty() && (current.commands.size() > current.prepared ||
                                                                       !withoutBlanks(current.explanation).empty());
        if (startsSecondQuestion) {
            labMistake(TR("expected a new step (## TITLE): a step has one question"));
        }
        if (current.choices.empty()) {
            startQuestion(current);
        }

        if (correct) {
            ++correctChoices_;
            current.answer = current.choices.size();
        }
        current.choices.emplace_back(text);
        checkLabLimit(current.choices.size(), kMaxChoices, TR("a question can have at most %1 answers"));
    }

    void finishStep()
    {
        if (lesson_.steps.empty()) {
            return;
        }
        if (std::exchange(correctChoices_, 0) != 1 && !step().choices.empty()) {
            line_ = questionLine_;
            labMistake(TR("expected exactly one answer marked with [x]"));
        }

        // If a step begins by creating a topic, that happens before the question, so that the question has a diagram.
        if (LessonStep& last = step(); !last.choices.empty() && last.prepared == 0 && last.commands.size() > 1 &&
                                       last.commands.front().text.starts_with("topic ")) {
            last.prepared = 1;
        }

        for (std::string* const text :
             {&step().introduction, &step().question, &step().explanation, &step().kafka, &step().notes}) {
            trimProse(*text);
        }
    }

    Lesson lesson_;
    bool markdown_;
    int line_ = 0;
    int fenceLine_ = 0; // where the open fence started; 0 outside a fence
    Fence fence_ = Fence::Shown;
    int lastNoteEnd_; // the last line with "-->"
    bool inNote_ = false;
    int questionLine_ = 0;
    int correctChoices_ = 0;
    std::size_t commands_ = 0;
};

/// The number of the last line with "-->", or 0. A comment that opens after that line is never closed.
int lastLineEndingNote(std::string_view text)
{
    int last = 0;
    LineReader lines(text);
    for (int number = 1; const std::optional<TextLine> line = lines.next(); ++number) {
        if (line->text.find("-->") != std::string_view::npos) {
            last = number;
        }
    }
    return last;
}

bool hasCodeFence(std::string_view text)
{
    return text.starts_with("```") || text.find("\n```") != std::string_view::npos ||
           text.find("\r```") != std::string_view::npos;
}

/// The first exercise follows the course. Nothing follows the talk, so that its summary stays up during the questions.
std::string nameAfterLesson(int number)
{
    if (number == kTalkLesson) {
        return {};
    }
    return number == kLastCourseLesson ? fmt::format("{}1", kExercisePrefix) : std::to_string(number + 1);
}

} // namespace

Error errorAtLine(const std::string& file, int line, const Error& error)
{
    return makeError(error.code, "%1:%2: %3", {arg::path(file), arg::number(line), arg::error(error)});
}

Result<Lesson> parseLesson(const std::string& file, std::string_view text)
{
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
        return errorAtLine(file, 1, makeError(Errc::Malformed, TR("the file is in UTF-16; save it as UTF-8"), {}));
    }

    constexpr std::string_view kUtf8Bom = "\xEF\xBB\xBF";
    const std::size_t bytes = text.size();
    text = text.substr(text.starts_with(kUtf8Bom) ? kUtf8Bom.size() : 0, kMaxLabTextBytes);

    const bool isMarkdown = file.ends_with(".md") || hasCodeFence(text);
    LessonParser parser(file, isMarkdown, lastLineEndingNote(text));
    try {
        checkLabLimit(bytes, kMaxLabTextBytes, TR("a lesson or script can have at most %1 bytes"));
        LineReader lines(text);
        while (const std::optional<TextLine> line = lines.next()) {
            parser.take(line->text);
        }
        return parser.finish();
    } catch (const Error& error) {
        return errorAtLine(file, std::max(parser.line(), 1), error);
    }
}

std::vector<Lesson> builtInLessons(std::string_view language)
{
    std::vector<Lesson> lessons;
    for (const ManualPage& page : lessonPages()) {
        if (const std::string name = page.name; name.ends_with(".zh_CN") == (language == "zh_CN")) {
            lessons.push_back(parseLesson(name + ".md", page.markdown).value());
            lessons.back().next = nameAfterLesson(static_cast<int>(lessons.size()));
        }
    }
    return lessons;
}

Result<Lesson> loadLesson(const std::string& name, std::string_view language)
{
    // A file of this name takes precedence over an exercise or a built-in lesson.
    if (name.starts_with(kExercisePrefix) && !isOfKind(name, PathKind::File)) {
        if (const auto seed = parseTypedNumber(name.substr(kExercisePrefix.size())); seed && *seed >= 0) {
            return exerciseLesson(static_cast<std::uint64_t>(*seed), language);
        }
    }
    if (const auto number = parseTypedNumber(name); number && !isOfKind(name, PathKind::File)) {
        std::vector<Lesson> lessons = builtInLessons(language);
        if (*number < 1 || *number > std::ssize(lessons)) {
            return makeError(Errc::Malformed, TR("the built-in lessons are numbered 1 to %1"),
                             {arg::number(std::ssize(lessons))});
        }
        return std::move(lessons[static_cast<std::size_t>(*number - 1)]);
    }

    ASSIGN_OR_RETURN(const FileContent file, openDiskFile(name));
    return parseLesson(name, textOf(file.bytes()));
}

std::string lessonMarkdown(const Lesson& lesson)
{
    std::string text = "# " + lesson.title + "\n";
    const auto paragraph = [&](const std::string& part) { text += part.empty() ? "" : "\n" + part + "\n"; };
    const auto block = [&](const char* language, const std::string& lines) {
        paragraph(lines.empty() ? "" : fmt::format("```{}\n{}\n```", language, lines));
    };
    const auto script = [&](std::span<const LessonCommand> commands) {
        std::string lines;
        for (const LessonCommand& command : commands) {
            lines += (lines.empty() ? "" : "\n") + command.text;
        }
        block("lab", lines);
    };
    const auto note = [&](const std::string& notes) { paragraph(notes.empty() ? "" : "<!-- " + notes + " -->"); };

    paragraph(lesson.summary);
    note(lesson.notes);
    for (const LessonStep& step : lesson.steps) {
        // The parser would not take "##" without a title for a heading.
        paragraph("## " + (step.title.empty() ? "-" : step.title));
        paragraph(step.introduction);
        script(std::span(step.commands).first(step.prepared));
        paragraph(step.question);
        for (std::size_t i = 0; i < step.choices.size(); ++i) {
            text += i == 0 ? "\n" : "";
            text += fmt::format("- [{}] {}\n", step.answer == i ? 'x' : ' ', step.choices[i]);
        }
        script(std::span(step.commands).subspan(step.prepared));
        paragraph(step.explanation);
        block("kafka", step.kafka);
        note(step.notes);
    }
    return text;
}

} // namespace core
