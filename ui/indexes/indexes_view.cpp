#include "ui/indexes/indexes_view.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QMenu>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>

#include <algorithm>

#include "core/broker/fetch/effect_text.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/analysis/sheet_parts.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/preferences.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/indexes/index_chart.h"
#include "ui/indexes/index_diagram.h"
#include "ui/indexes/index_health_panel.h"
#include "ui/indexes/index_lookup.h"
#include "ui/indexes/indexes_table.h"
#include "ui/widgets/answer_line.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fold_row.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

using core::IndexFile;

constexpr int kLeastBelowChart = 110;
constexpr int kNarrowWidth = 1340;
constexpr int kTightWidth = 700; // beside the health panel

IndexesView::IndexesView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , page_(newScrollArea(this, new QWidget))
    , area_(newScrollArea(page_->widget(), new QWidget))
    , state_(new StatePage(page_->widget()))
    , chart_(new IndexChart(context, page_->widget()))
    , header_(new SectionHeader(area_->widget()))
    , lookup_(new IndexLookup(context, header_))
    , diagram_(new IndexDiagram(area_->widget()))
    , effect_(new AnswerLine(area_->widget()))
    , aside_(new ElidedLabel(effect_))
    , files_(new ChoiceButtons(3, header_))
    , fold_(new FoldRow(area_->widget()))
    , table_(new RowTable(area_->widget()))
    , model_(new IndexEntriesModel(context.document, this))
    , panel_(new IndexHealthPanel(context, page_->widget()))
{
    page_->setObjectName(QStringLiteral("indexes.page"));
    area_->setObjectName(QStringLiteral("indexes.file"));
    files_->setObjectName(QStringLiteral("indexes.files"));
    table_->setObjectName(QStringLiteral("indexes.entries"));
    fold_->setObjectName(QStringLiteral("indexes.foldEntries"));
    table_->setModel(model_);
    table_->setItemDelegate(new RemarkDelegate(table_));
    header_->add(files_);
    header_->add(lookup_);
    effect_->setTinted();
    effect_->layout()->addWidget(aside_);
    // Only the entries scroll in a low window, so the chart and the Rebuild button stay in sight.
    layColumn(area_->widget(), {header_, diagram_, effect_, fold_, {table_, 1}})->addStretch();
    area_->setFocusPolicy(Qt::NoFocus);
    area_->setMinimumHeight(1);
    belowChart_ = layRow(nullptr, {{area_, 1}, panel_});
    layColumn(page_->widget(), {chart_, newRule(QFrame::HLine), {belowChart_, 1}, {state_, 1}});
    page_->widget()->setMinimumWidth(1);
    page_->setFocusPolicy(Qt::NoFocus);
    layColumn(this, {page_});
    state_->hide();
    // With the table as its focus proxy, the Tab key would skip everything above the table.
    setFocusPolicy(Qt::ClickFocus);
    onEvent(this, {QEvent::FocusIn}, [this] { (table_->isHidden() ? panel_->findChild<RowTable*>() : table_)->setFocus(); });
    connectParts();

    Document* const document = &context.document;
    // The end of a check changes much at once, and the rest of the window has its own work to do then.
    judgeSoon_.setSingleShot(true);
    judgeSoon_.setInterval(5);
    judgeSoon_.callOnTimeout(this, [this] {
        judgeAgain();
        emit loadedChanged();
    });
    connect(&ShownAccount::of(*document), &ShownAccount::absentChanged, &judgeSoon_, qOverload<>(&QTimer::start));
    connect(document, &Document::glanceReady, this, [this] { restart(core::Offset{INT64_MIN}); });
    connect(&Following::of(*document), &Following::logGrew, this,
            [this, document] { restart(document->partition()->segments.back().base); });
    connect(&context.checks, &Checks::findingsChanged, &judgeSoon_, qOverload<>(&QTimer::start));
    for (const auto signal : {&Document::stageChanged, &Document::settingsChanged}) {
        connect(document, signal, &judgeSoon_, qOverload<>(&QTimer::start));
    }
    connect(&context.selection, &SelectionModel::changed, this, [this](const Selection&, QObject* origin) {
        // What the window selects by itself after a reload must not move the page.
        const bool reloads = context_.document.sharedPartition() != partition_;
        if (origin != this && !reloads && !lookup_->isReading() && then_ == Then::Nothing) {
            follows_ = true;
            lookup_->clear();
            followSelection();
        }
    });
    connect(&context.pages, &Pages::lookupRequested, this, &IndexesView::lookUp);
    connect(&context.preferences, &Preferences::changed, this, &IndexesView::refresh); // the time zone
    afterRestyle(this, [this] {
        model_->retranslate();
        resizeEvent(nullptr); // the sizes depend on the font
    });
    restart(core::Offset{INT64_MIN});
}

