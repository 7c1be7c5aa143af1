// Grouping starts with the part of a name before its first dot. Where most topics begin alike, as with "prod.", that
// says nothing, so a group with more than half of all topics is split again at the next dot.
//
// The rectangles follow "Squarified Treemaps" by Bruls, Huizing and van Wijk: a row along the shorter side of the free
// area takes further sizes as long as that makes its worst rectangle more like a square.

#include "ui/overview/treemap_layout.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace ui {

namespace {

constexpr int kMostPrefixParts = 3;

/// Splits a group at the next dot. Topics that have none keep its prefix.
std::vector<TopicGroup> splitAtNextDot(const TopicGroup& group)
{
    std::map<QStringView, TopicGroup> parts;
    for (const ListedTopic* const topic : group.topics) {
        const qsizetype dot = topic->name.indexOf(u'.', group.prefix.size() + 1);
        TopicGroup& part = parts[QStringView(topic->name).first(dot > 0 ? dot : group.prefix.size())];
        part.topics.push_back(topic);
        part.bytes += static_cast<double>(topic->total.figures.bytes);
    }

    // A prefix that only one topic has makes no group.
    std::vector<TopicGroup> groups;
    TopicGroup rest{group.prefix};
    for (auto& [prefix, part] : parts) {
        if (part.topics.size() > 1 && prefix != group.prefix) {
            part.prefix = prefix.toString();
            groups.push_back(std::move(part));
        } else {
            rest.bytes += part.bytes;
            rest.topics.insert(rest.topics.end(), part.topics.begin(), part.topics.end());
        }
    }
    if (!rest.topics.empty()) {
        std::ranges::sort(rest.topics); // they point into one list, which is ordered by size
        groups.push_back(std::move(rest));
    }
    return groups;
}

/// How far the worst rectangle of a row is from a square. All three are areas, and `side` is the length of the row.
double worstAspect(double largest, double smallest, double sum, double side)
{
    const double thickness = sum / side;
    return std::max(largest / (thickness * thickness), thickness * thickness / smallest);
}

} // namespace

std::vector<TopicGroup> groupByPrefix(const std::vector<ListedTopic>& topics)
{
    TopicGroup all;
    for (const ListedTopic& topic : topics) {
        if (topic.total.figures.bytes > 0) {
            all.topics.push_back(&topic);
        }
    }

    const auto isDominant = [half = all.topics.size() / 2](const TopicGroup& each) {
        return each.topics.size() > half;
    };
    std::vector<TopicGroup> groups = splitAtNextDot(all);
    for (int parts = 1; parts < kMostPrefixParts; ++parts) {
        if (const auto dominant = std::ranges::find_if(groups, isDominant); dominant != groups.end()) {
            const std::vector<TopicGroup> split = splitAtNextDot(*dominant);
            groups.erase(dominant);
            groups.insert(groups.end(), split.begin(), split.end());
        }
    }
    std::ranges::stable_sort(groups, std::greater(), &TopicGroup::bytes);
    return groups;
}

std::vector<QRectF> squarify(std::span<const double> sizes, QRectF area)
{
    std::vector<QRectF> boxes;
    const double scale = area.width() * area.height() / std::accumulate(sizes.begin(), sizes.end(), 0.0);
    while (boxes.size() < sizes.size() && !area.isEmpty()) {
        const std::span<const double> rest = sizes.subspan(boxes.size());
        const bool isColumn = area.width() >= area.height();
        const double side = isColumn ? area.height() : area.width();

        const double first = rest.front() * scale;
        double sum = first;
        std::size_t count = 1;
        for (; count < rest.size(); ++count) {
            const double next = rest[count] * scale;
            if (worstAspect(first, next, sum + next, side) > worstAspect(first, rest[count - 1] * scale, sum, side)) {
                break;
            }
            sum += next;
        }

        const double thickness = sum / side;
        double along = 0;
        for (const double size : rest.first(count)) {
            const double length = size * scale / thickness;
            boxes.push_back(isColumn ? QRectF(area.left(), area.top() + along, thickness, length)
                                     : QRectF(area.left() + along, area.top(), length, thickness));
            along += length;
        }
        if (isColumn) {
            area.adjust(thickness, 0, 0, 0);
        } else {
            area.adjust(0, thickness, 0, 0);
        }
    }
    boxes.resize(sizes.size()); // rounding may leave no room for the last ones
    return boxes;
}

} // namespace ui
