#pragma once
// What a problem does to users now. It decides the order of the problems and their labels. The severity says how bad a
// problem can get, and decides the exit code and the permission to start.

#include <cstdint>
#include <optional>
#include <string_view>

namespace core {

/// Worst first.
enum class ProblemHarm : std::uint8_t {
    ImminentLoss, // the user's next move can destroy records: a stop, or a start
    Outage,       // the broker has failed or cannot start, or a log directory or partition is offline
    Lost,         // records are gone
    Blocked,      // consumers, followers or producers cannot go on
    WrongResults,
    RiskOfLoss, // later: after a crash, by retention on a running broker, or when a disk has filled
    Other
};

/// For JSON: "imminent-loss".
std::string_view harmName(ProblemHarm harm);
std::optional<ProblemHarm> parseHarm(std::string_view name);

constexpr bool costsRecords(ProblemHarm harm)
{
    return harm == ProblemHarm::ImminentLoss || harm == ProblemHarm::Lost || harm == ProblemHarm::RiskOfLoss;
}

struct WeighedHarm {
    ProblemHarm kind = ProblemHarm::Other;
    std::int64_t records = 0; // that suffer it; 0 if they were not counted
};

} // namespace core
