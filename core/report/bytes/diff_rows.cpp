// Items are collected from the anchor outwards. A stretch gives one item while it is folded, and else those of its
// pairs.

#include "core/report/bytes/diff_rows.h"

#include <algorithm>

#include "core/report/bytes/diff_items.h"
#include "core/report/bytes/diff_words.h"

namespace core {

namespace {

class DiffRowCollector {
public:
    DiffRowCollector(const Difference& difference, const InternalDecoder& decoder, const DiffRowsRequest& request,
                     const RunContext& context)
        : difference_(difference)
        , decoder_(decoder)
        , wanted_(request)
        , context_(context)
    {
    }

    DiffRows collect(const DiffStretch& start)
    {
        addStretch(start);
        for (const DiffStretch& each : difference_.stretches(start.number + 1, wanted_.itemsAfter, context_)) {
            addStretch(each);
        }
        const std::uint64_t count = std::min<std::uint64_t>(start.number, wanted_.itemsBefore);
        const std::vector<DiffStretch> earlier = difference_.stretches(start.number - count, count, context_);
        std::for_each(earlier.rbegin(), earlier.rend(), [this](const DiffStretch& each) { addStretch(each); });

        DiffRows rows{.hasStart = wanted_.itemsBefore > 0, .hasEnd = wanted_.itemsAfter > 0};
        for (auto& [id, item] : items_) {
            rows.items.push_back(std::move(item));
        }
        return rows;
    }

private:
    std::size_t& roomAt(const DiffItemId& id) { return id < wanted_.anchor ? wanted_.itemsBefore : wanted_.itemsAfter; }

    void keep(DiffItem item, const DiffStretch& stretch)
    {
        const DiffItemId id = item.id;
        roomAt(id) -= std::min<std::size_t>(roomAt(id), 1);
        item.differencesBefore = stretch.differencesBefore;
        items_.emplace(id, std::move(item));
    }

    void addPair(const DiffPair& pair, const DiffStretch& stretch)
    {
        const bool isWanted = pair.number == wanted_.anchor.pair || roomAt({pair.number}) > 0;
        if (isWanted && !context_.stopRequested()) {
            for (DiffItem& item : itemsOfPair(difference_.input(), pair, decoder_, wanted_, context_)) {
                keep(std::move(item), stretch);
            }
        }
    }

    void addPairsNearAnchor(const DiffStretch& stretch)
    {
        const std::uint64_t middle = std::clamp(wanted_.anchor.pair, stretch.first.number, stretch.end.pairs);
        const std::uint64_t after = std::min<std::uint64_t>(stretch.end.pairs - middle, wanted_.itemsAfter + 1);
        for (const DiffPair& pair : difference_.pairs(middle, after, context_)) {
            addPair(pair, stretch);
        }
        const std::uint64_t before = std::min<std::uint64_t>(middle - stretch.first.number, wanted_.itemsBefore);
        const std::vector<DiffPair> earlier = difference_.pairs(middle - before, before, context_);
        std::for_each(earlier.rbegin(), earlier.rend(), [&](const DiffPair& pair) { addPair(pair, stretch); });
    }

    void addStretch(const DiffStretch& stretch)
    {
        const DiffPair& first = stretch.first;
        if (first.hasBoth() && isDifference(first.state)) {
            addPair(first, stretch);
            return;
        }

        DiffItem fold = blankDiffItem(first, 0, first.hasBoth() ? DiffItemKind::Fold : DiffItemKind::Range);
        // A count of entries or lines says too little about what a file gains or loses.
        const bool showsContent = !difference_.input().holdsBatches() && first.state == PairState::Unexplained;
        fold.canOpen = true;
        fold.isOpen = isDiffItemOpen(wanted_.folding, fold.id, showsContent);
        wordStretch(fold, difference_.input(), stretch);

        // Before the anchor, the pairs are nearer to it than their fold.
        const bool isBeforeAnchor = fold.id < wanted_.anchor;
        if (fold.isOpen && isBeforeAnchor) {
            addPairsNearAnchor(stretch);
        }
        if (roomAt(fold.id) > 0) {
            keep(fold, stretch);
        }
        if (fold.isOpen && !isBeforeAnchor) {
            addPairsNearAnchor(stretch);
        }
    }

    const Difference& difference_;
    const InternalDecoder& decoder_;
    DiffRowsRequest wanted_; // its counts are those that are still missing
    const RunContext& context_;
    std::map<DiffItemId, DiffItem> items_;
};

} // namespace

std::size_t DiffItem::rows() const
{
    std::size_t count = 1;
    for (const std::optional<ByteBlock>& block : blocks) {
        count = std::max(count, block ? block->rows.size() : 0);
    }
    return count;
}

Result<DiffRows> readDiffRows(const Difference& difference, const InternalDecoder& decoder,
                              const DiffRowsRequest& request, const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();
    const std::optional<DiffStretch> start = difference.stretchOfPair(request.anchor.pair, quiet);
    DiffRows rows = start ? DiffRowCollector(difference, decoder, request, quiet).collect(*start) : DiffRows();
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the difference was cancelled"};
    }
    return rows;
}

} // namespace core
