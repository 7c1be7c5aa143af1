#pragma once
// The steps of an answer with all their words, numbers and labels. The terminal, the reports and the window only lay
// them out.

#include <set>

#include "core/diagnosis/answer/answer.h"
#include "core/diagnosis/answer_types/listed_steps.h"

namespace core {

/// What the window can do in the place of a step's command.
enum class StepDoes : std::uint8_t { ByHand, Plan, Check, Preview, ShowGroups };

struct StepRun {
    Text label = {}; // "kafka-2:" if the step is done on several hosts, or the words of a further command
    std::string command = {};
};

struct AnswerStep {
    std::string number = {}; // "2", or "2a" and "2b" for alternatives
    Text heading = {};       // above the step, where the host changes
    Text partition = {};     // if the reader could not tell which one is meant

    Phrase text = {};
    Text note = {};
    Text loses = {};   // a whole sentence
    Text outcome = {}; // that it ends the outage

    std::vector<StepRun> runs = {}; // one for each host or partition; a command can be empty
    std::vector<std::string> replays = {};

    // Below the commands.
    Text setUp = {};           // what their placeholders stand for
    Text noteWithCommand = {}; // must not be wrapped, since half of that command would run too
    Text hint = {};
    Text warning = {};

    StepDoes does = StepDoes::ByHand;
    std::vector<Step> sources = {}; // the steps of the assessment that it stands for

    bool hasCommand() const { return !runs.empty() && !runs.front().command.empty(); }
    /// The text behind its partition.
    Text instruction() const;
};

struct AnswerSteps {
    Text title = {};
    Text onlyCopyNote = {}; // that the commands change only a copy
    std::vector<AnswerStep> list = {};
};

struct StepsRequest {
    AnswerReader reader = AnswerReader::Terminal;
    bool followRepair = false; // the answer tells of a repair, and these steps remain

    // Of the window.
    Text planButton = {};                   // empty if it has none
    std::set<std::string> needingCopy = {}; // the partitions for which the plan takes a copy
};

/// `steps` are those of an answer or of one of its incidents.
AnswerSteps answerStepsOf(const Assessment& assessment, std::span<const Step> steps, const StepsRequest& request);

} // namespace core
