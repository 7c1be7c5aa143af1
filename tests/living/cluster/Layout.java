import java.util.*;
import java.util.stream.Stream;

/** Where a cluster keeps its metadata. The brokers are nodes 1 to 3, unless there is a single one. */
enum Layout {
    /** Each broker is also a KRaft controller. */
    COMBINED(List.of()),
    /** The same, with a folder for each host. */
    COMBINED_HOSTS(List.of()),
    /** Only node 1, as broker and controller. */
    SINGLE(List.of()),
    /** One ZooKeeper server, which counts as node 4. */
    ZOOKEEPER(List.of(4)),
    /** The same, with only broker 1. */
    SINGLE_ZOOKEEPER(List.of(4)),
    /** One KRaft controller that is no broker. */
    ONE_CONTROLLER(List.of(7)),
    /** Three KRaft controllers that are no brokers. */
    DEDICATED(List.of(7, 8, 9));

    /** The nodes beside the brokers. */
    final List<Integer> metadataNodes;

    Layout(List<Integer> metadataNodes) {
        this.metadataNodes = metadataNodes;
    }

    /** One of those that ClusterTest can run. */
    static Layout named(String name) {
        return Stream.of(COMBINED, ZOOKEEPER, DEDICATED).filter(each -> each.name().equalsIgnoreCase(name)).findAny()
            .orElseThrow(() -> new AssertionError("unknown layout " + name));
    }

    boolean isSingle() {
        return this == SINGLE || this == SINGLE_ZOOKEEPER;
    }

    boolean usesZooKeeper() {
        return this == ZOOKEEPER || this == SINGLE_ZOOKEEPER;
    }

    List<Integer> brokers() {
        return isSingle() ? List.of(1) : Cluster.NODES;
    }

    List<Integer> allNodes() {
        List<Integer> nodes = new ArrayList<>(metadataNodes);
        nodes.addAll(brokers());
        return nodes;
    }

    List<Integer> voters() {
        return switch (this) {
            case COMBINED, COMBINED_HOSTS, SINGLE -> brokers();
            case ZOOKEEPER, SINGLE_ZOOKEEPER -> List.of();
            case ONE_CONTROLLER, DEDICATED -> metadataNodes;
        };
    }

    boolean isZooKeeper(int node) {
        return usesZooKeeper() && metadataNodes.contains(node);
    }

    String hostName(int node) {
        if (isZooKeeper(node)) {
            return "zookeeper";
        }
        return (metadataNodes.contains(node) ? "controller-" : "kafka-") + node;
    }

    /** What the node logs once it serves. */
    String startedMessage(int node) {
        if (isZooKeeper(node)) {
            return "binding to port";
        }
        return usesZooKeeper() ? "started (kafka.server.KafkaServer)" : "Kafka Server started";
    }
}
