// Pictures for documentation: taken when the view has read everything, and refused with a sentence.

#include <QImage>
#include <QtTest>

#include <atomic>

#include "tests/ui/run_program.h"
#include "tests/ui/window_bench.h"
#include "ui/document/jobs.h"
#include "ui/replicas/compare_view.h"
#include "ui/window/screenshot.h"

using namespace ui;
using namespace Qt::StringLiterals;

class TestShellScreenshot : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        bench_ = std::make_unique<test::WindowBench>();
        QVERIFY(folder_.isValid());
    }
    void cleanup() { bench_.reset(); }
    void picturesOfViews_data();
    void picturesOfViews();
    void selectsFirst();
    void saysWhatFails_data();
    void saysWhatFails();
    void program();
    void twoReplicasOpenSideBySide();
    void noWorkerOutlivesTheProgram();

private:
    QString take(const QString& path, ScreenshotRequest request)
    {
        request.file = request.file.isEmpty() ? folder_.filePath(u"picture.png"_s) : request.file;
        QFile::remove(request.file);
        MainWindow* window = bench_->program().openWindow(path);
        window->setAttribute(Qt::WA_DeleteOnClose, false);
        const std::unique_ptr<MainWindow> owner(window);
        Screenshot screenshot(request, *window);
        QSignalSpy done(&screenshot, &Screenshot::done);
        if (!done.wait(60'000)) {
            return u"nothing happened"_s;
        }
        selection_ = window->workspace() == nullptr ? Selection{} : window->workspace()->selection().current();
        return done[0][0].toString();
    }

    std::unique_ptr<test::WindowBench> bench_;
    QTemporaryDir folder_;
    Selection selection_;
};

void TestShellScreenshot::picturesOfViews_data()
{
    QTest::addColumn<bool>("logDir");
    QTest::addColumn<QString>("view");
    QTest::newRow("first") << false << QString();
    for (const ViewSpec& spec : allViews()) {
        if (spec.place == ViewPlace::Page || spec.place == ViewPlace::Closable) {
            QTest::newRow(spec.id) << spec.forLogDir << QString::fromLatin1(spec.id);
        }
    }
}

void TestShellScreenshot::picturesOfViews()
{
    QFETCH(bool, logDir);
    QFETCH(QString, view);
    ScreenshotRequest request;
    request.view = view;
    request.size = {1200, 800};
    const QString cluster = QString::fromStdString(test::sourceDir() + "/resources/demo-cluster");
    QCOMPARE(take(view == u"replicas" ? cluster : logDir ? bench_->demo() : bench_->orders(), request), QString());
    const QImage picture(folder_.filePath(u"picture.png"_s));
    QCOMPARE(picture.size(), QSize(1200, 800));
    QSet<QRgb> colours;
    for (int y = 0; y < picture.height(); y += 3) {
        for (int x = 0; x < picture.width(); x += 3) {
            colours.insert(picture.pixel(x, y));
        }
    }
    QVERIFY(colours.size() > 30); // something is drawn
}

void TestShellScreenshot::selectsFirst()
{
    ScreenshotRequest request;
    request.view = u"log"_s;
    request.select = ui::GoTarget{ui::GoTarget::Kind::Offset, 1985};
    QCOMPARE(take(bench_->orders(), request), QString());
    QCOMPARE(selection_.offset, std::optional(core::Offset{1985}));
    request.select = ui::GoTarget{ui::GoTarget::Kind::Byte, 24};
    QCOMPARE(take(bench_->orders(), request), QString());
    QCOMPARE(selection_.pos, 24U);
}

void TestShellScreenshot::saysWhatFails_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QString>("view");
    QTest::addColumn<QString>("file");
    QTest::addColumn<qint64>("offset");
    QTest::newRow("no such path") << u"/nowhere/a-0"_s << QString() << QString() << qint64{-1};
    QTest::newRow("no such view here") << QString() << u"overview"_s << QString() << qint64{-1};
    QTest::newRow("no such offset") << QString() << QString() << QString() << qint64{999'999};
    QTest::newRow("can't be written") << QString() << QString() << u"/nowhere/picture.png"_s << qint64{-1};
}

void TestShellScreenshot::saysWhatFails()
{
    QFETCH(QString, path);
    QFETCH(QString, view);
    QFETCH(QString, file);
    QFETCH(qint64, offset);
    ScreenshotRequest request;
    request.view = view;
    request.file = file;
    if (offset >= 0) {
        request.select = ui::GoTarget{ui::GoTarget::Kind::Offset, offset};
    }
    const QString failure = take(path.isEmpty() ? bench_->orders() : path, request);
    QVERIFY(!failure.isEmpty());
    QVERIFY(failure.endsWith(u'.'));
    QVERIFY(!QFile::exists(folder_.filePath(u"picture.png"_s)));
}

