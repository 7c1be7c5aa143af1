import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.TopicPartition;

/** All three hosts lose power at once, and each loses other pages that it had not flushed. */
record RackPowerCut(Cluster cluster, Ledger ledger, Loss destroyed) {
    private static final int NEW_BATCHES = 8;

    void happen() throws Exception {
        writeAndKill();

        String invoices = Trouble.PARTITIONS.get(1).toString();
        zeroLastBatches(1, History.ORDERS.toString(), 5);
        zeroLastBatches(1, invoices, 2);

        zeroLastBatches(2, invoices, 3);
        for (Batch batch : zeroLastBatches(2, Trouble.UNREPLICATED.toString(), 2)) {
            destroyed.add(Trouble.UNREPLICATED, batch.first(), batch.last());
        }
        Path checkpoint = cluster.logDir(2).resolve("replication-offset-checkpoint");
        Files.write(checkpoint, new byte[(int) Files.size(checkpoint)]);

        if (cluster.layout.usesZooKeeper()) {
            restartZooKeeper();
        } else {
            zeroLastBatches(3, "__cluster_metadata-0", 2);
        }
    }

    private void writeAndKill() throws Exception {
        cluster.start(cluster.layout.metadataNodes);
        cluster.start(Cluster.NODES);
        History history = new History(cluster);
        history.create(Trouble.UNREPLICATED, List.of(2), Map.of("min.insync.replicas", "1"));
        cluster.waitInSync(Trouble.PARTITIONS);
        try (var producer = History.producer(cluster, Map.of())) {
            history.send(producer, Trouble.UNREPLICATED, NEW_BATCHES, false);
            for (TopicPartition partition : Trouble.PARTITIONS) {
                history.send(producer, partition, NEW_BATCHES, false);
            }
        }
        ledger.entries.addAll(history.ledger.entries);

        for (int node : cluster.layout.allNodes()) {
            cluster.kill(node);
        }
    }

    /** It comes back with the power. The brokers' sessions expire long before anybody has written a mail. */
    private void restartZooKeeper() throws Exception {
        Path log = cluster.output(cluster.layout.metadataNodes.get(0));
        cluster.start(cluster.layout.metadataNodes);
        Support.waitFor("the sessions to expire",
            () -> Files.readAllLines(log).stream().filter(line -> line.contains("Expiring session")).count() >= Cluster.NODES.size());
    }

    /** Returns those batches. The first of them keeps its first half. */
    private List<Batch> zeroLastBatches(int node, String partition, int count) throws IOException {
        List<Batch> batches = Batch.readAll(cluster.logDir(node).resolve(partition));
        Batch first = batches.get(batches.size() - count);
        try (RandomAccessFile file = new RandomAccessFile(first.segment().toFile(), "rw")) {
            long size = file.length();
            file.setLength(first.position() + first.size() / 2);
            file.setLength(size);
        }
        return batches.subList(batches.size() - count, batches.size());
    }
}
