// Random keys, clicks, resizes, opens and closes, also while jobs run, cause no crash and no Qt warning.
// SEGLENS_ROUNDS is the number of steps. Every 250 steps start afresh with the next seed, from SEGLENS_SEED on.
// The input also depends on when jobs end, so QT_LOGGING_RULES=steps.debug=true lists what was done.
#include <QAbstractButton>
#include <QApplication>
#include <QClipboard>
#include <QDesktopServices>
#include <QFileDialog>
#include <QLineEdit>
#include <QLoggingCategory>
#include <QTest>
#include <QWheelEvent>
#include <QWindow>

#include <algorithm>
#include <array>
#include <atomic>
#include <random>
#include <utility>

#include "tests/support/sample.h"
#include "tests/ui/window_bench.h"
#include "ui/document/jobs.h"
#include "ui/replicas/compare_view.h"

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(stepLog, "steps", QtInfoMsg)

constexpr int kStepsPerSeed = 250;

constexpr std::array kKeys = {Qt::Key_Tab,    Qt::Key_Tab,      Qt::Key_Backtab,   Qt::Key_Up,     Qt::Key_Down,
                              Qt::Key_Down,   Qt::Key_Left,     Qt::Key_Right,     Qt::Key_Home,   Qt::Key_End,
                              Qt::Key_PageUp, Qt::Key_PageDown, Qt::Key_Return,    Qt::Key_Return, Qt::Key_Space,
                              Qt::Key_Escape, Qt::Key_Delete,   Qt::Key_Backspace, Qt::Key_Plus,   Qt::Key_Minus,
                              Qt::Key_F1,     Qt::Key_F2,       Qt::Key_F3,        Qt::Key_F6};

// Without slashes and dots, so that a typed path stays below the working directory.
constexpr std::array kTexts = {"0",
                               "1",
                               "77",
                               "400",
                               "-1",
                               "9223372036854775807",
                               "-9223372036854775808",
                               "0x40",
                               "2025-03-01 12:00",
                               "e",
                               "index",
                               "key:k",
                               "re:(",
                               "offset > 5",
                               "<b>%1&",
                               "订单",
                               ">",
                               "produce 3",
                               "roll",
                               "crash",
                               "start",
                               "compact"};

constexpr std::array kFixtures = {
    "partitions/transactions",      "partitions/compacted",      "partitions/epochs",
    "partitions/huge-offsets",      "partitions/magic0-0.9.0.1", "partitions/tiny-segments",
    "partitions/replicas-diverged", "partitions/odd-dirs",       "internal/4.4.0-groups"};

std::atomic<int> warnings = 0;
QtMessageHandler printMessage = nullptr;

void countWarning(QtMsgType type, const QMessageLogContext& context, const QString& text)
{
    if (text.startsWith(u"This plugin does not support")) { // the offscreen platform has no window manager
        return;
    }
    if (text.contains(u"OpenType support missing")) { // random bytes can be a script that no installed font has
        return;
    }
    warnings += type == QtWarningMsg || type == QtCriticalMsg ? 1 : 0;
    printMessage(type, context, text);
}

template <class T>
QList<T*> visibleWindows()
{
    QList<T*> found;
    for (QWidget* widget : QApplication::topLevelWidgets()) {
        if (auto* window = qobject_cast<T*>(widget); window != nullptr && window->isVisible()) {
            found.push_back(window);
        }
    }
    return found;
}

/// The menu or dialog that takes all input, if any.
QWidget* blocker()
{
    QWidget* const popup = QApplication::activePopupWidget();
    return popup != nullptr ? popup : QApplication::activeModalWidget();
}

/// Runs before every input event: no path can be chosen, pasted or edited.
void confine()
{
    QApplication::clipboard()->clear();
    for (QFileDialog* dialog : visibleWindows<QFileDialog>()) {
        dialog->reject();
    }
    for (const QWidget* window : visibleWindows<QWidget>()) {
        for (QLineEdit* field : window->findChildren<QLineEdit*>()) {
            if (field->text().contains(u'/') || field->text().contains(u'.')) {
                field->setReadOnly(true);
            }
        }
    }
}

