#pragma once
// A window over a copy of the demo, with settings of its own: what tests of the shell drive.

#include <QtTest>

#include "tests/support/fixtures.h"
#include "tests/support/paths.h"
#include "ui/window/main_window.h"
#include "ui/window/program.h"

namespace test {

class WindowBench {
public:
    WindowBench()
    {
        QThreadPool::globalInstance()->waitForDone(); // for the settings of another bench
        QCoreApplication::setApplicationName(QStringLiteral("seglens-test"));
        QCoreApplication::setOrganizationName(QStringLiteral("seglens-test"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder_.filePath(QStringLiteral("config")));
        QStandardPaths::setTestModeEnabled(true);
        QSettings settings;
        settings.clear();
        settings.setValue(QStringLiteral("language"), QStringLiteral("en"));
        settings.setValue(QStringLiteral("theme"), 1); // light
        copyTree(test::sourceDir() + "/resources/demo", demo().toStdString());
        program_ = std::make_unique<ui::Program>();
    }
    ~WindowBench() { delete window_; }

    QString demo() const { return folder_.filePath(QStringLiteral("demo")); }
    QString orders() const { return demo() + QStringLiteral("/orders-0"); }
    ui::Program& program() { return *program_; }
    ui::MainWindow& window() { return *window_; }
    ui::Workspace& workspace() { return *window_->workspace(); }
    ui::Document& document() { return window_->workspace()->document(); }

    /// Opens a window and waits until everything in it is read.
    void open(const QString& path)
    {
        delete window_;
        ui::waitForJobs();
        window_ = program_->openWindow(path);
        window_->setAttribute(Qt::WA_DeleteOnClose, false);
        window_->resize(1440, 900);
        window_->show();
        QVERIFY(QTest::qWaitForWindowActive(window_));
        settle();
    }
    void settle() { QTRY_VERIFY_WITH_TIMEOUT(window_->isLoaded(), 90'000); }

private:
    QTemporaryDir folder_;
    std::unique_ptr<ui::Program> program_;
    QPointer<ui::MainWindow> window_;
};

} // namespace test
