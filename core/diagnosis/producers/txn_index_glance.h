#pragma once
// What a transaction index tells by itself (health checks 3), and the facts that its findings share.

#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/check_support/ordered_entries.h"

namespace core {

enum class TxnEntryFault : std::uint8_t { None, Version, BelowBase, Inverted, BeyondSegment };
/// What is wrong with an entry by its own numbers and the names of the segments.
TxnEntryFault txnEntryFault(const TxnEntry& entry, const Segment& segment);

/// Releases from 0.11 on have transaction indexes and producer snapshots.
bool knowsProducers(const CheckContext& context);

void glanceTxnIndexes(CheckContext& context);

FindingDraft txnIndexFinding(const CheckContext& context, const char* id, Severity severity, const Segment& segment);

/// An entry and how many there are like it.
struct TxnEntryList {
    PlaceList places;
    IndexSlot<TxnEntry> first;
    void add(const IndexSlot<TxnEntry>& slot);
};

/// Adds the places of all entries and the fields of the first.
void addTxnEntries(FindingDraft& finding, TxnEntryList list);

// The glance reports these where nothing deeper follows, else the walk does, with more to say.
void reportBelowBase(CheckContext& context, const Segment& segment, TxnEntryList list, bool logDamaged);
void reportBeyondSegment(CheckContext& context, const Segment& segment, TxnEntryList list, std::optional<Offset> last);
void reportEmptyTxnIndex(CheckContext& context, const Segment& segment);

} // namespace core
