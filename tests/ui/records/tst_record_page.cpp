// The Records page with its bytes and fields, driven by keys and clicks.

#include <QClipboard>
#include <QPushButton>
#include <QScrollBar>
#include <QTreeView>

#include <filesystem>

#include "tests/support/damage.h"
#include "tests/ui/explorer.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/field_note.h"
#include "ui/bytes/fields_panel.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/elided_label.h"
#include "ui/window/status_line.h"

using namespace Qt::StringLiterals;
using Records = ui::RecordListModel;
using test::cells;

namespace {

class Page : public test::Explorer {
public:
    explicit Page(const test::FileMap& files, const QString& below = u"/t-0"_s)
    {
        test::writeFiles((demo() + u"-built"_s).toStdString(), files);
        show(demo() + u"-built"_s + below);
    }
    Page() { show(orders()); }

    void show(const QString& path)
    {
        open(path);
        press(Qt::Key_2, Qt::ControlModifier);
        records()->setFocus();
    }
    ui::LogView& view() { return *child<ui::LogView>(); }
    ui::HexView& hex() { return *child<ui::HexView>(); }
    QTreeView& fields() { return *child<QTreeView>(u"fieldTree"_s); }
    QString fieldsTitle() { return child<ui::ElidedLabel>(u"fields.subtitle"_s)->text(); }
    QString offsets() { return cells(records(), Records::LogOffset); }
    QString current(int column) { return records()->currentIndex().siblingAtColumn(column).data().toString(); }
    QString topOffset() { return view().model().index(records()->firstInView(), Records::LogOffset).data().toString(); }
    bool currentIsInView() { return records()->viewport()->rect().contains(cell(records(), row(), Records::Key)); }
    int row() { return records()->currentIndex().row(); }
    void clickButton(const QString& text)
    {
        const auto buttons = workspace().findChildren<QPushButton*>();
        click(*std::ranges::find(buttons, text, &QPushButton::text));
    }
};

/// Offsets 0 and 1 are committed, 3 and 4 aborted in the next segment, 5 is plain, 7 is open and 8 lies behind it.
test::PartitionBuilder transactions(int partition = 0)
{
    test::PartitionBuilder builder("t", partition);
    builder.segment().producer(5, 0, true).records(2).marker(1, 5, 0).records(2).noProducer().records(1);
    builder.segment().marker(0, 5, 0).producer(6, 0, true).records(1).noProducer().records(1);
    return builder;
}

} // namespace

