import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.*;

/** Holds every replica of a partition in a running cluster against the ledger. */
record Audit(Cluster cluster, TopicPartition partition) {
    private static final String LAST_VALUE = "written after the start";

    /** `lost` are the offsets that no replica had any more. Returns those that no replica serves. */
    Set<Long> verify(Ledger ledger, Set<Long> lost) throws Exception {
        boolean whole = lost.isEmpty();
        boolean compacted = partition.equals(History.PROFILES);
        Map<String, Ledger.Entry> latest = new HashMap<>();
        ledger.of(partition).stream().filter(each -> !each.aborted()).forEach(each -> latest.put(each.key(), each));
        cluster.waitInSync(List.of(partition));
        long end = append();
        List<Integer> replicas = cluster.describe(partition).replicas().stream().map(Node::id).toList();
        for (int node : replicas) {
            Support.waitFor("node " + node + " to have the end of " + partition, () -> {
                List<Batch> batches = batches(node);
                return batches.get(batches.size() - 1).last() >= end;
            });
        }

        Set<Long> unserved = new TreeSet<>(lost);
        for (int node : replicas) {
            // After the loss of a transaction marker, nobody can say which records were aborted.
            Map<Long, String> read = read(node, end, whole);
            read.values().removeIf(LAST_VALUE::equals); // also that of an earlier audit
            List<Long> missing = new ArrayList<>();
            for (Ledger.Entry entry : ledger.of(partition)) {
                if (whole && entry.aborted()) {
                    continue;
                }
                if (read.remove(entry.offset(), entry.value())) {
                    unserved.remove(entry.offset());
                } else if (!entry.aborted() && !lost.contains(entry.offset())
                        && (!compacted || latest.get(entry.key()).equals(entry))) {
                    missing.add(entry.offset());
                }
            }
            Support.require(missing.isEmpty(), "%s on node %d lacks the acknowledged offsets %s", partition, node,
                Support.ranges(missing));
            Support.require(read.isEmpty(), "%s on node %d serves wrong or aborted records at %s", partition, node,
                Support.ranges(read.keySet()));
            Support.require(compacted || content(node).equals(content(replicas.get(0))),
                "%s differs between nodes %d and %d", partition, replicas.get(0), node);
        }
        return unserved;
    }

    /** A follower that has this record has finished truncating. */
    private long append() throws Exception {
        try (var producer = History.producer(cluster, Map.of("linger.ms", 0))) {
            return producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "last", LAST_VALUE))
                .get().offset();
        }
    }

    private List<Batch> batches(int node) throws Exception {
        return Batch.readAll(cluster.replicaDir(node, partition));
    }

    private List<ByteBuffer> content(int node) throws Exception {
        return batches(node).stream().map(Batch::bytes).toList();
    }

    private Map<Long, String> read(int node, long end, boolean committed) throws InterruptedException {
        Map<Long, String> read = new TreeMap<>();
        Support.waitFor("node " + node + " to serve " + partition, () -> {
            read.clear();
            try (var consumer = cluster.consumer(partition, node, committed)) {
                for (int idle = 0; !read.containsKey(end) && idle < 100; ) {
                    var records = consumer.poll(Duration.ofMillis(100));
                    idle = records.isEmpty() ? idle + 1 : 0;
                    records.forEach(record -> read.put(record.offset(), record.value()));
                }
                return read.containsKey(end) && isOnlySource(consumer, node);
            }
        });
        return read;
    }

    private static boolean isOnlySource(Consumer<?, ?> consumer, int node) {
        double mostWithoutRecords = 16_000;
        return consumer.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("incoming-byte-total"))
            .filter(metric -> !metric.metricName().tags().getOrDefault("node-id", "node-" + node).equals("node-" + node))
            .allMatch(metric -> (double) metric.metricValue() < mostWithoutRecords);
    }
}
