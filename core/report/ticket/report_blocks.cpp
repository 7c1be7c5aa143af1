#include "core/report/ticket/report_blocks.h"

#include <algorithm>

namespace core {

constexpr std::string_view kChineseFullStop = "\u3002";

std::pair<std::string_view, std::string_view> leadAndRest(std::string_view text)
{
    const auto endOf = [text](std::string_view stop, std::size_t keptBytes) {
        const std::size_t at = text.find(stop);
        return at == std::string_view::npos ? text.size() : at + keptBytes;
    };
    const std::size_t end = std::min(endOf(". ", 1), endOf(kChineseFullStop, kChineseFullStop.size()));
    return {text.substr(0, end), text.substr(end)};
}

std::string sentencesOf(const ReportBlock& block)
{
    std::string text;
    for (const std::vector<std::string>& row : block.rows) {
        const bool needsSpace = !text.empty() && !text.ends_with(kChineseFullStop);
        text += (needsSpace ? " " : "") + row.front();
    }
    return text;
}

std::string titleOf(std::span<const ReportBlock> blocks)
{
    const ReportBlock& title = blocks.front();
    const std::string& subject = title.rows.front().front();
    return title.text + " · " + subject;
}

} // namespace core
