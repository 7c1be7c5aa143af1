// The help page: F1, search, and the way from a pasted log line to a rebuilt index.

#include <QClipboard>
#include <QLabel>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QTest>
#include <QTextBrowser>
#include <QTextFrame>

#include "tests/support/paths.h"
#include "tests/support/shown_window.h"
#include "ui/health/health_view.h"
#include "ui/help/help_page.h"
#include "ui/plan/plan_view.h"
#include "ui/startup/startup_actions.h"
#include "ui/widgets/elided_label.h"
#include "ui/window/go_field.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;
using test::ShownWindow;

namespace {

const QString kIndexError =
    u"WARN Found a corrupted index file due to requirement failed: Corrupt index found, index file (/data/codec-lz4-0/00000000000000000377.index) has non-zero size but the last offset is 377 which is no larger than the base offset 377.\n\tat kafka.log.Log.loadSegments(Log.scala:188)\n"_s;
const std::string kIndex = "00000000000000000377.index";

bool helpShows(const ShownWindow& shown, const QString& words)
{
    const auto* page = shown.window->findChild<ui::HelpPage*>();
    return page != nullptr && page->isVisible() && page->text().contains(words);
}

void pasteIntoGo(const ShownWindow& shown, const QString& text)
{
    QApplication::clipboard()->setText(text);
    shown.window->goField()->start();
    ShownWindow::key(Qt::Key_V, Qt::ControlModifier);
}

} // namespace

