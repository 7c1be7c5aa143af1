#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

#include "tests/support/shown_window.h"
#include "ui/health/health_detail.h"
#include "ui/health/health_filter.h"
#include "ui/health/health_list.h"
#include "ui/health/health_summary.h"
#include "ui/health/health_view.h"
#include "ui/look/banner.h"
#include "ui/look/state_page.h"
#include "ui/look/tints.h"
#include "ui/look/words.h"

using namespace Qt::StringLiterals;
using core::Finding;
using core::Severity;
using test::PartitionCopy;
using test::ShownWindow;
using ui::FindingModel;
using ui::HarmGroup;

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

QStringList titles(const FindingModel& model)
{
    QStringList out;
    for (int row = 0; row < model.rowCount(); ++row) {
        out.push_back(model.index(row, 0).data().toString());
    }
    return out;
}

QString idAt(const FindingModel& model, int group, int row)
{
    return QString::fromStdString(model.finding(model.index(row, 0, model.index(group, 0)))->id);
}

QString stateOf(const QWidget& view)
{
    const auto* const state = view.findChild<ui::StatePage*>();
    return state->isHidden() ? QString() : state->findChild<QLabel*>()->text();
}

} // namespace

class TestHealthView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void groupsBySeverity();
    void groupsByFile();
    void filters();
    void stepsThroughProblems();
    void tenThousandStreamIn();

    void firstFindingIsSelected();
    void keysActOnTheFinding();
    void placesAreStepped();
    void rescanKeepsTheChoice();
    void rescanKeepsSeveralChoices();
    void problemsAreSteppedFromAnyPage();
    void filterNarrows();
    void normalOnesFold();
    void soundPartition();
    void speaks();
};

void TestHealthView::groupsBySeverity()
{
    FindingModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setFindings(some());
    model.setGroupBy(ui::GroupBy::Severity);
    QCOMPARE(titles(model), QStringList({u"Data loss · 1"_s, u"Wrong results · 1"_s, u"Degraded · 1"_s,
                                         u"1 note(s), nothing to do"_s}));
    const QModelIndex wrong = model.index(0, 0, model.index(1, 0));
    QCOMPARE(wrong.data().toString(), ui::titleOf(some()[1]));
    QCOMPARE(model.cells(wrong).offsets, u"0 (+2)"_s);
    QCOMPARE(model.index(3, 0).data(FindingModel::kLook).toInt(), static_cast<int>(ui::Look::Ok));
    model.setFindings({});
    QCOMPARE(model.rowCount(), 0);
}

void TestHealthView::groupsByFile()
{
    FindingModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setFindings(some());
    model.setGroupBy(ui::GroupBy::File);
    QCOMPARE(titles(model),
             QStringList({u"0.log · 1"_s, u"0.index · 1"_s, u"5.timeindex · 1"_s, u"1 note(s), nothing to do"_s}));
    model.setGroupBy(ui::GroupBy::Severity);
    QCOMPARE(titles(model).front(), u"Data loss · 1"_s);
}

void TestHealthView::filters()
{
    FindingModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.setFindings(some());
    model.setGroupBy(ui::GroupBy::Severity);
    model.setFilter({.text = u"TIMEINDEX"_s});
    QCOMPARE(model.shownCount(), 1);
    QCOMPARE(idAt(model, 0, 0), u"tidx-missing"_s);
    model.setFilter({.text = u"idx-"_s}); // a rule
    QCOMPARE(model.shownCount(), 3);
    model.setFilter({.text = {}, .group = HarmGroup::Wrong});
    QCOMPARE(titles(model), QStringList{u"Wrong results · 1"_s});
    model.setFilter({.text = {}, .group = {}, .normal = false});
    QCOMPARE(model.shownCount(), 3);
    QCOMPARE(model.allCount(), 4);
}

void TestHealthView::stepsThroughProblems()
{
    FindingModel model;
    std::vector<Finding> findings = some();
    findings.insert(findings.begin() + 3, made("snap-old", Severity::Info, "5.snapshot"));
    model.setGroupBy(ui::GroupBy::Severity);
    model.setFindings(findings);
    QModelIndex at = model.firstProblem();
    QCOMPARE(model.finding(at)->id, "batch-crc-mismatch");
    at = model.nextProblem(at, 1);
    at = model.nextProblem(at, 1);
    QCOMPARE(model.finding(at)->id, "tidx-missing");
    QCOMPARE(model.finding(model.nextProblem(at, 1))->id, "batch-crc-mismatch"); // round, past information
    QCOMPARE(model.finding(model.nextProblem(at, -1))->id, "idx-bad-position");
    const QModelIndex group = model.index(1, 0); // "Gives wrong answers"
    QCOMPARE(model.finding(model.nextProblem(group, 1))->id, "idx-bad-position");
    QCOMPARE(model.finding(model.nextProblem(group, -1))->id, "batch-crc-mismatch");
}

