// Catalogue rows of the log file: framing and checksums (health checks 4), and of reading itself (0).

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr Explains kEffectsOfCorruption{
    Explains::SameSegment,
    {Trait::DanglingEntry | Trait::LostMarker | Trait::SkippedByRecovery | Trait::BeyondLogEnd,
     "group-blocked group-may-be-blocked pid-sequence-gap"}};
constexpr FactSpec kDamageFrom{"from", FactKind::Byte, TR("First corrupt position")};
constexpr FactSpec kDamageBytes{"bytes", FactKind::Size, TR("Corrupt size")};
constexpr FactSpec kDamageExpected{"expectedOffset", FactKind::LogOffset, TR("Expected offset")};
constexpr FactSpec kDamageNextPosition{"nextGoodPosition", FactKind::Byte, TR("Position of the next valid batch")};
constexpr FactSpec kDamageNextOffset{"nextGoodOffset", FactKind::LogOffset, TR("Base offset of the next valid batch")};
constexpr FactSpec kDamageLost{"lostOffsets", FactKind::Count, TR("Missing offsets (at least)")};
constexpr FactSpec kDamageWatermark{"highWatermark", FactKind::LogOffset, TR("High watermark")};
constexpr FactSpec kDamageLength{"lengthField", FactKind::Count, TR("Stored batch length")};
constexpr FactSpec kDamageRightLength{"rightLength", FactKind::Count, TR("Length that matches the CRC")};
constexpr FactSpec kLogFileSize{"logSize", FactKind::Size, TR("Log size")};
constexpr FixSpec kDamageTruncate{RepairVerb::Truncate, true,
                                  TR("Truncate the segment after its last valid batch and rebuild its indexes.")};
constexpr FixSpec kDamageSalvage = orIfAlone({RepairVerb::Salvage, false,
                                              TR("Copy the partition from a replica that has these offsets and "
                                                 "all later ones intact. If there is none, remove only the "
                                                 "corrupt bytes and keep the batches after them."),
                                              TR("The records in the corrupt bytes. They leave an offset gap.")},
                                             TR("Remove the corrupt data, and keep the batches after it."));
constexpr FindingText kDamageGapFollows{.variant = "gap-follows", .fix = kDamageSalvage};
constexpr FindingText kDamageNotRecovered{.variant = "not-recovered",
                                          .effect = BrokerEffect::DoesNotNotice,
                                          .inService = TR("The broker does not validate these bytes for a fetch.")};
constexpr FindingText kSingleBitFlip{
    .variant = "single-bit",
    .cause = TR("One flipped bit, at position {flippedByte}."),
    .fix = orIfAlone(
        {RepairVerb::Salvage, false,
         TR("Copy the partition from a replica that has these offsets and all later ones intact. If there is "
            "none, correct the flipped bit at position {flippedByte}, and remove any batch that stays corrupt."),
         TR("Only the records of batches that have to be removed, which leaves an offset gap.")},
        TR("Correct the flipped bit at position {flippedByte}, and remove any batch that stays corrupt."))};
constexpr FindingText kDamageRecovered{.variant = "recovered", .effect = BrokerEffect::MakesWorse};
constexpr FindingText kDamageTailRecovered{.variant = "tail-recovered", .effect = BrokerEffect::Repairs};
// Startup cannot be predicted without the files of the log dir, so these two describe both possibilities.
constexpr FindingText kDamageMaybeRecovered{
    .variant = "maybe-recovered",
    .effect = BrokerEffect::DoesNotNotice,
    .inService = TR("The broker does not validate these bytes for a fetch. If log recovery covers "
                    "this segment, it discards everything from this position onwards.")};
constexpr FindingText kDamageTailMaybeRecovered{
    .variant = "tail-maybe-recovered",
    .effect = BrokerEffect::Repairs,
    .inService = TR("Log recovery truncates these bytes, but only after an unclean shutdown. Otherwise "
                    "they stay.")};
constexpr FindingText kDamageLengthOnly{
    .variant = "length-only",
    .message = {TR("Corrupt batch length at position {from} of segment {segment}: {lengthField} instead "
                   "of {rightLength}. The records are intact.")},
    .fix = {RepairVerb::PatchHeader, false, TR("Set the length field to {rightLength}, which matches the CRC.")}};

