#include "ui/health/entry_targets_pane.h"

#include <QPainter>

#include <algorithm>
#include <utility>

#include "ui/document/names.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kExcerptSentenceHeight = 31;
constexpr int kExcerptRowHeight = 20;
constexpr int kExcerptBottomMargin = 9;
constexpr int kExcerptGap = 14;
constexpr int kWidthForTwoExcerpts = 860;
constexpr int kMostExcerptRows = 4;
constexpr int kLeastExcerptRows = 2;
/// A broker that expects a batch reads its base offset and its length first.
constexpr std::uint64_t kBytesOfTarget = 12;

int excerptHeight(int rows)
{
    return scaled(kExcerptSentenceHeight + kExcerptBottomMargin) + rows * scaled(kExcerptRowHeight);
}

} // namespace

ExcerptPicture::ExcerptPicture(QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::Graphic, [this] {
        const QByteArray bytes(reinterpret_cast<const char*>(excerpt_.bytes.data()), std::ssize(excerpt_.bytes));
        const auto [from, to] = targetBytes();
        return QString::fromLatin1(bytes.mid(qsizetype(from), qsizetype(to - from)).toHex(' '));
    });
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

void ExcerptPicture::setExcerpt(const QString& lead, Look look, core::LogExcerpt excerpt)
{
    lead_ = lead;
    look_ = look;
    excerpt_ = std::move(excerpt);
    setAccessibleName(sentence());
    setToolTip(literalToolTip(sentence()));
    update();
}

QString ExcerptPicture::sentence() const
{
    return lead_ + u' ' + localized(excerpt_.where);
}

QSize ExcerptPicture::sizeHint() const
{
    return {0, excerptHeight(kMostExcerptRows)};
}

QSize ExcerptPicture::minimumSizeHint() const
{
    return {0, excerptHeight(kLeastExcerptRows)};
}

/// A row has 16 bytes if they fit, and otherwise 8.
ExcerptPicture::Columns ExcerptPicture::columns() const
{
    const QString lastPosition = formatCount(excerpt_.from + core::LogExcerpt::kBytes);
    const double positions = QFontMetricsF(bold(secondaryFont())).horizontalAdvance(lastPosition);
    const double character = QFontMetricsF(fixedFont()).horizontalAdvance(u'0');

    Columns columns{.bytesPerRow = 16,
                    .hexLeft = scaled(kSectionMargin + kExcerptGap + 6) + positions,
                    .hexWidth = std::round(character * 3.3),
                    .textWidth = std::round(character * 1.15)};
    const double room = width() - columns.hexLeft - scaled(kExcerptGap);
    if (static_cast<double>(columns.bytesPerRow) * (columns.hexWidth + columns.textWidth) > room) {
        columns.bytesPerRow /= 2;
    }
    columns.textLeft =
        columns.hexLeft + static_cast<double>(columns.bytesPerRow) * columns.hexWidth + scaled(kExcerptGap);
    return columns;
}

std::pair<std::uint64_t, std::uint64_t> ExcerptPicture::targetBytes() const
{
    const std::uint64_t size = excerpt_.bytes.size();
    if (excerpt_.target < 0) {
        return {0, 0};
    }
    const std::uint64_t from = std::min(size, static_cast<std::uint64_t>(excerpt_.target) - excerpt_.from);
    return {from, std::min(size, from + kBytesOfTarget)};
}

void ExcerptPicture::paintSentence(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QRect line(scaled(kSectionMargin), 0, width() - scaled(kSectionMargin + 4), scaled(kExcerptSentenceHeight));
    const int leadWidth = QFontMetrics(bold(bodyFont())).horizontalAdvance(lead_ + u' ');
    drawElided(&painter, line, lead_, bold(bodyFont()), tints.foreground(look_));
    drawElided(&painter, line.adjusted(leadWidth, 0, 0, 0), localized(excerpt_.where), bodyFont(),
               tints.color(Tint::Text));
}

