#include "ui/timeline/timeline_view.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QStatusTipEvent>
#include <QToolButton>

#include <algorithm>
#include <array>
#include <set>

#include "core/diagnosis/catalogue/marks.h"
#include "core/diagnosis/offsets/offset_jumps.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/pins.h"
#include "ui/document/preferences.h"
#include "ui/document/scope_records.h"
#include "ui/document/selected_unit.h"
#include "ui/document/selection.h"
#include "ui/document/shown_matches.h"
#include "ui/document/step_changes.h"
#include "ui/timeline/account_legend.h"
#include "ui/timeline/consumer_lane.h"
#include "ui/timeline/crosshair_overlay.h"
#include "ui/timeline/deletion_marks.h"
#include "ui/timeline/match_lane.h"
#include "ui/timeline/painted_log.h"
#include "ui/timeline/range_bar.h"
#include "ui/timeline/range_gauge.h"
#include "ui/timeline/rate_feed.h"
#include "ui/timeline/shrink_lanes.h"
#include "ui/timeline/sign_legend.h"
#include "ui/timeline/timeline_overview.h"
#include "ui/timeline/traffic_view.h"
#include "ui/timeline/zoom_controls.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kHeaderHeight = 30;
constexpr int kCompactHeight = 98; // of the header and the canvas
constexpr int kExpandedHeight = 226;
constexpr int kUsualHeight = 116;      // with more room for the write rate, in a window of kHighWindow
constexpr int kHeightOnSizePage = 132; // for two lines of labels above the write rate
constexpr int kHighWindow = 820;
constexpr int kLowWindow = 500; // as with large text: the page needs the room of the lane
constexpr QSize kZoomButton(160, 24);

constexpr std::array<const char*, 3> kAxisActions = {"view.axisOffset", "view.axisTime", "view.axisBytes"};

const core::Segment* filesOfRow(const core::PartitionDir* partition, const TimelineData& data,
                                std::optional<std::size_t> row)
{
    return partition != nullptr && row ? partition->segment(core::Offset{data.segments[*row].name()}) : nullptr;
}

/// Whether absent offsets take nearly all of an offset axis, which leaves a few pixels for the records.
/// Lost records do not count, because their extent is what the user must see, unless they may be a jump in the offsets.
bool gapsDwarfSegments(const TimelineData& data)
{
    double absent = 0;
    for (const AbsentRange& hole : data.holes) {
        const bool mayBeJump = ValueRange{hole.from, hole.to}.span() >= std::uint64_t{core::kLeastOffsetJump};
        if ((!hole.fate.isLoss() || mayBeJump) && hole.from >= data.from && hole.to <= data.to) {
            absent += static_cast<double>(ValueRange{hole.from, hole.to}.span());
        }
    }
    const bool hasBytes = std::ranges::any_of(data.segments, [](const auto& segment) { return segment.bytes > 0; });
    return hasBytes && absent > 0.99 * static_cast<double>(ValueRange{data.from, data.to}.span());
}

/// A log that was written in bursts would have segments too narrow for their labels, and one that is dated before its
/// predecessors has no width at all. The axis takes its end from the last time index, which that segment must have.
bool suitsTimeAxis(const TimelineData& data)
{
    const TimelineAxis axis(data, TimelineAxisKind::Time);
    double covered = 0;
    for (std::size_t row = 0; row < data.segments.size(); ++row) {
        covered += static_cast<double>(axis.segmentRange(row).span());
        const bool isLast = row + 1 == data.segments.size();
        if (axis.segmentRange(row).span() == 0 && data.segments[row].bytes > 0 && !isLast) {
            return false;
        }
    }
    const bool hasEnd =
        !data.segments.empty() && (data.segments.back().lastTime || data.segments.back().bytes <= data.bytes / 10);
    return hasEnd && data.firstTime < data.lastTime && covered >= 0.6 * static_cast<double>(axis.range().span());
}

/// The axis of bytes gives each segment its room, so it stands in while there are such gaps. The user can change it.
class AxisFallback {
public:
    TimelineAxisKind axisFor(const TimelineData& data, TimelineAxisKind current)
    {
        const bool isNeeded = gapsDwarfSegments(data);
        if (std::exchange(wasNeeded_, isNeeded) == isNeeded) {
            return current;
        }
        if (isNeeded) {
            hasSwitched_ = current == TimelineAxisKind::Offset;
            return hasSwitched_ ? TimelineAxisKind::Bytes : current;
        }
        return hasSwitched_ && current == TimelineAxisKind::Bytes ? TimelineAxisKind::Offset : current;
    }

private:
    bool wasNeeded_ = false;
    bool hasSwitched_ = false;
};

/// Its bar, or the last stable offset, which is where it begins.
bool marksOpenTransaction(const TimelineData& data, const TimelineItem& item)
{
    if (item.lane == TimelineLane::Markers) {
        return std::ranges::count(groupMarkers(data.markers)[item.row].kinds, TimelineMarkerKind::LastStable) > 0;
    }
    return item.lane == TimelineLane::Transactions &&
           data.transactions[item.row].state == core::TransactionSpan::State::Open;
}

} // namespace

