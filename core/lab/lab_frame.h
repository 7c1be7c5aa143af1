#pragma once
// The lab at one moment of a lesson: what was said, what changed, and the diagram.

#include "core/lab/lab_diagram.h"
#include "core/lab/lesson.h"

namespace core {

struct LabFrame {
    struct Exchange {
        LessonCommand command = {};
        LabReply reply = {};
    };
    Lab lab = {};
    std::vector<Exchange> transcript = {}; // without `show`, and without expectations that hold
    FileChanges changes = {};              // in the focused partition and the root
    LabFocus focus = {};                   // with the most telling change if the step named no file
    LabDiagram diagram = {};
    bool isPuzzle = false; // see Lesson::isPuzzle()
};

struct PlayedStep {
    std::optional<LabFrame> asked = {}; // while the question is open
    LabFrame done = {};
};

/// Runs the step with this index. Errors name the line if the lesson has a file.
Result<PlayedStep> playLessonStep(const Lab& before, const Lesson& lesson, std::size_t index,
                                  const RunContext& context);

} // namespace core
