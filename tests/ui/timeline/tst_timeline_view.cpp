#include <QAccessible>
#include <QAction>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QWheelEvent>

#include "tests/support/fixtures.h"
#include "tests/ui/open_menu.h"
#include "tests/ui/opened_partition.h"
#include "tests/ui/window/painted_text.h"
#include "ui/timeline/consumer_lane.h"
#include "ui/timeline/timeline_view.h"
#include "ui/widgets/elided_label.h"

using namespace Qt::StringLiterals;
using test::OpenedPartition;
using test::PartitionBuilder;
using ui::TimelineAxisKind;
using ui::TimelineCanvas;
using ui::TimelineItem;
using ui::TimelineLane;
using ui::TimelineView;
using ui::ValueRange;

namespace {

/// orders-0 of three segments, 0 to 23, 24 to 47, 48 to 71; the index of the second one is damaged.
test::FileMap files(bool damaged)
{
    PartitionBuilder builder;
    for (int i = 0; i < 3; ++i) {
        test::SegmentBuilder& segment = builder.segment();
        segment.leaderEpoch(i / 2);
        for (int batch = 0; batch < 8; ++batch) {
            segment.records(3, 2000);
        }
    }
    test::FileMap made = builder.files();
    if (damaged) {
        test::ByteVector& index = made[builder.path(24, ".index")];
        index[4] = std::byte{0x7f}; // the first position lies behind the end of the log
    }
    return made;
}

/// Two segments of 200 batches with ten records. A record comes each 100 ms, but each 10 ms from 2500 to 2999.
test::FileMap burst()
{
    PartitionBuilder builder;
    std::int64_t time = 1'699'963'200'000; // 2023-11-14 12:00:00
    for (int number = 0; number < 2; ++number) {
        test::SegmentBuilder& segment = builder.segment();
        for (int batch = 0; batch < 200; ++batch) {
            const std::int64_t step = number == 1 && batch >= 50 && batch < 100 ? 10 : 100;
            segment.timestamps(std::exchange(time, time + 10 * step), step).records(10, 500);
        }
    }
    return builder.files();
}

class Shown {
public:
    explicit Shown(bool damaged = true, int height = 226)
        : Shown(files(damaged), height)
    {
    }
    explicit Shown(const test::FileMap& content, int height = 226)
        : opened(content, "orders-0")
        , view(opened.context, nullptr)
    {
        opened.wait();
        view.resize(1100, height);
        view.show();
        QCoreApplication::processEvents();
    }
    TimelineCanvas& canvas() { return *view.canvas(); }
    QPoint centre(const TimelineItem& item) { return canvas().itemRect(item)->center().toPoint(); }
    void click(const TimelineItem& item) { QTest::mouseClick(&canvas(), Qt::LeftButton, {}, centre(item)); }
    void key(int code) { QTest::keyClick(&canvas(), static_cast<Qt::Key>(code)); }
    QString figures() { return view.findChild<ui::ElidedLabel*>(u"range.figures"_s)->text(); }
    /// Of the lowest such text; null if the canvas paints none.
    QRect boxOf(const QString& text)
    {
        QRect box;
        for (const test::PaintedText& each : test::paintedTexts(canvas())) {
            box = each.text == text && each.box.top() > box.top() ? each.box : box;
        }
        return box;
    }

