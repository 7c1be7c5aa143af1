// The right side of the Overview: the question, the answer to a pasted error, and the recent deletions.

#include <QClipboard>
#include <QLineEdit>

#include "core/health/log_answers/evidence_check.h"
#include "core/health/model/log_answer.h"
#include "core/health/verdict/source_question.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"
#include "ui/look/elided_label.h"
#include "ui/look/words.h"
#include "ui/partitions/partitions_view.h"
#include "ui/plan/plan_view.h"
#include "ui/window/go_field.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestOverviewAnswers : public QObject {
    Q_OBJECT

    std::unique_ptr<test::WindowBench> bench_;

    ui::PartitionsView& page() const { return *bench_->window().overview(); }
    const core::Assessment& result() const { return *bench_->document().assessment(); }

    /// Null unless one is visible.
    QWidget* shown(const QString& name) const
    {
        const QList<QWidget*> all = bench_->window().findChildren<QWidget*>(name);
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found != all.end() ? *found : nullptr;
    }

    static QString textsIn(const QWidget& widget)
    {
        QStringList texts;
        for (const QLabel* const label : widget.findChildren<QLabel*>()) {
            texts << (label->isVisible() ? label->text() : QString());
        }
        return texts.join(u'\n');
    }

    void click(const QString& name)
    {
        QVERIFY2(shown(name) != nullptr, qPrintable(name));
        QTest::mouseClick(shown(name), Qt::LeftButton);
        QCoreApplication::processEvents();
        bench_->settle();
    }

    void paste(const QString& text)
    {
        QApplication::clipboard()->setText(text);
        bench_->window().goField()->start();
        bench_->window().goField()->paste();
        QCoreApplication::processEvents();
        bench_->settle();
    }

    void fitsSmallWindows()
    {
        for (const QSize size : {QSize(900, 520), QSize(1366, 768)}) {
            bench_->window().resize(size);
            QTest::qWait(0);
            QTRY_COMPARE(test::clippedTexts(bench_->window()).join(u'|'), QString());
        }
    }

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::WindowBench>(); }
    void cleanup() { bench_.reset(); }

    void noRepairIsOfferedUntilTheQuestionIsAnswered()
    {
        const QString cluster = bench_->demo() + u"-case"_s;
        test::copyTree(test::sourceDir() + "/resources/demo-cluster", cluster.toStdString());
        bench_->open(cluster);
        QVERIFY(result().question != nullptr && shown(u"overview.question"_s) != nullptr);
        QVERIFY(shown(u"step.plan"_s) == nullptr && shown(u"verdict.primary"_s) == nullptr);
        QVERIFY(page().topics().model().problemAt(test::partitionRow(page().topics(), "orders-0"))->dependsOnAnswer);
        fitsSmallWindows();

        const QString question = ui::localized(result().question->question);
        click(u"question.copy"_s);
        QVERIFY(QApplication::clipboard()->text().contains(question));

        // The page of a replica asks too.
        bench_->document().openPartition(u"kafka-1/orders-0"_s);
        bench_->settle();
        QVERIFY(bench_->window().verdictBar()->accessibleName().contains(question));
        QVERIFY(shown(u"verdict.crashed"_s) != nullptr && shown(u"verdict.primary"_s) == nullptr);
        bench_->document().goUp();
        bench_->settle();

        click(u"question.no"_s);
        QVERIFY(bench_->document().statedSource() == core::StartOptions::Source::Crashed);
        QVERIFY(shown(u"overview.question"_s) == nullptr && shown(u"step.plan"_s) != nullptr);
    }

    void thePlanAndTheStartupPageSayThatTheQuestionIsOpen()
    {
        const QString cluster = bench_->demo() + u"-case"_s;
        test::copyTree(test::sourceDir() + "/resources/demo-cluster", cluster.toStdString());
        bench_->open(cluster);
        bench_->document().openPartition(u"kafka-1/orders-0"_s);
        bench_->settle();
        const QString question = ui::localized(result().question->question);

        bench_->workspace().pages().show(u"startup"_s);
        bench_->settle();
        QVERIFY(shown(u"startup"_s) != nullptr && textsIn(*shown(u"startup"_s)).contains(question));

        bench_->workspace().pages().planFix();
        bench_->settle();
        const auto* const plan = qobject_cast<ui::PlanView*>(shown(u"plan"_s));
        QVERIFY(plan != nullptr);
        QTRY_VERIFY(plan->note().contains(question));

        click(u"verdict.crashed"_s);
        QTRY_VERIFY(!plan->note().contains(question));
    }

    void aPasteIsNotNamedLikeAFile()
    {
        const QString folder = QString::fromStdString(test::fixture("ticket/zero-page") + "/zero-page");
        bench_->open(folder + u"/dmg"_s);
        bench_->document().setPastedLog("ERROR Exiting Kafka due to fatal exception\n");
        bench_->settle();
        const QString read = ui::localized(core::evidenceSummary(*bench_->document().subject()));
        QVERIFY2(read.contains(u"the pasted text"), qPrintable(read));
    }

    void aPastedErrorIsAnsweredByTheFiles()
    {
        const QString folder = QString::fromStdString(test::fixture("ticket/pasted-twice") + "/pasted-twice");
        bench_->open(folder + u"/first.tgz"_s);
        const std::size_t incidents = result().incidents.size();

        QFile error(folder + u"/pasted.txt"_s);
        QVERIFY(error.open(QIODevice::ReadOnly));
        paste(QString::fromUtf8(error.readAll()));
        QTRY_VERIFY(shown(u"overview.answer"_s) != nullptr);
        const core::LogAnswer& answer = result().answers.at(0);
        QVERIFY(answer.pasted && answer.kind == core::LogAnswer::Kind::StillAProblem);
        QVERIFY(textsIn(*shown(u"overview.answer"_s)).contains(ui::localized(answer.verdict)));
        QCOMPARE(result().incidents.size(), incidents);
        fitsSmallWindows();

        bench_->window().addPaths({bench_->orders()});
        bench_->settle();
        QCOMPARE(bench_->document().paths().size(), 2);
        QTRY_VERIFY(shown(u"overview.answer"_s) != nullptr);
        QVERIFY(result().answers.at(0).pasted);
    }

    void theBarWarnsOfTheStartupAndTheStepsHaveRoom()
    {
        bench_->open(QString::fromStdString(test::fixture("ticket/zero-page") + "/zero-page/dmg"));
        bench_->window().resize(1366, 768);
        const QString warning = u"Do not start broker 1 yet. Startup would fail."_s;
        QCOMPARE(shown(u"verdict"_s)->findChild<ui::ElidedLabel*>()->text(), warning);
        QVERIFY(!textsIn(*shown(u"overview.caveats"_s)).contains(warning));

        const QWidget* const steps = shown(u"step.plan"_s)->parentWidget();
        for (const QLabel* const label : steps->findChildren<QLabel*>()) {
            QTRY_VERIFY2(label->text().isEmpty() || label->width() > steps->width() / 3, qPrintable(label->text()));
        }
    }

    void aDeletedTopicIsListedWithItsTime()
    {
        const std::string name = "topics-deleted-by-operator";
        bench_->open(QString::fromStdString(test::fixture("ticket/" + name) + "/" + name));
        QVERIFY(shown(u"overview.deletions"_s) != nullptr);
        const QString deletions = textsIn(*shown(u"overview.deletions"_s));
        QVERIFY2(deletions.contains(u"payments") && deletions.contains(u"05:33:30"), qPrintable(deletions));
        fitsSmallWindows();

        page().topics().searchField().setText(u"payments"_s);
        click(u"overview.toMetadata"_s);
        QTRY_COMPARE(bench_->workspace().page(), u"log"_s);
        QTRY_COMPARE(bench_->workspace().pages().appliedFilter(), "payments");
        QCOMPARE(bench_->document().title(), u"__cluster_metadata-0"_s);

        // Fields shows a match, and not the first record of the log, which the filter hides.
        QTRY_VERIFY(bench_->document().isAssessed());
        QTRY_VERIFY(bench_->workspace().selection().current().offset > core::Offset{0});
    }
};

QTEST_MAIN(TestOverviewAnswers)
#include "tst_overview_answers.moc"
