#include "core/report/dump/dump_mismatches.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace core {

namespace {

struct MismatchWording {
    DumpMismatch::Kind kind;
    std::string_view beforeFile;
    std::string_view beforeValue;
    std::string_view beforeOther;
};

constexpr auto kMismatchWordings = std::to_array<MismatchWording>({
    {DumpMismatch::Kind::LastOffset, "Mismatches in :", "  Index offset: ", ", log offset: "},
    {DumpMismatch::Kind::Timestamp, "Found timestamp mismatch in :", "  Index timestamp: ", ", log timestamp: "},
    {DumpMismatch::Kind::TimestampOrder,
     "Found out of order timestamp in :", "  Index timestamp: ", ", Previously indexed timestamp: "},
    {DumpMismatch::Kind::OffsetNotFound,
     "The following indexed offsets are not found in :", "Indexed offset: ", ", found log offset: "},
    {DumpMismatch::Kind::NonConsecutive, "Non-consecutive offsets in ", "  ", " is followed by "},
});

/// The tool keeps some kinds in a sorted map, so of several mismatches with one offset only the last remains.
template <class Order>
void sortAsMapByOffset(std::vector<DumpMismatch>& list, Order order)
{
    std::ranges::reverse(list);
    std::ranges::stable_sort(list, order, &DumpMismatch::value);
    const auto haveOneOffset = [](const DumpMismatch& a, const DumpMismatch& b) { return a.value == b.value; };
    list.erase(std::unique(list.begin(), list.end(), haveOneOffset), list.end());
}

} // namespace

void DumpMismatches::add(const std::string& file, const DumpMismatch& mismatch)
{
    // Beyond the limit, each faulty file is still named.
    std::vector<DumpMismatch>& list = byKindAndFile_[mismatch.kind][file];
    if (listed_ < kMostListedMismatches || list.empty()) {
        list.push_back(mismatch);
        ++listed_;
    } else {
        ++omitted_;
    }
}

void DumpMismatches::print(const std::function<void(std::string_view)>& write) &&
{
    for (const MismatchWording& words : kMismatchWordings) {
        for (auto& [file, list] : byKindAndFile_[words.kind]) {
            if (words.kind == DumpMismatch::Kind::LastOffset) {
                sortAsMapByOffset(list, std::ranges::greater());
            } else if (words.kind == DumpMismatch::Kind::NonConsecutive) {
                sortAsMapByOffset(list, std::ranges::less());
            }
            write(fmt::format("{}{}\n", words.beforeFile, file));
            for (const DumpMismatch& each : list) {
                write(fmt::format("{}{}{}{}\n", words.beforeValue, each.value, words.beforeOther, each.other));
            }
        }
    }
    if (omitted_ > 0) {
        write(fmt::format("Further mismatches that are not listed: {}\n", omitted_));
    }
}

} // namespace core