constexpr int kStepsPerStop = 10;
constexpr auto kTour = std::to_array<std::pair<const char*, const char*>>({{"", "overview"},
                                                                           {"", "log"},
                                                                           {"", "groups"},
                                                                           {"", "transactions"},
                                                                           {"", "disk"},
                                                                           {"", "plan"},
                                                                           {"kafka-1/orders-0", "replicas"},
                                                                           {"kafka-2/payments-0", "log"},
                                                                           {"kafka-2/orders-0", "compare"}});

class RandomUser {
public:
    RandomUser(std::uint64_t seed, int steps)
        : random_(seed)
        , stepsLeft_(steps)
    {
        const QString copy = data_.filePath(u"copy"_s);
        const std::string fixture = pick(kFixtures);
        test::copyTree(test::fixture(fixture), copy.toStdString());
        const QString archive = data_.filePath(u"logs.tar.zst"_s);
        QFile::copy(QString::fromStdString(test::sourceDir() + "/tests/data/" + fixture + ".tar.zst"), archive);
        const QString cluster = data_.filePath(u"cluster"_s);
        test::copyTree(test::sourceDir() + "/resources/demo-cluster", cluster.toStdString());
        others_ = {copy,    bench_.demo(),        cluster, cluster,
                   cluster, cluster + u"/logs"_s, archive, data_.filePath(u"missing"_s)};
        collectPaths(copy);
        collectPaths(bench_.demo());
        for (int i = 0; i < 6; ++i) {
            damageFile();
        }
    }

    /// Begins every few steps anew on the next page of the cluster, so that none is left to chance.
    void tourTheCluster() { tours_ = true; }
    const QSet<QString>& toured() const { return toured_; }

