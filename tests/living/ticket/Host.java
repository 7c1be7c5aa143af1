import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One of the customer's machines, as the script on-host makes it from a node's folder. */
record Host(Installation installation, Cluster cluster, int node) {
    static final String USER = "nobody";
    static final String AS_BROKER = "sudo -u " + USER + " ";
    static final String HOME = "/srv/home"; // where commands are typed; the broker's user cannot enter it
    private static final String ADMINISTRATOR = "daemon";
    private static final List<String> OPEN_FOLDERS = List.of("tmp", "var-tmp");

    record Outcome(int exitCode, String output) {}

    String name() {
        return cluster.layout.hostName(node);
    }

    Path logDir() {
        return cluster.logDir(node);
    }

    /** What the first mail asks to give the program. */
    String paths() {
        String second = Files.exists(cluster.secondDisk(node)) ? " " + asSeenHere(cluster.secondDisk(node).toString()) : "";
        return " /srv/data" + second + " /srv/server.properties /srv/logs";
    }

    /** As with /var/lib/kafka, the broker's user owns the log dir, but not the folder above it. */
    void setUp() throws Exception {
        for (String name : OPEN_FOLDERS) {
            Support.run("install", "-d", "-m", "1777", folder().resolve(name));
        }
        Support.run("install", "-d", "-m", "700", "-o", ADMINISTRATOR, fromOutside(HOME));
        Files.createDirectories(logDir());
        Support.run("chown", "-R", "nobody:nogroup", logDir());
        Files.writeString(cluster.settings(node), asSeenHere(Files.readString(cluster.settings(node))));
    }

    /** Returns a command that runs the given one on this host. */
    List<String> enter(String user, List<String> command) {
        List<String> words = new ArrayList<>(List.of(installation.sources().resolve("on-host").toString(),
            folder().toString(), installation.opt().toString(), user));
        command.forEach(word -> words.add(asSeenHere(word)));
        return words;
    }

    Outcome type(String command) throws Exception {
        // No printed command runs as root. The one that needs root is compared with its known form, and done here.
        if (givesLogDirBack(command)) {
            Support.run("chown", "-RH", USER, logDir());
            Support.run("chmod", "-R", "u+rwX", logDir());
            return new Outcome(0, "");
        }
        return run(ADMINISTRATOR, List.of("sh", "-ec", command), "");
    }

    private boolean givesLogDirBack(String command) {
        String path = Pattern.quote(asSeenHere(logDir().toString()));
        String chown = "chown -RH? (-- )?(" + USER + "|65534)(:nogroup)? " + path;
        return command.matches("sudo " + chown)
            || command.matches("sudo sh -c '" + chown + " && chmod -R u\\+rwX " + path + "'");
    }

    /** Types the command at a terminal, and answers its question with yes. */
    Outcome typeAndConfirm(String command) throws Exception {
        return run(ADMINISTRATOR, List.of("script", "/dev/null", "-qec", command), "y\n".repeat(command.split(" && ").length));
    }

    SecondTerminal leaveRunning(String command) throws IOException {
        Support.say("%s$ %s", name(), command);
        Path screen = cluster.home.resolve("second-terminal.txt");
        Process process = new ProcessBuilder(enter(ADMINISTRATOR, List.of("sh", "-ec", command)))
            .redirectErrorStream(true).redirectOutput(screen.toFile()).start();
        return new SecondTerminal(process, screen);
    }

    private Outcome run(String user, List<String> words, String input) throws Exception {
        Support.say("%s$ %s", name(), words.get(words.size() - 1));
        Process process = new ProcessBuilder(enter(user, words)).redirectErrorStream(true).start();
        try (var keyboard = process.getOutputStream()) {
            keyboard.write(input.getBytes());
        }
        String output = new String(process.getInputStream().readAllBytes());
        return new Outcome(process.waitFor(), output);
    }

    /** Copies a file into a folder of this host. Any but the home folder is made for the broker's user. */
    void receive(Path file, String folder) throws Exception {
        if (!folder.equals(HOME)) {
            Support.run("install", "-d", "-o", USER, fromOutside(folder));
        }
        Support.run("install", file, fromOutside(folder));
    }

    Path fromOutside(String pathHere) {
        String inSrv = pathHere.replaceFirst("^/var/tmp/", "/srv/var-tmp/");
        Support.require(inSrv.startsWith("/srv/"), "%s has no folder %s", name(), pathHere);
        return folder().resolve(inSrv.substring("/srv/".length()));
    }

    Map<Path, Integer> checksumsOfLogDir() throws IOException {
        Map<Path, Integer> checksums = new HashMap<>();
        try (Stream<Path> files = Files.walk(logDir())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                checksums.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return checksums;
    }

    /** The collector's archives, reports, results and tool output, but no exported records. */
    List<Path> filesToSend() throws IOException {
        String names = ".*\\.(tgz|md)|topics\\.txt|" + name() + "(\\.\\w+)?\\.jsonl";
        List<Path> found = new ArrayList<>();
        for (String name : List.of("home", "tmp", "var-tmp", "seglens")) {
            if (Files.exists(folder().resolve(name))) {
                try (Stream<Path> files = Files.list(folder().resolve(name))) {
                    files.filter(file -> file.getFileName().toString().matches(names)).sorted().forEach(found::add);
                }
            }
        }
        return found;
    }

    Path newestResult() throws IOException {
        return filesToSend().stream().filter(file -> file.toString().endsWith(".jsonl"))
            .max(Comparator.comparingLong(file -> file.toFile().lastModified())).orElseThrow();
    }

    private Path folder() {
        return cluster.host(node);
    }

    private String asSeenHere(String text) {
        return text.replace(folder().toString(), "/srv").replace(installation.opt().toString(), "/opt");
    }
}
