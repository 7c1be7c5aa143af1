#include "ui/bytes/hex_view.h"

#include <QAccessible>
#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kMapWidth = 20;
constexpr int kCompactBelow = 680; // width of the view

constexpr int kDragIntervalMs = 40;
constexpr int kRowsAWheelStep = 3;

} // namespace

HexView::HexView(HexCache& cache, QWidget* parent)
    : QAbstractScrollArea(parent)
    , cache_(cache)
    , minimap_(new HexMinimap(this))
{
    setSpokenValue(this, QAccessible::Document, [this] { return spokenValue(); });
    setObjectName(QStringLiteral("hex"));
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    viewport()->setMouseTracking(true);
    viewport()->setCursor(Qt::IBeamCursor);
    setViewportMargins(0, 0, kMapWidth, 0);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // the minimap stands for it
    connect(&cache_, &HexCache::arrived, this, [this] { viewport()->update(); });
    connect(minimap_, &HexMinimap::goTo, this, [this](quint64 pos) {
        const std::uint64_t row = layout_.rowOf(pos);
        const auto half = static_cast<std::uint64_t>(visibleRows() / 2);
        setTop(row > half ? row - half : 0);
    });
    dragTimer_.callOnTimeout(this, &HexView::dragOn);
    onToolTip(viewport(), [this](const QPoint& place) {
        if (isOnAddresses(place)) {
            return hasHexAddresses() ? tr("Click for decimal positions") : tr("Click for hexadecimal positions");
        }
        const auto hit = hitAt(place, false);
        return hit && hit->title ? titles_[*hit->title] : hit && tip_ ? tip_(hit->pos) : QString();
    });
    onEvent(this, {QEvent::FocusIn, QEvent::FocusOut}, [port = viewport()] { port->update(); });
    onRestyle(this, [this] { restyle(); });
    restyle();
    resetContent();
}

void HexView::restyle()
{
    compact_ = width() < scaled(kCompactBelow);
    painter_.restyle(devicePixelRatioF(), compact_);
    arrange();
}

void HexView::arrange()
{
    painter_.fit(viewport()->width(), perRow_, addressDigits(cache_.size()));
    geometry().perRow != layout_.perRow() ? rebuild(layout_.ranges()) : refresh();
    emit arranged();
}

void HexView::resetContent()
{
    titles_.clear();
    marks_ = {};
    caret_ = 0;
    anchor_ = 0;
    column_ = 0;
    top_ = 0;
    minimap_->setFile(cache_.size(), {});
    minimap_->setSelected(0);
    rebuild({});
    arrange();
}

void HexView::rebuild(std::vector<HexRange> ranges)
{
    const bool kept = top_ < layout_.rows() && layout_.bytes() == cache_.size();
    const std::uint64_t topByte = kept ? layout_.rowAt(top_).from : 0;
    layout_ = HexLayout(cache_.size(), geometry().perRow, std::move(ranges));
    top_ = kept && topByte < cache_.size() ? layout_.rowOf(topByte) : 0;
    refresh();
}

void HexView::setRanges(std::vector<NamedRange> ranges)
{
    titles_.clear();
    std::vector<HexRange> plain;
    std::uint64_t end = 0;
    for (NamedRange& named : ranges) { // as the layout takes them
        HexRange& range = named.range;
        if (range.from < end || range.from >= cache_.size() || range.length == 0) {
            continue;
        }
        end = range.end();
        const auto old = std::ranges::lower_bound(layout_.ranges(), range.from, {}, &HexRange::from);
        range.folded = old != layout_.ranges().end() && old->from == range.from ? old->folded : foldsAll_;
        plain.push_back(range);
        titles_.push_back(std::move(named.title));
    }
    rebuild(std::move(plain));
}

void HexView::setMapMarks(std::vector<MapMark> marks)
{
    minimap_->setFile(cache_.size(), std::move(marks));
}

void HexView::setPerRow(int bytes)
{
    perRow_ = bytes;
    arrange();
}

void HexView::setCharacters(bool characters)
{
    painter_.setCharacters(characters);
    viewport()->update();
}

