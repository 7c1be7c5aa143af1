#include "ui/bytes/explanation_box.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using TermLook = core::ExplanationTerm::Look;

constexpr int kBoxPaddingX = 20;
constexpr int kBoxPaddingY = 11;
constexpr int kLeastMeaningWidth = 250;
constexpr int kMostMeaningWidth = 420;
constexpr int kLeastStepGap = 26;
constexpr int kMostStepGap = 110;
constexpr int kStepTitleHeight = 22;
constexpr int kTermHeight = 28;
constexpr int kStepHeight = 2 * kStepTitleHeight + kTermHeight + 2;
constexpr int kTermPadding = 5;
constexpr int kStepNumberWidth = 18;

QFont termFont()
{
    QFont font = fixedFont();
    font.setPixelSize(headlineFont().pixelSize());
    return font;
}

int widthOfTerm(const core::ExplanationTerm& term)
{
    return QFontMetrics(termFont()).horizontalAdvance(QString::fromStdString(term.text)) + 2 * scaled(kTermPadding);
}

QColor groundOfTerm(TermLook look, const Tints& tints)
{
    switch (look) {
    case TermLook::Flag:
        return tints.field(core::FieldKind::MagicAttributes);
    case TermLook::Group:
        return tints.field(core::FieldKind::Frame);
    case TermLook::OtherGroup:
        return tints.field(core::FieldKind::Epoch);
    case TermLook::Result:
        return tints.color(Tint::Accent);
    case TermLook::Plain:
        break;
    }
    return Qt::transparent;
}

} // namespace

void drawPointingBox(QPainter& painter, const QRect& area, int pointerX, const QColor& line, const QColor& ground)
{
    const double space = scaled(kSpaceAroundBox);
    const QRectF frame = QRectF(area).adjusted(0.5, space + 0.5, -0.5, -space - 0.5);
    const double tip = std::max<double>(pointerX, area.left() + space + scaled(3));
    QPainterPath box;
    box.addRoundedRect(frame, scaled(6), scaled(6));
    QPainterPath pointer;
    pointer.addPolygon(
        QPolygonF({{tip - space, frame.top() + 1}, {tip, area.top() + 1.0}, {tip + space, frame.top() + 1}}));

    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(line);
    painter.setBrush(ground);
    painter.drawPath(box.united(pointer));
    painter.restore();
}

ExplanationBox::ExplanationBox(core::FieldExplanation explanation, int width)
    : explanation_(std::move(explanation))
    , width_(width)
{
    const int left = scaled(kBoxPaddingX);
    const int right = width - left;
    const int top = scaled(kSpaceAroundBox + kBoxPaddingY);
    const auto count = static_cast<int>(explanation_.steps.size());
    int stepsWidth = 0;
    for (const core::ExplanationStep& step : explanation_.steps) {
        stepsWidth += widthOfStep(step);
    }

    // The meaning stands to the left of the steps if all fit into one line, and otherwise above them.
    const int spare = right - left - stepsWidth - count * scaled(kLeastStepGap);
    const bool isOneLine = count > 0 && spare >= scaled(kLeastMeaningWidth);
    const int meaningWidth = isOneLine ? std::min(spare, scaled(kMostMeaningWidth)) : right - left;
    const QRect text = QFontMetrics(secondaryFont())
                           .boundingRect(0, 0, meaningWidth, 0, Qt::TextWordWrap, localized(explanation_.meaning));
    meaning_ = QRect(left, top, meaningWidth, scaled(kTermHeight) + text.height());

    const int evenGap = isOneLine ? (right - left - meaningWidth - stepsWidth) / count : 0;
    const int gap = std::clamp(evenGap, scaled(kLeastStepGap), scaled(kMostStepGap));
    QPoint next = isOneLine ? QPoint(left + meaningWidth + gap, top) : QPoint(left, meaning_.bottom() + scaled(8));
    int bottom = meaning_.bottom();
    for (const core::ExplanationStep& step : explanation_.steps) {
        const int stepWidth = std::min(widthOfStep(step), right - left);
        if (next.x() + stepWidth > right) {
            next = {left, bottom + scaled(8)};
        }
        steps_.emplace_back(next, QSize(stepWidth, scaled(kStepHeight)));
        next.rx() += stepWidth + gap;
        bottom = std::max(bottom, steps_.back().bottom());
    }
    height_ = bottom + scaled(kBoxPaddingY + kSpaceAroundBox);
}

