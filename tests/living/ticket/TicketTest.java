import java.nio.file.*;
import java.util.*;
import java.util.function.BooleanSupplier;

/**
 * Plays tickets from the first mail to the last. The customer sends archives or results, the engineer answers with a
 * report, and the customer follows its steps. A ticket is closed when all nodes run and the latest files are calm. Every
 * replica must then serve each acknowledged record, except those that the damage has destroyed, and the closing report
 * must name exactly those.
 */
record TicketTest(Installation installation, Path home) {
    // The mails of both sides after the first request, including the one that closes the ticket.
    private static final int MOST_MAILS_OF_ONE_LIST = 4;
    private static final int MOST_MAILS_OF_TWO_LISTS = 6;
    private static final int MAILS_OF_ROUND = 2;
    private static final int HEALTHY_BATCHES = 130;
    private static final int BATCHES_OF_SMALL_TOPIC = 4;

    record Play(Ticket ticket, Opening opening) {
        boolean isNamedBy(String argument) {
            return argument.equals(ticket.toString()) || argument.equals(toString());
        }

        boolean mayRunProgram() {
            return ticket != Ticket.HEALTHY_CRASH || opening == Opening.PROGRAM;
        }

        /** Facts that the engineer must ask for cost one more round, and so does damage that appears meanwhile. */
        int mostMails() {
            boolean seemsHealthy = ticket == Ticket.CORRUPT_INDEX && opening == Opening.COLLECTOR;
            boolean lacksFacts = !mayRunProgram() || seemsHealthy;
            int rounds = (lacksFacts ? 1 : 0) + (ticket == Ticket.NEW_DAMAGE ? 1 : 0);
            return (ticket.needsOneList() ? MOST_MAILS_OF_ONE_LIST : MOST_MAILS_OF_TWO_LISTS) + rounds * MAILS_OF_ROUND;
        }

        @Override
        public String toString() {
            return ticket + ":" + opening.name().toLowerCase(Locale.ROOT);
        }
    }

    public static void main(String[] arguments) throws Exception {
        List<Play> plays = playsNamed(Arrays.stream(arguments).skip(2).toList());
        String kept = System.getenv("SEGLENS_KEEP");
        Path home = kept == null ? Files.createTempDirectory("seglens-ticket") : Path.of(kept).toAbsolutePath();
        TicketTest test = new TicketTest(new Installation(Path.of(arguments[0]), Path.of(arguments[1])), home);

        int closed = 0;
        for (Play play : plays) {
            Support.say("== %s", play);
            try {
                test.play(play);
                closed++;
            } catch (Exception | AssertionError failure) {
                failure.printStackTrace(System.out);
                Support.say("FAILED: %s. Its files are kept in %s", play, home);
            }
        }

        Support.say("%d of %d tickets were closed", closed, plays.size());
        if (closed == plays.size() && kept == null) {
            Support.remove(home);
        }
        System.exit(closed == plays.size() ? 0 : 1);
    }

    private static List<Play> playsNamed(List<String> names) {
        List<Play> all = Arrays.stream(Ticket.values())
            .flatMap(ticket -> Arrays.stream(Opening.values()).map(opening -> new Play(ticket, opening))).toList();
        for (String name : names) {
            Support.require(all.stream().anyMatch(play -> play.isNamedBy(name)), "unknown ticket %s", name);
        }
        return all.stream().filter(play -> names.isEmpty() || names.stream().anyMatch(play::isNamedBy)).toList();
    }

    private void play(Play play) throws Exception {
        Ticket ticket = play.ticket();
        Path healthy = healthyCluster(ticket.layout);
        Ledger ledger = Ledger.load(healthy.resolve("ledger"));
        Path folder = home.resolve(play.toString().replace(':', '-'));
        Support.remove(folder);

        try (Cluster cluster = new Cluster(installation.kafka(ticket.layout), ticket.layout, folder.resolve("customer"));
                Trouble trouble = new Trouble(cluster, ledger)) {
            cluster.restore(healthy.resolve("case"));
            Customer customer = new Customer(installation, cluster, setUpHosts(cluster, () -> trouble.startsAsRoot));
            customer.mayRunProgram = play.mayRunProgram();
            customer.backup = ticket == Ticket.FULL_DISK_MOVED_SEGMENTS ? Trouble.MOVED_SEGMENTS : null;
            customer.meanwhile = steps -> beforeSteps(ticket, steps, customer, trouble);
            Engineer engineer = new Engineer(installation.seglens(), folder.resolve("engineer"));
            int mails = exchangeMails(play, cluster, customer, engineer, trouble);
            trouble.finishWriting();

            // The write that found the disk full was never acknowledged, but may have left a part of its batch.
            if (ticket.fillsDisk() && customer.acceptedLoss.size() > 0) {
                long offsetOfFailedWrite = ledger.of(History.ORDERS).size();
                trouble.destroyed.add(History.ORDERS, offsetOfFailedWrite, offsetOfFailedWrite);
            }

            for (var partition : ledger.entries.stream().map(Ledger.Entry::partition).distinct().toList()) {
                Set<Long> destroyed = trouble.destroyed.of(partition);
                Support.require(new Audit(cluster, partition).verify(ledger, destroyed).equals(destroyed),
                    "%s serves records that should have been destroyed", partition);
            }
            new NamedLoss(engineer.lastReport()).requireExactly(trouble.destroyed, ledger, ticket.fillsDisk());
            Support.require(customer.refusals == (ticket == Ticket.NEW_DAMAGE ? 1 : 0), "%d commands refused",
                customer.refusals);
            boolean wasOnlyTold = ticket.losesWithoutConsent() && customer.acceptedLoss.size() == 0;
            Support.require(wasOnlyTold || customer.acceptedLoss.equals(trouble.destroyed), "the steps gave up %s instead of %s",
                customer.acceptedLoss, trouble.destroyed);
            if (ticket.leavesGroupBeyondEnd()) {
                trouble.requireGroupGetsNewRecords();
            }
            Support.say("closed %s after %d mails, with %d of %d records", play, mails,
                ledger.entries.size() - trouble.destroyed.size(), ledger.entries.size());
        }

        if (ticket.fillsDisk()) {
            Support.run("umount", folder.resolve("customer/case/kafka-1/data"));
        }
    }

