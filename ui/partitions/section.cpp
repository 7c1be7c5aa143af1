#include "ui/partitions/section.h"

#include <QPainter>

#include <algorithm>

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/help_topic.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/section_header.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kSectionSignSide = 24;
constexpr int kSectionSignGap = 12;

QFont sectionTextFont()
{
    QFont font = bodyFont();
    font.setPixelSize(scaled(14));
    return font;
}

QPixmap numberOnDisc(const QString& number, qreal pixelRatio)
{
    const Tints tints = Tints::current();
    const int side = scaled(kSectionSignSide);
    QPixmap disc(QSize(side, side) * pixelRatio);
    disc.setDevicePixelRatio(pixelRatio);
    disc.fill(Qt::transparent);

    QPainter painter(&disc);
    const QRectF box(0, 0, side, side);
    drawRounded(&painter, box, Qt::NoPen, tints.background(Look::Info), side / 2.0);
    drawElided(&painter, box, number, bold(bodyFont()), tints.color(Tint::Text), Qt::AlignHCenter);
    return disc;
}

/// Null if nothing stands before the text.
QLabel* signOfSectionLine(const SectionLine& line, QWidget* parent)
{
    if (line.number.isEmpty() && !line.look && line.time.isEmpty() && !line.continuesStep) {
        return nullptr;
    }

    auto* const sign = new QLabel(parent);
    sign->setTextFormat(Qt::PlainText);
    if (!line.time.isEmpty()) {
        sign->setText(line.time);
        setQuiet(sign, sectionTextFont());
    } else if (line.look) {
        sign->setPixmap(glyph(*line.look, scaled(16), parent->devicePixelRatioF()));
    } else if (!line.number.isEmpty()) {
        sign->setPixmap(numberOnDisc(line.number, parent->devicePixelRatioF()));
        sign->setAccessibleName(line.number);
    } else {
        sign->setFixedWidth(scaled(kSectionSignSide));
    }
    sign->setFixedHeight(scaled(kSectionSignSide));
    return sign;
}

/// Unlike a QLabel, it also wraps inside a long path.
ElidedLabel* fixedTextLabel(const QString& text, int mostLines, QWidget* parent)
{
    auto* const label = new ElidedLabel(parent);
    label->setFont(fixedFont());
    label->setWrapping(mostLines);
    label->setText(text);
    return label;
}

QWidget* commandBox(const QString& command, QWidget* parent)
{
    auto* const box = new QWidget(parent);
    setGround(box, Tint::Window, Qt::LeftEdge | Qt::TopEdge | Qt::RightEdge | Qt::BottomEdge);
    QToolButton* const copy = newIconButton(box, "copy", "step.copy", [command] { copyText(command); });
    copy->setAccessibleName(SectionColumn::tr("Copy command"));
    copy->setToolTip(literalToolTip(copy->accessibleName() + u'\n' + command));
    layRow(box, {{fixedTextLabel(command, 12, box), 1}, {copy, 0, Qt::AlignTop}}, {scaled(8), 2, 2, 2}, scaled(6));
    return box;
}

/// Two lines are enough to recognise a log line. The tool tip has the rest.
QWidget* quoteBox(const QString& quote, QWidget* parent)
{
    auto* const box = new QWidget(parent);
    setGround(box, Tint::Base, Qt::LeftEdge);
    ElidedLabel* const text = fixedTextLabel(quote, 2, box);
    setQuiet(text, fixedFont());
    layRow(box, {{text, 1}}, {scaled(10), 0, 0, 0});
    return box;
}