void ExcerptPicture::paintRow(QPainter& painter, const Columns& columns, std::uint64_t row, double top) const
{
    const Tints tints = Tints::current();
    const double height = scaled(kExcerptRowHeight);
    const std::uint64_t first = row * columns.bytesPerRow;
    const std::uint64_t end = std::min<std::uint64_t>(first + columns.bytesPerRow, excerpt_.bytes.size());
    const auto [targetFrom, targetTo] = targetBytes();

    const bool startsTarget = first == targetFrom && targetFrom < targetTo;
    drawElided(&painter, QRectF(0, top, columns.hexLeft - scaled(kExcerptGap - 2), height),
               formatCount(excerpt_.from + first), startsTarget ? bold(secondaryFont()) : secondaryFont(),
               startsTarget ? tints.foreground(look_) : tints.color(Tint::Text2), Qt::AlignRight);

    QRectF hexOutline;
    QRectF textOutline;
    painter.setFont(fixedFont());
    for (std::uint64_t i = first; i < end; ++i) {
        const auto column = static_cast<double>(i - first);
        const QRectF hex(columns.hexLeft + column * columns.hexWidth, top, columns.hexWidth, height);
        const QRectF text(columns.textLeft + column * columns.textWidth, top, columns.textWidth, height);
        painter.fillRect(hex, tints.field(excerpt_.kinds[i]));
        painter.fillRect(text, tints.field(excerpt_.kinds[i]));

        const auto code = std::to_integer<char16_t>(excerpt_.bytes[i]);
        const bool isPrintable = code >= u' ' && code <= u'~';
        painter.setPen(tints.color(Tint::Text));
        painter.drawText(hex, Qt::AlignCenter, formatHex(code, 2));
        painter.setPen(tints.color(isPrintable ? Tint::Text : Tint::Text2));
        painter.drawText(text, Qt::AlignCenter, QChar(isPrintable ? code : u'·'));

        if (i >= targetFrom && i < targetTo) {
            hexOutline |= hex;
            textOutline |= text;
        }
    }

    if (!hexOutline.isNull()) {
        drawRounded(&painter, hexOutline.adjusted(1, 1, -1, -1), QPen(tints.foreground(look_), 2), Qt::NoBrush, 2);
        drawRounded(&painter, textOutline.adjusted(0, 0.5, 0, -0.5), QPen(tints.foreground(look_), 1), Qt::NoBrush, 2);
    }
}

void ExcerptPicture::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    paintSentence(painter);

    // The row of the target is the second, unless only two fit.
    const Columns shown = columns();
    const int fitting = std::max(1, (height() - excerptHeight(0)) / scaled(kExcerptRowHeight));
    const auto perRow = static_cast<int>(shown.bytesPerRow);
    const int rows = (static_cast<int>(excerpt_.bytes.size()) + perRow - 1) / perRow;
    const int targetRow = static_cast<int>(targetBytes().first) / perRow;
    const int rowsBefore = fitting > kLeastExcerptRows ? 1 : 0;
    const int first = std::max(0, std::min(targetRow - rowsBefore, rows - fitting));

    double top = scaled(kExcerptSentenceHeight);
    for (int row = first; row < std::min(rows, first + fitting); ++row) {
        paintRow(painter, shown, static_cast<std::uint64_t>(row), top);
        top += scaled(kExcerptRowHeight);
    }
}

EntryTargetsPane::EntryTargetsPane(QWidget* parent)
    : QWidget(parent)
    , header_(new SectionHeader(this))
    , stored_(new ExcerptPicture(this))
    , right_(new ExcerptPicture(this))
{
    setObjectName(QStringLiteral("health.targets"));
    stored_->setObjectName(QStringLiteral("health.storedTarget"));
    right_->setObjectName(QStringLiteral("health.rightTarget"));
    QBoxLayout* const sides = layRow(nullptr, {{stored_, 1}, {right_, 1}});
    layColumn(this, {header_, sides}, {0, 1, 0, 0});
    onEvent(this, {QEvent::Resize, QEvent::FontChange}, [this, sides] {
        sides->setDirection(width() < scaled(kWidthForTwoExcerpts) ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    });
    setGround(this, Tint::Base, Qt::TopEdge);
    setGround(right_, Tint::Base, Qt::LeftEdge);
}

void EntryTargetsPane::setTargets(const core::EntryTargets& targets)
{
    header_->setTexts(tr("Bytes"), escapedName(targets.log));
    //: a place follows, such as "into a record value of batch 2,188 to 2,209."
    stored_->setExcerpt(tr("The entry points"), Look::Wrong, targets.stored);
    right_->setExcerpt(tr("It should point"), Look::Ok, targets.right.value_or(core::LogExcerpt()));
    right_->setVisible(targets.right.has_value());
}

} // namespace ui
