// The diagram is drawn from the frame alone. Every other tab is one of the program's own views, and needs a Document:
//  1. showView() calls openFiles(), which opens the lab's files in memory, once for each frame;
//  2. when the document has its settings, select() goes to the bytes that the step is about;
//  3. buildViews() makes the widgets. They are thrown away with each change of tab, frame or text size.

#include "ui/lesson/lesson_stage.h"

#include <QCoreApplication>
#include <QEvent>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTabBar>

#include <algorithm>

#include "core/lab/lab_excerpt.h"
#include "ui/bytes/byte_rows_page.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/step_changes.h"
#include "ui/document/view.h"
#include "ui/indexes/indexes_view.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/size/size_view.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/scroll_area.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace ui {

namespace {

// The heights of the timeline: as a tab of its own, and above another view.
constexpr int kFullTimeline = 196;
constexpr int kSlimTimeline = 64;

QStringList labViewIds()
{
    return QString::fromUtf8(core::kLabViews).split(u'|');
}

/// The views that analyse the log, such as retention and health, follow the timeline in core::kLabViews.
bool isAnalysisView(const QString& id)
{
    return labViewIds().indexOf(id) > labViewIds().indexOf(u"timeline");
}

/// The parts of the Indexes page that a step is about, for presenter mode.
IndexesView::Parts indexPartsFor(const core::LabFocus& focus, bool hasLookup)
{
    if (hasLookup) {
        return IndexesView::Parts::Entries;
    }
    const bool isOnEntry = focus.file.ends_with("index") && focus.length > 0;
    return isOnEntry ? IndexesView::Parts::EntriesAndFiles : IndexesView::Parts::ChartAndFiles;
}

} // namespace

struct LessonStage::Opened {
    Opened(const LogDirAfter& files, ActionRegistry& actions, Preferences& preferences)
        : document(files, QString::fromStdString(files.dir))
        , context{document,
                  Jobs::of(document),
                  Checks::of(document),
                  Following::of(document),
                  selection,
                  actions,
                  preferences,
                  pages}
    {
    }

    SelectionModel selection;
    Pages pages;
    Document document;
    ViewContext context;
};

LessonStage::LessonStage(Preferences& preferences, QWidget* parent)
    : QWidget(parent)
    , preferences_(preferences)
    , actions_(new ActionRegistry(this))
    , tabs_(new QTabBar(this))
    , views_(new ScrollArea(this))
    , diagramArea_(new ScrollArea(this))
    , diagram_(new FileDiagram(this))
    , excerpt_(new QPlainTextEdit(this))
{
    auto* column = layColumn(this, {tabs_});
    for (QScrollArea* area : {views_, diagramArea_}) {
        area->setWidgetResizable(true);
        area->setFrameShape(QFrame::NoFrame);
        area->setFocusPolicy(Qt::NoFocus);
        // Both are visible only on the timeline's tab. The timeline then gets its maximum height, and the diagram the
        // rest.
        column->addWidget(area, area == views_ ? 100 : 1);
    }
    diagramArea_->setWidget(diagram_);
    onEvent(diagramArea_->viewport(), {QEvent::Resize}, [this] { diagram_->arrange(); });

    column->addWidget(excerpt_);
    excerpt_->setReadOnly(true);
    excerpt_->setLineWrapMode(QPlainTextEdit::NoWrap);
    excerpt_->setFocusPolicy(Qt::TabFocus);
    excerpt_->hide();
    tabs_->setExpanding(false);
    connect(
        this, &LessonStage::restyled, this, [this] { showView(view_); }, Qt::QueuedConnection);

    // The window has no document, so its own actions with these shortcuts are disabled.
    actions_->setState(/*document=*/true, /*partition=*/true, /*logDir=*/false);
    for (const ActionSpec& spec : allActions()) {
        if (QAction* action = actions_->action(QLatin1String(spec.id));
            action != nullptr && spec.needs != Needs::Nothing) {
            addAction(action);
        }
    }

    connect(
        tabs_, &QTabBar::currentChanged, this, [this](int tab) { showView(tabs_->tabData(tab).toString()); },
        Qt::QueuedConnection);
    connect(diagram_, &FileDiagram::bytesRequested, this, [this](const core::LabFocus& place, int node) {
        if (frame_->isPuzzle) {
            showExcerpt(place, node);
            return;
        }
        focus_ = place;
        select();
        showView(u"bytes"_s);
    });
    connect(
        diagram_, &FileDiagram::revealRequested, this,
        [this](const QRect& area) { diagramArea_->ensureVisible(0, area.center().y(), 0, area.height() / 2); },
        Qt::QueuedConnection);

    onEvent(this, {QEvent::LanguageChange}, [this] {
        actions_->retranslate();
        refreshTabs();
    });
    onEvent(this, {QEvent::FontChange}, [this] { emit restyled(); });
}