QWidget* textOfSectionLine(const SectionLine& line, QWidget* parent)
{
    using Style = SectionLine::Style;
    if (line.style == Style::Command) {
        return commandBox(line.text, parent);
    }
    if (line.style == Style::Quote) {
        return quoteBox(line.text, parent);
    }

    QLabel* const label = plainLabel(line.text, parent);
    label->setAlignment(Qt::AlignTop);
    label->setContentsMargins(0, scaled(3), 0, 0); // the first line is level with the sign
    if (line.style == Style::SmallPrint) {
        setQuiet(label, secondaryFont());
    } else if (line.style == Style::Quiet) {
        setQuiet(label, sectionTextFont());
    } else {
        label->setFont(line.style == Style::Strong ? bold(sectionTextFont()) : sectionTextFont());
    }

    if (const qsizetype at = line.text.indexOf(line.stressed); at >= 0 && !line.stressed.isEmpty()) {
        const QString after = line.text.mid(at + line.stressed.size());
        label->setTextFormat(Qt::RichText);
        label->setText(line.text.left(at).toHtmlEscaped() + QStringLiteral("<b>") + line.stressed.toHtmlEscaped() +
                       QStringLiteral("</b>") + after.toHtmlEscaped());
    }
    return label;
}

QBoxLayout* rowOfSectionLine(const SectionLine& line, QWidget* parent)
{
    QBoxLayout* const row = layRow(nullptr, {}, {}, scaled(kSectionSignGap));
    if (QLabel* const sign = signOfSectionLine(line, parent)) {
        row->addWidget(sign, 0, Qt::AlignTop);
    }

    QBoxLayout* const words = layColumn(nullptr, {textOfSectionLine(line, parent)}, {}, scaled(4));
    row->addLayout(words, 1);
    if (!line.remark.isEmpty()) {
        QLabel* const remark = plainLabel(line.remark, parent);
        setQuiet(remark, bodyFont());
        words->addWidget(remark);
    }

    if (!line.button.text.isEmpty()) {
        QPushButton* const button = newButton(parent, line.button.name, line.button.run);
        button->setText(line.button.text);
        if (*line.button.icon != '\0') {
            button->setIcon(icon(QString::fromLatin1(line.button.icon)));
        }
        row->addWidget(button, 0, Qt::AlignVCenter);
    }
    return row;
}

QWidget* headerOfSection(const Section& section, QWidget* parent)
{
    auto* const header = new SectionHeader(parent, section.title, section.remark);
    if (!section.link.text.isEmpty()) {
        auto* const link = new LinkButton(header, section.link.text);
        link->setObjectName(section.link.name);
        QObject::connect(link, &LinkButton::clicked, link, section.link.run);
        header->addAtEnd(link);
    }
    return header;
}

QWidget* widgetOfSection(const Section& section, QWidget* parent)
{
    auto* const widget = new QWidget(parent);
    widget->setObjectName(section.name);
    if (!section.helpTopic.isEmpty()) {
        setHelpTopic(widget, section.helpTopic);
    }

    QBoxLayout* const column = layColumn(widget, {});
    if (!section.title.isEmpty()) {
        column->addWidget(headerOfSection(section, widget));
    }
    if (section.picture != nullptr) {
        column->addWidget(section.picture);
    }

    const int margin = scaled(kSectionMargin);
    QBoxLayout* const body = layColumn(nullptr, {}, {margin, scaled(8), margin, scaled(14)}, scaled(5));
    column->addLayout(body);
    for (const SectionLine& line : section.lines) {
        body->addSpacing(line.number.isEmpty() ? 0 : scaled(9));
        body->addLayout(rowOfSectionLine(line, widget));
    }
    return widget;
}

} // namespace

void Section::add(const QString& text, SectionLine::Style style)
{
    if (!text.isEmpty()) {
        lines.push_back({.text = text, .style = style});
    }
}

SectionColumn::SectionColumn(QWidget* parent)
    : QWidget(parent)
{
    layColumn(this, {});
}

void SectionColumn::setSections(std::vector<Section> sections)
{
    // One of the old buttons may have led here, so they are deleted later.
    if (content_ != nullptr) {
        content_->hide();
        content_->deleteLater();
    }
    sections_ = std::move(sections);
    std::erase_if(sections_, [](const Section& each) { return each.isEmpty(); });

    content_ = new QWidget(this);
    content_->hide(); // otherwise its children would appear only with the next round of events
    QBoxLayout* const column = layColumn(content_, {});
    for (const Section& section : sections_) {
        if (!section.title.isEmpty() && column->count() > 0) {
            column->addWidget(newRule(QFrame::HLine));
        }
        column->addWidget(widgetOfSection(section, content_));
    }
    layout()->addWidget(content_);
    content_->show();
}

} // namespace ui