TimelineView::TimelineView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , account_(ShownAccount::of(context.document))
    , unit_(SelectedUnit::of(context.document, context.selection))
    , matches_(ShownMatches::of(context.document))
    , crosshair_(Crosshair::of(context.document))
    , shrink_(ShrinkFeed::of(context.document))
    , header_(new QWidget(this))
    , name_(new ElidedLabel(header_))
    , summary_(new ElidedLabel(header_))
    , signs_(new SignLegend(header_))
    , legend_(new SignLegend(header_))
    , openTransactions_(new LinkButton(header_))
    , zoom_(new QPushButton(header_))
    , canvas_(new TimelineCanvas(this))
    , rates_(new RateFeed(context.document, *canvas_))
    , gauge_(new RangeGauge(context.document, *canvas_))
    , matchLane_(new MatchLane(*canvas_, this))
    , consumerLane_(new ConsumerLane(*canvas_, this))
    , compactionLane_(new ShrinkLane(ShrinkLane::Kind::Compaction, *canvas_, this))
    , trialLane_(new ShrinkLane(ShrinkLane::Kind::Trial, *canvas_, this))
    , sum_(new AccountLegend(header_))
    , overview_(new TimelineOverview(*canvas_, header_))
    , range_(new RangeBar(context, this, true))
    , traffic_(new TrafficView(context, this))
{
    canvas_->setObjectName(QStringLiteral("timeline.canvas"));
    name_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    (new CrosshairOverlay(crosshair_, *canvas_))->stackUnder(range_);
    layRow(header_, {name_, {summary_, 2}, {overview_, 3}, sum_, signs_, legend_, openTransactions_, zoom_}, {16, 2, 16, 0}, 8);
    openTransactions_->setObjectName(QStringLiteral("timeline.openTransactions"));
    connect(openTransactions_, &LinkButton::clicked, this, [this] { context_.pages.show(QStringLiteral("transactions")); });
    zoom_->setObjectName(QStringLiteral("timeline.zoom"));
    zoom_->setMenu(new QMenu(zoom_));
    header_->layout()->setSizeConstraint(QLayout::SetNoConstraint);
    header_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    layColumn(this, {header_, {canvas_, 1}, matchLane_, consumerLane_, compactionLane_, trialLane_, traffic_},
              {0, 0, 0, 1});
    matchLane_->hide();
    setGround(this, Tint::Base, Qt::BottomEdge);
    onRestyle(this, [this] { retranslate(); });
    if (parent != nullptr) {
        onEvent(parent, {QEvent::Resize}, [self = QPointer(this)] {
            if (self != nullptr) {
                self->fitHeight();
            }
        });
    }

    connect(rates_, &RateFeed::loadedChanged, this, &View::loadedChanged);
    connect(gauge_, &RangeGauge::measured, this, &TimelineView::refreshRange);
    connect(gauge_, &RangeGauge::measured, this, &View::loadedChanged);
    connect(canvas_, &TimelineCanvas::aimed, this,
            [this](const std::optional<Crosshair::Aim>& aim) { aim ? crosshair_.moveTo(*aim) : crosshair_.hide(); });
    connect(&context.checks, &Checks::scanAdvanced, this, &TimelineView::takeReach);
    connect(zoom_->menu(), &QMenu::aboutToShow, this, &TimelineView::fillZoomMenu);
    connect(traffic_, &TrafficView::heightChanged, this, &TimelineView::fitHeight);
    connect(traffic_, &View::loadedChanged, this, &View::loadedChanged);
    connect(canvas_, &TimelineCanvas::rangeChanged, this, &TimelineView::refreshHeader);
    connect(canvas_, &TimelineCanvas::rangeChanged, this, &TimelineView::publishSight);
    connect(canvas_, &TimelineCanvas::rangeChanged, this, &TimelineView::read);
    onEvent(this, {QEvent::Show, QEvent::Move}, [this] { publishSight(); });
    connect(&context.selection, &SelectionModel::sightRequested, this, [this](qint64 from, qint64 to) {
        canvas_->showOffsets({from, to});
    });
    connect(&context.selection, &SelectionModel::zoomRequested, this, [this](double pixel, double factor) {
        canvas_->zoomAt(pixel - canvas_->mapTo(window(), QPoint()).x(), factor);
    });
    connect(&context.selection, &SelectionModel::panRequested, canvas_, &TimelineCanvas::pan);
    connect(canvas_, &TimelineCanvas::bytesChosen, this, &TimelineView::chooseBytes);
    connect(&account_, &ShownAccount::changed, this, &TimelineView::takeAccount);
    connect(sum_, &AccountLegend::chosen, this, &TimelineView::goToNext);
    connect(&unit_, &SelectedUnit::changed, this, &TimelineView::followSelection);
    connect(&context.document, &Document::settingsReady, this, &TimelineView::takeRolls);
    QToolButton* const clear = newIconButton(range_, "close", "range.clear", [this] { canvas_->select(std::nullopt); });
    clear->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    onEvent(clear, {QEvent::Polish, QEvent::LanguageChange}, [clear] { setName(clear, tr("Clear the range")); });
    range_->layout()->addWidget(clear);
    connect(range_, &RangeBar::zoomWanted, canvas_, &TimelineCanvas::zoomToSelected);
    connect(canvas_, &TimelineCanvas::itemChosen, this, &TimelineView::choose);
    connect(canvas_, &TimelineCanvas::problemOpened, this, [this] {
        if (const Selection& fault = context_.selection.current(); fault.file.endsWith(u".log") && fault.length > 0) {
            context_.pages.show(QStringLiteral("bytes"));
        }
    });
    connect(canvas_, &TimelineCanvas::offsetChosen, this,
            [this](qint64 offset) { chooseOffset(crosshair_.snapped({offset}).value); });
    connect(canvas_, &TimelineCanvas::menuRequested, this, &TimelineView::showMenu);
    connect(&context.document, &Document::stageChanged, this, &TimelineView::loadTransactions);
    connect(canvas_, &TimelineCanvas::hovered, this, [this](const QString& line) {
        QStatusTipEvent tip(line);
        QCoreApplication::sendEvent(window(), &tip);
    });
    for (std::size_t i = 0; i < kAxisActions.size(); ++i) {
        context.actions.handle(QString::fromLatin1(kAxisActions[i]), this,
                               [this, i] { setAxis(static_cast<TimelineAxisKind>(i)); });
    }
    context.actions.handle(QStringLiteral("view.showPlace"), this, [this] {
        if (canvas_->axis().kind() == TimelineAxisKind::Time) {
            setAxis(TimelineAxisKind::Offset);
        }
        canvas_->fly();
    });
    connect(canvas_, &TimelineCanvas::offsetAxisNeeded, this, [this] { setAxis(TimelineAxisKind::Offset); });
    const Pins& pins = Pins::of(context.document);
    connect(&pins, &Pins::changed, this, [this, &pins] {
        std::vector<std::int64_t> offsets;
        for (const Selection& place : pins.places()) {
            if (place.offset) {
                offsets.push_back(place.offset->value);
            }
        }
        canvas_->setPins(std::move(offsets));
    });
    connect(canvas_, &TimelineCanvas::landed, this, &View::loadedChanged);
    connect(&context.document, &Document::glanceReady, this, &TimelineView::reload);
    connect(&context.following, &Following::logGrew, this, &TimelineView::grow);
    connect(&shrink_, &ShrinkFeed::changed, this, &TimelineView::takeShrinkMarks);
    connect(&matches_, &ShownMatches::changed, this, &TimelineView::takeMatches);
    connect(matchLane_, &MatchLane::offsetChosen, this, [this](qint64 offset) {
        chooseOffset(offset);
        context_.pages.show(QStringLiteral("log"));
    });
    connect(consumerLane_, &ConsumerLane::offsetChosen, this, &TimelineView::openRecord);
    connect(consumerLane_, &ConsumerLane::markChosen, this, [this](std::size_t mark) {
        choose({TimelineLane::Findings, mark});
    });
    connect(&context.checks, &Checks::findingsChanged, this, &TimelineView::takeFindings);
    connect(&context.checks, &Checks::verdictChanged, this, &TimelineView::takeHarms);
    connect(&context.document.starts(), &Starts::predicted, this, &TimelineView::takeStart);
    connect(&context.document.starts(), &Starts::contextChanged, this, &TimelineView::takeStart);
    connect(&context.selection, &SelectionModel::changed, this, &TimelineView::followSelection);
    connect(&context.preferences, &Preferences::changed, this, [this] {
        takeFindings(); // which findings are shown
        retranslate();  // the time zone
    });
    reload();

    AxisFallback fallback;
    setAxis(fallback.axisFor(canvas_->data(), TimelineAxisKind::Offset));
    connect(&account_, &ShownAccount::changed, this, [this, fallback]() mutable {
        const TimelineAxisKind current = canvas_->axis().kind();
        if (const TimelineAxisKind wanted = fallback.axisFor(canvas_->data(), current); wanted != current) {
            setAxis(wanted);
        }
    });
}

