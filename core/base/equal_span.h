#pragma once
// std::ranges::equal_range as a span. The original returns a subrange, which clang 14 cannot compile with libstdc++.

#include <algorithm>
#include <span>
#include <vector>

namespace core {

/// Returns the elements whose `member` equals `value`. The vector must be sorted by that member.
template <class Element, class Value>
std::span<const Element> equalSpan(const std::vector<Element>& sorted, const Value& value, Value Element::*member)
{
    return {std::ranges::lower_bound(sorted, value, {}, member), std::ranges::upper_bound(sorted, value, {}, member)};
}

} // namespace core
