// 1. The field is divided into rows of equal length. Those at both ends are kept, and those around the edges of wrong
//    bytes, around the bytes that the user went to, and around the first places of a searched text.
// 2. Each gap between kept rows becomes one fold, unless it is short, has wrong bytes, or was opened.
// 3. An open gap can have 300,000 rows, so only those around the request's focus are made.
// 4. In JSON, each row is told which members it has.

#include "core/report/bytes/long_field.h"

#include <algorithm>

#include "core/format/values/value_format.h"
#include "core/records/query/match_finder.h"
#include "core/report/bytes/json_paths.h"

namespace core {

namespace {

constexpr std::uint64_t kKeptRows = 2; // at each end, and on each side of a byte
constexpr std::uint64_t kFewestFoldedRows = 5;
constexpr std::size_t kSchemaIdPrefixBytes = 5;

/// Numbers of rows in the field. `to` is exclusive.
struct RowRange {
    std::uint64_t from = 0;
    std::uint64_t to = 0;
};

RecordField::Part searchedPartOf(FieldKind kind)
{
    if (kind == FieldKind::Key) {
        return RecordField::Part::Key;
    }
    return kind == FieldKind::Value ? RecordField::Part::Value : RecordField::Part::Header;
}

class LongFieldRows {
public:
    LongFieldRows(const ByteBlock& block, const Field& field, Bytes bytes, const ByteRowsRequest& request)
        : block_(block)
        , field_{field.pos, field.end()}
        , part_(searchedPartOf(field.spec->kind))
        , bytes_(bytes)
        , request_(request)
        , count_((field.length + request.shape.bytes - 1) / request.shape.bytes)
    {
    }

    std::vector<ByteRow> make() &&
    {
        std::uint64_t next = 0;
        for (const RowRange& kept : keptRanges()) {
            if (kept.from > next) {
                addGap({next, kept.from});
            }
            addText({std::max(next, kept.from), kept.to});
            next = std::max(next, kept.to);
        }
        addGap({next, count_});
        return std::move(rows_);
    }

private:
    std::uint64_t rowOf(std::uint64_t pos) const { return (pos - field_.from) / request_.shape.bytes; }

    ByteSpan spanOf(RowRange rows) const
    {
        return {field_.from + rows.from * request_.shape.bytes,
                std::min(field_.from + rows.to * request_.shape.bytes, field_.to)};
    }

    std::vector<RowRange> keptRanges() const
    {
        const std::uint64_t atEnd = std::min(kKeptRows, count_);
        std::vector<RowRange> kept = {{0, atEnd}, {count_ - atEnd, count_}};
        if (block_.isForeignText()) {
            kept = {{0, std::min(2 * kKeptRows, count_)}}; // it is read from its beginning
        }
        const auto keepAround = [&](std::uint64_t pos) {
            if (pos >= field_.from && pos < field_.to) {
                const std::uint64_t row = rowOf(pos);
                kept.push_back({row - std::min(row, kKeptRows), std::min(row + kKeptRows + 1, count_)});
            }
        };

        for (const ByteSpan& wrong : block_.wrong) {
            keepAround(wrong.from);
            keepAround(wrong.to - 1);
        }
        for (const BytePlace& place : request_.folding.shownBytes) {
            if (block_.holds(place)) {
                keepAround(place.inner.value_or(place.pos));
            }
        }
        if (block_.isMatch) {
            const std::string_view content = textOf(bytes_.subspan(field_.from, field_.size()));
            for (const MatchedRange& match : MatchFinder(request_.filter).findText(part_, content)) {
                keepAround(field_.from + match.from);
            }
        }
        std::ranges::sort(kept, {}, &RowRange::from);
        return kept;
    }

    bool isFaulty(ByteSpan span) const
    {
        const bool isOpaque = (block_.overwritten && !block_.isForeignText()) || block_.id.kind == BlockKind::Invalid;
        return (block_.isInFault() && isOpaque) ||
               std::ranges::any_of(block_.wrong, [span](const ByteSpan& wrong) { return wrong.overlaps(span); });
    }

