// A case in the window: its overview, the breadcrumb, and the pages above the partitions. The numbers are those of
// resources/demo.md.
#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabBar>
#include <QTextBlock>
#include <QtEndian>

#include <filesystem>

#include "core/case/case_evidence.h"
#include "core/case/work_counts.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "tests/support/batch_builder.h"
#include "tests/support/bytes.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/open_menu.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/plan/repair_case.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window/document_probe.h"
#include "tests/ui/window_bench.h"
#include "ui/analysis/sheet_table.h"
#include "ui/analysis/sheet_view.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/document/recent.h"
#include "ui/document/scope_records.h"
#include "ui/health/health_view.h"
#include "ui/overview/answer_pane.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/topic_picker.h"
#include "ui/plan/history_dialog.h"
#include "ui/plan/plan_view.h"
#include "ui/records/log_view.h"
#include "ui/records/record_table.h"
#include "ui/replicas/compare_view.h"
#include "ui/report/report_work.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/words.h"
#include "ui/window/go_field.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestCaseWindow : public QObject {
    Q_OBJECT

    std::unique_ptr<test::WindowBench> bench_;
    QString cluster_;

    QString cluster() const { return cluster_; }
    ui::MainWindow& window() const { return bench_->window(); }
    ui::TopicList& list() const { return window().overview()->topics(); }
    ui::TopicTree& tree() const { return list().tree(); }
    QString cells(const std::string& partition) const { return test::replicaCells(list(), partition); }

    bool showsEvents() const
    {
        return std::ranges::any_of(window().findChildren<QWidget*>(u"overview.events"_s), &QWidget::isVisible);
    }

    void open(const QString& path)
    {
        bench_->open(path);
        window().resize(1366, 768);
        settle();
    }

    void settle()
    {
        QCoreApplication::processEvents();
        bench_->settle();
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QWidget* const focus = QApplication::focusWidget();
        QTest::keyClick(focus != nullptr ? focus : &window(), key, modifiers);
        settle();
    }

    void click(const QString& name)
    {
        QList<QAbstractButton*> buttons = window().findChildren<QAbstractButton*>(name);
        buttons.removeIf([](const QWidget* each) { return !each->isVisible(); });
        QVERIFY2(!buttons.isEmpty(), qPrintable(name));
        QTest::mouseClick(buttons.front(), Qt::LeftButton);
        settle();
    }

    void chooseInMenu(const QString& text)
    {
        test::chooseInOpenMenu(text, Qt::MatchExactly);
        QApplication::setActiveWindow(&window());
        settle();
    }

    void choose(const QString& crumb, const QString& text)
    {
        click(u"crumb."_s + crumb);
        auto* const picker = window().findChild<ui::TopicPicker*>();
        if (picker == nullptr) {
            chooseInMenu(text);
            return;
        }
        const ui::TopicTree& tree = picker->list().tree();
        const QModelIndexList rows = tree.model()->match(tree.model()->index(0, 0), Qt::DisplayRole, text, 1,
                                                         Qt::MatchExactly | Qt::MatchRecursive);
        if (auto* const all = picker->findChild<QPushButton*>(u"picker.all"_s); all->text() == text) {
            all->click();
        } else {
            QVERIFY2(!rows.isEmpty(), qPrintable(text));
            QTest::mouseClick(tree.viewport(), Qt::LeftButton, {}, tree.visualRect(rows.front()).center());
        }
        QApplication::setActiveWindow(&window());
        settle();
    }

    void clickTab(const QString& id)
    {
        QTabBar* const tabs = bench_->workspace().tabs();
        for (int tab = 0; tab < tabs->count(); ++tab) {
            if (tabs->tabData(tab) == id) {
                QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
            }
        }
        settle();
        QCOMPARE(bench_->workspace().page(), id);
    }

    void type(const QString& text)
    {
        key(Qt::Key_G, Qt::ControlModifier);
        QTest::keyClicks(window().goField(), text);
        key(Qt::Key_Return);
    }

    QStringList texts() const
    {
        QStringList all;
        for (const QWidget* const widget : window().findChildren<QWidget*>()) {
            const auto* const elided = qobject_cast<const ui::ElidedLabel*>(widget);
            if (widget->isVisible()) {
                all << (elided != nullptr ? elided->text() : widget->property("text").toString());
            }
        }
        all.removeAll(QString());
        return all;
    }

    bool shows(const QString& phrase) const { return texts().join(u'\n').contains(phrase); }

    static QString row(const QAbstractItemModel& model, int number)
    {
        QStringList cells;
        for (int column = 0; column < model.columnCount(); ++column) {
            cells << model.index(number, column).data().toString();
        }
        return cells.join(u'|');
    }

    QString sheetRows(const QString& table) const
    {
        const auto* const view = bench_->workspace().view(bench_->workspace().page())->findChild<QTableView*>(table);
        QStringList rows;
        for (int number = 0; view != nullptr && number < view->model()->rowCount(); ++number) {
            rows << row(*view->model(), number);
        }
        return rows.join(u'\n');
    }

    /// In labels and on buttons.
    QStringList repeatedSentences() const
    {
        QStringList all = texts();
        QStringList sentences = (all.join(u". "_s) + u". "_s).split(QRegularExpression(u"\\.+\\s"_s));
        sentences.removeIf([&](const QString& each) { return each.count(u' ') < 4; });
        const QStringList found = sentences;
        sentences.removeIf([&](const QString& each) { return found.count(each) == 1; });
        return sentences;
    }

    void flipBit(const QString& file, std::size_t position) const
    {
        test::ByteVector bytes = test::readFile(file.toStdString());
        bytes.at(position) ^= std::byte{1};
        test::writeFile(file.toStdString(), bytes);
    }

    ui::PlanView* readyPlan() const
    {
        auto* const plan = qobject_cast<ui::PlanView*>(bench_->workspace().view(u"plan"_s));
        return plan != nullptr && plan->state() == ui::PlanView::State::Ready && window().isLoaded() ? plan : nullptr;
    }

    void confirm(const QString& question)
    {
        QTRY_VERIFY(window().findChild<QMessageBox*>(question) != nullptr);
        QTest::keyClick(window().findChild<QMessageBox*>(question), Qt::Key_Return);
        QApplication::setActiveWindow(&window());
        QTRY_VERIFY_WITH_TIMEOUT(!ui::Jobs::of(bench_->document()).isWriting(), 20'000);
        settle();
    }

    /// Unless the steps of the check have led to that already.
    void acceptLoss()
    {
        if (!readyPlan()->way().acceptLoss) {
            click(u"plan.giveUp"_s);
        }
    }

    /// Runs the plan as soon as it is made.
    void execute()
    {
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        const ui::PlanView& plan = *readyPlan();
        QVERIFY2(plan.executeButton()->isEnabled(), qPrintable(test::said(plan, test::Band::Refused)));
        plan.executeButton()->click();
        QTRY_COMPARE_WITH_TIMEOUT(plan.state(), ui::PlanView::State::Done, 20'000);
    }

private Q_SLOTS:
    void init()
    {
        bench_ = std::make_unique<test::WindowBench>();
        QStandardPaths::setTestModeEnabled(false); // that cache folder is shared with the suites that run meanwhile
        qputenv("XDG_CACHE_HOME", QFile::encodeName(bench_->demo() + u"-cache"_s));
        cluster_ = ui::prepareDemo(ui::demoSource(ui::Demo::Cluster), {}).value();
        bench_->program().preferences().setBackupFolder(bench_->demo() + u"-backups"_s);
    }

    void cleanup() { bench_.reset(); }

    void theOverviewAnswersOnce()
    {
        open(cluster());
        const QAbstractItemModelTester tester(&list().model());
        // The wording of the first screen is part of this test.
        QVERIFY(shows(u"3 crashed brokers"_s) && shows(u"can discard 200 acknowledged records of orders-0"_s));
        QCOMPARE(cells("orders-0"), u"680|800|880"_s);
        const QModelIndex leader = test::partitionRow(list(), "orders-0").siblingAtColumn(ui::TopicModel::FirstCell);
        QVERIFY(leader.data(Qt::AccessibleTextRole).toString().contains(u"last leader"));
        QVERIFY(tree().isExpanded(leader.parent()) && leader.parent().row() == 0);
        QVERIFY(showsEvents());
        const QString events = window().findChild<QWidget*>(u"overview.events"_s)->accessibleDescription();
        QCOMPARE(events.count(u"Started"), 4);
        QCOMPARE(events.count(u"Shut down"), 1);
        for (const QSize size : {QSize(1366, 768), QSize(1000, 640), QSize(900, 520)}) {
            window().resize(size);
            settle();
            QTRY_COMPARE(test::clippedTexts(window()).join(u'|'), QString());
        }
    }

    void noSentenceStandsTwice()
    {
        for (const QString& path : {bench_->orders(), cluster(), cluster() + u"/kafka-3"_s}) {
            open(path);
            for (const QString& place : path == cluster() ? QStringList{{}, u"kafka-1/orders-0"_s} : QStringList{{}}) {
                if (!place.isEmpty()) {
                    bench_->document().openPartition(place);
                    settle();
                }
                for (const ui::ViewSpec& page : ui::allViews()) {
                    bench_->workspace().showPage(QString::fromLatin1(page.id));
                    settle();
                    QVERIFY2(repeatedSentences().isEmpty(),
                             qPrintable(bench_->workspace().page() + u": "_s + repeatedSentences().join(u'|')));
                }
            }
        }
    }

    void theStepsRepairTheClusterAndCtrlZUndoesIt()
    {
        const test::Files before = test::filesIn(cluster().toStdString());
        open(cluster());
        test::chooseInMore(window(), u"Copy the Command of Step"_s);
        QCOMPARE(QApplication::clipboard()->text(),
                 u"seglens repair %1 --lossless --backup %2-backups"_s.arg(cluster(), bench_->demo()));
        click(u"verdict.primary"_s);
        auto* const plan = window().findChild<ui::PlanView*>();
        QTRY_VERIFY(plan != nullptr && plan->executeButton()->isEnabled());
        QTest::mouseClick(plan->executeButton(), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(plan->state(), ui::PlanView::State::Done, 20'000);
        const std::string log = "/orders-0/00000000000000000000.log";
        QCOMPARE(test::readFile(cluster().toStdString() + "/kafka-1" + log),
                 test::readFile(cluster().toStdString() + "/kafka-3" + log));
        clickTab(u"overview"_s);
        QTRY_COMPARE(cells("orders-0"), u"880|880|880"_s);
        QVERIFY(shows(u"24 replicas"_s) && !shows(u"DATA LOSS"_s));
        open(cluster()); // a window that knows nothing of the repair
        key(Qt::Key_Z, Qt::ControlModifier);
        confirm(u"interrupted.question"_s);
        QVERIFY(test::filesIn(cluster().toStdString()) == before);
        QTRY_VERIFY(shows(u"DATA LOSS"_s));
    }

    void severalIncidentsHaveOneListAndEachStepPlansItsOwnCommand()
    {
        for (const std::size_t position : {100U, 101U, 102U}) { // besides the corrupt index
            flipBit(bench_->orders() + u"/00000000000000000554.log"_s, position);
        }
        open(bench_->demo());
        QCOMPARE(window().overview()->answer().problems().rows().size(), 2U);
        QCOMPARE(window().findChildren<QWidget*>(u"overview.steps"_s).size(), 1);
        const core::Step stop = ui::Checks::of(bench_->document()).assessment()->steps.at(0);
        QVERIFY(stop.kind == core::StepSpec::Stop);
        QCOMPARE(texts().filter(ui::localized(stop.inHeading)).size(), 1);
        for (const int number : {0, 1}) {
            const std::vector<const core::Step*> steps =
                core::repairSteps(*ui::Checks::of(bench_->document()).assessment(), core::isProblem);
            QCOMPARE(steps.size(), 2U);
            const core::Step& step = *steps[static_cast<std::size_t>(number)];
            test::chooseInMore(window(), u"Plan Only: "_s + ui::localized(step.text).left(20));
            QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
            if (step.repair->acceptLoss && !readyPlan()->way().acceptLoss) {
                click(u"plan.giveUp"_s);
                QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
            }
            // The window shows the loss of its plan for consent, so only the printed command needs a bound.
            const QString printed = QString::fromStdString(step.command.substr(0, step.command.find(" --backup")));
            QCOMPARE(QString::fromStdString(readyPlan()->plan()->command),
                     QString(printed).remove(QRegularExpression(u" --only-offsets \\S+"_s)));
            QCOMPARE(step.loses.empty(), number == 0);
            const QString lost = test::said(*readyPlan(), test::Band::Lost);
            QCOMPARE(lost.isEmpty(), number == 0);
            QVERIFY2(ui::localized(step.loses).endsWith(lost.section(u": "_s, 1)), qPrintable(lost));
            key(Qt::Key_0, Qt::ControlModifier);
        }
    }

    void aDeletedSegmentLeadsToAPlanThatTakesAReplica()
    {
        const QString copy = bench_->demo() + u"-deleted"_s;
        test::copyTree(test::fixture("account/deleted-segment") + "/deleted-segment/data", copy.toStdString());
        open(copy);
        QVERIFY(!shows(u"--replica"_s) && window().actions().action(u"repair.plan"_s)->isEnabled());
        click(u"verdict.primary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        QVERIFY(readyPlan()->page().button(ui::PlanChoice::AddCopy)->isVisible());
        QCOMPARE(readyPlan()->page().strips().places().size(), 1U);
        // Giving the gap up changes no file.
        const test::Files before = test::filesIn(copy.toStdString());
        acceptLoss();
        execute();
        QTRY_VERIFY(ui::Checks::of(bench_->document()).isAssessed() &&
                    !ui::Checks::of(bench_->document()).verdict().problem.severity);
        QVERIFY(test::filesIn(copy.toStdString()) == before);
    }

    void anInferredGapGetsTheWholePlan()
    {
        const QString copy = bench_->demo() + u"-inferred"_s;
        test::copyTree(test::fixture("account/pictured") + "/pictured/replica", copy.toStdString());
        QDir dir(copy + u"/orders-0"_s);
        for (const QString& file : dir.entryList({u"*7812.*"_s})) {
            QVERIFY(dir.remove(file));
        }
        open(dir.path());
        QVERIFY(ui::Checks::of(bench_->document()).assessment()->accounts.at(0).account.at({8000})->inferred);
        click(u"verdict.primary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        QVERIFY(readyPlan()->facts().planned.balance->fetchCommand.starts_with("scp "));
        const QString remains = test::said(*readyPlan(), test::Band::Remains);
        QVERIFY2(remains.contains(u"7,812 to 9,377") && remains.contains(u"not prove"), qPrintable(remains));
    }

    void aBackupRestoresWhatAllBrokersLack()
    {
        const QString log = u"/orders-1/00000000000000000000.log"_s;
        const std::string backup = bench_->demo().toStdString() + "-backup";
        test::copyTree(cluster().toStdString() + "/kafka-1", backup);
        const QStringList brokers{u"/kafka-1"_s, u"/kafka-2"_s, u"/kafka-3"_s};
        for (const QString& broker : brokers) {
            for (const std::size_t position : {100U, 101U, 102U}) {
                flipBit(cluster() + broker + log, position);
            }
        }
        open(cluster());
        click(u"verdict.primary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        ui::PlanView& plan = *readyPlan();
        QVERIFY(plan.page().button(ui::PlanChoice::AddCopy)->isVisible());
        test::dropOn(plan, backup + "/orders-1");
        execute();
        for (const QString& broker : brokers) {
            QCOMPARE(test::readFile((cluster() + broker + log).toStdString()),
                     test::readFile(backup + log.toStdString()));
        }
    }

    void aPartitionThatVanishedEverywhereTakesABackup()
    {
        const std::string backup = bench_->demo().toStdString() + "/../orders-1";
        test::copyTree(cluster().toStdString() + "/kafka-1/orders-1", backup);
        const QStringList dirs{u"/kafka-1/orders-1"_s, u"/kafka-2/orders-1"_s, u"/kafka-3/orders-1"_s};
        for (const QString& dir : dirs) {
            QVERIFY(QDir(cluster() + dir).removeRecursively());
        }
        open(cluster());
        click(u"verdict.primary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        ui::PlanView& plan = *readyPlan();
        QVERIFY(plan.page().button(ui::PlanChoice::AddCopy)->isVisible() &&
                !plan.page().button(ui::PlanChoice::AcceptLoss)->isVisible());
        test::dropOn(plan, backup);
        execute();
        for (const QString& dir : dirs) {
            QVERIFY(test::logsIn((cluster() + dir).toStdString()) == test::logsIn(backup));
        }
    }

    // Nobody has batch 1, only the backup has batch 3, and only the other brokers have batch 5.
    void givingUpAmongBrokersKeepsWhatABackupOrAPeerHas()
    {
        const QString log = u"/orders-1/00000000000000000000.log"_s;
        const QString backup = bench_->demo() + u"-backup"_s;
        test::copyTree(cluster().toStdString() + "/kafka-1", backup.toStdString());
        const test::ByteVector intact = test::readFile((backup + log).toStdString());
        std::vector<std::uint32_t> starts{0};
        while (starts.size() < 6) {
            starts.push_back(starts.back() + 12 + qFromBigEndian<quint32>(&intact.at(starts.back() + 8)));
        }
        const auto damage = [&](const QString& logDir, std::initializer_list<std::size_t> batches) {
            for (const std::size_t batch : batches) {
                for (const std::size_t position : {100U, 101U, 102U}) {
                    flipBit(logDir + log, starts[batch] + position);
                }
            }
        };
        damage(backup, {1, 5});
        damage(cluster() + u"/kafka-1"_s, {1, 3, 5});
        damage(cluster() + u"/kafka-2"_s, {1, 3});
        damage(cluster() + u"/kafka-3"_s, {1, 3});
        open(cluster());
        bench_->workspace().pages().planRepairOf({"kafka-1/orders-1"});
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        ui::PlanView& plan = *readyPlan();
        test::dropOn(plan, backup.toStdString() + "/orders-1");
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        QVERIFY(plan.page().button(ui::PlanChoice::AcceptLoss)->isVisible());
        plan.page().button(ui::PlanChoice::AcceptLoss)->click();
        execute();
        test::ByteVector rest = intact;
        rest.erase(rest.begin() + starts[1], rest.begin() + starts[2]);
        for (const QString& broker : {u"/kafka-1"_s, u"/kafka-2"_s, u"/kafka-3"_s}) {
            test::ByteVector now;
            for (const auto& segment : test::logsIn((cluster() + broker).toStdString() + "/orders-1")) {
                now.insert(now.end(), segment.second.begin(), segment.second.end());
            }
            QVERIFY2(now == rest, qPrintable(broker));
        }
    }

    void aCopyThatIsOpenIsOffered()
    {
        const std::string folder = bench_->demo().toStdString() + "-both";
        test::copyTree(test::fixture("account/pictured") + "/pictured", folder);
        open(QString::fromStdString(folder));
        bench_->document().openPartition(u"data/orders-0"_s);
        settle();
        key(Qt::Key_F12);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        click(u"plan.useReplica"_s);
        execute();
        QVERIFY(test::logsIn(folder + "/data/orders-0") == test::logsIn(folder + "/replica/orders-0"));
    }

    void aRebuildOpensTheCaseOnlyToReloadIt()
    {
        const auto work = [] { return QList{core::casesOpened.exchange(0), core::assessmentsMade.exchange(0)}; };
        work();
        open(bench_->orders());
        QCOMPARE(work(), (QList<std::size_t>{1, 2})); // the check, and the rehearsal on its overlay
        click(u"verdict.primary"_s);
        QTRY_VERIFY(window().isLoaded() && !ui::Checks::of(bench_->document()).verdict().problem.severity);
        // The plan on its overlay, the rebuilt segment for the follow-up, and the files as they are now.
        QCOMPARE(work(), (QList<std::size_t>{1, 3}));
        QVERIFY(texts().contains(u"Files changed"_s) && !texts().contains(u"Read-only"_s));
    }

    void theOtherProblemsOfTheCaseOutliveARebuild()
    {
        const QTemporaryDir folder;
        const std::string logDir = folder.path().toStdString() + "/data";
        test::copyTree(test::fixture("ticket/will-start") + "/will-start/data", logDir);
        open(QString::fromStdString(logDir));
        bench_->document().openPartition(u"prod.payments.ledger.tx-0"_s);
        settle();
        clickTab(u"health"_s);
        click(u"verdict.primary"_s);
        QTRY_VERIFY(window().isLoaded() && !ui::Checks::of(bench_->document()).verdict().problem.severity);
        settle();

        const std::vector<ui::CaseProblem> problems = ui::Checks::of(bench_->document()).caseProblems();
        QCOMPARE(problems.size(), std::size_t{1});
        QCOMPARE(problems.front().holds.state(), core::StartState::Unsafe);
        QVERIFY(problems.front().partitions.contains("prod.iot.live-gps-0"));
        const QString bar = window().findChild<ui::VerdictBar*>()->accessibleName();
        QVERIFY2(bar.contains(u"will not start") && bar.contains(u"Do not start broker"), qPrintable(bar));
    }

    /// A real broker takes the whole log directory offline for one malformed leader epoch checkpoint.
    void aHealthyPartitionDoesNotSpeakForItsBroker()
    {
        const QTemporaryDir folder;
        const std::string logDir = folder.path().toStdString() + "/data";
        test::copyTree(test::fixture("drills/healthy") + "/kafka-1", logDir);
        test::writeFile(logDir + "/payments-0/leader-epoch-checkpoint", test::ofText("garbage\n"));
        const auto startInBar = [this] { return window().findChild<ui::VerdictBar*>()->words().start.headline; };

        open(QString::fromStdString(logDir + "/orders-0"));
        QTRY_COMPARE(startInBar(), u"This log will load"_s);

        open(QString::fromStdString(logDir));
        bench_->document().openPartition(u"orders-0"_s);
        settle();
        QTRY_COMPARE(startInBar(), u"Do not start broker 1 yet."_s);
    }

    void theWindowFollowsARenamedDirectory_data()
    {
        QTest::addColumn<QString>("given");
        QTest::newRow("log dir") << QString();
        QTest::newRow("partition") << u"/prices-0_old/"_s;
    }

    void theWindowFollowsARenamedDirectory()
    {
        QFETCH(QString, given);
        QVERIFY(QDir(bench_->demo()).rename(u"prices-0"_s, u"prices-0_old"_s));
        open(bench_->demo() + given);
        if (given.isEmpty()) {
            QVERIFY(bench_->program().recent().entries().front().problem);
            bench_->document().openPartition(u"prices-0_old"_s);
            settle();
        }
        key(Qt::Key_F12);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        const ui::PlanView& plan = *readyPlan();
        test::entryOfPlan(plan, u"Show Bytes"_s)->trigger();
        QTRY_VERIFY(!plan.bytes().view().message().isEmpty());
        const QString preview = plan.bytes().view().message();
        execute();
        settle();
        QCOMPARE(bench_->document().place(), u"prices-0"_s);
        QCOMPARE(plan.state(), ui::PlanView::State::Done);
        QVERIFY2(preview.contains(u"whole directory"), qPrintable(preview));
        // The rest of the log dir was not checked again.
        QCOMPARE(bench_->program().recent().entries().front().problem.has_value(), !given.isEmpty());
        key(Qt::Key_Z, Qt::ControlModifier);
        confirm(u"interrupted.question"_s);
        QCOMPARE(bench_->document().place(), u"prices-0_old"_s);
        key(Qt::Key_Left, Qt::AltModifier);
        QVERIFY(bench_->document().stage() != ui::Document::Stage::Failed);
    }

    void anIntactReplicaDoesNotSpeakForAnAbsentOne()
    {
        QVERIFY(QDir(cluster() + u"/kafka-2/payments-1"_s).removeRecursively());
        open(cluster());
        bench_->document().openPartition(u"kafka-3/payments-1"_s);
        settle();
        QVERIFY(shows(u"No problems found in %1"_s.arg(bench_->document().scopeTitle())));
        clickTab(u"replicas"_s);
        QVERIFY(window().verdictBar()->words().look < ui::Look::Ok && !shows(u"No problems found"_s));
    }

    void aRepairedRootFileCountsAsAChange()
    {
        test::writeFile(bench_->demo().toStdString() + "/replication-offset-checkpoint", test::ByteVector(3));
        QVERIFY(QDir(bench_->orders()).removeRecursively()); // its index would be repaired too
        open(bench_->demo());
        key(Qt::Key_F12);
        execute();
        settle();
        QVERIFY(texts().contains(u"Files changed"_s));
    }

    void noPageOpensTheCaseAgain()
    {
        open(cluster());
        core::casesOpened = 0;
        for (const QString& place : {u"kafka-2/orders-0"_s, u"kafka-1/orders-1"_s, QString()}) {
            bench_->document().openPartition(place);
            settle();
            for (const QString& page : {u"disk"_s, u"move"_s, u"compare"_s}) {
                bench_->workspace().showPage(page);
                settle();
            }
            window().explain(
                u"WARN Found a corrupted index file corresponding to log file /data/orders-0/00000000000000000000.log"_s);
            QTRY_VERIFY(ui::Jobs::of(bench_->document()).titled().empty() && bench_->document().hasSettings());
            QVERIFY(ui::reportOf(ui::reportSourceOf(bench_->document(), {}), {}));
        }
        QCOMPARE(core::casesOpened.load(), 0U);
    }

    void aReplicaShowsItsPartOfTheCase()
    {
        open(cluster());
        const core::CaseIncident incident = ui::Checks::of(bench_->document()).assessment()->incidents.front();
        core::assessmentsMade = 0;
        for (const QString& replica : {u"kafka-1/orders-0"_s, u"kafka-2/orders-0"_s}) {
            bench_->document().openPartition(replica);
            settle();
            QCOMPARE(ui::Checks::of(bench_->document()).findings().back().dir, "orders-0");
            for (const QString& page : {u"health"_s, u"startup"_s}) {
                clickTab(page);
                QVERIFY(texts().contains(ui::localized(incident.title)));
                QCOMPARE(window().verdictBar()->words().look, ui::Look::Loss);
            }
        }
        bench_->document().openPartition(u"kafka-3/payments-1"_s);
        settle();
        QCOMPARE(ui::Checks::of(bench_->document()).verdict().problem.rating, core::Rating::Healthy);
        QCOMPARE(bench_->program().recent().entries().front().problem->rating, core::Rating::Loss);
        key(Qt::Key_0, Qt::ControlModifier);
        QCOMPARE(core::assessmentsMade.load(), 0U);
        key(Qt::Key_F12);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
    }

    void aPartHasTheFindingsOfItsOwnCheck()
    {
        open(cluster());
        const auto said = [this] {
            QStringList all{ui::localized(ui::Checks::of(bench_->document()).verdict().startup.headline)};
            for (const core::Finding& each : ui::Checks::of(bench_->document()).findings()) {
                all << QString::fromStdString(core::joinPath(each.dir, each.file)) + ui::localized(each.sentence);
            }
            return all;
        };
        for (const QString& replica : {u"kafka-1/orders-0"_s, u"kafka-3/orders-0"_s, u"kafka-2/payments-1"_s}) {
            bench_->document().openPartition(replica);
            settle();
            QVERIFY(ui::Checks::of(bench_->document()).usesCaseAssessment());
            const QStringList part = said();
            ui::Checks::of(bench_->document()).start();
            settle();
            QVERIFY(!ui::Checks::of(bench_->document()).usesCaseAssessment());
            QCOMPARE(part, said());
        }
    }

    void aClickOnTheSelectedFindingSelectsItAgain()
    {
        flipBit(bench_->orders() + u"/00000000000000000554.index"_s, 7); // a single problem has no list
        open(bench_->orders());
        ui::SelectionModel& selection = bench_->workspace().selection();
        const QString file = selection.current().file;
        selection.select({.file = u"00000000000000000000.log"_s});
        const ui::RowTable* const list = &window().findChild<ui::HealthView*>()->problems().table();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(list->currentIndex()).center());
        QCOMPARE(selection.current().file, file);
    }

    void aPlanKeepsToTheSelectedPartitions()
    {
        open(cluster());
        for (const std::string other : {"orders-1", "orders-0"}) {
            clickTab(u"overview"_s);
            tree().clearSelection();
            for (const std::string& name : {std::string("orders-2"), other}) {
                const QRect area = tree().visualRect(test::partitionRow(list(), name));
                QTest::mouseClick(tree().viewport(), Qt::LeftButton, Qt::ControlModifier, area.center());
            }
            settle();
            key(Qt::Key_F12);
            QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
            QCOMPARE(readyPlan()->facts().subject, other == "orders-0" ? u"orders-0"_s : u"orders-1 and orders-2"_s);
            QCOMPARE(readyPlan()->plan()->steps.empty(), other != "orders-0");
            for (const core::PlanStep& step : readyPlan()->plan()->steps) {
                QVERIFY2(step.file.empty() || step.path().find("payments") == std::string::npos, step.path().c_str());
            }
        }
    }

    void aPlanFollowsTheScope()
    {
        open(cluster());
        choose(u"topic"_s, u"orders"_s);
        key(Qt::Key_F12);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        QVERIFY(readyPlan()->plan()->command.find("--partition orders-0") != std::string::npos);
        choose(u"topic"_s, u"All topics"_s);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        QVERIFY(readyPlan()->plan()->command.find("--partition") == std::string::npos);
        clickTab(u"overview"_s);
        choose(u"topic"_s, u"__consumer_offsets"_s);
        QTRY_VERIFY(!window().actions().action(u"repair.plan"_s)->isEnabled());
    }

    void aRefusedUndoSaysWhyWithoutAsking()
    {
        open(bench_->orders());
        click(u"verdict.primary"_s);
        QTRY_VERIFY(window().isLoaded() && !ui::Checks::of(bench_->document()).verdict().problem.severity);
        flipBit(bench_->orders() + u"/00000000000000001700.index"_s, 7);
        open(bench_->orders());
        key(Qt::Key_Z, Qt::ControlModifier);
        QTRY_VERIFY(window().findChild<ui::HistoryDialog*>() != nullptr);
        const auto* const history = window().findChild<ui::HistoryDialog*>();
        QTRY_VERIFY2(history->reason().contains(u"00000000000000001700.index"), qPrintable(history->reason()));
        QVERIFY(!history->undoButton()->isEnabled());
        QVERIFY(window().findChild<QMessageBox*>() == nullptr);
    }

    void aStepRepairsOneOfSeveralLogDirs()
    {
        test::writeFile(cluster().toStdString() + "/kafka-2/replication-offset-checkpoint",
                        test::ByteVector(4, std::byte{'x'}));
        open(cluster());
        QCOMPARE(texts().filter(u"Click <b>Plan repair</b>"_s).size(), 2); // the first plan only restores the records
        const core::Step& last =
            *core::repairSteps(*ui::Checks::of(bench_->document()).assessment(), core::isProblem).back();
        test::chooseInMore(window(), u"Plan Only: "_s + ui::localized(last.text).left(20));
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        QCOMPARE(std::ranges::count(readyPlan()->plan()->steps, "kafka-2/replication-offset-checkpoint",
                                    &core::PlanStep::path),
                 1);
    }

    void theEndOfTheCheckKeepsTheSelection_data()
    {
        QTest::addColumn<bool>("corrupt");
        QTest::newRow("the same replicas") << false;
        QTest::newRow("a better replica") << true;
    }

    void theEndOfTheCheckKeepsTheSelection()
    {
        QFETCH(bool, corrupt);
        if (corrupt) {
            flipBit(cluster() + u"/kafka-1/orders-1/00000000000000000000.log"_s, 100);
        }
        open(cluster());
        ui::Document& document = bench_->document();
        const auto checked = ui::Checks::of(document).caseAssessment();
        ui::DocumentProbe::setCaseAssessment(document, nullptr); // as while it runs
        choose(u"topic"_s, u"orders"_s);
        key(Qt::Key_2, Qt::ControlModifier);
        bench_->workspace().pages().filterLog(u"offset = 100"_s);
        settle();
        const auto* const page = window().findChild<ui::LogView*>();
        QTRY_COMPARE(page->model().rowCount(), 3);
        QTest::mouseClick(page->table()->viewport(), Qt::LeftButton, {},
                          page->table()->visualRect(page->model().index(1, ui::RecordListModel::Key)).center());
        QCOMPARE(bench_->workspace().selection().current().dir, u"kafka-1/orders-1"_s);
        const QSignalSpy resets(&page->model(), &QAbstractItemModel::modelReset);

        ui::DocumentProbe::setCaseAssessment(
            document, std::make_shared<const ui::ShownAssessment>(static_cast<const core::Assessment&>(*checked)));
        QTRY_VERIFY(document.findChildren<ui::JobHandle*>().isEmpty() && window().isLoaded());
        QCOMPARE(resets.isEmpty(), !corrupt);
        QTRY_COMPARE(page->table()->currentIndex().row(), 1);
        QCOMPARE(bench_->workspace().selection().current().dir,
                 corrupt ? u"kafka-2/orders-1"_s : u"kafka-1/orders-1"_s);
    }

    void aRecordSelectedWhileTheReplicaChangesStays()
    {
        open(cluster());
        choose(u"topic"_s, u"orders"_s);
        bench_->workspace().pages().filterLog(u"offset = 100"_s);
        settle();
        const auto* const page = window().findChild<ui::LogView*>();
        QTRY_COMPARE(page->model().rowCount(), 3);
        ui::SelectionModel& selection = bench_->workspace().selection();
        const ui::Selection later = page->model().at(2).selection;
        selection.select(page->model().at(1).selection);
        emit ui::ScopeRecords::of(bench_->document()).replicasChanged();
        selection.select(later);
        QTRY_VERIFY(ui::Jobs::of(bench_->document()).titled().empty() && window().isLoaded());
        QVERIFY(selection.current() == later);
    }

    void recordsComeFromAnIntactReplica()
    {
        flipBit(cluster() + u"/kafka-1/orders-1/00000000000000000000.log"_s, 100);
        open(cluster());
        choose(u"topic"_s, u"orders"_s);
        key(Qt::Key_2, Qt::ControlModifier);
        const auto* const page = window().findChild<ui::LogView*>();
        QCOMPARE(page->table()->currentIndex().row(), 0);
        QVERIFY(bench_->workspace().selection().current().offset == core::Offset{0});
        bench_->workspace().pages().filterLog(u"offset = 0"_s);
        settle();
        QTRY_COMPARE(page->model().rowCount(), 3);
        const QModelIndex partition = page->model().index(1, ui::RecordListModel::Partition);
        QCOMPARE(partition.data().toString(), u"1"_s);
        QVERIFY(partition.data(Qt::ToolTipRole).toString().contains(u"orders-1 (Broker 2)"));
        QCOMPARE(page->model().at(1).selection.dir, u"kafka-2/orders-1"_s);

        bench_->workspace().selection().visit(u"kafka-1/orders-1"_s, {}, u"log"_s);
        settle();
        QTRY_VERIFY(page->model().intactOffer(0).contains(u"Broker 2"));
        const QRect cell = page->table()->visualRect(page->model().index(0, ui::RecordListModel::Value));
        QTest::mouseClick(page->table()->viewport(), Qt::LeftButton, {}, {cell.right() - 20, cell.center().y()});
        settle();
        QCOMPARE(bench_->document().place(), u"kafka-2/orders-1"_s);
        QVERIFY(bench_->workspace().page() == u"log" && page->model().at(0).problem.empty());
    }

    void compareNamesTheBrokers()
    {
        open(cluster());
        click(u"incident.place"_s);
        key(Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
        auto* const page = window().findChild<ui::CompareView*>();
        const auto names = [page] {
            const auto& [left, right] = page->diff().difference()->input().sides;
            return core::english(left.name) + " and " + core::english(right.name);
        };
        QCOMPARE(names(), "Broker 1 and Broker 3");
        QTest::keyClick(page->findChild<QComboBox*>(), Qt::Key_Up);
        settle();
        QCOMPARE(names(), "Broker 1 and Broker 2");
    }

    void compareShowsAHoleThatBothHave()
    {
        const QString copy = bench_->demo() + u"-copy"_s;
        for (const QString& name : QDir(bench_->orders()).entryList({u"00000000000000000554.*"_s})) {
            QVERIFY(QFile::remove(bench_->orders() + u'/' + name));
        }
        test::copyTree(bench_->orders().toStdString(), copy.toStdString());
        bench_->open({});
        window().open(bench_->orders());
        window().compareWith(copy);
        settle();
        QTRY_VERIFY(window().findChild<ui::CompareView*>()->panel().remarks().contains(u"Both lack offsets 554 to "));
    }

    void aBrokerThatCannotBeDetectedGetsNoTick()
    {
        const QString lone = bench_->demo() + u"-lone/orders-0"_s;
        QVERIFY(QDir().mkpath(bench_->demo() + u"-lone"_s));
        test::copyTree(bench_->orders().toStdString(), lone.toStdString());
        open(lone);
        key(Qt::Key_F12);
        QTRY_VERIFY_WITH_TIMEOUT(readyPlan() != nullptr, 20'000);
        const ui::PlanStatement note = test::bandOf(*readyPlan(), test::Band::Note);
        QVERIFY2(note.text.endsWith(u"cannot be detected.") && note.look == ui::Look::Info, qPrintable(note.text));
    }

    void compareWithoutAPeerSaysWhatBIs()
    {
        open(bench_->orders());
        key(Qt::Key_D, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(texts().contains(u"Compare with"_s));
    }

    void asOfFollowsGoTo()
    {
        open(cluster() + u"/kafka-3/__cluster_metadata-0"_s);
        clickTab(u"content"_s);
        type(u"25"_s);
        QCOMPARE(bench_->workspace().page(), u"content"_s);
        QTRY_VERIFY(std::ranges::count(bench_->workspace().view(u"content"_s)->findChildren<QLineEdit*>(), u"25"_s,
                                       &QLineEdit::text) == 1);
    }

    void linksFollowTheTheme()
    {
        open(bench_->orders());
        QLabel link(u"<a href=\"x\">a link</a>"_s, &window());
        link.setTextFormat(Qt::RichText);
        link.show();
        const auto inks = [&link](const QColor& colour) {
            link.grab();
            return link.findChild<QTextDocument*>()->begin().begin().fragment().charFormat().foreground() == colour;
        };
        QVERIFY(inks(link.palette().color(QPalette::Link)));
        const QColor light = link.palette().color(QPalette::Link);
        window().actions().action(u"view.theme.dark"_s)->trigger();
        QTRY_VERIFY(link.palette().color(QPalette::Link) != light && inks(link.palette().color(QPalette::Link)));
    }

    void aStepOfOneReplicaOpensItsPlan()
    {
        const QString copy = bench_->demo() + u"-flipped"_s;
        test::copyTree(test::fixture("situations/31-one-damage-among-fifty-empty-partitions"), copy.toStdString());
        open(copy);
        click(u"verdict.primary"_s);
        const auto* const plan = window().findChild<ui::PlanView*>();
        QTRY_VERIFY_WITH_TIMEOUT(plan != nullptr && plan->state() == ui::PlanView::State::Ready, 20'000);
        QVERIFY2(plan->plan()->command.find("--restore-bits") != std::string::npos, plan->plan()->command.c_str());
    }

    void aStepChecksAgain()
    {
        const QString copy = bench_->demo() + u"-unproven"_s;
        test::copyTree(test::fixture("situations/31-one-damage-among-fifty-empty-partitions"), copy.toStdString());
        QVERIFY(QDir(copy).mkdir(u"kafka-logs/lost+found"_s)); // a fix by hand, which ends with a check
        open(copy);
        QVERIFY(QDir(copy).rename(u"kafka-logs/lost+found"_s, u"kafka-logs/old_copy"_s));
        click(u"step.check"_s);
        QTRY_VERIFY(shows(u"old_copy"_s) && shows(u"FATAL"_s));
        const ui::ProblemList& problems = window().overview()->answer().problems();
        QVERIFY(problems.rows().size() >= 2);
        const QString proof = ui::localized(ui::Checks::of(bench_->document()).assessment()->incidents.at(1).why.at(0));
        QVERIFY(!shows(proof));
        problems.table().setFocus();
        key(Qt::Key_Down);
        QVERIFY(shows(proof) && problems.currentRow() == 1);
    }

    void theBreadcrumbNarrowsAndBackRetraces()
    {
        open(cluster());
        const auto checked = ui::Checks::of(bench_->document()).assessment();
        choose(u"broker"_s, u"Broker 3"_s);
        QCOMPARE(list().model().states()->brokers().at(0).name, u"Broker 3"_s);
        QCOMPARE(list().model().cellColumns(), 0);
        QVERIFY(shows(u" in this case"_s) && !shows(u"DATA LOSS"_s));
        choose(u"topic"_s, u"payments"_s);
        QCOMPARE(list().model().rowCount(tree().currentIndex()), 2);
        choose(u"partition"_s, u"Partition 0"_s);
        QCOMPARE(bench_->document().place(), u"kafka-3/payments-0"_s);
        clickTab(u"indexes"_s);
        choose(u"broker"_s, u"Broker 2"_s);
        QCOMPARE(bench_->workspace().page(), u"indexes"_s);
        QCOMPARE(window().windowTitle(), u"payments-0 (Broker 2) in demo-cluster – Seglens"_s);
        for (int i = 0; i < 3; ++i) {
            key(Qt::Key_Left, Qt::AltModifier);
        }
        QCOMPARE(bench_->document().scopeTitle(), u"payments (Broker 3)"_s);
        key(Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(bench_->document().scope().topic, std::string());
        click(u"verdict.incidents"_s);
        QVERIFY(bench_->document().scope() == ui::Scope{} && shows(u"DATA LOSS"_s));
        QVERIFY(ui::Checks::of(bench_->document()).assessment() == checked); // nothing was checked again
    }

    void theCellsAndTheIncidentOpenReplicas()
    {
        open(cluster());
        tree().setFocus();
        key(Qt::Key_Down);
        key(Qt::Key_Right);
        key(Qt::Key_Right);
        key(Qt::Key_Return);
        QCOMPARE(bench_->document().place(), u"kafka-2/orders-0"_s);
        click(u"crumb.case"_s);
        test::chooseInMore(window(), u"Show the Replicas"_s);
        settle();
        QCOMPARE(bench_->workspace().page(), u"replicas"_s);
        key(Qt::Key_0, Qt::ControlModifier);
        click(u"incident.place"_s);
        QCOMPARE(bench_->document().place(), u"kafka-1/orders-0"_s);
        QCOMPARE(bench_->workspace().selection().current().finding, u"replica-incomplete"_s);
        QVERIFY(bench_->workspace().selection().current().pos > 0); // at the incomplete batch
        type(u"payments-1"_s);
        QCOMPARE(bench_->document().place(), u"kafka-1/payments-1"_s);
        type(u"orde"_s);
        QCOMPARE(list().currentTopic()->name, u"orders"_s);
        const QPoint place = tree().visualRect(test::partitionRow(list(), "orders-0")).center();
        QContextMenuEvent menu(QContextMenuEvent::Mouse, place, place);
        QCoreApplication::sendEvent(tree().viewport(), &menu);
        chooseInMenu(u"Groups"_s);
        QVERIFY(bench_->document().title() == u"orders-0" && bench_->workspace().page() == u"groups");
    }

    void replicasOfACaseAreThoseOfItsWorstPartition()
    {
        bench_->open({});
        window().open(cluster());
        window().showPage(u"replicas"_s);
        QTRY_COMPARE_WITH_TIMEOUT(bench_->workspace().page(), u"replicas"_s, 20'000);
        QCOMPARE(bench_->document().title(), u"orders-0"_s);
    }

    void healthyPartitionsFold()
    {
        open(QString::fromStdString(test::fixture("situations/31-one-damage-among-fifty-empty-partitions")));
        QCOMPARE(list().model().index(0, 0).data().toString(), u"orders"_s);
        const QModelIndex folded = list().model().indexOf("__consumer_offsets");
        QVERIFY(!tree().isExpanded(folded));
        QCOMPARE(list().model().rowCount(folded), 50);
        QTest::keyClicks(&tree(), u"-"_s);
        QTest::keyClicks(&list().searchField(), u"4"_s);
        QCOMPARE(list().model().rowCount(list().model().indexOf("__consumer_offsets")), 11);
    }

    void groupsAndTopicsFollowTheScope()
    {
        open(cluster());
        clickTab(u"groups"_s);
        // (880 - 310) + (140 - 100), by the replica that reaches furthest
        QVERIFY2(sheetRows(u"groups"_s).contains(u"warehouse|simple|Empty||3|610|20"),
                 qPrintable(sheetRows(u"groups"_s)));
        choose(u"topic"_s, u"payments"_s);
        QVERIFY(sheetRows(u"groups"_s).startsWith(u"audit|") && !sheetRows(u"groups"_s).contains(u"warehouse"));
        auto* const offsets = bench_->workspace().view(u"groups"_s)->findChild<QTableView*>(u"offsets"_s);
        offsets->setFocus();
        offsets->setCurrentIndex(offsets->model()->index(0, 0));
        key(Qt::Key_Return);
        QVERIFY(bench_->document().title() == u"payments-0" && bench_->workspace().page() == u"log");
        key(Qt::Key_Left, Qt::AltModifier);
        clickTab(u"overview"_s);
        const core::TopicTotal& topic = window().overview()->topics().currentTopic()->total;
        QVERIFY(topic.name == "payments");
        QCOMPARE(topic.partitions.size(), 2U);
        QCOMPARE(topic.partitions.front().replicas, 3U);
    }

    void aLogDirListsItsOpenTransactions()
    {
        open(bench_->demo());
        key(Qt::Key_5, Qt::ControlModifier);
        QVERIFY2(sheetRows(u"open"_s).startsWith(u"orders-0|3,366|"), qPrintable(sheetRows(u"open"_s)));
        QVERIFY(sheetRows(u"open"_s).contains(u"refunds-1"));
        choose(u"topic"_s, u"prices"_s);
        QVERIFY(shows(u"No open transactions."_s));
    }

    void clusterEventsAreSentences()
    {
        open(cluster() + u"/kafka-3/__cluster_metadata-0"_s);
        clickTab(u"content"_s);
        QString events;
        for (const core::SheetRow& event : window().findChild<ui::SheetView*>()->sheet().tables.back().rows) {
            events += ui::localized(core::cell::asText(event.cells.back()));
        }
        QVERIFY2(events.contains(u"Topic orders was created") && events.contains(u"Broker 2 began a controlled") &&
                     events.contains(u"Broker 2 was unfenced"),
                 qPrintable(events));
    }

    void findSearchesTheCase()
    {
        open(cluster());
        type(u"key:A-14140"_s); // the last order, which only broker 3 has
        settle();
        const ui::RecordListModel& found = window().findChild<ui::LogView*>()->model();
        QCOMPARE(found.rowCount(), 1);
        QVERIFY2(row(found, 0).contains(u"orders-0 (Broker 3)|879|"), qPrintable(row(found, 0)));
        QCOMPARE(bench_->workspace().selection().current().dir, u"kafka-3/orders-0"_s);
        QVERIFY(bench_->workspace().selection().current().offset == core::Offset{879});
        choose(u"broker"_s, u"Broker 1"_s);
        settle();
        QVERIFY(window().findChild<ui::LogView*>()->countText().startsWith(u"0 matches"));
    }

    void aBundleOfLogsOpensAndTakesFiles()
    {
        const QTemporaryDir logs; // a drop would replace the demo's own
        std::filesystem::copy((cluster() + u"/logs"_s).toStdString(), logs.path().toStdString(),
                              std::filesystem::copy_options::recursive);
        open(logs.path());
        QVERIFY(shows(u"seglens check LOG_DIR"_s) && !tree().isVisible());
        QVERIFY(showsEvents());
        QMimeData dropped;
        dropped.setUrls(
            {QUrl::fromLocalFile(cluster() + u"/kafka-1"_s), QUrl::fromLocalFile(cluster() + u"/kafka-3"_s)});
        QDragEnterEvent enter({9, 9}, Qt::LinkAction, &dropped, {}, {});
        QDropEvent drop({9, 9}, Qt::LinkAction, &dropped, {}, {});
        QCoreApplication::sendEvent(&window(), &enter);
        QCoreApplication::sendEvent(&window(), &drop);
        window().findChild<QMessageBox*>(u"drop.question"_s)->defaultButton()->click();
        QApplication::setActiveWindow(&window());
        settle();
        QCOMPARE(cells("orders-0"), u"680|880"_s);
        QVERIFY(!bench_->document().subject()->evidence().stories.empty());
    }

    void aLogIsAddedToALogDir()
    {
        open(cluster() + u"/kafka-3"_s);
        QVERIFY(!showsEvents());
        key(Qt::Key_A, Qt::ControlModifier | Qt::ShiftModifier);
        auto* const dialog = window().findChild<QFileDialog*>();
        QVERIFY(dialog != nullptr);
        dialog->hide();
        emit dialog->filesSelected({cluster() + u"/logs/broker-3/server.log"_s});
        settle();
        QVERIFY(shows(u"Also read server.log"_s));
        QCOMPARE(bench_->document().subject()->evidence().stories.size(), 1U);
    }

    void aRootFileLeadsToItsBytes()
    {
        test::writeFile(bench_->demo().toStdString() + "/replication-offset-checkpoint",
                        test::ByteVector(3, std::byte{'x'}));
        open(bench_->demo());
        test::chooseInMore(window(), u"List All Findings"_s);
        QVERIFY(shows(u"ck-malformed"_s));
        click(u"incident.place"_s);
        QCOMPARE(bench_->workspace().selection().current().file, u"replication-offset-checkpoint"_s);
        QVERIFY(window().layoutOfDocks().isShown(u"bytes"_s));
    }

    void aPartitionOpensOnItsOwnDamage()
    {
        QVERIFY(QDir(bench_->demo()).mkdir(u"lost+found"_s));
        open(bench_->orders());
        QCOMPARE(bench_->workspace().selection().current().file, u"00000000000000001700.index"_s);
    }

    void theStartPageLeadsToTheDemoCluster()
    {
        bench_->open({});
        QTRY_VERIFY(window().actions().action(u"file.demoCluster"_s)->isEnabled());
        click(u"start.cluster"_s);
        QTRY_VERIFY_WITH_TIMEOUT(shows(u"3 crashed brokers"_s), 20'000);
    }

    void theViewMenuFitsASmallScreen()
    {
        open(bench_->orders());
        QVERIFY(window().findChild<QMenu*>(u"menu.view"_s)->actions().size() <= 26);
    }
};

QTEST_MAIN(TestCaseWindow)
#include "tst_case.moc"
