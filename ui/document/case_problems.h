#pragma once
// The problems of a whole case, as the window names them while one partition is open. They outlive the assessment:
// after a repair, the window checks only the open partition again, and the others are still as they were.

#include <set>
#include <string>
#include <vector>

#include "core/diagnosis/incidents/assessment.h"
#include "ui/widgets/icons.h"

namespace ui {

struct CaseProblem {
    core::Text title = {};
    ProblemSign sign = {};
    std::set<std::string> partitions = {}; // TOPIC-PARTITION of each finding; "" stands for a log dir's own files
    core::StartPermission holds = {};      // of the brokers whose start it forbids
};

std::vector<CaseProblem> problemsOfCase(const core::Assessment& whole);

/// Removes the problems that a change of these partition dirs can have solved. "" stands for a log dir's own files.
void dropChangedProblems(std::vector<CaseProblem>& problems, const std::vector<std::string>& changedDirs);

} // namespace ui
