#include "ui/window/main_window.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDesktopServices>
#include <QDir>
#include <QDragEnterEvent>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QLayout>
#include <QMenuBar>
#include <QMessageBox>
#include <QMimeData>
#include <QScreen>
#include <QStackedWidget>
#include <QTemporaryFile>
#include <QTimer>
#include <QToolBar>
#include <QToolButton>
#include <QUrl>
#include <QWhatsThisClickedEvent>

#include "core/health/verdict/problem_words.h"
#include "core/io/path.h"
#include "core/segment/open_paste.h"
#include "ui/document/extract.h"
#include "ui/document/failing_disk.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/document/recent.h"
#include "ui/document/scan_words.h"
#include "ui/help/help_page.h"
#include "ui/jobs/job_list.h"
#include "ui/lesson/lesson_stage.h"
#include "ui/lesson/lesson_view.h"
#include "ui/look/banner.h"
#include "ui/look/error_words.h"
#include "ui/look/fonts.h"
#include "ui/look/help_topic.h"
#include "ui/look/icons.h"
#include "ui/look/item_menu.h"
#include "ui/look/language.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/caveat_list.h"
#include "ui/partitions/partitions_view.h"
#include "ui/partitions/pasted_log.h"
#include "ui/plan/plan_view.h"
#include "ui/replicas/compare_view.h"
#include "ui/report/report_work.h"
#include "ui/timeline/painted_log.h"
#include "ui/window/breadcrumb.h"
#include "ui/window/files_panel.h"
#include "ui/window/go_field.h"
#include "ui/window/start_page.h"
#include "ui/window/start_selectors.h"
#include "ui/window/status_line.h"
#include "ui/window/stop_questions.h"
#include "ui/window/verdict_bar.h"
#include "ui/window/verdict_follow_up.h"
#include "ui/window/verdict_permission.h"
#include "ui/window/verdict_question.h"
#include "ui/window/whereabouts.h"
#include "ui/window/window_actions.h"
#include "ui/window/window_repair.h"

