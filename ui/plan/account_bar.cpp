// Shows what a repair does to a log. An account (core::Account) says what became of every offset of one replica, as
// ranges with a state such as readable, corrupt or missing. Its sum is the number of offsets in each state, which the
// legend below the bar lists. paintEvent() sets up the axis, and BarPainter draws the ranges on it.
// A range's fate decides its colours. It is the state together with `unless`, which names what might still explain
// missing offsets: compaction, or an incomplete copy. `inferred` means that the state is likely, but not proven.

#include "ui/plan/account_bar.h"

#include <QPainter>

#include <algorithm>

#include "core/offsets/account_text.h"
#include "core/offsets/affected_names.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/timeline/account_legend.h"
#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

// These sizes in pixels go through scaled().
constexpr int kBarTop = 6;
constexpr int kBarTitleHeight = 20;
constexpr int kAccountBarHeight = 28;
constexpr int kGapAboveSum = 5;
constexpr int kDeletedWidth = 110; // of the box for the offsets below the log start offset
constexpr int kNarrowestDamage = 7;
constexpr int kNarrowestSegmentBox = 12;
constexpr int kTickSide = 16;
constexpr int kLabelGroundHeight = 16;

// These do not.
constexpr int kTickInset = 2; // from the ends of the bar
constexpr int kGapAfterTick = 4;
constexpr int kGapBeforeLabel = 5; // that stands beside its box
constexpr int kLabelPadding = 8;   // of a label inside its box, on both sides together
constexpr int kGroundPadding = 6;  // of the ground behind such a label, likewise
constexpr int kGapAfterDeleted = 3;
constexpr int kSamePlaceWithin = 2; // edges that are closer than this count as one

/// Paints in three layers: the records that are kept, as boxes for their segments; the other ranges on top, each wide
/// enough to be seen; and the labels, which go inside their range, or beside it if nothing else has taken that room.
class BarPainter {
public:
    BarPainter(QPainter& painter, const QRectF& band, std::function<double(std::int64_t)> pixelOf)
        : painter_(painter)
        , band_(band)
        , pixelOf_(std::move(pixelOf))
    {
    }

    /// `bases` divide what is readable into segments.
    void paint(const core::Account& account, const std::vector<std::int64_t>& bases,
               std::span<const AffectedRange> affected)
    {
        for (const core::AccountRange& range : account.ranges) {
            if (isKept(range)) {
                paintKept(range, bases);
            }
        }

        paintAffected(affected);

        struct PaintedRange {
            QRectF box;
            const core::AccountRange* range = nullptr;
        };
        std::vector<PaintedRange> painted;
        for (const core::AccountRange& range : account.ranges) {
            const QRectF box = boxOf(range.offsets, scaled(kNarrowestDamage));
            // Ranges that the previous box covers are skipped, which keeps the work in proportion to the width. Deleted
            // offsets lie before the axis, where paintEvent() draws them.
            const bool covered = !painted.empty() && box.right() < painted.back().box.right() + kSamePlaceWithin;
            if (!isKept(range) && range.state != core::OffsetState::Deleted && !box.isNull() && !covered) {
                paintFate(painter_, box, {range.state, range.unless});
                painted.push_back({box, &range});
                taken_.push_back(box);
            }
        }

        for (const PaintedRange& each : painted) {
            paintLabel(account, *each.range, each.box);
        }
    }

    /// Puts a tick on the offsets, with `text` if there is room.
    void markRecovered(core::OffsetSpan offsets, const QString& text)
    {
        const QRectF range = boxOf(offsets, 1);
        if (range.isNull()) {
            return;
        }

        if (const QRectF withText = roomForTickWithText(range, text); take(withText)) {
            writeOnLog(withText.adjusted(scaled(kTickSide) + kGapAfterTick, 0, 0, 0), text,
                       Tints::current().foreground(Look::Ok));
            paintTick(withText.left());
        } else if (const QRectF alone = roomForTick(range); take(alone)) {
            paintTick(alone.left());
        }
    }

private:
    // Present offsets are in a file that was not read. Compacted ones are no loss, so they are drawn as part of the
    // log.
    static bool isKept(const core::AccountRange& range)
    {
        return range.state == core::OffsetState::Readable || range.state == core::OffsetState::Present ||
               range.state == core::OffsetState::Compacted;
    }

    /// The line below the bar names them.
    void paintAffected(std::span<const AffectedRange> ranges)
    {
        double paintedTo = 0;
        for (const AffectedRange& range : ranges) {
            const QRectF box = boxOf(range.offsets, scaled(kNarrowestDamage));
            if (!box.isNull() && box.right() >= paintedTo + kSamePlaceWithin) {
                const Tints tints = Tints::current();
                drawPanel(&painter_, box.toRect(), tints.background(range.look), tints.foreground(range.look), 2);
                paintedTo = box.right();
                taken_.push_back(box);
            }
        }
    }

