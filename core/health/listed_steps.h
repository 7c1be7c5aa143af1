#pragma once
// Chooses the steps for an answer or a report that has no room for all incidents, and words their headings.

#include <algorithm>
#include <span>

#include "core/health/step.h"

namespace core {

/// Returns the steps to show with the first `listed` incidents. A step that forbids a start is never dropped silently,
/// because the start itself is always shown. Dozens of partitions can each have such a step, so after the first few
/// of the unlisted incidents, one step forbids the start in place of the rest.
inline std::vector<Step> listedSteps(std::span<const Step> steps, std::size_t listed)
{
    constexpr std::size_t kMostExtraHolds = 2;
    std::vector<Step> shown;
    std::size_t extraHolds = 0;
    std::size_t placeOfRest = 0;
    std::size_t limitForRest = 0;
    for (const Step& step : steps) {
        if (step.isShared() || step.incidents.empty() || step.incidents.front() < listed) {
            shown.push_back(step);
        } else if (step.kind == StepSpec::Hold) {
            ++extraHolds;
            if (extraHolds <= kMostExtraHolds) {
                shown.push_back(step);
                placeOfRest = shown.size();
            } else {
                limitForRest = std::max(limitForRest, step.incidents.front() + 1);
            }
        }
    }

    if (extraHolds > kMostExtraHolds) {
        const Text text{{CORE_TEXT_N("core", "Start no broker until you have followed %n more steps for other "
                                             "problems. To list them, run seglens check with --limit %1."),
                         "Start no broker until you have followed %n more step for another problem. To list it, run "
                         "seglens check with --limit %1."},
                        {arg::number(static_cast<std::int64_t>(limitForRest))},
                        static_cast<std::int64_t>(extraHolds - kMostExtraHolds)};
        shown.insert(shown.begin() + static_cast<std::ptrdiff_t>(placeOfRest),
                     Step{.text = text, .kind = StepSpec::Hold});
    }
    return shown;
}

inline bool areOnOneHost(std::span<const Step> steps)
{
    return std::ranges::all_of(steps, [steps](const Step& step) { return step.host == steps.front().host; });
}

inline Text titleOfSteps(std::span<const Step> steps)
{
    if (steps.empty() || steps.front().host.empty() || !areOnOneHost(steps)) {
        return sentence(CORE_TEXT("core", "What to do"));
    }
    return sentence(CORE_TEXT("core", "What to do on %1"), {arg::path(steps.front().host)});
}

/// Returns the heading above the step with this index. Empty unless the host changes there.
inline Text hostHeadingAt(std::span<const Step> steps, std::size_t index)
{
    const std::string& host = steps[index].host;
    if (index == 0 ? areOnOneHost(steps) : host == steps[index - 1].host) {
        return {};
    }
    return host.empty() ? sentence(CORE_TEXT("core", "For the cluster"))
                        : sentence(CORE_TEXT("core", "On %1"), {arg::path(host)});
}

} // namespace core
