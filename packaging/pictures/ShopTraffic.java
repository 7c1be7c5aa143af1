import java.time.*;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** Fills the broker at the given address with made-up events, for the pictures of the manual. */
public class ShopTraffic {
    static final String[] SUBJECTS = {
        "sales.orders", "web.sessions", "payments.charges", "warehouse.parcels", "sales.carts", "catalog.prices",
        "billing.invoices", "crm.tickets", "shipping.labels", "fraud.checks", "search.queries", "payments.refunds",
        "loyalty.vouchers", "catalog.reviews", "warehouse.returns", "crm.mailings"};
    static final String[] EVENTS = {"created.v1", "updated.v2", "enriched.v1", "closed.v1", "retry", "dlq"};
    static final String[] CODECS = {"none", "none", "lz4", "none", "zstd", "none", "snappy"};
    static final int[] RETENTION_DAYS = {7, 14, 30, 7, 90};
    static final int RECORDS_OF_LARGEST_TOPIC = 1_200_000;
    static final int DAYS = 6;
    static final long DAY_MS = Duration.ofDays(1).toMillis();
    static final long START_MS = System.currentTimeMillis() - DAYS * DAY_MS;
    static final Random RANDOM = new Random(1);

    public static void main(String[] arguments) throws Exception {
        List<NewTopic> topics = topicsFromLargestToSmallest();
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", arguments[0]))) {
            admin.createTopics(topics, new CreateTopicsOptions().timeoutMs(300_000)).all().get();
        }

        // As on most brokers, a few topics have most of the data.
        for (int rank = 0; rank < topics.size(); rank++) {
            int records = (int) (RECORDS_OF_LARGEST_TOPIC / Math.pow(rank + 1, 1.05));
            produce(arguments[0], topics.get(rank).name(), CODECS[rank % CODECS.length], records);
        }
    }

    static List<NewTopic> topicsFromLargestToSmallest() {
        List<NewTopic> topics = new ArrayList<>();
        for (int rank = 0; rank < SUBJECTS.length * EVENTS.length; rank++) {
            // The first four kinds of event take turns, so that the large topics do not all end alike.
            int round = rank / SUBJECTS.length;
            String event = EVENTS[round < 4 ? (round + rank) % 4 : round];
            String name = "prod." + SUBJECTS[rank % SUBJECTS.length] + "." + event;
            long retention = RETENTION_DAYS[rank % RETENTION_DAYS.length] * DAY_MS;
            topics.add(new NewTopic(name, rank < 10 ? 6 : 3, (short) 1).configs(Map.of("retention.ms", "" + retention)));
        }
        return topics;
    }

    static void produce(String server, String topic, String codec, int records) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", server, "compression.type", codec, "linger.ms", 50,
            "batch.size", 65_536, "max.in.flight.requests.per.connection", 1);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < records; number++) {
                long time = timeAt((number + RANDOM.nextDouble()) / records);
                String customer = "C" + (10_000 + RANDOM.nextInt(90_000));
                var sent = producer.send(new ProducerRecord<>(topic, null, time, customer, event(number, customer, time)));
                if (number == records - 1) {
                    sent.get();
                }
            }
        }
    }

    /** The time by which this share of the records is written. The rate rises and falls once a day. */
    static long timeAt(double share) {
        double days = share * DAYS;
        return START_MS + (long) ((days + 0.09 * Math.sin(2 * Math.PI * days)) * DAY_MS);
    }

    static String event(int number, String customer, long time) {
        StringJoiner lines = new StringJoiner(",");
        for (int count = 1 + RANDOM.nextInt(9); count > 0; count--) {
            lines.add("{\"sku\":\"SKU-" + RANDOM.nextInt(20_000) + "\",\"quantity\":" + (1 + RANDOM.nextInt(4))
                + ",\"price\":" + RANDOM.nextInt(200) + ".99,\"reservation\":\""
                + new UUID(RANDOM.nextLong(), RANDOM.nextLong()) + "\"}");
        }
        return "{\"orderId\":\"ORD-" + (7_000_000 + number) + "\",\"status\":\"" + oneOf("CREATED", "PAID", "SHIPPED")
            + "\",\"city\":\"" + oneOf("Graz", "Lyon", "Leeds", "Porto", "Gent", "Torino")
            + "\",\"createdAt\":\"" + Instant.ofEpochSecond(time / 1000) + "\",\"customer\":{\"id\":\"" + customer
            + "\",\"segment\":\"" + oneOf("retail", "business") + "\"},\"lines\":[" + lines + "]}";
    }

    static String oneOf(String... choices) {
        return choices[RANDOM.nextInt(choices.length)];
    }
}
