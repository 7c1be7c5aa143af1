// Catalogue rows of the log file: framing and checksums (health checks 4), and of reading itself (0).

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr Explains kEffectsOfCorruption{
    Explains::SameSegment,
    {Trait::DanglingEntry | Trait::LostMarker | Trait::SkippedByRecovery | Trait::BeyondLogEnd,
     "group-blocked group-may-be-blocked pid-sequence-gap"}};
constexpr FactSpec kDamageFrom{"from", FactKind::Byte, CORE_TEXT("core", "First corrupt position")};
constexpr FactSpec kDamageBytes{"bytes", FactKind::Size, CORE_TEXT("core", "Corrupt size")};
constexpr FactSpec kDamageExpected{"expectedOffset", FactKind::LogOffset, CORE_TEXT("core", "Expected offset")};
constexpr FactSpec kDamageNextPosition{"nextGoodPosition", FactKind::Byte,
                                       CORE_TEXT("core", "Position of the next valid batch")};
constexpr FactSpec kDamageNextOffset{"nextGoodOffset", FactKind::LogOffset,
                                     CORE_TEXT("core", "Base offset of the next valid batch")};
constexpr FactSpec kDamageLost{"lostOffsets", FactKind::Count, CORE_TEXT("core", "Missing offsets (at least)")};
constexpr FactSpec kDamageWatermark{"highWatermark", FactKind::LogOffset, CORE_TEXT("core", "High watermark")};
constexpr FactSpec kDamageLength{"lengthField", FactKind::Count, CORE_TEXT("core", "Stored batch length")};
constexpr FactSpec kDamageRightLength{"rightLength", FactKind::Count, CORE_TEXT("core", "Length that matches the CRC")};
constexpr FactSpec kLogFileSize{"logSize", FactKind::Size, CORE_TEXT("core", "Log size")};
constexpr FixSpec kDamageTruncate{
    RepairVerb::Truncate, true,
    CORE_TEXT("core", "Truncate the segment after its last valid batch and rebuild its indexes.")};
constexpr FixSpec kDamageSalvage =
    orIfAlone({RepairVerb::Salvage, false,
               CORE_TEXT("core", "Copy the partition from a replica that has these offsets and "
                                 "all later ones intact. If there is none, remove only the "
                                 "corrupt bytes and keep the batches after them."),
               CORE_TEXT("core", "The records in the corrupt bytes. They leave an offset gap.")},
              CORE_TEXT("core", "Remove the corrupt data, and keep the batches after it."));
constexpr FindingText kDamageGapFollows{.variant = "gap-follows", .fix = kDamageSalvage};
constexpr FindingText kDamageNotRecovered{
    .variant = "not-recovered",
    .effect = BrokerEffect::DoesNotNotice,
    .inService = CORE_TEXT("core", "The broker does not validate these bytes for a fetch.")};
constexpr FindingText kSingleBitFlip{
    .variant = "single-bit",
    .cause = CORE_TEXT("core", "One flipped bit, at position {flippedByte}."),
    .fix = orIfAlone(
        {RepairVerb::Salvage, false,
         CORE_TEXT("core",
                   "Copy the partition from a replica that has these offsets and all later ones intact. If there is "
                   "none, correct the flipped bit at position {flippedByte}, and remove any batch that stays corrupt."),
         CORE_TEXT("core", "Only the records of batches that have to be removed, which leaves an offset gap.")},
        CORE_TEXT("core",
                  "Correct the flipped bit at position {flippedByte}, and remove any batch that stays corrupt."))};
constexpr FindingText kDamageRecovered{.variant = "recovered", .effect = BrokerEffect::MakesWorse};
constexpr FindingText kDamageTailRecovered{.variant = "tail-recovered", .effect = BrokerEffect::Repairs};
// Startup cannot be predicted without the files of the log dir, so these two describe both possibilities.
constexpr FindingText kDamageMaybeRecovered{
    .variant = "maybe-recovered",
    .effect = BrokerEffect::DoesNotNotice,
    .inService = CORE_TEXT("core", "The broker does not validate these bytes for a fetch. If log recovery covers "
                                   "this segment, it discards everything from this position onwards.")};
