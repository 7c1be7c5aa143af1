#include "ui/health/pane_parts.h"

#include <QRegularExpression>

#include "ui/look/fonts.h"
#include "ui/look/section_header.h"

namespace ui {

QFont paneTitleFont()
{
    QFont font = headlineFont();
    font.setPixelSize(scaled(17));
    return font;
}

QFont paneProseFont()
{
    QFont font = bodyFont();
    font.setPixelSize(scaled(14));
    return font;
}

QLabel* paneLabel(const QString& text, const QFont& font, QWidget* parent)
{
    QLabel* const label = plainLabel(text, parent);
    label->setFont(font);
    label->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    if (text.isEmpty()) {
        label->hide();
    }
    return label;
}

QLabel* quietPaneLabel(const QString& text, QWidget* parent)
{
    QLabel* const label = paneLabel(text, bodyFont(), parent);
    setQuiet(label, bodyFont());
    return label;
}

void setTextWithBoldNames(QLabel& label, const QString& text, const QStringList& names)
{
    constexpr qsizetype kMostNames = 20; // a sentence has fewer
    QStringList patterns;
    for (const QString& name : names.mid(0, kMostNames)) {
        patterns << QRegularExpression::escape(name);
    }
    patterns.removeAll(QString());
    if (patterns.isEmpty()) {
        label.setText(text);
        return;
    }

    const QRegularExpression anyName(QStringLiteral(R"((?<![\w.-])(%1)(?![\w-]))").arg(patterns.join(u'|')));
    QString html;
    qsizetype done = 0;
    for (const QRegularExpressionMatch& name : anyName.globalMatch(text)) {
        html += text.mid(done, name.capturedStart() - done).toHtmlEscaped();
        html += QStringLiteral("<b>%1</b>").arg(name.captured().toHtmlEscaped());
        done = name.capturedEnd();
    }
    label.setTextFormat(Qt::RichText);
    label.setText(html + text.mid(done).toHtmlEscaped());
}

QScrollArea* newPaneArea(QWidget* parent)
{
    QScrollArea* const area = newScrollArea(parent, new QWidget);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    return area;
}

void fillPaneArea(QScrollArea& area, const std::vector<BoxItem>& items, QMargins margins, int spacing)
{
    QWidget* const former = area.takeWidget();
    former->setParent(&area);
    former->hide();
    former->deleteLater();

    auto* const content = new QWidget;
    setGround(content, Tint::Base);
    layColumn(content, items, margins, spacing)->addStretch(1);
    area.setWidget(content);
    content->setAutoFillBackground(false); // setWidget() turned it on
}

QMargins paneMargins()
{
    return {scaled(kSectionMargin), scaled(16), scaled(kSectionMargin), scaled(12)};
}

} // namespace ui
