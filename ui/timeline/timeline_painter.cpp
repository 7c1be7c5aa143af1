#include "ui/timeline/timeline_painter.h"

#include <QFontMetricsF>
#include <QPolygonF>

#include <algorithm>
#include <array>
#include <cmath>

#include "core/diagnosis/offsets/account_text.h"
#include "ui/timeline/deletion_marks.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr double kTextInset = 5;
constexpr int kLeastTickPixels = 96;
constexpr double kLabelGap = 6;
constexpr double kLabelInset = 4;

constexpr std::array kNamedLanes = {TimelineLane::Findings, TimelineLane::Epochs, TimelineLane::Transactions};

Qt::PenStyle penOf(TimelineMarkerKind kind)
{
    using Kind = TimelineMarkerKind;
    const bool dashed = kind == Kind::RecoveryPoint || kind == Kind::CleanerPoint || kind == Kind::Cut;
    return dashed                        ? Qt::DashLine
           : kind == Kind::HighWatermark ? Qt::DashDotLine
           : kind == Kind::LastStable    ? Qt::DotLine
                                         : Qt::SolidLine;
}

bool showsPositions(const TimelineScene& scene)
{
    return scene.level == TimelineLevel::Batch ||
           (scene.level == TimelineLevel::Batches && scene.axis.kind() == TimelineAxisKind::Bytes);
}

} // namespace

int TimelinePainter::gutter()
{
    static QString measuredFor; // every use of the scale asks, and shaping text is slow
    static double widest = 0;
    const QFont font = bold(smallFont());
    if (const QString key = font.key() + timelineWords::laneName(TimelineLane::Segments);
        std::exchange(measuredFor, key) != key) {
        widest = scaled(62);
        for (const TimelineLane lane : kNamedLanes) {
            widest = std::max(widest, QFontMetricsF(font).horizontalAdvance(timelineWords::laneName(lane)));
        }
    }
    return scaled(12) + static_cast<int>(widest) + scaled(18);
}

void TimelinePainter::paintLaneName(QPainter& painter, const QString& words, int height)
{
    drawElided(&painter, QRectF(scaled(12), 0, gutter() - scaled(12), height), words, bold(smallFont()),
               Tints::current().color(Tint::Text2));
}

void TimelinePainter::paint(const QRectF& exposed)
{
    painter_.fillRect(exposed, tints_.color(Tint::Base));
    painter_.setFont(font_);
    if (scene_.data.segments.empty()) {
        const bool notSent = scene_.data.account && scene_.data.account->count(core::OffsetState::NotSent) > 0;
        const QString sentence = notSent ? tr("The segments were not sent.")
                                 : scene_.data.logStart
                                     ? tr("No segments: if started, the broker would create an empty log at offset %1.")
                                           .arg(formatOffset(*scene_.data.logStart))
                                     : tr("No segments: if started, the broker would create an empty log.");
        drawElided(&painter_, QRectF(scene_.scale.left(), 0, scene_.scale.width(), scene_.height), sentence, font_,
                   tints_.color(Tint::Text2), Qt::AlignHCenter);
        return;
    }
    // The notes on a corrupt batch take the room of the lanes, which say little about a single batch.
    const core::Brick* const middle = scene_.brickAt((scene_.scale.left() + scene_.scale.right()) / 2);
    const OpenBatch* const noted =
        scene_.level == TimelineLevel::Batch && scene_.lanes.isFull() && middle != nullptr && !middle->batch.crcValid
            ? scene_.insideOf(*middle)
            : nullptr;
    painter_.setClipRect(QRectF(scene_.scale.left() - 1, 0, scene_.scale.width() + 2, scene_.height));
    stage();
    if (noted != nullptr) {
        batchNotes(*noted);
    } else if (scene_.lanes.isFull()) {
        epochs();
        transactions();
        for (const TimelineLane lane : kNamedLanes) {
            name(timelineWords::laneName(lane), scene_.lanes.band(lane));
        }
    }
    belowLogStart();
    if (scene_.unread && scene_.level != TimelineLevel::Batch) {
        unread(*scene_.unread);
    }
    painter_.setClipping(false);
    lead();
    if (noted == nullptr) {
        findings();
    }
    markers();
    caretLabel();
    ruler();
    if (scene_.level == TimelineLevel::Batches && scene_.lanes.isFull()) {
        legend();
    }
    caret();
    if (scene_.rubber) {
        QRectF rect = places(*scene_.rubber, {0, scene_.height});
        QColor fill = tints_.color(Tint::Accent);
        fill.setAlphaF(0.16F);
        painter_.fillRect(rect, fill);
        painter_.setPen(QPen(tints_.color(Tint::Accent), 1));
        painter_.drawLine(rect.topLeft(), rect.bottomLeft());
        painter_.drawLine(rect.topRight(), rect.bottomRight());
    }
    const bool framesItself =
        scene_.level >= TimelineLevel::Batches && scene_.current && scene_.current->lane == TimelineLane::Segments;
    if (framesItself) { // the keys move the selection
        drawFocus(&painter_, QRect(0, 0, scene_.width, scene_.height), false);
    } else if (const auto box = scene_.current ? itemRect(scene_, *scene_.current) : std::nullopt) {
        drawRounded(&painter_, box->adjusted(-2, -2, 2, 2), QPen(tints_.color(Tint::Base), 4), Qt::NoBrush, 3);
        drawRounded(&painter_, box->adjusted(-2, -2, 2, 2), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 3);
    }
}

