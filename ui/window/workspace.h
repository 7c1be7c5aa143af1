#pragma once
// One opened path in a window: its document, selection and views; the timeline above the page, and the tabs.

#include <QElapsedTimer>
#include <QHash>
#include <QWidget>

#include "ui/document/document.h"
#include "ui/document/navigator.h"
#include "ui/document/preferences.h"
#include "ui/document/scope.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"

class QStackedWidget;
class QTabBar;

namespace ui {

class LogView;
class PaneArea;
class StatePage;

class Workspace : public QWidget {
    Q_OBJECT
public:
    Workspace(std::unique_ptr<Document> document, ActionRegistry& actions, Preferences& preferences, QWidget* parent);
    ~Workspace() override;

    Document& document() { return *document_; }
    SelectionModel& selection() { return *selection_; }
    Navigator& navigator() { return *navigator_; }
    Pages& pages() { return *pages_; }
    const ViewContext& context() const { return *context_; }

    QString page() const { return page_; } // "health"; empty while there is none
    /// Null when it was never shown.
    View* view(const QString& id) const { return views_.value(id); }
    View* timeline() const { return timeline_; }
    PaneArea& paneArea() const { return *paneArea_; }
    QTabBar* tabs() const { return tabs_; }
    bool canShow(const QString& id) const;
    /// A page that this path can't have is ignored.
    void showPage(const QString& wanted);
    void focusPage();
    void closePage(const QString& id);

    void setTimelineFull(bool full);
    /// Records is in front, in its Bytes mode.
    bool showsBytesMode() const;
    /// Whether a request for this view leads to that mode, instead of the panel with the same id.
    bool leadsToBytesMode(const QString& id) const;
    bool isTimelineShown() const;
    /// Nothing that is shown is still being read.
    bool isLoaded() const;

signals:
    void pageChanged(const QString& id);

private:
    bool isPermanent(const ViewSpec& spec) const;
    void rebuildTabs();
    void refreshTabs();
    void refreshState();
    void selectFirst();
    void openForWantedPage();
    void showOpeningPage();
    void showTab(int tab);
    int tabOf(const QString& id) const;
    void addTab(const ViewSpec& spec);
    void adoptRecordsPage(LogView& records);
    View* makeView(const ViewSpec& spec);

    std::unique_ptr<Document> document_;
    std::unique_ptr<SelectionModel> selection_;
    std::unique_ptr<Pages> pages_;
    std::unique_ptr<Navigator> navigator_;
    std::unique_ptr<ViewContext> context_;
    QTabBar* tabs_;
    QStackedWidget* stack_;
    StatePage* state_;
    View* timeline_ = nullptr;
    PaneArea* paneArea_ = nullptr;
    QHash<QString, View*> views_;
    QString page_;
    QString previousPage_;     // to which closing a page leads
    QString wanted_;           // asked for before the glance was there
    Selection chosenByUs_;     // while it is current, nobody has moved
    QElapsedTimer sinceGlance_;
    bool choosesPage_ = false; // by the verdict, until the user does anything
    bool timelineFull_ = true;
    bool ofLogDir_ = false;
    Scope scope_;
    QString place_;
};

} // namespace ui
