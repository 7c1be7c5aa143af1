#include <QAction>
#include <QDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTableView>
#include <QTest>
#include <QToolButton>
#include <QTreeView>
#include <QTreeWidget>

#include "tests/support/step_faults.h"
#include "tests/ui/plan/repair_case.h"
#include "ui/bytes/diff_panel.h"
#include "ui/document/checks.h"
#include "ui/plan/history_dialog.h"
#include "ui/plan/plan_view.h"
#include "ui/widgets/fonts.h"

using namespace Qt::StringLiterals;
using test::Case;
using test::Files;
using test::HoldAt;
using test::logsIn;
using test::ShownWindow;
using ui::PlanView;
using State = PlanView::State;
using Verb = core::RepairRequest::Verb;
namespace fs = std::filesystem;

namespace {

const std::string kBadBatch = "crc-s1-first-unclean"; // the first batch of the second of four segments

} // namespace

class TestPlanViewRepair : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ownVerbAndBack();
    void salvageAndPutInPlace();
    void aCopyListsOnlyItsOwnFiles();
    void sameAsTheBroker();
    void truncation();
    void leftovers();
    void restoresAFlippedBit();
    void verdictBarPlans();
    void failureHalfWay();
    void stoppedHalfWay();
    void resumesAfterAFailure();
    void historyUndoes();
    void releaseReplans();
    void fieldsOfBothSides();
    void largeText();
    void aLossIsNamedAndNeedsItsOwnButton();
};

void TestPlanViewRepair::ownVerbAndBack()
{
    const Case broken("lepoch-fields-clean");
    broken.planFinding("lepoch-malformed");
    QTRY_VERIFY(broken.isIn(State::Ready));
    QCOMPARE(broken.plan()->plan()->verb, "repair");
    // The check read the records, so the command has to.
    QVERIFY2(
        broken.plan()->plan()->command.ends_with("lepoch-fields-clean-0 --finding lepoch-malformed"),
        broken.plan()->plan()->command.c_str());
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QTRY_VERIFY(!broken.hasFinding("lepoch-malformed"));
    QVERIFY(broken.now() != broken.before);
    broken.undo();
    QCOMPARE(broken.now(), broken.before);
    QTRY_VERIFY(broken.hasFinding("lepoch-malformed"));
}

void TestPlanViewRepair::salvageAndPutInPlace()
{
    const Case broken(kBadBatch);
    broken.planFinding("batch-crc-mismatch");
    QTRY_VERIFY(broken.isIn(State::Ready));
    PlanView& plan = *broken.plan();
    broken.chooseExpertRepair(Verb::Salvage);
    const ui::StripPart skipped = plan.page().strips().places().at(0).strip.rows.back().parts.at(0);
    QVERIFY2(skipped.label.endsWith(u" lost") && skipped.offsets.from.value == 49, qPrintable(skipped.label));
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QCOMPARE(broken.now(), broken.before); // the original is only read
    const fs::path copy = broken.temporary.path().toStdString() + "/" + kBadBatch + "-0.salvaged";
    QVERIFY(fs::is_directory(copy));
    // Three segments have no damage and stay; of the second its first batch goes.
    const Files original = logsIn(broken.dir);
    const Files salvaged = logsIn(copy);
    std::size_t same = 0;
    for (const auto& [name, bytes] : original) {
        const auto found = salvaged.find(name);
        same += found != salvaged.end() && found->second == bytes ? 1U : 0U;
    }
    QCOMPARE(original.size(), 4U);
    QCOMPARE(same, 3U);

    auto* place = plan.findChild<QPushButton*>(u"plan.place"_s);
    QVERIFY(place->isVisible());
    place->click();
    QTRY_VERIFY(broken.isIn(State::Ready));
    QCOMPARE(plan.plan()->verb, "place");
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QTRY_VERIFY(!broken.hasFinding("batch-crc-mismatch"));
    QCOMPARE(logsIn(broken.dir), salvaged);
    broken.undo();
    QCOMPARE(broken.now(), broken.before);
}

/// The log ends earlier without its last batch, but the checkpoints only change when the copy replaces the original.
void TestPlanViewRepair::aCopyListsOnlyItsOwnFiles()
{
    const Case broken("crc-active-last-clean");
    const auto listsCheckpoint = [&broken] {
        return std::ranges::any_of(broken.plan()->plan()->steps,
                                   [](const core::PlanStep& step) { return step.file.ends_with("offset-checkpoint"); });
    };
    broken.trigger(u"repair.other.salvage"_s);
    QTRY_VERIFY(broken.isIn(State::Ready));
    QVERIFY(!listsCheckpoint());
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QCOMPARE(broken.now(), broken.before);

    broken.plan()->page().button(ui::PlanButton::Place)->click();
    QTRY_VERIFY(broken.isIn(State::Ready));
    QVERIFY(listsCheckpoint());
}

