import java.io.*;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/** What goes wrong on node 1 of the customer's cluster, and the truth about its records. */
final class Trouble implements AutoCloseable {
    static final List<TopicPartition> PARTITIONS = List.of(History.ORDERS, new TopicPartition("invoices", 0),
        new TopicPartition("prices", 0), new TopicPartition("stock", 0));
    static final TopicPartition UNREPLICATED = new TopicPartition("single", 0); // only some tickets create it
    static final int NODE = 1;
    static final String MOVED_SEGMENTS = "/var/tmp/moved"; // as the host sees it
    private static final int PAGE_BYTES = 4096;
    // A segment has 40 batches, and the healthy log 130.
    private static final int BATCH_IN_FIRST_SEGMENT = 20;
    private static final int BATCH_IN_SECOND_SEGMENT = 55;
    private static final int BATCH_IN_THIRD_SEGMENT = 100;

    /** The offsets of the batches that no replica has intact any more. */
    final Loss destroyed = new Loss();
    boolean startsAsRoot;
    private final Cluster cluster;
    private final Ledger ledger;
    private final Path logDir;
    private List<Batch> batches; // of orders, before the trouble
    private SteadyProducer steadyProducer; // null in most tickets

    Trouble(Cluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.logDir = cluster.logDir(NODE);
    }

