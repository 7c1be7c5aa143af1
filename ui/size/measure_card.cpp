// A card on the Size page. A measure (core::SizeMeasure) is a change that would make a partition smaller: compression,
// larger batches, compaction, or dropping one large field. The core estimates and words it, and the card only lays it
// out: title and saving, a bar, the sizes, the explanation, and either a setting to copy or the button of `Action`.

#include "ui/size/measure_card.h"

#include <QLineEdit>
#include <QPainter>

#include <algorithm>

#include "ui/document/start_words.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/size/size_words.h"

namespace ui {

namespace {

/// What remains is filled, and what is saved is a dashed outline.
class SavingBar : public QWidget {
public:
    SavingBar(double remainingShare, QWidget* parent)
        : QWidget(parent)
        , remainingShare_(remainingShare)
    {
        setFixedHeight(scaled(14));
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        const QRectF whole = QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5);
        drawRounded(&painter, whole, QPen(tints.foreground(Look::Ok), 1, Qt::DashLine), tints.background(Look::Ok), 3);
        drawRounded(&painter, QRectF(0, 0, std::max(4.0, width() * remainingShare_), height()), Qt::NoPen,
                    tints.color(Tint::SegmentOutline), 3);
    }

private:
    double remainingShare_;
};

/// The last sentence introduces the setting, and starts a line of its own.
QString explanationOf(const core::SizeMeasure& measure)
{
    const QStringList sentences = localizedAll(measure.explanation);
    return measure.setting.empty() ? paragraphOf(sentences) : sentences.join(u'\n');
}

QLabel* oneLineLabel(const QString& text, const QFont& font, QWidget* parent)
{
    QLabel* const label = plainLabel(text, parent);
    label->setWordWrap(false);
    label->setFont(font);
    return label;
}

} // namespace

MeasureCard::MeasureCard(const core::SizeMeasure& measure, const Action& action, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("size.measure"));
    setAccessibleName(localized(measure.title));

    QBoxLayout* const column =
        layColumn(this,
                  {makeTitleRow(measure), new SavingBar(shareOf(measure.bytesAfter, measure.bytesBefore), this),
                   makeFigureRow(measure), plainLabel(explanationOf(measure), this)},
                  {scaled(20), scaled(12), scaled(20), scaled(10)}, scaled(5));
    if (!measure.setting.empty()) {
        column->addLayout(makeSettingRow(QString::fromStdString(measure.setting)));
    } else {
        QPushButton* const button = newButton(this, "size.action", action.run);
        button->setText(action.text);
        column->addWidget(button, 0, Qt::AlignLeading);
    }
    column->addStretch();
}

QLayout* MeasureCard::makeTitleRow(const core::SizeMeasure& measure)
{
    QFont font = bold(bodyFont());
    font.setPixelSize(scaled(15));

    auto* const title = new ElidedLabel(this);
    title->setFont(font);
    title->setWrapping(2); // the name of a field comes last, and must not be elided
    title->setText(localized(measure.title));
    QLabel* const saving = oneLineLabel(tr("saves %1").arg(formatBytes(measure.savedBytes())), font, this);
    setInk(saving, Tints::current().foreground(Look::Ok));
    return layRow(nullptr, {{title, 1}, {saving, 0, Qt::AlignTop}}, {}, scaled(10));
}

QLayout* MeasureCard::makeFigureRow(const core::SizeMeasure& measure)
{
    QLabel* const after = oneLineLabel(formatBytes(measure.bytesAfter), bold(secondaryFont()), this);
    //: follows a size, as in "496 KiB instead of 3.0 MiB"
    QLabel* const before =
        oneLineLabel(tr("instead of %1").arg(formatBytes(measure.bytesBefore)), secondaryFont(), this);
    const QString percent = percentText(shareOf(measure.savedBytes(), measure.bytesBefore));
    QLabel* const less = oneLineLabel(tr("%1 less").arg(percent), secondaryFont(), this);
    setQuiet(less, secondaryFont());
    return layRow(nullptr, {after, before, boxStretch(), less}, {}, scaled(4));
}

QLayout* MeasureCard::makeSettingRow(const QString& setting)
{
    auto* const field = new QLineEdit(setting, this);
    field->setObjectName(QStringLiteral("size.setting"));
    field->setAccessibleName(tr("Setting"));
    field->setReadOnly(true);
    field->setFont(fixedFont());

    QPushButton* const copy = newButton(this, "size.copySetting", [setting] { copyText(setting); });
    copy->setText(tr("Copy"));
    copy->setIcon(icon(QStringLiteral("copy")));
    return layRow(nullptr, {{field, 1}, copy}, {}, scaled(8));
}

} // namespace ui
