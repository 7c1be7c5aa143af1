import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.stream.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;

/** What the simulator expects of a start, to be held against the real one. */
record Prediction(Cluster cluster, List<Replica> replicas) {
    /** After a start that elects `leader`. A read_committed consumer gets `committed`, and then fails or not. */
    record Replica(String partition, int leader, int node, String state, long start, boolean fails, Set<Long> committed) {}

    /** `stalls`: it does not reach the log end, with or without an error. */
    private record Reading(boolean fails, boolean stalls, Set<Long> committed) {}

    static Prediction of(Path simulator, Cluster cluster) throws Exception {
        Process process = new ProcessBuilder(simulator.toString(), "start", cluster.files().toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String lines = new String(process.getInputStream().readAllBytes());
        Support.require(process.waitFor() == 0, "the simulator ended with exit code %d", process.exitValue());
        Files.writeString(cluster.home.resolve("simulated.txt"), lines);
        return new Prediction(cluster, lines.lines().map(Prediction::parse).toList());
    }

    /** "orders-0 leader=1 broker=2 state=in-sync start=0 end=9 fails=-1 committed=0-3,6-8," */
    private static Replica parse(String line) {
        String[] words = line.replaceAll(" \\w+=", " ").split(" ", -1);
        long failsAt = Long.parseLong(words[6]);
        Set<Long> committed = Arrays.stream(words[7].split(",")).filter(range -> !range.isEmpty())
            .map(range -> range.split("-"))
            .flatMap(ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[1])).boxed())
            .filter(offset -> failsAt < 0 || offset < failsAt).collect(Collectors.toSet());
        return new Replica(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]), words[3],
            Long.parseLong(words[4]), failsAt >= 0, committed);
    }

    Set<Integer> failingNodes() {
        return replicas.stream().filter(each -> each.state.equals("failed")).map(Replica::node).collect(Collectors.toSet());
    }

    /** The ISR and what each of its replicas serves must be those of one simulated election. */
    void verify(TopicPartition partition) throws Exception {
        Map<Integer, List<Replica>> byLeader = replicas.stream()
            .filter(each -> each.partition.equals(partition.toString()) && each.state.equals("in-sync"))
            .collect(Collectors.groupingBy(Replica::leader));
        Support.waitFor("the simulated start of " + partition, () -> {
            TopicPartitionInfo state = cluster.describe(partition);
            Map<Integer, Reading> real = new TreeMap<>();
            for (Node node : state.isr()) {
                real.put(node.id(), read(partition, node.id()));
            }
            if (byLeader.values().stream().noneMatch(inSync -> inSync.size() == real.size()
                    && inSync.stream().allMatch(each -> agree(partition, each, real.get(each.node))))) {
                throw new IllegalStateException("node " + state.leader().id() + " leads, and the ISR serves " + real
                    .entrySet().stream().map(each -> each.getKey() + ": " + Support.ranges(each.getValue().committed)
                        + (each.getValue().stalls ? " and stalls" : "")).toList());
            }
            return true;
        });
    }

    /** The real cleaner goes on after the start, and may have left no batch before the log end. */
    private static boolean agree(TopicPartition partition, Replica simulated, Reading real) {
        if (real == null) {
            return false;
        }
        // For offsets before a follower's log start, the consumer turns to the leader.
        Set<Long> own = real.committed.stream().filter(offset -> offset >= simulated.start).collect(Collectors.toSet());
        if (!partition.equals(History.PROFILES)) {
            return real.stalls == simulated.fails && simulated.committed.equals(own);
        }
        return (simulated.fails ? real.stalls : !real.fails) && simulated.committed.containsAll(own)
            && own.isEmpty() == simulated.committed.isEmpty();
    }

    private Reading read(TopicPartition partition, int node) {
        Set<Long> committed = new TreeSet<>();
        try (Consumer<String, String> consumer = cluster.consumer(partition, node, true)) {
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            for (int idle = 0; consumer.position(partition) < end && idle < 30; ) {
                var records = consumer.poll(Duration.ofMillis(100));
                idle = records.isEmpty() ? idle + 1 : 0;
                records.forEach(record -> committed.add(record.offset()));
            }
            committed.removeIf(offset -> offset >= end); // a leader that has lost its log end still serves those bytes
            return new Reading(false, consumer.position(partition) < end, committed);
        } catch (KafkaException | IllegalStateException corrupt) {
            return new Reading(true, true, committed);
        }
    }
}
