#include "ui/widgets/section_header.h"

#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"

namespace ui {

SectionHeader::SectionHeader(QWidget* parent, const QString& title, const QString& remark)
    : QWidget(parent)
    , title_(new ElidedLabel(this))
    , remark_(new ElidedLabel(this))
    , row_(layRow(this, {{title_, 0, Qt::AlignVCenter}, {remark_, 1, Qt::AlignVCenter}}))
{
    title_->setObjectName(QStringLiteral("section.title"));
    remark_->setObjectName(QStringLiteral("section.remark"));
    remark_->setSizePolicy(QSizePolicy::Ignored, remark_->sizePolicy().verticalPolicy());
    setGround(this, Tint::Window, Qt::BottomEdge);
    setTexts(title, remark);

    restyle();
    onRestyle(this, [this] { restyle(); });
}

void SectionHeader::setTexts(const QString& title, const QString& remark)
{
    title_->setText(title);
    title_->setVisible(!title.isEmpty());
    remark_->setText(remark);
}

void SectionHeader::addAtEnd(QWidget* widget)
{
    widget->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    add(widget);
}

void SectionHeader::add(QWidget* widget, int stretch)
{
    if (stretch > 0) {
        remark_->hide();
    }
    row_->addWidget(widget, stretch);
}

void SectionHeader::restyle()
{
    title_->setFont(bold(bodyFont()));
    setQuiet(remark_, bodyFont());
    row_->setContentsMargins(scaled(kSectionMargin), 0, scaled(kSectionMargin), 1);
    row_->setSpacing(scaled(10));
    setFixedHeight(scaled(kHeight));
}

} // namespace ui
