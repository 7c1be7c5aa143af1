// The window's first screen for paths that are not simply a log dir or a partition.

#include "tests/support/fixtures.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/overview/partitions_view.h"
#include "ui/widgets/banner.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestShellInput : public QObject {
    Q_OBJECT

    static QString situation(const std::string& name)
    {
        return QString::fromStdString(test::fixture("situations/" + name));
    }

private Q_SLOTS:
    void aReplicaOpensInItsOwnLogDir()
    {
        test::WindowBench bench;
        bench.open(situation("30-partitions-of-a-whole-cluster") + u"/case-4711"_s);
        const QModelIndex row = test::partitionRow(bench.window().overview()->topics(), "orders-0");
        const QString lagging =
            row.siblingAtColumn(ui::TopicModel::FirstCell + 1).data(Qt::AccessibleTextRole).toString();
        QVERIFY2(lagging.contains(u"lags") && lagging.contains(u"broker-1/orders-0"), qPrintable(lagging));
        bench.document().openPartition(u"broker-2/orders-0"_s);
        bench.settle();
        QVERIFY(bench.document().partition()->highWatermark == core::Offset{26});
        QCOMPARE(ui::Checks::of(bench.document()).verdict().problem.id, "replica-behind");
        bench.document().goUp();
        bench.settle();
        QCOMPARE(bench.document().glance().partitionDirs.size(), std::size_t{3});
    }

    void aPartitionKeepsTheProblemThatTheOverviewShows()
    {
        // Copied weeks later, so only __transaction_state, on the other disk, shows that the transactions hang.
        const QTemporaryDir copy;
        const QString logs = copy.filePath(u"logs"_s);
        test::copyTree(test::fixture("internal/4.4.0-transactions"), logs.toStdString());
        for (QDirIterator each(logs, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
            QFile file(each.next());
            QVERIFY(file.open(QIODevice::ReadOnly) &&
                    file.setFileTime(QDateTime::fromSecsSinceEpoch(1'797'724'800), QFile::FileModificationTime));
        }
        test::WindowBench bench;
        bench.open(logs);
        bench.document().openPartition(u"data1/broken-0"_s);
        bench.settle();
        QCOMPARE(ui::Checks::of(bench.document()).verdict().problem.id, "txn-open-hanging");
        QCOMPARE(ui::Checks::of(bench.document()).verdict().problem.rating, core::Rating::Degraded);

        bench.open(logs + u"/data1/broken-0"_s);
        const std::string unchecked = core::english(ui::Checks::of(bench.document()).verdict().notChecked.back());
        QVERIFY2(unchecked.find("hanging") != std::string::npos, unchecked.c_str());
    }

    void noPartitionIsHealthyWithoutItsCheckpoints()
    {
        test::WindowBench bench;
        QVERIFY(QFile::resize(bench.demo() + u"/replication-offset-checkpoint"_s, 65 << 20));
        bench.open(bench.demo());
        const ui::TopicModel& rows = bench.window().overview()->topics().model();
        QVERIFY(
            std::ranges::all_of(rows.topics(), [](const ui::ListedTopic& each) { return each.problem != nullptr; }));
        const QModelIndex first = rows.index(0, ui::TopicModel::Name);
        QVERIFY(!rows.match(first, Qt::AccessibleTextRole, u"checkpoint"_s, 1, Qt::MatchContains).isEmpty());
    }

    void aDownloadedFileIsJudgedAlone()
    {
        const QTemporaryDir downloads;
        test::WindowBench bench;
        const QString name = u"00000000000000000019.log"_s;
        QVERIFY(QFile::copy(situation("29-log-dir-below-the-mount") + u"/mount/kafka-log0/orders-0/"_s + name,
                            downloads.filePath(name)));
        QFile invoice(downloads.filePath(u"invoice.pdf"_s));
        QVERIFY(invoice.open(QIODevice::WriteOnly) && invoice.write("%PDF-1.7\n") > 0 && invoice.flush());
        bench.open(downloads.filePath(name));
        QCOMPARE(bench.document().partition()->files.size(), std::size_t{1});
        QVERIFY(!ui::Checks::of(bench.document()).verdict().problem.severity);
        QVERIFY(ui::Checks::of(bench.document()).verdict().action.advice != core::Advice::RepairFirst);
        bench.open(downloads.filePath(u"invoice.pdf"_s));
        QVERIFY(bench.document().failure().contains(u"not a Kafka file"_s));
    }
};

QTEST_MAIN(TestShellInput)
#include "tst_shell_input.moc"
