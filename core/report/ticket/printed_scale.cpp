// Adds up the estimated heights of the blocks of page 1, at one scale after another, until they fit the paper.
//
// A ReportBlock is one element of the page, with its texts in `text` and `rows`. The Verdict is the box with the
// headline, a second headline about the `loss`, and a table of `records`. An Incident explains one cause, an Event is a
// line about a repair, a Risk is a small table of endangered records, and a Step is one thing to do. Coverage is the
// two columns that list what was and was not checked.

#include "core/report/ticket/printed_scale.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

// The sheet without its margins and the footer, in the pixels of the style.
constexpr double kSheetWidth = 882;
constexpr double kSheetHeight = 1240;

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
        case Kind::Title:
            return 54;
        case Kind::Heading:
            return 60;
        case Kind::Verdict:
            return 72 + lines(block.text, 26, 46) * 30 + lines(block.loss, 26, 46) * 30 +
                   static_cast<double>(block.records.size()) * 30 + lines(sentencesOf(block), 15, 46) * 23;
        case Kind::Incident:
            return 18 + lines(block.badge + block.text, 17) * 23 + lines(sentencesOf(block), 15, 20) * 23;
        case Kind::Event:
            return 9 + lines(cells.at(0) + cells.at(1), 16, 34) * 23;
        case Kind::Risk:
            // The cells stand side by side, so the longest decides the height.
            return 40 + lines(std::ranges::max(cells, {}, &std::string::size), 16, width_ * 0.7) * 23;
        case Kind::Step: {
            const std::string& command = cells.at(0);
            const std::string& loses = cells.at(1);
            const std::string& subject = cells.at(2);
            return 12 + lines(block.text + loses + subject, 16, 36) * 23 + code(command);
        }
        case Kind::Coverage:
            return 64 + std::max(column(block.rows.front()), column(block.rows.back()));
        case Kind::Code:
            return code(block.text);
        case Kind::Picture:
            return 22 + heightOfSvg(block.text) * width_ / kPictureWidth;
        default:
            return 8 + (lines(block.text, 15) + static_cast<double>(block.rows.size())) * 23;
        }
    }

private:
    /// How many lines the text takes when `indent` pixels of the width are not available to it.
    double lines(std::string_view text, double fontSize, double indent = 0) const
    {
        return std::ceil(textWidth(text, fontSize) * 0.95 / (width_ - indent)) +
               static_cast<double>(std::ranges::count(text, '\n'));
    }

    double code(std::string_view text) const { return text.empty() ? 0 : 20 + lines(text, 14, 60) * 20; }

    /// The height of one of the two coverage lists, without its heading, which is the first item.
    double column(const std::vector<std::string>& items) const
    {
        double height = 0;
        for (const std::string& item : std::span(items).subspan(1)) {
            height += lines(item, 14, width_ / 2 + 40) * 21;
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

double printedScale(std::span<const ReportBlock> front)
{
    constexpr int kSmallestPercent = 60;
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
    return 1;
}

} // namespace core
