// Catalogue rows about the leaders, replicas and brokers that the cluster metadata or kafka-topics.sh lists.
// core/diagnosis/brokers/cluster_check.cpp raises them.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

constexpr const char* kClusterSection = "health checks 13";
constexpr FactSpec kClusterPartition = {"partition", FactKind::Name, TR("Partition")};
constexpr FactSpec kClusterPartitions = {"partitions", FactKind::Count, TR("Partitions")};
constexpr FactSpec kClusterNeeded = {"needed", FactKind::Name};
constexpr FactSpec kClusterSource = {"source", FactKind::Words};
constexpr FactSpec kClusterRate = {"rate", FactKind::Size};
CORE_TABLE CheckRow kClusterRows[] = {
    {.info = {"described-unavailable", Depth::Glance, TR("Partition without a leader or enough replicas"),
              TR("The cluster metadata or kafka-topics --describe shows a partition that has no leader, or fewer "
                 "in-sync replicas than min.insync.replicas. Such a partition rejects writes with acks=all."),
              kClusterSection},
     .facts = {kClusterPartition,
               kClusterPartitions,
               {"replicas", FactKind::Name, TR("Replicas")},
               {"isr", FactKind::Name},
               kClusterNeeded,
               {"minIsr", FactKind::Number},
               kClusterSource,
               {"topic", FactKind::Name, TR("Topic")}},
     .text =
         {.message =
              {TR_N("{source} shows no leader for {partition}, which has the replicas [{replicas}] and "
                    "the ISR [{isr}]. In total, %n partitions have no leader."),
               "{source} shows no leader for {partition}, which has the replicas [{replicas}] and the ISR [{isr}]."},
          .fix = fixByStart(
              {.how = TR("Start broker {needed} with its data. Its server log says why it is down. An unclean "
                         "election is the last resort: it discards the records that the new leader lacks.")}),
          .consequence = {TR("Clients cannot read from or write to {partition}, because it has no leader.")}},
     .variants =
         {// Added if the partition has no leader or too few in-sync replicas.
          {.variant = "symptom", .traits = Trait::Symptom},
          // The partition has no leader, and only one replica.
          {.variant = "only-replica",
           .fix = fixByStart({.how = TR("Start broker {needed} with its data, because no other broker has a "
                                        "replica. Before you remove a broker, reassign its partitions.")})},
          // The partition has no leader, although its broker is up and has the replica on a working disk.
          {.variant = "not-elected",
           .cause = TR("The controller held its elections before it learned that the replica is on a new disk."),
           .fix = fixByStart({.how = TR("Restart broker {needed} once more. It came up with the replica "
                                        "on a new disk, and is elected at its next startup.")})},
          // The partition without a leader belongs to __consumer_offsets.
          {.variant = "groups",
           .consequence = {TR("Some groups cannot join or commit, because {partition} has no leader.")}},
          {.variant = "under-min-isr",
           .message = {TR_N("{source} shows ISR [{isr}] for {partition}, but min.insync.replicas is "
                            "{minIsr}. In total, %n partitions have too few in-sync replicas."),
                       "{source} shows ISR [{isr}] for {partition}, but min.insync.replicas is {minIsr}."},
           .fix = fixByStart(
               {.how = TR("Start broker {needed}, or check its server log to see why it is not catching up.")}),
           .consequence = {TR("Writes to {partition} with acks=all are rejected.")}},
          // Applied over "under-min-isr" if the ISR is incomplete, but large enough.
          {.variant = "under-replicated",
           .message = {TR_N("{source} shows that broker {needed} is not in the ISR of {partition}. In "
                            "total, %n partitions are in this state."),
                       "{source} shows that broker {needed} is not in the ISR of {partition}."},
           .consequence = {TR("{partition} is under-replicated.")}},
          // Added to "under-replicated" without cluster metadata, if a log says that no coordinator is found.
          {.variant = "no-coordinator",
           .consequence = {TR("Groups find no coordinator, probably because broker {needed} is down.")},
           .confirm = {TR("Confirm that a partition of __consumer_offsets has no leader."),
                       "kafka-topics.sh --bootstrap-server HOST:PORT --describe --topic __consumer_offsets"}},
          // A partition of a coordinator's topic has one replica.
          {.variant = "single-coordinator",
           .message = {TR("{partition} has only one replica, so its groups or transactions stop "
                          "whenever broker {replicas} is down.")},
           .fix = {.how = TR("Add replicas with kafka-reassign-partitions. The replication factor in "
                             "the broker's settings applies only when the topic is created.")},
           .consequence = {TR("{partition} has no second replica.")}},
          // Applied over "under-min-isr" if even all replicas together are too few.
          {.variant = "too-few-replicas",
           .fix = {.how = TR("The topic has too few replicas. Add some, or lower its "
                             "min.insync.replicas, which makes acknowledged writes less durable.")}}}},
    {.info = {"cluster-reassignment-open", Depth::Glance, TR("A reassignment has not finished"),
              TR("A reassignment ends when its new replicas have copied the partition and joined the "
                 "ISR. Until then, the old replicas are also kept."),
              kClusterSection},
     .traits = Trait::Symptom,
     .facts = {kClusterPartition, kClusterPartitions, kClusterNeeded, kClusterSource, kClusterRate},
     .text = {.message =
                  {TR_N("{source} shows that the reassignment of {partition} is waiting for broker "
                        "{needed} to catch up. In total, %n partitions are in this state."),
                   "{source} shows that the reassignment of {partition} is waiting for broker {needed} to catch up."},
              .fix = {.how = TR("If the new replica is not growing, check the server log of its broker.")},
              .consequence = {TR("The reassignment of {partition} has not finished.")}},
     .variants =
         {{.variant = "broker-down",
           .message =
               {TR_N("{source} shows that the reassignment of {partition} is waiting for a broker that "
                     "is down: {needed}. In total, %n partitions are in this state."),
                "{source} shows that the reassignment of {partition} is waiting for a broker that is down: {needed}."},
           .fix = fixByStart({.how = TR("Start that broker, or submit a reassignment without it, with "
                                        "kafka-reassign-partitions --execute --additional.")})},
          {.variant = "throttled",
           .message =
               {TR_N("{source} shows that the reassignment of {partition} is throttled to {rate} per second. It will "
                     "never finish if producers write faster than that. In total, %n partitions are in this state."),
                "{source} shows that the reassignment of {partition} is throttled to {rate} per second. It will never "
                "finish if producers write faster than that."},
           .fix = {.how = TR("Repeat kafka-reassign-partitions --execute with --additional and a higher "
                             "--throttle. Remove the throttle with --verify at the end.")}}}},
    {.info = {"cluster-throttle-left", Depth::Glance, TR("A replication throttle is still set"),
              TR("A throttle stays in effect after the reassignment until someone removes it. It slows "
                 "down every throttled replica that has to catch up, for example after a restart."),
              kClusterSection},
     .traits = Trait::Symptom,
     .facts = {{"topic", FactKind::Name}, kClusterRate},
     .text = {.message = {TR("Replicas of {topic} that fall behind catch up at no more than {rate} per "
                             "second. The throttle is still set, although no reassignment is running.")},
              .fix = {.how = TR("Remove the throttle by running kafka-reassign-partitions --verify with "
                                "the original reassignment file.")}}},
    {.info = {"cluster-address-shared", Depth::Glance, TR("Two brokers advertise the same address"),
              TR("Clients and followers must connect directly to a partition's leader. A load balancer "
                 "in front of several brokers can serve only as a bootstrap address."),
              kClusterSection},
     .traits = Trait::Symptom,
     .explains = {{Explains::SameLogDir, {.ids = "described-unavailable"}}},
     .facts = {{"node", FactKind::Number}, {"otherNode", FactKind::Number}, {"listener", FactKind::Name}},
     .text =
         {.message = {TR(
              "Brokers {node} and {otherNode} have registered the same host and port for the listener {listener}.")},
          .fix = fixByStart({.how = TR("Give each broker its own address in advertised.listeners, and restart the "
                                       "brokers that you changed.")}),
          .consequence = {TR(
              "Clients and followers reach the wrong broker, so requests fail and replicas fall behind.")}}},
    {.info = {"cluster-broker-unused", Depth::Glance, TR("A broker has no replicas"),
              TR("Kafka places replicas when a partition is created. It never moves them to a new broker by itself."),
              kClusterSection},
     .traits = Trait::Routine | Trait::Overview,
     .facts = {{"node", FactKind::Number}},
     .text = {.message = {TR("Broker {node} has no replicas. Kafka does not move existing partitions to "
                             "a broker that joins the cluster.")},
              .fix = {.how = TR("To spread the load, move some partitions with kafka-reassign-partitions.")}}},
};

} // namespace

std::span<const CheckRow> clusterRows()
{
    return kClusterRows;
}

} // namespace core