QRectF TimelinePainter::places(const ValueRange& range, const TimelineBand& band) const
{
    return between(scene_.scale.pixelOf(range.from), scene_.scale.pixelOf(range.to), band);
}

QRectF TimelinePainter::between(double left, double right, const TimelineBand& band) const
{
    return {QPointF(std::max(left, scene_.scale.left() - 4), band.top),
            QPointF(std::min(right, scene_.scale.right() + 4), band.bottom())};
}

QFont TimelinePainter::sized(QFont font)
{
    font.setPixelSize(QFontInfo(smallFont()).pixelSize());
    return font;
}

void TimelinePainter::name(const QString& words, const TimelineBand& band)
{
    painter_.save();
    painter_.setClipping(false);
    painter_.setFont(boldFont_);
    painter_.setPen(tints_.color(Tint::Text2));
    painter_.drawText(QRectF(scaled(12), band.top, scene_.scale.left(), band.height),
                      Qt::AlignVCenter | Qt::TextDontClip, band.height > 0 ? words : QString());
    painter_.restore();
}

bool TimelinePainter::write(const QRectF& box, const QString& text, const QFont& font, const QColor& ink,
                            Qt::Alignment alignment)
{
    const bool fits = box.width() > 4 && QFontMetricsF(font).horizontalAdvance(text) <= box.width();
    if (fits) {
        painter_.setFont(font);
        painter_.setPen(ink);
        painter_.drawText(box, static_cast<int>(alignment | Qt::AlignVCenter) | Qt::TextDontClip, text);
    }
    return fits;
}

bool TimelinePainter::take(double left, double right)
{
    const bool free = left >= 0 && right <= scene_.width && std::ranges::none_of(taken_, [&](const auto& other) {
                          return left < other.second + kLabelGap && other.first < right + kLabelGap;
                      });
    if (free) {
        taken_.emplace_back(left, right);
    }
    return free;
}

