// A misplaced write keeps the borders of sectors, so only the first bytes of each sector of a source are read. Where a
// whole sector is equal, the match is extended to both sides.
//
// Intact sectors have their equals too: in a replica, and wherever producers send the same value again. So a match is
// a copy only if all of these hold:
//
//   1. It ends at the borders of sectors. A repeated value ends anywhere.
//   2. The source does not go on like this log around the corrupt range, as a replica or a backup would.
//   3. A CRC vouches for the source. Otherwise that could be the copy.
//   4. The log nearby does not have these bytes a third time, which would make them ordinary content.

#include "core/storage/damage/copied_sectors.h"

#include <algorithm>
#include <cstring>

#include "core/base/checksum.h"
#include "core/format/batch_layout.h"
#include "core/io/pages_behind.h"
#include "core/io/path.h"
#include "core/storage/damage/valid_sample.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

// These bound the time and the memory on a badly damaged disk (size-limits.md).
constexpr std::size_t kMostSoughtSectors = 65'536;
constexpr std::uint64_t kLongestCopy = std::uint64_t{16} << 20;
constexpr int kMostRejections = 3;      // of one sector
constexpr int kMostHeadersFollowed = 4; // of one range

constexpr std::uint64_t kNearbyBytes = std::uint64_t{2} << 20; // on each side, for rule 4
/// Records of one topic are alike, so a few bytes beside a copy can be equal by chance.
constexpr std::uint64_t kMostEqualBeside = 32;
constexpr std::size_t kBeginningBits = 20;

std::size_t hashOfBeginning(Bytes sector)
{
    constexpr std::uint64_t kGoldenRatio = 0x9e37'79b9'7f4a'7c15;
    const auto first = loadBe<std::uint64_t>(sector.data());
    const auto second = loadBe<std::uint64_t>(sector.data() + sizeof first);
    return (first * kGoldenRatio + second) * kGoldenRatio >> (64 - kBeginningBits);
}

/// Such a sector is equal to any other of its kind.
bool isOneByteThroughout(Bytes sector)
{
    return textOf(sector).find_first_not_of(textOf(sector).front()) == std::string_view::npos;
}

ByteSpan spanAround(ByteSpan middle, std::uint64_t reach)
{
    return {middle.from - std::min(middle.from, reach), middle.to + reach};
}

bool isExplainedWithoutCopy(const FileContent& log, ByteSpan corrupt, const RunContext& context)
{
    const bool isCutShort = corrupt.to == log.size() &&
                            frameAt(log.bytes(), corrupt.from).state != Frame::State::Whole &&
                            log.bytes()[corrupt.from] == std::byte{0};
    if (isCutShort) {
        return true;
    }

    // A copy of a long value looks like foreign text.
    const std::vector<WrongBytes> wrong = findWrongBytes(log, corrupt, context);
    return !wrong.empty() && std::ranges::count(wrong, WrongBytes::Kind::Text, &WrongBytes::kind) == 0;
}

/// A log and a source, laid side by side so that one position of the log meets one of the source.
class SideBySide {
public:
    SideBySide(const FileContent& log, std::uint64_t pos, const FileContent& source, std::uint64_t sourcePos)
        : log_(log)
        , source_(source)
        , shift_(sourcePos - pos)
    {
    }

    std::uint64_t inSource(std::uint64_t pos) const { return pos + shift_; }

    /// The equal sectors around the one at `pos`.
    ByteSpan matchAround(std::uint64_t pos) const
    {
        ByteSpan match{pos, pos + kDiskSectorBytes};
        while (match.size() < kLongestCopy && isEqualSector(match.from - kDiskSectorBytes)) {
            match.from -= kDiskSectorBytes;
        }
        while (match.size() < kLongestCopy && isEqualSector(match.to)) {
            match.to += kDiskSectorBytes;
        }
        return match;
    }

    /// Rule 1.
    bool endsAtBorders(ByteSpan match) const
    {
        return !areEqual(match.from - kMostEqualBeside, kMostEqualBeside) && !areEqual(match.to, kMostEqualBeside);
    }

    /// Rule 2.
    bool goesOnAround(ByteSpan match, ByteSpan corrupt) const
    {
        return areEqual(std::min(match.from, corrupt.from) - kDiskSectorBytes, kDiskSectorBytes) ||
               areEqual(std::max(match.to, corrupt.to), kDiskSectorBytes);
    }

private:
    /// A position before the start of a file has wrapped around, and so lies past its end.
    bool areEqual(std::uint64_t pos, std::uint64_t length) const
    {
        const Bytes ours = log_.bytes(pos, length);
        return ours.size() == length && textOf(ours) == textOf(source_.bytes(inSource(pos), length));
    }

