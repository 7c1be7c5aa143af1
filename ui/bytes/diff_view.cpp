#include "ui/bytes/diff_view.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>

#include "core/io/path.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kSpareDiffItems = 60; // beyond each edge of the view
constexpr std::size_t kMoreDiffRows = 32;
/// The height of all items is unknown unless they are loaded, so the scroll bar then stands for a share of the pairs.
constexpr int kDiffScrollSteps = 100'000;

QString wordsOfDiffLine(const DiffLine& line)
{
    const core::DiffItem& item = *line.item;
    QStringList words{localized(item.title), localized(item.headline), localized(item.note), localized(item.absence)};
    for (const ByteLine& side : line.sides) {
        if (side.block != nullptr && side.isFirst()) {
            words << localized(side.block->note);
        }
        for (std::size_t i = 0; side.block != nullptr && i < side.bytes().fields.size(); ++i) {
            const core::ByteField& field = side.block->fields[side.bytes().fields[i]];
            words << chipName(field) + u' ' + chipValue(*side.block, field);
        }
    }
    words.removeAll(QString());
    return words.join(u'\n');
}

} // namespace

DiffView::DiffView(Document& document, QWidget* parent)
    : QAbstractScrollArea(parent)
    , document_(document)
{
    setSpokenValue(this, QAccessible::List,
                   [this] { return currentLine() != nullptr ? wordsOfDiffLine(*currentLine()) : message_; });
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // or the columns would move when a fold opens
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, &DiffView::followScrollBar);
    onToolTip(viewport(), [this](const QPoint& point) {
        return lineUnder(point) != nullptr ? wordsOfDiffLine(*lineUnder(point)) : QString();
    });
    onRestyle(this, [this] {
        layOut();
        scrollTo(top_);
    });
    setMessage({});
}

void DiffView::setMessage(const QString& message)
{
    message_ = message;
    shown_ = {};
    folding_ = {};
    rows_ = {};
    current_.reset();
    isReading_ = false;
    layOut();
    scrollTo(0);
    emit changed();
}

void DiffView::setDifference(ShownDifference shown)
{
    setMessage({});
    shown_ = std::move(shown);
    goToDifference(difference()->totals().firstHarmful.value_or(0));
    emit changed();
}

void DiffView::goToDifference(std::uint64_t number)
{
    read(Arrival::ShowsDifference, {}, [number](const core::Difference& all, const core::RunContext& context) {
        return all.stretchOfDifference(number, context);
    });
}

void DiffView::goToOffset(core::Offset offset)
{
    read(Arrival::ShowsDifference, {}, [offset](const core::Difference& all, const core::RunContext& context) {
        return all.stretchOfOffset(offset, context);
    });
}

void DiffView::goToEnd()
{
    read(Arrival::ShowsEnd, {difference()->totals().pairs - 1, UINT64_MAX});
}

std::optional<std::uint64_t> DiffView::neighbour(int direction) const
{
    if (lines_.empty()) {
        return std::nullopt;
    }
    const core::DiffItem& item = *(currentItem() != nullptr ? currentItem() : lines_[lineAt(top_)].item);
    if (direction < 0) {
        return item.differencesBefore > 0 ? std::optional(item.differencesBefore - 1) : std::nullopt;
    }
    const std::uint64_t next = item.differencesBefore + (core::isDifference(item.state) ? 1 : 0);
    return next < difference()->totals().differences ? std::optional(next) : std::nullopt;
}

void DiffView::step(int direction)
{
    if (const std::optional<std::uint64_t> number = neighbour(direction)) {
        goToDifference(*number);
    }
}

