#pragma once
// What a command or a window has learned by reading segments, so that it need not read them again. A segment's summary
// has several parts, each made and used by its own layer:
//
//   SegmentOutline    the few batches that matter (segment_outline.h)
//   RecoverySummary   the indexes and leader epochs that log recovery derives (broker/startup/recovery_summary.h)
//   ExpectedIndexes   how dense a rebuild would make the indexes (broker/startup/expected_indexes.h)
//   SegmentProducers  who wrote how much (records/statistics/producer_table.h)
//   WalkedTimes       when it was written (records/traffic/walked_times.h)
//   SegmentFindings   the result of the checks that need every batch (diagnosis/check_support/segment_findings.h)
//
// Parts are found by FileContent::source(), and not by a path. So they follow a file through the overlays of simulated
// repairs, and none is ever used for a file that was written to since. Any part may be absent, and its user then reads
// the segment. Nothing is stored on disk.

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <typeindex>
#include <unordered_map>
#include <unordered_set>

#include "core/base/file_content.h"

namespace core {

struct SummaryLimits {
    std::uint64_t memoryBytes = std::uint64_t{32} << 20;
    std::uint64_t smallestLog = std::uint64_t{64} << 10;
    /// The more segments have a summary, the larger the next must be. Thousands of small ones are cheap to read again,
    /// and would double the memory of a check.
    std::uint64_t logBytesPerSummary = 1024;
    /// A command that shows no index density saves the time and the memory for it.
    bool withExpectedIndexes = true;
    /// Only the window lists the producers and draws the traffic after a check.
    bool withPartsForWindow = true;
};

/// Thread-safe.
class SegmentSummaries {
public:
    explicit SegmentSummaries(SummaryLimits limits = {})
        : limits_(limits)
    {
    }

    /// Whether a summary of this log is worth making.
    bool wants(const FileContent& log) const;
    bool wantsExpectedIndexes() const { return limits_.withExpectedIndexes; }
    bool wantsPartsForWindow() const { return limits_.withPartsForWindow; }
    /// False if no log of this size has a summary, which spares opening it.
    bool mayHave(std::uint64_t logBytes) const;

    /// `inputs` is a hash of what the part depends on besides the bytes of the log.
    template <class Part>
    std::shared_ptr<const Part> find(const FileContent& log, std::uint64_t inputs = 0) const
    {
        if (log.hasUnreadable()) { // a page that fails changes no source
            return nullptr;
        }
        return std::static_pointer_cast<const Part>(findPart(log.source(), {typeid(Part), log.size(), inputs}));
    }
    /// Makes room for `bytes` by dropping the oldest summaries that are not pinned. Does nothing if that is not enough.
    template <class Part>
    void keep(const FileContent& log, std::shared_ptr<const Part> part, std::uint64_t bytes, std::uint64_t inputs = 0)
    {
        if (!log.changedWhileReading()) {
            keepPart(log.source(), {typeid(Part), log.size(), inputs}, {std::move(part), bytes});
        }
    }

    /// For a part that can be far larger than the others, and must not crowd them out. Together, such parts get half
    /// of the memory, and make room only at each other's expense once they have that.
    template <class Part>
    void keepBulky(const FileContent& log, std::shared_ptr<const Part> part, std::uint64_t bytes, std::uint64_t inputs)
    {
        if (!log.changedWhileReading()) {
            keepPart(log.source(), {typeid(Part), log.size(), inputs},
                     {std::move(part), bytes, bytes > kSmallPartBytes});
        }
    }
    static constexpr std::uint64_t kSmallPartBytes = 4096;

    /// A partition with a problem is simulated after all others were checked, so those must not displace it.
    void setPinned(std::uint64_t source, bool pinned);
    void unpinAll();
    void clear();

private:
    struct PartKey {
        std::type_index type;
        std::uint64_t logBytes = 0; // a truncated log has the source of the whole one
        std::uint64_t inputs = 0;
        // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
        friend std::strong_ordering operator<=>(const PartKey&, const PartKey&) = default;
    };
    struct KeptPart {
        std::shared_ptr<const void> value = {};
        std::uint64_t bytes = 0;
        bool isBulky = false;
    };
    struct Summary {
        std::uint64_t number = 0; // in the order of arrival
        std::map<PartKey, KeptPart> parts = {};
    };

    std::shared_ptr<const void> findPart(std::uint64_t source, const PartKey& key) const;
    void keepPart(std::uint64_t source, const PartKey& key, KeptPart part);
    void dropOldestUnpinned();
    bool makeRoomForBulky(std::uint64_t bytes);
    void subtract(const PartKey& key, const KeptPart& part);

    const SummaryLimits limits_;
    mutable std::mutex mutex_;
    std::unordered_map<std::uint64_t, Summary> bySource_;
    std::map<std::uint64_t, std::uint64_t> unpinnedSources_; // by Summary::number
    std::unordered_multiset<std::uint64_t> logSizes_;        // one for each part
    std::uint64_t arrivals_ = 0;
    std::uint64_t bytes_ = 0;
    std::uint64_t bulkyBytes_ = 0;
};

} // namespace core
