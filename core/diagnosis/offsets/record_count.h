#pragma once
// A number of records, with what is known about it. Every sum of records is one of these.

#include <cstdint>

namespace core {

enum class CountBound : std::uint8_t { Exact, UpTo, AtLeast };

/// "At least" and "up to" stay apart in a sum: at least 270, and up to 1,055 more. Sums stop at INT64_MAX, since counts
/// come from untrusted files.
class RecordCount {
public:
    RecordCount() = default;
    explicit RecordCount(std::int64_t count, CountBound bound = CountBound::Exact);
    /// Offsets are records only if none of them is a transaction marker or was compacted.
    static RecordCount ofOffsets(std::int64_t offsets, bool areAllRecords);

    std::int64_t certain() const { return certain_; }
    /// Up to so many more.
    std::int64_t possible() const { return possible_; }
    /// Whether there can be any number more, which no file shows.
    bool isOpen() const { return isOpen_; }

    /// The certain and the possible ones together, and the bound of that one figure.
    std::int64_t count() const { return certain_ + possible_; }
    CountBound bound() const;
    bool isExact() const { return bound() == CountBound::Exact; }
    bool isUpperBound() const { return bound() == CountBound::UpTo; }

    RecordCount& operator+=(const RecordCount& other);
    friend bool operator==(const RecordCount&, const RecordCount&) = default;

private:
    std::int64_t certain_ = 0;
    std::int64_t possible_ = 0;
    bool isOpen_ = false;
};

} // namespace core
