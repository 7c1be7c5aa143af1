// Find, filters, sorting, menus, export, the side panel and follow mode, driven by keys and clicks.

#include <QClipboard>
#include <QPushButton>
#include <QRegularExpression>
#include <QSettings>
#include <QTabBar>
#include <QToolTip>
#include <QTreeView>

#include "tests/support/paths.h"
#include "tests/ui/explorer.h"
#include "tests/ui/window/painted_text.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/field_note.h"
#include "ui/bytes/fields_panel.h"
#include "ui/bytes/hex_minimap.h"
#include "ui/bytes/hex_view.h"
#include "ui/document/checks.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/records/follow_bar.h"
#include "ui/timeline/match_lane.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/banner.h"

using namespace Qt::StringLiterals;

using Records = ui::RecordListModel;
using test::cells;
using test::Explorer;

class TestExplore : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void findsInAllSegments()
    {
        Explorer e;
        e.press(Qt::Key_3, Qt::ControlModifier); // a page without a filter of its own
        e.enter(Qt::Key_F, u"K1"_s);
        QCOMPARE(e.countText(), u"4 matches"_s);
        QCOMPARE(e.child<ui::MatchLane>()->offsets(), (std::vector<std::int64_t>{1, 3, 8, 11}));
        e.press(Qt::Key_F3, Qt::ShiftModifier);
        QCOMPARE(e.offset(), 11);
        e.press(Qt::Key_1, Qt::ControlModifier);
        e.press(Qt::Key_F3);
        QCOMPARE(e.offset(), 1);
        e.press(Qt::Key_F3);
        QCOMPARE(e.offset(), 3);
        e.enter(Qt::Key_G, u"re:^k[23]"_s);
        QCOMPARE(e.offset(), 4);
        e.sortBy(e.records(), Records::Key);
        QCOMPARE(cells(e.records(), Records::LogOffset), u"4 9 5"_s);
        e.enter(Qt::Key_F, u"re:("_s);
        QVERIFY(e.countText().contains(u"regular expression"));
        QVERIFY(!e.child<ui::MatchLane>()->isVisible());
        e.workspace().pages().find(u"data"_s); // as a filter, it would match every record
        e.idle();
        QCOMPARE(e.countText(), u"0 matches"_s);
        e.press(Qt::Key_1, Qt::ControlModifier);
        e.window().showPage(u"find"_s);
        QCOMPARE(e.workspace().page(), u"log"_s);
    }

    void saysHowTheFilterWasUnderstood()
    {
        Explorer e;
        const auto* const view = e.child<ui::LogView>();
        auto* const useOther = e.child<QPushButton>(u"log.otherReading"_s);
        e.enter(Qt::Key_F, u"n: 1"_s);
        QCOMPARE(e.countText(), u"4 matches"_s);
        QCOMPARE(view->readingText(), QString());
        e.enter(Qt::Key_F, u"n = 1 and offset > 3"_s);
        QVERIFY2(view->readingText().startsWith(u"Understood as the field “n = 1”"), qPrintable(view->readingText()));
        QVERIFY(!useOther->isVisible());

        e.enter(Qt::Key_F, u"k[23]"_s);
        QVERIFY2(e.countText().endsWith(u"did you mean “re:k[23]”?"), qPrintable(e.countText()));
        QVERIFY(useOther->isVisible());
        e.click(useOther);
        QCOMPARE(view->filterField()->text(), u"re:k[23]"_s);
        QCOMPARE(e.countText(), u"3 matches"_s);
        QVERIFY(!useOther->isVisible());
    }

    void admitsAnIncompleteSearch()
    {
        Explorer e;
        QFile::remove(e.logPath(10));
        e.enter(Qt::Key_G, u"key:k1"_s);
        QCOMPARE(e.countText(), u"3 matches; some data could not be read"_s);
        e.enter(Qt::Key_F, u"key = nobody"_s);
        QVERIFY2(e.countText().contains(u"Choose Bytes"), qPrintable(e.countText()));
    }

    void aStoppedFilterDoesNotDenyAMatch()
    {
        Explorer e;
        e.workspace().pages().filterLog(u"key = k4"_s);
        e.idle();
        ui::RecordListModel& model = e.child<ui::LogView>()->model();
        model.reset(ui::RecordListModel::Listing(model.listing()));
        model.seek([](const core::RecordList&, const core::RunContext& context) {
            while (!context.stopRequested()) { // a log that takes as long as the user waits
                QThread::msleep(1);
            }
            return core::ListPlace();
        });
        ui::Jobs::of(e.document()).stopAll();
        e.idle();
        QVERIFY2(e.records()->accessibleDescription().startsWith(u"Stopped before"),
                 qPrintable(e.records()->accessibleDescription()));
        e.press(Qt::Key_K, Qt::ControlModifier);
        e.press(Qt::Key_Return);
        QCOMPARE(cells(e.records(), Records::LogOffset), u"6"_s);
        e.enter(Qt::Key_K, u"key = k5"_s);
        QCOMPARE(e.records()->accessibleDescription(), u"No record matches the filter."_s);
    }

    void filtersAndSorts()
    {
        Explorer e;
        e.sortBy(e.records(), Records::Key);
        e.sortBy(e.records(), Records::Key);
        QCOMPARE(cells(e.records(), Records::LogOffset), u"6 5 9 4 11 8 3 1 10 7 2 0"_s);
        e.rightClick(e.records(), 2, Records::Key, u"Follow This Key"_s);
        QCOMPARE(cells(e.records(), Records::LogOffset), u"9 4"_s);
        e.sortBy(e.records(), Records::Key);
        QCOMPARE(cells(e.records(), Records::LogOffset), u"4 9"_s);
    }

    void menusCopyWholeValues()
    {
        Explorer e;
        e.enter(Qt::Key_G, u"3"_s);
        e.rightClick(e.records(), 4, Records::Value, u"Copy Value"_s);
        QTRY_COMPARE(QApplication::clipboard()->text().toStdString(), Explorer::value(2));
        QHelpEvent hover(QEvent::ToolTip, Explorer::cell(e.records(), 3, Records::Value), {});
        QApplication::sendEvent(e.records()->viewport(), &hover);
        QVERIFY(QToolTip::text().contains(u"&lt;b&gt;"));
        e.enter(Qt::Key_G, u"@0"_s);
        auto* const hex = e.child<ui::HexView>();
        e.click(hex->viewport(), hex->cellRect(0).value().center());
        e.rightClick(hex->viewport(), hex->cellRect(16).value().center(), u"Copy as Hex"_s);
        QTRY_COMPARE(QApplication::clipboard()->text().trimmed(), u"02"_s);
        auto* const fields = e.child<QTreeView>(u"fieldTree"_s);
        e.rightClick(fields->viewport(), fields->visualRect(fields->currentIndex()).center(), u"Use as Filter"_s);
        QCOMPARE(e.child<ui::LogView>()->countText(), u"12 matches"_s);
    }

    void exportsOutsideTheDataOnly()
    {
        Explorer e;
        e.enter(Qt::Key_G, u"2"_s);
        e.click(e.records()->viewport(), Explorer::cell(e.records(), 3, Records::Key));
        e.press(Qt::Key_Down, Qt::ShiftModifier);
        const QByteArray csv = e.exported(u"Export Selected"_s, e.demo() + u".csv"_s);
        QVERIFY2(csv.count('\n') == 3 && csv.contains("\n3,") && csv.contains("\n4,"), csv.constData());
        e.enter(Qt::Key_G, u"key:k1"_s);
        const auto lines = e.exported(u"Export All"_s, e.demo() + u".jsonl"_s).trimmed().split('\n');
        QCOMPARE(lines.size(), 4);
        QCOMPARE(QJsonDocument::fromJson(lines.last())[u"value"].toString().toStdString(), Explorer::value(1));
        QCOMPARE(e.exported(u"Export All"_s, e.dir() + u"/x.csv"_s), "absent");
        QVERIFY(e.window().banner()->text().contains(u"opened directory"));
    }

    void showsTheWholeRecordAndInspectsBytes()
    {
        Explorer e;
        auto* const fields = e.child<ui::FieldsPanel>();
        e.enter(Qt::Key_G, u"10"_s);
        e.click(e.records()->viewport(), Explorer::cell(e.records(), 11, Records::Key));
        e.press(Qt::Key_Return);
        e.press(Qt::Key_End);
        QCOMPARE(fields->tree()->currentIndex().data().toString(), u"pad"_s);
        QVERIFY(e.child<ui::FieldNote>()->text().contains(u"&lt;b&gt;"_s + QString(500, u'x') + u"end"_s));
        e.press(Qt::Key_Up);
        e.press(Qt::Key_Up);
        e.press(Qt::Key_C, Qt::ControlModifier);
        QTRY_COMPARE(QApplication::clipboard()->text().toStdString(), Explorer::value(1));
        e.enter(Qt::Key_G, u"@27"_s); // baseTimestamp
        e.press(Qt::Key_4, Qt::ControlModifier | Qt::ShiftModifier);
        const QString values = cells(e.child<ui::RowTable>(u"inspectorTable"_s), 1);
        QVERIFY2(values.contains(u" 1700000000000 ") && values.contains(u"2023-11-14 22:13:20"), qPrintable(values));
    }

    void followsAppendsTruncationAndRolls()
    {
        Explorer e;
        const test::SegmentBuilder original = e.active;
        e.press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        const auto tail = [&e] { return cells(e.records(), Records::LogOffset).section(u' ', 10); };
        e.write(e.active.records(3));
        QTRY_COMPARE(tail(), u"10 11 12 13 14"_s);
        e.idle();
        QCOMPARE(e.offset(), 14);
        e.click(e.records()->viewport(), Explorer::cell(e.records(), 10, Records::Key));
        e.write(e.active.records(1));
        QTRY_COMPARE(tail(), u"10 11 12 13 14 15"_s);
        QTRY_COMPARE(e.child<ui::LogView>()->countText(), u"16 records"_s);
        e.write(original);
        QTRY_COMPARE(tail(), u"10 11"_s);
        e.idle();
        QCOMPARE(e.offset(), 10);
        e.write(test::SegmentBuilder(12).records(4));
        QTRY_COMPARE(tail(), u"10 11 12 13 14 15"_s);
        const QString events = e.child<ui::FollowBar>()->accessibleName();
        const QRegularExpression truncatedThenRolled(uR"(^\D*truncated\D+16\D+12\D+segment\D+12\b)"_s);
        QVERIFY2(events.contains(truncatedThenRolled), qPrintable(events));
        e.click(e.child<QPushButton>(u"log.follow"_s));
        QVERIFY(!ui::Following::of(e.document()).isOn());
    }

    void logShowsTheOffsetOfAnIndexFinding()
    {
        Explorer e;
        e.open(e.orders());
        QVERIFY(e.workspace().selection().current().file.endsWith(u".index"));
        e.press(Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(e.records()->currentIndex().siblingAtColumn(Records::LogOffset).data().toString(), u"1,981"_s);
        QVERIFY(e.child<ui::BytesPanel>()->pathText().endsWith(u"record 1,981"));
        QCOMPARE(e.child<ui::TimelineCanvas>()->choice().offset, 1981);
        e.press(Qt::Key_Left, Qt::AltModifier);
        QVERIFY(e.workspace().selection().current().file.endsWith(u".index"));
    }

    void aRollKeepsMatchesAndTabs()
    {
        Explorer e;
        e.press(Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
        e.enter(Qt::Key_G, u"key:k1"_s);
        e.press(Qt::Key_F3);
        const int tabs = e.workspace().tabs()->count();
        e.press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        e.write(test::SegmentBuilder(12).records(4));
        QTRY_COMPARE(cells(e.records(), Records::LogOffset), u"1 3 8 11 13"_s);
        QCOMPARE(e.workspace().tabs()->count(), tabs);
        QTRY_COMPARE(e.offset(), 13); // the newest match
    }

    void followingChecksAgainWhenMissingRecordsReturn()
    {
        Explorer e;
        test::PartitionBuilder builder("t");
        test::SegmentBuilder& segment = builder.highWatermark(5).segment().records(3);
        QVERIFY(QDir(e.dir()).removeRecursively());
        test::writeFiles(QFileInfo(e.dir()).path().toStdString(), builder.files());
        e.open(e.dir());
        const auto missing = [&e] {
            return std::ranges::count(ui::Checks::of(e.document()).findings(), "ck-hw-beyond-leo", &core::Finding::id);
        };
        QCOMPARE(missing(), 1);
        e.press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        e.write(segment.records(2));
        QTRY_VERIFY(e.window().isLoaded() && missing() == 0);
    }

    void anExportOutlivesReloadAndNavigation()
    {
        Explorer e;
        e.write(e.active.records(20'000, 1));
        e.enter(Qt::Key_G, u"filter:data"_s);
        connect(&ui::Jobs::of(e.document()), &ui::Jobs::started, &e.document(), [&e](const ui::JobHandle* job) {
            if (job->title() == u"Exporting records") {
                e.document().reload();
                e.document().openPartition({});
            }
        });
        QCOMPARE(e.exported(u"Export All"_s, e.demo() + u".jsonl"_s).count('\n'), 20'012);
        e.press(Qt::Key_F5);
        QVERIFY(e.window().banner()->text().startsWith(u"Written: "));
    }

    void theFilterCompletesFieldNames()
    {
        Explorer e;
        const auto completed = [&e](const QString& typed) {
            auto* const filter = e.child<ui::FilterField>(u"filter"_s);
            filter->setFocus();
            filter->setText(typed);
            QTest::keyClick(filter, Qt::Key_Tab);
            return filter->text();
        };
        QCOMPARE(completed(u"pa"_s), u"pad"_s);
        QCOMPARE(completed(u"n = 1 and value.pa"_s), u"n = 1 and value.pad"_s);
        QCOMPARE(completed(u"not off"_s), u"not offset"_s);
        QCOMPARE(completed(u"key = pa"_s), u"key = pa"_s);
    }

    void hexLeadsToBytesOutsideTheRecords()
    {
        Explorer e;
        const auto offsetsWith = [&e](qint64 position, qint64 length) {
            QFile log(e.logPath(0));
            const QByteArray bytes = log.open(QIODevice::ReadOnly) ? log.readAll().mid(position, length) : QByteArray();
            e.enter(Qt::Key_K, u"x:"_s + QString::fromLatin1(bytes.toHex(' ')));
            return cells(e.records(), Records::LogOffset);
        };
        const auto second = std::ssize(test::SegmentBuilder().batch(Explorer::batch(2)).build());
        QCOMPARE(offsetsWith(17, 4), u"0 10"_s);       // the CRC of two equal batches
        QCOMPARE(offsetsWith(second - 2, 23), u"1"_s); // from a record into the next batch
        QCOMPARE(offsetsWith(second + 61, 4), u"2"_s); // the magic number of an LZ4 frame
    }

    void theMinimapMarksMatches()
    {
        Explorer e;
        e.enter(Qt::Key_G, u"filter:offset = 0 or key = k4"_s);
        const QImage marked = e.child<ui::HexMinimap>()->grab().toImage();
        e.workspace().pages().filterLog({});
        e.idle();
        QVERIFY(e.child<ui::HexMinimap>()->grab().toImage() != marked);
    }

    void aFilterFieldLeavesCtrlEToExport()
    {
        ui::FilterField field(nullptr);
        for (const Qt::Key key : {Qt::Key_E, Qt::Key_A}) {
            QKeyEvent event(QEvent::ShortcutOverride, key, Qt::ControlModifier);
            event.ignore();
            // Only X11 binds Ctrl+E, so this checks that the line edit is not even asked.
            QCOMPARE(static_cast<QObject&>(field).event(&event), key == Qt::Key_A);
            QCOMPARE(event.isAccepted(), key == Qt::Key_A);
        }
    }

    void bytesOfADirectoryAreNoError()
    {
        Explorer e;
        const auto asksForAFileInsteadOf = [&](const QString& directory) {
            const QString shown = test::paintedTexts(*e.child<ui::HexView>()->viewport()).at(0).text;
            return shown.contains(directory) && shown.contains(u"Select a file");
        };
        e.workspace().selection().select({.file = u"t-0"_s});
        e.idle();
        QVERIFY(asksForAFileInsteadOf(u"t-0"_s));
        QDir(e.dir()).mkpath(u"backup"_s);
        e.workspace().selection().select({.dir = u"t-0"_s, .file = u"backup"_s});
        e.idle();
        QVERIFY(asksForAFileInsteadOf(u"backup"_s));
    }

    void exportsTheTableOfAnAnalysis()
    {
        Explorer e;
        e.press(Qt::Key_4, Qt::ControlModifier);
        e.window().findChild<QAbstractButton*>(u"size.tables"_s)->click();
        e.idle();
        QVERIFY(e.window().actions().action(u"file.export"_s)->isEnabled());
        // The first row shows its file's time, which can contain a number of up to three digits.
        QVERIFY(e.active.log().size() > 1000 && e.active.log().size() < 2000);
        e.enter(Qt::Key_K, QString::number(e.active.log().size()));
        const QByteArray csv = e.exported({}, e.demo() + u".csv"_s);
        QVERIFY2(csv.count('\n') == 2 && csv.contains(R"("Segment","Size",)") &&
                     csv.contains("\n10," + QByteArray::number(e.active.log().size()) + ','),
                 csv.constData());
        QCOMPARE(QJsonDocument::fromJson(e.exported({}, e.demo() + u".jsonl"_s))[u"Segment"].toInt(), 10);
        QCOMPARE(e.exported({}, e.dir() + u"/x.csv"_s), "absent");
    }
};

QTEST_MAIN(TestExplore)
#include "tst_explore.moc"
