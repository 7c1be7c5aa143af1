#include "core/report/manual/advice_in_case.h"

#include <algorithm>

#include "core/diagnosis/permission/permission_words.h"
#include "core/remedy/steps/command_lines/fix_advice.h"
#include "core/remedy/steps/slots/start_gate.h"
#include "core/report/ticket/markup.h"

namespace core {

AdviceInCase::AdviceInCase(const Assessment& assessment)
    : fixes{.gate = gateOf(assessment)}
    , permission(assessment.startPermission)
{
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