void IndexesView::connectParts()
{
    const auto chooseFault = [this](std::size_t segment, IndexFile file) {
        choose(segment, focusOnFault(segment, file));
    };
    const auto chooseEntry = [this](std::size_t slot) { choose(row(), {focus_.file, slot}); };
    connect(chart_, &IndexChart::faultChosen, this, chooseFault);
    connect(chart_, &IndexChart::verdictsChanged, panel_, &IndexHealthPanel::setVerdicts);
    connect(panel_, &IndexHealthPanel::chosen, this, chooseFault);
    connect(files_, &ChoiceButtons::chose, this, [this](int number) {
        const IndexFile file = core::kIndexFiles.at(static_cast<std::size_t>(number));
        const core::IndexRow* const shown = diagram_->content().scene.focused();
        const bool nearby =
            shown != nullptr && file != IndexFile::TxnIndex && !health_->segments[row()].of(file).hasProblem();
        choose(row(), nearby ? core::IndexFocus{file, {}, shown->offset} : focusOnFault(row(), file));
    });
    connect(chart_, &IndexChart::offsetChosen, this, [this](core::Offset offset, IndexFile file) {
        if (health_ != nullptr) {
            choose(health_->rowOf(offset), {file, {}, offset});
        }
    });
    connect(diagram_, &IndexDiagram::entryChosen, this, chooseEntry);
    connect(diagram_, &IndexDiagram::batchChosen, this, &IndexesView::showBatch);
    connect(diagram_, &IndexDiagram::comparisonChosen, this, [this](std::size_t number) {
        const IndexDiagram::Content shown = diagram_->content();
        const std::vector<core::LookupFrame>& frames = shown.replay->frames;
        const auto first = std::ranges::find(frames, frames[shown.frame].search, &core::LookupFrame::search);
        lookup_->showFrame(static_cast<std::size_t>(first - frames.begin()) + number);
    });
    connect(table_, &RowTable::rowChosen, this,
            [chooseEntry](const QModelIndex& index) { chooseEntry(static_cast<std::size_t>(index.row())); });
    connect(fold_, &FoldRow::toggled, this, [this](bool isOpen) {
        wantsEntries_ = isOpen;
        resizeEvent(nullptr);
        table_->scrollTo(table_->currentIndex(), QAbstractItemView::PositionAtCenter);
    });
    connect(table_, &RowTable::rowEntered, this, &IndexesView::showBytes);
    lookup_->setShownTimes([this] { return chart_->shownTimes(); });
    connect(lookup_, &IndexLookup::changed, this, &IndexesView::followLookup);
    connect(lookup_, &IndexLookup::failed, this, [this](const QString& sentence) {
        effect_->setAnswer(sentence, Look::Info);
        aside_->hide();
        emit loadedChanged();
    });
    connect(chart_, &IndexChart::loadedChanged, this, &View::loadedChanged);
    connect(panel_, &IndexHealthPanel::loadedChanged, this, &View::loadedChanged);
    connect(model_, &IndexEntriesModel::loadedChanged, this, &View::loadedChanged);
    for (const int direction : {1, -1}) {
        new QShortcut(
            direction > 0 ? QKeySequence(Qt::Key_E) : QKeySequence(Qt::SHIFT | Qt::Key_E), this, this,
            [this, direction] { stepProblem(direction); }, Qt::WidgetWithChildrenShortcut);
    }
}

