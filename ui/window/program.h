#pragma once
// The running program: preferences and recent list that all windows share, and the windows.

#include <QList>
#include <QObject>
#include <QPointer>

#include "ui/document/preferences.h"
#include "ui/document/recent.h"

namespace ui {

class MainWindow;

class Program : public QObject {
    Q_OBJECT
public:
    Program();
    /// Ends all windows that are still open, and waits for every worker.
    ~Program() override;

    /// Ends all windows, saves the settings, and gives the jobs a moment to stop. False if one hangs: the process must
    /// then exit without running destructors, which would wait for it.
    bool shutDown();

    Preferences& preferences() { return preferences_; }
    Recent& recent() { return recent_; }
    /// A new window; an empty path: its start page.
    MainWindow* openWindow(const QString& path);

    /// Theme ("light", "dark") and language of this run, whatever the preferences say; empty: as they say.
    void setForced(const QString& theme, const QString& language);

private:
    void applyPreferences();

    Preferences preferences_;
    Recent recent_;
    QList<QPointer<MainWindow>> windows_;
    QString zone_ = QStringLiteral("UTC"); // as it was asked for, which may be another name of the shown one
    QString theme_;
    QString language_;
};

} // namespace ui
