#include "ui/window/window_layout.h"

#include <QApplication>
#include <QDockWidget>
#include <QEvent>
#include <QMainWindow>
#include <QMouseEvent>
#include <QTimer>

#include <algorithm>
#include <utility>

#include "ui/document/stored_settings.h"
#include "ui/files/files_panel.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/window/jobs_panel.h"
#include "ui/window/workspace.h"

namespace ui {

namespace {

constexpr int kHeightForLanes = 1000;
constexpr int kLeastWidthBesideFiles = 800;
constexpr int kWholeInPercent = 100;
constexpr int kWidthForFilesAndHelp = 1800;
constexpr int kSidePaneWidth = 360;

const QString kFilesDock = QStringLiteral("files");
const QString kJobsDock = QStringLiteral("jobs");
const QString kDetailsDock = QStringLiteral("details");

/// Files is open on all pages or on none, because it moves the timeline.
const QString kEveryPage = QStringLiteral("all");
/// The Bytes mode of Records counts as a page of its own here, because it has no need of the two panes.
const QString kBytesModePage = QStringLiteral("log.bytes");

Qt::DockWidgetArea homeOf(const QString& id)
{
    return id == kFilesDock ? Qt::LeftDockWidgetArea : Qt::RightDockWidgetArea;
}

/// 0 unless the help page is open and docked.
int helpWidth(const QMainWindow& window)
{
    const auto* help = window.findChild<QDockWidget*>(QStringLiteral("help"), Qt::FindDirectChildrenOnly);
    return help == nullptr || help->isHidden() || help->isFloating() ? 0 : help->width();
}

bool isDocked(const ViewSpec& spec)
{
    return spec.place == ViewPlace::Panel && !PaneArea::holds(QString::fromLatin1(spec.id));
}

QSet<QString> defaultsOf(const QString& page)
{
    const ViewSpec* spec = findView(page); // null for a root file: its bytes are all there is
    if (spec == nullptr ? page != kBytesModePage : spec->docks == ViewDocks::Bytes) {
        return {QStringLiteral("bytes"), QStringLiteral("fields")};
    }
    return {};
}

} // namespace

WindowLayout::WindowLayout(QMainWindow* window, JobList& jobs)
    : QObject(window)
    , window_(window)
    , jobs_(jobs)
    , textSize_(scaled(kWholeInPercent))
{
    window->installEventFilter(this);
    window->centralWidget()->installEventFilter(this);
    window->setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks);
    window->setTabPosition(Qt::AllDockWidgetAreas, QTabWidget::North);
    // Files reaches down to the status bar.
    window->setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea);
    window->setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    addDock(kFilesDock);
    for (const ViewSpec& spec : allViews()) {
        if (isDocked(spec)) {
            addDock(QString::fromLatin1(spec.id));
        }
    }
    addDock(kJobsDock);
    retranslate();
    setWorkspace(nullptr);
}

QDockWidget* WindowLayout::addDock(const QString& id)
{
    auto* dock = new QDockWidget(window_);
    dock->setObjectName(QStringLiteral("dock.%1").arg(id));
    auto* title = new SectionHeader(dock);
    dock->setTitleBarWidget(title);
    titles_.insert(id, title);
    docks_.insert(id, dock);
    order_.push_back(id);
    window_->addDockWidget(homeOf(id), dock);
    connect(dock, &QDockWidget::visibilityChanged, this, [this] { emit changed(); });
    return dock;
}

void WindowLayout::setTitle(const QString& id)
{
    const ViewSpec* spec = findView(id);
    const QString ownTitle = id == kFilesDock ? tr("Files") : tr("Jobs");
    const QString text = spec != nullptr ? View::tr(spec->title) : ownTitle;
    docks_.value(id)->setWindowTitle(text);
    titles_.value(id)->setTexts(id == kFilesDock && narrow_ && !unfolded_ ? QString() : text);
}

void WindowLayout::retranslate()
{
    for (const QString& id : order_) {
        setTitle(id);
    }
}

