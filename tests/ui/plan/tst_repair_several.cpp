// Several partitions of a log dir in one plan: one click, one undo.

#include <QItemSelectionModel>
#include <QLabel>
#include <QTableView>
#include <QTest>
#include <QToolButton>

#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/repair_findings.h"
#include "tests/cli/same_plan.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/plan/repair_case.h"
#include "ui/overview/partitions_view.h"
#include "ui/plan/history_dialog.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;
using test::Files;
using test::ShownWindow;
using State = ui::PlanView::State;

namespace {

const std::vector<std::string> kDamaged = {"codec-gzip-0", "codec-lz4-0", "codec-zstd-0"};

/// A broker's log dir with a partition of each codec; of three, indexes end in zeros as a crash leaves them.
class LogDir {
public:
    LogDir()
    {
        test::copyTree(test::fixture("partitions/codecs") + "/data", path());
        for (const std::string& dir : kDamaged) {
            bool damaged = false;
            for (const auto& [name, bytes] : test::filesIn(path() + "/" + dir)) {
                if (!damaged && name.ends_with(".timeindex") && !bytes.empty()) { // the first segment's: not active
                    test::ByteVector longer = bytes;
                    longer.resize(longer.size() + 1200);
                    test::writeFile(path() + "/" + dir + "/" + name, longer);
                    damaged = true;
                }
            }
        }
        before = test::filesIn(path());
    }
    std::string path() const { return temporary.path().toStdString() + "/logs"; }
    std::string backups() const { return temporary.path().toStdString() + "/backups"; }
    Files now() const { return test::filesIn(path()); }

    QTemporaryDir temporary;
    Files before;
};

/// One partition after the other, each a change of its own.
Files repairedOneByOne(const std::vector<std::string>& dirs)
{
    const LogDir other;
    for (const std::string& dir : dirs) {
        const auto directory = core::diskDirectory(other.path(), true);
        const auto root = core::readRoot(*directory);
        const auto partition = core::glancePartition(directory, dir, root.value());
        std::vector<core::Finding> findings;
        const auto scanned = core::checkPartition(
            partition.value(), {}, {}, [&](core::Finding finding) { findings.push_back(std::move(finding)); });
        core::FindingRepairRequest request;
        request.lossless = true;
        const auto outcome = core::repairFindings(directory, dir, findings, request, {});
        const auto plan = core::planChanges(outcome.value(), "repair", "", {});
        if (!scanned || !plan || !core::execute(plan.value(), other.backups(), {})) {
            return {};
        }
    }
    return other.now();
}

class TestWindow {
public:
    explicit TestWindow(const LogDir& logDir)
        : TestWindow(logDir.path(), logDir.backups())
    {
    }
    TestWindow(const std::string& path, const std::string& backups)
        : shown(path, backups)
    {
    }
    ui::PartitionsView* overview() const { return shown.view<ui::PartitionsView>("overview"); }
    ui::PlanView* plan() const { return shown.view<ui::PlanView>("plan"); }
    QPushButton* primary() const { return shown.window->findChild<QPushButton*>(u"verdict.primary"_s); }
    bool isReady() const { return shown.isReady() && overview() != nullptr && overview()->isLoaded(); }
    bool isIn(State state) const { return plan() != nullptr && plan()->state() == state && isReady(); }
    void choose(const std::vector<std::string>& dirs) const
    {
        test::selectPartitions(overview()->topics(), dirs);
    }
    void execute() const
    {
        QTRY_VERIFY(isIn(State::Ready));
        QTRY_VERIFY2(plan()->executeButton()->isEnabled(), qPrintable(test::said(*plan(), test::Band::Refused)));
        plan()->executeButton()->click();
    }
    QMessageBox* question() const { return shown.window->findChild<QMessageBox*>(u"interrupted.question"_s); }

    ShownWindow shown;
};

int stepsOf(const ui::PlanView& plan, const std::string& dir)
{
    return static_cast<int>(std::ranges::count(plan.plan()->steps, dir, &core::PlanStep::dir));
}

} // namespace

class TestRepairSeveral : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void allThatNeedSomeone();
    void someOfThem();
    void upLeadsBack();
    void restoresFromOtherReplicas();
};

void TestRepairSeveral::allThatNeedSomeone()
{
    const LogDir logDir;
    const TestWindow window(logDir);
    QTRY_VERIFY(window.isReady());
    QTRY_COMPARE(window.primary()->text(), u"Plan repair…"_s);
    QVERIFY(window.primary()->isVisible());
    window.primary()->setFocus();
    ShownWindow::key(Qt::Key_Space);
    QTRY_VERIFY(window.isIn(State::Ready));
    ui::PlanView& plan = *window.plan();
    QVERIFY2(plan.page().content().title.contains(u" codec-gzip-0, codec-lz4-0 and codec-zstd-0"), qPrintable(plan.page().content().title));
    for (const std::string& dir : kDamaged) {
        QVERIFY2(stepsOf(plan, dir) > 0, dir.c_str());
    }
    QTRY_VERIFY(plan.isLoaded());
    QCOMPARE(test::said(plan, test::Band::Remains), QString());
    QCOMPARE(plan.page().files().steps().index(2, ui::PlanStepsModel::kDir).data().toString(), u"codec-zstd-0"_s);

    window.execute();
    QTRY_VERIFY(window.isIn(State::Done));
    const Files expected = repairedOneByOne(kDamaged);
    QVERIFY(!expected.empty() && expected != logDir.before);
    QCOMPARE(logDir.now(), expected);
    QCOMPARE(core::changesOf(logDir.path(), logDir.backups()).size(), 1U);
    QTRY_VERIFY(!window.primary()->isVisible()); // nothing needs anybody any more
    QCOMPARE(window.shown.workspace().page(), u"overview"_s);
    QCOMPARE(window.shown.window->banner()->button()->text(), u"Undo…"_s);
    window.shown.window->banner()->button()->click();
    QTRY_VERIFY(window.question() != nullptr);
    QTest::keyClick(window.question(), Qt::Key_Return);
    QTRY_VERIFY(window.plan() == nullptr && window.isReady());
    QTRY_VERIFY(window.shown.window->banner()->text().contains(u"was undone"));
    QCOMPARE(logDir.now(), logDir.before);
}