    /** Returns how many mails it took. */
    private static int exchangeMails(Play play, Cluster cluster, Customer customer, Engineer engineer, Trouble trouble)
            throws Exception {
        Customer.Mail mail = customer.openTicket(play.opening(), trouble.cause(play.ticket()));
        for (int mails = MAILS_OF_ROUND; ; mails += MAILS_OF_ROUND) {
            Support.say("-- mail %d", mails);
            Engineer.Answer answer = engineer.answer(mail);
            if (answer.isCalm() && cluster.stoppedNodes().isEmpty() && mail.followsChanges()) {
                return mails;
            }
            Support.require(mails < play.mostMails(), "the ticket is still open after %d mails", mails);
            mail = customer.follow(answer);
        }
    }

    private static void beforeSteps(Ticket ticket, List<PrintedStep> steps, Customer customer, Trouble trouble)
            throws Exception {
        int count = steps.stream().mapToInt(PrintedStep::number).max().orElse(0);
        Support.say("the report has %d steps", count);
        Support.require(count <= ticket.mostSteps(), "%d steps", count);

        Thread.sleep(1000); // the collector names its archives by the second
        boolean acceptsLoss = steps.stream().anyMatch(PrintedStep::acceptsLoss);
        if (ticket == Ticket.ZEROED_PAGE || ticket == Ticket.ROT_ON_LEADER) {
            trouble.writeMore();
        } else if (ticket == Ticket.NEW_DAMAGE && acceptsLoss && customer.refusals == 0) {
            trouble.zeroAnotherPage();
        }
    }

    /** Returns a folder with the files of a cluster that has stopped cleanly, and the ledger of its records. */
    private Path healthyCluster(Layout layout) throws Exception {
        Path folder = home.resolve("healthy-" + layout.name().toLowerCase(Locale.ROOT));
        if (Files.exists(folder.resolve("ledger"))) {
            return folder;
        }

        Support.remove(folder);
        try (Cluster cluster = new Cluster(installation.kafka(layout), layout, folder)) {
            cluster.format();
            setUpHosts(cluster, () -> false);
            cluster.start(layout.metadataNodes);
            cluster.start(layout.brokers());
            History history = new History(cluster);
            for (var partition : Trouble.PARTITIONS) {
                history.create(partition, layout.brokers(), Map.of());
            }
            cluster.waitInSync(Trouble.PARTITIONS);
            try (var producer = History.producer(cluster, Map.of())) {
                for (var partition : Trouble.PARTITIONS) {
                    int batches = partition == History.ORDERS ? HEALTHY_BATCHES : BATCHES_OF_SMALL_TOPIC;
                    history.send(producer, partition, batches, false);
                }
            }

            // Node 1 stays the last in-sync replica.
            cluster.stop(layout.brokers().stream().sorted(Comparator.reverseOrder()).toList());
            cluster.stop(layout.metadataNodes);
            history.ledger.save(folder.resolve("ledger"));
        }
        return folder;
    }

    private List<Host> setUpHosts(Cluster cluster, BooleanSupplier startsAsRoot) throws Exception {
        List<Host> hosts = cluster.layout.allNodes().stream().filter(node -> !cluster.layout.isZooKeeper(node))
            .map(node -> new Host(installation, cluster, node)).toList();
        for (Host host : hosts) {
            host.setUp();
        }
        installation.installKafkaTools(cluster);
        cluster.launchThrough((node, command) -> cluster.layout.isZooKeeper(node) ? command
            : new Host(installation, cluster, node).enter(startsAsRoot.getAsBoolean() ? "root" : Host.USER, command));
        return hosts;
    }
}