LessonStage::~LessonStage()
{
    delete views_; // they borrow the document
}

void LessonStage::offerViews(const QStringList& ids)
{
    offered_ = QStringList{u"diagram"_s, u"bytes"_s, u"log"_s, u"indexes"_s, u"timeline"_s} + ids;
    refreshTabs();
}

void LessonStage::refreshTabs()
{
    const QSignalBlocker silent(tabs_);
    while (tabs_->count() > 0) {
        tabs_->removeTab(0);
    }
    tabs_->setVisible(frame_ == nullptr || !frame_->isPuzzle);
    tabs_->setAccessibleName(tr("Views of the lab"));
    for (const QString& id : labViewIds()) {
        // A lookup is shown in the tab of the indexes. The diagram is no view, so it has no ViewSpec.
        if (const ViewSpec* spec = findView(id); (offered_.contains(id) && id != u"lookup") || id == view_) {
            const QString title =
                spec != nullptr ? QCoreApplication::translate("ui::View", spec->title) : tr("On disk");
            // Both are parts of the Size page.
            const QHash<QString, QString> parts = {{u"retention"_s, tr("Retention")},
                                                   {u"compaction"_s, tr("Compaction")}};
            const int tab = tabs_->addTab(parts.value(id, title));
            tabs_->setTabData(tab, id);
            tabs_->setCurrentIndex(id == view_ ? tab : tabs_->currentIndex());
        }
    }
}

void LessonStage::setFrame(const SharedFrame& frame, const SharedFrame& counterpart, const QString& id)
{
    if (frame != frame_) {
        delete views_->takeWidget();
        opened_.reset();
        frame_ = frame;
        focus_ = frame->focus;
        excerpt_->hide();
        diagram_->setFrame(frame, counterpart);
        showView(id);
    }
}

void LessonStage::showView(const QString& id)
{
    if (frame_ == nullptr || !labViewIds().contains(id)) {
        return;
    }

    // Without a segment the real views have nothing to show, and in a puzzle they would give the answer away.
    const bool empty = frame_->diagram.replicas.empty() || frame_->diagram.replicas.front().segments.empty();
    if (empty || frame_->isPuzzle) {
        view_ = u"diagram"_s;
    } else {
        view_ = id == u"lookup" ? u"indexes"_s : id;
    }
    refreshTabs();

    delete views_->takeWidget();
    views_->setVisible(view_ != u"diagram");
    views_->setMaximumHeight(view_ == u"timeline" ? scaled(kFullTimeline) : QWIDGETSIZE_MAX);
    diagramArea_->setVisible(view_ == u"diagram" || view_ == u"timeline");
    if (opened_ == nullptr && view_ != u"diagram") {
        openFiles();
    }
    buildViews();
}

void LessonStage::setPresenting(bool presenting)
{
    presenting_ = presenting;
    delete views_->takeWidget(); // they were made for another size of text
    diagram_->setLeastZoom(presenting ? 8 : 10);
    emit restyled();
}

void LessonStage::showExcerpt(core::LabFocus place, int node)
{
    // The lab numbers its brokers from 1.
    const core::LabFiles& files = frame_->lab.brokers().at(static_cast<std::size_t>(node - 1))->files;
    place.length = place.length > 0 ? place.length : files.size(place.file); // 0: the whole file
    QStringList lines;
    for (const core::LabExcerpt& excerpt : core::labExcerpts(files, place)) {
        lines << localized(excerpt.title);
        for (const std::string& line : core::excerptLines(excerpt)) {
            lines << QString::fromStdString(line);
        }
    }

    excerpt_->setAccessibleName(lines.value(0));
    excerpt_->setFont(fixedFont());
    excerpt_->setPlainText(lines.join(u'\n'));
    excerpt_->setFixedHeight(height() / 3);
    excerpt_->setVisible(!lines.isEmpty());
}

const core::DiagramCell* LessonStage::focusedBatch() const
{
    for (const core::DiagramReplica& replica : frame_->diagram.replicas) {
        for (const core::DiagramSegment& segment : replica.segments) {
            for (const core::DiagramCell& cell : segment.log.cells) {
                // The difference is unsigned, so a position before the cell is outside it as well.
                if (replica.node == frame_->lab.broker().node() && segment.live && segment.log.path == focus_.file &&
                    cell.batch && focus_.pos - cell.pos < cell.length) {
                    return &cell;
                }
            }
        }
    }
    return nullptr;
}

