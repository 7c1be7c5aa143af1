#pragma once
// Reads ever surer traffic for the graph, in jobs, and its events. The estimate from the indexes is that of ShownTopic.
// The headers follow, from the check's pass unless the logs are small, and then the records of the bars in view.

#include <QObject>
#include <QTimer>

#include "core/records/traffic/decoded_traffic.h"
#include "core/report/analyses/traffic_events.h"

namespace ui {

class Document;
class ListedQuery;
class ShownTopic;

/// What is known of some records, from which the best is taken for each set of bars.
struct KnownTraffic {
    using Shared = std::shared_ptr<const core::Traffic>;

    Shared whole = {}; // of all times; may be null
    Shared near = {};  // decoded for `nearTimes` alone
    core::TimeSpan nearTimes = {};
    bool isNearSure = false; // no piece that was skipped can have a record of those times

    struct Sum {
        core::Bars bars = {};
        bool isExact = false;
    };
    Sum sum(const core::BarGrid& grid, core::TrafficMeasure measure,
            std::span<const std::size_t> partitions = {}) const;
    bool hasNearFor(const core::BarGrid& grid) const;
};

class TrafficSource : public QObject {
    Q_OBJECT
public:
    TrafficSource(Document& document, QObject* parent);

    /// The bars in view. Nothing while the graph is hidden, which ends all reading.
    void setBars(const std::optional<core::BarGrid>& bars);
    /// Decodes all that makes these bars exact, however much it is.
    void countExactly();

    const KnownTraffic& all() const { return all_; }
    /// Of the filter. `whole` is null without one.
    const KnownTraffic& matches() const { return matches_; }
    const std::vector<core::TrafficEvent>& events() const { return events_; }
    bool hasEvents() const { return hasEvents_; } // they are read, even if there are none
    bool isLoaded() const { return !soon_.isActive() && step_ == Step::None && !readsEvents_; }

signals:
    void changed();
    void loadedChanged();

private:
    enum class Step : std::uint8_t { None, Headers, Records, Matches };

    void takeLog();
    void takeMatches();
    void readEvents();
    void goOn();
    bool mayWalk() const;
    void walk();
    /// Nothing if decoding would not improve these bars, or would take too long.
    std::optional<core::PieceChoice> choiceFor(const KnownTraffic& known) const;
    void decode(Step step, const core::PieceChoice& choice);
    /// Its result counts only if `done` is called.
    void run(Step step, const QString& title, std::function<core::Result<core::Traffic>(const core::RunContext&)> work,
             const std::function<void(KnownTraffic::Shared)>& done);
    void cancel();

    Document& document_;
    ShownTopic& topic_;
    ListedQuery& listed_;
    QTimer soon_;
    std::optional<core::BarGrid> bars_;
    KnownTraffic::Shared indexed_; // that all else follows from
    KnownTraffic::Shared walked_;  // or a later result, whose pieces are surer
    KnownTraffic all_;
    KnownTraffic matches_;
    std::vector<core::TrafficEvent> events_;
    Step step_ = Step::None;
    std::optional<core::BarGrid> decodedBars_; // of the job that runs
    bool isOutdated_ = false;                  // all_ is still shown, but the log has grown
    bool hidesDeleted_ = true;
    bool isStopped_ = false;      // by the user or an error, so nothing more is read unasked
    bool wantsExactBars_ = false; // the user has asked for them, however long that takes
    bool wantsEvents_ = false;
    bool readsEvents_ = false;
    bool hasEvents_ = false;
};

} // namespace ui
