// rack-power-cut has the results of three real brokers after a power failure, the files of broker 2, and the copies of
// orders-1 that it has fetched. The copy from broker 1 lacks records too.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"

using namespace test;

class TestFetchedCopies : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRackIsRepairedFromOneList()
    {
        const std::string results = fixture("outages/rack-power-cut") + "/rack-power-cut/results/kafka-";
        const Json steps =
            runCli({"report", "--json", "--from", results + "3.jsonl", results + "2.jsonl", results + "1.jsonl"})
                .json()
                .at("steps");
        QCOMPARE(stepKinds(steps), "stop fetch repair fetch export repair fetch repair check check start check check");

        const std::map<std::size_t, std::string> said{{1, "Fetch orders-0 and orders-1 from kafka-3"},
                                                      {3, "Fetch orders-1 from kafka-3"},
                                                      {5, "Restore 180 records"},
                                                      {6, "Fetch the metadata log from kafka-1"},
                                                      {7, "Restore 14 records"},
                                                      {10, "\"Brokers 1, 2 and 3 can be started\""}};
        for (const auto& [index, words] : said) {
            QVERIFY2(mentions(steps.at(index).value("text", ""), words), steps.at(index).dump().c_str());
        }
        QCOMPARE(QString::fromStdString(steps.dump()).count(u" --replica /srv/kafka/seglens/fetched/"), 4);
    }

    void aCopyFromAnotherClusterIsRefused()
    {
        const StepBench bench;
        copyTree(fixture("outages/rack-power-cut") + "/rack-power-cut", "case");
        writeFile("case/from-kafka-3/meta.properties",
                  ofText("version=1\nnode.id=3\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\n"));
        for (const std::string command : {"check", "repair --as-peers --lossless --yes"}) {
            const CliRun run = StepBench::run(command + " case/kafka-2/data --replica case/from-kafka-3");
            QCOMPARE(run.exitCode, 4);
            QVERIFY2(mentions(run.err, "another cluster"), run.err.c_str());
        }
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
