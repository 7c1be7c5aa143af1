// The menus have each job once. What they leave out keeps its key and its line in the Go field.

#include <QListWidget>
#include <QMenu>
#include <QMenuBar>

#include "tests/ui/window_bench.h"
#include "ui/window/go_field.h"

using namespace Qt::StringLiterals;

namespace {

/// The keys of version 0.5.0, and the commands that they run.
constexpr auto kReleasedKeys = std::to_array<std::pair<const char*, const char*>>({
    {"Ctrl+O", "file.openFolder"},
    {"Ctrl+Shift+O", "file.openFile"},
    {"Ctrl+Shift+V", "file.openPaste"},
    {"Ctrl+Shift+A", "file.addFiles"},
    {"Ctrl+N", "file.newWindow"},
    {"F5", "file.reload"},
    {"Ctrl+Shift+L", "file.follow"},
    {"Ctrl+Shift+R", "file.report"},
    {"Ctrl+E", "file.export"},
    {"Ctrl+W", "file.close"},
    {"Ctrl+Q", "file.quit"},
    {"Ctrl+C", "edit.copy"},
    {"Ctrl+Shift+C", "edit.copyCommand"},
    {"Ctrl+Alt+C", "edit.copyPicture"},
    {"Ctrl+A", "edit.selectAll"},
    {"Ctrl+K", "edit.filter"},
    {"Ctrl+,", "edit.settings"},
    {"Ctrl+0", "view.overview"},
    {"Ctrl+Shift+1", "view.panelFiles"},
    {"Ctrl+Shift+2", "view.panelBytes"},
    {"Ctrl+Shift+3", "view.panelFields"},
    {"Ctrl+R", "view.record"},
    {"Ctrl+Shift+6", "view.panelJobs"},
    {"Ctrl+D", "view.decompressed"},
    {"Ctrl+J", "view.fold"},
    {"Ctrl+Shift+H", "view.tints"},
    {"Ctrl+Shift+N", "view.normal"},
    {"Ctrl++", "view.textLarger"},
    {"Ctrl+=", "view.textLarger"},
    {"Ctrl+-", "view.textSmaller"},
    {"F6", "view.nextPane"},
    {"Shift+F6", "view.previousPane"},
    {"Ctrl+M", "view.enlargePane"},
    {"F11", "view.fullScreen"},
    {"Ctrl+G", "go.to"},
    {"Ctrl+P", "go.palette"},
    {"Ctrl+Shift+P", "go.palette"},
    {"Alt+Left", "go.back"},
    {"Alt+Right", "go.forward"},
    {"Alt+Up", "go.up"},
    {"F8", "go.nextProblem"},
    {"Shift+F8", "go.previousProblem"},
    {"F7", "go.nextBatch"},
    {"Shift+F7", "go.previousBatch"},
    {"Ctrl+Down", "go.nextRecord"},
    {"Ctrl+Up", "go.previousRecord"},
    {"F9", "go.nextSegment"},
    {"Shift+F9", "go.previousSegment"},
    {"Ctrl+F8", "go.nextUnparsed"},
    {"Ctrl+Shift+F8", "go.previousUnparsed"},
    {"Ctrl+Tab", "go.nextPartition"},
    {"Ctrl+Shift+Tab", "go.previousPartition"},
    {"Ctrl+Home", "go.first"},
    {"Ctrl+End", "go.last"},
    {"Esc", "analyse.stop"},
    {"F12", "repair.plan"},
    {"Ctrl+Shift+I", "repair.rebuild"},
    {"Ctrl+Return", "repair.execute"},
    {"Ctrl+Z", "repair.undo"},
    {"F1", "help.manual"},
    {"Ctrl+Shift+M", "help.lessons"},
    {"Ctrl+?", "help.shortcuts"},
    {"Ctrl+F", "edit.filter"},
    {"F3", "edit.findNext"},
    {"Shift+F3", "edit.findPrevious"},
    {"Ctrl+Shift+T", "view.timeline"},
    {"Alt+1", "view.axisOffset"},
    {"Alt+2", "view.axisTime"},
    {"Alt+3", "view.axisBytes"},
    {"Ctrl+Shift+G", "view.lookup"},
    {"Ctrl+6", "view.compaction"},
    {"Ctrl+Shift+S", "analyse.topicSettings"},
    {"Ctrl+Shift+4", "view.inspector"},
    {"Ctrl+Shift+5", "view.pins"},
    {"Ctrl+B", "edit.pin"},
    {"Ctrl+Shift+D", "view.compare"},
    {"Ctrl+1", "view.health"},
    {"Ctrl+2", "view.log"},
    {"Ctrl+3", "view.indexes"},
    {"Ctrl+4", "view.retention"},
    {"Ctrl+5", "view.transactions"},
    {"Ctrl+7", "view.content"},
    {"Ctrl+8", "view.startup"},
    {"Ctrl+9", "view.replicas"},
});

QList<QAction*> entriesOf(const QWidget& menu)
{
    QList<QAction*> entries = menu.actions();
    entries.removeIf([](const QAction* each) { return each->isSeparator(); });
    return entries;
}

} // namespace

