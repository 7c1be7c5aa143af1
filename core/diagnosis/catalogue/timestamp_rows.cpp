// Catalogue rows of timestamps and time-based retention (health checks 5).

#include "core/diagnosis/catalogue/log_row_parts.h"

namespace core {

namespace {

constexpr FactSpec kAgeLargest{"maxTimestamp", FactKind::Time, TR("Largest timestamp of the segment")};
constexpr FactSpec kAgeValue{"maxTimestampValue", FactKind::Number, TR("Raw timestamp")};
constexpr FactSpec kAgeOffset{"offset", FactKind::LogOffset, TR("Offset of that record")};
constexpr FactSpec kAgeProducer{"producerId", FactKind::Number, TR("Producer ID")};
constexpr FactSpec kAgeExpiry{"deletableFrom", FactKind::Time, TR("Earliest deletion time")};
constexpr FactSpec kAgeNow{"now", FactKind::Time, TR("Reference time")};
constexpr FactSpec kAgeRetention{"retention", FactKind::Duration};
constexpr FactSpec kAgeIntended{"intended", FactKind::Time};
constexpr const char* kAgeWrongUnit = TR("A producer sends timestamps in the wrong unit.");
constexpr const char* kAgeCorrectProducer =
    TR("Correct the producer, or set message.timestamp.type=LogAppendTime on the topic.");
constexpr FindingText kAgeLoss{.variant = "loss", .effect = BrokerEffect::MakesWorse};
constexpr FindingText kAgeExpired{.variant = "expired",
                                  .inService = TR("With retention.ms = {retention}, segment {segment} expired at "
                                                  "{deletableFrom}. The next retention check deletes it.")};
constexpr FindingText kAgeExpiredByDefault{
    .variant = "expired-by-default",
    .inService = TR("With a retention.ms of {retention} (assumed), segment {segment} has expired. The "
                    "next retention check deletes it, unless the topic's cleanup.policy is compact.")};
constexpr FindingText kAgeExpiredUnlessCompacted{
    .variant = "expired-unless-compacted",
    .inService = TR("With retention.ms = {retention}, segment {segment} expired at {deletableFrom}. The "
                    "next retention check deletes it, unless the topic's cleanup.policy is compact.")};

CORE_TABLE CheckRow kTimestampRows[] = {
    {.info = {"ts-far-future", Depth::Walk, TR("Timestamp in the future"),
              TR("Time-based retention deletes the oldest segments first and stops at the first one "
                 "that has not expired. A single future timestamp therefore keeps its segment and all "
                 "later ones on disk. It can also make segments roll early."),
              "health checks 5"},
     .traits = Trait::DependsOnSettings,
     .lesson = 8,
     .facts = {kAgeLargest,
               kAgeValue,
               kAgeOffset,
               kLogBatchPosition,
               kAgeProducer,
               kAgeExpiry,
               kAgeNow,
               kAgeRetention,
               kAgeIntended,
               {"year", FactKind::Number},
               {"newLogStart", FactKind::LogOffset, TR("Log start offset after the deletion")},
               {"freedBytes", FactKind::Size, TR("Space that the deletion frees")},
               {"unexpiredRecords", FactKind::Count, TR("Unexpired records that it deletes, at most")},
               {"command", FactKind::Words, TR("Command")}},
     .text = {.message = {TR("Future timestamp in segment {segment} at offset {offset}: {maxTimestamp}.")},
              .cause = TR("A producer's clock is wrong. Kafka before 4.0 accepts such timestamps by default."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Time-based retention does not apply to this partition, but segments can roll early."),
              .fix = {RepairVerb::Propose, false, kAgeCorrectProducer},
              .consequence = {TR("Retention can keep segment {segment} of {dir} and all later ones too long.")}},
     .variants =
         {{.variant = "microseconds",
           .message = {TR("Future timestamp (year {year}) in segment {segment} at offset {offset}: "
                          "{maxTimestampValue} looks like microseconds instead of milliseconds ({intended}).")},
           .cause = kAgeWrongUnit},
          {.variant = "nanoseconds",
           .message = {TR("Future timestamp (year {year}) in segment {segment} at offset {offset}: "
                          "{maxTimestampValue} looks like nanoseconds instead of milliseconds ({intended}).")},
           .cause = kAgeWrongUnit},
          {.variant = "blocks",
           .inService = TR("With retention.ms = {retention}, this segment and all later ones "
                           "are not deleted by age until {deletableFrom}.")},
          {.variant = "blocks-by-default",
           .inService = TR("This segment and all later ones are not deleted by age until {retention} "
                           "(assumed) after that timestamp.")},
          {.variant = "blocks-for-millennia",
           .inService = TR("This segment and all later ones are not deleted by age until the year {year}.")}}},
    {.info =
         {"ts-far-past", Depth::Walk, TR("Records older than the retention time"),
          TR("Time-based retention uses record timestamps, not arrival times. A segment whose largest timestamp is "
             "older than retention.ms is deleted at the next retention check, unless an earlier segment is retained."),
          "health checks 5"},
     .traits = Trait::DependsOnSettings,
     .facts = {kAgeLargest,
               kAgeValue,
               kAgeOffset,
               kLogBatchPosition,
               kAgeProducer,
               kAgeExpiry,
               kAgeNow,
               kAgeRetention,
               kAgeIntended,
               {"blockedByTimestamp", FactKind::Time, TR("Timestamp of the blocking segment")},
               {"oldestTimestamp", FactKind::Time, TR("Timestamp of the oldest batch")},
               {"blocker", FactKind::LogOffset},
               {"size", FactKind::Size},
               {"segmentBytes", FactKind::Size}},
     .text = {.message = {TR_N("%n segments are past the retention time. The first is segment {segment}, whose "
                               "newest record (offset {offset}) has timestamp {maxTimestamp}."),
                          "Segment {segment} is past the retention time. Its newest record (offset {offset}) has "
                          "timestamp {maxTimestamp}."},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("To keep the records, increase retention.ms before starting the broker.")},
              .consequence = {TR("Retention will delete segment {segment} of {dir}.")}},
     .variants =
         {kAgeLoss,
          kAgeExpired,
          kAgeExpiredByDefault,
          kAgeExpiredUnlessCompacted,
          {.variant = "seconds",
           .message =
               {TR_N("%n segments have timestamps from 1970, starting with segment {segment}: {maxTimestampValue} at "
                     "offset {offset} looks like seconds instead of milliseconds ({intended})."),
                "Segment {segment} has timestamps from 1970: {maxTimestampValue} at offset {offset} looks like seconds "
                "instead of milliseconds ({intended})."},
           .cause = kAgeWrongUnit},
          {.variant = "blocked",
           .message = {TR_N("Segment {blocker} blocks the deletion of %n expired segments, starting "
                            "with segment {segment} (largest timestamp {maxTimestamp})."),
                       "Segment {blocker} blocks the deletion of expired segment {segment} (largest timestamp "
                       "{maxTimestamp})."},
           .cause = TR("An earlier segment has newer timestamps than the segments after it."),
           .inService = TR("Retention deletes segments in offset order and stops at segment {blocker}, "
                           "which is dated {blockedByTimestamp}."),
           .fix = {RepairVerb::Propose, false, TR("Run seglens retention to see when the blocking segment expires.")}},
          {.variant = "retained",
           .message = {TR("Normal: segment {segment} retains expired records from {oldestTimestamp}, "
                          "because its newest record (offset {offset}) has timestamp {maxTimestamp}.")},
           .cause = "",
           .effect = BrokerEffect::Normal,
           .inService = TR("Retention deletes whole segments. With retention.ms = {retention}, this one "
                           "expires at {deletableFrom}.")},
          {.variant = "overdue",
           .title = TR("Expired records are not deleted"),
           .message = {TR("{dir} still has records from {oldestTimestamp}, although retention.ms is "
                          "{retention}. A segment is deleted only when its newest record has expired.")},
           .cause = "",
           .fix = {.how = TR("Set the topic's segment.ms close to its retention.ms, so that segments roll sooner.")},
           .traits = Trait::Symptom},
          {.variant = "active",
           .inService = TR("Retention deletes whole segments. This active segment holds {size}, and "
                           "rolls at {segmentBytes} (segment.bytes) or after segment.ms.")}}},
    {.info = {"ts-missing", Depth::Walk, TR("Records without timestamps"),
              TR("No record in the segment has a timestamp, so time-based retention uses the "
                 "modification time of the .log file. Copying the file can delay its deletion, and "
                 "restoring an old modification time can trigger it."),
              "health checks 5"},
     .traits = Trait::DependsOnSettings,
     .facts = {kAgeRetention, kAgeExpiry, {"logModified", FactKind::Time, TR("Modification time of the .log file")}},
     .text = {.message = {TR_N("No timestamps in %n segments, starting with segment {segment}. "
                               "Retention uses the modification time of the .log file."),
                          "No timestamps in segment {segment}. Retention uses the modification time of the .log file."},
              .cause = TR("Data written by Kafka 0.9 or earlier, or a producer that sends timestamp -1."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("A copy with a new modification time is retained for another {retention}."),
              .fix = {.how = TR("Preserve the modification time when you copy the file.")}},
     .variants = {kAgeLoss, kAgeExpired, kAgeExpiredByDefault, kAgeExpiredUnlessCompacted}},
};

} // namespace

std::span<const CheckRow> timestampRows()
{
    return kTimestampRows;
}

} // namespace core
