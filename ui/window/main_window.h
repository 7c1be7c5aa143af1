#pragma once
// A window: menu and tool bar, the verdict bar that can't be closed, the start page or the opened path with its docks,
// the banner that lies over them, the status bar.

#include <QMainWindow>

#include "ui/document/actions.h"
#include "ui/document/change_work.h"
#include "ui/document/demo.h"
#include "ui/jobs/job.h"
#include "ui/lesson/lesson_request.h"
#include "ui/widgets/banner.h"
#include "ui/window/menus.h"
#include "ui/window/window_layout.h"
#include "ui/window/workspace.h"

class QStackedWidget;
class QToolBar;

namespace ui {

class BarActions;
class Breadcrumb;
class GoField;
class HelpPage;
class JobList;
class LessonView;
class PartitionsView;
class Preferences;
class Recent;
class RepairActions;
struct ReportRequest;
class StartPage;
class StatusLine;
class VerdictBar;
class WindowActions;
class WindowWork;

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    MainWindow(Preferences& preferences, Recent& recent, QWidget* parent = nullptr);
    ~MainWindow() override;

    QMenuBar* menuBar() const { return menuBar_; } // QMainWindow's own could not share its row

    void open(const QString& path);
    /// Opens it where the user left it.
    void reopen(const QString& path);
    /// Several paths open as one overview. A lesson or a saved case is opened as such.
    void openAll(const QStringList& paths);
    /// Shows the replica that is being opened beside another one.
    void compareWith(const QString& path);
    /// What a start would leave, under this title.
    void openAfter(const LogDirAfter& after, const QString& title);
    /// Opens the case again, together with these files or folders.
    void addPaths(const QStringList& paths);
    /// The batch that the clipboard has as hex or base64.
    void openPaste();
    void openDemo(Demo demo = Demo::Partition);
    /// While a path is open, this asks for another window.
    void openLesson(const LessonRequest& request);
    LessonView* lesson() const { return lesson_; }
    void closePath(); // leads to the start page
    /// Closes all windows, each of which may ask first.
    static void quit();
    Workspace* workspace() const { return workspace_; }
    PartitionsView* overview() const; // while a log dir is looked at
    ActionRegistry& actions() { return *actions_; }
    WindowLayout& layoutOfDocks() { return *layout_; }
    GoField* goField() const { return go_; }
    VerdictBar* verdictBar() const { return verdict_; }
    Banner* banner() const { return banner_; }
    /// Says that the files are in an archive or simulated. That lasts, so it has a row of its own and covers nothing.
    Banner* originBanner() const { return origin_; }
    StartPage* startPage() const { return start_; }
    StatusLine* statusLine() const { return status_; }
    /// Writes a report in a job; the banner tells how it ended.
    void writeReport(const ReportRequest& request);
    /// Brings a page to the front, as soon as there is one.
    void showPage(const QString& id);
    /// Opens the help page, as HelpPage::explain().
    void explain(const QString& what);
    /// Explains what has the focus, or closes the help page if the focus is there.
    void toggleHelp();
    bool isLoaded() const;

signals:
    void newWindowRequested(const QString& path);
    void comparisonImpossible(); // what was opened is no single replica
    void lessonRequested(const ui::LessonRequest& request);
    void nextExerciseRequested(const ui::LessonRequest& request);            // this window's exercise is repaired
    void afterRequested(const ui::LogDirAfter& after, const QString& title); // in a window of its own

protected:
    bool event(QEvent* event) override;
    bool focusNextPrevChild(bool next) override;
    void resizeEvent(QResizeEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void closeHelp();
    /// Calls `opened` before the document has read anything.
    void openDocument(const QStringList& paths, const std::function<void(Document&)>& opened);
    void buildToolBar();
    void fitBars();
    void connectBar();
    void addRareActionsOfPage(QMenu& menu);
    QToolBar* addBar(QWidget* content, const QString& name);
    void adoptWorkspace(Workspace* workspace);
    void releaseWorkspace();
    void rememberWhereabouts();
    void focusPage();
    void refreshState(); // everything that hangs on what is open
    void refreshTitle();
    void tellOfOrigin();
    std::vector<Banner::Message> originMessages(const Glance& glance);
    void retranslate();
    void dress(); // in the colours and fonts of now
    void tellWritten(const QString& file, const core::Status& written);
    void connectPageRequests();
    void closeLesson();
    /// False while files are being written; the user is then asked. If they choose to close the document, that is done,
    /// and `retry` is called.
    bool mayCloseDocument(const std::function<void()>& retry);

    Preferences& preferences_;
    Recent& recent_;
    ActionRegistry* actions_;
    QMenuBar* menuBar_;
    Menus* menus_;
    WindowActions* commands_ = nullptr;
    WindowWork* work_ = nullptr;
    RepairActions* repairs_ = nullptr;
    WindowLayout* layout_ = nullptr;
    QToolBar* tools_ = nullptr;
    QToolBar* tabTools_ = nullptr;
    QWidget* tabRow_ = nullptr;
    Breadcrumb* crumbs_ = nullptr;
    GoField* go_;
    VerdictBar* verdict_;
    BarActions* barActions_ = nullptr; // while a path is open
    Banner* banner_;
    Banner* origin_;
    std::shared_ptr<const Glance> toldOrigin_;
    JobList* jobs_;
    QStackedWidget* central_;
    StartPage* start_;
    StatusLine* status_;
    HelpPage* help_ = nullptr; // created on first use
    LessonView* lesson_ = nullptr;
    Workspace* workspace_ = nullptr;
    std::unique_ptr<Job<QString>> demo_;
    bool shownOnce_ = false;
};

} // namespace ui
