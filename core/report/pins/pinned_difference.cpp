// Each item of the difference becomes a line of words, or lines of bytes side by side. As in the window, differing
// bytes are purple and green only where one side is proven right. Record contents are told as in pinned_bytes.cpp.

#include "core/report/pins/pinned_difference.h"

#include <algorithm>

#include "core/report/evidence/byte_lines.h"
#include "core/report/pins/pin_drawing.h"
#include "core/report/sheets/sheet.h"
#include "core/report/ticket/figure_svg.h"

namespace core {

namespace {

class PinnedDifferenceBuilder {
public:
    explicit PinnedDifferenceBuilder(const DiffInput& input)
        : input_(input)
    {
        figure_.boxes.push_back({{0, 0, kPictureWidth, kLine}, kFigureShade});
        for (const std::size_t side : kBothSides) {
            figure_.labels.push_back({.area = columnOf(side), .text = input.sides.at(side).name, .isBold = true});
        }
        endLine({}, {input.sides[kLeftSide].name, input.sides[kRightSide].name});
    }

    void add(const DiffItem& item)
    {
        switch (item.id.kind) {
        case DiffItemKind::Fold:
            return addWords(cell::list({item.title, item.note}), /*isStressed=*/false);
        case DiffItemKind::Heading:
            return addWords(item.headline, /*isStressed=*/true);
        case DiffItemKind::Range:
            return addRange(item);
        case DiffItemKind::Blocks:
            return addBlocks(item);
        }
    }

    void addWords(const Text& words, bool isStressed)
    {
        figure_.labels.push_back({.area = {kTitleWidth, figure_.height, kPictureWidth - kTitleWidth, kLine},
                                  .text = words,
                                  .colour = isStressed ? kInk : kQuietInk,
                                  .isBold = isStressed});
        endLine(words, {});
    }

    bool isFull() const { return figure_.height > kMostLines * kLine; }
    const Figure& figure() const { return figure_; }
    bool showsContents() const { return showsContents_; }

private:
    using BothTexts = std::array<Text, 2>;
    static constexpr double kLine = 27;
    static constexpr double kTitleWidth = 160;
    static constexpr double kColumn = (kPictureWidth - kTitleWidth) / 2;
    static constexpr double kPositionWidth = 62;
    static constexpr int kMostLines = 20;
    static constexpr std::size_t kMostRowsShownWhole = 6;

    Figure::Area columnOf(std::size_t side) const
    {
        return {kTitleWidth + static_cast<double>(side) * kColumn, figure_.height + 2, kColumn - 12, kLine - 4};
    }

    void endLine(const Text& title, const BothTexts& sides)
    {
        figure_.table.push_back({title, sides[kLeftSide], sides[kRightSide]});
        figure_.height += kLine;
    }

    void addRange(const DiffItem& item)
    {
        addWords(cell::list({item.headline, item.note}), /*isStressed=*/true);
        BothTexts words;
        for (const std::size_t side : kBothSides) {
            const bool hasIt = item.files.at(side).has_value();
            words.at(side) = hasIt ? cell::list({item.title, item.subtitle}) : item.absence;
            figure_.boxes.push_back(hasIt
                                        ? Figure::Box{columnOf(side), kIntact}
                                        : Figure::Box{columnOf(side), kPaper, kQuietInk, Figure::Box::Pattern::Dashed});
            figure_.labels.push_back({.area = columnOf(side), .text = words.at(side), .isCentred = true});
        }
        endLine({}, words);
    }

    void addBlocks(const DiffItem& item)
    {
        for (std::size_t row = 0; row < item.rows() && !isFull(); ++row) {
            // The equal fields of a long record would push its difference out of the figure.
            if (row > 0 && item.rows() > kMostRowsShownWhole && !differsInRow(item, row)) {
                continue;
            }
            const Text title = row == 0 ? item.title : fieldNamesOf(item, row);
            figure_.labels.push_back(
                {.area = {0, figure_.height, kTitleWidth - 8, kLine}, .text = title, .isBold = row == 0});
            endLine(title, {addBytes(item, kLeftSide, row), addBytes(item, kRightSide, row)});
        }

        if (!std::ranges::all_of(item.crcNotes, &Text::empty)) {
            BothTexts notes;
            for (const std::size_t side : kBothSides) {
                const Text& note = item.crcNotes.at(side);
                notes.at(side) = note.empty() ? Text() : sentence("CRC: %1", {arg::text(note)});
                figure_.labels.push_back({.area = columnOf(side), .text = notes.at(side), .colour = kQuietInk});
            }
            endLine({}, notes);
        }
    }

    static bool differsInRow(const DiffItem& item, std::size_t row)
    {
        return std::ranges::any_of(item.blocks, [row](const std::optional<ByteBlock>& block) {
            if (!block || row >= block->rows.size()) {
                return true;
            }
            const ByteSpan shown{block->rows[row].pos, block->rows[row].pos + block->rows[row].bytes.size()};
            return std::ranges::any_of(block->wrong, [shown](ByteSpan span) { return span.overlaps(shown); });
        });
    }

