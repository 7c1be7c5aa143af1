// records --count-by, against what real producers have sent, and against filters.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>
#include <map>

#include "tests/cli/cli_run.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sent_records.h"

namespace {

using test::Json;
using test::SentRecord;
using CountOfValue = std::map<std::string, std::int64_t>;
using Words = std::vector<std::string>;

test::CliRun runCountBy(const std::string& path, const std::string& name, Words more = {})
{
    more.insert(more.begin(), {"records", path, "--count-by", name});
    return test::runCli(more);
}

/// "null" stands for the records without a value.
CountOfValue countsIn(const std::string& path, const std::string& name, Words more = {})
{
    more.insert(more.end(), {"--payload", "text", "--json"});
    const Json answer = runCountBy(path, name, more).json();
    CountOfValue counts;
    for (const Json& row : answer.at("rows")) {
        const Json& value = row.contains("time") ? row.at("time") : row.at("value");
        if (row.at("records") > 0) {
            counts[value.is_string() ? value.get<std::string>() : value.dump()] = row.at("records");
        }
    }
    return counts;
}

std::string trafficData()
{
    return test::fixture("known/traffic") + "/data";
}

CountOfValue tallyOf(const std::vector<SentRecord>& records,
                     const std::function<std::string(const SentRecord&)>& valueOf)
{
    CountOfValue counts;
    for (const SentRecord& record : records) {
        ++counts[valueOf(record)];
    }
    return counts;
}

/// One batch with these values.
class PartitionOfValues {
public:
    explicit PartitionOfValues(const Words& values)
    {
        test::BuiltBatch batch;
        for (const std::string& value : values) {
            batch.records.push_back({.value = value, .timestamp = 1000 * std::ssize(batch.records)});
        }
        test::PartitionBuilder partition;
        partition.segment().batch(batch);
        test::writeFiles(folder_.path().toStdString(), partition.files());
    }

    std::string path() const { return folder_.path().toStdString() + "/orders-0"; }

private:
    QTemporaryDir folder_;
};

} // namespace

