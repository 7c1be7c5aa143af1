// Catalogue rows about what logs, settings and the output of Kafka's tools show. The texts of a log message come from
// its own row in core/case/log_messages.
// In core/diagnosis, evidence_check.cpp raises logged-* and quorum-voters-missing, and settings_check.cpp raises
// setting-*.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kEvidenceSection = "health checks 13";

CORE_TABLE std::initializer_list<FactSpec> kLoggedFacts = {
    {"message", FactKind::Name, TR("Log message")},
    {"source", FactKind::Name, TR("Log file")},
    {"line", FactKind::Number, TR("Line")},
    {"occurrences", FactKind::Count, TR("Times logged")},
    {"confirmedBy", FactKind::Name, TR("Confirmed by")},
    {"confirmedIn", FactKind::Name, TR("Confirmed in")},
    {"lostOffsets", FactKind::Count, TR("Offsets by the server log")},
    {"firstTruncated", FactKind::LogOffset, TR("First missing offset")},
    {"lastTruncated", FactKind::LogOffset, TR("Last missing offset")},
    {"damage", FactKind::Words},
    {"broker", FactKind::Words},
    {"where", FactKind::Words},
    {"problem", FactKind::Words},
    {"proof", FactKind::Words},
    {"meaning", FactKind::Words},
    {"fix", FactKind::Words},
};

constexpr const char* kMarkHidesSetting =
    TR("{source} begins with a byte order mark, so Kafka does not recognise {name} in its first line.");
constexpr const char* kEncodingCause = TR("Notepad or PowerShell saved the file, or only this copy of it.");
constexpr const char* kEncodingFix = TR("Save {source} as UTF-8 without a byte order mark.");
constexpr const char* kEncodingStopsKafka = TR("Kafka does not start with {source}, because of its encoding.");

CORE_TABLE std::initializer_list<FactSpec> kSettingFacts = {
    {"source", FactKind::Name},       {"topic", FactKind::Name},        {"name", FactKind::Name},
    {"value", FactKind::Name},        {"other", FactKind::Name},        {"otherValue", FactKind::Name},
    {"time", FactKind::Duration},     {"interval", FactKind::Duration}, {"bytes", FactKind::Size},
    {"segmentBytes", FactKind::Size},
};

/// A mistake leads the notes. A setting that may be intended is shown only if there is nothing else to say.
constexpr Traits kSettingMistake = Trait::Topic | Trait::DependsOnSettings;
constexpr Traits kSettingChoice = kSettingMistake | Trait::Routine;

constexpr const char* kLoggedProof = TR("{proof}");
constexpr const char* kLoggedMeaning = TR("{meaning}");
constexpr const char* kLoggedFix = TR("{fix}");
constexpr const char* kLoggedWithTitle = TR("{problem}. {proof}");
/// A repair of the files could fix the logged error, but the broker's files are intact.
constexpr FindingText kNoLongerShown{
    .variant = "not-in-files",
    .confirm = startingBroker({TR("The files no longer show this error. Start the broker, and check again with its "
                                  "new server log. The next steps are for an error that returns.")})};
constexpr StepSpec kStartAndCheckStep =
    startingBroker({TR("Start the broker, and check again with its new server log."), "seglens check {inputs}", "",
                    StepSpec::Recheck});

