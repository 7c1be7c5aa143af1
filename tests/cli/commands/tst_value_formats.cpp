// Values that need no schema file, and --payload raw. The fixture and its expected values come from real serializers.

#include <QtTest>

#include <filesystem>

#include "core/report/listings/record_export.h"
#include "tests/support/exported_record.h"
#ifndef Q_MOC_RUN // moc miscounts the braces in its raw strings
#include "core/format/values/connect_json.h"
#endif
#include "tests/cli/scratch_copy.h"
#include "tests/support/log_dirs.h"

using namespace test;

namespace {

std::string formatsPartition(const std::string& topic)
{
    return fixture("schemas/formats") + "/logs/" + topic + "-0";
}

Json rowsOfFormats(const std::string& topic, const char* payload = "decoded")
{
    return runCli({"records", formatsPartition(topic), "--json", "--payload", payload}).json().at("rows");
}

/// "0 2", or the error.
std::string offsetsPassing(const std::string& partition, const std::string& filter)
{
    const CliRun run = runCli({"records", partition, "--filter", filter, "--json"});
    const Json document = run.json();
    std::string offsets;
    for (const Json& row : document.at("rows")) {
        offsets += (offsets.empty() ? "" : " ") + row.at("offset").dump();
    }
    return offsets + run.err;
}

std::string offsetsInFormats(const std::string& topic, const std::string& filter)
{
    return offsetsPassing(formatsPartition(topic), filter);
}

struct WrittenPartition {
    explicit WrittenPartition(const std::vector<BuiltRecord>& records, const std::string& topic = "t")
        : path(folder.path().toStdString() + '/' + topic + "-0")
        , log(path + "/00000000000000000000.log")
    {
        std::filesystem::create_directory(path);
        writeFile(log, encodeBatch({.records = records}));
    }

    CliRun raw(std::vector<std::string> args, bool terminal = false) const
    {
        args.insert(args.begin(), {"records", path, "--payload", "raw"});
        return runCli(args, {}, terminal);
    }

    QTemporaryDir folder;
    std::string path;
    std::string log;
};

} // namespace

class TestValueFormats : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsWhatTheSerializersWereGiven();
    void rowsShowKeysAndHeaders();
    void deadLettersOfSpringCloudStreamShowTheirOrigin();
    void filtersMatchBothForms();
    void aRangeComparesLikeWithLike();
    void timesAreComparedAsTimes();
    void pathsReachIntoTheEnvelope();
    void otherEnvelopesNeedTheWholePath();
    void searchesReachPackedValues();
    void aDamagedValueIsNotPassedOverInSilence();
    void otherHeartbeatsStayAsTheyAre();
    void aChangeEventIsSummedUp();
    void exportsKeepTheStoredForm();
    void nothingIsShownUnasked();
    void rawWritesOneValue();
    void rawRefusesToGuess();
    void rawSparesTheTerminal();
    void rawWarnsOfAnUnverifiedRecord();
};

void TestValueFormats::showsWhatTheSerializersWereGiven()
{
    for (const std::string topic : {"objects", "types", "changes", "east.checkpoints.internal",
                                    "mm2-offset-syncs.west.internal", "east.heartbeats"}) {
        const Json expected =
            Json::parse(asText(readFile(fixture("schemas/formats") + "/expected/" + topic + ".json")));
        const Json rows = rowsOfFormats(topic);
        QCOMPARE(rows.size(), expected.size());
        for (std::size_t i = 0; i < rows.size(); ++i) {
            const Json& decoded = rows.at(i).at("decoded");
            QCOMPARE(decoded.at("value").dump(), expected.at(i).dump());
            QCOMPARE(decoded.at("valueSchema").at("state"), "decoded");
        }
    }
}

void TestValueFormats::rowsShowKeysAndHeaders()
{
    QCOMPARE(rowsOfFormats("east.checkpoints.internal").at(0).at("decoded").at("key"),
             Json({{"group", "billing"}, {"topic", "east.orders"}, {"partition", 3}}));
    QCOMPARE(rowsOfFormats("changes").at(0).at("decoded").at("headers").at(1),
             Json({{"key", "kafka_dlt-original-offset"}, {"value", 535419}, {"type", "int64"}}));

    const std::string table = runCli({"records", formatsPartition("changes"), "--payload", "decoded"}).out;
    QVERIFY(mentions(table, "kafka_dlt-original-offset=535419 kafka_dlt-original-timestamp=2025-03-04T08:00:00.000Z"));
    QVERIFY(mentions(table, R"({"id":25248})") && mentions(table, "109.21") && !mentions(table, "schema"));
}

