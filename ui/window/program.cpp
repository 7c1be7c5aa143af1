#include "ui/window/program.h"

#include <QCoreApplication>
#include <QEvent>
#include <QThreadPool>

#include "ui/document/work_store.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/language.h"
#include "ui/widgets/shell_style.h"
#include "ui/widgets/time_zones.h"
#include "ui/widgets/words.h"
#include "ui/window/main_window.h"

namespace ui {

Program::Program()
{
    applyStyle();
    applyPreferences();
    connect(&preferences_, &Preferences::changed, this, &Program::applyPreferences);
}

Program::~Program()
{
    shutDown();
    setShownZone({});
    waitForJobs(); // one that outlived main() would use static objects as they end
}

bool Program::shutDown()
{
    constexpr std::chrono::seconds kTimeToStop(3); // a stopped export removes what it has written
    for (const QPointer<MainWindow>& window : windows_) {
        delete window;
    }
    const bool haveJobsEnded = waitForJobs(kTimeToStop);
    waitForStoredWork();
    QThreadPool::globalInstance()->waitForDone();
    return haveJobsEnded;
}

void Program::applyPreferences()
{
    const QString usualZone = preferences_.zone() == ZoneChoice::Local ? localZoneName() : QStringLiteral("UTC");
    if (const QString zone = preferences_.caseZone().isEmpty() ? usualZone : preferences_.caseZone(); zone != std::exchange(zone_, zone)) {
        setShownZone(zoneNamed(zone));
        QEvent reword(QEvent::LanguageChange); // on which every widget makes its texts again
        QCoreApplication::sendEvent(QCoreApplication::instance(), &reword);
    }
    setLanguage(language_.isEmpty() ? preferences_.language() : language_);
    const QHash<QString, Theme> forced{{QStringLiteral("dark"), Theme::Dark}, {QStringLiteral("light"), Theme::Light}};
    applyTheme(forced.value(theme_, preferences_.theme()));
    applyFonts(preferences_.textPercent());
}

void Program::setForced(const QString& theme, const QString& language)
{
    theme_ = theme;
    language_ = language;
    applyPreferences();
}

MainWindow* Program::openWindow(const QString& path)
{
    auto* window = new MainWindow(preferences_, recent_);
    window->setAttribute(Qt::WA_DeleteOnClose);
    windows_.removeAll(nullptr);
    windows_.push_back(window);
    connect(window, &MainWindow::newWindowRequested, this, [this](const QString& next) { openWindow(next)->show(); });
    connect(window, &MainWindow::afterRequested, this, [this](const LogDirAfter& after, const QString& title) {
        MainWindow* const other = openWindow({});
        other->openAfter(after, title);
        other->show();
    });
    connect(window, &MainWindow::lessonRequested, this, [this](const LessonRequest& request) {
        MainWindow* const other = openWindow({});
        other->openLesson(request);
        other->show();
    });
    connect(window, &MainWindow::nextExerciseRequested, this, [this, window](const LessonRequest& request) {
        const auto showsLesson = [](const MainWindow* each) { return each != nullptr && each->lesson() != nullptr; };
        const auto found = std::ranges::find_if(windows_, showsLesson);
        MainWindow* const course = found != windows_.end() ? found->data() : openWindow({});
        course->openLesson(request);
        course->show();
        course->raise();
        course->activateWindow();
        window->close();
    });
    if (!path.isEmpty()) {
        window->open(path);
    }
    return window;
}

} // namespace ui
