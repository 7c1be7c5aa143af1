import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.TopicPartition;

/** The records that the cluster acknowledged. A record's key and value follow from its number. */
final class Ledger {
    record Entry(TopicPartition partition, long offset, int number, boolean aborted) {
        String key() {
            return Ledger.key(number);
        }

        String value() {
            return Ledger.value(partition, number);
        }
    }

    final List<Entry> entries = new ArrayList<>();

    static String key(int number) {
        return "key-" + number % 200;
    }

    /** Random letters, so that segments fill up with every codec, or a tombstone. */
    static String value(TopicPartition partition, int number) {
        if (partition.equals(History.PROFILES) && number % 23 == 0) {
            return null;
        }
        StringBuilder value = new StringBuilder(number + " ");
        new Random(number).ints(1000, '0', 'z').forEach(letter -> value.append((char) letter));
        return value.toString();
    }

    static Ledger load(Path file) throws IOException {
        Ledger ledger = new Ledger();
        try (Scanner words = new Scanner(file)) {
            while (words.hasNext()) {
                ledger.entries.add(new Entry(new TopicPartition(words.next(), words.nextInt()), words.nextLong(),
                    words.nextInt(), words.nextBoolean()));
            }
        }
        return ledger;
    }

    void save(Path file) throws IOException {
        Files.write(file, entries.stream().map(each -> each.partition.topic() + " " + each.partition.partition() + " "
            + each.offset + " " + each.number + " " + each.aborted).toList());
    }

    List<Entry> of(TopicPartition partition) {
        return entries.stream().filter(each -> each.partition.equals(partition)).toList();
    }
}
