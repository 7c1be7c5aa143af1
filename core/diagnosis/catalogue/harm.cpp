#include "core/diagnosis/catalogue/harm.h"

#include <algorithm>

namespace core {

namespace {

struct NamedHarm {
    ProblemHarm harm;
    std::string_view name;
};

constexpr NamedHarm kNamedHarms[] = {
    {ProblemHarm::ImminentLoss, "imminent-loss"},
    {ProblemHarm::Outage, "outage"},
    {ProblemHarm::Lost, "lost"},
    {ProblemHarm::Blocked, "blocked"},
    {ProblemHarm::WrongResults, "wrong-results"},
    {ProblemHarm::RiskOfLoss, "risk-of-loss"},
    {ProblemHarm::Other, "other"},
};

} // namespace

std::string_view harmName(ProblemHarm harm)
{
    return std::ranges::find(kNamedHarms, harm, &NamedHarm::harm)->name;
}

std::optional<ProblemHarm> parseHarm(std::string_view name)
{
    const auto* const row = std::ranges::find(kNamedHarms, name, &NamedHarm::name);
    return row != std::end(kNamedHarms) ? std::optional(row->harm) : std::nullopt;
}

} // namespace core
