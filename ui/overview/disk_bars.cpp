// The strip of disk bars on the Overview. A bar has a title, and below it the parts of the disk from left to right. The
// bars and the legend paint themselves, and all take their parts from partsOfDisk().
//
// The inventory has the sizes of the replicas, except at the depth Names, when nothing has been read yet. The CaseMap
// lists the brokers of what was opened. A core::DiskUse sums up one broker. It has `space` only if the file systems of
// all that broker's log dirs are known, which for a copy they are not unless the collector script recorded them.

#include "ui/overview/disk_bars.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QPainter>

#include <algorithm>

#include "core/diagnosis/inventory/inventory_text.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kBarInset = 6; // around a bar and its title, for the ground of a chosen one
constexpr int kDiskTitleHeight = 22;
constexpr int kLeastBarWidth = 150;

struct DiskPart {
    QString name;
    std::uint64_t bytes = 0;
    QColor fill;
    QColor outline;
};

std::vector<DiskPart> partsOfDisk(const core::DiskUse& use)
{
    const Tints tints = Tints::current();
    std::vector<DiskPart> parts{
        {DiskBars::tr("topics"), use.topicBytes, tints.color(Tint::Segment), tints.color(Tint::SegmentOutline)},
        {DiskBars::tr("internal topics"), use.internalBytes, tints.color(Tint::EpochB), tints.color(Tint::EpochB)}};
    if (!use.space) {
        return parts;
    }
    // Without a figure of their own, the server logs are among the other files.
    if (use.space->serverLogBytes) {
        parts.push_back({DiskBars::tr("server logs"), *use.space->serverLogBytes, blendedWithBase(Tint::Series2, 0.25),
                         blendedWithBase(Tint::Series2, 0.45)});
    }
    const QColor grey = blendedWithBase(Tint::LineStrong, 0.6);
    parts.push_back({DiskBars::tr("other files"), use.space->otherBytes, tints.color(Tint::Line), grey});
    parts.push_back({DiskBars::tr("free space"), use.space->freeBytes, tints.color(Tint::Base), grey});
    return parts;
}

double bytesOfParts(const core::DiskUse& use)
{
    double bytes = 0;
    for (const DiskPart& part : partsOfDisk(use)) {
        bytes += static_cast<double>(part.bytes);
    }
    return bytes;
}

QString partsInWords(const core::DiskUse& use)
{
    QStringList lines;
    for (const DiskPart& part : partsOfDisk(use)) {
        lines << formatBytes(part.bytes) + u' ' + part.name;
    }
    return lines.join(u'\n');
}

/// The sum has free space and other files only if they are known for every disk.
core::DiskUse sumOfDisks(const std::vector<core::DiskUse>& disks)
{
    core::DiskUse sum{.space = core::DiskUse::Space{}};
    for (const core::DiskUse& disk : disks) {
        sum.topicBytes += disk.topicBytes;
        sum.internalBytes += disk.internalBytes;
        if (!sum.space || !disk.space) {
            sum.space.reset();
            continue;
        }
        sum.space->freeBytes += disk.space->freeBytes;
        sum.space->otherBytes += disk.space->otherBytes;
        if (disk.space->serverLogBytes) {
            sum.space->serverLogBytes = sum.space->serverLogBytes.value_or(0) + *disk.space->serverLogBytes;
        }
    }
    return sum;
}

} // namespace

class DiskBars::Bar : public QAbstractButton {
public:
    struct Content {
        QString name = {};
        core::DiskUse use = {};
        bool hasSizes = false;
        bool amongOthers = false;
        bool chosen = false;
        double fullBytes = 0; // that the whole width stands for
    };

    explicit Bar(QWidget* parent)
        : QAbstractButton(parent)
    {
        setObjectName(QStringLiteral("overview.disk"));
        setAttribute(Qt::WA_Hover);
    }

