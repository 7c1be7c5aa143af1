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
};

struct Answer : Lead {
    /// Whether the brokers may start with their files as they are, the worst first.
    std::vector<Text> permission = {};
    /// For a report, which has them below its headline: the permission, and what else the headline leaves open.
    std::vector<Text> remarks = {};
    bool asksForSource = false;    // the steps hold only if the answer to the question about a copy is no
    bool lossAwaitsAnswer = false; // and so do the records

    std::vector<Step> steps = {};
    bool stepsAreForOrigin = false;
    Text onlyCopyNote = {};
    Text safeStart = {};             // below the steps
    std::vector<Step> requests = {}; // likewise: the calls of the collector

    std::vector<Text> limits = {}; // what the files could not show, unless a remark says it
};

/// The assessment must outlive the answer.
Answer answerOf(const Assessment& assessment, const AnswerRequest& request);

} // namespace core