/// Inside a segment the axis only interpolates times and bytes, so batches give their own values.
std::vector<RulerTick> TimelinePainter::ticks() const
{
    const double each = scaled(kLeastTickPixels);
    const TimelineAxisKind kind = scene_.axis.kind();
    if (scene_.level < (kind == TimelineAxisKind::Offset ? TimelineLevel::Batch : TimelineLevel::Batches)) {
        const double widestOffset = QFontMetricsF(font_).horizontalAdvance(formatOffset(scene_.data.to));
        return rulerTicks(scene_.axis, scene_.scale,
                          kind == TimelineAxisKind::Offset ? std::max(each, widestOffset + scaled(36)) : each);
    }
    std::vector<RulerTick> ticks;
    for (const core::Brick& brick : scene_.bricks) {
        const BrickPlace place = scene_.placeOf(brick);
        if (scene_.level == TimelineLevel::Batch && place.width() > each) {
            const auto first = static_cast<std::int64_t>(place.posAt(scene_.scale.left()));
            const auto last = static_cast<std::int64_t>(place.posAt(scene_.scale.right()));
            const TimelineScale bytes({first, last}, 0, static_cast<double>(last - first) * place.perByte());
            for (const std::int64_t pos : roundValues(bytes, each)) {
                ticks.push_back({place.pixelOf(static_cast<std::uint64_t>(pos)) + place.perByte() / 2, pos});
            }
        } else if (scene_.level == TimelineLevel::Batches &&
                   (ticks.empty() || place.left > ticks.back().pixel + each)) {
            if (place.left >= scene_.scale.left()) {
                ticks.push_back({place.left, brick.batch.header.pos.value});
            }
        }
    }
    return ticks;
}

void TimelinePainter::ruler()
{
    const TimelineBand& band = scene_.lanes.band(TimelineLane::Ruler);
    const TimelineAxisKind kind = showsPositions(scene_) ? TimelineAxisKind::Offset : scene_.axis.kind();
    const std::array titles = {tr("Offset"), tr("Time"), tr("Bytes")};
    const QString title = showsPositions(scene_) ? tr("Position") : titles.at(static_cast<std::size_t>(kind));
    name(title, band);
    const std::vector<RulerTick> shown = ticks();
    const std::int64_t distance = tickDistance(shown);
    const QFontMetricsF metrics(font_);
    const auto markers = scene_.lanes.isFull() ? std::exchange(taken_, {}) : taken_;
    take(0, scaled(20) + QFontMetricsF(boldFont_).horizontalAdvance(title) - kLabelGap);
    std::optional<std::int64_t> labelled;
    painter_.setFont(font_);
    for (const RulerTick& tick : shown) {
        if (tick.pixel < scene_.scale.left() - 1 || tick.pixel > scene_.scale.right() + 1) {
            continue;
        }
        painter_.fillRect(QRectF(std::floor(tick.pixel), band.bottom() - 3, 1, 3), tints_.color(Tint::LineStrong));
        const QString words = timelineWords::tick(kind, tick.value, distance, labelled);
        const double half = metrics.horizontalAdvance(words) / 2;
        if (take(tick.pixel - half, tick.pixel + half)) {
            labelled = tick.value;
            painter_.setPen(tints_.color(Tint::Text2));
            painter_.drawText(QPointF(tick.pixel - half, band.bottom() - scaled(6)), words);
        }
    }
    taken_ = markers;
    painter_.fillRect(QRectF(scene_.scale.left(), band.bottom(), scene_.scale.width(), 1), tints_.color(Tint::Line));
}

void TimelinePainter::epochs()
{
    const TimelineBand& band = scene_.lanes.band(TimelineLane::Epochs);
    if (band.height == 0) {
        return;
    }
    double drawnTo = -1e9;
    for (std::size_t row = 0; row < scene_.data.epochs.size(); ++row) {
        const TimelineEpoch& epoch = scene_.data.epochs[row];
        QRectF rect = places(scene_.axis.placesOf({epoch.from, epoch.to}), band);
        if (rect.right() < scene_.scale.left() || rect.left() > scene_.scale.right() || rect.right() < drawnTo + 0.5) {
            continue;
        }
        drawnTo = rect.right();
        painter_.fillRect(rect, tints_.color(row % 2 == 0 ? Tint::EpochA : Tint::EpochB));
        rect.setLeft(std::max(rect.left(), scene_.scale.left()) + kTextInset);
        const QFontMetricsF metrics(font_);
        const QString number = QString::number(epoch.epoch);
        const QString words = tr("epoch %1").arg(number);
        if (metrics.horizontalAdvance(number) <= rect.width()) {
            drawElided(&painter_, rect, metrics.horizontalAdvance(words) <= rect.width() ? words : number, font_,
                       tints_.color(Tint::Text));
        }
    }
}