    static Text fieldNamesOf(const DiffItem& item, std::size_t row)
    {
        std::vector<Text> names;
        for (const std::optional<ByteBlock>& block : item.blocks) {
            if (!names.empty() || !block || row >= block->rows.size()) {
                continue;
            }
            for (const std::size_t field : block->rows[row].fields) {
                names.push_back(cell::asText(arg::path(block->fields.at(field).field.name())));
            }
        }
        return cell::list(names);
    }

    /// Returns the bytes as text, with those that differ between guillemets.
    Text addBytes(const DiffItem& item, std::size_t side, std::size_t number)
    {
        const std::optional<ByteBlock>& block = item.blocks.at(side);
        if (!block || number >= block->rows.size() || block->rows[number].bytes.empty()) {
            return {};
        }
        const ByteRow& row = block->rows[number];
        showsContents_ = showsContents_ || mayHoldContents(*block, row);

        Figure::Area area = columnOf(side);
        const std::size_t cells = std::max(kDiffRowShape.bytes, row.bytes.size() + (row.hidden > 0 ? 1 : 0));
        figure_.labels.push_back({.area = {area.left, area.top, kPositionWidth - 4, area.height},
                                  .text = sentence(block->isDecompressed() ? "+%1" : "%1", {cell::position(row.pos)}),
                                  .colour = kQuietInk,
                                  .isMonospaced = true});
        area.left += kPositionWidth;
        area.width = (area.width - kPositionWidth) / static_cast<double>(cells);

        std::string text;
        for (std::size_t i = 0; i < row.bytes.size(); ++i, area.left += area.width) {
            const std::uint64_t pos = row.pos + i;
            const bool differs = std::ranges::any_of(
                block->wrong, [pos](const ByteSpan& span) { return span.from <= pos && pos < span.to; });
            const std::optional<std::size_t> field = block->fieldAt(pos);
            const ThemedColour plain = field ? fillOf(block->fields[*field].field.spec->kind) : kFigureShade;
            const Text digits = spacedHex(Bytes(row.bytes).subspan(i, 1));
            figure_.boxes.push_back({area, differs ? markOf(item, side) : plain});
            figure_.labels.push_back({.area = area,
                                      .text = digits,
                                      .colour = differs ? kPaper : kInk,
                                      .isCentred = true,
                                      .isBold = differs,
                                      .isMonospaced = true});
            text += i == 0 ? "" : " ";
            text += differs ? "«" + english(digits) + "»" : english(digits);
        }
        if (row.hidden > 0) {
            figure_.labels.push_back({.area = area, .text = sentence("…"), .isCentred = true});
            text += " …";
        }
        return cell::asText(arg::words(std::move(text)));
    }

    static ThemedColour markOf(const DiffItem& item, std::size_t side)
    {
        if (!item.provenSide) {
            return kQuietInk;
        }
        return item.provenSide == side ? kHealthyColours.foreground : kWrongBytes.foreground;
    }

    bool mayHoldContents(const ByteBlock& block, const ByteRow& row) const
    {
        if (block.fields.empty() || (input_.holdsBatches() && block.id.kind != BlockKind::Batch)) {
            return true;
        }

        // A corrupt side is laid out like the intact one, even where a stray write has replaced its header.
        constexpr std::uint64_t kMostFlippedBytes = 2;
        std::uint64_t differing = 0;
        for (const ByteSpan& span : block.wrong) {
            differing += span.size();
        }
        if (input_.holdsBatches() && block.state != BlockState::CrcValid && differing > kMostFlippedBytes) {
            return true;
        }
        return std::ranges::any_of(block.fields, [&row](const ByteField& each) {
            const std::uint64_t to = std::min<std::uint64_t>(each.field.end(), row.pos + row.bytes.size());
            const std::uint64_t from = std::max(each.field.pos, row.pos);
            return from < to &&
                   byteCellOf(each.field, Bytes(row.bytes).subspan(from - row.pos, to - from), PayloadForm::Hidden)
                       .isMask;
        });
    }

    const DiffInput& input_;
    Figure figure_;
    bool showsContents_ = false;
};

} // namespace

PinDrawing drawDifference(const DiffInput& input, std::span<const DiffItem> items)
{
    PinnedDifferenceBuilder builder(input);
    for (const DiffItem& item : items) {
        builder.add(item);
        if (builder.isFull()) {
            builder.addWords(sentence(CORE_TEXT("core", "The rest is not shown.")), /*isStressed=*/false);
            break;
        }
    }

    const Text kind = sentence(CORE_TEXT("core", "Difference"));
    const Text sides =
        sentence("%1 / %2", {arg::text(input.sides[kLeftSide].name), arg::text(input.sides[kRightSide].name)});
    const Text offset = !items.empty() && items.front().offset
                            ? sentence(CORE_TEXT("core", "offset %1"), {cell::offset(*items.front().offset)})
                            : Text();
    const std::vector<DiffFile>& files = input.sides[kLeftSide].files;
    const Text file = files.size() == 1 && offset.empty() ? cell::asText(arg::path(files.front().name)) : Text();
    return drawPin(
        {.kind = kind,
         .subject = cell::list({offset, file, sides}),
         .svg =
             [&](const ReportLanguage& language) { return figureSvg(builder.figure(), language.text(kind), language); },
         .table = builder.figure().table,
         .showsContents = builder.showsContents()});
}

} // namespace core
