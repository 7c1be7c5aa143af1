// The scene (core::IndexScene) is one focused index entry with its neighbours and the batches around them. A slot is
// the number of an entry in its file. A row is an entry: `batch` is where it points, and `right` is where a wrong one
// should.
//
// The replay is the broker's lookup, recorded as steps: choose the segment, search an index, scan the batches. A frame
// is one moment of it, with the numbers of the current step, of the search that is shown, and of the current
// comparison. In its result, `broker` is the record found through the indexes, and `truth` the one found by reading the
// log. The marks are the bytes of the log that findings are about.

#include "ui/indexes/index_diagram.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>

#include "core/storage/segment/txn_outcomes.h"
#include "ui/indexes/short_offset.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using IndexCell = IndexDiagram::Cell;
using Chip = IndexDiagram::Chip;

constexpr int kGutter = 70;
constexpr int kChipHeight = 22;
constexpr int kCellHeight = 34;
constexpr int kTextLine = 16;
constexpr int kBreakWidth = 26;

double widthOf(const QString& text, const QFont& font)
{
    return QFontMetricsF(font).horizontalAdvance(text) + 1;
}

const IndexCell* cellOf(const std::vector<IndexCell>& cells, const std::optional<core::BatchHeader>& batch)
{
    const auto found = std::ranges::find_if(
        cells, [&](const IndexCell& cell) { return batch && cell.batch && cell.batch->pos == batch->pos; });
    return found == cells.end() ? nullptr : &*found;
}

/// The x to which an entry points.
double targetOf(const std::vector<IndexCell>& cells, const core::IndexRow& row)
{
    if (const IndexCell* const cell = cellOf(cells, row.batch)) {
        // A position inside a batch keeps away from its edges, so that it cannot be taken for the start of a batch.
        const double part = row.position ? static_cast<double>(*row.position - row.batch->pos.value) /
                                               static_cast<double>(row.batch->size)
                                         : 0.5;
        return cell->box.left() + (part == 0 ? 0 : std::clamp(part, 0.15, 0.85)) * cell->box.width();
    }

    // The entry leads to no batch that is shown, so it points to the first cell that reaches beyond it.
    // Only an entry of the offset index has a position. The others are placed by their offset.
    const auto behind = std::ranges::find_if(cells, [&row](const IndexCell& cell) {
        return row.position ? static_cast<std::int64_t>(cell.end) > *row.position
                            : cell.batch && cell.batch->lastOffset >= row.offset;
    });
    if (behind == cells.end()) {
        return cells.back().box.right();
    }
    return behind->batch ? behind->box.left() : behind->box.center().x();
}

/// Sorts the batches by position, and adds a break wherever bytes of the log are left out. The boxes are still empty.
std::vector<IndexCell> cellsWithBreaks(std::vector<core::BatchHeader> batches, std::uint64_t logBytes)
{
    std::ranges::sort(batches, {}, &core::BatchHeader::pos);
    std::vector<IndexCell> cells;
    for (const core::BatchHeader& batch : batches) {
        const auto start = static_cast<std::uint64_t>(batch.pos.value);
        const std::uint64_t shownUpTo = cells.empty() ? 0 : cells.back().end;
        if (start > shownUpTo) {
            cells.push_back({.box = {}, .end = start});
        }
        cells.push_back({.box = {}, .batch = batch, .end = batch.end()});
    }
    if (cells.empty() || cells.back().end < logBytes) {
        cells.push_back({.box = {}, .end = logBytes});
    }
    return cells;
}

/// Pushes chips to the right until none overlap, and then back to the left as far as the lane requires.
void spreadChips(std::vector<Chip>& chips, const QRectF& lane, double gap)
{
    double edge = lane.left();
    for (Chip& chip : chips) {
        chip.box.moveLeft(std::max(edge, chip.box.left()));
        edge = chip.box.right() + gap;
    }

    edge = lane.right();
    for (auto chip = chips.rbegin(); chip != chips.rend(); ++chip) {
        chip->box.moveRight(std::min(edge, chip->box.right()));
        edge = chip->box.left() - gap;
    }
}

/// The first that fits: the entry's number with its key, its number, or an arrow to where the search goes on.
QString comparisonText(const core::LookupStep& step, const core::LookupStep::Slot& slot, double room)
{
    QString name = u'#' + formatCount(slot.slot);
    const bool isTime = step.kind == core::LookupStep::Kind::TimeIndex;
    const QString key = isTime ? formatTime(slot.key).mid(11, 8) : formatOffset(slot.key); // a time as HH:mm:ss
    QString whole = name + u' ' + key;
    if (widthOf(whole, smallFont()) + 8 < room) {
        return whole;
    }
    if (widthOf(name, smallFont()) + 6 < room) {
        return name;
    }
    return slot.less ? QStringLiteral("→") : QStringLiteral("←");
}

