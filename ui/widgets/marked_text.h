#pragma once
// One line of a cell in which some stretches stand back and others are marked.

#include <QPainter>

#include <vector>

namespace ui {

struct MarkedText {
    using Stretch = std::pair<qsizetype, qsizetype>; // from, to
    QString text = {};
    std::vector<Stretch> names = {};   // of the members of a JSON object
    Stretch flipped = {};              // what a flipped bit has changed
    std::vector<Stretch> matches = {}; // what a filter found, in order

    /// Marks where the text differs from what it would be with the bit restored.
    void markAgainst(const QString& restored);
    /// In the painter's font. A mark that lies too far to the right is brought into sight.
    void paint(QPainter& painter, QRect area, const QColor& ink) const;
};

} // namespace ui