    OpenedPartition opened;
    TimelineView view;
};

void wheel(QWidget& widget, const QPointF& at, int angle, Qt::KeyboardModifiers modifiers = {})
{
    QWheelEvent event(at, widget.mapToGlobal(at), {}, {0, angle}, Qt::NoButton, modifiers, Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(&widget, &event);
}

/// QTest::mouseMove() says of no button that it is down.
void dragTo(QWidget& widget, const QPoint& to, Qt::KeyboardModifiers modifiers = {})
{
    QMouseEvent move(QEvent::MouseMove, to, widget.mapToGlobal(to), Qt::NoButton, Qt::LeftButton, modifiers);
    QCoreApplication::sendEvent(&widget, &move);
}

/// Null if the timeline's menu has no entry that begins so.
QAction* zoomEntry(const QWidget& timeline, const QString& text)
{
    QCoreApplication::processEvents(); // actions are enabled once the event loop is back
    QMenu* const menu = timeline.findChild<QPushButton*>(u"timeline.zoom"_s)->menu();
    emit menu->aboutToShow();
    const QList<QAction*> entries = menu->actions();
    const auto found = std::ranges::find_if(entries, [&](const QAction* each) { return each->iconText().startsWith(text); });
    return found != entries.end() ? *found : nullptr;
}

} // namespace

class TestTimelineView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsRealPartition();
    void clickOnSegmentSelectsAnOffset();
    void aRenamedSegmentStandsAtItsBatches();
    void aStripCoversNoLabelOfABatch();
    void clickOnFindingSelectsIt();
    void thePeakLeadsToItsRecords();
    void aDraggedRangeSnapsToBatches();
    void aStoppedScanLeavesItsRestMarked();
    void aStopStaysUnderItsSegment();
    void manyStopsAreOneRangeUntilZoomedIn();
    void noPinCoversTheLabelOfAnIndex();
    void followsTheSelection();
    void wheelZoomsAtThePointer();
    void dragSelectsAndItsButtonZooms();
    void shiftDragPans();
    void doubleClickFitsTheSegment();
    void keysWalkItemsAndLanes();
    void keysZoom();
    void axisByMenuAndAction();
    void aLessonHasNoRoomForTheHeader();
    void speaksTheCurrentItem();
    void hoverSaysALine();
    void emptyPartition();
    void paintsEverywhere();
};

void TestTimelineView::showsRealPartition()
{
    const QString path = QString::fromStdString(test::fixture("partitions/ten-years")) + u"/data/ten-years-0"_s;
    OpenedPartition opened(path);
    TimelineView view(opened.context, nullptr);
    QVERIFY(opened.wait());
    QCOMPARE(view.canvas()->data().segments.size(), 9U);
    QCOMPARE(view.canvas()->data().segments.back().base, 4643);
    QCOMPARE(view.canvas()->data().to, 5116); // end of the log
    QTRY_VERIFY(view.isLoaded());
}

void TestTimelineView::clickOnSegmentSelectsAnOffset()
{
    Shown shown;
    shown.click({TimelineLane::Segments, 1});
    const ui::Selection& selection = shown.opened.selection.current();
    QCOMPARE(selection.file, u"00000000000000000024.log"_s);
    QCOMPARE(selection.segment, std::optional(core::Offset{24}));
    QVERIFY(selection.offset && selection.offset->value >= 34 && selection.offset->value <= 38);
    QCOMPARE(shown.canvas().choice().segment, std::optional<std::size_t>(1));
    QCOMPARE(shown.canvas().choice().offset, std::optional(selection.offset->value));
}

void TestTimelineView::aRenamedSegmentStandsAtItsBatches()
{
    for (const std::int64_t name : {15, 33, 54}) { // too low, too high, and after the next segment
        test::FileMap renamed = files(false);
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            auto file = renamed.extract(PartitionBuilder().path(24, suffix));
            file.key() = PartitionBuilder().path(name, suffix);
            renamed.insert(std::move(file));
        }
        Shown shown(renamed);
        QTRY_VERIFY(shown.view.isLoaded());
        for (const std::size_t row : {0U, 1U, 2U}) {
            const auto first = static_cast<std::int64_t>(row) * 24;
            QCOMPARE(ui::offsetsOf(shown.canvas().data(), {TimelineLane::Segments, row}),
                     (ValueRange{first, first + 24}));
        }
        shown.click({TimelineLane::Segments, 1});
        QCOMPARE(shown.opened.selection.current().segment, std::optional(core::Offset{name}));
        QCOMPARE(shown.canvas().choice().segment, std::optional<std::size_t>(1));
        shown.canvas().showOffsets({12, 40});
        QTRY_VERIFY(shown.view.isLoaded() && !shown.canvas().scene().bricks.empty());
        for (const core::Brick& brick : shown.canvas().scene().bricks) {
            QCOMPARE(brick.from, brick.batch.header.baseOffset.value);
            QCOMPARE(brick.to, brick.from + 3);
            QCOMPARE(brick.segment.value, brick.from < 24 ? 0 : name);
        }
    }
}

void TestTimelineView::aStripCoversNoLabelOfABatch()
{
    Shown shown(false, 100);
    shown.canvas().showOffsets({0, 12});
    QTRY_VERIFY(shown.view.isLoaded() && !shown.canvas().scene().bricks.empty());
    const QImage plain = shown.canvas().grab().toImage();
    shown.canvas().setHarms({.ranges = {{core::Harm::Blocked, 0, 72}}}, nullptr);
    const QImage blocked = shown.canvas().grab().toImage();
    QVERIFY(blocked != plain);
    const ui::TimelineBand lane = shown.canvas().scene().lanes.band(TimelineLane::Segments);
    const QRect batches(0, lane.top + 12, plain.width(), lane.height - 12); // below the pins of the index
    QCOMPARE(blocked.copy(batches), plain.copy(batches));
}

