#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QMessageBox>
#include <QPushButton>
#include <QTableView>
#include <QTest>

#include <csignal>
#include <sys/wait.h>
#include <unistd.h>

#include "core/io/lock.h"
#include "tests/support/shown_window.h"
#include "tests/ui/plan/plan_reading.h"
#include "ui/bytes/diff_panel.h"
#include "ui/bytes/hex_view.h"
#include "ui/document/checks.h"
#include "ui/health/health_view.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_view.h"

using namespace Qt::StringLiterals;
using test::PartitionCopy;
using test::ShownWindow;
using ui::PlanView;

namespace {

/// Another process that holds a lock file until it is told to go.
class LockHolder {
public:
    explicit LockHolder(const std::string& file)
    {
        int pipes[2] = {};
        if (::pipe(pipes) != 0) {
            qFatal("no pipe");
        }
        child_ = ::fork();
        if (child_ == 0) {
            const auto lock = core::HeldLock::take(file, true);
            const char answer = lock ? 'y' : 'n';
            (void)!::write(pipes[1], &answer, 1);
            ::pause();
            ::_exit(0);
        }
        char answer = 'n';
        held_ = ::read(pipes[0], &answer, 1) == 1 && answer == 'y';
        ::close(pipes[0]);
        ::close(pipes[1]);
    }
    ~LockHolder()
    {
        ::kill(child_, SIGKILL);
        ::waitpid(child_, nullptr, 0);
    }
    bool isHeld() const { return held_; }

private:
    pid_t child_ = -1;
    bool held_ = false;
};

/// The window on a partition whose time index ends in zeros.
class Damaged {
public:
    Damaged()
        : whole(copy.read(test::kTimeIndex))
    {
        copy.appendZeros(test::kTimeIndex, 12 * 40);
        damaged = copy.read(test::kTimeIndex);
        shown = std::make_unique<ShownWindow>(copy.dir, copy.backups());
    }
    bool isReady() const { return shown->isReady() && shown->view<ui::HealthView>("health") != nullptr; }
    PlanView* plan() const { return shown->view<PlanView>("plan"); }
    bool isIn(PlanView::State state) const { return plan() != nullptr && plan()->state() == state && isReady(); }
    bool hasFinding() const
    {
        return std::ranges::any_of(ui::Checks::of(shown->document()).findings(), [](const core::Finding& finding) {
            return finding.file == test::kTimeIndex && !finding.harmless;
        });
    }
    void openPlan() const
    {
        QTRY_VERIFY(isReady());
        QVERIFY(hasFinding());
        shown->view<ui::HealthView>("health")->setFocus();
        ShownWindow::key(Qt::Key_P);
        QTRY_VERIFY(isIn(PlanView::State::Ready));
    }
    QMessageBox* question() const { return shown->window->findChild<QMessageBox*>(u"interrupted.question"_s); }

    PartitionCopy copy;
    test::ByteVector whole;
    test::ByteVector damaged;
    std::unique_ptr<ShownWindow> shown;
};

} // namespace

class TestPlanView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSentenceHasOnlyTheEndOfAPath();
    void fromFindingToUndo();
    void nothingIsWrittenWithoutConsent();
    void closingThePageStopsNothing();
    void showsBothSides();
    void greyWhileABrokerRuns();
    void changedFilesNeedANewPlan();
    void nothingToRebuild();
    void lastChangeCanBeUndoneLater();
    void commandIsCopied();
    void modelListsOmissions();
    void stepsCanBeLeftOut();
};