    void setContent(Content content)
    {
        content_ = std::move(content);
        setFocusPolicy(content_.amongOthers ? Qt::TabFocus : Qt::NoFocus);
        setCursor(content_.amongOthers ? Qt::PointingHandCursor : Qt::ArrowCursor);
        setFixedHeight(scaled(kDiskTitleHeight + 3 + kBarInset) + barHeight());
        const QString parts = content_.hasSizes ? u'\n' + partsInWords(content_.use) : QString();
        setAccessibleName(content_.name);
        setAccessibleDescription(counts() + parts);
        setToolTip(literalToolTip(content_.name + u'\n' + counts() + parts));
        update();
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        if (content_.amongOthers && (content_.chosen || underMouse())) {
            drawPanel(&painter, rect(), tints.color(Tint::Hover),
                      content_.chosen ? tints.color(Tint::Accent) : QColor(Qt::transparent), kCornerRadius);
        }
        const QRect inner = rect().adjusted(scaled(kBarInset), scaled(2), -scaled(kBarInset), -scaled(kBarInset));
        paintTitle(painter, QRect(inner.topLeft(), QSize(inner.width(), scaled(kDiskTitleHeight))));
        paintParts(painter, QRect(inner.left(), inner.bottom() + 1 - barHeight(), inner.width(), barHeight()));
        if (hasFocus()) {
            drawFocus(&painter, rect(), false);
        }
    }

private:
    int barHeight() const { return scaled(content_.amongOthers ? 14 : 24); }

    QString counts() const
    {
        QStringList words;
        if (const std::optional<bool> running = content_.use.running) {
            words << (*running ? DiskBars::tr("running") : DiskBars::tr("stopped"));
        }
        words << localized(core::topicCountText(content_.use.topics))
              << localized(core::partitionCountText(content_.use.partitions));
        return words.join(QStringLiteral(" · "));
    }

    QString fullness() const
    {
        const std::optional<core::DiskUse::Space>& space = content_.use.space;
        if (!content_.hasSizes) {
            return {};
        }
        if (!space) {
            return content_.amongOthers ? formatBytes(content_.use.topicBytes + content_.use.internalBytes)
                                        : DiskBars::tr("The broker's free space is unknown");
        }
        const int percent = space->percentUsed();
        return content_.amongOthers
                   ? DiskBars::tr("%1 % used").arg(percent)
                   : DiskBars::tr("Disk of %1, %2 % used").arg(formatBytes(space->capacityBytes)).arg(percent);
    }

    /// The name has the first claim to the room, then how full the disk is, then the counts.
    void paintTitle(QPainter& painter, QRect room) const
    {
        const Tints tints = Tints::current();
        drawElided(&painter, room, content_.name, bold(bodyFont()), tints.color(Tint::Text));
        room.setLeft(room.left() + painter.fontMetrics().horizontalAdvance(content_.name) + scaled(10));

        const auto drawIfItFits = [&](const QString& text, const QFont& type, Tint ink, Qt::Alignment side) {
            const int needed = QFontMetrics(type).horizontalAdvance(text);
            if (needed < room.width()) {
                drawElided(&painter, room, text, type, tints.color(ink), side);
                room.setRight(room.right() - needed - scaled(10));
            }
        };
        const bool known = content_.use.space.has_value();
        const QFont fullnessFont = known ? bold(secondaryFont()) : secondaryFont();
        drawIfItFits(fullness(), fullnessFont, known ? Tint::Text : Tint::Text2, Qt::AlignRight);
        drawIfItFits(counts(), secondaryFont(), Tint::Text2, Qt::AlignLeft);
    }

    void paintParts(QPainter& painter, const QRect& track) const
    {
        constexpr int kGap = 2;
        constexpr int kLeastWidth = 3; // a part that is not empty can always be seen
        std::vector<DiskPart> parts = partsOfDisk(content_.use);
        std::erase_if(parts, [](const DiskPart& part) { return part.bytes == 0; });
        if (parts.empty()) {
            drawPanel(&painter, track, Qt::transparent, Tints::current().color(Tint::Line), 3);
            return;
        }

        const int room = track.width() + kGap - static_cast<int>(parts.size()) * (kGap + kLeastWidth);
        int left = track.left();
        for (const DiskPart& part : parts) {
            const int pixels =
                kLeastWidth + static_cast<int>(room * static_cast<double>(part.bytes) / content_.fullBytes);
            drawPanel(&painter, QRect(left, track.top(), pixels, track.height()), part.fill, part.outline, 3);
            left += pixels + kGap;
        }
    }

    Content content_;
};

class DiskBars::Legend : public QWidget {
public:
    using QWidget::QWidget;

