// What DensityPlot paints behind and over its areas. A Look is the colour and the glyph of a severity. Only findings
// get one; a stall or a sparse index is valid, and is drawn in the colours of text.

#include <QDateTime>

#include <algorithm>
#include <cmath>

#include "ui/chart/density_plot.h"
#include "ui/chart/gap_plot.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

using core::IndexFile;

namespace {

constexpr int kEdgeMargin = 12;

QColor faded(QColor color, float alpha)
{
    color.setAlphaF(alpha);
    return color;
}

double advanceOf(const QString& text, const QFont& font)
{
    return std::ceil(QFontMetricsF(font).horizontalAdvance(text)) + 1;
}

/// Writes at one end of `line`, and takes that room from it.
void writeAlong(QPainter& painter, QRectF& line, const QString& text, const QFont& font, const QColor& ink,
                Qt::Alignment end = Qt::AlignLeft)
{
    if (line.width() > 0) {
        drawElided(&painter, line, text, font, ink, end);
    }
    const double taken = advanceOf(text, font) + scaled(6);
    end == Qt::AlignLeft ? line.setLeft(line.left() + taken) : line.setRight(line.right() - taken);
}

/// A range of times within one day needs no dates. It is rounded inwards, so that the sentence stays true.
QString withShortTimes(core::Text text)
{
    const std::vector<core::TextArg> range = text.args.list();
    if (range.size() == 2 && range.front().kind == core::TextArg::Kind::Time) {
        const QDateTime from = shownDateTime(range.front().number).addMSecs(999);
        const QDateTime to = shownDateTime(range.back().number);
        if (from < to && from.date() == to.date()) {
            text.args = {core::arg::name(from.time().toString().toStdString()),
                         core::arg::name(to.time().toString().toStdString())};
        }
    }
    return localized(text);
}

} // namespace

void DensityPlot::drawBackground(QPainter* painter, const QRectF& rect)
{
    const Tints tints = Tints::current();
    painter->fillRect(rect, tints.color(Tint::Base));
    drawTitle(*painter);
    for (const IndexFile file : core::kSparseIndexes) {
        drawGrid(*painter, file);
        drawCaption(*painter, file);
    }
    if (hasTxnLane_) {
        drawElided(painter, QRectF(kEdgeMargin, plot_.bottom(), plot_.left() - kEdgeMargin, scaled(kCaptionHeight)),
                   QLatin1String(core::suffixOf(IndexFile::TxnIndex)), bold(smallFont()), tints.color(Tint::Text2));
    }
}

void DensityPlot::drawTitle(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QColor quiet = tints.color(Tint::Text2);
    QRectF line(kEdgeMargin, 0, viewport()->width() - kEdgeMargin - scaled(40), scaled(kTitleHeight));
    writeAlong(painter, line, accessibleName(), bold(bodyFont()), tints.color(Tint::Text));
    writeAlong(painter, line, localizedSource(TR("entries per MiB of log")), secondaryFont(), quiet);

    // The legend is written from the right.
    const double middle = std::round(line.center().y());
    if (!picture().of(IndexFile::OffsetIndex).expected.empty()) {
        const QString legend = localized(core::expectedDensityLegend(content_.interval));
        const bool fits = advanceOf(legend, secondaryFont()) + scaled(110) < line.width();
        writeAlong(painter, line, fits ? legend : tr("expected"), secondaryFont(), quiet, Qt::AlignRight);
        painter.fillRect(QRectF(line.right() - scaled(22), middle, scaled(22), 1.5), tints.color(Tint::Text));
        line.setRight(line.right() - scaled(38));
    }
    writeAlong(painter, line, tr("actual"), secondaryFont(), quiet, Qt::AlignRight);
    const QRectF swatch(line.right() - scaled(8), middle - scaled(5), scaled(8), scaled(11));
    painter.fillRect(swatch, fillOf(IndexFile::TimeIndex));
    painter.fillRect(swatch.translated(-swatch.width() - 1, 0), fillOf(IndexFile::OffsetIndex));
}

