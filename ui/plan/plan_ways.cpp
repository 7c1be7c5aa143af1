#include "ui/plan/plan_ways.h"

#include <QLabel>
#include <QPainter>
#include <QStyleOptionButton>
#include <QToolButton>

#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kWidth = 276;
constexpr int kLeft = 34; // of the text: behind the radio mark
constexpr int kWayMargin = 10;
constexpr int kGap = 3;
constexpr int kGlyph = 15;

} // namespace

WayCard::WayCard(QWidget* parent)
    : QRadioButton(parent)
{
    setCursor(Qt::PointingHandCursor);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void WayCard::setTexts(const QString& title, const QString& sentence, const PlanCost& cost)
{
    title_ = title;
    sentence_ = sentence;
    cost_ = cost;
    //: a way out as a screen reader speaks it: what, how, what it costs
    setAccessibleName(tr("%1. %2 %3").arg(title, sentence, cost.loss + u'\n' + cost.remaining));
    updateGeometry();
    update();
}

QRect WayCard::textRect(int width, const QString& text, const QFont& font) const
{
    const int room = std::max(width - kLeft - kWayMargin, 40);
    return QFontMetrics(font).boundingRect(QRect(0, 0, room, 10000), Qt::TextWordWrap, text);
}

int WayCard::heightForWidth(int width) const
{
    int height = 2 * kWayMargin + textRect(width, title_, bold(bodyFont())).height() + kGap +
                 textRect(width, sentence_, secondaryFont()).height();
    for (const QString& line : {cost_.loss, cost_.remaining}) {
        if (!line.isEmpty()) {
            height += kGap + textRect(width - scaled(kGlyph) - 6, line, bold(secondaryFont())).height();
        }
    }
    return height;
}

QSize WayCard::sizeHint() const
{
    const int width = scaled(kWidth) - 24;
    return {width, heightForWidth(width)};
}

void WayCard::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    drawRounded(&painter, QRectF(rect()).adjusted(1, 1, -1, -1),
                QPen(tints.color(isChecked() || hasFocus() ? Tint::Accent : Tint::Line), hasFocus() ? 2 : 1),
                tints.color(isChecked()    ? Tint::AccentBackground
                            : underMouse() ? Tint::Hover
                                           : Tint::Base),
                5);

    const QFont titleFont = bold(bodyFont());
    QStyleOptionButton mark;
    initStyleOption(&mark);
    mark.rect = QRect(kWayMargin, kWayMargin, scaled(kGlyph), QFontMetrics(titleFont).height());
    style()->drawPrimitive(QStyle::PE_IndicatorRadioButton, &mark, &painter, this);

    int y = kWayMargin;
    const auto draw = [&](const QString& text, const QFont& font, const QColor& color, int left) {
        const int height = textRect(width() - (left - kLeft), text, font).height();
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QRect(left, y, width() - left - kWayMargin, height), Qt::TextWordWrap, text);
        y += height + kGap;
    };
    draw(title_, titleFont, tints.color(Tint::Text), kLeft);
    draw(sentence_, secondaryFont(), tints.color(Tint::Text), kLeft);
    for (const auto& [line, look] :
         {std::pair(cost_.loss, cost_.look), std::pair(cost_.remaining, cost_.remainingLook)}) {
        if (line.isEmpty()) {
            continue;
        }
        if (look) {
            painter.drawPixmap(kLeft, y, glyph(*look, scaled(kGlyph), devicePixelRatioF()));
        }
        draw(line, bold(secondaryFont()), look ? tints.foreground(*look) : tints.color(Tint::Text2),
             kLeft + (look ? scaled(kGlyph) + 6 : 0));
    }
}

PlanWays::PlanWays(QWidget* parent)
    : QScrollArea(parent)
    , body_(new QWidget)
    , title_(new QLabel(body_))
    , fold_(new QToolButton(body_))
    , column_(layColumn(body_, {title_, fold_, boxStretch()}, {12, 10, 12, 10}, 8))
{
    setObjectName(QStringLiteral("plan.ways"));
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus); // the cards have it
    setWidget(body_);
    setWidgetResizable(true);
    viewport()->setAutoFillBackground(false);
    body_->setAutoFillBackground(false);
    fold_->setObjectName(QStringLiteral("plan.fold"));
    fold_->setCheckable(true);
    fold_->setAutoRaise(true);
    fold_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(fold_, &QToolButton::toggled, this, &PlanWays::foldToggled);
    dress();
    onRestyle(this, [this] { dress(); });
}

void PlanWays::setWays(const std::vector<Way>& ways, std::size_t chosen)
{
    setting_ = true;
    while (cards_.size() > ways.size()) {
        delete cards_.back();
        cards_.pop_back();
    }
    while (cards_.size() < ways.size()) {
        auto* card = new WayCard(body_);
        const std::size_t way = cards_.size();
        card->setObjectName(QStringLiteral("plan.way.%1").arg(way));
        connect(card, &WayCard::toggled, this, [this, way](bool on) {
            if (on && !setting_) {
                emit this->chosen(way);
            }
        });
        cards_.push_back(card);
    }
    for (std::size_t i = 0; i < ways.size(); ++i) {
        cards_[i]->setTexts(ways[i].title, ways[i].sentence, ways[i].cost);
        if (i == chosen) {
            cards_[i]->setChecked(true);
        }
    }
    std::vector<QWidget*> column;
    int folded = 0;
    for (std::size_t way = 0; way < ways.size(); ++way) {
        if (ways[way].folded && folded++ == 0) {
            column.push_back(fold_);
        }
        column.push_back(cards_[way]);
        cards_[way]->setVisible(!ways[way].folded || fold_->isChecked() || way == chosen);
    }
    for (std::size_t i = 0; i < column.size(); ++i) {
        if (const int place = static_cast<int>(i) + 1; column_->indexOf(column[i]) != place) {
            column_->removeWidget(column[i]);
            column_->insertWidget(place, column[i]);
        }
    }
    fold_->setVisible(folded > 0);
    fold_->setArrowType(fold_->isChecked() ? Qt::DownArrow : Qt::RightArrow);
    fold_->setText(tr("Other repairs (%1)").arg(folded));
    setting_ = false;
}

void PlanWays::dress()
{
    title_->setText(tr("Choose a fix"));
    title_->setFont(bold(bodyFont()));
    setFixedWidth(scaled(kWidth));
    for (WayCard* card : cards_) {
        card->updateGeometry();
        card->update();
    }
}

} // namespace ui
