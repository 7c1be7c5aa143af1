// The broker takes the first segment whose last time index entry reaches the wanted time. There, the time index gives
// an offset and the offset index a position, from which it scans forward. So a lookup misses its batch in three ways:
// the last entry is too low, an entry leads past the batch, or the last entry of an earlier segment is too high.

#include "core/broker/fetch/time_effects.h"

#include <algorithm>

#include "core/broker/fetch/intact_headers.h"

namespace core {

namespace {

constexpr std::size_t kMostLaterTimeIndexes = 64; // beyond them, the rest of the log is taken to be concerned

TimeIndexView timeIndexOf(const ServedLog& log, const Segment& segment)
{
    return {openFileOrEmpty(log.partition(), segment.timeIndex), segment.base};
}

TimestampMs largestByIndex(const TimeIndexView& index, const Segment& segment)
{
    const TimestampMs last = index.slots() > 0 ? index.at(index.slots() - 1).timestamp : TimestampMs{-1};
    return last.value >= 0 ? last : TimestampMs{segment.log.mtimeMs};
}

std::optional<std::size_t> slotForTime(const TimeIndexView& index, TimestampMs time, const FetchRules& rules)
{
    const auto keyOf = [&index](std::size_t slot) { return index.at(slot).timestamp.value; };
    return floorSlot(index.slots(), kTimeEntryBytes, time.value, keyOf, rules);
}

/// The end of the offsets in later segments whose timestamps can be at most `time`, by their indexes.
Offset endOfLaterOffsetsUpTo(const ServedLog& log, const Segment& segment, TimestampMs time)
{
    const std::vector<Segment>& all = log.partition().segments;
    const std::span later(std::ranges::upper_bound(all, segment.base, {}, &Segment::base), all.end());
    for (const Segment& each : later.first(std::min(later.size(), kMostLaterTimeIndexes))) {
        const TimeIndexView index = timeIndexOf(log, each);
        const std::optional<std::size_t> floor = slotForTime(index, time, log.rules());
        if (const std::size_t above = floor ? *floor + 1 : 0; above < index.slots()) {
            return std::min(std::max(index.at(above).offset + 1, each.base + 1), log.bounds().end);
        }
    }
    return log.bounds().end;
}

/// A running broker has the largest timestamp of its active segment in memory.
bool isTimeIndexConsulted(const ServedLog& log, const Segment& segment)
{
    return !segment.isActive() || log.partition().root->cleanMarker;
}

class TimeSweep {
public:
    TimeSweep(ServedLog& log, const Segment& segment)
        : log_(log)
        , segment_(segment)
        , files_(log.open(segment))
        , index_(timeIndexOf(log, segment))
        , largest_(largestByIndex(index_, segment))
    {
    }

    std::optional<ConsumerEffects> run(const std::set<std::size_t>& wrongSlots) &&
    {
        const WalkOptions part = narrowTo(wrongSlots);
        forEachIntactHeader(files_.log, part, [this](const BatchHeader& batch) {
            judge(batch);
            return log_.isReliable();
        });
        return finish(/*hasSeenEnd=*/!part.to);
    }

    std::optional<ConsumerEffects> runBesideDamage(const std::set<std::size_t>& wrongSlots,
                                                   const std::set<std::uint64_t>& misnumbered) &&
    {
        WalkOptions part = narrowTo(wrongSlots);
        if (!validBatchAt(files_.log.bytes(), part.from)) {
            part.from = 0;
        }
        const auto take = [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (batch.crcValid() && !misnumbered.contains(static_cast<std::uint64_t>(batch.header.pos.value))) {
                    judge(batch.header);
                }
            }
            return log_.isReliable();
        };
        effects_.isPartial = true;
        return walkLog(files_.log, part, log_.context(), take) ? finish(next_ == segment_.nextBase) : std::nullopt;
    }

private:
    std::optional<ConsumerEffects> finish(bool hasSeenEnd)
    {
        // Messages of format 0 have no timestamps.
        if (files_.log.changedWhileReading() || !log_.isReliable() || reached_.value < 0) {
            return std::nullopt;
        }

        // The broker searches this segment for later times too, and gives up when it finds nothing.
        if (hasSeenEnd && largest_ > reached_ && segment_.nextBase) {
            addMissed(*segment_.nextBase, endOfLaterOffsetsUpTo(log_, segment_, largest_), /*isExact=*/false);
        }
        return std::move(effects_);
    }

