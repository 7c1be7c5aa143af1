#pragma once
// Offsets as ranges, so that the size of a set does not grow with the log.

#include <vector>

#include "core/base/id.h"

namespace core {

struct OffsetSpan {
    Offset from = {};
    Offset to = {}; // exclusive

    std::int64_t size() const { return to > from ? to - from : 0; }
    friend bool operator==(const OffsetSpan&, const OffsetSpan&) = default;
};

class OffsetSet {
public:
    OffsetSet() = default;
    /// The spans may be empty, overlap and come in any order.
    explicit OffsetSet(std::vector<OffsetSpan> spans);

    /// In order, and apart from each other.
    const std::vector<OffsetSpan>& spans() const { return spans_; }
    bool empty() const { return spans_.empty(); }
    std::int64_t size() const;
    /// Of a set that is not empty.
    Offset first() const { return spans_.front().from; }

    OffsetSet from(Offset offset) const;
    OffsetSet below(Offset offset) const;
    friend OffsetSet operator|(const OffsetSet& a, const OffsetSet& b);
    friend OffsetSet operator-(const OffsetSet& a, const OffsetSet& b);
    friend bool operator==(const OffsetSet&, const OffsetSet&) = default;

private:
    std::vector<OffsetSpan> spans_;
};

OffsetSet commonOffsets(const OffsetSet& a, const OffsetSet& b);

} // namespace core
