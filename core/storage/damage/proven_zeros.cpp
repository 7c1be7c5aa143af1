// Intact data has zeros too: values are padded with them, and gzip, lz4 and zstd streams end in them. So a run of zeros
// is only the damage if it stands where the last valid batch ends, or if it is longer than any run in the valid batches
// nearby, and one of these holds:
//
//   1. It begins and ends at the borders of pages or sectors, which a disk loses as a whole.
//   2. It covers the length of a batch or a record, which is never 0.
//   3. It is at least a sector of a compressed stream, since the codec would have shortened it.

#include "core/storage/damage/proven_zeros.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/storage/damage/record_run.h"
#include "core/storage/damage/valid_sample.h"
#include "core/storage/damage/wrong_bytes.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

/// The data beside a lost page can have zeros of its own. With this share of a page on each side, one in a thousand
/// long runs inside values is aligned by chance.
constexpr std::uint64_t kSharesOfDiskUnit = 32;

/// Takes the runs of one corrupt range in file order, and follows the framing along with them.
class ZeroJudge {
public:
    ZeroJudge(const FileContent& log, ByteSpan corrupt)
        : log_(log)
        , corrupt_(corrupt)
        , ordinary_(sampleAround(log, corrupt).longestZeros)
    {
        enterBatch(corrupt.from);
    }

    /// Lost pages are returned without the zeros of their neighbours.
    std::optional<ByteSpan> provenPartOf(ByteSpan run)
    {
        if (run.size() <= ordinary_ && !coversLengthOfBatchAt(run, corrupt_.from)) {
            return std::nullopt;
        }
        for (const std::uint64_t unit : {kDiskPageBytes, kDiskSectorBytes}) {
            if (const std::optional<ByteSpan> whole = wholeUnitsOf(run, unit)) {
                return whole;
            }
        }
        return contradictsFormat(run) ? std::optional(run) : std::nullopt;
    }

private:
    /// Rule 1. The end of the file counts as a border.
    std::optional<ByteSpan> wholeUnitsOf(ByteSpan run, std::uint64_t unit) const
    {
        const ByteSpan whole{(run.from + unit - 1) / unit * unit,
                             run.to == log_.size() ? run.to : run.to / unit * unit};
        if (whole.from + kZerosInHeader >= whole.to) {
            return std::nullopt;
        }

        // Padding can adjoin the page on both sides, but then the page must be much longer than the padding.
        const bool dwarfsPadding = whole.size() > 2 * ordinary_;
        const std::uint64_t mostAside = unit / kSharesOfDiskUnit + (dwarfsPadding ? ordinary_ - kZerosInHeader : 0);
        const bool isAligned = whole.from - run.from <= mostAside && run.to - whole.to <= mostAside;
        return isAligned && whole.size() > ordinary_ ? std::optional(whole) : std::nullopt;
    }

    /// Rules 2 and 3.
    bool contradictsFormat(ByteSpan run)
    {
        while (batch_ && batch_->end() <= run.from) {
            enterBatch(batch_->end());
        }
        if (!batch_) {
            return coversLengthOfBatchAt(run, batchPos_);
        }
        if (coversLengthOfBatchAt(run, batch_->end())) {
            return true;
        }

        if (!plausibleHeader(*batch_)) {
            return false;
        }
        if (batch_->codec() != CodecId::None) {
            return run.size() >= kDiskSectorBytes;
        }
        if (batch_->isLegacy()) {
            // Zeros in a header turn a batch into a message of magic 0. The CRC of a real one is not 0.
            return run.from <= batchPos_ + kMagicAt;
        }
        return coversLengthOfRecord(run);
    }

    static bool coversLengthOfBatchAt(ByteSpan run, std::uint64_t pos)
    {
        return run.from <= pos + at(kBatchV2, "batchLength") && pos + kLogOverhead <= run.to;
    }

    bool coversLengthOfRecord(ByteSpan run)
    {
        const RecordBytes records{log_.bytes().first(batch_->end()), batch_->end()};
        while (recordPos_ < run.from) {
            const RecordOpening opening = recordOpeningAt(records, recordPos_);
            const bool isCutByRun = opening.keyPos > run.from;
            const bool isInOrder = opening.offsetDelta > lastDelta_ && opening.offsetDelta <= batch_->lastOffsetDelta;
            if (opening.state != RecordOpening::State::Valid || !(isInOrder || isCutByRun)) {
                return false;
            }
            lastDelta_ = opening.offsetDelta;
            recordPos_ = opening.end;
        }
        return recordPos_ < std::min(run.to, batch_->end());
    }

    void enterBatch(std::uint64_t pos)
    {
        batchPos_ = pos;
        batch_ = wholeEntryAt(log_.bytes(), pos);
        recordPos_ = pos + kMinBatchBytesV2;
        lastDelta_ = -1;
    }

    const FileContent& log_;
    const ByteSpan corrupt_;
    const std::uint64_t ordinary_; // the longest run in valid batches

    // How far the framing was followed.
    std::uint64_t batchPos_ = 0;
    std::optional<BatchHeader> batch_; // nothing if the framing ends at `batchPos_`
    std::uint64_t recordPos_ = 0;
    std::int32_t lastDelta_ = -1;
};

} // namespace

std::vector<ByteSpan> provenZerosIn(const FileContent& log, ByteSpan corrupt, std::size_t most,
                                    const RunContext& context)
{
    if (log.hasUnreadable(corrupt)) { // those are zeros only in memory
        return {};
    }

    // A page can reach into a valid neighbour, where that had zeros anyway.
    const ByteSpan window{corrupt.from - std::min(corrupt.from, kZerosInHeader),
                          std::min(corrupt.to + kZerosInHeader, log.size())};

    std::vector<ByteSpan> proven;
    std::optional<ZeroJudge> judge; // most ranges need no sample
    for (std::uint64_t pos = corrupt.from; pos < std::min(corrupt.to, window.to) && proven.size() < most;) {
        const ByteSpan run = nextZeroRun(log, pos, window, kZerosInHeader + 1, context);
        if (run.size() == 0) {
            break;
        }
        if (!judge) {
            judge.emplace(log, corrupt);
        }
        if (const std::optional<ByteSpan> part = judge->provenPartOf(run); part && part->overlaps(corrupt)) {
            proven.push_back({std::max(part->from, corrupt.from), std::min(part->to, corrupt.to)});
        }
        pos = run.to;
    }
    return proven;
}

} // namespace core
