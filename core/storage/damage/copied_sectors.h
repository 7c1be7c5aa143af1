#pragma once
// A disk that writes to the wrong place leaves sectors in a log that belong elsewhere. This finds where, by comparing
// the sectors of corrupt ranges with those of other files.

#include <map>
#include <set>
#include <unordered_map>

#include "core/storage/damage/wrong_bytes.h"
#include "core/storage/segment/partition.h"

namespace core {

/// By the base offset of the segment that they lie in.
using CopiesBySegment = std::map<Offset, std::vector<WrongBytes>>;

/// The search for the corrupt ranges of one partition, which must outlive it. Each source is read once for all of them.
class CopySearch {
public:
    explicit CopySearch(const PartitionDir& partition);

    /// Leaves out a range that is explained otherwise, or that a crash has cut short.
    void addRange(const Segment& segment, const FileContent& log, ByteSpan corrupt, const RunContext& context);
    /// Whether each range has a copy, so that further sources need not be read.
    bool isDone() const;

    // Each of these reads more than the one before, and ends when the search is done or stopped.
    /// Reads only around a place that is known to have some of the bytes.
    void followOriginal(const CopySource& original, const RunContext& context);
    /// A copied page often has a batch header. If that is of this partition, the index tells where it belongs.
    void followHeaders(const RunContext& context);
    /// Reads the segments that have the ranges.
    void searchOwnFiles(const RunContext& context);
    /// Reads the other segments and the indexes of any partition.
    void searchPartition(const PartitionDir& source, const RunContext& context);

    const CopiesBySegment& copies() const { return copies_; }

private:
    struct Range {
        const Segment* segment = nullptr;
        FileContent log = {};
        ByteSpan bytes = {};
        bool hasCopy = false;
    };
    struct Sector {
        std::size_t range = 0;
        std::uint64_t pos = 0;
        int rejections = 0;
    };
    struct Source {
        CopySource name = {};
        FileContent content = {};
    };

    void searchPlacesOfHeaders(const Range& range, const RunContext& context);
    void searchFile(const Source& source, ByteSpan window, const RunContext& context);
    std::uint64_t examineMatch(Sector& sector, const Source& source, std::uint64_t sourcePos);
    bool isInKnownCopy(const Sector& sector) const;

    const PartitionDir& partition_;
    std::vector<Range> ranges_;
    std::unordered_multimap<std::uint32_t, Sector> sectors_; // by their CRC
    std::vector<bool> beginnings_;   // by a hash of the first bytes of those sectors, which rules out most others
    std::set<std::string> searched_; // the files of the partition that were read as a whole
    CopiesBySegment copies_;
};

} // namespace core
