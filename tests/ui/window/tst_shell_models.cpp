// The models of the shell keep Qt's rules, and say what is on disk.

#include <QAbstractItemModelTester>
#include <QPushButton>
#include <QTreeView>
#include <QtTest>

#include <atomic>

#include "tests/support/fixtures.h"
#include "tests/support/paths.h"
#include "ui/document/jobs.h"
#include "ui/document/recent.h"
#include "ui/files/files_model.h"
#include "ui/jobs/job_list.h"
#include "ui/jobs/job_progress.h"
#include "ui/window/jobs_panel.h"
#include "ui/window/start_page.h"

using namespace ui;
using namespace Qt::StringLiterals;

namespace {

QString demo()
{
    return QString::fromStdString(test::sourceDir() + "/resources/demo");
}

void settle(const Document& document)
{
    QTRY_VERIFY_WITH_TIMEOUT(document.stage() == Document::Stage::Ready, 20'000);
}

QStringList childrenOf(const QAbstractItemModel& model, const QModelIndex& parent)
{
    QStringList names;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        names.push_back(model.index(row, 0, parent).data().toString());
    }
    return names;
}

} // namespace

class TestShellModels : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filesOfAPartition();
    void filesMarkDamage();
    void filesFindSelections();
    void filesOfALogDir();
    void oddNamesAreEscaped();
    void jobs();
    void aJobShowsItsRealEnd();
    void progressIsKnownOrAbsent();
};

void TestShellModels::filesOfAPartition()
{
    Document document(demo() + u"/orders-0"_s);
    FilesModel model(document);
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    QCOMPARE(model.rowCount(), 0); // nothing is known yet
    settle(document);
    QCOMPARE(childrenOf(model, {}), QStringList({u"orders-0"_s, u"Log directory"_s}));
    const QModelIndex partition = model.index(0, 0);
    const QStringList rows = childrenOf(model, partition);
    // resources/demo.md: six segments; below them what belongs to no segment.
    QCOMPARE(rows,
             QStringList({u"0"_s, u"554"_s, u"1178"_s, u"1700"_s, u"2295"_s, u"2793"_s, u"Partition state"_s}));
    QCOMPARE(childrenOf(model, model.index(3, 0, partition)),
             QStringList({u".log"_s, u".index"_s, u".timeindex"_s, u".txnindex"_s, u".snapshot"_s}));
    // Every file of the directory has one row.
    int files = 0;
    for (int row = 0; row < model.rowCount(partition); ++row) {
        files += model.rowCount(model.index(row, 0, partition));
    }
    QCOMPARE(files, static_cast<int>(QDir(demo() + u"/orders-0"_s).entryList(QDir::Files | QDir::Hidden).size()));
    const qint64 size = QFileInfo(demo() + u"/orders-0/00000000000000001700.index"_s).size();
    const QModelIndex index = model.index(1, FilesModel::kSize, model.index(3, 0, partition));
    QCOMPARE(index.data().toString(), u"%1 B"_s.arg(size));
}

void TestShellModels::filesMarkDamage()
{
    Document document(demo() + u"/orders-0"_s);
    FilesModel model(document);
    settle(document);
    const QModelIndex partition = model.index(0, 0);
    const QModelIndex segment = model.index(3, 0, partition);
    QCOMPARE(segment.data(FilesModel::kLookRole).toInt(), static_cast<int>(Look::Wrong));
    QCOMPARE(model.index(1, 0, segment).data(FilesModel::kLookRole).toInt(), static_cast<int>(Look::Wrong));
    QVERIFY(!model.index(0, 0, segment).data(FilesModel::kLookRole).isValid());
    QVERIFY(!model.index(0, 0, partition).data(FilesModel::kLookRole).isValid());
}

void TestShellModels::filesFindSelections()
{
    Document document(demo() + u"/orders-0"_s);
    FilesModel model(document);
    settle(document);
    Selection selection;
    selection.dir = u"orders-0"_s;
    selection.file = u"00000000000000002295.timeindex"_s;
    const QModelIndex place = model.find(selection);
    QCOMPARE(place.data(FilesModel::kFileRole).toString(), selection.file);
    QCOMPARE(model.selectionAt(place)->file, selection.file);
    QCOMPARE(model.selectionAt(place)->segment, std::optional(core::Offset{2295}));
    // A segment row selects its log; a heading nothing.
    QCOMPARE(model.selectionAt(place.parent())->file, u"00000000000000002295.log"_s);
    QVERIFY(!model.selectionAt(model.index(1, 0)).has_value());
    selection.file = u"no such file"_s;
    QVERIFY(!model.find(selection).isValid());
}

void TestShellModels::filesOfALogDir()
{
    Document document(demo());
    FilesModel model(document);
    settle(document);
    QCOMPARE(childrenOf(model, {}), QStringList({u"Log directory"_s}));
    // resources/demo.md: the broker was killed or is running: no marker.
    const QStringList root = childrenOf(model, model.index(0, 0));
    QVERIFY(root.contains(u"meta.properties"_s));
    QVERIFY(root.contains(u"recovery-point-offset-checkpoint"_s));
}

