// Every change only starts a timer, and goOn() then picks the one job that would improve the bars in view: the headers,
// the records, or the filter's matches, in that order. Each finished job calls it again, until nothing is left to gain.

#include "ui/timeline/traffic_source.h"

#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/listed_query.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_matches.h"
#include "ui/document/shown_topic.h"

namespace ui {

namespace {

using PieceReach = core::PieceChoice::Reach;

constexpr int kZoomSettlesMs = 80;
constexpr std::uint64_t kInstantlyReadBytes = std::uint64_t{64} << 20; // such a job is not announced
constexpr std::uint64_t kMostUnaskedBytes = std::uint64_t{2} << 30;

} // namespace

bool KnownTraffic::hasNearFor(const core::BarGrid& grid) const
{
    return near != nullptr && nearTimes.first <= grid.times().first && grid.times().last <= nearTimes.last;
}

KnownTraffic::Sum KnownTraffic::sum(const core::BarGrid& grid, core::TrafficMeasure measure,
                                    std::span<const std::size_t> partitions) const
{
    const auto sumOf = [&](const Shared& traffic, bool isSure) {
        Sum own{core::barsOf(traffic != nullptr ? std::span(traffic->cells) : std::span<const core::TimeCell>(), grid,
                             measure, partitions)};
        own.isExact = isSure && !own.bars.splitsCell;
        return own;
    };

    const bool isWholeDecoded = whole != nullptr && whole->source == core::Traffic::Source::Records;
    if (!hasNearFor(grid)) {
        return sumOf(whole, isWholeDecoded);
    }
    const Sum ofNear = sumOf(near, isNearSure);
    const Sum ofWhole = isWholeDecoded && !ofNear.isExact ? sumOf(whole, true) : Sum();
    return ofWhole.isExact ? ofWhole : ofNear;
}

TrafficSource::TrafficSource(Document& document, QObject* parent)
    : QObject(parent)
    , document_(document)
    , topic_(ShownTopic::of(document))
    , listed_(ListedQuery::of(document))
{
    soon_.setSingleShot(true);
    soon_.callOnTimeout(this, [this] {
        goOn();
        emit loadedChanged();
    });
    connect(&topic_, &ShownTopic::changed, this, &TrafficSource::takeLog);
    connect(&ShownMatches::of(document), &ShownMatches::changed, this, &TrafficSource::takeMatches);
    connect(&Checks::of(document), &Checks::verdictChanged, this, [this] { soon_.start(0); });
    connect(&document, &Document::settingsReady, this, [this] {
        wantsEvents_ = true;
        soon_.start(0);
    });
    connect(&listed_, &ListedQuery::queryChanged, this, [this] {
        if (std::exchange(hidesDeleted_, listed_.query().hidesDeleted) != listed_.query().hidesDeleted) {
            indexed_.reset();
            takeLog();
        }
    });
}

void TrafficSource::setBars(const std::optional<core::BarGrid>& bars)
{
    if (std::exchange(bars_, bars) == bars) {
        return;
    }
    wantsExactBars_ = false;
    soon_.start(walked_ != nullptr ? kZoomSettlesMs : 0);
}

void TrafficSource::countExactly()
{
    isStopped_ = false;
    wantsExactBars_ = true;
    decodedBars_.reset();
    soon_.start(0);
}

/// The bars of a small log that is followed stay until the new ones are exact too, or they would flicker.
void TrafficSource::takeLog()
{
    const KnownTraffic::Shared indexed = topic_.log()->traffic;
    if (std::exchange(indexed_, indexed) == indexed && indexed != nullptr) {
        return;
    }
    cancel();
    walked_.reset();
    isOutdated_ = indexed != nullptr && all_.whole != nullptr && topic_.log()->bytes <= kInstantlyReadBytes;
    if (!isOutdated_) {
        all_ = {.whole = indexed};
    }
    if (indexed == nullptr) {
        events_.clear();
        hasEvents_ = false;
        isStopped_ = false;
        wantsEvents_ = true;
    }
    soon_.start(0);
    emit changed();
}

void TrafficSource::takeMatches()
{
    const ShownMatches& counted = ShownMatches::of(document_);
    const bool hasMatches = listed_.hasFilter() && counted.soughtBytes() == nullptr && !counted.countsBatches() &&
                            counted.state() != ShownMatches::State::NotCounted;
    if (!hasMatches && matches_.whole == nullptr) {
        return;
    }

    if (step_ == Step::Matches) {
        cancel();
    }
    matches_ = {};
    if (hasMatches) {
        using Source = core::Traffic::Source;
        const bool isComplete = counted.state() == ShownMatches::State::Counted;
        matches_.whole = std::make_shared<const core::Traffic>(core::Traffic{
            .source = isComplete ? Source::Records : Source::Headers, .cells = counted.count().times.cells()});
    }
    soon_.start(0);
    emit changed();
}

void TrafficSource::readEvents()
{
    using Events = std::vector<core::TrafficEvent>;
    wantsEvents_ = false;
    readsEvents_ = true;
    Jobs::of(document_).run<Events>(
        this, QStringLiteral("events"), QString(),
        [subject = document_.subject(), list = ScopeRecords::of(document_).list()](const core::RunContext& context) {
            return core::trafficEvents(subject.get(), *list, context);
        },
        [this](const core::Result<Events>& events) {
            readsEvents_ = false;
            if (events && !wantsEvents_) {
                events_ = events.value();
                hasEvents_ = true;
            }
            emit changed();
            emit loadedChanged();
        });
}

void TrafficSource::goOn()
{
    if (!bars_ || indexed_ == nullptr) {
        cancel();
        return;
    }
    if (wantsEvents_ && document_.hasSettings()) {
        readEvents();
    }

    // The headers serve any bars, and a decoding those for which it was started.
    if (step_ == Step::Headers || (step_ != Step::None && decodedBars_ == bars_)) {
        return;
    }
    if (walked_ == nullptr) {
        if (mayWalk()) {
            walk();
        }
        return;
    }

    const bool hasAllMatches = matches_.whole != nullptr && matches_.whole->source == core::Traffic::Source::Records;
    if (const auto ofAll = choiceFor(isOutdated_ ? KnownTraffic() : all_)) {
        decode(Step::Records, *ofAll);
    } else if (const auto ofMatches = hasAllMatches ? choiceFor(matches_) : std::nullopt) {
        decode(Step::Matches, *ofMatches);
    } else {
        cancel();
    }
}

/// A check reads the headers anyway, and leaves what the graph needs. Who has stopped it wants no other pass.
bool TrafficSource::mayWalk() const
{
    if (isStopped_) {
        return false;
    }
    const bool isChecked = document_.stage() == Document::Stage::Ready &&
                           Checks::of(document_).coverage().progress == core::Coverage::Progress::Done;
    return wantsExactBars_ || topic_.log()->bytes <= kInstantlyReadBytes ||
           (isChecked && !Following::of(document_).isOn());
}

void TrafficSource::walk()
{
    const bool isLarge = topic_.log()->bytes > kMostUnaskedBytes;
    run(
        Step::Headers, isLarge ? tr("Reading the traffic") : QString(),
        [list = ScopeRecords::of(document_).list(), hidesDeleted = hidesDeleted_](const core::RunContext& context) {
            return core::trafficByHeaders(*list, hidesDeleted, context);
        },
        [this](KnownTraffic::Shared walked) {
            walked_ = std::move(walked);
            if (!isOutdated_) {
                all_ = {.whole = walked_};
            }
        });
}

std::optional<core::PieceChoice> TrafficSource::choiceFor(const KnownTraffic& known) const
{
    if (isStopped_ || known.sum(*bars_, core::TrafficMeasure::Records).isExact) {
        return std::nullopt;
    }

    // All of a small log is decoded at once, which serves the next zooms too.
    const bool isSmall = topic_.log()->bytes <= kInstantlyReadBytes;
    const bool isFirst = known.whole == nullptr || known.whole->source != core::Traffic::Source::Records;
    const core::PieceChoice sure =
        core::choosePieces(walked_->pieces, bars_->times(), isSmall && isFirst ? PieceReach::All : PieceReach::Sure);
    if (wantsExactBars_ || sure.bytes <= kMostUnaskedBytes) {
        return sure;
    }

    // That is still an estimate, but a far finer one.
    const core::PieceChoice likely = core::choosePieces(walked_->pieces, bars_->times(), PieceReach::Likely);
    const bool hasThat =
        known.hasNearFor(*bars_) && !core::barsOf(known.near->cells, *bars_, core::TrafficMeasure::Records).splitsCell;
    return likely.bytes <= kMostUnaskedBytes && !hasThat ? std::optional(likely) : std::nullopt;
}

void TrafficSource::decode(Step step, const core::PieceChoice& choice)
{
    const bool isOfAll = step == Step::Records;
    decodedBars_ = bars_;
    run(
        step, choice.bytes > kInstantlyReadBytes ? tr("Counting the records in view") : QString(),
        [list = ScopeRecords::of(document_).list(), query = isOfAll ? listed_.ofAllRecords() : listed_.query(),
         walked = walked_, choice, bars = *bars_](const core::RunContext& context) {
            return core::decodeTraffic(*list, query, *walked, choice, bars, context);
        },
        [this, isOfAll, reach = choice.reach, times = bars_->times()](KnownTraffic::Shared decoded) {
            KnownTraffic& known = isOfAll ? all_ : matches_;
            if (isOfAll) {
                walked_ = decoded;
                known = std::exchange(isOutdated_, false) ? KnownTraffic{.whole = indexed_} : known;
            }
            if (reach == PieceReach::All) {
                known.whole = std::move(decoded);
                return;
            }
            known.near = std::move(decoded);
            known.nearTimes = times;
            known.isNearSure = reach == PieceReach::Sure;
        });
}

void TrafficSource::run(Step step, const QString& title,
                        std::function<core::Result<core::Traffic>(const core::RunContext&)> work,
                        const std::function<void(KnownTraffic::Shared)>& done)
{
    step_ = step;
    Jobs::of(document_).run<KnownTraffic::Shared>(
        this, QStringLiteral("graph"), title,
        [work = std::move(work)](const core::RunContext& context) -> core::Result<KnownTraffic::Shared> {
            ASSIGN_OR_RETURN(core::Traffic traffic, work(context));
            return std::make_shared<const core::Traffic>(std::move(traffic));
        },
        [this, done](const core::Result<KnownTraffic::Shared>& traffic) {
            if (std::exchange(step_, Step::None) == Step::None) { // it was cancelled here
                return;
            }
            isStopped_ = !traffic;
            if (traffic) {
                done(traffic.value());
                soon_.start(0);
                emit changed();
            }
            emit loadedChanged();
        });
}

void TrafficSource::cancel()
{
    if (std::exchange(step_, Step::None) != Step::None) {
        Jobs::of(document_).stop(this, QStringLiteral("graph"));
    }
}

} // namespace ui
