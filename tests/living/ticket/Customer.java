import java.nio.file.*;
import java.util.*;
import java.util.regex.*;
import org.apache.kafka.common.TopicPartition;

/**
 * Follows a report from the top, and knows nothing else. Commands are typed as they are printed. Only what a step asks
 * for in words is done with the rights of an administrator: to stop or start a broker, copy a file or change a volume.
 * No broker is started unless a sentence says so.
 */
final class Customer {
    // As in the mails of ticket.md.
    private static final String COLLECT = Host.AS_BROKER + "sh -s -- /srv/server.properties /srv/logs < seglens-collect";
    private static final String PROGRAM = Host.AS_BROKER + "/srv/seglens/seglens ";

    private static final int EXIT_PROBLEMS = 1;
    private static final int EXIT_UNREADABLE = 3;
    private static final int EXIT_REFUSED = 4;
    private static final Pattern COPY_PROGRAM = Pattern.compile("(/[\\w/-]+)/seglens is the static program");
    private static final Pattern AWAITED = Pattern.compile("If that says \"(.*?)\"");
    private static final Pattern AWAITED_MEANWHILE = Pattern.compile("When that says \"(.*?)\"");
    private static final Pattern OVER_SSH = Pattern.compile("ssh (\\S+) (.*) \\| (.*)");
    private static final Pattern STOP = Pattern.compile("(?:Stop|When that says \".*\", stop) (?!the group)(.*)");
    private static final Pattern START = Pattern.compile("(?:^Start|: Start|, (?:then |and )?start) (?!no)(.*)");
    private static final Pattern GO_AHEAD = Pattern.compile("(?:Brokers?|Nodes?) ([\\d, and]+) can be started\\.");
    private static final Pattern GOOD_PREVIEW =
            Pattern.compile("can\\s+be\\s+started\\.|Its\\s+own\\s+files\\s+will\\s+load");
    private static final Pattern NO_LEADER = Pattern.compile("Leader(Id)?:\\s+(none|-1)");
    private static final Pattern REPLICATED_WITHOUT_LEADER = Pattern.compile(NO_LEADER + "\\s+Replicas: \\d+,");
    private static final Pattern BOUND = Pattern.compile("--only-offsets (\\S+)");
    private static final Pattern PARTITION = Pattern.compile("--partition (\\S+)");
    private static final Pattern RANGE = Pattern.compile("(?:([\\w-]+):)?(\\d+)(?:-(\\d+))?");
    private static final Pattern NODE_ID = Pattern.compile("\\b\\d\\b");

    /** With `followsChanges`, the earlier mails no longer show the hosts as they are. */
    record Mail(List<Path> attachments, boolean followsChanges) {}

    /** What happens between the making of a report and its first step. */
    interface Meanwhile {
        void happen(List<PrintedStep> steps) throws Exception;
    }

    final Loss acceptedLoss = new Loss();
    int refusals;
    boolean mayRunProgram = true;
    String backup; // a folder on the host; null for most customers
    Meanwhile meanwhile = steps -> {};

    private final Installation installation;
    private final Cluster cluster;
    private final List<Host> hosts;
    private final Set<String> passedOn = new HashSet<>(); // the paths and times of files
    private final Set<Path> requested = new LinkedHashSet<>(); // the files of steps that say "send us"
    private final Set<Path> unrequested = new LinkedHashSet<>(); // those of other steps
    private final Set<String> followedReports = new HashSet<>(); // as far as the customer would recognise them
    private SecondTerminal secondTerminal;
    private String lastOutput = "";
    private boolean hasChanged;
    private boolean isRequestedOutdated; // by a start
    private boolean mayRestart; // by this or an earlier step
    private boolean isHalted; // by a refusal or a preview, after which the customer only sends files

    Customer(Installation installation, Cluster cluster, List<Host> hosts) {
        this.installation = installation;
        this.cluster = cluster;
        this.hosts = hosts;
    }

    Mail openTicket(Opening opening, Optional<String> error) throws Exception {
        for (Host host : hosts) {
            host.receive(installation.collector(), Host.HOME);
        }
        if (opening == Opening.PROGRAM) {
            runProgramOfFirstMail();
            return new Mail(newAttachments(), false);
        }

        runCollectorOfFirstMail();
        List<Path> attachments = newAttachments();
        if (error.isPresent()) {
            attachments.add(Files.writeString(cluster.home.resolve("pasted.txt"), error.get()));
        }
        return new Mail(attachments, false);
    }

