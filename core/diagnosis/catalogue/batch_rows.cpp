// Catalogue rows of batch headers and the records inside a batch (health checks 5).
// batch_shape_check.cpp in core/diagnosis/log raises those about headers, and records_check.cpp those about records.

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr FactSpec kBatchDeclared{"recordsCount", FactKind::Number, TR("Record count in the header")};
constexpr FactSpec kBatchDecoded{"recordsRead", FactKind::Count, TR("Records read")};
constexpr FactSpec kBatchFirstHorizon{"firstDeleteHorizon", FactKind::Time, TR("Earliest delete horizon")};
constexpr FactSpec kBatchLastHorizon{"lastDeleteHorizon", FactKind::Time, TR("Latest delete horizon")};
constexpr const char* kBatchClientBug = TR("A bug in the producer's client library.");
constexpr const char* kBatchUnreadable =
    TR("The broker serves the batch without decoding it. Consumers can fail on it, and so can the log "
       "cleaner in a compacted topic.");
constexpr const char* kBatchWrongOffsets =
    TR("The broker serves the batch unchanged, so consumers can see wrong or duplicate offsets.");
constexpr FixSpec kBatchNoRepair{
    .how = TR("The stored batches cannot be repaired. Fix or upgrade the client that wrote them.")};

CORE_TABLE CheckRow kBatchShapeRows[] = {
    {.info = {"batch-last-delta-invalid", Depth::Walk, TR("Invalid last offset delta"),
              TR("The last offset delta determines how many offsets a batch occupies. If it is negative "
                 "or too small for the record count, different records share an offset."),
              "health checks 5"},
     .facts =
         {kLogPosition, kLogBaseOffset, kBatchDeclared, {"lastOffsetDelta", FactKind::Number, TR("Last offset delta")}},
     .text = {.message = {TR_N("Invalid last offset delta in %n batches of segment {segment}, the first at "
                               "position {position}: {lastOffsetDelta} with a record count of {recordsCount}."),
                          "Invalid last offset delta in the batch at position {position} of segment {segment}: "
                          "{lastOffsetDelta} with a record count of {recordsCount}."},
              .cause =
                  TR("A third-party client wrote to a broker older than Kafka 1.1. Newer brokers reject such batches."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kBatchWrongOffsets,
              .fix = kBatchNoRepair}},
    {.info = {"batch-empty", Depth::Walk, TR("Empty batch"),
              TR("Log compaction keeps the header of an emptied batch to preserve a producer's last sequence "
                 "number or the last offset. Clients must skip it, but some old clients get stuck."),
              "health checks 5"},
     .traits = Trait::DependsOnSettings,
     .lesson = 9,
     .facts = {kLogPosition, kLogBaseOffset, kLogLastOffset},
     .text = {.message = {TR_N("Normal: log compaction left %n empty batches in segment {segment}, the "
                               "first at position {position}."),
                          "Normal: log compaction left an empty batch in segment {segment} at position {position}."},
              .cause = TR("Log compaction."),
              .effect = BrokerEffect::Normal,
              .inService = TR("Brokers and current clients skip empty batches.")}},
    {.info = {"batch-attributes-unknown-bits", Depth::Walk, TR("Unknown batch attributes"),
              TR("The batch sets attribute bits that no known Kafka version defines. The CRC covers "
                 "them, so they were written that way. Consumers ignore them."),
              "health checks 5"},
     .traits = Trait::Routine,
     .facts = {kLogPosition, {"attributes", FactKind::Number, TR("Attributes")}},
     .text = {.message = {TR_N("Unknown attribute bits in %n batches of segment {segment}, the first at "
                               "position {position}: the attributes field is {attributes}."),
                          "Unknown attribute bits in the batch at position {position} of segment {segment}: the "
                          "attributes field is {attributes}."},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Brokers and clients use only the lowest seven bits."),
              .fix = kLogNoFix}},
    {.info = {"ts-delete-horizon", Depth::Walk, TR("Delete horizon"),
              TR("Log compaction marks a batch with the time after which its tombstones or its "
                 "transaction marker may be removed. This time is stored in the base timestamp field."),
              "health checks 5"},
     .traits = Trait::DependsOnSettings,
     .lesson = 9,
     .facts = {kBatchFirstHorizon, kBatchLastHorizon},
     .text = {.message = {TR_N("Normal: %n batches in segment {segment} have delete horizons from "
                               "{firstDeleteHorizon} to {lastDeleteHorizon}."),
                          "Normal: a batch in segment {segment} has the delete horizon {firstDeleteHorizon}."},
              .cause = TR("Log compaction in Kafka 3.1 or later."),
              .effect = BrokerEffect::Normal,
              .inService = TR(
                  "The first compaction after the delete horizon removes the tombstones or the transaction marker.")}},
};

CORE_TABLE CheckRow kRecordRows[] = {
    {.info = {"batch-undecodable", Depth::Decode, TR("Undecodable records"),
              TR("The CRC is valid, so the batch is stored as it was written, but its records cannot be "
                 "decoded. Consumers fail on it, and the log cleaner marks the partition as uncleanable."),
              "health checks 5"},
     .traits = Trait::OwnBytes,
     .lesson = 2,
     .facts = {kLogPosition, kBatchDecoded, kBatchDeclared, {"codec", FactKind::Name, TR("Compression codec")}},
     .text = {.message = {TR_N("Records cannot be decoded in %n batches of segment {segment}, the first "
                               "at position {position}, although the CRC is valid."),
                          "Records cannot be decoded in the batch at position {position} of segment {segment}, "
                          "although the CRC is valid."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kBatchUnreadable,
              .fix = {RepairVerb::Salvage, false, TR("Make consumers seek past the batch, or remove it."),
                      TR("The records of the batch.")},
              .consequence = {TR("Consumers of {dir} can fail on a batch in segment {segment}.")}}},
    {.info = {"batch-count-mismatch", Depth::Decode, TR("Wrong record count"),
              TR("Consumers compare the record count in the batch header with the records they decode. "
                 "If the two differ, they fail on the batch."),
              "health checks 5"},
     .traits = Trait::OwnBytes,
     .facts = {kLogPosition, kBatchDecoded, kBatchDeclared},
     .text = {.message = {TR_N("Wrong record count in %n batches of segment {segment}, the first at position "
                               "{position}: the header declares {recordsCount}, which does not match the content."),
                          "Wrong record count in the batch at position {position} of segment {segment}: the header "
                          "declares {recordsCount}, which does not match the content."},
              .cause = kBatchClientBug,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kBatchUnreadable,
              .fix = {RepairVerb::Propose, false, TR("Make consumers seek past the batch."),
                      TR("The records of the batch.")},
              .consequence = {TR("Consumers of {dir} can fail on a batch in segment {segment}.")}}},
    {.info = {"batch-record-deltas-bad", Depth::Decode, TR("Invalid record offsets"),
              TR("Record offsets must increase and stay within the offset range of their batch. "
                 "Otherwise consumers see offsets that repeat or go back."),
              "health checks 5"},
     .traits = Trait::OwnBytes,
     .facts = {kLogPosition, kLogBaseOffset},
     .text = {.message = {TR_N("Record offsets are out of order or out of range in %n batches of "
                               "segment {segment}, the first at position {position}."),
                          "Record offsets are out of order or out of range in the batch at position {position} of "
                          "segment {segment}."},
              .cause = kBatchClientBug,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kBatchWrongOffsets,
              .fix = kBatchNoRepair}},
    {.info = {"legacy-inner-offsets", Depth::Decode, TR("Invalid inner offsets in a compressed message"),
              TR("In message formats v0 and v1, the messages inside a compressed wrapper message are numbered. "
                 "Consumers compute offsets from these numbers, so wrong numbers result in wrong offsets."),
              "health checks 5"},
     .facts = {kLogPosition,
               kLogBaseOffset,
               {"magic", FactKind::Number, TR("Magic")},
               {"innerMessages", FactKind::Count, TR("Inner messages")},
               {"first", FactKind::LogOffset},
               {"last", FactKind::LogOffset},
               {"wrapper", FactKind::LogOffset}},
     .text = {.message =
                  {TR_N("Invalid inner offsets in %n batches of segment {segment}, the first at position {position}: "
                        "the compressed message at offset {wrapper} contains offsets {first} to {last}."),
                   "Invalid inner offsets in the batch at position {position} of segment {segment}: the compressed "
                   "message at offset {wrapper} contains offsets {first} to {last}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kBatchWrongOffsets,
              .fix = kBatchNoRepair}},
    {.info = {"legacy-inner-crc", Depth::Decode, TR("CRC mismatch inside a compressed message"),
              TR("In message formats v0 and v1, each record inside a compressed wrapper message has its "
                 "own CRC. Log recovery verifies only the wrapper's, but consumers fail on the record."),
              "health checks 5"},
     .traits = Trait::OwnBytes,
     .facts = {kLogPosition,
               {"offset", FactKind::LogOffset},
               {"storedCrc", FactKind::Hex32, TR("Stored CRC")},
               {"computedCrc", FactKind::Hex32, TR("Computed CRC")}},
     .text = {.message = {TR_N("CRC mismatch in %n records inside compressed messages of segment "
                               "{segment}, the first at offset {offset} (position {position})."),
                          "CRC mismatch in the record at offset {offset}, inside the compressed message at position "
                          "{position} of segment {segment}."},
              .cause = TR("The records were corrupt before they were compressed. The wrapper's CRC is "
                          "valid, so other replicas probably have the same bytes."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker serves the record unchecked. The Java consumer fails on it "
                              "until it seeks past that offset."),
              .fix = {RepairVerb::Salvage, false,
                      TR("Make consumers seek past the corrupt records, or remove only those records."),
                      TR("The corrupt records. They leave an offset gap.")},
              .consequence = {TR("The record at offset {offset} of {dir} is corrupt.")}}},
    {.info = {"ts-max-mismatch", Depth::Decode, TR("Wrong max timestamp"),
              TR("A batch header stores the largest timestamp of its records. Time-based retention and "
                 "timestamp lookups rely on this value without verifying it."),
              "health checks 5"},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .explains = {{Explains::SameSegment, {.ids = "tidx-last-too-low tidx-last-too-high tidx-timestamp-mismatch"}}},
     .facts = {kLogPosition,
               kLogBaseOffset,
               {"maxTimestamp", FactKind::Time, TR("Max timestamp in the header")},
               {"recordsMaxTimestamp", FactKind::Time, TR("Max timestamp of the records")}},
     .text = {.message =
                  {TR_N("Wrong max timestamp in %n batches of segment {segment}, the first at position {position}: the "
                        "header has {maxTimestamp}, but the records have {recordsMaxTimestamp}."),
                   "Wrong max timestamp in the batch at position {position} of segment {segment}: the header has "
                   "{maxTimestamp}, but the records have {recordsMaxTimestamp}."},
              .cause = kBatchClientBug,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("Time-based retention and timestamp lookups use the value in the header."),
              .fix = kBatchNoRepair}},
    {.info = {"compacted-leftover-tombstones", Depth::Decode, TR("Tombstones"),
              TR("A record with a null value marks its key as deleted. Log compaction keeps it for "
                 "delete.retention.ms so that consumers can see the deletion. Since Kafka 3.1, the "
                 "first compaction stores that deadline in the batch as the delete horizon."),
              "health checks 6"},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .lesson = 9,
     .facts = {kLogPosition, kLogBaseOffset, kBatchFirstHorizon, kBatchLastHorizon, {"withHorizon", FactKind::Count}},
     .text =
         {.message = {TR_N("Normal: segment {segment} contains %n tombstones ({withHorizon} with a delete horizon)."),
                      "Normal: segment {segment} contains %n tombstone ({withHorizon} with a delete horizon)."},
          .cause = TR("Keys were deleted."),
          .effect = BrokerEffect::Normal,
          .inService = TR("A tombstone survives its first compaction. A later compaction removes it "
                          "once delete.retention.ms has passed.")}},
    {.info = {"batch-over-read-limit", Depth::Decode, TR("Batch too large to check"),
              TR("The decompressed batch is larger than Seglens reads at once. Its records were not checked."),
              "health checks 5"},
     .traits = Trait::LimitsCoverage,
     .facts = {kLogPosition, kBatchDecoded, kBatchDeclared, {"limit", FactKind::Size}},
     .text = {.message = {TR_N("Records were not checked in %n batches of segment {segment}, the first "
                               "at position {position}: the decompressed size exceeds {limit}."),
                          "Records were not checked in the batch at position {position} of segment {segment}: the "
                          "decompressed size exceeds {limit}."},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker does not limit the decompressed size of a batch."),
              .fix = kLogNoFix}},
};

} // namespace

std::span<const CheckRow> batchShapeRows()
{
    return kBatchShapeRows;
}

std::span<const CheckRow> recordRows()
{
    return kRecordRows;
}

} // namespace core