/// Three dots for the batches that are left out. As text, they would not fit in every font.
void drawBreak(QPainter& painter, const QRectF& box)
{
    const Tints tints = Tints::current();
    drawRounded(&painter, box, Qt::NoPen, tints.color(Tint::SegmentActive), 3);
    for (const double dx : {-4.0, 0.0, 4.0}) {
        painter.fillRect(QRectF(box.center() + QPointF(dx - 0.75, -0.75), QSizeF(1.5, 1.5)), tints.color(Tint::Text2));
    }
}

/// What a batch has to do with the focused entry and the lookup.
struct BatchRoles {
    bool hasWantedRecord = false;
    bool isWrongTarget = false; // a wrong entry points to it
    bool isSkipped = false;     // by the broker's scan
};

void drawBatchBox(QPainter& painter, const QRectF& box, const BatchRoles& roles)
{
    const Tints tints = Tints::current();
    QPen pen(tints.color(roles.isSkipped ? Tint::Accent : Tint::SegmentOutline), 1);
    if (roles.hasWantedRecord) {
        pen = QPen(tints.color(Tint::Accent), 2);
    } else if (roles.isWrongTarget) {
        pen = QPen(tints.foreground(Look::Wrong), 1.5);
    }

    QColor fill = tints.color(roles.isSkipped ? Tint::SegmentActive : Tint::Segment);
    if (roles.isWrongTarget) {
        fill = tints.background(Look::Wrong);
    } else if (roles.hasWantedRecord) {
        fill = tints.color(Tint::Base);
    }
    drawRounded(&painter, box.adjusted(pen.widthF() / 2 - 0.5, 0, 0.5 - pen.widthF() / 2, 0), pen, fill, 3);
}

/// "#92 24,596": the number of an entry is quieter than its value.
void drawNumbered(QPainter& painter, QRectF box, const QString& text, const QFont& font, const QColor& color)
{
    if (!text.startsWith(u'#')) {
        drawElided(&painter, box, text, font, color, Qt::AlignHCenter);
        return;
    }
    const QString value = text.section(u' ', 1);
    box.setLeft(box.center().x() - widthOf(text, font) / 2);
    drawElided(&painter, box, text.section(u' ', 0, 0), smallFont(), Tints::current().color(Tint::Text2));
    box.setLeft(box.left() + widthOf(text, font) - widthOf(value, font));
    drawElided(&painter, box, value, font, color);
}

/// `fault` is null for an entry that is right.
void drawEntryChip(QPainter& painter, const Chip& chip, const core::IndexFault* fault, bool focused, double pixelRatio)
{
    const Tints tints = Tints::current();
    const QFont font = focused ? bold(secondaryFont()) : secondaryFont();
    if (fault == nullptr) {
        const QPen pen = focused ? QPen(tints.color(Tint::Accent), 2) : QPen(tints.color(Tint::SegmentOutline));
        drawRounded(&painter, chip.box, pen, tints.field(core::FieldKind::IndexEntry), 5);
        drawNumbered(painter, chip.box, chip.text, font, tints.color(Tint::Text));
        return;
    }

    const Look look = lookOf(fault->finding.severity);
    const QColor ink = tints.foreground(look);
    drawRounded(&painter, chip.box, QPen(ink, focused ? 2 : 1), tints.background(look), 5);
    painter.drawPixmap(QPointF(chip.box.left() + 5, chip.box.center().y() - scaled(8)),
                       glyph(look, scaled(16), pixelRatio));
    drawNumbered(painter, chip.box.adjusted(scaled(20), 0, 0, 0), chip.text, font, ink);
}

void drawArrow(QPainter& painter, const QPointF& from, const QPointF& to, const QPen& pen)
{
    QPainterPath path(from);
    const double middle = (from.y() + to.y()) / 2;
    path.cubicTo(from.x(), middle + 4, to.x(), middle - 10, to.x(), to.y() - 7);
    painter.strokePath(path, pen);
    painter.setPen(QPen(pen.color(), 1.2));
    painter.setBrush(pen.style() == Qt::SolidLine ? pen.color() : Tints::current().color(Tint::Base));
    painter.drawPolygon(QPolygonF({to + QPointF(0, -1), to + QPointF(-3.5, -8), to + QPointF(3.5, -8)}));
}