void DensityPlot::drawGrid(QPainter& painter, IndexFile file) const
{
    const Tints tints = Tints::current();
    const QRectF lane = laneOf(file);
    const double textHeight = QFontMetricsF(smallFont()).height();
    for (const double density : picture().gridDensities(0.8 * textHeight / std::max(lane.height(), 1.0))) {
        const double y = std::round(yOf(file, picture().heightOf(density)));
        const double middle = std::min(y, lane.bottom() - textHeight / 4); // clear of the next lane's name
        drawElided(&painter, {0, middle - textHeight, lane.left() - 8, 2 * textHeight},
                   localized(core::densityArg(density)), smallFont(), tints.color(Tint::Text2), Qt::AlignRight);
        painter.fillRect(QRectF(lane.left(), y, lane.width(), 1), faded(tints.color(Tint::Line), 0.5F));
    }
    painter.fillRect(QRectF(lane.left(), lane.bottom(), lane.width(), 1), tints.color(Tint::LineStrong));
}

void DensityPlot::drawCaption(QPainter& painter, IndexFile file) const
{
    const Tints tints = Tints::current();
    const core::DensityVerdict& verdict = verdictOf(file);
    QRectF line = captionOf(file);
    drawElided(&painter, {kEdgeMargin, line.top(), line.left() - kEdgeMargin, line.height()},
               localized(core::nameOfIndex(file)), bold(smallFont()), tints.color(Tint::Text2));
    writeAlong(painter, line, localized(verdict.headline), bold(secondaryFont()),
               verdict.isHealthy ? tints.foreground(Look::Ok) : tints.color(Tint::Text));

    const bool hasNote = file == IndexFile::TimeIndex && !picture().stalls.empty();
    if (hasNote) {
        line.setRight(drawStallNote(painter, line) - scaled(12));
    }
    // Only the first sentence is ever cut. The tool tip has them all.
    for (bool mayCut = !hasNote; const core::Text& detail : verdict.details) {
        const QString words = localized(detail);
        if (std::exchange(mayCut, false) || advanceOf(words, secondaryFont()) <= line.width()) {
            writeAlong(painter, line, words, secondaryFont(), tints.color(Tint::Text));
        }
    }
}

/// Explains the longest stall in sight, with a sign as near to its start as the words allow. Returns their left end.
double DensityPlot::drawStallNote(QPainter& painter, const QRectF& room) const
{
    const QColor ink = Tints::current().color(Tint::Text2);
    const core::IndexPicture::Stall& stall = picture().stalls.front();
    const QString cause = localized(stall.note.cause);
    const QString effect = withShortTimes(stall.note.effect);
    const int sign = scaled(kPinSize);
    const double before = advanceOf(cause, bold(smallFont())) + scaled(6) + sign / 2.0;
    const double after = advanceOf(effect, smallFont()) + scaled(6) + sign / 2.0;
    const double left = std::max(room.left(), std::min(std::round(stall.left), room.right() - after) - before);

    QRectF line(QPointF(left, room.top()), room.bottomRight());
    writeAlong(painter, line, cause, bold(smallFont()), ink);
    icon(QStringLiteral("info"), Tint::Text2)
        .paint(&painter, QRectF(line.left(), line.center().y() - sign / 2.0, sign, sign).toRect());
    line.setLeft(line.left() + sign + scaled(5));
    writeAlong(painter, line, effect, smallFont(), ink);
    return left;
}

void DensityPlot::drawStalls(QPainter& painter) const
{
    const QColor ink = Tints::current().color(Tint::Text2);
    const QRectF lane = laneOf(IndexFile::TimeIndex);
    const QString title = localizedSource(TR("Stalled"));
    const double textHeight = QFontMetricsF(smallFont()).height() + 2;
    for (const core::IndexPicture::Stall& stall : picture().stalls) {
        painter.fillRect(QRectF(std::round(stall.left), lane.top() - 3, 1, lane.height() + 3), ink);
        const QString length = localized(stall.note.length);
        const double top = std::min(middleOf(IndexFile::TimeIndex), lane.bottom() - textHeight) - textHeight;
        const QRectF line(stall.left + 2, top, stall.right - stall.left - 4, textHeight);
        if (std::max(advanceOf(title, bold(smallFont())), advanceOf(length, smallFont())) <= line.width()) {
            drawElided(&painter, line, title, bold(smallFont()), ink, Qt::AlignHCenter);
            drawElided(&painter, line.translated(0, textHeight), length, smallFont(), ink, Qt::AlignHCenter);
        }
    }
}