void TestPlanView::fromFindingToUndo()
{
    Damaged damaged;
    damaged.openPlan();
    PlanView& plan = *damaged.plan();
    QCOMPARE(plan.plan()->steps.size(), 1u);
    QCOMPARE(plan.plan()->steps.front().file, test::kTimeIndex);
    QVERIFY(plan.executeButton()->isEnabled());
    QCOMPARE(plan.executeButton()->text(), u"Change 1 file(s)"_s);
    QVERIFY(!plan.executeButton()->property("destructive").toBool());
    QVERIFY(test::said(plan, test::Band::Refused).isEmpty() && test::said(plan, test::Band::Lost).isEmpty());

    ShownWindow::key(Qt::Key_Return, Qt::ControlModifier);
    QTRY_VERIFY(damaged.isIn(PlanView::State::Done));
    QCOMPARE(damaged.copy.read(test::kTimeIndex), damaged.whole); // as the broker wrote it
    QTRY_VERIFY(!damaged.hasFinding());
    QCOMPARE(damaged.shown->workspace().page(), u"health"_s);

    ShownWindow::key(Qt::Key_Z, Qt::ControlModifier);
    QTRY_VERIFY(damaged.question() != nullptr);
    QTest::keyClick(damaged.question(), Qt::Key_Return);
    QTRY_VERIFY(damaged.plan() == nullptr && damaged.isReady());
    QCOMPARE(damaged.copy.read(test::kTimeIndex), damaged.damaged);
    QTRY_VERIFY(damaged.hasFinding());
}

void TestPlanView::nothingIsWrittenWithoutConsent()
{
    Damaged damaged;
    damaged.openPlan();
    QAction* execute = damaged.shown->window->actions().action(u"repair.execute"_s);
    QTRY_VERIFY(execute->isEnabled());
    QCOMPARE(execute->shortcut(), QKeySequence(Qt::CTRL | Qt::Key_Return));
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Space}) { // one too many after the key that opened the page
        ShownWindow::key(key);
    }
    QCOMPARE(damaged.plan()->state(), PlanView::State::Ready);
    QCOMPARE(damaged.copy.read(test::kTimeIndex), damaged.damaged);
    QVERIFY(!QFile::exists(QString::fromStdString(damaged.copy.backups())));
}

void TestPlanView::closingThePageStopsNothing()
{
    Damaged damaged;
    damaged.openPlan();
    QTRY_VERIFY(damaged.plan()->executeButton()->isEnabled());
    damaged.plan()->executeButton()->click();
    damaged.shown->workspace().closePage(u"plan"_s);
    QTRY_VERIFY(damaged.isReady() && !damaged.hasFinding());
    QCOMPARE(damaged.copy.read(test::kTimeIndex), damaged.whole);
}

void TestPlanView::showsBothSides()
{
    Damaged damaged;
    damaged.openPlan();
    test::entryOfPlan(*damaged.plan(), u"Show Bytes"_s)->trigger();
    const ui::DiffView& view = damaged.plan()->bytes().view();
    QTRY_VERIFY(view.currentItem() != nullptr);
    const auto& [before, after] = view.difference()->input().sides;
    QCOMPARE(before.files.at(0).size, damaged.damaged.size());
    QCOMPARE(after.files.at(0).size, damaged.whole.size());
    QCOMPARE(core::english(view.currentItem()->title), "40 empty entries");
    QCOMPARE(core::english(view.currentItem()->headline), "Only before");
    QCOMPARE(core::english(view.currentItem()->note),
             "position " + std::to_string(damaged.whole.size()) + " · 480 bytes");
}

void TestPlanView::greyWhileABrokerRuns()
{
    Damaged damaged;
    damaged.openPlan();
    PlanView& plan = *damaged.plan();
    {
        const LockHolder broker(damaged.copy.logDir() + "/.lock");
        QVERIFY(broker.isHeld());
        QTRY_VERIFY(!plan.executeButton()->isEnabled());
        QVERIFY(test::said(plan, test::Band::Refused).startsWith(u"A broker has locked "_s));
        QTRY_VERIFY(!damaged.shown->window->actions().action(u"repair.execute"_s)->isEnabled());
        plan.executeButton()->click();
        QCOMPARE(plan.state(), PlanView::State::Ready);
    }
    QTRY_VERIFY(plan.executeButton()->isEnabled());

    // A broker that starts just before the click: refused, and nothing is written.
    const LockHolder broker(damaged.copy.logDir() + "/.lock");
    QVERIFY(broker.isHeld());
    plan.executeButton()->click();
    QTRY_VERIFY(test::said(plan, test::Band::Refused).startsWith(u"Nothing was changed: A broker has locked "_s));
    QCOMPARE(plan.state(), PlanView::State::Ready);
    QCOMPARE(damaged.copy.read(test::kTimeIndex), damaged.damaged);
}