    bool isEqualSector(std::uint64_t pos) const
    {
        return areEqual(pos, kDiskSectorBytes) && !isOneByteThroughout(log_.bytes(pos, kDiskSectorBytes));
    }

    const FileContent& log_;
    const FileContent& source_;
    std::uint64_t shift_; // modulo 2^64
};

/// Rule 4. `original` is the position of the source, if that is the same file.
bool occursAgainNearby(const FileContent& log, ByteSpan match, std::optional<std::uint64_t> original)
{
    const Bytes sought = log.bytes(match.from, match.size());
    const ByteSpan window = spanAround(match, kNearbyBytes);
    for (std::uint64_t pos = window.from;; ++pos) {
        const Bytes rest = log.bytes(pos, window.to - pos);
        const void* const found = ::memmem(rest.data(), rest.size(), sought.data(), sought.size());
        if (found == nullptr) {
            return false;
        }
        pos += static_cast<std::uint64_t>(static_cast<const std::byte*>(found) - rest.data());
        if (pos != match.from && pos != original) {
            return true;
        }
    }
}

} // namespace

CopySearch::CopySearch(const PartitionDir& partition)
    : partition_(partition)
{
}

void CopySearch::addRange(const Segment& segment, const FileContent& log, ByteSpan corrupt, const RunContext& context)
{
    const bool canBeRead = corrupt.size() > 0 && corrupt.to <= log.size() && !log.hasUnreadable(corrupt);
    if (sectors_.size() >= kMostSoughtSectors || !canBeRead || isExplainedWithoutCopy(log, corrupt, context)) {
        return;
    }

    beginnings_.resize(std::size_t{1} << kBeginningBits);
    const std::uint64_t end = std::min(corrupt.to, corrupt.from + kLongestCopy);
    for (std::uint64_t pos = corrupt.from / kDiskSectorBytes * kDiskSectorBytes; pos < end; pos += kDiskSectorBytes) {
        const Bytes sector = log.bytes(pos, kDiskSectorBytes);
        if (sector.size() == kDiskSectorBytes && !isOneByteThroughout(sector)) {
            beginnings_[hashOfBeginning(sector)] = true;
            sectors_.insert({crc32c(sector), {.range = ranges_.size(), .pos = pos}});
        }
    }
    ranges_.push_back({.segment = &segment, .log = log, .bytes = corrupt});
}

bool CopySearch::isDone() const
{
    return sectors_.empty() || std::ranges::all_of(ranges_, &Range::hasCopy);
}

void CopySearch::followOriginal(const CopySource& original, const RunContext& context)
{
    if (sectors_.empty()) {
        return;
    }
    if (const Result<FileContent> content = partition_.directory->open(joinPath(original.dir, original.file))) {
        searchFile({original, content.value()}, spanAround({original.pos, original.pos}, kDiskPageBytes), context);
    }
}

void CopySearch::followHeaders(const RunContext& context)
{
    for (auto range = ranges_.begin(); range != ranges_.end() && !context.stopRequested(); ++range) {
        searchPlacesOfHeaders(*range, context);
    }
}

void CopySearch::searchOwnFiles(const RunContext& context)
{
    for (const Range& range : ranges_) {
        if (!isDone() && searched_.insert(range.segment->log.name).second) {
            searchFile({{partition_.dir, range.segment->log.name}, range.log}, {0, range.log.usedBytes()}, context);
        }
    }
}

void CopySearch::searchPlacesOfHeaders(const Range& range, const RunContext& context)
{
    constexpr std::uint64_t kMostScannedBytes = std::uint64_t{64} << 10;
    const Bytes log = range.log.bytes();
    const std::uint64_t last = std::min(range.bytes.to, range.bytes.from + kMostScannedBytes);

    int followed = 0;
    for (std::uint64_t pos = range.bytes.from; pos <= last && followed < kMostHeadersFollowed && !range.hasCopy;
         ++pos) {
        const bool hasMagic2 = pos + kMagicAt < log.size() && log[pos + kMagicAt] == std::byte{2};
        const std::optional<BatchHeader> header = hasMagic2 ? readTornHeader(log.subspan(pos)) : std::nullopt;
        if (!header || log[pos] != std::byte{0} || !plausibleHeader(*header)) {
            continue;
        }
        ++followed;

        const Result<LookupResult> found = findOffset(partition_, header->baseOffset, context, {.withTruth = false});
        const std::optional<RecordPlace> place = found ? found.value().broker : std::nullopt;
        const Segment* const segment =
            place && place->batch.crc == header->crc ? partition_.segment(place->segment) : nullptr;
        if (segment == nullptr || (segment == range.segment && std::cmp_equal(place->batch.pos.value, pos))) {
            continue;
        }
        const auto original = static_cast<std::uint64_t>(place->batch.pos.value);
        const FileContent content = segment == range.segment ? range.log : openFileOrEmpty(partition_, segment->log);
        searchFile({{partition_.dir, segment->log.name}, content}, spanAround({original, original}, kDiskPageBytes),
                   context);
    }
}