/// A number in a circle, and words after it. Words that would reach beyond `right` go before the circle.
void drawStep(QPainter& painter, QPointF centre, int number, const QString& words, const QColor& color, double right)
{
    const double radius = scaled(8);
    const double width = widthOf(words, bold(smallFont()));
    const bool after = centre.x() + radius + 4 + width <= right;
    const QRectF circle(centre - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius));
    const QRectF label(after ? circle.right() + 4 : circle.left() - 4 - width, circle.top() + 1, width,
                       circle.height() - 2);
    const Tints tints = Tints::current();
    painter.fillRect(label, tints.color(Tint::Base));
    drawRounded(&painter, circle, Qt::NoPen, color, radius);
    drawElided(&painter, circle, QString::number(number), bold(smallFont()), tints.color(Tint::Base), Qt::AlignHCenter);
    drawElided(&painter, label, words, bold(smallFont()), color);
}

} // namespace

IndexDiagram::IndexDiagram(QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::Graphic, [this] {
        const core::IndexRow* const row = content_.scene.focused();
        return (QStringList(row == nullptr ? QString() : localized(row->effect)) + notes()).join(u' ');
    });
    setFocusPolicy(Qt::StrongFocus);
    setGround(this, Tint::Base);
    onToolTip(this, [this](const QPoint& place) {
        const std::vector<core::Offset> offsets = offsetsAt(place);
        QStringList whole;
        for (const core::Offset offset : offsets) {
            whole << formatOffset(offset.value);
        }
        return whole.join(QStringLiteral(" – "));
    });
}

QString IndexDiagram::offsetText(core::Offset offset) const
{
    const core::IndexRow* const row = content_.scene.focused();
    return shortOffset(offset, row != nullptr ? row->offset : content_.segment->base);
}

/// Of a timestamp, the time of day is enough. Beside long offsets, only a lookup needs the number of the entry.
QString IndexDiagram::chipText(const core::IndexRow& row) const
{
    const bool isTime = content_.scene.file == core::IndexFile::TimeIndex;
    const QString brief = isTime ? localized(row.values.front()).section(u' ', 1) : offsetText(row.offset);
    const QString value = brief.isEmpty() ? localized(row.values.front()) : brief;
    const bool isNumbered = content_.replay != nullptr || offsetText(row.offset) == formatOffset(row.offset.value);
    return isNumbered ? u'#' + formatCount(row.slot) + u' ' + value : value;
}

std::vector<core::Offset> IndexDiagram::offsetsAt(const QPointF& place) const
{
    const Layout layout = arranged();
    const auto hits = [&place](const auto& part) { return part.box.contains(place); };
    if (const auto entry = std::ranges::find_if(layout.entries, hits); entry != layout.entries.end()) {
        return {content_.scene.rows[entry->number].offset};
    }
    const auto cell = std::ranges::find_if(layout.cells, hits);
    if (cell == layout.cells.end() || !cell->batch) {
        return {};
    }
    if (cell->batch->baseOffset == cell->batch->lastOffset) {
        return {cell->batch->baseOffset};
    }
    return {cell->batch->baseOffset, cell->batch->lastOffset};
}

void IndexDiagram::contextMenuEvent(QContextMenuEvent* event)
{
    std::vector<core::Offset> offsets = offsetsAt(event->pos());
    if (const core::IndexRow* const row = content_.scene.focused();
        row != nullptr && event->reason() != QContextMenuEvent::Mouse) {
        offsets = {row->offset};
    }
    if (offsets.empty()) {
        event->ignore();
        return;
    }

    QMenu* const menu = newPopupMenu(this);
    for (const core::Offset offset : offsets) {
        menu->addAction(tr("Copy Offset %1").arg(formatOffset(offset.value)), this,
                        [offset] { copyText(QString::number(offset.value)); });
    }
    menu->popup(event->globalPos());
}

void IndexDiagram::setContent(Content content)
{
    content_ = std::move(content);
    update();
}

const core::LookupStep* IndexDiagram::search() const
{
    const auto step = content_.replay == nullptr ? std::nullopt : content_.replay->frames.at(content_.frame).search;
    return step ? &content_.replay->result.steps.at(*step) : nullptr;
}

/// The scan of batches that follows the search, once the replay has come to it.
const core::LookupStep* IndexDiagram::scan() const
{
    const core::LookupStep* step = search();
    if (step == nullptr) {
        return nullptr;
    }
    const core::LookupStep* const reached =
        &content_.replay->result.steps.at(content_.replay->frames[content_.frame].step);
    while (step != reached && step->kind != core::LookupStep::Kind::Batches) {
        ++step;
    }
    return step->kind == core::LookupStep::Kind::Batches ? step : nullptr;
}

