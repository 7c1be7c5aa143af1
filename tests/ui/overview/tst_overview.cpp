// The Overview of a healthy broker: the list of topics, the treemap and the breadcrumb's picker.

#include <QAbstractItemModelTester>
#include <QHeaderView>
#include <QLineEdit>

#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"
#include "ui/overview/topic_picker.h"
#include "ui/overview/treemap.h"
#include "ui/overview/treemap_layout.h"
#include "ui/partitions/partition_map.h"
#include "ui/partitions/partitions_view.h"

using namespace Qt::StringLiterals;

class TestOverview : public QObject {
    Q_OBJECT

    std::unique_ptr<test::WindowBench> bench_;

    ui::PartitionsView& page() const { return *bench_->window().overview(); }
    ui::TopicList& list() const { return page().topics(); }

    /// It has 60 topics, ia.plant.m00 to ia.plant.m59.
    void openHealthyBroker()
    {
        bench_->open(QString::fromStdString(test::fixture("account/which-compression") + "/which-compression/data"));
    }

    void click(const QString& name, int number = 0)
    {
        QTest::mouseClick(bench_->window().findChildren<QAbstractButton*>(name).at(number), Qt::LeftButton);
        bench_->settle();
    }

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::WindowBench>(); }
    void cleanup() { bench_.reset(); }

    void typingFindsATopicAndEnterOpensItsRecords()
    {
        openHealthyBroker();
        const QAbstractItemModelTester tester(&list().model());
        QVERIFY(!page().showsCheck());
        QCOMPARE(list().model().rowCount(), 60);
        QTest::keyClicks(&list().tree(), u"T"_s);
        QTest::keyClicks(&list().searchField(), u".M5"_s);
        QCOMPARE(list().model().rowCount(), 10);
        QTest::keyClicks(&list().searchField(), u"7"_s);
        QTest::keyClick(&list().searchField(), Qt::Key_Right);
        QVERIFY(list().tree().isExpanded(list().tree().currentIndex()));

        QTest::keyClick(&list().searchField(), Qt::Key_Return);
        QTRY_COMPARE(bench_->workspace().page(), u"log"_s);
        QCOMPARE(bench_->document().place(), u"ia.plant.m57-0"_s);
    }

    void oneClickPutsTheUncompressedTopicsFirst()
    {
        openHealthyBroker();
        const QHeaderView& header = *list().tree().header();
        QTest::mouseClick(header.viewport(), Qt::LeftButton, {},
                          {header.sectionViewportPosition(ui::TopicModel::Codec) + 20, 10});
        QStringList first;
        for (int row = 0; list().model().index(row, ui::TopicModel::Codec).data() == u"none"_s; ++row) {
            first << list().model().index(row, 0).data().toString().right(2);
        }
        first.sort();
        QCOMPARE(first.join(u' '), u"00 05 08 09 10 18 20 29 33 36 41 48 52 57"_s); // as in truth.json

        for (const QSize size : {QSize(1366, 768), QSize(900, 520)}) {
            bench_->window().resize(size);
            QTRY_COMPARE(test::clippedTexts(page()).join(u'|'), QString());
        }
    }

    void aTileSelectsItsRowEvenIfTheSearchHidesIt()
    {
        openHealthyBroker();
        list().searchField().setText(u"m1"_s);
        auto* const treemap = page().findChild<ui::Treemap*>();
        QTest::mouseClick(treemap, Qt::LeftButton, {}, treemap->tileOf("ia.plant.m05").center());
        QCOMPARE(list().currentTopic()->name, u"ia.plant.m05"_s);

        click(u"overview.size"_s);
        QTRY_COMPARE(bench_->workspace().page(), u"size"_s);
        QCOMPARE(bench_->document().place(), u"ia.plant.m05-0"_s);
    }

    void tilesHaveTheirShareAndDoNotOverlap()
    {
        const std::vector<double> sizes{6, 6, 4, 3, 2, 2, 1};
        const QRectF area(0, 0, 600, 400);
        const std::vector<QRectF> boxes = ui::squarify(sizes, area);
        for (std::size_t i = 0; i < sizes.size(); ++i) {
            QCOMPARE(boxes.at(i).width() * boxes.at(i).height(), sizes[i] * 10'000);
            const QRectF inner = boxes[i].adjusted(0.01, 0.01, -0.01, -0.01);
            QVERIFY(area.contains(inner));
            QCOMPARE(std::ranges::count_if(boxes, [&inner](const QRectF& box) { return box.intersects(inner); }), 1);
        }
    }

    void theBreadcrumbListsEveryTopicFromAPartition()
    {
        bench_->open(QString::fromStdString(test::fixture("account/which-compression") +
                                            "/which-compression/data/ia.plant.m03-0"));
        click(u"crumb.topic"_s);
        const ui::TopicList& picked = bench_->window().findChild<ui::TopicPicker*>()->list();
        QCOMPARE(picked.model().rowCount(), 60);
        QTRY_VERIFY(picked.model().hasSizes());
        QCOMPARE(picked.currentTopic()->name, u"ia.plant.m03"_s);
        QCOMPARE(test::clippedTexts(picked).join(u'|'), QString());

        QTest::keyClicks(&picked.searchField(), u"59"_s);
        QTest::keyClick(&picked.searchField(), Qt::Key_Return);
        QTRY_COMPARE(bench_->document().scopeTitle(), u"ia.plant.m59"_s);
    }

    void aProblemTakesThePlaceOfTheTreemap()
    {
        bench_->open(QString::fromStdString(test::sourceDir() + "/resources/demo-cluster"));
        QVERIFY(page().showsCheck() && !page().findChild<ui::Treemap*>()->isVisible());
        QCOMPARE(list().model().index(0, 0).data().toString(), u"orders"_s);
        QCOMPARE(list().model().index(1, 0).data().toString(), u"payments"_s);
        QCOMPARE(list().currentTopic()->total.partitions.front().replicas, 3U);

        for (const QSize size : {QSize(900, 520), QSize(1000, 640), QSize(1366, 768)}) {
            bench_->window().resize(size);
            QTest::qWait(0);
            QTRY_COMPARE(test::clippedTexts(page()).join(u'|'), QString());
        }
        QVERIFY(page().map()->viewport()->height() / page().map()->rowHeight(0) >= 12);

        click(u"overview.disk"_s, 1);
        QCOMPARE(bench_->document().scope().broker, std::optional<std::size_t>(1));
        QCOMPARE(list().currentTopic()->total.partitions.front().replicas, 1U);

        bench_->workspace().showPage(u"disk"_s);
        QVERIFY(page().findChild<ui::Treemap*>()->isVisible());
    }
};

QTEST_MAIN(TestOverview)
#include "tst_overview.moc"
