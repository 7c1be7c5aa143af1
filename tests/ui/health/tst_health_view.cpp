// The Health page: its rows, its keys, and the bytes that a wrong index entry names. The figures of the demo are those
// of kafka-dump-log.

#include <QClipboard>
#include <QPushButton>
#include <QTest>

#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/shown_window.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/health/entry_targets_pane.h"
#include "ui/health/finding_detail.h"
#include "ui/health/health_filter.h"
#include "ui/health/health_view.h"
#include "ui/health/problem_pane.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;
using core::Finding;
using core::Severity;
using test::PartitionCopy;
using test::ShownWindow;

namespace {

Finding made(const std::string& id, Severity severity, const std::string& file, std::uint64_t count = 1)
{
    Finding finding;
    finding.id = id;
    finding.severity = severity;
    finding.dir = "orders-0";
    finding.file = file;
    finding.count = count;
    finding.sentence = {{"%1 is odd.", ""}, {core::arg::name(file)}};
    for (std::uint64_t place = 0; place < std::min<std::uint64_t>(count, core::kMostPlaces); ++place) {
        finding.places.push_back({place * 10, 4, core::Offset{static_cast<std::int64_t>(place)}});
    }
    return finding;
}

Finding normal(const std::string& id, const std::string& file)
{
    Finding finding = made(id, Severity::Info, file);
    finding.harmless = true;
    finding.effect = core::BrokerEffect::Normal;
    return finding;
}

std::vector<Finding> some()
{
    return {made("batch-crc-mismatch", Severity::Loss, "0.log"),
            made("idx-bad-position", Severity::Wrong, "0.index", 3),
            made("tidx-missing", Severity::Degraded, "5.timeindex"), normal("idx-zero-tail-active", "5.index")};
}

QStringList listedIds(const ui::FindingFilter& filter)
{
    const std::vector<Finding> findings = some();
    QStringList ids;
    for (const std::size_t number : ui::arrangeFindings(findings, {}, filter).listed()) {
        ids << QString::fromStdString(findings[number].id);
    }
    return ids;
}

/// A window on a partition with two index files that end in zeros.
class Damaged {
public:
    Damaged()
    {
        copy.appendZeros(test::kTimeIndex, 12 * 40);
        copy.appendZeros(test::kOffsetIndex, 8 * 20);
        shown = std::make_unique<ShownWindow>(copy.dir);
    }
    bool isReady() const { return shown->isReady() && view() != nullptr; }
    ui::HealthView* view() const { return shown->view<ui::HealthView>("health"); }
    const Finding& current() const { return *view()->chosenFinding(); }
    const ui::Selection& selection() const { return shown->workspace().selection().current(); }

    PartitionCopy copy;
    std::unique_ptr<ShownWindow> shown;
};

class DemoHealth : public test::WindowBench {
public:
    static constexpr std::size_t kWrongPosition = 20; // in the offset index of segment 1700

    std::string file(const char* suffix) const { return orders().toStdString() + "/00000000000000001700" + suffix; }
    void patch32(const char* suffix, std::size_t pos, std::int32_t value) const
    {
        test::ByteVector bytes = test::readFile(file(suffix));
        test::patch32(bytes, pos, value);
        test::writeFile(file(suffix), bytes);
    }
    /// The big-endian number in these bytes of a file.
    std::int64_t numberAt(const char* suffix, std::size_t pos, std::size_t length) const
    {
        const test::ByteVector bytes = test::readFile(file(suffix));
        std::int64_t number = 0;
        for (const std::byte each : std::span(bytes).subspan(pos, length)) {
            number = number * 256 + std::to_integer<int>(each);
        }
        return number;
    }

    ui::HealthView& health() { return *window().findChild<ui::HealthView*>(); }
    const ui::ExcerptPicture& stored() { return *health().findChild<ui::ExcerptPicture*>(u"health.storedTarget"_s); }
    const ui::ExcerptPicture& right() { return *health().findChild<ui::ExcerptPicture*>(u"health.rightTarget"_s); }
    bool isFromLog(const core::LogExcerpt& excerpt) const
    {
        const test::ByteVector log = test::readFile(file(".log"));
        return std::ranges::equal(excerpt.bytes, std::span(log).subspan(excerpt.from, core::LogExcerpt::kBytes));
    }
};

} // namespace