class TestRecordPage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsTheOutcomeEverywhere()
    {
        Page p(transactions().files());
        QCOMPARE(p.offsets(), u"0 1 2 3 4 5 6 7 8"_s);
        QCOMPARE(cells(p.records(), Records::Transaction),
                 u"committed committed control aborted aborted  control open "_s);
        p.enter(Qt::Key_G, u"4"_s);
        p.click(p.records()->viewport(), Page::cell(p.records(), 3, Records::Key));
        p.press(Qt::Key_Return);
        QVERIFY(p.fields().hasFocus() && p.child<ui::FieldNote>()->text().contains(u"was aborted"));
        p.records()->setFocus();
        p.press(Qt::Key_C, Qt::ControlModifier);
        QTRY_COMPARE(QJsonDocument::fromJson(QApplication::clipboard()->text().toUtf8())[u"transaction"].toString(),
                     u"aborted"_s);
        p.press(Qt::Key_Down, Qt::ShiftModifier);
        p.press(Qt::Key_C, Qt::ControlModifier);
        const QStringList copied = QApplication::clipboard()->text().split(u'\n');
        QVERIFY(copied.size() == 3 && copied[0].contains(u"\tOffset\tTime\tKey\t") &&
                copied[2].contains(u"\taborted\t"));
        QCOMPARE(p.exported(u"Export This Segment"_s, p.demo() + u".csv"_s).count(",aborted"), 2);
        p.enter(Qt::Key_G, u"key:k1"_s);
        QCOMPARE(cells(p.records(), Records::Transaction), u"committed aborted"_s);
    }

    void listsAsAConsumerOrByBatch()
    {
        Page p(transactions().files());
        p.clickButton(u"As read_committed"_s);
        QCOMPARE(p.offsets(), u"0 1 5 7"_s);
        const QString values = cells(p.records(), Records::Value);
        QVERIFY2(values.contains(u"last stable offset") && values.contains(u"offset 7"), qPrintable(values));
        QCOMPARE(p.view().countText(), u"3 records"_s);
        QCOMPARE(p.exported(u"Export All Listed"_s, p.demo() + u".jsonl"_s).count('\n'), 3);
        p.clickButton(u"Batches"_s);
        QCOMPARE(p.offsets(), u"0 – 1 2 3 – 4 5 6 7 8"_s);
        QCOMPARE(cells(p.records(), Records::Transaction), u"committed control aborted  control open "_s);
        for (const int column : {Records::Position, Records::Codec, Records::Producer, Records::Crc}) {
            QVERIFY(!p.records()->isColumnHidden(column));
        }
        p.clickButton(u"As read_committed"_s);
        QVERIFY(p.records()->isColumnHidden(Records::Crc) && !p.records()->isColumnHidden(Records::Key));
    }

    void followsAKeyAProducerOrATransaction()
    {
        Page p(transactions().files());
        p.rightClick(p.records(), 4, Records::Key, u"Follow This Transaction"_s);
        QCOMPARE(p.offsets(), u"3 4 6"_s);
        QCOMPARE(p.current(Records::LogOffset), u"4"_s);
        p.rightClick(p.records(), 1, Records::Key, u"Follow This Producer"_s);
        QCOMPARE(p.offsets(), u"0 1 2 3 4 6"_s);
        p.rightClick(p.records(), 1, Records::Key, u"Follow This Key"_s);
        QCOMPARE(p.offsets(), u"1 4"_s);
        p.enter(Qt::Key_K, u"size = purple"_s);
        QVERIFY(p.view().countText().contains(u"purple") && p.view().countText().contains(u"valid value"));
    }

    void goToAlwaysShowsTheRecord()
    {
        Page p;
        p.enter(Qt::Key_K, u"key = A-13209"_s);
        p.press(Qt::Key_3, Qt::ControlModifier);
        p.enter(Qt::Key_G, u"2500"_s);
        QCOMPARE(p.workspace().page(), u"log"_s);
        QVERIFY(p.view().filterField()->text().isEmpty() && p.currentIsInView());
        QCOMPARE(p.current(Records::LogOffset), u"2,500"_s);
        const QString time = p.current(Records::Time);
        const qint64 ms = p.workspace().selection().current().time->value;
        p.enter(Qt::Key_G, u"1400-1402"_s);
        QCOMPARE(p.offsets(), u"1,400 1,401 1,402"_s);
        p.enter(Qt::Key_G, QString::number(ms));
        QCOMPARE(p.current(Records::Time), time);
    }

    void scrollsThroughMoreThanItHolds()
    {
        test::PartitionBuilder builder("t");
        for (int segment = 0; segment < 3; ++segment) {
            builder.segment().records(1000, 1).records(1000, 1);
        }
        Page p(builder.files());
        p.press(Qt::Key_Home);
        QCOMPARE(p.offset(), 0);
        QScrollBar* const own = p.records()->verticalScrollBar();
        int top = 0;
        for (const int direction : {1, -1}) {
            for (int step = 0; step < 30; ++step) {
                own->setValue(own->value() + direction * 150);
                top += direction * 150;
                p.settle();
                QCOMPARE(p.topOffset().remove(u',').toInt(), top);
                QVERIFY(std::cmp_less_equal(p.view().model().rowCount(), Records::kMaxRows));
            }
        }
        QVERIFY(p.offset() == 0 && p.row() == 0); // scrolling moved nothing
        p.press(Qt::Key_End);
        QVERIFY(p.offset() == 5999 && p.currentIsInView());
        p.press(Qt::Key_F7, Qt::ShiftModifier);
        QTRY_COMPARE(p.current(Records::LogOffset), u"4,000"_s);
        p.press(Qt::Key_Up, Qt::ControlModifier);
        QCOMPARE(p.offset(), 3999);
        QScrollBar* const bar = p.records()->listScrollBar();
        bar->setSliderPosition(bar->maximum() / 4);
        p.idle();
        QCOMPARE(p.topOffset(), u"1,000"_s);
    }

    void bytesAndFieldsFollowTheRow()
    {
        test::PartitionBuilder builder("t");
        builder.segment().records(3).codec(core::CodecId::Lz4).records(3);
        Page p(builder.files());
        p.click(p.records()->viewport(), Page::cell(p.records(), 4, Records::Key));
        QVERIFY(p.child<ui::BytesPanel>()->showsDecompressed());
        QVERIFY(p.fieldsTitle().startsWith(u"record 4 "));
        p.click(p.hex().viewport(), p.hex().cellRect(p.hex().marks().selected.end() + 1).value().center());
        QCOMPARE(p.offset(), 5);
        QCOMPARE(p.row(), 5);
        QCOMPARE(p.child<ui::TimelineCanvas>()->choice().offset, 5);
    }

    void marksTheFlippedByte()
    {
        test::PartitionBuilder builder("t");
        const test::SegmentBuilder& segment = builder.segment().records(1).records(2, 2000).records(1);
        const std::size_t flipped = segment.batches()[1].end() - 10;
        test::FileMap files = builder.files();
        test::flipBit(files[builder.path(0, ".log")], flipped);
        Page p(files);
        QCOMPARE(p.offsets(), u"0 1 – 2 1 2 3"_s);
        QVERIFY(p.current(Records::Batch).contains(u"flipped bit"));
        p.press(Qt::Key_Home);
        p.press(Qt::Key_Down);
        QVERIFY(p.current(Records::Value).contains(u"CRC mismatch"));
        QVERIFY(p.current(Records::Value).contains(u"position %1"_s.arg(segment.batches()[1].pos)));
        QVERIFY((p.hex().marks().wrong == std::vector{ui::ByteSpan{flipped, 1}}) && p.hex().cellRect(flipped));
        const QModelIndex crc = p.fields().model()->index(4, 0, p.fields().model()->index(0, 0));
        QVERIFY(crc.data() == u"crc"_s && p.fields().viewport()->rect().contains(p.fields().visualRect(crc).center()));
    }

    /// The zeroed page leaves offsets 14,235 to 14,248 with their batch header, and 14,272 to 14,279 without.
    void showsAndExportsTheRecordsAroundAZeroedPage()
    {
        Page p;
        p.show(QString::fromStdString(test::fixture("ticket/zero-page") + "/zero-page/dmg/payments-0"));
        p.enter(Qt::Key_K, u"corrupt"_s);
        QCOMPARE(p.exported(u"Export All Listed"_s, p.demo() + u".jsonl"_s).count(R"("crcValid":false)"), 22);

        p.records()->setFocus();
        p.press(Qt::Key_End);
        QVERIFY2(p.fieldsTitle().startsWith(u"record 14,279 ") && p.fieldsTitle().contains(u"unverified"),
                 qPrintable(p.fieldsTitle()));
        p.press(Qt::Key_Up);
        p.press(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QGuiApplication::clipboard()->text().contains(uR"("offset":14278,"timestamp":null)"));
    }

    void listsAllPartitionsInView()
    {
        test::FileMap files = transactions().files();
        files.merge(transactions(1).files());
        Page p(files, {});
        p.enter(Qt::Key_K, u"aborted and key = k1"_s);
        QCOMPARE(cells(p.records(), Records::Partition), u"0 1"_s);
        const QByteArray csv = p.exported(u"Export All Listed"_s, p.demo() + u".csv"_s);
        QVERIFY2(csv.count(",aborted") == 2 && csv.contains("t-0") && csv.contains("t-1"), csv.constData());
        p.click(p.records()->viewport(), Page::cell(p.records(), 1, Records::Key));
        QVERIFY(p.fieldsTitle().startsWith(u"partition 1 · record 4 "));
        p.rightClick(p.records(), 1, Records::Key, u"Follow This Transaction"_s);
        QCOMPARE(p.document().title(), u"t-1"_s);
        QCOMPARE(p.offsets(), u"3 4 6"_s);
    }

    void decodesValuesBySchema()
    {
        Page p;
        const QString logDir = QString::fromStdString(test::fixture("schemas/registry")) + u"/logs"_s;
        p.show(logDir + u"/orders-0"_s);
        p.enter(Qt::Key_K, u"value.state = refunded"_s);
        p.press(Qt::Key_Home);
        QVERIFY(p.current(Records::Value).startsWith(u"id: 9223372036854775807  state: refunded"));
        const QModelIndex state =
            p.fields()
                .model()
                ->match(p.fields().model()->index(0, 0), Qt::DisplayRole, u"state"_s, 1, Qt::MatchRecursive)
                .value(0);
        QCOMPARE(state.siblingAtColumn(1).data().toString(), QString(u'"' + u"refunded"_s + u'"'));
        p.fields().scrollTo(state);
        p.click(p.fields().viewport(), p.fields().visualRect(state).center());
        const ui::ByteSpan span = p.hex().marks().selected;
        QCOMPARE(span.length, 1U);
        p.click(p.hex().viewport(), p.hex().cellRect(span.from - 1).value().center());
        QCOMPARE(p.fields().currentIndex().data().toString(), u"id"_s);
        const QModelIndex value = p.fields().currentIndex().parent();
        QVERIFY(value.siblingAtColumn(1).data().toString().contains(u"Avro shop.Order, schema ID 2"));
        QVERIFY(p.window().statusLine()->selectionText().contains(u"value.id"));
    }

    void loadsASchemaFile()
    {
        test::PartitionBuilder builder("t");
        builder.segment().batch({.records = {{"k", "\x54\x04ok", 1}}}); // 42 and "ok" in Avro
        Page p(builder.files());
        QFile file(p.demo() + u".avsc"_s);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            QByteArray("{'type':'record','name':'R','fields':[{'name':'n','type':'int'},{'name':'s','type':'string'}]}")
                .replace('\'', '"'));
        file.close();
        p.rightClick(p.records()->horizontalHeader()->viewport(), {40, 8}, u"Load Schemas"_s);
        auto* const name = p.child<QFileDialog>()->findChild<QLineEdit*>(u"fileNameEdit"_s);
        name->setText(file.fileName());
        QTest::keyClick(name, Qt::Key_Return);
        QTRY_COMPARE(cells(p.records(), Records::Value), u"n: 42  s: ok"_s);
    }

    void hasRoomAndEnlargesAPane()
    {
        QFont font = QApplication::font(); // how many rows fit depends on it
        font.setFamily(u"DejaVu Sans"_s);
        QApplication::setFont(font);
        Page p;
        p.window().resize(1366, 768);
        p.idle();
        QTRY_VERIFY(p.records()->rowsInView() >= 14);
        QTRY_VERIFY(p.hex().viewport()->height() >= 10 * p.hex().rowHeight());
        QTRY_VERIFY(p.fields().viewport()->height() >= 8 * p.fields().visualRect(p.fields().currentIndex()).height());
        p.press(Qt::Key_M, Qt::ControlModifier);
        QTRY_VERIFY(p.records()->rowsInView() >= 14 && p.view().width() == 1366);
        p.press(Qt::Key_M, Qt::ControlModifier);
        p.hex().setFocus();
        p.press(Qt::Key_M, Qt::ControlModifier);
        QTRY_VERIFY(p.view().showsBytes() && p.view().width() == 1366 && !p.hex().isVisible());
    }

    void theStatusBarNamesTheRecord()
    {
        test::PartitionBuilder builder("t");
        builder.segment().records(3);
        Page p(builder.files());
        p.click(p.records()->viewport(), Page::cell(p.records(), 1, Records::Key));
        p.click(p.hex().viewport(), p.hex().cellRect(p.hex().marks().selected.end() + 1).value().center());
        QVERIFY(p.window().statusLine()->selectionText().startsWith(u"offset 2 "));
    }

    void thePaneBecomesADrawer()
    {
        Page p;
        auto* const handle = p.child<QAbstractButton>(u"pane.handle"_s);
        QVERIFY(p.fields().isVisible() && !handle->isVisible());
        p.window().resize(960, 540); // a usual screen at 200 %
        QTRY_VERIFY(handle->isVisible() && !p.fields().isVisible());
        p.idle();
        const QRect list = p.view().geometry();
        p.click(handle);
        QVERIFY(p.fields().isVisible() && p.hex().isVisible());
        QCOMPARE(p.view().geometry(), list);
        p.click(handle);
        QVERIFY(!p.fields().isVisible());
        p.press(Qt::Key_R, Qt::ControlModifier);
        QVERIFY(p.fields().isVisible() && p.fields().hasFocus());
        p.window().resize(1440, 900);
        QTRY_VERIFY(!handle->isVisible() && p.fields().isVisible() && p.view().width() < 1000);
    }

    void countsLikeKafkasDump()
    {
        Page p;
        const std::filesystem::path root = test::fixture("partitions/transactions");
        int compared = 0;
        for (const auto& dir : std::filesystem::directory_iterator(root / "dump")) {
            qsizetype batches = 0;
            for (const auto& dump : std::filesystem::directory_iterator(dir)) {
                if (dump.path().string().ends_with(".log.txt")) {
                    batches +=
                        QByteArray::fromStdString(test::asText(test::readFile(dump.path()))).count("baseOffset: ");
                }
            }
            if (batches > 1 && compared++ < 2) {
                p.show(QString::fromStdString(root / "data" / dir.path().filename()));
                p.clickButton(u"Batches"_s);
                QCOMPARE(p.view().countText(), u"%L1 batches"_s.arg(batches));
            }
        }
        QVERIFY(compared > 0);
    }
};

QTEST_MAIN(TestRecordPage)
#include "tst_record_page.moc"