TimelineView::~TimelineView()
{
    canvas_->disconnect(this); // it still loses the focus when this is half gone
}

bool TimelineView::isLoaded() const
{
    return !canvas_->isFlying() && transactions_ != Loading::Running && !reading_ && !judging_ &&
           traffic_->isLoaded() && rates_->isLoaded() && gauge_->isLoaded();
}

void TimelineView::fillZoomMenu()
{
    QMenu& menu = *zoom_->menu();
    menu.clear();
    addZoomEntries(menu, *canvas_, tr("Whole Partition"), canvas_->isZoomed());
    context_.actions.addTo(menu, {"view.showPlace"});

    menu.addSeparator();
    for (const char* const id : kAxisActions) {
        context_.actions.addTo(menu, {id});
    }
    if (isInWorkspace()) {
        menu.addSeparator();
        context_.actions.addTo(menu, {"view.timeline"});
    }
}

/// The Size and Indexes pages draw on the segments or along their offsets, so they keep those on any axis.
void TimelineView::chooseGraphOrCanvas()
{
    const Document& document = context_.document;
    const QString page = context_.selection.page();
    const bool needsSegments = isOnSizePage_ || page == u"size" || page == u"indexes";
    const bool isByTime = document.partition() != nullptr && canvas_->axis().kind() == TimelineAxisKind::Time;
    const bool showsGraph = isInWorkspace() && (isWholeTopicInView(document) || (isByTime && !needsSegments));

    const bool hadFocus = isAncestorOf(window()->focusWidget());
    const bool changes = traffic_->isHidden() == showsGraph;
    traffic_->setVisible(showsGraph);
    canvas_->setVisible(!showsGraph);
    setFocusProxy(showsGraph ? static_cast<QWidget*>(traffic_) : canvas_);
    if (changes) {
        canvas_->select(std::nullopt); // its bar would lie over the graph
        fitHeight();
    }
    header_->setVisible(!showsGraph && height() >= scaled(kCompactHeight));
    if (changes && hadFocus) {
        setFocus();
    }
}

void TimelineView::reload()
{
    const Document& document = context_.document;
    chooseGraphOrCanvas();

    TimelineData shown;
    if (const core::PartitionDir* partition = document.partition()) {
        shown = timelineData(*partition, document.glance().segments, document.glance().logEnd,
                             segmentStarts(*partition, context_.checks.findings()));
    }
    reading_.reset();
    judging_ = false;
    outcomes_.reset();
    const QString place = document.hasGlance() ? document.place() : QString();
    const bool isSamePlace = std::exchange(place_, place) == place;
    const bool repaired = isSamePlace && document.hasWritten();
    if (!isSamePlace) { // otherwise the flags would vanish for a moment
        consumerLane_->setComplete(false);
        consumerLane_->setGroups({});
    }
    consumerLane_->setLogEnd(document.hasGlance() ? core::valueOf(document.glance().logEnd) : std::nullopt);
    const std::optional<ValueRange> zoom =
        repaired && canvas_->isZoomed() ? std::optional(canvas_->offsets()) : std::nullopt;
    canvas_->setData(std::move(shown));
    rates_->restart();
    takeReach();
    if (zoom) {
        canvas_->showOffsets(*zoom);
    }
    takeRolls();
    transactions_ = Loading::Waiting;
    loadTransactions();
    takeStart();
    takeFindings();
    retranslate();
}

