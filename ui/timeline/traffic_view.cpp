#include "ui/timeline/traffic_view.h"

#include <QPushButton>

#include <algorithm>
#include <set>

#include "core/diagnosis/offsets/account.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/listed_query.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/preferences.h"
#include "ui/document/scope_records.h"
#include "ui/document/selection.h"
#include "ui/pins/pinning.h"
#include "ui/timeline/sign_legend.h"
#include "ui/timeline/traffic_painter.h"
#include "ui/timeline/zoom_controls.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kTrafficHeaderHeight = 30;
constexpr QSize kTrafficZoomButton(160, 24);
constexpr int kLowestBars = 44;
constexpr int kHighestBars = 140;
constexpr int kRoomOfLanes = 136;         // eight lanes have their usual height
constexpr int kRoomOfExpandedLanes = 336; // 24 lanes then have room for their names
constexpr std::size_t kMostEntriesOfEvents = 25;

/// Nothing unless the check has an account of each partition.
std::optional<TopicAmount> amountOfTopic(const TopicLog& log, const core::Assessment& assessment)
{
    std::set<std::string_view> uncounted;
    for (const TopicPartition& partition : log.partitions) {
        uncounted.insert(partition.dir);
    }

    std::int64_t offsets = 0;
    bool areRecords = true;
    for (const core::ReplicaAccount& replica : assessment.accounts) {
        if (uncounted.erase(replica.name) > 0) {
            offsets += replica.account.count(core::OffsetState::Readable);
            areRecords = areRecords && replica.account.onlyRecords;
        }
    }
    if (!uncounted.empty() || assessment.error) {
        return std::nullopt;
    }
    return TopicAmount{.offsets = offsets, .areRecords = areRecords};
}

/// A group's name can have an ampersand, which in a menu would mark a key.
QString entryOfEvent(const core::TrafficEvent& event)
{
    return TrafficWords::event(event).replace(u'&', QStringLiteral("&&"));
}

} // namespace

TrafficView::TrafficView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , topic_(ShownTopic::of(context.document))
    , listed_(ListedQuery::of(context.document))
    , source_(new TrafficSource(context.document, this))
    , header_(new QWidget(this))
    , name_(new ElidedLabel(header_))
    , summary_(new ElidedLabel(header_))
    , legend_(new SignLegend(header_))
    , zoom_(new QPushButton(header_))
    , graph_(new TrafficGraph(this))
{
    setObjectName(QStringLiteral("timeline.traffic"));
    name_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    name_->setElideMode(Qt::ElideMiddle);
    layRow(header_, {name_, {summary_, 1}, legend_, zoom_}, {16, 2, 16, 0}, 8);
    zoom_->setObjectName(QStringLiteral("timeline.traffic.zoom"));
    zoom_->setMenu(new QMenu(zoom_));
    connect(zoom_->menu(), &QMenu::aboutToShow, this, [this] {
        zoom_->menu()->clear();
        qDeleteAll(zoom_->menu()->findChildren<QMenu*>());
        fillMenu(*zoom_->menu());
    });
    header_->layout()->setSizeConstraint(QLayout::SetNoConstraint);
    header_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    layColumn(this, {header_, graph_});
    setFocusProxy(graph_);

    connectGraph();
    connect(&topic_, &ShownTopic::changed, this, &TrafficView::takeLog);
    connect(source_, &TrafficSource::changed, this, &TrafficView::refreshContent);
    connect(source_, &TrafficSource::loadedChanged, this, &View::loadedChanged);
    connect(&listed_, &ListedQuery::timeSelected, this, [this] { graph_->setSelected(listed_.selectedTime()); });
    connect(&context.checks, &Checks::verdictChanged, this, &TrafficView::takeFaults);
    connect(&context.selection, &SelectionModel::changed, this, &TrafficView::followSelection);
    // Queued, because the window takes over the time zone by the same signal.
    connect(&context.preferences, &Preferences::changed, this, &TrafficView::refreshContent, Qt::QueuedConnection);
    context.actions.handle(
        QStringLiteral("edit.pin"), this, [this] { pin(); },
        [this] { return graph_->hasFocus() && canPin(context_.document); });
    onRestyle(this, [this] { retranslate(); });
    retranslate();
}

