// Catalogue rows of producers and transactions in the log (health checks 5), and of the limit for reading them (0).

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kProducerSection = "health checks 5";

constexpr FactSpec kPidOffset = {"offset", FactKind::LogOffset, TR("Offset of the batch")};
constexpr FactSpec kPidProducerId = {"producerId", FactKind::Number, TR("Producer ID")};
constexpr FactSpec kPidProducerEpoch = {"producerEpoch", FactKind::Number, TR("Producer epoch")};
constexpr FactSpec kPidBaseSequence = {"baseSequence", FactKind::Number, TR("First sequence number")};
constexpr FactSpec kPidFirstOffset = {"firstOffset", FactKind::LogOffset, TR("First offset of the transaction")};

constexpr FixSpec kPidNoFix = {.how = TR("Nothing to do.")};
constexpr const char* kPidServed = TR("The broker serves stored batches to consumers unchanged.");
constexpr const char* kPidThirdParty = TR("A third-party client or tool wrote the batch.");

constexpr FindingText kPidRecovered = {.variant = "recovered", .effect = BrokerEffect::WillNotStart};

constexpr StepSpec kConfirmHanging{
    TR("Confirm on the running cluster that the transaction of producer {producerId} is hanging."),
    "kafka-transactions.sh --bootstrap-server HOST:PORT find-hanging --topic {topic} --partition {partitionNumber}"};
constexpr const char* kLostByAbort = TR("The records of the transaction, even if the producer committed them.");

