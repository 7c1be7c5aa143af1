// Catalogue rows of the transaction index (health checks 3).

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kTxnIndexSection = "health checks 3";

constexpr FactSpec kXidxEntry = {"entry", FactKind::Count, TR("Index entry")};
constexpr FactSpec kXidxProducerId = {"producerId", FactKind::Number, TR("Producer ID")};
constexpr FactSpec kXidxFirstOffset = {"firstOffset", FactKind::LogOffset, TR("First offset of the transaction")};
constexpr FactSpec kXidxLastOffset = {"lastOffset", FactKind::LogOffset, TR("Last offset of the transaction")};
constexpr FactSpec kXidxLastStableOffset = {"lastStableOffset", FactKind::LogOffset, TR("Last stable offset")};

constexpr FixSpec kXidxRebuild = {RepairVerb::RebuildTxnIndex, true, TR("Rebuild the transaction index from the log.")};
constexpr const char* kXidxTrusted = TR("The broker uses the index to tell read_committed consumers "
                                        "which records to skip, without comparing it with the log.");

CORE_TABLE CheckRow kTxnIndexRows[] = {
    {.info = {"xidx-size-not-multiple", Depth::Glance, TR("Incomplete transaction index"),
              TR("Transaction index entries are 34 bytes long. An incomplete entry hides an aborted "
                 "transaction from consumers and misaligns any entries appended after it."),
              kTxnIndexSection},
     .facts = {{"fileSize", FactKind::Size, TR("File size")}, {"surplusBytes", FactKind::Count, TR("Trailing bytes")}},
     .text = {.message = {TR(
                  "Incomplete transaction index in segment {segment}: its size, {fileSize}, is not a multiple of 34.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild},
     .variants = {{.variant = "active",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR("The broker appends the next aborted transaction after the trailing "
                                   "bytes, so all new entries are misread.")}}},
    {.info = {"xidx-bad-version", Depth::Glance, TR("Unknown transaction index version"),
              TR("Every entry must have version 0. The broker reads all entries at startup, and another "
                 "version can make startup fail."),
              kTxnIndexSection},
     .facts = {kXidxEntry,
               kXidxProducerId,
               kXidxFirstOffset,
               kXidxLastOffset,
               kXidxLastStableOffset,
               {"version", FactKind::Number}},
     .text = {.message =
                  {TR_N("Corrupt transaction index in segment {segment}: entry {entry} has version "
                        "{version} instead of 0. %n entries are affected."),
                   "Corrupt transaction index in segment {segment}: entry {entry} has version {version} instead of 0."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild},
     .variants = {{.variant = "rejected", .effect = BrokerEffect::WillNotStart}}},
    {.info = {"xidx-last-below-base", Depth::Glance, TR("Transaction index entry below the base offset"),
              TR("Each entry refers to an ABORT marker in its own segment. An entry below the base offset "
                 "triggers log recovery of the segment, which also deletes later producer snapshots."),
              kTxnIndexSection},
     .facts = {kXidxEntry, kXidxProducerId, kXidxFirstOffset, kXidxLastOffset, kXidxLastStableOffset},
     .text = {.message = {TR_N("Corrupt transaction index: entry {entry} ends at offset {lastOffset}, "
                               "but the segment starts at {segment}. %n entries are affected."),
                          "Corrupt transaction index: entry {entry} ends at offset {lastOffset}, but the segment "
                          "starts at {segment}."},
              .effect = BrokerEffect::Repairs,
              .fix = kXidxRebuild},
     .variants = {{.variant = "corrupt-log", .effect = BrokerEffect::MakesWorse}}},
    {.info = {"xidx-last-not-increasing", Depth::Glance, TR("Transaction index out of order"),
              TR("Entries are sorted by the offset of their ABORT marker. An entry that is out of order "
                 "is wrong or duplicated."),
              kTxnIndexSection},
     .facts = {kXidxEntry,
               kXidxProducerId,
               kXidxFirstOffset,
               kXidxLastOffset,
               kXidxLastStableOffset,
               {"offsetBefore", FactKind::LogOffset},
               {"offsetAfter", FactKind::LogOffset}},
     .text = {.message = {TR_N("Corrupt transaction index in segment {segment}: at entry {entry}, the last offsets go "
                               "from {offsetBefore} to {offsetAfter} instead of increasing. %n entries are affected."),
                          "Corrupt transaction index in segment {segment}: at entry {entry}, the last offsets go from "
                          "{offsetBefore} to {offsetAfter} instead of increasing."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild}},
    {.info = {"xidx-range-inverted", Depth::Glance, TR("Invalid offset range in the transaction index"),
              TR("A transaction cannot start after its ABORT marker. With such an entry, read_committed "
                 "consumers can see aborted records."),
              kTxnIndexSection},
     .facts = {kXidxEntry, kXidxProducerId, kXidxFirstOffset, kXidxLastOffset, kXidxLastStableOffset},
     .text = {.message = {TR_N("Corrupt transaction index in segment {segment}: entry {entry} starts at offset "
                               "{firstOffset}, but ends at the lower offset {lastOffset}. %n entries are affected."),
                          "Corrupt transaction index in segment {segment}: entry {entry} starts at offset "
                          "{firstOffset}, but ends at the lower offset {lastOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild}},
    {.info = {"xidx-no-marker", Depth::Walk, TR("Transaction index does not match the log"),
              TR("read_committed consumers skip the records that the transaction index lists as "
                 "aborted. A wrong entry can make them skip committed records."),
              kTxnIndexSection},
     .facts = {kXidxEntry,
               kXidxProducerId,
               kXidxFirstOffset,
               kXidxLastOffset,
               kXidxLastStableOffset,
               {"expectedFirstOffset", FactKind::LogOffset, TR("First offset according to the log")}},
     .text = {.message = {TR_N("Wrong transaction index: entry {entry} lists an abort at offset "
                               "{lastOffset}, but producer {producerId} has no ABORT marker there. %n "
                               "entries are affected."),
                          "Wrong transaction index: entry {entry} lists an abort at offset {lastOffset}, but producer "
                          "{producerId} has no ABORT marker there."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild},
     .variants = {{.variant = "starts-early",
                   .message =
                       {TR_N("Wrong transaction index: entry {entry} says that an aborted transaction starts at "
                             "offset {firstOffset}, but it starts at {expectedFirstOffset}. %n entries are "
                             "affected."),
                        "Wrong transaction index: entry {entry} says that an aborted transaction starts at offset "
                        "{firstOffset}, but it starts at {expectedFirstOffset}."}}}},
    {.info = {"xidx-missing-entry", Depth::Walk, TR("Aborted transaction missing from the index"),
              TR("Consumers learn about aborted transactions only from the transaction index. If a "
                 "transaction is missing from the index, they read it as committed, without any error."),
              kTxnIndexSection},
     .traits = Trait::OutlivesFetching,
     .facts = {kXidxProducerId,
               kXidxFirstOffset,
               {"markerOffset", FactKind::LogOffset, TR("Offset of the transaction marker")},
               {"indexedOffset", FactKind::LogOffset}},
     .text =
         {.message = {TR_N("The transaction index of segment {segment} lacks %n aborted transactions "
                           "(first: producer {producerId}, offsets {firstOffset} to {markerOffset})."),
                      "The transaction index of segment {segment} lacks 1 aborted transaction (producer {producerId}, "
                      "offsets {firstOffset} to {markerOffset})."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = kXidxTrusted,
          .fix = kXidxRebuild},
     .variants =
         {{.variant = "no-file",
           .message =
               {TR_N("Missing transaction index: segment {segment} has %n aborted transactions (first: "
                     "producer {producerId}, offsets {firstOffset} to {markerOffset})."),
                "Missing transaction index: segment {segment} has 1 aborted transaction (producer {producerId}, "
                "offsets {firstOffset} to {markerOffset})."}},
          {.variant = "starts-late",
           .message = {TR_N("Wrong transaction index: an aborted transaction starts at offset {firstOffset}, not "
                            "{indexedOffset} (%n entries affected)."),
                       "Wrong transaction index: an aborted transaction starts at offset {firstOffset}, not "
                       "{indexedOffset}."}}}},
    {.info = {"xidx-lso-wrong", Depth::Walk, TR("Wrong last stable offset in the transaction index"),
              TR("An entry's last stable offset tells the broker when to stop searching for aborted transactions. If "
                 "it is too high, some transactions can be missed; if it is too low, the search only takes longer."),
              kTxnIndexSection},
     .facts = {kXidxEntry,
               kXidxProducerId,
               kXidxFirstOffset,
               kXidxLastOffset,
               kXidxLastStableOffset,
               {"expectedLastStableOffset", FactKind::LogOffset, TR("Last stable offset according to the log")}},
     .text = {.message = {TR_N("Wrong transaction index in segment {segment}: entry {entry} has last stable offset "
                               "{lastStableOffset} instead of {expectedLastStableOffset}. %n entries are affected."),
                          "Wrong transaction index in segment {segment}: entry {entry} has last stable offset "
                          "{lastStableOffset} instead of {expectedLastStableOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild},
     .variants = {{.variant = "as-written",
                   .message = {TR("Normal before Kafka 2.2.1: entry {entry} in the transaction index of "
                                  "segment {segment} has a low last stable offset. Reads are correct.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"xidx-beyond-log", Depth::Glance, TR("Transaction index entry beyond the last offset"),
              TR("Each entry refers to an ABORT marker in its own segment. An entry beyond the last "
                 "offset is from another version of the segment."),
              kTxnIndexSection},
     .traits = Trait::DanglingEntry,
     .facts = {kXidxEntry,
               kXidxProducerId,
               kXidxFirstOffset,
               kXidxLastOffset,
               kXidxLastStableOffset,
               {"segmentLastOffset", FactKind::LogOffset, TR("Last offset of the segment")}},
     .text = {.message = {TR_N("Stale transaction index: entry {entry} has offset {lastOffset}, but segment "
                               "{segment} has no offset above {segmentLastOffset}. %n entries are affected."),
                          "Stale transaction index: entry {entry} has offset {lastOffset}, but segment {segment} has "
                          "no offset above {segmentLastOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kXidxTrusted,
              .fix = kXidxRebuild}},
    {.info = {"xidx-empty-file", Depth::Glance, TR("Empty transaction index"),
              TR("A segment without aborted transactions needs no transaction index. An empty file is harmless."),
              kTxnIndexSection},
     .text = {.message = {TR("Normal: the transaction index of segment {segment} is empty.")},
              .cause = TR("Log recovery found no aborted transactions."),
              .effect = BrokerEffect::Normal}},
};

} // namespace

std::span<const CheckRow> txnIndexRows()
{
    return kTxnIndexRows;
}

} // namespace core