void TrafficView::connectGraph()
{
    graph_->setDescriber(
        [this](const TopicFault& fault) { return localized(assessment_->findings[fault.finding].sentence); });
    graph_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(graph_, &QWidget::customContextMenuRequested, this, [this](const QPoint& point) {
        QMenu* const menu = newPopupMenu(this);
        fillMenu(*menu);
        menu->popup(graph_->mapToGlobal(point));
    });

    connect(graph_, &TrafficGraph::sightChanged, this, &TrafficView::takeSight);
    connect(graph_, &TrafficGraph::faultChosen, this, &TrafficView::openFault);
    connect(graph_, &TrafficGraph::partitionEntered, this, &TrafficView::openPartition);
    connect(graph_, &TrafficGraph::matchChosen, this, &TrafficView::selectOffset);
    connect(graph_, &TrafficGraph::timeChosen, this, &TrafficView::goToTime);
    connect(graph_, &TrafficGraph::pauseChosen, this, &TrafficView::showPause);
    connect(graph_, &TrafficGraph::eventsChosen, this, &TrafficView::showEvents);
    connect(graph_, &TrafficGraph::timesSelected, this, [this](const std::optional<core::TimeSpan>& times) {
        if (times) {
            context_.pages.show(QStringLiteral("log"));
        }
        listed_.selectTime(times);
    });
}

void TrafficView::showEvent(QShowEvent* /*event*/)
{
    topic_.request();
    takeSight();
}

void TrafficView::hideEvent(QHideEvent* /*event*/)
{
    source_->setBars(std::nullopt);
}

void TrafficView::takeLog()
{
    if (isVisible()) {
        topic_.request(); // if it starts to read, it comes back here
    }
    assessment_.reset();
    faults_.clear();
    amount_.reset();
    isLookingUp_ = isLookingUp_ && topic_.log()->traffic != nullptr; // a log that only grows keeps the click
    takeFaults();
    refreshContent();
    followSelection();
    retranslate();
    emit loadedChanged();
}

void TrafficView::takeFaults()
{
    const Document& document = context_.document;
    const TopicLog& log = *topic_.log();
    const SharedAssessment checked = log.partitions.empty() ? nullptr : context_.checks.assessment();
    if (std::exchange(assessment_, checked) == checked) {
        return;
    }
    // A topic that is followed has grown since the check.
    amount_ = checked != nullptr && !context_.following.isOn() ? amountOfTopic(log, *checked) : std::nullopt;
    faults_ = checked != nullptr ? faultsOfTopic(log, *checked, document.caseMap(), document.scope())
                                 : std::vector<TopicFault>();
    refreshContent();
}

void TrafficView::refreshContent()
{
    TrafficContent content{.log = topic_.log(), .isReading = topic_.isReading() || !source_->hasEvents()};

    // The source hears of another log before this view does, and the faults are then still those of the last one.
    const TopicLog& log = *content.log;
    const auto isOfLog = [&log](const TopicFault& fault) { return fault.partition < log.partitions.size(); };
    std::ranges::copy_if(faults_, std::back_inserter(content.faults), isOfLog);

    if (log.traffic != nullptr && source_->all().whole != nullptr) {
        content.all = source_->all();
        content.matches = source_->matches();
    }
    const core::Traffic empty;
    const core::Traffic& traffic = content.all.whole != nullptr ? *content.all.whole : empty;
    content.lanes = partitionsWithLane(log.partitions.size(), traffic.cells, content.faults);
    content.holes = shownHolesOf(traffic.holes, log, assessment_.get());
    content.events = eventsBesidePauses(source_->events(), traffic.pauses);
    graph_->setContent(std::move(content));
    fitHeight();
}

