// Catalogue rows of leader epochs: in batches (health checks 5) and in leader-epoch-checkpoint (8).

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr FactSpec kEpochOfEntry{"epoch", FactKind::Number};
constexpr FactSpec kEpochStart{"start", FactKind::LogOffset};
constexpr const char* kEpochRebuildHow = TR("Rebuild leader-epoch-checkpoint from the leader epochs of the batches.");
constexpr FixSpec kEpochRebuild{RepairVerb::LeaderEpochs, false, kEpochRebuildHow,
                                TR("Entries for leader epochs without any batch.")};
constexpr const char* kEpochDivergence =
    TR("After a leader change, replicas can truncate to the wrong offset and diverge.");

CORE_TABLE CheckRow kLeaderEpochRows[] = {
    {.info = {"epoch-backwards", Depth::Walk, TR("Out-of-order leader epochs"),
              TR("Leader epochs never decrease within a log. Here, records from an older leader follow those "
                 "from a newer one, so replicas that compare epochs can truncate to the wrong offset."),
              "health checks 5"},
     .facts = {kLogEpoch, kLogEpochBefore, {"offset", FactKind::LogOffset}, {"offsetBefore", FactKind::LogOffset}},
     .text = {.message = {TR_N("The leader epoch decreases %n times in segment {segment}, first at offset "
                               "{offset}: from {leaderEpochBefore} at offset {offsetBefore} to {leaderEpoch}."),
                          "The leader epoch decreases in segment {segment} at offset {offset}: from "
                          "{leaderEpochBefore} at offset {offsetBefore} to {leaderEpoch}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kEpochDivergence,
              .fix = {RepairVerb::Propose, false,
                      TR("Copy the partition from a replica that has these "
                         "offsets and all later ones intact."),
                      TR("Records that exist only on this replica.")}}},
    {.info = {"epoch-absurd", Depth::Walk, TR("Implausible leader epoch"),
              TR("The CRC does not cover the leader epoch of a batch. Log recovery copies a corrupt value into "
                 "leader-epoch-checkpoint, and the replica then reports an epoch that never existed."),
              "health checks 5"},
     .facts = {kLogEpoch, kLogBatchPosition, {"neighbourEpoch", FactKind::Number, TR("Nearest known leader epoch")}},
     .text =
         {.message = {TR("Implausible leader epoch {leaderEpoch} at position {batchPosition} of segment "
                         "{segment}: the nearest known epoch is {neighbourEpoch}.")},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = TR("The CRC does not cover this field, so the broker uses the wrong value."),
          .fix = {RepairVerb::PatchHeader, false,
                  TR("Set the leader epoch to that of the adjacent batches, and rebuild leader-epoch-checkpoint.")}},
     .variants = {{.variant = "inferred",
                   .cause = TR(
                       "The batch header is corrupt. This is inferred, because no checksum covers the leader epoch."),
                   .confirm = {TR("Confirm on another replica or in state-change.log that the partition "
                                  "never had leader epoch {leaderEpoch}.")}}}},
    {.info = {"lepoch-malformed", Depth::Glance, TR("Malformed leader-epoch-checkpoint"),
              TR("The broker reads leader-epoch-checkpoint when it loads the partition. A parse error "
                 "takes the whole log directory offline or makes startup fail."),
              "health checks 8"},
     .facts = {{"line", FactKind::Number, TR("Line")},
               {"position", FactKind::Byte, TR("Position")},
               {"reason", FactKind::Words}},
     .text = {.message = {TR("leader-epoch-checkpoint is malformed at line {line}. {reason}")},
              .effect = BrokerEffect::DirOffline,
              .fix = kEpochRebuild},
     .variants = {kLogStopsStartup}},
    {.info = {"lepoch-negative", Depth::Glance, TR("Negative entry in leader-epoch-checkpoint"),
              TR("Leader epochs and start offsets must not be negative. The broker rejects such an "
                 "entry and fails to start."),
              "health checks 8"},
     .facts = {kEpochOfEntry, kEpochStart},
     .text = {.message = {TR_N("%n negative entries in leader-epoch-checkpoint, starting with epoch "
                               "{epoch}, start offset {start}."),
                          "Negative entry in leader-epoch-checkpoint: epoch {epoch}, start offset {start}."},
              .effect = BrokerEffect::WillNotStart,
              .fix = kEpochRebuild}},
    {.info = {"lepoch-non-monotonic", Depth::Walk, TR("Out-of-order entries in leader-epoch-checkpoint"),
              TR("Leader epochs and their start offsets must both increase. The broker drops entries "
                 "that conflict with a later one."),
              "health checks 8"},
     .traits = Trait::EntriesSuffice,
     .facts = {{"kept", FactKind::Count},
               {"entries", FactKind::Count},
               {"batches", FactKind::Count, TR("Batches that contradict the remaining entries")}},
     .text = {.message = {TR("Out-of-order entries in leader-epoch-checkpoint: the broker keeps {kept} of {entries}.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::LeaderEpochs, true, TR("Rewrite the file without the conflicting entries.")}},
     .variants = {{.variant = "contradicts-batches",
                   .effect = BrokerEffect::DoesNotNotice,
                   .inService = kEpochDivergence,
                   .fix = {RepairVerb::LeaderEpochs, false,
                           TR("Rewrite the file without the conflicting entries, then run the check again.")}}}},
    {.info = {"lepoch-beyond-leo", Depth::Walk, TR("Leader epoch at or beyond the log end offset"),
              TR("An entry in leader-epoch-checkpoint starts at or beyond the log end offset. The "
                 "broker drops it when it loads the partition."),
              "health checks 8"},
     .traits = Trait::BeyondLogEnd | Trait::EntriesSuffice,
     .facts = {kEpochOfEntry, kEpochStart, kLogEndOffset},
     .text = {.message = {TR("Leader epoch {epoch} starts at offset {start}, beyond the log end offset {logEnd}.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::LeaderEpochs, true, TR("Remove the entry, or let the broker drop it at startup.")}},
     .variants = {{.variant = "at-end",
                   .message = {TR(
                       "Normal: leader epoch {epoch} starts at the log end offset {logEnd} and has no records.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"lepoch-below-start", Depth::Glance, TR("Leader epoch below the log start offset"),
              TR("The first entry in leader-epoch-checkpoint starts below the log start offset. This is "
                 "harmless, and the broker adjusts the entry itself."),
              "health checks 8"},
     .traits = Trait::EntriesSuffice,
     .facts = {kEpochOfEntry, kEpochStart, {"logStart", FactKind::LogOffset}},
     .text = {.message = {TR(
                  "Normal: leader epoch {epoch} starts at offset {start}, below the log start offset {logStart}.")},
              .cause = TR("Segments were deleted after the file was written."),
              .effect = BrokerEffect::Normal}},
    {.info = {"lepoch-missing-or-empty", Depth::Walk, TR("Missing or empty leader-epoch-checkpoint"),
              TR("The batches have leader epochs, but leader-epoch-checkpoint lists none. The broker "
                 "restores the entries only for segments that it recovers. Without these entries, a "
                 "follower truncates to its high watermark and can diverge from the leader."),
              "health checks 8"},
     .facts = {{"newestEpoch", FactKind::Number, TR("Latest leader epoch in the log")}},
     .text = {.message = {TR(
                  "leader-epoch-checkpoint is missing, but the log contains leader epochs up to {newestEpoch}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kEpochDivergence,
              .fix = {RepairVerb::LeaderEpochs, true, kEpochRebuildHow}},
     .variants =
         {{.variant = "empty",
           .message = {TR(
               "leader-epoch-checkpoint has no entries, but the log contains leader epochs up to {newestEpoch}.")}},
          {.variant = "no-batches",
           .message = {TR("leader-epoch-checkpoint is missing or empty, but the log has records in tiered storage.")}},
          {.variant = "not-yet-written",
           .cause = TR("The broker had not yet written this file when it stopped or when the files were copied."),
           .effect = BrokerEffect::Repairs},
          {.variant = "tiered",
           .effect = BrokerEffect::MakesWorse,
           .inService = TR("Startup does not restore the leader epochs of the records in tiered storage. If this "
                           "replica becomes the leader, it will delete those remote segments."),
           .traits = Trait::OutlivesFetching,
           .consequence = {TR("The records of {dir} in tiered storage can be lost.")}},
          {.variant = "all-deleted",
           .cause = TR("Retention or a delete request deleted all records, and the broker has not "
                       "checkpointed the new log start offset.")},
          {.variant = "not-copied", .cause = TR("Only the segment files were copied.")}}},
    {.info = {"lepoch-mismatch-batches", Depth::Walk, TR("leader-epoch-checkpoint does not match the log"),
              TR("The file records the start offset of each leader epoch, and replicas use it to decide "
                 "where to truncate. Its entries differ from the epochs stored in the batches."),
              "health checks 8"},
     .facts = {kLogBatchPosition,
               kLogEpoch,
               kEpochOfEntry,
               {"segment", FactKind::LogOffset, TR("Segment of the batch")},
               {"offset", FactKind::LogOffset}},
     .text = {.message = {TR_N("leader-epoch-checkpoint does not match %n batches, the first at offset "
                               "{offset}: the batch has epoch {leaderEpoch}, but the file has epoch {epoch}."),
                          "leader-epoch-checkpoint does not match the batch at offset {offset}: the batch has epoch "
                          "{leaderEpoch}, but the file has epoch {epoch}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kEpochDivergence,
              .fix = kEpochRebuild},
     .variants = {{.variant = "no-entry",
                   .message =
                       {TR_N("leader-epoch-checkpoint does not match %n batches, the first at offset {offset}: "
                             "the batch has epoch {leaderEpoch}, but the file has no entry for that offset."),
                        "leader-epoch-checkpoint does not match the batch at offset {offset}: the batch has epoch "
                        "{leaderEpoch}, but the file has no entry for that offset."}}}},
};

} // namespace

std::span<const CheckRow> leaderEpochRows()
{
    return kLeaderEpochRows;
}

} // namespace core
