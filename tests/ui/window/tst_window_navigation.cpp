// Moving between the overview, partitions, pages and findings.
#include <QAbstractItemModelTester>
#include <QAccessible>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QDialog>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabBar>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include "tests/ui/more_menu.h"
#include "tests/ui/plan/repair_case.h"
#include "tests/ui/window_bench.h"
#include "ui/document/jobs.h"
#include "ui/files/files_panel.h"
#include "ui/health/health_view.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/topic_list.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestWindowNavigation : public QObject {
    Q_OBJECT

    static void trigger(test::WindowBench& bench, const QString& id)
    {
        QTRY_VERIFY(bench.window().actions().action(id)->isEnabled());
        bench.window().actions().action(id)->trigger();
        bench.settle();
    }

    static QString copyFromMenu(QAbstractItemView* view, const QString& entry)
    {
        QApplication::clipboard()->clear();
        QContextMenuEvent event(QContextMenuEvent::Mouse, {9, 9}, {9, 9});
        QCoreApplication::sendEvent(view->viewport(), &event);
        if (QWidget* menu = QApplication::activePopupWidget()) {
            for (QAction* action : menu->actions()) {
                if (action->text() == entry) {
                    action->trigger();
                }
            }
            menu->close();
        }
        return QApplication::clipboard()->text();
    }

