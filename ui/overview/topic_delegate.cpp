#include "ui/overview/topic_delegate.h"

#include <QPainter>

#include <cmath>
#include <numbers>

#include "ui/overview/short_name.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tints.h"

namespace ui {

namespace {

constexpr int kLeastSizeBar = 20; // shorter bars could not be compared

/// The sign of the leader. It is drawn, because not every font has a star.
void drawStar(QPainter& painter, const QPointF& centre, const QColor& colour)
{
    QPolygonF points;
    for (int i = 0; i < 10; ++i) {
        const double angle = i * std::numbers::pi / 5;
        points << centre + QPointF(std::sin(angle), -std::cos(angle)) * scaled(6) * (i % 2 == 0 ? 1 : 0.42);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawPolygon(points);
}

/// At the left end of `area`.
void drawRowGlyph(QPainter& painter, const QRect& area, Look look, ProblemMark mark)
{
    const int side = scaled(15);
    const qreal dpr = painter.device()->devicePixelRatioF();
    painter.drawPixmap(area.left(), area.top() + (area.height() - side) / 2, problemGlyph(look, mark, side, dpr));
}

/// A replica with a finding has that finding's colours. One that is absent or in question is only a dashed outline.
void drawCellGround(QPainter& painter, const QRect& tile, const ReplicaCell& cell)
{
    const Tints tints = Tints::current();
    const Look look = cell.status->look.value_or(Look::Ok);
    if (cell.dependsOnAnswer) {
        painter.setBrush(tints.color(Tint::Base));
        painter.setPen(QPen(tints.color(Tint::Accent), 1.3, Qt::DashLine));
    } else if (cell.replica == nullptr) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(tints.foreground(look), 1.3, Qt::DashLine));
    } else if (look != Look::Ok) {
        painter.setBrush(tints.background(look));
        painter.setPen(QPen(tints.foreground(look), 1.3));
    } else {
        // A replica has no look until it has been checked, and must not pass for a healthy one.
        painter.setBrush(tints.color(cell.status->look ? Tint::Hover : Tint::Alternate));
        painter.setPen(Qt::NoPen);
    }
    painter.drawRoundedRect(QRectF(tile).adjusted(0.5, 0.5, -0.5, -0.5), kCornerRadius, kCornerRadius);
}

void paintReplicaCell(QPainter& painter, const QRect& area, const ShownReplica& shown, const RowProblem* ofRow)
{
    const Tints tints = Tints::current();
    const Look look = shown.cell.status->look.value_or(Look::Ok);
    const QRect tile = area.adjusted(2, 2, -3, -1);
    painter.setRenderHint(QPainter::Antialiasing);
    drawCellGround(painter, tile, shown.cell);

    QRect room = tile.adjusted(scaled(5), 0, -scaled(5), 0);
    if (shown.cell.isLeader) {
        drawStar(painter, QPointF(room.right() - scaled(4), QRectF(tile).center().y()), tints.color(Tint::Text2));
    }
    // Followers leave room for the star too, so that the offsets line up.
    room.setRight(room.right() - scaled(13));

    if (!shown.label.isEmpty()) {
        const QString label = shown.label + u':';
        drawElided(&painter, room, label, bold(smallFont()), tints.color(Tint::Text2));
        room.setLeft(room.left() + painter.fontMetrics().horizontalAdvance(label) + scaled(4));
    }
    if (look != Look::Ok && !shown.cell.dependsOnAnswer) {
        const bool isProblemOfRow = ofRow != nullptr && ofRow->look == look && !ofRow->dependsOnAnswer;
        drawRowGlyph(painter, room, look, isProblemOfRow ? ofRow->mark : ProblemMark::OfSeverity);
    }
    const bool hasProblem = shown.cell.status->hasProblem();
    drawElided(&painter, room, shown.text, hasProblem ? bold(secondaryFont()) : secondaryFont(),
               tints.color(Tint::Text), Qt::AlignRight);
}

void paintValue(QPainter& painter, QRect area, const QModelIndex& at)
{
    const QString text = at.data().toString();
    const QFontMetrics metrics = painter.fontMetrics();
    painter.drawText(area, at.data(Qt::TextAlignmentRole).toInt() | Qt::TextDontClip,
                     metrics.elidedText(text, Qt::ElideRight, area.width()));

    if (const QString aside = at.data(TopicModel::kAsideRole).toString(); !aside.isEmpty()) {
        area.setLeft(area.left() + metrics.horizontalAdvance(text + u' '));
        drawElided(&painter, area, aside, painter.font(), Tints::current().color(Tint::Text2));
    }
}

void markSearchedWords(QPainter& painter, const QRect& area, const QString& name, const QStringList& words)
{
    const QFontMetrics metrics = painter.fontMetrics();
    for (const QString& word : words) {
        const qsizetype found = name.indexOf(word, 0, Qt::CaseInsensitive);
        if (found < 0) {
            continue;
        }
        const int from = metrics.horizontalAdvance(name.first(found));
        const int to = metrics.horizontalAdvance(name.left(found + word.size()));
        const QRectF mark(area.left() + from - 1, area.top() + (area.height() - metrics.height()) / 2.0 - 1,
                          to - from + 2, metrics.height() + 2);
        drawRounded(&painter, mark, Qt::NoPen, Tints::current().color(Tint::Match), 2);
    }
}

} // namespace

