// A broker writes at the position that it remembers. So if a segment is emptied under it, the next batch follows a hole
// of zeros, and so do the batches in the copy of the next rotation:
//
//   X.log.2.gz   AAAA
//   X.log.1      0000BBB
//   X.log        0000000CC
//
// A Rejoining
//   1. finds where the data of the .log file begins, and goes on only if something is missing before it,
//   2. lists the runs of valid batches in the copies that belong before that data. A copy is left out if the indexes
//      or the leader epochs contradict it,
//   3. chains them by their offsets. Where offsets are missing between two, the zeros stay, so that a check shows the
//      loss, and the indexes still fit. If two runs differ at an offset, nothing tells which is right, and none is
//      used.
//
// A copy that is not used is reported, and keeps a loss from being accepted (uncompared_sources.h).

#include "core/storage/damage/rotated_segments.h"

#include <algorithm>
#include <array>

#include "core/base/text.h"
#include "core/io/growing_content.h"
#include "core/storage/damage/copy_witnesses.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// The data of a .log file, which follows the zeros that it may begin with.
struct DataBehindZeros {
    std::uint64_t pos = 0;
    bool beginsWithBatch = false;
    std::optional<Offset> firstOffset = {}; // of its first valid batch
};

DataBehindZeros dataBehindZerosOf(const FileContent& log)
{
    const std::uint64_t zeros = log.size() == 0 ? 0 : zeroRunAround(log, 0, 0, log.size(), {}).to;
    if (zeros == log.size()) {
        return {.pos = zeros};
    }

    // The base offset and the length of a batch begin with zeros of their own.
    constexpr std::uint64_t kMostZerosOfHeader = 11;
    const std::uint64_t earliest = zeros - std::min(zeros, kMostZerosOfHeader);
    const std::uint64_t batchPos = findNextBatch(log, earliest, {});
    const std::optional<BatchHeader> batch = validBatchAt(log.bytes(), batchPos);
    const bool beginsWithBatch = batch && batchPos <= zeros;
    return {.pos = beginsWithBatch ? batchPos : earliest,
            .beginsWithBatch = beginsWithBatch,
            .firstOffset = batch ? std::optional(batch->baseOffset) : std::nullopt};
}

class Rejoining {
public:
    Rejoining(const PartitionDir& partition, const Segment& segment, bool isCompacted)
        : partition_(partition)
        , segment_(segment)
        , isCompacted_(isCompacted)
    {
    }

    /// Returns nothing if the files `names` have no batch that the segment lacks.
    std::optional<RotatedSegment> plan(const std::vector<std::string>& names, CopyOpener& opener)
    {
        Result<FileContent> log = openFile(partition_, segment_.log.name);
        if (!log) {
            return std::nullopt;
        }
        log_ = std::move(log).value();
        own_ = dataBehindZerosOf(log_);
        if (!mayLackBeginning()) {
            return std::nullopt;
        }

        const CopyWitnesses witnesses(partition_, segment_, own_.firstOffset.has_value());
        for (const std::string& name : names) {
            if (Result<FileContent> content = opener.open(name)) {
                const bool hasUnreadRest = opener.hasLeftUnread(name);
                readCopy({.name = name, .content = std::move(content).value(), .hasMore = hasUnreadRest}, witnesses);
            }
        }
        chainRuns();
        return chain_.empty() ? std::nullopt : std::optional(summary());
    }

    /// Must follow plan().
    std::vector<ContradictedCopy> contradicted() const
    {
        std::vector<ContradictedCopy> found;
        for (const Copy& copy : copies_) {
            if (copy.firstLacked && (copy.isOfOtherLog || chain_.empty())) {
                found.push_back({.base = segment_.base, .name = copy.name, .firstOffset = *copy.firstLacked});
            }
        }
        return found;
    }

    /// Must follow a plan() that has returned something.
    Result<FileContent> join() const
    {
        GrowingContent joined;
        Offset next = segment_.base;
        for (const Run& run : chain_) {
            const std::uint64_t place = run.first > next ? run.pos : 0;
            RETURN_IF_ERROR(appendAt(joined, place, copies_[run.copy].content, run.pos, run.end));
            next = run.next;
        }

        if (own_.pos < log_.size()) {
            const bool followsDirectly = own_.beginsWithBatch && own_.firstOffset == next;
            RETURN_IF_ERROR(appendAt(joined, followsDirectly ? 0 : own_.pos, log_, own_.pos, log_.size()));
        }
        return joined.finish();
    }

private:
    struct Copy {
        std::string name;
        FileContent content;
        bool hasMore = false; // than zeros and the batches in the chain
        bool isOfOtherLog = false;
        std::optional<Offset> firstLacked = {}; // the base offset of its first valid batch that the segment lacks
    };

