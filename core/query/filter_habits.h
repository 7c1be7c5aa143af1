#pragma once
// What people type into a filter because they know SQL, Lucene, jq, JSONPath, JavaScript, CEL, Wireshark or grep, or
// because their keyboard writes Chinese, and how Seglens spells it. A translation is only ever suggested.

#include <string>
#include <string_view>

namespace core {

/// The same text if it has no such habit. The result need not be a valid filter.
std::string withoutFilterHabits(std::string_view typed);

/// "2025-03-04 16:12" for "Mar 4, 2025 16:12", "2025年3月4日 16:12" and "20250304T1612". The same text otherwise.
std::string withoutTimeHabits(std::string_view typed);

} // namespace core
