// Cases in which the figures alone mislead: intact files with a cause to name, and text that looks like a broken batch.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

using namespace test;
namespace fs = std::filesystem;

class TestConclusions : public QObject, StepBench {
    Q_OBJECT

    static constexpr std::int16_t kAbort = 0;
    static constexpr std::int16_t kCommit = 1;
    static constexpr const char* kJunk = "rsync: connection unexpectedly closed\n";

    static CheckAnswer checked(const FileMap& files)
    {
        fs::remove_all("data");
        writeFiles("data", files);
        return CheckAnswer(run("check --json data"));
    }

    static CheckAnswer checkedTicket(const std::string& name)
    {
        return CheckAnswer(runCli({"check", "--json", fixture("ticket/" + name) + '/' + name}));
    }

    static PartitionBuilder twoSegments()
    {
        PartitionBuilder builder;
        builder.segment().records(5).records(5);
        builder.segment(10).records(5).records(5);
        return builder;
    }

private Q_SLOTS:
    void aProducerForEachBatchIsNamed()
    {
        const auto withBatchesEach = [](int batches) {
            PartitionBuilder builder;
            SegmentBuilder& segment = builder.segment();
            for (int id = 0; id < 1200; ++id) {
                segment.producer(id, 0, false);
                for (int batch = 0; batch < batches; ++batch) {
                    segment.records(2);
                }
            }
            return checked(builder.files());
        };
        QCOMPARE(withBatchesEach(1).evidence("producers-short-lived").at("producers"), 1200);
        QVERIFY(!withBatchesEach(2).has("producers-short-lived"));
    }

    void theTotalOfANoteComesBeforeItsFirstPartition()
    {
        PartitionBuilder builder;
        SegmentBuilder& segment = builder.segment();
        for (int id = 0; id < 1200; ++id) {
            segment.producer(id, 0, false).records(1);
        }
        checked(builder.files());
        fs::copy("data/orders-0", "data/orders-1");
        fs::remove("data/.kafka_cleanshutdown"); // no checkpoint lists the second partition
        const std::string producers = run("check data").out;
        QVERIFY2(mentions(producers, "NOTE  2 partitions keep the state of 2,400 short-lived"), producers.c_str());

        // The 12 and 11 closed segments of its two partitions have 33,891,417 bytes.
        const std::string unpurged = runCli({"check", fixture("ticket/repartition-never-purged")}).out;
        QVERIFY2(mentions(unpurged, "take 32.3 MiB of the 36.6 MiB"), unpurged.c_str());
    }

    void aRepartitionTopicThatIsNeverPurgedIsNamed()
    {
        const CheckAnswer answer = checkedTicket("repartition-never-purged");
        QVERIFY(answer.isAllClear());
        QCOMPARE(answer.findings("repartition-not-purged").size(), 2U);
        const Json evidence = answer.evidence("repartition-not-purged");
        QVERIFY(mentions(evidence.at("command"), "\"offset\":" + evidence.at("committedOffset").dump()));
    }

    /// The transaction index has 12 consecutive entries from offset 2010, each of 1,500 records and a marker.
    void aLongAbortedRunIsNamed()
    {
        const Json evidence = checkedTicket("stuck-on-aborted-run").evidence("txn-long-aborted-run");
        QCOMPARE(evidence.at("records"), 18000);
        QCOMPARE(evidence.at("firstOffset"), 2010);
        QCOMPARE(evidence.at("offset"), 2010 + 12 * 1501);
    }

    void aRunWithVisibleRecordsIsNotCalledAborted()
    {
        for (const bool isTransactional : {false, true}) {
            PartitionBuilder builder;
            SegmentBuilder& segment = builder.segment();
            segment.producer(1, 0, true).records(3000, 1);
            segment.producer(2, 0, isTransactional).records(1);
            segment.producer(1, 0, true).records(3000, 1).marker(kAbort, 1, 0);
            if (isTransactional) {
                segment.marker(kCommit, 2, 0);
            }
            QVERIFY(!checked(builder.files()).has("txn-long-aborted-run"));
        }
    }

    void appendedTextIsNoLoss_data()
    {
        QTest::addColumn<int>("segment");
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("closed segment") << 0 << QByteArray(kJunk);
        QTest::newRow("active segment") << 10 << QByteArray(kJunk);
        QTest::newRow("an editor's newline") << 0 << QByteArray("\n");
    }

    void appendedTextIsNoLoss()
    {
        QFETCH(int, segment);
        QFETCH(QByteArray, text);
        const PartitionBuilder builder = twoSegments();
        const std::string log = builder.path(segment, ".log");
        FileMap files = builder.files();
        const auto original = files.at(log);
        std::ranges::copy(ofText(text.toStdString()), std::back_inserter(files.at(log)));

        const CheckAnswer answer = checked(files);
        QCOMPARE(answer.json().at("verdict").at("severity"), "wrong");
        QVERIFY(!mentions(answer.finding("log-garbage-after-good").dump(), "rsync"));
        QVERIFY(mentions(run("records data/" + builder.dir()).out, "plain text"));
        QCOMPARE(followRepairs(answer.steps()), std::string());
        QVERIFY(readFile("data/" + log) == original);
        QVERIFY(problems("data").empty());
    }

    void textBetweenBatchesIsNoLoss()
    {
        PartitionBuilder builder;
        builder.segment().records(5).raw(ofText(kJunk)).records(5);
        builder.segment(10).records(5);
        const CheckAnswer answer = checked(builder.files());
        QCOMPARE(answer.finding("batch-length-huge").at("severity"), "wrong");
        QVERIFY(answer.evidence("batch-length-huge").at("plainTextBytes") == std::string_view(kJunk).size());
    }

    void aDumpIsALossOnlyInThePlaceOfRecords()
    {
        const PartitionBuilder builder = twoSegments();
        FileMap files = builder.files();
        checked(files);
        const std::string dump = run("dump data/" + builder.path(0, ".log")).out;

        FileMap withExtraFile = files;
        withExtraFile[builder.path(20, ".log")] = ofText(dump);
        const CheckAnswer afterTheEnd = checked(withExtraFile);
        QVERIFY(!mentions(afterTheEnd.json().at("incidents").dump(), R"("severity":"loss")"));
        QVERIFY(mentions(afterTheEnd.finding("log-garbage-after-good").dump(), "kafka-dump-log"));

        files.at(builder.path(0, ".log")) = ofText(dump);
        QCOMPARE(checked(files).finding("log-garbage-after-good").at("severity"), "loss");
    }
};

QTEST_APPLESS_MAIN(TestConclusions)
#include "tst_conclusions.moc"
