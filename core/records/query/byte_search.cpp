// Each file is cut into pieces, which the threads search. The results are added in the order of the files.

#include "core/records/query/byte_search.h"

#include <algorithm>

#include "core/base/parallel.h"
#include "core/base/pieces.h"
#include "core/records/query/find_query.h"
#include "core/records/query/stored_bytes.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kSearchedPieceBytes = std::uint64_t{4} << 20;
/// Finding the offset at a position costs a batch. So the matches within this share of a partition get the same one.
constexpr std::uint64_t kPlacedSharesOfLog = 2000;
constexpr std::uint64_t kLongestWayToBatch = std::uint64_t{1} << 20;

struct PieceMatches {
    std::int64_t count = 0;
    std::vector<std::uint64_t> positions = {}; // of the first ones
    std::vector<MatchSpread::Cell> cells = {};
};

struct SearchedFile {
    std::string name = {};
    const Segment* segment = nullptr; // if it is a log
};

std::vector<SearchedFile> filesInSearchOrder(const PartitionDir& partition)
{
    std::vector<SearchedFile> files;
    files.reserve(partition.files.size());
    for (const Segment& segment : partition.segments) {
        files.push_back({segment.log.name, &segment});
    }
    for (const NamedFile& file : partition.files) {
        const Segment* const segment = file.name.base ? partition.segment(*file.name.base) : nullptr;
        if (segment == nullptr || segment->log.name != file.entry.name) {
            files.push_back({file.entry.name});
        }
    }
    return files;
}

class StoredByteSearch {
public:
    StoredByteSearch(const PartitionDir& partition, const Pattern& pattern, const RunContext& context)
        : partition_(partition)
        , pattern_(pattern)
        , context_(context)
        , shareBytes_(partition.logBytes() / kPlacedSharesOfLog + 1)
    {
    }

    Status search(const SearchedFile& file, const std::function<void(const MatchCount&)>& advanced)
    {
        const Result<FileContent> content = openFile(partition_, file.name);
        if (!content) {
            total.hasGaps = true;
            return Done{};
        }
        content.value().expectScan();

        const std::uint64_t size = content.value().size();
        const auto pieceAt = [size](std::size_t number) {
            return ByteSpan{number * kSearchedPieceBytes, std::min((number + 1) * kSearchedPieceBytes, size)};
        };
        RETURN_IF_ERROR(parallelOrdered<PieceMatches>(
            (size + kSearchedPieceBytes - 1) / kSearchedPieceBytes, context_,
            [&](std::size_t number) { return searchPiece(file, content.value(), pieceAt(number)); },
            [&](std::size_t number, const PieceMatches& piece) {
                add(file, piece);
                searchedBytes_ += file.segment != nullptr ? pieceAt(number).size() : 0;
                context_.report(searchedBytes_, partition_.logBytes());
                if (advanced && piece.count > 0) {
                    advanced(total);
                }
                return true;
            }));
        total.hasGaps = total.hasGaps || content.value().hasUnreadable() || content.value().changedWhileReading();
        return Done{};
    }

    MatchCount total;

private:
    PieceMatches searchPiece(const SearchedFile& file, const FileContent& content, ByteSpan piece) const
    {
        // A match belongs to the piece in which it begins.
        const std::size_t length = pattern_.text().size();
        const std::uint64_t end = piece.to + length - 1;

        PieceMatches matches;
        std::uint64_t shareEnd = 0;
        for (std::uint64_t pos = piece.from; pos < piece.to; pos += length) {
            const std::optional<std::size_t> found = findStored(pattern_, content.bytes(pos, end - pos));
            if (!found || pos + *found >= piece.to) {
                break;
            }
            pos += *found;

            if (std::cmp_less(matches.count++, MatchCount::kMostPositions)) {
                matches.positions.push_back(pos);
            }
            if (file.segment != nullptr && pos >= shareEnd) {
                matches.cells.push_back({.offset = offsetNear(*file.segment, content, pos, shareEnd).value});
            }
            if (file.segment != nullptr) {
                ++matches.cells.back().matches;
            }
        }
        content.giveBack(piece.from, piece.to);
        return matches;
    }

