#include "core/case/broker_source.h"

#include <algorithm>
#include <array>

namespace core {

namespace {

struct NamedSource {
    BrokerSource source;
    std::string_view name;
};

constexpr auto kNamedSources = std::to_array<NamedSource>({
    {BrokerSource::Stopped, "stopped"},
    {BrokerSource::RunningHere, "running"},
    {BrokerSource::LiveCopy, "live-copy"},
    {BrokerSource::Crashed, "crashed"},
    {BrokerSource::CrashedOrCopied, "crashed-or-copied"},
});

} // namespace

std::string_view sourceName(BrokerSource source)
{
    return std::ranges::find(kNamedSources, source, &NamedSource::source)->name;
}

std::optional<BrokerSource> parseSourceName(std::string_view name)
{
    const auto* const found = std::ranges::find(kNamedSources, name, &NamedSource::name);
    return found == kNamedSources.end() ? std::nullopt : std::optional(found->source);
}

} // namespace core
