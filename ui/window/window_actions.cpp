#include "ui/window/window_actions.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDesktopServices>
#include <QDockWidget>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QMessageBox>
#include <QTabBar>
#include <QTreeView>
#include <QUrl>

#include "core/base/version.h"
#include "ui/document/change_work.h"
#include "ui/document/demo.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/document/recent.h"
#include "ui/files/files_panel.h"
#include "ui/help/help_page.h"
#include "ui/jobs/job_list.h"
#include "ui/overview/partitions_view.h"
#include "ui/pins/pinning.h"
#include "ui/report/pin_list.h"
#include "ui/report/report_dialog.h"
#include "ui/report/scrub_dialog.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/language.h"
#include "ui/widgets/tab_order.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"
#include "ui/window/go_field.h"
#include "ui/window/page_picture.h"
#include "ui/window/settings_dialog.h"
#include "ui/window/shortcuts_dialog.h"
#include "ui/window/start_page.h"
#include "ui/window/stop_questions.h"
#include "ui/window/verdict_bar.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int kTextStep = 10; // per cent

void showAbout(QWidget& window)
{
    QMessageBox box(QMessageBox::NoIcon, MainWindow::tr("About Seglens"),
                    MainWindow::tr("Seglens %1").arg(QLatin1String(core::programVersionAndCommit())),
                    QMessageBox::Close, &window);
    box.setIconPixmap(window.windowIcon().pixmap(QSize(64, 64), window.devicePixelRatioF()));
    box.setInformativeText(
        MainWindow::tr(
            "Inspects, checks and repairs Apache Kafka partition files.\n\nIndependent of the Apache Kafka project. "
            "Apache Kafka is a trademark of the Apache Software Foundation.\n\nFree software under the GNU General "
            "Public License, version 3 or later. It comes without any warranty.\n\nUses Qt %1.")
            .arg(QString::fromLatin1(qVersion())));
    box.button(QMessageBox::Close)->setText(MainWindow::tr("Close"));
    box.exec();
}

/// Gives the focus to the pane itself or to the first thing in it that takes it.
void focusInto(QWidget* pane)
{
    const QWidget* const proxy = pane->focusProxy();
    if ((pane->focusPolicy() & Qt::TabFocus) || (proxy != nullptr && proxy->isVisible())) {
        pane->setFocus(Qt::TabFocusReason);
        return;
    }
    if (const QWidgetList stops = tabStopsIn(*pane); !stops.isEmpty()) {
        stops.front()->setFocus(Qt::TabFocusReason);
    }
}

void selectAllInFocus()
{
    if (auto* const view = qobject_cast<QAbstractItemView*>(QApplication::focusWidget())) {
        view->selectAll();
    }
}

} // namespace

WindowActions::WindowActions(MainWindow& window, Menus& menus, Preferences& preferences, Recent& recent)
    : QObject(&window)
    , window_(window)
    , actions_(window.actions())
    , menus_(menus)
    , preferences_(preferences)
    , recent_(recent)
{
    connectFileActions();
    connectViewActions();
    connectGoActions();
    connectAnalyseActions();
    connectHelpActions();
    on(u"edit.copy"_s, [this] { copyFocused(); });
    onOpen(u"edit.copyPicture"_s, copyPagePicture);
    on(u"edit.selectAll"_s, selectAllInFocus);
    // A page with a filter of its own handles this first. From any other, the search is in Records.
    onOpen(u"edit.filter"_s, [](Workspace& open) { open.pages().find({}); });
    on(u"edit.settings"_s, [this] { SettingsDialog(preferences_, &window_).exec(); });
}

void WindowActions::on(const QString& id, const std::function<void()>& run)
{
    actions_.handle(id, &window_, run);
}

void WindowActions::onOpen(const QString& id, const std::function<void(Workspace&)>& run, const Rule& enabled)
{
    actions_.handle(
        id, &window_, [this, run] { run(*workspace()); },
        [this, enabled] { return workspace() != nullptr && (!enabled || enabled(*workspace())); });
}

template <class T>
void WindowActions::onChoice(const QString& id, T (Preferences::*get)() const, void (Preferences::*set)(T), T value)
{
    on(id, [this, set, value] { (preferences_.*set)(value); });
    checks_.emplace_back(id, [this, get, value] { return (preferences_.*get)() == value; });
}

