// Lessons and the free lab, driven with keys as a class would.

#include <QCheckBox>
#include <QClipboard>
#include <QLabel>
#include <QMenuBar>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSaveFile>
#include <QScrollBar>
#include <QTabBar>
#include <QTextBrowser>

#include "tests/support/paths.h"
#include "tests/support/sample.h"
#include "tests/support/shown_window.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/window/clipped_text.h"
#include "ui/bytes/byte_rows_view.h"
#include "ui/bytes/hex_view.h"
#include "ui/indexes/index_diagram.h"
#include "ui/indexes/indexes_table.h"
#include "ui/lesson/lab_console.h"
#include "ui/lesson/lesson_slide.h"
#include "ui/lesson/lesson_stage.h"
#include "ui/lesson/lesson_view.h"
#include "ui/lesson/step_panel.h"
#include "ui/plan/plan_view.h"
#include "ui/records/record_list_model.h"
#include "ui/startup/startup_view.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fonts.h"

using namespace Qt::StringLiterals;

namespace {

class Classroom {
public:
    explicit Classroom(const ui::LessonRequest& request)
    {
        window.show();
        QApplication::setActiveWindow(&window);
        window.openLesson(request);
        settle();
    }

    void settle() const
    {
        QCoreApplication::processEvents();
        QVERIFY(QTest::qWaitFor([this] { return window.isLoaded(); }, 60'000));
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        test::ShownWindow::key(key, modifiers);
        settle();
    }
    void enter(const QString& text) const
    {
        child<ui::LabConsole>()->setFocus();
        QApplication::clipboard()->setText(text);
        press(Qt::Key_A, Qt::ControlModifier);
        press(Qt::Key_V, Qt::ControlModifier);
        press(Qt::Key_Return);
    }
    void showView(const QString& id) const
    {
        child<ui::LessonStage>()->showView(id);
        settle();
    }
    template <class T>
    T* child() const
    {
        return window.lesson()->findChild<T*>();
    }
    ui::LessonPlayer& player() const { return window.lesson()->player(); }
    std::int64_t logEnd() const { return player().frame()->lab.focusedLog()->end.value; }
    QString stepText() const
    {
        QString text;
        for (const QLabel* label : child<ui::StepPanel>()->findChildren<QLabel*>()) {
            text += label->text();
        }
        return text;
    }

    ui::Preferences preferences;
    ui::Recent recent;
    ui::MainWindow window{preferences, recent};
};

QString highlightedRows(const QAbstractItemModel* model)
{
    QString rows;
    for (int row = 0; row < model->rowCount(); ++row) {
        rows += model->index(row, 0).data(Qt::BackgroundRole).isValid() ? u'x' : u'.';
    }
    return rows;
}

/// The first button whose label contains `text`, or null.
QPushButton* buttonNamed(const QWidget& window, const QString& text)
{
    const auto buttons = window.findChildren<QPushButton*>();
    const auto found =
        std::ranges::find_if(buttons, [&](const QPushButton* each) { return each->text().contains(text); });
    return found == buttons.end() ? nullptr : *found;
}

/// Clicks the first such button that the user can.
bool clickOffered(const QWidget& window, const QString& text)
{
    for (QPushButton* const button : window.findChildren<QPushButton*>()) {
        if (button->isVisible() && button->isEnabled() && button->text().contains(text)) {
            button->click();
            return true;
        }
    }
    return false;
}

} // namespace

class TestLessonView : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { ui::applyStyle(); }

    void theClassAnswersBeforeTheStepRuns()
    {
        const Classroom room({u"1"_s});
        QVERIFY(room.player().isOnTitle() && !room.child<ui::LessonStage>()->isVisible());
        room.press(Qt::Key_Space);
        room.press(Qt::Key_Space);
        room.press(Qt::Key_A);
        QVERIFY(room.logEnd() == 0 && !room.stepText().contains(u"envelope"));
        room.press(Qt::Key_PageDown);
        QVERIFY(room.logEnd() == 1 && room.stepText().contains(u"envelope"));
        QVERIFY(room.stepText().contains(u"✗32 bytesB40 bytes✓100 bytes"));
        room.press(Qt::Key_Left);
        QCOMPARE(room.logEnd(), 0);
    }

