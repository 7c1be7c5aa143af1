// The plan page on a partition with three faults: a flipped length, a deleted segment and a page of zeros.

#include <QDialog>
#include <QDropEvent>
#include <QFileDialog>
#include <QMenu>
#include <QMimeData>
#include <QRegularExpression>
#include <QTest>
#include <QToolButton>

#include <fstream>

#include "core/change/journal.h"
#include "core/report/ticket/report_page.h"
#include "tests/ui/repair_case.h"
#include "ui/look/elided_label.h"
#include "ui/plan/account_bar.h"
#include "ui/plan/replica_drop.h"
#include "ui/report/report_pages.h"
#include "ui/report/report_work.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;
using core::OffsetState;
using State = ui::PlanView::State;

namespace {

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
    std::int64_t after(OffsetState state) const { return plan().afterBar().content().account.count(state); }
    QMessageBox* question() const { return shown->window->findChild<QMessageBox*>(u"plan.question"_s); }

    void drop(const std::string& path) const
    {
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(QString::fromStdString(path))});
        QDragEnterEvent enter({100, 100}, Qt::LinkAction, &data, Qt::LeftButton, {});
        QDropEvent dropped({100, 100}, Qt::LinkAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&plan(), &enter);
        QApplication::sendEvent(&plan(), &dropped);
    }

    QTemporaryDir temporary;
    std::string logDir = temporary.path().toStdString() + "/data";
    std::string backups = temporary.path().toStdString() + "/backups";
    std::string replica = test::fixture("account/pictured") + "/pictured/replica/orders-0";
    std::unique_ptr<test::ShownWindow> shown;
};

} // namespace