void DiffView::read(Arrival arrival, const core::DiffItemId& anchor, const StretchFinder& find)
{
    if (difference() == nullptr) {
        return;
    }
    struct Read {
        core::DiffItemId anchor;
        core::DiffRows rows;
    };
    const std::size_t count = kSpareDiffItems + static_cast<std::size_t>(pageHeight() / painter_->rowHeight());
    isReading_ = true;
    Jobs::of(document_).run<Read>(
        this, QStringLiteral("rows"), QString(),
        [shown = shown_, folding = folding_, anchor, count,
         find](const core::RunContext& context) -> core::Result<Read> {
            const auto stretch = find ? find(*shown.difference, context) : std::nullopt;
            const core::DiffRowsRequest request{stretch ? core::DiffItemId{stretch->first.number} : anchor, count,
                                                count, folding};
            ASSIGN_OR_RETURN(core::DiffRows rows,
                             core::readDiffRows(*shown.difference, shown.decoder, request, context));
            return Read{request.anchor, std::move(rows)};
        },
        [this, arrival, wanted = difference()](const core::Result<Read>& result) {
            if (wanted != difference()) {
                return;
            }
            if (result) {
                take(result.value().rows, arrival, result.value().anchor);
            }
            isReading_ = false;
            emit changed();
        });
}

void DiffView::readAgain()
{
    read(Arrival::StaysPut, lines_[lineAt(top_)].item->id);
}

void DiffView::take(core::DiffRows rows, Arrival arrival, const core::DiffItemId& anchor)
{
    // The user may have scrolled on while the items were read.
    const bool staysPut = arrival == Arrival::StaysPut && !lines_.empty();
    const core::DiffItemId topItem = staysPut ? lines_[lineAt(top_)].item->id : anchor;
    const int scrolledAway = staysPut ? top_ - lines_[lineNear(topItem)].top : 0;
    rows_ = std::move(rows);
    layOut();

    if (lines_.empty()) {
        message_ = difference()->totals().pairs == 0 ? tr("Both sides are empty.")
                                                     : tr("The files have changed. Reload them.");
        scrollTo(0);
    } else if (arrival == Arrival::ShowsDifference) {
        showDifferenceAt(lineNear(anchor));
    } else if (arrival == Arrival::ShowsEnd) {
        choose(lines_.size() - 1);
    } else {
        scrollTo(lines_[lineNear(topItem)].top + scrolledAway);
    }
}

/// Chooses the first marked byte, in a record rather than in the compressed bytes that hold it.
void DiffView::showDifferenceAt(std::size_t first)
{
    std::optional<std::size_t> marked;
    for (std::size_t i = first; i < lines_.size() && lines_[i].item->id.pair == lines_[first].item->id.pair; ++i) {
        if (lines_[i].firstMarked(core::kLeftSide) || lines_[i].firstMarked(core::kRightSide)) {
            if (lines_[i].item->canOpen) {
                marked = i;
                break;
            }
            marked = marked.value_or(i);
        }
    }
    const std::size_t chosen = marked.value_or(first);
    const int lineAbove = lines_[std::max<std::size_t>(first, 1) - 1].top;
    top_ = std::max(lineAbove, lines_[chosen].bottom() + painter_->rowHeight() / 2 - pageHeight());
    choose(chosen);
}

void DiffView::layOut()
{
    LargestNumbers largest;
    for (std::size_t side = 0; difference() != nullptr && side < core::kBothSides.size(); ++side) {
        largest.offset = std::max(largest.offset, difference()->totals().sides[side].end.value);
        for (const core::DiffFile& file : difference()->input().sides[side].files) {
            largest.position = std::max(largest.position, file.size);
        }
    }
    painter_.emplace(viewport()->width(), largest);
    lines_ = painter_->linesOf(rows_.items);
    setAccessibleName(tr("Differences"));
}

std::size_t DiffView::lineAt(int y) const
{
    const auto line = std::ranges::upper_bound(lines_, y, {}, &DiffLine::bottom);
    return std::min(static_cast<std::size_t>(line - lines_.begin()), lines_.size() - 1);
}

/// The item's first line, or that of the fold which hides it.
std::size_t DiffView::lineNear(const core::DiffItemId& id) const
{
    const auto line = std::ranges::find_if(lines_, [&id](const DiffLine& each) { return each.item->id >= id; });
    const bool isHidden = line != lines_.begin() && (line == lines_.end() || line->item->id.pair != id.pair);
    return static_cast<std::size_t>(line - lines_.begin()) - (isHidden ? 1 : 0);
}

const DiffLine* DiffView::lineUnder(const QPoint& point) const
{
    const int y = point.y() - painter_->titlesHeight();
    return y >= 0 && !lines_.empty() && top_ + y < lines_.back().bottom() ? &lines_[lineAt(top_ + y)] : nullptr;
}

