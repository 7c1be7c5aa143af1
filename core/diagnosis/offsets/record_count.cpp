#include "core/diagnosis/offsets/record_count.h"

#include <algorithm>

namespace core {

RecordCount::RecordCount(std::int64_t count, CountBound bound)
    : isOpen_(bound == CountBound::AtLeast)
{
    (bound == CountBound::UpTo ? possible_ : certain_) = std::max<std::int64_t>(count, 0);
}

RecordCount RecordCount::ofOffsets(std::int64_t offsets, bool areAllRecords)
{
    return RecordCount(offsets, areAllRecords ? CountBound::Exact : CountBound::UpTo);
}

CountBound RecordCount::bound() const
{
    // With both bounds, the figure is at most so many of the records that the files show.
    if (possible_ > 0) {
        return CountBound::UpTo;
    }
    return isOpen_ ? CountBound::AtLeast : CountBound::Exact;
}

RecordCount& RecordCount::operator+=(const RecordCount& other)
{
    certain_ += std::min(other.certain_, INT64_MAX - count());
    possible_ += std::min(other.possible_, INT64_MAX - count());
    isOpen_ = isOpen_ || other.isOpen_;
    return *this;
}

} // namespace core