/// Keeps the transactions, because reading them again would scan the whole log.
void TimelineView::grow()
{
    consumerLane_->setLogEnd(core::valueOf(context_.document.glance().logEnd));
    if (canvas_->isZoomed() || canvas_->selected()) {
        return;
    }
    const Glance& glance = context_.document.glance();
    auto spans = canvas_->data().transactions;
    outcomes_.reset();
    reading_.reset();
    canvas_->setData(timelineData(*glance.partition, glance.segments, glance.logEnd, canvas_->data().starts), true);
    takeRolls();
    canvas_->setTransactions(std::move(spans));
    takeStart();
    takeFindings();
    retranslate();
}

void TimelineView::takeRolls()
{
    const Document& document = context_.document;
    if (document.partition() != nullptr) {
        canvas_->setRolls(core::segmentRolls(*document.partition(), document.glance().segments, document.settings()));
    }
}

/// A job that reads something in view is left to finish, or nothing would arrive during a fast zoom.
void TimelineView::read()
{
    Document& document = context_.document;
    const auto partition = document.sharedPartition();
    const ValueRange shown = canvas_->offsets();
    if (partition == nullptr || (reading_ && reading_->from <= shown.to && shown.from <= reading_->to)) {
        return;
    }
    const std::optional<ValueRange> stretch = canvas_->wantedCloseUp();
    const std::vector<core::BatchInside> insides =
        stretch ? std::vector<core::BatchInside>() : canvas_->wantedInsides();
    if (!stretch && insides.empty()) {
        return;
    }
    using Read = std::pair<core::CloseUp, std::vector<OpenBatch>>;
    reading_ = stretch.value_or(shown);
    const SegmentStarts& starts = canvas_->data().starts;
    ScopeRecords& records = ScopeRecords::of(document);
    const std::shared_ptr<const core::RecordList> list = records.list();
    const std::optional<std::size_t> listed = records.partitionOf(decodedName(partition->dir));
    context_.jobs.run<Read>(
        this, QStringLiteral("closeUp"), QString(),
        [partition, starts, stretch, insides, list, listed](const core::RunContext& context) -> core::Result<Read> {
            Read found;
            if (stretch) {
                ASSIGN_OR_RETURN(found.first, readBricks(*partition, starts, *stretch, context));
            }
            for (const core::BatchInside& each : insides) {
                const auto opened = listed ? list->open(*listed, context) : core::Error();
                const core::InternalDecoder* const decoder = opened ? &opened.value()->decoder : nullptr;
                OpenBatch batch{core::readInside(*partition, each.brick, each.from, each.to, context, decoder)};
                if (!each.brick.batch.crcValid && !batch.parts.empty()) {
                    batch.flip = core::findBitFlip({each.brick.batch.header, batch.computedCrc});
                }
                found.second.push_back(std::move(batch));
            }
            return found;
        },
        [this](const core::Result<Read>& found) {
            if (!std::exchange(reading_, std::nullopt)) { // of the previous partition
                return;
            }
            if (found && found.value().second.empty()) {
                readOutcomes(found.value().first);
                canvas_->setCloseUp(found.value().first);
            } else if (found) {
                canvas_->setInsides(found.value().second);
            }
            emit loadedChanged();
        });
}

/// In a job of its own, because an open transaction has the rest of the log read.
void TimelineView::readOutcomes(const core::CloseUp& closeUp)
{
    const bool wanted = std::ranges::any_of(
        closeUp.bricks, [](const core::Brick& brick) { return brick.batch.transaction == core::TxnOutcome::Unknown; });
    if (!wanted || context_.document.partition() == nullptr) {
        return;
    }
    if (outcomes_ == nullptr) {
        outcomes_ = std::make_shared<const core::TxnOutcomes>(*context_.document.partition());
    }
    judging_ = true;
    context_.jobs.run<core::CloseUp>(
        this, QStringLiteral("outcomes"), QString(),
        [closeUp, outcomes = outcomes_](const core::RunContext& context) -> core::Result<core::CloseUp> {
            core::CloseUp completed = closeUp;
            core::completeOutcomes(completed, *outcomes, context);
            return completed;
        },
        [this](const core::Result<core::CloseUp>& completed) {
            if (std::exchange(judging_, false) && completed) {
                canvas_->setOutcomes(completed.value());
            }
            emit loadedChanged();
        });
}

// After the check, so that it does not delay the verdict.
void TimelineView::loadTransactions()
{
    using Spans = std::pair<std::vector<core::TransactionSpan>, std::vector<core::GroupMark>>;
    Document& document = context_.document;
    const std::shared_ptr<const core::PartitionDir> partition = document.sharedPartition();
    if (transactions_ != Loading::Waiting || partition == nullptr || document.stage() != Document::Stage::Ready ||
        Checks::of(document).coverage().progress == core::Coverage::Progress::Stopped) {
        return;
    }
    constexpr std::uint64_t kUnlistedBytes = std::uint64_t{256} << 20;
    transactions_ = Loading::Running;
    Jobs::of(document).run<Spans>(
        this, QStringLiteral("transactions"),
        partition->logBytes() > kUnlistedBytes ? tr("Reading transactions") : QString(),
        [partition, subject = document.subject()](const core::RunContext& context) -> core::Result<Spans> {
            core::Result<Spans::first_type> spans = core::transactionSpans(*partition, context);
            return Spans(spans ? std::move(spans).value() : Spans::first_type(),
                         subject != nullptr ? committedOffsets(*subject, *partition, context) : Spans::second_type());
        },
        [this](const core::Result<Spans>& spans) {
            if (transactions_ == Loading::Running) {
                transactions_ = Loading::Done;
                if (spans) {
                    canvas_->setTransactions(spans.value().first);
                    refreshSigns();
                    consumerLane_->setGroups(spans.value().second);
                    consumerLane_->setComplete(true);
                }
                emit loadedChanged();
            }
        });
}