    /// The row that is nearest to what the user is looking at.
    std::uint64_t focusedRow() const
    {
        const BytePlace& focus = request_.focus;
        if (block_.holds(focus)) {
            return rowOf(std::clamp(focus.inner.value_or(focus.pos), field_.from, field_.to));
        }
        return block_.id.place < request_.anchor ? count_ : 0;
    }

    void addGap(RowRange gap)
    {
        if (gap.to - gap.from < kFewestFoldedRows) {
            addText(gap);
            return;
        }
        if (!isFaulty(spanOf(gap)) && !hasOpenFoldIn(block_, spanOf(gap), request_.folding)) {
            addHidden(gap, RowKind::Fold);
            return;
        }

        const std::uint64_t reach = request_.rowsBefore + request_.rowsAfter;
        const std::uint64_t middle = std::clamp(focusedRow(), gap.from, gap.to);
        const RowRange made{middle - std::min(reach, middle - gap.from), middle + std::min(reach, gap.to - middle)};
        addHidden({gap.from, made.from}, RowKind::Unread);
        addText(made);
        addHidden({made.to, gap.to}, RowKind::Unread);
    }

    void addHidden(RowRange range, RowKind kind)
    {
        if (range.from < range.to) {
            rows_.push_back({.pos = spanOf(range).from, .hidden = spanOf(range).size(), .kind = kind});
        }
    }

    void addText(RowRange range)
    {
        for (std::uint64_t row = range.from; row < range.to; ++row) {
            const ByteSpan span = spanOf({row, row + 1});
            const Bytes part = bytes_.subspan(span.from, span.size());
            rows_.push_back({.pos = span.from, .bytes = {part.begin(), part.end()}, .kind = RowKind::Text});
        }
    }

    const ByteBlock& block_;
    const ByteSpan field_;
    const RecordField::Part part_;
    Bytes bytes_;
    const ByteRowsRequest& request_;
    const std::uint64_t count_;
    std::vector<ByteRow> rows_;
};

/// Returns false if the field is not JSON.
bool addJsonMembers(std::vector<ByteRow>& rows, const Field& field, Bytes bytes, const std::optional<FlippedBit>& flip)
{
    // A flipped quote or bracket would lead all later paths astray.
    Bytes content = bytes.subspan(field.pos, field.length);
    std::vector<std::byte> corrected;
    if (flip && flip->pos >= field.pos && flip->pos < field.end()) {
        corrected.assign(content.begin(), content.end());
        corrected[flip->pos - field.pos] = flip->right();
        content = corrected;
    }

    const std::size_t prefix = schemaIdOf(content) != 0 ? kSchemaIdPrefixBytes : 0;
    if (formatOfValue(content.subspan(prefix)) != ValueFormat::Json) {
        return false;
    }

    const std::uint64_t start = field.pos + prefix;
    JsonPaths paths(textOf(content.subspan(prefix)));
    for (ByteRow& row : rows) {
        for (std::uint64_t pos = std::max(row.pos, start); row.shows(pos); ++pos) {
            const std::string& path = paths.pathAt(pos - start);
            if (row.members.empty() || row.members.back().path != path) {
                row.members.push_back({pos, path});
            }
        }
    }
    return true;
}

} // namespace

void addRowsOfLongField(ByteBlock& block, ByteField& field, Bytes bytes, const ByteRowsRequest& request)
{
    std::vector<ByteRow> rows = LongFieldRows(block, field.field, bytes, request).make();
    const bool isMemberOfValue = field.isDecoded && !field.field.label.empty();
    field.isLong = true;
    field.isJson = !isMemberOfValue && addJsonMembers(rows, field.field, bytes, block.flip);
    std::ranges::move(rows, std::back_inserter(block.rows));
}

bool hasOpenFoldIn(const ByteBlock& block, ByteSpan span, const ByteFolding& folding)
{
    const auto first = folding.openFolds.lower_bound(block.placeOf(span.from));
    return first != folding.openFolds.end() && *first < block.placeOf(span.to);
}

} // namespace core
