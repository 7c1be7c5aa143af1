// Catalogue rows of the offset index (health checks 1).

#include "core/diagnosis/catalogue/index_row_parts.h"

namespace core {

namespace {

constexpr const char* kOffsetIndexSection = "health checks 1";

constexpr FactSpec kIdxLogSize = {"logSize", FactKind::Size, TR("Log size")};
constexpr FactSpec kIdxFileSize = {"fileSize", FactKind::Size, TR("File size")};
constexpr FactSpec kIdxEntry = {"entry", FactKind::Count, TR("Index entry")};
constexpr FactSpec kIdxEntryOffset = {"entryOffset", FactKind::LogOffset, TR("Offset in the entry")};
constexpr FactSpec kIdxEntryPosition = {"entryPosition", FactKind::Byte, TR("Position in the entry")};
constexpr FactSpec kIdxBaseOffset = {"baseOffset", FactKind::LogOffset, TR("Base offset")};
constexpr FactSpec kIdxEntries = {"entries", FactKind::Count, TR("Entries")};
constexpr FactSpec kIdxZeroEntries = {"zeroEntries", FactKind::Count, TR("Trailing zero entries")};
constexpr FactSpec kIdxIndexSize = {"indexSize", FactKind::Size};
constexpr FactSpec kIdxOffsetBefore = {"offsetBefore", FactKind::LogOffset, TR("Previous offset")};
constexpr FactSpec kIdxOffsetAfter = {"offsetAfter", FactKind::LogOffset, TR("Following offset")};
constexpr FactSpec kIdxPositionBefore = {"positionBefore", FactKind::Byte, TR("Previous position")};
constexpr FactSpec kIdxPositionAfter = {"positionAfter", FactKind::Byte, TR("Following position")};
constexpr FactSpec kIdxInterval = {"interval", FactKind::Count};
constexpr FactSpec kIdxEntriesNeeded = {"entriesNeeded", FactKind::Count, TR("Entries needed")};

constexpr FixSpec kIdxRebuild = {RepairVerb::RebuildIndexes, true, TR("Rebuild each affected index from the log.")};
constexpr FixSpec kIdxRebuildAndRecover = {
    RepairVerb::RebuildIndexes, true,
    TR("Check whether the log has lost records. Then rebuild the index and force log recovery at the next startup.")};
constexpr const char* kIdxScans = TR("Fetches scan the segment from the beginning. They are slower but correct.");
constexpr const char* kIdxTrusted = TR("Fetches use the index without validating it.");
constexpr const char* kIdxReusesOffsets =
    TR("The log end offset is reset to {segment}, so the broker reuses this segment's offsets for new records.");

CORE_TABLE CheckRow kOffsetIndexRows[] = {
    {.info = {"idx-missing", Depth::Walk, TR("Missing offset index"),
              TR("Except in Kafka 1.1 to 2.2, a missing .index file triggers log recovery of its segment, even after "
                 "a clean shutdown. That slows startup and truncates the segment at its first corrupt batch, if any."),
              kOffsetIndexSection},
     .traits = Trait::MissingIndex,
     .explains = {{Explains::SameSegment, {Trait::MissingIndex}}},
     .facts = {kIdxLogSize},
     .text = {.message = {TR("Missing offset index: segment {segment} ({logSize}) has no .index file.")},
              .effect = BrokerEffect::Repairs,
              .fix = kIdxRebuild},
     .variants = {{.variant = "empty-segment",
                   .message = {TR("Normal: the empty active segment {segment} has no .index file.")},
                   .cause = TR("The broker has not created the file yet."),
                   .effect = BrokerEffect::Normal},
                  {.variant = "not-recovered", .effect = BrokerEffect::DoesNotNotice, .inService = kIdxScans},
                  {.variant = "corrupt-log",
                   .message = {TR(
                       "Missing offset index: segment {segment} ({logSize}) has no .index file, and its log is "
                       "corrupt. Log recovery truncates a segment at its first corrupt batch.")},
                   .effect = BrokerEffect::MakesWorse,
                   .fix = {RepairVerb::Propose, false, TR("Repair the corrupt log first.")}}}},
    {.info = {"idx-orphan", Depth::Glance, TR("Orphaned index file"),
              TR("Each index belongs to the .log file with the same base offset. An orphaned index may "
                 "be the only evidence of a lost segment."),
              kOffsetIndexSection},
     .traits = Trait::DanglingEntry | Trait::OtherFiles,
     .facts = {kIdxFileSize},
     .text = {.message = {TR("Orphaned index file: {file} has no matching .log file.")},
              .effect = BrokerEffect::Repairs,
              .fix = {RepairVerb::Clean, false, TR("Find out why the .log file is missing, then delete the index."),
                      TR("Evidence that the segment existed.")}}},
    {.info = {"idx-size-not-multiple", Depth::Glance, TR("Incomplete offset index"),
              TR("Offset index entries are 8 bytes long. Trailing bytes indicate an interrupted write, "
                 "so the last entries may be missing or wrong."),
              kOffsetIndexSection},
     .traits = Trait::OwnBytes,
     .facts = {kIdxFileSize, {"surplusBytes", FactKind::Count, TR("Trailing bytes")}},
     .text = {.message = {TR(
                  "Incomplete offset index in segment {segment}: its size, {fileSize}, is not a multiple of 8.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker uses the complete entries and ignores the trailing bytes."),
              .fix = kIdxRebuild}},
    {.info = {"idx-last-offset-below-base", Depth::Glance, TR("Offset index ends below the base offset"),
              TR("A segment has no offsets below its base offset. An index entry below the base offset "
                 "makes offset lookups return the wrong position, so consumers can skip records."),
              kOffsetIndexSection},
     .facts = {kIdxEntry, kIdxEntryOffset, kIdxEntryPosition, kIdxBaseOffset},
     .text = {.message = {TR("Corrupt offset index: its last entry has offset {entryOffset}, but the "
                             "segment starts at {baseOffset}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxTrusted,
              .fix = kIdxRebuild}},
    {.info = {"idx-last-offset-not-above-base", Depth::Glance, TR("Offset index ends at the base offset"),
              TR("Only the first batch, at position 0, can contain the base offset. A fetch that uses "
                 "this index entry skips everything before the entry's position."),
              kOffsetIndexSection},
     .facts = {kIdxEntry, kIdxEntryOffset, kIdxEntryPosition, kIdxBaseOffset},
     .text = {.message = {TR("Corrupt offset index: its last entry maps base offset {baseOffset} to position "
                             "{entryPosition}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxTrusted,
              .fix = kIdxRebuild}},
    {.info = {"idx-zero-tail-active", Depth::Glance, TR("Preallocated offset index of the active segment"),
              TR("The active segment's index is preallocated with zeros and trimmed at a clean shutdown. If the "
                 "clean shutdown file exists and the zeros remain, the broker counts them as entries."),
              kOffsetIndexSection},
     .traits = Trait::Preallocated | Trait::MisplacesLogEnd | Trait::TitleNamesSegment,
     .lesson = 12,
     .facts = {kIdxEntries, kIdxZeroEntries, kIdxIndexSize},
     .text = {.message = {TR("Untrimmed offset index: the index of active segment {segment} "
                             "({indexSize}) ends in zeros despite a clean shutdown.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker counts the zeros as entries and rolls the segment if they "
                              "fill the index. Fetches scan this segment from the beginning."),
              .fix = kIdxRebuildAndRecover},
     .variants =
         {{.variant = "preallocated",
           .message = {TR(
               "Normal: the offset index of the active segment is preallocated ({indexSize}) and ends in zeros.")},
           .cause = TR("The broker is running, or it did not shut down cleanly."),
           .effect = BrokerEffect::Normal},
          kZerosOfEmptySegment,
          kZerosBlockWrites,
          {.variant = "deleted-dir",
           .cause = TR("The broker does not trim indexes in a -delete or -stray directory.")}}},
    {.info = {"idx-zero-tail-inactive", Depth::Glance, TR("Offset index ends in zeros"),
              TR("The broker trims an index when it rolls the segment. Remaining zeros count as entries "
                 "and make fetches scan the segment from the beginning."),
              kOffsetIndexSection},
     .lesson = 4,
     .facts = {kIdxEntries, kIdxZeroEntries, kIdxIndexSize},
     .text = {.message = {TR("Untrimmed offset index: the index of rolled segment {segment} ({indexSize}) "
                             "ends in zeros, which slows fetches.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxScans,
              .fix = kIdxRebuild},
     .variants = {{.variant = "no-entries",
                   .message = {TR("Normal: the offset index of segment {segment} is still preallocated "
                                  "({indexSize}). The segment has too few batches to need an entry.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"idx-all-zero", Depth::Walk, TR("Offset index contains only zeros"),
              TR("The log is large enough to need index entries, but the index has none. Fetches scan "
                 "the segment from the beginning."),
              kOffsetIndexSection},
     .facts = {kIdxEntries, kIdxZeroEntries, kIdxIndexSize},
     .text = {.message = {TR(
                  "The offset index of segment {segment} ({indexSize}) contains only zeros, which slows fetches.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxScans,
              .fix = kIdxRebuild}},
    {.info = {"idx-offsets-not-increasing", Depth::Glance, TR("Offsets out of order in the offset index"),
              TR("Offset lookups use binary search, which needs increasing offsets. Otherwise a fetch "
                 "can start too late in the log and skip records."),
              kOffsetIndexSection},
     .traits = Trait::OwnBytes,
     .facts = {kIdxEntry, kIdxOffsetBefore, kIdxOffsetAfter, kIdxPositionBefore, kIdxPositionAfter},
     .text = {.message =
                  {TR_N("Corrupt offset index: at entry {entry}, the offsets go from {offsetBefore} to {offsetAfter} "
                        "instead of increasing. %n entries are affected."),
                   "Corrupt offset index: at entry {entry}, the offsets go from {offsetBefore} to {offsetAfter} "
                   "instead of increasing."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxTrusted,
              .fix = kIdxRebuild}},
    {.info = {"idx-positions-not-increasing", Depth::Glance, TR("Positions out of order in the offset index"),
              TR("Positions must increase with offsets. Otherwise fetches start at the wrong place in the log."),
              kOffsetIndexSection},
     .traits = Trait::OwnBytes,
     .facts = {kIdxEntry,
               kIdxOffsetBefore,
               kIdxOffsetAfter,
               kIdxPositionBefore,
               kIdxPositionAfter,
               {"wrongOffset", FactKind::LogOffset},
               {"wrongPosition", FactKind::Byte},
               {"rightPosition", FactKind::Byte}},
     .text = {.message =
                  {TR_N("Corrupt offset index at entry {entry}: offset {offsetBefore} points to "
                        "position {positionBefore}, but the higher offset {offsetAfter} points to "
                        "{positionAfter}. %n entries are affected."),
                   "Corrupt offset index at entry {entry}: offset {offsetBefore} points to position {positionBefore}, "
                   "but the higher offset {offsetAfter} points to {positionAfter}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxTrusted,
              .fix = kIdxRebuild},
     .variants = {{.variant = "right-position-known",
                   .message = {TR("Corrupt offset index: the entry for offset {wrongOffset} points to "
                                  "position {wrongPosition} instead of {rightPosition}.")}}}},
    {.info = {"idx-position-beyond-log", Depth::Walk, TR("Offset index points past the end of the log"),
              TR("The index refers to data that is not in the log. In the active segment this can reset "
                 "the log end offset to the base offset, so offsets are reused. In a rolled segment, "
                 "fetches skip to the next segment."),
              kOffsetIndexSection},
     .traits = Trait::DanglingEntry | Trait::MisplacesLogEnd,
     .facts = {kIdxEntry, kIdxLogSize},
     .text =
         {.message =
              {TR_N("Corrupt offset index: %n entries point outside the complete batches of segment "
                    "{segment} ({logSize})."),
               "Corrupt offset index: 1 entry points outside the complete batches of segment {segment} ({logSize})."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = kIdxTrusted,
          .fix = kIdxRebuildAndRecover},
     .variants = {{.variant = "rolled",
                   .inService = TR(
                       "A fetch that starts beyond the log continues in the next segment, if there is one."),
                   .fix = kIdxRebuild},
                  {.variant = "loses-log-end", .effect = BrokerEffect::MakesWorse, .inService = kIdxReusesOffsets}}},
    {.info = {"idx-position-not-batch-start", Depth::Walk, TR("Offset index points inside a batch"),
              TR("A fetch that starts inside a batch reads invalid data. It fails with CRC or record "
                 "size errors even if the log is intact."),
              kOffsetIndexSection},
     .traits = Trait::DanglingEntry,
     .facts = {kIdxEntry,
               kIdxEntryOffset,
               kIdxEntryPosition,
               {"batchPosition", FactKind::Byte, TR("Position of the enclosing batch")}},
     .text =
         {.message = {TR_N("Corrupt offset index: entry {entry} points to position {entryPosition} of segment "
                           "{segment}, where no batch starts. %n entries are affected."),
                      "Corrupt offset index: entry {entry} points to position {entryPosition} of segment {segment}, "
                      "where no batch starts."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = kIdxTrusted,
          .fix = kIdxRebuild}},
    {.info = {"idx-entry-skips-data", Depth::Walk, TR("Offset index entry skips records"),
              TR("A fetch starts at the position given by the index. It misses any requested records "
                 "that are stored before that position."),
              kOffsetIndexSection},
     .lesson = 6,
     .facts = {kIdxEntry,
               kIdxEntryOffset,
               kIdxEntryPosition,
               {"lastOffsetBefore", FactKind::LogOffset, TR("Last offset before that position")}},
     .text = {.message = {TR_N("Corrupt offset index: entry {entry} sends a fetch for offset {entryOffset} "
                               "to position {entryPosition}, which is already past offset "
                               "{lastOffsetBefore}. %n entries are affected."),
                          "Corrupt offset index: entry {entry} sends a fetch for offset {entryOffset} to position "
                          "{entryPosition}, which is already past offset {lastOffsetBefore}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxTrusted,
              .fix = kIdxRebuild}},
    {.info = {"idx-offset-mismatch", Depth::Walk, TR("Harmless offset index mismatch"),
              TR("Kafka 2.0 to 3.9.0 and 4.0.0 index the last offset of an append, which can span "
                 "several batches; versions up to 1.1 index the first offset. kafka-dump-log.sh reports "
                 "such entries as mismatches, but lookups are correct."),
              kOffsetIndexSection},
     .facts = {kIdxEntry, kIdxEntryOffset, kIdxEntryPosition},
     .text = {.message = {TR_N("Normal: %n offset index entries of segment {segment} do not hold the "
                               "last offset of their batch. Lookups are still correct."),
                          "Normal: 1 offset index entry of segment {segment} does not hold the last offset of its "
                          "batch. Lookups are still correct."},
              .cause = TR("A follower or the log cleaner appended several batches at once, or an old "
                          "Kafka version wrote the index."),
              .effect = BrokerEffect::Normal}},
    {.info = {"idx-offset-beyond-segment", Depth::Walk, TR("Offset index entry beyond the last offset"),
              TR("After a clean shutdown, the broker uses the active segment's last index entry to find the log end "
                 "offset. If no batch reaches that entry's offset, the log end offset is reset to the base offset."),
              kOffsetIndexSection},
     .traits = Trait::DanglingEntry | Trait::MisplacesLogEnd,
     .facts = {kIdxEntry,
               kIdxEntryOffset,
               kIdxEntryPosition,
               {"lastOffset", FactKind::LogOffset, TR("Last offset of the segment")}},
     .text = {.message = {TR_N("Stale offset index: entry {entry} has offset {entryOffset}, but segment "
                               "{segment} ends at offset {lastOffset}. %n entries are affected."),
                          "Stale offset index: entry {entry} has offset {entryOffset}, but segment {segment} ends at "
                          "offset {lastOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kIdxTrusted,
              .fix = kIdxRebuildAndRecover},
     .variants = {{.variant = "loses-log-end", .effect = BrokerEffect::MakesWorse, .inService = kIdxReusesOffsets}}},
    {.info = {"idx-too-sparse", Depth::Walk, TR("Large gap in the offset index"),
              TR("A fetch scans the log from the preceding index entry. A gap of more than 64 times "
                 "index.interval.bytes is valid but slows fetches."),
              kOffsetIndexSection},
     .traits = Trait::DependsOnSettings,
     .lesson = 3,
     .facts = {kIdxEntry,
               kIdxEntryOffset,
               kIdxEntryPosition,
               {"stretchBytes", FactKind::Size, TR("Bytes without an entry")},
               {"entryBeforeGap", FactKind::Number, TR("Entry before the last gap")},
               kIdxInterval},
     .text =
         {.message = {TR_N("Large gap in the offset index: {stretchBytes} of segment {segment} has no index "
                           "entry, although index.interval.bytes is {interval}. This is the first of %n gaps."),
                      "Large gap in the offset index: {stretchBytes} of segment {segment} has no index entry, although "
                      "index.interval.bytes is {interval}."},
          .cause = TR("Large follower fetches before Kafka 3.9.1 or 4.0.1, or a larger "
                      "index.interval.bytes when the segment was written."),
          .effect = BrokerEffect::LeavesIt,
          .inService = TR("Fetches inside a gap are slower but correct."),
          .fix = kIdxRebuild},
     .variants = {{.variant = "default-setting",
                   .message =
                       {TR_N("Large gap in the offset index: {stretchBytes} of segment {segment} has no index entry, "
                             "although index.interval.bytes is {interval} (assumed). This is the first of %n gaps."),
                        "Large gap in the offset index: {stretchBytes} of segment {segment} has no index entry, "
                        "although index.interval.bytes is {interval} (assumed)."}},
                  {.variant = "cut-off", .cause = ""},
                  {.variant = "as-written",
                   .message = {TR("Normal: the offset index of segment {segment} is sparser than a "
                                  "rebuilt one. Lookups are still correct.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"idx-too-dense", Depth::Walk, TR("Dense offset index"),
              TR("The broker adds an entry each time more than index.interval.bytes of data has been "
                 "appended. The only effect of more closely spaced entries is a larger index."),
              kOffsetIndexSection},
     .traits = Trait::DependsOnSettings,
     .lesson = 3,
     .facts = {kIdxEntry,
               kIdxEntryOffset,
               kIdxEntryPosition,
               {"distanceBytes", FactKind::Size, TR("Distance from the previous entry")},
               kIdxInterval},
     .text = {.message = {TR_N("Dense offset index: %n entries of segment {segment} are spaced more closely "
                               "than expected for index.interval.bytes={interval}. Lookups are still correct."),
                          "Dense offset index: 1 entry of segment {segment} is spaced more closely than expected for "
                          "index.interval.bytes={interval}. Lookups are still correct."},
              .cause = TR("index.interval.bytes was smaller when the segment was written."),
              .effect = BrokerEffect::Normal},
     .variants =
         {{.variant = "default-setting",
           .message =
               {TR_N("Dense offset index: %n entries of segment {segment} are spaced more closely than expected "
                     "for index.interval.bytes={interval} (assumed). Lookups are still correct."),
                "Dense offset index: 1 entry of segment {segment} is spaced more closely than expected for "
                "index.interval.bytes={interval} (assumed). Lookups are still correct."}},
          {.variant = "full",
           .effect = BrokerEffect::LeavesIt,
           .inService = TR("The index is full, so the broker rolls the segment early.")}}},
    {.info = {"idx-empty-large-log", Depth::Walk, TR("Empty offset index"),
              TR("The log is large enough to need index entries, but the index has none. Fetches scan "
                 "the segment from the beginning."),
              kOffsetIndexSection},
     .lesson = 3,
     .facts = {kIdxLogSize, kIdxEntriesNeeded},
     .text = {.message = {TR("Empty offset index: segment {segment} holds {logSize} but has no index entries.")},
              .effect = BrokerEffect::LeavesIt,
              .inService = kIdxScans,
              .fix = kIdxRebuild},
     .variants = {{.variant = "one-append",
                   .message = {TR("Normal: segment {segment} holds {logSize} but has no offset index "
                                  "entries. Before Kafka 3.9.1, and in 4.0.0, a follower that catches "
                                  "up adds at most one entry for each fetch.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"idx-unindexable", Depth::Walk, TR("segment.index.bytes too small for log recovery"),
              TR("Log recovery adds an index entry every index.interval.bytes. If the entries exceed "
                 "segment.index.bytes, recovery fails and the broker does not start."),
              kOffsetIndexSection},
     .traits = Trait::TitleNamesSegment | Trait::DependsOnSettings,
     .facts = {kIdxEntriesNeeded,
               {"slots", FactKind::Count, TR("Index capacity in entries")},
               {"usable", FactKind::Count},
               {"limit", FactKind::Count}},
     .text = {.message = {TR_N("Segment {segment} cannot be recovered: it needs %n index entries, but "
                               "segment.index.bytes={limit} allows {usable}."),
                          "Segment {segment} cannot be recovered: it needs 1 index entry, but "
                          "segment.index.bytes={limit} allows {usable}."},
              .cause = TR("segment.index.bytes or index.interval.bytes was lowered after the data was written."),
              .effect = BrokerEffect::DoesNotNotice,
              .fix = {RepairVerb::Propose, false, TR("Increase segment.index.bytes, or split the segment.")}},
     .variants = {{.variant = "default-setting",
                   .message = {TR_N("Segment {segment} cannot be recovered: it needs %n index entries, "
                                    "but segment.index.bytes={limit} (assumed) allows {usable}."),
                               "Segment {segment} cannot be recovered: it needs 1 index entry, but "
                               "segment.index.bytes={limit} (assumed) allows {usable}."}},
                  {.variant = "recovered", .effect = BrokerEffect::WillNotStart}}},
    {.info = {"idx-active-larger-than-config", Depth::Glance, TR("Active index exceeds segment.index.bytes"),
              TR("After a clean shutdown the broker resizes the active segment's indexes to "
                 "segment.index.bytes. Startup fails if the existing entries do not fit."),
              kOffsetIndexSection},
     .traits = Trait::TitleNamesSegment | Trait::DependsOnSettings,
     .facts = {kIdxFileSize, {"segmentIndexBytes", FactKind::Count, TR("segment.index.bytes")}},
     .text = {.message = {TR("Index too large: {file} is {fileSize}, but segment.index.bytes is "
                             "{segmentIndexBytes}. The broker cannot resize it.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false,
                      TR("Increase segment.index.bytes, or remove the clean shutdown file so that log "
                         "recovery rebuilds the indexes.")}},
     .variants = {{.variant = "default-setting",
                   .message = {TR("Index too large: {file} is {fileSize}, but segment.index.bytes is "
                                  "{segmentIndexBytes} (assumed). The broker cannot resize it.")}}}},
    {.info = {"idx-full-empty-segment", Depth::Glance, TR("Empty index of an empty active segment"),
              TR("A clean shutdown trims the indexes of an empty active segment to 0 bytes. Startup "
                 "preallocates them again."),
              kOffsetIndexSection},
     .traits = Trait::TitleNamesSegment,
     .lesson = 5,
     .facts = {kIdxFileSize},
     .text = {.message = {TR(
                  "Normal: the offset index of the empty active segment {segment} is empty after a clean shutdown.")},
              .cause = TR("The broker stopped before any record was written to the segment."),
              .effect = BrokerEffect::Normal}},
};

} // namespace

std::span<const CheckRow> offsetIndexRows()
{
    return kOffsetIndexRows;
}

} // namespace core
