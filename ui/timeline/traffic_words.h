#pragma once
// What the traffic graph says, in its labels and tool tips, and to a screen reader.

#include <QCoreApplication>

#include "ui/timeline/traffic_scene.h"

namespace ui {

class TrafficWords {
    Q_DECLARE_TR_FUNCTIONS(ui::TrafficView)

public:
    /// In at most two units, and rounded to the smaller: "25 min", "2 h 18 min", "3 d".
    static QString length(std::int64_t ms);
    /// Rounded to minutes, or if they are short to seconds.
    static QString roughTimes(const core::TimeSpan& times);
    /// "28 to 31 Dec 2026"
    static QString days(const core::TimeSpan& times);
    /// "per min", "per 5 min"
    static QString perBar(std::int64_t barMs);
    /// For the axis: "200", "15k" or "2 MiB".
    static QString amountOnAxis(double amount, core::TrafficMeasure measure);
    /// "04:30 – 04:35 · 1,134 records, 703 match"
    static QString recordsDuring(const TrafficScene& scene, const core::TimeSpan& times);
    /// The same for one bar of one lane.
    static QString recordsInLane(const TrafficScene& scene, std::size_t lane, std::size_t bar);
    /// "No records for 25 min"
    static QString pause(const TrafficScene& scene, const core::TimeSpan& times);
    /// The same with both of its times.
    static QString pauseInFull(const TrafficScene& scene, const core::TimeSpan& times);
    static QString hole(ShownHole::Kind kind);
    static QString mark(const EventMark& mark);
    /// Its time and its title.
    static QString event(const core::TrafficEvent& event);
    /// The same with its evidence.
    static QString eventInFull(const core::TrafficEvent& event);
    static QString lane(const TrafficScene& scene, std::size_t lane);
    /// All that the graph shows, for a report without pictures.
    static QString summary(const TrafficScene& scene);

private:
    static QString amount(double sum, core::TrafficMeasure measure, bool isExact);
};

} // namespace ui
