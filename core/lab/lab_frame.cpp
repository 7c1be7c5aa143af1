// The lab is a simulated broker in memory, and a lesson is a list of steps, each with some lab commands and perhaps a
// question. Playing a step runs its commands on a copy of the lab, records them with their replies, and draws the
// difference as a diagram. The result is a frame, which is all that is needed to show the step.
//
// The focus is the file and position that the frame points at. In a puzzle the learner has to find a fault, so neither
// the commands nor their changes are shown. `lookup` searches for an offset or a time, and `expect` asserts a result.

#include "core/lab/lab_frame.h"

#include <algorithm>

namespace core {

namespace {

/// Moves the focus to the file that shows best what the step did: the last changed .log, or else a changed index, or
/// else the .log of the active segment.
void focusOnChange(LabFocus& focus, const DiagramReplica& replica)
{
    constexpr int kIndexRank = 0;
    constexpr int kLogRank = 1;
    constexpr int kChangedBonus = 2;
    int best = 0;
    const auto offer = [&](const DiagramFile& file, int rank) {
        const auto ranges = replica.changes.of(file.name);
        rank += file.changed ? kChangedBonus : 0;
        // A file without `size` was removed by the step. Among equal ranks, the later segment wins.
        if (file.size && rank >= best) {
            best = rank;
            focus.file = file.path;
            focus.pos = ranges.empty() ? 0 : ranges[0].pos;
            focus.length = 0;
        }
    };

    for (const DiagramSegment& segment : replica.segments) {
        if (segment.live) {
            offer(segment.log, kLogRank);
            std::ranges::for_each(segment.companions, [&](const DiagramFile& file) { offer(file, kIndexRank); });
        }
    }
}

/// Runs the commands on a copy of `start`, and draws what they changed.
Result<LabFrame> runLabCommands(const Lab& start, std::span<const LessonCommand> commands, const std::string& file,
                                bool isPuzzle, const RunContext& context)
{
    constexpr std::size_t kMaxExchanges = 100;
    LabFrame frame{.lab = start, .isPuzzle = isPuzzle};
    Lab before = start;
    bool looked = false;
    for (const LessonCommand& command : commands) {
        Result<LabReply> reply = frame.lab.run(command.text, context);
        if (!reply) {
            return file.empty() ? reply.error() : errorAtLine(file, command.line, reply.error());
        }

        // The diagram marks only what changes after the last undo. The transcript has one line for several undos in a
        // row.
        if (command.is("undo")) {
            before = frame.lab;
            if (!frame.transcript.empty() && frame.transcript.back().command.is("undo")) {
                frame.transcript.pop_back();
            }
        }
        looked = looked || command.is("lookup");

        // A failed expectation is always shown. The commands of a puzzle would tell its fault.
        const bool isListed = !command.isSilent() && !isPuzzle && frame.transcript.size() < kMaxExchanges;
        if (isListed || reply.value().outcome == LabReply::Outcome::Unexpected) {
            frame.transcript.push_back({command, std::move(reply).value()});
        }
    }

    // The lookup of an earlier step is shown only in the lookup view.
    frame.focus = frame.lab.focus();
    if (!looked && frame.focus.view != "lookup") {
        frame.focus.lookup.reset();
    }

    try {
        if (isPuzzle) { // compared with itself, the lab has no changes to mark
            frame.diagram = labDiagram(frame.lab, frame.lab, DiagramMarks::None);
        } else {
            frame.diagram = labDiagram(before, frame.lab, looked ? DiagramMarks::WithLookup : DiagramMarks::Usual);
        }
    } catch (const Error& error) {
        return error;
    }

    for (const DiagramReplica& replica : frame.diagram.replicas) {
        if (replica.node == frame.lab.broker().node()) {
            frame.changes = replica.changes;
            if (frame.focus.file.empty()) {
                focusOnChange(frame.focus, replica);
            }
        }
    }
    return frame;
}

} // namespace

Result<PlayedStep> playLessonStep(const Lab& before, const Lesson& lesson, std::size_t index, const RunContext& context)
{
    const LessonStep& step = lesson.steps.at(index);
    std::span<const LessonCommand> commands = step.commands;
    PlayedStep played;

    // A step with a question has two frames: one after the commands that prepare the question, and one after the rest.
    if (!step.choices.empty()) {
        ASSIGN_OR_RETURN(played.asked, runLabCommands(before, commands.first(step.prepared), lesson.file,
                                                      lesson.isPuzzle(index), context));
        commands = commands.subspan(step.prepared);
    }

    ASSIGN_OR_RETURN(played.done, runLabCommands(played.asked ? played.asked->lab : before, commands, lesson.file,
                                                 lesson.isPuzzle(index), context));
    return played;
}

} // namespace core
