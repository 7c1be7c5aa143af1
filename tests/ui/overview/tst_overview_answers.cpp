// The left pane of the Overview: the problems and their steps, the question, the answer to a pasted error, and the
// recent deletions.

#include <QClipboard>
#include <QLineEdit>

#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/log_answers/evidence_check.h"
#include "tests/support/bytes.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/plan/plan_reading.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"
#include "ui/chart/segment_strip.h"
#include "ui/document/checks.h"
#include "ui/overview/answer_pane.h"
#include "ui/overview/partitions_view.h"
#include "ui/plan/plan_view.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/words.h"
#include "ui/window/go_field.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestOverviewAnswers : public QObject {
    Q_OBJECT

    std::unique_ptr<test::WindowBench> bench_;

    ui::PartitionsView& page() const { return *bench_->window().overview(); }
    const core::Assessment& result() const { return *ui::Checks::of(bench_->document()).assessment(); }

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

    void aTimeIndexThatEndsInZerosShowsTheOffsetsOfItsSegment()
    {
        const std::string index = bench_->orders().toStdString() + "/00000000000000000554.timeindex";
        auto bytes = test::readFile(index);
        bytes.resize(bytes.size() + 24);
        test::writeFile(index, bytes);
        bench_->open(bench_->demo());

        // The next segment begins at 1178.
        QCOMPARE(page().answer().problems().rows().at(0).offsets, u"554 – 1,177"_s);
        const ui::StripRow strip = shown(u"overview.problem"_s)->findChild<ui::SegmentStrip*>()->content().rows.at(0);
        QCOMPARE(std::ranges::count(strip.parts, core::OffsetSpan{{554}, {1178}}, &ui::StripPart::offsets), 1);
    }

    void aHealthyCompactedTopicHasNoSteps()
    {
        const std::string name = "compaction-removed-events";
        bench_->open(QString::fromStdString(test::fixture("account/" + name) + '/' + name));

        QVERIFY2(textsIn(page()).contains(u"ompaction"_s), qPrintable(textsIn(page())));
        QVERIFY(shown(u"overview.steps"_s) == nullptr);
    }

    void theProblemsHaveRowsAndTheirRepairsOneStep()
    {
        // Three changed bytes in the first batch of segment 554, besides the demo's wrong index in segment 1700.
        const std::string log = bench_->orders().toStdString() + "/00000000000000000554.log";
        auto bytes = test::readFile(log);
        for (const std::size_t position : {100U, 101U, 102U}) {
            bytes.at(position) ^= std::byte{1};
        }
        test::writeFile(log, bytes);
        const std::int64_t lastOffset = 554 + std::to_integer<int>(bytes.at(26)); // the low byte of lastOffsetDelta
        bench_->open(bench_->demo());
        bench_->window().resize(1366, 768);

        const ui::ProblemList& list = page().answer().problems();
        QCOMPARE(list.rows().size(), 2U);
        QCOMPARE(list.rows()[0].partition, u"orders-0"_s);
        QCOMPARE(list.rows()[0].offsets, u"554 – %1"_s.arg(lastOffset));
        QCOMPARE(list.rows()[1].label, u"WRONG RESULTS"_s);
        QCOMPARE(list.rows()[1].offsets, u"1,981 – 2,294"_s);

        const QString steps = textsIn(*shown(u"overview.steps"_s));
        QCOMPARE(steps.count(u"Click <b>Plan repair</b> to repair orders-0."), 1);
        QVERIFY2(steps.contains(u"You lose the records at offsets 554 to %1"_s.arg(lastOffset)), qPrintable(steps));
        QVERIFY(shown(u"step.copy"_s) == nullptr);
        test::chooseInMore(bench_->window(), u"Copy the Replay Command of Step"_s);
        QVERIFY(QApplication::clipboard()->text().startsWith(u"seglens-replay orders-0-"));

        // The bar has the title of the first problem, so only the second has its own on the page.
        QVERIFY(!textsIn(page()).contains(ui::localized(result().incidents.at(0).title)));
        QTRY_VERIFY(list.table().hasFocus());
        QTest::keyClick(&list.table(), Qt::Key_Down);
        QVERIFY(textsIn(*shown(u"overview.problem"_s)).contains(u"skip up to 314 records"));
        const ui::StripRow strip = shown(u"overview.problem"_s)->findChild<ui::SegmentStrip*>()->content().rows.at(0);
        QCOMPARE(std::ranges::count(strip.segments, 1700, [](const auto& each) { return each.offsets.from.value; }), 1);
        fitsSmallWindows();
        bench_->program().preferences().setTextPercent(200);
        QTest::qWait(0);
        QTRY_COMPARE(test::clippedTexts(page()).join(u'|'), QString());
        bench_->program().preferences().setTextPercent(100);

        QTest::keyClick(&list.table(), Qt::Key_Return);
        QTRY_COMPARE(bench_->workspace().page(), u"health"_s);
        QTRY_COMPARE(bench_->workspace().selection().current().file, u"00000000000000001700.index"_s);
    }

    void theNotesUnfoldAndTypingSearchesTheTopics()
    {
        bench_->open(QString::fromStdString(test::sourceDir() + "/resources/demo-cluster"));
        QVERIFY(shown(u"overview.noteList"_s) == nullptr);
        click(u"overview.notes"_s);
        const auto notes = std::ranges::count_if(
            result().incidents, [](const auto& each) { return each.first.kind != core::Incident::Kind::Problem; });
        QCOMPARE(qobject_cast<QTableView*>(shown(u"overview.noteList"_s))->model()->rowCount(), notes);
        QVERIFY(textsIn(*shown(u"overview.caveats"_s)).contains(u"24 replicas"));

        QTest::keyClick(&page().answer().problems().table(), 'p');
        QCOMPARE(page().topics().searchField().text(), u"p"_s);
    }

    void aFullDiskHasItsBarsAboveTheSteps()
    {
        const QString folder = QString::fromStdString(test::fixture("account/disk-full") + "/disk-full");
        bench_->open(folder);
        const auto topOf = [this](const QString& name) { return shown(name)->mapTo(&page(), QPoint()).y(); };
        QVERIFY(shown(u"overview.disk"_s) != nullptr);
        QTRY_VERIFY(topOf(u"overview.problem"_s) < topOf(u"overview.disk"_s));
        QVERIFY(topOf(u"overview.disk"_s) < topOf(u"overview.steps"_s));
    }

    void noRepairIsOfferedUntilTheQuestionIsAnswered()
    {
        const QString cluster = bench_->demo() + u"-case"_s;
        test::copyTree(test::sourceDir() + "/resources/demo-cluster", cluster.toStdString());
        bench_->open(cluster);
        QVERIFY(result().question != nullptr && shown(u"overview.question"_s) != nullptr);
        QVERIFY(!textsIn(page()).contains(u"Plan repair") && shown(u"verdict.primary"_s) == nullptr);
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

        click(u"verdict.crashed"_s);
        QVERIFY(bench_->document().statedSource() == core::StartOptions::Source::Crashed);
        QVERIFY(shown(u"overview.question"_s) == nullptr && textsIn(page()).contains(u"Click <b>Plan repair</b>"));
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
        QTRY_VERIFY(test::said(*plan, test::Band::Question).contains(question));

        QVERIFY(shown(u"plan.copied"_s) != nullptr && shown(u"plan.crashed"_s) != nullptr);
        click(u"plan.crashed"_s);
        QVERIFY(bench_->document().statedSource() == core::StartOptions::Source::Crashed);
        QTRY_VERIFY(!test::said(*plan, test::Band::Question).contains(question));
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
        for (const QString& warning : {u"Do not start broker 1 yet."_s, u"The broker will not start because of"_s}) {
            const QString bar = bench_->window().verdictBar()->accessibleName();
            QVERIFY2(bar.contains(warning), qPrintable(bar));
            QVERIFY(!textsIn(page()).contains(warning));
        }

        const QWidget* const steps = shown(u"overview.steps"_s);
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
        QTRY_VERIFY(ui::Checks::of(bench_->document()).isAssessed());
        QTRY_VERIFY(bench_->workspace().selection().current().offset > core::Offset{0});
    }
};

QTEST_MAIN(TestOverviewAnswers)
#include "tst_overview_answers.moc"
