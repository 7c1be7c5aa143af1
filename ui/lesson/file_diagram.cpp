#include "ui/lesson/file_diagram.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

#include "ui/document/step_changes.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/style_paint.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kDiagramMargin = 14;
constexpr int kDiagramLine = 22;
constexpr int kNarrowestDiagram = 660;
constexpr int kStripHeight = 38;

QString sizeText(const core::DiagramFile& file)
{
    if (!file.size) {
        return FileDiagram::tr("(removed)");
    }
    const QString size = formatCount(static_cast<std::int64_t>(*file.size)) + QStringLiteral(" B");
    return file.sizeBefore && file.sizeBefore != file.size
               ? formatCount(static_cast<std::int64_t>(*file.sizeBefore)) + QStringLiteral(" ⇒ ") + size
               : size;
}

QString fileText(const core::DiagramFile& file, bool shortName)
{
    return localized(
               core::arg::path(file.name.substr(shortName ? std::min(file.name.find('.'), file.name.size()) : 0))) +
           QStringLiteral("  ") + sizeText(file);
}

/// "zstd 296 B" takes two lines in a narrow box.
QStringList detailLines(const core::DiagramCell& cell, int width)
{
    const std::vector<core::TextArg> args = cell.detail.args.list();
    if (args.size() == 2 && QFontMetrics(smallFont()).horizontalAdvance(localized(cell.detail)) > width - 8) {
        return {localized(args[0]), localized(args[1])};
    }
    return {localized(cell.detail)};
}

} // namespace

FileDiagram::FileDiagram(QWidget* parent)
    : QWidget(parent)
{
    setFocusPolicy(Qt::TabFocus);
}

void FileDiagram::setFrame(SharedFrame frame)
{
    frame_ = std::move(frame);
    current_ = -1;
    arrange();
}

QFont FileDiagram::fontOf(const Item& item)
{
    return item.shape == Item::Shape::Title || item.shape == Item::Shape::Batch ? bold(bodyFont()) : smallFont();
}

QString FileDiagram::describe(const Item& item)
{
    if (item.cell == nullptr) {
        return fileText(*item.file, false);
    }
    return tr("%1: %2 at position %3")
        .arg((item.text + u' ' + localized(item.cell->detail)).trimmed(), formatBytes(item.cell->length),
             formatCount(static_cast<std::int64_t>(item.cell->pos)));
}

void FileDiagram::newLine(int gap)
{
    cursor_ = {scaled(kDiagramMargin), cursor_.y() + scaled(kDiagramLine + gap)};
}

void FileDiagram::flow(std::vector<Item> group)
{
    int needed = 0;
    for (Item& item : group) {
        item.rect.setSize(
            {QFontMetrics(fontOf(item)).horizontalAdvance(item.text) + scaled(8), scaled(kDiagramLine - 3)});
        needed += item.rect.width() + scaled(2);
    }
    for (Item& item : group) {
        if (cursor_.x() > scaled(kDiagramMargin) &&
            cursor_.x() + std::max(needed, item.rect.width()) > lineWidth() - scaled(kDiagramMargin)) {
            newLine(0);
        }
        needed = 0;
        item.rect.moveTopLeft(cursor_);
        cursor_.rx() += item.rect.width() + scaled(2);
        items_.push_back(item);
    }
    cursor_.rx() += scaled(6);
}

void FileDiagram::addFile(const core::DiagramFile& file, bool shortName)
{
    std::vector<Item> group = {{Item::Shape::Note, fileText(file, shortName), &file}};
    for (const core::DiagramCell& cell : file.cells) {
        group.push_back({Item::Shape::Entry, QString::fromStdString(cell.label), &file, &cell});
    }
    flow(std::move(group));
}

