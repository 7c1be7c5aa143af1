// The diagram is a flat list of items with rectangles. placeItems() sets them from top to bottom like text, with
// cursor_ as the pen: for each replica a heading, then for each segment its name, its flags, a strip of batches on the
// scale of their bytes, and its index files. Painting and hit testing only walk that list.
//
// The zoom changes where lines wrap, so arrange() places the items again for each zoom that it tries.

#include "ui/lesson/file_diagram.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>

#include "ui/document/step_changes.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kDiagramMargin = 14;
constexpr int kDiagramLine = 22;
constexpr int kNarrowestDiagram = 460;
constexpr int kFileStripHeight = 38;
constexpr int kFlagHeight = 17;
constexpr int kMostGrowth = 56;

QString sizeText(const core::DiagramFile& file)
{
    if (!file.size) {
        return FileDiagram::tr("(removed)");
    }
    const QString size = formatCount(*file.size) + QStringLiteral(" B");
    return file.sizeBefore && file.sizeBefore != file.size
               ? formatCount(*file.sizeBefore) + QStringLiteral(" ⇒ ") + size
               : size;
}

QString fileText(const core::DiagramFile& file, bool shortName)
{
    const std::size_t from = shortName ? std::min(file.name.find('.'), file.name.size()) : 0; // only the extension
    return localized(core::arg::path(file.name.substr(from))) + QStringLiteral("  ") + sizeText(file);
}

/// What does not fit beside the detail takes another line, except for the time, which is then left out.
QStringList detailLines(const core::DiagramCell& cell, int width)
{
    const auto fits = [&](const QString& text) {
        return QFontMetrics(smallFont()).horizontalAdvance(text) <= width - 8;
    };
    const std::vector<core::TextArg> args = cell.detail.args.list();
    QStringList lines = {localized(cell.detail)};
    // A detail with two arguments that is too wide is reduced to these, one on each line.
    if (args.size() == 2 && !fits(lines.front())) {
        lines = {localized(args[0]), localized(args[1])};
    }
    const QString timed = (lines.back() + u' ' + QString::fromStdString(cell.time)).trimmed();
    if (fits(timed) && cell.mark != core::DiagramCell::Mark::OutOfTime) {
        lines.back() = timed;
    }
    if (!cell.note.empty()) {
        lines << localized(cell.note);
    }
    return lines;
}

struct CellColours {
    QColor fill;
    QColor outline;
    QColor text;
    bool strong = true; // a thick outline
};

/// `pointed`: the step is about the bytes of this cell.
CellColours cellColours(const core::DiagramCell& cell, bool batch, bool pointed)
{
    using Mark = core::DiagramCell::Mark;
    const Tints tints = Tints::current();
    const QColor text = tints.color(Tint::Text);
    const auto of = [&](Look look) { return CellColours{tints.background(look), tints.foreground(look), text}; };

    if (cell.mark == Mark::Removed || cell.mark == Mark::Missed) {
        return {tints.background(Look::Loss), tints.foreground(Look::Loss), tints.foreground(Look::Loss)};
    }
    if (cell.kind == core::DiagramCell::Kind::Corrupt) {
        return of(Look::Wrong);
    }
    if (cell.mark == Mark::Found || pointed) {
        return {tints.color(Tint::Accent), tints.color(Tint::Accent), tints.color(Tint::OnAccent)};
    }
    if (cell.mark == Mark::Passed) {
        return {tints.color(Tint::AccentBackground), tints.color(Tint::Accent), text};
    }
    if (cell.mark == Mark::Open || cell.mark == Mark::Blocked || cell.mark == Mark::OutOfTime) {
        return of(Look::Slow);
    }
    if (cell.mark == Mark::Aborted || cell.mark == Mark::Expired) {
        return {tints.color(Tint::Base), tints.color(Tint::LineStrong), tints.color(Tint::Text2), false};
    }
    if (cell.changed) {
        return of(kChangedLook);
    }
    return {tints.color(batch ? Tint::Segment : Tint::Alternate), tints.color(Tint::SegmentOutline), text, false};
}

QColor groupColour(std::size_t group)
{
    const core::ThemedColour& colour = core::kDiagramGroupColours.at(group);
    return QColor::fromRgb(Tints::current().isDark() ? colour.dark : colour.light);
}

} // namespace