    /// Valid batches of one copy that follow each other without other bytes between them.
    struct Run {
        std::size_t copy = 0;
        std::uint64_t pos = 0;
        std::uint64_t end = 0;
        Offset first = {};
        Offset next = {};
    };

    /// Retention and compaction also take batches away, and a copy from before that must not bring them back.
    bool mayLackBeginning() const
    {
        const Offset logStart = std::max(segment_.base, partition_.logStartCheckpoint.value_or(segment_.base));
        const std::optional<Offset> lacksUpTo = own_.firstOffset ? own_.firstOffset : segment_.nextBase;
        if (lacksUpTo && *lacksUpTo <= logStart) {
            return false;
        }
        const bool beginsWithHole = own_.pos > 0;
        const bool wasEmptied = log_.size() == 0 && (segment_.isActive() || isEmptied(partition_, segment_));
        const bool beginsLate = log_.size() == 0 || own_.beginsWithBatch;

        // Without the root files, nothing shows whether the log cleaner has been here.
        const bool wasNeverCleaned = !isCompacted_ && partition_.root->known;
        return beginsWithHole || wasEmptied || (beginsLate && wasNeverCleaned);
    }

    void readCopy(Copy opened, const CopyWitnesses& witnesses)
    {
        copies_.push_back(std::move(opened));
        Copy& copy = copies_.back();
        const std::size_t runsBefore = runs_.size();

        constexpr std::size_t kMostRuns = 100'000;
        const auto takeBlock = [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (batch.crcValid() && beginsInLack(batch.header)) {
                    copy.firstLacked = copy.firstLacked.value_or(batch.header.baseOffset);
                    copy.isOfOtherLog |= batch.header.lastOffset >= endOfLack() || witnesses.contradict(batch.header);
                }
                takeBatch(batch);
            }
            for (const DamagedRange& damage : block.damage) {
                copy.hasMore |= damage.zeroBytes < damage.bytes;
            }
            return !copy.isOfOtherLog && runs_.size() < kMostRuns;
        };
        const Result<WalkSummary> walked = walkLog(copy.content, {}, {.threads = 1}, takeBlock);
        copy.hasMore |= !walked || copy.isOfOtherLog || runs_.size() >= kMostRuns;

