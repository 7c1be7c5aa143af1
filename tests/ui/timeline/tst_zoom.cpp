// From a partition to one byte, in the timeline and beside the records.

#include <QNativeGestureEvent>
#include <QPushButton>
#include <QTest>
#include <QTreeView>
#include <QWheelEvent>

#include "core/diagnosis/catalogue/check_row.h"
#include "tests/support/damage.h"
#include "tests/ui/explorer.h"
#include "tests/ui/window/painted_text.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/fields_panel.h"
#include "ui/timeline/timeline_overview.h"
#include "ui/timeline/timeline_view.h"
#include "ui/widgets/elided_label.h"

using namespace Qt::StringLiterals;

namespace {

/// 60 segments of 100 offsets in batches of 4. The batch of offsets 3,040 to 3,043 has a flipped bit in the value of
/// its third record, and segments 1,000 and 1,100 have no offset index.
class Zoomer : public test::Explorer {
public:
    Zoomer()
    {
        test::PartitionBuilder builder("t");
        builder.indexOptions({.interval = 1000});
        for (int number = 0; number < 60; ++number) {
            test::SegmentBuilder& segment =
                builder.segment().timestamps(1'700'000'000'000 + std::int64_t{number} * 100'000, 1000);
            for (int batch = 0; batch < 25; ++batch) {
                segment.records(4, 40);
            }
            corrupt = number == 30 ? segment.batches()[10] : corrupt;
        }
        recordBytes = (corrupt.size - core::kMinBatchBytesV2) / 4;
        flipped = corrupt.end() - recordBytes - 30;
        test::FileMap files = builder.files();
        test::flipBit(files[builder.path(3000, ".log")], flipped);
        files.erase(builder.path(1000, ".index"));
        files.erase(builder.path(1100, ".index"));
        test::writeFiles((demo() + u"-zoom"_s).toStdString(), files);
        open(demo() + u"-zoom/t-0"_s);
        window().resize(1366, 768);
        press(Qt::Key_2, Qt::ControlModifier);
        canvas().setFocus();
    }

    ui::TimelineCanvas& canvas() { return *child<ui::TimelineCanvas>(); }
    ui::HexView& hex() { return *child<ui::HexView>(); }
    const ui::Selection& selection() { return workspace().selection().current(); }
    QString row(int column) { return records()->currentIndex().siblingAtColumn(column).data().toString(); }
    bool paints(const QString& text)
    {
        return std::ranges::any_of(test::paintedTexts(canvas()),
                                   [&](const test::PaintedText& each) { return each.text.contains(text); });
    }
    QPoint at(std::int64_t offset)
    {
        const ui::TimelineScene scene = canvas().scene();
        return QPointF((scene.pixelOf(offset) + scene.pixelOf(offset + 1)) / 2, scene.fields().middle()).toPoint();
    }
    void wheel(const QPointF& place, int angle)
    {
        QWheelEvent event(place, canvas().mapToGlobal(place), {}, {0, angle}, {}, {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&canvas(), &event);
        idle();
    }
    void goTo(std::int64_t offset, Qt::Key level)
    {
        enter(Qt::Key_G, QString::number(offset));
        canvas().setFocus();
        press(level);
    }

    test::PlacedBatch corrupt;
    std::size_t recordBytes = 0;
    std::size_t flipped = 0;
};

} // namespace

class TestZoom : public QObject {
    Q_OBJECT
    using Level = ui::TimelineLevel;
    using Columns = ui::RecordListModel;

private Q_SLOTS:
    void theWheelPassesAllLevelsAndKeepsTheDamage()
    {
        Zoomer z;
        for (const Qt::Key axis : {Qt::Key_1, Qt::Key_3}) { // by time, the traffic graph takes its place
            z.press(axis, Qt::AltModifier);
            std::vector<Level> passed;
            for (int notch = 0; notch < 40 && (passed.empty() || passed.back() != Level::Batch); ++notch) {
                if (passed.empty() || passed.back() != z.canvas().level()) {
                    passed.push_back(z.canvas().level());
                    QVERIFY(
                        z.paints(u"%1 corrupt"_s.arg(z.canvas().data().account->count(core::OffsetState::Corrupt))));
                }
                z.wheel(z.at(3040), 120);
            }
            QVERIFY((passed == std::vector{Level::Partition, Level::Segments, Level::Batches, Level::Batch}));
            z.wheel(z.at(3040), -120 * 40);
            QVERIFY(!z.canvas().isZoomed());
        }
    }

    void theLastSegmentReachesPastAWrongLength()
    {
        test::Explorer w;
        w.active.batch(test::Explorer::batch(3)).batch(test::Explorer::batch(4));
        w.write(w.active);
        test::ByteVector log = w.active.log();
        log.at(w.active.batches()[1].end() - w.active.batches()[1].size + 9) ^= std::byte{4}; // in batchLength
        test::writeFile(w.logPath(10).toStdString(), log);
        w.open(w.dir());
        w.idle();
        QCOMPARE(w.child<ui::TimelineCanvas>()->data().segments.back().end, 10 + 2 + 3 + 4);
    }

