// The Records page of a healthy partition: highlighted matches, field columns, the lanes of the timeline, and
// following.

#include <QPushButton>
#include <QScrollBar>
#include <QToolButton>

#include "core/records/query/find_query.h"
#include "tests/support/paths.h"
#include "tests/ui/explorer.h"
#include "tests/ui/window/painted_text.h"
#include "ui/timeline/account_legend.h"
#include "ui/timeline/consumer_lane.h"
#include "ui/timeline/match_lane.h"
#include "ui/timeline/timeline_canvas.h"

using namespace Qt::StringLiterals;
using Records = ui::RecordListModel;
using test::cells;

namespace {

const core::RecordField kCity{.path = {"customer", "city"}};

/// Every third order is from Oslo, and the others are from Graz.
test::BuiltBatch ordersFrom(int first, int count)
{
    test::BuiltBatch batch;
    for (int number = first; number < first + count; ++number) {
        const std::string city = number % 3 == 0 ? "Oslo" : "Graz";
        const std::string value = "{\"id\": " + std::to_string(number) + ", \"note\": \"" + std::string(600, 'x') +
                                  "\", \"customer\": {\"city\": \"" + city + "\"}}";
        batch.records.push_back(
            {.key = "k", .value = value, .timestamp = 1'700'000'000'000, .headers = {{"traceId", "b776873e10a88552"}}});
    }
    return batch;
}

class Orders : public test::Explorer {
public:
    Orders()
    {
        QVERIFY(QDir(dir()).removeRecursively() && QDir().mkpath(dir()));
        active = test::SegmentBuilder();
        write(active.batch(ordersFrom(0, 90)));
        open(dir());
        press(Qt::Key_2, Qt::ControlModifier);
    }

    Records& model() { return child<ui::LogView>()->model(); }
    /// -1 if the end of the list is out of view.
    qint64 lastOffsetInView()
    {
        const int last = model().rowCount() - 1;
        const bool isInView = last >= 0 && records()->viewport()->rect().contains(cell(records(), last, Records::Key));
        return isInView ? model().at(last).selection.offset->value : -1;
    }
};

QStringList highlighted(const std::string& search, const std::string& value)
{
    const core::MatchFinder finder(core::parseSearch(search).filter);
    const ui::MarkedText shown = ui::previewOfValue(test::ofText(value), ui::PayloadForm::Json, finder);
    QStringList parts;
    for (const auto& [from, to] : shown.matches) {
        parts << shown.text.mid(from, to - from);
    }
    parts.removeDuplicates();
    return parts;
}

} // namespace