void TestPlanView::changedFilesNeedANewPlan()
{
    Damaged damaged;
    damaged.openPlan();
    PlanView& plan = *damaged.plan();
    damaged.copy.appendZeros(test::kTimeIndex, 12);
    QTRY_VERIFY(!plan.executeButton()->isEnabled());
    QVERIFY(test::said(plan, test::Band::Refused).contains(u"has changed since the plan was made"_s));
    QPushButton* again = plan.findChild<QPushButton*>(u"plan.again"_s);
    QVERIFY(again->isVisible());
    again->click();
    QTRY_VERIFY(damaged.isIn(PlanView::State::Ready) && plan.executeButton()->isEnabled());
    QCOMPARE(plan.plan()->steps.front().before.size, damaged.damaged.size() + 12);
}

void TestPlanView::nothingToRebuild()
{
    PartitionCopy copy;
    ShownWindow shown(copy.dir, copy.backups());
    QTRY_VERIFY(shown.isReady());
    QAction* rebuild = shown.window->actions().action(u"repair.rebuild"_s);
    QTRY_VERIFY(rebuild->isEnabled());
    QCOMPARE(rebuild->shortcut(), QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_I));
    rebuild->trigger();
    QTRY_VERIFY(shown.view<PlanView>("plan") != nullptr);
    PlanView& plan = *shown.view<PlanView>("plan");
    QTRY_COMPARE(plan.state(), PlanView::State::Ready);
    QVERIFY(plan.plan()->steps.empty());
    QVERIFY(!plan.executeButton()->isVisible());
    QVERIFY(plan.page().content().subtitle.endsWith(u"nothing to rebuild."_s));
}

void TestPlanView::lastChangeCanBeUndoneLater()
{
    Damaged damaged;
    damaged.openPlan();
    QAction* execute = damaged.shown->window->actions().action(u"repair.execute"_s);
    QTRY_VERIFY(execute->isEnabled());
    execute->trigger();
    QTRY_VERIFY(damaged.isIn(PlanView::State::Done));

    // Another day: a new window.
    damaged.shown = std::make_unique<ShownWindow>(damaged.copy.dir, damaged.copy.backups());
    QTRY_VERIFY(damaged.isReady());
    QAction* rebuild = damaged.shown->window->actions().action(u"repair.rebuild"_s);
    QTRY_VERIFY(rebuild->isEnabled());
    rebuild->trigger();
    QTRY_VERIFY(damaged.isIn(PlanView::State::Ready));
    QAction* undo = damaged.shown->window->actions().action(u"repair.undo"_s);
    QTRY_VERIFY(undo->isEnabled());
    undo->trigger();
    QTRY_VERIFY(damaged.question() != nullptr);
    QTest::keyClick(damaged.question(), Qt::Key_Return);
    QTRY_VERIFY(damaged.isIn(PlanView::State::Ready) && damaged.hasFinding());
    QCOMPARE(damaged.copy.read(test::kTimeIndex), damaged.damaged);
}

void TestPlanView::commandIsCopied()
{
    Damaged damaged;
    damaged.openPlan();
    QAction* copy = damaged.shown->window->actions().action(u"edit.copyCommand"_s);
    QTRY_VERIFY(copy->isEnabled());
    copy->trigger();
    const QString command = QApplication::clipboard()->text();
    QVERIFY(command.startsWith(u"seglens repair "_s));
    QVERIFY(command.contains(u" --lossless"_s));
    QVERIFY(command.contains(QString::fromStdString(damaged.copy.dir)));
}

