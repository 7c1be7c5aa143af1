#include "ui/window/main_window.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDesktopServices>
#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QLayout>
#include <QMenuBar>
#include <QScreen>
#include <QStackedWidget>
#include <QTabBar>
#include <QTemporaryFile>
#include <QTimer>
#include <QToolBar>
#include <QUrl>
#include <QWhatsThisClickedEvent>

#include "core/io/path.h"
#include "core/storage/open/open_paste.h"
#include "ui/document/checks.h"
#include "ui/document/extract.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/document/recent.h"
#include "ui/files/files_panel.h"
#include "ui/help/help_page.h"
#include "ui/jobs/job_list.h"
#include "ui/lesson/lesson_stage.h"
#include "ui/lesson/lesson_view.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/pasted_log.h"
#include "ui/replicas/compare_view.h"
#include "ui/report/report_work.h"
#include "ui/saved_case/saved_case_file.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/language.h"
#include "ui/widgets/tab_order.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"
#include "ui/window/bar_actions.h"
#include "ui/window/breadcrumb.h"
#include "ui/window/go_field.h"
#include "ui/window/start_page.h"
#include "ui/window/status_line.h"
#include "ui/window/stop_questions.h"
#include "ui/window/verdict_bar.h"
#include "ui/window/whereabouts.h"
#include "ui/window/window_actions.h"
#include "ui/window/window_drops.h"
#include "ui/window/window_repair.h"
#include "ui/window/window_work.h"