void TimelineView::showMenu(const QPoint& globalPos, qint64 offset, const QString& description)
{
    QMenu* const menu = newPopupMenu(this);
    menu->addAction(tr("Show Offset %1 in the Log").arg(formatOffset(offset)), this, [this, offset] {
        chooseOffset(offset);
        context_.pages.show(QStringLiteral("log"));
    });
    menu->addAction(tr("Explain the Offset Lookup"), this, [this, offset] {
        context_.pages.lookUp({GoTarget::Kind::Offset, offset});
    });
    menu->addAction(tr("Select the Peak of the Write Rate"), canvas_, &TimelineCanvas::selectPeak)
        ->setEnabled(canvas_->scene().peak.has_value());
    menu->addSeparator();
    menu->addAction(tr("Zoom to the Segment"), this, [this, offset] {
        if (const auto row = canvas_->data().segmentAt(offset)) {
            canvas_->show(canvas_->axis().segmentRange(*row));
        }
    });
    menu->addAction(tr("Zoom to the Batch"), this, [this, offset] { canvas_->zoomTo(TimelineLevel::Batch, offset); });
    menu->addAction(tr("Show the Whole Partition"), canvas_, &TimelineCanvas::fit)->setEnabled(canvas_->isZoomed());
    menu->addSeparator();
    menu->addAction(tr("Copy Offset"), this, [offset] { copyText(QString::number(offset)); });
    menu->addAction(tr("Copy Description"), this, [description] { copyText(description); });
    context_.actions.addTo(*menu, {"edit.copyPicture"});
    menu->popup(globalPos);
}

void TimelineView::takeHarms()
{
    const std::shared_ptr<const core::Account>& account = account_.account();
    canvas_->setMissable(ShownAffected::of(context_.document).missable());
    canvas_->setHarms(paintedLog(context_.document), account);
    std::vector<core::HarmedRange> painted = canvas_->data().harms;
    const bool summed = isInWorkspace() && account != nullptr &&
                        std::ranges::any_of(account->ranges, &core::AccountRange::isUnexplained);
    std::erase_if(painted, [summed](const core::HarmedRange& range) {
        return range.harm == core::Harm::BadIndex || (summed && range.harm >= core::Harm::Missing);
    });
    legend_->setHarms(painted);
}

void TimelineView::takeAccount()
{
    takeHarms();
    takeFindings(); // the segments may end elsewhere now
    sum_->setAccount(account_.account().get());
    refreshSigns();
}

void TimelineView::takeMatches()
{
    matchLane_->setMatches(matches_.count().spread.cells());
    fitHeight();
    refreshSigns();
    takeReach();
}

/// A search is what the user has asked for last, so it comes before the check.
void TimelineView::takeReach()
{
    const std::optional<ScanReach> ofSearch = matches_.isFiltered() ? matches_.reach() : std::nullopt;
    std::optional<UnreadPart> unread;
    if (const std::optional<ScanReach> reach = ofSearch ? ofSearch : context_.checks.scanReach()) {
        unread = {.from = reach->offset.value, .isStopped = reach->isStopped, .isOfSearch = ofSearch.has_value()};
    }
    canvas_->setUnread(unread);
}

/// Retention goes by time, so the axis does too while the Size page is shown. It is switched once for each visit, so
/// that a user who goes back to offsets is not overruled.
void TimelineView::takeShrinkMarks()
{
    const bool wasOnSizePage = std::exchange(isOnSizePage_, shrink_.marks().has_value());
    const TimelineAxisKind axis = canvas_->axis().kind();
    if (isOnSizePage_ && !wasOnSizePage && axis == TimelineAxisKind::Offset && suitsTimeAxis(canvas_->data())) {
        hasSwitchedToTime_ = true;
        setAxis(TimelineAxisKind::Time);
    } else if (!isOnSizePage_ && std::exchange(hasSwitchedToTime_, false) && axis == TimelineAxisKind::Time) {
        setAxis(TimelineAxisKind::Offset);
    }

    canvas_->setRetention(isOnSizePage_ ? shrink_.marks()->retention : nullptr);
    chooseGraphOrCanvas();
    fitHeight();
    refreshSigns();
}

/// Of a group. One without lag has no next record, so it leads to the last one.
void TimelineView::openRecord(std::int64_t offset)
{
    const TimelineData& shown = canvas_->data();
    const bool isAbsent = absentAt(account_.absent(), offset) != nullptr;
    const std::int64_t wanted = isAbsent ? offset : std::max(std::min(offset, shown.to - 1), shown.from);
    if (matches_.isFiltered()) { // the record need not match
        context_.pages.filterLog({});
    }
    chooseOffset(wanted);
    context_.pages.show(QStringLiteral("log"));
}

void TimelineView::setExpanded(bool expanded)
{
    expanded_ = expanded;
    fitHeight();
}

