#pragma once
// Batches and corrupt ranges of a walk in file order.

#include "core/storage/segment/walk.h"

namespace core {

/// Calls `onBatch` and `onDamage` for what a walk found, in file order, until one returns false.
template <class OnBatch, class OnDamage>
bool visitInOrder(const WalkBlock& block, OnBatch onBatch, OnDamage onDamage)
{
    std::size_t next = 0;
    for (const WalkedBatch& batch : block.batches) {
        for (; next < block.damage.size() && block.damage[next].from < batch.header.pos; ++next) {
            if (!onDamage(block.damage[next])) {
                return false;
            }
        }
        if (!onBatch(batch)) {
            return false;
        }
    }
    for (; next < block.damage.size(); ++next) {
        if (!onDamage(block.damage[next])) {
            return false;
        }
    }
    return true;
}

} // namespace core