    private void runCollectorOfFirstMail() throws Exception {
        for (Host host : hosts) {
            type(host, COLLECT);
        }
    }

    private void runProgramOfFirstMail() throws Exception {
        for (Host host : hosts) {
            host.receive(installation.seglens(), "/srv/seglens");
            boolean mayGlance = !cluster.isAlive(host.node())
                && GOOD_PREVIEW.matcher(type(host, PROGRAM + "preview" + host.paths()).output()).find();
            String options = host.paths() + (mayGlance ? " --depth glance" : "");
            String result = " --jsonl > " + host.name() + ".jsonl";
            if (hosts.size() == 1) {
                type(host, PROGRAM + "report" + options + " -o - > report.md");
            } else if (cluster.layout == Layout.ZOOKEEPER && Cluster.NODES.stream().anyMatch(cluster::isAlive)) {
                String describe = "kafka-topics.sh --bootstrap-server " + cluster.bootstrapServers() + " --describe";
                type(host, describe + " | " + PROGRAM + "check -" + options + result);
            } else {
                type(host, PROGRAM + "check" + options + result);
            }
        }
    }

    Mail follow(Engineer.Answer answer) throws Exception {
        hasChanged = false;
        isHalted = false;
        requested.clear();
        unrequested.clear();
        followReport(answer.report());
        if (isHalted) {
            requested.addAll(unrequested);
        }

        // If no step asks for a file at the end, the mail that comes with the report does (ticket.md).
        if (requested.isEmpty() || isRequestedOutdated) {
            if (mayRunProgram) {
                runProgramOfFirstMail();
            } else {
                runCollectorOfFirstMail();
            }
            requested.addAll(newAttachments());
        }
        return new Mail(List.copyOf(requested), hasChanged);
    }

    private void followReport(String report) throws Exception {
        List<PrintedStep> steps = PrintedStep.readAll(report);
        Support.require(followedReports.add(steps.toString() + GO_AHEAD.matcher(report).find()), "the same report came twice");
        meanwhile.happen(steps);

        if (steps.isEmpty()) {
            Matcher goAhead = GO_AHEAD.matcher(report);
            Support.require(goAhead.find(), "the report has neither steps nor the permission to start");
            Support.say("%s", goAhead.group());
            start(nodesMeantBy(goAhead.group(1), hosts));
        }
        if (mayRunProgram) {
            bringProgram(report);
        }
        followSteps(steps);
        if (!mayRunProgram) {
            followSteps(PrintedStep.collectorCallsOf(report));
        }
    }

    /** The customer does not wait for the engineer, who would make the same report. */
    private void followOwnReport() throws Exception {
        Path file = hosts.stream().map(host -> host.fromOutside(Host.HOME).resolve("report.md"))
            .max(Comparator.comparingLong(each -> each.toFile().lastModified())).orElseThrow();
        Files.copy(file, cluster.home.resolve("own-report-" + followedReports.size() + ".md"));
        followReport(Files.readString(file));
    }

    private void bringProgram(String report) throws Exception {
        for (MatchResult note : COPY_PROGRAM.matcher(report).results().toList()) {
            Support.say("%s", note.group());
            for (Host host : hosts) {
                host.receive(installation.seglens(), note.group(1));
            }
        }
    }

    /** A step without a host is for all hosts. */
    private void followSteps(List<PrintedStep> steps) throws Exception {
        for (PrintedStep step : steps) {
            boolean isForbidden = !mayRunProgram && step.command().contains("/seglens ");
            isHalted |= isForbidden;
            boolean isForOthers = (backup == null ? step.needsBackup() : step.isForThoseWithoutBackup())
                || (step.isAlternative() && mayRunProgram);
            if (isForbidden || isForOthers || (isHalted && !step.makesAttachment())) {
                continue;
            }
            Support.say("%s", step.text());
            Support.require(!step.text().contains("Ask for "), "this step is for the engineer");
            Support.require(!step.text().contains("has no steps"), "silence is taken for the permission to start");

            Matcher awaited = AWAITED.matcher(step.text());
            isHalted |= awaited.lookingAt() && !lastOutput.replaceAll("\\s+", " ").contains(awaited.group(1) + ".");
            isHalted |= step.text().contains("The repair must have allowed") && !GOOD_PREVIEW.matcher(lastOutput).find();
            Matcher awaitedMeanwhile = AWAITED_MEANWHILE.matcher(step.text());
            if (awaitedMeanwhile.lookingAt()) {
                secondTerminal.await(awaitedMeanwhile.group(1));
            }
            mayRestart |= step.text().matches(".*restart (it|the broker) once.*");
            List<Host> where = step.hosts().isEmpty() ? hosts : hostsNamed(step.hosts());
            if (step.isConditionFirst()) {
                runCommandOf(step, where);
            }
            for (String sentence : step.text().split("\\. ")) {
                doByHand(sentence, where, !isHalted);
            }
            if (!step.command().isEmpty() && !step.isConditionFirst()) {
                runCommandOf(step, where);
            }

            putAsideFilesOf(step);
            if (step.text().contains("there was nothing to rescue") && secondTerminal != null) {
                return;
            }
            if (step.text().startsWith("Follow the steps of that report")) {
                followOwnReport();
            }
        }
    }

