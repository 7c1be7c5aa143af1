// The analysis pages, driven by keys and clicks. Expected values are from kafka-dump-log.sh on the same fixtures.

#include <QAbstractItemModelTester>
#include <QAccessible>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QDialog>
#include <QGraphicsView>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTabBar>

#include <algorithm>
#include <filesystem>

#include "tests/support/shown_window.h"
#include "tests/ui/open_menu.h"
#include "ui/analysis/settings_panel.h"
#include "ui/analysis/sheet_table.h"
#include "ui/chart/history_chart.h"
#include "ui/document/checks.h"
#include "ui/replicas/compare_view.h"
#include "ui/state/state_view.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/answer_line.h"

using namespace Qt::StringLiterals;

namespace {

constexpr auto kCtrlShift = Qt::ControlModifier | Qt::ShiftModifier;

class OpenPage : public test::ShownWindow {
public:
    OpenPage(const std::string& path, const char* id, Qt::Key shortcut,
             Qt::KeyboardModifiers modifiers = Qt::ControlModifier)
        : ShownWindow(path)
        , id_(id)
    {
        settle();
        QTest::keyClick(window.get(), shortcut, modifiers);
        settle();
    }

    void settle() const
    {
        QVERIFY(QTest::qWaitFor([this] { return isReady(); }, 60'000));
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    ui::SheetView* page() const
    {
        auto* const whole = view<ui::SheetView>(id_);
        return whole != nullptr ? whole : view<ui::View>(id_)->findChild<ui::SheetView*>();
    }
    template <class T>
    T* child(const char* name = nullptr) const
    {
        return page()->findChild<T*>(QString::fromLatin1(name));
    }
    QString answer() const { return child<ui::AnswerLine>()->sentence(); }
    const ui::Selection& selected() const { return workspace().selection().current(); }

    void enter(const char* field, const QString& text) const { enterInto(child<QLineEdit>(field), text); }
    /// On the Size page.
    void openTablesAndSettings() const
    {
        window->findChild<QAbstractButton*>(u"size.tables"_s)->click();
        workspace().context().actions.action(u"analyse.topicSettings"_s)->trigger();
        settle();
    }
    /// Enters one of the topic's real settings into their dialog.
    void state(const char* setting, const QString& text) const
    {
        enterInto(window->findChild<QLineEdit*>(QLatin1String(setting)), text);
    }
    QString said(const char* part) const
    {
        return window->findChild<QWidget*>(QLatin1String(part))->accessibleDescription();
    }
    void press(const char* button) const
    {
        QVERIFY(child<QPushButton>(button)->isVisible());
        QTest::mouseClick(child<QPushButton>(button), Qt::LeftButton);
        settle();
    }
    void type(Qt::Key pressed) const
    {
        key(pressed);
        settle();
    }
    void openTab(const QString& title) const
    {
        for (QTabBar* tabs : page()->findChildren<QTabBar*>()) {
            for (int tab = 0; tab < tabs->count(); ++tab) {
                if (tabs->tabText(tab) == title) {
                    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
                }
            }
        }
        settle();
    }
    void clickRow(const char* name, int row) const
    {
        auto* table = child<ui::SheetTableView>(name);
        QVERIFY(table != nullptr);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                          table->visualRect(table->model()->index(row, 0)).center());
        settle();
    }
    QString current(const char* name) const
    {
        const auto* table = child<ui::SheetTableView>(name);
        QStringList cells;
        for (int at = 0; table != nullptr && at < table->model()->columnCount(); ++at) {
            cells << table->currentIndex().siblingAtColumn(at).data().toString();
        }
        return cells.join(u'|').remove(u',');
    }
    QStringList column(const char* name, int at) const
    {
        const auto* table = child<ui::SheetTableView>(name);
        QStringList cells;
        for (int row = 0; table != nullptr && row < table->model()->rowCount(); ++row) {
            cells << table->model()->index(row, at).data().toString().remove(u',');
        }
        return cells;
    }

private:
    void enterInto(QLineEdit* field, const QString& text) const
    {
        field->selectAll();
        QTest::keyClicks(field, text);
        QTest::keyClick(field, Qt::Key_Return);
        settle();
    }

    const char* id_;
};

std::string partitionIn(const std::string& set, const std::string& dir)
{
    return test::fixture("partitions/" + set) + "/data/" + dir;
}

std::string internalPartition(const std::string& dir)
{
    return test::fixture("internal/4.4.0-groups") + "/" + dir;
}

} // namespace

#define VERIFY_HAS(text, part) QVERIFY2(QString(text).remove(u',').contains(QLatin1String(part)), qPrintable(text))

class TestSheetPages : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void retentionFollowsTheSettingsAndTheClock()
    {
        const OpenPage shown(partitionIn("timestamps", "ts-future-0"), "size", Qt::Key_4);
        shown.openTablesAndSettings();
        shown.state("now", u"2024-01-01 00:00"_s);
        VERIFY_HAS(shown.said("size.retention"), "Segment 0 blocks 1 later segment");
        VERIFY_HAS(shown.answer(), "Segment 0 blocks 1 later segment");
        shown.press("copyCommand"); // segment 189 has a future timestamp too
        VERIFY_HAS(QApplication::clipboard()->text(), "\"offset\":378}");
        shown.state("retention.bytes", u"18154"_s); // the last two segments: 16232 + 1922
        VERIFY_HAS(shown.answer(), "deletes 1 of 3 segments");
        shown.state("retention.bytes", u"18155"_s);
        VERIFY_HAS(shown.answer(), "deletes nothing");
        shown.openTab(u"What if"_s);
        QCOMPARE(shown.column("what-if", 2).join(u' '), u"0 0 0 0 0 1 1 0"_s);
        shown.state("retention.ms", u"long"_s);
        VERIFY_HAS(shown.window->findChild<QLabel*>(u"settings.status"_s)->text(), "not a valid value");
        shown.state("retention.ms", u"2d"_s);
        QCOMPARE(shown.document().settings().retentionMs, 172'800'000);
        shown.enter("query", u"200"_s);
        VERIFY_HAS(shown.answer(), "segment 189. Retained until 2286-11-22 17:46:40");
        shown.document().openPartition(u"ts-zero-0"_s);
        shown.settle();
        QCOMPARE(shown.document().settings().retentionMs, 604'800'000);
        shown.document().openPartition(u"ts-future-0"_s);
        shown.settle();
        QCOMPARE(shown.document().settings().retentionMs, 172'800'000);
        shown.window->findChild<QPushButton*>(u"settings.reset"_s)->click();
        shown.settle();
        QCOMPARE(shown.document().settings().retentionMs, 604'800'000);
        QVERIFY(!shown.document().now());
    }