void HexView::setColored(bool colored)
{
    painter_.setColored(colored);
    viewport()->update();
}

void HexView::setHexAddresses(bool hexadecimal)
{
    painter_.setHexAddresses(hexadecimal);
    viewport()->update();
}

bool HexView::isOnAddresses(const QPointF& place) const
{
    const double end = geometry().addressX() + geometry().addressDigits * geometry().charWidth;
    return layout_.rows() > 0 && place.x() + horizontalScrollBar()->value() < end;
}

void HexView::setMatched(std::vector<ByteSpan> spans)
{
    marks_.matched = std::move(spans);
    viewport()->update();
}

void HexView::setMessage(const QString& message)
{
    message_ = message;
    viewport()->update();
}

void HexView::setSpoken(const QString& words)
{
    if (words == spoken_) {
        return;
    }
    spoken_ = words;
    QAccessibleValueChangeEvent event(this, spokenValue());
    QAccessible::updateAccessibility(&event);
}

QString HexView::spokenValue() const
{
    if (layout_.bytes() == 0) {
        return message_;
    }
    const auto byte = cache_.byteAt(caret_);
    QString digits = byte ? formatHex(static_cast<unsigned>(*byte), 2) : QString();
    if (cache_.isUnreadable(caret_)) {
        digits = harmName(core::Harm::Unreadable);
    }
    const QString place = formatCount(caret_);
    //: %1 place of a byte, %2 the byte in hexadecimal, %3 the field that it belongs to
    return spoken_.isEmpty() ? tr("Position %1: %2").arg(place, digits)
                             : tr("Position %1: %2, %3").arg(place, digits, spoken_);
}

int HexView::visibleRows() const
{
    return std::max(1, viewport()->height() / painter_.rowHeight());
}

void HexView::setTop(std::uint64_t row)
{
    top_ = row;
    refresh();
}

std::vector<ByteSpan> HexView::shownSpans() const
{
    std::vector<ByteSpan> spans;
    const int rows = viewport()->height() / painter_.rowHeight() + 1;
    for (int i = 0; i < rows && top_ + static_cast<std::uint64_t>(i) < layout_.rows(); ++i) {
        const HexRow row = layout_.rowAt(top_ + static_cast<std::uint64_t>(i));
        if (row.kind == HexRow::Kind::Title) {
            continue;
        }
        if (!spans.empty() && spans.back().end() == row.from) {
            spans.back().length += row.length;
        } else {
            spans.push_back({row.from, row.length});
        }
    }
    return spans;
}

/// Keeps the rows in view within the file, and asks the cache for them.
void HexView::refresh()
{
    const std::uint64_t rows = std::min(layout_.rows(), static_cast<std::uint64_t>(visibleRows()));
    top_ = std::min(top_, layout_.rows() - rows);
    horizontalScrollBar()->setPageStep(viewport()->width());
    horizontalScrollBar()->setRange(0, std::max(0, static_cast<int>(geometry().width()) - viewport()->width()));
    cache_.want(shownSpans());
    if (rows > 0) {
        const HexRow end = layout_.rowAt(top_ + rows - 1);
        const std::uint64_t from = layout_.rowAt(top_).from;
        minimap_->setShown({from, end.from + end.length - from});
    }
    viewport()->update();
}

void HexView::paintEvent(QPaintEvent* event)
{
    QPainter painter(viewport());
    HexMarks marks = marks_;
    if (hasFocus() && layout_.bytes() > 0) {
        marks.caret = caret_;
    }
    painter_.paint(painter, event->rect(), layout_, titles_, cache_, marks, top_,
                   horizontalScrollBar()->value());
    if (!message_.isEmpty()) {
        painter.setPen(Tints::current().color(Tint::Text2));
        painter.setFont(QApplication::font());
        painter.drawText(viewport()->rect().adjusted(24, 12, -24, -12), Qt::AlignCenter | Qt::TextWordWrap, message_);
    }
    if (hasFocus()) {
        painter.setPen(QPen(Tints::current().color(Tint::Accent), 2));
        painter.drawRect(viewport()->rect().adjusted(1, 1, -1, -1));
    }
}

