#include "core/lab/lab_frame.h"

#include <algorithm>

namespace core {

namespace {

/// Prefers the last changed .log, then a changed index, then the active segment.
void focusOnChange(LabFocus& focus, const DiagramReplica& replica)
{
    int best = 0;
    const auto offer = [&](const DiagramFile& file, int rank) {
        const auto ranges = replica.changes.of(file.name);
        rank += file.changed ? 2 : 0;
        if (file.size && rank >= best) {
            best = rank;
            focus.file = file.path;
            focus.pos = ranges.empty() ? 0 : ranges[0].pos;
            focus.length = 0;
        }
    };
    for (const DiagramSegment& segment : replica.segments) {
        if (segment.live) {
            offer(segment.log, 1);
            std::ranges::for_each(segment.companions, [&](const DiagramFile& file) { offer(file, 0); });
        }
    }
}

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
        if (command.is("undo")) { // going back in time changes no file
            before = frame.lab;
            if (!frame.transcript.empty() && frame.transcript.back().command.is("undo")) {
                frame.transcript.pop_back();
            }
        }
        looked = looked || command.is("lookup");
        if (reply.value().outcome == LabReply::Outcome::Unexpected ||
            (!command.isSilent() && !isPuzzle && frame.transcript.size() < kMaxExchanges)) {
            frame.transcript.push_back({command, std::move(reply).value()});
        }
    }
    frame.focus = frame.lab.focus();
    if (!looked && frame.focus.view != "lookup") {
        frame.focus.lookup.reset();
    }
    try {
        frame.diagram = isPuzzle
                            ? labDiagram(frame.lab, frame.lab, DiagramMarks::None)
                            : labDiagram(before, frame.lab, looked ? DiagramMarks::WithLookup : DiagramMarks::Usual);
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
    if (!step.choices.empty()) {
        Result<LabFrame> asked =
            runLabCommands(before, commands.first(step.prepared), lesson.file, lesson.isPuzzle(index), context);
        if (!asked) {
            return asked.error();
        }
        played.asked = std::move(asked).value();
        commands = commands.subspan(step.prepared);
    }
    Result<LabFrame> done = runLabCommands(played.asked ? played.asked->lab : before, commands, lesson.file,
                                           lesson.isPuzzle(index), context);
    if (!done) {
        return done.error();
    }
    played.done = std::move(done).value();
    return played;
}

} // namespace core
