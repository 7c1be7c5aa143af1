// What the plan page says is lost, restored and kept, and the choices that change it.

#include <QFileDialog>
#include <QMenu>
#include <QTest>

#include <fstream>

#include "core/change/journal.h"
#include "core/report/ticket/report_page.h"
#include "tests/ui/plan/repair_case.h"
#include "ui/bytes/diff_panel.h"
#include "ui/document/checks.h"
#include "ui/report/report_pages.h"
#include "ui/report/report_work.h"

using namespace Qt::StringLiterals;
using test::Band;
using test::said;
using ui::PlanChoice;
using State = ui::PlanView::State;

namespace {

/// A partition with a flipped length, a deleted segment and a page of zeros.
class ThreeFaults {
public:
    ThreeFaults()
    {
        test::copyTree(test::fixture("account/pictured") + "/pictured/data", logDir);
        shown = std::make_unique<test::ShownWindow>(logDir + "/orders-0", backups);
    }

    void open() const
    {
        QTRY_VERIFY(shown->isReady());
        shown->workspace().pages().planFix();
        QTRY_VERIFY(isIn(State::Ready));
    }
    ui::PlanView& plan() const { return *shown->view<ui::PlanView>("plan"); }
    bool isIn(State state) const { return plan().state() == state && shown->isReady(); }
    void planWithLoss(bool accepts) const
    {
        if (accepts && !plan().way().acceptLoss) {
            plan().page().button(PlanChoice::AcceptLoss)->click();
        } else if (!accepts && plan().way().acceptLoss) {
            test::entryOfPlan(plan(), u"Plan Without the Loss"_s)->trigger();
        }
        QTRY_VERIFY(isIn(State::Ready));
        QCOMPARE(plan().way().acceptLoss, accepts);
    }

