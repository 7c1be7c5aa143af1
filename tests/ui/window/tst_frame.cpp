// What is around every page: four menus, one bar with one repair button, the tabs, and few controls in all.

#include <QListWidget>
#include <QMenuBar>
#include <QPushButton>
#include <QTabBar>

#include "core/lab/exercise.h"
#include "tests/support/bytes.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/lesson/lesson_view.h"
#include "ui/widgets/banner.h"
#include "ui/window/go_field.h"

using namespace Qt::StringLiterals;

namespace {

/// Every menu, tab, button, link, field and list.
QStringList controlsOf(ui::MainWindow& window)
{
    QStringList controls;
    for (const QAction* const menu : window.menuBar()->actions()) {
        controls << menu->text();
    }
    for (const QWidget* const widget : window.findChildren<QWidget*>()) {
        const bool isPartOfField = qobject_cast<QLineEdit*>(widget->parentWidget()) != nullptr;
        const bool isList = widget->inherits("QAbstractItemView") && !widget->inherits("QHeaderView");
        const bool isField = widget->inherits("QLineEdit") || widget->inherits("QComboBox");
        if (!widget->isVisible() || widget->visibleRegion().isEmpty() || isPartOfField) {
            continue;
        }
        if (const auto* const tabs = qobject_cast<const QTabBar*>(widget)) {
            for (int tab = 0; tab < tabs->count(); ++tab) {
                controls << tabs->tabText(tab);
            }
        } else if (isList || isField || widget->inherits("QAbstractButton")) {
            controls << QLatin1String(widget->metaObject()->className()) + u' ' + widget->objectName();
        }
    }
    return controls;
}

QStringList tabsOf(const ui::Workspace& workspace)
{
    QStringList titles;
    for (int tab = 0; tab < workspace.tabs()->count(); ++tab) {
        titles << workspace.tabs()->tabText(tab);
    }
    return titles;
}

QStringList repairButtonsOf(const QWidget& window)
{
    QStringList texts;
    for (const auto* const button : window.findChildren<QAbstractButton*>()) {
        static const QRegularExpression repairs(u"^(Rebuild|Plan repair|Show plan)"_s);
        if (button->isVisible() && button->text().contains(repairs)) {
            texts << button->text();
        }
    }
    return texts;
}

} // namespace