void TestPlanViewRepair::sameAsTheBroker()
{
    const Case broken(kBadBatch);
    broken.planFinding("batch-crc-mismatch");
    QTRY_VERIFY(broken.isIn(State::Ready));
    PlanView& plan = *broken.plan();
    broken.chooseExpertRepair(Verb::Recover);
    QVERIFY(!plan.plan()->lost.empty());
    QVERIFY2(test::said(plan, test::Band::Lost).contains(u" offsets 49 to 180 "), qPrintable(test::said(plan, test::Band::Lost))); // the log ends at 181
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QCOMPARE(logsIn(broken.dir), logsIn(broken.brokerMade())); // as the broker itself left them
    broken.undo();
    QCOMPARE(broken.now(), broken.before);
}

void TestPlanViewRepair::truncation()
{
    const Case whole("base-compact-unclean");
    whole.trigger(u"repair.other.truncate"_s);
    auto* dialog = whole.shown->window->findChild<QDialog*>(u"repair.other.truncate"_s);
    QVERIFY(dialog != nullptr);
    auto* line = dialog->findChild<QLineEdit*>(u"repair.truncate.offset"_s);
    line->setText(u"no offset"_s);
    QTest::keyClick(line, Qt::Key_Return);
    QVERIFY(whole.plan() == nullptr);
    const std::int64_t base = whole.shown->document().partition()->segments.back().base.value;
    line->setText(QString::number(base));
    QTest::keyClick(line, Qt::Key_Return);
    QTRY_VERIFY(whole.isIn(State::Ready));
    QCOMPARE(whole.plan()->way().to.value, base);
    QVERIFY(!whole.plan()->plan()->lost.empty());
    QCOMPARE(whole.plan()->plan()->lost.front().from.value, base);
    QVERIFY(whole.plan()->plan()->command.ends_with(" --to-offset " + std::to_string(base)));
    QTRY_VERIFY(whole.plan()->executeButton()->isEnabled());
    const QString lost = test::said(*whole.plan(), test::Band::Lost);
    QVERIFY2(lost.contains(u": offsets %1 to "_s.arg(QLocale().toString(qint64{base}))), qPrintable(lost));
    QVERIFY(whole.plan()->page().button(ui::PlanChoice::ChooseOffset)->isVisible());
    whole.plan()->executeButton()->click();
    QTRY_VERIFY(whole.isIn(State::Done));
    whole.undo();
    QCOMPARE(whole.now(), whole.before);
}

void TestPlanViewRepair::resumesAfterAFailure()
{
    struct FailsInTheLog : test::FaultAt {
        using FaultAt::FaultAt;
        int before(std::string_view call, const std::string& path) override
        {
            return (call == "truncate" || call == "rename" || call == "unlink") && path.ends_with(".log") ? EIO : 0;
        }
    };
    const Case broken(kBadBatch);
    broken.trigger(u"repair.other.recover"_s);
    {
        const FailsInTheLog fault(test::Fault::None, -1);
        broken.execute();
        QTRY_VERIFY(broken.isIn(State::Failed));
    }
    QVERIFY(broken.hasFinding("batch-crc-mismatch"));
    QTRY_VERIFY(broken.resumeButton() != nullptr);
    QTest::mouseClick(broken.resumeButton(), Qt::LeftButton);
    broken.confirm();
    QCOMPARE(test::logsIn(broken.dir), test::logsIn(broken.brokerMade()));
}

void TestPlanViewRepair::leftovers()
{
    Case left("base-compact-unclean");
    // A deletion that a crash interrupted.
    const std::string name = left.dir + "/00000000000000000000.log.deleted";
    test::writeFile(name, test::ByteVector(100));
    left.before = left.now();
    left.open();
    left.trigger(u"repair.other.clean"_s);
    QTRY_VERIFY(left.isIn(State::Ready));
    QCOMPARE(left.plan()->plan()->steps.size(), 1U);
    left.execute();
    QTRY_VERIFY(left.isIn(State::Done));
    QVERIFY(!fs::exists(name));
    left.undo();
    QCOMPARE(left.now(), left.before);
}

void TestPlanViewRepair::restoresAFlippedBit()
{
    const Case broken(kBadBatch);
    broken.planFinding("batch-crc-mismatch");
    QTRY_VERIFY(broken.isIn(State::Ready));
    QVERIFY(broken.plan()->way().restoreBits); // it loses nothing, so it is selected
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QTRY_VERIFY(broken.isReady() && !broken.hasFinding("batch-crc-mismatch"));
}