namespace ui {

namespace {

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

/// The worst problem of the open partition on any broker; null if none is known.
const core::CaseIncident* problemOfAnyReplica(const Document& document)
{
    const SharedAssessment whole = document.caseAssessment();
    const CaseReplica* const open = document.openReplica();
    if (whole == nullptr || open == nullptr) {
        return nullptr;
    }
    const auto concerns = [&](std::size_t finding) {
        return core::lastName(whole->findings.at(finding).partition()) == open->name;
    };
    const auto found = std::ranges::find_if(whole->incidents, [&](const core::CaseIncident& incident) {
        return incident.first.kind == core::Incident::Kind::Problem && std::ranges::any_of(incident.findings, concerns);
    });
    return found != whole->incidents.end() ? &*found : nullptr;
}

/// A headline names the first damage, which can hide a gap after it. Empty if there is none.
QString gapAfterCorruption(Document& document)
{
    const std::vector<core::HarmedRange> ranges = paintedLog(document).ranges;
    const auto corrupt = std::ranges::find(ranges, core::Harm::Corrupt, &core::HarmedRange::harm);
    const auto gap = std::ranges::find(ranges, core::Harm::Missing, &core::HarmedRange::harm);
    if (corrupt == ranges.end() || gap == ranges.end() || gap->from < corrupt->from) {
        return {};
    }
    return MainWindow::tr("Offsets %1 to %2 are missing.").arg(formatOffset(gap->from), formatOffset(gap->to - 1));
}

/// The title of an assessment's first incident may end with what is lost for good. That was judged without the
/// replicas that were added to a plan, so what the plan copies from them is taken off.
QString headlineOf(const core::CaseIncident& incident, Workspace& workspace)
{
    const QList<PlanView*> plans = workspace.findChildren<PlanView*>();
    const auto plan = std::ranges::find_if(plans, &PlanView::copiesFromAddedReplica);
    if (plan == plans.end()) {
        return localized(incident.title);
    }
    const Document& document = workspace.document();
    for (const SharedAssessment& result : {document.caseAssessment(), document.assessment()}) {
        if (result != nullptr && !result->incidents.empty() && result->incidents.front().title == incident.title) {
            core::Loss remaining = result->verdict.loss;
            for (const core::DamagedRecords& copied : (*plan)->copiedRecords()) {
                remaining.restore(copied.partition, copied.offsets);
            }
            return localized(core::headlineWithLoss(*result, result->incidents.front(), remaining));
        }
    }
    return localized(incident.title);
}

/// What the tool bar says about changes to the open files.
struct AccessSign {
    QString text = {};
    QString toolTip = {};
    bool isLocked = false; // no button of the window can write to them
};

AccessSign accessSignOf(const Document& document)
{
    const QString onlyRepairs =
        MainWindow::tr("Opening files never modifies them. Only a repair does, and repairs can be undone.");
    if (document.isWriting()) {
        //: sign in the tool bar: files are being changed
        return {MainWindow::tr("Writing"), onlyRepairs};
    }
    if (document.isLive()) {
        return {MainWindow::tr("Broker is running"),
                MainWindow::tr("A broker is running on this log directory, so its files may change at any time."),
                true};
    }
    if (document.hasWritten() || document.isOutdated()) {
        return {MainWindow::tr("Files changed"), onlyRepairs};
    }
    if (document.hasGlance() && !document.isOnDisk()) {
        return {MainWindow::tr("Read-only"), onlyRepairs, true};
    }
    //: sign in the tool bar: Seglens has written nothing to the open files
    return {MainWindow::tr("Unchanged"), onlyRepairs};
}

/// Names what is in view, because other parts of the case may have problems.
QString allClearOfScope(const Document& document)
{
    return MainWindow::tr("No problems found in %1").arg(document.scopeTitle());
}

/// The verdict of one partition must not pass for that of its broker while other partitions have problems.
void addCaseProblems(const Document& document, VerdictWords& words, BarPlace& place)
{
    const std::vector<CaseProblem> problems = document.caseProblems();
    for (const CaseProblem& problem : problems) {
        place.incidents.push_back(lookOf(problem.severity));
    }
    if (document.partition() == nullptr || problems.empty()) {
        return;
    }

    if (words.look == Look::Ok && place.title.isEmpty()) {
        place.title = withGivenUp(allClearOfScope(document), words);
        if (!words.keepsAdvice) {
            words.adviceText.clear(); // it would say that there is nothing to do
        }
    }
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
    , lockIcon_(new QLabel(this))
    , lock_(new QLabel(this))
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
    setAcceptDrops(true);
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
    connect(layout_, &WindowLayout::changed, commands_, &WindowActions::refreshChecks);
    connect(layout_, &WindowLayout::changed, banner_, &QWidget::raise); // a dock that opens comes to the top
    connect(status_, &StatusLine::jobsRequested, this, [this] { layout_->setShown(QStringLiteral("jobs"), true); });
    connect(go_, &GoField::explainRequested, this, [this](const QString& what) {
        if (workspace_ == nullptr || !answerPastedLog(workspace_->context(), what, *workspace_)) {
            explain(what);
        }
    });
    connect(start_, &StartPage::openRequested, this, &MainWindow::reopen);
    for (const auto& [request, id] : {std::pair{&VerdictBar::reportRequested, "file.report"},
                                      std::pair{&VerdictBar::settingsRequested, "analyse.topicSettings"}}) {
        connect(verdict_, request, actions_->action(QString::fromLatin1(id)), &QAction::trigger);
    }
    connect(verdict_, &VerdictBar::planRequested, this, [this] {
        workspace_->pages().planRepairOf(overview() != nullptr ? overview()->dirsToPlan() : std::vector<std::string>());
    });
    connect(verdict_, &VerdictBar::sourceStated, this,
            [this](core::StartOptions::Source source) { workspace_->document().setStatedSource(source); });
    connect(verdict_, &VerdictBar::findingRequested, this, &MainWindow::showFinding);
    connect(verdict_, &VerdictBar::caseRequested, this,
            [this] { workspace_->selection().visit({}, {}, QStringLiteral("overview")); });
    connect(verdict_, &VerdictBar::checkRequested, this, [this] {
        Document& document = workspace_->document();
        if (!ScanWords::notChecked(document).isEmpty()) {
            document.check(document.depth()); // what it has read is not read again
        } else if (!document.verdict().notChecked.empty() && document.assessment() != nullptr &&
                   overview() == nullptr && document.coverage().unreadable.empty()) {
            document.check(core::Depth::Decode);
        } else {
            document.reload();
        }
    });
    verdict_->addButton()->setMenu(new QMenu(verdict_));
    actions_->addTo(*verdict_->addButton()->menu(), {"file.addFiles", "file.addFolder"});
    connect(start_, &StartPage::questionAsked, this, [this](const QString& page) {
        QFileDialog* dialog = newFileDialog(this, tr("Open a partition or log directory"), QFileDialog::Directory);
        connect(dialog, &QFileDialog::fileSelected, this, [this, page](const QString& path) {
            open(path);
            showPage(page);
        });
        dialog->open();
    });
    connect(go_, &GoField::placeRequested, this,
            [this](const QString& place) { workspace_->document().openPartition(place); });
    connect(verdict_, &VerdictBar::previewRequested, this, [this] { showPage(QStringLiteral("startup")); });
    connect(&preferences_, &Preferences::changed, this, [this] {
        go_->setLocalZone(preferences_.zone() == ZoneChoice::Local);
        status_->refresh();
        refreshVerdict();
        commands_->refreshChecks();
        if (workspace_ != nullptr) {
            workspace_->selection().setMostSteps(static_cast<std::size_t>(preferences_.historySteps()));
        }
    });
    go_->setLocalZone(preferences_.zone() == ZoneChoice::Local);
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
    selectors_->setDocument(nullptr);
    delete workspace_;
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
        gap->setFixedSize(width, 40); // with large text, the fields give the height
        tools_->addWidget(gap);
    };
    addGap(10);
    auto* open = new QToolButton(tools_);
    open->setDefaultAction(actions_->action(QStringLiteral("file.openFolder")));
    open->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    open->setObjectName(QStringLiteral("tool.open"));
    tools_->addWidget(open);
    for (const char* id : {"go.back", "go.forward"}) {
        addGap(6);
        tools_->addAction(actions_->action(QString::fromLatin1(id)));
    }
    addGap(8);
    tools_->addWidget(crumbs_ = new Breadcrumb(tools_));
    addGap(8);
    tools_->addWidget(go_);
    addGap(8);
    selectors_ = new StartSelectors(menus_->submenu(QStringLiteral("analyse.release")),
                                    menus_->submenu(QStringLiteral("analyse.startKind")), tools_);
    tools_->addWidget(selectors_);
    addGap(14);
    tools_->addWidget(lockIcon_);
    addGap(6);
    tools_->addWidget(lock_);
    addGap(12);
    auto* const top = new QWidget(this);
    layColumn(top, {menuBar_, {tools_, 1}, boxStretch(0)}); // without the tool bar, the menus stay at the left
    setGround(top, Tint::Window); // it shows above and below the menus where they share a row with the tool bar
    setMenuWidget(top);
}

/// The tool bar joins the menus where they fit into one row.
void MainWindow::fitBars()
{
    constexpr int kToolsWidth = 920; // with less, the breadcrumb of a partition is cut off
    const int menus = menuBar_->sizeHint().width();
    const bool joined = width() >= menus + scaled(kToolsWidth);
    const bool isNarrow = width() < scaled(kToolsWidth);
    selectors_->setKindWanted(!isNarrow && workspace_ != nullptr && workspace_->page() == u"startup");
    tools_->findChild<QToolButton*>(QStringLiteral("tool.open"))
        ->setToolButtonStyle(joined || isNarrow ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
    menuBar_->setSizePolicy(joined ? QSizePolicy::Fixed : QSizePolicy::Ignored, QSizePolicy::Fixed);
    static_cast<QBoxLayout*>(menuWidget()->layout())
        ->setDirection(joined ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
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
    if (workspace_ != nullptr && workspace_->document().paths().size() == 1) {
        recent_.left(workspace_->document().path(), whereaboutsOf(*workspace_));
    }
}

void MainWindow::openAll(const QStringList& paths)
{
    if (paths.size() == 1 && isLessonFile(paths.front())) {
        openLesson({paths.front()});
        return;
    }
    if (paths.isEmpty() || !mayCloseDocument([this, paths] { openAll(paths); })) {
        return;
    }
    QStringList absolute;
    for (const QString& path : paths) {
        absolute.push_back(QFileInfo(path).absoluteFilePath());
    }
    absolute.removeDuplicates();
    adoptWorkspace(new Workspace(std::make_unique<Document>(absolute), *actions_, preferences_, central_));
    for (const QString& path : absolute) {
        recent_.opened(path);
    }
}

void MainWindow::addPaths(const QStringList& paths)
{
    if (workspace_ == nullptr || paths.isEmpty()) {
        return;
    }
    const auto openTogether = [this, all = workspace_->document().paths() + paths,
                               given = workspace_->document().givenSettings(),
                               pasted = pastedLogOf(workspace_->document())] {
        openAll(all);
        workspace_->document().setGivenSettings(given);
        if (!pasted.isEmpty()) {
            keepPastedLog(workspace_->document(), pasted);
        }
    };
    if (mayCloseDocument(openTogether)) {
        openTogether();
    }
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
    const auto refuse = [this](const QString& why) { banner_->show({QStringLiteral("paste"), why, {}}); };
    // A document reads files, also when it reloads. Only the user can read this one, and it goes with the document.
    auto file = std::make_unique<QTemporaryFile>(QDir::temp().filePath(QStringLiteral("clipboard-XXXXXX.txt")));
    if (!file->open() || file->write(QApplication::clipboard()->text().toUtf8()) < 0 || !file->flush()) {
        refuse(tr("The clipboard could not be saved to a temporary file: %1").arg(file->errorString()));
        return;
    }
    const std::string path = QFile::encodeName(file->fileName()).toStdString();
    const auto opened = core::openPastedFile(*core::diskDirectory(core::parentPath(path), false), core::lastName(path));
    if (!opened) {
        refuse(tr("The clipboard does not contain a batch. Copy the batch from its first byte, as hex, base64 or the "
                  "output of xxd or hexdump."));
    } else if (!*opened) {
        refuse(localized(opened->error().message()));
    } else if (mayCloseDocument([this] { openPaste(); })) {
        adoptWorkspace(new Workspace(std::make_unique<Document>(QStringList{file->fileName()}), *actions_, preferences_,
                                     central_));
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
            banner_->show({QStringLiteral("demo"),
                           tr("The demo could not be copied: %1.").arg(localized(made.error().message())),
                           {}});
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

void MainWindow::refreshLock()
{
    const AccessSign sign = workspace_ != nullptr ? accessSignOf(workspace_->document()) : AccessSign();
    lock_->setText(sign.text);
    lock_->setToolTip(sign.toolTip);
    lockIcon_->setToolTip(sign.toolTip);

    // The sign has room for what a repair makes of it, so that nothing moves.
    int widest = 0;
    for (const QString& text : {sign.text, tr("Unchanged"), tr("Writing"), tr("Files changed")}) {
        widest = std::max(widest, lock_->fontMetrics().size(0, text).width());
    }
    lock_->setFixedWidth(sign.isLocked ? lock_->fontMetrics().size(0, sign.text).width() + 2 : widest + 2);
    lock_->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    const int side = scaled(15);
    lockIcon_->setFixedWidth(sign.isLocked ? side : 0);
    lockIcon_->setPixmap(sign.isLocked
                             ? icon(QStringLiteral("lock"), Tint::Text2).pixmap(QSize(side, side), devicePixelRatioF())
                             : QPixmap());
}

void MainWindow::tellOfOrigin()
{
    const core::Opened& opened = workspace_->document().glance().opened;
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

    // What the user has closed must not come back with the next partition, and move the page.
    QString all;
    for (Banner::Message& message : messages) {
        message.id = message.text;
        all += message.text;
    }
    if (std::exchange(toldOrigin_, all) != all) {
        origin_->clear();
        for (const Banner::Message& message : messages) {
            origin_->show(message);
        }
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
    origin_->clear();
    toldOrigin_.clear();
    updateFontNotice(*banner_);
    if (help_ != nullptr) {
        help_->setContext(workspace_ == nullptr ? nullptr : &workspace_->context());
    }
    if (workspace_ == nullptr) {
        refreshState();
        start_->setFocus();
        return;
    }
    central_->addWidget(workspace_);
    Document& document = workspace_->document();
    document.listJobsIn(*jobs_);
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
    selectors_->setDocument(&document);
    connect(&document.starts(), &Starts::contextChanged, this, [this] {
        refreshVerdict();
        commands_->refreshChecks();
    });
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
            banner_->show(
                {.id = QStringLiteral("input"), .text = localized(input.takenAs), .button = {}, .warning = false});
        }
        go_->setCaseMap(workspace_->document().glance().map, workspace_->document().isLogDir());
        repairs_->lookForInterrupted();
    });
    connect(&document, &Document::stageChanged, this, &MainWindow::refreshState);
    connect(&document, &Document::stageChanged, this,
            [this, &document, paths = document.paths(), generation = document.generation()]() mutable {
                const QStringList before = std::exchange(paths, document.paths());
                const bool changed =
                    std::exchange(generation, document.generation()) != document.generation() && document.hasWritten();
                for (const QString& path : paths) {
                    if (!before.contains(path)) { // a repair has renamed it
                        recent_.opened(path);
                    }
                    if (changed) { // only a check of the whole path can give a new verdict
                        recent_.judged(path, {});
                    }
                }
            });
    connect(&document, &Document::assessed, this, [this, &document] {
        if (document.isAsGiven() && document.paths().size() == 1 && !isAllClearOfCopy(document.assessment().get())) {
            recent_.judged(document.path(), document.verdict().problem);
        }
        actions_->refresh();
    });
    connect(&document, &Document::glanceReady, this, &MainWindow::focusPage);
    connect(&document, &Document::stageChanged, this, &MainWindow::focusPage);
    connect(&document, &Document::verdictChanged, this, &MainWindow::refreshVerdict);
    connect(&document, &Document::filesChanged, this, [this] {
        banner_->show({QStringLiteral("changed"), tr("Files changed on disk since they were read."), tr("Reload"),
                       [this] { workspace_->document().reload(); }});
        refreshLock();
    });
    connect(&document, &Document::jobStarted, actions_, &ActionRegistry::refresh);
    connect(&document, &Document::jobFinished, actions_, &ActionRegistry::refresh);
    connect(&document, &Document::jobStarted, this, &MainWindow::refreshLock);
    connect(&document, &Document::jobFinished, this, &MainWindow::refreshLock);
    connect(&workspace_->selection(), &SelectionModel::historyChanged, actions_, &ActionRegistry::refresh);
    connect(workspace_, &Workspace::pageChanged, this, [this](const QString& page) {
        layout_->setPage(page);
        refreshState();
        if (View* view = workspace_->view(page)) {
            connect(view, &View::loadedChanged, this, &MainWindow::focusPage, Qt::UniqueConnection);
        }
        if (const PartitionsView* partitions = overview()) {
            connect(partitions, &PartitionsView::choiceChanged, this, &MainWindow::refreshVerdict,
                    Qt::UniqueConnection);
        }
        for (const PlanView* const plan : workspace_->findChildren<PlanView*>()) {
            if (connect(plan, &View::loadedChanged, this, &MainWindow::refreshVerdict, Qt::UniqueConnection)) {
                connect(plan, &QObject::destroyed, this, &MainWindow::refreshVerdict, Qt::QueuedConnection);
            }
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
    connect(&pages, &Pages::hideRequested, this, [this](const QString& id) { layout_->setShown(id, false); });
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
        banner_->show({QStringLiteral("written"), sentence, {}});
    });
    connect(&document, &Document::followingChanged, commands_, &WindowActions::refreshChecks);
    actions_->handle(
        QStringLiteral("file.follow"), workspace_, [&pages] { pages.toggleFollow(); },
        [&document] { return document.canFollow(); });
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
    const bool idle = focus == nullptr || !focus->isVisible() || (tools_->isAncestorOf(focus) && focus != go_);
    if (workspace_ != nullptr && isActiveWindow() && idle) {
        workspace_->focusPage();
    }
}

void MainWindow::refreshVerdict()
{
    if (workspace_ == nullptr) {
        return;
    }
    const Document& document = workspace_->document();
    const QString page = workspace_->page();
    const SharedAssessment result = document.assessment();
    core::Coverage coverage = document.coverage();
    if (!document.isAssessed()) {
        coverage.progress = core::Coverage::Progress::Reading;
    } else if (result != nullptr && result->verdict.problem.severity && result->steps.empty()) {
        coverage.progress = core::Coverage::Progress::Stopped; // during the rehearsal
    }
    VerdictWords words = wordVerdict(document.verdict(), coverage,
                                     result != nullptr ? std::span(result->steps) : std::span<const core::Step>());
    words.namesSettings = words.namesSettings && document.partition() != nullptr;
    using Button = VerdictWords::Button;
    if (words.button == Button::ShowFix && document.isOnDisk() && result != nullptr &&
        !partitionsNeedingReplica(*result).empty()) {
        words.button = Button::Plan; // no step repairs yet, but the plan takes a replica
    }
    if (isOnFailingDisk(document) && (words.button == Button::Plan || document.verdict().problem.severity)) {
        words.button = Button::ShowFix;
    }
    BarPlace place{.reports = !document.isPrediction(),
                   .previews = document.partition() != nullptr && page != u"startup",
                   .assumed = document.starts().isChanged()};
    if (const PartitionsView* const partitions = overview()) {
        wordCase(*partitions, words, place);
    } else if (result != nullptr && words.look < Look::Ok && !result->incidents.empty()) {
        place.title = headlineOf(result->incidents.front(), *workspace_);
        if (page == u"replicas" && document.partition() != nullptr) {
            place.title = paragraphOf({place.title, gapAfterCorruption(workspace_->document())});
        }
        words.look = lookOf(result->incidents.front().first.severity);
    } else if (const core::CaseIncident* const shared =
                   page == u"replicas" && words.look >= Look::Ok ? problemOfAnyReplica(document) : nullptr) {
        place.title = headlineOf(*shared, *workspace_); // the page shows all brokers
        words.look = lookOf(shared->first.severity);
        words.adviceText.clear();
    } else if (words.look == Look::Ok && document.partition() != nullptr && document.caseMap().brokers.size() > 1) {
        place.title = withGivenUp(allClearOfScope(document), words);
    }
    if (page != u"overview" || document.canGoUp()) {
        addCaseProblems(document, words, place);
    }
    addPermission(document, words.start);
    const bool hasOwnPlan = page == u"replicas" && document.replicasOfPartition().size() > 1;
    const bool showsPlan = page == u"plan" || hasOwnPlan;
    if ((words.button == Button::ShowFix && (showsPlan || page == u"health")) ||
        (words.button == Button::Plan && (!document.isOnDisk() || hasOwnPlan))) {
        words.button = Button::None; // the page has it
    }
    place.arrived = showsPlan && words.button == Button::Plan;
    const bool isSaidElsewhere = showsPlan || (page == u"health" && !place.title.isEmpty()) || document.isLive();
    if (isSaidElsewhere) { // on the page, or in the tool bar for a running broker
        words.adviceText.clear();
    }
    if (const auto more =
            std::ranges::count(document.verdict().incidents, core::Incident::Kind::Problem, &core::Incident::kind) - 1;
        more > 0 && document.partition() != nullptr && result != nullptr && !document.isLive()) {
        words.adviceText = tr("%Ln more problem(s).", nullptr, static_cast<int>(more));
    }
    if (words.look == Look::Ok && isAllClearOfCopy(result.get())) {
        words = wordRepairedCopy();
        place.title.clear();
    }
    addFollowUps(workspace_->document(), words, place);
    addSourceQuestion(document, place.adds && overview()->showsCheck(), words, place);
    if (const QString unread = ScanWords::notChecked(document); !unread.isEmpty()) {
        words.details.prepend(unread);
        words.adviceText = unread;
        words.keepsAdvice = true;
    }
    place.isProvisional = !document.isAssessed();
    verdict_->setWords(words, place);
    fitBars();
}

void MainWindow::wordCase(const PartitionsView& partitions, VerdictWords& words, BarPlace& place) const
{
    const Document& document = workspace_->document();
    const auto result = document.assessment();
    using Button = VerdictWords::Button;
    const bool chosen = result != nullptr && document.isOnDisk() && !document.isLive() && partitions.hasChosenSeveral();
    words.button = chosen ? Button::Plan : words.button;
    if (document.caseMap().brokers.size() == 1) {
        // The list is empty for the whole case. Only its plan knows how many partitions a repair can change.
        words.partitionsToPlan = static_cast<int>(partitions.dirsToPlan().size());
    }
    place.adds = workspace_->page() == u"overview";
    if (result == nullptr) {
        return;
    }
    std::vector<const core::CaseIncident*> problems = document.caseMap().incidentsIn(*result, document.scope());
    std::erase_if(problems, [](const auto* each) { return each->first.kind != core::Incident::Kind::Problem; });
    if (place.adds && partitions.showsCheck()) { // which has the headline
        place.title = startupWarning(document);
        if (place.title.isEmpty()) {
            place.summary = localized(result->summary);
        } else {
            words.look = std::min(words.look, lookOf(result->verdict.startup.rating));
            words.adviceText = splitSentence(localized(result->summary)).first;
        }
        if (words.button == Button::ShowFix) { // the page has it
            words.button = Button::None;
        }
    } else if (!problems.empty()) {
        place.title = headlineOf(*problems.front(), *workspace_);
        words.look = lookOf(problems.front()->first.severity);
    } else if (result->verdict.problem.severity) {
        words =
            wordScope(*result, document.caseMap().incidentsIn(*result, document.scope()), allClearOfScope(document));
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
    verdict_->setVisible(partition || (open && workspace_->document().isLogDir()));
    tabRow_->setVisible(open && workspace_->tabs()->count() > 1);
    tabTools_->setVisible(!verdict_->isHidden() || !tabRow_->isHidden());
    crumbs_->refresh();
    refreshLock();
    refreshVerdict();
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

void MainWindow::showFinding()
{
    if (workspace_ == nullptr) {
        return;
    }
    if (overview() != nullptr) {
        workspace_->showPage(QStringLiteral("overview"));
        overview()->showCheck();
        return;
    }
    workspace_->showPage(QStringLiteral("health"));
    if (const core::Finding* cause = leadingFinding(workspace_->document())) {
        workspace_->navigator().goToFinding(*cause);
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
        help_->hide();
        if (workspace_ != nullptr) {
            workspace_->focusPage();
        }
    } else {
        explain(helpTopicOf(focus));
    }
}

void MainWindow::writeReport(const ReportRequest& request)
{
    Document& document = workspace_->document();
    document.run<core::Done>(
        this, {QString::fromLatin1("report"), JobSlot::Exporting}, tr("Writing the report"),
        [source = reportSourceOf(document, request), request](const core::RunContext& context) {
            return ui::writeReport(source, request, context);
        },
        [this, file = request.file](const core::Status& written) { tellWritten(file, written); });
}

void MainWindow::tellWritten(const QString& file, const core::Status& written)
{
    Banner::Message message{QString::fromLatin1("written"), tr("Written: %1").arg(shownName(file)),
                            tr("Show in folder"),
                            [file] { QDesktopServices::openUrl(QUrl::fromLocalFile(QFileInfo(file).path())); }};
    message.other = tr("Open");
    message.pressOther = [file] { QDesktopServices::openUrl(QUrl::fromLocalFile(file)); };
    message.warning = false;
    if (!written) {
        const QString why = reasonText(written.error());
        const bool stopped = written.error().code == core::Errc::Cancelled;
        message = {QString::fromLatin1("written"),
                   stopped ? tr("Cancelled: %1 was not written.").arg(shownName(file))
                           : tr("%1 could not be written: %2.").arg(shownName(file), why),
                   {},
                   {}};
    }
    banner_->show(message);
}

bool MainWindow::isLoaded() const
{
    if (lesson_ != nullptr) {
        return lesson_->isLoaded();
    }
    if (workspace_ == nullptr && demo_ != nullptr && demo_->isRunning()) {
        return false;
    }
    return workspace_ == nullptr || (workspace_->isLoaded() && layout_->isLoaded());
}

void MainWindow::retranslate()
{
    actions_->retranslate();
    menus_->retranslate();
    layout_->retranslate();
    //: short text of the button in the tool bar
    actions_->action(QStringLiteral("file.openFolder"))->setIconText(tr("Open"));
    tools_->setWindowTitle(tr("Tool bar"));
    tabTools_->setWindowTitle(tr("Pages"));
    refreshState();
    fitBars();
}

void MainWindow::dress()
{
    setQuiet(lock_, secondaryFont());
    tools_->setIconSize(QSize(scaled(16), scaled(16)));
    refreshLock();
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
        QTimer::singleShot(0, this, &MainWindow::focusPage); // Qt first gives the focus to the Open button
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

void MainWindow::dragEnterEvent(QDragEnterEvent* event)
{
    if (event->mimeData()->hasUrls() && event->mimeData()->urls().constFirst().isLocalFile()) {
        event->setDropAction(Qt::LinkAction); // whatever is dropped stays where it is
        start_->setDragging(true);
        event->accept();
    }
}

void MainWindow::dragLeaveEvent(QDragLeaveEvent*)
{
    start_->setDragging(false);
}

void MainWindow::dropEvent(QDropEvent* event)
{
    start_->setDragging(false);
    QStringList paths;
    for (const QUrl& url : event->mimeData()->urls()) {
        if (url.isLocalFile()) {
            paths.push_back(url.toLocalFile());
        }
    }
    event->accept();
    // Nothing joins a demo, whose faults would then stand in the report about the user's files.
    if (workspace_ == nullptr || workspace_->document().isPrediction() || isInDemo(workspace_->document().path())) {
        openAll(paths);
        return;
    }
    QMenu* const menu = newPopupMenu(this);
    menu->addAction(tr("Add to This Case"), this, [this, paths] { addPaths(paths); });
    menu->addAction(tr("Open Instead"), this, [this, paths] { openAll(paths); });
    menu->popup(mapToGlobal(event->position().toPoint()));
}

} // namespace ui
