#pragma once
// Chooses the lines of the server logs that get an answer, and words those answers (log_answer.h).

#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/log_answers/line_outcome.h"

namespace core {

/// A line, and what checkEvidence() has made of it.
struct JudgedLine {
    LoggedLine logged = {};
    std::optional<Finding> explainedBy = {}; // the problem in the files that can produce it; otherwise see `outcome`
    LineOutcome outcome = {};
    bool predatesFix = false; // a repair or free space has removed its cause since
};

bool isUnknownWarning(const LogMatch& match);

/// Returns what was not sent of the files that would answer these lines.
std::vector<UnsentPlace> unsentFilesOf(std::span<const JudgedLine> lines);

/// The assessment must have its incidents.
std::vector<LogAnswer> answersTo(std::span<const JudgedLine> lines, const Assessment& assessment, const Case& subject);

/// In your log: "LINE" (ORIGIN)
Text headingOf(const LogAnswer& answer);

} // namespace core