void WindowActions::connectAnalyseActions()
{
    onOpen(
        u"analyse.stop"_s, [this](Workspace& open) { stopOrAsk(open.document(), &window_); },
        [](Workspace& open) {
            return !Jobs::of(open.document()).titled().empty() || Jobs::of(open.document()).list().runningCount() > 0;
        });
    onOpen(
        u"analyse.askAgain"_s,
        [](Workspace& open) { open.document().setStatedSource(core::StartOptions::Source::Auto); },
        [](Workspace& open) { return open.document().statedSource() != core::StartOptions::Source::Auto; });
    for (std::size_t line = 0; line < core::releaseLines().size(); ++line) {
        const QString id = u"analyse.release."_s + QString::fromStdString(core::releaseLines()[line]);
        onOpen(id, [line](Workspace& open) { open.document().starts().setLine(line); });
        checks_.emplace_back(id,
                             [this, line] { return workspace() && workspace()->document().starts().line() == line; });
    }
    for (const auto& [name, kind] : {std::pair{u"auto"_s, Starts::Kind::Auto},
                                     {u"unclean"_s, Starts::Kind::Unclean},
                                     {u"clean"_s, Starts::Kind::Clean}}) {
        const QString id = u"analyse.startKind."_s + name;
        onOpen(id, [kind](Workspace& open) { open.document().starts().setKind(kind); });
        checks_.emplace_back(id,
                             [this, kind] { return workspace() && workspace()->document().starts().kind() == kind; });
    }
}

void WindowActions::connectFileActions()
{
    const auto askToOpen = [this](const QString& title, QFileDialog::FileMode mode) {
        QFileDialog* const dialog = newFileDialog(&window_, title, mode);
        dialog->setOption(QFileDialog::ShowDirsOnly, mode == QFileDialog::Directory);
        connect(dialog, &QFileDialog::filesSelected, &window_, &MainWindow::openAll);
        dialog->open();
    };
    on(u"file.openFolder"_s,
       [=] { askToOpen(MainWindow::tr("Open a partition or log directory"), QFileDialog::Directory); });
    on(u"file.openFile"_s,
       [=] { askToOpen(MainWindow::tr("Open a Kafka file, an archive or a saved case"), QFileDialog::ExistingFile); });
    on(u"file.openPaste"_s, [this] { window_.openPaste(); });
    for (const auto& [id, demo] :
         {std::pair{u"file.demo"_s, Demo::Partition}, {u"file.demoCluster"_s, Demo::Cluster}}) {
        actions_.handle(
            id, &window_, [this, demo] { window_.openDemo(demo); }, [demo] { return !demoSource(demo).isEmpty(); });
    }
    const Rule isReal = [](Workspace& open) { return open.document().hasGlance() && !open.document().isPrediction(); };
    for (const auto& [id, mode] :
         {std::pair{u"file.addFiles"_s, QFileDialog::ExistingFiles}, {u"file.addFolder"_s, QFileDialog::Directory}}) {
        const auto ask = [this, mode](Workspace&) {
            const QString title = mode == QFileDialog::Directory ? MainWindow::tr("Add the folder of another broker")
                                                                 : MainWindow::tr("Add to This Case");
            QFileDialog* dialog = newFileDialog(&window_, title, mode);
            connect(dialog, &QFileDialog::filesSelected, &window_, &MainWindow::addPaths);
            dialog->open();
        };
        onOpen(id, ask, isReal);
    }
    on(u"file.newWindow"_s, [this] { emit window_.newWindowRequested({}); });
    onOpen(u"file.reload"_s, [](Workspace& open) { open.document().reload(); });
    const auto isPinned = [this] { return workspace() != nullptr && recent_.isPinned(workspace()->document().path()); };
    onOpen(u"file.pin"_s, [=, this](Workspace& open) { recent_.setPinned(open.document().path(), !isPinned()); });
    checks_.emplace_back(u"file.pin"_s, isPinned);
    checks_.emplace_back(u"file.follow"_s, [this] { return workspace() && Following::of(workspace()->document()).isOn(); });
    onOpen(u"file.showInFolder"_s, [](Workspace& open) {
        const auto findFolder = [path = open.document().path()](const core::RunContext&) {
            const QFileInfo place(path);
            return place.isDir() ? place.filePath() : place.path();
        };
        Jobs::of(open.document()).run<QString>(&open, u"folder"_s, {}, findFolder, [](const core::Result<QString>& folder) {
            if (folder) {
                QDesktopServices::openUrl(QUrl::fromLocalFile(folder.value()));
            }
        });
    });
    onOpen(
        u"file.report"_s, [this](Workspace&) { report(); },
        [isReal](Workspace& open) {
            return open.document().mergedResults() != nullptr || (isReal(open) && open.document().hasSettings());
        });
    onOpen(
        u"view.pins"_s, [this](Workspace&) { report(/*startsAtPins=*/true); },
        [isReal](Workspace& open) { return isReal(open) && open.document().hasSettings(); });
    // A range, a chart or a difference with the focus handles this first.
    onOpen(u"edit.pin"_s, pinPagePicture, isReal);
    onOpen(
        u"file.scrub"_s, [this](Workspace& open) { (new ScrubDialog(open.document(), &window_))->open(); }, isReal);
    onOpen(u"file.close"_s, [this](Workspace&) { window_.closePath(); });
    on(u"file.quit"_s, MainWindow::quit);
    connect(menus_.submenu(u"file.recent"_s), &QMenu::aboutToShow, this, &WindowActions::fillRecentMenu);
}

