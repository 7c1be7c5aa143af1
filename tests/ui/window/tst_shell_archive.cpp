// Archives in the window: what it says of them, and that everything that only looks works as on disk.

#include <QDropEvent>
#include <QFileDialog>
#include <QLabel>
#include <QMimeData>
#include <QPushButton>

#include <map>

#include "core/io/syscalls.h"
#include "tests/support/archives.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/document/extract.h"
#include "ui/document/jobs.h"
#include "ui/document/recent.h"
#include "ui/widgets/banner.h"
#include "ui/window/status_line.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::Literals::StringLiterals;

namespace {

test::FileMap logDir(const std::string& prefix)
{
    test::FileMap files;
    for (const char* const topic : {"orders", "payments"}) {
        test::PartitionBuilder builder(topic, 0);
        builder.segment().records(50).records(20);
        builder.segment().records(30);
        for (const auto& [path, bytes] : builder.files()) {
            files[prefix + path] = bytes;
        }
    }
    return files;
}

} // namespace

class TestShellArchive : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<test::WindowBench> bench_;
    QTemporaryDir folder_;

    QString write(const char* name, const test::FileMap& files, const std::string& filter = "gzip")
    {
        const QString path = folder_.filePath(QString::fromLatin1(name));
        test::writeFile(path.toStdString(), test::packed(test::membersOf(files), "ustar", filter));
        return path;
    }
    ui::MainWindow& window() { return bench_->window(); }
    ui::Document& document() { return bench_->document(); }

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::WindowBench>(); }
    void cleanup() { bench_.reset(); }
    void aPartitionSaysWhereItIs();
    void partitionsOfALogDirAreWalked();
    void nothingIsWrittenIntoOne();
    void theBannerExtractsIt();
    void aRepairedExtractionIsNoAllClear();
    void aStoppedExtractionLeavesNothing();
    void theCollectorsInvitesNoRepair();
    void aDroppedOneReplacesTheDemo();
    void severalLogDirsAreToldOf();
    void aCutOneIsShownAndTold();
    void whatIsNoneIsSaid();
    void unpackingCanBeStopped();
};

void TestShellArchive::aPartitionSaysWhereItIs()
{
    test::FileMap files = logDir("case/");
    std::erase_if(files, [](const auto& file) { return !file.first.starts_with("case/orders-0/"); });
    const QString path = write("case-20871.tar.gz", files);
    bench_->open(path);
    QCOMPARE(window().windowTitle(), u"orders-0 in case-20871.tar.gz – Seglens"_s);
    QCOMPARE(window().originBanner()->text(),
             u"These files are in the archive case-20871.tar.gz, which is read-only. Extract it to repair them."_s);
    const QWidget& banner = *window().originBanner();
    QVERIFY(banner.isVisible());
    QTRY_VERIFY(banner.mapTo(&window(), banner.rect().bottomLeft()).y() < window().centralWidget()->y());
    QCOMPARE(document().placePath(), path + u"/case/orders-0"_s);
    QCOMPARE(document().partition()->segments.size(), std::size_t{2});
    QCOMPARE(ui::Checks::of(document()).assessment()->scanned.records, std::uint64_t{100});
    QCOMPARE(bench_->program().recent().entries().constFirst().path, path);
    document().reload();
    bench_->settle();
    QCOMPARE(window().windowTitle(), u"orders-0 in case-20871.tar.gz – Seglens"_s);
    QCOMPARE(ui::Checks::of(document()).assessment()->scanned.records, std::uint64_t{100});
}

void TestShellArchive::partitionsOfALogDirAreWalked()
{
    bench_->open(write("case.tar.gz", logDir("data/")));
    QVERIFY(document().isLogDir());
    QCOMPARE(window().windowTitle(), u"case.tar.gz – Seglens"_s);
    QCOMPARE(document().glance().partitionDirs, (std::vector<std::string>{"orders-0", "payments-0"}));
    const core::Directory* const directory = document().glance().opened.directory.get();
    document().openPartition(u"payments-0"_s);
    bench_->settle();
    QCOMPARE(window().windowTitle(), u"payments-0 in case.tar.gz – Seglens"_s);
    QCOMPARE(document().glance().opened.directory.get(), directory); // not unpacked once more
    QVERIFY(document().canGoUp());
    document().goUp();
    bench_->settle();
    QVERIFY(document().isLogDir());
    QCOMPARE(document().glance().opened.directory.get(), directory);
}

void TestShellArchive::nothingIsWrittenIntoOne()
{
    test::FileMap files = logDir("");
    files["orders-0/00000000000000000000.index"].resize(3); // something to rebuild
    std::erase_if(files, [](const auto& file) { return !file.first.starts_with("orders-0/"); });
    bench_->open(write("case.tar", files, ""));
    window().showPage(u"plan"_s);
    bench_->settle();
    auto* execute = window().findChild<QPushButton*>(u"plan.execute"_s);
    QVERIFY(execute != nullptr);
    QTRY_VERIFY(execute->isVisible());
    QVERIFY(!execute->isEnabled());
    QCOMPARE(execute->toolTip(), u"These files are in an archive. Extract it first."_s);
}

void TestShellArchive::theBannerExtractsIt()
{
    test::FileMap files = logDir("var/lib/kafka/");
    files["server.properties"] = test::ofText("log.dirs=/var/lib/kafka\n");
    files["var/log/kafka/notes.txt"] = test::ofText("The disk was full.\n");
    bench_->open(write("bundle.tar.gz", files));
    QTest::mouseClick(window().originBanner()->button(), Qt::LeftButton);
    auto* dialog = window().findChild<QFileDialog*>();
    QVERIFY(dialog != nullptr);
    emit dialog->fileSelected(folder_.path());
    dialog->close();
    const QString extracted = folder_.filePath(u"bundle.extracted"_s);
    QTRY_COMPARE(document().path(), extracted);
    bench_->settle();
    for (const auto& [name, bytes] : files) {
        QCOMPARE(test::readFile(extracted.toStdString() + "/" + name), bytes);
    }
}

