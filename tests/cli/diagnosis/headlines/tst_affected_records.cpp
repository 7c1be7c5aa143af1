// The list of affected records, and the answers that show it.

#include <QTest>

#include "core/diagnosis/offsets/affected_json.h"
#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"

class TestAffectedRecords : public QObject {
    Q_OBJECT

    using Json = test::Json;
    using StepBench = test::StepBench;

    static Json listOf(const std::string& path)
    {
        return test::runCli({"check", path, "--json"}).json().at("verdict").at("affected");
    }

    static void copyLogDir(const std::string& name)
    {
        test::copyTree(test::fixture("affected/" + name) + '/' + name + "/data", "data");
    }

private Q_SLOTS:
    /// The record after them was written on the next day.
    void skippedRecordsHaveTheirOwnTimes()
    {
        const StepBench bench;
        const Json list = listOf(test::sourceDir() + "/resources/demo");
        const Json& entry = list.at(0).at("entries").at(0);
        QCOMPARE(entry.at("ranges").dump(), R"([{"from":1981,"to":2295}])");
        QCOMPARE(entry.at("after"), "may-need-rereading");
        QCOMPARE(entry.at("written").at(0).at("lastTimestamp").get<std::int64_t>() / 1000, 1'741'106'255); // 16:37:35
        QCOMPARE(entry.at("groupsPast").size(), 2U);
        QCOMPARE(entry.at("committed").dump(), R"([{"from":3301,"to":3302}])");
        QCOMPARE(Json::parse(core::affectedToJson(core::affectedFromJson(list.dump()))), list);
    }

    /// Broker 3 ends at 1000, broker 2 at the high watermark of 1500, and broker 1 at 4500.
    void anElectionAlsoDiscardsAboveTheHighWatermark()
    {
        const StepBench bench;
        const Json list = listOf(test::fixture("affected/unclean-on-controller") + "/unclean-on-controller");
        QCOMPARE(list.at(0).at("entries").at(0).at("count"), 3500);
        QCOMPARE(list.at(0).at("intact"), 1000);
    }

    /// The batch of 60 records at offset 664 claims 920, so a consumer ignores all further offsets below 980.
    void recordsThatAConsumerDropsAreListed()
    {
        const StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        const std::string log = "data/orders-0/00000000000000000554.log";
        std::vector<std::byte> bytes = test::readFile(log);
        bytes.at(8580 + 6) ^= std::byte{1};
        test::writeFile(log, bytes);

        const core::AffectedRecords list = core::affectedFromJson(listOf("data").dump());
        QVERIFY(list.partitions.at(0).offsetsIn(core::RecordState::Skipped).size() == 980 - 724);
    }

    /// The first batch of the segment has 23 offsets.
    void aPlanFollowsARenamedDirectory()
    {
        const StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        std::filesystem::rename("data/orders-0", "data/orders-0.bak");
        const std::string log = "data/orders-0.bak/00000000000000001700.log";
        std::vector<std::byte> bytes = test::readFile(log);
        std::fill_n(bytes.begin() + 100, 11, std::byte{'x'});
        test::writeFile(log, bytes);

        const std::string plan = StepBench::run("repair data --lossless --dry-run").out;
        QVERIFY2(test::mentions(plan, "up to 23 corrupt") && test::mentions(plan, "the same (as orders-0)"),
                 plan.c_str());
        QCOMPARE(StepBench::run("repair data --accept-loss --yes").exitCode, 0);
        QVERIFY(std::filesystem::exists("data/orders-0"));
    }

    void aPlanSaysWhatItLeavesAtRisk()
    {
        const StepBench bench;
        copyLogDir("plan-hides-index");
        QCOMPARE(listOf("data").at(0).at("entries").back().at("after"), "saved"); // a fetch that stalls skips nothing
        const std::string risk = "a wrong index still puts 20 records at risk";
        QVERIFY(test::mentions(StepBench::run("repair data --lossless --restore-bits --dry-run").out, risk));
        QVERIFY(!test::mentions(StepBench::run("repair data --accept-loss --restore-bits --dry-run").out, risk));
    }

    /// The compressed messages that follow the two bad ones carry their last offsets, 210 and 451.
    void aLossEndsAtTheFirstRecordThatIsKept()
    {
        const StepBench bench;
        copyLogDir("double-compressed");
        QVERIFY(test::mentions(StepBench::run("check data").out, "--only-offsets 200-200,441-441"));
        QCOMPARE(listOf("data").at(0).at("entries").at(0).at("state"), "undecodable");
        const std::string plan = StepBench::run("repair data --accept-loss --depth decode --dry-run").out;
        QVERIFY2(test::mentions(plan, "Discard 2 undecodable records") && test::mentions(plan, "580 readable, 2 lost"),
                 plan.c_str());

        QCOMPARE(StepBench::run("repair data --accept-loss --yes").exitCode, 0);
        QVERIFY(test::mentions(StepBench::run("check data --now 2027-01-03").out, "FOLLOW-UP"));
    }

    /// Seven batches have offset 3, and none has a higher one.
    void repeatedBatchesAreBoundedByTheirRecords()
    {
        const StepBench bench;
        copyLogDir("index-write-fault");
        QVERIFY(test::mentions(StepBench::run("check data").out, "--only-offsets repeats=6"));
        QCOMPARE(listOf("data").at(0).at("entries").at(0).at("count"), 6);
        QCOMPARE(listOf("data").at(0).at("entries").at(0).at("state"), "repeating");
        QVERIFY(test::mentions(StepBench::run("check data --json").out, "never acknowledged"));

        const std::string repair = "repair data --accept-loss --dry-run --only-offsets ";
        QCOMPARE(StepBench::run(repair + "repeats=6").exitCode, 0);
        QCOMPARE(StepBench::run(repair + "4-9").exitCode, 0); // as version 0.7.0 prints it
        QCOMPARE(StepBench::run(repair + "repeats=5").exitCode, 4);
        QCOMPARE(StepBench::run(repair + "other-0:repeats=6").exitCode, 4);
        QCOMPARE(StepBench::run(repair + "repeats=0").exitCode, 2);

        // After a crash, the high watermark may only be out of date.
        std::filesystem::remove("data/.kafka_cleanshutdown");
        QVERIFY(!test::mentions(StepBench::run("check data --json").out, "never acknowledged"));
    }

    /// Log recovery truncates 140 records, and without its topic ID the replica loses all 450.
    void theTableCountsWhatAStrayLoses()
    {
        const StepBench bench;
        copyLogDir("copy-cut-short");
        QVERIFY(test::mentions(StepBench::run("report data -o -").out, "At risk at the next startup: 450"));
    }

    /// The zeros end after the base offset of the last batch, which was 553.
    void aBatchWithAZeroedBaseOffsetDoesNotBecomeTheFirst()
    {
        const StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        const std::string log = "data/orders-0/00000000000000000000.log";
        std::vector<std::byte> bytes = test::readFile(log);
        std::fill_n(bytes.begin(), 49'250 + 8, std::byte{0});
        std::filesystem::remove_all("data/orders-0");
        std::filesystem::create_directory("data/orders-0");
        std::filesystem::copy(test::sourceDir() + "/resources/demo/orders-0/partition.metadata", "data/orders-0");
        test::writeFile(log, bytes);
        std::filesystem::remove("data/.kafka_cleanshutdown");

        const std::string repair = "repair data --partition orders-0 --accept-loss --yes";
        StepBench::run(repair);
        QVERIFY(test::readFile(log).empty());

        // Without a checkpoint that shows later offsets, the batch is all that is left. The plan must not vouch for it.
        std::filesystem::remove_all("data/orders-0");
        std::filesystem::create_directory("data/orders-0");
        test::writeFile(log, bytes);
        for (const char* const name : {"data/recovery-point-offset-checkpoint", "data/replication-offset-checkpoint"}) {
            test::writeFile(name, test::ofText("0\n1\norders 0 0\n"));
        }
        const std::string plan = StepBench::run(repair).out;
        QVERIFY2(test::mentions(plan, "base offset of the batch at position 49250"), plan.c_str());
        QVERIFY(!test::mentions(plan, "keep their offsets") && !test::readFile(log).empty());
    }

    void malformedJsonGivesNoEntries()
    {
        for (const char* const text :
             {"", "[", "{}", "[1, null]", "[{\"partition\": \"a-0\", \"entries\": [7, {}]}]"}) {
            QVERIFY2(core::affectedFromJson(text).partitions.empty(), text);
        }
    }
};

QTEST_GUILESS_MAIN(TestAffectedRecords)
#include "tst_affected_records.moc"
