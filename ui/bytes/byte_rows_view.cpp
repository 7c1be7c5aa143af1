// The lines are the rows that were read last. Whatever needs others, such as unfolding or a jump, notes where to go on
// their arrival and asks for them. Until then the old lines stay on the screen.
//
// A log has no row numbers, so the scroll bar stands for its bytes, unless all of its rows are held.

#include "ui/bytes/byte_rows_view.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>

#include "ui/document/names.h"
#include "ui/document/step_changes.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kColumnTitlesHeight = 25;
constexpr int kByteHeadingHeight = 31;
constexpr int kHeightForTitlesAndHeading = 260; // below it, the rows need the room of the titles
constexpr int kScreensBefore = 3;
constexpr int kScreensAfter = 5;
constexpr int kLeastScreenRows = 30;
constexpr int kRowsAboveFault = 3;
constexpr int kByteScrollSteps = 1'000'000;
/// A filter is searched for so far at first, so that the nearest matches appear before the rest of the log is read.
constexpr std::uint64_t kFirstSearchedBytes = std::uint64_t{64} << 20;
constexpr std::uint64_t kSearchGrowth = 4;

bool isOpenIntactRecord(const core::ByteBlock& block)
{
    return block.id.kind == core::BlockKind::Record && block.isOpen && !block.isInFault();
}

std::vector<ByteLine> linesOfRows(const core::ByteRows& rows)
{
    std::vector<ByteLine> lines;
    const core::ByteBlock* previous = nullptr;
    for (const core::ByteBlock& block : rows.blocks) {
        const bool isSetOff =
            previous != nullptr &&
            (previous->unit != block.unit || isOpenIntactRecord(*previous) || isOpenIntactRecord(block) ||
             block.id.kind == core::BlockKind::Batch || block.id.kind == core::BlockKind::Segment);
        for (std::size_t row = 0; row < block.rows.size(); ++row) {
            lines.push_back({.block = &block, .row = row, .hasRuleAbove = isSetOff && row == 0});
        }
        previous = &block;
    }
    return lines;
}

bool isUnreadLine(const ByteLine& line)
{
    return line.bytes().kind == core::RowKind::Unread;
}

core::BytePlace placeOfLine(const ByteLine& line)
{
    return line.block->placeOf(line.bytes().pos);
}

double shareOfPlace(const core::PartitionDir& partition, const core::BytePlace& place)
{
    std::uint64_t before = place.pos;
    for (const core::Segment& segment : partition.segments) {
        before += segment.base < place.segment ? segment.log.size : 0;
    }
    return static_cast<double>(before) / std::max(static_cast<double>(partition.logBytes()), 1.0);
}

core::BytePlace placeAtShare(const core::PartitionDir& partition, double share)
{
    auto pos = static_cast<std::uint64_t>(share * static_cast<double>(partition.logBytes()));
    core::BytePlace place;
    for (const core::Segment& segment : partition.segments) {
        place = {segment.base, std::min(pos, segment.log.size)};
        if (pos < segment.log.size) {
            break;
        }
        pos -= segment.log.size;
    }
    return place;
}

} // namespace

ByteRowsView::ByteRowsView(QWidget* parent)
    : QAbstractScrollArea(parent)
    , maxBytes_(kFirstSearchedBytes)
{
    setSpokenValue(this, QAccessible::List, [this] { return spokenText(); });
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    viewport()->setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, &ByteRowsView::followScrollBar);
    onToolTip(viewport(), [this](const QPoint& point) { return toolTipAt(point); });
    onRestyle(this, [this] { restyle(); });
    restyle();
}

void ByteRowsView::setPartition(std::shared_ptr<const core::PartitionDir> partition, core::Offset logEnd)
{
    logEnd_ = logEnd;
    partition_ = std::move(partition);
    restyle();
}

void ByteRowsView::clear()
{
    lines_.clear();
    rows_.reset();
    folding_ = {};
    anchor_ = {};
    focus_ = {};
    top_ = 0;
    fault_.reset();
    dragStart_.reset();
    dragged_.reset();
    current_.reset();
    hovered_.reset();
    isWaiting_ = false;
    arrival_ = Arrival::Stay;
    explains_ = false;
    updateExplanation();
    viewport()->update();
}

