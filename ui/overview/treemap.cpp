// The treemap of the Overview, laid out in two levels. The topics are grouped by the dotted prefixes of their names,
// and squarify() divides the widget among the groups in proportion to their bytes. Each group then gets a caption if
// there is room, and squarify() divides the rest among its topics. Empty topics get no tile.
//
// A search or a selection changes only the colours, not the layout. Tiles point into the model's topics, so they are
// stale after topicsChanged(). A double click on the selected tile emits entered().

#include "ui/overview/treemap.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>

#include "ui/overview/treemap_layout.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kTilePadding = 5;
constexpr int kGroupCaptionHeight = 18;
constexpr int kTileGroupGap = 2;

/// Breaks a name after its dots, dashes and underscores. Returns nothing if a piece is wider than `width`.
QStringList linesOfName(const QString& name, const QFontMetrics& metrics, int width)
{
    QStringList lines{QString()};
    qsizetype start = 0;
    for (qsizetype i = 0; i < name.size(); ++i) {
        // A piece has at least two characters before its separator, so a leading "__" stays with its word.
        const bool isSeparator = QStringView(u".-_").contains(name[i]) && i > start + 1;
        if (!isSeparator && i + 1 < name.size()) {
            continue;
        }
        const QString piece = name.sliced(start, i + 1 - start);
        start = i + 1;
        if (metrics.horizontalAdvance(lines.back() + piece) <= width) {
            lines.back() += piece;
        } else if (metrics.horizontalAdvance(piece) <= width) {
            lines.push_back(piece);
        } else {
            return {};
        }
    }
    return lines;
}

/// In whole pixels, with one of them left free towards the neighbours.
QRect tileBox(const QRectF& exact)
{
    const QPoint corner = exact.topLeft().toPoint();
    const QPoint end = exact.bottomRight().toPoint();
    const auto length = [](int pixels) { return pixels > 2 ? pixels - 1 : std::max(pixels, 1); };
    return {corner, QSize(length(end.x() - corner.x()), length(end.y() - corner.y()))};
}

} // namespace

Treemap::Treemap(const TopicModel& topics, QWidget* parent)
    : QWidget(parent)
    , topics_(topics)
{
    setObjectName(QStringLiteral("overview.treemap"));
    const auto invalidate = [this] {
        stale_ = true;
        update();
    };
    connect(&topics, &QAbstractItemModel::modelAboutToBeReset, this, [this] { setSelected(nullptr); });
    connect(&topics, &TopicModel::topicsChanged, this, invalidate);
    onRestyle(this, invalidate);
    onEvent(this, {QEvent::Resize}, invalidate);
    onToolTip(this, [this](const QPoint& place) {
        const ListedTopic* const topic = topicAt(place);
        return topic != nullptr ? topic->name + u'\n' + formatBytes(topic->total.figures.bytes) : QString();
    });
}

void Treemap::setSelected(const ListedTopic* topic)
{
    selected_ = topic;
    update();
}

void Treemap::layOutIfStale()
{
    if (!std::exchange(stale_, false)) {
        return;
    }
    tiles_.clear();
    captions_.clear();

    const std::vector<TopicGroup> groups = groupByPrefix(topics_.topics());
    std::vector<double> sizes(groups.size());
    std::ranges::transform(groups, sizes.begin(), &TopicGroup::bytes);
    const std::vector<QRectF> areas = squarify(sizes, rect().adjusted(scaled(9), scaled(4), -scaled(9), -scaled(6)));
    for (std::size_t i = 0; i < groups.size(); ++i) {
        layOutGroup(groups[i], areas[i], groups.size() > 1);
    }
}

void Treemap::layOutGroup(const TopicGroup& group, QRectF area, bool amongOthers)
{
    const QFontMetrics metrics(smallFont());
    const QFontMetrics boldMetrics(bold(smallFont()));
    if (std::min(area.width(), area.height()) > 6 * kTileGroupGap) {
        area.adjust(kTileGroupGap, kTileGroupGap, -kTileGroupGap, -kTileGroupGap);
    }

    QString title = group.prefix.isEmpty() && amongOthers ? tr("Other topics") : group.prefix;
    if (boldMetrics.horizontalAdvance(title) >= area.width()) { // the last part tells the group from its neighbours
        title = title.section(u'.', -1);
    }
    const int titleWidth = boldMetrics.horizontalAdvance(title);
    const bool hasCaption =
        !title.isEmpty() && titleWidth < area.width() && area.height() > 2 * scaled(kGroupCaptionHeight);
    if (hasCaption) {
        const QString sum = formatBytes(static_cast<std::uint64_t>(group.bytes));
        const bool sumFits = titleWidth + scaled(6) + metrics.horizontalAdvance(sum) < area.width();
        captions_.push_back({QRectF(area.topLeft(), QSizeF(area.width(), scaled(kGroupCaptionHeight))).toRect(), title,
                             sumFits ? sum : QString()});
        area.setTop(area.top() + scaled(kGroupCaptionHeight));
    }

    std::vector<double> sizes;
    for (const ListedTopic* const topic : group.topics) {
        sizes.push_back(static_cast<double>(topic->total.figures.bytes));
    }
    const std::vector<QRectF> boxes = squarify(sizes, area);
    // The tiles leave out the prefix and its dot if the group has a caption.
    const qsizetype inCaption = hasCaption && !group.prefix.isEmpty() ? group.prefix.size() + 1 : 0;
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        if (boxes[i].isEmpty()) {
            continue;
        }
        Tile tile{group.topics[i], tileBox(boxes[i])};
        const int room = tile.box.width() - scaled(2 * kTilePadding);
        const int lines = (tile.box.height() - scaled(2 * kTilePadding) + 2) / metrics.height();
        if (lines > 0 && room >= scaled(20)) {
            tile.nameLines = linesOfName(tile.topic->name.mid(inCaption), metrics, room);
        }
        if (tile.nameLines.size() > lines) {
            tile.nameLines.clear();
        } else if (!tile.nameLines.isEmpty() && tile.nameLines.size() < lines) {
            const QString bytes = formatBytes(tile.topic->total.figures.bytes);
            tile.size = metrics.horizontalAdvance(bytes) <= room ? bytes : QString();
        }
        tiles_.push_back(std::move(tile));
    }
}

