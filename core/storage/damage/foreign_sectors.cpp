// Records can be text too, and a long one fills whole sectors with it. So a run of sectors that are all text, or all
// one byte, is only a candidate. Three things can prove it foreign:
//
//   1. The records stop fitting: their lengths say that the next one opens in this sector (framing.h).
//   2. The valid batches nearby have no such sector. Then all of the run is foreign if the records stop fitting in it,
//      or if it begins and ends at the borders of sectors, which a value does only by chance.
//   3. It breaks the format: it cannot be a part of JSON, although its value is JSON, as all text nearby is. Or it is
//      lines of words in a compressed stream.

#include "core/storage/damage/foreign_sectors.h"

#include <algorithm>
#include <bitset>

#include "core/base/escape.h"
#include "core/io/pages_behind.h"
#include "core/storage/damage/framing.h"
#include "core/storage/damage/valid_sample.h"

namespace core {

namespace {

using ForeignKind = WrongBytes::Kind;

constexpr std::size_t kMostForeignRuns = 20'000;
/// On each side of the range. A rare long record must show in it, or its text could pass for foreign.
constexpr std::uint64_t kSectorSampleBytes = std::uint64_t{512} << 10;
constexpr std::uint64_t kLeastTellingSample = std::uint64_t{16} << 10;
/// So many bytes beside a sector can look like it by chance.
constexpr std::uint64_t kBlurredEdgeBytes = 24;
/// A flipped bit breaks JSON too, and so does the key before a value. Neither makes a sector foreign.
constexpr int kMostOwnBreaches = 2;

bool isTextByte(char character)
{
    const bool isLayout = character == '\n' || character == '\r' || character == '\t' || character == '\x1b';
    return static_cast<unsigned char>(character) >= ' ' || isLayout;
}

bool isTextThroughout(std::string_view sector)
{
    constexpr std::size_t kMostCutBytes = 3; // of a character at each end
    if (!std::ranges::all_of(sector, isTextByte)) {
        return false;
    }

    // Latin-1 has a few bytes that are not UTF-8.
    std::size_t invalid = 0;
    for (std::string_view rest = sector; !rest.empty();) {
        const std::size_t length = static_cast<unsigned char>(rest.front()) < 0x80 ? 1 : utf8SequenceLength(rest);
        invalid += length == 0 ? 1 : 0;
        rest.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return invalid <= 2 * kMostCutBytes + sector.size() / 10;
}

/// Nothing unless the sector is text, or one repeated byte other than zero.
std::optional<WrongBytes> candidateAt(Bytes log, std::uint64_t pos)
{
    const ByteSpan bytes{pos, std::min<std::uint64_t>(pos + kDiskSectorBytes, log.size())};
    const std::string_view sector = textOf(log.subspan(pos, bytes.size()));
    if (sector.size() < kBlurredEdgeBytes || sector.front() == '\0') {
        return std::nullopt;
    }
    if (sector.find_first_not_of(sector.front()) == std::string_view::npos) {
        return WrongBytes{.kind = ForeignKind::RepeatedByte, .bytes = bytes, .repeated = log[pos]};
    }
    return isTextThroughout(sector) ? std::optional(WrongBytes{.kind = ForeignKind::Text, .bytes = bytes})
                                    : std::nullopt;
}

bool isSameContent(const WrongBytes& a, const WrongBytes& b)
{
    return a.kind == b.kind && a.repeated == b.repeated;
}

/// A corrupt end can be a sparse hole as large as a whole segment, which need not be read.
std::uint64_t afterSector(const FileContent& log, std::uint64_t pos)
{
    constexpr std::uint64_t kBytesBetweenQuestions = std::uint64_t{1} << 20;
    const std::uint64_t next = pos + kDiskSectorBytes;
    const bool mayBeHole = next % kBytesBetweenQuestions == 0 && next < log.size();
    return mayBeHole ? log.skipHole(next) / kDiskSectorBytes * kDiskSectorBytes : next;
}

/// How many characters would have to change at least for `text` to be a piece of JSON, which can begin anywhere.
int breachesOfJson(std::string_view text)
{
    constexpr std::string_view kBetweenStrings = " \t\r\n{}[],:+-.0123456789Etruefalsn";

    // The fewest changes with which the text so far ends in each state.
    int between = 0;
    int inString = 0;
    int afterBackslash = 0;
    for (const char character : text) {
        const int asQuote = character == '"' ? 0 : 1;
        const int asToken = kBetweenStrings.find(character) != std::string_view::npos ? 0 : 1;
        const int asLetter = static_cast<unsigned char>(character) >= ' ' && character != '"' ? 0 : 1;
        const int nextBetween = std::min(between + asToken, inString + asQuote);
        const int nextInString =
            std::min({inString + asLetter, between + asQuote, afterBackslash + (character == '\n' ? 1 : 0)});
        afterBackslash = inString + (character == '\\' ? 0 : 1);
        between = nextBetween;
        inString = nextInString;
    }
    return std::min({between, inString, afterBackslash});
}

/// A line of a log can begin with a bracket too, so a quote must follow.
bool beginsAsJson(std::string_view value)
{
    constexpr std::size_t kSchemaIdBytes = 5;
    if (value.starts_with('\0')) {
        value.remove_prefix(std::min(kSchemaIdBytes, value.size()));
    }
    const std::size_t quote = value.find_first_not_of(" \t\r\n{[");
    return quote != std::string_view::npos && value[quote] == '"' && value.find_first_of("{[") < quote;
}

/// Lines of words, which every codec would have shortened.
bool isProse(std::string_view text)
{
    constexpr std::ptrdiff_t kLongestMeanWord = 20;
    return text.find('\n') != std::string_view::npos &&
           std::ranges::count(text, ' ') * kLongestMeanWord > std::ssize(text);
}

/// What whole sectors of the valid batches nearby look like.
struct OrdinarySectors {
    std::uint64_t sampledBytes = 0;
    bool haveText = false;
    bool haveTextOtherThanJson = false;
    bool haveProse = false;
    std::bitset<256> repeatedBytes = {};

    bool isTelling() const { return sampledBytes >= kLeastTellingSample; }
    bool include(const WrongBytes& candidate) const
    {
        const bool isRepeated = candidate.kind == ForeignKind::RepeatedByte;
        return isRepeated ? repeatedBytes.test(std::to_integer<std::size_t>(candidate.repeated)) : haveText;
    }
};

OrdinarySectors ordinarySectorsAround(const FileContent& log, ByteSpan corrupt)
{
    OrdinarySectors ordinary;
    for (const ByteSpan valid : validBatchesAround(log, corrupt, kSectorSampleBytes)) {
        ordinary.sampledBytes += valid.size();
        // Any stretch of that length counts, since the next long record can lie otherwise between the borders.
        for (std::uint64_t pos = valid.from; pos + kDiskSectorBytes <= valid.to && !ordinary.haveProse;
             pos += kDiskSectorBytes / 2) {
            const std::optional<WrongBytes> sector = candidateAt(log.bytes(), pos);
            if (sector && sector->kind == ForeignKind::RepeatedByte) {
                ordinary.repeatedBytes.set(std::to_integer<std::size_t>(sector->repeated));
            } else if (sector) {
                ordinary.haveText = true;
                const std::string_view text = textOf(log.bytes(pos, kDiskSectorBytes));
                const bool isOtherThanJson = breachesOfJson(text) > kMostOwnBreaches;
                ordinary.haveTextOtherThanJson = ordinary.haveTextOtherThanJson || isOtherThanJson;
                ordinary.haveProse = isOtherThanJson && isProse(text);
            }
        }
    }
    return ordinary;
}

class ForeignSectorJudge {
public:
    ForeignSectorJudge(const FileContent& log, ByteSpan corrupt)
        : log_(log)
        , corrupt_(corrupt)
        , framing_(log, corrupt)
    {
    }

    /// Takes the runs of candidates in file order.
    void judge(const WrongBytes& run)
    {
        const ExpectedBytes expected = framing_.expectedAt(std::max(run.bytes.from, corrupt_.from));
        const std::optional<ByteSpan> misfit = sectorsWhereRecordsMisfit(run, expected);
        const bool isSingleSector = run.bytes.size() <= kDiskSectorBytes;
        if (misfit && isSingleSector) {
            add(run, run.bytes);
        } else if (const auto unlike = misfit ? partAroundMisfit(run, *misfit) : partWithSharpEdges(run, expected)) {
            add(run, *unlike);
        } else {
            judgeEachSector(run, misfit, expected);
        }
    }

    std::vector<WrongBytes> found;

private:
    const OrdinarySectors& ordinary()
    {
        if (!ordinary_) {
            ordinary_ = ordinarySectorsAround(log_, corrupt_);
        }
        return *ordinary_;
    }

    /// Proof 1. The result is two sectors if the opening lies across their border, and then one of them is foreign.
    std::optional<ByteSpan> sectorsWhereRecordsMisfit(const WrongBytes& run, const ExpectedBytes& expected)
    {
        const bool opensInRun =
            expected.opening && expected.opening->from < corrupt_.to && expected.opening->to <= run.bytes.to;
        if (!opensInRun || (!expected.isCertain && ordinary().include(run))) {
            return std::nullopt;
        }
        const std::uint64_t lastSector = (expected.opening->to - 1) / kDiskSectorBytes * kDiskSectorBytes;
        return ByteSpan{expected.opening->from / kDiskSectorBytes * kDiskSectorBytes,
                        std::min(lastSector + kDiskSectorBytes, run.bytes.to)};
    }

    /// Proof 2, where the records stop fitting.
    std::optional<ByteSpan> partAroundMisfit(const WrongBytes& run, ByteSpan misfit)
    {
        const auto [from, to] = run.bytes;
        if (ordinary().include(run)) {
            return std::nullopt;
        }
        if (from % kDiskPageBytes == 0 && to % kDiskPageBytes == 0) { // an intact value would hardly complete a page
            return run.bytes;
        }

        // The sectors after the misfit could be the rest of a long value, and those before it its beginning.
        if (!differsFrom(run, to) && !ordinary().isTelling()) {
            return std::nullopt;
        }
        return ByteSpan{beginsAtBorder(run) ? from : misfit.from, to};
    }

    /// Proof 2, inside a value or a compressed stream.
    std::optional<ByteSpan> partWithSharpEdges(const WrongBytes& run, const ExpectedBytes& expected)
    {
        // The lengths around a value are no text either, and would pass for such an edge.
        const auto [from, to] = run.bytes;
        const std::optional<ByteSpan>& value = expected.value;
        const bool mayFillValue = value && (from < value->from + kBlurredEdgeBytes ||
                                            (to <= value->to && value->to < to + kBlurredEdgeBytes));
        if (mayFillValue || !beginsAtBorder(run) || !differsFrom(run, to) || ordinary().include(run)) {
            return std::nullopt;
        }
        const bool wouldBeCompressed =
            expected.isCompressed && (run.kind != ForeignKind::Text || isProse(textIn(run.bytes)));
        return ordinary().isTelling() || wouldBeCompressed ? std::optional(run.bytes) : std::nullopt;
    }

    /// Some sectors of the run may be intact, so each needs its own proof.
    void judgeEachSector(const WrongBytes& run, const std::optional<ByteSpan>& misfit, const ExpectedBytes& expected)
    {
        for (std::uint64_t pos = run.bytes.from; pos < run.bytes.to; pos += kDiskSectorBytes) {
            const ByteSpan sector{pos, std::min(pos + kDiskSectorBytes, run.bytes.to)};
            if (misfit == sector || (run.kind == ForeignKind::Text && breaksFormat(sector, expected))) {
                add(run, sector);
            }
        }
    }

    std::string_view textIn(ByteSpan bytes) const { return textOf(log_.bytes(bytes.from, bytes.size())); }

    bool beginsAtBorder(const WrongBytes& run) const
    {
        return run.bytes.from >= kBlurredEdgeBytes && differsFrom(run, run.bytes.from - kBlurredEdgeBytes);
    }

    /// Whether the few bytes from `pos` on could not be a part of the run.
    bool differsFrom(const WrongBytes& run, std::uint64_t pos) const
    {
        const std::string_view beside = textOf(log_.bytes(pos, kBlurredEdgeBytes));
        return run.kind == ForeignKind::Text
                   ? !isTextThroughout(beside)
                   : beside.find_first_not_of(static_cast<char>(run.repeated)) != std::string_view::npos;
    }

    /// Proof 3.
    bool breaksFormat(ByteSpan sector, const ExpectedBytes& expected)
    {
        const std::string_view text = textIn(sector);
        if (expected.isCompressed && isProse(text) && ordinary().isTelling() && !ordinary().haveProse) {
            return true;
        }

        const std::optional<ByteSpan>& value = expected.value;
        const bool isInJsonValue = value && value->from < sector.from && sector.to <= value->to &&
                                   beginsAsJson(textIn({value->from, sector.from}));

        // Where the next value begins is unknown in these, so only the valid batches tell its format.
        const bool holdsOpening = expected.opening && expected.opening->overlaps(sector);
        const bool followsForeignText =
            !found.empty() && found.back().kind == ForeignKind::Text && found.back().bytes.to == sector.from;

        if (!(isInJsonValue || holdsOpening || followsForeignText) || breachesOfJson(text) <= kMostOwnBreaches) {
            return false;
        }
        const bool hasOtherText = expected.isCompressed ? ordinary().haveProse : ordinary().haveTextOtherThanJson;
        return !hasOtherText && (isInJsonValue || ordinary().isTelling());
    }

    void add(const WrongBytes& run, ByteSpan sectors)
    {
        const ByteSpan bytes{std::max(sectors.from, corrupt_.from), std::min(sectors.to, corrupt_.to)};
        if (!found.empty() && found.back().bytes.to == bytes.from && isSameContent(found.back(), run)) {
            found.back().bytes.to = bytes.to;
        } else {
            found.push_back({.kind = run.kind, .bytes = bytes, .repeated = run.repeated});
        }
    }

    const FileContent& log_;
    const ByteSpan corrupt_;
    FramingFollower framing_;
    std::optional<OrdinarySectors> ordinary_; // most candidates need no sample
};

} // namespace

std::vector<WrongBytes> foreignSectorsIn(const FileContent& log, ByteSpan corrupt, const RunContext& context)
{
    if (corrupt.to > log.size() || log.hasUnreadable(corrupt)) {
        return {};
    }

    ForeignSectorJudge judge(log, corrupt);
    PagesBehind pages(log, corrupt.from);
    std::optional<WrongBytes> run;
    for (std::uint64_t pos = corrupt.from / kDiskSectorBytes * kDiskSectorBytes;
         pos < corrupt.to && judge.found.size() < kMostForeignRuns && !context.stopRequested();
         pos = afterSector(log, pos)) {
        pages.reached(pos);
        const std::optional<WrongBytes> sector = candidateAt(log.bytes(), pos);
        if (run && sector && run->bytes.to == pos && isSameContent(*run, *sector)) {
            run->bytes.to = sector->bytes.to;
            continue;
        }
        if (run) {
            judge.judge(*run);
        }
        run = sector;
    }
    if (run) {
        judge.judge(*run);
    }
    return std::move(judge.found);
}

} // namespace core