void FileDiagram::addSegment(const core::DiagramSegment& segment)
{
    flow({{Item::Shape::Title, fileText(segment.log, false), &segment.log},
          {Item::Shape::Note, localized(segment.state)}});
    newLine(0);
    if (segment.live) {
        QRect room(cursor_, QSize(lineWidth() - 2 * cursor_.x(), scaled(kStripHeight)));
        const auto xOf = [&](std::uint64_t pos) {
            return room.left() +
                   static_cast<int>(static_cast<double>(pos) / static_cast<double>(frame_->fullBytes) * room.width());
        };
        const auto wraps = [&](const core::DiagramCell& cell) {
            return detailLines(cell, xOf(cell.pos + cell.length) - xOf(cell.pos) - 2).size() > 1;
        };
        room.adjust(0, 0, 0, std::ranges::any_of(segment.log.cells, wraps) ? QFontMetrics(smallFont()).height() : 0);
        items_.push_back({.shape = Item::Shape::Room, .rect = room});
        for (const core::DiagramCell& cell : segment.log.cells) {
            const QRect box(xOf(cell.pos), room.top(), std::max(2, xOf(cell.pos + cell.length) - xOf(cell.pos) - 2),
                            room.height());
            items_.push_back({Item::Shape::Batch, QString::fromStdString(cell.label), &segment.log, &cell, box});
        }
        cursor_.ry() += room.height() + scaled(4);
    }
    for (const core::DiagramFile& file : segment.companions) {
        addFile(file, true);
    }
    newLine(8);
}

void FileDiagram::arrange()
{
    QRect focused;
    for (const double zoom : {1.4, 1.2, 1.0}) {
        zoom_ = zoom;
        focused = placeItems();
        if (lineWidth() >= scaled(kNarrowestDiagram) && cursor_.y() * zoom <= parentWidget()->height()) {
            break;
        }
    }
    setMinimumHeight(static_cast<int>(cursor_.y() * zoom_));
    update();
    emit revealRequested(zoomed(focused));
}

QRect FileDiagram::placeItems()
{
    items_.clear();
    cursor_ = {scaled(kDiagramMargin), scaled(8)};
    setAccessibleName(tr("Diagram of the files"));
    const core::LabLog* const log = frame_ ? frame_->lab.focusedLog() : nullptr;
    QRect focused;
    if (log != nullptr) {
        flow({{Item::Shape::Title, QString::fromStdString(log->dir() + "/")}});
        flow(
            {{Item::Shape::Note,
              tr("Each large box is a batch with its offsets. Green: changed by this step. Click to see the bytes.")}});
        newLine(4);
        if (frame_->omittedSegments > 0) {
            flow({{Item::Shape::Note, tr("Earlier segments not shown: %1").arg(frame_->omittedSegments)}});
            newLine(4);
        }
        for (const core::DiagramSegment& segment : frame_->segments) {
            const QPoint top = cursor_;
            addSegment(segment);
            focused = frame_->focus.file.starts_with(segment.log.path.substr(0, segment.log.path.rfind('.')))
                          ? QRect(top, cursor_)
                          : focused;
        }
        flow({{Item::Shape::Note, tr("The broker's bookkeeping:")}});
        for (const core::DiagramFile& file : frame_->otherFiles) {
            addFile(file, false);
        }
        newLine(4);
    }
    return focused;
}

bool FileDiagram::isChanged(const Item& item) const
{
    if (item.file != nullptr && item.cell != nullptr) {
        return frame_->changes.touches(item.file->name, item.cell->pos, item.cell->pos + item.cell->length);
    }
    return item.file != nullptr && frame_->changes.files.contains(item.file->name);
}

