#pragma once
// Draws a timeline: one call a lane, only what the exposed part shows.

#include <QCoreApplication>
#include <QFont>
#include <QPainter>
#include <QRectF>

#include <algorithm>
#include <optional>
#include <set>
#include <span>

#include "core/broker/cleanup/retention.h"
#include "core/storage/damage/bit_flip.h"
#include "ui/timeline/timeline_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"

namespace ui {

/// What is chosen, from the selection of the window.
struct TimelineChoice {
    std::optional<std::int64_t> offset = {};
    std::optional<std::size_t> segment = {};
    std::optional<std::size_t> mark = {};
    std::set<std::int64_t> changed = {}; // segments that a step of a lesson changed
    std::uint64_t pos = 0;               // bytes in the log of `segment`
    std::uint64_t length = 0;
    bool estimated = false; // `offset` is only interpolated
};

/// A batch that is wide enough to show what it consists of.
struct OpenBatch : core::BatchInside {
    std::optional<core::BitFlip> flip = {};
};

struct TimelineScene {
    const TimelineData& data;
    const TimelineAxis& axis;
    TimelineScale scale;
    TimelineLanes lanes;
    std::span<const MergedMark> marks;
    TimelineChoice choice = {};
    std::optional<TimelineItem> current = {}; // framed while the keyboard is here
    std::optional<ValueRange> rubber = {};    // places that are selected
    int width = 0;
    int height = 0;
    TimelineLevel level = TimelineLevel::Segments;
    std::span<const core::Brick> bricks = {}; // in view; none above the level of batches
    std::span<const OpenBatch> opened = {};
    std::span<const core::Text> titles = {}; // of the findings
    std::span<const RateBar> rates = {};
    std::optional<RatePeak> peak = {};
    std::optional<UnreadPart> unread = {};
    const core::RetentionForecast* retention = nullptr; // set on the Size page

    double pixelOf(std::int64_t offset) const { return bounded(axis.pixelOf(scale, offset)); }
    double bounded(double pixel) const { return std::clamp(pixel, scale.left() - 40, scale.right() + 40); }
    BrickPlace placeOf(const core::Brick& brick) const { return {brick, axis, scale}; }
    const core::Brick* brickAt(double pixel) const;
    /// Null unless the brick is drawn with its parts.
    const OpenBatch* insideOf(const core::Brick& brick) const;
    /// Wide enough to be seen, and inside its segment. Null if it is out of sight.
    QRectF boxOf(const core::HarmedRange& range, const TimelineBand& band) const;
    QRectF boxOf(const AbsentRange& hole, const TimelineBand& band) const;
    /// Of TimelineData::lead. Null unless the beginning is in sight.
    QRectF leadBox(std::size_t row, const TimelineBand& band) const;
    /// Null if none is drawn there.
    const AbsentRange* absentAt(const QPointF& place) const;
    /// The part of the lane Segments that their boxes take.
    TimelineBand boxes() const;
    /// Where the gutter names the peak of the write rate. Null if it does not.
    QRectF peakBox() const;
    /// The rows of an open batch.
    TimelineBand parts() const;
    TimelineBand fields() const;
};

class TimelinePainter {
    Q_DECLARE_TR_FUNCTIONS(ui::TimelineView)

public:
    TimelinePainter(QPainter& painter, const TimelineScene& scene)
        : painter_(painter)
        , scene_(scene)
    {
    }

    void paint(const QRectF& exposed);
    /// Where an item is drawn; nothing when it lies outside the range shown.
    static std::optional<QRectF> itemRect(const TimelineScene& scene, const TimelineItem& item);
    /// Width of the lanes' names.
    static int gutter();
    /// For a lane that is a widget of its own.
    static void paintLaneName(QPainter& painter, const QString& words, int height);

    static constexpr int kGlyph = 15;
    static constexpr int kOpenBrick = 300; // from this width, a brick shows its parts
    static constexpr int kHexCell = 19;    // and from this width a byte its value

private:
    // The lane of the segments at each level: timeline_levels.cpp.
    void stage();
    void partition();
    void days(const TimelineBand& band);
    void segments();
    QRectF segmentBox(std::size_t row, const TimelineBand& band);
    void missable(const TimelineSegment& segment, const QRectF& box);
    void missableWords(const AffectedRange& range, const TimelineSegment& segment, const QRectF& box, QRectF part);
    void missableStrips(const TimelineBand& band);
    static double labelTop(const QRectF& box);
    QColor segmentTint(const TimelineSegment& segment, Tint usual) const;
    double secondLineWidth(const TimelineSegment& segment) const;
    void deletionLabel(const core::SegmentFate& fate, QRectF line);
    void segmentLabels(std::size_t row, QRectF box);
    void roll(const core::SegmentRoll& roll, const QRectF& room);
    void harms(const TimelineBand& band);
    // The write rate: timeline_rate.cpp.
    void rateNames();
    void rateColumns(const TimelineBand& band);
    void rateArea(std::size_t row, const QRectF& box);
    void pauses(const TimelineSegment& segment, const QRectF& box);
    void unread(const UnreadPart& part); // timeline_unread.cpp
    // The offsets that no segment has: timeline_absent.cpp.
    void holes(const TimelineBand& band);
    void lead();
    void batches();
    void indexFaultLabels(const TimelineBand& pins);
    void brick(const core::Brick& brick, const QRectF& box);
    void outcome(const core::Brick& brick, const QRectF& box);
    void pin(double x, const TimelineBand& band);
    void legend();
    void openBatch(const OpenBatch& batch);
    void field(const OpenBatch& batch, const core::FieldLeaf& leaf, const QRectF& box);
    void hexCell(const QRectF& box, std::byte value, bool flipped);
    void batchNotes(const OpenBatch& batch);

    static QFont sized(QFont font);
    void name(const QString& words, const TimelineBand& band);
    /// Draws the text if all of it fits.
    bool write(const QRectF& box, const QString& text, const QFont& font, const QColor& ink,
               Qt::Alignment alignment = Qt::AlignLeft);
    /// Reserves a stretch of the ruler's row for a label, unless a part of it is taken.
    bool take(double left, double right);
    std::vector<RulerTick> ticks() const;
    void ruler();
    void epochs();
    void transactions();
    void transaction(const core::TransactionSpan& span, const QRectF& box);
    void belowLogStart();
    void nowLabel();
    void markers();
    std::optional<double> caretPixel() const;
    void caretLabel();
    void caret();
    void findings();
    QRectF places(const ValueRange& range, const TimelineBand& band) const;
    QRectF between(double left, double right, const TimelineBand& band) const;

    QPainter& painter_;
    const TimelineScene& scene_;
    Tints tints_ = Tints::current();
    QFont font_ = smallFont();
    QFont boldFont_ = bold(font_);
    QFont codeFont_ = sized(fixedFont());
    std::vector<std::pair<double, double>> taken_;
};

} // namespace ui
