#include "core/report/dump/index_mismatches.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace core {

namespace {

/// Four times the entries of a segment with the default settings.
constexpr std::uint64_t kMostListedMismatches = std::uint64_t{1} << 20;

struct MismatchWording {
    IndexMismatch::Kind kind;
    std::string_view beforeFile;
    std::string_view beforeIndexed;
    std::string_view beforeOther;
};

constexpr auto kMismatchWordings = std::to_array<MismatchWording>({
    {IndexMismatch::Kind::LastOffset, "Mismatches in :", "  Index offset: ", ", log offset: "},
    {IndexMismatch::Kind::Timestamp, "Found timestamp mismatch in :", "  Index timestamp: ", ", log timestamp: "},
    {IndexMismatch::Kind::TimestampOrder,
     "Found out of order timestamp in :", "  Index timestamp: ", ", Previously indexed timestamp: "},
    {IndexMismatch::Kind::OffsetNotFound,
     "The following indexed offsets are not found in :", "Indexed offset: ", ", found log offset: "},
});

/// The tool lists the highest offset first, and of several entries with one offset only the last.
void sortByDescendingOffset(std::vector<IndexMismatch>& list)
{
    std::ranges::reverse(list);
    std::ranges::stable_sort(list, std::ranges::greater(), &IndexMismatch::indexed);
    const auto haveOneOffset = [](const IndexMismatch& a, const IndexMismatch& b) { return a.indexed == b.indexed; };
    list.erase(std::unique(list.begin(), list.end(), haveOneOffset), list.end());
}

} // namespace

void IndexMismatches::add(const std::string& file, const IndexMismatch& mismatch)
{
    // Beyond the limit, each faulty file is still named.
    std::vector<IndexMismatch>& list = byKindAndFile_[mismatch.kind][file];
    if (listed_ < kMostListedMismatches || list.empty()) {
        list.push_back(mismatch);
        ++listed_;
    } else {
        ++omitted_;
    }
}

void IndexMismatches::print(const std::function<void(std::string_view)>& write) &&
{
    for (const MismatchWording& words : kMismatchWordings) {
        for (auto& [file, list] : byKindAndFile_[words.kind]) {
            if (words.kind == IndexMismatch::Kind::LastOffset) {
                sortByDescendingOffset(list);
            }
            write(fmt::format("{}{}\n", words.beforeFile, file));
            for (const IndexMismatch& each : list) {
                write(fmt::format("{}{}{}{}\n", words.beforeIndexed, each.indexed, words.beforeOther, each.other));
            }
        }
    }
    if (omitted_ > 0) {
        write(fmt::format("Further mismatches that are not listed: {}\n", omitted_));
    }
}

} // namespace core
