#pragma once
// All topics of a TopicModel as tiles whose areas follow their sizes. Those that match the search stand out.

#include <QWidget>

#include "ui/overview/topic_model.h"

namespace ui {

struct TopicGroup;

class Treemap : public QWidget {
    Q_OBJECT
public:
    Treemap(const TopicModel& topics, QWidget* parent);

    /// One of TopicModel::topics(), or null.
    void setSelected(const ListedTopic* topic);
    /// Empty if the topic has no tile.
    QRect tileOf(std::string_view topic);

signals:
    void clicked(const std::string& topic);
    void entered();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    struct Tile {
        const ListedTopic* topic = nullptr;
        QRect box = {};
        QStringList nameLines = {}; // empty: the name does not fit
        QString size = {};          // empty: it does not fit below the name
    };
    struct Caption {
        QRect box = {};
        QString prefix = {};
        QString size = {}; // empty: it does not fit
    };

    void layOutIfStale();
    void layOutGroup(const TopicGroup& group, QRectF area, bool amongOthers);
    void paintTile(QPainter& painter, const Tile& tile, const QColor& fill) const;
    const ListedTopic* topicAt(const QPoint& place);

    const TopicModel& topics_;
    const ListedTopic* selected_ = nullptr;
    std::vector<Tile> tiles_;
    std::vector<Caption> captions_;
    bool stale_ = true; // the tiles are laid out when they are needed, so a hidden treemap costs nothing
};

} // namespace ui