void TestHealthView::tenThousandStreamIn()
{
    std::vector<Finding> findings;
    for (int i = 0; i < 10'000; ++i) {
        findings.push_back(
            made("idx-bad-position", i < 5'000 ? Severity::Loss : Severity::Wrong, std::to_string(i) + ".index", 120));
    }
    FindingModel model;
    ui::FindingList list(model, nullptr);
    list.resize(600, 400);
    list.show();
    for (std::size_t known = 1'000; known <= findings.size(); known += 1'000) { // as they stream in, worst first
        std::vector<Finding> part(findings.begin(), findings.begin() + static_cast<std::ptrdiff_t>(known / 2));
        part.insert(part.end(), findings.begin() + 5'000,
                    findings.begin() + 5'000 + static_cast<std::ptrdiff_t>(known / 2));
        model.setFindings(part);
        QCoreApplication::processEvents();
    }
    list.showRow(model.index(9'999, 0));
    list.grab();
    for (int i = 0; i < 50; ++i) {
        QTest::keyClick(&list, Qt::Key_Up);
    }
    QCOMPARE(model.shownCount(), 10'000);
    QCOMPARE(list.currentIndex().row(), 9'949);
}

namespace {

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
    const Finding& current() const { return *view()->model().finding(view()->list().currentIndex()); }

    PartitionCopy copy;
    std::unique_ptr<ShownWindow> shown;
};

} // namespace

void TestHealthView::firstFindingIsSelected()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    QCOMPARE(damaged.current().id, damaged.shown->document().findings().front().id);
    QVERIFY(damaged.current().file.ends_with("index"));
    const ui::Selection& selection = damaged.shown->workspace().selection().current();
    QCOMPARE(selection.finding.toStdString(), damaged.current().id);
    QCOMPARE(selection.pos, damaged.current().places.front().filePos);
    QVERIFY(std::ranges::count(damaged.view()->detail().findChildren<QLabel*>(),
                               ui::localized(damaged.current().sentence), &QLabel::text) == 1);
    QVERIFY(damaged.view()->findChild<QWidget*>(u"health.plan"_s)->isVisible());
}

void TestHealthView::keysActOnTheFinding()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    ui::FindingList& list = damaged.view()->list();
    QTRY_VERIFY(list.hasFocus());

    ShownWindow::key(Qt::Key_C);
    const QString copied = QApplication::clipboard()->text();
    QVERIFY(copied.contains(QString::fromStdString(damaged.current().id)));
    QCOMPARE(copied.contains(u"Likely cause: "_s), !damaged.current().cause.empty());

    const std::string first = damaged.current().file;
    ShownWindow::key(Qt::Key_Down);
    QVERIFY(damaged.current().file != first);
    QCOMPARE(damaged.shown->workspace().selection().current().file.toStdString(), damaged.current().file);

    ShownWindow::key(Qt::Key_Return);
    QVERIFY(damaged.view()->findChild<QWidget*>(u"health.plan"_s)->hasFocus());
    list.setFocus();
    ShownWindow::key(Qt::Key_P);
    QCOMPARE(damaged.shown->workspace().page(), u"plan"_s);
}

void TestHealthView::placesAreStepped()
{
    Damaged damaged;
    ui::HealthView* view = nullptr;
    QTRY_VERIFY(damaged.isReady());
    view = damaged.view();
    const std::vector<Finding> repeated = {made("idx-bad-position", Severity::Wrong, test::kOffsetIndex, 3)};
    view->model().setFindings(repeated);
    const QModelIndex row = view->model().index(0, 0);
    view->list().showRow(row);
    view->list().setFocus();
    ShownWindow::key(Qt::Key_Right);
    ShownWindow::key(Qt::Key_Right);
    ShownWindow::key(Qt::Key_Right); // there is no fourth
    QCOMPARE(view->model().place(view->list().currentIndex()), 2u);
    QCOMPARE(damaged.shown->workspace().selection().current().pos, 20u);
    ShownWindow::key(Qt::Key_Left);
    QCOMPARE(damaged.shown->workspace().selection().current().pos, 10u);
}

void TestHealthView::rescanKeepsTheChoice()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    ui::FindingList& list = damaged.view()->list();
    QTest::keyClick(damaged.shown->window.get(), Qt::Key_F8);
    const std::string file = damaged.current().file;
    const QModelIndex normal = damaged.view()->model().index(damaged.view()->model().rowCount() - 1, 0);
    const bool folded = damaged.view()->model().isNotes(normal);
    if (folded) {
        list.setExpanded(normal, true);
    }
    damaged.shown->document().check(core::Depth::Walk);
    QTRY_VERIFY(!damaged.isReady());
    QTRY_VERIFY(damaged.isReady());
    QCOMPARE(damaged.current().file, file);
    if (folded) {
        QVERIFY(list.isExpanded(damaged.view()->model().index(damaged.view()->model().rowCount() - 1, 0)));
    }
}

void TestHealthView::rescanKeepsSeveralChoices()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    ui::FindingList& list = damaged.view()->list();
    QTest::keyClick(&list, Qt::Key_End, Qt::ShiftModifier);
    const QSet<QString> keys = list.selectedKeys();
    const std::size_t findings = list.selectedFindings().size();
    QVERIFY(keys.size() > 1 && findings > 1);
    damaged.shown->document().check(core::Depth::Walk);
    QTRY_VERIFY(damaged.isReady());
    QCOMPARE(list.selectedKeys(), keys);
    QCOMPARE(list.selectedFindings().size(), findings);
}

void TestHealthView::problemsAreSteppedFromAnyPage()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    const std::string first = damaged.current().file;
    QAction* next = damaged.shown->window->actions().action(u"go.nextProblem"_s);
    QTRY_VERIFY(next->isEnabled());
    damaged.shown->workspace().showPage(u"log"_s);
    next->trigger();
    const std::string second = damaged.shown->workspace().selection().current().file.toStdString();
    QVERIFY(second != first);
    damaged.shown->window->actions().action(u"go.previousProblem"_s)->trigger();
    QCOMPARE(damaged.shown->workspace().selection().current().file.toStdString(), first);
}

void TestHealthView::filterNarrows()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    ui::HealthView& view = *damaged.view();
    QVERIFY(!view.filter().isVisible());
    damaged.shown->window->actions().action(u"edit.filter"_s)->trigger();
    QVERIFY(view.filter().isVisible());
    QTest::keyClicks(QApplication::focusWidget(), u"timeindex"_s);
    QCOMPARE(view.model().filter().text, u"timeindex"_s);
    QVERIFY(view.model().shownCount() < view.model().allCount());
    const QString title = view.model().firstProblem().data().toString();
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), title);
    QVERIFY(view.model().shownCount() > 0); // the title, as the row shows it
    QTest::keyClicks(QApplication::focusWidget(), u"nothing has this"_s);
    QCOMPARE(stateOf(view), u"No finding matches the filter."_s);
    ShownWindow::key(Qt::Key_Escape);
    QVERIFY(!view.filter().isVisible());
    QCOMPARE(view.model().shownCount(), view.model().allCount());
    QVERIFY(view.list().hasFocus());
}