void TestRepairSeveral::restoresFromOtherReplicas()
{
    const QTemporaryDir temporary;
    const std::string cluster = temporary.path().toStdString() + "/cluster";
    const std::string log = "/orders-0/00000000000000002020.log";
    test::copyTree(test::fixture("drills/a-leader-flip"), cluster);
    const test::ByteVector intact = test::readFile(cluster + "/kafka-2" + log);
    QVERIFY(test::readFile(cluster + "/kafka-1" + log) != intact);

    const TestWindow window(cluster, temporary.path().toStdString() + "/backups");
    QTRY_VERIFY(window.isReady());
    window.shown.document().openPartition(window.overview()->nextWithProblem({}, 1));
    QTRY_VERIFY(window.shown.isReady() && window.shown.view<ui::HealthView>("health") != nullptr);
    QTRY_VERIFY(window.primary()->isVisible());
    window.primary()->click();
    QTRY_VERIFY(window.plan() != nullptr && window.plan()->state() == State::Ready);
    QTRY_VERIFY2(window.plan()->executeButton()->isEnabled(), qPrintable(test::said(*window.plan(), test::Band::Refused)));
    window.plan()->executeButton()->click();
    QTRY_VERIFY(window.plan()->state() == State::Done);
    QCOMPARE(test::readFile(cluster + "/kafka-1" + log), intact);
}

void TestRepairSeveral::someOfThem()
{
    const LogDir logDir;
    const TestWindow window(logDir);
    QTRY_VERIFY(window.isReady());
    const std::vector<std::string> two = {kDamaged[0], kDamaged[2]};
    window.choose(two);
    QTRY_VERIFY(window.primary()->text().startsWith(u"Plan repair of 2 partition"_s));
    window.overview()->setFocus();
    QTRY_VERIFY(window.shown.window->actions().action(u"repair.plan"_s)->isEnabled());
    ShownWindow::key(Qt::Key_F12);
    QTRY_VERIFY(window.isIn(State::Ready));
    QCOMPARE(stepsOf(*window.plan(), kDamaged[1]), 0);
    const std::string& command = window.plan()->plan()->command;
    QVERIFY2(command.find("codec-gzip-0 --lossless && seglens repair ") != std::string::npos, command.c_str());
    window.execute();
    QTRY_VERIFY(window.isIn(State::Done));
    QCOMPARE(logDir.now(), repairedOneByOne(two));
    // The history of each of them, and of the log dir, knows the change.
    for (const std::string& dir : two) {
        QCOMPARE(core::changesOf(logDir.path() + "/" + dir, logDir.backups()).size(), 1U);
    }
    QVERIFY(core::changesOf(logDir.path() + "/" + kDamaged[1], logDir.backups()).empty());
    window.shown.window->actions().action(u"repair.history"_s)->trigger();
    auto* history = window.shown.window->findChild<ui::HistoryDialog*>();
    QVERIFY(history != nullptr);
    QTRY_VERIFY(history->isLoaded() && history->undoButton()->isEnabled());
    history->undoButton()->click();
    QTRY_VERIFY(history->findChild<QMessageBox*>(u"history.question"_s) != nullptr);
    QTest::keyClick(history->findChild<QMessageBox*>(u"history.question"_s), Qt::Key_Return);
    QTRY_VERIFY(history->isLoaded() && !history->undoButton()->isEnabled());
    QCOMPARE(logDir.now(), logDir.before);
}

/// What was planned of the log dir is not shown of a partition, nor the other way round.
void TestRepairSeveral::upLeadsBack()
{
    const LogDir logDir;
    const TestWindow window(logDir);
    QTRY_VERIFY(window.isReady());
    window.shown.document().openPartition(QString::fromStdString(kDamaged[1]));
    QTRY_VERIFY(window.shown.isReady() && window.shown.document().partition() != nullptr);
    window.shown.window->actions().action(u"repair.plan"_s)->trigger();
    QTRY_VERIFY(window.plan() != nullptr && window.plan()->state() == State::Ready);
    QCOMPARE(window.plan()->page().content().title, u"Repair plan for codec-lz4-0"_s);
    test::verifyCommandGivesSamePlan(*window.plan()->plan());
    window.shown.document().goUp();
    QTRY_VERIFY(window.isReady() && window.shown.document().isLogDir());
    QCOMPARE(window.shown.workspace().page(), u"overview"_s);
    QTRY_COMPARE(window.plan()->state(), State::Idle);
}

QTEST_MAIN(TestRepairSeveral)
#include "tst_repair_several.moc"