constexpr FindingText kDamageTailMaybeRecovered{
    .variant = "tail-maybe-recovered",
    .effect = BrokerEffect::Repairs,
    .inService = CORE_TEXT("core", "Log recovery truncates these bytes, but only after an unclean shutdown. Otherwise "
                                   "they stay.")};
constexpr FindingText kDamageLengthOnly{
    .variant = "length-only",
    .message = {CORE_TEXT("core", "Corrupt batch length at position {from} of segment {segment}: {lengthField} instead "
                                  "of {rightLength}. The records are intact.")},
    .fix = {RepairVerb::PatchHeader, false,
            CORE_TEXT("core", "Set the length field to {rightLength}, which matches the CRC.")}};

constexpr FindingText kDamageCutOff{
    .variant = "cut-off",
    .title = CORE_TEXT("core", "Incomplete batch inside a segment"),
    .message = {CORE_TEXT("core", "The batch at position {from} of segment {segment} was cut off after {written} of "
                                  "{declared} bytes. Valid batches follow it, from offset {nextGoodOffset}.")},
    .cause = CORE_TEXT("core", "A write failed, usually on a full disk, and later writes were appended after it.")};
constexpr FindingText kDamageNothingMissing{
    .variant = "nothing-missing",
    .fix = {RepairVerb::Salvage, false,
            CORE_TEXT("core", "Remove only the incomplete batch and keep the batches after it."),
            CORE_TEXT("core", "Only the incomplete batch, whose write had failed. No offset is missing.")}};

// Zeros that are proven to be damage. `zeroFrom` and `zeroBytes` are of the first run, and {zeros} sums up all.
constexpr FactSpec kDamageZeroFrom{"zeroFrom", FactKind::Byte, CORE_TEXT("core", "Position of the zeros")};
constexpr FactSpec kDamageZeroBytes{"zeroBytes", FactKind::Count, CORE_TEXT("core", "Zero bytes")};
constexpr FactSpec kDamageZeros{"zeros", FactKind::Words};
constexpr FindingText kDamageHasZeros{
    .variant = "has-zeros",
    .message = {CORE_TEXT("core",
                          "Segment {segment} has {bytes} of unreadable data from position {from}, with {zeros}.")},
    .cause = ""};

constexpr FactSpec kDamageInvalidLength{"invalidLengthAt", FactKind::Byte,
                                        CORE_TEXT("core", "Position of the invalid length")};
constexpr FindingText kDamageInSeveralPlaces{
    .variant = "several",
    .message = {
        CORE_TEXT_N("core",
                    "Segment {segment} has unreadable data in %n places, the first from position {from} to {end}."),
        "Segment {segment} has unreadable data in %n place, from position {from} to {end}."}};

// Bytes that are text. One of the next two variants can follow this one.
constexpr FactSpec kDamageText{"plainTextBytes", FactKind::Count, CORE_TEXT("core", "Bytes of plain text")};
constexpr FindingText kDamageIsText{
    .variant = "text",
    .title = CORE_TEXT("core", "Text instead of batches"),
    .message = {CORE_TEXT("core", "Segment {segment} has {bytes} of text at position {from}, which is no batch.")},
    .cause = CORE_TEXT("core", "Another program wrote to the file, for example through a shell redirection.")};
constexpr FindingText kDamageDumpOutput{
    .variant = "dump-output",
    .message = {CORE_TEXT("core", "Segment {segment} has {bytes} of text at position {from}. It is the output of "
                                  "kafka-dump-log or seglens dump (\"Dumping ...\"), and no batch.")},
    .cause = CORE_TEXT("core", "The output was saved under the name of a segment. If these files are a copy, get the "
                               "segment itself from the broker.")};

