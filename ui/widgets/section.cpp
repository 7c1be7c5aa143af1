#include "ui/widgets/section.h"

#include <QPainter>

#include <algorithm>

#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"

namespace ui {

namespace {

constexpr int kSectionSignSide = 24;
constexpr int kSectionSignGap = 12;
constexpr int kSectionEdge = 4;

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
    if (line.number.isEmpty() && !line.look && !line.continuesStep) {
        return nullptr;
    }

    auto* const sign = new QLabel(parent);
    if (line.look) {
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
ElidedLabel* anywhereWrappingLabel(const QString& text, int mostLines, QWidget* parent)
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
    layRow(box, {{anywhereWrappingLabel(command, 12, box), 1}, {copy, 0, Qt::AlignTop}}, {scaled(8), 2, 2, 2},
           scaled(6));
    return box;
}

/// Two lines are enough to recognise a log line. The tool tip has the rest.
QWidget* quoteBox(const QString& quote, QWidget* parent)
{
    auto* const box = new QWidget(parent);
    setGround(box, Tint::Base, Qt::LeftEdge);
    ElidedLabel* const text = anywhereWrappingLabel(quote, 2, box);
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
    if (line.style == Style::Path) {
        ElidedLabel* const path = anywhereWrappingLabel(line.text, 12, parent);
        setQuiet(path, bodyFont());
        return path;
    }

    QLabel* const label = plainLabel(line.text, parent);
    label->setAlignment(Qt::AlignTop);
    label->setContentsMargins(0, scaled(3), 0, 0); // the first line is level with the sign
    if (line.style == Style::SmallPrint || line.style == Style::Subheading) {
        setQuiet(label, line.style == Style::Subheading ? bold(secondaryFont()) : secondaryFont());
    } else if (line.style == Style::Quiet) {
        setQuiet(label, proseFont());
    } else if (line.style == Style::Title) {
        label->setFont(headlineFont());
    } else {
        label->setFont(line.style == Style::Strong ? bold(proseFont()) : proseFont());
    }
    stressWords(*label, line.stressed);
    return label;
}

QAbstractButton* controlOfOffer(const SectionOffer& offer, bool isLink, QWidget* parent)
{
    QAbstractButton* const control = isLink ? static_cast<QAbstractButton*>(new LinkButton(parent, offer.text))
                                            : new QPushButton(offer.text, parent);
    control->setObjectName(offer.name);
    control->setToolTip(literalToolTip(offer.hint));
    control->setEnabled(offer.run != nullptr);
    if (*offer.icon != '\0') {
        control->setIcon(icon(QString::fromLatin1(offer.icon)));
    }
    QObject::connect(control, &QAbstractButton::clicked, control, offer.run);
    return control;
}

QBoxLayout* rowOfSectionLine(const SectionLine& line, int captionWidth, QWidget* parent)
{
    QBoxLayout* const row = layRow(nullptr, {}, {}, scaled(kSectionSignGap));
    if (QLabel* const sign = signOfSectionLine(line, parent)) {
        row->addWidget(sign, 0, Qt::AlignTop);
    }
    const bool isIndentedButtonRow = captionWidth > 0 && !line.offers.empty();
    if (!line.caption.isEmpty() || isIndentedButtonRow) {
        QWidget* const caption = textOfSectionLine({line.caption, SectionLine::Style::Quiet}, parent);
        static_cast<QLabel*>(caption)->setWordWrap(false);
        caption->setFixedWidth(captionWidth + scaled(4));
        row->addWidget(caption, 0, Qt::AlignTop);
    }
    for (const SectionOffer& offer : line.offers) {
        row->addWidget(controlOfOffer(offer, offer.isLink, parent), 0, Qt::AlignVCenter);
    }

    QWidget* const text = line.picture != nullptr ? line.picture : textOfSectionLine(line, parent);
    QBoxLayout* const words = layColumn(nullptr, {text}, {}, scaled(4));
    row->addLayout(words, 1);
    if (!line.remark.isEmpty()) {
        QLabel* const remark = plainLabel(line.remark, parent);
        setQuiet(remark, bodyFont());
        words->addWidget(remark);
    }

    if (!line.button.text.isEmpty()) {
        QAbstractButton* const button = controlOfOffer(line.button, line.button.isLink, parent);
        button->setAccessibleDescription(line.text);
        row->addWidget(button, 0, Qt::AlignVCenter);
    }
    return row;
}

QBoxLayout* bodyOfSection(const Section& section, QWidget* parent)
{
    int captionWidth = 0;
    for (const SectionLine& line : section.lines) {
        captionWidth = std::max(captionWidth, QFontMetrics(proseFont()).horizontalAdvance(line.caption));
    }

    using Style = SectionLine::Style;
    const int margin = scaled(kSectionMargin);
    QBoxLayout* const body = layColumn(nullptr, {}, {margin, scaled(8), margin, scaled(14)}, scaled(5));
    for (const SectionLine& line : section.lines) {
        const bool isHeading = line.style == Style::Title || line.style == Style::Subheading;
        const bool isFact = !line.caption.isEmpty() && !line.remark.isEmpty();
        const bool standsApart = isHeading || isFact || !line.offers.empty();
        body->addSpacing(line.number.isEmpty() ? 0 : scaled(9));
        body->addSpacing(standsApart ? scaled(4) : 0);
        body->addLayout(rowOfSectionLine(line, captionWidth, parent));
    }
    return body;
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
        auto* const header = new SectionHeader(widget, section.title, section.remark);
        if (!section.link.text.isEmpty()) {
            header->addAtEnd(controlOfOffer(section.link, /*isLink=*/true, header));
        }
        column->addWidget(header);
    }
    if (section.picture != nullptr) {
        column->addWidget(section.picture);
    }
    column->addLayout(bodyOfSection(section, widget));

    if (section.edge) {
        onEvent(widget, {QEvent::Paint}, [widget, look = *section.edge] {
            QPainter(widget).fillRect(0, 0, scaled(kSectionEdge), widget->height(), Tints::current().foreground(look));
        });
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

SectionArea::SectionArea(QWidget* parent, std::vector<BoxItem> items)
    : ScrollArea(parent)
    , column_(new SectionColumn(this))
{
    auto* const content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    content->setMinimumSize(1, 1); // its height follows from its width alone
    items.insert(items.end(), {column_, boxStretch(0)});
    layColumn(content, items);

    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::TabFocus); // so that the keyboard can scroll past text without a button
}

QWidget* withSectionMargins(QWidget* inner)
{
    auto* const frame = new QWidget;
    layColumn(frame, {inner}, {scaled(kSectionMargin), scaled(10), scaled(kSectionMargin), 0});
    return frame;
}

} // namespace ui
