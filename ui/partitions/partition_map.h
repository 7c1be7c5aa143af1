#pragma once
// A tile for each partition, grouped and worst first. The bar shows the size and the glyph the worst finding.

#include <QAbstractScrollArea>
#include <QHash>

#include <vector>

#include "ui/partitions/partitions_model.h"

namespace ui {

class PartitionMap : public QAbstractScrollArea {
    Q_OBJECT

public:
    enum class Grouping { Topic, LogDir, Broker };

    PartitionMap(const PartitionsModel& model, QWidget* parent);

    void setGrouping(Grouping grouping);
    /// It scrolls if it needs more than this height.
    void setRoom(int height);
    /// Lays the tiles out again after the model has changed.
    void refresh();
    /// Rows are those of the model; -1 is none.
    void setCurrentRow(int row);
    QRect tileRect(int row) const;
    QString describeCurrent() const { return describe(tileOf(current_)); }

signals:
    void chosen(int row);
    void activated(int row);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    struct Tile {
        int row = 0;
        QRect rect = {};
    };
    struct Group {
        QString name = {};
        std::vector<int> rows = {};
        QRect label = {};
    };

    const PartitionRow& partition(int row) const { return model_.rows()[static_cast<std::size_t>(row)]; }
    QString groupName(const PartitionRow& row) const;
    void regroup();
    void paintTile(QPainter& painter, const Tile& tile) const;
    QString describe(const Tile* tile) const;
    const Tile* tileOf(int row) const;
    const Tile* tileAt(const QPoint& point) const;
    const Tile* tileInNextLine(const Tile& from, int direction) const;
    void choose(const Tile* tile);

    const PartitionsModel& model_;
    Grouping grouping_ = Grouping::Topic;
    std::vector<Group> groups_;
    QFont labelFont_;
    QHash<QString, int> labelWidths_;
    std::vector<Tile> tiles_; // in reading order
    std::uint64_t largestBytes_ = 1;
    int current_ = -1;
    int room_ = 0;
};

} // namespace ui
