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

class HeightEstimate {
public:
    explicit HeightEstimate(double width)
        : width_(width)
    {
    }

    double of(const ReportBlock& block) const
    {
        using Kind = ReportBlock::Kind;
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
            return 40 + lines(std::ranges::max(cells, {}, &std::string::size), 16, width_ * 0.7) * 23;
        case Kind::Step:
            return 12 + lines(block.text + cells.at(1) + cells.at(2), 16, 36) * 23 + code(cells.at(0));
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
    double lines(std::string_view text, double size, double indent = 0) const
    {
        return std::ceil(textWidth(text, size) * 0.95 / (width_ - indent)) +
               static_cast<double>(std::ranges::count(text, '\n'));
    }

    double code(std::string_view text) const { return text.empty() ? 0 : 20 + lines(text, 14, 60) * 20; }

    double column(const std::vector<std::string>& items) const
    {
        double height = 0;
        for (const std::string& item : std::span(items).subspan(1)) {
            height += lines(item, 14, width_ / 2 + 40) * 21;
        }
        return height;
    }

    /// The last number of its viewBox.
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
