// Rows break between fields. Only a field that is longer than a row is wrapped, and long_field.h folds a long one.

#include "core/report/bytes/block_layout.h"

#include <algorithm>

#include "core/report/bytes/long_field.h"

namespace core {

namespace {

constexpr std::uint64_t kLongestShortField = 128; // a line of text can still hold most of it

std::vector<std::byte> copyOfBytes(Bytes bytes, std::uint64_t pos, std::uint64_t length)
{
    const Bytes part = bytes.subspan(static_cast<std::size_t>(pos), static_cast<std::size_t>(length));
    return {part.begin(), part.end()};
}

/// The room that a label such as "+4,075" takes, in bytes of the row.
std::uint64_t roomForCount(std::uint64_t count)
{
    constexpr std::uint64_t kThousand = 1000;
    std::uint64_t room = 2;
    for (; count >= kThousand; count /= kThousand) {
        ++room;
    }
    return room;
}

/// One row for these bytes, with a count of those that it has no room for.
ByteRow rowOfSpan(Bytes bytes, ByteSpan span, std::uint64_t perRow)
{
    const std::uint64_t length = span.to - span.from;
    const std::uint64_t shown = length <= perRow ? length : perRow - roomForCount(length);
    return {.pos = span.from, .bytes = copyOfBytes(bytes, span.from, shown), .hidden = length - shown};
}

ByteRow foldedRow(const ByteBlock& block, Bytes bytes, std::uint64_t perRow)
{
    ByteRow row = rowOfSpan(bytes, {block.pos, block.pos + block.length}, perRow);

    // The first bytes of a number mean nothing without the rest.
    if (const auto cut = block.fieldAt(row.pos + row.bytes.size()); cut && *cut > 0) {
        if (const Field& field = block.fields[*cut].field; fixedSize(field.spec->type) > 0) {
            row.bytes.resize(static_cast<std::size_t>(field.pos - row.pos));
            row.hidden = block.length - row.bytes.size();
        }
    }

    for (std::size_t number = 0; number < block.fields.size(); ++number) {
        if (block.fields[number].isInSummary) {
            row.fields.push_back(number);
        }
    }
    return row;
}

class OpenRows {
public:
    OpenRows(ByteBlock& block, Bytes bytes, const ByteRowsRequest& request)
        : block_(block)
        , bytes_(bytes)
        , request_(request)
        , shape_(request.shape)
    {
    }

    void add(std::size_t number)
    {
        const Field& field = block_.fields[number].field;
        const bool followsLongField = number > 0 && block_.fields[number - 1].isLong;
        if (!followsLongField && fitsInLastRow(block_.fields[number])) {
            ByteRow& row = block_.rows.back();
            row.bytes = copyOfBytes(bytes_, row.pos, field.end() - row.pos);
            row.fields.push_back(number);
            row.kind = RowKind::Fields;
            return;
        }

        const std::size_t firstRow = block_.rows.size();
        const bool endsInDamage = block_.state == BlockState::Incomplete && number + 1 == block_.fields.size();
        const bool isOpened = hasOpenFoldIn(block_, {field.pos, field.end()}, request_.folding);
        if (endsInDamage && field.length > shape_.bytes && !isOpened) {
            addBothEnds(field);
        } else if (field.length > kLongestShortField || block_.isForeignText()) {
            addRowsOfLongField(block_, block_.fields[number], bytes_, request_);
        } else {
            addWrapped(field);
        }
        block_.rows[firstRow].fields.push_back(number);
    }

private:
    bool fitsInLastRow(const ByteField& next) const
    {
        if (block_.rows.empty() || next.startsRow) {
            return false;
        }
        const ByteRow& row = block_.rows.back();
        return row.hidden == 0 && row.fields.size() < shape_.fields &&
               row.bytes.size() + next.field.length <= shape_.bytes;
    }

    /// The last bytes show where the damage begins.
    void addBothEnds(const Field& field)
    {
        const std::uint64_t tail = shape_.bytes / 3;
        ByteRow row = rowOfSpan(bytes_, {field.pos, field.end() - tail}, shape_.bytes - tail);
        row.tail = copyOfBytes(bytes_, field.end() - tail, tail);
        block_.rows.push_back(std::move(row));
    }

    void addWrapped(const Field& field)
    {
        std::uint64_t pos = field.pos;
        do {
            const std::uint64_t end = std::min(pos + shape_.bytes, field.end());
            block_.rows.push_back(rowOfSpan(bytes_, {pos, end}, shape_.bytes));
            block_.rows.back().kind = pos == field.pos ? RowKind::Fields : RowKind::Text;
            pos = end;
        } while (pos < field.end());
    }

    ByteBlock& block_;
    Bytes bytes_;
    const ByteRowsRequest& request_;
    const ByteRowShape& shape_;
};

} // namespace

void layOutRows(ByteBlock& block, Bytes bytes, const ByteRowsRequest& request)
{
    if (block.fields.empty()) {
        block.rows.push_back({.pos = block.pos});
    } else if (block.isOpen) {
        OpenRows rows(block, bytes, request);
        for (std::size_t number = 0; number < block.fields.size(); ++number) {
            rows.add(number);
        }
    } else {
        block.rows.push_back(foldedRow(block, bytes, request.shape.bytes));
    }
}

} // namespace core