    private void putAsideFilesOf(PrintedStep step) throws Exception {
        List<Path> files = newAttachments();
        if (!files.isEmpty() && step.text().matches("(?i).*send us .*")) {
            requested.addAll(files);
            isRequestedOutdated = false;
        } else {
            unrequested.addAll(files);
        }
    }

    private void start(List<Integer> nodes) throws Exception {
        hasChanged = true;
        isRequestedOutdated = true;
        cluster.startIfStopped(nodes);
        if (cluster.stoppedNodes().isEmpty()) {
            restartOnceWithoutLeader(List.of(Trouble.NODE));
            cluster.waitInSync(allPartitions());
        }
    }

    private List<TopicPartition> allPartitions() throws Exception {
        return cluster.admin().listTopics().names().get().stream().map(topic -> new TopicPartition(topic, 0)).toList();
    }

    /** A stop ends with this by default, but the combined node 1 has no controlled shutdown here (see Cluster). */
    private void awaitHandover() throws Exception {
        if (cluster.layout != Layout.COMBINED_HOSTS || cluster.isAlive(1) || cluster.stoppedNodes().size() > 1) {
            return;
        }
        for (var partition : Trouble.PARTITIONS) {
            Support.waitFor("node 1 to leave the ISR of " + partition,
                () -> cluster.describe(partition).isr().stream().noneMatch(node -> node.id() == 1));
        }
    }

    /** Only if the step says so. The controller may hold its election before it has learned of a new disk. */
    private void restartOnceWithoutLeader(List<Integer> nodes) throws Exception {
        if (mayRestart && lacksLeader()) {
            Support.say("partitions have no leader, so the customer restarts %s", nodes);
            cluster.stop(nodes);
            cluster.start(nodes);
        }
    }

    private boolean lacksLeader() throws Exception {
        Thread.sleep(10_000);
        for (var partition : allPartitions()) {
            if (cluster.describe(partition).leader() == null) {
                return true;
            }
        }
        return false;
    }