class TestMenus : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noCommandIsListedTwice()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        QList<QAction*> top;
        QList<QAction*> below;
        for (const QAction* const title : entriesOf(*bench.window().menuBar())) {
            top += entriesOf(*title->menu());
        }
        for (const QAction* const entry : std::as_const(top)) {
            below += entry->menu() != nullptr ? entriesOf(*entry->menu()) : QList<QAction*>();
        }
        qInfo() << top.size() << "entries, and" << below.size() << "in submenus";

        const QList<QAction*> all = top + below;
        QCOMPARE(QSet<QAction*>(all.begin(), all.end()).size(), all.size());
        QVERIFY(top.size() <= 50);
        QVERIFY(top.contains(bench.window().actions().action(u"file.report"_s)));
        for (const QString& ofButton : {u"file.follow"_s, u"go.back"_s}) {
            QVERIFY2(!all.contains(bench.window().actions().action(ofButton)), qPrintable(ofButton));
        }
    }

    /// A key reaches its action only if no other has it, and if a menu or the window holds the action.
    void releasedKeysReachTheirCommands()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        ui::ActionRegistry& actions = bench.window().actions();
        bench.window().menuBar()->setFocus(); // a text field would take some keys for itself
        for (const auto& [keys, id] : kReleasedKeys) {
            QAction* const action = actions.action(QString::fromLatin1(id));
            QVERIFY2(action != nullptr, id);
            action->disconnect(&actions); // the command itself must not run
            action->setEnabled(true);
            const QSignalSpy triggered(action, &QAction::triggered);
            const QKeyCombination key = QKeySequence::fromString(QString::fromLatin1(keys))[0];
            QTest::keyClick(&bench.window(), key.key(), key.keyboardModifiers());
            QVERIFY2(triggered.size() == 1, keys);
        }
    }

    void theGoFieldListsEveryCommand()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        ui::ActionRegistry& actions = bench.window().actions();
        QTRY_VERIFY(actions.action(u"file.report"_s)->isEnabled());
        bench.window().goField()->startCommand();
        const auto* const list = bench.window().findChild<QListWidget*>(u"go.list"_s);
        for (const QString& id : actions.ids()) {
            const bool isListed = !list->findItems(actions.title(id), Qt::MatchExactly).isEmpty();
            QVERIFY2(isListed || !actions.action(id)->isEnabled(), qPrintable(id));
        }
    }

    void releasedViewIdsLeadToAPage()
    {
        test::WindowBench bench;
        const auto verify = [&bench](const QString& ids) {
            for (const QString& id : ids.split(u' ')) {
                const ui::ViewSpec* const page = ui::findPage(id, bench.document());
                QVERIFY2(page != nullptr, qPrintable(id));
                bench.window().showPage(id);
                QCOMPARE(bench.workspace().page(), QLatin1String(page->id));
            }
        };
        bench.open(bench.orders());
        verify(u"health replicas compare log find indexes lookup retention compaction groups transactions content size "
               "startup plan"_s);
        bench.open(bench.demo());
        verify(u"move overview disk"_s);
    }

    void findUsesTheFilterOfThePageOrElseOfRecords()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        for (const Qt::Key key : {Qt::Key_F, Qt::Key_K}) {
            for (const auto& [from, to] : {std::pair(u"health"_s, u"health"_s), std::pair(u"size"_s, u"log"_s)}) {
                bench.window().showPage(from);
                bench.settle();
                QTRY_VERIFY(bench.window().actions().action(u"edit.filter"_s)->isEnabled());
                QTest::keyClick(&bench.window(), key, Qt::ControlModifier);
                QCOMPARE(bench.workspace().page(), to);
                QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()) != nullptr);
                const QWidget* const holder = to == u"log" ? bench.workspace().findChild<QWidget*>(u"log.filterBar"_s)
                                                           : bench.workspace().view(to);
                QVERIFY(holder->isAncestorOf(QApplication::focusWidget()));
            }
        }
    }
};

QTEST_MAIN(TestMenus)
#include "tst_menus.moc"
