// The timeline of the server logs on the Overview. Each story becomes a lane, with a bar for each run and marks for
// starts, ends and errors. A story is what all server logs of one broker say together, a run is one life of its
// process, and a match is all occurrences of one message. A match is fatal if it explains why a run failed.
//
// A Look is the colour and icon of a severity, ordered from the worst: Block, Loss, Wrong, Slow, Ok, Info. Here Block
// marks a failure, Loss a killed broker, Slow another error, Ok a start, and Info any other end.

#include "ui/overview/log_events.h"

#include <QDateTime>
#include <QPainter>
#include <QTimeZone>

#include <algorithm>
#include <set>

#include "core/case/case_evidence.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "core/io/path.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kEventsLeft = 104;
constexpr int kEventsRight = 76; // for the label of the last event
constexpr int kEventsAxis = 28;
constexpr int kEventsLane = 24;
constexpr std::size_t kMostLanes = 6; // the breadcrumb leads to the others
constexpr std::int64_t kEventsDayMs = 86'400'000;

/// A log does not name its time zone, so its times are shown as they are written.
QString loggedTime(std::int64_t ms, const char* format)
{
    return QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()).toString(QString::fromLatin1(format));
}

/// A tick at midnight shows the date.
const char* eventTickFormat(std::int64_t ms, bool withSeconds)
{
    if (ms % kEventsDayMs == 0) {
        return "MM-dd";
    }
    return withSeconds ? "HH:mm:ss" : "HH:mm";
}

/// The starts, stops and errors of the brokers belong to a problem that a log names, or that a stop can have caused.
bool hasLogEvents(const core::Assessment& assessment, const core::CaseIncident& problem)
{
    const auto isLogged = [&](std::size_t i) { return assessment.findings[i].has(core::Trait::Logged); };
    const bool answersLine = std::ranges::count(assessment.answers, problem.index, &core::LogAnswer::incident) > 0;
    const bool isOutageOrLoss = core::isAtLeast(problem.first.severity, core::Severity::Loss);
    return isOutageOrLoss || answersLine || std::ranges::any_of(problem.findings, isLogged);
}

/// Those with its findings, and those with another replica of its partition.
std::set<std::size_t> brokersOfProblem(const CaseAnswer& answer, const core::CaseIncident& problem)
{
    const std::string partition = core::lastName(answer.causeOf(problem).partition());
    std::set<std::size_t> brokers;
    for (const CaseReplica& replica : answer.map->replicas) {
        if (replica.name == partition) {
            brokers.insert(replica.broker);
        }
    }
    for (std::size_t broker = 0; broker < answer.map->brokers.size(); ++broker) {
        const auto isOnBroker = [&](std::size_t i) {
            return std::ranges::count(answer.map->brokers[broker].logDirs, answer.finding(i).logDir) > 0;
        };
        if (std::ranges::any_of(problem.findings, isOnBroker)) {
            brokers.insert(broker);
        }
    }
    return brokers;
}

/// The logs of these brokers, and those of no broker in the case. Without brokers, these are all logs.
std::vector<const core::LogStory*> storiesOfBrokers(const CaseAnswer& answer, const std::set<std::size_t>& brokers)
{
    std::vector<const core::LogStory*> stories;
    const std::vector<CaseBroker>& known = answer.map->brokers;
    for (const core::LogStory& story : answer.subject->evidence().stories) {
        const auto own =
            story.nodeId ? std::ranges::find(known, std::to_string(*story.nodeId), &CaseBroker::nodeId) : known.end();
        if (brokers.empty() || own == known.end() || brokers.contains(static_cast<std::size_t>(own - known.begin()))) {
            stories.push_back(&story);
        }
    }
    return stories;
}

} // namespace

QWidget* newLogEvents(const CaseAnswer& answer, const core::CaseIncident* problem)
{
    if (answer.subject == nullptr || (problem != nullptr && !hasLogEvents(*answer.assessment, *problem))) {
        return nullptr;
    }
    std::set<std::size_t> brokers;
    if (problem != nullptr) {
        brokers = brokersOfProblem(answer, *problem);
    } else if (answer.scope.broker) {
        brokers = {*answer.scope.broker};
    }

    auto events = std::make_unique<LogEvents>(nullptr);
    events->setStories(storiesOfBrokers(answer, brokers));
    return events->isEmpty() ? nullptr : events.release();
}

