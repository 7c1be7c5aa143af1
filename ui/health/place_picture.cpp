// A finding is one result of the check, and a place is one spot in a file where it occurs. The place's core::Mark is
// the range of bytes at fault. Where known, the mark also has the `field` of Kafka's format, its `stored` value and its
// `right` (correct) value, or the `flippedBit`. An exact mark covers at most one field or entry, not whole batches.
//
// The form of a place says what its cells are: Fields of a batch, Entries of an index, or Lines of text.
// A cell of a long field has only a few of its bytes, which begin at `from`.

#include "ui/health/place_picture.h"

#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

#include "ui/document/file_marks.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using PlaceForm = core::MarkedPlace::Form;

constexpr int kByteWidth = 38;
constexpr int kNarrowByteWidth = 26;
constexpr int kCharacterWidth = 11;
constexpr int kByteHeight = 32;
constexpr int kCaptionHeight = 22;
constexpr int kCellGap = 3;
constexpr int kCaptionGap = 8;
constexpr int kAbsenceLineHeight = 20;
constexpr int kPictureMargin = 10;
constexpr int kReadingHeight = 25;
constexpr int kCalloutTitle = 26;
constexpr int kCalloutTip = 12;
constexpr int kBytesPerRow = 23; // a batch header takes three rows

QFont zoomed(QFont font, double zoom)
{
    font.setPixelSize(std::max(scaled(10), static_cast<int>(std::lround(QFontInfo(font).pixelSize() * zoom))));
    return font;
}

QFont digitFont(double zoom)
{
    return zoomed(fixedFont(), zoom * 1.15);
}

QFont captionFont(double zoom)
{
    return zoomed(smallFont(), std::max(1.0, zoom));
}

double advanceOf(const QString& text, const QFont& font)
{
    return QFontMetricsF(font).horizontalAdvance(text) + 1;
}

QString hexOf(std::span<const std::byte> bytes)
{
    return payloadText(bytes, PayloadForm::Hex);
}

std::vector<std::byte> bigEndian(std::int64_t value, std::uint64_t length)
{
    std::vector<std::byte> bytes(length);
    for (auto each = bytes.rbegin(); each != bytes.rend(); ++each, value >>= 8) {
        *each = static_cast<std::byte>(value & 0xFF);
    }
    return bytes;
}

bool isCutBefore(const core::PlaceCell& cell)
{
    return cell.from > cell.field.pos;
}

bool isCutAfter(const core::PlaceCell& cell)
{
    return cell.from + cell.bytes.size() < cell.field.end();
}

/// The width of a cell in bytes. An ellipsis for those that are left out counts as one.
double slotsOf(const core::PlaceCell& cell)
{
    const int ellipses = static_cast<int>(isCutBefore(cell)) + static_cast<int>(isCutAfter(cell));
    return static_cast<double>(cell.bytes.size()) + ellipses;
}

std::ptrdiff_t rowsOfCells(const core::MarkedPlace& place)
{
    return std::max<std::ptrdiff_t>(1, std::ranges::count(place.cells, true, &core::PlaceCell::startsRow));
}

double calloutHeight(std::size_t readings, double zoom)
{
    return (scaled(kCalloutTitle + kCalloutTip + 8) + static_cast<double>(readings) * scaled(kReadingHeight)) * zoom;
}

/// "0001 0100", with the bits of `differing` picked out.
void paintBits(QPainter& painter, QRectF box, unsigned value, unsigned differing, const QFont& font, const QColor& ink)
{
    const Tints tints = Tints::current();
    const double each = advanceOf(QStringLiteral("0"), font);
    for (unsigned bit = 8; bit-- > 0;) {
        const QRectF digit(box.left(), box.top() + 3, each, box.height() - 6);
        const bool picked = ((differing >> bit) & 1U) != 0;
        if (picked) {
            drawRounded(&painter, digit, Qt::NoPen, ink, 2);
        }
        painter.setFont(picked ? bold(font) : font);
        painter.setPen(tints.color(picked ? Tint::Base : Tint::Text2));
        painter.drawText(digit, Qt::AlignCenter | Qt::TextDontClip, QString::number((value >> bit) & 1U));
        box.setLeft(box.left() + each * (bit == 4 ? 2 : 1));
    }
}