/// The times of deletion count from the newest file, which need not be of today.
void TimelinePainter::nowLabel()
{
    const core::TimestampMs now = scene_.retention->now;
    const QString words = tr("as of %1 %2").arg(formatTimeShort(now.value), minuteOf(now));
    const double width = QFontMetricsF(boldFont_).horizontalAdvance(words) + 2 * kLabelInset;
    const TimelineBand& band = scene_.lanes.band(scene_.lanes.isFull() ? TimelineLane::Markers : TimelineLane::Ruler);
    if (const QRectF label(scene_.scale.right() - width, band.top, width, scaled(16));
        take(label.left(), label.right())) {
        drawRounded(&painter_, label, Qt::NoPen, tints_.background(Look::Info), 3);
        write(label, words, boldFont_, tints_.color(Tint::Text), Qt::AlignHCenter);
    }
}

/// Beside the ruler there is room only for both ends and for what the next startup cuts.
void TimelinePainter::markers()
{
    const bool full = scene_.lanes.isFull();
    const TimelineBand& band = scene_.lanes.band(full ? TimelineLane::Markers : TimelineLane::Ruler);
    const QFontMetricsF metrics(boldFont_);
    std::vector<WantedLabel> wanted;
    std::vector<Look> looks;
    QStringList words;
    if (full) {
        taken_.clear();
    }
    if (scene_.retention != nullptr) {
        nowLabel();
    }
    for (MarkerGroup& group : groupMarkers(scene_.data.markers)) {
        // In a copy that lacks its first segments, the log starts before the first one that is here.
        const bool endsLead = !scene_.data.lead.empty() && scene_.data.lead.back().to == group.offset;
        const double x = scene_.pixelOf(group.offset);

        // A transaction that is open just before the end is normal, and its label would crowd that of the end.
        constexpr int kRoomOfEndLabel = 100;
        const bool isNearEnd = scene_.pixelOf(scene_.data.to) - x < scaled(kRoomOfEndLabel);
        std::erase_if(group.kinds, [&](TimelineMarkerKind kind) {
            const bool matters =
                (kind == TimelineMarkerKind::End && scene_.retention == nullptr) || kind == TimelineMarkerKind::Cut ||
                (kind == TimelineMarkerKind::LastStable && !isNearEnd) || (isLogStart(kind) && endsLead);
            return !full && !matters;
        });
        if (group.kinds.empty() || x < scene_.scale.left() - 1 || x > scene_.scale.right() + 1) {
            continue;
        }
        words.push_back(timelineWords::markerLabel(group));
        wanted.push_back({x - kLabelInset, metrics.horizontalAdvance(words.back()) + 2 * kLabelInset});
        const bool solid =
            std::ranges::any_of(group.kinds, [](TimelineMarkerKind kind) { return penOf(kind) == Qt::SolidLine; });
        const bool cut = std::ranges::count(group.kinds, TimelineMarkerKind::Cut) > 0;
        looks.push_back(cut ? Look::Loss : Look::Info);
        painter_.setPen(looks.back() == Look::Info
                            ? QPen(tints_.color(Tint::Text2), 1, solid ? Qt::SolidLine : penOf(group.kinds.front()))
                            : QPen(tints_.foreground(looks.back()), 1.6, Qt::DashLine));
        const double at = std::floor(std::min(x, scene_.scale.right() - 1)) + 0.5;
        painter_.drawLine(QPointF(at, scene_.lanes.band(TimelineLane::Ruler).bottom() - scaled(4)),
                          QPointF(at, scene_.lanes.band(TimelineLane::Segments).bottom()));
    }
    const auto starts = placeLabels(wanted, scene_.scale.left() - kLabelInset, scene_.scale.right() + 1, kLabelGap + 1);
    for (std::size_t i = 0; i < starts.size(); ++i) {
        const double width = wanted[i].width;
        const double start = starts[i].value_or(-1);
        for (const double left : {start, wanted[i].pixel - width - scaled(kGlyph) / 2.0}) {
            if (left > scene_.scale.left() - kLabelGap && take(left, left + width)) {
                const QRectF label(left, band.top, width, scaled(16));
                drawRounded(&painter_, label, Qt::NoPen, tints_.background(looks[i]), 3);
                write(label, words[static_cast<qsizetype>(i)], boldFont_,
                      looks[i] == Look::Info ? tints_.color(Tint::Text) : tints_.foreground(looks[i]),
                      Qt::AlignHCenter);
                break;
            }
        }
    }
}