void TestValueFormats::deadLettersOfSpringCloudStreamShowTheirOrigin()
{
    const auto header = [](const char* name, std::string_view hex) { return BuiltHeader{name, asText(fromHex(hex))}; };
    const WrittenPartition partition(
        {{.value = "{}",
          .headers = {header("x-original-partition", "00000003"), header("x-original-offset", "0000000000082b7b"),
                      header("x-original-timestamp", "00000195602b3800"), header("kafka_replyPartition", "00000002"),
                      header("retry_topic-attempts", "02")}},
         {.value = "{}", .headers = {header("x-original-offset", "0001000000000000")}}}); // 256, little-endian

    const std::string table = runCli({"records", partition.path, "--payload", "decoded"}).out;
    QVERIFY(mentions(table, "x-original-partition=3 x-original-offset=535419 x-original-timestamp=2025-03-04T08:00:00"
                            ".000Z kafka_replyPartition=2 retry_topic-attempts=2"));
    QVERIFY(mentions(table, "x-original-offset=\\x00\\x01"));
    QCOMPARE(offsetsPassing(partition.path, "x-original-offset = 535419"), "0");
}

void TestValueFormats::filtersMatchBothForms()
{
    for (const char* const filter :
         {"total = 109.21", "total = \"Kqk=\"", "\"109.21\"", "\"Kqk=\"", "order_date: 2027-01-02",
          "order_date = 20820", "total matches \"^109\"", "'total\":\"109.21'", "key = '{\"id\":25248}'",
          "kafka_dlt-original-offset = 535419", "\"535419\"", "header = \"kafka_dlt-original-partition=3\"",
          "header = x:0000000000082b7b", "kafka_dlt-original-timestamp = 1741075200000",
          "kafka_dlt-original-timestamp contains 2025-03-04"}) {
        QVERIFY2(offsetsInFormats("changes", filter) == "0", filter);
    }
    QCOMPARE(offsetsInFormats("east.heartbeats", "value.timestamp = 1741075200000"), "0");
    QCOMPARE(offsetsInFormats("east.checkpoints.internal", "group = billing and upstreamOffset > 4710"), "0");
}

void TestValueFormats::aRangeComparesLikeWithLike()
{
    QCOMPARE(offsetsInFormats("changes", "total > 100"), "0"); // a negative total is stored as "1234"
    QCOMPARE(offsetsInFormats("changes", "order_date > 2027-01-05"), "1");
    QCOMPARE(offsetsInFormats("changes", "order_date < 20820"), "2");
    QCOMPARE(offsetsInFormats("changes", "kafka_dlt-original-timestamp < 2025-01-01"), "");
    QCOMPARE(offsetsInFormats("changes", "kafka_dlt-original-timestamp > 2025-01-01"), "0");
}

void TestValueFormats::timesAreComparedAsTimes()
{
    const WrittenPartition partition(
        {{.value = R"({"schema":{"type":"struct","fields":[{"field":"at","type":"int64",)"
                   R"("name":"org.apache.kafka.connect.data.Timestamp"}]},"payload":{"at":1741075200000}})"},
         {.value = R"({"at":"2025-03-04T09:00:00+01:00"})"},
         {.value = R"({"at":"2025-03-04 08:00:00.25"})"},
         {.value = R"({"at":"2025-03-03T23:30:00-0930"})"}});
    QCOMPARE(offsetsPassing(partition.path, "at = 2025-03-04T08:00:00Z"), "0 1");
    QCOMPARE(offsetsPassing(partition.path, "at = 2025-03-04T08:00:00.250"), "2");
    QCOMPARE(offsetsPassing(partition.path, "at <= 2025-03-04T08:00:00"), "0 3");
    QCOMPARE(offsetsPassing(partition.path, "at > 2025-03-04T09:00+01:00"), "2 3");
    QCOMPARE(offsetsPassing(partition.path, R"(at > "2025-03-04 08:30")"), "1");
    QCOMPARE(offsetsPassing(partition.path, R"(at = "2025-03-04T08:00:00.000Z")"), "0");
}

