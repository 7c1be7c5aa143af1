import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.BiFunction;
import java.util.stream.*;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The brokers on 127.0.0.1, with the other nodes of their layout.
 *
 * <p>The combined node N has the log dir HOME/case/kafka-N, and appends to HOME/server-N.log. In the other layouts,
 * HOME/case has a folder for each host, with `data`, `logs/server.log` and `server.properties`. The log dirs alone say
 * much less about these clusters, so Seglens gets all three.
 */
final class Cluster implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    private static final String SETTINGS = """
        auto.create.topics.enable=false
        offsets.topic.num.partitions=2
        transaction.state.log.num.partitions=2
        replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
        log.segment.bytes=1048576
        log.index.size.max.bytes=65536
        log.cleaner.dedupe.buffer.size=4194304
        log.cleaner.backoff.ms=500
        num.network.threads=1
        num.io.threads=2
        background.threads=2
        replica.fetch.backoff.ms=200
        replica.high.watermark.checkpoint.interval.ms=1000
        """;
    private static final String UNREPLICATED_SETTINGS = """
        offsets.topic.replication.factor=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        """;
    private static final String KRAFT_SETTINGS = """
        controller.listener.names=CONTROLLER
        group.coordinator.threads=1
        initial.broker.registration.timeout.ms=240000
        """;

    /** The jars of a release, the folder with the Log4j settings, and a JVM class archive, which may be null. */
    record Kafka(Path libs, Path logging, Path archive) {}

    final Path home;
    final Layout layout;
    private final Kafka kafka;
    private final List<Integer> ports = freePorts(2 * NODES.size()); // the brokers', then the other listeners'
    private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
    private final Map<Integer, Path> movedLogDirs = new HashMap<>();
    private BiFunction<Integer, List<String>, List<String>> launcher = (node, command) -> command;
    private Admin admin;

    Cluster(Kafka kafka, Layout layout, Path home) throws IOException {
        this.kafka = kafka;
        this.layout = layout;
        this.home = Files.createDirectories(home);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.values().forEach(Process::destroyForcibly)));
        writeSettings();
    }

    /** Replaces the files of the stopped nodes by those that another cluster of this layout has saved. */
    void restore(Path saved) throws Exception {
        Support.copy(saved, files());
        writeSettings(); // saved ones name the other cluster's ports
    }

    /** `launcher` gets a node and the command that starts it, and returns the command to run instead. */
    void launchThrough(BiFunction<Integer, List<String>, List<String>> launcher) {
        this.launcher = launcher;
    }

    private void writeSettings() throws IOException {
        for (int node : layout.allNodes()) {
            Files.createDirectories(output(node).getParent());
            Files.writeString(settings(node), layout.isZooKeeper(node) ? zooKeeperSettings(node) : kafkaSettings(node));
        }
    }

    private String zooKeeperSettings(int node) {
        return """
            dataDir=%s
            clientPortAddress=127.0.0.1
            clientPort=%d
            admin.enableServer=false
            """.formatted(logDir(node), metadataPort(node));
    }

    private String kafkaSettings(int node) {
        boolean isBroker = NODES.contains(node);
        StringBuilder text = new StringBuilder(SETTINGS + "log.dirs=" + logDir(node) + "\n");
        text.append(layout.isSingle() ? UNREPLICATED_SETTINGS : "min.insync.replicas=2\n");
        List<String> roles = new ArrayList<>();
        List<String> listeners = new ArrayList<>();
        if (isBroker) {
            roles.add("broker");
            listeners.add("PLAINTEXT://" + broker(node));
            text.append("broker.rack=rack-%d\nadvertised.listeners=PLAINTEXT://%s\n".formatted(node, broker(node)));
        }
        if (layout.voters().contains(node)) {
            roles.add("controller");
            listeners.add("CONTROLLER://" + metadataAddress(node));
        }
        text.append("listeners=" + String.join(",", listeners) + "\n");

        if (layout.usesZooKeeper()) {
            return text + """
                broker.id=%d
                zookeeper.connect=%s
                zookeeper.connection.timeout.ms=240000
                """.formatted(node, metadataAddress(layout.metadataNodes.get(0)));
        }

        String voters = layout.voters().stream().map(n -> n + "@" + metadataAddress(n)).collect(Collectors.joining(","));
        // The combined node 1 stops last, without a quorum, and would wait for minutes to hand over its partitions.
        boolean stopsWithoutQuorum = layout.voters().equals(NODES) && node == 1;
        // Six JVMs keep each other waiting for longer than three, and a heartbeat that times out is logged as trouble.
        // The tickets run beside other tests.
        int timeoutFactor = layout == Layout.COMBINED ? 1 : 6;
        return text + KRAFT_SETTINGS + """
            node.id=%d
            process.roles=%s
            controller.quorum.voters=%s
            controlled.shutdown.enable=%b
            broker.heartbeat.interval.ms=%d
            broker.session.timeout.ms=%d
            controller.quorum.fetch.timeout.ms=%d
            """.formatted(node, String.join(",", roles), voters, !stopsWithoutQuorum, 500 * timeoutFactor,
                5000 * timeoutFactor, 3000 * timeoutFactor);
    }

    /** Of a combined node. */
    static Path logDir(Path files, int node) {
        return files.resolve("kafka-" + node);
    }

    Path files() {
        return home.resolve("case");
    }

    Path logDir(int node) {
        return movedLogDirs.getOrDefault(node, layout == Layout.COMBINED ? host(node) : host(node).resolve("data"));
    }

    /** A host may have this disk beside its log dir. */
    Path secondDisk(int node) {
        return host(node).resolve("data2");
    }

    Path replicaDir(int node, TopicPartition partition) {
        Path onSecondDisk = secondDisk(node).resolve(partition.toString());
        return Files.exists(onSecondDisk) ? onSecondDisk : logDir(node).resolve(partition.toString());
    }

    Path host(int node) {
        return files().resolve(layout.hostName(node));
    }

    /** Edits log.dirs in the node's settings, and moves no file. */
    void setLogDir(int node, Path dir) throws IOException {
        String edited = Files.readString(settings(node)).replace("log.dirs=" + logDir(node), "log.dirs=" + dir);
        Files.writeString(settings(node), edited);
        movedLogDirs.put(node, dir);
    }

    void format() {
        if (layout.usesZooKeeper()) {
            return; // its brokers write meta.properties at their first start
        }
        String id = Uuid.randomUuid().toString();
        layout.allNodes().forEach(node -> format(node, id));
    }

    void format(int node, String clusterId) {
        List<String> arguments = new ArrayList<>(
            List.of("format", "--cluster-id=" + clusterId, "--config", settings(node).toString()));
        if (!layout.metadataNodes.isEmpty()) {
            // As after an upgrade from 3.9. Eligible leader replicas would keep an empty broker from being elected.
            arguments.add("--release-version=3.9-IV0");
        }
        int code = StorageTool.execute(arguments.toArray(String[]::new), new PrintStream(OutputStream.nullOutputStream()));
        Support.require(code == 0, "cannot format node %d", node);
    }

    void replaceDisk(int node, boolean formatted) throws Exception {
        Support.say("node %d has a new disk, which is %s", node, formatted ? "formatted" : "empty");
        Properties identity = new Properties();
        identity.load(new StringReader(Files.readString(logDir(node).resolve("meta.properties"))));
        Support.remove(logDir(node));
        Files.createDirectory(logDir(node));
        if (formatted) {
            format(node, identity.getProperty("cluster.id"));
        }
    }

    /** Returns when all of them serve clients. */
    void start(List<Integer> nodes) throws Exception {
        Map<Integer, Integer> earlierBytes = nodes.stream().collect(Collectors.toMap(n -> n, n -> (int) output(n).toFile().length()));
        launch(nodes);
        for (int node : nodes) {
            Support.waitFor("the start of node " + node, () -> {
                processes.forEach((n, each) -> Support.require(each.isAlive(), "node %d has ended: see %s", n, output(n)));
                byte[] log = Files.readAllBytes(output(node));
                int from = earlierBytes.get(node);
                return new String(log, from, log.length - from).contains(layout.startedMessage(node));
            });
        }
    }

    void startIfStopped(List<Integer> nodes) throws Exception {
        start(nodes.stream().filter(node -> !processes.containsKey(node)).toList());
    }

    /** Starts all nodes, and returns when these have ended. */
    void startInVain(Set<Integer> failing) throws Exception {
        launch(NODES);
        Support.waitFor("the end of nodes " + failing, () -> failing.stream().noneMatch(n -> processes.get(n).isAlive()));
    }

    void launch(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            List<String> command = new ArrayList<>(List.of("java", "-Xmx256m", "-Xmn96m", "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xlog:disable", "-Dlevel=INFO",
                "-Dlog4j.configuration=" + kafka.logging.resolve("log4j.properties").toUri(),
                "-Dlog4j2.configurationFile=" + kafka.logging.resolve("log4j2.xml")));
            if (kafka.archive != null && Files.exists(kafka.archive)) {
                command.add("-XX:SharedArchiveFile=" + kafka.archive);
            } else if (kafka.archive != null && node == 1) {
                command.add("-XX:ArchiveClassesAtExit=" + kafka.archive);
            } else {
                command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
            }
            String mainClass = layout.isZooKeeper(node) ? "org.apache.zookeeper.server.ZooKeeperServerMain" : "kafka.Kafka";
            command.addAll(List.of("-cp", kafka.libs + "/*", mainClass, settings(node).toString()));
            processes.put(node, new ProcessBuilder(launcher.apply(node, command)).directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output(node).toFile())).start());
        }
    }

    List<Integer> stoppedNodes() {
        return layout.allNodes().stream().filter(node -> !processes.containsKey(node)).toList();
    }

    boolean isAlive(int node) {
        return processes.containsKey(node) && processes.get(node).isAlive();
    }

    boolean isRunning() {
        return !processes.isEmpty();
    }

    /** For a shell. */
    String toolCommand(String mainClass) {
        return ("java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions "
            + "-XX:-BytecodeVerificationRemote -Dlevel=OFF -cp '%s:%s/*' %s").formatted(kafka.logging, kafka.libs, mainClass);
    }

    /** A clean shutdown of one node after the other, which leaves broker 1 as the last in-sync replica. */
    void stop() throws InterruptedException {
        stop(List.of(3, 2, 1));
        stop(layout.metadataNodes);
    }

    void stop(List<Integer> nodes) throws InterruptedException {
        closeAdmin();
        for (int node : nodes) {
            processes.get(node).destroy();
            Support.waitFor("the shutdown of node " + node, () -> !processes.get(node).isAlive());
            processes.remove(node);
        }
    }

    void kill(int node) throws InterruptedException {
        processes.remove(node).destroyForcibly().waitFor();
    }

    /** Copies the files as killing all nodes at this moment would leave them. */
    void copyAsIfKilled(Path to) throws Exception {
        String pids = processes.values().stream().map(p -> "" + p.pid()).collect(Collectors.joining(" "));
        Support.run("sh", "-c", "kill -STOP " + pids);
        for (Process process : processes.values()) {
            Support.waitFor("the threads to halt", () -> isHalted(process));
        }
        Support.copy(files(), to);
        Support.run("sh", "-c", "kill -CONT " + pids);
    }

    String bootstrapServers() {
        return layout.brokers().stream().map(this::broker).collect(Collectors.joining(","));
    }

    Map<String, Object> clientSettings() {
        return new HashMap<>(Map.of("bootstrap.servers", bootstrapServers(), "reconnect.backoff.max.ms", 200,
            "retry.backoff.max.ms", 200, "enable.metrics.push", false,
            "default.api.timeout.ms", Support.PATIENCE_SECONDS * 1000));
    }

    /** At the log start. The leader sends it to `node`, but answers by itself while that one is not in sync. */
    Consumer<String, String> consumer(TopicPartition partition, int node, boolean committed) {
        Map<String, Object> settings = clientSettings();
        settings.putAll(Map.of("client.rack", "rack-" + node, "fetch.max.wait.ms", 50, "auto.offset.reset", "none",
            "isolation.level", committed ? "read_committed" : "read_uncommitted"));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        return consumer;
    }

    Admin admin() {
        if (admin == null) {
            admin = Admin.create(clientSettings());
        }
        return admin;
    }

    TopicPartitionInfo describe(TopicPartition partition) throws Exception {
        return admin().describeTopics(List.of(partition.topic())).allTopicNames().get().get(partition.topic())
            .partitions().get(partition.partition());
    }

    void waitInSync(Collection<TopicPartition> partitions) throws InterruptedException {
        for (TopicPartition partition : partitions) {
            Support.waitFor("all replicas of " + partition + " to be in sync", () -> {
                TopicPartitionInfo state = describe(partition);
                return state.leader() != null && state.isr().size() == state.replicas().size();
            });
        }
    }

    /** Returns when the first of these replicas leads. */
    void reassign(TopicPartition partition, List<Integer> replicas) throws InterruptedException {
        Support.waitFor("the reassignment of " + partition, () -> {
            admin().alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
                .all().get();
            return describe(partition).replicas().stream().map(Node::id).toList().equals(replicas);
        });
        Support.waitFor("a new leader of " + partition, () -> {
            admin().electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
            return describe(partition).leader().id() == replicas.get(0);
        });
    }

    @Override
    public void close() throws InterruptedException {
        closeAdmin();
        for (int node : List.copyOf(processes.keySet())) {
            kill(node);
        }
    }

    private void closeAdmin() {
        if (admin != null) {
            admin.close(java.time.Duration.ZERO);
            admin = null;
        }
    }

    private static boolean isHalted(Process process) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads.toList()) {
                if (!Files.readString(thread.resolve("stat")).contains(") T ")) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Below the ephemeral range, where no outgoing connection takes the port of a node that is down. */
    private static List<Integer> freePorts(int count) {
        List<Integer> free = new ArrayList<>();
        for (int port = 10_000 + new Random().nextInt(15_000); free.size() < count; port++) {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
                free.add(socket.getLocalPort());
            } catch (IOException taken) {
                continue;
            }
        }
        return free;
    }

    String broker(int node) {
        return "127.0.0.1:" + ports.get(node - 1);
    }

    /** Where the node listens as a controller or as ZooKeeper. */
    private String metadataAddress(int node) {
        return "127.0.0.1:" + metadataPort(node);
    }

    private int metadataPort(int node) {
        int index = layout.isZooKeeper(node) ? 0 : layout.voters().indexOf(node);
        return ports.get(NODES.size() + index);
    }

    Path settings(int node) {
        return layout == Layout.COMBINED ? home.resolve("server-" + node + ".properties")
            : host(node).resolve("server.properties");
    }

    Path output(int node) {
        return layout == Layout.COMBINED ? home.resolve("server-" + node + ".log") : host(node).resolve("logs/server.log");
    }
}