/// Nothing if no caret is drawn.
std::optional<double> TimelinePainter::caretPixel() const
{
    if (!scene_.choice.offset) {
        return std::nullopt;
    }
    const std::int64_t offset = *scene_.choice.offset;
    const double start = scene_.axis.pixelOf(scene_.scale, offset);
    const double x =
        offset < scene_.data.to ? (start + scene_.axis.pixelOf(scene_.scale, offset + 1, true)) / 2 : start;
    const auto chosen = std::ranges::find_if(
        scene_.bricks, [offset](const core::Brick& each) { return each.from <= offset && offset < each.to; });
    if (chosen != scene_.bricks.end() && scene_.insideOf(*chosen) != nullptr) {
        return std::nullopt; // its bytes have a frame
    }
    if (x < scene_.scale.left() - 1 || x > scene_.scale.right() + 1) {
        return std::nullopt;
    }
    return std::round(x);
}

/// The selected offset stands in the ruler, unless a finding or a marker has the place.
void TimelinePainter::caretLabel()
{
    const std::optional<double> x = caretPixel();
    if (!x || scene_.choice.estimated || scene_.lanes.isFull() || scene_.level > TimelineLevel::Segments) {
        return;
    }
    const QString words = formatOffset(*scene_.choice.offset);
    const double width = QFontMetricsF(boldFont_).horizontalAdvance(words) + 2 * kTextInset;
    const QRectF label(*x - width / 2, scene_.lanes.band(TimelineLane::Ruler).top, width, scaled(16));
    if (take(label.left(), label.right())) {
        drawRounded(&painter_, label, Qt::NoPen, tints_.color(Tint::Accent), 3);
        write(label, words, boldFont_, tints_.color(Tint::OnAccent), Qt::AlignHCenter);
    }
}

void TimelinePainter::caret()
{
    const std::optional<double> pixel = caretPixel();
    if (!pixel) {
        return;
    }
    const double x = *pixel;
    const TimelineBand& segments = scene_.lanes.band(TimelineLane::Segments);
    const double top = segments.top - 4;
    const double reach = scaled(5);
    painter_.fillRect(QRectF(x - 1, top, 2, scaled(scene_.level == TimelineLevel::Segments ? 12 : 16)),
                      tints_.color(Tint::Accent));
    painter_.setRenderHint(QPainter::Antialiasing);
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(tints_.color(Tint::Accent));
    painter_.drawPolygon(QPolygonF({{x - reach, top}, {x + reach, top}, {x, top + reach + 2}}));
    painter_.setRenderHint(QPainter::Antialiasing, false);
}

