import java.util.*;
import java.util.regex.*;

/** A step of a report in Markdown, with one of its commands. `hosts` and `command` are empty if it has none. */
record PrintedStep(int number, List<String> hosts, String text, String command) {
    private static final Pattern HOST = Pattern.compile("(?:kafka|controller)-\\d");
    private static final String HOSTS = HOST + "(?:, " + HOST + ")*";
    private static final Pattern ON_HOST = Pattern.compile("On (" + HOST + "): (.*)");
    private static final Pattern NUMBERED = Pattern.compile("(?s)(\\d+)[ab]?\\. ([^\\n]*)(.*)");
    private static final Pattern COMMAND = Pattern.compile("(?s)\\n+(?: +([^`\\s][^\\n]*)\\n)? *```\\w*\\n(.*?)\\n *```");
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
                steps.addAll(partsOf(Integer.parseInt(step.group(1)), hosts, withoutMarkup(step.group(2)), step.group(3)));
            }
        }
        return steps;
    }

    /** Above a command can stand its hosts, or the words of a further part of the step. */
    private static List<PrintedStep> partsOf(int number, List<String> hosts, String text, String below) {
        Matcher onHost = ON_HOST.matcher(text);
        List<String> where = onHost.matches() ? List.of(onHost.group(1)) : hosts;
        String words = onHost.matches() ? onHost.group(2) : text;

        List<PrintedStep> parts = new ArrayList<>();
        for (MatchResult each : COMMAND.matcher(below).results().toList()) {
            String label = withoutMarkup(Objects.requireNonNullElse(each.group(1), ""));
            String command = each.group(2).stripIndent();
            // An export offers its replay for when the brokers run again. This customer only keeps the file.
            if (command.startsWith("seglens-replay ")) {
                continue;
            }
            if (label.isEmpty() || label.matches(HOSTS + ":")) {
                parts.add(new PrintedStep(number, label.isEmpty() ? where : hostsIn(label), words, command));
            } else {
                parts.add(new PrintedStep(number, label.startsWith("Copy ") ? hostsIn(label) : where, label, command));
            }
        }
        return parts.isEmpty() ? List.of(new PrintedStep(number, where, words, "")) : parts;
    }

    /** What stands below the steps, for a customer who may not run Seglens. */
    static List<PrintedStep> collectorCallsOf(String report) {
        return COLLECTOR_CALL.matcher(report).results()
            .map(call -> new PrintedStep(0, hostsIn(call.group(1)), withoutMarkup(call.group(1)), call.group(2))).toList();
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

    boolean needsBackup() {
        return command.contains(" COPY");
    }

    /** Whether the output of the command decides about what the words ask for. */
    boolean isConditionFirst() {
        boolean asksCluster = command.startsWith("kafka-") && text.matches("(?i).*\\bif this (command )?(now )?shows.*");
        return asksCluster || runsSeglens("preview") || (runsSeglens("check") && text.startsWith("Check again"));
    }

    boolean isForThoseWithoutBackup() {
        return text.startsWith("If there is no copy");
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
