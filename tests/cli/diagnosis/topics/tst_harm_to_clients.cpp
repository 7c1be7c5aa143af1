// What a fault has cost groups and keys, and what a start adds to it. Real brokers wrote all fixtures.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"

using namespace test;

class TestHarmToClients : public QObject {
    Q_OBJECT

    static CheckAnswer checked(const std::string& path) { return CheckAnswer(runCli({"check", path, "--json"})); }

    static Json firstEntryOf(const Json& affected) { return affected.at(0).at("entries").at(0); }

private Q_SLOTS:
    // The group had read 1,000 records, and log recovery kept 600.
    void aGroupBeyondATruncatedLogShowsTheLoss()
    {
        const std::string top = fixture("known/truncated-under-group");
        for (const char* const input : {"/kraft", "/kraft/data", "/kraft-running", "/zookeeper"}) {
            const CheckAnswer answer = checked(top + input);
            QVERIFY2(answer.finding("group-offset-beyond-end").at("severity") == "loss", input);
            QCOMPARE(answer.loss().at("missing"), 400);

            const Json& incidents = answer.json().at("incidents");
            const auto isProblem = [](const Json& each) { return each.at("severity") != "info"; };
            QCOMPARE(std::count_if(incidents.begin(), incidents.end(), isProblem), 1);
        }

        // Without its server log, this could be a follower that lags.
        QVERIFY(checked(top + "/zookeeper/data").finding("group-offset-beyond-end").at("severity") == "info");
    }

    // Retention had moved the log start to 4950 when the group fetched offset 1080.
    void aResetToTheLogEndIsANote()
    {
        const std::string data = fixture("known/reset-to-end") + "/data";
        const CheckAnswer answer = checked(data);
        QVERIFY(answer.isAllClear());
        QCOMPARE(answer.evidence("group-skipped-to-end").at("offset"), 1080);
        QCOMPARE(answer.evidence("group-skipped-to-end").at("records"), 7520 - 4950);

        const Json row = runCli({"groups", data, "--json"}).json().at("rows").at(0);
        QCOMPARE(row.at("skippedFrom"), 1080);
        QCOMPARE(row.at("skippedTo"), 7520);
        QVERIFY(mentions(runCli({"groups", data}).out, "2,570"));
    }

    // The group committed until the stop. After the next start, it timed out waiting for its coordinator.
    void aStartMakesACorruptOffsetsTopicWorse()
    {
        const ScratchCopy copy(fixture("known/corrupt-offsets-topic"));
        const CheckAnswer answer = checked(copy.path);
        QVERIFY(answer.finding("batch-crc-mismatch").at("effect") == "makes-worse");
        QVERIFY(mentions(answer.finding("logged-error").at("sentence"), "log cleaner has failed"));
        QVERIFY(!mentions(runCli({"check", copy.path}).out, "problem stays"));
        QVERIFY(!mentions(runCli({"preview", copy.path}).out, "can be started"));

        QCOMPARE(copy.change("repair", {"--accept-loss"}).exitCode, 0);
        QVERIFY(mentions(runCli({"preview", copy.path + "/data"}).out, "can be started"));
    }

    // Offsets 612 to 661 were aborted, and the log is compacted up to 816.
    void keysOfCleanedAbortedRecordsGetAFollowUp()
    {
        const ScratchCopy copy(fixture("known/aborted-after-cleaning"));
        QVERIFY(!mentions(runCli({"check", copy.path}).out, "Nothing is lost"));

        QCOMPARE(copy.change("repair", {"--lossless"}).exitCode, 0);
        const std::string backup = copy.temporary.path().toStdString() + "/backup";
        const Json after = runCli({"check", copy.path, "--backup", backup, "--json"}).json();
        const Json entry = firstEntryOf(after.at("followUps").at(0).at("affected"));
        QVERIFY(entry.at("after") == "replaced-values");
        QCOMPARE(entry.at("ranges"), Json::parse(R"([{"from": 612, "to": 662}])"));
    }

    void aStartLetsTheCleanerTrustAWrongTransactionIndex()
    {
        const ScratchCopy copy(fixture("known/aborted-after-cleaning"));
        copy.write("data/cleaner-offset-checkpoint", "0\n1\nbalances 0 459\n");
        QVERIFY(checked(copy.path).finding("xidx-missing-entry").at("effect") == "makes-worse");
        QVERIFY(!mentions(runCli({"check", copy.path, "--json"}).out, "replaced-values"));
    }
};

QTEST_GUILESS_MAIN(TestHarmToClients)
#include "tst_harm_to_clients.moc"