/// The frame of the callout, with a pointer that is `reach` wide on each side and ends at `tip`.
void paintBalloon(QPainter& painter, const QRectF& frame, const QPointF& tip, double reach, Look look)
{
    const Tints tints = Tints::current();
    QPainterPath outline;
    outline.addRoundedRect(frame, 5, 5);
    QPainterPath pointer;
    pointer.addPolygon(QPolygonF({{tip.x() - reach, frame.bottom() - 1}, tip, {tip.x() + reach, frame.bottom() - 1}}));
    painter.setPen(QPen(tints.foreground(look), 1.2));
    painter.setBrush(tints.background(look));
    painter.drawPath(outline.united(pointer));
}

} // namespace

PlacePicture::PlacePicture(QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::Graphic, [this] {
        QStringList said{localized(place_.title)};
        for (const Reading& each : readings()) {
            said << each.label << hexOf(each.bytes) << each.value;
        }
        return (said + absenceLines()).join(u' ');
    });
    setObjectName(QStringLiteral("health.place"));
    setGround(this, Tint::Base);
    onEvent(this, {QEvent::Polish, QEvent::LanguageChange}, [this] { setAccessibleName(tr("Close-up of the bytes")); });
    onToolTip(this, [this](const QPoint& point) {
        const core::PlaceCell* const cell = cellAt(point);
        return cell == nullptr ? QString()
                               : fieldNameText(cell->field) + u' ' + fieldValueText(cell->field) + u'\n' +
                                     localizedSource(cell->field.spec->doc);
    });
}

void PlacePicture::setPlace(core::MarkedPlace place)
{
    place_ = std::move(place);
    update();
}

void PlacePicture::setCorrectedPlace(core::MarkedPlace place)
{
    isCorrected_ = true;
    setPlace(std::move(place));
}

Look PlacePicture::lookOfMark() const
{
    return isCorrected_ ? Look::Ok : lookOf(core::Harm::Corrupt);
}

const core::PlaceCell* PlacePicture::calloutCell() const
{
    return place_.mark.field != nullptr || place_.mark.flippedBit ? place_.markedCell() : nullptr;
}

std::vector<PlacePicture::Reading> PlacePicture::readings() const
{
    const core::PlaceCell* const cell = calloutCell();
    const core::Mark& mark = place_.mark;
    if (cell == nullptr) {
        return {};
    }

    if (mark.flippedBit) {
        const std::byte stored = cell->bytes.at(mark.pos - cell->from);
        const auto reading = [cell](const QString& label, std::byte value, bool right) {
            const auto code = std::to_integer<char16_t>(value);
            const bool isText = cell->field.spec->type == core::FieldType::Raw && code >= u' ' && code <= u'~';
            return Reading{label, {value}, isText ? tr("“%1”").arg(QChar(code)) : QString(), right};
        };
        return {reading(tr("is"), stored, false),
                reading(tr("should be"), stored ^ (std::byte{1} << *mark.flippedBit), true)};
    }

    const core::Mark wrong = mark.wrongBytes();
    const auto reading = [&](const QString& label, std::int64_t value, bool right) {
        const std::vector<std::byte> all = bigEndian(value, mark.length);
        const std::span part = std::span(all).subspan(wrong.pos - mark.pos, wrong.length);
        return Reading{label, {part.begin(), part.end()}, markValueText(*mark.field, value), right};
    };
    return mark.stored && mark.right
               ? std::vector{reading(isCorrected_ ? tr("was") : tr("is"), *mark.stored, false),
                             reading(isCorrected_ ? tr("is") : tr("should be"), *mark.right, true)}
               : std::vector<Reading>();
}

bool PlacePicture::isMarked(const core::PlaceCell& cell) const
{
    const core::Mark& mark = place_.mark;
    const bool touches = mark.length > 0 && cell.field.pos < mark.end() && mark.pos < cell.field.end();
    // If the mark is a whole batch, a frame around every field would say nothing, so only the damaged ones get one.
    const bool coversAll = place_.form == PlaceForm::Fields && !mark.isExact();
    return coversAll ? cell.field.damaged : touches;
}

