#include "core/offsets/account.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/format/file_name.h"

namespace core {

std::string Witness::fileName() const
{
    constexpr std::array kSuffixes{".index", ".timeindex", ".txnindex", ".snapshot", ".log", ".log"};
    const auto at = static_cast<std::size_t>(kind) - static_cast<std::size_t>(Kind::OffsetIndex);
    return at < kSuffixes.size() ? segmentFileName(offset, kSuffixes.at(at)) : std::string();
}

const Witness* AccountRange::witness(Witness::Kind kind) const
{
    const auto found = std::ranges::find(witnesses, kind, &Witness::kind);
    return found == witnesses.end() ? nullptr : &*found;
}

Offset Account::logStart() const
{
    return !ranges.empty() && ranges.front().state == OffsetState::Deleted ? ranges.front().offsets.to : Offset{};
}

const AccountRange* Account::at(Offset offset) const
{
    const auto found =
        std::ranges::upper_bound(ranges, offset, {}, [](const AccountRange& each) { return each.offsets.to; });
    return found == ranges.end() || offset < found->offsets.from ? nullptr : &*found;
}

std::int64_t Account::count(OffsetState state) const
{
    std::int64_t sum = 0;
    for (const AccountRange& range : ranges) {
        sum += range.state == state ? range.offsets.size() - range.holes : 0;
        sum += range.holeState == state ? range.holes : 0;
    }
    return sum;
}

std::vector<AccountRange*> Account::cutOut(OffsetSpan span)
{
    if (span.to > end()) {
        ranges.push_back({.offsets = {end(), span.to}, .site = AccountRange::Site::End});
    }
    for (const Offset cut : {span.from, span.to}) {
        const AccountRange* const whole = at(cut);
        if (whole == nullptr || whole->offsets.from == cut) {
            continue;
        }
        const auto low = ranges.begin() + (whole - ranges.data());
        AccountRange high = *low;
        low->offsets.to = high.offsets.from = cut;
        // Where the holes are is not known. The span takes them first, and its two sides share the rest by size.
        if (const std::int64_t inside = std::min(span.to, high.offsets.to) - cut; cut == span.from) {
            const auto below = static_cast<double>(low->offsets.size());
            const auto rest = static_cast<double>(std::max<std::int64_t>(low->holes - inside, 0));
            const double share = rest * below / (below + static_cast<double>(high.offsets.size() - inside));
            low->holes = std::min(low->holes, static_cast<std::int64_t>(std::ceil(share)));
        }
        low->holes = std::min(low->holes, low->offsets.size());
        high.holes -= low->holes;
        ranges.insert(low + 1, std::move(high));
    }
    std::vector<AccountRange*> inside;
    for (AccountRange& range : ranges) {
        if (range.offsets.from >= span.from && range.offsets.to <= span.to) {
            inside.push_back(&range);
        }
    }
    return inside;
}

OffsetSet offsetsWhere(const Account& account, const std::function<bool(const AccountRange&)>& holds)
{
    std::vector<OffsetSpan> spans;
    for (const AccountRange& range : account.ranges) {
        if (holds(range)) {
            spans.push_back(range.offsets);
        }
    }
    return OffsetSet(std::move(spans));
}

OffsetSet offsetsIn(const Account& account, OffsetState state)
{
    return offsetsWhere(account, [state](const AccountRange& range) { return range.state == state; });
}

} // namespace core
