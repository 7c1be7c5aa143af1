#pragma once
// Walks an index that may be out of order. An entry is odd where it falls back behind the last good one, or where the
// two after it both fall back behind it while they go on from the good one before: so a single damaged entry is the
// one that is named, whether its value became too small or too large. Where only two entries disagree, either could
// be the damaged one, and the log decides. Constant memory, one pass.

#include <array>
#include <functional>
#include <optional>
#include <utility>

#include "core/format/index.h"

namespace core {

inline bool fallsBack(const OffsetEntry& before, const OffsetEntry& entry)
{
    return entry.offset <= before.offset || entry.position <= before.position;
}

inline bool fallsBack(const TimeEntry& before, const TimeEntry& entry)
{
    return entry.timestamp <= before.timestamp || entry.offset < before.offset;
}

inline bool fallsBack(const TxnEntry& before, const TxnEntry& entry)
{
    return entry.lastOffset <= before.lastOffset;
}

template <class Entry>
struct IndexSlot {
    std::size_t slot = 0;
    Entry entry = {};
};

template <class Entry>
class OrderedEntries {
public:
    using Slot = IndexSlot<Entry>;
    using Usable = std::function<bool(const Slot&)>;
    /// The odd entry, and the two neighbours in file order, it being one of them, that don't go together.
    using Odd = std::function<void(const Slot& slot, const Entry& before, const Entry& after)>;
    using Confirmation = std::function<bool(const Entry&)>;

    /// Looks at slots [0, end). Entries that are not `usable` are left out silently. Without `isConfirmed`, the later of
    /// two entries that disagree is the odd one.
    OrderedEntries(const IndexView<Entry>& view, std::size_t end, Usable usable, Odd odd, Confirmation isConfirmed = {})
        : view_(view)
        , end_(end)
        , usable_(std::move(usable))
        , odd_(std::move(odd))
        , isConfirmed_(std::move(isConfirmed))
    {
        fetch();
    }

    /// The next entry that stands in order.
    std::optional<Slot> next()
    {
        while (first_ < count_) {
            if (count_ - first_ <= kLookAhead && next_ < end_) {
                fetch();
            }
            const Slot& slot = ahead_[first_++];
            if (good_ && fallsBack(*good_, slot.entry)) {
                odd_(slot, *good_, slot.entry);
            } else if (standsOut(slot.entry)) {
                odd_(slot, slot.entry, ahead_[first_].entry);
            } else if (losesAgainstNext(slot.entry)) {
                if (hasOnlyWrongTime(slot.entry, ahead_[first_].entry)) {
                    return slot;
                }
                odd_(slot, slot.entry, ahead_[first_].entry);
            } else {
                good_ = slot.entry;
                return slot;
            }
        }
        return std::nullopt;
    }

private:
    static constexpr std::size_t kLookAhead = 2;
    /// An unusable entry of a transaction index excuses the next marker without an entry, so it must not be seen early.
    static constexpr std::size_t kFetched = std::is_same_v<Entry, TxnEntry> ? kLookAhead + 1 : 32;

    /// Many at once: an entry that is copied right after it was decoded stalls the processor.
    void fetch()
    {
        for (std::size_t i = first_; i < count_; ++i) {
            ahead_[i - first_] = ahead_[i];
        }
        count_ -= std::exchange(first_, 0);
        for (; count_ < ahead_.size() && next_ < end_; ++next_) {
            Slot& slot = ahead_[count_];
            slot.slot = next_;
            view_.read(next_, slot.entry);
            count_ += std::size_t{usable_(slot)};
        }
    }

    bool standsOut(const Entry& entry) const
    {
        for (std::size_t i = first_; i < first_ + kLookAhead; ++i) {
            if (i == count_ || !fallsBack(entry, ahead_[i].entry) || (good_ && fallsBack(*good_, ahead_[i].entry))) {
                return false;
            }
        }
        return true;
    }

    /// Such an entry can still be compared with its batch, which also tells the right timestamp.
    static bool hasOnlyWrongTime([[maybe_unused]] const Entry& entry, [[maybe_unused]] const Entry& following)
    {
        if constexpr (std::is_same_v<Entry, TimeEntry>) {
            return entry.offset < following.offset;
        }
        return false;
    }

    bool losesAgainstNext(const Entry& entry)
    {
        if (first_ == count_ || !fallsBack(entry, ahead_[first_].entry) || !isConfirmed_ || disputesLeft_ == 0) {
            return false;
        }
        --disputesLeft_;
        return isConfirmed_(ahead_[first_].entry) && !isConfirmed_(entry);
    }

    IndexView<Entry> view_;
    std::size_t end_;
    Usable usable_;
    Odd odd_;
    Confirmation isConfirmed_;
    std::size_t disputesLeft_ = 256; // each reads the log, and an index of garbage has one at every other entry
    std::size_t next_ = 0;
    std::array<Slot, kFetched> ahead_ = {}; // usable slots from first_ to count_
    std::size_t first_ = 0;
    std::size_t count_ = 0;
    std::optional<Entry> good_;
};

} // namespace core
