// Keeps a broker busy until it is killed: produces in three ways, commits offsets, creates and deletes topics.

import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class BusyClient {
    interface Step {
        void run(int round) throws Exception;
    }

    static final Random RANDOM = new Random(1);
    static String server;

    static KafkaProducer<String, String> producer(String name, String value, String codec) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", server, name, value, "compression.type", codec),
            new StringSerializer(), new StringSerializer());
    }

    static NewTopic topic(String name, String policy, boolean kept) {
        // Retention by time would delete the start of a transaction that is stalled, and that is a real finding.
        boolean bySize = name.equals("transactions");
        return new NewTopic(name, 1, (short) 1).configs(Map.of("cleanup.policy", policy, "segment.bytes", "1048576",
            "segment.ms", kept ? "2500" : "700", "retention.ms", kept || bySize ? "-1" : "3000",
            "retention.bytes", bySize ? "50000" : "-1", "preallocate", "" + kept));
    }

    static long send(Producer<String, String> producer, String topic) throws Exception {
        String value = "value ".repeat(1 + RANDOM.nextInt(1000));
        return producer.send(new ProducerRecord<>(topic, "key" + RANDOM.nextInt(50), value)).get().offset();
    }

    static void repeat(int pauseMs, Step step) {
        new Thread(() -> {
            for (int round = 0; ; round++) {
                try {
                    Thread.sleep(pauseMs);
                    step.run(round);
                } catch (Exception failure) {
                    failure.printStackTrace();
                }
            }
        }).start();
    }

    public static void main(String[] args) throws Exception {
        server = args[0];
        Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", server));
        admin.createTopics(List.of(topic("expiring", "delete", false), topic("compacted", "compact", false),
            topic("transactions", "compact,delete", false), topic("kept", "delete", true))).all().get();
        var plain = producer("enable.idempotence", "false", "none");
        var idempotent = producer("enable.idempotence", "true", "lz4");
        var transactional = producer("transactional.id", "busy", "none");
        var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", server, "group.id", "busy"),
            new StringDeserializer(), new StringDeserializer());
        transactional.initTransactions();
        repeat(20, round -> {
            send(plain, "expiring");
            send(idempotent, "compacted");
            consumer.commitSync(Map.of(new TopicPartition("kept", 0), new OffsetAndMetadata(send(plain, "kept") + 1)));
        });
        repeat(30, round -> {
            transactional.beginTransaction();
            send(transactional, "transactions");
            if (round % 2 == 0) {
                transactional.commitTransaction();
            } else {
                transactional.abortTransaction();
            }
        });
        repeat(500, round -> {
            admin.createTopics(List.of(topic("short" + round, "delete", false))).all().get();
            send(plain, "short" + round);
            if (round > 0) {
                admin.deleteTopics(List.of("short" + (round - 1))).all().get();
            }
        });
    }
}