LogEvents::LogEvents(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("overview.events"));
    onToolTip(this, [this](const QPoint& place) { return tipAt(place); });
}

QString LogEvents::laneName(const core::LogStory& story)
{
    if (story.nodeId) {
        return tr("Broker %1").arg(*story.nodeId);
    }
    return story.ofBroker ? tr("Broker") : tr("Other log");
}

LogEvents::Mark LogEvents::endOf(const core::LoggedRun& run)
{
    using End = core::LoggedRun::End;
    switch (run.end) {
    case End::Failed:
        return {run.to, Look::Block, tr("Failed")};
    case End::Killed:
        return {run.to, Look::Loss, tr("Did not shut down")};
    case End::ShutDown:
        return {run.to, Look::Info, tr("Shut down")};
    case End::Unknown:
        break;
    }
    return {run.to, Look::Info, tr("Log ends")};
}

LogEvents::Lane LogEvents::laneOf(const core::LogStory& story)
{
    Lane lane{.name = laneName(story), .runs = story.runs};

    // A known error gets one mark, where it was logged last.
    for (const core::LogMatch& match : story.matches) {
        const bool fatal = core::explainsFailure(match.role);
        // The time is 0 if it is unknown.
        if (match.last.at.time > 0 && (fatal || match.last.level >= core::LogLevel::Error)) {
            const QString title = localizedSource(match.message->title);
            const QString label = match.count > 1 ? tr("%1 (%2 times)").arg(title, formatCount(match.count)) : title;
            lane.marks.push_back({.time = match.last.at.time,
                                  .look = fatal ? Look::Block : Look::Slow,
                                  .label = label,
                                  .quote = localized(core::sentenceOf(match.last))});
        }
    }

    // The latest run comes first, so that its marks get the room where equal ones collide.
    for (auto run = story.runs.rbegin(); run != story.runs.rend(); ++run) {
        lane.marks.push_back(endOf(*run));
        // Otherwise the log begins in the middle of the run.
        if (run->started) {
            lane.marks.push_back({run->from, Look::Ok, tr("Started")});
        }
    }
    std::ranges::stable_sort(lane.marks, {}, &Mark::look);
    return lane;
}

QString LogEvents::describe(const Mark& mark)
{
    return loggedTime(mark.time, "yyyy-MM-dd HH:mm:ss ") + mark.label;
}

void LogEvents::setStories(const std::vector<const core::LogStory*>& stories)
{
    lanes_.clear();
    range_ = {INT64_MAX, 0};
    QStringList spoken;
    for (const core::LogStory* const story : stories) {
        if (Lane lane = laneOf(*story); !lane.marks.empty() && lanes_.size() < kMostLanes) {
            spoken << lane.name;
            std::vector<Mark> inOrder = lane.marks;
            std::ranges::stable_sort(inOrder, {}, &Mark::time);
            std::ranges::transform(inOrder, std::back_inserter(spoken), describe);
            // The first run can begin before the first mark, because a run without a logged start has no mark there.
            const std::int64_t first =
                std::min(inOrder.front().time, lane.runs.empty() ? INT64_MAX : lane.runs[0].from);
            range_ = {std::min(range_.from, first), std::max(range_.to, inOrder.back().time + 1)};
            lanes_.push_back(std::move(lane));
        }
    }

    setAccessibleName(tr("Events in the server logs"));
    setAccessibleDescription(spoken.join(u'\n'));
    setFixedHeight(laneRect(lanes_.size()).top() + scaled(8));
    update();
}

TimelineScale LogEvents::scale() const
{
    return {range_, static_cast<double>(scaled(kEventsLeft)),
            static_cast<double>(std::max(1, width() - scaled(kEventsLeft + kEventsRight)))};
}

QRect LogEvents::laneRect(std::size_t lane) const
{
    return {0, scaled(kEventsAxis + kEventsLane * static_cast<int>(lane)), width(), scaled(kEventsLane - 4)};
}