    /** Begins with stopped nodes. Returns a consumer's error, which the customer pastes into the first mail. */
    Optional<String> cause(Ticket ticket) throws Exception {
        batches = Batch.readAll(logDir.resolve(History.ORDERS.toString()));
        Batch batch = batches.get(BATCH_IN_SECOND_SEGMENT);
        switch (ticket) {
            case CORRUPT_INDEX -> {
                int positionOfFifthEntry = 4 * 8 + 4;
                flipBit(indexOf(batch), positionOfFifthEntry + 1);
                cluster.start(cluster.layout.brokers());
            }
            case ZEROED_PAGE, ZEROED_PAGE_OF_THREE -> {
                zeroPageAt(batch);
                return Optional.of(startAndConsumeInVain());
            }
            case ROT_ON_LEADER -> {
                cluster.start(cluster.layout.brokers());
                cluster.waitInSync(PARTITIONS);
                cluster.reassign(History.ORDERS, Cluster.NODES);
                zeroPageAt(batch);
                return Optional.of(consumeInVain());
            }
            case RACK_POWER_CUT, RACK_POWER_CUT_ZOOKEEPER -> new RackPowerCut(cluster, ledger, destroyed).happen();
            case DELETED_WHILE_RUNNING -> deleteLogsWhileWriting();
            case RESTORED_SNAPSHOT -> restoreSnapshot();
            case DELETED_FIRST_SEGMENT, DELETED_FIRST_SEGMENT_ZOOKEEPER -> {
                Support.run("find", logDir.resolve(History.ORDERS.toString()), "-name", "0".repeat(20) + ".*", "-delete");
                cluster.start(cluster.layout.metadataNodes);
            }
            case ONLY_COPY_ON_FOLLOWER -> leaveOnlyCopyOnFollower();
            case FLIPPED_BIT -> {
                flipBit(batch.segment(), batch.position() + batch.size() / 2);
                return Optional.of(startAndConsumeInVain());
            }
            case MALFORMED_CHECKPOINT -> {
                zeroCheckpoint();
                startInVain();
            }
            case EMPTY_META_PROPERTIES -> {
                Files.writeString(logDir.resolve("meta.properties"), "");
                startInVain();
            }
            case WRONG_CLUSTER_ID -> startWithOtherClusterId();
            case POWER_FAILURE -> tearTails();
            case HIDDEN_BAD_BATCH -> hideBadBatch();
            case DELETED_INDEXES -> Support.run("find", logDir, "-name", "*index", "!", "-path", "*/__cluster*", "-delete");
            case STARTED_AS_ROOT -> runOnceAsRoot();
            case DELETED_SEGMENT_ZOOKEEPER -> {
                Files.delete(batch.segment());
                batches.stream().filter(each -> each.segment().equals(batch.segment()))
                    .forEach(each -> destroyed.add(History.ORDERS, each.first(), each.last()));
                cluster.start(cluster.layout.metadataNodes);
            }
            case TRUNCATED_AT_RESTART -> {
                tearTails();
                zeroFile(logDir.resolve("recovery-point-offset-checkpoint"));
                startInVain();
            }
            case HEALTHY_CRASH -> writeAndCrash(3);
            case DISK_OF_FOLLOWER -> {
                cluster.start(cluster.layout.brokers());
                cluster.waitInSync(PARTITIONS);
                killAndFailOver();
                replaceDisk();
            }
            case DISK_WITHOUT_BACKUP -> {
                startWithUnreplicatedPartition();
                writeAndConsume();
                killAndFailOver();
                replaceDisk();
                destroyed.add(UNREPLICATED, 0, ledger.of(UNREPLICATED).size() - 1);
            }
            case SECOND_DISK_WITHOUT_BACKUP -> replaceSecondDisk();
            case DISK_OF_LAST_IN_SYNC -> replaceDisk();
            case DISK_OF_LAST_IN_SYNC_ZOOKEEPER -> {
                replaceDisk();
                cluster.start(cluster.layout.metadataNodes);
                cluster.start(List.of(2, 3));
                Support.waitFor("a partition without a leader", () -> cluster.describe(History.ORDERS).leader() == null);
            }
            case DISK_OF_STOPPED_ZOOKEEPER_CLUSTER -> {
                replaceDisk();
                cluster.start(cluster.layout.metadataNodes);
            }
            case FULL_DISK -> fillDisk();
            case FULL_DISK_MOVED_SEGMENTS -> {
                fillDisk();
                Path folder = Files.createDirectory(cluster.host(NODE).resolve("var-tmp/moved"));
                Support.run("mv", batches.get(BATCH_IN_FIRST_SEGMENT).segment(), batch.segment(), folder);
            }
            case SNAPSHOT_OF_ANOTHER_BROKER -> attachSnapshotOfNode2();
            case GROUP_BEYOND_END -> tearBatchThatGroupHasRead();
            case GROUP_BEYOND_END_RESTARTED -> {
                tearBatchThatGroupHasRead();
                cluster.start(List.of(NODE));
            }
            case NEW_DAMAGE -> {
                zeroPageAt(batch);
                Files.delete(indexOf(batches.get(BATCH_IN_FIRST_SEGMENT))); // so startup reads the later segments
                startInVain();
            }
        }
        return Optional.empty();
    }

    /** Call it once the brokers run again. The ledger is complete afterwards. */
    void finishWriting() throws Exception {
        if (steadyProducer != null) {
            ledger.entries.addAll(steadyProducer.finish());
        }
    }

    @Override
    public void close() {
        if (steadyProducer != null) {
            steadyProducer.close();
        }
    }

    void zeroAnotherPage() throws IOException {
        zeroPageAt(batches.get(BATCH_IN_THIRD_SEGMENT));
    }

    void writeMore() throws Exception {
        try (var producer = History.producer(cluster, Map.of("linger.ms", 0))) {
            for (int i = 0; i < 50; i++) {
                writeRecord(producer);
            }
        }
        Support.say("the broker has acknowledged %d records by now", ledger.entries.size());
    }