const DiffLine* DiffView::currentLine() const
{
    const auto line = std::ranges::find_if(lines_, [this](const DiffLine& each) {
        return current_ && each.item->id == current_->item &&
               each.row == std::min(current_->row, each.item->rows() - 1);
    });
    return line != lines_.end() ? &*line : nullptr;
}

const core::DiffItem* DiffView::currentItem() const
{
    const DiffLine* const line = currentLine();
    return line != nullptr ? line->item : nullptr;
}

int DiffView::pageHeight() const
{
    return std::max(viewport()->height() - painter_->titlesHeight(), 1);
}

void DiffView::scrollTo(int top)
{
    const int most = lines_.empty() ? 0 : std::max(lines_.back().bottom() - pageHeight(), 0);
    top_ = std::clamp(top, 0, most);
    viewport()->update();

    QScrollBar& bar = *verticalScrollBar();
    bar.setRange(0, hasAllItems() ? most : kDiffScrollSteps);
    bar.setPageStep(pageHeight());
    if (hasAllItems()) {
        bar.setValue(top_);
        return;
    }

    const core::DiffItem* const first = lines_[lineAt(top_)].item;
    const core::DiffItem* const last = lines_[lineAt(top_ + pageHeight())].item;
    if (!bar.isSliderDown()) {
        const auto share = static_cast<int>(first->id.pair * kDiffScrollSteps / difference()->totals().pairs);
        bar.setValue(rows_.hasEnd && top_ == most ? kDiffScrollSteps : share);
    }
    const bool nearsStart = !rows_.hasStart && std::cmp_less(first - &items().front(), kSpareDiffItems / 2);
    const bool nearsEnd = !rows_.hasEnd && std::cmp_less(&items().back() - last, kSpareDiffItems / 2);
    if ((nearsStart || nearsEnd) && !isReading_) {
        readAgain();
    }
}

void DiffView::followScrollBar(int action)
{
    const int position = verticalScrollBar()->sliderPosition();
    if (action == QScrollBar::SliderSingleStepAdd || action == QScrollBar::SliderSingleStepSub) {
        scrollTo(top_ + painter_->rowHeight() * (action == QScrollBar::SliderSingleStepAdd ? 1 : -1));
    } else if (action == QScrollBar::SliderPageStepAdd || action == QScrollBar::SliderPageStepSub) {
        scrollTo(top_ + pageHeight() * (action == QScrollBar::SliderPageStepAdd ? 1 : -1));
    } else if (hasAllItems()) {
        scrollTo(position);
    } else if (position == kDiffScrollSteps) {
        goToEnd();
    } else {
        read(Arrival::ShowsAnchor,
             {difference()->totals().pairs * static_cast<std::uint64_t>(position) / kDiffScrollSteps});
    }
}

void DiffView::choose(std::size_t line)
{
    const DiffLine& chosen = lines_[line];
    current_ = LineId{chosen.item->id, chosen.row};
    scrollTo(std::min(std::max(top_, chosen.bottom() - pageHeight()), chosen.top));
    emit currentChosen();
    emit changed();
}

void DiffView::setOpen(const core::DiffItem& item, bool isOpen)
{
    if (item.canOpen && item.isOpen != isOpen) {
        folding_.isOpen[item.id] = isOpen;
        folding_.moreRows.erase(item.id);
        readAgain();
    }
}

/// A folded item opens, and an open one shows more of its bytes.
void DiffView::showMore(const core::DiffItem& item)
{
    if (item.canOpen && !item.isOpen) {
        setOpen(item, true);
    } else if (item.id.kind == core::DiffItemKind::Blocks) {
        folding_.moreRows[item.id] += kMoreDiffRows;
        readAgain();
    }
}

