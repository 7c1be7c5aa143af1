import java.util.*;
import java.util.regex.*;

/** A numbered step of a report in Markdown. `hosts` and `command` are empty if it has none. */
record PrintedStep(List<String> hosts, String text, String command) {
    private static final Pattern HOST = Pattern.compile("kafka-\\d");
    private static final Pattern NUMBERED = Pattern.compile("(?s)\\d+\\. (.*?)(?:\\n *```\\w*\\n(.*?)\\n *```.*)?");

    static List<PrintedStep> readAll(String report) {
        List<PrintedStep> steps = new ArrayList<>();
        boolean isInSteps = false;
        List<String> hosts = List.of();
        // What belongs to a step is indented.
        for (String block : report.split("\\n+(?=\\S)")) {
            if (block.startsWith("## ")) {
                isInSteps = block.startsWith("## What to do");
            }

            Matcher step = NUMBERED.matcher(block);
            if (block.startsWith("#")) {
                hosts = HOST.matcher(withoutMarkup(block)).results().map(MatchResult::group).toList();
            } else if (isInSteps && step.matches()) {
                String command = Objects.requireNonNullElse(step.group(2), "").stripIndent();
                steps.add(new PrintedStep(hosts, withoutMarkup(step.group(1)), command));
            }
        }
        return steps;
    }

    boolean runsCollector() {
        return command.contains("seglens-collect");
    }

    boolean acceptsLoss() {
        return command.contains("--accept-loss");
    }

    private static String withoutMarkup(String text) {
        return text.replaceAll("[*`\\\\]", "").replaceAll("\\s+", " ").strip();
    }
}
