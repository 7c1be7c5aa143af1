import java.nio.file.*;
import java.util.*;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** The life of a healthy cluster: writes, transactions, failovers, compaction, a reassignment and a rolling restart. */
final class History {
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final TopicPartition PAYMENTS = new TopicPartition("payments", 0); // transactional
    static final TopicPartition PROFILES = new TopicPartition("profiles", 0); // transactional and compacted
    private static final TopicPartition MOVED = new TopicPartition("moved", 0);
    private static final List<TopicPartition> ALL = List.of(ORDERS, PAYMENTS, PROFILES, MOVED);
    private static final int RECORDS_PER_BATCH = 25;

    final Ledger ledger = new Ledger();
    private final Cluster cluster;
    private int nextNumber;

    History(Cluster cluster) {
        this.cluster = cluster;
    }

    static Producer<String, String> producer(Cluster cluster, Map<String, Object> more) {
        Map<String, Object> settings = cluster.clientSettings();
        int patience = Support.PATIENCE_SECONDS * 1000;
        settings.putAll(Map.of("acks", "all", "linger.ms", 10_000, "batch.size", 1 << 16, "max.block.ms", patience,
            "delivery.timeout.ms", patience));
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Leaves a copy of all files from halfway through in `backup`. */
    void live(Operator operator, Path backup) throws Exception {
        cluster.format();
        cluster.start(cluster.layout.metadataNodes);
        cluster.start(Cluster.NODES);
        create(ORDERS, List.of(3, 1, 2), Map.of());
        create(PAYMENTS, List.of(2, 3, 1), Map.of());
        create(PROFILES, List.of(3, 2, 1), Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01"));
        create(MOVED, List.of(1, 2), Map.of());
        cluster.waitInSync(ALL);
        write("none");

        Support.say("killing node 3");
        cluster.kill(3);
        write("lz4");
        cluster.start(List.of(3));
        cluster.waitInSync(ALL);
        operator.requireHealthy("recovered");
        cluster.copyAsIfKilled(backup);

        cluster.reassign(ORDERS, List.of(2, 3, 1));
        cluster.reassign(PAYMENTS, List.of(3, 1, 2));
        write("zstd");
        cluster.reassign(MOVED, List.of(3, 2));
        cluster.reassign(PAYMENTS, List.of(1, 2, 3));
        write("gzip");
        cluster.reassign(ORDERS, List.of(3, 2, 1));
        write("snappy");
        for (int node : Cluster.NODES) {
            Path checkpoint = cluster.logDir(node).resolve("cleaner-offset-checkpoint");
            Support.waitFor("compaction on node " + node, () -> Files.readString(checkpoint).contains(PROFILES.topic()));
        }
        cluster.waitInSync(ALL);
        operator.requireHealthy("running");
    }

    /** Nothing is written meanwhile, since the topic with two replicas would refuse it. */
    void restartOneByOne(Operator operator) throws Exception {
        for (int node : Cluster.NODES) {
            Support.say("restarting node %d", node);
            cluster.stop(List.of(node));
            cluster.start(List.of(node));
            cluster.waitInSync(ALL);
        }
        operator.requireHealthy("restarted");
    }

    void create(TopicPartition partition, List<Integer> replicas, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("retention.ms", "-1");
        NewTopic topic = new NewTopic(partition.topic(), Map.of(0, replicas)).configs(settings);
        Support.waitFor("the topic " + topic.name(), () -> {
            if (cluster.admin().listTopics().names().get().contains(topic.name())) {
                return true;
            }
            cluster.admin().createTopics(List.of(topic)).all().get();
            return false;
        });
    }

    private void write(String codec) throws Exception {
        Support.say("writing with the codec %s", codec);
        try (var plain = producer(cluster, Map.of("compression.type", codec))) {
            send(plain, ORDERS, 32, false);
            send(plain, MOVED, 2, false);
        }
        try (var transactional = producer(cluster, Map.of("compression.type", codec, "transactional.id", "payer",
                 "transaction.timeout.ms", 900_000))) {
            transactional.initTransactions();
            for (boolean aborted : List.of(false, true, false)) {
                transactional.beginTransaction();
                send(transactional, PAYMENTS, 10, aborted);
                send(transactional, PROFILES, 6, aborted);
                if (aborted) {
                    transactional.abortTransaction();
                } else {
                    transactional.commitTransaction();
                }
            }
        }
        var position = Map.of(ORDERS, new OffsetAndMetadata(ledger.of(ORDERS).size()));
        Support.waitFor("a commit", () -> {
            cluster.admin().alterConsumerGroupOffsets("billing", position).all().get();
            return true;
        });
    }

    void send(Producer<String, String> producer, TopicPartition to, int batches, boolean aborted) throws Exception {
        for (int batch = 0; batch < batches; batch++) {
            Map<Integer, Future<RecordMetadata>> sent = new TreeMap<>();
            for (; sent.size() < RECORDS_PER_BATCH; nextNumber++) {
                sent.put(nextNumber, producer.send(new ProducerRecord<>(to.topic(), to.partition(),
                    Ledger.key(nextNumber), Ledger.value(to, nextNumber))));
            }
            producer.flush();
            for (var each : sent.entrySet()) {
                ledger.entries.add(new Ledger.Entry(to, each.getValue().get().offset(), each.getKey(), aborted));
            }
        }
    }
}