        if (copy.isOfOtherLog) {
            runs_.resize(runsBefore);
        }
        if (runs_.size() == runsBefore) {
            copy.content = {};
        }
    }

    /// The offset from which on the log has its batches.
    Offset endOfLack() const { return own_.firstOffset.value_or(segment_.nextBase.value_or(Offset{INT64_MAX})); }

    bool beginsInLack(const BatchHeader& batch) const
    {
        return segment_.base <= batch.baseOffset && batch.baseOffset < endOfLack();
    }

    void takeBatch(const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const bool belongsBeforeOwnData = segment_.base <= header.baseOffset &&
                                          header.baseOffset <= header.lastOffset && header.lastOffset < endOfLack();
        const bool fitsSegment = header.end() <= INT32_MAX; // the positions in an index have 32 bits
        if (!batch.crcValid() || !belongsBeforeOwnData || !fitsSegment) {
            copies_.back().hasMore = true;
            return;
        }

        const std::size_t copy = copies_.size() - 1;
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        const bool continuesRun = !runs_.empty() && runs_.back().copy == copy && runs_.back().end == pos &&
                                  runs_.back().next <= header.baseOffset;
        if (!continuesRun) {
            runs_.push_back({.copy = copy, .pos = pos, .first = header.baseOffset});
        }
        runs_.back().end = header.end();
        runs_.back().next = header.nextOffset();
    }

    void chainRuns()
    {
        std::ranges::stable_sort(runs_, [](const Run& one, const Run& other) {
            return one.first != other.first ? one.first < other.first : one.next > other.next;
        });
        const Run* furthest = nullptr;
        for (const Run& run : runs_) {
            if (furthest == nullptr || furthest->next <= run.first) {
                chain_.push_back(run);
                furthest = &run;
            } else if (!agreeWhereTheyOverlap(*furthest, run)) {
                chain_.clear();
                return;
            } else if (furthest->next < run.next) {
                chain_.push_back({.copy = run.copy,
                                  .pos = furthest->end,
                                  .end = run.end,
                                  .first = furthest->next,
                                  .next = run.next});
                furthest = &run;
            }
        }
    }

    /// A batch has the same position in all copies of a segment.
    bool agreeWhereTheyOverlap(const Run& earlier, const Run& later) const
    {
        if (later.pos < earlier.pos || later.pos >= earlier.end) {
            return false;
        }
        const std::uint64_t length = std::min(earlier.end, later.end) - later.pos;
        const Bytes one = copies_[earlier.copy].content.bytes(later.pos, length);
        const Bytes other = copies_[later.copy].content.bytes(later.pos, length);
        return std::ranges::equal(one, other);
    }

    RotatedSegment summary() const
    {
        RotatedSegment rotated{.base = segment_.base, .from = chain_.front().first, .to = chain_.back().next};
        for (const Run& run : chain_) {
            if (std::ranges::count(rotated.copies, copies_[run.copy].name) == 0) {
                rotated.copies.push_back(copies_[run.copy].name);
            }
        }
        for (const Copy& copy : copies_) {
            if (!copy.hasMore) {
                rotated.spent.push_back(copy.name);
            }
        }
        return rotated;
    }

    /// Appends zeros up to `place`, if that lies ahead, and then the bytes [from, to) of `source`.
    static Status appendAt(GrowingContent& joined, std::uint64_t place, const FileContent& source, std::uint64_t from,
                           std::uint64_t to)
    {
        static constexpr std::array<std::byte, 4096> kZeros = {};
        while (joined.size() < place) {
            const std::size_t count = std::min<std::uint64_t>(kZeros.size(), place - joined.size());
            RETURN_IF_ERROR(joined.append(Bytes(kZeros).first(count)));
        }
        return joined.append(source, from, to - from);
    }

    const PartitionDir& partition_;
    const Segment& segment_;
    bool isCompacted_;
    FileContent log_;
    DataBehindZeros own_;
    std::vector<Copy> copies_;
    std::vector<Run> runs_;
    std::vector<Run> chain_;
};

/// The names of the rotated copies, by the base offset of their segment. It must still have a .log file.
std::map<Offset, std::vector<std::string>> rotatedNamesIn(const PartitionDir& partition)
{
    std::map<Offset, std::vector<std::string>> names;
    for (const NamedFile& file : partition.files) {
        if (file.name.kind != FileKind::Foreign || !isRotatedName(file.entry.name)) {
            continue;
        }
        const std::optional<Offset> base = segmentNamedBy(file.entry.name);
        if (base && partition.segment(*base) != nullptr) {
            names[*base].push_back(file.entry.name);
        }
    }
    return names;
}

} // namespace

RotatedCopies rotatedCopiesOf(const PartitionDir& partition, bool isCompacted)
{
    RotatedCopies all;
    CopyOpener opener(partition);
    for (const auto& [base, names] : rotatedNamesIn(partition)) {
        Rejoining rejoining(partition, *partition.segment(base), isCompacted);
        if (std::optional<RotatedSegment> rotated = rejoining.plan(names, opener)) {
            all.restorable.push_back(std::move(*rotated));
        }
        std::ranges::move(rejoining.contradicted(), std::back_inserter(all.contradicted));
    }
    return all;
}

SegmentRejoiner::SegmentRejoiner(const PartitionDir& partition, bool isCompacted)
    : partition_(partition)
    , isCompacted_(isCompacted)
    , names_(rotatedNamesIn(partition))
    , opener_(partition)
{
}

Result<RejoinedSegment> SegmentRejoiner::rejoin(Offset base)
{
    const Error refusal = makeError(Errc::Refused, TR("no rotated copy has the batches that segment %1 lacks"), {base});
    const Segment* const segment = partition_.segment(base);
    if (segment == nullptr) {
        return refusal;
    }

    Rejoining rejoining(partition_, *segment, isCompacted_);
    std::optional<RotatedSegment> parts = rejoining.plan(names_[base], opener_);
    ASSIGN_OR_RETURN(FileContent log, parts ? rejoining.join() : refusal);
    return RejoinedSegment{.parts = std::move(*parts), .log = std::move(log)};
}

} // namespace core