    /// The last offset before the next valid batch, which also serves in corrupt bytes. It holds up to `shareEnd`.
    Offset offsetNear(const Segment& segment, const FileContent& log, std::uint64_t pos, std::uint64_t& shareEnd) const
    {
        EntryChecksums checksums(log, context_);
        const std::uint64_t limit = std::min(pos + 1 + kLongestWayToBatch, log.size());
        const FoundBatch next =
            BatchFinder(log, checksums, context_).find(pos + 1, limit, {.bytesInVain = kLongestWayToBatch});
        const bool isFound = next.state == FoundBatch::State::Found;
        shareEnd = std::max(pos + shareBytes_, isFound ? static_cast<std::uint64_t>(next.header.pos.value) : limit);

        const Offset end = segment.nextBase ? *segment.nextBase : logEnd_.value_or(segment.base);
        if (isFound) {
            return std::clamp(next.header.baseOffset + -1, segment.base, std::max(end, segment.base));
        }
        const double share = static_cast<double>(pos) / static_cast<double>(log.size());
        return segment.base +
               static_cast<std::int64_t>(share * static_cast<double>(std::max(end, segment.base) - segment.base));
    }

    void add(const SearchedFile& file, const PieceMatches& piece)
    {
        for (const std::uint64_t pos : piece.positions) {
            if (placed_ == MatchCount::kMostPositions) {
                break;
            }
            ++placed_;
            (file.segment != nullptr ? total.positions[file.segment->base.value]
                                     : total.positionsOutsideLogs[file.name])
                .push_back(pos);
        }
        for (const MatchSpread::Cell& cell : piece.cells) {
            total.spread.add(cell);
        }
        total.rows += piece.count;
    }

    const PartitionDir& partition_;
    const Pattern& pattern_;
    const RunContext& context_;
    const std::uint64_t shareBytes_;
    const std::optional<Offset> logEnd_ = glanceLogEnd(partition_);
    std::uint64_t searchedBytes_ = 0;
    std::size_t placed_ = 0;
};

/// A number, a time and `name: content` are what foreign text is made of, so only clear conditions count.
bool isClearlyFilter(std::string_view typed)
{
    const bool hasLetter =
        std::ranges::any_of(typed, [](char each) { return (each | 0x20) >= 'a' && (each | 0x20) <= 'z'; });
    const bool hasComparison = typed.find(" = ") != std::string_view::npos ||
                               typed.find(" < ") != std::string_view::npos ||
                               typed.find(" > ") != std::string_view::npos;
    return hasLetter && (!parseBatchFilter(typed).fault || (hasComparison && !parseRecordFilter(typed).fault));
}

} // namespace

std::optional<Pattern> parseByteSearch(std::string_view typed)
{
    const std::optional<FindQuery> query = parseFindQuery(typed);
    if (query && query->mode == FindQuery::Mode::Hex) {
        std::optional<std::string> bytes = parseHexBytes(query->text);
        return bytes ? std::optional(Pattern(Pattern::Kind::ContainsBytes, std::move(*bytes))) : std::nullopt;
    }
    if (query ? query->mode != FindQuery::Mode::Substring : withoutBlanks(typed).empty() || isClearlyFilter(typed)) {
        return std::nullopt;
    }
    Pattern text(Pattern::Kind::ContainsText, query ? query->text : std::string(typed));
    return text.fault().empty() ? std::optional(std::move(text)) : std::nullopt;
}

Result<MatchCount> countStoredMatches(const PartitionDir& partition, const Pattern& pattern,
                                      const std::function<void(const MatchCount&)>& advanced, const RunContext& context)
{
    StoredByteSearch search(partition, pattern, context);
    for (const SearchedFile& file : filesInSearchOrder(partition)) {
        RETURN_IF_ERROR(search.search(file, advanced));
    }
    search.total.spread.sort();
    return std::move(search.total);
}

} // namespace core
