#include "core/report/ticket/report_blocks.h"

#include <algorithm>

namespace core {

constexpr std::string_view kChineseFullStop = "\u3002";

std::string sentencesOf(const ReportBlock& block)
{
    std::string text;
    for (const std::vector<std::string>& row : block.rows) {
        const bool needsSpace = !text.empty() && !text.ends_with(kChineseFullStop);
        text += (needsSpace ? " " : "") + row.front();
    }
    return text;
}

bool hasLongHeadline(const ReportBlock& verdict)
{
    constexpr std::size_t kMostBytes = 110;
    return verdict.text.size() + verdict.loss.size() > kMostBytes;
}

std::vector<double> sharesOfLinks(const ReportBlock& chain)
{
    // Each link also needs room for its padding, and for its longest word.
    constexpr double kLeastCharacters = 20;
    std::vector<double> shares;
    shares.reserve(chain.rows.size());
    double sum = 0;
    for (const std::vector<std::string>& link : chain.rows) {
        sum += shares.emplace_back(kLeastCharacters + static_cast<double>(link.front().size()));
    }
    for (double& share : shares) {
        share /= sum;
    }
    return shares;
}

bool isStressedLink(const ReportBlock& chain, std::size_t link)
{
    constexpr std::size_t kLongestStressed = 80;
    return (link == 0 || link + 1 == chain.rows.size()) && chain.rows.at(link).front().size() <= kLongestStressed;
}

std::size_t frontSize(std::span<const ReportBlock> blocks)
{
    const auto isBeyond = [](const ReportBlock& block) {
        return block.kind == ReportBlock::Kind::Heading && (block.level == 1 || !block.id.empty());
    };
    return static_cast<std::size_t>(std::ranges::find_if(blocks, isBeyond) - blocks.begin());
}

std::string titleOf(std::span<const ReportBlock> blocks)
{
    const ReportBlock& title = blocks.front();
    const std::string& subject = title.rows.front().front();
    return title.text + " · " + subject;
}

} // namespace core
