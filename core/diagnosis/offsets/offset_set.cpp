#include "core/diagnosis/offsets/offset_set.h"

#include <algorithm>

namespace core {

OffsetSet::OffsetSet(std::vector<OffsetSpan> spans)
{
    std::erase_if(spans, [](const OffsetSpan& span) { return span.empty(); });
    if (!std::ranges::is_sorted(spans, {}, &OffsetSpan::from)) {
        std::ranges::sort(spans, {}, &OffsetSpan::from);
    }

    for (const OffsetSpan& span : spans) {
        const bool touchesPrevious = !spans_.empty() && span.from <= spans_.back().to;
        if (touchesPrevious) {
            spans_.back().to = std::max(spans_.back().to, span.to);
        } else {
            spans_.push_back(span);
        }
    }
}

std::int64_t OffsetSet::size() const
{
    Offset sum; // corrupt files can name any offsets, and an Offset wraps instead of overflowing
    for (const OffsetSpan& span : spans_) {
        sum = sum + span.size();
    }
    return sum.value;
}

OffsetSet OffsetSet::from(Offset offset) const
{
    return *this - OffsetSet({{Offset{INT64_MIN}, offset}});
}

OffsetSet OffsetSet::below(Offset offset) const
{
    return *this - OffsetSet({{offset, Offset{INT64_MAX}}});
}

OffsetSet operator|(const OffsetSet& a, const OffsetSet& b)
{
    if (a.empty() || b.empty()) {
        return a.empty() ? b : a;
    }
    std::vector<OffsetSpan> all(a.spans_.size() + b.spans_.size());
    std::ranges::merge(a.spans_, b.spans_, all.begin(), {}, &OffsetSpan::from, &OffsetSpan::from);
    return OffsetSet(std::move(all));
}

OffsetSet operator-(const OffsetSet& a, const OffsetSet& b)
{
    if (a.empty() || b.empty()) {
        return a;
    }

    // Each span of `b` that overlaps one of `a` leaves the piece before it. Pieces can be empty; the constructor drops
    // those.
    std::vector<OffsetSpan> rest;
    for (OffsetSpan span : a.spans_) {
        for (auto cut = std::ranges::upper_bound(b.spans_, span.from, {}, &OffsetSpan::to);
             cut != b.spans_.end() && cut->from < span.to; ++cut) {
            rest.push_back({span.from, cut->from});
            span.from = cut->to;
        }
        rest.push_back(span);
    }
    return OffsetSet(std::move(rest));
}

OffsetSet commonOffsets(const OffsetSet& a, const OffsetSet& b)
{
    return b.empty() ? b : a - (a - b);
}

} // namespace core