QString PlacePicture::labelOf(const core::PlaceCell& cell) const
{
    if (!cell.label.empty()) {
        return localized(cell.label);
    }
    const auto* const number = std::get_if<std::int64_t>(&cell.field.value);
    const core::FieldKind kind = cell.field.spec->kind;
    QString name = fieldNameText(cell.field);
    const bool isValueInCallout = &cell == calloutCell() && !isCorrected_ && !readings().empty();
    if (place_.form == PlaceForm::Entries && number != nullptr && !isValueInCallout) {
        return name + u' ' + markValueText(*cell.field.spec, *number);
    }
    if (place_.form == PlaceForm::Fields && std::holds_alternative<std::string>(cell.field.value) &&
        (kind == core::FieldKind::Key || kind == core::FieldKind::Value)) {
        return name + u' ' + payloadText(cell.bytes, PayloadForm::Text, isCutAfter(cell));
    }
    return name;
}

double PlacePicture::unzoomedByteWidth() const
{
    if (place_.form == PlaceForm::Lines) {
        return scaled(kCharacterWidth);
    }
    // An entry of a .txnindex has more than two fields, and needs narrower bytes to fit in a row.
    const bool isCrowded = place_.form == PlaceForm::Entries && std::ssize(place_.cells) > 2 * rowsOfCells(place_);
    return scaled(isCrowded ? kNarrowByteWidth : kByteWidth);
}

PlacePicture::Layout PlacePicture::arrangedAt(double zoom) const
{
    Layout layout{.zoom = zoom, .byteWidth = unzoomedByteWidth() * zoom};
    const bool isText = place_.form == PlaceForm::Lines;

    // The rows begin after a margin for their positions in the file.
    const double left =
        advanceOf(formatCount(place_.cells.back().from), captionFont(zoom)) + scaled(3 * kPictureMargin);
    const double room = width() - scaled(kPictureMargin);
    const double right =
        place_.form == PlaceForm::Fields ? std::min(room, left + kBytesPerRow * layout.byteWidth) : room;
    const double pitch = scaled(kByteHeight) * zoom + scaled(isText ? 20 : kCaptionHeight) * std::max(zoom, 0.85);

    // Flow the cells into rows. `calledRow` is the top of the row to which the callout points.
    const core::PlaceCell* const called = readings().empty() || isCorrected_ ? nullptr : calloutCell();
    std::optional<double> calledRow;
    const double absence = absenceHeight();
    QPointF at(left, 0);
    for (const core::PlaceCell& cell : place_.cells) {
        const double caption = advanceOf(labelOf(cell), isMarked(cell) ? bold(captionFont(zoom)) : captionFont(zoom));
        const double padding = isText ? scaled(16) : 0;
        const double wide = std::max(slotsOf(cell) * layout.byteWidth + padding, caption + scaled(kCaptionGap));
        if (at.x() > left && (cell.startsRow || at.x() + wide > right)) {
            at = {left, at.y() + pitch};
        }
        if (&cell == cellAfterAbsence()) {
            layout.absenceTop = at.y();
            at.ry() += absence;
        }
        layout.boxes.push_back({&cell, {at, QSizeF(wide, scaled(kByteHeight) * zoom)}, at.x() == left});
        if (&cell == called) {
            calledRow = at.y();
        }
        layout.size = layout.size.expandedTo({at.x() + wide + scaled(kPictureMargin), at.y() + pitch});
        at.rx() += wide + scaled(kCellGap);
    }
    if (cellAfterAbsence() == nullptr) {
        layout.absenceTop = layout.size.height();
        layout.size.rheight() += absence;
    }

    // Centre the picture, and move the rows from the marked one on down to make room for the callout.
    const double callout = calledRow ? calloutHeight(2, zoom) : 0;
    layout.size.rheight() += callout + scaled(kPictureMargin);
    const double spare = isCorrected_ ? 0 : std::max(0.0, width() - layout.size.width());
    const QPointF shift(std::floor(spare / 2),
                        std::floor(scaled(kPictureMargin) + std::max(0.0, (height() - layout.size.height()) / 2)));
    // Without room for all rows, the marked one stays in sight.
    const double hidden = std::max(0.0, shift.y() + calledRow.value_or(0) + callout + pitch - height());
    layout.absenceTop += shift.y() - hidden;
    for (Box& box : layout.boxes) {
        box.rect.translate(shift + QPointF(0, (calledRow && box.rect.top() >= *calledRow ? callout : 0) - hidden));
    }
    return layout;
}

