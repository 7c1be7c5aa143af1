#include "ui/bytes/sector_lane.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>

#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using core::SectorState;

constexpr int kSectorLaneHeight = 54;
constexpr int kSectorCellsLeft = 108; // as the segments of the timeline
constexpr int kSectorCellsTop = 20;
constexpr int kSectorCellHeight = 26;
constexpr int kSectorLaneMargin = 16;

bool isProvenWrong(SectorState state)
{
    return state != SectorState::CrcValid && state != SectorState::Unverified && state != SectorState::Unknown;
}

void paintSectorCell(QPainter& painter, const QRect& cell, SectorState state, const Tints& tints)
{
    const QColor corrupt = tints.foreground(lookOf(core::Harm::Corrupt));
    QColor pale = corrupt;
    pale.setAlphaF(0.25F);

    if (state == SectorState::CrcValid) {
        drawRounded(&painter, cell, Qt::NoPen, tints.color(Tint::Segment), 3);
    } else if (state == SectorState::Unknown) {
        drawRounded(&painter, QRectF(cell).adjusted(0.5, 0.5, -0.5, -0.5), QPen(corrupt, 1, Qt::DashLine), Qt::NoBrush,
                    3);
    } else {
        drawRounded(&painter, cell, Qt::NoPen, state == SectorState::Unverified ? pale : corrupt, 3);
    }
}

} // namespace

SectorLane::SectorLane(QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::Chart, [this] { return spokenText(); });
    setObjectName(QStringLiteral("bytes.sectors"));
    setCursor(Qt::PointingHandCursor);
    setGround(this, Tint::Base, Qt::BottomEdge);
    onToolTip(this, [this](const QPoint& point) {
        const std::optional<std::size_t> cell = cellAt(point);
        return cell ? describe(*cell, *cell + 1) : QString();
    });

    const auto restyle = [this] {
        setAccessibleName(tr("Sectors"));
        setFixedHeight(scaled(kSectorLaneHeight));
    };
    onRestyle(this, restyle);
    restyle();
}

void SectorLane::setStrip(core::SectorStrip strip)
{
    strip_ = std::move(strip);
    update();
}

QString SectorLane::nameOf(SectorState state)
{
    switch (state) {
    case SectorState::CrcValid:
        return tr("CRC valid");
    case SectorState::Unverified:
        return tr("Unverified");
    case SectorState::Zeros:
        return tr("Zeros");
    case SectorState::RepeatedByte:
        //: sectors that are filled with one repeated byte
        return tr("Filled");
    case SectorState::Text:
        return tr("Text");
    case SectorState::Copy:
        //: a noun: sectors that are a copy of others
        return tr("Copy");
    case SectorState::Unknown:
        break;
    }
    return tr("Unknown");
}

QRect SectorLane::rectOfCell(std::size_t cell) const
{
    constexpr std::size_t kFewestCells = 16; // those of a short file are no wider
    const double room = width() - scaled(kSectorCellsLeft + kSectorLaneMargin);
    const double step = room / static_cast<double>(std::max(strip_.cells.size(), kFewestCells));
    const auto edge = [step](std::size_t number) {
        return scaled(kSectorCellsLeft) + qRound(step * static_cast<double>(number));
    };
    return {edge(cell), scaled(kSectorCellsTop), edge(cell + 1) - edge(cell) - 2, scaled(kSectorCellHeight)};
}

std::optional<std::size_t> SectorLane::cellAt(const QPoint& point) const
{
    for (std::size_t cell = 0; cell < strip_.cells.size(); ++cell) {
        if (const QRect box = rectOfCell(cell); point.x() >= box.left() && point.x() <= box.right() + 2) {
            return cell;
        }
    }
    return std::nullopt;
}

std::size_t SectorLane::endOfRun(std::size_t cell) const
{
    std::size_t end = cell + 1;
    while (end < strip_.cells.size() && strip_.cells[end] == strip_.cells[cell]) {
        ++end;
    }
    return end;
}

