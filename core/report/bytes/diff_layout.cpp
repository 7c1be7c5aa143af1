#include "core/report/bytes/diff_layout.h"

#include <algorithm>
#include <bit>

#include "core/format/field_builder.h"
#include "core/records/compare/diff_reader.h"
#include "core/report/bytes/block_fields.h"

namespace core {

namespace {

constexpr std::size_t kBytesBeforeCount = kDiffRowShape.bytes - 3; // leaves room for "+4,075"
constexpr std::size_t kMostRowsOfDiffField = 8;
constexpr std::size_t kNameLettersInRow = 26;

/// A field and its counterpart. Either can be null.
using FieldMatch = std::array<const ByteField*, 2>;

std::vector<FieldMatch> matchFieldsByName(std::span<const ByteField> left, std::span<const ByteField> right)
{
    std::vector<FieldMatch> matches;
    auto next = right.begin();
    const auto addRightUpTo = [&](auto end) {
        for (; next != end; ++next) {
            matches.push_back({nullptr, &*next});
        }
    };
    for (const ByteField& own : left) {
        const auto same = std::find_if(next, right.end(), [&own](const ByteField& other) {
            return other.field.spec == own.field.spec && other.field.label == own.field.label;
        });
        if (same == right.end()) {
            matches.push_back({&own, nullptr});
        } else {
            addRightUpTo(same);
            matches.push_back({&own, &*next++});
        }
    }
    addRightUpTo(right.end());
    return matches;
}

class SideBySideRows {
public:
    SideBySideRows(BlockPair& blocks, const BlockOrigins& origins, const PairLayout& layout)
        : blocks_(blocks)
        , origins_(origins)
        , layout_(layout)
        , compares_(layout.compares && blocks[kLeftSide] && blocks[kRightSide])
    {
    }

    const FieldDifference& difference() const { return difference_; }

    void add(const FieldMatch& match)
    {
        match_ = match;
        for (const std::size_t side : kBothSides) {
            const ByteField* const own = match[side];
            bytes_[side] = own != nullptr ? origins_[side].subspan(own->field.pos, own->field.length) : Bytes();
        }
        const ByteField& field = *(match[kLeftSide] != nullptr ? match[kLeftSide] : match[kRightSide]);
        const bool differs = nextDifferingByte(0) < length();
        if (differs && difference_.fields++ == 0) {
            describe(field.field);
        }

        const bool showsAll = layout_.fields == PairLayout::Fields::All;
        const bool isWantedCrc =
            layout_.fields == PairLayout::Fields::OffsetAndCrc && field.field.spec->kind == FieldKind::Crc;
        if (!showsAll && !differs && !isWantedCrc && hasRow_) {
            append(0, 0, length());
        } else if (length() > kDiffRowShape.bytes) {
            addLongField();
        } else {
            const std::size_t letters = field.field.name().size();
            if (!showsAll || field.startsRow || length() > freeBytes_ || letters > freeLetters_) {
                beginRow();
            }
            append(0, length(), length());
            freeBytes_ -= length();
            freeLetters_ -= std::min(freeLetters_, letters);
        }
    }

private:
    std::size_t length() const { return std::max(bytes_[kLeftSide].size(), bytes_[kRightSide].size()); }
    std::size_t commonLength() const { return std::min(bytes_[kLeftSide].size(), bytes_[kRightSide].size()); }
    bool differsAt(std::size_t i) const
    {
        return compares_ && (i >= commonLength() || bytes_[kLeftSide][i] != bytes_[kRightSide][i]);
    }

    std::size_t nextDifferingByte(std::size_t from) const
    {
        while (compares_ && from < length() && !differsAt(from)) {
            ++from;
        }
        return compares_ ? from : length();
    }

    void describe(const Field& field)
    {
        difference_.name = field.spec->name;
        difference_.firstByte = field.label.empty() ? std::optional(nextDifferingByte(0)) : std::nullopt;
        difference_.hasOtherLength = commonLength() != length();
        for (std::size_t i = 0; i < commonLength(); ++i) {
            const auto flipped = std::to_integer<unsigned>(bytes_[kLeftSide][i] ^ bytes_[kRightSide][i]);
            difference_.bytes += flipped != 0 ? 1 : 0;
            difference_.bits += static_cast<std::uint64_t>(std::popcount(flipped));
        }
    }

    /// After the rows that the user has asked for, each has the next byte that differs.
    void addLongField()
    {
        for (std::size_t from = 0, rows = 1; from < length(); ++rows) {
            const std::size_t shownEnd = std::min(from + kBytesBeforeCount, length());
            std::size_t end = length();
            if (rows <= layout_.moreRows) {
                end = shownEnd;
            } else if (rows < layout_.moreRows + kMostRowsOfDiffField) {
                const std::size_t next = nextDifferingByte(shownEnd);
                end = next < std::min(shownEnd + kBytesBeforeCount, length()) ? shownEnd : next;
            }
            beginRow();
            append(from, shownEnd, end);
            from = end;
        }
        freeBytes_ = 0;
    }