void ByteRowsView::setMostBytesPerRow(int bytes)
{
    mostBytesPerRow_ = bytes;
    restyle();
}

void ByteRowsView::setPlaceholder(const QString& text)
{
    placeholder_ = text;
    viewport()->update();
}

void ByteRowsView::setMatches(HitPositions positions, std::uint64_t length)
{
    matches_ = std::move(positions);
    matchLength_ = length;
    viewport()->update();
}

void ByteRowsView::setHasHeading(bool has)
{
    if (std::exchange(hasHeading_, has) != has) {
        viewport()->update();
    }
}

void ByteRowsView::restyle()
{
    // Decompressed records can have higher positions than their small file.
    LargestNumbers largest{.position = 999'999, .offset = logEnd_.value};
    if (partition_ != nullptr) {
        for (const core::Segment& segment : partition_->segments) {
            largest.position = std::max(largest.position, segment.log.size);
        }
    }

    const bool showedCurrent = painter_ != nullptr && !rectOfLine(lineOf(current_)).isNull();
    const std::unique_ptr<ByteRowsPainter> former = std::move(painter_);
    painter_ = std::make_unique<ByteRowsPainter>(viewport()->width(), mostBytesPerRow_, largest);
    for (const ByteLine& line : lines_) {
        line.chips.reset();
    }
    updateExplanation();
    const bool hasNewShape = former == nullptr || former->shape() != painter_->shape();
    if (hasNewShape && (rows_ != nullptr || isWaiting_)) {
        readAgain();
        if (showedCurrent && arrival_ == Arrival::Stay) { // shorter rows are more, and would push it out of view
            arrival_ = Arrival::KeepCurrent;
        }
    }
    viewport()->update();
}

core::ByteRowsRequest ByteRowsView::request() const
{
    const auto screen = static_cast<std::size_t>(std::max(rowsInView(), kLeastScreenRows));
    return {.anchor = anchor_,
            .rowsBefore = kScreensBefore * screen,
            .rowsAfter = kScreensAfter * screen,
            .shape = painter_->shape(),
            .folding = folding_,
            .maxBytes = maxBytes_,
            .focus = focus_};
}

void ByteRowsView::ask(const core::BytePlace& anchor, Arrival arrival, const std::optional<core::BytePlace>& focus)
{
    anchor_ = anchor;
    focus_ = focus.value_or(lines_.empty() ? anchor : placeOfLine(lines_.at(static_cast<std::size_t>(top_))));
    arrival_ = arrival;
    isWaiting_ = true;
    emit rowsWanted();
}

void ByteRowsView::askAroundTop()
{
    ask(lines_.empty() ? anchor_ : spotOfLine(top_).block.place, Arrival::Stay);
}

void ByteRowsView::readAgain()
{
    maxBytes_ = kFirstSearchedBytes;
    if (isWaiting_) {
        emit rowsWanted();
    } else {
        askAroundTop();
    }
}

void ByteRowsView::askIfNearEdge()
{
    if (isWaiting_ || rows_ == nullptr || askIfNearUnreadRows()) {
        return;
    }
    const int screen = rowsInView();
    const bool lacksEarlier = !rows_->hasStart && top_ <= screen;
    const bool lacksLater = !rows_->hasEnd && static_cast<int>(lines_.size()) - top_ <= 2 * screen;
    if (!lacksEarlier && !lacksLater) {
        return;
    }

    // If the rows around this very place are too few, the search has given up, and must go further.
    if (lines_.empty() || spotOfLine(top_).block.place == anchor_) {
        if (maxBytes_ > UINT64_MAX / kSearchGrowth) {
            return;
        }
        maxBytes_ *= kSearchGrowth;
    }
    askAroundTop();
}

/// Of an open fold, only the rows around the focus are held.
bool ByteRowsView::askIfNearUnreadRows()
{
    const int end = std::min(top_ + 2 * rowsInView(), static_cast<int>(lines_.size()));
    for (int number = std::max(top_ - rowsInView(), 0); number < end; ++number) {
        if (const ByteLine& line = lines_[static_cast<std::size_t>(number)]; isUnreadLine(line)) {
            const std::uint64_t nearEdge = line.bytes().pos + (number < top_ ? line.bytes().hidden : 0);
            ask(line.block->id.place, Arrival::Stay, line.block->placeOf(nearEdge));
            return true;
        }
    }
    return false;
}

void ByteRowsView::setRows(std::shared_ptr<const core::ByteRows> rows)
{
    const Spot top = lines_.empty() ? Spot{.block = {anchor_, core::BlockKind::Segment}} : spotOfLine(top_);
    lines_ = linesOfRows(*rows);
    rows_ = std::move(rows);
    isWaiting_ = false;
    hovered_.reset();
    top_ = std::max(nearestLine(top), 0);
    updateExplanation();

    // A row that was clicked does not move, even if that leaves room below the end of the log.
    const Arrival arrival = std::exchange(arrival_, Arrival::Stay);
    if (arrival == Arrival::UnderPointer) {
        updateScrollBar();
        viewport()->update();
        emit moved();
        return;
    }
    arrive(arrival);
    scrollTo(top_);
}

void ByteRowsView::arrive(Arrival arrival)
{
    const int atAnchor = std::max(nearestLine({.block = {anchor_, core::BlockKind::Segment}}), 0);
    switch (arrival) {
    case Arrival::Stay:
    case Arrival::UnderPointer:
        break;
    case Arrival::KeepCurrent:
        makeVisible(lineOf(current_));
        break;
    case Arrival::ShowCurrent:
        // What was unfolded at the bottom of the view comes into it, as far as the current line stays there too.
        if (const core::ByteBlock* const block = currentBlock()) {
            const int lastLine = lineOf(Spot{block->id, block->rows.back().pos});
            top_ = std::max(top_, topThatShows(lastLine));
        }
        makeVisible(lineOf(current_));
        break;
    case Arrival::Target:
        top_ = atAnchor;
        if (!showTarget()) {
            current_.reset();
            updateExplanation();
        }
        break;
    case Arrival::Anchor:
        top_ = atAnchor;
        if (!lines_.empty() && lines_[static_cast<std::size_t>(top_)].block->holds(anchor_)) {
            top_ = lineOf(Spot{spotOfLine(top_).block, anchor_.pos});
        }
        break;
    case Arrival::Fault:
        top_ = atAnchor;
        placeFault();
        break;
    case Arrival::FirstRow:
        chooseLine(0);
        break;
    case Arrival::LastRow:
        chooseLine(static_cast<int>(lines_.size()) - 1);
        break;
    }
}

void ByteRowsView::reveal(const ByteTarget& target)
{
    target_ = target;
    dragStart_.reset();
    dragged_.reset();
    const bool isJumping = isWaiting_ && arrival_ != Arrival::Stay;
    if (isJumping || !showTarget()) {
        maxBytes_ = kFirstSearchedBytes;
        ask(target.anchor, Arrival::Target, target.place);
    }
}

/// Returns false if no block has the target's bytes. It may have to unfold that block first, and is then called again.
bool ByteRowsView::showTarget()
{
    const auto holder =
        std::ranges::find_if(lines_, [this](const ByteLine& line) { return line.block->holds(target_.place); });
    if (holder == lines_.end()) {
        return false;
    }
    const core::ByteBlock& block = *holder->block;
    const std::uint64_t pos = target_.place.inner.value_or(target_.place.pos);
    const bool isWholeBlock = pos == block.pos && (target_.length == 0 || target_.length >= block.length);
    const bool hasManyFields = block.fields.size() > 1;
    const bool isField = !isWholeBlock && hasManyFields && target_.length <= block.pos + block.length - pos;

    if (isWholeBlock && !target_.isTaught && !target_.isMatch && showFlipInPlaceOf(block)) {
        return true;
    }

    const bool isInFold = block.id.kind == core::BlockKind::Run && target_.length != block.length;
    const bool isTaughtBlock = target_.isTaught && hasManyFields && target_.length == block.length;
    const bool hidesMatch = target_.isMatch && !holder->bytes().shows(pos + target_.length - 1);
    const bool hidesPosition =
        block.id.kind == core::BlockKind::Compressed && target_.length == 0 && !holder->bytes().shows(pos);
    if (!block.isOpen && (isField || isInFold || isTaughtBlock || hidesMatch || hidesPosition) &&
        !folding_.isOpen[block.id]) {
        folding_.isOpen[block.id] = true;
        ask(target_.anchor, Arrival::Target, target_.place);
        return true;
    }

    const ByteLine& line = lines_[static_cast<std::size_t>(lineOf(Spot{block.id, pos}))];
    const core::ByteField* const longField = isWholeBlock ? nullptr : line.longField();
    if (longField != nullptr && !line.bytes().shows(pos) && folding_.shownBytes.insert(target_.place).second) {
        ask(target_.anchor, Arrival::Target, target_.place);
        return true;
    }

    // The colour of a selected field would hide a wrong byte in it.
    const bool isWrongByte = std::ranges::count(block.wrong, pos, &core::ByteSpan::from) > 0 && !target_.isTaught;
    const bool isByte = longField != nullptr && target_.length < longField->field.length;
    current_ = Spot{block.id, isField || isByte || target_.isMatch ? pos : block.pos,
                    isField && !isWrongByte && !isByte && !target_.isMatch};
    explains_ = isField && (explains_ || target_.isTaught);
    updateExplanation();
    placeTarget(lineOf(current_));
    return true;
}

/// Who goes to a batch or a record with a flipped bit wants to see that bit, which can be far from its start.
bool ByteRowsView::showFlipInPlaceOf(const core::ByteBlock& block)
{
    const auto flipped = std::ranges::find_if(lines_, [&block](const ByteLine& line) {
        const bool isInBatch = block.id.kind == core::BlockKind::Batch && line.block->unit == block.unit &&
                               line.block->id.place.segment == block.id.place.segment;
        return line.showsFlip() && (isInBatch || line.block == &block);
    });
    if (flipped == lines_.end()) {
        return false;
    }
    current_ = Spot{flipped->block->id, flipped->block->flip->pos};
    updateExplanation();
    placeTarget(lineOf(current_));
    if (selectedBytes()) {
        emit currentChanged();
    }
    return true;
}

/// A fault is shown from its beginning on, and anything else with a few rows above it. What is in view does not move.
void ByteRowsView::placeTarget(int line)
{
    const auto lineAtIndex = [this](int index) -> const ByteLine& { return lines_[static_cast<std::size_t>(index)]; };
    const core::ByteBlock& block = *lineAtIndex(line).block;
    int first = line - static_cast<int>(lineAtIndex(line).row);
    while (block.isInFault() && first > 0 && lineAtIndex(first - 1).block->unit == block.unit) {
        --first;
    }

    const bool isFaultItself = block.isInFault() && (block.pos == block.unit || !block.wrong.empty());
    const bool hasJumped = anchor_ == target_.anchor;
    if (hasJumped || isFaultItself || line < top_ || topThatShows(line) > top_) {
        const bool isLow = rowsInView() < 4 * kRowsAboveFault;
        const int wanted = first - (isLow || block.isInFault() ? 0 : kRowsAboveFault);
        const bool isFarIntoFault = topThatShows(line) > wanted;
        top_ = std::max(isFarIntoFault ? line - rowsInView() / 3 : wanted, 0);
    }
    makeVisible(line);
}

void ByteRowsView::showFault(const core::BytePlace& place)
{
    clear();
    fault_ = place;
    fitFault();
}

void ByteRowsView::fitFault()
{
    folding_.faults = core::FaultDetail::Blocks;
    ask(*fault_, Arrival::Fault);
}

/// The fault reaches from its first row to the first row after it. If that is too high, it is read again with less
/// detail.
void ByteRowsView::placeFault()
{
    if (lines_.empty() || !fault_) {
        return;
    }
    const core::ByteBlock& inFault = *lines_[static_cast<std::size_t>(top_)].block;
    const auto isOfFault = [&inFault](const ByteLine& line) {
        return line.block->unit == inFault.unit && line.block->id.place.segment == inFault.id.place.segment;
    };
    const auto beginning = std::ranges::find_if(lines_, isOfFault);
    const auto after = std::find_if_not(beginning, std::prev(lines_.end()), isOfFault);
    const auto first = static_cast<int>(beginning - lines_.begin());
    const int neededTop = topThatShows(static_cast<int>(after - lines_.begin()));
    top_ = neededTop < first ? first - 1 : first;

    using Detail = core::FaultDetail;
    if (neededTop > first && folding_.faults != Detail::Edges) {
        folding_.faults = folding_.faults == Detail::Blocks ? Detail::Runs : Detail::Edges;
        ask(*fault_, Arrival::Fault);
    }
}

void ByteRowsView::goToEnd(int direction)
{
    if (partition_ != nullptr) {
        maxBytes_ = UINT64_MAX; // the first or last match, however far away it is
        ask(placeAtShare(*partition_, direction < 0 ? 0 : 1), direction < 0 ? Arrival::FirstRow : Arrival::LastRow);
    }
}

ByteRowsView::Spot ByteRowsView::spotOfLine(int line) const
{
    const ByteLine& shown = lines_.at(static_cast<std::size_t>(line));
    return {shown.block->id, shown.bytes().pos};
}

/// If the spot's block is gone, the first line at or after its place. -1 if there are no lines.
int ByteRowsView::nearestLine(const Spot& spot) const
{
    if (const int exact = lineOf(spot); exact >= 0) {
        return exact;
    }
    const auto found = std::ranges::find_if(lines_, [&spot](const ByteLine& line) {
        return line.block->id.place >= spot.block.place || line.block->holds(spot.block.place);
    });
    return std::min(static_cast<int>(found - lines_.begin()), static_cast<int>(lines_.size()) - 1);
}

/// -1 if its block is not among the lines.
int ByteRowsView::lineOf(const std::optional<Spot>& spot) const
{
    int found = -1;
    for (std::size_t line = 0; spot && line < lines_.size(); ++line) {
        const ByteLine& each = lines_[line];
        if (each.block->id == spot->block && (each.isFirst() || each.bytes().pos <= spot->pos)) {
            found = static_cast<int>(line);
        }
    }
    return found;
}

int ByteRowsView::heightOfLine(int line) const
{
    const int row = painter_->heightOf(lines_[static_cast<std::size_t>(line)]);
    if (const std::optional<FlipBox> flip = flipBoxOf(line)) {
        return row + flip->height();
    }
    return row + (explanation_ && line == explainedLine_ ? explanation_->height() : 0);
}

/// A line has room for one box, and the user has asked for the explanation.
std::optional<FlipBox> ByteRowsView::flipBoxOf(int line) const
{
    const bool isExplained = explanation_ && line == explainedLine_;
    if (line < 0 || isExplained || !lines_[static_cast<std::size_t>(line)].showsFlip()) {
        return std::nullopt;
    }
    const int left = painter_->bytesLeft();
    return FlipBox(*lines_[static_cast<std::size_t>(line)].block->flip, viewport()->width() - left - scaled(12),
                   painter_->titleLeft() - left);
}

int ByteRowsView::titlesHeight() const
{
    const bool isLow = viewport()->height() < scaled(kHeightForTitlesAndHeading);
    return hasHeading_ && isLow ? 0 : scaled(kColumnTitlesHeight);
}

int ByteRowsView::topOfLines() const
{
    return titlesHeight() + (hasHeading_ ? scaled(kByteHeadingHeight) : 0);
}

/// A step stops before rows that are not read yet, or it would skip all of them.
int ByteRowsView::reachableLine(int from, int to) const
{
    const int step = to < from ? -1 : 1;
    const auto isReachable = [this](int line) {
        return line >= 0 && line < std::ssize(lines_) && !isUnreadLine(lines_[static_cast<std::size_t>(line)]);
    };
    while (from != to && isReachable(from + step)) {
        from += step;
    }
    return from;
}

int ByteRowsView::roomForLines() const
{
    return viewport()->height() - topOfLines();
}

int ByteRowsView::rowsInView() const
{
    return std::max(roomForLines() / painter_->rowHeight(), 1);
}

QRect ByteRowsView::rectOfLine(int line) const
{
    int y = topOfLines();
    for (int each = top_; each < static_cast<int>(lines_.size()) && y < viewport()->height(); ++each) {
        if (each == line) {
            return {0, y, viewport()->width(), painter_->heightOf(lines_[static_cast<std::size_t>(line)])};
        }
        y += heightOfLine(each);
    }
    return {};
}

/// -1 above the lines, below them, and in the explanation.
int ByteRowsView::lineAt(int y) const
{
    int top = topOfLines();
    for (int line = top_; line < static_cast<int>(lines_.size()) && top <= y; ++line) {
        if (y < top + painter_->heightOf(lines_[static_cast<std::size_t>(line)])) {
            return line;
        }
        top += heightOfLine(line);
    }
    return -1;
}

/// The first top line with which all of `line` is in view.
int ByteRowsView::topThatShows(int line) const
{
    int top = line;
    for (int used = heightOfLine(line); top > 0 && used + heightOfLine(top - 1) <= roomForLines();) {
        used += heightOfLine(--top);
    }
    return top;
}

void ByteRowsView::makeVisible(int line)
{
    if (line >= 0) {
        scrollTo(std::clamp(top_, topThatShows(line), line));
    }
}

void ByteRowsView::scrollByRows(int rows)
{
    fault_.reset();
    scrollTo(reachableLine(top_, top_ + rows));
}

void ByteRowsView::scrollTo(int line)
{
    top_ = lines_.empty() ? 0 : std::clamp(line, 0, topThatShows(static_cast<int>(lines_.size()) - 1));
    updateScrollBar();
    viewport()->update();
    askIfNearEdge();
    emit moved();
}

void ByteRowsView::updateScrollBar()
{
    QScrollBar* const bar = verticalScrollBar();
    if (bar->isSliderDown()) {
        return;
    }
    const int lastTop = lines_.empty() ? 0 : topThatShows(static_cast<int>(lines_.size()) - 1);
    if (lines_.empty() || partition_ == nullptr ||
        (rows_->hasStart && rows_->hasEnd && std::ranges::none_of(lines_, isUnreadLine))) {
        bar->setRange(0, lastTop);
        bar->setPageStep(rowsInView());
        bar->setValue(top_);
        return;
    }

    const bool showsEnd = rows_->hasEnd && top_ == lastTop;
    const double share = showsEnd ? 1 : shareOfPlace(*partition_, placeOfLine(lines_[static_cast<std::size_t>(top_)]));
    bar->setRange(0, kByteScrollSteps);
    bar->setPageStep(kByteScrollSteps / 100);
    bar->setValue(static_cast<int>(share * kByteScrollSteps));
}

void ByteRowsView::followScrollBar(int action)
{
    const QScrollBar* const bar = verticalScrollBar();
    fault_.reset();
    switch (action) {
    case QAbstractSlider::SliderSingleStepAdd:
    case QAbstractSlider::SliderSingleStepSub:
        scrollByRows(action == QAbstractSlider::SliderSingleStepAdd ? 1 : -1);
        break;
    case QAbstractSlider::SliderPageStepAdd:
    case QAbstractSlider::SliderPageStepSub:
        scrollByRows(action == QAbstractSlider::SliderPageStepAdd ? rowsInView() : -rowsInView());
        break;
    default:
        if (bar->maximum() != kByteScrollSteps) {
            scrollTo(bar->sliderPosition());
        } else if (partition_ != nullptr) {
            maxBytes_ = kFirstSearchedBytes;
            const core::BytePlace place =
                placeAtShare(*partition_, static_cast<double>(bar->sliderPosition()) / kByteScrollSteps);
            ask(place, Arrival::Anchor, place);
        }
    }
}

const core::ByteBlock* ByteRowsView::currentBlock() const
{
    const int line = lineOf(current_);
    return line < 0 ? nullptr : lines_[static_cast<std::size_t>(line)].block;
}

const core::ByteField* ByteRowsView::currentField() const
{
    const core::ByteBlock* const block = currentBlock();
    const auto number = block != nullptr && current_->isField ? block->fieldAt(current_->pos) : std::nullopt;
    return number ? &block->fields[*number] : nullptr;
}

std::optional<core::ByteSpan> ByteRowsView::selectedBytes() const
{
    const int number = lineOf(current_);
    if (dragged_ || number < 0) {
        return dragged_;
    }
    const ByteLine& line = lines_[static_cast<std::size_t>(number)];
    const std::uint64_t pos = current_->pos;
    const bool isByte =
        !current_->isField && pos != line.block->pos && line.longField() != nullptr && line.bytes().shows(pos);
    return isByte ? std::optional(core::ByteSpan{pos, pos + 1}) : std::nullopt;
}

ByteHeading ByteRowsView::heading() const
{
    const int current = lineOf(current_);
    const int first = rectOfLine(current).isNull() ? top_ : current;
    const auto line =
        std::find_if(lines_.begin() + first, lines_.end(), [](const ByteLine& each) { return each.block->length > 0; });
    if (line == lines_.end()) {
        return {};
    }

    const core::ByteField* const field =
        first == current && currentField() != nullptr ? currentField() : line->longField();
    ByteHeading heading = headingOfBlock(*line->block, field, painter_->shape().bytes);
    if (dragged_) {
        heading.selected = selectedBytesText(dragged_->size());
    } else if (selectedBytes() && currentBlock() == line->block) {
        const ByteLine& selected = lines_[static_cast<std::size_t>(current)];
        heading.selected = selectedByteText(*selected.longField(), selected.bytes(), current_->pos);
    }
    return heading;
}

std::shared_ptr<const core::FaultSummary> ByteRowsView::faultInView(const core::FaultSummary* kept) const
{
    const auto faultOfLine = [this](int line) {
        return rectOfLine(line).isNull() ? nullptr : lines_[static_cast<std::size_t>(line)].block->fault;
    };
    const int chosen = fault_ ? nearestLine({.block = {*fault_, core::BlockKind::Segment}}) : lineOf(current_);
    std::shared_ptr<const core::FaultSummary> fault = faultOfLine(chosen);
    for (int line = top_; line <= top_ + rowsInView() && fault == nullptr; ++line) {
        fault = faultOfLine(line);
    }

    // The banner takes room from the rows, and would otherwise push its own fault out of view and vanish again.
    const auto isKept = [kept](const core::FaultSummary* each) {
        return each != nullptr && kept != nullptr && each->segment == kept->segment && each->pos == kept->pos;
    };
    for (auto line = lines_.begin(); line != lines_.end() && fault == nullptr; ++line) {
        fault = isKept(line->block->fault.get()) ? line->block->fault : nullptr;
    }
    return fault;
}

std::optional<core::ByteSpan> ByteRowsView::currentMatch() const
{
    const bool isAtStoredByte = current_ && !dragged_ && !current_->block.place.inner;
    const auto ofSegment = isAtStoredByte ? matches_.find(current_->block.place.segment.value) : matches_.end();
    if (ofSegment == matches_.end() || !std::ranges::binary_search(ofSegment->second, current_->pos)) {
        return std::nullopt;
    }
    return core::ByteSpan{current_->pos, current_->pos + matchLength_};
}

std::vector<core::ByteSpan> ByteRowsView::matchesIn(const ByteLine& line) const
{
    const auto ofSegment = matches_.find(line.block->id.place.segment.value);
    if (ofSegment == matches_.end() || line.block->isDecompressed()) {
        return {};
    }

    // A row shows the beginning of its bytes, and perhaps their end.
    const core::ByteRow& row = line.bytes();
    const std::uint64_t tail = row.pos + row.bytes.size() + row.hidden;
    std::vector<core::ByteSpan> spans;
    for (const core::ByteSpan shown :
         {core::ByteSpan{row.pos, row.pos + row.bytes.size()}, core::ByteSpan{tail, tail + row.tail.size()}}) {
        auto match = std::ranges::lower_bound(ofSegment->second, shown.from - std::min(shown.from, matchLength_ - 1));
        for (; match != ofSegment->second.end() && *match < shown.to; ++match) {
            spans.push_back({*match, *match + matchLength_});
        }
    }
    return spans;
}

const core::ByteField* ByteRowsView::hoveredField() const
{
    const int line = lineOf(hovered_);
    const core::ByteBlock* const block = line < 0 ? nullptr : lines_[static_cast<std::size_t>(line)].block;
    const auto number = block != nullptr ? block->fieldAt(hovered_->pos) : std::nullopt;
    return number ? &block->fields[*number] : nullptr;
}

void ByteRowsView::updateExplanation()
{
    explanation_.reset();
    explainedLine_ = lineOf(current_);
    const core::ByteBlock* const block = currentBlock();
    if (explains_ && currentField() != nullptr && block->isOpen) {
        const int width = viewport()->width() - painter_->bytesLeft() - scaled(16);
        explanation_.emplace(core::explainField(*block, *block->fieldAt(current_->pos)), width);
    }
}

QString ByteRowsView::explanationText() const
{
    if (const std::optional<FlipBox> flip = flipBoxOf(lineOf(current_))) {
        return flip->text();
    }
    return explanation_ ? explanation_->text() : QString();
}

std::vector<core::ByteSpan> ByteRowsView::changedBytesOf(const core::ByteBlock& block) const
{
    std::vector<core::ByteSpan> spans;
    const core::Segment* const segment = partition_ != nullptr ? partition_->segment(block.id.place.segment) : nullptr;
    if (segment != nullptr && !block.isDecompressed()) {
        for (const core::ChangedRange& range : stepChanges(this).of(segment->log.name)) {
            spans.push_back({range.pos, range.pos + range.length});
        }
    }
    return spans;
}

QString ByteRowsView::spokenText() const
{
    const core::ByteBlock* const block = currentBlock();
    if (block == nullptr) {
        return placeholder_;
    }
    QStringList words = {localized(block->title), ByteRowsPainter::stateText(block->state)};
    for (const core::ByteField& field : block->fields) {
        if (current_->isField ? &field == currentField() : field.isInSummary) {
            words << chipName(field) + u' ' + chipValue(*block, field);
        }
    }
    const ByteLine& line = lines_[static_cast<std::size_t>(lineOf(current_))];
    if (line.bytes().kind == core::RowKind::Fold) {
        words << tr("%1 bytes are folded. Right shows them.").arg(formatCount(line.bytes().hidden));
    } else if (selectedBytes()) {
        words = {heading().text(), payloadText(line.bytes().bytes, PayloadForm::Text)};
    }
    words << localized(block->headline) << localized(block->loss) << localized(block->note) << explanationText();
    words.removeAll(QString());
    return words.join(QStringLiteral(", "));
}

void ByteRowsView::resizeEvent(QResizeEvent* /*event*/)
{
    const bool showedCurrent = !rectOfLine(lineOf(current_)).isNull();
    restyle();
    scrollTo(top_);
    if (showedCurrent) {
        makeVisible(lineOf(current_));
    } else if (fault_) {
        fitFault();
    }
}

void ByteRowsView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(viewport());
    const Tints tints = Tints::current();
    painter.fillRect(viewport()->rect(), tints.color(Tint::Base));

    const core::Segment* const segment =
        partition_ != nullptr && !lines_.empty() ? partition_->segment(spotOfLine(top_).block.place.segment) : nullptr;
    int y = topOfLines();
    if (titlesHeight() > 0) {
        painter_->paintTitles(painter, QRect(0, 0, viewport()->width(), titlesHeight()),
                              segment != nullptr ? shownName(decodedName(segment->log.name)) : QString());
    }
    if (hasHeading_) {
        heading().paint(painter, QRect(0, titlesHeight(), viewport()->width(), y - titlesHeight()));
    }
    if (lines_.empty()) {
        painter.setFont(bodyFont());
        painter.setPen(tints.color(Tint::Text2));
        painter.drawText(viewport()->rect(), Qt::AlignCenter | Qt::TextWordWrap, placeholder_);
        return;
    }

    const int current = lineOf(current_);
    const core::ByteSpan selected = currentMatch().value_or(selectedBytes().value_or(core::ByteSpan()));
    for (int number = top_; number < static_cast<int>(lines_.size()) && y < viewport()->height(); ++number) {
        const ByteLine& line = lines_[static_cast<std::size_t>(number)];
        const auto fieldOf = [&line](const std::optional<Spot>& spot) {
            const bool isHere = spot && spot->isField && spot->block == line.block->id;
            return isHere ? line.block->fieldAt(spot->pos) : std::nullopt;
        };
        const LineMarks marks{.isCurrent = number == current,
                              .selected = fieldOf(current_),
                              .hovered = fieldOf(hovered_),
                              .changed = changedBytesOf(*line.block),
                              .matches = matchesIn(line),
                              .dragged = countsLikeCurrent(*line.block) ? selected : core::ByteSpan()};
        painter_->paint(painter, line, y, marks);

        const QPoint below(painter_->bytesLeft(), y + painter_->heightOf(line));
        if (const std::optional<FlipBox> flip = flipBoxOf(number)) {
            painter.fillRect(QRect(0, below.y(), scaled(4), flip->height()), tints.foreground(Look::Wrong));
            flip->paint(painter, below, painter_->byteX(line, line.block->flip->pos));
        } else if (explanation_ && number == explainedLine_ && marks.selected) {
            explanation_->paint(painter, below, painter_->bytesX(line, *marks.selected));
        }
        y += heightOfLine(number);
    }
}

} // namespace ui