    void theTimelineAndTheFieldsGuessWhatStreamsWrote()
    {
        test::Explorer w;
        // 0x18bcfe56800 is 1,700,000,000,000, and 0x40348 begins the double 20.5.
        const std::string key = "a" + test::asText(test::fromHex("0000018bcfe56800"));
        const std::string value = test::asText(test::fromHex("4034800000000000"));
        w.write(w.active.batch({.records = {{key, value, 1'700'000'000'000}}}));
        w.open(w.dir());
        w.window().resize(1366, 768);
        w.press(Qt::Key_2, Qt::ControlModifier);
        w.enter(Qt::Key_G, u"12"_s);

        const QAbstractItemModel& fields = *w.child<QTreeView>(u"fieldTree"_s)->model();
        QCOMPARE(fields.index(2, 1).data().toString(), u"a @ 2023-11-14 22:13:20.000 UTC (window?)"_s);
        QCOMPARE(fields.index(3, 1).data().toString(), u"20.5 (double?)"_s);

        ui::TimelineCanvas& canvas = *w.child<ui::TimelineCanvas>();
        canvas.zoomTo(Level::Batch, 12);
        w.idle();
        for (const QString& start : {u"a @"_s, u"20.5 ("_s}) {
            QVERIFY(std::ranges::any_of(test::paintedTexts(canvas), [&](const test::PaintedText& each) {
                return each.text.startsWith(start) && each.text.endsWith(u"?)");
            }));
        }
    }

    void aBatchIsLabelledWithItsOwnOffsets()
    {
        test::Explorer w;
        w.write(w.active.batch(test::Explorer::batch(3)).batch(test::Explorer::batch(4)));
        QVERIFY(QFile::rename(w.logPath(10), w.logPath(11)));
        w.open(w.dir());
        ui::TimelineCanvas& canvas = *w.child<ui::TimelineCanvas>();
        w.idle();
        canvas.zoomTo(Level::Batch, 11);
        w.idle();
        QVERIFY(std::ranges::any_of(w.child<ui::TimelineView>()->findChildren<QWidget*>(), [](const QWidget* each) {
            const auto* const elided = qobject_cast<const ui::ElidedLabel*>(each);
            return (elided != nullptr ? elided->text() : each->property("text").toString()) == u"Batch 10 – 11"_s;
        }));
    }

    void aPinchZoomsAtTheFingers()
    {
        Zoomer z;
        const QPointF place = z.at(1500);
        QNativeGestureEvent pinch(Qt::ZoomNativeGesture, QPointingDevice::primaryPointingDevice(), 2, place, place,
                                  place, std::log(2.0), {});
        QCoreApplication::sendEvent(&z.canvas(), &pinch);
        QCOMPARE(std::lround(z.canvas().scale().fineRange().length()), 3000);
        QVERIFY(std::abs(z.at(1500).x() - place.x()) <= 2);
    }

    void keysReachEachLevelAndStepThroughIt()
    {
        Zoomer z;
        z.goTo(3042, Qt::Key_2);
        QCOMPARE(z.canvas().offsets(), (ui::ValueRange{2600, 3500}));
        z.press(Qt::Key_3);
        QCOMPARE(z.canvas().offsets(), (ui::ValueRange{3000, 3100}));
        QCOMPARE(z.canvas().scene().bricks.size(), 25U);
        z.press(Qt::Key_Right);
        QCOMPARE(z.row(Columns::LogOffset), u"3,044"_s);
        z.press(Qt::Key_Left);
        z.press(Qt::Key_4);
        QCOMPARE(z.canvas().offsets(), (ui::ValueRange{3040, 3044}));
        QVERIFY(z.paints(u"Batch header"_s) && z.paints(u"Record 3,043"_s) && z.paints(u"Position"_s));
        z.press(Qt::Key_Right);
        z.press(Qt::Key_Right);
        QCOMPARE(z.row(Columns::LogOffset), u"3,041"_s);
        z.press(Qt::Key_1);
        QCOMPARE(z.canvas().level(), Level::Partition);
    }

    void doubleClicksGoDown()
    {
        Zoomer z;
        for (const Level level : {Level::Segments, Level::Batches, Level::Batch}) {
            QTest::mouseDClick(&z.canvas(), Qt::LeftButton, {}, z.at(4250));
            z.idle();
            QCOMPARE(z.canvas().level(), level);
        }
        QCOMPARE(z.canvas().offsets(), (ui::ValueRange{4248, 4252}));
    }

