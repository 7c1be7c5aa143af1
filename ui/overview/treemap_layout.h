#pragma once
// The geometry of the treemap: which topics form a group, and rectangles whose areas follow their sizes.

#include <QRectF>
#include <QString>

#include <span>
#include <vector>

#include "ui/overview/topic_model.h"

namespace ui {

struct TopicGroup {
    QString prefix = {}; // such as "prod.shop"; empty for the topics that have none
    double bytes = 0;
    std::vector<const ListedTopic*> topics = {};
};

/// Groups the topics that are not empty by their dotted prefixes. Groups and topics come the largest first, if
/// `topics` do.
std::vector<TopicGroup> groupByPrefix(const std::vector<ListedTopic>& topics);

/// Divides `area` into one rectangle for each size. The sizes must be positive and must not rise.
std::vector<QRectF> squarify(std::span<const double> sizes, QRectF area);

} // namespace ui
