// The keys and the mouse of ByteRowsView.

#include <QKeyEvent>

#include <algorithm>

#include "ui/bytes/byte_rows_view.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kWheelAnglePerRow = 40; // three rows for each notch

} // namespace

void ByteRowsView::choose(const Spot& spot)
{
    const bool isNew = std::exchange(current_, spot) != spot || dragged_;
    dragged_.reset();
    fault_.reset();
    updateExplanation();
    makeVisible(lineOf(current_));
    if (isNew) {
        emit currentChanged();
    }
}

/// The first row of a block stands for all of it, and a later row for its first field, or in a long field for its
/// first byte.
void ByteRowsView::chooseLine(int line)
{
    if (lines_.empty()) {
        return;
    }
    line = std::clamp(line, 0, static_cast<int>(lines_.size()) - 1);
    const ByteLine& chosen = lines_[static_cast<std::size_t>(line)];
    Spot spot = spotOfLine(line);
    const bool isExplained = explains_ && chosen.block->isOpen && !chosen.block->fields.empty();
    spot.isField = isExplained || (!chosen.isFirst() && chosen.longField() == nullptr);
    choose(spot);
}

void ByteRowsView::stepField(int direction)
{
    const int current = lineOf(current_);
    const core::ByteField* const from = currentField();
    for (int line = current < 0 ? top_ : current; line >= 0 && line < static_cast<int>(lines_.size());
         line += direction) {
        const ByteLine& each = lines_[static_cast<std::size_t>(line)];
        std::vector<std::size_t> fields = each.bytes().fields;
        if (direction < 0) {
            std::ranges::reverse(fields);
        }

        for (const std::size_t number : fields) {
            const std::uint64_t pos = each.block->fields[number].field.pos;
            bool isFurther = line != current || direction > 0;
            if (from != nullptr && each.block->id == current_->block) {
                isFurther = direction > 0 ? pos > from->field.pos : pos < from->field.pos;
            }
            if (isFurther) {
                choose({each.block->id, pos, true});
                return;
            }
        }
    }
}

/// Within one row of a long field. Returns false at its ends, and elsewhere.
bool ByteRowsView::stepByte(int direction)
{
    if (dragged_ || !selectedBytes()) {
        return false;
    }
    const std::uint64_t pos = direction > 0 ? current_->pos + 1 : current_->pos - 1;
    const bool isInRow = lines_[static_cast<std::size_t>(lineOf(current_))].bytes().shows(pos);
    if (isInRow) {
        choose({current_->block, pos});
    }
    return isInRow;
}

void ByteRowsView::setOpen(const core::ByteBlock& block, bool isOpen, Arrival arrival)
{
    if (block.canOpen && block.isOpen != isOpen) {
        folding_.isOpen[block.id] = isOpen;
        std::erase_if(folding_.openFolds, [&block](const core::BytePlace& place) { return block.holds(place); });
        ask(block.id.place, arrival);
    }
}

void ByteRowsView::showHiddenBytes(const ByteLine& line)
{
    const core::ByteBlock& block = *line.block;
    const core::ByteRow& row = line.bytes();
    if (!block.isOpen) {
        setOpen(block, true);
    } else if (row.hidden > 0) {
        // By its middle, because its edges move when the length of the rows changes.
        folding_.openFolds.insert(block.placeOf(row.pos + row.hidden / 2));
        askAroundTop();
    }
}

void ByteRowsView::unfoldCurrent()
{
    if (const int line = lineOf(current_); line >= 0) {
        showHiddenBytes(lines_[static_cast<std::size_t>(line)]);
    }
}

/// From a folded block, Left leads to the header of its batch, as it leads to the parent in a tree.
void ByteRowsView::foldCurrent()
{
    const core::ByteBlock* const block = currentBlock();
    if (block == nullptr) {
        return;
    }
    if (block->isOpen) {
        choose({block->id, block->pos});
        setOpen(*block, false);
        return;
    }

    for (int line = lineOf(current_) - 1; line >= 0; --line) {
        const ByteLine& earlier = lines_[static_cast<std::size_t>(line)];
        if (earlier.block->unit == block->unit && earlier.block->id.kind == core::BlockKind::Batch &&
            earlier.isFirst()) {
            chooseLine(line);
            return;
        }
    }
}