class TestEverydayRecords : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void highlightsWhatTheFilterFound()
    {
        const std::string order = "{\"id\": 7, \"city\": \"Malmö\", \"items\": [{\"id\": 7}, {\"sku\": \"a\\\"b\"}]}";
        QCOMPARE(highlighted("city: Malmö", order), QStringList{u"city: Malmö"_s});
        QCOMPARE(highlighted("re:l.ö", order), QStringList{u"lmö"_s});
        QCOMPARE(highlighted("value.items.sku = \"a\"\"b\"", order).size(), 1);
        QCOMPARE(highlighted("id > 5 and not city = Malmö", order), QStringList{u"id: 7"_s});
        QCOMPARE(highlighted("value.items.1.id = 7 or key contains Malm", order), QStringList());
        QCOMPARE(highlighted("needle", std::string(100'000, 'x') + "NEEDLE"), QStringList{u"NEEDLE"_s});
    }

    void aHealthyPartitionOpensOnItsRecords()
    {
        test::Explorer e;
        test::PartitionBuilder healthy("t");
        healthy.segment().records(3);
        test::writeFiles((e.demo() + u"-healthy"_s).toStdString(), healthy.files());
        e.open(e.demo() + u"-healthy/t-0"_s);
        QCOMPARE(e.workspace().page(), u"log"_s);
        QVERIFY(!e.workspace().selection().canGoBack());
        e.open(e.orders()); // its index is corrupt
        QCOMPARE(e.workspace().page(), u"health"_s);
    }

    void aFieldBecomesAFilterAndAColumn()
    {
        Orders o;
        o.window().resize(1366, 768);
        QVERIFY(!o.child<ui::MatchLane>()->isVisible() && !o.child<ui::AccountLegend>()->isVisible());
        o.workspace().pages().useAsFilter(kCity, "Oslo");
        o.workspace().pages().exclude({.path = {"id"}}, "0");
        o.idle();
        QCOMPARE(o.countText(), u"29 matches"_s);
        QCOMPARE(o.offset(), 3);
        QVERIFY(o.child<ui::MatchLane>()->isVisible() && o.child<ui::MatchLane>()->offsets().front() == 3);
        QVERIFY(o.records()->rowsInView() >= 14 && o.records()->isColumnHidden(Records::Headers));
        const auto painted = test::paintedTexts(*o.records()->viewport());
        QVERIFY(std::ranges::count(painted, u"Oslo"_s, &test::PaintedText::text) >=
                14); // 600 characters into the value

        o.workspace().pages().showAsColumn(kCity);
        o.open(o.dir());
        o.press(Qt::Key_2, Qt::ControlModifier);
        QVERIFY(cells(o.records(), Records::ColumnCount).startsWith(u"Oslo Graz Graz Oslo"));
        o.sortBy(o.records(), Records::ColumnCount);
        QVERIFY(cells(o.records(), Records::LogOffset).startsWith(u"1 2 4 5"));
        o.click(o.child<QToolButton>(u"log.removeColumn"_s));
        QCOMPARE(o.model().columnCount(), int{Records::ColumnCount});
        QVERIFY(cells(o.records(), Records::LogOffset).startsWith(u"0 1 2 3"));

        o.workspace().pages().showAsColumn(kCity);
        o.open(o.orders()); // another topic
        o.press(Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(o.model().columnCount(), int{Records::ColumnCount});
    }

    void aFlagOpensTheRecordOfItsGroup()
    {
        test::Explorer e;
        QVERIFY(e.child<ui::ConsumerLane>()->isEmpty());
        e.open(QString::fromStdString(test::fixture("internal/4.4.0-groups") + "/orders-1"));
        e.idle();

        // The group meter is at offset 9 of 82, etl at 12, and the others at the end.
        auto* const lane = e.child<ui::ConsumerLane>();
        const std::vector<ui::ConsumerLane::Flag> flags = lane->flags();
        QVERIFY(lane->isVisible() && flags.size() == 2);
        QCOMPARE(flags[0].count, 2U);
        QCOMPARE(flags[0].name, u"2 groups"_s);
        QVERIFY2(flags[0].lag.contains(u" 9 ") && flags[0].lag.contains(u"up to 73"), qPrintable(flags[0].lag));
        e.click(lane, flags[0].box.center().toPoint());
        QCOMPARE(e.records()->currentIndex().siblingAtColumn(Records::LogOffset).data().toString(), u"9"_s);
        e.click(lane, flags[1].box.center().toPoint());
        QCOMPARE(e.offset(), 81);
    }

    void aLargeBatchOpensOnlyWhenZoomedTo()
    {
        Orders o;
        o.write(o.active.batch(ordersFrom(90, 10)));
        o.open(o.dir());
        o.idle();
        auto* const canvas = o.child<ui::TimelineCanvas>();
        QCOMPARE(canvas->level(), ui::TimelineLevel::Batches);
        canvas->zoomTo(ui::TimelineLevel::Batch, 0);
        QTRY_COMPARE(canvas->level(), ui::TimelineLevel::Batch);
    }

    void followKeepsTheNewestMatchInView()
    {
        Orders o;
        o.enter(Qt::Key_F, u"city: Graz"_s);
        o.click(o.child<QPushButton>(u"log.follow"_s));
        QTRY_COMPARE(o.lastOffsetInView(), 89);
        o.write(o.active.batch(ordersFrom(90, 10))); // 99 is from Oslo
        QTRY_COMPARE(o.lastOffsetInView(), 98);
        o.idle();
        QVERIFY(!o.child<ui::AccountLegend>()->isVisible()); // it would push the list down

        o.records()->listScrollBar()->triggerAction(QAbstractSlider::SliderPageStepSub);
        o.idle();
        const int top = o.records()->firstInView();
        o.write(o.active.batch(ordersFrom(100, 2)));
        QTRY_COMPARE(o.countText(), u"68 matches"_s);
        o.idle();
        QCOMPARE(o.records()->firstInView(), top);
        o.click(o.child<QPushButton>(u"log.resume"_s));
        QTRY_COMPARE(o.lastOffsetInView(), 101);
    }
};

QTEST_MAIN(TestEverydayRecords)
#include "tst_everyday_records.moc"
