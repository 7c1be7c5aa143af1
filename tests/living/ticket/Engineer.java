import com.fasterxml.jackson.databind.*;
import java.nio.file.*;
import java.util.*;

/** The support side of a ticket. It has only what the customer has mailed, in a folder of its own. */
final class Engineer {
    private final Path seglens;
    private final Path desk;
    private final List<String> current = new ArrayList<>(); // the attachments that show the hosts as they are
    private int mails;

    Engineer(Path seglens, Path desk) throws Exception {
        this.seglens = seglens;
        this.desk = Files.createDirectories(desk);
    }

    void receive(Customer.Mail mail) throws Exception {
        Support.require(!mail.attachments().isEmpty(), "the steps did not ask for an archive");
        if (mail.followsChanges()) {
            current.clear();
        }
        Path folder = Files.createDirectory(desk.resolve("mail-" + ++mails));
        for (Path attachment : mail.attachments()) {
            current.add(desk.relativize(Files.copy(attachment, folder.resolve(attachment.getFileName()))).toString());
        }
    }

    List<PrintedStep> report() throws Exception {
        Path file = desk.resolve("report-" + mails + ".md");
        run("report", "-o", file.toString());
        String report = Files.readString(file);
        Support.require(!report.contains(desk.toString()), "%s names the engineer's folder", file);
        return PrintedStep.readAll(report);
    }

    /** Whether `check` finds nothing above a note. */
    boolean findsCalm() throws Exception {
        Host.Outcome check = run("check", "--json");
        JsonNode answer = new ObjectMapper().readTree(check.output());
        Support.say("mail %d, exit code %d: %s", mails, check.exitCode(), answer.at("/verdict/sentence").asText());
        List<String> severities = answer.get("findings").findValuesAsText("severity");
        return check.exitCode() == 0 && severities.stream().allMatch("info"::equals);
    }

    private Host.Outcome run(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(seglens.toString()));
        command.addAll(List.of(arguments));
        command.addAll(current);
        ProcessBuilder builder = new ProcessBuilder(command).directory(desk.toFile());
        builder.environment().put("XDG_STATE_HOME", desk.resolve("state").toString());
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes());
        return new Host.Outcome(process.waitFor(), output);
    }
}