void WindowLayout::setWorkspace(Workspace* workspace)
{
    sized_.clear();
    enlarged_.reset();
    for (const QString& id : order_) {
        QDockWidget* dock = docks_.value(id);
        QWidget* old = dock->widget();
        dock->setTitleBarWidget(titles_.value(id));
        dock->setWidget(nullptr);
        delete old;
        delete frames_.take(id);
    }
    files_ = nullptr;
    workspace_ = workspace;
    if (workspace_ != nullptr) {
        PaneArea* const area = &workspace_->paneArea();
        area->setSizes(paneSizes_);
        connect(area, &PaneArea::sizesDragged, this, [this, area] { paneSizes_ = area->sizes(); });
        connect(area, &PaneArea::drawerChanged, this, &WindowLayout::changed);
        files_ = new FilesPanel(workspace_->document(), workspace_->selection(), docks_.value(kFilesDock));
        connect(files_, &FilesPanel::unfoldRequested, this, [this] {
            unfolded_ = true;
            arrange();
        });
        docks_.value(kFilesDock)->setWidget(files_);
        for (const ViewSpec& spec : allViews()) {
            if (!isDocked(spec)) {
                continue;
            }
            QDockWidget* dock = docks_.value(QString::fromLatin1(spec.id));
            View* view = spec.make(workspace_->context(), dock);
            dock->setWidget(view);
            if (QWidget* own = view->titleBar()) {
                // A dock asks its title bar for a size hint only; a layout heeds minimum and maximum too.
                auto* frame = new QWidget(dock);
                layColumn(frame, {own});
                titles_.value(QString::fromLatin1(spec.id))->hide();
                frames_.insert(QString::fromLatin1(spec.id), frame);
                dock->setTitleBarWidget(frame);
            }
        }
    }
    auto* const jobs = new JobsPanel(jobs_, workspace_ != nullptr ? &workspace_->document() : nullptr, dock(kJobsDock));
    connect(jobs, &JobsPanel::closeRequested, this, [this] { setShown(kJobsDock, false); });
    dock(kJobsDock)->setWidget(jobs);
    page_.clear();
    arrange();
    apply();
}

QSet<QString> WindowLayout::shownOn(const QString& page) const
{
    QSet<QString> shown = wishes_.value(page, defaultsOf(page));
    shown.remove(kFilesDock);
    return shown + wishes_.value(kEveryPage);
}

void WindowLayout::setPage(const QString& page)
{
    const bool ofCase = workspace_ != nullptr && workspace_->document().isLogDir();
    page_ = ofCase && page != u"log" ? QStringLiteral("overview") : page; // the docks need a selected file
    if (workspace_ != nullptr && workspace_->showsBytesMode()) {
        page_ = kBytesModePage;
    }
    enlarged_.reset();
    fitTimeline();
    apply();
}

QWidget* WindowLayout::panel(const QString& id) const
{
    if (workspace_ != nullptr && PaneArea::holds(id)) {
        return workspace_->paneArea().panel(id);
    }
    return dock(id) != nullptr ? dock(id)->widget() : nullptr;
}

void WindowLayout::toggleEnlarged()
{
    QWidget* const focus = QApplication::focusWidget();
    QString holder;
    QStringList ids(order_.begin(), order_.end());
    ids << QStringLiteral("fields") << QStringLiteral("bytes");
    for (const QString& id : std::as_const(ids)) {
        const QWidget* const frame = PaneArea::holds(id) ? panel(id) : dock(id);
        if (frame != nullptr && frame->isAncestorOf(focus)) {
            holder = id;
        }
    }
    if (!enlarged_ && workspace_ != nullptr && workspace_->leadsToBytesMode(holder) && !workspace_->showsBytesMode()) {
        workspace_->showPage(holder);
        workspace_->focusPage();
        return;
    }
    enlarged_ = enlarged_ ? std::nullopt : std::optional(holder);
    apply();
    if (focus != nullptr && focus->isVisible()) { // a pane loses it when it leaves or enters the drawer
        focus->setFocus();
    }
}

bool WindowLayout::isShown(const QString& id) const
{
    if (workspace_ == nullptr ? id != kJobsDock : PaneArea::holds(id) && workspace_->paneArea().isDrawerClosed()) {
        return false;
    }
    return shownOn(page_).contains(id);
}

void WindowLayout::setShown(const QString& id, bool shown)
{
    QSet<QString> wish = id == kFilesDock ? QSet<QString>() : shownOn(page_);
    if (shown) {
        wish.insert(id);
    } else {
        wish.remove(id);
    }
    wishes_.insert(id == kFilesDock ? kEveryPage : page_, wish);
    enlarged_.reset();
    apply();
    if (shown && !PaneArea::holds(id)) {
        docks_.value(id)->raise();
    } else if (shown && workspace_ != nullptr) {
        workspace_->paneArea().setDrawerOpen(true);
    }
}

