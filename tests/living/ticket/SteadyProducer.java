import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.producer.*;

/**
 * An application that writes to orders all through a ticket. It retries a record while the broker is down, so each
 * record in the log is one that was acknowledged.
 */
final class SteadyProducer implements AutoCloseable {
    private static final int PAUSE_MS = 50;

    private final List<Ledger.Entry> acknowledged = new CopyOnWriteArrayList<>();
    private final Producer<String, String> producer;
    private final FutureTask<Void> writing = new FutureTask<>(this::write);
    private volatile boolean goesOn = true;

    SteadyProducer(Cluster cluster) {
        producer = History.producer(cluster, Map.of("linger.ms", 0));
        new Thread(writing).start();
    }

    /** Returns when the broker has acknowledged some more records. */
    void awaitProgress() throws InterruptedException {
        int wanted = acknowledged.size() + 10;
        Support.waitFor("the producer to write", () -> acknowledged.size() >= wanted);
    }

    /** Returns all that was acknowledged. */
    List<Ledger.Entry> finish() throws Exception {
        awaitProgress();
        goesOn = false;
        writing.get();
        return acknowledged;
    }

    @Override
    public void close() {
        goesOn = false;
        producer.close(java.time.Duration.ZERO);
    }

    private Void write() throws Exception {
        for (int number = 0; goesOn; number++) {
            var record = new ProducerRecord<>(History.ORDERS.topic(), Ledger.key(number), Ledger.value(History.ORDERS, number));
            acknowledged.add(new Ledger.Entry(History.ORDERS, producer.send(record).get().offset(), number, false));
            Thread.sleep(PAUSE_MS);
        }
        return null;
    }
}
