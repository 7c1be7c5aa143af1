#pragma once
// What the window's commands do, when they are enabled and which are checked. Those that repair are in window_repair.h,
// and a page handles its own commands.

#include <QObject>

#include <vector>

#include "ui/report/report_work.h"
#include "ui/window/main_window.h"

namespace ui {

class WindowActions : public QObject {
public:
    WindowActions(MainWindow& window, Menus& menus, Preferences& preferences, Recent& recent);

    void refreshChecks();

private:
    Workspace* workspace() const { return window_.workspace(); }
    using Rule = std::function<bool(Workspace&)>;
    void on(const QString& id, const std::function<void()>& run);
    /// Enabled while a path is open and `enabled` agrees.
    void onOpen(const QString& id, const std::function<void(Workspace&)>& run, const Rule& enabled = {});
    /// Checked while the preference has this value.
    template <class T>
    void onChoice(const QString& id, T (Preferences::*get)() const, void (Preferences::*set)(T), T value);
    void connectAnalyseActions();
    void connectFileActions();
    void connectViewActions();
    void connectGoActions();
    void connectHelpActions();
    void report(bool startsAtPins = false);
    void fillRecentMenu();
    void movePane(int step);
    std::vector<QWidget*> panes() const;
    void goToPartition(int step);
    void copyFocused();

    MainWindow& window_;
    ActionRegistry& actions_;
    Menus& menus_;
    Preferences& preferences_;
    Recent& recent_;
    ReportForm lastReportForm_ = ReportForm::Html;
    std::vector<std::pair<QString, std::function<bool()>>> checks_; // by action
};

} // namespace ui