void TestValueFormats::otherEnvelopesNeedTheWholePath()
{
    const WrittenPartition partition({{.value = R"({"payload":{"id":3},"schema":"v2","id":9})"},
                                      {.value = R"({"schema":{"type":"struct"},"payload":{"id":3},"id":9})"},
                                      {.value = R"({"schema":{"version":2},"payload":{"id":3}})"},
                                      {.value = R"({"payload":{"schema":"a","id":3},"schema":{"type":"struct"}})"}});
    QCOMPARE(offsetsPassing(partition.path, "value.id = 3"), "3");
    QCOMPARE(offsetsPassing(partition.path, "value.id = 9"), "0 1");
    QCOMPARE(offsetsPassing(partition.path, "value.payload.id = 3"), "0 1 2 3");
}

void TestValueFormats::pathsReachIntoTheEnvelope()
{
    for (const char* const filter :
         {"value.payload.after.total = 22.44", "value.after.total = 22.44", "value.payload.after.status = PAID",
          "value.after.status = PAID", "key.id = 25249"}) {
        QVERIFY2(offsetsInFormats("changes", filter) == "1", filter);
    }
    QCOMPARE(offsetsInFormats("changes", "value.schema.name = shop.public.orders.Envelope"), "0 1 2");
    QCOMPARE(offsetsInFormats("changes", "value.schema.fields.fields.parameters.scale > 1"), "0 1 2");
    QCOMPARE(offsetsInFormats("changes", "scale = 2"), "0 1 2");
}

void TestValueFormats::searchesReachPackedValues()
{
    const std::string orders = "0 2 3 5 6 8 9 11 12 13 14";
    QCOMPARE(offsetsInFormats("objects", "value.items.count = 70000"), orders);
    QCOMPARE(offsetsInFormats("objects", "\"köln\""), orders);
}

void TestValueFormats::aDamagedValueIsNotPassedOverInSilence()
{
    const WrittenPartition partition({{.value = asText(fromHex("81 a4 63697479 a4 4772617a"))},
                                      {.value = asText(fromHex("81 a6 736563726574 a4 4772"))}});
    QVERIFY(mentions(runCli({"records", partition.path, "--payload", "decoded"}).out, "] \\x81\\xa6secret"));
    const CliRun search = runCli({"records", partition.path, "--filter", "value.city = Linz"});
    QVERIFY(mentions(search.err, "1 value was not searched") && !mentions(search.err, "secret"));
}

void TestValueFormats::otherHeartbeatsStayAsTheyAre()
{
    const WrittenPartition partition({{.key = std::string(4, '\0'), .value = R"({"up":true})"}}, "heartbeats");
    const Json rows = runCli({"records", partition.path, "--json", "--payload", "decoded", "--filter", "up = true"})
                          .json()
                          .at("rows");
    QVERIFY(rows.size() == 1 && rows.at(0).at("decoded").is_null());
}

void TestValueFormats::aChangeEventIsSummedUp()
{
    const auto summary = [](const char* payload) {
        return core::summaryOfChangeEvent(payload, R"({"id":7})").value_or("none");
    };
    QCOMPARE(summary(R"({"before":{"id":7,"n":1},"after":{"id":7,"n":2},"op":"u"})"), R"({"op":"u","n":2})");
    QCOMPARE(summary(R"({"before":{"id":7,"n":1},"after":null,"op":"d"})"), R"({"op":"d","n":1})");
    QCOMPARE(summary(R"({"before":{"n":1},"after":{"n":2}})"), "none");
}

void TestValueFormats::exportsKeepTheStoredForm()
{
    for (const std::string topic : {"objects", "changes", "east.heartbeats"}) {
        Json decoded = rowsOfFormats(topic);
        std::ranges::for_each(decoded, [](Json& row) { row["decoded"] = nullptr; });
        QVERIFY(decoded == rowsOfFormats(topic, "text"));
    }

    const std::string value = rowsOfFormats("changes").at(0).at("value");
    const core::Record record{.value = core::textAsBytes(value)};
    const core::RecordField total{.path = {"payload", "after", "total"}};
    QVERIFY(test::exportedRecord(core::ExportFormat::Csv, {.record = &record}, core::InternalDecoder("t"), {&total, 1})
                .ends_with(",\"Kqk=\"\r\n"));
}