class TestCountBy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void countsWhatWasSent_data()
    {
        QTest::addColumn<QString>("topic");
        for (const char* const topic : {"orders", "shuffled", "ahead", "appended", "compacted", "txn"}) {
            QTest::newRow(topic) << QString::fromLatin1(topic);
        }
    }
    void countsWhatWasSent()
    {
        QFETCH(QString, topic);
        const std::vector<SentRecord> sent = test::recordsSentTo(topic.toStdString());
        QVERIFY(sent.size() >= 82);
        const auto counted = [&topic](const char* name) {
            return countsIn(trafficData(), name, {"--topic", topic.toStdString()});
        };

        QCOMPARE(counted("key"), tallyOf(sent, &SentRecord::key));
        QCOMPARE(counted("status"), tallyOf(sent, &SentRecord::status));
        QCOMPARE(counted("value.status"), tallyOf(sent, &SentRecord::status));
        QCOMPARE(counted("source"), tallyOf(sent, &SentRecord::source));
        QCOMPARE(counted("header.source"), tallyOf(sent, &SentRecord::source));
        QCOMPARE(counted("partition"), tallyOf(sent, [](const SentRecord& each) {
                     return each.topic + '-' + std::to_string(each.partition);
                 }));
        QCOMPARE(counted("time:1s"),
                 tallyOf(sent, [](const SentRecord& each) { return std::to_string(each.time / 1000 * 1000); }));
        QCOMPARE(counted("time:5m"),
                 tallyOf(sent, [](const SentRecord& each) { return std::to_string(each.time / 300'000 * 300'000); }));
    }

    void countsOnlyTheSelectedRecords()
    {
        std::vector<SentRecord> failed = test::recordsSentTo("orders");
        const std::int64_t since = failed.at(200).time;
        std::erase_if(failed, [since](const SentRecord& each) { return each.status != "FAILED" || each.time < since; });
        QCOMPARE(countsIn(trafficData(), "source",
                          {"--topic", "orders", "--filter", "status: FAILED", "--since", std::to_string(since)}),
                 tallyOf(failed, &SentRecord::source));

        std::vector<SentRecord> committed = test::recordsSentTo("txn");
        std::erase_if(committed, [](const SentRecord& each) { return each.fate == "aborted"; });
        QCOMPARE(countsIn(trafficData(), "status", {"--topic", "txn", "--read-committed"}),
                 tallyOf(committed, &SentRecord::status));
        QVERIFY(runCountBy(trafficData(), "status", {"--topic", "txn"}).err.find("40 aborted") != std::string::npos);

        const std::vector<SentRecord> all = test::recordsSentTo("appended");
        QCOMPARE(countsIn(trafficData(), "status", {"--topic", "appended", "--last", "10"}),
                 tallyOf({all.end() - 10, all.end()}, &SentRecord::status));
        QCOMPARE(countsIn(trafficData(), "partition", {"--topic", "appended", "--latest-per-key"}),
                 (CountOfValue{{"appended-0", 7}}));
    }

    void findsAFieldAsAFilterDoes()
    {
        const PartitionOfValues partition({R"({"s":"a"})", R"({ "s" : "a" })", R"({"s":"\u0061"})",
                                           R"({"x":{"s":"b"}})", R"({"x":[{"s":"b"},{"s":"b"},{"s":"c"}]})",
                                           R"({"s":["c","d"]})", R"({"s":1.50})", R"({"t":"s","S":"e"})",
                                           R"({"t":"{","u":"}","y":{"s":"f"}})", "s: g"});
        QCOMPARE(countsIn(partition.path(), "s"),
                 (CountOfValue{{"a", 3}, {"b", 2}, {"c", 2}, {"d", 1}, {"1.50", 1}, {"f", 1}, {"null", 2}}));
        QCOMPARE(countsIn(partition.path(), "value.s"),
                 (CountOfValue{{"a", 3}, {"c", 1}, {"d", 1}, {"1.50", 1}, {"null", 5}}));
        QCOMPARE(countsIn(partition.path(), "x.s"), (CountOfValue{{"b", 2}, {"c", 1}, {"null", 8}}));
    }

    void textInBracketsIsNoArray()
    {
        const PartitionOfValues partition({R"([{"s":"[x]"},{"s":"\\"}])"});
        QCOMPARE(countsIn(partition.path(), "s"), (CountOfValue{{"[x]", 1}, {"\\", 1}}));
    }

    void aFieldIsDecodedWithItsSchema()
    {
        // Schema 1 in Confluent's framing, and then 7 or 8 as Avro writes an int.
        using namespace std::string_literals;
        const PartitionOfValues partition({"\0\0\0\0\1\x0e"s, "\0\0\0\0\1\x10"s, "\0\0\0\0\1\x0e"s});
        const std::string schema = partition.path() + ".avsc";
        std::ofstream(schema) << R"({"type":"record","name":"Order","fields":[{"name":"id","type":"int"}]})";

        QCOMPARE(countsIn(partition.path(), "id", {"--schema", schema}), (CountOfValue{{"7", 2}, {"8", 1}}));
        QVERIFY(runCountBy(partition.path(), "id").err.find("3 records could not be decoded") != std::string::npos);
    }

    void valuesAreNamedOnlyOnRequest()
    {
        const PartitionOfValues partition({R"({"s":"=secret"})", R"({"s":"=secret"})", R"({"s":"\u001bc"})"});
        for (const Words& form : {Words(), Words{"--csv"}, Words{"--jsonl"}}) {
            const test::CliRun run = runCountBy(partition.path(), "s", form);
            QCOMPARE(run.exitCode, 0);
            QVERIFY(run.out.find('2') != std::string::npos && run.out.find("secret") == std::string::npos);
        }
        QCOMPARE(runCountBy(partition.path(), "s", {"--csv", "--payload", "text"}).out,
                 std::string("records,value\r\n2,\"'=secret\"\r\n1,\"\\x1bc\"\r\n"));
        QCOMPARE(runCountBy(partition.path(), "s", {"--payload", "text", "--limit", "1"}).out,
                 std::string("RECORDS    SHARE  VALUE\n      2   66.7 %  =secret\n"));
    }

    void intervalsWithoutRecordsHaveRows()
    {
        // The broker was down for 31 seconds.
        const Json rows = runCountBy(trafficData(), "time:10s", {"--topic", "orders", "--json"}).json().at("rows");
        QCOMPARE(std::ranges::count_if(rows, [](const Json& row) { return row.at("records") == 0; }), 2);

        std::int64_t bytes = 0;
        for (const Json& row : rows) {
            bytes += row.at("bytes").get<std::int64_t>();
        }
        for (const char* const partition : {"0", "1", "2"}) {
            bytes -= static_cast<std::int64_t>(
                std::filesystem::file_size(trafficData() + "/orders-" + partition + "/00000000000000000000.log"));
        }
        QCOMPARE(bytes, 0);
    }

    void refusesWhatItCannotCount()
    {
        for (const auto& [name, more] :
             {std::pair("time", Words()), std::pair("time:0s", Words()), std::pair("time:-5m", Words()),
              std::pair("", Words()), std::pair("key", Words{"--count"}),
              std::pair("key", Words{"--payload", "raw"})}) {
            const test::CliRun run = runCountBy(trafficData(), name, more);
            QVERIFY2(run.exitCode != 0 && run.out.empty() && run.err.find("--count-by") != std::string::npos, name);
        }
    }
};

QTEST_MAIN(TestCountBy)
#include "tst_count_by.moc"