    QTemporaryDir temporary;
    std::string logDir = temporary.path().toStdString() + "/data";
    std::string backups = temporary.path().toStdString() + "/backups";
    std::string replica = test::fixture("account/pictured") + "/pictured/replica/orders-0";
    std::unique_ptr<test::ShownWindow> shown;
};

/// After a crash that has torn the end of orders-0. A batch of orders-1 has zeros, and so has an index of orders-2.
class ThreePartitions {
public:
    ThreePartitions()
    {
        test::copyTree(test::fixture("known/lossless-discards") + "/lossless-discards/data", logDir);
        const std::string log = logDir + "/orders-1/00000000000000003150.log";
        test::ByteVector bytes = test::readFile(log);
        std::fill_n(bytes.begin() + 601'196, 400, std::byte{0}); // in the last 3 of the records 5640 to 5669
        test::writeFile(log, bytes);
        std::ofstream(logDir + "/orders-2/00000000000000000000.timeindex", std::ios::app) << std::string(12, '\0');
        before = test::filesIn(logDir);
        shown = std::make_unique<test::ShownWindow>(logDir, temporary.path().toStdString() + "/backups");
    }

    void open() const
    {
        QTRY_VERIFY_WITH_TIMEOUT(shown->isReady(), 30'000);
        test::ShownWindow::key(Qt::Key_F12);
        QTRY_VERIFY_WITH_TIMEOUT(plan() != nullptr && plan()->state() == State::Ready && shown->isReady(), 30'000);
    }
    ui::PlanView* plan() const { return shown->view<ui::PlanView>("plan"); }
    void expectExportOf(int records) const
    {
        QTRY_VERIFY_WITH_TIMEOUT(plan()->page().button(PlanChoice::Export)->isVisible(), 30'000);
        plan()->page().button(PlanChoice::Export)->click();
        auto* const dialog = shown->window->findChildren<QFileDialog*>().back();
        const QString file = temporary.filePath(u"%1.jsonl"_s.arg(records));
        emit dialog->fileSelected(file);
        dialog->close();
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(file) && shown->isReady(), 30'000);
        QCOMPARE(std::ranges::count(test::readFile(file.toStdString()), std::byte{'\n'}), records);
    }

    QTemporaryDir temporary;
    std::string logDir = temporary.path().toStdString() + "/kafka-logs";
    test::Files before;
    std::unique_ptr<test::ShownWindow> shown;
};

} // namespace

class TestPlanLosses : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLossOfThreePartitionsIsNamedAndCanBeExportedFirst()
    {
        const ThreePartitions broker;
        broker.open();
        const ui::PlanView& plan = *broker.plan();
        QCOMPARE(plan.page().content().title, u"Repair plan for orders-0, orders-1 and orders-2 on broker 1"_s);
        QCOMPARE(said(plan, Band::Lost), u"At least 103 records: offsets 9,000 to at least 9,072 of orders-0 and "
                                         "offsets 5,640 to 5,669 of orders-1."_s);
        QVERIFY2(said(plan, Band::Kept).startsWith(u"29,897 records,"), qPrintable(said(plan, Band::Kept)));
        QCOMPARE(test::partsAfter(plan), (QStringList{u"at least 73 lost"_s, u"30 lost"_s}));
        QCOMPARE(plan.executeButton()->text(), u"Discard at least 103 records and repair"_s);
        const ui::PlanStepsModel& files = plan.page().files().steps();
        QCOMPARE(files.rowCount(), 9);
        QCOMPARE(files.index(8, ui::PlanStepsModel::kAfter).data().toString(), u"offset 3,150"_s);

        constexpr int kReadable = 20 + 27;
        QVERIFY(plan.page().content().offers.at(PlanChoice::Export).sentence.startsWith(QString::number(kReadable)));
        QVERIFY(said(plan, Band::Kept).contains(u" records in orders-1"));
        broker.expectExportOf(kReadable);
        QVERIFY(test::filesIn(broker.logDir) == broker.before);

        QTest::mouseClick(plan.executeButton(), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(plan.state() == State::Done && broker.shown->isReady(), 30'000);
        QCOMPARE(broker.shown->workspace().page(), u"overview"_s);
        QVERIFY(!ui::Checks::of(broker.shown->document()).verdict().problem.severity);
    }

    void onePartitionOfACaseExportsWhatItLoses()
    {
        const ThreePartitions broker;
        QTRY_VERIFY_WITH_TIMEOUT(broker.shown->isReady(), 30'000);
        broker.shown->document().openPartition(u"orders-1"_s);
        QTRY_VERIFY(broker.shown->document().partition() != nullptr && broker.shown->isReady());
        broker.shown->workspace().pages().planFix();
        broker.expectExportOf(27);

        // The last segment has the offsets 7530 to 9786.
        broker.shown->workspace().pages().planRepair({.verb = core::RepairRequest::Verb::Truncate, .to = {7530}});
        broker.expectExportOf(9787 - 7530);
    }

    void escapeLeadsBackAndWritesNothing()
    {
        const ThreePartitions broker;
        broker.open();
        test::entryOfPlan(*broker.plan(), u"Show Bytes"_s)->trigger();
        test::ShownWindow::key(Qt::Key_Escape);
        QVERIFY(broker.plan() != nullptr && broker.plan()->bytes().isHidden());
        test::ShownWindow::key(Qt::Key_Escape);
        QVERIFY(broker.plan() == nullptr);
        QCOMPARE(broker.shown->workspace().page(), u"overview"_s);
        QVERIFY(test::filesIn(broker.logDir) == broker.before);
    }

    void adviceAboutOptionsIsLeftOut()
    {
        QCOMPARE(ui::inWindowTerms(u"seglens repair corrects this log without losing a record."_s),
                 u"“Plan repair” corrects this log without losing a record."_s);
        QCOMPARE(ui::inWindowTerms(u"It is skipped. Run seglens check for the steps that fix this."_s),
                 u"It is skipped. Health and the Overview have the steps that fix this."_s);
        QCOMPARE(ui::inWindowTerms(u"The disk is full. Choose another folder with --backup."_s),
                 u"The disk is full."_s);
        for (const QString& kept : {u"Add --accept-loss."_s, u"The topic a--bc is gone. It was deleted."_s}) {
            QCOMPARE(ui::inWindowTerms(kept), kept);
        }
    }

    void aPlanWithoutTheLossSaysWhatRemains()
    {
        const ThreeFaults faults;
        faults.open();
        faults.planWithLoss(false);
        const ui::PlanView& plan = faults.plan();
        QVERIFY(test::partsAfter(plan).contains(u"101 corrupt") && test::partsAfter(plan).contains(u"1,566 missing"));
        const QString remains = said(plan, Band::Remains);
        QVERIFY2(remains.contains(u"still corrupt at offset 11,710"), qPrintable(remains));
        QCOMPARE(plan.executeButton()->text(), u"Restore 17 records"_s);
        QVERIFY(!plan.executeButton()->property("destructive").toBool());
        plan.executeButton()->click();
        QTRY_VERIFY(faults.isIn(State::Done));

        faults.open();
        faults.planWithLoss(false);
        QVERIFY(plan.page().button(PlanChoice::AcceptLoss)->isVisible() && !plan.executeButton()->isVisible());
    }

    void theButtonNamesTheLossThatTheReportHas()
    {
        const ThreeFaults faults;
        faults.open();
        faults.planWithLoss(true);
        const ui::PlanView& plan = faults.plan();
        QVERIFY(test::partsAfter(plan).contains(u"101 lost") && test::partsAfter(plan).contains(u"1,566 lost"));
        QCOMPARE(plan.executeButton()->text(), u"Discard 1,667 records and repair"_s);
        QVERIFY(plan.executeButton()->property("destructive").toBool());
        plan.executeButton()->click();
        QTRY_VERIFY(faults.isIn(State::Done));
        const auto journal = core::loadJournal(core::changesOf(faults.logDir, faults.backups).at(0).journal);
        QCOMPARE(journal.value().formerLogs.size(), 1U);

        for (const QString& language : {u"en"_s, u"zh_CN"_s}) { // its report fits one page of the PDF
            const ui::ReportSource source =
                ui::reportSourceOf(faults.shown->document(), {.backupRoot = faults.backups});
            std::vector<core::ReportBlock> blocks =
                core::blocksOf(ui::reportOf(source, {}).value(), ui::reportLanguage(language));
            blocks.erase(std::ranges::find(blocks, 1, &core::ReportBlock::level), blocks.end());
            QVERIFY(blocks.at(1).loss.starts_with("1,667 "));
            QCOMPARE(ui::ReportPages(blocks, ui::reportLanguage(language)).count(), 1U);
        }
    }

    void aDroppedReplicaRestoresEverything()
    {
        const ThreeFaults faults;
        faults.open();
        const ui::PlanView& plan = faults.plan();
        faults.planWithLoss(true);
        test::dropOn(faults.plan(), faults.replica);
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY(!plan.way().acceptLoss);
        QVERIFY(!plan.page().button(PlanChoice::AcceptLoss)->isVisible());
        QCOMPARE(plan.executeButton()->text(), u"Restore 1,684 records"_s);
        plan.executeButton()->click();
        QTRY_VERIFY(faults.isIn(State::Done));
        QVERIFY(test::logsIn(faults.logDir + "/orders-0") == test::logsIn(faults.replica));
    }

    void anAddedReplicaStaysWithTheCase()
    {
        ThreeFaults faults;
        faults.open();
        test::dropOn(faults.plan(), faults.replica);
        QTRY_VERIFY(faults.isIn(State::Ready));

        // The next plan is that of the whole log dir, on the next day.
        faults.shown.reset();
        faults.shown = std::make_unique<test::ShownWindow>(faults.logDir, faults.backups);
        faults.open();
        QCOMPARE(faults.plan().executeButton()->text(), u"Restore 1,684 records"_s);
        faults.plan().executeButton()->click();
        QTRY_VERIFY(faults.isIn(State::Done));

        // A plan with a copy would repair nothing else, so it is used only while records are missing.
        faults.shown.reset();
        std::ofstream(faults.logDir + "/orders-0/00000000000000003116.timeindex", std::ios::app) << std::string(5, 'x');
        faults.shown = std::make_unique<test::ShownWindow>(faults.logDir, faults.backups);
        faults.open();
        QVERIFY(faults.plan().way().replicas.empty() && faults.plan().executeButton()->isEnabled());
    }

    /// On a large broker each step names its partitions, and the plan page begins with the first step.
    void aReplicaCountsThoughTheStepIsForAnotherPartition()
    {
        ThreeFaults faults;
        faults.shown.reset();
        test::copyTree(test::fixture("partitions/codecs") + "/data/codec-lz4-0", faults.logDir + "/codec-lz4-0");
        faults.shown = std::make_unique<test::ShownWindow>(faults.logDir, faults.backups);
        QTRY_VERIFY(faults.shown->isReady());
        faults.shown->workspace().pages().planRepair(
            {.verb = core::RepairRequest::Verb::Findings, .lossless = true, .partitions = {"codec-lz4-0"}});
        QTRY_VERIFY(faults.isIn(State::Ready));

        test::dropOn(faults.plan(), faults.replica);
        QTRY_VERIFY(faults.isIn(State::Ready));
        QCOMPARE(faults.plan().executeButton()->text(), u"Restore 1,684 records"_s);
    }

    void aWrongReplicaCanBeTakenOutAgain()
    {
        const ThreeFaults faults;
        faults.open();
        const ui::PlanView& plan = faults.plan();
        plan.findChild<QPushButton*>(u"plan.addReplica"_s)->click();
        QMenu* const menu = plan.findChild<QMenu*>(u"plan.copySources"_s);
        menu->actions().front()->trigger();
        menu->close();
        auto* const dialog = plan.findChild<QFileDialog*>();
        emit dialog->filesSelected({QString::fromStdString(test::fixture("partitions/codecs") + "/data/codec-lz4-0")});
        dialog->close();
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY2(said(plan, Band::Note).contains(u"codec-lz4-0"), qPrintable(said(plan, Band::Note)));
        QCOMPARE(plan.executeButton()->text(), u"Restore 17 records"_s);
        plan.page().button(PlanChoice::RemoveCopy)->click();
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY(plan.way().replicas.empty() && said(plan, Band::Note).isEmpty());
    }
};

QTEST_MAIN(TestPlanLosses)
#include "tst_plan_losses.moc"
