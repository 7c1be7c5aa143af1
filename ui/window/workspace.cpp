#include "ui/window/workspace.h"

#include <QAction>
#include <QCoreApplication>
#include <QEvent>
#include <QKeyEvent>
#include <QStackedWidget>
#include <QTabBar>

#include "ui/analysis/settings_panel.h"
#include "ui/bytes/byte_rows_page.h"
#include "ui/bytes/fields_panel.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/shown_affected.h"
#include "ui/document/shown_topic.h"
#include "ui/document/stored_results.h"
#include "ui/records/counts_panel.h"
#include "ui/records/log_view.h"
#include "ui/records/record_actions.h"
#include "ui/timeline/timeline_view.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/widgets.h"
#include "ui/window/pane_area.h"

namespace ui {

namespace {

constexpr QSize kLeastPageSize(400, 140);

bool isLoneIndex(const Document& document)
{
    return document.partition() != nullptr && document.partition()->segments.empty() &&
           document.glance().opened.file.ends_with("index");
}

/// A healthy partition opens on its records. A large one does so before its check has ended, which takes a while.
QString openingPageOf(Document& document)
{
    if (!ShownAffected::of(document).followUps().empty()) {
        return QStringLiteral("health");
    }
    constexpr std::uint64_t kQuicklyCheckedBytes = std::uint64_t{64} << 20;
    const core::Verdict& verdict = Checks::of(document).verdict();
    const bool isAllClear = document.stage() == Document::Stage::Ready && verdict.complete;
    const bool isLarge = document.partition()->logBytes() > kQuicklyCheckedBytes;
    return !verdict.problem.severity && (isAllClear || isLarge) ? QStringLiteral("log") : QStringLiteral("health");
}

} // namespace

Workspace::Workspace(std::unique_ptr<Document> document, ActionRegistry& actions, Preferences& preferences,
                     QWidget* parent)
    : QWidget(parent)
    , document_(std::move(document))
    , selection_(std::make_unique<SelectionModel>())
    , pages_(std::make_unique<Pages>())
    , navigator_(std::make_unique<Navigator>(*document_, *selection_))
    , context_(std::make_unique<ViewContext>(ViewContext{*document_, Jobs::of(*document_), Checks::of(*document_), Following::of(*document_), *selection_, actions, preferences, *pages_}))
    , tabs_(new QTabBar(this))
    , stack_(new QStackedWidget(this))
    , state_(new StatePage(this))
{
    setObjectName(QStringLiteral("workspace"));
    document_->setBackupRoot([&preferences] { return backupRootOf(preferences); });
    onKey(stack_, [this](const QKeyEvent& key) { // that no part of the page has taken
        const bool zooms = key.key() >= Qt::Key_0 && key.key() <= Qt::Key_4 && isTimelineShown() &&
                           (key.modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) == Qt::NoModifier;
        QKeyEvent copy(QEvent::KeyPress, key.key(), Qt::NoModifier);
        return zooms && QCoreApplication::sendEvent(timeline_->focusProxy(), &copy);
    });
    auto* column = layColumn(this, {});
    for (const ViewSpec& spec : allViews()) {
        if (spec.place == ViewPlace::Timeline) {
            timeline_ = spec.make(*context_, this);
            timeline_->setObjectName(QString::fromLatin1(spec.id));
            column->addWidget(timeline_);
        }
    }
    tabs_->setObjectName(QStringLiteral("tabs"));
    tabs_->setTabsClosable(true);
    tabs_->setExpanding(false);
    tabs_->setUsesScrollButtons(true);
    tabs_->setFocusPolicy(Qt::TabFocus);
    tabs_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // the window puts them into a bar of its own
    paneArea_ = new PaneArea(*context_, stack_, this);
    column->addWidget(paneArea_, 1);
    stack_->addWidget(state_);
    // A stack is as large as its largest page, even a hidden one, and would squeeze the docks.
    stack_->setMinimumSize(kLeastPageSize);
    selection_->setMostSteps(static_cast<std::size_t>(preferences.historySteps()));

    connect(tabs_, &QTabBar::currentChanged, this, &Workspace::showTab);
    connect(tabs_, &QTabBar::tabCloseRequested, this, [this](int tab) { closePage(tabs_->tabData(tab).toString()); });
    connect(document_.get(), &Document::glanceReady, this, [this] {
        const std::optional<core::Offset> was = selection_->current().offset;
        const QString left = std::exchange(place_, document_->place());
        const bool again = left == place_;
        if (!again && document_->hasWritten() && !left.isEmpty() && !left.startsWith(u'/') &&
            document_->caseMap().find(encodedName(left)) == nullptr) { // renamed or removed: Back must not lead there
            selection_->enter(left);
            selection_->setPage({}, false);
        }
        if (selection_->enter(document_->place())) {
            wanted_ = canShow(selection_->page()) ? selection_->page() : QString();
        } else if (again && was && document_->hasWritten() && document_->partition() != nullptr) {
            // The user watches the place heal. A repair may move its bytes, but not its offset.
            selection_->replace({.dir = decodedName(document_->partition()->dir), .offset = was});
        }
        if (isLoneIndex(*document_) && wanted_.isEmpty() && page_.isEmpty()) {
            wanted_ = QStringLiteral("indexes");
        }
        chosenByUs_ = {};
        const bool otherScope = std::exchange(scope_, document_->scope()) != document_->scope();
        const bool otherKind = std::exchange(ofLogDir_, document_->isLogDir()) != document_->isLogDir();
        page_ = otherKind ? QString() : page_;
        if (otherKind || (otherScope && ofLogDir_)) { // what was planned for the one is not of the other
            pages_->forgetRepairs();
        }
        const bool hasNoPage = page_.isEmpty() && wanted_.isEmpty();
        rebuildTabs();
        selectFirst();
        choosesPage_ = hasNoPage;
        sinceGlance_.start();
        showOpeningPage();
    });
    connect(&context_->checks, &Checks::findingsChanged, this, &Workspace::selectFirst);
    connect(document_.get(), &Document::stageChanged, this, &Workspace::refreshState);
    connect(&*&Checks::of(*document_), &Checks::verdictChanged, this, &Workspace::refreshTabs);
    connect(&context_->checks, &Checks::verdictChanged, this, &Workspace::openForWantedPage);
    connect(&context_->checks, &Checks::verdictChanged, this, &Workspace::showOpeningPage);
    connect(&context_->checks, &Checks::assessed, this, &Workspace::showOpeningPage);
    connect(&context_->checks, &Checks::assessed, this, [this] {
        const bool showsProblem = page_ == u"health" && context_->checks.verdict().problem.severity;
        if (showsProblem && document_->hasWritten() && selection_->current().finding.isEmpty()) {
            navigator_->goToStart(); // a problem is left or has come back, and the timeline labels only a selected one
        }
    });
    connect(selection_.get(), &SelectionModel::historyChanged, this, [this] { choosesPage_ = false; });
    connect(pages_.get(), &Pages::appliedFilterChanged, this, [this] { choosesPage_ = false; });
    actions.handle(QStringLiteral("analyse.topicSettings"), this,
                   [this] { (new SettingsPanel(*context_, stack_))->open(); });
    connect(selection_.get(), &SelectionModel::pageRequested, this, &Workspace::showPage);
    connect(selection_.get(), &SelectionModel::placeRequested, document_.get(), &Document::openPartition);
    connect(state_, &StatePage::pressed, this, [this] {
        if (document_->mergedResults() != nullptr) {
            context_->actions.action(QStringLiteral("file.report"))->trigger();
        } else {
            document_->reload();
        }
    });
    connect(pages_.get(), &Pages::showRequested, this, [this](const QString& id) {
        if (!PaneArea::holds(id) || leadsToBytesMode(id)) {
            showPage(id);
        }
    });
    for (const QString& id : {QStringLiteral("go.nextProblem"), QStringLiteral("go.previousProblem")}) {
        const auto passOn = [this, action = actions.action(id)] { // Health steps, once it exists
            makeView(*findView(QStringLiteral("health")));
            action->trigger();
        };
        actions.handle(id, this, passOn, [this] {
            return document_->partition() != nullptr && context_->checks.verdict().problem.severity &&
                   !views_.contains(QStringLiteral("health"));
        });
    }
    actions.handle(QStringLiteral("file.loadSchemas"), this, [this] { askForSchemas(*context_, this); });
    connect(navigator_.get(), &Navigator::rangeRequested, pages_.get(), &Pages::filterLog);
    connect(navigator_.get(), &Navigator::recordReached, this, [this] {
        if (page_ != u"content") { // that one shows the state there
            showPage(QStringLiteral("log"));
        }
    });
    rebuildTabs();
    onEvent(this, {QEvent::LanguageChange}, [this] {
        refreshTabs();
        refreshState();
        for (QAbstractButton* const button : tabs_->findChildren<QAbstractButton*>()) {
            if (!button->toolTip().isEmpty()) { // Qt words that of a tab's cross only once
                button->setToolTip(tr("Close Tab"));
            }
        }
    });
    onEvent(this, {QEvent::FontChange}, [this] {
        setTimelineFull(timelineFull_);
    });
}

Workspace::~Workspace()
{
    // Views borrow the document and the selection: they go first.
    delete stack_;
    delete paneArea_;
    delete timeline_;
    delete tabs_;
}

int Workspace::tabOf(const QString& id) const
{
    for (int tab = 0; tab < tabs_->count(); ++tab) {
        if (tabs_->tabData(tab).toString() == id) {
            return tab;
        }
    }
    return -1;
}

void Workspace::addTab(const ViewSpec& spec)
{
    const int tab = tabs_->addTab(View::tr(spec.title));
    tabs_->setTabData(tab, QString::fromLatin1(spec.id));
    tabs_->setTabVisible(tab, spec.id != std::string_view("plan")); // the bar's button leads to it
    if (isPermanent(spec)) {
        for (const QTabBar::ButtonPosition side : {QTabBar::LeftSide, QTabBar::RightSide}) {
            tabs_->setTabButton(tab, side, nullptr);
        }
    }
}

bool Workspace::isPermanent(const ViewSpec& spec) const
{
    return spec.hasTab ? spec.hasTab(*document_) : spec.place == ViewPlace::Page;
}

bool Workspace::canShow(const QString& id) const
{
    return findPage(id, *document_) != nullptr;
}

void Workspace::rebuildTabs()
{
    QSignalBlocker quiet(tabs_);
    const QString before = canShow(wanted_) ? wanted_ : page_;
    if (canShow(wanted_) || !document_->isLogDir()) { // a page of a partition waits until one is opened
        wanted_.clear();
    }
    QStringList wereOpen;
    while (tabs_->count() > 0) {
        // A tab without a cross was not opened by the user, and goes with its subject.
        const bool hasCross =
            tabs_->tabButton(0, QTabBar::LeftSide) != nullptr || tabs_->tabButton(0, QTabBar::RightSide) != nullptr;
        if (hasCross) {
            wereOpen << tabs_->tabData(0).toString();
        }
        tabs_->removeTab(0);
    }
    refreshTabs();
    for (const QString& id : wereOpen) {
        if (!page_.isEmpty() && tabOf(id) < 0 && findPage(id, *document_) == findView(id)) {
            addTab(*findView(id));
        }
    }
    quiet.unblock();
    timeline_->setVisible(isTimelineShown());
    page_.clear();
    if (canShow(before)) {
        showPage(before);
    } else if (tabs_->count() > 0) {
        showTab(0);
    } else {
        refreshState();
        emit pageChanged(page_);
    }
}

/// The replicas that were asked of a case are those of its worst partition.
void Workspace::openForWantedPage()
{
    const auto result = context_->checks.assessment();
    if (wanted_ != u"replicas" || !document_->isLogDir() || document_->stage() != Document::Stage::Ready ||
        result == nullptr || document_->caseMap().replicas.empty()) {
        return;
    }
    const CaseMap& map = document_->caseMap();
    const auto worst = std::ranges::find_if(
        result->findings, [&map](const core::Finding& finding) { return map.find(finding.partition()) != nullptr; });
    document_->openPartition(
        decodedName((worst != result->findings.end() ? worst->partition() : map.replicas.front().dir)));
}

void Workspace::showOpeningPage()
{
    if (!choosesPage_ || document_->partition() == nullptr) {
        return;
    }
    constexpr int kTimeToAimMs = 500;
    if (page_ == u"log" && underMouse() && sinceGlance_.hasExpired(kTimeToAimMs)) { // the user may be about to click
        choosesPage_ = false;
        return;
    }
    if (const QString opening = openingPageOf(*document_); opening != page_) {
        const bool hadFocus = isAncestorOf(window()->focusWidget());
        page_.clear(); // so that Back does not lead to the page that is left
        showPage(opening);
        selectFirst();
        if (hadFocus) {
            focusPage();
        }
    }
    choosesPage_ = !context_->checks.isAssessed();
}

void Workspace::showTab(int tab)
{
    if (tab >= 0) {
        showPage(tabs_->tabData(tab).toString());
    }
}

void Workspace::showPage(const QString& wanted)
{
    choosesPage_ = false;
    if (!document_->hasGlance()) {
        wanted_ = wanted;
        return;
    }
    if (!canShow(wanted)) {
        return;
    }
    const ViewSpec& spec = *findPage(wanted, *document_);
    const QString id = QString::fromLatin1(spec.id);
    if (tabOf(id) < 0) {
        const QSignalBlocker quiet(tabs_);
        addTab(spec);
    }
    if (document_->isLogDir()) {
        makeView(*findView(QStringLiteral("overview"))); // it follows the check, whichever page is shown
    }
    View* view = makeView(spec);
    if (wanted == QLatin1String(spec.formerId) || wanted == u"compaction") { // Size has replaced two pages
        view->showFormerPage(true);
    }
    if (auto* const records = qobject_cast<LogView*>(view); records != nullptr && leadsToBytesMode(wanted)) {
        records->showBytes();
    } else if (records != nullptr && wanted == u"latest") {
        records->showLatestPerKey();
    }
    if (tabs_->currentIndex() != tabOf(id)) {
        const QSignalBlocker quiet(tabs_);
        tabs_->setCurrentIndex(tabOf(id));
    }
    stack_->setCurrentWidget(document_->stage() == Document::Stage::Failed ? static_cast<QWidget*>(state_) : view);
    if (page_ == id) {
        return;
    }
    selection_->setPage(id, !page_.isEmpty());
    previousPage_ = page_.isEmpty() ? previousPage_ : page_;
    page_ = id;
    static_cast<TimelineView*>(timeline_)->takePage();
    timeline_->setVisible(isTimelineShown());
    emit pageChanged(page_);
}

View* Workspace::makeView(const ViewSpec& spec)
{
    View*& view = views_[QString::fromLatin1(spec.id)];
    if (view == nullptr) {
        view = spec.make(*context_, stack_);
        stack_->addWidget(view);
        if (auto* const records = qobject_cast<LogView*>(view)) {
            adoptRecordsPage(*records);
        }
    }
    return view;
}

/// The filter bar spans the list and the pane beside it, and Fields leads to a key's records and to the mode Bytes.
void Workspace::adoptRecordsPage(LogView& records)
{
    auto* const column = static_cast<QBoxLayout*>(layout());
    column->insertWidget(column->indexOf(paneArea_), records.filterBar());
    records.filterBar()->hide(); // the page shows it along with itself

    auto* const fields = static_cast<FieldsPanel*>(paneArea_->panel(QStringLiteral("fields")));
    connect(&records, &LogView::earlierRecordsOffered, fields, &FieldsPanel::setKeyLinkText);
    connect(fields->keyLink(), &LinkButton::clicked, &records, &LogView::showEarlierRecords);

    LinkButton* const link = fields->bytesLink();
    connect(link, &LinkButton::clicked, &records, &LogView::showBytes);
    connect(this, &Workspace::pageChanged, &records,
            [this, link] { link->setVisible(page_ == u"log" && !showsBytesMode()); });

    // Bytes has other panels than the list.
    connect(&records, &LogView::modeChanged, this, [this] { emit pageChanged(page_); });
}

void Workspace::focusPage()
{
    QWidget* page = stack_->currentWidget();
    if (page->focusProxy() != nullptr || page->focusPolicy() != Qt::NoFocus) {
        page->setFocus(Qt::OtherFocusReason);
    }
}

void Workspace::closePage(const QString& id)
{
    const ViewSpec* spec = findView(id);
    const int tab = tabOf(id);
    if (spec == nullptr || isPermanent(*spec) || tab < 0) {
        return;
    }
    const bool current = page_ == id;
    QSignalBlocker quiet(tabs_);
    tabs_->removeTab(tab);
    quiet.unblock();
    if (current && tabs_->count() > 0) {
        showTab(std::max(0, tabOf(previousPage_)));
    }
    if (View* view = views_.take(id)) {
        view->deleteLater();
    }
}

void Workspace::refreshState()
{
    if (const auto merged = document_->mergedResults()) {
        state_->setState(summaryOfResults(*merged), tr("Report…"));
        stack_->setCurrentWidget(state_);
        return;
    }
    if (document_->stage() == Document::Stage::Failed) {
        state_->setState(document_->failure(), tr("Try again"));
        stack_->setCurrentWidget(state_);
        return;
    }
    if (!document_->hasGlance()) {
        state_->setState(tr("Opening %1").arg(document_->placePath()), {});
        stack_->setCurrentWidget(state_);
    } else if (page_.isEmpty()) {
        state_->setState(tr("%1 is a top-level file of a log directory.").arg(document_->placePath()), {});
        stack_->setCurrentWidget(state_);
    } else if (stack_->currentWidget() == state_) {
        stack_->setCurrentWidget(views_.value(page_));
    }
}

/// A tab that the check calls for comes last, so that no other moves away under the pointer.
void Workspace::refreshTabs()
{
    if (!document_->hasGlance()) {
        return;
    }
    const QSignalBlocker quiet(tabs_);
    for (const ViewSpec& spec : allViews()) {
        const QString id = QString::fromLatin1(spec.id);
        if (tabOf(id) < 0 && findPage(id, *document_) == &spec && isPermanent(spec)) {
            addTab(spec);
        }
        const QString title = View::tr(spec.ownTitle ? spec.ownTitle(*document_) : spec.title);
        if (const int tab = tabOf(id); tab >= 0 && tabs_->tabText(tab) != title) {
            tabs_->setTabText(tab, title);
        }
    }
}

void Workspace::selectFirst()
{
    if (document_->partition() == nullptr || selection_->current() != chosenByUs_) {
        return;
    }
    navigator_->goToStart();
    Selection start = selection_->current();
    if (page_ == u"log" && start.finding.isEmpty() && start.offset) { // the first record instead of its batch
        start.batch.reset();
        selection_->replace(start, navigator_.get());
    }
    chosenByUs_ = selection_->current();
}

void Workspace::setTimelineFull(bool full)
{
    timelineFull_ = full;
    static_cast<TimelineView*>(timeline_)->setExpanded(full);
}

bool Workspace::showsBytesMode() const
{
    const auto* const records = qobject_cast<const LogView*>(views_.value(page_));
    return records != nullptr && records->showsBytes();
}

bool Workspace::leadsToBytesMode(const QString& id) const
{
    // A field that is activated in the Fields panel wants the bytes next to that panel.
    const bool isFromFields = paneArea_->panel(QStringLiteral("fields"))->isAncestorOf(window()->focusWidget());
    return id == u"bytes" && !isFromFields && ByteRowsPage::canShow(selection_->current(), *document_);
}

bool Workspace::isTimelineShown() const
{
    // With large text on a small screen, the timeline would leave no room for a single record or problem.
    constexpr int kHeightForTimelineAndRecords = 450;
    if ((page_ == u"log" || page_ == u"health") && window()->height() < scaled(kHeightForTimelineAndRecords)) {
        return false;
    }

    if (document_->isLogDir()) {
        return page_ == u"log" && isWholeTopicInView(*document_);
    }
    const ViewSpec* spec = findView(page_);
    return document_->partition() != nullptr && !isLoneIndex(*document_) &&
           (spec == nullptr || spec->place == ViewPlace::Page || spec->keepsTimeline) &&
           page_ != u"replicas"; // which has a row for each broker
}

bool Workspace::isLoaded() const
{
    const Document::Stage stage = document_->stage();
    if (stage == Document::Stage::Failed) {
        return true;
    }
    const View* view = views_.value(page_);
    return context_->checks.isAssessed() && !document_->starts().isPredicting() && (view == nullptr || view->isLoaded()) &&
           (!isTimelineShown() || timeline_->isLoaded()) && paneArea_->counts().isLoaded();
}

} // namespace ui