    private void doByHand(String sentence, List<Host> where, boolean mayStart) throws Exception {
        Matcher stop = STOP.matcher(sentence);
        Matcher start = START.matcher(sentence);
        boolean waitsForAnswer = sentence.matches(".*(our answer|restart no|the merge|that merge).*");
        if (stop.matches()) {
            hasChanged = true;
            cluster.stop(nodesMeantBy(stop.group(1), where).stream().filter(cluster::isAlive).toList());
            awaitHandover();
        } else if (start.find() && mayStart && !waitsForAnswer) {
            start(nodesMeantBy(start.group(1), where));
        } else if (sentence.startsWith("Enlarge the volume")) {
            hasChanged = true;
            Support.run("mount", "-o", "remount,size=4g", onlyOne(where).logDir());
        } else if (sentence.startsWith("If that is gone, mount an empty one")) {
            hasChanged = true;
            Path logDir = onlyOne(where).logDir();
            Files.move(logDir, logDir.resolveSibling("other-volume"));
            Support.run("install", "-d", "-o", Host.USER, logDir);
        } else if (sentence.startsWith("Copy the new results of all hosts")) {
            for (Host host : hosts) {
                Path result = host.newestResult();
                Files.copy(result, onlyOne(where).fromOutside(Host.HOME).resolve(result.getFileName()),
                    StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private void runCommandOf(PrintedStep step, List<Host> where) throws Exception {
        String command = step.command().replace("HOST:PORT", cluster.bootstrapServers());
        if (command.startsWith("kafka-") && !command.contains(" | ")) { // Kafka's tools work from any host
            String output = type(where.get(0), command).output();
            hasChanged |= command.contains(" --execute") || command.contains(" --alter");
            Pattern objection = step.text().contains("replicated partition") ? REPLICATED_WITHOUT_LEADER : NO_LEADER;
            isHalted |= step.isConditionFirst() && objection.matcher(output).find();
            return;
        }

        hasChanged |= !step.makesAttachment();
        Matcher overSsh = OVER_SSH.matcher(command);
        for (Host host : where) {
            if (overSsh.matches()) {
                Host source = onlyOne(hostsNamed(List.of(overSsh.group(1))));
                type(source, "sh -c " + overSsh.group(2) + " > /tmp/stream");
                type(host, "cat /mnt/" + source.name() + "/tmp/stream | " + overSsh.group(3));
            } else if (step.runsSeglens("repair") || step.runsSeglens("rebuild")) {
                repair(host, step);
            } else if (step.runsSeglens("rescue") && command.contains(" --put-back")) {
                repair(host, step);
                secondTerminal.requireSuccess();
            } else if (step.runsSeglens("rescue")) {
                secondTerminal = host.leaveRunning(command);
            } else if (step.runsSeglens("preview")) {
                Host.Outcome preview = type(host, command);
                System.out.print(preview.output().indent(12));
                isHalted |= preview.exitCode() != 0 || !GOOD_PREVIEW.matcher(preview.output()).find();
            } else {
                System.out.print(type(host, command).output().indent(12));
            }
        }
    }

    private Host.Outcome type(Host host, String command) throws Exception {
        Host.Outcome outcome = host.type(command);
        lastOutput = outcome.output();
        boolean onlyReads = command.matches(".*seglens (records|check|preview|report) .*");
        boolean hasFoundDamage = onlyReads && (outcome.exitCode() == EXIT_PROBLEMS || outcome.exitCode() == EXIT_UNREADABLE);
        Support.require(outcome.exitCode() == 0 || hasFoundDamage, "the command failed: %s", outcome);
        return outcome;
    }

    private void repair(Host host, PrintedStep step) throws Exception {
        Map<Path, Integer> before = host.checksumsOfLogDir();
        Host.Outcome outcome = host.typeAndConfirm(step.command().replace(" COPY", " " + backup));
        System.out.print(outcome.output().indent(12));
        lastOutput = outcome.output();
        if (outcome.exitCode() == EXIT_REFUSED) {
            Support.require(host.checksumsOfLogDir().equals(before), "a refused repair has changed files");
            refusals++;
            isHalted = true;
            return;
        }

        // Problems can remain for a later step.
        Support.require(outcome.exitCode() <= EXIT_PROBLEMS, "the repair ended with %d", outcome.exitCode());
        Support.require(!step.acceptsLoss() || BOUND.matcher(step.command()).find(), "the loss has no bound");
        noteBounds(step.command());
    }

    private void noteBounds(String command) {
        Matcher named = PARTITION.matcher(command);
        String partition = named.find() ? named.group(1) : History.ORDERS.toString();
        for (MatchResult range : BOUND.matcher(command).results().flatMap(bound -> RANGE.matcher(bound.group(1)).results()).toList()) {
            partition = Objects.requireNonNullElse(range.group(1), partition);
            String last = Objects.requireNonNullElse(range.group(3), range.group(2));
            acceptedLoss.add(partition, Long.parseLong(range.group(2)), Long.parseLong(last));
        }
    }

    private List<Host> hostsNamed(List<String> names) {
        return hosts.stream().filter(host -> names.contains(host.name())).toList();
    }

    private static Host onlyOne(List<Host> hosts) {
        Support.require(hosts.size() == 1, "the step does not name its host");
        return hosts.get(0);
    }

    private static List<Integer> nodesMeantBy(String words, List<Host> where) {
        List<Integer> named = NODE_ID.matcher(words).results().map(id -> Integer.valueOf(id.group())).distinct().toList();
        return named.isEmpty() ? where.stream().map(Host::node).toList() : named;
    }

    private List<Path> newAttachments() throws Exception {
        List<Path> attachments = new ArrayList<>();
        for (Host host : hosts) {
            for (Path file : host.filesToSend()) {
                if (passedOn.add(file + " " + Files.getLastModifiedTime(file))) {
                    attachments.add(file);
                }
            }
        }
        return attachments;
    }
}