/// Sets off the segments, the bars of single gaps, and those of wrong entries.
void DensityPlot::drawOverBars(QPainter& painter, IndexFile file) const
{
    constexpr double kWideBar = 12;
    constexpr std::size_t kFewWrongBars = 8;
    const Tints tints = Tints::current();
    const auto column = [&](double left, double right, double height) {
        return QRectF(QPointF(std::round(left), yOf(file, height)), QPointF(std::round(right), yOf(file, 0)));
    };
    for (const core::IndexPicture::Bar& bar : picture().of(file).actual) {
        if (bar.right - bar.left >= kWideBar && bar.entries == 1) {
            painter.fillRect(column(bar.right - 1, bar.right, picture().heightOf(bar)),
                             faded(tints.color(Tint::Base), 0.4F));
        }
    }
    for (const double border : picture().borders) {
        painter.fillRect(column(border - 1, border, 1), tints.color(Tint::Line));
    }
    for (const core::IndexPicture::Bar& bar : picture().of(file).wrong) {
        // A single wrong entry is a line through the lane. Many must leave the density in sight.
        const double height =
            picture().of(file).wrong.size() <= kFewWrongBars ? 1 : std::max(picture().heightOf(bar), 0.5);
        painter.fillRect(column(bar.left, bar.right, height), faded(tints.foreground(Look::Wrong), 0.3F));
        painter.fillRect(column(bar.left, std::min(bar.right, bar.left + 2), height), tints.foreground(Look::Wrong));
    }
}

/// Piece by piece, since one long smooth path with many turns takes far longer.
void DensityPlot::drawExpected(QPainter& painter, IndexFile file) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(Tints::current().color(Tint::Text), 1.4, Qt::SolidLine, Qt::FlatCap));
    for (const std::vector<core::IndexPicture::Point>& outline : picture().outlinesOf(picture().of(file).expected)) {
        for (std::size_t at = 1; at < outline.size(); ++at) {
            painter.drawLine(QLineF(outline[at - 1].x, yOf(file, outline[at - 1].height), outline[at].x,
                                    yOf(file, outline[at].height)));
        }
    }
    painter.restore();
}

void DensityPlot::drawHoles(QPainter& painter, IndexFile file) const
{
    const Tints tints = Tints::current();
    for (const core::IndexPicture::Hole& hole : picture().holes) {
        const QColor ink = hole.isLoss ? tints.foreground(Look::Loss) : tints.color(Tint::Text2);
        const QRectF area(QPointF(std::round(hole.left), yOf(file, 1)),
                          QPointF(std::round(hole.right) - 1, yOf(file, 0)));
        drawRounded(&painter, area.translated(0.5, 0.5), QPen(ink, 1, Qt::DashLine), tints.color(Tint::Base), 0);

        const QString label = file == IndexFile::OffsetIndex ? localized(hole.label) : QString();
        if (advanceOf(label, bold(smallFont())) + scaled(6) <= area.width()) {
            drawElided(&painter, area, label, bold(smallFont()), ink, Qt::AlignHCenter);
        }
    }
}

/// Hatches what is missing: the area below the expected density, or the whole lane while that is unknown.
void DensityPlot::drawBox(QPainter& painter, const core::IndexPicture::Box& box) const
{
    constexpr double kLeastHeight = 0.3;
    const Tints tints = Tints::current();
    const QColor ink = tints.foreground(lookOf(box.severity));
    const double bottom = yOf(box.file, 0);
    for (double left = std::round(box.left); left < box.right;) {
        const core::IndexPicture::Bar* const expected = core::barAt(picture().of(box.file).expected, left + 0.5);
        const double right =
            std::max(left + 1, std::round(std::min(box.right, expected != nullptr ? expected->right : left)));
        const double height = expected != nullptr ? std::max(picture().heightOf(*expected), kLeastHeight) : 1;
        const QRectF area(QPointF(std::exchange(left, right), yOf(box.file, height)), QPointF(right, bottom));
        painter.fillRect(area, tints.background(lookOf(box.severity)));
        painter.fillRect(area, QBrush(faded(ink, 0.45F), Qt::BDiagPattern));
    }
    painter.fillRect(QRectF(box.left, bottom - 1, box.right - box.left, 2), ink);
}

