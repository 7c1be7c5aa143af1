// What the Records page leaves out, and says so: deleted records, missing offsets, and other replicas.

#include <QPushButton>

#include "tests/support/fixtures.h"
#include "tests/ui/explorer.h"
#include "ui/widgets/banner.h"

using namespace Qt::StringLiterals;
using Records = ui::RecordListModel;

class TestLeftOutRecords : public QObject {
    Q_OBJECT

    static QString purgedPartition()
    {
        return QString::fromStdString(test::fixture("account/cleaned-and-purged")) +
               u"/cleaned-and-purged/data/people-0"_s;
    }

    static void openRecords(test::Explorer& page, const QString& path)
    {
        page.open(path);
        page.press(Qt::Key_2, Qt::ControlModifier);
    }

private Q_SLOTS:
    /// DeleteRecords has removed the first 60 of 100 records.
    void aSwitchShowsTheDeletedRecords()
    {
        test::Explorer page;
        openRecords(page, purgedPartition());
        auto* const view = page.child<ui::LogView>();
        QCOMPARE(page.countText(), u"40 records"_s);
        QVERIFY(view->readingText().contains(u"60 offsets (0 to 59)"));
        QCOMPARE(page.offset(), 60);
        page.records()->setFocus();
        QCOMPARE(page.exported(u"Export All"_s, page.demo() + u"-live.csv"_s).count('\r'), 1 + 40);

        page.click(page.child<QPushButton>(u"log.deleted"_s));
        QCOMPARE(page.countText(), u"100 records"_s);
        QVERIFY(view->model().index(59, Records::Value).data().toString().startsWith(u"[deleted]"));
        QVERIFY(!view->model().index(60, Records::Value).data().toString().startsWith(u"[deleted]"));
        page.records()->setFocus();
        QCOMPARE(page.exported(u"Export All"_s, page.demo() + u"-all.csv"_s).count(",true\r\n"), 60);
    }

    void goingToADeletedRecordTurnsTheSwitchOn()
    {
        test::Explorer page;
        openRecords(page, purgedPartition());
        page.enter(Qt::Key_G, u"7"_s);
        QVERIFY(page.child<QPushButton>(u"log.deleted"_s)->isChecked());
        QCOMPARE(page.records()->currentIndex().siblingAtColumn(Records::LogOffset).data().toString(), u"7"_s);
    }

    /// After an unclean election, broker 2 wrote 20 records from offset 150 on. Broker 1 still has its 300 from there.
    void theRecordsOfADivergedReplicaAreNamed()
    {
        test::Explorer page;
        openRecords(page, QString::fromStdString(test::fixture("known/diverged-longest-replica")));
        QVERIFY(page.child<ui::Banner>(u"log.leftOut"_s)->text().contains(u"has up to 300 records"));
        page.enter(Qt::Key_F, u"offset >= 0"_s);
        QCOMPARE(page.countText(), u"170 matches"_s);
    }

    /// The mirror has 3 records, and each replica of the original 10.
    void aMirroredTopicIsNoReplica()
    {
        test::Explorer page;
        const QString hosts = page.demo() + u"-mirrored"_s;
        const auto writeBroker = [&hosts](const std::string& node, const std::string& clusterId, int records) {
            test::PartitionBuilder builder("t");
            builder.segment().records(records);
            test::FileMap files = builder.files();
            files["meta.properties"].clear();
            test::putText(files["meta.properties"], "version=1\nnode.id=" + node + "\ncluster.id=" + clusterId + '\n');
            test::writeFiles(hosts.toStdString() + "/kafka-" + node, files);
        };
        writeBroker("1", "AAAAAAAAAAAAAAAAAAAAAg", 10);
        writeBroker("2", "AAAAAAAAAAAAAAAAAAAAAw", 3);
        writeBroker("3", "AAAAAAAAAAAAAAAAAAAAAg", 10);

        openRecords(page, hosts);
        page.enter(Qt::Key_F, u"offset >= 0"_s);
        QCOMPARE(page.countText(), u"13 matches"_s);
    }

    void aTopicNamesItsMissingOffsets()
    {
        test::PartitionBuilder builder("t");
        for (int i = 0; i < 3; ++i) {
            builder.segment().records(10);
        }
        test::FileMap files = builder.files();
        files.erase(builder.path(10, ".log"));
        test::PartitionBuilder second("t", 1);
        second.rootFiles(false).segment().records(1);
        files.merge(second.files());

        test::Explorer page;
        const QString data = page.demo() + u"-with-hole"_s;
        test::writeFiles(data.toStdString(), files);
        openRecords(page, data);
        QVERIFY(page.child<ui::Banner>(u"log.leftOut"_s)->text().contains(u"offsets 10 to 19: 10 missing"));
    }
};

QTEST_MAIN(TestLeftOutRecords)
#include "tst_left_out_records.moc"
