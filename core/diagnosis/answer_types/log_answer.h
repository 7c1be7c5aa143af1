#pragma once
// A line of a server log is a question, and the data files answer it. The Assessment holds these answers once, and
// `check`, `explain`, the window and the report only show them. A case that has only logs has none.

#include <algorithm>
#include <optional>
#include <span>

#include "core/base/text.h"
#include "core/diagnosis/answer_types/step.h"

namespace core {

/// What the case says about all occurrences of one message in the logs of one broker.
struct LogAnswer {
    enum class Kind : std::uint8_t {
        StillAProblem, // a finding about the files explains the line; `incident` is that finding's
        NotSent,       // the files that would tell are not in the case; `request` collects them
        NotInFiles,    // no file can show it, as with a dead thread or a port; `incident` has the line's own advice
        Over           // later lines or the files show that it has ended
    };

    Kind kind = Kind::NotInFiles;

    // The question.
    std::string message = {};              // the id of the known message, as `explain` takes it
    std::string line = {};                 // the last occurrence, shortened and free of secrets; may be empty
    std::string source = {};               // the server log that has it; empty if it was only pasted
    std::int64_t lineNumber = 0;           // in `source`, or else in the pasted text
    bool pasted = false;                   // the line is in an excerpt, so the user has asked about it
    std::int64_t count = 1;                // of its occurrences
    std::optional<std::int32_t> node = {}; // that logged it
    std::int64_t time = 0;                 // of the last occurrence by the log's own clock, as ms since 1970; 0: none
    std::vector<std::string> partitions = {}; // that its lines name
    bool morePartitions = false;              // they name more than are kept

    // The answer.
    Text origin = {};                         // "pasted; in server.log 6 times, last at 2025-12-31 05:28"
    Text verdict = {};                        // "This is over. There is nothing to do."
    Text explanation = {};                    // what happened, when it ended and what it cost; whole sentences
    std::optional<Step> request = {};         // for NotSent: the collector's call, if one can be given
    std::optional<std::size_t> finding = {};  // the line's own, in Assessment::findings
    std::optional<std::size_t> incident = {}; // in Assessment::incidents; only a problem

    /// A note has no steps, so the line's general advice can follow its explanation (core/remedy/steps/case_fixes.h).
    Text advice = {};
};

/// "still-a-problem", "not-sent", "not-in-files" or "over"
std::string_view answerKindName(LogAnswer::Kind kind);

/// The answers that follow the headline. The Assessment has them in the order of their interest.
inline std::span<const LogAnswer> shownAnswers(const std::vector<LogAnswer>& all)
{
    constexpr std::size_t kMostShown = 3;
    return std::span(all).first(std::min(all.size(), kMostShown));
}

} // namespace core