    double widthOf(const QString& text) const { return QFontMetricsF(font_).horizontalAdvance(text) + 2; }

    /// The middle of `range`, moved as far as is needed to stay inside the band.
    QRectF roomForTick(const QRectF& range) const
    {
        const double side = scaled(kTickSide);
        const double left = std::min(range.center().x() - side / 2, band_.right() - side - kTickInset);
        return {std::max(band_.left() + kTickInset, left), band_.top(), side, band_.height()};
    }

    /// The tick and its text are centred together if they fit into `range`. Otherwise the tick keeps its own place and
    /// the text follows it, unless the end of the band pushes both to the left.
    QRectF roomForTickWithText(const QRectF& range, const QString& text) const
    {
        QRectF room = roomForTick(range).adjusted(0, 0, widthOf(text) + kGapAfterTick, 0);
        room.moveRight(std::min(room.right(), band_.right() - kTickInset));
        if (room.width() < range.width()) {
            room.translate(range.center().x() - room.center().x(), 0);
        }
        return room;
    }

    void paintTick(double left)
    {
        const double side = scaled(kTickSide);
        painter_.drawPixmap(QPointF(left, band_.center().y() - side / 2),
                            glyph(Look::Ok, scaled(kTickSide), painter_.device()->devicePixelRatioF()));
    }

    /// Inside the box goes the whole label or only its number. If neither fits, the label goes to its right.
    void paintLabel(const core::Account& account, const core::AccountRange& range, const QRectF& box)
    {
        const core::SumPart part = core::sumPartOf(range);
        const QString text = localized(core::partInPlanPhrase(account, part));
        const QColor ink = inkOf({range.state, range.unless});

        if (const QString count = formatCount(part.offsets); widthOf(count) + kLabelPadding < box.width()) {
            const QString& words = widthOf(text) + kLabelPadding < box.width() ? text : count;
            QRectF ground(0, 0, widthOf(words) + kGroundPadding, scaled(kLabelGroundHeight));
            ground.moveCenter(box.center());
            if (range.state == core::OffsetState::Corrupt) { // no hatching runs through the text
                drawRounded(&painter_, ground, Qt::NoPen, Tints::current().color(Tint::Base), 3);
            }
            drawElided(&painter_, box, words, font_, ink, Qt::AlignHCenter);
        } else if (const QRectF beside(box.right() + kGapBeforeLabel, box.top(), widthOf(text), box.height());
                   take(beside)) {
            writeOnLog(beside, text, ink);
        }
    }

    /// No border of a segment runs through the text.
    void writeOnLog(const QRectF& box, const QString& text, const QColor& ink)
    {
        painter_.fillRect(box.adjusted(0, 5, 0, -5), Tints::current().color(Tint::Segment));
        drawElided(&painter_, box, text, font_, ink);
    }

    /// Null if it is out of sight.
    QRectF boxOf(core::OffsetSpan offsets, double leastWidth) const
    {
        const double left = std::max(pixelOf_(offsets.from.value), band_.left());
        const double right = std::min(pixelOf_(offsets.to.value), band_.right());
        if (right < left || pixelOf_(offsets.to.value) <= band_.left()) {
            return {};
        }
        const double width = std::max(right - left - 1, leastWidth);
        return {std::min(left, band_.right() - width), band_.top(), width, band_.height()};
    }

    void paintKept(const core::AccountRange& range, const std::vector<std::int64_t>& bases)
    {
        const QRectF box = boxOf(range.offsets, 1);
        if (box.isNull()) {
            return;
        }

        // Neighbouring ranges, such as those that a correction or a copy has joined, continue one box.
        const bool continuesBox = !openBox_.isNull() && box.left() < openBox_.right() + kSamePlaceWithin;
        if (!continuesBox) {
            openBox_ = box;
        }
        const auto draw = [this](double right) {
            openBox_.setRight(right);
            paintFate(painter_, openBox_, {core::OffsetState::Readable});
        };

        // A new box begins with each segment, unless the last one would be too narrow.
        for (auto base = std::ranges::lower_bound(bases, range.offsets.from.value);
             base != bases.end() && *base < range.offsets.to.value; ++base) {
            if (const double at = pixelOf_(*base);
                at > openBox_.left() + scaled(kNarrowestSegmentBox) && at < box.right()) {
                draw(at - 1);
                openBox_.setLeft(at);
            }
        }

        // Many ranges can share one pixel, so the open box is painted again only when it has grown by a whole one.
        if (box.right() >= keptPaintedToX_ + 1) {
            keptPaintedToX_ = box.right();
            draw(keptPaintedToX_);
        }
        openBox_.setRight(box.right());
    }

    /// Reserves the room for a label if it is free.
    bool take(const QRectF& box)
    {
        const bool free = box.right() <= band_.right() &&
                          std::ranges::none_of(taken_, [&box](const QRectF& other) { return other.intersects(box); });
        if (free) {
            taken_.push_back(box);
        }
        return free;
    }