void TestShellModels::oddNamesAreEscaped()
{
    QTemporaryDir folder;
    const QString partition = folder.filePath(u"odd-0"_s);
    QVERIFY(QDir().mkpath(partition));
    for (const QByteArray& name :
         {QByteArray("00000000000000000000.log"), QByteArray("a\nb"), QByteArray("back\\slash"), QByteArray("%1%n")}) {
        QFile file(QFile::decodeName(QFile::encodeName(partition) + '/' + name));
        QVERIFY(file.open(QIODevice::WriteOnly));
    }
    Document document(partition);
    FilesModel model(document);
    settle(document);
    const QModelIndex root = model.index(0, 0);
    const QStringList names = childrenOf(model, model.index(model.rowCount(root) - 1, 0, root));
    QVERIFY2(names.contains(u"a\\x0ab"_s), qPrintable(names.join(u'|')));
    QVERIFY(names.contains(u"back\\\\slash"_s));
    QVERIFY(names.contains(u"%1%n"_s));
}

void TestShellModels::jobs()
{
    Document document(demo());
    settle(document);
    QTRY_VERIFY_WITH_TIMEOUT(document.findChildren<ui::JobHandle*>().isEmpty(), 20'000); // the check goes on after the first answer
    ui::JobsPanel panel(Jobs::of(document).list(), &document, nullptr);
    panel.show();
    auto& list = *panel.findChild<QTreeView*>();
    const QAbstractItemModel& model = *list.model();
    panel.findChild<QPushButton*>(u"jobs.clear"_s)->click(); // on a slow machine, the check is listed
    QCOMPARE(model.rowCount(), 0);
    Jobs::of(document).run<int>(
        this, u"slot"_s, u"Waiting"_s,
        [](const core::RunContext& context) -> core::Result<int> {
            while (!context.stopRequested()) {
                std::this_thread::yield();
            }
            return core::Error{core::Errc::Cancelled, "stopped"};
        },
        [](const core::Result<int>&) {});
    Jobs::of(document).run<int>(
        this, u"quiet"_s, QString(), [](const core::RunContext&) -> core::Result<int> { return 1; },
        [](const core::Result<int>&) {});
    QCOMPARE(model.rowCount(), 0); // work is not listed before half a second has passed
    const auto waiting = [&model] { return model.match(model.index(0, 0), Qt::DisplayRole, u"Waiting"_s).value(0); };
    QTRY_VERIFY(waiting().isValid());
    list.setCurrentIndex(waiting());
    QTest::keyClick(&list, Qt::Key_Delete);
    QVERIFY(waiting().isValid()); // what runs stays
    QTest::mouseClick(panel.findChild<QPushButton*>(u"jobs.stop"_s), Qt::LeftButton);
    QTRY_VERIFY(waiting().siblingAtColumn(2).data().toString().startsWith(u"Stopped after"_s));
    QTRY_COMPARE(Jobs::of(document).list().runningCount(), 0);
    QTest::mouseClick(panel.findChild<QPushButton*>(u"jobs.clear"_s), Qt::LeftButton);
    QCOMPARE(model.rowCount(), 0);
}

void TestShellModels::aJobShowsItsRealEnd()
{
    Document document(demo());
    settle(document);
    QTRY_VERIFY_WITH_TIMEOUT(document.findChildren<ui::JobHandle*>().isEmpty(), 20'000);
    const auto mayEnd = std::make_shared<std::atomic<bool>>();
    const auto start = [&](const QString& slot, const QString& title, const core::Result<int>& result) {
        const auto work = [mayEnd, result](const core::RunContext& context) {
            context.report(30, 120);
            while (!*mayEnd && !context.stopRequested()) {
                QThread::msleep(1);
            }
            return result;
        };
        Jobs::of(document).run<int>(this, slot, title, work, [](const core::Result<int>&) {});
    };
    start(u"count"_s, {}, 1);
    start(u"a"_s, u"Failing"_s, core::Error{core::Errc::Io, "no disk"});
    start(u"b"_s, u"Partial"_s, 1);
    const ui::JobList& list = Jobs::of(document).list();
    QTRY_COMPARE(list.runningCount(), 3);
    Jobs::of(document).stop(this, u"b"_s);
    *mayEnd = true;
    QTRY_COMPARE(list.runningCount(), 0);

    QStringList rows;
    for (const ui::ListedJob& job : list.rows()) {
        rows << u"%1: %2 %3"_s.arg(job.title, ui::JobsPanel::stateText(job).section(u' ', 0, 0)).arg(job.percent.value_or(-1));
    }
    for (const QString& row : {u"Searching records: Done 100"_s, u"Failing: Failed 25"_s, u"Partial: Stopped 25"_s}) {
        QVERIFY2(rows.contains(row), qPrintable(rows.join(u'|')));
    }
}

void TestShellModels::progressIsKnownOrAbsent()
{
    ui::JobProgress progress;
    QVERIFY(!progress.percent() && !progress.remainingMs(0));
    progress.report(100, 1000, 5000); // the time before the first report says nothing about the speed
    progress.report(400, 1000, 6000);
    QCOMPARE(progress.percent(), std::optional(40));
    QCOMPARE(progress.remainingMs(6000), std::optional<std::int64_t>(2000));
    QVERIFY(!progress.remainingMs(60'000));

    progress.report(1000, 1000, 8000);
    QVERIFY(!progress.percent());
    progress.report(10, 1000, 9000); // another pass
    QVERIFY(!progress.percent() && !progress.remainingMs(9000));
}

QTEST_MAIN(TestShellModels)
#include "tst_shell_models.moc"
