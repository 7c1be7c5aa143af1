#pragma once
// Offsets as ranges, so that the size of a set does not grow with the log.

#include <vector>

#include "core/base/id.h"

namespace core {

/// Consecutive offsets. A span whose end is not above its beginning is empty.
struct OffsetSpan {
    Offset from = {};
    Offset to = {}; // exclusive

    std::int64_t size() const { return to > from ? to - from : 0; }
    bool empty() const { return to <= from; }
    bool contains(Offset offset) const { return from <= offset && offset < to; }
    friend bool operator==(const OffsetSpan&, const OffsetSpan&) = default;
};

/// Any set of offsets. `a | b` is the union, and `a - b` has the offsets of `a` that are not in `b`.
class OffsetSet {
public:
    OffsetSet() = default;
    /// The spans may be empty, overlap and come in any order.
    explicit OffsetSet(std::vector<OffsetSpan> spans);

    /// The spans are in order, and no two of them touch.
    const std::vector<OffsetSpan>& spans() const { return spans_; }
    bool empty() const { return spans_.empty(); }
    /// The number of offsets. It can wrap around if the spans come from corrupt files.
    std::int64_t size() const;
    /// The lowest offset. The set must not be empty.
    Offset first() const { return spans_.front().from; }

    /// The part of the set from `offset` on.
    OffsetSet from(Offset offset) const;
    /// The part of the set below `offset`.
    OffsetSet below(Offset offset) const;
    friend OffsetSet operator|(const OffsetSet& a, const OffsetSet& b);
    friend OffsetSet operator-(const OffsetSet& a, const OffsetSet& b);
    friend bool operator==(const OffsetSet&, const OffsetSet&) = default;

private:
    std::vector<OffsetSpan> spans_;
};

/// The intersection.
OffsetSet commonOffsets(const OffsetSet& a, const OffsetSet& b);

} // namespace core