    void setUse(const std::optional<core::DiskUse>& use)
    {
        use_ = use;
        setFixedHeight(scaled(22));
        setAccessibleName(use ? partsInWords(*use) : QString());
        update();
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        if (!use_) {
            return;
        }
        const QColor ink = Tints::current().color(Tint::Text);
        const QFontMetrics boldMetrics(bold(secondaryFont()));
        const QFontMetrics metrics(secondaryFont());
        QPainter painter(this);
        QRect room = rect().adjusted(scaled(kBarInset), 0, 0, 0);
        for (const DiskPart& part : partsOfDisk(*use_)) {
            const QString bytes = formatBytes(part.bytes);
            const int nameAt = scaled(26) + boldMetrics.horizontalAdvance(bytes) + scaled(4);
            const int end = nameAt + metrics.horizontalAdvance(part.name);
            if (end >= room.width()) { // the bars have it all in their tool tips
                return;
            }
            drawPanel(&painter, QRect(room.left(), (height() - scaled(12)) / 2, scaled(20), scaled(12)), part.fill,
                      part.outline, 3);
            drawElided(&painter, room.adjusted(scaled(26), 0, 0, 0), bytes, bold(secondaryFont()), ink);
            drawElided(&painter, room.adjusted(nameAt, 0, 0, 0), part.name, secondaryFont(), ink);
            room.setLeft(room.left() + end + scaled(24));
        }
    }

private:
    std::optional<core::DiskUse> use_; // nothing until the sizes are read
};

DiskBars::DiskBars(QWidget* parent)
    : QWidget(parent)
    , grid_(new QGridLayout)
    , legend_(new Legend(this))
{
    setGround(this, Tint::Base, Qt::BottomEdge);
    grid_->setHorizontalSpacing(scaled(6));
    grid_->setVerticalSpacing(0);
    header_ = new SectionHeader(this);
    layColumn(this, {header_, layColumn(nullptr, {grid_, legend_}, {scaled(10), scaled(5), scaled(10), scaled(6)})});
    onEvent(this, {QEvent::Resize}, [this] { arrange(); });
}

void DiskBars::setDisks(const core::Inventory& inventory, const CaseMap& map, std::optional<std::size_t> chosen)
{
    header_->setTexts(tr("Disk use"));
    if (bars_.size() != map.brokers.size()) {
        qDeleteAll(bars_);
        bars_.clear();
        columns_ = 0;
        for (std::size_t broker = 0; broker < map.brokers.size(); ++broker) {
            Bar* const bar = bars_.emplace_back(new Bar(this));
            connect(bar, &QAbstractButton::clicked, this, [this, broker] {
                if (bars_.size() > 1) {
                    emit brokerClicked(broker);
                }
            });
        }
    }

    // A bar with a known disk stands for that disk. The others share one scale, so that they can be compared.
    std::vector<core::DiskUse> disks;
    double largest = 0;
    for (const CaseBroker& broker : map.brokers) {
        const core::DiskUse& disk = disks.emplace_back(core::diskUseOf(inventory, broker.logDirs));
        largest = disk.space ? largest : std::max(largest, bytesOfParts(disk));
    }
    const bool hasSizes = inventory.depth != core::InventoryDepth::Names;
    for (std::size_t broker = 0; broker < disks.size(); ++broker) {
        bars_[broker]->setContent({.name = map.brokerName(broker),
                                   .use = disks[broker],
                                   .hasSizes = hasSizes,
                                   .amongOthers = disks.size() > 1,
                                   .chosen = chosen == broker,
                                   .fullBytes = disks[broker].space ? bytesOfParts(disks[broker]) : largest});
    }

    const core::DiskUse inLegend = chosen ? disks.at(*chosen) : sumOfDisks(disks);
    legend_->setUse(hasSizes ? std::optional(inLegend) : std::nullopt);
    arrange();
}

/// The bars stand side by side, in as few rows as fit.
void DiskBars::arrange()
{
    const int count = static_cast<int>(bars_.size());
    const int mostInRow = std::max(1, width() / scaled(kLeastBarWidth));
    const int rows = std::max(1, (count + mostInRow - 1) / mostInRow);
    const int columns = std::max(1, (count + rows - 1) / rows);
    if (std::exchange(columns_, columns) == columns) {
        return;
    }
    for (int i = 0; i < count; ++i) {
        Bar* const bar = bars_[static_cast<std::size_t>(i)];
        grid_->removeWidget(bar);
        grid_->addWidget(bar, i / columns, i % columns);
    }
    for (int column = 0; column < grid_->columnCount(); ++column) {
        grid_->setColumnStretch(column, column < columns ? 1 : 0);
    }
}

} // namespace ui