void HexView::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    const QRect port = viewport()->geometry();
    minimap_->setGeometry(port.right() + 1, port.top(), kMapWidth, port.height());
    if (const bool needsCompact = width() < scaled(kCompactBelow); needsCompact != compact_) {
        restyle();
    } else {
        arrange();
    }
}

void HexView::setSelected(const ByteSpan& span, bool filled, std::vector<ByteSpan> parents)
{
    marks_.selected = span;
    marks_.filled = filled;
    marks_.parents = std::move(parents);
    const bool outside = caret_ < span.from || caret_ >= std::max(span.end(), span.from + 1);
    if (outside) {
        caret_ = std::min(span.from, layout_.bytes() == 0 ? 0 : layout_.bytes() - 1);
        anchor_ = caret_;
        column_ = layout_.columnOf(caret_);
    }
    minimap_->setSelected(span.from);
    viewport()->update();
}

void HexView::setHovered(const ByteSpan& span)
{
    if (span != marks_.hovered) {
        marks_.hovered = span;
        viewport()->update();
    }
}

void HexView::setWrong(std::vector<ByteSpan> spans)
{
    marks_.wrong = std::move(spans);
    viewport()->update();
}

void HexView::reveal(const ByteSpan& span)
{
    if (layout_.bytes() == 0) {
        return;
    }
    const std::uint64_t last = layout_.bytes() - 1;
    const std::uint64_t from = layout_.rowOf(std::min(span.from, last));
    const std::uint64_t to = layout_.rowOf(std::min(span.length == 0 ? span.from : span.end() - 1, last));
    const auto rows = static_cast<std::uint64_t>(visibleRows());
    if (from >= top_ && from < top_ + rows && (to < top_ + rows || from == top_)) {
        return; // seen already
    }
    const bool nearBelow = to >= top_ + rows && to - (top_ + rows) < 2 && to - from < rows;
    if (nearBelow) {
        setTop(to - rows + 1);
    } else if (from < top_ && top_ - from <= 2) {
        setTop(from);
    } else { // with some rows before it, for the context
        setTop(from - std::min({from, rows / 4, to - from < rows ? rows - (to - from) - 1 : rows}));
    }
}

void HexView::showAtTop(std::uint64_t pos)
{
    if (layout_.bytes() > 0) {
        setTop(layout_.rowOf(std::min(pos, layout_.bytes() - 1)));
    }
}

void HexView::setFoldsAll(bool folds)
{
    foldsAll_ = folds;
    std::vector<HexRange> ranges = layout_.ranges();
    for (HexRange& range : ranges) {
        range.folded = folds;
    }
    rebuild(std::move(ranges));
    emit foldsChanged();
}

void HexView::toggleFold(std::size_t range)
{
    if (!layout_.canFold(range)) {
        return;
    }
    std::vector<HexRange> ranges = layout_.ranges();
    ranges[range].folded = !ranges[range].folded;
    rebuild(std::move(ranges));
    emit foldsChanged();
}

std::optional<QRect> HexView::cellRect(std::uint64_t pos) const
{
    if (pos >= layout_.bytes()) {
        return std::nullopt;
    }
    const std::uint64_t row = layout_.rowOf(pos);
    if (row < top_ || row - top_ >= static_cast<std::uint64_t>(visibleRows())) {
        return std::nullopt;
    }
    const double x = painter_.geometry().byteX(layout_.columnOf(pos)) - horizontalScrollBar()->value();
    return QRectF(x, static_cast<double>(row - top_) * rowHeight(), 2 * painter_.geometry().charWidth, rowHeight())
        .toAlignedRect();
}

std::optional<HexView::Hit> HexView::hitAt(const QPointF& place, bool nearest) const
{
    if (layout_.rows() == 0 || (!nearest && place.y() < 0)) {
        return std::nullopt;
    }
    const double shown = std::floor(place.y() / painter_.rowHeight());
    std::uint64_t row = top_;
    if (shown >= 0) {
        row += static_cast<std::uint64_t>(shown);
    } else {
        row -= std::min(row, static_cast<std::uint64_t>(-shown));
    }
    if (row >= layout_.rows()) {
        if (!nearest) {
            return std::nullopt;
        }
        row = layout_.rows() - 1;
    }
    return Hit{byteInRow(row, geometry().columnAt(place.x() + horizontalScrollBar()->value())),
               layout_.rowAt(row).range};
}

