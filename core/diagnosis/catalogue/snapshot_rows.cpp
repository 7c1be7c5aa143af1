// Catalogue rows of producer snapshots (health checks 7).

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kSnapshotSection = "health checks 7";

constexpr FactSpec kPsnapProducerId = {"producerId", FactKind::Number, TR("Producer ID")};

constexpr FixSpec kPsnapRebuild = {RepairVerb::RebuildSnapshots, true,
                                   TR("Rebuild the producer snapshot from the log.")};

/// The first local segment of a tiered log is about to be recovered without its snapshot.
constexpr FindingText withoutTieredSnapshot(Sentence message)
{
    return {.variant = "tiered",
            .message = message,
            .effect = BrokerEffect::MakesWorse,
            .inService =
                TR("Without this snapshot, log recovery loses track of transactions that began in tiered segments."),
            .fix = {.how = TR("Before the broker starts, replace the file with a copy from "
                              "another replica, or with the producer snapshot of the previous "
                              "segment in tiered storage.")},
            .consequence = {TR("read_committed consumers of {dir} can get aborted records.")}};
}

CORE_TABLE CheckRow kSnapshotRows[] = {
    {.info = {"psnap-corrupt", Depth::Glance, TR("Corrupt producer snapshot"),
              TR("The broker cannot load producer state from a corrupt snapshot. It falls back to an "
                 "older one and has to replay more of the log."),
              kSnapshotSection},
     .facts = {{"fileSize", FactKind::Size, TR("File size")},
               {"storedCrc", FactKind::Hex32, TR("Stored CRC")},
               {"computedCrc", FactKind::Hex32, TR("Computed CRC")},
               {"minimum", FactKind::Size},
               {"version", FactKind::Number},
               {"declared", FactKind::Number}},
     .text =
         {.message = {TR(
              "Corrupt producer snapshot: {file} fails its CRC check (stored {storedCrc}, computed {computedCrc}).")},
          .effect = BrokerEffect::Repairs,
          .inService = TR("The broker deletes a corrupt snapshot when it tries to load it."),
          .fix = kPsnapRebuild},
     .variants = {{.variant = "too-short",
                   .message = {TR(
                       "Incomplete producer snapshot: the size of {file} is {fileSize}; the minimum is {minimum}.")}},
                  withoutTieredSnapshot({}),
                  {.variant = "version",
                   .message = {TR("Corrupt producer snapshot: {file} has version {version} instead of 1.")}},
                  {.variant = "entry-count",
                   .message = {TR("Corrupt producer snapshot: {file} has an entry count of {declared}, "
                                  "which does not match its size of {fileSize}.")}}}},
    {.info = {"psnap-ahead-of-leo", Depth::Walk, TR("Producer snapshot beyond the log end offset"),
              TR("The broker discards snapshots beyond the log end offset. Such a snapshot shows that "
                 "the log used to be longer."),
              kSnapshotSection},
     .traits = Trait::BeyondLogEnd,
     .facts = {{"logEnd", FactKind::LogOffset, TR("Log end offset")}},
     .text = {.message = {TR(
                  "Producer snapshot {file} is beyond log end offset {logEnd}, so the log used to be longer.")},
              .effect = BrokerEffect::Repairs,
              .fix = {.how = TR("Nothing to do.")}}},
    {.info = {"psnap-below-start", Depth::Glance, TR("Obsolete producer snapshot"),
              TR("The broker does not need snapshots at or below the log start offset. It deletes them at startup."),
              kSnapshotSection},
     .facts = {{"startOffset", FactKind::LogOffset}},
     .text = {.message = {TR("Normal: producer snapshot {file} is at or below log start offset "
                             "{startOffset} and is no longer needed.")},
              .cause = TR("Retention or a DeleteRecords request advanced the log start offset."),
              .effect = BrokerEffect::Normal}},
    {.info = {"psnap-stray", Depth::Glance, TR("Producer snapshot without a segment"),
              TR("A clean shutdown writes a snapshot at the log end offset, and the log later grows "
                 "past it. Kafka 2.8 and later delete such snapshots at startup."),
              kSnapshotSection},
     .traits = Trait::TitleNamesSegment,
     .text = {.message = {TR("Normal: producer snapshot {file} matches no segment and is no longer needed.")},
              .cause = TR("An earlier clean shutdown."),
              .effect = BrokerEffect::Normal}},
    {.info = {"psnap-missing-for-segment", Depth::Glance, TR("Missing producer snapshot"),
              TR("Kafka 2.8 and later keep a producer snapshot at each segment's base offset. Without "
                 "it log recovery replays more of the log, and tiered storage uploads can fail."),
              kSnapshotSection},
     .traits = Trait::OtherFiles,
     .text = {.message = {TR_N("Missing producer snapshot: segment {segment} has none, although an "
                               "earlier segment does (%n segments affected)."),
                          "Missing producer snapshot: segment {segment} has none, although an earlier segment does."},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Rebuilding producer state can take longer, and tiered storage uploads can fail."),
              .fix = {RepairVerb::RebuildSnapshots, true,
                      TR("Optionally, rebuild the producer snapshots from the log.")}},
     .variants = {{.variant = "oldest-segments",
                   .message = {TR_N("Normal: %n segments, starting with segment {segment}, have no producer "
                                    "snapshot. Kafka versions before 2.8 kept only the newest snapshots."),
                               "Normal: segment {segment} has no producer snapshot. Kafka versions before 2.8 kept "
                               "only the newest snapshots."},
                   .effect = BrokerEffect::Normal},
                  withoutTieredSnapshot({TR(
                      "Missing producer snapshot: segment {segment}, the first after tiered storage, has none.")})}},
    {.info = {"psnap-none-clean", Depth::Walk, TR("No producer snapshot after a clean shutdown"),
              TR("After a clean shutdown the broker restores producer state from snapshots. If there "
                 "are none, it assumes that the log has no producers."),
              kSnapshotSection},
     .traits = Trait::OutlivesFetching,
     .facts = {{"producers", FactKind::Count, TR("Producers")},
               {"openTransactions", FactKind::Count, TR("Open transactions")}},
     .text = {.message = {TR("No usable producer snapshot after a clean shutdown. Producer state would be "
                             "lost (producers: {producers}, open transactions: {openTransactions}).")},
              .effect = BrokerEffect::MakesWorse,
              .inService =
                  TR("Without producer state the broker can accept duplicates and no longer tracks open transactions."),
              .fix = {RepairVerb::RebuildSnapshots, true,
                      TR("Rebuild the snapshot at the log end offset, or force log recovery at the next startup.")}},
     .variants =
         {{.variant = "markers-may-be-lost",
           .fix = {RepairVerb::Propose, false,
                   TR("Restore the missing end of the log first: it may hold the markers of the open transactions. "
                      "Without them, a rebuilt snapshot blocks read_committed consumers. Without a snapshot, those "
                      "can get aborted records.")}}}},
    {.info = {"psnap-content-mismatch", Depth::Walk, TR("Producer snapshot does not match the log"),
              TR("The broker loads a snapshot without comparing it with the log. Wrong producer state "
                 "breaks the checks of sequence numbers and epochs."),
              kSnapshotSection},
     .facts = {kPsnapProducerId,
               {"storedEpoch", FactKind::Number, TR("Producer epoch in the snapshot")},
               {"logEpoch", FactKind::Number, TR("Producer epoch in the log")},
               {"storedSequence", FactKind::Number, TR("Last sequence number in the snapshot")},
               {"logSequence", FactKind::Number, TR("Last sequence number in the log")},
               {"storedLastOffset", FactKind::Number, TR("Last offset in the snapshot")},
               {"logLastOffset", FactKind::Number, TR("Last offset in the log")},
               {"storedOpenOffset", FactKind::Number, TR("Open transaction in the snapshot")},
               {"logOpenOffset", FactKind::Number, TR("Open transaction in the log")},
               {"storedCoordinatorEpoch", FactKind::Number, TR("Coordinator epoch in the snapshot")},
               {"logCoordinatorEpoch", FactKind::Number, TR("Coordinator epoch in the log")},
               {"storedTimestamp", FactKind::Number, TR("Timestamp in the snapshot")},
               {"logTimestamp", FactKind::Number, TR("Timestamp in the log")},
               {"lastOffset", FactKind::LogOffset}},
     .text = {.message = {TR_N("Producer snapshot {file} does not match the log for producer "
                               "{producerId} (%n producers affected)."),
                          "Producer snapshot {file} does not match the log for producer {producerId}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("If the broker loads this snapshot, it can reject valid batches or accept duplicates."),
              .fix = kPsnapRebuild},
     .variants =
         {{.variant = "not-in-snapshot",
           .message =
               {TR_N("Producer snapshot {file} lacks producer {producerId}, which wrote up to offset "
                     "{lastOffset} (%n producers affected)."),
                "Producer snapshot {file} lacks producer {producerId}, which wrote up to offset {lastOffset}."}},
          {.variant = "not-in-log",
           .message = {TR_N("Producer snapshot {file} lists producer {producerId}, which is not in the "
                            "log up to the snapshot's offset (%n producers affected)."),
                       "Producer snapshot {file} lists producer {producerId}, which is not in the log up to the "
                       "snapshot's offset."}}}},
    {.info = {"psnap-open-txn-stale", Depth::Walk, TR("Stale open transaction in a producer snapshot"),
              TR("A snapshot lists a transaction as open, but the transaction has already ended, or it started below "
                 "the log start offset. The broker trusts the snapshot, so the last stable offset does not advance."),
              kSnapshotSection},
     .traits = Trait::DependsOnSettings,
     .facts = {{"markerOffset", FactKind::LogOffset, TR("Offset of the transaction marker")},
               {"logStart", FactKind::LogOffset, TR("Log start offset")},
               kPsnapProducerId,
               {"producerEpoch", FactKind::Number, TR("Producer epoch")},
               {"firstOffset", FactKind::LogOffset, TR("First offset of the transaction")},
               {"entry", FactKind::Count, TR("Snapshot entry")}},
     .text =
         {.message =
              {TR_N("Stale open transaction in {file}: producer {producerId} (epoch {producerEpoch}) started it "
                    "at offset {firstOffset}, below log start offset {logStart} (%n producers affected)."),
               "Stale open transaction in {file}: producer {producerId} (epoch {producerEpoch}) started it at offset "
               "{firstOffset}, below log start offset {logStart}."},
          .effect = BrokerEffect::LeavesIt,
          .inService = TR("read_committed consumers and log compaction stop at the log start offset."),
          .fix = kPsnapRebuild,
          .consequence = {TR(
              "read_committed consumers of {dir} are blocked by a transaction whose records are gone.")}},
     .variants =
         {{.variant = "ended",
           .message =
               {TR_N("Stale open transaction in {file}: producer {producerId} started it at offset {firstOffset}, but "
                     "has a transaction marker at offset {markerOffset} (%n producers affected)."),
                "Stale open transaction in {file}: producer {producerId} started it at offset {firstOffset}, but has a "
                "transaction marker at offset {markerOffset}."},
           .inService =
               TR("If the broker loads this snapshot, read_committed consumers can stop at offset {firstOffset}.")}}},
    {.info =
         {"psnap-bad-name", Depth::Glance, TR("Invalid producer snapshot name"),
          TR("The broker parses the name of every .snapshot file as an offset. Startup fails if it is not a number."),
          kSnapshotSection},
     .text = {.message = {TR("{file} is not a valid producer snapshot name (expected OFFSET.snapshot).")},
              .cause = TR("A file was copied or renamed inside the partition directory."),
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Names, true, TR("Move the file out of the partition directory.")}}},
};

} // namespace

std::span<const CheckRow> snapshotRows()
{
    return kSnapshotRows;
}

} // namespace core
