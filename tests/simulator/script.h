#pragma once
// The life of a simulated cluster and what breaks it, as a short text. A seed gives a script, and a script gives the
// same files every time. Any line can be left out, which is how a failing script is shrunk.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace sim {

/// One line, such as `stop broker=2`. An event that is impossible at its time does nothing.
struct Event {
    std::string verb;
    std::map<std::string, std::string, std::less<>> arguments = {};

    int number(std::string_view name) const;
    bool is(std::string_view name, std::string_view value) const;
    /// For an argument such as `brokers=13`.
    bool names(std::string_view name, int broker) const;
};

using Script = std::vector<Event>;

/// A fault is drawn again until `bites` says that it changes the files, as the last line of that script.
Script scriptOfSeed(std::uint64_t seed, const std::function<bool(const Script&)>& bites);
std::string textOf(const Script& script);
Script parseScript(const std::string& text);

/// The fewest lines that still fail.
Script shrink(Script script, const std::function<bool(const Script&)>& fails);

} // namespace sim
