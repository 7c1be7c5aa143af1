#pragma once
// The findings that say that a file is missing, in a copy that leaves out all files of its kind. One note takes their
// place, and the partitions that they are about get no prediction of the startup. A folder may be the broker's
// own, so there the findings stay, and their cause gives both readings.

#include <map>
#include <set>

#include "core/case/case.h"
#include "core/diagnosis/check_partition/check.h"

namespace core {

/// The findings that the absence of this kind of file causes.
FindingSet findingsOfAbsent(FileKind kind);

/// Serves the check of one broker.
class LeftOutKinds {
public:
    explicit LeftOutKinds(const Case& subject)
        : case_(subject)
    {
    }

    /// Whether the finding only results from files that were not sent. `logDir` is an index into the case's. For the
    /// first such finding of each kind of file, `sink` gets the note.
    bool explain(const Finding& finding, std::size_t logDir, const FindingSink& sink);

    /// Whether a finding about this partition dir was explained; with an empty `dir`, one about the root files.
    bool concern(std::size_t logDir, const std::string& dir) const { return places_.contains({logDir, dir}); }

    /// If the finding is about a kind of file that no partition in the broker's folders has, makes its cause say that
    /// they were either deleted or left out of a copy.
    void giveBothReadings(Finding& finding, std::size_t logDir);

private:
    const Case& case_;
    std::set<FileKind> noted_;
    std::map<FileKind, bool> absentThroughout_; // only the kinds that were searched for
    std::set<std::pair<std::size_t, std::string>> places_;
};

} // namespace core