class TestFrame : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFirstScreenHasAtMost25Controls()
    {
        test::WindowBench bench;
        for (const auto& [path, page] : {std::pair(bench.orders(), u"health"_s), std::pair(bench.orders(), u"size"_s),
                                         std::pair(bench.demo(), u"overview"_s)}) {
            bench.open(path);
            bench.window().resize(1366, 768);
            bench.window().showPage(page);
            bench.settle();
            QCoreApplication::processEvents();
            const QStringList controls = controlsOf(bench.window());
            qInfo() << page << controls.size();
            QVERIFY2(controls.size() <= 25, qPrintable(controls.join(u", "_s)));
        }
    }

    void aPartitionHasFourMenusAndFiveTabs()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        QCOMPARE(bench.window().menuBar()->actions().size(), 4);
        const QStringList five{u"Health"_s, u"Records"_s, u"Indexes"_s, u"Size"_s, u"Startup"_s};
        QCOMPARE(tabsOf(bench.workspace()), five);

        // View has the other pages. Closing one leads back to where the user was.
        bench.window().showPage(u"indexes"_s);
        QTRY_VERIFY(bench.window().actions().action(u"view.transactions"_s)->isEnabled());
        bench.window().actions().action(u"view.transactions"_s)->trigger();
        QCOMPARE(tabsOf(bench.workspace()), five + QStringList{u"Transactions"_s});
        emit bench.workspace().tabs()->tabCloseRequested(5);
        QCOMPARE(tabsOf(bench.workspace()), five);
        QCOMPARE(bench.workspace().page(), u"indexes"_s);
    }

    void oneRepairHasOneButton()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        for (const QString& page : {u"health"_s, u"log"_s, u"indexes"_s, u"size"_s, u"startup"_s}) {
            bench.window().showPage(page);
            bench.settle();
            QCOMPARE(repairButtonsOf(bench.window()),
                     QStringList{page == u"indexes" ? u"Rebuild 1 index"_s : u"Rebuild index"_s});
        }
    }

    void theBarRebuildsAtOnceAndOneKeyUndoesIt()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        const std::string index = bench.orders().toStdString() + "/00000000000000001700.index";
        const auto before = test::readFile(index);
        const ui::VerdictBar& bar = *bench.window().verdictBar();
        QCOMPARE(bar.content().label, u"WRONG RESULTS"_s);

        bench.window().showPage(u"log"_s);
        QTest::mouseClick(bar.primaryButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(bar.content().label, u"REPAIRED"_s, 60'000);
        QCOMPARE(bench.workspace().page(), u"health"_s);
        QVERIFY(test::readFile(index) != before && !bar.primaryButton()->isVisible());

        bench.settle();
        test::chooseInMore(bench.window(), u"Undo"_s);
        QTRY_COMPARE_WITH_TIMEOUT(bar.content().label, u"WRONG RESULTS"_s, 60'000);
        QVERIFY(test::readFile(index) == before);
        QVERIFY(bench.window().banner()->text().contains(u"undone"));
        QTRY_VERIFY(!bench.workspace().selection().current().finding.isEmpty());
    }

    void aCorruptLogGetsAPlanInstead()
    {
        test::WindowBench bench;
        const std::string log = bench.orders().toStdString() + "/00000000000000000000.log";
        test::flipBitKeepingTime(log, 70);
        const auto before = test::readFile(log);
        bench.open(bench.orders());
        QCOMPARE(repairButtonsOf(bench.window()), QStringList{u"Plan repair…"_s});

        QTest::mouseClick(bench.window().verdictBar()->primaryButton(), Qt::LeftButton);
        bench.settle();
        QCOMPARE(bench.workspace().page(), u"plan"_s);
        QVERIFY(!bench.window().verdictBar()->isVisible() && test::readFile(log) == before);
    }

    void theGoFieldRunsTheRareActionsOfThePage()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        bench.window().showPage(u"indexes"_s);
        bench.settle();
        QVERIFY(test::entryOfMore(bench.window(), u"Show the Entry's Batch"_s) != nullptr);

        bench.window().goField()->startCommand();
        QTest::keyClicks(bench.window().goField(), u"entry's batch"_s);
        QTest::keyClick(bench.window().goField(), Qt::Key_Return);
        QCOMPARE(bench.workspace().page(), u"log"_s);
    }

    void theGoFieldReturnsTheFocusAlsoAfterASecondShortcut()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        bench.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&bench.window()));
        bench.settle();
        QWidget* const before = bench.window().verdictBar()->primaryButton();
        before->setFocus();

        ui::GoField* const go = bench.window().goField();
        go->startCommand();
        go->startCommand();
        QTest::keyClick(go, Qt::Key_Escape);
        QVERIFY(before->hasFocus());
    }

    void aCancelledCommandDoesNotRunLater()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        bench.settle();
        ui::GoField* const go = bench.window().goField();
        go->startCommand();
        QTest::keyClicks(go, u"view.startup"_s);
        QCOMPARE(go->list()->count(), 1);
        QTest::keyClick(go, Qt::Key_Escape);

        go->setFocus(Qt::MouseFocusReason);
        QTest::keyClick(go, Qt::Key_Return);
        QVERIFY(bench.workspace().page() != u"startup"_s);
    }

    void aRepairedExerciseLeadsToTheNextOne()
    {
        test::WindowBench bench;
        const QString files = ui::newExerciseFolder().value() + u"/exercise-7"_s;
        test::copyTree(bench.demo().toStdString(), files.toStdString());
        bench.open(files + u"/orders-0"_s);
        QPushButton* const button = bench.window().verdictBar()->primaryButton();
        QTest::mouseClick(button, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(button->text(), u"Next exercise"_s, 60'000);
        bench.settle();

        QTest::mouseClick(button, Qt::LeftButton);
        QTRY_VERIFY(!bench.window().isVisible() && qobject_cast<ui::MainWindow*>(QApplication::activeWindow()));
        ui::LessonView* const lesson = qobject_cast<ui::MainWindow*>(QApplication::activeWindow())->lesson();
        QVERIFY(lesson != nullptr);
        QTRY_COMPARE_WITH_TIMEOUT(lesson->player().lesson().file, core::exerciseLesson(7, "en").next, 60'000);
    }

    void theStatusBarSaysHowFarACaseWasRead()
    {
        test::WindowBench bench;
        bench.open(bench.demo()); // far below the limit for decoding
        QCOMPARE(bench.window().statusLine()->depthText(), u"All records read"_s);
    }

    /// The case has two problems, and each of its partitions only one. Health looks them up for the steps.
    void theStepsOfAReplicaReferToItsOwnProblems()
    {
        test::WindowBench bench;
        const QDir prices(bench.demo() + u"/prices-0"_s);
        test::flipBitKeepingTime(prices.filePath(prices.entryList({u"*.log"_s}).first()).toStdString(), 70);
        bench.open(bench.demo());
        for (const QString& dir : {u"orders-0"_s, u"prices-0"_s}) {
            bench.document().openPartition(dir);
            bench.settle();
            const core::CaseIncident& problem = ui::Checks::of(bench.document()).assessment()->incidents.at(0);
            QVERIFY(!problem.steps.empty());
            for (const core::Step& step : problem.steps) {
                QCOMPARE(step.incidents, std::vector<std::size_t>{0});
            }
        }
    }

    void aNoticeGoesWithItsPage()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        emit bench.workspace().pages().notified(u"Select a record first."_s);
        QVERIFY(bench.window().banner()->isVisible());
        bench.window().showPage(u"startup"_s);
        QVERIFY(!bench.window().banner()->isVisible());
    }
};

QTEST_MAIN(TestFrame)
#include "tst_frame.moc"
#include "ui/window/status_line.h"
