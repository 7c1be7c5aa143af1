#include "ui/timeline/topic_timeline.h"

#include <QDateTime>

#include <algorithm>
#include <set>

#include "core/diagnosis/offsets/account.h"
#include "core/records/statistics/segment_times.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/preferences.h"
#include "ui/document/scope_records.h"
#include "ui/document/selection.h"
#include "ui/document/shown_matches.h"
#include "ui/timeline/zoom_controls.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kTopicHeaderHeight = 30;
constexpr QSize kTopicZoomButton(160, 24);
constexpr int kRoomOfLanes = 120;
constexpr int kRoomOfExpandedLanes = 336; // 24 lanes then have room for their names

/// "28 to 31 Dec 2026"
QString daysOf(const core::TimeSpan& times)
{
    const QDate first = shownDateTime(times.first).date();
    const QDate last = shownDateTime(times.last).date();
    if (first == last) {
        return formatTimeShort(times.first);
    }
    if (first.year() == last.year() && first.month() == last.month()) {
        //: days of one month: %1 and %2 are their numbers, %3 is the month's short name, and %4 the year
        return TopicTimeline::tr("%1 to %2 %3 %4")
            .arg(QString::number(first.day()), QString::number(last.day()),
                 QLocale().monthName(last.month(), QLocale::ShortFormat), QString::number(last.year()));
    }
    //: two dates
    return TopicTimeline::tr("%1 to %2").arg(formatTimeShort(times.first), formatTimeShort(times.last));
}

/// Empty unless the check has an account of each partition. Markers and compaction leave only offsets to count.
QString amountOfTopic(const TopicLog& log, const core::Assessment& assessment)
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
        return {};
    }
    const int records = pluralCount(static_cast<std::uint64_t>(offsets));
    return areRecords && records == offsets ? TopicTimeline::tr("%Ln record(s)", nullptr, records)
                                            : TopicTimeline::tr("%1 offsets").arg(formatCount(offsets));
}

} // namespace

