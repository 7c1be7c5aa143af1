#pragma once
// Shortens a long line of a log for a finding.

#include <string>
#include <string_view>

namespace core {

/// Shortens `quote` to about 240 bytes, with "..." for what is left out. The words in `decisive`, which may be empty,
/// stay unless they are part of a long path. If they are long, so is the result.
void shortenQuote(std::string& quote, std::string_view decisive);

} // namespace core