CORE_TABLE CheckRow kEvidenceRows[] = {
    {.info = {"logged-failure", Depth::Glance, TR("The server log shows a failure"),
              TR("In its last run, the broker failed, did not become ready or lost a log directory. The "
                 "finding quotes the log line that shows why, along with the root cause."),
              kEvidenceSection},
     .traits = Trait::Logged,
     .explains = {{Explains::SameLogDir, {.ids = "fs-live-copy idx-orphan ck-hw-zero"}}},
     .facts = kLoggedFacts,
     .text = {.message = {kLoggedProof},
              .cause = kLoggedMeaning,
              .effect = BrokerEffect::WillNotStart,
              .inService = TR("The last startup failed. That can recur until its cause is fixed."),
              .fix = {RepairVerb::Propose, false, kLoggedFix},
              .consequence = {TR("{broker} did not start. {problem}.")},
              .steps = {{kLoggedFix}, kStartAndCheckStep}},
     .variants = {kNoLongerShown,
                  // The logged error delays the startup.
                  {.variant = "not-ready",
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {TR("{broker} did not become ready. {problem}.")}},
                  // The logged error ended the broker's last run.
                  {.variant = "stopped",
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {TR("{broker} has stopped. {problem}.")}},
                  {.variant = "dir-offline",
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {TR("{broker} has taken a log directory offline. {problem}.")},
                   .steps = {{kLoggedFix},
                             startingBroker({TR("Restart the broker to bring the log directory back online. Then check "
                                                "again with its new server log."),
                                             "seglens check {inputs}", "", StepSpec::Recheck})}},
                  // The logged error ended an earlier run.
                  {.variant = "restarted",
                   .effect = BrokerEffect::LeavesIt,
                   .consequence = {TR("{broker} failed and was started again. {problem}.")},
                   .steps = {{kLoggedFix}}},
                  // The files that the error is about were not sent, so it is too early for another start.
                  {.variant = "not-sent", .steps = {{kLoggedFix}}}}},
    {.info = {"logged-error", Depth::Glance, TR("Error in the server log"),
              TR("The broker logged an error but kept running. The error counts as a problem if it kept "
                 "recurring while the broker was running, or if it has a lasting effect."),
              kEvidenceSection},
     .traits = Trait::Logged,
     .facts = kLoggedFacts,
     .text = {.message = {kLoggedProof},
              .cause = kLoggedMeaning,
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::None, false, kLoggedFix},
              .traits = Trait::Topic,
              .consequence = {TR("{problem}.")}},
     .variants =
         {// No variant fits the message's impact, and the log is one of several or is a container's.
          {.variant = "of-broker", .consequence = {TR("{problem}. {broker} logged this.")}},
          // From here to "compaction", the Impact of the logged message selects the variant.
          {.variant = "loss", .consequence = {TR("Records of {where} may be lost. {problem}.")}},
          {.variant = "loss-of-logs",
           .consequence = {TR("Records of {where} may be lost, about {lostOffsets} by the server log. {problem}.")}},
          {.variant = "truncated",
           .fix = {.how = TR("Tell the owners of the topic which records are lost.")},
           .consequence = {TR("{broker} truncated offsets {firstTruncated} to {lastTruncated} of {where} to "
                              "follow a leader that lacked them.")}},
          {.variant = "unavailable", .consequence = {TR("Clients cannot use {where}. {problem}.")}},
          {.variant = "writes", .consequence = {TR("Writes to {where} are rejected. {problem}.")}},
          // Impact::Writes in __consumer_offsets.
          {.variant = "group-writes",
           .consequence = {TR("Consumer groups cannot join or commit, because writes to {where} "
                              "are rejected. {problem}.")}},
          {.variant = "reads", .consequence = {TR("Reads from {where} fail. {problem}.")}},
          {.variant = "replication", .consequence = {TR("Replication of {where} is impaired. {problem}.")}},
          {.variant = "compaction",
           .consequence = {TR("Log compaction has stopped, so the disk will fill up. {problem}.")}},
          // A note beside the files, for a current message that is neither routine nor transient.
          {.variant = "symptom", .traits = Trait::Symptom},
          // The message is from the past, or the files show that it is out of date.
          {.variant = "past",
           .message = {TR("Earlier in the server log: {problem}. {proof}")},
           .consequence = {TR("Earlier in the server log: {problem}.")}},
          {.variant = "unended-read",
           .message = {TR("The files show no fault, but the broker failed to read them in its last run, "
                          "and nothing shows that this has ended. {proof}")},
           .fix = {.how = TR("Look for disk errors with dmesg. After the broker's next startup, check "
                             "again with its new server log.")},
           .traits = Trait::Unsettled},
          // A note beside the files, for a message that points to no finding, or a past one that names no
          // cause.
          {.variant = "routine", .traits = Trait::Routine},
          // Any message that is only a note. "symptom", "past" or "routine" can follow.
          {.variant = "note", .message = {kLoggedWithTitle}}}},
    {.info = {"logged-index-write-failed", Depth::Glance, TR("Failed index write"),
              TR("The broker appends a batch to the log before it writes the index. If that write "
                 "fails, the producer gets an error, and each retry is stored with the same offsets."),
              kEvidenceSection},
     .traits = Trait::Logged,
     .explains = {{Explains::SameSegment,
                   {Trait::OffsetIndex | Trait::TimeIndex, "batch-offset-backwards pid-duplicate"}},
                  {Explains::SamePartition, {.ids = "marker-present-but-dirty"}}},
     .facts = kLoggedFacts,
     .text = {.message = {TR("{proof} {damage}")},
              .cause = kLoggedMeaning,
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::None, false, kLoggedFix},
              .consequence = {TR("Producers cannot write to {dir} since an index write failed.")},
              .confirm = {TR("Confirm with df and dmesg that the disk has free space and no errors. "
                             "Otherwise enlarge or replace it first.")}},
     .variants = {{.variant = "stops-startup",
                   .consequence = {TR("The broker cannot load {dir} since an index write failed.")}},
                  {.variant = "restarted",
                   .consequence = {TR(
                       "Consumers of {dir} can read the same offsets twice since an index write failed.")}}}},
    {.info = {"logged-deletion", Depth::Glance, TR("The server log shows why records were deleted"),
              TR("Records were removed by retention, by a client or by the deletion of a topic, or committed "
                 "offsets expired. This is normal broker behaviour, but it explains where the records went."),
              kEvidenceSection},
     .traits = Trait::Logged,
     .facts = kLoggedFacts,
     .text = {.message = {kLoggedWithTitle},
              .cause = kLoggedMeaning,
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::None, false, kLoggedFix},
              .consequence = {TR("{problem}.")}}},
    {.info = {"logged-index-zeros", Depth::Glance, TR("Old Kafka versions call this index corrupt"),
              TR("The index of the active segment is preallocated and ends in zeros until a clean "
                 "shutdown trims it. Kafka up to 2.2 reads those zeros as a last entry at the base "
                 "offset, and logs \"Corrupt index found\"."),
              kEvidenceSection},
     .text = {.message = {TR("A \"Corrupt index found\" for {dir} in the server log is harmless, and needs no "
                             "repair. The broker had not shut down, so the index of segment {segment} still "
                             "ends in preallocated zeros, which Kafka 2.2 and older take for corruption.")},
              .effect = BrokerEffect::Repairs,
              .fix = fixByStart({RepairVerb::None, false,
                                 TR("Start the broker. Kafka 0.9 and later rebuild the index themselves.")})},
     // The broker's server log was given, and has no message about these indexes.
     .variants = {{.variant = "not-logged", .traits = Trait::Routine}}},
    {.info = {"quorum-voters-missing", Depth::Glance, TR("Static quorum without voters"),
              TR("This metadata log belongs to a static quorum, whose voters are defined only in "
                 "controller.quorum.voters. Without that setting, no leader is ever elected."),
              kEvidenceSection},
     .explains = {{Explains::SameLogDir, {.ids = "marker-present-but-dirty ck-missing-line ck-hw-zero"}}},
     .facts = {{"source", FactKind::Name, TR("File")}, {"voters", FactKind::Name}},
     .text = {.message = {TR(
                  "{source} does not set controller.quorum.voters, which this cluster's static quorum needs. "
                  "Any empty checkpoint files are a result of the failed start, not its cause.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::Propose, false,
                      TR("Set controller.quorum.voters={voters} on every node, with the address of each "
                         "controller listener. Do not format or delete anything.")},
              .consequence = {TR("No broker becomes ready, because a static quorum needs "
                                 "controller.quorum.voters.")},
              .steps = {{TR("Set controller.quorum.voters={voters} on every node, with the address of "
                            "each controller listener. Do not format or delete anything.")},
                        kStartAndCheckStep}},
     // Only the settings suggest this; no server log shows the error.
     .variants = {{.variant = "no-log",
                   .confirm = {TR("Confirm that the node uses {source}, and that no environment "
                                  "variable or --override sets the voters.")}}}},
    {.info = {"setting-log-dir", Depth::Glance, TR("The data is not where it should be"),
              TR("log.dir is used only if log.dirs is not set. Kafka's sample configurations set log.dirs to a folder "
                 "under /tmp. The system can clean up that folder, and it is lost when a container is replaced."),
              kEvidenceSection},
     .facts = {{"used", FactKind::Name}, {"ignored", FactKind::Name}},
     .text = {.message = {TR("log.dirs is {used}. Records stored there are lost after a reboot, when a "
                             "cleanup job runs, or when the container is replaced.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {RepairVerb::None, false,
                      TR("Stop the broker, move the contents of {used} to a persistent volume, and set "
                         "log.dirs to that location.")}},
     .variants =
         {{.variant = "per-container",
           .message = {TR(
               "log.dirs is {used}, which is named after the container. A new container "
               "starts with a different directory, which is empty.")},
           .fix = {.how = TR(
                       "Set log.dirs to the directory that holds the records, so that the path no longer changes.")}},
          {.variant = "ignored",
           .message = {TR("log.dir={ignored} has no effect, because log.dirs={used} takes precedence.")},
           .consequence = {TR("The broker stores its records in {used}, not in {ignored}.")}}}},
    {.info = {"setting-invalid", Depth::Glance, TR("A setting has an invalid value"),
              TR("Kafka parses all its settings before it loads any log. It exits at the first value "
                 "that has the wrong type for its setting."),
              kEvidenceSection},
     .facts = {{"source", FactKind::Name, TR("File")},
               {"name", FactKind::Name, TR("Setting")},
               {"value", FactKind::Name, TR("Value")},
               {"expected", FactKind::Words}},
     .text = {.message = {TR("{source} sets {name} to \"{value}\", but Kafka expects {expected}.")},
              .effect = BrokerEffect::WillNotStart,
              .fix = {RepairVerb::Propose, false, TR("Correct {name} in {source}.")},
              .consequence = {TR("Kafka does not start with {source}, because {name} is invalid.")}},
     // The invalid value contains a #.
     .variants = {{.variant = "comment",
                   .cause = TR("In a properties file, # starts a comment only at the start of a line."),
                   .fix = {RepairVerb::Propose, false,
                           TR("In {source}, move the comment after {name} to a line of its own.")}},
                  {.variant = "utf-16",
                   .message = {TR("{source} is encoded in UTF-16, so Kafka recognises none of its settings.")},
                   .cause = kEncodingCause,
                   .fix = {RepairVerb::Propose, false, kEncodingFix},
                   .consequence = {kEncodingStopsKafka}},
                  {.variant = "byte-order-mark",
                   .message = {kMarkHidesSetting},
                   .cause = kEncodingCause,
                   .fix = {RepairVerb::Propose, false, kEncodingFix},
                   .consequence = {kEncodingStopsKafka}}}},
    {.info = {"setting-ignored", Depth::Glance, TR("A setting has no effect"),
              TR("A broker silently ignores a setting that it does not know. If two settings have the same "
                 "purpose, only one is used. A changed file takes effect only at the next startup."),
              kEvidenceSection},
     .traits = kSettingMistake,
     .facts = kSettingFacts,
     .text = {.message = {TR("{source} sets {name}, which a broker ignores. The broker setting is called {other}.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Remove the ignored setting. If you set {other} instead, check its "
                                "unit, and note that it also affects existing records.")}},
     .variants =
         {{.variant = "repeated",
           .message = {TR("{source} sets {name} more than once, and only the last value counts.")},
           .fix = {.how = TR("Remove the earlier lines; they have no effect.")}},
          {.variant = "byte-order-mark", .message = {kMarkHidesSetting}, .fix = {.how = kEncodingFix}},
          {.variant = "overridden",
           .message = {TR("{name}={value} has no effect, because {other}={otherValue} takes precedence.")},
           .fix = {.how = TR(
                       "Remove {name}, since it has no effect. Then make sure that {other} has the value you want.")}},
          {.variant = "not-in-use",
           .message = {TR("{source} sets {name}={value}, but the broker last ran with {otherValue}.")},
           .fix = fixByStart({.how = TR("Restart the broker, or recreate its container, as docker compose up does. "
                                        "If the value does not change, an environment variable or a dynamic "
                                        "setting overrides the file.")})},
          {.variant = "compacted",
           .message = {TR("{name}={value} deletes nothing from {topic}, because its cleanup.policy is compact.")},
           .fix = {.how = TR("If it is acceptable for the latest record of a key to expire too, set "
                             "cleanup.policy=compact,delete.")}}}},
    {.info = {"setting-cleaner-off", Depth::Glance, TR("The log cleaner is switched off"),
              TR("Without the log cleaner no topic is compacted. That includes __consumer_offsets, "
                 "which then grows with every commit."),
              kEvidenceSection},
     .traits = kSettingMistake,
     .facts = kSettingFacts,
     .text = {.message = {TR(
                  "{name}={value}, so no topic is compacted, and __consumer_offsets grows with every commit.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = fixByStart({.how = TR("Remove {name}, and restart the broker.")}),
              .consequence = {TR("Log compaction is switched off, so the disk will fill up.")}}},
    {.info = {"setting-deletes-early", Depth::Glance, TR("A setting removes records or offsets early"),
              TR("Retention and log compaction do not wait for consumers. A broker setting applies to "
                 "every topic that does not override it."),
              kEvidenceSection},
     .traits = kSettingChoice,
     .facts = kSettingFacts,
     .text = {.message = {TR("{name}={value} deletes records after {time}, even if nobody has read them.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("To keep records longer, raise this setting or set retention.ms on the topic.")}},
     .variants =
         {// The short retention is the topic's own, not the broker's.
          {.variant = "topic",
           .message = {TR(
               "retention.ms={value} deletes the records of {topic} after {time}, even if nobody has read them.")},
           .fix = {.how = TR("To keep records longer, raise retention.ms. The topic's setting takes "
                             "precedence over the broker's.")}},
          {.variant = "checked-rarely",
           .message = {TR("{name}={value} makes records expire after {time}, but expired records are "
                          "deleted only every {interval} (log.retention.check.interval.ms).")},
           .fix = {.how = TR("Change whichever of the two settings is not what you intended.")}},
          {.variant = "compacts",
           .message = {TR("With log.cleanup.policy={value}, topics keep only the last record of "
                          "each key, unless they have their own policy.")},
           .fix = {.how = TR("Set cleanup.policy=delete on topics whose records are all needed.")}},
          {.variant = "offsets",
           .message = {TR("With {name}={value}, a group that pauses for {time} loses its committed offsets.")},
           .fix = {.how = TR("Raise this setting to more than the longest time that a group may pause.")}}}},
    {.info = {"setting-keeps-data", Depth::Glance, TR("The settings do not limit disk use"),
              TR("Kafka has no size limit for a topic or a disk. Retention deletes whole segments, "
                 "based on their age or on the size of each partition."),
              kEvidenceSection},
     .traits = kSettingChoice,
     .facts = kSettingFacts,
     .text = {.message = {TR("log.retention.bytes allows {bytes} per partition, plus one segment of "
                             "{segmentBytes}. It does not limit topic size or total disk use.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Lower log.retention.bytes or log.segment.bytes until all partitions of "
                                "the broker fit on its disk.")}},
     .variants =
         {// The topic keeps records longer than the default, and the server log shows a full disk.
          {.variant = "topic",
           .message = {TR(
               "{topic} has its own retention.ms={value} and no size limit, so the broker's "
               "retention does not apply to it.")},
           .fix = {.how = TR("Lower retention.ms, or set retention.bytes on the topic.")}},
          {.variant = "time-only",
           .message = {TR("By default this broker keeps records for {time}, with no limit on their size.")},
           .fix = {.how = TR("Set log.retention.bytes, or retention.bytes on the largest topics.")}},
          {.variant = "forever",
           .message = {TR("With {name}={value} and no log.retention.bytes, retention deletes nothing.")},
           .fix = {.how = TR("Set log.retention.bytes, or retention.bytes on the largest topics.")}},
          {.variant = "topics",
           .message = {TR("With delete.topic.enable=false, topics cannot be deleted, and their files stay.")},
           .fix = fixByStart(
               {.how = TR("Set delete.topic.enable=true on all brokers and controllers, and restart them.")})}}},
    {.info = {"setting-min-isr", Depth::Glance, TR("New topics get fewer replicas than writes need"),
              TR("Before Kafka 3.7, a partition with fewer replicas than min.insync.replicas rejects every "
                 "write with acks=all. Consumer groups and transactions always write with acks=all."),
              kEvidenceSection},
     .traits = kSettingChoice,
     .facts = kSettingFacts,
     .text = {.message = {TR("{name}={value} exceeds {other}={otherValue}. Before Kafka 3.7, a topic "
                             "with these settings rejects writes with acks=all.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Give the topics more replicas. Lowering {name} also helps, but risks "
                                "losing acknowledged records.")}}},
    {.info = {"setting-segment-too-small", Depth::Glance, TR("Segments are smaller than the largest allowed batch"),
              TR("A batch must fit into one segment. Otherwise, the producer gets RECORD_LIST_TOO_LARGE "
                 "and the broker logs nothing."),
              kEvidenceSection},
     .traits = kSettingChoice,
     .facts = kSettingFacts,
     .text = {.message = {TR("Batches above {segmentBytes} ({other}) are rejected, although {name} allows {bytes}.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Raise {other} above {name}.")}}},
    {.info = {"setting-many-segments", Depth::Glance, TR("Segments roll very often"),
              TR("Each segment uses a file descriptor and up to two memory mappings. These are released "
                 "only when the segment is deleted."),
              kEvidenceSection},
     .traits = kSettingMistake,
     .facts = kSettingFacts,
     .text = {.message = {TR("{name}={value} creates a very large number of segments, which use up file "
                             "descriptors and memory mappings.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Raise this setting. Existing segments stay until retention deletes them.")}}},
    {.info = {"setting-unreachable", Depth::Glance, TR("Clients may not find the broker"),
              TR("Clients and other brokers connect to the address in advertised.listeners. They locate "
                 "a partition by the broker ID of its leader."),
              kEvidenceSection},
     .traits = kSettingChoice,
     .facts = kSettingFacts,
     .text = {.message = {TR("advertised.listeners lists only localhost, so clients on other hosts or "
                             "in other containers cannot produce or consume.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how = TR("Advertise an address that those clients can reach.")}},
     .variants = {{.variant = "generated-id",
                   .message = {TR(
                       "broker.id is not set, so this broker started empty with the generated ID {value}. If "
                       "it replaces another broker, the partitions of that broker have no leader.")},
                   .fix = {.how = TR("Set broker.id, and keep log.dirs on a persistent volume.")}}}},
    {.info = {"setting-voters-share-address", Depth::Glance, TR("Two voters share the same address"),
              TR("Each controller must be reachable at its own address in controller.quorum.voters. "
                 "Otherwise, requests meant for one controller reach another."),
              kEvidenceSection},
     .traits = kSettingMistake,
     .facts = kSettingFacts,
     .text = {.message = {TR("controller.quorum.voters lists the same address for nodes {value} and {otherValue}.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = {.how =
                          TR("List each controller with its own host name and port. Use the same list on all nodes.")},
              .consequence = {TR("The controllers cannot all reach each other, so the quorum may have no leader.")}}},
    {.info =
         {
             "setting-offsets-replicas", Depth::Glance, TR("Too few brokers for __consumer_offsets"),
             TR("The first consumer group creates __consumer_offsets with offsets.topic.replication.factor, which is 3 "
                "by default. If there are fewer brokers, the topic cannot be created, although producers still work."),
             kEvidenceSection},
     .facts = {{"replicas", FactKind::Number}, {"brokers", FactKind::Count}},
     .text = {.message = {TR("__consumer_offsets cannot be created: offsets.topic.replication.factor is "
                             "{replicas}, but the number of brokers is {brokers}.")},
              .effect = BrokerEffect::LeavesIt,
              .fix = fixByStart({RepairVerb::None, false,
                                 TR("Start more brokers, or set offsets.topic.replication.factor={brokers} and "
                                    "restart. For transactions, also lower "
                                    "transaction.state.log.replication.factor and transaction.state.log.min.isr.")}),
              .consequence = {TR("No group can join or commit offsets, so consumers in groups receive no records.")}}},
};

} // namespace

std::span<const CheckRow> evidenceRows()
{
    return kEvidenceRows;
}

} // namespace core
