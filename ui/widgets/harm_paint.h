#pragma once
// Each kind of damage has one colour and one pattern, from the table that the reports use too (core::harmLook).

#include <QWidget>

#include <functional>
#include <set>
#include <span>
#include <vector>

#include "core/report/ticket/report_timeline.h"
#include "core/storage/segment/walk.h"
#include "ui/widgets/tints.h"

namespace ui {

core::Harm harmOfDamage(const core::DamagedRange& range);
/// The harm takes up bytes of a segment, unlike missing offsets.
bool isInBytes(core::Harm harm);
Look lookOf(core::Harm harm);
QString harmName(core::Harm harm);
/// "Offsets 1,417 to 1,422: corrupt"
QString harmText(const core::HarmedRange& range);
/// `to` is exclusive.
QString rangeText(std::int64_t from, std::int64_t to);

void paintHarm(QPainter& painter, const QRectF& box, core::Harm harm);

/// A horizontal band of offsets, with damage and labels that never cover each other.
class HarmLane {
public:
    HarmLane(const QRectF& band, std::function<double(std::int64_t)> pixelOf);

    /// Wide enough to show its pattern, however few offsets it has; null if it is out of sight.
    QRectF boxOf(const core::HarmedRange& range) const;
    /// The topmost range at this pixel; null if there is none.
    const core::HarmedRange* rangeAt(std::span<const core::HarmedRange> ranges, double pixel) const;
    /// `ranges` as from core::joinedRanges().
    void paint(QPainter& painter, std::span<const core::HarmedRange> ranges);
    /// Writes the base offset of a segment at its left edge, unless that place is taken. Returns whether it did.
    bool label(QPainter& painter, const QRectF& segment, const QString& text);

private:
    /// A range on the screen. The box may also cover its neighbours of the same kind.
    struct ShownRange {
        const core::HarmedRange* range = nullptr;
        QRectF box;
    };

    std::vector<ShownRange> shownRanges(std::span<const core::HarmedRange> ranges) const;
    void labelRange(QPainter& painter, const ShownRange& own, std::span<const ShownRange> all);
    bool isFree(const QRectF& box) const;
    QRectF labelBox(double left, double width, double middle) const;

    QRectF band_;
    std::function<double(std::int64_t)> pixelOf_;
    std::vector<QRectF> painted_;
    std::vector<QRectF> taken_; // labels, and the damage that no label may hide
};

} // namespace ui
