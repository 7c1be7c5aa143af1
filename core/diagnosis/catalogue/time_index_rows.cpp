// Catalogue rows of the time index (health checks 2).

#include "core/diagnosis/catalogue/index_row_parts.h"

namespace core {

namespace {

constexpr const char* kTimeIndexSection = "health checks 2";

constexpr FactSpec kTidxMaxTimestamp = {"maxTimestamp", FactKind::Time, TR("Largest timestamp of the segment")};
constexpr FactSpec kTidxLogModified = {"logModified", FactKind::Time, TR("Modification time of the .log file")};
constexpr FactSpec kTidxRetention = {"retention", FactKind::Duration};
constexpr FactSpec kTidxEntries = {"entries", FactKind::Count, TR("Entries")};
constexpr FactSpec kTidxZeroEntries = {"zeroEntries", FactKind::Count, TR("Trailing zero entries")};
constexpr FactSpec kTidxEntry = {"entry", FactKind::Count, TR("Index entry")};
constexpr FactSpec kTidxEntryTimestamp = {"entryTimestamp", FactKind::Time, TR("Timestamp in the entry")};
constexpr FactSpec kTidxEntryOffset = {"entryOffset", FactKind::LogOffset, TR("Offset in the entry")};

constexpr FixSpec kTidxRebuild = {RepairVerb::RebuildIndexes, true, TR("Rebuild each affected index from the log.")};
constexpr const char* kTidxTrusted = TR("Timestamp lookups use the index without validating it.");
constexpr const char* kTidxUsesFileTime = TR(
    "Retention and timestamp lookups use the modification time of the .log file as the segment's largest timestamp.");
constexpr Sentence kTidxZeros = {TR("The time index of segment {segment} ends in zeros, which the "
                                    "broker reads as 1970. Timestamp lookups can skip the segment.")};

constexpr FindingText kTidxFileExpired = {
    .variant = "expired",
    .effect = BrokerEffect::MakesWorse,
    .inService =
        TR("The .log file was modified at {logModified} and retention.ms is {retention}. Retention deletes the "
           "segment as soon as it is the oldest, although it has a record from {maxTimestamp}.")};
constexpr FindingText kTidxFileExpiredByDefault = {
    .variant = "expired-by-default",
    .effect = BrokerEffect::MakesWorse,
    .inService = TR("The .log file was modified at {logModified} and retention.ms is {retention} (assumed). Retention "
                    "deletes the segment as soon as it is the oldest, although it has a record from {maxTimestamp}.")};
constexpr FindingText kTidxZerosExpired = {
    .variant = "expired",
    .message = {TR("The time index of segment {segment} ends in zeros, which the broker reads as 1970. "
                   "Retention can delete the segment at its next check.")},
    .effect = BrokerEffect::MakesWorse,
    .inService = TR("Unless the index is rebuilt, retention deletes the segment as soon as it is the oldest.")};
constexpr FindingText kTidxDeletedEarly = {
    .variant = "deleted-early",
    .effect = BrokerEffect::MakesWorse,
    .inService = TR("Retention counts the segment's age from {entryTimestamp} and can delete it too early.")};
constexpr FindingText kTidxDeletedLate = {
    .variant = "deleted-late",
    .effect = BrokerEffect::LeavesIt,
    .inService = TR("Time-based retention counts the segment's age from {entryTimestamp}, so it can "
                    "keep this and all later segments too long.")};
constexpr FindingText kTidxNoTimestamps = {
    .variant = "no-timestamps",
    .message = {
        TR("Wrong time index: it ends at {entryTimestamp}, but no valid batch of segment {segment} has a timestamp.")}};

CORE_TABLE CheckRow kTimeIndexRows[] = {
    {.info = {"tidx-missing", Depth::Walk, TR("Missing time index"),
              TR("Unless it runs log recovery, the broker replaces a missing .timeindex with an empty file. Retention "
                 "then uses the modification time of the .log file, which can change when the file is copied."),
              kTimeIndexSection},
     .traits = Trait::MissingIndex,
     .facts = {kTidxMaxTimestamp, kTidxLogModified, kTidxRetention},
     .text = {.message = {TR("Missing time index: segment {segment} has no .timeindex file, although it "
                             "has a record from {maxTimestamp}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxUsesFileTime,
              .fix = {RepairVerb::RebuildIndexes, true,
                      TR("Rebuild the index from the log, preserving the modification time of the .log file.")}},
     .variants = {kTidxFileExpired,
                  kTidxFileExpiredByDefault,
                  {.variant = "empty-segment",
                   .message = {TR("Normal: the empty active segment {segment} has no .timeindex file.")},
                   .cause = TR("The broker has not created the file yet."),
                   .effect = BrokerEffect::Normal},
                  {.variant = "no-timestamps",
                   .message = {TR(
                       "Normal: segment {segment} has no .timeindex file, and no timestamps were found in it.")},
                   .cause = TR("The segment predates Kafka 0.10.1, or its empty time index was not copied."),
                   .effect = BrokerEffect::Normal}}},
    {.info = {"tidx-empty-but-timestamps", Depth::Walk, TR("Empty time index"),
              TR("A closed segment's time index ends with its largest timestamp. If the index is empty, "
                 "retention uses the modification time of the .log file instead."),
              kTimeIndexSection},
     .facts = {kTidxMaxTimestamp, kTidxLogModified, kTidxRetention},
     .text = {.message = {TR(
                  "Empty time index: segment {segment} has timestamps up to {maxTimestamp} but no index entries.")},
              .cause = TR("The broker recreated a missing .timeindex as an empty file."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxUsesFileTime,
              .fix = kTidxRebuild},
     .variants = {kTidxFileExpired, kTidxFileExpiredByDefault}},
    {.info = {"tidx-size-not-multiple", Depth::Glance, TR("Incomplete time index"),
              TR("Time index entries are 12 bytes long. Trailing bytes indicate an interrupted write, "
                 "so the last entry, which retention relies on, may be missing."),
              kTimeIndexSection},
     .traits = Trait::OwnBytes,
     .facts = {{"fileSize", FactKind::Size, TR("File size")}, {"surplusBytes", FactKind::Count, TR("Trailing bytes")}},
     .text = {.message = {TR(
                  "Incomplete time index in segment {segment}: its size, {fileSize}, is not a multiple of 12.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker uses the complete entries and ignores the trailing bytes."),
              .fix = kTidxRebuild}},
    {.info = {"tidx-zero-tail-active", Depth::Glance, TR("Preallocated time index of the active segment"),
              TR("The active segment's time index is preallocated with zeros and trimmed at a clean "
                 "shutdown. If the clean shutdown file exists and the zeros remain, the broker dates "
                 "the segment to 1970 and retention can delete it."),
              kTimeIndexSection},
     .traits = Trait::Preallocated | Trait::MisplacesLogEnd | Trait::TitleNamesSegment,
     .explains = {{Explains::SameSegment, {.ids = "idx-zero-tail-active"}}},
     .lesson = 4,
     .facts = {kTidxEntries, kTidxZeroEntries, {"indexSize", FactKind::Size}},
     .text = {.message = kTidxZeros,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = {RepairVerb::RebuildIndexes, true,
                      TR("Rebuild the index and force log recovery at the next startup.")}},
     .variants =
         {kTidxZerosExpired,
          {.variant = "preallocated",
           .message = {TR(
               "Normal: the time index of the active segment is preallocated ({indexSize}) and ends in zeros.")},
           .cause = TR("The broker is running, or it did not shut down cleanly."),
           .effect = BrokerEffect::Normal},
          kZerosOfEmptySegment,
          kZerosBlockWrites,
          {.variant = "deleted-dir",
           .cause = TR("The broker does not trim indexes in a -delete or -stray directory.")}}},
    {.info = {"tidx-zero-tail-inactive", Depth::Walk, TR("Time index ends in zeros"),
              TR("The broker takes a segment's largest timestamp from its last time index entry. Zeros mean "
                 "1970, so time-based retention treats the segment as expired, however new its records are."),
              kTimeIndexSection},
     .explains = {{Explains::SameSegment, {.ids = "idx-zero-tail-inactive idx-all-zero"}}},
     .lesson = 4,
     .facts = {kTidxEntries, kTidxZeroEntries},
     .text =
         {.message = kTidxZeros, .effect = BrokerEffect::DoesNotNotice, .inService = kTidxTrusted, .fix = kTidxRebuild},
     .variants = {kTidxZerosExpired}},
    {.info = {"tidx-last-ts-below-first", Depth::Walk, TR("Time index ends before its first timestamp"),
              TR("Timestamps in a time index must increase. Retention and timestamp lookups treat the "
                 "last one as the segment's largest."),
              kTimeIndexSection},
     .facts =
         {kTidxEntry, kTidxEntryTimestamp, kTidxEntryOffset, kTidxMaxTimestamp, {"firstTimestamp", FactKind::Time}},
     .text = {.message = {TR("Corrupt time index in segment {segment}: its last timestamp, "
                             "{entryTimestamp}, is earlier than its first, {firstTimestamp}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = kTidxRebuild},
     .variants = {kTidxDeletedEarly, kTidxDeletedLate}},
    {.info = {"tidx-ts-not-increasing", Depth::Walk, TR("Timestamps out of order in the time index"),
              TR("Timestamp lookups use binary search, which needs increasing timestamps. Otherwise they can return "
                 "wrong offsets. A race condition before Kafka 4.0.1 can write such entries (KAFKA-19407)."),
              kTimeIndexSection},
     .traits = Trait::OwnBytes,
     .facts = {kTidxEntry, kTidxEntryTimestamp, kTidxEntryOffset},
     .text = {.message = {TR_N("Corrupt time index: the timestamp of entry {entry}, {entryTimestamp}, "
                               "is out of order. %n entries are affected."),
                          "Corrupt time index: the timestamp of entry {entry}, {entryTimestamp}, is out of order."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = kTidxRebuild}},
    {.info = {"tidx-offset-decreasing", Depth::Walk, TR("Offsets out of order in the time index"),
              TR("Offsets in a time index must not decrease. Appends to the active segment can fail if "
                 "the offset of its last entry is too high."),
              kTimeIndexSection},
     .traits = Trait::OwnBytes,
     .facts = {kTidxEntry,
               kTidxEntryTimestamp,
               kTidxEntryOffset,
               {"offsetBefore", FactKind::LogOffset},
               {"offsetAfter", FactKind::LogOffset}},
     .text = {.message =
                  {TR_N("Corrupt time index: at entry {entry}, the offsets go back from {offsetBefore} "
                        "to {offsetAfter}. %n entries are affected."),
                   "Corrupt time index: at entry {entry}, the offsets go back from {offsetBefore} to {offsetAfter}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = kTidxRebuild},
     .variants = {{.variant = "blocks-appends",
                   .inService = TR(
                       "The last entry is beyond the log end offset, so appends and replication can fail.")}}},
    {.info = {"tidx-offset-below-base", Depth::Walk, TR("Time index entry below the base offset"),
              TR("A segment has no offsets below its base offset. Timestamp lookups that use such an "
                 "entry can return wrong offsets."),
              kTimeIndexSection},
     .facts = {kTidxEntry, kTidxEntryTimestamp, kTidxEntryOffset},
     .text = {.message =
                  {TR_N("Corrupt time index: entry {entry} has offset {entryOffset}, but the segment "
                        "starts at {segment}. %n entries are affected."),
                   "Corrupt time index: entry {entry} has offset {entryOffset}, but the segment starts at {segment}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = kTidxRebuild}},
    {.info = {"tidx-offset-not-in-log", Depth::Walk, TR("Time index refers to a missing offset"),
              TR("Each entry records the offset at which a timestamp was first reached. If no batch "
                 "contains that offset, the index is from another version of the segment."),
              kTimeIndexSection},
     .traits = Trait::DanglingEntry,
     .facts = {kTidxEntry, kTidxEntryTimestamp, kTidxEntryOffset},
     .text =
         {.message = {TR_N("Stale time index: entry {entry} has offset {entryOffset}, which is not in "
                           "segment {segment}. %n entries are affected."),
                      "Stale time index: entry {entry} has offset {entryOffset}, which is not in segment {segment}."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = kTidxTrusted,
          .fix = kTidxRebuild}},
    {.info = {"tidx-timestamp-mismatch", Depth::Walk, TR("Time index does not match the log"),
              TR("Each entry holds the largest timestamp so far and an offset in the batch that reached "
                 "it. If the log disagrees, timestamp lookups can return wrong offsets."),
              kTimeIndexSection},
     .facts = {kTidxEntry,
               kTidxEntryTimestamp,
               kTidxEntryOffset,
               {"logTimestamp", FactKind::Time},
               {"rightOffset", FactKind::LogOffset}},
     .text = {.message =
                  {TR_N("Time index mismatch: entry {entry} has timestamp {entryTimestamp} for offset {entryOffset}, "
                        "but the largest timestamp up to that point is {logTimestamp}. %n entries are affected."),
                   "Time index mismatch: entry {entry} has timestamp {entryTimestamp} for offset {entryOffset}, but "
                   "the largest timestamp up to that point is {logTimestamp}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = kTidxRebuild},
     .variants = {{.variant = "later-batch",
                   .message = {TR("Time index mismatch: entry {entry} has offset {entryOffset}, but its timestamp, "
                                  "{entryTimestamp}, is already reached at offset {rightOffset}.")}}}},
    {.info = {"tidx-last-too-low", Depth::Walk, TR("Time index ends too early"),
              TR("The broker takes a segment's largest timestamp from its last time index entry. If "
                 "that is too old, timestamp lookups miss the newer records, and retention can delete "
                 "the segment too early."),
              kTimeIndexSection},
     .facts = {kTidxEntry, kTidxEntryTimestamp, kTidxEntryOffset, kTidxMaxTimestamp},
     .text = {.message = {TR("The time index of segment {segment} ends too early. It ends at "
                             "{entryTimestamp}, but the largest record timestamp is {maxTimestamp}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kTidxTrusted,
              .fix = kTidxRebuild},
     .variants = {kTidxNoTimestamps, kTidxDeletedEarly}},
    {.info = {"tidx-last-too-high", Depth::Walk, TR("Time index ends too late"),
              TR("Time-based retention uses a segment's last time index entry. If that is newer than "
                 "every record, this and all later segments can be kept too long."),
              kTimeIndexSection},
     .facts = {kTidxEntry, kTidxEntryTimestamp, kTidxEntryOffset, kTidxMaxTimestamp},
     .text = {.message = {TR("The time index of segment {segment} ends too late. It ends at "
                             "{entryTimestamp}, but the largest record timestamp is {maxTimestamp}.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = kTidxRebuild},
     .variants = {kTidxNoTimestamps, kTidxDeletedLate}},
};

} // namespace

std::span<const CheckRow> timeIndexRows()
{
    return kTimeIndexRows;
}

} // namespace core
