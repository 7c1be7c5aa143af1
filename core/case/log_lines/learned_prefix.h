#pragma once
// Removes the prefixes of tools whose format is not fixed, such as stern, grep -n, Loki and Kibana.

#include <string>
#include <vector>

#include "core/case/log_lines/log_lines.h"

namespace core {

/// Takes the lines of one file in their order.
class LearnedPrefixes {
public:
    /// Returns the line without its prefix, or unchanged if it has none.
    BareLine strip(std::string_view line);

    /// Whether a prefix has occurred more than once, and so is no remark that a person put before a pasted line.
    bool hasRecurred() const { return hasRecurred_; }

private:
    std::vector<std::string> examples_; // one of each form, the oldest first
    bool hasRecurred_ = false;
};

} // namespace core