void WindowActions::report(bool startsAtPins)
{
    const auto* partitions = qobject_cast<PartitionsView*>(workspace()->view(workspace()->page()));
    ReportDialog dialog(workspace()->document(), currentLanguage(),
                        partitions == nullptr ? std::vector<std::string>() : partitions->chosenDirs(), &window_);
    ReportRequest request = dialog.request();
    request.backupRoot = backupRootOf(preferences_);
    request.file = request.file.chopped(reportSuffix(request.form).size()) + reportSuffix(lastReportForm_);
    request.form = lastReportForm_;
    dialog.setRequest(request);
    dialog.connectTo(workspace()->context());
    if (startsAtPins) {
        dialog.pins().focusFirst();
    }
    if (dialog.exec() == QDialog::Accepted) {
        lastReportForm_ = dialog.request().form;
        window_.writeReport(dialog.request());
    }
}

void WindowActions::fillRecentMenu()
{
    QMenu* menu = menus_.submenu(QString::fromLatin1("file.recent"));
    menu->clear();
    qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    const QList<RecentEntry> entries = recent_.entries();
    for (const RecentEntry& entry : entries) {
        QString shown = shownName(entry.path);
        shown.replace(QLatin1Char('&'), QLatin1String("&&"));
        menu->addAction(shown, this, [this, path = entry.path] { window_.reopen(path); });
    }
    if (entries.isEmpty()) {
        menu->addAction(MainWindow::tr("No recent items"))->setEnabled(false);
    }
}