constexpr FindingText kDamageCutOff{
    .variant = "cut-off",
    .title = TR("Incomplete batch inside a segment"),
    .message = {TR("The batch at position {from} of segment {segment} was cut off after {written} of "
                   "{declared} bytes. Valid batches follow it, from offset {nextGoodOffset}.")},
    .cause = TR("A write failed, usually on a full disk, and later writes were appended after it.")};
constexpr FindingText kDamageNothingMissing{
    .variant = "nothing-missing",
    .fix = {RepairVerb::Salvage, false, TR("Remove only the incomplete batch and keep the batches after it."),
            TR("Only the incomplete batch, whose write had failed. No offset is missing.")}};

// What the corrupt bytes are proven to hold. The numbers are of the first run of zeros and of the first other one, and
// {wrongBytes} sums up all.
constexpr FactSpec kDamageZeroFrom{"zeroFrom", FactKind::Byte, TR("Position of the zeros")};
constexpr FactSpec kDamageZeroBytes{"zeroBytes", FactKind::Count, TR("Zero bytes")};
constexpr FactSpec kDamageForeignFrom{"foreignFrom", FactKind::Byte, TR("Position of the foreign bytes")};
constexpr FactSpec kDamageForeignBytes{"foreignBytes", FactKind::Count, TR("Foreign bytes")};
constexpr FactSpec kDamageForeignContent{"foreignContent", FactKind::Name, TR("Kind of the foreign bytes")};
constexpr FactSpec kDamageOriginal{"original", FactKind::Name, TR("File with the same bytes")};
constexpr FactSpec kDamageOriginalPosition{"originalPosition", FactKind::Byte, TR("Position in that file")};
constexpr FactSpec kDamageWrongBytes{"wrongBytes", FactKind::Words};
constexpr FindingText kDamageHasWrongBytes{
    .variant = "has-wrong-bytes",
    .message = {TR("Segment {segment} has {bytes} of unreadable data from position {from}, with {wrongBytes}.")},
    .cause = ""};
constexpr FindingText kDamageMisplacedWrite{
    .variant = "misplaced-write",
    .cause = TR("The disk, its controller or the file system wrote data to the wrong place.")};

constexpr FactSpec kDamageInvalidLength{"invalidLengthAt", FactKind::Byte, TR("Position of the invalid length")};
constexpr FindingText kDamageInSeveralPlaces{
    .variant = "several",
    .message = {TR_N("Segment {segment} has unreadable data in %n places, the first from position {from} to {end}."),
                "Segment {segment} has unreadable data in %n place, from position {from} to {end}."}};

// Bytes that are text. One of the next two variants can follow this one.
constexpr FactSpec kDamageText{"plainTextBytes", FactKind::Count, TR("Bytes of plain text")};
constexpr FindingText kDamageIsText{
    .variant = "text",
    .title = TR("Text instead of batches"),
    .message = {TR("Segment {segment} has {bytes} of text at position {from}, which is no batch.")},
    .cause = TR("Another program wrote to the file, for example through a shell redirection.")};
constexpr FindingText kDamageDumpOutput{
    .variant = "dump-output",
    .message = {TR("Segment {segment} has {bytes} of text at position {from}. It is the output of "
                   "kafka-dump-log or seglens dump (\"Dumping ...\"), and no batch.")},
    .cause = TR("The output was saved under the name of a segment. If these files are a copy, get the "
                "segment itself from the broker.")};

