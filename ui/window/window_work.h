#pragma once
// What a window does about the user's work on a case: it tells what was recalled, shows the case's time zone, saves the
// work for a colleague, opens a saved case, and forgets work on request.

#include <QObject>
#include <QPointer>

class QMenu;

namespace ui {

class CaseOpening;
class Document;
class MainWindow;
class Preferences;
class Recent;
struct WorkFile;

class WindowWork : public QObject {
    Q_OBJECT
public:
    WindowWork(MainWindow& window, Preferences& preferences, Recent& recent);

    /// The window shows this document now, or none. Call it after the window's own connections.
    void setDocument(Document* document);

    /// The document is about to show the case of the paths `kept` with the `added` ones, which may be a mistake.
    void offerToRemove(const Document& document, const QStringList& added, const QStringList& kept);

    void openSaved(const QString& file);
    bool isLoaded() const;

    /// Adds the submenu Forget, if any recent case has work.
    void addToRecentMenu(QMenu& menu);
    /// Takes the path off the list of recent ones. If work on it is stored, the user is asked first.
    void forget(const QString& path);

signals:
    /// The window is to open these paths, and then call `opened`. It may first ask the user.
    void openRequested(const QStringList& paths, const std::function<void(ui::Document&)>& opened);

private:
    void showZoneOfCase();
    void askForZone();
    void tellOfRecall();
    void openWithoutAdditions();
    void openOnly(const QStringList& paths);
    void forgetNow(const QString& path, const QString& key);

    MainWindow& window_;
    Preferences& preferences_;
    Recent& recent_;
    QPointer<Document> document_;
    QPointer<CaseOpening> opening_;
};

} // namespace ui
