// Catalogue rows of producers and transactions in the log (health checks 5), and of the limit for reading them (0).

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kProducerSection = "health checks 5";

constexpr FactSpec kPidOffset = {"offset", FactKind::LogOffset, CORE_TEXT("core", "Offset of the batch")};
constexpr FactSpec kPidProducerId = {"producerId", FactKind::Number, CORE_TEXT("core", "Producer ID")};
constexpr FactSpec kPidProducerEpoch = {"producerEpoch", FactKind::Number, CORE_TEXT("core", "Producer epoch")};
constexpr FactSpec kPidBaseSequence = {"baseSequence", FactKind::Number, CORE_TEXT("core", "First sequence number")};
constexpr FactSpec kPidFirstOffset = {"firstOffset", FactKind::LogOffset,
                                      CORE_TEXT("core", "First offset of the transaction")};

constexpr FixSpec kPidNoFix = {.how = CORE_TEXT("core", "Nothing to do.")};
constexpr const char* kPidServed = CORE_TEXT("core", "The broker serves stored batches to consumers unchanged.");
constexpr const char* kPidThirdParty = CORE_TEXT("core", "A third-party client or tool wrote the batch.");

constexpr FindingText kPidRecovered = {.variant = "recovered", .effect = BrokerEffect::WillNotStart};

constexpr StepSpec kConfirmHanging{
    CORE_TEXT("core", "Confirm on the running cluster that the transaction of producer {producerId} is hanging."),
    "kafka-transactions.sh --bootstrap-server HOST:PORT find-hanging --topic {topic} --partition {partitionNumber}"};
constexpr const char* kLostByAbort =
    CORE_TEXT("core", "The records of the transaction, even if the producer committed them.");

