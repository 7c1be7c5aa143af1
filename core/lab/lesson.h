#pragma once
// A lesson: Markdown with steps, questions and lab commands (lab.md). A plain script is a lesson of one step.

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/run_context.h"

namespace core {

inline constexpr int kBuiltInLessons = 14;
/// Lessons 1 to this one are a course, in which each leads to the next.
inline constexpr int kLastCourseLesson = 13;
/// "Anatomy of a segment", a talk that stands alone. Lists show it before the course.
inline constexpr int kTalkLesson = 14;
inline constexpr std::size_t kMaxLessonSteps = 500;

struct LessonCommand {
    int line = 0;
    std::string text = {};
    bool isHidden = false; // it runs only to make the diagram mark something

    bool is(std::string_view name) const { return std::string_view(text).substr(0, text.find_first_of(" \t")) == name; }
    /// Such a command only directs the lesson, and is not shown to the audience.
    bool isSilent() const { return isHidden || is("expect") || is("show"); }
};

struct LessonStep {
    std::string title = {};
    std::string introduction = {}; // Markdown, like the question and the explanation
    std::string question = {};
    std::vector<std::string> choices = {};
    std::optional<std::size_t> answer = {};
    std::vector<LessonCommand> commands = {};
    std::string explanation = {};             // shown after the commands have run
    std::size_t prepared = 0;                 // so many of the commands run before the question is asked
    std::string kafka = {};                   // the same with Kafka's tools
    std::string notes = {};                   // for the speaker
    std::vector<std::string> objections = {}; // of an exercise: why each choice would be wrong

    bool isOnlyText() const { return commands.empty() && choices.empty(); }
};

/// The step with which the window ends an exercise, on a copy of its files.
struct ExercisePractice {
    LessonStep step = {};
    bool isRepairable = false; // in the files alone
};

struct Lesson {
    std::string file = {}; // for messages
    std::string title = {};
    std::string summary = {}; // Markdown, for the title screen
    std::vector<LessonStep> steps = {};
    std::string notes = {};  // for the title screen
    std::string next = {};   // the name of the lesson or exercise that follows
    bool isExercise = false; // its questions are followed by the solution and the repair
    std::optional<ExercisePractice> practice = {};

    /// The step shows the files, but neither how they came about nor what is wrong with them.
    bool isPuzzle(std::size_t step) const { return isExercise && !steps[step].choices.empty(); }
};

/// Text with a code fence, or from a file named *.md, is Markdown. Errors name the file and the line.
Result<Lesson> parseLesson(const std::string& file, std::string_view text);
/// `name` is a path, or else the number of a built-in lesson or "exercise:SEED". `language`: "en" or "zh_CN".
Result<Lesson> loadLesson(const std::string& name, std::string_view language = "en");
/// In the order of their numbers, which start at 1.
std::vector<Lesson> builtInLessons(std::string_view language);
/// The lesson as a file that parseLesson() reads.
std::string lessonMarkdown(const Lesson& lesson);
/// Puts "FILE:LINE: " in front.
Error errorAtLine(const std::string& file, int line, const Error& error);

} // namespace core