void WindowActions::connectViewActions()
{
    const auto onPage = [this](const QString& id, bool former) {
        const auto show = [id, former](Workspace& open) {
            open.showPage(id);
            open.view(open.page())->showFormerPage(former);
            open.focusPage();
        };
        onOpen(u"view."_s + id, show, [id](Workspace& open) { return open.canShow(id); });
    };
    for (const ViewSpec& spec : allViews()) {
        if (*spec.menuText != '\0') {
            onPage(QString::fromLatin1(spec.id), false);
        }
    }
    onPage(u"retention"_s, true);
    onPage(u"compaction"_s, true);
    onPage(u"compare"_s, true);
    onOpen(u"view.lookup"_s, [](Workspace& open) { open.pages().lookUp({}); });
    onOpen(u"view.overview"_s,
           [](Workspace& open) { open.document().isLogDir() ? open.showPage(u"overview"_s) : open.document().goUp(); });
    WindowLayout& layout = window_.layoutOfDocks();
    onOpen(u"view.timeline"_s, [&layout](Workspace&) { layout.setTimelineFull(!layout.isTimelineFull()); });
    checks_.emplace_back(u"view.timeline"_s, [&layout] { return layout.isTimelineFull(); });
    for (const QString& name : {u"Files"_s, u"Bytes"_s, u"Fields"_s, u"Jobs"_s}) {
        const QString dock = name.toLower();
        on(u"view.panel"_s + name, [&layout, dock] { layout.setShown(dock, !layout.isShown(dock)); });
        checks_.emplace_back(u"view.panel"_s + name, [&layout, dock] { return layout.isShown(dock); });
    }
    on(u"view.tints"_s, [this] { preferences_.setFieldTints(!preferences_.fieldTints()); });
    checks_.emplace_back(u"view.tints"_s, [this] { return preferences_.fieldTints(); });
    on(u"view.normal"_s, [this] { preferences_.setShowNormal(!preferences_.showNormal()); });
    checks_.emplace_back(u"view.normal"_s, [this] { return preferences_.showNormal(); });
    for (const int bytes : {0, 8, 16, 32}) {
        onChoice(u"view.bytesPerRow.%1"_s.arg(bytes), &Preferences::bytesPerRow, &Preferences::setBytesPerRow, bytes);
    }
    on(u"view.textLarger"_s, [this] { preferences_.setTextPercent(preferences_.textPercent() + kTextStep); });
    on(u"view.textSmaller"_s, [this] { preferences_.setTextPercent(preferences_.textPercent() - kTextStep); });
    for (const auto& [name, zone] : {std::pair{u"utc"_s, ZoneChoice::Utc}, {u"local"_s, ZoneChoice::Local}}) {
        const QString id = u"view.timeZone."_s + name;
        on(id, [this, zone] {
            if (workspace() != nullptr && !preferences_.caseZone().isEmpty()) {
                KeptWork::of(workspace()->document()).edit([](CaseWork& work) { work.zone.clear(); });
            }
            preferences_.setZone(zone);
        });
        checks_.emplace_back(id, [this, zone] { return preferences_.caseZone().isEmpty() && preferences_.zone() == zone; });
    }
    checks_.emplace_back(u"view.timeZone.other"_s, [this] { return !preferences_.caseZone().isEmpty(); });
    onChoice(u"view.theme.system"_s, &Preferences::theme, &Preferences::setTheme, Theme::System);
    onChoice(u"view.theme.light"_s, &Preferences::theme, &Preferences::setTheme, Theme::Light);
    onChoice(u"view.theme.dark"_s, &Preferences::theme, &Preferences::setTheme, Theme::Dark);
    for (const QString& code : languages()) {
        on(u"view.language."_s + code, [this, code] { preferences_.setLanguage(code); });
        checks_.emplace_back(u"view.language."_s + code, [code] { return currentLanguage() == code; });
    }
    on(u"view.nextPane"_s, [this] { movePane(1); });
    on(u"view.previousPane"_s, [this] { movePane(-1); });
    on(u"view.fullScreen"_s, [this] { window_.setWindowState(window_.windowState() ^ Qt::WindowFullScreen); });
    checks_.emplace_back(u"view.fullScreen"_s, [this] { return window_.isFullScreen(); });
    on(u"view.enlargePane"_s, [&layout] { layout.toggleEnlarged(); });
    on(u"view.resetLayout"_s, [&layout] { layout.reset(); });
}

void WindowActions::connectGoActions()
{
    on(u"go.to"_s, [this] { window_.goField()->start(); });
    on(u"go.palette"_s, [this] { window_.goField()->startCommand(); });
    onOpen(
        u"go.back"_s, [](Workspace& open) { open.selection().goBack(); },
        [](Workspace& open) { return open.selection().canGoBack(); });
    onOpen(
        u"go.forward"_s, [](Workspace& open) { open.selection().goForward(); },
        [](Workspace& open) { return open.selection().canGoForward(); });
    onOpen(
        u"go.up"_s, [](Workspace& open) { open.document().goUp(); },
        [](Workspace& open) { return open.document().canGoUp(); });
    for (const int step : {1, -1}) {
        const QString go = step > 0 ? u"go.next"_s : u"go.previous"_s;
        onOpen(
            go + u"Segment"_s, [step](Workspace& open) { open.navigator().goToSegment(step); },
            [step](Workspace& open) { return open.navigator().hasSegment(step); });
        onOpen(go + u"Partition"_s, [this, step](Workspace&) { goToPartition(step); });
    }
    for (const auto& [name, marker] : {std::pair{u"logStart"_s, Marker::LogStart},
                                       {u"recoveryPoint"_s, Marker::RecoveryPoint},
                                       {u"cleanerPoint"_s, Marker::CleanerPoint},
                                       {u"highWatermark"_s, Marker::HighWatermark},
                                       {u"end"_s, Marker::End}}) {
        onOpen(
            u"go.marker."_s + name, [marker](Workspace& open) { open.navigator().goToMarker(marker); },
            [marker](Workspace& open) { return open.navigator().marker(marker).has_value(); });
    }
}

