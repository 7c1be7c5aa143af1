import com.fasterxml.jackson.databind.*;
import java.nio.file.*;
import java.util.*;

/** The support side of a ticket. It has only what the customer has mailed, in a folder of its own. */
final class Engineer {
    /** A report in Markdown. It is calm if nothing above a note was found. */
    record Answer(String report, boolean isCalm) {}

    private final Path seglens;
    private final Path desk;
    private final List<String> collected = new ArrayList<>(); // the archives that show the hosts as they are
    private final List<String> allResults = new ArrayList<>();
    private int mails;
    private Answer last;

    Engineer(Path seglens, Path desk) throws Exception {
        this.seglens = seglens;
        this.desk = Files.createDirectories(desk);
    }

    String lastReport() {
        return last.report();
    }

    Answer answer(Customer.Mail mail) throws Exception {
        last = read(mail);
        return last;
    }

    private Answer read(Customer.Mail mail) throws Exception {
        Support.require(!mail.attachments().isEmpty(), "the steps did not ask for any file");
        Path folder = Files.createDirectory(desk.resolve("mail-" + ++mails));
        List<String> files = new ArrayList<>();
        for (Path attachment : mail.attachments()) {
            // Each host saves the same description of the topics under the same name.
            Path copy = folder.resolve(attachment.getFileName());
            if (!copy.endsWith("topics.txt") || !Files.exists(copy)) {
                files.add(desk.relativize(Files.copy(attachment, copy)).toString());
            }
        }
        if (mail.followsChanges()) {
            collected.clear();
        }

        List<String> results = endingIn(".jsonl", files);
        List<String> reports = endingIn(".md", files);
        if (!results.isEmpty()) {
            allResults.addAll(results); // only the earlier ones show every loss
            return merge(allResults);
        }
        if (!reports.isEmpty()) {
            return confirm(reports);
        }
        collected.addAll(files);
        return new Answer(report(List.of(), collected), hasOnlyNotes(json(List.of("check"), collected).get("findings")));
    }

    private Answer merge(List<String> results) throws Exception {
        JsonNode merged = json(List.of("report", "--from"), results);
        boolean isCalm = hasOnlyNotes(merged.get("causes")) && merged.at("/cluster/complete").asBoolean();
        return new Answer(report(List.of("--from"), results), isCalm);
    }

    /** A report that was made on the host has its steps already, so the engineer only reads it. */
    private Answer confirm(List<String> reports) throws Exception {
        Answer answer = null;
        for (String file : reports) {
            String report = Files.readString(desk.resolve(file));
            if (answer == null || answer.isCalm()) {
                String headline = report.lines().filter(line -> line.startsWith("**")).findFirst().orElse("");
                boolean isOver = headline.matches(".*(No problems found|(is|are) repaired\\.).*");
                // What remains after a repair, such as sending lost records again, keeps no ticket open.
                boolean hasWork = !report.contains("\n## What remains to do") && !PrintedStep.readAll(report).isEmpty();
                answer = new Answer(report, isOver && !hasWork);
            }
        }
        return answer;
    }

    private String report(List<String> options, List<String> files) throws Exception {
        Path file = desk.resolve("report-" + mails + ".md");
        Support.say("%s", run(List.of(List.of("report", "-o", file.toString()), options, files)).lines().findFirst().orElse(""));
        String report = Files.readString(file);
        Support.require(!report.contains(desk.toString()), "%s names the engineer's folder", file);
        return report;
    }

    private JsonNode json(List<String> command, List<String> files) throws Exception {
        return new ObjectMapper().readTree(run(List.of(command, files, List.of("--json"))));
    }

    private static boolean hasOnlyNotes(JsonNode findings) {
        return findings.findValuesAsText("severity").stream().allMatch("info"::equals);
    }

    private static List<String> endingIn(String extension, List<String> files) {
        return files.stream().filter(file -> file.endsWith(extension)).toList();
    }

    private String run(List<List<String>> arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(seglens.toString()));
        arguments.forEach(command::addAll);
        ProcessBuilder builder = new ProcessBuilder(command).directory(desk.toFile());
        builder.environment().put("XDG_STATE_HOME", desk.resolve("state").toString());
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes());
        Support.require(process.waitFor() <= 1, "%s ended with %d", command, process.exitValue());
        return output;
    }
}
