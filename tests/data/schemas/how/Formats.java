// Prints records as Kafka Connect, Debezium and MirrorMaker 2 serialize them, for make_formats.py: the topic, the key and
// the value in hexadecimal, and what the value was made of as JSON. It is in MirrorMaker's package for its serializers.
package org.apache.kafka.connect.mirror;

import io.debezium.data.VariableScaleDecimal;
import io.debezium.time.*;
import java.math.BigDecimal;
import java.time.*;
import java.util.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;

public class Formats {
    static void print(String topic, byte[] key, byte[] value, String expected) {
        System.out.println(String.join("\t", topic, HexFormat.of().formatHex(key), HexFormat.of().formatHex(value),
                                       expected.replace('\'', '"')));
    }

    static byte[] json(Schema schema, Object value, String decimalFormat) {
        JsonConverter converter = new JsonConverter();
        converter.configure(Map.of("decimal.format", decimalFormat), false);
        return converter.fromConnectData("", schema, value);
    }

    static void type(Schema schema, Object value, String expected) {
        print("types", new byte[] {'k'}, json(schema, value, "BASE64"), expected);
    }

    static void types() {
        java.util.Date instant = java.util.Date.from(Instant.parse("2025-03-04T08:00:00.250Z"));
        java.util.Date day = java.util.Date.from(Instant.parse("1969-07-20T00:00:00Z"));
        Schema date = org.apache.kafka.connect.data.Date.SCHEMA;
        type(Decimal.schema(2), new BigDecimal("-109.21"), "'-109.21'");
        type(Decimal.schema(9), new BigDecimal("12345678901234567890.000000001"), "'12345678901234567890.000000001'");
        type(Decimal.builder(2).optional().build(), null, "null");
        print("types", new byte[] {'k'}, json(Decimal.schema(2), new BigDecimal("1.25"), "NUMERIC"), "1.25");
        type(date, day, "'1969-07-20'");
        type(org.apache.kafka.connect.data.Time.SCHEMA, new java.util.Date(30_600_250), "'08:30:00.250'");
        type(org.apache.kafka.connect.data.Timestamp.SCHEMA, instant, "'2025-03-04T08:00:00.250Z'");
        type(SchemaBuilder.array(date).build(), List.of(day), "['1969-07-20']");
        type(SchemaBuilder.map(Schema.STRING_SCHEMA, date).build(), Map.of("a", day), "{'a':'1969-07-20'}");
        type(SchemaBuilder.map(date, Decimal.schema(1)).build(), Map.of(day, new BigDecimal("0.5")),
             "[['1969-07-20','0.5']]");
        type(Schema.BYTES_SCHEMA, new byte[] {1, 2}, "'AQI='");
        type(null, "no schema", "'no schema'");

        LocalDateTime at = LocalDateTime.parse("2025-03-04T08:00:00.123456789");
        Duration time = Duration.ofNanos(at.toLocalTime().toNanoOfDay());
        type(Time.schema(), Time.toMilliOfDay(time, false), "'08:00:00.123'");
        type(MicroTime.schema(), MicroTime.toMicroOfDay(time, false), "'08:00:00.123456'");
        type(NanoTime.schema(), NanoTime.toNanoOfDay(time, false), "'08:00:00.123456789'");
        type(Timestamp.schema(), Timestamp.toEpochMillis(at, null), "'2025-03-04T08:00:00.123'");
        type(MicroTimestamp.schema(), MicroTimestamp.toEpochMicros(at, null), "'2025-03-04T08:00:00.123456'");
        type(NanoTimestamp.schema(), NanoTimestamp.toEpochNanos(at, null), "'2025-03-04T08:00:00.123456789'");
        type(MicroDuration.schema(), MicroDuration.durationMicros(0, 0, 0, 0, 1, 30.5, 30.0), "'PT90.500000S'");
        type(MicroTimestamp.schema(), 9223372036825200000L, "9223372036825200000"); // PostgreSQL's infinity
        Schema variable = VariableScaleDecimal.schema();
        type(variable, VariableScaleDecimal.fromLogical(variable, new BigDecimal("3.14159")), "'3.14159'");
    }

    static void changes() {
        Schema key = SchemaBuilder.struct().name("shop.public.orders.Key").field("id", Schema.INT32_SCHEMA).build();
        Schema row = SchemaBuilder.struct().name("shop.public.orders.Value").optional().field("id", Schema.INT32_SCHEMA)
            .field("status", Schema.STRING_SCHEMA).field("total", Decimal.schema(2))
            .field("order_date", io.debezium.time.Date.schema()).build();
        Schema source = SchemaBuilder.struct().name("io.debezium.connector.postgresql.Source")
            .field("connector", Schema.STRING_SCHEMA).field("db", Schema.STRING_SCHEMA).build();
        Schema envelope = SchemaBuilder.struct().name("shop.public.orders.Envelope").field("before", row)
            .field("after", row).field("source", source).field("op", Schema.STRING_SCHEMA).build();

        // The last total is stored as "1234".
        String[][] rows = {{"SHIPPED", "109.21", "2027-01-02"}, {"PAID", "22.44", "2027-01-06"},
                           {"REFUNDED", "-26588.24", "2026-12-30"}};
        for (int i = 0; i < rows.length; i++) {
            Struct after = new Struct(row).put("id", 25248 + i).put("status", rows[i][0])
                .put("total", new BigDecimal(rows[i][1]))
                .put("order_date", io.debezium.time.Date.toEpochDay(LocalDate.parse(rows[i][2]), null));
            Struct event = new Struct(envelope).put("after", after).put("op", "c")
                .put("source", new Struct(source).put("connector", "postgresql").put("db", "shop"));
            print("changes", json(key, new Struct(key).put("id", 25248 + i), "BASE64"), json(envelope, event, "BASE64"),
                  String.format("{'before':null,'after':{'id':%d,'status':'%s','total':'%s','order_date':'%s'},"
                                + "'source':{'connector':'postgresql','db':'shop'},'op':'c'}",
                                25248 + i, rows[i][0], rows[i][1], rows[i][2]));
        }
    }

    static void mirror() {
        ReplicationPolicy policy = new DefaultReplicationPolicy();
        Checkpoint checkpoint = new Checkpoint("billing", new TopicPartition("east.orders", 3), 4711, 4650, "note");
        print(policy.checkpointsTopic("east"), checkpoint.recordKey(), checkpoint.recordValue(),
              "{'version':0,'upstreamOffset':4711,'downstreamOffset':4650,'metadata':'note'}");
        OffsetSync sync = new OffsetSync(new TopicPartition("orders", 3), 5_000_000_000L, 4650);
        print(policy.offsetSyncsTopic("west"), sync.recordKey(), sync.recordValue(),
              "{'upstreamOffset':5000000000,'downstreamOffset':4650}");
        Heartbeat beat = new Heartbeat("east", "west", 1741075200000L);
        print(policy.formatRemoteTopic("east", policy.heartbeatsTopic()), beat.recordKey(), beat.recordValue(),
              "{'version':0,'timestamp':'2025-03-04T08:00:00.000Z'}");
    }

    public static void main(String[] args) {
        types();
        changes();
        mirror();
    }
}
