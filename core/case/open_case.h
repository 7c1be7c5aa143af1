#pragma once
// The one way from the paths that a user gave to a case, for every command and the window. Each path is data, evidence
// (a log, settings, tool output, or a folder or archive of those), an empty folder, or could not be read.

#include "core/case/case.h"
#include "core/case/case_evidence.h"

namespace core {

/// What differs between the callers of openCase().
struct OpenChoices {
    /// Opens a path that is no evidence file; by default openInput(). The command line adds standard input.
    std::function<Result<Opened>(const std::string& path)> open = {};
    /// If false, every path must be data.
    bool takesEvidence = true;
    /// All data as one set of log dirs, whose names are relative to their common folder: for a tree or a report.
    bool asOneInput = false;
    int standardInput = -1;      // the descriptor behind "-", if that may be a log or settings
    std::string backupRoot = {}; // where the journals are; empty: the case knows of no change
};

/// The given paths, sorted into data and evidence.
struct SortedPaths {
    std::vector<CaseInput> inputs;
    CaseEvidence evidence = {}; // with the role of each given path
};

/// Does the first half of openCase(): it lists directories and reads evidence, but no metadata log. It never fails;
/// what cannot be used has its reason in `evidence.given`. `known` is evidence that was read before.
SortedPaths sortPaths(const std::vector<std::string>& paths, const OpenChoices& choices, const RunContext& context,
                      CaseEvidence known = {});

/// Adds the logs and settings in the folders and archives in which the data was found.
void addEvidenceAround(CaseEvidence& evidence, const std::vector<CaseInput>& inputs, const RunContext& context);

/// Opens the case of these paths. What could not be read is in Case::unread().
Case openCase(const std::vector<std::string>& paths, StartOptions given, const RunContext& context,
              const OpenChoices& choices = {});
/// Does the second half alone, for a caller that must first look at the paths or show them. It recognises the brokers,
/// and reads their metadata and the journals of their changes.
Case openCase(SortedPaths sorted, StartOptions given, const std::string& backupRoot, const RunContext& context);
/// Returns `subject` as it would have been opened with this backup folder.
Case withBackupRoot(Case subject, const std::string& backupRoot, const RunContext& context);

} // namespace core
