#pragma once
// A disk that writes a page to the wrong place leaves a few valid batches of another log between corrupt bytes. Their
// offsets can fit by chance, most of all if they come from another partition of the same topic. What proves them
// foreign is their original in the same log dir, or offsets that the end of the segment rules out.

#include "core/segment/walk.h"

namespace core {

struct MisdirectedBatches {
    enum class Proof : std::uint8_t { Original, BeyondClosedLog, LowerOffsetsFollow };

    std::uint64_t pos = 0;
    std::uint64_t end = 0;
    std::string original = {}; // the path of its segment in the log dir
    Proof proof = Proof::Original;
};

/// Follows the walk of one partition.
class MisdirectedFinder {
public:
    /// `knownEnd` is the highest log end offset that the partition's other files name.
    MisdirectedFinder(const PartitionDir& partition, Offset knownEnd, const RunContext& context);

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
    std::optional<MisdirectedBatches> judgeLeap(const Segment& segment, const FileContent& log, Span island,
                                                std::uint64_t leap);
    bool displacesEnd(const Segment& segment, const FileContent& log, Span island, Span last) const;

    const PartitionDir& partition_;
    Offset knownEnd_;
    RunContext context_;
    std::vector<Span> corrupt_;
    std::uint64_t validEnd_ = 0;        // the position after the last valid batch
    Offset expected_;                   // and the offset
    std::optional<std::uint64_t> leap_; // of the batch that skips `knownEnd_`, if none after it is below that
    int judged_ = 0;
};

} // namespace core