TopicTimeline::TopicTimeline(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , topic_(ShownTopic::of(context.document))
    , header_(new QWidget(this))
    , name_(new ElidedLabel(header_))
    , summary_(new ElidedLabel(header_))
    , allPartitions_(new LinkButton(header_))
    , zoom_(new QPushButton(header_))
    , canvas_(new TopicCanvas(this))
{
    setObjectName(QStringLiteral("timeline.topic"));
    allPartitions_->setObjectName(QStringLiteral("timeline.topic.all"));
    name_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    name_->setElideMode(Qt::ElideMiddle);
    layRow(header_, {name_, {summary_, 1}, allPartitions_, zoom_}, {16, 2, 16, 0}, 8);
    zoom_->setObjectName(QStringLiteral("timeline.topic.zoom"));
    zoom_->setMenu(new QMenu(zoom_));
    connect(zoom_->menu(), &QMenu::aboutToShow, this, &TopicTimeline::fillZoomMenu);
    header_->layout()->setSizeConstraint(QLayout::SetNoConstraint);
    header_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    layColumn(this, {header_, canvas_});
    setFocusProxy(canvas_);

    connectCanvas();
    connect(&topic_, &ShownTopic::changed, this, &TopicTimeline::takeLog);
    connect(&ShownMatches::of(context.document), &ShownMatches::changed, this, &TopicTimeline::takeMatches);
    connect(&context.document, &Document::verdictChanged, this, &TopicTimeline::takeFaults);
    connect(&context.selection, &SelectionModel::changed, this, &TopicTimeline::followSelection);
    connect(&context.preferences, &Preferences::changed, this, &TopicTimeline::retranslate); // the time zone
    onEvent(this, {QEvent::Show}, [this] { topic_.request(); });
    onRestyle(this, [this] { retranslate(); });
    retranslate();
}

void TopicTimeline::connectCanvas()
{
    connect(allPartitions_, &LinkButton::clicked, canvas_, [this] {
        canvas_->setFocus(Qt::MouseFocusReason); // the link is about to vanish
        canvas_->showAllPartitions();
    });
    connect(canvas_, &TopicCanvas::sightChanged, this, &TopicTimeline::refreshHeader);
    connect(canvas_, &TopicCanvas::faultChosen, this, &TopicTimeline::openFault);
    connect(canvas_, &TopicCanvas::partitionEntered, this, &TopicTimeline::openPartition);
    connect(canvas_, &TopicCanvas::matchChosen, this, &TopicTimeline::selectRecord);
    connect(canvas_, &TopicCanvas::timeChosen, &topic_, &ShownTopic::timeRequested);
}

void TopicTimeline::takeLog()
{
    if (isVisible()) {
        topic_.request(); // if it starts to read, it comes back here
    }
    canvas_->setLog(topic_.log(), topic_.isReading());
    assessment_.reset();
    amount_.clear();
    isLookingUp_ = false;
    takeFaults();
    takeMatches();
    followSelection();
    retranslate();
    emit loadedChanged();
}

void TopicTimeline::takeMatches()
{
    const bool hasLanes = !canvas_->log().partitions.empty();
    canvas_->setMatches(hasLanes ? ShownMatches::of(context_.document).count().times : core::MatchTimes());
}

void TopicTimeline::takeFaults()
{
    const Document& document = context_.document;
    const SharedAssessment checked = canvas_->log().partitions.empty() ? nullptr : document.assessment();
    if (std::exchange(assessment_, checked) == checked) {
        return;
    }
    // A topic that is followed has grown since the check.
    amount_ = checked != nullptr && !document.isFollowing() ? amountOfTopic(canvas_->log(), *checked) : QString();
    refreshHeader();
    canvas_->setFaults(
        checked != nullptr ? faultsOfTopic(canvas_->log(), *checked, document.caseMap(), document.scope())
                           : std::vector<TopicFault>(),
        [checked](const TopicFault& fault) { return localized(checked->findings[fault.finding].sentence); });
}

void TopicTimeline::followSelection()
{
    const Selection& selection = context_.selection.current();
    const std::vector<TopicPartition>& partitions = canvas_->log().partitions;
    const auto partition = std::ranges::find(partitions, encodedName(selection.dir), &TopicPartition::dir);
    if (partition == partitions.end() || !selection.time) {
        canvas_->setChosen(std::nullopt);
        return;
    }
    canvas_->setChosen(TopicScene::Chosen{.partition = static_cast<std::size_t>(partition - partitions.begin()),
                                          .time = selection.time->value});
}

void TopicTimeline::selectRecord(std::size_t partition, std::int64_t offset)
{
    isLookingUp_ = true;
    context_.document.run<Selection>(
        this, QStringLiteral("record"), QString(),
        [list = ScopeRecords::of(context_.document).list(), partition,
         offset](const core::RunContext& context) -> core::Result<Selection> {
            const auto opened = list->open(partition, context);
            const auto found =
                opened ? core::findOffset(opened.value()->dir, core::Offset{offset}, context) : opened.error();
            const auto place = found ? found.value().truth : std::nullopt;
            return place ? selectionOf(*place, opened.value()->dir, opened.value()->path) : Selection();
        },
        [this](const core::Result<Selection>& record) {
            if (std::exchange(isLookingUp_, false) && record && !record.value().file.isEmpty()) {
                context_.selection.select(record.value(), this);
            }
            emit loadedChanged();
        });
}

void TopicTimeline::openFault(const TopicFault& fault)
{
    const core::Finding& finding = assessment_->findings[fault.finding];
    if (const CaseReplica* const replica = context_.document.caseMap().replicaOf(finding)) {
        // A selection within an open replica names its directory without that of the broker.
        Selection place = selectionOf(finding, fault.place);
        place.dir = decodedName(replica->name);
        context_.selection.visit(decodedName(replica->dir), place, QStringLiteral("health"));
    }
}

void TopicTimeline::openPartition(std::size_t partition)
{
    const QString dir = decodedName(canvas_->log().partitions[partition].dir);
    const Selection& selection = context_.selection.current();
    if (!dir.isEmpty()) {
        const Selection kept = selection.dir == dir ? Selection{.offset = selection.offset} : Selection();
        context_.selection.visit(dir, kept, QStringLiteral("log"));
    }
}

QString TopicTimeline::summary() const
{
    const TopicLog& log = canvas_->log();
    const int partitions = pluralCount(log.partitions.size());
    const int segments = pluralCount(log.segments);

    QStringList parts = {tr("%Ln partition(s)", nullptr, partitions)};
    if (!topic_.isReading()) {
        parts << tr("%Ln segment(s)", nullptr, segments) << formatBytes(log.bytes);
    }
    if (!amount_.isEmpty()) {
        parts << amount_;
    }
    if (log.times) {
        parts << daysOf(*log.times);
    }
    return parts.join(QStringLiteral(" · "));
}

void TopicTimeline::refreshHeader()
{
    name_->setText(escapedName(canvas_->log().topic));
    summary_->setText(summary());
    allPartitions_->setVisible(!canvas_->showsAllPartitions());
    zoom_->setText(canvas_->isZoomed() ? tr("Zoomed in") : tr("Whole topic"));
}

/// With large text in a low window, the lanes do not grow with the text, or no room would be left for the records.
void TopicTimeline::fitHeight()
{
    const int wanted = isExpanded_ ? kRoomOfExpandedLanes : kRoomOfLanes;
    const int affordable = window()->height() / (isExpanded_ ? 2 : 6);
    canvas_->setRoom(std::max(kRoomOfLanes, std::min(scaled(wanted), affordable)));
    header_->setFixedHeight(scaled(kTopicHeaderHeight));

    const int total = header_->maximumHeight() + canvas_->maximumHeight();
    if (total != maximumHeight()) {
        setFixedHeight(total);
        emit heightChanged();
    }
}

void TopicTimeline::fillZoomMenu()
{
    QMenu& menu = *zoom_->menu();
    menu.clear();
    addZoomEntries(menu, *canvas_, tr("Whole Topic"), canvas_->isZoomed() || !canvas_->showsAllPartitions());
    menu.addAction(isExpanded_ ? tr("Smaller Lanes") : tr("Larger Lanes"), this, [this] {
        isExpanded_ = !isExpanded_;
        fitHeight();
    });
}

void TopicTimeline::retranslate()
{
    zoom_->setIcon(icon(QStringLiteral("fit")));
    zoom_->setFont(secondaryFont());
    zoom_->setFixedSize(scaled(kTopicZoomButton.width()), scaled(kTopicZoomButton.height()));
    allPartitions_->setText(tr("Show all partitions"));
    allPartitions_->setFont(secondaryFont());
    name_->setFont(bold(bodyFont()));
    summary_->setFont(secondaryFont());
    canvas_->setAccessibleName(tr("Timeline of %1").arg(escapedName(canvas_->log().topic)));
    canvas_->update();
    refreshHeader();
    fitHeight();
}

} // namespace ui
