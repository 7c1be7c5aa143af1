#pragma once
// Joins sentences in a way that can be translated, since Chinese has no blank between them.

#include "core/base/text.h"

namespace core {

/// Either may be empty.
inline Text followedBy(const Text& first, const Text& second)
{
    if (first.empty() || second.empty()) {
        return first.empty() ? second : first;
    }
    return sentence(TR("%1 %2"), {first, second});
}

} // namespace core