void TrafficView::takeSight()
{
    const TrafficScene& scene = graph_->scene();
    source_->setBars(isVisible() ? std::optional(scene.grid) : std::nullopt);
    refreshHeader();
}

void TrafficView::followSelection()
{
    const Selection& selection = context_.selection.current();
    const std::vector<TopicPartition>& partitions = graph_->log().partitions;
    const auto partition = std::ranges::find(partitions, encodedName(selection.dir), &TopicPartition::dir);
    if (partition == partitions.end() || !selection.time) {
        graph_->setChosen(std::nullopt);
        return;
    }
    graph_->setChosen(TrafficScene::Chosen{.partition = static_cast<std::size_t>(partition - partitions.begin()),
                                           .time = selection.time->value});
}

void TrafficView::selectRecord(std::size_t partition, const Lookup& lookUp)
{
    isLookingUp_ = true;
    context_.jobs.run<Selection>(
        this, QStringLiteral("record"), QString(),
        [list = ScopeRecords::of(context_.document).list(), partition,
         lookUp](const core::RunContext& context) -> core::Result<Selection> {
            ASSIGN_OR_RETURN(const core::RecordList::Shared opened, list->open(partition, context));
            ASSIGN_OR_RETURN(const core::LookupResult found, lookUp(opened->dir, context));
            return found.truth ? selectionOf(*found.truth, opened->dir, opened->path) : Selection();
        },
        [this](const core::Result<Selection>& record) {
            if (std::exchange(isLookingUp_, false) && record && !record.value().file.isEmpty()) {
                context_.selection.select(record.value(), this);
            }
            emit loadedChanged();
        });
}

void TrafficView::selectOffset(std::size_t partition, std::int64_t offset)
{
    selectRecord(partition, [offset](const core::PartitionDir& files, const core::RunContext& context) {
        return core::findOffset(files, core::Offset{offset}, context);
    });
}

/// Only the list of a topic is in the order of time.
void TrafficView::goToTime(std::int64_t time, std::optional<std::size_t> partition)
{
    if (context_.document.isLogDir()) {
        emit topic_.timeRequested(time, partition);
        return;
    }
    selectRecord(0, [time](const core::PartitionDir& files, const core::RunContext& context) {
        return core::findTimestamp(files, core::TimestampMs{time}, context);
    });
}

void TrafficView::showPause(const core::TimeSpan& pause)
{
    emit context_.pages.notified(paragraphOf({TrafficWords::pauseInFull(graph_->scene(), pause)}));
    graph_->showAround(pause);
}

void TrafficView::showEvents(const std::vector<core::TrafficEvent>& events)
{
    if (events.size() == 1) {
        showEvidence(events.front());
        return;
    }
    QMenu* const menu = newPopupMenu(this);
    const core::TimeSpan times{.first = events.front().time, .last = events.back().time};
    menu->addAction(tr("Zoom to These Events"), this, [this, times] { graph_->showAround(times); });
    menu->addSeparator();
    for (const core::TrafficEvent& event : std::span(events).first(std::min(events.size(), kMostEntriesOfEvents))) {
        menu->addAction(entryOfEvent(event), this, [this, event] { showEvidence(event); });
    }
    const double pixel = graph_->scene().scale.pixelOf(times.first);
    menu->popup(graph_->mapToGlobal(QPoint(qRound(pixel), graph_->height())));
}

void TrafficView::showEvidence(const core::TrafficEvent& event)
{
    emit context_.pages.notified(TrafficWords::eventInFull(event));
    if (event.record) {
        listed_.selectTime(std::nullopt); // the record can be of any time
        selectOffset(event.record->partition, event.record->offset.value);
    }
}

