#pragma once
// What findings about the offset, time and transaction indexes share.

#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/check_support/ordered_entries.h"

namespace core {

/// Whether a start of 0.9 to 2.2 looks for this defect and rebuilds the index (indexes 1.3).
enum class OldStart : std::uint8_t { Repairs, Ignores };

/// Reports a wrong index of `segment`. The row's effect applies unless the next startup rebuilds the index.
void reportIndexFault(CheckContext& context, const Segment& segment, FindingDraft finding,
                      OldStart oldStart = OldStart::Ignores);

/// Reports trailing zeros as normal, for the active segment of a log that was not closed.
void reportPreallocated(CheckContext& context, FindingDraft finding);

/// Reports an index of only zeros beside an empty active segment, after a clean shutdown.
void reportZerosOfEmptySegment(CheckContext& context, const Segment& segment, FindingDraft finding);

/// The files show only a range of versions, and the checks follow the rules of the newest. This returns the oldest.
Release oldestPossibleRelease(const CheckContext& context);

/// The sanity check of Kafka 2.2 and older fails on the segment's zero-filled indexes, so retention never sees them.
bool rejectsZeroTails(const CheckContext& context, const Segment& segment);

/// Adds the place and the facts of an incomplete last entry.
void addTrailingBytes(FindingDraft& finding, std::uint64_t fileBytes, std::uint64_t trailingBytes);

/// Place of an index entry.
template <class Entry>
FindingPlace entryPlace(std::size_t slot, const Entry& entry, std::size_t entryBytes)
{
    return {slot * entryBytes, entryBytes, entry.offset};
}

/// The entries of an index that have one kind of fault.
template <class Entry, std::size_t kBytesOfEntry>
struct FaultyEntries {
    PlaceList places;
    IndexSlot<Entry> slot;     // the first of them
    std::int64_t expected = 0; // the value that it disagrees with

    void add(const IndexSlot<Entry>& which, std::int64_t value)
    {
        if (places.empty()) {
            slot = which;
            expected = value;
        }
        places.addEntry(entryPlace(which.slot, which.entry, kBytesOfEntry));
    }
};

} // namespace core
