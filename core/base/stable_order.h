#pragma once
// Stable sorting of large values by their indexes. std::stable_sort would need room for half of them again.

#include <algorithm>
#include <numeric>
#include <utility>
#include <vector>

namespace core {

/// The indexes of `items` in sorted order.
template <class T, class Less>
std::vector<std::size_t> stableOrder(const std::vector<T>& items, Less less)
{
    std::vector<std::size_t> order(items.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) { return less(items[a], items[b]); });
    return order;
}

/// Moves `items[order[i]]` to index i.
template <class T>
void rearrange(std::vector<T>& items, std::vector<std::size_t> order)
{
    // A permutation consists of cycles. Each is rotated by swaps, and its places are marked as done by order[i] = i.
    for (std::size_t start = 0; start < order.size(); ++start) {
        std::size_t at = start;
        while (order[at] != start) {
            std::swap(items[at], items[order[at]]);
            at = std::exchange(order[at], at);
        }
        order[at] = at;
    }
}

} // namespace core
