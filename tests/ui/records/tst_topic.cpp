// The Records page of a whole topic: its lanes, its rows, and times as people type them.

#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>
#include <QScrollBar>
#include <QtTest>

#include "tests/ui/explorer.h"
#include "ui/bytes/fields_panel.h"
#include "ui/document/following.h"
#include "ui/timeline/traffic_graph.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/words.h"
#include "ui/window/go_field.h"

namespace {

using namespace Qt::StringLiterals;
using test::cells;
using Records = ui::RecordListModel;

constexpr std::int64_t kMinuteMs = 60'000;
constexpr std::int64_t kHourMs = 60 * kMinuteMs;
constexpr std::int64_t kDayMs = 24 * kHourMs;
constexpr std::int64_t kMonday = 1'740'960'000'000; // 2025-03-03 00:00 UTC
constexpr std::int64_t kAt1432 = 14 * kHourMs + 32 * kMinuteMs;

/// A segment for each of three days, with a batch at 08:00, at 14:32 and at 20:00. The higher the partition, the
/// earlier within the minute is its record of 14:32.
test::PartitionBuilder threeDays(const std::string& topic, int partition)
{
    test::PartitionBuilder builder(topic, partition);
    for (std::int64_t day = 0; day < 3; ++day) {
        test::SegmentBuilder& segment = builder.segment();
        for (const std::int64_t time : {8 * kHourMs, kAt1432 + 50'000 - std::int64_t{100} * partition, 20 * kHourMs}) {
            segment.batch({.records = {{"k", R"({"amount":-5,"time":"=noon"})", kMonday + day * kDayMs + time}}});
        }
    }
    return builder;
}

/// Has the topics `orders` and `refunds`, and shows the first.
class TopicPage : public test::Explorer {
public:
    explicit TopicPage(int partitions, const std::function<void(test::FileMap&)>& damage = {})
    {
        test::FileMap files = threeDays("refunds", 0).topicId("3kF0bWx1T9mZr2cVd8sHqA").files();
        for (int partition = 0; partition < partitions; ++partition) {
            files.merge(threeDays("orders", partition).files());
        }
        // Each builder's checkpoints know only its own partition.
        std::erase_if(files, [](const auto& file) { return file.first.ends_with("-offset-checkpoint"); });
        if (damage) {
            damage(files);
        }
        test::writeFiles(root().toStdString(), files);
        open(root());
        showTopic("orders");
    }

    QString root() const { return demo() + u"-topics"_s; }
    void showTopic(const std::string& topic)
    {
        document().setScope({.topic = topic});
        workspace().showPage(u"log"_s);
        idle();
    }
    ui::TrafficGraph& graph() { return *child<ui::TrafficGraph>(); }
    ui::LogView& view() { return *child<ui::LogView>(); }
    QPoint pointOf(std::size_t lane, std::int64_t time)
    {
        const ui::TrafficScene scene = graph().scene();
        return {qRound(scene.scale.pixelOf(time)), qRound(scene.laneBox(lane).center().y())};
    }
    QPushButton& latest() { return *child<QPushButton>(u"log.latest"_s); }
    /// "PARTITION:OFFSET"
    QString nameOfRow(int row)
    {
        const auto cell = [&](int column) { return view().model().index(row, column).data().toString(); };
        return cell(Records::Partition) + u':' + cell(Records::LogOffset);
    }
    QString currentRow() { return nameOfRow(records()->currentIndex().row()); }
    QString rows()
    {
        QStringList names;
        for (int row = 0; row < view().model().rowCount(); ++row) {
            names << nameOfRow(row);
        }
        return names.join(u' ');
    }
    /// Named as rows are.
    QString exportedRows()
    {
        records()->setFocus();
        QFile::remove(demo() + u".jsonl"_s);
        QStringList names;
        for (const QByteArray& line : exported(u"Export All"_s, demo() + u".jsonl"_s).trimmed().split('\n')) {
            const QJsonObject record = QJsonDocument::fromJson(line).object();
            names << record[u"dir"].toString().right(1) + u':' + QString::number(record[u"offset"].toInt());
        }
        return names.join(u' ');
    }
    QString footer() { return child<QWidget>(u"log.footer"_s)->accessibleName(); }
    QStringList links()
    {
        QStringList titles;
        for (const auto* const link : child<QWidget>(u"log.timeLinks"_s)->findChildren<ui::LinkButton*>()) {
            if (link->isVisible()) {
                titles << link->text();
            }
        }
        return titles;
    }
    void clickLink(int number)
    {
        click(child<QWidget>(u"log.timeLinks"_s)->findChildren<ui::LinkButton*>().at(number));
    }
};

void addPartitions(test::FileMap& files, const std::vector<test::PartitionBuilder>& partitions)
{
    for (test::PartitionBuilder partition : partitions) {
        files.merge(partition.rootFiles(false).files());
    }
}

/// Its key, its value and the second after kMonday of each record. Each has a batch of its own.
test::PartitionBuilder partitionOf(int number, const std::vector<test::BuiltRecord>& records)
{
    test::PartitionBuilder builder("orders", number);
    test::SegmentBuilder& segment = builder.segment();
    for (test::BuiltRecord record : records) {
        record.timestamp = kMonday + 1000 * record.timestamp;
        segment.batch({.records = {record}});
    }
    return builder;
}

/// In time order: 0:0 1:0 0:1 1:1 0:2 0:3 1:2 0:4. Record 0:3 is late, and 1:2 deletes its key.
void writeKeyHistory(test::FileMap& files)
{
    addPartitions(
        files, {partitionOf(0, {{"a", "a1", 10}, {"b", "b1", 30}, {"a", "a2", 50}, {"b", "b2", 17}, {"a", "a3", 70}}),
                partitionOf(1, {{"c", "c1", 20}, {"d", "d1", 40}, {"c", std::nullopt, 60}})});
}

} // namespace

class TestTopic : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachPartitionHasALane()
    {
        TopicPage page(6);
        QVERIFY(page.graph().isVisible());
        QCOMPARE(page.graph().scene().content->lanes.size(), 6U);
        QCOMPARE(page.graph().scene().layout.lanePitch, 17);
        const ui::TopicLog& log = page.graph().log();
        QCOMPARE(log.segments, 18U);
        QCOMPARE(log.times.value().first, kMonday + 8 * kHourMs);
        QCOMPARE(log.times.value().last, kMonday + 2 * kDayMs + 20 * kHourMs);

