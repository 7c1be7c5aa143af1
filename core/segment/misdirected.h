#pragma once
// A disk that writes a page to the wrong place leaves a few valid batches of another log between corrupt bytes. Their
// offsets can fit by chance, most of all if they come from another partition of the same topic. What proves them
// foreign is their original in the same log dir.

#include "core/segment/walk.h"

namespace core {

struct MisdirectedBatches {
    std::uint64_t pos = 0;
    std::uint64_t end = 0;
    std::string original = {}; // the path of its segment in the log dir
};

/// Follows the walk of one partition.
class MisdirectedFinder {
public:
    MisdirectedFinder(const PartitionDir& partition, const RunContext& context);

    void take(const WalkedBatch& batch);
    void take(const DamagedRange& range);
    void take(const WalkBlock& block);
    /// In order of position. It reads nothing if the segment has no corrupt bytes.
    std::vector<MisdirectedBatches> endSegment(const Segment& segment);

private:
    using Span = std::pair<std::uint64_t, std::uint64_t>; // from and to

    std::vector<std::string> candidates() const;
    std::optional<PartitionDir> sourceFor(const std::string& dir, const Segment& segment,
                                          const BatchHeader& first) const;
    std::optional<MisdirectedBatches> judge(const Segment& segment, const FileContent& log, Span island,
                                            const std::optional<BatchHeader>& own);

    const PartitionDir& partition_;
    RunContext context_;
    std::vector<Span> corrupt_;
    int judged_ = 0;
};

} // namespace core
