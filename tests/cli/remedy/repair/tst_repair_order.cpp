// One repair corrects, copies and only then gives up, and its steps take each broker once through the same stages. The
// offsets are those of tests/data/README.md, and the expected bytes are those that the brokers wrote.

#include <QTest>

#include <cstring>
#include <regex>

#include "core/base/checksum.h"
#include "core/format/batch.h"
#include "core/format/file_name.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/render.h"
#include "core/remedy/steps/slots/fill_slots.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/paths.h"

using test::CheckAnswer;
using test::CliRun;
using test::Json;
using test::mentions;
using test::RecordedCase;
using test::stepKinds;

namespace {

namespace fs = std::filesystem;

class DemoCase : public test::StepBench {
public:
    DemoCase() { test::copyTree(test::sourceDir() + "/resources/demo", "case"); }
};

constexpr const char* kDemoLog = "case/orders-0/00000000000000000554.log";

void flipBit(const std::string& file, std::size_t pos)
{
    std::string content = RecordedCase::text(file);
    content.at(pos) = static_cast<char>(content.at(pos) ^ 4);
    test::writeFile(file, test::ofText(content));
}

void zeroFile(const std::string& file)
{
    test::writeFile(file, test::ofText(std::string(fs::file_size(file), '\0')));
}

CheckAnswer checked(const std::string& paths)
{
    return CheckAnswer(test::StepBench::run("check --json " + paths));
}

std::string lostBy(const std::string& command)
{
    std::string lost;
    const Json plans = test::StepBench::run(command + " --dry-run --json").json().at("plans");
    for (const Json& plan : plans) {
        for (const Json& range : plan.at("lost")) {
            lost += range.at("from").dump() + '-' + range.at("to").dump() + ' ';
        }
    }
    return lost;
}

std::map<std::string, std::string> filesOfCase()
{
    std::map<std::string, std::string> files;
    for (const auto& entry : fs::recursive_directory_iterator("case")) {
        files[entry.path()] = entry.is_regular_file() ? RecordedCase::text(entry.path()) : "";
    }
    return files;
}

} // namespace

class TestRepairOrder : public QObject {
    Q_OBJECT

    static constexpr const char* kLogDirsAfterMove =
        "case/kafka-1/d1 case/kafka-1/d2/kafka-logs case/kafka-2/d1 case/kafka-2/d2 case/kafka-3/d1 case/kafka-3/d2";

private Q_SLOTS:
    void aLengthIsCorrectedWithoutLogRecovery()
    {
        const RecordedCase bench("pictured");
        const Json plan = RecordedCase::run("repair case/data --restore-bits --yes --json").json().at("plans").at(0);
        QVERIFY2(plan.at("steps").size() == 1, plan.dump().c_str());
        const std::string log = "/orders-0/00000000000000004684.log";
        QVERIFY(RecordedCase::text("case/data" + log) == RecordedCase::text("case/replica" + log));
        QVERIFY(fs::exists("case/data/.kafka_cleanshutdown"));
    }

    void aLengthIsCorrectedAlthoughACopyIsAtHand()
    {
        const RecordedCase bench("pictured");
        const std::string command = "repair case/data/orders-0 --replica case/replica/orders-0 -n";
        const Json steps = RecordedCase::run(command + " --json").json().at("plans").at(0).at("steps");
        int changedBytes = 0;
        for (const Json& step : steps) {
            changedBytes += step.at("file") == "00000000000000004684.log" ? step.value("bytesChanged", 0) : 0;
        }
        QCOMPARE(changedBytes, 4); // the length field, whereas a restore would write the whole batch
        QVERIFY(mentions(RecordedCase::run(command).out, " 17 records"));
    }