/// The record that the lookup should find, if it is in this segment and the scan is over.
std::optional<core::RecordPlace> IndexDiagram::wanted() const
{
    if (scan() == nullptr) {
        return std::nullopt;
    }
    const core::LookupResult& result = content_.replay->result;
    // `truth` is what reading the log without its indexes finds. Until that is known, the broker's answer stands in.
    const std::optional<core::RecordPlace>& place = result.truth ? result.truth : result.broker;
    return place && place->segment == content_.segment->base ? place : std::nullopt;
}

const core::IndexFault* IndexDiagram::faultOf(const core::IndexRow& row) const
{
    const core::IndexFault* const fault = content_.segment->of(content_.scene.file).faultOf(row.slot);
    return fault != nullptr && fault->isWrong() ? fault : nullptr;
}

QStringList IndexDiagram::notes() const
{
    const core::LookupStep* const scanned = scan();
    if (scanned == nullptr) {
        return {};
    }
    QStringList notes{scanNote(*scanned)};
    if (const std::optional<core::RecordPlace> place = wanted()) {
        notes << recordNote(*place);
    }
    return notes;
}

/// Step 2: what the scan meets, when it starts where the focused entry points.
QString IndexDiagram::scanNote(const core::LookupStep& scanned) const
{
    if (const core::IndexRow* const row = content_.scene.focused()) {
        if (!row->batch) {
            return tr("finds no batch");
        }
        if (row->position && row->batch->pos.value != *row->position) {
            return tr("lands inside");
        }
        // `indexWrong`: because of the index, the broker finds another record than reading the log does.
        if (faultOf(*row) != nullptr && content_.replay->result.indexWrong) {
            return tr("starts too late");
        }
    }
    return tr("skips %Ln batch(es)", nullptr, pluralCount(scanned.passedCount));
}

/// Step 3: whether the broker finds the wanted record.
QString IndexDiagram::recordNote(const core::RecordPlace& place) const
{
    const std::optional<core::RecordPlace>& found = content_.replay->result.broker;
    const QString offset = formatOffset(place.offset.value);
    QString note;
    if (!found) {
        note = tr("%1 is not reached").arg(offset);
    } else if (*found == place) {
        note = tr("%1 is here").arg(offset);
    } else {
        note = tr("%1 is not reached; the broker returns %2").arg(offset, formatOffset(found->offset.value));
    }

    // The transaction is mentioned only if it may keep the record from read_committed consumers.
    const core::TxnOutcome outcome = content_.replay->outcome;
    if (outcome == core::TxnOutcome::None || outcome == core::TxnOutcome::Committed) {
        return note;
    }
    return tr("%1; transaction %2").arg(note, localized(core::outcomeText(outcome)));
}

/// As many of the batches as fit, with a break wherever others are left out.
std::vector<IndexCell> IndexDiagram::cells(std::vector<core::BatchHeader> batches, const QRectF& lane) const
{
    const core::IndexScene& scene = content_.scene;
    double least = scaled(60);
    for (const core::BatchHeader& batch : scene.batches) {
        least = std::max(least, widthOf(tr("to %1").arg(offsetText(batch.lastOffset)), smallFont()) + 10);
    }

    // The scene lists the more important batches first, so the last one is dropped until the rest fit.
    for (;; batches.pop_back()) {
        std::vector<IndexCell> cells = cellsWithBreaks(batches, scene.logBytes);
        const std::size_t breaks = cells.size() - batches.size();
        const double room = lane.width() - static_cast<double>(breaks) * scaled(kBreakWidth);
        const double each = std::min(2 * least, room / static_cast<double>(std::max<std::size_t>(1, batches.size())));
        if (each >= least || batches.size() <= 1) {
            double left = lane.left();
            for (IndexCell& cell : cells) {
                cell.box = {left, lane.top(), cell.batch ? each : scaled(kBreakWidth), lane.height()};
                left = cell.box.right();
            }
            return cells;
        }
    }
}