int ExplanationBox::widthOfStep(const core::ExplanationStep& step)
{
    int terms = 0;
    for (const core::ExplanationTerm& term : step.terms) {
        terms += widthOfTerm(term) + 1;
    }
    const QFontMetrics words(secondaryFont());
    return std::max({terms, scaled(kStepNumberWidth) + words.horizontalAdvance(localized(step.title)) + 2,
                     words.horizontalAdvance(localized(step.remark)) + 2});
}

void ExplanationBox::paint(QPainter& painter, QPoint topLeft, int pointerX) const
{
    const Tints tints = Tints::current();
    drawPointingBox(painter, QRect(topLeft, QSize(width_, height_)), pointerX, tints.color(Tint::Accent),
                    tints.color(Tint::Raised));
    painter.save();
    painter.translate(topLeft);

    const QRect title(meaning_.topLeft(), QSize(meaning_.width(), scaled(kStepTitleHeight)));
    drawElided(&painter, title, localized(explanation_.title), headlineFont(), tints.color(Tint::Text));
    painter.setFont(secondaryFont());
    painter.setPen(tints.color(Tint::Text2));
    painter.drawText(meaning_.adjusted(0, scaled(kTermHeight), 0, 0), Qt::TextWordWrap,
                     localized(explanation_.meaning));

    for (std::size_t number = 0; number < steps_.size(); ++number) {
        paintStep(painter, number, steps_[number]);
        if (number > 0 && steps_[number - 1].top() == steps_[number].top()) {
            const QPointF between((steps_[number - 1].right() + steps_[number].left()) / 2.0,
                                  steps_[number].center().y());
            drawChevron(&painter, between, Qt::RightArrow, tints.color(Tint::LineStrong), scaled(4));
        }
    }
    painter.restore();
}

void ExplanationBox::paintStep(QPainter& painter, std::size_t number, const QRect& box) const
{
    const Tints tints = Tints::current();
    const core::ExplanationStep& step = explanation_.steps[number];
    QRect line(box.topLeft(), QSize(box.width(), scaled(kStepTitleHeight)));
    drawElided(&painter, line, QString::number(number + 1), bold(secondaryFont()), tints.color(Tint::Text));
    drawElided(&painter, line.adjusted(scaled(kStepNumberWidth), 0, 0, 0), localized(step.title), secondaryFont(),
               tints.color(Tint::Text2));

    QRect term(box.left(), line.bottom() + 2, 0, scaled(kTermHeight) - 2);
    for (const core::ExplanationTerm& each : step.terms) {
        term.setWidth(widthOfTerm(each));
        if (term.right() > box.right()) {
            break;
        }
        const bool isResult = each.look == TermLook::Result;
        drawRounded(&painter, term, Qt::NoPen, groundOfTerm(each.look, tints), scaled(3));
        painter.setFont(isResult ? bold(termFont()) : termFont());
        painter.setPen(tints.color(isResult ? Tint::OnAccent : Tint::Text));
        painter.drawText(term, Qt::AlignCenter, QString::fromStdString(each.text));
        term.moveLeft(term.right() + 2);
    }

    line.moveBottom(box.bottom());
    drawElided(&painter, line, localized(step.remark), secondaryFont(), tints.color(Tint::Text2));
}

QString ExplanationBox::text() const
{
    QStringList sentences = {localized(explanation_.title), localized(explanation_.meaning)};
    for (const core::ExplanationStep& step : explanation_.steps) {
        QStringList words = {localized(step.title) + u':'};
        for (const core::ExplanationTerm& term : step.terms) {
            words << QString::fromStdString(term.text).trimmed();
        }
        sentences << words.join(u' ');
    }
    return paragraphOf(sentences);
}

} // namespace ui
