#pragma once
// The files of a plan, for the terminal. A restored replica has dozens of them but only a few actions, so steps with
// the same action share a line. Logs that are deleted or shortened are named all the same. JSON and the window always
// list every step.

#include <string>
#include <vector>

#include "core/change/plan.h"

namespace core {

struct FileListStyle {
    std::size_t mostUngroupedFiles = 0; // more files with the same action share a line
    std::size_t mostSimilarLines = 0;   // lines that differ only in their details; the files of the rest are counted
    bool showsAllSizes = false;         // otherwise only those of the logs that shrink or are deleted
};
inline constexpr FileListStyle kBriefFileList{.mostUngroupedFiles = 1, .mostSimilarLines = 5, .showsAllSizes = false};
inline constexpr FileListStyle kFileListWithSizes{
    .mostUngroupedFiles = 10, .mostSimilarLines = 20, .showsAllSizes = true};
inline constexpr FileListStyle kCompleteFileList{
    .mostUngroupedFiles = SIZE_MAX, .mostSimilarLines = SIZE_MAX, .showsAllSizes = true};

struct FileChangeLine {
    Text change = {};
    Text size = {}; // may be empty
    bool standsForSeveral = false;
};

struct ChangedDirectory {
    std::string path = {}; // on disk; the lines name their files relative to it
    std::vector<FileChangeLine> lines = {};
};

/// A plan for one partition has its log dir as a second directory if it also changes a file there, such as a
/// checkpoint. A directory without changes is left out.
std::vector<ChangedDirectory> listFileChanges(const RepairPlan& plan, const FileListStyle& style);

} // namespace core
