import java.io.IOException;
import java.nio.file.*;

/** A command that is left running during the next steps. `screen` is a file with its output. */
record SecondTerminal(Process process, Path screen) {
    void await(String words) throws Exception {
        Support.waitFor("the words \"" + words + "\"", () -> !process.isAlive() || text().contains(words));
        Support.require(text().contains(words), "the command has ended without \"%s\": %s", words, text());
    }

    void requireSuccess() throws Exception {
        Support.waitFor("the command in the second terminal to end", () -> !process.isAlive());
        System.out.print(Files.readString(screen).indent(12));
        Support.require(process.exitValue() == 0, "it has ended with %d", process.exitValue());
    }

    private String text() throws IOException {
        return Files.readString(screen).replaceAll("\\s+", " ");
    }
}