/// Takes the largest zoom at which the picture fits. Down to 85 %, it also shrinks to avoid wrapping a row.
PlacePicture::Layout PlacePicture::arranged() const
{
    Layout layout;
    for (int percent = 145; percent >= 60 && !place_.cells.empty(); percent -= 5) {
        layout = arrangedAt(percent / 100.0);
        const bool wraps = place_.form == PlaceForm::Fields
                               ? (kBytesPerRow + 2) * layout.byteWidth > width()
                               : std::ranges::count(layout.boxes, true, &Box::first) > rowsOfCells(place_);
        if (layout.size.height() <= height() && layout.size.width() <= width() && (percent <= 85 || !wraps)) {
            break;
        }
    }
    return layout;
}

QRectF PlacePicture::byteRect(const Layout& layout, const Box& box, std::uint64_t pos) const
{
    const double left = box.rect.center().x() - slotsOf(*box.cell) * layout.byteWidth / 2;
    const double slot =
        static_cast<double>(pos) - static_cast<double>(box.cell->from) + (isCutBefore(*box.cell) ? 1 : 0);
    return {left + slot * layout.byteWidth, box.rect.top(), layout.byteWidth, box.rect.height()};
}

/// The wrong bytes are picked out, but only if their correct value is known.
void PlacePicture::paintBytes(QPainter& painter, const Layout& layout, const Box& box) const
{
    const Tints tints = Tints::current();
    const core::PlaceCell& cell = *box.cell;
    const QColor ink = tints.foreground(lookOfMark());
    const core::Mark wrong = place_.mark.wrongBytes();
    const bool isKnown = place_.mark.flippedBit || (place_.mark.stored && place_.mark.right);
    const auto write = [&](std::uint64_t pos, const QString& text, bool picked) {
        const QRectF rect = byteRect(layout, box, pos);
        if (picked) {
            painter.fillRect(rect.adjusted(0, 1, 0, -1), ink);
        }
        painter.setFont(picked ? bold(digitFont(layout.zoom)) : digitFont(layout.zoom));
        painter.setPen(tints.color(picked ? Tint::Base : Tint::Text));
        painter.drawText(rect, Qt::AlignCenter | Qt::TextDontClip, text);
    };

    for (std::uint64_t pos = cell.from; const std::byte value : cell.bytes) {
        const auto code = std::to_integer<char16_t>(value);
        const QChar character = code >= u' ' && code <= u'~' ? code : u'·';
        write(pos, place_.form == PlaceForm::Lines ? character : hexOf({&value, 1}),
              isKnown && pos >= wrong.pos && pos < wrong.end());
        ++pos;
    }
    if (isCutBefore(cell)) {
        write(cell.from - 1, QStringLiteral("…"), false);
    }
    if (isCutAfter(cell)) {
        write(cell.from + cell.bytes.size(), QStringLiteral("…"), false);
    }
}

void PlacePicture::paintCell(QPainter& painter, const Layout& layout, const Box& box) const
{
    const Tints tints = Tints::current();
    const core::PlaceCell& cell = *box.cell;
    const QColor ink = tints.foreground(lookOfMark());
    const bool marked = isMarked(cell);
    drawRounded(&painter, box.rect, Qt::NoPen, tints.field(cell.field.spec->kind), 3);
    paintBytes(painter, layout, box);
    if (marked) {
        drawRounded(&painter, box.rect.adjusted(1, 1, -1, -1), QPen(ink, 2), Qt::NoBrush, 3);
    }

    // The caption is below the cell, and the position in the file is before the first cell of a row.
    const QFont font = captionFont(layout.zoom);
    const QRectF caption(box.rect.left() - scaled(10), box.rect.bottom() + 2, box.rect.width() + scaled(20),
                         QFontMetricsF(font).height() + scaled(4));
    const QColor captionInk = marked ? ink : tints.color(Tint::Text2);
    drawElided(&painter, caption, labelOf(cell), marked ? bold(font) : font, captionInk, Qt::AlignHCenter);
    if (box.first) {
        drawElided(&painter, QRectF(0, box.rect.top(), box.rect.left() - scaled(12), box.rect.height()),
                   formatCount(cell.from), font, tints.color(Tint::Text2), Qt::AlignRight);
    }
}

