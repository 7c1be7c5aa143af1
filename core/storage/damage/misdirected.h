#pragma once
// A disk that writes a page to the wrong place leaves a few valid batches of another log between corrupt bytes. Their
// offsets can fit by chance, most of all if they come from another partition of the same topic. What proves them
// foreign is their original in the same log dir, or offsets that the rest of the segment rules out.

#include <map>
#include <span>

#include "core/storage/damage/wrong_bytes.h"
#include "core/storage/segment/walk.h"

namespace core {

struct MisdirectedBatches {
    enum class Proof : std::uint8_t {
        Original,          // the same bytes were found where they belong
        BeyondClosedLog,   // their offsets lie beyond the log end offset of a clean shutdown
        LowerOffsetsFollow // the segment's own batches go on after them, with lower offsets
    };

    std::uint64_t pos = 0;
    std::uint64_t end = 0;
    CopySource original = {};
    Proof proof = Proof::Original;
    bool mayBeOwn = false; // they fit their place, so a producer may as well have written them to both logs
};

/// Follows the walk of one partition: pass it all that the walk finds in a segment, then call endSegment().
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
    static std::vector<ByteSpan> islandsBetween(std::vector<ByteSpan> corrupt, std::uint64_t logBytes);
    void noteCorrupt(std::uint64_t from, std::uint64_t to);
    std::vector<std::string> candidates() const;
    std::optional<PartitionDir> sourceFor(const std::string& dir, const Segment& segment, const BatchHeader& first,
                                          Bytes firstBytes) const;
    std::optional<MisdirectedBatches> proveByOriginal(const Segment& segment, const FileContent& log, ByteSpan island,
                                                      std::uint64_t corruptEnd, const std::optional<BatchHeader>& own);
    std::optional<MisdirectedBatches> proveByLeap(const Segment& segment, const FileContent& log, ByteSpan island,
                                                  std::uint64_t leap);
    bool endsSegmentExactly(const Segment& segment, const FileContent& log, ByteSpan island) const;
    bool lowerOffsetsFollow(const Segment& segment, const FileContent& log, ByteSpan island,
                            std::span<const ByteSpan> later, Offset reached) const;

    const PartitionDir& partition_;
    Offset knownEnd_;
    RunContext context_;
    std::vector<ByteSpan> corrupt_;
    /// For the position after each of those spans, the offset that the valid batches before the span had reached.
    std::map<std::uint64_t, Offset> reachedBefore_;
    std::uint64_t validEnd_ = 0; // the position after the last valid batch
    Offset expected_;            // the offset after that batch
    /// The position of the batch whose offsets leap to `knownEnd_` or beyond, if no later batch is below that offset.
    std::optional<std::uint64_t> leap_;
    int searchedIslands_ = 0;
};

} // namespace core
