import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.TopicPartition;

/** All three hosts lose power at once, and each loses other pages that it had not flushed. */
record RackPowerCut(Cluster cluster, Ledger ledger) {
    private static final TopicPartition UNREPLICATED = new TopicPartition("single", 0);
    private static final int NEW_BATCHES = 8;

    void happen() throws Exception {
        writeAndKill();

        String invoices = Trouble.PARTITIONS.get(1).toString();
        zeroLastBatches(1, History.ORDERS.toString(), 5);
        zeroLastBatches(1, invoices, 2);

        zeroLastBatches(2, invoices, 3);
        zeroLastBatches(2, UNREPLICATED.toString(), 2);
        Path checkpoint = cluster.logDir(2).resolve("replication-offset-checkpoint");
        Files.write(checkpoint, new byte[(int) Files.size(checkpoint)]);

        zeroLastBatches(3, "__cluster_metadata-0", 2);
    }

    /** The ledger has only the replicated partitions, of which no record may be lost. */
    private void writeAndKill() throws Exception {
        cluster.start(Cluster.NODES);
        History replicated = new History(cluster);
        replicated.create(UNREPLICATED, List.of(2), Map.of("min.insync.replicas", "1"));
        cluster.waitInSync(Trouble.PARTITIONS);
        try (var producer = History.producer(cluster, Map.of())) {
            new History(cluster).send(producer, UNREPLICATED, NEW_BATCHES, false);
            for (TopicPartition partition : Trouble.PARTITIONS) {
                replicated.send(producer, partition, NEW_BATCHES, false);
            }
        }
        ledger.entries.addAll(replicated.ledger.entries);

        for (int node : Cluster.NODES) {
            cluster.kill(node);
        }
    }

    private void zeroLastBatches(int node, String partition, int count) throws IOException {
        List<Batch> batches = Batch.readAll(cluster.logDir(node).resolve(partition));
        Batch first = batches.get(batches.size() - count);
        try (RandomAccessFile file = new RandomAccessFile(first.segment().toFile(), "rw")) {
            long size = file.length();
            file.setLength(first.position() + first.size() / 2);
            file.setLength(size);
        }
    }
}