void TestHealthView::normalOnesFold()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    ui::HealthView& view = *damaged.view();
    std::vector<Finding> findings = some();
    view.model().setFindings(findings);
    const QModelIndex last = view.model().index(view.model().rowCount() - 1, 0);
    QVERIFY(view.model().isNotes(last));
    QVERIFY(!view.list().isExpanded(last));
    QTest::mouseClick(view.list().viewport(), Qt::LeftButton, {}, view.list().visualRect(last).center());
    QVERIFY(view.list().isExpanded(last));
    view.model().setFindings(findings);
    QVERIFY(view.list().isExpanded(view.model().index(view.model().rowCount() - 1, 0)));
}

void TestHealthView::soundPartition()
{
    PartitionCopy copy;
    ShownWindow shown(copy.dir);
    QTRY_VERIFY(shown.isReady());
    ui::HealthView* view = shown.view<ui::HealthView>("health");
    for (const Finding& finding : shown.document().findings()) {
        QVERIFY2(finding.severity == Severity::Info, finding.id.c_str());
    }
    QVERIFY(view->strip().text().isEmpty());
    QVERIFY(view->findChild<ui::HealthSummary*>()->listsVerified());
}

void TestHealthView::speaks()
{
    Damaged damaged;
    QTRY_VERIFY(damaged.isReady());
    QCOMPARE(damaged.view()->list().accessibleName(), u"Findings"_s);
    const QString spoken = damaged.view()->list().currentIndex().data(Qt::AccessibleTextRole).toString();
    QVERIFY(spoken.contains(ui::headline(damaged.current())));
    QVERIFY(spoken.contains(damaged.view()->model().cells(damaged.view()->list().currentIndex()).effect));
    QVERIFY(damaged.view()->detail().accessibleName().startsWith(u"Detail: "_s));
}

QTEST_MAIN(TestHealthView)
#include "tst_health_view.moc"