/// Puts each entry above the batch that it should point to, as far as its neighbours allow.
std::vector<Chip> IndexDiagram::entries(const std::vector<IndexCell>& cells, const QRectF& lane) const
{
    const core::IndexScene& scene = content_.scene;
    const double gap = scaled(content_.replay != nullptr ? 24 : 6); // for the number of a lookup's step

    // The focused entry always gets a chip, and another one only if its batch is shown.
    std::vector<Chip> chips;
    double needed = 0;
    for (std::size_t i = 0; i < scene.rows.size(); ++i) {
        const core::IndexRow& row = scene.rows[i];
        if (row.slot == scene.slot || cellOf(cells, row.batch) != nullptr) {
            const QString text = chipText(row);
            QRectF box(0, lane.top(), widthOf(text, bold(secondaryFont())) + scaled(faultOf(row) != nullptr ? 30 : 10),
                       lane.height());
            // `row.right` is the correct batch of a wrong entry, and has nothing to do with the right-hand side.
            const IndexCell* const right = cellOf(cells, row.right);
            box.moveLeft((right != nullptr ? right->box.left() : targetOf(cells, row)) - box.width() / 2);
            chips.push_back({box, i, text});
            needed += box.width() + gap;
        }
    }

    // If the lane is too narrow, drop the entries that are farthest from the focused one.
    const auto distance = [&](const Chip& chip) {
        return std::abs(static_cast<std::int64_t>(scene.rows[chip.number].slot - scene.slot.value_or(0)));
    };
    while (chips.size() > 1 && needed > lane.width()) {
        const auto farthest = std::ranges::max_element(chips, {}, distance);
        needed -= farthest->box.width() + gap;
        chips.erase(farthest);
    }

    spreadChips(chips, lane, gap);
    return chips;
}

std::vector<Chip> IndexDiagram::comparisons(const QRectF& lane) const
{
    std::vector<Chip> chips;
    const core::LookupStep* const step = search();
    const std::size_t count = step == nullptr ? 0 : step->slots.size();
    const double each =
        std::min<double>(scaled(110), lane.width() / static_cast<double>(std::max<std::size_t>(1, count)));
    chips.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        const QRectF box(lane.left() + static_cast<double>(i) * each, lane.top(), each - 4, lane.height());
        chips.push_back({.box = box, .number = i, .text = comparisonText(*step, step->slots[i], each)});
    }
    return chips;
}

/// Whether the batch is drawn without the entry that points to it, and nothing else that is drawn needs it.
bool IndexDiagram::lacksItsEntry(const core::BatchHeader& batch, const Layout& layout) const
{
    const std::vector<core::IndexRow>& rows = content_.scene.rows;
    const auto isSame = [&batch](const std::optional<core::BatchHeader>& other) {
        return other && other->pos == batch.pos;
    };
    const bool isIndexed = std::ranges::any_of(rows, isSame, &core::IndexRow::batch);
    const bool hasChip = std::ranges::any_of(layout.entries, [&](const Chip& chip) {
        return isSame(rows[chip.number].batch) || isSame(rows[chip.number].right);
    });
    const std::optional<core::RecordPlace> record = wanted();
    return cellOf(layout.cells, batch) != nullptr && isIndexed && !hasChip && !(record && isSame(record->batch));
}

IndexDiagram::Layout IndexDiagram::arranged() const
{
    if (content_.segment == nullptr) {
        return {};
    }
    const bool searches = search() != nullptr && !search()->slots.empty();
    QRectF lane(scaled(kGutter), scaled(6), width() - scaled(kGutter) - 12, scaled(kChipHeight));
    Layout layout;
    layout.comparisons = comparisons(lane);
    const int linesBelow = content_.replay != nullptr ? 2 : 1; // the positions, and the last step of a lookup
    const QRectF logLane(lane.left(), height() - scaled(kCellHeight + linesBelow * kTextLine + 6), lane.width(),
                         scaled(kCellHeight));

    // Entries are wider than batches. A batch whose entry finds no room is left out too, or it would look unindexed.
    std::vector<core::BatchHeader> batches = content_.scene.batches;
    for (bool isSettled = false; !isSettled;) {
        layout.cells = cells(batches, logLane);
        layout.entries = entries(layout.cells, lane.translated(0, scaled(searches ? kChipHeight + 6 : 1)));
        isSettled = std::erase_if(batches, [&](const auto& batch) { return lacksItsEntry(batch, layout); }) == 0;
    }
    return layout;
}

QRectF IndexDiagram::corruptPartOf(const Cell& cell, std::uint64_t start) const
{
    // A mark that is not exact covers whole batches or a corrupt region, rather than a single field.
    const auto isCorruptAt = [&](std::uint64_t pos) {
        const FileMark* const marked = pos >= start && pos < cell.end ? markAt(content_.marks, pos, 1) : nullptr;
        return marked != nullptr && !marked->mark.isExact();
    };
    const core::IndexRow* const row = content_.scene.focused();
    const bool isPointedAt = row != nullptr && row->position && isCorruptAt(static_cast<std::uint64_t>(*row->position));
    const bool startsCorrupt = isCorruptAt(start);
    const bool endsCorrupt = isCorruptAt(cell.end - 1);
    if (isPointedAt || (startsCorrupt && endsCorrupt)) {
        return cell.box;
    }

    const double half = cell.box.width() / 2;
    if (startsCorrupt && start > 0) {
        return cell.box.adjusted(0, 0, -half, 0);
    }
    return endsCorrupt && cell.end < content_.scene.logBytes ? cell.box.adjusted(half, 0, 0, 0) : QRectF();
}