void TestValueFormats::nothingIsShownUnasked()
{
    const std::string logs = fixture("schemas/formats") + "/logs";
    const auto showsContent = [](const CliRun& run) {
        return std::ranges::any_of(std::array{"Graz", "109.21", "535419", "535,419", "billing", "4711", "shop.public"},
                                   [&run](const char* content) { return mentions(run.out + run.err, content); });
    };
    QVERIFY(showsContent(runCli({"records", logs, "--payload", "decoded"})));
    for (const std::vector<std::string>& args : std::initializer_list<std::vector<std::string>>{
             {"records", logs},
             {"records", logs, "--jsonl", "--filter", "total > 0 or group != x"},
             {"fields", formatsPartition("changes") + "/00000000000000000000.log"},
             {"check", logs, "--json"},
             {"report", logs, "--output", "-"}}) {
        QVERIFY2(!showsContent(runCli(args)), args.front().c_str());
    }

    const QTemporaryDir temporary;
    const std::string scrubbed = temporary.path().toStdString() + "/copy";
    QCOMPARE(runCli({"scrub", logs, "--output", scrubbed}).exitCode, 0);
    const CliRun left = runCli({"records", scrubbed, "--payload", "decoded"});
    QVERIFY(mentions(left.out, "changes-0") && !showsContent(left));
}

void TestValueFormats::rawWritesOneValue()
{
    const std::string binary("\0\x1b[2J\xff\n", 7);
    const WrittenPartition partition({{"a", binary}, {"b", ""}, {"a", "later"}});
    for (const std::vector<std::string>& args : std::initializer_list<std::vector<std::string>>{
             {"--offset", "0"}, {"--limit", "1"}, {"--filter", "value-size = 7"}}) {
        const CliRun run = partition.raw(args);
        QVERIFY(run.exitCode == 0 && run.out == binary && run.err.empty());
    }
    QCOMPARE(partition.raw({"--last", "1"}).out, "later");
    QCOMPARE(partition.raw({"--key", "a", "--latest-per-key"}).out, "later");
    const CliRun empty = partition.raw({"--key", "b"});
    QVERIFY(empty.exitCode == 0 && empty.out.empty());
}

void TestValueFormats::rawRefusesToGuess()
{
    const WrittenPartition partition({{"a", "first"}, {"a", std::nullopt}});
    const auto failsWith = [&](const std::vector<std::string>& args, int exitCode, const char* reason) {
        const CliRun run = partition.raw(args);
        return run.exitCode == exitCode && run.out.empty() && mentions(run.err, reason);
    };
    QVERIFY(failsWith({}, 2, "several"));
    QVERIFY(failsWith({"--order", "time"}, 2, "several"));
    QVERIFY(failsWith({"--offset", "1"}, 1, "tombstone"));
    QVERIFY(failsWith({"--key", "b"}, 1, "No records"));
    QVERIFY(failsWith({"--offset", "0", "--csv"}, 2, "cannot be combined"));
    QCOMPARE(partition.raw({"--offset", "0", "--jsonl"}).exitCode, 2);
}

void TestValueFormats::rawSparesTheTerminal()
{
    const WrittenPartition partition({{"a", "text"}, {"b", "\x1b[2J"}, {"c", "\xc2\x9b"}, {"d", "x\ry"}});
    QCOMPARE(partition.raw({"--offset", "0"}, /*terminal=*/true).out, "text\n");
    for (const char* const offset : {"1", "2", "3"}) {
        const CliRun run = partition.raw({"--offset", offset}, /*terminal=*/true);
        QVERIFY(run.exitCode == 2 && run.out.empty());
    }
}

void TestValueFormats::rawWarnsOfAnUnverifiedRecord()
{
    const WrittenPartition partition({{"a", "value"}});
    std::string log = asText(readFile(partition.log));
    log[log.find("value")] = 'w';
    writeFile(partition.log, ofText(log));
    const CliRun run = partition.raw({"--offset", "0"});
    QVERIFY(run.exitCode == 1 && run.out == "walue" && mentions(run.err, "corrupt"));
}

QTEST_GUILESS_MAIN(TestValueFormats)
#include "tst_value_formats.moc"