    std::uint64_t positionOfSlot(std::size_t slot) const
    {
        return searchStartOf(files_.index, index_.at(slot).offset, log_.rules()).position;
    }

    /// A timestamp out of order misleads the binary search for other entries too, so then it is the whole log.
    WalkOptions narrowTo(const std::set<std::size_t>& wrongSlots)
    {
        bool isSorted = true;
        for (std::size_t slot = 1; slot < index_.slots(); ++slot) {
            isSorted = isSorted && index_.at(slot - 1).timestamp < index_.at(slot).timestamp;
        }
        if (wrongSlots.empty() || !isSorted) {
            return {};
        }

        // Of two entries that disagree, a finding may name the right one.
        constexpr std::size_t kMargin = 2;
        WalkOptions part;
        if (const std::size_t first = std::min(*wrongSlots.begin(), index_.slots()); first >= kMargin) {
            part.from = positionOfSlot(first - kMargin);
            reached_ = index_.at(first - kMargin).timestamp;
        }
        if (const std::size_t behind = *wrongSlots.rbegin() + kMargin; behind + 1 < index_.slots()) {
            part.to = positionOfSlot(behind + 1);
        }
        return part;
    }

    /// A batch is the answer to the times above all earlier timestamps, up to its own.
    void judge(const BatchHeader& batch)
    {
        const Offset from =
            std::max(batch.isLegacy() ? next_.value_or(segment_.base) : batch.baseOffset, log_.bounds().start);
        next_ = batch.nextOffset();
        if (batch.maxTimestamp <= reached_) {
            return;
        }

        const bool missesEarliest = misses(std::max(reached_ + 1, batch.baseTimestamp), batch);
        const bool missesLatest = misses(batch.maxTimestamp, batch);
        if (missesEarliest || missesLatest) {
            addMissed(from, batch.nextOffset(), missesEarliest && missesLatest);
        }
        reached_ = batch.maxTimestamp;
    }

    bool misses(TimestampMs time, const BatchHeader& batch) const
    {
        // The first timestamp of a compacted batch can be its delete horizon.
        time = std::min(time, batch.maxTimestamp);
        if (time > largest_) {
            return true;
        }
        const std::optional<std::size_t> slot = slotForTime(index_, time, log_.rules());
        return slot && positionOfSlot(*slot) > static_cast<std::uint64_t>(batch.pos.value);
    }

    void addMissed(Offset from, Offset to, bool isExact)
    {
        if (from < to) {
            effects_.add({.kind = FetchEffect::Kind::MissedByTime, .from = from, .to = to, .isExact = isExact});
        }
    }

    ServedLog& log_;
    const Segment& segment_;
    ServedSegment files_;
    TimeIndexView index_;
    TimestampMs largest_;        // as the broker believes
    TimestampMs reached_ = {-1}; // the largest of the batches so far
    std::optional<Offset> next_;
    ConsumerEffects effects_;
};

} // namespace

std::optional<ConsumerEffects> effectsOfTimeIndex(ServedLog& log, const Segment& segment,
                                                  const std::set<std::size_t>& wrongSlots)
{
    return isTimeIndexConsulted(log, segment) ? TimeSweep(log, segment).run(wrongSlots) : std::nullopt;
}

std::optional<ConsumerEffects> partialEffectsOfTimeIndex(ServedLog& log, const Segment& segment,
                                                         const std::set<std::size_t>& wrongSlots,
                                                         const std::set<std::uint64_t>& misnumbered)
{
    return isTimeIndexConsulted(log, segment) ? TimeSweep(log, segment).runBesideDamage(wrongSlots, misnumbered)
                                              : std::nullopt;
}

} // namespace core
