// The window's first screen for paths that are not simply a log dir or a partition.

#include "tests/support/fixtures.h"
#include "tests/ui/window_bench.h"
#include "ui/look/banner.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestShellInput : public QObject {
    Q_OBJECT

    static QString situation(const std::string& name)
    {
        return QString::fromStdString(test::fixture("situations/" + name));
    }

    static void firstScreenSays(const QString& path, const QStringList& phrases)
    {
        test::WindowBench bench;
        bench.open(path);
        const QString screen = bench.window().banner()->text() + bench.window().verdictBar()->accessibleName();
        for (const QString& phrase : phrases) {
            QVERIFY2(screen.contains(phrase), qPrintable(screen));
        }
    }

private Q_SLOTS:
    void situations()
    {
        firstScreenSays(situation("03-volume-of-another-cluster"), {u"different clusters"_s, u"Fails to start"_s});
        firstScreenSays(situation("13-nfs-leftovers"), {u"NFS"_s, u"deleted while still open"_s});
        firstScreenSays(situation("20-redpanda-data-directory"), {u"Redpanda"_s, u"offline_log_viewer"_s});
        firstScreenSays(situation("29-log-dir-below-the-mount") + u"/data-0"_s,
                        {u"log dir kafka-log0"_s, u"No problems found"_s});
        firstScreenSays(situation("30-partitions-of-a-whole-cluster"),
                        {u"3 brokers of one cluster"_s, u"lags behind"_s, u"broker-2/orders-0"_s});
    }

    void groupAndTopicSituations()
    {
        firstScreenSays(situation("06-committed-beyond-the-end"), {u"ends at 42"_s, u"reset it"_s});
        firstScreenSays(situation("09-not-compacted"), {u"180 records for 8 keys"_s, u"segment.ms"_s});
        firstScreenSays(situation("17-offsets-topic-got-more-partitions"), {u"__consumer_offsets-5"_s, u"reset it"_s});
        firstScreenSays(situation("18-json-record-in-an-avro-topic"), {u"payments-sink"_s, u"To skip it"_s});
        firstScreenSays(situation("19-schema-history-lost-its-beginning"), {u"0 to 36"_s, u"retention.ms=-1"_s});
        firstScreenSays(situation("22-group-that-never-committed"), {u"cost-service"_s, u"commit its offsets"_s});
        firstScreenSays(situation("24-share-group-gave-up"), {u"19, 39 of jobs-0"_s, u"Fix the consumer"_s});
        firstScreenSays(situation("25-connect-offsets-with-delete"), {u"Kafka Connect"_s, u"cleanup.policy=compact"_s});
    }

    void aReplicaOpensInItsOwnLogDir()
    {
        test::WindowBench bench;
        bench.open(situation("30-partitions-of-a-whole-cluster") + u"/case-4711"_s);
        bench.document().openPartition(u"broker-2/orders-0"_s);
        bench.settle();
        QVERIFY(bench.document().partition()->highWatermark == core::Offset{26});
        bench.document().goUp();
        bench.settle();
        QCOMPARE(bench.document().glance().partitionDirs.size(), std::size_t{3});
    }

    void aDownloadedFileIsJudgedAlone()
    {
        const QTemporaryDir downloads;
        test::WindowBench bench;
        const QString name = u"00000000000000000019.log"_s;
        QVERIFY(QFile::copy(situation("29-log-dir-below-the-mount") + u"/mount/kafka-log0/orders-0/"_s + name,
                            downloads.filePath(name)));
        QVERIFY(QFile(downloads.filePath(u"invoice.pdf"_s)).open(QIODevice::WriteOnly));
        bench.open(downloads.filePath(name));
        QCOMPARE(bench.document().partition()->files.size(), std::size_t{1});
        QVERIFY(!bench.document().verdict().problem.severity);
        QVERIFY(!bench.document().verdict().action.repairable);
        bench.open(downloads.filePath(u"invoice.pdf"_s));
        QVERIFY(bench.document().failure().contains(u"not a Kafka file"_s));
    }
};

QTEST_MAIN(TestShellInput)
#include "tst_shell_input.moc"
