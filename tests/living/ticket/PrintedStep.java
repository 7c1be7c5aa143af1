import java.util.*;
import java.util.regex.*;

/** A step of a report in Markdown, with one of its commands. `hosts` and `command` are empty if it has none. */
record PrintedStep(List<String> hosts, String text, String command) {
    private static final Pattern HOST = Pattern.compile("(?:kafka|controller)-\\d");
    private static final String HOSTS = HOST + "(?:, " + HOST + ")*";
    private static final Pattern ON_HOST = Pattern.compile("On (" + HOST + "): (.*)");
    private static final Pattern NUMBERED = Pattern.compile("(?s)\\d+[ab]?\\. (.*?)((?:\\s+" + HOSTS + ":)?\\n+ *```.*)?");
    private static final Pattern COMMAND = Pattern.compile("(?s)(?:(" + HOSTS + "):)?\\n+ *```\\w*\\n(.*?)\\n *```");
    private static final Pattern COLLECTOR_CALL =
            Pattern.compile("(?m)^(\\D.* on " + HOST + ".*)\\n+```\\w*\\n(.*seglens-collect)\\n```");

    static List<PrintedStep> readAll(String report) {
        List<PrintedStep> steps = new ArrayList<>();
        boolean isInSteps = false;
        List<String> hosts = List.of();
        // What belongs to a step is indented.
        for (String block : report.split("\\n+(?=\\S)")) {
            if (block.startsWith("## ")) {
                isInSteps = block.startsWith("## What to do") || block.startsWith("## What remains to do");
            }

            Matcher step = NUMBERED.matcher(block);
            if (block.startsWith("#")) {
                hosts = hostsIn(block);
            } else if (isInSteps && step.matches()) {
                String text = withoutMarkup(step.group(1));
                Matcher onHost = ON_HOST.matcher(text);
                List<String> where = onHost.matches() ? List.of(onHost.group(1)) : hosts;
                String words = onHost.matches() ? onHost.group(2) : text;
                if (step.group(2) == null) {
                    steps.add(new PrintedStep(where, words, ""));
                    continue;
                }
                for (MatchResult each : COMMAND.matcher(step.group(2)).results().toList()) {
                    // An export offers its replay for when the brokers run again. This customer only keeps the file.
                    if (each.group(2).strip().startsWith("seglens-replay ")) {
                        continue;
                    }
                    steps.add(new PrintedStep(each.group(1) == null ? where : hostsIn(each.group(1)), words,
                        each.group(2).stripIndent()));
                }
            }
        }
        return steps;
    }

    /** What the report says between the heading of the steps and the first of them. */
    static String setUpOf(String report) {
        Matcher above = Pattern.compile("(?s)\\n## What (?:remains )?to do.*?\\n(.*?)\\n1a?\\. ").matcher(report);
        return above.find() ? withoutMarkup(above.group(1)) : "";
    }

    /** What stands below the steps, for a customer who may not run Seglens. */
    static List<PrintedStep> collectorCallsOf(String report) {
        return COLLECTOR_CALL.matcher(report).results()
            .map(call -> new PrintedStep(hostsIn(call.group(1)), withoutMarkup(call.group(1)), call.group(2))).toList();
    }

    boolean runsSeglens(String verb) {
        return command.contains("seglens " + verb + " ");
    }

    boolean makesAttachment() {
        return command.contains("seglens-collect") || runsSeglens("report")
            || (runsSeglens("check") && command.contains(" > "));
    }

    /** For a customer who cannot do the step before it. */
    boolean isAlternative() {
        return text.matches("If you (cannot|may not).*");
    }

    /** No customer here has one. */
    boolean needsBackup() {
        return command.contains(" COPY");
    }

    /** Whether the output of the command decides about what the words ask for. */
    boolean isConditionFirst() {
        boolean asksCluster = command.startsWith("kafka-") && text.matches("(?i).*\\bif this (command )?(now )?shows.*");
        return asksCluster || runsSeglens("preview") || (runsSeglens("check") && text.startsWith("Check again"));
    }

    boolean acceptsLoss() {
        return command.contains("--accept-loss");
    }

    private static List<String> hostsIn(String text) {
        return HOST.matcher(withoutMarkup(text)).results().map(MatchResult::group).toList();
    }

    private static String withoutMarkup(String text) {
        return text.replaceAll("[*`\\\\]", "").replaceAll("\\s+", " ").strip();
    }
}
