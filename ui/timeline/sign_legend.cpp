#include "ui/timeline/sign_legend.h"

#include <QPainter>

#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/words.h"
#include "ui/timeline/timeline_words.h"

namespace ui {

namespace {

constexpr int kSignSize = 15;
constexpr int kSignTextInset = kSignSize + 5;
constexpr int kGapBetweenSigns = 12;

} // namespace

SignLegend::SignLegend(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("timeline.signs"));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
}

void SignLegend::setSigns(const std::set<Look>& looks, std::int64_t matches, std::vector<Entry> others)
{
    entries_ = std::move(others);
    if (matches > 0) {
        const int number = pluralCount(static_cast<std::uint64_t>(matches));
        entries_.push_back(
            {.tint = Tints::current().color(Tint::MatchBar), .text = tr("%Ln match(es)", nullptr, number)});
    }
    for (const Look look : looks) {
        entries_.push_back({.look = look, .text = timelineWords::lookName(look)});
    }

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
    return entry.look || entry.tint.isValid() ? scaled(kSignTextInset) : 0;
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
        } else if (entry.tint.isValid()) {
            drawPanel(&painter, sign.adjusted(0, 1, 0, -1), entry.tint, tints.color(Tint::Line), 2);
        }
        drawElided(&painter, rect().adjusted(left + insetOf(entry), 0, 0, 0), entry.text, secondaryFont(),
                   tints.color(Tint::Text2));
        left += widthOf(entry) + scaled(kGapBetweenSigns);
    }
}

} // namespace ui