void TestTimelineView::clickOnFindingSelectsIt()
{
    Shown shown;
    QTRY_VERIFY(!shown.canvas().marks().empty());
    const ui::Selection& selection = shown.opened.selection.current();
    bool seen = false; // the finding of the damaged segment
    for (const auto& each : shown.canvas().marks()) {
        shown.click({TimelineLane::Findings, each.mark});
        QVERIFY(!selection.finding.isEmpty());
        seen = seen || selection.file.startsWith(u"00000000000000000024"_s);
    }
    QVERIFY(seen);
    QVERIFY(shown.canvas().choice().mark.has_value());
}

void TestTimelineView::thePeakLeadsToItsRecords()
{
    Shown shown(burst());
    for (const auto kind : {TimelineAxisKind::Offset, TimelineAxisKind::Bytes, TimelineAxisKind::Time}) {
        shown.canvas().setAxis(kind);
        shown.canvas().select({});
        QTRY_VERIFY(shown.view.isLoaded());
        QTest::mouseClick(&shown.canvas(), Qt::LeftButton, {}, shown.boxOf(u"peak 100/s"_s).center());
        const ValueRange peak = shown.canvas().selected().value_or(ValueRange());
        QVERIFY(std::abs(peak.from - 2500) <= 100 && std::abs(peak.to - 3000) <= 100);
        QTRY_VERIFY2(shown.figures().contains(u"14 Nov 12:04:"), qPrintable(shown.figures()));
    }
    const ValueRange places = shown.canvas().axis().placesOf({2600, 2900});
    QVERIFY(std::abs(places.to - places.from - 3000) <= 2); // milliseconds
}

void TestTimelineView::aDraggedRangeSnapsToBatches()
{
    Shown shown(burst());
    const auto at = [&](int offset) { return QPoint(qRound(shown.canvas().scale().pixelOf(offset)), 60); };
    QTest::mousePress(&shown.canvas(), Qt::LeftButton, {}, at(1005));
    dragTo(shown.canvas(), at(1985)); // near the border of the segments
    QTest::mouseRelease(&shown.canvas(), Qt::LeftButton, {}, at(1985));
    QTRY_COMPARE(shown.canvas().selected(), std::optional(ValueRange{1000, 2000}));
    const QRegularExpression figures(u"^1,?000 record.* · 5.. KiB · 14 Nov 12:01:40 to 12:03:19 · 1 min 39 s$"_s);
    QVERIFY2(shown.figures().contains(figures), qPrintable(shown.figures()));

    QTest::mouseClick(shown.view.findChild<QWidget*>(u"range.clear"_s), Qt::LeftButton);
    QVERIFY(!shown.canvas().selected());
}

void TestTimelineView::aStoppedScanLeavesItsRestMarked()
{
    Shown shown;
    shown.canvas().setUnread(ui::UnreadPart{.from = 30, .isStopped = true});
    QVERIFY(shown.boxOf(u"Not read from offset 30"_s).left() > shown.canvas().scale().pixelOf(30));
}

void TestTimelineView::aStopStaysUnderItsSegment()
{
    test::FileMap content = burst();
    content.at(PartitionBuilder().path(0, ".log")).end()[-20] ^= std::byte{0x55};
    Shown shown(content);
    QTRY_VERIFY(shown.view.isLoaded() && !shown.canvas().marks().empty());
    shown.click({TimelineLane::Findings, shown.canvas().marks().front().mark});
    const std::vector<ui::FetchSign> signs = shown.view.findChild<ui::ConsumerLane*>()->signs();
    const auto stop = std::ranges::find_if(signs, [](const ui::FetchSign& each) { return !each.labels.empty(); });
    QVERIFY(stop != signs.end());
    QVERIFY((stop->box | stop->labels.front().box).right() <= shown.canvas().scale().pixelOf(2000));
}

