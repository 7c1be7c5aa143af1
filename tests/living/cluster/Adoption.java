import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.*;
import java.util.*;
import java.util.regex.*;
import java.util.stream.Stream;

/** Loses the metadata of a stopped cluster, and follows every step until a new cluster has the old partitions. */
final class Adoption {
    private static final int MOST_CHECKS = 6;

    private final Cluster cluster;
    private final Operator operator;
    private String check = "seglens check case/kafka-1 case/kafka-2 case/kafka-3";

    Adoption(Cluster cluster, Operator operator) {
        this.cluster = cluster;
        this.operator = operator;
    }

    void run() throws Exception {
        for (int node : Cluster.NODES) {
            try (Stream<Path> files = Files.list(cluster.logDir(node).resolve("__cluster_metadata-0"))) {
                for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                    Files.delete(log);
                }
            }
        }
        operator.installKafkaTools(cluster);
        for (int checks = 0; checks < MOST_CHECKS; checks++) {
            JsonNode incident = operator.json(check).get("incidents").path(0);
            if (incident.isMissingNode() || !Operator.isProblem(incident)) {
                return;
            }
            Support.say("%s", incident.get("title").asText());
            for (JsonNode step : incident.get("steps")) {
                follow(step.get("text").asText(), step.get("command").asText(""));
            }
        }
        Support.require(false, "the steps never end");
    }

    private void follow(String text, String command) throws Exception {
        if (command.contains("SERVER_PROPERTIES")) {
            for (int node : Cluster.NODES) {
                operator.type(command.replace("SERVER_PROPERTIES", cluster.settings(node).toString()));
            }
            return;
        }
        if (text.startsWith("Stop") && cluster.isRunning()) {
            cluster.stop();
        } else if (text.startsWith("Start") && !cluster.isRunning()) {
            cluster.start(Cluster.NODES);
        }
        if (command.startsWith("seglens check")) {
            check = command;
        } else if (!command.isEmpty()) {
            Matcher repeated = Pattern.compile("run this (\\d+) times").matcher(text);
            int runs = repeated.find() ? Integer.parseInt(repeated.group(1)) : 1;
            for (int run = 0; run < runs; run++) {
                operator.type(command.replace("HOST:PORT", cluster.broker(1)));
            }
        }
    }
}