CORE_TABLE CheckRow kProducerRows[] = {
    {.info = {"pid-sequence-gap", Depth::Walk, TR("Producer sequence gap"),
              TR("A leader rejects batches with out-of-order sequence numbers. A gap in the log means "
                 "that the leader had lost the producer's state, or that a batch is missing."),
              kProducerSection},
     .traits = Trait::DependsOnSettings,
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               {"sequenceBefore", FactKind::Number, TR("Previous sequence number")},
               {"missingRecords", FactKind::Count, TR("Missing records")},
               kPidBaseSequence},
     .text = {.message = {TR_N("Sequence gap at offset {offset}: producer {producerId} jumps from {sequenceBefore} to "
                               "{baseSequence} (%n batches affected). No offsets are missing."),
                          "Sequence gap at offset {offset}: producer {producerId} jumps from {sequenceBefore} to "
                          "{baseSequence}. No offsets are missing."},
              .cause = TR("The leader had lost or expired the producer's state."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {.how = TR("Compare the partition with another replica.")},
              .consequence = {TR(
                  "Records that producer {producerId} sent to {dir} are missing before offset {offset}.")}},
     .variants = {{.variant = "lost-batch",
                   .message = {TR_N("Missing records before offset {offset}: producer {producerId} jumps from sequence "
                                    "{sequenceBefore} to {baseSequence} across an offset gap (%n batches affected)."),
                               "Missing records before offset {offset}: producer {producerId} jumps from sequence "
                               "{sequenceBefore} to {baseSequence} across an offset gap."},
                   .cause = TR("A batch or segment was lost.")},
                  {.variant = "policy-inferred",
                   .message = {TR("Producer {producerId} jumps from sequence {sequenceBefore} to {baseSequence} "
                                  "across the offset gap before offset {offset}. The loss is inferred: "
                                  "cleanup.policy is unknown, but the log shows no sign of compaction.")}}}},
    {.info =
         {"pid-first-records-missing", Depth::Walk, TR("A producer's first records are missing"),
          TR("An idempotent producer numbers its records from 0 in each partition. If a log is complete from offset 0 "
             "and the producer starts at a higher sequence number, its earlier records are not in this log. Kafka "
             "itself allows that if the first request fails while the partition is being created (KAFKA-15591)."),
          kProducerSection},
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch, kPidBaseSequence},
     .text =
         {.message =
              {TR_N("The first batch of producer {producerId}, at offset {offset}, has sequence {baseSequence} instead "
                    "of 0. No earlier offset was deleted, so the producer's first %n records never arrived."),
               "The first batch of producer {producerId}, at offset {offset}, has sequence {baseSequence} instead of "
               "0. No earlier offset was deleted, so the producer's first record never arrived."},
          .effect = BrokerEffect::DoesNotNotice,
          .fix = {.how = TR("Check the producer's log for failed sends and resend those records. To "
                            "prevent this, create topics before their producers start.")},
          .consequence = {TR_N("%n records that producer {producerId} sent to {dir} were never stored."),
                          "%n record that producer {producerId} sent to {dir} was never stored."}}},
    {.info = {"batch-likely-retried", Depth::Walk, TR("Likely duplicate from a producer retry"),
              TR("Two batches without a producer ID have the same CRC and timestamp. The broker cannot "
                 "deduplicate the retries of a producer that is not idempotent."),
              kProducerSection},
     .facts = {kPidOffset,
               {"producerId"},
               {"producerEpoch"},
               {"originalOffset", FactKind::LogOffset, TR("Offset of the original batch")}},
     .text = {.message = {TR_N("The batch at offset {offset} has the same CRC and timestamp as the batch at "
                               "offset {originalOffset}, which suggests a retry (%n batches affected)."),
                          "The batch at offset {offset} has the same CRC and timestamp as the batch at offset "
                          "{originalOffset}, which suggests a retry."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix =
                  {.how = TR(
                       "Set enable.idempotence=true on the producer, and deduplicate these records in the consumer.")},
              .consequence = {TR("Consumers of {dir} probably read some records twice.")},
              .confirm = {TR("Confirm that the application did not mean to send the records at offsets "
                             "{originalOffset} and {offset} twice."),
                          "seglens find {dirPath} --offset {offset}"}}},
    {.info = {"pid-duplicate", Depth::Walk, TR("Duplicate batch"),
              TR("Two batches of one producer have the same sequence numbers, so a retry was not "
                 "deduplicated. Consumers read the records twice."),
              kProducerSection},
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               kPidBaseSequence,
               {"lastSequence", FactKind::Number, TR("Last sequence number")}},
     .text = {.message =
                  {TR_N("Duplicate batch at offset {offset}: producer {producerId} already wrote sequences "
                        "{baseSequence} to {lastSequence} (%n batches affected). Consumers read these records twice."),
                   "Duplicate batch at offset {offset}: producer {producerId} already wrote sequences {baseSequence} "
                   "to {lastSequence}. Consumers read these records twice."},
              .cause = TR("The producer retried after the leader had lost its producer state."),
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {RepairVerb::Propose, false, TR("Deduplicate the records in the consuming application.")},
              .consequence = {TR("Consumers of {dir} read duplicate records at offset {offset}.")}}},
    {.info = {"pid-epoch-backwards", Depth::Walk, TR("Producer epoch decreases"),
              TR("A batch with a lower producer epoch comes from a fenced producer instance. In Kafka 2.4 and "
                 "earlier, such a batch can make log recovery fail. Later versions log a warning."),
              kProducerSection},
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               {"producerEpochBefore", FactKind::Number, TR("Previous producer epoch")},
               {"fixedIn", FactKind::Name, TR("Loads since Kafka version")}},
     .text = {.message = {TR_N("The epoch of producer {producerId} decreases from {producerEpochBefore} "
                               "to {producerEpoch} at offset {offset} (%n batches affected)."),
                          "The epoch of producer {producerId} decreases from {producerEpochBefore} to {producerEpoch} "
                          "at offset {offset}."},
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {RepairVerb::Propose, false,
                      TR("Nothing to do on Kafka 2.4.1 or later. Upgrade an older broker before "
                         "starting it, because its log recovery can fail here.")}},
     .variants = {kPidRecovered,
                  {.variant = "needs-upgrade",
                   .fix = {RepairVerb::Propose, false,
                           TR("Upgrade the broker to Kafka {fixedIn} or later, and keep it stopped. If "
                              "you choose a later version, give that to --release.")},
                   .consequence = {TR("The broker will not start, because its Kafka version rejects a "
                                      "transaction marker in {dir}.")}}}},
    {.info = {"pid-without-sequence", Depth::Walk, TR("Missing sequence number"),
              TR("Except for transaction markers and offset commits, every batch with a producer ID "
                 "should have a sequence number. Without one, the broker cannot deduplicate retries."),
              kProducerSection},
     .traits = Trait::Routine,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message = {TR_N("The batch at offset {offset} has producer ID {producerId} but no "
                               "sequence number (%n batches affected)."),
                          "The batch at offset {offset} has producer ID {producerId} but no sequence number."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = kPidNoFix}},
    {.info = {"txn-flag-without-pid", Depth::Walk, TR("Transactional batch without a producer ID"),
              TR("No transaction marker can commit or abort a batch that has no producer ID. A broker "
                 "rejects such a batch from a client."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message =
                  {TR_N("The batch at offset {offset} is transactional but has no producer ID (%n batches affected)."),
                   "The batch at offset {offset} is transactional but has no producer ID."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = kPidNoFix}},
    {.info = {"txn-nontransactional-inside", Depth::Walk, TR("Non-transactional batch inside a transaction"),
              TR("A producer with an open transaction may only write transactional batches. Startup "
                 "fails if the broker replays this batch to rebuild producer state."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch, kPidFirstOffset},
     .text =
         {.message =
              {TR_N("Non-transactional batch at offset {offset}: producer {producerId} has an open transaction from "
                    "offset {firstOffset} (%n batches affected). Log recovery of this segment would fail."),
               "Non-transactional batch at offset {offset}: producer {producerId} has an open transaction from "
               "offset {firstOffset}. Log recovery of this segment would fail."},
          .effect = BrokerEffect::DoesNotNotice,
          .inService = kPidServed,
          .fix = orIfAlone({RepairVerb::Propose, false,
                            TR("Copy the partition from a replica that has these offsets and all later ones intact. If "
                               "there is none, remove the batch."),
                            TR("The records of the batch.")},
                           TR("Remove the batch before the broker starts."))},
     .variants = {kPidRecovered}},
    {.info = {"txn-marker-lost", Depth::Walk, TR("Lost transaction marker"),
              TR("A COMMIT or ABORT marker was in a part of the log that is corrupt or missing. Without the "
                 "marker, the transaction takes on the outcome of the producer's next transaction. As a result, "
                 "read_committed consumers can get aborted records or skip committed ones."),
              kProducerSection},
     .traits = Trait::LostMarker | Trait::OtherFiles,
     .explains = {{Explains::SamePartition, {Trait::TxnIndex | Trait::Snapshot | Trait::OpenTransaction}}},
     .lesson = 10,
     .facts = {kPidProducerId,
               kPidFirstOffset,
               {"lastOffset", FactKind::LogOffset, TR("Last offset of the transaction")},
               {"markerOffset", FactKind::LogOffset, TR("Offset of the marker")},
               {"outcome", FactKind::Words, TR("Outcome")},
               {"lost", FactKind::Words},
               {"proof", FactKind::Words}},
     .text = {.message = {TR_N("{lost} %n transactions are affected."), "{lost}"},
              .effect = BrokerEffect::DoesNotNotice,
              .fix = orIfAlone({RepairVerb::Salvage, false,
                                TR("Copy the partition from a replica that has the marker. If there is none, "
                                   "write the marker again. {proof}"),
                                TR("Any records in the same corrupt or missing bytes.")},
                               TR("Write the marker again. {proof}")),
              .consequence = {TR("read_committed consumers of {dir} can see aborted records or skip committed ones.")}},
     .variants = {{.variant = "undecided",
                   .fix = orIfAlone({RepairVerb::Salvage, false,
                                     TR("Copy the partition from a replica that has these offsets. If there is "
                                        "none, find out from the producing application how the transaction ended."),
                                     TR("The outcome of the transaction, and any records in the same corrupt or "
                                        "missing bytes.")},
                                    TR("Find out from the producing application how the transaction ended."))}}},
    {.info = {"txn-open-hanging", Depth::Walk, TR("Open or hanging transaction"),
              TR("A transaction has no COMMIT or ABORT marker. read_committed consumers and log compaction stop "
                 "at its first offset. The transaction is hanging only if the coordinator no longer tracks it."),
              kProducerSection},
     .traits = Trait::OpenTransaction | Trait::Routine,
     .lesson = 10,
     .facts = {kPidProducerId,
               kPidProducerEpoch,
               kPidFirstOffset,
               {"lastOffset", FactKind::LogOffset, TR("Last offset of the transaction")},
               {"begun", FactKind::Time, TR("Started at")},
               {"lastBatch", FactKind::Time, TR("Last batch at")},
               {"now", FactKind::Time, TR("Reference time")},
               {"lastStableOffset", FactKind::LogOffset, TR("Last stable offset")},
               {"waitingOffsets", FactKind::Count, TR("Blocked offsets")},
               {"command", FactKind::Words, TR("Command")},
               {"age", FactKind::Duration}},
     .text = {.message =
                  {TR_N("Producer {producerId} (epoch {producerEpoch}) left a transaction open for {age}, so "
                        "read_committed consumers stop at offset {lastStableOffset}. %n producers are affected."),
                   "Producer {producerId} (epoch {producerEpoch}) left a transaction open for {age}, so read_committed "
                   "consumers stop at offset {lastStableOffset}."},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Abort the transaction only if kafka-transactions.sh find-hanging (with --topic) lists it "
                         "on the running cluster. Aborting discards its records, even those that the producer "
                         "committed.")},
              .consequence = {TR(
                  "read_committed consumers of {dir} have been blocked at offset {lastStableOffset} for {age}.")},
              .steps = {kConfirmHanging,
                        {TR("Abort the transaction only if that command lists it."), "{command}", kLostByAbort}}},
     .variants = {{.variant = "no-find-hanging",
                   .fix = {RepairVerb::Propose, false,
                           TR("Abort the transaction only if it is also open on the running leader and "
                              "__transaction_state no longer tracks it. Use kafka-transactions.sh from Kafka 3.0 "
                              "or later. Aborting discards its records, even committed ones.")}},
                  {.variant = "may-lack-marker",
                   .fix = {RepairVerb::Propose, false,
                           TR("This replica may only lack the transaction's marker. Run seglens txns on each "
                              "replica, and abort the transaction only if all have it open. Aborting discards "
                              "its records, even those that the producer committed.")},
                   .steps = {kConfirmHanging,
                             {TR("This replica may only lack the transaction's marker. Abort the transaction "
                                 "only if that command lists it, and seglens txns shows it on every replica."),
                              "{command}", kLostByAbort}}},
                  {.variant = "in-progress",
                   .message = {TR("Producer {producerId} (epoch {producerEpoch}) has an open transaction from "
                                  "offset {firstOffset}; read_committed consumers wait until it ends.")},
                   .cause = TR("The transaction was in progress when the broker stopped or the files were read."),
                   .fix = {.how = TR("Do not abort the transaction yet, because it may simply not have timed "
                                     "out. Check again while the cluster is running.")}},
                  {.variant = "times-out",
                   .effect = BrokerEffect::Normal,
                   .inService = TR("The transaction is Ongoing in __transaction_state. A running coordinator "
                                   "aborts it automatically when it times out, even after a restart."),
                   .traits = Trait::AbortedByCoordinator},
                  {.variant = "two-phase",
                   .effect = BrokerEffect::Normal,
                   .inService = TR("This is a two-phase commit, which never times out. Its external transaction "
                                   "manager commits or aborts it; do not abort it by hand.")},
                  {.variant = "commits",
                   .effect = BrokerEffect::Normal,
                   .inService = TR("The transaction is PrepareCommit in __transaction_state. The coordinator "
                                   "writes the COMMIT marker once the partition is online; do not abort it.")},
                  {.variant = "aborts",
                   .effect = BrokerEffect::Normal,
                   .inService = TR("The transaction is PrepareAbort in __transaction_state. The coordinator "
                                   "writes the ABORT marker once the partition is online.")},
                  {.variant = "untracked",
                   .inService = TR("The coordinator will not end this transaction, because __transaction_state "
                                   "on this broker does not list it as open for this partition.")},
                  {.variant = "unknown",
                   .inService = TR("Whether the coordinator will end it is unknown: its state could not be read "
                                   "from __transaction_state here.")},
                  {.variant = "missed-marker",
                   .cause = TR("Another replica shows that the transaction has ended. This replica missed "
                               "the marker, or has lost it."),
                   .fix = {RepairVerb::Propose, false,
                           TR("Do not abort the transaction, because it may have been committed. Back up this "
                              "replica. Reassign the partition away from its broker and back, while "
                              "another replica is the leader.")}}}},
    {.info = {"txn-marker-without-data", Depth::Walk, TR("Transaction marker without records"),
              TR("A marker has no effect if its producer has no open transaction in the partition. Coordinators resend "
                 "markers, and a producer does not have to write to every partition that it added to a transaction."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message = {TR_N("Normal: the transaction marker of producer {producerId} at offset "
                               "{offset} has no matching open transaction (first of %n such markers)."),
                          "Normal: the transaction marker of producer {producerId} at offset {offset} has no matching "
                          "open transaction."},
              .cause = TR("A retry, an empty transaction, or records removed by log compaction or retention."),
              .effect = BrokerEffect::Normal}},
    {.info = {"txn-marker-undecodable", Depth::Walk, TR("Invalid transaction marker"),
              TR("A control batch has a valid CRC but is neither COMMIT nor ABORT. Log recovery can "
                 "truncate everything after it, and startup fails whenever the batch is replayed."),
              kProducerSection},
     .lesson = 10,
     .facts = {kPidOffset, kPidProducerId, kPidProducerEpoch},
     .text = {.message =
                  {TR_N("Invalid transaction marker at offset {offset}: the control batch of producer {producerId} is "
                        "neither COMMIT nor ABORT (%n batches affected). Log recovery of this segment would fail."),
                   "Invalid transaction marker at offset {offset}: the control batch of producer {producerId} is "
                   "neither COMMIT nor ABORT. Log recovery of this segment would fail."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = kPidServed,
              .fix = {RepairVerb::Propose, false, TR("Remove the batch before the broker starts."),
                      TR("The transaction marker. Without it, the transaction stays open.")}},
     .variants = {kPidRecovered}},
    {.info = {"txn-control-batch-shape", Depth::Walk, TR("Control batch without exactly one record"),
              TR("A control batch holds one transaction marker. Log compaction can leave it empty, "
                 "which is normal. If it has several records, only the first counts."),
              kProducerSection},
     .traits = Trait::Routine | Trait::DependsOnSettings,
     .lesson = 10,
     .facts = {kPidOffset,
               kPidProducerId,
               kPidProducerEpoch,
               {"recordsCount", FactKind::Number, TR("Record count in the header")}},
     .text = {.message = {TR_N("The control batch at offset {offset} has {recordsCount} records instead "
                               "of 1 (%n batches affected)."),
                          "The control batch at offset {offset} has {recordsCount} records instead of 1."},
              .cause = kPidThirdParty,
              .effect = BrokerEffect::DoesNotNotice,
              .inService = TR("The broker uses the first record as the transaction marker."),
              .fix = kPidNoFix},
     .variants = {{.variant = "empty",
                   .message = {TR_N("Normal: the control batch at offset {offset} is empty (first of %n "
                                    "such batches). Log compaction removed its transaction marker."),
                               "Normal: the control batch at offset {offset} is empty. Log compaction removed its "
                               "transaction marker."},
                   .cause = TR("Log compaction keeps the batch header to preserve the producer's epoch."),
                   .effect = BrokerEffect::Normal}}},
    {.info = {"producers-over-read-limit", Depth::Walk, TR("Too many producers to check"),
              TR("Seglens tracks a limited number of producers to bound its memory use. Beyond that "
                 "limit, transactions and producer snapshots are not fully checked."),
              "health checks 0"},
     .facts = {{"limit", FactKind::Count}, {"from", FactKind::LogOffset}},
     .text = {.message = {TR("The log has more than {limit} producers. Transactions and producer "
                             "snapshots were not fully checked from offset {from} onwards.")},
              .cause = TR("Applications create many short-lived producers."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("The broker keeps each producer's state in memory until it expires."),
              .fix = kPidNoFix}},
};

} // namespace

std::span<const CheckRow> producerRows()
{
    return kProducerRows;
}

} // namespace core