namespace ui {

namespace {

constexpr int kMenuRowHeight = 42;
constexpr QSize kLeastSize(900, 520);
constexpr QSize kUsualSize(1440, 900);
constexpr QSize kFrameAllowance(16, 48); // the frame is unknown until the window is shown

void updateFontNotice(Banner& banner)
{
    const QString id = QStringLiteral("font");
    if (chineseFontMissing()) {
        banner.show(
            {id,
             QStringLiteral(
                 "No Chinese font is installed, so English is shown. Install fonts-noto-cjk and restart Seglens."),
             {}});
    } else {
        banner.remove(id);
    }
}

Banner::Message messageOfWritten(const QString& file, const core::Status& written)
{
    const QString id = QStringLiteral("written");
    const QString name = shownName(file);
    if (!written) {
        const bool stopped = written.error().code == core::Errc::Cancelled;
        return {.id = id,
                .text = stopped ? MainWindow::tr("Cancelled: %1 was not written.").arg(name)
                                : MainWindow::tr("%1 could not be written: %2.").arg(name, reasonText(written.error()))};
    }
    return {.id = id,
            .text = MainWindow::tr("Written: %1").arg(name),
            .button = MainWindow::tr("Show in folder"),
            .press = [file] { QDesktopServices::openUrl(QUrl::fromLocalFile(QFileInfo(file).path())); },
            .other = MainWindow::tr("Open"),
            .pressOther = [file] { QDesktopServices::openUrl(QUrl::fromLocalFile(file)); },
            .warning = false};
}

} // namespace

MainWindow::MainWindow(Preferences& preferences, Recent& recent, QWidget* parent)
    : QMainWindow(parent)
    , preferences_(preferences)
    , recent_(recent)
    , actions_(new ActionRegistry(this))
    , menuBar_(new QMenuBar(this))
    , menus_(new Menus(*actions_, menuBar_))
    , go_(new GoField(*actions_, this))
    , verdict_(new VerdictBar(this))
    , banner_(new Banner(this))
    , origin_(new Banner(this))
    , jobs_(new JobList(this))
    , central_(new QStackedWidget(this))
    , start_(new StartPage(*actions_, recent, !demoSource().isEmpty(), this))
    , status_(new StatusLine(*jobs_, this))
{
    setMinimumSize(kLeastSize);
    resize(kUsualSize.boundedTo(screen()->availableSize() - kFrameAllowance));
    setWindowIcon(QIcon(QStringLiteral(":/icons/seglens.svg")));
    setContextMenuPolicy(Qt::NoContextMenu); // the tool bars can't be hidden
    buildToolBar();
    tabRow_ = new QWidget(this);
    layRow(tabRow_, {});
    auto* const rows = new QWidget(this);
    layColumn(rows, {verdict_, tabRow_});
    verdict_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    tabTools_ = addBar(rows, QStringLiteral("bar.tabs")); // up here, no dock moves the tabs
    origin_->setObjectName(QStringLiteral("origin"));
    auto* const originRow = new QWidget(this);
    layColumn(originRow, {origin_});
    QToolBar* const originBar = addBar(originRow, QStringLiteral("bar.origin"));
    origin_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(origin_, &Banner::changed, this, [this, originBar] { originBar->setHidden(origin_->text().isEmpty()); });
    connect(jobs_, &JobList::runningCountChanged, actions_, &ActionRegistry::refresh);
    banner_->overlayParent(status_);
    connect(&preferences_, &Preferences::changed, this, [this] { updateFontNotice(*banner_); });
    updateFontNotice(*banner_);
    central_->addWidget(start_);
    start_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // while hidden, it must not squeeze the docks
    setCentralWidget(central_);
    setStatusBar(status_);
    layout_ = new WindowLayout(this, *jobs_);
    layout_->restore();
    originBar->hide();
    commands_ = new WindowActions(*this, *menus_, preferences_, recent_);
    repairs_ = new RepairActions(*this, preferences_);
    new WindowDrops(*this);
    work_ = new WindowWork(*this, preferences_, recent_);
    connect(work_, &WindowWork::openRequested, this, &MainWindow::openDocument);
    connect(start_, &StartPage::forgetRequested, work_, &WindowWork::forget);
    QMenu* const recentMenu = menus_->submenu(QStringLiteral("file.recent"));
    connect(recentMenu, &QMenu::aboutToShow, work_, [this, recentMenu] { work_->addToRecentMenu(*recentMenu); });
    connect(layout_, &WindowLayout::changed, commands_, &WindowActions::refreshChecks);
    connect(layout_, &WindowLayout::changed, banner_, &QWidget::raise); // a dock that opens comes to the top
    connect(status_, &StatusLine::jobsRequested, this, [this] { layout_->setShown(QStringLiteral("jobs"), true); });
    connect(go_, &GoField::explainRequested, this, [this](const QString& what) {
        if (workspace_ == nullptr || !answerPastedLog(workspace_->context(), what, *workspace_)) {
            explain(what);
        }
    });
    connect(start_, &StartPage::openRequested, this, &MainWindow::reopen);
    connectBar();
    go_->setPageActions([this](QMenu& menu) { addRareActionsOfPage(menu); });
    connect(go_, &GoField::placeRequested, this,
            [this](const QString& place) { workspace_->document().openPartition(place); });
    connect(&preferences_, &Preferences::changed, this, [this] {
        status_->refresh();
        commands_->refreshChecks();
        if (workspace_ != nullptr) {
            workspace_->selection().setMostSteps(static_cast<std::size_t>(preferences_.historySteps()));
        }
    });
    onEvent(this, {QEvent::Show}, [this] {
        if (!std::exchange(shownOnce_, true)) {
            layout_->setPage(workspace_ == nullptr ? QString() : workspace_->page());
        }
    });
    dress();
    retranslate();
}

MainWindow::~MainWindow()
{
    hide(); // ~QWidget would do it too late: a dock that is hidden makes the commands ask this window for its state
    delete std::exchange(help_, nullptr);
    releaseWorkspace();
}

/// Panels borrow the document: they go before it does.
void MainWindow::releaseWorkspace()
{
    closeLesson();
    layout_->setWorkspace(nullptr);
    go_->setNavigator(nullptr);
    status_->setDocument(nullptr, nullptr);
    origin_->clear();
    toldOrigin_.reset();
    delete std::exchange(barActions_, nullptr);
    delete std::exchange(workspace_, nullptr);
}

QToolBar* MainWindow::addBar(QWidget* content, const QString& name)
{
    addToolBarBreak();
    auto* bar = new QToolBar(this);
    bar->setObjectName(name);
    bar->setMovable(false);
    bar->setFloatable(false);
    bar->layout()->setContentsMargins(0, 0, 0, 0);
    content->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    bar->addWidget(content);
    addToolBar(bar);
    return bar;
}

void MainWindow::buildToolBar()
{
    tools_ = new QToolBar(this);
    tools_->setObjectName(QStringLiteral("bar.tools"));
    tools_->setMovable(false);
    tools_->setFloatable(false);
    const auto addGap = [this](int width) {
        auto* gap = new QWidget(tools_);
        gap->setFixedSize(width, kMenuRowHeight); // with large text, the fields give the height
        tools_->addWidget(gap);
    };
    addGap(10);
    QAction* const back = actions_->action(QStringLiteral("go.back"));
    back->setIcon(icon(QStringLiteral("back")));
    tools_->addAction(back);
    addGap(8);
    tools_->addWidget(crumbs_ = new Breadcrumb(tools_));
    addGap(8);
    tools_->addWidget(go_);
    addGap(12);
    auto* const top = new QWidget(this);
    layColumn(top, {menuBar_, {tools_, 1}, boxStretch(0)}); // without the tool bar, the menus stay at the left
    setGround(top, Tint::Window); // it shows above and below the menus where they share a row with the tool bar
    setMenuWidget(top);
}

/// The tool bar joins the menus where they fit into one row.
void MainWindow::fitBars()
{
    constexpr int kToolsWidth = 600; // with less, the breadcrumb of a partition is cut off
    const int menus = menuBar_->sizeHint().width();
    const bool joined = width() >= menus + scaled(kToolsWidth);
    menuBar_->setSizePolicy(joined ? QSizePolicy::Fixed : QSizePolicy::Ignored, QSizePolicy::Fixed);
    static_cast<QBoxLayout*>(menuWidget()->layout())
        ->setDirection(joined ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void MainWindow::connectBar()
{
    connect(verdict_, &VerdictBar::reportRequested, actions_->action(QStringLiteral("file.report")), &QAction::trigger);

    QMenu* const more = verdict_->moreMenu();
    connect(more, &QMenu::aboutToShow, this, [this, more] {
        more->clear();
        qDeleteAll(more->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        addRareActionsOfPage(*more);
        menus_->addToMore(*more);
    });
}

void MainWindow::addRareActionsOfPage(QMenu& menu)
{
    if (View* const page = workspace_ != nullptr ? workspace_->view(workspace_->page()) : nullptr) {
        page->addRareActions(menu);
    }
}

void MainWindow::open(const QString& path)
{
    openAll({path});
}

void MainWindow::reopen(const QString& path)
{
    if (!mayCloseDocument([this, path] { reopen(path); })) {
        return;
    }
    const QPointer<Workspace> before = workspace_;
    open(path);
    if (before == nullptr && workspace_ != nullptr) { // a lesson leaves the other one open
        returnTo(*workspace_, recent_.whereabouts(workspace_->document().path()));
    }
}

void MainWindow::rememberWhereabouts()
{
    if (workspace_ != nullptr) {
        recent_.left(workspace_->document().path(), whereaboutsOf(*workspace_));
    }
}

void MainWindow::openAll(const QStringList& paths)
{
    if (paths.size() == 1 && isLessonFile(paths.front())) {
        openLesson({paths.front()});
        return;
    }
    if (const auto saved = std::ranges::find_if(paths, isSavedCase); saved != paths.end()) {
        work_->openSaved(*saved); // it names its files itself
        return;
    }
    openDocument(paths, {});
}

void MainWindow::openDocument(const QStringList& paths, const std::function<void(Document&)>& opened)
{
    if (paths.isEmpty() || !mayCloseDocument([this, paths, opened] { openDocument(paths, opened); })) {
        return;
    }
    QStringList absolute;
    for (const QString& path : paths) {
        absolute.push_back(QFileInfo(path).absoluteFilePath());
    }
    absolute.removeDuplicates();
    auto document = std::make_unique<Document>(absolute);
    if (opened) {
        opened(*document);
    }
    adoptWorkspace(new Workspace(std::move(document), *actions_, preferences_, central_));
    for (const QString& path : absolute) {
        recent_.opened(path);
    }
}

void MainWindow::addPaths(const QStringList& paths)
{
    if (workspace_ == nullptr || paths.isEmpty()) {
        return;
    }
    if (std::ranges::any_of(paths, isSavedCase)) {
        openAll(paths);
        return;
    }
    const Document& before = workspace_->document();
    openDocument(before.paths() + paths,
                 [this, earlier = KeptWork::of(before).handOver(), kept = before.paths(), paths](Document& document) {
                     KeptWork::of(document).continueFrom(earlier);
                     work_->offerToRemove(document, paths, kept);
                 });
}

void MainWindow::compareWith(const QString& path)
{
    const auto show = [this, path] {
        if (auto* page = workspace_->findChild<CompareView*>()) {
            page->compareWith(QFileInfo(path).absoluteFilePath());
        } else {
            emit comparisonImpossible();
        }
    };
    workspace_->showPage(QStringLiteral("compare"));
    connect(&workspace_->document(), &Document::glanceReady, this, show, Qt::SingleShotConnection);
}

void MainWindow::openAfter(const LogDirAfter& after, const QString& title)
{
    adoptWorkspace(new Workspace(std::make_unique<Document>(after, title), *actions_, preferences_, central_));
}

void MainWindow::openPaste()
{
    const auto refuse = [this](const std::function<QString()>& why) {
        banner_->tell([why] { return Banner::Message{.id = QStringLiteral("paste"), .text = why()}; });
    };
    // A document reads files, also when it reloads. Only the user can read this one, and it goes with the document.
    auto file = std::make_unique<QTemporaryFile>(QDir::temp().filePath(QStringLiteral("clipboard-XXXXXX.txt")));
    if (!file->open() || file->write(QApplication::clipboard()->text().toUtf8()) < 0 || !file->flush()) {
        refuse([why = file->errorString()] { return tr("The clipboard could not be saved to a temporary file: %1").arg(why); });
        return;
    }
    const std::string path = encodedName(file->fileName());
    const auto opened = core::openPastedFile(*core::diskDirectory(core::parentPath(path), false), core::lastName(path));
    if (!opened) {
        refuse([] { return tr("The clipboard does not contain a batch. Copy the batch from its first byte, as hex, base64 or the "
                  "output of xxd or hexdump."); });
    } else if (!*opened) {
        refuse([error = opened->error()] { return localized(error.message()); });
    } else if (mayCloseDocument([this] { openPaste(); })) {
        adoptWorkspace(new Workspace(std::make_unique<Document>(QStringList{file->fileName()}), *actions_, preferences_,
                                     central_));
        KeptWork::of(workspace_->document()).keepInMemory();
        file.release()->setParent(workspace_);
        showPage(QStringLiteral("log"));
    }
}

void MainWindow::openDemo(Demo demo)
{
    const QString source = demoSource(demo);
    if (source.isEmpty() || !mayCloseDocument([this, demo] { openDemo(demo); })) {
        return;
    }
    // The previous copy is about to be deleted, so it must not stay open.
    demo_.reset();
    adoptWorkspace(nullptr);
    demo_ = std::make_unique<Job<QString>>(
        tr("Copying the demo"), [source](const core::RunContext& context) { return prepareDemo(source, context); });
    JobList::watch(demo_.get(), *this);
    connect(demo_.get(), &JobHandle::finished, this, [this] {
        const core::Result<QString> made = demo_->outcome();
        if (made) {
            open(made.value());
        } else if (made.error().code != core::Errc::Cancelled) {
            banner_->tell([error = made.error()] {
                return Banner::Message{.id = QStringLiteral("demo"),
                                       .text = tr("The demo could not be copied: %1.").arg(localized(error.message()))};
            });
        }
    });
}

void MainWindow::closePath()
{
    if (mayCloseDocument([] {})) {
        adoptWorkspace(nullptr);
    }
}

void MainWindow::quit()
{
    for (QWidget* const widget : QApplication::topLevelWidgets()) {
        auto* const window = qobject_cast<MainWindow*>(widget);
        if (window != nullptr && !window->mayCloseDocument(quit)) {
            return;
        }
    }
    QApplication::closeAllWindows();
}

std::vector<Banner::Message> MainWindow::originMessages(const Glance& glance)
{
    const core::Opened& opened = glance.opened;
    std::vector<Banner::Message> messages;
    if (workspace_->document().isPrediction()) {
        messages.push_back({.text = tr("This is a simulation of the log directory after startup. It exists only in "
                                       "memory and cannot be repaired.")});
    }
    if (const core::OpenedArchive* const archive = opened.archive.get()) {
        const QString name = escapedName(archive->name);
        if (archive->isCollected) {
            messages.push_back({.text = archiveRefusalText(opened),
                                .button = tr("Report…"),
                                .press = [this] { actions_->action(QStringLiteral("file.report"))->trigger(); },
                                .stays = true,
                                .warning = false});
        } else {
            messages.push_back(
                {.text =
                     tr("These files are in the archive %1, which is read-only. Extract it to repair them.").arg(name),
                 .button = tr("Extract…"),
                 .press = [this] { repairs_->askToExtract(); },
                 .stays = true});
        }
        for (const core::Text& note : archive->notes) {
            messages.push_back({.text = localized(note)});
        }
        if (archive->damage) {
            messages.push_back(
                {.text = tr("Not all of %1 could be read: %2.").arg(name, localized(archive->damage->message()))});
        }
    }
    return messages;
}

void MainWindow::tellOfOrigin()
{
    const std::shared_ptr<const Glance> glance = workspace_->document().sharedGlance();
    const std::vector<Banner::Message> messages = originMessages(*glance);

    // What the user has closed must not come back with the next partition, and move the page.
    const std::shared_ptr<const Glance> told = std::exchange(toldOrigin_, glance);
    if (told != nullptr &&
        std::ranges::equal(messages, originMessages(*told), {}, &Banner::Message::text, &Banner::Message::text)) {
        return;
    }
    origin_->clear();
    for (std::size_t number = 0; number < messages.size(); ++number) {
        origin_->tell([this, glance, number] {
            Banner::Message message = originMessages(*glance)[number];
            message.id = QString::number(number);
            return message;
        });
    }
}

bool MainWindow::mayCloseDocument(const std::function<void()>& retry)
{
    const auto closeAndRetry = [this, retry] {
        adoptWorkspace(nullptr);
        retry();
    };
    return workspace_ == nullptr || mayCloseOrAsk(workspace_->document(), this, closeAndRetry);
}

void MainWindow::adoptWorkspace(Workspace* workspace)
{
    rememberWhereabouts();
    releaseWorkspace();
    workspace_ = workspace;
    banner_->clear();
    updateFontNotice(*banner_);
    if (help_ != nullptr) {
        help_->setContext(workspace_ == nullptr ? nullptr : &workspace_->context());
    }
    if (workspace_ == nullptr) {
        work_->setDocument(nullptr);
        refreshState();
        start_->setFocus();
        return;
    }
    central_->addWidget(workspace_);
    Document& document = workspace_->document();
    Jobs::of(document).listIn(*jobs_);
    tabRow_->layout()->addWidget(workspace_->tabs());
    crumbs_->setWorkspace(workspace_);
    layout_->setWorkspace(workspace_);
    go_->setNavigator(&workspace_->navigator());
    connect(&workspace_->navigator(), &Navigator::recordReached, this, [this] {
        if (go_->hasFocus()) {
            workspace_->focusPage();
        }
    });
    status_->setDocument(&document, &workspace_->selection());
    barActions_ = new BarActions(*this, *workspace_);
    connect(&document.starts(), &Starts::contextChanged, commands_, &WindowActions::refreshChecks);
    connect(&workspace_->pages(), &Pages::afterRequested, this, &MainWindow::afterRequested);
    connectPageRequests();
    connect(&workspace_->pages(), &Pages::fileWritten, this, &MainWindow::tellWritten);
    connect(&document, &Document::glanceReady, this, [this] {
        banner_->clear(QStringLiteral("written"));
        updateFontNotice(*banner_);
        refreshState();
        layout_->setPage(workspace_->page());
        tellOfOrigin();
        if (const core::Opened& input = workspace_->document().glance().opened;
            !input.takenAs.empty() && !workspace_->document().isLogDir() && // the overview says it
            !(input.match == core::Opened::Match::Below && workspace_->selection().canGoBack())) {
            banner_->tell([takenAs = input.takenAs] {
                return Banner::Message{.id = QStringLiteral("input"), .text = localized(takenAs), .warning = false};
            });
        }
        go_->setCaseMap(workspace_->document().glance().map, workspace_->document().isLogDir());
        repairs_->lookForInterrupted();
    });
    connect(&document, &Document::stageChanged, this, &MainWindow::refreshState);
    keepRecentInStep(recent_, document);
    work_->setDocument(&document);
    connect(&Checks::of(document), &Checks::assessed, actions_, &ActionRegistry::refresh);
    connect(&document, &Document::glanceReady, this, &MainWindow::focusPage);
    connect(&document, &Document::stageChanged, this, &MainWindow::focusPage);
    connect(&document, &Document::changeUndone, this, [this, &document] {
        const auto tell = [this] {
            banner_->tell([] {
                return Banner::Message{.id = QStringLiteral("notice"),
                                       .text = tr("The change was undone. The files are as they were before it."),
                                       .warning = false};
            });
        };
        connect(&document, &Document::glanceReady, this, tell, Qt::SingleShotConnection); // which clears the banner
    });
    connect(&document, &Document::filesChanged, this, [this] {
        banner_->tell([this] {
            return Banner::Message{.id = QStringLiteral("changed"),
                                   .text = tr("Files changed on disk since they were read."),
                                   .button = tr("Reload"),
                                   .press = [this] { workspace_->document().reload(); }};
        });
    });
    connect(&Jobs::of(document), &Jobs::started, actions_, &ActionRegistry::refresh);
    connect(&Jobs::of(document), &Jobs::finished, actions_, &ActionRegistry::refresh);
    connect(&workspace_->selection(), &SelectionModel::historyChanged, actions_, &ActionRegistry::refresh);
    connect(workspace_, &Workspace::pageChanged, this, [this](const QString& page) {
        layout_->setPage(page);
        banner_->remove(QStringLiteral("notice")); // it was about the page that is left
        refreshState();
        if (View* view = workspace_->view(page)) {
            connect(view, &View::loadedChanged, this, &MainWindow::focusPage, Qt::UniqueConnection);
        }
    });
    connect(layout_->files(), &FilesPanel::activated, this,
            [this] { workspace_->pages().show(QStringLiteral("bytes")); });
    connect(&workspace_->pages(), &Pages::showRequested, this, [this](const QString& id) {
        if (layout_->panel(id) != nullptr && !workspace_->leadsToBytesMode(id)) {
            layout_->setShown(id, true);
        }
    });
    refreshState();
}

void MainWindow::connectPageRequests()
{
    Pages& pages = workspace_->pages();
    Document& document = workspace_->document();
    connect(go_, &GoField::findRequested, &pages, &Pages::find);
    connect(&pages, &Pages::hideRequested, this, [this](const QString& id) {
        if (layout_->panel(id) != nullptr) {
            layout_->setShown(id, false);
        } else {
            workspace_->closePage(id);
        }
    });
    const auto showRecord = [this] {
        const QString fields = QStringLiteral("fields");
        const Selection& place = workspace_->selection().current();
        if (place.offset && place.file.endsWith(u"index")) { // the record that the entry points to
            workspace_->selection().select({.dir = place.dir, .offset = place.offset});
        }
        layout_->setShown(fields, true);
        layout_->panel(fields)->setFocus();
    };
    connect(&pages, &Pages::recordRequested, this, showRecord);
    actions_->handle(QStringLiteral("view.record"), workspace_, showRecord);
    connect(&pages, &Pages::notified, this, [this](const QString& sentence) {
        banner_->remove(QStringLiteral("written"));
        banner_->tell([sentence, language = currentLanguage()] { // it arrives finished, and goes with its language
            return Banner::Message{.id = QStringLiteral("notice"),
                                   .text = language == currentLanguage() ? sentence : QString()};
        });
    });
    connect(&Following::of(document), &Following::switched, commands_, &WindowActions::refreshChecks);
    actions_->handle(
        QStringLiteral("file.follow"), workspace_, [&pages] { pages.toggleFollow(); },
        [&document] { return Following::of(document).isPossible(); });
}

PartitionsView* MainWindow::overview() const
{
    return workspace_ != nullptr && workspace_->document().isLogDir()
               ? qobject_cast<PartitionsView*>(workspace_->view(QStringLiteral("overview")))
               : nullptr;
}

void MainWindow::focusPage()
{
    // The keyboard is in the page as soon as there is something in it, unless it is wanted elsewhere.
    const QWidget* focus = QApplication::focusWidget();
    const bool idle = focus == nullptr || !focus->isVisible() || (tools_->isAncestorOf(focus) && !go_->isInUse());
    if (workspace_ != nullptr && isActiveWindow() && idle) {
        workspace_->focusPage();
    }
}

void MainWindow::refreshState()
{
    const bool open = workspace_ != nullptr && workspace_->document().hasGlance();
    const bool partition = open && workspace_->document().partition() != nullptr;
    const bool logDir = open && (workspace_->document().isLogDir() || workspace_->document().canGoUp());
    actions_->setState(open, partition, logDir);
    QWidget* const withoutPath = lesson_ == nullptr ? static_cast<QWidget*>(start_) : lesson_;
    central_->setCurrentWidget(workspace_ == nullptr ? withoutPath : workspace_);
    const bool showsPlan = open && workspace_->page() == u"plan"; // it has a heading and a way back of its own
    verdict_->setVisible(!showsPlan && (partition || (open && workspace_->document().isLogDir())));
    tabRow_->setVisible(!showsPlan && open && workspace_->tabs()->count() > 1);
    tabTools_->setVisible(!verdict_->isHidden() || !tabRow_->isHidden());
    crumbs_->refresh();
    if (barActions_ != nullptr) {
        barActions_->refresh();
    }
    refreshTitle();
    commands_->refreshChecks();
}

void MainWindow::refreshTitle()
{
    const Document* document = workspace_ == nullptr ? nullptr : &workspace_->document();
    const core::OpenedArchive* archive =
        document != nullptr && document->hasGlance() ? document->glance().opened.archive.get() : nullptr;
    const QString name = archive != nullptr                           ? escapedName(archive->name)
                         : document != nullptr && document->canGoUp() ? document->caseTitle()
                                                                      : QString();
    if (!name.isEmpty() && !document->scopeTitle().startsWith(name)) {
        //: title of the window: what is open, and the case or archive that it is in
        setWindowTitle(tr("%1 in %2 – Seglens").arg(document->scopeTitle(), name));
    } else if (lesson_ != nullptr) {
        setWindowTitle(tr("Lessons – Seglens"));
    } else {
        //: title of the window: what is open
        setWindowTitle(document == nullptr ? tr("Seglens") : tr("%1 – Seglens").arg(document->scopeTitle()));
    }
}

void MainWindow::showPage(const QString& id)
{
    if (id == QLatin1String("help")) {
        explain({});
    } else if (id == QLatin1String("lesson")) {
        openLesson({});
    } else if (workspace_ != nullptr) {
        workspace_->showPage(id);
    } else if (demo_ != nullptr) { // it may still be being copied
        connect(
            demo_.get(), &JobHandle::finished, this, [this, id] { showPage(id); }, Qt::SingleShotConnection);
    }
}

void MainWindow::openLesson(const LessonRequest& request)
{
    if (workspace_ != nullptr) {
        emit lessonRequested(request);
        return;
    }
    if (lesson_ == nullptr) {
        lesson_ = new LessonView(preferences_, central_);
        central_->addWidget(lesson_);
        actions_->handle(QStringLiteral("file.close"), lesson_, [this] { closePath(); });
        tools_->hide();
        status_->hide();
        connect(lesson_->stage(), &LessonStage::afterRequested, this, &MainWindow::afterRequested);
        connect(lesson_->stage(), &LessonStage::fileWritten, this, &MainWindow::tellWritten);
        connect(lesson_, &LessonView::windowRequested, this, &MainWindow::newWindowRequested);
        connect(lesson_, &LessonView::presentingChanged, this, [this](bool presenting) {
            menuBar()->setVisible(!presenting);
            if (help_ != nullptr) {
                help_->hide();
            }
            setWindowState(windowState().setFlag(Qt::WindowFullScreen, presenting));
        });
        refreshState();
    }
    lesson_->open(request);
}

void MainWindow::closeLesson()
{
    if (lesson_ != nullptr) {
        lesson_->setPresenting(false);
        delete std::exchange(lesson_, nullptr);
        tools_->show();
        status_->show();
    }
}

void MainWindow::explain(const QString& what)
{
    if (what.startsWith(u"lesson:")) {
        openLesson({QString::number(what.section(u':', 1).toInt())});
        return;
    }
    if (help_ == nullptr) {
        help_ = new HelpPage(this);
        help_->setContext(workspace_ == nullptr ? nullptr : &workspace_->context());
        addDockWidget(Qt::RightDockWidgetArea, help_);
        actions_->handle(
            QStringLiteral("edit.filter"), help_, [this] { help_->focusSearch(); },
            [this] { return help_->isAncestorOf(QApplication::focusWidget()); });
        // Files makes room for the help page, and returns when it closes.
        connect(
            help_, &QDockWidget::visibilityChanged, help_,
            [this] { layout_->setPage(workspace_ == nullptr ? QString() : workspace_->page()); }, Qt::QueuedConnection);
        help_->show();
        resizeDocks({help_}, {scaled(420)}, Qt::Horizontal);
    }
    help_->explain(what);
}

void MainWindow::toggleHelp()
{
    const QWidget* focus = QApplication::focusWidget();
    if (help_ != nullptr && help_->isVisible() && help_->isAncestorOf(focus)) {
        closeHelp();
    } else {
        explain(helpTopicOf(focus));
    }
}

void MainWindow::closeHelp()
{
    const bool hadFocus = help_->isAncestorOf(QApplication::focusWidget());
    help_->hide();
    if (hadFocus && workspace_ != nullptr) {
        workspace_->focusPage();
    }
}

void MainWindow::writeReport(const ReportRequest& request)
{
    Document& document = workspace_->document();
    Jobs::of(document).run<core::Done>(
        this, {QString::fromLatin1("report"), JobSlot::Exporting}, tr("Writing the report"),
        [source = reportSourceOf(document, request), request](const core::RunContext& context) {
            return ui::writeReport(source, request, context);
        },
        [this, file = request.file](const core::Status& written) { tellWritten(file, written); });
}

/// Esc comes here only if no page and no job had a use for it. A warning stays unless the focus is on it.
void MainWindow::keyPressEvent(QKeyEvent* event)
{
    const bool isEscape = event->matches(QKeySequence::Cancel) && !event->isAutoRepeat();
    const QWidget* const focus = QApplication::focusWidget();
    const bool showsHelp = help_ != nullptr && help_->isVisible();
    const bool isInHelp = showsHelp && help_->isAncestorOf(focus);
    if (isEscape && !isInHelp && (banner_->onlyInforms() || banner_->isAncestorOf(focus))) {
        banner_->dismiss();
    } else if (isEscape && showsHelp) {
        closeHelp();
    } else {
        QMainWindow::keyPressEvent(event);
    }
}

void MainWindow::tellWritten(const QString& file, const core::Status& written)
{
    banner_->remove(QStringLiteral("notice"));
    banner_->tell([file, written] { return messageOfWritten(file, written); });
}

bool MainWindow::isLoaded() const
{
    if (lesson_ != nullptr) {
        return lesson_->isLoaded();
    }
    if (!work_->isLoaded() || (workspace_ == nullptr && demo_ != nullptr && demo_->isRunning())) {
        return false;
    }
    return workspace_ == nullptr || (workspace_->isLoaded() && layout_->isLoaded());
}

void MainWindow::retranslate()
{
    actions_->retranslate();
    menus_->retranslate();
    layout_->retranslate();
    tools_->setWindowTitle(tr("Tool bar"));
    tabTools_->setWindowTitle(tr("Pages"));
    refreshState();
    fitBars();
}

void MainWindow::dress()
{
    tools_->setIconSize(QSize(scaled(16), scaled(16)));
    fitBars();
}

bool MainWindow::event(QEvent* event)
{
    if (event->type() == QEvent::WhatsThisClicked) {
        explain(static_cast<QWhatsThisClickedEvent*>(event)->href());
        return true;
    }
    if (event->type() == QEvent::UpdateRequest) {
        // Qt may paint before the layouts that are due, and that frame has controls in places which they leave at once.
        constexpr int kLayoutPasses = 3; // a layout can ask for that of its parent
        for (int pass = 0; pass < kLayoutPasses; ++pass) {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        }
    }
    return QMainWindow::event(event);
}

bool MainWindow::focusNextPrevChild(bool next)
{
    return focusNeighbour(*this, next) || QMainWindow::focusNextPrevChild(next);
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    QMainWindow::resizeEvent(event);
    layout_->resized();
    fitBars();
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (!mayCloseDocument([this] { close(); })) {
        event->ignore();
        return;
    }
    closeLesson(); // it hides the tool bar, which must not be saved
    rememberWhereabouts();
    layout_->save();
    QMainWindow::closeEvent(event);
}

void MainWindow::changeEvent(QEvent* event)
{
    QMainWindow::changeEvent(event);
    switch (event->type()) {
    case QEvent::ActivationChange:
        QTimer::singleShot(0, this, &MainWindow::focusPage); // Qt first gives the focus to the first button
        break;
    case QEvent::LanguageChange:
        retranslate();
        break;
    case QEvent::FontChange:
        dress();
        if (layout_ != nullptr) {
            layout_->fontsChanged();
            go_->fit();
            crumbs_->refresh();
        }
        break;
    case QEvent::PaletteChange:
        dress();
        QTimer::singleShot(0, this, [this] { // a label takes the colour of its links when it is given its text
            for (QLabel* label : findChildren<QLabel*>()) {
                if (const QString text = label->text(); text.contains(u"<a href")) {
                    label->clear();
                    label->setText(text);
                }
            }
        });
        break;
    default:
        break;
    }
}

} // namespace ui