CORE_TABLE CheckRow kProducerRows[] = {
    {.info = {"pid-sequence-gap", Depth::Walk, CORE_TEXT("core", "Producer sequence gap"),
              CORE_TEXT("core", "A leader rejects batches with out-of-order sequence numbers. A gap in the log means "
                                "that the leader had lost the producer's state, or that a batch is missing."),
              kProducerSection},
     .traits = Trait::DependsOnSettings,
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               {"sequenceBefore", FactKind::Number, CORE_TEXT("core", "Previous sequence number")},
               {"missingRecords", FactKind::Count, CORE_TEXT("core", "Missing records")},
               kPidBaseSequence},
     .text = {.message = {CORE_TEXT_N(
                              "core",
                              "Sequence gap at offset {offset}: producer {producerId} jumps from {sequenceBefore} to "
                              "{baseSequence} (%n batches affected). No offsets are missing."),
                          "Sequence gap at offset {offset}: producer {producerId} jumps from {sequenceBefore} to "
                          "{baseSequence}. No offsets are missing."},
              .cause = CORE_TEXT("core", "The leader had lost or expired the producer's state."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {.how = CORE_TEXT("core", "Compare the partition with another replica.")},
              .consequence = {CORE_TEXT(
                  "core", "Records that producer {producerId} sent to {dir} are missing before offset {offset}.")}},
     .variants =
         {{.variant = "lost-batch",
           .message = {CORE_TEXT_N("core",
                                   "Missing records before offset {offset}: producer {producerId} jumps from sequence "
                                   "{sequenceBefore} to {baseSequence} across an offset gap (%n batches affected)."),
                       "Missing records before offset {offset}: producer {producerId} jumps from sequence "
                       "{sequenceBefore} to {baseSequence} across an offset gap."},
           .cause = CORE_TEXT("core", "A batch or segment was lost.")},
          {.variant = "policy-inferred",
           .message = {CORE_TEXT("core", "Producer {producerId} jumps from sequence {sequenceBefore} to {baseSequence} "
                                         "across the offset gap before offset {offset}. The loss is inferred: "
                                         "cleanup.policy is unknown, but the log shows no sign of compaction.")}}}},
    {.info =
         {"pid-first-records-missing", Depth::Walk, CORE_TEXT("core", "A producer's first records are missing"),
          CORE_TEXT(
              "core",
              "An idempotent producer numbers its records from 0 in each partition. If a log is complete from offset 0 "
              "and the producer starts at a higher sequence number, its earlier records are not in this log. Kafka "
              "itself allows that if the first request fails while the partition is being created (KAFKA-15591)."),
          kProducerSection},
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch, kPidBaseSequence},
     .text =
         {.message =
              {CORE_TEXT_N(
                   "core",
                   "The first batch of producer {producerId}, at offset {offset}, has sequence {baseSequence} instead "
                   "of 0. No earlier offset was deleted, so the producer's first %n records never arrived."),
               "The first batch of producer {producerId}, at offset {offset}, has sequence {baseSequence} instead of "
               "0. No earlier offset was deleted, so the producer's first record never arrived."},
          .effect = BrokerEffect::DoesNotNotice,
          .fix = {.how = CORE_TEXT("core", "Check the producer's log for failed sends and resend those records. To "
                                           "prevent this, create topics before their producers start.")},
          .consequence = {CORE_TEXT_N("core", "%n records that producer {producerId} sent to {dir} were never stored."),
                          "%n record that producer {producerId} sent to {dir} was never stored."}}},
    {.info = {"batch-likely-retried", Depth::Walk, CORE_TEXT("core", "Likely duplicate from a producer retry"),
              CORE_TEXT("core", "Two batches without a producer ID have the same CRC and timestamp. The broker cannot "
                                "deduplicate the retries of a producer that is not idempotent."),
              kProducerSection},
     .facts = {kPidOffset,
               {"producerId"},
               {"producerEpoch"},
               {"originalOffset", FactKind::LogOffset, CORE_TEXT("core", "Offset of the original batch")}},
     .text =
         {.message = {CORE_TEXT_N("core", "The batch at offset {offset} has the same CRC and timestamp as the batch at "
                                          "offset {originalOffset}, which suggests a retry (%n batches affected)."),
                      "The batch at offset {offset} has the same CRC and timestamp as the batch at offset "
                      "{originalOffset}, which suggests a retry."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = kPidServed,
          .fix = {.how = CORE_TEXT(
                      "core",
                      "Set enable.idempotence=true on the producer, and deduplicate these records in the consumer.")},
          .consequence = {CORE_TEXT("core", "Consumers of {dir} probably read some records twice.")},
          .confirm = {CORE_TEXT("core", "Confirm that the application did not mean to send the records at offsets "
                                        "{originalOffset} and {offset} twice."),
                      "seglens find {dirPath} --offset {offset}"}}},
    {.info = {"pid-duplicate", Depth::Walk, CORE_TEXT("core", "Duplicate batch"),
              CORE_TEXT("core", "Two batches of one producer have the same sequence numbers, so a retry was not "
                                "deduplicated. Consumers read the records twice."),
              kProducerSection},
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               kPidBaseSequence,
               {"lastSequence", FactKind::Number, CORE_TEXT("core", "Last sequence number")}},
     .text = {.message =
                  {CORE_TEXT_N(
                       "core",
                       "Duplicate batch at offset {offset}: producer {producerId} already wrote sequences "
                       "{baseSequence} to {lastSequence} (%n batches affected). Consumers read these records twice."),
                   "Duplicate batch at offset {offset}: producer {producerId} already wrote sequences {baseSequence} "
                   "to {lastSequence}. Consumers read these records twice."},
              .cause = CORE_TEXT("core", "The producer retried after the leader had lost its producer state."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Deduplicate the records in the consuming application.")},
              .consequence = {CORE_TEXT("core", "Consumers of {dir} read duplicate records at offset {offset}.")}}},
    {.info = {"pid-epoch-backwards", Depth::Walk, CORE_TEXT("core", "Producer epoch decreases"),
              CORE_TEXT("core",
                        "A batch with a lower producer epoch comes from a fenced producer instance. In Kafka 2.4 and "
                        "earlier, such a batch can make log recovery fail. Later versions log a warning."),
              kProducerSection},
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               {"producerEpochBefore", FactKind::Number, CORE_TEXT("core", "Previous producer epoch")},
               {"fixedIn", FactKind::Name, CORE_TEXT("core", "Loads since Kafka version")}},
     .text = {.message = {CORE_TEXT_N("core", "The epoch of producer {producerId} decreases from {producerEpochBefore} "
                                              "to {producerEpoch} at offset {offset} (%n batches affected)."),
                          "The epoch of producer {producerId} decreases from {producerEpochBefore} to {producerEpoch} "
                          "at offset {offset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {RepairVerb::Propose, false,
                      CORE_TEXT("core", "Nothing to do on Kafka 2.4.1 or later. Upgrade an older broker before "
                                        "starting it, because its log recovery can fail here.")}},
     .variants = {kPidRecovered,
                  {.variant = "needs-upgrade",
                   .fix = {RepairVerb::Propose, false,
                           CORE_TEXT("core", "Upgrade the broker to Kafka {fixedIn} or later, and keep it stopped. If "
                                             "you choose a later version, give that to --release.")},
                   .consequence = {CORE_TEXT("core", "The broker will not start, because its Kafka version rejects a "
                                                     "transaction marker in {dir}.")}}}},
    {.info = {"pid-without-sequence", Depth::Walk, CORE_TEXT("core", "Missing sequence number"),
              CORE_TEXT("core", "Except for transaction markers and offset commits, every batch with a producer ID "
                                "should have a sequence number. Without one, the broker cannot deduplicate retries."),
              kProducerSection},
     .traits = Trait::Routine,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message = {CORE_TEXT_N("core", "The batch at offset {offset} has producer ID {producerId} but no "
                                              "sequence number (%n batches affected)."),
                          "The batch at offset {offset} has producer ID {producerId} but no sequence number."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = kPidNoFix}},
    {.info = {"txn-flag-without-pid", Depth::Walk, CORE_TEXT("core", "Transactional batch without a producer ID"),
              CORE_TEXT("core", "No transaction marker can commit or abort a batch that has no producer ID. A broker "
                                "rejects such a batch from a client."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message =
                  {CORE_TEXT_N(
                       "core",
                       "The batch at offset {offset} is transactional but has no producer ID (%n batches affected)."),
                   "The batch at offset {offset} is transactional but has no producer ID."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = kPidNoFix}},
    {.info = {"txn-nontransactional-inside", Depth::Walk,
              CORE_TEXT("core", "Non-transactional batch inside a transaction"),
              CORE_TEXT("core", "A producer with an open transaction may only write transactional batches. Startup "
                                "fails if the broker replays this batch to rebuild producer state."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch, kPidFirstOffset},
     .text = {.message =
                  {CORE_TEXT_N(
                       "core",
                       "Non-transactional batch at offset {offset}: producer {producerId} has an open transaction from "
                       "offset {firstOffset} (%n batches affected). Log recovery of this segment would fail."),
                   "Non-transactional batch at offset {offset}: producer {producerId} has an open transaction from "
                   "offset {firstOffset}. Log recovery of this segment would fail."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = orIfAlone(
                  {RepairVerb::Propose, false,
                   CORE_TEXT("core",
                             "Copy the partition from a replica that has these offsets and all later ones intact. If "
                             "there is none, remove the batch."),
                   CORE_TEXT("core", "The records of the batch.")},
                  CORE_TEXT("core", "Remove the batch before the broker starts."))},
     .variants = {kPidRecovered}},
    {.info = {"txn-marker-lost", Depth::Walk, CORE_TEXT("core", "Lost transaction marker"),
              CORE_TEXT("core",
                        "A COMMIT or ABORT marker was in a part of the log that is corrupt or missing. Without the "
                        "marker, the transaction takes on the outcome of the producer's next transaction. As a result, "
                        "read_committed consumers can get aborted records or skip committed ones."),
              kProducerSection},
     .traits = Trait::LostMarker | Trait::OtherFiles,
     .explains = {{Explains::SamePartition, {Trait::TxnIndex | Trait::Snapshot | Trait::OpenTransaction}}},
     .lesson = 10,
     .facts = {kPidProducerId,
               kPidFirstOffset,
               {"lastOffset", FactKind::LogOffset, CORE_TEXT("core", "Last offset of the transaction")},
               {"markerOffset", FactKind::LogOffset, CORE_TEXT("core", "Offset of the marker")},
               {"outcome", FactKind::Words, CORE_TEXT("core", "Outcome")},
               {"lost", FactKind::Words},
               {"proof", FactKind::Words}},
     .text = {.message = {CORE_TEXT_N("core", "{lost} %n transactions are affected."), "{lost}"},
              .effect = BrokerEffect::DoesNotNotice,
              .fix = orIfAlone(
                  {RepairVerb::Salvage, false,
                   CORE_TEXT("core", "Copy the partition from a replica that has the marker. If there is none, "
                                     "write the marker again. {proof}"),
                   CORE_TEXT("core", "Any records in the same corrupt or missing bytes.")},
                  CORE_TEXT("core", "Write the marker again. {proof}")),
              .consequence = {CORE_TEXT(
                  "core", "read_committed consumers of {dir} can see aborted records or skip committed ones.")}},
     .variants = {{.variant = "undecided",
                   .fix = orIfAlone(
                       {RepairVerb::Salvage, false,
                        CORE_TEXT("core", "Copy the partition from a replica that has these offsets. If there is "
                                          "none, find out from the producing application how the transaction ended."),
                        CORE_TEXT("core", "The outcome of the transaction, and any records in the same corrupt or "
                                          "missing bytes.")},
                       CORE_TEXT("core", "Find out from the producing application how the transaction ended."))}}},
    {.info = {"txn-open-hanging", Depth::Walk, CORE_TEXT("core", "Open or hanging transaction"),
              CORE_TEXT("core",
                        "A transaction has no COMMIT or ABORT marker. read_committed consumers and log compaction stop "
                        "at its first offset. The transaction is hanging only if the coordinator no longer tracks it."),
              kProducerSection},
     .traits = Trait::OpenTransaction | Trait::Routine,
     .lesson = 10,
     .facts = {kPidProducerId,
               kPidProducerEpoch,
               kPidFirstOffset,
               {"lastOffset", FactKind::LogOffset, CORE_TEXT("core", "Last offset of the transaction")},
               {"begun", FactKind::Time, CORE_TEXT("core", "Started at")},
               {"lastBatch", FactKind::Time, CORE_TEXT("core", "Last batch at")},
               {"now", FactKind::Time, CORE_TEXT("core", "Reference time")},
               {"lastStableOffset", FactKind::LogOffset, CORE_TEXT("core", "Last stable offset")},
               {"waitingOffsets", FactKind::Count, CORE_TEXT("core", "Blocked offsets")},
               {"command", FactKind::Words, CORE_TEXT("core", "Command")},
               {"age", FactKind::Duration}},
     .verify = {CORE_TEXT("core", "Verify that read_committed consumers get past offset {lastStableOffset}.")},
     .text =
         {.message =
              {CORE_TEXT_N("core",
                           "Producer {producerId} (epoch {producerEpoch}) left a transaction open for {age}, so "
                           "read_committed consumers stop at offset {lastStableOffset}. %n producers are affected."),
               "Producer {producerId} (epoch {producerEpoch}) left a transaction open for {age}, so read_committed "
               "consumers stop at offset {lastStableOffset}."},
          .effect = BrokerEffect::LeavesIt,
          .fix = {RepairVerb::Propose, false,
                  CORE_TEXT("core",
                            "Abort the transaction only if kafka-transactions.sh find-hanging (with --topic) lists it "
                            "on the running cluster. Aborting discards its records, even those that the producer "
                            "committed.")},
          .consequence = {CORE_TEXT(
              "core", "read_committed consumers of {dir} have been blocked at offset {lastStableOffset} for {age}.")},
          .steps =
              {kConfirmHanging,
               {CORE_TEXT("core", "Abort the transaction only if that command lists it."), "{command}", kLostByAbort}}},
     .variants =
         {{.variant = "no-find-hanging",
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core",
                             "Abort the transaction only if it is also open on the running leader and "
                             "__transaction_state no longer tracks it. Use kafka-transactions.sh from Kafka 3.0 "
                             "or later. Aborting discards its records, even committed ones.")}},
          {.variant = "may-lack-marker",
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "This replica may only lack the transaction's marker. Run seglens txns on each "
                                     "replica, and abort the transaction only if all have it open. Aborting discards "
                                     "its records, even those that the producer committed.")},
           .steps = {kConfirmHanging,
                     {CORE_TEXT("core", "This replica may only lack the transaction's marker. Abort the transaction "
                                        "only if that command lists it, and seglens txns shows it on every replica."),
                      "{command}", kLostByAbort}}},
          {.variant = "in-progress",
           .message = {CORE_TEXT("core", "Producer {producerId} (epoch {producerEpoch}) has an open transaction from "
                                         "offset {firstOffset}; read_committed consumers wait until it ends.")},
           .cause =
               CORE_TEXT("core", "The transaction was in progress when the broker stopped or the files were read."),
           .fix = {.how = CORE_TEXT("core", "Do not abort the transaction yet, because it may simply not have timed "
                                            "out. Check again while the cluster is running.")}},
          {.variant = "times-out",
           .effect = BrokerEffect::Normal,
           .inService = CORE_TEXT("core", "The transaction is Ongoing in __transaction_state. A running coordinator "
                                          "aborts it automatically when it times out, even after a restart."),
           .traits = Trait::AbortedByCoordinator},
          {.variant = "two-phase",
           .effect = BrokerEffect::Normal,
           .inService = CORE_TEXT("core", "This is a two-phase commit, which never times out. Its external transaction "
                                          "manager commits or aborts it; do not abort it by hand.")},
          {.variant = "commits",
           .effect = BrokerEffect::Normal,
           .inService = CORE_TEXT("core", "The transaction is PrepareCommit in __transaction_state. The coordinator "
                                          "writes the COMMIT marker once the partition is online; do not abort it.")},
          {.variant = "aborts",
           .effect = BrokerEffect::Normal,
           .inService = CORE_TEXT("core", "The transaction is PrepareAbort in __transaction_state. The coordinator "
                                          "writes the ABORT marker once the partition is online.")},
          {.variant = "untracked",
           .inService = CORE_TEXT("core", "The coordinator will not end this transaction, because __transaction_state "
                                          "on this broker does not list it as open for this partition.")},
          {.variant = "unknown",
           .inService = CORE_TEXT("core", "Whether the coordinator will end it is unknown: its state could not be read "
                                          "from __transaction_state here.")},
          {.variant = "missed-marker",
           .cause = CORE_TEXT("core", "Another replica shows that the transaction has ended. This replica missed "
                                      "the marker, or has lost it."),
           .fix = {RepairVerb::Propose, false,
                   CORE_TEXT("core", "Do not abort the transaction, because it may have been committed. Back up this "
                                     "replica. Reassign the partition away from its broker and back, while "
                                     "another replica is the leader.")}}}},
    {.info =
         {"txn-marker-without-data", Depth::Walk, CORE_TEXT("core", "Transaction marker without records"),
          CORE_TEXT(
              "core",
              "A marker has no effect if its producer has no open transaction in the partition. Coordinators resend "
              "markers, and a producer does not have to write to every partition that it added to a transaction."),
          kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message = {CORE_TEXT_N("core", "Normal: the transaction marker of producer {producerId} at offset "
                                              "{offset} has no matching open transaction (first of %n such markers)."),
                          "Normal: the transaction marker of producer {producerId} at offset {offset} has no matching "
                          "open transaction."},
              .cause = CORE_TEXT("core",
                                 "A retry, an empty transaction, or records removed by log compaction or retention."),
              .effect = BrokerEffect::Normal}},
    {.info = {"txn-marker-undecodable", Depth::Walk, CORE_TEXT("core", "Invalid transaction marker"),
              CORE_TEXT("core", "A control batch has a valid CRC but is neither COMMIT nor ABORT. Log recovery can "
                                "truncate everything after it, and startup fails whenever the batch is replayed."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message =
                  {CORE_TEXT_N(
                       "core",
                       "Invalid transaction marker at offset {offset}: the control batch of producer {producerId} is "
                       "neither COMMIT nor ABORT (%n batches affected). Log recovery of this segment would fail."),
                   "Invalid transaction marker at offset {offset}: the control batch of producer {producerId} is "
                   "neither COMMIT nor ABORT. Log recovery of this segment would fail."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {RepairVerb::Propose, false, CORE_TEXT("core", "Remove the batch before the broker starts."),
                      CORE_TEXT("core", "The transaction marker. Without it, the transaction stays open.")}},
     .variants = {kPidRecovered}},
    {.info = {"txn-control-batch-shape", Depth::Walk, CORE_TEXT("core", "Control batch without exactly one record"),
              CORE_TEXT("core", "A control batch holds one transaction marker. Log compaction can leave it empty, "
                                "which is normal. If it has several records, only the first counts."),
              kProducerSection},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .lesson = 10,
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               {"recordsCount", FactKind::Number, CORE_TEXT("core", "Record count in the header")}},
     .text = {.message = {CORE_TEXT_N("core", "The control batch at offset {offset} has {recordsCount} records instead "
                                              "of 1 (%n batches affected)."),
                          "The control batch at offset {offset} has {recordsCount} records instead of 1."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = CORE_TEXT("core", "The broker uses the first record as the transaction marker."),
              .fix = kPidNoFix},
     .variants = {{.variant = "empty",
                   .message = {CORE_TEXT_N("core", "Normal: the control batch at offset {offset} is empty (first of %n "
                                                   "such batches). Log compaction removed its transaction marker."),
                               "Normal: the control batch at offset {offset} is empty. Log compaction removed its "
                               "transaction marker."},
                   .cause =
                       CORE_TEXT("core", "Log compaction keeps the batch header to preserve the producer's epoch."),
                   .effect = BrokerEffect::Normal}}},
    {.info = {"producers-over-read-limit", Depth::Walk, CORE_TEXT("core", "Too many producers to check"),
              CORE_TEXT("core", "Seglens tracks a limited number of producers to bound its memory use. Beyond that "
                                "limit, transactions and producer snapshots are not fully checked."),
              "health checks 0"},
     .facts = {{"limit", FactKind::Count}, {"from", FactKind::LogOffset}},
     .text = {.message = {CORE_TEXT("core", "The log has more than {limit} producers. Transactions and producer "
                                            "snapshots were not fully checked from offset {from} onwards.")},
              .cause = CORE_TEXT("core", "Applications create many short-lived producers."),
              .effect = BrokerEffect::LeavesIt,
              .inService = CORE_TEXT("core", "The broker keeps each producer's state in memory until it expires."),
              .fix = kPidNoFix}},
};

} // namespace

std::span<const CheckRow> producerRows()
{
    return kProducerRows;
}

} // namespace core