void TestTimelineView::manyStopsAreOneRangeUntilZoomedIn()
{
    test::FileMap content = burst();
    for (const std::int64_t base : {0, 2000}) {
        test::ByteVector& log = content.at(PartitionBuilder().path(base, ".log"));
        const std::size_t batchBytes = log.size() / 200;
        for (std::size_t fault = 0; fault < 37; ++fault) {
            log.at((4 * fault + 10) * batchBytes + batchBytes / 2) ^= std::byte{0x55};
        }
    }
    Shown shown(content);
    const auto* const lane = shown.view.findChild<ui::ConsumerLane*>();
    QTRY_VERIFY(shown.view.isLoaded() && !lane->signs().empty());
    QCOMPARE(lane->signs().size(), 1U);
    QCOMPARE(lane->signs().front().labels.at(0).words, u"Consumers stop at 74 places"_s);

    shown.canvas().showOffsets({100, 200});
    QTRY_VERIFY(lane->signs().size() > 1);
}

void TestTimelineView::noPinCoversTheLabelOfAnIndex()
{
    test::FileMap content = burst();
    content.erase(PartitionBuilder().path(0, ".timeindex"));
    Shown shown(content, 100);
    shown.canvas().showOffsets({100, 1500});
    QTRY_VERIFY(shown.view.isLoaded() && !shown.canvas().scene().bricks.empty());
    const QRect label = shown.boxOf(u"Missing time index"_s);
    const QImage image = shown.canvas().grab().toImage();
    QVERIFY(!label.isNull());
    for (int x = label.left(); x < label.right(); ++x) {
        QVERIFY(image.pixelColor(x, label.center().y()) != ui::Tints::current().color(ui::Tint::Accent));
    }
}

void TestTimelineView::followsTheSelection()
{
    Shown shown;
    ui::Selection place;
    place.dir = u"orders-0"_s;
    place.file = u"00000000000000000048.log"_s;
    place.segment = core::Offset{48};
    place.offset = core::Offset{60};
    shown.opened.selection.select(place);
    QCOMPARE(shown.canvas().choice().segment, std::optional<std::size_t>(2));
    QCOMPARE(shown.canvas().choice().offset, std::optional<std::int64_t>(60));
    shown.canvas().show({0, 20}); // out of sight, then chosen again from elsewhere
    place.offset = core::Offset{61};
    shown.opened.selection.select(place);
    QVERIFY(shown.canvas().scale().range().contains(61));
    place.dir = u"other-0"_s;
    shown.opened.selection.select(place);
    QVERIFY(!shown.canvas().choice().offset);
}

void TestTimelineView::wheelZoomsAtThePointer()
{
    Shown shown;
    TimelineCanvas& canvas = shown.canvas();
    const QPointF at(canvas.scale().left() + canvas.scale().width() * 0.7, 60);
    const double before = static_cast<double>(canvas.scale().range().span());
    const std::int64_t value = canvas.scale().valueAt(at.x());
    wheel(canvas, at, 120);
    QVERIFY(static_cast<double>(canvas.scale().range().span()) < before);
    QVERIFY(std::abs(canvas.scale().pixelOf(value) - at.x()) < canvas.scale().width() / 20);
    wheel(canvas, at, -120);
    wheel(canvas, at, -1200);
    QVERIFY(!canvas.isZoomed());
    wheel(canvas, at, 240);
    const ValueRange range = canvas.scale().range();
    const double length = canvas.scale().fineRange().length();
    wheel(canvas, at, 120, Qt::ShiftModifier);
    QVERIFY(canvas.scale().range().from < range.from);
    QVERIFY(std::abs(canvas.scale().fineRange().length() - length) < 1e-6);
}

void TestTimelineView::dragSelectsAndItsButtonZooms()
{
    Shown shown;
    TimelineCanvas& canvas = shown.canvas();
    const ValueRange whole = canvas.scale().range();
    const QPoint from(static_cast<int>(canvas.scale().pixelOf(24)), 60);
    const QPoint to(static_cast<int>(canvas.scale().pixelOf(48)), 60);
    QTest::mousePress(&canvas, Qt::LeftButton, {}, from);
    dragTo(canvas, (from + to) / 2);
    dragTo(canvas, to);
    QTest::mouseRelease(&canvas, Qt::LeftButton, {}, to);
    QCOMPARE(canvas.selected(), std::optional(ValueRange{24, 48}));
    QCOMPARE(canvas.scale().range(), whole);
    QTest::mouseClick(shown.view.findChild<QPushButton*>(u"range.zoom"_s), Qt::LeftButton);
    QVERIFY(!canvas.selected());
    QVERIFY(std::abs(canvas.scale().range().from - 24) <= 1);
    QVERIFY(std::abs(canvas.scale().range().to - 48) <= 1);
    QVERIFY(!shown.opened.selection.current().offset); // zooming chooses nothing
    shown.key(Qt::Key_Backspace);
    QCOMPARE(canvas.scale().range(), whole);
}

