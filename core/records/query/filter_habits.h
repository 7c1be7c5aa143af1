#pragma once
// What people type into a filter because they know SQL, Lucene, jq, JSONPath, JavaScript, CEL, Wireshark or grep, or
// because their keyboard writes Chinese, and how Seglens spells it.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace core {

/// How sure it is that a translation says what was meant. Each includes those before it.
enum class HabitCertainty : std::uint8_t {
    Certain,       // the habit has no other meaning
    UnlessLiteral, // its only other meaning is a name or a value of the records, as for `timestamp` and `a,b`
    Likely         // the tools disagree on it, or we have nothing quite like it; so it may only be suggested
};

/// The same text if it has no such habit. The result need not be a valid filter.
std::string withoutFilterHabits(std::string_view typed, HabitCertainty upTo);

/// "2025-03-04 16:12" for "Mar 4, 2025 16:12", "2025年3月4日 16:12" and "20250304T1612", and numbers as by
/// withoutOtherTimeUnits(). The same text otherwise.
std::optional<std::string> plainTime(std::string_view typed);

} // namespace core
