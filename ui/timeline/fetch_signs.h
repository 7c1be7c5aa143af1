#pragma once
// The signs of the lane Consumers for what faults do to fetches (core/broker/fetch): an arrow for a skip, and a bar
// where a fetch fails or stalls. They tell what any consumer can meet, and never what a group did.

#include <QRectF>
#include <QString>

#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/catalogue/finding.h"

class QPainter;

namespace ui {

class TimelineCanvas;

/// The findings of one index file share their effects, and count once.
struct FetchFault {
    std::shared_ptr<const core::ConsumerEffects> effects = {};
    std::vector<std::size_t> findings = {};
    bool isOfIndex = false; // so it misleads only a fetch that starts there
    std::optional<core::Offset> segment = {};
};

struct FetchSign {
    struct Label {
        QRectF box = {};
        QString words = {};
        QString remark = {}; // follows in a quiet colour
    };

    core::FetchEffect effect = {};
    std::size_t finding = 0;
    QRectF starts = {};             // the offsets of the fetches
    QRectF box = {};                // with the arrow
    std::vector<Label> labels = {}; // only of the selected problem, or of a crowd
    bool isCrowd = false;           // it stands for all signs in view, and has the effect of the first

    bool isSkip() const { return effect.kind == core::FetchEffect::Kind::Skips; }
};

/// Only those that have a sign.
std::vector<FetchFault> fetchFaultsOf(std::span<const core::Finding> findings);

struct FetchSignScene {
    const TimelineCanvas& canvas; // for the zoom and the selection
    int height = 0;
    bool startupFails = false;
};

/// The signs in view. Of several on the same pixels only one is returned, and too many become one range with a count.
std::vector<FetchSign> placeFetchSigns(std::span<const FetchFault> faults, const FetchSignScene& scene);
void paintFetchSigns(QPainter& painter, std::span<const FetchSign> signs);

} // namespace ui