TopicDelegate::TopicDelegate(const TopicModel& topics, QObject* parent)
    : QStyledItemDelegate(parent)
    , topics_(topics)
{
}

QSize TopicDelegate::sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& /*at*/) const
{
    return {0, scaled(kRowHeight)};
}

void TopicDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const
{
    const Tints tints = Tints::current();
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    painter->save();
    if (selected) {
        painter->fillRect(option.rect, tints.color(Tint::Selected));
    }
    painter->setFont(option.font);
    painter->setPen(tints.color(Tint::Text));

    const QRect area = option.rect.adjusted(scaled(kPadding), 0, -scaled(kPadding), 0);
    if (at.column() == TopicModel::Name) {
        paintName(*painter, area, at, option.state.testFlag(QStyle::State_Open));
    } else if (at.column() == TopicModel::Size) {
        paintSize(*painter, area, at);
    } else if (at.column() < TopicModel::FirstCell) {
        paintValue(*painter, area, at);
    } else if (const std::optional<ShownReplica> replica = topics_.replicaAt(at)) {
        paintReplicaCell(*painter, option.rect, *replica, topics_.problemAt(at));
        if (option.state.testFlag(QStyle::State_HasFocus)) {
            drawFocus(painter, option.rect, false);
        }
    }
    painter->restore();
}

void TopicDelegate::paintName(QPainter& painter, QRect area, const QModelIndex& at, bool isExpanded) const
{
    const QFontMetrics metrics = painter.fontMetrics();
    const bool isTopic = topics_.partitionAt(at) == nullptr;

    // The glyph of a partition stands in its indentation. A topic has one only while it hides its partitions. That
    // something was not fully read shows on the partition alone, or else in its cells.
    const RowProblem* const problem = topics_.problemAt(at);
    const bool showsUnread = !isTopic && topics_.cellColumns() == 0;
    if (problem != nullptr && !isExpanded && (problem->look != Look::Info || showsUnread)) {
        area.setLeft(area.left() + (isTopic ? scaled(kIndent) : 0));
        drawRowGlyph(painter, area.translated(-scaled(kIndent), 0), problem->look, problem->mark);
    }

    QString name = at.data().toString();
    if (metrics.horizontalAdvance(name) > area.width()) {
        name = isTopic ? shortTopicName(name, topics_.sortedNames(), metrics, area.width())
                       : metrics.elidedText(name, Qt::ElideMiddle, area.width());
    }
    if (isTopic) {
        markSearchedWords(painter, area, name, topics_.search().nameWords());
    }
    painter.drawText(area, Qt::AlignVCenter | Qt::TextDontClip, name);
}

void TopicDelegate::paintSize(QPainter& painter, const QRect& area, const QModelIndex& at) const
{
    const QRect number(area.left(), area.top(), scaled(kSizeTextWidth - kPadding), area.height());
    painter.drawText(number, Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip, at.data().toString());

    const double share = at.data(TopicModel::kShareRole).toDouble();
    const int room = area.width() - scaled(kSizeTextWidth);
    if (share <= 0 || room < scaled(kLeastSizeBar)) {
        return;
    }
    const QRectF bar(area.left() + scaled(kSizeTextWidth), area.top() + (area.height() - scaled(9)) / 2.0,
                     std::max(2.0, share * room), scaled(9));
    drawRounded(&painter, bar, Qt::NoPen, blendedWithBase(Tint::Accent, 0.62), 1.5);
}

} // namespace ui