std::uint64_t HexView::byteInRow(std::uint64_t row, int column) const
{
    const HexRow found = layout_.rowAt(row);
    if (found.kind == HexRow::Kind::Title) {
        return found.from;
    }
    return found.from + std::min(static_cast<std::uint64_t>(column), found.length - 1);
}

void HexView::keyPressEvent(QKeyEvent* event)
{
    if (layout_.bytes() == 0) {
        QAbstractScrollArea::keyPressEvent(event);
        return;
    }
    const int key = event->key();
    if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space) {
        if (const auto title = layout_.rowAt(layout_.rowOf(caret_)).range) {
            toggleFold(*title);
        } else {
            emit activated(caret_);
        }
        return;
    }
    if (event->matches(QKeySequence::SelectAll)) {
        emit rangeSelected(0, layout_.bytes());
        return;
    }
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    const bool plain = (modifiers & ~(Qt::ShiftModifier | Qt::ControlModifier)) == Qt::NoModifier;
    const auto next = plain ? moved(key, modifiers.testFlag(Qt::ControlModifier)) : std::nullopt;
    if (!next) {
        QAbstractScrollArea::keyPressEvent(event);
        return;
    }
    const int column = column_;
    moveCaret(*next, modifiers.testFlag(Qt::ShiftModifier));
    const bool vertical = key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_PageUp || key == Qt::Key_PageDown;
    if (vertical) {
        column_ = column; // short rows and titles on the way do not bend it
    }
}

/// Where a key takes the caret; nothing for other keys. With Ctrl only Home and End mean something here: Ctrl with Up
/// and Down goes from record to record.
std::optional<std::uint64_t> HexView::moved(int key, bool whole) const
{
    const std::uint64_t last = layout_.bytes() - 1;
    const std::uint64_t row = layout_.rowOf(caret_);
    const HexRow here = layout_.rowAt(row);
    const auto page = static_cast<std::uint64_t>(visibleRows());
    if (whole && key != Qt::Key_Home && key != Qt::Key_End) {
        return std::nullopt;
    }
    switch (key) {
    case Qt::Key_Left:
        return here.kind == HexRow::Kind::Title ? here.from - std::min<std::uint64_t>(here.from, 1)
                                                : caret_ - std::min<std::uint64_t>(caret_, 1);
    case Qt::Key_Right:
        return std::min(last, here.kind == HexRow::Kind::Title ? here.from + std::max<std::uint64_t>(here.length, 1)
                                                               : caret_ + 1);
    case Qt::Key_Up:
    case Qt::Key_Down:
        // Past titles that stand for nothing. Above the first row, the number wraps around.
        for (std::uint64_t next = row; (key == Qt::Key_Up ? --next : ++next) < layout_.rows();) {
            if (layout_.rowAt(next).length > 0) {
                return byteInRow(next, column_);
            }
        }
        return caret_;
    case Qt::Key_PageUp:
        return byteInRow(row - std::min(row, page), column_);
    case Qt::Key_PageDown:
        return byteInRow(std::min(row + page, layout_.rows() - 1), column_);
    case Qt::Key_Home:
        return whole ? 0 : here.from;
    case Qt::Key_End:
        return whole ? last : byteInRow(row, layout_.perRow() - 1);
    default:
        return std::nullopt;
    }
}

void HexView::moveCaret(std::uint64_t pos, bool extend)
{
    caret_ = std::min(pos, layout_.bytes() - 1);
    anchor_ = extend ? anchor_ : caret_;
    column_ = layout_.columnOf(caret_);
    reveal({caret_, 1});
    viewport()->update();
    if (extend) {
        const std::uint64_t from = std::min(anchor_, caret_);
        emit rangeSelected(from, std::max(anchor_, caret_) - from + 1);
    } else if (const auto title = layout_.rowAt(layout_.rowOf(caret_)).range) {
        const HexRange range = layout_.ranges()[*title];
        emit titleSelected(range.from, range.length);
    } else {
        emit caretMoved(caret_);
    }
}

