#pragma once
// The segments around a range of offsets, with the parts that are corrupt, missing or lost. The Overview shows one row,
// and a repair plan two: before and after.

#include <QWidget>

#include <optional>
#include <span>
#include <vector>

#include "core/report/ticket/report_timeline.h"
#include "core/storage/segment/partition.h"
#include "ui/chart/timeline_scale.h"
#include "ui/widgets/tints.h"

namespace ui {

struct StripSegment {
    core::OffsetSpan offsets = {}; // from its base offset
    std::uint64_t bytes = 0;
    bool isActive = false;
};

struct StripPart {
    core::OffsetSpan offsets = {};
    std::optional<core::Harm> pattern = {}; // without one, the part is a plain box
    Look look = Look::Loss;
    QString label = {}; // "20 corrupt"
};

struct StripRow {
    QString caption = {}; // "Before"
    std::vector<StripSegment> segments = {};
    std::vector<StripPart> parts = {};
    QString note = {}; // "Consumers stop at 5,640."; drawn only where it covers nothing
};

struct StripContent {
    ValueRange offsets = {};
    std::vector<StripRow> rows = {};
};

/// `focus` with enough of the log on both sides to tell where it lies.
ValueRange offsetsAround(core::OffsetSpan focus, const core::Account& account);
/// What lies within `offsets`. `account` is as from core::accountAsListed(), and `segments` are in order.
StripRow stripRowOf(const QString& caption, ValueRange offsets, std::span<const core::Segment> segments,
                    const core::Account& account);
/// One row for a replica as the check has found it, with the intact records that are at risk too.
StripContent stripOfReplica(core::OffsetSpan focus, std::span<const core::Segment> segments,
                            const core::ReplicaAccount& replica, const core::AffectedRecords& affected);

class SegmentStrip : public QWidget {
    Q_OBJECT
public:
    explicit SegmentStrip(QWidget* parent);

    void setContent(StripContent content);
    const StripContent& content() const { return content_; }
    /// What the picture says, for screen readers.
    QString summary() const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    StripContent content_;
};

} // namespace ui