    void viewsHighlightWhatChanged()
    {
        Classroom room({u"3"_s, 3});
        room.showView(u"log"_s);
        QTRY_COMPARE(highlightedRows(room.child<ui::RecordListModel>()), u"....xxxxxx"_s);
        room.showView(u"indexes"_s);
        QTRY_COMPARE(highlightedRows(room.child<ui::IndexEntriesModel>()), u".xx"_s);
        room.window.openLesson({u"13"_s, 5});
        room.settle();
        room.press(Qt::Key_PageUp);
        room.showView(u"bytes"_s);
        const auto* const rows = room.child<ui::ByteRowsView>();
        QTRY_VERIFY(!rows->lines().empty());
        const std::vector<core::ByteSpan> changed = rows->changedBytesOf(*rows->lines().front().block);
        QVERIFY(changed.size() == 1 && changed.front().from == 280 && changed.front().to == 281);
    }

    void startupUsesTheLabsSettings()
    {
        const Classroom room({u"11"_s, 2});
        room.showView(u"startup"_s);
        const auto* const startup = room.child<ui::StartupView>();
        QString cells;
        for (const QAbstractTableModel* model : startup->findChildren<QAbstractTableModel*>()) {
            for (int row = 0; row < model->rowCount(); ++row) {
                cells += model->index(row, 1).data().toString();
            }
        }
        QVERIFY2(cells.contains(u"Truncate") && !cells.contains(u"Grow"), qPrintable(cells));
    }

    void aRemoteDrivesTheLessons()
    {
        Classroom room({});
        room.press(Qt::Key_F5);
        QVERIFY(room.window.isFullScreen() && room.window.menuBar()->isHidden());
        test::Sample sample(4);
        for (int number = 1; number <= core::kBuiltInLessons; ++number) {
            if (sample.skips()) {
                continue;
            }
            room.window.openLesson({QString::number(number)});
            room.settle();
            for (int presses = 0; !room.player().isAtEnd(); ++presses) {
                room.press(Qt::Key_Down);
                QVERIFY(presses < 2 * room.player().stepCount() && room.window.lesson()->failure().isEmpty());
                QCOMPARE(room.child<ui::LessonStage>()->view().toStdString(), room.player().frame()->focus.view);
            }
            QVERIFY(room.player().isOnSummary() && room.child<ui::LessonSlide>()->isVisible());
        }
        room.press(Qt::Key_Plus);
        QVERIFY(ui::scaled(100) > 100);
        room.press(Qt::Key_Period);
        QVERIFY(!room.child<ui::LessonSlide>()->isVisible());
        room.press(Qt::Key_Escape);
        QVERIFY(ui::scaled(100) == 100 && room.window.menuBar()->isVisible() &&
                room.child<ui::LessonSlide>()->isVisible());
        room.press(Qt::Key_W, Qt::ControlModifier);
        QVERIFY(room.window.lesson() == nullptr);
    }

    void theFirstCardIsTheTalk()
    {
        const Classroom room({});
        QTest::mouseClick(room.child<ui::Card>(), Qt::LeftButton);
        room.settle();
        QCOMPARE(room.player().lesson().title, "Anatomy of a segment");
    }

    void eachTabOfTheFreeLabHasItsOwnName()
    {
        Classroom room({ui::kFreeLab});
        const QTabBar* const tabs = room.child<QTabBar>();
        QStringList names;
        for (int tab = 0; tab < tabs->count(); ++tab) {
            names << tabs->tabText(tab);
        }
        QVERIFY(names.contains(u"Retention") && names.removeDuplicates() == 0);
    }

