import java.nio.file.*;
import java.util.*;

/**
 * Plays tickets from the first mail to the last. The customer sends the collector's archives, the engineer answers with
 * a report, and the customer follows its steps. A ticket is closed when the check of the latest archives is calm. Every
 * replica must then serve each acknowledged record, except those whose loss a step has named.
 */
record TicketTest(Installation installation, Path home) {
    private static final int MOST_REPORTS = 6;
    private static final int HEALTHY_BATCHES = 130;

    public static void main(String[] arguments) throws Exception {
        List<Ticket> named = Arrays.stream(arguments).skip(2).map(Ticket::named).toList();
        List<Ticket> tickets = named.isEmpty() ? List.of(Ticket.values()) : named;
        String kept = System.getenv("SEGLENS_KEEP");
        Path home = kept == null ? Files.createTempDirectory("seglens-ticket") : Path.of(kept).toAbsolutePath();
        TicketTest test = new TicketTest(new Installation(Path.of(arguments[0]), Path.of(arguments[1])), home);

        int closed = 0;
        for (Ticket ticket : tickets) {
            Support.say("== %s", ticket);
            try {
                test.play(ticket);
                closed++;
            } catch (Exception | AssertionError failure) {
                failure.printStackTrace(System.out);
                Support.say("FAILED: %s. Its files are kept in %s", ticket, home);
            }
        }

        Support.say("%d of %d tickets were closed", closed, tickets.size());
        if (closed == tickets.size() && kept == null) {
            Support.remove(home);
        }
        System.exit(closed == tickets.size() ? 0 : 1);
    }

    private void play(Ticket ticket) throws Exception {
        Path healthy = healthyCluster(ticket.layout);
        Ledger ledger = Ledger.load(healthy.resolve("ledger"));
        Path folder = home.resolve(ticket.toString());
        Support.remove(folder);

        try (Cluster cluster = new Cluster(installation.kafka(), ticket.layout, folder.resolve("customer"))) {
            cluster.restore(healthy.resolve("case"));
            Customer customer = new Customer(installation, cluster, setUpHosts(cluster));
            Engineer engineer = new Engineer(installation.seglens(), folder.resolve("engineer"));
            Trouble trouble = new Trouble(cluster, ledger);

            engineer.receive(customer.openTicket(trouble.cause(ticket)));
            int reports = exchangeMails(ticket, customer, engineer, trouble);

            // The write that found the disk full was never acknowledged, but may have left a part of its batch.
            if (ticket == Ticket.FULL_DISK) {
                long offsetOfFailedWrite = ledger.entries.size();
                customer.acceptedLoss.remove(offsetOfFailedWrite);
            }

            Support.require(cluster.stoppedNodes().isEmpty(), "no step started the nodes %s", cluster.stoppedNodes());
            Support.require(customer.refusals == (ticket == Ticket.NEW_DAMAGE ? 1 : 0), "%d commands refused",
                customer.refusals);
            Support.require(customer.acceptedLoss.equals(trouble.destroyed), "the steps gave up [%s] instead of [%s]",
                Support.ranges(customer.acceptedLoss), Support.ranges(trouble.destroyed));
            new Audit(cluster, History.ORDERS).verify(ledger, customer.acceptedLoss);
            Support.say("closed %s after %d reports, with %d of %d records", ticket, reports,
                ledger.entries.size() - customer.acceptedLoss.size(), ledger.entries.size());
        }

        if (ticket == Ticket.FULL_DISK) {
            Support.run("umount", folder.resolve("customer/case/kafka-1/data"));
        }
    }

    /** Returns how many reports it took. */
    private static int exchangeMails(Ticket ticket, Customer customer, Engineer engineer, Trouble trouble) throws Exception {
        for (int reports = 1; reports <= MOST_REPORTS; reports++) {
            List<PrintedStep> steps = engineer.report();

            // This happens while the report is on its way. The collector names its archives by the second.
            Thread.sleep(1000);
            boolean acceptsLoss = steps.stream().anyMatch(PrintedStep::acceptsLoss);
            if (ticket == Ticket.ZEROED_PAGE) {
                trouble.writeMore();
            } else if (ticket == Ticket.NEW_DAMAGE && acceptsLoss && customer.refusals == 0) {
                trouble.zeroAnotherPage();
            }

            engineer.receive(customer.follow(steps));
            if (engineer.findsCalm() && !customer.waitsForGoAhead()) {
                return reports;
            }
        }
        throw new AssertionError("the mails never end");
    }

    /** Returns a folder with the files of a cluster that has stopped cleanly, and the ledger of its records. */
    private Path healthyCluster(Layout layout) throws Exception {
        Path folder = home.resolve("healthy-" + layout.brokers().size());
        if (Files.exists(folder.resolve("ledger"))) {
            return folder;
        }

        Support.remove(folder);
        try (Cluster cluster = new Cluster(installation.kafka(), layout, folder)) {
            cluster.format();
            setUpHosts(cluster);
            cluster.start(layout.brokers());
            History history = new History(cluster);
            history.create(History.ORDERS, layout.brokers(), Map.of());
            cluster.waitInSync(List.of(History.ORDERS));
            try (var producer = History.producer(cluster, Map.of())) {
                history.send(producer, History.ORDERS, HEALTHY_BATCHES, false);
            }
            cluster.stop(layout.brokers().stream().sorted(Comparator.reverseOrder()).toList());
            history.ledger.save(folder.resolve("ledger"));
        }
        return folder;
    }

    private List<Host> setUpHosts(Cluster cluster) throws Exception {
        List<Host> hosts = cluster.layout.brokers().stream().map(node -> new Host(installation, cluster, node)).toList();
        for (Host host : hosts) {
            host.setUp();
        }
        installation.installKafkaTools(cluster);
        cluster.launchThrough((node, command) -> hosts.get(node - 1).enter(command));
        return hosts;
    }
}
