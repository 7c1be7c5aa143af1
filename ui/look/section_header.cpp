#include "ui/look/section_header.h"

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kSectionBarHeight = 31;

} // namespace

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
    remark_->setText(remark);
}

void SectionHeader::addAtEnd(QWidget* widget)
{
    widget->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    row_->addWidget(widget);
}

void SectionHeader::restyle()
{
    title_->setFont(bold(bodyFont()));
    setQuiet(remark_, bodyFont());
    row_->setContentsMargins(scaled(kSectionMargin), 0, scaled(kSectionMargin), 1);
    row_->setSpacing(scaled(10));
    setFixedHeight(scaled(kSectionBarHeight));
}

} // namespace ui