void ByteRowsView::toggleCurrentBatch()
{
    const core::ByteBlock* const block = currentBlock();
    if (block == nullptr) {
        return;
    }
    const core::BytePlace unit{block->id.place.segment, block->unit};
    if (folding_.openUnits.erase(unit) == 0) {
        folding_.openUnits.insert(unit);
    }

    // What was opened or folded by itself follows its batch again.
    for (const core::ByteBlock& each : rows_->blocks) {
        if (each.unit == unit.pos && each.id.place.segment == unit.segment) {
            folding_.isOpen.erase(each.id);
        }
    }

    // The records above the current one can unfold into more rows than are read around the top line.
    ask(block->id.place, Arrival::ShowCurrent);
}

void ByteRowsView::explainCurrent()
{
    const core::ByteBlock* const block = currentBlock();
    if (block == nullptr) {
        return;
    }
    if (block->overwritten && block->overwritten->kind == core::WrongBytes::Kind::Copy) {
        emit sourceWanted(*block->overwritten);
        return;
    }
    if (lines_[static_cast<std::size_t>(lineOf(current_))].bytes().kind == core::RowKind::Fold) {
        unfoldCurrent();
        return;
    }
    if (block->fields.empty()) {
        setOpen(*block, !block->isOpen);
        return;
    }

    explains_ = !explanation_;
    choose({block->id, current_->pos, true});
    setOpen(*block, true);
}

bool ByteRowsView::event(QEvent* event)
{
    // Escape is also the window's key for stopping work.
    if (event->type() == QEvent::ShortcutOverride && explanation_ &&
        static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) {
        event->accept();
        return true;
    }
    return QAbstractScrollArea::event(event);
}

void ByteRowsView::keyPressEvent(QKeyEvent* event)
{
    const int current = lineOf(current_);
    const auto step = [&](int rows) { chooseLine(current < 0 ? top_ : reachableLine(current, current + rows)); };
    if ((event->modifiers() & (Qt::AltModifier | Qt::MetaModifier)) != 0) {
        event->ignore();
        return;
    }

    const bool byField = event->modifiers().testFlag(Qt::ControlModifier);
    switch (event->key()) {
    case Qt::Key_Up:
        step(-1);
        break;
    case Qt::Key_Down:
        step(1);
        break;
    case Qt::Key_PageUp:
        step(-rowsInView());
        break;
    case Qt::Key_PageDown:
        step(rowsInView());
        break;
    case Qt::Key_Home:
        goToEnd(-1);
        break;
    case Qt::Key_End:
        goToEnd(1);
        break;
    case Qt::Key_Right:
        if (byField) {
            stepField(1);
        } else if (!stepByte(1)) {
            unfoldCurrent();
        }
        break;
    case Qt::Key_Left:
        if (byField) {
            stepField(-1);
        } else if (!stepByte(-1)) {
            foldCurrent();
        }
        break;
    case Qt::Key_Asterisk:
        toggleCurrentBatch();
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        explainCurrent();
        break;
    case Qt::Key_Escape:
        event->setAccepted(std::exchange(explains_, false));
        updateExplanation();
        scrollTo(top_);
        break;
    default:
        event->ignore();
    }
}

void ByteRowsView::mousePressEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const int number = lineAt(point.y());
    const bool opensMenuOfDragged = dragged_ && event->button() == Qt::RightButton;
    if (number < 0 || opensMenuOfDragged) {
        return;
    }

    // Choosing can ask for rows, but they arrive only later, so the line stays valid.
    const ByteLine& line = lines_[static_cast<std::size_t>(number)];
    const core::ByteBlock& block = *line.block;
    const LineHit hit = painter_->hitAt(line, point.x());
    if (hit.field && line.longField() != nullptr) {
        choose({block.id, painter_->positionNear(line, point.x())});
    } else if (hit.field) {
        choose({block.id, std::max(block.fields[*hit.field].field.pos, line.bytes().pos), true});
    } else {
        chooseLine(number);
    }

    if (event->button() != Qt::LeftButton) {
        return;
    }
    if (hit.part == LineHit::Part::FoldMark) {
        setOpen(block, !block.isOpen, Arrival::UnderPointer);
    } else if (hit.part == LineHit::Part::HiddenCount) {
        showHiddenBytes(line);
    } else if (hit.part == LineHit::Part::Link) {
        emit sourceWanted(*block.overwritten);
    } else if (hit.field && painter_->isOnBytes(line, point.x())) {
        dragStart_ = painter_->positionNear(line, point.x());
    }
}

void ByteRowsView::mouseDoubleClickEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const int number = lineAt(point.y());
    if (number < 0 || number != lineOf(current_) || event->button() != Qt::LeftButton) {
        mousePressEvent(event);
        return;
    }

    const ByteLine& line = lines_[static_cast<std::size_t>(number)];
    const LineHit hit = painter_->hitAt(line, point.x());
    if (hit.field) {
        mousePressEvent(event);
        explainCurrent();
    } else if (hit.part == LineHit::Part::Row && line.longField() == nullptr) {
        setOpen(*line.block, !line.block->isOpen, Arrival::UnderPointer);
    }
}