void TestPlanViewRepair::verdictBarPlans()
{
    const Case broken(kBadBatch);
    QTRY_VERIFY(broken.isReady());
    auto* primary = broken.shown->window->findChild<QPushButton*>(u"verdict.primary"_s);
    QTRY_COMPARE(primary->text(), u"Plan repair…"_s);
    primary->click();
    QTRY_VERIFY(broken.isIn(State::Ready));
    QVERIFY(broken.plan()->way().restoreBits);
}

void TestPlanViewRepair::failureHalfWay()
{
    const Case broken(kBadBatch);
    broken.planFinding("batch-crc-mismatch");
    QTRY_VERIFY(broken.isIn(State::Ready));
    broken.chooseExpertRepair(Verb::Recover);
    std::size_t calls = 0;
    {
        // Dry: how many calls a whole change takes.
        test::FaultAt count(test::Fault::None, -1);
        broken.execute();
        QTRY_VERIFY(broken.isIn(State::Done));
        calls = count.steps.size();
    }
    broken.undo();
    QCOMPARE(broken.now(), broken.before);
    QVERIFY(calls > 40);
    // Each page tells the truth about what is on disk, wherever it fails.
    int failed = 0;
    for (int at = static_cast<int>(calls) - 2; at > static_cast<int>(calls) - 30; at -= 5) {
        QVERIFY(broken.hasFinding("batch-crc-mismatch"));
        broken.shown->workspace().pages().planRepair({.verb = Verb::Recover});
        const PlanView& plan = *broken.plan();
        QTRY_VERIFY(broken.isIn(State::Ready) && plan.way().verb == Verb::Recover);
        {
            test::FaultAt fault(test::Fault::Refuse, at, EIO);
            broken.execute();
            QTRY_VERIFY(plan.state() != State::Ready || !test::said(plan, test::Band::Refused).isEmpty());
            QTRY_VERIFY(plan.state() != State::Executing && broken.isReady());
        }
        if (plan.state() == State::Ready) {
            QVERIFY(test::said(plan, test::Band::Refused).startsWith(u"Nothing was changed: "_s));
        } else if (plan.state() == State::Failed) {
            QVERIFY(test::said(plan, test::Band::Refused).startsWith(u"Stopped: "_s));
            ++failed;
            broken.undo();
        } else {
            QCOMPARE(plan.state(), State::Done);
            broken.undo();
        }
        QCOMPARE(broken.now(), broken.before);
    }
    QVERIFY(failed > 0);
}

void TestPlanViewRepair::stoppedHalfWay()
{
    const Case broken(kBadBatch);
    broken.trigger(u"repair.other.recover"_s);
    QTRY_VERIFY(broken.isIn(State::Ready));
    PlanView& plan = *broken.plan();
    {
        HoldAt hold(12);
        broken.execute();
        QTRY_VERIFY(hold.reached.load());
        QCOMPARE(plan.state(), State::Executing);
        auto* stop = plan.findChild<QPushButton*>(u"plan.stop"_s);
        QVERIFY(stop->isVisible());
        stop->click();
        hold.release();
        QTRY_VERIFY(plan.state() != State::Executing);
    }
    QCOMPARE(plan.state(), State::Ready); // and it can be done again
    QVERIFY2(test::said(plan, test::Band::Refused).startsWith(u"Nothing was changed: "_s), qPrintable(test::said(plan, test::Band::Refused)));
    QCOMPARE(broken.now(), broken.before);
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
}

void TestPlanViewRepair::historyUndoes()
{
    Case broken("lepoch-fields-clean");
    broken.planFinding("lepoch-malformed");
    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));

    broken.open(); // another day
    broken.trigger(u"repair.history"_s);
    auto* history = broken.shown->window->findChild<ui::HistoryDialog*>();
    QVERIFY(history != nullptr);
    QTRY_VERIFY(history->isLoaded());
    QCOMPARE(history->changes().size(), 1U);
    QVERIFY(history->undoButton()->isEnabled());
    QVERIFY(!history->resumeButton()->isEnabled());
    history->undoButton()->click();
    auto* question = history->findChild<QMessageBox*>(u"history.question"_s);
    QVERIFY(question != nullptr);
    QTest::keyClick(question, Qt::Key_Return);
    QTRY_VERIFY(history->isLoaded() && history->changes().front().state == core::ChangeRecord::State::Undone);
    QVERIFY(!history->undoButton()->isEnabled());
    QCOMPARE(broken.now(), broken.before);
    QTRY_VERIFY(broken.isReady() && broken.hasFinding("lepoch-malformed"));
}

void TestPlanViewRepair::releaseReplans()
{
    const Case broken(kBadBatch);
    broken.trigger(u"repair.other.recover"_s);
    QTRY_VERIFY(broken.isIn(State::Ready));
    const core::RepairPlan* first = broken.plan()->plan();
    QVERIFY(first->command.find("--release") == std::string::npos);
    broken.shown->document().starts().setLine(5);
    QTRY_VERIFY(broken.isIn(State::Ready) && broken.plan()->plan() != nullptr);
    QVERIFY(broken.plan()->plan()->command.find(" --release 3.9") != std::string::npos);
}

