// An answer says what it cannot vouch for, without calling it a problem.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/partition_builder.h"

using namespace test;
namespace fs = std::filesystem;

class TestUnverifiedParts : public QObject {
    Q_OBJECT

    /// The cleaner has passed prefs-0, but has removed nothing from it or any other partition.
    static void takeBroker() { copyTree(fixture("account/cleaned-and-purged") + "/cleaned-and-purged/data", "data"); }

    static std::string mergedAnswer()
    {
        writeFile("host.jsonl", ofText(StepBench::run("check data --jsonl").out));
        return StepBench::run("report --from host.jsonl").out;
    }

    static std::string firstLineOf(const CliRun& run) { return run.out.substr(0, run.out.find('\n')); }

private Q_SLOTS:
    void aGapOfACompactedLogIsNotVouchedFor()
    {
        const std::string clause = "1 compacted partition cannot be verified";
        const std::string named = "In prefs-0, lost records can look like";
        const StepBench bench;
        takeBroker();
        QVERIFY(!mentions(StepBench::run("check data").out, clause));
        QVERIFY(!mentions(mergedAnswer(), clause));

        for (const char* const suffix : {".log", ".index", ".timeindex", ".snapshot"}) {
            fs::remove("data/prefs-0/" + segmentName(180, suffix));
        }
        const CliRun broker = StepBench::run("check data");
        QCOMPARE(broker.exitCode, 0);
        QVERIFY2(mentions(firstLineOf(broker), clause) && !mentions(broker.out, named), broker.out.c_str());
        QVERIFY2(mentions(mergedAnswer(), clause), mergedAnswer().c_str());

        const CliRun partition = StepBench::run("check data/prefs-0");
        QCOMPARE(partition.exitCode, 0);
        QVERIFY2(mentions(partition.out, named), partition.out.c_str());

        writeFile("data/prefs-0/" + segmentName(0, ".index"), ofText("garbage!"));
        QVERIFY(mentions(StepBench::run("check data").out, named));
    }

    void anUnknownFileIsNamed()
    {
        const StepBench bench;
        takeBroker();
        writeFile("data/consumer-position", ofText("12"));
        writeFile("data/people-0/notes", ofText("12"));

        const CliRun broker = StepBench::run("check data");
        QCOMPARE(broker.exitCode, 0);
        QVERIFY2(mentions(broker.out, "The unknown file consumer-position was not checked."), broker.out.c_str());
        QVERIFY(mentions(StepBench::run("check data/people-0").out, "The unknown file notes was not checked."));
    }
};

QTEST_GUILESS_MAIN(TestUnverifiedParts)
#include "tst_unverified_parts.moc"
