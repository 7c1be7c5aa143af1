#pragma once
// The segments before and after a plan, around each place where records are lost, restored or stay damaged. The places
// stand side by side, and scroll sideways if they are many.

#include <QScrollArea>

#include "ui/chart/segment_strip.h"

namespace ui {

struct PlannedRepair;

struct PlanPlace {
    QString replica = {};
    QString subject = {}; // "around the loss"
    StripContent strip = {};
};

/// The first places of the plan, the losses first.
std::vector<PlanPlace> placesOf(const PlannedRepair& planned);

class PlanStrips : public QScrollArea {
    Q_OBJECT
public:
    explicit PlanStrips(QWidget* parent);

    void setPlaces(std::vector<PlanPlace> places);
    const std::vector<PlanPlace>& places() const { return places_; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitHeight();

    std::vector<PlanPlace> places_;
};

} // namespace ui