class TestHelpPage : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theKeysSelectAndCopyAWholePage()
    {
        const test::PartitionCopy copy;
        const ShownWindow shown(copy.dir, copy.backups());
        QTRY_VERIFY(shown.isReady());
        shown.window->explain(u"settings.md"_s);
        auto* const browser = shown.window->findChild<ui::HelpPage*>()->findChild<QTextBrowser*>();
        QTRY_VERIFY(helpShows(shown, u"retention.ms"_s));
        browser->setFocus();
        QTRY_VERIFY(browser->hasFocus() && shown.window->actions().action(u"edit.selectAll"_s)->isEnabled());
        QApplication::clipboard()->clear();
        ShownWindow::key(Qt::Key_A, Qt::ControlModifier);
        ShownWindow::key(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QApplication::clipboard()->text().contains(u"retention.ms"_s));
    }

    /// Broker 2 was the last in-sync replica, and has an empty disk.
    void aHeldStartIsNotAdvised()
    {
        const test::PartitionCopy copy;
        const std::string cluster = test::fixture("ticket/zk-empty-last-isr") + "/zk-empty-last-isr";
        const ShownWindow shown(cluster, copy.backups());
        const auto* const banner = shown.window->findChild<ui::ElidedLabel*>(u"verdict.secondLine"_s);
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady() && banner->text().startsWith(u"Do not start broker 2 yet"), 30'000);

        shown.window->explain(u"LEADER_NOT_AVAILABLE"_s);
        QTRY_VERIFY_WITH_TIMEOUT(helpShows(shown, u"Do not start broker 2 yet."_s), 30'000);
        QVERIFY(!helpShows(shown, u"start a broker listed"_s));
    }

    void theOverviewShowsThePermission()
    {
        const test::PartitionCopy copy;
        const ShownWindow shown(test::fixture("ticket/repair-exits-zero") + "/repair-exits-zero/data", copy.backups());
        const auto* const inBar = shown.window->findChild<ui::ElidedLabel*>(u"verdict.secondLine"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(inBar->text().startsWith(u"Do not start broker 1 yet."), qPrintable(inBar->text()),
                                  30'000);
    }

    void pagesFitANarrowDock()
    {
        const test::PartitionCopy copy;
        const ShownWindow shown(copy.logDir(), copy.backups());
        shown.window->resize(1200, 750);
        for (const QString& page : {u"settings.md"_s, u"record-batches.md"_s, u"startup.md"_s}) {
            shown.window->explain(page);
            const auto* browser = shown.window->findChild<ui::HelpPage*>()->findChild<QTextBrowser*>();
            QTRY_VERIFY(browser->document()->rootFrame()->childFrames().isEmpty() &&
                        browser->horizontalScrollBar()->maximum() == 0);
        }
    }

    void fromALogLineToARebuiltIndex()
    {
        const test::PartitionCopy copy;
        const test::ByteVector original = copy.read(kIndex);
        copy.appendZeros(kIndex, 800);
        const ShownWindow shown(copy.logDir(), copy.backups());
        QTRY_VERIFY(shown.isReady());
        pasteIntoGo(shown, kIndexError);
        QTRY_VERIFY(shown.isReady() && shown.window->findChild<QWidget*>(u"answer.incident"_s) != nullptr);

        // The Overview has answered. The help page has the shortest way to the plan.
        shown.window->explain(kIndexError);
        QTRY_VERIFY(helpShows(shown, u"confirms a problem"_s));
        QTRY_COMPARE(shown.workspace().selection().current().file.toStdString(), kIndex);
        QTRY_VERIFY(shown.isReady());

        QTest::mouseClick(shown.window->findChild<QPushButton*>(u"help.plan"_s), Qt::LeftButton);
        auto* plan = shown.view<ui::PlanView>("plan");
        QVERIFY(plan != nullptr);
        QTRY_VERIFY(plan->state() == ui::PlanView::State::Ready && plan->executeButton()->isEnabled());
        QTest::mouseClick(plan->executeButton(), Qt::LeftButton);
        QTRY_VERIFY(plan->state() == ui::PlanView::State::Done && shown.isReady());
        QCOMPARE(copy.read(kIndex), original);

        shown.window->explain(kIndexError);
        QTRY_VERIFY(helpShows(shown, u"No such problem"_s));
        QVERIFY(!shown.window->findChild<QPushButton*>(u"help.plan"_s)->isVisible());
    }

    void findingsFieldsAndActionsOpenTheirSection()
    {
        const test::PartitionCopy copy;
        copy.appendZeros(kIndex, 800);
        const ShownWindow shown(copy.dir);
        QTRY_VERIFY(shown.isReady());
        shown.view<ui::HealthView>("health")->setFocus();
        ShownWindow::key(Qt::Key_F1);
        QVERIFY(helpShows(shown, u"idx-zero-tail-inactive"_s));
        ShownWindow::key(Qt::Key_F1);
        QVERIFY(!helpShows(shown, {}));

        shown.window->layoutOfDocks().setShown(u"fields"_s, true);
        shown.workspace().selection().select(
            {.dir = u"codec-lz4-0"_s, .file = QString::fromStdString(kIndex), .length = 4});
        QTRY_VERIFY(shown.isReady());
        shown.window->findChild<QWidget*>(u"fieldTree"_s)->setFocus();
        ShownWindow::key(Qt::Key_F1);
        QVERIFY(helpShows(shown, u"relativeOffset"_s));

        shown.window->showPage(u"startup"_s);
        QTRY_VERIFY(shown.isReady());
        const auto* table = shown.window->findChild<QTableView*>(u"startup.actions"_s);
        QTRY_VERIFY(table->isVisible() && table->model()->rowCount() > 0);
        const QModelIndex action = table->model()->index(0, ui::StartActionsModel::kDoes);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(action).center());
        ShownWindow::key(Qt::Key_F1);
        QVERIFY(helpShows(shown, u"2.4 Clean shutdown file"_s));
    }

    void theKeyboardReachesSearchesAndClosesIt()
    {
        const test::PartitionCopy copy;
        const ShownWindow shown(copy.dir);
        QTRY_VERIFY(shown.isReady());
        ShownWindow::key(Qt::Key_F1);
        const auto* const help = shown.window->findChild<ui::HelpPage*>();
        ShownWindow::key(Qt::Key_F6, Qt::ShiftModifier);
        QVERIFY(!help->isAncestorOf(QApplication::focusWidget()));
        ShownWindow::key(Qt::Key_F6);
        QCoreApplication::processEvents();
        ShownWindow::key(Qt::Key_F, Qt::ControlModifier);
        QVERIFY(help->findChild<QLineEdit*>()->hasFocus());

        shown.workspace().focusPage();
        ShownWindow::key(Qt::Key_Escape);
        QVERIFY(help->isHidden());
    }

    void worksWithNothingOpen()
    {
        const test::PartitionCopy copy;
        copy.appendZeros(kIndex, 800);
        const ShownWindow shown(copy.dir);
        shown.window->closePath();
        pasteIntoGo(shown, u"Scheduler thread woke up early"_s);
        QVERIFY(shown.window->goField()->list()->item(0)->text().startsWith(u"Not recognised"));
        ShownWindow::key(Qt::Key_Return);
        QVERIFY(helpShows(shown, u"Not recognised"_s));
        QTest::keyClicks(shown.window->findChild<QLineEdit*>(u"help.search"_s), u"journal unreadable"_s);
        QVERIFY(helpShows(shown, u"Backups"_s));
        QTest::mouseClick(shown.window->findChild<QAbstractButton*>(u"help.back"_s), Qt::LeftButton);
        QVERIFY(helpShows(shown, u"Seglens manual"_s));

        const QString log = copy.temporary.filePath(u"server.log"_s);
        test::writeFile(log.toStdString(), test::ofText((kIndexError + kIndexError).toStdString()));
        pasteIntoGo(shown, log);
        ShownWindow::key(Qt::Key_Return);
        QTRY_VERIFY(helpShows(shown, u"Logged 2 times"_s));
        shown.window->open(QString::fromStdString(copy.dir));
        QTRY_VERIFY(helpShows(shown, u"confirms a problem"_s));
    }
};

QTEST_MAIN(TestHelpPage)
#include "tst_help_page.moc"
