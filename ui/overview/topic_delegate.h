#pragma once
// Paints the rows of a TopicModel: names with the glyphs of their problems, the cells of the replicas, and sizes with
// their bars.

#include <QStyledItemDelegate>

#include "ui/overview/topic_model.h"

namespace ui {

class TopicDelegate : public QStyledItemDelegate {
public:
    // In pixels at the usual text size.
    static constexpr int kRowHeight = 28;
    static constexpr int kPadding = 7;
    static constexpr int kSizeTextWidth = 78;
    static constexpr int kIndent = 24;

    TopicDelegate(const TopicModel& topics, QObject* parent);

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& at) const override;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const override;

private:
    void paintName(QPainter& painter, QRect area, const QModelIndex& at, bool isExpanded) const;
    void paintSize(QPainter& painter, const QRect& area, const QModelIndex& at) const;

    const TopicModel& topics_;
};

} // namespace ui