    void aRepairOfTheLogLeavesAnOldSnapshot()
    {
        const DemoCase bench;
        for (const std::string base : {"0000", "0554"}) { // as retention does, which leaves the snapshots for later
            for (const char* const suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
                fs::remove("case/orders-0/0000000000000000" + base + suffix);
            }
        }
        test::copyTree("case/orders-0", "copy");
        fs::remove("case/orders-0/00000000000000002295.log");
        QCOMPARE(DemoCase::run("repair case/orders-0 --replica copy --yes").exitCode, 0);
        QVERIFY(fs::exists("case/orders-0/00000000000000002295.log"));
        QVERIFY(fs::exists("case/orders-0/00000000000000000554.snapshot"));
        QVERIFY(fs::exists("case/orders-0/00000000000000001178.snapshot"));
    }

    void anEmptiedCheckpointNeedsNoSecondRepair()
    {
        const DemoCase bench;
        fs::last_write_time("case/.kafka_cleanshutdown", fs::file_time_type::clock::now());
        const auto problems = DemoCase::problems("case");
        zeroFile("case/recovery-point-offset-checkpoint");
        QCOMPARE(DemoCase::run("repair case --finding ck-malformed --yes").exitCode, 0);
        QVERIFY(DemoCase::problems("case") == problems);
    }