CORE_TABLE CheckRow kLogRows[] = {
    {.info = {"log-torn-tail", Depth::Walk, CORE_TEXT("core", "Incomplete last batch"),
              CORE_TEXT("core", "The last batch of a segment was only partly written. Log recovery truncates it. "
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
               {"announcedBytes", FactKind::Size, CORE_TEXT("core", "Declared batch size")},
               {"written", FactKind::Count},
               {"declared", FactKind::Count}},
     .text = {.message = {CORE_TEXT(
                  "core", "Incomplete last batch in segment {segment}: {written} of {declared} bytes were written.")},
              .fix = {RepairVerb::Truncate, true,
                      CORE_TEXT("core", "Truncate the incomplete batch and rebuild the indexes of the segment."),
                      CORE_TEXT("core", "The incomplete batch.")}},
     .variants =
         {kDamageNotRecovered,
          kDamageRecovered,
          kDamageTailRecovered,
          kDamageMaybeRecovered,
          kDamageTailMaybeRecovered,
          {.variant = "partial-header",
           .message = {CORE_TEXT("core", "Incomplete last batch in segment {segment}: only {bytes} at position "
                                         "{from}, less than a batch header.")}},
          {.variant = "appended-to",
           .effect = BrokerEffect::MakesWorse,
           .inService = CORE_TEXT(
               "core", "The broker appends new batches after the incomplete one, where consumers cannot read them.")},
          {.variant = "gap-follows",
           .fix = orIfAlone({RepairVerb::Salvage, false,
                             CORE_TEXT("core", "Offsets are missing before the next segment, and replication never "
                                               "fills a gap. Copy the partition from a replica that has these "
                                               "offsets. If there is none, remove the incomplete batch."),
                             CORE_TEXT("core", "The missing records, but only if no replica or backup has them.")},
                            CORE_TEXT("core", "Remove only the incomplete batch and keep the batches after it."))}}},
    {.info = {"log-zero-tail", Depth::Walk, CORE_TEXT("core", "Segment ends in zeros"),
              CORE_TEXT("core", "Zeros follow the last batch. Log recovery truncates them. In the active segment after "
                                "a clean shutdown, the broker reads them as a batch of size 0 and fails to start."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::CorruptTail | Trait::OwnBytes | Trait::Routine,
     .explains = {kEffectsOfCorruption},
     .lesson = 11,
     .facts = {kDamageFrom, kDamageBytes, kDamageExpected, kDamageNextPosition, kDamageNextOffset, kDamageLost,
               kDamageWatermark, kDamageZeroFrom, kDamageZeroBytes, kDamageZeros},
     .text = {.message = {CORE_TEXT("core",
                                    "Segment {segment} ends in {bytes} of zeros, starting at position {from}.")},
              .fix = kDamageTruncate},
     .variants = {kDamageNotRecovered, kDamageRecovered, kDamageTailRecovered, kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered, kLogStopsStartup, kDamageGapFollows, kDamageHasZeros,
                  {.variant = "preallocated",
                   .message = {CORE_TEXT("core", "Normal with log.preallocate=true: the active segment of {dir} ends "
                                                 "in {bytes} of unused space.")},
                   .effect = BrokerEffect::Normal}}},
    {.info = {"log-zero-hole", Depth::Walk, CORE_TEXT("core", "Zeros inside a segment"),
              CORE_TEXT(
                  "core",
                  "A range of the segment is zero-filled, and valid batches follow it. Consumers and followers cannot "
                  "read past the zeros. Log recovery truncates the log there and discards everything after them."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes | Trait::Routine | Trait::TitleNamesSegment,
     .explains = {kEffectsOfCorruption},
     .lesson = 11,
     .facts = {kDamageFrom, kDamageBytes, kDamageExpected, kDamageNextPosition, kDamageNextOffset, kDamageLost,
               kDamageWatermark, kDamageZeroFrom, kDamageZeroBytes, kDamageZeros},
     .text = {.message = {CORE_TEXT("core", "Segment {segment} has {zeros}. The records there are lost.")},
              .fix = kDamageSalvage},
     .variants = {kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  {.variant = "counted",
                   .message = {CORE_TEXT_N("core", "Segment {segment} has {zeros}. %n records are affected."),
                               "Segment {segment} has {zeros}. %n record is affected."}},
                  {.variant = "at-most",
                   .message = {CORE_TEXT_N("core", "Segment {segment} has {zeros}. Up to %n records are affected."),
                               "Segment {segment} has {zeros}. Up to %n record is affected."}}}},
    {.info = {"batch-crc-mismatch", Depth::Walk, CORE_TEXT("core", "CRC mismatch"),
              CORE_TEXT("core", "The content of a batch does not match its CRC. The broker serves it unchecked, and "
                                "consumers fail on it. Log recovery truncates the log at this batch."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::WrongCrc | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .lesson = 12,
     .facts = {kLogPosition,
               kLogBaseOffset,
               kLogLastOffset,
               kDamageNextOffset,
               {"storedCrc", FactKind::Hex32, CORE_TEXT("core", "Stored CRC")},
               {"computedCrc", FactKind::Hex32, CORE_TEXT("core", "Computed CRC")},
               {"bytes", FactKind::Size, CORE_TEXT("core", "Batch size")},
               {"flippedByte", FactKind::Byte, CORE_TEXT("core", "Position of a possible bit flip")},
               {"flippedBit", FactKind::Number, CORE_TEXT("core", "Number of the flipped bit")},
               kDamageZeroFrom,
               kDamageZeroBytes,
               kDamageZeros},
     .text = {.message = {CORE_TEXT_N("core", "CRC mismatch in %n batches of segment {segment}, the first at position "
                                              "{position}: stored {storedCrc}, computed {computedCrc}."),
                          "CRC mismatch in the batch at position {position} of segment {segment}: stored {storedCrc}, "
                          "computed {computedCrc}."},
              .fix = orIfAlone(
                  {RepairVerb::Salvage, false,
                   CORE_TEXT(
                       "core",
                       "Copy the partition from a replica that has these offsets and all later ones intact. If there "
                       "is none, remove only the corrupt batches."),
                   CORE_TEXT("core", "The records of the removed batches. They leave an offset gap.")},
                  CORE_TEXT("core", "Remove the corrupt data, and keep the batches after it."))},
     .variants =
         {kSingleBitFlip,
          kDamageNotRecovered,
          kDamageRecovered,
          kDamageTailRecovered,
          kDamageMaybeRecovered,
          kDamageTailMaybeRecovered,
          {.variant = "place-unknown",
           .message =
               {CORE_TEXT_N(
                    "core",
                    "CRC mismatch in %n batches of segment {segment}, the first at position {position}: stored "
                    "{storedCrc}, computed {computedCrc}. Which of its bytes are wrong is unknown."),
                "CRC mismatch in the batch at position {position} of segment {segment}: stored {storedCrc}, "
                "computed {computedCrc}. Which of its bytes are wrong is unknown."}},
          {.variant = "has-zeros",
           .message =
               {CORE_TEXT_N(
                    "core",
                    "CRC mismatch in %n batches of segment {segment}, the first at position "
                    "{position}. They contain {zeros}."),
                "CRC mismatch in the batch at position {position} of segment {segment}. It contains {zeros}."}}}},
    {.info = {"batch-length-invalid", Depth::Walk, CORE_TEXT("core", "Corrupt batch header"),
              CORE_TEXT("core", "The length field of a batch locates the next batch. If it is wrong, the broker cannot "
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
               kDamageZeros,
               {"end", FactKind::Byte}},
     .text = {.message = {CORE_TEXT("core",
                                    "Invalid batch length {lengthField} at position {from} of segment {segment}: too "
                                    "small for a batch. The next valid batch is at position {end}.")},
              .cause = CORE_TEXT("core", "Corrupt bytes in a batch header."),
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
                   .title = CORE_TEXT("core", "Unreadable data inside a segment"),
                   .message = {CORE_TEXT("core",
                                         "Unreadable data at position {from} of segment {segment}. The next "
                                         "valid batch is at position {end}. Which bytes are wrong is unknown.")},
                   .cause = ""},
                  kDamageInSeveralPlaces,
                  kDamageHasZeros}},
    {.info = {"batch-length-huge", Depth::Walk, CORE_TEXT("core", "Batch length too large"),
              CORE_TEXT("core",
                        "A length that points past the end of the file looks like an incomplete last batch to the "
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
               kDamageZeros,
               {"end", FactKind::Byte}},
     .text = {.message = {CORE_TEXT("core",
                                    "Invalid batch length {lengthField} at position {from} of segment {segment}: past "
                                    "the end of the file. The next valid batch is at position {end}.")},
              .cause = CORE_TEXT("core", "Corrupt bytes in a batch header."),
              .fix = kDamageSalvage},
     .variants = {kDamageIsText,
                  kDamageDumpOutput,
                  // No offset is missing.
                  {.variant = "only-text",
                   .fix = {RepairVerb::Salvage, false,
                           CORE_TEXT("core", "Remove only the text and keep the batches after it."),
                           CORE_TEXT("core", "Only the text.")}},
                  kDamageNotRecovered,
                  kDamageRecovered,
                  kDamageTailRecovered,
                  kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered,
                  kDamageCutOff,
                  kDamageNothingMissing,
                  kDamageLengthOnly,
                  kDamageInSeveralPlaces,
                  kDamageHasZeros}},
    {.info = {"batch-magic-invalid", Depth::Walk, CORE_TEXT("core", "Invalid magic byte"),
              CORE_TEXT("core", "The magic byte identifies the message format of a batch, and the CRC does not cover "
                                "it. Clients reject a batch with a wrong magic byte."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .facts = {kLogPosition, kLogBaseOffset, {"magic", FactKind::Number, CORE_TEXT("core", "Stored magic")}},
     .text = {.message = {CORE_TEXT_N("core", "Invalid magic byte in %n batches of segment {segment}, the first at "
                                              "position {position}: {magic} instead of 2. The records are intact."),
                          "Invalid magic byte in the batch at position {position} of segment {segment}: {magic} "
                          "instead of 2. The records are intact."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = CORE_TEXT("core", "The broker serves the batch, and clients reject it."),
              .fix = {RepairVerb::PatchHeader, false,
                      CORE_TEXT("core", "Set the magic byte to 2, which matches the CRC.")}},
     .variants = {kDamageNotRecovered, kDamageRecovered, kDamageTailRecovered, kDamageMaybeRecovered,
                  kDamageTailMaybeRecovered}},
    {.info = {"batch-header-outside-crc-damaged", Depth::Walk, CORE_TEXT("core", "Corrupt base offset or leader epoch"),
              CORE_TEXT("core", "The CRC does not cover the base offset and leader epoch of a batch. This batch has a "
                                "valid CRC, but one of these fields contradicts the adjacent batches."),
              "health checks 4"},
     .traits = Trait::CorruptHeader,
     .explains = {kEffectsOfCorruption},
     .facts = {kLogBatchPosition,
               kLogBaseOffset,
               kLogEpoch,
               kLogEpochBefore,
               {"expectedBaseOffset", FactKind::LogOffset, CORE_TEXT("core", "Expected base offset")},
               {"leaderEpochAfter", FactKind::Number, CORE_TEXT("core", "Next leader epoch")}},
     .text = {.message = {CORE_TEXT_N("core",
                                      "Corrupt header in %n batches of segment {segment}, the first at position "
                                      "{batchPosition}: base offset {baseOffset} instead of {expectedBaseOffset}."),
                          "Corrupt header in the batch at position {batchPosition} of segment {segment}: base offset "
                          "{baseOffset} instead of {expectedBaseOffset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = CORE_TEXT("core", "The CRC does not cover this field, so the broker uses the wrong value."),
              .fix = {RepairVerb::PatchHeader, false,
                      CORE_TEXT("core", "Set the base offset to the value that fits the adjacent batches.")}},
     .variants = {{.variant = "leader-epoch",
                   .message =
                       {CORE_TEXT_N(
                            "core",
                            "Corrupt header in %n batches of segment {segment}, the first at position {batchPosition}: "
                            "leader epoch {leaderEpoch} between epochs {leaderEpochBefore} and {leaderEpochAfter}."),
                        "Corrupt header in the batch at position {batchPosition} of segment {segment}: leader epoch "
                        "{leaderEpoch} between epochs {leaderEpochBefore} and {leaderEpochAfter}."},
                   .fix = {RepairVerb::PatchHeader, false,
                           CORE_TEXT("core", "Set the leader epoch to the value that fits the adjacent batches.")}},
                  {.variant = "log-end",
                   .inService = CORE_TEXT("core", "The broker takes its log end offset from this batch."),
                   .consequence = {CORE_TEXT("core",
                                             "The broker can lose records of {dir} and reuse their offsets.")}}}},
    {.info = {"log-garbage-after-good", Depth::Walk, CORE_TEXT("core", "Segment ends in unreadable data"),
              CORE_TEXT("core", "The bytes after the last valid batch cannot be parsed. Any batches that were stored "
                                "there are lost. Log recovery truncates the log at this position."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::OwnBytes,
     .explains = {kEffectsOfCorruption},
     .facts = {kDamageFrom, kDamageBytes, kDamageExpected, kDamageNextPosition, kDamageNextOffset, kDamageLost,
               kDamageWatermark, kDamageLength, kDamageText, kDamageZeroFrom, kDamageZeroBytes, kDamageZeros},
     .text = {.message = {CORE_TEXT(
                  "core", "Segment {segment} ends in {bytes} of unreadable data, starting at position {from}.")},
              .fix = orIfAlone(
                  {RepairVerb::Truncate, false,
                   CORE_TEXT("core", "Copy the partition from a replica that has these offsets and all later "
                                     "ones intact. If there is none, truncate the segment after its last valid "
                                     "batch."),
                   CORE_TEXT("core", "Any records in the unreadable bytes.")},
                  CORE_TEXT("core", "Truncate the segment after its last valid batch."))},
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
                   .fix = {RepairVerb::Truncate, true,
                           CORE_TEXT("core", "Remove the text from the end of the segment."),
                           CORE_TEXT("core", "Only the text.")},
                   .traits = Trait::CorruptTail,
                   .consequence = {CORE_TEXT("core", "{dir} contains text that is no batch.")}},
                  kDamageHasZeros}},
    {.info = {"batch-misdirected", Depth::Walk, CORE_TEXT("core", "Batches from another log"),
              CORE_TEXT("core",
                        "Some valid batches next to corrupt bytes are misplaced. Either they are exact copies of "
                        "batches from another segment in the log directory, or their offsets are inconsistent with the "
                        "rest of their own segment. Log recovery can keep these batches, and consumers then read them."),
              "health checks 4"},
     .traits = Trait::CorruptLog | Trait::Misdirected,
     .explains = {{Explains::SameSegment,
                   {Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex |
                        Trait::OffsetGap,
                    "batch-offset-backwards batch-offset-below-base batch-overlaps-next-segment group-may-be-blocked"}},
                  {Explains::SamePartition,
                   {Trait::LeaderEpochs | Trait::Snapshot | Trait::BeyondLogEnd | Trait::LostMarker}}},
     .facts = {kLogPosition,
               kLogEndOffset,
               {"original", FactKind::Name, CORE_TEXT("core", "Segment with the same batches")}},
     .text = {.message = {CORE_TEXT("core", "The valid batches at position {position} of segment {segment} are an "
                                            "exact copy of batches in {original}.")},
              .cause = CORE_TEXT("core", "The disk wrote a page to the wrong file."),
              .effect = BrokerEffect::DoesNotNotice,
              .fix = orIfAlone(
                  {RepairVerb::Salvage, false,
                   CORE_TEXT("core", "Copy the partition from an intact replica. If there is none, remove these "
                                     "batches and the corrupt bytes."),
                   CORE_TEXT("core", "The records that the misplaced page overwrote. They leave an offset gap.")},
                  CORE_TEXT("core", "Remove these batches and the corrupt bytes.")),
              .consequence = {CORE_TEXT("core", "A disk page from another log has overwritten records in {dir}.")}},
     .variants = {{.variant = "may-be-own",
                   .message = {CORE_TEXT("core", "The valid batches at position {position} of segment {segment} are "
                                                 "also in {original}. They may belong to both logs, so look at their "
                                                 "records before you accept the loss.")},
                   .consequence = {CORE_TEXT("core",
                                             "A disk page from another log may have overwritten records in {dir}.")}},
                  {.variant = "beyond-end",
                   .message = {CORE_TEXT(
                       "core",
                       "The valid batches at position {position} of segment {segment} are not from this log. They "
                       "follow an offset gap, and the broker closed the log at an earlier offset, {logEnd}.")}},
                  {.variant = "too-high",
                   .message = {CORE_TEXT(
                       "core",
                       "The valid batches at position {position} of segment {segment} do not belong there. The batches "
                       "after them have lower offsets, and continue the log.")}}}},
    {.info = {"log-size-limit", Depth::Glance, CORE_TEXT("core", "Segment larger than 2 GiB"),
              CORE_TEXT("core", "Positions in a segment are 32-bit integers. The broker cannot open a .log file larger "
                                "than 2147483647 bytes and fails to start."),
              "health checks 4"},
     .traits = Trait::Routine | Trait::TooLarge,
     .lesson = 5,
     .facts = {kLogFileSize},
     .text = {.message = {CORE_TEXT(
                  "core",
                  "Segment {segment} is too large for the broker to open: {logSize}. The limit is 2147483647 bytes.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Split, true,
                      CORE_TEXT("core",
                                "Split the file at batch boundaries into segments named after their base offsets.")}}},
    {.info = {"log-size-above-config", Depth::Glance, CORE_TEXT("core", "Segment larger than segment.bytes"),
              CORE_TEXT("core", "The segment exceeds segment.bytes by more than one batch. This is valid: the setting "
                                "was higher when it was written, or log compaction merged segments."),
              "health checks 4"},
     .traits = Trait::Routine | Trait::TitleNamesSegment | Trait::DependsOnSettings,
     .lesson = 5,
     .facts = {kLogFileSize, {"segmentBytes", FactKind::Size, CORE_TEXT("core", "segment.bytes")}},
     .text = {.message = {CORE_TEXT(
                  "core", "Normal: segment {segment} ({logSize}) is larger than segment.bytes ({segmentBytes}).")},
              .cause = CORE_TEXT("core", "segment.bytes was higher when the segment was written."),
              .effect = BrokerEffect::Normal,
              .inService = CORE_TEXT("core", "The broker reads segments of up to 2147483647 bytes.")},
     .variants =
         {{.variant = "default",
           .message = {CORE_TEXT(
               "core",
               "Normal: segment {segment} ({logSize}) is larger than the default segment.bytes ({segmentBytes}).")}}}},
    {.info = {"log-mixed-magic", Depth::Walk, CORE_TEXT("core", "Mixed message formats"),
              CORE_TEXT("core", "Batches in an older message format remain after an upgrade, and the broker still "
                                "reads them. An older format after a newer one indicates a downgrade. Formats v0 and "
                                "v1 support neither leader epochs nor transactions."),
              "health checks 4"},
     .facts = {{"magicBefore", FactKind::Number, CORE_TEXT("core", "Previous magic")},
               {"magic", FactKind::Number, CORE_TEXT("core", "New magic")},
               {"offset", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT("core",
                                    "Message format downgrade at offset {offset}: v{magic} follows v{magicBefore}.")},
              .cause = CORE_TEXT("core", "message.format.version was lowered."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT(
                  "core",
                  "The broker reads both formats. The older one supports neither leader epochs nor transactions."),
              .fix = kLogNoFix},
     .variants = {{.variant = "upgrade",
                   .message = {CORE_TEXT(
                       "core",
                       "Normal: the message format changes from v{magicBefore} to v{magic} at offset {offset}.")},
                   .cause = CORE_TEXT("core", "An upgrade, or log compaction that rewrote old batches."),
                   .effect = BrokerEffect::Normal,
                   .inService = CORE_TEXT("core", "The broker still reads older message formats.")}}},
    {.info = {"log-wrong-segment-name", Depth::Walk, CORE_TEXT("core", "Wrong segment name"),
              CORE_TEXT("core", "The file name of a segment is its base offset, a lower bound for its offsets. With a "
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
     .facts = {{"baseOffset", FactKind::LogOffset, CORE_TEXT("core", "Base offset in the file name")},
               {"firstOffset", FactKind::LogOffset, CORE_TEXT("core", "Base offset of the first batch")},
               {"previousLastOffset", FactKind::LogOffset, CORE_TEXT("core", "Last offset of the previous segment")}},
     .text = {.message = {CORE_TEXT(
                  "core", "The segment file is named {segment}, but its records start at offset {firstOffset}.")},
              .effect = BrokerEffect::DoesNotNotice,
              .inService =
                  CORE_TEXT("core", "The broker selects segments by name, so fetches can return the wrong records."),
              .fix = {RepairVerb::Names, false,
                      CORE_TEXT("core", "Rename the files of the segment to match its first offset.")},
              .consequence = {CORE_TEXT("core", "Fetches from {dir} can return the wrong records.")}},
     .variants = {kLogStopsStartup,
                  {.variant = "name-taken",
                   .fix = fixByRemoval(
                       {RepairVerb::Propose, false,
                        CORE_TEXT("core", "Segment {firstOffset} already exists. Compare the two segments with "
                                          "seglens compare, and move the unneeded one out of the directory.")})}}},
};

CORE_TABLE CheckRow kReadingRows[] = {
    {.info = {"file-read-error", Depth::Glance, CORE_TEXT("core", "Disk read error"),
              CORE_TEXT("core", "The disk returns an I/O error for a file, or for a part of it. What those bytes hold "
                                "is unknown. A disk with read errors often gets worse, so nothing is repaired on it."),
              "health checks 0"},
     .traits = Trait::ReadError | Trait::Transient | Trait::BeyondPrediction | Trait::ConcernsBroker,
     .facts = {{"from", FactKind::Byte, CORE_TEXT("core", "First unreadable position")},
               {"bytes", FactKind::Size, CORE_TEXT("core", "Unreadable size")},
               {"readErrors", FactKind::Count, CORE_TEXT("core", "Unreadable places")},
               {"firstOffset", FactKind::LogOffset, CORE_TEXT("core", "First offset")},
               {"lastOffset", FactKind::LogOffset, CORE_TEXT("core", "Last offset")},
               {"lostOffsets", FactKind::Count, CORE_TEXT("core", "Unreadable offsets")}},
     .text = {.message = {CORE_TEXT("core", "The disk fails to read {file}.")},
              .cause = CORE_TEXT("core", "The disk has bad sectors, or its connection fails. dmesg shows which."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The broker gets the same error when it reads there, and can take the log "
                                             "directory offline."),
              .fix = {.how =
                          CORE_TEXT("core", "Copy the log directory to another disk. Follow the steps of the check.")},
              .consequence = {CORE_TEXT("core", "The disk is failing, and the log directory can go offline.")}},
     .variants =
         {{.variant = "directory", .message = {CORE_TEXT("core", "The disk fails to list the directory.")}},
          {.variant = "located",
           .message = {CORE_TEXT_N("core", "The disk fails to read {bytes} of {file} in %n places, the first at "
                                           "position {from}."),
                       "The disk fails to read {bytes} of {file} at position {from}."}},
          {.variant = "offsets",
           .message = {CORE_TEXT_N("core",
                                   "The disk fails to read {bytes} of segment {segment} in %n places. The first "
                                   "is at position {from}, and affects offsets {firstOffset} to {lastOffset}."),
                       "The disk fails to read {bytes} of segment {segment} at position {from}, which affects offsets "
                       "{firstOffset} to {lastOffset}."},
           .consequence = {CORE_TEXT("core", "The disk is failing, and records of {dir} are unreadable.")}},
          {.variant = "open-end",
           .message = {CORE_TEXT(
               "core", "The disk fails to read {bytes} of segment {segment} at position {from}, which "
                       "affects any records from offset {firstOffset} on.")}}}},
    {.info = {"file-changed-while-reading", Depth::Walk, CORE_TEXT("core", "File changed while it was read"),
              CORE_TEXT(
                  "core",
                  "A broker wrote, truncated or deleted the file during the check. This is not a sign of corruption."),
              "health checks 0"},
     .traits = Trait::Transient | Trait::Routine,
     .facts = {{"bytes", FactKind::Size, CORE_TEXT("core", "Bytes read")}},
     .text = {.message = {CORE_TEXT("core", "{file} changed while it was read. Findings about it may be out of date.")},
              .cause = CORE_TEXT("core", "A broker is running on this directory."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The running broker is not affected."),
              .fix = {.how = CORE_TEXT("core", "Run the check again.")}}},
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