    void run()
    {
        scheduleStep();
        loop_.exec();
        qDeleteAll(visibleWindows<ui::MainWindow>());
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    int stepsDuringJobs() const { return duringJobs_; }

private:
    int below(qint64 limit) { return static_cast<int>(random_() % static_cast<std::uint64_t>(limit)); }

    template <class Range>
    typename Range::value_type pick(const Range& range)
    {
        return *(range.begin() + below(std::ssize(range)));
    }

    void collectPaths(const QString& dir)
    {
        for (const QFileInfo& entry :
             QDir(dir).entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
            if (entry.isFile()) {
                files_.push_back(entry.filePath());
            } else if (entry.fileName() != u"dump") {
                dirs_.push_back(entry.filePath());
                collectPaths(entry.filePath());
            }
        }
    }

    // Steps come from a timer, so they go on inside the event loop of a dialog that an earlier step opened.
    void scheduleStep()
    {
        auto* const timer = new QTimer(&loop_);
        timer->setSingleShot(true);
        timer->start(1);
        QObject::connect(timer, &QTimer::timeout, &loop_, [this] {
            scheduleStep();
            const int level = QThread::currentThread()->loopLevel();
            if (level > busyLevel_ && (busyLevel_ == 0 || blocker() != nullptr)) {
                const int outer = std::exchange(busyLevel_, level);
                step();
                busyLevel_ = outer;
            }
        });
    }

    void step()
    {
        if (!visibleWindows<QFileDialog>().isEmpty()) {
            confine();
        } else if (stepsLeft_ == 0 && blocker() != nullptr) {
            blocker()->close();
        } else if (stepsLeft_ == 0) {
            loop_.quit();
        } else if (window_ == nullptr || !window_->isVisible()) {
            const auto windows = visibleWindows<ui::MainWindow>();
            window_ = windows.isEmpty() ? bench_.program().openWindow(pick(dirs_)) : windows.front();
            window_->show();
        } else if (tours_ && stepsLeft_ % kStepsPerStop == 0 && stopReached_ != stepsLeft_) {
            goToNextStop();
        } else if (!waits_ || window_->isLoaded() || patience_.hasExpired()) {
            --stepsLeft_;
            waits_ = below(5) == 0; // or no plan would ever be ready to run
            patience_.setRemainingTime(1000);
            duringJobs_ += window_->isLoaded() ? 0 : 1;
            act();
        }
    }

    /// One move toward it at a time.
    void goToNextStop()
    {
        const auto& [place, page] = kTour.at(static_cast<std::size_t>(stepsLeft_ / kStepsPerStop) % kTour.size());
        const QString cluster = data_.filePath(u"cluster"_s);
        ui::Workspace* const workspace = window_->workspace();
        if (blocker() != nullptr) {
            blocker()->close();
        } else if (workspace != nullptr && (ui::Jobs::of(workspace->document()).isWriting() ||
                                            workspace->document().stage() == ui::Document::Stage::Opening)) {
            return;
        } else if (std::exchange(stopOpened_, stepsLeft_) != stepsLeft_ || workspace == nullptr) {
            window_->open(cluster);
        } else if (workspace->document().place() != QLatin1String(place)) {
            workspace->document().openPartition(QLatin1String(place));
        } else {
            workspace->showPage(QLatin1String(page));
            qCDebug(stepLog) << "tour" << place << page;
            // Two stops can share a page: "disk" is the Overview with its treemap.
            const ui::ViewSpec* const wanted = ui::findPage(QLatin1String(page), workspace->document());
            if (wanted != nullptr && workspace->page() == QLatin1String(wanted->id)) {
                toured_.insert(QString::fromLatin1(place) + QLatin1String(page));
            }
            stopReached_ = stepsLeft_;
            waits_ = true;
            patience_.setRemainingTime(1000);
        }
    }

    void act()
    {
        static constexpr auto kMoves =
            std::to_array<std::pair<int, void (RandomUser::*)()>>({{24, &RandomUser::pressAnyKey},
                                                                   {24, &RandomUser::click},
                                                                   {10, &RandomUser::pressButton},
                                                                   {6, &RandomUser::type},
                                                                   {4, &RandomUser::hoverAndScroll},
                                                                   {17, &RandomUser::runCommand},
                                                                   {8, &RandomUser::showPage},
                                                                   {2, &RandomUser::resize},
                                                                   {3, &RandomUser::open},
                                                                   {1, &RandomUser::close},
                                                                   {1, &RandomUser::damageFile}});
        constexpr int kInputPercent = 68; // the moves up to hoverAndScroll; a dialog blocks the others
        int percent = below(100);
        if (blocker() != nullptr && percent >= kInputPercent) {
            blocker()->close();
            return;
        }
        if (blocker() == nullptr && window_->workspace() == nullptr && window_->lesson() == nullptr && below(3) == 0) {
            open();
            return;
        }
        if (QApplication::activePopupWidget() == nullptr) {
            target()->activateWindow();
        }
        for (const auto& [share, move] : kMoves) {
            percent -= share;
            if (percent < 0) {
                (this->*move)();
                return;
            }
        }
    }

    QWidget* target() const { return blocker() != nullptr ? blocker() : window_.data(); }

    template <class T>
    T* anyChild()
    {
        QList<T*> all = target()->findChildren<T*>();
        all.removeIf([](const T* each) { return !each->isVisible() || !each->isEnabled() || each->size().isEmpty(); });
        return all.isEmpty() ? nullptr : pick(all);
    }

    QPoint pointIn(const QWidget& widget) { return {below(widget.width()), below(widget.height())}; }

    /// Half of the time in proportion to its area.
    QWidget* anyWidget()
    {
        QWidget* const child = below(2) == 0 ? anyChild<QWidget>() : target()->childAt(pointIn(*target()));
        return child != nullptr ? child : target();
    }

    Qt::KeyboardModifiers anyModifier()
    {
        return below(4) > 0 ? Qt::NoModifier
                            : pick(std::array{Qt::ShiftModifier, Qt::ControlModifier, Qt::AltModifier});
    }

    void press(int key, Qt::KeyboardModifiers modifiers = {}, const QString& text = {})
    {
        qCDebug(stepLog) << Qt::Key(key) << modifiers << text << QApplication::focusWidget();
        const QPointer<QWindow> window = target() != nullptr ? target()->windowHandle() : nullptr;
        for (const bool down : {true, false}) {
            confine();
            if (window != nullptr && window->isVisible()) {
                QTest::simulateEvent(window.data(), down, key, modifiers, text, false);
            }
        }
    }

    void pressAnyKey()
    {
        const Qt::KeyboardModifiers modifiers = anyModifier();
        if (const int letter = below(130); letter < 26) {
            press(Qt::Key_A + letter, modifiers, QChar(u'a' + letter));
        } else {
            press(pick(kKeys), modifiers);
        }
    }

    void type()
    {
        if (auto* const page = window_->findChild<ui::CompareView*>(); page != nullptr && page->isVisible()) {
            page->compareWith(pick(dirs_)); // in place of its file dialog
        }
        auto* const field = anyChild<QLineEdit>();
        if (field == nullptr) {
            pressAnyKey();
            return;
        }
        field->setFocus();
        field->selectAll();
        press(Qt::Key_unknown, {}, QString::fromUtf8(pick(kTexts)));
        press(Qt::Key_Return);
    }

    static void mouse(QWindow* window, QTest::MouseAction action, Qt::MouseButton button,
                      Qt::KeyboardModifiers modifiers, QPoint at)
    {
        confine();
        if (window != nullptr && window->isVisible()) {
            at = {qBound(0, at.x(), window->width() - 1), qBound(0, at.y(), window->height() - 1)};
            QTest::mouseEvent(action, window, button, modifiers, at);
        }
    }

    void clickOn(const QWidget& widget, Qt::MouseButton button, bool drags)
    {
        const QPointer<QWindow> window = widget.window()->windowHandle();
        const QPoint from = widget.mapTo(widget.window(), pointIn(widget));
        const QPoint to = drags ? widget.mapTo(widget.window(), pointIn(widget)) : from;
        const Qt::KeyboardModifiers modifiers = anyModifier();
        qCDebug(stepLog) << button << modifiers << &widget << widget.property("text").toString() << from << to;
        for (int clicks = below(5) == 0 ? 2 : 1; clicks > 0; --clicks) {
            const int pressed = QTest::lastMouseTimestamp;
            mouse(window, QTest::MousePress, button, modifiers, from);
            if (drags) {
                mouse(window, QTest::MouseMove, Qt::NoButton, modifiers, to);
            }
            // Qt Test keeps the button down until some window gets the release.
            const bool gone = (window == nullptr || !window->isVisible()) && window_ != nullptr;
            mouse(gone ? window_->windowHandle() : window.data(), QTest::MouseRelease, button, modifiers, to);
            if (clicks == 2) { // mouseDClick() would use a window that its first click destroyed
                QTest::lastMouseTimestamp = pressed + 10;
            }
        }
    }

    void click()
    {
        const int kind = below(6);
        clickOn(*anyWidget(), kind == 0 ? Qt::RightButton : Qt::LeftButton, kind == 1);
    }

    void pressButton()
    {
        const QWidget* button = anyChild<QAbstractButton>();
        for (int i = 0; i < 8 && button != nullptr && !button->property("primary").toBool(); ++i) {
            button = anyChild<QAbstractButton>(); // favours the buttons that lead through a repair or a lesson
        }
        clickOn(button != nullptr ? *button : *target(), Qt::LeftButton, false);
    }

    void hoverAndScroll()
    {
        QWidget* const widget = anyWidget();
        const QPoint at = pointIn(*widget);
        const QPoint global = widget->mapToGlobal(at);
        const QPointer<QWindow> window = widget->window()->windowHandle();
        const QPoint inWindow = widget->mapTo(widget->window(), at);
        qCDebug(stepLog) << "scroll" << widget << at;
        QHelpEvent tip(QEvent::ToolTip, at, global);
        QApplication::sendEvent(widget, &tip);
        const QPoint angle(0, 120 * (below(41) - 20));
        QWheelEvent wheel(at, global, {}, angle, {}, anyModifier(), Qt::NoScrollPhase, false);
        QApplication::sendEvent(widget, &wheel);
        mouse(window, QTest::MouseMove, Qt::NoButton, {}, inWindow);
    }

    void runCommand()
    {
        QStringList ids = window_->actions().ids();
        const bool versions = below(4) == 0; // they would outnumber the other commands
        ids.removeIf([&](const QString& id) {
            return !window_->actions().action(id)->isEnabled() || (!versions && id.startsWith(u"analyse.release"));
        });
        const QString id = pick(ids);
        qCDebug(stepLog) << id;
        window_->actions().action(id)->trigger();
    }

    void showPage()
    {
        ui::Workspace* const workspace = window_->workspace();
        if (workspace != nullptr && workspace->document().isLogDir() && below(3) == 0 &&
            !workspace->document().caseMap().replicas.empty()) { // a click seldom gets that far
            const std::string dir = pick(workspace->document().caseMap().replicas).dir;
            qCDebug(stepLog) << "replica" << dir.c_str();
            workspace->selection().visit(QString::fromStdString(dir), {}, u"replicas"_s);
            return;
        }
        const QString id = QString::fromLatin1(pick(ui::allViews()).id);
        qCDebug(stepLog) << "page" << id;
        if (window_->workspace() != nullptr) {
            window_->workspace()->pages().show(id);
        } else {
            press(Qt::Key_Space);
        }
    }

    void resize()
    {
        window_->resize(QSize{1000 + below(920), 640 + below(440)});
        qCDebug(stepLog) << window_->size();
    }

    void open()
    {
        const int kind = below(10);
        if (kind == 0) {
            const int number = below(9);
            qCDebug(stepLog) << "lesson" << number;
            window_->closePath();
            window_->openLesson({number == 0 ? QString(ui::kFreeLab) : QString::number(number)});
            return;
        }
        QStringList paths = {pick(kind == 1 ? files_ : kind < 4 || kind > 7 ? others_ : dirs_)};
        if (kind == 4) {
            paths.push_back(pick(dirs_));
        }
        qCDebug(stepLog) << "open" << paths;
        window_->openAll(paths);
    }

    void close()
    {
        qCDebug(stepLog) << "close";
        if (below(2) == 0) {
            window_->close();
        } else {
            window_->closePath();
        }
    }

    void damageFile()
    {
        QFile file(pick(files_));
        const int at = below(file.size() + 1);
        const int kind = below(4);
        qCDebug(stepLog) << "damage" << file.fileName() << kind << at;
        if (kind == 0) {
            file.remove();
        } else if (kind == 1) {
            file.resize(at);
        } else if (file.open(QIODevice::ReadWrite) && file.seek(at)) {
            file.write("\x7f\xff");
        }
    }

    std::mt19937_64 random_;
    int stepsLeft_;
    test::WindowBench bench_;
    QTemporaryDir data_;
    QStringList dirs_;
    QStringList files_;
    QStringList others_;
    QPointer<ui::MainWindow> window_;
    QEventLoop loop_;
    QDeadlineTimer patience_;
    int busyLevel_ = 0; // of the event loop in which a step is under way
    int duringJobs_ = 0;
    bool tours_ = false;
    int stopOpened_ = -1; // as stepsLeft_
    int stopReached_ = -1;
    QSet<QString> toured_;
    bool waits_ = false;
};

} // namespace