void TimelinePainter::findings()
{
    const TimelineBand& band = scene_.lanes.band(TimelineLane::Findings);
    const int size = std::min(scaled(kGlyph), band.height);
    const bool full = scene_.lanes.isFull();
    const auto isChosen = [this](const MergedMark& mark) {
        return scene_.choice.mark >= mark.first && scene_.choice.mark <= mark.last;
    };
    // The ruler keeps its numbers where the box of a segment already tells of a whole index file, and where a finding
    // has no place in the log.
    const auto isWrong = [&](const MergedMark& mark) {
        const TimelineMark& own = scene_.data.marks[mark.mark];
        const bool nowhere = !own.placed && !own.ofIndex && own.offset == scene_.data.from && mark.count == 1 &&
                             !scene_.data.segments.front().worst;
        return mark.worst < Look::Ok &&
               (full || (!nowhere && (scene_.level != TimelineLevel::Segments || !own.ofIndex || own.placed)));
    };
    const auto drawGlyph = [&](const MergedMark& mark) {
        const QRectF place(mark.pixel - size / 2.0, band.middle() - size / 2.0, size, size);
        if (isChosen(mark) && full) {
            drawRounded(&painter_, place.adjusted(-3, -3, 3, 3), QPen(tints_.color(Tint::Accent), 1.5),
                        tints_.color(Tint::Selected), 4);
        }
        painter_.drawPixmap(place.topLeft(), glyph(mark.worst, size, painter_.device()->devicePixelRatioF()));
        taken_.emplace_back(place.left() + kLabelInset, place.right() - kLabelInset);
    };
    std::vector<MergedMark> wrong;
    std::ranges::copy_if(scene_.marks, std::back_inserter(wrong), isWrong);
    std::ranges::for_each(wrong, drawGlyph);
    std::ranges::stable_sort(wrong, {}, &MergedMark::worst);
    constexpr std::size_t kMostLabels = 4; // the ruler needs the rest of its row
    std::size_t labels = 0;
    for (const MergedMark& mark : wrong) {
        const std::size_t finding = scene_.data.marks[mark.mark].finding;
        const core::Offset offset{scene_.data.marks[mark.mark].offset};
        const core::AccountRange* const range =
            scene_.data.account != nullptr ? scene_.data.account->at(offset) : nullptr;
        const bool isCounted = !full && range != nullptr && !scene_.data.marks[mark.mark].ofIndex;
        const std::optional<core::Harm> counted = isCounted ? core::harmOfBytes(range->state) : std::nullopt;
        const AbsentRange* const hole = absentAt(scene_.data.holes, offset.value);
        if (!full && hole != nullptr && mark.count == 1 &&
            scene_.boxOf(*hole, band).width() > scaled(kLeastTickPixels)) {
            continue; // it has its own label
        }
        if (!full && scene_.level == TimelineLevel::Segments && scene_.data.marks[mark.mark].ofIndex &&
            mark.count == 1) {
            continue; // its segment shows it, and the ruler needs its numbers
        }
        const QString title = counted ? localized(core::partPhrase(*scene_.data.account, core::sumPartOf(*range)))
                              : finding < scene_.titles.size() ? localized(scene_.titles[finding])
                                                               : timelineWords::lookName(mark.worst);
        const QString more = mark.count > 1 ? u'+' + formatCount(mark.count - 1) : QString();
        const QColor ink = tints_.foreground(counted ? lookOf(*counted) : mark.worst);
        double end = mark.pixel + size / 2.0;
        const auto label = [&](const QString& words, bool after) {
            const double width = QFontMetricsF(boldFont_).horizontalAdvance(words);
            const double left = after ? end + kLabelGap + 1 : mark.pixel - size / 2.0 - kLabelGap - width;
            const bool placed = width > 0 && left >= scene_.scale.left() && take(left, left + width) &&
                                write(QRectF(left, band.top, width + 1, band.height), words, boldFont_, ink);
            end = placed && after ? left + width : end;
            return placed;
        };
        const QString words = QStringList{title, more}.join(u' ').trimmed();
        // The label of the log end needs its room too.
        const double endRoom = scaled(kLeastTickPixels);
        const double reach = std::max(endRoom, QFontMetricsF(boldFont_).horizontalAdvance(words) + size);
        const bool nearEnd = !full && mark.pixel + reach > scene_.scale.right() - endRoom;
        if ((full || labels < kMostLabels) && (label(words, !nearEnd) || label(words, nearEnd))) {
            ++labels;
        } else {
            label(more, true);
        }
        if (mark.until > end + kLabelGap) {
            const double y = full ? band.middle() : band.bottom();
            painter_.fillRect(QRectF(end + kLabelInset, y, mark.until - end - kLabelInset, 1), ink);
            painter_.fillRect(QRectF(mark.until, y - 4, 1, 9), ink);
        }
    }
    for (const MergedMark& mark : scene_.marks) {
        if (full && !isWrong(mark) && (isChosen(mark) || take(mark.pixel - 2, mark.pixel + 2))) {
            drawGlyph(mark);
        }
    }
}