    void settingsFromAFileReachTheVerdict()
    {
        const test::PartitionCopy copy;
        const OpenPage shown(copy.dir, "health", Qt::Key_S, kCtrlShift);
        const std::size_t before = ui::Checks::of(shown.document()).findings().size();
        QFile file(copy.temporary.filePath(u"server.properties"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("log.index.size.max.bytes=24\n");
        file.close();
        shown.window->findChild<ui::SettingsPanel*>()->loadFiles({file.fileName()});
        shown.settle();
        QCOMPARE(shown.window->findChild<QLineEdit*>(u"segment.index.bytes"_s)->text(), u"24"_s);
        QVERIFY(ui::Checks::of(shown.document()).findings().size() > before);
    }

    void transactionsAreListedSortedAndFiltered()
    {
        const OpenPage shown(partitionIn("transactions", "txn-0"), "transactions", Qt::Key_5);
        VERIFY_HAS(shown.answer(), "offset 1378");
        auto* table = shown.child<ui::SheetTableView>("open");
        shown.openTab(u"Aborted"_s);
        QCOMPARE(shown.column("aborted", 6), QStringList(20, u"listed"_s));
        const QAbstractItemModelTester tester(table->model());
        for (int click = 0; click < 2; ++click) {
            QTest::mouseClick(table->horizontalHeader()->viewport(), Qt::LeftButton, {}, {20, 10});
        }
        shown.clickRow("aborted", 0);
        VERIFY_HAS(shown.current("aborted"), "1320|1370|1|");
        QCOMPARE(shown.selected().offset, core::Offset{1370});
        test::ShownWindow::key(Qt::Key_K, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"95"_s);
        QCOMPARE(shown.column("aborted", 0), QStringList{u"48"_s});
        shown.enter("query", u"1259"_s);
        VERIFY_HAS(shown.answer(), "offset 1377");
        QCOMPARE(shown.column("fetch", 0).join(u' '), u"1212 1320 1261"_s);
    }

    void aRenamedCopyWithoutItsTransactionIndex()
    {
        const QTemporaryDir temporary;
        const std::string dir = temporary.path().toStdString() + "/copy";
        test::copyTree(partitionIn("transactions", "txn-0"), dir);
        std::filesystem::remove(dir + "/00000000000000000388.txnindex");
        const OpenPage shown(dir, "transactions", Qt::Key_5);
        VERIFY_HAS(shown.answer(), "4 aborted transactions");
        QVERIFY(shown.child<QPushButton>("copyCommand") == nullptr);
    }

    void timelineHasTransactionsAndAMenu()
    {
        const OpenPage shown(partitionIn("transactions", "txn-0"), "transactions", Qt::Key_5);
        shown.window->layoutOfDocks().setTimelineFull(true);
        auto* canvas = shown.window->findChild<ui::TimelineCanvas*>();
        QTRY_VERIFY(canvas->scene().lanes.isFull());
        QCOMPARE(canvas->data().transactions.size(), 45U);
        QCOMPARE(
            std::ranges::count(canvas->data().markers, ui::TimelineMarker{ui::TimelineMarkerKind::LastStable, 1378}),
            1);
        const QPoint open = canvas->itemRect({ui::TimelineLane::Transactions, 44})->center().toPoint();
        QTest::mouseClick(canvas, Qt::LeftButton, {}, open);
        QCOMPARE(shown.selected().offset, core::Offset{1378});
        const QString announced = QAccessible::queryAccessibleInterface(canvas)->text(QAccessible::Value);
        VERIFY_HAS(announced, "Open transaction");
        VERIFY_HAS(announced, "producer 2");
        QContextMenuEvent event(QContextMenuEvent::Mouse, open, canvas->mapToGlobal(open));
        QApplication::sendEvent(canvas, &event);
        test::chooseInOpenMenu(u"Explain the Offset Lookup"_s);
        shown.settle();
        VERIFY_HAS(shown.workspace().view(u"indexes"_s)->findChild<ui::AnswerLine*>()->sentence(), "still open");
    }

    void timeAxisNamesEachNewDay()
    {
        const auto tick = [](std::optional<std::int64_t> previous) {
            return ui::timelineWords::tick(ui::TimelineAxisKind::Time, 1'700'000'000'000, 60'000, previous);
        };
        QCOMPARE(tick({}), u"2023-11-14 22:13"_s);
        QCOMPARE(tick(1'600'000'000'000), u"2023-11-14 22:13"_s);
        QCOMPARE(tick(1'699'999'940'000), u"22:13"_s);

        constexpr std::int64_t kHour = 3'600'000;
        constexpr std::int64_t kMidnight = 1'700'006'400'000;
        QCOMPARE(ui::formatTimeTick(kMidnight, 12 * kHour, {}), u"Wed 15 Nov"_s);
        QCOMPARE(ui::formatTimeTick(kMidnight + 12 * kHour, 12 * kHour, {}), u"Wed 15 Nov 12:00"_s);
        QCOMPARE(ui::formatTimeTick(kMidnight + 12 * kHour, 12 * kHour, kMidnight), u"12:00"_s);
        QCOMPARE(ui::formatTimeTick(kMidnight, kHour * 24 * 7, {}), u"15 Nov 2023"_s);
    }

    void compactionExplainsAnIdleCleaner()
    {
        const OpenPage shown(partitionIn("compacted", "latest-0"), "size", Qt::Key_6);
        VERIFY_HAS(shown.said("size.compaction"), "8706");
        shown.openTablesAndSettings();
        shown.openTab(u"Compaction"_s);
        QCOMPARE(shown.column("cleaning", 1).join(u' '), u"cleaned cleaned cleaned uncleanable"_s);
        shown.openTab(u"Tombstones"_s);
        QCOMPARE(shown.column("tombstones", 0).size(), 76);
        shown.clickRow("tombstones", 1);
        QCOMPARE(shown.selected().offset->value, shown.column("tombstones", 0).at(1).toLongLong());
        shown.state("min.cleanable.dirty.ratio", u"2"_s);
        VERIFY_HAS(shown.window->findChild<QLabel*>(u"settings.status"_s)->text(), "not a valid value");
        shown.state("cleanup.policy", u"delete"_s);
        VERIFY_HAS(shown.said("size.compaction"), "not compacted");
    }

    void groupsAsOfAnOffsetOrTime()
    {
        const OpenPage shown(internalPartition("__consumer_offsets-0"), "content", Qt::Key_7);
        shown.enter("query", u"19"_s);
        VERIFY_HAS(shown.current("groups"), "billing|classic|Stable|2|4");
        QCOMPARE(shown.column("offsets", 1).join(u' '), u"0 0 47 11"_s);
        shown.clickRow("offsets", 3);
        QCOMPARE(shown.selected().offset, core::Offset{18});
        shown.type(Qt::Key_Comma);
        QCOMPARE(shown.column("offsets", 1).join(u' '), u"0 0 0 11"_s);
        shown.type(Qt::Key_Less);
        VERIFY_HAS(shown.answer(), "offset 15 ");
        shown.enter("query", u"CreateTime: 1796043359569"_s);
        QCOMPARE(shown.column("offsets", 1).join(u' '), u"71 71 47 11"_s);
        shown.openTab(u"Members"_s);
        QVERIFY(shown.column("members", 0).contains(u"billing-1"_s));
        shown.child<ui::OffsetSlider>()->setFocus();
        shown.type(Qt::Key_Home);
        QCOMPARE(shown.column("groups", 0), QStringList{u"forgotten"_s});
        shown.type(Qt::Key_End);
        VERIFY_HAS(shown.answer(), "offset 230 ");
    }

    void aTableComesBackWithItsRowAndWithoutASingleTab()
    {
        using Tables = std::vector<core::SheetTable>;
        core::SheetTable groups{"groups", "Groups", {"Group"}};
        groups.add({.cells = {core::arg::name("audit")}});
        groups.add({.cells = {core::arg::name("billing")}});
        ui::SheetPane pane(nullptr);
        pane.setTables(std::make_shared<Tables>(Tables{groups}));
        QVERIFY(pane.findChild<QTabBar*>()->isHidden());
        pane.table()->showRow(1);
        pane.setTables(std::make_shared<Tables>()); // while a partition is open
        pane.setTables(std::make_shared<Tables>(Tables{groups}));
        QCOMPARE(pane.table()->currentIndex().row(), 1);
    }

    void aHistoryIsReadByKeysOrAsATable()
    {
        ui::HistoryChart chart(nullptr);
        chart.setHistory(u"Committed offset"_s, {}, {{1'700'000'000'000, 5, 5}, {1'700'000'060'000, 7, 9}});
        chart.show();
        auto* const plot = chart.findChild<QGraphicsView*>();
        QTest::keyClick(plot, Qt::Key_End);
        QCOMPARE(QAccessible::queryAccessibleInterface(plot)->text(QAccessible::Value),
                 u"2023-11-14 22:14:20.000: 9"_s);
        QTest::mouseClick(chart.findChild<QPushButton*>(u"chart.table"_s), Qt::LeftButton);
        QCOMPARE(chart.findChild<QTableView*>()->model()->index(1, 1).data(), u"7"_s);
        QVERIFY(!plot->isVisible());
    }

    void coordinatorAndClusterAsOfAnOffset()
    {
        const OpenPage shown(internalPartition("__transaction_state-0"), "content", Qt::Key_7);
        shown.enter("query", u"3"_s);
        VERIFY_HAS(shown.current("transactions"), "etl-1|PrepareCommit|4|1|15 min");
        shown.document().openPartition(u"__cluster_metadata-0"_s);
        shown.settle();
        shown.enter("query", u"16"_s);
        QCOMPARE(shown.column("partitions", 0), QStringList(2, u"orders"_s));
        shown.clickRow("partitions", 0);
        QCOMPARE(shown.selected().offset, core::Offset{15});
    }

    void compareAlignsAtTheDivergence()
    {
        const std::string brokers = test::fixture("partitions/replicas-diverged");
        const OpenPage shown(brokers + "/broker1/orders-0", "replicas", Qt::Key_D, kCtrlShift);
        auto* const page = shown.window->findChild<ui::CompareView*>();
        const auto headlineFor = [&](const std::string& other) {
            page->compareWith(QString::fromStdString(brokers + other));
            shown.settle();
            return page->panel().headline();
        };
        QCOMPARE(headlineFor("/broker3"), u"The logs diverge at offset 726."_s);
        const auto heading = std::ranges::find(page->diff().items(), page->diff().currentItem()->id.pair,
                                               [](const core::DiffItem& item) { return item.id.pair; });
        QCOMPARE(core::english(heading->note), "Written in leader epochs 4 and 3.");
        QCOMPARE(page->diff().currentLine()->sides[core::kLeftSide].bytes().pos, 26431U + 8); // batchLength
        QVERIFY(shown.selected().pos >= 26431U + 8 && shown.selected().pos < 26431U + 12);
        QVERIFY(!page->diff().currentItem()->provenSide);
        QVERIFY(!shown.window->findChild<QPushButton*>(u"replicas.restore"_s)->isVisible());
        QTest::keyClick(&page->diff(), Qt::Key_N);
        QTRY_COMPARE(page->diff().currentItem()->differencesBefore, 1U);

        QCOMPARE(headlineFor("/broker2/orders-0"), u"No difference."_s);
        QVERIFY(headlineFor("/broker3/orders-0/leader-epoch-checkpoint").contains(u"line"));
        QCOMPARE(headlineFor("/broker4"), QString());
        VERIFY_HAS(page->diff().message(), "failed");
    }

    void aHiddenPageDoesNotLoad()
    {
        const OpenPage shown(partitionIn("transactions", "txn-0"), "transactions", Qt::Key_5);
        QTest::keyClick(shown.window.get(), Qt::Key_1, Qt::ControlModifier);
        shown.document().reload();
        shown.settle();
        QVERIFY(!shown.page()->isLoaded());
        QTest::keyClick(shown.window.get(), Qt::Key_5, Qt::ControlModifier);
        shown.settle();
        VERIFY_HAS(shown.answer(), "1378");
    }
};

QTEST_MAIN(TestSheetPages)
#include "tst_sheet_pages.moc"