void TimelineView::fitHeight()
{
    if (!traffic_->isHidden()) {
        matchLane_->hide();
        consumerLane_->hide();
        compactionLane_->setSpans({});
        trialLane_->setSpans({});
        traffic_->fitHeight();
        setFixedHeight(traffic_->maximumHeight() + 1); // and the line below it
        return;
    }

    // The matches take the place of the consumers, so that a filter does not move the page. They keep it while the
    // filter is being changed, or the lane would flicker with each key.
    const bool isSearching = matches_.state() == ShownMatches::State::Counting && matches_.isFiltered();
    const bool showsMatches = !matchLane_->offsets().empty() || (isSearching && !matchLane_->isHidden());
    const bool hasLane = expanded_ ? *expanded_ || window()->height() >= scaled(kLowWindow)
                                   : height() >= scaled(kCompactHeight + ConsumerLane::kHeight); // a lesson's is slim
    const int laneHeight = scaled(ConsumerLane::kHeight);
    matchLane_->setFixedHeight(laneHeight);
    consumerLane_->setFixedHeight(laneHeight);
    matchLane_->setVisible(hasLane && !isOnSizePage_ && showsMatches);
    consumerLane_->setVisible(hasLane && !isOnSizePage_ && !showsMatches && (expanded_ || !consumerLane_->isEmpty()));

    // The segments take the room of the Size page's lanes while those are absent, so that the page stays in place.
    const bool hasShrinkLanes = hasLane && isOnSizePage_;
    compactionLane_->setSpans(hasShrinkLanes ? shrink_.marks()->compaction : std::vector<core::SheetSpan>());
    trialLane_->setSpans(hasShrinkLanes ? shrink_.marks()->trial : std::vector<core::SheetSpan>());
    if (expanded_ && hasShrinkLanes) {
        setFixedHeight(scaled((*expanded_ ? kExpandedHeight : kHeightOnSizePage) + 2 * ShrinkLane::kHeight));
    } else if (expanded_) {
        const int folded = window()->height() >= scaled(kHighWindow) ? kUsualHeight : kCompactHeight;
        setFixedHeight(scaled(*expanded_ ? kExpandedHeight : folded) + (hasLane ? laneHeight : 0));
    }
}

void TimelineView::refreshSigns()
{
    // The folded timeline has no lane for them.
    const auto open = std::ranges::count(canvas_->data().transactions, core::TransactionSpan::State::Open,
                                         &core::TransactionSpan::state);
    const bool isOffered = open > 0 && isInWorkspace() && !isOnSizePage_; // there the timeline is about retention
    offerButton(openTransactions_, isOffered ? tr("%Ln open transaction(s)", nullptr, static_cast<int>(open)) : QString());

    std::set<Look> looks;
    for (const TimelineMark& mark : canvas_->data().marks) {
        if (mark.look < Look::Ok) {
            looks.insert(mark.look);
        }
    }
    if (looks.size() == 1 && isInWorkspace()) { // the bar has this sign, with its label
        looks.clear();
    }

    // The segments have the times of their deletion as labels, so the legend of their tints is not worth the title.
    constexpr int kWidthForTerms = 1000;
    const std::vector<SignLegend::Entry> terms =
        deletionLegend(width() >= scaled(kWidthForTerms) ? canvas_->scene().retention : nullptr);
    std::vector<SignLegend::Entry> entries = terms;
    if (!matchLane_->isHidden() && !matches_.countsBatches() && matches_.count().rows > 0) {
        const int number = pluralCount(static_cast<std::uint64_t>(matches_.count().rows));
        entries.push_back(
            {.tint = Tints::current().color(Tint::MatchBar), .text = SignLegend::tr("%Ln match(es)", nullptr, number)});
    }
    for (const Look look : looks) {
        entries.push_back({.look = look, .text = timelineWords::lookName(look)});
    }
    signs_->setEntries(std::move(entries));

    // The shapes of the findings are also explained on Health, so their legend gives way first.
    const core::Account* const account = account_.account().get();
    sum_->setVisible(isInWorkspace() && terms.empty() && account != nullptr && AccountLegend::isNeededFor(*account));
    constexpr int kTitleAndButtons = 600;
    const int legends = sum_->sizeHint().width() + signs_->sizeHint().width() + legend_->sizeHint().width();
    signs_->setVisible(sum_->isHidden() || legends + scaled(kTitleAndButtons) <= width());
}

void TimelineView::goToNext(const Fate& fate)
{
    const std::int64_t here = core::valueOf(context_.selection.current().offset).value_or(-1);
    if (const auto next = account_.account() != nullptr ? nextRangeOf(*account_.account(), fate, here) : std::nullopt) {
        chooseOffset(*next);
    }
}

/// Otherwise it is in a lesson.
bool TimelineView::isInWorkspace() const
{
    return parentWidget() != nullptr && parentWidget()->objectName() == u"workspace";
}

void TimelineView::takeFindings()
{
    const std::vector<core::Finding>& findings = context_.checks.findings();
    const core::PartitionDir* const partition = context_.document.partition();
    if (partition != nullptr && segmentStarts(*partition, findings) != canvas_->data().starts) {
        reload(); // which comes back here
        return;
    }
    std::set<std::size_t> witnesses;
    for (const core::Incident& incident : context_.checks.verdict().incidents) {
        // One fault has one mark. Other corrupt bytes and the other entries of a wrong index are places of their own.
        for (const std::size_t i : incident.related) {
            if (std::max(i, incident.cause) < findings.size() && !findings[incident.cause].file.ends_with("index") &&
                !findings[i].has(core::Trait::CorruptLog | core::Trait::CorruptHeader)) {
                witnesses.insert(i);
            }
        }
    }
    canvas_->setFindings(findings, context_.preferences.showNormal(), witnesses);
    consumerLane_->setFindings(partition != nullptr ? findings : std::span<const core::Finding>());
    fitHeight();
    refreshSigns();
    followSelection();
}