class TestPlanLadder : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theFirstStageNeedsNoQuestion()
    {
        const ThreeFaults faults;
        faults.open();
        const ui::PlanView& plan = faults.plan();
        QCOMPARE(faults.after(OffsetState::Corrupt), 11'811 - 11'710);
        QCOMPARE(faults.after(OffsetState::Missing), 9378 - 7812);
        const QString outlook = plan.outlook().headline;
        QVERIFY2(outlook.contains(u"still corrupt at offset 11,710"), qPrintable(outlook));
        QCOMPARE(plan.executeButton()->text(), u"Restore 17 records"_s);
        plan.executeButton()->click();
        QVERIFY(faults.question() == nullptr);
        QTRY_VERIFY(faults.isIn(State::Done));
        // What is left can be planned from here.
        plan.findChild<QPushButton*>(u"plan.again"_s)->click();
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY(plan.ladder().giveUpBox().isVisible() && !plan.ladder().giveUpBox().isChecked());
        QVERIFY(!plan.executeButton()->isVisible());
    }

    void theFirstStageStaysWhenALossIncludesItsIndexes()
    {
        const QTemporaryDir temporary;
        const std::string root = temporary.path().toStdString();
        test::copyTree(test::fixture("ticket/zero-page") + "/zero-page/dmg", root + "/dmg");
        test::ShownWindow shown(root + "/dmg/payments-0", root + "/backups");
        QTRY_VERIFY(shown.isReady());
        shown.workspace().pages().planFix();
        const ui::PlanView& plan = *shown.view<ui::PlanView>("plan");
        QTRY_VERIFY(plan.state() == State::Ready && shown.isReady());

        using Use = core::PlanStage::Use;
        QCOMPARE(plan.ladder().stages().correct.use, Use::Included);
        plan.ladder().giveUpBox().click();
        QTRY_VERIFY(plan.state() == State::Ready && plan.executeButton()->isEnabled());
        QCOMPARE(plan.ladder().stages().giveUp.use, Use::Included);
        QVERIFY(!plan.ladder().stages().correct.lines.empty());
        QCOMPARE(plan.ladder().stages().correct.use, Use::Included);
    }

    void tickingTheThirdShowsTheLossAtOnceAndAsks()
    {
        const ThreeFaults faults;
        faults.open();
        const ui::PlanView& plan = faults.plan();
        plan.ladder().giveUpBox().click();
        QCOMPARE(faults.after(OffsetState::GivenUp), 1667);
        // The wording matters here: the button must name the loss that it accepts.
        QCOMPARE(plan.executeButton()->text(), u"Accept the loss of 1,667 records…"_s);
        QVERIFY(!plan.executeButton()->isEnabled()); // until it is rehearsed
        QTRY_VERIFY(faults.isIn(State::Ready) && plan.executeButton()->isEnabled());
        QCOMPARE(faults.after(OffsetState::GivenUp), 1667);
        QVERIFY(plan.executeButton()->property("destructive").toBool());
        plan.ladder().giveUpBox().click();
        QCOMPARE(plan.executeButton()->text(), u"Restore 17 records"_s);
        plan.ladder().giveUpBox().click();
        plan.executeButton()->click();
        QTRY_VERIFY(faults.question() != nullptr);
        test::accept(*faults.question());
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

    void theDialogForAReplicaIsNotInTheTabOrder()
    {
        QTest::failOnWarning(QRegularExpression(u"setTabOrder"_s));
        ui::PlanLadder ladder(nullptr);
        QDialog dialog(ladder.findChild<ui::ReplicaDrop*>());
        const QPushButton open(&dialog);
        ladder.setStages({}, {});
    }

    void aDroppedReplicaRestoresEverything()
    {
        const ThreeFaults faults;
        faults.open();
        const ui::PlanView& plan = faults.plan();
        plan.ladder().giveUpBox().click();
        faults.drop(faults.replica);
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY(!plan.way().acceptLoss);
        QVERIFY(!plan.ladder().giveUpBox().isVisible());
        QCOMPARE(plan.executeButton()->text(), u"Restore 1,684 records"_s);
        plan.executeButton()->click();
        QTRY_VERIFY(faults.isIn(State::Done));
        QVERIFY(test::logsIn(faults.logDir + "/orders-0") == test::logsIn(faults.replica));
    }

    void theVerdictCallsNothingLostThatAnAddedReplicaHas()
    {
        const ThreeFaults faults;
        const std::string described = faults.temporary.path().toStdString() + "/describe.txt";
        std::ofstream(described) << "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n";
        for (const char* const suffix : {".log", ".index", ".timeindex"}) { // so that the zeroed page is the worst
            const std::string name = std::string("/00000000000000007812") + suffix;
            test::writeFile(faults.logDir + "/orders-0" + name, test::readFile(faults.replica + name));
        }
        faults.shown->window->open(faults.temporary.path());
        faults.open();
        const auto headline = [&] { return faults.shown->window->verdictBar()->findChild<ui::ElidedLabel*>()->text(); };
        const QString withLoss = headline();
        QVERIFY2(withLoss.contains(u"lost") && withLoss.contains(u"101 records"), qPrintable(withLoss));
        faults.drop(test::fixture("partitions/codecs") + "/data/codec-lz4-0");
        QTRY_VERIFY(faults.isIn(State::Ready));
        QCOMPARE(headline(), withLoss);
        faults.drop(faults.replica);
        QTRY_VERIFY(faults.isIn(State::Ready));
        QCOMPARE(faults.plan().executeButton()->text(), u"Restore 118 records"_s);

        // Only the second sentence is left, which says where consumers stop.
        const QString stop = withLoss.section(u". "_s, 1);
        QVERIFY2(stop.contains(u"orders-0") && stop.contains(u"offset 11,710"), qPrintable(stop));
        QCOMPARE(headline(), stop);
        faults.shown->workspace().showPage(u"groups"_s);
        QCOMPARE(headline(), stop);
        faults.shown->workspace().closePage(u"plan"_s); // the replica goes with it
        QTRY_COMPARE(headline(), withLoss);
    }

    void aWrongReplicaCanBeTakenOutAgain()
    {
        const ThreeFaults faults;
        faults.open();
        const ui::PlanView& plan = faults.plan();
        plan.findChild<QPushButton*>(u"plan.addReplica"_s)->click();
        QMenu* const menu = plan.ladder().drop().findChild<QMenu*>();
        menu->actions().front()->trigger();
        menu->close();
        auto* const dialog = plan.ladder().drop().findChild<QFileDialog*>();
        emit dialog->filesSelected({QString::fromStdString(test::fixture("partitions/codecs") + "/data/codec-lz4-0")});
        dialog->close();
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY2(plan.note().contains(u"codec-lz4-0"), qPrintable(plan.note()));
        QCOMPARE(plan.executeButton()->text(), u"Restore 17 records"_s);
        plan.findChild<QToolButton*>(u"plan.removeReplica"_s)->click();
        QTRY_VERIFY(faults.isIn(State::Ready));
        QVERIFY(plan.note().isEmpty());
        QCOMPARE(plan.executeButton()->text(), u"Restore 17 records"_s);
    }
};

QTEST_MAIN(TestPlanLadder)
#include "tst_plan_ladder.moc"
