#include "ui/document/case_problems.h"

#include <algorithm>

#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/io/path.h"

namespace ui {

std::vector<CaseProblem> problemsOfCase(const core::Assessment& whole)
{
    std::vector<CaseProblem> problems;
    for (const core::CaseIncident& incident : whole.incidents) {
        if (!incident.isProblem()) {
            continue;
        }
        CaseProblem problem{.title = incident.title,
                            .sign = signOf(core::labelOf(incident.first)),
                            .holds = core::holdsOfIncident(whole, incident.first)};
        for (const std::size_t number : incident.findings) {
            const core::Finding& finding = whole.findings.at(number);
            problem.partitions.insert(core::lastName(std::string(finding.partition())));
        }
        problems.push_back(std::move(problem));
    }
    return problems;
}

void dropChangedProblems(std::vector<CaseProblem>& problems, const std::vector<std::string>& changedDirs)
{
    std::set<std::string> changed;
    for (const std::string& dir : changedDirs) {
        changed.insert(core::lastName(dir));
    }

    // One incident can cover many partitions, and stays while any of them is unchanged.
    for (CaseProblem& problem : problems) {
        std::erase_if(problem.partitions, [&](const std::string& name) { return changed.contains(name); });
    }
    std::erase_if(problems, [](const CaseProblem& problem) { return problem.partitions.empty(); });
}

} // namespace ui