void LogEvents::paintAxis(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const std::vector<std::int64_t> ticks = roundValues(scale(), scaled(90), roundTimes());
    const bool seconds = std::ranges::any_of(ticks, [](std::int64_t time) { return time % 60'000 != 0; });
    painter.setFont(bold(secondaryFont()));
    painter.setPen(tints.color(Tint::Text));
    painter.drawText(QRect(0, 0, width(), scaled(kEventsAxis)), Qt::AlignVCenter,
                     loggedTime(range_.from, "yyyy-MM-dd"));

    painter.setFont(smallFont());
    painter.setPen(tints.color(Tint::Text2));
    for (const std::int64_t time : ticks) {
        // The labels have no milliseconds, so ticks within one second would all read the same.
        if (time % 1000 != 0) {
            continue;
        }
        const int x = qRound(scale().pixelOf(time));
        painter.fillRect(x, scaled(kEventsAxis - 5), 1, height(), tints.color(Tint::Line));
        const char* const format = eventTickFormat(time, seconds);
        painter.drawText(QRect(x - scaled(40), 0, scaled(80), scaled(kEventsAxis)), Qt::AlignCenter,
                         loggedTime(time, format));
    }
}

void LogEvents::paintMarks(QPainter& painter, const Lane& lane, const QRect& area) const
{
    const Tints tints = Tints::current();
    const int side = scaled(14);

    // All signs get their places first, and the labels take the room that is left.
    QRegion taken(0, 0, scaled(kEventsLeft) - side, height());
    std::vector<std::pair<const Mark*, QRect>> shown;
    for (const Mark& mark : lane.marks) {
        const QRect sign(qRound(scale().pixelOf(mark.time)) - side / 2, area.center().y() - side / 2 + 1, side, side);
        if (!taken.intersects(sign)) {
            taken += sign;
            shown.emplace_back(&mark, sign);
        }
    }

    for (const auto& [mark, sign] : shown) {
        if (mark->look == Look::Loss) { // a killed broker: the glyph of this look would claim that data was lost
            icon(QStringLiteral("close"), Tint::Series2).paint(&painter, sign);
        } else if (mark->look < Look::Ok) {
            painter.drawPixmap(sign.topLeft(), glyph(mark->look, side, devicePixelRatioF()));
        } else {
            icon(mark->look == Look::Ok ? QStringLiteral("play") : QStringLiteral("stop"), Tint::Text2)
                .paint(&painter, sign);
        }

        const int length = painter.fontMetrics().horizontalAdvance(mark->label) + scaled(8);
        for (const int left : {sign.right() + 1, sign.left() - length}) { // what fits nowhere is in the tool tip
            if (const QRect label(left, area.top(), length, area.height());
                label.right() < width() && !taken.intersects(label)) {
                taken += label;
                painter.setPen(mark->look < Look::Ok ? tints.foreground(mark->look) : tints.color(Tint::Text2));
                painter.drawText(label, Qt::AlignCenter, mark->label);
                break;
            }
        }
    }
}

void LogEvents::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    if (lanes_.empty()) {
        return;
    }
    paintAxis(painter);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(secondaryFont());
    for (std::size_t i = 0; i < lanes_.size(); ++i) {
        const QRect area = laneRect(i);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tints.color(Tint::SegmentActive));
        for (const core::LoggedRun& run : lanes_[i].runs) {
            const double left = scale().pixelOf(run.from);
            painter.drawRoundedRect(
                QRectF(left, area.top(), std::max(2.0, scale().pixelOf(run.to) - left), area.height()), 3, 3);
        }
        painter.setPen(tints.color(Tint::Text2));
        painter.drawText(area, Qt::AlignVCenter, lanes_[i].name);
        paintMarks(painter, lanes_[i], area);
    }
}

QString LogEvents::tipAt(const QPoint& place) const
{
    QStringList lines;
    for (std::size_t i = 0; i < lanes_.size(); ++i) {
        for (const Mark& mark : lanes_[i].marks) {
            if (laneRect(i).contains(place) && std::abs(scale().pixelOf(mark.time) - place.x()) < scaled(16)) {
                lines << describe(mark) << mark.quote;
            }
        }
    }
    lines.removeAll(QString());
    return lines.mid(0, 12).join(u'\n');
}

} // namespace ui