void TrafficView::openFault(const TopicFault& fault)
{
    const core::Finding& finding = assessment_->findings[fault.finding];
    if (const CaseReplica* const replica = context_.document.caseMap().replicaOf(finding)) {
        // A selection within an open replica names its directory without that of the broker.
        Selection place = selectionOf(finding, fault.place);
        place.dir = decodedName(replica->name);
        context_.selection.visit(decodedName(replica->dir), place, QStringLiteral("health"));
    }
}

void TrafficView::openPartition(std::size_t partition)
{
    const QString dir = decodedName(graph_->log().partitions[partition].dir);
    const Selection& selection = context_.selection.current();
    if (!dir.isEmpty() && context_.document.isLogDir()) {
        const Selection kept = selection.dir == dir ? Selection{.offset = selection.offset} : Selection();
        context_.selection.visit(dir, kept, QStringLiteral("log"));
    }
}

/// The graph has counts and the names of groups, but nothing of a record or of the filter.
void TrafficView::pin()
{
    pinView(context_, {.kind = Pin::Kind::Chart, .page = context_.selection.page()},
            {.parts = {this},
             .title = tr("Traffic of %1").arg(title()),
             .description = graph_->summary(),
             .isFreeOfContents = true});
}

QString TrafficView::title() const
{
    return context_.document.partition() != nullptr ? context_.document.title() : escapedName(graph_->log().topic);
}

QString TrafficView::summary() const
{
    const TrafficContent& content = *graph_->scene().content;
    const TopicLog& log = *content.log;

    QStringList parts;
    if (context_.document.partition() == nullptr) {
        parts << tr("%Ln partition(s)", nullptr, pluralCount(log.partitions.size()));
    }
    if (log.traffic != nullptr) {
        parts << tr("%Ln segment(s)", nullptr, pluralCount(log.segments)) << formatBytes(log.bytes);
    }
    if (amount_) {
        const int records = pluralCount(static_cast<std::uint64_t>(amount_->offsets));
        const bool areRecords = amount_->areRecords && records == amount_->offsets;
        parts << (areRecords ? tr("%Ln record(s)", nullptr, records)
                             : tr("%1 offsets").arg(formatCount(amount_->offsets)));
    }
    if (content.hasTimes()) {
        parts << TrafficWords::days(content.all.whole->times.value_or(core::TimeSpan()));
    }
    if (content.lanes.size() < log.partitions.size()) {
        parts << tr("lanes for the %1 busiest").arg(formatCount(content.lanes.size()));
    }
    return parts.join(QStringLiteral(" · "));
}

void TrafficView::refreshHeader()
{
    const TrafficScene& scene = graph_->scene();
    name_->setText(title());
    summary_->setText(summary());

    std::vector<SignLegend::Entry> entries;
    const bool hasMatches = scene.content->matches.whole != nullptr;
    if (scene.content->hasTimes() && (!scene.all.isExact || (hasMatches && !scene.matches.isExact))) {
        entries.push_back({.text = tr("hatched bars are estimated")});
    }
    if (hasMatches) {
        //: the legend of the graph: all records, and those that match the filter
        entries.push_back({.tint = TrafficPainter::colourOfBars(), .text = tr("all")});
        entries.push_back({.tint = Tints::current().color(Tint::MatchBar), .text = tr("matches")});
    }
    legend_->setEntries(std::move(entries));

    const core::TimeSpan all =
        scene.content->hasTimes() ? scene.content->all.whole->times.value_or(core::TimeSpan()) : core::TimeSpan();
    const std::int64_t inView = scene.scale.range().to - scene.scale.range().from;
    const QString whole = context_.document.isLogDir() ? tr("Whole topic") : tr("Whole partition");
    //: the time in view, and that of all records, as in "2 h 18 min of 3 d"
    const QString part =
        tr("%1 of %2").arg(TrafficWords::length(inView), TrafficWords::length(std::max(all.last - all.first, inView)));
    zoom_->setText(graph_->isZoomed() ? part : whole);
}