void PlacePicture::paintCallout(QPainter& painter, const Layout& layout, const Box& box) const
{
    const Tints tints = Tints::current();
    const std::vector<Reading> lines = readings();
    const Look look = lookOf(core::Harm::Corrupt);
    const core::Mark wrong = place_.mark.wrongBytes();
    const QFont words = bold(zoomed(bodyFont(), layout.zoom));
    const QFont digits = bold(zoomed(fixedFont(), layout.zoom * 1.08));
    const QFont bits = zoomed(fixedFont(), layout.zoom);
    const double gap = scaled(28) * layout.zoom;
    const double inset = scaled(16) * layout.zoom;

    // Measure the four columns of a line: its label, the bytes in hex, the bits of a single byte, and the value.
    const auto valueOf = [](const Reading& each) {
        return each.value.isEmpty() ? QString() : QStringLiteral("→ ") + each.value;
    };
    double labels = 0;
    double values = 0;
    for (const Reading& each : lines) {
        labels = std::max(labels, advanceOf(each.label, words) + gap);
        values = std::max(values, each.value.isEmpty() ? 0 : advanceOf(valueOf(each), words) + gap);
    }
    const double hex = advanceOf(hexOf(lines.front().bytes), digits);
    const double binary = wrong.length == 1 ? 9 * advanceOf(QStringLiteral("0"), bits) + gap : 0;

    // The frame is centred above the wrong bytes, as far as the widget allows.
    const QString title = wrong.length == 1 ? tr("Byte at position %1").arg(formatCount(wrong.pos))
                                            : tr("Bytes from position %1").arg(formatCount(wrong.pos));
    const double tip = (byteRect(layout, box, wrong.pos).left() + byteRect(layout, box, wrong.end()).left()) / 2;
    const double reach = scaled(kCalloutTip) * layout.zoom;
    QRectF frame(0, 0, std::max(labels + hex + binary + values, advanceOf(title, captionFont(layout.zoom))) + 2 * inset,
                 calloutHeight(lines.size(), layout.zoom) - reach - 2);
    frame.moveBottom(box.rect.top() - reach - 1);
    frame.moveLeft(std::max(4.0, std::min(tip - frame.width() / 2, width() - frame.width() - 4)));
    paintBalloon(painter, frame, {tip, box.rect.top() - 2}, reach, look);

    QRectF line(frame.left() + inset, frame.top() + 3, frame.width() - inset, scaled(kCalloutTitle) * layout.zoom);
    drawElided(&painter, line, title, captionFont(layout.zoom), tints.color(Tint::Text2));
    for (const Reading& each : lines) {
        line = {line.left(), line.bottom(), line.width(), scaled(kReadingHeight) * layout.zoom};
        const QColor ink = tints.foreground(each.right ? Look::Ok : look);
        drawElided(&painter, line, each.label, words, ink);
        drawElided(&painter, line.adjusted(labels, 0, 0, 0), hexOf(each.bytes), digits, ink);
        drawElided(&painter, line.adjusted(labels + hex + binary + gap, 0, 0, 0), valueOf(each), words, ink);
        if (binary > 0) {
            paintBits(painter, line.adjusted(labels + hex + gap, 0, 0, 0),
                      std::to_integer<unsigned>(each.bytes.front()),
                      std::to_integer<unsigned>(lines.front().bytes.front() ^ lines.back().bytes.front()), bits, ink);
        }
    }
}