void DensityPlot::drawBoxLabel(QPainter& painter, const core::IndexPicture::Box& box)
{
    const Tints tints = Tints::current();
    const Look look = lookOf(box.severity);
    const double room = box.right - box.left - 4;
    const int lineHeight = scaled(kPinSize) - 1;
    const QString title = localized(box.label);
    const double titleWidth = std::min(room, lineHeight + 4 + advanceOf(title, bold(smallFont())));
    QString detail = tr("scans up to %1").arg(formatRoundBytes(box.bytes));
    // A faulty time index can also make a lookup pass over its segment, so nothing is said about its scans.
    if (box.file == IndexFile::TimeIndex || advanceOf(detail, smallFont()) + 12 > room) {
        detail = formatRoundBytes(box.bytes);
    }

    const bool hasDetail = laneOf(box.file).height() >= 5 * lineHeight;
    const double width = std::max(titleWidth, hasDetail ? advanceOf(detail, smallFont()) : 0);
    QRectF label(0, 0, std::min(width + 12, room), (hasDetail ? 2 : 1) * lineHeight + 3);
    label.moveCenter(
        {(box.left + box.right) / 2, std::min(middleOf(box.file), yOf(box.file, 0) - 3 - label.height() / 2)});
    drawRounded(&painter, label, Qt::NoPen, tints.color(Tint::Base), 3);
    marks_.push_back({label, Chosen{box.row, box.file}});

    const QRectF first(std::round(label.center().x() - titleWidth / 2), std::round(label.top() + 1), titleWidth,
                       lineHeight);
    painter.drawPixmap(first.topLeft(), glyph(look, lineHeight, devicePixelRatioF()));
    drawElided(&painter, first.adjusted(lineHeight + 4, 0, 0, 0), title, bold(smallFont()), tints.foreground(look));
    if (hasDetail) {
        drawElided(&painter, label.adjusted(0, lineHeight, 0, 0), detail, smallFont(), tints.foreground(look),
                   Qt::AlignHCenter);
    }
}

/// Where glyphs collide the worst stays, and labels take the room that is left.
void DensityPlot::drawPins(QPainter& painter)
{
    const Tints tints = Tints::current();
    const auto isFree = [this](const QRectF& area) {
        return std::ranges::none_of(marks_, [&area](const Mark& mark) { return mark.area.intersects(area); });
    };

    // Choose the glyphs; the pins come worst first.
    std::vector<const core::IndexPicture::Pin*> drawn;
    for (const core::IndexPicture::Pin& pin : picture().pins) {
        const auto collides = [&](const core::IndexPicture::Pin* other) {
            return other->file == pin.file && std::abs(other->x - pin.x) < scaled(kPinSize) * 0.6;
        };
        if (std::ranges::none_of(drawn, collides)) {
            drawn.push_back(&pin);
            marks_.push_back({placeOf(pin), Chosen{pin.row, pin.file}});
        }
    }

    // A label goes to the right of its glyph, or else to the left, or else nowhere.
    const QFontMetricsF metrics(bold(smallFont()));
    for (const core::IndexPicture::Pin* const pin : drawn) {
        const QRectF place = placeOf(*pin);
        const QString words = localized(pin->label);
        const double width = metrics.horizontalAdvance(words) + 7;
        for (const double left : {place.right() + 3, place.left() - width - 3}) {
            const QRectF label(left, place.top(), width, place.height());
            if (label.left() >= plot_.left() && label.right() <= viewport()->width() && isFree(label)) {
                drawRounded(&painter, label.united(place).adjusted(-1, -1, 1, 1), Qt::NoPen, tints.color(Tint::Base),
                            3);
                drawElided(&painter, label, words, bold(smallFont()), tints.foreground(lookOf(pin->severity)),
                           Qt::AlignHCenter);
                marks_.push_back({label, Chosen{pin->row, pin->file}});
                break;
            }
        }
    }

    // The glyphs are painted in reverse, so that the worst is on top.
    for (auto pin = drawn.rbegin(); pin != drawn.rend(); ++pin) {
        const QRectF place = placeOf(**pin);
        if (content_.chosen == Chosen{(*pin)->row, (*pin)->file}) {
            drawRounded(&painter, place.adjusted(-2.5, -2.5, 2.5, 2.5), QPen(tints.color(Tint::Accent), 1.5),
                        tints.color(Tint::Selected), 5);
        } else {
            drawRounded(&painter, place.adjusted(-1, -1, 1, 1), Qt::NoPen, tints.color(Tint::Base), 3);
        }
        painter.drawPixmap(place.topLeft(), glyph(lookOf((*pin)->severity), scaled(kPinSize), devicePixelRatioF()));
    }
}