        page.click(page.graph().viewport(), page.pointOf(4, kMonday + kDayMs + 12 * kHourMs));
        QCOMPARE(page.workspace().selection().current().dir, u"orders-4"_s);
        QCOMPARE(page.offset(), 4); // that day's record of 14:32
        QCOMPARE(page.records()->currentIndex().siblingAtColumn(Records::Partition).data().toString(), u"4"_s);

        QTest::mouseDClick(page.graph().viewport(), Qt::LeftButton, {},
                           page.pointOf(4, kMonday + kDayMs + 12 * kHourMs));
        page.idle();
        QCOMPARE(page.document().place(), u"orders-4"_s);
        QVERIFY(!page.graph().isVisible());

        page.showTopic({});
        QVERIFY(!page.workspace().timeline()->isVisible());
    }

    void mergesByTimeAndMarksALateRecord()
    {
        TopicPage page(0, writeKeyHistory);
        QCOMPARE(page.rows(), u"0:0 1:0 0:1 1:1 0:2 0:3 1:2 0:4"_s);
        QCOMPARE(page.exportedRows(), page.rows());
        for (int row = 0; row < 8; ++row) {
            QCOMPARE(page.view().model().olderMark(row), row == 5 ? u"−33 s"_s : QString());
        }
        QVERIFY2(page.footer().startsWith(u"Rows 1 to 8 of 8. Older than the row above"), qPrintable(page.footer()));

        page.click(page.graph().viewport(), {page.pointOf(0, kMonday + 35'000).x(), 5}); // on the ruler
        QCOMPARE(page.currentRow(), u"1:1"_s);
        QCOMPARE(page.graph().scene().chosen.value().time, kMonday + 40'000);
        page.click(page.graph().viewport(), page.pointOf(0, kMonday + 35'000));
        QCOMPARE(page.currentRow(), u"0:2"_s);
        page.press(Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(page.currentRow(), u"1:1"_s);

        page.sortBy(page.records(), Records::Time);
        QCOMPARE(page.rows(), u"0:0 0:3 1:0 0:1 1:1 0:2 1:2 0:4"_s);
        page.enter(Qt::Key_G, u"2025-03-03 00:00:55"_s);
        QCOMPARE(page.records()->currentIndex().row(), 6);
        QVERIFY(page.view().model().isMerged());
    }

    void pagesThroughMoreRowsThanItHolds()
    {
        constexpr int kPartitions = 4;
        constexpr int kRecords = 4400; // record n has the second n, and lies in partition n % 4
        TopicPage page(0, [](test::FileMap& files) {
            for (int partition = 0; partition < kPartitions; ++partition) {
                std::vector<test::BuiltRecord> records;
                for (int number = partition; number < kRecords; number += kPartitions) {
                    records.push_back({"k", "v", number});
                }
                addPartitions(files, {partitionOf(partition, records)});
            }
        });
        Records& model = page.view().model();
        const auto secondOf = [&](int row) { return (model.at(row).selection.time.value().value - kMonday) / 1000; };
        const auto scrollTo = [&](bool isEnd) {
            while (isEnd ? !model.hasEnd() : !model.hasStart()) {
                page.records()->scrollToRow(isEnd ? model.rowCount() : 0);
                page.idle();
                for (int row = 0; row < model.rowCount(); ++row) {
                    QCOMPARE(secondOf(row), secondOf(0) + row);
                }
            }
        };

        scrollTo(true);
        QCOMPARE(secondOf(model.rowCount() - 1), kRecords - 1);
        QVERIFY(!model.hasStart());
        scrollTo(false);
        QCOMPARE(secondOf(0), 0);

        QScrollBar* const bar = page.records()->listScrollBar();
        bar->setSliderPosition(bar->maximum() / 10 * 9);
        page.idle();
        QVERIFY(std::abs(secondOf(page.records()->firstInView()) - std::int64_t{kRecords} / 10 * 9) < 20);
        QCOMPARE(page.footer(), u"At 90 % of the topic"_s);

        page.enter(Qt::Key_G, u"2025-03-03 00:01:41"_s);
        QCOMPARE(page.currentRow(), u"1:25"_s);
        page.enter(Qt::Key_G, u"2025-03-04 00:00"_s);
        QCOMPARE(page.currentRow(), u"3:1,099"_s);
        page.press(Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(page.currentRow(), u"1:25"_s);
    }

    void listsTheLatestRecordOfEachKey()
    {
        TopicPage page(0, writeKeyHistory);
        page.window().resize(1366, 768);
        page.click(&page.latest());
        QCOMPARE(page.rows(), u"0:3 1:1 1:2 0:4"_s);
        QCOMPARE(cells(page.records(), Records::Value), u"b2 d1 deleted a3"_s);
        QCOMPARE(page.countText(), u"4 keys, 1 of them deleted."_s);
        QCOMPARE(page.exportedRows(), page.rows());
        QVERIFY(!page.child<QWidget>(u"log.follow"_s)->isEnabled());

        page.enter(Qt::Key_F, u"value = a2 or value = d1"_s); // an overwritten value is not found
        QCOMPARE(page.rows(), u"1:1"_s);
        page.view().filterField()->clear();

        page.records()->setFocus();
        page.press(Qt::Key_End);
        ui::LinkButton* const earlier = page.child<ui::FieldsPanel>()->keyLink();
        QVERIFY(earlier->isVisible() && earlier->text().startsWith(u"2 earlier record"));
        page.click(earlier);
        QCOMPARE(page.rows(), u"0:0 0:2 0:4"_s);
        QVERIFY(!page.latest().isChecked() && !earlier->isVisible());

        page.view().filterField()->clear();
        page.document().openPartition(u"orders-1"_s);
        page.idle();
        page.click(&page.latest());
        QCOMPARE(cells(page.records(), Records::Value), u"d1 deleted"_s);
        page.enter(Qt::Key_G, u"0"_s); // a record that the switch hides
        QVERIFY(!page.latest().isChecked());

        page.showTopic({});
        QVERIFY(!page.latest().isEnabled());
    }

    void showsTheStateAtATime()
    {
        TopicPage page(0, writeKeyHistory);
        page.rightClick(page.records(), 3, Records::Key, u"Latest per Key at This Time"_s);
        QCOMPARE(cells(page.records(), Records::Value), u"a1 b2 c1 d1"_s);

        auto* const until = page.child<QLineEdit>(u"log.until"_s);
        const auto type = [&](const QString& time) {
            until->setFocus();
            until->selectAll();
            QTest::keyClicks(until, time);
            page.press(Qt::Key_Return);
        };
        type(u"00:00:10"_s);
        QCOMPARE(until->text(), u"2025-03-03 00:00:10.000"_s);
        QCOMPARE(cells(page.records(), Records::Value), u"a1"_s);
        type(u"noon"_s);
        page.records()->setFocus();
        page.press(Qt::Key_End);
        QCOMPARE(page.rows(), QString());
        QVERIFY(page.records()->accessibleDescription().startsWith(u"That is not a time."));
    }

    void aCorruptBatchKeepsItsTurnAndCastsDoubtOnTheLatest()
    {
        TopicPage page(0, [](test::FileMap& files) {
            writeKeyHistory(files);
            test::ByteVector& log = files.at("orders-0/00000000000000000000.log");
            log.at(log.size() / 5 * 3 - 2) ^= std::byte{0x11}; // in the value of offset 2
        });
        QVERIFY2(page.rows().contains(u"0:2 0:2"), qPrintable(page.rows())); // the batch, and its unverified record
        QVERIFY2(page.rows().endsWith(u"1:2 0:4"), qPrintable(page.rows()));

        page.click(&page.latest());
        QCOMPARE(cells(page.records(), Records::Value), u"b2 d1 deleted a3"_s);
        const auto* const doubts = page.child<ui::Banner>(u"log.latestDoubts"_s);
        QVERIFY2(doubts->isVisible() && doubts->text().startsWith(u"orders-0: Corrupt"), qPrintable(doubts->text()));
        page.click(page.child<QWidget>(u"log.readCommitted"_s)); // a consumer stops there
        QCOMPARE(cells(page.records(), Records::Value), u"a1 b1 d1 deleted"_s);
    }

    void anEmptyTopicSaysSo()
    {
        TopicPage page(0, [](test::FileMap& files) { addPartitions(files, {partitionOf(0, {}), partitionOf(1, {})}); });
        QCOMPARE(page.records()->accessibleDescription(), u"There are no records."_s);
        page.enter(Qt::Key_G, u"2025-03-04 00:00"_s);
        page.click(&page.latest());
        QCOMPARE(page.records()->accessibleDescription(), u"No key has a committed record."_s);
    }

    void followListsTheNewestRecordsOfAllPartitions()
    {
        TopicPage page(3);
        const auto append = [&page](int partition, std::int64_t offset, int hour, std::size_t records) {
            test::BuiltBatch batch;
            batch.records.assign(records, {"new", "v", kMonday + 3 * kDayMs + hour * kHourMs});
            QFile log(page.root() + u"/orders-%1/00000000000000000006.log"_s.arg(partition));
            QVERIFY(log.open(QIODevice::Append));
            log.write(QByteArray::fromStdString(test::asText(test::SegmentBuilder(offset).batch(batch).log())));
        };
        const auto partitions = [&page] { return cells(page.records(), Records::Partition); };
        const auto fields = [&page] { return page.child<ui::ElidedLabel>(u"fields.subtitle"_s)->text(); };

        page.press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
        page.graph().zoomIn();
        append(1, 9, 1, 1);
        append(0, 9, 2, 1);
        QTRY_VERIFY(partitions().endsWith(u"0 1 2 1 0") && page.view().model().rowCount() == 29);
        QTRY_VERIFY(fields().startsWith(u"partition 0 · record 9 "));
        append(0, 10, 3, 1); // to the file that Fields has open
        QTRY_VERIFY(fields().startsWith(u"partition 0 · record 10 "));
        QTRY_COMPARE(page.graph().log().times.value().last, kMonday + 3 * kDayMs + 3 * kHourMs);
        QVERIFY(page.graph().isZoomed() && page.records()->showsEnd());

        page.records()->setFocus();
        page.press(Qt::Key_Up);
        append(2, 9, 4, 300);
        QVERIFY(page.child<QPushButton>(u"log.resume"_s)->isVisible());
        page.click(page.child<QPushButton>(u"log.resume"_s));
        QTRY_COMPARE(page.offset(), 308);
        page.records()->setFocus();
        page.press(Qt::Key_Home);
        QCOMPARE(page.offset(), 0);
        QVERIFY(ui::Following::of(page.document()).isOn() && !page.latest().isEnabled());

        page.enter(Qt::Key_F, u"offset = 8..9"_s);
        page.click(page.child<QPushButton>(u"log.resume"_s));
        QCOMPARE(partitions(), u"0 1 2 1 0 2"_s);

        page.click(page.child<QWidget>(u"fields.switch"_s)->findChildren<QAbstractButton*>().at(1));
        const auto countsAreOld = [&page] {
            return page.child<ui::ElidedLabel>(u"counts.note"_s)->text().startsWith(u"The log has grown.");
        };
        QVERIFY(!countsAreOld());
        append(1, 10, 5, 1);
        QTRY_VERIFY(countsAreOld());

        page.showTopic("refunds");
        QVERIFY(!ui::Following::of(page.document()).isOn());
        QCOMPARE(page.view().model().listing().sortColumn, -1);
        QCOMPARE(page.view().model().rowCount(), 9);
    }

    void fieldsLieBelowTheFilterAndLeadToBytes()
    {
        TopicPage page(3);
        page.window().resize(1366, 768);
        page.idle();
        QCOMPARE(page.view().filterBar()->width(), page.workspace().width());
        QCOMPARE(page.child<QWidget>(u"log.follow"_s)->parentWidget(), page.view().filterBar());

        page.click(page.graph().viewport(), page.pointOf(2, kMonday + kDayMs + 12 * kHourMs));
        QVERIFY(page.child<ui::FieldsPanel>()->bytesLink()->isVisible());
        page.click(page.child<ui::FieldsPanel>()->bytesLink());
        QCOMPARE(page.document().place(), u"orders-2"_s);
        QVERIFY(page.view().showsBytes());
        QCOMPARE(page.offset(), 4);

        page.workspace().showPage(u"indexes"_s);
        QVERIFY(!page.view().filterBar()->isVisible());
    }

    void ofManyPartitionsTheBusiestAndTheFaultyHaveLanes()
    {
        TopicPage page(30, [](test::FileMap& files) {
            files.at("orders-27/00000000000000000003.log").back() ^= std::byte{0x11};
            addPartitions(files, {partitionOf(30, std::vector<test::BuiltRecord>(20, {"k", "v", 50'000}))});
        });
        page.enter(Qt::Key_F, u"@time = 2025-03-03 14:32"_s); // these records have a `time` of their own
        const ui::TrafficScene scene = page.graph().scene();
        const std::vector<std::size_t>& lanes = scene.content->lanes;
        QCOMPARE(lanes.size(), 24U);
        QCOMPARE(std::vector(lanes.begin() + 21, lanes.end()), (std::vector<std::size_t>{21, 27, 30}));
        QCOMPARE(std::ranges::max(scene.matches.bars.ofAll), 30.0); // also those without a lane

        const auto inSegment =
            std::ranges::find_if(scene.content->faults, [](const auto& each) { return each.time.has_value(); });
        QVERIFY(inSegment != scene.content->faults.end());
        const ui::TopicFault fault = *inSegment;
        QCOMPARE(fault.partition, 27U);
        QVERIFY(fault.time >= kMonday + kDayMs && fault.time < kMonday + 2 * kDayMs);

        page.click(page.graph().viewport(), page.pointOf(22, fault.time.value()));
        QCOMPARE(page.document().place(), u"orders-27"_s);
        QCOMPARE(page.workspace().page(), u"health"_s);
        QCOMPARE(page.workspace().selection().current().file, u"00000000000000000003.log"_s);
    }

    void keysOpenThePartitionOfALane()
    {
        TopicPage page(3);
        page.graph().setFocus(Qt::TabFocusReason);
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Down, Qt::Key_Return}) {
            page.press(key);
        }
        QCOMPARE(page.document().place(), u"orders-1"_s);
    }

    void findsWhatATopicGotAtATime()
    {
        TopicPage page(3);
        page.enter(Qt::Key_F, u"14:32"_s);
        QCOMPARE(page.countText(), u"9 records"_s);
        QVERIFY(page.view().readingText().endsWith(u"on 3 days."));
        QCOMPARE(cells(page.records(), Records::Partition), u"2 1 0 2 1 0 2 1 0"_s);
        QCOMPARE(std::ranges::count(page.graph().scene().matches.bars.ofAll, 3.0), 3);
        QCOMPARE(page.links(), QStringList({u"3 Mar"_s, u"4 Mar"_s, u"5 Mar"_s}));

        page.clickLink(1);
        QCOMPARE(cells(page.records(), Records::LogOffset), u"4 4 4"_s);
        page.click(page.graph().viewport(), page.pointOf(0, kMonday + kDayMs + kAt1432));
        QCOMPARE(page.records()->currentIndex().row(), 2);

        page.view().filterField()->clear();
        page.idle();
        QCOMPARE(page.records()->sortColumn(), -1);
    }

    void offersTheFilterThatWasMeant()
    {
        TopicPage page(1);
        page.enter(Qt::Key_F, u"amount < 1.000"_s);
        QCOMPARE(page.view().model().rowCount(), 0);
        page.click(page.child<QWidget>(u"log.otherReading"_s));
        QCOMPARE(page.view().filterField()->text(), u"amount < 1000"_s);

        // Only the records tell that the second has no field of that name.
        for (const QString& typed : {u"offset => 3"_s, u".offset >= 3"_s}) {
            page.enter(Qt::Key_F, typed);
            QCOMPARE(page.view().model().rowCount(), 6);
        }

        page.enter(Qt::Key_F, u"not amont = 5"_s); // every record would match, because none has that field
        QCOMPARE(page.view().countText(), u"No record has the field “amont”."_s);
        QCOMPARE(page.view().model().rowCount(), 0);
    }

    void theGoFieldTakesATimeAsRowsShowIt()
    {
        TopicPage page(3);
        page.enter(Qt::Key_G, u"2025-03-04 14:32"_s);
        QCOMPARE(page.currentRow(), u"2:4"_s);
        QCOMPARE(page.view().model().rowCount(), 27);
        page.enter(Qt::Key_G, u"14:32:49.900"_s);
        QCOMPARE(cells(page.records(), Records::Partition), u"1 1 1"_s);
        page.enter(Qt::Key_G, u"2025-03-04 15:00"_s); // the filter stays
        QCOMPARE(page.currentRow(), u"1:7"_s);

        // In one partition, the second entry goes to that time on the day of the selected record.
        page.document().openPartition(u"orders-0"_s);
        page.enter(Qt::Key_G, u"3"_s);
        page.press(Qt::Key_G, Qt::ControlModifier);
        QTest::keyClicks(page.window().goField(), u"14:32"_s);
        page.press(Qt::Key_Down);
        page.press(Qt::Key_Return);
        QCOMPARE(page.offset(), 4);
    }

    void datesStayInANarrowList()
    {
        TopicPage page(3);
        page.window().resize(1280, 720);
        page.enter(Qt::Key_F, u"offset = 0"_s); // the rows are of one day, but the topic is not
        const QFontMetrics metrics(page.records()->model()->index(0, Records::Time).data(Qt::FontRole).value<QFont>());
        QVERIFY(page.records()->columnWidth(Records::Time) > metrics.horizontalAdvance(u"2025-03-03 08:00:00.000"_s));
        QVERIFY(page.records()->columnWidth(Records::Partition) < metrics.horizontalAdvance(u"orders-0"_s));
    }

    void aFilterStaysWithItsTopic()
    {
        TopicPage page(2);
        page.enter(Qt::Key_F, u"offset = 1"_s);
        page.document().openPartition(u"orders-1"_s);
        page.idle();
        QCOMPARE(page.view().filterField()->text(), u"offset = 1"_s);
        page.showTopic("refunds");
        QCOMPARE(page.view().filterField()->text(), QString());
        QCOMPARE(page.records()->model()->rowCount(), 9);

        page.showTopic({});
        page.enter(Qt::Key_F, u"offset = 2"_s);
        page.showTopic("orders");
        QCOMPARE(page.view().filterField()->text(), u"offset = 2"_s);
    }

    void theLineSaysHowManyValuesWereNotSearched()
    {
        TopicPage page(1, [](test::FileMap& files) {
            const std::string deep = R"({"amount":1,"a":)" + std::string(5000, '[') + std::string(5000, ']') + '}';
            test::PartitionBuilder builder("orders", 1);
            builder.segment().batch({.records = {{"k", deep, kMonday}, {"k", deep, kMonday}}});
            files.merge(builder.files());
        });
        page.enter(Qt::Key_F, u"value.amount > 0"_s);
        QVERIFY2(page.view().readingText().startsWith(u"2 values "), qPrintable(page.view().readingText()));
    }

    void csvHasTheAddedColumns()
    {
        TopicPage page(1);
        for (const char* const name : {"amount", "time", "absent"}) {
            page.workspace().pages().showAsColumn({.path = {name}});
        }
        page.records()->setFocus();
        const QByteArrayList lines = page.exported(u"Export All"_s, page.demo() + u".csv"_s).split('\n');
        QVERIFY(lines.at(0).endsWith(",schemaProblem,\"amount\",\"value.time\",\"absent\"\r"));
        QVERIFY2(lines.at(1).endsWith(",-5,\"'=noon\",\r"), lines.at(1).constData());
    }

    void showsAndExportsWhatIsReadableAroundAZeroedPage()
    {
        test::Explorer page;
        page.open(QString::fromStdString(test::fixture("ticket/zero-page") + "/zero-page/dmg/payments-0"));
        page.window().resize(1366, 768);
        const auto current = [&page](int column) {
            return page.records()->currentIndex().siblingAtColumn(column).data().toString();
        };

        page.enter(Qt::Key_G, u"14236"_s);
        QCOMPARE(current(Records::Key), u"p-16270"_s);
        QCOMPARE(current(Records::Batch), u"unverified"_s);
        QVERIFY(!page.records()->isColumnHidden(Records::Time));

        page.enter(Qt::Key_G, u"14272"_s); // its batch header lay in the page
        QCOMPARE(current(Records::Key), u"p-16311"_s);
        QCOMPARE(current(Records::Time), u"unknown"_s);
        QCOMPARE(current(Records::Magic), QString());
        QVERIFY(page.child<ui::ElidedLabel>(u"fields.subtitle"_s)->text().contains(u"unverified"));

        page.records()->setFocus();
        const QByteArray lines = page.exported(u"Export All Unverified"_s, page.demo() + u".jsonl"_s);
        QCOMPARE(lines.count('\n'), 22);
        QCOMPARE(lines.count("\"crcValid\":false"), 22);
    }

    void controlMHidesTheTimeline()
    {
        TopicPage page(2);
        page.records()->setFocus();
        page.press(Qt::Key_M, Qt::ControlModifier);
        QVERIFY(!page.workspace().timeline()->isVisible() && page.records()->isVisible());
        page.press(Qt::Key_M, Qt::ControlModifier);
        QVERIFY(page.graph().isVisible());
    }

    void aSegmentsNameHasNoSeparators()
    {
        const QLocale before;
        QLocale::setDefault(QLocale(QLocale::English));
        const auto shown = [](const char* english) {
            return ui::localized(core::sentence(english, {core::arg::offset(11940), core::arg::offset(14235)}));
        };
        QCOMPARE(shown("Segment %1 is corrupt at offset %2."), u"Segment 11940 is corrupt at offset 14,235."_s);
        QCOMPARE(shown("between segments %1 and %2"), u"between segments 11940 and 14235"_s);
        QCOMPARE(shown("segment %1 and offset %2"), u"segment 11940 and offset 14,235"_s);
        QLocale::setDefault(before);
    }
};

QTEST_MAIN(TestTopic)
#include "tst_topic.moc"
