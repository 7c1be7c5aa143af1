// The two buttons that say whether a broker crashed or was copied while running.

#include <QDir>
#include <QPushButton>
#include <QTest>

#include "tests/ui/more_menu.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/plan/plan_view.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestQuestionBanner : public QObject {
    Q_OBJECT

    test::WindowBench bench_;

    /// The newest, since a page replaces its buttons.
    QAbstractButton& button(const QString& name)
    {
        return *bench_.window().findChildren<QAbstractButton*>(name).last();
    }

    void click(const QString& name)
    {
        QVERIFY2(button(name).isVisible(), qPrintable(name));
        QTest::mouseClick(&button(name), Qt::LeftButton);
        QCoreApplication::processEvents();
        bench_.settle();
    }

    bool hasProblem() { return ui::Checks::of(bench_.document()).verdict().problem.severity.has_value(); }

private Q_SLOTS:
    void eitherAnswerSettlesTheQuestion()
    {
        const QString logDir =
            QString::fromStdString(test::fixture("copies/running-3.9.2") + "/rsync-of-running-broker");
        for (const QString& path : {logDir, logDir + u"/keys-0"_s}) {
            bench_.open(path);
            QVERIFY(hasProblem());

            click(u"verdict.copied"_s);
            QVERIFY(!hasProblem() && !button(u"verdict.crashed"_s).isVisible());

            test::chooseInMore(bench_.window(), u"Change the Answer"_s);
            QCoreApplication::processEvents();
            bench_.settle();
            click(u"verdict.crashed"_s);
            QVERIFY(hasProblem() && !ui::Checks::of(bench_.document()).assessment()->incidents.front().asksForSource());
            bench_.document().setStatedSource(core::StartOptions::Source::Auto); // or the case would remember it
        }
    }

    /// Without cluster metadata, the answer changes no setting of the topic.
    void anAnswerOnThePlanMakesANewPlan()
    {
        const QString logDir = bench_.demo() + u"-running"_s;
        test::copyTree(test::fixture("copies/running-3.9.2") + "/rsync-of-running-broker", logDir.toStdString());
        QDir(logDir + u"/__cluster_metadata-0"_s).removeRecursively();
        bench_.open(logDir + u"/keys-0"_s);
        bench_.workspace().pages().planFix();
        bench_.settle();
        const auto* const plan = bench_.window().findChild<ui::PlanView*>();
        const std::shared_ptr<const core::RepairPlan> forCrash = plan->facts().planned.plan;
        QVERIFY(forCrash != nullptr);

        click(u"plan.copied"_s);
        QVERIFY(plan->facts().planned.plan != forCrash && !button(u"plan.crashed"_s).isVisible());
    }

    void aProblemThatNoCopyCausesRaisesNoQuestion()
    {
        bench_.open(bench_.demo());
        QVERIFY(hasProblem() && !button(u"verdict.copied"_s).isVisible());
    }
};

QTEST_MAIN(TestQuestionBanner)
#include "tst_question_banner.moc"
