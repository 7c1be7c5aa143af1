// Adds up the estimated heights of the blocks of page 1, at one scale after another, until they fit the paper.

#include "core/report/ticket/printed_scale.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/report/ticket/printed_command.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

// The sheet without its margins, in the pixels of the style.
constexpr double kSheetWidth = 882;
constexpr double kSheetHeight = 1290;

/// Estimates the height of blocks on a page of a given width, in CSS pixels. The numbers mirror the style sheet: a
/// block has fixed margins and padding, plus its lines of text times their line height.
class HeightEstimate {
public:
    explicit HeightEstimate(double width)
        : width_(width)
    {
    }

    double of(const ReportBlock& block) const
    {
        using Kind = ReportBlock::Kind;
        // ReportBlock::Kind says what the cells of each kind hold.
        const std::vector<std::string> none;
        const std::vector<std::string>& cells = block.rows.empty() ? none : block.rows.back();

        switch (block.kind) {
        case Kind::Title: // with the footer
            return 48 + lines(block.text + cells.at(0) + cells.at(1), 16, 32) * 23 + lines(cells.at(2), 13) * 19;
        case Kind::Heading:
            return block.level == 2 ? 52 : 30;
        case Kind::Verdict: {
            const double size = hasLongHeadline(block) ? 23 : 30;
            const double headline = lines(block.text, size * kBoldWidth, 58) + lines(block.loss, size * kBoldWidth, 58);
            return 66 + headline * size * 1.25 + lines(sentencesOf(block), 16, 58) * 23;
        }
        case Kind::LogLine:
            return 10 + lines(block.text + " () " + block.aside, 14, 15) * 19;
        case Kind::Chain:
            return 36 + linesOfChain(block) * 23;
        case Kind::Records:
            return heightOfRecords(block);
        case Kind::Incident:
            return 18 + lines(block.badge + block.text, 16 * kBoldWidth) * 23 + lines(sentencesOf(block), 16) * 23;
        case Kind::Event:
            return 9 + lines(cells.at(0) + cells.at(1), 17, 34) * 23;
        case Kind::Losses:
            return heightOfLosses(block);
        case Kind::Step: {
            const std::string& command = cells.at(0);
            const std::string& loses = cells.at(1);
            const std::string& subject = cells.at(2);
            return 12 +
                   (lines(block.text + block.caption + subject + block.aside, 16.5, 36) + lines(loses, 16, 36)) * 23 +
                   code(continuedCommand(command));
        }
        case Kind::Aside:
            return 4 + lines(block.text, 13) * 19;
        case Kind::Code:
            return code(block.text);
        case Kind::Picture:
            return 12 + heightOfSvg(block.text) * width_ / kPictureWidth;
        default:
            return 8 + (lines(block.text + sentencesOf(block), 16) + static_cast<double>(block.rows.size())) * 23;
        }
    }

private:
    static constexpr double kBoldWidth = 1.12;

    /// How many lines the text takes when `indent` pixels of the width are not available to it.
    double lines(std::string_view text, double fontSize, double indent = 0) const
    {
        double count = 0;
        while (!text.empty()) {
            const std::string_view line = text.substr(0, text.find('\n'));
            count += std::max(1.0, std::ceil(textWidth(line, fontSize) * 0.95 / (width_ - indent)));
            text.remove_prefix(std::min(line.size() + 1, text.size()));
        }
        return count;
    }

    double code(std::string_view text) const { return text.empty() ? 0 : 20 + lines(text, 13.3, 60) * 19; }

    /// The links stand side by side, so the longest decides the height.
    double linesOfChain(const ReportBlock& chain) const
    {
        const std::vector<double> shares = sharesOfLinks(chain);
        const double forText = width_ + 34 - 62 * static_cast<double>(shares.size());
        double most = 0;
        for (std::size_t i = 0; i < shares.size(); ++i) {
            most = std::max(most, lines(chain.rows[i].front(), 16 * kBoldWidth, width_ - forText * shares[i]));
        }
        return most;
    }

    /// The three columns of text have about the same width.
    double heightOfRecords(const ReportBlock& table) const
    {
        const double others = width_ - (width_ - 150) / 3;
        double height = table.text.empty() ? 6 : 38;
        for (const RecordsRow& row : table.records) {
            height += 11 + 21 * std::max({lines(row.fate, 15 * kBoldWidth, others), lines(row.offsets, 15, others),
                                          lines(row.outcome, 15, others)});
        }
        return height;
    }

    /// The cells of a row share its width, and a row that is too long for it takes at least a second line.
    double heightOfLosses(const ReportBlock& table) const
    {
        double height = table.text.empty() ? 16 : 40;
        for (const std::vector<std::string>& row : table.rows) {
            std::string all;
            for (const std::string& cell : row) {
                all += cell + "    ";
            }
            height += 11 + 20 * lines(all, 16);
        }
        return height;
    }

    /// Reads the last number of the viewBox that svgPicture() writes.
    static double heightOfSvg(std::string_view svg)
    {
        const std::size_t end = svg.find("\"><title>");
        int height = 0;
        std::from_chars(svg.data() + svg.rfind(' ', end) + 1, svg.data() + std::min(end, svg.size()), height);
        return height;
    }

    double width_;
};

} // namespace

std::size_t sizeOfFirstSheet(std::span<const ReportBlock> front)
{
    constexpr double kReadableScale = 0.9;
    std::optional<std::size_t> fitting;
    bool hasStep = false;
    for (std::size_t size = 0; size < front.size(); ++size) {
        // The commands of a step follow it without a number, and a heading stays with its step.
        const ReportBlock& next = front[size];
        const bool isNumbered = next.kind == ReportBlock::Kind::Step && !next.badge.empty();
        const bool followsStep = size > 0 && front[size - 1].kind == ReportBlock::Kind::Step;
        if (hasStep && followsStep && (isNumbered || next.kind == ReportBlock::Kind::Heading)) {
            if (fitting && printedScale(front.first(size)) < kReadableScale) {
                break;
            }
            fitting = size;
        }
        hasStep = hasStep || isNumbered;
    }
    return fitting.value_or(front.size());
}

std::optional<double> printedScale(std::span<const ReportBlock> front)
{
    constexpr int kSmallestPercent = 70;
    constexpr int kLargestPercent = 112; // the size of the PDF

    // Lines wrap differently at each scale, so the scales are tried one by one, the largest first.
    for (int percent = kLargestPercent; percent >= kSmallestPercent; percent -= 2) {
        const double scale = percent / 100.0;
        const HeightEstimate estimate(kSheetWidth / scale);
        double height = 0;
        for (const ReportBlock& block : front) {
            height += estimate.of(block);
        }
        if (height * scale <= kSheetHeight) {
            return scale;
        }
    }
    return std::nullopt;
}

} // namespace core
