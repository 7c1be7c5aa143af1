import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.regex.*;

/** Runs Seglens beside a folder of log dirs or hosts, and does what it says. */
record Operator(Path seglens, Path files, Layout layout) {
    private static final int MOST_CHECKS = 20;
    static final Map<String, String> TOOLS = Map.of(
        "storage", "kafka.tools.StorageTool",
        "metadata-quorum", "org.apache.kafka.tools.MetadataQuorumCommand",
        "topics", "org.apache.kafka.tools.TopicCommand",
        "configs", "org.apache.kafka.tools.ConfigCommand",
        "leader-election", "org.apache.kafka.tools.LeaderElectionCommand",
        "reassign-partitions", "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
        "consumer-groups", "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand");

    Operator(Path seglens, Cluster cluster) {
        this(seglens, cluster.files(), cluster.layout);
    }

    /** Fails if the files and the logs of all runs so far give anything above the severity info. */
    void requireHealthy(String state) throws Exception {
        List<String> alarms = new ArrayList<>();
        String logs = layout == Layout.COMBINED ? " server-?.log" : ""; // the folder of a host has its log
        for (JsonNode finding : json(checkCommand() + logs).get("findings")) {
            if (isProblem(finding)) {
                alarms.add(finding.toString());
            }
        }
        Support.require(alarms.isEmpty(), "false alarms on the %s cluster:%n%s", state, String.join("\n", alarms));
        Support.say("the %s cluster is healthy", state);
    }

    /**
     * Follows the steps of the worst incident and checks again, until no incident has a command that is new. With
     * `merged`, each node is checked alone, as if the files could not leave their hosts.
     */
    void followSteps(boolean merged) throws Exception {
        install("ssh", "sh -c \"$2\" #"); // all hosts are this one
        Set<List<String>> followed = new HashSet<>();
        // Without a step that names the host to copy from, the operator has to choose one.
        while (followNext(merged ? mergedCauses() : check().get("incidents"), followed, false)
                || followNext(merged ? mergedCauses() : check().get("incidents"), followed, true)) {
            Support.require(followed.size() < MOST_CHECKS, "the steps never end");
        }
    }

    /** Those of which a check reports this finding. */
    List<Integer> nodesWith(String id) throws Exception {
        List<Integer> nodes = new ArrayList<>();
        for (JsonNode finding : check().get("findings")) {
            if (finding.get("id").asText().equals(id)) {
                nodes.add(Integer.parseInt(finding.get("file").asText().replaceAll("\\D", ""))); // kafka-1/meta.properties
            }
        }
        return nodes;
    }

    void installKafkaTools(Cluster cluster) throws IOException {
        for (var tool : TOOLS.entrySet()) {
            install("kafka-" + tool.getKey() + ".sh", cluster.toolCommand(tool.getValue()));
        }
    }

