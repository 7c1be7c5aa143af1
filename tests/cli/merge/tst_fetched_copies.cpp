// rack-power-cut has the results of three real brokers after a power failure, the files of broker 2, and the copies of
// orders-1 that it has fetched. The copy from broker 1 lacks records too.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"

using namespace test;

class TestFetchedCopies : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void mergeGivesThemAsReplicas()
    {
        const std::string results = fixture("outages/rack-power-cut") + "/rack-power-cut/results/kafka-";
        const Json merged =
            runCli({"report", "--json", "--from", results + "1.jsonl", results + "2.jsonl", results + "3.jsonl"})
                .json();
        int checks = 0;
        for (const Json& step : merged.at("steps")) {
            const QString command = QString::fromStdString(step.at("command").is_null() ? "" : step.at("command"));
            if (command.startsWith(u"seglens check")) {
                QCOMPARE(command.count(u" --replica from-"), 2);
                QCOMPARE(command.count(u"from-"), 2);
                ++checks;
            }
        }
        QCOMPARE(checks, 3);
    }

    void theyAreOnlyRead()
    {
        const StepBench bench;
        const std::string original = fixture("outages/rack-power-cut") + "/rack-power-cut";
        copyTree(original, "case");
        const std::string check = "check case/kafka-2/data --replica case/from-kafka-1 --replica case/from-kafka-3";

        const Json steps = StepBench::run(check + " --json").json().at("steps");
        QVERIFY(!mentions(steps.dump(), "then start") && !mentions(steps.dump(), "Start broker"));
        QCOMPARE(StepBench::followRepairs(steps), std::string());

        const std::string segment = "/orders-1/00000000000000006060.log";
        QVERIFY(readFile("case/kafka-2/data" + segment) == readFile(original + "/from-kafka-3" + segment));
        QVERIFY(readFile("case/from-kafka-1" + segment) == readFile(original + "/from-kafka-1" + segment));

        const Json brokers = StepBench::run(check + " --json").json().at("startPermission").at("brokers");
        QCOMPARE(brokers.size(), std::size_t{1});
        QCOMPARE(brokers.at(0).at("nodeId"), Json(2));
        QCOMPARE(brokers.at(0).at("state"), Json("unknown"));
    }

    void aFlippedBitInTheOnlyCopyCostsNoRecord()
    {
        const StepBench bench;
        copyTree(fixture("outages/rack-power-cut") + "/rack-power-cut", "case");
        const std::string segment = "/orders-1/00000000000000006060.log";
        const std::vector<std::byte> intact = readFile("case/from-kafka-3" + segment);
        std::vector<std::byte> flipped = intact;
        flipped.at(flipped.size() - 100) ^= std::byte{1};
        writeFile("case/from-kafka-3" + segment, flipped);

        StepBench::run("repair case/kafka-2/data/orders-1 --replica case/from-kafka-3 --as-peers --lossless --yes");
        QVERIFY(readFile("case/kafka-2/data" + segment) == intact);
        QVERIFY(readFile("case/from-kafka-3" + segment) == flipped);
    }
};

QTEST_GUILESS_MAIN(TestFetchedCopies)
#include "tst_fetched_copies.moc"