void IndexesView::addRareActions(QMenu& more)
{
    if (health_ == nullptr || !base_) {
        return;
    }
    more.addAction(tr("Show the Entry's Bytes"), this, &IndexesView::showBytes)
        ->setEnabled(health_->segments[row()].of(focus_.file).exists);
    if (const core::IndexRow* const entry = diagram_->content().scene.focused();
        entry != nullptr && (entry->batch || entry->right)) {
        const core::BatchHeader batch(entry->batch ? *entry->batch : *entry->right);
        more.addAction(tr("Show the Entry's Batch"), this, [this, batch] { showBatch(batch); });
    }
    more.addAction(tr("Next Index Problem"), this, [this] { stepProblem(1); })->setEnabled(nextProblem(1).has_value());
    more.addAction(tr("Previous Index Problem"), this, [this] { stepProblem(-1); })
        ->setEnabled(nextProblem(-1).has_value());
}

void IndexesView::showBytes()
{
    if (const core::IndexRow* const shown = diagram_->content().scene.focused()) {
        choose(row(), {focus_.file, reading_ ? focus_.slot : shown->slot});
    }
    context_.pages.show(QStringLiteral("bytes"));
}

bool IndexesView::isLoaded() const
{
    return !reading_ && !naming_ && !lookup_->isReading() && chart_->isLoaded() && model_->isLoaded() &&
           panel_->isLoaded() && !judgeSoon_.isActive() && !judging_;
}

void IndexesView::showEvent(QShowEvent*)
{
    if (stale_ || judgeSoon_.isActive()) {
        judge();
    } else if (health_ != nullptr) {
        chart_->setHealth(health_);
        followSelection();
    }
}

void IndexesView::showOnly(Parts parts)
{
    parts_ = parts;
    belowChart_->setDirection(QBoxLayout::TopToBottom);
    table_->setVisible(parts == Parts::Entries);
    fold_->hide();
}

/// The chart gets what the diagram and the entries leave. A lookup takes its room from the entries, or from their fold.
void IndexesView::shareHeight()
{
    constexpr int kLookupDiagram = 156;
    if (parts_ != Parts::All) {
        chart_->setFixedHeight(height() * 3 / 5);
        diagram_->setFixedHeight(scaled(parts_ == Parts::Entries ? 210 : kLookupDiagram));
        return;
    }

    const bool isHigh = height() >= scaled(620);
    const bool showsEntries = wantsEntries_.value_or(isHigh);
    const bool looksUp = lookup_->replay() != nullptr;
    const QSignalBlocker notByUser(fold_);
    fold_->setChecked(showsEntries);
    fold_->setVisible(showsEntries || !looksUp);
    table_->setVisible(showsEntries);

    constexpr int kBars = 96; // the header, the answer and the fold
    constexpr int kColumnTitles = 27;
    const int diagram = scaled(isHigh ? 134 : 122);
    const int entries = showsEntries ? scaled(kColumnTitles) + 4 * table_->verticalHeader()->defaultSectionSize() : 0;
    const int leastChart = scaled(height() < scaled(360) ? 124 : 140);
    const bool scrollsAnyway = height() - leastChart < scaled(kLeastBelowChart);
    const int spare = scrollsAnyway ? scaled(250) : height() - diagram - scaled(kBars) - entries;
    chart_->setFixedHeight(std::clamp(spare, leastChart, scaled(380)));
    diagram_->setFixedHeight(looksUp ? scaled(kLookupDiagram) : diagram);
}

void IndexesView::resizeEvent(QResizeEvent*)
{
    shareHeight();
    panel_->setFixedWidth(std::clamp(std::min(width() - scaled(600), std::max(width() * 35 / 100, scaled(480))),
                                     scaled(300), scaled(540)));
    table_->setMinimumHeight(scaled(72));
    fitPage();
    refresh();
}