    /** Puts a program on the path of the commands. It runs `command` with its arguments. */
    private void install(String name, String command) throws IOException {
        Path program = Files.createDirectories(files.resolveSibling("bin")).resolve(name);
        Files.writeString(program, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Support.require(program.toFile().setExecutable(true), "cannot install %s", name);
    }

    private JsonNode mergedCauses() throws Exception {
        return json("for n in 1 2 3; do seglens check --jsonl \"$PWD/case/kafka-$n\" >kafka-$n.jsonl; "
            + "done; seglens report --from kafka-?.jsonl").get("causes");
    }

    private boolean followNext(JsonNode incidents, Set<List<String>> followed, boolean choosesCopies) throws Exception {
        for (JsonNode incident : incidents) {
            List<String> commands = new ArrayList<>();
            for (JsonNode step : incident.get("steps")) {
                // Kafka's other tools need a running cluster.
                if (step.hasNonNull("command") && (step.get("kind").asText().equals("hold")
                        || !step.get("command").asText().matches("(?s)(kafka-(?!storage)|seglens (check|report)|rm -rf .* && seglens check).*"))) {
                    commands.add(step.get("command").asText());
                }
            }
            commands.removeIf(command -> command.endsWith(" COPY") != choosesCopies);
            if (!isProblem(incident)) {
                continue;
            }
            String title = incident.path("consequence").asText(incident.get("title").asText());
            Support.say("%s: %s", incident.get("severity").asText(), title);
            List<String> advice = new ArrayList<>(commands);
            advice.add(title);
            if (!commands.isEmpty() && followed.add(advice)) {
                for (String command : commands) {
                    if (choosesCopies) {
                        typeWithCopies(command);
                    } else if (command.contains("seglens-collect")) {
                        followSteps(false); // the next answer is about the files of all nodes
                    } else if (!command.startsWith("seglens check")) {
                        type(command);
                    }
                }
                return true;
            }
        }
        return false;
    }

    /** Passes the replicas of both other nodes for COPY. If they do not help, the refusal says what to do next. */
    private void typeWithCopies(String command) throws Exception {
        Matcher replica = Pattern.compile("kafka-(\\d)/([^ /]+)").matcher(command);
        Support.require(replica.find(), "no replica in %s", command);
        String complete = command.replace(" --replica COPY", "");
        for (int node : Cluster.NODES) {
            Path source = files.resolve("kafka-" + node).resolve(replica.group(2));
            if (node != Integer.parseInt(replica.group(1)) && Files.exists(source)) {
                Path copy = Files.createTempDirectory(files.getParent(), "copy").resolve(replica.group(2));
                Support.copy(source, copy);
                complete += " --replica " + copy;
            }
        }
        Process plan = shell(complete + " --dry-run").redirectErrorStream(true).start();
        String answer = new String(plan.getInputStream().readAllBytes());
        if (plan.waitFor() == 0 || answer.contains("add --accept-loss")) {
            type(plan.exitValue() == 0 ? complete : complete + " --accept-loss");
        } else {
            Support.say("the copies do not help: %s", answer);
        }
    }

    void type(String command) throws Exception {
        Support.say("$ %s", command);
        boolean asks = command.matches("seglens (repair|place|rebuild|salvage|undo|rescue) .*");
        Path output = files.resolveSibling("command.log");
        int code = shell(asks ? command.replace(" && ", " --yes && ") + " --yes" : command).redirectErrorStream(true).redirectOutput(output.toFile())
            .start().waitFor();
        // 1 means that problems remain, for which the next check has steps.
        Support.require(code == 0 || (code == 1 && command.startsWith("seglens ")), "exit code %d:%n%s", code,
            Files.readString(output));
    }

    SecondTerminal leaveRunning(String command) throws IOException {
        Support.say("$ %s", command);
        Path screen = files.resolveSibling("second-terminal.log");
        return new SecondTerminal(shell(command).redirectErrorStream(true).redirectOutput(screen.toFile()).start(), screen);
    }

    JsonNode check() throws Exception {
        return json(checkCommand());
    }

    String checkCommand() {
        return switch (layout) {
            case COMBINED, COMBINED_HOSTS, SINGLE, SINGLE_ZOOKEEPER -> "seglens check case";
            case ZOOKEEPER -> "seglens check case/kafka-?";
            case ONE_CONTROLLER, DEDICATED -> "seglens check case/kafka-? case/controller-?";
        };
    }

    JsonNode json(String command) throws Exception {
        Process process = shell(command + " --json").start();
        byte[] json = process.getInputStream().readAllBytes();
        Support.require(process.waitFor() <= 1, "check ended with exit code %d", process.exitValue());
        return new ObjectMapper().readTree(json);
    }

    private ProcessBuilder shell(String command) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).directory(files.getParent().toFile())
            .redirectInput(new File("/dev/null")).redirectError(ProcessBuilder.Redirect.INHERIT);
        shell.environment().merge("PATH", files.resolveSibling("bin") + ":" + seglens.getParent(),
            (old, own) -> own + ":" + old);
        shell.environment().put("XDG_STATE_HOME", files.resolveSibling("state").toString());
        return shell;
    }

    static boolean isProblem(JsonNode node) {
        return !node.get("severity").asText().equals("info");
    }
}