void WindowActions::connectHelpActions()
{
    on(u"help.manual"_s, [this] { window_.toggleHelp(); });
    on(u"help.explainLog"_s, [this] {
        const QString path =
            QFileDialog::getOpenFileName(&window_, MainWindow::tr("Open a log file such as server.log"));
        if (!path.isEmpty()) {
            window_.explain(path);
        }
    });
    on(u"help.lessons"_s, [this] { window_.openLesson({}); });
    on(u"help.lab"_s, [this] { window_.openLesson({kFreeLab}); });
    onOpen(u"help.labCopy"_s, [this](Workspace& open) {
        const Document& document = open.document();
        window_.openLesson({.name = kFreeLab, .copyOf = document.sharedPartition(), .settings = document.settings()});
    });
    on(u"help.shortcuts"_s, [this] { showShortcuts(actions_, &window_); });
    on(u"help.about"_s, [this] { showAbout(window_); });
}

void WindowActions::goToPartition(int step)
{
    Document& document = workspace()->document();
    const auto* partitions = qobject_cast<PartitionsView*>(workspace()->view(u"overview"_s));
    QString next = partitions != nullptr ? partitions->nextWithProblem(document.place(), step) : QString();
    const std::vector<CaseReplica>& all = document.caseMap().replicas;
    const std::ptrdiff_t count = std::ssize(all);
    std::ptrdiff_t at = document.openReplica() != nullptr ? document.openReplica() - all.data() : step > 0 ? -1 : 0;
    for (std::ptrdiff_t tried = 0; next.isEmpty() && tried < count; ++tried) {
        at = (at + step + count) % count;
        const CaseReplica& replica = all[static_cast<std::size_t>(at)];
        next = replica.foreign ? QString() : decodedName(replica.dir);
    }
    if (!next.isEmpty()) {
        document.openPartition(next);
    }
}

std::vector<QWidget*> WindowActions::panes() const
{
    // In reading order.
    std::vector<QWidget*> all = {window_.goField(), window_.verdictBar()};
    if (workspace() == nullptr) {
        all.push_back(window_.startPage());
    } else {
        all.push_back(workspace()->tabs());
        all.push_back(window_.layoutOfDocks().dock(QString::fromLatin1("files"))->widget());
        all.push_back(workspace()->timeline());
        all.push_back(workspace()->findChild<QWidget*>(u"log.filterBar"_s));
        if (View* page = workspace()->view(workspace()->page())) {
            all.push_back(page);
        }
        all.push_back(workspace()->paneArea().drawerHandle());
        for (const char* panel : {"fields", "bytes", "details", "jobs"}) {
            all.push_back(window_.layoutOfDocks().panel(QString::fromLatin1(panel)));
        }
    }
    all.push_back(window_.findChild<HelpPage*>(QString(), Qt::FindDirectChildrenOnly));
    all.push_back(window_.banner());
    std::erase_if(all, [](const QWidget* pane) { return pane == nullptr || !pane->isVisible(); });
    return all;
}

void WindowActions::movePane(int step)
{
    const std::vector<QWidget*> all = panes();
    const auto count = static_cast<std::ptrdiff_t>(all.size());
    const auto now = std::find_if(all.begin(), all.end(),
                                  [](const QWidget* pane) { return pane->isAncestorOf(QApplication::focusWidget()); });
    std::ptrdiff_t at = now == all.end() ? (step > 0 ? -1 : 0) : now - all.begin();
    for (std::ptrdiff_t tried = 0; tried < count; ++tried) {
        at = (at + step + count) % count;
        focusInto(all[static_cast<std::size_t>(at)]);
        if (all[static_cast<std::size_t>(at)]->isAncestorOf(QApplication::focusWidget())) {
            return; // a pane without anything to focus is passed over
        }
    }
}

void WindowActions::copyFocused()
{
    const auto* const view = qobject_cast<QAbstractItemView*>(QApplication::focusWidget());
    if (view != nullptr && view->currentIndex().isValid()) {
        copyText(ItemMenu::rowText(view->currentIndex(), ItemMenu::Format::Tabs));
    }
}

void WindowActions::refreshChecks()
{
    for (const auto& [id, isChecked] : checks_) {
        actions_.action(id)->setChecked(isChecked());
    }
    actions_.refresh();
}

} // namespace ui
