// The Overview: the list of topics, the treemap and the breadcrumb's picker.

#include <QAbstractItemModelTester>
#include <QHeaderView>
#include <QLineEdit>

#include <filesystem>
#include <fstream>

#include "tests/ui/more_menu.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/overview/answer_pane.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/short_name.h"
#include "ui/overview/topic_picker.h"
#include "ui/overview/treemap.h"
#include "ui/overview/treemap_layout.h"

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
        QVERIFY(page().answer().showsSizes());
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
        QVERIFY(list().tree().isColumnHidden(ui::TopicModel::Codec));
        test::chooseInMore(bench_->window(), u"Show All Columns"_s);
        QTRY_VERIFY(!list().tree().isColumnHidden(ui::TopicModel::Codec));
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
        QVERIFY(page().answer().problems().isVisible() && !page().findChild<ui::Treemap*>()->isVisible());
        QCOMPARE(list().model().index(0, 0).data().toString(), u"orders"_s);
        QVERIFY(list().tree().isExpanded(list().model().indexOf("payments")));
        QVERIFY(!list().tree().isExpanded(list().model().indexOf("__consumer_offsets")));
        QCOMPARE(list().currentTopic()->total.partitions.front().replicas, 3U);

        for (const QSize size : {QSize(900, 520), QSize(1000, 640), QSize(1366, 768)}) {
            bench_->window().resize(size);
            QTest::qWait(0);
            QTRY_COMPARE(test::clippedTexts(page()).join(u'|'), QString());
        }

        bench_->workspace().showPage(u"disk"_s);
        QVERIFY(page().findChild<ui::Treemap*>()->isVisible() && page().answer().problems().isVisible());
        QTRY_VERIFY(!page().findChild<ui::Treemap*>()->visibleRegion().isEmpty());
        click(u"overview.disk"_s, 1);
        QCOMPARE(bench_->document().scope().broker, std::optional<std::size_t>(1));
        QCOMPARE(list().currentTopic()->total.partitions.front().replicas, 1U);
    }

    void theSearchTakesWordsInAnyOrderAndCodecs()
    {
        openHealthyBroker();
        // truth.json has 14 uncompressed topics, of which m52 and m57 begin with m5.
        for (const auto& [search, rows] : {std::pair{"m5 PLANT", 10},
                                           {"codec:none", 14},
                                           {"codec = none m5", 2},
                                           {"m5 uncompressed", 2},
                                           {"m57-0", 1},
                                           {"m57-1", 0},
                                           {"codec:plant", 0}}) {
            list().searchField().setText(QString::fromLatin1(search));
            QVERIFY2(list().model().rowCount() == rows, search);
        }
        list().tree().setFocus();
        QTest::keyClick(&list().tree(), Qt::Key_F, Qt::ControlModifier);
        QVERIFY(list().searchField().hasFocus());
    }

    void mildIncidentsLeaveTheListItsHeight()
    {
        bench_->open(QString::fromStdString(test::fixture("ticket/real-names") + "/real-names"));
        bench_->window().resize(1366, 768);
        const ui::TopicModel& model = list().model();
        const QAbstractItemModelTester tester(&list().model());
        QTRY_VERIFY(list().height() == page().height());
        QTRY_COMPARE(test::clippedTexts(page()).join(u'|'), QString());

        // A row opens its incident, and each application has its own.
        const auto topicsOfOpenIncident = [&](const char* topic) {
            list().tree().setCurrentIndex(model.indexOf(topic));
            std::set<std::string> dirs;
            for (const std::size_t i : page().answer().selectedProblem()->findings) {
                dirs.insert(ui::Checks::of(bench_->document()).assessment()->findings[i].dir);
            }
            return dirs;
        };
        QCOMPARE(topicsOfOpenIncident("connect-status"), std::set<std::string>{"connect-status-0"});
        QCOMPARE(topicsOfOpenIncident("fraud-detector-prod-KSTREAM-AGGREGATE-STATE-STORE-0000000001-changelog").size(),
                 6U);

        QVERIFY(std::ranges::is_sorted(model.matches(), std::greater(),
                                       [](const ui::ListedTopic* each) { return each->total.figures.bytes; }));
    }

    void shortNamesStayApart()
    {
        std::vector<QString> names;
        for (const char* const kind : {"AGGREGATE", "REDUCE"}) {
            for (const int number : {1, 2}) {
                names.push_back(
                    u"fraud-detector-prod-KSTREAM-%1-STATE-STORE-000000000%2-changelog"_s.arg(QLatin1String(kind))
                        .arg(number));
            }
        }
        const QFontMetrics metrics(QApplication::font());
        const int width = metrics.horizontalAdvance(names.front()) * 3 / 5;
        std::set<QString> shown;
        for (const QString& name : names) {
            const QString text = ui::shortTopicName(name, names, metrics, width);
            QVERIFY2(metrics.horizontalAdvance(text) <= width && text.startsWith(u"fraud"), qPrintable(text));
            shown.insert(text);
        }
        QCOMPARE(shown.size(), names.size());
    }

    void manyBrokersHaveCellsOnlyForTheReplicas()
    {
        // Of seven brokers, 2 and 6 have prices-0, and all have orders-0.
        const std::string cluster = bench_->demo().toStdString() + "-cluster";
        for (int node = 1; node <= 7; ++node) {
            const std::string logDir = cluster + "/kafka-" + std::to_string(node);
            std::filesystem::create_directories(logDir);
            std::ofstream(logDir + "/meta.properties") << "version=0\nbroker.id=" << node << '\n';
            test::copyTree(bench_->orders().toStdString(), logDir + "/orders-0");
            if (node == 2 || node == 6) {
                test::copyTree(bench_->demo().toStdString() + "/prices-0", logDir + "/prices-0");
            }
        }
        bench_->open(QString::fromStdString(cluster));

        const QModelIndex prices = test::partitionRow(list(), "prices-0");
        QStringList labels;
        for (int column = ui::TopicModel::FirstCell; column < list().model().columnCount(); ++column) {
            labels << list().model().replicaAt(prices.siblingAtColumn(column)).value_or(ui::ShownReplica()).label;
        }
        QCOMPARE(labels.join(u'|'), u"2|6|||"_s);
        QVERIFY(test::replicaCells(list(), "orders-0").endsWith(u"|3 more"));
    }
};

QTEST_MAIN(TestOverview)
#include "tst_overview.moc"
