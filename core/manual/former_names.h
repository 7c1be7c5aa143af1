#pragma once
// Pages and headings of earlier versions. People keep their names in notes and tickets.

#include <span>
#include <string_view>

namespace core {

struct FormerNames {
    std::string_view link;  // where the subject is now
    std::string_view names; // separated by commas
};

std::span<const FormerNames> formerNames();

} // namespace core