void TestPlanView::modelListsOmissions()
{
    auto plan = std::make_shared<core::RepairPlan>();
    core::PlanStep step;
    step.file = test::kTimeIndex;
    step.before.exists = false;
    step.entriesAfter = 3;
    step.sizeAfter = 36;
    step.content = core::FileContent::ofMemory(std::vector<std::byte>(36));
    plan->steps.push_back(step);
    core::PlanOmission left;
    left.file = test::kOffsetIndex;
    left.why = {{"The log is damaged at byte %1.", ""}, {core::arg::byte(4096)}};
    plan->omissions.push_back(left);
    ui::PlanStepsModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setPlan(plan);
    QCOMPARE(model.rowCount(), 2);
    QCOMPARE(model.index(0, ui::PlanStepsModel::kBefore).data().toString(), u"no file"_s);
    QVERIFY(!model.stepAt(1));
    QCOMPARE(model.index(1, ui::PlanStepsModel::kDir).data().toString(), u"Skipped"_s);
    QCOMPARE(model.index(1, ui::PlanStepsModel::kChange).data().toString(), u"The log is damaged at byte 4,096."_s);
}

void TestPlanView::stepsCanBeLeftOut()
{
    PartitionCopy copy;
    const test::ByteVector offsets = copy.read(test::kOffsetIndex);
    copy.appendZeros(test::kTimeIndex, 12 * 40);
    copy.appendZeros(test::kOffsetIndex, 8 * 40);
    const test::ByteVector times = copy.read(test::kTimeIndex);
    ShownWindow shown(copy.dir, copy.backups());
    QTRY_VERIFY(shown.isReady());
    shown.window->actions().action(u"repair.rebuild"_s)->trigger();
    const auto isIn = [&](PlanView::State state) {
        const auto* plan = shown.view<PlanView>("plan");
        return plan != nullptr && plan->state() == state && shown.isReady();
    };
    QTRY_VERIFY(isIn(PlanView::State::Ready));
    PlanView& plan = *shown.view<PlanView>("plan");
    QCOMPARE(plan.plan()->steps.size(), 2U);
    QCOMPARE(plan.plan()->steps.front().file, test::kTimeIndex);
    auto* table = plan.findChild<QTableView*>(u"plan.steps"_s);
    table->setFocus();
    table->setCurrentIndex(plan.page().files().steps().index(0, ui::PlanStepsModel::kFile));
    ShownWindow::key(Qt::Key_Space);
    QCOMPARE(plan.page().files().steps().onCount(), 1);
    QCOMPARE(plan.page().files().steps().index(0, ui::PlanStepsModel::kFile).data(Qt::CheckStateRole).toInt(), Qt::Unchecked);
    QAction* const copyCommand = shown.window->actions().action(u"edit.copyCommand"_s);
    QTRY_VERIFY(copyCommand->isEnabled());
    copyCommand->trigger();
    QVERIFY(QApplication::clipboard()->text().endsWith(u" --segment 819 --only index"_s));
    QTRY_VERIFY(plan.executeButton()->isEnabled());
    QCOMPARE(plan.executeButton()->text(), u"Change 1 file(s)"_s);
    plan.executeButton()->click();
    QTRY_VERIFY(isIn(PlanView::State::Done));
    QCOMPARE(copy.read(test::kOffsetIndex), offsets);
    QCOMPARE(copy.read(test::kTimeIndex), times); // left out
}

void TestPlanView::aSentenceHasOnlyTheEndOfAPath()
{
    const auto refusalFor = [](const QString& failure) {
        return ui::wordPlan({.state = ui::PlanState::Failed, .failure = failure}).statements.front();
    };
    const ui::PlanStatement refused = refusalFor(u"A broker has locked /var/lib/kafka/data/.lock. Stop it."_s);
    QCOMPARE(refused.text, u"A broker has locked …/data/.lock. Stop it."_s);
    QCOMPARE(refused.details, QStringList{u"/var/lib/kafka/data/.lock"_s});
    for (const QString& whole : {u"Run seglens undo /var/lib/kafka/backup."_s, u"/data/orders-0 is read-only."_s}) {
        QCOMPARE(refusalFor(whole).text, whole);
    }
}

QTEST_MAIN(TestPlanView)
#include "tst_plan_view.moc"
