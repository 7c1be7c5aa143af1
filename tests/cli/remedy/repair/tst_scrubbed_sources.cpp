// The filler of a scrubbed copy never becomes records, however the copy has travelled.

#include <QTest>

#include "tests/cli/case_steps.h"

using namespace test;
namespace fs = std::filesystem;

class TestScrubbedSources : public QObject {
    Q_OBJECT

    static constexpr const char* kLog = "/orders-0/00000000000000000000.log";

    static CliRun run(const std::string& line) { return StepBench::run(line); }

    static void corrupt(const std::string& log)
    {
        std::vector<std::byte> bytes = readFile(log);
        bytes.at(bytes.size() - 3) ^= std::byte{0x5a};
        writeFile(log, bytes);
    }

    static bool isRefused(const std::string& line)
    {
        const CliRun done = run(line + " --yes");
        return done.exitCode == 4 && mentions(done.err, "scrubbed");
    }

private Q_SLOTS:
    void noRepairCopiesFiller_data()
    {
        QTest::addColumn<bool>("old");
        QTest::newRow("marked") << false;
        QTest::newRow("0.2.0") << true;
    }
    void noRepairCopiesFiller()
    {
        QFETCH(bool, old);
        const StepBench bench;
        copyTree(fixture("adoption/stages") + "/old", "case");
        copyTree(fixture("adoption/stages") + "/prepared", "new");
        QCOMPARE(run("scrub case/kafka-2 -o written").exitCode, 0);
        // Neither keeps extended attributes.
        fs::copy(old ? fixture("adoption/scrubbed-by-0.2.0") : "written", "copy", fs::copy_options::recursive);
        fs::create_directories("one/orders-0");
        fs::copy("copy/orders-0", "one/orders-0");
        fs::create_directory("file");
        fs::copy(std::string("copy") + kLog, "file");

        corrupt(std::string("case/kafka-1") + kLog);
        const std::vector<std::byte> before = readFile(std::string("case/kafka-1") + kLog);
        QVERIFY(isRefused("repair case/kafka-1/orders-0 --replica copy"));
        QVERIFY(isRefused("repair case/kafka-1/orders-0 --replica one/orders-0"));
        QVERIFY(isRefused("repair case/kafka-1/orders-0 --replica file/00000000000000000000.log"));
        QVERIFY(isRefused("place one/orders-0 case/kafka-1/orders-0"));
        QVERIFY(isRefused("place new --adopt copy"));
        QVERIFY(isRefused("place new --adopt one/orders-0"));
        QVERIFY(isRefused("place new --adopt case/kafka-3 --adopt copy"));

        QVERIFY(mentions(run("check --verbose case/kafka-1 copy").out, "was scrubbed"));
        run("repair case/kafka-1 copy --yes");
        QVERIFY(readFile(std::string("case/kafka-1") + kLog) == before);

        QCOMPARE(run("repair case/kafka-1 copy case/kafka-3 --yes").exitCode, 0);
        QVERIFY(readFile(std::string("case/kafka-1") + kLog) == readFile(std::string("case/kafka-3") + kLog));
    }

    void aCaseOfScrubbedCopiesIsCompared()
    {
        const StepBench bench;
        copyTree(fixture("adoption/stages") + "/old", "case");
        corrupt(std::string("case/kafka-1") + kLog);
        QCOMPARE(run("scrub case -o copies").exitCode, 0);
        QCOMPARE(StepBench::problems("copies").at(0).at("title"), StepBench::problems("case").at(0).at("title"));
        QCOMPARE(run("repair copies --yes").exitCode, 0);
        QVERIFY(readFile(std::string("copies/kafka-1") + kLog) == readFile(std::string("copies/kafka-3") + kLog));
    }
};

QTEST_APPLESS_MAIN(TestScrubbedSources)
#include "tst_scrubbed_sources.moc"