    QPainter& painter_;
    QRectF band_;
    std::function<double(std::int64_t)> pixelOf_;
    QFont font_ = bold(smallFont());
    QRectF openBox_;            // the box of kept records that is being extended
    double keptPaintedToX_ = 0; // the x up to which kept records are painted; openBox_ can reach up to a pixel further
    std::vector<QRectF> taken_; // by damage, labels and ticks
};

} // namespace

AccountBar::AccountBar(QWidget* parent)
    : QWidget(parent)
    , sum_(new AccountLegend(this))
    , affected_(new ElidedLabel(this))
{
    sum_->setObjectName(QStringLiteral("plan.sum"));
    sum_->setEnabled(false); // its ranges do not exist yet
    affected_->setObjectName(QStringLiteral("plan.affected"));
    layColumn(this, {sum_, layRow(nullptr, {affected_}, {TimelinePainter::gutter(), 0, 8, 0})});
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    onRestyle(this, [this] { setContent(content_); });
}

void AccountBar::setContent(Content content)
{
    content_ = std::move(content);
    layout()->setContentsMargins(0, barTop() + scaled(kAccountBarHeight + kGapAboveSum), 0, 3);
    sum_->setAccount(&content_.account);

    // The sum calls these records readable, so without this line a log with a wrong index would look sound.
    intactButAffected_ = affectedRanges(content_.affected, isIntactButAffected);
    QStringList parts;
    Look worst = Look::Info;
    for (const core::AffectedEntry& entry : content_.affected.entries) {
        if (isIntactButAffected(entry.state)) {
            parts << tr("%1: %2").arg(localizedSource(core::namesOf(entry.state).title),
                                      localized(core::boundedRecordsPhrase(entry.count, entry.bound)));
            worst = std::min(worst, lookOf(entry.state));
        }
    }
    affected_->setText(parts.join(u" · "));
    affected_->setFont(secondaryFont());
    setInk(affected_, Tints::current().foreground(worst));
    affected_->setVisible(!parts.isEmpty());

    setAccessibleName(content_.caption + QStringLiteral(": ") + localized(core::sumPhrase(content_.account)));
    update();
}

int AccountBar::barTop() const
{
    return scaled(kBarTop + (content_.title.isEmpty() ? 0 : kBarTitleHeight));
}

void AccountBar::follow(TimelineCanvas* timeline)
{
    if (timeline_ != timeline) {
        timeline_ = timeline;
        if (timeline != nullptr) {
            connect(timeline, &TimelineCanvas::rangeChanged, this, qOverload<>(&QWidget::update), Qt::UniqueConnection);
        }
    }
}

void AccountBar::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const double gutter = TimelinePainter::gutter();
    const double top = barTop();
    drawElided(&painter, QRectF(scaled(12), 4, width() - scaled(24), top - 6), content_.title, bold(secondaryFont()),
               Tints::current().color(Tint::Text));
    const double height = scaled(kAccountBarHeight);
    drawElided(&painter, QRectF(scaled(12), top, gutter - scaled(14), height), content_.caption, bold(smallFont()),
               Tints::current().color(Tint::Text));

    // Offsets below the log start offset get a box of fixed width before the axis.
    const bool deleted = content_.account.logStart() > core::Offset{};
    const double left = gutter + (deleted ? scaled(kDeletedWidth) : 0);
    TimelineScale scale(content_.offsets, left, std::max(1.0, width() - left - scaled(14)));
    std::function<double(std::int64_t)> pixelOf = [&scale](std::int64_t offset) { return scale.pixelOf(offset); };
    std::vector<std::int64_t> bases;
    bool atStart = true;
    if (timeline_ != nullptr) {
        scale = timeline_->scale();
        atStart = scale.range().from <= timeline_->axis().range().from;
        pixelOf = [&](std::int64_t offset) { return timeline_->axis().pixelOf(scale, offset); };
        for (const auto& segment : timeline_->data().segments) {
            bases.push_back(segment.base);
        }
    }

    // A timeline that is zoomed in on later offsets does not show the start of the log.
    if (deleted && atStart && scale.left() > gutter + kGapAfterDeleted) {
        paintFate(painter, QRectF(gutter, top, scale.left() - gutter - kGapAfterDeleted, height),
                  {core::OffsetState::Deleted});
    }
    BarPainter bar(painter, QRectF(scale.left(), top, scale.width(), height), pixelOf);
    bar.paint(content_.account, bases, intactButAffected_);
    for (const core::OffsetSpan& span : content_.recovered.spans()) {
        bar.markRecovered(span,
                          localized(core::sentence(CORE_TEXT("core", "%1 restored"), {core::arg::count(span.size())})));
    }
}

} // namespace ui
