// The findings that a copy of a running broker can cause. These rows raise no finding:
// core/diagnosis/copies/copy_judge.cpp applies them to the findings of other checks.

#include "core/diagnosis/catalogue/copy_rows.h"

#include <array>

namespace core {

namespace {

constexpr auto kCopyRows = std::to_array<CopyRow>({
    // The broker rewrites its checkpoints every few seconds, and has temporary files all the time.
    {CopyPlace::Anywhere,
     {.ids = "fs-live-copy ck-hw-zero ck-missing-line ck-tmp-left ck-stale-partition-line ck-cleaner-out-of-range "
             "pmeta-tmp-left tmp-deleted tmp-cleaned lepoch-below-start psnap-missing-for-segment psnap-stray"}},

    // Appending.
    {CopyPlace::LogEnd,
     {.ids = "ck-rp-beyond-leo ck-hw-beyond-leo log-start-beyond-leo seg-active-missing psnap-ahead-of-leo "
             "lepoch-beyond-leo"}},
    {CopyPlace::GrowingLog, {.ids = "log-torn-tail"}},
    {CopyPlace::EmptyFile, {.ids = "psnap-corrupt"}},
    {CopyPlace::WrittenSegment,
     {.ids = "idx-missing idx-orphan idx-position-beyond-log idx-offset-beyond-segment "
             "idx-zero-tail-inactive idx-all-zero idx-too-sparse idx-empty-large-log tidx-missing "
             "tidx-empty-but-timestamps tidx-zero-tail-inactive tidx-offset-not-in-log tidx-last-too-low "
             "tidx-last-too-high xidx-beyond-log xidx-missing-entry xidx-empty-file"}},
    {CopyPlace::NewestEpoch, {.ids = "lepoch-mismatch-batches"}},
    {CopyPlace::GraylogJournal, {.ids = "group-offset-beyond-end"}},

    // A slow reader can pass the last entry of a preallocated file, and then be overtaken by the broker.
    {CopyPlace::ZeroedEntry, {Trait::OffsetIndex | Trait::TimeIndex}},
    {CopyPlace::ZeroedLog, {.ids = "log-zero-tail"}},

    // Compaction.
    {CopyPlace::CleanedSegment,
     {.ids = "batch-overlaps-next-segment tmp-swap seg-duplicate-base-swap seg-deletion-interrupted seg-empty-middle "
             "copy-without-indexes idx-missing idx-orphan idx-position-beyond-log idx-position-not-batch-start "
             "idx-entry-skips-data idx-offset-mismatch idx-offset-beyond-segment idx-too-sparse idx-too-dense "
             "idx-empty-large-log tidx-missing tidx-empty-but-timestamps tidx-offset-not-in-log "
             "tidx-timestamp-mismatch tidx-last-too-low tidx-last-too-high xidx-no-marker xidx-missing-entry "
             "xidx-beyond-log xidx-lso-wrong seg-not-listed"}},
    {CopyPlace::CleanedStart, {.ids = "batch-offset-backwards"}},

    // Retention.
    {CopyPlace::DueSegment,
     {.ids = "seg-deletion-interrupted idx-missing idx-orphan tidx-missing xidx-missing-entry copy-without-indexes"}},
    {CopyPlace::DeletedGap, {.ids = "seg-not-listed"}},
    {CopyPlace::NoSegmentLeft, {.ids = "dir-empty idx-orphan"}},

    // Any of the three.
    {CopyPlace::Gap, {.ids = "seg-gap seg-missing seg-first-missing seg-empty-middle offsets-unexplained"}},

    // What follows from those.
    {CopyPlace::AfterCutLog,
     {.ids = "ck-rp-ahead-of-damage offsets-unexplained pid-sequence-gap pid-duplicate txn-marker-lost "
             "txn-marker-without-data psnap-content-mismatch psnap-open-txn-stale xidx-no-marker xidx-lso-wrong "
             "group-blocked group-may-be-blocked group-offset-below-start group-offset-beyond-end"}},
    {CopyPlace::AfterAny, {.ids = "startup-fails startup-discards-records txn-marker-lost"}},

    // Each broker is copied at its own time.
    {CopyPlace::ChangedTopic, {.ids = "pmeta-id-mismatch"}},
    {CopyPlace::ReplicaGaps, {.ids = "replica-behind replica-incomplete"}},
    {CopyPlace::ReplicaKeys, {.ids = "replica-diverged"}},
});

} // namespace

std::span<const CopyRow> copyRows()
{
    return kCopyRows;
}

} // namespace core