    void theFreeLabBecomesALesson()
    {
        const QTemporaryDir dir;
        Classroom room({ui::kFreeLab});
        buttonNamed(room.window, u"Append ten"_s)->click();
        room.enter(u"fill log 5 times"_s);
        QVERIFY(room.logEnd() == 10 && room.window.lesson()->failure().contains(u"found 'times'"));
        room.enter(u"fill log 5"_s);
        room.press(Qt::Key_PageUp);
        room.enter(u"append log a=b"_s);
        QCOMPARE(room.logEnd(), 11);
        const auto batch = test::encodeBatch({.baseOffset = 70, .records = {{}, {}}});
        room.enter(QString::fromStdString("0000: " + test::toHex(batch).insert(32, "  ....\n0010: ")));
        QVERIFY(room.logEnd() == 72 && room.child<ui::ByteRowsView>() != nullptr);

        room.player().saveLesson(dir.filePath(u"mine.md"_s));
        room.settle();
        room.window.open(dir.filePath(u"mine.md"_s));
        room.settle();
        room.player().goTo(2);
        QVERIFY(!room.player().isFree() && room.player().stepCount() == 4 && room.logEnd() == 11);
        room.player().setFree(true);
        room.enter(u"remove log/*"_s);
        room.player().setFree(false);
        QCOMPARE(room.player().frame()->diagram.replicas.at(0).segments.size(), 2U);
    }

    void ownLessonsStayInsideAndNameMistakes()
    {
        const QTemporaryDir dir;
        const QString file = dir.filePath(u"own.md"_s);
        test::writeFile(file.toStdString(),
                        test::ofText("## S\n![a](a.png) <img src=a.png>\n```\ntopic t\nexpect t end=1\n```"));
        const Classroom room({file});
        QVERIFY(room.stepText().contains(u"&lt;img") && !room.stepText().contains(u"<img"));
        const QString failure = room.window.lesson()->failure();
        QVERIFY2(failure.startsWith(file + u":5: "_s), qPrintable(failure));
        QVERIFY2(failure.contains(u"t end=1") && failure.contains(u" 0"), qPrintable(failure));
    }