QString SectorLane::describe(std::size_t first, std::size_t end) const
{
    const core::ByteSpan bytes = strip_.shownBy(first, end);
    return tr("%1: positions %2 to %3")
        .arg(nameOf(strip_.cells[first]), formatCount(bytes.from), formatCount(bytes.to - 1));
}

QString SectorLane::spokenText() const
{
    QStringList runs;
    for (std::size_t cell = 0; cell < strip_.cells.size(); cell = endOfRun(cell)) {
        runs << describe(cell, endOfRun(cell));
    }
    return runs.join(QStringLiteral("; "));
}

void SectorLane::mousePressEvent(QMouseEvent* event)
{
    if (const std::optional<std::size_t> cell = cellAt(event->position().toPoint())) {
        emit positionChosen(strip_.shownBy(*cell, *cell + 1).from);
    }
}

void SectorLane::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    const Tints tints = Tints::current();
    const QString name =
        strip_.cellBytes == core::kDiskSectorBytes ? tr("Sectors") : tr("%1 each").arg(formatBytes(strip_.cellBytes));
    const QRect nameArea(scaled(kSectorLaneMargin), scaled(kSectorCellsTop),
                         scaled(kSectorCellsLeft - kSectorLaneMargin), scaled(kSectorCellHeight));
    drawElided(&painter, nameArea, name, smallFont(), tints.color(Tint::Text2));
    paintPositions(painter);

    // A run has its name once. A name is whole, or left out, and the cells below it are joined.
    for (std::size_t cell = 0; cell < strip_.cells.size(); cell = endOfRun(cell)) {
        const bool isWrong = isProvenWrong(strip_.cells[cell]);
        const QFont font = isWrong ? bold(smallFont()) : smallFont();
        const QString words = nameOf(strip_.cells[cell]);
        const int wanted = QFontMetrics(font).horizontalAdvance(words) + scaled(6);
        const std::size_t end = endOfRun(cell);
        const bool isNamed = (rectOfCell(cell) | rectOfCell(end - 1)).width() >= wanted;
        QRect area = rectOfCell(cell);
        std::size_t next = cell + 1;
        while (isNamed && area.width() < wanted) {
            area |= rectOfCell(next++);
        }

        paintSectorCell(painter, area, strip_.cells[cell], tints);
        for (; next < end; ++next) {
            paintSectorCell(painter, rectOfCell(next), strip_.cells[cell], tints);
        }
        if (isNamed) {
            drawElided(&painter, area, words, font, tints.color(isWrong ? Tint::Base : Tint::Text), Qt::AlignHCenter);
        }
    }
}

/// Those of wrong bytes come first, and then those at which another state begins, where there is room.
void SectorLane::paintPositions(QPainter& painter) const
{
    std::vector<std::size_t> starts;
    for (std::size_t cell = 0; cell < strip_.cells.size(); cell = endOfRun(cell)) {
        starts.push_back(cell);
    }
    std::stable_partition(starts.begin(), starts.end(),
                          [this](std::size_t cell) { return isProvenWrong(strip_.cells[cell]); });

    std::vector<QRect> taken;
    for (const std::size_t cell : starts) {
        // Wrong bytes can begin and end inside a long cell.
        const bool followsWrong =
            cell > 0 && isProvenWrong(strip_.cells[cell - 1]) && !isProvenWrong(strip_.cells[cell]);
        const QString position =
            formatCount(followsWrong ? strip_.shownBy(cell - 1, cell).to : strip_.shownBy(cell, cell + 1).from);
        const QRect area(rectOfCell(cell).left(), 0, QFontMetrics(smallFont()).horizontalAdvance(position) + scaled(6),
                         scaled(kSectorCellsTop));
        const auto isInTheWay = [&area](const QRect& other) { return other.intersects(area); };
        if (area.right() <= width() && std::ranges::none_of(taken, isInTheWay)) {
            drawElided(&painter, area, position, smallFont(), Tints::current().color(Tint::Text2));
            taken.push_back(area);
        }
    }
}

} // namespace ui