void TestPlanViewRepair::fieldsOfBothSides()
{
    const Case broken(kBadBatch);
    broken.trigger(u"repair.other.salvage"_s);
    QTRY_VERIFY(broken.isIn(State::Ready));
    const std::vector<core::PlanStep>& steps = broken.plan()->plan()->steps;
    const auto index = std::ranges::find_if(steps, [](const auto& each) { return each.file.ends_with(".index"); });
    QVERIFY(index != steps.end());
    ui::PlanFiles& files = broken.plan()->page().files();
    for (int row = 0; files.steps().stepAt(row); ++row) {
        if (std::cmp_equal(*files.steps().stepAt(row), index - steps.begin())) {
            files.selectRow(row);
        }
    }
    QTest::keyClick(&files, Qt::Key_Return);
    const ui::DiffView& view = broken.plan()->bytes().view();
    QTRY_VERIFY(view.isVisible() && !view.items().empty());
    std::set<std::string> names;
    for (const core::DiffItem& item : view.items()) {
        for (const std::optional<core::ByteBlock>& block : item.blocks) {
            names.insert(block ? block->fields.at(0).field.name() : "");
        }
    }
    QVERIFY2(names.contains("relativeOffset"), qPrintable(broken.plan()->bytes().headline()));
}

void TestPlanViewRepair::largeText()
{
    const Case broken(kBadBatch);
    broken.planFinding("batch-crc-mismatch");
    QTRY_VERIFY(broken.isIn(State::Ready));
    PlanView& plan = *broken.plan();
    ui::applyFonts(200);
    const auto restore = qScopeGuard([] { ui::applyFonts(100); });
    QCoreApplication::processEvents();
    const auto whole = [&](const QWidget& widget) {
        const QRect place(widget.mapTo(&plan, QPoint(0, 0)), widget.size());
        return widget.isVisible() && plan.rect().contains(place) && widget.width() >= widget.sizeHint().width();
    };
    QTRY_VERIFY(whole(*plan.executeButton()));
    QVERIFY(whole(*plan.findChild<QPushButton*>(u"plan.copy"_s)));
    QVERIFY(plan.page().strips().isVisible() && plan.page().strips().width() <= plan.width());
    QCOMPARE(broken.shown->window->width(), 1440);
}

void TestPlanViewRepair::aLossIsNamedAndNeedsItsOwnButton()
{
    Case broken(kBadBatch, false);
    const std::string log = broken.dir + "/00000000000000000049.log";
    test::ByteVector bytes = test::readFile(log);
    std::fill_n(bytes.begin() + 62, 8, std::byte{0x55}); // no single bit explains it any more
    test::writeFile(log, bytes);
    broken.before = broken.now();
    broken.open();
    broken.planFinding("batch-crc-mismatch");
    QTRY_VERIFY(broken.isIn(State::Ready));
    const PlanView& plan = *broken.plan();
    const QString lost = test::said(plan, test::Band::Lost);
    QVERIFY2(lost.contains(u": offsets 49 to ") && lost.endsWith(u" of crc-s1-first-unclean-0."), qPrintable(lost));
    QCOMPARE(plan.executeButton()->text(), u"Discard %1 and repair"_s.arg(lost.section(u':', 0, 0).toLower()));

    // Neither the keys that run a lossless plan, nor a held Enter, nor the end of a double click runs this one.
    QTRY_VERIFY(broken.action(u"repair.execute"_s)->isEnabled());
    ShownWindow::key(Qt::Key_Return, Qt::ControlModifier);
    QVERIFY(plan.executeButton()->hasFocus());
    QKeyEvent held(QEvent::KeyPress, Qt::Key_Return, {}, {}, /*autorep=*/true);
    QCoreApplication::sendEvent(plan.executeButton(), &held);
    QMouseEvent secondPress(QEvent::MouseButtonDblClick, {5, 5}, {5, 5}, Qt::LeftButton, Qt::LeftButton, {});
    QCoreApplication::sendEvent(plan.executeButton(), &secondPress);
    QTest::mouseRelease(plan.executeButton(), Qt::LeftButton);
    QCOMPARE(plan.state(), State::Ready);
    QCOMPARE(broken.now(), broken.before);

    broken.execute();
    QTRY_VERIFY(broken.isIn(State::Done));
    QVERIFY(!ui::Checks::of(broken.shown->document()).verdict().problem.severity);
    broken.undo();
    QCOMPARE(broken.now(), broken.before);
}

QTEST_MAIN(TestPlanViewRepair)
#include "tst_plan_view_repair.moc"
