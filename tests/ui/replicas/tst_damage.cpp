// Damage in the window: painted ranges, the Replicas page with its repair, and the rebuild in one click.

#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QScopeGuard>

#include <unistd.h>

#include "tests/support/checked.h"
#include "tests/support/walked.h"
#include "tests/ui/plan/repair_case.h"
#include "tests/ui/run_program.h"
#include "tests/ui/window/painted_text.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/document/checks.h"
#include "ui/document/pins.h"
#include "ui/replicas/compare_view.h"
#include "ui/replicas/replicas_view.h"
#include "ui/timeline/painted_log.h"
#include "ui/timeline/range_rows.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/fonts.h"

using namespace Qt::StringLiterals;
using core::Harm;
using test::ShownWindow;
using State = ui::PlanView::State;

namespace {

using Painted = std::vector<std::tuple<Harm, std::int64_t, std::int64_t>>;

Painted painted(const std::vector<core::HarmedRange>& ranges)
{
    Painted all;
    for (const core::HarmedRange& range : ranges) {
        all.emplace_back(range.harm, range.from, range.to);
    }
    return all;
}

void clickButton(const QWidget& parent, const QString& name)
{
    auto* button = parent.findChild<QPushButton*>(name);
    QTRY_VERIFY(button != nullptr && button->isVisible() && button->isEnabled());
    QTest::mouseClick(button, Qt::LeftButton);
}

/// A window on a copy of three brokers' log dirs.
class DrillWindow {
public:
    explicit DrillWindow(const std::string& drill)
        : path(temporary.path().toStdString() + "/case")
    {
        test::copyTree(test::fixture("drills/" + drill), path);
        before = test::filesIn(path);
        shown = std::make_unique<ShownWindow>(path, temporary.path().toStdString() + "/backups");
    }
    void open(const QString& replica, const QString& page) const
    {
        QTRY_VERIFY_WITH_TIMEOUT(shown->isReady(), 30'000);
        shown->document().openPartition(replica);
        QTRY_VERIFY_WITH_TIMEOUT(shown->document().place() == replica && shown->isReady(), 30'000);
        shown->workspace().showPage(page);
        QTRY_VERIFY_WITH_TIMEOUT(shown->isReady(), 30'000);
    }
    ui::ReplicasView& replicas() const { return *shown->view<ui::ReplicasView>("replicas"); }
    ui::PlanView* plan() const { return shown->view<ui::PlanView>("plan"); }
    void undo() const
    {
        ShownWindow::key(Qt::Key_Z, Qt::ControlModifier);
        QTRY_VERIFY(shown->window->findChild<QMessageBox*>(u"interrupted.question"_s) != nullptr);
        QTest::keyClick(shown->window->findChild<QMessageBox*>(u"interrupted.question"_s), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(plan() == nullptr && shown->isReady(), 30'000);
        QApplication::setActiveWindow(shown->window.get());
    }
    void await(const ui::PlanView& plan, State next) const
    {
        QTRY_VERIFY_WITH_TIMEOUT(plan.state() == next && shown->isReady(), 30'000);
        QApplication::setActiveWindow(shown->window.get());
    }
    test::Files logsOf(int broker) const
    {
        return test::logsIn(path + "/kafka-" + std::to_string(broker) + "/orders-0");
    }

    QTemporaryDir temporary;
    std::string path;
    test::Files before;
    std::unique_ptr<ShownWindow> shown;
};

} // namespace

class TestDamage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // Brokers 1 and 2 end at 8500 and 8700, broker 3 at 8800.
    void replicasShowTheLossAndRestoreIt()
    {
        const DrillWindow drill("d-torn-tails");
        drill.open(u"kafka-1/orders-0"_s, u"replicas"_s);
        const auto& rows = drill.replicas().rows().rows();
        QCOMPARE(rows.size(), 3U);
        QCOMPARE(painted(rows[0].log.ranges), (Painted{{Harm::Corrupt, 8500, 8800}}));
        QCOMPARE(painted(rows[2].log.ranges), (Painted{{Harm::AtRisk, 8500, 8800}}));
        QVERIFY(!drill.replicas().rows().groups().empty());

        clickButton(drill.replicas(), u"replicas.restore"_s);
        const ui::PlanView& plan = *drill.plan();
        drill.await(plan, State::Ready);
        const QStringList copies = test::bandOf(plan, test::Band::Restored).details;
        QCOMPARE(copies.size(), 2);
        const QString& proof = copies.front();
        QVERIFY2(proof.contains(u"offsets 8,500 to 8,799 from broker 3"), qPrintable(proof));
        QVERIFY2(proof.contains(u"same batch") && proof.contains(u"offset 8,499"), qPrintable(proof));
        QCOMPARE(test::filesIn(drill.path), drill.before);
        clickButton(plan, u"plan.execute"_s);
        drill.await(plan, State::Done);
        QCOMPARE(drill.logsOf(1), drill.logsOf(3));
        QCOMPARE(drill.logsOf(2), drill.logsOf(3));
        drill.shown->workspace().showPage(u"replicas"_s);
        QTRY_VERIFY(drill.shown->isReady());
        QVERIFY(rows.size() == 3 && rows[0].log.ranges.empty() && rows[2].log.ranges.empty());

        drill.undo();
        QCOMPARE(test::filesIn(drill.path), drill.before);

        // The open replica lacks the selected records, so they are shown from one that has them.
        ui::RangeRows& picture = drill.replicas().rows();
        QTest::mouseClick(&picture, Qt::LeftButton, {},
                          QPointF(picture.pixelOf(8600), picture.band(0).center().y()).toPoint());
        QCOMPARE(picture.selected(), std::optional(ui::ValueRange{8500, 8800}));
        QTest::keyClick(&picture, Qt::Key_Left);
        QTest::keyClick(&picture, Qt::Key_Right);
        QCOMPARE(picture.selected(), std::optional(ui::ValueRange{8500, 8700}));
        QTest::keyClick(&picture, Qt::Key_Right, Qt::ShiftModifier);
        clickButton(picture, u"range.show"_s);
        QTRY_COMPARE(drill.shown->workspace().page(), u"log"_s);
        QCOMPARE(drill.shown->document().place(), u"kafka-3/orders-0"_s);

        drill.shown->workspace().showPage(u"replicas"_s);
        auto* const compare = drill.replicas().findChild<ui::CompareView*>();
        compare->compareWith(u"kafka-2/orders-0"_s);
        QTRY_VERIFY_WITH_TIMEOUT(compare->isLoaded() && compare->diff().difference() != nullptr, 30'000);
        const auto& [left, right] = compare->diff().difference()->input().sides;
        QVERIFY(core::english(left.name) == "Broker 3" && core::english(right.name) == "Broker 2");
    }

    void theByteThatDiffersIsFoundAndRestored()
    {
        const DrillWindow drill("healthy");
        QTRY_VERIFY_WITH_TIMEOUT(drill.shown->isReady(), 30'000);
        const std::string file = drill.path + "/kafka-1/orders-0/00000000000000002020.log";
        test::ByteVector log = test::readFile(file);
        const std::size_t pos = core::textOf(log).find("r3010|") + 2;
        log.at(pos) = std::byte{'4'};
        test::writeFile(file, log);
        drill.shown->document().reload();
        drill.open(u"kafka-1/orders-0"_s, u"replicas"_s);

        const ui::DiffPanel& panel = drill.replicas().findChild<ui::CompareView*>()->panel();
        ui::DiffView& view = panel.view();
        QCOMPARE(panel.headline(), u"1 byte differs."_s);
        const auto batch = std::ranges::find(view.items(), view.currentItem()->id.pair,
                                             [](const core::DiffItem& item) { return item.id.pair; });
        QCOMPARE(core::english(batch[2].headline), "Record 3010, value: one bit differs in byte 3.");
        QCOMPARE(drill.shown->workspace().selection().current().pos, pos);
        QVERIFY(view.currentItem()->provenSide == core::kRightSide);

        // The 150 equal batches before it are more than the view holds at a time.
        for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Right, Qt::Key_PageDown, Qt::Key_End}) {
            QTest::keyClick(&view, key);
            QTRY_VERIFY(view.isLoaded());
        }
        QVERIFY(view.items().front().id.pair > 0);
        clickButton(panel, u"diff.previous"_s);
        QTRY_VERIFY(view.currentLine()->firstMarked(core::kLeftSide) == pos);

        clickButton(drill.replicas(), u"replicas.restore"_s);
        drill.await(*drill.plan(), State::Ready);
        test::entryOfPlan(*drill.plan(), u"Show Bytes"_s)->trigger();
        const ui::DiffPanel& change = drill.plan()->bytes();
        QTRY_VERIFY(change.view().currentLine() != nullptr);
        QVERIFY(change.view().currentLine()->firstMarked(core::kRightSide) == pos);
        clickButton(*drill.plan(), u"plan.execute"_s);
        drill.await(*drill.plan(), State::Done);
        QCOMPARE(drill.logsOf(1), drill.logsOf(2));
        QTRY_COMPARE(change.headline(), u"1 byte differs."_s); // from the backup
        drill.shown->workspace().showPage(u"replicas"_s);
        QTRY_COMPARE(panel.headline(), u"No difference."_s);
    }

    void aCopyOutsideTheCaseCanRestore()
    {
        const DrillWindow drill("healthy");
        QTRY_VERIFY_WITH_TIMEOUT(drill.shown->isReady(), 30'000);
        const std::string segment = "/orders-0/00000000000000002020.log";
        test::ByteVector log = test::readFile(drill.path + "/kafka-1" + segment);
        std::fill_n(log.begin() + 8192, 4096, std::byte{0});
        test::writeFile(drill.path + "/kafka-1" + segment, log);
        drill.shown->window->open(QString::fromStdString(drill.path + "/kafka-1/orders-0"));
        drill.shown->window->compareWith(QString::fromStdString(drill.path + "/kafka-2" + segment));
        QTRY_VERIFY_WITH_TIMEOUT(drill.shown->isReady(), 30'000);

        clickButton(drill.replicas(), u"replicas.restore"_s);
        const ui::PlanView& plan = *drill.shown->view<ui::PlanView>("plan");
        drill.await(plan, State::Ready);
        clickButton(plan, u"plan.execute"_s);
        drill.await(plan, State::Done);
        QCOMPARE(drill.logsOf(1), drill.logsOf(2));
    }

    void theCaseHasThePlanOfTheCommandLine()
    {
        const DrillWindow drill("b2-moved-aside-cold");
        QTRY_VERIFY_WITH_TIMEOUT(drill.shown->isReady(), 30'000);
        QAction* const action = drill.shown->window->actions().action(u"repair.plan"_s);
        QTRY_VERIFY(action->isEnabled());
        action->trigger();
        const ui::PlanView& plan = *drill.shown->view<ui::PlanView>("plan");
        QTRY_VERIFY_WITH_TIMEOUT(plan.state() == State::Ready && drill.shown->isReady(), 30'000);
        QCOMPARE(plan.plan()->command, "seglens repair " + drill.path + " --lossless");
        QVERIFY(test::said(plan, test::Band::Restored).contains(u"Copy offsets "));
        QVERIFY(!test::partsAfter(plan).isEmpty() && test::partsAfter(plan).filter(u"corrupt"_s).isEmpty());
        QCOMPARE(test::said(plan, test::Band::Remains), QString());
        clickButton(plan, u"plan.execute"_s);
        drill.await(plan, State::Done);
        QVERIFY(drill.logsOf(1) == drill.logsOf(2) && drill.logsOf(2) == drill.logsOf(3));
        drill.undo();
        QCOMPARE(test::filesIn(drill.path), drill.before);
    }

    void theTimelinePaintsAndSelects()
    {
        const test::Case broken("crc-s1-first-unclean");
        QTRY_VERIFY(broken.isReady());
        auto* canvas = broken.shown->window->findChild<ui::TimelineCanvas*>();
        const Painted ranges = painted(canvas->data().harms);
        QCOMPARE(ranges.size(), 2U);
        QCOMPARE(ranges[0], std::tuple(Harm::AtRisk, 49, 181)); // the broker truncated it to 49
        QVERIFY(std::get<0>(ranges[1]) == Harm::Corrupt && std::get<1>(ranges[1]) == 49);

        QTest::keyClick(canvas, Qt::Key_Home);
        QTest::keyClick(canvas, Qt::Key_Space);
        QCOMPARE(canvas->selected(), std::optional(ui::ValueRange{0, 49}));
        clickButton(*canvas->parentWidget(), u"range.pin"_s);
        QTRY_COMPARE(ui::Pins::of(broken.shown->document()).list().size(), 1U);
        QCOMPARE(ui::Pins::of(broken.shown->document()).list().front().end->value, 49);
        clickButton(*canvas->parentWidget(), u"range.export"_s);
        QTRY_VERIFY(broken.shown->window->findChild<QFileDialog*>() != nullptr);
        auto* dialog = broken.shown->window->findChild<QFileDialog*>();
        const QString file = broken.temporary.filePath(u"range.jsonl"_s);
        emit dialog->fileSelected(file);
        dialog->close();
        QTRY_VERIFY(QFile::exists(file) && broken.isReady());
        QCOMPARE(std::ranges::count(test::readFile(file.toStdString()), std::byte{'\n'}), 49);
    }

    void corruptBytesStayInTheirSegment()
    {
        test::PartitionBuilder partition;
        std::uint64_t batchBytes = 0;
        for (int i = 0; i < 3; ++i) {
            batchBytes = partition.segment().records(5, 40).records(5, 40).records(5, 40).batches().front().size;
        }
        test::FileMap files = partition.files();
        // Offsets 30 to 34 and some garbage overwrite those from 0 to 9.
        const auto first = files.at(partition.path(0, ".log")).begin();
        std::fill_n(std::copy_n(files.at(partition.path(30, ".log")).begin(), batchBytes, first), 20, std::byte{0xff});
        const core::TimelineRow log = ui::paintedLog(test::glanced(files, "orders-0"), core::Offset{45},
                                                     test::checked(files, "orders-0").findings);
        Painted corrupt = painted(log.ranges);
        std::erase_if(corrupt, [](const auto& range) { return std::get<0>(range) != Harm::Corrupt; });
        QCOMPARE(corrupt, (Painted{{Harm::Corrupt, 9, 10}}));
    }

    // Broker 2 lacks the segment with the offsets 2020 to 4039.
    void missingRecordsAreMarkedWhereTheyAre()
    {
        const DrillWindow drill("j-segment-deleted");
        drill.open(u"kafka-2/orders-0"_s, u"health"_s);
        auto* canvas = drill.shown->window->findChild<ui::TimelineCanvas*>();
        QCOMPARE(ui::Checks::of(drill.shown->document()).findings().at(canvas->data().marks.front().finding).id,
                 "replica-incomplete");
        QCOMPARE(canvas->data().marks.front().offset, 2020);
        QTest::mouseClick(canvas, Qt::LeftButton, {},
                          canvas->itemRect({ui::TimelineLane::Findings, 0}).value().center().toPoint());
        QCOMPARE(canvas->choice().offset, 2020);
        QTRY_VERIFY(drill.shown->window->findChild<ui::BytesPanel*>()->pathText().startsWith(u"segment 4040"));
    }

    void theCompactTimelineLabelsNarrowSegments()
    {
        ui::TimelineData data;
        for (std::int64_t base = 0; base < 30'000'000; base += 1'000'000) {
            data.segments.push_back({.base = base, .end = data.to = base + 1'000'000});
        }
        ui::TimelineCanvas canvas(nullptr);
        canvas.setData(data);
        // A label is three times as wide as its segment, in any font.
        canvas.resize(ui::TimelinePainter::gutter() +
                          10 * QFontMetrics(ui::bold(ui::smallFont())).horizontalAdvance(u"10,000,000"_s),
                      64);
        canvas.setVisible(true);
        const auto isBase = [](const test::PaintedText& each) { return each.text.endsWith(u",000,000"); };
        QVERIFY(std::ranges::count_if(test::paintedTexts(canvas), isBase) >= 3);
    }

    void oneOffsetAmongBillionsStaysVisible()
    {
        const ui::HarmLane lane({0, 0, 1000, 20},
                                [](std::int64_t offset) { return static_cast<double>(offset) / 1e6; });
        for (const std::int64_t offset : {0, 500'000'000, 999'999'999}) {
            const QRectF box = lane.boxOf({Harm::Corrupt, offset, offset + 1});
            QVERIFY(box.width() >= 8 && box.left() >= 0 && box.right() <= 1000);
        }
    }

    void equalFindingsAreOneMark()
    {
        ui::TimelineData data;
        data.segments = {{.base = 0, .end = 4000}};
        for (std::size_t i = 0; i < 400; ++i) {
            data.marks.push_back({.offset = static_cast<std::int64_t>(10 * i), .look = ui::Look::Wrong, .finding = i});
        }
        const ui::TimelineAxis axis(data, ui::TimelineAxisKind::Offset);
        const auto merged = ui::mergeMarks(data.marks, axis, {axis.range(), 0, 1000}, 16);
        QCOMPARE(merged.size(), 1U);
        QCOMPARE(merged.front().count, 400U);
    }

    void oneClickRebuildsAndCtrlZUndoes()
    {
        const test::PartitionCopy copy;
        copy.appendZeros(test::kTimeIndex, 120);
        const test::Files before = test::filesIn(copy.logDir());
        const ShownWindow shown(copy.dir, copy.backups());
        QTRY_VERIFY(shown.isReady());
        const ui::HealthView& health = *shown.view<ui::HealthView>("health");
        const auto shownUndo = [&health]() -> QWidget* {
            const QList<QWidget*> all = health.findChildren<QWidget*>(u"health.undo"_s);
            const auto found = std::ranges::find_if(all, &QWidget::isVisible);
            return found != all.end() ? *found : nullptr;
        };
        for (const bool byKey : {true, false}) {
            {
                test::HoldAt hold(3);
                clickButton(*shown.window, u"verdict.primary"_s);
                QTRY_VERIFY(hold.reached.load());
                QVERIFY(std::ranges::count(shown.window->findChildren<QLabel*>(), u"Read-only"_s, &QLabel::text) == 0);
                hold.release();
                QTRY_VERIFY(shownUndo() != nullptr && shown.isReady());
            }
            QVERIFY(!ui::Checks::of(shown.document()).verdict().problem.severity);
            QCOMPARE(copy.read(test::kTimeIndex).size() + 120, before.at("codec-lz4-0/" + test::kTimeIndex).size());
            QCOMPARE(shown.workspace().page(), u"health"_s);
            QCoreApplication::processEvents(); // actions are enabled from the event loop
            byKey ? QTest::keyClick(shown.window.get(), Qt::Key_Z, Qt::ControlModifier)
                  : QTest::mouseClick(shownUndo(), Qt::LeftButton);
            QTRY_VERIFY(ui::Checks::of(shown.document()).verdict().problem.severity && shown.isReady());
            QCOMPARE(test::filesIn(copy.logDir()), before);
        }
    }

    void undoNeverAppearsWhereRebuildWas()
    {
        const auto placeOf = [](const QWidget* widget) { return QRect(widget->mapToGlobal(QPoint()), widget->size()); };
        for (const QSize size : {QSize(900, 520), QSize(1366, 768)}) {
            const test::PartitionCopy copy;
            copy.appendZeros(test::kTimeIndex, 120);
            const ShownWindow shown(copy.dir, copy.backups());
            shown.window->resize(size);
            QTRY_VERIFY(shown.isReady());
            const ui::HealthView& health = *shown.view<ui::HealthView>("health");
            auto* const rebuild = shown.window->findChild<QPushButton*>(u"verdict.primary"_s);
            QTRY_VERIFY(rebuild->isVisible() && shown.isReady());
            const QRect pressed = placeOf(rebuild);

            rebuild->click();
            QTRY_VERIFY(shown.document().hasWritten() && shown.isReady());
            QCoreApplication::processEvents(); // for the layout
            QList<QAbstractButton*> undos = health.findChildren<QAbstractButton*>();
            undos.removeIf([](const auto* each) { return !each->isVisible() || each->text() != u"Undo"; });
            QVERIFY(!undos.isEmpty());
            for (const QAbstractButton* const undo : undos) {
                QVERIFY(!pressed.intersects(placeOf(undo)));
            }
        }
    }

    void aRebuildThatChangesTheOwnerShowsItsPlanFirst()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        const test::PartitionCopy copy;
        copy.appendZeros(test::kTimeIndex, 120);
        const QString shareByGroup = uR"(chown -R 54321:0 "$0" && chmod -R g=u,o= "$0")"_s;
        QCOMPARE(test::runProgram(u"sh"_s, {u"-c"_s, shareByGroup, copy.temporary.path()}).exitCode, 0);
        const test::Files before = test::filesIn(copy.logDir());
        QCOMPARE(::seteuid(54322), 0);
        const auto backToRoot = qScopeGuard([] { QCOMPARE(::seteuid(0), 0); });

        const ShownWindow shown(copy.dir, copy.backups());
        QTRY_VERIFY(shown.isReady());
        clickButton(*shown.window, u"verdict.primary"_s);
        QTRY_COMPARE(shown.workspace().page(), u"plan"_s);

        const auto namesGroup = [](const QWidget* label) {
            return label->isVisible() && label->accessibleName().contains(u"The broker must be in group 0");
        };
        QTRY_VERIFY(std::ranges::any_of(shown.window->findChildren<QWidget*>(), namesGroup));
        QCOMPARE(test::filesIn(copy.logDir()), before);
    }
};

QTEST_MAIN(TestDamage)
#include "tst_damage.moc"