void Treemap::paintTile(QPainter& painter, const Tile& tile, const QColor& fill) const
{
    // Smooth corners on thousands of small tiles would take several frames, and could not be seen.
    constexpr int kLeastRounded = 14;
    if (std::min(tile.box.width(), tile.box.height()) < kLeastRounded) {
        painter.fillRect(tile.box, fill);
        return;
    }
    drawRounded(&painter, tile.box, Qt::NoPen, fill, 2);
    if (tile.nameLines.isEmpty()) {
        return;
    }

    const QFontMetrics metrics = painter.fontMetrics();
    QPoint baseline = tile.box.topLeft() + QPoint(scaled(kTilePadding), scaled(kTilePadding) - 1 + metrics.ascent());
    painter.setPen(palette().color(QPalette::Text));
    for (const QString& line : tile.nameLines) {
        painter.drawText(baseline, line);
        baseline.ry() += metrics.height();
    }
    if (tile.topic != selected_) {
        painter.setPen(Tints::current().color(Tint::Text2));
    }
    painter.drawText(baseline, tile.size);
}

void Treemap::paintEvent(QPaintEvent* /*event*/)
{
    layOutIfStale();
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(rect(), tints.color(Tint::Base));
    painter.setPen(tints.color(Tint::Text2));
    // The largest topic comes first.
    if (topics_.topics().empty() || topics_.topics().front().total.figures.bytes == 0) {
        painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap,
                         topics_.hasSizes() ? tr("No topic holds records.") : tr("Reading the sizes…"));
        return;
    }

    for (const Caption& caption : captions_) {
        painter.setFont(bold(smallFont()));
        painter.drawText(caption.box, Qt::AlignVCenter, caption.prefix);
        const int indent = painter.fontMetrics().horizontalAdvance(caption.prefix) + scaled(6);
        painter.setFont(smallFont());
        painter.drawText(caption.box.adjusted(indent, 0, 0, 0), Qt::AlignVCenter, caption.size);
    }

    painter.setFont(smallFont());
    const QColor matching = tints.color(Tint::Segment);
    const QColor internal = topics_.search().text().isEmpty() ? tints.color(Tint::EpochB) : matching;
    const QColor passedOver = blendedWithBase(Tint::Line, 0.55);
    const Tile* selectedTile = nullptr;
    for (const Tile& tile : tiles_) {
        if (tile.topic == selected_) {
            selectedTile = &tile;
        } else if (tile.topic->row < 0) {
            // A topic without a row does not match the search.
            paintTile(painter, tile, passedOver);
        } else {
            paintTile(painter, tile, core::isKafkasOwnTopic(tile.topic->total.name) ? internal : matching);
        }
    }
    if (selectedTile != nullptr) {
        paintTile(painter, *selectedTile, tints.color(Tint::SegmentOutline));
        drawRounded(&painter, selectedTile->box, QPen(tints.color(Tint::Accent), 2), Qt::NoBrush, 2);
    }
}

const ListedTopic* Treemap::topicAt(const QPoint& place)
{
    layOutIfStale();
    const auto found = std::ranges::find_if(
        tiles_, [&place](const Tile& tile) { return tile.box.adjusted(0, 0, 1, 1).contains(place); });
    return found != tiles_.end() ? found->topic : nullptr;
}

QRect Treemap::tileOf(std::string_view topic)
{
    layOutIfStale();
    const auto found = std::ranges::find(tiles_, topic, [](const Tile& tile) { return tile.topic->total.name; });
    return found != tiles_.end() ? found->box : QRect();
}

void Treemap::mousePressEvent(QMouseEvent* event)
{
    if (const ListedTopic* const topic = topicAt(event->pos())) {
        emit clicked(std::string(topic->total.name));
    }
}

void Treemap::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (selected_ != nullptr && topicAt(event->pos()) == selected_) {
        emit entered();
    }
}

} // namespace ui
