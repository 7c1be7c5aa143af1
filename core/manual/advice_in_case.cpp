#include "core/manual/advice_in_case.h"

#include <algorithm>

#include "core/health/permission/permission_words.h"
#include "core/report/ticket/markup.h"
#include "core/steps/command_lines/fix_advice.h"

namespace core {

AdviceInCase::AdviceInCase(const Assessment& assessment)
    : gate(gateOf(assessment))
    , permission(assessment.startPermission)
{
}

Text AdviceInCase::fixOf(const LogMessage& message) const
{
    return adviceBehind(gate, adviceOfFix(message));
}

std::vector<Diagnosis> AdviceInCase::appliedTo(std::vector<Diagnosis> diagnoses) const
{
    for (Diagnosis& diagnosis : diagnoses) {
        for (Finding& finding : diagnosis.findings) {
            finding.repair.how = adviceBehind(gate, adviceOfFix(finding));
        }
    }
    return diagnoses;
}

std::string AdviceInCase::permissionMarkdown(const Translate& translate) const
{
    std::string out;
    for (const Text& each : permissionSentences(permission)) {
        out += markdownEscaped(translate(each)) + "\n\n";
    }
    return out;
}

bool needsPermission(std::span<const LogMatch> matches, std::span<const Diagnosis> diagnoses)
{
    const auto hasGatedFinding = [](const Diagnosis& diagnosis) {
        return std::ranges::any_of(diagnosis.findings, [](const Finding& each) { return isGated(adviceOfFix(each)); });
    };
    return std::ranges::any_of(matches, [](const LogMatch& each) { return isGated(adviceOfFix(*each.message)); }) ||
           std::ranges::any_of(diagnoses, hasGatedFinding);
}

} // namespace core
