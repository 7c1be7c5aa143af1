#pragma once
// Neighbouring offsets of an old partition differ only in their last digits.

#include "core/base/id.h"
#include "ui/widgets/words.h"

namespace ui {

/// "…869,570" for a long offset, if it is so close to `known` that the digits left out are beyond doubt.
inline QString shortOffset(core::Offset offset, core::Offset known)
{
    constexpr std::int64_t kKept = 1'000'000;
    const bool isClose = offset - known > -kKept / 10 && offset - known < kKept / 10;
    const QString whole = formatOffset(offset.value);
    return offset.value >= 10 * kKept && isClose ? u'…' + whole.right(formatOffset(kKept - 1).size()) : whole;
}

} // namespace ui
