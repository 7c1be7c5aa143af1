#pragma once
// The answer of `check` on a terminal: the incidents, worst first, each with its proof and numbered steps.

#include "core/report/command_output/finding_rows.h"
#include "core/report/text/readable.h"

namespace core {

struct AnswerLayout {
    std::function<FindingOrigin(const Finding&)> originOf;
    std::vector<std::string> read = {};         // the summary of what was read, then how the paths were taken
    std::vector<std::string> linesOfHosts = {}; // those of `read` that say which log dirs a folder or archive has
    std::vector<std::string> renamings = {};    // those that say that a folder's files were read under other names
    std::size_t columns = 0;                    // of the terminal; 0: lines are not wrapped
    std::optional<std::uint64_t> limit = {};    // incidents to list; without it, as many as fit on a screen
    std::string loader = {};                    // who loads the files, as the start of a sentence; empty: it is running
    bool findingsListed = false;                // so notes are not mentioned again
    Translate say = readable;
    std::string inventoryCommand = {}; // that lists the topics; empty: the case has only one partition
    /// For an incident about a full disk: what fills the disk of this log dir, besides a topic that is named already.
    std::function<std::vector<Text>(std::size_t logDir, const std::string& namedTopic)> diskUseOf = {};
    Text safeStart = {};             // follows the all-clear in its line
    bool detailsFollowSteps = false; // of the problems that were folded; for a command without --limit
    std::string workingDir = {};     // the paths of replicas are shown from there
};

/// A case without a problem takes at most five rows. The first problem and all steps are always shown in full.
std::vector<TonedLine> answerLines(const Assessment& assessment, const AnswerLayout& layout);

/// Breaks `text` at spaces and between Chinese characters. The first line starts with `lead`, and the others with
/// `indent` spaces.
std::vector<std::string> wrapped(std::string_view text, std::size_t columns, const std::string& lead = {},
                                 std::size_t indent = 0);

} // namespace core