class TestHealthView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void groupsBySeverityAndByFile()
    {
        QCOMPARE(listedIds({.by = ui::GroupBy::Severity}).join(u' '),
                 u"batch-crc-mismatch idx-bad-position tidx-missing idx-zero-tail-active"_s);
        QCOMPARE(listedIds({.by = ui::GroupBy::File}).join(u' '),
                 u"idx-bad-position batch-crc-mismatch tidx-missing idx-zero-tail-active"_s);

        const std::vector<Finding> findings = some();
        const ui::FindingRows rows = ui::arrangeFindings(findings, {}, {.by = ui::GroupBy::File});
        QCOMPARE(rows.notes, std::vector<std::size_t>{3});
        const ui::ProblemList::Row row = ui::wordProblemRows(rows, findings, nullptr, ui::GroupBy::File).front();
        QCOMPARE((QStringList{row.label, row.partition, row.offsets}.join(u'|')), u"WRONG RESULTS|0.index|0 (+2)"_s);
    }

    void filters()
    {
        QCOMPARE(listedIds({.text = u"TIMEINDEX"_s}), QStringList{u"tidx-missing"_s});
        QCOMPARE(listedIds({.text = u"idx-"_s}).size(), 3);
        QCOMPARE(listedIds({.group = ui::HarmGroup::Wrong}), QStringList{u"idx-bad-position"_s});
        QCOMPARE(listedIds({.normal = false}).size(), 3);
    }

    void tenThousandAreListed()
    {
        std::vector<Finding> findings;
        for (int i = 0; i < 10'000; ++i) {
            findings.push_back(made("idx-bad-position", Severity::Wrong, std::to_string(i) + ".index", 120));
        }
        ui::ProblemList list(nullptr);
        list.setRows(
            ui::wordProblemRows(ui::arrangeFindings(findings, {}, {}), findings, nullptr, ui::GroupBy::Incident));
        list.show();
        list.setCurrentRow(9'999);
        list.grab();
        for (int i = 0; i < 50; ++i) {
            QTest::keyClick(&list.table(), Qt::Key_Up);
        }
        QCOMPARE(list.currentRow(), 9'949);
    }

    void theDemoSaysEachThingOnce()
    {
        DemoHealth demo;
        demo.open(demo.orders());
        QVERIFY(!demo.health().problems().isVisible());
        const ui::ProblemWords& words = demo.health().detail().problemPane()->content().words;
        QCOMPARE(words.title, u"One bit is flipped in the offset index."_s);
        QCOMPARE(words.explanation, u"The entry for offset 1,981 points to the wrong position in the log. The broker "
                                    "finds no batch there, and answers from the next segment."_s);
        QCOMPARE(words.affected, u"The records are intact. Groups invoices and warehouse are past these offsets, and "
                                 "may have to read them again."_s);
        QVERIFY(words.toDo.empty() && words.likelyCause.isEmpty());

        QStringList buttons;
        for (const QAbstractButton* const button : demo.health().findChildren<QAbstractButton*>()) {
            buttons << (button->isVisible() ? QStringList{button->text()} : QStringList());
        }
        buttons.sort();
        QCOMPARE(buttons, (QStringList{u"2 notes, nothing to do"_s, u"Show the records"_s}));
    }

    void aWrongPositionShowsBothPlaces()
    {
        DemoHealth demo;
        demo.open(demo.orders());
        QCOMPARE(demo.stored().sentence(), u"The entry points into a record value of batch 2,188 to 2,209."_s);
        QCOMPARE(demo.right().sentence(), u"It should point to the header of batch 1,976 to 1,981."_s);
        QVERIFY(demo.stored().excerpt().from == 31'228 - 16 && demo.isFromLog(demo.stored().excerpt()));
        QVERIFY(demo.right().excerpt().from == 14'844 - 16 && demo.isFromLog(demo.right().excerpt()));
        QVERIFY(demo.stored().isVisible() && demo.right().isVisible());
    }

    void aPositionIsNamedByWhatIsThere_data()
    {
        QTest::addColumn<int>("position");
        QTest::addColumn<QString>("where");
        QTest::newRow("past the end") << 1'000'000 << u"past the end of the file"_s;
        QTest::newRow("negative") << -5 << u"before the start of the file"_s;
        QTest::newRow("in a header") << 14'844 + 4 << u"into the middle of the header of batch 1,976 to 1,981"_s;
    }

    void aPositionIsNamedByWhatIsThere()
    {
        QFETCH(int, position);
        QFETCH(QString, where);
        DemoHealth demo;
        demo.patch32(".index", DemoHealth::kWrongPosition, position);
        demo.open(demo.orders());
        QVERIFY2(demo.stored().sentence().contains(where), qPrintable(demo.stored().sentence()));
        QVERIFY(demo.isFromLog(demo.stored().excerpt()));
        QCOMPARE(demo.right().excerpt().target, 14'844);
        demo.health().grab();
    }

    void aWrongOffsetShowsTheBatchThatItShouldName_data()
    {
        QTest::addColumn<QByteArray>("suffix");
        QTest::addColumn<int>("field"); // its last four bytes
        QTest::addColumn<int>("origin");
        QTest::newRow("time index") << QByteArray(".timeindex") << 12 + 8 << 1700;
        QTest::newRow("transaction index") << QByteArray(".txnindex") << 18 + 4 << 0;
    }

    void aWrongOffsetShowsTheBatchThatItShouldName()
    {
        QFETCH(QByteArray, suffix);
        QFETCH(int, field);
        QFETCH(int, origin);
        DemoHealth demo;
        demo.patch32(".index", DemoHealth::kWrongPosition, 14'844);
        const auto pos = static_cast<std::size_t>(field);
        const std::int64_t value = demo.numberAt(suffix.constData(), pos, 4);
        demo.patch32(suffix.constData(), pos, static_cast<std::int32_t>(value ^ 0x10000));
        demo.open(demo.orders());

        QVERIFY2(demo.stored().sentence().contains(u"in no batch"), qPrintable(demo.stored().sentence()));
        // The batch ends at the offset: its base offset and its lastOffsetDelta add up to it.
        const auto batch = static_cast<std::size_t>(demo.right().excerpt().target);
        QCOMPARE(demo.numberAt(".log", batch, 8) + demo.numberAt(".log", batch + 23, 4), origin + value);
    }

    void stepsThatNeedAPersonAreOnThePage()
    {
        test::WindowBench bench;
        bench.open(QString::fromStdString(test::fixture("drills/g-hanging-txn") + "/kafka-1/ledger-0"));
        const auto& steps = bench.window().findChild<ui::ProblemPane*>()->content().words.toDo;
        QVERIFY(std::ranges::any_of(steps,
                                    [](const auto& step) { return step.command.starts_with("kafka-transactions"); }));
    }

    void boldNamesStayText()
    {
        QLabel label(u"Groups <i>, a and a.b are past."_s);
        ui::stressWords(label, {u"<i>"_s, u"a"_s, u"a.b"_s});
        QCOMPARE(label.text(), u"Groups <b>&lt;i&gt;</b>, <b>a</b> and <b>a.b</b> are past."_s);
    }

    void firstFindingIsSelected()
    {
        Damaged damaged;
        QTRY_VERIFY(damaged.isReady());
        QCOMPARE(damaged.current().id, ui::Checks::of(damaged.shown->document()).findings().front().id);
        QCOMPARE(damaged.selection().finding.toStdString(), damaged.current().id);
        QCOMPARE(damaged.selection().pos, damaged.current().places.front().filePos);
        QVERIFY(damaged.view()->problems().isVisible() && damaged.view()->problems().currentRow() == 0);
        const ui::ProblemPane& pane = *damaged.view()->detail().problemPane();
        QCOMPARE(pane.content().words.explanation, ui::localized(damaged.current().sentence));
        QCOMPARE(pane.accessibleName(), pane.content().words.title);
        QVERIFY(test::entryOfMore(*damaged.shown->window, u"Show Plan"_s) != nullptr);
    }

    void keysActOnTheFinding()
    {
        Damaged damaged;
        QTRY_VERIFY(damaged.isReady());
        QTRY_VERIFY(damaged.view()->problems().table().hasFocus());

        ShownWindow::key(Qt::Key_C);
        const QString copied = QApplication::clipboard()->text();
        QVERIFY(copied.contains(QString::fromStdString(damaged.current().id)));
        QCOMPARE(copied.contains(u"Likely cause: "_s), !damaged.current().cause.empty());

        const std::string first = damaged.current().file;
        ShownWindow::key(Qt::Key_Down);
        QVERIFY(damaged.current().file != first);
        QCOMPARE(damaged.selection().file.toStdString(), damaged.current().file);

        ShownWindow::key(Qt::Key_P);
        QCOMPARE(damaged.shown->workspace().page(), u"plan"_s);
    }

    void placesAreStepped()
    {
        DemoHealth demo;
        demo.patch32(".index", DemoHealth::kWrongPosition, 14'844 + 4);
        demo.patch32(".index", DemoHealth::kWrongPosition + 8, 19'110 + 4);
        demo.open(demo.orders());
        demo.health().setFocus();

        for (const auto& [key, target] :
             {std::pair(Qt::Key_Right, 19'110), {Qt::Key_Right, 19'110}, {Qt::Key_Left, 14'844}}) {
            QTest::keyClick(&demo.health(), key);
            demo.settle();
            QCOMPARE(demo.right().excerpt().target, target);
            QCOMPARE(demo.workspace().selection().current().pos, target == 14'844 ? 16U : 24U);
        }
    }

    void rescanKeepsTheChoiceAndTheUnfoldedNotes()
    {
        Damaged damaged;
        QTRY_VERIFY(damaged.isReady());
        QTest::keyClick(damaged.shown->window.get(), Qt::Key_F8);
        const std::string file = damaged.current().file;
        auto* const notes = damaged.view()->findChild<QAbstractButton*>(u"health.notesRow"_s);
        QVERIFY(!notes->isChecked());
        notes->setChecked(true);

        ui::Checks::of(damaged.shown->document()).start();
        QTRY_VERIFY(!damaged.isReady());
        QTRY_VERIFY(damaged.isReady());
        QCOMPARE(damaged.current().file, file);
        QVERIFY(notes->isChecked());
    }

    void problemsAreSteppedFromAnyPage()
    {
        Damaged damaged;
        QTRY_VERIFY(damaged.isReady());
        const std::string first = damaged.current().file;
        QAction* next = damaged.shown->window->actions().action(u"go.nextProblem"_s);
        QTRY_VERIFY(next->isEnabled());
        damaged.shown->workspace().showPage(u"log"_s);
        next->trigger();
        QVERIFY(damaged.selection().file.toStdString() != first);
        damaged.shown->window->actions().action(u"go.previousProblem"_s)->trigger();
        QCOMPARE(damaged.selection().file.toStdString(), first);

        next->trigger();
        next->trigger(); // round, past the notes
        QCOMPARE(damaged.selection().file.toStdString(), first);
    }

    void filterNarrows()
    {
        Damaged damaged;
        QTRY_VERIFY(damaged.isReady());
        ui::HealthView& view = *damaged.view();
        const std::size_t all = ui::Checks::of(damaged.shown->document()).findings().size();
        const auto* const filter = view.findChild<ui::HealthFilter*>();
        QVERIFY(!filter->isVisible());
        test::chooseInMore(*damaged.shown->window, u"Filter and Group"_s);
        QVERIFY(filter->isVisible());

        QTest::keyClicks(QApplication::focusWidget(), u"timeindex"_s);
        QVERIFY(view.shownFindings().size() < all && damaged.current().file.ends_with("timeindex"));
        const QString title = view.problems().rows().front().title;
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), title);
        QVERIFY(!view.shownFindings().empty()); // the title, as the row shows it

        QTest::keyClicks(QApplication::focusWidget(), u"nothing has this"_s);
        const QLabel* const state = view.findChild<ui::StatePage*>()->findChild<QLabel*>();
        QVERIFY(state->isVisible());
        QCOMPARE(state->text(), u"No finding matches the filter."_s);
        ShownWindow::key(Qt::Key_Escape);
        QVERIFY(!filter->isVisible());
        QCOMPARE(view.shownFindings().size(), all);
        QVERIFY(view.problems().table().hasFocus());
    }

    void soundPartition()
    {
        PartitionCopy copy;
        ShownWindow shown(copy.dir);
        QTRY_VERIFY(shown.isReady());
        const ui::HealthView* const view = shown.view<ui::HealthView>("health");
        for (const Finding& finding : ui::Checks::of(shown.document()).findings()) {
            QVERIFY2(finding.severity == Severity::Info, finding.id.c_str());
        }
        QVERIFY(view->strip().text().isEmpty() && view->chosenFinding() == nullptr);
        QVERIFY(view->findChild<QWidget*>(u"health.verified"_s) != nullptr);
    }
};

QTEST_MAIN(TestHealthView)
#include "tst_health_view.moc"