void CopySearch::searchPartition(const PartitionDir& source, const RunContext& context)
{
    const bool isOtherReplica = source.dir != partition_.dir && source.name && partition_.name &&
                                source.name->topic == partition_.name->topic &&
                                source.name->partition == partition_.name->partition;
    if (isOtherReplica) {
        return;
    }

    for (const Segment& segment : source.segments) {
        for (const std::optional<DirEntry>& file : {std::optional(segment.log), segment.index, segment.timeIndex}) {
            const bool isNew = file && (source.dir != partition_.dir || !searched_.contains(file->name));
            if (isNew && !isDone() && !context.stopRequested()) {
                const FileContent content = openFileOrEmpty(source, file);
                content.expectScan();
                searchFile({{source.dir, file->name}, content}, {0, content.usedBytes()}, context);
            }
        }
    }
}

void CopySearch::searchFile(const Source& source, ByteSpan window, const RunContext& context)
{
    const std::uint64_t end = std::min(window.to, source.content.size());
    PagesBehind pages(source.content, window.from);
    std::uint64_t pos = window.from / kDiskSectorBytes * kDiskSectorBytes;
    while (pos + kDiskSectorBytes <= end && !context.stopRequested()) {
        pages.reached(pos);
        const Bytes bytes = source.content.bytes().subspan(pos, kDiskSectorBytes);
        std::uint64_t next = pos + kDiskSectorBytes;
        if (beginnings_[hashOfBeginning(bytes)]) {
            // Very many equal sectors are ordinary content, so a few of them are enough.
            auto [equal, equalEnd] = sectors_.equal_range(crc32c(bytes));
            for (int tried = 0; equal != equalEnd && tried < kMostRejections; ++equal, ++tried) {
                next = std::max(next, examineMatch(equal->second, source, pos));
            }
        }
        pos = next;
    }
}

/// Returns the position in the source up to which nothing else can be found for this match.
std::uint64_t CopySearch::examineMatch(Sector& sector, const Source& source, std::uint64_t sourcePos)
{
    Range& range = ranges_[sector.range];
    const bool isSameFile = source.name.dir == partition_.dir && source.name.file == range.segment->log.name;
    const bool isEqual = textOf(range.log.bytes(sector.pos, kDiskSectorBytes)) ==
                         textOf(source.content.bytes(sourcePos, kDiskSectorBytes));
    if ((isSameFile && sourcePos == sector.pos) || !isEqual || sector.rejections >= kMostRejections ||
        isInKnownCopy(sector)) {
        return sourcePos;
    }

    const SideBySide both(range.log, sector.pos, source.content, sourcePos);
    const ByteSpan match = both.matchAround(sector.pos);
    const ByteSpan original{both.inSource(match.from), both.inSource(match.to)};
    const bool isCopy = both.endsAtBorders(match) && !both.goesOnAround(match, range.bytes) &&
                        (!source.name.file.ends_with(".log") || liesInValidBatches(source.content, original)) &&
                        !occursAgainNearby(range.log, match, isSameFile ? std::optional(original.from) : std::nullopt);
    if (!isCopy) {
        ++sector.rejections;
        return original.to;
    }

    copies_[range.segment->base].push_back({.kind = WrongBytes::Kind::Copy,
                                            .bytes = match,
                                            .source = {source.name.dir, source.name.file, original.from, isSameFile}});
    for (Range& each : ranges_) {
        each.hasCopy = each.hasCopy || (each.segment == range.segment && each.bytes.overlaps(match));
    }
    return original.to;
}

bool CopySearch::isInKnownCopy(const Sector& sector) const
{
    const auto known = copies_.find(ranges_[sector.range].segment->base);
    return known != copies_.end() && std::ranges::any_of(known->second, [&sector](const WrongBytes& copy) {
               return copy.bytes.overlaps({sector.pos, sector.pos + 1});
           });
}

} // namespace core
