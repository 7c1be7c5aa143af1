#include "core/steps/incomplete_copy.h"

#include <algorithm>
#include <set>

#include "core/case/configured_path.h"
#include "core/case/unsent_files.h"
#include "core/health/catalogue/copy_rows.h"

namespace core {

namespace {

bool mayBeIncompleteCopy(const Assessment& assessment, const Case& subject, std::size_t logDir)
{
    // A list of the broker's files answers the question, and so does the broker's own path.
    const Broker& broker = subject.brokerOf(logDir);
    if (broker.source != BrokerSource::Stopped || hasFileList(subject, logDir) || isAtConfiguredPath(subject, logDir)) {
        return false;
    }
    const auto isShown = [&](const FindingSet& sign) {
        return std::ranges::any_of(assessment.findings, [&](const Finding& each) {
            return each.logDir == logDir && !each.harmless && sign.contains(each.id);
        });
    };
    return std::ranges::count_if(kSignsOfIncompleteCopy, isShown) > 1;
}

} // namespace

void askWhetherCopyIsComplete(Assessment& assessment, const Case& subject)
{
    if (assessment.steps.empty()) {
        return;
    }
    std::set<std::size_t> doubtful;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        if (mayBeIncompleteCopy(assessment, subject, i)) {
            doubtful.insert(i);
        }
    }

    Step step{.text = sentence(CORE_TEXT(
                  "core", "If this is a copy, first confirm that it is complete: files are missing despite a clean "
                          "shutdown. Compare the names and sizes with the broker's, and copy again what differs."))};
    for (const CaseIncident& incident : assessment.incidents) {
        const bool isInDoubt = doubtful.contains(assessment.findings[incident.first.cause].logDir);
        if (incident.first.kind == Incident::Kind::Problem && isInDoubt) {
            step.incidents.push_back(incident.index);
        }
    }
    if (step.incidents.empty()) {
        return;
    }

    // A hold that opens the steps keeps its place.
    const auto putInto = [&step](std::vector<Step>& steps) {
        steps.insert(std::ranges::find_if_not(steps, &Step::leads), step);
    };
    putInto(assessment.steps);
    for (const std::size_t problem : step.incidents) {
        putInto(assessment.incidents[problem].steps);
    }
}

} // namespace core
