#include "ui/widgets/answer_line.h"

#include <QPainter>

#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kAnswerHeight = 38;
constexpr int kTintedHeight = 30;
constexpr int kAnswerMargin = 12;
constexpr int kGlyph = 16;

} // namespace

AnswerLine::AnswerLine(QWidget* parent)
    : QWidget(parent)
    , glyph_(new QLabel(this))
    , label_(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("answer"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setGround(this, Tint::Base, Qt::BottomEdge);
    glyph_->setContentsMargins(0, 0, 2, 0);
    glyph_->hide();
    label_->setWrapping();
    layRow(this, {glyph_, {label_, 1}}, {kAnswerMargin, 3, kAnswerMargin, 4}, kUsualSpacing);
    onRestyle(this, [this] { setAnswer(sentence(), look_); });
}

void AnswerLine::setTinted()
{
    tinted_ = true;
    layout()->setContentsMargins(kAnswerMargin, 0, kAnswerMargin, 0);
}

QSize AnswerLine::sizeHint() const
{
    const int twoLines = std::max(scaled(kTintedHeight), 2 * label_->fontMetrics().lineSpacing());
    return QWidget::sizeHint().expandedTo({0, tinted_ ? twoLines : scaled(kAnswerHeight)});
}

void AnswerLine::paintEvent(QPaintEvent*)
{
    if (tinted_) {
        const Tints tints = Tints::current();
        QPainter painter(this);
        painter.fillRect(rect(), look_ ? tints.background(*look_) : tints.color(Tint::Hover));
        painter.fillRect(0, 0, 4, height(), look_ ? tints.foreground(*look_) : tints.color(Tint::Accent));
    }
}

void AnswerLine::setAnswer(const QString& sentence, std::optional<Look> look)
{
    label_->setText(sentence);
    label_->setFont(bold(bodyFont()));
    look_ = look;
    glyph_->setPixmap(look ? glyph(*look, scaled(kGlyph), devicePixelRatioF()) : QPixmap());
    glyph_->setVisible(look.has_value());
    setAccessibleName(sentence);
    update();
}

QString AnswerLine::sentence() const
{
    return label_->text();
}

} // namespace ui