void TimelineView::takeStart()
{
    const StartHandle start = knownStart(context_.document);
    canvas_->setStart(start == nullptr ? nullptr : &start->loss);
    takeHarms();
}

void TimelineView::followSelection()
{
    const Selection& selection = context_.selection.current();
    const core::PartitionDir* partition = context_.document.partition();
    consumerLane_->update(); // it labels the chosen problem
    TimelineChoice choice;
    for (const auto& [file, ranges] : stepChanges(this).files) {
        choice.changed.insert(core::valueOf(core::parseFileName(file).base).value_or(-1));
    }
    if (partition == nullptr || selection.dir != decodedName(partition->dir)) {
        canvas_->setChoice(choice);
        return;
    }
    const TimelineData& shown = canvas_->data();
    if (selection.segment) {
        choice.segment = shown.segmentOf(selection.segment->value);
    }
    if (selection.offset) {
        choice.offset = selection.offset->value;
        if (!choice.segment) {
            choice.segment = shown.segmentAt(*choice.offset);
        }
    } else if (choice.segment && selection.file.endsWith(QLatin1String(".log"))) {
        const std::uint64_t byte = selection.decompressed ? selection.batch.value_or(0) : selection.pos;
        choice.offset = offsetAtByte(shown.segments[*choice.segment], byte);
        choice.estimated = true;
    }
    // The unit knows the bytes of an offset, and the offset of bytes.
    if (const Unit& unit = unit_.unit();
        !unit_.isLoading() && unit.file != nullptr && unit.file->segment && (unit.batch || unit.damage)) {
        const bool packed = unit.place.decompressed && unit.stream != nullptr;
        choice.segment = shown.segmentOf(unit.file->segment->value);
        choice.pos = packed ? unit.stream->filePos() : unit.place.pos;
        choice.length = packed ? unit.stream->storedBytes() : std::max<std::uint64_t>(unit.place.length, 1);
        if (const auto exact = unit.damage ? unit.damage->expected : unit.place.offset; exact && !selection.offset) {
            choice.offset = exact->value;
        }
        choice.estimated = false;
    } else if (selection.length > 0 && !selection.decompressed && selection.file.endsWith(QLatin1String(".log"))) {
        choice.pos = selection.pos;
        choice.length = selection.length;
    }
    if (choice.offset && absentAt(account_.absent(), *choice.offset) != nullptr && selection.length == 0) {
        choice.segment.reset(); // the unit has the next record, which is not what was chosen
        choice.length = 0;
    }
    if (!selection.finding.isEmpty()) {
        choice.mark = markOf(selection);
        if (choice.mark && choice.offset) {
            choice.offset = shown.marks[*choice.mark].offset; // an index may lead anywhere
        }
    }
    canvas_->setChoice(choice);
}

/// The mark of the finding that led to a selection: at the place selected, else its first.
std::optional<std::size_t> TimelineView::markOf(const Selection& selection) const
{
    const auto& findings = context_.checks.findings();
    const std::string id = selection.finding.toStdString();
    const std::string file = encodedName(selection.file);
    std::optional<std::size_t> first;
    const std::vector<TimelineMark>& marks = canvas_->data().marks;
    for (std::size_t row = 0; row < marks.size(); ++row) {
        if (marks[row].finding >= findings.size()) {
            return std::nullopt; // after a reload, the selection can change before the marks are renewed
        }
        if (const core::Finding& finding = findings[marks[row].finding]; finding.id == id && finding.file == file) {
            if (finding.places.empty() || core::placeAt(finding, selection.pos) == marks[row].place) {
                return row;
            }
            first = marks[row].place == 0 ? row : first;
        }
    }
    return first;
}

void TimelineView::setAxis(TimelineAxisKind kind)
{
    canvas_->setAxis(kind);
    context_.actions.action(QString::fromLatin1(kAxisActions.at(static_cast<std::size_t>(kind))))->setChecked(true);
    chooseGraphOrCanvas();
}

void TimelineView::chooseOffset(std::int64_t offset)
{
    const core::PartitionDir* partition = context_.document.partition();
    const TimelineData& shown = canvas_->data();
    if (partition != nullptr && absentAt(account_.absent(), offset) != nullptr) {
        context_.selection.select({.dir = decodedName(partition->dir), .offset = core::Offset{offset}}, this);
    } else if (const core::Segment* const segment = filesOfRow(partition, shown, shown.segmentAt(offset))) {
        context_.selection.select({.dir = decodedName(partition->dir),
                                   .file = decodedName(segment->log.name),
                                   .segment = segment->base,
                                   .offset = core::Offset{offset}},
                                  this);
    }
}

void TimelineView::chooseBytes(const core::Brick& brick, std::uint64_t pos, std::uint64_t length, std::int64_t offset)
{
    const core::PartitionDir* partition = context_.document.partition();
    if (const core::Segment* const segment = partition != nullptr ? partition->segment(brick.segment) : nullptr) {
        context_.selection.select({.dir = decodedName(partition->dir),
                                   .file = decodedName(segment->log.name),
                                   .segment = segment->base,
                                   .pos = pos,
                                   .length = length,
                                   .batch = brick.damage ? std::nullopt : std::optional(brick.pos()),
                                   .offset = core::Offset{offset}},
                                  this);
    }
}