void IndexDiagram::drawCells(QPainter& painter, const Layout& layout) const
{
    const core::IndexRow* const row = content_.scene.focused();
    const IndexCell* const wrongTarget =
        row != nullptr && faultOf(*row) != nullptr ? cellOf(layout.cells, row->batch) : nullptr;
    const IndexCell* const goal = wanted() ? cellOf(layout.cells, wanted()->batch) : nullptr;

    std::uint64_t start = 0;
    for (const IndexCell& cell : layout.cells) {
        const QRectF box = cell.box.adjusted(0.5, 0.5, -0.5, -0.5);
        const std::uint64_t pos = std::exchange(start, cell.end);
        const FileMark* const marked = markAt(content_.marks, pos, cell.end - std::min(pos, cell.end));
        if (!cell.batch) {
            drawBreak(painter, box);
            if (const QRectF corrupt = corruptPartOf(cell, pos); !corrupt.isNull()) {
                paintHarm(painter, corrupt, core::Harm::Corrupt);
            }
            continue;
        }

        const bool isSkipped =
            scan() != nullptr && std::ranges::count(scan()->passed, cell.batch->pos, &core::BatchHeader::pos) > 0;
        drawBatchBox(painter, box,
                     {.hasWantedRecord = &cell == goal, .isWrongTarget = &cell == wrongTarget, .isSkipped = isSkipped});
        if (marked != nullptr) {
            paintHarm(painter, QRectF(box.left(), box.bottom() - scaled(5), box.width(), scaled(5)),
                      core::Harm::Corrupt);
            painter.drawPixmap(box.topRight() - QPointF(scaled(12), scaled(7)),
                               glyph(marked->look, scaled(14), devicePixelRatioF()));
        }
        drawBatchLabel(painter, box, *cell.batch);
    }
}

void IndexDiagram::drawBatchLabel(QPainter& painter, const QRectF& box, const core::BatchHeader& batch) const
{
    const Tints tints = Tints::current();
    const bool single = batch.baseOffset == batch.lastOffset;
    drawElided(&painter, box.translated(0, single ? 0 : -scaled(7)), offsetText(batch.baseOffset), bold(smallFont()),
               tints.color(Tint::Text), Qt::AlignHCenter);
    drawElided(&painter, box.translated(0, scaled(7)),
               single ? QString() : tr("to %1").arg(offsetText(batch.lastOffset)), smallFont(),
               tints.color(Tint::Text2), Qt::AlignHCenter);
}

