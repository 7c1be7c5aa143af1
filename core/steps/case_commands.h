#pragma once
// The command lines of a case's steps. Each has all the paths and options that the case was opened with.

#include "core/health/assessment.h"
#include "core/health/repair_command.h"

namespace core {

/// What the command of a catalogue row can name besides the facts of its finding.
struct RowPaths {
    std::string logDir = {};
    std::string inputs = {}; // quoted
    std::string check = {};  // the command
};

/// Nothing if the step has no text of its own, or if the finding lacks a fact that it names.
std::optional<Step> stepOfRow(const StepSpec& spec, const Finding& finding, const RowPaths& paths);

/// Adds `--lang language` if the whole of `command` is one of Seglens, so that it answers in the same language when it
/// is pasted.
std::string withLanguageOption(std::string command, std::string_view language);

/// Reverses escapeName().
std::string rawName(std::string_view escaped);

class CaseCommands {
public:
    /// Both must outlive this object.
    CaseCommands(const Case& subject, const AssessOptions& options)
        : case_(subject)
        , options_(options)
    {
    }

    std::string check() const;
    /// A request for the findings of the case, with its options.
    RepairRequest request() const;
    std::string repair(const RepairRequest& request) const;
    /// Restores the finding's partition from a COPY that the user names.
    std::string restoreFromCopy(const Finding& finding) const;
    std::optional<Step> fromRow(const StepSpec& spec, const Finding& finding) const;

private:
    std::string shown(const std::string& path) const;
    std::vector<std::string> paths() const;
    std::string pathOf(const Finding& finding, bool wholeLogDir) const;
    std::string backupWords() const;

    const Case& case_;
    const AssessOptions& options_;
};

} // namespace core