    void beginRow()
    {
        for (std::optional<ByteBlock>& block : blocks_) {
            if (block) {
                block->rows.push_back({.pos = block->fields.empty() ? block->pos : block->fields.back().field.end()});
            }
        }
        hasRow_ = true;
        freeBytes_ = kDiffRowShape.bytes;
        freeLetters_ = kNameLettersInRow;
    }

    /// Adds the field's bytes from `from` to `end` to the last row. Those from `shownEnd` on are only counted.
    void append(std::size_t from, std::size_t shownEnd, std::size_t end)
    {
        for (const std::size_t side : kBothSides) {
            const Bytes bytes = bytes_[side];
            if (from >= bytes.size()) {
                continue;
            }
            ByteBlock& block = *blocks_[side];
            ByteRow& row = block.rows.back();
            const Field& whole = match_[side]->field;
            const ByteSpan piece{whole.pos + from, whole.pos + std::min(end, bytes.size())};

            ByteField& added = block.fields.emplace_back(*match_[side]);
            added.field.pos = piece.from;
            added.field.length = piece.size();
            if (from > 0) {
                added.field.value = opaqueBytesField(*whole.spec, origins_[side], piece).field.value;
                added.summary = {};
                added.field.label = "…";
                added.isDecoded = true;
            }
            if (shownEnd > from) {
                row.fields.push_back(block.fields.size() - 1);
            }

            for (std::size_t i = from; i < std::min(shownEnd, bytes.size()); ++i) {
                row.bytes.push_back(bytes[i]);
                if (differsAt(i)) {
                    block.wrong.push_back({whole.pos + i, whole.pos + i + 1});
                }
            }
            row.hidden = piece.to - row.pos - row.bytes.size();
        }
    }

    BlockPair& blocks_;
    const BlockOrigins& origins_;
    const PairLayout& layout_;
    const bool compares_;
    FieldDifference difference_;

    // Of the last row:
    bool hasRow_ = false;
    std::size_t freeBytes_ = 0;
    std::size_t freeLetters_ = 0;

    // Of the field that is being added:
    FieldMatch match_ = {};
    std::array<Bytes, 2> bytes_;
};

} // namespace

void borrowFields(BlockPair& blocks, const BlockOrigins& origins, std::size_t intact)
{
    const ByteBlock& model = *blocks[intact];
    ByteBlock& block = *blocks[oppositeOf(intact)];
    const Bytes origin = origins[oppositeOf(intact)];
    const std::vector<ByteField> own = std::exchange(block.fields, {});
    const std::uint64_t end = block.pos + block.length;

    for (ByteField each : model.fields) {
        const Bytes wanted = origins[intact].subspan(each.field.pos, each.field.length);
        each.field.pos = each.field.pos - model.pos + block.pos;
        if (each.field.pos >= end) {
            break;
        }
        const ByteSpan span{each.field.pos, std::min(each.field.end(), end)};
        const Bytes stored = origin.subspan(span.from, span.size());
        if (!isEqualBytes(wanted, stored)) {
            const auto same = std::ranges::find_if(own, [&span](const ByteField& other) {
                return other.field.pos == span.from && other.field.end() == span.to;
            });
            Field& field = each.field;
            const bool wasNumber = std::holds_alternative<std::int64_t>(field.value);
            field.length = span.size();
            field.note = {};
            each.summary = {};
            if (same != own.end() && same->field.spec == field.spec) {
                field.value = same->field.value;
                field.note = same->field.damaged ? Text() : same->field.note;
            } else if (wasNumber) {
                const std::optional<std::int64_t> number = FieldBuilder(stored, span.from).number(*field.spec);
                field.value = number ? FieldValue(*number) : FieldValue();
            } else {
                field.value = opaqueBytesField(*field.spec, origin, span).field.value;
            }
        }
        block.fields.push_back(std::move(each));
    }
    if (block.length > model.length) {
        block.fields.push_back(opaqueBytesField(kUnparsedSpec, origin, {block.pos + model.length, end}));
    }
}

FieldDifference layOutSideBySide(BlockPair& blocks, const BlockOrigins& origins, const PairLayout& layout)
{
    std::array<std::vector<ByteField>, 2> fields;
    for (const std::size_t side : kBothSides) {
        if (std::optional<ByteBlock>& block = blocks[side]) {
            fields[side] = std::exchange(block->fields, {});
            block->rows.clear();
            block->wrong.clear();
            block->isOpen = true;
        }
    }
    SideBySideRows rows(blocks, origins, layout);
    for (const FieldMatch& match : matchFieldsByName(fields[kLeftSide], fields[kRightSide])) {
        rows.add(match);
    }
    return rows.difference();
}

} // namespace core