    void aMalformedCheckpointKeepsItsIntactLines_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("cut") << QByteArray("0\n4\norders 0 554\nprices 0 110\nclicks 0 1");
        QTest::newRow("count") << QByteArray("0\n3\norders 0 554\nprices 0 110\n");
        QTest::newRow("zeros") << "0\n4\norders 0 554\ncli" + QByteArray(12, '\0') + "nts 0 7\nprices 0 110\n";
    }

    void aMalformedCheckpointKeepsItsIntactLines()
    {
        QFETCH(QByteArray, content);
        const DemoCase bench;
        const std::string file = "case/replication-offset-checkpoint";
        test::writeFile(file, test::ofText(content.toStdString()));
        QCOMPARE(DemoCase::run("repair case --finding ck-malformed --yes").exitCode, 0);
        QCOMPARE(RecordedCase::text(file), "0\n2\norders 0 554\nprices 0 110\n");
    }

    void onlyAConfirmedLogStartIsKept()
    {
        const DemoCase bench;
        const std::string file = "case/log-start-offset-checkpoint";
        test::writeFile("case/orders-0/leader-epoch-checkpoint",
                        test::ofText("0\n5\n2 600\n4 1178\n6 1700\n8 2295\n10 2793\n")); // after DeleteRecords
        test::writeFile(file, test::ofText("0\n1\norders 0 600\nprices 0 330\n"));       // the log end of prices-0
        QCOMPARE(DemoCase::run("repair case --finding ck-malformed --yes").exitCode, 0);
        QCOMPARE(RecordedCase::text(file), "0\n1\norders 0 600\n");
    }

    /// Broker 3 has lost its beginning and the leader epochs that would show it, and the others their end.
    void theOnlyCopiesOfTheBeginningStay()
    {
        const RecordedCase bench("healthy-stopped-together");
        const auto removeSegments = [](const std::string& broker, const std::set<std::string>& bases) {
            for (const auto& file : fs::directory_iterator("case/" + broker + "/orders-0")) {
                if (const std::string name = file.path().stem(); name.size() == 20 && bases.contains(name.substr(16))) {
                    fs::remove(file);
                }
            }
        };
        removeSegments("kafka-1", {"2040", "3060", "3600"});
        removeSegments("kafka-2", {"2040", "3060", "3600"});
        removeSegments("kafka-3", {"0000", "1020", "2040"});
        fs::remove("case/kafka-3/orders-0/leader-epoch-checkpoint");
        for (const std::string option : {"--lossless", "--accept-loss"}) {
            RecordedCase::run("repair case --yes " + option);
            QVERIFY2(fs::exists("case/kafka-1/orders-0/00000000000000001020.log"), option.c_str());
        }
    }

    void aCutBatchKeepsItsEvidence()
    {
        const RecordedCase bench("pictured");
        fs::remove_all("case/data/orders-0");
        fs::rename("case/replica/orders-0", "case/data/orders-0");
        const std::string log = "case/data/orders-0/00000000000000014044.log";
        fs::resize_file(log, fs::file_size(log) - 100);
        const auto before = filesOfCase();
        RecordedCase::run("repair case/data --lossless --yes");
        QVERIFY(filesOfCase() == before);
    }

    void anUnacknowledgedTornTailIsNoDataLoss()
    {
        const RecordedCase bench("disk-full");
        const CheckAnswer crashed = checked("case/kafka-1 --source crashed");
        QCOMPARE(crashed.finding("log-torn-tail").value("dir", ""), "orders-0");
        QCOMPARE(crashed.json().at("verdict").value("worstFinding", ""), "log-torn-tail");
        QCOMPARE(crashed.json().at("verdict").value("severity", ""), "degraded");

        // The torn batch starts at offset 4615.
        const std::string file = "case/kafka-1/replication-offset-checkpoint";
        std::string text = RecordedCase::text(file);
        test::writeFile(file, test::ofText(text.replace(text.find("orders 0 4525"), 13, "orders 0 4700")));
        QCOMPARE(checked("case/kafka-1").json().at("verdict").value("severity", ""), "loss");
    }

    void nothingIsGivenUpThatCanBeCorrected()
    {
        const RecordedCase bench("pictured");
        QCOMPARE(lostBy("repair case/data --accept-loss"), "7812-9378 11710-11811 ");
        const std::string out = RecordedCase::run("repair case/data --accept-loss --dry-run").out;
        QVERIFY2(out.find("are lost") < out.find(".log") && !mentions(out, "ok:"), out.c_str());
        QVERIFY2(mentions(out, "2026-12-28 between 12:13") && mentions(out, "scp -rp "), out.c_str());
        QVERIFY(mentions(RecordedCase::run("repair case/data --accept-loss --dry-run --verbose").out, "ok:"));

        for (const char* const base : {"00000000000000004684", "00000000000000010942"}) {
            fs::remove(std::string("case/replica/orders-0/") + base + ".log");
        }
        QCOMPARE(lostBy("repair case/data/orders-0 --replica case/replica/orders-0 --accept-loss"), "11710-11811 ");
    }

    void aFlippedBitIsOfferedAndRestored()
    {
        const DemoCase bench;
        const std::string original = RecordedCase::text(kDemoLog);
        flipBit(kDemoLog, 100);
        QVERIFY(mentions(DemoCase::run("repair case --dry-run").out, "--restore-bits"));
        QCOMPARE(DemoCase::run("repair case --accept-loss --yes").exitCode, 0);
        QVERIFY(RecordedCase::text(kDemoLog) == original);
    }

    void aBitFlippedOnEveryReplicaCostsNoBatch_data()
    {
        QTest::addColumn<int>("pos");
        QTest::addColumn<bool>("checkpointed");
        QTest::addColumn<QString>("option");
        QTest::newRow("in the middle") << 2000 << true << "--restore-bits";
        QTest::newRow("in the last batch") << 5850 << true << "--restore-bits";
        QTest::newRow("above the high watermark") << 5850 << false << "--restore-bits";
        QTest::newRow("above the high watermark, loss accepted") << 5850 << false << "--accept-loss";
    }

    /// The brokers were killed, and orders-1 has only its active segment.
    void aBitFlippedOnEveryReplicaCostsNoBatch()
    {
        QFETCH(int, pos);
        QFETCH(bool, checkpointed);
        QFETCH(QString, option);
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo-cluster", "case");
        const std::vector<std::string> brokers{"case/kafka-1", "case/kafka-2", "case/kafka-3"};
        const std::string log = "/orders-1/00000000000000000000.log";
        const std::string intact = RecordedCase::text(brokers.front() + log);
        for (const std::string& broker : brokers) {
            flipBit(broker + log, static_cast<std::size_t>(pos));
            if (!checkpointed) {
                const std::string file = broker + "/replication-offset-checkpoint";
                std::string text = RecordedCase::text(file);
                test::writeFile(file, test::ofText(text.replace(text.find("orders 1 140"), 12, "orders 1 100")));
            }
        }
        const auto before = filesOfCase();

        const CliRun plain = RecordedCase::run("repair case --yes");
        // The summary names the option too, but these words are the reason for each skipped replica.
        QVERIFY2(plain.exitCode == 0 && mentions(plain.out, "replica with --restore-bits"),
                 (plain.out + plain.err).c_str());
        for (const std::string& broker : brokers) {
            QVERIFY(RecordedCase::text(broker + log) == before.at(broker + log));
        }
        QVERIFY(!mentions(RecordedCase::run("check case/kafka-1/orders-0").out, "log-torn-tail"));

        QCOMPARE(RecordedCase::run("repair case --yes " + option.toStdString()).exitCode, 0);
        for (const std::string& broker : brokers) {
            QVERIFY(RecordedCase::text(broker + log) == intact);
        }
    }

    /// After a clean shutdown, in a closed segment. Broker 1 alone has a batch that one bit makes intact.
    void oneReplicaWithAFlippedBitSavesTheBatchForAll()
    {
        const RecordedCase bench("healthy-stopped-together");
        const std::string log = "/orders-0/00000000000000001020.log";
        const std::string intact = RecordedCase::text("case/kafka-1" + log);
        flipBit("case/kafka-1" + log, 100);
        for (const std::string broker : {"case/kafka-2", "case/kafka-3"}) {
            flipBit(broker + log, 100);
            flipBit(broker + log, 101);
        }
        const auto before = filesOfCase();

        const CliRun plain = RecordedCase::run("repair case --yes");
        QVERIFY2(plain.exitCode == 4 && mentions(plain.err, "--restore-bits"), (plain.out + plain.err).c_str());
        QVERIFY(filesOfCase() == before);

        QCOMPARE(RecordedCase::run("repair case --restore-bits --yes").exitCode, 0);
        for (const std::string broker : {"case/kafka-1", "case/kafka-2", "case/kafka-3"}) {
            QVERIFY(RecordedCase::text(broker + log) == intact);
        }
    }

    void severalFlippedBitsOfTheOnlyReplicaAreOffered()
    {
        const DemoCase bench;
        flipBit(kDemoLog, 100);
        flipBit(kDemoLog, fs::file_size(kDemoLog) - 5);
        const std::string flipped = RecordedCase::text(kDemoLog);
        QVERIFY(mentions(DemoCase::run("repair case --yes").out, "--restore-bits"));
        QVERIFY(RecordedCase::text(kDemoLog) == flipped);
    }

    void aRenamedDirectoryIsRenamedBack()
    {
        const DemoCase bench;
        const auto before = filesOfCase();
        fs::rename("case/orders-0", "case/orders-0 (1)");
        QCOMPARE(stepKinds(RecordedCase::steps()), "stop repair start");
        QCOMPARE(DemoCase::run("repair case --yes").exitCode, 0);
        QVERIFY(RecordedCase::text(kDemoLog) == before.at(kDemoLog));
        QVERIFY(DemoCase::problems("case").empty());
    }

    void movingOutTheOnlyCopyIsALoss()
    {
        const DemoCase bench;
        fs::rename("case/orders-0", "case/saved");
        QCOMPARE(lostBy("repair case --finding dir-foreign-name"), "0-3369 ");
    }

    void aCopyOfAnotherTopicIsRefused()
    {
        const DemoCase bench;
        flipBit(kDemoLog, 100);
        flipBit(kDemoLog, 101);
        const CliRun run = DemoCase::run("repair case/orders-0 --replica case/prices-0 --accept-loss --yes");
        QVERIFY2(run.exitCode == 4 && mentions(run.err, "topic ID"), (run.out + run.err).c_str());
    }

    void aPartitionWithoutACopyIsRefused()
    {
        const RecordedCase bench("pictured");
        const CliRun run = RecordedCase::run("repair case/data --replica case/replica/orders-0 --partition other-0 -n");
        QVERIFY2(run.exitCode == 4 && mentions(run.err, "none of these replicas belongs"), run.err.c_str());
    }

    void anUndecodableBatchIsNotGivenUpForACopyOfAnotherTopic()
    {
        const DemoCase bench;
        test::copyTree(test::fixture("account/pictured") + "/pictured/replica", "other");
        std::vector<std::byte> log = test::readFile(kDemoLog);
        const std::size_t size = core::readBatchHeader(log, 0)->size;
        log.at(60) ^= std::byte{64}; // the record count, under a CRC that matches
        const std::uint32_t crc = core::crc32c(core::Bytes(log).subspan(21, size - 21));
        for (std::size_t i = 0; i < 4; ++i) {
            log[20 - i] = static_cast<std::byte>(crc >> (8 * i));
        }
        test::writeFile(kDemoLog, log);
        const CliRun run = DemoCase::run("repair case/orders-0 --replica other/orders-0 --accept-loss --yes");
        QVERIFY2(run.exitCode == 4 && mentions(run.err, "topic ID"), run.err.c_str());
        QVERIFY(test::readFile(kDemoLog) == log);
    }

    void anUnknownPartitionIsRefused()
    {
        const DemoCase bench;
        QCOMPARE(DemoCase::run("repair case --partition orders-7 --yes").exitCode, 4);
    }

    void topicIdsComeFromTheMetadata()
    {
        const DemoCase bench;
        const std::string file = "case/orders-0/partition.metadata";
        const std::string original = RecordedCase::text(file);
        zeroFile(file);
        QCOMPARE(DemoCase::follow({{"steps", RecordedCase::steps()}}), "");
        QCOMPARE(RecordedCase::text(file), original);
    }

    void aMisnamedSegmentNeedsOneStep()
    {
        const DemoCase bench;
        const std::string first = "case/orders-0/00000000000000000000.log";
        fs::rename(first, "case/orders-0/00000000000000000999.log");
        QCOMPARE(stepKinds(RecordedCase::steps()), "stop repair start");
        QCOMPARE(DemoCase::run("repair case --lossless --yes").exitCode, 0);
        QVERIFY(fs::exists(first) && DemoCase::problems("case").empty());
    }

    void aMisnamedFirstSegmentIsNoLoss()
    {
        const DemoCase bench;
        fs::rename("case/orders-0/00000000000000000000.log", "case/orders-0/00000000000000000999.log");
        QCOMPARE(stepKinds(RecordedCase::steps()), "stop repair start");
    }

    void aWrongSegmentNameIsOneProblem_data()
    {
        QTest::addColumn<int>("base");
        QTest::addColumn<int>("name");
        QTest::newRow("active, beyond the end") << 2793 << 4000;
        QTest::newRow("closed, beyond the end") << 1178 << 99999;
        QTest::newRow("after its successor") << 1178 << 2000;
        QTest::newRow("before its predecessor") << 2295 << 1500;
        QTest::newRow("before the first") << 2295 << 100;
        QTest::newRow("active, before the first") << 2793 << 100;
    }

    void aWrongSegmentNameIsOneProblem()
    {
        QFETCH(int, base);
        QFETCH(int, name);
        const DemoCase bench;
        const auto file = [](int offset, const char* suffix) {
            return "case/orders-0/" + core::segmentFileName(core::Offset{offset}, suffix);
        };
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::remove(file(0, suffix)); // as retention does
        }
        test::writeFile("case/orders-0/leader-epoch-checkpoint",
                        test::ofText("0\n5\n2 554\n4 1178\n6 1700\n8 2295\n10 2793\n"));
        QCOMPARE(DemoCase::run("repair case --yes").exitCode, 0); // the demo has a corrupt index
        const std::string intact = RecordedCase::text(file(base, ".log"));
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::rename(file(base, suffix), file(name, suffix));
        }
        const CheckAnswer answer = checked("case/orders-0");
        QCOMPARE(answer.json().at("accounts").at(0).at("sum"), Json({{"deleted", 554}, {"readable", 2815}}));
        QCOMPARE(DemoCase::problems("case/orders-0").size(), std::size_t{1});
        QCOMPARE(answer.json().at("verdict").value("worstFinding", ""), "log-wrong-segment-name");
        QCOMPARE(RecordedCase::follow({{"steps", RecordedCase::steps()}}), "");
        QVERIFY(RecordedCase::text(file(base, ".log")) == intact && DemoCase::problems("case").empty());
    }

    void aRenamedLogIsNoLoss()
    {
        for (const char* const ending : {"-old.log", ".log.bak"}) {
            const DemoCase bench;
            const std::string bytes = RecordedCase::text(kDemoLog);
            fs::rename(kDemoLog, std::string("case/orders-0/00000000000000000554") + ending);
            const CheckAnswer answer = checked("case");
            QVERIFY2(answer.loss().at("missing") == 0 && answer.loss().at("suspected") == 0,
                     answer.loss().dump().c_str());
            QVERIFY(!mentions(answer.json().at("incidents").dump(), "only a backup"));
            QCOMPARE(stepKinds(RecordedCase::steps()), "stop repair start");
            QCOMPARE(DemoCase::run("repair case --lossless --yes").exitCode, 0);
            QVERIFY(RecordedCase::text(kDemoLog) == bytes && DemoCase::problems("case").empty());
        }
    }

    void aLoweredHighWatermarkIsALoss()
    {
        const RecordedCase bench("leader-dir-deleted");
        QCOMPARE(RecordedCase::run("repair case --lossless --yes").exitCode, 4);
        QVERIFY(mentions(lostBy("repair case --accept-loss"), "1020-2040 "));
    }

    void undoFindsWhatHistoryLists()
    {
        const DemoCase bench;
        QCOMPARE(DemoCase::run("repair case/orders-0 --yes").exitCode, 0);
        const std::string journal = DemoCase::run("history . --json").json().at("rows").at(0).at("journal");
        fs::rename("case", "moved");
        const CliRun moved = DemoCase::run("undo --yes " + journal);
        QVERIFY2(moved.exitCode == 4 && mentions(moved.err, "no longer exists"), moved.err.c_str());
        fs::rename("moved", "case");
        QCOMPARE(DemoCase::run("undo . --yes").exitCode, 0);
    }

    void roomIsMadeBeforeTheRepair()
    {
        const RecordedCase bench("disk-full");
        const std::string steps = RecordedCase::steps().dump();
        QVERIFY2(steps.find("Enlarge the volume") < steps.find("seglens repair"), steps.c_str());
        QVERIFY2(mentions(steps, "can be started") && !mentions(steps, "Start the broker"), steps.c_str());
    }

    void aRunningBrokerIsRepairedOnlyAfterItsStop()
    {
        using Kind = core::StepSpec::Kind;
        const std::vector<core::StepBroker> brokers{{1, false, true}, {2, true, true}};
        const core::Actions incident{
            {.kind = Kind::Stop, .brokers = {0, 1}}, {.kind = Kind::Repair}, {.kind = Kind::Check}};
        const core::Action repair{.command = "seglens repair a b", .kind = Kind::Repair, .brokers = {0, 1}};
        std::vector<std::size_t> stopped;
        int repairs = 0;
        for (const core::Action& step : core::actionsOf(core::procedureOf({&incident, 1}, {repair}, brokers, {}))) {
            stopped = step.kind == Kind::Stop ? step.brokers : stopped;
            repairs += step.kind == Kind::Repair ? 1 : 0;
            QVERIFY(step.kind != Kind::Repair || step.brokers == stopped);
        }
        QCOMPARE(repairs, 2);
    }

    void aStartInAnIncidentsOwnWordsComesAfterAllRepairs()
    {
        using Kind = core::StepSpec;
        const core::StartCondition safe{core::StartState::Safe};
        const core::StartProof proof{.afterSteps = {.ownStartup = safe, .peers = safe}};
        const std::vector<core::StepBroker> brokers{{1, false, true, {}, {}, proof}, {2, true, true, {}, {}, proof}};
        std::vector<core::Actions> incidents{
            {{.advice = core::sentence("Start it."), .kind = Kind::Start}},
            {{.kind = Kind::Stop, .brokers = {0, 1}}, {.kind = Kind::Repair}, {.kind = Kind::Check}}};
        const auto texts = [&] {
            const core::Action repair{
                .advice = core::sentence("Repair."), .kind = Kind::Repair, .rehearsed = true, .brokers = {1}};
            std::string all;
            const auto procedure =
                core::procedureOf(incidents, {repair}, brokers, {.check = {.what = core::act::CheckAgain{}}});
            for (const core::Step& step : core::renderSteps(procedure, core::Addressee::User)) {
                all += core::english(step.text) + '|';
            }
            return all;
        };
        QVERIFY2(texts().ends_with("|Repair.|Check again.|Start it.|"), texts().c_str());
        incidents.push_back({{.advice = core::sentence("Start nothing."), .kind = Kind::Hold}});
        // Each start is now behind a condition.
        QVERIFY2(mentions(texts(), "allows it.|Start it") && mentions(texts(), "allows it.|Start broker 1"),
                 texts().c_str());
        const std::string others = std::regex_replace(texts(), std::regex("allows it[.][|]Start"), "");
        QVERIFY2(!mentions(others, "|Start it") && !mentions(others, "|Start broker"), others.c_str());
    }

    /// It would begin the absent partition again at offset 0.
    void aRepairOffersNoStartThatLosesAnotherPartition()
    {
        const DemoCase bench;
        QVERIFY(mentions(RecordedCase::steps().dump(), "can be started"));
        fs::remove_all("case/prices-0");
        const std::string steps = RecordedCase::steps().dump();
        QVERIFY2(mentions(steps, "seglens repair") && !mentions(steps, "then start"), steps.c_str());
        QVERIFY(!mentions(DemoCase::run("repair case --lossless --yes").out, "can be started"));
    }

    void mergedResultsKnowWhatAnEmptyBrokerErases()
    {
        const RecordedCase bench("last-isr-disk-replaced-3.9");
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            QByteArray result = QByteArray::fromStdString(RecordedCase::run("check --jsonl case/" + host).out);
            result.replace(R"("eligibleLeaders":)", R"("dynamicQuorum":true,"eligibleLeaders":)");
            test::writeFile(host, test::ofText(result.toStdString()));
        }
        const std::string out = RecordedCase::run("report --json --from kafka-1 kafka-2 kafka-3").out;
        QVERIFY2(mentions(out, " erases ") && mentions(out, " --no-initial-controllers"), out.c_str());
    }

    void twoForeignFoldersNeedOneMove()
    {
        const DemoCase bench;
        fs::create_directories("case/lost+found");
        fs::create_directories("case/other/data");
        const QByteArray steps = QByteArray::fromStdString(RecordedCase::steps().dump());
        QVERIFY2(steps.count("mkdir") == 1 && steps.count("seglens check") == 1, steps.constData());
    }

    /// The move lists the entries that the new disk has now, so it would leave a restored partition behind.
    void aLogDirIsMovedBeforeItsReplicasAreRestored()
    {
        const RecordedCase bench("jbod-disk-replaced");
        fs::create_directory("case/kafka-1/d2/lost+found");

        const Json move = RecordedCase::steps();
        QCOMPARE(stepKinds(move), "stop hold advice advice check check start");
        QCOMPARE(move.at(5).value("command", ""), std::string("seglens preview ") + kLogDirsAfterMove);
        QVERIFY(mentions(move.at(6).value("text", ""), "can be started") &&
                move.at(6).value("text", "").starts_with("If that says"));
        QCOMPARE(move.at(4).value("command", ""), std::string("seglens check ") + kLogDirsAfterMove);
        QCOMPARE(RecordedCase::follow({{"steps", Json::array({move.at(2)})}}), "");

        QCOMPARE(RecordedCase::follow({{"steps", RecordedCase::steps()}}), "");
        const std::string log = "/pair-1/00000000000000000000.log";
        QVERIFY(!fs::exists("case/kafka-1/d2/pair-1"));
        QVERIFY(RecordedCase::text("case/kafka-1/d2/kafka-logs" + log) == RecordedCase::text("case/kafka-2/d2" + log));
    }

    void theCheckAfterAMoveLeavesOutAnotherProgramsFolder()
    {
        const RecordedCase bench("jbod-disk-replaced");
        fs::create_directory("case/kafka-1/d2/analytics");
        test::writeFile("case/kafka-1/d2/analytics/000003.log", test::ofText("a write-ahead log"));

        const Json move = RecordedCase::steps();
        QCOMPARE(move.at(4).value("command", ""), std::string("seglens check ") + kLogDirsAfterMove);
        QCOMPARE(RecordedCase::follow({{"steps", Json::array({move.at(2)})}}), "");

        const std::string answer = RecordedCase::run("check --json case").out;
        QVERIFY2(mentions(answer, "d2/kafka-logs") && !mentions(answer, "analytics"), answer.c_str());
    }

    void aLogDirIsFormattedBeforeAnyRepair()
    {
        const RecordedCase bench("disk-replaced-named-dirs");
        flipBit("case/kafka-1/solo-0/00000000000000000000.index", 12);

        const Json steps = RecordedCase::steps();
        QVERIFY2(mentions(steps.dump(), "kafka-storage.sh format") && !RecordedCase::has(steps, "repair"),
                 steps.dump().c_str());
        QCOMPARE(steps.back().value("command", ""), "seglens check case");
    }

    void theCheckAfterAMoveFindsTheFiles()
    {
        for (const char* const input : {"case", "case/orders-0"}) {
            const DemoCase bench;
            fs::create_directory("case/lost+found");
            const Json steps = RecordedCase::steps(input);
            QCOMPARE(stepKinds(steps), "stop hold advice advice check check start");
            QCOMPARE(RecordedCase::follow({{"steps", Json::array({steps.at(2)})}}), "");

            // The demo has a corrupt index, whose repair had to wait.
            const std::string paths = steps.at(4).value("command", "").substr(std::strlen("seglens check "));
            QCOMPARE(stepKinds(RecordedCase::steps(paths)), "stop repair start");
        }
    }

    void mergedResultsNameHostsAndWhatIsDown()
    {
        {
            const RecordedCase bench("gzipped-results");
            const std::string out =
                RecordedCase::run("report --from case/kafka-1.jsonl.gz case/kafka-2.jsonl.gz case/kafka-3.jsonl.gz")
                    .out;
            QVERIFY2(mentions(out, "On kafka-1\n") && !mentions(out, ".gz"), out.c_str());
        }
        const RecordedCase bench("merged-host3-down");
        const std::string out =
            RecordedCase::run("report --json --from case/host1.jsonl case/host2.jsonl case/host3.jsonl").out;
        QVERIFY2(mentions(out, "without broker 3"), out.c_str());
        QVERIFY2(mentions(out, " - --repaired pay-0 --repaired users-0\""), out.c_str());
    }

    /// The host has chosen it without the other replicas.
    void mergedResultsTakeOverNoRepair()
    {
        const DemoCase bench;
        const std::string result = std::regex_replace(
            DemoCase::run("check case --jsonl").out, std::regex("seglens repair "), "seglens repair --chosen-by-host ");
        QVERIFY(mentions(result, "--chosen-by-host"));
        test::writeFile("host.jsonl", test::ofText(result));
        const std::string steps = DemoCase::run("report --json --from host.jsonl").json()["steps"].dump();
        QVERIFY2(mentions(steps, "--partition orders-0 --lossless") && !mentions(steps, "--accept-loss"),
                 steps.c_str());
        QVERIFY2(!mentions(steps, "--chosen-by-host") && mentions(steps, "seglens check "), steps.c_str());
    }
};

QTEST_GUILESS_MAIN(TestRepairOrder)
#include "tst_repair_order.moc"
