#pragma once
// What a fault does to consumers, in numbers.

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"

namespace core {

struct FetchEffect {
    enum class Kind : std::uint8_t {
        // What happens to a fetch that starts at one of the offsets.
        Skips,  // it gets records from `resumesAt` on, without an error
        Fails,  // the consumer throws an exception
        Stalls, // it gets neither records nor an exception
        Slow,   // it gets the right records after a scan of up to `scanBytes`

        // What happens to a consumer that comes from lower offsets.
        Stops,   // with an exception, inside a response. After a restart, its first fetch starts there.
        Drops,   // it can miss these records without an error, because a batch has a wrong base offset
        Derails, // if a response ends with that batch, it fetches out of range, or the same records again and again
        ShowsAborted,
        HidesCommitted,

        MissedByTime // a lookup for the timestamps of these records finds a later one, or none
    };

    Kind kind = Kind::Fails;
    Offset from = {};
    Offset to = {}; // exclusive
    Offset resumesAt = {};
    std::int64_t records = 0; // shown, hidden or dropped; of a skip, the offsets that a fetch from `from` passes over
    std::int64_t emptyOffsets = 0; // of a skip: those of its offsets that have no record, as after compaction
    std::uint64_t scanBytes = 0;
    bool isExact = true; // otherwise it stands for many ranges, and holds only for some of its offsets

    bool contains(Offset offset) const { return from <= offset && offset < to; }
    bool missesRecords() const { return kind == Kind::Skips || kind == Kind::Drops || kind == Kind::HidesCommitted; }
    /// The end of the offsets whose records are concerned.
    Offset endOfRecords() const { return kind == Kind::Skips ? from + records : to; }
};

inline constexpr std::array kEffectsWorstFirst{FetchEffect::Kind::Drops,          FetchEffect::Kind::Skips,
                                               FetchEffect::Kind::HidesCommitted, FetchEffect::Kind::ShowsAborted,
                                               FetchEffect::Kind::Stops,          FetchEffect::Kind::Fails,
                                               FetchEffect::Kind::Stalls,         FetchEffect::Kind::Derails,
                                               FetchEffect::Kind::MissedByTime,   FetchEffect::Kind::Slow};

/// For JSON: "skips", "shows-aborted".
std::string_view fetchEffectName(FetchEffect::Kind kind);

/// The effects of one fault. Their number is bounded, whatever the size of the log.
struct ConsumerEffects {
    static constexpr std::size_t kMostRanges = 100;

    std::vector<FetchEffect> ranges = {};
    bool stopsAtCrc = false;     // so a client that checks no CRC may read on
    bool failsWholePoll = false; // so the records before the stop that the same poll() has read are withheld
    /// Those that have committed an offset behind skipped or hidden records. Nothing shows whether they got them.
    std::vector<std::string> groups = {};
    /// The last stable offset, if an open transaction still keeps consumers from some of the ranges.
    std::optional<Offset> delayedFrom = {};
    /// Of an index whose log has corrupt or missing batches. What depends on those is unknown, and left out.
    bool isPartial = false;
    /// Of a transaction index that misleads only consumers whose fetches start at certain offsets.
    bool dependsOnFetchStart = false;
    /// The offsets without a record in all skips together, which can overlap.
    std::int64_t emptyOffsets = 0;

    /// Joins the effect to the last of its kind if it continues that one, or if there are kMostRanges.
    void add(const FetchEffect& effect);
    /// The one with the lowest offsets; null if there is none.
    const FetchEffect* first(FetchEffect::Kind kind) const;
    const FetchEffect* at(Offset offset, FetchEffect::Kind kind) const;
    /// All ranges of a kind as one. Records that several fetches skip count once, and empty offsets not at all.
    std::optional<FetchEffect> total(FetchEffect::Kind kind) const;
    /// Whether anything is worse than slow.
    bool isHarmful() const;
};

} // namespace core