void IndexDiagram::drawEntries(QPainter& painter, const Layout& layout) const
{
    const Tints tints = Tints::current();
    const QRectF log = layout.cells.front().box;

    // A position is written below the log, unless it would cover an earlier one. Only the green one, which says what a
    // wrong entry should be, steps aside instead.
    std::vector<QRectF> taken;
    const auto drawPosition = [&](double x, const QString& text, const QFont& font, const QColor& color) {
        QRectF box(0, log.bottom() + 3, widthOf(text, font) + 6, scaled(kTextLine));
        box.moveLeft(std::clamp(x - box.width() / 2, (scaled(kGutter) - 4.0),
                                std::max((scaled(kGutter) - 4.0), width() - box.width())));
        if (taken.size() == 1 && taken.front().intersects(box) && color == tints.foreground(Look::Ok)) {
            if (x < taken.front().center().x()) {
                box.moveRight(taken.front().left());
            } else {
                box.moveLeft(taken.front().right());
            }
        }
        if (std::ranges::none_of(taken, [&box](const QRectF& other) { return other.intersects(box); })) {
            painter.fillRect(QRectF(x - 0.5, log.bottom(), 1, 4), tints.color(Tint::LineStrong));
            drawElided(&painter, box, text, font, color, Qt::AlignHCenter);
            taken.push_back(box);
        }
    };

    // If no entry applies, the broker reads from the start of the file.
    if (!content_.scene.slot && content_.scene.file == core::IndexFile::OffsetIndex) {
        drawPosition(log.left(), formatCount(0), smallFont(), tints.color(Tint::Text2));
    }

    std::vector<Chip> chips = layout.entries; // the focused one first, so that its positions are written
    std::stable_partition(chips.begin(), chips.end(), [this](const Chip& chip) {
        return content_.scene.rows[chip.number].slot == content_.scene.slot;
    });
    for (const Chip& chip : chips) {
        const core::IndexRow& row = content_.scene.rows[chip.number];
        const bool focused = row.slot == content_.scene.slot;
        const core::IndexFault* const fault = faultOf(row);
        const QColor ink =
            fault != nullptr ? tints.foreground(lookOf(fault->finding.severity)) : tints.color(Tint::Accent);

        const double x = targetOf(layout.cells, row);
        const double margin = row.right ? chip.box.width() / 3 : 6;
        const double foot = std::clamp(x, chip.box.left() + margin, chip.box.right() - margin);
        drawArrow(painter, {foot, chip.box.bottom()}, {x, log.top()}, QPen(ink, focused ? 2 : 1.2));
        const QString target = row.position ? formatCount(*row.position) : formatOffset(row.offset.value);
        if (focused) {
            drawPosition(x, target, bold(smallFont()), ink);
        } else {
            drawPosition(x, target, smallFont(), tints.color(Tint::Text2));
        }

        // A dashed arrow shows where the focused entry should point, if that is another batch.
        if (const IndexCell* const right = focused ? cellOf(layout.cells, row.right) : nullptr) {
            const QColor green = tints.foreground(Look::Ok);
            const double due = right->box.left();
            drawArrow(painter, {chip.box.center().x(), chip.box.bottom()}, {due, log.top()},
                      QPen(green, 1.3, Qt::DashLine));
            drawPosition(due, formatCount(right->batch->pos.value), smallFont(), green);
            const double room = widthOf(tr("should point here"), smallFont());
            drawElided(&painter,
                       {x > due && due - room > 8 ? due - room - 8 : due + 8, log.top() - scaled(24), room,
                        1.0 * scaled(kTextLine)},
                       tr("should point here"), smallFont(), green);
        }

        drawEntryChip(painter, chip, fault, focused, devicePixelRatioF());
    }
}

/// Under each comparison, a bar shows the entries that are left after it.
void IndexDiagram::drawSearch(QPainter& painter, const Layout& layout) const
{
    const Tints tints = Tints::current();
    const std::optional<std::size_t> current = content_.replay->frames[content_.frame].comparison;
    const auto all =
        static_cast<double>(std::max(content_.segment->of(content_.scene.file).entries,
                                     std::ranges::max(search()->slots, {}, &core::LookupStep::Slot::slot).slot + 1));

    // The entries that are left, as shares of the whole index.
    double low = 0;
    double high = 1;
    for (const Chip& chip : layout.comparisons) {
        const core::LookupStep::Slot& slot = search()->slots[chip.number];
        const double compared = static_cast<double>(slot.slot) / all;
        if (slot.less) {
            low = compared;
        } else {
            high = compared;
        }

        // The comparisons after the current one are empty boxes. When the search is over, none is current.
        const bool done = chip.number <= current.value_or(SIZE_MAX);
        const QRectF frame = chip.box.adjusted(0.5, 0.5, -0.5, -0.5);
        if (chip.number == current) {
            drawRounded(&painter, frame, QPen(tints.color(Tint::Accent), 1), tints.color(Tint::Selected), 3);
        } else {
            drawRounded(&painter, frame, QPen(tints.color(Tint::Line), 1),
                        tints.color(done ? Tint::Alternate : Tint::Base), 3);
        }
        if (done) {
            const QRectF track(chip.box.left() + 3, chip.box.bottom() - 5, chip.box.width() - 6, 3);
            painter.fillRect(track, tints.color(Tint::Line));
            painter.fillRect(QRectF(track.left() + low * (track.width() - 2), track.top(),
                                    2 + std::max(0.0, high - low) * (track.width() - 2), 3),
                             tints.color(Tint::Accent));
            drawNumbered(painter, chip.box.adjusted(0, 0, 0, -4), chip.text, smallFont(), tints.color(Tint::Text));
        }
    }
}