void PlacePicture::paintFormerValue(QPainter& painter, const Layout& layout) const
{
    const Reading former = readings().front();
    const QRectF last = layout.boxes.back().rect;
    const QRectF rest(QPointF(last.right() + scaled(14), last.top()), QPointF(width(), last.bottom()));
    const QString text =
        tr("was %1 (%2 %3)").arg(hexOf(former.bytes), fieldNameText(calloutCell()->field), former.value);
    drawElided(&painter, rest, text, bodyFont(), Tints::current().color(Tint::Text2));
}

QStringList PlacePicture::absenceLines() const
{
    // In an index, a mark without a length stands for entries that are absent there.
    if (place_.form != PlaceForm::Entries || place_.mark.length > 0) {
        return {};
    }
    // The number of absent entries is known only for a time index that is cut off.
    if (place_.missingCount == 0) {
        return {tr("Missing here")};
    }
    QStringList lines = {tr("%Ln entry(s) missing here", nullptr, pluralCount(place_.missingCount))};
    for (const core::TimeEntry& entry : place_.missingEntries) {
        lines << tr("%1 at offset %2").arg(formatTime(entry.timestamp.value), formatOffset(entry.offset.value));
    }
    if (place_.missingCount > place_.missingEntries.size()) {
        lines.back() += QStringLiteral(" …");
    }
    return lines;
}

double PlacePicture::absenceHeight() const
{
    const auto lines = static_cast<int>(absenceLines().size());
    return lines == 0 ? 0 : lines * scaled(kAbsenceLineHeight) + scaled(2 * kPictureMargin);
}

/// Null if the absent entries belong at the end. They do in a time index that is cut off (`missingCount` is set), even
/// if the mark is at its incomplete last entry.
const core::PlaceCell* PlacePicture::cellAfterAbsence() const
{
    const auto next =
        std::ranges::find(place_.cells, place_.mark.pos, [](const core::PlaceCell& cell) { return cell.field.pos; });
    return next == place_.cells.end() || place_.missingCount > 0 ? nullptr : &*next;
}

/// A dashed box where entries should be.
void PlacePicture::paintAbsence(QPainter& painter, const Layout& layout) const
{
    const Tints tints = Tints::current();
    const QColor ink = tints.foreground(lookOf(core::Harm::Missing));
    const double right =
        std::ranges::max(layout.boxes, {}, [](const Box& box) { return box.rect.right(); }).rect.right();
    const QRectF frame(QPointF(layout.boxes.front().rect.left(), layout.absenceTop),
                       QPointF(right, layout.absenceTop + absenceHeight() - scaled(kPictureMargin)));
    drawRounded(&painter, frame, QPen(ink, 1.5, Qt::DashLine), Qt::NoBrush, 3);

    const QStringList lines = absenceLines();
    QRectF line(frame.left(), frame.top() + scaled(kPictureMargin / 2), frame.width(), scaled(kAbsenceLineHeight));
    drawElided(&painter, line, lines.front(), bold(bodyFont()), ink, Qt::AlignHCenter);
    for (const QString& entry : lines.mid(1)) {
        line.translate(0, line.height());
        drawElided(&painter, line, entry, bodyFont(), tints.color(Tint::Text2), Qt::AlignHCenter);
    }
}

void PlacePicture::paintEvent(QPaintEvent*)
{
    const Layout layout = arranged();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Box& box : layout.boxes) {
        paintCell(painter, layout, box);
    }
    if (isCorrected_ && !readings().empty()) {
        paintFormerValue(painter, layout);
    } else if (const auto called = std::ranges::find(layout.boxes, calloutCell(), &Box::cell);
               called != layout.boxes.end() && !readings().empty()) {
        paintCallout(painter, layout, *called);
    } else if (place_.form == PlaceForm::Entries && place_.mark.length == 0 && !layout.boxes.empty()) {
        paintAbsence(painter, layout);
    }
}

const core::PlaceCell* PlacePicture::cellAt(const QPointF& point) const
{
    const std::vector<Box> boxes = arranged().boxes;
    const auto found = std::ranges::find_if(boxes, [&point](const Box& box) { return box.rect.contains(point); });
    return found == boxes.end() ? nullptr : found->cell;
}

void PlacePicture::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (const core::PlaceCell* const cell = cellAt(event->position())) {
        emit bytesChosen(cell->field.pos, cell->field.length);
    }
}

} // namespace ui