CORE_TABLE CheckRow kLogRows[] = {
    {.info = {"log-torn-tail", Depth::Walk, TR("Incomplete last batch"),
              TR("The last batch of a segment was only partly written. Log recovery truncates it. "
                 "Without recovery it stays, and consumers skip it or get stuck."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::CorruptTail | Trait::OwnBytes | Trait::Routine,
     .explains = {kEffectsOfCorruption},
     .lesson = 11,
     .facts = {kDamageFrom,
               kDamageBytes,
               kDamageExpected,
               kDamageNextPosition,
               kDamageNextOffset,
               kDamageLost,
               kDamageWatermark,
               {"announcedBytes", FactKind::Size, TR("Declared batch size")},
               {"written", FactKind::Count},
               {"declared", FactKind::Count}},
     .text = {.message = {TR(
                  "Incomplete last batch in segment {segment}: {written} of {declared} bytes were written.")},
              .fix = {RepairVerb::Truncate, true,
                      TR("Truncate the incomplete batch and rebuild the indexes of the segment."),
                      TR("The incomplete batch.")}},
     .variants = {kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  {.variant = "partial-header",
                   .message = {TR("Incomplete last batch in segment {segment}: only {bytes} at position "
                                  "{from}, less than a batch header.")}},
                  {.variant = "appended-to",
                   .effect = BrokerEffect::MakesWorse,
                   .inService = TR(
                       "The broker appends new batches after the incomplete one, where consumers cannot read them.")},
                  {.variant = "gap-follows",
                   .fix = orIfAlone({RepairVerb::Salvage, false,
                                     TR("Offsets are missing before the next segment, and replication never "
                                        "fills a gap. Copy the partition from a replica that has these "
                                        "offsets. If there is none, remove the incomplete batch."),
                                     TR("The missing records, but only if no replica or backup has them.")},
                                    TR("Remove only the incomplete batch and keep the batches after it."))}}},
    {.info = {"log-zero-tail", Depth::Walk, TR("Segment ends in zeros"),
              TR("Zeros follow the last batch. Log recovery truncates them. In the active segment after "
                 "a clean shutdown, the broker reads them as a batch of size 0 and fails to start."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::CorruptTail | Trait::OwnBytes | Trait::Routine,
     .explains = {kEffectsOfCorruption},
     .lesson = 11,
     .facts = {kDamageFrom, kDamageBytes, kDamageExpected, kDamageNextPosition, kDamageNextOffset, kDamageLost,
               kDamageWatermark, kDamageZeroFrom, kDamageZeroBytes, kDamageForeignFrom, kDamageForeignBytes,
               kDamageForeignContent, kDamageOriginal, kDamageOriginalPosition, kDamageWrongBytes},
     .text = {.message = {TR("Segment {segment} ends in {bytes} of zeros, starting at position {from}.")},
              .fix = kDamageTruncate},
     .variants = {kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  kLogStopsStartup,
                  kDamageGapFollows,
                  kDamageHasWrongBytes,
                  kDamageMisplacedWrite,
                  {.variant = "preallocated",
                   .message = {TR("Normal with log.preallocate=true: the active segment of {dir} ends "
                                  "in {bytes} of unused space.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"log-zero-hole", Depth::Walk, TR("Zeros inside a segment"),
              TR("A range of the segment is zero-filled, and valid batches follow it. Consumers and followers cannot "
                 "read past the zeros. Log recovery truncates the log there and discards everything after them."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes | Trait::Routine | Trait::TitleNamesSegment,
     .explains = {kEffectsOfCorruption},
     .lesson = 11,
     .facts = {kDamageFrom, kDamageBytes, kDamageExpected, kDamageNextPosition, kDamageNextOffset, kDamageLost,
               kDamageWatermark, kDamageZeroFrom, kDamageZeroBytes, kDamageForeignFrom, kDamageForeignBytes,
               kDamageForeignContent, kDamageOriginal, kDamageOriginalPosition, kDamageWrongBytes},
     .text = {.message = {TR("Segment {segment} has {wrongBytes}. The records there are lost.")},
              .fix = kDamageSalvage},
     .variants = {kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  {.variant = "counted",
                   .message = {TR_N("Segment {segment} has {wrongBytes}. %n records are affected."),
                               "Segment {segment} has {wrongBytes}. %n record is affected."}},
                  {.variant = "at-most",
                   .message = {TR_N("Segment {segment} has {wrongBytes}. Up to %n records are affected."),
                               "Segment {segment} has {wrongBytes}. Up to %n record is affected."}}}},
    {.info = {"batch-crc-mismatch", Depth::Walk, TR("CRC mismatch"),
              TR("The content of a batch does not match its CRC. The broker serves it unchecked, and "
                 "consumers fail on it. Log recovery truncates the log at this batch."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::WrongCrc | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .lesson = 12,
     .facts = {kLogPosition,
               kLogBaseOffset,
               kLogLastOffset,
               kDamageNextOffset,
               {"storedCrc", FactKind::Hex32, TR("Stored CRC")},
               {"computedCrc", FactKind::Hex32, TR("Computed CRC")},
               {"bytes", FactKind::Size, TR("Batch size")},
               {"flippedByte", FactKind::Byte, TR("Position of a possible bit flip")},
               {"flippedBit", FactKind::Number, TR("Number of the flipped bit")},
               kDamageZeroFrom,
               kDamageZeroBytes,
               kDamageForeignFrom,
               kDamageForeignBytes,
               kDamageForeignContent,
               kDamageOriginal,
               kDamageOriginalPosition,
               kDamageWrongBytes},
     .text = {.message = {TR_N("CRC mismatch in %n batches of segment {segment}, the first at position "
                               "{position}: stored {storedCrc}, computed {computedCrc}."),
                          "CRC mismatch in the batch at position {position} of segment {segment}: stored {storedCrc}, "
                          "computed {computedCrc}."},
              .fix = orIfAlone(
                  {RepairVerb::Salvage, false,
                   TR("Copy the partition from a replica that has these offsets and all later ones intact. If there "
                      "is none, remove only the corrupt batches."),
                   TR("The records of the removed batches. They leave an offset gap.")},
                  TR("Remove the corrupt data, and keep the batches after it."))},
     .variants =
         {kSingleBitFlip,
          kDamageNotRecovered,
          kDamageRecovered,
          kDamageTailRecovered,
          kDamageMaybeRecovered,
          kDamageTailMaybeRecovered,
          {.variant = "no-flipped-bit",
           .message =
               {TR_N("CRC mismatch in %n batches of segment {segment}, the first at position {position}: stored "
                     "{storedCrc}, computed {computedCrc}. No single flipped bit explains it."),
                "CRC mismatch in the batch at position {position} of segment {segment}: stored {storedCrc}, "
                "computed {computedCrc}. No single flipped bit explains it."}},
          kDamageMisplacedWrite,
          {.variant = "has-wrong-bytes",
           .message =
               {TR_N("CRC mismatch in %n batches of segment {segment}, the first at position "
                     "{position}. They contain {wrongBytes}."),
                "CRC mismatch in the batch at position {position} of segment {segment}. It contains {wrongBytes}."}}}},
    {.info = {"batch-length-invalid", Depth::Walk, TR("Corrupt batch header"),
              TR("The length field of a batch locates the next batch. If it is wrong, the broker cannot "
                 "find the valid batches that follow, and log recovery truncates them."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .lesson = 1,
     .facts = {kDamageFrom,
               kDamageBytes,
               kDamageExpected,
               kDamageNextPosition,
               kDamageNextOffset,
               kDamageLost,
               kDamageWatermark,
               kDamageLength,
               {"written", FactKind::Count},
               {"declared", FactKind::Count},
               kDamageRightLength,
               kLogBaseOffset,
               kDamageInvalidLength,
               kDamageZeroFrom,
               kDamageZeroBytes,
               kDamageForeignFrom,
               kDamageForeignBytes,
               kDamageForeignContent,
               kDamageOriginal,
               kDamageOriginalPosition,
               kDamageWrongBytes,
               {"end", FactKind::Byte}},
     .text = {.message = {TR("Invalid batch length {lengthField} at position {from} of segment {segment}: too "
                             "small for a batch. The next valid batch is at position {end}.")},
              .cause = TR("Corrupt bytes in a batch header."),
              .fix = kDamageSalvage},
     .variants = {kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  kDamageCutOff,
                  kDamageNothingMissing,
                  kDamageLengthOnly,
                  {.variant = "unreadable",
                   .title = TR("Unreadable data inside a segment"),
                   .message = {TR("Unreadable data at position {from} of segment {segment}. The next "
                                  "valid batch is at position {end}.")},
                   .cause = ""},
                  kDamageInSeveralPlaces,
                  kDamageHasWrongBytes,
                  kDamageMisplacedWrite}},
    {.info = {"batch-length-huge", Depth::Walk, TR("Batch length too large"),
              TR("A length that points past the end of the file looks like an incomplete last batch to the "
                 "broker. Log recovery truncates the log there, including any valid batches that follow."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .lesson = 1,
     .facts = {kDamageFrom,
               kDamageBytes,
               kDamageExpected,
               kDamageNextPosition,
               kDamageNextOffset,
               kDamageLost,
               kDamageWatermark,
               kDamageLength,
               {"written", FactKind::Count},
               {"declared", FactKind::Count},
               kDamageRightLength,
               kLogBaseOffset,
               kDamageText,
               kDamageInvalidLength,
               kDamageZeroFrom,
               kDamageZeroBytes,
               kDamageForeignFrom,
               kDamageForeignBytes,
               kDamageForeignContent,
               kDamageOriginal,
               kDamageOriginalPosition,
               kDamageWrongBytes,
               {"end", FactKind::Byte}},
     .text = {.message = {TR("Invalid batch length {lengthField} at position {from} of segment {segment}: past "
                             "the end of the file. The next valid batch is at position {end}.")},
              .cause = TR("Corrupt bytes in a batch header."),
              .fix = kDamageSalvage},
     .variants = {kDamageIsText,
                  kDamageDumpOutput,
                  // No offset is missing.
                  {.variant = "only-text",
                   .fix = {RepairVerb::Salvage, false, TR("Remove only the text and keep the batches after it."),
                           TR("Only the text.")}},
                  kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  kDamageCutOff,
                  kDamageNothingMissing,
                  kDamageLengthOnly,
                  kDamageInSeveralPlaces,
                  kDamageHasWrongBytes,
                  kDamageMisplacedWrite}},
    {.info = {"batch-magic-invalid", Depth::Walk, TR("Invalid magic byte"),
              TR("The magic byte identifies the message format of a batch, and the CRC does not cover "
                 "it. Clients reject a batch with a wrong magic byte."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .facts = {kLogPosition, kLogBaseOffset, {"magic", FactKind::Number, TR("Stored magic")}},
     .text = {.message = {TR_N("Invalid magic byte in %n batches of segment {segment}, the first at "
                               "position {position}: {magic} instead of 2. The records are intact."),
                          "Invalid magic byte in the batch at position {position} of segment {segment}: {magic} "
                          "instead of 2. The records are intact."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker serves the batch, and clients reject it."),
              .fix = {RepairVerb::PatchHeader, false, TR("Set the magic byte to 2, which matches the CRC.")}},
     .variants = {kDamageNotRecovered, kDamageRecovered, kDamageTailRecovered, kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered}},
    {.info = {"batch-header-outside-crc-damaged", Depth::Walk, TR("Corrupt base offset or leader epoch"),
              TR("The CRC does not cover the base offset and leader epoch of a batch. This batch has a "
                 "valid CRC, but one of these fields contradicts the adjacent batches."),
              "health checks 4"},
     .traits = Trait::CorruptHeader,
     .explains = {kEffectsOfCorruption},
     .facts = {kLogBatchPosition,
               kLogBaseOffset,
               kLogEpoch,
               kLogEpochBefore,
               {"expectedBaseOffset", FactKind::LogOffset, TR("Expected base offset")},
               {"leaderEpochAfter", FactKind::Number, TR("Next leader epoch")}},
     .text = {.message = {TR_N("Corrupt header in %n batches of segment {segment}, the first at position "
                               "{batchPosition}: base offset {baseOffset} instead of {expectedBaseOffset}."),
                          "Corrupt header in the batch at position {batchPosition} of segment {segment}: base offset "
                          "{baseOffset} instead of {expectedBaseOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The CRC does not cover this field, so the broker uses the wrong value."),
              .fix = {RepairVerb::PatchHeader, false,
                      TR("Set the base offset to the value that fits the adjacent batches.")}},
     .variants =
         {{.variant = "leader-epoch",
           .message =
               {TR_N("Corrupt header in %n batches of segment {segment}, the first at position {batchPosition}: "
                     "leader epoch {leaderEpoch} between epochs {leaderEpochBefore} and {leaderEpochAfter}."),
                "Corrupt header in the batch at position {batchPosition} of segment {segment}: leader epoch "
                "{leaderEpoch} between epochs {leaderEpochBefore} and {leaderEpochAfter}."},
           .fix = {RepairVerb::PatchHeader, false,
                   TR("Set the leader epoch to the value that fits the adjacent batches.")}},
          {.variant = "log-end",
           .inService = TR("The broker takes its log end offset from this batch."),
           .consequence = {TR("The broker can lose records of {dir} and reuse their offsets.")}}}},
    {.info = {"log-garbage-after-good", Depth::Walk, TR("Segment ends in unreadable data"),
              TR("The bytes after the last valid batch cannot be parsed. Any batches that were stored "
                 "there are lost. Log recovery truncates the log at this position."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .facts = {kDamageFrom, kDamageBytes, kDamageExpected, kDamageNextPosition, kDamageNextOffset, kDamageLost,
               kDamageWatermark, kDamageLength, kDamageText, kDamageZeroFrom, kDamageZeroBytes, kDamageForeignFrom,
               kDamageForeignBytes, kDamageForeignContent, kDamageOriginal, kDamageOriginalPosition, kDamageWrongBytes},
     .text = {.message = {TR("Segment {segment} ends in {bytes} of unreadable data, starting at position {from}.")},
              .fix = orIfAlone({RepairVerb::Truncate, false,
                                TR("Copy the partition from a replica that has these offsets and all later "
                                   "ones intact. If there is none, truncate the segment after its last valid "
                                   "batch."),
                                TR("Any records in the unreadable bytes.")},
                               TR("Truncate the segment after its last valid batch."))},
     .variants = {kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  kLogStopsStartup,
                  kDamageGapFollows,
                  kDamageIsText,
                  kDamageDumpOutput,
                  // No offset is known to be missing.
                  {.variant = "only-text",
                   .fix = {RepairVerb::Truncate, true, TR("Remove the text from the end of the segment."),
                           TR("Only the text.")},
                   .traits = Trait::CorruptTail,
                   .consequence = {TR("{dir} contains text that is no batch.")}},
                  kDamageHasWrongBytes,
                  kDamageMisplacedWrite}},
    {.info = {"batch-misdirected", Depth::Walk, TR("Misplaced batches"),
              TR("Some valid batches next to corrupt bytes are misplaced. Either they are exact copies of "
                 "batches from another place in the log directory, or their offsets are inconsistent with the "
                 "rest of their own segment. Log recovery can keep these batches, and consumers then read them."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::Misdirected,
     .explains = {{Explains::SameSegment,
                   {Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex |
                        Trait::OffsetGap,
                    "batch-offset-backwards batch-offset-below-base batch-overlaps-next-segment group-may-be-blocked"}},
                  {Explains::SamePartition,
                   {Trait::LeaderEpochs | Trait::Snapshot | Trait::BeyondLogEnd | Trait::LostMarker}}},
     .facts = {kLogPosition, kLogEndOffset, kDamageForeignFrom, kDamageForeignBytes, kDamageForeignContent,
               kDamageOriginal, kDamageOriginalPosition, kDamageWrongBytes},
     .text = {.message = {TR("The valid batches at position {position} of segment {segment} are an "
                             "exact copy of batches in {original}, at position {originalPosition}.")},
              .cause = kDamageMisplacedWrite.cause,
              .effect = BrokerEffect::DoesNotNotice,
              .fix = orIfAlone({RepairVerb::Salvage, false,
                                TR("Copy the partition from an intact replica. If there is none, remove these "
                                   "batches and the corrupt bytes."),
                                TR("The records that the misplaced page overwrote. They leave an offset gap.")},
                               TR("Remove these batches and the corrupt bytes.")),
              .consequence = {TR("A misplaced disk page has overwritten records in {dir}.")}},
     .variants = {{.variant = "copied-sectors",
                   .message = {TR("Segment {segment} has {wrongBytes}. The valid batches at position {position} are a "
                                  "part of that copy.")}},
                  {.variant = "may-be-own",
                   .message = {TR("The valid batches at position {position} of segment {segment} are "
                                  "also in {original}. They may belong to both logs, so look at their "
                                  "records before you accept the loss.")},
                   .consequence = {TR("A misplaced disk page may have overwritten records in {dir}.")}},
                  {.variant = "beyond-end",
                   .message = {TR(
                       "The valid batches at position {position} of segment {segment} are not from this log. They "
                       "follow an offset gap, and the broker closed the log at an earlier offset, {logEnd}.")}},
                  {.variant = "too-high",
                   .message = {TR(
                       "The valid batches at position {position} of segment {segment} do not belong there. The batches "
                       "after them have lower offsets, and continue the log.")}}}},
    {.info = {"log-size-limit", Depth::Glance, TR("Segment larger than 2 GiB"),
              TR("Positions in a segment are 32-bit integers. The broker cannot open a .log file larger "
                 "than 2147483647 bytes and fails to start."),
              "health checks 4"},
     .traits = Trait::Routine | Trait::TooLarge,
     .lesson = 5,
     .facts = {kLogFileSize},
     .text = {.message = {TR(
                  "Segment {segment} is too large for the broker to open: {logSize}. The limit is 2147483647 bytes.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Split, true,
                      TR("Split the file at batch boundaries into segments named after their base offsets.")}}},
    {.info = {"log-size-above-config", Depth::Glance, TR("Segment larger than segment.bytes"),
              TR("The segment exceeds segment.bytes by more than one batch. This is valid: the setting "
                 "was higher when it was written, or log compaction merged segments."),
              "health checks 4"},
     .traits = Trait::Routine | Trait::TitleNamesSegment | Trait::DependsOnSettings,
     .lesson = 5,
     .facts = {kLogFileSize, {"segmentBytes", FactKind::Size, TR("segment.bytes")}},
     .text = {.message = {TR("Normal: segment {segment} ({logSize}) is larger than segment.bytes ({segmentBytes}).")},
              .cause = TR("segment.bytes was higher when the segment was written."),
              .effect = BrokerEffect::Normal,
              .inService = TR("The broker reads segments of up to 2147483647 bytes.")},
     .variants =
         {{.variant = "default",
           .message = {TR(
               "Normal: segment {segment} ({logSize}) is larger than the default segment.bytes ({segmentBytes}).")}}}},
    {.info = {"log-mixed-magic", Depth::Walk, TR("Mixed message formats"),
              TR("Batches in an older message format remain after an upgrade, and the broker still "
                 "reads them. An older format after a newer one indicates a downgrade. Formats v0 and "
                 "v1 support neither leader epochs nor transactions."),
              "health checks 4"},
     .facts = {{"magicBefore", FactKind::Number, TR("Previous magic")},
               {"magic", FactKind::Number, TR("New magic")},
               {"offset", FactKind::LogOffset}},
     .text = {.message = {TR("Message format downgrade at offset {offset}: v{magic} follows v{magicBefore}.")},
              .cause = TR("message.format.version was lowered."),
              .effect = BrokerEffect::LeavesIt,
              .inService =
                  TR("The broker reads both formats. The older one supports neither leader epochs nor transactions."),
              .fix = kLogNoFix},
     .variants = {{.variant = "upgrade",
                   .message = {TR(
                       "Normal: the message format changes from v{magicBefore} to v{magic} at offset {offset}.")},
                   .cause = TR("An upgrade, or log compaction that rewrote old batches."),
                   .effect = BrokerEffect::Normal,
                   .inService = TR("The broker still reads older message formats.")}}},
    {.info = {"log-wrong-segment-name", Depth::Walk, TR("Wrong segment name"),
              TR("The file name of a segment is its base offset, a lower bound for its offsets. With a "
                 "wrong name, fetches read the wrong file and log recovery can fail."),
              "health checks 4"},
     .traits = Trait::WrongBaseOffset | Trait::TitleNamesSegment,
     .explains = {{Explains::SameSegment,
                   {Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex, "psnap-missing-for-segment"}},
                  // The neighbours are judged by its name too. What is really wrong with them shows after the rename.
                  {Explains::SamePartition,
                   {Trait::DanglingEntry | Trait::LeaderEpochs | Trait::BeyondLogEnd | Trait::TxnIndex |
                        Trait::Snapshot,
                    "batch-offset-below-base batch-overlaps-next-segment seg-first-missing seg-active-missing "
                    "idx-orphan epoch-backwards marker-present-but-dirty pid-sequence-gap pid-duplicate "
                    "pid-epoch-backwards"}}},
     .lesson = 4,
     .facts = {{"baseOffset", FactKind::LogOffset, TR("Base offset in the file name")},
               {"firstOffset", FactKind::LogOffset, TR("Base offset of the first batch")},
               {"previousLastOffset", FactKind::LogOffset, TR("Last offset of the previous segment")}},
     .text = {.message = {TR("The segment file is named {segment}, but its records start at offset {firstOffset}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker selects segments by name, so fetches can return the wrong records."),
              .fix = {RepairVerb::Names, false, TR("Rename the files of the segment to match its first offset.")},
              .consequence = {TR("Fetches from {dir} can return the wrong records.")}},
     .variants = {kLogStopsStartup,
                  {.variant = "name-taken",
                   .fix = fixByRemoval({RepairVerb::Propose, false,
                                        TR("Segment {firstOffset} already exists. Compare the two segments with "
                                           "seglens compare, and move the unneeded one out of the directory.")})}}},
};

CORE_TABLE CheckRow kReadingRows[] = {
    {.info = {"file-read-error", Depth::Glance, TR("Disk read error"),
              TR("The disk returns an I/O error for a file, or for a part of it. What those bytes hold "
                 "is unknown. A disk with read errors often gets worse, so nothing is repaired on it."),
              "health checks 0"},
     .traits = Trait::ReadError | Trait::Transient | Trait::BeyondPrediction | Trait::ConcernsBroker,
     .facts = {{"from", FactKind::Byte, TR("First unreadable position")},
               {"bytes", FactKind::Size, TR("Unreadable size")},
               {"readErrors", FactKind::Count, TR("Unreadable places")},
               {"firstOffset", FactKind::LogOffset, TR("First offset")},
               {"lastOffset", FactKind::LogOffset, TR("Last offset")},
               {"lostOffsets", FactKind::Count, TR("Unreadable offsets")}},
     .text = {.message = {TR("The disk fails to read {file}.")},
              .cause = TR("The disk has bad sectors, or its connection fails. dmesg shows which."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker gets the same error when it reads there, and can take the log "
                              "directory offline."),
              .fix = {.how = TR("Copy the log directory to another disk. Follow the steps of the check.")},
              .consequence = {TR("The disk is failing, and the log directory can go offline.")}},
     .variants =
         {{.variant = "directory", .message = {TR("The disk fails to list the directory.")}},
          {.variant = "located",
           .message = {TR_N("The disk fails to read {bytes} of {file} in %n places, the first at "
                            "position {from}."),
                       "The disk fails to read {bytes} of {file} at position {from}."}},
          {.variant = "offsets",
           .message = {TR_N("The disk fails to read {bytes} of segment {segment} in %n places. The first "
                            "is at position {from}, and affects offsets {firstOffset} to {lastOffset}."),
                       "The disk fails to read {bytes} of segment {segment} at position {from}, which affects offsets "
                       "{firstOffset} to {lastOffset}."},
           .consequence = {TR("The disk is failing, and records of {dir} are unreadable.")}},
          {.variant = "open-end",
           .message = {TR("The disk fails to read {bytes} of segment {segment} at position {from}, which "
                          "affects any records from offset {firstOffset} on.")}}}},
    {.info = {"file-changed-while-reading", Depth::Walk, TR("File changed while it was read"),
              TR("A broker wrote, truncated or deleted the file during the check. This is not a sign of corruption."),
              "health checks 0"},
     .traits = Trait::Transient | Trait::Routine,
     .facts = {{"bytes", FactKind::Size, TR("Bytes read")}},
     .text = {.message = {TR("{file} changed while it was read. Findings about it may be out of date.")},
              .cause = TR("A broker is running on this directory."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The running broker is not affected."),
              .fix = {.how = TR("Run the check again.")}}},
};

} // namespace

std::span<const CheckRow> logRows()
{
    return kLogRows;
}

std::span<const CheckRow> readingRows()
{
    return kReadingRows;
}

} // namespace core