std::optional<QRectF> TimelinePainter::itemRect(const TimelineScene& scene, const TimelineItem& item)
{
    const TimelineBand& band = scene.lanes.band(item.lane);
    const ValueRange range = placesOf(scene.data, scene.axis, item);
    const double left = std::max(scene.scale.pixelOf(range.from), scene.scale.left());
    const double right = std::min(scene.scale.pixelOf(range.to), scene.scale.right());
    if (right < scene.scale.left() || left > scene.scale.right() || band.height == 0) {
        return std::nullopt;
    }
    const QRectF box(left, band.top, std::max(4.0, right - left), band.height);
    const double half = scaled(kGlyph) / 2.0 + 2;
    switch (item.lane) {
    case TimelineLane::Markers:
        return box.adjusted(-6, 0, 2, 0);
    case TimelineLane::Findings:
        return QRectF(left - half, band.middle() - half, 2 * half, 2 * half);
    default:
        return box;
    }
}

void TimelinePainter::transactions()
{
    using State = core::TransactionSpan::State;
    painter_.save();
    painter_.setRenderHint(QPainter::Antialiasing);
    for (const State state : {State::Open, State::Committed, State::Aborted}) {
        double drawnEnd = -1e9;
        for (std::size_t row = 0; row < scene_.data.transactions.size(); ++row) {
            const core::TransactionSpan& span = scene_.data.transactions[row];
            const auto box = span.state == state ? itemRect(scene_, {TimelineLane::Transactions, row}) : std::nullopt;
            if (box && std::abs(box->right() - drawnEnd) >= kMergePixels) {
                drawnEnd = box->right();
                transaction(span, *box);
            }
        }
    }
    painter_.restore();
}

/// Committed ones take the upper half of the lane, aborted ones the lower.
void TimelinePainter::transaction(const core::TransactionSpan& span, const QRectF& box)
{
    if (span.state == core::TransactionSpan::State::Open) {
        paintHarm(painter_, box, core::Harm::Blocked);
        return;
    }
    const bool aborted = span.state == core::TransactionSpan::State::Aborted;
    const QColor colour = aborted ? tints_.color(Tint::Text2) : tints_.foreground(Look::Ok);
    const double radius = box.height() / 7;
    const QPointF end(box.right() - radius - 1, box.top() + box.height() * (aborted ? 0.75 : 0.25));
    painter_.setPen(QPen(colour, 1.2, aborted ? Qt::DotLine : Qt::SolidLine));
    painter_.drawLine(QPointF(box.left() + 1, end.y()), end);
    painter_.setPen(QPen(colour, 1.2));
    if (aborted) {
        painter_.drawLine(end - QPointF(radius, radius), end + QPointF(radius, radius));
        painter_.drawLine(end - QPointF(radius, -radius), end + QPointF(radius, -radius));
    } else {
        painter_.setBrush(colour);
        painter_.drawEllipse(end, radius - 0.5, radius - 0.5);
    }
}

void TimelinePainter::belowLogStart()
{
    if (!scene_.data.logStart || *scene_.data.logStart <= scene_.data.from) {
        return;
    }
    const ValueRange gone = scene_.axis.placesOf({scene_.data.from, *scene_.data.logStart});
    for (const TimelineLane lane : {TimelineLane::Epochs, TimelineLane::Segments}) {
        const TimelineBand& band = scene_.lanes.band(lane);
        if (band.height > 0 && gone.to > gone.from) {
            painter_.fillRect(places(gone, band), QBrush(tints_.color(Tint::LineStrong), Qt::BDiagPattern));
        }
    }
}

} // namespace ui
