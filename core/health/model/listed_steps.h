#pragma once
// The headings in a list of steps. Every answer lists all steps, however little room it has.

#include <algorithm>
#include <span>

#include "core/health/model/step.h"

namespace core {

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

/// Returns what is said once above these steps.
inline Text setUpOf(std::span<const Step> steps)
{
    std::vector<Text> notes;
    Text all;
    for (const Step& step : steps) {
        for (const Text& note : step.setUp) {
            if (std::ranges::count(notes, note) == 0) {
                all = followedBy(all, notes.emplace_back(note));
            }
        }
    }
    return all;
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
