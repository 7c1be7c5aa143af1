#include "ui/timeline/sign_legend.h"

#include <QPainter>

#include <algorithm>
#include <set>

#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kSignSize = 15;
constexpr int kSignTextInset = kSignSize + 5;
constexpr int kGapBetweenSigns = 12;

} // namespace

SignLegend::SignLegend(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    onEvent(this, {QEvent::LanguageChange}, [this] {
        for (Entry& entry : entries_) {
            entry.text = entry.harm ? harmName(*entry.harm) : entry.text; // the caller words the others
        }
        setEntries(entries_);
    });
}

void SignLegend::setHarms(std::span<const core::HarmedRange> ranges)
{
    std::set<core::Harm, std::greater<>> harms;
    std::ranges::transform(ranges, std::inserter(harms, harms.end()), &core::HarmedRange::harm);
    std::vector<Entry> entries;
    entries.reserve(harms.size());
    for (const core::Harm harm : harms) {
        entries.push_back({.harm = harm, .text = harmName(harm)});
    }
    setEntries(std::move(entries));
}

void SignLegend::setEntries(std::vector<Entry> entries)
{
    entries_ = std::move(entries);
    QStringList texts;
    for (const Entry& entry : entries_) {
        texts << entry.text;
    }
    setAccessibleName(texts.join(QStringLiteral(", ")));
    updateGeometry();
    update();
}

int SignLegend::insetOf(const Entry& entry)
{
    return entry.look || entry.harm || entry.tint.isValid() ? scaled(kSignTextInset) : 0;
}

int SignLegend::widthOf(const Entry& entry)
{
    return insetOf(entry) + QFontMetrics(secondaryFont()).horizontalAdvance(entry.text) + 2;
}

QSize SignLegend::sizeHint() const
{
    int total = 0;
    for (const Entry& entry : entries_) {
        total += widthOf(entry) + scaled(kGapBetweenSigns);
    }
    return {total, scaled(18)};
}

void SignLegend::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    const Tints tints = Tints::current();
    const int side = scaled(kSignSize);
    int left = 0;
    for (const Entry& entry : entries_) {
        if (left + widthOf(entry) > width()) { // half an entry would explain nothing
            return;
        }
        const QRect sign(left, (height() - side) / 2, side, side);
        if (entry.look) {
            painter.drawPixmap(sign.topLeft(), glyph(*entry.look, side, devicePixelRatioF()));
        } else if (entry.harm) {
            paintHarm(painter, sign, *entry.harm);
        } else if (entry.tint.isValid()) {
            drawPanel(&painter, sign.adjusted(0, 1, 0, -1), entry.tint, tints.color(Tint::Line), 2);
        }
        drawElided(&painter, rect().adjusted(left + insetOf(entry), 0, 0, 0), entry.text, secondaryFont(),
                   tints.color(Tint::Text2));
        left += widthOf(entry) + scaled(kGapBetweenSigns);
    }
}

} // namespace ui