/// With large text, the chart alone can fill the page. The other parts then keep a usable size, and the page scrolls.
void IndexesView::fitPage()
{
    const bool scrolls = parts_ == Parts::All && height() - chart_->height() < scaled(kLeastBelowChart);
    const bool isStacked = parts_ != Parts::All || (scrolls && width() < scaled(860));
    belowChart_->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    panel_->setCompact((height() < scaled(360) && !scrolls) || parts_ != Parts::All);
    if (isStacked) {
        panel_->setMinimumWidth(1);
        panel_->setMaximumWidth(QWIDGETSIZE_MAX);
    }

    const int fileHeight = scaled(table_->isHidden() ? 230 : 380); // the diagram with its header, answer and entries
    const int panelHeight = isStacked ? scaled(360) : 0;
    area_->setMinimumHeight(scrolls ? fileHeight : 1);
    area_->setMaximumHeight(scrolls ? fileHeight : QWIDGETSIZE_MAX);
    page_->widget()->setFixedHeight(scrolls ? chart_->height() + fileHeight + panelHeight : height());
    page_->setVerticalScrollBarPolicy(scrolls ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
}

void IndexesView::restart(core::Offset changedFrom)
{
    const auto before = std::exchange(partition_, context_.document.sharedPartition());
    const bool reloaded = changedFrom.value == INT64_MIN;
    const auto pathOf = [](const core::PartitionDir& replica) { return replica.directory->displayPath(replica.dir); };
    if (before == nullptr || partition_ == nullptr || pathOf(*before) != pathOf(*partition_) ||
        (reloaded && !isVisible())) {
        base_.reset();
        lookup_->clear();
    }
    const bool stays = reloaded && base_; // so that a rebuilt entry heals where it is
    follows_ = !base_ || (follows_ && !stays);
    reading_ = naming_ = false;
    then_ = stays ? Then::Select : Then::Nothing;
    health_.reset();
    chart_->forget(changedFrom);
    panel_->forgetFile();
    model_->setFile({}, focus_.file);
    if (reloaded) {
        lookup_->askAgain();
    }
    judge();
}

void IndexesView::judge()
{
    Document& document = context_.document;
    judgeSoon_.stop();
    judging_ = false;
    stale_ = !isVisible() || document.partition() == nullptr;
    if (stale_) {
        return;
    }
    takeJudged(core::indexHealth(*document.partition(), document.glance().segments, document.glance().logEnd,
                                 context_.checks.findings()));
}

/// Sorting thousands of findings by file takes longer than a frame, so the page keeps what it shows meanwhile.
void IndexesView::judgeAgain()
{
    constexpr std::size_t kManyFindings = 200;
    Document& document = context_.document;
    if (health_ == nullptr || !isVisible() || document.partition() == nullptr ||
        Checks::of(document).findings().size() < kManyFindings) {
        judge();
        return;
    }

    using Judged = std::shared_ptr<core::IndexHealth>;
    judging_ = true;
    Jobs::of(document).run<Judged>(
        this, QStringLiteral("indexHealth"), {},
        [partition = document.sharedPartition(), segments = document.glance().segments, end = document.glance().logEnd,
         findings = std::make_shared<const std::vector<core::Finding>>(Checks::of(document).findings())](
            const core::RunContext&) -> core::Result<Judged> {
            return std::make_shared<core::IndexHealth>(core::indexHealth(*partition, segments, end, *findings));
        },
        [this](const core::Result<Judged>& judged) {
            if (std::exchange(judging_, false) && judged && context_.document.partition() != nullptr) {
                takeJudged(std::move(*judged.value()));
            }
            emit loadedChanged();
        });
}

void IndexesView::takeJudged(core::IndexHealth health)
{
    Document& document = context_.document;
    if (const ShownAccount& shown = ShownAccount::of(document); shown.account() != nullptr) {
        health.holes.clear(); // the account also has those that are explained, and the timeline's words for them
        const core::PartPhrases phrases(*shown.account());
        for (const AbsentRange& range : shown.absent()) {
            const core::Text count = phrases.of(sumPartOf(*shown.account(), range));
            health.holes.push_back({{range.from}, {range.to}, count, range.fate.isLoss()});
        }
    }
    const bool alone = document.partition()->segments.empty();
    if (alone) {
        core::listIndexesWithoutLog(health, *document.partition());
    }
    for (QWidget* const part : std::initializer_list<QWidget*>{chart_, area_, panel_}) {
        const bool wanted = part == chart_  ? parts_ == Parts::All || parts_ == Parts::ChartAndFiles
                            : part == area_ ? parts_ != Parts::ChartAndFiles
                                            : parts_ != Parts::Entries;
        part->setVisible(wanted && !health.segments.empty() && (part != chart_ || !alone));
    }
    diagram_->setVisible(!alone);
    state_->setVisible(health.segments.empty());
    state_->setState(tr("There are no segments, and therefore no indexes."), {});
    if (health.segments.empty()) {
        then_ = Then::Nothing;
        return;
    }
    present(std::make_shared<const core::IndexHealth>(std::move(health)));
}

void IndexesView::present(std::shared_ptr<const core::IndexHealth> health)
{
    Document& document = context_.document;
    naming_ = document.stage() == Document::Stage::Ready &&
              std::ranges::any_of(health->segments, [](const auto& each) { return each.files.front().wrong > 1; });
    if (naming_) {
        Jobs::of(document).run<core::IndexHealth>(
            this, QStringLiteral("copies"), {},
            [health,
             partition = document.sharedPartition()](const core::RunContext&) -> core::Result<core::IndexHealth> {
                core::IndexHealth named = *health;
                core::nameCopiedIndexes(named, *partition);
                return named;
            },
            [this](const core::Result<core::IndexHealth>& named) {
                if (std::exchange(naming_, false) && named) {
                    adoptHealth(std::make_shared<const core::IndexHealth>(named.value()));
                }
            });
    }
    adoptHealth(std::move(health));
}

void IndexesView::adoptHealth(std::shared_ptr<const core::IndexHealth> health)
{
    health_ = std::move(health);
    chart_->setHealth(health_);
    panel_->setHealth(health_);
    if (follows_ || !base_) {
        follows_ = true;
        followSelection();
    } else {
        const bool placed = focus_.slot || focus_.offset || lookup_->replay() != nullptr;
        open(row(), placed ? focus_ : focusOnFault(row(), focus_.file), then_);
    }
}

void IndexesView::followSelection()
{
    if (health_ == nullptr || !follows_ || !isVisible()) {
        return;
    }
    if (lookup_->replay() != nullptr) { // it ended while the page was hidden
        base_ = health_->segments.front().base;
        followLookup();
        return;
    }
    const Selection& selection = context_.selection.current();
    const std::optional<core::Offset> place = selection.segment ? selection.segment : selection.offset;
    const std::optional<IndexFile> file = core::indexFileOf(selection.file.toStdString());
    std::size_t segment = place ? health_->rowOf(*place) : base_ ? row() : health_->segments.size() - 1;
    const auto worstOf = [this](std::size_t each) {
        const core::IndexFileHealth& worst = health_->segments[each].of(health_->segments[each].worstFile());
        return worst.hasProblem() ? worst.worst()->finding.severity : core::Severity::Info;
    };
    if (file) {
        const std::size_t slot = selection.pos / core::entryBytesOf(*file);
        const bool atEntry = slot < health_->segments[segment].of(*file).entries && (selection.length > 0 || slot > 0);
        open(segment, atEntry ? core::IndexFocus{*file, slot} : focusOnFault(segment, *file), Then::Nothing);
    } else if (health_->faulty > 0 && (!selection.finding.isEmpty() || !place)) {
        // A finding about something else says nothing of which index matters.
        for (std::size_t each = 0; each < health_->segments.size(); ++each) {
            segment = worstOf(each) < worstOf(segment) ? each : segment;
        }
        open(segment, focusOnFault(segment, health_->segments[segment].worstFile()), Then::Nothing);
    } else {
        const IndexFile kept = focus_.file == IndexFile::TxnIndex ? IndexFile::OffsetIndex : focus_.file;
        const bool inside = selection.offset > health_->segments[segment].base;
        open(segment,
             inside ? core::IndexFocus{kept, {}, selection.offset}
                    : focusOnFault(segment, health_->segments[segment].worstFile()),
             Then::Nothing);
    }
}

void IndexesView::lookUp(const GoTarget& target)
{
    const std::optional<core::Offset> selected = context_.selection.current().offset;
    lookup_->ask(target == GoTarget{} && selected ? GoTarget{GoTarget::Kind::Offset, selected->value} : target);
    lookup_->focus();
    page_->verticalScrollBar()->setValue(area_->y());
}

void IndexesView::followLookup()
{
    const std::shared_ptr<const core::LookupReplay> replay = lookup_->replay();
    if (health_ == nullptr || !base_) {
        return;
    }
    if (replay == nullptr) {
        open(row(), {focus_.file, focus_.slot}, Then::Nothing);
        return;
    }
    const core::LookupFrame& frame = replay->frames.at(lookup_->frame());
    const core::LookupStep& step = replay->result.steps.at(frame.search.value_or(frame.step));
    core::IndexFocus focus{step.kind == core::LookupStep::Kind::TimeIndex ? IndexFile::TimeIndex
                                                                          : IndexFile::OffsetIndex};
    if (frame.search) {
        focus.slot = frame.comparison ? step.slots.at(*frame.comparison).slot : step.taken;
    }
    for (const std::optional<core::RecordPlace>& place : {replay->result.truth, replay->result.broker}) {
        if (place && place->segment == step.segment && !frame.comparison) {
            focus.batches.push_back(place->batch);
        }
    }
    follows_ = false;
    const bool isAnswer = lookup_->frame() + 1 == replay->frames.size() && !lookup_->isReading();
    open(step.segment ? health_->rowOf(*step.segment) : row(), std::move(focus),
         isAnswer ? Then::Select : Then::Nothing);
}

core::IndexFocus IndexesView::focusOnFault(std::size_t segment, IndexFile file) const
{
    const core::IndexFileHealth& state = health_->segments.at(segment).of(file);
    if (state.worst() != nullptr && state.worst()->isCutOff() && state.entries > 0) {
        return {file, state.entries - 1};
    }
    const std::optional<std::size_t> slot = state.worst() == nullptr ? std::nullopt : state.worst()->firstFrom(0);
    return {file, slot || state.entries == 0 ? slot : std::optional<std::size_t>(0)};
}

void IndexesView::choose(std::size_t segment, core::IndexFocus focus)
{
    follows_ = false;
    lookup_->clear();
    open(segment, std::move(focus), Then::Select);
}

void IndexesView::open(std::size_t segment, core::IndexFocus focus, Then then)
{
    if (context_.document.partition() == nullptr) {
        return;
    }
    const std::shared_ptr<const core::SegmentIndexHealth> shown(health_, &health_->segments.at(segment));
    base_ = shown->base;
    focus_ = std::move(focus);
    then_ = then;
    reading_ = true;
    model_->setFile(shown, focus_.file);
    panel_->showFile(segment, focus_.file);
    chart_->setChosen(segment, focus_.file);
    shareHeight();
    refresh();
    context_.jobs.run<core::IndexScene>(
        this, QStringLiteral("scene"), {},
        [partition = context_.document.sharedPartition(), shown, focus = focus_](const core::RunContext& run) {
            return core::readIndexScene(*partition, *shown, focus, run);
        },
        [this, shown, replay = lookup_->replay(),
         frame = lookup_->frame()](const core::Result<core::IndexScene>& scene) {
            reading_ = false;
            const bool selects = std::exchange(then_, Then::Nothing) == Then::Select;
            std::vector<core::Finding> corrupt;
            std::ranges::copy_if(context_.checks.findings(), std::back_inserter(corrupt), [&](const auto& each) {
                return each.segment == shown->base && each.has(core::Trait::CorruptLog | core::Trait::CorruptHeader);
            });
            const std::vector<FileMark> marks =
                corrupt.empty() ? std::vector<FileMark>()
                                : marksIn(corrupt, decodedName(corrupt.front().dir), decodedName(corrupt.front().file));
            diagram_->setContent(scene ? IndexDiagram::Content{shown, scene.value(), replay, frame, marks}
                                       : IndexDiagram::Content{});
            if (scene && health_ != nullptr) {
                focus_.slot = scene.value().slot;
                table_->showRow(focus_.slot && std::cmp_less(*focus_.slot, model_->rowCount())
                                    ? static_cast<int>(*focus_.slot)
                                    : -1);
                refresh();
                if (selects && context_.document.partition() != nullptr) {
                    selectShown();
                }
            } else if (!scene) {
                effect_->setAnswer(tr("Can't read the indexes of segment %1: %2.")
                                       .arg(formatSegment(shown->base.value), localized(scene.error().message())),
                                   Look::Info);
            }
            emit loadedChanged();
        });
}

/// The record that a lookup found, or else the entry, or else the file.
void IndexesView::selectShown()
{
    const IndexDiagram::Content& shown = diagram_->content();
    const core::PartitionDir& partition = *context_.document.partition();
    const core::IndexRow* const entry = shown.scene.focused();
    const core::IndexFileHealth& file = shown.segment->of(focus_.file);
    const std::size_t bytes = core::entryBytesOf(focus_.file);
    Selection next{.dir = decodedName(partition.dir),
                   .file =
                       decodedName(core::segmentFileName(*base_, file.exists ? core::suffixOf(focus_.file) : ".log")),
                   .segment = base_,
                   .pos = entry == nullptr ? 0 : entry->slot * bytes,
                   .length = entry == nullptr ? 0 : bytes,
                   .offset = entry == nullptr ? focus_.offset : offsetToSelect(*entry)};
    if (shown.replay != nullptr && shown.replay->result.broker && !shown.replay->result.indexWrong) {
        next = selectionOf(*shown.replay->result.broker, partition, partition.dir);
    } else if (entry == nullptr && !focus_.offset && file.worst() != nullptr) {
        next = selectionOf(file.worst()->finding);
    }
    context_.selection.select(next, this);
}

/// The entry before a stall has the last offset of a batch, whereas the chart names a record inside that batch.
core::Offset IndexesView::offsetToSelect(const core::IndexRow& entry) const
{
    if (focus_.file == IndexFile::TimeIndex && entry.batch) {
        for (const core::IndexPicture::Stall& stall : chart_->picture().stalls) {
            if (stall.note.from >= entry.batch->baseOffset && stall.note.from <= entry.offset) {
                return stall.note.from;
            }
        }
    }
    return entry.offset;
}

void IndexesView::showBatch(const core::BatchHeader& batch)
{
    if (const core::PartitionDir* const partition = context_.document.partition()) {
        const core::RecordPlace place{.segment = diagram_->content().segment->base,
                                      .batch = batch,
                                      .offset = batch.baseOffset,
                                      .isRecord = false};
        follows_ = false;
        context_.selection.select(selectionOf(place, *partition, partition->dir), this);
        context_.pages.show(QStringLiteral("log"));
    }
}

/// The next entry with a problem in this file, or else the next file with one. Where most entries are wrong, only the
/// file counts.
std::optional<IndexesView::Problem> IndexesView::nextProblem(int direction) const
{
    if (health_ == nullptr || !base_) {
        return std::nullopt;
    }
    const std::size_t kinds = core::kIndexFiles.size();
    const std::size_t here = row() * kinds + static_cast<std::size_t>(focus_.file);
    for (std::size_t at = here; at < health_->segments.size() * kinds; at += static_cast<std::size_t>(direction)) {
        const IndexFile kind = core::kIndexFiles.at(at % kinds);
        const core::IndexFileHealth& file = health_->segments[at / kinds].of(kind);
        const bool mostly = file.wrong > file.entries / 2;
        const auto slot = at != here                                  ? file.nextProblem({}, mostly ? 1 : direction)
                          : mostly || (!focus_.slot && direction < 0) ? std::nullopt
                                                                      : file.nextProblem(focus_.slot, direction);
        if (slot || (at != here && file.hasProblem())) {
            return Problem{at / kinds, kind, slot};
        }
    }
    return std::nullopt;
}

void IndexesView::stepProblem(int direction)
{
    if (const std::optional<Problem> next = nextProblem(direction)) {
        choose(next->row, next->slot ? core::IndexFocus{next->file, next->slot} : focusOnFault(next->row, next->file));
    }
}

void IndexesView::showEffect()
{
    const IndexDiagram::Content& shown = diagram_->content();
    const core::IndexFileHealth& file = shown.segment->of(shown.scene.file);
    const core::IndexRow* const entry = shown.scene.focused();
    const core::IndexFault* const own = entry == nullptr ? nullptr : file.faultOf(entry->slot);
    const bool wrong = own != nullptr && own->isWrong();
    const core::IndexFault* const fault =
        own != nullptr                                                                  ? own
        : file.worst() != nullptr && file.worst()->kind == core::IndexFault::Kind::File ? file.worst()
                                                                                        : nullptr;
    std::optional<Look> look =
        fault == nullptr ? std::nullopt : std::optional(lookOf(fault->finding.severity, fault->finding.harmless));
    std::vector<core::Text> texts = {fault != nullptr && !wrong ? fault->finding.sentence
                                     : entry != nullptr         ? entry->effect
                                                                : core::Text()};
    const bool isSlow =
        own != nullptr && own->kind == core::IndexFault::Kind::Gap && own->isProblem() && shown.replay == nullptr;
    if (isSlow && own->finding.consumers != nullptr) {
        const core::FetchEffect* const slow = own->finding.consumers->first(core::FetchEffect::Kind::Slow);
        texts.front() = slow != nullptr && slow->contains(entry->offset) ? core::effectSentence(*slow) : texts.front();
    }
    if (shown.replay != nullptr && shown.frame + 1 < shown.replay->frames.size()) {
        texts = {shown.replay->frames[shown.frame].text};
        look.reset();
    } else if (shown.replay != nullptr && !(wrong && shown.replay->result.indexWrong)) {
        texts = shown.replay->answer;
        look = lookOf(shown.replay->tone);
    }
    QStringList sentences;
    for (const core::Text& text : texts) {
        sentences << localized(text);
    }
    const bool intact = wrong && (entry->batch || entry->right) && texts.front() == entry->effect &&
                        !shown.segment->logFault && context_.checks.coverage().isComplete() &&
                        !core::anyLacksRecords(context_.checks.findings());
    aside_->setText(isSlow ? tr("Slow, but correct.") : tr("The log is intact."));
    aside_->setVisible((intact || isSlow) && width() >= scaled(kNarrowWidth));
    const QString otherwise = shown.scene.file != IndexFile::TxnIndex
                                  ? tr("No entry applies, so reading starts at position 0.")
                                  : tr("No aborted transaction is indexed here.");
    effect_->setAnswer(texts.front().empty() ? otherwise : sentences.join(u' '), look);
}

void IndexesView::refresh()
{
    // The diagram's own labels say the same, so the title goes before a control is cut off.
    const bool isTight = parts_ == Parts::All && width() - panel_->minimumWidth() < scaled(kTightWidth);
    files_->setVisible(!isTight || lookup_->replay() == nullptr); // a lookup chooses the file itself
    header_->setTexts(isTight ? QString() : tr("Index and log"),
                      base_ ? tr("segment %1").arg(formatSegment(base_->value)) : QString());
    diagram_->setAccessibleName(tr("Index compared with the log"));
    table_->setAccessibleName(tr("Index entries"));
    files_->setTexts({QStringLiteral(".index"), QStringLiteral(".timeindex"), QStringLiteral(".txnindex")});
    setQuiet(aside_, secondaryFont());
    if (health_ == nullptr || !base_) {
        return;
    }
    const core::SegmentIndexHealth& segment = health_->segments[row()];
    const core::IndexFileHealth& file = segment.of(focus_.file);
    fold_->setText(tr("%Ln entry(s) in this file", nullptr, pluralCount(file.entries)));
    files_->setChosen(static_cast<int>(focus_.file));
    const int offset = static_cast<int>(formatOffset(segment.end.value).size()) + 1;
    const int position = static_cast<int>(formatCount(segment.logBytes).size()) + 1;
    std::vector<int> widths = focus_.file == IndexFile::OffsetIndex ? std::vector{offset, position, 10, 0}
                              : focus_.file == IndexFile::TimeIndex ? std::vector{24, offset, 0}
                                                                    : std::vector{8, offset, offset, offset, 0};
    widths.insert(widths.begin(), {2, static_cast<int>(formatCount(file.entries).size()) + 1});
    table_->horizontalHeader()->setFixedHeight(scaled(27));
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Interactive); // another column stretches now
    table_->setWidths(widths);
    if (!reading_ && diagram_->content().segment != nullptr) {
        showEffect();
        diagram_->update();
    }
}

} // namespace ui
