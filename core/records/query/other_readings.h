#pragma once
// What somebody may have meant by a search that has no match, such as a regular expression or a part of a key.

#include <string>
#include <string_view>
#include <vector>

#include "core/base/text.h"

namespace core {

struct OtherReading {
    std::string search;     // for parseSearch()
    Text advice;            // says that this search has matches
    bool isLikelier = true; // if it has, "no match" is probably not the answer to what was meant
};

/// The nearest first. All of them are valid searches.
std::vector<OtherReading> otherReadings(std::string_view typed);

} // namespace core