// Only a dragged separator changes the remembered size. Any other size may be the result of a squeeze.
bool WindowLayout::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize) {
        QTimer::singleShot(0, this, &WindowLayout::applySizes); // Qt does not give back what it took
    } else if (watched == window_ && event->type() == QEvent::MouseButtonPress &&
               window_->childAt(static_cast<QMouseEvent*>(event)->pos()) == nullptr) {
        filesBeforeDrag_ = dock(kFilesDock)->width();
    } else if (event->type() == QEvent::MouseButtonRelease && filesBeforeDrag_ > 0) {
        const int now = dock(kFilesDock)->width();
        filesWidth_ = now != std::exchange(filesBeforeDrag_, 0) ? now : filesWidth_;
    }
    return false;
}

void WindowLayout::applySizes()
{
    if (workspace_ == nullptr || !window_->isVisible() || filesBeforeDrag_ > 0 || enlarged_) {
        return;
    }
    QDockWidget* files = docks_.value(kFilesDock);
    const int filesWidth = filesWidth_ > 0 ? filesWidth_ : scaled(FilesPanel::kWidth);
    const bool folded = files_ != nullptr && files_->isFolded();
    const QString sideId = dock(kDetailsDock)->isVisible() ? kDetailsDock : kJobsDock;
    QDockWidget* side = dock(sideId);
    QList<QDockWidget*> sides = {files};
    QList<int> widths = {folded ? FilesPanel::kStripWidth : filesWidth};
    if (side->isVisible() && !sized_.contains(sideId)) {
        sides.push_back(side);
        widths.push_back(scaled(kSidePaneWidth));
    }
    window_->resizeDocks(sides, widths, Qt::Horizontal);
    sized_.clear();
    for (const QString& id : order_) {
        if (docks_.value(id)->isVisible()) {
            sized_.insert(id);
        }
    }
}

void WindowLayout::apply()
{
    QSet<QString> shown = shownOn(page_);
    if ((helpWidth(*window_) > 0 || shown.contains(kDetailsDock)) && window_->width() < scaled(kWidthForFilesAndHelp)) {
        shown.remove(kFilesDock);
    }
    if (workspace_ != nullptr && workspace_->document().isLogDir()) {
        shown.remove(kFilesDock);
    }
    if (enlarged_) {
        shown = {*enlarged_};
    }
    const bool paneIsEnlarged = enlarged_ && PaneArea::holds(*enlarged_);
    window_->centralWidget()->setVisible(!enlarged_ || enlarged_->isEmpty() || paneIsEnlarged);
    const bool any = workspace_ != nullptr && workspace_->document().hasGlance();
    for (const QString& id : order_) {
        const bool show = (any || id == kJobsDock) && shown.contains(id);
        if (!show || !docks_.value(id)->isVisible()) {
            sized_.remove(id);
        }
        docks_.value(id)->setVisible(show);
    }
    if (workspace_ != nullptr) {
        workspace_->timeline()->setVisible(workspace_->isTimelineShown() && !enlarged_);
        workspace_->paneArea().setArrangement({.showsFields = any && shown.contains(QStringLiteral("fields")),
                                               .showsBytes = any && shown.contains(QStringLiteral("bytes")),
                                               .isBesidePage = page_ == u"log" || page_ == kBytesModePage,
                                               .showsPage = !paneIsEnlarged,
 .favoursFields = workspace_->document().isLogDir()});
    }
    QTimer::singleShot(0, this, &WindowLayout::applySizes);
    emit changed();
}

bool WindowLayout::isNarrow() const
{
    // Large text needs the room of a wide window for less.
    return window_->width() < std::max(kNarrowWidth, scaled(FilesPanel::kWidth + kLeastWidthBesideFiles));
}

bool WindowLayout::isLow() const
{
    return window_->height() < scaled(kHeightForLanes);
}

void WindowLayout::fitTimeline()
{
    if (workspace_ != nullptr) {
        workspace_->setTimelineFull(isTimelineFull());
        workspace_->timeline()->setVisible(workspace_->isTimelineShown() && !enlarged_);
    }
    emit changed();
}