/// That of the current line if it is in view, and else of the first bytes in view.
QString DiffView::fileOf(std::size_t side) const
{
    const auto isInView = [this](const DiffLine& line) {
        return line.bottom() > top_ && line.top < top_ + pageHeight();
    };
    const DiffLine* line = currentLine();
    if (line == nullptr || !isInView(*line) || line->item->id.part == 0) {
        const auto first = std::ranges::find_if(
            lines_, [&](const DiffLine& each) { return isInView(each) && each.sides[side].block != nullptr; });
        line = first != lines_.end() ? &*first : nullptr;
    }
    const core::DiffSide& own = difference()->input().sides[side];
    if (own.files.size() == 1) {
        return escapedName(core::joinPath(own.dir, own.files.front().name));
    }
    const std::optional<std::size_t> file = line != nullptr ? line->item->files[side] : std::nullopt;
    return escapedName(file ? core::joinPath(own.dir, own.files[*file].name) : own.dir);
}

void DiffView::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), tints.color(Tint::Base));
    if (lines_.empty()) {
        painter.setPen(tints.color(Tint::Text2));
        painter.drawText(viewport()->rect().adjusted(scaled(24), 0, -scaled(24), 0), Qt::AlignCenter | Qt::TextWordWrap,
                         message_);
        return;
    }

    const DiffLine* const current = currentLine();
    for (std::size_t i = lineAt(top_); i <= lineAt(top_ + pageHeight()); ++i) {
        painter_->paint(painter, lines_[i], painter_->titlesHeight() + lines_[i].top - top_, &lines_[i] == current);
    }
    const auto& [left, right] = difference()->input().sides;
    painter_->paintTitles(painter, {localized(left.name), localized(right.name)},
                          {fileOf(core::kLeftSide), fileOf(core::kRightSide)});
}

void DiffView::resizeEvent(QResizeEvent* event)
{
    layOut();
    // A current line that was in view stays in view.
    const DiffLine* const line = currentLine();
    const int oldPage = event->oldSize().height() - painter_->titlesHeight();
    const bool wasInView = line != nullptr && line->top >= top_ && (oldPage <= 0 || line->top < top_ + oldPage);
    scrollTo(wasInView ? std::max(top_, line->bottom() - pageHeight()) : top_);
}

void DiffView::wheelEvent(QWheelEvent* event)
{
    constexpr int kAngleOfRow = 40;
    const QPoint pixels = event->pixelDelta();
    scrollTo(top_ - (pixels.isNull() ? event->angleDelta().y() * painter_->rowHeight() / kAngleOfRow : pixels.y()));
}

void DiffView::keyPressEvent(QKeyEvent* event)
{
    if (lines_.empty()) {
        event->ignore();
        return;
    }
    const DiffLine& line = currentLine() != nullptr ? *currentLine() : lines_[lineAt(top_)];
    switch (event->key()) {
    case Qt::Key_Up:
        return choose(lineAt(line.top - 1));
    case Qt::Key_Down:
        return choose(lineAt(line.bottom()));
    case Qt::Key_PageUp:
        return choose(lineAt(line.top - pageHeight()));
    case Qt::Key_PageDown:
        return choose(lineAt(line.top + pageHeight()));
    case Qt::Key_Home:
        return read(Arrival::ShowsDifference, {});
    case Qt::Key_End:
        return goToEnd();
    case Qt::Key_Left:
        return setOpen(*line.item, false);
    case Qt::Key_Right:
        return showMore(*line.item);
    case Qt::Key_Space:
        return setOpen(*line.item, !line.item->isOpen);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        emit activated();
        return;
    default:
        event->ignore();
    }
}

void DiffView::mousePressEvent(QMouseEvent* event)
{
    const DiffLine* const line = lineUnder(event->pos());
    if (line == nullptr || event->button() != Qt::LeftButton) {
        return;
    }
    const LineHit hit = painter_->hitAt(*line, event->pos().x());
    if (hit.part == LineHit::Part::FoldMark) {
        setOpen(*line->item, !line->item->isOpen);
    } else if (hit.part == LineHit::Part::HiddenCount) {
        showMore(*line->item);
    }
    choose(lineAt(line->top));
}

void DiffView::mouseDoubleClickEvent(QMouseEvent* event)
{
    const DiffLine* const line = lineUnder(event->pos());
    if (line != nullptr && painter_->hitAt(*line, event->pos().x()).part == LineHit::Part::Field) {
        emit activated();
    }
}

} // namespace ui