/// A label with a headline lies on the area. The others stand above the line, which they explain.
QRectF DensityPlot::placeOfReason(const core::IndexPicture::Stretch& stretch, IndexFile file, QSizeF size) const
{
    QRectF place({}, size);
    place.moveCenter({(stretch.left + stretch.right) / 2, middleOf(file)});
    place.moveLeft(std::max(plot_.left(), std::min(place.left(), plot_.right() - size.width())));
    if (core::wordsOfDensity(stretch.reason).headline.empty()) {
        double highest = 0;
        for (const core::IndexPicture::Bar& bar : picture().of(file).expected) {
            if (bar.right > place.left() && bar.left < place.right()) {
                highest = std::max(highest, picture().heightOf(bar));
            }
        }
        place.moveTop(std::max(yOf(file, 1), yOf(file, highest) - size.height() - scaled(4)));
    }
    return place;
}

/// The widest stretches get labels where findings leave room. The tool tip explains them all.
void DensityPlot::drawReasons(QPainter& painter, IndexFile file) const
{
    constexpr int kMostLabelsOfReason = 4;
    const Tints tints = Tints::current();
    const double lineHeight = scaled(kPinSize) - 2;
    std::vector<core::IndexPicture::Stretch> stretches = picture().of(file).stretches;
    std::ranges::stable_sort(stretches, std::greater(), [](const auto& each) { return each.right - each.left; });
    std::vector<QRectF> taken;
    std::ranges::transform(marks_, std::back_inserter(taken), &Mark::area);

    std::map<core::DensityReason, int> tried;
    for (const core::IndexPicture::Stretch& stretch : stretches) {
        if (stretch.right - stretch.left < 3 || ++tried[stretch.reason] > kMostLabelsOfReason) {
            continue;
        }
        const core::DensityReasonWords words = core::wordsOfDensity(stretch.reason);
        const QString headline = laneOf(file).height() >= 5 * lineHeight ? localized(words.headline) : QString();
        const QString label = localized(words.label);
        const QSizeF size(std::max(advanceOf(headline, bold(smallFont())), advanceOf(label, smallFont())) + 10,
                          (headline.isEmpty() ? 1 : 2) * lineHeight + 3);
        const QRectF place = placeOfReason(stretch, file, size);
        if (std::ranges::any_of(taken, [&place](const QRectF& other) { return other.intersects(place); })) {
            continue;
        }

        taken.push_back(place);
        const QRectF line(place.left(), place.bottom() - lineHeight - 2, place.width(), lineHeight);
        drawRounded(&painter, place, Qt::NoPen, tints.color(Tint::Base), 3);
        drawElided(&painter, line.translated(0, -lineHeight), headline, bold(smallFont()), tints.color(Tint::Text2),
                   Qt::AlignHCenter);
        drawElided(&painter, line, label, smallFont(), tints.color(Tint::Text2), Qt::AlignHCenter);
    }
}

void DensityPlot::drawCursors(QPainter& painter, IndexFile file) const
{
    for (const auto& [x, tint] : {std::pair(content_.cursor, Tint::Accent), std::pair(crosshair_, Tint::Text)}) {
        if (x && *x >= plot_.left() && *x <= plot_.right()) {
            painter.fillRect(QRectF(std::round(*x), yOf(file, 1), 1, laneOf(file).height()),
                             Tints::current().color(tint));
        }
    }
}

void DensityPlot::drawForeground(QPainter* painter, const QRectF&)
{
    marks_.clear();
    for (const core::IndexPicture::Box& box : picture().boxes) {
        drawBox(*painter, box);
    }
    for (const IndexFile file : core::kSparseIndexes) {
        drawOverBars(*painter, file);
        drawExpected(*painter, file);
        drawHoles(*painter, file);
        drawCursors(*painter, file);
    }

    drawStalls(*painter);
    for (const core::IndexPicture::Box& box : picture().boxes) {
        if (!box.label.empty()) {
            drawBoxLabel(*painter, box);
        }
    }
    drawPins(*painter);
    for (const IndexFile file : core::kSparseIndexes) {
        drawReasons(*painter, file);
    }
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        drawFocus(painter, viewport()->rect(), false);
    }
}

} // namespace ui
