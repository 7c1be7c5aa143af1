// A backup that was added to a plan counts in the bar and in the report, whose commands are then followed.

#include <QDir>
#include <QFileDialog>

#include <fstream>

#include "core/case/open_case.h"
#include "core/report/ticket/report_page.h"
#include "tests/support/paths.h"
#include "tests/ui/plan/repair_case.h"
#include "tests/ui/run_program.h"
#include "ui/plan/plan_table.h"
#include "ui/report/report_work.h"
#include "ui/widgets/banner.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

namespace {

QString markdownOf(const ui::ReportSource& source)
{
    const core::Report made = ui::reportOf(source, {}).value();
    return QString::fromStdString(core::markdownPage(core::blocksOf(made, ui::reportLanguage(u"en"_s))));
}

void followRepairsOf(const QString& report, const QString& folder)
{
    const QStringList repairs = report.split(u'\n').filter(u"seglens repair "_s);
    QVERIFY(!repairs.isEmpty());
    for (const QString& command : repairs) {
        const QString script = uR"(cd "$0" && PATH="$1/bin:$PATH" && %1 --yes)"_s.arg(command);
        const test::ProgramRun run =
            test::runProgram(u"sh"_s, {u"-c"_s, script, folder, QString::fromStdString(test::buildDir())});
        QVERIFY2(run.exitCode == 0 || run.exitCode == 1, qPrintable(command + run.output)); // 1: problems remain
    }
}

/// A crash has destroyed the end of orders-0. The backup has orders-1 and orders-2, which were damaged later.
class BrokerWithBackup {
public:
    BrokerWithBackup()
    {
        test::copyTree(test::fixture("known/lossless-discards") + "/lossless-discards/data", path("data"));
        std::filesystem::create_directory(path("backup"));
        for (const std::string partition : {"orders-1", "orders-2"}) {
            test::copyTree(path("data/" + partition), path("backup/" + partition));
        }

        const std::string log = path("data/orders-1/00000000000000003150.log");
        test::ByteVector bytes = test::readFile(log);
        std::fill_n(bytes.begin() + 601'196, 400, std::byte{0}); // in the batch of the 30 records 5640 to 5669
        test::writeFile(log, bytes);
        removeSegment("data", "4410"); // the next one begins at 7770
    }

    std::string path(const std::string& name) const { return temporary_.path().toStdString() + "/" + name; }

    void removeSegment(const std::string& folder, const std::string& base) const
    {
        QDir dir(QString::fromStdString(path(folder + "/orders-2")));
        for (const QString& file : dir.entryList({u"*0%1.*"_s.arg(QString::fromStdString(base))})) {
            QVERIFY(dir.remove(file));
        }
    }

    void open(const std::vector<std::string>& evidence = {})
    {
        shown_.reset();
        shown_ = std::make_unique<test::ShownWindow>(path("data"), path("journals"));
        waitForAnswer();
        for (const std::string& file : evidence) {
            shown_->window->addPaths({QString::fromStdString(path(file))});
            waitForAnswer();
        }
    }

    ui::MainWindow& window() const { return *shown_->window; }
    QStringList openPaths() const { return shown_->document().paths(); }

    void goOnNextDayIn(const QString& partition) const
    {
        shown_->workspace().closePage(u"plan"_s);
        shown_->document().openPartition(partition);
        waitForAnswer();
        shown_->window->closePath();
        shown_->window->reopen(QString::fromStdString(path("data")));
        QTRY_VERIFY_WITH_TIMEOUT(shown_->isReady() && shown_->document().place() == partition, 90'000);
        waitForAnswer();
    }

    ui::PlanView& plan() const
    {
        if (shown_->view<ui::PlanView>("plan") == nullptr) {
            shown_->workspace().pages().planFix();
        }
        waitForAnswer();
        return *shown_->view<ui::PlanView>("plan");
    }

    void addToPlan(const std::string& copy) const
    {
        test::dropOn(plan(), path(copy));
        waitForAnswer();
    }

    void addByMenuIn(const QString& partition, const std::string& copy) const
    {
        shown_->document().openPartition(partition);
        waitForAnswer();
        shown_->window->actions().action(u"file.addBackup.folder"_s)->trigger();
        auto* const dialog = shown_->window->findChild<QFileDialog*>();
        emit dialog->filesSelected({QString::fromStdString(path(copy))});
        dialog->close();
        waitForAnswer();
        QCOMPARE(shown_->workspace().page(), u"plan"_s);
    }

    QString headline() const
    {
        shown_->workspace().showPage(u"overview"_s);
        waitForAnswer();
        return shown_->window->findChild<ui::VerdictBar*>()->words().headline;
    }

    QString report() const
    {
        return markdownOf(ui::reportSourceOf(shown_->document(), {.backupRoot = path("journals")}));
    }

    void followRepairs()
    {
        const QString written = report();
        shown_.reset();
        followRepairsOf(written, temporary_.path());
    }

    bool isLikeBackup(const std::string& partition) const
    {
        return test::logsIn(path("data/" + partition)) == test::logsIn(path("backup/" + partition));
    }

private:
    void waitForAnswer() const
    {
        int quiet = 0;
        const auto isDone = [this] { return shown_->isReady() && ui::Checks::of(shown_->document()).isAssessed(); };
        QVERIFY(QTest::qWaitFor([&] { return (quiet = isDone() ? quiet + 1 : 0) > 3; }, 90'000));
    }

    QTemporaryDir temporary_;
    std::unique_ptr<test::ShownWindow> shown_;
};

} // namespace

class TestAddedCopies : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theBarAndTheReportCountOnTheBackup()
    {
        BrokerWithBackup broker;
        broker.open();
        QVERIFY(broker.report().contains(u"--accept-loss"));
        broker.addToPlan("backup");

        const QString restored = u"%1 records in 2 partitions can be restored from the added copy."_s;
        const QString sentence = restored.arg(QLocale(QLocale::English).toString(30 + 7770 - 4410));
        for (const bool isNextDay : {false, true}) {
            if (isNextDay) {
                broker.open();
            }
            const QString headline = broker.headline();
            QVERIFY2(headline.contains(u"records in orders-0 are lost") && headline.contains(sentence),
                     qPrintable(headline));
        }

        const QString report = broker.report();
        QVERIFY2(report.contains(sentence) && !report.contains(u"--accept-loss"), qPrintable(report));
        QVERIFY(!report.contains(QString::fromStdString(broker.path(""))));
        broker.followRepairs();
        QVERIFY(broker.isLikeBackup("orders-1") && broker.isLikeBackup("orders-2"));
    }

    void theMenuAddsTheBackupToTheWholeCase()
    {
        BrokerWithBackup broker;
        broker.open();
        broker.addByMenuIn(u"orders-0"_s, "backup");
        QCOMPARE(broker.plan().executeButton()->text(), u"Restore 3,390 records"_s);
        QVERIFY(broker.plan().page().content().subtitle.endsWith(u"a second one then repairs orders-0."));

        const QString report = broker.report();
        QVERIFY2(report.contains(u"orders-2: The records that the steps restore were written") &&
                     !report.contains(u"Probably missing") && report.contains(u"| 3,360 | 2027-01-03 "),
                 qPrintable(report));
    }

    void aBackupOfAllPartitionsLeavesNoSecondPlan()
    {
        BrokerWithBackup broker;
        test::copyTree(broker.path("data/orders-0"), broker.path("backup/orders-0"));
        broker.open();
        broker.addToPlan("backup");
        QVERIFY(broker.plan().page().content().title.contains(u"orders-0"));
        QVERIFY(!broker.plan().page().content().subtitle.contains(u"second"));
        QCOMPARE(broker.plan().page().table().findChildren<QCheckBox*>().size(), 3);
    }

    void aSecondBackupJoinsTheFirst()
    {
        BrokerWithBackup broker;
        broker.open();
        broker.addToPlan("backup/orders-1");
        broker.addByMenuIn(u"orders-0"_s, "backup/orders-2");
        QCOMPARE(broker.plan().executeButton()->text(), u"Restore 3,390 records"_s);
    }

    /// The crash has destroyed at least 73 records, the zeros cost 30, and the gap has 3,360 offsets.
    void noTotalLeavesOutASuspectedGap()
    {
        BrokerWithBackup broker;
        broker.open();
        QVERIFY(broker.headline().startsWith(
            u"At least 103 records in 2 partitions are lost unless you have a copy, and possibly 3,360 more."));
        QVERIFY(broker.report().contains(u"| Total |  | at least 103, and possibly 3,360 more |"));
        QCOMPARE(broker.plan().executeButton()->text(), u"Discard about 3,463 records and repair"_s);
    }

    /// Without the metadata log, nothing tells the topic ID.
    void theBackupCountsBesideAFixByHand()
    {
        const BrokerWithBackup broker;
        std::filesystem::remove_all(broker.path("data/__cluster_metadata-0"));
        for (const std::string partition : {"orders-0", "orders-1", "orders-2"}) {
            std::filesystem::remove(broker.path("data/" + partition + "/partition.metadata"));
        }
        core::ReportOptions options;
        options.check.copies = {{"orders-1", {broker.path("backup/orders-1")}}};
        const auto subject = std::make_shared<const core::Case>(core::openCase({broker.path("data")}, {}, {}));
        const QString report = markdownOf({subject, {}, options});
        QVERIFY2(report.contains(u"30 records in orders-1 can be restored from the added copy."), qPrintable(report));
    }

    void aFolderThatWasAddedByMistakeCanBeRemoved()
    {
        BrokerWithBackup broker;
        broker.open({"backup"});
        QCOMPARE(broker.openPaths().size(), 2);
        QCOMPARE(broker.window().banner()->text(), u"Added to this case: backup"_s);
        broker.window().banner()->button()->click();
        broker.headline();
        QCOMPARE(broker.openPaths().size(), 1);

        broker.open();
        QCOMPARE(broker.openPaths().size(), 1);
    }

    /// The recent list leads back to the partition, and the rest of the case must not drop out of sight.
    void theNextDayBeginsInAPartition()
    {
        BrokerWithBackup broker;
        broker.open();
        broker.addToPlan("backup");
        QCOMPARE(broker.plan().page().table().findChildren<QCheckBox*>().size(), 2); // not orders-0
        broker.goOnNextDayIn(u"orders-1"_s);

        QVERIFY(broker.report().contains(u"records in orders-0 are lost"));
        QCOMPARE(broker.plan().executeButton()->text(), u"Restore 30 records"_s);
    }

    void aBackupElsewhereGetsAPlaceholder()
    {
        BrokerWithBackup broker;
        const QTemporaryDir elsewhere;
        const std::string copy = elsewhere.path().toStdString() + "/orders-1";
        std::filesystem::rename(broker.path("backup/orders-1"), copy);
        broker.open();
        test::dropOn(broker.plan(), copy);
        broker.plan();

        const QString report = broker.report();
        QVERIFY2(report.contains(u"repair data/orders-1 --replica ADDED_COPY --lossless") &&
                     report.contains(u"COPY stands for the added copy orders-1.") && !report.contains(elsewhere.path()),
                 qPrintable(report));
    }

    void aRemovedBackupCountsNoMore()
    {
        BrokerWithBackup broker;
        broker.open();
        const QString without = broker.headline();
        const QString button = broker.plan().executeButton()->text();
        broker.addToPlan("backup");
        broker.plan().page().button(ui::PlanChoice::RemoveCopy)->click();
        QCOMPARE(broker.plan().executeButton()->text(), button);
        QCOMPARE(broker.headline(), without);
    }

    void onlyWhatTheBackupLacksIsGivenUp()
    {
        BrokerWithBackup broker;
        broker.removeSegment("data", "7770"); // the next one begins at 10860
        broker.removeSegment("backup", "7770");
        broker.removeSegment("backup", "10860");
        broker.open();
        broker.addToPlan("backup/orders-2");
        broker.plan().page().button(ui::PlanChoice::AcceptLoss)->click();
        QVERIFY(broker.plan().way().acceptLoss);

        broker.open();
        QVERIFY(!broker.plan().way().acceptLoss && broker.plan().way().replicas.size() == 1);
        QVERIFY(broker.plan().page().button(ui::PlanChoice::AcceptLoss)->isVisible());
        const QString report = broker.report();
        QVERIFY2(report.contains(u"--only-offsets 7770-10859") && !report.contains(u"4410-"), qPrintable(report));
        broker.followRepairs();
        const std::string segment = "/orders-2/00000000000000004410.log";
        QVERIFY(test::readFile(broker.path("data" + segment)) == test::readFile(broker.path("backup" + segment)));
    }

    void aBackupThatIsGoneChangesNothing()
    {
        BrokerWithBackup broker;
        broker.open();
        const QString without = broker.headline();
        broker.addToPlan("backup/orders-1");
        broker.addToPlan("backup/orders-2");
        std::filesystem::remove_all(broker.path("backup/orders-2"));
        broker.open();
        QVERIFY(broker.headline().contains(u"30 records in orders-1 can be restored"));

        std::filesystem::remove_all(broker.path("backup"));
        broker.open();
        QCOMPARE(broker.headline(), without);
        QVERIFY(!broker.report().contains(u"added copy"));
    }

    /// All three brokers lack a batch that the backup has, and broker 3 and the backup lack another.
    void eachBrokerGetsACommandThatKeepsWhatItsPeersHave()
    {
        const QTemporaryDir folder;
        const QString script =
            uR"(cd "$0" && tar -xf "$1/resources/cases/three-replicas.tar.zst" && mv three-replicas c &&
            mkdir backup && cp -a c/kafka-1/orders-1 backup && cp -a backup/orders-1 whole &&
            zero() { dd if=/dev/zero of="$1/orders-1/00000000000000000000.log" bs=512 seek="$2" count=1 conv=notrunc; } &&
            zero c/kafka-1 400 && zero c/kafka-2 400 && zero c/kafka-3 400 && zero c/kafka-3 100 && zero backup 100)"_s;
        QCOMPARE(test::runProgram(u"sh"_s, {u"-c"_s, script, folder.path(), QString::fromStdString(test::sourceDir())})
                     .exitCode,
                 0);

        const std::string root = folder.path().toStdString();
        core::ReportOptions options;
        options.check.copies = {{"orders-1", {root + "/backup/orders-1"}}};
        const auto subject = std::make_shared<const core::Case>(core::openCase({root + "/c"}, {}, {}));
        const QString report = markdownOf({subject, {}, options});
        QVERIFY2(!report.contains(u"--accept-loss"), qPrintable(report));

        followRepairsOf(report, folder.path());
        for (const char* const broker : {"1", "2", "3"}) {
            QVERIFY(test::logsIn(root + "/c/kafka-" + broker + "/orders-1") == test::logsIn(root + "/whole"));
        }
    }

    void theCustomerIsToldToBringTheBackupToTheHost()
    {
        BrokerWithBackup broker;
        const std::string settings = "node.id=1\nprocess.roles=broker,controller\nlog.dirs=/var/lib/kafka/data\n";
        std::ofstream(broker.path("server.properties")) << settings;
        broker.open({"server.properties"});
        broker.addToPlan("backup/orders-1");

        const QString report = broker.report();
        QVERIFY2(report.contains(u"COPY stands for the added copy orders-1") &&
                     report.contains(u"repair /var/lib/kafka/data/orders-1 --replica ADDED_COPY --lossless"),
                 qPrintable(report));
        QVERIFY(!report.contains(QString::fromStdString(broker.path(""))));
    }
};

QTEST_MAIN(TestAddedCopies)
#include "tst_added_copies.moc"