void TestTimelineView::shiftDragPans()
{
    Shown shown;
    TimelineCanvas& canvas = shown.canvas();
    canvas.show({20, 40});
    const QPoint from(600, 60);
    const int step = static_cast<int>(canvas.scale().width() / 4);
    QTest::mousePress(&canvas, Qt::LeftButton, Qt::ShiftModifier, from);
    dragTo(canvas, from - QPoint(step, 0), Qt::ShiftModifier);
    QTest::mouseRelease(&canvas, Qt::LeftButton, Qt::ShiftModifier, from - QPoint(step, 0));
    QVERIFY(std::abs(canvas.scale().exactPixel(25) - canvas.scale().left()) < 1);
    QVERIFY(std::abs(canvas.scale().exactPixel(45) - canvas.scale().right()) < 1);
}

void TestTimelineView::doubleClickFitsTheSegment()
{
    Shown shown;
    QTest::mouseDClick(&shown.canvas(), Qt::LeftButton, {}, shown.centre({TimelineLane::Segments, 1}));
    QCOMPARE(shown.canvas().scale().range(), (ValueRange{24, 48}));
    zoomEntry(shown.view, u"Whole Partition"_s)->trigger();
    QVERIFY(!shown.canvas().isZoomed());
}

void TestTimelineView::keysWalkItemsAndLanes()
{
    Shown shown;
    shown.canvas().setFocus(Qt::TabFocusReason);
    shown.key(Qt::Key_Home);
    QCOMPARE(shown.canvas().currentItem(), std::optional(TimelineItem{TimelineLane::Segments, 0}));
    shown.key(Qt::Key_Right);
    QCOMPARE(shown.canvas().currentItem(), std::optional(TimelineItem{TimelineLane::Segments, 1}));
    shown.key(Qt::Key_Return);
    QCOMPARE(shown.opened.selection.current().segment, std::optional(core::Offset{24}));
    shown.key(Qt::Key_Down);
    QCOMPARE(shown.canvas().currentItem()->lane, TimelineLane::Findings);
    shown.key(Qt::Key_Return);
    QVERIFY(!shown.opened.selection.current().finding.isEmpty());
    shown.key(Qt::Key_Down);
    QCOMPARE(shown.canvas().currentItem(), std::optional(TimelineItem{TimelineLane::Epochs, 0}));
    shown.key(Qt::Key_Down);
    QCOMPARE(shown.canvas().currentItem()->lane, TimelineLane::Epochs); // there are no transactions
    for (int i = 0; i < 8; ++i) {
        shown.key(Qt::Key_Up);
    }
    QCOMPARE(shown.canvas().currentItem()->lane, TimelineLane::Markers);
    shown.key(Qt::Key_End);
    shown.key(Qt::Key_Right); // the last one stays
    shown.key(Qt::Key_Return);
    QCOMPARE(shown.opened.selection.current().offset,
             std::optional(core::Offset{71})); // the last offset before the end
}

void TestTimelineView::keysZoom()
{
    Shown shown;
    shown.canvas().setFocus(Qt::TabFocusReason);
    const ValueRange whole = shown.canvas().scale().range();
    shown.key(Qt::Key_Plus);
    QCOMPARE(shown.canvas().scale().range().span(), whole.span() / 2);
    shown.key(Qt::Key_Home); // the first segment comes into sight
    QVERIFY(shown.canvas().scale().range().contains(0));
    shown.key(Qt::Key_Minus);
    shown.key(Qt::Key_Plus);
    shown.key(Qt::Key_0);
    QCOMPARE(shown.canvas().scale().range(), whole);
    QVERIFY(!zoomEntry(shown.view, u"Whole Partition"_s)->isEnabled());
    for (int i = 0; i < 20; ++i) {
        shown.key(Qt::Key_Plus);
        QTRY_VERIFY(shown.view.isLoaded());
    }
    QCOMPARE(shown.canvas().level(), ui::TimelineLevel::Batch);
    QVERIFY(!zoomEntry(shown.view, u"Zoom In"_s)->isEnabled());
}

