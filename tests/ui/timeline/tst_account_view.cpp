// The timeline, its legend and the record list show what became of each offset.

#include <QDockWidget>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QTest>

#include "core/diagnosis/offsets/account_text.h"
#include "tests/ui/explorer.h"
#include "tests/ui/window/painted_text.h"
#include "ui/health/health_view.h"
#include "ui/overview/partitions_view.h"
#include "ui/timeline/account_legend.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/words.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

namespace {

class AccountWindow : public test::Explorer {
public:
    using Model = ui::RecordListModel;

    void openFixture(const std::string& name, const std::string& dir)
    {
        open(QString::fromStdString(test::fixture("account/" + name) + "/" + name + dir));
        idle();
    }
    /// Offsets 1 to 9 lie between two segments, and nothing says whether the topic is compacted.
    void openUnsettled()
    {
        test::PartitionBuilder partition;
        for (const std::int64_t base : {0, 10}) {
            partition.segment(base).batch({.records = {{"key " + std::to_string(base), "value", 1'700'000'000'000}}});
        }
        test::writeFiles(gapDir().toStdString(), partition.files());
        open(gapDir() + u"/orders-0"_s);
        idle();
    }
    QString gapDir() const { return demo() + u"-gap"_s; }

    ui::TimelineCanvas& canvas() { return *child<ui::TimelineCanvas>(); }
    QList<QAbstractButton*> parts()
    {
        QList<QAbstractButton*> all = child<ui::AccountLegend>()->findChildren<QAbstractButton*>();
        all.removeIf([](const QAbstractButton* part) { return !part->isVisible(); });
        return all;
    }
    QString sum()
    {
        QStringList texts;
        for (const QAbstractButton* const part : parts()) {
            texts << part->text();
        }
        return texts.join(u", ");
    }
    bool paints(const QString& text)
    {
        return std::ranges::any_of(test::paintedTexts(canvas()),
                                   [&](const test::PaintedText& each) { return each.text == text; });
    }
    QString row(int column, int step = 0)
    {
        return records()->model()->index(records()->currentIndex().row() + step, column).data().toString();
    }
    QString answer() { return window().findChild<QListWidget*>()->item(0)->text(); }
};

void showTwoSegments(ui::TimelineCanvas& canvas)
{
    canvas.resize(1366, 70);
    ui::TimelineData log;
    log.segments = {{.base = 0, .end = 100'000}, {.base = 100'000, .end = 200'000}};
    log.to = 200'000;
    canvas.setData(log);
}

} // namespace

class TestAccountView : public QObject {
    Q_OBJECT
    using Model = ui::RecordListModel;

private Q_SLOTS:
    // Retention deleted offsets 0 to 3,115, and segment 7,812 was removed by hand.
    void aMissingSegmentIsAHoleToScale()
    {
        AccountWindow w;
        w.openFixture("pictured", "/data/orders-0");
        QCOMPARE(w.sum(), u"3,116 deleted by retention, 9,917 readable, 118 corrupt, 1,566 missing"_s);
        QCOMPARE(w.sum(), ui::localized(core::sumPhrase(*w.canvas().data().account)));
        QVERIFY(w.paints(u"1,566 missing"_s) && w.paints(u"Deleted"_s) && w.paints(u"by retention"_s));

        const ui::TimelineScene scene = w.canvas().scene();
        const QRectF neighbour = *w.canvas().itemRect({ui::TimelineLane::Segments, 2});
        const QRectF hole = scene.boxOf(scene.data.holes.at(0), scene.lanes.band(ui::TimelineLane::Segments));
        QVERIFY(std::abs(neighbour.right() - hole.left()) < 1);
        QVERIFY(std::abs(hole.width() - scene.scale.width() * 1566 / (14717 - 3116)) < 1);
        QVERIFY(test::toolTipAt(w.canvas(), hole.center().toPoint()).contains(u"7,812"));
        w.click(&w.canvas(), hole.center().toPoint());
        QVERIFY(std::abs(w.offset() - (7812 + 9378) / 2) < 20);
        QVERIFY(!w.canvas().choice().segment);
    }

    // A crash has zeroed the log from offset 6,880 on, above the high watermark. An index reaches 6,999.
    void aDestroyedEndIsSummedAsTheListHasIt()
    {
        AccountWindow w;
        w.open(QString::fromStdString(test::fixture("outages/zero-tail-saved") + "/zero-tail-saved/data/orders-0"));
        w.idle();
        QCOMPARE(w.sum(), u"6,880 readable, 3 corrupt, at least 117 missing"_s);
        QVERIFY(w.canvas().data().holes == (std::vector<ui::AbsentRange>{{6883, 7000}}));
        QCOMPARE(w.child<ui::HealthView>()->problems().rows().at(0).offsets, u"6,880 – 6,999"_s);
    }

    void problemsStandWorstFirst()
    {
        AccountWindow w;
        w.openFixture("pictured", "/data/orders-0");
        QStringList first;
        for (const ui::ProblemList::Row& row : w.child<ui::HealthView>()->problems().rows()) {
            first << row.offsets;
        }
        QCOMPARE(first.join(u'|'), u"7,812 – 9,377|11,710 – 11,810|5,366 – 5,382"_s);
        QCOMPARE(std::ranges::count_if(
                     w.canvas().data().marks,
                     [](const ui::TimelineMark& mark) { return mark.look == ui::Look::Loss && mark.offset == 7812; }),
                 1);
    }

    void aPartOfTheSumLeadsToItsNextRange()
    {
        AccountWindow w;
        w.openFixture("pictured", "/data/orders-0");
        for (const auto& [part, offset] : {std::pair(0, 0), {2, 5366}, {2, 11710}, {2, 5366}, {3, 7812}, {1, 9378}}) {
            w.click(w.parts().at(part));
            QCOMPARE(w.offset(), offset);
        }
    }

    void tieredOffsetsTakeAFixedWidth()
    {
        AccountWindow w;
        w.openFixture("tiered-healthy", "/data/tier-0");
        QVERIFY2(w.sum().startsWith(u"3,290 readable, 8,210 in tiered storage"), qPrintable(w.sum()));
        QCOMPARE(w.canvas().axis().range(), (ui::ValueRange{8210, 11500}));
        QVERIFY(w.paints(u"8,210"_s) && w.canvas().data().lead.size() == 1);
    }

    void theListHasARowForEachAbsentRange()
    {
        AccountWindow w;
        w.openFixture("pictured", "/data/orders-0");
        w.enter(Qt::Key_G, u"8500"_s);
        QCOMPARE(w.offset(), 8500);
        QCOMPARE(w.row(Model::LogOffset, -1), u"7,811"_s);
        QCOMPARE(w.row(Model::LogOffset), u"7,812 – 9,377"_s);
        QCOMPARE(w.row(Model::LogOffset, 1), u"9,378"_s);
        QVERIFY2(w.row(Model::Value).contains(u"8,500"), qPrintable(w.row(Model::Value)));

        // Scrolling meets the row from both sides, once.
        for (const auto& [start, key] : {std::pair(u"7200"_s, Qt::Key_PageDown), {u"9900"_s, Qt::Key_PageUp}}) {
            w.enter(Qt::Key_G, u"14000"_s);
            w.enter(Qt::Key_G, start);
            w.records()->setFocus();
            while (key == Qt::Key_PageDown ? w.offset() < 9400 : w.offset() > 7800) {
                w.press(key);
            }
            QCOMPARE(test::cells(w.records(), Model::LogOffset).count(u"7,811 7,812 – 9,377 9,378"_s), 1);
        }

        w.enter(Qt::Key_G, u"5"_s);
        QCOMPARE(w.records()->currentIndex().row(), 0);
        QVERIFY(w.row(Model::Value).contains(QRegularExpression(uR"([Oo]ffset 5\b.*retention)"_s)));

        // Of the corrupt offsets, this one lies before the zeroed page and is still readable. Offset 11,760 lay in it.
        w.enter(Qt::Key_G, u"11711"_s);
        QCOMPARE(w.offset(), 11711);
        QCOMPARE(w.row(Model::Batch), u"unverified"_s);
        w.enter(Qt::Key_G, u"11760"_s);
        QVERIFY2(w.answer().contains(u"11,760") && w.answer().contains(u"corrupt"), qPrintable(w.answer()));
    }

    void aMissingEndIsTheLastRow()
    {
        AccountWindow w;
        const std::string copy = w.gapDir().toStdString();
        test::copyTree(test::fixture("account/pictured") + "/pictured/data", copy);
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            std::filesystem::remove(copy + "/orders-0/" + test::segmentName(14044, suffix));
        }
        w.open(w.gapDir() + u"/orders-0"_s);
        w.enter(Qt::Key_G, u"14500"_s);
        QCOMPARE(w.row(Model::LogOffset), u"14,044 – 14,716"_s);
        QCOMPARE(w.records()->currentIndex().row(), w.records()->model()->rowCount() - 1);
        QCOMPARE(w.canvas().axis().range().to, 14717);
    }

    void tenThousandHolesAreNotDrawnOneByOne()
    {
        auto account = std::make_shared<core::Account>();
        for (std::int64_t from = 0; from < 200'000; from += 10) {
            account->ranges.push_back(
                {.offsets = {{from}, {from + 10}},
                 .state = from % 20 == 0 ? core::OffsetState::Readable : core::OffsetState::Missing});
        }
        ui::TimelineCanvas canvas(nullptr);
        showTwoSegments(canvas);
        canvas.setHarms({}, account);
        QCOMPARE(canvas.data().holes.size(), 10'000U);
        QElapsedTimer clock;
        clock.start();
        QVERIFY(!canvas.grab().isNull());
        qInfo() << "painted in" << clock.elapsed() << "ms";
        // Boxes that were painted over each other would leave nothing but their outlines.
        const QImage image = canvas.grab().toImage();
        const int middle = canvas.scene().lanes.band(ui::TimelineLane::Segments).middle();
        int empty = 0;
        for (int x = 300; x < 600; ++x) {
            empty += image.pixelColor(x, middle) == ui::Tints::current().color(ui::Tint::Base) ? 1 : 0;
        }
        QVERIFY2(empty > 150, qPrintable(QString::number(empty)));
    }

    void corruptionAtTheEndOfASegmentStaysInIt()
    {
        ui::TimelineCanvas canvas(nullptr);
        showTwoSegments(canvas);
        const ui::TimelineScene scene = canvas.scene();
        const QRectF box = scene.boxOf(core::HarmedRange{core::Harm::Corrupt, 99'990, 100'000}, {0, 10});
        QVERIFY(box.width() >= 7 && box.right() <= scene.pixelOf(100'000) + 0.01);
    }

    // The wording of the headline is part of this test: it must not read as an all-clear.
    void anOpenQuestionIsNeitherGreenNorCheckedAgain()
    {
        AccountWindow w;
        w.openUnsettled();
        const ui::BarWords& bar = w.window().verdictBar()->words();
        QCOMPARE(bar.headline, u"Not fully checked"_s);
        QVERIFY(bar.look == ui::Look::Info && bar.button == ui::BarWords::Button::None);
        QVERIFY2(w.sum().startsWith(u"2 readable, 9 missing unless"), qPrintable(w.sum()));
        const auto* const strip = &w.child<ui::HealthView>()->strip();
        QVERIFY2(strip->text().contains(u"compact"), qPrintable(strip->text()));
        for (const QPushButton* const button : strip->findChildren<QPushButton*>()) {
            QVERIFY(!button->isVisible());
        }

        w.open(w.gapDir());
        w.idle();
        QCOMPARE(w.child<ui::PartitionsView>()->replicas().status().at(0).look, std::optional(ui::Look::Info));

        // A problem in another topic does not turn this one green.
        test::PartitionBuilder other("other");
        other.topicId("b7mWq2VcTdeX8r1sKo9Yhw").rootFiles(false).segment().records(5, 40);
        other.segment().records(5, 40);
        test::FileMap files = other.files();
        files.at(other.path(0, ".log")).at(100) ^= std::byte{1};
        test::writeFiles(w.gapDir().toStdString(), files);
        w.open(w.gapDir());
        w.document().setScope({.topic = "orders"});
        w.workspace().showPage(u"log"_s);
        w.idle();
        QCOMPARE(w.window().verdictBar()->words().headline, u"Not fully checked"_s);
        QVERIFY(w.window().verdictBar()->words().look == ui::Look::Info);
    }

    void theFrameStaysBetweenPages()
    {
        AccountWindow w;
        w.openFixture("pictured", "/data/orders-0");
        w.window().resize(1366, 768);
        const auto frameOn = [&w](const QString& page) {
            w.workspace().showPage(page);
            w.idle();
            QList<QRect> places;
            for (const QWidget* const part :
                 std::initializer_list<const QWidget*>{w.window().verdictBar(), w.workspace().tabs(), &w.canvas(),
                                                       w.child<QWidget>(u"verdict.report"_s)}) {
                places << (part->isVisible() ? QRect(part->mapTo(&w.window(), QPoint()), part->size()) : QRect());
            }
            return places;
        };
        QVERIFY(!frameOn(u"log"_s).contains(QRect()));
        for (const bool files : {false, true}) {
            if (files) {
                w.window().layoutOfDocks().setShown(u"files"_s, true);
            }
            const QList<QRect> first = frameOn(u"health"_s);
            for (const QString& page : {u"log"_s, u"indexes"_s, u"transactions"_s, u"startup"_s}) {
                QCOMPARE(frameOn(page), first);
                QCOMPARE(w.window().layoutOfDocks().dock(u"files"_s)->isVisible(), files);
            }
        }
    }

    void aRepairKeepsZoomAndSelection()
    {
        AccountWindow w;
        w.open(w.orders());
        w.enter(Qt::Key_G, u"1990"_s);
        w.canvas().showOffsets({1900, 2100});
        w.press(Qt::Key_1, Qt::ControlModifier);
        w.click(w.child<QWidget>(u"verdict.primary"_s));
        QTRY_VERIFY(w.document().hasWritten());
        w.idle();
        QCOMPARE(w.canvas().offsets(), (ui::ValueRange{1900, 2100}));
        QCOMPARE(w.offset(), 1990);
    }
};

QTEST_MAIN(TestAccountView)
#include "tst_account_view.moc"