void TimelineView::choose(const TimelineItem& item)
{
    const core::PartitionDir* partition = context_.document.partition();
    const TimelineData& shown = canvas_->data();
    if (partition == nullptr) {
        return;
    }
    if (item.lane == TimelineLane::Findings) {
        const TimelineMark& mark = shown.marks[item.row];
        context_.selection.select(
            selectionOf(context_.checks.findings()[mark.finding], mark.place, context_.checks.findings()), this);
    } else if (const core::Segment* const files = filesOfRow(partition, shown, item.segment())) {
        context_.selection.select({.dir = decodedName(partition->dir),
                                   .file = decodedName(files->log.name),
                                   .segment = files->base,
                                   .batch = 0,
                                   .offset = core::Offset{offsetsOf(shown, item).from}},
                                  this);
    } else { // nothing stands at the end: the last offset before it is meant
        chooseOffset(std::max(std::min(offsetsOf(shown, item).from, shown.to - 1), shown.from));
    }
    if (marksOpenTransaction(shown, item) && isInWorkspace()) {
        context_.pages.show(QStringLiteral("transactions"));
    }
}

void TimelineView::publishSight()
{
    const TimelineScale own = canvas_->scale();
    const TimelineScale scale(own.fineRange(), own.left() + canvas_->mapTo(window(), QPoint()).x(), own.width());
    const auto axis = std::make_shared<const TimelineAxis>(canvas_->axis());
    const ValueRange shown = canvas_->offsets();
    context_.selection.setSight({shown.from, shown.to, scale.left(), scale.right(),
                                 [axis, scale](std::int64_t offset) {
                                     return std::clamp(axis->pixelOf(scale, offset), scale.left() - scale.width(),
                                                       scale.right() + scale.width());
                                 },
                                 [axis, scale](double pixel) { return axis->offsetAt(scale, pixel); }});
}

/// The bar covers the lane below the canvas, so that the range itself stays in sight.
void TimelineView::refreshRange()
{
    const int barHeight = scaled(22) + 6;
    range_->setRange(canvas_->selected(), gauge_->figures(), {4, height() - barHeight, width() - 8, barHeight});
}

void TimelineView::refreshHeader()
{
    refreshRange();
    const TimelineScene scene = canvas_->scene();
    const double middle = (scene.scale.left() + scene.scale.right()) / 2;
    const core::Brick* const brick = scene.level == TimelineLevel::Batch ? scene.brickAt(middle) : nullptr;
    // Near an end of the log the selection cannot be in the middle of the view, and it is still what the view is about.
    const std::optional<std::int64_t> chosen = canvas_->choice().offset;
    const bool showsChosen = chosen && canvas_->offsets().contains(*chosen);
    const auto row = scene.data.segmentAt(showsChosen ? *chosen : scene.axis.offsetAt(scene.scale, middle));
    if (context_.document.partition() == nullptr || scene.data.segments.empty()) {
        name_->setText(context_.document.partition() == nullptr ? QString() : context_.document.title());
        summary_->setText({});
    } else if (brick != nullptr) {
        const ValueRange offsets = timelineWords::brickOffsets(*brick);
        name_->setText(tr("Batch %1").arg(rangeText(offsets.from, offsets.to)));
        const QString where =
            tr("%1 · segment %2").arg(timelineWords::brickSize(*brick), formatSegment(brick->segment.value));
        const QString outcome = localized(core::outcomeText(brick->batch.transaction));
        summary_->setText(outcome.isEmpty() ? where : tr("%1 · %2").arg(where, outcome));
    } else if (row && canvas_->isZoomed() && segmentsInView(scene.data, scene.axis, scene.scale) < 2) {
        const auto batches = static_cast<int>(std::ranges::count_if(scene.bricks, [&](const core::Brick& each) {
            return !each.damage && each.segment.value == scene.data.segments[*row].name();
        }));
        const QString size = formatBytes(scene.data.segments[*row].bytes);
        name_->setText(tr("Segment %1").arg(formatSegment(scene.data.segments[*row].name())));
        summary_->setText(batches == 0 ? size : tr("%1 · %Ln batch(es) in view", nullptr, batches).arg(size));
    } else {
        name_->setText(context_.document.title());
        summary_->setText(canvas_->isZoomed()
                              ? tr("offsets %1").arg(rangeText(canvas_->offsets().from, canvas_->offsets().to))
                              : timelineWords::summary(scene.data));
    }
    overview_->setVisible(canvas_->isZoomed());
    overview_->update();
    legend_->setVisible(!canvas_->isZoomed());
    zoom_->setText(canvas_->isZoomed() ? tr("Zoomed in") : tr("Whole partition"));
}

void TimelineView::retranslate()
{
    zoom_->setAccessibleName(tr("Zoom and axis of the timeline"));
    zoom_->setIcon(icon(QStringLiteral("fit")));
    zoom_->setFont(secondaryFont());
    zoom_->setFixedSize(scaled(kZoomButton.width()), scaled(kZoomButton.height()));
    sum_->setAccount(account_.account().get());
    matchLane_->setAccessibleName(MatchLane::tr("Matches"));
    consumerLane_->setAccessibleName(ConsumerLane::tr("Consumers"));
    fitHeight();
    refreshSigns();
    overview_->setAccessibleName(tr("The visible part of the partition"));
    setAccessibleName(tr("Timeline"));
    canvas_->setAccessibleName(tr("Timeline of %1").arg(context_.document.title()));
    refreshHeader();
    canvas_->update();
    name_->setFont(bold(bodyFont()));
    summary_->setFont(secondaryFont());
    header_->setFixedHeight(scaled(kHeaderHeight));
}

void TimelineView::resizeEvent(QResizeEvent* event)
{
    View::resizeEvent(event);
    header_->setVisible(traffic_->isHidden() && height() >= scaled(kCompactHeight));
    if (!expanded_) {
        fitHeight();
    }
    layout()->activate(); // at once: the canvas draws by the height that it has
    retranslate();
}

} // namespace ui