    /** There are more new records than lost ones, so a group that was not reset would skip some, and notice nothing. */
    void requireGroupGetsNewRecords() throws Exception {
        int firstNew = ledger.entries.size();
        writeMore();
        Set<String> awaited = new HashSet<>();
        ledger.entries.subList(firstNew, ledger.entries.size()).forEach(each -> awaited.add(Ledger.key(each.number())));

        long end = ledger.entries.get(ledger.entries.size() - 1).offset() + 1;
        try (var consumer = consumerOfGroup(History.ORDERS)) {
            Support.waitFor("the group to read the new records", () -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> awaited.remove(record.key()));
                return consumer.position(History.ORDERS) == end;
            });
        }
        Support.require(awaited.isEmpty(), "the group has skipped %d new records", awaited.size());
    }

    private void writeRecord(Producer<String, String> producer) throws Exception {
        int number = ledger.entries.size();
        var record = new ProducerRecord<>(History.ORDERS.topic(), Ledger.key(number), Ledger.value(History.ORDERS, number));
        ledger.entries.add(new Ledger.Entry(History.ORDERS, producer.send(record).get().offset(), number, false));
    }

    private void deleteLogsWhileWriting() throws Exception {
        cluster.start(List.of(NODE));
        steadyProducer = new SteadyProducer(cluster);
        steadyProducer.awaitProgress();
        Support.run("find", logDir, "-name", "*.log", "-delete");
        steadyProducer.awaitProgress();
    }

    private void restoreSnapshot() throws Exception {
        startWithUnreplicatedPartition();
        writeAndConsume();
        Path snapshot = cluster.home.resolve("snapshot");
        cluster.copyAsIfKilled(snapshot);
        int firstLost = ledger.of(UNREPLICATED).size();

        writeAndConsume();
        killAndFailOver();
        Support.copy(snapshot.resolve(cluster.files().relativize(logDir)), logDir);
        destroyed.add(UNREPLICATED, firstLost, ledger.of(UNREPLICATED).size() - 1);
    }

    private void attachSnapshotOfNode2() throws Exception {
        cluster.start(cluster.layout.brokers());
        cluster.waitInSync(PARTITIONS);
        Path snapshot = cluster.home.resolve("snapshot");
        cluster.copyAsIfKilled(snapshot);
        killAndFailOver();
        Support.copy(snapshot.resolve(cluster.files().relativize(cluster.logDir(2))), logDir);
        startInVain();
    }

    private void tearBatchThatGroupHasRead() throws Exception {
        writeAndCheckpoint(3);
        consumeAll(History.ORDERS);
        cluster.kill(NODE);
        tearTail(History.ORDERS);
    }

    private void startWithUnreplicatedPartition() throws Exception {
        cluster.start(cluster.layout.brokers());
        new History(cluster).create(UNREPLICATED, List.of(NODE), Map.of("min.insync.replicas", "1"));
        cluster.waitInSync(PARTITIONS);
        cluster.reassign(History.ORDERS, cluster.layout.brokers());
    }

    private void writeAndConsume() throws Exception {
        History history = new History(cluster);
        try (var producer = History.producer(cluster, Map.of())) {
            history.send(producer, History.ORDERS, 4, false);
            history.send(producer, UNREPLICATED, 4, false);
        }
        ledger.entries.addAll(history.ledger.entries);
        consumeAll(UNREPLICATED);
    }

    /** Unlike an administrator's, a consumer's commit has a leader epoch, and proves that the records were there. */
    private void consumeAll(TopicPartition partition) throws InterruptedException {
        try (var consumer = consumerOfGroup(partition)) {
            Support.waitFor("the group to read " + partition, () -> {
                consumer.poll(Duration.ofSeconds(1));
                return consumer.position(partition) == ledger.of(partition).size();
            });
            consumer.commitSync();
        }
    }

    private KafkaConsumer<String, String> consumerOfGroup(TopicPartition partition) {
        Map<String, Object> settings = cluster.clientSettings();
        settings.putAll(Map.of("group.id", "billing", "auto.offset.reset", "earliest"));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(partition));
        return consumer;
    }

    private void killAndFailOver() throws Exception {
        cluster.kill(NODE);
        for (TopicPartition partition : PARTITIONS) {
            Support.waitFor("node 1 to leave the ISR", () -> cluster.describe(partition).isr().size() == 2);
        }
        writeMore();
    }

    private void zeroCheckpoint() throws IOException {
        zeroFile(logDir.resolve("replication-offset-checkpoint"));
    }

    private static void zeroFile(Path file) throws IOException {
        Files.write(file, new byte[(int) Files.size(file)]);
    }

    private void writeAndCrash(int batchCount) throws Exception {
        writeAndCheckpoint(batchCount);
        cluster.kill(NODE);
    }

    /** Adds batches to each partition, and waits until the checkpoint of node 1 has them. None of them is flushed. */
    private void writeAndCheckpoint(int batchCount) throws Exception {
        cluster.start(cluster.layout.brokers());
        cluster.waitInSync(PARTITIONS);
        History history = new History(cluster);
        try (var producer = History.producer(cluster, Map.of())) {
            for (TopicPartition partition : PARTITIONS) {
                history.send(producer, partition, batchCount, false);
            }
        }
        ledger.entries.addAll(history.ledger.entries);

        Path checkpoint = logDir.resolve("replication-offset-checkpoint");
        for (TopicPartition partition : PARTITIONS) {
            String line = partition.topic() + " 0 " + ledger.of(partition).size();
            Support.waitFor("the checkpoint", () -> Files.readAllLines(checkpoint).contains(line));
        }
    }

    /** Returns the batch that has this many after it, and counts it as destroyed. */
    private Batch doomedBatchOf(TopicPartition partition, int later) throws IOException {
        List<Batch> all = Batch.readAll(logDir.resolve(partition.toString()));
        Batch batch = all.get(all.size() - 1 - later);
        destroyed.add(partition, batch.first(), batch.last());
        return batch;
    }

    private void tearTails() throws Exception {
        writeAndCrash(3);
        for (TopicPartition partition : PARTITIONS) {
            tearTail(partition);
        }
    }

    private void tearTail(TopicPartition partition) throws IOException {
        Batch last = doomedBatchOf(partition, 0);
        try (RandomAccessFile file = new RandomAccessFile(last.segment().toFile(), "rw")) {
            file.setLength(last.position() + last.size() / 2);
        }
    }

    private void hideBadBatch() throws Exception {
        writeAndCrash(10);
        zeroBytesIn(doomedBatchOf(History.ORDERS, 8));
        zeroCheckpoint();
    }

    private void leaveOnlyCopyOnFollower() throws Exception {
        cluster.start(cluster.layout.metadataNodes);
        writeAndCrash(8);
        Support.waitFor("node 1 to leave the ISR", () -> cluster.describe(History.ORDERS).isr().size() == 2);
        cluster.stop(List.of(3, 2));

        for (int node : Cluster.NODES) {
            List<Batch> all = Batch.readAll(cluster.logDir(node).resolve(History.ORDERS.toString()));
            zeroBytesIn(all.get(all.size() - (node == NODE ? 6 : 3)));
        }
    }

    /** Root creates a segment, in which the broker's user cannot write afterwards. */
    private void runOnceAsRoot() throws Exception {
        startsAsRoot = true;
        cluster.start(List.of(NODE));
        startsAsRoot = false;
        History history = new History(cluster);
        try (var producer = History.producer(cluster, Map.of())) {
            history.send(producer, History.ORDERS, 40, false);
        }
        ledger.entries.addAll(history.ledger.entries);
        cluster.stop(List.of(NODE));
        startInVain();
    }

    private void replaceDisk() throws Exception {
        cluster.replaceDisk(NODE, false);
        Support.run("chown", Host.USER + ":", logDir);
    }

    private void replaceSecondDisk() throws Exception {
        cluster.start(List.of(NODE));
        consumeAll(History.ORDERS); // so that the groups are on the first disk
        cluster.stop(List.of(NODE));

        Path disk = cluster.secondDisk(NODE);
        String identity = Files.readString(logDir.resolve("meta.properties")).replaceFirst("directory.id=.*\n", "");
        Files.writeString(Files.createDirectory(disk).resolve("meta.properties"), identity);
        Support.run("chown", "-R", Host.USER + ":", disk);
        Support.run("sed", "-i", "/^log.dirs=/s|$|,/srv/" + disk.getFileName() + "|", cluster.settings(NODE));

        // A new partition goes to the disk that has the fewest.
        startWithUnreplicatedPartition();
        writeAndConsume();
        cluster.stop(List.of(NODE));
        Support.run("find", disk, "-mindepth", "1", "-delete");
        destroyed.add(UNREPLICATED, 0, ledger.of(UNREPLICATED).size() - 1);
    }

    private static Path indexOf(Batch batch) {
        return Path.of(batch.segment().toString().replaceFirst("log$", "index"));
    }

    private static void zeroBytesIn(Batch batch) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(batch.segment().toFile(), "rw")) {
            file.seek(batch.position() + batch.size() / 2);
            file.write(new byte[100]);
        }
    }

    private static void flipBit(Path path, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        bytes[position] ^= 0x04;
        Files.write(path, bytes);
    }

    /** The page has the header of this batch, and the end of the one before it. */
    private void zeroPageAt(Batch batch) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(batch.segment().toFile(), "rw")) {
            file.seek(batch.position() / PAGE_BYTES * PAGE_BYTES);
            file.write(new byte[PAGE_BYTES]);
        }
        for (Batch each : batches) {
            if (cluster.layout.isSingle() && !each.isUntouched()) {
                destroyed.add(History.ORDERS, each.first(), each.last());
            }
        }
    }

    private String startAndConsumeInVain() throws Exception {
        cluster.start(cluster.layout.brokers());
        cluster.waitInSync(List.of(History.ORDERS));
        return consumeInVain();
    }

    private String consumeInVain() throws Exception {
        StringWriter error = new StringWriter();
        try (var consumer = cluster.consumer(History.ORDERS, NODE, false)) {
            Support.waitFor("a consumer to fail", () -> {
                try {
                    consumer.poll(Duration.ofSeconds(1));
                    return false;
                } catch (KafkaException failure) {
                    failure.printStackTrace(new PrintWriter(error));
                    return true;
                }
            });
        }
        return error.toString();
    }

    private void startInVain() throws Exception {
        cluster.launch(List.of(NODE));
        waitForExit();
    }

    private void waitForExit() throws InterruptedException {
        Support.waitFor("the broker to fail", () -> !cluster.isAlive(NODE));
        cluster.kill(NODE);
    }

    /** The node would wait for minutes to be let in, so the customer ends it. */
    private void startWithOtherClusterId() throws Exception {
        Path identity = logDir.resolve("meta.properties");
        Files.writeString(identity,
            Files.readString(identity).replaceFirst("cluster.id=.*", "cluster.id=MkU3OEVBNTcwNTJENDM2Qg"));
        cluster.launch(List.of(NODE));
        cluster.start(List.of(2, 3));
        Support.waitFor("the others to reject node 1",
            () -> Files.readString(cluster.output(NODE)).contains("INCONSISTENT_CLUSTER_ID"));
        cluster.kill(NODE);
    }

    private void fillDisk() throws Exception {
        Path saved = cluster.home.resolve("old-disk");
        Support.copy(logDir, saved);
        Support.run("mount", "-t", "tmpfs", "-o", "size=4m", "small-disk", logDir);
        Support.run("cp", "-a", "--sparse=always", saved + "/.", logDir);

        cluster.start(List.of(NODE));
        Map<String, Object> impatient = Map.of("linger.ms", 0, "request.timeout.ms", 19_000, "delivery.timeout.ms", 20_000);
        try (var producer = History.producer(cluster, impatient)) {
            while (cluster.isAlive(NODE)) {
                writeRecord(producer);
            }
        } catch (ExecutionException full) {
            Support.say("the disk is full after %d records", ledger.entries.size());
        }
        waitForExit();
    }
}