void TestShellArchive::aRepairedExtractionIsNoAllClear()
{
    const QString extracted = bench_->demo() + u".extracted"_s;
    QVERIFY(QDir().rename(bench_->demo(), extracted));
    bench_->open(extracted + u"/orders-0"_s);
    bench_->workspace().showPage(u"indexes"_s);
    bench_->settle();
    window().findChild<QPushButton*>(u"indexes.rebuild"_s)->click();
    QTRY_VERIFY_WITH_TIMEOUT(document().hasWritten() && window().isLoaded(), 90'000);

    QVERIFY(!ui::Checks::of(document()).verdict().problem.severity);
    QCOMPARE(window().verdictBar()->words().look, ui::Look::Slow);
    QVERIFY(window().verdictBar()->words().headline.startsWith(u"Only a copy was repaired."));

    bench_->open(extracted);
    QTRY_VERIFY(window().verdictBar()->words().headline.startsWith(u"Only a copy was repaired."));
}

void TestShellArchive::aStoppedExtractionLeavesNothing()
{
    struct StopAtFirstLog : core::StepObserver {
        int before(std::string_view, const std::string&) override { return 0; }
        void after(std::string_view, const std::string& path) override
        {
            if (path.ends_with(".log")) {
                stop.request_stop();
            }
        }
        std::stop_source stop;
    } observer;

    bench_->open(write("stopped.tgz", logDir("data/")));
    const core::Opened archive = document().glance().opened;
    bench_.reset(); // no job may run while the observer changes

    const QTemporaryDir target;
    core::setStepObserver(&observer);
    const core::Status done =
        ui::extractArchive(archive, target.filePath(u"files"_s).toStdString(), {.stop = observer.stop.get_token()});
    core::setStepObserver(nullptr);

    QVERIFY(!done);
    QCOMPARE(done.error().code, core::Errc::Cancelled);
    QVERIFY(QDir(target.path()).isEmpty());
}

void TestShellArchive::theCollectorsInvitesNoRepair()
{
    const std::string ticket = test::fixture("ticket/extract-forgets-origin");
    bench_->open(QString::fromStdString(ticket + "/extract-forgets-origin/second.tgz"));
    QVERIFY(window().originBanner()->text().contains(u"collector's copy"));
    QCOMPARE(window().originBanner()->button()->text(), u"Report…"_s);
}

void TestShellArchive::aDroppedOneReplacesTheDemo()
{
    bench_->open(write("first.tgz", logDir("data/"))); // makes the window
    window().openDemo();
    QTRY_VERIFY_WITH_TIMEOUT(window().windowTitle().contains(u"demo"), 60'000);
    const QString path = write("dropped.tgz", logDir("data/"));
    QMimeData dropped;
    dropped.setUrls({QUrl::fromLocalFile(path)});
    QDragEnterEvent enter({9, 9}, Qt::LinkAction, &dropped, {}, {});
    QDropEvent drop({9, 9}, Qt::LinkAction, &dropped, {}, {});
    QCoreApplication::sendEvent(&window(), &enter);
    QCoreApplication::sendEvent(&window(), &drop);
    QCOMPARE(document().paths(), QStringList{path});
}

void TestShellArchive::severalLogDirsAreToldOf()
{
    test::FileMap files = logDir("broker1/");
    files.merge(logDir("broker2/"));
    bench_->open(write("both.tgz", files));
    QCOMPARE(document().glance().partitionDirs.size(), std::size_t{4});
    QVERIFY(std::ranges::any_of(window().findChildren<QLabel*>(), [](const QLabel* label) {
        return label->isVisible() && label->text().contains(u"Reading 2 log directories separately. Some are copies");
    }));
    document().openPartition(u"broker2/orders-0"_s);
    bench_->settle();
    QCOMPARE(document().partition()->name->topic, std::string("orders"));
}

void TestShellArchive::aCutOneIsShownAndTold()
{
    const QString path = write("cut.tar", logDir("data/"), "");
    QFile file(path);
    QVERIFY(file.resize(file.size() / 2 + 300));
    bench_->open(path);
    QVERIFY(window().originBanner()->text().startsWith(u"Not all of cut.tar could be read: "_s));
    QVERIFY(!document().glance().partitionDirs.empty());
}

void TestShellArchive::whatIsNoneIsSaid()
{
    bench_->open(write("photos.tar.gz", {{"a.jpg", {}}}));
    QCOMPARE(document().stage(), ui::Document::Stage::Failed);
    QVERIFY(document().failure().contains(u"contains no Kafka partition or log directory files"_s));
}

void TestShellArchive::unpackingCanBeStopped()
{
    // Zeros are unpacked fast, but not so many before the first look at the stop token.
    test::FileMap files = logDir("data/");
    files["data/zeros"].resize(std::size_t{300} << 20);
    const QString path = write("long.tar.gz", files);
    ui::Document document(path);
    QCOMPARE(ui::Jobs::of(document).titled().size(), std::size_t{1});
    ui::Jobs::of(document).stopAll();
    QTRY_COMPARE(document.stage(), ui::Document::Stage::Failed);
    QVERIFY2(document.failure().contains(u"was cancelled"_s), qPrintable(document.failure()));
}

QTEST_MAIN(TestShellArchive)
#include "tst_shell_archive.moc"