    void aSavedLessonIsReloadedAndHasNotes()
    {
        const QTemporaryDir dir;
        const auto save = [&](const char* text) {
            QSaveFile file(dir.filePath(u"own.md"_s));
            QVERIFY(file.open(QIODevice::WriteOnly) &&
                    file.write(QByteArray("## A\n```\ntopic t\n```\n## B\n") + text) > 0 && file.commit());
        };
        save("```\nfill t 1\n```\n<!-- whisper -->");
        const Classroom room({dir.filePath(u"own.md"_s), 2});
        room.press(Qt::Key_N);
        const auto* const notes = room.window.findChild<QWidget*>(u"speakerNotes"_s);
        QVERIFY(notes->isVisible() && notes->findChildren<QLabel*>().back()->text().contains(u"whisper"));
        QVERIFY(!room.stepText().contains(u"whisper") && notes->windowFlags().testFlag(Qt::WindowStaysOnTopHint));
        save("```\nfill t many\n```");
        QTRY_VERIFY_WITH_TIMEOUT(room.window.lesson()->failure().contains(u"own.md:7"), 60'000);
        save("```\nfill t 3\n```");
        QTRY_VERIFY_WITH_TIMEOUT(room.logEnd() == 3 && room.window.lesson()->failure().isEmpty(), 60'000);
        QCOMPARE(room.player().position(), 1);
    }

    void theManualOpensWhilePresenting()
    {
        const Classroom room({.name = u"1"_s, .presenting = true});
        room.press(Qt::Key_F1);
        const auto* const help = room.window.findChild<QWidget*>(u"help"_s);
        QVERIFY(help != nullptr && help->isVisible());
    }

    void aFindingLeadsToItsLesson()
    {
        const test::PartitionCopy copy;
        copy.appendZeros(test::kOffsetIndex, 3);
        const test::ShownWindow shown(copy.dir);
        ui::LessonRequest asked;
        connect(shown.window.get(), &ui::MainWindow::lessonRequested, this,
                [&](const auto& request) { asked = request; });
        const QString entry = u"See It Happen in Lesson 12"_s;
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady() && test::entryOfMore(*shown.window, entry) != nullptr, 60'000);
        test::chooseInMore(*shown.window, entry);
        QCOMPARE(asked.name, u"12"_s);
        shown.window->actions().action(u"help.labCopy"_s)->trigger();
        QCOMPARE(Classroom(asked).logEnd(), shown.document().glance().logEnd->value);
    }

    void anOpeningQuestionShowsItsTopic()
    {
        for (const QString& lesson : {u"3"_s, u"5"_s, u"10"_s}) {
            const Classroom room({lesson});
            room.press(Qt::Key_Space);
            QVERIFY(!room.player().isRevealed() && !room.player().frame()->diagram.replicas.empty());
            QCOMPARE(room.logEnd(), 0);
        }
    }

    void theBatchIsOpenedAndUnpacked()
    {
        const Classroom room({u"2"_s, 5});
        const auto* const rows = room.child<ui::ByteRowsView>();
        QTRY_VERIFY(rows->currentBlock() != nullptr && rows->currentBlock()->isDecompressed());
        QVERIFY((rows->currentBlock() - 1)->id.kind == core::BlockKind::Compressed);
    }

    void theVarintOfALessonIsExplained()
    {
        const Classroom room({u"1"_s, 6});
        QTRY_VERIFY(room.child<ui::ByteRowsView>()->explanationText().contains(u"128 / 2 = 64"));
    }

    void aBinarySearchIsReplayedAndLeavesTheKeys()
    {
        const Classroom room({u"6"_s, 4});
        room.press(Qt::Key_Right);
        room.press(Qt::Key_Right);
        QTRY_VERIFY(room.child<ui::IndexDiagram>()->arranged().comparisons.size() >= 7);
        room.press(Qt::Key_Right);
        QVERIFY(room.player().isOnSummary());
    }

    void oneClickRebuildsTheIndex()
    {
        const Classroom room({u"12"_s, 6});
        const auto rebuild = [&] {
            const auto button = [&] { return room.window.findChild<QPushButton*>(u"indexes.rebuild"_s); };
            QTRY_VERIFY_WITH_TIMEOUT(button() != nullptr && button()->isVisible(), 60'000);
            button()->click();
            room.settle();
        };
        room.press(Qt::Key_Right);
        rebuild();
        QVERIFY(room.player().isRevealed() && room.player().position() == 6 && !room.player().isFree());
        room.player().goTo(3);
        room.showView(u"indexes"_s);
        rebuild(); // the lesson has other plans here
        QVERIFY(room.player().isFree() && room.player().frame()->changes.files.contains("00000000000000000010.index"));
    }

    void oneSegmentFillsTheProjector()
    {
        Classroom room({u"3"_s, 3});
        room.window.resize(1280, 720);
        room.settle();
        const auto* const diagram = room.child<ui::FileDiagram>();
        QTRY_VERIFY(diagram->minimumHeight() > diagram->parentWidget()->height() * 2 / 3 &&
                    diagram->minimumHeight() <= diagram->parentWidget()->height());
    }

    void anExerciseHidesWhatWouldSolveIt()
    {
        const Classroom room({u"exercise:1"_s});
        room.child<ui::FileDiagram>()->setFocus();
        room.press(Qt::Key_Down);
        room.press(Qt::Key_Return);
        const auto* const bytes = room.child<ui::LessonStage>()->findChild<QPlainTextEdit*>();
        QVERIFY(bytes->isVisible() && bytes->toPlainText().contains(u"baseOffset"));
        for (int presses = 0; presses < 6; ++presses) {
            room.showView(u"indexes"_s);
            QVERIFY(room.child<ui::LessonStage>()->view() == u"diagram" && !room.child<QTabBar>()->isVisible());
            QVERIFY(!buttonNamed(room.window, u"Try it yourself"_s)->isVisible());
            room.press(Qt::Key_A);
            room.press(Qt::Key_PageDown);
        }
        QVERIFY(room.child<QTabBar>()->isVisible());
        room.press(Qt::Key_PageDown);
        QVERIFY(room.stepText().contains(u"The repair"));
        room.press(Qt::Key_PageDown);
        QVERIFY(room.player().isAtEnd());
        buttonNamed(room.window, u"Next exercise"_s)->click();
        room.settle();
        QCOMPARE(room.player().lesson().title, "Exercise 2");
    }

    void anExerciseEndsWithARepairOfItsFiles_data()
    {
        QTest::addColumn<int>("number");
        test::Sample sample(2);
        for (const int number : {0, 1, 3, 5, 6, 7, 8, 9}) { // the files alone cannot repair 2 and 4
            if (!sample.skips()) {
                QTest::addRow("%d", number) << number;
            }
        }
    }

    void anExerciseEndsWithARepairOfItsFiles()
    {
        QFETCH(int, number);
        const Classroom room({u"exercise:%1"_s.arg(number), 6});
        QString copy;
        connect(&room.window, &ui::MainWindow::newWindowRequested, this, [&](const QString& path) { copy = path; });
        QVERIFY(clickOffered(room.window, u"Open a fresh copy"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!copy.isEmpty(), 60'000);
        const auto* const status = room.window.findChild<QLabel*>(u"practice.status"_s);
        QVERIFY(clickOffered(room.window, u"Check my repair"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(status->text().startsWith(u"Not repaired"), qPrintable(status->text()), 60'000);

        const test::ShownWindow shown(copy.toStdString());
        const auto planIs = [&shown](ui::PlanView::State state) {
            const auto* const plan = shown.window->findChild<ui::PlanView*>();
            return plan != nullptr && plan->state() == state && shown.isReady();
        };
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), 60'000);
        if (room.stepText().contains(u"Plan Broker Recovery")) {
            shown.window->actions().action(u"repair.other.recover"_s)->trigger();
        } else if (!clickOffered(*shown.window, u"Plan repair"_s)) {
            shown.window->actions().action(u"repair.plan"_s)->trigger();
        }
        QTRY_VERIFY_WITH_TIMEOUT(planIs(ui::PlanView::State::Ready), 60'000);
        if (auto* const acceptLoss = shown.window->findChild<QPushButton*>(u"plan.giveUp"_s); acceptLoss->isVisible()) {
            acceptLoss->click();
            QTRY_VERIFY_WITH_TIMEOUT(planIs(ui::PlanView::State::Ready), 60'000);
        }
        shown.window->findChild<QPushButton*>(u"plan.execute"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(planIs(ui::PlanView::State::Done), 60'000);

        QVERIFY(clickOffered(room.window, u"Check my repair"_s));
        QTRY_VERIFY2_WITH_TIMEOUT(status->text().startsWith(u"Repaired"), qPrintable(status->text()), 60'000);
    }

    void checkingAnAnswerNeedsOne()
    {
        const Classroom room({u"exercise:1"_s});
        room.press(Qt::Key_PageDown);
        QVERIFY(!room.player().isRevealed() && !buttonNamed(room.window, u"Check the answer"_s)->isEnabled());
        room.press(Qt::Key_B);
        QVERIFY(buttonNamed(room.window, u"Check the answer"_s)->isEnabled());
    }

    void aQuestionAndItsAnswerHaveOneScale()
    {
        for (const bool presenting : {false, true}) {
            Classroom room({.name = u"14"_s, .presenting = presenting});
            room.window.setWindowState(Qt::WindowNoState);
            room.window.resize(1366, 768);
            const auto scaleAt = [&room](int step, bool revealed) {
                room.player().goTo(step, revealed);
                room.settle();
                room.settle(); // the layout follows in a later round of events
                return room.child<ui::FileDiagram>()->zoom();
            };
            for (const int step : {4, 7, 8}) {
                QCOMPARE(scaleAt(step, false), scaleAt(step, true));
            }
            scaleAt(3, true);
            QTRY_VERIFY(room.child<ui::IndexDiagram>() != nullptr && room.child<ui::IndexDiagram>()->isVisible());
        }
    }

    void anExerciseSaysWhyAnAnswerIsWrong()
    {
        const Classroom room({u"exercise:1"_s});
        const core::LessonStep step = room.player().step();
        const std::size_t wrong = step.answer == 0U ? 1 : 0;
        room.press(static_cast<Qt::Key>(Qt::Key_A + wrong));
        const QString objection = QString::fromStdString(step.objections.at(wrong));
        QVERIFY(!room.stepText().contains(objection));
        room.press(Qt::Key_PageDown);
        QVERIFY(room.stepText().contains(objection));
    }

    void aSmallProjectorCutsNoLineOfTheTalk()
    {
        Classroom room({.name = u"14"_s, .presenting = true});
        room.window.setWindowState(Qt::WindowNoState);
        room.window.resize(1366, 768);
        const auto* const transcript = room.window.findChild<QTextBrowser*>(u"transcript"_s);
        while (!room.player().isAtEnd()) {
            room.press(Qt::Key_PageDown);
            QTRY_VERIFY2(!transcript->isVisible() || transcript->verticalScrollBar()->maximum() == 0,
                         qPrintable(transcript->toPlainText()));
        }
    }

    void aProjectorShowsTheWholeWarningOfTheBroker()
    {
        Classroom room({.name = u"12"_s, .step = 2, .presenting = true});
        room.window.setWindowState(Qt::WindowNoState);
        room.window.resize(1440, 900);
        room.settle();
        QTRY_VERIFY(ui::scaled(100) > 125);

        const auto browsers = room.window.lesson()->findChildren<QTextBrowser*>();
        const auto found = std::ranges::find_if(
            browsers, [](const QTextBrowser* each) { return each->toPlainText().contains(u"WARN "); });
        QVERIFY(found != browsers.end());
        const QTextBrowser* const transcript = *found;
        const auto isInView = [transcript](QTextCursor::MoveOperation edge) {
            QTextCursor cursor = transcript->document()->find(u"WARN "_s);
            cursor.movePosition(edge);
            const QRect line = transcript->cursorRect(cursor);
            return line.top() >= 0 && line.bottom() <= transcript->viewport()->height();
        };
        QTRY_VERIFY(isInView(QTextCursor::StartOfBlock) && isInView(QTextCursor::EndOfBlock));
    }

    void aProjectorGetsLargerViewsAndASteadyDiagram()
    {
        Classroom room({.name = u"11"_s, .step = 1, .presenting = true});
        room.window.setWindowState(Qt::WindowNoState);
        room.window.resize(1280, 720);
        room.settle();
        QTRY_COMPARE(ui::scaled(100), 125);
        QSet<int> heights;
        for (int step = 0; step < 4; ++step) {
            room.player().goTo(step);
            room.settle();
            room.showView(u"diagram"_s);
            heights << room.child<ui::LessonStage>()->height();
        }
        QCOMPARE(heights.size(), 1);
    }

    void theViewsOfALessonFitAProjector()
    {
        for (const auto& [lesson, step] : {std::pair(2, 5), {3, 7}, {6, 5}, {8, 3}, {12, 7}}) {
            Classroom room({.name = QString::number(lesson), .step = step, .presenting = true});
            room.window.setWindowState(Qt::WindowNoState);
            room.window.resize(1280, 720);
            room.settle();
            for (int presses = 0; presses < 2; ++presses) { // also the step's question
                for (const QScrollArea* const area : room.child<ui::LessonStage>()->findChildren<QScrollArea*>()) {
                    QTRY_VERIFY2(!area->isVisible() || area->horizontalScrollBar()->maximum() == 0,
                                 qPrintable(QString::number(lesson)));
                }
                room.press(Qt::Key_PageUp);
            }
        }
    }

    void theClipboardOpensAsASegment()
    {
        const Classroom room({u"list"_s});
        QApplication::clipboard()->setText(u"see the attachment"_s);
        room.press(Qt::Key_V, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(room.window.workspace() == nullptr);
        QFile log(QString::fromStdString(test::sourceDir() + "/resources/demo/orders-0/00000000000000000000.log"));
        QVERIFY(log.open(QIODevice::ReadOnly));
        QApplication::clipboard()->setText(QString::fromLatin1(log.read(1'697).toBase64()));
        room.press(Qt::Key_V, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(room.window.workspace() != nullptr);
        QCOMPARE(room.window.workspace()->document().partition()->logBytes(), 1'697U);
    }

    void compressedSizesAreWhole()
    {
        Classroom room({.name = u"2"_s, .step = 4});
        for (const QSize size : {QSize(1440, 900), QSize(1000, 640)}) {
            room.window.resize(size);
            room.settle();
            QCOMPARE(test::clippedTexts(*room.child<ui::LessonStage>()).join(u'|'), QString());
        }
    }
};

QTEST_MAIN(TestLessonView)
#include "tst_lesson_view.moc"
