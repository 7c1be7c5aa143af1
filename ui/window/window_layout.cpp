#include "ui/window/window_layout.h"

#include <QApplication>
#include <QDockWidget>
#include <QEvent>
#include <QMainWindow>
#include <QMouseEvent>
#include <QStyle>
#include <QTimer>

#include <algorithm>
#include <utility>

#include "ui/document/stored_settings.h"
#include "ui/look/fonts.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/window/absence_cover.h"
#include "ui/window/files_panel.h"
#include "ui/window/jobs_panel.h"
#include "ui/window/workspace.h"

namespace ui {

namespace {

constexpr int kBottomHeight = 276;
constexpr int kLowBottomHeight = 224; // on pages that are not about records
constexpr int kBarsHeight = 302;      // everything but the page and the bottom docks, roughly
constexpr int kBottomPercent = 52;    // of the rest, at most
constexpr int kFieldsWidth = 420;
constexpr int kRoomyHeight = 900;  // of the window; the bottom docks grow beyond it
constexpr int kFieldsPercent = 34; // of the width that it shares with Bytes
constexpr int kWidestFields = 540;
constexpr int kHeightForLanes = 1000;
constexpr int kHeightForDocks = 620;
constexpr int kLeastBytesWidth = 380;
constexpr int kPercent = 100;
constexpr int kWidthForFilesAndHelp = 1800;
constexpr int kSideWidth = 360;
constexpr int kWidthForBytesAndHelp = 1300;

QString filesId()
{
    return QStringLiteral("files");
}

/// Files is open on all pages or on none, because it moves the timeline.
QString everyPage()
{
    return QStringLiteral("all");
}

QString jobsId()
{
    return QStringLiteral("jobs");
}

QString detailsId()
{
    return QStringLiteral("details");
}

Qt::DockWidgetArea homeOf(const QString& id)
{
    if (id == filesId()) {
        return Qt::LeftDockWidgetArea;
    }
    return id == jobsId() || id == detailsId() ? Qt::RightDockWidgetArea : Qt::BottomDockWidgetArea;
}

/// 0 unless the help page is open and docked.
int helpWidth(const QMainWindow& window)
{
    const auto* help = window.findChild<QDockWidget*>(QStringLiteral("help"), Qt::FindDirectChildrenOnly);
    return help == nullptr || help->isHidden() || help->isFloating() ? 0 : help->width();
}

QSet<QString> defaultsOf(const QString& page)
{
    const ViewSpec* spec = findView(page); // null for a root file: its bytes are all there is
    if (spec == nullptr || spec->docks == ViewDocks::Bytes) {
        return {QStringLiteral("bytes"), QStringLiteral("fields")};
    }
    return {};
}

} // namespace

WindowLayout::WindowLayout(QMainWindow* window)
    : QObject(window)
    , window_(window)
    , textSize_(scaled(kPercent))
{
    window->installEventFilter(this);
    window->centralWidget()->installEventFilter(this);
    window->setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks);
    window->setTabPosition(Qt::AllDockWidgetAreas, QTabWidget::North);
    // Files reaches down to the status bar; Bytes and Fields lie beside it.
    window->setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea);
    window->setCorner(Qt::BottomRightCorner, Qt::RightDockWidgetArea);
    addDock(filesId());
    for (const ViewSpec& spec : allViews()) {
        if (spec.place == ViewPlace::Panel) {
            addDock(QString::fromLatin1(spec.id));
        }
    }
    addDock(jobsId());
    retranslate();
    arrange();
    apply();
}