/// With large text in a low window, the graph does not grow with the text, or no room would be left for the records.
void TrafficView::fitHeight()
{
    const int window = this->window()->height();
    const int ofLanes =
        isExpanded_ ? std::min(scaled(kRoomOfExpandedLanes), window / 2) : std::min(scaled(kRoomOfLanes), window / 7);
    graph_->setRoom(std::clamp(window / 4 - scaled(96), kLowestBars, scaled(kHighestBars)), ofLanes);
    header_->setFixedHeight(scaled(kTrafficHeaderHeight));

    const int total = header_->maximumHeight() + graph_->scene().layout.height;
    if (total != maximumHeight()) {
        setFixedHeight(total);
        emit heightChanged();
    }
}

void TrafficView::fillMenu(QMenu& menu)
{
    const TrafficScene& scene = graph_->scene();
    const bool isOfTopic = context_.document.isLogDir();
    addZoomEntries(menu, *graph_, isOfTopic ? tr("Whole Topic") : tr("Whole Partition"), graph_->isZoomed());
    if (graph_->usualRange() != graph_->wholeRange()) {
        menu.addAction(tr("Without Stray Timestamps"), this, [this] { graph_->show(graph_->usualRange()); });
    }
    if (const std::optional<core::TimeSpan> selected = scene.selected) {
        menu.addAction(tr("Zoom to the Selected Time"), this, [this, selected] { graph_->showAround(*selected); });
    }
    addPausesAndEvents(*menu.addMenu(tr("Pauses and Events")));

    menu.addSeparator();
    addSwitch(
        menu, tr("Bytes Instead of Records"), scene.measure == core::TrafficMeasure::Bytes, this,
        [this](bool isOn) { graph_->setMeasure(isOn ? core::TrafficMeasure::Bytes : core::TrafficMeasure::Records); });
    const bool isEstimated = !scene.all.isExact || (scene.content->matches.whole != nullptr && !scene.matches.isExact);
    menu.addAction(tr("Count Exactly"), source_, &TrafficSource::countExactly)->setEnabled(isEstimated);
    if (isOfTopic) {
        menu.addAction(isExpanded_ ? tr("Smaller Lanes") : tr("Larger Lanes"), this, [this] {
            isExpanded_ = !isExpanded_;
            fitHeight();
        });
    }
    menu.addAction(tr("Pin the Graph to the Report"), this, &TrafficView::pin)->setEnabled(canPin(context_.document));

    if (!isOfTopic) {
        menu.addSeparator();
        context_.actions.addTo(menu, {"view.axisOffset", "view.axisTime", "view.axisBytes"});
    }
}

/// Those in view, which puts them within reach of the keyboard.
void TrafficView::addPausesAndEvents(QMenu& menu)
{
    const TrafficScene& scene = graph_->scene();
    for (const core::TimeSpan& pause :
         std::span(scene.pauses).first(std::min(scene.pauses.size(), kMostEntriesOfEvents))) {
        menu.addAction(TrafficWords::pauseInFull(scene, pause), this, [this, pause] { showPause(pause); });
    }
    menu.addSeparator();
    std::size_t entries = 0;
    for (const core::TrafficEvent& event : scene.content->events) {
        if (scene.scale.range().contains(event.time) && entries++ < kMostEntriesOfEvents) {
            menu.addAction(entryOfEvent(event), this, [this, event] { showEvidence(event); });
        }
    }
    menu.setEnabled(entries > 0 || !scene.pauses.empty());
}

void TrafficView::retranslate()
{
    zoom_->setFont(secondaryFont());
    zoom_->setFixedSize(scaled(kTrafficZoomButton.width()), scaled(kTrafficZoomButton.height()));
    zoom_->setAccessibleName(tr("Zoom and options of the graph"));
    name_->setFont(bold(bodyFont()));
    summary_->setFont(secondaryFont());
    graph_->setAccessibleName(tr("Traffic of %1").arg(title()));
    refreshHeader();
    fitHeight();
}

} // namespace ui
