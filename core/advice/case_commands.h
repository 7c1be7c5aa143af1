#pragma once
// The command lines of a case's steps. Each has all the paths and options that the case was opened with.

#include "core/health/assessment.h"
#include "core/health/repair_command.h"

namespace core {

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
    /// The command of a catalogue row. Nothing if the finding lacks a fact that it names.
    std::optional<std::string> fromRow(std::string_view pattern, const Finding& finding) const;

private:
    std::string shown(const std::string& path) const;
    std::vector<std::string> paths() const;
    std::string pathOf(const Finding& finding, bool wholeLogDir) const;
    std::string backupWords() const;

    const Case& case_;
    const AssessOptions& options_;
};

} // namespace core