QDockWidget* WindowLayout::addDock(const QString& id)
{
    auto* dock = new QDockWidget(window_);
    dock->setObjectName(QStringLiteral("dock.%1").arg(id));
    auto* title = new PanelHeader(dock);
    dock->setTitleBarWidget(title);
    title->addStretch();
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
    const QString text = spec != nullptr ? View::tr(spec->title) : id == filesId() ? tr("Files") : tr("Jobs");
    docks_.value(id)->setWindowTitle(text);
    titles_.value(id)->setTitle(id == filesId() && narrow_ && !unfolded_ ? QString() : text);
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
    delete std::exchange(cover_, nullptr);
    workspace_ = workspace;
    if (workspace_ != nullptr) {
        cover_ = new AbsenceCover(workspace_->context(),
                                  {dock(QStringLiteral("bytes")), dock(QStringLiteral("fields"))}, window_);
        files_ = new FilesPanel(workspace_->document(), workspace_->selection(), docks_.value(filesId()));
        connect(files_, &FilesPanel::unfoldRequested, this, [this] {
            unfolded_ = true;
            arrange();
        });
        docks_.value(filesId())->setWidget(files_);
        docks_.value(jobsId())->setWidget(new JobsPanel(workspace_->document(), docks_.value(jobsId())));
        for (const ViewSpec& spec : allViews()) {
            if (spec.place != ViewPlace::Panel) {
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
    page_.clear();
    arrange();
    apply();
}

QSet<QString> WindowLayout::shownOn(const QString& page) const
{
    QSet<QString> shown = wishes_.value(page, tiny_ && page == u"log" ? QSet<QString>() : defaultsOf(page));
    shown.remove(filesId());
    return shown + wishes_.value(everyPage());
}

void WindowLayout::setPage(const QString& page)
{
    const bool ofCase = workspace_ != nullptr && workspace_->document().isLogDir();
    page_ = ofCase && page != u"log" ? QStringLiteral("overview") : page; // the docks need a selected file
    enlarged_.reset();
    fitTimeline();
    apply();
    if (cover_ != nullptr) {
        cover_->refresh();
    }
}

void WindowLayout::toggleEnlarged()
{
    QWidget* const focus = QApplication::focusWidget();
    const auto holder = std::ranges::find_if(order_, [&](const QString& id) { return dock(id)->isAncestorOf(focus); });
    enlarged_ = enlarged_ ? std::nullopt : std::optional(holder == order_.end() ? QString() : *holder);
    apply();
}

bool WindowLayout::isShown(const QString& id) const
{
    return workspace_ != nullptr && shownOn(page_).contains(id);
}

void WindowLayout::setShown(const QString& id, bool shown)
{
    QSet<QString> wish = id == filesId() ? QSet<QString>() : shownOn(page_);
    if (shown) {
        wish.insert(id);
    } else {
        wish.remove(id);
    }
    wishes_.insert(id == filesId() ? everyPage() : page_, wish);
    enlarged_.reset();
    apply();
    if (shown) {
        docks_.value(id)->raise();
    }
}

std::array<int, 3> WindowLayout::dockSizes() const
{
    return {dock(filesId())->width(), dock(QStringLiteral("bytes"))->height(), dock(QStringLiteral("fields"))->width()};
}

// Only a dragged separator changes the remembered sizes. Any other size may be the result of a squeeze.
bool WindowLayout::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize) {
        QTimer::singleShot(0, this, &WindowLayout::applySizes); // Qt does not give back what it took
    } else if (watched == window_ && event->type() == QEvent::MouseButtonPress &&
               window_->childAt(static_cast<QMouseEvent*>(event)->pos()) == nullptr) {
        beforeDrag_ = dockSizes();
    } else if (event->type() == QEvent::MouseButtonRelease && beforeDrag_[0] > 0) {
        const std::array<int, 3> now = dockSizes();
        filesWidth_ = now[0] != beforeDrag_[0] ? now[0] : filesWidth_;
        bottomHeight_ = now[1] != beforeDrag_[1] ? now[1] : bottomHeight_;
        fieldsWidth_ = now[2] != beforeDrag_[2] && !narrow_ ? now[2] : fieldsWidth_;
        beforeDrag_ = {};
    }
    return false;
}

void WindowLayout::applySizes()
{
    if (workspace_ == nullptr || !window_->isVisible() || beforeDrag_[0] > 0 || enlarged_) {
        return;
    }
    QDockWidget* files = docks_.value(filesId());
    QDockWidget* bytes = docks_.value(QStringLiteral("bytes"));
    QDockWidget* fields = docks_.value(QStringLiteral("fields"));
    const int filesWidth = filesWidth_ > 0 ? filesWidth_ : scaled(FilesPanel::kWidth);
    const int share = std::max(1, window_->height() - scaled(kBarsHeight)) * kBottomPercent / kPercent;
    const int spare = std::max(0, window_->height() - scaled(kRoomyHeight));
    const int height = bottomHeight_ > 0
                           ? bottomHeight_
                           : std::min(share, scaled(page_ == u"log" ? kBottomHeight : kLowBottomHeight) + spare / 2);
    const bool folded = files_ != nullptr && files_->isFolded();
    const QString sideId = dock(detailsId())->isVisible() ? detailsId() : jobsId();
    QDockWidget* side = dock(sideId);
    QList<QDockWidget*> sides = {files};
    QList<int> widths = {folded ? FilesPanel::kStripWidth : filesWidth};
    if (side->isVisible() && !sized_.contains(sideId)) {
        sides.push_back(side);
        widths.push_back(scaled(kSideWidth));
    }
    window_->resizeDocks(sides, widths, Qt::Horizontal);
    window_->resizeDocks({bytes, fields}, {height, height}, Qt::Vertical);
    if (!narrow_ && bytes->isVisible() && fields->isVisible()) {
        const int separator = window_->style()->pixelMetric(QStyle::PM_DockWidgetSeparatorExtent);
        const int rest = window_->width() - (files->isVisible() ? filesWidth + separator : 0) - separator -
                         (side->isVisible() ? side->width() : 0) - helpWidth(*window_);
        const int fieldsWidth = fieldsWidth_ > 0 ? fieldsWidth_
                                                 : std::clamp(rest * kFieldsPercent / kPercent, scaled(kFieldsWidth),
                                                              scaled(kWidestFields));
        window_->resizeDocks({bytes, fields}, {rest - fieldsWidth, fieldsWidth}, Qt::Horizontal);
    }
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
    if ((helpWidth(*window_) > 0 || shown.contains(detailsId())) && window_->width() < scaled(kWidthForFilesAndHelp)) {
        shown.remove(filesId());
        if (helpWidth(*window_) > 0 && window_->width() < scaled(kWidthForBytesAndHelp) && findView(page_) != nullptr) {
            shown -= QSet<QString>{QStringLiteral("bytes"), QStringLiteral("fields")};
        }
    }
    if (workspace_ != nullptr && workspace_->document().isLogDir()) {
        shown.remove(filesId());
    }
    if (enlarged_) {
        shown = {*enlarged_};
    }
    window_->centralWidget()->setVisible(!enlarged_ || enlarged_->isEmpty());
    const bool any = workspace_ != nullptr && workspace_->document().hasGlance();
    for (const QString& id : order_) {
        const bool show = any && shown.contains(id);
        if (!show || !docks_.value(id)->isVisible()) {
            sized_.remove(id);
        }
        docks_.value(id)->setVisible(show);
    }
    if (narrow_) {
        docks_.value(QStringLiteral("bytes"))->raise();
    }
    QTimer::singleShot(0, this, &WindowLayout::applySizes);
    emit changed();
}

bool WindowLayout::isNarrow() const
{
    // Large text needs the room of a wide window for less.
    const int rest = window_->width() - scaled(FilesPanel::kWidth) - scaled(kFieldsWidth);
    return window_->width() < kNarrowWidth || rest < scaled(kLeastBytesWidth);
}

bool WindowLayout::isLow() const
{
    return window_->height() < scaled(kHeightForLanes);
}

void WindowLayout::fitTimeline()
{
    if (workspace_ != nullptr) {
        workspace_->setTimelineFull(isTimelineFull());
    }
    emit changed();
}

void WindowLayout::arrange()
{
    const bool wasNarrow = std::exchange(narrow_, isNarrow());
    if (!narrow_) {
        unfolded_ = false;
    }
    QDockWidget* bytes = docks_.value(QStringLiteral("bytes"));
    QDockWidget* fields = docks_.value(QStringLiteral("fields"));
    if (!bytes->isFloating() && !fields->isFloating()) {
        if (narrow_) {
            window_->tabifyDockWidget(bytes, fields);
            bytes->raise();
        } else {
            if (wasNarrow || !window_->tabifiedDockWidgets(bytes).isEmpty()) { // hidden docks report no tabs
                window_->removeDockWidget(fields); // a split inside a group of tabs would only add a tab
                window_->removeDockWidget(bytes);
                window_->addDockWidget(Qt::BottomDockWidgetArea, bytes);
                window_->addDockWidget(Qt::BottomDockWidgetArea, fields);
            }
            window_->splitDockWidget(fields, bytes, Qt::Horizontal);
        }
    }
    const bool folded = narrow_ && !unfolded_;
    if (files_ != nullptr) {
        files_->setFolded(folded);
    }
    setTitle(filesId());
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
    const bool tiny = window_->height() < kHeightForDocks;
    if (std::exchange(tiny_, tiny) != tiny || narrow_ != isNarrow()) {
        arrange();
        apply();
    }
    fitTimeline();
}

void WindowLayout::fontsChanged()
{
    if (textSize_ == scaled(kPercent)) {
        return;
    }
    textSize_ = scaled(kPercent);
    forgetSizes();
}

void WindowLayout::forgetSizes()
{
    filesWidth_ = 0;
    bottomHeight_ = 0;
    fieldsWidth_ = 0;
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
    settings.insert(QStringLiteral("panes/bottomHeight"), bottomHeight_);
    settings.insert(QStringLiteral("panes/fieldsWidth"), fieldsWidth_);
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
    bottomHeight_ = qBound(0, settings.value(QStringLiteral("panes/bottomHeight")).toInt(), 1200);
    fieldsWidth_ = qBound(0, settings.value(QStringLiteral("panes/fieldsWidth")).toInt(), 1600);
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
        const QDockWidget* dock = docks_.value(QString::fromLatin1(spec.id));
        const auto* view = dock == nullptr ? nullptr : qobject_cast<const View*>(dock->widget());
        if (view != nullptr && view->isVisible() && !view->isLoaded()) {
            return false;
        }
    }
    return true;
}

} // namespace ui
