#pragma once
// Which findings a copy of a running broker can cause, and where. core/diagnosis/copies/copy_judge.h applies this
// table.

#include <span>

#include "core/case/log_messages/traits.h"

namespace core {

/// What must hold for a finding if the copy is to explain it.
enum class CopyPlace : std::uint8_t {
    Anywhere,
    LogEnd,         // another file is ahead of the last segment
    WrittenSegment, // its segment was active during the copy
    GrowingLog,     // the same, and the order of copying lets its .log file end early
    EmptyFile,      // its segment was active, and the broker has created the file but not written it yet
    ZeroedEntry,    // its segment was active, and the index entry has only zeros
    ZeroedLog,      // the same, and the segment is preallocated or the copy is certain
    CleanedSegment, // the log cleaner may have replaced its segment
    CleanedStart,   // the same, and it is about the first batch
    DueSegment,     // retention may have deleted its segment
    NoSegmentLeft,  // or all of them
    Gap,            // the broker wrote or removed its missing offsets during the copy
    DeletedGap,     // another file shows that retention has deleted them
    NewestEpoch,    // its leader epoch is newer than leader-epoch-checkpoint
    GraylogJournal, // Graylog's file with its position was read later than its journal
    ChangedTopic,   // its topic was created or deleted between the copies of its partition and of the metadata
    AfterCutLog, // the copy explains a gap or an overlap in its partition, and nothing else is wrong with the batches
    AfterAny,    // the same for any finding that the copy explains
    ReplicaGaps, // the copy explains all that its replica lacks
    ReplicaKeys  // the log cleaner may have removed the keys that another replica lacks
};

struct CopyRow {
    CopyPlace place;
    FindingSet findings;
};

/// A finding can be in several rows, and one that holds is enough.
std::span<const CopyRow> copyRows();

/// Damage that a power failure leaves at the end of a log, and that no copy causes.
inline constexpr FindingSet kSignsOfCrash{.ids = "log-zero-tail log-zero-hole log-garbage-after-good"};
/// What a log that has lost its end causes at its last segment. No row holds for these if the order of copying proves
/// that loss (core/diagnosis/offsets/copy_order.h).
inline constexpr FindingSet kSignsOfLostEnd{Trait::BeyondLogEnd | Trait::DanglingEntry,
                                            "log-torn-tail seg-active-missing seg-not-listed dir-empty"};
/// Findings that stand for the offsets which a log lacks at its end.
inline constexpr FindingSet kSayEndIsLost{.ids = "seg-active-missing ck-hw-beyond-leo ck-rp-beyond-leo"};
/// Findings after which the batches of a log do not follow each other.
inline constexpr FindingSet kCutsOfLog{Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetGap,
                                       "seg-active-missing seg-first-missing seg-empty-middle "
                                       "batch-overlaps-next-segment batch-offset-backwards"};

/// What a copy that broke off leaves. Each sign alone has likelier causes. Missing indexes are none, because people
/// delete those to get a broker to start.
inline constexpr FindingSet kSignsOfIncompleteCopy[] = {
    {.ids = "log-torn-tail"},                                // the file that was being copied
    {.ids = "pmeta-missing lepoch-missing-or-empty"},        // the rest of its partition
    {.ids = "replica-not-here replica-absent meta-missing"}, // the rest of the log dir
};

} // namespace core
