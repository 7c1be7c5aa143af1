import java.nio.file.*;
import java.util.*;
import java.util.regex.*;
import java.util.stream.LongStream;

/**
 * Follows a report from the top, and knows nothing else. Commands are typed as they are printed. Only what a step asks
 * for in words is done with the rights of an administrator: to stop or start a broker, copy a file or enlarge a volume.
 */
final class Customer {
    /** As in the message of getting-the-files.md. */
    private static final String FIRST_CALL = Host.AS_BROKER + "sh -s -- /srv/server.properties /srv/logs < seglens-collect";
    private static final int EXIT_PROBLEMS = 1;
    private static final int EXIT_REFUSED = 4;
    private static final Pattern COPY_PROGRAM = Pattern.compile("Copy the static program seglens into a new folder, (/[\\w/-]+)");
    private static final Pattern COPY_ARCHIVE = Pattern.compile("Copy (\\S+\\.tgz) from (\\S+) to (/[\\w/-]+)");
    private static final Pattern BOUND = Pattern.compile("--only-offsets (\\S+)");
    private static final Pattern RANGE = Pattern.compile("(\\d+)-(\\d+)(?=,|$)");
    private static final Pattern NODE_ID = Pattern.compile("\\b\\d\\b");

    /** With `followsChanges`, the earlier mails no longer show the hosts as they are. */
    record Mail(List<Path> attachments, boolean followsChanges) {}

    final Set<Long> acceptedLoss = new TreeSet<>();
    int refusals;

    private final Installation installation;
    private final Cluster cluster;
    private final List<Host> hosts;
    private final Set<Path> passedOn = new HashSet<>(); // archives
    private List<PrintedStep> afterGoAhead = List.of(); // to repeat after the start, if the next report has no steps
    private boolean hasChanged;

    Customer(Installation installation, Cluster cluster, List<Host> hosts) {
        this.installation = installation;
        this.cluster = cluster;
        this.hosts = hosts;
    }

    Mail openTicket(Optional<String> error) throws Exception {
        for (Host host : hosts) {
            host.receive(installation.collector(), Host.HOME);
            type(host, FIRST_CALL);
        }
        List<Path> attachments = newArchives();
        if (error.isPresent()) {
            attachments.add(Files.writeString(cluster.home.resolve("pasted.txt"), error.get()));
        }
        return new Mail(attachments, false);
    }

    boolean waitsForGoAhead() {
        return !afterGoAhead.isEmpty();
    }

    Mail follow(List<PrintedStep> steps) throws Exception {
        if (steps.isEmpty() && waitsForGoAhead()) {
            return goAhead();
        }
        afterGoAhead = steps.stream().filter(step -> step.text().contains("If our answer has no steps, start")).toList();

        hasChanged = false;
        int earlierRefusals = refusals;
        for (PrintedStep step : steps) {
            // After a refusal the customer starts nothing, and only sends the files again.
            boolean isHalted = refusals > earlierRefusals && !step.runsCollector();
            if (isHalted || step.text().startsWith("If you cannot")) {
                continue;
            }

            Support.say("%s", step.text());
            Support.require(!step.text().matches("(?i).*(run seglens|ask for).*"), "this step is for the engineer");
            for (String sentence : step.text().split("\\. ")) {
                doByHand(sentence, hostsNamed(step.hosts()));
            }
            if (!step.command().isEmpty()) {
                runCommandOf(step);
            }
        }
        return new Mail(newArchives(), hasChanged);
    }

    private Mail goAhead() throws Exception {
        start(cluster.stoppedNodes());
        for (PrintedStep step : afterGoAhead) {
            runCommandOf(step);
        }
        afterGoAhead = List.of();
        return new Mail(newArchives(), true);
    }

    private void start(List<Integer> nodes) throws Exception {
        cluster.startIfStopped(nodes);
        cluster.waitInSync(List.of(History.ORDERS));
    }

