// Catalogue rows of leader epochs: in batches (health checks 5) and in leader-epoch-checkpoint (8).

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr FactSpec kEpochOfEntry{"epoch", FactKind::Number};
constexpr FactSpec kEpochStart{"start", FactKind::LogOffset};
constexpr const char* kEpochRebuildHow =
    CORE_TEXT("core", "Rebuild leader-epoch-checkpoint from the leader epochs of the batches.");
constexpr FixSpec kEpochRebuild{RepairVerb::LeaderEpochs, false, kEpochRebuildHow,
                                CORE_TEXT("core", "Entries for leader epochs without any batch.")};
constexpr const char* kEpochDivergence =
    CORE_TEXT("core", "After a leader change, replicas can truncate to the wrong offset and diverge.");

CORE_TABLE CheckRow kLeaderEpochRows[] = {
    {.info = {"epoch-backwards", Depth::Walk, CORE_TEXT("core", "Out-of-order leader epochs"),
              CORE_TEXT("core",
                        "Leader epochs never decrease within a log. Here, records from an older leader follow those "
                        "from a newer one, so replicas that compare epochs can truncate to the wrong offset."),
              "health checks 5"},
     .facts = {kLogEpoch, kLogEpochBefore, {"offset", FactKind::LogOffset}, {"offsetBefore", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT_N("core",
                                      "The leader epoch decreases %n times in segment {segment}, first at offset "
                                      "{offset}: from {leaderEpochBefore} at offset {offsetBefore} to {leaderEpoch}."),
                          "The leader epoch decreases in segment {segment} at offset {offset}: from "
                          "{leaderEpochBefore} at offset {offsetBefore} to {leaderEpoch}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kEpochDivergence,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Copy the partition from a replica that has these "
                                        "offsets and all later ones intact."),
                      CORE_TEXT("core", "Records that exist only on this replica.")}}},
    {.info = {"epoch-absurd", Depth::Walk, CORE_TEXT("core", "Implausible leader epoch"),
              CORE_TEXT("core",
                        "The CRC does not cover the leader epoch of a batch. Log recovery copies a corrupt value into "
                        "leader-epoch-checkpoint, and the replica then reports an epoch that never existed."),
              "health checks 5"},
     .facts = {kLogEpoch,
               kLogBatchPosition,
               {"neighbourEpoch", FactKind::Number, CORE_TEXT("core", "Nearest known leader epoch")}},
     .text =
         {.message = {CORE_TEXT("core", "Implausible leader epoch {leaderEpoch} at position {batchPosition} of segment "
                                        "{segment}: the nearest known epoch is {neighbourEpoch}.")},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = CORE_TEXT("core", "The CRC does not cover this field, so the broker uses the wrong value."),
          .fix = {RepairVerb::PatchHeader, false,
                  CORE_TEXT(
                      "core",
                      "Set the leader epoch to that of the adjacent batches, and rebuild leader-epoch-checkpoint.")}},
     .variants = {{.variant = "inferred",
                   .cause = CORE_TEXT(
                       "core",
                       "The batch header is corrupt. This is inferred, because no checksum covers the leader epoch."),
                   .confirm = {CORE_TEXT("core", "Confirm on another replica or in state-change.log that the partition "
                                                 "never had leader epoch {leaderEpoch}.")}}}},
    {.info = {"lepoch-malformed", Depth::Glance, CORE_TEXT("core", "Malformed leader-epoch-checkpoint"),
              CORE_TEXT("core", "The broker reads leader-epoch-checkpoint when it loads the partition. A parse error "
                                "takes the whole log directory offline or makes startup fail."),
              "health checks 8"},
     .facts = {{"line", FactKind::Number, CORE_TEXT("core", "Line")},
               {"position", FactKind::Byte, CORE_TEXT("core", "Position")},
               {"reason", FactKind::Words}},
     .text = {.message = {CORE_TEXT("core", "leader-epoch-checkpoint is malformed at line {line}. {reason}")},
              .effect = BrokerEffect::DirOffline,
              .fix = kEpochRebuild},
     .variants = {kLogStopsStartup}},
    {.info = {"lepoch-negative", Depth::Glance, CORE_TEXT("core", "Negative entry in leader-epoch-checkpoint"),
              CORE_TEXT("core", "Leader epochs and start offsets must not be negative. The broker rejects such an "
                                "entry and fails to start."),
              "health checks 8"},
     .facts = {kEpochOfEntry, kEpochStart},
     .text = {.message = {CORE_TEXT_N("core", "%n negative entries in leader-epoch-checkpoint, starting with epoch "
                                              "{epoch}, start offset {start}."),
                          "Negative entry in leader-epoch-checkpoint: epoch {epoch}, start offset {start}."},
              .effect = BrokerEffect::WillNotStart,
              .fix = kEpochRebuild}},
    {.info = {"lepoch-non-monotonic", Depth::Walk, CORE_TEXT("core", "Out-of-order entries in leader-epoch-checkpoint"),
              CORE_TEXT("core", "Leader epochs and their start offsets must both increase. The broker drops entries "
                                "that conflict with a later one."),
              "health checks 8"},
     .traits = Trait::EntriesSuffice,
     .facts = {{"kept", FactKind::Count},
               {"entries", FactKind::Count},
               {"batches", FactKind::Count, CORE_TEXT("core", "Batches that contradict the remaining entries")}},
     .text = {.message = {CORE_TEXT(
                  "core", "Out-of-order entries in leader-epoch-checkpoint: the broker keeps {kept} of {entries}.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::LeaderEpochs, true,
                      CORE_TEXT("core", "Rewrite the file without the conflicting entries.")}},
     .variants = {{.variant = "contradicts-batches",
                   .effect = BrokerEffect::DoesNotNotice,
                   .inService = kEpochDivergence,
                   .fix = {RepairVerb::LeaderEpochs, false,
                           CORE_TEXT("core",
                                     "Rewrite the file without the conflicting entries, then run the check again.")}}}},
    {.info = {"lepoch-beyond-leo", Depth::Walk, CORE_TEXT("core", "Leader epoch at or beyond the log end offset"),
              CORE_TEXT("core", "An entry in leader-epoch-checkpoint starts at or beyond the log end offset. The "
                                "broker drops it when it loads the partition."),
              "health checks 8"},
     .traits = Trait::BeyondLogEnd | Trait::EntriesSuffice,
     .facts = {kEpochOfEntry, kEpochStart, kLogEndOffset},
     .text = {.message = {CORE_TEXT(
                  "core", "Leader epoch {epoch} starts at offset {start}, beyond the log end offset {logEnd}.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::LeaderEpochs, true,
                      CORE_TEXT("core", "Remove the entry, or let the broker drop it at startup.")}},
     .variants = {{.variant = "at-end",
                   .message = {CORE_TEXT(
                       "core",
                       "Normal: leader epoch {epoch} starts at the log end offset {logEnd} and has no records.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"lepoch-below-start", Depth::Glance, CORE_TEXT("core", "Leader epoch below the log start offset"),
              CORE_TEXT("core", "The first entry in leader-epoch-checkpoint starts below the log start offset. This is "
                                "harmless, and the broker adjusts the entry itself."),
              "health checks 8"},
     .traits = Trait::EntriesSuffice,
     .facts = {kEpochOfEntry, kEpochStart, {"logStart", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "Normal: leader epoch {epoch} starts at offset {start}, below the log start offset {logStart}.")},
              .cause = CORE_TEXT("core", "Segments were deleted after the file was written."),
              .effect = BrokerEffect::Normal}},
    {.info = {"lepoch-missing-or-empty", Depth::Walk, CORE_TEXT("core", "Missing or empty leader-epoch-checkpoint"),
              CORE_TEXT("core", "The batches have leader epochs, but leader-epoch-checkpoint lists none. The broker "
                                "restores the entries only for segments that it recovers. Without these entries, a "
                                "follower truncates to its high watermark and can diverge from the leader."),
              "health checks 8"},
     .facts = {{"newestEpoch", FactKind::Number, CORE_TEXT("core", "Latest leader epoch in the log")}},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "leader-epoch-checkpoint is missing, but the log contains leader epochs up to {newestEpoch}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kEpochDivergence,
              .fix = {RepairVerb::LeaderEpochs, true, kEpochRebuildHow}},
     .variants =
         {{.variant = "empty",
           .message = {CORE_TEXT(
               "core",
               "leader-epoch-checkpoint has no entries, but the log contains leader epochs up to {newestEpoch}.")}},
          {.variant = "no-batches",
           .message = {CORE_TEXT(
               "core", "leader-epoch-checkpoint is missing or empty, but the log has records in tiered storage.")}},
          {.variant = "not-yet-written",
           .cause = CORE_TEXT(
               "core", "The broker had not yet written this file when it stopped or when the files were copied."),
           .effect = BrokerEffect::Repairs},
          {.variant = "tiered",
           .effect = BrokerEffect::MakesWorse,
           .inService = CORE_TEXT(
               "core", "Startup does not restore the leader epochs of the records in tiered storage. If this "
                       "replica becomes the leader, it will delete those remote segments."),
           .traits = Trait::OutlivesFetching,
           .consequence = {CORE_TEXT("core", "The records of {dir} in tiered storage can be lost.")}},
          {.variant = "all-deleted",
           .cause = CORE_TEXT("core", "Retention or a delete request deleted all records, and the broker has not "
                                      "checkpointed the new log start offset.")},
          {.variant = "not-copied", .cause = CORE_TEXT("core", "Only the segment files were copied.")}}},
    {.info = {"lepoch-mismatch-batches", Depth::Walk,
              CORE_TEXT("core", "leader-epoch-checkpoint does not match the log"),
              CORE_TEXT("core", "The file records the start offset of each leader epoch, and replicas use it to decide "
                                "where to truncate. Its entries differ from the epochs stored in the batches."),
              "health checks 8"},
     .facts = {kLogBatchPosition,
               kLogEpoch,
               kEpochOfEntry,
               {"segment", FactKind::LogOffset, CORE_TEXT("core", "Segment of the batch")},
               {"offset", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT_N("core",
                                      "leader-epoch-checkpoint does not match %n batches, the first at offset "
                                      "{offset}: the batch has epoch {leaderEpoch}, but the file has epoch {epoch}."),
                          "leader-epoch-checkpoint does not match the batch at offset {offset}: the batch has epoch "
                          "{leaderEpoch}, but the file has epoch {epoch}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kEpochDivergence,
              .fix = kEpochRebuild},
     .variants = {{.variant = "no-entry",
                   .message =
                       {CORE_TEXT_N("core",
                                    "leader-epoch-checkpoint does not match %n batches, the first at offset {offset}: "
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