private Q_SLOTS:
    void backKeepsTheOverviewAndRestoresPages()
    {
        test::WindowBench bench;
        bench.open(bench.demo());
        auto* overview = bench.window().findChild<ui::PartitionsView*>();
        const ui::TopicModel& rows = overview->topics().model();
        const auto currentPartition = [&] {
            const ui::ListedPartition* const partition = rows.partitionAt(overview->topics().tree().currentIndex());
            return partition != nullptr ? partition->name() : std::string();
        };
        QTest::keyClicks(overview->findChild<QLineEdit*>(), u"s-0"_s);
        const QSignalSpy checks(overview, &ui::View::loadedChanged);
        trigger(bench, u"go.nextPartition"_s);
        QCOMPARE(bench.document().title(), u"orders-0"_s);
        const ui::Selection finding = bench.workspace().selection().current();
        trigger(bench, u"view.indexes"_s);
        trigger(bench, u"go.up"_s);
        QCOMPARE(rows.rowCount(), 3);
        QCOMPARE(currentPartition(), "orders-0");
        for (const QString& page : {u"indexes"_s, u"health"_s}) {
            trigger(bench, u"go.back"_s);
            QCOMPARE(bench.workspace().page(), page);
            QCOMPARE(bench.workspace().selection().current(), finding);
        }
        trigger(bench, u"go.back"_s);
        QCOMPARE(bench.workspace().page(), u"overview"_s);
        QCOMPARE(checks.size(), 0);

        QVERIFY(QFile::remove(bench.orders() + u"/00000000000000001700.index"_s));
        trigger(bench, u"go.forward"_s);
        trigger(bench, u"go.up"_s);
        QTRY_COMPARE(checks.size(), 1);
        QCOMPARE(currentPartition(), "orders-0");
    }

    void incidentsAreGroupedAndRepeatsFolded()
    {
        std::vector<core::Finding> findings;
        const auto add = [&findings](const char* id, core::Severity severity, int segment, const char* fix) {
            core::Finding& finding = findings.emplace_back();
            finding.id = id;
            finding.severity = severity;
            finding.segment = core::Offset{segment};
            finding.file = std::to_string(segment);
            finding.repair.how = core::sentence(fix);
        };
        add("log-torn-tail", core::Severity::Loss, 9000, "Truncate.");
        add("tidx-offset-not-in-log", core::Severity::Wrong, 9000, "Rebuild.");
        for (int segment = 0; segment < 20; ++segment) {
            add("idx-missing", core::Severity::Degraded, segment, "Rebuild.");
        }
        const std::vector<core::Incident> incidents = core::incidentsOf(findings);
        const ui::FindingRows rows = ui::arrangeFindings(findings, incidents, {});
        QCOMPARE(rows.problems.size(), 2U);
        QCOMPARE(rows.problems.front().findings, (std::vector<std::size_t>{0, 1}));
        QCOMPARE(findings[rows.problems.front().incident->fix].id, "log-torn-tail");
        QCOMPARE(rows.problems.back().repeats, 20U);
    }

    void copiesFromMenusAndSelectedText()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        const auto* health = bench.window().findChild<ui::HealthView*>();
        const auto labels = health->findChildren<QLabel*>();
        QLabel* sentence = *std::ranges::find_if(
            labels, [](const QLabel* label) { return label->isVisible() && label->text().startsWith(u"One bit"_s); });
        sentence->setFocus();
        sentence->setSelection(0, 7);
        trigger(bench, u"edit.copy"_s);
        QCOMPARE(QApplication::clipboard()->text(), u"One bit"_s);
        test::chooseInMore(bench.window(), u"Copy as JSON"_s);
        QVERIFY(QApplication::clipboard()->text().contains(u"idx-positions-not-increasing"_s));
        QCOMPARE(copyFromMenu(bench.window().layoutOfDocks().files()->tree(), u"Copy Path"_s),
                 bench.orders() + u"/00000000000000001700.index"_s);
    }

    void anOptionThatLeavesDamageIsNotGreen()
    {
        test::WindowBench bench;
        bench.open(QString::fromStdString(test::fixture("situations/31-one-damage-among-fifty-empty-partitions")));
        trigger(bench, u"repair.plan"_s);
        const auto* plan = bench.window().findChild<ui::PlanView*>();
        QTRY_VERIFY(plan->facts().outcome.has_value());
        QCOMPARE(test::said(*plan, test::Band::Remains), QString());
        bench.document().openPartition(u"orders-0"_s);
        bench.settle();
        trigger(bench, u"repair.other.recover"_s);
        QTRY_VERIFY(plan->way().verb == core::RepairRequest::Verb::Recover && plan->facts().outcome);
        const ui::PlanStatement remains = test::bandOf(*plan, test::Band::Remains);
        QVERIFY2(remains.look != ui::Look::Ok && remains.text.contains(u" offset "), qPrintable(remains.text));
    }

    void aDowngradeNeedsAReadableMetadataLog()
    {
        test::WindowBench bench;
        bench.open(bench.demo());
        trigger(bench, u"analyse.release.3.6"_s);
        trigger(bench, u"repair.other.downgrade"_s);
        const auto* plan = bench.window().findChild<ui::PlanView*>();
        QCOMPARE(plan->state(), ui::PlanView::State::Failed);
        QVERIFY(QDir(bench.demo() + u"/__cluster_metadata-0"_s).removeRecursively());
        trigger(bench, u"file.reload"_s);
        QTRY_COMPARE(plan->state(), ui::PlanView::State::Ready);
        QCOMPARE(std::ranges::count(plan->plan()->steps, "meta.properties", &core::PlanStep::file), 1);
    }

    void closingDuringARepairAsks()
    {
        const test::Case broken("both-zerotail-16k-older-clean");
        broken.trigger(u"repair.rebuild"_s);
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Ready));
        test::HoldAt hold(2);
        broken.execute();
        QTRY_VERIFY(hold.reached);
        QVERIFY(!broken.shown->window->close());
        auto* question = broken.shown->window->findChild<QMessageBox*>(u"writing.question"_s);
        QVERIFY(question != nullptr);
        question->defaultButton()->click();
        hold.release();
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Done));
        QVERIFY(broken.shown->window->close());
    }

    void escapeDuringARepairAsks()
    {
        const test::Case broken("both-zerotail-16k-older-clean");
        broken.trigger(u"repair.rebuild"_s);
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Ready));
        test::HoldAt hold(2);
        broken.execute();
        QTRY_VERIFY(hold.reached);
        QAction* const stop = broken.shown->window->actions().action(u"analyse.stop"_s);
        QTRY_VERIFY(stop->isEnabled()); // the worker can reach the hold before the next round of events
        stop->trigger();
        auto* question = broken.shown->window->findChild<QMessageBox*>(u"writing.question"_s);
        QVERIFY(question != nullptr);
        QTest::keyClick(question, Qt::Key_Escape);
        hold.release();
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Done));
    }

    void aRepairThatCannotStopIsLeftOnlyAfterAnotherQuestion()
    {
        const test::Case broken("both-zerotail-16k-older-clean");
        broken.trigger(u"repair.rebuild"_s);
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Ready));
        test::HoldAt hold(2);
        broken.execute();
        QTRY_VERIFY(hold.reached);
        ui::MainWindow& window = *broken.shown->window;
        ui::Jobs::of(broken.shown->document()).stop(ui::JobSlot::Writing);
        QVERIFY(!window.close());
        const auto buttons = window.findChild<QMessageBox*>(u"stopping.question"_s)->buttons();
        (*std::ranges::find(buttons, u"Close anyway"_s, &QAbstractButton::text))->click();
        QTRY_VERIFY(!window.isVisible());
        hold.release();
        ui::waitForJobs();
        QVERIFY(broken.now() == broken.before);
    }

    void stoppingARepairTakesItBack()
    {
        const test::Case broken("both-zerotail-16k-older-clean");
        broken.trigger(u"repair.rebuild"_s);
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Ready));
        test::HoldAt hold(2);
        broken.execute();
        QTRY_VERIFY(hold.reached);
        QVERIFY(!broken.shown->window->close());
        const auto buttons = broken.shown->window->findChild<QMessageBox*>(u"writing.question"_s)->buttons();
        (*std::ranges::find(buttons, u"Stop"_s, &QAbstractButton::text))->click();
        hold.release();
        QTRY_VERIFY(broken.isIn(ui::PlanView::State::Ready));
        QVERIFY(broken.now() == broken.before);
        QVERIFY(std::ranges::any_of(broken.plan()->findChildren<QWidget*>(), [](const QWidget* label) {
            return label->isVisible() && label->accessibleName().startsWith(u"Nothing was changed");
        }));
        QVERIFY(broken.shown->window->close());
    }

    void aReloadCoversEveryPartition()
    {
        test::WindowBench bench;
        bench.open(bench.demo());
        const std::string log = bench.orders().toStdString() + "/00000000000000000000.log";
        const auto flip = [&log] { test::flipBitKeepingTime(log, 70); };
        const auto afterReloadOf = [&bench](const QString& dir) {
            bench.document().openPartition(dir);
            bench.settle();
            trigger(bench, u"file.reload"_s);
            bench.document().goUp();
            bench.settle();
            return bench.window().verdictBar()->words().details.value(0);
        };
        flip();
        QVERIFY(afterReloadOf(u"prices-0"_s).contains(u"CRC"));
        QVERIFY(afterReloadOf(u"orders-0"_s).contains(u"CRC"));
        flip();
        QVERIFY(!afterReloadOf({}).contains(u"CRC"));
    }

    void anOffsetsPartitionReportsItsGroups()
    {
        test::WindowBench bench;
        bench.open(QString::fromStdString(test::fixture("situations/06-committed-beyond-the-end") +
                                          "/kafka-logs/__consumer_offsets-9"));
        const ui::BarWords& bar = bench.window().verdictBar()->words();
        QCOMPARE(bar.look, ui::Look::Slow);
        QVERIFY(bar.details.front().contains(u"orders-0 ends at 42"));
        QCOMPARE(bench.workspace().tabs()->tabText(3), u"Group history"_s);
    }

    void moreLeadsToTheTopicSettings()
    {
        test::WindowBench bench;
        bench.open(QString::fromStdString(test::fixture("situations/09-not-compacted")));
        bench.document().openPartition(u"customer-profiles-0"_s);
        bench.settle();
        test::chooseInMore(bench.window(), u"Topic Settings"_s);
        QTRY_VERIFY(QApplication::activeModalWidget() != nullptr);
        QCOMPARE(QApplication::activeModalWidget()->windowTitle(), u"Topic settings"_s);
    }
};

QTEST_MAIN(TestWindowNavigation)
#include "tst_window_navigation.moc"
