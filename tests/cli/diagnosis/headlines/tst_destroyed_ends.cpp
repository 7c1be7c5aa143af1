// In zero-tail-saved, a real broker has written offsets up to 6999 to orders-0, and checkpointed a high watermark of
// 6600. The batch with offset 6880 begins at position 423981, and all from 425984 on is zeros. The 2,003 bytes between
// hold its header of 61 bytes and three whole records of 514.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/failing_pages.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

constexpr int kValidBytes = 423'981;
constexpr int kFlushedBytes = 425'984;
constexpr int kWrittenBytes = 486'027;

class PowerFailure : public StepBench {
public:
    /// Zeros follow the kept bytes.
    PowerFailure(int keptBytes, int size)
    {
        copyNodes(fixture("outages/zero-tail-saved") + "/zero-tail-saved", ".", {"orders-0"});
        resize(".log", keptBytes);
        resize(".log", size);
    }

    static void resize(const std::string& suffix, int size)
    {
        fs::resize_file("data/orders-0/00000000000000006060" + suffix, static_cast<std::uintmax_t>(size));
    }

    static std::string check() { return run("check data/orders-0 --source crashed --json").out; }
};

} // namespace

class TestDestroyedEnds : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noTextSavesThem_data()
    {
        QTest::addColumn<int>("keptBytes");
        QTest::addColumn<int>("size");
        QTest::newRow("zeros in a batch") << kFlushedBytes << kWrittenBytes;
        QTest::newRow("zeros after a batch") << kValidBytes << kWrittenBytes;
        QTest::newRow("cut in a batch") << kFlushedBytes << kFlushedBytes;
        QTest::newRow("cut after a batch") << kValidBytes << kValidBytes;
    }

    void noTextSavesThem()
    {
        QFETCH(int, keptBytes);
        QFETCH(int, size);
        const PowerFailure bench(keptBytes, size);
        const bool hasReadable = keptBytes == kFlushedBytes;

        const std::string report = StepBench::run("report data/orders-0 --source crashed -o -").out;
        const std::string plan = StepBench::run("repair data/orders-0 --lossless --dry-run").out;
        for (const std::string& text : {PowerFailure::check(), report, plan}) {
            QVERIFY2(mentions(text, "destroyed offsets 6880 to at least 6999"), text.c_str());
            QCOMPARE(mentions(text, "3 of them can be exported"), hasReadable);
            for (const char* const promise : {"Nothing is lost", "No data is lost", "Saved by", "prevents that"}) {
                QVERIFY2(!mentions(text, promise), promise);
            }
        }
        QVERIFY2(mentions(report, hasReadable ? "Gone: at least 117" : "Gone: at least 120"), report.c_str());
    }

    void aScriptFindsThemAmongTheMissing()
    {
        const PowerFailure bench(kFlushedBytes, kWrittenBytes);
        const Json loss = Json::parse(PowerFailure::check()).at("verdict").at("loss");
        QCOMPARE(loss.at("missing"), 120);
        QCOMPARE(loss.at("partitions").at(0).at("missing").at("ranges").at(0).at("from"), 6880);
    }

    void theHeadlineCountsThem()
    {
        const StepBench bench;
        const std::string files = fixture("outages/zero-tail-saved") + "/zero-tail-saved";
        copyNodes(files, ".", {"orders-0"});
        fs::copy(files + "/server.properties", ".");

        const std::string paths = " data/orders-0 server.properties --source crashed";
        const std::string plan = StepBench::run("repair data server.properties --lossless --dry-run").out;
        QVERIFY2(mentions(plan, " readable, at least 120 lost"), plan.c_str());

        const std::string report = StepBench::run("report -o -" + paths).out;
        for (const std::string& text :
             {StepBench::run("check" + paths).out, StepBench::run("preview" + paths).out, report}) {
            QVERIFY2(mentions(text, "The crash has destroyed at least 120 records of orders-0."), text.c_str());
            QVERIFY2(!mentions(text, "startup discards 20"), text.c_str());
        }
        QVERIFY2(report.find("--filter corrupt --from 6880 --to 6882") < report.find("Start the broker"),
                 report.c_str());
        for (const std::string& text : {StepBench::run("check" + paths).out, report}) {
            QVERIFY2(mentions(text, "seglens-replay orders-0-6880.jsonl --bootstrap-server ") &&
                         mentions(text, " --include-unverified"),
                     text.c_str());
        }
    }

    void anUnreadableEndIsListedButNotDestroyed()
    {
        const PowerFailure bench(kFlushedBytes, kFlushedBytes);
        const FailingPages bad("data/orders-0/00000000000000006060.log",
                               {(kFlushedBytes - 1) / core::systemPageBytes()});
        const std::string answer = PowerFailure::check();
        const Json entry = Json::parse(answer).at("verdict").at("affected").at(0).at("entries").at(0);
        QCOMPARE(entry.at("state"), "unreadable");
        QCOMPARE(entry.at("ranges").at(0).at("to"), 7000);
        QVERIFY2(mentions(answer, entry.at("count").dump() + " records of orders-0") &&
                     !mentions(answer, " destroyed "),
                 answer.c_str());
    }

    void withoutIndexEntries_data()
    {
        QTest::addColumn<int>("keptBytes");
        QTest::addColumn<int>("size");
        QTest::addColumn<QByteArray>("words");
        QTest::newRow("header") << kFlushedBytes << kWrittenBytes << QByteArray("6880 to at least 6899");
        QTest::newRow("only zeros") << kValidBytes << kWrittenBytes << QByteArray("Possibly lost");
        QTest::newRow("unfinished write") << kFlushedBytes << kFlushedBytes << QByteArray("Possibly lost");
    }

    void withoutIndexEntries()
    {
        QFETCH(int, keptBytes);
        QFETCH(int, size);
        QFETCH(QByteArray, words);
        const PowerFailure bench(keptBytes, size);
        PowerFailure::resize(".index", 0);
        PowerFailure::resize(".timeindex", 0);

        const std::string answer = PowerFailure::check();
        QCOMPARE(mentions(answer, "has destroyed"), !words.startsWith("Possibly"));
        QVERIFY(mentions(answer, words.constData()));
    }

    void anIncompleteBatchOnlyOpensTheEnd()
    {
        const PowerFailure bench(kFlushedBytes, kFlushedBytes);
        PowerFailure::resize(".index", 0);
        PowerFailure::resize(".timeindex", 0);

        const std::string answer = PowerFailure::check();
        const Json listed = Json::parse(answer).at("verdict").at("affected").at(0);
        QCOMPARE(listed.at("openEnd"), 6880);
        QVERIFY2(listed.at("entries").empty(), answer.c_str());
        QVERIFY2(!mentions(answer, "Nothing is lost") && !mentions(answer, "No data is lost"), answer.c_str());
        QVERIFY(!mentions(StepBench::run("check data/orders-0 --source live-copy --json").out, "openEnd"));

        writeFile("host.jsonl", ofText(StepBench::run("check data --source crashed --jsonl").out));
        const std::string merged = StepBench::run("report --from host.jsonl --json").out;
        QVERIFY2(mentions(merged, R"("openEnd":6880)"), merged.c_str());
    }
};

QTEST_GUILESS_MAIN(TestDestroyedEnds)
#include "tst_destroyed_ends.moc"