    void theSelectionIsShared()
    {
        Zoomer z;
        z.goTo(3042, Qt::Key_3);
        z.click(&z.canvas(), z.at(3081));
        QCOMPARE(z.row(Columns::LogOffset), u"3,080"_s);
        z.goTo(3042, Qt::Key_4);
        const auto onFlip = [&z] {
            const ui::TimelineScene scene = z.canvas().scene();
            const ui::BrickPlace place = scene.placeOf(*scene.brickAt(z.canvas().width() / 2.0));
            return QPointF(place.pixelOf(z.flipped) + place.perByte() / 2, scene.fields().middle()).toPoint();
        };
        z.click(&z.canvas(), onFlip());
        QCOMPARE(z.selection().length, 40U);
        QVERIFY(z.child<ui::BytesPanel>()->pathText().endsWith(u"record 3,042 › value"));
        z.wheel(onFlip(), 120 * 30);
        z.click(&z.canvas(), onFlip());
        QVERIFY((z.hex().marks().selected == ui::ByteSpan{z.flipped, 1}));

        z.enter(Qt::Key_G, u"517"_s); // the timeline follows at its level
        QCOMPARE(z.canvas().offsets(), (ui::ValueRange{516, 520}));
        QCOMPARE(z.canvas().level(), Level::Batch);
    }

    void theOverviewAndOtherViewsMoveIt()
    {
        Zoomer z;
        z.goTo(3042, Qt::Key_3);
        auto* const strip = z.child<ui::TimelineOverview>();
        z.click(strip, QPointF(strip->scale().pixelOf(1050), 5).toPoint());
        QVERIFY(z.canvas().offsets().contains(1050) && z.canvas().level() == Level::Batches);
        QVERIFY(z.paints(QString::fromUtf8(core::checkRow("idx-missing").info.title)));
        emit z.workspace().selection().sightRequested(200, 900);
        const ui::TimelineSight& sight = z.workspace().selection().sight();
        QVERIFY(sight.from == 200 && sight.to == 900 && qFuzzyCompare(sight.pixelOf(900), sight.right));
    }

    void aLowWindowHasTheAxisAndOffersTheLanes()
    {
        Zoomer z;
        QVERIFY(z.paints(u"5,000"_s) && !z.paints(u"Findings"_s));
        QVERIFY(!z.window().actions().action(u"view.timeline"_s)->isChecked());
        z.window().actions().action(u"view.timeline"_s)->trigger();
        QCoreApplication::processEvents();
        QVERIFY(z.paints(u"CRC mismatch"_s) && !z.paints(u"Epochs"_s)); // there is only one
        QVERIFY(z.paints(u"Findings"_s) && z.window().actions().action(u"view.timeline"_s)->isChecked());
        z.goTo(3042, Qt::Key_4);
        QVERIFY(z.paints(u"position %L1"_s.arg(z.flipped)));
        z.press(Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(!z.canvas().scene().lanes.isFull());
    }

    void neighboursWithFaultyIndexesStayApart()
    {
        Zoomer z;
        z.goTo(1050, Qt::Key_2);
        const QImage picture = z.canvas().grab().toImage();
        const QRgb ink = ui::Tints::current().foreground(ui::Look::Slow).rgb();
        for (const std::size_t row : {9U, 10U, 11U, 12U}) {
            const QImage box = picture.copy(z.canvas().itemRect({ui::TimelineLane::Segments, row}).value().toRect())
                                   .convertToFormat(QImage::Format_RGB32);
            const std::span pixels(reinterpret_cast<const QRgb*>(box.constBits()),
                                   static_cast<std::size_t>(box.sizeInBytes()) / sizeof(QRgb));
            QCOMPARE(std::ranges::count(pixels, ink) > 0, row == 10 || row == 11);
        }
    }

    void aFlippedByteIsMarkedThreeTimes()
    {
        Zoomer z;
        z.enter(Qt::Key_G, u"3041"_s);
        QCOMPARE(z.row(Columns::Batch), u"unverified"_s);
        z.enter(Qt::Key_G, u"3042"_s);
        QVERIFY(z.row(Columns::Batch).contains(u"flipped bit"));
        QVERIFY((z.hex().marks().wrong == std::vector{ui::ByteSpan{z.flipped, 1}}) && z.hex().cellRect(z.flipped));
        const ui::FieldTreeModel& fields = z.child<ui::FieldsPanel>()->model();
        QVERIFY(z.child<ui::ElidedLabel>(u"fields.subtitle"_s)->text().contains(u"unverified"));
        const QModelIndex value = fields.indexOf(z.flipped, 1);
        const auto character = static_cast<qsizetype>(z.flipped - fields.field(value)->pos);
        const ui::MarkedText::Stretch expected(character, character + 1);
        QCOMPARE(fields.flippedValue(value.siblingAtColumn(ui::FieldTreeModel::Value)).value().flipped, expected);
        QCOMPARE(z.child<ui::LogView>()->model().at(z.records()->currentIndex().row()).value.value().flipped, expected);
    }
};

QTEST_MAIN(TestZoom)
#include "tst_zoom.moc"