void HexView::mousePressEvent(QMouseEvent* event)
{
    pressedAddress_ = event->button() == Qt::LeftButton && isOnAddresses(event->position());
    if (pressedAddress_) {
        setHexAddresses(!hasHexAddresses());
        return;
    }
    const auto hit = hitAt(event->position(), false);
    // A right click inside the selection keeps it for the context menu.
    const bool outside = hit && hit->pos - marks_.selected.from >= marks_.selected.length;
    if (!hit || (event->button() != Qt::LeftButton && !(event->button() == Qt::RightButton && outside))) {
        return;
    }
    if (hit->title) {
        const HexRange range = layout_.ranges()[*hit->title];
        const double chevronEnd = geometry().byteX(0) + 2 * geometry().charWidth - horizontalScrollBar()->value();
        if (layout_.canFold(*hit->title) && event->position().x() < chevronEnd) {
            toggleFold(*hit->title);
            return;
        }
        caret_ = std::max(hit->pos, range.from);
        anchor_ = caret_;
        emit titleSelected(range.from, range.length);
        return;
    }
    moveCaret(hit->pos, event->modifiers().testFlag(Qt::ShiftModifier));
}

void HexView::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (isOnAddresses(event->position())) { // the second of two quick clicks
        mousePressEvent(event);
        return;
    }
    const auto hit = hitAt(event->position(), false);
    if (hit && hit->title && event->button() == Qt::LeftButton) {
        toggleFold(*hit->title);
    } else if (hit) {
        emit activated(hit->pos);
    }
}

void HexView::mouseMoveEvent(QMouseEvent* event)
{
    if (!(event->buttons() & Qt::LeftButton)) {
        hoverAt(event->position());
        return;
    }
    if (pressedAddress_) {
        return;
    }
    dragPlace_ = event->position();
    dragOn();
    if (dragPlace_.y() >= 0 && dragPlace_.y() <= viewport()->height()) {
        dragTimer_.stop();
    } else if (!dragTimer_.isActive()) {
        dragTimer_.start(kDragIntervalMs);
    }
}

void HexView::dragOn()
{
    if (const auto hit = hitAt(dragPlace_, true); hit && hit->pos != caret_) {
        moveCaret(hit->pos, true);
    }
}

void HexView::wheelEvent(QWheelEvent* event)
{
    if (std::abs(event->angleDelta().x()) > std::abs(event->angleDelta().y())) {
        QAbstractScrollArea::wheelEvent(event);
        return;
    }
    constexpr int kStep = QWheelEvent::DefaultDeltasPerStep;
    wheelRest_ -=
        event->angleDelta().y() * (event->modifiers().testFlag(Qt::ShiftModifier) ? visibleRows() : kRowsAWheelStep);
    const int rows = wheelRest_ / kStep;
    wheelRest_ -= rows * kStep;
    const auto distance = static_cast<std::uint64_t>(std::abs(rows));
    setTop(rows < 0 ? top_ - std::min(top_, distance) : top_ + distance);
    event->accept();
}

void HexView::hoverAt(const QPointF& place)
{
    viewport()->setCursor(isOnAddresses(place) ? Qt::PointingHandCursor : Qt::IBeamCursor);
    const auto hit = isOnAddresses(place) ? std::nullopt : hitAt(place, false);
    const core::FieldLeaf* const leaf = hit && !hit->title ? cache_.leafAt(hit->pos) : nullptr;
    ByteSpan span = leaf != nullptr ? ByteSpan{leaf->pos, leaf->length} : ByteSpan{};
    if (leaf != nullptr && innerField_) {
        span = innerField_(hit->pos).value_or(span);
    }
    if (span != marks_.hovered) {
        setHovered(span);
        pointing_ = span.length > 0;
        emit hovered(span.from, span.length);
    }
}

bool HexView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave && std::exchange(pointing_, false)) {
        setHovered({});
        emit hovered(0, 0);
    }
    return QAbstractScrollArea::viewportEvent(event);
}

} // namespace ui