void FileDiagram::paintCell(QPainter& painter, const Item& item) const
{
    using Kind = core::DiagramCell::Kind;
    const Tints tints = Tints::current();
    const bool batch = item.shape == Item::Shape::Batch;
    const bool marked = item.cell->kind == Kind::Corrupt || isChanged(item);
    const Look look = item.cell->kind == Kind::Corrupt ? Look::Loss : kChangedLook;
    const core::LabFocus& focus = frame_->focus;
    const bool pointed = item.file != nullptr && focus.length > 0 && focus.file == item.file->path &&
                         focus.pos - item.cell->pos < item.cell->length;
    painter.setPen(QPen(marked ? tints.foreground(look) : tints.color(Tint::SegmentOutline), marked ? scaled(2) : 1,
                        item.cell->kind == Kind::Plain ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(pointed  ? tints.color(Tint::Accent)
                     : marked ? tints.background(look)
                              : tints.color(batch ? Tint::Segment : Tint::Alternate));
    painter.drawRoundedRect(QRectF(item.rect).adjusted(1, 1, -1, -1), kCornerRadius, kCornerRadius);
    painter.setPen(tints.color(pointed ? Tint::OnAccent : Tint::Text));
    const int titleHeight = batch ? scaled(kStripHeight / 2 + 2) : item.rect.height();
    painter.drawText(item.rect.adjusted(0, 0, 0, titleHeight - item.rect.height()), Qt::AlignCenter,
                     painter.fontMetrics().elidedText(item.text, Qt::ElideLeft, item.rect.width() - 4));
    if (batch) {
        painter.setFont(smallFont());
        QStringList lines = detailLines(*item.cell, item.rect.width());
        for (QString& line : lines) {
            line = painter.fontMetrics().elidedText(line, Qt::ElideRight, item.rect.width() - 2);
        }
        painter.drawText(item.rect.adjusted(0, titleHeight - scaled(4), 0, 0), Qt::AlignCenter, lines.join(u'\n'));
    }
}

void FileDiagram::paintEvent(QPaintEvent* event)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(rect(), tints.color(Tint::Base));
    painter.setRenderHint(QPainter::Antialiasing);
    if (items_.empty()) {
        painter.setPen(tints.color(Tint::Text2));
        painter.drawText(rect(), Qt::AlignCenter, tr("The broker has no topic yet."));
    }
    painter.scale(zoom_, zoom_);
    for (const Item& item : items_) {
        if (!zoomed(item.rect).intersects(event->rect())) {
            continue;
        }
        QFont type = fontOf(item);
        type.setUnderline(item.cell == nullptr && item.opens() && isChanged(item));
        type.setStrikeOut(item.file != nullptr && !item.opens());
        painter.setFont(type);
        if (item.file != nullptr && item.cell != nullptr) {
            paintCell(painter, item);
        } else if (item.shape == Item::Shape::Room) {
            drawPanel(&painter, item.rect, tints.color(Tint::Alternate), tints.color(Tint::Line), kCornerRadius);
        } else {
            painter.setPen(isChanged(item) ? tints.foreground(kChangedLook)
                                           : tints.color(item.shape == Item::Shape::Title ? Tint::Text : Tint::Text2));
            painter.drawText(item.rect, Qt::AlignLeft | Qt::AlignVCenter, item.text);
        }
    }
    painter.resetTransform();
    if (hasFocus()) {
        drawFocus(&painter, current_ < 0 ? rect() : zoomed(items_[static_cast<std::size_t>(current_)].rect), false);
    }
}

const FileDiagram::Item* FileDiagram::itemAt(const QPoint& point) const
{
    const auto found = std::ranges::find_if(
        items_, [&](const Item& item) { return item.opens() && zoomed(item.rect).contains(point); });
    return found == items_.end() ? nullptr : &*found;
}

void FileDiagram::openItem(const Item& item)
{
    const core::DiagramCell cell = item.cell != nullptr ? *item.cell : core::DiagramCell{};
    emit bytesRequested({.file = item.file->path, .pos = cell.pos, .length = cell.length});
}

void FileDiagram::mouseReleaseEvent(QMouseEvent* event)
{
    if (const Item* const item = itemAt(event->pos()); item != nullptr && event->button() == Qt::LeftButton) {
        openItem(*item);
    }
}

void FileDiagram::keyPressEvent(QKeyEvent* event)
{
    const int step = event->key() == Qt::Key_Down ? 1 : event->key() == Qt::Key_Up ? -1 : 0;
    for (int next = current_ + step; step != 0 && next >= 0 && next < std::ssize(items_); next += step) {
        if (const Item& item = items_[static_cast<std::size_t>(next)]; item.opens()) {
            current_ = next;
            setAccessibleName(describe(item));
            emit revealRequested(zoomed(item.rect));
            update();
            return;
        }
    }
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && current_ >= 0) {
        openItem(items_[static_cast<std::size_t>(current_)]);
    } else {
        event->ignore();
    }
}

bool FileDiagram::event(QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange ||
        event->type() == QEvent::LanguageChange) {
        arrange();
    } else if (event->type() == QEvent::ToolTip) {
        const auto* const help = static_cast<QHelpEvent*>(event);
        const Item* const item = itemAt(help->pos());
        QToolTip::showText(help->globalPos(), item != nullptr ? literalToolTip(describe(*item)) : QString(), this);
        return true;
    }
    return QWidget::event(event);
}

} // namespace ui