void TestShellScreenshot::program()
{
    const QString program = QDir(QCoreApplication::applicationDirPath()).filePath(u"../bin/seglens-gui"_s);
    if (!QFileInfo::exists(program)) {
        QSKIP("seglens-gui is not built");
    }
    const QString picture = folder_.filePath(u"program.png"_s);
    const auto run = [&](const QStringList& arguments) {
        const test::ProgramRun ended = test::runProgram(program, arguments);
        return std::pair(ended.exitCode, ended.output);
    };
    const auto [code, said] =
        run({bench_->orders(), u"--screenshot"_s, picture, u"--view"_s, u"health"_s, u"--size"_s, u"1100x700"_s,
             u"--select"_s, u"pos=8"_s, u"--theme"_s, u"dark"_s, u"--lang"_s, u"zh_CN"_s});
    QVERIFY2(code == 0, qPrintable(said));
    QCOMPARE(QImage(picture).size(), QSize(1100, 700));
    QCOMPARE(run({bench_->demo(), u"--screenshot"_s, picture, u"--downgrade"_s}).first, 2);
    QCOMPARE(run({bench_->demo(), u"--screenshot"_s, picture, u"--config-file"_s, u"/nowhere"_s}).first, 2);
    QCOMPARE(run({u"/nowhere"_s, u"--screenshot"_s, picture}).first, 3);
    QCOMPARE(run({bench_->orders(), u"--screenshot"_s, picture, u"--view"_s, u"nothing"_s}).first, 2);
    QCOMPARE(run({bench_->orders(), u"--screenshot"_s, picture, u"--view"_s, u"advice"_s}).first, 2);
    QCOMPARE(run({bench_->orders(), u"--screenshot"_s, picture, u"--zoom"_s, u"5"_s}).first, 2);
    QCOMPARE(run({bench_->orders(), u"--screenshot"_s, picture, u"--view"_s, u"size"_s, u"--zoom"_s, u"4"_s}).first, 0);
    QCOMPARE(run({bench_->orders(), u"--screenshot"_s, picture, u"--size"_s, u"big"_s}).first, 2);
    QCOMPARE(run({bench_->orders(), u"--screenshot"_s, picture, u"--select"_s, u"offset"_s}).first, 2);

    const QString brokers = QString::fromStdString(test::fixture("partitions/replicas-diverged"));
    const auto compare = [&](const QString& a, const QString& b) {
        return run({brokers + a, brokers + b, u"--view"_s, u"compare"_s, u"--screenshot"_s, picture}).first;
    };
    QCOMPARE(compare(u"/broker1/orders-0"_s, u"/broker3/orders-0"_s), 0);
    QCOMPARE(compare(u"/broker1"_s, u"/broker3"_s), 3); // exits while the overview is being checked
}

void TestShellScreenshot::twoReplicasOpenSideBySide()
{
    const QString brokers = QString::fromStdString(test::fixture("partitions/replicas-diverged"));
    MainWindow* const window = bench_->program().openWindow(brokers + u"/broker1/orders-0"_s);
    window->compareWith(brokers + u"/broker3/orders-0"_s);
    window->show();
    QTRY_VERIFY_WITH_TIMEOUT(window->isLoaded(), 20'000);
    QCOMPARE(window->workspace()->page(), u"replicas"_s);
    const auto* const page = window->findChild<CompareView*>();
    QVERIFY(page->panel().headline().contains(u"offset 726"));

    QSignalSpy impossible(window, &MainWindow::comparisonImpossible);
    window->open(brokers + u"/broker1"_s);
    window->compareWith(brokers + u"/broker3"_s);
    QVERIFY(impossible.wait(20'000));
}

void TestShellScreenshot::noWorkerOutlivesTheProgram()
{
    const auto running = std::make_shared<std::atomic<int>>(0);
    const auto work = [running](const core::RunContext& context) -> core::Status {
        ++*running;
        while (!context.stopRequested()) {
            QThread::msleep(1);
        }
        --*running;
        return core::Done{};
    };
    for (int windows = 1; windows <= 2; ++windows) {
        MainWindow* const window = bench_->program().openWindow(bench_->orders());
        QTRY_VERIFY_WITH_TIMEOUT(window->workspace()->document().stage() == Document::Stage::Ready, 20'000);
        Jobs::of(window->workspace()->document()).run<core::Done>(window, u"endless"_s, {}, work, [](const core::Status&) {});
        QTRY_COMPARE_WITH_TIMEOUT(running->load(), windows, 20'000);
    }
    bench_.reset();
    QCOMPARE(running->load(), 0);
}

QTEST_MAIN(TestShellScreenshot)
#include "tst_shell_screenshot.moc"