void LessonStage::openFiles()
{
    const core::LabBroker& broker = frame_->lab.broker();
    opened_ = std::make_unique<Opened>(LogDirAfter{broker.files.directory(), frame_->lab.focusedLog()->dir()},
                                       *actions_, preferences_);
    Document& document = opened_->document;
    document.setGivenSettings(broker.settings());
    document.setNow(broker.files.now());
    connect(
        &document, &Document::settingsReady, this,
        [this, release = broker.settings().release] {
            // Predict the startup for the Kafka version of the lab's broker.
            if (const std::optional<std::size_t> line = lineOfRelease(release)) {
                opened_->document.starts().setLine(*line);
            }
            select();
            buildViews();
        },
        Qt::SingleShotConnection);

    connect(&opened_->pages, &Pages::afterRequested, this, &LessonStage::afterRequested);
    connect(&opened_->pages, &Pages::fileWritten, this, &LessonStage::fileWritten);
    // Queued, because the view that asks is replaced.
    connect(&opened_->pages, &Pages::showRequested, this, &LessonStage::showView, Qt::QueuedConnection);
}

void LessonStage::select()
{
    if (opened_ == nullptr || !opened_->document.hasSettings()) {
        return;
    }
    const QString path = decodedName(focus_.file);
    Selection place{.dir = path.left(std::max<qsizetype>(path.indexOf(u'/'), 0)),
                    .file = path.section(u'/', -1),
                    .pos = focus_.pos,
                    .length = focus_.length};
    place.segment = core::parseFileName(place.file.toStdString()).base;
    // To show a compressed batch unpacked, select its first record.
    if (const core::DiagramCell* const cell = focusedBatch(); cell != nullptr && focus_.unpacks) {
        place = {.dir = place.dir, .file = place.file, .segment = place.segment, .batch = cell->pos, .record = 0};
    }
    opened_->selection.replace(place, this);
}

void LessonStage::buildViews()
{
    if (view_ == u"diagram" || !opened_->document.hasSettings()) {
        return;
    }

    auto* holder = new QWidget(this);
    setStepChanges(holder, &frame_->changes);
    auto* column = layColumn(holder, {});
    const auto add = [&](const QString& id) {
        View* const made = findView(id)->make(opened_->context, holder);
        if (QWidget* const title = made->titleBar()) {
            column->addWidget(title);
        }
        if (id == u"bytes") { // it shows more buttons when it is narrow, which must not widen it again
            made->setSizePolicy(QSizePolicy::Ignored, made->sizePolicy().verticalPolicy());
        }
        column->addWidget(made, 1);
        return made;
    };

    // The bytes of a log stand beside their fields. Those of other files have the fields below them.
    View* main = nullptr;
    if (view_ == u"bytes" && ByteRowsPage::canShow(opened_->selection.current(), opened_->document)) {
        auto* const rows = new ByteRowsPage(opened_->context, holder);
        rows->teachSelection();
        column->addWidget(rows, 1);
    } else {
        // The timeline marks the changed segments.
        if (!presenting_ && (view_ == u"indexes" || (isAnalysisView(view_) && !frame_->changes.files.empty()))) {
            add(u"timeline"_s)->setFixedHeight(scaled(kSlimTimeline));
        }
        main = add(view_);
        if (view_ == u"bytes") {
            add(u"fields"_s);
        }
    }
    if (auto* const indexes = qobject_cast<IndexesView*>(main); indexes != nullptr && presenting_) {
        indexes->showOnly(indexPartsFor(focus_, frame_->focus.lookup.has_value()));
    }
    if (auto* const size = qobject_cast<SizeView*>(main)) {
        size->hideContent();
    }
    for (QuickRebuild* const rebuild : holder->findChildren<QuickRebuild*>()) {
        rebuild->redirect([this] { emit rebuildRequested(); });
    }

    views_->setWidget(holder);
    holder->show();
    runLookup();
}

/// Enters the step's lookup, if it has one, into the Indexes page.
void LessonStage::runLookup()
{
    const core::LabFocus& asked = frame_->focus;
    if (view_ != u"indexes" || !asked.lookup) {
        return;
    }
    QWidget* const focused = window()->focusWidget(); // the lookup's field would swallow the presenter's keys
    emit opened_->pages.lookupRequested(
        {asked.lookupByTime ? GoTarget::Kind::Time : GoTarget::Kind::Offset, *asked.lookup});
    if (focused != nullptr) {
        focused->setFocus();
    }
}

bool LessonStage::isLoaded() const
{
    const bool read = opened_ == nullptr || (opened_->document.stage() >= Document::Stage::Ready &&
                                             Jobs::of(opened_->document).titled().empty());
    return read && std::ranges::all_of(views_->findChildren<View*>(), &View::isLoaded);
}

} // namespace ui