void TestTimelineView::axisByMenuAndAction()
{
    Shown shown;
    zoomEntry(shown.view, u"Timeline by Bytes"_s)->trigger();
    QCOMPARE(shown.canvas().axis().kind(), TimelineAxisKind::Bytes);
    QVERIFY(shown.opened.actions.action(u"view.axisTime"_s) != nullptr);
    shown.opened.trigger("view.axisTime");
    QCOMPARE(shown.canvas().axis().kind(), TimelineAxisKind::Time);
    QVERIFY(shown.opened.actions.action(u"view.axisTime"_s)->isChecked());
    // A zoom keeps to the same offsets.
    shown.opened.trigger("view.axisOffset");
    shown.canvas().show({24, 48});
    shown.opened.trigger("view.axisBytes");
    QCOMPARE(shown.canvas().scale().range(), shown.canvas().axis().segmentRange(1));
}

void TestTimelineView::aLessonHasNoRoomForTheHeader()
{
    Shown shown(true, 64);
    QVERIFY(!shown.view.findChild<QWidget*>(u"timeline.zoom"_s)->isVisible());
    QVERIFY(shown.canvas().itemRect({TimelineLane::Segments, 1}).has_value());
    QVERIFY(!shown.canvas().itemRect({TimelineLane::Epochs, 0}).has_value());
    shown.view.resize(1100, 226);
    QTRY_VERIFY(shown.view.findChild<QWidget*>(u"timeline.zoom"_s)->isVisible());
    QVERIFY(shown.canvas().itemRect({TimelineLane::Epochs, 0}).has_value());
}

void TestTimelineView::speaksTheCurrentItem()
{
    Shown shown;
    QAccessibleInterface* interface = QAccessible::queryAccessibleInterface(&shown.canvas());
    QVERIFY(interface != nullptr);
    QVERIFY(interface->text(QAccessible::Name).contains(u"orders-0"_s));
    shown.canvas().setFocus(Qt::TabFocusReason);
    shown.key(Qt::Key_End);
    const QString said = interface->text(QAccessible::Value);
    QVERIFY2(said.contains(u"Segment 48"_s) && said.contains(u"item 3 of 3"_s), qPrintable(said));
}

void TestTimelineView::hoverSaysALine()
{
    Shown shown;
    QSignalSpy spy(&shown.canvas(), &TimelineCanvas::hovered);
    QTest::mouseMove(shown.view.windowHandle(),
                     shown.canvas().mapTo(&shown.view, shown.centre({TimelineLane::Segments, 2})));
    QTRY_VERIFY(!spy.isEmpty());
    QVERIFY(spy.last().at(0).toString().startsWith(u"Segment 48: last offset 71"_s));
}

void TestTimelineView::emptyPartition()
{
    PartitionBuilder builder;
    builder.segment().records(1);
    test::FileMap made = builder.files();
    for (auto at = made.begin(); at != made.end();) {
        at = at->first.ends_with(".log") || at->first.ends_with("index") ? made.erase(at) : std::next(at);
    }
    OpenedPartition opened(made, "orders-0");
    TimelineView view(opened.context, nullptr);
    QVERIFY(opened.wait());
    view.resize(900, 226);
    view.show();
    view.grab();
    QTest::keyClick(view.canvas(), Qt::Key_Right);
    QTest::keyClick(view.canvas(), Qt::Key_Plus);
    QTest::mouseClick(view.canvas(), Qt::LeftButton);
    QVERIFY(!view.canvas()->currentItem());
}

void TestTimelineView::paintsEverywhere()
{
    Shown shown;
    for (const auto kind : {TimelineAxisKind::Offset, TimelineAxisKind::Time, TimelineAxisKind::Bytes}) {
        shown.canvas().setAxis(kind);
        for (const QSize& size : {QSize(1100, 226), QSize(1100, 64), QSize(40, 30), QSize(3000, 400)}) {
            shown.view.resize(size);
            shown.view.grab();
            double end = 0; // three segments of equal size lie side by side within the canvas
            for (std::size_t segment = 0; segment < 3 && size.width() > 1000 && kind != TimelineAxisKind::Time;
                 ++segment) {
                const std::optional<QRectF> rect = shown.canvas().itemRect({TimelineLane::Segments, segment});
                QVERIFY(rect && rect->width() > size.width() / 6 && rect->left() >= end - 1);
                end = rect->right();
                QVERIFY(end <= shown.canvas().width() && rect->bottom() <= shown.canvas().height());
            }
        }
    }
}

QTEST_MAIN(TestTimelineView)
#include "tst_timeline_view.moc"
