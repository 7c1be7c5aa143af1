#include "ui/health/verified_panel.h"

#include <QCoreApplication>

#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/section_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kVerifiedRowHeight = 32;
constexpr int kUncheckedRowHeight = 27;

class VerifiedText {
    Q_DECLARE_TR_FUNCTIONS(ui::VerifiedPanel)
};

QLabel* newRowSign(const QPixmap& picture, int rowHeight, QWidget* parent)
{
    auto* const sign = new QLabel(parent);
    sign->setPixmap(picture);
    sign->setMinimumHeight(scaled(rowHeight));
    return sign;
}

} // namespace

QWidget* newVerifiedSection(const core::VerifiedList& list, bool followsRepair, QWidget* parent)
{
    auto* const section = new QWidget(parent);
    section->setObjectName(QStringLiteral("health.verified"));
    const QString title = followsRepair ? VerifiedText::tr("Verified after the repair") : VerifiedText::tr("Verified");
    QBoxLayout* const column = layColumn(section, {new SectionHeader(section, title)});

    int subjectWidth = 0;
    int countWidth = 0;
    for (const core::VerifiedItem& item : list.verified) {
        subjectWidth = std::max(subjectWidth, QFontMetrics(bodyFont()).horizontalAdvance(localized(item.subject)));
        countWidth = std::max(countWidth, QFontMetrics(bold(bodyFont())).horizontalAdvance(formatCount(item.count)));
    }

    for (const core::VerifiedItem& item : list.verified) {
        auto* const row = new QWidget(section);
        setGround(row, column->count() % 2 == 0 ? Tint::Alternate : Tint::Base);
        const QPixmap sign = glyph(item.hasNote ? Look::Info : Look::Ok, scaled(16), parent->devicePixelRatioF());
        QLabel* const signLabel = newRowSign(sign, kVerifiedRowHeight, row);
        auto* const subject = new QLabel(localized(item.subject), row);
        subject->setFixedWidth(subjectWidth + scaled(8));
        auto* const count = new QLabel(formatCount(item.count), row);
        count->setFont(bold(bodyFont()));
        count->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
        count->setFixedWidth(countWidth + scaled(8));
        QLabel* const result = plainLabel(localized(item.result), row);
        setQuiet(result, bodyFont());

        layRow(row, {signLabel, subject, count, {result, 1}}, {scaled(kSectionMargin), 0, scaled(8), 0}, scaled(9));
        column->addWidget(row);
    }
    return section;
}

QWidget* newUncheckedSection(const core::VerifiedList& list, const std::function<void()>& checkBroker, QWidget* parent)
{
    auto* const section = new QWidget(parent);
    section->setObjectName(QStringLiteral("health.unchecked"));
    QBoxLayout* const column =
        layColumn(section, {new SectionHeader(section, VerifiedText::tr("Not checked")), boxGap(scaled(4))});

    const QPixmap dash =
        icon(QStringLiteral("minus"), Tint::Text2).pixmap(QSize(scaled(16), scaled(16)), parent->devicePixelRatioF());
    for (const core::UncheckedItem& item : list.unchecked) {
        QLabel* const subject = plainLabel(localized(item.subject), section);
        QBoxLayout* const row = layRow(nullptr, {newRowSign(dash, kUncheckedRowHeight, section), {subject, 1}},
                                       {scaled(kSectionMargin + 2), 0, scaled(8), 0}, scaled(9));
        column->addLayout(row);

        if (item.isRestOfBroker && checkBroker) {
            auto* const link = new LinkButton(section, VerifiedText::tr("Check them"));
            link->setAccessibleDescription(subject->text());
            QObject::connect(link, &LinkButton::clicked, link, checkBroker);
            subject->setWordWrap(false);
            row->setStretchFactor(subject, 0);
            row->addWidget(link);
            row->addStretch(1);
        }
    }
    return section;
}

} // namespace ui