    private void doByHand(String sentence, List<Host> where) throws Exception {
        Matcher program = COPY_PROGRAM.matcher(sentence);
        Matcher archive = COPY_ARCHIVE.matcher(sentence);
        if (sentence.startsWith("Stop ")) {
            cluster.stop(nodesMeantBy(sentence, where).stream().filter(cluster::isAlive).toList());
        } else if (sentence.startsWith("Start ") && !sentence.startsWith("Start no ")) {
            start(nodesMeantBy(sentence, where));
        } else if (sentence.startsWith("Enlarge the volume")) {
            Support.run("mount", "-o", "remount,size=4g", onlyOne(where).logDir());
        } else if (program.lookingAt()) {
            onlyOne(where).receive(installation.seglens(), program.group(1));
        } else if (archive.lookingAt()) {
            Host source = onlyOne(hostsNamed(List.of(archive.group(2))));
            Path file = source.fromOutside(Host.HOME).resolve(archive.group(1));
            onlyOne(where).receive(file, archive.group(3));
            newArchives(); // neither copy is for the engineer
        } else {
            return;
        }
        hasChanged = true;
    }

    private void runCommandOf(PrintedStep step) throws Exception {
        String command = step.command();
        hasChanged |= !step.runsCollector();
        if (command.startsWith("kafka-")) { // Kafka's tools work from any host
            type(hosts.get(0), command);
            return;
        }

        Support.require(command.startsWith(Host.AS_BROKER), "this does not run as the broker's user: %s", command);
        for (Host host : hostsNamed(step.hosts())) {
            if (command.contains("/seglens repair ")) {
                repair(host, step);
            } else {
                type(host, command);
            }
        }
    }

    private static void type(Host host, String command) throws Exception {
        Host.Outcome outcome = host.type(command);
        boolean exportedDamage = command.contains("/seglens records ") && outcome.exitCode() == EXIT_PROBLEMS;
        Support.require(outcome.exitCode() == 0 || exportedDamage, "the command failed: %s", outcome);
    }

    private void repair(Host host, PrintedStep step) throws Exception {
        Map<Path, Integer> before = host.checksumsOfLogDir();
        Host.Outcome outcome = host.typeAndConfirm(step.command());
        System.out.print(outcome.output().indent(12));
        if (outcome.exitCode() == EXIT_REFUSED) {
            Support.require(host.checksumsOfLogDir().equals(before), "a refused repair has changed files");
            refusals++;
            return;
        }

        // Problems can remain for a later step.
        Support.require(outcome.exitCode() <= EXIT_PROBLEMS, "the repair ended with %d", outcome.exitCode());
        Support.require(!step.acceptsLoss() || BOUND.matcher(step.command()).find(), "the loss has no bound");
        BOUND.matcher(step.command()).results().flatMap(bound -> RANGE.matcher(bound.group(1)).results())
            .flatMapToLong(range -> LongStream.rangeClosed(Long.parseLong(range.group(1)), Long.parseLong(range.group(2))))
            .forEach(acceptedLoss::add);
    }

    /** A step without a host is for all. */
    private List<Host> hostsNamed(List<String> names) {
        return hosts.stream().filter(host -> names.isEmpty() || names.contains(host.name())).toList();
    }

    private static Host onlyOne(List<Host> hosts) {
        Support.require(hosts.size() == 1, "the step does not name its host");
        return hosts.get(0);
    }

    private static List<Integer> nodesMeantBy(String sentence, List<Host> where) {
        List<Integer> named = NODE_ID.matcher(sentence).results().map(id -> Integer.valueOf(id.group())).toList();
        return named.isEmpty() ? where.stream().map(Host::node).toList() : named;
    }

    private List<Path> newArchives() throws Exception {
        List<Path> archives = new ArrayList<>();
        for (Host host : hosts) {
            host.archives().stream().filter(passedOn::add).forEach(archives::add);
        }
        return archives;
    }
}
