#pragma once
// The answer about an assessment, of files or of merged results. The terminal, the reports and the window show its
// figures, labels, steps and sentences as they are, so they cannot disagree.

#include "core/diagnosis/answer/lead.h"

namespace core {

/// Who sits at a terminal or a window can answer a question, and then gets the steps that depend on it. The reader of a
/// report cannot, and gets them at once.
enum class AnswerReader : std::uint8_t { Terminal, Window, Report };

struct AnswerRequest {
    AnswerReader reader = AnswerReader::Terminal;
    AnswerScope scope = {};
    Translate translate = inEnglish;
    std::string loader = {}; // "Kafka 3.9"; with it, an all-clear says that this can load the files
};

struct Answer : Lead {
    /// Whether the brokers may start with their files as they are, the worst first.
    std::vector<Text> permission = {};
    /// What the headline leaves open. A report has the permission among them, and a terminal has them after the steps.
    std::vector<Text> remarks = {};
    Text allClear = {};            // without a problem: the verdict, with an accepted loss and what it does not cover
    Text afterAllClear = {};       // what a broker makes of the files, or why the check is not complete
    bool losesNothing = false;     // all was read, and the problems cost no records
    bool asksForSource = false;    // the steps hold only if the answer to the question about a copy is no
    bool lossAwaitsAnswer = false; // and so do the records

    std::vector<Step> steps = {}; // answer_steps.h words them
    bool stepsAreForOrigin = false;
    Text safeStart = {};             // below the steps
    std::vector<Step> requests = {}; // likewise: the calls of the collector

    std::vector<Text> limits = {}; // what the files could not show, unless a remark says it
};

/// The assessment must outlive the answer.
Answer answerOf(const Assessment& assessment, const AnswerRequest& request);

} // namespace core