void WindowLayout::arrange()
{
    narrow_ = isNarrow();
    if (!narrow_) {
        unfolded_ = false;
    }
    const bool folded = narrow_ && !unfolded_;
    if (files_ != nullptr) {
        files_->setFolded(folded);
    }
    setTitle(kFilesDock);
    QTimer::singleShot(0, this, &WindowLayout::applySizes);
    fitTimeline();
}

void WindowLayout::setTimelineFull(bool full)
{
    timelineFull_ = full;
    fitTimeline();
}

void WindowLayout::resized()
{
    if (narrow_ != isNarrow()) {
        arrange();
        apply();
    }
    fitTimeline();
}

void WindowLayout::fontsChanged()
{
    if (textSize_ == scaled(kWholeInPercent)) {
        return;
    }
    textSize_ = scaled(kWholeInPercent);
    forgetSizes();
}

void WindowLayout::forgetSizes()
{
    filesWidth_ = 0;
    paneSizes_ = {};
    if (workspace_ != nullptr) {
        workspace_->paneArea().setSizes(paneSizes_);
    }
    sized_.clear();
    arrange();
    apply();
}

void WindowLayout::reset()
{
    wishes_.clear();
    enlarged_.reset();
    timelineFull_.reset();
    unfolded_ = false;
    for (const QString& id : order_) {
        QDockWidget* dock = docks_.value(id);
        dock->setFloating(false);
        window_->removeDockWidget(dock);
        window_->addDockWidget(homeOf(id), dock);
    }
    forgetSizes();
}

void WindowLayout::save()
{
    QVariantMap settings;
    settings.insert(QStringLiteral("window/geometry"), window_->saveGeometry());
    settings.insert(QStringLiteral("window/timelineLanes"), timelineFull_ ? int{*timelineFull_} : -1);
    settings.insert(QStringLiteral("panes/filesWidth"), filesWidth_);
    settings.insert(QStringLiteral("panes/bottomHeight"), paneSizes_.paneHeight);
    settings.insert(QStringLiteral("panes/fieldsWidth"), paneSizes_.fieldsWidth);
    settings.insert(QStringLiteral("panes/rightWidth"), paneSizes_.paneWidth);
    settings.insert(QStringLiteral("panes/fieldsHeight"), paneSizes_.fieldsHeight);
    for (auto wish = wishes_.constBegin(); wish != wishes_.constEnd(); ++wish) {
        settings.insert(QStringLiteral("docks/%1").arg(wish.key().isEmpty() ? QStringLiteral("none") : wish.key()),
                        QStringList(wish.value().begin(), wish.value().end()));
    }
    storeSettings(settings, {QStringLiteral("docks")});
}

void WindowLayout::restore()
{
    const QVariantMap settings = storedSettings();
    const QByteArray geometry = settings.value(QStringLiteral("window/geometry")).toByteArray();
    if (!geometry.isEmpty()) {
        window_->restoreGeometry(geometry);
    }
    const int lanes = settings.value(QStringLiteral("window/timelineLanes"), -1).toInt();
    timelineFull_ = lanes < 0 ? std::nullopt : std::optional(lanes > 0);
    filesWidth_ = qBound(0, settings.value(QStringLiteral("panes/filesWidth")).toInt(), 800);
    paneSizes_.paneWidth = qBound(0, settings.value(QStringLiteral("panes/rightWidth")).toInt(), 1600);
    paneSizes_.fieldsHeight = qBound(0, settings.value(QStringLiteral("panes/fieldsHeight")).toInt(), 1200);
    paneSizes_.paneHeight = qBound(0, settings.value(QStringLiteral("panes/bottomHeight")).toInt(), 1200);
    paneSizes_.fieldsWidth = qBound(0, settings.value(QStringLiteral("panes/fieldsWidth")).toInt(), 1600);
    const QString group = QStringLiteral("docks/");
    for (auto wish = settings.lowerBound(group); wish != settings.end() && wish.key().startsWith(group); ++wish) {
        const QString page = wish.key().mid(group.size());
        const QStringList shown = wish.value().toStringList();
        wishes_.insert(page == QLatin1String("none") ? QString() : page, QSet<QString>(shown.begin(), shown.end()));
    }
}

bool WindowLayout::isLoaded() const
{
    for (const ViewSpec& spec : allViews()) {
        const auto* view = qobject_cast<const View*>(panel(QString::fromLatin1(spec.id)));
        if (view != nullptr && view->isVisible() && !view->isLoaded()) {
            return false;
        }
    }
    return true;
}

} // namespace ui