void ByteRowsView::mouseMoveEvent(QMouseEvent* event)
{
    if (dragStart_ && event->buttons().testFlag(Qt::LeftButton)) {
        dragTo(event->position().toPoint());
    } else {
        hoverAt(event->position().toPoint());
    }
}

void ByteRowsView::mouseReleaseEvent(QMouseEvent* /*event*/)
{
    dragStart_.reset();
}

/// Positions count in one file, or in the decompressed records of one batch.
bool ByteRowsView::countsLikeCurrent(const core::ByteBlock& block) const
{
    const core::BytePlace& own = block.id.place;
    const core::BytePlace* const current = current_ ? &current_->block.place : nullptr;
    return current != nullptr && own.segment == current->segment &&
           own.inner.has_value() == current->inner.has_value() && (!own.inner || own.pos == current->pos);
}

void ByteRowsView::dragTo(const QPoint& point)
{
    // Beyond an edge the rows scroll, as long as those in which the drag began are held.
    const int top = rectOfLine(top_).top();
    const int y = std::max(top, std::min(point.y(), viewport()->height() - 1));
    const int step = point.y() < y ? -1 : 1;
    if (y != point.y() && std::abs(top_ + step - lineOf(current_)) < 2 * rowsInView()) {
        scrollByRows(step);
    }
    const int number = lineAt(y);
    const ByteLine* const line = number >= 0 ? &lines_[static_cast<std::size_t>(number)] : nullptr;
    if (line == nullptr || line->block->length == 0 || !countsLikeCurrent(*line->block)) {
        return;
    }

    const std::uint64_t pos = painter_->positionNear(*line, point.x());
    const core::ByteSpan span{std::min(pos, *dragStart_), std::max(pos, *dragStart_) + 1};
    if (dragged_ ? span.from != dragged_->from || span.to != dragged_->to : pos != *dragStart_) {
        dragged_ = span;
        current_->isField = false;
        hovered_.reset();
        updateExplanation();
        viewport()->update();
        emit currentChanged();
    }
}

bool ByteRowsView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave) {
        hoverAt(std::nullopt);
    }
    return QAbstractScrollArea::viewportEvent(event);
}

void ByteRowsView::hoverAt(const std::optional<QPoint>& point)
{
    std::optional<Spot> spot;
    LineHit hit;
    if (const int number = point ? lineAt(point->y()) : -1; number >= 0) {
        const ByteLine& line = lines_[static_cast<std::size_t>(number)];
        hit = painter_->hitAt(line, point->x());
        if (hit.field) {
            spot = Spot{line.block->id, line.block->fields[*hit.field].field.pos, true};
        }
    }

    const bool isControl = hit.part != LineHit::Part::Row && hit.part != LineHit::Part::Field;
    viewport()->setCursor(isControl ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (std::exchange(hovered_, spot) != spot) {
        viewport()->update();
    }
}

void ByteRowsView::wheelEvent(QWheelEvent* event)
{
    // A touchpad sends many small angles.
    wheelRest_ -= event->angleDelta().y();
    scrollByRows(wheelRest_ / kWheelAnglePerRow);
    wheelRest_ %= kWheelAnglePerRow;
    hoverAt(event->position().toPoint());
}

QString ByteRowsView::toolTipAt(const QPoint& point) const
{
    const int number = lineAt(point.y());
    if (number < 0) {
        return {};
    }
    const ByteLine& line = lines_[static_cast<std::size_t>(number)];
    const core::ByteBlock& block = *line.block;
    const LineHit hit = painter_->hitAt(line, point.x());
    if (hit.part == LineHit::Part::HiddenCount) {
        return tr("Show more bytes (Right)");
    }

    // A narrow window cuts the words of a row.
    QStringList lines;
    if (hit.field) {
        const core::ByteField& field = block.fields[*hit.field];
        lines << chipName(field) + u' ' + chipValue(block, field) << localized(field.field.note)
              << tr("position %1, length %2").arg(formatCount(field.field.pos), formatCount(field.field.length))
              << tr("Double-click or press Enter for an explanation.");
    } else {
        lines << localized(block.title) << ByteRowsPainter::stateText(block.state) << localized(block.headline)
              << localized(block.loss) << localized(block.note);
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

} // namespace ui