class TestRandomUse : public QObject {
    Q_OBJECT

public Q_SLOTS:
    void ignoreUrl(const QUrl&) {}

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(home_.isValid() && QDir::setCurrent(home_.path()));
        for (const char* name :
             {"HOME", "TMPDIR", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"}) {
            qputenv(name, QFile::encodeName(home_.path()));
        }
        for (const QString& scheme : schemes_) {
            QDesktopServices::setUrlHandler(scheme, this, "ignoreUrl");
        }
        QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QApplication::setQuitOnLastWindowClosed(false);
        printMessage = qInstallMessageHandler(countWarning);
    }

    void cleanupTestCase()
    {
        qInstallMessageHandler(printMessage);
        for (const QString& scheme : schemes_) {
            QDesktopServices::unsetUrlHandler(scheme);
        }
    }

    void survives_data()
    {
        QTest::addColumn<quint64>("seed");
        QTest::addColumn<int>("steps");
        const int given = qEnvironmentVariableIntValue("SEGLENS_ROUNDS");
        quint64 seed = test::sampleSeed();
        for (int left = given > 0 ? given : 2 * kStepsPerSeed; left > 0; left -= kStepsPerSeed, ++seed) {
            QTest::addRow("seed %llu", seed) << seed << std::min(left, kStepsPerSeed);
        }
    }

    void survives()
    {
        QFETCH(quint64, seed);
        QFETCH(int, steps);
        RandomUser user(seed, steps);
        user.run();
        qInfo("%d of %d steps came while the window was loading", user.stepsDuringJobs(), steps);
        QCOMPARE(warnings.exchange(0), 0);
    }

    void survivesEveryPageOfACase()
    {
        RandomUser user(test::sampleSeed(), kStepsPerStop * static_cast<int>(kTour.size()));
        user.tourTheCluster();
        user.run();
        QCOMPARE(user.toured().size(), std::ssize(kTour));
        QCOMPARE(warnings.exchange(0), 0);
    }

private:
    QTemporaryDir home_;
    QStringList schemes_ = {u"file"_s, u"http"_s, u"https"_s, u"mailto"_s};
};

QTEST_MAIN(TestRandomUse)
#include "tst_random_use.moc"