FileDiagram::FileDiagram(QWidget* parent)
    : QWidget(parent)
{
    setFocusPolicy(Qt::TabFocus);
    onEvent(this, {QEvent::Resize, QEvent::FontChange, QEvent::LanguageChange}, [this] { arrange(); });
    onToolTip(this,
              [this](const QPoint& place) { return itemAt(place) != nullptr ? describe(*itemAt(place)) : QString(); });
}

void FileDiagram::setFrame(SharedFrame frame, SharedFrame counterpart)
{
    counterpart_ = std::move(counterpart);
    frame_ = std::move(frame);
    current_ = -1;
    arrange();
}

void FileDiagram::setLeastZoom(int tenths)
{
    leastTenths_ = tenths;
    arrange();
}

QFont FileDiagram::fontOf(const Item& item)
{
    if (item.shape == Item::Shape::Flag || item.shape == Item::Shape::Group) {
        return bold(smallFont());
    }
    return item.shape == Item::Shape::Title || item.shape == Item::Shape::Batch ? bold(bodyFont()) : smallFont();
}

QString FileDiagram::describe(const Item& item)
{
    if (item.cell == nullptr) {
        return fileText(*item.file, false);
    }
    return tr("%1: %2 at position %3")
        .arg((item.text + u' ' + localized(item.cell->detail) + u' ' + localized(item.cell->note)).simplified(),
             formatBytes(item.cell->length), formatCount(item.cell->pos));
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

    // The first item starts a new line unless the whole group fits. The others only need room for themselves.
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

std::uint64_t FileDiagram::fullBytes() const
{
    return std::max(frame_->diagram.fullBytes, (counterpart_ != nullptr ? counterpart_ : frame_)->diagram.fullBytes);
}

int FileDiagram::xOf(std::uint64_t pos) const
{
    const double share = std::min(1.0, static_cast<double>(pos) / static_cast<double>(fullBytes()));
    return scaled(kDiagramMargin) + static_cast<int>(share * (lineWidth() - 2 * scaled(kDiagramMargin)));
}

void FileDiagram::addFlags(const core::DiagramSegment& segment)
{
    for (const core::DiagramFlag& flag : segment.flags) {
        const QString text = localized(flag.label);
        const int width = QFontMetrics(bold(smallFont())).horizontalAdvance(text) + scaled(8);
        const int x = xOf(flag.pos) - 1;
        // A flag that points to the left has a negative width.
        items_.push_back({.shape = Item::Shape::Flag,
                          .text = text,
                          .rect = {x, cursor_.y(), x + width > lineWidth() ? -width : width, scaled(kFlagHeight)}});
        cursor_.ry() += scaled(kFlagHeight);
    }
}

void FileDiagram::addStrip(const core::DiagramFile& log,
                           std::initializer_list<std::span<const core::DiagramCell>> parts)
{
    // Batches of one size get one width. If rounding made them differ, only some would have room for their times.
    const auto widthOf = [&](const core::DiagramCell& cell) {
        const int ofLength = xOf(cell.length) - xOf(0);
        const int roomLeft = xOf(fullBytes()) - xOf(cell.pos);
        return std::max(2, std::min(ofLength, roomLeft) - 2);
    };

    // The strip is as high as the batch with the most lines of text needs.
    qsizetype lines = 1;
    for (const auto part : parts) {
        for (const core::DiagramCell& cell : part) {
            lines = std::max(lines, detailLines(cell, widthOf(cell)).size());
        }
    }
    const QRect room(cursor_, QSize(lineWidth() - 2 * cursor_.x(),
                                    scaled(kFileStripHeight) + growth_ +
                                        static_cast<int>(lines - 1) * QFontMetrics(smallFont()).height()));

    items_.push_back({.shape = Item::Shape::Room, .rect = room});
    for (const auto part : parts) {
        for (const core::DiagramCell& cell : part) {
            items_.push_back({Item::Shape::Batch, QString::fromStdString(cell.label), &log, &cell,
                              QRect(xOf(cell.pos), room.top(), widthOf(cell), room.height())});
        }
    }
    cursor_.ry() += room.height() + scaled(4);
}

void FileDiagram::addHeading(const QString& dir)
{
    flow({{Item::Shape::Title, dir}});
    std::vector<Item> legend;
    for (const core::Text& name : frame_->diagram.groups) {
        legend.push_back({.shape = Item::Shape::Group, .text = localized(name), .group = legend.size()});
    }
    flow(std::move(legend));
    flow({{Item::Shape::Note, frame_->isPuzzle ? tr("Click a batch, an index entry or a file to see its bytes.")
                                               : tr("Each large box is a batch. Green: changed by this step.")}});
    newLine(4);
}

void FileDiagram::addSegment(const core::DiagramSegment& segment)
{
    flow({{Item::Shape::Title, fileText(segment.log, false), &segment.log},
          {Item::Shape::Note, localized(segment.state)}});
    newLine(0);
    addFlags(segment);

    // Removed batches are drawn where they were, or in a strip of their own if other batches are there now.
    if (segment.removedOverlap()) {
        addStrip(segment.log, {segment.removed});
        addStrip(segment.log, {segment.log.cells});
    } else if (segment.live || !segment.log.cells.empty() || !segment.removed.empty()) {
        addStrip(segment.log, {segment.log.cells, segment.removed});
    }

    for (const core::DiagramFile& file : segment.companions) {
        addFile(file, /*shortName=*/true);
    }
    if (!segment.companions.empty()) {
        newLine(6);
    }
}

QRect FileDiagram::addReplica(const core::DiagramReplica& replica)
{
    const std::size_t firstItem = items_.size();
    const QString dir = QString::fromStdString(replica.dir + "/");
    const auto addFiles = [this](const QString& heading, const std::vector<core::DiagramFile>& files) {
        if (!files.empty()) {
            flow({{Item::Shape::Note, heading}});
            std::ranges::for_each(files, [this](const core::DiagramFile& file) { addFile(file, false); });
        }
        if (cursor_.x() > scaled(kDiagramMargin)) {
            newLine(0);
        }
    };

    const bool isOnlyBroker = replica.role.empty();
    if (isOnlyBroker) {
        addHeading(dir);
    } else {
        flow({{Item::Shape::Title, localized(replica.role)}});
        addFiles(dir, replica.otherFiles);
    }
    if (replica.omittedSegments > 0) {
        flow({{Item::Shape::Note, tr("Earlier segments not shown: %1").arg(replica.omittedSegments)}});
        newLine(4);
    }

    QRect focused;
    for (const core::DiagramSegment& segment : replica.segments) {
        const QPoint top = cursor_;
        addSegment(segment);
        // A segment that lost batches is the point of its step, even if the focus is on another file.
        const std::string pathWithoutExtension = segment.log.path.substr(0, segment.log.path.rfind('.'));
        if (focused.isNull() && (!segment.removed.empty() || frame_->focus.file.starts_with(pathWithoutExtension))) {
            focused = QRect(top, cursor_);
        }
    }

    if (isOnlyBroker) {
        addFiles(tr("Also in %1").arg(dir), replica.otherFiles);
        addFiles(tr("In the log directory:"), replica.rootFiles);
    }
    cursor_.ry() += scaled(10);

    // The real views show only the focused broker. A puzzle shows excerpts instead, which any broker has.
    const bool showsBytes = frame_->isPuzzle || replica.node == frame_->lab.broker().node();
    for (Item& item : std::span(items_).subspan(firstItem)) {
        const bool fileExists = item.file != nullptr && item.file->size;
        const bool wasRemoved = item.cell != nullptr && item.cell->mark == core::DiagramCell::Mark::Removed;
        item.opensOn = showsBytes && fileExists && !wasRemoved ? replica.node : 0;
    }
    return focused;
}

bool FileDiagram::isClipped(const Item& item) const
{
    if (item.shape != Item::Shape::Batch) {
        return item.rect.right() < 0 || item.rect.right() > lineWidth();
    }
    const auto exceeds = [&](const QString& text, const QFont& type) {
        return QFontMetrics(type).horizontalAdvance(text) > item.rect.width() - 4;
    };
    return exceeds(item.text, fontOf(item)) ||
           std::ranges::any_of(detailLines(*item.cell, item.rect.width()),
                               [&](const QString& line) { return exceeds(line, smallFont()); });
}

FileDiagram::Extent FileDiagram::measure()
{
    Extent most;
    const auto addFrame = [&] {
        placeItems();
        most.height = std::max(most.height, cursor_.y());
        most.strips =
            std::max(most.strips, static_cast<int>(std::ranges::count(items_, Item::Shape::Room, &Item::shape)));
        most.cutsText =
            most.cutsText || std::ranges::any_of(items_, [this](const Item& item) { return isClipped(item); });
    };
    if (counterpart_ != nullptr) {
        std::swap(frame_, counterpart_);
        addFrame();
        std::swap(frame_, counterpart_);
    }
    addFrame();
    return most;
}

void FileDiagram::arrange()
{
    const int room = parentWidget()->height();
    zoom_ = leastTenths_ / 10.0;
    growth_ = 0;
    Extent extent = measure();

    // Go down from the largest zoom that could fit, until the height fits and no text is cut. The zoom is at most 2,
    // and leaves lines of at least kNarrowestDiagram.
    const int mostTenths = std::min({20, 10 * room / extent.height, 10 * width() / scaled(kNarrowestDiagram)});
    for (int tenths = mostTenths; tenths >= leastTenths_; --tenths) {
        zoom_ = tenths / 10.0;
        extent = measure();
        if (extent.height * zoom_ <= room && !extent.cutsText) {
            break;
        }
    }

    // The strips share the height that is left.
    if (const int spare = static_cast<int>(room / zoom_) - extent.height; extent.strips > 0 && spare > 0) {
        growth_ = std::min(spare / extent.strips, scaled(kMostGrowth));
    }

    // Both frames get the same height, because a scroll bar would narrow only one of them.
    const int needed = measure().height;
    const QRect focused = placeItems();
    setMinimumHeight(static_cast<int>(needed * zoom_));
    update();
    emit revealRequested(zoomed(focused));
}

QRect FileDiagram::placeItems()
{
    items_.clear();
    cursor_ = {scaled(kDiagramMargin), scaled(8)};
    setAccessibleName(tr("Diagram of the files"));
    QRect focused;
    for (std::size_t i = 0; frame_ != nullptr && i < frame_->diagram.replicas.size(); ++i) {
        const core::DiagramReplica& replica = frame_->diagram.replicas[i];
        const QRect area = addReplica(replica);
        focused = replica.node == frame_->lab.broker().node() ? area : focused;
    }
    return focused;
}

void FileDiagram::paintCell(QPainter& painter, const Item& item) const
{
    using Mark = core::DiagramCell::Mark;
    const core::DiagramCell& cell = *item.cell;
    const bool batch = item.shape == Item::Shape::Batch;
    const core::LabFocus& focus = frame_->focus;
    // The difference is unsigned, so a position before the cell is outside it as well.
    const bool pointed = item.opensOn != 0 && focus.view == "bytes" && focus.length > 0 &&
                         focus.file == item.file->path && focus.pos - cell.pos < cell.length;
    const CellColours colours = cellColours(cell, batch, pointed);

    const bool solid =
        cell.kind == core::DiagramCell::Kind::Plain && cell.mark != Mark::Removed && cell.mark != Mark::Blocked;
    const int outlineWidth = colours.strong ? scaled(2) : 1;
    painter.setPen(QPen(colours.outline, outlineWidth, solid ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(colours.fill);
    painter.drawRoundedRect(QRectF(item.rect).adjusted(1, 1, -1, -1), kCornerRadius, kCornerRadius);

    // A batch has its label in the upper half, on the colour of its group, and its details below.
    QRect title = item.rect;
    title.setHeight(batch ? scaled(kFileStripHeight / 2 + 1) + growth_ / 2 : title.height());
    if (cell.group) {
        drawRounded(&painter, QRectF(title).adjusted(2, 2, -2, 0), Qt::NoPen, groupColour(*cell.group),
                    kCornerRadius - 1);
    }
    if (cell.mark == Mark::Removed || cell.mark == Mark::Aborted) { // crossed out
        painter.setPen(QPen(colours.outline, 1));
        painter.setOpacity(0.5);
        painter.drawLine(item.rect.bottomLeft() + QPoint(3, -2), item.rect.topRight() + QPoint(-2, 3));
        painter.setOpacity(1);
    }

    painter.setPen(cell.group ? Tints::current().color(Tint::OnAccent) : colours.text);
    painter.drawText(title.adjusted(0, batch ? 2 : 0, 0, 0), Qt::AlignCenter,
                     painter.fontMetrics().elidedText(item.text, Qt::ElideLeft, item.rect.width() - 4));
    if (batch) {
        painter.setPen(colours.text);
        painter.setFont(smallFont());
        QStringList lines = detailLines(cell, item.rect.width());
        for (QString& line : lines) {
            line = painter.fontMetrics().elidedText(line, Qt::ElideRight, item.rect.width() - 2);
        }
        painter.drawText(item.rect.adjusted(0, title.height() - 1, 0, -2), Qt::AlignCenter, lines.join(u'\n'));
    }
}

void FileDiagram::paintFlag(QPainter& painter, const Item& item) const
{
    const int x = item.rect.x();
    const int width = std::abs(item.rect.width());
    // The pole reaches down through the next strip.
    const auto below = std::find_if(&item, items_.data() + items_.size() - 1,
                                    [](const Item& each) { return each.shape == Item::Shape::Room; });
    painter.setPen(QPen(Tints::current().color(Tint::Accent), scaled(2)));
    painter.drawLine(x, item.rect.top() + scaled(2), x, below->rect.bottom());
    painter.drawText(QRect(item.rect.width() < 0 ? x - width : x, item.rect.top(), width, item.rect.height()),
                     Qt::AlignCenter, item.text);
}

void FileDiagram::paintItem(QPainter& painter, const Item& item, const Tints& tints) const
{
    const bool namesFile = item.file != nullptr && item.cell == nullptr;
    const bool fileExists = namesFile && item.file->size;
    QFont type = fontOf(item);
    type.setUnderline(fileExists && item.file->changed);
    type.setStrikeOut(namesFile && !fileExists);
    painter.setFont(type);

    if (item.file != nullptr && item.cell != nullptr) {
        paintCell(painter, item);
    } else if (item.shape == Item::Shape::Group) {
        drawRounded(&painter, item.rect, Qt::NoPen, groupColour(item.group), kCornerRadius);
        painter.setPen(tints.color(Tint::OnAccent));
        painter.drawText(item.rect, Qt::AlignCenter, item.text);
    } else if (item.shape == Item::Shape::Room) {
        drawPanel(&painter, item.rect, tints.color(Tint::Alternate), tints.color(Tint::Line), kCornerRadius);
    } else {
        if (namesFile && item.file->changed) {
            painter.setPen(tints.foreground(fileExists ? kChangedLook : Look::Loss));
        } else {
            painter.setPen(tints.color(item.shape == Item::Shape::Title ? Tint::Text : Tint::Text2));
        }
        painter.drawText(item.rect, Qt::AlignLeft | Qt::AlignVCenter, item.text);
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

    // The flags come last, because their poles lie on the strips.
    painter.scale(zoom_, zoom_);
    for (const Item& item : items_) {
        if (item.shape != Item::Shape::Flag && zoomed(item.rect).intersects(event->rect())) {
            paintItem(painter, item, tints);
        }
    }
    for (const Item& item : items_) {
        if (item.shape == Item::Shape::Flag) {
            painter.setFont(fontOf(item));
            paintFlag(painter, item);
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
        items_, [&](const Item& item) { return item.opensOn != 0 && zoomed(item.rect).contains(point); });
    return found == items_.end() ? nullptr : &*found;
}

void FileDiagram::openItem(const Item& item)
{
    const core::DiagramCell cell = item.cell != nullptr ? *item.cell : core::DiagramCell{};
    emit bytesRequested({.file = item.file->path, .pos = cell.pos, .length = cell.length}, item.opensOn);
}

void FileDiagram::mouseReleaseEvent(QMouseEvent* event)
{
    if (const Item* const item = itemAt(event->pos()); item != nullptr && event->button() == Qt::LeftButton) {
        openItem(*item);
    }
}

bool FileDiagram::moveCurrent(int direction)
{
    for (int next = current_ + direction; next >= 0 && next < std::ssize(items_); next += direction) {
        if (const Item& item = items_[static_cast<std::size_t>(next)]; item.opensOn != 0) {
            current_ = next;
            setAccessibleName(describe(item));
            emit revealRequested(zoomed(item.rect));
            update();
            return true;
        }
    }
    return false;
}

void FileDiagram::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if ((key == Qt::Key_Down && moveCurrent(1)) || (key == Qt::Key_Up && moveCurrent(-1))) {
        return;
    }
    if ((key == Qt::Key_Return || key == Qt::Key_Enter) && current_ >= 0) {
        openItem(items_[static_cast<std::size_t>(current_)]);
    } else {
        event->ignore();
    }
}

} // namespace ui
