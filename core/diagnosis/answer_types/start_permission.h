#pragma once
// Whether each stopped broker may be started with its files as they are. A start needs proof, so whatever no rule shows
// to be safe is unknown. judge_start.cpp has the rules, and permission_words.h the sentences of an answer.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/text.h"

namespace core {

enum class StartState : std::uint8_t {
    Safe,    // it is shown that the start succeeds and costs no record
    Unknown, // something that decides it was not seen
    Unsafe   // the start would fail, or discard records whose loss nobody has accepted
};

/// The name in JSON: "safe", "unknown" or "unsafe".
std::string_view startStateName(StartState state);
/// Any other name is Unknown.
StartState parseStartState(std::string_view name);
StartState worseOf(StartState one, StartState other);

/// One of the two things that must be shown before a start.
struct StartCondition {
    StartState state = StartState::Unknown;
    Text reason = {}; // why it is unsafe, what was not seen, or what its being safe assumes
};

struct BrokerPermission {
    /// The index in Case::brokers(), or that of the broker in merged results. Nothing for a broker whose log directory
    /// is empty, and which is therefore no member of the case.
    std::optional<std::size_t> broker = {};
    std::optional<std::int32_t> node = {};
    std::string host = {};             // escaped; set in merged results
    bool isController = false;         // a KRaft node that is no broker
    bool keepsProblem = false;         // it has a problem that a start neither cures nor worsens
    bool hasOnlyLoggedFailure = false; // nothing else speaks against its own startup
    bool hasTailToExport = false;      // its start discards the long tail that it wrote as a former leader
    bool awaitsOnlyExport = false;     // and nothing else speaks against its own startup

    StartCondition ownStartup = {}; // its startup succeeds, and discards nothing of value
    StartCondition peers = {};      // it cannot make another replica discard records

    StartState state() const { return worseOf(ownStartup.state, peers.state); }
    /// The reason of the condition that decides state(), or what a safe start assumes.
    const Text& reason() const
    {
        return ownStartup.state == state() && state() != StartState::Safe ? ownStartup.reason : peers.reason;
    }
};

struct StartPermission {
    /// A running broker, a copy of one, and a partition without its log directory have no entry.
    std::vector<BrokerPermission> brokers = {};

    /// The worst of the brokers' states. Unknown if there is no broker.
    StartState state() const;
    /// Null if that broker has no entry.
    const BrokerPermission* of(std::size_t broker) const;
};

} // namespace core
