import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.*;
import java.util.*;
import java.util.regex.*;
import java.util.stream.Stream;

/**
 * Follows the numbered list that `check` prints for trouble on one node, from the top and with its manual steps.
 * Operator.followSteps() checks again after each incident, so it would not notice a step that spoils an earlier one.
 */
final class Procedure {
    private static final int MOST_CHECKS = 6;
    private static final Pattern NODE_ID = Pattern.compile("\\b\\d\\b");

    private final Cluster cluster;
    private final Operator operator;
    private final int node;
    private String check; // a step can add a file to it

    Procedure(Cluster cluster, Operator operator, int node) {
        this.cluster = cluster;
        this.operator = operator;
        this.node = node;
        this.check = operator.checkCommand();
    }

    /** Returns when a check asks for nothing but the start, which is left to the caller. */
    void follow() throws Exception {
        operator.installKafkaTools(cluster);
        for (int checks = 0; checks < MOST_CHECKS; checks++) {
            JsonNode answer = operator.json(check);
            if (!followUpToNextCheck(answer)) {
                Support.require(checks > 0, "the check gives no step to follow: %s", answer.get("verdict"));
                Support.require(!hasHold(answer), "the last check still forbids the start: %s", answer.get("steps"));
                return;
            }
        }
        Support.require(false, "the steps never end");
    }

    /** Returns whether there was anything to do. */
    private boolean followUpToNextCheck(JsonNode answer) throws Exception {
        boolean acted = false;
        for (JsonNode step : answer.get("steps")) {
            if (!concernsProblem(step, answer.get("incidents"))) {
                continue;
            }
            String text = step.get("text").asText();
            String kind = step.get("kind").asText();
            Support.say("%s", text);

            if (kind.equals("check") || text.startsWith("Check again")) {
                // The check gives the same permission as the preview, and the steps for whatever is left.
                check = step.get("command").asText(check).replaceFirst("^seglens preview", "seglens check");
                break;
            }
            if (text.startsWith("If that says")) {
                break;
            }
            if (text.contains("start only the brokers that still have their data")) {
                acted |= startOtherNodes();
            } else if (kind.equals("start") || text.startsWith("Start ")) {
                // A tired operator starts what this step names, whatever another step forbids.
                Support.require(!hasHold(answer), "a step starts a broker despite a hold: %s", answer.get("steps"));
                break;
            }
            acted |= carryOut(step);
        }
        return acted;
    }

    private static boolean hasHold(JsonNode answer) {
        return answer.get("steps").findValuesAsText("kind").contains("hold");
    }

    /** Returns false if they run already. */
    private boolean startOtherNodes() throws Exception {
        List<Integer> stopped = cluster.stoppedNodes().stream().filter(each -> each != node).toList();
        cluster.startIfStopped(cluster.layout.metadataNodes);
        cluster.startIfStopped(stopped);
        return !stopped.isEmpty();
    }

    private static boolean concernsProblem(JsonNode step, JsonNode incidents) {
        for (JsonNode index : step.get("incidents")) {
            if (Operator.isProblem(incidents.get(index.asInt()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns false for a step that only informs or forbids. */
    private boolean carryOut(JsonNode step) throws Exception {
        String text = step.get("text").asText();
        String command = step.get("command").asText("");
        if (text.startsWith("Stop broker") || text.startsWith("Stop node")) {
            cluster.stop(runningNodesNamedIn(text));
        } else if (text.contains(", stop the broker from another terminal")) { // in a rescue of deleted segments
            cluster.stop(List.of(node));
        } else if (command.contains("HOST:PORT") && !cluster.isRunning()) {
            return false; // it belongs to the start
        } else if (command.endsWith(" --replica COPY")) {
            return false; // there is no backup
        } else if (command.startsWith("seglens rescue ") && !command.contains(" --put-back")) {
            operator.leaveRunning(filledIn(command)).await("You can stop the broker now");
        } else if (!command.isEmpty()) {
            operator.type(filledIn(command));
        } else if (text.contains("log.dirs")) {
            cluster.setLogDir(node, movedLogDir());
        } else {
            return false;
        }
        return true;
    }

    private String filledIn(String command) {
        return command.replace("SERVER_PROPERTIES", cluster.settings(node).toString())
            .replace("/var/tmp/seglens-rescue", cluster.files().resolveSibling("rescue").toString())
            .replace("HOST:PORT", cluster.bootstrapServers());
    }

    /** In the order of the first sentence, such as "Stop broker 2 now, and brokers 1 and 3 right afterwards." */
    private List<Integer> runningNodesNamedIn(String text) {
        String firstSentence = text.split("\\. ")[0];
        return NODE_ID.matcher(firstSentence).results().map(id -> Integer.valueOf(id.group()))
            .filter(id -> !cluster.stoppedNodes().contains(id)).toList();
    }

    private Path movedLogDir() throws Exception {
        try (Stream<Path> files = Files.walk(Cluster.logDir(cluster.files(), node), 2)) {
            return files.filter(file -> file.endsWith("meta.properties")).findAny().orElseThrow().getParent();
        }
    }
}
