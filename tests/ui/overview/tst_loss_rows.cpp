// The table of the answer in the window: on the Overview, in the bar and in the plan.

#include <QCheckBox>
#include <QPushButton>

#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/ui/window_bench.h"
#include "ui/overview/answer_pane.h"
#include "ui/plan/plan_table.h"
#include "ui/plan/plan_view.h"
#include "ui/report/report_work.h"
#include "ui/widgets/problem_list.h"
#include "ui/widgets/words.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

namespace {

QString copyOfRecordedCase(const test::WindowBench& bench, const std::string& name)
{
    QString copy = bench.demo() + u"-case"_s;
    test::copyTree(test::fixture("totals/" + name) + '/' + name, copy.toStdString());
    return copy;
}

QString headlineIn(test::WindowBench& bench)
{
    return bench.window().findChild<ui::VerdictBar*>()->words().headline;
}

QString lostColumnOf(const ui::ProblemList& list)
{
    QStringList cells;
    for (const ui::ProblemList::Row& row : list.rows()) {
        cells << row.partition + u' ' + row.lost;
    }
    return cells.join(u"; ");
}

} // namespace

class TestLossRows : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theBarHasTheTotalOfTheOverview()
    {
        test::WindowBench bench;
        bench.open(copyOfRecordedCase(bench, "headline-not-the-total"));
        QCOMPARE(headlineIn(bench), u"4,956 records in 2 partitions are lost unless you have a copy."_s);
        QCOMPARE(lostColumnOf(bench.window().findChild<ui::AnswerPane*>()->problems()),
                 u"orders-1 4,656; app-logs-0 300; Total 4,956"_s);
    }

    /// One bit is flipped in orders-0, and one in orders-2.
    void theBarSpeaksOfThePartitionInView()
    {
        test::WindowBench bench;
        const QString logDir = copyOfRecordedCase(bench, "banner-names-other-partition");
        bench.open(logDir);
        ui::AnswerPane& pane = *bench.window().findChild<ui::AnswerPane*>();
        QTest::keyClick(&pane.problems().table(), Qt::Key_Down);
        QCOMPARE(ui::localized(pane.selectedProblem()->title),
                 u"Consumers of orders-2 cannot get past offset 1,224."_s);

        bench.workspace().selection().visit(u"orders-2"_s, {}, u"health"_s);
        bench.settle();
        QCOMPARE(headlineIn(bench), u"Consumers of orders-2 cannot get past offset 1,224."_s);

        // A report is still about both, unless the user narrows it.
        const auto commandOf = [&bench](bool ofOpenPartition) {
            return ui::reportCommand(bench.document(), {.file = u"r.html"_s, .ofOpenPartition = ofOpenPartition});
        };
        QVERIFY2(commandOf(false).contains(logDir + u" -o"_s), qPrintable(commandOf(false)));
        QVERIFY2(commandOf(true).contains(logDir + u"/orders-2 -o"_s), qPrintable(commandOf(true)));
    }

    void aRowThatIsLeftOutIsNotRepaired()
    {
        test::WindowBench bench;
        const QString logDir = copyOfRecordedCase(bench, "headline-not-the-total");
        const auto logOf = [&logDir](const char* partition) {
            return test::readFile(logDir.toStdString() + '/' + partition + "/00000000000000000000.log");
        };
        const auto orders = logOf("orders-1");
        const auto appLogs = logOf("app-logs-0");
        bench.open(logDir);
        bench.window().showPage(u"plan"_s);
        bench.settle();
        ui::PlanView& plan = *bench.window().findChild<ui::PlanView*>();
        ui::PlanTable& table = *plan.findChild<ui::PlanTable*>();
        QCOMPARE(lostColumnOf(table.list()), u"orders-1 4,656; app-logs-0 300; Total 4,956"_s);

        table.findChild<QCheckBox*>()->click();
        QTRY_COMPARE(plan.executeButton()->text(), u"Discard 300 records and repair"_s);
        bench.settle();
        QCOMPARE(lostColumnOf(table.list()), u"orders-1 4,656; app-logs-0 300; Total 300"_s);

        plan.executeButton()->click();
        QTRY_VERIFY_WITH_TIMEOUT(plan.change().has_value(), 60'000);
        bench.settle();
        QVERIFY(logOf("orders-1") == orders);
        QVERIFY(logOf("app-logs-0") != appLogs);
    }
};

QTEST_MAIN(TestLossRows)
#include "tst_loss_rows.moc"