void IndexDiagram::drawNotes(QPainter& painter, const Layout& layout) const
{
    const Tints tints = Tints::current();
    const core::IndexRow* const row = content_.scene.focused();
    const QColor ink =
        row != nullptr && faultOf(*row) != nullptr ? tints.foreground(Look::Wrong) : tints.color(Tint::Accent);
    const QRectF log = layout.cells.front().box;

    // Step 1 is at the entry that the search has found, once the search is over.
    for (const Chip& chip : layout.entries) {
        if (&content_.scene.rows[chip.number] == row && !content_.replay->frames[content_.frame].comparison) {
            drawStep(painter, {chip.box.left() - scaled(12), chip.box.center().y()}, 1, {}, ink, width());
        }
    }

    // Step 2 is at the start of the scan. It goes to the left if the dashed arrow of a wrong entry is on the right.
    const QStringList said = notes();
    if (!said.isEmpty()) {
        const double start = row != nullptr ? targetOf(layout.cells, *row) : log.left() - scaled(8);
        const IndexCell* const right = row != nullptr ? cellOf(layout.cells, row->right) : nullptr;
        const bool before = right != nullptr && right->box.left() > start && start > width() / 4.0;
        const QPointF centre(start + scaled(before ? -16 : 16), log.top() - scaled(14));
        drawStep(painter, centre, 2, said[0], ink, before ? 0 : width());
    }

    // Step 3 is below the batch with the wanted record.
    if (const IndexCell* const goal = said.size() > 1 ? cellOf(layout.cells, wanted()->batch) : nullptr) {
        const QPointF foot(goal->box.center().x(), log.bottom() + scaled(kTextLine + 10));
        painter.fillRect(QRectF(foot.x() - 0.5, log.bottom(), 1, foot.y() - log.bottom()), tints.color(Tint::Accent));
        drawStep(painter, foot, 3, said[1], tints.color(Tint::Accent), width());
    }
}

void IndexDiagram::paintEvent(QPaintEvent*)
{
    const Layout layout = arranged();
    if (layout.cells.empty()) {
        return;
    }
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    // The names of the rows, and the line on which the entries stand.
    const auto name = [&](double middle, const QString& text) {
        drawElided(&painter, {12, middle - 10, scaled(kGutter) - 12.0, 20}, text, bold(smallFont()),
                   tints.color(Tint::Text2));
    };
    const QRectF log = layout.cells.front().box;
    const double indexLine =
        layout.entries.empty() ? scaled(7 + kChipHeight / 2) : layout.entries.front().box.center().y();
    name(indexLine, tr("Index"));
    name(log.center().y(), tr("Log"));
    name(log.bottom() + 3 + scaled(kTextLine / 2),
         content_.scene.file == core::IndexFile::OffsetIndex ? tr("Position") : tr("Offset"));
    if (layout.entries.empty()) {
        drawElided(&painter, {log.left(), indexLine - 10, width() - log.left(), 20},
                   content_.segment->of(content_.scene.file).exists ? tr("No entry here") : tr("No file"),
                   secondaryFont(), tints.color(Tint::Text2));
    } else {
        painter.fillRect(QRectF(log.left(), indexLine - 1, width() - log.left() - 12, 2), tints.color(Tint::Line));
    }

    drawCells(painter, layout);
    drawEntries(painter, layout);
    if (!layout.comparisons.empty()) {
        name(layout.comparisons.front().box.center().y(), tr("Search"));
        drawSearch(painter, layout);
    }
    if (search() != nullptr) {
        drawNotes(painter, layout);
    }
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        drawFocus(&painter, rect(), false);
    }
}

void IndexDiagram::mousePressEvent(QMouseEvent* event)
{
    const Layout layout = arranged();
    const auto hits = [event](const auto& part) { return part.box.contains(event->position()); };
    if (const auto entry = std::ranges::find_if(layout.entries, hits); entry != layout.entries.end()) {
        emit entryChosen(content_.scene.rows[entry->number].slot);
    } else if (const auto chip = std::ranges::find_if(layout.comparisons, hits); chip != layout.comparisons.end()) {
        emit comparisonChosen(chip->number);
    } else if (const auto cell = std::ranges::find_if(layout.cells, hits); cell != layout.cells.end() && cell->batch) {
        emit batchChosen(*cell->batch);
    }
}

void IndexDiagram::keyPressEvent(QKeyEvent* event)
{
    const core::IndexScene& scene = content_.scene;
    const core::IndexRow* const row = scene.focused();
    std::size_t next = 0;
    if (row != nullptr) {
        // Left of slot 0 this wraps around to a slot that no row has, so the key is ignored below.
        next = event->key() == Qt::Key_Left ? row->slot - 1 : row->slot + 1;
    }

    if ((event->key() == Qt::Key_Left || event->key() == Qt::Key_Right) &&
        std::ranges::count(scene.rows, next, &core::IndexRow::slot) > 0) {
        emit entryChosen(next);
    } else if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && row != nullptr && row->batch) {
        emit batchChosen(core::BatchHeader(*row->batch));
    } else {
        event->ignore();
    }
}

} // namespace ui
