// Runs the printed steps for a disk with unreadable pages. The files are those of real brokers, so the bytes that the
// steps must end with are known.

#include <QTest>

#include <fstream>

#include "core/io/path_status.h"
#include "tests/cli/case_steps.h"
#include "tests/support/failing_pages.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

constexpr const char* kFirstLog = "/00000000000000000000.log";

/// Any write changes these, even that of a .lock which is removed again.
std::map<std::string, core::FileStamp> stampsBelow(const std::string& dir)
{
    std::map<std::string, core::FileStamp> stamps{{dir, core::stampOf(dir)}};
    for (const auto& entry : fs::recursive_directory_iterator(dir)) {
        stamps[entry.path()] = core::stampOf(entry.path());
    }
    return stamps;
}

/// A restored segment can have the name that another replica gave it.
std::string wholeLogIn(const std::string& dir)
{
    std::string bytes;
    for (const auto& [path, stamp] : stampsBelow(dir)) {
        if (path.ends_with(".log")) {
            bytes += asText(readFile(path));
        }
    }
    return bytes;
}

/// Returns the arguments of the step that runs this verb, with `new` as the folder that the user chooses.
std::string printedCall(const Json& steps, const std::string& verb)
{
    for (const Json& step : steps) {
        const std::string command = step.at("command").is_null() ? "" : step.at("command");
        if (const std::size_t at = command.find("seglens " + verb); at != std::string::npos) {
            const QString call = QString::fromStdString(command.substr(at)).section(u' ', 1);
            return QString(call).replace(QStringLiteral("NEW_DIR"), QStringLiteral("new")).toStdString();
        }
    }
    return "missing";
}

bool areShortSteps(const Json& steps)
{
    return std::ranges::all_of(steps, [](const Json& step) {
        const std::string text = step.at("text");
        return std::ranges::count(text, ' ') < 35;
    });
}

Json stepsOfCheck(const std::string& call)
{
    return StepBench::run(call + " --json").json().at("steps");
}

} // namespace

class TestFailingDiskSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anIntactReplicaLosesNothing_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<unsigned>("page");
        QTest::newRow("markers") << "payments-0/00000000000000000000.log" << 20U;
        QTest::newRow("last batch") << "payments-0/00000000000000000000.log" << 75U;
        QTest::newRow("compacted") << "prices-0/00000000000000002020.log" << 2U;
        QTest::newRow("metadata log") << "__cluster_metadata-0/00000000000000000000.log" << 3U;
        QTest::newRow("index") << "payments-0/00000000000000000000.index" << 0U;
        QTest::newRow("checkpoint") << "recovery-point-offset-checkpoint" << 0U;
    }

    void anIntactReplicaLosesNothing()
    {
        QFETCH(QString, file);
        QFETCH(unsigned, page);
        const StepBench bench;
        const std::string healthy = fixture("drills/healthy");
        const std::string original = healthy + "/kafka-1";
        copyNodes(healthy, "case", {"payments-0", "prices-0"});
        const auto before = stampsBelow("case/kafka-1");
        const FailingPages bad("case/kafka-1/" + file.toStdString(), {page});

        const Json steps = stepsOfCheck("check case");
        QVERIFY2(areShortSteps(steps) && !mentions(steps.dump(), "ddrescue"), steps.dump().c_str());
        const CliRun copied = StepBench::run(printedCall(steps, "salvage"));
        QVERIFY2(copied.exitCode == 3 && mentions(copied.out, "Written to"), copied.err.c_str());
        QCOMPARE(StepBench::followRepairs(stepsOfCheck(printedCall(steps, "check"))), "");

        QVERIFY(stampsBelow("case/kafka-1") == before);
        for (const std::string dir : {"/payments-0", "/prices-0", "/__cluster_metadata-0"}) {
            QVERIFY2(wholeLogIn("new" + dir) == wholeLogIn(original + dir), dir.c_str());
        }
    }

    void theOnlyBrokerGoesOnFromTheCopy()
    {
        const StepBench bench;
        copyTree(sourceDir() + "/resources/demo", "old");
        const FailingPages bad("old/orders-0/00000000000000000554.log", {2});

        // The whole log dir moves, although only a partition was asked about.
        const Json steps = stepsOfCheck("check old/orders-0");
        QCOMPARE(printedCall(steps, "salvage"), "salvage old -o new --keep-corrupt --yes");
        QCOMPARE(StepBench::run("check old --json").json().at("startPermission").at("state"), "unsafe");
        StepBench::run(printedCall(steps, "salvage"));

        // The loss was announced, so it is no news. The demo's wrong index is left.
        const Json checked = StepBench::run(printedCall(steps, "check") + " --json").json();
        QVERIFY2(!mentions(checked.at("steps").dump(), "--accept-loss"), checked.at("steps").dump().c_str());
        QCOMPARE(checked.at("followUps").at(0).at("affected").at(0).at("partition"), "orders-0");
        const Json preview = StepBench::run(printedCall(steps, "preview") + " --json").json();
        QCOMPARE(preview.at("startPermission").at("state"), "safe");
    }

    void whatAnotherBrokerHasIsNotGivenUpWithTheDisk()
    {
        const StepBench bench;
        copyNodes(fixture("drills/healthy"), "case", {"payments-0"});
        const FailingPages bad("case/kafka-1/payments-0/00000000000000000000.log", {20});

        StepBench::run("salvage case/kafka-1 -o new --keep-corrupt --yes");
        const CliRun alone = StepBench::run("check new --json");
        QCOMPARE(alone.exitCode, 1);
        QVERIFY(!alone.json().contains("followUps"));
    }

    void aSectorThatReadsAgainCostsNoCorruptBatch()
    {
        const StepBench bench;
        copyTree(sourceDir() + "/resources/demo", "old");
        const std::string log = "old/orders-0/00000000000000000554.log";
        auto bytes = readFile(log);
        bytes.at(20'000) ^= std::byte{1};
        writeFile(log, bytes);

        const Json steps = [&log] {
            const FailingPages weak(log, {2});
            return stepsOfCheck("check old");
        }();
        QCOMPARE(StepBench::run(printedCall(steps, "salvage")).exitCode, 0);
        QCOMPARE(std::system("diff -r old new"), 0);
    }

    void noRepairWritesToTheDisk()
    {
        const StepBench bench;
        copyTree(sourceDir() + "/resources/demo", "old");
        fs::remove("old/prices-0/00000000000000000000.index");
        const auto before = stampsBelow("old");
        const FailingPages bad("old/orders-0/00000000000000000554.log", {2});

        for (const std::string call : {"repair old", "rebuild old", "truncate old/orders-0 --to-offset 1000"}) {
            const CliRun refused = StepBench::run(call + " --yes");
            QVERIFY2(refused.exitCode == 3 && mentions(refused.err, "seglens check"), (call + refused.err).c_str());
            QVERIFY2(stampsBelow("old") == before, call.c_str());
        }
    }

    void reportsHaveTheStepsForTheHost()
    {
        const StepBench bench;
        copyNodes(fixture("drills/healthy"), "disk", {"payments-0"});
        const std::string logDir = fs::canonical("disk/kafka-1");
        std::ofstream("server.properties") << "node.id=1\nprocess.roles=broker,controller\nlog.dirs=" << logDir << '\n';
        const FailingPages many(logDir + "/payments-0" + kFirstLog, {5, 15, 25, 35, 45});
        std::ofstream("host1.jsonl") << StepBench::run("check disk/kafka-1 server.properties --jsonl").out;
        std::ofstream("host2.jsonl") << StepBench::run("check disk/kafka-2 --jsonl").out;

        for (const std::string inputs : {"disk/kafka-1 server.properties -o -", "--from host1.jsonl host2.jsonl"}) {
            const std::string report = StepBench::run("report " + inputs).out;
            const std::size_t copy = report.find("/var/tmp/seglens/seglens salvage " + logDir + " -o NEW_DIR");
            QVERIFY2(copy != std::string::npos && report.find("ddrescue") < copy, report.c_str());
            QVERIFY2(!mentions(report, "seglens repair"), report.c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestFailingDiskSteps)
#include "tst_failing_disk_steps.moc"
