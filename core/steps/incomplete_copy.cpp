#include "core/steps/incomplete_copy.h"

#include <algorithm>
#include <set>

#include "core/case/configured_path.h"
#include "core/case/unsent_files.h"
#include "core/health/catalogue/copy_rows.h"
#include "core/steps/procedure/frame_words.h"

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

void askWhetherCopyIsComplete(Procedure& procedure, const Assessment& assessment, const Case& subject)
{
    if (actionsOf(procedure).empty()) {
        return;
    }
    std::set<std::size_t> doubtful;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        if (mayBeIncompleteCopy(assessment, subject, i)) {
            doubtful.insert(i);
        }
    }

    Action step{.what = act::ConfirmCopy{}};
    for (const CaseIncident& incident : assessment.incidents) {
        const bool isInDoubt = doubtful.contains(assessment.findings[incident.first.cause].logDir);
        if (incident.first.kind == Incident::Kind::Problem && isInDoubt) {
            step.incidents.push_back(incident.index);
        }
    }
    if (!step.incidents.empty()) {
        procedure.confirmations.insert(procedure.confirmations.begin(), step);
    }
}

} // namespace core
