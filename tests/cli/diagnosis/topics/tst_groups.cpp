// Groups, transactions and topic findings on the situations and on what real brokers wrote. The expected values are
// those of Kafka's admin client, in about.json.

#include <QTest>

#include <algorithm>

#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"

namespace {

std::string situation(const std::string& name)
{
    return test::fixture("situations/" + name) + "/kafka-logs";
}

/// The screen is the point: it must give the user these facts without --verbose.
void verifyFirstScreen(const std::string& name, std::initializer_list<const char*> phrases)
{
    const std::string out = test::runCli({"check", situation(name), "--now", "2026-12-24T18:00Z"}).out;
    const QString screen = QString::fromStdString(out).section(u'\n', 0, 39).simplified().remove(u',');
    for (const char* const phrase : phrases) {
        QVERIFY2(screen.contains(QString::fromUtf8(phrase).remove(u',')), (phrase + ('\n' + out)).c_str());
    }
}

test::Json rowsOf(std::vector<std::string> args)
{
    args.emplace_back("--json");
    return test::runCli(args).json().at("rows");
}

test::Json rowWith(const test::Json& rows, const char* key, const test::Json& value)
{
    const auto found =
        std::find_if(rows.begin(), rows.end(), [&](const test::Json& row) { return row.at(key) == value; });
    return found == rows.end() ? test::Json::object() : *found;
}

test::Json about(const std::string& dir)
{
    return test::Json::parse(test::asText(test::readFile(dir + "/about.json")));
}

std::string partitionOf(const test::Json& row)
{
    return row.at("topic").get<std::string>() + '-' + row.at("partition").dump();
}

} // namespace

class TestGroups : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void situationsAreAnswered()
    {
        verifyFirstScreen("06-committed-beyond-the-end",
                          {"billing", "offset 1284", "orders-0 ends at 42", "recreated", "reset it"});
        verifyFirstScreen("09-not-compacted", {"180 records", "8 keys", "active segment", "assumed", "segment.ms"});
        verifyFirstScreen(
            "17-offsets-topic-got-more-partitions",
            {"8 partitions", "billing is looked up in __consumer_offsets-5", "are in __consumer_offsets-4"});
        verifyFirstScreen("18-json-record-in-an-avro-topic",
                          {"2885 is plain JSON", "schema ID 17", "payments-sink", "--to-offset 2886"});
        verifyFirstScreen("19-schema-history-lost-its-beginning",
                          {"Debezium", "0 to 36", "7 d", "retention.ms=-1", "assumed"});
        verifyFirstScreen("22-group-that-never-committed", {"cost-service ran 3 times", "skip to the log end"});
        verifyFirstScreen("24-share-group-gave-up",
                          {"packers archived offsets 19, 39 of jobs-0", "3 delivery attempts", "2026-11-30"});
        verifyFirstScreen("25-connect-offsets-with-delete", {"Kafka Connect", "cleanup.policy=compact", "7 d"});
    }

    void aNewLogIsNotOverdueForCleaning()
    {
        const test::CliRun run = test::runCli(
            {"check", test::sourceDir() + "/resources/demo/prices-0", "--only", "compaction-pending", "--json"});
        QVERIFY(run.json().at("findings").empty());
    }

    void groupsMatchTheAdminClient()
    {
        const std::string dir = test::fixture("internal/4.4.0-groups");
        test::Json expected = about(dir).at("groups_by_admin_client");
        for (test::Json& group : expected) {
            group.erase("type");
            group.erase("protocol");
        }
        test::Json actual;
        const test::Json rows = rowsOf({"groups", dir});
        for (const test::Json& row : rows) {
            test::Json& group = actual[row.at("group").get<std::string>()];
            group["state"] = row.at("state");
            group["offsets"][partitionOf(row)] = row.at("offset");
        }
        QCOMPARE(test::Json::diff(expected, actual).dump(), "[]");
        QVERIFY(rowWith(rows, "pendingOffset", 31)["group"] == "etl");
        QVERIFY(rowWith(rows, "outOfRange", true)["lag"] == 82 - 100);
    }

    void shareGroupsMatchTheAdminClient()
    {
        const std::string dir = test::fixture("internal/4.4.0-share");
        const test::Json expected = about(dir).at("start_offsets_by_admin_client");
        const test::Json rows = rowsOf({"groups", dir});
        QCOMPARE(rows.size(), expected.size());
        for (const test::Json& row : rows) {
            QVERIFY(expected.at(row.at("group").get<std::string>() + ' ' + partitionOf(row)).at(0) ==
                    row.at("offset").dump());
        }
        // The reset to offset 20 made 20 to 28 available again.
        QVERIFY(rowWith(rows, "group", "inspectors")["archived"] == "0, 2, 4, 6, 8, 10, 12, 14, 16, 18");
    }

    void groupsInThePast()
    {
        const std::string dir = situation("06-committed-beyond-the-end");
        QVERIFY(rowsOf({"groups", dir, "--offset", "2"}).at(0).at("offset") == 1224);
        const test::Json row = rowsOf({"groups", dir + "/orders-0", "--timestamp", "2026-12-22T13:00:10Z"}).at(0);
        QVERIFY(row.at("offset") == 1212 && row.at("lag").is_null());
        QVERIFY(rowsOf({"groups", dir, "--group", "other"}).empty());
        QCOMPARE(test::runCli({"groups", dir, "--timestamp", "soon"}).exitCode, 2);
    }

    void onlyHangingTransactionsGetAnAbortCommand()
    {
        const std::string dir = test::fixture("internal/4.4.0-transactions");
        std::vector<std::string> args{"txns", dir + "/data", dir + "/data1"};
        test::Json ongoing = rowWith(rowsOf(args), "transactionalId", "hanging");
        QVERIFY(ongoing["producerId"] == 1007 && ongoing["outcome"] == "times-out" &&
                ongoing["abortCommand"].is_null());
        const auto command = [&args] { return rowWith(rowsOf(args), "producerId", 1010)["abortCommand"].dump(); };
        QVERIFY(command().find("--topic broken --partition 0 --start-offset") != std::string::npos);
        args.insert(args.end(), {"--release", "2.8"});
        QVERIFY(command().find("--producer-id 1010") != std::string::npos);
        QVERIFY(rowsOf({"txns", situation("27-healthy-transactions-v2")}).empty());
    }

    void aPendingCommitBlocksItsGroup()
    {
        const test::Json rows = rowsOf({"txns", test::fixture("internal/4.4.0-groups")});
        QVERIFY(rowWith(rows, "topic", "__consumer_offsets")["blockedGroups"] == test::Json::array({"etl"}));
    }

    void recordsShowNamesDatesAndOffsets()
    {
        const std::string out =
            test::runCli({"records", situation("24-share-group-gave-up") + "/__share_group_state-1"}).out;
        for (const char* const phrase :
             {"topic jobs, partition 0", "writeTimestamp 2026-11-30", "[39 archived (delivery 3)]"}) {
            QVERIFY2(out.find(phrase) != std::string::npos, phrase);
        }
    }
};

QTEST_APPLESS_MAIN(TestGroups)
#include "tst_groups.moc"
